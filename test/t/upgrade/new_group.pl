# A group that has only ever run this release uses no rule of an earlier one, whoever has yet to
# join.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($first, $second) = $g->nodes;
$g->migrate(
	'CREATE TABLE cart (id int PRIMARY KEY, items converge.merged_list, note converge.merged_text)'
);
for my $node ($g->nodes)
{
	$node->sql(
		q{CREATE ROLE courier LOGIN; SELECT converge.grant_peer('courier');
		SELECT converge.add_peer('shop', 'inbound user=courier')});
	$node->wait_for(q{SELECT count(*) FROM converge.stat_peers WHERE name = 'shop'}, '1');
	is($node->sql('SELECT converge.all_run(version) FROM converge.node_info()'),
		't', 'a peer that has never joined holds no release back on ' . $node->name);
}

$_->pause($_ == $first ? 'b' : 'a') for $g->nodes;
$first->sql(q{INSERT INTO cart VALUES (1, '{milk}', 'ring twice')});
$second->sql(q{INSERT INTO cart VALUES (1, '{eggs}', '')});
$_->resume($_ == $first ? 'b' : 'a') for $g->nodes;
ok( $_->happens(
		'SELECT ARRAY(SELECT unnest(items) ORDER BY 1), note FROM cart',
		'{eggs,milk}|ring twice'),
	'two inserts of a key merge by the present rules on ' . $_->name) for $g->nodes;

is($first->sql(q{SELECT converge_internal.all_have('witnesses')}),
	't', 'the SQL objects of the floor may ask for a capability that is no longer listed');
$first->fails_ok(
	q{SELECT converge_internal.check_version('east', '1.0.0')},
	'0A000',
	qr/node "east" runs pg_converge 1.0.0, but this node needs/,
	'a link to a shard of an older release is refused');

done_testing();
