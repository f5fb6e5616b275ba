# What a row has in a merging column is the same on all nodes to the byte, however the
# row got into the table: the text of a value may say that it was made from a plain one.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;

$g->all(
	"CREATE TABLE t (id int PRIMARY KEY, n converge.pncounter DEFAULT 0,
		s converge.orset DEFAULT '{}', v int); CREATE TABLE empty (LIKE t INCLUDING ALL)"
);
$a->sql("INSERT INTO t VALUES (1, DEFAULT, DEFAULT), (2, 5, '{a}')");
$g->replicate('t', 'empty');
$g->converged_ok('rows that were there before the table was replicated', 't');
for my $table (qw(t empty))
{
	$a->sql(
		"SET converge.always_capture = off; SET session_replication_role = replica;
		INSERT INTO $table VALUES (3, DEFAULT, DEFAULT), (4, 6, '{b}')"
	);
	$a->sql("UPDATE $table SET v = 1 WHERE id > 2");
	$g->converged_ok(
		"rows that were inserted into $table while triggers were off, and written to since",
		$table);
}
$g->all('ALTER TABLE t ADD m converge.pncounter DEFAULT 0');
$a->sql('INSERT INTO t (id) VALUES (5)');
$g->converged_ok('a column that was added', 't');
is($_->sql('SELECT DISTINCT m::text FROM t'),
	'0 {}', 'an empty counter has one form on ' . $_->name)
  for $a, $b;
$b->sql('UPDATE t SET n = n + 1, m = m + 1');
is($a->wait_for('SELECT sum(n::bigint), sum(m::bigint) FROM t', '16|5'),
	1, 'later updates of all those rows add up');

done_testing();
