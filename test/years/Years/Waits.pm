# Judges who waits, from rounds of samples (Samples.pm) and from what the operator is running.
# Nothing here talks to a server; test/t/harness/years_judge.pl gives it rounds that are known to be
# good or bad.
#
# A query that waits has an excuse or is a suspect.  A suspect is convicted when it has been seen
# waiting in a number of rounds.  Time matters in one place: after an outage has begun or ended, the
# nodes get some seconds to notice, and rounds that could be due to that do not count.
#
# A migration is a task of Clients.pm whose "uses" are the tables that it locks against writers, in
# that order.  It also has "excludes_readers" for some of them, a "version" unless it is never
# committed, and perhaps a "lock_timeout".  It runs on a node from its start until some rounds after
# it has been applied there, or has failed.  Then "over" gets the time, under the node's name.
package Years::Waits;

use strict;
use warnings;
use List::Util qw(all any first max);

our $NOTICE_SECONDS = 10;
my $CATCH_UP_SECONDS = 30;    # after a loss: to resync with one peer, and to give up on another
my %ROUNDS = (
	release => 8, # for the end of a migration to reach a node
				  # a write for whose table there is no migration; views are not read at one instant
	write => 2,
	# a write behind a short attempt to get a lock, or behind a row of a peer's transaction
	attempt => 12,
	command => 24);    # a command, which takes some round trips even if nothing is in its way

sub new { my ($class) = @_; return bless { at => 0, suspects => {}, findings => {} }, $class }
sub last_round { my ($self) = @_; return $self->{at} }

