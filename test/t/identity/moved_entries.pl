# The end of the past goes on under other numbers when a node gets a new replica
# id: a large transaction moves with its parts, and what others had under the
# former numbers is not applied again.
use strict;
use warnings;
use Converge;
use Test::More;
use PostgreSQL::Test::Cluster;
use PostgreSQL::Test::Utils;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text); CREATE TABLE big (id int PRIMARY KEY, v text)');
$g->replicate('t', 'big');

# a is stopped and goes on elsewhere, as what is left of it; the statements are
# run there without the extension.
sub move_a
{
	my ($name, @sql) = @_;
	$a->server->stop;
	$a->server->backup_fs_cold($name);
	my $server = PostgreSQL::Test::Cluster->new("a_$name");
	$server->init_from_backup($a->server, $name);
	$server->append_conf('postgresql.conf', "shared_preload_libraries = ''\n");
	$server->start;
	$server->safe_psql('postgres', join ';', 'SET converge.always_capture = off; SET session_replication_role = replica', @sql);
	$server->stop;
	$server->append_conf('postgresql.conf', "shared_preload_libraries = 'pg_converge'\n");
	$server->start;
	$g->{nodes}{a} = $a = Converge::Node->new('a', $server, 'postgres');
	$a->wait_ready;
}

# --- what was applied under its former number ------------------------------------------
# A row comes and goes and is forgotten by all; then a goes on as a node does that
# was stopped before it had noted that b has these two entries.
$a->sql("INSERT INTO t VALUES (0, 'stays')");
$g->converged_ok('a row that stays', 't');
my $certain = $a->sql('SELECT last_seq FROM converge.node_info()');
$a->sql("INSERT INTO t VALUES (1, 'comes and goes')");
$a->sql("BEGIN; DELETE FROM t WHERE id = 1; UPDATE t SET v = 'with the delete' WHERE id = 0; COMMIT");
$g->converged_ok('a row has come and gone', 't');
ok($_->wait_for('SELECT count(*) FROM converge.tombstones', '0'), 'which is forgotten on ' . $_->name) for $a, $b;
move_a('unconfirmed', "UPDATE converge.node SET confirmed_seq = $certain", 'UPDATE converge.progress SET own_seq = 0');
like($a->sql('SELECT replica_id FROM converge.node_info()'), qr/^a~\w+$/, 'a goes on under a new replica id');
is($a->sql("SELECT moved_seq FROM converge.origins WHERE replica_id = 'a'"), $certain + 2, 'and two entries under new numbers');

# Were they applied again on b, they would have to wait for the row that is
# locked, with the other one back for as long.
my $session = $b->server->background_psql('postgres');
$session->query_safe("BEGIN; UPDATE t SET v = 'locked' WHERE id = 0");
$g->set_peers('b', 'a');
$a->sql("INSERT INTO t VALUES (2, 'after the move')");
ok($b->wait_for('SELECT count(*) FROM t WHERE id = 2', '1'), 'what came before the move is known to b, and what comes after it arrives');
is($b->sql('SELECT count(*) FROM t WHERE id = 1'), '0', 'what all had forgotten is not back');
$session->query_safe('ROLLBACK');
$session->quit;
$g->converged_ok('and all are equal', 't');

# --- a large transaction -------------------------------------------------------------------
# It has its changes in parts of their own beside the entry.
$b->pause('a');
my $causal = "SET converge.session_guarantees = 'causal'; SET converge.consistency_timeout = '100ms'; ";
my $token = $a->sql($causal . "INSERT INTO big SELECT i, repeat(md5(i::text), 30) FROM generate_series(1, 5000) i; SHOW converge.session_token");
cmp_ok($a->sql('SELECT count(*) FROM converge.log WHERE seq < 0'), '>', 1, 'a transaction of many parts that nobody else has');
my $id = $a->sql('SELECT replica_id FROM converge.node_info()');
move_a('large');
isnt($a->sql('SELECT replica_id FROM converge.node_info()'), $id, 'a has moved once more');
is($a->sql('SELECT count(*) FROM converge.log l JOIN converge.node n USING (origin) WHERE l.seq < 0'),
	$a->sql('SELECT count(*) FROM converge.log WHERE seq < 0'), 'with the parts');
