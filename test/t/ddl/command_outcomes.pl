# A statement that succeeds under converge.replicate_ddl never stops replication: it is sent, stays
# local and says so, or is refused.
use strict;
use warnings;
use Converge;
use Test::More;

my $g =
  Converge->new_group(names => [qw(a b)], local_ddl => 1, conf => "converge.accept_ddl = all\n");
my ($a, $b) = $g->nodes;
$g->all(
	q{CREATE ROLE app; GRANT CREATE ON SCHEMA public TO app;
	GRANT CREATE ON DATABASE postgres TO app;
	GRANT EXECUTE ON FUNCTION converge.execute_ddl(text) TO app;
	CREATE TABLE news (id int PRIMARY KEY); ALTER TABLE news OWNER TO app;
	SELECT converge.replicate_schema('public', future => true)});

my $on = 'SET converge.replicate_ddl = on;';
my $app = "$on SET ROLE app;";

# Runs statements on a, and then a query on b.  Returns the messages of the former.
sub arrives_ok
{
	my ($what, $sql, $query, $want) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my ($rc, undef, $said) = $a->try("$app $sql");
	is($rc, 0, "$what: succeeds") or diag $said;
	$a->wait_synced;
	is($b->sql($query), $want, "$what: the other node has the expected result");
	is($b->sql('SELECT string_agg(error, $$; $$) FROM converge.command_results'),
		'', "$what: nothing has failed on the other node");
	return $said;
}

sub refused_ok
{
	my ($what, $sql, $why) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return $a->fails_ok($sql, '55000', qr/cannot replicate this command.*$why/s, $what);
}

# --- sent in another form -----------------------------------------------------------------------
arrives_ok(
	'CREATE TABLE AS',
	q{CREATE TEMP TABLE raw AS SELECT 1 AS id, 'x'::varchar(3) COLLATE "C" AS "A b";
	CREATE TABLE copy WITH (fillfactor = 70) AS TABLE raw; SELECT id INTO selected FROM copy;
	PREPARE q AS SELECT 7 AS n; CREATE TABLE executed AS EXECUTE q;
	EXPLAIN ANALYZE CREATE TABLE explained AS SELECT 8 AS n;
	EXPLAIN CREATE TABLE not_made AS SELECT 1; CREATE TABLE IF NOT EXISTS copy AS SELECT 2;
	BEGIN; CREATE TABLE brief AS SELECT 1 AS i; DROP TABLE brief; COMMIT},
	q{SELECT "A b", pg_collation_for("A b"), s.id, e.n, x.n
	FROM copy, selected s, executed e, explained x},
	'x|"C"|1|7|8');
arrives_ok(
	'LIKE of a temporary table',
	q{CREATE TEMP TABLE model (id int PRIMARY KEY, n int DEFAULT 3 CHECK (n > 0),
		g int GENERATED ALWAYS AS (n * 2) STORED); CREATE INDEX ON model (n);
	CREATE TABLE alike (LIKE model INCLUDING ALL); INSERT INTO alike (id) VALUES (1)},
	q{SELECT n, g, (SELECT count(*) FROM pg_indexes WHERE tablename = 'alike') FROM alike}, '3|6|2'
);
arrives_ok(
	'DROP of a temporary table that hides a real one',
	'CREATE TEMP TABLE copy (); DROP TABLE copy, selected',
	q{SELECT to_regclass('copy'), to_regclass('selected')},
	'copy|');
arrives_ok(
	'a table with a temporary child',
	'CREATE TABLE parent (id int); CREATE TEMP TABLE child (PRIMARY KEY (id)) INHERITS (parent);
	ALTER TABLE parent ALTER id TYPE bigint',
	q{SELECT format_type(atttypid, NULL) FROM pg_attribute
	WHERE attrelid = 'parent'::regclass AND attname = 'id'},
	'bigint');

# --- sent with what it depends on ---------------------------------------------------------------
arrives_ok(
	'a function before its table',
	q{SET check_function_bodies = off;
	CREATE FUNCTION vat() RETURNS int LANGUAGE sql AS 'TABLE public.tax';
	CREATE TABLE bill (id int PRIMARY KEY, percent int DEFAULT vat());
	INSERT INTO bill VALUES (1, 19)},
	'SELECT percent FROM bill', '19');
