# How long changes take: slow networks are seen in the percentiles, and wrong clocks are
# not.  What to expect is what docs/development/scale.md has measured.
use strict;
use warnings;
use Clock;
use Converge;
use FindBin;
use IPC::Run;
use List::Util qw(max min);
use Test::More;
use Time::HiRes qw(time);

my $g =
  Converge->new_group(names => [qw(a b)], proxied => 1, conf => "converge.max_clock_skew = '2h'\n");
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v int)');
$g->replicate('t');
$a->sql('INSERT INTO t SELECT i, 0 FROM generate_series(1, 50) i');
$g->converged_ok('two nodes', 't');

sub figures
{
	my ($node, $origin) = @_;
	return split /\|/, $node->sql(
		"SELECT entries, mean_ms, p50_ms, p95_ms, p99_ms, max_ms FROM converge.stat_convergence
		WHERE origin = '$origin'"
	);
}

# --- nothing was measured yet -----------------------------------------------------------
$b->sql('SELECT converge.stat_reset()');
is($b->sql('SELECT * FROM converge.stat_convergence ORDER BY 1'),
	"a|0|||||\neverywhere|0|||||", 'what was not measured is not zero');
is($b->sql("SELECT converge.staleness_probability('1 s') IS NULL"),
	't', 'the probability of staleness is unknown before any measurement');
is( $b->sql(
		"SELECT entries, errors, stats_reset > now() - interval '1 h' FROM converge.stat_peers"),
	'0|0|t',
	'counters begin anew');

