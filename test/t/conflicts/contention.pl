# An entry gives way to local transactions at first, and wins in the end.  While it waits for an
# idle session it holds no rows.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($a, $b) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, n int, note text); CREATE TABLE news (id int PRIMARY KEY)'
);
$g->replicate('t', 'news');
$a->sql('INSERT INTO t SELECT generate_series(1, 2000), 0');
$g->converged_ok('two nodes', 't');

sub session
{
	my $session = $b->server->background_psql($b->dbname, on_error_stop => 0);
	return ($session, $session->query_safe('SELECT pg_backend_pid()'));
}

sub blocks { return "SELECT $_[0] = ANY (blocked_by) FROM converge.stat_peers" }

# Update all rows in the order of their keys: in memory, or in an entry that comes in parts.
my $round = 0;

sub backfill
{
	my ($bytes, $first, $last) = @_;
	my $note = ++$round . ':';
	$a->sql(
		"DO \$\$ BEGIN FOR i IN $first .. $last LOOP UPDATE t
			SET note = rpad('$note', $bytes, md5(i::text)) WHERE id = i; END LOOP; END \$\$"
	);
	return "SELECT count(*) = $last - $first + 1 FROM t WHERE note LIKE '$note%'";
}

# --- a session that is idle with one row locked ---------------------------------------------------
my ($idle, $pid) = session();
for ([ 'small', 10, 1990 ], [ 'large', 10, 1 ], [ 'spilled', 1000, 1 ])
{
	my ($size, $bytes, $first) = @$_;
	$idle->query_safe('BEGIN; SELECT FROM t WHERE id = 1999 FOR UPDATE');
	my $applied = backfill($bytes, $first, 2000);
	my $stuck_without_locks = <<"SQL";
SELECT s."table", s.key, s.sqlstate, s.command
	FROM converge.stuck_entries s, converge.stat_peers p, pg_stat_activity x
WHERE x.pid = p.pid AND x.backend_xid IS NULL AND NOT EXISTS
	(SELECT FROM pg_locks WHERE pid = x.pid AND relation = 't'::regclass)
SQL
	ok( $b->wait_for(
			$stuck_without_locks, "public.t|(id)=(1999)|55P03|SELECT pg_terminate_backend($pid)"),
		"$size entry: row and session are named, and it holds nothing");
	my $attempts = $b->sql('SELECT attempts FROM converge.stuck_entries');
	is($b->sql('SELECT id FROM t WHERE id = 1995 FOR UPDATE NOWAIT'),
		'1995', 'the other rows of a waiting entry are free');
	is(scalar(grep { $b->sql(blocks($pid)) eq 't' } 1 .. 20),
		20, 'blocked_by names the session every time');
	$b->fails_ok(
		"SELECT converge.quarantine_stuck('a')",
		'55000',
		qr/waiting for a lock/,
		'a wait is no reason for quarantine');
	is($b->sql('SELECT attempts FROM converge.stuck_entries'),
		$attempts, 'a waiting entry is not tried in vain');
	$idle->query_safe('COMMIT');
	ok($b->wait_for($applied), 'the entry is applied when the session ends');
	is($b->sql('SELECT count(*) FROM converge.stuck_entries'),
		'0', 'an applied entry leaves stuck_entries');
}
$idle->quit;

# --- deadlocks ------------------------------------------------------------------------------------
# Two sessions take turns, so that one of them always holds a late row and then wants the first.
# They never check for deadlocks by themselves, like sessions that have waited long.
# Returns how often the entry gave way; it can do so and win within one turn.
sub outlast
{
	my ($bytes, $last) = @_;
	my @sessions = map { [ session() ] } 0, 1;
	my $retries = 'SELECT retries FROM converge.stat_peers';
	my $before = $b->sql($retries);
	$_->[0]->query_safe("SET deadlock_timeout = '1h'") for @sessions;
	$sessions[0][0]->query_safe(
		"BEGIN; SELECT FROM t WHERE id = $last FOR KEY SHARE;
		SELECT FROM t WHERE id = $last FOR SHARE"
	);
	my $applied = backfill($bytes, 1, $last);

	for (my $turn = 0;; $turn = 1 - $turn)
	{
		my ($session, $pid) = @{ $sessions[$turn] };
		my $next = $sessions[ 1 - $turn ][0];
		$b->wait_for(blocks($pid));
		$next->query_safe("BEGIN; SELECT FROM t WHERE id = $last FOR SHARE");
		$session->query('UPDATE t SET n = n + 1 WHERE id = 1; COMMIT');
		if ($session->{stderr} =~ /deadlock detected/)
		{
			$next->query_safe('COMMIT');
			last;
		}
	}
	$_->[0]->quit for @sessions;
	$b->wait_for($applied);
	return $b->sql($retries) - $before;
}

cmp_ok(outlast(10, 2000), '>=', 1, 'a large entry gives way, and then wins');
cmp_ok(outlast(1000, 2000), '>=', 1, 'a spilled entry gives way, and then wins');
cmp_ok(outlast(10, 2), '>=', 1, 'a small entry gives way, and then wins');
$g->converged_ok('after the deadlocks', 't');

done_testing();
