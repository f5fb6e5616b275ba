# A resync is interrupted by a link that breaks, by crashes and by locks.  Meanwhile nothing of it
# counts, and both nodes can be written to.  A damaged log is a reason for one too.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

# Compressed, the whole answer would fit into the buffers of a socket, and could not be cut off.
my $g = Converge->new_group(proxied => 1, conf => 'converge.compression = off');
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text, n int NOT NULL DEFAULT 0)');
$g->replicate('t');
$a->sql(
	"SELECT converge.set_strategy('t', 'n', 'counter');
	INSERT INTO t VALUES (-1, 'old'), (-2, 'old'), (-3, 'old')"
);
$g->converged_ok('two nodes', 't');

$b->pause('a');
$a->sql(
	"UPDATE t SET n = n + 1 WHERE id = -1;
	INSERT INTO t SELECT i, repeat(md5(i::text), 4) FROM generate_series(1, 10000) i;
	UPDATE t SET n = n + 1 WHERE id = -2");
my $causal = "SET converge.session_guarantees = 'read_your_writes';";
my $token =
  $a->sql("$causal UPDATE t SET v = 'with token' WHERE id = 10000; SHOW converge.session_token");
cut_log($a);
my $progress = "SELECT converge.value(progress, 'a') FROM converge.node_info()";
my $before = $b->sql($progress);

# --- the link breaks ------------------------------------------------------------------------------
# An open transaction holds the place of the eighth message in the spool, which stops the transfer.
my $holder = $b->server->background_psql('postgres');
$holder->query_safe("BEGIN; INSERT INTO converge.resync_spool VALUES ('a', 3, 0, 8, '')");
$b->resume('a');
ok($b->wait_for(resync_of('a', 'active AND rows_received > 0')), 'a transfer begins');
$a->sql(
	"SET lock_timeout = '10s'; BEGIN; LOCK TABLE t; UPDATE t SET n = n + 1 WHERE id = -3; COMMIT");
ok( $a->wait_for(
		"SELECT backend_xmin IS NULL FROM pg_stat_activity
		WHERE query LIKE '%missing_rows(%' AND pid <> pg_backend_pid()"
	),
	'the peer holds neither locks nor a snapshot for a transfer');
$g->fault('cut', 'b', 'a');
$holder->quit;
ok( $b->wait_for(
		resync_of('a', 'state, active, rows_total, rows_received < 10000'),
		'receiving|f|10002|t'),
	'the view says how far the transfer has come');
is($b->sql("SELECT count(*), sum(n), ($progress) FROM t"),
	"3|0|$before", 'readers see nothing of an unfinished resync, and progress has not moved');
$b->fails_ok(
	"$causal SET converge.consistency_timeout = '100ms'; SET converge.session_token = '$token';
	SELECT count(*) FROM t",
	'40001',
	qr/not applied within/,
	'a session token waits for the resync');

# Rows that have arrived are changed and deleted at the peer, and written here.
$a->sql("UPDATE t SET v = 'changed meanwhile' WHERE id = 1; DELETE FROM t WHERE id = 2");
$b->sql('UPDATE t SET n = n + 10 WHERE id = -1');
$b->sql('CHECKPOINT');
my $received = $b->sql(resync_of('a', 'rows_received'));
$_->kill9 for $a, $b;
$_->start for $a, $b;
$b->wait_ready;
is($b->sql(resync_of('a', 'rows_received')),
	$received, 'what has arrived survives a crash of both nodes');

# --- the merge waits for a row --------------------------------------------------------------------
$holder = $b->server->background_psql('postgres');
$holder->query_safe('BEGIN; UPDATE t SET n = n + 100 WHERE id = -2');
$g->fault('heal', 'b', 'a');
ok($b->wait_for(resync_of('a', "state, last_error ~ 'lock'"), 'merging|t'),
	'the merge waits for a locked row');
cmp_ok($b->sql(resync_of('a', 'rows_received')),
	'<', 10100, 'the transfer has gone on where it had stopped');
is($b->sql("SELECT count(*), ($progress) FROM t"),
	"3|$before", 'nothing of a waiting merge is visible');
is($b->sql("SET lock_timeout = '60s'; UPDATE t SET n = n + 1000 WHERE id = -1 RETURNING n"),
	1010, 'a row that a waiting resync has merged already can be written');

my $bytes = $b->sql(resync_of('a', 'bytes_received'));
$b->server->safe_psql('postgres', 'CHECKPOINT');
$b->kill9;
eval { $holder->quit };
$b->start;
$g->converged_ok('after a crash during the merge', 't');
is($b->sql(resync_of('a', 'state, bytes_received')),
	"done|$bytes", 'the merge is repeated from the spool');
is($b->sql("SELECT string_agg(n::text, ' ' ORDER BY id DESC) FROM t WHERE id < 0"),
	'1011 1 1', 'every write has counted once');
is( $b->sql("SELECT string_agg(v, ' ') FROM t WHERE id IN (1, 2)"),
	'changed meanwhile',
	'later changes to rows in the spool hold');
is($b->sql("$causal SET converge.session_token = '$token'; SELECT v FROM t WHERE id = 10000"),
	'with token', 'the token is honored');

# --- damaged logs ---------------------------------------------------------------------------------
sub damaged_ok
{
	my ($what, $write, $damage) = @_;
	my $since = $b->sql('SELECT clock_timestamp()');
	$b->pause('a');
	$a->sql($write);
	$a->sql($damage);
	$a->sql('UPDATE t SET n = n + 1 WHERE id = -3');
	$b->resume('a');
	$g->converged_ok($what, 't');
	ok( $b->wait_for(resync_of('a', "state, reason, started_at > '$since'"), 'done|damaged log|t'),
		"$what: a resync has healed the damage");
	return;
}

# As 0.3.0 wrote it when two large transactions began at once: their parts have the same key.
my $large = 'UPDATE t SET v = repeat(md5(random()::text), 10) WHERE id %s 5000;';
damaged_ok('two large entries that share their parts',
	sprintf($large, '<') . sprintf($large, '>'), <<'SQL');
UPDATE converge.log SET seq = (SELECT max(seq) FROM converge.log WHERE seq < 0) WHERE seq < 0;
UPDATE converge.log SET spill = (SELECT min(spill) FROM converge.log WHERE spill > 0)
	WHERE spill > 0;
SQL
damaged_ok(
	'a part that is lost',
	sprintf($large, '<'),
	'DELETE FROM converge.log WHERE part = 1 AND seq = (SELECT min(seq) FROM converge.log)');
damaged_ok('an entry with a flipped bit', "UPDATE t SET v = 'to be damaged' WHERE id = 3", <<'SQL');
UPDATE converge.log SET body = set_bit(body, 40, 1 - get_bit(body, 40))
	WHERE position('to be damaged' IN body) > 0
SQL

done_testing();
