# Runs the clients of test/apps/one_server on a group, and judges their record.
#
#   my $run = OneServer->start($g, $options);     # more of the connection string
#   $run->await_commits($node);
#   $run->finish;
#   is_deeply($run->faults, {});                  # what one server with restarts could not do
#   is_deeply([ $run->unrecorded ], []);          # confirmed writes that are gone without a record
package OneServer;

use strict;
use warnings;
use Converge;
use IPC::Run ();
use JSON::PP;
use List::Util qw(max);
use PostgreSQL::Test::Utils;
use Time::HiRes qw(clock_gettime CLOCK_MONOTONIC);

my $APP = "$ENV{TESTDIR}/test/apps/one_server";
my @TABLES = qw(mark job person counter account transfer);
my $MONEY = 500;
my ($runs, @running) = (0);

END
{
	local $? = $?;
	$_->kill_kill(grace => 1) for @running;
}

sub now { return clock_gettime(CLOCK_MONOTONIC) }

# Creates the tables in a new schema, and starts two clients at each node.  A client has one
# connection string, which lists its own node first.
sub start
{
	my ($class, $g, $options) = @_;
	my $self = bless { g => $g, schema => 'run' . ++$runs }, $class;
	my ($dir, @nodes) = (PostgreSQL::Test::Utils::tempdir(), $g->nodes);
	$g->migrate("CREATE SCHEMA $self->{schema}; SET search_path = $self->{schema};\n"
		  . slurp_file("$APP/schema.sql"));
	$g->sync;
	for my $number (1 .. 2 * @nodes)
	{
		my $conninfo = sprintf 'host=%s port=%s dbname=%s user=%s target_session_attrs=read-write',
		  join(',', map { $_->server->host } @nodes), join(',', map { $_->server->port } @nodes),
		  $nodes[0]->dbname, $Converge::owner;
		local $ENV{PGOPTIONS} = "-c search_path=$self->{schema} " . ($options // '');
		push @{ $self->{files} }, "$dir/$number";
		push @running,
		  IPC::Run::start([ $^X, "$APP/client.pl", $conninfo, "c$number", int rand 1e9 ],
			'<', \undef, '>', "$dir/$number");
		push @nodes, shift @nodes;
	}
	return $self;
}

# Runs a query on the tables of this run, and returns its lines.
sub lines
{
	my ($self, $node, $sql) = @_;
	return split /\n/, $node->sql("SET search_path = $self->{schema}; $sql");
}

# Waits until the clients have made so many more commits on a node.
sub await_commits
{
	my ($self, $node, $more) = @_;
	my $count = "SELECT count(*) FROM $self->{schema}.mark WHERE node = '${\ $node->name }'";
	my $goal = $node->sql($count) + ($more // 10);
	return $node->wait_for("SELECT ($count) >= $goal");
}

# Stops the clients, waits until the nodes have converged, and reads the record.  An operation is
# "confirmed" if its client has seen no error, and "committed" if its mark is in the database.
sub finish
{
	my ($self) = @_;
	$_->signal('TERM') for @running;
	$_->finish for splice @running;
	$self->{g}->wait_converged(map { "$self->{schema}.$_" } @TABLES);
	($self->{node}) = $self->{g}->nodes;
	my %marks = map { $_ => 1 } $self->lines($self->{node}, 'SELECT token FROM mark');
	my @ops = map { decode_json($_) } map { split /\n/, slurp_file($_) } @{ $self->{files} };
	$_->{committed} = $marks{ $_->{token} } for @ops;
	$self->{ops} = [ sort { $a->{began} <=> $b->{began} } @ops ];
	return;
}

# Returns the confirmed operations of a kind, or all, in the order in which they began.
sub confirmed
{
	my ($self, $kind) = @_;
	return grep { !$_->{error} && (!$kind || $_->{kind} eq $kind) } @{ $self->{ops} };
}

# Returns the operations that have seen less than an earlier one had left behind when they began.
sub out_of_order
{
	my ($seen, $left, @ops) = @_;
	my ($least, @ended) = (0, sort { $a->{ended} <=> $b->{ended} } @ops);
	return grep {
		my $op = $_;
		$least = max($least, $left->(shift @ended)) while $ended[0]{ended} < $op->{began};
		$op->{$seen} < $least;
	} @ops;
}

sub stale_counter
{
	my (@ops) = @_;
	return out_of_order('value', sub { $_[0]{value} + ($_[0]{writers} ? 1 : 0) }, @ops);
}

# A client has held the lock at least from its grant until it sent a commit that succeeded.
sub overlapping_locks
{
	my (@ops) = @_;
	@ops = sort { $a->{locked} <=> $b->{locked} } @ops;
	return map { $ops[$_]{locked} < $ops[ $_ - 1 ]{committing} ? $ops[$_] : () } 1 .. $#ops;
}

sub taken_twice
{
	my (@ops) = @_;
	my %times;
	return grep { $_->{id} && $times{ $_->{id} }++ } @ops;
}

# The errors of a server that restarts: it ends sessions, or the connection is lost.
sub is_restart { my ($error) = @_; return $error =~ /^(57P0[1-3]|08\w{3}) / }

# Checks of the tables: each query returns a line for each fault.
my %QUERIES = (
	'a value was replaced twice' =>
	  'SELECT w FROM mark, unnest(replaces) w GROUP BY w HAVING count(*) > 1',
	'a balance is not what the transfers leave' => q{SELECT a FROM account a WHERE balance < 0
		OR balance - 100 <> (
			SELECT coalesce(sum(CASE id WHEN target THEN amount ELSE -amount END), 0)
			FROM transfer WHERE id IN (source, target))});

# Returns what one server with restarts could not have done, as a hash with an example of each kind.
sub faults
{
	my ($self) = @_;
	my %id_of = map { split /\|/ } $self->lines($self->{node}, 'SELECT name, id FROM person');
	my @failed = grep { $_->{error} } @{ $self->{ops} };
	my %found = (
		'a job was taken twice' => [ taken_twice($self->confirmed('claim')) ],
		'an id has gone back' =>
		  [ out_of_order('id', sub { $_[0]{id} + 1 }, $self->confirmed('enqueue')) ],
		'two clients held the lock' => [ overlapping_locks($self->confirmed('count_under_lock')) ],
		'a read was stale' =>
		  [ map { stale_counter($self->confirmed($_)) } qw(count_under_lock compare_and_set) ],
		'a name had two ids' =>
		  [ grep { $_->{id} != ($id_of{ $_->{name} } // 0) } $self->confirmed('get_or_create') ],
		'money was missing' => [ grep { $_->{total} != $MONEY } $self->confirmed('transfer') ],
		'an error was not that of a restart' => [ grep { !is_restart($_->{error}) } @failed ],
		'a commit was not asked for' => [ grep { $_->{committed} && !$_->{committing} } @failed ],
		'a confirmed write is gone' => [ $self->gone ],
		'the nodes had a conflict' => [ $self->records ],
		map { $_ => [ $self->lines($self->{node}, $QUERIES{$_}) ] } keys %QUERIES);
	return { map { @{ $found{$_} } ? ($_ => $found{$_}[0]) : () } keys %found };
}

# Returns the confirmed writes that are gone, although no client has seen and replaced them.
sub gone
{
	my ($self) = @_;
	my %known = map { $_ => 1 } $self->lines(
		$self->{node},
		join ' UNION ALL ',
		'SELECT unnest(replaces) FROM mark',
		map { "SELECT writer FROM $_" } qw(job person counter account));
	my @commits = grep { $_->{committing} } $self->confirmed;
	return (map { "the mark of $_->{token}" } grep { !$_->{committed} } @commits),
	  grep { !$known{$_} } map { @{ $_->{writers} // [] } } @commits;
}

# Returns what the nodes have recorded of conflicts in the tables of this run.
sub records
{
	my ($self) = @_;
	my $ours = 'pg_table_is_visible("table"::regclass)';
	my $query = join ' UNION ALL ', "SELECT 'conflict' FROM converge.conflicts WHERE $ours",
	  "SELECT lost::text FROM converge.losses WHERE $ours",
	  "SELECT \"row\"::text FROM converge.quarantined_rows WHERE $ours";
	return map { $self->lines($_, $query) } $self->{g}->nodes;
}

# Returns those of gone() that no node shows among its losses or quarantined rows.
sub unrecorded
{
	my ($self) = @_;
	my %recorded = map { $_ => 1 } map { m{\b(c\d+\.\d+(?:/\d)?)}g } $self->records;
	return grep { !$recorded{$_} } $self->gone;
}

# Returns the nodes that have confirmed commits between two times, in the order of their turns.  A
# node has had another turn if a commit began there after one on a different node had ended.
sub turns
{
	my ($self, $from, $until) = @_;
	my @ops = sort { $a->{committing} <=> $b->{committing} }
	  grep { $_->{committing} && $_->{committing} > $from && $_->{ended} < $until }
	  $self->confirmed;
	my ($first, @turns);
	for my $op (@ops)
	{
		next if $first && ($op->{node} eq $first->{node} || $op->{committing} < $first->{ended});
		push @turns, ($first = $op)->{node};
	}
	return @turns;
}

1;