# The lines of a check: waits, attempts, jobs or migrations.  Each fault is named once for each
# node.
sub findings { my ($self, $check) = @_; return @{ $self->{findings}{$check} // [] } }

# Whether a wait that was suspect at that time has neither ended nor been convicted.
sub has_suspects
{
	my ($self, $at) = @_;
	return any { $_->{since} <= $at && !$_->{convicted} } values %{ $self->{suspects} };
}

# --- nodes and processes --------------------------------------------------------------

sub is_silent
{
	my ($node) = @_;
	return !$node->{up} || $node->{frozen} || ($node->{cut} // '') eq 'all';
}

sub is_in_touch
{
	my ($node) = @_;
	return
		 !is_silent($node)
	  && !$node->{cut}
	  && !$node->{paused}
	  && !$node->{owes}
	  && (!$node->{office} || is_in_touch($node->{office}));
}

sub is_calm { my ($self) = @_; return $self->{at} > $self->{disturbed_at} + $NOTICE_SECONDS }

sub processes
{
	my ($self, $node) = @_;
	return values %{ ($self->{samples}{ $node->{name} } // return)->{processes} };
}
sub is_autovacuum { my ($process) = @_; return $process->{type} eq 'autovacuum worker' }

sub is_obstacle
{
	my ($process) = @_;
	return $process->{client} =~ /^obstacle / || is_autovacuum($process);
}
sub is_waiting { my ($process) = @_; return $process->{wait_type} =~ /^(Lock|Extension)$/ }

sub is_asleep
{
	my ($process) = @_;
	return $process->{wait_type} =~ /^(Activity|Client|Extension|Timeout)$/;
}

# Whether a process is an autovacuum worker that cuts off the end of a table.
sub is_shortening
{
	my ($process) = @_;
	return 0 if !is_autovacuum($process);
	return any { /^AccessExclusive/ } map { @$_ } values %{ $process->{holds} };
}

# The processes at the ends of the chains of locks in which one waits; the process itself if it
# waits for no lock.
sub roots
{
	my ($self, $node, $process, %seen) = @_;
	my $processes = $self->{samples}{ $node->{name} }{processes};
	return $process if $process->{wait_type} ne 'Lock';
	return map { $self->roots($node, $processes->{$_}, %seen, $_ => 1) }
	  grep { $processes->{$_} && !$seen{$_} } @{ $process->{blockers} };
}

sub describe
{
	my ($self, $node, $process) = @_;
	my $text =
	  "$process->{wait_type}/$process->{wait}" . ($process->{wants} ? " on $process->{wants}" : '');
	my @roots = grep { $_ != $process } $self->roots($node, $process);
	return join ', behind ', $text,
	  map { ($_->{client} || $_->{type}) . " (pid $_->{pid}, " . ($_->{wait} || 'working') . ')' }
	  @roots;
}

# --- migrations -----------------------------------------------------------------------

sub is_committed
{
	my ($migration) = @_;
	return $migration->{status} eq 'ok' && $migration->{version};
}

sub shares
{
	my ($task, @tables) = @_;
	my %used = map { $_ => 1 } @{ $task->{uses} };
	return any { $used{$_} } @tables;
}

sub running_on
{
	my ($self, $node) = @_;
	return grep { !$_->{over}{ $node->{name} } } @{ $self->{migrations} };
}

sub is_unapplied
{
	my ($self, $migration, $name) = @_;
	return is_committed($migration) && $self->{samples}{$name}{version} < $migration->{version};
}

# Counts the rounds since a migration has ended on each node.  A node that is restored can lose it
# again.
sub count_down
{
	my ($self, $migration) = @_;
	for my $name (keys %{ $self->{samples} })
	{
		if ($self->is_unapplied($migration, $name))
		{
			delete $migration->{$_}{$name} for qw(rounds over);
		}
		elsif ($self->{disturbed_at} < $migration->{began} || $self->is_calm)
		{
			$migration->{over}{$name} //= $self->{at}
			  if ++$migration->{rounds}{$name} >= $ROUNDS{release};
		}
	}
	return;
}

# The obstacles that keep a migration from having a table, as far as the writers of a node are
# concerned.  It may have gone on without a node that is out of touch, and once it is committed each
# node is on its own.
sub in_the_way
{
	my ($self, $migration, $table, $node) = @_;
	my $arrives = $self->is_unapplied($migration, $node->{name});
	my $asks = !is_committed($migration) && is_in_touch($migration->{node});
	my @nodes = grep { $_ == $node || $asks && is_in_touch($_) } @{ $self->{nodes} };
	my @obstacles;
	for my $process (grep { is_obstacle($_) } map { $self->processes($_) } @nodes)
	{
		next if !$arrives && ($process->{began} // $self->{at}) >= $migration->{began};
		my @locks = @{ $process->{holds}{$table} // [] };
		@locks = grep { !/^(AccessShare|RowShare)Lock$/ } @locks
		  if !$migration->{excludes_readers}{$table};
		push @obstacles, $process if @locks;
	}
	return @obstacles;
}

# The tables that a migration may have locked: those before the first one that it cannot have.
sub reached
{
	my ($self, $migration, $node) = @_;
	my @tables;
	for my $table (@{ $migration->{uses} })
	{
		last if $self->in_the_way($migration, $table, $node);
		push @tables, $table;
	}
	return @tables;
}

# --- the rules ------------------------------------------------------------------------
# Each returns nothing for a wait that has an excuse.  Otherwise it returns the check, the rounds
# that convict, whether this round counts, and what is wrong.

sub is_starting
{
	my ($self, $node) = @_;
	return $self->{at} <
	  $node->{started_at} + ($node->{has_lost} ? $CATCH_UP_SECONDS : $NOTICE_SECONDS);
}

# Of the waits in docs/protocol.md, only that of a node which has lost something can last long for a
# client of Steady.pm.  An outage is no excuse.
sub suspect_steady
{
	my ($self, $task) = @_;
	my $node = $task->{node};
	return if $node->{owes} eq 'leave';
	my $is_long = $self->{at} > max($task->{awaited}, $node->{thawed_at} // 0) + $NOTICE_SECONDS;
	return 'waits', $ROUNDS{write}, $is_long && !$self->is_starting($node),
	  "for more than $NOTICE_SECONDS seconds";
}

sub suspect_write
{
	my ($self, $task, $process) = @_;
	my $node = $task->{node};
	my @roots = $self->roots($node, $process);
	my $asleep = any { is_asleep($_) } @roots;
	my @migrations = grep { shares($task, @{ $_->{uses} }) } $self->running_on($node);
	my @holding = grep { shares($task, $self->reached($_, $node)) } @migrations;
	return if $node->{owes} eq 'leave';

	# the changes of a silent node can still be applied, if they come through others
	for my $origin (map { $_->{node} } @holding)
	{
		my $hears = $origin == $node || !is_silent($origin) && !is_silent($node);
		return if $hears || !$asleep;
	}
	return 'waits', $ROUNDS{attempt}, $self->is_calm,
	  "for migration $holding[0]{kind} of $holding[0]{node}{name}, which it cannot hear"
	  if @holding;
	return 'attempts', $ROUNDS{attempt}, $self->is_calm,
	  "and nothing commits, while migration $migrations[0]{kind} only waits for the table"
	  if @migrations;

	# as on one server, a write waits for a row while its writer is at work, and while VACUUM
	# shortens the table
	return if @roots && all { is_shortening($_) } @roots;
	return 'waits', $ROUNDS{attempt}, $asleep, 'for a row whose writer does nothing'
	  if $process->{wait} =~ /^(transactionid|tuple)$/;

	# PostgreSQL 15 and 16 have one name for all waits of extensions, also for that of a node that
	# has just started, or that catches up after a restore
	my $starts = $process->{wait} =~ /^(Extension|ConvergeAttach)$/ && $self->is_starting($node);
	return 'waits', $ROUNDS{write}, !$starts && ($asleep || shares($task, $process->{wants} // ())),
	  'although no migration has locked its table';
}

# Whether an obstacle on any node has a lock on something that a command needs.
sub meets_obstacle
{
	my ($task, @obstacles) = @_;
	my @held = map { keys %{ $_->{holds} } } @obstacles;
	return $task->{role} eq 'job'
	  ? any { index($_, $task->{owns}) == 0 } @held
	  : shares($task, @held);
}

# Whether a node may be unable to answer for a command, because it is busy with the group or with
# earlier changes.
sub is_unsettled
{
	my ($self) = @_;
	return 1 if any { !$_->{gone} && ($_->{owes} || $_->{paused}) } @{ $self->{nodes} };
	for my $node (@{ $self->{nodes} })
	{
		next if is_silent($node) || !$self->{samples}{ $node->{name} };
		return 1 if any { $self->is_unapplied($_, $node->{name}) } @{ $self->{migrations} };
	}
	return 0;
}

sub suspect_command
{
	my ($self, $task) = @_;
	my $check = $task->{role} eq 'job' ? 'jobs' : 'migrations';
	my @suspect = ($check, $ROUNDS{command}, $self->is_calm);
	my @obstacles = grep { is_obstacle($_) && $_->{client} ne $task->{client} }
	  map { $self->processes($_) } @{ $self->{nodes} };
	return if !@obstacles;
	return @suspect, 'in spite of its lock_timeout' if $task->{lock_timeout};
	return if $self->is_unsettled;
	for my $other (grep { $_ != $task && !$_->{ended} } @{ $self->{migrations} })
	{
		return if shares($task, @{ $other->{uses} });
		return if $other->{version} && $task->{version};
	}
	return if meets_obstacle($task, grep { !is_autovacuum($_) } @obstacles);
	return @suspect, 'for autovacuum, which does not give way' if meets_obstacle($task, @obstacles);
	return if all { is_autovacuum($_) } @obstacles;
	return @suspect, 'beside an open transaction that has nothing to do with it';
}

# Returns what is known of a query as a suspect, with this round, or nothing if it is none.  One
# that is not seen waiting may only have woken up to look, and stays what it was.
sub examine
{
	my ($self, $task, $suspect) = @_;
	my $process =
	  first { $_->{client} eq $task->{client} && is_waiting($_) } $self->processes($task->{node});
	return $suspect if !$process;
	my ($check, $rounds, $counts, $what) =
		$task->{role} eq 'write' ? $self->suspect_write($task, $process)
	  : $task->{role} eq 'steady' ? $self->suspect_steady($task)
	  : $self->suspect_command($task)
	  or return;
	$suspect //= { since => $self->{at} };
	return $suspect if $suspect->{convicted} || !$counts || ++$suspect->{rounds}{$what} < $rounds;
	$suspect->{convicted} = 1;
	return $suspect if $self->{named}{"$check $task->{node}{name} $what"}++;
	push @{ $self->{findings}{$check} }, sprintf '%s on %s waits %s: %s, at %02d:%02d:%02d',
	  $task->{kind}, $task->{node}{name}, $what,
	  $self->describe($task->{node}, $process), (localtime $self->{at})[ 2, 1, 0 ];
	return $suspect;
}

# Takes a round: at, samples, nodes, disturbed_at (the last beginning or end of an outage), and all
# tasks so far.
sub judge
{
	my ($self, %round) = @_;
	my ($before, @tasks) = ($self->{suspects}, @{ delete $round{tasks} });
	%$self = (
		%$self, %round,
		suspects => {},
		migrations => [ grep { $_->{role} eq 'migration' } @tasks ]);
	$self->count_down($_) for grep { $_->{ended} } @{ $self->{migrations} };
	for my $task (@tasks)
	{
		next if !$task->{awaited} || $task->{awaited} > $self->{at};
		next if $task->{role} =~ /^(read|leader)$/ || !$self->{samples}{ $task->{node}{name} };
		my $query = "$task->{id} $task->{sent}";
		$self->{suspects}{$query} = $_ for $self->examine($task, $before->{$query}) // ();
	}
	return;
}

1;
