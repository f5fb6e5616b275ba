# Where a row was is remembered, for the next change of it that is applied.  Meanwhile
# another row can have its place, or none.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], local_ddl => 1);
my ($a, $b) = $g->nodes;

# On b all rows are found where they were, and then they are moved, there alone.
$g->all('CREATE TABLE t (id int PRIMARY KEY, v int, filler text)');
$g->replicate('t');
$a->sql("INSERT INTO t SELECT i, 0, repeat('f', 100) FROM generate_series(1, 300) i");

# What is counted of the changes and of the index is reported together.
sub counted
{
	return split /\|/,
	  $b->sql("SELECT n_tup_upd, idx_scan FROM pg_stat_user_tables WHERE relname = 't'");
}
$a->sql('UPDATE t SET v = 1');
$g->converged_ok('rows in order', 't');
$b->wait_for("SELECT n_tup_upd >= 300 FROM pg_stat_user_tables WHERE relname = 't'", 't');
my ($updates, $scans) = counted();
$a->sql('UPDATE t SET v = 2');
$b->wait_for("SELECT n_tup_upd >= $updates + 300 FROM pg_stat_user_tables WHERE relname = 't'",
	't');
cmp_ok((counted())[1] - $scans, '<', 100, 'rows are mostly found without the index');

sub places
{
	return $b->sql("SELECT string_agg(ctid::text, ' ' ORDER BY id) FROM t WHERE id <= 300");
}

sub moved_ok
{
	my ($what, @sql) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$a->sql('UPDATE t SET v = v + 1');
	$g->converged_ok("$what: rows as they were", 't');
	my $before = places();
	$b->sql($_) for @sql;
	isnt(places(), $before, "$what: the rows are somewhere else on b");
	$a->sql('UPDATE t SET v = v + 1');
	$g->converged_ok($what, 't');
	is($b->sql('SELECT min(v) = max(v) FROM t'), 't', "$what: each row was written once");
	return;
}
moved_ok('the table has another file', 'DELETE FROM t WHERE id % 3 = 0', 'VACUUM FULL t');
moved_ok(
	'the rows are in another order',
	'CREATE INDEX ON t ((-id))',
	'CLUSTER t USING t_expr_idx',
	'DROP INDEX t_expr_idx');

# One row has the place of another, which comes back.
$g->converged_ok('before locations are reused', 't');
my $place = $b->sql('SELECT ctid FROM t WHERE id = 1');
$a->sql('DELETE FROM t');
$g->converged_ok('all rows are deleted', 't');
$b->sql('VACUUM t');
$b->sql("INSERT INTO t SELECT i, 7, repeat('f', 100) FROM generate_series(1001, 1300) i");
$g->converged_ok('other rows are inserted', 't');
is($b->sql("SELECT count(*) FROM t WHERE ctid = '$place'"),
	'1', 'a new row has the place of a former row');
$a->sql("INSERT INTO t SELECT i, 8, repeat('g', 100) FROM generate_series(1, 300) i");
$a->sql('UPDATE t SET v = 9 WHERE id <= 300');
$g->converged_ok('the deleted rows come back', 't');
is($b->sql('SELECT v, count(*) FROM t GROUP BY v ORDER BY v'),
	"7|300\n9|300", 'no row is written in place of another');

# The place is gone: the table has been cut off there.
$a->sql('DELETE FROM t WHERE id > 10');
$g->converged_ok('most rows are deleted', 't');
$b->sql('VACUUM (TRUNCATE) t');
$a->sql("INSERT INTO t SELECT i, 1, repeat('h', 100) FROM generate_series(1001, 1300) i");
$g->converged_ok('rows are inserted where there is no page', 't');
is($b->sql('SELECT count(*) FROM t'), '310', 'all rows are there after the table was cut short');

# Rows that no hint knows are looked for behind the row before.  Some that lie there are to stay.
$g->all('CREATE TABLE u (id uuid PRIMARY KEY, n int)');
$g->replicate('u');
$a->sql('INSERT INTO u SELECT md5(i::text)::uuid, i FROM generate_series(1, 1000) i');
$g->converged_ok('rows with random keys', 'u');
my $counts = "FROM pg_stat_user_tables WHERE relname = 'u'";
$a->sql('DELETE FROM u WHERE n % 100 <> 0');
$b->wait_for("SELECT n_tup_del $counts", '990');
cmp_ok($b->sql("SELECT idx_scan $counts"), '<', 100, 'a bulk delete hardly needs the index');
is($b->sql('SELECT count(*), sum(n) FROM u'), '10|5500', 'and leaves the rows in between');
done_testing();
