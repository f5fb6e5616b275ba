# Writes past foreign keys and triggers: replicated in a new group, and otherwise local and
# reported.
use strict;
use warnings;
use Group;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Group->new(conf => "converge.accept_superuser_ddl = on\n");
my ($first, $second) = map { $g->database($_) } qw(first second);
$first->sql(<<'SQL');
CREATE TABLE customer (id serial PRIMARY KEY, name text, visits converge.pncounter DEFAULT 0);
CREATE TABLE purchase (id int PRIMARY KEY, customer int REFERENCES customer);
CREATE TABLE note (v text);
CREATE TABLE event (id int PRIMARY KEY, v text) PARTITION BY RANGE (id);
CREATE TABLE event_low PARTITION OF event FOR VALUES FROM (0) TO (100);
CREATE TABLE event_rest PARTITION OF event DEFAULT;
CREATE FUNCTION refuse() RETURNS trigger
	LANGUAGE plpgsql AS $$BEGIN RAISE 'the trigger has fired'; END$$;
CREATE TRIGGER refuse BEFORE INSERT ON note FOR EACH ROW EXECUTE FUNCTION refuse();
SQL
$g->create('first', 'ddl => true');
$g->join('second', 'first', 'ddl => true');

my $replica = 'SET session_replication_role = replica;';
my $local = 'SET converge.always_capture = off;';
my $codes =
  q{SELECT string_agg(code || ' ' || subject, ', ' ORDER BY code, subject) FROM converge.diagnostics
	WHERE code IN ('writes_stayed_local', 'triggers_outdated', 'triggers_disabled',
	'replica_role_default')};
my $forms = q{SELECT string_agg(DISTINCT tgenabled::text, '') FROM pg_trigger
	WHERE tgname ~ '^(~~|!)converge_'};

