# With unite_latest_always() on all nodes, only one merges each duplicate, so no list is doubled.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], one_server => 1);
my ($a, $b, $c) = $g->nodes;
$g->migrate(
	q{CREATE TABLE t (id int PRIMARY KEY, k int UNIQUE, v converge.merged_list DEFAULT '{x}')});
$_->sql(q{SELECT converge.unite_latest_always('t')}) for $g->nodes;

# The turns of a and b pass while they wait for c, and then a needs several batches.
$g->pause;
for my $node ($a, $b)
{
	my $name = $node->name;
	$node->sql('INSERT INTO t (id, k) SELECT i + 1000 * '
		  . ord($name)
		  . ", i FROM generate_series(1, 400) i");
	$node->sql("UPDATE t SET v = v || '{$name}'");
}
$a->resume('b');
$b->resume('a');
$b->wait_for(q{SELECT count(*) FROM converge.quarantine WHERE since < now() - interval '10 s'},
	'400');
$g->resume;
$_->wait_for('SELECT count(*) FROM converge.quarantine', '0') for $g->nodes;
$g->converged_ok('the nodes agree', 't');
is($a->sql('SELECT ARRAY(SELECT unnest(v) ORDER BY 1), count(*) FROM t GROUP BY 1'),
	'{a,b,x}|400', 'each list has each element once');

done_testing();
