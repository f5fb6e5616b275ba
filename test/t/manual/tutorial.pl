# The commands of docs/start/tutorial.md print what the page shows.
#
# They are typed into a shell and into the psql sessions that the page opens, in a temporary home
# folder.  Only the two ports are replaced, so the page must not select times.
#
# "REWRITE=1 make t T=manual/tutorial" writes the real output into the page instead of comparing it.
# The page's blocks are tagged "console", which examples.pl passes over.
use strict;
use warnings;
use Console;
use Converge;
use File::Basename;
use File::Copy;
use IPC::Run ();
use PostgreSQL::Test::Cluster;
use PostgreSQL::Test::Utils;
use Test::More;

my $page = "$ENV{TESTDIR}/docs/start/tutorial.md";
my $home = PostgreSQL::Test::Utils::tempdir();
my %real_port = map { $_ => PostgreSQL::Test::Cluster::get_free_port() } 5441, 5442;
my %page_port = reverse %real_port;

# --- terminals ------------------------------------------------------------------------------------
# The open terminals, by their prompts.
my %terminal;

sub open_terminal
{
	my ($prompt, $command) = @_;
	my $self = $terminal{$prompt} =
	  { in => '', out => '', timer => IPC::Run::timeout($Converge::timeout) };
	local %ENV = (HOME => $home, map { $_ => $ENV{$_} } grep { !/^(PG|HOME$)/ } keys %ENV);
	$self->{process} = IPC::Run::start([ 'sh', '-c', "exec $command 2>&1" ],
		\$self->{in}, \$self->{out}, $self->{timer});
	return '';
}

sub close_terminal
{
	my ($prompt) = @_;
	delete($terminal{$prompt})->{process}->finish;
	return '';
}

# Returns what the command prints.  No command of the tutorial may fail.
sub type
{
	my ($prompt, $command) = @_;
	$command =~ s/\b(544[12])\b/$real_port{$1}/g;
	return open_terminal($1, $command) if $command =~ /^psql .*PROMPT1='(\w+=>) '/;
	return close_terminal($prompt) if $command eq '\q';

	my $self = $terminal{$prompt}
	  or die "the page has not opened a terminal with the prompt $prompt\n";
	$self->{out} = '';
	$self->{in} = "$command\n"
	  . ($prompt eq '$' ? 'echo "<failed: $?>"' : q{\echo '<failed:' :ERROR'>'}) . "\n";
	$self->{timer}->start($Converge::timeout);
	$self->{process}->pump until $self->{out} =~ /<failed: \w+>\n/;
	my ($output, $failed) = $self->{out} =~ /\A(.*)<failed: (\w+)>\n/s;
	die "$prompt $command\n$output\n" if $failed !~ /^(0|false)$/;
	return $output =~ s{\b(\d{4,5})\b}{$page_port{$1} // $1}ger;
}

# --- the servers ----------------------------------------------------------------------------------
sub running_servers
{
	return map { dirname($_) } glob "$home/*/*/postmaster.pid";
}

# Returns the result of a query, or an empty string if it fails because the database is no node yet.
sub ask
{
	my ($port, $sql) = @_;
	IPC::Run::run([ qw(psql -XAt -h 127.0.0.1 -U postgres -d shop -p), $port, '-c', $sql ],
		'>', \my $answer, '2>', \my $error);
	return $answer =~ s/\n\z//r;
}

# A reader types more slowly than changes travel, so the test waits for them while the nodes are
# linked.
sub wait_for_changes
{
	my @ports = values %real_port;
	my $linked = "SELECT count(*) FROM converge.stat_peers WHERE state <> 'paused'";
	return if running_servers() < 2 || grep { ask($_, $linked) ne '1' } @ports;
	for my $port (@ports)
	{
		Converge::wait_until('the nodes are in sync',
			sub { ask($port, 'SELECT converge.wait_for_sync()') eq 't' });
	}
	return;
}

# The page removes its folder at the end, and test/tap.pl looks for crashes in the logs.
sub keep_logs
{
	copy($_, "$ENV{TESTLOGDIR}/tutorial_" . basename($_)) for glob "$home/*/*.log";
	return;
}

END
{
	local $?;
	keep_logs();
	system qw(pg_ctl -s -m immediate stop -D), $_ for running_servers();
}

# --- typing ---------------------------------------------------------------------------------------
my $text = slurp_file($page);
my @foreign = grep { !/^(127\.0\.0\.1|544[12])$/ }
  $text =~ /(?:\b(?:host|port|PGHOST|PGPORT)=| -[hp] |'-p )([^\s']+)/g;
die "the page names a server that this test does not start: @foreign\n" if @foreign;

chdir $ENV{TESTDIR} or die "$ENV{TESTDIR}: $!";
open_terminal('$', 'sh');
Console::run_page($page, sub { wait_for_changes(); keep_logs(); return type(@_) });
close_terminal('$');
is_deeply([ keys %terminal, running_servers(), glob "$home/*" ],
	[], 'the tutorial leaves nothing behind');

done_testing();
