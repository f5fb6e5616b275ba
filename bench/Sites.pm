# Three datacenters on one machine: a network namespace for each, joined by a bridge.  The calling
# script is on the bridge too, and plays the clients.  Nothing can reach the machine's own network.
package Sites;

use strict;
use warnings;
use POSIX ();
use Servers qw($work);
use Time::HiRes qw(sleep);

our %address = (paris => '10.0.0.1', london => '10.0.0.2', tokyo => '10.0.0.3');
my (%keeper, %started);
my $script = $$;

END
{
	local $? = $?;
	if ($$ == $script)
	{
		power_off($_) for keys %keeper;
		kill 'KILL', values %keeper;
	}
}

sub run
{
	my (@command) = @_;
	return system(@command) == 0 || die "failed: @command\n";
}

sub namespace_of { my ($pid) = @_; return readlink("/proc/$pid/ns/net") // '' }

# Returns the words that run a command at a site.
sub at { my ($site) = @_; return 'nsenter', '--preserve-credentials', '-n', '-t', $keeper{$site} }

sub spawn
{
	my ($log, @command) = @_;
	my $pid = fork // die "fork: $!\n";
	return $pid if $pid;
	open STDOUT, '>>', "$work/$log.log" or POSIX::_exit(1);
	open STDERR, '>&', \*STDOUT or POSIX::_exit(1);
	exec @command or POSIX::_exit(1);
}

# Starts the script anew in a namespace of its own, and creates the sites there.
sub create
{
	if (!$ENV{IN_NAMESPACE})
	{
		local $ENV{IN_NAMESPACE} = 1;
		local $ENV{PATH} = "$ENV{PATH}:/usr/sbin";
		exec qw(unshare --user --map-current-user --keep-caps --net), $^X, $0
		  or die "unshare: $!\n";
	}
	run("ip $_")
	  for 'link set lo up', 'link add hub up type bridge', 'address add 10.0.0.9/24 dev hub';
	for my $site (sort keys %address)
	{
		my $pid = $keeper{$site} = spawn('sites', qw(unshare --net sleep 1d));
		sleep 0.01 while namespace_of($pid) eq namespace_of($$);
		run("ip link add $site up master hub type veth peer name line netns $pid");
		run(at($site), 'ip', split ' ')
		  for 'link set lo up', 'link set line up', "address add $address{$site}/24 dev line";
	}
	return;
}

# Starts a program at a site, in the background.
sub start
{
	my ($site, $name, @command) = @_;
	push @{ $started{$site} }, spawn("$name-$site", at($site), @command);
	return;
}

# Drops all packets between a site and these addresses, or this network.
sub cut
{
	my ($site, @others) = @_;
	my $set = '{' . join(',', @others) . '}';
	return run(at($site), 'nft', <<"END");
table ip cut {
	chain in { type filter hook input priority 0; iifname line ip saddr $set drop; }
	chain out { type filter hook postrouting priority 0; oifname line ip daddr $set drop; }
}
END
}

sub heal { my ($site) = @_; return run(at($site), 'nft', 'flush ruleset') }

# Kills all that runs at a site.  Only what start() has started, and its children, can be there.
sub power_off
{
	my ($site) = @_;
	my $namespace = namespace_of($keeper{$site}) or return;
	while (
		my @pids = grep { $_ != $keeper{$site} && namespace_of($_) eq $namespace }
		map { m{(\d+)$} } glob '/proc/[0-9]*')
	{
		kill 'KILL', @pids;
		sleep 0.05;
	}
	waitpid $_, 0 for splice @{ $started{$site} };
	return;
}

1;
