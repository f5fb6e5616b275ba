# Asks all nodes, four times a second, who waits for whom.  It reads only what PostgreSQL itself
# shows, and the migration tool's table.  The next round begins when all nodes have answered, so
# rounds are rarer on a busy machine.
#
# A node's sample has its "version", and its "processes" by pid.  Each of those has:
#	client, type         application_name and backend_type
#	began                when its transaction did
#	wait_type, wait      its wait event, or ''
#	blockers             the pids of pg_blocking_pids()
#	holds                for each table, the modes of its locks; a partition counts as its root
#	wants                the table for whose lock it waits
package Years::Samples;

use strict;
use warnings;
use List::Util qw(any);
use Time::HiRes qw(time);

my $INTERVAL = 0.25;

# pg_partition_root() would lock the relation, which pg_inherits does not.
my $PREPARE = <<'SQL';
PREPARE processes AS
SELECT pid, application_name, coalesce(backend_type, ''), extract(epoch FROM xact_start),
	coalesce(wait_event_type, ''), coalesce(wait_event, ''),
	CASE WHEN wait_event_type = 'Lock' THEN array_to_string(pg_blocking_pids(pid), ' ') ELSE '' END
FROM pg_stat_activity WHERE datname = current_database();
PREPARE locks AS
SELECT pid, coalesce(inhparent, relation)::regclass, mode, granted FROM pg_locks
	LEFT JOIN pg_inherits ON inhrelid = relation
WHERE locktype = 'relation' AND pid <> pg_backend_pid() AND database =
	(SELECT oid FROM pg_database WHERE datname = current_database());
SQL
my $SAMPLE =
  'EXECUTE processes; EXECUTE locks; SELECT coalesce(max(version), 0) FROM schema_migrations';

sub new { my ($class) = @_; return bless { sessions => {}, asked => [], asked_at => 0 }, $class }

sub parse
{
	my ($activity, $locks, $version) = @_;
	my %processes;
	for my $row (@$activity)
	{
		my %process = (holds => {});
		@process{qw(pid client type began wait_type wait blockers)} = @$row;
		$process{blockers} = [ split ' ', $process{blockers} ];
		$processes{ $process{pid} } = \%process;
	}
	for my $row (@$locks)
	{
		my ($pid, $table, $mode, $granted) = @$row;
		my $process = $processes{$pid} or next;
		$granted eq 't' ? push @{ $process->{holds}{$table} }, $mode : ($process->{wants} = $table);
	}
	return { version => $version->[0][0], processes => \%processes };
}

sub ask
{
	my ($self, $site) = @_;
	$self->{asked_at} = time;
	for my $node ($site->writable)
	{
		my $session = \$self->{sessions}{ $node->{name} };
		my $prepare = $$session ? '' : $PREPARE;
		$$session //= $site->connect(
			$node,
			application_name => 'samples',
			settings => { lock_timeout => '1s' }) // next;
		push @{ $self->{asked} },
		  { node => $node, session => $$session->start($prepare . $SAMPLE) };
	}
	return;
}

# Returns when the last round was begun, and its samples by node, once it is complete.  Otherwise it
# returns nothing, and begins a round if one is due.
sub poll
{
	my ($self, $site) = @_;
	if (!@{ $self->{asked} })
	{
		$self->ask($site) if time >= $self->{asked_at} + $INTERVAL;
		return;
	}
	$_->{answer} //= $_->{session}->poll for @{ $self->{asked} };
	return if any { !$_->{answer} && !$_->{node}{frozen} } @{ $self->{asked} };
	my %samples;
	for my $asked (splice @{ $self->{asked} })
	{
		my ($name, $answer) = ($asked->{node}{name}, $asked->{answer});
		if ($answer && $answer->{status} eq 'ok')
		{
			$samples{$name} = parse(@{ $answer->{results} });
		}
		else { delete $self->{sessions}{$name} }
	}
	return $self->{asked_at}, \%samples;
}

1;
