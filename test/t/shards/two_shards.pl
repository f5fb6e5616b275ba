# Two shards of one node each: declaring them, routing, a direct connection, moves, and removal.
use strict;
use warnings;
use Converge;
use Shards;
use Test::More;

my $shards = Shards->new([ east => 'paris' ], [ west => 'boston' ]);
my ($paris, $boston) = $shards->nodes;
$shards->migrate('CREATE TABLE customer (id int PRIMARY KEY, name text)');
$shards->declare(customer => 'id');

$boston->as_owner->sql(q{INSERT INTO router.customer VALUES (1, 'Ann'), (2, 'Bob')});
is($paris->sql('SELECT count(*) FROM customer'), 2, 'the first shard begins with all rows');

is($paris->sql(q{SELECT converge.move_buckets(ARRAY[converge.bucket_of(1)], 'west')}),
	1, 'a bucket is moved');
is(join(' ', map { $_->sql('SELECT name FROM customer') } $paris, $boston),
	'Bob Ann', 'each row is in one shard after a move');
is( $paris->as_owner->sql(
		q{UPDATE router.customer SET name = 'Anna' WHERE id = 1;
		SELECT string_agg(name, ' ' ORDER BY id) FROM router.customer}),
	'Anna Bob',
	'the router follows a move');
$paris->fails_ok(
	'SELECT converge.lock_shard_key(1)',
	'40001',
	qr/belongs to shard "west"/,
	'a direct connection notices a move');
is( $paris->sql(
		q{SELECT converge.shard_of(1), shard_key, converge.is_shard_host()
		FROM converge.sharded_tables}),
	'west|id|t',
	'a node says where a key is, and that it is the host of its shard');
is($paris->sql('SELECT converge.finish_move(); SELECT converge.reconcile_shards()'),
	"t\n0", 'a complete move leaves nothing to finish or to reconcile');

cmp_ok($paris->sql('SELECT converge.rebalance_shards()'), '>', 100, 'the buckets are spread');
$paris->sql(q{SELECT converge.remove_shard('west')});
is($paris->sql('SELECT name, (SELECT count(*) FROM customer) FROM converge.shards'),
	'east|2', 'a shard that is removed leaves its rows to the other');
$paris->sql(q{SELECT converge.unshard_table('customer')});
is($paris->sql('SELECT count(*) FROM converge.sharded_tables'), 0, 'a table is no longer sharded');

done_testing();
