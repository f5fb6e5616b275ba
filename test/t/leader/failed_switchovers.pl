# A switchover that fails names its cause, and the sessions go on.  Calls may cross.
use strict;
use warnings;
use Asking;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(paris london)], proxied => 1);
my ($paris, $london) = $g->nodes;
$g->migrate('CREATE TABLE job (id serial PRIMARY KEY, note text)');
my $call = "SELECT converge.set_leader('london')";
my $holder = Asking->session($paris, 'SELECT pg_advisory_lock(1)');

sub refused_ok
{
	my ($cause, $when) = @_;
	$paris->fails_ok($call, '55000', $cause, "a switchover is refused $when");
	return is($holder->run('SELECT converge.is_leader(), count(*) >= 0 FROM job'),
		't|t', "a session goes on $when");
}

$g->cut('london');
refused_ok(qr/asked it in vain/, 'if the successor does not answer');
$g->heal('london');
$g->sync;

$london->set('default_transaction_read_only', 'on');
refused_ok(qr/default_transaction_read_only/, 'if it is read-only');
$london->sql('BEGIN READ WRITE; ALTER DATABASE postgres RESET default_transaction_read_only; END');

my $default = "ALTER ROLE $Converge::owner SET converge.require_leader = on";
$paris->sql($default);
my $app = Asking->unasked($paris, $Converge::owner);
refused_ok(qr/has converge.require_leader on at the leader, but not on node "london"/,
	'if a role would not ask there');
$london->sql($default);

# --- while the sessions are held back -----------------------------------------------------------
$holder->run("INSERT INTO job (note) VALUES ('first')");
$g->sync;
my $locker = Asking->unasked($london);
$locker->run('BEGIN; LOCK job');
my $overrun = Asking->session($paris, 'BEGIN; TABLE job');
my $caller = Asking->unasked($paris);

# the sequence cannot be moved while it is being altered
$locker->run('SET LOCAL converge.replicate_ddl = off; ALTER SEQUENCE job_id_seq CACHE 1');
$holder->run("SELECT nextval('job_id_seq')");
like($caller->run($call), qr/cannot make node "london" the leader/, 'the last step can fail too');
ok(!$overrun->lives, 'a transaction that has overrun is ended');
ok($holder->lives && $app->lives, 'the other sessions are not');
$locker->run('ROLLBACK');
is($app->run("INSERT INTO job (note) VALUES ('after')"), '', 'they write again');

# --- a canceled call ----------------------------------------------------------------------------
$g->sync;
$locker->run('BEGIN; LOCK job');
$holder->run("INSERT INTO job (note) VALUES ('stuck')");
like(
	$caller->run("SET statement_timeout = '1s'; $call"),
	qr/canceling statement due to statement timeout/,
	'a call that waits for the successor can be canceled');
$caller->run('RESET statement_timeout');
is($holder->run("INSERT INTO job (note) VALUES ('goes on')"), '', 'the leader goes on');

# --- a snapshot from before the switchover ------------------------------------------------------
my $early = Asking->session($london, 'BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1');
$locker->run('ROLLBACK');
$london->wait_for('SELECT converge.ready()', 't');
$paris->sql($call);
like($early->run('TABLE job'), qr/FATAL/, 'a snapshot that lacks the last commits is not served');

# --- calls that cross ---------------------------------------------------------------------------
my @callers = map { Asking->unasked($_) } $paris, $london, $paris, $london;
for my $round (1 .. 5)
{
	$callers[$_]->start("SELECT converge.set_leader('" . ($_ < 2 ? 'paris' : 'london') . "')")
	  for 0 .. 3;
	is(join('', map { $_->answer } @callers), '', "calls that cross all succeed, round $round");
	like(Asking::serving($g->nodes), qr/^\w+$/, "one node serves after round $round");
}

done_testing();