arrives_ok(
	'settings for constants',
	q{SET array_nulls = off; ALTER TABLE bill ADD tags text[] DEFAULT '{NULL}'},
	'SELECT tags FROM bill', '{"NULL"}');
arrives_ok(
	'REFRESH',
	'CREATE MATERIALIZED VIEW total AS SELECT sum(percent) FROM bill WITH NO DATA;
	REFRESH MATERIALIZED VIEW total',
	'TABLE total',
	'19');
arrives_ok(
	'REFRESH under forced row security',
	q{CREATE TABLE secret (id int PRIMARY KEY); INSERT INTO secret VALUES (1), (2);
	ALTER TABLE secret ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
	CREATE POLICY one ON secret USING (id = 1);
	CREATE MATERIALIZED VIEW shown AS SELECT count(*) FROM secret; REFRESH MATERIALIZED VIEW shown;
	DROP POLICY one ON secret},
	'TABLE shown', '1');
arrives_ok(
	'a new schema',
	q{CREATE SCHEMA acme; CREATE TABLE acme.early (id int PRIMARY KEY);
	INSERT INTO acme.early VALUES (1);
	SELECT converge.replicate_schema('acme', '{cache}', future => true);
	CREATE TABLE acme.late AS SELECT 2 AS id},
	'SELECT * FROM (SELECT id FROM acme.early) e, (SELECT id FROM acme.late) l', '1|2');
arrives_ok(
	'replicate()',
	q{CREATE SCHEMA single; CREATE TABLE single.t (id int PRIMARY KEY);
	INSERT INTO single.t VALUES (1);
	SELECT converge.replicate('single.t',
		on_delete => 'delete_wins')}, 'SELECT id FROM single.t', '1');
$a->sql(q{SELECT converge.replicate_schema('single', future => true)});
arrives_ok(
	'a schema that only the issuer replicates',
	'CREATE TABLE single.u (id int PRIMARY KEY); INSERT INTO single.u VALUES (2)',
	'SELECT id FROM single.u', '2');
$g->all('CREATE ROLE intern; GRANT intern TO app');
arrives_ok(
	'DROP OWNED',
	'CREATE POLICY p ON bill TO intern USING (true); DROP OWNED BY intern;
	CREATE POLICY p ON bill USING (false)',
	q{SELECT qual FROM pg_policies WHERE tablename = 'bill'},
	'false');
arrives_ok(
	'a column that is computed from tableoid',
	q{CREATE TABLE own (id int PRIMARY KEY, t regclass GENERATED ALWAYS AS (tableoid) STORED);
	INSERT INTO own VALUES (1), (2)},
	'SELECT DISTINCT t FROM own',
	'own');

$b->pause('a');
$a->sql(
	"$app CREATE TYPE mood AS ENUM ('ok'); CREATE TABLE moody (id int PRIMARY KEY, m mood[]);
	ALTER TYPE mood RENAME TO temper; ALTER TABLE moody ADD t temper"
);
$b->resume('a');
arrives_ok(
	'objects that a lagging peer has yet to get',
	q{INSERT INTO moody (id, t) VALUES (1, 'ok')},
	'SELECT t FROM moody',
	'ok');

# --- local --------------------------------------------------------------------------------------
my $local = qr/NOTICE:  command was run on this node only/;
my $count = $b->sql('SELECT count(*) FROM converge.commands');
my @unsent = ('SELECT count(*) FROM converge.commands', $count);
is( arrives_ok(
		'temporary objects',
		q{CREATE TEMP TABLE t (id int); CREATE INDEX i ON t (id); COMMENT ON INDEX i IS 'x';
		GRANT ALL ON t TO PUBLIC;
		CREATE TYPE pg_temp.e AS ENUM ('a'); ALTER TYPE pg_temp.e ADD VALUE 'b';
		ALTER TYPE pg_temp.e RENAME TO f;
		SET client_min_messages = warning; CREATE VIEW v AS TABLE t;
		RESET client_min_messages; DROP VIEW v},
		@unsent),
	'',
	'temporary objects need no notice');
