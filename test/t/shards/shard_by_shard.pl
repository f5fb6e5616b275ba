# Routers while a migration has reached only some shards; what is refused on a router; and who can
# make a table a sharded one.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Shards;
use Test::More;

my $shards = Shards->new([ east => qw(paris london) ], [ west => 'boston' ]);
my ($paris, $london, $boston) = $shards->nodes;
my ($east, $west) = $shards->groups;
$_->sql(
	'CREATE ROLE guest; SET converge.replicate_ddl = off;
	ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO guest') for $shards->nodes;
$shards->migrate(<<'SQL');
CREATE TABLE customer (id int PRIMARY KEY, fax text, name text DEFAULT '(none)',
	n int DEFAULT (1 + 2) * 3);
CREATE TRIGGER same BEFORE UPDATE ON customer FOR EACH ROW
	EXECUTE FUNCTION suppress_redundant_updates_trigger();
CREATE TABLE other (id int PRIMARY KEY);
GRANT ALL ON other TO guest;
SQL
$shards->declare(customer => 'id');
$paris->sql('SELECT converge.rebalance_shards()');

my $rows = 0;

# Each router takes rows for both shards, and shows these columns.
sub routers_ok
{
	my ($columns, $when) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	for my $node ($shards->nodes)
	{
		$node->as_owner->sql(
			"INSERT INTO router.customer (id) SELECT $rows + generate_series(1, 20)");
		$rows += 20;
		is( $node->as_owner->sql(
				q{SELECT count(*), min(ARRAY(SELECT json_object_keys(to_json(c))))
				FROM router.customer c}),
			"$rows|{$columns}",
			'the router of ' . $node->name . " works $when");
	}
	return;
}

# --- columns ---
my $add = q{ALTER TABLE customer ADD note text DEFAULT 'new';
	GRANT SELECT (note) ON customer TO guest};
$east->migrate($add);
routers_ok('id,fax,name,n', 'while one shard has a new column');
$west->migrate($add);
routers_ok('id,fax,name,n,note', 'as soon as both have it');
my $replace = 'ALTER TABLE customer DROP fax, ADD mail text';
$west->migrate($replace);
routers_ok('id,name,n,note', 'while one shard has dropped a column, and added another');
$east->migrate($replace);
routers_ok('id,name,n,note,mail', 'when both have');

my $rename = 'ALTER TABLE customer RENAME name TO title';
$east->migrate($rename);
is($paris->sql(q{SELECT converge_internal.column_names('router.customer')}),
	'{id,title,n,note,mail}', 'a renamed column keeps its place');
$west->migrate($rename);

$shards->migrate(
	q{ALTER TABLE customer ALTER title SET DEFAULT 'none', ALTER n SET DEFAULT 1 + 2 * 3});
is($london->as_owner->sql('INSERT INTO router.customer VALUES (0) RETURNING title, n'),
	'none|7', 'the router follows defaults that differ only in parentheses');

# --- commands on a router ---
for my $command (
	'GRANT SELECT ON router.customer TO guest',
	'GRANT SELECT ON router."customer@west" TO guest',
	'REVOKE SELECT (note) ON router.customer FROM guest',
	'ALTER TABLE router.customer ADD extra int',
	'ALTER TABLE router.customer ALTER n SET DEFAULT 5')
{
	$paris->as_owner->fails_ok(
		$command, '0A000',
		qr/differ from its table.*Run the command on table public.customer/s,
		"refused, since it would not last: $command");
}
is($paris->sql(q{SELECT has_table_privilege('guest', 'router."customer@west"', 'SELECT')}),
	'f', "a superuser's default privileges do not open a partition");
$paris->as_owner->runs_ok(
	'BEGIN; GRANT INSERT ON customer TO guest; GRANT INSERT ON router.customer TO guest; ROLLBACK',
	'a router can be given what its table has');

# --- declarations ---
my $trigger = 'TRIGGER "!converge_shard_key" AFTER UPDATE OF id';
for my $table (qw(mine other))
{
	$paris->fails_ok(
		"SET ROLE guest; CREATE TEMP TABLE mine (id int PRIMARY KEY);
		CREATE $trigger ON $table FOR EACH ROW EXECUTE FUNCTION converge.guard_shard()",
		'42501',
		qr/permission denied to shard table/,
		"an ordinary role cannot shard table $table");
}
is( $paris->sql(
		"SET ROLE guest; CREATE TEMP TABLE mine (id int PRIMARY KEY); CREATE $trigger ON mine
		FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
		SELECT count(*) FROM converge.sharded_tables"),
	1,
	'the name of a trigger makes no table sharded');
$paris->fails_ok(
	q{SET SESSION AUTHORIZATION guest; SELECT converge_internal.note_shard_columns('{}')},
	'42501',
	qr/permission denied/,
	'an ordinary role cannot say which columns the shards have');

$shards->migrate('CREATE SCHEMA hr; CREATE TABLE hr.pay (id int PRIMARY KEY)');
$paris->sql('SET converge.replicate_ddl = off; CREATE SCHEMA router_hr');
$paris->sql(q{SELECT converge.shard_table('hr.pay', 'id')});
is( $paris->sql(
		q{SELECT to_regclass('router_hr.pay'), has_schema_privilege('guest', 'router_hr', 'USAGE')}
	),
	'router_hr.pay|f',
	'a router does not open a private schema');

# --- settings, and options of the map ---
$boston->sql(
	q{ALTER DATABASE postgres SET log_statement = 'all';
	ALTER DATABASE postgres SET log_parameter_max_length = 0});
is( $paris->as_owner->sql(
		q{SELECT length(set_config('app.key', 'sesame' || '4711', false));
		UPDATE router.customer SET n = 0}),
	10,
	'a client with a secret writes through the router');
my $log = slurp_file($boston->server->logfile);
like($log, qr/adopt_settings/, 'the shard gets the settings');
unlike($log, qr/sesame4711/, "no setting's value is in the text of a query");

$paris->as_owner->sql(
	q{UPDATE converge_shards.maps SET map.conninfos[2] = (map).conninfos[2]
		|| ' service=none sslmode=verify-full sslrootcert=/none'});
is($paris->sql(q{SELECT count(*) FROM converge_internal.shard_problems() WHERE kind ~ 'reach'}),
	0, "check() uses no files or TLS options that the map's owner has added");

done_testing();
