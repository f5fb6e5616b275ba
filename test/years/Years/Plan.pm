# What an operator does over the years, made from a seed: a list of steps, each a line of words.
# The first word is an action of Operator.pm.  The plan assumes that every step succeeds; one that
# does not fit the group when its turn comes is passed over.
package Years::Plan;

use strict;
use warnings;
use List::Util qw(any head shuffle);
use Worlds::Kinds qw(chance pick);
use Years::Jobs;
use Years::Migrations;

# A step that runs one of these migrations.  A third of them have a lock_timeout.
sub one_of
{
	my ($nodes, @names) = @_;
	return join ' ', 'migrate', pick(@names), $nodes, chance(1 / 3) ? pick(qw(500ms 1s)) : ();
}

sub migration
{
	my ($nodes, @classes) = @_;
	return one_of($nodes, Years::Migrations::names(@classes));
}

sub migration_of
{
	my ($node, @tables) = @_;
	my %wanted = map { $_ => 1 } @tables;
	return one_of(
		$node,
		grep {
			any { $wanted{$_} }
			  Years::Migrations::locks($_)
		} Years::Migrations::names(qw(plain key busy)));
}

# A weight, and a function that returns steps.  It is given the plan, any node, and two different
# nodes that have tables.
my @EPISODES = (
	[ 2, sub { "down $_[1] " . pick(qw(fast immediate)) } ],
	[ 2, sub { "crash $_[1]" } ],
	[ 2, sub { pick("cut $_[1]", "cut $_[2] $_[3]") } ],
	[ 1, sub { "pause $_[2]" } ],
	[ 1, sub { "freeze $_[1]" } ],
	[ 7, sub { 'mend' } ],
	[ 1, sub { 'age' } ],
	[ 2, sub { "erase $_[2]" } ],
	[
		2,
		sub {
			pick("down $_[2] fast", "cut $_[2]"), migration($_[3], qw(plain quiet)), 'age', 'mend';
		}
	],
	[
		2,
		sub {
			"cut $_[2]", migration($_[3], 'editions'), chance(0.3) ? 'age' : (), 'mend';
		}
	],
	[ 1, sub { "freeze $_[2]", migration($_[3], qw(plain busy)), 'mend' } ],
	[ 1, sub { "idle $_[2] alter", pick("freeze $_[2]", "cut $_[2]", "crash $_[2]"), 'mend' } ],
	[
		2,
		sub {
			pick("dump $_[2]", "read $_[2]",
				map { "idle $_[2] $_" } qw(read write report view alter));
		}
	],
	[ 4, sub { pick("lead $_[2]", "lead $_[2] $_[3]") } ],
	[ 1, sub { "lead $_[2]", pick("down $_[2] immediate", "cut $_[2]"), "lead $_[3] force" } ],
	[ 5, \&obstructed ],
	[ 1, sub { "backup $_[2]" } ],
	[ 2, sub { "restore $_[2]" } ],
	[ 2, sub { "promote $_[2]" } ],
	[ 2, sub { overlapped("lose_disk $_[2] $_[3]", $_[2], $_[3]) } ],
	[ 3, \&newcomer ],
	[ 2, \&departure ],
	[ 1, sub { 'mend', "import $_[2]" } ],
	[ 3, sub { migration($_[2], qw(plain quiet)) } ],
	[ 2, sub { migration($_[2], 'key') } ],
	[ 1, sub { migration($_[2], 'busy') } ],
	[ 1, sub { migration("$_[2] $_[3]", qw(plain quiet busy)) } ]);

# Something is in the way of a migration, mostly on another node.
sub obstructed
{
	my (undef, undef, $node, $other) = @_;
	my ($step, @tables) = @{
		pick(
			(map { [ "$_ $node", qw(item orders event tally audit) ] } qw(dump read)),
			(map { [ "idle $node $_", 'item' ] } qw(read write)),
			[ "vacuum $node item", 'item' ],
			[ "vacuum $node orders", 'orders' ])
	};
	return $step, migration_of(pick($node, ($other) x 3), @tables);
}

# Half of the time something happens to the nodes of a join in the middle of its copy.
sub overlapped
{
	my ($step, $node, $member) = @_;
	return $step if chance(0.5);
	return "grow $member", "$step &",
	  pick("crash $node", "crash $member", (migration($member, 'plain')) x 3);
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
	return $kind eq 'join'
	  ? overlapped("join $name $member", $name, $member)
	  : "$kind $name $member";
}

sub departure
{
	my ($self, $name, @others) = @_;
	return if $self->with_tables < 3;
	@{ $self->{nodes} } = grep { $_ ne $name } @{ $self->{nodes} };
	my ($other) = grep { $_ ne $name } @others;
	return @{
		pick(
			["leave $name"], [ "leave $name &", 'crash ' . pick($name, $other) ],
			["forget $name $other"])
	};
}

sub with_tables
{
	my ($self) = @_;
	return grep { $_ ne ($self->{had}{witness} // '') } @{ $self->{nodes} };
}

sub steps
{
	my ($seed, $length) = @_;
	srand $seed;
	my $self = bless { nodes => [qw(n1 n2 n3)], made => 3 }, __PACKAGE__;
	my @episodes = map { ($_->[1]) x $_->[0] } @EPISODES;
	my (@steps, @outages);
	while (@steps < $length)
	{
		my @running = grep { "@outages" !~ /(down|freeze) $_\b/ } shuffle $self->with_tables;
		for my $step (
			@running < 2
			? 'mend'
			: pick(@episodes)->($self, pick(@{ $self->{nodes} }), @running[ 0, 1 ]))
		{
			push @outages, $step if $step =~ /^(down|cut|pause|freeze)/;
			push @steps, $step if $step ne 'mend' || splice @outages;
		}
	}

	# the first nodes have a backup from their first day, and in two histories of three they have
	# jobs; every third history has a fan-out
	my @kinds = shuffle Years::Jobs::kinds();
	my @jobs = map { "job ${\ shift @kinds } $_" } head pick(0, 2, 3), shuffle qw(n1 n2 n3);
	my @backups = map { "backup $_" } grep { "@steps" =~ /restore $_\b/ } qw(n1 n2 n3);
	return $seed % 2 == 0 ? 'settings' : (), @backups, @jobs, $seed % 3 ? () : 'fanout 1', @steps;
}

1;
