# Each finding of converge.check() is made once, and is gone when its advice was followed.
#
# The nodes are configured by hand, because many findings are about mistakes that create_group()
# prevents: no sequence offsets, a table that one node replicates, a link in one direction, refused
# DDL.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	by_hand => 1,
	one_server => 1,
	conf => "fsync = on\nconverge.heartbeat_interval = '100ms'\nmax_worker_processes = 20\n");
my ($a, $b) = $g->nodes;
my $server = $a->server;

my $found_once =
  q{SELECT level || ' ' || subject || ': ' || finding FROM converge.check() GROUP BY 1
	HAVING count(*) = 1};

sub found_ok
{
	my ($node, $what, $like) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return ok($node->wait_for($found_once, $like), "found, and once: $what");
}

sub well_ok
{
	my ($what, @nodes) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $well = 1;
	$well &&=
	  $_->wait_for("SELECT level || ' ' || subject || ': ' || finding FROM converge.check()",
		qr/^ok sync: [^\n]*$/)
	  for @nodes ? @nodes : ($a, $b);
	return ok($well, "all is well: $what");
}

# The command that is given as advice.
sub advice
{
	my ($node, $like) = @_;
	my ($command) =
	  $node->sql("SELECT what_to_do FROM converge.check() WHERE finding ~ '$like'") =~ /^([^;]*;)/;
	return $command // '';
}

sub server_set
{
	my ($name, $value) = @_;
	$server->safe_psql('postgres',
		defined $value ? "ALTER SYSTEM SET $name = '$value'" : "ALTER SYSTEM RESET $name");
	$server->reload;
}

well_ok('two new nodes');
$a->sql('CREATE ROLE somebody');
like($a->sql('SET ROLE somebody; SELECT level FROM converge.check()'),
	qr/^(ok|warn|fail)$/m, 'anybody may call check()');

# --- settings ---------------------------------------------------------------------------
for ([ 'converge.exchange', 'off' ], [ 'full_page_writes', 'off' ])
{
	server_set(@$_);
	found_ok($a, "$_->[0] is off", qr/^(warn|fail) setting $_->[0]: /m);
	server_set($_->[0]);
	well_ok("$_->[0] is on");
}
$_->set('converge.always_capture', 'off') for $g->nodes;
$a->set('session_replication_role', 'replica');
found_ok(
	$a,
	'sessions that are not captured',
	qr/^fail setting session_replication_role: writes of all new sessions/m);
$a->sql(
	'ALTER DATABASE db_a RESET session_replication_role;
	ALTER ROLE somebody SET session_replication_role = replica'
);
found_ok(
	$a,
	'sessions of a role that are not captured',
	qr/^fail setting session_replication_role: writes of role "somebody"/m);
$a->sql('ALTER ROLE somebody RESET session_replication_role');
well_ok('all sessions are captured');

# --- links -------------------------------------------------------------------------------
my $peers = $a->sql('SHOW converge.peers');
$a->set('converge.peers', $peers =~ s/dbname=db_b/dbname=nowhere/r);
found_ok(
	$a,
	'a peer that is not where it should be',
	qr/^fail peer b: could not receive changes: .*nowhere/m);
ok( $a->wait_for("SELECT errors > 0 FROM converge.stat_peers"),
	'the errors of an unreachable peer are counted');
$a->set('converge.peers', $peers);
well_ok('the peer is reachable again');
$a->pause('b');
found_ok($a, 'a paused link', qr/^warn peer b: replication from this peer is paused$/m);
$a->sql(advice($a, 'paused'));
well_ok('the link goes on');
my $others = $b->sql('SHOW converge.peers');
$b->set('converge.peers', '');
found_ok(
	$a,
	'a peer that does not take our changes',
	qr/^warn peer b: peer does not connect to this node/m);
$b->set('converge.peers', $others);
well_ok('the peer takes our changes again');

