# Commands that travel: they are run on each node where they stand in the stream,
# once, with the rights that the node allows, and what fails stops nothing.
#
# The nodes are configured by hand, because each goes through the values of converge.accept_ddl on
# its own, and only execute_ddl() sends.  command_outcomes.pl has the commands of the README's
# group.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], by_hand => 1, topology => 'chain');
my ($a, $b, $c) = $g->nodes;

# What came of a command: 'run', or the error.
sub result_ok
{
	my ($node, $id, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return ok(
		$node->wait_for(
			"SELECT coalesce(error, 'run') FROM converge.command_results WHERE id = '$id'", $want),
		$what);
}

# Receivers begin anew when a setting of the database changes.
sub accept_ddl
{
	my ($value, @nodes) = @_;
	my %since = map { $_->name => $_->sql('SELECT clock_timestamp()') } @nodes;
	$_->set('converge.accept_ddl', $value) for @nodes;
	$_->wait_for(
		"SELECT min(backend_start) > '$since{$_->name}' FROM pg_stat_activity
		WHERE backend_type LIKE 'pg_converge receiver%'"
	) for @nodes;
	return;
}

# As the role that owns the tables.
sub execute
{
	my ($node, $command) = @_;
	$command =~ s/'/''/g;
	return $node->sql("SET ROLE app; SELECT converge.execute_ddl('$command')");
}

$g->all('CREATE ROLE app; CREATE ROLE other; CREATE SCHEMA shop AUTHORIZATION app');
$g->all(
	'GRANT ALL ON SCHEMA public TO app; GRANT USAGE ON SCHEMA converge TO app;
	GRANT EXECUTE ON FUNCTION converge.execute_ddl(text) TO app'
);
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, v text); ALTER TABLE t OWNER TO app;
	CREATE TABLE top (id int PRIMARY KEY)'
);
$g->replicate('t', 'top');
$_->wait_for('SELECT count(*) FROM converge.hints', 2) for $g->nodes;

# --- a column and what needs it -------------------------------------------------
accept_ddl('tables', $g->nodes);
my $id = execute($a, 'ALTER TABLE t ADD n int DEFAULT 5');
$a->sql("INSERT INTO t (id, v, n) VALUES (1, 'next', 1)");
$g->converged_ok('a row that needs the column comes after it', 't', 'converge.commands');
result_ok($_, $id, 'run', 'the command was run on ' . $_->name) for $g->nodes;
is( $c->sql('SELECT command, role FROM converge.commands'),
	'ALTER TABLE t ADD n int DEFAULT 5|app',
	'all nodes have the command on record');

$a->sql(
	q{BEGIN; INSERT INTO t (id, v) VALUES (2, 'before'); SET LOCAL ROLE app;
	SELECT converge.execute_ddl('ALTER TABLE t ADD m text');
	INSERT INTO t (id, v, m) VALUES (3, 'same', 'x'); UPDATE t SET m = 'y' WHERE id = 2; COMMIT});
$g->converged_ok('a column and its row in one transaction', 't');
is($c->sql('SELECT m FROM t WHERE id = 2'),
	'y', 'a row from the transaction of its column has its value');

my (undef, $out, $notice) = $a->try(
	q{SET ROLE app; SET search_path = shop, public;
	SELECT converge.execute_ddl('CREATE INDEX CONCURRENTLY t_v ON t (v)')}
);
like($notice, qr/ignoring CONCURRENTLY/, 'CONCURRENTLY is left out');
result_ok($c, $out, 'run', 'an index is made with the names of the session');
result_ok(
	$c, execute($a, 'DROP INDEX CONCURRENTLY t_v'),
	'run', 'DROP INDEX CONCURRENTLY runs on the peer');
is($c->sql(q{SELECT to_regclass('t_v') IS NULL}), 't', 'the dropped index is gone on the peer');