# --- networks of 0, 10 and 500 ms, and clocks that are an hour apart ---------------------------
# A transaction takes as long as its answer is held back, or longer, but no longer than it is waited
# for here.  Figures are as wrong as the peer's clock was measured, which is looked at as well,
# unless that makes them less than nothing: so it can be after a slow link, and then the clock is
# measured anew.
sub ahead
{
	return 1000 *
	  $_[0]->sql("SELECT clock_ahead FROM converge.stat_peers WHERE name = '" . $_[1]->name . q{'});
}

sub measure
{
	my ($from, $to, $really_ahead) = @_;
	my $origin = $from->name;
	for my $try (1 .. 20)
	{
		$to->sql('SELECT FROM converge.check()') if $try > 1;
		my $error = ahead($to, $from) - 1000 * $really_ahead;
		my $longest = 0;
		$g->all('SELECT converge.stat_reset()');
		for my $n (1 .. 3)
		{
			my $began = time;
			$from->sql("UPDATE t SET v = v + 1 WHERE id = $n");
			$to->wait_for("SELECT entries FROM converge.stat_convergence WHERE origin = '$origin'",
				$n);
			$longest = max($longest, 1000 * (time - $began));
		}
		my ($n, @ms) = figures($to, $origin);
		next if min(@ms) == 0;
		# it has not been measured anew meanwhile
		return ($n, $longest, map { $_ - $error } @ms)
		  if $error == ahead($to, $from) - 1000 * $really_ahead;
	}
	return (0, 0, (0) x 5);
}

Clock::restart($a, 0);
for my $wrong (0, -3600)
{
	my $clock = $wrong ? 'a clock that was set back by an hour' : 'clocks that agree';
	Clock::set($a, $wrong);
	for my $link ([ $a, $b, $wrong ], $wrong ? [ $b, $a, -$wrong ] : ())
	{
		my ($there, $here, $ahead) = @$link;
		$here->sql('SELECT FROM converge.check()');
		ok( $here->wait_for(
				"SELECT abs(clock_ahead - ($ahead)) < 60 FROM converge.stat_peers WHERE name = '"
				  . $there->name . q{'}),
			"$clock: clock_ahead shows the difference");
		my $finding =
		  $here->sql('SELECT finding FROM converge.check() WHERE subject = \'peer '
			  . $there->name
			  . "' AND finding ~ 'clock'");
		like(
			$finding,
			$ahead
			? qr/^clock is 3\d\d\d\.\d s ${\ ($ahead < 0 ? 'behind' : 'ahead of')} the local clock$/
			: qr/^$/,
			"$clock: check() tells only of a wrong clock");
		ok( $here->wait_for(
				"SELECT lag_seconds < 60 FROM converge.stat_peers WHERE name = '"
				  . $there->name . q{'}),
			'the lag is by one clock');
		for my $delay (0, 10, 500)
		{
			$g->fault('delay', @$_, $delay) for [qw(a b)], [qw(b a)];
			my ($n, $longest, @ms) = measure($there, $here, $ahead);
			is($n, 3,
					"$clock, answers of "
				  . $there->name
				  . " take $delay ms: each transaction is counted once");
			cmp_ok(min(@ms), '>=', $delay, "no figure is less than the delay: @ms");
			cmp_ok(max(@ms), '<=', $longest, "no figure is more than $longest");
			ok($ms[1] <= $ms[2] && $ms[2] <= $ms[3] && $ms[3] <= $ms[4],
				'the percentiles are in order');
			ok( $there->wait_for(
					"SELECT mean_ms >= $delay FROM converge.stat_convergence
					WHERE origin = 'everywhere'"
				),
				'the time until changes are everywhere includes the delay');
		}
	}
}
is( $a->sql(
		"SELECT converge.staleness_probability('100 ms'), converge.staleness_probability('1 h')"),
	'1|0',
	'a read misses what is 100 ms old, and nothing that is an hour old');
$g->fault('delay', @$_, 0) for [qw(a b)], [qw(b a)];

# --- a member that is away -----------------------------------------------------------------
$b->pause('a');
$a->sql('SELECT converge.stat_reset()');
$a->sql('UPDATE t SET v = 0 WHERE id = 1');
$a->sql('UPDATE t SET v = 0 WHERE id = 2');
ok($a->wait_for('SELECT lacks_entries FROM converge.stat_peers', '2'),
	'what a peer lacks is shown');
is((figures($a, 'everywhere'))[0], 0, 'a change that a peer lacks is not counted as everywhere');
$b->resume('a');
ok($a->wait_for("SELECT entries > 0 FROM converge.stat_convergence WHERE origin = 'everywhere'"),
	'a change is counted as everywhere once it has arrived');
ok($a->wait_for('SELECT lacks_entries FROM converge.stat_peers', '0'), 'nothing is lacking');

# --- a clock that is set back while nothing is heard ---------------------------------------
# What was noted before lies ahead then.  It is not taken for the latest news, and nobody waits for
# it.
$g->pause;
$a->sql('UPDATE t SET v = 0 WHERE id = 3');
my %run = (
	compare => ["SELECT * FROM converge.compare('t', 'b')"],
	commit => [
		"SET converge.consistency_timeout = '10s'",
		"SET converge.write_consistency = 'all'",
		'UPDATE t SET v = 0 WHERE id = 4'
	]);
for my $name (keys %run)
{
	my $sql = $run{$name};
	$run{$name} = my $run = { out => '', err => '' };
	$run->{psql} = IPC::Run::start([ 'psql', '-XAtqd', $a->connstr, map { ('-c', $_) } @$sql ],
		'<', \undef, '>', \$run->{out}, '2>', \$run->{err}, IPC::Run::timeout($Converge::timeout));
}
ok( $b->wait_for(
		"SELECT max(query_start - backend_start) > '1 s' FROM pg_stat_activity
		WHERE query LIKE '%converge.digests(%' AND pid <> pg_backend_pid()"
	),
	'a comparison looks at rows on their way');
Clock::set($a, -7000);
ok($a->wait_for('SELECT state, silent FROM converge.sync_verdict()', 'partitioned|{b}'),
	'who is silent is not taken for one who was heard of lately');
$_->{psql}->finish for values %run;
like(
	$run{compare}{err},
	qr/\d (row was|rows were) not compared because changes are in transit/,
	'a comparison ends');
is($run{compare}{out}, '', 'a comparison takes rows on their way for no difference');
like(
	$run{commit}{err},
	qr/did not reach consistency level "all"/,
	'a commit that waits for all nodes does not wait for the clock');
$g->resume;
$g->converged_ok('after the nodes are in touch again', 't');

# --- conflicts -------------------------------------------------------------------------------
$g->pause;
$_->sql("UPDATE t SET v = v + 1 WHERE id IN (1, 2)") for $a, $b;
$g->resume;
$g->converged_ok('concurrent updates', 't');
is( $a->sql(
		"SELECT table_name, sum(count), sum(keys), bool_and(last_at > now() - interval '1 h')
		FROM converge.stat_conflicts GROUP BY 1"
	),
	't|2|2|t',
	'conflicts are counted by table');

# --- what to expect ---------------------------------------------------------------------------
open my $page, '<', "$FindBin::Bin/../../../docs/development/scale.md" or die;
my %topology =
  ('in a full mesh' => 'mesh', 'a shop' => 'star', 'with a fan-out of 3' => 'random 3');
my (@off, %seen);
while (my $line = <$page>)
{
	my ($kind, $nodes, $hops) = $line =~ /^\| ([a-z][^|]*) \| (\d+) \|.* (\d+) \|$/ or next;
	next if !$topology{$kind};
	my $expected = $a->sql(
		"SELECT extract(epoch FROM converge.estimate_convergence($nodes,
			'$topology{$kind}', '1 s', '0'))::int"
	);
	$seen{$kind} = 1;
	push @off, "$nodes nodes, $kind: $expected, measured $hops"
	  if abs($expected - $hops) > ($kind =~ /fan-out/ ? 3 : 0);
}
is(join(' ', scalar keys %seen, @off),
	'3', 'hops are those that were measured, with a fan-out within three');
is($a->sql("SELECT converge.estimate_convergence(16, 'ring', '1 s', '0')"),
	'00:00:08', 'a ring takes half its nodes');
is($a->sql('SELECT converge.estimate_convergence(3), converge.estimate_convergence(1)'),
	'00:00:00.002|00:00:00', 'estimate_convergence() has defaults');
$a->fails_ok(
	"SELECT converge.estimate_convergence(3, 'tree')",
	'22023',
	qr/unrecognized topology "tree"/,
	'estimate_convergence() refuses an unknown topology');
$a->fails_ok(
	'SELECT converge.estimate_convergence(0)',
	'22023',
	qr/number of nodes must be at least 1/,
	'estimate_convergence() refuses zero nodes');

done_testing();
