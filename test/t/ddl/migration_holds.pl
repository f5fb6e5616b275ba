# What the application of one node notices of a migration on another.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = map { $_->as_owner } $g->nodes;
my $impatient = "SET lock_timeout = '200ms';";
my $patient = "SET lock_timeout = '${Converge::timeout}s';";

sub session
{
	return $_[0]->server->background_psql(
		$_[0]->dbname,
		extra_params => [qw(-U application)],
		on_error_stop => 0);
}

# Sends statements without waiting for them.
sub tell_session { return $_[0]->query_until(qr/started/, "\\echo started\n$_[1];\n") }

sub last_state { return ($_[0]->query('\echo :LAST_ERROR_SQLSTATE'))[0] }

sub locks_ok
{
	my ($node, $columns, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return ok($node->wait_for("SELECT $columns FROM converge.migration_locks", $want), $what);
}

$g->migrate(<<'SQL');
CREATE TABLE orders (id int PRIMARY KEY); CREATE TABLE stock (id int PRIMARY KEY, n int);
INSERT INTO stock VALUES (1, 0);
CREATE VIEW order_ids AS SELECT id FROM orders;
CREATE FUNCTION count_orders() RETURNS bigint LANGUAGE plpgsql AS $$ DECLARE n bigint;
	BEGIN n = (SELECT count(*) FROM orders); RETURN n; END $$;
CREATE FUNCTION add_order(int) RETURNS void LANGUAGE sql BEGIN ATOMIC INSERT INTO orders (id)
	VALUES ($1); END;
CREATE SCHEMA tenant; CREATE TABLE tenant.note (id int PRIMARY KEY)
SQL
my ($migration, $app) = map { session($_) } $one, $two;
my ($pid) = $app->query('SELECT pg_backend_pid()');

# --- a reader keeps a migration waiting, and nobody else ------------------------------------------
$app->query_safe('BEGIN; SELECT FROM orders');
$one->fails_ok(
	"$impatient ALTER TABLE orders ADD note text",
	'55P03',
	qr/lock timeout/,
	'a migration gives up at its lock_timeout');
tell_session($migration, 'ALTER TABLE orders ADD note text');
locks_ok($_, '"table", state, blocking_node, blocking_pid',
	"orders|waiting|b|$pid", $_->name . ' shows whom the migration waits for')
  for $one, $two;
$one->runs_ok("$patient INSERT INTO orders VALUES (1)",
	'the writers of the node of a waiting migration go on');
$two->runs_ok("$patient INSERT INTO orders VALUES (2)",
	'the writers of the other node go on while a migration waits');
ok( $two->wait_for(
		qq{SELECT count(*) FROM converge.diagnostics
		WHERE code = 'migration_waiting' AND finding ~ 'process $pid of node "b"'},
		'1'),
	'check() names the process that keeps a migration waiting');
$app->query('INSERT INTO orders VALUES (3); COMMIT');
is(last_state($app), '00000', 'the reader may write and finish');
is(last_state($migration), '00000', 'the migration commits after the reader');

# --- only what it locks is held -------------------------------------------------------------------
$migration->query(
	'BEGIN; DROP SCHEMA tenant CASCADE; CREATE TABLE report AS SELECT * FROM stock;
	ALTER TABLE orders ADD paid bool'
);
$two->runs_ok("$impatient UPDATE stock SET n = n + 1",
	'a table that a migration has only read is not held');
$two->runs_ok(
	"$impatient CREATE TABLE unrelated (id int PRIMARY KEY)",
	'an unrelated command does not wait for a migration');
$two->fails_ok(
	"$impatient $_",
	'55P03',
	qr/lock timeout|could not obtain lock/,
	"a statement on a held table waits: $_")
  for 'INSERT INTO tenant.note VALUES (1)', 'SELECT FROM order_ids', 'SELECT count_orders()',
  'SELECT add_order(9)',
  'COPY orders TO STDOUT', 'BEGIN; LOCK orders IN ACCESS SHARE MODE NOWAIT',
  'CREATE TABLE report (id int)';

# --- a transaction that waits has a row which an earlier entry wants ------------------------------
tell_session($app,
	'BEGIN; UPDATE stock SET n = n + 10; INSERT INTO orders (id) VALUES (4); COMMIT');
locks_ok($two, 'sum(waiting_sessions)', '1', 'a writer of a held table waits');
ok( $two->wait_for(
		q{SELECT count(*) FROM converge.diagnostics
		WHERE code = 'migration_holding' AND subject ~ 'orders'},
		'1'),
	'check() says that a migration holds a table');
$one->sql('UPDATE stock SET n = 100');
$migration->query('COMMIT');
is(last_state($app), '00000', 'the held writer commits after the migration');
ok( $two->wait_for('SELECT n FROM stock', '100'),
	'the change that was in the way is applied afterwards');
$g->converged_ok('after a writer was held', 'orders', 'stock');

# --- a savepoint ends a hold ----------------------------------------------------------------------
$migration->query('BEGIN; SAVEPOINT s; ALTER TABLE orders ADD x int; ROLLBACK TO s');
$two->runs_ok("$patient INSERT INTO orders (id) VALUES (5)", 'a hold ends with its subtransaction');
$migration->query('COMMIT');

# --- a deadlock across nodes ----------------------------------------------------------------------
$app->query('BEGIN; UPDATE stock SET n = 7');
$migration->query('BEGIN; ALTER TABLE orders ADD y int');
tell_session($app, 'INSERT INTO orders (id) VALUES (6); COMMIT');
locks_ok($two, 'sum(waiting_sessions)', '1', 'a writer of two tables waits for the second');
$migration->query('ALTER TABLE stock ADD y int; COMMIT');
is(join(' ', sort map { last_state($_) } $app, $migration),
	'00000 40P01', 'a deadlock of a writer and a migration fails one of them');
$_->quit for $app, $migration;
$g->converged_ok('after a deadlock across nodes', 'orders', 'stock');

done_testing();
