# The worker of a subscription waits where a client would.  What it cannot apply, it does not skip.
use strict;
use warnings;
use Converge;
use Test::More;

my $conf = join "\n", 'wal_level = logical', 'max_wal_senders = 10', 'max_replication_slots = 20',
  'max_prepared_transactions = 10', 'max_worker_processes = 30', 'logical_decoding_work_mem = 64kB',
  'wal_retrieve_retry_interval = 200ms', '';
my $g = Converge->new_group(names => [qw(a b)], conf => $conf, proxied => 1);
my ($a, $b) = $g->nodes;
my $version = $a->sql('SHOW server_version_num') / 10000;

# a server of its own, since making a slot waits for the open transactions of a server
my $server = Converge::new_server('shop', conf => $conf);
$server->start;
$server->safe_psql('postgres', 'CREATE DATABASE shop');
sub shop { return $server->safe_psql('shop', $_[0]) }
my $source = sprintf q{CONNECTION 'host=%s port=%s dbname=shop'}, $server->host, $server->port;

# Creates a table on the publisher and in the group, and publishes it under its name.
sub publish
{
	my ($t, $definition) = @_;
	shop("CREATE TABLE $t $definition; CREATE PUBLICATION $t FOR TABLE $t");
	$g->migrate("CREATE TABLE $t $definition");
	return;
}

sub subscribe
{
	my ($t, $options) = @_;
	$a->sql("CREATE SUBSCRIPTION $t $source PUBLICATION $t WITH (disable_on_error$options)");
	return;
}

sub await_copy
{
	return $a->wait_for(q{SELECT bool_and(srsubstate = 'r') FROM pg_subscription_rel}, 't');
}

sub rows { return "SELECT string_agg(id || v, ' ' ORDER BY id, v) FROM $_[0]" }

sub findings
{
	return "SELECT string_agg(code || ' ' || level, ',') FROM converge.diagnostics
		WHERE subject = 'subscription $_[0]'";
}

# Runs the code, and waits until a worker has rolled back and waits.
sub make_worker_wait
{
	my ($code) = @_;
	my $offset = -s $a->server->logfile;
	$code->();
	$a->server->wait_for_log(qr/logical replication worker will wait and restart/, $offset);
	return;
}

