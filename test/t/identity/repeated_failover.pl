# A node that is a primary with a standby: it fails over again and again while others write, and
# pg_rewind makes the old primary the next standby.
use strict;
use warnings;
use Converge;
use File::Copy;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	init => { allows_streaming => 1 },
	conf => "wal_log_hints = on\nwal_keep_size = 256MB\n");
my ($a, $b) = $g->nodes;
my $primary = $a->server;
$primary->backup('first');
my $standby = PostgreSQL::Test::Cluster->new('a_second');
$standby->init_from_backup($primary, 'first', has_streaming => 1);
$standby->start;

# The address of the node names both servers.
$b->set(
	'converge.peers',
	sprintf 'a="host=%s,%s port=%s,%s dbname=postgres target_session_attrs=read-write"',
	map { ($primary->$_, $standby->$_) } qw(host port));

$g->all('CREATE TABLE t (id int PRIMARY KEY, n int NOT NULL DEFAULT 0)');
$g->replicate('t');
$a->sql("SELECT converge.set_strategy('t', 'n', 'counter'); INSERT INTO t VALUES (0)");
$g->converged_ok('a pair and another node', 't');
my $script = PostgreSQL::Test::Utils::tempdir() . '/write.sql';
append_to_file($script, "UPDATE t SET n = n + 1 WHERE id = 0;\n");
my $load = $b->start_load('-c', 1, '-R', 50, '-T', 600, '-f', $script);

my $rounds = 3;
for my $round (1 .. $rounds)
{
	$primary->wait_for_catchup($standby, 'replay');
	# what only the other node has of the primary comes back from there
	$standby->stop;
	$a->sql("INSERT INTO t VALUES ($round); UPDATE t SET n = n + 1 WHERE id = $round");
	ok( $b->wait_for("SELECT n FROM t WHERE id = $round", '1'),
		"round $round: the other node has the last write");
	$primary->stop('immediate');
	$standby->start;
	$standby->promote;
	$g->{nodes}{a} = $a = Converge::Node->new('a', $standby, 'postgres');
	$a->wait_ready;
	ok( $a->wait_for("SELECT n FROM t WHERE id = $round", '1'),
		'the promoted standby gets the last write from the other node');

	my ($conf, $kept) =
	  ($primary->data_dir . '/postgresql.conf', $primary->basedir . '/postgresql.conf');
	copy($conf, $kept) or die;
	$a->sql('CHECKPOINT');    # pg_rewind of 15 learns of the new timeline by that
	command_ok(
		[
			'pg_rewind', '--no-sync',
			'--target-pgdata', $primary->data_dir,
			'--source-server', $standby->connstr('postgres')
		],
		'pg_rewind rewinds the old primary');
	move($kept, $conf) or die;
	$primary->enable_streaming($standby);
	$primary->start;
	($primary, $standby) = ($standby, $primary);
}
$b->stop_load($load);
my $written = $b->sql('SELECT n FROM t WHERE id = 0');
cmp_ok($written, '>', 0, 'the other node wrote all the time');
$g->converged_ok('nothing is lost or doubled', 't');
is($a->sql('SELECT count(*), sum(n) FROM t WHERE id > 0'),
	"$rounds|$rounds", 'the node has all its own writes after the failovers');
is($a->sql('SELECT n FROM t WHERE id = 0'),
	$written, 'the node has all writes of its peer after the failovers');
ok( $a->wait_for("SELECT string_agg(finding, '; ') FROM converge.check() WHERE level = 'fail'", ''),
	'check() is content');

done_testing();
