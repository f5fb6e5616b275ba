# With PostGIS, pg_partman and pg_cron, the full dumps of the first node and of one that has joined
# on another server are equal, but for what the join has named.
use strict;
use warnings;
use Dumps qw(dump_of same_dumps_ok);
use Group;
use Test::More;

my $roles = 'CREATE ROLE shop LOGIN';
my $g = Group->new(roles => $roles);
my $a = $g->database('a', 'OWNER shop');
plan skip_all => 'needs PostGIS, pg_partman and pg_cron'
  if $a->sql(
	q{SELECT count(*) FROM pg_available_extensions
	WHERE name IN ('postgis', 'pg_partman', 'pg_cron')}
  ) < 3;

my $cron =
	"shared_preload_libraries = 'pg_converge, pg_cron'\ncron.use_background_workers = on\n"
  . "cron.database_name =";
$g->server->append_conf('postgresql.conf', "$cron a\nallow_in_place_tablespaces = on\n");
$g->server->restart;
my $other = Converge::new_server('other', conf => "$cron b\nmax_worker_processes = 20\n");
$other->start;
$other->safe_psql('postgres', "CREATE ROLE replicator LOGIN; $roles; CREATE DATABASE b OWNER shop");
my $b = $g->{nodes}{b} = Converge::Node->new('b', $other, 'b');
$b->sql('CREATE EXTENSION pg_converge');

$a->sql(<<'SQL');
SET client_min_messages = error;
CREATE EXTENSION postgis;
CREATE EXTENSION postgis_topology;
CREATE EXTENSION postgis_tiger_geocoder CASCADE;
CREATE EXTENSION pg_cron;
CREATE SCHEMA partman;
CREATE EXTENSION pg_partman SCHEMA partman;
GRANT ALL ON SCHEMA partman TO shop;
GRANT ALL ON ALL TABLES IN SCHEMA partman TO shop;
INSERT INTO spatial_ref_sys SELECT 900001, 'it''s "ours"', 1, srtext, proj4text
	FROM spatial_ref_sys WHERE srid = 3857;
SELECT cron.schedule('0 0 30 2 *', $$SELECT 'sesame'$$);
CREATE TABLESPACE fast OWNER shop LOCATION '';
CREATE SUBSCRIPTION feed CONNECTION 'password=sesame' PUBLICATION news WITH (connect = false);
SET ROLE shop;
CREATE TABLE place (id serial PRIMARY KEY, spot geometry(Point, 900001)) TABLESPACE fast;
CREATE INDEX ON place USING gist (ST_Transform(spot, 4326));
INSERT INTO place (spot) VALUES ('SRID=900001;POINT(1 2)');
CREATE TABLE reading (at timestamptz PRIMARY KEY) PARTITION BY RANGE (at);
SQL
my $daily =
  $a->sql(q{SELECT extversion < '5' FROM pg_extension WHERE extname = 'pg_partman'}) eq 't'
  ? q{'native', 'daily'}
  : q{'1 day'};
$a->sql(<<"SQL");
SET client_min_messages = error;
SELECT topology.CreateTopology('roads', 900001),
	tiger.set_geocode_setting('debug_geocode_address', 'true');
SET ROLE shop;
SELECT partman.create_parent('public.reading', 'at', $daily);
INSERT INTO reading VALUES (now());
RESET ROLE;
-- a table of some other extension, which only superusers can read
CREATE TABLE vault (secret text);
INSERT INTO vault VALUES ('sesame');
ALTER EXTENSION fuzzystrmatch ADD TABLE vault;
UPDATE pg_extension SET extconfig = ARRAY['vault'::regclass], extcondition = '{""}'
	WHERE extname = 'fuzzystrmatch';
SQL
$g->create('a', 'ddl => true');
$a->sql(
	q{SET client_min_messages = error; CREATE ROLE courier; SELECT converge.grant_peer('courier')});

my $said = $g->join('b', 'a', 'ddl => true');
like(
	$said,
	qr/table cron\.job,.*\n.*would run on both nodes/,
	'the join names the jobs that it has not copied');
like(
	$said,
	qr/table public\.vault,.*\n.*may be secret/,
	'the join names a table that may have secrets');
like(
	$said,
	qr/did not copy subscription "feed"/,
	'the join names a subscription that it has not copied');
like($said, qr/tablespace "fast" does not exist/, 'the join names a missing tablespace');
unlike(
	$a->sql(
		q{SET SESSION AUTHORIZATION replicator;
		SELECT encode(converge.membership('{"action": "undumped", "name": "b"}'), 'escape')}),
	qr/sesame/,
	'peers see no contents of what is not copied');
is($b->sql('SELECT count(*) FROM cron.job'), '0', 'no job runs twice');
my ($table) = $said =~ /pg_dump --data-only --table='(cron.*?)'/;
$b->sql(dump_of($a, '--data-only', "--table=$table"));
my $named = qr/^(?:vault|feed):|default_tablespace|Name: place; Type: TABLE;|TO courier;/;
same_dumps_ok($a, $b, 'the dumps are equal but for what the join has named', $named);

$b->sql(<<'SQL');
SET converge.replicate_ddl = off;
SET client_min_messages = error;
CREATE UNLOGGED TABLE vault (secret text);
ALTER EXTENSION fuzzystrmatch ADD TABLE vault;
UPDATE pg_extension SET extconfig = ARRAY['vault'::regclass], extcondition = '{""}'
	WHERE extname = 'fuzzystrmatch';
SQL
my $differing =
  q{SELECT string_agg(level || ' ' || subject, ', ' ORDER BY subject) FROM converge.diagnostics
	WHERE code = 'extension_rows_differ'};
ok($b->happens($differing, 'ok table public.vault'), 'check() counts the rows of a secret table');
my $rename = q{UPDATE spatial_ref_sys SET auth_name = 'theirs' WHERE srid = 900001};
$a->sql($rename);
ok( $b->happens(
		"SET ROLE shop; $differing",
		'warn table public.spatial_ref_sys, ok table public.vault'),
	'check() compares the rows of other tables of extensions');
$b->sql($rename);

# --- the extensions go on working, on either node -------------------------------------------------
my $partitions = q{SELECT count(*) FROM pg_partition_tree('reading')};
my $before = $a->sql($partitions);
for my $step ([ $a, 6 ], [ $b, 8 ])
{
	my ($node, $days) = @$step;
	$_->sql("UPDATE partman.part_config SET premake = $days") for $a, $b;
	$node->sql(
		"SET client_min_messages = error; SET ROLE shop; SELECT partman.run_maintenance();
		INSERT INTO place (spot) VALUES ('SRID=900001;POINT($days 2)')");
	$_->wait_synced for $a, $b;
}
cmp_ok($a->sql($partitions), '>=', $before + 4, 'pg_partman makes partitions');
$before = $a->sql($partitions);
$_->sql('UPDATE partman.part_config SET premake = 10; ALTER DATABASE '
	  . $_->name
	  . ' SET converge.accept_superuser_ddl = on')
  for $a, $b;
$a->sql('SET client_min_messages = error; SELECT partman.run_maintenance()');
$_->wait_synced for $a, $b;
cmp_ok(
	$b->sql($partitions),
	'>=',
	$before + 2,
	'pg_partman works for a superuser, if the nodes consent');
same_dumps_ok($a, $b, 'the dumps stay equal after pg_partman has run', qr/$named|^part_config:/);
is( $b->sql(
		q{SET client_min_messages = error; SET converge.replicate_ddl = off;
		SELECT topology.CreateTopology('rails') > 1}
	),
	't',
	'the sequence of an extension goes on after its rows');

done_testing();
