#!/usr/bin/perl
# A proxy between nodes that misbehaves on command.
#
# proxy.pl reads commands from stdin, one a line, and answers each with "ok"
# or "error ...", so that the caller knows that a fault is in force:
#
#   link NAME LISTEN TARGET   listen on Unix socket LISTEN, forward to TARGET
#   cut NAME                  refuse new connections, reset those there are
#   hang NAME                 accept and keep, but forward nothing
#   heal NAME                 forward again (a hung connection goes on)
#   reset NAME                drop all connections once
#   delay NAME MS             hold back what the server sends so long
#   trickle NAME MS           forward what the server sends byte by byte, one
#                             every so many ms
#   truncate NAME BYTES       drop the connection after so many more bytes of
#                             the server
#   garble NAME BYTES         after so many more bytes of the server, flip all
#                             bits of the next 64 bytes, once
#   pending NAME              "ok 1" as long as a truncate or garble has not hit
#   count NAME                "ok N": bytes of the server forwarded so far
#   shape NAME MS [KB]        make it a long and thin line: a round trip takes so
#                             long, and each direction carries so many kB a
#                             second for all connections together (0: no limit)
#   carried NAME              "ok N": bytes delivered so far, in both directions
#   meter NAME STATEMENT      count what a connection sends and receives once it
#                             has bound the prepared statement of this name
#   metered NAME              "ok BYTES ROUND-TRIPS" of the connection that has
#                             ended last, or "ok" if none has since the last call
#   record NAME PREFIX        write what the server sends on each new connection
#                             to a file of its own, PREFIX.1, PREFIX.2, ...
#   quit
#
# "The server" is the target; its answers are the direction that faults hit.
use strict;
use warnings;
use IO::Handle;
use IO::Select;
use IO::Socket::UNIX;
use List::Util qw(max min);
use Socket qw(SOCK_STREAM);
use Time::HiRes qw(time);

$SIG{PIPE} = 'IGNORE';
$| = 1;
STDIN->blocking(0);

my %link;       # name => { listen, target, mode, delay, truncate, garble, count, pairs }
my %side;       # fileno => { sock, peer => fileno, link, server => bool, out, due => [[time, bytes]], eof }
my $commands = '';

# The bytes that a connection can have under way in one direction, like TCP's window.  A shaped link
# has that of a well-tuned host: a smaller one would hold back only systems that do not compress.
my $WINDOW = 4 << 20;
my $SHAPED_WINDOW = 64 << 20;

# A thin line takes bytes for this many seconds ahead, in pieces that last as long.
my $PIECE_S = 0.02;

sub drop_pair
{
	my ($fd) = @_;
	my @fds = ($fd, $side{$fd} ? $side{$fd}{peer} : ());
	for my $f (@fds)
	{
		my $s = delete $side{$f} or next;
		close $s->{sock};
		$link{ $s->{link} }{metered} = " @{ $s->{meter} }{qw(bytes trips)}" if $s->{meter};
	}
}

sub drop_all
{
	my ($name) = @_;
	drop_pair($_) for grep { $side{$_} && $side{$_}{link} eq $name } keys %side;
}

sub listen_on
{
	my ($l) = @_;
	unlink $l->{path};
	$l->{listen} = IO::Socket::UNIX->new(Type => SOCK_STREAM, Local => $l->{path}, Listen => 64)
	  or return "cannot listen on $l->{path}: $!";
	return;
}