$g->set_peers('b', 'a');
$b->resume('a');
$g->converged_ok('the large transaction arrives', 'big', 't');
is($b->sql('SELECT count(*) FROM big'), '5000', 'with all rows');

# --- a session that knows the former numbers --------------------------------------------------
my ($last) = $token =~ /^1;\{"?\Q$id\E"?:(\d+)\}/;
is($a->sql($causal . "SET converge.session_token = '$token'; SELECT count(*) FROM big"), '5000', 'where they were written, its token goes on to count');
is($b->sql($causal . "SET converge.session_token = '$token'; SELECT count(*) FROM big"), '5000', 'and so it does elsewhere');
is($a->sql("SELECT string_agg(n, ',') FROM converge.nodes_with('$token') n"), 'a', 'and nodes_with() there names it alone');

# --- when replica ids are few -------------------------------------------------------------------
# More than half of those that a node can know are in use, and the log has gone round since
# a had its former ones.
my $ids = "SELECT string_agg(replica_id, ' ' ORDER BY replica_id) FROM converge.origins WHERE replica_id ~ '^a(~|\$)'";
my @gone_round = map { "TRUNCATE converge.own_$_, converge.log_$_" } 0 .. 7;
$a->server->append_conf('postgresql.conf', "converge.max_hint_age = '1s'\nconverge.tombstone_retention = 0\n");

sub move_a_with_old_log
{
	my ($name, @sql) = @_;
	ok($b->wait_for("SELECT count(*) FROM converge.stat_peers WHERE name = 'a' AND lag_entries = 0", '1'), 'b has all');
	ok($a->wait_for("SELECT clock_timestamp() - since > '1.5 s' FROM converge.node", 't'), 'and has had it for long');
	my $last = $a->sql('SELECT last_seq FROM converge.node_info()');
	move_a($name, @sql, @gone_round,
		"UPDATE converge.progress SET floor = greatest(floor, seq, CASE WHEN origin = (SELECT origin FROM converge.node) THEN $last END)");
	return;
}
$a->sql("INSERT INTO t VALUES (10, 'before')");
$g->converged_ok('one more row', 't');
my $former = $a->sql($ids);
$id = $a->sql('SELECT replica_id FROM converge.node_info()');
move_a_with_old_log('few', "INSERT INTO converge.origins SELECT 1000 + i, 'gone' || i, 0 FROM generate_series(1, 600) i");
is($a->sql($ids), $former, 'a takes one back that nobody needs');
isnt($a->sql('SELECT replica_id FROM converge.node_info()'), $id, 'which is not the one that it had last');
$g->set_peers('b', 'a');
$a->sql("UPDATE t SET v = 'taken back' WHERE id = 10; DELETE FROM t WHERE id = 2; INSERT INTO t VALUES (11, 'new')");
$b->sql("INSERT INTO t VALUES (12, 'from b')");
$g->converged_ok('and what it writes under it is known as new', 't');
is($b->sql('SELECT string_agg(id::text, \' \' ORDER BY id) FROM t WHERE id > 1'), '10 11 12', 'on b, too');

# Somebody who cannot be asked may need it.
ok($a->wait_for("SELECT clock_timestamp() - since > '1.5 s' FROM converge.node", 't'), 'a while later');
$b->server->stop;
$last = $a->sql('SELECT last_seq FROM converge.node_info()');
move_a('unasked', "UPDATE converge.node SET confirmed_seq = $last");
isnt($a->sql($ids), $former, 'while a member is away, a takes a new one');
like(slurp_file($a->server->logfile), qr/could not ask peer "b" whether a former replica id of this node can be reused/, 'and says why');
$b->start;
$g->set_peers('b', 'a');
$g->converged_ok('both are equal in the end', 't', 'big');

done_testing();
