# With failover, the voters move the lead when its node is dead or cut off, and never to two nodes.
use strict;
use warnings;
use Asking;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(paris london tokyo)], proxied => 1);
my ($paris, $london, $tokyo) = $g->nodes;
$g->migrate('CREATE TABLE job (id serial PRIMARY KEY, note text)');
my $failover = 'SELECT failover FROM converge.leadership';
my $keepers = "SELECT count(*) FROM pg_stat_activity WHERE backend_type ~ 'lease keeper'";

sub await_leader
{
	my @nodes = @_;
	my $name;
	Converge::wait_until('a node serves', sub { $name = Asking::serving(@nodes) });
	return $name;
}

# --- turning it on ------------------------------------------------------------------------------
my $on = "SELECT converge.set_leader('paris', failover => '5s')";
$paris->fails_ok($on, '55000', qr/at least three voters/, 'failover needs voters');
$paris->fails_ok(
	"SELECT converge.set_leader('paris', failover => '10ms')",
	'22023',
	qr/between one second and one hour/,
	'a lease that is too short is refused');
$paris->sql("SELECT converge.set_voters('{paris,london,tokyo}')");
$g->cut('tokyo');
$paris->fails_ok($on, '55000', qr/Voter "tokyo" does not answer/, 'it needs all voters');
$g->heal('tokyo');
my $holder = Asking->session($paris, 'SELECT pg_advisory_lock(1)');
$london->sql($on);
is($london->sql($failover), '00:00:05', 'failover is on');
ok($holder->lives, 'turning it on ends no session');
is($london->sql('SELECT count(*) FROM converge.leases()'), '0', 'the lease is not listed');
$london->fails_ok("SELECT converge.revoke_lease(E'\\001leader')",
	'22023', qr/reserved/, 'no call can name it');

# --- the leader is cut off ----------------------------------------------------------------------
$g->cut('paris', 'london');
$london->fails_ok(
	"SELECT converge.set_leader('london', force => true)",
	'55006',
	qr/"paris" still renews its lease/,
	'force fails while the leader reaches the voters');
$holder->run("INSERT INTO job (note) VALUES ('for tokyo')");
$tokyo->wait_for('SELECT count(*) FROM job', '1');
$g->cut('paris');
$holder->run("INSERT INTO job (note) VALUES ('unsent')");
my $second = await_leader($london, $tokyo);
is(Asking::serving($g->nodes), $second,
	'one other node takes over, and the old leader has stopped');
ok($holder->ends, 'it has ended its sessions without hearing of that');
is( Asking->session($g->node($second))->run('SELECT note FROM job'),
	'for tokyo',
	'the new leader has what any reachable member had');
$g->heal('paris');
$g->converged_ok('after a failover', 'job');
is($tokyo->sql('SELECT count(*) FROM job'), '2', 'the last commit of the old leader arrives');
is(Asking::serving($g->nodes), $second, 'the lead does not move back');

# --- a switchover, and a dead leader ------------------------------------------------------------
$paris->wait_for('SELECT converge.ready()', 't');
$paris->sql("SELECT converge.set_leader('paris')");
is(Asking::serving($g->nodes) . $paris->sql($failover),
	'paris00:00:05', 'a switchover keeps failover');
$paris->server->stop('immediate');
my $third = await_leader($london, $tokyo);
$paris->start;
ok($paris->happens('SELECT converge.leader()', $third), 'a dead leader is replaced, and learns so');

# --- turning it off -----------------------------------------------------------------------------
$paris->wait_for('SELECT converge.ready()', 't');
$holder = Asking->session($g->node($third));
$paris->sql("SELECT converge.set_leader('$third', failover => '0')");
ok($_->happens($keepers, '0'), 'without failover, no keeper runs on ' . $_->name) for $g->nodes;
ok($holder->lives, 'turning it off ends no session');

# --- force without a majority -------------------------------------------------------------------
$paris->sql($on);
$london->wait_for($failover, '00:00:05');
$_->server->stop('immediate') for $paris, $tokyo;
my (undef, undef, $said) = $london->try("SELECT converge.set_leader('london', force => true)");
like($said, qr/NOTICE:  turning failover off/, 'without a majority, force says that failover ends');
is(Asking::serving($london) . $london->sql($failover), 'london00:00:00', 'the last node serves');
$_->start for $paris, $tokyo;
$_->wait_for('SELECT converge.leader()', 'london') for $paris, $tokyo;
is(Asking::serving($g->nodes), 'london', 'it stays the leader when the others return');

done_testing();
