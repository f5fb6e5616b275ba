# create_group() and join_group() on an ordinary application's database.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN; CREATE ROLE reader');
my $paris = $g->database('paris', 'OWNER shop');
$paris->sql(<<'SQL');
SET ROLE shop;
CREATE TABLE person (id serial PRIMARY KEY, name text);
CREATE TABLE sale (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, person int REFERENCES person);
CREATE SCHEMA "Odd 'One'";
CREATE TABLE "Odd 'One'"."x;y" (id int PRIMARY KEY);
CREATE TABLE cache (k text PRIMARY KEY);
CREATE SEQUENCE invoice;
CREATE FUNCTION motto() RETURNS text LANGUAGE sql AS $$SELECT 'a; b'$$;
GRANT SELECT ON person TO reader;
INSERT INTO person (name) SELECT 'p' || i FROM generate_series(1, 100) i;
DELETE FROM person WHERE id > 50;
SELECT setval('invoice', 1000);
CREATE VIEW early AS SELECT 1::bigint AS n;
CREATE MATERIALIZED VIEW outer_count AS SELECT n FROM early;
CREATE MATERIALIZED VIEW people AS SELECT count(*) AS n FROM person;
CREATE OR REPLACE VIEW early AS SELECT n FROM people;
SQL
my $settings = "SELECT count(*) FROM pg_db_role_setting s JOIN pg_database d ON d.oid = setdatabase
	WHERE datname = current_database()";

# --- all obstacles at once ---------------------------------------------------------------------
$paris->sql(
	'CREATE TABLE bad1 (id int PRIMARY KEY, _converge int);
	CREATE TABLE bad2 (id int PRIMARY KEY, _converge text)'
);
my ($rc, $out, $err) = $paris->try(
	"SELECT converge.create_group('a b', 'host=x user=nobody', schemas => '{Public,none}',
	exclude => '{typo}', id_shares => 0)");
like($err, qr/cannot create a group because of 7 problems/, 'one error has all obstacles');
like($err, $_, "the error names $_")
  for qr/"a b" is invalid/, qr/CREATE ROLE nobody/, qr/Schema "none"/, qr/Excluded table "typo"/,
  qr/id_shares/, qr/public\.bad1/, qr/public\.bad2/;
$paris->fails_ok(
	"SELECT converge.create_group('a', 'host=x password=sesame')",
	'55000',
	qr/\A(?!.*sesame).*contains a password/s,
	'a password is refused, and not repeated');
$paris->fails_ok(
	'SELECT converge.create_group(NULL, NULL)',
	'55000',
	qr/address is empty/,
	'nulls are obstacles');
is($paris->sql($settings), '0', 'a refused create_group() sets nothing');
$paris->sql('DROP TABLE bad1, bad2');
$paris->fails_ok(
	'BEGIN; ' . $g->create_call('paris'),
	'25001',
	qr/transaction block/,
	'create_group() is refused in a transaction block');
$paris->fails_ok(
	'SET ROLE shop; ' . $g->create_call('paris'),
	'42501',
	qr/permission denied/,
	'create_group() is refused for the owner of the database');

# --- a call that is canceled half way ------------------------------------------------------------
my $app = $g->server->background_psql('paris');
$app->query_safe("SET ROLE shop; BEGIN; INSERT INTO sale (person) VALUES (1)");
my $admin = $g->server->background_psql('paris', on_error_stop => 0);
$admin->query_until(qr/started/, "\\echo started\n" . $g->create_call('paris') . ";\n");
ok( $paris->wait_for(
		"SELECT count(*) FROM pg_stat_activity
		WHERE backend_type = 'pg_converge setup' AND wait_event_type = 'Lock'",
		'1'),
	'the call waits for an open transaction');
$paris->fails_ok(
	$g->create_call('paris'),
	'55006',
	qr/another session/,
	'a second call is refused meanwhile');
$paris->sql(
	"SELECT pg_cancel_backend(pid) FROM pg_stat_activity
	WHERE query LIKE 'SELECT converge.create_group%' AND state = 'active'"
);
$admin->query('SELECT 1');
$admin->quit;
is($paris->sql("SELECT ($settings), (SELECT count(*) FROM converge.tables)"),
	'0|0', 'a canceled call leaves nothing half done');
$app->query_safe('COMMIT');

