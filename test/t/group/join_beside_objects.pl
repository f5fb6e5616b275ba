# A new database may already have a superuser's objects, from its template or an operator.  A join
# keeps them, unless they are in the way of a replicated table.
use strict;
use warnings;
use Converge;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN; CREATE ROLE watcher; CREATE ROLE other');

my $installed = <<'SQL';
CREATE SCHEMA watch;
GRANT USAGE ON SCHEMA watch TO watcher;
CREATE EXTENSION file_fdw;
CREATE SERVER files FOREIGN DATA WRAPPER file_fdw;
CREATE FOREIGN TABLE watch.log (line text) SERVER files OPTIONS (filename '/dev/null');
CREATE TABLE watch.pulse (id serial PRIMARY KEY, n int GENERATED ALWAYS AS IDENTITY,
  at timestamptz CHECK (at > '2000-01-01'));
CREATE INDEX pulse_at ON watch.pulse (at);
CREATE STATISTICS watch.pulse_stats ON id, at FROM watch.pulse;
CREATE POLICY own ON watch.pulse USING (true);
COMMENT ON COLUMN watch.pulse.at IS 'last beat';
COMMENT ON INDEX watch.pulse_at IS 'by time';
INSERT INTO watch.pulse (at) VALUES (now());
CREATE TABLE watch.history (day int PRIMARY KEY) PARTITION BY RANGE (day);
CREATE TABLE watch.history_1 PARTITION OF watch.history FOR VALUES FROM (1) TO (2);
CREATE FUNCTION watch.bytes(OUT n bigint, "of" name = 'x') LANGUAGE sql SECURITY DEFINER RETURN 1;
REVOKE ALL ON FUNCTION watch.bytes FROM PUBLIC;
GRANT EXECUTE ON FUNCTION watch.bytes TO watcher;
CREATE PROCEDURE watch.beat(a int, OUT b int) LANGUAGE sql AS 'SELECT 1';
CREATE AGGREGATE watch.total (int) (sfunc = int4pl, stype = int);
CREATE OPERATOR watch.<+> (leftarg = int, rightarg = int, function = int4pl);
CREATE VIEW watch.disk AS SELECT watch.bytes();
CREATE MATERIALIZED VIEW watch."Last Beat" AS SELECT max(at) FROM watch.pulse;
COMMENT ON VIEW watch.disk IS 'size';
CREATE TYPE watch.pair AS (a int, b text);
COMMENT ON COLUMN watch.pair.a IS 'first';
CREATE FUNCTION watch.on_ddl() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END';
CREATE EVENT TRIGGER on_ddl ON ddl_command_end EXECUTE FUNCTION watch.on_ddl();
CREATE TYPE mood AS ENUM ('calm', 'glad');
CREATE DOMAIN positive AS int CHECK (VALUE > 0);
CREATE TYPE span AS RANGE (subtype = int);
CREATE SEQUENCE ticket;
CREATE PUBLICATION feed FOR TABLES IN SCHEMA public;
CREATE FUNCTION helper() RETURNS int LANGUAGE sql AS 'SELECT 1';
CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN PERFORM HELPER (); RETURN NEW; END';
CREATE FUNCTION seven() RETURNS int LANGUAGE sql RETURN 7;
REVOKE ALL ON FUNCTION seven FROM PUBLIC;
REVOKE ALL ON TYPE mood FROM PUBLIC;
CREATE SCHEMA util;
CREATE FUNCTION util.rate() RETURNS int LANGUAGE sql RETURN 2;
CREATE TABLE util.seen (id int);
CREATE UNIQUE INDEX once ON util.seen (id);
CREATE POLICY own ON util.seen TO shop, other USING (id > 0);
CREATE RULE lasting AS ON DELETE TO util.seen DO INSTEAD NOTHING;
CREATE SCHEMA words;
CREATE FUNCTION words.slug(t text) RETURNS text LANGUAGE sql RETURN lower(t);
CREATE FUNCTION words.secret() RETURNS int LANGUAGE sql RETURN 1;
REVOKE ALL ON FUNCTION words.slug, words.secret FROM PUBLIC;
CREATE FUNCTION fee() RETURNS int LANGUAGE sql RETURN 1;
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO watcher;
ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT USAGE ON SEQUENCES TO watcher WITH GRANT OPTION;
ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
SQL

