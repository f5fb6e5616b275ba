# The machine that a benchmark runs on: what it is, and whether it has other work.
package Machine;

use strict;
use warnings;
use List::Util qw(max sum0);
use POSIX ();
use Servers;
use Time::HiRes qw(sleep time);

my $QUIET_CORES = 0.2;    # the most other work with which a machine counts as quiet
my $LOOK_SECONDS = 2;

# Returns the first group of a pattern in a file, or "unknown".
sub first_match
{
	my ($file, $re) = @_;
	open my $f, '<', $file or return 'unknown';
	local $/ = undef;
	my $text = <$f>;
	close $f;
	return $text =~ $re ? $1 : 'unknown';
}

sub load_average { return first_match('/proc/loadavg', qr/^(\S+)/) }

# Returns the numbers of the cores that this process may use.
sub cores
{
	return map { /^(\d+)-(\d+)$/ ? $1 .. $2 : $_ } split /,/,
	  first_match('/proc/self/status', qr/^Cpus_allowed_list:\s*(\S+)/m);
}

# Keep this process, and those that it starts from now on, on one core.
sub pin
{
	my ($core) = @_;
	system("taskset -pc $core $$ >/dev/null") == 0
	  or die "could not move to core $core; is taskset installed?\n";
	return;
}

# Returns the CPU seconds that the machine has spent, or lost to its host, on anything but this
# script, its children that have ended, and the servers that are running.
sub others_cpu
{
	my @ticks = split ' ', first_match('/proc/stat', qr/^cpu +(.*)/);
	my @servers = map { m{([^/]+)/postmaster\.pid$} } glob "$work/*/postmaster.pid";
	return sum0(@ticks[ 0, 1, 2, 7 ]) / POSIX::sysconf(POSIX::_SC_CLK_TCK()) -
	  sum0(times, map { Servers::cpu_so_far($_) } @servers);
}

# Call a function that neither starts nor stops a server.  Returns how many cores other work kept
# busy meanwhile.
sub other_work_during
{
	my ($function) = @_;
	my ($start, $before) = (time, others_cpu());
	$function->();
	return max(0, (others_cpu() - $before) / (time - $start));
}

# Wait until the machine is quiet, and return its other work.  Dies after PATIENCE seconds.  The
# load average would not do: it remembers the benchmark's own work for minutes.
sub await_quiet
{
	my $deadline = time + ($ENV{PATIENCE} // 600);
	for (my $looks = 0;; $looks++)
	{
		my $busy = other_work_during(sub { sleep $LOOK_SECONDS });
		return $busy if $busy <= $QUIET_CORES || $ENV{BUSY};
		my $state =
		  sprintf 'other work keeps %.2f cores busy, and %s is the most for a measurement', $busy,
		  $QUIET_CORES;
		die
		  "$state.\nRun the same command later, and it goes on from here. BUSY=1 measures anyway.\n"
		  if time > $deadline;
		print STDERR "# waiting: $state\n" if $looks % 30 == 0;
	}
	return;
}

# Returns the lines of a table in Markdown that describe the machine and the software.  beside:
# another extension.
sub description
{
	my ($beside) = @_;
	my $cores = () = first_match('/proc/cpuinfo', qr/(.*)/s) =~ /^processor/mg;
	my $cpu = first_match('/proc/cpuinfo', qr/^model name\s*:\s*(.*)$/m);
	my $memory = sprintf '%.0f GiB',
	  first_match('/proc/meminfo', qr/^MemTotal:\s*(\d+)/m) / 1048576;
	my ($server, $share) = split /\n/, `"$bin/pg_config" --version --sharedir`;
	my ($ours, $theirs) =
	  map { first_match("$share/extension/$_.control", qr/^default_version *= *'(.*)'/m) }
	  'pg_converge', $beside || ();
	return "| machine | $cpu, $cores cores, $memory |",
	  '| system | ' . first_match('/etc/os-release', qr/^PRETTY_NAME="?(.*?)"?$/m) . ' |',
	  "| server | $server |",
	  "| extension | pg_converge $ours, commit $ENV{CVG_COMMIT} |",
	  $beside ? "| beside it | $beside $theirs, in one direction |" : ();
}

1;
