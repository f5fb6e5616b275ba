# Until its manager has read the members, a node that has just started does not take itself to be
# alone.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $g =
  Converge->new_group(names => [qw(a b)], by_hand => 1, conf => "max_prepared_transactions = 1\n");
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
my $all_new = "SELECT converge.all_run('${\ Release::today() }')";
my $number = sprintf '%d%03d%03d', split /\./, Release::today();
ok($a->wait_for("SELECT count(*) FROM converge.member_versions WHERE release = $number", 1),
	'a has saved what b runs');

# The lock outlives the restart, and holds the manager up.
$a->sql("BEGIN; LOCK converge.peer_state; PREPARE TRANSACTION 'hold'");
$a->server->restart;
$a->wait_ready;
is($a->sql('SELECT converge.ready()'), 'f', 'a node without its manager is not ready for clients');
$a->fails_ok(
	q{SELECT converge.wait_for_sync('100 ms')},
	'57014',
	qr/Still waiting for the pg_converge manager/,
	'a node without its manager is not in sync');
is($a->sql($all_new), 't', 'what members run is as it was saved');
is( $a->sql("BEGIN; UPDATE converge.member_versions SET release = release - 1; $all_new; ROLLBACK"),
	'f', 'a saved older release of a member is known without the manager');
is($a->sql('INSERT INTO t VALUES (1) RETURNING id'), 1, 'a node without its manager takes writes');
$a->sql("COMMIT PREPARED 'hold'");
is($a->wait_synced, 't', 'the writes are sent when the manager goes on');
ok($a->wait_for('SELECT converge.ready()'), 'the node is ready when the manager goes on');
$g->converged_ok('after the manager has gone on', 't');

# --- nor does it go by the peers that it had a moment ago ---------------------------------------
my $c = Converge->new_group(names => ['c'], by_hand => 1, topology => 'none')->node('c');
$c->sql('CREATE TABLE t (id int PRIMARY KEY)');
$c->sql(q{SELECT converge.replicate('t')});
my $peers = ('a=' . $a->conninfo) =~ s/'/''/gr;
is( $c->sql(
		"ALTER DATABASE postgres SET converge.peers = '$peers'; SELECT converge.wait_for_sync();
		SELECT count(*) FROM t"
	),
	"t\n1",
	'wait_for_sync() waits for a peer that was added just now');
$c->set('converge.peers', 'a=' . $a->conninfo . ' dbname=mistyped');
ok($c->wait_for('SELECT last_error FROM converge.stat_peers', qr/mistyped/),
	'a peer is not reached');
$a->sql('INSERT INTO t VALUES (-1)');
is( $c->sql(
		"ALTER DATABASE postgres SET converge.peers = '$peers'; SELECT converge.wait_for_sync();
		SELECT count(*) FROM t"
	),
	"t\n2",
	'a peer is waited for once its address is corrected');

# A commit that waits for all nodes counts them again when one is forgotten.
$c->pause('a');
my $commit = IPC::Run::start(
	[
		'psql', '-Xq', '-d', $a->connstr, '-c',
		q{SET converge.write_consistency = 'all'; SET converge.consistency_timeout = '1h'},
		'-c', 'INSERT INTO t VALUES (2)'
	],
	'<',
	\undef);
ok($b->wait_for('SELECT count(*) FROM t', 3), 'a commit waits for a node that lacks it');
$_->server->stop for $b, $c;
ok($a->wait_for("SELECT converge.forget_peer('$_')", qr/^/), "$_ is forgotten") for qw(b c);
ok( $a->wait_for(
		q{SELECT count(*) FROM pg_stat_activity WHERE query = 'INSERT INTO t VALUES (2)'}, 0),
	'a waiting commit returns when no other node is left');
$commit->kill_kill;

done_testing();
