# With converge.fanout a node keeps links with only a few of its peers.  All else works as in a full
# mesh, a peer without a link is no alarm, and a link that fails is replaced.
use strict;
use warnings;
use Group;
use List::Util qw(max sum);
use Test::More;

my @names = map { "n$_" } 1 .. 7;
my $g = Group->new(roles => 'CREATE ROLE shop LOGIN', conf => "max_worker_processes = 80\n");
$g->database($_, 'OWNER shop') for @names;
my $first = $g->node('n1');
$first->sql(
	'SET ROLE shop; CREATE TABLE t (id serial PRIMARY KEY, v text);
	CREATE TABLE total (id int PRIMARY KEY, n int); INSERT INTO total VALUES (1, 0)');
$g->create('n1', 'ddl => true');
$first->sql("SELECT converge.set_strategy('total', 'n', 'counter')");
is($first->sql('SHOW converge.fanout'), '-1', 'a new group takes a fan-out when it is large');
$first->set('converge.fanout', 2);
my @warned = grep { $g->join($_, 'n1', 'ddl => true') =~ /WARNING/ } @names[ 1 .. $#names ];
is("@warned", '', 'nodes join without a warning');
is($g->node('n7')->sql('SHOW converge.fanout'), '2', 'a node that joins copies the fan-out');

# The peers with which a node has a link, or with which it has none.
sub peers
{
	my ($node, $state) = @_;
	return split /\n/,
	  $node->sql("SELECT name FROM converge.stat_peers WHERE state = '$state' ORDER BY 1");
}

sub has_few_links
{
	my @counts = map { scalar(my @linked = peers($_, 'streaming')) } $g->nodes;
	return sum(@counts) <= 3 * @counts && !grep { $_ < 2 } @counts;
}
ok(Converge::wait_until('links are few', \&has_few_links),
	'each node has two links, or a few more');

my ($here) = grep { peers($_, 'unlinked') } $g->nodes;
my $far = $g->node((peers($here, 'unlinked'))[0]);
my $alarms = "SELECT string_agg(subject || ': ' || finding, E'\n') FROM converge.check()
	WHERE level <> 'ok' AND subject NOT LIKE 'setting %'";
ok($here->wait_for($alarms, ''), 'a peer without a link is no alarm');
is($here->sql('SELECT converge.ready(), bool_and(available) FROM converge.hints'),
	't|t', 'all members count as available');
my $drawn = () = $here->sql('SELECT converge.report()') =~ /<path class="link/g;
ok($drawn >= @names - 1 && $drawn < @names * (@names - 1) / 2,
	'report() draws the links that exist')
  or diag "it has drawn $drawn";

# --- what needs all nodes ----------------------------------------------------------------------
my (undef, undef, $warning) =
  $here->try("SET converge.write_consistency = 'all'; INSERT INTO t (v) VALUES ('all')");
is( $warning . join('', map { $_->sql('SELECT count(*) FROM t') } $g->nodes),
	'1' x @names,
	'a commit at level all is on every node');
$far->sql("UPDATE t SET v = 'read'");
is($here->sql("SET converge.read_consistency = 'all'; SELECT v FROM t"),
	'read', 'a read at level all sees the commit of a peer without a link');
$far->sql("UPDATE t SET v = 'synced'");
is($here->sql("SELECT converge.wait_for_sync('100s'); SELECT v FROM t"),
	"t\nsynced", 'wait_for_sync() waits for a peer without a link');
(undef, undef, $warning) = $here->try('SET ROLE shop; ALTER TABLE t ADD w int');
is($warning, '', 'a migration reaches all nodes without a warning');
$here->fails_ok(
	"SELECT converge.forget_peer('" . $far->name . "')",
	'55006',
	qr/is connected/,
	'a peer without a link is not taken for lost');
$here->sql("SELECT converge.set_voters('{" . join(',', @names) . "}')");
is( $here->sql("SELECT converge.lease('job', '1 min')")
	  . $far->sql("SELECT converge.lease('job', '1 min')"),
	'tf',
	'all nodes vote on a lease');
$here->sql("SELECT converge.set_voters('{" . $here->name . "}')");
is($here->sql("SELECT converge.resync('" . $far->name . "')"), 't', 'a resync opens a link');

# --- an acknowledgment is passed on -------------------------------------------------------------
$_->pause($g->linked($_)) for $here, $far;
$_->sql("UPDATE t SET v = '" . $_->name . "'") for $here, $far;
$_->resume($g->linked($_)) for $here, $far;
$g->converged_ok('two nodes write the same column', 't');
ok(Converge::wait_until('links are few', \&has_few_links), 'links are few again after the pauses');
($here) = grep { peers($_, 'unlinked') } $g->nodes;
$far = $g->node((peers($here, 'unlinked'))[0]);
my $open_losses = 'SELECT count(*) FROM converge.losses WHERE NOT acknowledged';
is($far->sql($open_losses), 1, 'a node reports the loss');
$here->sql('SELECT FROM converge.acknowledge()');
ok( Converge::wait_until(
		'the loss is acknowledged',
		sub {
			$_->sql('SELECT FROM converge.check()') for $g->nodes;
			return $far->sql($open_losses) == 0;
		}),
	'an acknowledgment reaches a peer without a link');

# --- a row comes over one link -----------------------------------------------------------------
my $received = 'SELECT sum(bytes) FROM converge.stat_traffic';
my $size = 400_000;
my @before = map { $_->sql($received) } $g->nodes;
$here->sql(
	"INSERT INTO t (v) SELECT string_agg(md5(i::text), '') FROM generate_series(1, $size / 16) i");
$g->converged_ok('a large row reaches all nodes', 't');
my @after = map { $_->sql($received) } $g->nodes;
cmp_ok((sum(@after) - sum(@before)) / (@names - 1) / $size,
	'<', 1.7, 'most nodes get it over only one of their links');

# --- links that fail ---------------------------------------------------------------------------
ok(Converge::wait_until('links are few', \&has_few_links), 'the link of the resync ends');
my @dead = (peers($here, 'streaming'))[ 0, 1 ];
$g->take_down($_), $g->count_out($_) for @dead;
$_->sql('UPDATE total SET n = n + 1') for $g->nodes;
$g->converged_ok('a node whose peers are down takes others', 'total');
ok( $here->wait_for(
		"SELECT count(*) > 0 FROM converge.check() WHERE finding ~ '$dead[0]' AND level <> 'ok'"),
	'a node that is down is an alarm');
$g->bring_up($_), $g->count_in($_) for @dead;
$g->node($_)->sql('UPDATE total SET n = n + 1') for @dead;
ok($_->wait_for('SELECT n FROM total', scalar @names), 'the counter is exact on ' . $_->name)
  for $g->nodes;
ok($here->wait_for($alarms, ''), 'the alarm ends when the nodes are back');

$far->sql('SELECT converge.leave_group()');
$g->count_out($far->name);
$here->sql('DELETE FROM t');
ok( $_->wait_for(
		'SELECT (SELECT count(*) FROM t), (SELECT count(*) FROM converge.tombstones)', '0|0'),
	'after a node has left, tombstones are removed on ' . $_->name) for $g->nodes;

$here->set('converge.fanout', 0);
ok( $here->wait_for(
		"SELECT count(*) FROM converge.stat_peers WHERE state = 'streaming'",
		@names - 2),
	'without a fan-out, a node links with all');

done_testing();
