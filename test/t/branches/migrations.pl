# Migrations in a chain: what they may do to a split table, and what a branch makes of them.
use strict;
use warnings;
use Branches;
use Gaps;
use Test::More;

my $chain = Branches->new(
	q{BEGIN; CREATE TABLE supplier (id int PRIMARY KEY); INSERT INTO supplier VALUES (1);
	CREATE TABLE sale (id int PRIMARY KEY, shop int NOT NULL, supplier int);
	INSERT INTO sale VALUES (1, 7, 1), (2, 8, 1);
	CREATE TABLE price (id int PRIMARY KEY, shop int NOT NULL);
	INSERT INTO price VALUES (1, 7), (2, 8);
	SELECT converge.replicate_schema('public', '{till}', true);
	SELECT converge.set_branch_access('price', 'all');
	SELECT converge.set_branch_access('sale', 'own', 'own', 'shop'); COMMIT});
my $office = $chain->node('office');
my $owner = $office->as_owner;
my $leeds = $chain->open_branch(leeds => 7);

# Returns the SQLSTATE with which a statement fails, or 00000.
sub state_of
{
	my ($node, $sql) = @_;
	my (undef, undef, $error) = $node->try("\\set VERBOSITY verbose\n$sql");
	note $error;
	return $error =~ /ERROR: +(\w{5}):/ ? $1 : '00000';
}

is(state_of($owner, $_), '2BP01', "$_ is refused")
  for (
	map { "ALTER TABLE sale $_" } 'DROP shop',
	'ALTER shop DROP NOT NULL',
	'ALTER shop TYPE int2',
	'ALTER shop TYPE text',
	'ALTER shop TYPE int8 USING shop + 1',
	'DROP CONSTRAINT sale_pkey, ADD n serial PRIMARY KEY'),
  'DROP INDEX sale_shop_split_key', q{SELECT converge.change_key('sale')},
  q{SELECT converge.set_table_options('sale', on_delete => 'lww')};

is(state_of($leeds->as_owner, $_), '42501', "a branch cannot $_")
  for 'ALTER TABLE sale ADD x int', 'DROP TABLE price', 'CREATE INDEX ON sale (supplier)',
  'CREATE TABLE t (id int PRIMARY KEY)', 'CREATE VIEW v AS SELECT 1', 'GRANT ALL ON sale TO PUBLIC',
  q{SELECT converge.execute_ddl('DROP TABLE price')};
is(state_of($leeds->as_owner, $_), '00000', "but it can $_")
  for 'CREATE TEMP TABLE t (id int); ALTER TABLE t ADD x int',
  'CREATE TABLE till (id int PRIMARY KEY); INSERT INTO till VALUES (1)',
  'ALTER TABLE till ADD x int; CREATE INDEX ON till (x); DROP TABLE till';

# the branch is closed
$leeds->server->stop;
$owner->sql(
	q{SET converge.ddl_consistency = 'all';
	ALTER TABLE sale ADD CONSTRAINT known FOREIGN KEY (supplier) REFERENCES supplier NOT VALID;
	ALTER TABLE sale VALIDATE CONSTRAINT known;
	ALTER TABLE sale ALTER shop TYPE int8, ALTER supplier TYPE int8;
	ALTER TABLE sale ADD carrier int DEFAULT 1 REFERENCES supplier;
	CREATE MATERIALIZED VIEW share AS SELECT 1 / count(*) AS x FROM sale WHERE shop = 8;
	CREATE MATERIALIZED VIEW rest AS SELECT 1 / (2 - count(*)) AS x
		FROM sale WHERE shop = 7 OR id > 5;
	INSERT INTO sale VALUES (3, 7), (9, 8); REFRESH MATERIALIZED VIEW rest;
	SELECT converge.set_branch_access('price', 'own', by => 'shop')});
is(state_of($owner, q{SELECT converge.set_table_options('sale', 'row')}),
	'55000', 'a barrier needs the branches that may write the table');
