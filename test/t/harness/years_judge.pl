# The judges of waits and errors in "make years" convict what they should, and nothing else.  They
# run here without servers, on samples that are made up.
use strict;
use warnings;
use lib "$ENV{TESTDIR}/test/years";
use Test::More;
use Years::Errors;
use Years::Migrations;
use Years::Waits;

my %node;

sub process
{
	my ($pid, $client, $wait, %more) = @_;
	my ($type, $event) = split m{/}, $wait;
	return {
		pid => $pid,
		client => $client,
		type => 'client backend',
		began => 1,
		wait_type => $type // '',
		wait => $event // '',
		blockers => [],
		holds => {},
		%more
	};
}

sub task
{
	my ($role, $name, $uses, %more) = @_;
	return {
		role => $role,
		kind => $role,
		client => $role,
		node => $node{$name},
		uses => $uses,
		began => 100,
		connected => 50,
		awaited => 100,
		sent => 1,
		status => 'lost',
		owns => 'job001',
		%more
	};
}

sub migration
{
	my ($name, %more) = @_;
	return task('migration', 'n1', [], %{ Years::Migrations::task($name, 1) }, %more);
}

my @COMMITTED = (status => 'ok', awaited => undef, ended => 100);
my $HELD = process(1, 'write', 'Extension/ConvergeMigration');

sub reader
{
	my (@tables) = @_;
	return process(2, 'obstacle 1', 'Client/ClientRead',
		holds => { map { $_ => ['AccessShareLock'] } @tables });
}
sub worker { my ($wait) = @_; return process(3, '', $wait, type => 'pg_converge receiver') }

sub behind_worker
{
	my ($event, %more) = @_;
	return process(1, 'write', "Lock/$event", blockers => [3], %more);
}
sub write_to { my (@tables) = @_; return task('write', 'n2', \@tables) }

sub new_group
{
	%node = map { $_ => { name => $_, up => 1, owes => '', started_at => 0 } } qw(n1 n2 n3);
	return;
}

