# A table with rows of its own that a peer has already: they would win over what has
# happened since they were copied.
use strict;
use warnings;
use Clock;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], ddl => 0, exclude => 'all');
my ($a, $b) = $g->nodes;

$g->all(
	'CREATE TABLE t (id int PRIMARY KEY, v text); CREATE TABLE gone (id int PRIMARY KEY);
	CREATE TABLE "Mixed ""x""" (id int PRIMARY KEY); CREATE TABLE nobodys (id int PRIMARY KEY)'
);
$_->sql("INSERT INTO t VALUES (1, 'copied'), (2, 'copied'); INSERT INTO gone VALUES (1)")
  for $a, $b;
$_->sql('INSERT INTO "Mixed ""x""" VALUES (' . ($_ == $a ? 1 : 2) . ')') for $a, $b;
$b->sql("INSERT INTO t VALUES (3, 'only here'); INSERT INTO nobodys VALUES (1)");

$a->sql("SELECT converge.replicate(c) "
	  . "FROM unnest('{t,gone,\"\\\"Mixed \\\"\\\"x\\\"\\\"\\\"\"}'::regclass[]) c");
$a->sql("UPDATE t SET v = 'newer' WHERE id = 1; DELETE FROM t WHERE id = 2; DELETE FROM gone");

my $refused = qr/table "\w+.*" has different rows than on peer "a"/;
$b->fails_ok("SELECT converge.replicate('t')", '55000', $refused, 'an old copy is refused');
$b->fails_ok("SELECT converge.replicate('gone')",
	'55000', $refused, 'an old copy is refused where the peer has deleted all rows');
$b->fails_ok(q{SELECT converge.replicate('"Mixed ""x"""')},
	'55000', $refused, 'an old copy with a quoted name is refused');
$b->fails_ok("SELECT * FROM converge.replicate_schema('public')",
	'55000', $refused, 'replicate_schema() refuses an old copy');
is($b->sql('SELECT count(*) FROM converge.tables'),
	'0', 'a refused replicate_schema() replicates no table');
$b->sql("SELECT converge.replicate('nobodys')");

# --- the way out ---------------------------------------------------------------
$b->sql('CREATE TEMP TABLE kept AS TABLE t; TRUNCATE t, gone, "Mixed ""x"""; '
	  . q{SELECT converge.replicate_schema('public'); }
	  . q{INSERT INTO t TABLE kept ON CONFLICT DO NOTHING});
$a->sql("SELECT converge.replicate('nobodys')");
$g->converged_ok('emptied first, the tables get their rows from the peer', 't', 'gone', 'nobodys');

# The call in the hint has the options of the refused one, or the nodes would stop replicating.
$g->all('CREATE TABLE opted (id int PRIMARY KEY, v text)');
$_->sql("INSERT INTO opted VALUES (1, '${\ $_->name }')") for $a, $b;
my $opted = q{SELECT converge.replicate('opted', granularity => 'row', on_delete => 'delete_wins')};
$a->sql($opted);
my ($hinted) = ($b->try($opted))[2] =~ /(SELECT converge\.replicate_from.*;)/;
$b->sql($hinted);
is( $b->sql(
		q{SELECT granularity, on_delete FROM converge.tables WHERE "table" = 'opted'::regclass}),
	'row|delete_wins',
	'the hint keeps the options');
$g->converged_ok('and brings the rows', 'opted');

# --- the same rows: another option for a table ------------------------------------------
$g->all('CREATE TABLE parts (k int, day date, n int DEFAULT 1, PRIMARY KEY (k, day)) '
	  . 'PARTITION BY RANGE (day); '
	  . "CREATE TABLE parts_old PARTITION OF parts FOR VALUES FROM (MINVALUE) TO ('2025-01-01'); "
	  . "CREATE TABLE parts_new PARTITION OF parts DEFAULT");
