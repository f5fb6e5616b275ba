# CONCURRENTLY stays concurrent on every node, and replication goes on meanwhile.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($a, $b, $c) = $g->nodes;
$g->migrate(
	q{CREATE TABLE orders (id int PRIMARY KEY, note text, code int);
	INSERT INTO orders SELECT i, 'n' || i, i FROM generate_series(1, 100) i;
	CREATE TABLE event (id int PRIMARY KEY) PARTITION BY RANGE (id);
	CREATE TABLE event_0 PARTITION OF event FOR VALUES FROM (0) TO (100);
	CREATE TABLE event_1 PARTITION OF event FOR VALUES FROM (100) TO (200);
	CREATE TABLE event_2 PARTITION OF event FOR VALUES FROM (200) TO (300);
	CREATE FUNCTION gate(i int) RETURNS bool IMMUTABLE LANGUAGE plpgsql AS
		'BEGIN IF i = 1 THEN PERFORM pg_advisory_xact_lock_shared(7); END IF; RETURN true; END'});

my $runner = q{FROM pg_stat_activity WHERE backend_type = 'pg_converge command runner'};
my $indexes =
  q{SELECT string_agg(indexrelid::regclass || CASE WHEN indisvalid THEN '' ELSE ' INVALID' END, ', '
	ORDER BY indexrelid::regclass::text) FROM pg_index
	WHERE indrelid = 'orders'::regclass AND NOT indisprimary};
my $next_id = 1000;

# An open transaction on b, for which the command has to wait.
sub old_transaction
{
	my ($sql) = @_;
	my $session = $b->server->background_psql('postgres');
	$session->query_safe("BEGIN; $sql");
	return $session;
}

sub await_waiting { return $b->wait_for("SELECT wait_event_type $runner", 'Lock') }

sub goes_on_ok
{
	my ($what, $table) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my ($ours, $theirs) = ($next_id++, $next_id++);
	await_waiting();
	$b->runs_ok(
		"SET lock_timeout = '1ms'; INSERT INTO orders VALUES ($ours, 'b', $ours);
		SELECT FROM event",
		"$what: blocks nobody");
	$a->sql("INSERT INTO orders VALUES ($theirs, 'a', $theirs)");
	return ok($b->wait_for("SELECT count(*) FROM orders WHERE id = $theirs", '1'),
		"$what: replication goes on");
}

