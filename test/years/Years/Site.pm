# The laboratory of torture, with a group whose nodes come and go, and in which life goes on:
# whenever anybody waits, the application writes, and calls that have failed are made again.
#
# Besides what Torture::Lab keeps, a node has:
#	up        its server runs
#	gone      it has left, or is lost for good
#	kind      full, witness or inbound; an inbound node has an office
#	owes      the call that it has yet to finish: join, leave, or sync after a restore
#	drafted   a witness has joined while it was leaving, so it may be told to choose other voters
#	member    through which it joins
package Years::Site;

use strict;
use warnings;
use parent 'Torture::Lab';
use Time::HiRes qw(time);
use Years::Application;

my $CONF = <<'CONF';
fsync = off
shared_buffers = 16MB
max_worker_processes = 32
autovacuum = off
jit = off
statement_timeout = 0
lock_timeout = 0
converge.connect_timeout = '10s'
converge.pack_states_after = 0
CONF

# new(work, templates, bin, proxy, application)
sub new
{
	my ($class, %opt) = @_;
	return $class->SUPER::new(%opt, nodes => 0, shim => '', conf => $CONF);
}

sub present { my ($self) = @_; return grep { !$_->{gone} } $self->nodes }
sub members { my ($self) = @_; return grep { $_->{owes} ne 'join' } $self->present }
sub with_tables { my ($self) = @_; return grep { $_->{kind} ne 'witness' } $self->members }
sub writable { my ($self) = @_; return grep { $_->{up} && $_->{owes} ne 'sync' } $self->with_tables }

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
	return $self->first_start($node);
}

sub start
{
	my ($self, $node) = @_;
	return $node->{up} ||= $self->SUPER::start($node) || die "$node->{name} does not start\n" . $self->tail($node->{log});
}

sub stop
{
	my ($self, $node, $mode) = @_;
	return if !delete $node->{up};
	$self->SUPER::stop($node, $mode) or die "$node->{name} does not stop\n" . $self->tail($node->{log});
	return;
}

# Nobody can ever connect to an inbound node.
sub heal_network
{
	my ($self) = @_;
	$self->SUPER::heal_network;
	$self->link_quality(0, $_->{number}, loss => 1000) for grep { $_->{office} } $self->nodes;
	return;
}

sub owed_call
{
	my ($self, $node) = @_;
	return q{SELECT converge.wait_for_sync('5s')} if $node->{owes} eq 'sync';
	return 'SELECT converge.leave_group()' if $node->{owes} eq 'leave';
	return $self->join_call($node, $node->{member}, $node->{kind} eq 'witness' ? 'witness => true' : undef) if !$node->{office};
	return "SELECT converge.join_group('$node->{name}', 'inbound user=courier', '${\ $self->conninfo($node->{office}, 'courier') }', ddl => true)";
}

# Make the call that a node owes, or see what has come of it.
sub pursue
{
	my ($self, $node) = @_;
	if (!$node->{call})
	{
		return if !$node->{up} || time < ($node->{next_try} // 0);
		$node->{call} = ($self->connect($node) // return)->start($node->{advised} // $self->owed_call($node));
	}
	my $answer = $node->{call}->poll or return;
	delete $node->{call};
	return if delete $node->{advised};
	($node->{advised}) = ($answer->{advice} // '') =~ /(SELECT converge\.set_voters\(.*\));/ if $node->{drafted};
	if ($answer->{status} ne 'ok' || ($answer->{results}[0][0][0] // '') eq 'f')
	{
		@$node{qw(refusal next_try)} = (join(' ', $answer->{message} || 'false', $answer->{advice} // ()), time + 1);
		return;
	}
	$node->{gone} = $node->{owes} eq 'leave';
	push @{ $self->{reported_and_lost} }, $self->column($node, $Years::Application::LATE)
	  if $node->{gone} && $node->{kind} ne 'witness' && @{ $answer->{warnings} };
	@$node{qw(owes refusal)} = ('', undef);
	$self->stop($node, 'fast') if $node->{gone};
	return;
}

# Long waits have fewer writes, which would only take CPU from what is waited for.
sub pause
{
	my ($self, $seconds, $busy) = @_;
	my $writes = $self->{open} && ($busy || $self->{pauses}++ % 4 == 0);
	$self->{application}->work($self, $writes ? $self->writable : ());
	$self->pursue($_) for grep { $_->{owes} } $self->present;
	return $self->SUPER::pause($seconds);
}

sub let_time_pass { my ($self) = @_; $self->pause(0.05, 'busy') for 1 .. 5; return }

1;