# --- tables ---------------------------------------------------------------------------------
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, v text UNIQUE);
	CREATE TABLE child (id int PRIMARY KEY, t_id int REFERENCES t)'
);
$a->sql("SELECT converge.replicate('t')");
found_ok(
	$a,
	'a table that a peer does not replicate',
	qr/^fail peer b: peer does not replicate public\.t, but this node does$/m);
found_ok(
	$b,
	'a table that this node does not replicate',
	qr/^fail peer a: peer replicates public\.t, but this node does not/m);
$b->sql("SELECT converge.replicate('t')");
$g->replicate('child');
well_ok('both nodes replicate the table');
$a->sql('ALTER TABLE t DISABLE TRIGGER ALL');
found_ok($a, 'disabled triggers', qr/^fail table t: replication triggers are disabled/m);
$a->sql(advice($a, 'triggers are disabled'));
well_ok('the triggers fire');

my $definition =
  q{CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
	CREATE TRIGGER noted AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION noted();
	ALTER TABLE t ALTER v SET DEFAULT 'none'; ALTER TABLE child ADD CHECK (id > 0)};
$b->sql($definition);
found_ok(
	$a,
	'a table that is another one at a peer',
	qr/^warn table public.t: definition differs on peer "b": defaults, triggers$/m);
found_ok(
	$b,
	'a table that differs, on the other node',
	qr/^warn table public.child: definition differs on peer "a": constraints$/m);
ok( $a->wait_for(
		q{BEGIN; REVOKE USAGE ON SCHEMA public FROM PUBLIC;
		SET ROLE pg_monitor; SELECT count(*) FROM converge.check() c
			WHERE c::text LIKE '%table public.%definition differs%'; ROLLBACK},
		'2'),
	'a differing table is found by a role that may not use its schema');
$a->sql($definition);
well_ok('both have the same definition');

# Each change is made on one node, found on the other, and then made there too.
$a->sql('CREATE ROLE clerk; CREATE ROLE admin SUPERUSER');
$g->all(
	q{CREATE VIEW names AS SELECT v FROM t; CREATE SEQUENCE ticket; CREATE SCHEMA tools;
	CREATE TYPE mood AS ENUM ('fine');
	CREATE TABLE kept_local (id serial); GRANT SELECT ON t TO somebody});
$_->sql(q{SELECT converge.replicate_schema('public', '{kept_local}', future => true)}) for $a, $b;
my @changes = (
	[ 'REVOKE SELECT ON t FROM somebody', 'table public.t', 'privileges' ],
	[ 'GRANT UPDATE (t_id) ON child TO clerk', 'table public.child', 'privileges' ],
	[ 'ALTER VIEW names OWNER TO clerk', 'view public.names', 'owner, privileges' ],
	[ 'GRANT USAGE ON SEQUENCE ticket TO PUBLIC', 'sequence public.ticket', 'privileges' ],
	[ 'REVOKE EXECUTE ON FUNCTION noted FROM PUBLIC', 'function public.noted()', 'privileges' ],
	[ 'REVOKE USAGE ON TYPE mood FROM PUBLIC', 'type public.mood', 'privileges' ],
	[ 'GRANT CREATE ON SCHEMA tools TO clerk', 'schema tools', 'privileges' ],
	[
		'ALTER DEFAULT PRIVILEGES FOR ROLE clerk IN SCHEMA public GRANT SELECT '
		  . 'ON TABLES TO somebody',
		'schema public',
		'default privileges'
	],
	[
		'ALTER DEFAULT PRIVILEGES FOR ROLE clerk GRANT SELECT ON TABLES TO somebody',
		'database', 'default privileges'
	]);
my $all_changes = join ';', map { $_->[0] } @changes;
$b->sql($all_changes);
$a->wait_for(q{SELECT count(*) FROM converge.diagnostics WHERE code = 'definition_differs'},
	scalar @changes);
