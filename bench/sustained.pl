#!/usr/bin/perl
# The measurements of "make bench-sustained"; started by sustained.sh, which has made the servers.
#
# One pgbench works as fast as it can, for long enough to meet checkpoints, autovacuum and the
# packing of row states.  Its server has a core to itself, as if the peer were on another machine.
# The speed of a machine drifts, so the systems take short turns, and each turn is compared
# with the plain server's turn in the same round.
use strict;
use warnings;
use FindBin;
use lib $FindBin::Bin;
use Getopt::Long;
use List::Util qw(max pairkeys);
use Machine;
use Pair;
use Results;
use Servers;
use Time::HiRes qw(time);

my ($seconds, $scale, @loads) = (150, 10);
GetOptions('seconds=i' => \$seconds, 'scale=i' => \$scale, 'load=s' => \@loads) or exit 1;

my $TURN = 5;       # seconds
my $CLIENTS = 8;    # enough to keep a core busy while commits wait for the disk
my $rounds = max(1, int($seconds / $TURN));
my @TABLES = map { "pgbench_$_" } qw(accounts branches tellers history);
my $UPDATE = <<"SQL";
\\set aid random(1, 100000 * $scale)
UPDATE pgbench_accounts SET abalance = abalance + 1 WHERE aid = :aid;
SQL
my @LOADS = (
	read => [ 'SELECT by key', qw(-b select-only) ],
	mix => [ '90 % SELECT by key, 10 % TPC-B', qw(-b select-only@9 -b tpcb-like@1) ],
	tpcb => [ 'TPC-B', qw(-b tpcb-like) ],
	update => [ 'Single-row UPDATE', '-f', script('update', $UPDATE) ],
	connect =>
	  [ 'TPC-B, with a new connection for each transaction', qw(-b tpcb-like -C -M simple) ]);
my %LOADS = @LOADS;
@loads = qw(read mix tpcb) if !@loads;
$LOADS{$_} or die "there is no load \"$_\"; there are: @{[ pairkeys @LOADS ]}\n" for @loads;

my ($writer_core, $peer_core, $spare_core) = Machine::cores();
die "this benchmark needs two cores\n" if !defined $peer_core;

my $IN_TABLE = 'pg_converge, row states in the table';

# The plain server has no pair.
my %PAIRS = (
	pglogical => Pair::Pglogical->new('pglogical', 'p', 'q'),
	pg_converge => Pair::Converge->new('pg_converge', 'a', 'b'),
	$IN_TABLE => Pair::Converge->new('pg_converge', 's', 't'));
my @SYSTEMS = (qw(plain pglogical pg_converge), $IN_TABLE);

# A load has two tables, each with a row for each system.
my @HEADS = (
	[
		'',
		'tps',
		'of plain',
		'latency at p99, ms',
		"server's CPU, us a transaction",
		"peer's CPU, us a transaction",
		'WAL, bytes a transaction',
		'peer has all after a turn, s'
	],
	[
		'', 'checkpoints',
		'autovacuums', 'packs of row states written',
		'cores busy with other work'
	]);

my $results =
  Results->new(options => "$rounds x $TURN $scale", beside => 'pglogical', page => \&page);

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
	my ($system, @servers) = @_;
	my $pair = $PAIRS{$system};
	$pair->set_up if $pair;
	my $is_group = $pair && $pair->name eq 'pg_converge';
	my $role = $is_group ? 'app' : 'postgres';
	for my $server ($is_group ? $pair->here : @servers)
	{
		my $login = qq{-h "$work" -p $port{$server} -U $role};
		my $out = `"$bin/pgbench" $login -i -q -I tpg -s $scale postgres 2>&1`;
		die "pgbench: $out" if $?;
	}
	$pair->replicate(@TABLES) if $pair;
	$pair->synced if $pair;
	for my $server ($system eq $IN_TABLE ? @servers : ())
	{
		q1($server, qq{SELECT converge.move_state("table", 'column') FROM converge.tables});
	}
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
	my $checkpoints = () =
	  Machine::first_match("$work/$server.log", qr/(.*)/s) =~ /checkpoint starting/g;
	return $checkpoints, split /\|/, q1(
		$server, "SELECT sum(autovacuum_count),
			coalesce(sum(n_tup_ins + n_tup_upd) FILTER (WHERE relname = 'state_packs'), 0)
			FROM pg_stat_all_tables");
}

# Returns the server of a system that gets the load, and its peer if it has one.
sub servers_of
{
	my ($system) = @_;
	my $pair = $PAIRS{$system};
	return $pair ? ($pair->here, $pair->there) : 'plain';
}

