# A restored office leaves a shop of 1.1.0 alone, until that is upgraded.
use strict;
use warnings;
use Branches;
use Release;
use Test::More;

local $Configured::RELEASE = Converge::built_release('1.1.0');
my $chain = Branches->new(
	q{CREATE TABLE item (id int PRIMARY KEY);
	CREATE TABLE sale (id int, shop int, PRIMARY KEY (id, shop));
	SELECT converge.set_branch_access('item', 'all');
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop')});
my $office = $chain->node('office');
my ($leeds, $york) = ($chain->open_branch(leeds => 7), $chain->open_branch(york => 8));
Release::upgrade($_) for $office, $york;
$chain->sync;
$chain->back_up('office');
$office->sql('INSERT INTO item VALUES (1)');
$leeds->sql('INSERT INTO sale VALUES (1, 7)');
$chain->sync;
$chain->restore('office');

$chain->await_finding(office => 'branch_ahead');
$office->wait_for(q{SELECT state FROM converge.branches WHERE node_name = 'leeds'}, 'ahead');
$office->fails_ok("SELECT converge.$_('leeds')", '55000', qr/1\.1\.0/, "$_() refuses the old shop")
  for qw(recovery_plan recover_from);
$office->sql(q{SELECT converge.recover_from('york')});
like(
	$chain->await_finding(office => 'branch_outdated'),
	qr/^Upgrade the branch/,
	'the office says that the old shop gets no order');
$office->wait_for(q{SELECT state FROM converge.branches WHERE node_name = 'york'}, 'active');
$leeds->sql('INSERT INTO sale VALUES (2, 7)');
is($leeds->sql('SELECT replica_id FROM converge.node_info()'), 'leeds', 'it sells on as it was');

Release::upgrade($leeds);
$chain->await_reinitialized;
is($_->sql('SELECT (SELECT count(*) FROM item), (SELECT count(*) FROM sale)'),
	'1|2', 'after its upgrade all is back on ' . $_->name)
  for $office, $leeds;
$chain->is_well_ok(qw(office leeds york));

done_testing();
