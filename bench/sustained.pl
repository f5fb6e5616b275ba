#!/usr/bin/perl
# The measurements of "make bench-sustained"; started by sustained.sh, which has made the servers.
#
# One pgbench writes as fast as it can for long enough to meet checkpoints, autovacuum and the
# packing of row states.  The writing server has a core to itself, as if its peer were on another
# machine.  The run is divided into ten intervals, each of which gives a sample of the figures.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin;
use Getopt::Long;
use List::Util qw(max sum);
use Machine;
use Pair;
use Results;
use Servers;
use Time::HiRes qw(time);

my ($seconds, $scale, $load) = (600, 10, 'tpcb');
GetOptions('seconds=i' => \$seconds, 'scale=i' => \$scale, 'load=s' => \$load) or exit 1;

my $INTERVALS = 10;
my $CLIENTS   = 8;    # enough to keep a core busy while commits wait for the disk
my $interval  = max(1, int($seconds / $INTERVALS));
my @TABLES    = (qw(heartbeat), map { "pgbench_$_" } qw(accounts branches tellers history));
my %LOADS     = (
	tpcb   => [ 'TPC-B', '-b', 'tpcb-like' ],
	update => [ 'Single-row UPDATE', '-f', script('update',
		"\\set aid random(1, 100000 * $scale)\nUPDATE pgbench_accounts SET abalance = abalance + 1 WHERE aid = :aid;\n") ]);
$LOADS{$load} or die "there is no load \"$load\"; there are: @{[ sort keys %LOADS ]}\n";

my ($writer_core, $peer_core, $spare_core) = Machine::cores();
die "this benchmark needs two cores\n" if !defined $peer_core;

# The plain server has no pair.
my %PAIRS = (pglogical => Pair::Pglogical->new('pglogical', 'p', 'q'), pg_converge => Pair::Converge->new('pg_converge', 'a', 'b'));
my @SYSTEMS = qw(plain pglogical pg_converge);

# The two rows of each part.
my ($SPEED, $BACKGROUND) = (0, 1);
my @HEADS = (
	[ '', 'tps', 'of plain', 'mean latency, ms', "writer's CPU, us a transaction", "peer's CPU, us a transaction",
		"writer's WAL, bytes a transaction", 'lag of the peer, s' ],
	[ '', 'latency at p99, ms', 'peer has all after the end, s', 'checkpoints', 'autovacuums', 'packs of row states written',
		'cores busy with other work' ]);

my $results = Results->new(options => "$interval $scale", beside => 'pglogical', page => \&page);