# Shows the judge the same processes for 30 rounds, and expects this check to fail, or none.
# A case has tasks, the processes of n1 to n3, and perhaps rounds, version, disturbed_at and a
# function "each" round.
sub verdict_is
{
	my ($check, $name, %case) = @_;
	my $waits = Years::Waits->new;
	my $id;
	$_->{id} = ++$id for @{ $case{tasks} };
	my %samples = map {
		$_ => {
			version => $case{version} // 0,
			processes => { map { $_->{pid} => $_ } @{ $case{$_} // [] } }
		}
	  }
	  grep { !$node{$_}{frozen} } keys %node;
	for my $round (1 .. $case{rounds} // 30)
	{
		$case{each}->($round) if $case{each};
		$waits->judge(
			at => 100 + $round / 4,
			samples => \%samples,
			nodes => [ values %node ],
			disturbed_at => $case{disturbed_at} // 0,
			tasks => $case{tasks});
	}
	is(join(' ', grep { $waits->findings($_) } qw(waits attempts jobs migrations)),
		$check, ($check ? 'convicted: ' : 'excused: ') . $name);
	return new_group();
}

new_group();

# --- writes -------------------------------------------------------------------------------

verdict_is(
	'waits', 'a write is held without a migration',
	tasks => [ write_to('item') ],
	n2 => [$HELD],
	rounds => 2);
verdict_is(
	'waits', 'a write is held for a migration of another table',
	tasks => [ write_to('item'), migration('add_index') ],
	n2 => [$HELD]);
verdict_is(
	'waits', 'a write is held by the lock of a worker',
	tasks => [ write_to('item') ],
	n2 => [ behind_worker('relation', wants => 'item'), worker('') ]);
verdict_is(
	'', 'a write waits for a migration of its table',
	tasks => [ write_to('item'), migration('add_column') ],
	n2 => [$HELD]);
verdict_is(
	'', 'a write waits until a migration is applied',
	tasks => [ write_to('item'), migration('add_column', @COMMITTED) ],
	n2 => [$HELD]);
verdict_is(
	'', 'a write waits a moment longer than a migration',
	tasks => [ write_to('item'), migration('add_column', @COMMITTED) ],
	n2 => [$HELD],
	version => 1,
	rounds => 5);
verdict_is(
	'waits', 'a write waits long after a migration',
	tasks => [ write_to('item'), migration('add_column', @COMMITTED) ],
	n2 => [$HELD],
	version => 1);
verdict_is(
	'waits', 'a write waits for a migration that has given up',
	tasks => [ write_to('item'), migration('add_column', @COMMITTED, status => 'error') ],
	n2 => [$HELD]);

$node{n1}{frozen} = 1;
verdict_is(
	'', 'a write waits until a silent node is noticed',
	tasks => [ write_to('item'), migration('add_column') ],
	n2 => [$HELD],
	disturbed_at => 100);
$node{n1}{frozen} = 1;
verdict_is(
	'waits', 'a write waits long after a node has fallen silent',
	tasks => [ write_to('item'), migration('add_column') ],
	n2 => [$HELD],
	disturbed_at => 100,
	rounds => 60);

for (
	[ 'waits', 'start', 85 ],
	[ 'waits', 'switchover', 85 ],
	[ '', 'restore', 85 ],
	[ 'waits', 'restore', 65 ])
{
	my ($check, $event, $started_at) = @$_;
	@{ $node{n2} }{qw(restored has_lost started_at)} =
	  ($event ne 'start', $event eq 'restore', $started_at);
	verdict_is(
		$check,
		sprintf('a write waits %d s after a %s', 100 - $started_at, $event),
		tasks => [ write_to('item') ],
		n2 => [ process(1, 'write', 'Extension/ConvergeAttach') ]);
}

for ([ '', 99 ], [ 'waits', 89 ])
{
	my ($check, $awaited) = @$_;
	verdict_is(
		$check,
		sprintf('a steady client has waited for %d s during an outage', 100 - $awaited),
		tasks => [ task('steady', 'n2', [], awaited => $awaited) ],
		n2 => [ process(1, 'steady', 'Extension/ConvergeMigration') ],
		disturbed_at => 100,
		rounds => 8);
}

verdict_is(
	'', 'a write waits for a row that is being applied',
	tasks => [ write_to('tally') ],
	n2 => [ behind_worker('transactionid'), worker('') ]);
verdict_is(
	'waits', 'a write waits for a worker that sleeps',
	tasks => [ write_to('tally') ],
	n2 => [ behind_worker('transactionid'), worker('Extension/ConvergeReceiverMain') ]);

# --- a migration that only waits ----------------------------------------------------------

verdict_is(
	'attempts', 'writers stand still beside a reader',
	tasks => [ write_to('item'), migration('add_column', @COMMITTED) ],
	n2 => [ $HELD, reader('item') ]);
verdict_is(
	'attempts', 'writers stand still for a reader on a third node',
	tasks => [ write_to('item'), migration('add_column') ],
	n2 => [$HELD],
	n3 => [ reader('item') ]);
my $write = write_to('item');
verdict_is(
	'', 'short attempts let writers commit',
	tasks => [ $write, migration('add_column') ],
	n2 => [$HELD],
	n3 => [ reader('item') ],
	each => sub { $write->{sent}++ if $_[0] % 4 == 0 });
verdict_is(
	'', 'a reader is not in the way of an index',
	tasks => [ write_to('orders'), migration('add_index') ],
	n2 => [$HELD],
	n3 => [ reader('orders') ]);
verdict_is(
	'', 'a table that a waiting migration has locked before stays locked',
	tasks => [ write_to('line'), migration('two_tables') ],
	n2 => [$HELD],
	n3 => [ reader('orders') ]);
$node{n3}{cut} = 'all';
verdict_is(
	'', 'a migration goes on without the reader of a node that is cut off',
	tasks => [ write_to('item'), migration('add_column') ],
	n2 => [$HELD],
	n3 => [ reader('item') ]);

# --- commands -----------------------------------------------------------------------------

my ($JOB, $TOOL) = map { process(1, $_, 'Extension/Extension') } qw(job migration);
my $VACUUM = process(
	4, '', 'Timeout/VacuumDelay',
	type => 'autovacuum worker',
	holds => { item => ['ShareUpdateExclusiveLock'] });
verdict_is(
	'jobs', 'a job waits beside an unrelated transaction',
	tasks => [ task('job', 'n2', []) ],
	n2 => [$JOB],
	n1 => [ reader('job002') ]);
verdict_is(
	'', 'a job waits for a dump of its table',
	tasks => [ task('job', 'n2', []) ],
	n2 => [$JOB],
	n1 => [ reader('job001_7') ]);
verdict_is(
	'', 'a job waits for a migration of a table that it reads',
	tasks => [ task('job', 'n2', ['item']), migration('add_column') ],
	n2 => [$JOB],
	n1 => [ reader('item') ]);
verdict_is(
	'', 'a migration waits for a reader',
	tasks => [ migration('add_column') ],
	n1 => [$TOOL],
	n2 => [ reader('item') ]);
verdict_is(
	'migrations', 'a migration waits beyond its lock_timeout',
	tasks => [ migration('add_column', lock_timeout => '1s') ],
	n1 => [$TOOL],
	n2 => [ reader('item') ]);
verdict_is(
	'migrations', 'a migration waits for a reader of another table',
	tasks => [ migration('add_column') ],
	n1 => [$TOOL],
	n2 => [ reader('orders') ]);
verdict_is(
	'migrations', 'a migration waits for autovacuum',
	tasks => [ migration('add_column') ],
	n1 => [$TOOL],
	n2 => [$VACUUM]);

# --- errors -------------------------------------------------------------------------------

sub failed
{
	my ($task, $error, %more) = @_;
	my ($sqlstate, $message) = split ' ', $error, 2;
	return {
		%$task,
		status => 'error',
		ended => 101,
		sqlstate => $sqlstate,
		message => $message // '',
		%more
	};
}

my $order = write_to(qw(orders line));
my $stale = failed(
	write_to('item'),
	'0A000 cached plan must not change result type',
	selects_all_of => 'item');
my $leaves = '55000 cannot write on node "n2" because it is leaving its group';
for (
	[ 1, '40001, even beside a migration', failed($order, '40001'), migration('two_tables') ],
	[
		0, 'a deadlock with a migration that locks in another order',
		failed($order, '40P01'), migration('two_tables')
	],
	[
		1, 'a deadlock with a migration of one table',
		failed($order, '40P01'), migration('add_index')
	],
	[
		1,
		'a deadlock after the migration',
		failed($order, '40P01'),
		migration('two_tables', @COMMITTED, over => { n2 => 90 })
	],
	[
		0, 'a prepared statement whose table has got a column',
		$stale, migration('add_column', @COMMITTED, over => { n2 => 90 })
	],
	[
		1, 'a stale plan that was prepared after the migration',
		$stale, migration('add_column', @COMMITTED, over => { n2 => 40 })
	],
	[ 0, 'the refusal of a node that leaves', failed($order, $leaves, leaving => 1) ],
	[ 1, 'the refusal of a node that stays', failed($order, $leaves) ],
	[
		0,
		'a connection that ends with its server',
		failed($order, '57P01', status => 'lost', stopped => 1)
	],
	[
		1,
		'a connection that is ended on a running server',
		failed($order, '57P01', status => 'lost')
	],
	[ 1, '40001 in a job', failed(task('job', 'n2', []), '40001') ],
	[ 1, '40001 in the only migration', failed(migration('add_column'), '40001') ],
	[
		0,
		'40001 in the second of two migrations',
		failed(migration('add_column'), '40001'),
		migration('add_column', @COMMITTED, node => $node{n2})
	],
	[ 0, 'a lock timeout', failed(migration('add_column', lock_timeout => '1s'), '55P03') ],
	[
		1,
		'a statement timeout long after the lock timeout',
		failed(migration('add_column', lock_timeout => '1s'), '57014', ended => 113)
	],
	[ 1, 'a lock timeout that nobody has set', failed(migration('add_column'), '55P03') ])
{
	my ($wrong, $name, @tasks) = @$_;
	is(scalar Years::Errors::unexpected(@tasks),
		$wrong, ($wrong ? 'convicted: ' : 'excused: ') . $name);
}

done_testing();
