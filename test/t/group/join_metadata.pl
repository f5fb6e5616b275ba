# What a node that joins gets besides rows: that others are gone, and with whose rights it is done.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], by_hand => 1, one_server => 1);
my ($a, $b, $c) = $g->nodes;

# --- deleted rows are forgotten while the others are on their way --------------------------------
$g->all('CREATE TABLE t (id text PRIMARY KEY, v text)');
$g->replicate('t');
$_->pause('a') for $b, $c;
$a->sql("INSERT INTO t SELECT 'row ' || i, 'of a' FROM generate_series(1, 5) i");
$b->write_after($a);
$b->sql(
	"INSERT INTO t SELECT 'row ' || i, 'of b' FROM generate_series(1, 7) i;
	DELETE FROM t WHERE id <> 'row 3'"
);
$_->wait_for('SELECT count(*) FROM converge.tombstones', '6') for $a, $c;
my $reader = $c->server->background_psql($c->dbname);
$reader->query_safe('BEGIN; LOCK converge.copying IN SHARE MODE');
$c->sql("SELECT converge.join('b', false)");
ok( $c->wait_for(
		"SELECT count(*) FROM pg_locks
		WHERE relation = 'converge.copying'::regclass AND NOT granted",
		'1'),
	'the peer has taken its first snapshot');
$b->resume('a');
ok($b->wait_for('SELECT count(*) FROM converge.tombstones', '4'),
	'the peer forgets deleted rows during the join');
$reader->query_safe('COMMIT');
$reader->quit;
ok($c->wait_for('SELECT state FROM converge.stat_join', 'done'), 'the node has joined');
$c->resume('a');
$g->converged_ok('after a join beside deletes', 't');
is($c->sql('SELECT id, v FROM t'), 'row 3|of b', 'deleted rows do not live on in the joined node');

# --- triggers of a table's owner, and a table that refers to it -----------------------------------
$a->sql('CREATE ROLE tenant');
$g->all(<<'SQL');
CREATE SCHEMA s AUTHORIZATION tenant;
SET ROLE tenant;
CREATE TABLE s.ran (what text, who text);
CREATE TABLE s.t (id int PRIMARY KEY, v text);
CREATE TABLE s.notes (id int REFERENCES s.t);
CREATE FUNCTION s.note() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN INSERT INTO s.ran VALUES (TG_WHEN || ' ' || TG_OP, current_user); RETURN NULL; END $$;
CREATE TRIGGER early BEFORE TRUNCATE ON s.t EXECUTE FUNCTION s.note();
CREATE TRIGGER late AFTER TRUNCATE ON s.t EXECUTE FUNCTION s.note();
CREATE TRIGGER row AFTER DELETE ON s.t FOR EACH ROW EXECUTE FUNCTION s.note();
ALTER TABLE s.t ENABLE ALWAYS TRIGGER early, ENABLE ALWAYS TRIGGER late, ENABLE ALWAYS TRIGGER row;
RESET ROLE;
SELECT converge.replicate('s.t');
SQL
$a->sql("INSERT INTO s.t VALUES (1, 'a'), (2, 'b')");
$g->converged_ok('a table of somebody else', 's.t');
$c->sql('INSERT INTO s.notes VALUES (2)');
is($c->sql("SELECT converge.join('a')"),
	't', 'a node joins whose local table refers to a replicated one');
is( $c->sql('SELECT what, who FROM s.ran ORDER BY what'),
	"AFTER TRUNCATE|tenant\nBEFORE TRUNCATE|tenant",
	'triggers run as the owner of the table');
is($c->sql('SELECT v FROM s.t JOIN s.notes USING (id)'),
	'b', 'local references to replicated rows survive the join');

# --- a crash before the node may write ------------------------------------------------------------
# The first session after the start is faster than the manager, for which there is no room.
$c->sql("UPDATE converge.joining SET state = 'catching up', ended_at = NULL");
$c->server->stop('immediate');
$c->server->append_conf('postgresql.conf',
	"max_worker_processes = 1\nmax_logical_replication_workers = 0");