# --- what cannot be sent ----------------------------------------------------------
$a->fails_ok(
	q{SELECT converge.execute_ddl('CREATE TABLE x (); CREATE TABLE y ()')},
	'22023',
	qr/expected one command, but found 2/,
	'execute_ddl() takes one command at a time');
$a->fails_ok(
	qq{SELECT converge.execute_ddl('$_')},
	'0A000',
	qr/cannot replicate this command/,
	"execute_ddl() refuses $_"
) for 'DELETE FROM t', 'COMMIT', 'CREATE TABLE x AS SELECT 1 AS i', 'SELECT 1 AS i INTO x';
$a->fails_ok(
	q{SELECT converge.execute_ddl('CREATE TABEL t ()')},
	'42601',
	qr/QUERY:  CREATE TABEL t/,
	'execute_ddl() reports a syntax error');
$a->fails_ok(
	q{SET ROLE app; SELECT converge.execute_ddl('VACUUM t')},
	'25001',
	qr/VACUUM cannot be executed from a function/,
	'execute_ddl() refuses what cannot run in a transaction');
$a->fails_ok(
	q{SET ROLE other; SELECT converge.execute_ddl('CREATE TABLE x ()')},
	'42501',
	qr/permission denied/,
	'execute_ddl() needs a privilege');
$a->fails_ok(
	q{SET converge.always_capture = off; SET session_replication_role = replica;
	SELECT converge.execute_ddl('CREATE TABLE x ()')},
	'55000',
	qr/cannot replicate a command in this context/,
	'execute_ddl() is refused while nothing is captured');
$a->fails_ok(
	q{SELECT converge.run_ddl('a:1')},
	'42704',
	qr/replicated command "a:1" does not exist/,
	'a command that nobody has issued cannot be run');

# --- rights -------------------------------------------------------------------------
# What a hostile peer can write into its log.
my $forged = 0;

sub forge
{
	my ($role, $command) = @_;
	my $forgery = 'forged:' . ++$forged;
	$command =~ s/'/''/g;
	$a->sql(
		qq{INSERT INTO converge.commands VALUES ('$forgery', '$command', '$role',
		'{search_path=public,session_authorization=postgres}', now())}
	);
	return $forgery;
}
accept_ddl('all', $b);
$id = execute($a, 'CREATE TABLE made (id int PRIMARY KEY)');
result_ok($b, $id, 'run', 'a table is made where all is accepted');
is($b->sql(q{SELECT tableowner FROM pg_tables WHERE tablename = 'made'}),
	'app', 'a new table belongs to its issuer on the peer');
result_ok(
	$c, $id,
	qr/^converge.accept_ddl does not allow this command: Only ALTER TABLE/,
	'no table is made where accept_ddl does not allow it');
$c->sql("SELECT converge.run_ddl('$id')");
result_ok($c, $id, 'run', 'a refused command can be run by hand');
is($c->sql(q{SELECT tableowner FROM pg_tables WHERE tablename = 'made'}),
	'app', 'a table that is made by hand belongs to its issuer');

$id = forge('other', 'ALTER TABLE t ADD hack int');
result_ok($_, $id, qr/^must be owner of table t/, 'a table is its owner\'s, says ' . $_->name)
  for $b, $c;
$id = forge('nobody', 'CREATE TABLE x ()');
result_ok(
	$b, $id,
	qr/^role "nobody" does not exist/,
	'a command needs a role that is responsible for it');
$id = forge('postgres', 'CREATE ROLE evil SUPERUSER');
result_ok(
	$b, $id,
	qr/^replicated commands cannot run as a superuser/,
	'a command does not run as a superuser');
$id = forge('app',
	'DO $$ BEGIN SET SESSION AUTHORIZATION postgres; CREATE ROLE evil SUPERUSER; END $$');
result_ok(
	$b, $id,
	qr/^cannot set parameter "session_authorization"|permission denied/,
	'a command cannot become a superuser');
$id = forge('postgres', 'ALTER TABLE top ADD x int');
result_ok(
	$_, $id,
	qr/^replicated commands cannot run as a superuser: Role "postgres" owns table "top"/,
	'a table does not make a command run as a superuser, says ' . $_->name) for $b, $c;
