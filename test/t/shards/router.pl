# The manual's recipe for shards, with passwords; what a shard and the router refuse; a node that
# joins.
use strict;
use warnings;
use Converge;
use Manual;
use PostgreSQL::Test::Utils;
use Shards;
use Test::More;

my $owner = $Converge::owner;
my $password = 'sesame0451';
local $ENV{PGPASSFILE} = PostgreSQL::Test::Utils::tempdir() . '/pgpass';
append_to_file($ENV{PGPASSFILE}, "*:*:*:$owner:$password\n");
chmod 0600, $ENV{PGPASSFILE};

my $shards = Shards->new([ east => qw(paris london) ], [ west => qw(boston) ]);
my ($paris, $london, $boston) = $shards->nodes;
my $app = $paris->as_owner;

sub demand_password
{
	my ($node) = @_;
	my $hba = $node->server->data_dir . '/pg_hba.conf';
	unlink $hba;
	append_to_file($hba, "local all $owner scram-sha-256\nlocal all all trust\n");
	return $node->sql("ALTER ROLE $owner PASSWORD '$password'; SELECT pg_reload_conf()");
}
demand_password($_) for $shards->nodes;

# --- the recipe -----------------------------------------------------------------------------------
my ($tables, $setup, $directly, undef, $through_router, $move) =
  map { Manual::blocks('docs/applications/shards.md', $_) } 'Setting up',
  "Connecting to a tenant's shard", 'The router', 'Moving buckets';
$shards->migrate($tables);
$app->sql(
	"INSERT INTO customer SELECT g, 'c' || g FROM generate_series(1, 200) g;
	INSERT INTO purchase (customer_id, total) SELECT id, id FROM customer;
	SELECT setval('customer_id_seq', 1000)"
);
$paris->fails_ok(
	"SELECT converge.add_shard('east', '" . $paris->conninfo . "')",
	'55000',
	qr/"dblink" is needed/,
	'shards need dblink');

$setup =~ s/ sslmode=require channel_binding=require//g;    # the sockets have no TLS
$setup =~ s/'host=paris,london dbname=shop'/"'" . Shards::conninfo($paris, $london) . "'"/e
  or die 'the hosts have changed';
$setup =~ s/'host=boston,denver dbname=shop'/"'" . Shards::conninfo($boston) . "'"/e
  or die 'the hosts have changed';
$setup =~ s/\bshop\b/$owner/g;
$setup =~ s/'secret'/'$password'/g;
my (undef, @parts) = split /^-- (on .*)\n/m, $setup;

while (my ($place, $sql) = splice @parts, 0, 2)
{
	$_->sql($sql) for $place =~ /every/ ? $shards->nodes : $paris;
}
is( $london->sql(
		"SELECT string_agg(concat_ws(' ', name, is_local, cardinality(buckets) BETWEEN 100 AND 156),
		', ') FROM converge.shards"
	),
	'east t t, west f t',
	'each shard has about half of the buckets');
is($paris->sql('SELECT count(*) FROM purchase') + $boston->sql('SELECT count(*) FROM purchase'),
	200, 'each row is in one group');
is($shards->strays(qw(customer id)) + $shards->strays(qw(purchase customer_id)),
	0, 'each row is in the shard that owns it');
is($shards->findings, '', 'check() finds nothing');

like($boston->as_owner->sql($through_router), qr/\A\d+\n200\z/, 'statements go through the router');
is( $london->as_owner->sql('SELECT count(*), min(name) FROM router.customer WHERE name ~ \'^Ann\''),
	'2|Ann', 'the router works on another node');
$paris->sql($move);
like(
	$boston->as_owner->sql($directly),
	qr/^west\|host=.*^\d+\|1\|1$/ms,
	'a key is found on its shard');
$app->fails_ok(
	$directly, '40001',
	qr/belongs to shard "west"/,
	'a key is refused on the wrong shard');

my ($east, $west) = map {
	$app->sql("SELECT min(id) FROM router.customer WHERE id > 1 AND converge.shard_of(id) = '$_'")
} qw(east west);
is( scalar(
		() = $app->sql("EXPLAIN SELECT * FROM router.customer WHERE id = $west") =~ /Foreign Scan/g
	),
	1,
	'a key leads to one shard');
