# Node a attaches or loads a partition, while b is away and writes rows with the same keys.
# swapped_partitions.pl has the usual cases, in all orders of arrival.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "wal_level = replica\n");
my ($a, $b) = $g->nodes;
my $low = 'FOR VALUES FROM (0) TO (100)';
my $attach = "ALTER TABLE T ATTACH PARTITION T_2 $low";
my $root = 'CREATE TABLE T (id int PRIMARY KEY, v text, n converge.counter DEFAULT 0)
	PARTITION BY RANGE (id)';

# In each text, T stands for the table.
sub run
{
	my ($node, $table, @texts) = @_;
	$node->as_owner->sql(s/(?<![A-Z])T(?![A-Z])/$table/gr) for @texts;
	return;
}

sub rows_of
{
	my ($node, $table) = @_;
	return $node->sql("SELECT string_agg(concat(id, v, n), ' ' ORDER BY id) FROM $table");
}

sub lost_counts
{
	my ($node, $table) = @_;
	return $node->sql(
		qq{SELECT DISTINCT lost ->> 'n' FROM converge.losses
		WHERE "table" = '$table'::regclass AND kind = 'deleted'});
}

# No partition is removed, and b has a tombstone for a key of the attached table.
my %policies = (plain => 'lww', strict => 'delete_wins');
for my $table (sort keys %policies)
{
	run($a,
		$table,
		$root,
		"SELECT converge.set_table_options('T', on_delete => '$policies{$table}')",
		'CREATE TABLE T_0 PARTITION OF T DEFAULT',
		'CREATE TABLE T_2 (LIKE T)',
		"SELECT converge.make_local('T_2')");
}
$g->sync;
$g->pause;
for my $table (sort keys %policies)
{
	run($a, $table, "INSERT INTO T_2 VALUES (1, 'new', 0)", $attach);
	run($b, $table,
		"INSERT INTO T VALUES (1, 'old', 0), (2, 'old', 0)",
		'DELETE FROM T',
		"INSERT INTO T_2 VALUES (1, 'new', 0), (2, 'own', 0)");
}
$g->resume;
$g->sync for 1, 2;
for my $table (sort keys %policies)
{
	is(rows_of($_, $table), '2own0', "$table: only the later insert stays on " . $_->name)
	  for $g->nodes;
}

# b has written to both rows of a key, and never hears of the command by the log.
my @tables = qw(old_only both_rows);
run($a, $_, $root,
	"CREATE TABLE T_1 PARTITION OF T $low",
	"INSERT INTO T VALUES (1, 'old', 100)",
	'CREATE TABLE T_2 (LIKE T INCLUDING ALL)',
	"INSERT INTO T_2 VALUES (1, 'new', 0)") for @tables;
$g->sync;
$g->pause;
run($b, $_, 'UPDATE T SET n = n + 5') for @tables;
run($b, 'both_rows', 'UPDATE T_2 SET n = n + 1');
run($a, $_, 'DROP TABLE T_1', $attach) for @tables;
cut_log($a);
$a->resume('b');
$a->wait_for('SELECT n FROM both_rows', '1');
$g->resume;
$g->sync for 1, 2;

for my $table (@tables)
{
	is( rows_of($_, $table),
		$table eq 'old_only' ? '1new0' : '1new1',
		"$table: the new row stays on " . $_->name) for $g->nodes;
	is(lost_counts($a, $table), '105', "$table: the late count is on record");
}

# b hears of the command first, and knows the new row only with its own write.
run($a, 'known', $root,
	"CREATE TABLE T_1 PARTITION OF T $low",
	"INSERT INTO T VALUES (1, 'old', 100)",
	'CREATE TABLE T_2 (LIKE T INCLUDING ALL)',
	"INSERT INTO T_2 VALUES (1, 'new', 0)");
$g->sync;
$g->pause;
run($b, 'known', 'UPDATE T SET n = n + 5', 'UPDATE T_2 SET n = n + 1');
run($a, 'known', "BEGIN; DROP TABLE T_1; $attach; COMMIT");
$b->resume('a');
$b->wait_for('SELECT v FROM known', 'new');
$b->wait_for('SELECT count(*) FROM converge.quarantined_rows', '0');
is(lost_counts($b, 'known'), '105', 'a later write to the new row does not hide the loss');
$g->resume;
$g->converged_ok('in the end', keys %policies, @tables, 'known');

# Only b has filled a table without a key, and it has also written to those keys in the partition.
run($a, 'left_over', $root,
	"CREATE TABLE T_1 PARTITION OF T $low",
	"INSERT INTO T VALUES (1, 'old', 100), (2, 'old', 100)",
	'CREATE TABLE T_2 (LIKE T)');
$g->sync;
$g->pause;
run($b, 'left_over',
	'UPDATE T SET n = n + 5; DELETE FROM T WHERE id = 2',
	"INSERT INTO T_2 VALUES (1, 'new', 0), (2, 'new', 0)");
run($a, 'left_over', "BEGIN; DROP TABLE T_1; $attach; COMMIT");
$g->resume;
$g->sync for 1, 2;
is(rows_of($_, 'left_over'), '1new0 2new0', 'its rows replace the old ones on ' . $_->name)
  for $g->nodes;

# The new row comes from a replica id that has not run the DROP: of a promoted standby, and of a
# node that has joined since.
run($a, 'later', $root,
	"CREATE TABLE T_1 PARTITION OF T $low",
	"INSERT INTO T VALUES (1, 'old', 100), (2, 'old', 100)");
$g->sync;
$g->pause;
run($b, 'later', 'UPDATE T SET n = n + 5');
$b->server->stop;
run($a, 'later', 'DROP TABLE T_1', "CREATE TABLE T_1 PARTITION OF T $low");
$a->server->stop;
$a->server->set_standby_mode;
$a->start;
$a->server->promote;
$a->wait_ready;
run($a, 'later', "INSERT INTO T VALUES (1, 'new', 0)");

my $server = Converge::new_server('c');
$server->start;
Converge::create_roles($server);
my $c = Converge::Node->new('c', $server, 'postgres');
$c->sql(
	sprintf "CREATE EXTENSION IF NOT EXISTS pg_converge;
	SELECT converge.join_group('c', '%s user=replicator', '%s user=replicator', ddl => true)",
	$c->conninfo, $a->conninfo);
run($c, 'later', "INSERT INTO T VALUES (2, 'new', 0)");
$a->wait_for('SELECT count(*) FROM later', '2');
$b->start;
$b->wait_ready;
$g->resume;
$_->wait_synced for ($a, $b, $c) x 2;
is(rows_of($_, 'later'), '1new0 2new0', 'a new replica id reloads the rows on ' . $_->name)
  for $a, $b, $c;

done_testing();
