# Tables are compared by themselves: what was lost on a node comes back, and what no
# clock decides is shown.  One row as all nodes have it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	exclude => 'all',
	conf => "converge.tombstone_retention = '1h'\n");
my ($a, $b) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, v text);
	CREATE TABLE two (x int, y text, v int, PRIMARY KEY (y, x)); CREATE TABLE keyless (v int)'
);
$g->replicate('t', 'two', 'keyless');
$a->sql(
	"INSERT INTO t SELECT i, 'v' || i FROM generate_series(1, 2000) i;
	INSERT INTO two VALUES (1, 'a', 1); INSERT INTO keyless VALUES (1), (2)"
);
my @tables = qw(t two keyless);
$g->converged_ok('two nodes', @tables);

# Past the extension, as a restore does it.
sub damage
{
	my ($node, $sql) = @_;
	$node->sql("SET converge.always_capture = off; SET session_replication_role = replica; $sql");
	return;
}

# --- one row on all nodes ------------------------------------------------------------
my $row = q{SELECT node, "exists", "row", clock IS NOT NULL FROM converge.row_on_nodes};
is( $a->sql("$row('t', '{\"id\": 5}')"),
	qq(a|t|{"v": "v5", "id": 5}|t\nb|t|{"v": "v5", "id": 5}|t),
	'row_on_nodes() shows a row as both nodes have it');
is( $a->sql("$row('t', '5')"),
	$a->sql("$row('t', '{\"id\": 5}')"),
	'row_on_nodes() takes the bare value of the only key column');
is( $a->sql("$row('two', '{\"x\": 1, \"y\": \"a\"}')"),
	qq(a|t|{"v": 1, "x": 1, "y": "a"}|t\nb|t|{"v": 1, "x": 1, "y": "a"}|t),
	'row_on_nodes() takes a key of two columns');
is($a->sql("$row('t', '-1')"), "a|f||f\nb|f||f", 'row_on_nodes() shows that no node has a row');
damage($b, 'DELETE FROM t WHERE id = 5');
is( $a->sql("$row('t', '5')"),
	qq(a|t|{"v": "v5", "id": 5}|t\nb|f||f),
	'row_on_nodes() shows a row that b has lost');
ok($b->wait_for('SELECT v FROM t WHERE id = 5', 'v5'), 'the row that b had lost is there again');
damage($a, 'DELETE FROM t WHERE id = 6');
is( $a->sql("$row('t', '6')"),
	qq(a|f||f\nb|t|{"v": "v6", "id": 6}|t),
	'row_on_nodes() shows a row that this node has lost');
ok($a->wait_for('SELECT v FROM t WHERE id = 6', 'v6'), 'the row that a had lost comes back from b');
$a->fails_ok(
	"$row('two', '{\"x\": 1}')",
	'22023',
	qr/key has no value for column "y"/,
	'row_on_nodes() refuses half a key');
$a->fails_ok(
	"$row('keyless', '1')",
	'55000',
	qr/table "keyless" because the table has no key/,
	'row_on_nodes() refuses a table without a key');
$a->sql('CREATE TABLE plain (id int PRIMARY KEY)');
$a->fails_ok(
	"$row('plain', '1')",
	'55000',
	qr/not replicated/,
	'row_on_nodes() refuses a table that is not replicated');
$a->fails_ok(
	q{SELECT converge_internal.compare_rows('t', NULL, NULL, false)},
	'22004',
	qr/parameter "peer" must not be null/,
	'the function of the worker needs a peer');
$a->fails_ok(
	q{SELECT converge_internal.compare_rows('t', 'b', '{NULL}', false)},
	'22004',
	qr/null array element/,
	'the function of the worker takes no null for a key');

# --- compared by itself ----------------------------------------------------------------
is($a->sql('SELECT count(*) FROM converge.comparisons WHERE peer IS NOT NULL'),
	'0', 'a new table is not due');
