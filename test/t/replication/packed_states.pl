# Row states in packs.  Node b keeps its states in a column, so it says what those of node a must
# be.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	init => { allows_streaming => 1 },
	conf => "converge.pack_states_after = -1\nconverge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;
my @tables = qw(t u e n);
$g->all(
	q{CREATE TABLE t (id int PRIMARY KEY, v int, w int);
	CREATE TABLE u (id uuid PRIMARY KEY, i int, v int, w int);
	CREATE TYPE kind AS ENUM ('x', 'y');
	CREATE TABLE e (k kind, id int, v int, PRIMARY KEY (k, id));
	CREATE TABLE n (id numeric PRIMARY KEY, v int)});
$b->sql("SELECT converge.move_state('$_', 'column')") for @tables;

sub of { my ($table) = @_; return "relid = '$table'::regclass" }

sub singles
{
	my ($table) = @_;
	return "SELECT count(*) FROM converge.states WHERE key <> '' AND " . of($table);
}

sub packed
{
	my ($table) = @_;
	return 'SELECT coalesce(sum(states), 0) FROM converge.state_packs WHERE ' . of($table);
}

sub layers
{
	my ($table) = @_;
	return 'SELECT count(DISTINCT layer) FROM converge.state_packs WHERE ' . of($table);
}

