# The office knows what its branches have lost, although nobody runs check() in a shop.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE stock (shop int, item int, qty converge.counter, tags converge.merged_set,
		hits converge.pncounter, note text, PRIMARY KEY (shop, item));
	CREATE TABLE memo (id int PRIMARY KEY);
	INSERT INTO stock SELECT 7, i, 100, '{}' FROM generate_series(1, 7) i;
	SELECT converge.set_branch_access('stock', 'own', 'own', 'shop');
	SELECT converge.set_branch_access('memo', 'all', 'all')});
my $office = $chain->node('office');
my ($leeds, $york) = ($chain->open_branch(leeds => 7), $chain->open_branch(york => 8));
my $finding = q{SELECT string_agg(subject || ': ' || finding, '; ') FROM converge.check()
	WHERE finding ~ 'on record there'};
my $open = q{SELECT string_agg(concat_ws(' ', key ->> 'item', kind, column_name), ', ' ORDER BY key)
	FROM converge.losses WHERE NOT acknowledged};

# The office writes and then the shop, and only then do they hear of each other.
sub apart
{
	my ($at_office, $at_shop) = @_;
	$chain->sync;
	$leeds->pause('office');
	$office->sql($at_office);
	$leeds->sql($at_shop);
	$leeds->resume('office');
	return;
}

# --- a reload at the office ---------------------------------------------------------------------
is($office->sql($finding), '', 'there is no finding without a loss');
apart(
	q{DELETE FROM stock WHERE item <= 5;
	INSERT INTO stock SELECT 7, i, 100 - (i = 5)::int * 3, '{}' FROM generate_series(1, 5) i;
	UPDATE stock SET shop = 9 WHERE item = 6; UPDATE stock SET shop = 7 WHERE item = 6;
	UPDATE stock SET qty = 100 + 20 WHERE item = 7},
	q{UPDATE stock SET qty = qty - 3 WHERE item IN (1, 5, 6, 7);
	UPDATE stock SET tags = tags || '{red}' WHERE item = 2;
	UPDATE stock SET hits = COALESCE(hits, '0') + 1 WHERE item = 3;
	UPDATE stock SET note = 'torn' WHERE item = 4});
$chain->sync;
is( $office->sql($open),
	'1 deleted, 2 deleted, 3 deleted, 4 overwritten note, 6 deleted',
	'a write that a reload or a move has canceled is a loss, unless the new row has its value');
is( $office->sql(
		q{SELECT lost -> 'qty', kept -> 'qty', lost_by FROM converge.losses
		WHERE key -> 'item' = '1'}
	),
	'97|100|leeds',
	'the record has the count of the shop');
is($office->sql('SELECT qty FROM stock WHERE item = 7'), 117, 'an update cancels nothing');
unlike($office->sql(q{SELECT string_agg(command, ' ') FROM converge.choices('stock')}),
	qr/restore/, 'a row that exists is not offered for restoring');
like(
	$office->sql($finding),
	qr/^branch leeds: \d losses are on record there, and not reviewed \(public.stock\)$/,
	'the office names the branch that has losses, and no other');
$office->sql('SELECT converge.acknowledge()');
ok( $office->happens(
		q{SELECT count(*) FROM converge.diagnostics WHERE code = 'branch_has_losses'}, 0),
	'acknowledging them at the office ends the warning');

# --- a loss that only the branch has on record --------------------------------------------------
apart(q{SELECT converge.set_branch_access('memo', 'all')}, 'INSERT INTO memo VALUES (1)');
$chain->await_finding(office => 'branch_write_refused');
$office->sql(q{SELECT converge.reinitialize_branches('{leeds}')});
$chain->await_reinitialized;
my $refused = 'branch leeds: 1 loss is on record there, and not reviewed (public.memo)';
is($office->as_owner->sql($finding), $refused, 'the office hears of a refused write');
$leeds->server->stop;
is($office->sql($finding), $refused, 'and remembers it while the shop is closed');
$leeds->server->start;
$leeds->wait_ready;
my ($command) = $chain->await_finding(office => 'branch_has_losses') =~ /(SELECT .*;)$/;
like($leeds->sql($command), qr/^memo\|refused\|\{"id": 1\}/, 'the printed command lists it');
ok($office->happens($finding, ''), 'and ends the warning');

# --- a branch that is removed -------------------------------------------------------------------
apart('DELETE FROM stock WHERE item = 7', 'UPDATE stock SET qty = qty - 1 WHERE item = 7');
$chain->await_finding(office => 'branch_has_losses');
$office->sql(q{SELECT converge.expel_peer('leeds')});
is($office->sql($finding), '', 'nobody is sent to a shop that was removed');

done_testing();
