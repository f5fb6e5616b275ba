# What check(), advise(), assess.sh and report() say of the leader, and of those who ought to ask
# for it.
use strict;
use warnings;
use Choices;
use Converge;
use PostgreSQL::Test::Utils;
use Test::More;

my $g = Converge->new_group(names => [qw(paris london)]);
my ($paris, $london) = $g->nodes;
my $app = $Converge::owner;
my $for_role = "ALTER ROLE $app IN DATABASE postgres SET converge.require_leader";

# Returns a column of a finding, as an ordinary role sees it.
sub found
{
	my ($node, $code, $column) = @_;
	$column //= 'finding';
	return $node->as_owner->sql("SELECT $column FROM converge.diagnostics WHERE code = '$code'");
}

sub is_gone_ok
{
	my ($code, $what) = @_;
	my $count = "SELECT count(*) FROM converge.diagnostics WHERE code = '$code'";
	return ok($paris->happens($count, '0') && $london->happens($count, '0'), $what);
}

# --- workers on two nodes ---
my @tables = qw(job idle waited own leased asked);
$g->migrate(
	join(';', map { "CREATE TABLE $_ (id int PRIMARY KEY, done bool DEFAULT false)" } @tables)
	  . '; CREATE TABLE parted (LIKE job INCLUDING ALL) PARTITION BY HASH (id);
	CREATE TABLE part PARTITION OF parted FOR VALUES WITH (MODULUS 1, REMAINDER 0);
	CREATE FUNCTION take() RETURNS int LANGUAGE sql
	AS $$ SELECT id FROM job FOR UPDATE SKIP LOCKED LIMIT 1 $$');
$paris->sql("INSERT INTO $_ VALUES (1)") for 'parted', grep { $_ ne 'idle' } @tables;
$paris->sql(q{SELECT converge.set_voters('{paris,london}')});
$g->sync;
my $jobs = 'jobs_on_two_nodes';

$paris->as_owner->sql('SELECT take()');
is(found($london, $jobs), '', 'workers on one node are no finding');
for my $node ($paris, $london)
{
	my $name = $node->name;
	$node->sql("SELECT converge.set_leader('$name')");
	$node->as_owner->sql($_)
	  for 'SELECT count(*) FROM (SELECT FROM idle FOR UPDATE SKIP LOCKED) j',
	  'SELECT id FROM waited FOR UPDATE',
	  'SET converge.require_leader = off; SELECT id FROM own FOR UPDATE SKIP LOCKED',
	  'SET converge.require_leader = on; SELECT id FROM asked FOR UPDATE SKIP LOCKED';
	$node->sql(
		"SELECT converge.lease('$name', '5s'); SELECT id FROM leased FOR UPDATE SKIP LOCKED");
}
is( found($london, $jobs),
	'',
	'nor are workers that find nothing, wait for locks, opt out, hold a lease or follow the leader'
);
$london->as_owner->sql('SELECT take()');
like(
	found($_, $jobs, q{subject || ': ' || finding}),
	qr/^table job: workers on nodes "london", "paris" have taken rows[^\n]*$/,
	'a table with workers on both nodes is reported by ' . $_->name) for $paris, $london;
$paris->as_owner->sql(
	'UPDATE parted SET done = true WHERE id = (SELECT id FROM parted FOR UPDATE SKIP LOCKED)');
$london->as_owner->sql('SELECT id FROM part FOR NO KEY UPDATE SKIP LOCKED');
like(found($paris, $jobs, 'subject'), qr/^table parted$/m, 'a partition counts as its table');
my $command = found($paris, $jobs, 'DISTINCT command');
is($command, "$for_role = on;", 'the command is the setting for the role of the workers');

my $advice = q{SELECT suggestion FROM converge.advise('job') WHERE finding ~ 'queue'};
is_deeply([ Choices::in_suggestion($paris->sql($advice)) ], [$command], 'advise() prints it too');
like(
	(run_command([ "$ENV{TESTDIR}/tools/assess.sh", $paris->connstr ]))[0],
	qr/job queue.*\Q$command\E/s,
	'assess.sh prints it too');

# more queues than a node keeps notes of
my @queues = map { "queue$_" } 1 .. 70;
$g->migrate(join ';', map { "CREATE TABLE $_ (id int PRIMARY KEY)" } @queues);
$paris->sql(join ';', map { "INSERT INTO $_ VALUES (1)" } @queues);
$g->sync;
$_->as_owner->sql(join ';', map { "SELECT id FROM $_ FOR UPDATE SKIP LOCKED" } @queues, 'job')
  for $paris, $london;
is(found($paris, $jobs, q{count(*), bool_or(subject = 'table job')}),
	'64|t', 'of very many tables, those that were used last are reported');

# --- nodes that differ in the setting ---
my $differs = 'leader_setting_differs';
$paris->sql($command);
is( found($paris, $differs),
	qq{sessions of role "$app" ask for the leader on this node, but not on node "london"},
	'a role that has the setting on one node is reported there');
is(found($paris, $differs, 'command'), '', 'no command turns the setting off');
is(found($london, $differs, 'command'), $command, 'the other node has the command');
isnt(found($london, $jobs), '', 'the workers are reported while one node lacks the setting');
$london->sql("ALTER ROLE $app SET converge.require_leader = 'yes'");
is_gone_ok($differs, 'the same value counts, wherever and however it is written');
is_gone_ok($jobs, 'workers that ask for the leader on all nodes are not reported');
is($paris->sql($advice), '', 'advise() is quiet about them');

$london->sql('ALTER SYSTEM SET converge.require_leader = on; SELECT pg_reload_conf()');
ok( $paris->happens(
		"SELECT finding FROM converge.diagnostics WHERE code = '$differs'",
		'sessions ask for the leader on node "london", but not on this node'),
	'a value for the server is compared');
$paris->sql(found($paris, $differs, 'command'));
is_gone_ok($differs, 'the command gives the database that value');
$london->sql("$for_role = off");
is(found($london, $differs, 'command'), $command, 'a role that is exempt on one node is reported');
$london->sql($command);

# --- nobody leads ---
my $missing = 'leader_missing';
is(found($paris, $missing), '', 'a leader that serves is no finding');
like(
	$paris->as_owner->sql('SELECT converge.report()'),
	qr/The leader is london\./,
	'report() names the leader, also to a session that asks for it elsewhere');
$london->server->stop;
ok( $paris->happens(
		"SELECT level, finding FROM converge.diagnostics WHERE code = '$missing'",
		'fail|the leader "london" does not answer, or does not serve'),
	'a leader that is down is reported');
like($paris->sql('SELECT converge.report()'), qr/london, which does not serve/, 'report() says so');
$paris->server->stop;
$london->start;
$london->wait_ready;
like(
	found($london, $missing, 'finding, what_to_do'),
	qr/^this node is the leader, but does not serve\|.*\. Sessions that ask/,
	'a leader that has started alone says why it waits');
my ($force) = Choices::in_suggestion(found($london, $missing, q{'-- ' || what_to_do}));
is($force, q{SELECT converge.set_leader('london', force => true);},
	'it prints the call with force');
$london->sql($force);
is(found($london, $missing), '', 'that call ends the finding');

# --- a group that does not use its leader ---
$paris->start;
$_->sql(
	"SET converge.require_leader = off; SET default_transaction_read_only = off;
	ALTER SYSTEM RESET converge.require_leader;
	ALTER DATABASE postgres RESET converge.require_leader;
	ALTER ROLE $app RESET ALL; ALTER ROLE $app IN DATABASE postgres RESET ALL") for $paris, $london;
$london->server->stop;
$paris->server->restart;
$paris->wait_for(q{SELECT leader, serves FROM converge.leadership}, 'london|f');
is(found($paris, $missing), '', 'a leader for which nobody asks is not missed');
{
	local $ENV{PGOPTIONS} = '-c converge.require_leader=on';
	$paris->server->safe_psql('postgres', 'SELECT 1');
}
isnt(found($paris, $missing), '', 'it is missed once a connection string has asked for it');

done_testing();
