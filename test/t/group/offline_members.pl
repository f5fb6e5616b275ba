# A hub and its ships, of which one is always offline: that is no alarm for converge.max_absence, a
# new table gets its key, and a ship can leave.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(
	roles => 'CREATE ROLE shop LOGIN',
	conf => "converge.max_retry_interval = '1s'\nconverge.heartbeat_interval = '200ms'\n");
my ($hub, $ship, $sold) = map { $g->database($_, 'OWNER shop') } qw(hub ship sold);
$hub->sql(
	'SET ROLE shop; CREATE TABLE t (id serial PRIMARY KEY); CREATE TABLE old (id int NOT NULL)');
$g->create('hub', 'ddl => true');
for my $invalid ('soon', 'ship=', '=1d', '-1', '1d ship=2d')
{
	$hub->fails_ok(
		"SET converge.max_absence = '$invalid'",
		'22023',
		qr/is not a time/,
		"'$invalid' is refused");
}
$hub->sql(q{ALTER DATABASE hub SET converge.max_absence = ' 14 D, "Hub" = 0,'});
$g->join($_, 'hub', 'ddl => true') for qw(ship sold);
is($ship->sql('SHOW converge.max_absence'), '14d, hub=0', 'a joining node copies the setting');

# --- no alarm -------------------------------------------------------------------------------------
my $alarms = q{SELECT string_agg(code, ',' ORDER BY code) FROM converge.diagnostics
	WHERE (level <> 'ok' OR subject = 'sync') AND code <> 'durability_off'};
$g->take_down('ship');
ok($hub->wait_for($alarms, 'node_away'), 'a ship that is away is no alarm');
is($hub->sql(q{SELECT node_name, due_at - last_seen FROM converge.nodes_away()}),
	'ship|14 days', 'nodes_away() says when the ship is due');
is($hub->sql('SELECT state, silent FROM converge.sync_verdict()'),
	'partitioned|{ship}', 'the group is not called converged');
is( $hub->sql("SET converge.max_absence = '14d, ship=1s'; $alarms"),
	"link_failed,node_unreachable",
	'a ship that is overdue is an alarm');

my $migration = 'SET ROLE shop; ALTER TABLE t ADD c int; ALTER TABLE t DROP c';
is(($hub->try($migration))[2], '', 'a migration does not warn of a ship that is away');
like(
	($hub->try("SET converge.max_absence = '14d, ship=1s'; $migration"))[2],
	qr/WARNING:  migration goes on without node "ship"/,
	'a migration warns of a ship that is overdue');
$hub->fails_ok(
	"SET converge.ddl_consistency = 'all'; $migration",
	'55000',
	qr/cannot migrate without all nodes/,
	'a ship that is away is still missing from all nodes');

# --- keys -----------------------------------------------------------------------------------------
my $columns = q{SELECT string_agg(attname, ' ' ORDER BY attnum) FROM pg_attribute
	WHERE attrelid = '%s'::regclass AND attnum > 0 AND NOT attisdropped};
$hub->try("SET ROLE shop; $_")
  for 'CREATE TABLE stock (id int NOT NULL, n int)', 'INSERT INTO stock VALUES (1, 1)',
  'ALTER TABLE stock ADD PRIMARY KEY (id)', 'ALTER TABLE old ADD PRIMARY KEY (id)';
is($hub->sql(sprintf $columns, 'stock'), 'id n',
	'a table that the ship has never had gets its key');
is($hub->sql(sprintf $columns, 'old'),
	'id _converge', 'a table that the ship may have written gets no new key');

# --- leaving --------------------------------------------------------------------------------------
$sold->sql('SET ROLE shop; INSERT INTO t DEFAULT VALUES');
like(
	($sold->try('SELECT converge.leave_group()'))[2],
	qr/has left its group.*offline nodes will get its changes from the others: "ship"/s,
	'a node leaves without the ship');
$g->count_out('sold');
$g->take_down('sold');
ok($hub->wait_for('SELECT converge.ready()', 't'), 'the hub is ready while it is alone');

$g->bring_up('ship');
ok($ship->wait_for('SELECT count(*) FROM t', '1'), 'the ship gets the rows of the node that left');
ok( $ship->wait_for(
		sprintf($columns, 'stock') =~ s/'stock'::regclass/to_regclass('stock')/r, 'id n'),
	'the ship gets the new table with its key');
$_->sql('SET ROLE shop; INSERT INTO stock VALUES (2, 2) ON CONFLICT (id) DO UPDATE SET n = 3')
  for $g->nodes;
$g->converged_ok('hub and ship write the same row', 't', 'stock');
is($_->sql('SELECT count(*) FROM converge.quarantined_rows'), 0, 'nothing is quarantined')
  for $g->nodes;

done_testing();