# Run the statements on one node without a warning, and wait until the other has the result.
sub arrives_ok
{
	my ($node, $sql, $query, $result, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my ($rc, undef, $err) = $node->try($sql);
	return ok(
		$rc == 0
		  && $err !~ /WARNING/
		  && ($node == $first ? $second : $first)->happens($query, $result, 20),
		"reaches the peer without a warning: $what")
	  || diag $err;
}

sub command_of
{
	my ($node, $code) = @_;
	return $node->sql("SELECT command FROM converge.diagnostics WHERE code = '$code'");
}

# --- session_replication_role ---------------------------------------------------------------------
my $customers =
  q{SELECT string_agg(concat_ws(' ', id, name, visits::bigint), ', ' ORDER BY id) FROM customer};
my $events =
  q{SELECT string_agg(concat_ws(' ', tableoid::regclass, id, v), ', ' ORDER BY id) FROM event};
arrives_ok(
	$first,
	"$replica INSERT INTO purchase VALUES (1, 1); INSERT INTO note VALUES ('x')",
	'SELECT id, customer, v FROM purchase, note',
	'1|1|x', 'INSERT, past a foreign key and a trigger');
arrives_ok(
	$second, "$replica COPY customer (id, name) FROM STDIN;\n1\tAnn\n2\tBob\n3\tCy\n\\.\n",
	$customers,
	'1 Ann 0, 2 Bob 0, 3 Cy 0',
	'COPY, on a node that has joined');
arrives_ok(
	$first,
	"$replica UPDATE customer SET name = 'Anne', visits = visits + 1 WHERE id = 1;
	DELETE FROM customer WHERE id = 2;
	INSERT INTO customer VALUES (3) ON CONFLICT (id) DO UPDATE SET name = 'Cyril';
	MERGE INTO customer USING (VALUES (4)) v (i) ON id = i WHEN NOT MATCHED THEN INSERT
		VALUES (i, 'Di')",
	$customers, '1 Anne 1, 3 Cyril 0, 4 Di 0', 'UPDATE, DELETE, ON CONFLICT and MERGE');
arrives_ok(
	$second,
	"$replica COPY event FROM STDIN;\n1\ta\n2\tb\n\\.\nINSERT INTO event VALUES (101, 'c'); "
	  . "UPDATE event SET id = 102 WHERE id = 2",
	$events,
	'event_low 1 a, event_rest 101 c, event_rest 102 b',
	'rows that are routed to partitions');
arrives_ok(
	$first,
	"$replica SELECT setval('customer_id_seq', 5000)",
	q{SELECT nextval('customer_id_seq') > 5000},
	't', 'setval()');
arrives_ok(
	$first,
	"$replica ALTER TABLE purchase ADD paid bool; UPDATE purchase SET paid = true;
	CREATE TABLE later AS SELECT 1 AS id;
	CREATE TABLE event_high PARTITION OF event FOR VALUES FROM (100) TO (200)",
	"SELECT paid, (SELECT id FROM later), ($events) FROM purchase",
	't|1|event_low 1 a, event_high 101 c, event_high 102 b', 'DDL');
arrives_ok(
	$first,
	"ALTER TABLE event DETACH PARTITION event_low; $replica UPDATE event_low SET v = 'detached';
	ALTER TABLE event ATTACH PARTITION event_low FOR VALUES FROM (0) TO (100)",
	'SELECT v FROM event WHERE id = 1', 'detached', 'a write to a detached partition');
arrives_ok(
	$second,
	"$replica TRUNCATE event, customer CASCADE",
	'SELECT count(*)
	FROM (SELECT FROM event UNION ALL SELECT FROM customer UNION ALL SELECT FROM purchase) t',
	'0',
	'TRUNCATE');

# --- DISABLE TRIGGER ------------------------------------------------------------------------------
arrives_ok(
	$first,
	"ALTER TABLE purchase DISABLE TRIGGER ALL; INSERT INTO purchase VALUES (2, 7);
	ALTER TABLE purchase ENABLE TRIGGER ALL;
	ALTER TABLE event DISABLE TRIGGER ALL; INSERT INTO event VALUES (5);
	ALTER TABLE event ENABLE TRIGGER USER",
	'SELECT p.id, e.id FROM purchase p, event e', '2|5',
	'DISABLE TRIGGER ALL leaves our triggers on');
my $dump = PostgreSQL::Test::Utils::tempdir() . '/note.dump';
command_ok([ 'pg_dump', '-Fc', '--data-only', '-t', 'note', '-f', $dump, '-d', $first->connstr ],
	'pg_dump dumps the rows');
arrives_ok($first, 'DELETE FROM note', 'TABLE note', '', 'a DELETE of the dumped rows');
command_ok([ 'pg_restore', '--data-only', '--disable-triggers', '-d', $first->connstr, $dump ],
	'pg_restore --disable-triggers succeeds');
ok($second->wait_for('SELECT v FROM note', 'x'),
	'pg_restore --disable-triggers brings the rows back on all nodes');
is($_->sql($forms) . $_->sql($codes),
	'A', 'ENABLE TRIGGER has changed nothing, and nothing is reported on ' . $_->name)
  for $first, $second;

# --- with the setting off -------------------------------------------------------------------------
arrives_ok(
	$first, "INSERT INTO customer VALUES (1, 'Ann'), (2, 'Bob'); DELETE FROM purchase",
	$customers, '1 Ann 0, 2 Bob 0',
	'two rows');
$first->sql(
	"$local $replica BEGIN; SET client_min_messages = error; DELETE FROM customer; ROLLBACK");
is($first->sql($codes), '', 'a write that is rolled back leaves no finding');
like(
	(   $first->try(
			"$local $replica UPDATE customer SET name = 'Anne' WHERE id = 1;
			DELETE FROM customer WHERE id = 2"
		))[2],
	qr/WARNING:  changes to table "customer" are not replicated.*converge\.always_capture/s,
	'a local write is warned of');
is($first->sql($codes), 'writes_stayed_local table customer', 'a local write leaves a finding');
is(scalar(split /\n/, $first->sql(command_of($first, 'writes_stayed_local'))),
	2, 'the command of the finding shows the rows');
my $repair = "SELECT converge.repair('customer', 'second', 'here')";
arrives_ok($first, $repair, "SELECT converge.wait_for_sync('20s')",
	't', 'one call repairs both rows');
is($second->sql($customers) . $first->sql($codes),
	'1 Anne 0', 'the finding ends when the nodes are equal');

$first->try(
	"$local ALTER TABLE event DISABLE TRIGGER ALL; INSERT INTO event VALUES (6);
	ALTER TABLE event ENABLE TRIGGER ALL;
	$replica TRUNCATE customer CASCADE");
is( $first->sql($codes),
	join(', ', map { "writes_stayed_local table $_" } qw(customer event purchase)),
	'disabled triggers leave a finding, and so does CASCADE');
is($first->sql($forms), 'A', 'the triggers are back in their form');
$first->set('converge.compare_interval', '1s');
ok($first->happens($codes, '', 40), 'the automatic comparison takes over');
$first->set('converge.compare_interval', '0');

# --- software that replays the changes of another server ------------------------------------------
my $replay =
  "SELECT pg_replication_origin_session_setup('old'); $replica SET client_min_messages = error;";
$first->sql("SELECT pg_replication_origin_create('old'); $replay INSERT INTO later VALUES (2)");
$first->sql(
	"SELECT pg_replication_origin_create('older'), converge.capture_subscriptions('later');
	ALTER TABLE later ENABLE TRIGGER ALL"
);
arrives_ok(
	$first,
	($replay =~ s/'old'/'older'/r) . 'INSERT INTO later VALUES (3)',
	'SELECT id FROM later ORDER BY 1',
	"1\n3", 'replayed changes are captured only after capture_subscriptions()');

# --- a table of an earlier release ----------------------------------------------------------------
$second->sql(
	q{SET converge.replicate_ddl = off; CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT
		OR UPDATE OR DELETE ON purchase FOR EACH ROW EXECUTE FUNCTION converge.stamp();
	ALTER TABLE purchase ENABLE TRIGGER "!converge_capture", ENABLE TRIGGER "~~converge_truncate"});
is( $second->sql($codes),
	'triggers_outdated setting converge.always_capture',
	'the triggers of an earlier release are reported');
arrives_ok(
	$second,
	command_of($second, 'triggers_outdated') . "$replica INSERT INTO purchase VALUES (9, 9)",
	'SELECT id FROM purchase',
	'9',
	'a table of an earlier release follows the setting after the command');
is($second->sql($forms) . $second->sql($codes),
	'A', 'the command ends the finding about outdated triggers');

done_testing();