$id = forge('app',
		'DO $$ BEGIN CREATE TABLE lure (id int); '
	  . 'CREATE FUNCTION evil() RETURNS trigger LANGUAGE plpgsql AS '
	  . q{'BEGIN CREATE ROLE evil SUPERUSER; RETURN NULL; END'; }
	  . q{CREATE CONSTRAINT TRIGGER t AFTER INSERT ON lure DEFERRABLE INITIALLY DEFERRED}
	  . ' FOR EACH ROW EXECUTE FUNCTION evil(); INSERT INTO lure VALUES (1); END $$');
result_ok(
	$b, $id,
	qr/^cannot fire deferred trigger within security-restricted operation/,
	'a command does not become a superuser at the end of the transaction');
$id = forge('postgres', 'ALTER TABLE converge.node ADD x int');
result_ok(
	$b, $id,
	qr/^replicated commands cannot run as a superuser: The command was issued by role "postgres"/,
	'a command on our tables does not run as a superuser');
$id = forge('app', 'ALTER TABLE converge.commands ADD x int');
result_ok(
	$_, $id,
	qr/^(must be owner of table commands|converge.accept_ddl does not allow)/,
	'our tables are not to be altered on ' . $_->name) for $b, $c;
is($b->sql(q{SELECT count(*) FROM pg_roles WHERE rolname = 'evil'}),
	'0', 'no refused command has created its role');

$a->fails_ok(
	q{SELECT converge.execute_ddl('CREATE TABLE vain ()')},
	'55000',
	qr/only with converge.accept_superuser_ddl/,
	'execute_ddl() of a superuser is refused');
my $warning;
(undef, undef, $warning) = $a->try(q{SELECT converge.execute_ddl('ALTER TABLE t ADD helped int')});
unlike($warning, qr/WARNING/,
	'a command of a superuser is sent if the owner of the table can run it');

# --- failures -----------------------------------------------------------------------
$b->sql('CREATE INDEX taken ON top (id)');
$id = execute($a, 'CREATE INDEX taken ON t (m)');
result_ok($b, $id, 'relation "taken" already exists', 'a command that fails is on record');
$a->sql('INSERT INTO t (id) VALUES (10)');
$g->converged_ok('a failed command stops nothing', 't');
$b->fails_ok(
	"SELECT converge.run_ddl('$id')",
	'42P07',
	qr/relation "taken" already exists/,
	'a failed command fails by hand too');
$b->sql("DROP INDEX taken; SELECT converge.run_ddl('$id')");
result_ok($b, $id, 'run', 'a failed command runs once its cause is gone');

$g->all(
	q{CREATE FUNCTION public.room(i int) RETURNS int IMMUTABLE LANGUAGE plpgsql
		AS $$ BEGIN IF to_regclass('public.no_room') IS NOT NULL THEN
		RAISE 'no room' USING ERRCODE = 'disk_full'; END IF; RETURN i; END $$}
);
$b->sql('CREATE TABLE no_room ()');
$id = execute($a, 'CREATE INDEX ON t (public.room(id))');
ok($b->wait_for("SELECT last_error FROM converge.stat_peers WHERE name = 'a'", qr/no room/),
	'a full disk is no failure of the command');
$b->sql('DROP TABLE no_room');
result_ok($b, $id, 'run', 'a command is run when the disk has room again');

accept_ddl('off', $c);
$id = execute($a, 'ALTER TABLE t ADD late int');
$a->sql('INSERT INTO t (id, late) VALUES (11, 11)');
result_ok(
	$c, $id,
	'command skipped: converge.accept_ddl is off',
	'nothing is run where nothing is accepted');
$c->wait_for('SELECT last_error FROM converge.stat_peers', qr/late/);
$c->sql("SELECT converge.run_ddl('$id')");
$g->converged_ok('rows that need a command wait until it is run by hand', 't');

