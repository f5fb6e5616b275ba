# Where a transaction changes many rows, tombstones are written before the commit, and until then
# savepoints, inserts of the same keys and whatever reads all of them find what they would find in
# the table.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	exclude => [qw(judge)],
	conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;
$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, v text); CREATE TABLE many (id int PRIMARY KEY, n int)');
$g->replicate('t', 'many');
$a->sql('INSERT INTO many SELECT i, 0 FROM generate_series(1, 150) i');
$a->sql('CREATE TABLE judge (id int PRIMARY KEY, v text)');

# Each deleted key has one, and no living one has.
sub graves_ok
{
	my ($name) = @_;
	is( $a->sql(
			"SELECT count(*), count(DISTINCT keyhash), count(*) FILTER (WHERE EXISTS (SELECT FROM t
			WHERE id = keyhash)) FROM converge.tombstones WHERE relid = 't'::regclass"),
		$a->sql(
			'SELECT count(*), count(*), 0
			FROM (SELECT generate_series(1, 200) EXCEPT SELECT id FROM t) d'
		),
		"$name: exactly the deleted rows have tombstones");
	return;
}

# --- chance: deletes, inserts and savepoints, as on an ordinary table -------------------------
srand 75;
$a->sql("INSERT INTO $_ SELECT i, 'first' FROM generate_series(1, 200) i") for qw(t judge);
for my $round (1 .. 25)
{
	my ($depth, @sql) = (0, 'BEGIN', 'UPDATE many SET n = n + 1');
	for my $n (1 .. 2 + int rand 12)
	{
		my ($from, $what) = (1 + int rand 190, rand);
		my $to = $from + int rand(10**int rand 3);
		push @sql,
			$what < 0.35 ? "DELETE FROM %s WHERE id BETWEEN $from AND $to"
		  : $what < 0.4 ? 'TRUNCATE %s'
		  : $what < 0.75
		  ? "INSERT INTO %s SELECT i, '$round.$n' FROM generate_series($from, least($to, 200)) i "
		  . "ON CONFLICT DO NOTHING"
		  : $depth == 0 || $what < 0.87 ? 'SAVEPOINT s' . ++$depth
		  : ($what < 0.93 ? 'RELEASE s' : 'ROLLBACK TO s') . ($what < 0.93 ? $depth-- : $depth);
	}
	push @sql, 'COMMIT';
	for my $table (qw(judge t))
	{
		my $script = join '; ', @sql;
		$script =~ s/%s/$table/g;
		$a->sql($script);
	}
	is( $a->sql(
			'SELECT count(*) FROM t FULL JOIN judge USING (id, v)
			WHERE t.id IS NULL OR judge.id IS NULL'
		),
		0,
		"round $round: the rows are as in an ordinary table") or diag join ";\n", @sql;
	graves_ok("round $round");
}
$g->converged_ok('after all rounds', 't');

# --- more than there is room for -----------------------------------------------------------------
my $before = $a->tombstones('t');
$a->sql("INSERT INTO t SELECT i, repeat('x', 200) FROM generate_series(1001, 21000) i");
$a->sql(
	"SET maintenance_work_mem = '1MB'; BEGIN; DELETE FROM t WHERE id > 1000; SAVEPOINT s;
	INSERT INTO t SELECT i, 'again' FROM generate_series(1001, 11000) i;
	DELETE FROM t WHERE id BETWEEN 1001 AND 6000; ROLLBACK TO s;
	INSERT INTO t SELECT i, 'at last' FROM generate_series(1001, 2000) i; COMMIT"
);
is($a->tombstones('t') - $before, 19000, 'each deleted row has a tombstone where memory is short');
$g->converged_ok('after deletes with little memory', 't');

# Nor does memory grow with what is deleted then, in a savepoint or where all that had waited came
# back.
my $memory = "SELECT coalesce(sum(total_bytes), 0) < 16000000 FROM pg_backend_memory_contexts
	WHERE name LIKE 'pg_converge tombstones%'";
my $reload =
	'DELETE FROM t WHERE id > 1000; '
  . 'INSERT INTO t SELECT i, repeat($$x$$, 200) FROM generate_series(1001, %s) i';
is( $a->sql(
			"SET maintenance_work_mem = '1MB'; BEGIN; SAVEPOINT s; "
		  . sprintf("$reload; ", 21000)
		  . "DELETE FROM t WHERE id > 1000; $memory; ROLLBACK TO s; "
		  . join('; ', map { sprintf $reload, 6000 + 100 * $_ } 1 .. 30)
		  . "; $memory; COMMIT"),
	"t\nt",
	'memory has a limit');
$g->converged_ok('after the limit of memory was reached', 't');

# Nor does each of many savepoints that fail write all that wait.
my $written = q{SELECT sum(pg_stat_get_xact_tuples_inserted(t))
	FROM unnest('{converge.tombstones, converge.tombstone_packs}'::regclass[]) t};
$a->sql("INSERT INTO t SELECT i, repeat('x', 200) FROM generate_series(30001, 42000) i");
cmp_ok(
	$a->sql(
		q{SET maintenance_work_mem = '1MB'; BEGIN; DO $$ BEGIN FOR i IN 30001 .. 42000 LOOP
			BEGIN DELETE FROM t WHERE id = i; IF i > 33000 THEN RAISE 'no'; END IF;
			EXCEPTION WHEN raise_exception THEN END; END LOOP; END $$;}
		  . "$written; COMMIT"),
	'<',
	12000,
	'fewer tombstones are written than there are deletes');
$g->converged_ok('after a loop of deletes', 't');

# --- what reads or changes all of them, in the transaction that deletes ---------------------------
$a->sql("BEGIN; DELETE FROM t WHERE id > 20000; SELECT converge.unreplicate('t'); COMMIT");
is($a->tombstones('t'), 0, 'no tombstone is left of a table that is not replicated any more');
$b->wait_synced;
$a->sql("SELECT converge.replicate('t')");
$g->converged_ok('the table is replicated again');
$a->sql('BEGIN; DELETE FROM t; DROP TABLE t; COMMIT');
is($a->tombstones, 0, 'no tombstone is left of a dropped table');
$a->sql('CREATE TABLE u (id int PRIMARY KEY)');
$a->sql("SELECT converge.replicate('u'); INSERT INTO u VALUES (1)");
$a->sql('BEGIN; DELETE FROM u; DROP EXTENSION pg_converge CASCADE; COMMIT');
is($a->sql('SELECT count(*) FROM u'), 0, 'the extension goes together with a row');

done_testing();
