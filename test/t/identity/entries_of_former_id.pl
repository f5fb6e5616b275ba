# Entries that a peer has confirmed keep their numbers when their node takes a new replica id.
# The node serves them to a third one that lacks them.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], by_hand => 1);
my ($one, $two, $three) = $g->nodes;
$g->all('CREATE TABLE t (id int PRIMARY KEY)');
$g->replicate('t');
$one->sql('INSERT INTO t VALUES (1)');
$g->converged_ok('three nodes', 't');

$three->pause('a', 'b');
$one->sql("INSERT INTO t VALUES ($_)") for 2, 3;
$one->wait_for('SELECT confirmed_seq >= (SELECT max(seq) FROM converge.log) FROM converge.node');
$_->server->stop for $one, $two;
$g->{nodes}{a} = $one = $one->on_copy('a_moved', 'a');
ok($one->wait_for(q{SELECT replica_id <> 'a' FROM converge.node_info()}),
	'a node that has moved takes a new replica id');

$g->set_peers('c', 'a');
$three->resume('a');
ok( $three->happens('SELECT count(*) FROM t', '3'),
	'the third node gets the entries of the former id');
is($three->sql('SELECT count(*) FROM converge.stat_resync'),
	'0', 'the entries of the former id come without a resync');

done_testing();
