# Sessions that ask for the leader run on one node, and a switchover looks to them like a restart.
use strict;
use warnings;
use Asking;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(paris london)]);
my ($paris, $london) = $g->nodes;
$g->migrate('CREATE TABLE job (id serial PRIMARY KEY, note text)');

is($london->sql('SELECT converge.leader(), converge.is_leader()'),
	'paris|f', 'the node that has created the group leads');
is($paris->sql('SELECT * FROM converge.leadership'),
	'paris|1|00:00:00|t|t|', 'the view shows that it serves');

# --- on the other node --------------------------------------------------------------------------
my $visitor = Asking->session($london);
is($visitor->run('SHOW transaction_read_only'), 'on', 'a session elsewhere starts read-only');
is($visitor->run("SELECT converge.digest('job') IS NOT NULL, converge.peer_resume('paris')"),
	't|', 'our calls read and write there');
for my $use (
	'TABLE job',
	"SELECT nextval('job_id' || '_seq')",
	'SELECT pg_try_advisory_lock(1)',
	'LISTEN work',
	'CREATE TABLE other ()')
{
	like(
		Asking->session($london, "\\set VERBOSITY verbose\n")->run($use),
		qr/FATAL:  57P03: .*does not serve as the leader\nDETAIL:  The leader is node "paris"/,
		"it ends with $use");
}
is( Asking->session($london)
	  ->run("SET converge.require_leader = off; INSERT INTO job VALUES (0) RETURNING id"),
	'0', 'a session that turns the setting off writes there');

# --- a switchover that fails --------------------------------------------------------------------
my $holder = Asking->session($paris, 'SELECT pg_advisory_lock(1)');
$paris->sql('CREATE ROLE only_here LOGIN');
my $stranger = Asking->session($paris, undef, 'only_here');
$london->fails_ok(
	"SELECT converge.set_leader('london')",
	'55000',
	qr/cannot make node "london" the leader.*Role "only_here" .* cannot log in/s,
	'a switchover to a node that lacks the role of a session is refused');
ok($holder->lives && $stranger->lives, 'a refused switchover ends no session');
$london->sql('CREATE ROLE only_here LOGIN');

# --- a switchover -------------------------------------------------------------------------------
$holder->run("INSERT INTO job (note) SELECT 'old' FROM generate_series(1, 100)");
my $overrun = Asking->session($paris, "BEGIN; INSERT INTO job (note) VALUES ('overrun')");
my $caller = Asking->session($paris);
is($caller->run("SELECT converge.set_leader('london')"), '', 'the caller survives a switchover');
is(Asking::serving($g->nodes), 'london', 'when the call returns, only the new leader serves');
ok(!$holder->lives && !$overrun->lives, 'the idle and the open sessions of the old one have ended');
is($caller->run('SHOW transaction_read_only'), 'on', 'the caller now counts as being elsewhere');
is( $visitor->run(
		"INSERT INTO job (note) VALUES ('new') RETURNING id > (SELECT max(id) FROM job),
		 (SELECT string_agg(DISTINCT note, ',') || count(note) FROM job)"),
	't|old100',
	'a waiting session of the new leader finds all commits, and gets a later id');
$paris->runs_ok("SELECT converge.set_leader(' london ')", 'the call can be repeated');
ok($visitor->lives, 'a repeated call ends no session');

$paris->fails_ok(
	"SELECT converge.set_leader('rome')",
	'55000',
	qr/Node "rome" is not a member/,
	'an unknown node cannot lead');
$paris->as_owner->fails_ok(
	"SELECT converge.set_leader('paris')",
	'42501',
	qr/permission denied/,
	'an ordinary role cannot move the lead');

done_testing();
