# What "make bench" does with servers: statements, pgbench, CPU, WAL.
# They are started by run.sh, in $CVG_WORK, with a port each that is part of the
# name of a socket.
package Servers;

use strict;
use warnings;
use Exporter 'import';
use POSIX ();
use Time::HiRes qw(time);

our @EXPORT =
  qw($bin $work %port %database q1 as_app ctl until_is median script note cpu lsn pgbench
  start_session start_pgbench finish_pgbench steady_tps conninfo route syscalls bytes_sent);

our ($bin, $work) = @ENV{qw(CVG_BIN CVG_WORK)};
our %port = (
	plain => 1,
	a => 2,
	b => 3,
	p => 4,
	q => 5,
	s => 6,
	t => 7,
	m1 => 11,
	m2 => 12,
	m3 => 13,
	m4 => 14);
our %database;    # where it is not "postgres"

sub note { print "# @_\n"; return }

sub median
{
	my @s = sort { $a <=> $b } @_;
	return @s % 2 ? $s[ $#s / 2 ] : ($s[ @s / 2 - 1 ] + $s[ @s / 2 ]) / 2;
}

sub conninfo
{
	my ($server) = @_;
	return
		"host=$work port=$port{$server} dbname="
	  . ($database{$server} // 'postgres')
	  . ' user=postgres';
}

# How one server connects to another: through a line, if a port is named "from>to".
sub route { my ($from, $to) = @_; return conninfo($port{"$from>$to"} ? "$from>$to" : $to) }

# Start psql with some commands on a server, and return a handle for what it prints.
sub start_session
{
	my ($server, @commands) = @_;
	open my $session, '-|', "$bin/psql", '-XqAt', '-v', 'ON_ERROR_STOP=1', '-d', conninfo($server),
	  map { ('-c', $_) } @commands
	  or die "cannot start psql: $!\n";
	return $session;
}

sub q1
{
	my ($server, $sql) = @_;
	my $p = start_session($server, $sql);
	local $/ = undef;
	my $out = <$p> // '';
	close $p or die "failed on $server: $sql\n";
	$out =~ s/\n\z//;
	return $out;
}

# As the role that owns the tables of a group.
sub as_app
{
	my ($server, $sql) = @_;
	local $ENV{PGOPTIONS} = '-c role=app -c client_min_messages=error';
	return q1($server, $sql);
}

sub ctl
{
	my ($server, @args) = @_;
	system("$bin/pg_ctl", '-s', '-w', '-D', "$work/$server", '-l', "$work/$server.log", @args) == 0
	  or die "pg_ctl $server @args";
	return;
}

sub until_is
{
	my ($server, $sql, $answer) = @_;
	my $deadline = time + 60;
	until ((eval { q1($server, $sql) } // '') eq $answer)
	{
		die "$server: not within a minute: $sql\n" if time > $deadline;
		select undef, undef, undef, 0.05;
	}
	return;
}

sub script
{
	my ($name, $text) = @_;
	open my $f, '>', "$work/$name.sql" or die;
	print $f $text;
	close $f or die;
	return "$work/$name.sql";
}

sub postmaster
{
	my ($server) = @_;
	open my $f, '<', "$work/$server/postmaster.pid" or return 0;
	my ($pid) = <$f> =~ /(\d+)/;
	close $f;
	return $pid;
}

# The processes of a server: [pid, fields of its stat from the state on]
sub processes
{
	my $postmaster = postmaster($_[0]);
	my @found;
	for my $stat (glob '/proc/[0-9]*/stat')
	{
		open my $s, '<', $stat or next;
		my $line = <$s> // '';
		close $s;
		my ($pid) = $line =~ /^(\d+)/ or next;
		$line =~ s/^.*\) //s;
		my @f = split ' ', $line;
		push @found, [ $pid, @f ] if $pid == $postmaster || $f[1] == $postmaster;
	}
	return @found;
}

# Seconds of all processes of a server, ended ones included: those that the postmaster has
# not taken note of yet must not be missed or counted twice.
sub cpu_so_far
{
	my ($server) = @_;
	my ($sum, $before, $now) = (0, 'none', '');
	until ($before eq $now)
	{
		my @p = processes($server);
		($sum, $before, $now) = (0, $now, join ' ', map { $_->[0] } @p);
		$sum += $_->[12] + $_->[13] + ($_->[0] == postmaster($server) ? $_->[14] + $_->[15] : 0)
		  for @p;
	}
	return $sum / POSIX::sysconf(POSIX::_SC_CLK_TCK());
}

# The sum of that for some servers, once the sessions of pgbench have ended.
sub cpu
{
	my $all = 0;
	for my $server (@_)
	{
		until_is($server,
			"SELECT count(*) FROM pg_stat_activity WHERE application_name = 'pgbench'", 0);
		$all += cpu_so_far($server);
	}
	return $all;
}

sub lsn { return q1($_[0], "SELECT pg_wal_lsn_diff(pg_current_wal_lsn(), '0/0')") }

# Returns the command line of pgbench for a server, with prepared statements unless told.
sub pgbench_command
{
	my ($server, @args) = @_;
	unshift @args, '-M', 'prepared' unless grep { $_ eq '-M' } @args;
	return "$bin/pgbench", '-n', '-h', $work, '-p', $port{$server}, '-U', 'postgres', @args,
	  $database{$server} // 'postgres';
}

# pgbench: (tps, transactions)
sub start_pgbench
{
	open my $p, '-|', pgbench_command(@_) or die;
	return $p;
}
sub pgbench { return finish_pgbench(start_pgbench(@_)) }

sub finish_pgbench
{
	my ($p) = @_;
	local $/ = undef;
	my $out = <$p>;
	close $p or die "pgbench failed\n$out";
	my ($tps) = $out =~ /tps = ([\d.]+)/;
	my ($n) = $out =~ /actually processed: (\d+)/;
	die "pgbench: $out" unless defined $n;
	return ($tps, $n);
}

# Transactions a second once the sessions have connected and warmed their caches, and before the
# first ones end: between half and nine tenths of all commits.
sub steady_tps
{
	my ($server, $sessions, $each, @args) = @_;
	pgbench($server, '-c', $sessions, '-t', $each, '--log', "--log-prefix=$work/steady", @args);
	my ($file) = glob "$work/steady.*";
	open my $log, '<', $file or die "$file: $!\n";
	my @at = sort { $a <=> $b } map { /^(?:\S+ ){4}(\d+) (\d+)/ ? $1 + $2 / 1e6 : () } <$log>;
	close $log;
	unlink $file;
	return 0.4 * @at / ($at[ 0.9 * @at ] - $at[ 0.5 * @at ]);
}

# What strace says of processes while work is done; undef without strace.
sub traced
{
	my ($work_fn, $options, @pids) = @_;
	return if system('command -v strace >/dev/null') != 0;
	my $out = "$work/strace.out";
	my $pid = fork // die;
	exec 'strace', @$options, '-q', '-o', $out, map { ('-p', $_) } @pids if $pid == 0;
	select undef, undef, undef, 1;
	$work_fn->();
	kill 'INT', $pid;
	waitpid $pid, 0;
	open my $f, '<', $out or return;
	local $/ = undef;
	my $text = <$f>;
	close $f;
	return $text;
}

# How many system calls the processes of some servers make.
sub syscalls
{
	my ($work_fn, @servers) = @_;
	my ($total) =
	  (traced($work_fn, [qw(-f -c)], map { $_->[0] } map { processes($_) } @servers) // '') =~
	  /^\s*100\.00\s+\S+\s+(?:\d+\s+)?(\d+)\s.*total$/m;
	return $total;
}

# What the processes send that some servers have now, and so not those of clients that are still to
# come.
sub bytes_sent
{
	my ($work_fn, @servers) = @_;
	my $bytes;
	$bytes += $_
	  for (
		traced(
			$work_fn, [qw(-e trace=sendto -s 0)], map { $_->[0] } map { processes($_) } @servers
		) // '') =~ / = (\d+)$/mg;
	return $bytes;
}

1;
