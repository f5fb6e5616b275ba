# A node is restored from a backup so old that the logs and the tombstones of that time are gone.
# A resync removes the rows that were deleted since, and keeps those that were written here.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g = Converge->new_group;
my ($a, $b) = $g->nodes;
my @tables = qw(t keyless outside parted);
$g->all(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, v text, hits converge.pncounter NOT NULL DEFAULT 0);
CREATE TABLE keyless (v text);
CREATE TABLE outside (id int PRIMARY KEY);
CREATE TABLE parted (id int PRIMARY KEY) PARTITION BY RANGE (id);
CREATE TABLE parted_old PARTITION OF parted FOR VALUES FROM (0) TO (10);
CREATE TABLE parted_new PARTITION OF parted FOR VALUES FROM (10) TO (20);
SELECT converge.replicate(t) FROM unnest('{t,keyless,parted}'::regclass[]) t;
SET converge.default_state = 'outside';
SELECT converge.replicate('outside');
SQL
$a->sql(
	"INSERT INTO t SELECT i, 'first', 5 FROM generate_series(1, 20000) i;
	INSERT INTO keyless VALUES ('stays'), ('goes');
	INSERT INTO outside VALUES (1), (2); INSERT INTO parted VALUES (1), (11), (12)");
$b->sql("INSERT INTO t VALUES (-1, 'of b'), (-2, 'of b')");
$g->converged_ok('two nodes', @tables);
$b->pause('a');
$b->server->stop;
$b->server->backup_fs_cold('old');
$b->start;
$b->wait_ready;
$b->resume('a');

$a->sql(
	"DELETE FROM t WHERE id IN (-1, 1, 2, 3); DELETE FROM keyless WHERE v = 'goes';
	DELETE FROM outside WHERE id = 1;
	DELETE FROM parted WHERE id = 11");
$b->sql("INSERT INTO t VALUES (-3, 'lost with the disk')");
$g->converged_ok('rows are deleted', @tables);
ok( $a->wait_for('SELECT count(*) FROM converge.tombstones', 0),
	'the tombstones of the deleted rows are forgotten');
$a->sql(
	"INSERT INTO t VALUES (2, 'another row', 1); UPDATE t SET v = 'changed' WHERE id = 4;
	SET converge.replicate_ddl = off; DROP TABLE parted_old"
);
$b->server->stop;
cut_log($a);

my $server = PostgreSQL::Test::Cluster->new('restored');
$server->init_from_backup($b->server, 'old');
$server->start;
$b = $g->{nodes}{b} = Converge::Node->new('b', $server, 'postgres');
$b->wait_ready;
$g->set_peers('a', 'b');
$b->sql("INSERT INTO t VALUES (-4, 'after the restore')");
$b->resume('a');
$g->converged_ok('the restored node catches up by itself', qw(t keyless outside));
is( $b->sql(
		"SELECT string_agg(concat_ws(':', id, v, hits::int8), ', ' ORDER BY id) FROM t WHERE id < 5"
	),
	'-4:after the restore:0, -3:lost with the disk:0, -2:of b:0, 2:another row:1, 4:changed:5',
	'deleted rows are gone, a key that was used again has only its new row, and no write is lost');
is($b->sql("SELECT string_agg(id::text, ' ' ORDER BY id) FROM parted"),
	'1 12', 'a partition that only the peer has dropped is left alone');
is($b->sql(resync_of('a', 'state, bytes_received < 20000')),
	'done|t', 'the resync does not send the whole table');
ok($b->wait_for("SELECT count(*) FROM converge.tombstones", 0), 'no tombstone stays');

done_testing();
