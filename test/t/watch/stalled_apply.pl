# A node that applies nothing says so: wait_for_sync(), lag_entries and last_error,
# whatever it is that it stands still for; and it does not make users wait.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(exclude => [qw(t)]);
my ($a, $b) = $g->nodes;
my $lag = "SELECT lag_entries FROM converge.stat_peers WHERE name = 'a'";
my $error = "SELECT last_error FROM converge.stat_peers WHERE name = 'a'";

sub synced { return ($_[0]->try("SELECT converge.wait_for_sync('$_[1]')"))[2] }

$g->all('CREATE TABLE t (id int PRIMARY KEY, v int, w int)');

# --- a table that is replicated on one node only: each attempt ends with an error ----
$a->sql("SELECT converge.replicate('t')");
$a->sql("INSERT INTO t VALUES ($_, 0, 0)") for 1 .. 3;
ok($b->wait_for($error, qr/"public\.t"|public\.t/), 'the error names the table');
ok($b->wait_for("SELECT lag_entries >= 3 FROM converge.stat_peers WHERE name = 'a'"),
	'lag_entries counts at least three transactions');
like(
	synced($a, '2s'),
	qr/timeout while waiting.*"b" \(has not applied all changes of this node\)/s,
	'the writer is told that b lacks its transactions');
like(
	synced($b, '2s'),
	qr/timeout while waiting.*"a" \(has changes that this node has not applied\)/s,
	'wait_for_sync() on b says that it lacks changes');
$b->sql("SELECT converge.replicate('t')");
is($a->wait_synced, 't', 'the nodes are in sync once the table is replicated on both');
is($b->sql('SELECT count(*) FROM t'), '3', 'b has the rows when it says that it is in sync');
ok($b->wait_for($lag, '0'), 'nothing lacks any more');
ok( $b->wait_for(
		"SELECT last_error IS NULL, last_error_at IS NULL FROM converge.stat_peers
		WHERE name = 'a'",
		't|f'),
	'an error that is over is shown no more');

# --- a transaction that cannot succeed, and is repeated ------------------------------
$b->sql(<<'SQL');
CREATE FUNCTION conflict() RETURNS trigger
	LANGUAGE plpgsql AS 'BEGIN RAISE serialization_failure USING MESSAGE = ''never''; END';
CREATE TRIGGER conflict BEFORE INSERT ON t FOR EACH ROW EXECUTE FUNCTION conflict();
ALTER TABLE t ENABLE ALWAYS TRIGGER conflict;
SQL
$a->sql('INSERT INTO t VALUES (4, 0, 0)');
ok( $b->wait_for(
		$error, qr/entry \d+ of replica id "a" has failed \d+ times and will be retried: never/),
	'last_error says that an entry keeps failing');
is($b->sql("SELECT retries < 200 FROM converge.stat_peers WHERE name = 'a'"),
	't', 'the pauses between attempts are as long as they are to be');
$b->sql('DROP TRIGGER conflict ON t');
is($b->wait_synced, 't', 'the entry succeeds once its cause is gone');

# --- a session that holds a row ------------------------------------------------------
my $session = $b->server->background_psql('postgres');
$session->query_safe('BEGIN; UPDATE t SET w = 1 WHERE id = 1');
$a->sql('UPDATE t SET v = 1 WHERE id = 1');
ok($b->wait_for("SELECT blocked_by <> '{}' FROM converge.stat_peers WHERE name = 'a'"),
	'apply waits for a row');
$a->sql("INSERT INTO t VALUES ($_, 0, 0)") for 11 .. 30;
ok($b->wait_for("SELECT lag_entries >= 21 FROM converge.stat_peers WHERE name = 'a'"),
	'entries behind a waiting one count as lag');
like(
	synced($a, '1s'),
	qr/timeout while waiting/,
	'wait_for_sync() waits for entries behind a locked row');
$session->query_safe('COMMIT');
is($b->wait_synced, 't', 'apply goes on when the row is free');
is($b->sql($lag), '0', 'no lag is left when the row is free');

# --- so does the first answer of a link -----------------------------------------------
$b->pause('a');
$session->query_safe('BEGIN; UPDATE t SET w = 1 WHERE id = 3');
$a->sql('UPDATE t SET v = 1 WHERE id = 3');
$b->resume('a');
ok($b->wait_for("SELECT blocked_by <> '{}' FROM converge.stat_peers WHERE name = 'a'"),
	'the first answer waits for a row');
is($b->sql("SELECT state FROM converge.stat_peers WHERE name = 'a'"),
	'streaming', 'a link whose first answer waits is streaming');
$session->query_safe('COMMIT');
is($b->wait_synced, 't', 'the first answer is applied when the row is free');

# --- nothing is heard of a peer that is away -----------------------------------------------
$a->server->stop;
ok($b->wait_for("SELECT lag_entries IS NULL FROM converge.stat_peers WHERE name = 'a'"),
	'what a peer that is away has written is not known');
is($b->sql('SELECT converge.wait_for_sync()'),
	'f', 'wait_for_sync() is false without a reachable peer');
$a->start;
$a->wait_ready;
is($a->wait_synced, 't', 'the peer is in sync when it is back');

# --- a row has to be fetched, and the peer's table is locked --------------------------------
$b->pause('a');
$b->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM t WHERE id = 1'
);
$a->sql('BEGIN; UPDATE t SET v = 2 WHERE id = 2; UPDATE t SET v = 2 WHERE id = 1; COMMIT');
$session->quit;
$session = $a->server->background_psql('postgres');
$session->query_safe('BEGIN; LOCK TABLE t IN ACCESS EXCLUSIVE MODE');
$b->resume('a');
ok($b->wait_for($error, qr/^peer "a": .*lock timeout.*public\.t/),
	'the attempt ends, and the error says where');
$b->runs_ok(
	"SET lock_timeout = '60s'; UPDATE t SET w = 2 WHERE id = 2",
	'a user gets the row that apply had changed meanwhile');
is($a->sql("SELECT count(*) < 3 FROM pg_locks WHERE relation = 't'::regclass AND NOT granted"),
	't', 'given up requests do not pile up at the peer');
$session->query_safe('COMMIT');
$session->quit;
$g->converged_ok('after the lock on the peer is gone', 't');
is($b->sql('SELECT v, w FROM t WHERE id = 2'), '2|2', 'the row has the changes of both nodes');

# --- somebody ends the receiver in the middle ------------------------------------------------
my ($pid) = $b->worker_pids('receiver');
$b->sql("SELECT pg_terminate_backend($pid)");
ok($b->wait_for($error, qr/^terminating background worker/),
	'it is noted why a receiver has ended');
$b->pause('a');
$b->resume('a');
ok($b->wait_for("SELECT state FROM converge.stat_peers WHERE name = 'a'", 'streaming'),
	'a new receiver replaces the ended one');

done_testing();
