# A dump has the terms.  They hold in an empty database, and a running member keeps its own.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id int PRIMARY KEY, shop int NOT NULL); INSERT INTO sale VALUES (1, 7);
	CREATE TABLE price (id int PRIMARY KEY);
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop');
	SELECT converge.set_branch_access('price', 'all', 'all');
	ALTER TABLE sale RENAME shop TO store});
my $office = $chain->node('office');
$office->sql(q{SELECT converge.add_branch('leeds', '{7}')});
my $terms = q{SELECT b, t.key, t.on_delete FROM converge.branch_tables b
	JOIN converge.tables t USING ("table") ORDER BY "table"::text;
	SELECT node_name, owns FROM converge.branch_values};
my $dumped = $office->sql($terms);
my $dir = PostgreSQL::Test::Utils::tempdir();
system_or_bail(qw(pg_dump -Fc -f), "$dir/all", '-d', $office->connstr);
system_or_bail(qw(pg_dump -Fc -t price -f), "$dir/price", '-d', $office->connstr);

$office->as_owner->sql(q{SELECT converge.set_branch_access('price', 'all')});
$office->sql(q{SELECT converge.add_branch('leeds', '{8}')});
system_or_bail(qw(pg_restore --clean -1 -d), $office->as_owner->connstr, "$dir/price");
is($office->sql(q{SELECT write FROM converge.branch_tables WHERE "table" = 'price'::regclass}),
	'none', 'restoring a table gives back no right');
run_command([ qw(pg_restore --data-only -n converge -d), $office->connstr, "$dir/all" ]);
is($office->sql('SELECT owns FROM converge.branch_values'), '{8}', 'nor does a dump of the values');

$chain->create_database('office');
system_or_bail(qw(pg_restore -d), $office->connstr, "$dir/all");
$office->wait_for('SELECT converge.ready()');
is($office->sql($terms), $dumped,
	'an office that is restored into an empty database has the terms');
$office->sql('CREATE ROLE leeds LOGIN');
$chain->list_shops(leeds => 'branch');
$chain->start_shop('leeds')->wait_joined;
is($chain->node('leeds')->sql($terms), $dumped, 'and passes them on to a branch');

done_testing();
