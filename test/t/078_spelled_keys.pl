# Equal keys can be spelled differently.  What is kept of a deleted or quarantined row may have one
# spelling as its key and another among its values, and a node that joins must still be able to read it.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], one_server => 1);
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id numeric PRIMARY KEY, u int UNIQUE, v text)');
$g->replicate('t');
$a->sql('INSERT INTO t VALUES (1.0, 1), (2.0, 2)');
$g->converged_ok('before', 't');

# c stays away, so that no delete is forgotten
$g->pause;
$b->sql("INSERT INTO t VALUES (3.00, 3), (9, 4); DELETE FROM t WHERE id = 1; INSERT INTO t VALUES (1.00, 1); INSERT INTO t VALUES (4.00, 5), (5.00, 6)");
$a->write_after($b);
$a->sql("INSERT INTO t VALUES (3.0, 3), (4.0, 4), (5.0, 6); DELETE FROM t WHERE id IN (1, 3)");
$b->write_after($a);
$b->sql("UPDATE t SET v = 'later' WHERE id = 4; DELETE FROM t WHERE id = 5");
$a->resume('b');
$b->resume('a');
$g->converged_ok('rows with two spellings are deleted and quarantined', 't', { nodes => [qw(a b)] });
for my $pair ([ $a, 'b' ], [ $b, 'a' ])
{
	my ($node, $peer) = @$pair;
	$node->sql("SELECT converge.join('$peer', false)");
	ok($node->wait_for("SELECT state IN ('catching up', 'done') FROM converge.stat_join"), $node->name . " takes the rows of $peer");
	$node->wait_for('SELECT state FROM converge.stat_join', 'done');
}
$g->resume;
$g->converged_ok('and all are equal', 't');

done_testing();
