# A trigger that is disabled or enabled on one node is so on all, except for ALWAYS and REPLICA.
use strict;
use warnings;
use Converge;
use Test::More;

plan skip_all => 'does not apply: manually configured nodes do not replicate DDL'
  if Converge::by_hand();
my $g = Converge->new_group(names => [qw(a b)], conf => "max_prepared_transactions = 2\n");
my ($admin, $peer_admin) = $g->nodes;
my ($one, $two) = map { $_->as_owner } $g->nodes;

$g->migrate(<<'SQL');
CREATE TABLE shop (id int PRIMARY KEY);
CREATE TABLE payment (id int PRIMARY KEY, shop int REFERENCES shop, amount int)
  PARTITION BY RANGE (id);
CREATE TABLE early PARTITION OF payment FOR VALUES FROM (0) TO (100);
CREATE TABLE late PARTITION OF payment DEFAULT;
CREATE FUNCTION fee() RETURNS trigger LANGUAGE plpgsql
  AS 'BEGIN NEW.amount := NEW.amount + 5; RETURN NEW; END';
CREATE TRIGGER "The fee" BEFORE INSERT ON payment FOR EACH ROW EXECUTE FUNCTION fee();
SQL

my $fee = 'TRIGGER "The fee"';
my $commands = 'SELECT count(*) FROM converge.commands';

# Checks the states of the trigger on payment, early and late, for each node.
sub states_are
{
	my ($expected, $name) = @_;
	$g->sync;
	$_->wait_for('SELECT count(*) FROM converge.pending_commands', '0') for $g->nodes;
	my $query = q{SELECT string_agg(tgenabled::text, '' ORDER BY tgrelid) FROM pg_trigger
		WHERE tgname = 'The fee'};
	return is(join(' ', map { $_->sql($query) } $g->nodes), $expected, $name);
}

is(($one->try("ALTER TABLE payment DISABLE $fee"))[2], '', 'DISABLE says nothing');
states_are('DDD DDD', 'and reaches all nodes');
$two->sql('INSERT INTO payment VALUES (1, NULL, 100)');
is($two->sql('SELECT amount FROM payment'), '100', 'where the trigger no longer fires');

for my $undo ("ENABLE $fee", 'ENABLE TRIGGER USER', 'ENABLE TRIGGER ALL')
{
	$admin->sql("ALTER TABLE payment $undo");
	states_are('OOO OOO', "$undo undoes that");
	$admin->sql('ALTER TABLE payment DISABLE TRIGGER ALL');
	states_are('DDD DDD', "a superuser's DISABLE TRIGGER ALL is sent");
}
is($two->sql(q{SELECT count(*) FROM pg_trigger WHERE tgenabled = 'D' AND tgname <> 'The fee'}),
	'0', 'but not for foreign keys, or for our triggers');
$admin->sql("ALTER TABLE payment ENABLE TRIGGER ALL, ENABLE ALWAYS $fee");
states_are('AAA OOO', 'ENABLE ALWAYS undoes it too, and is ALWAYS only here');

$two->sql("ALTER TABLE payment DISABLE $fee");
states_are('AAA DDD', "a peer's ALWAYS stays");
$one->sql("ALTER TABLE payment ENABLE $fee; ALTER TABLE late ENABLE REPLICA $fee");
$two->sql('ALTER TABLE payment ADD note text, DISABLE TRIGGER USER');
states_are('DDR DDD', 'so does its REPLICA on one partition, in a command that does more');
$peer_admin->sql("SELECT converge.execute_ddl('ALTER TABLE payment ENABLE $fee')");
states_are('OOO OOO', 'execute_ddl() runs as it is');

