# Migration tools that commit a step and its record separately: on the side of a split network that
# may not deploy, and on two linked nodes at once.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(
	roles => 'CREATE ROLE shop LOGIN',
	conf => "converge.max_retry_interval = '1s'\nconverge.heartbeat_interval = '200ms'\n");
my ($london, $paris) = map { $g->database($_, 'OWNER shop') } qw(london paris);
$london->sql(
	q{SET ROLE shop; CREATE TABLE schema_migrations (version int PRIMARY KEY);
	CREATE TYPE mood AS ENUM ('calm'); CREATE TABLE item (id serial PRIMARY KEY, n int);
	CREATE INDEX item_old ON item (n); CREATE TABLE voucher (id serial PRIMARY KEY);
	CREATE TABLE migrations (vm int PRIMARY KEY, timestamp timestamptz);
	CREATE TABLE sale (id int PRIMARY KEY) PARTITION BY RANGE (id)});
$g->create('london');
$g->join('paris', 'london');
$g->wait_converged;

my $read = 'SELECT FROM schema_migrations';
my $lock = 'SELECT pg_advisory_lock(4711)';
my $step = 'INSERT INTO voucher DEFAULT VALUES';
my $next = 1;
sub version { return 'INSERT INTO schema_migrations VALUES (' . $next++ . ')' }

sub session
{
	my ($node) = @_;
	my $session = $g->server->background_psql($node->name, on_error_stop => 0);
	$session->query('SET ROLE shop; SET client_min_messages = error');
	return $session;
}

# Sends statements one by one.  Returns "ok", or the number and SQLSTATE of the first that fails.
sub run_in
{
	my ($session, @statements) = @_;
	for my $i (1 .. @statements)
	{
		$session->query($statements[ $i - 1 ]);
		my ($state) = $session->query('\echo :SQLSTATE');
		$session->{stderr} = '';
		return "$i $state" if $state ne '00000';
	}
	return 'ok';
}

# Likewise in a new session.
sub run
{
	my ($node, @statements) = @_;
	my $session = session($node);
	my $result = run_in($session, @statements);
	$session->quit;
	return $result;
}

# --- on the side that may not deploy --------------------------------------------------------------
$g->pause;
for my $first (
	'ALTER TABLE item ADD note text',
	'CREATE TABLE customer (id int PRIMARY KEY)',
	'BEGIN; SELECT FROM item; ALTER TABLE item ALTER n SET NOT NULL; COMMIT',
	'CREATE INDEX ON item (n)',
	'ALTER TABLE item ADD CHECK (n > 0)',
	'DROP TABLE voucher',
	'CREATE INDEX CONCURRENTLY item_new ON item (n)',
	'DROP INDEX CONCURRENTLY item_old',
	q{ALTER TYPE mood ADD VALUE 'glad'})
{
	is(run($paris, $read, $first), '2 55000', "a tool is refused at its first step: $first");
}
is( $paris->sql(
		q{SELECT string_agg(concat(indexrelid::regclass, ' ', indisvalid), ', ' ORDER BY indexrelid)
		FROM pg_index WHERE indrelid = 'item'::regclass}),
	'item_pkey t, item_old t',
	'those leave no invalid index');
is(run($paris, $lock, $read, version()), '3 55000', 'so is a tool that records before its step');
is( run($paris,
		$lock,
		'CREATE TABLE IF NOT EXISTS schema_migrations (version int PRIMARY KEY)',
		'BEGIN; LOCK schema_migrations; SELECT FROM schema_migrations; COMMIT',
		$read,
		'CREATE INDEX CONCURRENTLY IF NOT EXISTS item_old ON item (n)',
		$read,
		q{ALTER TYPE mood ADD VALUE IF NOT EXISTS 'calm'},
		$read,
		'ALTER TABLE item ADD IF NOT EXISTS n int',
		$read,
		'CREATE OR REPLACE VIEW items AS TABLE item',
		$step),
	'ok',
	'an application with nothing to migrate starts');
for my $work (
	'CREATE TABLE sale1 PARTITION OF sale FOR VALUES FROM (0) TO (9)',
	'CREATE TABLE export AS TABLE item',
	'CREATE TABLE sale2 (LIKE sale INCLUDING ALL)',
	'CREATE UNLOGGED TABLE scratch (n int)',
	'INSERT INTO migrations VALUES (1, now())',
	'BEGIN; CREATE SCHEMA acme; CREATE TABLE acme.t (id int); INSERT INTO acme.t VALUES (1); COMMIT'
  )
{
	is(run($paris, $read, $work), 'ok', "an application that has read the versions may: $work");
}
is(run($paris, $read, version()), '2 55000', 'none of that is taken for the step of a record');
is(run($paris, $read, $step, $read, version()), 'ok', 'a step that only writes rows is recorded');
is( run($paris, $read, $step, version(), 'ALTER TABLE item ADD a int',
		version(), 'BEGIN; ALTER TABLE item ADD b int; ' . version() . '; COMMIT'),
	'ok',
	'a release that has begun is not stopped halfway');
