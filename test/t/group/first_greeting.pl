# A manually configured node can join a group although its first connection has ended before it
# could store the group's id.  It does not take the id of a peer that it has removed.
use strict;
use warnings;
use Converge;
use Test::More;

plan skip_all => 'does not apply: manually configured nodes have no group id'
  if Converge::by_hand();
my $g = Converge->new_group(names => ['member']);
my $member = $g->node('member');
my $alone = Converge->new_group(names => ['newcomer'], by_hand => 1, topology => 'none');
my $newcomer = $alone->node('newcomer');

$member->server->stop;
$newcomer->set('converge.peers', 'member=' . $member->conninfo);
my $locker = $newcomer->server->background_psql($newcomer->dbname);
$locker->query_safe('BEGIN; LOCK pg_db_role_setting IN SHARE MODE');
$member->start;
ok( $newcomer->wait_for('SELECT finding FROM converge.findings', qr/pg_db_role_setting is locked/),
	'a finding says why the first connection fails');
$locker->quit;
$newcomer->runs_ok(q{SELECT converge.join('member')}, 'the member is not taken for a stranger');
is( $newcomer->sql('SHOW converge.group_id'),
	$member->sql('SHOW converge.group_id'),
	'the new node has the id of the group');

# The remaining node is as after an upgrade, and the removed one has made an id for itself.
my $pair = Converge->new_group(names => [qw(remaining removed)], by_hand => 1);
my ($remaining, $removed) = $pair->nodes;
$remaining->wait_for('SELECT node_name FROM converge.members', 'removed');
$removed->set('converge.group_id', 'a' x 32);
$removed->pause('remaining');    # so that it does not hear of its removal
$removed->server->stop;
$remaining->sql(q{SELECT converge.forget_peer('removed')});
$remaining->set('converge.group_id', '');
$remaining->server->restart;
$removed->start;
$remaining->wait_for('SELECT last_error FROM converge.stat_peers', qr/was removed by/);
isnt($remaining->sql('SHOW converge.group_id'), 'a' x 32, 'a removed peer does not give its id');

done_testing();
