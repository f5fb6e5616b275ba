# In 0.1.0, REINDEX CONCURRENTLY could leave an index of ours without some entries, and VACUUM FULL
# could reorder the log.  The update mends both.
use strict;
use warnings;
use Converge;
use Release;
use Test::More;

my $built = Converge::built_release('0.1.0');
my ($node) = Converge->new_group(
	names => ['old'],
	by_hand => 1,
	installs => { old => Release::copy($built) },
	conf => "converge.tombstone_retention = '1d'\n")->nodes;

sub tombstones_by
{
	my ($scan) = @_;
	return $node->sql(
		"SET enable_seqscan = off; SET enable_indexscan = off; SET enable_bitmapscan = off;
		SET enable_$scan = on; SELECT count(*) FROM converge.tombstones WHERE relid > 0");
}

$node->sql("CREATE TABLE t (id int PRIMARY KEY, v text); SELECT converge.replicate('t')");
$node->sql(
	"DO \$\$ BEGIN FOR i IN 1..400 LOOP INSERT INTO t VALUES (i, repeat('x', 100));
		COMMIT; END LOOP; END \$\$"
);

# Rows are deleted while the new index waits to take the place of the old one.
my ($reader, $admin) = map { $node->server->background_psql('postgres') } 1, 2;
$reader->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
$admin->query_until(qr/begun/,
	"\\echo begun\nREINDEX INDEX CONCURRENTLY converge.tombstones_key_idx;\n");
$node->wait_for('SELECT phase FROM pg_stat_progress_create_index', 'waiting for old snapshots');
$node->sql('DELETE FROM t WHERE id <= 50');
$reader->quit;
$admin->query_safe('SELECT 1');
$admin->quit;
$node->sql('DELETE FROM t WHERE id BETWEEN 51 AND 60');
is(tombstones_by('indexscan'), 10, 'an index lacks entries');
my ($entries, $seq) = split /\|/, $node->sql('SELECT count(*), max(seq) FROM converge.own_0');
$node->sql(
	'CREATE TABLE kept AS SELECT * FROM converge.own_0; TRUNCATE converge.own_0;
	INSERT INTO converge.own_0 SELECT * FROM kept WHERE seq > 200 ORDER BY seq;
	INSERT INTO converge.own_0 SELECT * FROM kept WHERE seq <= 200 ORDER BY seq');
Release::upgrade($node);
is($node->sql('SELECT last_seq FROM converge.node_info()'),
	$seq, 'the last number is found in a log that was out of order');
is(join('|', map { tombstones_by($_) } qw(seqscan indexscan)),
	'60|60', 'the update makes the index whole');
is($node->sql('SELECT count(*), max(seq), count(*) FILTER (WHERE part = 0) FROM converge.log_0'),
	"$entries|$seq|$entries", 'the update moves the entries to where they have an index');
$node->server->restart;
$node->wait_ready;
is($node->sql('SELECT last_seq FROM converge.node_info()'), $seq, 'the moved entries are found');

done_testing();