$g->replicate('parts');
$a->sql(
	"INSERT INTO parts SELECT i, date '2024-12-01' + 10 * i FROM generate_series(1, 9) i;
	INSERT INTO t SELECT i, 'v' FROM generate_series(11, 19) i; DELETE FROM t WHERE id = 19"
);
$g->converged_ok('before an option is changed', 't', 'parts');
$g->all("SELECT converge.unreplicate(c) FROM unnest('{t,parts}'::regclass[]) c");
$a->sql(
	"SELECT converge.replicate(c, on_delete => 'update_wins')
	FROM unnest('{t,parts}'::regclass[]) c"
);
$a->wait_synced;
unlike(
	(   $b->try(
			"SELECT converge.replicate(c, on_delete => 'update_wins')
			FROM unnest('{t,parts}'::regclass[]) c"
		))[2],
	qr/WARNING/,
	'equal copies do no harm');
$_->wait_synced for $b, $a;
$b->sql('DELETE FROM t WHERE id = 12; DELETE FROM parts WHERE k IN (2, 8)');
$a->sql('DELETE FROM t WHERE id = 13; DELETE FROM parts WHERE k = 3');
$g->converged_ok('the nodes agree about every row', 't', 'parts');
is($_->sql('SELECT (SELECT count(*) FROM t WHERE id IN (12, 13)), (SELECT count(*) FROM parts)'),
	'0|6', 'a row that is deleted then is gone on ' . $_->name)
  for $a, $b;

# --- what the peer writes while replicate() waits is later than the copy, whatever its clock says
Clock::restart($a, -4);
for my $options (
	map {
		my $state = $_;
		map { "state => '$state', on_delete => '$_'" } qw(lww update_wins)
	} qw(column outside))
{
	my $table = 'copy_' . join '_', $options =~ /'(\w+)'/g;
	$g->all(
		"CREATE TABLE $table (id int PRIMARY KEY, v text, n int);
		INSERT INTO $table SELECT i, 'old', i FROM generate_series(1, 2000) i"
	);
	$a->sql("SELECT converge.replicate('$table', $options)");
	my $writer = $b->server->background_psql('postgres');
	$writer->query_safe("BEGIN; LOCK TABLE $table IN ROW EXCLUSIVE MODE");
	my $output = '';
	my $waiting = IPC::Run::start(
		[
			'psql', '-XAtq', '-d', $b->connstr, '-c',
			"SELECT converge.replicate('$table', $options)"
		],
		'>&',
		\$output);
	ok( $b->wait_for(
			"SELECT count(*) FROM pg_locks WHERE relation = '$table'::regclass AND NOT granted",
			'1'),
		"replicate() waits, $options");
	$a->sql(
		"UPDATE $table SET v = 'new' WHERE id IN (1, 2000); DELETE FROM $table WHERE id = 3;
		INSERT INTO $table VALUES (0, 'inserted')"
	);
	$writer->query_safe('COMMIT');
	$writer->quit;
	ok($waiting->finish, 'replicate() succeeds after its wait') or diag $output;
	$g->converged_ok("equal on both, $options", $table);
	is( $b->sql(
			"SELECT count(*), string_agg(id::text, ' '
			ORDER BY id) FILTER (WHERE v <> 'old') FROM $table"
		),
		'2000|0 1 2000',
		'nothing of what the peer wrote is lost');
}
Clock::set($a, 0);

# --- a copy of rows that a counter has counted in -------------------------------------------------
for my $place (qw(column outside))
{
	my $table = "counted_$place";
	my $replicate = "SELECT converge.replicate('$table', state => '$place')";
	$g->all("CREATE TABLE $table (id int PRIMARY KEY, n int)");
	$a->sql(
		"$replicate; SELECT converge.set_strategy('$table', 'n', 'counter');
		INSERT INTO $table VALUES (1, 5)"
	);
	$b->sql("INSERT INTO $table VALUES (1, 5); $replicate");
	$g->converged_ok("a copy of a table with a counter, states in $place", $table);
	is($b->sql("SELECT n FROM $table"), 5, 'a copy of a counter is not added to the counter');
}

