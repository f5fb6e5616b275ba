# A row that a transaction truncates and puts back unchanged counts as not written.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	exclude => 'all',
	conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;

sub create
{
	my ($table, $definition, $place, $options) = @_;
	$options //= '';
	$g->all("CREATE TABLE $table $definition");
	$_->sql(
		"SET converge.replicate_ddl = off;
		SELECT converge.replicate('$table', state => '$place'$options)"
	) for $g->nodes;
	return;
}

# The statements that keep some rows aside, truncate, and put them back.
sub reload
{
	my ($table, $columns, $kept) = @_;
	$kept //= 'true';
	return "CREATE TEMP TABLE kept AS SELECT $columns FROM $table WHERE $kept; TRUNCATE $table;
		INSERT INTO $table ($columns) TABLE kept; DROP TABLE kept";
}

# Node b writes first, and then node a, which has not heard of that.
sub concurrently
{
	my ($on_b, $on_a, $name, @tables) = @_;
	$g->converged_ok("before $name", @tables);
	$g->pause;
	$b->sql($on_b);
	$a->sql("BEGIN; $on_a; COMMIT");
	$g->resume;
	$g->converged_ok($name, @tables);
	return;
}

sub rows
{
	my ($table, $columns) = @_;
	return $a->sql(
		"SELECT string_agg(r, ' ' ORDER BY r)
		FROM (SELECT concat_ws(':', $columns) r FROM $table) s"
	);
}

sub traces
{
	my ($table) = @_;
	return join '|', $a->tombstones($table), $a->sql('SELECT last_seq FROM converge.node_info()'),
	  $a->sql(
		"SELECT md5(string_agg(s, '' ORDER BY s))
		FROM (SELECT converge.state(t)::text s FROM $table t) x"
	  );
}

sub not_written_ok
{
	my ($table, $sql, $name) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $before = traces($table);
	$a->sql("BEGIN; $sql;\nCOMMIT");
	return is(traces($table), $before, "$table: $name leaves no tombstone, entry or new state");
}

