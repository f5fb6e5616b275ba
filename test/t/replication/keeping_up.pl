# A node that is behind: helpers start only for a backlog and leave workers free, and check() says
# when applying is what holds the node back.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(writer peer)]);
my ($writer, $peer) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, filler text)');
$g->replicate('t') if Converge::by_hand();

my $parallel = 'SELECT parallel_entries FROM converge.stat_apply()';
my $helpers = "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'pg_converge helper'";
my $finding = "SELECT count(*) FROM converge.diagnostics WHERE code = 'apply_bound'";
my $id = 0;

# Has the writer commit so many transactions of one row.
sub commit
{
	my ($n) = @_;
	$writer->sql(join "\n", map { sprintf "INSERT INTO t VALUES (%d, 'x');", ++$id } 1 .. $n);
	return;
}

# Restarts the peer with so many slots for workers, and has it apply a backlog.
sub catch_up_with
{
	my ($slots) = @_;
	$peer->sql("ALTER SYSTEM SET max_worker_processes = $slots");
	$peer->server->stop;
	commit(3000);
	$peer->server->start;
	$peer->wait_for('SELECT count(*) FROM t', $id);
	return;
}

commit(100);
$g->wait_converged('t');
is($peer->sql($helpers), 0, 'no helper starts without a backlog');
is($peer->sql($finding), 0, 'check() does not blame applying on a node that keeps up');

# The server's launcher, ours, the manager and the receiver take four slots.
$peer->set('converge.apply_helpers', -8);
catch_up_with(6);
is($peer->sql($helpers), 0, 'no helper takes one of the last two slots');
is($peer->sql($parallel), 0, 'without a free slot, the receiver applies a backlog alone');
catch_up_with(9);
$peer->wait_for("SELECT ($helpers) >= 2");
cmp_ok($peer->sql($helpers), '<=', 3, 'helpers take the free slots, except the last two');

# The backlog takes ten minutes at this rate, and its first response several.
$g->pause;
$peer->set('converge.apply_batch_rows', 5);
$peer->set('converge.apply_rate_limit', 5);
commit(3000);
$g->resume;
ok($peer->wait_for($finding, 1), 'check() says that applying holds a node back');

done_testing();