# --- a copy that is written to while replicate() waits for its lock -------------------------------
{
	$g->all("CREATE TABLE written (id int PRIMARY KEY); INSERT INTO written VALUES (1)");
	my $replicate = "SELECT converge.replicate('written', on_delete => 'update_wins')";
	$a->sql($replicate);
	my $writer = $b->server->background_psql('postgres');
	$writer->query_safe('BEGIN; INSERT INTO written VALUES (2)');
	my $output = '';
	my $waiting = IPC::Run::start(
		[ 'psql', '-XAtq', '-v', 'VERBOSITY=verbose', '-d', $b->connstr, '-c', $replicate ],
		'>&', \$output);
	ok( $b->wait_for(
			"SELECT count(*) FROM pg_locks WHERE relation = 'written'::regclass AND NOT granted",
			'1'),
		'replicate() waits for a writer');
	$writer->query_safe('COMMIT');
	$writer->quit;
	$waiting->finish;
	like(
		$output,
		qr/40001: table "written" was modified while its rows were being compared/,
		'replicate() fails if the copy was written to meanwhile');
	is($b->sql('SELECT count(*) FROM written'),
		'2', 'the write that replicate() has waited for is kept');
	$b->sql("TRUNCATE written; $replicate");
}

# --- one node was without the table for a while ----------------------------------------------
$b->sql("SELECT converge.unreplicate('t')");
$a->sql(
	"INSERT INTO t VALUES (21, 'meanwhile'); UPDATE t SET v = 'meanwhile' WHERE id = 14;
	DELETE FROM t WHERE id = 15"
);
$a->wait_synced;
$b->fails_ok("SELECT converge.replicate('t', on_delete => 'update_wins')",
	'55000', $refused, 'a table that was not replicated for a while is refused');
$b->sql("TRUNCATE t; SELECT converge.replicate('t', on_delete => 'update_wins')");
$g->converged_ok('an emptied table gets what it has missed', 't');
is($b->sql("SELECT string_agg(id::text, ',' ORDER BY id) FROM t WHERE v = 'meanwhile'"),
	'14,21', 'the emptied table has all rows that it had missed');

# --- replicated by mistake ----------------------------------------------------------------------
$g->all('CREATE TABLE "Local" (note text PRIMARY KEY); CREATE TABLE real (id int PRIMARY KEY)');
$_->sql(q{INSERT INTO "Local" VALUES ('} . $_->name . q{')}) for $a, $b;
$a->sql(
	q{SELECT converge.replicate('"Local"'); CREATE TABLE only_a (id int PRIMARY KEY);
	SELECT converge.replicate('only_a'); INSERT INTO only_a VALUES (1)}
);
$g->replicate('real');
$a->sql('INSERT INTO real VALUES (1)');
ok( $b->wait_for(
		"SELECT last_error ~ 'Local.* is not replicated on this node' FROM converge.stat_peers",
		't'),
	'the other node waits for the table');
$a->sql(q{SELECT converge.unreplicate('"Local"'); DROP TABLE only_a});
ok($b->wait_for('SELECT count(*) FROM real', '1'),
	'the other node goes on when replicate() is taken back, or the table dropped');
is($b->sql('SELECT * FROM "Local"'), 'b', 'the table of the other node is as it was');
$a->sql(q{SELECT converge.replicate('"Local"')});
$b->sql(q{TRUNCATE "Local"; SELECT converge.replicate('"Local"')});
$g->converged_ok('the table is replicated on purpose later', '"Local"');
is($b->sql('SELECT note FROM "Local"'), 'a', 'the table has the rows that were there first');