# Start servers on their cores, and leave this process on that of the clients.
sub start_servers
{
	my @servers = @_;
	my @cores = ($writer_core, $peer_core);
	for my $server (@servers)
	{
		Machine::pin(shift @cores);
		ctl($server, 'start');
	}
	return Machine::pin($spare_core // $peer_core);
}

# Make and fill the tables.  A group replicates that; the servers of pglogical are filled alike.
sub make_tables
{
	my ($pair, @servers) = @_;
	$pair->set_up if $pair;
	my $is_group = $pair && $pair->name eq 'pg_converge';
	my $role = $is_group ? 'app' : 'postgres';
	for my $server ($is_group ? $pair->here : @servers)
	{
		my $out = `"$bin/pgbench" -h "$work" -p $port{$server} -U $role -i -q -I tpg -s $scale postgres 2>&1`;
		die "pgbench: $out" if $?;
		q1($server, "SET ROLE $role; CREATE TABLE heartbeat (id int PRIMARY KEY, at timestamptz); INSERT INTO heartbeat VALUES (1, now())");
	}
	$pair->replicate(@TABLES) if $pair;
	$pair->synced if $pair;
	q1($_, 'VACUUM ANALYZE') for @servers;
	q1($_, 'CHECKPOINT') for @servers;
	return;
}

# Returns the writer's CPU time and WAL so far, and the peer's CPU time.
sub counters
{
	my ($writer, $peer) = @_;
	return Servers::cpu_so_far($writer), lsn($writer), $peer ? Servers::cpu_so_far($peer) : 0;
}

# Returns how many checkpoints, autovacuums and writes to packs of row states a server has had.
sub background_work
{
	my ($server) = @_;
	my $checkpoints = () = Machine::first_match("$work/$server.log", qr/(.*)/s) =~ /checkpoint starting/g;
	return $checkpoints, split /\|/, q1($server, "SELECT sum(autovacuum_count),
		coalesce(sum(n_tup_ins + n_tup_upd) FILTER (WHERE relname = 'state_packs'), 0) FROM pg_stat_all_tables");
}

# Run pgbench, and add the samples of each interval as it ends.
sub run_load
{
	my ($system, $writer, $peer) = @_;
	my (undef, @script) = @{ $LOADS{$load} };
	my @plain = $system eq 'plain' ? () : $results->samples("$load plain", $SPEED, 1);
	my $length = $interval * $INTERVALS + 1;    # pgbench may not report an interval that ends with the run
	my $heartbeat = start_pgbench($writer, '-T', $length, '-f',
		script('heartbeat', "UPDATE heartbeat SET at = clock_timestamp();\n\\sleep 100 ms\n"));
	my @before = counters($writer, $peer);
	my ($output, $reported_until, $reports) = ('', 0, 0);
	open my $progress, '-|', 'sh', '-c', 'exec "$@" 2>&1', 'sh', Servers::pgbench_command($writer, '-c', $CLIENTS, '-T', $length,
		'-P', $interval, '--log', '--sampling-rate=0.1', "--log-prefix=$work/latencies", @script) or die "pgbench: $!\n";
	while (my $line = <$progress>)
	{
		$output .= $line;
		my ($until, $tps, $latency) = $line =~ /^progress: ([\d.]+) s, ([\d.]+) tps, lat ([\d.]+)/ or next;
		next if ++$reports > $INTERVALS;
		my @after = counters($writer, $peer);
		my $transactions = max(1, $tps * ($until - $reported_until));
		my ($cpu, $wal, $peer_cpu) = map { ($after[$_] - $before[$_]) / $transactions } 0 .. 2;
		($reported_until, @before) = ($until, @after);
		$results->add_samples($SPEED, $system, sprintf('%.0f', $tps), @plain ? sprintf('%.2f', $tps * @plain / sum @plain) : '',
			sprintf('%.2f', $latency), sprintf('%.0f', $cpu * 1e6), $peer ? sprintf('%.0f', $peer_cpu * 1e6) : '', sprintf('%.0f', $wal),
			$peer ? q1($peer, 'SELECT round(extract(epoch FROM clock_timestamp() - at), 1) FROM heartbeat') : '');
	}
	close $progress or die "pgbench failed\n$output";
	finish_pgbench($heartbeat);
	return;
}

# Returns the 99th percentile of the latencies in pgbench's log for each interval, in ms, and deletes the log.
sub slowest_latencies
{
	my ($file) = glob "$work/latencies.*";
	my ($start, @by_interval);
	open my $log, '<', $file or die "$file: $!\n";
	while (my $line = <$log>)
	{
		my (undef, undef, $us, undef, $second) = split ' ', $line;
		$start //= $second;
		push @{ $by_interval[ ($second - $start) / $interval ] }, $us;
	}
	close $log;
	unlink $file;
	return map { sprintf '%.1f', (sort { $a <=> $b } @$_)[ 0.99 * @$_ ] / 1000 } grep { defined } @by_interval[ 0 .. $INTERVALS - 1 ];
}

# Measure one system.
sub measure
{
	my ($system) = @_;
	my $pair = $PAIRS{$system};
	my @servers = $pair ? ($pair->here, $pair->there) : 'plain';
	start_servers(@servers);
	make_tables($pair, @servers);
	my @before = background_work($servers[0]);
	my $busy = Machine::other_work_during(sub { run_load($system, @servers) });
	my $end = time;
	$pair->synced if $pair;
	my $catch_up = $pair ? sprintf('%.1f', time - $end) : '';
	my @after = background_work($servers[0]);
	my $totals = 'SELECT sum(abalance), (SELECT count(*) FROM pgbench_history) FROM pgbench_accounts';
	die "the servers of $system differ\n" if $pair && q1($servers[0], $totals) ne q1($servers[1], $totals);
	$results->add_samples($BACKGROUND, $system, [ slowest_latencies() ], $catch_up, (map { $after[$_] - $before[$_] } 0, 1),
		$system eq 'pg_converge' ? $after[2] - $before[2] : '', sprintf '%.2f', $busy);
	$results->end_part;
	ctl($_, '-m', 'immediate', 'stop') for @servers;
	return;
}

# Returns the section of the page about one load, or nothing if it has no rows.
sub section
{
	my ($name) = @_;
	my @parts = grep { @$_ } map { [ $results->rows("$name $_") ] } @SYSTEMS or return;
	return join "\n", "## $LOADS{$name}[0]\n",
	  map { my $row = $_; Results::markdown($HEADS[$row], grep { defined } map { $_->[$row] } @parts) } $SPEED, $BACKGROUND;
}

sub page
{
	my $clients = defined $spare_core ? 'a third core' : "the peer's core";
	return <<"PAGE";
# Results of `make bench-sustained`

Written by `make bench-sustained BENCH=--results`; do not edit.

$CLIENTS clients of `pgbench` write as fast as they can for ${\ ($interval * $INTERVALS) } s, with prepared statements, at scale $scale. The writing server has one core
to itself, its peer has another, and the clients run on $clients. Both servers use the same disk. They have the default settings
of PostgreSQL, so each commit waits for that disk; pglogical needs `wal_level = logical`, and has `track_commit_timestamp`. Our nodes are made as in the README.

A figure with a range is the median of $INTERVALS intervals of $interval s, with the lowest and the highest in parentheses. "of plain" divides each
interval by the mean of the plain server. The lag is known to 0.1 s. Checkpoints, autovacuums and packs are the writer's, over the whole run.

${\ join "\n", map { section($_) } sort keys %LOADS }
## Circumstances

${\ $results->circumstances }
PAGE
}

Results::print_row($_) for @HEADS;
for my $system (@SYSTEMS)
{
	measure($system) if $results->begin("$load $system");
}
$results->finish;
