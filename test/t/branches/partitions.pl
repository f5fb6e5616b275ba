# A split table with partitions, which come and go while a branch sells.
use strict;
use warnings;
use Branches;
use Test::More;

my $chain = Branches->new(
	q{CREATE TABLE sale (id int PRIMARY KEY, shop int NOT NULL) PARTITION BY RANGE (id);
	CREATE TABLE sale_1 PARTITION OF sale FOR VALUES FROM (0) TO (10);
	CREATE TABLE sale_2 PARTITION OF sale FOR VALUES FROM (10) TO (20);
	CREATE TABLE sale_rest PARTITION OF sale DEFAULT;
	INSERT INTO sale VALUES (1, 7), (2, 8), (11, 7), (12, 8);
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop')});
my ($office, $leeds) = ($chain->node('office'), $chain->open_branch(leeds => 7));
my $ids = q{SELECT string_agg(id::text, ',' ORDER BY id) FROM };

$leeds->pause('office');
$office->pause('leeds');
$leeds->sql('INSERT INTO sale VALUES (13, 7)');
$office->as_owner->sql(
	q{ALTER TABLE sale DETACH PARTITION sale_1; DROP TABLE sale_2;
	CREATE TABLE sale_3 (id int PRIMARY KEY, shop int NOT NULL);
	INSERT INTO sale_3 VALUES (21, 7), (22, 8);
	ALTER TABLE sale ATTACH PARTITION sale_3 FOR VALUES FROM (20) TO (30)});
$leeds->resume('office');
$office->resume('leeds');
$chain->sync;
is($office->sql("$ids sale"), '13,21,22', 'a late sale outlives its partition');
ok($leeds->happens("$ids sale", '13,21'), 'the branch has its share of an attached one');
is($leeds->sql("$ids sale_1"), '1', 'and keeps its rows in a detached one');

# The server validates the foreign keys of a partitioned table, whose parents the branch lacks.
$office->as_owner->sql(
	q{CREATE TABLE till (id int PRIMARY KEY); INSERT INTO till VALUES (1);
	ALTER TABLE sale ADD till int DEFAULT 1;
	ALTER TABLE sale ADD CONSTRAINT known FOREIGN KEY (till) REFERENCES till;
	ALTER TABLE sale VALIDATE CONSTRAINT known;
	ALTER TABLE sale ALTER till TYPE int8; ALTER TABLE till ALTER id TYPE int8;
	CREATE TABLE sale_4 (id int PRIMARY KEY, shop int NOT NULL, till int8);
	INSERT INTO sale_4 VALUES (-1, 7, 1), (-2, 8, 1);
	SELECT converge.set_branch_access('sale_4', 'own', 'own', 'shop')});
$chain->sync;
$office->as_owner->sql('ALTER TABLE sale ATTACH PARTITION sale_4 FOR VALUES FROM (-9) TO (0)');
$chain->sync;
is($leeds->sql("SELECT error FROM converge.command_results WHERE error IS NOT NULL; $ids sale"),
	'-1,13,21', 'missing parents make no command fail');
my $keys = q{SELECT conrelid::regclass::text, conname, convalidated, conislocal FROM pg_constraint
	WHERE contype = 'f' ORDER BY 1, 2};
is($leeds->sql($keys), $office->sql($keys), 'and the keys are those of the office');
$office->sql('DELETE FROM sale WHERE id < 0');

$office->sql('UPDATE sale SET shop = 15 - shop WHERE id > 20');
ok($leeds->happens("$ids sale", '13,22'), 'rows move between branches');
$leeds->sql('INSERT INTO sale VALUES (22, 7) ON CONFLICT (id) DO NOTHING');
$leeds->as_owner->sql('TRUNCATE sale');
$chain->sync;
is($office->sql("$ids sale"), '21', 'TRUNCATE at a branch deletes only its rows');

# The old partition of a swap goes where the branch may not write.
$office->as_owner->sql(
	q{CREATE TABLE stock (id int, shop int, n converge.counter, PRIMARY KEY (shop, id))
		PARTITION BY LIST (shop);
	CREATE TABLE history (LIKE stock INCLUDING ALL) PARTITION BY LIST (shop);
	CREATE TABLE stock_1 PARTITION OF stock FOR VALUES IN (7);
	SELECT converge.set_branch_access('stock', 'own', 'own', 'shop');
	INSERT INTO stock VALUES (1, 7, 100), (2, 7, 5)});
$chain->sync;
$leeds->pause('office');
$office->pause('leeds');
$leeds->sql('UPDATE stock SET n = n + 1 WHERE id = 1; DELETE FROM stock WHERE id = 2');
$office->as_owner->sql(
	q{ALTER TABLE stock DETACH PARTITION stock_1;
	CREATE TABLE stock_2 PARTITION OF stock FOR VALUES IN (7);
	INSERT INTO stock VALUES (1, 7, 1000), (2, 7, 5000);
	ALTER TABLE history ATTACH PARTITION stock_1 FOR VALUES IN (7)});
$leeds->resume('office');
$office->resume('leeds');
$chain->sync;
is($office->sql(q{SELECT count(DISTINCT key) FROM converge.losses WHERE kind = 'refused'}),
	2, 'late writes to a partition that is hidden by now are on record');
is($_->sql('SELECT n::int8 FROM stock ORDER BY id'),
	"1000\n5000", 'and do not reach its replacement on ' . $_->name)
  for $office, $leeds;

# The old partition is dropped.  The branch does not read the table that is attached in its place.
my %reloads = (
	inserted => q{DROP TABLE stock_2; CREATE TABLE stock_3 PARTITION OF stock FOR VALUES IN (7);
		INSERT INTO stock VALUES (1, 7, 30), (2, 7, 40)},
	staged => q{CREATE TABLE stock_4 (LIKE stock INCLUDING ALL);
		INSERT INTO stock_4 VALUES (1, 7, 30), (2, 7, 40);
		DROP TABLE stock_3; ALTER TABLE stock ATTACH PARTITION stock_4 FOR VALUES IN (7)});
for my $case ([ inserted => 1001 ], [ staged => 31 ])
{
	my ($way, $late) = @$case;
	$leeds->pause('office');
	$office->pause('leeds');
	$leeds->sql('UPDATE stock SET n = n + 1 WHERE id = 1; DELETE FROM stock WHERE id = 2');
	$office->as_owner->sql($reloads{$way});
	$leeds->resume('office');
	$office->resume('leeds');
	$chain->sync for 1, 2;
	is($_->sql('SELECT n::int8 FROM stock ORDER BY id'),
		"30\n40", "the rows that were $way after a DROP stay as they are on " . $_->name)
	  for $office, $leeds;
	my $query = "SELECT 1 FROM converge.losses WHERE kind = 'deleted' AND lost ->> 'n' = '$late'";
	ok((grep { $_->sql($query) } $office, $leeds), 'and the late count is on record');
}

# Each row has a page to itself, so the table is large.
$office->as_owner->sql(
	q{CREATE TABLE bulky (id int PRIMARY KEY, shop int NOT NULL, v text) WITH (fillfactor = 10);
	SELECT converge.set_branch_access('bulky', 'own', 'own', 'shop');
	INSERT INTO bulky SELECT i, 7, repeat('x', 600) FROM generate_series(1, 600) i});
$chain->sync;
$office->as_owner->sql('TRUNCATE bulky');
$chain->sync;
is( $leeds->sql(
		q{SELECT count(*) FROM bulky;
		SELECT count(*) FROM converge.notes WHERE kind = 'truncation'}
	),
	"0\n0",
	'a large TRUNCATE reaches a branch as deletes');

done_testing();
