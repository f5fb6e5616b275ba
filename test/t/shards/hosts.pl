# All routers use one node of a shard: the first that is ready.
use strict;
use warnings;
use Converge;
use Shards;
use Test::More;

my $shards = Shards->new([ east => 'paris' ], [ west => qw(boston denver) ]);
my ($paris, $boston, $denver) = $shards->nodes;
my $west = $shards->group('west');
$shards->migrate(<<'SQL');
CREATE TABLE account (id int PRIMARY KEY, balance int, node text);
CREATE FUNCTION sign() RETURNS trigger LANGUAGE plpgsql
	AS $$ BEGIN NEW.node := current_setting('converge.node_name'); RETURN NEW; END $$;
CREATE TRIGGER sign BEFORE UPDATE ON account FOR EACH ROW EXECUTE FUNCTION sign();
SQL
$shards->declare(account => 'id');
$paris->sql(
	q{INSERT INTO account VALUES (1, 0);
	SELECT converge.move_buckets(ARRAY[converge.bucket_of(1)], 'west')});

my $pay = 'UPDATE router.account SET balance = balance + 1 WHERE id = 1 RETURNING node';
my $paid = 0;
my $pooled = $paris->server->background_psql($paris->dbname, on_error_stop => 0);

# Waits until a node is the host, and pays through an old session and a new one.
sub host_is
{
	my ($node, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$node->wait_for('SELECT converge.is_shard_host()');
	$paid += 2;
	return is($pooled->query_safe($pay) . ' ' . $denver->sql($pay),
		join(' ', ($node->name) x 2), $what);
}

# Returns the SQLSTATE of statements in the old session.
sub state_of
{
	my ($sql) = @_;
	my ($state) = $pooled->query("$sql;\n\\echo :SQLSTATE") =~ /(\w{5})\s*\z/;
	$pooled->{stderr} = '';
	return $state;
}

host_is($boston, 'routers use the first host');
is($denver->sql('SELECT converge.is_shard_host()'), 'f', 'the other node is not the host');

# --- a restart ---
$west->wait_converged;
$boston->server->stop('fast');
is($pooled->query_safe("BEGIN; $pay"), 'denver', 'a session goes on at once with the next node');
$boston->start;
$boston->wait_ready;
$west->wait_converged;

# The rival is told to try again if the host just then tries to resign.
my ($rival, $tries) = (undef, 0);
my $log_start = -s $denver->server->logfile;
Converge::wait_until(
	'a rival waits for the row',
	sub {
		my $log = PostgreSQL::Test::Utils::slurp_file($denver->server->logfile, $log_start);
		if ($tries == (() = $log =~ /is no longer the host/g))
		{
			$rival->() if $tries++;
			$rival = Shards::start($paris, $pay);
		}
		return $denver->sql(
			q{SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'transactionid'});
	});
is(state_of('COMMIT'), '00000', 'a ready host lets an open transaction finish');
like($rival->(), qr/40001/, 'a rival has met its row lock, although the first node was back');
$paid++;
host_is($boston, 'old sessions return to the first node');

# --- maintenance ---
$pooled->query_safe("BEGIN; $pay");
$boston->set('converge.ready', 'off');
$denver->wait_for('SELECT converge.is_shard_host()');
isnt(state_of('COMMIT'), '00000', 'a host that is taken out of service ends a long transaction');
host_is($denver, 'routers avoid a node with converge.ready = off');
$denver->set('converge.ready', 'off');
$denver->wait_for('SELECT NOT converge.is_shard_host()');
$paris->fails_ok($pay, '08001', qr/read-only/, 'routers use no node if all are out of service');
is($paris->sql(q{SELECT subject FROM converge.diagnostics WHERE code = 'shard_without_host'}),
	'shard west', 'check() reports a shard without a host');
$_->set('converge.ready', 'on') for $boston, $denver;
host_is($boston, 'routers use a node that is back in service');

# --- a new host waits for the commits of the old one ---
$pooled->query_safe('BEGIN; SELECT FROM router.account WHERE id = 1');
$denver->pause('boston');
$paris->sql($pay);
$paid++;
$boston->set('converge.ready', 'off');
$boston->wait_for('SELECT NOT converge.is_shard_host()');
is(state_of($pay), '40001', 'a transaction that has only read cannot write on a former host');
$pooled->query_safe('ROLLBACK');
$denver->resume('boston');
host_is($denver, 'the next node takes over when it has all commits');
$boston->set('converge.ready', 'on');

# --- under load ---
my $script = PostgreSQL::Test::Utils::tempdir() . '/pay.sql';
PostgreSQL::Test::Utils::append_to_file($script, "$pay;\n");
my @loads =
  map { [ $_, $_->start_load(qw(-c 2 -R 25 -t 100 --max-tries 1000 -f), $script) ] } $paris,
  $denver;
for my $ready (qw(on off on off on))
{
	$boston->set('converge.ready', $ready);
	($ready eq 'on' ? $boston : $denver)->wait_for('SELECT converge.is_shard_host()');
}
my $loaded = 0;
$loaded += $_->[0]->finish_load($_->[1]) for @loads;
is($loaded, 400, 'no payment fails while the host changes') or diag map { $_->[1]{err} } @loads;
$paid += $loaded;
$west->wait_converged;
is($paris->sql('SELECT balance FROM router.account'), $paid, 'no payment was lost');

# --- a partition ---
$west->pause;
$denver->wait_for('SELECT converge.is_shard_host()');
is($boston->sql('SELECT converge.is_shard_host()'), 't', 'each side of a partition has a host');
$west->resume;
$denver->wait_for('SELECT NOT converge.is_shard_host()');
host_is($boston, 'one host remains after a partition');

# --- a role that may only read ---
$_->sql("ALTER ROLE $Converge::owner SET default_transaction_read_only = on") for $boston;
is($paris->sql('SELECT count(*) FROM router.account'), 1, 'a read-only role finds the host');
$paris->fails_ok($pay, '25006', qr/read-only/, 'a read-only role stays so through the router');
$pooled->quit;

done_testing();
