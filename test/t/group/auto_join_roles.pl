# converge.auto_join with a witness and an inbound node, from the first day.
use strict;
use warnings;
use Configured;
use Test::More;

my @all = qw(oslo ship paris london);
my $servers = Configured->new(@all);
my ($oslo, $ship, $paris, $london) = map { $servers->node($_) } @all;
my $headline = 'SELECT finding FROM converge.diagnostics LIMIT 1';
my @listed = ('oslo', 'ship=inbound user=courier', 'paris', 'london');

$_->sql('CREATE ROLE courier LOGIN; CREATE EXTENSION pg_converge')
  for $oslo, $ship, $paris, $london;
$servers->configure('oslo', [qw(oslo paris london)], auto_join_options => 'witness');
$servers->configure('paris', \@listed);
$servers->configure('london', [qw(london paris oslo)]);
for my $node ($paris, $london)
{
	ok($node->happens($headline, qr/waiting for node "ship".*inbound, and has not connected/s),
		$node->name . ' waits for the inbound node, which could have a group');
}

$ship->as_owner->sql('CREATE TABLE logbook (id int PRIMARY KEY)');
$servers->configure('ship', [ $listed[1], 'paris=' . $servers->address('paris', 'courier') ]);
ok( $london->happens($headline, qr/only inbound node "ship" has tables/),
	'no group is created without the tables of an inbound node');

$ship->as_owner->sql('DROP TABLE logbook');
ok($servers->await_group(@all), 'the four become a group');
ok( $paris->happens(
		q{SELECT string_agg(node_name, ',') FILTER (WHERE witness),
			count(*) FILTER (WHERE voter AND node_name <> 'ship') FROM converge.nodes}, 'oslo|3'),
	'the witness votes with both nodes that it lists');

$london->as_owner->sql('CREATE TABLE logbook (id serial PRIMARY KEY)');
$ship->wait_for(q{SELECT to_regclass('logbook') IS NOT NULL});
$_->as_owner->sql('INSERT INTO logbook DEFAULT VALUES') for $ship, $london;
ok($_->happens('SELECT count(*) FROM logbook', '2'), $_->name . ' has the rows of both')
  for $ship, $london;

# a witness that comes later cannot connect to the inbound node, which the first voters depend on
my $late = Configured->new(qw(office branch judge));
$late->node($_)->sql('CREATE ROLE courier LOGIN; CREATE EXTENSION pg_converge')
  for qw(office branch judge);
$late->configure('office', [ 'office', 'branch=inbound user=courier' ]);
$late->configure('branch',
	[ 'branch=inbound user=courier dbname=shop', 'office=' . $late->address('office', 'courier') ]);
$late->await_group(qw(office branch));
$late->configure('judge', [qw(judge office)], auto_join_options => 'witness=on');
ok($late->node('judge')->happens('SELECT count(*) FROM converge.nodes WHERE voter', '2'),
	'a witness becomes a voter after an inbound node has joined');

# the office has lost its disk, and only the inbound node could tell it of the group
$_->server->stop for $london, $oslo;
$servers->configure('paris', [ 'paris', $listed[1] ]);
$servers->create_database('paris');
$paris->sql('CREATE EXTENSION pg_converge');
ok( $paris->happens($headline, qr/waiting for node "ship"/),
	'a rebuilt node does not take an inbound member for a candidate');

done_testing();
