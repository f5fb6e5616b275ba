# A node that joins packs the states of its rows, whatever the order of their keys' hashes.
use strict;
use warnings;
use Converge;
use Test::More;

my $rows = 30_000;
my $g = Converge->new_group(
	names => ['a'],
	conf => "converge.pack_states_after = -1\nconverge.check_caches = off\n");
my ($first) = $g->nodes;

# Each table needs a dozen transactions on the new node.  gate() stops it at one row.
my %keys = (
	serial => [ 'id bigint', 'id', 'i' ],
	mostly_serial => [ 'id bigint', 'id', 'CASE WHEN i % 1000 = 0 THEN -i ELSE i END' ],
	uuids => [ 'id uuid', 'id', 'md5(i::text)::uuid' ],
	tenants => [ 'tenant int, code text', 'tenant, code', "i % 50, 'c' || i" ]);
$g->all(
	q{CREATE FUNCTION gate(int) RETURNS bool LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN
		IF $1 = 20000 THEN PERFORM pg_advisory_xact_lock_shared(1); END IF; RETURN true; END $$});
for my $table (sort keys %keys)
{
	my ($columns, $key, $values) = @{ $keys{$table} };
	my $check = $table eq 'uuids' ? 'CHECK (gate(n))' : '';
	$g->all("CREATE TABLE $table ($columns, n int $check, pad text, PRIMARY KEY ($key))");
	$first->sql(
		"INSERT INTO $table SELECT $values, i, repeat('x', 150) FROM generate_series(1, $rows) i");
}
$g->all('CREATE TABLE long_keys (id text PRIMARY KEY)');
$first->sql('INSERT INTO long_keys SELECT repeat(i::text, i * 20) FROM generate_series(1, 40) i');

my $server = Converge::new_server('b', conf => "converge.pack_states_after = -1\n");
$server->start;
Converge::create_roles($server);
$server->safe_psql('postgres', 'CREATE DATABASE app OWNER application');
my $new = Converge::Node->new('b', $server, 'app');
$new->sql('CREATE EXTENSION pg_converge');
my $join =
  sprintf
  "SELECT converge.join_group('b', '%s user=replicator', '%s user=replicator', ddl => true)",
  $new->conninfo, $first->conninfo;

my $gate = $server->background_psql('app');
$gate->query_safe('SELECT pg_advisory_lock(1)');
my $call =
  IPC::Run::start([ 'psql', '-XAtq', '-d', $new->connstr, '-c', $join ], '>&', \my $output);
$new->wait_for("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted", '1');
ok( $new->sql(
		"SELECT count(*) FROM converge.resync_spool WHERE stamp = 'uuids'::regclass::oid::int8"),
	'states of random keys wait in the spool');
is( $new->sql(
		"SELECT count(*) FROM converge.resync_spool WHERE stamp = 'serial'::regclass::oid::int8"),
	0,
	'states of ascending keys do not wait in the spool');
$server->restart;
$call->finish;
$gate->{run}->kill_kill;
$new->sql($join);

for my $table (sort(keys %keys), 'long_keys')
{
	my $states = "SELECT count(*), sum(hashtext(t::text || converge.state(t)::text)) FROM $table t";
	is( $new->sql("SET converge.check_caches = off; $states"),
		$first->sql($states),
		"$table has its states, in spite of a restart");
}
for my $table (sort keys %keys)
{
	is( $new->sql(
			"SELECT sum(states), max(layer), sum(pg_column_size(p)) / $rows <= 32
			FROM converge.state_packs p WHERE relid = '$table'::regclass"
		),
		"$rows|0|t",
		"$table: all states are packed, in one layer");
}
cmp_ok(
	$new->sql(
		"SELECT sum(pg_total_relation_size(oid)) / (4 * $rows)
		FROM pg_class WHERE relnamespace = 'converge'::regnamespace
		AND relname IN ('states', 'state_packs', 'resync_spool')"
	),
	'<=',
	24,
	'packed states take at most 24 bytes a row');
$new->runs_ok("UPDATE $_ SET pad = 'new' WHERE n % 500 = 1", "rows of $_ can be written")
  for sort keys %keys;

done_testing();
