# Makes a group old, and compares what ordinary steps cost before and afterwards.  The cost is the
# buffers and the rows that all nodes read from the extension's tables, so it does not depend on the
# machine.  The application rests meanwhile, and so does the comparison, which reads whole tables.
package Years::Age;

use strict;
use warnings;
use Years::Jobs;

my $MOST_TIMES = 10;
my $YOUNG_RUNS = 5;
my $RELOAD = 'SELECT pg_reload_conf()';

# A process reports what it has read at most once a second.
my $REPORT_SECONDS = 2.5;

my $READS = <<'SQL';
SELECT unnest(ARRAY[sum(pg_stat_get_blocks_fetched(oid)), sum(pg_stat_get_tuples_returned(oid))])
FROM pg_class WHERE relnamespace = 'converge'::regnamespace
SQL

my $SCHEMA = <<'SQL';
CREATE TABLE device (id int PRIMARY KEY, status text);
CREATE TABLE visit (page int PRIMARY KEY, hits int, likes converge.counter, note text);
CREATE TABLE badge (id int PRIMARY KEY, code int UNIQUE);
CREATE TABLE call (id int PRIMARY KEY, ticket int UNIQUE, seconds int);
INSERT INTO device SELECT generate_series(1, 200);
SQL

# Statements for the first node and, while the nodes are apart, for the second.  "i" has new ids.
my @STEPS = (
	[ upserts => ('INSERT INTO visit SELECT i, 1, 0 FROM i') x 2 ],
	[ counts => ('UPDATE visit SET likes = likes + 1 FROM i WHERE page = i') x 2 ],
	[ overwrites => map { "UPDATE visit SET note = '$_' FROM i WHERE page = i" } qw(a b) ],
	[
		deletes => q{UPDATE visit SET note = 'c' FROM i WHERE page = i},
		'DELETE FROM visit USING i WHERE page = i'
	],
	[
		restore =>
		  q{SELECT converge.restore('visit', jsonb_build_object('page', i)) FROM i WHERE i % 2 = 0}
	],
	[
		erase =>
		  q{SELECT converge.erase('visit', jsonb_build_object('page', i)) FROM i WHERE i % 2 = 1}
	],
	[ duplicates => map { "INSERT INTO badge SELECT $_, i FROM i" } qw(-i i) ],
	[ unite => q{SELECT converge.unite('badge', jsonb_build_object('id', i)) FROM i} ],
	[ calls => map { "INSERT INTO call SELECT $_, i, $_ FROM i" } qw(-i i) ],
	[ latest => q{SELECT converge.unite_latest('call', jsonb_build_object('id', i)) FROM i} ]);

sub new
{
	my ($class, $site, $patience) = @_;
	return bless { site => $site, patience => $patience, nodes => [ $site->with_tables ] }, $class;
}

sub on_all
{
	my ($self, $sql) = @_;
	$self->{site}->sql($_, $sql) for @{ $self->{nodes} };
	return;
}

# Returns the buffers and rows that were read so far, once the nodes are in sync.
sub reads
{
	my ($self) = @_;
	my ($site, @sums) = ($self->{site});
	for my $node (@{ $self->{nodes} })
	{
		$site->wait_for($self->{patience},
			sub { ($site->value($node, q{SELECT converge.wait_for_sync('15s')}) // '') eq 't' })
		  or die "$node->{name} does not get in sync\n";
	}
	$site->pause($REPORT_SECONDS);
	for my $node (@{ $self->{nodes} })
	{
		my @counts = $site->column($node, $READS);
		$sums[$_] += $counts[$_] for 0, 1;
	}
	return \@sums;
}

# Returns what was read since the last call, divided by a number.
sub cost
{
	my ($self, $times) = @_;
	my ($before, $now) = ($self->{reads} // [ 0, 0 ], $self->reads);
	$self->{reads} = $now;
	return [ map { ($now->[$_] - $before->[$_]) / $times } 0, 1 ];
}

# Runs a statement on the first node, or several on as many nodes that are apart.
sub run
{
	my ($self, @statements) = @_;
	$self->on_all('SELECT converge.peer_pause(name) FROM converge.stat_peers') if @statements > 1;
	$self->{site}->sql($self->{nodes}[$_], $statements[$_], user => 'app') for 0 .. $#statements;
	$self->on_all('SELECT converge.peer_resume(name) FROM converge.stat_peers') if @statements > 1;
	return;
}

# Runs each job so many times on the first node.
sub run_jobs
{
	my ($self, $runs) = @_;
	for my $run (map { $self->{runs}++ } 1 .. $runs)
	{
		# within one text, a large TRUNCATE would only pile up tombstones
		my @tasks = map { Years::Jobs::task($_, "old_$_", $run) }
		  grep { $_ ne 'purge' } Years::Jobs::kinds();
		$self->run(join '', map { join('; ', @{ $_->{parts} }) . '; BEGIN; COMMIT; ' } @tasks);
	}
	return;
}

# Returns the cost of each step, after the last node has missed so many runs of the jobs.
sub costs
{
	my ($self, $missed) = @_;
	my ($site, $away, %costs) = ($self->{site}, $self->{nodes}[-1]);
	my $ids = sprintf 'WITH i (i) AS (SELECT %d + generate_series(1, 100))',
	  100 * $self->{rounds}++;
	$self->cost(1);
	$site->stop($away, 'fast');
	$self->run_jobs($missed);
	$site->start($away);
	$costs{'a missed run'} = $self->cost($missed);
	$self->run_jobs($YOUNG_RUNS);
	$costs{'a run'} = $self->cost($YOUNG_RUNS);

	for my $step (@STEPS)
	{
		my ($name, @statements) = @$step;
		$self->run(map { "$ids $_" } @statements);
		$costs{$name} = $self->cost(1);
	}
	return \%costs;
}

# Fills the conflicts and losses with copies of a hot column's, until the steps just fit.
sub fill_records
{
	my ($self) = @_;
	$self->run(map { "UPDATE device SET status = '$_'" } qw(idle busy));
	$self->cost(1);
	$self->on_all(
		"INSERT INTO converge.$_ OVERRIDING USER VALUE SELECT l.* FROM converge.$_ l,
			generate_series(1, current_setting('converge.conflict_limit')::int / 210)
		WHERE relid = 'device'::regclass; ANALYZE converge.$_") for qw(conflict_log loss_log);
	return;
}

# Makes the group old, prints the costs, and returns a line for each that has grown too much.
sub compare
{
	my ($self, $runs) = @_;
	my @wrong;
	$self->on_all($_) for 'ALTER SYSTEM SET converge.compare_interval = 0', $RELOAD;
	$self->run($SCHEMA);
	my $young = $self->costs($YOUNG_RUNS);
	$self->fill_records;
	my $old = $self->costs($runs);
	$self->on_all($_) for 'ALTER SYSTEM RESET converge.compare_interval', $RELOAD;

	for my $name (sort keys %$young)
	{
		my $line = sprintf '%s: %d buffers and %d rows when young, %d and %d when old', $name,
		  map { @{ $_->{$name} } } $young, $old;
		print "# $line\n";
		push @wrong, $line if grep { $old->{$name}[$_] >= $MOST_TIMES * $young->{$name}[$_] } 0, 1;
	}
	return @wrong;
}

1;