$c->start;
$c->fails_ok(
	"INSERT INTO t VALUES ('too early')",
	'55000',
	qr/joining.*data from peer "a"/s,
	'after a crash nothing is written, either, before the node has joined');
like(
	$c->sql(q{SELECT what_to_do FROM converge.sync_verdict()}),
	qr/^(?!.*create_group).*increase max_worker_processes/,
	'a member without a manager names the setting');
$c->server->append_conf('postgresql.conf', 'max_worker_processes = 32');
$c->server->restart;
ok($c->wait_for('SELECT state FROM converge.stat_join', 'done'),
	'the node joins when its processes run again');
$c->sql("INSERT INTO t VALUES ('in time')");
$g->converged_ok('the node writes after the join', 't');

# --- what is not in replicated rows ---------------------------------------------------------------
my $new = Converge->new_group(names => [qw(x y)], by_hand => 1, one_server => 1);
my ($x, $y) = $new->nodes;
$x->sql(<<'SQL');
CREATE SCHEMA "Shop";
CREATE TABLE "Shop".orders (id int PRIMARY KEY);
CREATE TABLE visits (page text);
CREATE TABLE django_migrations (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, app text,
	name text, applied timestamptz, long text GENERATED ALWAYS AS (app || '.' || name) STORED);
INSERT INTO django_migrations (app, name, applied)
	VALUES ('shop', '0001_initial', '2026-01-01 12:00+00'), ('shop', '0002_it''s "more"', NULL);
CREATE TABLE "Shop".schema_migrations (version text PRIMARY KEY);
INSERT INTO "Shop".schema_migrations VALUES ('20260101');
SELECT converge.replicate_schema('Shop', exclude => '{scratch}', future => true);
SELECT converge.replicate_schema('public');
INSERT INTO visits VALUES ('home'), ('home');
SQL
my $schema = PostgreSQL::Test::Utils::tempdir() . '/schema.sql';
$x->server->command_ok([ 'pg_dump', '--schema-only', '-f', $schema, '-d', $x->connstr ],
	'the definitions of a node are dumped');
$y->sql('DROP EXTENSION pg_converge CASCADE; DROP SCHEMA IF EXISTS converge');
$y->server->command_ok([ 'psql', '-Xq', '-v', 'ON_ERROR_STOP=1', '-f', $schema, '-d', $y->connstr ],
	'the definitions load into a new database');
$y->wait_ready;
$y->sql(q{INSERT INTO "Shop".schema_migrations VALUES ('its own')});
is($y->sql("SELECT converge.join('x')"), 't', 'the database from the dump joins');
my $notes = 'SELECT * FROM django_migrations ORDER BY id';
is($y->sql($notes), $x->sql($notes), 'the joined node knows which migrations it has had');
is($y->sql("INSERT INTO django_migrations (app) VALUES ('next') RETURNING id"),
	'3', 'the joined node can note the next migration');
is($y->sql('SELECT version FROM "Shop".schema_migrations'),
	'its own', 'notes of migrations that the node has already stay');
$_->sql(
	'CREATE TABLE "Shop".items (id int PRIMARY KEY);
	CREATE TABLE "Shop".scratch (id int PRIMARY KEY); CREATE TABLE alone (id int PRIMARY KEY)'
) for $x, $y;
$y->sql('INSERT INTO "Shop".items VALUES (1)');
$new->converged_ok('new tables are replicated there as on the others', '"Shop".items', 'visits');
is( $y->sql('SELECT "table" FROM converge.tables ORDER BY 1'),
	$x->sql('SELECT "table" FROM converge.tables ORDER BY 1'),
	'the joined node replicates the same tables as its peer');
is($y->sql("SELECT count(*) FROM pg_indexes WHERE tablename = 'visits'"),
	'1', 'a table without a key has one index');
done_testing();
