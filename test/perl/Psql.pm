# Runs SQL as psql does, in a session of its own each time, but not in a process of its own:
# starting those took most of the time of all tests.
#
# One psql is there for all nodes.  It connects for each script, and is gone from the server
# before the script is said to be done.  psql cannot be without a connection: in between it has
# one to a process that says no more than that it is there.  After an error psql ends, as it
# always does, and the next script gets another one.
package Psql;

use strict;
use warnings;
use IO::Select;
use IO::Socket::UNIX;
use IPC::Open3;
use PostgreSQL::Test::Utils ();
use Symbol 'gensym';

my ($pid, $in, $started_with, $stays_at);
my %from;    # its standard output and error
my ($begin, $end) = map { "\x01$_\x01\n" } qw(begin end);

# --- where psql is in between ---------------------------------------------------------------

my ($lounge, $alive);

sub message { my ($type, $body) = @_; return $type . pack('N', 4 + length $body) . $body }

# Lets in whoever comes, one after the other, until the test ends.
sub receive
{
	my ($door, $test) = @_;
	my $hello =
		message('R', pack 'N', 0)
	  . message('S', "server_version\0" . "15.0\0")
	  . message('S', "client_encoding\0UTF8\0")
	  . message('Z', 'I');
	my $open = IO::Select->new($door, $test);
	while (1)
	{
		for my $handle ($open->can_read)
		{
			return if $handle == $test;
			if ($handle == $door)
			{
				$open->add(scalar $door->accept);
			}
			elsif (sysread $handle, my $said, 65536)
			{
				syswrite $handle, $hello if $said !~ /^X/;
			}
			else
			{
				$open->remove($handle);
				close $handle;
			}
		}
	}
}

sub open_lounge
{
	my $dir = PostgreSQL::Test::Utils::tempdir_short();
	my $door = IO::Socket::UNIX->new(Local => "$dir/.s.PGSQL.1", Listen => 5) or die "$dir: $!";
	pipe my $test, $alive or die $!;
	my $child = fork // die $!;
	if (!$child)
	{
		close $alive;
		local $SIG{PIPE} = 'IGNORE';
		eval { receive($door, $test) };
		require POSIX;
		POSIX::_exit(0);
	}
	$lounge = "host=$dir port=1 dbname=none user=nobody";
	return;
}

# --- psql -------------------------------------------------------------------------------------

# What psql takes from the environment.
sub surroundings
{
	return join "\0", map { "$_=$ENV{$_}" } grep { /^PG/ } sort keys %ENV;
}

sub start
{
	my ($psql) = @_;
	open_lounge() if !$lounge;
	$from{err} = gensym;
	$pid = open3($in, $from{out}, $from{err}, $psql, '-XAtq', '-d', $lounge, '-f', '-');
	$started_with = surroundings();
	return;
}

# Its exit code.
sub stop
{
	return 0 if !$pid;
	close $in;
	close $_ for values %from;
	local $?;
	waitpid $pid, 0;
	undef $_ for $pid, $stays_at;
	return $? >> 8;
}
END { stop() }

# Both outputs, until they have the mark or end; true if all have it.
sub hear
{
	my ($said, $mark) = @_;
	my %name = map { fileno $from{$_} => $_ } keys %from;
	my $open = IO::Select->new(values %from);
	my $marked = 0;
	while ($open->count)
	{
		for my $handle ($open->can_read)
		{
			my $name = $name{ fileno $handle };
			my $n = sysread $handle, $said->{$name}, 65536, length $said->{$name};
			my $has = substr($said->{$name}, -length $mark) eq $mark;
			$marked += $has;
			$open->remove($handle) if !$n || $has;
		}
	}
	return $marked == 2;
}

sub mark
{
	my ($text) = @_;
	return join '', map { "\\$_ $text" } qw(echo warn);
}

# Exit code, output and errors of a script without commands of psql itself.  With $stay the session
# is kept for the next such call, until leave().
sub run
{
	my ($psql, $connstr, $sql, $stop_at_error, $stay) = @_;
	stop() if $pid && $started_with ne surroundings();
	start($psql) if !$pid;
	$sql .= ';' if $sql !~ /;\s*\z/;
	my %said = (out => '', err => '');
	my $arrive = $stay && ($stays_at // '') eq $connstr ? '' : qq{\\connect "$connstr"\n};
	my $depart = $stay ? '' : qq{\\connect "$lounge"\n};
	$stays_at = $stay ? $connstr : undef;
	local $SIG{PIPE} = 'IGNORE';
	print $in mark($begin),
	  "\\set ON_ERROR_STOP 1\n$arrive\\set ON_ERROR_STOP $stop_at_error\n$sql\n",
	  "\\set ON_ERROR_STOP 1\n$depart", mark($end);
	$in->flush;
	my $rc = hear(\%said, $end) ? 0 : stop();

	for (values %said)
	{
		s/\A.*?\Q$begin\E//s;
		s/\Q$end\E\z//;
		chomp;
	}
	$rc = 2 if $said{err} =~ s/^psql:<stdin>:\d+: error: \\connect: /psql: error: /m;
	return ($rc, @said{qw(out err)});
}

sub leave
{
	return if !$stays_at;
	undef $stays_at;
	local $SIG{PIPE} = 'IGNORE';
	print $in qq{\\connect "$lounge"\n}, mark($end);
	$in->flush;
	stop() if !hear({ out => '', err => '' }, $end);
	return;
}

1;
