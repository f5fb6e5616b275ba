# A hold covers what the server locks, and whoever waits for it is not in its way.  Slow work on one
# table does not stop the others.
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
	my ($node) = @_;
	return $node->server->background_psql(
		$node->dbname,
		extra_params => [qw(-U application)],
		on_error_stop => 0);
}

# Sends statements without waiting for them.
sub tell_session { return $_[0]->query_until(qr/started/, "\\echo started\n$_[1];\n") }

sub last_state { return ($_[0]->query('\echo :LAST_ERROR_SQLSTATE'))[0] }

$g->migrate(<<'SQL');
CREATE TABLE customer (id int PRIMARY KEY);
CREATE TABLE purchase (id int PRIMARY KEY, customer int REFERENCES customer ON DELETE CASCADE);
CREATE TABLE wish (id int PRIMARY KEY, customer int REFERENCES customer INITIALLY DEFERRED);
INSERT INTO customer VALUES (1), (2); INSERT INTO purchase VALUES (1, 2);
CREATE FUNCTION customers() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM customer';
CREATE TABLE event (id int, year int, v int, PRIMARY KEY (id, year)) PARTITION BY LIST (year);
CREATE TABLE event_1 PARTITION OF event FOR VALUES IN (1) PARTITION BY HASH (id);
CREATE TABLE event_1a (v int, year int NOT NULL, id int NOT NULL, PRIMARY KEY (id, year));
ALTER TABLE event_1 ATTACH PARTITION event_1a FOR VALUES WITH (MODULUS 1, REMAINDER 0);
CREATE TABLE event_2 PARTITION OF event FOR VALUES IN (2);
CREATE TABLE reading (id int PRIMARY KEY);
CREATE TABLE old_reading (PRIMARY KEY (id), CHECK (id < 0)) INHERITS (reading);
CREATE TABLE setting (id int PRIMARY KEY, v int); INSERT INTO setting VALUES (1, 0);
CREATE MATERIALIZED VIEW report AS SELECT pg_advisory_xact_lock_shared(1)::text;
SQL
my ($migration, $app) = map { session($_) } $one, $two;
$migration->query_safe('SET client_min_messages = warning');
my ($pid) = $app->query('SELECT pg_backend_pid()');

# A statement on b waits for an open migration of a, without a lock on this table, and then
# succeeds.
sub waits_ok
{
	my ($table, $command, $statement) = @_;
	$migration->query_safe("BEGIN; $command");
	tell_session($app, $statement);
	$two->wait_for('SELECT sum(waiting_sessions) FROM converge.migration_locks', '1');
	is( $two->sql(
			"SELECT count(*) FROM pg_locks WHERE pid = $pid AND relation = '$table'::regclass"),
		'0',
		"a statement waits without a lock on the held table: $statement");
	$migration->query_safe('COMMIT');
	is(last_state($app), '00000', "a held statement succeeds after the migration: $statement");
	return;
}

# --- locks that the server takes without a hook ---------------------------------------------------
waits_ok('customer', 'ALTER TABLE customer ADD a int', 'INSERT INTO purchase VALUES (2, 1)');
waits_ok('customer', 'ALTER TABLE customer ADD b int', 'INSERT INTO purchase VALUES (3, 1)');
waits_ok('customer', 'ALTER TABLE customer ADD c int', 'INSERT INTO wish VALUES (1, 1)');
waits_ok(
	'purchase',
	'ALTER TABLE purchase ADD d float8 DEFAULT random()',
	'DELETE FROM customer WHERE id = 2');
waits_ok(
	'customer',
	'ALTER TABLE customer ADD e int',
	'SELECT FROM (VALUES (0)) v (n) WHERE customers() < n');