$leeds->server->start;
$chain->sync;
$leeds->wait_for('SELECT NOT EXISTS (SELECT FROM converge.pending_commands)');
is($leeds->sql('SELECT error FROM converge.command_results WHERE error IS NOT NULL'),
	q{}, 'it has run all commands that it missed');
is( $leeds->sql(
		q{SELECT count(*) FROM pg_constraint WHERE conrelid = 'sale'::regclass
	AND contype = 'f' AND convalidated}),
	2,
	'foreign keys are valid without their parents');
is($leeds->sql('SELECT id FROM sale ORDER BY id'), "1\n3", 'its rows have stayed');
is($leeds->sql('SELECT count(*) FROM pg_matviews WHERE NOT ispopulated'),
	2, 'views that fail on its rows are unpopulated');
is(state_of($leeds->as_owner, 'DELETE FROM sale WHERE id = 3; REFRESH MATERIALIZED VIEW rest'),
	'00000', 'it can refresh one for itself');
my $key = q{SELECT key, on_delete FROM converge.tables WHERE "table" = 'price'::regclass};
is($leeds->sql($key), $office->sql($key), 'it has followed a change of key that did not wait');
is( $leeds->sql(
		q{SELECT DISTINCT code FROM converge.diagnostics
	WHERE code IN ('rows_orphaned', 'branch_foreign_key')}),
	'branch_foreign_key',
	'check() warns of the foreign key, and not of orphans');
is($leeds->sql(q{SELECT * FROM converge.orphans('sale')}), q{}, 'nor does orphans() list any');
is( $owner->sql(
		q{REINDEX TABLE CONCURRENTLY sale;
	SELECT key FROM converge.tables WHERE "table" = 'sale'::regclass}),
	'sale_shop_split_key',
	'a key index that was just replaced is shown');

$owner->sql(q{SELECT converge.set_table_options('sale', 'row')});
$leeds->sql('INSERT INTO sale VALUES (4, 7, NULL, NULL)');
$chain->sync;
is($office->sql('SELECT id FROM sale WHERE shop = 7 ORDER BY id'),
	"1\n4", 'a linked branch answers a barrier, and goes on selling');

# the log no longer has the migrations that the branch has missed
$leeds->pause('office');
$office->pause('leeds');
$leeds->sql('INSERT INTO sale VALUES (5, 7, NULL, NULL)');
$owner->sql(
	q{ALTER TABLE sale RENAME shop TO store; ALTER TABLE sale ADD paid bool NOT NULL DEFAULT true;
	CREATE TABLE stock (id int PRIMARY KEY, store int NOT NULL);
	INSERT INTO stock VALUES (1, 7), (2, 8);
	SELECT converge.set_branch_access('stock', 'own', 'own', 'store');
	CREATE MATERIALIZED VIEW late AS SELECT 1 / count(*) FROM stock WHERE store = 8});
cut_log($office);
$leeds->resume('office');
$office->resume('leeds');
ok($office->happens('SELECT store, paid FROM sale WHERE id = 5', '7|t'), 'an unsent sale arrives');
$chain->sync;
is($leeds->sql('TABLE stock'), '1|7', 'a resync runs the commands, and splits a new table');
is( $leeds->sql(
		q{SELECT ispopulated, (SELECT count(error) FROM converge.command_results)
		FROM pg_matviews WHERE matviewname = 'late'}),
	'f|0',
	'and leaves a view unpopulated that fails on the subset');
my $terms = q{SELECT b, key FROM converge.branch_tables b JOIN converge.tables USING ("table")
	ORDER BY "table"::text};
is($leeds->sql($terms), $office->sql($terms), 'the branch has the terms of the office');
is($office->sql(q{SELECT count(*) FROM converge.diagnostics WHERE code = 'branch_call_refused'}),
	'0', 'the branch has made no forbidden call');

done_testing();
