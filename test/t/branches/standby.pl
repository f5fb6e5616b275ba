# An office fails over to its synchronous standby under load, and no branch is left ahead.
use strict;
use warnings;
use Chains;
use PostgreSQL::Test::Utils qw(slurp_file);
use Test::More;
use Tills;

my $chain = Chains->new('failover');
$chain->do_found('office');
$chain->do_open(leeds => 7, york => 8);
my ($office, $leeds, $york) = map { $chain->node($_) } qw(office leeds york);
my $waiter = q{FROM pg_stat_activity WHERE backend_type = 'pg_converge standby waiter'};
is($office->sql("SELECT count(*) $waiter"), 0, 'without a standby, nobody waits for one');

$chain->do_standby;

# Each branch reads the other's stock, and so has rows of all three nodes.  That takes a copy.
$chain->migrate('office', $chain->access_call(qw(stock all own)));
$chain->do_sync;

my $tills = Tills->new;
$tills->start(@$_) for [ $leeds, 7 ], [ $york, 8 ], [ $office, 7 ], [ $office, 9 ];
my $stock = 'SELECT n FROM stock WHERE shop';
ok($leeds->happens("SELECT ($stock = 8) > 50 AND ($stock = 9) > 50"), 'changes flow under load');

# The standby gets nothing more.  Apply does not wait for it, so the office may get this change.
$chain->do_lag;
$york->sql('UPDATE stock SET amount = 99 WHERE shop = 8');
ok($office->happens("SELECT wait_event $waiter", 'SyncRep', 20), 'a worker waits for the standby');
$office->sql("SELECT pg_cancel_backend(pid) $waiter");
$leeds->wait_for(
	q{SELECT last_error ~ 'standby' OR EXISTS (SELECT FROM stock WHERE amount = 99)
	FROM converge.stat_peers});
like(
	$leeds->sql('SELECT last_error FROM converge.stat_peers'),
	qr/cannot serve branches until its synchronous standby has its changes/,
	'a branch is told that the standby does not answer');
is($leeds->sql(q{SELECT count(*) FROM stock WHERE amount = 99}),
	0, 'and gets nothing that the standby lacks')
  or die "the branch would stay ahead\n";

$chain->do_failover;
$office = $chain->node('office');
$tills->start($office, 9);
my $before = $office->sql("$stock = 9");
ok($_->happens("SELECT ($stock = 9) > $before"), $_->name . ' follows the new office')
  for $leeds, $york;
$tills->stop;
$chain->do_sync;
$tills->arrived_ok($office);
unlike(slurp_file($office->server->logfile), qr/is ahead of/, 'no branch was ever ahead');
my $all = q{SELECT string_agg(n::text, ' ' ORDER BY shop) FROM stock};
ok($_->happens($all, $office->sql($all)), $_->name . ' has the same counts') for $leeds, $york;
is($office->sql('SELECT DISTINCT state FROM converge.branches'), 'active', 'all are active');

done_testing();