my $before = $one->sql($commands);
$one->sql(
	"BEGIN; ALTER TABLE payment DISABLE $fee; INSERT INTO payment VALUES (2, NULL, 100);
	ALTER TABLE payment ENABLE $fee; SAVEPOINT s; ALTER TABLE late DISABLE $fee; ROLLBACK TO s;
	COMMIT");
is($one->sql($commands), $before, 'a load that enables its trigger again sends no command');

$one->sql("BEGIN; ALTER TABLE payment DISABLE $fee; ALTER TABLE late ENABLE $fee; COMMIT");
states_are('DDO DDO', 'partitions can differ');
$one->sql(
	"BEGIN; ALTER TABLE payment ENABLE $fee; ALTER TABLE payment RENAME TO paid; COMMIT;
	ALTER TABLE paid RENAME TO payment");
states_are('OOO OOO', 'a table can be renamed before the commit');

my $restore = q{SELECT set_config('search_path', '', false); SET check_function_bodies = off;};
$admin->sql("$restore ALTER TABLE public.payment DISABLE TRIGGER ALL");
states_are('DDD OOO', 'pg_restore --disable-triggers leaves the other nodes alone');
$admin->sql("$restore ALTER TABLE public.payment ENABLE TRIGGER ALL");

$g->pause;
$one->sql("ALTER TABLE payment $_ $fee") for qw(DISABLE ENABLE);
$two->sql("ALTER TABLE payment DISABLE $fee");
$g->resume;
states_are('OOO OOO', 'the same command on two nodes that are apart counts once');

$one->sql(
	"BEGIN; ALTER TABLE payment DISABLE $fee; ALTER TABLE payment ADD c int, DISABLE TRIGGER USER;
	ALTER TABLE payment ENABLE TRIGGER USER; COMMIT");
states_are('OOO OOO', 'a DISABLE that was sent with its command is undone, without a net change');

# --- a transaction on the other node has written the table ----------------------------------------
my $writer = $two->server->background_psql($two->dbname);
$writer->query_safe('BEGIN; INSERT INTO payment VALUES (3, NULL, 100)');
$one->sql($_) for "ALTER TABLE payment DISABLE $fee", 'INSERT INTO shop VALUES (1)';
ok($two->happens('TABLE shop', '1'), 'replication does not wait for a writer of the table');
$writer->query_safe('COMMIT');
states_are('DDD DDD', 'the trigger is disabled when that has ended');

$writer->query_safe('BEGIN; INSERT INTO payment VALUES (4, NULL, 100)');
$one->sql("ALTER TABLE payment $_ $fee") for qw(ENABLE DISABLE);
$peer_admin->wait_for('SELECT count(*) FROM converge.pending_commands', '2');
$writer->query_safe("ALTER TABLE payment ENABLE $fee; COMMIT");
$writer->quit;
states_are('OOO OOO', "the writer's own command comes after those that it has kept waiting");

# --- a migration of the other node crosses the command --------------------------------------------
my $definition = "$fee BEFORE INSERT ON payment FOR EACH ROW EXECUTE FUNCTION fee()";
for my $migration ("DROP $fee ON payment; CREATE $definition", "CREATE OR REPLACE $definition")
{
	$g->pause;
	$one->sql("ALTER TABLE payment DISABLE $fee");
	$two->sql("BEGIN; $migration; COMMIT");
	$g->resume;
	states_are('OOO OOO', 'there is no conflict with ' . substr($migration, 0, 17));
}

$one->fails_ok(
	"BEGIN; ALTER TABLE payment DISABLE $fee; PREPARE TRANSACTION 'load'",
	'0A000',
	qr/cannot PREPARE .* a trigger of table "payment".*Change the trigger back/s,
	'a prepared transaction cannot leave a trigger changed');
$one->runs_ok(
	"BEGIN; ALTER TABLE payment DISABLE $fee; ALTER TABLE payment ENABLE $fee;
	PREPARE TRANSACTION 'load'; COMMIT PREPARED 'load'", 'but may change it back');

# An owner changes one node only.
my ($grant) =
  ($one->try('CREATE TEMP TABLE draft (id int); GRANT SELECT ON draft, shop TO PUBLIC'))[2] =~
  /run (GRANT .*) on each node/;
is( $grant,
	"GRANT SET ON PARAMETER converge.replicate_ddl TO $Converge::owner",
	'a refusal says what an owner needs to keep a command local');
$admin->sql($grant);
$one->sql("SET converge.replicate_ddl = off; ALTER TABLE payment DISABLE $fee");
states_are('DDD OOO', 'with that, an owner disables a trigger on one node');
$one->sql("SET converge.replicate_ddl = off; ALTER TABLE payment ENABLE $fee");

$g->migrate(
	"CREATE TABLE spare (id int PRIMARY KEY); CREATE TRIGGER t BEFORE INSERT ON spare
	FOR EACH ROW EXECUTE FUNCTION fee()");
$g->pause;
$one->sql('ALTER TABLE spare DISABLE TRIGGER t');
$two->sql('DROP TABLE spare');
$g->resume;
$g->sync;
is($one->sql(q{SELECT to_regclass('spare')}), '', 'nor with DROP TABLE');

$admin->sql(
	q{SET converge.replicate_ddl = off;
	CREATE TRIGGER own BEFORE INSERT ON shop FOR EACH ROW EXECUTE FUNCTION fee()});
$one->sql('ALTER TABLE shop DISABLE TRIGGER own');
$g->sync;
is($two->sql('SELECT count(error) FROM converge.command_results'),
	'0', 'a node passes over a trigger that it lacks');

$_->sql('SET converge.replicate_ddl = off; ALTER TABLE shop OWNER TO CURRENT_USER') for $g->nodes;
$admin->fails_ok(
	'ALTER TABLE shop ENABLE TRIGGER own',
	'55000',
	qr/trigger of table "shop".*accept_superuser_ddl/s,
	'what cannot be sent is refused');
$admin->runs_ok("$restore ALTER TABLE public.shop ENABLE TRIGGER ALL", 'but not in a restore');

done_testing();