# --- one partition --------------------------------------------------------------------------------
# A receiver checks the indexes of all partitions before its first row of a table.
$two->sql('INSERT INTO event VALUES (0, 2, 1)');
$one->wait_for('SELECT count(*) FROM event_2', '1');
my $check = 'ALTER TABLE event_1a ADD CHECK (v > 0)';
$migration->query_safe("BEGIN; $check; ALTER TABLE old_reading ADD CHECK (id > -9)");
for my $node ($one, $two)
{
	my $name = $node->name;
	$node->runs_ok("$impatient $_", "on $name, other partitions are not held: $_")
	  for "INSERT INTO event VALUES (ascii('$name'), 2, 1)", 'SELECT FROM event_2',
	  'UPDATE event SET v = 2 WHERE year = 2', 'SELECT FROM ONLY reading',
	  'PREPARE p (int) AS SELECT FROM event WHERE year = $1; EXECUTE p (2)';
	$node->fails_ok(
		"$impatient $_",
		'55P03',
		qr/lock timeout/,
		"on $name, the migrated partition is held: $_")
	  for 'INSERT INTO event VALUES (5, 2, 1), (5, 1, 1)', 'SELECT FROM event', 'TABLE event_1a',
	  'WITH i AS (INSERT INTO event VALUES (5, 1, 1)) SELECT', 'SELECT FROM reading',
	  'UPDATE event SET year = 1 WHERE year = 2', 'TRUNCATE event';
}
$one->wait_for('SELECT count(*) FROM event_2', '3');
pass('rows of the other partition arrive at the migrating node');
$migration->query_safe('COMMIT');
waits_ok('event_1a', $check, 'INSERT INTO event VALUES (6, 2, 1), (6, 1, 1)');
waits_ok('event_1a', $check, 'UPDATE event SET v = 3');
waits_ok('event_1', 'DROP TABLE event_1a', 'SELECT FROM event WHERE year = 1');
waits_ok('event', 'DROP TABLE event_1', 'INSERT INTO event VALUES (7, 2, 1)');
$g->migrate('CREATE TABLE event_1 PARTITION OF event FOR VALUES IN (1)');
$app->query_safe('BEGIN; SELECT FROM event WHERE year = 1');
$one->runs_ok(
	"$patient CREATE INDEX ON event_2 (v); ALTER TABLE event_2 ADD CHECK (v > 0)",
	'a reader of one partition does not stop a migration of another');
$app->query_safe('COMMIT');
$g->converged_ok('after the holds', qw(customer purchase wish event));

# --- slow work ------------------------------------------------------------------------------------
$g->migrate('CREATE MATERIALIZED VIEW queued AS SELECT 7 AS n WITH NO DATA');
$app->query_safe('SELECT pg_advisory_lock(1)');
$one->sql("REFRESH MATERIALIZED VIEW $_") for qw(report queued);
$one->sql('INSERT INTO customer VALUES (9)');
ok($two->wait_for('SELECT count(*) FROM customer WHERE id = 9', '1'),
	'rows arrive while a view is refreshed');
$two->fails_ok(
	q{SELECT converge.wait_for_sync('2s')},
	'57014',
	qr/to refresh a materialized view/,
	'wait_for_sync() waits for the views of its node');
my $copier = session($two);
tell_session($copier, 'CREATE TABLE copied AS TABLE queued');
$two->server->poll_query_until($two->dbname,
	q{SELECT count(*) = 1 FROM pg_stat_activity WHERE query LIKE 'CREATE TABLE copied%'});
$app->query_safe('SELECT pg_advisory_unlock(1)');
is(($copier->query('SELECT n FROM copied'))[0],
	'7', 'CREATE TABLE AS waits for a refresh that is queued');
$copier->quit;
$two->wait_for('SELECT count(*) FROM converge.pending_commands', '0');
is($two->sql('SELECT count(error) FROM converge.command_results'), '0', 'the refresh ends later');

$app->query_safe('BEGIN; UPDATE setting SET v = 1');
$migration->query_safe('BEGIN; ALTER TABLE customer ADD f int');
$one->sql('UPDATE setting SET v = 2');
my $began = $one->sql('SELECT now()');
$migration->query('ALTER TABLE wish ADD f int; COMMIT');
is(last_state($migration), '00000',
	'a migration goes on without a node that a locked row has stalled');
is($one->sql("SELECT now() < timestamptz '$began' + '55 s'"),
	't', 'a migration does not wait for a stalled node as for one that is catching up');
$app->query_safe('COMMIT');
$g->converged_ok('after the stall', qw(customer wish setting));

$g->migrate(
	q{CREATE FUNCTION pass() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
	CREATE TRIGGER pass AFTER INSERT ON wish FOR EACH ROW EXECUTE FUNCTION pass()});
like(
	($two->try("ALTER TABLE wish ENABLE $_ TRIGGER pass"))[2],
	qr/WARNING: .*"pass" now fires/,
	"ENABLE $_ TRIGGER warns of what can stop a link") for qw(ALWAYS REPLICA);
$_->quit for $app, $migration;

done_testing();
