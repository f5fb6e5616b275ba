# Runs SQL as psql does, but without a new psql for each script, and mostly without a new backend:
# starting those would take most of the time of all tests.  After an error psql ends, as it always
# does, and the next script gets another one.
#
# With CONNECTIONS=kept, each node and role has a psql whose session is reset between scripts.
#
# With CONNECTIONS=new, one psql is there for all nodes.  It connects for each script, and is gone
# from the server before the script is said to be done.  psql cannot be without a connection: in
# between it has one to a process that says no more than that it is there, the lounge.
package Psql;

use strict;
use warnings;
use IO::Select;
use IO::Socket::UNIX;
use IPC::Open3;
use PostgreSQL::Test::Utils ();
use Symbol 'gensym';

# Returns whether test/tiers keeps the running file out of the short tier.
sub is_long
{
	my ($tests, $name) = $0 =~ m{(.*)/t/(.*)\.pl$} or return 0;
	return
	  scalar(PostgreSQL::Test::Utils::slurp_file("$tests/tiers") =~ /^(?:gate|long) \Q$name\E$/m);
}

my $connections = $ENV{CONNECTIONS} || (is_long() ? 'new' : 'kept');
die qq{CONNECTIONS is kept or new, not "$connections"\n} if $connections !~ /^(kept|new)$/;

# The processes of psql, by the connection string that each keeps; '' is the one for all nodes.
my %running;
my $end = "\x01end\x01\n";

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

# Returns the psql of this key, which is started if necessary.
sub psql_for
{
	my ($program, $key) = @_;
	stop($running{$key}) if $running{$key} && $running{$key}{started_with} ne surroundings();
	return $running{$key} if $running{$key};
	open_lounge() if !$lounge;
	my $psql = { key => $key, err => gensym, started_with => surroundings(), at => $lounge };
	$psql->{pid} = open3(@$psql{qw(in out err)}, $program, '-XAtq', '-d', $lounge, '-f', '-');
	return $running{$key} = $psql;
}

# Ends a psql, and returns its exit code.
sub stop
{
	my ($psql) = @_;
	local ($?, $SIG{PIPE}) = (0, 'IGNORE');
	delete $running{ $psql->{key} };

	# a forked process may hold the pipe open
	print { $psql->{in} } "\\q\n";
	close $_ for @$psql{qw(in out err)};
	waitpid $psql->{pid}, 0;
	return $? >> 8;
}

my $test_pid = $$;
END { stop($running{$_}) for $$ == $test_pid ? keys %running : () }

# Gives psql some lines, and returns its exit code, output and errors.
sub ask
{
	my ($psql, $lines) = @_;
	local $SIG{PIPE} = 'IGNORE';
	print { $psql->{in} } "$lines\n\\echo $end\\warn $end";
	$psql->{in}->flush;

	my %said = (out => '', err => '');
	my %name = map { fileno $psql->{$_} => $_ } keys %said;
	my $open = IO::Select->new(@$psql{ keys %said });
	while ($open->count)
	{
		for my $handle ($open->can_read)
		{
			my $text = \$said{ $name{ fileno $handle } };
			my $n = sysread $handle, $$text, 65536, length $$text;
			$open->remove($handle) if !$n || substr($$text, -length $end) eq $end;
		}
	}
	my $marks = 0;
	$marks += s/\Q$end\E\z// for values %said;
	my $rc = $marks == 2 ? 0 : stop($psql);
	chomp %said;
	$rc = 2 if $said{err} =~ s/^psql:<stdin>:\d+: error: \\connect: /psql: error: /m;
	return ($rc, @said{qw(out err)});
}

# Returns the lines that take psql to this connection, if it is not there.
sub way_to
{
	my ($psql, $connstr) = @_;
	return '' if $psql->{at} eq $connstr;
	$psql->{at} = $connstr;
	return qq{\\set ON_ERROR_STOP 1\n\\connect "$connstr"\n};
}

# What a session reads only when it begins.
my $at_login = 'SELECT ARRAY(SELECT xmin FROM pg_catalog.pg_db_role_setting),
	ARRAY(SELECT xmin FROM pg_catalog.pg_database), pg_catalog.pg_conf_load_time();';

# What the end of a session would do.
my $reset =
  "\\set ON_ERROR_STOP 1\nBEGIN; ROLLBACK; DISCARD ALL; SELECT pg_stat_force_next_flush();";

# Returns a psql whose session is as good as a new one, or nothing if there can be none.
sub kept_session
{
	my ($program, $connstr) = @_;
	for (1, 2)
	{
		my $psql = psql_for($program, $connstr);
		my ($rc, $login, $err) = ask($psql, way_to($psql, $connstr) . $at_login);
		next if $rc != 0;
		return $psql if $err eq '' && ($psql->{login} //= $login) eq $login;
		stop($psql);
	}
	return;
}

# Exit code, output and errors of a script without commands of psql itself.  With $stay, even a new
# connection serves for the next such call, until leave().
sub run
{
	my ($program, $connstr, $sql, $stop_at_error, $stay) = @_;
	make_way_for($sql);

	# in a comment, a semicolon would not end the last statement
	$sql .= $sql =~ /--.*\s*\z/ ? "\n;" : $sql =~ /;\s*\z/ ? '' : ';';
	$sql = "\\set ON_ERROR_STOP $stop_at_error\n$sql\n";
	if (my $kept = $connections eq 'kept' && kept_session($program, $connstr))
	{
		my @answer = ask($kept, $sql);
		ask($kept, $reset) if $running{$connstr};
		return @answer;
	}
	leave() if !$stay;
	my $psql = psql_for($program, '');
	return ask($psql, way_to($psql, $connstr) . $sql . ($stay ? '' : way_to($psql, $lounge)));
}

# Ends the session that run() has stayed in.
sub leave
{
	my $psql = $running{''};
	ask($psql, way_to($psql, $lounge)) if $psql && $psql->{at} ne $lounge;
	return;
}

# Ends the kept sessions, so that the next script is the first of its backend.
sub disconnect
{
	stop($running{$_}) for grep { $_ ne '' } keys %running;
	return;
}

# Ends the kept sessions if a script may need a database to itself, or changes who may log in.
sub make_way_for
{
	my ($sql) = @_;
	disconnect()
	  if $sql =~ /\b(DATABASE\b[^;]*\b(TEMPLATE|RENAME)|DROP\s+DATABASE)\b/i
	  || $sql =~ /\b(DROP\s+(ROLE|USER)|NOLOGIN|CONNECTION\s+LIMIT)\b/i;
	return;
}

1;
