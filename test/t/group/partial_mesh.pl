# Groups that are no full mesh: nodes join through their one link, and nobody leaves who is needed.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(
	roles => 'CREATE ROLE shop LOGIN; CREATE ROLE courier LOGIN',
	conf => "converge.max_retry_interval = '1s'\n");
my ($office, $second, $third, $branch, $late) =
  map { $g->database($_, 'OWNER shop') } qw(office second third branch late);
$office->sql('SET ROLE shop; CREATE TABLE t (id serial PRIMARY KEY)');
$g->create('office', 'ddl => true, id_shares => 5');
$g->join($_, 'office', 'ddl => true') for qw(second third);

my $admit =
	"SELECT converge.grant_peer('courier'); "
  . "SELECT converge.add_peer('branch', 'inbound user=courier')";
my $share = 'SELECT id_share FROM converge.nodes WHERE is_local';
my $leave = 'SELECT converge.leave_group()';

$office->sql($admit);
$branch->try(
	sprintf "SELECT converge.join_group('branch', 'inbound user=courier', '%s user=courier',
		ddl => true)",
	$office->conninfo);
$g->count_in('branch');
is($branch->sql($share), '4', 'a branch gets its sequence offset from members that it cannot call');
is($branch->sql('SELECT name FROM converge.stat_peers'),
	'office', 'a branch has no link that cannot work');
ok($branch->wait_for("SELECT count(*) FROM converge.check() WHERE level = 'fail'", '0'),
	'check() finds no failure');

for my $case (
	[ '[]', 'gossip', 'route' ],
	[ '["nobody"]', 'gossip', 'route' ],
	[ '["second"]', 'describe', 'request' ])
{
	my ($route, $action, $key) = @$case;
	$office->fails_ok(
		qq{SELECT converge.membership('{"action": "forward", "name": "branch", "route": $route,
		"request": {"action": "$action"}}')}, '08P01', qr/Key "$key"/,
		"$action is not forwarded along $route");
}

# A share that was used before needs the word of all members.
$g->join('late', 'second', 'ddl => true');
$late->try($leave);
$g->count_out('late');
my $later = $g->database('later', 'OWNER shop');
$g->join('later', 'second', 'ddl => true');
is($later->sql($share), '5', 'a newcomer asks the branch through its office');

$office->fails_ok(
	$leave, '55006',
	qr/connects other nodes.*"branch"/s,
	'the office of a branch cannot leave');
$branch->try(sprintf "SELECT converge.add_peer('second', '%s user=courier')", $second->conninfo);
$office->fails_ok(
	$leave, '55006',
	qr/connects other nodes/,
	'the office cannot leave when another link is listed, but does not work');
$g->take_down('branch');
$office->fails_ok(
	$leave, '55006',
	qr/connects other nodes/,
	'the office cannot leave while the branch is down');
$g->bring_up('branch');

$second->sql($admit);
ok($second->wait_for("SELECT state FROM converge.stat_peers WHERE name = 'branch'", 'streaming'),
	'the branch gets a second office');
$third->set('converge.accept_peers', '');
like(
	($office->try($leave))[2],
	qr/has left its group/,
	'the first office can leave once there is a second');
$g->count_out('office');
unlike($third->sql('SHOW converge.peers'),
	qr/office=/, 'the office is removed from a list that is kept by hand');
$_->sql('SET ROLE shop; INSERT INTO t DEFAULT VALUES') for $g->nodes;
$g->converged_ok('after the office has left', 't');
is($branch->sql('SELECT count(*) FROM t'), '4',
	'the branch has all rows after the office has left');

done_testing();
