# What branches cost an office: no entries while all are idle, no scans at a shop's wish, and no
# long waits for a shop that keeps its locks.
use strict;
use warnings;
use Branches;
use Hostile;
use IO::Socket::INET;
use IO::Socket::UNIX;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id int, shop int, PRIMARY KEY (id, shop));
	CREATE TABLE payroll (id int PRIMARY KEY); INSERT INTO payroll VALUES (1);
	SELECT converge.set_branch_access('sale', read => 'own', write => 'own', by => 'shop')});
my $office = $chain->node('office');
my $leeds = $chain->open_branch(leeds => 7);

# Each of these tombstones goes with another step of the stable clock.
sub step_stable_clock
{
	$office->sql('INSERT INTO sale VALUES (1, 8); DELETE FROM sale');
	$office->wait_for('SELECT count(*) FROM converge.tombstones', '0');
	return;
}
step_stable_clock();
my $last_entry = q{SELECT max(seq) FROM converge.log};
my $before = $office->sql($last_entry);
step_stable_clock() for 1 .. 2;
is($office->sql($last_entry), $before + 4, 'the steps of the stable clock are not logged');

# Makes a call as the shop, but sends no Sync, so that its transaction stays open.
sub stall
{
	my ($call) = @_;
	my ($host, $port) = ($office->server->host, $office->server->port);
	my $socket =
	  $host =~ m{^/}
	  ? IO::Socket::UNIX->new(Peer => "$host/.s.PGSQL.$port")
	  : IO::Socket::INET->new("$host:$port");
	my @messages = (
		[ '', pack('N', 196_608) . "user\0leeds\0database\0" . $office->dbname . "\0\0" ],
		[ 'P', "\0SELECT converge.$call\0\0\0" ],
		[ 'B', "\0" x 8 ],
		[ 'E', "\0" x 5 ],
		[ 'H', '' ]);
	syswrite $socket, $_->[0] . pack('N', 4 + length $_->[1]) . $_->[1] for @messages;
	my $answer = '';
	while ($answer !~ /SELECT \d+\0\z/)
	{
		sysread($socket, $answer, 65_536, length $answer) or BAIL_OUT("no answer: $answer");
	}
	return $socket;
}

my $table = unpack 'H*', "\1T" . Hostile::slice('public') . Hostile::slice('payroll') . "\0";
my $stalled = stall("digests('\\x$table')");
step_stable_clock() for 1 .. 2;
is($office->sql(q{SELECT count(*) FROM pg_locks WHERE relation = 'payroll'::regclass}),
	'1', 'a slow call may keep a lock that nobody wants');
$office->as_owner->runs_ok(q{SET lock_timeout = '20s'; ALTER TABLE payroll ADD pay int},
	'but it gives way to a migration');

$stalled = stall(q{own_schema('{}')});
$chain->login('leeds')->runs_ok(q{SELECT converge.own_schema('{}')}, 'a second dump runs');
is( $office->sql(
		q{SELECT count(*) FROM pg_stat_activity WHERE query ~ '^SELECT converge.own_sch'
	AND xact_start IS NOT NULL}),
	'0',
	'only when the first has ended');

my $shares = $office->sql(
	q{SELECT format('"number": %s, "total": %s', id_share, id_shares)
	FROM converge.nodes WHERE node_name = 'leeds'});
$stalled = stall(qq{membership('{"action": "reserve", "name": "leeds", $shares, "stamp": 1}')});
my $york = $chain->open_branch(york => 8);
is($york->sql('SELECT converge.ready()'), 't', 'a stalled reservation stops no other join');

# The shop tampers with its terms, so that it can write what it likes.
$leeds->set('converge.tombstone_retention', -1);
$leeds->sql(
	q{SET converge.always_capture = off; SET session_replication_role = replica;
	DELETE FROM converge.branch_values WHERE node_name = 'leeds'});
my $session = $office->server->background_psql($office->dbname);
$session->query_safe(q{SET converge.replicate_ddl = off; BEGIN; LOCK payroll});
$leeds->sql(
	q{INSERT INTO converge.notes
	VALUES ('leeds:1', 'partition_removed', '{"schema": "public", "table": "payroll"}')});
ok( $office->happens(q{SELECT count(*) FROM converge.notes WHERE id = 'leeds:1'}, '1'),
	'a note about a table that it may not write does not touch that table');
$session->quit;

done_testing();
