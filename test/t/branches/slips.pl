# Ordinary mistakes at the office or in a shop do not stop the tills.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id bigserial PRIMARY KEY, shop int2 NOT NULL);
	CREATE TABLE line (id int PRIMARY KEY, shop int2 NOT NULL, sale int8 REFERENCES sale);
	CREATE TABLE stock (id int, shop int2, PRIMARY KEY (id, shop)) PARTITION BY RANGE (id);
	CREATE TABLE stock_1 PARTITION OF stock DEFAULT;
	CREATE TABLE price (cents int); CREATE TABLE memo (id int PRIMARY KEY);
	INSERT INTO sale (shop) SELECT 9 FROM generate_series(1, 300);
	INSERT INTO price VALUES (1); INSERT INTO memo VALUES (1);
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
		FROM unnest('{sale,line,stock}'::regclass[]) t;
	SELECT converge.set_branch_access(t, 'all', 'all') FROM unnest('{price,memo}'::regclass[]) t;
	ALTER TABLE sale ALTER shop SET DEFAULT converge.branch_value()::int2});
my $office = $chain->node('office');
my $owner = $office->as_owner;

# --- settings of a shop's role ------------------------------------------------------------------
$office->sql(
	q{CREATE ROLE leeds LOGIN; SELECT converge.add_branch('leeds', '{7}');
	ALTER ROLE leeds SET tcp_keepalives_idle = 30; ALTER ROLE leeds SET work_mem = '1MB'});
like(
	$chain->await_finding(office => 'no_peers'),
	qr/^No branch has connected yet/,
	'an office that waits for its branches is not told to start another server');
$office->fails_ok(
	q{ALTER SYSTEM SET converge.peers = 'leeds=branch'},
	'22023',
	qr/Write leeds=branch user=ROLE/,
	'the hint for a faulty item keeps its word');
$chain->list_shops(leeds => 'branch');
my $leeds = $chain->start_shop('leeds');
ok($leeds->happens(q{SELECT string_agg(d::text, ' ') FROM converge.check() d}, qr/work_mem/),
	'a shop is told which setting keeps it from joining');
$office->sql('ALTER ROLE leeds RESET work_mem');
$leeds->wait_joined;
pass('keepalives do not');

