# A full shop of 1.0.0 becomes a branch after the upgrade, with the sales that it had not sent.
use strict;
use warnings;
use Branches;
use Release;
use Test::More;

local $Configured::RELEASE = Converge::built_release('1.0.0');
my $chain = Branches->new(
	q{CREATE TABLE sale (id serial PRIMARY KEY, shop int NOT NULL, item text);
	CREATE TABLE tally (shop int PRIMARY KEY, n converge.counter);
	INSERT INTO sale (shop, item) VALUES (7, 'old'), (7, 'void'), (8, 'of york');
	INSERT INTO tally VALUES (7, 1), (8, 1)});
my ($office, $leeds) = ($chain->node('office'), $chain->open_full_shop('leeds'));

sub sell
{
	my ($item) = @_;
	return $leeds->sql(
		"BEGIN; INSERT INTO sale (shop, item) VALUES (7, '$item');
		UPDATE tally SET n = n + 1 WHERE shop = 7; COMMIT");
}

sell('sent');
$chain->sync;

# The shop's log has entries of 1.0.0 that the office has yet to get.  The terms wait for them.
$office->pause('leeds');
sell('unsent');
$leeds->sql(q{DELETE FROM sale WHERE item = 'void'});
Release::upgrade($office, $leeds);
$office->resume('leeds');
$office->wait_for('SELECT converge.all_run(version) FROM converge.node_info()');
$office->wait_for(q{SELECT state FROM converge.stat_peers WHERE name = 'leeds'}, 'streaming');
$office->as_owner->sql(
	q{SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
	FROM unnest('{sale,tally}'::regclass[]) t});
$chain->sync;

$office->pause('leeds');
sell('last');
$office->sql(q{SELECT converge.add_branch('leeds', '{7}')});
$chain->list_shops(leeds => 'branch');
$leeds->wait_for(q{SELECT replica_id <> 'leeds' FROM converge.node_info()});
$office->resume('leeds');
$chain->await_reinitialized;
sell('new');
$chain->sync;

my $rows = q{SELECT string_agg(item, ', ' ORDER BY item) FROM sale;
	SELECT string_agg(n::text, ' ' ORDER BY shop) FROM tally};
is( $office->sql($rows),
	"last, new, of york, old, sent, unsent\n5 1",
	'the office has each sale once');
is($leeds->sql($rows), "last, new, old, sent, unsent\n5", 'and the shop has only its own');
$chain->is_well_ok('office', 'leeds');

done_testing();