like(arrives_ok($_, $_, @unsent), $local, 'a notice says that the command stays local')
  for 'CREATE TABLE acme.cache AS SELECT 1 AS i', 'CREATE INDEX ON acme.cache (i)',
  'CREATE VIEW cached AS TABLE acme.cache',
  'ALTER TABLE acme.cache ADD j int', 'DROP TABLE acme.cache CASCADE',
  'RESET ROLE; CREATE ROLE reader', 'GRANT SELECT ON bill TO reader';

# --- refused ------------------------------------------------------------------------------------
$a->sql('CREATE EXTENSION citext');
refused_ok($_, "$app $_", qr/Node "b" does not have extension citext/)
  for 'CREATE TABLE mail (id citext PRIMARY KEY)', 'ALTER TABLE bill ADD mail citext[]',
  q{CREATE TABLE mail AS SELECT 'a'::citext AS id},
  q{ALTER TABLE bill ALTER percent SET DEFAULT citext_hash('a')},
  q{SELECT converge.execute_ddl('ALTER TABLE bill ADD mail citext')};
$b->sql('CREATE EXTENSION citext');
arrives_ok(
	'once the peer has the extension',
	q{CREATE TABLE mail (id citext PRIMARY KEY); INSERT INTO mail VALUES ('A')},
	q{SELECT id FROM mail WHERE id = 'a'}, 'A');
refused_ok(
	'a column of a temporary type is refused',
	"$app CREATE TEMP TABLE t (); CREATE TABLE odd (id int PRIMARY KEY, v t)",
	qr/table t, which is temporary/);
refused_ok(
	'a new table of a superuser is refused',
	"$on CREATE TABLE top (id int PRIMARY KEY)",
	qr/only with converge.accept_superuser_ddl/);
refused_ok(
	'a local command that drops a column is refused',
	"$on DROP TYPE temper CASCADE",
	qr/changes a replicated table/);
refused_ok(
	'a command that is not captured is refused',
	"$on SET converge.always_capture = off; SET session_replication_role = replica;
	ALTER TABLE bill ADD x int",
	qr/session_replication_role/);
refused_ok(
	'a role that the peer lacks is refused',
	"GRANT CREATE ON SCHEMA public TO reader; $on SET ROLE reader; CREATE TABLE theirs (id int)",
	qr/Role "reader" does not exist on node "b"/);

# --- the triggers of pg_converge are not the user's ---------------------------------------------
arrives_ok(
	'DISABLE TRIGGER USER',
	q{CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END';
	CREATE TRIGGER skip BEFORE INSERT ON news FOR EACH ROW EXECUTE FUNCTION skip();
	ALTER TABLE news DISABLE TRIGGER USER; INSERT INTO news VALUES (1);
	ALTER TABLE news ENABLE TRIGGER USER; INSERT INTO news VALUES (2)},
	'SELECT id FROM news', '1');

# --- a peer that accepts nothing ----------------------------------------------------------------
$b->set('converge.accept_ddl', 'off');
refused_ok(
	'a command is refused if a peer runs no commands',
	"$app ALTER TABLE news ADD note text",
	qr/On node "b", converge.accept_ddl is "off"/);
my (undef, $id, $said) = $a->try(q{SELECT converge.execute_ddl('ALTER TABLE news ADD note text')});
like(
	$said,
	qr/WARNING:.*converge.accept_ddl is "off". Replication to them stops.*run_ddl\('$id'\)/s,
	'execute_ddl() leaves the command to be approved there');
$a->wait_synced;
$b->sql("SELECT converge.run_ddl('$id')");
like(
	($a->try(q{SELECT converge.execute_ddl('CREATE INDEX ON bill (percent)')}))[2],
	qr/WARNING:.*converge.accept_ddl is "off"/s,
	'what no row depends on is sent with a warning');
$b->fails_ok(
	q{SELECT converge.has_objects('\x010161ff')},
	'08P01',
	qr/list of objects/,
	'a damaged request is rejected');

done_testing();
