# A copy of a running node is started with unchanged settings.  It is refused and reported, while a
# failover is neither.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], init => { allows_streaming => 1 });
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
$b->sql("CREATE ROLE visitor; SELECT converge.set_voters('{b}')");
$g->converged_ok('two nodes', 't');
$a->server->backup('copy');

sub start_copy
{
	my ($name, %opt) = @_;
	my $server = PostgreSQL::Test::Cluster->new($name);
	$server->init_from_backup($a->server, 'copy', %opt);
	$server->start;
	return Converge::Node->new('a', $server, 'postgres');
}

my $replica_id = 'SELECT replica_id FROM converge.node_info()';
my $duplicates =
  'SELECT node_name, accepted_replica_id, refused_replica_id FROM converge.duplicate_nodes()';
my $refused = qr/another server is running as node "a"/;

# --- the copy is refused -------------------------------------------------------------------------
my $copy = start_copy('staging');
$copy->wait_ready;
my $copy_id = $copy->sql($replica_id);
ok($copy->wait_for('SELECT last_error FROM converge.stat_peers', $refused),
	'the copy is told why it is refused');
ok($b->wait_for($duplicates, "a|a|$copy_id"), 'the peer reports both replica ids');
my $host = 'SELECT client_host IS NOT NULL FROM converge.duplicate_nodes()';
is($b->sql($host) . $b->sql("SET ROLE visitor; $host"),
	'tf', 'the peer reports where the copy comes from, but not to everybody');
is($b->sql("SELECT level, subject FROM converge.diagnostics WHERE code = 'node_duplicated'"),
	'fail|node a', 'check() names the duplicated node');
# A paused link leaves the refusal to the voter.
$copy->pause('b');
my (undef, $out, $err) =
  $copy->try("SET converge.consistency_timeout = '2s'; SELECT converge.lease('nightly', '9 min')");
note $err;
isnt($out, 't', 'the copy gets no lease');
$copy->resume('b');
is($a->sql("SELECT converge.lease('nightly', '9 min')"), 't', 'the original gets a lease');
$b->sql('INSERT INTO t VALUES (1)');
$g->converged_ok('the original replicates beside its copy', 't');

# --- it stays out while the original restarts -----------------------------------------------------
$a->server->stop;
my $stopped = $b->sql('SELECT clock_timestamp()');
ok( $b->wait_for(
		"SELECT last_refused > timestamptz '$stopped' + '3s' FROM converge.duplicate_nodes()"),
	'a known copy is still refused when the original has been silent for a while');
is($copy->sql('SELECT count(*) FROM t'), '0', 'the refused copy has got no rows');
$a->start;
$a->wait_ready;

# --- unless it is what the peer's connection string leads to --------------------------------------
$b->set('converge.peers', 'a=' . $copy->conninfo);
ok($copy->wait_for('SELECT count(*) FROM t', '1'), 'the server that answers the link has the name');
ok( $a->wait_for('SELECT last_error FROM converge.stat_peers', $refused),
	'the server that the link does not lead to is refused');
$copy->server->stop;

# --- a failover ----------------------------------------------------------------------------------
my $standby = start_copy('standby', has_streaming => 1);
$b->set(
	'converge.peers',
	sprintf 'a="host=%s,%s port=%s,%s dbname=postgres"',
	map { ($a->server->$_, $standby->server->$_) } qw(host port));
$b->sql('INSERT INTO t VALUES (2)');
$g->converged_ok('the original is back', 't');
ok($b->wait_for($duplicates, ''), 'no server is reported any more');
$a->server->wait_for_catchup($standby->server, 'replay');

$g->{nodes}{a} = $standby;
$standby->server->promote;
$standby->wait_ready;
ok($standby->wait_for('SELECT last_error FROM converge.stat_peers', $refused),
	'a promoted standby waits while the old primary answers');
$a->server->stop('immediate');
$standby->sql('INSERT INTO t VALUES (3)');
$b->sql('INSERT INTO t VALUES (4)');
$g->converged_ok('a promoted standby takes over when the old primary is gone', 't');
is($b->sql($duplicates), '', 'nothing is left to report');

done_testing();
