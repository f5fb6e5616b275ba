# A table stays replicated when it leaves or joins a partitioned table.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($a, $b, $c) = $g->nodes;
my $low = 'FOR VALUES FROM (0) TO (100)';
my $detach = 'ALTER TABLE T DETACH PARTITION T_1';
my $attach = "ALTER TABLE T ATTACH PARTITION T_1 $low";
my $t;

# In each text, T stands for the table of the present scene.
sub text_for { my ($text) = @_; return $text =~ s/(?<![A-Z])T(?![A-Z])/$t/gr }

sub run
{
	my ($node, @texts) = @_;
	$node->as_owner->sql(text_for($_)) for @texts;
	return;
}

# Makes T with the rows 1 to 4 in T_1.  Its column n is the second of that name.
sub scene
{
	my ($name, %with) = @_;
	$t = $name;
	run($a,
		'CREATE TABLE T (n int, id int '
		  . ($with{key} // 'PRIMARY KEY')
		  . ', v text, top int) PARTITION BY RANGE (id)',
		'ALTER TABLE T DROP n',
		'ALTER TABLE T ADD n converge.counter DEFAULT 0',
		"SELECT converge.set_strategy('T', 'top', 'max')",
		$with{nested}
		? "CREATE TABLE T_1 PARTITION OF T $low PARTITION BY RANGE (id);
			CREATE TABLE T_1a PARTITION OF T_1 $low"
		: "CREATE TABLE T_1 PARTITION OF T $low",
		$with{first} // (),
		"INSERT INTO T (id, v, top) SELECT generate_series(1, 4), 'old', 0");
	$g->sync;
	return;
}

# Each node has these rows in a table, and these ids in its quarantine.
sub rows_ok
{
	my ($table, $rows, $quarantined, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$table = text_for($table);
	my $query = qq{SELECT (SELECT string_agg(concat(id, v, nullif(n, 0), nullif(-top, 0)), ' '
			ORDER BY id) FROM $table),
		(SELECT string_agg("row" ->> 'id', ' ' ORDER BY "row" ->> 'id')
			FROM converge.quarantined_rows WHERE "table" = '$table'::regclass)};
	for my $node ($g->nodes)
	{
		ok($node->happens($query, "$rows|$quarantined"), "$table on " . $node->name . ": $what")
		  or diag $node->sql($query);
	}
	return;
}

sub reunite { $g->resume; $g->sync; return $g->sync }

# Lets a node take all that a peer has, and no more afterwards.
sub hear
{
	my ($node, $peer) = @_;
	my $has = $peer->sql('SELECT progress FROM converge.node_info()');
	$node->resume($peer->name);
	$node->wait_for("SELECT converge.vclock_le('$has', progress) FROM converge.node_info()");
	return $node->pause($peer->name);
}

my %forms = (
	plain => {},
	keyless => { key => '' },
	nested => { nested => 1 },
	background => { how => ' CONCURRENTLY' },
	in_column => { first => "SELECT converge.move_state('T', 'column')" });
for my $form (sort keys %forms)
{
	my $leave = $detach . ($forms{$form}{how} // '');
	my $is_keyless = defined $forms{$form}{key};

	scene($form, %{ $forms{$form} });
	run($b, 'UPDATE T SET n = n + 100 WHERE id = 1', 'DELETE FROM T WHERE id = 4');
	$g->sync;
	run($a, $leave, "UPDATE T_1 SET v = 'new' WHERE id = 2");
	$g->sync;
	$g->pause;
	run($a, 'UPDATE T_1 SET n = n + 1, top = 7 WHERE id = 1');
	run($b, 'UPDATE T_1 SET n = n + 10, top = 5 WHERE id = 1', 'DELETE FROM T_1 WHERE id = 3');
	run($c, "INSERT INTO T_1 (id, v) VALUES (4, 'again')");
	reunite();
	rows_ok('T_1', '1old111-7 2new 4again', '', 'it is replicated, with its strategies');
	$g->pause;
	run($b, 'UPDATE T_1 SET n = n + 1000 WHERE id = 1', 'DELETE FROM T_1 WHERE id = 2');
	run($a, $attach);
	hear($c, $a);
	hear($c, $b);
	is($c->sql(text_for("SELECT string_agg(id || ':' || n, ' ' ORDER BY id) FROM T")),
		'1:1111 4:0', "$form: writes that cross the ATTACH count before their author has run it");
	reunite();
	rows_ok('T', '1old1111-7 4again', '', 'it is attached again');

	# an insert stays with the partitioned table, and the other writes go with their rows
	scene("crossed_$form", %{ $forms{$form} });
	$g->pause;
	run($b,
		"INSERT INTO T (id, v) VALUES (5, 'late')",
		'UPDATE T SET n = n + 10 WHERE id = 1',
		'DELETE FROM T WHERE id = 2');
	run($a, $leave, 'UPDATE T_1 SET n = n + 1 WHERE id = 1');
	reunite();
	rows_ok('T_1', '1old11 3old 4old', '', 'writes have crossed the DETACH');
	rows_ok('T', '', '5', 'the new row is kept');
	run($c, $attach);
	reunite();
	rows_ok('T', '1old11 3old 4old 5late', '', 'each counts once');
	$g->converged_ok("$form: the nodes are equal", $form, "crossed_$form");
}

scene('old_delete');
$g->pause;
run($b, 'DELETE FROM T WHERE id IN (1, 2, 3)');
run($a, $detach, $attach,
	'DELETE FROM T WHERE id = 2',
	"INSERT INTO T (id, v) VALUES (2, 'new')",
	"UPDATE T SET v = 'new' WHERE id = 3");
reunite();
rows_ok('T', '2new 3new 4old', '', 'a delete that crosses the DETACH does not beat later writes');

scene('altered_archive', first => 'CREATE TABLE T_0 PARTITION OF T DEFAULT');
$g->pause;
run($b, "UPDATE T SET v = 'late' WHERE id = 1");
run($a, $detach, 'ALTER TABLE T_1 RENAME v TO w', 'ALTER TABLE T_1 ADD v text');
reunite();
rows_ok('T', '', '', 'a late update leaves no copy, although the archive was altered');
is($_->sql(text_for('SELECT w FROM T_1 WHERE id = 1')), 'late', 'it is in the archive')
  for $g->nodes;

for my $form (qw(plain keyless nested))
{
	scene("made_local_$form", %{ $forms{$form} });
	run($c, 'UPDATE T SET n = n + 100 WHERE id IN (1, 3)');
	$g->sync;
	$g->pause;
	run($b, "UPDATE T SET v = 'late', n = n + 5 WHERE id = 1", 'DELETE FROM T WHERE id = 2');
	run($a, $detach,
		"SELECT converge.make_local('T_1')",
		$form ne 'keyless' ? 'UPDATE T_1 SET n = n + 1 WHERE id = 3' : (), $attach);
	reunite();
	rows_ok(
		'T', '1late105 3old' . ($form ne 'keyless' ? 101 : 100) . ' 4old',
		'', 'late writes hold, although it was local in between');
	$g->converged_ok("$t: the nodes are equal", $t);
}

scene('history');
run($a, 'CREATE TABLE T_all (LIKE T) PARTITION BY RANGE (id)', $detach);
$g->sync;
run($a, "ALTER TABLE T_all ATTACH PARTITION T_1 $low");
reunite();
rows_ok('T_all', '1old 2old 3old 4old', '', 'in a table without a key, each row is there once');

for my $form (qw(plain nested))
{
	scene("still_writing_$form", %{ $forms{$form} });
	my ($writer, $migration) = map { $a->server->background_psql($a->dbname) } 1, 2;
	$writer->query_safe(text_for('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM T'));
	$migration->query_until(qr/begun/, text_for("\\echo begun\n$detach CONCURRENTLY;\n"));
	$a->wait_for('SELECT count(*) FROM pg_inherits WHERE inhdetachpending', '1');
	$writer->query_safe(
		text_for("UPDATE T SET n = 7 WHERE id = 1; INSERT INTO T (id, v) VALUES (5, 'new')"));
	run($a, 'DELETE FROM T_1 WHERE id = 2');
	$writer->query_safe('COMMIT');
	$migration->query_safe('SELECT');
	$_->quit for $writer, $migration;
	reunite();
	rows_ok(
		'T_1', '1old7 3old 4old 5new',
		'', 'CONCURRENTLY lets writers of the parent and the partition go on');
}

# swapped_partitions.pl has the late updates and deletes
scene('swapped');
run($a, 'CREATE TABLE T_2 (LIKE T INCLUDING ALL)', "INSERT INTO T_2 (id, v) VALUES (1, 'new')");
$g->sync;
$g->pause;
run($b, 'DELETE FROM T WHERE id = 1', "INSERT INTO T (id, v) VALUES (1, 'again')");
run($a, "BEGIN; $detach; ALTER TABLE T ATTACH PARTITION T_2 $low; COMMIT");
reunite();
rows_ok('T_1', '1again 2old 3old 4old', '',
	'a row that was inserted again goes with its partition');
like($a->sql(text_for(q{SELECT kind, lost FROM converge.losses WHERE "table" = 'T'::regclass})),
	qr/new/, 'it is on record that it has replaced the new row of its key too');
$g->converged_ok("$t: the nodes are equal", $t);

scene('there_and_back');
$g->pause;
run($a, $detach, $attach, $detach);
reunite();
rows_ok('T', '', '', 'nodes that were away bring no rows back');
$g->pause;
run($b, "INSERT INTO T_1 (id, v) VALUES (5, 'late')");
run($a, $attach, $detach);
reunite();
rows_ok('T_1', '1old 2old 3old 4old 5late', '', 'a row that was written to it stays there');

scene('counted_once', first => 'CREATE TABLE T_rest PARTITION OF T DEFAULT');
run($c, 'UPDATE T SET n = n + 1 WHERE id = 1');
$g->sync;
$g->pause;
run($b, 'UPDATE T SET n = n + 10 WHERE id = 1');
run($a, $detach);
hear(@$_) for [ $c, $a ], [ $a, $b ], [ $a, $c ], [ $b, $c ];
reunite();
rows_ok('T_1', '1old11 2old 3old 4old', '', 'a late update is in the detached table');
rows_ok('T', '', '', 'and not in the default partition too');

scene('converted');
$g->pause;
run($b, "UPDATE T SET v = 'late' WHERE id = 1");
run($a, $detach, 'ALTER TABLE T_1 ALTER v TYPE text USING upper(v)', $attach);
reunite();
rows_ok('T', '1LATE 2OLD 3OLD 4OLD', '', 'a late update is converted with its partition');

scene('new_parent');
$g->pause;
run($b, "INSERT INTO T (id, v) VALUES (5, 'late')");
run($a,
	"BEGIN; $detach; CREATE TABLE T_new (LIKE T INCLUDING ALL) PARTITION BY RANGE (id);
	ALTER TABLE T_new ATTACH PARTITION T_1 $low; DROP TABLE T; COMMIT");
reunite();
rows_ok('T_new', '1old 2old 3old 4old 5late', '', 'a late row moves with its partition');

scene('many_deletes', first => 'CREATE TABLE T_2 PARTITION OF T FOR VALUES FROM (100) TO (9000)');
$g->pause;
run($a,
	'INSERT INTO T (id) SELECT generate_series(100, 5000)',
	'DELETE FROM T WHERE id > 3',
	'ALTER TABLE T DETACH PARTITION T_2');
is($a->tombstones(text_for('T_2')), '4901', 'a partition takes the tombstones within its bounds');
run($a, "INSERT INTO T_2 (id, v) VALUES (4000, 'again')");
is($a->tombstones(text_for('T_2')), '4900', 'and finds them');
reunite();
rows_ok('T_2', '4000again', '', 'a key is used again');

my @new_key =
  ('ALTER TABLE T_1 DROP CONSTRAINT T_1_pkey', 'ALTER TABLE T_1 ADD PRIMARY KEY (id, v)');
my $make_local = "SELECT converge.make_local('T_1')";
my %rekeyings = (
	local_first => [ 0, join '; ', 'BEGIN', $detach, $make_local, @new_key, 'COMMIT' ],
	local_between =>
	  [ 0, join '; ', 'BEGIN', $detach, $new_key[0], $make_local, $new_key[1], 'COMMIT' ],
	local_new_type =>
	  [ 0, $detach, $make_local, q{ALTER TABLE T_1 ALTER id TYPE numeric USING id * 1.0} ],
	local_and_back => [ 1, join '; ', 'BEGIN', $detach, $make_local, $attach, 'COMMIT' ],
	committed_first => [ 1, $detach, join '; ', 'BEGIN', @new_key, 'COMMIT' ]);

for my $name (sort keys %rekeyings)
{
	my ($is_replicated, @steps) = @{ $rekeyings{$name} };
	scene($name);
	run($a, @steps, 'DELETE FROM T_1 WHERE id = 4');
	$g->sync;
	is($b->sql(text_for('SELECT count(*) FROM T_1')), 4 - $is_replicated, "$t: the hint leads on");
}

scene('new_strategy');
$g->pause;
run($b, "SELECT converge.set_strategy('T', 'top', 'min')");
run($a, $detach);
reunite();
is( $_->sql(
		text_for(
			q{SELECT strategy FROM converge.strategies
			WHERE "table" = 'T_1'::regclass AND column_name = 'top'})),
	'min',
	'a strategy that crosses a DETACH reaches the detached table on ' . $_->name) for $g->nodes;

scene('twins', first => 'CREATE TABLE T_rest PARTITION OF T DEFAULT');
$g->pause;
run($b, "INSERT INTO T (id, v) VALUES (5, 'late')", 'DELETE FROM T WHERE id < 4');
run($_, $detach) for $a, $b;
reunite();
rows_ok('T_1', '4old 5late', '', 'two nodes have detached it');
rows_ok('T', '', '', 'the late row is not in the partitioned table too');

scene('written_copy', first => 'CREATE TABLE T_rest PARTITION OF T DEFAULT');
$g->pause;
run($b, "INSERT INTO T (id, v) VALUES (5, 'late')");
run($_, $detach) for $a, $b;
hear($a, $b);
run($a, 'UPDATE T SET n = n + 1 WHERE id = 5');
reunite();
rows_ok('T_1', '1old 2old 3old 4old 5late', '', 'a row stays where its writer has detached it');
rows_ok('T', '5late1', '', 'and so does a copy that was written to');

scene('twins_with_successor');
$g->pause;
run($b, "INSERT INTO T (id, v) VALUES (5, 'late')");
run($_, $detach, "CREATE TABLE T_2 PARTITION OF T $low") for $a, $b;
hear(@$_) for [ $a, $b ], [ $b, $a ], [ $a, $b ];
is($a->sql(text_for('SELECT count(*) FROM T')), '0', 'the copy goes without a third node');
reunite();
rows_ok('T_1', '1old 2old 3old 4old 5late', '', 'two nodes have replaced it');
rows_ok('T', '', '', 'the late row is not in the new partition too');

# Row 1 is quarantined on b only, where c's earlier row has displaced it.
scene('displaced', first => 'CREATE UNIQUE INDEX ON T_1 (v) WHERE v <> $$old$$');
$g->pause;
run($c, "UPDATE T SET v = 'same' WHERE id = 2");
run($a, "UPDATE T SET v = 'same' WHERE id = 1");
hear($b, $_) for $a, $c;
run($a, $detach);
reunite();
rows_ok('T_1', '2same 3old 4old', '1', 'a quarantined row goes with its partition');
rows_ok('T', '', '', 'and leaves the partitioned table');

scene('dropped_twice', first => 'CREATE TABLE T_rest PARTITION OF T DEFAULT');
$g->pause;
run($b, "INSERT INTO T (id, v) VALUES (5, 'late')");
run($_, 'DROP TABLE T_1') for $a, $b;
reunite();
rows_ok('T', '5late', '', 'two nodes have dropped its partition');

# --- the usual ways to split a default partition, while another node writes to it ---------------
my %recipes = (
	by_detaching => [
		'ALTER TABLE T DETACH PARTITION T_rest',
		'CREATE TABLE T_2 PARTITION OF T FOR VALUES FROM (100) TO (200)',
		'INSERT INTO T SELECT * FROM T_rest WHERE id < 200',
		'DELETE FROM T_rest WHERE id < 200',
		'ALTER TABLE T ATTACH PARTITION T_rest DEFAULT'
	],
	by_attaching => [
		'CREATE TABLE T_2 (LIKE T INCLUDING ALL)',
		'INSERT INTO T_2 SELECT * FROM T_rest WHERE id < 200',
		'DELETE FROM T_rest WHERE id < 200',
		'ALTER TABLE T ATTACH PARTITION T_2 FOR VALUES FROM (100) TO (200)'
	]);
for my $recipe (sort keys %recipes)
{
	for my $how (qw(steps whole apart))
	{
		scene("${recipe}_$how", first => 'CREATE TABLE T_rest PARTITION OF T DEFAULT');
		run($a, "INSERT INTO T (id, v, n) VALUES (101, 'moved', 5), (201, 'stays', 5)");
		run($a, 'DELETE FROM T WHERE id < 100');
		$g->sync;
		$g->pause if $how eq 'apart';
		run($b, "INSERT INTO T (id, v) VALUES (102, 'b'), (202, 'b')");
		$g->sync if $how ne 'apart';
		my @steps = @{ $recipes{$recipe} };
		run($a, $how eq 'whole' ? join('; ', 'BEGIN', @steps, 'COMMIT') : @steps);
		reunite();
		rows_ok('T', '101moved5 102b 201stays5 202b', '', 'the default partition is split');
		$g->converged_ok("$t: the nodes are equal", $t);
	}
}

# b's writes to the rows that are moved lose to the copies, which are new rows
for my $recipe (sort keys %recipes)
{
	scene("${recipe}_crossed", first => 'CREATE TABLE T_rest PARTITION OF T DEFAULT');
	run($a, "INSERT INTO T (id, v) VALUES (101, 'moved'), (102, 'moved')");
	run($a, 'DELETE FROM T WHERE id < 100');
	$g->sync;
	$g->pause;
	run($b, "UPDATE T SET v = 'late' WHERE id = 101", 'DELETE FROM T WHERE id = 102');
	run($a, @{ $recipes{$recipe} });
	reunite();
	rows_ok('T', '101moved 102moved', '', 'writes have crossed the split');
	my $losses = join ' ', map {
		$_->sql(text_for(q{SELECT kind, key, lost FROM converge.losses WHERE "table"::text ~ '^T'}))
	} $g->nodes;
	note $losses;
	like($losses, qr/101\}.*late/, "$t: the update is on record");
	like($losses, qr/revived\|\{"id": 102\}/, "$t: the delete is on record");
}

# without a key, b's delete misses the copy; a row that only a has deleted is no loss
for my $recipe (sort keys %recipes)
{
	scene("${recipe}_keyless", key => '', first => 'CREATE TABLE T_rest PARTITION OF T DEFAULT');
	run($a, "INSERT INTO T (id, v, n) VALUES (101, 'moved', 0), (102, 'moved', 5), (201, 'x', 0)");
	$g->sync;
	$g->pause;
	run($b, 'DELETE FROM T WHERE id > 101');
	run($a,
		'DELETE FROM T WHERE id NOT IN (101, 102)',
		map { s/SELECT \*/(id, v, n) SELECT id, v, n/r } @{ $recipes{$recipe} });
	reunite();
	rows_ok('T', '101moved 102moved5', '', 'a delete has crossed the split');
	is( $b->sql(
			text_for(
				q{SELECT kind, kept ->> 'id' FROM converge.losses WHERE "table" = 'T'::regclass})),
		'revived|102',
		"$t: the delete is on record");
}

# b has seen only the DETACH, and writes rows that the default partition will not take
scene('half_seen', first => 'CREATE TABLE T_rest PARTITION OF T DEFAULT');
run($a, "INSERT INTO T (id, v) VALUES (101, 'moved')", 'DELETE FROM T WHERE id < 100');
my ($first, @rest) = @{ $recipes{by_detaching} };
run($a, $first);
$g->sync;
$g->pause;
run($b, "INSERT INTO T_rest (id, v) VALUES (102, 'b'), (202, 'b')");
run($a, @rest);
reunite();
rows_ok('T', '101moved 102b 202b', '', 'a row outside the bounds finds its partition');

# --- what a retention job does ------------------------------------------------------------------
for my $key ('PRIMARY KEY', '')
{
	scene($key ? 'archive' : 'archive_keyless', key => $key);
	my $index = $a->sql(
		text_for("SELECT indexrelid::regclass FROM pg_index WHERE indrelid = 'T_1'::regclass"));
	my $file = text_for("SELECT pg_relation_filenode('T_1')");
	my @files = map { $_->sql($file) } $g->nodes;
	$g->pause;
	run($a,
			"BEGIN; $detach; "
		  . ($key ? "ALTER TABLE T_1 DROP CONSTRAINT $index" : "DROP INDEX $index")
		  . '; COMMIT');
	reunite();
	is_deeply([ map { $_->sql($file) } $g->nodes ],
		\@files, "$t: its indexes are dropped while nodes are away, and it is not rewritten");
	is($_->sql(text_for('SELECT count(*) FROM T_1')), '4', 'it has its rows') for $g->nodes;
}
scene('archive_with_duplicate', first => 'CREATE UNIQUE INDEX ON T_1 (v) WHERE v <> $$old$$');
$g->pause;
run($a, "UPDATE T SET v = 'same' WHERE id = 1");
run($b, "UPDATE T SET v = 'same' WHERE id = 2");
reunite();
run($a, "BEGIN; $detach; ALTER TABLE T_1 DROP CONSTRAINT T_1_pkey; COMMIT");
reunite();
is( $a->sql(
		text_for(
			q{SELECT key FROM converge.losses
			WHERE kind = 'table_dropped' AND "table" = 'T_1'::regclass})),
	'{"id": 2}',
	'a quarantined row does not stop the job, and is on record');

scene('expired');
$g->pause;
run($b, "UPDATE T SET v = 'late' WHERE id = 1");
run($a, "BEGIN; $detach; DROP TABLE T_1; COMMIT");
reunite();
rows_ok('T', '', '1', 'a late row is kept when its partition is detached and dropped');

is($_->sql('SELECT string_agg(error, $$; $$) FROM converge.command_results'),
	'', 'no command has failed on ' . $_->name)
  for $g->nodes;

done_testing();
