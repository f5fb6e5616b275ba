# What an operator does over the years, made from a seed: a list of steps, each a line of words.
# The first word is an action of Operator.pm.  The plan assumes that every step succeeds; one that
# does not fit the group when its turn comes is passed over.
package Years::Plan;

use strict;
use warnings;
use List::Util qw(shuffle);
use Worlds::Kinds qw(chance pick);
use Years::Migrations;

sub migration { my (@classes) = @_; return 'migrate ' . pick(Years::Migrations::names(@classes)) }

# A weight, and a function that returns steps.  It is given the plan, any node, and two different
# nodes that have tables.
my @EPISODES = (
	[ 2, sub { "down $_[1] " . pick(qw(fast immediate)) } ],
	[ 2, sub { "crash $_[1]" } ],
	[ 2, sub { pick("cut $_[1]", "cut $_[2] $_[3]") } ],
	[ 1, sub { "pause $_[2]" } ],
	[ 6, sub { 'mend' } ],
	[ 1, sub { 'age' } ],
	[ 2, sub { pick("down $_[2] fast", "cut $_[2]"), migration(qw(plain quiet)) . " $_[3]", 'age', 'mend' } ],
	[ 1, sub { "backup $_[2]" } ],
	[ 2, sub { "restore $_[2]" } ],
	[ 2, sub { "promote $_[2]" } ],
	[ 2, sub { overlapped("lose_disk $_[2] $_[3]", $_[2], $_[3]) } ],
	[ 3, \&newcomer ],
	[ 2, \&departure ],
	[ 1, sub { 'mend', "import $_[2]" } ],
	[ 3, sub { migration(qw(plain quiet)) . " $_[2]" } ],
	[ 2, sub { migration('key') . " $_[2]" } ],
	[ 1, sub { migration('busy') . " $_[2]" } ],
	[ 1, sub { migration(qw(plain quiet busy)) . " $_[2] $_[3]" } ]);

# Half of the time something happens to the nodes of a join in the middle of its copy.
sub overlapped
{
	my ($step, $node, $member) = @_;
	return $step if chance(0.5);
	return "grow $member", "$step &", pick("crash $node", "crash $member", (migration('plain') . " $member") x 3);
}

sub newcomer
{
	my ($self, undef, $member, $other) = @_;
	my $kind = pick('join', 'join', 'clone', grep { !$self->{had}{$_} } qw(witness inbound));
	return if @{ $self->{nodes} } > 4;
	my $name = 'n' . ++$self->{made};
	push @{ $self->{nodes} }, $name;
	$self->{had}{$kind} = $name;
	return "clone $name " . pick($member, $other) . " $member" if $kind eq 'clone';
	return $kind eq 'join' ? overlapped("join $name $member", $name, $member) : "$kind $name $member";
}

sub departure
{
	my ($self, $name, @others) = @_;
	return if $self->with_tables < 3;
	@{ $self->{nodes} } = grep { $_ ne $name } @{ $self->{nodes} };
	my ($other) = grep { $_ ne $name } @others;
	return @{ pick(["leave $name"], [ "leave $name &", 'crash ' . pick($name, $other) ], ["forget $name $other"]) };
}

sub with_tables { my ($self) = @_; return grep { $_ ne ($self->{had}{witness} // '') } @{ $self->{nodes} } }

sub steps
{
	my ($seed, $length) = @_;
	srand $seed;
	my $self = bless { nodes => [qw(n1 n2 n3)], made => 3 }, __PACKAGE__;
	my @episodes = map { ($_->[1]) x $_->[0] } @EPISODES;
	my (@steps, @outages);
	while (@steps < $length)
	{
		my @running = grep { "@outages" !~ /down $_\b/ } shuffle $self->with_tables;
		for my $step (@running < 2 ? 'mend' : pick(@episodes)->($self, pick(@{ $self->{nodes} }), @running[ 0, 1 ]))
		{
			push @outages, $step if $step =~ /^(down|cut|pause)/;
			push @steps, $step if $step ne 'mend' || splice @outages;
		}
	}

	# the first nodes have a backup from their first day
	return (map { "backup $_" } grep { "@steps" =~ /restore $_\b/ } qw(n1 n2 n3)), @steps;
}

1;
