# What a statement sees of other nodes: read levels in every way to run a statement,
# tokens that sessions take from node to node, and data that may not be old.
#
# A change of a to row 1 is held up at b by a lock, so that what b shows without
# waiting is always the old value.
use strict;
use warnings;
use Converge;
use FindBin;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b c)],
	exclude => [qw(local ruled refers)],
	conf => "converge.accept_ddl = all\n");
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v int, w int)');
$g->replicate('t');
$a->sql('INSERT INTO t VALUES (1, 0, 0), (2, 0, 0)');
$g->converged_ok('three nodes', 't');
$b->sql(<<'SQL');
CREATE TABLE local (v int);
CREATE FUNCTION volatile_v() RETURNS int
	LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT v FROM t WHERE id = 1); END';
CREATE FUNCTION stable_v() RETURNS int STABLE LANGUAGE plpgsql AS
	'BEGIN RETURN (SELECT v FROM t WHERE id = 1);
	EXCEPTION WHEN division_by_zero THEN RETURN -1; END';
CREATE FUNCTION sql_v() RETURNS SETOF int
	LANGUAGE sql AS 'SELECT 1 WHERE false; SELECT v FROM t WHERE id = 1';
CREATE FUNCTION simple_v() RETURNS int STABLE
	LANGUAGE plpgsql AS 'BEGIN RETURN (SELECT v FROM t WHERE id = 1); END';
CREATE PROCEDURE shows() LANGUAGE plpgsql AS
	'DECLARE x int; BEGIN COMMIT; x := simple_v();
	PERFORM set_config(''my.v'', x::text, false); END';
CREATE TABLE ruled (v int);
CREATE RULE more AS ON INSERT TO ruled DO ALSO INSERT INTO local SELECT v FROM t WHERE id = 1;
SQL

my $holder = $b->server->background_psql('postgres');
$holder->set_query_timer_restart;
my $value = 0;

# a changes row 1, and b cannot take that before let_go().
sub hold
{
	$holder->query_safe('BEGIN; SELECT 1 FROM t WHERE id = 1 FOR UPDATE');
	$value++;
	$a->sql("UPDATE t SET v = $value WHERE id = 1");
	return;
}

sub let_go { $holder->query_safe('COMMIT'); return }

my $reader = $b->server->background_psql('postgres');
$reader->set_query_timer_restart;
my $reader_pid = $reader->query_safe('SELECT pg_backend_pid()');

# The statement waits, and shows the new value once b has it.
sub sees_ok
{
	my ($what, $sql) = @_;
	hold();
	$reader->query_until(qr/begins/, "\\echo begins\n$sql;\n\\echo done\n");
	my $waits = $b->wait_for(
		"SELECT wait_event_type = 'Extension' FROM pg_stat_activity WHERE pid = $reader_pid");
	let_go();
	my $out = $reader->query_until(qr/done/, '');
	ok($waits && $out =~ /\b$value\b/, "a read waits, and sees the write: $what") or diag $out;
	return;
}

# --- read levels ------------------------------------------------------------------------------
hold();
is($b->sql('SELECT v FROM t WHERE id = 1'), $value - 1, 'level one does not wait');
my $not_reached = qr/level "all" was not reached within 200 ms/;
my $hasty = q{\set VERBOSITY verbose
	SET converge.read_consistency = 'all'; SET converge.consistency_timeout = '200ms';
	SELECT v FROM t};

# on a busy machine, the answer of a may take longer than that
my $error;
Converge::wait_until('a answers in time',
	sub { ($error = ($b->try($hasty))[2]) !~ /"a" has not answered/ });
like(
	$error,
	qr/40001: .*$not_reached.*"a" has changes that are not visible on this node/s,
	'a read that times out names the nodes that it has waited for');
is( $b->sql(
		"SET converge.read_consistency = 'all'; SELECT 1; SELECT count(*) FROM converge.staleness()"
	),
	"1\n2",
	'what is not about replicated tables does not wait');
$b->sql('CREATE TABLE refers (id int REFERENCES t)');
is( $b->sql(
		"SET converge.read_consistency = 'all'; SET converge.consistency_timeout = '200ms';
		INSERT INTO refers VALUES (2) RETURNING id"
	),
	'2',
	'the check of a foreign key does not wait');
let_go();