# --- RESTART IDENTITY ---------------------------------------------------------------------------
my $sell = 'INSERT INTO sale DEFAULT VALUES RETURNING';
my $first = $leeds->sql("$sell id");
is( $leeds->as_owner->sql(
		"CREATE TEMP TABLE scratch (id serial); INSERT INTO scratch DEFAULT VALUES;
		TRUNCATE sale, line, scratch RESTART IDENTITY;
		INSERT INTO scratch DEFAULT VALUES RETURNING id; $sell id > $first"),
	"1\nt",
	'a branch restarts its own sequences, and no shared one');

# --- values -------------------------------------------------------------------------------------
$office->fails_ok(
	"SELECT converge.add_branch('leeds', '$_')",
	'22023',
	qr/can hold the value/,
	"$_ is refused") for '{7 8}', '{7,7-8}', '{7.0}', '{"7,8"}', '{70000}';
$office->sql(q{SELECT converge.add_branch('leeds', '{3,07}')});
$chain->sync;
is($leeds->sql("$sell shop"), 7, 'a branch that gets a second value keeps its main one');
$office->fails_ok(
	q{SELECT converge.add_branch('shop' || i, ARRAY[i::text]) FROM generate_series(1, 255) i},
	'54000',
	qr/more than 256 nodes/,
	'a branch beyond the size of a group is refused');
$office->runs_ok(
	q{BEGIN; SELECT converge.add_branch('shop' || i, '{}') FROM generate_series(1, 254) i;
	ROLLBACK},
	'but not the last that fits');
$office->runs_ok(q{SELECT converge.add_branch('typo', '{}'); SELECT converge.expel_peer('typo')},
	'a branch that has never joined can be removed');
$owner->sql(
	q{CREATE TABLE stall (name text PRIMARY KEY);
	SELECT converge.set_branch_access('stall', 'own', by => 'name')});
$office->runs_ok(q{SELECT converge.add_branch('leeds', '{3,07,north}')},
	'a text column takes a text');
$owner->sql('DROP TABLE stall');
is( $office->sql(
		q{SELECT subject, finding ~ $$'north', so$$ FROM converge.diagnostics
		WHERE code = 'branch_value_unfit'}),
	'branch leeds|t',
	'check() names a value that was given before the present columns');

# --- foreign keys -------------------------------------------------------------------------------
my $keys = q{SELECT what_to_do FROM converge.diagnostics WHERE code = 'branch_foreign_key'};
is($office->sql($keys), '', 'a foreign key between two tables with read => own is no finding');
$owner->sql(q{SELECT converge.set_branch_access('line', 'all', 'own', 'shop')});
my @commands = $office->sql($keys) =~ /(ALTER TABLE .*;)/g;
is(scalar @commands, 1, 'it is one if all read the child, with a command');
$owner->sql($commands[0]);
is($office->sql($keys), '', 'which ends it, although the old key stays');
$owner->sql(q{SELECT converge.set_branch_access('line', 'own', 'own', 'shop')});

# --- setting the chain back ---------------------------------------------------------------------
my $terms =
  q{SELECT string_agg(b::text, ' ' ORDER BY b."table"::text) FROM converge.branch_tables b};
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
$leeds->sql('INSERT INTO stock VALUES (1, 7)');
$owner->sql('CREATE MATERIALIZED VIEW menu AS TABLE price');
$chain->sync;
command_ok([ qw(pg_dump -Fc -f), $dump, '-d', $office->connstr ], 'the office is dumped');
$owner->sql(q{SELECT converge.set_branch_access('price', 'all')});
my $wanted = $office->sql($terms);
my $sales = $office->sql('SELECT count(*) FROM sale WHERE shop = 7');
my $role = $owner->sql('SELECT current_user');

my @restore = (qw(pg_restore --clean --if-exists), "--role=$role", $dump);
system_or_bail(@restore, '-f', "$dump.sql");
delete $ENV{PGAPPNAME};    # pg_restore is known by its name
for my $tool ([ @restore, '-1' ], \@restore, [ qw(psql -Xq -v ON_ERROR_STOP=1 -f), "$dump.sql" ])
{
	$owner->sql('DROP TABLE memo');
	command_ok([ @$tool, '-d', $office->connstr ], "the chain is set back by $tool->[0]");
	is($office->sql($terms),
		$wanted, 'tables keep their access, and a dropped one gets the dump\'s');
	$chain->sync;
	ok( $leeds->happens(
			'SELECT count(*), (SELECT count(*) FROM price, memo, stock) FROM sale', "$sales|1"),
		'the shop has its rows');
	is($leeds->sql("$sell shop"), 7, 'and sells');
	$chain->sync;
	is($leeds->sql('SELECT cents FROM menu'), 1, 'its view has the rows too');
}

my @tables = qw(closed unset widened dropped renamed);
$owner->sql(
	"CREATE TABLE $_ (id int, shop int2, salary text, PRIMARY KEY (id, shop));
	INSERT INTO $_ VALUES (1, 7, 'own'), (2, 8, 'SALARY7')") for @tables;
$owner->sql(
	q{SELECT converge.set_branch_access('closed', 'none');
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
		FROM unnest('{widened,dropped,renamed}'::regclass[]) t});
system_or_bail(qw(pg_dump -Fc -f), $dump, '-d', $office->connstr);
$owner->sql("ALTER TABLE $_ DROP salary; SELECT converge.set_branch_access('$_', 'all', 'all')")
  for qw(closed unset widened);
$owner->sql(
	q{SELECT converge.set_branch_access(t, 'none') FROM unnest('{dropped,renamed}'::regclass[]) t;
	DROP TABLE dropped;
	ALTER INDEX renamed_pkey RENAME TO aside_pkey; ALTER TABLE renamed RENAME TO aside});
command_checks_all(
	[ @restore, '-1', '-v', '-d', $office->connstr ],
	0,
	[],
	[ map { qr/branches read less of table public.$_ / } qw(closed unset widened) ],
	'a restore warns of the tables that were opened after the dump');
$chain->sync;
my $access = 'SELECT read, write FROM converge.branch_tables WHERE "table"::text =';
is( join("\n", map { $office->sql("$access '$_'") } @tables),
	"none|none\nnone|none\nown|own\nnone|none\nnone|none",
	'those get the narrower access, and an ended one stays so if the table was put aside');
ok(!$chain->has_in_files(leeds => 'SALARY7'), 'the shop gets no column that was dropped for it');

# --- ending a split -----------------------------------------------------------------------------
my $migration = 'ALTER TABLE line ALTER shop DROP NOT NULL';
$owner->fails_ok($migration, '2BP01', qr/set_branch_access.*change_key/, 'a hint has both steps');
$owner->sql(q{SELECT converge.set_branch_access('line', 'all', 'all')});
$owner->fails_ok($migration, '55000', qr/change_key/, 'the next one has the second');
$owner->runs_ok("SELECT converge.change_key('line'); $migration", 'after which the command runs');

done_testing();
