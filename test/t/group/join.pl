# converge.join(): a new node takes over the rows of a peer, and one that was
# away for too long does, while the others write.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], by_hand => 1);
my ($a, $b, $c) = $g->nodes;

# --- two nodes that have been up for a while -----------------------------------------------
for my $node ($a, $b)
{
	$node->sql(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, v text, n converge.pncounter NOT NULL DEFAULT 0);
CREATE TABLE u (id int PRIMARY KEY, name text UNIQUE);
CREATE TABLE keyless (v text);
CREATE TABLE numbered (id serial PRIMARY KEY, v text);
CREATE TABLE parted (id int, region text, PRIMARY KEY (id, region)) PARTITION BY LIST (region);
CREATE TABLE parted_eu PARTITION OF parted FOR VALUES IN ('eu');
CREATE TABLE parted_us PARTITION OF parted FOR VALUES IN ('us');
SQL
	$node->sql(
		"SELECT converge.replicate('t'), converge.replicate('u', on_delete => 'update_wins'),
		converge.replicate('keyless'), converge.replicate('parted')"
	);
	$node->sql(Converge::undivided("SELECT converge.replicate('numbered')"));
}
$a->sql("INSERT INTO t SELECT i, 'v' || i FROM generate_series(1, 3000) i");
$a->sql(
	"INSERT INTO parted SELECT i, CASE i % 2 WHEN 0 THEN 'eu' ELSE 'us' END
	FROM generate_series(1, 100) i"
);
$a->sql("INSERT INTO keyless VALUES ('x'), ('x')");
$a->sql('INSERT INTO numbered SELECT FROM generate_series(1, 20)');
$b->wait_for('SELECT count(*) FROM numbered', '20');
$b->sql('UPDATE t SET n = n + 5 WHERE id <= 10');
$b->sql('DELETE FROM t WHERE id > 2990');
$a->pause('b');
$b->pause('a');
$a->sql("INSERT INTO u VALUES (1, 'same')");
$b->sql("INSERT INTO u VALUES (2, 'same')");
$a->resume('b');
$b->resume('a');
my @tables = qw(t u keyless parted);
$g->converged_ok('the first two nodes', @tables, { nodes => [qw(a b)] });

# --- a new one ---------------------------------------------------------------------------------
$c->fails_ok(
	"SELECT converge.join('nobody')",
	'42704',
	qr/peer "nobody" is not in converge.peers/,
	'join() refuses an unknown peer');
$c->fails_ok(
	"SELECT converge.join('a')",
	'55000',
	qr/do not exist on this node: public.t/,
	'without the tables there is nothing to fill');
is($c->sql('SELECT state FROM converge.stat_join'),
	'failed', 'a join without tables ends as failed');
my $schema = PostgreSQL::Test::Utils::tempdir() . '/schema.sql';
$a->server->command_ok([ 'pg_dump', '--schema-only', '-f', $schema, '-d', $a->connstr ],
	'pg_dump dumps the schema of a');
# as on a new server: the dump makes the extension, too
$c->sql('DROP EXTENSION pg_converge CASCADE; DROP SCHEMA IF EXISTS converge');
$c->server->command_ok([ 'psql', '-Xq', '-v', 'ON_ERROR_STOP=1', '-f', $schema, '-d', $c->connstr ],
	'the new node loads the schema of a');
$c->wait_ready;
$c->sql('SELECT converge.own_sequences(3, 16)');

# while it prepares its tables, the peer's are changed
my $again = 'ALTER TABLE numbered DROP v; ALTER TABLE numbered ADD v text';
my $session = $c->server->background_psql($c->dbname);
$session->query_safe('BEGIN; LOCK TABLE numbered IN ROW EXCLUSIVE MODE');
$c->sql("SELECT converge.join('a', false)");
ok( $c->wait_for(
		"SELECT count(*) FROM pg_locks WHERE relation = 'numbered'::regclass AND NOT granted", '1'),
	'the tables of the peer are known');
$c->fails_ok(
	'SELECT * FROM converge.compare(\'numbered\', \'a\')',
	'55000',
	qr/cannot compare this node with others while it is joining/,
	'nothing is compared with a new node before it has all rows');
$_->sql($again) for $a, $b;
$session->query_safe('COMMIT');
$session->quit;
ok( $c->wait_for(
		'SELECT state, last_error FROM converge.stat_join',
		qr/failed.*column "v" of table "public.numbered" is a different column on the origin node/),
	'rows of other columns are not taken');
$c->sql($again);
is($c->sql("SELECT converge.join('a')"), 't', 'a new node joins');
is($c->sql('INSERT INTO numbered DEFAULT VALUES RETURNING id'),
	'35', 'the new node gives out its own numbers behind those that are taken');
is($c->sql("SELECT peer, state, rows > 3000, last_error FROM converge.stat_join"),
	'a|done|t|', 'stat_join shows the finished join');
$g->converged_ok('after the join', @tables);
is($c->sql('SELECT count(*) FROM converge.quarantine'), '1',
	'the new node has the quarantined row');

# --- the logs have turned, and everybody writes ---------------------------------------------------
$c->set('converge.auto_resync', 'off');
$c->server->stop('fast');
$a->sql('DELETE FROM t WHERE id BETWEEN 100 AND 199');
$b->sql('UPDATE t SET n = n + 1 WHERE id < 100');
$g->converged_ok('two go on without the third', @tables, { nodes => [qw(a b)] });
my $hint = "SELECT kept_entries > 0, bytes > 0, expires_at > now() + interval '6 days', available
	FROM converge.hints WHERE node_name";
