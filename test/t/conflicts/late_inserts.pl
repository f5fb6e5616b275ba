# An insert that equals an earlier one undoes no edit.  If the row does not show all of it, that is
# on record, and asks for no review.  test/unit/test_sessions.c has many more cases.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($p, $q) = map { $_->as_owner } $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, s converge.merged_set DEFAULT '{news}',
	j converge.merged_jsonb DEFAULT '{"door": "shut"}', l converge.merged_list DEFAULT '{sign,pay}',
	x converge.merged_text DEFAULT E'one two\nthree four', n int[] DEFAULT array_fill(7, '{500}'))
SQL
$p->sql(q{SELECT converge.set_strategy('t', 'n', 'list')});
$g->wait_converged;
$g->pause;
$p->sql(<<'SQL');
INSERT INTO t VALUES (1), (2), (3);
UPDATE t SET s = '{}', j = '{"door": "open"}', l = '{}', x = E'red\nblue', n = n[2:] WHERE id = 1;
UPDATE t SET s = s || '{ads}', j = j || '{"k": 1}', l = l || '{go}', x = x || '!' WHERE id = 2;
SQL
$q->write_after($p);
$q->sql('INSERT INTO t VALUES (1), (2), (3)');
$g->resume;
$g->converged_ok('the nodes agree', 't');
is( $p->sql('SELECT s, j, l, x, cardinality(n) FROM t WHERE id = 1'),
	qq{{}|{"door": "open"}|{}|red\nblue|499},
	'no default comes back, even if none was left');

for my $node ($g->nodes)
{
	is( $node->sql(
			q{SELECT DISTINCT key ->> 'id', column_name, kind, acknowledged, lost_by,
			left(lost::text, 16) FROM converge.losses ORDER BY 1, 2}),
		join("\n",
			map { "1|$_->[0]|overwritten|t|b|$_->[1]" } [ j => '{"door": "shut"}' ],
			[ l => '["sign", "pay"]' ],
			[ n => '[7, 7, 7, 7, 7, ' ],
			[ s => '["news"]' ],
			[ x => '"one two\nthree ' ]),
		$node->name . ' records the values that are not shown, as acknowledged');
}
is($p->sql(q{SELECT count(*) FROM converge.diagnostics WHERE code = 'data_lost'}),
	0, 'check() reports no loss');

done_testing();