my $file = PostgreSQL::Test::Utils::tempdir() . '/rows';
for my $place (qw(outside column))
{
	# --- the other node's writes win, under each option ---
	for my $option (
		[ on_delete => 'lww' ],
		[ on_delete => 'delete_wins' ],
		[ on_delete => 'update_wins' ],
		[ granularity => 'row' ])
	{
		my $t = "$option->[1]_$place";
		create($t, '(id int PRIMARY KEY, v text)', $place, ", $option->[0] => '$option->[1]'");
		$a->sql("INSERT INTO $t SELECT i, 'open' FROM generate_series(1, 4) i");
		concurrently(
			"UPDATE $t SET v = 'closed' WHERE id = 2; DELETE FROM $t WHERE id = 3",
			reload($t, 'id, v', 'id > 1'),
			$t, $t);
		is(rows($t, 'id, v'), '2:closed 4:open', "$t: the update and the delete win");
	}

	# --- values that merge ---
	my $t = "merging_$place";
	create($t, '(id int PRIMARY KEY, n converge.pncounter, m int, body text)', $place);
	$a->sql("SELECT converge.set_strategy('$t', 'm', 'counter')");
	$a->sql(
		"INSERT INTO $t SELECT i, '10', 10, (SELECT string_agg(md5(j::text), '')
		FROM generate_series(1, 400) j) FROM generate_series(1, 2) i"
	);
	my $add = "UPDATE $t SET n = n + 1, m = m + 1";
	concurrently($add, "$add WHERE id = 1; " . reload($t, 'id, n, m, body') . "; $add WHERE id = 1",
		'counters', $t);
	is( rows($t, 'id, n::int8, m'),
		'1:13:13 2:11:11',
		"$t: additions before, after and elsewhere count once");

	# --- no trace ---
	not_written_ok($t, reload($t, 'id, n, m, body'), 'INSERT');
	not_written_ok($t, "COPY $t TO '$file'; TRUNCATE $t; COPY $t FROM '$file'", 'COPY');
	not_written_ok($t, "TRUNCATE $t; COPY $t FROM '$file' (FREEZE)", 'COPY FREEZE');
	not_written_ok(
		$t,
		"TRUNCATE $t; TRUNCATE $t; COPY $t FROM '$file'; TRUNCATE $t; COPY $t FROM '$file'",
		'truncating again');
	not_written_ok(
		$t,
		"SAVEPOINT s; TRUNCATE $t; ROLLBACK TO s; TRUNCATE $t; SAVEPOINT s; COPY $t FROM '$file';
		$add; ROLLBACK TO s;
		COPY $t FROM '$file'; RELEASE s", 'rolling back');
	$a->sql("BEGIN; TRUNCATE $t; SAVEPOINT s; COPY $t FROM '$file'; ROLLBACK TO s; COMMIT");
	$g->converged_ok('rows whose return is rolled back', $t);
	is($b->sql("SELECT count(*) FROM $t"), 0, "$t: rows whose return is rolled back are deleted");

	# --- partitions, CASCADE, RESTART IDENTITY ---
	$t = "parent_$place";
	create(
		$t,
		"(id serial PRIMARY KEY, v text) PARTITION BY RANGE (id);
		CREATE TABLE ${t}_1 PARTITION OF $t FOR VALUES FROM (1) TO (3);
		CREATE TABLE ${t}_2 PARTITION OF $t DEFAULT", $place);
	create("child_$place", "(id int PRIMARY KEY REFERENCES $t)", $place);
	$a->sql(
		"INSERT INTO $t VALUES (1, 'x'), (2, 'x'), (3, 'x');
		INSERT INTO child_$place VALUES (1), (3)"
	);
	concurrently(
		"UPDATE $t SET v = 'b'; DELETE FROM child_$place WHERE id = 1",
		"TRUNCATE $t RESTART IDENTITY CASCADE; INSERT INTO $t VALUES (3, 'x'), (2, 'x'), (1, 'x');
		INSERT INTO child_$place VALUES (1), (3)",
		'several tables',
		$t,
		"child_$place");
	is( rows($t, 'id, v') . ' / ' . rows("child_$place", 'id'),
		'1:b 2:b 3:b / 3',
		"$t: the rows of all tables are put back");
}
is( $_->sql('SELECT count(*) FROM converge.conflicts WHERE "table" !~ $$merging$$')
	  . $_->sql('SELECT count(*) FROM converge.losses'),
	'00',
	'no conflict and no loss is reported') for $g->nodes;

for my $place (qw(outside column))
{
	# --- what is written all the same ---
	my $t = "written_$place";
	create($t, '(id int PRIMARY KEY, v text, w text, u int UNIQUE)', $place);
	$a->sql("INSERT INTO $t SELECT i, 'v', 'w', i FROM generate_series(1, 5) i");
	concurrently(
		"UPDATE $t SET v = 'b'",
		"TRUNCATE $t; INSERT INTO $t
			VALUES (1, 'v', 'changed', 1), (2, 'v', 'w', 2), (3, 'v', 'w', 3), (4, 'v', 'w', 4);
		UPDATE $t SET w = 'later' WHERE id = 2; DELETE FROM $t WHERE id IN (3, 4);
		INSERT INTO $t VALUES (4, 'v', 'w', 4), (6, 'v', 'w', 5);
		INSERT INTO $t VALUES (5, 'v', 'w', 5) ON CONFLICT DO NOTHING", 'later writes', $t);
	is( rows($t, 'id, v, w'),
		'1:v:changed 2:b:later 4:v:w 6:v:w',
		"$t: rows that are changed, deleted or skipped are sent");

	# --- a quarantined row stays behind the row that is put back ---
	concurrently(
		"INSERT INTO $t VALUES (7, 'twin', 'w', 7)",
		"INSERT INTO $t VALUES (8, 'twin', 'w', 7)",
		'a duplicate', $t);
	not_written_ok($t, reload($t, 'id, v, w, u'), 'the holder of a value');
	not_written_ok($t, "SAVEPOINT s; TRUNCATE $t; ROLLBACK TO s", 'a TRUNCATE that is undone');
	my $duplicates = qq{SELECT (SELECT count(*) FROM converge.quarantined_rows),
		(SELECT count(*) FROM $t WHERE u = 7), (SELECT count(*) FROM converge.losses
			WHERE "table"::text ~ '$t' AND kind = 'duplicate')};
	is($a->sql($duplicates), '1|1|0', "$t: the duplicate still waits");
	$a->sql('BEGIN; ' . reload($t, 'id, v, w, u', 'id <> 7') . '; COMMIT');
	$g->converged_ok('a reload without the holder', $t);
	is(join(' ', map { $_->sql($duplicates) } $g->nodes),
		'0|0|1 0|0|0', "$t: the duplicate ends with its holder, and is a loss");

	# --- the table changes between the TRUNCATE and the commit ---
	for my $command ("ALTER TABLE $t DROP w, ADD more int", "DROP TABLE $t")
	{
		concurrently(map({ "INSERT INTO $t (id, u) VALUES ($_, 7)" } 9, 10), 'a duplicate', $t);
		$a->as_owner->sql("BEGIN; TRUNCATE $t; $command; COMMIT");
		ok($_->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0'),
			"none waits: $command")
		  for $g->nodes;
		is($a->sql("SELECT count(*) FROM $t"), '0', 'none has returned') if $command =~ /ALTER/;
	}

	# --- other nodes run a command without the rows that are missing here ---
	$t = "migrated_$place";
	create($t, '(id int PRIMARY KEY, n int)', $place);
	$a->sql("INSERT INTO $t VALUES (1, 1)");
	my $state = $a->sql("SELECT converge.state(t) FROM $t t");
	$a->as_owner->sql(
		"BEGIN; TRUNCATE $t; ALTER TABLE $t ADD CONSTRAINT c CHECK (n > 1);
		ALTER TABLE $t DROP CONSTRAINT c;
		INSERT INTO $t VALUES (1, 1); COMMIT");
	$g->converged_ok('a command in between', $t);
	isnt($b->sql("SELECT converge.state(t) FROM $t t"), $state, "$t: the row is written");
}

# --- a trigger writes to rows whose inserts are not captured yet ---
$g->all(<<'SQL');
CREATE FUNCTION meddle() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
	EXECUTE format('UPDATE %1$I SET n = n + 1 WHERE id IN (2, 3);
		DELETE FROM %1$I WHERE id IN (3, 4, 5);
		INSERT INTO %1$I (id, n) VALUES (5, ''7'')', TG_TABLE_NAME);
	RETURN NULL;
END $$
SQL
for my $case ([ outside => 'PRIMARY KEY' ], [ column => 'PRIMARY KEY' ], [ column => '' ])
{
	my ($place, $key) = @$case;
	my $t = "late_$place" . ($key ? '' : '_keyless');
	create($t, "(id int $key, n converge.pncounter)", $place);
	$a->sql("INSERT INTO $t SELECT i, '1' FROM generate_series(1, 6) i");
	$g->all(
		"CREATE TRIGGER meddle AFTER INSERT ON $t FOR EACH ROW WHEN (NEW.id = 1)
		EXECUTE FUNCTION meddle()"
	);
	$a->sql('BEGIN; ' . reload($t, 'id, n') . '; COMMIT');
	$g->converged_ok("$t", $t);
	is(rows($t, 'id, n::int8'), '1:1 2:2 5:7 6:1', "$t: the rows are as on one server");
	is($a->tombstones($t), $key ? 2 : 3, "$t: each deleted row has one tombstone");
}

# --- without a key ---
create('keyless', '(v text)', 'column');
$a->sql("INSERT INTO keyless VALUES ('twin'), ('twin'), ('twin'), ('x'), ('y'), ('z')");
not_written_ok(
	'keyless',
	"COPY keyless TO '$file'; TRUNCATE keyless; SAVEPOINT s; COPY keyless FROM '$file';
	ROLLBACK TO s;
	INSERT INTO keyless VALUES ('twin'); TRUNCATE keyless; COPY keyless FROM '$file'",
	'matching by values');
concurrently(
	"UPDATE keyless SET v = 'b' WHERE v = 'x'; DELETE FROM keyless WHERE v = 'y'",
	"TRUNCATE keyless; INSERT INTO keyless VALUES ('twin'), ('twin'), ('x'), ('y'), ('z'), ('z')",
	'rows without a key',
	'keyless');
is(rows('keyless', 'v'), 'b twin twin z z', 'each row without a key is put back once');

# --- more than fits into memory ---
for my $case ([ outside => 'PRIMARY KEY' ], [ column => '' ])
{
	my ($place, $key) = @$case;
	my $t = "large_$place";
	my $little = "SET LOCAL maintenance_work_mem = '1MB'; SET LOCAL temp_file_limit = '10MB'";
	create($t, "(id int $key, v text)", $place);
	$a->sql("INSERT INTO $t SELECT i, md5(i::text) FROM generate_series(1, 50000) i");
	concurrently(
		"UPDATE $t SET v = 'b' WHERE id % 1000 = 1",
		"$little; "
		  . reload($t, 'id, v', 'id % 2 = 1 ORDER BY v')
		  . "; INSERT INTO $t SELECT -i, repeat('x', 300) FROM generate_series(1, 5000) i;
			DO \$\$ BEGIN ASSERT (SELECT sum(total_bytes) BETWEEN 1 AND 2500000
			FROM pg_backend_memory_contexts WHERE name = 'pg_converge scratch array'); END \$\$",
		'half of a large table', $t);
	is($a->sql("SELECT count(*), count(*) FILTER (WHERE v = 'b') FROM $t"),
		'30000|50', "$t: the updates win");
	is($_->tombstones($t), 25000, "$t: only the other half has tombstones") for $g->nodes;
	not_written_ok($t, "$little; " . reload($t, 'id, v'), 'reloading a whole large table');
}

# --- a guarded value is not given up, and so is not asked for ---
create(
	'guarded', '(id int PRIMARY KEY, name text UNIQUE)',
	'outside', ", on_delete => 'delete_wins'");
$a->sql("INSERT INTO guarded VALUES (1, 'ann')");
$a->sql("SELECT converge.set_voters('{a,b}')");
$a->sql("SELECT converge.unique_everywhere('guarded_name_key')");
$g->converged_ok('a guarded index', 'guarded');
$b->server->stop;
my $impatient = "SET LOCAL converge.consistency_timeout = '1s'";
not_written_ok(
	'guarded',
	"$impatient; " . reload('guarded', 'id, name'),
	'a reload without a majority');
isnt(
	($a->try("BEGIN; $impatient; TRUNCATE guarded; INSERT INTO guarded VALUES (2, 'ann'); COMMIT"))
	[0],
	0,
	'a new guarded value needs a majority');

done_testing();
