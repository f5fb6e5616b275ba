# What a dump or its restore leaves out comes back from the branches, and is not taken for deleted.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (shop int PRIMARY KEY, item text, code text UNIQUE);
	CREATE TABLE line (shop int PRIMARY KEY, item text);
	SELECT converge.set_branch_access(t, 'own', 'own', 'shop')
	FROM unnest('{sale,line}'::regclass[]) t});
my $office = $chain->node('office');
my ($leeds, $york) = ($chain->open_branch(leeds => 7), $chain->open_branch(york => 8));
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';

sub restore_dump
{
	my (@options) = @_;
	system_or_bail(qw(pg_dump -Fc -f), $dump, @options, '-d', $office->connstr);
	$chain->create_database('office');
	system_or_bail(qw(pg_restore -d), $office->connstr, $dump);
	$office->wait_for('SELECT converge.ready()');
	$leeds->start;
	$office->sql('SELECT converge.reinitialize_branches()');
	return $chain->await_reinitialized;
}

# The closed shop has an older version of the row that the office quarantines.
$leeds->sql(q{INSERT INTO sale VALUES (7, 'jam', 'A')});
$chain->sync;
$leeds->server->stop;
$office->pause('york');
$york->sql(q{INSERT INTO sale VALUES (8, 'ham', 'X')});
$office->sql(q{UPDATE sale SET code = 'X'});
$office->resume('york');
$york->wait_synced;
is($office->sql('SELECT item FROM sale'), 'ham', 'a sale is in quarantine');
restore_dump();
is($office->sql('SELECT item FROM sale ORDER BY shop'), "jam\nham", 'and comes back too');

$leeds->sql(q{INSERT INTO line VALUES (7, 'tea')});
$chain->sync;
$leeds->server->stop;
restore_dump('--exclude-table-data=line');
is($office->sql('SELECT item FROM line'), 'tea', 'the rows of a table that was left out');

my $texts = q{SELECT count(*) FROM converge_internal.commands_to_dump()
	WHERE fields ->> 'command' ~ 'CREATE TABLE'};
is($office->sql($texts), 2, 'a dump has the commands');
is($office->sql("CREATE ROLE reporter; SET ROLE reporter; $texts"),
	0, 'but not after SET ROLE to a stranger');

done_testing();
