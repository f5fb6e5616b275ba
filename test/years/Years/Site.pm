# The laboratory of torture, with a group whose nodes come and go, and in which life goes on:
# whenever anybody waits, the application and its jobs work, waits are judged, and calls that have
# failed are made again.
#
# Besides what Torture::Lab keeps, a node has:
#	up        its server runs
#	frozen    the processes of its server, while they are stopped by a signal; thawed_at
#	cut       "all" or "some" of its lines are; paused: its links are
#	stops, started_at     how often its server has been stopped, and when it was last started
#	gone      it has left, or is lost for good
#	kind      full, witness, inbound or branch; the last two have an office
#	owns      the values of a branch; full: it has yet to become one
#	owes      the call that it has yet to finish: join or leave
#	restored  it has been restored or promoted; has_lost: it has lost something by that
#	drafted   a witness has joined while it was leaving, so it may be told to choose other voters
#	member    through which it joins
#	listed    the nodes in its converge.peers, if the group is set up by converge.auto_join
package Years::Site;

use strict;
use warnings;
use parent 'Torture::Lab';
use Time::HiRes qw(time);
use Years::Application;
use Years::Branch;
use Years::Clients;
use Years::Jobs;
use Years::Leader;
use Years::Obstacles;
use Years::Samples;
use Years::Steady;
use Years::Waits;

my $CONF = <<'CONF';
fsync = off
shared_buffers = 16MB
max_worker_processes = 32
autovacuum = off
autovacuum_naptime = 1s
jit = off
statement_timeout = 0
lock_timeout = 0
converge.compare_interval = '5s'
converge.connect_timeout = '10s'
converge.pack_states_after = 0
CONF

# new(work, templates, bin, proxy, application)
sub new
{
	my ($class, %opt) = @_;
	return $class->SUPER::new(
		%opt,
		nodes => 0,
		shim => '',
		conf => $CONF,
		steps => 0,
		step_began => time,
		disturbed_at => 0,
		map { lc($_) => "Years::$_"->new } qw(Clients Jobs Obstacles Samples Waits));
}

sub present
{
	my ($self) = @_;
	return grep { !$_->{gone} } $self->nodes;
}

sub members
{
	my ($self) = @_;
	return grep { $_->{owes} ne 'join' } $self->present;
}

sub with_tables
{
	my ($self) = @_;
	return grep { $_->{kind} !~ /witness|branch/ } $self->members;
}

sub writable
{
	my ($self) = @_;
	return grep { $_->{up} && !$_->{frozen} } $self->with_tables;
}

# While the application pauses for an import, the steady clients go on.
sub is_idle
{
	my ($self) = @_;
	my @running = grep { !$self->{imports} || $_->{role} ne 'steady' } $self->{clients}->running;
	return !@running && !$self->{obstacles}->count;
}

# An outage begins or ends, which the nodes have yet to notice.
sub disturb { my ($self) = @_; $self->{disturbed_at} = time; return }

sub connect
{
	my ($self, $node, %opt) = @_;
	return $node->{frozen} ? undef : $self->SUPER::connect($node, %opt);
}

# Returns the answer to statements on a connection of their own, or undef if there is none in so
# many seconds.  They may have to wait for an open transaction, so those go on meanwhile.
sub answer
{
	my ($self, $node, $sql, $seconds, %opt) = @_;
	my $session = $self->connect($node, %opt) or return;
	my ($began, $answer) = (time);
	$session->start($sql);
	until (($answer = $session->poll) || time > $began + $seconds)
	{
		my $slow = time > $began + 0.5;
		$self->carry_on if $slow;
		$self->SUPER::pause($slow ? 0.05 : 0.003);
	}
	$session->close;
	return $answer;
}

sub sql
{
	my ($self, $node, $sql, %opt) = @_;
	my $answer = $self->answer($node, $sql, 60, %opt) // die "$node->{name}: no answer\n$sql\n";
	return $answer->{status} eq 'ok'
	  ? $answer
	  : die "$node->{name}: $answer->{sqlstate} $answer->{message}\n$sql\n";
}

