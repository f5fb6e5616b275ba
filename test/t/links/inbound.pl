# A branch that can connect to the head office, which cannot connect to it: changes travel both
# ways, and the head office can ask it whatever it asks any peer.
use strict;
use warnings;
use Converge;
use Gaps;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(office branch)],
	by_hand => 1,
	topology => { office => [], branch => [] },
	proxied => 1);
my ($office, $branch) = $g->nodes;
$g->all(
	"CREATE ROLE courier LOGIN; SELECT converge.grant_peer('courier');
	CREATE TABLE t (id int PRIMARY KEY, v text, n converge.pncounter DEFAULT 0)");
$g->replicate('t');
$branch->set('converge.peers', 'office=' . $g->conninfo('branch', 'office') . ' user=courier');
my $link = 'SELECT state FROM converge.stat_peers';
ok($branch->wait_for($link, 'streaming'), 'the branch connects');

# --- both directions ---------------------------------------------------------------------------
$office->set('converge.peers', 'branch=inbound user=courier');
$office->sql("INSERT INTO t VALUES (1, 'office')");
$branch->sql("INSERT INTO t VALUES (2, 'branch')");
$g->converged_ok('once the office allows it, changes travel both ways', 't');
for my $pair ([ $office, $branch, 3 ], [ $branch, $office, 4 ])
{
	my ($here, $there, $id) = @$pair;
	my (undef, undef, $warning) =
	  $here->try("SET converge.write_consistency = 'all'; INSERT INTO t VALUES ($id)");
	is($warning . $there->sql("SELECT id FROM t WHERE id = $id"),
		$id, 'a commit at level all on ' . $here->name . ' is on the other node');
	$here->sql("UPDATE t SET v = 'new' WHERE id = $id");
	is($there->sql("SET converge.read_consistency = 'all'; SELECT v FROM t WHERE id = $id"),
		'new', 'a read at level all on the other node sees the next commit');
}
my $findings =
  "SELECT string_agg(c::text, E'\n') FROM converge.check() c WHERE c::text ~ 'office|branch'";
ok($_->wait_for($findings, ''), 'check() on ' . $_->name . ' has no finding about nodes')
  for $g->nodes;
ok( $office->wait_for(
		"SELECT count(*), count(backend_xmin) FROM pg_stat_activity
		WHERE query LIKE 'CALL converge.relay%'",
		'1|0'),
	'one connection stays in use, and does not hold back VACUUM');

# --- what else the office asks -----------------------------------------------------------------
$office->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM t WHERE id IN (1, 2)');
$branch->sql('UPDATE t SET n = n + 1 WHERE id = 2');
ok($office->wait_for('SELECT v FROM t WHERE id = 2', 'branch'),
	'the office fetches a row that it has lost');
is($office->sql("SELECT count(*) FROM converge.compare('t', 'branch')"),
	1, 'the office compares a table with the branch');
$branch->sql("SELECT converge.repair('t', 'office', keep => 'here')");
$g->converged_ok('the office gets the row that the branch repairs', 't');
$office->sql("SELECT converge.set_voters('{office,branch}')");
is($office->sql("SELECT converge.lease('job', '1 min')"), 't', 'the branch votes');
is($branch->sql("SELECT converge.lease('job', '1 min')"),
	'f', 'the branch knows of the lease that it has voted for');
$g->all('CREATE TABLE u (id int PRIMARY KEY)');
$branch->sql("SELECT converge.replicate('u'); INSERT INTO u VALUES (1)");
$office->fails_ok(
	"BEGIN; INSERT INTO u VALUES (2); SELECT converge.replicate('u')",
	'55000',
	qr/has different rows than on peer "branch"/,
	'replicate() asks the branch for its rows');
$office->sql("SELECT converge.replicate('u')");

# --- much data, and a line that breaks ---------------------------------------------------------
my $noise = "(SELECT string_agg(md5(i || '.' || j), '') FROM generate_series(1, %d) j)";
$office->pause('branch');
$branch->sql(sprintf "INSERT INTO t SELECT i, $noise FROM generate_series(100, 3000) i", 30);
$branch->sql(sprintf "INSERT INTO t SELECT i, $noise FROM generate_series(5, 5) i", 60000);
$office->resume('branch');
$g->fault('reset', 'branch', 'office');
ok($g->wait_converged('t'),
	'more than the queues hold arrives, and a row that is longer than they are');
$g->fault('cut', 'branch', 'office');
ok( $office->wait_for(
		'SELECT last_error FROM converge.stat_peers',
		qr/It is an inbound peer and has no idle connection.*connect as role "courier"/),
	'the office says why it does not reach the branch');
ok( $branch->wait_for(
		"SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'pg_converge sender'", 0),
	'no sender stays behind');

# --- gaps in both logs -------------------------------------------------------------------------
$office->sql("UPDATE t SET v = 'gap' WHERE id = 3; DELETE FROM t WHERE id = 100");
$branch->sql("UPDATE t SET v = 'gap' WHERE id = 4; DELETE FROM t WHERE id = 101");
cut_log($office, $branch);
$g->fault('heal', 'branch', 'office');
ok($g->wait_converged('t', 'u'), 'both heal what no log has any more');
ok($office->wait_for(resync_of('branch', 'state'), 'done'),
	'the office has healed its gap by a resync');
ok($branch->wait_for(resync_of('office', 'state'), 'done'),
	'the branch has healed its gap by a resync');

# --- joining, and stopping ---------------------------------------------------------------------
is($office->sql("SELECT converge.join('branch')"), 't', 'the office can join the branch');
ok($g->wait_converged('t', 'u'), 'the office has all rows after joining the branch');
ok($office->server->stop('smart'), 'a smart shutdown does not wait for inbound connections');
done_testing();
