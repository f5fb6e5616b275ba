# The delete of a row that is missing leaves a tombstone without values.  When an update brings the
# row back they are fetched, although the tombstone has the same writes as the fetched row.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], exclude => [qw(t)], one_server => 1);
my ($a, $b, $c) = $g->nodes;
$g->all(
	q{CREATE TABLE t (id int PRIMARY KEY, x text, y text, top int, n int, doc jsonb);
	SELECT converge.replicate('t', on_delete => 'update_wins')});
$a->sql(
	q{SELECT converge.set_strategy('t', 'top', 'max'), converge.set_strategy('t', 'n', 'counter'),
	converge.set_strategy('t', 'doc', 'jsonb_merge')});
$a->sql(q{INSERT INTO t SELECT i, 'old', 'old', 7, 1, '{"a": 1}' FROM generate_series(1, 2) i});
$a->sql(q{UPDATE t SET n = n + 1, doc = doc || '{"b": 2}'});
$g->converged_ok('two rows', 't');

$b->sql(
	'SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM t WHERE id = 1'
);
$c->pause('a', 'b');
$a->sql('DELETE FROM t');
ok($b->wait_for('SELECT count(*) FROM t', '0'),
	'two rows are deleted, also on a node that has lost one of them');
$c->sql("UPDATE t SET x = 'new'");
ok( $b->wait_for(
		'SELECT x, y, top, n, doc, count(*) FROM t GROUP BY 1, 2, 3, 4, 5',
		'new|old|7|2|{"a": 1, "b": 2}|2'),
	'a concurrent update brings both rows back on that node');
$c->resume('a', 'b');
$g->converged_ok('after the rows have come back', 't');

done_testing();
