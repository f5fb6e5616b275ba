# The first write to a row searches no index for its state, and misses no state for that.
# converge.check_caches is on, except where searches are counted, so a wrong answer stops the
# server.  Node b keeps its states in a column, so it says what those of node a must be.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	init => { allows_streaming => 1 },
	conf => "converge.pack_states_after = -1\nmax_prepared_transactions = 1\n");
my ($a, $b) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, v int, w int);
	CREATE TABLE other (id int PRIMARY KEY, v int)'
);
$b->sql("SELECT converge.move_state('$_', 'column')") for qw(t other);
$a->sql(
	'INSERT INTO t SELECT i, 0, 0 FROM generate_series(1, 12000) i;
	INSERT INTO other SELECT i, 0 FROM generate_series(1, 3000) i'
);
my $singles = "FROM converge.states WHERE relid = 't'::regclass AND key <> ''";

# A statement that updates some rows one by one, each in another pack than the one before.
sub scattered
{
	my ($first) = @_;
	return "DO 'BEGIN FOR i IN 0 .. 29 LOOP UPDATE t SET v = v + 1 "
	  . "WHERE id = 3000 + $first + i * 7 % 30 * 300; END LOOP; END'";
}

# How often such a statement searches an index in a warm session.  Each call takes other rows.
my $next_row = 0;

sub searches
{
	my ($node, $index) = @_;
	my $scans = "SELECT pg_stat_get_xact_numscans('converge.$index'::regclass)";
	$next_row = ($next_row + 2) % 280;
	my ($before, $after) = split /\n/,
	  $node->sql(
		join '; ', 'SET converge.check_caches = off; BEGIN',
		scattered($next_row), 'COMMIT; BEGIN',
		$scans, scattered($next_row + 1),
		$scans, 'COMMIT');
	return $after - $before;
}

sub await_filter
{
	my ($node) = @_;
	return Converge::wait_until('the filter is built',
		sub { searches($node, 'states_key_idx') < 3 });
}

sub restart
{
	$a->server->restart;
	$a->wait_ready;
	await_filter($a);
	return;
}

sub pack_all
{
	$a->sql('ALTER SYSTEM SET converge.pack_states_after = 0');
	$a->server->reload;
	$a->wait_for("SELECT count(*) $singles AND keyhash <= 200", '0');
	$a->sql('ALTER SYSTEM SET converge.pack_states_after = -1');
	$a->server->reload;
	return;
}

# --- what is spared -------------------------------------------------------------------------------
await_filter($a);
is(searches($a, 'state_packs_idx'),
	0, 'a session that has searched a table a few times knows where its packs are');
