# A move of rights changes nothing else: it loses against a delete, fires no trigger, and goes past
# rows that are locked or cannot be written.
use strict;
use warnings;
use Converge;
use Erasures qw(apart holders);
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = $g->nodes;

sub balance
{
	return $one->sql("SELECT converge.set_strategy('$_[0]', 'n', 'balanced')");
}

# A query for the rows in which node b holds rights.
sub shared
{
	return "SELECT string_agg(id::text, ' ' ORDER BY id) FROM $_[0], converge.rights(n)
		WHERE replica = 'b' AND amount > 0";
}

sub open_transaction
{
	my ($node, $sql) = @_;
	my $session = $node->server->background_psql($node->dbname);
	$session->query_safe("BEGIN; $sql");
	return $session;
}

# --- sell, then delete ----------------------------------------------------------------------------

for my $case (
	[ later => 'PRIMARY KEY', q{on_delete => 'lww'} ],
	[ updates => 'PRIMARY KEY', q{on_delete => 'update_wins'} ],
	[ deletes => 'PRIMARY KEY', q{on_delete => 'delete_wins'} ],
	[ whole => 'PRIMARY KEY', q{granularity => 'row'} ],
	[ keyless => '', q{on_delete => 'update_wins'} ])
{
	my ($table, $key, $options) = @$case;
	$g->migrate("CREATE TABLE $table (id int $key, n converge.bcounter)");
	$g->migrate("SELECT converge.set_table_options('$table', $options)");
	balance($table);
	$one->sql("INSERT INTO $table VALUES (1, 100), (2, 100)");
	$two->wait_for(shared($table), '1 2');
	$one->pause('b');
	$two->sql("UPDATE $table SET n = n - 50");
	my $deleter = open_transaction($two, "DELETE FROM $table WHERE id = 1");
	$one->resume('b');
	$one->wait_for(shared($table) . ' AND amount = 25', '1 2');
	$deleter->query_safe('COMMIT');
	$deleter->quit;
	$g->wait_converged;
	is($_->sql("SELECT id FROM $table"), 2, "$table: the row stays deleted on " . $_->name)
	  for $g->nodes;
}
is($_->sql('SELECT (SELECT count(*) FROM converge.losses), count(*) FROM converge.conflicts'),
	'0|0', 'a move is neither a loss nor a conflict on ' . $_->name)
  for $g->nodes;
is($one->sql('SELECT converge.writer(converge.state(later)) FROM later'),
	'b', 'the seller stays the last writer');

my $deleter = open_transaction($two, 'DELETE FROM updates');
$one->sql('UPDATE updates SET n = n + 950');
$one->wait_for(shared('updates') . ' AND amount = 500', '2');
$deleter->query_safe('COMMIT');
$deleter->quit;
ok($two->happens('SELECT n::bigint FROM updates', 1000),
	'an update still wins against a delete after a move has followed it');

$one->sql('INSERT INTO later VALUES (9, 1000000)');
$two->wait_for(shared('later') . ' AND id = 9', '9');
$two->sql('DELETE FROM later WHERE id = 9; INSERT INTO later VALUES (9, 2)');
ok($two->happens(shared('later') . ' AND id = 9', '9'),
	'a node gets rights again after it has inserted the row anew with far fewer');

# --- a key is converted after a move --------------------------------------------------------------

$g->migrate('CREATE TABLE shelf (id text PRIMARY KEY, place int UNIQUE, n converge.bcounter)');
apart($g, map { "INSERT INTO shelf VALUES ('$_', 1, 100)" } qw(tea Tea));
balance('shelf');
$two->wait_for(shared('shelf'), 'tea');
$g->migrate('ALTER TABLE shelf ALTER id TYPE text USING lower(id)');
is($one->sql(q{SELECT lost_by FROM converge.losses WHERE "table" = 'shelf'::regclass}),
	'a', 'of two rows that get one key, the later insert is no loss because of a move');

