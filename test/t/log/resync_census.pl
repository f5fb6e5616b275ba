# While a restored node compares its keys with one peer, another peer sends it a row that has long
# been deleted and forgotten.  No log has that delete.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)]);
my ($peer, $node, $third) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
$peer->sql('INSERT INTO t VALUES (1), (2)');
$g->converged_ok('three nodes', 't');
$node->pause('a', 'c');
$node->server->stop;
$node->server->backup_fs_cold('old');
$node->start;
$node->wait_ready;
$node->resume('a', 'c');

$third->sql('INSERT INTO t VALUES (3)');
$g->converged_ok('a row that the backup lacks', 't');
$third->pause('a', 'b');
$peer->sql('DELETE FROM t WHERE id > 1');
ok($node->wait_for('SELECT count(*) FROM t', 1), 'the row that the backup lacks is deleted');
cut_log($peer);
$third->resume('a');
$g->converged_ok('the writer of the row learns of the delete by a resync', 't');
ok($peer->wait_for('SELECT count(*) FROM converge.tombstones', 0),
	'the tombstone of the row is forgotten');
$node->server->stop;

my $server = PostgreSQL::Test::Cluster->new('restored');
$server->init_from_backup($node->server, 'old');
$server->start;
$node = Converge::Node->new('b', $server, 'postgres');
$node->wait_ready;

my $holder = $peer->server->background_psql('postgres');
$holder->query_safe('BEGIN; LOCK t');
$node->resume('a');
ok( $peer->wait_for(
		"SELECT count(*) > 0 FROM pg_stat_activity
		WHERE query ~ 'missing_rows' AND wait_event_type = 'Lock'"
	),
	'the restored node has counted its rows');
# The peer waits only two seconds for the lock, so from here on the receiver is held up instead.
my $receiver = $node->freeze($node->worker_pids('receiver'));
$holder->quit;
$node->resume('c');
ok($node->wait_for('SELECT count(*) FROM t', 3), 'the other link brings the long deleted row');
$node->pause('c');
$node->thaw($receiver);
ok($node->wait_for(resync_of('a', 'state'), 'done'), 'the resync ends');
is($node->sql('SELECT id FROM t'), 1, 'neither deleted row is left after the resync');
ok($server->log_contains('has to compare keys again'),
	'the resync has compared keys a second time');

done_testing();