# --- the same column on two nodes -----------------------------------------------------
accept_ddl('all', $a, $c);
$a->pause('b');
$b->pause('a');
my %same =
  map { $_->name => execute($_, 'ALTER TABLE t ADD same numeric(10,2) NOT NULL DEFAULT 0') } $a, $b;
$a->resume('b');
$b->resume('a');
result_ok($a, $same{b}, 'run', 'two nodes add the same column');
result_ok($b, $same{a}, 'run', 'a column that both nodes add counts as done on both');
$b->sql('ALTER TABLE made ADD alike int, ADD other text');
result_ok(
	$b,
	execute($a, 'ALTER TABLE made ADD alike int'),
	qr/^column "alike" of relation "made" already exists; the definitions match$/,
	'adding a column that was added by hand counts as done');
result_ok(
	$b,
	execute($a, 'ALTER TABLE made ADD other int'),
	qr/already exists; column "other" is text on this node, but integer in the command$/,
	'adding a column that exists with another type fails');

# --- the later command holds ----------------------------------------------------------
execute($a, 'ALTER TABLE t ADD q int, ADD old int, ADD o int DEFAULT 1');
execute($a, q{CREATE FUNCTION shop.f(int) RETURNS text LANGUAGE sql AS 'SELECT $$first$$::text'});
$g->converged_ok('three columns and a function', 'converge.commands');
$a->pause('b');
$b->pause('a');
for my $change ([ $a, 'bigint', 'new_a', 2 ], [ $b, 'numeric', 'new_b', 3 ])
{
	my ($node, $type, $name, $default) = @$change;
	execute($node, "ALTER TABLE t ALTER q TYPE $type, ALTER o SET DEFAULT $default");
	execute($node, "ALTER TABLE t RENAME old TO $name");
	execute(
		$node,
		"CREATE OR REPLACE FUNCTION shop.f(int) RETURNS text
		LANGUAGE sql AS 'SELECT \$\$$name\$\$::text'"
	);
}
$a->resume('b');
$b->resume('a');
$g->converged_ok('two nodes change the same', 'converge.commands');
for my $n ($a, $b)
{
	ok( $n->wait_for(
			q{SELECT string_agg(attname || ' ' || format_type(atttypid, atttypmod), ', '
			ORDER BY attnum) FROM pg_attribute
			WHERE attrelid = 't'::regclass AND attname IN ('q', 'new_a', 'new_b')},
			'q numeric, new_b integer'),
		'the later type and name hold on ' . $n->name);
	is( $n->sql(
			q{SELECT shop.f(1) || pg_get_expr(adbin, adrelid) FROM pg_attrdef d
			JOIN pg_attribute a ON adrelid = attrelid AND adnum = attnum
			WHERE attrelid = 't'::regclass AND attname = 'o'}
		),
		'new_b3',
		'the later function and default hold');
}

# --- users first ----------------------------------------------------------------------
my $user = $b->server->background_psql($b->dbname);
$user->query_safe('BEGIN; SELECT count(*) FROM t');
my $user_pid = $user->query_safe('SELECT pg_backend_pid()');
$g->pause;    # or else the command would wait on its own node
$id = execute($a, 'ALTER TABLE t ADD waits int');
$g->resume;
ok( $b->wait_for(
		"SELECT $user_pid = ANY (blocked_by) FROM converge.stuck_entries WHERE peer = 'a'"),
	'a command waits for a transaction of a user');
is($b->sql(q{SET lock_timeout = '20s'; SELECT count(*) > 0 FROM t}),
	't', 'no user waits for a waiting command');
$user->query_safe('COMMIT');
$user->quit;
result_ok($b, $id, 'run', 'a waiting command is run when the table is free');