$reader->query_safe(
	"SET converge.read_consistency = 'all'; PREPARE p AS SELECT v FROM t WHERE id = 1;
	SET plan_cache_mode = force_generic_plan"
);
my @ways = (
	'a query' => 'SELECT v FROM t WHERE id = 1',
	'a prepared statement' => 'EXECUTE p',
	'a cursor' => "BEGIN; DECLARE c CURSOR FOR SELECT v FROM t WHERE id = 1; FETCH c; COMMIT",
	'a cursor with hold' =>
	  "DECLARE h CURSOR WITH HOLD FOR SELECT v FROM t WHERE id = 1; FETCH h; CLOSE h",
	'EXPLAIN ANALYZE' => 'EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF, SUMMARY OFF) '
	  . 'SELECT FROM t, generate_series(1, v) WHERE id = 1 AND v > 0',
	'COPY of a query' => 'COPY (SELECT v FROM t WHERE id = 1) TO STDOUT',
	'COPY of a table' => 'COPY t (v) TO STDOUT',
	'CREATE TABLE AS' =>
	  'CREATE TEMP TABLE x AS SELECT v FROM t WHERE id = 1; TABLE x; DROP TABLE x',
	'INSERT ... SELECT RETURNING' => 'INSERT INTO local SELECT v FROM t WHERE id = 1 RETURNING v',
	'a rule' => 'INSERT INTO ruled VALUES (0); SELECT max(v) FROM local',
	'a volatile function' => 'SELECT volatile_v()',
	'a stable function' => 'SELECT stable_v()',
	'an SQL function' => 'SELECT * FROM sql_v()',
	'a DO block' => q{DO 'DECLARE x int; BEGIN SELECT v INTO x FROM t WHERE id = 1; }
	  . q{PERFORM set_config(''my.v'', x::text, false); END'; SHOW my.v},
	'a procedure after a COMMIT' => 'CALL shows(); SHOW my.v',
	'after a savepoint' => 'BEGIN; SAVEPOINT s; SELECT v FROM t WHERE id = 1; ROLLBACK TO s; '
	  . 'SELECT v FROM t WHERE id = 1; COMMIT',
	'a parallel query' =>
	  "SET debug_parallel_query = on; SELECT v FROM t WHERE id = 1; RESET debug_parallel_query",
	'REPEATABLE READ after BEGIN' =>
	  'BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT v FROM t WHERE id = 1; COMMIT',
	'SERIALIZABLE, set later' =>
	  'BEGIN; SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; SELECT v FROM t WHERE id = 1; COMMIT',
	'a level that is raised after BEGIN' =>
	  "SET converge.read_consistency = 'one'; SET converge.session_guarantees = 'causal'; "
	  . "BEGIN ISOLATION LEVEL REPEATABLE READ; "
	  . "SET converge.read_consistency = 'all'; SELECT v FROM t WHERE id = 1; COMMIT; "
	  . "RESET converge.session_guarantees");

while (my ($what, $sql) = splice @ways, 0, 2)
{
	$sql =~ s/debug_parallel_query/force_parallel_mode/g
	  if $b->sql('SHOW server_version_num') < 160000;
	sees_ok($what, $sql);
}
$reader->query_safe(
	q{BEGIN; DO 'BEGIN PERFORM 1 / (v - v) FROM t; EXCEPTION WHEN division_by_zero THEN NULL; END'}
);
sees_ok('after a statement that waited and then failed in a subtransaction',
	'SELECT v FROM t WHERE id = 1; COMMIT');
hold();
$b->fails_ok(
	"SET default_transaction_isolation = 'repeatable read'; SET converge.read_consistency = 'all';
	SELECT v FROM t",
	'40001',
	qr/not reached in the snapshot of this statement/,
	'REPEATABLE READ without BEGIN has its snapshot already');
$b->fails_ok(
	q{SET converge.read_consistency = 'all';
	DO 'BEGIN PERFORM 1; IF stable_v() = 0 THEN NULL; END IF; END'},
	'40001',
	qr/not reached in the snapshot of this statement/,
	'a stable function whose caller has not waited has its snapshot already');
let_go();
$g->converged_ok('after the reads that have waited', 't');
is( $b->sql(
		"SET default_transaction_isolation = 'repeatable read';
		SET converge.read_consistency = 'all'; SELECT v FROM t WHERE id = 1"
	),
	$value,
	'an earlier snapshot is good enough if nothing is new');

$reader->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
$a->sql('UPDATE t SET v = -1 WHERE id = 2');
is( $reader->query_safe(
		"SET LOCAL converge.read_consistency = 'two'; SELECT v FROM t WHERE id = 2; COMMIT"),
	'0',
	'a transaction that asks for less than at BEGIN does not ask again');
$g->converged_ok('after the transaction that has lowered its level', 't');

# --- who waits holds what is waited for -----------------------------------------------------------
$reader->query_safe('BEGIN; UPDATE t SET w = 1 WHERE id = 2');
$a->sql('UPDATE t SET v = 7 WHERE id = 2');
$b->wait_for("SELECT $reader_pid = ANY (blocked_by) FROM converge.stat_peers WHERE name = 'a'");
$reader->query("\\set ON_ERROR_STOP 0\nSELECT v FROM t;\nROLLBACK");
like(
	$reader->{stderr},
	qr/waiting for a lock held by its own transaction/,
	'a writer does not wait for what its own lock holds up');
$reader->{stderr} = '';
$g->converged_ok('the change that a writer has held up arrives', 't');
$g->all('CREATE ROLE app; CREATE TABLE owned (id int PRIMARY KEY); ALTER TABLE owned OWNER TO app; '
	  . 'GRANT USAGE ON SCHEMA converge TO app; '
	  . 'GRANT EXECUTE ON FUNCTION converge.execute_ddl(text) TO app');
$g->replicate('owned');
$reader->query_safe('BEGIN; LOCK TABLE owned IN ACCESS SHARE MODE');
$g->pause;    # or else the command would wait on its own node
$a->sql(q{SET ROLE app; SELECT converge.execute_ddl('ALTER TABLE owned ADD COLUMN more int')});
$g->resume;
$b->wait_for("SELECT $reader_pid = ANY (blocked_by) FROM converge.stat_peers WHERE name = 'a'");
$reader->query("SELECT v FROM t;\nROLLBACK");
like(
	$reader->{stderr},
	qr/waiting for a lock held by its own transaction/,
	'a reader does not wait for a definition that its table lock holds up');
$reader->{stderr} = '';
$g->converged_ok('the definition that a reader has held up arrives', 'owned');

# --- tokens ---------------------------------------------------------------------------------------
my $causal = "SET converge.session_guarantees = 'causal'; ";
$reader->query_safe("SET converge.read_consistency = 'one'; $causal");
hold();
my $token = $a->sql($causal . "UPDATE t SET w = 5 WHERE id = 1; SHOW converge.session_token");
like($token, qr/^1;\{a:\d+\};\{.*a:\d+/, 'a token names the write of its session');
is( $c->wait_for('SELECT w FROM t WHERE id = 1', '5') && $a->wait_for(
		"SELECT string_agg(n, ',' ORDER BY n) FROM converge.nodes_with('$token') n", 'a,c'),
	1,
	'nodes_with() knows which nodes have a token');
is($b->sql($causal . 'SELECT w FROM t WHERE id = 1'),
	'0', 'without the token the other node shows what it has');
$b->fails_ok(
	$causal
	  . "SET converge.session_token = '$token'; SET converge.consistency_timeout = '100ms'; "
	  . "SELECT w FROM t",
	'40001',
	qr/not applied within 100 ms.*replica id "a" after \d+ up to \d+/s,
	'with the token the other node waits, and says what is lacking');

for my $set ("SET LOCAL converge.session_token = '$token'",
	"SELECT set_config('converge.session_token', '$token', true)")
{
	$b->fails_ok(
		"$causal SET converge.consistency_timeout = '100ms'; BEGIN ISOLATION LEVEL REPEATABLE READ;
		$set; SELECT w FROM t",
		'40001',
		qr/replica id "a" after/,
		'a read waits for a token that is set after BEGIN, by ' . substr $set,
		0,
		17);
}

# what each guarantee looks at: of a token what was written or what was seen, before statements that
# read or write
my $last = $a->sql('SELECT last_seq FROM converge.node_info()');
my %part = (wrote => "1;{a:$last};{}", seen => "1;{};{a:$last}");
my %statement = (
	reads => 'SELECT v FROM t WHERE id = 2',
	writes => 'BEGIN; UPDATE t SET w = 0 WHERE id = 2; ROLLBACK');
for my $case (
	[qw(read_your_writes wrote reads)], [qw(monotonic_reads seen reads)],
	[qw(monotonic_writes wrote writes)], [qw(writes_follow_reads seen writes)])
{
	my ($guarantee, $looks_at, $before) = @$case;
	for my $part (qw(wrote seen))
	{
		# an UPDATE reads, too
		for my $does ($before eq 'reads' ? 'reads' : qw(reads writes))
		{
			my ($rc, undef, $err) = $b->try(
				"SET converge.session_guarantees = '$guarantee';
				SET converge.session_token = '$part{$part}';
				SET converge.consistency_timeout = '100ms'; $statement{$does}"
			);
			my $waits = $part eq $looks_at && $does eq $before;
			ok( $waits ? $err =~ /not applied within 100 ms/ : $rc == 0,
				"$guarantee: who $does "
				  . ($waits ? 'waits for' : 'does not wait for')
				  . " what the session $part") or diag $err;
		}
	}
}
let_go();
is($b->sql($causal . "SET converge.session_token = '$token'; SELECT w FROM t WHERE id = 1"),
	'5', 'with the token the other node shows the write');
my $later =
  $b->sql($causal
	  . "SET converge.session_token = '$token'; INSERT INTO t VALUES (3, 3, 3); "
	  . "SHOW converge.session_token");
like($later, qr/^1;\{a:\d+,b:\d+\};/, 'one token covers writes on several nodes');
is($a->sql($causal . "SET converge.session_token = '$later'; SELECT v FROM t WHERE id = 3"),
	'3', 'a token brings a write back to the first node');
is( $a->sql(
		"SET converge.session_token = '$later'; BEGIN; SET converge.session_token = '';
		ROLLBACK; RESET ALL; SHOW converge.session_token"
	),
	'',
	'RESET ALL empties the token');
is( $a->sql("BEGIN; SET converge.session_token = '$later'; ROLLBACK; SHOW converge.session_token"),
	$later, 'a rollback does not make the session forget');
$a->fails_ok(
	"SET converge.session_token = '2;{a:1};{}'", '22023',
	qr/version/, 'a token of a later release is understood');
$a->fails_ok(
	"SET converge.session_token = 'a:1'",
	'22023',
	qr/At byte 1: /,
	'session_token refuses a malformed token');
$a->fails_ok(
	"SELECT converge.nodes_with('1;{a')",
	'22P02',
	qr/invalid session token/,
	'nodes_with() refuses a malformed token');
$a->fails_ok(
	"SET converge.session_guarantees = 'reads'",
	'22023',
	qr/Unrecognized guarantee "reads"\. Available values: read_your_writes/,
	'an unknown guarantee is refused');
$a->fails_ok(
	"SET converge.read_consistency = 'any'",
	'22023',
	qr/invalid value/,
	'a statement sees what its node has in any case');
is( $a->sql(
		"SELECT string_agg(boot_val, ',' ORDER BY name) FROM pg_settings
		WHERE name ~ '^converge.*(consistency|guarantees|session_token|stale|topology)'"
	),
	'1000,auto,-1,one,,,wait,,one',
	'by default nobody waits for anything');
is($a->sql(q{SET converge.session_guarantees = "Read_Your_Writes", monotonic_reads; SELECT 1}),
	'1', 'guarantees may be a list, in upper or lower case');
$_->quit for $holder, $reader;

# --- freshness ------------------------------------------------------------------------------------
$b->wait_synced;
is( $b->sql(
		"SET converge.max_staleness = '1min'; SELECT v FROM t WHERE id = 3; SELECT string_agg(node,
			',' ORDER BY node), bool_and(seconds < 60), sum(entries) FROM converge.staleness()"
	),
	"3\na,c|t|0",
	'what is fresh enough is shown at once');
is($b->sql("SET converge.max_staleness = 1000; SELECT v FROM t WHERE id = 3"),
	'3', 'what is stale is made fresh');
ok($a->wait_for("SELECT converge.row_status('t', '{\"id\": 3}')", 'everywhere'),
	'a row that all nodes have is shown as such');
$c->server->stop;
$b->fails_ok(
	"SET converge.max_staleness = 0; SET converge.consistency_timeout = '300ms'; SELECT v FROM t",
	'40001',
	qr/replication lag exceeds converge.max_staleness.*behind node "c" by/s,
	'a node that is down stays as old as it is');
$b->fails_ok(
	"SET converge.max_staleness = 0; SET converge.staleness_action = 'error'; SELECT v FROM t",
	'40001',
	qr/behind node "c" by/,
	'staleness_action = error fails at once');
my ($rc, $out, $err) = $b->try(
	"SET converge.max_staleness = 0; SET converge.staleness_action = 'warn';
	SELECT v FROM t WHERE id = 3"
);
ok($rc == 0 && $out eq '3' && $err =~ /WARNING:.*replication lag exceeds/,
	'a stale read can succeed with a warning');
$b->fails_ok(
	"SET converge.read_consistency = 'all'; SET converge.consistency_timeout = '300ms';
	SELECT v FROM t",
	'40001',
	qr/"c" has not answered/,
	'a level says who does not answer');
is($b->sql("SET converge.read_consistency = 'quorum'; SELECT v FROM t WHERE id = 3"),
	'3', 'a quorum read works while one node is down');
$a->sql('UPDATE t SET v = 4 WHERE id = 3');
is( $a->sql(
		"SELECT converge.row_status('t', '{\"id\": 3}'),
		converge.row_status('t', '{\"id\": 99}') IS NULL"
	),
	'spreading|t',
	'a row that one node lacks is shown as such');
is( $b->sql(
		"SELECT within_bound > 0, waited_for_bound > 0, beyond_bound > 0, mean_staleness_ms > 0
		FROM converge.stat_consistency WHERE level = 'one'"
	),
	't|t|t|t',
	'reads with a bound on staleness are counted');
is( $b->sql(
		"SELECT commits, statements = reached + timeouts, reached > 0, timeouts > 0,
		p50_ms <= p95_ms AND p95_ms <= p99_ms AND mean_ms > 0 FROM converge.stat_consistency
		WHERE level = 'all'"
	),
	'0|t|t|t|t',
	'reads with a level are counted');
$c->start;
$c->wait_ready;
$g->converged_ok('after the node is back', 't');

# --- a node that does not pull from this one ------------------------------------------------------
$g->set_peers(a => 'b');
$g->set_peers(c => 'b');
$c->wait_for('SELECT count(*) FROM converge.stat_peers', '1');
$c->sql('UPDATE t SET v = 5 WHERE id = 3');
is($a->sql("SET converge.read_consistency = 'all'; SELECT v FROM t WHERE id = 3"),
	'5', 'a node that does not pull from this one is heard of through others');
$g->set_peers(a => qw(b c));
$g->set_peers(c => qw(a b));

# --- a conflict that somebody has to know of ------------------------------------------------------
$g->all('CREATE TABLE u (id int PRIMARY KEY, mail text UNIQUE)');
$g->replicate('u');
$g->converged_ok('a table with a unique column', 'u');
$g->pause;
$a->sql("INSERT INTO u VALUES (1, 'x')");
$b->write_after($a);
$b->sql("INSERT INTO u VALUES (2, 'x')");
$g->resume;
ok($_->wait_for("SELECT converge.row_status('u', '{\"id\": 2}')", 'in conflict'),
	'the later claim is in conflict at ' . $_->name)
  for $g->nodes;
ok($a->wait_for('SELECT status, nodes FROM converge.sync_status()', 'converged|2'),
	'sync_status() says converged despite the conflict');

# --- anybody may ask for all of it, also while horizons stand still for a quarantined row ---------
$b->sql('GRANT SELECT, UPDATE ON t TO app');
is( $b->sql(
		join ";\n",
		'SET ROLE app',
		'BEGIN ISOLATION LEVEL REPEATABLE READ',
		(   map { "SET LOCAL converge.$_" } q(write_consistency = 'all'),
			q(read_consistency = 'all'),
			q(session_guarantees = 'causal'),
			q(max_staleness = 0)),
		'SELECT v FROM t WHERE id = 3',
		'UPDATE t SET w = 8 WHERE id = 3',
		'COMMIT',
		'SHOW converge.write_consistency',
		'RESET ROLE',
		'SELECT asked, reached FROM converge.last_write()'),
	"5\none\nall|t",
	'a user with rights only to the table can ask for levels in one transaction');
is($b->sql("SET converge.max_staleness = 100; SELECT v FROM t WHERE id = 3"),
	'5', 'data is fresh while a row is quarantined');

# --- the examples of the manual, as typed ---------------------------------------------------------
$g->all(
	'CREATE TABLE orders (id int PRIMARY KEY, amount int);
	CREATE TABLE stock (id int PRIMARY KEY, n int);
	CREATE TABLE profile (id int PRIMARY KEY, name text)'
);
$g->replicate(qw(orders stock profile));
$a->sql(
	"CREATE DATABASE app; INSERT INTO stock VALUES (7, 1); INSERT INTO profile VALUES (1, 'Bob')");
$g->converged_ok('with the tables for the examples', qw(orders stock profile));
my @examples =
  PostgreSQL::Test::Utils::slurp_file("$FindBin::Bin/../../../docs/applications/consistency.md") =~
  /^```sql\n(.*?)^```/msg;
cmp_ok(scalar(@examples), '>=', 5, 'the manual has at least five examples');

for my $example (@examples)
{
	my ($here, $there) = split /^-- on another\n/m, $example;
	my ($code, $said, $complaints) = $a->try("\n$here");
	is("$code$complaints", '0', 'runs: ' . ($here =~ /^(?:--.*\n)?(.*)/)[0]);
	next if !$there;
	$there =~ s/'1;\{.*?'/'$said'/;
	is($b->sql("\n$there"), 'Ann', 'what the example wrote is seen on another node');
}

done_testing();
