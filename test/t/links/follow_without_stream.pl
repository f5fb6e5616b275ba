# A node without converge.stream() goes on after an answer while entries come one after the other;
# it is acknowledged all the same, and a node without converge.follow() is asked for each.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], local_ddl => 1);
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');
$a->sql("INSERT INTO t VALUES (0, 'first')");
$g->converged_ok('three nodes', 't');

# What b is asked by a: the query of its session.
sub asked
{
	my ($node, $function) = @_;
	return "SELECT count(*) > 0 FROM pg_stat_activity "
	  . "WHERE query LIKE '%converge.$function(%' AND pid <> pg_backend_pid()";
}

sub take_away
{
	my ($node, $function) = @_;
	$node->sql(
		"ALTER EXTENSION pg_converge DROP FUNCTION converge.$function(bytea);
		DROP FUNCTION converge.$function(bytea)"
	);
	for my $other (grep { $_ != $node } $g->nodes)
	{
		$other->pause($node->name);
		$other->resume($node->name);
	}
	return;
}
take_away($_, 'stream') for $a, $b;
ok($b->wait_for(asked($b, 'follow'), 't'), 'peers follow b');
is($b->sql(asked($b, 'pull')), 'f', 'peers that follow do not call pull()');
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

# --- a node that does not have it --------------------------------------------------------
take_away($b, 'follow');
ok($b->wait_for(asked($b, 'pull'), 't'), 'without follow(), b is asked for each answer');
$b->sql("INSERT INTO t VALUES (-1, 'of b')");
$a->sql("INSERT INTO t VALUES (-2, 'of a')");
$g->converged_ok('with follow() and pull() side by side', 't');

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

done_testing();