sub database
{
	my ($name, $more) = @_;
	my $node = $g->database($name, 'OWNER shop');
	$node->sql($installed . ($more // ''));
	return $node;
}

sub dumped
{
	my ($node, @options) = @_;
	my ($dump) = PostgreSQL::Test::Utils::run_command(
		[ 'pg_dump', '--exclude-table-data=*Beat', @options, '-d', $node->connstr ]);
	return $dump =~ s/^\\(un)?restrict .*//mgr;
}

# The member has a later version of the installer's script.
my $paris = database('paris', <<'SQL');
CREATE EXTENSION pg_buffercache;
GRANT SELECT ON pg_buffercache TO watcher;
CREATE VIEW watch.buffers AS SELECT count(*) FROM pg_buffercache;
ALTER TABLE watch.pulse ADD more serial UNIQUE;
COMMENT ON COLUMN watch.pulse.more IS 'new';
CREATE VIEW watch.later AS SELECT more FROM watch.pulse;
COMMENT ON COLUMN watch.later.more IS 'new';
CREATE TABLE watch.history_2 PARTITION OF watch.history FOR VALUES FROM (2) TO (3);
CREATE OR REPLACE FUNCTION watch.bytes(OUT n bigint, "of" name = 'x') LANGUAGE sql RETURN 2;
GRANT ALL ON watch.disk TO other;
GRANT ALL ON SCHEMA watch TO other;
ALTER EVENT TRIGGER on_ddl DISABLE;
GRANT USAGE ON ticket TO shop;
GRANT EXECUTE ON FUNCTION seven, words.slug TO PUBLIC;
GRANT USAGE ON TYPE mood TO PUBLIC;
GRANT USAGE ON SCHEMA words TO shop;
CREATE OR REPLACE FUNCTION fee() RETURNS int LANGUAGE sql RETURN 2;
SET ROLE shop;
CREATE TABLE orders (id serial PRIMARY KEY, m mood, p positive, n int DEFAULT seven(),
  s span, t bigint DEFAULT nextval('ticket'));
CREATE TRIGGER stamp BEFORE INSERT ON orders FOR EACH ROW EXECUTE FUNCTION stamp();
CREATE INDEX orders_n ON orders (n);
CREATE FUNCTION price() RETURNS int LANGUAGE sql RETURN 3;
CREATE FUNCTION tax() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
  INSERT INTO util.seen VALUES (NEW.id) ON CONFLICT (id) DO NOTHING; RETURN NEW; END$$;
CREATE FUNCTION rated() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN NEW.n = "rate"() + elsewhere.bytes(); RETURN NEW; END';
CREATE TRIGGER tax BEFORE UPDATE ON orders FOR EACH ROW WHEN (false) EXECUTE FUNCTION tax();
CREATE TRIGGER rated BEFORE UPDATE ON orders FOR EACH ROW WHEN (false) EXECUTE FUNCTION rated();
CREATE FUNCTION api() RETURNS text LANGUAGE plpgsql
  AS $$BEGIN RETURN words.slug('A'); PERFORM words.secret(); END$$;
CREATE VIEW fees AS SELECT fee();
INSERT INTO orders (m) VALUES ('calm');
RESET ROLE;
ALTER PUBLICATION feed SET TABLE orders;
SQL
$g->create('paris', q{ddl => true, schemas => '{public}'});

# --- what is in the way ---------------------------------------------------------------------------
my $london = database('london');
my $differs = qr/already exists, and differs.*table public.orders uses it.*Drop or rename it/s;
for (
	[
		'a function in a default',
		'CREATE OR REPLACE FUNCTION seven() RETURNS int LANGUAGE sql RETURN 8',
		'CREATE OR REPLACE FUNCTION seven() RETURNS int LANGUAGE sql RETURN 7',
		qr/function public.seven\(\) $differs/
	],
	[
		'a function that a trigger calls',
		q{CREATE OR REPLACE FUNCTION helper() RETURNS int LANGUAGE sql AS 'SELECT 2'},
		q{CREATE OR REPLACE FUNCTION helper() RETURNS int LANGUAGE sql AS 'SELECT 1'},
		qr/function public.helper\(\) $differs/
	],
	[
		'a function that a trigger finds through the search path',
		'CREATE OR REPLACE FUNCTION util.rate() RETURNS int LANGUAGE sql RETURN 1',
		'CREATE OR REPLACE FUNCTION util.rate() RETURNS int LANGUAGE sql RETURN 2',
		qr/function util.rate\(\) $differs/
	],
	[
		'a missing unique index',
		'DROP INDEX util.once',
		'CREATE UNIQUE INDEX renamed ON util.seen (id); CREATE INDEX ON util.seen (id DESC)',
		qr/table util.seen $differs/
	],
	[
		'a policy',
		'ALTER POLICY own ON util.seen USING (id > 1)',
		'ALTER POLICY own ON util.seen TO other, shop USING (id > 0)',
		qr/table util.seen $differs/
	],
	[
		'a rule',
		'CREATE RULE fixed AS ON UPDATE TO util.seen DO INSTEAD NOTHING',
		'DROP RULE fixed ON util.seen',
		qr/table util.seen $differs/
	],
	[
		'the type of a column',
		q{ALTER TYPE mood RENAME VALUE 'glad' TO 'sad'},
		q{ALTER TYPE mood RENAME VALUE 'sad' TO 'glad'},
		qr/type public.mood $differs/
	],
	[
		'the domain of a column',
		'ALTER DOMAIN positive SET NOT NULL',
		'ALTER DOMAIN positive DROP NOT NULL',
		qr/type public.positive $differs/
	],
	[
		'a function of the application',
		'SET ROLE shop; CREATE FUNCTION price() RETURNS int LANGUAGE sql RETURN 3',
		'DROP FUNCTION price',
		qr/function public.price\(\) already exists.*role "shop".*Drop or rename it/s
	],
	[
		'a table with the name of an index',
		'CREATE TABLE orders_n ()',
		'DROP TABLE orders_n',
		qr/"orders_n" already exists.*Drop or rename it/s
	])
{
	my ($what, $make, $undo, $message) = @$_;
	$london->sql($make);
	like(($london->try($g->join_call('london', 'paris', 'ddl => true')))[2],
		$message, "the join fails for $what, and names it");
	$london->sql($undo);
}

my $give = 'SET converge.replicate_ddl = off; ALTER FUNCTION stamp OWNER TO';
$paris->sql("$give shop; RESET converge.replicate_ddl");
like(
	($london->try($g->join_call('london', 'paris', 'ddl => true')))[2],
	qr/stamp\(\) already exists, and belongs to a superuser here, but to role "shop" in the group/,
	'the join says so if only the owner differs');
$paris->sql("$give CURRENT_USER; RESET converge.replicate_ddl");

# --- what stays -----------------------------------------------------------------------------------
$london->sql('CREATE EXTENSION pg_buffercache SCHEMA watch');
$london->sql('GRANT USAGE ON SCHEMA words TO watcher');
my $before = dumped($london, '--schema=watch');
my $said = $g->join('london', 'paris', 'ddl => true');
like(
	$said,
	qr/skipping a definition.*watch.later.*pg_buffercache stays in its schema.*has joined/s,
	'a node joins beside the objects of a superuser, and says what it has left out');
like(
	$said,
	qr/WARNING:  function public.fee\(\) stays .* differ.*\n.*view public.fees uses it/,
	"a warning names a differing function that the application's view uses");
is(scalar(() = $said =~ /seems to differ/g), 1, 'and no other');
is($london->sql('SET ROLE shop; SELECT api(), seven()'),
	'a|7', 'the application may use what it may use in the group');
$london->sql('RESET ROLE');
is( $london->sql(
		q{SELECT has_type_privilege('shop', 'mood', 'USAGE'),
		has_function_privilege('shop', 'words.secret()', 'EXECUTE'),
		has_schema_privilege('watcher', 'words', 'USAGE')}),
	't|f|t',
	'it gains nothing else, and the grants of this database stay');
is(dumped($london, '--schema=watch'), $before, 'its objects, rows and privileges stay as they are');
is($london->sql('SELECT evtenabled FROM pg_event_trigger WHERE evtname = $$on_ddl$$'),
	'O', 'its event trigger stays as it is');
my $privileges = q{SELECT (SELECT relacl FROM pg_class WHERE relname = 'orders'),
	(SELECT relacl FROM pg_class WHERE relname = 'orders_id_seq'),
	(SELECT proacl FROM pg_proc WHERE proname = 'price')};
is( $london->sql($privileges),
	$paris->sql($privileges),
	"a superuser's default privileges do not reach the application");
my $defaults = 'SELECT defaclobjtype, defaclacl FROM pg_default_acl ORDER BY 1';
is($london->sql($defaults), $paris->sql($defaults), 'the default privileges stay');
$g->works_ok(
	'beside kept objects',
	'SET ROLE shop',
	'orders', q{INSERT INTO orders (m) VALUES ('glad')});
is($paris->sql('SELECT count(DISTINCT t) FROM orders'), '3', 'a kept sequence gets an offset');

# --- a table that the group replicates ------------------------------------------------------------
$paris->sql('SET ROLE shop; CREATE TABLE beat (id int PRIMARY KEY)');
$g->database('rome')->sql('CREATE TABLE beat (id int PRIMARY KEY); INSERT INTO beat VALUES (1)');
$g->node('rome')->fails_ok(
	$g->join_call('rome', 'paris'),
	'55000',
	qr/already has table public.beat, which the group replicates. Drop it here/,
	'a table that the group replicates is named');

# --- a group without tables -----------------------------------------------------------------------
database('oslo', q{SET ROLE shop; CREATE TYPE size AS ENUM ('s')});
$g->create('oslo', q{ddl => true, schemas => '{public}'});
my $bern = database('bern');
$g->join('bern', 'oslo', 'ddl => true');
is($bern->sql(q{SELECT to_regtype('size')}),
	'size', 'the schema of a group without tables is copied');

done_testing();
