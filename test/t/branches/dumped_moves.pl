# The dump of an office has the marks of its moves, and what earlier hand-ins have brought.
use strict;
use warnings;
use Branches;
use PostgreSQL::Test::Utils;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id int, shop int, cents int, PRIMARY KEY (shop, id));
	CREATE TABLE archive (id int PRIMARY KEY) PARTITION BY HASH (id);
	CREATE TABLE archive_0 PARTITION OF archive FOR VALUES WITH (MODULUS 1, REMAINDER 0);
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop');
	SELECT converge.set_strategy('sale', 'cents', 'counter');
	INSERT INTO sale SELECT i, 7, i FROM generate_series(1, 6) i});
my $office = $chain->node('office');
my $owner = $office->as_owner;
$office->sql(q{ALTER SYSTEM SET converge.tombstone_retention = '1d'; SELECT pg_reload_conf()});
my ($leeds, $york, $hull) = map { $chain->open_branch(@$_) } [ leeds => 7 ], [ york => 8 ],
  [ hull => 9 ];
my $file = PostgreSQL::Test::Utils::tempdir() . '/dump';

sub dump_office
{
	system_or_bail(qw(pg_dump -f), $file, '-d', $office->connstr);
	return;
}

sub restore_office
{
	$chain->create_database('office');
	system_or_bail(qw(psql -Xq -v ON_ERROR_STOP=1 -o /dev/null -f), $file, '-d', $office->connstr);
	$office->wait_for('SELECT converge.ready()');
	$office->sql('SELECT converge.reinitialize_branches()');
	$office->wait_for(
		q{SELECT bool_and(state = 'active') FROM converge.branches WHERE node_name <> 'hull'});
	return;
}

sub sales
{
	return $office->sql(
		q{SELECT string_agg(concat(id, '@', shop, '=', cents), ' ' ORDER BY id) FROM sale
		WHERE id < 100});
}

$owner->sql('UPDATE sale SET shop = 0 WHERE id = 1');
$chain->sync;
dump_office();

# hull closes with two sales that the dump lacks, and that then move
$hull->sql('INSERT INTO sale VALUES (7, 9, 7), (8, 9, 8)');
$leeds->sql('INSERT INTO sale SELECT i, 7, 1 FROM generate_series(100, 599) i');
$chain->sync;
$hull->server->stop;
$owner->sql($_)
  for 'UPDATE sale SET shop = 8 WHERE id IN (2, 7, 8) OR id >= 100',
  'BEGIN; INSERT INTO archive VALUES (3); DELETE FROM sale WHERE id = 3; COMMIT',
  "BEGIN; COPY archive FROM STDIN;\n4\n\\.\nDELETE FROM sale WHERE id = 4; COMMIT",
  'BEGIN; SAVEPOINT s; INSERT INTO archive VALUES (5); ROLLBACK TO s;
	DELETE FROM sale WHERE id = 5; COMMIT';
$chain->sync;

restore_office();
is( sales(),
	'1@0=1 2@8=2 3@7=3 4@7=4 6@7=6 7@8=7 8@8=8',
	'archivals by INSERT and COPY are undone, and a mere delete is not');
is($office->sql('SELECT shop, count(*), sum(cents) FROM sale WHERE id >= 100 GROUP BY shop'),
	'8|500|500', 'two shops that hand in at once complete their moves');
$owner->fails_ok(q{SELECT converge.restore('sale', '{"id": 1, "shop": 7}')},
	'55000', qr/has moved/, 'a dumped tombstone is known to be that of a move');

$owner->sql(
	'WITH gone AS (DELETE FROM sale WHERE id = 7 RETURNING id) INSERT INTO archive TABLE gone');
$chain->sync;
dump_office();
restore_office();
$hull->start;
$chain->await_reinitialized;
is( sales(),
	'1@0=1 2@8=2 3@7=3 4@7=4 6@7=6 8@8=8',
	'after a second dump, the closed shop doubles neither a moved nor an archived sale');
is($hull->sql('SELECT count(*) FROM sale'), 0, 'and no longer has them itself');

done_testing();