# b moves rights of a row that a has deleted: once before the erasure, and once after it
$_->set('converge.tombstone_retention' => '1d') for $g->nodes;
$g->migrate(
	'CREATE TABLE card (id int PRIMARY KEY, name text, n converge.bcounter, m converge.bcounter)');
$two->sql(q{INSERT INTO card VALUES (1, 'Ann Elm', 100, 100)});
$g->wait_converged;
$two->pause('a');
$one->sql('DELETE FROM card');
for my $column (qw(n m))
{
	$two->try("SELECT converge.set_strategy('card', '$column', 'balanced')");
	$two->wait_for("SELECT count(*) FROM card, converge.rights($column) WHERE amount = 50", '2');
	$two->sql("INSERT INTO shelf VALUES ('$column')");
	$one->wait_for("SELECT true FROM shelf WHERE id = '$column'");
	$one->sql(q{SELECT converge.erase('card', '1')}) if $column eq 'n';
}
$two->try('ALTER TABLE card ALTER id TYPE int USING id + 1');
$two->resume('a');
is(holders($g, 'Ann Elm'), '', 'erase() finds a row whose rights and key have changed meanwhile');

# --- a table with odd habits ----------------------------------------------------------------------

$g->migrate(<<'SQL');
CREATE DOMAIN stock AS converge.bcounter CHECK (VALUE::bigint < 1000);
CREATE TABLE odd (id int PRIMARY KEY, n stock, touched int DEFAULT 0, note converge.merged_text);
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS
	'BEGIN NEW.touched := OLD.touched + 1; RETURN NEW; END';
CREATE TRIGGER on_replica BEFORE UPDATE ON odd FOR EACH ROW EXECUTE FUNCTION touch();
CREATE TRIGGER always BEFORE UPDATE ON odd FOR EACH ROW EXECUTE FUNCTION touch();
ALTER TABLE odd ENABLE REPLICA TRIGGER on_replica, ENABLE ALWAYS TRIGGER always;
SQL
$one->sql(q{INSERT INTO odd SELECT i, 100, 0, 'tea' FROM generate_series(1, 200) i});
$g->wait_converged;
$g->migrate(
	'ALTER TABLE odd ADD CHECK (id <> 1) NOT VALID, ENABLE ROW LEVEL SECURITY,
	FORCE ROW LEVEL SECURITY');
$two->sql(
	'BEGIN; SET LOCAL converge.replicate_ddl = off;
	ALTER TABLE odd ADD CONSTRAINT only_here CHECK (id <> 3) NOT VALID; COMMIT');
balance('odd');
ok($two->happens(shared('odd'), join ' ', 2 .. 200),
	'rights move under row security, and past a row that violates a check');
is($_->sql(q{SELECT count(*) FROM odd WHERE touched = 0 AND note = 'tea'}),
	200, 'no trigger fires, and no row is quarantined, on ' . $_->name)
  for $g->nodes;

# --- locks ----------------------------------------------------------------------------------------

# the worker meets row 3 first, and only when it is locked
$one->sql('DELETE FROM later');
my $worker;
Converge::wait_until(
	'the worker runs',
	sub {
		$worker =
		  $one->sql(q{SELECT pid FROM pg_stat_activity WHERE backend_type ~ 'rights worker'});
	});
$one->freeze($worker);
$one->sql('INSERT INTO later VALUES (3, 100), (4, 100)');
my $locker = open_transaction($one, 'SELECT FROM later WHERE id = 3 FOR UPDATE');
$one->thaw($worker);
ok($two->happens(shared('later'), '4'), 'a locked row does not stop the others');
$one->wait_for("SELECT wait_event_type FROM pg_stat_activity WHERE pid = $worker", 'Lock');
is($locker->query_safe(q{SET deadlock_timeout = '500ms'; LOCK later; SELECT 'locked'}),
	'locked', 'the holder of that row can lock the table without a deadlock');
$locker->quit;
ok($two->happens(shared('later'), '3 4'), 'its rights move when it is free');

done_testing();