ok($a->wait_for("$hint = 'c'", 't|t|t|f'), 'hints shows what is kept for the absent node');
is($a->sql("$hint = 'b'"), 'f|f||t', 'hints shows that the other node is there');
cut_log($_) for $a, $b;
is($a->sql("SELECT kept_entries, bytes, expires_at FROM converge.hints WHERE node_name = 'c'"),
	'0|0|', 'what was dropped is not kept');
$c->start;
ok( $c->wait_for(
		"SELECT last_error FROM converge.stat_peers WHERE name = 'a'",
		qr/removed from the log/),
	'the third was away for too long');
$c->sql("INSERT INTO t VALUES (-10, 'written while it was away')");
$c->sql(
	"SET converge.always_capture = off; SET session_replication_role = replica;
	INSERT INTO t VALUES (-20, 'nobody knows of it'); INSERT INTO parted VALUES (-20, 'eu')"
);
my $dir = PostgreSQL::Test::Utils::tempdir();
PostgreSQL::Test::Utils::append_to_file("$dir/w.sql", <<'SQL');
\set k random(1, 1000000000)
INSERT INTO t VALUES (:k, 'load') ON CONFLICT DO NOTHING;
UPDATE t SET n = n + 1, v = 'load' WHERE id = 1 + :k % 3000;
DELETE FROM t WHERE id = 1 + :k % 2999;
SQL
my @loads =
  map { [ $_, $_->start_load('-R', '40', '-T', $Converge::timeout, '-f', "$dir/w.sql") ] } $a, $b;
is($c->sql("SELECT converge.join('a')"), 't', 'the third node joins again while the others write');
$_->[0]->stop_load($_->[1]) for @loads;
$g->converged_ok('after the second join', @tables);
is( $a->sql('SELECT v FROM t WHERE id = -10'),
	'written while it was away',
	'the others have what the rejoined node had written');
is( $c->sql(
		'SELECT (SELECT count(*) FROM t WHERE id = -20),
		(SELECT count(*) FROM parted WHERE id = -20)'
	),
	'0|0',
	'the rows of the rejoined node were replaced');
$c->sql("UPDATE t SET n = n + 1000 WHERE id = (SELECT min(id) FROM t)");
$g->converged_ok('the rejoined node writes', @tables);

# --- meanwhile ------------------------------------------------------------------------------------
is($c->sql("SELECT converge.join('b', false)"), 'f', 'join() need not wait');
$c->fails_ok(
	"INSERT INTO t VALUES (-1, 'too early')",
	'55000',
	qr/joining.*data from peer "b"/s,
	'a joining node refuses writes');
$c->kill9;
$c->start;
ok($c->wait_for('SELECT state FROM converge.stat_join', 'done'), 'a join goes on after a crash');
$g->converged_ok('after a crash during a join', @tables);

# So it does when the peer crashes while it reads its rows.
my $holder = $b->server->background_psql('postgres');
$holder->query_safe('BEGIN; LOCK TABLE keyless');
$c->sql("SELECT converge.join('b', false)");
ok( $b->wait_for(
		"SELECT wait_event_type FROM pg_stat_activity
		WHERE query LIKE '%converge.snapshot(%' AND pid <> pg_backend_pid()",
		'Lock'),
	'the peer reads its rows');
$b->kill9;
eval { $holder->quit };
$b->start;
ok($c->wait_for('SELECT state FROM converge.stat_join', 'done'),
	'a join goes on after a crash of the peer');
$g->converged_ok('after a crash of the peer during a join', @tables);

# --- a peer that dies right after it has given its rows -------------------------------------------
$b->server->stop('fast');
$a->sql("INSERT INTO t VALUES (-2, 'b does not know')");
is($c->sql("SELECT converge.join('a')"), 't', 'a node joins while another is down');
$a->server->stop('immediate');
$b->start;
ok($b->wait_for('SELECT v FROM t WHERE id = -2', 'b does not know'),
	'the new node hands on what the absent node lacks');

# --- what nobody else has is not given up ---------------------------------------------------------
my $new = Converge->new_group(names => [qw(x y z)], by_hand => 1, one_server => 1);
my ($x, $y, $z) = $new->nodes;
$new->all(
	"CREATE TABLE t (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
	CREATE TABLE t_1 PARTITION OF t DEFAULT"
);
$new->replicate('t');
$x->pause('y', 'z');
$y->sql("INSERT INTO t VALUES (1, 'of y')");
ok($z->wait_for('SELECT count(*) FROM t', '1'), 'x has not heard of a node that has written');
$z->fails_ok(
	"SELECT converge.join('x')",
	'55000',
	qr/does not have all entries that this node has.*For replica id "y"/s,
	'a peer that lacks entries of a third node cannot be joined');
$z->sql("INSERT INTO t VALUES (2, 'of z')");
$z->fails_ok(
	"SELECT converge.join('x')",
	'55000',
	qr/does not have all entries of node "z".*up to 0, but the latest is 1\./s,
	'a peer that lacks entries of this node cannot be joined');
is($z->sql('SELECT v FROM t ORDER BY id'), "of y\nof z", 'a refused join keeps all rows');
$x->resume('y', 'z');
$new->converged_ok('after the refused joins', 't');
is($z->sql("SELECT converge.join('x')"), 't', 'a node can join one that has never written');
$new->converged_ok('after joining a node that has never written', 't');
$new->set_peers('z');
ok($z->wait_for('SELECT count(*) FROM converge.stat_peers', '0'), 'z has no peers left');
$new->set_peers('z', 'x', 'y');
is($z->sql("SELECT converge.join('x')"), 't', 'a node can join a peer that it has just been given');
done_testing();
