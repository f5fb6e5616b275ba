# What a closed shop and a restored office are told fits a chain.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE item (id int PRIMARY KEY, cents int); INSERT INTO item VALUES (1, 10);
	CREATE TABLE sale (id int, shop int, item int REFERENCES item, PRIMARY KEY (id, shop));
	SELECT converge.set_branch_access('item', 'all');
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop')});
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));
my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
system_or_bail(qw(pg_dump -Fc -f), $dump, '-d', $office->connstr);
$office->sql('UPDATE item SET cents = 11; INSERT INTO item VALUES (2, 20)');
$chain->sync;
$leeds->sql('INSERT INTO sale VALUES (1, 7, 2)');
$chain->sync;

my $offset = -s $office->server->logfile;
$leeds->server->stop;
ok($office->server->wait_for_log(qr/HINT: +That is normal while it is switched off/, $offset),
	'the log of the office says that a shop may be closed');

# --- before the restored office has created its group -------------------------------------------
$office->sql(q{ALTER SYSTEM SET converge.auto_join_options = 'join_only=on'});
$office->server->reload;
$chain->create_database('office');
system_or_bail(qw(pg_restore -d), $office->connstr, $dump);
$office->wait_for(q{SELECT count(*) > 0 FROM converge.diagnostics WHERE level = 'fail'});
unlike(
	$office->sql('SELECT d::text FROM converge.diagnostics d'),
	qr/branch_undeclared|Start another server/,
	'it is not told to declare the branches of its dump, or to start another server');
$office->sql('ALTER SYSTEM RESET converge.auto_join_options');
$office->server->reload;
$office->wait_for('SELECT converge.ready()');

# --- after the reinitialization -----------------------------------------------------------------
$office->sql('UPDATE item SET cents = 12; SELECT converge.reinitialize_branches()');
$leeds->server->start;
$chain->await_reinitialized;
is($leeds->sql('SELECT cents, (SELECT count(*) FROM converge.conflicts) FROM item WHERE id = 1'),
	'12|0', 'the shop logs no conflict for a row that it only reads');
like(
	$chain->await_finding(office => 'rows_orphaned'),
	qr/the parent may be newer than its backup/,
	'an orphan is not only blamed on a delete');

done_testing();
