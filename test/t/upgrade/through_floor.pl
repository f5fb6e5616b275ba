# A group that is older than the floor is upgraded without a pause: node by node to the floor, and
# then node by node again.  One node always runs, and both write in each of the two mixed stages.
use strict;
use warnings;
use Converge;
use Release;
use Specimens;
use File::Basename qw(basename);
use Test::More;

plan skip_all => 'does not apply: the release decides how its nodes are set up' if $ENV{SETUP};

# "make release" moves these two on.
my $older = Converge::built_release('1.1.0');
my $floor = Converge::built_release('2.0.0');

my $rows = Specimens->new(basename($older));
my $g = $rows->make($older);
my $round = 1;

sub upgrade
{
	my ($node, $built) = @_;
	Release::update($node, $built);
	$node->server->stop;
	$node->start;
	$node->sql('ALTER EXTENSION pg_converge UPDATE');
	return $node->wait_ready;
}

for my $built ($floor, undef)
{
	my $release = $built ? basename($built) : Release::today();
	upgrade($g->node('a'), $built);
	$rows->write_round($g, ++$round);
	$rows->merged_ok($g, $round, "with one node of $release");
	upgrade($g->node('b'), $built);
	ok($_->happens("SELECT converge.all_run('$release')"), "all run $release, says " . $_->name)
	  for $g->nodes;
	$rows->merged_ok($g, $round, "with both nodes of $release");
}

done_testing();
