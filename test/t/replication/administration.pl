# What administrators do to every table of a database, they do to those of the
# extension: REINDEX CONCURRENTLY, VACUUM FULL, an index of their own, a newer
# release's columns.  Nothing gets lost by it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	ddl => 0,
	exclude => 'all',
	dbname => 'shop',
	conf => "shared_buffers = 1MB\nmax_connections = 30\nconverge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text); CREATE TABLE keyless (v int)');
$g->replicate('t', 'keyless');
$a->sql(
	"INSERT INTO t SELECT i, 'v' FROM generate_series(1, 400) i;
	INSERT INTO keyless SELECT generate_series(1, 100)"
);
$g->converged_ok('two nodes', 't', 'keyless');

# Rows of a table, counted by scanning it and by scanning the index on some columns.
sub counts
{
	my ($node, $table, $where) = @_;
	my $count = "SELECT count(*) FROM $table WHERE $where";
	return map {
		$node->sql("SET enable_seqscan = "
			  . ($_ ? 'off' : 'on')
			  . "; SET enable_indexscan = "
			  . ($_ ? 'on' : 'off')
			  . "; SET enable_indexonlyscan = off; SET enable_bitmapscan = off; $count")
	} 0, 1;
}

# --- REINDEX CONCURRENTLY, held up where its new index is not valid yet ---------------------------
my $old = $a->server->background_psql('shop');
my %reindexed = (
	'converge.tombstones' => "relid = 't'::regclass",
	'converge.log_0' => 'origin > 0',
	'converge.descriptors' => 'hash > -9223372036854775808',
	'converge.replicated' => 'relid > 0',
	'keyless' => "converge.birth(_converge) > ''");
$a->sql('CREATE TABLE later (id int PRIMARY KEY)');
$b->sql('CREATE TABLE later (id int PRIMARY KEY)');
my $n = 0;
for my $table (sort keys %reindexed)
{
	$old->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
	my $reindex = IPC::Run::start(
		[ 'psql', '-XqAt', '-d', $a->connstr, '-c', "REINDEX TABLE CONCURRENTLY $table" ],
		'>', \my $out, '2>', \my $err);
	ok( $a->wait_for(
			'SELECT phase FROM pg_stat_progress_create_index', 'waiting for old snapshots'),
		"$table: the new index is ready and not valid");
	my ($from, $to) = ($n * 20 + 1, $n * 20 + 20);
	$a->sql(
		"DELETE FROM t WHERE id BETWEEN $from AND $to; DELETE FROM keyless WHERE v <= $n;
		INSERT INTO keyless VALUES (1000 + $n)"
	);
	$b->sql("INSERT INTO t SELECT i, 'of b' FROM generate_series(1000 + $from, 1000 + $to) i");
	$a->sql("SELECT converge.replicate('later')") if $table eq 'converge.replicated';
	$g->wait_converged('t', 'keyless');
	$old->query_safe('COMMIT');
	$reindex->finish;
	is($err, '', "$table: REINDEX CONCURRENTLY ends");
	my ($rows, $entries) = counts($a, $table, $reindexed{$table});
	cmp_ok($rows, '>', 0, "$table: has rows");
	is($entries, $rows, "$table: all rows are in the new index");
	$n++;
}
$old->quit;
is($a->sql("SELECT count(*) FROM converge.tables WHERE \"table\" = 'later'::regclass"),
	1, 'a table replicated meanwhile is known');
$b->sql("SELECT converge.replicate('later')");
$a->sql('INSERT INTO later VALUES (1)');
$g->converged_ok('with a table that was replicated during REINDEX', 't', 'keyless', 'later');

# --- indexes of other people ----------------------------------------------------------------------
$a->sql(
	"CREATE INDEX mine_1 ON converge.tombstones (length(key)) WHERE relid > 0;
	CREATE INDEX mine_2 ON converge.own_0 (stamp);
	CREATE INDEX mine_3 ON converge.progress (abs(seq));
	CREATE INDEX mine_4 ON converge.tombstones USING brin (keyhash)"
);
$a->sql('DELETE FROM t WHERE id BETWEEN 200 AND 220');
$b->sql('DELETE FROM t WHERE id BETWEEN 221 AND 240');
$g->converged_ok('indexes on expressions, partial ones and other kinds do no harm', 't');
my @counts = counts($a, 'converge.tombstones', 'length(key) > 0 AND relid > 0');
is($counts[0], $counts[1], 'indexes of users on our tables have all rows');
@counts = counts($a, 'converge.own_0', 'stamp > 0');
is($counts[0], $counts[1], 'indexes of users on the own log have all rows');
$a->sql('DROP INDEX converge.mine_1, converge.mine_2, converge.mine_3, converge.mine_4');
$a->fails_ok(
	'DROP INDEX converge.tombstones_key_idx',
	'2BP01',
	qr/pg_converge requires it/,
	'our indexes cannot be dropped');
