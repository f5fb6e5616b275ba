# A hub answers, but cannot apply.  A shop with a spare hub changes to that, and all nodes but the
# stuck one stay ready, also a kiosk that has no other hub.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE app LOGIN; CREATE ROLE courier LOGIN');
my ($east, $west, $shop, $kiosk) = map { $g->database($_, 'OWNER app') } qw(east west shop kiosk);
$east->sql(
	'SET ROLE app; CREATE TABLE sale (id serial PRIMARY KEY);
	CREATE TABLE item (id int PRIMARY KEY, price int); INSERT INTO item VALUES (1, 10)');
$g->create('east', 'ddl => true');
$g->join('west', 'east', 'ddl => true');
for my $node ($shop, $kiosk)
{
	my $arguments = sprintf "'%s', 'inbound user=courier'", $node->name;
	$_->sql("SELECT converge.grant_peer('courier'), converge.add_peer($arguments)")
	  for $east, $west;
	$node->sql(sprintf "SELECT converge.join_group($arguments, '%s user=courier', ddl => true)",
		$east->conninfo);
	$g->count_in($node->name);
}
$shop->set('converge.fanout', 1);

my $linked = "FROM converge.stat_peers WHERE state <> 'unlinked' AND name IN ('east', 'west')";
ok($shop->wait_for("SELECT count(*) $linked", '1'), 'the shop keeps a link with one hub');
my ($hub, $spare) = $shop->sql("SELECT name $linked") eq 'east' ? ($east, $west) : ($west, $east);
$kiosk->set('converge.peers', sprintf '%s=%s user=courier', $hub->name, $hub->conninfo);
ok($kiosk->wait_for('SELECT count(*) FROM converge.stat_peers', '1'), 'the kiosk has only that');

my $forgotten = $hub->server->background_psql($hub->dbname);
$forgotten->query_safe('BEGIN; SELECT FROM item FOR UPDATE');
$_->sql('UPDATE item SET price = price + 1; INSERT INTO sale DEFAULT VALUES') for $shop, $spare;
ok($_->wait_for('SELECT count(*) FROM sale', '2'), 'sales go around the hub to ' . $_->name)
  for $shop, $spare;
ok($shop->wait_for("SELECT name $linked", $spare->name), 'the shop keeps only the spare hub');

ok($kiosk->wait_for("SELECT max(lag) > '10 s' FROM converge.nodes"),
	'the kiosk is further behind than ready() allows');
ok($hub->wait_for('SELECT converge.ready()', 'f'), 'the stuck hub is not ready');
is($_->sql('SELECT converge.ready()'), 't', $_->name . ' is ready') for $shop, $spare, $kiosk;

$forgotten->quit;
ok($_->wait_for('SELECT count(*) FROM sale', '2'), $_->name . ' catches up') for $hub, $kiosk;
ok($hub->wait_for('SELECT converge.ready()'), 'the hub is ready again');
ok($shop->wait_for("SELECT name $linked", $spare->name), 'the shop does not change back');

done_testing();