sub all_ok
{
	my ($query, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$_->wait_synced for $g->nodes;
	$_->wait_for('SELECT count(*) FROM converge.pending_commands', '0') for $g->nodes;
	$_->wait_synced for $g->nodes;
	return is(
		join(
			' / ',
			map {
				$_->sql(
					"$query; SELECT error FROM converge.command_results WHERE error IS NOT NULL")
			} $g->nodes),
		join(' / ', ($want) x 3),
		$what);
}

# --- CREATE INDEX, and what comes after it ------------------------------------------------------
my $old = old_transaction('UPDATE orders SET note = note WHERE id = 2');
$a->as_owner->sql('CREATE UNIQUE INDEX CONCURRENTLY by_code ON orders (code)');
goes_on_ok('CREATE INDEX');
like(
	$b->sql(q{SELECT finding FROM converge.diagnostics WHERE code = 'ddl_pending'}),
	qr/by_code.* has not finished/,
	'check() shows an unfinished CREATE INDEX');
$a->as_owner->sql('CREATE TABLE other (id int PRIMARY KEY)');
ok( $b->wait_for(q{SELECT to_regclass('other')}, 'other'),
	'a command about something else overtakes CREATE INDEX');
$b->as_owner->fails_ok(
	$_, '55P03',
	qr/has not finished on this node/,
	"a local command cannot overtake CREATE INDEX: $_")
  for q{SET lock_timeout = '10ms'; DROP INDEX IF EXISTS by_code},
  'BEGIN; INSERT INTO other VALUES (1); ALTER TABLE orders ADD x int';
$b->as_owner->runs_ok(
	'BEGIN; DROP TABLE IF EXISTS mine CASCADE; CREATE TEMP TABLE mine AS TABLE orders;
	DROP TABLE mine CASCADE; COMMIT',
	'temporary tables do not wait');
my $migrator = $a->server->background_psql('postgres');
$migrator->query_until(qr/begun/,
		"SET ROLE $Converge::owner; SET client_min_messages = error;\n\\echo begun\n"
	  . "ALTER TABLE orders ADD CONSTRAINT one_code UNIQUE USING INDEX by_code;\n");
$a->wait_for(
	q{SELECT count(*) FROM pg_stat_activity
	WHERE query ~ '^ALTER TABLE orders ADD' AND wait_event_type = 'Extension'},
	'1');
goes_on_ok('a migration that needs the index');
$old->query_safe('COMMIT');
$migrator->query_safe('SELECT 1');
$migrator->quit;
all_ok($indexes, 'one_code', 'a migration gets the index that it needs');

$old->query_safe('BEGIN; UPDATE orders SET note = note WHERE id = 2');
$a->as_owner->sql('CREATE INDEX CONCURRENTLY brief ON orders (note)');
$a->as_owner->sql($_) for 'ALTER INDEX brief RENAME TO gone', 'DROP INDEX IF EXISTS gone';
$b->wait_for(q{SELECT count(*) FROM converge.pending_commands}, '1');
await_waiting();
$old->query_safe('COMMIT');
all_ok($indexes, 'one_code', 'later commands find their indexes');

$old->query_safe('BEGIN; UPDATE orders SET note = note WHERE id = 2');
$a->as_owner->sql('CREATE INDEX CONCURRENTLY first ON orders (note)');
await_waiting();
my $user = $b->server->background_psql('postgres');
$user->query_until(qr/begun/,
	"SET ROLE $Converge::owner;\n\\echo begun\nALTER INDEX first RENAME TO second;\n");
$b->wait_for(
	q{SELECT count(*) FROM pg_stat_activity
	WHERE query ~ '^ALTER INDEX' AND wait_event_type = 'Extension'},
	'1');
$old->query_safe('COMMIT');
$user->query_safe('SELECT 1');
$user->quit;
all_ok($indexes, 'one_code, second', 'a local command waits for its index');

# --- DROP INDEX ---------------------------------------------------------------------------------
$old->query_safe('BEGIN; SELECT count(*) FROM orders');
$a->as_owner->sql('DROP INDEX CONCURRENTLY second');
goes_on_ok('DROP INDEX');
$old->query_safe('COMMIT');
$old->quit;
all_ok($indexes, 'one_code', 'the index is dropped');

# --- crashes and errors -------------------------------------------------------------------------
sub crash_b
{
	my ($session) = @_;
	await_waiting();
	$b->sql('CHECKPOINT');
	$b->server->stop('immediate');
	$session->{run}->kill_kill;
	$b->start;
	return $b->wait_ready;
}

$old = old_transaction('UPDATE orders SET note = note WHERE id = 2');
$a->as_owner->sql('CREATE INDEX CONCURRENTLY ON orders (note)');
ok($b->wait_for($indexes, 'one_code, orders_note_idx INVALID'),
	'an index is invalid during its build');
crash_b($old);
all_ok($indexes, 'one_code, orders_note_idx', 'a crash leaves no invalid index behind');

$old = old_transaction('UPDATE orders SET note = note WHERE id = 2');
$a->as_owner->sql('CREATE INDEX CONCURRENTLY canceled ON orders (note)');
await_waiting();
$b->sql("SELECT pg_cancel_backend(pid) $runner");
$old->query_safe('COMMIT');
$b->wait_for('SELECT error FROM converge.command_results WHERE error IS NOT NULL',
	qr/canceling statement/);
is($b->sql($indexes), 'one_code, orders_note_idx', 'a failed build leaves no invalid index behind');
$b->sql($b->sql(q{SELECT command FROM converge.diagnostics WHERE code = 'ddl_failed'}));
all_ok(
	$indexes,
	'canceled, one_code, orders_note_idx',
	'the command of check() builds the failed index');

# --- VALIDATE CONSTRAINT ------------------------------------------------------------------------
$g->migrate('ALTER TABLE orders ADD CONSTRAINT gated CHECK (gate(id)) NOT VALID');
$old->query_safe('SELECT pg_advisory_lock(7)');
$a->as_owner->sql('ALTER TABLE orders VALIDATE CONSTRAINT gated');
$a->sql(q{INSERT INTO orders VALUES (999, 'a', 999)});
ok($b->wait_for('SELECT count(*) FROM orders WHERE id = 999', '1'),
	'replication goes on beside VALIDATE CONSTRAINT');
is($b->sql(q{SELECT convalidated FROM pg_constraint WHERE conname = 'gated'}),
	'f', 'VALIDATE CONSTRAINT is still unfinished on the peer');
$old->query_safe('SELECT pg_advisory_unlock(7)');
$a->as_owner->sql(
	'BEGIN; ALTER TABLE orders ADD CONSTRAINT has_note CHECK (note IS NOT NULL) NOT VALID;
	ALTER TABLE orders VALIDATE CONSTRAINT has_note;
	ALTER TABLE orders ALTER note SET NOT NULL; COMMIT'
);
all_ok(
	q{SELECT count(*) FROM pg_constraint WHERE conname IN ('gated', 'has_note') AND convalidated},
	'2', 'VALIDATE CONSTRAINT works within a migration');

# --- DETACH PARTITION ---------------------------------------------------------------------------
my $partitions =
  q{SELECT string_agg(inhrelid::regclass::text, ' ' ORDER BY inhrelid) FROM pg_inherits
	WHERE inhparent = 'event'::regclass};
$old->query_safe('BEGIN; SELECT count(*) FROM event');
$a->as_owner->sql('ALTER TABLE event DETACH PARTITION event_0 CONCURRENTLY');
goes_on_ok('DETACH PARTITION');
crash_b($old);
all_ok($partitions, 'event_1 event_2', 'DETACH PARTITION is finished after a crash');

# b is busy with an index, so it writes to the partition long after a has detached it
$old = old_transaction('UPDATE orders SET note = note WHERE id = 2');
$a->as_owner->sql('DROP INDEX CONCURRENTLY canceled');
$a->as_owner->sql('ALTER TABLE event DETACH PARTITION event_1 CONCURRENTLY');
$b->wait_for('SELECT count(*) FROM converge.pending_commands', '2');
$b->sql('INSERT INTO event VALUES (150)');
$a->wait_for('SELECT count(*) FROM converge.quarantined_rows', '1');
$old->query_safe('COMMIT');
$old->quit;
$g->migrate('CREATE TABLE event_1b PARTITION OF event FOR VALUES FROM (100) TO (200)');
ok($_->wait_for('SELECT id FROM event_1b', '150'), 'a late row survives on ' . $_->name)
  for $g->nodes;

# --- late duplicates ----------------------------------------------------------------------------
$g->migrate(
	q{CREATE TABLE account (id int PRIMARY KEY, email text); INSERT INTO account VALUES (1, 'ann')}
);
$g->pause;
$b->sql(q{INSERT INTO account VALUES (2, 'ann'), (3, 'bob'), (4, 'bob')});
$a->as_owner->sql('CREATE UNIQUE INDEX CONCURRENTLY by_email ON account (email)');
$g->resume;
all_ok(
	q{SELECT array_agg(id ORDER BY id), (SELECT count(*) FROM converge.quarantined_rows),
	(SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass('by_email')) FROM account},
	'{1,3}|2|t', 'late duplicates end alike');

# --- the same index on nodes that are apart -----------------------------------------------------
$g->pause;
$_->as_owner->sql('CREATE INDEX CONCURRENTLY twice ON other (id)') for $a, $b;
$g->resume;
all_ok(q{SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass('twice')},
	't', 'the same index counts once');

done_testing();
