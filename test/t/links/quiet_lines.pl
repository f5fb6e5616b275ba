# An idle link carries little more than signs of life, and converge.stat_traffic counts them.  Nodes
# still know how stale the data of those is that they are not linked with.
use strict;
use warnings;
use Converge;
use Test::More;

my @shops = qw(s1 s2 s3 s4 s5);
my $g = Converge->new_group(
	names => [ 'hub', @shops ],
	one_server => 1,
	conf => "max_worker_processes = 64\nmax_connections = 100\n",
	topology => { hub => \@shops, map { $_ => ['hub'] } @shops });
my ($hub, $shop, $other) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY, v text)');
$g->replicate('t');
my $id = 0;
$_->sql('INSERT INTO t VALUES (' . ++$id . ')') for $g->nodes;
$g->converged_ok('every node has written', 't');

my $heartbeats = "extract(epoch FROM clock_timestamp())
	/ extract(epoch FROM current_setting('converge.heartbeat_interval')::interval)";

# The bytes that a node has received from a peer and sent to it, and the heartbeats so far.
sub traffic
{
	my ($node, $peer) = @_;
	return split /\|/,
	  $node->sql(
		"SELECT bytes, sent_bytes, $heartbeats FROM converge.stat_traffic WHERE peer = '$peer'");
}

# The bytes of a heartbeat in both directions, over ten of them.
sub bytes_of_heartbeat
{
	my @before = traffic($shop, 'hub');
	$shop->wait_for("SELECT $heartbeats > $before[2] + 10");
	my @after = traffic($shop, 'hub');
	return ($after[0] - $before[0] + $after[1] - $before[1]) / ($after[2] - $before[2]);
}

# The lines calm down a few seconds after the last wait.  One of three tries misses the peers'
# exchange of facts.
my ($bytes) = sort { $a <=> $b } map { bytes_of_heartbeat() } 1 .. 3;
cmp_ok($bytes, '<', 450, 'two idle connections take a few hundred bytes in a heartbeat');
cmp_ok($bytes, '>', 100, 'stat_traffic counts heartbeats');

my ($received, $sent) = traffic($shop, 'hub');
ok( $hub->wait_for(
		"SELECT sent_bytes >= $received * 0.9 AND bytes >= $sent * 0.9
		FROM converge.stat_traffic WHERE peer = 's1'"),
	'the peer counts the same bytes');

ok( $shop->wait_for('SELECT count(*) FROM converge.staleness() WHERE seconds < 2', '5'),
	'a shop knows that its data of all others is fresh, without asking them');
$hub->pause('s2');
$other->sql("INSERT INTO t VALUES (100)");
ok($shop->wait_for("SELECT seconds > 3 FROM converge.staleness() WHERE node = 's2'"),
	'signs of life do not make data fresh that has not arrived');
$hub->resume('s2');
$g->converged_ok('the change arrives after the pause', 't');

$shop->sql('DELETE FROM t');
ok( $_->wait_for(
		'SELECT (SELECT count(*) FROM t), (SELECT count(*) FROM converge.tombstones)', '0|0'),
	'tombstones are removed on ' . $_->name) for $hub, $other;

done_testing();
