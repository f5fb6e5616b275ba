# converge.nodes names the present voters on every node, and a node that has left says so.
use strict;
use warnings;
use Group;
use Test::More;

my $g = Group->new;
my ($one, $two, $three) = map { $g->database($_) } qw(a b c);
$g->create('a');
$g->join($_, 'a') for qw(b c);

# check() has the nodes exchange what they know at once.
sub voters_ok
{
	my ($voters, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my $query = q{SELECT FROM converge.sync_verdict('100 ms');
		SELECT 'voters: ' || concat(string_agg(node_name, ' ')) FROM converge.nodes WHERE voter};
	ok($_->wait_for($query, qr/^voters: $voters$/m), "$what, says " . $_->name) for $g->nodes;
	return;
}

$_->wait_for('SELECT count(*) = 3 AND converge.all_run(min(version)) FROM converge.nodes')
  for $g->nodes;
$one->sql("SELECT converge.set_voters('{a,b,c}')");
voters_ok('a b c', 'all nodes are voters');
$g->take_down('c');
$one->sql("SELECT converge.set_voters('{a}')");
$g->bring_up('c');
voters_ok('a', 'a voter was down when it was voted out');
$one->sql("SELECT converge.set_voters('{b}')");
voters_ok('b', 'the voters change without a node that is no voter');
$_->sql('DELETE FROM converge.votes') for $g->nodes;
voters_ok('', 'the votes are emptied');

$three->sql('SELECT converge.leave_group()');
is($three->sql('SELECT code, level, subject FROM converge.diagnostics LIMIT 1'),
	'node_left|fail|sync', 'the headline says that the node has left');
is( $three->sql(
		q{SELECT count(*) FROM converge.diagnostics WHERE code = 'node_left' OR finding ~ 'in sync'}
	),
	'1',
	'check() says once that the node has left, and does not contradict it');
is($three->sql('SELECT status FROM converge.sync_status()'),
	'partitioned', 'sync_status() of a node that has left is partitioned');
like(
	$three->sql('SELECT converge.report()'),
	qr/<h1 class="fail">node &#34;c&#34; has left/,
	'the report says that the node has left');

done_testing();
