# Says which errors one server could have given, if it ran the same commands.  Tasks are those of
# Clients.pm, and migrations as in Waits.pm.
#
# All transactions that write are at READ COMMITTED, so none may get 40001.  Each writes at most one
# row that others write too, so they cannot deadlock among themselves.
package Years::Errors;

use strict;
use warnings;
use List::Util qw(any);
use Years::Waits;

# Whether a migration was running on the node of a task at some time between $since and the task's
# end.
sub has_met
{
	my ($task, $since, $migration) = @_;
	return $migration->{began} < $task->{ended}
	  && ($migration->{over}{ $task->{node}{name} } // $task->{ended}) > $since;
}

# Whether two tasks come to some two tables in opposite orders.
sub cross
{
	my ($one, $other) = @_;
	my %place = map { $one->{uses}[$_] => $_ } 0 .. $#{ $one->{uses} };
	my @places = map { $place{$_} // () } @{ $other->{uses} };
	return any { $places[$_] < $places[ $_ - 1 ] } 1 .. $#places;
}

# Whether another node has run the same migration, or an earlier one was run twice and may arrive
# only now.
sub has_rival
{
	my ($task, @migrations) = @_;
	my %commits;
	for my $other (grep { $_->{version} && $_->{began} < $task->{ended} } @migrations)
	{
		return 1 if $other->{node} != $task->{node} && $other->{version} == $task->{version};
		return 1 if $other->{status} eq 'ok' && $commits{ $other->{version} }++;
	}
	return 0;
}

sub can_deadlock
{
	my ($task, $migration) = @_;
	return has_met($task, $task->{began}, $migration) && cross($task, $migration);
}

# Whether a migration may have changed the columns of a task's "SELECT *" since it was prepared.
sub outdates_plan
{
	my ($task, $migration) = @_;
	return 0 if !has_met($task, $task->{connected}, $migration);
	return 0 if !Years::Waits::is_committed($migration);
	return $migration->{excludes_readers}{ $task->{selects_all_of} };
}

# The manual lets a node refuse a migration, as for a key while a node is down.  The step then says
# so.
sub suits_migration
{
	my ($task, @migrations) = @_;
	my $state = $task->{sqlstate};
	return $task->{lock_timeout} if $state eq '55P03';
	return $task->{ended} < $task->{began} + $Years::Waits::NOTICE_SECONDS
	  if $state eq '57014' && $task->{lock_timeout};
	return @{ $task->{uses} } > 1 if $state eq '40P01';
	return 1 if $state ne '40001';
	return has_rival($task, @migrations);
}

sub is_expected
{
	my ($task, @migrations) = @_;
	return 1 if $task->{status} eq 'ok';
	return $task->{stopped} if $task->{status} eq 'lost';
	return $task->{leaving} if $task->{message} =~ /\b(is leaving|has left)\b/;
	return $task->{node}{restored} if $task->{message} =~ /until this node has caught up/;

	# only one side of a split network may fill a new table in the schema of the tool's table
	return 1 if $task->{kind} eq 'report' && $task->{message} =~ /writes rows .* without node/;
	return suits_migration($task, @migrations) if $task->{role} eq 'migration';
	return any { can_deadlock($task, $_) } @migrations if $task->{sqlstate} eq '40P01';
	return 0
	  if $task->{message} ne 'cached plan must not change result type' || !$task->{selects_all_of};
	return any { outdates_plan($task, $_) } @migrations;
}

# Returns those of all tasks that have ended in a way in which they should not.
sub unexpected
{
	my (@tasks) = @_;
	my @migrations = grep { $_->{role} eq 'migration' } @tasks;
	return grep { $_->{ended} && !is_expected($_, @migrations) } @tasks;
}

1;