my $found = $a->sql($found_once);
like($found, qr/^warn \Q$_->[1]\E: definition differs on peer "b": $_->[2]$/m, "found: $_->[0]")
  for @changes;
$a->sql($all_changes);
$a->sql(
	'GRANT SELECT ON child TO somebody, clerk; GRANT ALL ON kept_local, kept_local_id_seq TO clerk;
	CREATE VIEW only_here AS SELECT 1'
);
$b->sql(
	'GRANT SELECT ON child TO clerk, somebody, admin; ALTER SEQUENCE ticket OWNER TO admin;
	GRANT SELECT ON names TO PUBLIC; REVOKE SELECT ON names FROM PUBLIC'
);
well_ok('both have the same owners and privileges');
is( $a->sql(
		q{SELECT d.* FROM converge.peer_facts f,
		converge_internal.defined_otherwise(f.about -> 'definitions') d}
	),
	'',
	'the order of grants, the names of superusers and local objects do not count');
$g->all(
	q{SELECT converge.replicate_schema('public', '{kept_local}', future => false);
	DROP TABLE kept_local}
);

sub apart
{
	my (%sql) = @_;
	$g->pause;
	my $before;
	for my $node (map { $g->node($_) } sort keys %sql)
	{
		$node->write_after($before) if $before;
		$node->sql($sql{ $node->name });
		$before = $node;
	}
	$g->resume;
	$g->converged_ok('concurrent writes', 't', 'child');
}
apart(
	a => "INSERT INTO t VALUES (1, 'x')",
	b => "INSERT INTO t VALUES (2, 'x'); INSERT INTO child VALUES (2, 2)");
found_ok($a, 'a quarantined row', qr/^warn table t: 1 row is quarantined$/m);
is( $a->sql("SELECT parent_key, finding FROM converge.orphans('child')"),
	'{"id": 2}|quarantined',
	'rows that refer to a quarantined row have no parent');
my $since = $a->sql('SELECT clock_timestamp()');
ok( $_->wait_for(
		"SELECT clock_timestamp() - lag_seconds * interval '1 s' > '$since'
		FROM converge.stat_peers"
	),
	'no link is behind for a quarantined row') for $a, $b;
$a->sql("UPDATE t SET v = 'y'");
well_ok('the quarantined row is back');
apart(a => 'DELETE FROM t WHERE id = 1', b => 'INSERT INTO child VALUES (1, 1)');
my $no_parent = qr/their parent is not in table t/;
found_ok(
	$a,
	'a row without a parent',
	qr/^warn table child: rows violate foreign key "child_t_id_fkey": $no_parent$/m);
$a->sql("DELETE FROM child WHERE id IN (SELECT (key->>'id')::int FROM converge.orphans('child'))");
well_ok('no orphan is left');
$a->sql("SET session_replication_role = replica; UPDATE t SET v = 'past the extension'");
$a->set('converge.compare_interval', '1s');
found_ok($a, 'a difference', qr/^fail table t: 1 row differs from peer "b"$/m);
$a->sql('ALTER DATABASE db_a RESET converge.compare_interval');
$a->wait_for(
	"SELECT count(*) FROM pg_stat_activity
	WHERE datname = 'db_a' AND backend_type = 'pg_converge comparer'",
	0);
$a->sql(advice($a, 'row differs'));
found_ok($a, 'a difference that takes a decision',
	qr/^fail table t: 1 row differs from peer "b"$/m);
$a->sql("SELECT converge.repair('t', 'b', 'here')");
well_ok('no difference is left');

# --- commands ---------------------------------------------------------------------------------
$a->sql(
	q{SET converge.accept_superuser_ddl = on;
	SELECT converge.execute_ddl('CREATE INDEX made ON t (v)')}
);
my $not_run = qr/could not run replicated command "CREATE INDEX made ON t \(v\)"/;
found_ok(
	$b,
	'a command of another node that was not run',
	qr/^fail command: $not_run: .*accept_ddl is off$/m);
