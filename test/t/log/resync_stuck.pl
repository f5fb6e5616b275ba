# A resync that fails on a row is named, and one call gets it past that row.  Until a resync has
# ended, write levels, read levels and guarded values do not count what it has received.
use strict;
use warnings;
use Converge;
use Gaps;
use Test::More;

my $g =
  Converge->new_group(names => [qw(a b c)], exclude => [qw(users refused)], topology => 'chain');
my ($a, $b, $c) = $g->nodes;
$g->all(<<'SQL');
CREATE TABLE purchase (id int PRIMARY KEY, quantity int, sold int NOT NULL DEFAULT 0);
CREATE TABLE users (id int PRIMARY KEY, name text UNIQUE);
SQL
$g->replicate('purchase');
$g->all("SELECT converge.replicate('users', on_delete => 'delete_wins')");
$b->sql("SELECT converge.set_voters('{b}'); SELECT converge.unique_everywhere('users_name_key')");
$b->sql(
	"SELECT converge.set_strategy('purchase', 'sold', 'counter');
	INSERT INTO purchase VALUES (1, 1), (2, 1), (3, 1)"
);
$g->converged_ok('three nodes', 'purchase', 'converge.guards');
$c->sql(<<'SQL');
CREATE TABLE refused (id int);
INSERT INTO refused VALUES (1), (2), (47), (48), (200);
CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
	PERFORM 1 / (id - id) FROM public.refused WHERE id = coalesce(NEW.id, OLD.id);
	RETURN NULL;
END $$;
CREATE TRIGGER refuse AFTER INSERT OR UPDATE OR DELETE ON purchase FOR EACH ROW
	EXECUTE FUNCTION refuse();
ALTER TABLE purchase ENABLE REPLICA TRIGGER refuse;
SQL

# c misses writes of both other nodes, and no log has them
$c->pause('b');
$a->sql('UPDATE purchase SET sold = sold + 5 WHERE id = 1; DELETE FROM purchase WHERE id = 2');
$a->sql('INSERT INTO purchase SELECT i, 1 FROM generate_series(10, 100) i');
$g->converged_ok('two nodes go on', 'purchase', { nodes => [qw(a b)] });
$b->sql("INSERT INTO users VALUES (1, 'ann')");
$g->converged_ok('two nodes take a guarded value', 'users', { nodes => [qw(a b)] });
cut_log($b);
my $writer = $b->server->background_psql('postgres');
$writer->query_until(qr/sent/,
		"SET converge.write_consistency = 'all';\n\\echo sent\n"
	  . "UPDATE purchase SET quantity = 2 WHERE id = 3;\n");
ok($a->wait_for('SELECT quantity FROM purchase WHERE id = 3', '2'), 'a commit waits for all nodes');
$c->sql('UPDATE purchase SET sold = sold + 10 WHERE id = 1');
$c->resume('b');

# --- the merge fails ------------------------------------------------------------------------------
ok( $c->wait_for(
		'SELECT peer, "table", key, sqlstate, command FROM converge.stuck_entries',
		qr/^b\|public\.purchase\|\(id\)=\([12]\)\|22012\|SELECT converge\.quarantine_stuck\('b'\)$/
	),
	'the row that a resync fails on is named');
is($c->sql(resync_of('b', 'state')), 'merging', 'all rows have been received');
is( $b->sql(
		"SELECT count(*) FROM pg_stat_activity
		WHERE query LIKE 'UPDATE purchase%' AND state = 'active'"
	),
	'1',
	'the commit still waits while the resync is stuck');
my $impatient = "SET converge.consistency_timeout = '2s';";
$c->fails_ok("$impatient SET converge.read_consistency = 'quorum'; SELECT count(*) FROM purchase",
	'40001', qr/quorum/, 'a read at quorum does not show the old rows');
my ($rc, undef, $error) = $c->try("$impatient INSERT INTO users VALUES (2, 'ann')");
isnt($rc, 0, "the guarded value is not taken again: $error");

# --- one call -------------------------------------------------------------------------------------
is($c->sql("SELECT converge.quarantine_stuck('b')"), '4', 'the failing rows are quarantined');
is($c->sql('SELECT count(*), (SELECT count(*) FROM converge.stuck_entries) FROM purchase'),
	'92|0', 'all rows but the failing ones are merged');
is($writer->query_safe('SELECT reached FROM converge.last_write()'),
	't', 'the commit has reached its level');
$writer->quit;
is( $c->sql("SET converge.read_consistency = 'quorum'; SELECT quantity FROM purchase WHERE id = 3"),
	'2', 'reads at quorum are answered after the resync');
$c->fails_ok(
	"INSERT INTO users VALUES (2, 'ann')", '23505',
	qr/users_name_key/, 'the guarded value is known to be taken');

# --- the rows wait, also over a restart, while the others go on -----------------------------------
$c->server->restart;
$c->wait_ready;
$a->sql('DELETE FROM purchase WHERE id = 48; UPDATE purchase SET sold = sold + 100 WHERE id = 1');
$c->sql('DELETE FROM purchase WHERE id = 99');
my $now = $c->sql(
	"SELECT (extract(epoch FROM clock_timestamp() - '2000-01-01 UTC'::timestamptz) * 1e6)::int8");
ok( $b->wait_for(
		"SELECT (regexp_match(stable::text, 'c:(\\d+)'))[1]::int8 > $now FROM converge.node"),
	'the stable clock moves on');
is($b->sql('SELECT count(*) FROM converge.tombstones WHERE keyhash IN (2, 48)'),
	'2', 'the stable clock does not pass quarantined writes of a third node');

# --- a second resync needs no second call ---------------------------------------------------------
$c->pause('b');
$b->sql('INSERT INTO purchase VALUES (200, 1), (201, 1)');
$g->converged_ok('more writes are missed', 'purchase', { nodes => [qw(a b)] });
cut_log($b);
$c->resume('b');
ok($c->wait_for('SELECT string_agg(id::text, \' \') FROM purchase WHERE id >= 200', '201'),
	'the same error does not stop another resync');

$c->sql('TRUNCATE refused');
is($c->sql('SELECT converge.retry_quarantined()'),
	'0', 'once the cause is gone, the rows are merged');
$g->converged_ok('after the quarantined rows are merged', 'purchase', 'users');
is( $c->sql(
		"SELECT string_agg(id || ':' || sold, ' ' ORDER BY id) FROM purchase
		WHERE id IN (1, 2, 47, 48, 200)"
	),
	'1:115 47:0 200:0',
	'every write has counted once, and deletes hold');
ok($b->wait_for('SELECT count(*) FROM converge.tombstones', '0'), 'tombstones are dropped again');

done_testing();
