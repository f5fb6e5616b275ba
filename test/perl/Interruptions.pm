# For tests that interrupt a command which commits more than once, while two nodes write.
#
# A scene is a new table, for which T stands in all texts.  If it is partitioned, T_1 has the ids
# below 1000 and T_2 the others.  The scene remembers which rows one server would have.
#
#   my $s = Interruptions->new($g, partitioned => 1);
#   $s->interrupt('ALTER TABLE T DETACH PARTITION T_1 CONCURRENTLY',
#     waits => ['T'], by => 'cancel');
#   $s->write($_, 'T_1') for $g->nodes;
#   $s->run($a, 'ALTER TABLE T DETACH PARTITION T_1 FINALIZE');
#   $s->ends_ok('it is finished', tables => 'T T_1');
package Interruptions;

use strict;
use warnings;
use Converge;
use Test::More;

my $scenes = 0;
my %sessions;    # by node and purpose

# Options: partitioned, nested, keyless.  T has the index T_v.
sub new
{
	my ($class, $g, %with) = @_;
	my $self = bless { g => $g, name => sprintf('t%03d', ++$scenes), rows => {}, writes => 0 },
	  $class;
	my ($low, $high) = map { "FOR VALUES FROM ($_) TO ($_ + 1000)" } 0, 1000;
	my $sql = 'CREATE TABLE T (id int ' . ($with{keyless} ? '' : 'PRIMARY KEY') . ', v int)';
	$sql .= " PARTITION BY RANGE (id); CREATE TABLE T_2 PARTITION OF T $high;
		CREATE TABLE T_1 PARTITION OF T $low" if $with{partitioned};
	$sql .= " PARTITION BY RANGE (id); CREATE TABLE T_1a PARTITION OF T_1 $low" if $with{nested};
	$self->{rows}{$_} = $_ for 1 .. 60, 1001 .. 1060;
	$self->run(
		($g->nodes)[0],
		"BEGIN; $sql; CREATE INDEX T_v ON T (v);
		INSERT INTO T SELECT i + p, i + p FROM generate_series(1, 60) i, (VALUES (0), (1000)) p (p);
		COMMIT");
	$g->sync;
	return $self;
}

sub text { my ($self, $text) = @_; return $text =~ s/(?<![A-Za-z_])T(?![A-Za-z])/$self->{name}/gr }

# Runs statements as the owner, each by itself.
sub run
{
	my ($self, $node, @texts) = @_;
	$node->as_owner->sql($self->text($_)) for @texts;
	return;
}

# The statements that insert, update and delete a row with an id above "from".  The scene
# expects them to be run.
sub writes
{
	my ($self, $table, $from) = @_;
	my $n = ++$self->{writes};
	my ($new, $changed, $gone) = map { $from + $_ } 100 + $n, 2 * $n - 1, 2 * $n;
	my $rows = $self->{rows};
	@$rows{ $new, $changed } = ($new, -$changed);
	delete $rows->{$gone};
	return "INSERT INTO $table VALUES ($new, $new); UPDATE $table SET v = -id WHERE id = $changed;
		DELETE FROM $table WHERE id = $gone";
}

# Writes low ids through this table, unless it is undefined, and high ones through T.
sub write
{
	my ($self, $node, $table) = @_;
	return $self->run($node, $table ? $self->writes($table, 0) : (), $self->writes('T', 1000));
}

sub forget_low_ids
{
	my ($self) = @_;
	delete @{ $self->{rows} }{ grep { $_ < 1000 } keys %{ $self->{rows} } };
	return;
}

sub session
{
	my ($node, $purpose) = @_;
	return $sessions{ $node->name }{$purpose} //=
	  $node->server->background_psql($node->dbname, on_error_stop => 0, timeout => 3000);
}

# Call this before a node's server stops, and at the end of the test.
sub end_sessions
{
	$_->quit for map { values %$_ } values %sessions;
	%sessions = ();
	return;
}

# Begins a transaction that a command has to wait for: one with a snapshot, which writes to a table
# or, for "table IN mode", has that lock.  Returns its process id.
sub block
{
	my ($self, $node, $what) = @_;
	my $session = $self->{blocker} = session($node, 'blocker' . $self->{blockers}++ % 2);
	my ($table, $mode) = split / IN /, $what;
	$mode //= 'ROW EXCLUSIVE';
	return $session->query_safe(
		$self->text(
			"BEGIN ISOLATION LEVEL REPEATABLE READ; LOCK ONLY $table IN $mode MODE;
			SELECT FROM ONLY $table LIMIT 0; SELECT pg_backend_pid()")) =~ s/\s//gr;
}

sub release { my ($self) = @_; $self->{blocker}->query_safe('COMMIT'); return }

# Lets the command that "start" starts pass all of these waits on a node but the last, and returns
# the process that waits there.
sub lead_to_wait
{
	my ($self, $node, $waits, $start) = @_;
	my $waiter;
	for my $i (0 .. $#$waits)
	{
		my $before = $self->{blocker};
		my $blocker = $self->block($node, $waits->[$i]);
		$i == 0 ? $start->() : $before->query_safe('COMMIT');
		$waiter = "SELECT pid FROM pg_stat_activity WHERE $blocker = ANY (pg_blocking_pids(pid))
			AND backend_type ~ 'client|command runner'";
		$node->wait_for($waiter, qr/\d/);
	}
	return $node->sql($waiter);
}

# Runs a command on the first node, and interrupts it at the last of its "waits" (see block()).
#
# by: cancel or terminate; or a setting such as lock_timeout, which is for the first wait, and is
#     raised until the query "leaves" is true.
# on: the node on which it is interrupted, if that is not the first.
# meanwhile: called while it waits.
sub interrupt
{
	my ($self, $command, %opt) = @_;
	my ($first) = $self->{g}->nodes;
	my $node = $opt{on} // $first;
	my $user;
	if ($opt{by} =~ /timeout/)
	{
		$self->block($node, $opt{waits}[0]);
		for (my $ms = 200; $node->sql($self->text($opt{leaves})) ne 't'; $ms *= 2)
		{
			my (undef, undef, $error) =
			  $node->as_owner->try($self->text("SET $opt{by} = $ms;\n$command"));
			die "$command: no timeout: $error" if $error !~ /timeout/;
		}
		return $self->release;
	}
	my $pid = $self->lead_to_wait(
		$node,
		$opt{waits},
		sub {
			return $self->run($first, $command) if $node != $first;
			$user = $first->server->background_psql($first->dbname, on_error_stop => 0);
			$user->query_until(qr/begun/,
				$self->text("SET ROLE $Converge::owner;\n\\echo begun\n$command;\n"));
		});
	$opt{meanwhile}->() if $opt{meanwhile};
	$node->sql("SELECT pg_$opt{by}_backend($pid)");
	$node->wait_for(
		"SELECT count(*) FROM pg_stat_activity WHERE pid = $pid AND wait_event_type = 'Lock'
		AND pg_blocking_pids(pid) <> '{}' AND backend_type = 'client backend'", '0');
	$self->release;
	$node->wait_for("SELECT count(*) FROM pg_stat_activity WHERE pid = $pid AND state = 'active'",
		'0');
	$user->{run}->kill_kill if $user;
	return;
}

# Waits until all nodes have run all commands, and have all that this has caused.
sub settle
{
	my ($self) = @_;
	for (1 .. 2)
	{
		$self->{g}->sync;
		$_->wait_for('SELECT count(*) FROM converge.pending_commands', '0') for $self->{g}->nodes;
	}
	return $self->{g}->sync;
}

my $relations = q{FROM pg_class c WHERE relname ~ '^T'};
my $definitions = qq{SELECT relname, relispartition,
	ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 ORDER BY 1),
	ARRAY(SELECT tgname || tgenabled::text FROM pg_trigger WHERE tgrelid = c.oid ORDER BY 1),
	ARRAY(SELECT conname || pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = c.oid
		ORDER BY 1),
	(SELECT indisvalid || pg_get_indexdef(indexrelid) FROM pg_index WHERE indexrelid = c.oid)
	$relations ORDER BY 1};

# All nodes end with equal definitions, the rows of one server, and no finding; then T is dropped.
#
# tables: those that are no partitions, and hold the rows.  The low ids are in the last one.
# shows: a query that must be true.
# alike: false if the definitions are known to differ.
sub ends_ok
{
	my ($self, $what, %opt) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my @nodes = $self->{g}->nodes;
	my @tables = split ' ', $opt{tables} // 'T';
	my $rows = $self->{rows};
	$self->settle;
	if (@tables)
	{
		$self->write($_, (grep { $_ < 1000 } keys %$rows) ? $tables[-1] : undef) for @nodes;
		$self->settle;
	}
	my $all = join ' UNION ALL ', 'SELECT 0 id, 0 v', map { "SELECT id, v FROM $_" } @tables;
	my $state = $self->text(
		qq{SELECT string_agg(id || ':' || v, chr(10) ORDER BY id) FROM ($all) r;
		SELECT string_agg(relname, ' ' ORDER BY relname) $relations
			AND relkind IN ('r', 'p') AND NOT relispartition;
		SELECT 'shows ' || (} . ($opt{shows} // 'true') . qq{);
		SELECT 'invalid', indexrelid::regclass FROM pg_index WHERE NOT indisvalid;
		SELECT 'quarantined', "row" FROM converge.quarantined_rows;
		SELECT code, subject, finding FROM converge.diagnostics WHERE level <> 'ok'
			AND subject ~ 'command|table|row|index';
		} . (($opt{alike} // 1) ? $definitions : ''));
	my $want = join "\n",
	  join("\n", '0:0', map { "$_:$rows->{$_}" } @tables ? sort { $a <=> $b } keys %$rows : ()),
	  $self->text("@tables"), 'shows true',
	  ($opt{alike} // 1) ? $nodes[0]->sql($self->text($definitions)) || () : ();
	my @wrong = grep { !$_->happens($state, $want) } @nodes;
	ok(!@wrong, $self->text($what));
	diag $_->name . ': ' . Converge::first_difference($want, $_->sql($state)) for @wrong;
	$self->run($nodes[0], map { "DROP TABLE $_" } @tables);
	return;
}

1;
