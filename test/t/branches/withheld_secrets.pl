# A branch gets the secret of an added column's random values only with the rows that it is for.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{BEGIN; CREATE TABLE staff (id int PRIMARY KEY); INSERT INTO staff VALUES (1), (2);
	CREATE TABLE price (id int PRIMARY KEY); INSERT INTO price VALUES (1), (2);
	CREATE TABLE sale (id int PRIMARY KEY, shop int NOT NULL);
	INSERT INTO sale VALUES (1, 7), (2, 8);
	SELECT converge.set_branch_access('price', 'all', 'all');
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop'); COMMIT});
my $office = $chain->node('office');
my $owner = $office->as_owner;
my $random = 'uuid DEFAULT gen_random_uuid()';

sub secret_of
{
	my ($table, $column) = @_;
	return $office->sql(
		"SELECT substring(derived, '[0-9a-f]{64}') FROM converge.column_history
		WHERE relid = '$table'::regclass AND attname = '$column'") || die "$column has no secret";
}

$owner->runs_ok("ALTER TABLE sale ADD early $random", 'there is no branch to learn the secret yet');
my $leeds = $chain->open_branch(leeds => 7);
$owner->fails_ok(
	"ALTER TABLE sale ADD token $random",
	'0A000',
	qr/predictable values.*Branches would learn.*UPDATE/s,
	'a branch would compute the values of the other branches');

$leeds->pause('office');
$leeds->as_owner->sql('INSERT INTO price VALUES (3); INSERT INTO sale VALUES (3, 7)');
$owner->sql("ALTER TABLE $_ ADD token $random") for qw(staff price);
$owner->sql('ALTER TABLE sale ADD ordered uuid DEFAULT converge.uuid7()');
$leeds->resume('office');
$chain->sync;
my $york = $chain->open_branch(york => 8);
my $rows = 'SELECT id, token FROM price ORDER BY id;
	SELECT id, early, ordered FROM sale WHERE shop = 7 ORDER BY id';
is($leeds->sql($rows), $office->sql($rows), 'a branch has the values of the office');

for my $name (qw(leeds york))
{
	ok( $chain->has_in_files($name, secret_of('price', 'token')),
		"$name has the secret of a table that it may read");
	ok(!$chain->has_in_files($name, secret_of(@$_)), "$name lacks the secret of @$_")
	  for [qw(staff token)], [qw(sale early)];
}

$office->sql(q{SELECT converge.reinitialize_branches('{leeds}')});
$chain->await_reinitialized;
ok( !$chain->has_in_files('leeds', secret_of('staff', 'token')),
	'a branch is reinitialized without the secrets that it lacks');
$chain->is_well_ok(qw(office leeds york));

done_testing();
