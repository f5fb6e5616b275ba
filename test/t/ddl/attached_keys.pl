# A table with a key and rows is attached to a table without a key.  No row is doubled or lost, and
# the command is refused only if the nodes cannot give up the key together.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($a, $b, $c) = $g->nodes;
my $low = 'FOR VALUES FROM (0) TO (100)';
my $attach = "ALTER TABLE T ATTACH PARTITION T_1 $low";
my $columns = 'id int NOT NULL, v text, n converge.counter DEFAULT 0';
my $create = "CREATE TABLE T_1 ($columns, PRIMARY KEY (id))";
my $load = "INSERT INTO T_1 (id, v) SELECT generate_series(1, 6), 'old'";
my $t;
$a->sql(
	"SET converge.replicate_ddl = off;
	GRANT EXECUTE ON FUNCTION converge.execute_ddl TO $Converge::owner");

# In each text, T stands for the table of the present scene.
sub text_for { my ($text) = @_; return $text =~ s/(?<![A-Z])T(?![A-Z])/$t/gr }

sub run
{
	my ($node, @texts) = @_;
	$node->as_owner->sql(text_for($_)) for @texts;
	return;
}

sub scene
{
	($t, my @texts) = @_;
	run($a, "CREATE TABLE T ($columns) PARTITION BY RANGE (id)", @texts);
	return $g->sync;
}

# T has the rows 1 to 6, and those in "more".  They stay right when disconnected nodes write.
sub rows_ok
{
	my ($what, $more) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->sync;
	$g->pause;
	run($a, "UPDATE T SET v = 'a', n = n + 1 WHERE id IN (1, 3)", 'DELETE FROM T WHERE id = 4');
	run($b,
		"UPDATE T SET v = 'b' WHERE id = 2",
		'UPDATE T SET n = n + 2 WHERE id = 3',
		'DELETE FROM T_1 WHERE id = 5');
	$g->resume;
	$g->sync;
	my $rows = text_for(
		q{SELECT string_agg(concat(id, v, n), ' ' ORDER BY id),
		(SELECT count(*) FROM converge.quarantined_rows),
		(SELECT count(*) FROM converge.command_results WHERE error IS NOT NULL),
		to_regclass('T_1_pkey') IS NOT NULL FROM T});
	is(join(' / ', map { $_->sql($rows) } $g->nodes),
		join(' / ', map { '1a1 2b0 3a3 6old0' . ($more // '') . '|0|0|t' } $g->nodes), $what);
	return $g->converged_ok($what, $t);
}

# The rows of a table that was local all have the same birth.
my @loaded_locally =
  ($create, "SELECT converge.make_local('T_1')", $load, "SELECT converge.replicate('T_1')");
my %scenes = (
	loaded => [ $create, $load, $attach ],
	keyed_later =>
	  [ "CREATE TABLE T_1 ($columns)", $load, 'ALTER TABLE T_1 ADD PRIMARY KEY (id)', $attach ],
	one_birth => [ @loaded_locally, $attach ],
	in_column => [ @loaded_locally, "SELECT converge.move_state('T_1', 'column')", $attach ],
	one_migration => ["BEGIN; $create; $load; $attach; COMMIT"],
	after_a_check =>
	  [ $create, "BEGIN; $load; ALTER TABLE T_1 ADD CHECK (id < 100); $attach; COMMIT" ],
	second_try => [ $create, $load, "BEGIN; $attach; ROLLBACK", $attach ],
	explicit => [ $create, $load, "SELECT converge.execute_ddl('$attach')" ],
	tombstones => [
		$create, $load,
		'INSERT INTO T_1 VALUES (7)',
		'DELETE FROM T_1 WHERE id IN (6, 7)',
		"INSERT INTO T_1 VALUES (6, 'old')", $attach
	],
	partitioned => [
		"$create PARTITION BY RANGE (id); CREATE TABLE T_1a PARTITION OF T_1 $low", $load, $attach
	]);
for my $name (sort keys %scenes)
{
	scene($name, @{ $scenes{$name} });
	rows_ok($name);
}

scene('node_by_node', @loaded_locally);
for my $node ($g->nodes)
{
	$node->sql(text_for("SET converge.replicate_ddl = off;\n$attach"));
	$g->sync;
}

# the rows that have come before a node's own ATTACH are merged in the background
$_->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0') for $g->nodes;
rows_ok('on each node by itself');

# --- another node is writing --------------------------------------------------------------------
scene('busy', @loaded_locally, 'INSERT INTO T_1 VALUES (8)');
my ($writer, $migration) = map { $_->server->background_psql($_->dbname) } $b, $a;
$writer->query_safe(
	text_for("BEGIN; INSERT INTO T_1 VALUES (7, 'new'); DELETE FROM T_1 WHERE id = 8"));
$migration->query_until(qr/begun/,
	text_for("SET ROLE $Converge::owner;\n\\echo begun\n$attach;\n"));
$a->wait_for(
	q{SELECT count(*) FROM pg_stat_activity
	WHERE query ~ '^ALTER' AND wait_event_type = 'Extension'},
	'1');
$writer->query_safe('COMMIT');
$migration->query_safe('SELECT');
$_->quit for $writer, $migration;
rows_ok('with the writes of an open transaction', ' 7new0');

# --- where it is refused ------------------------------------------------------------------------
sub refused_ok
{
	my ($command, $why, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	return $a->as_owner->fails_ok(text_for($command), '55000',
		qr/which has a key.*would be doubled.*$why.*HINT: +Try again/s, $what);
}

scene('away', @loaded_locally);
run($a, "CREATE TABLE T_2 ($columns, PRIMARY KEY (id))");
$g->sync;
$g->pause;
run($c, "INSERT INTO T_1 VALUES (7, 'unsent')", "INSERT INTO T_2 VALUES (100, 'unsent')");
$c->server->stop;
$a->resume(qw(b c));
$b->resume(qw(a c));
refused_ok(
	"SET converge.consistency_timeout = '1s';\n$attach",
	'Node "c"',
	'refused while a node takes no part');
run($a, 'ALTER TABLE T ATTACH PARTITION T_2 FOR VALUES FROM (100) TO (200)');
$c->start;
$c->wait_ready;
$g->resume;
$g->sync;
run($a, $attach);
rows_ok('when it is back, and an empty table at once', ' 7unsent0 100unsent0');

scene('quarantined', $create, $load, "CREATE UNIQUE INDEX ON T_1 (v) WHERE v = 'one'");
$g->pause;
run($a, "INSERT INTO T_1 VALUES (7, 'one')");
run($b, "INSERT INTO T_1 VALUES (8, 'one')");
$g->resume;
$g->sync;
refused_ok($attach, 'quarantined', 'refused while a row is quarantined');
run($a, "UPDATE T_1 SET v = 'two' WHERE v = 'one'");
$_->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0') for $g->nodes;
run($a, "UPDATE T_1 SET v = 'two' WHERE v = 'one'", $attach);
rows_ok('when it has returned', ' 7two0 8two0');

# --- afterwards ---------------------------------------------------------------------------------
scene('resynced', @loaded_locally, $attach);
$g->pause;
run($a, "INSERT INTO T VALUES (7, 'missed')", "UPDATE T SET v = v");
cut_log($a);
$g->resume;
$g->sync for 1 .. 2;
is($b->sql(resync_of('a', 'state')), 'done', 'a node catches up by a resync');
rows_ok('after a resync', ' 7missed0');

scene('restored', @loaded_locally);
$c->server->stop;
$c->server->backup_fs_cold('before');
$c->start;
$c->wait_ready;
$g->sync;
run($a, $attach, "INSERT INTO T VALUES (7, 'missed')");
$g->sync;
$c->server->stop;
my $data = $c->server->data_dir;
PostgreSQL::Test::Utils::system_or_bail(qw(rm -r), $data);
PostgreSQL::Test::Utils::system_or_bail(qw(cp -a), $c->server->backup_dir . '/before', $data);
chmod 0700, $data;
$c->start;
$c->wait_ready;
rows_ok('after a restore to the time before', ' 7missed0');

done_testing();