$b->sql('CREATE INDEX made ON t (v)');
$b->sql(
	$b->sql(
		"SELECT substring(what_to_do FROM 'DELETE .*') FROM converge.check()
		WHERE subject = 'command'"
	));
well_ok('the command was run by hand');

# --- ids ----------------------------------------------------------------------------------------
$g->all('CREATE TABLE s (id serial PRIMARY KEY)');
$g->replicate('s');
found_ok(
	$a,
	'sequences that give out the same numbers',
	qr/^warn sequences: other nodes can generate the same ids for s\.id$/m);
$_->sql('SELECT converge.own_sequences(1, 16)') for $a, $b;
found_ok(
	$a,
	'numbers that two nodes have',
	qr/^fail peer b: sequences overlap with those of the peer/m);
$b->sql('SELECT converge.own_sequences(2, 16)');
well_ok('each node has its own numbers');
like(
	$a->sql(
		"BEGIN; INSERT INTO converge.origins SELECT i, 'old' || i, 0
			FROM generate_series(1001, 1800) i; SELECT subject FROM converge.check(); ROLLBACK"
	),
	qr/^replica ids$/m,
	'found: many replica ids');

# --- the log --------------------------------------------------------------------------------------
server_set('converge.max_log_size', '8MB');
$a->sql(
	"INSERT INTO t SELECT i, (SELECT string_agg(md5(random()::text), '') FROM generate_series(1, 60)
	WHERE i > 0) FROM generate_series(100, 4100) i"
);
found_ok($a, 'a change log near its limit',
	qr/^warn change log: change log uses \d+ [kM]B of 8MB/m);
server_set('converge.max_log_size');
well_ok('the limit of the log is higher');

# --- versions -------------------------------------------------------------------------------------
my ($version) = $a->sql("SELECT extversion FROM pg_extension WHERE extname = 'pg_converge'");
$b->sql("UPDATE pg_extension SET extversion = '2.0.0' WHERE extname = 'pg_converge'");
my $still_old = qr/this database still has version 2\.0\.0/;
found_ok(
	$b,
	'SQL objects of another version',
	qr/^warn extension pg_converge: version \Q$version\E is installed, but $still_old$/m);

# a process does not expect its objects to get older, so only new ones notice that
$b->sql('SELECT pg_terminate_backend(pid) FROM pg_stat_activity '
	  . 'WHERE datname = current_database() AND pid <> pg_backend_pid()');
found_ok(
	$a,
	'a node of another version',
	qr/^warn node b: node runs pg_converge 2\.0\.0, but this node runs \Q$version\E$/m);
$b->sql("UPDATE pg_extension SET extversion = '$version' WHERE extname = 'pg_converge'");
well_ok('all nodes have the same version');

# --- nothing moves, and nobody is there -----------------------------------------------------------
$b->pause('a');
is( $a->sql(
			"DELETE FROM t WHERE id = 100;\n"
		  . "SELECT status, behind, lacking_elsewhere FROM converge.sync_status()"),
	'syncing|{b}|1',
	'a new change is at first taken to be on its way');
my $not_applied = qr/1 transaction is not applied on other nodes/;
found_ok(
	$a,
	'a node that takes nothing',
	qr/^fail sync: replication with node "b" is stalled: $not_applied$/m);
is($a->sql('SELECT state, behind, lacking_elsewhere FROM converge.sync_verdict()'),
	'stalled|{b}|1', 'sync_verdict() says stalled');
$a->pause('b');
server_set('converge.max_hint_age', '1s');
found_ok($a, 'a node that is silent', qr/^fail sync: node "b" is unreachable/m);
found_ok(
	$a,
	'changes that are not kept much longer',
	qr/^warn node b: changes retained for the node can be removed after /m);
is($a->sql('SELECT state, silent FROM converge.sync_verdict()'),
	'partitioned|{b}', 'sync_verdict() says partitioned');