sub states
{
	my ($table, $where) = @_;
	return
	  "SELECT md5(string_agg(converge.state(x)::text, ' ' ORDER BY id, x::text)) FROM $table x "
	  . ($where // '');
}

sub fill
{
	my ($from, $to) = @_;
	return "INSERT INTO t SELECT i, 0, 0 FROM generate_series($from, $to) i ON CONFLICT DO NOTHING";
}

sub packer
{
	my ($after) = @_;
	$a->sql("ALTER SYSTEM SET converge.pack_states_after = $after");
	$a->server->reload;
	return;
}

# Until the packer has nothing left to do in these tables: it may leave a few rows out of a large
# pack.
sub settled
{
	my @names = @_;
	$a->wait_for(
		'SELECT (' . layers($_) . ') <= 1 AND (' . singles($_) . ') <= (' . packed($_) . ') / 20',
		't')
	  for @names;
	return;
}

# --- large statements write packs -----------------------------------------------------------------
$a->sql(q{COPY t FROM STDIN;} . "\n" . join('', map { "$_\t0\t0\n" } 1 .. 10_000) . "\\.\n");
$b->sql('INSERT INTO u SELECT md5(i::text)::uuid, i, 0, 0 FROM generate_series(1, 5000) i');
$g->converged_ok('rows are loaded here and on the peer', qw(t u));
is($a->sql(join ';', singles('t'), packed('t'), singles('u'), packed('u')),
	"0\n10000\n0\n5000", 'the states of loaded rows are all in packs');
my $bytes = 'SELECT sum(pg_column_size(p)) / sum(states) FROM converge.state_packs p WHERE ';
cmp_ok($a->sql($bytes . of('t')), '<=', 8, 'a packed state takes a few bytes with a number as key');
cmp_ok($a->sql($bytes . of('u')),
	'<=', 30, 'a packed state takes at most 30 bytes with a uuid as key');
unlike($a->sql("BEGIN; EXPLAIN ANALYZE $_; ROLLBACK"), qr/Trigger/, "no trigger fires for $_")
  for 'UPDATE t SET v = 1', 'DELETE FROM t';

$a->sql(
	'UPDATE t SET v = 1 WHERE id <= 6000; DELETE FROM t WHERE id BETWEEN 5001 AND 7000;
	UPDATE u SET v = 1'
);
$g->converged_ok('updates and deletes', qw(t u));
$b->sql('UPDATE t SET w = 1 WHERE id <= 9000; DELETE FROM u WHERE i > 4000; ' . fill(6001, 8000));
$g->converged_ok('updates and deletes of the peer', qw(t u));
cmp_ok($a->sql(layers('t')), '>=', 4, 'later packs lie in layers');
$a->sql('UPDATE t SET v = v + 1 WHERE id <= 500') for 1 .. 8;
is($a->sql(layers('t')), 8, 'the number of layers is limited');
cmp_ok($a->sql(singles('t')), '>=', 500,
	'states are stored one by one when the layers are used up');
$a->sql(
	'UPDATE t SET v = 2 WHERE id = 9000; DELETE FROM t WHERE id IN (1, 9001, 9002);
	INSERT INTO t VALUES (9002, 3, 3); UPDATE t SET id = 20000 WHERE id = 9003'
);
$g->converged_ok('after writes to single rows', 't');

# An insert stores its state without a search, and has to notice if the key has one.
$a->sql('INSERT INTO t VALUES (9950, 0, 0) ON CONFLICT (id) DO UPDATE SET v = 3');
$b->sql('UPDATE t SET w = 3 WHERE id IN (9950, 9960); UPDATE t SET w = 3 WHERE id > 9900');
$g->wait_converged;
for my $id (9950, 9960)
{
	$a->sql(
		"SET converge.always_capture = off; SET session_replication_role = replica; DELETE FROM t
			WHERE id = $id; RESET session_replication_role; INSERT INTO t VALUES ($id, 4, 4)"
	);
	is($a->sql(singles('t') . " AND keyhash = $id"),
		1, "row $id, which went unnoticed and is inserted again, has one entry");
}
$g->converged_ok('a reinserted row goes on from its state, single or packed', 't');

# --- savepoints, and what a transaction sees of its own -------------------------------------------
$a->sql('BEGIN; '
	  . fill(11001, 11500)
	  . '; SAVEPOINT s; UPDATE t SET v = 9 WHERE id > 9500; DELETE FROM t WHERE id > 11200; '
	  . 'SAVEPOINT inside; TRUNCATE t; '
	  . fill(1, 300)
	  . '; RELEASE inside; ROLLBACK TO s; UPDATE t SET w = 9 WHERE id > 9800; COMMIT');
$g->converged_ok('a savepoint takes back its packs, and brings back those that it deleted', 't');
$a->sql(
	q{SET converge.replicate_ddl = off;
	CREATE FUNCTION twice() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
		ASSERT converge.writer(converge.state(NEW)) = 'a';
		UPDATE t SET v = 1 WHERE id = NEW.id;
		BEGIN
		DELETE FROM t WHERE id = NEW.id - 1;
		ASSERT NEW.id % 2 = 0;
		EXCEPTION WHEN assert_failure THEN NULL;
		END;
		RETURN NULL;
		END $$;
	CREATE TRIGGER twice AFTER INSERT ON t FOR EACH ROW EXECUTE FUNCTION twice()});
$a->sql(fill(12001, 12300) . '; SET converge.replicate_ddl = off; DROP TRIGGER twice ON t');
$g->converged_ok('a trigger reads, changes and deletes states that are still in memory', 't');
$a->sql(
	'SET maintenance_work_mem = 1024; SET hash_mem_multiplier = 1; BEGIN; SAVEPOINT s;
	INSERT INTO u SELECT md5(i::text)::uuid, i, 0, 0 FROM generate_series(10001, 40000) i; COMMIT');
cmp_ok($a->sql(singles('u')), '<', 1000, 'more than fits in memory is packed in parts');
$g->converged_ok('with packs that overlap', 'u');

# --- the packer -----------------------------------------------------------------------------------
my $standby = PostgreSQL::Test::Cluster->new('standby');
$a->server->backup('layers');
$standby->init_from_backup($a->server, 'layers', has_streaming => 1);
$standby->append_conf('postgresql.conf', 'max_standby_streaming_delay = -1');
$standby->start;
$a->sql("INSERT INTO t VALUES ($_, 0, 0)") for 13001 .. 13010;
$a->sql(
	q{INSERT INTO e SELECT k, i, 0 FROM unnest(enum_range(NULL::kind)) k, generate_series(1, 200) i;
	INSERT INTO n SELECT i, 0 FROM generate_series(1, 100) i});
$a->sql('UPDATE n SET id = id * 1.00 WHERE id <= 60; DELETE FROM n WHERE id <= 10');
my $old = $a->server->background_psql('postgres');
my $was = $old->query_safe(
	'BEGIN ISOLATION LEVEL REPEATABLE READ; ' . states('t', 'WHERE id NOT BETWEEN 101 AND 700'));
my $writer = $a->server->background_psql('postgres');
$writer->query_safe('BEGIN; UPDATE t SET w = 5 WHERE id = 50; UPDATE u SET w = 5 WHERE i < 3000');
packer(0);
settled('t');
is($old->query_safe(states('t', 'WHERE id NOT BETWEEN 101 AND 700')),
	$was, 'the packer merges all layers, and an old snapshot does not notice');
$writer->query_safe('COMMIT');
$old->query_safe(
	'UPDATE t SET w = 6 WHERE id BETWEEN 101 AND 600; UPDATE t SET w = 6 WHERE id = 700');
is($old->query_safe(states('t', 'WHERE id NOT BETWEEN 101 AND 700')),
	$was, 'an old snapshot does not notice the packer after it has written');
my $own = $old->query_safe(states('t', 'WHERE id BETWEEN 101 AND 700'));
$old->query_safe('COMMIT');
is( $own,
	$a->sql(states('t', 'WHERE id BETWEEN 101 AND 700')),
	'an old snapshot sees its own states');
settled(@tables);
$g->converged_ok('an open transaction has held up nothing', @tables);
ok( $a->wait_for(
		'SELECT abs((' . packed('u') . ') - count(*)) <= (' . singles('u') . ') FROM u', 't'),
	'nothing is left of deleted rows and earlier states, '
	  . 'but for the few that are not worth a rewrite');
$a->sql('INSERT INTO n SELECT i, 1 FROM generate_series(1, 10) i; UPDATE n SET v = 2');
$g->converged_ok('keys that are spelled in two ways', 'n');
$a->server->wait_for_catchup($standby);
is( $standby->safe_psql('postgres', states($_)),
	$a->sql(states($_)),
	"a standby has the states of $_") for qw(t u);
$standby->stop;

$g->all(
	'CREATE TABLE slow_ints (id bigserial PRIMARY KEY);
	CREATE TABLE slow_uuids (id uuid PRIMARY KEY DEFAULT gen_random_uuid())'
);
$a->sql(
	'DO $$ BEGIN FOR i IN 1 .. 2000 LOOP INSERT INTO slow_ints DEFAULT VALUES;
		INSERT INTO slow_uuids DEFAULT VALUES; COMMIT; END LOOP; END $$'
);
settled(qw(slow_ints slow_uuids));
cmp_ok($a->sql($bytes . of('slow_ints')),
	'<=', 12, 'rows that were inserted one by one are packed later');
cmp_ok($a->sql($bytes . of('slow_uuids')),
	'<=', 30, 'rows with uuids that were inserted one by one are packed later');

# --- a state is packed between the moment when apply reads it and its write -----------------------
$g->all('CREATE TABLE moved (id int PRIMARY KEY, v int, w int)');
$b->sql("SELECT converge.move_state('moved', 'column')");
for my $change ('UPDATE moved SET w = 1', 'DELETE FROM moved')
{
	packer(-1);
	$a->sql('INSERT INTO moved VALUES (1, 0, 0) ON CONFLICT (id) DO UPDATE SET v = moved.v + 1');
	$g->wait_converged;
	$writer->query_safe('BEGIN; SELECT FROM moved FOR UPDATE');
	$b->sql($change);
	$a->wait_for("SELECT count(*) FROM pg_locks WHERE locktype = 'transactionid' AND NOT granted",
		'1');
	packer(0);
	$a->wait_for(singles('moved'), '0');
	$writer->query_safe('COMMIT');
	$g->converged_ok("$change waits for a row whose state is packed meanwhile", 'moved');
}
ok($a->wait_for('SELECT (' . packed('moved') . ') + (' . singles('moved') . ')', '0'),
	'nothing is left of the packed state in the end');
$_->quit for $old, $writer;

# --- writers of neighbouring rows, apply and the packer at once; then a crash ---------------------
sub start_writers
{
	my ($node, $first, @options) = @_;
	my $script = PostgreSQL::Test::Utils::tempdir() . '/write.sql';
	my $own_rows = "id BETWEEN :k AND :k + :n AND id % 4 = :client_id + $first";
	append_to_file($script, <<"SQL");
\\set k random(1, 9000)
\\set n random(0, 1) * random(100, 800) + 3
\\set what random(1, 6)
BEGIN ISOLATION LEVEL REPEATABLE READ;
\\if :what = 1
DELETE FROM t WHERE $own_rows;
\\elif :what = 2
INSERT INTO t SELECT id, 0, 0 FROM generate_series(:k, :k + :n) id WHERE $own_rows
	ON CONFLICT DO NOTHING;
\\elif :what = 3
UPDATE t SET v = v + 1 WHERE $own_rows;
\\elif :what = 4
UPDATE t SET w = w + 1 WHERE $own_rows;
\\else
UPDATE u SET v = v + (:what = 5)::int, w = w + (:what = 6)::int
	WHERE i BETWEEN :k AND :k + :n AND i % 4 = :client_id + $first;
\\endif
COMMIT;
SQL
	return $node->start_load('-f', $script, '--random-seed', Converge::seed(), @options);
}
my @loads = (start_writers($a, 0, qw(-c 3 -t 150 -R 60)), start_writers($b, 3, qw(-t 150 -R 20)));
is($a->finish_load($loads[0]), 450, 'no writer fails for the rows of another')
  or diag $loads[0]{err};
$b->finish_load($loads[1]);
$g->converged_ok('after writers, apply and the packer at once', qw(t u));
my $load = start_writers($a, 0, qw(-c 3 -T 600 -R 100));
my $seq = $a->sql('SELECT last_seq + 150 FROM converge.node_info()');
$a->wait_for("SELECT last_seq > $seq FROM converge.node_info()");
$a->kill9;
$a->finish_load($load);
$a->start;
$a->wait_ready;
settled(qw(t u));
$g->converged_ok('after a crash of the packer', qw(t u));

# --- dumps ----------------------------------------------------------------------------------------
packer(-1);
$a->sql(
	'UPDATE e SET v = 1 WHERE id <= 100; DELETE FROM e WHERE id > 150;
	UPDATE e SET v = 2 WHERE id = 1; DELETE FROM e WHERE id = 2'
);
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump.sql';
command_ok([ 'pg_dump', '-f', $dump, '-d', $a->as_owner->connstr ], 'the owner can dump packs');
$a->as_owner->fails_ok(
	'TABLE converge.state_packs',
	'42501',
	qr/permission denied/,
	'the owner cannot read packs directly');
my $server = Converge::new_server('copy');
$server->start;
Converge::create_roles($server);
my (undef, undef, $err) = $server->psql(
	'postgres', undef,
	extra_params => [ '-c', "CREATE TYPE other AS ENUM ('shifts', 'oids')", '-f', $dump ],
	on_error_stop => 0);
unlike($err, qr/ERROR/, 'the dump can be loaded');
my $copy = Converge::Node->new('copy', $server, 'postgres');
$copy->as_owner->fails_ok(
	'TABLE converge.state_packs',
	'42501',
	qr/permission denied/,
	'restored packs are private');
$copy->sql('UPDATE t SET v = -1 WHERE id = 9500');
$copy->set('converge.node_name', 'copy');
$copy->wait_ready;
$copy->sql("SELECT converge.replicate('$_')") for @tables;
is($copy->sql(states($_)), $a->sql(states($_)), "the states of $_ came with the dump")
  for qw(u e n);
is( $copy->sql(states('t', 'WHERE id <> 9500')),
	$a->sql(states('t', 'WHERE id <> 9500')),
	'the states of t came with the dump');
is($copy->sql('SELECT converge.writer(converge.state(t)) FROM t WHERE id = 9500'),
	'copy', 'a row that was written since the dump has a new state');
is($copy->sql('SELECT (' . packed('e') . '), (' . packed('u') . ') > 0'),
	'0|t', 'only packs with other hashes were taken apart');

# --- maintenance, damage, and the end of packs ----------------------------------------------------
$a->sql('VACUUM FULL converge.state_packs');
$a->sql('REINDEX TABLE CONCURRENTLY converge.state_packs');
$a->fails_ok(
	'BEGIN; UPDATE converge.state_packs SET body = substr(body, 1, 20); UPDATE t SET v = 0',
	'XX001',
	qr/state_packs" is damaged/,
	'a pack that is cut short causes an error');
$g->all('ALTER TABLE t ALTER id TYPE bigint');
$a->sql('UPDATE t SET v = 7 WHERE id < 3000; DELETE FROM t WHERE id < 1000');
packer(0);
settled('t');
$a->sql(fill(1, 2000));
$g->converged_ok('a wider key hides the states of the narrow one', 't');
$a->sql("SELECT converge.move_state('t', 'column')");
$b->sql("SELECT converge.move_state('t', 'outside')");
$g->converged_ok('states change places', 't');
is($a->sql(packed('t')), 0, 'moving states to the column leaves no pack');
cmp_ok($b->sql(singles('t')), '<', 32, 'moving states outside packs them');
$g->all('DROP TABLE u, e, n, moved, slow_ints, slow_uuids');
ok($a->wait_for('SELECT count(*) FROM converge.state_packs', '0'),
	'the packs of dropped tables go');

done_testing();