$a->fails_ok(
	'DROP INDEX CONCURRENTLY converge.log_3_idx',
	'2BP01',
	qr/pg_converge requires it/,
	'our indexes cannot be dropped concurrently');

# --- VACUUM FULL of the own log, while another scan is in the middle of it ------------------------
sub disorder
{
	return $a->sql(
		'SET synchronize_seqscans = off; SELECT count(*) FROM (SELECT seq,
			lag(seq) OVER (ORDER BY ctid) AS before FROM converge.own_0) s WHERE seq < before');
}

sub cut_scan
{
	my $scan = $a->server->background_psql('shop');
	$scan->query_safe(
		'BEGIN; DECLARE c CURSOR FOR SELECT seq FROM converge.own_0; MOVE 1500 IN c; ROLLBACK');
	$scan->quit;
}
$b->sql("SELECT converge.peer_pause('a')");
$a->sql(
	"DO \$\$ BEGIN FOR i IN 1..3000 LOOP INSERT INTO t VALUES (10000 + i, repeat('x', 300));
		COMMIT; END LOOP; END \$\$"
);
is(disorder(), 0, 'the own log is in order');
cut_scan();
$a->sql('VACUUM FULL converge.own_0');
is(disorder(), 0, 'the own log is in order after VACUUM FULL');
cut_scan();
$a->sql('ALTER TABLE converge.own_0 SET UNLOGGED');
$a->sql('ALTER TABLE converge.own_0 SET LOGGED');
is(disorder(), 0, 'the own log is in order after an ALTER TABLE that copies it');
is($a->sql('SHOW synchronize_seqscans'), 'on', 'the setting is as it was');
$a->sql('CREATE INDEX mine ON converge.own_0 (stamp DESC)');
$a->fails_ok(
	'CLUSTER converge.own_0 USING mine',
	'0A000',
	qr/cannot cluster table "own_0"/,
	'the own log cannot be clustered by another index');
$a->fails_ok(
	'ALTER TABLE converge.own_0 CLUSTER ON mine',
	'0A000',
	qr/cannot cluster table "own_0"/,
	'CLUSTER ON is refused for the own log');
$a->sql('DROP INDEX converge.mine');
$b->sql("SELECT converge.peer_resume('a')");
$g->converged_ok('after the own log was rewritten', 't');
my $last = $a->sql('SELECT last_seq FROM converge.node_info()');
$a->server->restart;
$a->wait_ready;
is($a->sql('SELECT last_seq FROM converge.node_info()'),
	$last, 'after a restart the last number is known');

# --- the log of conflicts keeps to its limit ------------------------------------------------------
$a->set('converge.conflict_limit', 100);
$a->sql(
	"INSERT INTO converge.conflict_log (relid, schema_name, table_name, conflict_type,
	decision, origin) SELECT 't'::regclass, 'public', 't', 'update_exists', 'merge', 'b'
	FROM generate_series(1, 60000)"
);
ok($a->wait_for('SELECT count(*) <= 100 FROM converge.conflict_log'),
	'a burst of conflicts is trimmed at once');

# --- a library older than the tables: columns that it does not know -------------------------------
for my $table (
	qw(node origins progress descriptors tombstones quarantine replicated replicated_columns
	column_strategies conflict_log log))
{
	$a->sql("ALTER TABLE converge.$table " . join ', ',
		map { "ADD COLUMN next$_ int8 NOT NULL DEFAULT 4702111234474983745" } 1 .. 9);
}
$a->server->restart;
$a->wait_ready;
$g->all('CREATE TABLE wide (id int PRIMARY KEY, v int)');
$g->replicate('wide');
$b->sql(
	'INSERT INTO wide SELECT i, 0 FROM generate_series(1, 20) i;
	DELETE FROM t WHERE id BETWEEN 241 AND 260'
);
$a->sql(
	'INSERT INTO wide SELECT i, 0 FROM generate_series(21, 40) i;
	DELETE FROM t WHERE id BETWEEN 261 AND 280'
);
$_->sql("SELECT converge.set_strategy('wide', 'v', 'max')") for $a;
$g->converged_ok('nodes exchange rows, with tables wider than this library knows them', 't',
	'wide');
$a->server->stop('immediate');
$a->start;
$a->wait_ready;
$a->sql('UPDATE wide SET v = 1');
$g->converged_ok('after a crash with unknown columns', 't', 'wide');
is( $a->sql('SELECT count(*) FROM converge.tombstones WHERE next1 = 4702111234474983745'),
	$a->sql('SELECT count(*) FROM converge.tombstones'),
	'the unknown columns have their defaults');
unlike(
	PostgreSQL::Test::Utils::slurp_file($a->server->logfile),
	qr/terminated by signal|PANIC/,
	'no process has crashed');

done_testing();
