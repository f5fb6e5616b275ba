# converge.max_lag makes commits pause while a peer is behind.  A pause is seen in
# pg_stat_activity; nothing is timed.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, n int)');
$g->replicate('t');
$a->sql('INSERT INTO t VALUES (1, 0), (2, 0)');
$g->wait_converged;
$a->fails_ok(
	'SET converge.max_lag = -1',
	'22023',
	qr/outside the valid range/,
	'max_lag cannot be negative');

# A procedure that commits until it is canceled.
my $writer = $a->server->background_psql($a->dbname, on_error_stop => 0);
my $pid = $writer->query_safe('SELECT pg_backend_pid()');

sub start_writer
{
	my ($max_lag) = @_;
	$writer->query_until(qr/started/, <<"SQL");
SET converge.max_lag = '$max_lag';
\\echo started
DO \$\$ BEGIN LOOP UPDATE t SET n = n + 1 WHERE id = 1; COMMIT;
	PERFORM count(*) FROM generate_series(1, 5000); END LOOP; END \$\$;
SQL
	return writes(1);
}

sub stop_writer
{
	$a->sql("SELECT pg_cancel_backend($pid)");
	return $a->wait_for("SELECT state FROM pg_stat_activity WHERE pid = $pid", 'idle');
}

# Wait for so many more commits.
sub writes
{
	my ($count) = @_;
	my $n = $a->sql('SELECT n FROM t WHERE id = 1');
	return $a->wait_for("SELECT n >= $n + $count FROM t WHERE id = 1", 't');
}

my $pauses =
  "SELECT wait_event IN ('Extension', 'ConvergeMaxLag') FROM pg_stat_activity WHERE pid = $pid";

# Let a second pass, then look many times.  A writer that is slowed spends nearly all its time so.
sub never_pauses
{
	my $start = $a->sql('SELECT clock_timestamp()');
	$a->wait_for("SELECT clock_timestamp() > timestamptz '$start' + '1 s'", 't');
	return !grep { writes(3); $a->sql($pauses) eq 't' } 1 .. 10;
}

# b stays connected, but cannot apply.
my $blocker = $b->server->background_psql($b->dbname);
$blocker->query_safe('BEGIN; LOCK TABLE t');
start_writer(0);
ok(never_pauses(), 'without max_lag no commit pauses');
stop_writer();
start_writer('1h');
ok(never_pauses(), 'no commit pauses while the lag is within max_lag');
stop_writer();

start_writer('10ms');
ok($a->wait_for($pauses, 't'), 'commits pause beyond max_lag');
ok(writes(3), 'commits that pause still make progress');
ok( $a->wait_for(
		"SELECT ($pauses) AND NOT EXISTS (SELECT FROM pg_locks
		WHERE pid = $pid AND locktype <> 'virtualxid')",
		't'),
	'a session that pauses holds no locks');
ok(stop_writer(), 'one cancel request stops the procedure');
like(
	$writer->{stderr},
	qr/canceling statement due to user request/,
	'the canceled procedure gets the usual error');
$writer->{stderr} = '';
is($a->sql("SET converge.max_lag = '10ms'; UPDATE t SET n = 1 WHERE id = 2 RETURNING n"),
	'1', 'a statement that pauses succeeds');

# The slow query log looks for interrupts after the commit.
$writer->query('SET log_min_duration_statement = 0');
for (1 .. 50)
{
	$writer->{stderr} = '';
	$writer->query_until(qr/started/, "\\echo started\nUPDATE t SET n = n + 1 WHERE id = 2;\n");
	$a->sql("SELECT pg_cancel_backend($pid) WHERE ($pauses)");
	$writer->query('RESET application_name');
	last if $writer->{stderr} =~ /already committed/;
}
like(
	$writer->{stderr},
	qr/\A(?!.*ERROR).*WARNING: +canceling the pause/s,
	'a statement whose pause is canceled succeeds with a warning');
$writer->{stderr} = '';

my $is_served = "SELECT count(*) FROM pg_stat_activity
	WHERE backend_type = 'client backend' AND application_name = 'b'";
start_writer('10ms');
ok($a->wait_for($pauses, 't'), 'commits pause again');
$b->pause('a');
$a->wait_for($is_served, '0');
ok(never_pauses(), 'a peer that has paused its link slows nobody');
$blocker->quit;
$b->server->stop;
ok(never_pauses(), 'a peer that is down slows nobody');
stop_writer();
$writer->quit;

$b->server->start;
$b->wait_ready;
$b->resume('a');
$g->converged_ok('the peer catches up after its downtime', 't');
done_testing();