sub unharmed_ok
{
	my ($t, $rows, $name) = @_;
	ok($b->wait_for(rows($t), $rows), "$name: the rows arrive afterwards");
	is( $a->sql(
			"SELECT subenabled, apply_error_count FROM pg_subscription s
			JOIN pg_stat_subscription_stats t ON t.subid = s.oid WHERE s.subname = '$t'"),
		't|0',
		"$name: the subscription is on, and has had no error");
	return;
}

# --- holds
my $migrator = $b->server->background_psql($b->dbname);
$migrator->query_safe('SET ROLE application');
publish('item', '(id int PRIMARY KEY, v text)');
shop(q{INSERT INTO item VALUES (1, 'copied')});
subscribe('item', ', enabled = false' . ($version >= 16 ? ', streaming = parallel' : ''));
$migrator->query_safe('BEGIN; ALTER TABLE item ADD c1 int');
make_worker_wait(sub { $a->sql('ALTER SUBSCRIPTION item ENABLE') });
$migrator->query_safe('COMMIT');
unharmed_ok('item', '1copied', 'a migration during the first copy');
await_copy();

my @changes = (
	[ 'an insert', q{INSERT INTO item VALUES (2, 'new')}, '1copied 2new' ],
	[ 'an update', q{UPDATE item SET v = 'changed' WHERE id = 2}, '1copied 2changed' ],
	[ 'a delete', 'DELETE FROM item WHERE id = 1', '2changed' ],
	[ 'a TRUNCATE', q{TRUNCATE item; INSERT INTO item VALUES (3, 'x')}, '3x' ],
	[
		'a streamed transaction', q{BEGIN; INSERT INTO item SELECT generate_series(10, 2000), 'y';
		DELETE FROM item WHERE id > 10; COMMIT}, '3x 10y'
	]);
for my $i (0 .. $#changes)
{
	my ($name, $sql, $rows) = @{ $changes[$i] };
	$migrator->query_safe("BEGIN; ALTER TABLE item ADD d$i int");
	make_worker_wait(sub { shop($sql) });
	is($a->sql(findings('item')), '', 'check() does not take a waiting worker for a failing one')
	  if $i == 0;
	$migrator->query_safe('COMMIT');
	unharmed_ok('item', $rows, "a migration during $name");
}
$migrator->query_safe(
	q{BEGIN; SELECT converge.set_table_options('item', on_delete => 'delete_wins')});
make_worker_wait(sub { shop(q{INSERT INTO item VALUES (4, 'z')}) });
$migrator->query_safe('COMMIT');
unharmed_ok('item', '3x 4z 10y', 'a change of key');
$migrator->quit;

# --- a restored node must not skip the update of a row that has yet to come back
$a->server->backup('old');
shop(q{INSERT INTO item VALUES (5, 'lost')});
$b->wait_for(rows('item'), '3x 4z 5lost 10y');
my $lsn = shop('SELECT pg_current_wal_lsn()');
$a->server->stop;
$server->poll_query_until('shop',
	q{SELECT NOT active FROM pg_replication_slots WHERE slot_name = 'item'});
shop(
	"SELECT pg_replication_slot_advance('item', greatest('$lsn', confirmed_flush_lsn))
	FROM pg_replication_slots WHERE slot_name = 'item'");
shop(q{UPDATE item SET v = 'back' WHERE id = 5});
$g->hang('a');
my $data = $a->server->data_dir;
File::Path::rmtree($data);
PostgreSQL::Test::RecursiveCopy::copypath($a->server->backup_dir . '/old', $data);
chmod 0700, $data;
make_worker_wait(sub { $a->start });
$g->heal('a');
unharmed_ok('item', '3x 4z 5back 10y', 'a restored node');

# --- an error of the subscription's own
$a->sql(q{INSERT INTO item (id, v) VALUES (6, 'ours')});
shop(q{INSERT INTO item VALUES (6, 'theirs')});
ok( $a->wait_for(findings('item'), 'subscription_stopped fail'),
	'check() reports a subscription that an error has turned off');
$a->sql('ALTER SUBSCRIPTION item SET (disable_on_error = false); ALTER SUBSCRIPTION item ENABLE');
ok($a->wait_for(findings('item'), 'subscription_failing fail'), 'check() reports one that fails');
$a->sql('DELETE FROM item WHERE id = 6');
$b->wait_for('SELECT v FROM item WHERE id = 6', 'theirs');
is($a->sql(findings('item')), '', 'check() is content when it goes on');
$a->sql('ALTER SUBSCRIPTION item DISABLE');
is($a->sql(findings('item')), '',
	'check() does not report a subscription that a user has disabled');

# --- what would bring a subscription into a state in which it skips changes
my $whole_rows = qr/subscription "\w+" could not write.*compares whole rows/s;
my $full = 'REPLICA IDENTITY FULL';
publish('keyed', '(id int PRIMARY KEY, v text)');
shop("ALTER TABLE keyed $full");
subscribe('keyed', '');
$a->as_owner->fails_ok('ALTER TABLE keyed DROP CONSTRAINT keyed_pkey',
	'0A000', $whole_rows, 'dropping the key of a subscribed table is refused');
$a->as_owner->runs_ok(
	'BEGIN; ALTER TABLE keyed DROP CONSTRAINT keyed_pkey;
	ALTER TABLE keyed ADD PRIMARY KEY (id, v); COMMIT',
	'replacing that key is allowed');
publish('tag', '(id int, v text)');
shop("ALTER TABLE tag $full");
$a->fails_ok('ALTER SUBSCRIPTION keyed ADD PUBLICATION tag',
	'0A000', $whole_rows, 'adding a table without a key to a subscription is refused');
$a->sql('DROP SUBSCRIPTION keyed');

$a->sql(q{SELECT converge.capture_subscriptions('tag', false)});
subscribe('tag', '');
await_copy();
shop(
	q{INSERT INTO tag VALUES (1, 'a'), (2, 'a'); UPDATE tag SET v = 'b' WHERE id = 1;
	DELETE FROM tag WHERE id = 2});
unharmed_here('tag', '1b', 'a subscription whose rows stay on its node needs no key');
$a->fails_ok(q{SELECT converge.capture_subscriptions('tag')},
	'0A000', $whole_rows, 'passing its rows on is refused');
$a->as_owner->sql(q{SELECT converge.make_local('tag')});
$a->as_owner->fails_ok(q{SELECT converge.replicate('tag')},
	'0A000', $whole_rows, 'replicating its table is refused');
$a->sql('DROP SUBSCRIPTION tag');

sub unharmed_here
{
	my ($t, $rows, $name) = @_;
	return ok($a->wait_for(rows($t), $rows), $name);
}

# --- the publisher begins to send whole rows; both ways of the hint lead on
for my $t (qw(by_key by_local))
{
	publish($t, '(id int, v text)');
	$a->sql('ALTER SYSTEM SET track_counts = off; SELECT pg_reload_conf()') if $t eq 'by_local';
	subscribe($t, '');
	await_copy();
	shop("INSERT INTO $t VALUES (1, 'a'), (2, 'a')");
	$b->wait_for(rows($t), '1a 2a');
	my $offset = -s $a->server->logfile;
	shop(
		"ALTER TABLE $t $full; BEGIN; INSERT INTO $t VALUES (3, 'a');
		UPDATE $t SET v = 'b' WHERE id = 1; DELETE FROM $t WHERE id = 2; COMMIT");
	$a->server->wait_for_log(qr/cannot find the row to update or delete in replicated table "$t"/,
		$offset);
	$a->wait_for(findings($t), 'subscription_stopped fail');
	is($a->sql(rows($t)), '1a 2a', "$t: a transaction whose rows are not found is not applied");
	$a->as_owner->sql(
		$t eq 'by_key'
		? "ALTER TABLE $t ADD PRIMARY KEY (id)"
		: "SELECT converge.make_local('$t')");
	$a->sql($a->sql("SELECT command FROM converge.diagnostics WHERE subject = 'subscription $t'")
		  || "ALTER SUBSCRIPTION $t ENABLE");
	ok($a->wait_for(rows($t), '1b 3a'), "$t: it is applied after following the hint");
	$a->sql("DROP SUBSCRIPTION $t");
	if ($t eq 'by_local')
	{
		$g->sync;
		$b->as_owner->sql("TRUNCATE $t");
		$a->as_owner->sql("SELECT converge.replicate('$t')");
	}
	ok($b->wait_for(rows($t), '1b 3a'), "$t: the peer gets the rows");
}
$a->sql('ALTER SYSTEM RESET track_counts; SELECT pg_reload_conf()');

# --- a subscribed table joins a partitioned one, and leaves it
publish('part', '(id int PRIMARY KEY, v text)');
$g->migrate('CREATE TABLE whole (id int PRIMARY KEY, v text) PARTITION BY RANGE (id)');
subscribe('part', '');
await_copy();
my $id = 0;
for my $command ('ATTACH PARTITION part FOR VALUES FROM (0) TO (9)', 'DETACH PARTITION part')
{
	$b->as_owner->sql("ALTER TABLE whole $command");
	$g->sync;
	shop(sprintf 'INSERT INTO part VALUES (%d)', ++$id);
	ok($b->happens('SELECT count(*) FROM part', $id), "its rows are passed on after $command");
}
$a->sql('DROP SUBSCRIPTION part');

# --- prepared transactions that could not be foreseen
publish('payment', '(id int PRIMARY KEY, v text)');
$a->sql(q{SELECT converge.capture_subscriptions('payment', false)});
subscribe('payment', ', two_phase');
$a->wait_for(q{SELECT subtwophasestate FROM pg_subscription WHERE subname = 'payment'}, 'e');
$a->fails_ok(q{SELECT converge.capture_subscriptions('payment')},
	'0A000', qr/two_phase/, 'passing on the rows of a two-phase subscription is refused');
$a->sql("ALTER SUBSCRIPTION payment " . $source =~ s/=shop/=none/r);
$a->wait_for(findings('payment'), qr/subscription_failing/);
$a->runs_ok(
	q{SELECT converge.capture_subscriptions('payment')},
	'nothing is refused if the publisher does not answer');
$a->sql("ALTER SUBSCRIPTION payment $source");
my $offset = -s $a->server->logfile;
shop(
	q{BEGIN; INSERT INTO payment VALUES (1, 'a'); PREPARE TRANSACTION 'x'; COMMIT PREPARED 'x';
	INSERT INTO payment VALUES (2, 'b')});
$a->server->wait_for_log(qr/HINT: .*pg_copy_logical_replication_slot/, $offset);
$a->wait_for(findings('payment'), 'subscription_stopped fail');
shop(q{SELECT pg_copy_logical_replication_slot('payment', 'one_phase')});
$a->sql(
	'ALTER SUBSCRIPTION payment SET (slot_name = one_phase); ALTER SUBSCRIPTION payment ENABLE');
ok($b->wait_for(rows('payment'), '1a 2b'),
	'a two-phase subscription goes on with a copy of its slot');
$a->sql("DROP SUBSCRIPTION $_") for qw(payment item);

# --- a subscription that is older than the group
$a->server->safe_psql('postgres', 'CREATE DATABASE later');
sub later { return $a->server->safe_psql('later', $_[0]) }
shop('CREATE TABLE log (id int, v text); CREATE PUBLICATION log FOR TABLE log');
later(
	"CREATE EXTENSION pg_converge;
	CREATE TABLE tag (id int, v text); CREATE TABLE log (id int, v text);
	CREATE SUBSCRIPTION later $source PUBLICATION tag, log WITH (disable_on_error)");
$a->server->poll_query_until('later',
	q{SELECT bool_and(srsubstate = 'r') FROM pg_subscription_rel});
my $create =
  sprintf q{SELECT converge.create_group('later', 'host=%s port=%s dbname=later user=replicator'},
  $a->server->host, $a->server->port;
like(
	($a->server->psql('later', "$create)"))[2],
	qr/Subscription "later" could not write to table public.tag/,
	'create_group() refuses a table that its subscription could not search');
later("$create, exclude => '{tag}')");
shop(q{INSERT INTO log VALUES (1, 'a')});
ok($a->server->poll_query_until('later', 'SELECT count(_converge) FROM log', 1),
	'a worker that is older than the group goes on');
later('DROP SUBSCRIPTION later');

done_testing();
