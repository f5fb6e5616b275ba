# Two shards of one node each: declaring them, routing, a direct connection, and a move.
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

done_testing();
