# One check each of the functions and views for branches.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id int PRIMARY KEY,
		shop int NOT NULL DEFAULT converge.branch_value()::int);
	INSERT INTO sale VALUES (1, 8);
	SELECT converge.set_branch_access('sale', read => 'own', write => 'own', by => 'shop')});
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));

$leeds->sql('INSERT INTO sale VALUES (2)');
ok($office->happens('SELECT shop FROM sale WHERE id = 2', '7'), 'a branch sells under its value');
is($leeds->sql('TABLE sale'), '2|7', 'and has only its own rows');
is($leeds->sql('TABLE converge.branch_tables'), 'sale|own|own|shop|t|t||||f',
	'it shows the access');
$office->sql(q{SELECT converge.add_branch('leeds', '{7,8}')});
is($office->sql('SELECT node_name, owns FROM converge.branches'), 'leeds|{7,8}', 'values change');
$office->sql('SELECT converge.reinitialize_branches()');
$chain->await_reinitialized;
is($leeds->sql('SELECT count(*) FROM sale'), 2, 'a reinitialized branch has its rows');
is($office->sql(q{SELECT count(*) FROM converge.recovery_plan('leeds')}),
	0, 'an office that has lost nothing has nothing to recover');
$office->sql(q{SELECT converge.recover_from('leeds')});
$chain->await_reinitialized;
is($office->sql('SELECT count(*) FROM sale'), 2, 'and a recovery leaves its rows alone');

done_testing();