# --- the first node -------------------------------------------------------------------------------
$paris->set('converge.notify_channels', 'prices');
like(
	$g->create('paris', "ddl => true, exclude => '{CACHE}'"),
	qr/node "paris" and 3 replicated tables/,
	'a group is created');
is($paris->sql('SELECT * FROM person WHERE id = 1'), '1|p1', 'SELECT * is as it was');
is($app->query_safe("INSERT INTO person (name) VALUES ('Ann') RETURNING id % 16"),
	'1', 'a session from before writes at once, with ids of the first share');
$paris->fails_ok(
	$g->create_call('paris'),
	'55000',
	qr/database is or was node "paris"/,
	'a node creates no second group');
$paris->fails_ok(
	'SET ROLE replicator; SELECT * FROM person',
	'42501',
	qr/permission denied/,
	'the peers can read no table');
$paris->fails_ok(
	'SET ROLE replicator; BEGIN; LOCK person IN SHARE MODE',
	'42501',
	qr/permission denied/,
	'the peers cannot keep writers out');
$paris->fails_ok(
	"SET ROLE reader; BEGIN; LOCK sale IN ACCESS SHARE MODE",
	'42501',
	qr/permission denied/,
	'other roles lock nothing more');

# --- the second node ------------------------------------------------------------------------------
my $london = $g->database('london');
$err = $g->join('london', 'paris');
my $steps = qr/copying the schema.*sequence offset 2 of 16.*copied \d+ rows.*refreshed/s;
like($err, qr/$steps.*has joined the group/s, 'a node joins, and says what it does');
unlike($err, qr/WARNING/, 'a join gives no warning');
is($london->sql('SELECT (SELECT n FROM people), (SELECT n FROM outer_count), motto()'),
	'51|51|a; b', 'the new node has the schema, and its materialized views are refreshed in order');
is( $london->sql(
		"SELECT current_setting('converge.notify_channels'),
		current_setting('converge.default_state')"
	),
	'prices|outside',
	'the new node has the settings of the group');
is( $london->sql(
		"SET ROLE shop; INSERT INTO person (name) VALUES ('Bob') RETURNING id % 16, id > 100"),
	'2|t',
	'the ids of the new node are its own, and above those of deleted rows');
is($london->sql("SELECT n % 16, n > 1000 FROM nextval('invoice') n"),
	'2|t', 'the new node has its own values of a sequence of no column');
$london->sql(
	"SET ROLE shop; CREATE TABLE coupon (id serial PRIMARY KEY); INSERT INTO coupon DEFAULT VALUES"
);
$g->converged_ok('rows and new tables reach the first node', 'person', 'sale', 'coupon');
$app->query_safe('ALTER TABLE coupon ADD note text');
is($app->query_safe("SELECT count(*) FROM converge.stat_peers WHERE name = 'london'"),
	'1', 'the first node has learned the address');
$app->quit;
ok($london->wait_for("SELECT count(note) FROM coupon", '0'),
	'the session from before replicates its DDL');
like(
	($london->try($g->join_call('london', 'paris')))[2],
	qr/already joined, skipping/,
	'join_group() can be repeated');

# --- the third joins through the second -----------------------------------------------------------
my $tokyo = $g->database('tokyo');
like(
	$g->join('tokyo', 'london', 'ddl => false'),
	qr/WARNING:  node "london" replicates DDL, but this node does not accept it/,
	'a node can decline the DDL of its group');
is($tokyo->sql('SHOW converge.accept_ddl'), 'off', 'a node that has not consented accepts no DDL');
for my $node ($g->nodes)
{
	ok( $node->wait_for("SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'", '2'),
		$node->name . ' is linked to both others');
	my $version = $node->sql("SELECT extversion FROM pg_extension WHERE extname = 'pg_converge'");
	ok( $node->wait_for(
			"SET ROLE reader;
			SELECT string_agg(concat_ws(' ', node_name, state, version, lag, id_share, voter), ',')
				FROM converge.nodes",
			"london active $version 00:00:00 2 f,paris active $version 00:00:00 1 f,"
			  . "tokyo active $version 00:00:00 3 f"),
		'converge.nodes lists all nodes on ' . $node->name);
	$node->sql("INSERT INTO person (name) VALUES ('x')");
}
$g->converged_ok('with a third node', 'person');
is($paris->sql("SELECT count(*) FROM person WHERE name = 'x'"),
	'3', 'rows that three nodes insert stay three');

done_testing();
