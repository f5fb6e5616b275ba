# A long, thin or unreliable line from one server to another: a process that listens on a Unix
# socket and forwards to the server's, with a delay and a bandwidth, and counts the bytes.
package Line;

use strict;
use warnings;
use IO::Socket::UNIX;
use List::Util qw(max min);
use POSIX ();
use Socket qw(AF_UNIX PF_UNSPEC SOCK_STREAM);
use Time::HiRes qw(time);

# The bytes that one connection can have under way in one direction, like TCP's window.  It is that
# of a well-tuned host: a smaller one would hold back only the systems that do not compress.
my $window = 64 << 20;

# A thin line takes bytes for this many seconds ahead, in pieces that last as long.
my $piece_s = 0.02;

# --- in the line's process ---------------------------------------------------------
# A flow is one direction of a connection.  Flows of the same direction share the bandwidth.

my (@flows, $delay_s, $bytes_per_s, $carried, @busy_until);

sub accept_connection
{
	my ($listener, $target) = @_;
	my $client = $listener->accept or return;
	my $server = IO::Socket::UNIX->new(Peer => $target) or return;
	$_->blocking(0) for $client, $server;
	push @flows, { from => $client, to => $server, direction => 0, queue => [], held => 0 },
	  { from => $server, to => $client, direction => 1, queue => [], held => 0 };
	return;
}

# Queue what has been sent, with the time of its arrival.  An empty piece is the end.
sub take
{
	my ($flow) = @_;
	my $n = sysread $flow->{from}, my $data, $bytes_per_s ? max($bytes_per_s * $piece_s, 512) : 1 << 18;
	return if !defined $n && $!{EAGAIN};
	my $busy = \$busy_until[ $flow->{direction} ];
	$$busy = max($$busy, time) + ($bytes_per_s && $n ? $n / $bytes_per_s : 0);
	push @{ $flow->{queue} }, [ $$busy + $delay_s, $n ? $data : '' ];
	$flow->{held} += $n // 0;
	$flow->{ended} = !$n;
	return;
}

# Hand over the first piece.  At the end, or if nobody takes it, both flows go.
sub deliver
{
	my ($flow) = @_;
	my $piece = $flow->{queue}[0];
	my $n = length $piece->[1] ? syswrite $flow->{to}, $piece->[1] : 0;
	return if !defined $n && $!{EAGAIN};
	if (!$n)
	{
		@flows = grep { $_ != $flow && $_->{to} != $flow->{from} } @flows;
		return;
	}
	substr $piece->[1], 0, $n, '';
	shift @{ $flow->{queue} } if $piece->[1] eq '';
	$flow->{held} -= $n;
	$carried += $n;
	return;
}

# Carry out a command of the parent, and answer with the count of bytes.
sub obey
{
	my ($control) = @_;
	my ($command, @args) = split ' ', <$control> // 'end';
	POSIX::_exit(0) if $command eq 'end';
	($delay_s, $bytes_per_s) = @args if $command eq 'shape';
	@flows = () if $command eq 'break';
	syswrite $control, "$carried\n";
	return;
}

sub step
{
	my ($listener, $target, $control) = @_;
	my ($read, $write, $now) = ('', '', time);
	my $next = $now + 1;
	vec($read, fileno $_, 1) = 1 for $listener, $control;
	for my $flow (@flows)
	{
		my $free_at = $busy_until[ $flow->{direction} ] - $piece_s;
		my $due = @{ $flow->{queue} } ? $flow->{queue}[0][0] : $next;
		vec($read, fileno $flow->{from}, 1) = $free_at <= $now && !$flow->{ended} && $flow->{held} < $window ? 1 : 0;
		vec($write, fileno $flow->{to}, 1) = $due <= $now ? 1 : 0;
		$next = min($next, grep { $_ > $now } $free_at, $due);
	}
	return if select($read, $write, undef, $next - $now) <= 0;
	for my $flow (my @all = @flows)
	{
		take($flow) if vec $read, fileno $flow->{from}, 1;
		deliver($flow) if vec $write, fileno $flow->{to}, 1;
	}
	obey($control) if vec $read, fileno $control, 1;
	accept_connection($listener, $target) if vec $read, fileno $listener, 1;
	return;
}

# --- in the parent -----------------------------------------------------------------

# A line between two sockets, at first without delay or limit.  It ends with the parent.
sub new
{
	my ($class, $path, $target) = @_;
	my $listener = IO::Socket::UNIX->new(Local => $path, Listen => 16) or die "$path: $!\n";
	socketpair my $ours, my $theirs, AF_UNIX, SOCK_STREAM, PF_UNSPEC or die "socketpair: $!\n";
	my $pid = fork // die "fork: $!\n";
	return bless { control => $ours }, $class if $pid;
	close $ours;
	local $SIG{PIPE} = 'IGNORE';
	($delay_s, $bytes_per_s, $carried, @busy_until) = (0) x 5;
	step($listener, $target, $theirs) while 1;
}

sub command
{
	my ($self, @words) = @_;
	syswrite $self->{control}, "@words\n";
	return 0 + (readline $self->{control} // die "a line has ended\n");
}

# The time of a round trip, and kB a second in each direction; 0 is no limit.
sub shape { my ($self, $ms, $kb) = @_; return $self->command('shape', $ms / 2000, 1000 * ($kb // 0)) }

# Drop all connections, with what is under way.
sub break { my ($self) = @_; return $self->command('break') }

# What it has delivered so far, in both directions.
sub bytes { my ($self) = @_; return $self->command('bytes') }

1;