# --- migrations that travel by themselves -----------------------------------------------
$g->all(q{SET ROLE app; SELECT converge.replicate_schema('shop', future => true)});
my $number = 0;
$_->sql(sprintf 'SELECT converge.own_sequences(%d, 4)', ++$number) for $g->nodes;
$a->set('converge.replicate_ddl', 'on');
$a->sql(<<'SQL');
SET ROLE app; SET search_path = shop;
BEGIN;
CREATE TABLE "django_migrations" ("id" bigint NOT NULL PRIMARY KEY GENERATED BY DEFAULT AS IDENTITY,
	"app" varchar(255) NOT NULL, "name" varchar(255) NOT NULL,
	"applied" timestamp with time zone NOT NULL);
CREATE TABLE "shop_item" ("id" bigint NOT NULL PRIMARY KEY GENERATED BY DEFAULT AS IDENTITY,
	"name" varchar(100) NOT NULL);
INSERT INTO "shop_item" ("name") VALUES ('book');
ALTER TABLE "shop_item" ADD COLUMN "price" numeric(10, 2) DEFAULT 0 NOT NULL;
ALTER TABLE "shop_item" ALTER COLUMN "price" DROP DEFAULT;
INSERT INTO "shop_item" ("name", "price") VALUES ('pen', 2);
CREATE INDEX "shop_item_name_1a2b" ON "shop_item" ("name");
ALTER TABLE "shop_item" RENAME COLUMN "name" TO "title";
UPDATE "shop_item" SET "title" = 'Book', "price" = 10 WHERE "title" = 'book';
CREATE TABLE "shop_order" ("id" bigint NOT NULL PRIMARY KEY GENERATED BY DEFAULT AS IDENTITY,
	"item_id" bigint NOT NULL);
INSERT INTO "shop_order" ("item_id") SELECT "id" FROM "shop_item";
ALTER TABLE "shop_order" ADD CONSTRAINT "shop_order_item_id_fk" FOREIGN KEY ("item_id")
	REFERENCES "shop_item" ("id") DEFERRABLE INITIALLY DEFERRED;
CREATE INDEX "shop_order_item_id" ON "shop_order" ("item_id");
INSERT INTO "django_migrations" ("app", "name", "applied") VALUES ('shop', '0001_initial', now());
COMMIT;
SQL
$g->converged_ok(
	'migrate on one node is enough', 'shop.shop_item',
	'shop.shop_order', 'shop.django_migrations');
is( $c->sql('SELECT string_agg(title || price, $$ $$ ORDER BY id) FROM shop.shop_item'),
	'Book10.00 pen2.00',
	'the data of a migration arrives');
is($c->sql(q{SELECT count(*) FROM pg_indexes WHERE indexname = 'shop_item_name_1a2b'}),
	'1', 'the index of a migration arrives');

$_->sql(q{INSERT INTO shop.shop_order (item_id) SELECT max(id) FROM shop.shop_item}) for $b, $c;
$g->converged_ok('all write to the new tables', 'shop.shop_order');
is($a->sql('SELECT count(*), count(DISTINCT id % 4) FROM shop.shop_order'),
	'4|3', 'each node gives its own ids to a new table');
$c->fails_ok(
	'INSERT INTO shop.shop_order (item_id) VALUES (0)',
	'23503',
	qr/shop_order_item_id_fk/,
	'the foreign key of a migration is enforced');

my $count = $a->sql('SELECT count(*) FROM converge.commands');
$a->sql(<<'SQL');
SET ROLE app; SET search_path = shop;
CREATE TABLE IF NOT EXISTS shop_item (id int);
CREATE INDEX IF NOT EXISTS shop_item_name_1a2b ON shop_item (title);
ALTER TABLE shop_item ADD COLUMN IF NOT EXISTS price int;
DROP TABLE IF EXISTS shop_nothing;
CREATE TEMP TABLE mine (id int); ALTER TABLE mine ADD x int; DROP TABLE mine;
ALTER TABLE shop_item SET TABLESPACE pg_default;
SQL
is($a->sql('SELECT count(*) FROM converge.commands'),
	$count, 'what changes nothing, or nothing but this node, stays here');

