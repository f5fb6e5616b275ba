# A lock that blocks a link ends the holds of a committed migration only if it blocks that
# migration.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($migrating, $holding, $third) = map { $_->as_owner } $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE slow (id int PRIMARY KEY); INSERT INTO slow VALUES (1);
CREATE TABLE orders (id int PRIMARY KEY); CREATE TABLE log (id int PRIMARY KEY);
CREATE FUNCTION pass_gate() RETURNS bool LANGUAGE plpgsql AS $$ BEGIN
	WHILE EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory' AND objid = 68) LOOP
		PERFORM pg_sleep(0.05);
	END LOOP;
	RETURN true;
END $$
SQL
$g->wait_converged;
my ($migration, $blocker) =
  map { $_->server->background_psql($_->dbname, extra_params => [qw(-U application)]) } $migrating,
  $holding;
my $lock_is_in_the_way =
  q{SELECT count(*) > 0 FROM converge.stuck_entries WHERE sqlstate = '55P03'};

# --- the migration takes long on b, while a lock there blocks an entry of c that a does not have
$migration->query_safe(
	'BEGIN; ALTER TABLE slow ADD CHECK (pass_gate()); ALTER TABLE orders ADD note text');
$blocker->query_safe('BEGIN; LOCK TABLE log; SELECT pg_advisory_xact_lock(68)');
$g->node('a')->pause('c');
$third->sql('INSERT INTO log VALUES (1)');
$g->node('b')->wait_for($lock_is_in_the_way, 't');
$g->node('c')->pause('a', 'b');
$migration->query_safe('COMMIT');
$g->node('b')
  ->wait_for(q{SELECT count(*) > 0 FROM pg_stat_activity WHERE wait_event = 'PgSleep'}, 't');
$holding->fails_ok(
	q{SET lock_timeout = '8s'; INSERT INTO orders VALUES (1)},
	'55P03',
	qr/lock timeout/,
	'the table stays held while its migration is being applied');
$blocker->query_safe('COMMIT');
$g->resume;
$holding->runs_ok(q{INSERT INTO orders VALUES (1); UPDATE orders SET note = 'migrated'},
	'the table is free after its migration');
$g->wait_converged;

# --- a lock on b blocks an entry of a that comes before the migration -----------------------------
$migration->query_safe('BEGIN; ALTER TABLE orders ADD paid bool');
$blocker->query_safe('BEGIN; LOCK TABLE log');
$migrating->sql('INSERT INTO log VALUES (2)');
$migration->query_safe('COMMIT');
$holding->runs_ok(
	"SET lock_timeout = '${Converge::timeout}s'; INSERT INTO orders VALUES (2)",
	'writers do not wait for a migration that cannot be applied');
$blocker->query_safe('COMMIT');
$_->quit for $migration, $blocker;
$g->converged_ok('after the blocked link is free', 'orders', 'log');

done_testing();