is( $app->sql(
		"SET plan_cache_mode = force_generic_plan;
		PREPARE q (int) AS SELECT name FROM router.customer WHERE id = \$1;
		EXECUTE q($east); EXECUTE q($west)"),
	"c$east\nc$west",
	'a generic plan finds the shard of a key');
is( $app->sql(
		"SET enable_partition_pruning = off; SELECT name FROM router.customer WHERE id = $west"),
	"c$west",
	'a key is found without partition pruning');
is( $app->sql(
		'SET enable_partitionwise_join = on; SET enable_partitionwise_aggregate = on;
		SELECT sum(total) FROM router.purchase p JOIN router.customer c ON c.id = p.customer_id'),
	20100,
	'a join finds all rows');

# --- no row lands in the wrong shard --------------------------------------------------------------
my $insert = "INSERT INTO purchase (customer_id) VALUES ($west)";
$app->fails_ok(
	$insert, '40001',
	qr/bucket \d+ belongs to shard "west"/,
	'a shard refuses the row of another');
$london->fails_ok(
	"SET session_replication_role = replica; $insert",
	'40001',
	qr/belongs to shard/,
	'a shard refuses the row of another from a subscription');
$app->fails_ok(
	"COPY purchase (customer_id) FROM stdin;\n$west\n\\.\n",
	'40001',
	qr/belongs to shard/,
	'a shard refuses the row of another from COPY');
$app->fails_ok(
	"UPDATE $_ SET customer_id = $west WHERE customer_id = $east",
	'0A000',
	qr/cannot change the shard key/,
	"$_ keeps its keys") for qw(purchase router.purchase);
$app->runs_ok(
	"UPDATE router.purchase SET customer_id = customer_id + 0 * random(), total = 0
	WHERE customer_id = $east",
	'a key may be assigned to itself');

# --- levels ---------------------------------------------------------------------------------------
my $write = "UPDATE router.customer SET name = name WHERE id = $west";
my $read = "SELECT FROM router.customer WHERE id = $west";
for
  my $setting ("read_consistency = 'all'", "max_staleness = '1s'", "session_guarantees = 'causal'")
{
	$app->fails_ok(
		"BEGIN; SET LOCAL converge.$setting; $read",
		'0A000',
		qr/cannot apply converge.\w+ through the router/,
		"$setting is refused");
}
my %writes = (
	UPDATE => $write,
	INSERT => "INSERT INTO router.purchase (customer_id) VALUES ($west)",
	COPY => "COPY router.purchase (customer_id) FROM stdin;\n$west\n\\.\n",
	'a function' => "DO 'BEGIN $write; END'",
	'a partition' => 'DELETE FROM router."purchase@west"');
$app->fails_ok(
	"SET converge.write_consistency = 'quorum'; $writes{$_}", '0A000',
	qr/converge.write_consistency/, "a write level is refused for $_") for sort keys %writes;
$app->fails_ok("PREPARE q AS $read; EXECUTE q; SET converge.read_consistency = 'all'; EXECUTE q",
	'0A000', qr/read_consistency/, 'a read level is refused for a cached plan');
$app->runs_ok("SET converge.write_consistency = 'all'; $read", 'a read needs no write level');
like(
	($app->try("BEGIN; $write; SET LOCAL converge.write_consistency = 'all'; COMMIT"))[2],
	qr/WARNING.*did not wait/,
	'a level that comes too late is reported');

# --- a transaction that would block itself --------------------------------------------------------
my ($direct, $routed) =
  map { "UPDATE $_ SET name = name WHERE id = $east" } qw(customer router.customer);
$app->fails_ok(
	"BEGIN; $direct; $routed",
	'0A000',
	qr/both directly and through the router/,
	'a direct write excludes the router');
$app->fails_ok(
	"BEGIN; $routed; $direct",
	'0A000',
	qr/both directly and through the router/,
	'a write through the router excludes a direct one');

# --- keys, columns and privileges -----------------------------------------------------------------
is( $paris->sql(
		q{SET DateStyle = German; SET TimeZone = 'Asia/Tokyo';
		SELECT converge.bucket_of(7), converge.bucket_of('Ann'),
			converge.bucket_of(uuid 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11'),
			converge.bucket_of(date '2030-01-02'),
			converge.bucket_of(timestamptz '2030-01-02 03:04+00')}),
	'250|107|57|252|48',
	'buckets never change');
is( $paris->sql(
		q{SELECT count(DISTINCT b) FROM unnest(ARRAY[converge.bucket_of(7::int2),
		converge.bucket_of(7::int8), converge.bucket_of(7.00), converge.bucket_of('7'::char(5)),
		converge.bucket_of('7'::varchar), converge.bucket_of('7'::bytea)]) b}
	),
	1,
	'equal keys have one bucket');

my %values = (
	'varchar(9)' => "'k' || g",
	'char(5)' => 'g',
	uuid => 'md5(g::text)::uuid',
	'"Odd".code' => 'g / 4.0',
	date => "date '2030-01-01' + g");

$_->sql('CREATE ROLE reader') for $shards->nodes;
$shards->migrate(
	'CREATE SCHEMA "Odd"; CREATE DOMAIN "Odd".code AS numeric;
	CREATE TABLE nullable (id int PRIMARY KEY, k int, f float8 NOT NULL)'
);
my @types = sort keys %values;
for my $i (0 .. $#types)
{
	$shards->migrate(
		qq{CREATE TABLE "Odd"."T%$i" (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
			"K'" $types[$i] NOT NULL, twice int GENERATED ALWAYS AS (id * 2) STORED);
		GRANT SELECT ON "Odd"."T%$i" TO reader});
	$london->sql(qq{SELECT converge.shard_table('"Odd"."T%$i"', 'K''')});
}
is($paris->sql("SELECT code FROM converge_internal.current_findings WHERE code ~ '^router'"),
	'', 'new tables get their routers');
for my $i (0 .. $#types)
{
	my $router = qq{"router_Odd"."T%$i"};
	is( $app->sql(
			qq{INSERT INTO $router ("K'") SELECT $values{ $types[$i] }
				FROM generate_series(1, 20) g;
			SELECT count(*) FROM $router a WHERE twice = 2 * id AND EXISTS
				(SELECT FROM $router b WHERE b."K'" = a."K'" OFFSET 0)}
		),
		20,
		"keys of $types[$i] are found");
}
is( $paris->sql(
		q{SELECT has_table_privilege('reader', '"router_Odd"."T%0"', 'SELECT'),
		has_table_privilege('reader', 'router.customer', 'SELECT')}
	),
	't|f',
	'a router has the privileges of its table');
$paris->sql(
	"SELECT converge.move_buckets(buckets, 'east') FROM converge.shards WHERE name = 'west';
	SELECT converge.rebalance_shards()"
);
is( $app->sql(
		'SELECT ' . join ' + ',
		map { qq{(SELECT count(*) FROM "router_Odd"."T%$_")} } 0 .. $#types),
	100,
	'tables with all types of keys can be moved');

# --- what cannot be declared ----------------------------------------------------------------------
my $address = $boston->conninfo;
$paris->fails_ok(@$_)
  for (
	[
		"SELECT converge.shard_table('nullable', 'k')",
		'55000',
		qr/can be null/,
		'a key must not be null'
	],
	[
		"SELECT converge.shard_table('nullable', 'f')",
		'55000',
		qr/cannot be a shard key/,
		'a key of an unsuitable type is refused'
	],
	[
		"SELECT converge.shard_table('purchase', 'id')",
		'55000',
		qr/is sharded by/,
		'a table has one shard key'
	],
	[
		"SELECT converge.add_shard('north', '$address')",
		'55000',
		qr/belongs to another shard/,
		'a group is one shard'
	],
	[
		"SELECT converge.add_shard('west', '$address user=replicator')",
		'22023',
		qr/must name role/,
		'all shards have one role'
	],
	[
		"SELECT converge.add_shard('a b', '$address')",
		'42602',
		qr/invalid name/,
		'names are simple'
	],
	[
		"SELECT converge.move_buckets('{256}', 'west')",
		'22023', qr/0 to 255/, 'there are 256 buckets'
	],
	[
		"SELECT converge.move_buckets('{1}', 'north')",
		'42704',
		qr/does not exist/,
		'a target must exist'
	]);
$app->fails_ok(
	"SELECT converge.move_buckets('{1}', 'west')",
	'42501',
	qr/permission denied/,
	'moves are for superusers');
$app->sql('INSERT INTO nullable SELECT g, g, g FROM generate_series(1, 20) g');
$paris->fails_ok(
	"SELECT converge.shard_table('nullable', 'id')",
	'23514',
	qr/rows that belong to another shard/,
	'rows must be in their shards');
my $refusal = ($paris->try("SELECT converge.add_shard('west', '$address password=$password')"))[2];
like($refusal, qr/must not contain a password/, 'a password is refused');
unlike($refusal . join('', map { slurp_file($_->server->logfile) } $shards->nodes),
	qr/$password/, 'a refused password is in no message or log');

# --- migrations -----------------------------------------------------------------------------------
$shards->migrate('ALTER TABLE customer ADD city text DEFAULT \'Rome\'; DROP TABLE "Odd"."T%0"');
$shards->migrate('DROP TABLE nullable');
is($paris->sql("SELECT code FROM converge_internal.current_findings WHERE code ~ '^router'"),
	'', 'no router is outdated');
is($app->sql("INSERT INTO router.customer (name) VALUES ('Bob') RETURNING city"),
	'Rome', 'the router follows a new column');
$paris->sql("SELECT converge.unshard_table('purchase')");
$shards->migrate('ALTER TABLE purchase ALTER customer_id TYPE int');
$paris->sql("SELECT converge.shard_table('purchase', 'customer_id')");
is($app->sql("SELECT count(*) FROM router.purchase WHERE customer_id = $west"),
	1, 'a shard key can get another type');
$london->sql('ALTER TABLE purchase DISABLE TRIGGER USER');
$london->sql(
	$london->sql(
		"SELECT command FROM converge_internal.current_findings WHERE code = 'shard_unguarded'"));
$london->as_owner->fails_ok(
	$insert, '40001',
	qr/belongs to shard/,
	'check() has the command for a disabled guard');

# --- a node joins ---------------------------------------------------------------------------------
my $denver = Converge::Node->new('denver', Converge::new_server('denver'), 'postgres');
$denver->start;
Converge::create_roles($denver->server);
demand_password($denver);
$denver->sql('CREATE ROLE reader; CREATE EXTENSION pg_converge');
my ($own, $member) = map { $_->conninfo . ' user=replicator' } $denver, $boston;
my $login_options = qr/OPTIONS \(ADD "?user"? '...', ADD password '...'\)/;
like(
	($denver->try("SELECT converge.join_group('denver', '$own', '$member', ddl => true)"))[2],
	qr/ALTER USER MAPPING FOR $owner SERVER converge_east $login_options/,
	'a new node is told of the passwords');
is( $denver->sql(
		"SELECT string_agg(code, ' ' ORDER BY code) FROM converge_internal.current_findings
		WHERE code ~ '^(router|shard)'"
	),
	'router_password_missing router_password_missing shard_hosts_incomplete',
	'check() reports the missing passwords');
$denver->sql($_ =~ s/'\.\.\.'/'$password'/r)
  for $denver->sql('SELECT what_to_do FROM converge.findings') =~ /filled in, run (.*)/g;
is($denver->as_owner->sql('SELECT count(*) FROM router.purchase'),
	200, 'the new node has a router once it has the passwords');
$denver->as_owner->fails_ok(
	"INSERT INTO purchase (customer_id) VALUES ($east)",
	'40001',
	qr/belongs to shard "east"/,
	'the new node refuses rows of another shard');
$paris->fails_ok(
	"SELECT converge.move_buckets(ARRAY[converge.bucket_of($west)], 'east')",
	'08006',
	qr/not among its hosts: "denver"/,
	'a move needs the address of the new node');
$denver->sql(
	"GRANT SET ON PARAMETER session_replication_role TO $owner; SELECT converge.add_shard('west', '"
	  . Shards::conninfo($boston, $denver)
	  . "')");
$paris->sql('SELECT converge.create_router()');
my $session = $paris->server->background_psql('postgres');
$session->query_safe("SET ROLE $owner");
$session->query_safe($read);
$boston->server->stop('immediate');
is($session->query_safe("SELECT name FROM router.customer WHERE id = $west"),
	"c$west", 'an open session goes on with the other node');
$session->quit;

done_testing();
