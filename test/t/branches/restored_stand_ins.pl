# What a restored office has put back neither counts twice, nor outlives an erasure.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE stock (shop int, id int, n int, PRIMARY KEY (shop, id));
	CREATE TABLE client (shop int, id int, name text, PRIMARY KEY (shop, id));
	CREATE TABLE archive (id int PRIMARY KEY);
	SELECT converge.set_branch_access('stock', 'all', 'own', 'shop');
	SELECT converge.set_branch_access('client', 'own', 'own', 'shop')});
my $office = $chain->node('office');
my $app = $office->as_owner;
my $leeds = $chain->open_branch(leeds => 7);
$_->set('converge.tombstone_retention', '1h') for $office, $leeds;
$leeds->sql(
	q{INSERT INTO stock SELECT 7, i, i FROM generate_series(1, 3) i;
	INSERT INTO client SELECT 7, i, CASE WHEN i IN (3, 6) THEN 'kept' ELSE 'secret' END
	FROM generate_series(1, 6) i});
$chain->sync;

my $archival = 'WITH gone AS (DELETE FROM client WHERE id IN (%s) RETURNING id)
	INSERT INTO archive TABLE gone';

sub erase
{
	my ($shop, $id) = @_;
	$app->sql(qq{SELECT converge.erase('client', '{"shop": $shop, "id": $id}')});
	return;
}

sub clients
{
	my ($node) = @_;
	return $node->sql(q{SELECT string_agg(id::text, ' ' ORDER BY id) FROM client});
}

sub run_choices
{
	my ($table) = @_;
	$app->sql(
		$leeds->as_owner->sql(
			"SELECT string_agg(command, ' ') FROM converge.choices('$table')
			WHERE choice = 'office'"
		));
	$chain->sync;
	return;
}

# --- the shop is not named, and has both halves of the moves, and the erasures ---
$chain->back_up('office');
$app->sql($_)
  for 'UPDATE stock SET shop = 0, n = 10 WHERE id = 1',
  'UPDATE stock SET shop = 0, id = 20 WHERE id = 2', sprintf($archival, 1),
  'UPDATE client SET shop = 0 WHERE id = 2; DELETE FROM client WHERE id = 2';
erase(7, 1);
erase(0, 2);
$chain->sync;
$chain->restore('office');
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
is($office->sql('TABLE stock ORDER BY id'), "7|1|1\n7|2|2\n7|3|3", 'the moved rows stand in');

for my $round (1, 2)
{
	run_choices('stock');
	is($office->sql('TABLE stock ORDER BY id'),
		"0|1|10\n7|3|3\n0|20|2", "run $round of the shop's choices completes the moves");
}
like($chain->await_finding(office => 'branch_has_losses'), qr/./, 'the office hears of losses');
run_choices('client');
is(clients($_), '3 4 5 6', "the shop's choices erase the rows again on " . $_->name)
  for $office, $leeds;
is($leeds->sql(q{SELECT count(*) FROM converge.losses WHERE "table" = 'client'::regclass}),
	0, 'and their keys from its records');

# --- only a full shop has the erasures, and returns late ---
my $depot = $chain->open_full_shop('depot');
$depot->set('converge.tombstone_retention', '1h');
$chain->sync;
$chain->back_up('office');
$app->sql($_) for sprintf($archival, '4, 6'), 'UPDATE client SET shop = 0 WHERE id = 5';
$chain->sync;
$leeds->server->stop;
$app->sql('DELETE FROM client WHERE id = 5');
erase(7, 4);
erase(0, 5);
$chain->sync;
$depot->server->stop;
$chain->restore('office');
$leeds->server->start;
$office->sql(q{SELECT converge.recover_from('leeds')});
$office->wait_for(q{SELECT state = 'active' FROM converge.branches});
is(clients($office), '3 4 5 6', 'nobody knows of the erasures yet');
$depot->start;
ok($_->happens(q{SELECT string_agg(id::text, ' ' ORDER BY id) FROM client}, '3 6'),
	'the erased stand-ins go again on ' . $_->name)
  for $office, $leeds, $depot;
$chain->sync;
is( $_->sql(
		q{SELECT (SELECT count(*) FROM converge.losses l WHERE l::text ~ 'secret'),
		(SELECT count(*) FROM converge.tombstones t WHERE t::text ~ encode('secret', 'hex'))}),
	'0|0',
	'no record or tombstone has their values on ' . $_->name) for $office, $leeds, $depot;
$chain->is_well_ok(qw(office leeds depot));

done_testing();
