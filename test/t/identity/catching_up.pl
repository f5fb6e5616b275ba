# A restored node lets its writers wait until it has what its peers have.  A node that is alone, or
# merely restarted, takes writes.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(init => { allows_streaming => 1 });
my ($first, $peer) = $g->nodes;
$g->migrate(
	q{CREATE TABLE customer (id serial PRIMARY KEY, name text); CREATE TABLE stock (n int);
	INSERT INTO customer VALUES (-1, 'Ann'), (-2, 'Bob'); INSERT INTO stock VALUES (1)});
$g->wait_converged(qw(customer stock));
$first->server->backup('early');
$first->sql('UPDATE stock SET n = 2');
$first->as_owner->sql('ALTER TABLE customer ADD note text');
$first->sql('DELETE FROM customer WHERE id = -1');
$g->wait_converged(qw(customer stock));
$first->server->stop;

my $restores = 0;
my $alone = qr/takes writes before it has caught up/;

# Starts the backup in place of node a.
sub restore
{
	my $server = PostgreSQL::Test::Cluster->new('restored' . ++$restores);
	$server->init_from_backup($first->server, 'early');
	$server->start;
	return $g->{nodes}{a} = Converge::Node->new('a', $server, 'postgres');
}

my $node = restore();
$g->set_peers('b', 'a');
is($node->sql(q{UPDATE customer SET name = upper(name) RETURNING name}),
	'BOB', 'the first write meets the rows that the peers have');
is($node->sql('SELECT n FROM stock'), '2', 'the node has its own later writes by then');
$g->converged_ok('after the restore', qw(customer stock));
ok(!$node->server->log_contains($alone), 'it has not given up');

$peer->server->stop;
$node->server->restart;
$node->runs_ok(q{SET statement_timeout = '3s'; INSERT INTO customer (name) VALUES ('Cy')},
	'a node that was merely restarted writes at once');
$node->server->stop;

$node = restore();
$node->wait_for(q{SELECT count(*) FROM converge.origins WHERE replica_id LIKE 'a~%'}, '1');

# the manager ends the wait after five seconds, which these checks may take on a busy machine
my $manager = $node->freeze($node->worker_pids('manager'));
for my $write (
	'DELETE FROM customer',
	'SELECT FROM customer FOR UPDATE',
	'TRUNCATE stock',
	q{COPY stock (n) FROM PROGRAM 'true'},
	q{SELECT nextval('customer_id_seq')})
{
	$node->fails_ok("SET statement_timeout = '100ms'; $write", '57014', qr/timeout/,
		"$write waits");
}
is($node->sql(q{SET statement_timeout = '1s'; SELECT count(*) FROM customer}),
	'2', 'queries do not wait');
my $other = $node->server->background_psql('postgres');
$other->query_until(
	qr/begun/, q{\echo begun
	DO $$ BEGIN
		WHILE NOT EXISTS (SELECT FROM pg_locks
			WHERE relation = 'stock'::regclass AND pid <> pg_backend_pid()) LOOP
			PERFORM pg_sleep(0.05);
		END LOOP;
		LOCK stock;
	END $$;
});
$node->fails_ok(
	'BEGIN; TABLE stock; DELETE FROM customer',
	'40001',
	qr/until this node has caught up/,
	'a writer whose locks are in the way does not wait');
$other->quit;
$node->thaw($manager);
$node->runs_ok(q{INSERT INTO customer (name) VALUES ('Di')}, 'without an answer, it goes on alone');
ok($node->server->log_contains($alone), 'and says so');

$node->server->stop;

# Returns a restored node that has taken its new replica id, and has not reached its peer.
sub restore_alone
{
	my $restored = restore();
	$restored->wait_for(q{SELECT count(*) FROM converge.origins WHERE replica_id LIKE 'a~%'}, '1');
	return $restored;
}

$node = restore_alone();
$node->server->restart;
$node->fails_ok(
	q{SET statement_timeout = '1s'; DELETE FROM customer}, '57014',
	qr/timeout/, 'a restart does not end the wait');
$node->fails_ok(
	q{SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity
		WHERE backend_type = 'pg_converge manager' AND datname = current_database();
	SET statement_timeout = '1s'; DELETE FROM customer},
	'57014',
	qr/timeout/,
	'nor does one of the manager');
$node->server->stop;

# The backlog has a command that runs at the restored node until it sees an advisory lock.
$peer->server->start;
$peer->as_owner->sql(
	q{CREATE FUNCTION slow(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS $$ BEGIN
		WHILE current_setting('converge.node_name') = 'a' AND NOT EXISTS (SELECT FROM pg_locks
			WHERE locktype = 'advisory' AND objid = 7 AND classid = 0) LOOP
			PERFORM pg_sleep(0.05);
		END LOOP;
		RETURN 1;
	END $$});
$peer->as_owner->sql('CREATE INDEX ON stock (slow(n))');
$peer->sql(q{UPDATE customer SET name = 'Bobby' WHERE id = -2});
$node = restore_alone();
$g->set_peers('b', 'a');
$node->wait_for(q{SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'}, '1');
$node->fails_ok(
	q{SET statement_timeout = '7s'; DELETE FROM customer}, '57014',
	qr/timeout/, 'a long command counts as progress');
$node->fails_ok(
	q{BEGIN; SELECT name FROM customer; SELECT pg_advisory_lock(7);
	UPDATE customer SET name = 'Bob Jr'},
	'40001',
	qr/read before this node had caught up|until this node has caught up/,
	'a value that was read too early is not written back');
my $go = $node->server->background_psql('postgres');
$go->query_safe('SELECT pg_advisory_lock(7)');
is($node->sql(q{UPDATE customer SET name = upper(name) RETURNING name}),
	'BOBBY', 'the repeated transaction has the newer value');
$go->quit;
ok(!$node->server->log_contains($alone), 'the node has not given up');

done_testing();