is(run($paris, $read, $step, version(), "BEGIN; $step; " . version() . '; COMMIT'),
	'4 55000', 'except at rows that would be written twice');
is(run($paris, $read, 'SELECT FROM item', 'CREATE TABLE staging (id int)'),
	'ok', 'a session that has gone on to other tables is no tool');
is(run($paris, version()), 'ok', 'a step is recorded by another session');
is(run($paris, version()), '1 55000', 'but only once');
$g->resume;
$g->converged_ok('after the cut', qw(schema_migrations voucher));

# --- the cut comes between a step and its record --------------------------------------------------
my @tools = map { session($paris) } 1 .. 3;
run_in($tools[0], $read, version(), 'SELECT 1');
run_in($tools[1], $read, 'BEGIN; ALTER TABLE item ADD c int; ' . version() . '; COMMIT');
run_in($tools[2], $read, 'CREATE INDEX CONCURRENTLY item_new ON item (n)');
$g->wait_converged;
$g->pause;
is(run_in($tools[2], version()), 'ok', 'a step from before the cut is recorded');
is(run_in($tools[0], 'ALTER TABLE item ADD d int', version()),
	'ok', 'a step that was announced before the cut is run');
is(run_in($tools[1], 'ALTER TABLE item ADD e int'), '1 55000', 'a whole migration is refused');
$_->quit for @tools;
$g->resume;
$g->wait_converged;

# --- two tools on linked nodes --------------------------------------------------------------------
sub vouchers { $g->wait_converged; return $london->sql('SELECT count(*) FROM voucher') }
my $before = vouchers();
my ($one, $two) = map { session($_) } $london, $paris;
run_in($_, $lock, $read) for $one, $two;
is(run_in($one, 'SELECT FROM item', 'BEGIN', $step), 'ok', 'the first tool runs a step');
is(run_in($two, $step), '1 40001', 'the second fails before it has committed anything');
$two->quit;
run_in($one, version(), 'COMMIT');
$g->wait_converged;
is(run($paris, $lock, $read, $_), '3 40001', "so does one that starts between two steps: $_")
  for $step, 'CREATE TABLE later ()', 'TRUNCATE voucher', version();
is(run($paris, $lock, $read), 'ok', 'one with nothing to do ends');
is(run($paris, $read, 'INSERT INTO item DEFAULT VALUES'), 'ok', 'an application is not held up');
is(run($paris, 'SELECT pg_advisory_lock(1)', $read, 'INSERT INTO item DEFAULT VALUES'),
	'3 40001', 'the key of the lock may differ between nodes');

# the lock is on a connection of its own, which is opened later
my ($worker, $locker) = map { session($paris) } 1, 2;
run_in($locker, $lock);
is(run_in($worker, $read, $step), '2 40001', 'a lock on a second connection counts too');
$_->quit for $worker, $locker;

$two = session($paris);
run_in($two, $lock, $read);
is(run_in($one, $step, version(), 'SELECT pg_advisory_unlock(4711)'), 'ok', 'the first tool ends');
is(run_in($two, $step), '1 40001', 'a tool that has read the versions before that fails');
is(vouchers(), $before + 2, 'the steps have run once');
is(run_in($two, $read, $step), 'ok', 'a released lock is free on the other node');
$two->quit;
is(run($london, $lock, $read, $step), 'ok', 'so is the lock of a session that has ended');
$one->quit;

# --- daemons that hold a lock, check the version, and migrate nothing -----------------------------
$g->wait_converged;
my $daemon = session($london);
run_in($daemon, $lock, $read, $step);
ok(Converge::wait_until('the claim lapses', sub { run($paris, $lock, $read, $step) eq 'ok' }),
	'a daemon keeps neither another nor a tool from starting');
$daemon->quit;

# --- a tool that marks its version with TRUNCATE --------------------------------------------------
($one, $two) = map { session($_) } $london, $paris;
run_in($_, 'SELECT FROM item', $read) for $one, $two;
run_in($one, 'BEGIN', 'TRUNCATE schema_migrations', version());
$two->query_until(qr/sent/, "\\echo sent\nBEGIN; TRUNCATE schema_migrations;\n");
$paris->wait_for(
	q{SELECT count(*) > 0 FROM pg_stat_activity WHERE datname = 'paris'
	AND query ~ '^TRUNCATE' AND wait_event IS NOT NULL AND state = 'active'});
is(run_in($one, 'COMMIT'), 'ok', 'the first mark commits');
is(($two->query('\echo :SQLSTATE'))[0], '40001', 'the second fails');
$_->quit for $one, $two;
$g->converged_ok('after two marks', 'schema_migrations');

done_testing();
