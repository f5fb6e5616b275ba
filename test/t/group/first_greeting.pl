# A manually configured node can join a group although its first connection has ended before it
# could store the group's id.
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
$newcomer->wait_for(
	q{SELECT pg_terminate_backend(pid, 60000) FROM converge.stat_peers
	WHERE blocked_by <> '{}' OR state = 'streaming'});
$locker->quit;
$newcomer->runs_ok(q{SELECT converge.join('member')}, 'the member is not taken for a stranger');
is( $newcomer->sql('SHOW converge.group_id'),
	$member->sql('SHOW converge.group_id'),
	'the new node has the id of the group');

done_testing();
