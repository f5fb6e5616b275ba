# Dumps, long readers and forgotten transactions: sessions that keep their locks while later steps
# go on.
#
# Anything may wait for one, so each ends by itself: when three more steps are over, or when a step
# has lasted for some seconds.  If somebody is waiting then who should not, it stays until that wait
# has ended or is judged (Waits.pm).  So a slow machine makes a history longer, and a wait that
# depends on the obstacle cannot slip through.
package Years::Obstacles;

use strict;
use warnings;
use Fcntl qw(O_NONBLOCK O_RDONLY);
use POSIX qw(WNOHANG mkfifo);
use Time::HiRes qw(time);
use Years::Clients;
use Years::Jobs;

our $SECONDS = 3;
my $STEPS = 3;
my $LONGEST_DELAY = 30;

my @READ = qw(audit event tally orders line item rate);

# What each kind of session does before it lingers.  A function gets the site and the node, and
# returns a task.
my %TASKS = (
	reader => sub {
		return {
			role => 'read',
			kind => 'reader',
			uses => \@READ,
			parts => [
				join('; ',
					'BEGIN ISOLATION LEVEL REPEATABLE READ',
					map { "SELECT count(*) FROM $_" } @READ),
				'COMMIT'
			]
		};
	},
	read => sub { $_[0]{application}->task($_[1], 'read_and_stock') },
	write => sub { $_[0]{application}->task($_[1], 'stock_and_read') },
	report => sub { Years::Jobs::task('report', $_[0]{jobs}->new_name, 0) },
	view => sub { Years::Jobs::task('view', $_[0]{jobs}->new_name, 0) },
	alter => sub {
		return {
			role => 'migration',
			kind => 'alter',
			version => 0,
			uses => ['item'],
			excludes_readers => { item => 1 },
			parts => [ 'BEGIN; ALTER TABLE item ADD draft text', 'ROLLBACK' ]
		};
	});

sub new { my ($class) = @_; return bless { open => [], made => 0 }, $class }
sub count { my ($self) = @_; return scalar @{ $self->{open} } }

# Waits.pm knows obstacles by this name.
sub new_client { my ($self) = @_; return 'obstacle ' . ++$self->{made} }

sub add
{
	my ($self, $site, %obstacle) = @_;
	push @{ $self->{open} }, { %obstacle, began => time, step => $site->{steps} };
	return;
}

# Opens a transaction, and waits so many seconds for it to come to rest.  Returns why it has failed,
# or nothing.
sub open_transaction
{
	my ($self, $site, $node, $kind, $seconds) = @_;
	my $make = $TASKS{$kind} // die "there is no transaction \"$kind\"\n";
	my $task = $make->($site, $node);
	$task->{lingers} = 1;
	$site->{clients}->begin($site, $node, $self->new_client, $task) or return 'no connection';
	$site->wait_for($seconds, sub { $task->{ended} || Years::Clients::is_lingering($task) });
	return "$task->{sqlstate} $task->{message}" if $task->{ended};
	return $self->add($site, task => $task);
}

# Starts pg_dump, which takes its locks and then waits for somebody to read its output.  As on one
# server, it can fail if a table is dropped at that moment.  Returns why it has, or nothing.
sub open_dump
{
	my ($self, $site, $node, $seconds) = @_;
	my $client = $self->new_client;
	my $fifo = "$site->{work}/$client";
	mkfifo($fifo, oct 600) or die "$fifo: $!\n";
	my $pid = fork // die "fork: $!\n";
	if (!$pid)
	{
		open STDERR, '>>', "$node->{log}.commands" or POSIX::_exit(127);
		exec("$site->{bin}/pg_dump", '-f', $fifo,
				"host=$site->{work}/s port=$node->{port} user=postgres dbname=torture "
			  . "application_name='$client'")
		  or POSIX::_exit(127);
	}
	my $failed;
	my $locked =
		"SELECT pid FROM pg_locks JOIN pg_stat_activity USING (pid) "
	  . "WHERE application_name = '$client' AND relation = 'ballast'::regclass";
	$site->wait_for($seconds,
		sub { ($failed = waitpid $pid, WNOHANG) || $site->value($node, $locked) });
	return $failed ? 'pg_dump has failed' : $self->add($site, pid => $pid, fifo => $fifo);
}

# Lets an obstacle finish its work, and returns whether it has.
sub let_go
{
	my ($obstacle) = @_;
	if (my $task = $obstacle->{task})
	{
		$task->{lingers} = 0;
		return $task->{ended};
	}
	$obstacle->{output}
	  or sysopen $obstacle->{output}, $obstacle->{fifo}, O_RDONLY | O_NONBLOCK
	  or die "$obstacle->{fifo}: $!\n";
	1 while sysread $obstacle->{output}, my $ignored, 1 << 20;
	return waitpid $obstacle->{pid}, WNOHANG;
}

sub is_due
{
	my ($obstacle, $site) = @_;
	my $now = time;
	return 0 if $now < $obstacle->{began} + $SECONDS;
	$obstacle->{due} //= $now
	  if $site->{steps} > $obstacle->{step} + $STEPS || $now > $site->{step_began} + $SECONDS;
	return $obstacle->{due}
	  && ($now > $obstacle->{due} + $LONGEST_DELAY
		|| !$site->{waits}->has_suspects($obstacle->{due}));
}

sub tend
{
	my ($self, $site) = @_;
	@{ $self->{open} } = grep { !(is_due($_, $site) && let_go($_)) } @{ $self->{open} };
	return;
}

# Ends the dumps of a history that has broken off.
sub finish
{
	my ($self) = @_;
	for my $pid (map { $_->{pid} // () } splice @{ $self->{open} })
	{
		kill 'KILL', $pid;
		waitpid $pid, 0;
	}
	return;
}

1;
