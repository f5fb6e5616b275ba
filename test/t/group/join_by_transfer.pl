# A join through converge.transfer(), as with a node of 0.4.0 on either side.  If its connection
# breaks, it goes on where it was, from the same snapshot, and compressed.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(proxied => 1);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, noise bytea, filler text)');
$g->replicate('t');
$a->sql(
	'SET converge.replicate_ddl = off; ALTER FUNCTION converge.copy_start RENAME TO not_there_yet');

# 8 MB that cannot be compressed, and 6 MB that can; the peer's ring is much smaller
my $noise = 8000 * 1024;
$a->sql(
	"INSERT INTO t SELECT i, (SELECT string_agg(sha512((i || '.' || j)::bytea), '')
	FROM generate_series(1, 16) j), repeat('filler ', 110) FROM generate_series(1, 8000) i");
ok($g->wait_converged('t'), 'both have the rows');
$a->sql("ALTER SYSTEM SET temp_file_limit = '1MB'; SELECT pg_reload_conf()");

my $holder = $b->server->background_psql($b->dbname);
my $files = "SELECT count(*) FROM pg_ls_tmpdir() WHERE name LIKE '%converge%'";
my $workers = "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'pg_converge transfer'";

# Begin a join, and cut the line when a part of the rows has arrived.
sub break_off
{
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$holder->query_safe('BEGIN; SELECT count(*) FROM t');
	$b->sql("SELECT converge.join('a', false)");
	$b->wait_for("SELECT count(*) FROM pg_locks WHERE relation = 't'::regclass AND NOT granted", 1);
	$g->fault('cut', 'b', 'a');
	$holder->query_safe('COMMIT');
	ok( $b->wait_for(
			"SELECT state, bytes BETWEEN 1 AND $noise - 1, last_error ~ 'could not connect'
			FROM converge.stat_join", 'copying|t|t'),
		'a join breaks off');
}

sub ends_ok
{
	my ($what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	ok($b->wait_for('SELECT state FROM converge.stat_join', 'done'), $what);
	ok($g->wait_converged('t'), 'the joined node has all rows');
	ok($a->wait_for("SELECT ($files), ($workers)", '0|0') && $b->wait_for($files, 0),
		'the join leaves no file or worker behind');
}

# --- it resumes --------------------------------------------------------------------------------
my $before = $g->fault('count', 'b', 'a');
break_off();
my ($worker) = $a->worker_pids('transfer');
ok($a->wait_for("SELECT size FROM pg_ls_tmpdir() WHERE name LIKE '%converge%'", 1024 * 1024),
	'the peer keeps no more than temp_file_limit');
$a->sql(
	"DELETE FROM t WHERE id IN (1, 8000); UPDATE t SET filler = 'later' WHERE id IN (2, 7999);
	INSERT INTO t SELECT generate_series(8001, 8010)");
$a->freeze($worker);
my $bytes = $b->sql('SELECT bytes FROM converge.stat_join');
$g->fault('heal', 'b', 'a');
ok($b->wait_for("SELECT bytes > $bytes FROM converge.stat_join"),
	'more bytes arrive after the break');
is($b->sql("SET lock_timeout = '1ms'; SELECT count(*) FROM t"),
	8000, 'no table is locked while the rest is awaited');
$g->fault('truncate', 'b', 'a', 2_000_000);
$a->thaw($worker);
ends_ok('the join ends after another break');
is($g->fault('pending', 'b', 'a'), 0, 'the second break has happened');
is( $b->sql('SELECT rows FROM converge.stat_join'),
	8000 +
	  $b->sql('SELECT count(*) + (SELECT count(*) FROM converge.notes) FROM converge.commands'),
	'the rows were those of the first snapshot');
cmp_ok($g->fault('count', 'b', 'a') - $before, '<', 1.25 * $noise, 'little was sent twice');

# --- it starts over ----------------------------------------------------------------------------
break_off();
$a->server->restart;
my $offset = -s $b->server->logfile;
$g->fault('heal', 'b', 'a');
ends_ok('a join ends after a restart of the peer');
like(
	slurp_file($b->server->logfile, $offset),
	qr/no longer has the snapshot.*starts over/s,
	'the join says that it has started over');

break_off();
$a->sql('BEGIN; LOCK TABLE t; COMMIT');
like(
	slurp_file($a->server->logfile),
	qr/discarding the snapshot.*a command is waiting/s,
	'the snapshot of a node that stays away makes way for a command');
$g->fault('heal', 'b', 'a');
ends_ok('a join whose snapshot was given up ends');

# --- without a worker --------------------------------------------------------------------------
# one each for the launcher, the manager, the receiver and the server's own launcher
$a->server->append_conf('postgresql.conf', 'max_worker_processes = 4');
$a->server->restart;
ok($a->wait_for('SELECT state FROM converge.stat_peers', 'streaming'),
	'the peer has no free worker');
$b->sql("SELECT converge.join('a', false)");
ends_ok('a join works without a free worker');
like(
	slurp_file($b->server->logfile),
	qr/no free background worker, so this join cannot be resumed/,
	'the log tells of a transfer without a worker');

# --- requests that no node makes ---------------------------------------------------------------
my $request = q{'\x010000000000000001000001'};
$a->fails_ok(
	q{SELECT converge.transfer('\x01')},
	'08P01',
	qr/invalid request for a transfer/,
	'transfer() refuses a request that is cut short');
$a->fails_ok(
	"SELECT converge.transfer($request)",
	'08P01',
	qr/cannot be called before converge.hello/,
	'transfer() refuses a request without a greeting');
$a->fails_ok(
	"CREATE ROLE nobody; GRANT USAGE ON SCHEMA converge TO nobody; SET ROLE nobody;
	SELECT converge.transfer($request)", '42501', qr/permission denied/,
	'transfer() refuses another role');
$holder->quit;
done_testing();
