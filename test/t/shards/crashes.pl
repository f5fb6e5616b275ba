# A move survives a crash of the source, of the target and of the mover, at each of its steps, and
# is finished by itself.
use strict;
use warnings;
use Converge;
use Shards;
use Test::More;

my $shards = Shards->new([ east => qw(paris london) ], [ west => qw(boston denver) ]);
my ($paris, $london, $boston, $denver) = $shards->nodes;
$shards->migrate(
	"CREATE TABLE account (id int PRIMARY KEY, balance bigint NOT NULL,
		visits converge.pncounter NOT NULL);
	SELECT converge.set_strategy('account', 'balance', 'counter')");
$shards->declare(account => 'id');
$paris->sql('INSERT INTO account SELECT g, 1, 1 FROM generate_series(1, 300) g');
$shards->wait_converged;

my $total = 300;
my $half = 'ARRAY(SELECT generate_series(0, 127))';
my $key = $paris->sql('SELECT min(id) FROM account WHERE converge.bucket_of(id) < 128');
my $pay = "UPDATE router.account SET balance = balance + 1, visits = visits + 1 WHERE id = $key";

sub whole_ok
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$shards->wait_converged('account');
	my $rows =
	  $london->sql('SELECT count(*) FROM account') + $denver->sql('SELECT count(*) FROM account');
	$denver->sql($pay);
	$total++;
	return is(
		"$rows " . $london->sql(
			'SELECT count(*), sum(balance), sum(visits), step
			FROM router.account, converge_internal.current_shard_map() GROUP BY step'
		),
		"300 300|$total|$total|idle",
		$what);
}

# Begins a move of half of the buckets to the shard that does not have them, and stops it before it
# stores a step in the source or the target.  Returns the sides, and the sessions that stop and
# move.
sub move_until
{
	my ($side, $step) = @_;
	my %side =
	  $paris->sql("SELECT converge.shard_of($key)") eq 'east'
	  ? (source => $paris, target => $boston, caller => $london, from => 'east', to => 'west')
	  : (source => $boston, target => $paris, caller => $denver, from => 'west', to => 'east');
	my $stop = Shards::stop_at($side{$side}, $step);
	my $mover = Shards::start($side{caller},
		"SET converge.consistency_timeout = '5s'; SELECT converge.move_buckets($half, '$side{to}')"
	);
	Shards::wait_stopped($side{$side});
	return (\%side, $stop, $mover);
}

sub wait_idle
{
	$_->wait_for('SELECT step FROM converge_internal.current_shard_map()', 'idle')
	  for $shards->nodes;
	return;
}

# The session ends with its server.
sub forget { my ($session) = @_; $session->{run}->kill_kill; return }

# The step that is about to be stored and where, who crashes, and who has the buckets in the end.
for my $case (
	[qw(source copying source from)], [qw(source paused target from)],
	[qw(source paused caller from)], [qw(target paused source from)],
	[qw(target paused target from)], [qw(target paused caller from)],
	[qw(source released source from)], [qw(source released target to)],
	[qw(target moved source to)], [qw(target moved target to)],
	[qw(target moved caller to)], [qw(source idle source to)],
	[qw(target idle caller to)])
{
	my ($where, $step, $victim, $winner) = @$case;
	my ($side, $stop, $mover) = move_until($where, $step);
	my $waiting =
	  $side->{$where}->sql("SELECT pid FROM pg_stat_activity WHERE wait_event = 'advisory'");
	my $what = "$victim crashes before the $where has \"$step\"";
	$side->{$victim}->server->stop('immediate');
	if ($victim eq 'caller')
	{
		# its sessions must not go on for it
		$side->{$where}
		  ->wait_for("SELECT count(*) FROM pg_stat_activity WHERE pid = $waiting", '0');
		is( $side->{$where}
			  ->sql("SELECT count(*) FROM converge.findings WHERE finding ~ '^move of'"),
			1, 'check() reports the move');
	}
	$victim eq $where ? forget($stop) : $stop->quit;
	$mover->();
	$side->{$victim}->start if $victim ne 'target';
	if ($victim eq 'target')
	{
		$side->{caller}->runs_ok($pay, 'writers go on while the node is down');
		$total++;
		$side->{$victim}->start;
	}
	$side->{$victim}->wait_ready;
	wait_idle();
	is($paris->sql("SELECT converge.shard_of($key)"),
		$side->{$winner}, "$what: the buckets are in $side->{$winner}");
	whole_ok("$what: no row is lost or doubled");
}

# --- nodes that are down from the start -----------------------------------------------------------
$paris->sql("SELECT converge.move_buckets($half, 'west')");
$denver->server->stop;
$paris->fails_ok(
	"SELECT converge.move_buckets($half, 'east')",
	'08006',
	qr/all nodes of shard "west" must answer.*"denver"/s,
	'a move needs all nodes of the source');
my $other = $paris->sql('SELECT min(id) FROM account');
like(
	($paris->try("SELECT converge.move_buckets(ARRAY[converge.bucket_of($other)], 'west')"))[2],
	qr/the move is not finished/,
	'a move needs only one node of the target');
is($paris->sql("SELECT converge.shard_of($other), count(*) FROM account WHERE id = $other"),
	'west|1', 'the source keeps its copies while the move is unfinished');
is($paris->sql('SELECT converge.finish_move()'),
	'f', 'a move stays unfinished as long as a node is down');
$denver->start;
$denver->wait_ready;
wait_idle();
is($paris->sql('SELECT converge.finish_move()'),
	't', 'finish_move() ends the move when the node is back');
whole_ok('the ledger is whole');

# --- the only node of the target that has the rows is lost for good -------------------------------
$london->server->stop;
my ($side, $stop, $mover) = move_until(qw(target moved));
$paris->server->stop('immediate');
forget($stop);
$mover->();
$london->start;
$london->wait_ready;
$london->sql("SELECT converge.forget_peer('paris')");
like(
	($boston->try('SELECT converge.finish_move()'))[2],
	qr/has lost the moved rows, so shard "west" keeps them/,
	'the source takes the buckets back');
is($boston->sql('SELECT count(*), sum(balance) FROM router.account'),
	"300|$total", 'the buckets that were taken back have all rows');

done_testing();
