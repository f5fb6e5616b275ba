# Routers follow migrations and privileges on all nodes; what they refuse meanwhile; and checks that
# moving rows violate.
use strict;
use warnings;
use Converge;
use Shards;
use Test::More;

my $owner = $Converge::owner;
my $shards = Shards->new([ east => qw(paris london) ], [ west => 'boston' ]);
my ($paris, $london, $boston) = $shards->nodes;
my $app = $london->as_owner;
$_->sql('CREATE ROLE reader; CREATE ROLE other') for $shards->nodes;
$shards->migrate(
	q{CREATE TYPE tier AS ENUM ('free');
	CREATE TABLE customer (id int PRIMARY KEY, fax text, name text, tier tier DEFAULT 'free')});
$shards->declare(customer => 'id');
$paris->sql('SELECT converge.rebalance_shards()');
my $outdated = q{SELECT level FROM converge.diagnostics WHERE code = 'router_outdated'};

# --- columns ---
$london->sql(
	'SET converge.replicate_ddl = off;
	CREATE VIEW names AS SELECT name FROM router.customer');
$shards->migrate('ALTER TABLE customer DROP fax');
is($app->sql(q{INSERT INTO router.customer VALUES (1, 'Ann') RETURNING *}),
	'1|Ann|free', 'the router of a peer follows a dropped column');
is($london->sql('TABLE names'), 'Ann', 'a view on other columns of the router survives');
$shards->migrate(
	q{ALTER TABLE customer ALTER tier DROP DEFAULT, ALTER tier TYPE text,
		ALTER tier SET DEFAULT 'trial'; DROP TYPE tier});
is($app->sql('INSERT INTO router.customer VALUES (2) RETURNING tier'),
	'trial', 'the router lets go of a type, and follows a default');

my $rename = 'ALTER TABLE customer RENAME name TO title';
for my $command ($rename, 'ALTER TABLE customer ALTER name TYPE varchar(9)', 'DROP TABLE customer')
{
	$app->fails_ok(
		$command, '2BP01',
		qr/cannot follow this command.*view public.names depends/s,
		"a view on the router refuses $command");
	$paris->as_owner->fails_ok(
		$command, '2BP01',
		qr/On node "london"/,
		"a view on a peer's router refuses $command");
}
$london->server->stop;
$_->as_owner->sql($rename) for $paris, $boston;
$london->start;
$london->wait_for(q{SELECT count(*) FROM pg_attribute WHERE attname = 'title'}, '1');
$app->fails_ok(
	'TABLE router.customer',
	'40001',
	qr/has not yet followed/,
	'a router that could not be asked, and cannot follow, refuses statements');
is($app->sql($outdated), 'fail', 'check() reports a router that cannot follow');
$london->sql('SET converge.replicate_ddl = off; DROP VIEW names');
is($app->sql('SELECT title FROM router.customer WHERE id = 1'),
	'Ann', 'the router follows once the view is gone');

my $session = $london->server->background_psql($london->dbname);
$session->query_safe('BEGIN; LOCK router.customer IN ACCESS SHARE MODE');
$shards->migrate(q{ALTER TABLE customer ALTER tier SET DEFAULT 'paid'});
$app->fails_ok(
	'INSERT INTO router.customer VALUES (3)',
	'40001',
	qr/has not yet followed/,
	'a migration does not wait for a router that is in use');
$session->quit;
$london->wait_for('SELECT count(*) FROM converge_internal.outdated_routers()', '0');
is($app->sql('INSERT INTO router.customer VALUES (3) RETURNING tier'),
	'paid', 'the router follows when it is free');

# --- privileges; all roles log in to the shards as the owner ---
my $read = 'SET ROLE reader; SELECT count(id) FROM router.customer';
$shards->migrate('GRANT SELECT ON customer TO reader');
is($london->sql($read), 3, 'the router follows a GRANT');
$shards->migrate('REVOKE SELECT ON customer FROM reader');
$london->fails_ok($read, '42501', qr/permission denied/, 'the router follows a REVOKE');
$shards->migrate('GRANT SELECT (id) ON customer TO reader');
is($london->sql($read), 3, 'the router follows the privileges of a column');
$london->fails_ok(
	'SET ROLE reader; SELECT title FROM router.customer',
	'42501',
	qr/permission denied/,
	'other columns stay hidden');
$shards->migrate('REVOKE USAGE ON SCHEMA public FROM PUBLIC');
$london->fails_ok($read, '42501', qr/for schema public/, 'the router respects the schema');
$shards->migrate('GRANT USAGE ON SCHEMA public TO PUBLIC');
$shards->migrate('ALTER TABLE customer ENABLE ROW LEVEL SECURITY');
$london->fails_ok(
	$read, '0A000',
	qr/row security.*Connect directly/s,
	'a role cannot read past the policies with the login of the owner');
is($app->sql('SELECT count(*) FROM router.customer'), 3, 'the owner is exempt from the policies');
$shards->migrate('ALTER TABLE customer DISABLE ROW LEVEL SECURITY');

# --- tables ---
$shards->migrate(
	'ALTER TABLE customer RENAME TO client;
	ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO other');
is($app->sql(q{SELECT count(*), to_regclass('router.customer') FROM router.client}),
	'3|', 'the router follows a renamed table');
is( $app->sql(
		q{SELECT has_table_privilege('other', 'router.client', 'SELECT'),
		has_schema_privilege('router', 'CREATE')}),
	'f|f',
	'a new router gives nobody more privileges');

# --- what a transaction would not see ---
my $own = $paris->sql(
	q{SELECT min(g) FROM generate_series(9, 99) g
	WHERE converge.shard_of(g) = 'east'});
$app->fails_ok(
	"BEGIN; INSERT INTO client VALUES ($own); TABLE router.client",
	'0A000',
	qr/written directly/,
	'the router does not hide what was written directly');
$london->sql(
	"SET converge.replicate_ddl = off; CREATE VIEW everyone AS TABLE router.client;
	GRANT SELECT ON everyone TO $owner; CREATE USER MAPPING FOR $owner SERVER converge_east
		OPTIONS (user '$owner', password_required 'false')");
$app->fails_ok(
	"BEGIN; INSERT INTO router.client VALUES ($own); TABLE everyone",
	'0A000',
	qr/as two roles/,
	'a view does not hide what was written with another login');
$london->sql("DROP USER MAPPING FOR $owner SERVER converge_east");
$app->fails_ok(
	'COPY router.client TO stdout',
	'0A000',
	qr/Connect directly/,
	'COPY TO needs a query');
is( $app->sql(
		q{DO $$ DECLARE c record; BEGIN FOR c IN SELECT g AS id FROM generate_series(1, 20) g
			UNION ALL SELECT id + 20 FROM router.client LOOP
			INSERT INTO router.client VALUES (c.id + 100); END LOOP; END $$;
		SELECT count(*) FROM router.client}),
	26,
	'a loop over the router does not meet the rows that it has inserted');
is( $app->sql("COPY router.client (id) FROM stdin;\n4\n5\n\\.\nSELECT count(*) FROM router.client"),
	28, 'COPY FROM goes through the router');

# --- checks that a table lives with ---
$shards->migrate(<<'SQL');
CREATE FUNCTION is_word(t text) RETURNS bool IMMUTABLE LANGUAGE sql AS $$ SELECT t ~ '^[a-z]+' $$;
CREATE FUNCTION is_code(t text) RETURNS bool IMMUTABLE LANGUAGE plpgsql
	AS 'BEGIN RETURN is_word(t); END';
CREATE DOMAIN size AS int;
CREATE TABLE stock (id int PRIMARY KEY, code text CHECK (is_code(code)), n int, size size);
SQL
$paris->sql(q{SELECT converge.shard_table('stock', 'id')});
$app->sql(q{INSERT INTO router.stock SELECT g, 'abc', -1, 0 FROM generate_series(1, 20) g});
$shards->migrate(
	q{ALTER TABLE stock ADD CONSTRAINT positive CHECK (n >= 0) NOT VALID;
	COMMENT ON CONSTRAINT positive ON stock IS 'kept';
	ALTER DOMAIN size ADD CHECK (VALUE > 0) NOT VALID});
$paris->sql(q{SELECT converge.move_buckets(buckets, 'east') FROM converge.shards});
is($_->sql(q{SELECT count(*) FROM stock}), 20, 'rows move past old checks, to ' . $_->name)
  for $paris, $london;
is( $london->sql(
		q{SELECT string_agg(concat(conname, obj_description(oid)), ' ' ORDER BY conname)
		FROM pg_constraint WHERE NOT convalidated}),
	'positivekept size_check',
	'the old checks are still there after the move');
is($shards->findings, '', 'check() finds nothing in the end');

done_testing();
