# Until its manager has read the members, a node that has just started does not take itself to be alone.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], conf => "max_prepared_transactions = 1\n");
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
ok($a->wait_for('SELECT count(*) FROM converge.member_versions', 1), 'a has saved what b runs');

# The lock outlives the restart, and holds the manager up.
$a->sql("BEGIN; LOCK converge.members; PREPARE TRANSACTION 'hold'");
$a->server->restart;
$a->wait_ready;
is($a->sql('SELECT converge.ready()'), 'f', 'it is not ready for clients');
is($a->sql(q{SELECT converge.all_run('0.2.0')}), 'f', 'and does not know what all members run');
is($a->sql('INSERT INTO t VALUES (1) RETURNING id'), 1, 'but takes writes');
$a->sql("COMMIT PREPARED 'hold'");
ok($a->wait_for(q{SELECT converge.ready() AND converge.all_run('0.2.0')}), 'both change when the manager has read them');
$g->converged_ok('and the write is sent', 't');

done_testing();