sub value
{
	my ($self, $node, $sql, %opt) = @_;
	my $answer = $self->answer($node, $sql, 20, %opt);
	return $answer && $answer->{status} eq 'ok' ? ($answer->{results}[-1] // [])->[0][0] : undef;
}

sub column
{
	my ($self, $node, $sql) = @_;
	return map { $_->[0] // '' } @{ $self->sql($node, $sql)->{results}[-1] };
}

# The n-th server of a history is a copy of the n-th of the first history that had one.
sub install
{
	my ($self, $node) = @_;
	my $template = "$self->{templates}/" . ++$self->{installed};
	if (!-d $template)
	{
		$self->SUPER::install($node);
		$self->stop($node, 'fast');
		rename $node->{data}, $template or die "$template: $!\n";
	}
	$self->run_root('cp', '-a', $template, $node->{data});
	$self->configure($node);
	return $self->first_start($node);
}

# Write the settings of converge.auto_join, if the node has any, and have them take effect.
sub configure
{
	my ($self, $node) = @_;
	return if !$node->{listed};
	my %roles = (inbound => 'courier', branch => 'till');
	my $role = $roles{ $node->{kind} };
	my $word = sub { $_[0] == $node || $_[0]{full} ? 'inbound' : $_[0]{kind} };
	my $peers = join ', ', map {
		"$_->{name}="
		  . ($_->{office} ? $word->($_) . " user=$roles{ $_->{kind} }" : $self->conninfo($_, $role))
	} @{ $node->{listed} };
	my $options = $node->{kind} eq 'witness' ? 'witness' : $node->{member} ? 'join_only' : '';
	open my $conf, '>>', "$node->{data}/postgresql.conf" or die "$node->{data}: $!\n";
	print $conf "converge.node_name = '$node->{name}'\nconverge.peers = '$peers'\n",
	  "converge.auto_join = on\nconverge.auto_join_options = '$options'\n";
	close $conf or die "$node->{data}: $!\n";
	$self->sql($node, 'SELECT pg_reload_conf()') if $node->{up};
	return;
}

# The query for whether converge.auto_join has done its work on a node.
sub has_joined
{
	my ($self, $node) = @_;
	return qq{SELECT EXISTS (SELECT FROM converge.nodes WHERE is_local AND state = 'active'
			AND node_name = '$node->{name}' AND (voter OR NOT witness))
		AND NOT EXISTS (SELECT FROM pg_stat_activity WHERE backend_type = 'pg_converge setup')};
}

sub start
{
	my ($self, $node) = @_;
	return 1 if $node->{up};
	$self->SUPER::start($node) or die "$node->{name} does not start\n" . $self->tail($node->{log});
	$node->{stops} //= 0;
	$node->{started_at} = time;
	$self->disturb;
	return $node->{up} = 1;
}

sub stop
{
	my ($self, $node, $mode) = @_;
	return if !delete $node->{up};
	$node->{stops}++;
	$self->thaw($node);
	$self->disturb;
	$self->SUPER::stop($node, $mode)
	  or die "$node->{name} does not stop\n" . $self->tail($node->{log});
	return;
}

# The postmaster comes first, so that it starts no more processes.
sub freeze
{
	my ($self, $node) = @_;
	my $postmaster = $self->postmaster($node) or die "$node->{name} has no postmaster\n";
	$node->{frozen} = [$postmaster];
	kill 'STOP', $postmaster;
	$self->SUPER::pause(0.01) until (($self->stat_of($postmaster))[0] // 'Z') =~ /[TZ]/;
	push @{ $node->{frozen} }, $self->children($postmaster);
	kill 'STOP', @{ $node->{frozen} };
	return $self->disturb;
}

sub thaw
{
	my ($self, $node) = @_;
	kill 'CONT', reverse @{ delete $node->{frozen} // return };
	$node->{thawed_at} = time;
	return $self->disturb;
}

sub finish
{
	my ($self) = @_;
	$self->thaw($_) for $self->nodes;
	$self->{obstacles}->finish;
	return $self->SUPER::finish;
}

# Lets each line to and from a node carry so many kB a second; 0 ends that.
sub narrow_lines
{
	my ($self, $node, $rate) = @_;
	$self->control("shape $_ 0 $rate")
	  for $self->_pairs(0, $node->{number}), $self->_pairs($node->{number}, 0);
	return;
}

# Nobody can ever connect to an inbound node.
sub heal_network
{
	my ($self) = @_;
	$self->SUPER::heal_network;
	$self->narrow_lines($_, 0) for grep { delete $_->{lags} } $self->nodes;
	$self->link_quality(0, $_->{number}, loss => 1000) for grep { $_->{office} } $self->nodes;
	return;
}

sub owed_call
{
	my ($self, $node) = @_;
	return 'SELECT converge.leave_group()' if $node->{owes} eq 'leave';
	return $self->has_joined($node) if $node->{listed};
	return $self->join_call($node, $node->{member},
		$node->{kind} eq 'witness' ? 'witness => true' : undef)
	  if !$node->{office};
	return "SELECT converge.join_group('$node->{name}', 'inbound user=courier', "
	  . "'${\ $self->conninfo($node->{office}, 'courier') }', ddl => true)";
}

# Returns a line if a node is not in this state, or a client that asks for a member is misled.
sub wrong_state
{
	my ($self, $node, $state) = @_;
	my $is = $self->value(
		$node,
		q{SELECT converge.node_state() || ', read-only '
			|| current_setting('transaction_read_only')},
		settings => { 'converge.require_membership' => 'on' }
	) // ($state eq 'departed' ? return : 'silent');
	return if $is eq "$state, read-only " . ($state eq 'member' ? 'off' : 'on');
	return "$node->{name} is $is; expected: $state";
}

# Make the call that a node owes, or see what has come of it.
sub pursue
{
	my ($self, $node) = @_;
	return if $node->{frozen};
	if (!$node->{call})
	{
		return if !$node->{up} || time < ($node->{next_try} // 0);
		$node->{call} =
		  ($self->connect($node) // return)->start($node->{advised} // $self->owed_call($node));
	}
	my $answer = $node->{call}->poll or return;
	delete $node->{call};
	return if delete $node->{advised};
	($node->{advised}) = ($answer->{advice} // '') =~ /(SELECT converge\.set_voters\(.*\));/
	  if $node->{drafted};
	if ($node->{listed} && $node->{owes} eq 'join' && ($answer->{results}[0][0][0] // '') ne 't')
	{
		$node->{next_try} = time + 0.2;    # it goes on by itself
		return;
	}
	if ($answer->{status} ne 'ok' || ($answer->{results}[0][0][0] // '') eq 'f')
	{
		@$node{qw(refusal next_try)} =
		  (join(' ', $answer->{message} || 'false', $answer->{advice} // ()), time + 1);
		return;
	}
	$node->{gone} = $node->{owes} eq 'leave';
	push @{ $self->{reported_and_lost} }, $self->column($node, $Years::Application::LATE)
	  if $node->{gone} && $node->{kind} ne 'witness' && @{ $answer->{warnings} };
	@$node{qw(owes refusal)} = ('', undef);
	return if !$node->{gone};
	push @{ $self->{wrong_states} }, $self->wrong_state($node, 'departed');
	$self->stop($node, 'fast');
	return;
}

# What has begun goes on, and is watched.
sub carry_on
{
	my ($self) = @_;
	return if !$self->{steps};    # the group is being founded
	$self->{clients}->advance;
	if (my ($at, $samples) = $self->{samples}->poll($self))
	{
		$self->{waits}->judge(
			at => $at,
			samples => $samples,
			nodes => [ $self->nodes ],
			disturbed_at => $self->{disturbed_at},
			tasks => [ $self->{clients}->tasks ]);
	}
	return $self->{obstacles}->tend($self);
}

# Lets life go on until those who wait now for a node that is away have got on without it, or are
# convicted.
sub await_judgment
{
	my ($self) = @_;
	my $waits = $self->{waits};
	$self->wait_for(3, sub { $waits->last_round > $self->{disturbed_at} })
	  if $self->{obstacles}->count;
	my $now = time;
	return $self->wait_for(30, sub { !$waits->has_suspects($now) });
}

# Long waits have fewer writes, which would only take CPU from what is waited for.
sub pause
{
	my ($self, $seconds, $busy) = @_;
	my $is_due = $busy || $self->{pauses}++ % 4 == 0;
	my $writes = $self->{open} && $is_due;
	my @nodes = grep { !$_->{quiet} } $self->writable;
	$self->carry_on;
	$_->work($self, @nodes) for $writes ? @$self{qw(application jobs)} : ();
	Years::Steady::work($self, @nodes) if $writes || $self->{imports} && $is_due;
	Years::Branch::work($self) if $writes;
	Years::Leader::work($self, @nodes) if $writes;
	$self->pursue($_) for grep { $_->{owes} } $self->present;
	return $self->SUPER::pause($seconds);
}

sub let_time_pass { my ($self) = @_; $self->pause(0.05, 'busy') for 1 .. 5; return }

1;
