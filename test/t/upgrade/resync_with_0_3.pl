# Two nodes of 0.3.0 were apart for too long.  One is updated and resyncs with the other, which can
# only send all its rows; the second catches up as soon as it is updated too.
use strict;
use warnings;
use Converge;
use Gaps;
use Release;
use Test::More;

my $built = Converge::built_release('0.3.0');
my $g =
  Converge->new_group(by_hand => 1, installs => { map { $_ => Release::copy($built) } qw(a b) });
my ($a, $b) = $g->nodes;

sub install_library
{
	my ($node) = @_;
	$node->server->stop;
	Release::update($node);
	$node->start;
	return $node->wait_ready;
}

$g->all(
	"CREATE TABLE t (id int PRIMARY KEY, n converge.pncounter NOT NULL DEFAULT 0);
	SELECT converge.replicate('t')"
);
$a->sql('INSERT INTO t SELECT generate_series(1, 1000)');
$g->converged_ok('two nodes of 0.3.0', 't');
$g->pause;
$a->sql('UPDATE t SET n = n + 1 WHERE id = 1; DELETE FROM t WHERE id = 2');
$b->sql('UPDATE t SET n = n + 10 WHERE id = 1; DELETE FROM t WHERE id = 3');
cut_log($a, $b);
$b->sql('INSERT INTO t VALUES (0)');

install_library($a);
$g->resume;
ok( $a->wait_for(
		"SELECT errors > 3 AND last_error ~ 'removed from the log' FROM converge.stat_peers"),
	'with the old objects the link fails as before');
$a->sql('ALTER EXTENSION pg_converge UPDATE');
ok($a->wait_for(resync_of('b', 'state, reason, rows_merged'), 'done|gap in the log|3'),
	'with the new objects the node resyncs with the old peer');
$b->sql('INSERT INTO t VALUES (-1)');
my $rows = "SELECT string_agg(id || ':' || n::int8, ' ' ORDER BY id) FROM t WHERE id < 5";
ok($a->wait_for($rows, '-1:0 0:0 1:11 4:0'), 'the node goes on with the log of the old peer');

install_library($b);
$b->sql('ALTER EXTENSION pg_converge UPDATE');
$g->converged_ok('the second node follows when it is updated', 't');

done_testing();
