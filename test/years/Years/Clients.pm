# The sessions of the application, its jobs and its migration tool.  Nobody waits for one: advance()
# collects the answers that have come, and sends what is next.
#
# A session runs one task at a time.  Whoever begins a task gives it:
#	role      write, read, job or migration
#	kind      its name in messages
#	parts     its queries, each of which is sent a moment after the answer to the one before
#	uses      the application's tables that it reads or writes,
#	          in the order in which it comes to them
#	prepares  statements that it executes, by the index of the part before which a session
#	          prepares them once
#	lingers   the last part is not sent while this is set
#	settings  those of its session, if that is new
#
# It gets:
#	id, node, client (the session's application_name), and the times began, connected and ended
#	sent      how many parts have been sent
#	awaited   the time at which the last of them was, until its answer has come
#	status, sqlstate, message, results
#	          as in Torture::Wire; the status is "lost" until it has ended
#	stopped, leaving     whether its server had been stopped, or its node was leaving, when it ended
package Years::Clients;

use strict;
use warnings;
use Time::HiRes qw(time);

sub new { my ($class) = @_; return bless { sessions => {}, tasks => [] }, $class }
sub tasks { my ($self) = @_; return @{ $self->{tasks} } }

sub running
{
	my ($self) = @_;
	return grep { defined } map { $_->{task} } values %{ $self->{sessions} };
}

sub is_busy
{
	my ($self, $node, $client) = @_;
	return ($self->{sessions}{"$node->{name} $client"} // {})->{task};
}

# Begins a task in the session of that name, and returns it.  Returns nothing if the node takes no
# connection.
sub begin
{
	my ($self, $site, $node, $client, $task) = @_;
	my $session = $self->{sessions}{"$node->{name} $client"} //= {};
	if (!$session->{wire})
	{
		my $wire = $site->connect(
			$node,
			user => 'app',
			application_name => $client,
			settings => $task->{settings}) or return;
		%$session = (wire => $wire, connected => time, stops => $node->{stops});
	}
	push @{ $self->{tasks} }, $session->{task} = $task;
	%$task = (
		%$task,
		id => scalar $self->tasks,
		node => $node,
		client => $client,
		began => time,
		connected => $session->{connected},
		sent => 0,
		status => 'lost');
	send_part($session);
	return $task;
}

sub send_part
{
	my ($session) = @_;
	my $task = $session->{task};
	my $prepare = $task->{prepares}[ $task->{sent} ];
	$session->{wire}->start(($prepare && !$session->{prepared}{$prepare}++ ? "$prepare; " : '')
		. $task->{parts}[ $task->{sent}++ ]);
	$task->{awaited} = time;
	return;
}

# Whether a task is idle, and has only the part left that it holds back.
sub is_lingering
{
	my ($task) = @_;
	return $task->{lingers} && !$task->{awaited} && $task->{sent} == $#{ $task->{parts} };
}

# As in a pool, a session is closed after an error.  So is one that was made for its task.
sub collect
{
	my ($session) = @_;
	my $task = $session->{task};
	my $answer = $session->{wire}->poll or return;
	delete $task->{awaited};
	return if $answer->{status} eq 'ok' && $task->{sent} < @{ $task->{parts} };
	my $node = $task->{node};
	%$task = (
		%$task, %$answer{qw(status sqlstate message results)},
		ended => time,
		stopped => $node->{stops} != $session->{stops},
		leaving => $node->{gone} || $node->{owes} eq 'leave');
	delete $session->{task};
	delete($session->{wire})->close
	  if $answer->{status} ne 'ok' || $task->{settings} || exists $task->{lingers};
	return;
}

sub advance
{
	my ($self) = @_;
	for my $session (grep { $_->{task} } values %{ $self->{sessions} })
	{
		if ($session->{task}{awaited}) { collect($session) }
		elsif (!is_lingering($session->{task})) { send_part($session) }
	}
	return;
}

1;
