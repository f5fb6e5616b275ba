# A partition that one node has and the other has not, not yet or not any more: rows
# that belong there are quarantined where it is missing, the stream goes on, and they
# come back as soon as there is one for them.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(
	names => [qw(a b)],
	ddl => 0,
	exclude => 'all',
	conf => "converge.tombstone_retention = '1d'\n");
my ($a, $b) = $g->nodes;

sub month
{
	my ($m) = @_;
	return sprintf "FOR VALUES FROM ('2026-%02d-01') TO ('2026-%02d-01')", $m, $m + 1;
}

sub quarantined_ok
{
	my ($want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return ok(
		$a->wait_for(
			q{SELECT relid::regclass, reason, substring(detail FROM '\(day.*\)'), count(*)
			FROM converge.quarantine GROUP BY 1, 2, 3 ORDER BY 3},
			$want),
		$what);
}

$g->all(
	'CREATE TABLE p (day date, id int, v text, n int, PRIMARY KEY (day, id)) '
	  . 'PARTITION BY RANGE (day);'
	  . 'CREATE TABLE k (day date, v text) PARTITION BY RANGE (day);'
	  . join ';',
	map {
			"CREATE TABLE p$_ PARTITION OF p "
		  . month($_)
		  . "; CREATE TABLE k$_ PARTITION OF k "
		  . month($_)
	} 1 .. 3);
$g->replicate('p', 'k');
$a->sql(
	"INSERT INTO p SELECT date '2026-01-05' + 31 * m, i, 'old', i
	FROM generate_series(1, 4) i, generate_series(0, 2) m"
);
$a->sql("INSERT INTO k SELECT '2026-01-05', i FROM generate_series(1, 4) i");
$g->converged_ok('with the first partitions', 'p', 'k');

# --- not created yet ------------------------------------------------------------------
$b->sql("CREATE TABLE ${_}4 PARTITION OF $_ " . month(4)) for qw(p k);
$b->sql(
	"INSERT INTO p SELECT '2026-04-05', i, 'new', i FROM generate_series(1, 4) i;
	INSERT INTO p VALUES ('2026-01-06', 1, 'new', 1)"
);
quarantined_ok('p|partition|(day) = (2026-04-05)|4',
	'rows without a partition are quarantined, and detail names the key');
is($a->sql("SELECT v FROM p WHERE day = '2026-01-06'"),
	'new', 'the rest of the transaction is there');
$b->sql(
	"UPDATE p SET v = 'changed' WHERE day = '2026-04-05' AND id = 1;
	DELETE FROM p WHERE day = '2026-04-05' AND id = 2"
);
$b->sql("INSERT INTO k SELECT '2026-04-06', i FROM generate_series(1, 4) i");
$b->sql(
	"UPDATE k SET v = 'changed' WHERE day = '2026-04-06' AND v = '1';
	DELETE FROM k WHERE day = '2026-04-06' AND v = '2'"
);
quarantined_ok(
	"p|partition|(day) = (2026-04-05)|3\nk|partition|(day) = (2026-04-06)|3",
	'updates and deletes reach quarantined rows, also those without a key');
$a->sql("CREATE TABLE ${_}4 PARTITION OF $_ " . month(4)) for qw(p k);
quarantined_ok('', 'quarantined rows come back when there is a partition for them');
$g->converged_ok('after the missing partition is created', 'p', 'k');

$a->sql('CREATE TABLE k_rest PARTITION OF k DEFAULT');
$b->sql("CREATE TABLE k_rest PARTITION OF k DEFAULT; INSERT INTO k VALUES ('2030-01-05', 'moves')");
$a->sql("CREATE TABLE k_2031 PARTITION OF k FOR VALUES FROM ('2031-01-01') TO ('2032-01-01')");
$b->sql("UPDATE k SET day = '2031-01-05' WHERE v = 'moves'");
ok( $a->wait_for("SELECT tableoid::regclass FROM k WHERE day = '2031-01-05'", 'k_2031'),
	'a row without a key moves where only one node has a partition for it');
$b->sql("DELETE FROM k WHERE v = 'moves'");
$g->converged_ok('a moved row without a key is found', 'k');
$g->all('DROP TABLE k_rest');

# --- a transaction that comes in parts --------------------------------------------------
$b->sql('CREATE TABLE p5 PARTITION OF p ' . month(5));
$b->sql(
	"INSERT INTO p SELECT '2026-05-05', i, repeat('long ', 150), i FROM generate_series(1, 2000) i"
);
quarantined_ok('p|partition|(day) = (2026-05-05)|2000',
	'all rows of a large transaction are quarantined');
$a->sql('CREATE TABLE p5 PARTITION OF p ' . month(5));
$g->converged_ok('the rows of the large transaction come back', 'p');
quarantined_ok('', 'no row of the large transaction stays quarantined');

# --- detached, and attached again --------------------------------------------------------
$a->sql('ALTER TABLE p DETACH PARTITION p2; ALTER TABLE k DETACH PARTITION k1');
$b->sql(
	"INSERT INTO p VALUES ('2026-02-05', 5, 'new', 5); UPDATE p SET v = 'changed'
		WHERE day = '2026-02-05' AND id = 1; DELETE FROM p WHERE day = '2026-02-05' AND id = 2"
);
$b->sql(
	"UPDATE k SET v = 'changed' WHERE day = '2026-01-05' AND v = '1';
	DELETE FROM k WHERE day = '2026-01-05' AND v = '2'"
);
quarantined_ok(
	"k|partition|(day) = (2026-01-05)|1\np|partition|(day) = (2026-02-05)|2",
	'a row of a detached partition is quarantined with all its values');
$a->sql('ALTER TABLE p ATTACH PARTITION p2 '
	  . month(2)
	  . '; ALTER TABLE k ATTACH PARTITION k1 '
	  . month(1));
quarantined_ok('', 'a quarantined row is merged when its partition is attached again');
ok( $a->wait_for(
		q{SELECT string_agg(id || v, ' ' ORDER BY id) FROM p WHERE day = '2026-02-05'},
		'1changed 3old 4old 5new'),
	'a row that was deleted while its partition was detached is gone');
$g->converged_ok('after the partition is attached again', 'p', 'k');

# --- the same with a default partition, which takes what comes meanwhile ------------------------
for my $place (qw(column outside))
{
	my $table = "visit_$place";
	$g->all(
		"CREATE TABLE $table (town text, id int, v text, n int, PRIMARY KEY (id, town))
			PARTITION BY LIST (town);
		CREATE TABLE ${table}_york PARTITION OF $table FOR VALUES IN ('york');
		CREATE TABLE ${table}_rest PARTITION OF $table DEFAULT"
	);
	$_->sql("SELECT converge.replicate('$table', state => '$place')") for $a, $b;
	$a->sql("INSERT INTO $table SELECT 'york', i, 'old', i FROM generate_series(1, 5) i");
	$g->converged_ok("a table with a default partition, states in $place", $table);
	$a->sql("ALTER TABLE $table DETACH PARTITION ${table}_york");
	$b->sql(
		"UPDATE $table SET v = 'changed' WHERE id IN (1, 3); DELETE FROM $table WHERE id = 2;
		INSERT INTO $table VALUES ('york', 6, 'new', 6)"
	);
	ok( $a->wait_for(
			"SELECT string_agg(id || v, ' ' ORDER BY id) FROM $table",
			'1changed 3changed 6new'),
		'what is written to a partition that is detached here is in the default one');
	$a->write_after($b);
	$a->sql(
		"UPDATE ${table}_york SET n = 30 WHERE id = 3; UPDATE ${table}_york SET n = 40 WHERE id = 4"
	);
	$a->sql("ALTER TABLE $table ATTACH PARTITION ${table}_york FOR VALUES IN ('york')");
	$g->converged_ok('a partition is attached again beside a default one', $table);
	quarantined_ok('', 'nothing stays quarantined beside a default partition');
	is( $_->sql("SELECT string_agg(concat_ws(':', id, v, n), ' ' ORDER BY id) FROM $table"),
		'1:changed:1 3:old:30 4:old:40 5:old:5 6:new:6',
		'of each row the later write stays, on ' . $_->name) for $a, $b;
}

# --- a default partition that has partitions of its own -------------------------------------------
for my $place (qw(column outside))
{
	my $table = "trip_$place";
	$g->all(
		"CREATE TABLE $table (year int, id int, v text, PRIMARY KEY (year, id))
			PARTITION BY LIST (year);
		CREATE TABLE ${table}_rest PARTITION OF $table DEFAULT PARTITION BY RANGE (id);
		CREATE TABLE ${table}_low PARTITION OF ${table}_rest FOR VALUES FROM (0) TO (3);
		CREATE TABLE ${table}_high (v text, id int NOT NULL, year int NOT NULL);
		ALTER TABLE ${table}_rest ATTACH PARTITION ${table}_high DEFAULT;
		SELECT converge.replicate('$table', state => '$place')");
	my $create = "CREATE TABLE ${table}_new PARTITION OF $table FOR VALUES IN (2027)";
	$b->sql(
		"$create; INSERT INTO $table SELECT y, i, 'old'
			FROM generate_series(2026, 2027) y, generate_series(1, 4) i"
	);
	$g->converged_ok("rows are in the partitions of a default partition, states in $place", $table);
	$a->sql($create);
	is($a->sql("SELECT count(*) FROM ${table}_new"),
		4, 'rows of a nested default partition move into the new partition');
	$g->converged_ok('moved rows keep their states', $table);
	$a->sql(
		"INSERT INTO $table VALUES (2025, 1); DROP TABLE ${table}_new;
		INSERT INTO $table VALUES (2027, 0);
		$create; INSERT INTO $table VALUES (2025, 2);
		ALTER TABLE $table DETACH PARTITION ${table}_new; INSERT INTO $table VALUES (2027, 2)"
	);
	is($a->sql("SELECT id FROM ${table}_low WHERE year = 2027"),
		2, 'when a partition goes, the nested default partitions take its rows at once');
	$a->sql("ALTER TABLE $table ATTACH PARTITION ${table}_new FOR VALUES IN (2027)");
	$_->wait_synced for $a, $b;
}

# --- a row arrives in the default partition while the command waits for its lock ------------------
{
	my $writer = $a->server->background_psql('postgres');
	$writer->query_safe("BEGIN; INSERT INTO trip_column VALUES (2028, 1)");
	my $output = '';
	my $waiting = IPC::Run::start(
		[
			'psql', '-XAtq', '-d', $a->connstr, '-c',
			'CREATE TABLE trip_late PARTITION OF trip_column FOR VALUES IN (2028)'
		],
		'>&',
		\$output);
	ok($a->wait_for('SELECT count(*) FROM pg_locks WHERE NOT granted', '1'),
		'a new partition waits for a writer');
	$writer->query_safe('COMMIT');
	$writer->quit;
	$waiting->finish;
	is( $output
		  . $a->sql(
			'SELECT count(*) FROM trip_column WHERE tableoid::regclass::text = $$trip_late$$'),
		1,
		'a new partition gets the row of the writer that it has waited for');
}

# --- the command fails after rows were taken out of the default partition -------------------------
$g->all(
	'CREATE TABLE retried (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
	CREATE TABLE retried_rest PARTITION OF retried DEFAULT'
);
$g->replicate('retried');
$a->sql('INSERT INTO retried SELECT generate_series(1, 4)');
for my $next (
	'NULL',
	'CREATE TEMP TABLE unrelated (a int, b int); ALTER TABLE unrelated DROP COLUMN b',
	'CREATE TABLE retried_low PARTITION OF retried FOR VALUES FROM (1) TO (3)')
{
	$a->sql(
		"DO \$\$ BEGIN BEGIN CREATE TABLE retried_low PARTITION OF retried (missing NOT NULL)
			FOR VALUES FROM (1) TO (3);
			EXCEPTION WHEN undefined_column THEN NULL; END; $next; END \$\$");
	is($a->sql('SELECT array_agg(id ORDER BY id) FROM retried'),
		'{1,2,3,4}', "the transaction goes on with: $next");
}
$g->converged_ok('a failed command loses and doubles no row', 'retried');

# --- there already, in the default partition ---------------------------------------------------
$g->all(
	"CREATE TABLE region (code text, id int GENERATED ALWAYS AS IDENTITY, note text, size int
		GENERATED ALWAYS AS (length(note)) STORED, PRIMARY KEY (code, id)) PARTITION BY LIST (code);
	CREATE TABLE region_north PARTITION OF region FOR VALUES IN ('n');
	CREATE TABLE region_other PARTITION OF region DEFAULT;
	CREATE TABLE shop (id int PRIMARY KEY, code text, region int,
		FOREIGN KEY (code, region) REFERENCES region ON DELETE CASCADE)"
);
$g->replicate('region', 'shop');
$b->sql(
	"CREATE TABLE region_south PARTITION OF region FOR VALUES IN ('s', 'S');
	CREATE TABLE region_west PARTITION OF region FOR VALUES IN ('w')"
);
$b->sql(
	"INSERT INTO region (code, note) SELECT c, repeat('long ', 1000)
		FROM unnest('{s,S,w,e,n}'::text[]) c; INSERT INTO shop SELECT id, code, id FROM region"
);
$g->converged_ok('what has a partition on one node only is in the default one on the other',
	'region', 'shop');
my $entries = $a->sql('SELECT last_seq FROM converge.node_info()');
$a->sql("CREATE TABLE region_south PARTITION OF region FOR VALUES IN ('s', 'S')");
$a->sql('CREATE TABLE region_west (LIKE region_other INCLUDING ALL EXCLUDING IDENTITY)');
$a->sql("ALTER TABLE region ATTACH PARTITION region_west FOR VALUES IN ('w')");
is( $a->sql(
		"SELECT string_agg(concat(tableoid::regclass, ' ', code), ', '
		ORDER BY code COLLATE \"C\") FROM region"
	),
	'region_south S, region_other e, region_north n, region_south s, region_west w',
	'the partition can be made there, too, or attached, and has its rows');
is($a->sql('SELECT count(*) FROM shop'), 5, 'rows that refer to the moved rows are kept');
$a->fails_ok(
	"CREATE TABLE region_twice PARTITION OF region FOR VALUES IN ('s', 'e')",
	'42P17',
	qr/would overlap/,
	'an invalid partition is refused');
is($a->sql("SELECT count(*) FROM region WHERE code = 'e'"),
	1, 'a refused partition takes no row along');
$a->sql(
	'CREATE RULE keep AS ON INSERT TO region DO INSTEAD NOTHING;
	ALTER TABLE region ENABLE ALWAYS RULE keep'
);
$a->fails_ok(
	"CREATE TABLE region_east PARTITION OF region FOR VALUES IN ('e')",
	'55000',
	qr/cannot move rows of the default partition because table "region" has a rule/,
	'a partition whose rows a rule would lose is refused');
$a->sql('DROP RULE keep ON region');
$b->sql("UPDATE region SET note = 'b' WHERE code = 's'; DELETE FROM region WHERE code = 'S'");
$a->sql("UPDATE region SET note = 'a' WHERE code = 'w'");
$g->converged_ok('the rows go on as they were', 'region', 'shop');

# --- written to while it is detached --------------------------------------------------------------
$a->sql('DELETE FROM shop');
$a->sql('ALTER TABLE region DETACH PARTITION region_north');
$b->sql("INSERT INTO region (code, note) VALUES ('n', 'b')");
$a->sql(
	"UPDATE region_north SET note = 'detached';
	INSERT INTO region_north (code, id, note) OVERRIDING SYSTEM VALUE VALUES ('n', 100, 'a')"
);
unlike(($a->try("ALTER TABLE region ATTACH PARTITION region_north FOR VALUES IN ('n')"))[2],
	qr/WARNING/, 'a partition that was written to is attached again');
ok( $_->wait_for(
		"SELECT string_agg(note, ' ' ORDER BY note) FROM region WHERE code = 'n'",
		'a b detached'),
	'what was inserted and updated in it is on ' . $_->name) for $a, $b;
$a->sql(
	'ALTER TABLE region DETACH PARTITION region_north; DELETE FROM region_north WHERE id = 100');
my $were_deleted = qr/rows were deleted from table "region_north" while it was detached/;
like(
	($a->try("ALTER TABLE region ATTACH PARTITION region_north FOR VALUES IN ('n')"))[2],
	qr/WARNING:  $were_deleted.*converge.repair\('public.region', peer\)/s,
	'ATTACH tells of rows that were deleted in the detached partition');
cmp_ok($a->sql("SELECT converge.repair('region', 'b')"),
	'>=', 1, 'repair() finds the rows that were deleted while detached');
ok( $a->wait_for('SELECT count(*) FROM region WHERE id = 100', 1),
	'repair() brings back a row that was deleted while detached');
$a->sql('DELETE FROM region WHERE id = 100');
$g->converged_ok('the repaired rows are deleted everywhere', 'region');
is( $a->sql(
		"SELECT count(*) FROM pg_trigger
		WHERE tgrelid = 'region_north'::regclass AND tgname ~ 'detached|deleted'"
	),
	0,
	'no trigger watches a partition once it is attached again');

# --- the same with the states of rows outside, beside a column that is gone -----------------------
$g->all(
	"CREATE TABLE reading (id int, place text, unused int, value int, PRIMARY KEY (place, id))
		PARTITION BY LIST (place); CREATE TABLE reading_x PARTITION OF reading FOR VALUES IN ('x');
	CREATE TABLE reading_y PARTITION OF reading DEFAULT;
	INSERT INTO reading (id, place, value) VALUES (0, 'x', 0)");
$g->all("SELECT converge.replicate('reading', state => 'outside', on_delete => 'update_wins')");
$g->all('ALTER TABLE reading DROP unused');
$b->sql("INSERT INTO reading SELECT i, 'x', i FROM generate_series(1, 4) i");
$g->converged_ok('a table with its states outside', 'reading');
$a->sql(
	"ALTER TABLE reading DETACH PARTITION reading_x; UPDATE reading_x SET value = value + 10
		WHERE id < 2; INSERT INTO reading_x (id, place, value) VALUES (5, 'x', 5);
	UPDATE reading_x SET id = 6 WHERE id = 4"
);
unlike(($a->try("ALTER TABLE reading ATTACH PARTITION reading_x FOR VALUES IN ('x')"))[2],
	qr/WARNING/, 'a partition with states outside is attached again without a warning');
ok( $_->wait_for(
		"SELECT string_agg(id || '=' || value, ' ' ORDER BY id) FROM reading WHERE id <> 4",
		'0=10 1=11 2=2 3=3 5=5 6=4'),
	'what was written to the detached partition is on ' . $_->name) for $a, $b;
$g->converged_ok('after writes to a detached partition with states outside', 'reading');
$a->sql('DELETE FROM reading WHERE id < 5');
$g->converged_ok('a row that was written while detached is deleted', 'reading');
is($b->sql("SELECT string_agg(id::text, ' ' ORDER BY id) FROM reading"),
	'5 6', 'the delete of a row that was written while detached reaches the peer');

# --- rows that were there before replicate() have no entry of their own, and move all the same ----
$g->all(
	'CREATE TABLE early (y int, id int, PRIMARY KEY (y, id)) PARTITION BY LIST (y);
	CREATE TABLE early_rest PARTITION OF early DEFAULT'
);
$a->sql('INSERT INTO early VALUES (1, 1), (1, 2), (2, 1)');
$g->all("SELECT converge.replicate('early', state => 'outside')");
$g->converged_ok('with rows from before replicate()', 'early');
$a->sql(
	'CREATE TABLE early_1 PARTITION OF early FOR VALUES IN (1);
	DELETE FROM early WHERE (y, id) = (1, 1)'
);
$g->converged_ok('rows from before replicate() have their states in the new partition', 'early');
is($b->sql('SELECT count(*) FROM early'), 2, 'the delete of a moved row reaches all nodes');

# --- changes that nobody has seen are warned of ---------------------------------------------------
$g->all(
	'CREATE TABLE deep (y int, id int, v text, PRIMARY KEY (y, id)) PARTITION BY LIST (y);
	CREATE TABLE deep_1 PARTITION OF deep FOR VALUES IN (1);
	CREATE TABLE deep_2 PARTITION OF deep FOR VALUES IN (2) PARTITION BY RANGE (id);
	CREATE TABLE deep_2_all PARTITION OF deep_2 DEFAULT'
);
$g->all("SELECT converge.replicate('deep', state => 'column')");
$a->sql("INSERT INTO deep VALUES (1, 1, 'old'), (2, 1, 'old'), (2, 2, 'old')");
$g->converged_ok('two levels of partitions', 'deep');
my $swap =
	'BEGIN; ALTER TABLE deep DETACH PARTITION deep_1; ALTER TABLE deep ATTACH PARTITION deep_new '
  . 'FOR VALUES IN (1); DROP TABLE deep_1; ALTER TABLE deep_new RENAME TO deep_1; COMMIT';
my $copy =
  'CREATE TABLE deep_new (LIKE deep_1 INCLUDING ALL); INSERT INTO deep_new SELECT * FROM deep_1';
like(
	($a->try("$copy; UPDATE deep_new SET v = 'fixed'; $swap"))[2],
	qr/WARNING:  rows of table "deep_new" .* unchanged copies.*keep => 'here'/s,
	'a changed copy takes the place of a partition');
$a->sql("SELECT converge.repair('deep', 'b', keep => 'here')");
ok($b->wait_for('SELECT v FROM deep_1', 'fixed'), 'what the hint says helps');
unlike(($a->try("$copy; UPDATE deep_new SET v = 'again', _converge = NULL; $swap"))[2],
	qr/WARNING|ERROR/, 'a copy without states is attached without a warning');
ok($b->wait_for('SELECT v FROM deep_1', 'again'), 'a copy without states counts as a new write');
$a->sql('ALTER TABLE deep DETACH PARTITION deep_2; DELETE FROM deep_2 WHERE id = 1');
like(
	($a->try('ALTER TABLE deep ATTACH PARTITION deep_2 FOR VALUES IN (2)'))[2],
	qr/WARNING:  rows were deleted from table "deep_2"/,
	'a delete through a detached table with partitions is warned of');
$g->all('DROP TABLE deep');

# --- dropped on one node after the other ----------------------------------------------------
$a->sql('DROP TABLE p1; ALTER TABLE p DETACH PARTITION p3');
$b->sql(
	"INSERT INTO p VALUES ('2026-01-05', 5, 'new', 5);
	UPDATE p SET v = 'changed' WHERE day = '2026-01-05' AND id IN (1, 2)"
);
$b->sql("DELETE FROM p WHERE day = '2026-01-05' AND id IN (2, 3)");
quarantined_ok('p|partition|(day) = (2026-01-05)|2', 'rows of a dropped partition are quarantined');
$b->sql('DROP TABLE p1; ALTER TABLE p DETACH PARTITION p3');
$g->converged_ok('the tables are equal when it is dropped everywhere', 'p');
quarantined_ok('p|partition|(day) = (2026-01-05)|2',
	'what is quarantined stays: nobody knows that the partition will not come');
$a->sql("DELETE FROM converge.quarantine WHERE relid = 'p'::regclass AND reason = 'partition'");
$b->sql("INSERT INTO p VALUES ('2026-04-07', 1, 'new', 1)");
$g->converged_ok('the quarantined rows are deleted', 'p');
quarantined_ok('', 'deleted rows leave the quarantine for good');

done_testing();