sub command
{
	my ($cmd, $name, @arg) = split ' ', shift;
	exit 0 if $cmd eq 'quit';
	if ($cmd eq 'link')
	{
		$link{$name} = { path => $arg[0], target => $arg[1], mode => 'forward', delay => 0, count => 0 };
		$link{$name}{busy_until} = [ 0, 0 ];    # to the server, and from it
		my $error = listen_on($link{$name});
		return $error ? "error $error" : 'ok';
	}
	my $l = $link{$name // ''} or return "error no link";
	if ($cmd eq 'cut')
	{
		$l->{mode} = 'cut';
		close delete $l->{listen} if $l->{listen};
		unlink $l->{path};
		drop_all($name);
	}
	elsif ($cmd eq 'hang') { $l->{mode} = 'hang' }
	elsif ($cmd eq 'heal')
	{
		$l->{mode} = 'forward';
		delete @$l{qw(truncate garble trickle)};
		$l->{delay} = 0;
		if (!$l->{listen})
		{
			my $error = listen_on($l);
			return "error $error" if $error;
		}
	}
	elsif ($cmd eq 'reset') { drop_all($name) }
	elsif ($cmd eq 'delay') { $l->{delay} = $arg[0] / 1000 }
	elsif ($cmd eq 'trickle') { $l->{trickle} = $arg[0] / 1000 }
	elsif ($cmd eq 'truncate') { $l->{truncate} = $arg[0] }
	elsif ($cmd eq 'garble') { $l->{garble} = $arg[0] }
	elsif ($cmd eq 'pending') { return 'ok ' . (defined $l->{truncate} || defined $l->{garble} ? 1 : 0) }
	elsif ($cmd eq 'count') { return "ok $l->{count}" }
	elsif ($cmd eq 'shape') { @$l{qw(one_way rate)} = ($arg[0] / 2000, 1000 * ($arg[1] // 0)) }
	elsif ($cmd eq 'carried') { return 'ok ' . ($l->{carried} // 0) }
	elsif ($cmd eq 'meter') { $l->{bind} = qr/B....\x00\Q$arg[0]\E\x00/s }
	elsif ($cmd eq 'metered') { return 'ok' . (delete $l->{metered} // '') }
	elsif ($cmd eq 'record') { $l->{record} = $arg[0] }
	else { return "error unknown command $cmd" }
	return 'ok';
}

sub accept_on
{
	my ($name) = @_;
	my $l = $link{$name};
	my $client = $l->{listen}->accept or return;
	my $server = IO::Socket::UNIX->new(Type => SOCK_STREAM, Peer => $l->{target});
	return close $client unless $server;
	$_->blocking(0) for $client, $server;
	my ($c, $s) = (fileno $client, fileno $server);
	$side{$c} = { sock => $client, peer => $s, link => $name, server => 0, due => [], size => 0 };
	$side{$s} = { sock => $server, peer => $c, link => $name, server => 1, due => [], size => 0 };
	$side{$c}{meter} = $side{$s}{meter} = { bytes => 0, trips => 0 } if $l->{bind};
	return if !$l->{record};
	open $side{$s}{record}, '>:raw', "$l->{record}." . ++$l->{recorded} or die "$l->{record}: $!\n";
}

# Bytes from the server on their way: what the faults make of them.  Returns
# the bytes to forward, and whether to drop the connection afterwards.
sub fault
{
	my ($l, $bytes) = @_;
	my $drop = 0;
	if (defined $l->{garble})
	{
		if ($l->{garble} < length $bytes)
		{
			my $n = length($bytes) - $l->{garble};
			$n = 64 if $n > 64;
			substr($bytes, $l->{garble}, $n) ^= "\xff" x $n;
			delete $l->{garble};
		}
		else { $l->{garble} -= length $bytes }
	}
	if (defined $l->{truncate})
	{
		if ($l->{truncate} <= length $bytes)
		{
			$bytes = substr $bytes, 0, $l->{truncate};
			delete $l->{truncate};
			$drop = 1;
		}
		else { $l->{truncate} -= length $bytes }
	}
	$l->{count} += length $bytes;
	return ($bytes, $drop);
}

# Count bytes that a side has sent, but not those with which a connection begins and ends.
sub meter
{
	my ($l, $s, $bytes) = @_;
	my $meter = $s->{meter};
	$meter->{on} ||= !$s->{server} && $bytes =~ $l->{bind};
	return if !$meter->{on} || $bytes eq "X\0\0\0\4";
	$meter->{trips}++ if !$s->{server};
	$meter->{bytes} += length $bytes;
}

# Put so many bytes of a side on the line.  Returns when they arrive.
sub transmit
{
	my ($l, $s, $n) = @_;
	my $busy = \$l->{busy_until}[ $s->{server} ];
	$$busy = max($$busy, time) + ($l->{rate} ? $n / $l->{rate} : 0);
	return $$busy + ($l->{one_way} // 0) + ($s->{server} ? $l->{delay} : 0);
}

sub read_from
{
	my ($fd) = @_;
	my $s    = $side{$fd} or return;
	my $l    = $link{ $s->{link} };
	my $n    = sysread $s->{sock}, my $bytes, $l->{rate} ? max($l->{rate} * $PIECE_S, 512) : 262144;
	return if !defined $n && ($!{EAGAIN} || $!{EWOULDBLOCK} || $!{EINTR});
	my $to = $side{ $s->{peer} };
	if (!$n)
	{
		# let what is on its way arrive first
		$s->{eof} = $to->{closing} = 1;
		push @{ $to->{due} }, [ transmit($l, $s, 0), '' ] if $l->{one_way};
		drop_pair($fd) if !@{ $to->{due} };
		return;
	}
	meter($l, $s, $bytes) if $s->{meter};
	syswrite $s->{record}, $bytes if $s->{record};
	my $drop;
	($bytes, $drop) = fault($l, $bytes) if $s->{server};
	if ($s->{server} && $l->{trickle})
	{
		my $due = @{ $to->{due} } ? $to->{due}[-1][0] : time;
		push @{ $to->{due} }, map { [ $due += $l->{trickle}, $_ ] } split //, $bytes;
	}
	else { push @{ $to->{due} }, [ transmit($l, $s, length $bytes), $bytes ] }
	$to->{size} += length $bytes;
	$to->{closing} = $s->{eof} = 1 if $drop;
}

sub write_to
{
	my ($fd) = @_;
	my $s = $side{$fd} or return;
	while (my $first = $s->{due}[0])
	{
		return if $first->[0] > time;
		my $n = syswrite $s->{sock}, $first->[1];
		if (!defined $n)
		{
			drop_pair($fd) unless $!{EAGAIN} || $!{EWOULDBLOCK} || $!{EINTR};
			return;
		}
		$s->{size} -= $n;
		$link{ $s->{link} }{carried} += $n;
		if ($n < length $first->[1])
		{
			substr($first->[1], 0, $n) = '';
			return;
		}
		shift @{ $s->{due} };
	}
	drop_pair($fd) if $s->{closing};
}

while (1)
{
	my ($read, $write) = (IO::Select->new(\*STDIN), IO::Select->new);
	my @waits;
	$read->add($_->{listen}) for grep { $_->{listen} } values %link;
	for my $fd (keys %side)
	{
		my $s = $side{$fd};
		my $l = $link{ $s->{link} };
		next if $l->{mode} eq 'hang';
		my $window = defined $l->{one_way} ? $SHAPED_WINDOW : $WINDOW;
		my $busy = $l->{busy_until}[ $s->{server} ] - $PIECE_S - time;
		if ($busy > 0) { push @waits, $busy }
		elsif (!$s->{eof} && $side{ $s->{peer} }{size} < $window) { $read->add($s->{sock}) }
		next if !@{ $s->{due} };
		my $wait = $s->{due}[0][0] - time;
		if ($wait <= 0) { $write->add($s->{sock}) }
		else { push @waits, $wait }
	}
	my ($r, $w) = IO::Select->select($read, $write, undef, min(@waits));
	my %listener = map { fileno($link{$_}{listen}) => $_ } grep { $link{$_}{listen} } keys %link;
	for my $h (@{ $r || [] })
	{
		my $fd = fileno $h;
		next unless defined $fd;
		if ($fd == fileno STDIN)
		{
			my $n = sysread STDIN, $commands, 65536, length $commands;
			exit 0 if defined $n && $n == 0;
			print command($1), "\n" while $commands =~ s/^([^\n]*)\n//;
		}
		elsif ($listener{$fd}) { accept_on($listener{$fd}) }
		else { read_from($fd) }
	}
	for my $fd (keys %side)
	{
		next unless $side{$fd};
		next if $link{ $side{$fd}{link} }{mode} eq 'hang';
		write_to($fd) if @{ $side{$fd}{due} } || $side{$fd}{closing};
	}
}
