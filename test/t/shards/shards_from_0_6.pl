# Shards of 0.6.0 are stopped and upgraded.  Their rows, routers and moves work afterwards.
use strict;
use warnings;
use Converge;
use Release;
use Shards;
use Test::More;

local $Shards::release = Converge::built_release('0.6.0');
my $shards = Shards->new([ east => 'paris' ], [ west => qw(boston denver) ]);
my ($paris, undef, $denver) = $shards->nodes;
$shards->migrate(<<'SQL');
CREATE TABLE sale (id bigserial PRIMARY KEY, zone text, state text DEFAULT 'new');
CREATE FUNCTION note_zone() RETURNS trigger LANGUAGE plpgsql
	AS $$ BEGIN NEW.zone := current_setting('TimeZone'); RETURN NEW; END $$;
CREATE TRIGGER note_zone BEFORE INSERT ON sale FOR EACH ROW EXECUTE FUNCTION note_zone();
SQL
$shards->declare(sale => 'id');
$paris->sql('SELECT converge.rebalance_shards()');

my ($rows, $moves) = (0, 0);

sub works_ok
{
	my ($stage) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	for my $node ($paris, $denver)
	{
		$node->as_owner->sql(
			'INSERT INTO router.sale (zone) SELECT NULL FROM generate_series(1, 9)');
		$rows += 9;
		my $target = $moves++ % 2 ? 'east' : 'west';
		$node->sql("SELECT converge.move_buckets(ARRAY(SELECT generate_series(0, 99)), '$target')");
	}
	return is($paris->sql('SELECT count(*) FROM router.sale'), $rows, "shards work with $stage");
}

works_ok('0.6.0');
$shards->wait_converged;
Release::upgrade($shards->nodes);
for my $node ($shards->nodes)
{
	$node->wait_for('SELECT count(*) FROM converge_internal.router_server_changes()', '0');
	$node->wait_for('SELECT count(*) FROM converge_internal.outdated_routers()', '0');
}
$denver->wait_for('SELECT NOT converge.is_shard_host()');
works_ok('all nodes updated');
is($paris->sql(q{SELECT count(*) FROM converge.diagnostics WHERE code ~ 'shard|bucket|router'}),
	0, 'check() has no complaint about the shards');
is( $denver->as_owner->sql(
		q{SET TimeZone = 'Asia/Tokyo'; WITH s AS (INSERT INTO router.sale (zone)
			SELECT NULL FROM generate_series(1, 20) RETURNING zone) SELECT DISTINCT zone FROM s}),
	'Asia/Tokyo',
	'routers of 0.6.0 have been completed by themselves');

done_testing();
