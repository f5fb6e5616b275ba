# The steps of Chains::Plan for the tables of Chains::Labels.
package Chains::LabelPlan;

use strict;
use warnings;

my %FIRST_VALUE = (leeds => 7, york => 8, bath => 9);
my @BRANCHES = sort keys %FIRST_VALUE;

sub pick { my (@choices) = @_; return $choices[ rand @choices ] }
sub reader { return pick(7 .. 9, 'NULL', 'NULL') }

# A branch mostly writes what it owns.  Otherwise it tries a shop that nobody ever owns, or none.
sub labeled_write
{
	my ($node) = @_;
	my $own = $FIRST_VALUE{$node};
	my $shop = pick($own ? ($own) x 8 : (7 .. 9) x 2, 12, 'NULL');
	return pick(
		("deal $node $shop " . reader()) x 2,
		("item $node $shop") x 3,
		"tag $node $shop NULL",
		"tag $node " . pick($shop, 'NULL') . ' ' . ($own // pick(7 .. 9)),
		"edit $node $shop",
		"tally $node $shop",
		"diary $node");
}

sub labeled_move
{
	my ($shop, $to) = map { pick(7 .. 9, 7 .. 9, 12, 'NULL') } 1, 2;
	return pick(
		("rebook $shop $to " . reader()) x 2,
		"rebook $shop $shop " . reader(),
		"withhold $shop",
		'give_back',
		'move_till ' . pick(0 .. 5) . ' ' . pick(7 .. 9),
		$shop eq $to ? () : 'race ' . pick(qw(insert move)) . " $shop $to");
}

# Returns nothing unless the history has labels.
sub labeled_writes
{
	my ($self) = @_;
	return if !$self->{has_labels};
	my @nodes = grep { $_ ne 'hull' } @{ $self->{writers} // [ @BRANCHES, @{ $self->{offices} } ] };
	return
	  map { !$self->{writers} && rand() < 0.25 ? labeled_move() : labeled_write(pick(@nodes)) }
	  @nodes ? 0 .. 3 + rand 8 : ();
}

# Returns moves between branches, which those can bring back to a restored office.
sub moves_between_branches
{
	my ($self) = @_;
	return map { "rebook $_ ${\ pick(7 .. 9) } ${\ reader() }" } $self->{has_labels} ? 7 .. 9 : ();
}

# A shop and an office add to deals that the first office is moving.  The second office may get the
# move or the children first.
sub late_children
{
	my ($self) = @_;
	my $branch = pick(@BRANCHES);
	my $shop = $FIRST_VALUE{$branch};
	my @late =
	  map { ("item $_ $shop", "tag $_ $shop $shop", "tally $_ $shop", "tally $_ $shop") } $branch,
	  $self->{offices}[-1];
	my @moves = map { "rebook $shop " . pick($shop, $shop, 7 .. 9) . ' ' . reader() } 1 .. 4;
	return "deal $branch $shop NULL", 'sync', 'part', "cut $branch office", @late, @moves, @late,
	  pick('mend', 'judge');
}

1;