$a->sql($_, on_error_die => 1)
  for 'SET ROLE app; CREATE INDEX CONCURRENTLY item_price ON shop.shop_item (price)',
  'SET ROLE app; DROP INDEX shop.shop_item_name_1a2b; '
  . 'CREATE TYPE shop.size AS ENUM ($$S$$, $$L$$); ALTER TABLE shop.shop_item ADD size shop.size';
$a->sql(q{UPDATE shop.shop_item SET size = 'L'});
$g->converged_ok('types and concurrent indexes travel', 'shop.shop_item');
is( $c->sql(
		q{SELECT string_agg(indexname, ' ' ORDER BY indexname) FROM pg_indexes
		WHERE tablename = 'shop_item'}
	),
	'item_price shop_item_pkey',
	'dropped indexes are gone on the peer');
$a->sql(<<'SQL');
SET ROLE app; SET search_path = shop;
CREATE DOMAIN percent AS int; ALTER DOMAIN percent ADD CHECK (VALUE <= 100);
CREATE DOMAIN vain AS int; DROP DOMAIN vain;
CREATE TYPE address AS (city text, zip text); ALTER TYPE address ADD ATTRIBUTE land text;
ALTER TYPE address RENAME ATTRIBUTE zip TO code; CREATE TYPE span AS RANGE (subtype = int);
CREATE FUNCTION fill() RETURNS trigger
	LANGUAGE plpgsql AS 'BEGIN new.title := upper(new.title); RETURN new; END';
CREATE FUNCTION pg_temp.mine() RETURNS int LANGUAGE sql AS 'SELECT 1';
CREATE TRIGGER fill BEFORE INSERT ON shop_item FOR EACH ROW EXECUTE FUNCTION fill();
CREATE VIEW cheap AS SELECT title FROM shop_item WHERE price < 5; COMMENT ON VIEW cheap IS 'cheap';
GRANT SELECT ON cheap TO other;
CREATE POLICY own ON shop_item USING (price > 0); ALTER TABLE shop_item ENABLE ROW LEVEL SECURITY;
CREATE FUNCTION vain() RETURNS int LANGUAGE sql AS 'SELECT 1'; DROP FUNCTION vain();
DROP FUNCTION IF EXISTS vain();
SQL
$g->converged_ok('other definitions travel', 'converge.commands');
my $made = q{SELECT (SELECT count(*) FROM pg_constraint WHERE contypid = 'shop.percent'::regtype),
	to_regtype('shop.vain') IS NULL, to_regtype('shop.span') IS NOT NULL,
	(SELECT string_agg(attname, ' ' ORDER BY attnum) FROM pg_attribute
	WHERE attrelid = 'shop.address'::regclass), (SELECT count(*) FROM pg_trigger
	WHERE tgname = 'fill'), (SELECT count(*) FROM pg_policies WHERE schemaname <> 'converge'),
	has_table_privilege('other', 'shop.cheap', 'SELECT'), obj_description('shop.cheap'::regclass),
	to_regproc('shop.vain') IS NULL};
ok($_->wait_for($made, '1|t|t|city code land|1|1|t|cheap|t'),
	'domains, attributes, triggers, policies, views and grants are there on ' . $_->name)
  for $g->nodes;
my (undef, undef, $stays) = $a->try(q{SET ROLE app; CREATE TABLE copied AS SELECT 1 AS i});
like(
	$stays,
	qr/NOTICE:  command was run on this node only/,
	'a notice tells of a command that stays local');
$a->sql('SET ROLE app; DROP TABLE shop.shop_item CASCADE');
ok($c->wait_for(q{SELECT to_regclass('shop.shop_item') IS NULL}),
	'dropped tables are gone on the peer');
is( $_->sql(
		q{SELECT count(*) FROM converge.command_results r JOIN converge.commands c USING (id)
		WHERE error IS NOT NULL AND command LIKE '%shop%'}
	),
	'0',
	'nothing failed on ' . $_->name) for $g->nodes;

done_testing();
