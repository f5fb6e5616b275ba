# A machine is set back to a snapshot and uses its seqs again.  What peers report of the lost
# entries must not count as an acknowledgement of the new ones.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], topology => 'chain', proxied => 1);
my ($a, $b, $c) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
$g->converged_ok('three nodes', 't');
my $replica_id = 'SELECT replica_id FROM converge.node_info()';

# Copying into the files that are there keeps their inodes, so the node notices nothing.
sub take_snapshot
{
	my ($node, $name) = @_;
	$node->server->stop;
	$node->server->backup_fs_cold($name);
	$node->start;
	$node->wait_ready;
}

sub restore_snapshot
{
	my ($node, $name) = @_;
	my $data = $node->server->data_dir;
	PostgreSQL::Test::Utils::system_or_bail('find', $data, '-type', 'f', '!', '-name',
		'pg_control', '-delete');
	PostgreSQL::Test::Utils::system_or_bail('cp', '-R', $node->server->backup_dir . "/$name/.",
		$data);
	$node->start;
	$node->wait_ready;
}

# --- as many entries are written as were lost -----------------------------------------------------
take_snapshot($a, 'first');
$a->sql('INSERT INTO t VALUES (1)');
$g->converged_ok('an entry after the snapshot', 't');
$b->sql('INSERT INTO t VALUES (2)');    # it depends on that entry
$a->server->stop;
$g->cut('a', 'b');
restore_snapshot($a, 'first');
is($a->sql($replica_id), 'a', 'the node is set back and does not know it');

my $writer = $a->server->background_psql('postgres');
$writer->query_until(qr/sent/,
	"SET converge.write_consistency = 'quorum';\n\\echo sent\nINSERT INTO t VALUES (10);\n");
ok( $a->wait_for('SELECT count(*) FROM t WHERE id = 10', '1'),
	'the node commits another entry under a lost number');

# a hears from b, and b cannot ask a
$g->fault('heal', 'a', 'b');
ok($a->wait_for('SELECT count(*) FROM t WHERE id = 2', '1') && $a->counted('entries'),
	'the node hears how far the others are');
my $waiting =
  "SELECT count(*) FROM pg_stat_activity WHERE query LIKE 'INSERT%(10)%' AND state = 'active'";
is($a->sql($waiting), '1', 'the commit still waits');

$g->heal('a', 'b');
is($writer->query_safe('SELECT reached FROM converge.last_write()'),
	't', 'the commit reaches its quorum under the new replica id');
is($b->sql('SELECT count(*) FROM t WHERE id = 10'),
	'1', 'a second node really has the confirmed commit');
isnt($a->sql($replica_id), 'a', 'the node has taken a new replica id');
$g->converged_ok('after a node was set back', 't');
$writer->quit;

# --- only a node without a link to this one has the lost entries ----------------------------------
take_snapshot($_, 'second') for $a, $b;
my $before = $a->sql($replica_id);
$a->sql('INSERT INTO t VALUES (20)');
$g->converged_ok('another entry after the snapshots', 't');
$_->server->stop for $a, $b;

# b hears of c's progress, and cannot take anything from it
$g->fault('cut', 'b', 'c');
restore_snapshot($_, 'second') for $b, $a;
ok($a->wait_for("SELECT replica_id <> '$before' FROM converge.node_info()"),
	'a relayed report tells the node of its loss');
$g->heal('b', 'c');
$g->converged_ok('the entry comes back', 't');
is($a->sql('SELECT count(*) FROM t WHERE id = 20'), '1', 'the lost entry is back on its origin');

done_testing();
