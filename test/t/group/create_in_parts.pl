# create_group() takes a database with many tables and partitions in parts, while it is written to.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new(roles => 'CREATE ROLE shop LOGIN');
my $paris = $g->database('paris', 'OWNER shop');
$paris->sql(
	join ";\n",
	'SET ROLE shop; BEGIN; CREATE TABLE event (id int PRIMARY KEY) PARTITION BY RANGE (id)',
	'CREATE TABLE event_0 PARTITION OF event FOR VALUES FROM (0) TO (10) PARTITION BY RANGE (id)',
	'CREATE TABLE event_00 PARTITION OF event_0 DEFAULT',
	(   map { "CREATE TABLE event_$_ PARTITION OF event FOR VALUES FROM (${_}0) TO (${_}9)" }
		  1 .. 105),
	(map { "CREATE TABLE t$_ (id serial PRIMARY KEY)" } 1 .. 105),
	'COMMIT');
my $app = $g->server->background_psql('paris');

# Start the call while a transaction writes to a table, and return its session once it waits.
sub start_behind
{
	my ($insert) = @_;
	my $blocker = $g->server->background_psql('paris');
	my $admin = $g->server->background_psql('paris', on_error_stop => 0);
	$blocker->query_safe("BEGIN; $insert");
	$admin->query_until(qr/started/,
		"\\echo started\n" . $g->create_call('paris', 'ddl => true') . ";\n");
	$paris->wait_for(
		"SELECT count(*) FROM pg_stat_activity
		WHERE backend_type = 'pg_converge setup' AND wait_event = 'virtualxid'",
		1);
	return ($admin, $blocker);
}

# --- a call that is canceled among the partitions ---
my ($admin, $blocker) = start_behind('INSERT INTO event_105 VALUES (1050)');
is( $paris->sql(
		"SELECT count(*) FROM pg_locks WHERE mode LIKE 'Share%Exclusive%'
		AND relation = ANY ('{event,event_1,event_105}'::regclass[])"
	),
	0,
	'while the call waits for a transaction, it keeps no writer waiting');
$paris->sql(
	"SELECT pg_cancel_backend(pid) FROM pg_stat_activity
	WHERE query LIKE 'SELECT converge.create_group%' AND state = 'active'"
);
$admin->query('SELECT 1');
like(
	$admin->{stderr},
	qr/100 at a time.*call it again/s,
	'create_group() has said what to do after a failure');
$admin->quit;
$blocker->query_safe('COMMIT');
$blocker->quit;
is( $paris->sql(
		"SELECT count(*) FROM pg_trigger
		WHERE tgname = '!converge_capture' AND tgrelid::regclass::text LIKE 'event%'"
	),
	100,
	'some partitions have their triggers');
$paris->runs_ok('INSERT INTO event VALUES (1), (10), (1051)',
	'all partitions can be written to after a canceled call');
like(
	$paris->sql('SELECT finding FROM converge.check()'),
	qr/create_group\(\) has not finished/,
	'check() says what is missing');

# --- the next call ---
($admin, $blocker) = start_behind('INSERT INTO t105 DEFAULT VALUES');
is($paris->sql('SELECT count(*) FROM converge.tables'), 101, 'the next call goes on');
$app->query_safe(
	'INSERT INTO t1 DEFAULT VALUES; INSERT INTO t105 DEFAULT VALUES; INSERT INTO event VALUES (20);
	DELETE FROM event WHERE id = 10'
);
$_->quit for $app, $blocker;
$admin->quit;
ok($paris->wait_for('SELECT count(*) FROM converge.tables', 106),
	'the next call ends, while a session from before writes to tables of all parts');
is($paris->sql('SELECT count(*) FROM converge_internal.unshared_sequences'),
	0, 'all sequences are shared');
my $count_triggers = <<'SQL';
SELECT count(*), count(*) FILTER (WHERE tgparentid <> 0), count(*) FILTER (WHERE tgisinternal)
FROM pg_trigger WHERE tgrelid::regclass::text LIKE 'event%'
SQL
is($paris->sql($count_triggers),
	'324|214|0',
	'the triggers of the partitions are clones, as CREATE TRIGGER would have made them');

$g->count_in('paris');
my $london = $g->database('london');
$g->join('london', 'paris', 'ddl => true');
$paris->sql(
	'INSERT INTO event VALUES (2), (1052); DELETE FROM event WHERE id = 1; TRUNCATE event_2');
$g->converged_ok('a node that joins gets all that was written meanwhile, and since',
	qw(event t1 t105));
is( $london->sql("SELECT string_agg(id::text, ' ' ORDER BY id) FROM event"),
	'2 1050 1051 1052',
	'the joined node has exactly the rows that were written');

done_testing();
