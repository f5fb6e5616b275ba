# Clients that were written for one server, and know only a connection string, cannot tell a group
# from a server that restarts, while the lead moves 100 times.  Without the setting they can.
use strict;
use warnings;
use Converge;
use OneServer;
use Test::More;

plan skip_all => 'needs DBD::Pg' if !eval { require DBD::Pg };

my $MOVES = $ENV{MOVES} // 100;
Converge::seed();
my $g = Converge->new_group(names => [qw(paris london tokyo)], proxied => 1);
my @nodes = $g->nodes;

# The lines have some length, so that a node which serves too early lacks rows.
for my $from ($g->names)
{
	$g->fault('delay', $from, $_, 10) for grep { $_ ne $from } $g->names;
}

$_->sql("ALTER ROLE $Converge::owner SET converge.require_leader = on") for @nodes;
my $run = OneServer->start($g);
my @leaders = ($nodes[0]);
$run->await_commits($leaders[0]);
for (1 .. $MOVES)
{
	my $next = (grep { $_ != $leaders[-1] } @nodes)[ rand 2 ];
	$nodes[ rand @nodes ]->sql("SELECT converge.set_leader('${\ $next->name }')");
	$run->await_commits($next);
	push @leaders, $next;
}
$run->finish;
note scalar($run->confirmed), ' operations were confirmed';
my $faults = $run->faults;
is_deeply($faults, {}, 'the record is that of one server with restarts') or diag explain $faults;
is( join(' ', $run->turns(0, 'Inf')),
	join(' ', map { $_->name } @leaders),
	'the clients have followed each move, and have committed nowhere else');
ok(scalar(grep { $_->{writers} } $run->confirmed($_)), "the clients have written by $_")
  for qw(enqueue claim count_under_lock get_or_create compare_and_set transfer);
is($_->sql(q{SELECT count(*) FROM converge.diagnostics WHERE code ~ 'leader|jobs'}),
	'0', 'check() finds nothing wrong with the leader or the workers on ' . $_->name)
  for @nodes;

# --- the same without the setting ---
$_->sql("ALTER ROLE $Converge::owner RESET converge.require_leader") for @nodes;
$run = OneServer->start($g);
$run->await_commits($_, 100) for @nodes;
$g->pause;
$run->await_commits($_, 100) for @nodes;
$g->resume;
$run->finish;
$faults = $run->faults;
ok($faults->{$_}, "without the setting, the judge finds that $_")
  for 'a job was taken twice', 'an id has gone back', 'two clients held the lock',
  'a read was stale', 'a name had two ids', 'a value was replaced twice',
  'a balance is not what the transfers leave', 'a confirmed write is gone',
  'the nodes had a conflict';

done_testing();
