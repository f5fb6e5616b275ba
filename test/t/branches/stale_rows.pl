# The office strips old entries under its present terms, so a branch can miss the UPDATE that
# prepares its rows for a command.  Those rows must not stop it.
use strict;
use warnings;
use Branches;
use Test::More;

my %cleanups = (
	filled => q{UPDATE @ SET v = '0' WHERE v IS NULL; ALTER TABLE @ ALTER v SET NOT NULL},
	single => q{DELETE FROM @ WHERE id = 3; CREATE UNIQUE INDEX ON @ (w)},
	queued => q{DELETE FROM @ WHERE id = 3; CREATE UNIQUE INDEX CONCURRENTLY ON @ (w)},
	typed => q{UPDATE @ SET w = '1'; ALTER TABLE @ ALTER w TYPE int USING w::int},
	domain => q{UPDATE @ SET d = 1; ALTER DOMAIN @_d ADD CHECK (VALUE > 0)});
my %ends =
  (drop => 'DROP TABLE @', own => q{SELECT converge.set_branch_access('@', 'own', by => 'shop')});
my @tables = map { ("${_}_drop", "${_}_own") } sort keys %cleanups;
my $chain = Branches->new(
	join q{},
	q{CREATE TABLE line (id int PRIMARY KEY); INSERT INTO line VALUES (8);
	CREATE TABLE note (id int PRIMARY KEY);
	SELECT converge.set_branch_access(t, 'all', 'all') FROM unnest('{line,note}'::regclass[]) t;},
	map {
		"CREATE DOMAIN ${_}_d int;
		CREATE TABLE $_ (id int PRIMARY KEY, shop int NOT NULL, v text, w text, d ${_}_d);
		INSERT INTO $_ VALUES (1, 7, NULL, 'x', 0), (2, 8, NULL, 'y', 0), (3, 8, NULL, 'y', 0);
		SELECT converge.set_branch_access('$_', 'all');"
	} @tables);
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));
my $owner = $office->as_owner;
my $troubles = q{SELECT error FROM converge.command_results WHERE error IS NOT NULL;
	SELECT key FROM converge.quarantined_rows; SELECT key FROM converge.losses};
my $split = q{BEGIN; ALTER TABLE @ ADD shop int; UPDATE @ SET shop = id;
	ALTER TABLE @ ALTER shop SET NOT NULL;
	SELECT converge.set_branch_access('@', 'own', 'own', 'shop'); COMMIT};

$leeds->sql('INSERT INTO line VALUES (7)');
$chain->sync;
$owner->sql($split =~ s/@/line/gr);
$chain->sync;
is($leeds->sql("TABLE line; $troubles"), '7|7', 'one migration adds a column, and splits by it');

$leeds->pause('office');
$office->pause('leeds');
$leeds->sql('INSERT INTO note VALUES (7)');
for my $table (@tables)
{
	my ($cleanup, $end) = split /_/, $table;
	$owner->sql("$cleanups{$cleanup}; $ends{$end}" =~ s/@/$table/gr);
}
$leeds->resume('office');
$office->resume('leeds');
$chain->sync;
is($leeds->sql($troubles), q{}, 'a branch that was away runs all commands');
is($leeds->sql("TABLE $_"), $office->sql("SELECT * FROM $_ WHERE shop = 7"), "and has its $_")
  for grep { /own/ } @tables;

# Ending the right spares the barrier, so the office cannot give this row a shop.
$leeds->pause('office');
$office->pause('leeds');
$leeds->sql('INSERT INTO note VALUES (70)');
$owner->sql(q{SELECT converge.set_branch_access('note', 'all');} . $split =~ s/@/note/gr);
$leeds->resume('office');
ok($leeds->happens(q{SELECT key->>'id' FROM converge.losses}, 70),
	'an unsent row that does not fit is reported');

done_testing();
