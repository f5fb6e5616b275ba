# An idle node reads no table that grows, and hardly commits.  Nothing is timed: the manager's looks
# at the members, one in five seconds, are the clock.  Work that was put off is done when it comes.
use strict;
use warnings;
use Converge;
use Test::More;

# Once in 60 heartbeats, here three seconds, peers ask for each other's status.
my $g = Converge->new_group(names => [qw(a b)], conf => <<'CONF');
converge.heartbeat_interval = '50ms'
converge.tombstone_retention = '1d'
autovacuum = off
CONF
my ($a, $b) = $g->nodes;
$a->as_owner->sql(<<'SQL');
CREATE TABLE t (id int PRIMARY KEY, v int);
CREATE TABLE dropped (id int PRIMARY KEY, v int);
INSERT INTO t SELECT generate_series(1, 20), 0;
INSERT INTO dropped SELECT generate_series(1, 20), 0;
SQL
$a->sql('DELETE FROM t WHERE id > 10');
$g->wait_converged;

# Wait until the manager of a has looked at the members n more times.
sub looks
{
	my ($n) = @_;
	my $scans =
	  "SELECT seq_scan FROM pg_stat_all_tables WHERE relid = 'converge.member_versions'::regclass";
	my $before = $a->sql($scans);
	$a->wait_for("SELECT ($scans) >= $before + $n") or die 'the manager does not look';
	return;
}

my $reads =
  q{SELECT string_agg(relname || ' ' || seq_tup_read + coalesce(idx_scan, 0), ', ' ORDER BY relname)
	FROM pg_stat_all_tables WHERE schemaname = 'converge'
	AND relname IN ('states', 'state_packs', 'tombstones', 'tombstone_packs', 'replicated',
	'comparisons', 'loss_log', 'table_history', 'acknowledgments')};
my $next_xid = 'SELECT pg_snapshot_xmax(pg_current_snapshot())';

looks(4);
my ($read, $xid) = ($a->sql($reads), $a->sql($next_xid));
looks(3);
is($a->sql($reads), $read, 'no table that grows is read');
cmp_ok($a->sql($next_xid) - $xid, '<=', 2, 'at most the ceiling and the stable clock are stored');

# --- after the idle time --------------------------------------------------------------------------
my $since = $b->sql('SELECT now() FROM pg_current_xact_id()');
ok($a->wait_for("SELECT heard_at > '$since' FROM converge.peer_facts"),
	'the status of the peer is stored again after it has committed, even if nothing is replicated');
my $stamp = $a->sql('BEGIN; UPDATE t SET v = 1; SELECT clock FROM converge.node_info(); ROLLBACK');
ok( $a->wait_for(
		"SELECT timestamptz '2000-01-01 UTC' + stamp_ceiling * interval '1us' >= '$stamp'
		FROM converge.node"
	),
	'the ceiling passes the stamps of a transaction that has left no entry');
$a->sql('UPDATE t SET v = 2');
ok( $a->wait_for(
		'SELECT confirmed_seq = last_seq
		FROM (SELECT confirmed_seq FROM converge.node) n, converge.node_info()'
	),
	'what the peer confirms is stored');

my $relid = $a->sql("SELECT 'dropped'::regclass::oid");
$a->as_owner->sql('DROP TABLE dropped');
ok($a->wait_for("SELECT count(*) FROM converge.states WHERE relid::oid = $relid", '0'),
	'the states of a dropped table are deleted');
$_->set('converge.tombstone_retention', 0) for $a, $b;
ok($a->wait_for('SELECT count(*) FROM converge.tombstones WHERE relid = $$t$$::regclass', '0'),
	'tombstones go once the stable clock covers them');

done_testing();
