# join_group() beside writes and migrations, after failures, and while a member is down.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g =
  Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "converge.max_retry_interval = '1s'\n");
my $server = $g->server;
my $a = $g->database('a', 'OWNER shop');
$a->sql(<<'SQL');
SET ROLE shop;
CREATE SCHEMA "a b";
CREATE TYPE "a b".mood AS ENUM ('good');
CREATE DOMAIN label AS text CHECK (VALUE <> '');
CREATE TABLE t (id serial PRIMARY KEY, v label, m "a b".mood);
CREATE TABLE part (id int PRIMARY KEY) PARTITION BY RANGE (id);
CREATE TABLE part_all PARTITION OF part DEFAULT;
CREATE FUNCTION twice("a b".mood) RETURNS text LANGUAGE sql AS 'SELECT $1::text || $1';
CREATE VIEW counted AS SELECT count(*) FROM t;
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO PUBLIC;
INSERT INTO t (v) VALUES ('old');
SQL
$g->create('a', 'ddl => true');

# Begin a join, and hold it after the schema is loaded.  Returns the function that lets it end.
sub held_join
{
	my ($name, $options) = @_;
	my $node = $g->database($name);
	my ($holder, $caller) = map { $server->background_psql($name, on_error_stop => 0) } 1, 2;
	$holder->query_safe('BEGIN; LOCK converge.own_numbers IN SHARE MODE');
	$caller->query_until(qr/started/,
		"\\echo started\n" . $g->join_call($name, 'a', $options) . ";\n");
	ok( $node->wait_for(
			"SELECT count(*) FROM pg_locks
			WHERE relation = 'converge.own_numbers'::regclass AND NOT granted",
			'1'),
		"$name is joining");
	return sub {
		my ($cancel) = @_;
		$node->sql(
			"SELECT pg_cancel_backend(pid) FROM pg_stat_activity
			WHERE query LIKE 'SELECT converge.join_group%' AND state = 'active'") if $cancel;
		$caller->query('SELECT 1') if $cancel;
		$holder->quit;
		$caller->query('SELECT 1');
		my $said = $caller->{stderr};
		$caller->quit;
		$g->count_in($name) if !$cancel;
		return $said;
	};
}

sub definitions_ok
{
	my ($name, $what) = @_;
	my $query = "SELECT converge_internal.definitions(), array_agg(indexname ORDER BY indexname)
		FROM pg_indexes WHERE schemaname = 'public'";
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return ok($g->node($name)->wait_for($query, $a->sql($query)), $what);
}

# --- writes and a migration that the rows depend on -----------------------------------------------
my $finish = held_join('b', 'ddl => true');
my $b = $g->node('b');
$b->fails_ok("SET ROLE shop; $_", '55000', qr/before it has joined/, "no write is accepted yet: $_")
  for "INSERT INTO t (v) VALUES ('early')", 'COPY t (v) FROM STDIN',
  'WITH d AS (DELETE FROM t) SELECT';
$b->fails_ok(
	"SET SESSION AUTHORIZATION shop; $_",
	'55000',
	qr/cannot read "t"/,
	"no answer is given yet: $_") for 'SELECT count(*) FROM t', 'TABLE counted', 'COPY t TO STDOUT';
$b->fails_ok(
	'SET application_name = pg_dump; COPY t TO STDOUT',
	'55000',
	qr/cannot read "t"/,
	"nor to a superuser's dump");
is($b->sql('SELECT converge.ready()'), 'f', 'a joining node is not ready');
is($b->sql("SELECT level FROM converge.diagnostics WHERE code = 'join_unfinished'"),
	'fail', 'check() says that the join is unfinished');
$a->sql("SET ROLE shop; $_")
  for 'ALTER TABLE t ADD n int', 'CREATE TABLE u (id serial PRIMARY KEY)',
  "INSERT INTO t (v, n) VALUES ('during', 1)", 'INSERT INTO u DEFAULT VALUES';
like(
	$finish->(),
	qr/copying the schema.*copying the schema.*has joined the group/s,
	'the schema is loaded again');
$g->converged_ok('the node has all rows', 't', 'u');
definitions_ok('b', 'the joined node has the new columns and tables');

# --- a migration that the copy does not notice ----------------------------------------------------
$finish = held_join('c', 'ddl => true');
$a->sql('SET ROLE shop; CREATE INDEX t_n ON t (n)');
unlike($finish->(), qr/WARNING|ERROR/, 'a node joins while an index is created');
definitions_ok('c', 'the joined node has the new index');

$finish = held_join('d', 'ddl => false');
$a->sql('SET ROLE shop; CREATE INDEX t_v ON t (v)');
like(
	$finish->(),
	qr/WARNING:  could not execute a command that was issued during the join/,
	'a join without consent to DDL warns of a missed command');
my $d = $g->node('d');
$d->sql($d->sql("SELECT command FROM converge.diagnostics WHERE code = 'ddl_failed'"));
definitions_ok('d', 'check() has the missed command');
$d->sql('SELECT converge.leave_group()');
$g->count_out('d');

# --- calling again --------------------------------------------------------------------------------
like(held_join('e', 'ddl => true')->('cancel'), qr/canceling statement/, 'a join is canceled');
$server->restart;
my $e = $g->node('e');
$_->wait_ready for $g->nodes, $e;
$e->fails_ok(
	"INSERT INTO t (v) VALUES ('early')",
	'55000',
	qr/call it again/,
	'after a restart the node still rejects writes');
$a->sql('SET ROLE shop; ALTER TABLE t RENAME n TO amount');
$g->join('e', 'b', 'ddl => true');
definitions_ok('e', 'the call is repeated through another member, after a migration');
$_->sql("INSERT INTO t (v, amount) VALUES ('x', 2)") for $g->nodes;
$g->converged_ok('after the repeated joins', 't');
is($a->sql("SELECT count(*) FROM t WHERE v = 'x'"), '4', 'the joined nodes generate different ids');
$e->sql('SELECT converge.leave_group()');
$g->count_out('e');

# --- a member is down -----------------------------------------------------------------------------
$g->take_down('c');
my $f = $g->database('f');
$f->fails_ok(
	$g->join_call('f', 'a'),
	'55000',
	qr/could not determine a free sequence offset.*did not answer: "c".*id_share => 6/s,
	'no sequence offset is taken that a member which is down could give away');
$g->bring_up('c');
$g->take_down('b');
like(
	$g->join('f', 'a', 'ddl => true'),
	qr/could not reach node "b".*has joined/s,
	'a node joins while a member is down');
$f->sql("INSERT INTO t (v) VALUES ('f')");
$g->bring_up('b');
ok($b->wait_for("SELECT state FROM converge.stat_peers WHERE name = 'f'", 'streaming'),
	'a member that returns connects to the new node');
$g->converged_ok('after the absent member has returned', 't');
is($b->sql('SELECT count(*), count(DISTINCT id_share) FROM converge.nodes'),
	'4|4', 'each node has its own sequence offset');

# --- a node loses its database, and joins under its old name --------------------------------------
$server->safe_psql('postgres', 'DROP DATABASE f WITH (FORCE)');
$g->count_out('f');
$f = $g->database('f');
$g->join('f', 'a', 'ddl => true');
$f->sql("INSERT INTO t (v) VALUES ('f')");
$g->converged_ok('a node that has lost its database joins again', 't');
is($a->sql("SELECT count(*) FROM t WHERE v = 'f'"), '2', 'a rejoined node repeats no id');

# --- a node is lost with transactions that nobody has ---------------------------------------------
my @others = map { $g->node($_) } qw(a b c);
$_->pause('f') for @others;
$f->sql("INSERT INTO t (v) VALUES ('lost')") for 1, 2;
ok($a->wait_for('SELECT lacking_here FROM converge.sync_verdict()', '2'),
	'a node is ahead of all others');
$g->take_down('f');
$g->count_out('f');
ok( $a->wait_for(
		"SELECT count(*) FROM pg_stat_activity WHERE application_name = 'pg_converge receiver f'",
		'0'),
	'the node that is ahead goes down');
like(
	($a->try("SELECT converge.forget_peer('f')"))[2],
	qr/WARNING:  discarding 2 transactions of node "f"/,
	'forget_peer() says what is lost');

# --- a dump of the schema, and replicate_schema() in place of join() ------------------------------
my $dump = PostgreSQL::Test::Utils::tempdir() . '/schema.sql';
$server->command_ok([ 'pg_dump', '--schema-only', '-f', $dump, 'a' ], 'the schema is dumped');
my $h = $g->database('h', 'OWNER shop');
$server->command_ok([ 'psql', '-Xq', '-f', $dump, 'h' ], 'the dump of the schema is restored');
$h->set('converge.accept_ddl', 'all');
$h->set('converge.node_name', 'h');
$h->wait_ready;
$h->sql("SELECT converge.grant_peer('replicator'); SELECT converge.replicate_schema('public')");
$h->sql("SELECT converge.add_peer('a', '" . $g->address('a') . "')");
$a->sql("SELECT converge.add_peer('h', '" . $g->address('h') . "')");
ok( $h->wait_for(
		'SELECT last_error FROM converge.stat_peers',
		qr/cannot run replicated DDL before this node has joined/),
	'old migrations are not run again');
$h->sql("SELECT converge.join('a')");
definitions_ok('h', 'join() skips old migrations');

done_testing();
