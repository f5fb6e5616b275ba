# The delete of a row that is missing leaves a tombstone without values.  When an update brings the
# row back they are fetched, although the tombstone has the same writes as the fetched row.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], one_server => 1);
my ($a, $b, $c) = $g->nodes;
$g->all("CREATE TABLE t (id int PRIMARY KEY, x text, y text); SELECT converge.replicate('t', on_delete => 'update_wins')");
$a->sql("INSERT INTO t VALUES (1, 'old', 'old'), (2, 'old', 'old')");
$g->converged_ok('two rows', 't');

$b->sql('SET session_replication_role = replica; DELETE FROM t WHERE id = 1');
$c->pause('a', 'b');
$a->sql('DELETE FROM t');
ok($b->wait_for('SELECT count(*) FROM t', '0'), 'are deleted, also on a node that has lost one of them');
$c->sql("UPDATE t SET x = 'new'");
ok($b->wait_for('SELECT id, x, y FROM t ORDER BY id', "1|new|old\n2|new|old"), 'a concurrent update brings both back there');
$c->resume('a', 'b');
$g->converged_ok('and everywhere', 't');

done_testing();