server_set('converge.max_hint_age');
$g->resume;
well_ok('the nodes are together again');

# --- no node --------------------------------------------------------------------------------------
$server->safe_psql('postgres', 'CREATE DATABASE plain');
$server->safe_psql('plain', 'CREATE EXTENSION pg_converge');
like(
	$server->safe_psql('plain', 'SELECT * FROM converge.check()'),
	qr/^fail\|sync\|pg_converge is not running in this database\|/,
	'check() tells of a database without a node name');

# --- a group that is half created -----------------------------------------------------------------
# create_group() takes 100 tables at a time, and is canceled while it waits for a writer of the last
# one.
my $plain = Converge::Node->new('plain', $server, 'plain');
my $create = "SELECT converge.create_group('plain', '" . $plain->conninfo . "')";
$plain->sql(join ';', 'BEGIN', (map { "CREATE TABLE t$_ (id int PRIMARY KEY)" } 100 .. 200),
	'COMMIT');
my ($writer, $founder) = map { $server->background_psql('plain', on_error_stop => 0) } 1, 2;
$writer->query_safe('BEGIN; INSERT INTO t200 VALUES (1)');
$founder->query_until(qr/started/, "\\echo started\n$create;\n");
$plain->wait_for('SELECT count(*) FROM converge.tables', '100');
$plain->sql(
	"SELECT pg_cancel_backend(pid) FROM pg_stat_activity
	WHERE starts_with(query, 'SELECT converge.create_group')"
);
$founder->query('SELECT 1');
$_->quit for $writer, $founder;
found_ok(
	$plain,
	'a create_group() that was canceled',
	qr/^fail node plain: converge.create_group\(\) has not finished/m);
$plain->sql($create);
is($plain->sql(q{SELECT string_agg(code, ' ') FROM converge.diagnostics}),
	'no_peers', 'the second call has finished the group');
$server->safe_psql('postgres', 'DROP DATABASE plain');

# --- processes ------------------------------------------------------------------------------------
my $used = $a->sql(
	"SELECT count(*) FROM pg_stat_activity
	WHERE backend_type LIKE 'pg_converge%' OR backend_type = 'logical replication launcher'"
);
server_set('max_worker_processes', $used);
$server->restart;
found_ok(
	$a,
	'no process is free',
	qr/^warn setting max_worker_processes: $used of $used background worker slots/m);
server_set('max_worker_processes');
$server->restart;
well_ok('processes are free again');

# --- migrations that wait, and that keep others waiting: these need a group that replicates DDL ---
$server->stop;
my $group = Converge->new_group(names => [qw(paris london)]);
my ($paris, $london) = $group->nodes;
$group->migrate('CREATE TABLE orders (id int PRIMARY KEY)');
my ($migration, $reader) =
  map { $_->server->background_psql($_->dbname, extra_params => [qw(-U application)]) } $paris,
  $london;
my ($pid) = $reader->query('SELECT pg_backend_pid()');
$reader->query_safe('BEGIN; SELECT FROM orders');
$migration->query_until(qr/started/, "\\echo started\nBEGIN; ALTER TABLE orders ADD note text;\n");
my $paris_migration = qr/migration in process \d+ of node "paris"/;
found_ok(
	$paris,
	'a migration that waits for a reader',
	qr/^warn table orders: $paris_migration has been waiting for process $pid of node "london"/m);
$reader->query_safe('COMMIT');
found_ok(
	$london,
	'a migration that holds a table',
	qr/^warn table orders: writers have been stopped for \d+ s by a $paris_migration/m);
$migration->query('COMMIT');
$_->quit for $migration, $reader;
ok($_->wait_for(q{SELECT count(*) FROM converge.diagnostics WHERE code ~ '^migration'}, '0'),
	'the findings about migrations are gone on ' . $_->name)
  for $paris, $london;

done_testing();