# Returns the 99th percentile of the latencies in pgbench's log, in ms, and deletes the log.
sub slowest_latency
{
	my ($file) = glob "$work/latencies.*";
	open my $log, '<', $file or die "$file: $!\n";
	my @us = sort { $a <=> $b } map { (split)[2] } <$log>;
	close $log;
	unlink $file;
	return $us[ 0.99 * @us ] / 1000;
}

# Give a system a turn, and wait for its peer.  Returns the tps, and the cells after "of plain".
sub take_turn
{
	my ($system, @script) = @_;
	my ($server, $peer) = servers_of($system);
	my @before = counters($server, $peer);
	my ($tps, $transactions) = pgbench($server, '-c', $CLIENTS, '-T', $TURN, '--log',
		'--sampling-rate=0.1', "--log-prefix=$work/latencies", @script);
	my $end = time;
	$PAIRS{$system}->synced if $peer;
	my $catch_up = time - $end;
	my @after = counters($server, $peer);
	my ($cpu, $wal, $peer_cpu) = map { ($after[$_] - $before[$_]) / $transactions } 0 .. 2;
	return $tps, sprintf('%.1f', slowest_latency()), sprintf('%.0f', $cpu * 1e6),
	  $peer ? sprintf('%.0f', $peer_cpu * 1e6) : '', sprintf('%.0f', $wal),
	  $peer ? sprintf('%.1f', $catch_up) : '';
}

# Give each system a turn, and add the samples.  Another system begins each round.
sub run_round
{
	my ($round, @script) = @_;
	my %turn = map { $_ => [ take_turn($_, @script) ] }
	  map { $SYSTEMS[ ($round + $_) % @SYSTEMS ] } 0 .. $#SYSTEMS;
	for my $i (0 .. $#SYSTEMS)
	{
		my ($tps, @cells) = @{ $turn{ $SYSTEMS[$i] } };
		my $of_plain = $i > 0 ? sprintf '%.2f', $tps / $turn{plain}[0] : '';
		$results->add_samples($i, $SYSTEMS[$i], sprintf('%.0f', $tps), $of_plain, @cells);
	}
	return;
}

# Measure one load on all systems, after a turn that warms them up.
sub measure
{
	my ($load) = @_;
	my (undef, @script) = @{ $LOADS{$load} };
	my $totals =
	  'SELECT sum(abalance), (SELECT count(*) FROM pgbench_history) FROM pgbench_accounts';
	take_turn($_, @script) for @SYSTEMS;
	my @before = map { [ background_work(servers_of($_)) ] } @SYSTEMS;
	my $busy = Machine::other_work_during(sub { run_round($_, @script) for 1 .. $rounds });
	for my $i (0 .. $#SYSTEMS)
	{
		my ($server, $peer) = servers_of($SYSTEMS[$i]);
		my @after = background_work($server);
		die "the servers of $SYSTEMS[$i] differ\n"
		  if $peer && q1($server, $totals) ne q1($peer, $totals);
		$results->add_samples(
			@SYSTEMS + $i,
			$SYSTEMS[$i],
			(map { $after[$_] - $before[$i][$_] } 0 .. 2),
			sprintf '%.2f', $busy);
	}
	return;
}

# Returns the section of the page about one load, or nothing if it has no rows.
sub section
{
	my ($load) = @_;
	my @rows = $results->rows($load) or return;
	return join "\n", "## $LOADS{$load}[0]\n",
	  map { Results::markdown($_, splice @rows, 0, scalar @SYSTEMS) } @HEADS;
}

sub page
{
	my $clients = defined $spare_core ? 'a third core' : "the peer's core";
	return <<"PAGE";
# Results of `make bench-sustained`

Written by `make bench-sustained BENCH=--results`; do not edit.

$CLIENTS clients of `pgbench` work as fast as they can at scale $scale, with prepared statements
unless they connect each time. Their server has one core to itself, its peer has another, and the
clients run on $clients. All servers use the same disk. They have the default settings of
PostgreSQL, so each commit waits for that disk; pglogical needs `wal_level = logical`, and has
`track_commit_timestamp`. Our nodes are made as in the README; one pair then moves its row states
into the tables, with `converge.move_state()`.

The four systems take turns of $TURN s, for $rounds rounds. A figure with a range is the median of
those turns, with the lowest and the highest in parentheses. "of plain" divides each turn by the
plain server's in the same round. Checkpoints, autovacuums and packs are counted over all rounds;
such background work may fall into another system's turn.

${\ join "\n", map { section($_) } pairkeys @LOADS }
## Circumstances

${\ $results->circumstances }
PAGE
}

for my $system (@SYSTEMS)
{
	start_servers(servers_of($system));
	make_tables($system, servers_of($system));
}
Results::print_row($_) for @HEADS;
for my $load (@loads)
{
	measure($load) if $results->begin($load);
}
$results->finish;
