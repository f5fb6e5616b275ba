# A finding names the cause: the client at the end of a wait, and the row that others depend on.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($a, $b) = $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE invoice (id int PRIMARY KEY, total int);
CREATE TABLE site (id int PRIMARY KEY);
CREATE TABLE customer (id int PRIMARY KEY, mail text UNIQUE);
CREATE TABLE orders (id int PRIMARY KEY, customer int REFERENCES customer);
CREATE TABLE sale (id bigserial PRIMARY KEY, shop_id int NOT NULL, total int);
SELECT converge.set_branch_access('sale', read => 'own', write => 'own', by => 'shop_id');
SQL

# Returns a new session of the application, and its pid.
sub session
{
	my ($node) = @_;
	my $session = $node->server->background_psql($node->dbname);
	$session->query_safe('SET ROLE application');
	return ($session, $session->query('SELECT pg_backend_pid()'));
}

sub start { return $_[0]->query_until(qr/started/, "\\echo started\n$_[1];\n") }
sub said { return "SELECT finding || what_to_do FROM converge.diagnostics WHERE code = '$_[0]'" }

my ($report, $report_pid) = session($b);
my ($migration) = session($a);
my ($other, $other_pid) = session($b);
my $names_report = qr/process $report_pid of node "b".*pg_terminate_backend\($report_pid\)/;

# --- a migration waits for our index build, and that for a report
$report->query_safe('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM site');
$a->as_owner->sql('CREATE INDEX CONCURRENTLY ON invoice (total)');
ok( $b->wait_for(said('ddl_pending'), qr/waits for process $report_pid\./),
	'a command in the background is said to wait for the report');
start($migration, 'ALTER TABLE invoice ADD note text');
ok($a->wait_for(said('migration_waiting'), $names_report),
	'a migration that waits for an index build is said to wait for the report');
$report->query_safe('COMMIT');
$migration->query_safe('SELECT');

# --- a migration waits for a client, and that for another
$report->query_safe('SELECT pg_advisory_lock(1)');
start($other, 'BEGIN; SELECT FROM invoice; SELECT pg_advisory_xact_lock(1)');
$b->wait_for("SELECT wait_event FROM pg_stat_activity WHERE pid = $other_pid", 'advisory');
$a->as_owner->fails_ok(
	"SET lock_timeout = '3s'; ALTER TABLE invoice ADD memo text",
	'55P03',
	qr/waiting for process $report_pid on node "b"/,
	'the error of a migration names the client at the end of the waits');

# --- apply waits for such a client, and a migration for apply
$report->query_safe('SELECT pg_advisory_unlock(1)');
$other->query_safe('COMMIT');
$a->sql('INSERT INTO site VALUES (1)');
$g->sync;
$report->query_safe('SELECT pg_advisory_lock(1)');
start($other, 'BEGIN; SELECT FROM site FOR UPDATE; SELECT pg_advisory_xact_lock(1)');
$b->wait_for("SELECT wait_event FROM pg_stat_activity WHERE pid = $other_pid", 'advisory');
$a->sql('DELETE FROM site');
ok( $b->wait_for(
		'SELECT command FROM converge.stuck_entries',
		"SELECT pg_terminate_backend($report_pid)"),
	'a stuck entry names the client at the end of the waits');
ok($b->wait_for(said('entry_stuck'), qr/It waits for process $report_pid\./),
	'check() names that client');
start($migration, 'ALTER TABLE site ADD memo text');
ok($a->wait_for(said('migration_waiting'), $names_report),
	'a migration that waits for a peer to catch up names the client who holds that up');
$report->query_safe('SELECT pg_advisory_unlock(1)');
$other->query_safe('COMMIT');
$migration->query_safe('SELECT');
$_->quit for $report, $other, $migration;

# Has each node run a statement without knowing of the other's.
sub apart
{
	my ($on_a, $on_b) = @_;
	$g->sync;
	$g->pause;
	$a->sql($on_a);
	$b->sql($on_b);
	$g->resume;
	$g->sync;
	return;
}

# --- orphans
my $codes =
  q{SELECT string_agg(code, ' ' ORDER BY code) FROM converge.diagnostics WHERE code ~ '^rows_'};
apart(q{INSERT INTO customer VALUES (1, 'ann')},
	q{INSERT INTO customer VALUES (2, 'ann'); INSERT INTO orders VALUES (1, 2)});
ok($_->wait_for($codes, 'rows_quarantined'),
	'a quarantined row is reported without its orphans on ' . $_->name)
  for $a, $b;
like(
	$a->sql(said('rows_quarantined')),
	qr/rows of orders may lack their parent/,
	'its finding names the table that refers to it');
$a->sql(q{INSERT INTO customer VALUES (3, 'bob')});
apart('DELETE FROM customer WHERE id = 3', 'INSERT INTO orders VALUES (2, 3)');
ok( $a->wait_for($codes, qr/rows_orphaned rows_quarantined/),
	'the orphan of a deleted row is reported beside it');
$a->sql('DELETE FROM orders WHERE id = 2');
$a->sql(q{SELECT converge.discard('customer', '{"id": 2}')});
ok($a->wait_for($codes, qr/rows_orphaned$/), 'the orphans of a discarded row are reported');

# --- the same move on two nodes
$a->sql('INSERT INTO sale VALUES (1, 2, 10)');
apart('UPDATE sale SET shop_id = 3, total = 20', 'UPDATE sale SET shop_id = 3, total = 30');
for my $node ($a, $b)
{
	is( $node->sql(
			q{SELECT count(*) FROM converge.conflicts
			WHERE "table" ~ 'sale' AND conflict_type = 'insert_exists';
			SELECT kind, column_name FROM converge.losses
			WHERE "table" = 'sale'::regclass AND kind <> 'moved'}),
		"0\noverwritten|total",
		'the same move on two nodes counts as two updates of one row on ' . $node->name);
}

done_testing();