is( $a->sql(
		"SET converge.check_caches = off; UPDATE t SET v = 1 WHERE id = 2998; BEGIN;
		UPDATE t SET v = 1 WHERE id = 2999;
		SELECT string_agg(relation::regclass::text, ' ') FROM pg_locks
			WHERE pid = pg_backend_pid() AND relation::regclass::text ~ 'state'; COMMIT"),
	'converge.states',
	'a write keeps one lock for its state');

# --- each way in which a state gets a row of converge.states --------------------------------------
$a->sql(
	'UPDATE t SET v = 1 WHERE id = 1; DELETE FROM t WHERE id = 2;
	UPDATE t SET id = 20003 WHERE id = 3; INSERT INTO t VALUES (20004, 0, 0)'
);
# more than are stored at once, and too few for a pack
$a->sql('UPDATE t SET v = 1 WHERE id BETWEEN 11 AND 35');
$g->wait_converged;
$b->sql('UPDATE t SET v = 1 WHERE id = 5; INSERT INTO t VALUES (20005, 0, 0)');
$g->wait_converged;
$a->sql('INSERT INTO t VALUES (2, 0, 0); UPDATE t SET w = 1 WHERE id < 40 OR id > 20000');
$g->converged_ok('states of local writes, of a batch and of apply are found', 't');

# --- a build beside transactions in progress ------------------------------------------------------
my $open = $a->server->background_psql('postgres');
$open->query_safe(
	'BEGIN; UPDATE t SET v = 2 WHERE id = 101; SAVEPOINT s; DELETE FROM t WHERE id = 20004');

# A write that is rolled back leaves a bit without a row.  Many searches in vain lead to another
# build.
sub has_forgotten
{
	my $scans = "SELECT pg_stat_get_xact_numscans('converge.states_key_idx'::regclass)";
	my $write = 'UPDATE t SET v = 2 WHERE id = 103';
	my ($from, $to) = split /\n/, $a->sql(
		"SET converge.check_caches = off; BEGIN; UPDATE t SET v = 2 WHERE id = 1; $scans;
		$write; $scans; ROLLBACK"
	);
	$a->sql("DO 'BEGIN FOR i IN 1 .. 300 LOOP UPDATE other SET v = 1 WHERE id = 100; "
		  . "ROLLBACK; END LOOP; END'");
	return $from == $to;
}
$a->sql('BEGIN; UPDATE t SET v = 2 WHERE id = 103; ROLLBACK');
Converge::wait_until('the filter is built again', \&has_forgotten);
$open->query_safe('ROLLBACK TO s; UPDATE t SET w = 2 WHERE id IN (101, 20004); COMMIT');
$open->quit;
$g->converged_ok('a new filter forgets what was rolled back, and keeps what is not committed yet',
	't');

# --- packs move while a session remembers their places --------------------------------------------
my $session = $a->server->background_psql('postgres');
$session->query_safe(scattered(290));
$a->sql(
	'UPDATE t SET v = 3 WHERE id IN (150, 200); UPDATE t SET v = 3 WHERE id BETWEEN 201 AND 3000');
my $saved = PostgreSQL::Test::Utils::tempdir();
$a->sql("COPY (SELECT * $singles AND keyhash = $_) TO '$saved/$_'") for 101, 150, 200;
pack_all();
$a->sql('VACUUM converge.state_packs; UPDATE other SET v = 2');
$session->query_safe(scattered(291));
$a->sql('VACUUM FULL converge.state_packs');
$session->query_safe(scattered(292)
	  . '; BEGIN; SAVEPOINT s; TRUNCATE t; ROLLBACK TO s; '
	  . scattered(293)
	  . '; COMMIT');
$session->quit;
$g->converged_ok('other packs are where a session has seen its own', qw(t other));

# --- rows that a statement stores, as in a restore with disabled triggers -------------------------
restart();
my $untriggered = 'SET LOCAL session_replication_role = replica';
$a->sql(
	"BEGIN; $untriggered; COPY converge.states FROM '$saved/101'; COMMIT;
	UPDATE t SET w = 4 WHERE id = 101"
);
await_filter($a);
$a->sql(
	"SET converge.replicate_ddl = off; CREATE TEMP TABLE saved (LIKE converge.states);
	COPY saved FROM '$saved/150';
	BEGIN; $untriggered; INSERT INTO converge.states TABLE saved; COMMIT;
	UPDATE t SET w = 4 WHERE id = 150"
);
$a->sql("BEGIN; $untriggered; COPY converge.states FROM '$saved/200'; PREPARE TRANSACTION 'state'");
restart();
$a->sql("COMMIT PREPARED 'state'; UPDATE t SET w = 4 WHERE id = 200");
is($a->sql("SELECT count(*) $singles AND keyhash IN (101, 150, 200)"),
	3, 'loaded states are found, also those of a prepared transaction');
$g->converged_ok('after states were loaded', 't');

# --- a standby, and its promotion -----------------------------------------------------------------
my $standby = PostgreSQL::Test::Cluster->new('standby');
$a->server->backup('filter');
$standby->init_from_backup($a->server, 'filter', has_streaming => 1);
$standby->start;
$a->sql('UPDATE t SET w = 5 WHERE id = 500');
$a->server->wait_for_catchup($standby);
my $state = 'SELECT converge.state(t) FROM t WHERE id = 500';
is($standby->safe_psql('postgres', $state),
	$a->sql($state), 'a standby finds a state that was replayed');
$a->server->stop;
$standby->promote;
my $promoted = Converge::Node->new('a', $standby, 'postgres');
$promoted->wait_ready;
await_filter($promoted);
$promoted->sql('UPDATE t SET v = 5 WHERE id = 500');
is($promoted->sql("SELECT count(*) $singles AND keyhash = 500"),
	1, 'the filter finds a replayed state after a promotion');

done_testing();
