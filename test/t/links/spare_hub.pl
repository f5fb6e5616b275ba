# A shop behind NAT has two hubs and a fan-out of 1.  It costs the hub that it uses two connections,
# is no alarm on the other, and changes to that one when it must.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE app LOGIN; CREATE ROLE courier LOGIN');
my ($east, $west, $shop) = map { $g->database($_, 'OWNER app') } qw(east west shop);
$east->sql('SET ROLE app; CREATE TABLE t (id serial PRIMARY KEY, v text)');
$g->create('east', 'ddl => true');
$g->join('west', 'east', 'ddl => true');
$_->sql("SELECT converge.grant_peer('courier'), converge.add_peer('shop', 'inbound user=courier')")
  for $east, $west;
$shop->sql(
	sprintf
	  "SELECT converge.join_group('shop', 'inbound user=courier', '%s user=courier', ddl => true)",
	$east->conninfo);
$g->count_in('shop');
$shop->set('converge.fanout', 1);

my $states = "SELECT string_agg(state, ',' ORDER BY state) FROM converge.stat_peers";
ok($shop->wait_for($states, 'streaming,unlinked'), 'the shop keeps a link with one of its hubs');
my ($hub, $spare) = map { $g->node($_) } split /\n/,
  $shop->sql('SELECT name FROM converge.stat_peers ORDER BY state');
my $connections =
	"SELECT count(*) FROM pg_stat_activity WHERE datname = current_database()"
  . " AND usename = 'courier'";
ok($hub->wait_for($connections, '2'), 'an idle shop takes two connections of its hub');
ok($spare->wait_for($connections, '0'), 'it takes none of the spare hub');
my $alarms = "SELECT string_agg(subject || ': ' || finding, E'\n') FROM converge.check()
	WHERE level <> 'ok' AND subject NOT LIKE 'setting %'";
ok($_->wait_for($alarms, ''), 'there is no alarm on ' . $_->name) for $g->nodes;

is($hub->sql("SELECT count(*) FROM converge.compare('t', 'shop')"),
	'0', 'the shop opens a connection when its hub calls');
for my $node ($hub, $spare)
{
	my $name = $node->name;
	my (undef, undef, $messages) = $node->try(
		"SET ROLE app; ALTER TABLE t ADD by_$name int; CREATE TABLE of_$name (id int PRIMARY KEY)");
	is($messages, '', "a migration on $name goes through without a message");
}
ok($hub->wait_for($connections, '2'), 'the further connections are closed again');

$g->take_down($hub->name);
$g->count_out($hub->name);
$_->sql("INSERT INTO t (v) VALUES ('without the hub')") for $shop, $spare;
$g->converged_ok('the shop changes to its spare hub', 't');
$g->bring_up($hub->name);
$g->count_in($hub->name);
$g->converged_ok('the first hub catches up', 't');
ok($shop->wait_for($states, 'streaming,unlinked'), 'the shop still has one link');
ok($_->wait_for($alarms, ''), 'no alarm stays on ' . $_->name) for $g->nodes;

done_testing();
