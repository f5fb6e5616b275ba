# Behind a pooler, a node is asked with converge.follow().  It goes on after an answer while entries
# come one after the other, and is acknowledged all the same.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

plan skip_all => 'no pgbouncer here' if system('command -v pgbouncer >/dev/null 2>&1') != 0;

my $g = Converge->new_group(names => [qw(a b c)], by_hand => 1);
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');
$a->sql("INSERT INTO t VALUES (0, 'first')");
$g->converged_ok('three nodes', 't');

my ($pooler, $through) = $g->start_pooler;
for my $node ($g->nodes)
{
	$node->set('converge.peers', join ', ', map { "$_=$through dbname=$_" } $g->linked($node));
}
ok( $_->wait_for(
		q{SELECT count(*) FILTER (WHERE query LIKE '%converge.follow(%') > 0,
			count(*) FILTER (WHERE query LIKE '%converge.stream(%')
		FROM pg_stat_activity WHERE pid <> pg_backend_pid()}, 't|0'),
	'peers follow ' . $_->name) for $g->nodes;
$b->sql("INSERT INTO t SELECT i, repeat('x', 1000) FROM generate_series(1, 3000) i");
$g->converged_ok('a large transaction arrives by follow()', 't');

# --- no end of entries ---------------------------------------------------------------
# There is never a moment without something new.
my $script = $a->server->basedir . '/write.sql';
append_to_file($script, "UPDATE t SET v = random()::text WHERE id = 0;\n");
my $load = $a->start_load('-T', 100000, '-f', $script);
for my $round (1 .. 3)
{
	my $last = $a->sql('SELECT last_seq FROM converge.node_info()');
	ok( $a->wait_for(
			"SELECT bool_and(last_seq - kept_entries > $last)
			FROM converge.hints, converge.node_info()",
			't'),
		"what was committed by now is acknowledged, while more comes ($round)");
}
is($a->sql("SELECT converge.wait_for_sync('100s')"),
	't', 'who waits for all that is committed gets an answer');
ok($a->stop_load($load), 'the load stops');
$g->converged_ok('after the load', 't');

# --- rights ------------------------------------------------------------------------------------
$a->sql('CREATE ROLE stranger; GRANT USAGE ON SCHEMA converge TO stranger');
$a->fails_ok(
	"SET ROLE stranger; SELECT converge.follow('\\x01')",
	'42501',
	qr/permission denied for function follow/,
	'follow() is only for peers');
$a->fails_ok(
	"SELECT converge.follow('\\x02')",
	'08P01',
	qr/invalid request/,
	'follow() refuses an unknown version');

$pooler->kill_kill;
done_testing();
