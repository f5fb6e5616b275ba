# The lead is taken without the old leader, which returns, restarts, or is restored.
use strict;
use warnings;
use Asking;
use Converge;
use File::Path qw(remove_tree);
use Test::More;

my $g = Converge->new_group(names => [qw(paris london)], proxied => 1);
my ($paris, $london) = $g->nodes;
$g->migrate('CREATE TABLE job (id serial PRIMARY KEY, note text)');
my $reason = 'SELECT reason FROM converge.leadership';

my ($data, $backup) = ($paris->server->data_dir, PostgreSQL::Test::Utils::tempdir() . '/data');
$paris->server->stop;
PostgreSQL::Test::Utils::system_or_bail(qw(cp -a), $data, $backup);
$paris->start;
ok($paris->happens('SELECT converge.is_leader()', 't'), 'a leader serves again after a restart');

# --- a cut --------------------------------------------------------------------------------------
my $holder = Asking->session($paris, 'SELECT pg_advisory_lock(1)');
$g->cut('paris');
is($holder->run("INSERT INTO job (note) VALUES ('unsent')"), '', 'a leader that is cut off serves');
$london->fails_ok(
	"SELECT converge.set_leader('london')",
	'57P03',
	qr/no leader can hand over.*set_leader\('london', force => true\)/s,
	'a switchover fails without the leader, and names force');
$london->runs_ok("SELECT converge.set_leader('london', force => true)", 'force takes the lead');
is(Asking->session($london)->run("INSERT INTO job (note) VALUES ('forced')"),
	'', 'the new leader serves');

$london->server->restart;
ok( $london->happens('SELECT converge.is_leader()', 't'),
	'a leader that was alone when it stopped serves after a start');

# the report deposes it, although the appointment waits behind a locked table
my $locker = Asking->session($paris, 'SET converge.require_leader = off; BEGIN; LOCK job');
$g->heal('paris');
ok($holder->ends, 'at the first contact, the old leader ends its idle sessions');
is($paris->sql('SELECT converge.leader()'), 'london', 'it knows who leads');
is($locker->run("SELECT count(*) FROM job WHERE note = 'forced'"),
	'0', 'that has not waited for the backlog');
$locker->run('COMMIT');
$g->converged_ok('after force', 'job');
is($london->sql("SELECT string_agg(note, ',' ORDER BY note) FROM job"),
	'forced,unsent', 'the last commit of the old leader has arrived');

# --- the power returns before the line ----------------------------------------------------------
$london->sql("SELECT converge.set_leader('paris')");
$paris->wait_for('SELECT count(*) FROM converge.own_lead WHERE was_alone', '0');
$paris->server->stop('immediate');
$g->cut('paris');
$london->sql("SELECT converge.set_leader('london', force => true)");
$paris->start;
ok($paris->happens($reason, qr/has heard from no other node since it started/),
	'a leader that starts without its line does not serve');
is(Asking::serving($g->nodes), 'london', 'so only one node does');
$g->heal('paris');
$paris->wait_for('SELECT converge.leader()', 'london');

# --- a backup from the time when it led ---------------------------------------------------------
$paris->server->stop('immediate');
rename $data, "$data.lost" or die "$data: $!\n";
PostgreSQL::Test::Utils::system_or_bail(qw(cp -a), $backup, $data);
remove_tree("$data.lost");
$paris->start;
$paris->wait_for('SELECT converge.leader()', 'london');
is(Asking::serving($g->nodes), 'london', 'a restored former leader does not serve');
$g->converged_ok('after the restore', 'job');
$paris->wait_for('SELECT converge.ready()', 't');
$paris->runs_ok("SELECT converge.set_leader('paris', force => true)", 'it can lead again');
is( $paris->sql('SELECT term FROM converge.leadership'),
	$london->sql('SELECT term FROM converge.leadership'),
	'with a leader that answers, force is a switchover');
is($paris->sql("SELECT count(*) FROM converge.notes WHERE kind = 'leader'"),
	'1', 'one appointment is stored, however many there were');

done_testing();