# --- a peer that cannot be asked ---------------------------------------------------
# its table has a history: the name has belonged to another one
$a->sql(
	q{CREATE TABLE reused (id int PRIMARY KEY); SELECT converge.replicate('reused');
	ALTER TABLE reused RENAME TO former;
	CREATE TABLE reused (id int PRIMARY KEY); SELECT converge.replicate('reused');
	CREATE TABLE coded (a int NOT NULL UNIQUE, b int NOT NULL UNIQUE);
	SELECT converge.replicate('coded', 'coded_b_key')}
);
$b->sql(
	'CREATE TABLE reused (id int PRIMARY KEY);
	CREATE TABLE coded (a int NOT NULL UNIQUE, b int NOT NULL UNIQUE);
	CREATE TABLE new (id int PRIMARY KEY)'
);
ok( $b->wait_for(
		q{SELECT count(*) FROM converge.check() WHERE finding ~ 'peer replicates .*coded'}, '1'),
	'a peer has reported new tables');
$a->sql('REVOKE EXECUTE ON FUNCTION converge.holds(bytea) FROM PUBLIC');
$b->fails_ok(
	"SELECT converge.replicate('new')",
	'55000',
	qr/could not ask peer "a" about earlier names.*permission denied/s,
	'a peer that refuses the question is not passed over');
$a->sql('GRANT EXECUTE ON FUNCTION converge.holds(bytea) TO PUBLIC');

$a->server->stop;
$b->fails_ok(
	"SELECT converge.replicate('$_')",
	'55000',
	qr/could not ask peer "a" about .*It already replicates table "$_".*forget_peer/s,
	"a peer that is down is not passed over if it has the table: $_") for qw(reused coded);
like(
	($b->try("SELECT converge.replicate('new')"))[2],
	qr/NOTICE:  could not ask peer "a" about earlier names/,
	'a notice names a peer that could not be asked');
$b->sql('CREATE TABLE later (id int PRIMARY KEY); INSERT INTO later VALUES (1)');
$b->fails_ok(
	"SELECT converge.replicate('later')",
	'55000',
	qr/could not ask peer "a" whether it already has rows/,
	'a peer that is down may have rows');
$b->runs_ok("SELECT converge.replicate_from('later', 'b')",
	'it does not stand in the way of rows that are said to be the first');
$a->start;
$b->sql("SELECT converge.replicate('reused'), converge.replicate('coded')");
is($b->sql(q{SELECT key FROM converge.tables WHERE "table" = 'coded'::regclass}),
	'coded_b_key', 'the table gets its key when the peer is back');
$a->server->stop;

$b->server->stop;

# --- a member that is no peer is not asked: what it has written is still on its way -------------
my $chain = Converge->new_group(
	names => [qw(x y z)],
	ddl => 0,
	exclude => 'all',
	one_server => 1,
	topology => { x => ['y'], y => [qw(x z)], z => ['y'] });
my ($x, $y, $z) = $chain->nodes;
my @tables = qw(column_lww column_delete_wins outside_lww outside_delete_wins);
my $replicate = join ' ', map {
	my ($state, $policy) = split /_/, $_, 2;
	"SELECT converge.replicate('$_', state => '$state', on_delete => '$policy');"
} @tables;
$chain->all("CREATE TABLE $_ (id int PRIMARY KEY, v text)") for @tables;
for my $node ($x, $z)
{
	$node->sql("INSERT INTO $_ SELECT i, 'old' FROM generate_series(1, 3) i") for @tables;
}
$_->sql($replicate) for $y, $x;
ok($y->wait_for("SELECT count(*) FROM $tables[-1]", '3'), 'the node in the middle has the rows');
$y->pause('x');
$x->sql("UPDATE $_ SET v = 'new' WHERE id = 1; DELETE FROM $_ WHERE id = 2") for @tables;
$z->sql($replicate);
$y->resume('x');
$chain->converged_ok('a copy that equals what the peer has is replicated', @tables);
is($z->sql("SELECT string_agg(id || v, ' ' ORDER BY id) FROM $_"),
	'1new 3old', "an equal copy overwrites nothing, $_")
  for @tables;

done_testing();