damage(
	$b,
	"DELETE FROM t WHERE id % 100 = 0; INSERT INTO t VALUES (-1, 'past the extension');
	DELETE FROM keyless WHERE v = 2"
);
damage($a, "UPDATE t SET v = 'other' WHERE id = 7");
$a->set('converge.auto_repair', 'off');
$a->set('converge.compare_interval', '1s');
ok( $a->wait_for(
		q{SELECT string_agg(format('%s %s %s', "table", kind, n), ', ' ORDER BY "table"::text, kind)
		FROM (SELECT "table", kind, count(*) n FROM converge.differences GROUP BY 1, 2) x},
		'keyless lost_there 1, t content 1, t lost_here 1, t lost_there 20'),
	'what differs is found');
is($a->sql(q{SELECT key FROM converge.differences WHERE kind = 'content'}),
	'{"id": 7}', 'differences shows the key of a row that differs');
is( $a->sql(
		q{SELECT differences, repaired, last_error FROM converge.stat_compare
		WHERE "table" = 't'::regclass}
	),
	'22|0|',
	'stat_compare counts the differences');
is($b->sql('SELECT count(*) FROM t WHERE id % 100 = 0'),
	'0', 'a comparison without repair changes nothing');
like(
	PostgreSQL::Test::Utils::slurp_file($a->server->logfile),
	qr/WARNING:.*table "public.t" differs from peer "b" in 22 rows/,
	'the log warns that the table differs');
$a->set('converge.auto_repair', 'on');
ok($b->wait_for('SELECT count(*) FROM t WHERE id % 100 = 0', '20'), 'what was lost comes back');
ok( $b->wait_for('SELECT count(*) FROM keyless', '2'),
	'a lost row of a table without a key comes back');
ok( $a->wait_for(
		q{SELECT string_agg(concat_ws(' ', "table", kind), ', ') FROM converge.differences},
		qr/^t content, t lost_here$|^t lost_here, t content$/),
	'differences that no clock decides stay listed');
ok( $a->wait_for(q{SELECT repaired FROM converge.stat_compare WHERE "table" = 't'::regclass}, '20'),
	'each repaired row is counted once');

# --- the rest, by hand --------------------------------------------------------------------
$a->set('converge.compare_interval', '0');
is($b->sql("SELECT converge.repair('t', 'a')"),
	'1', 'the row that was inserted past the extension gets a clock');
is($a->sql("SELECT converge.repair('t', 'b', 'here')"),
	'1', 'repair() with "here" decides a difference');
$g->converged_ok('after all repairs', @tables);
is($a->sql('SELECT count(*) FROM converge.differences'),
	'0', 'no difference is left after all repairs');

# --- a comparison gives way to a command -------------------------------------------------------
$g->all(
	'CREATE TABLE slow (id int PRIMARY KEY, v text); ALTER TABLE slow ALTER v SET STORAGE EXTERNAL'
);
$g->replicate('slow');
$a->sql(
	"INSERT INTO slow SELECT i, repeat('x', CASE i WHEN 1 THEN 5000 ELSE 1 END)
	FROM generate_series(1, 3000) i"
);
$g->converged_ok('a table with a large value', 'slow');
my ($holder, $altering, $comparing) = map { $_->server->background_psql($_->dbname) } $b, $b, $a;
my $toast = $b->sql("SELECT reltoastrelid::regclass FROM pg_class WHERE relname = 'slow'");
$holder->query_safe("BEGIN; REINDEX INDEX ${toast}_index");

# The peer looks for commands after one second, and waits for a lock for two.  So the server keeps
# the time.
sub when_waiting
{
	my ($session, $relation, $for, $sql) = @_;
	return $session->query_until(
		qr/begins/, "\\echo begins\n" . qq{DO \$\$ BEGIN
		WHILE NOT EXISTS (SELECT FROM pg_locks WHERE relation = '$relation'::regclass
		AND waitstart < clock_timestamp() - interval '$for')
		LOOP END LOOP; END \$\$; $sql;\n});
}
when_waiting($altering, "${toast}_index", '0', 'BEGIN; LOCK TABLE slow; COMMIT');
when_waiting($holder, 'slow', '1 s', 'ROLLBACK');
$comparing->query_until(qr/begins/,
	"\\set ON_ERROR_STOP 0\n\\echo begins\nSELECT count(*) FROM converge.compare('slow', 'b');\n");
$comparing->query('SELECT 1');
like(
	$comparing->{stderr},
	qr/canceling comparison .* another command is waiting/,
	'a command does not wait for the whole comparison');
$_->quit for $holder, $altering, $comparing;

done_testing();
