#!/usr/bin/perl
# The tables of docs/development/scale.md: CPU, traffic, processes, hops and delays of real nodes.
# Started by nodes.sh, which has made the server "model".  Each group gets new copies of that, with
# several nodes on each, and default settings but for converge.fanout.  The nodes are configured
# manually, because a hundred joins would take longer than the measurement.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin;
use List::Util qw(max min sum);
use Servers;
use Time::HiRes qw(sleep time);

my $idle_seconds = $ENV{SECONDS_EACH} || 60;
my $QUIET_AFTER = 70;    # seconds; within a minute of a write, peers exchange their facts once
my $ROWS = 300;          # five a second, for as long as the longest cycle of the reports
my $SAMPLES = 7;
my $PAUSE = 'SELECT pg_sleep(3 + random())';    # so that each sample meets an idle group

# "mesh": all are linked.  "fanout": all are listed, with a fan-out of 3.  "hub": the first node is
# the hub of the others, which are behind NAT.
my %sizes = (mesh => [ 2, 4, 8, 16 ], fanout => [ 16, 32, 64, 100 ], hub => [ 8, 24, 101 ]);
my @groups = map {
	my ($shape, $size) = /^(\w+)(?:=(\d+))?$/;
	die "ONLY may name mesh, fanout and hub, with sizes: mesh=16 hub\n" if !$sizes{ $shape // '' };
	map { [ $shape, $_ ] } $size // @{ $sizes{$shape} };
} split ' ', $ENV{ONLY} || 'mesh fanout hub';

my (@servers, @nodes, @delays);

END
{
	local $?;
	system("$bin/pg_ctl", '-s', '-D', "$work/$_", '-m', 'immediate', 'stop') for @servers;
}

# Start a server with a database that the nodes are copies of.
sub add_server
{
	my $server = 's' . (@servers + 1);
	$port{$server} = 100 + @servers;
	system('cp', '-a', "$work/model", "$work/$server") == 0 or die "cannot copy the server\n";
	ctl($server, '-o', "-p $port{$server}", 'start');
	push @servers, $server;
	q1($server,
			"CREATE EXTENSION pg_converge; SELECT converge.grant_peer('replicator');"
		  . 'CREATE TABLE sale (id bigint PRIMARY KEY, at timestamptz DEFAULT now(), note text)');
	return $server;
}

sub address
{
	my ($shape, $from, $to) = @_;
	return if $from eq $to || ($shape eq 'hub' && $from ne $nodes[0] && $to ne $nodes[0]);
	return "$to=inbound user=replicator" if $shape eq 'hub' && $from eq $nodes[0];
	return "$to=host=$work port=$port{$to} dbname=$to user=replicator";
}

sub make_group
{
	my ($shape, $size) = @_;

	# the nodes of a server share room for 1024 members, and a hub has a server to itself
	my $together = min($shape eq 'mesh' ? 8 : 12, int(1024 / $size));
	my $server;
	@nodes = map { "n$_" } 1 .. $size;
	for my $i (0 .. $#nodes)
	{
		my $node = $nodes[$i];
		$server = add_server() if $i == 0 || ($i - ($shape eq 'hub')) % $together == 0;
		($port{$node}, $database{$node}) = ($port{$server}, $node);
		q1($server, "CREATE DATABASE $node TEMPLATE postgres");
		q1($server,
				"ALTER DATABASE $node SET converge.node_name = $node;"
			  . "ALTER DATABASE $node SET converge.default_state = outside;"
			  . "ALTER DATABASE $node SET converge.fanout = "
			  . ($shape eq 'fanout' ? 3 : 0));
		q1($node, "SET client_min_messages = error; SELECT converge.replicate('sale')");
	}
	for my $node (@nodes)
	{
		my $peers = join ', ', map { address($shape, $node, $_) } @nodes;
		q1($node, "ALTER DATABASE $node SET converge.peers = '$peers'");
	}

	# All begin together.  A node that began alone would have to link with every other.
	for my $each (@servers)
	{
		q1($each, 'ALTER SYSTEM SET converge.exchange = on');
		q1($each, 'SELECT pg_reload_conf()');
	}
	return;
}

sub drop_group
{
	ctl($_, '-m', 'immediate', 'stop'), system('rm', '-rf', "$work/$_") for splice @servers;
	return;
}

sub await
{
	my ($what, $condition) = @_;
	my $deadline = time + 600;
	until ($condition->())
	{
		die "not within ten minutes: $what\n" if time > $deadline;
		sleep 1;
	}
	return;
}

sub await_rows
{
	my ($rows) = @_;
	for my $node (@nodes)
	{
		await("$node has $rows rows", sub { q1($node, 'SELECT count(*) FROM sale') == $rows });
	}
	return;
}

# For each node, the peers that it has links with.
sub links
{
	my $sql = "SELECT name FROM converge.stat_peers WHERE state = 'streaming' ORDER BY 1";
	return { map { $_ => [ split /\n/, q1($_, $sql) ] } @nodes };
}

# Return the links, once next to none of them come or go.
sub settled_links
{
	my ($links, %before);
	my $heartbeat = q1($nodes[0],
		"SELECT extract(epoch FROM current_setting('converge.heartbeat_interval')::interval)");

	# a link that is no longer needed lingers for six heartbeats
	await(
		'the links settle',
		sub {
			sleep 7 * $heartbeat;
			$links = links();
			my $changed = grep { "@{ $links->{$_} }" ne ($before{$_} // '') } @nodes;
			%before = map { $_ => "@{ $links->{$_} }" } @nodes;
			return $changed <= @nodes / 20;
		});
	return $links;
}

# The most links that a row has to pass.
sub most_hops
{
	my ($links) = @_;
	my $most = 0;
	for my $node (@nodes)
	{
		my %hops = ($node => 0);
		for (my @queue = $node; my $from = shift @queue;)
		{
			push @queue, map { $hops{$_} = $hops{$from} + 1; $_ }
			  grep { !exists $hops{$_} } @{ $links->{$from} };
		}
		$most = max($most, values %hops);
	}
	return $most;
}

# For each node, the bytes that it has received and sent so far, and when that was.
sub traffic
{
	my $sql =
	  'SELECT sum(bytes + sent_bytes), extract(epoch FROM now()) FROM converge.stat_traffic';
	return [ map { [ split /\|/, q1($_, $sql) ] } @nodes ];
}

# Return two lists: each node's bytes a second, and its share of its server's CPU ms a second.
sub idle_rates
{
	my $before = traffic();
	my %began = map { $_ => [ cpu($_), time ] } @servers;
	sleep $idle_seconds;
	my %cores = map { $port{$_} => (cpu($_) - $began{$_}[0]) / (time - $began{$_}[1]) } @servers;
	my $after = traffic();
	my @bytes =
	  map { ($after->[$_][0] - $before->[$_][0]) / ($after->[$_][1] - $before->[$_][1]) }
	  0 .. $#nodes;
	my %sharing;
	$sharing{$_}++ for @port{@nodes};
	return \@bytes, [ map { 1000 * $cores{$_} / $sharing{$_} } @port{@nodes} ];
}

# Return the bytes beyond the idle ones that a row takes, for each node that gets it.
sub bytes_of_row
{
	my (@idle) = @_;
	my $before = traffic();
	q1($nodes[-1],
			"DO \$\$ BEGIN FOR i IN 1 .. $ROWS LOOP"
		  . " INSERT INTO sale (id, note) VALUES (1000 + i, 'sold');"
		  . 'COMMIT; PERFORM pg_sleep(0.2); END LOOP; END $$');
	await_rows(@nodes + $ROWS);
	my $after = traffic();

	# both ends of a link count its bytes
	return sum(
		map {
			$after->[$_][0] - $before->[$_][0] - $idle[$_] * ($after->[$_][1] - $before->[$_][1])
		} 0 .. $#nodes) / 2 / $ROWS / $#nodes;
}

# Return a node's workers, the connections of its peers, and the private memory of both in MB.
sub processes
{
	my ($node) = @_;
	return [
		split /\|/,
		q1( $node, q{
			SELECT count(*) FILTER (WHERE backend_type <> 'client backend'),
				count(*) FILTER (WHERE backend_type = 'client backend'),
				sum(substring(pg_read_file('/proc/' || pid || '/smaps_rollup', 0, 4096, true)
					FROM 'Pss_Anon:\s+(\d+)')::int) / 1024
			FROM pg_stat_activity WHERE datname = current_database()
				AND (backend_type LIKE 'pg_converge%' OR usename = 'replicator')})
	];
}

# Return the median of the milliseconds that a session prints.
sub median_ms
{
	my ($session) = @_;
	my @times = map { /^Time: ([\d.]+)/ } <$session>;
	close $session or die "psql has failed\n";
	return median(@times);
}

# Return how many ms a row takes from the last node to one in the middle.
sub row_delay
{
	my @ids = map { -$_ } 1 .. $SAMPLES;
	my $reader = start_session(
		$nodes[ $#nodes / 2 ],
		map {
			"DO 'BEGIN WHILE NOT EXISTS (SELECT FROM sale WHERE id = $_) LOOP
				PERFORM pg_sleep(0.002); END LOOP; END';
			SELECT 'Time: ' || 1000 * extract(epoch FROM clock_timestamp() - at)
			FROM sale WHERE id = $_"
		} @ids);
	q1($nodes[-1], "$PAUSE; INSERT INTO sale VALUES ($_, clock_timestamp())") for @ids;
	return median_ms($reader);
}

# Return how many ms a statement takes on the last node, if "read" or "write" needs a quorum.
sub quorum_delay
{
	my ($kind, $sql) = @_;
	my $level = "converge.${kind}_consistency";
	my @sample = ($PAUSE, "SET $level = quorum", '\timing on', $sql, '\timing off', "RESET $level");
	return median_ms(
		start_session(
			$nodes[-1],
			q{SET converge.consistency_timeout = '1min'},
			(@sample) x $SAMPLES));
}

# Freeze the last node's processes, and return after how many seconds a peer drops their link.
sub dead_link_delay
{
	my $node = $nodes[-1];
	my $linked = q{SELECT name FROM converge.stat_peers WHERE state = 'streaming'};
	my $peer = q1($node, "$linked LIMIT 1");
	my @pids = split /\n/,
	  q1($node,
		"SELECT pid FROM pg_stat_activity WHERE datname = '$node' AND pid <> pg_backend_pid()");
	my $began = time;
	kill STOP => @pids;

	# the server is not frozen, so the peer soon has a new link
	my $old = "$linked AND name = '$node' AND connected_since < to_timestamp($began)";
	await('the dead link is noticed', sub { !q1($peer, $old) });
	kill CONT => @pids;
	return time - $began;
}

# Print a row for the nodes with these indexes: the median, and the highest if that is more.
sub print_row
{
	my ($name, $indexes, $measured, @rest) = @_;
	my @cells = map {
		my @values = @$_[@$indexes];
		my ($median, $most) = map { sprintf '%.0f', $_ } median(@values), max(@values);
		$most > $median * 1.1 ? "$median ($most)" : $median;
	} @$measured;
	print '| ', join(' | ', $name, scalar @nodes, @cells, @rest), " |\n";
	return;
}

local $| = 1;
print
  '| node | nodes | workers | connections | private MB | idle CPU ms a second |',
  ' idle bytes a second | bytes of a row | most hops |',
  "\n",
  '| --- |', ' ---: |' x 8, "\n";
for (@groups)
{
	my ($shape, $size) = @$_;
	make_group($shape, $size);
	q1($nodes[$_], "INSERT INTO sale (id) VALUES ($_)") for 0 .. $#nodes;
	await_rows($size);
	my $quiet = time + $QUIET_AFTER;
	my $hops = most_hops(settled_links());
	sleep max($quiet - time, 0);
	my ($idle, $cpu) = idle_rates();
	my @processes = map { processes($_) } @nodes;
	my @measured = (
		(   map {
				my $i = $_;
				[ map { $_->[$i] } @processes ]
			} 0 .. 2),
		$cpu,
		$idle);
	my @row = (sprintf('%.0f', bytes_of_row(@$idle)), $hops);
	my %name = (mesh => 'in a full mesh', fanout => 'with a fan-out of 3', hub => 'a shop');
	print_row($name{$shape}, [ ($shape eq 'hub' ? 1 : 0) .. $#nodes ], \@measured, @row);
	print_row('its hub', [0], \@measured, '', '') if $shape eq 'hub';
	push @delays,
	  [
		$name{$shape}, $size, row_delay(),
		quorum_delay(write => 'UPDATE sale SET at = now() WHERE id = 0'),
		quorum_delay(read => 'SELECT FROM sale WHERE id = 0'),
		dead_link_delay()
	  ];
	drop_group();
}
print "\n| node | nodes | row ms | quorum write ms | quorum read ms | dead link s |\n", '| --- |',
  ' ---: |' x 5, "\n";
printf "| %s | %d | %.0f | %.0f | %.0f | %.0f |\n", @$_ for @delays;
