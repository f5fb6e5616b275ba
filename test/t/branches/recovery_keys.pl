# A recovery gives each row its right key, although the writes before a change of key are lost.
use strict;
use warnings;
use Branches;
use Test::More;

my @read = qw(filled fixed named swapped person twice split paired);
my $chain = Branches->new(
	q{CREATE TABLE filled (id int PRIMARY KEY, code text NOT NULL, cents int);
	CREATE TABLE fixed (LIKE filled INCLUDING ALL);
	CREATE TABLE named (LIKE filled INCLUDING ALL);
	CREATE TABLE swapped (LIKE filled INCLUDING ALL, sold converge.counter DEFAULT 0,
		n int NOT NULL DEFAULT 0);
	SELECT converge.set_strategy('swapped', 'n', 'counter');
	CREATE TABLE person (LIKE filled INCLUDING ALL);
	CREATE TABLE twice (LIKE filled INCLUDING ALL);
	CREATE TABLE split (LIKE filled INCLUDING ALL);
	CREATE TABLE paired (LIKE filled INCLUDING ALL);
	CREATE TABLE sale (shop int, id int, code int NOT NULL, PRIMARY KEY (shop, id));
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop');
	INSERT INTO sale VALUES (0, 1, 1)});
my $office = $chain->node('office');
my $app = $office->as_owner;
$app->sql(
	"SELECT converge.set_branch_access('$_', 'all');
	INSERT INTO $_ (id, code, cents) VALUES (1, 'a', 100), (2, 'b', 200), (3, 'c', 300)"
) for @read;
$app->sql('UPDATE swapped SET sold = sold + id, n = n + id');
my ($leeds, $york) = map { $chain->open_branch(@$_) } [ leeds => 7 ], [ york => 8 ];
$_->set('converge.tombstone_retention', '1h') for $office, $leeds, $york;
$leeds->sql('INSERT INTO sale VALUES (7, 2, 1), (7, 3, 2), (7, 4, 3)');
$york->sql('INSERT INTO sale VALUES (8, 5, 1), (8, 6, 2), (8, 7, 3)');
$chain->sync;
$chain->back_up('office');

sub new_key
{
	my ($table, $columns) = @_;
	return "ALTER TABLE $table DROP CONSTRAINT ${table}_pkey, ADD PRIMARY KEY ($columns)";
}

for my $command (
	'ALTER TABLE filled ADD brand int NOT NULL DEFAULT 0; UPDATE filled SET brand = 7',
	new_key(filled => 'brand, id'),
	q{UPDATE fixed SET code = code || '!' WHERE id < 3; UPDATE named SET code = 'z' WHERE id = 1},
	new_key(fixed => 'code'),
	q{CREATE UNIQUE INDEX named_code ON named (code);
		SELECT converge.change_key('named', 'named_code')},
	'UPDATE named SET cents = cents + 1; DELETE FROM fixed WHERE id = 2',
	q{UPDATE swapped SET code = CASE id WHEN 1 THEN 'b' ELSE 'a' END WHERE id < 3},
	new_key(swapped => 'code'),
	q{DELETE FROM person WHERE id = 1; SELECT converge.erase('person', '{"id": 1}')},
	new_key(person => 'code'),
	new_key(twice => 'code'),
	q{DELETE FROM twice WHERE id = 1; SELECT converge.erase('twice', '{"code": "a"}')},
	new_key(twice => 'cents'),
	'UPDATE sale SET code = CASE code WHEN 3 THEN 9 ELSE 3 - code END WHERE shop > 0',
	q{CREATE UNIQUE INDEX sale_code ON sale (shop, code);
		SELECT converge.change_key('sale', 'sale_code')},
	'ALTER TABLE split ADD shop int NOT NULL DEFAULT 0; UPDATE split SET shop = 7 WHERE id < 3',
	q{SELECT converge.set_branch_access('split', 'own', 'own', 'shop')},
	'ALTER TABLE paired ADD shop int NOT NULL DEFAULT 0; UPDATE paired SET shop = 7 WHERE id < 3',
	new_key(paired => 'shop, id'),
	q{SELECT converge.set_branch_access('paired', 'own', 'own', 'shop')})
{
	$app->sql($command);
	$chain->sync;
}

sub rows
{
	my ($node, $table) = @_;
	return $node->sql("SELECT to_jsonb(t) - '_converge' FROM $table t ORDER BY id");
}

my %before;
for my $node ($office, $leeds, $york)
{
	$before{ $node->name }{$_} = rows($node, $_) for @read, 'sale';
}
$chain->restore('office');
$office->sql(q{SELECT converge.recover_from('leeds')});
$chain->await_reinitialized;
for my $node ($office, $leeds, $york)
{
	is(rows($node, $_), $before{ $node->name }{$_}, "$_ is as it was on " . $node->name)
	  for @read, 'sale';
	is( $node->sql(
			q{SELECT "table", kind, key, lost FROM converge.losses
			WHERE key IS NOT NULL AND (NOT acknowledged OR "table"::text IN ('person', 'twice'))}),
		'',
		'no row needs a review, and no erased one is on record');
}
$chain->is_well_ok(qw(office leeds york));

done_testing();
