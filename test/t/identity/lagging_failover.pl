# A node that lags is promoted or restored.  Its writers wait for what it once had, which it gets
# first, and not for the rest of the backlog.
use strict;
use warnings;
use Converge;
use File::Path qw(rmtree);
use PostgreSQL::Test::RecursiveCopy;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], proxied => 1, init => { allows_streaming => 1 });
my ($node, $peer, $third) = $g->nodes;
$g->migrate(
	q{CREATE TABLE scan (id serial PRIMARY KEY, image bytea);
	CREATE TABLE customer (id int PRIMARY KEY, name text);
	INSERT INTO customer VALUES (1, 'Ann'), (2, 'Bob'), (3, 'Cy')});
my $scans = 0;

# Has the peer insert rows of 19 kB that cannot be compressed, each in a transaction.
sub scan
{
	my ($count) = @_;
	$scans += $count;
	return $peer->sql(
		qq{DO \$\$ BEGIN FOR i IN 1 .. $count LOOP
			INSERT INTO scan (image) SELECT string_agg(sha512(random()::text::bytea), '')
			FROM generate_series(1, 300);
			COMMIT;
		END LOOP; END \$\$});
}

# Gives the node a backlog of two minutes.
sub lag
{
	$g->sync;
	$g->fault('shape', 'a', $_, 2, 40) for qw(b c);
	return scan(250);
}

sub catch_up
{
	$g->fault('shape', 'a', $_, 0, 0) for qw(b c);
	return $g->converged_ok('when the backlog has come', qw(scan customer));
}

sub promote
{
	$node->server->stop;
	$node->server->set_standby_mode;
	$node->start;
	return $node->server->promote;
}

sub restore
{
	my $server = $node->server;
	$server->stop('immediate');
	rmtree($server->data_dir);
	PostgreSQL::Test::RecursiveCopy::copypath($server->backup_dir . '/old', $server->data_dir);
	chmod 0700, $server->data_dir;
	return $node->start;
}

# Writes all customers, and returns their names and whether the node still lags.
sub first_write
{
	return $node->sql(
		qq{UPDATE customer SET name = name || '';
		SELECT string_agg(name, ' ' ORDER BY name) FROM customer;
		SELECT count(*) < $scans FROM scan});
}

lag();
$node->sql(q{UPDATE customer SET name = 'Anne' WHERE id = 1});
$peer->wait_for('SELECT name FROM customer WHERE id = 1', 'Anne');
$third->server->stop;
promote();
is(first_write(), "Anne Bob Cy\nt", 'after a switchover, writers do not wait for the backlog');
$third->start;
catch_up();

$node->server->stop;
$node->server->backup_fs_cold('old');
$node->start;
scan(15);
$peer->sql('DELETE FROM customer WHERE id = 2');
lag();
$node->sql('DELETE FROM customer WHERE id = 3');
$peer->wait_for('SELECT count(*) FROM customer', '1');
restore();
ok($node->happens(q{SELECT level FROM converge.diagnostics WHERE code = 'catching_up'}, 'warn'),
	'check() says that writers wait');
is(first_write(), "Anne\nt",
	'after a restore, they wait only for what the node had written or applied');
catch_up();

# The peers have no report of the former life.
lag();
$node->server->stop;
$_->server->restart for $peer, $third;
$node->server->set_standby_mode;
$node->start;
$node->server->promote;
$node->fails_ok(q{SET statement_timeout = '9s'; DELETE FROM customer},
	'57014', qr/timeout/, 'if nobody knows what it had, they wait for all');
catch_up();

done_testing();
