# An upgraded office keeps a shop of 1.1.0 selling.
use strict;
use warnings;
use Branches;
use Release;
use Test::More;

local $Configured::RELEASE = Converge::built_release('1.1.0');
my $chain = Branches->new(
	q{CREATE TABLE item (id int PRIMARY KEY, barcode text UNIQUE);
	CREATE TABLE sale (id int, shop int DEFAULT converge.branch_value()::int,
		PRIMARY KEY (id, shop));
	SELECT converge.set_branch_access('item', 'all', 'all');
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop')});
my $office = $chain->node('office');
my ($leeds, $york) = ($chain->open_branch(leeds => 7), $chain->open_branch(york => 8));
Release::upgrade($_) for $office, $york;
$chain->sync;

# The old shop makes a repair that it has no right to.
my $quarantined = q{SELECT key ->> 'id' FROM converge.quarantined_rows};
$york->pause('office');
$leeds->sql(q{INSERT INTO item VALUES (1, '4001')});
$york->sql(q{INSERT INTO item VALUES (2, '4001')});
$york->resume('office');
$leeds->wait_for($quarantined, 2);
$leeds->sql(q{SELECT converge.unite('item', '{}'); INSERT INTO sale VALUES (1)});
$chain->sync;
is($office->sql('SELECT count(*), (SELECT kind FROM converge.losses) FROM sale'),
	'1|refused', 'the office records a loss, and takes the sale behind it');
ok($_->happens($quarantined, 2), 'the row is kept on ' . $_->name) for $office, $leeds, $york;

$office->fails_ok(
	q{SELECT converge.add_branch('leeds', '{7,17}')},
	'55000',
	qr/second value.*Upgrade the branch/s,
	'the old shop gets no second value, which would stop its tills');
$office->sql(q{SELECT converge.add_branch('york', '{18,8}')});
$chain->sync;
is($york->sql('INSERT INTO sale VALUES (2) RETURNING shop'), 8, 'an upgraded one does');

$office->fails_ok("SELECT converge.$_", '55000', qr/"leeds"/, "$_ needs all nodes upgraded")
  for q{set_branch_access('sale', 'own', 'own', 'shop', nulls => 'none')},
  q{set_schema_access('public', 'shop')};

# The old shop knows nothing of moves, but carries their marks along.
my $tag = 'SELECT converge_internal.move_tag(converge_internal.state(s)) FROM sale s WHERE id = 2';
$office->sql('ALTER TABLE sale ADD note text; UPDATE sale SET shop = 7 WHERE id = 2');
my $moved = $office->sql($tag);
$chain->sync;
$leeds->sql(q{UPDATE sale SET note = 'paid' WHERE id = 2});
$chain->sync;
like($office->sql("$tag AND note = 'paid'"), qr/^(?=\w{32}$)$moved/, 'a tag survives its update');
$leeds->pause('office');
$office->sql('UPDATE sale SET shop = 8 WHERE id = 2');
$leeds->sql(q{UPDATE sale SET note = 'late' WHERE id = 2});
$leeds->resume('office');
$chain->sync;
$office->sql(q{SELECT command FROM converge.choices('sale') WHERE choice = 'repeat' \gexec});
ok($york->happens('SELECT note FROM sale WHERE id = 2', 'late'), 'its late update can be repeated');

done_testing();
