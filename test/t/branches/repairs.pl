# Which repairs a branch may make, what it is advised, and what becomes of a forbidden repair.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE item (id int PRIMARY KEY, barcode text UNIQUE);
	CREATE TABLE sale (id int, shop int, item int NOT NULL REFERENCES item, PRIMARY KEY (id, shop));
	CREATE TABLE card (id int, shop int, code text UNIQUE, PRIMARY KEY (id, shop));
	SELECT converge.set_branch_access('item', 'all', 'all');
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
		FROM unnest('{sale,card}'::regclass[]) t}
);
my $office = $chain->node('office');
my ($leeds, $york) = ($chain->open_branch(leeds => 7), $chain->open_branch(york => 8));
my $quarantined = q{SELECT string_agg(key ->> 'id', ',') FROM converge.quarantined_rows};

sub choices
{
	my ($node, $table) = @_;
	return $node->sql(
		"SELECT string_agg(choice, ' ') FROM converge.choices('$table')
		WHERE code = 'rows_quarantined'");
}

# Two shops enter the same barcode, and sell the item.
$york->pause('office');
$leeds->sql(q{INSERT INTO item VALUES (1, '4001'); INSERT INTO sale VALUES (1, 7, 1)});
$york->sql(q{INSERT INTO item VALUES (2, '4001'); INSERT INTO sale VALUES (2, 8, 2)});
$york->resume('office');
$chain->sync;
$_->wait_for($quarantined, 2) for $office, $leeds, $york;

my @removals = (
	q{unite('item', '{}')},
	q{discard('item', '{}')},
	q{restore('item', '{"id": 2}', '{"id": 3, "barcode": "4002"}')});
$leeds->fails_ok(
	"SELECT converge.$_",
	'42501',
	qr/may not delete.*at an office/s,
	"a branch that may not delete is refused $_") for @removals;
is(choices($leeds, 'item'), 'office', 'its only choice is to go to an office');
unlike(
	$chain->await_finding(leeds => 'rows_quarantined'),
	qr/converge\.(unite|discard|restore)\(/,
	'check() prints no repair there');

# Like a shop of 1.1.0, this one does not refuse the repair itself.
$leeds->sql(
	q{SET converge.always_capture = off; SET session_replication_role = replica;
	CREATE TEMP TABLE kept AS TABLE converge.branch_values;
	DELETE FROM converge.branch_values WHERE node_name = 'leeds';
	SELECT converge.unite('item', '{}');
	INSERT INTO converge.branch_values SELECT * FROM kept WHERE node_name = 'leeds'});
$leeds->sql('INSERT INTO sale VALUES (3, 7, 1)');
$chain->sync;
is($office->sql('SELECT count(*) FROM sale'), 3, 'the office takes the sales behind such a repair');
is( $office->sql(
		q{SELECT key, lost IS NULL, kept ->> 'barcode', lost_by ~ '^leeds' FROM converge.losses
		WHERE kind = 'refused'}),
	'{"id": 2}|t|4001|t',
	'it records the repair as a loss');
ok($_->happens($quarantined, 2), 'the row is in quarantine on ' . $_->name)
  for $office, $leeds, $york;

$office->as_owner->sql(q{SELECT converge.set_branch_access('item', 'all', 'all', deletes => true)});
$chain->sync;
$leeds->fails_ok(
	"SELECT converge.$_",
	'42501',
	qr/"sale" that this branch cannot read/,
	"a branch that lacks references is refused $_") for @removals;
is(choices($leeds, 'item'), 'office', 'and is sent to an office too');

$office->as_owner->sql(q{SELECT converge.unite('item', '{}')});
$chain->sync;
is($office->sql('SELECT count(*) FROM sale JOIN item ON item.id = item'),
	3, 'the repair at the office reaches the sales of all shops');
is($_->sql($quarantined), '', 'nothing is left in quarantine on ' . $_->name) for $leeds, $york;

# A branch repairs what is its own.
$leeds->pause('office');
$office->sql(q{INSERT INTO card VALUES (1, 7, 'same'), (2, 8, 'other')});
$leeds->sql(q{INSERT INTO card VALUES (3, 7, 'same'), (4, 7, 'other')});
$leeds->resume('office');
$chain->sync;
is(choices($leeds, 'card'), 'unite restore discard', 'a branch has all choices for its own rows');
$leeds->runs_ok(q{SELECT converge.unite('card', '{"id": 3}')}, 'and may follow them');
$chain->sync;
is($office->sql($quarantined), 4, 'the office takes that repair');
is(choices($office, 'card'), 'restore discard', 'rows of two shops are not offered to be united');

# Two shops load the same ids, and each its lines only after the office has had the sale.
$office->as_owner->sql(
	q{CREATE TABLE bill (id int PRIMARY KEY, shop int NOT NULL);
	CREATE TABLE part (bill int REFERENCES bill, place int, shop int NOT NULL,
		PRIMARY KEY (bill, place));
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
		FROM unnest('{bill,part}'::regclass[]) t});
$chain->sync;
for my $shop (7, 8)
{
	for my $rows ("bill VALUES (1, $shop)", "part VALUES (1, 1, $shop), (1, $shop, $shop)")
	{
		($shop == 7 ? $leeds : $york)->sql("INSERT INTO $rows");
		$chain->sync;
	}
}
$office->sql(q{SELECT converge.restore('bill', '{"id": 1, "shop": 8}', '{"id": 2}')});
$chain->sync;
is($office->sql('SELECT shop, bill, place FROM part ORDER BY 1, 3'),
	"7|1|1\n7|1|7\n8|2|1\n8|2|8",
	'a restored sale takes the lines of its shop along, whenever they were written');

# Remedies that need an office say so.
$leeds->sql(
	q{SET converge.always_capture = off; SET session_replication_role = replica;
	INSERT INTO card VALUES (5, 7, 'local')});
like(
	$chain->await_finding(leeds => 'writes_stayed_local'),
	qr/^A branch compares.*reinitialize_branches/,
	'a branch is not told to call repair()');
$leeds->fails_ok(
	q{SELECT converge.repair('card', 'office')}, '0A000',
	qr/reinitialize_branches/, 'the refusal of repair() says the same');

$office->server->stop;
like(
	$chain->await_finding(leeds => 'node_unreachable'),
	qr/A branch cannot call converge.forget_peer\(\), so do that at an office/,
	'a hint that names a call for offices says so');

done_testing();
