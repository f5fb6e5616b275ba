# Labels in migrations: renames, drops, copies of tables, partitions, and what tools must not drop.
use strict;
use warnings;
use Branches;
use Test::More;

# Returns the statement that calls set_branch_access().
sub access { return "SELECT converge.set_branch_access($_[0]);" }

my $chain = Branches->new(
	q{CREATE TABLE sale (id int PRIMARY KEY, shop int NOT NULL);
	CREATE TABLE line (id int PRIMARY KEY, sale int REFERENCES sale);
	CREATE TABLE item (id int, day int, shop text, to_shop text, PRIMARY KEY (id, day))
		PARTITION BY RANGE (day);
	CREATE TABLE item_1 PARTITION OF item FOR VALUES FROM (0) TO (10);
	CREATE TABLE item_2 (gone int, to_shop text, shop text, day int NOT NULL, id int NOT NULL);
	ALTER TABLE item_2 DROP gone;
	ALTER TABLE item ATTACH PARTITION item_2 FOR VALUES FROM (10) TO (20);
	CREATE TABLE part (id int, item int, day int NOT NULL,
		FOREIGN KEY (item, day) REFERENCES item ON UPDATE CASCADE) PARTITION BY RANGE (day);
	CREATE TABLE part_1 PARTITION OF part FOR VALUES FROM (0) TO (10);
	CREATE TABLE part_2 PARTITION OF part DEFAULT;
	CREATE TABLE mine (id int PRIMARY KEY, _branch text);
	INSERT INTO sale VALUES (1, 7), (2, 8); INSERT INTO line VALUES (1, 1), (2, 2);
	INSERT INTO item VALUES (1, 1, '7'), (2, 11, 'a "b"'); INSERT INTO part VALUES (1, 1, 1)});
my $office = $chain->node('office')->as_owner;
$office->sql(
	join '',
	map { access($_) } q{'sale', 'own', 'own', 'shop'},
	q{'line', 'own', 'own', through => 'sale'},
	q{'item', 'own', 'own', 'shop', nulls => 'none', also_read_by => 'to_shop'},
	q{'part', 'own', 'own', through => 'item'});
my $bath = $chain->open_full_shop('bath')->as_owner;
my $leeds = $chain->open_branch(leeds => 7)->as_owner;

# Returns the ids and labels of some rows on a node.
sub labels
{
	my ($node, $from) = @_;
	return $node->sql("SELECT string_agg(id || _branch, ' ' ORDER BY id) FROM $from");
}

$office->fails_ok($_, '2BP01', qr/row_states\.md/, "refused: $_")
  for 'ALTER TABLE line DROP _branch', 'ALTER TABLE line DROP _branch CASCADE',
  'ALTER TABLE line ALTER _branch DROP NOT NULL', 'ALTER TABLE line ALTER _branch TYPE text',
  'ALTER TABLE line RENAME _branch TO x', 'DROP INDEX line__branch_split_key',
  'ALTER TABLE part DROP _branch_row', 'DROP TRIGGER "~branch" ON line',
  'DROP TRIGGER "~branch_children" ON sale', 'ALTER TRIGGER "~branch" ON line RENAME TO x',
  'ALTER TABLE item DROP CONSTRAINT "~branch_owner"';
$office->fails_ok(access(q{'mine', 'own', by => '_branch', nulls => 'own'}),
	'42701', qr/Rename/, 'a name clash');
$office->fails_ok(
	q{CREATE TRIGGER "~last" BEFORE UPDATE ON line FOR EACH ROW
	EXECUTE FUNCTION suppress_redundant_updates_trigger()},
	'55000', qr/after trigger "~branch"/, 'no trigger comes after the label');
$office->fails_ok(q{ALTER TABLE item ALTER shop TYPE text USING upper(shop)},
	'23514', qr/~branch_owner/, 'no conversion changes whose a row is');

# partitions and composite keys
is(labels($office, 'item'), '1{7} 2{"a \"b\""}', 'values are quoted as in an array');
$office->sql(
	q{UPDATE item SET day = 12, to_shop = '8' WHERE id = 1; INSERT INTO part VALUES (2, 1, 12)});
is(labels($office, 'part'), '1{7,8} 2{7,8}', 'children follow a parent to another partition');
$office->sql(
	q{UPDATE item SET day = 2, _branch = '{}' WHERE id = 1; UPDATE item SET day = 13
	WHERE id = 1});
is(labels($office, 'item WHERE id = 1') . labels($office, 'part'),
	'1{}1{} 2{}', 'a row that is taken from the shops stays away there');
$office->sql(
	q{UPDATE item SET _branch = NULL;
	CREATE TABLE item_3 (id int NOT NULL, day int NOT NULL, shop text, to_shop text,
		PRIMARY KEY (id, day));
	INSERT INTO item_3 VALUES (3, 21, '7');
	ALTER TABLE item ATTACH PARTITION item_3 FOR VALUES FROM (20) TO (30);
	CREATE TABLE item_4 (LIKE item INCLUDING ALL); INSERT INTO item_4 VALUES (4, 31, '7');
	ALTER TABLE item ATTACH PARTITION item_4 FOR VALUES FROM (30) TO (40);
	ALTER TABLE item DETACH PARTITION item_4});
$chain->sync;
$leeds->sql(q{INSERT INTO item_4 VALUES (5, 32, '7')});
$chain->sync;
$office->sql('ALTER TABLE item ATTACH PARTITION item_4 FOR VALUES FROM (30) TO (40)');
$chain->sync;
is( labels($_, q{item WHERE shop = '7'}) . labels($_, 'part'),
	'1{7,8} 3{7} 4{7} 5{7}1{7,8} 2{7,8}',
	'tables are attached and detached') for $office, $bath, $leeds;

# copies, and columns by position
is( $leeds->sql(
		"CREATE TEMP TABLE p (LIKE part); CREATE TEMP TABLE i (LIKE item INCLUDING ALL);
		COPY p FROM stdin;\n9\t1\t13\n\\.\n
		INSERT INTO i SELECT * FROM item; UPDATE i SET shop = '9';
		INSERT INTO part SELECT * FROM p RETURNING _branch"),
	'{7,8}',
	'a copy of a table can be filled');
$office->sql('ALTER TABLE line ADD note text');
$office->fails_ok($_, '42804', qr/INSERT INTO line \(id, sale, note\)/, "refused: $_")
  for q{INSERT INTO line VALUES (3, 1, 'lost')}, q{INSERT INTO line SELECT 3, 1, NULL},
  q{MERGE INTO line USING sale ON false WHEN NOT MATCHED THEN INSERT VALUES (3, 1, 'lost')};
$office->sql(
	q{INSERT INTO line (id, sale, _branch) VALUES (3, 1, NULL); INSERT INTO line VALUES (4, 1);
	INSERT INTO line SELECT 5, sale, _branch, 'copy' FROM line WHERE id = 1});

# renames and wider ids, while a shop is closed
$chain->sync;
$leeds->server->stop;
$office->sql(
	q{ALTER TABLE line DROP CONSTRAINT line_sale_fkey; ALTER TABLE sale RENAME id TO "No.";
	ALTER TABLE sale RENAME shop TO store; ALTER TABLE line RENAME sale TO "it's";
	ALTER TABLE sale RENAME TO "Sale, 2"; CREATE SCHEMA s; ALTER TABLE "Sale, 2" SET SCHEMA s;
	ALTER SCHEMA s RENAME TO t; ALTER TABLE line ALTER "it's" TYPE bigint;
	ALTER TABLE item RENAME to_shop TO receiver; ALTER TABLE line DISABLE TRIGGER "~branch"});
$leeds->start;
$leeds->wait_ready;
$chain->sync;
$leeds->sql(q{INSERT INTO line VALUES (6, 1); INSERT INTO item VALUES (6, 1, '7', '8')});
$chain->sync;
$bath->sql(q{INSERT INTO line VALUES (7, 2); UPDATE t."Sale, 2" SET store = 7 WHERE "No." = 2});
$chain->sync;
is( labels($_, 'line') . labels($_, 'item WHERE id = 6'),
	'1{7} 2{7} 3{7} 4{7} 5{7} 6{7} 7{7}6{7,8}',
	'the sources follow renames') for $office, $leeds;
my $through = $office->sql(
	q{SELECT through FROM converge.branch_tables
	WHERE "table" = 'line'::regclass});
is($through, 't."Sale, 2"', 'the view names the parent');
$office->runs_ok(access("'line', 'own', 'own', through => '$through'"), 'as the call takes it');

# a plain split gets a label, and loses it
my (undef, undef, $error) = $office->try('ALTER TABLE t."Sale, 2" ALTER store DROP NOT NULL');
$office->sql($error =~ /(SELECT converge\.set_branch_access.*)/ ? $1 : 'no hint');
$office->runs_ok('ALTER TABLE t."Sale, 2" ALTER store DROP NOT NULL', 'the hint frees the column');
$office->sql(q{UPDATE t."Sale, 2" SET _branch = '{}' WHERE "No." = 2});
$chain->sync;
is(labels($leeds, 'line'), '1{7} 3{7} 4{7} 5{7} 6{7}', 'the children follow the label now');
$office->sql('ALTER TABLE t."Sale, 2" ALTER store SET NOT NULL;'
	  . access(q{'t."Sale, 2"', 'own', 'own', 'store'})
	  . 'ALTER TABLE t."Sale, 2" DROP _branch; INSERT INTO t."Sale, 2" VALUES (3, 7)');
$chain->sync;
is(labels($leeds, 'line WHERE id IN (2, 7)'), '2{7} 7{7}', 'and the plain column again');

# the last source goes
(undef, undef, $error) = $office->try('DROP TABLE t."Sale, 2"');
like($error, qr/WARNING: +table "line" has lost the source/, 'dropping the parent warns');
$office->sql(q{ALTER TABLE item DROP receiver; INSERT INTO item VALUES (7, 1, '7')});
$chain->sync;
$leeds->sql('INSERT INTO line VALUES (8, 99)');
$chain->sync;
is(labels($office, 'line WHERE id > 6'), '7{7} 8{7}', 'rows then belong to who inserts them');
my $triggers = q{SELECT string_agg(pg_get_triggerdef(oid) || tgenabled::text, '; '
	ORDER BY tgrelid::regclass::text, tgname) FROM pg_trigger WHERE tgname ~ '^~branch'};
is($_->sql($triggers), $office->sql($triggers), 'all nodes have the same triggers')
  for $bath, $leeds;
$chain->is_well_ok(qw(office bath leeds));

# a dump, and the way out
$office->sql('CREATE TABLE kid (id int PRIMARY KEY, line int REFERENCES line);'
	  . access(q{'kid', 'own', 'own', through => 'line'})
	  . q{INSERT INTO kid VALUES (1, 1), (2, 2); UPDATE line SET _branch = '{}' WHERE id = 2});
$chain->sync;
my $rows = q{SELECT string_agg(p::text, ' ' ORDER BY id) FROM part p};
my ($had, $had_triggers) = map { $office->sql($_) } $rows, $triggers;
$chain->dump_office;
PostgreSQL::Test::Utils::system_or_bail(qw(pg_restore --clean --if-exists -d),
	$office->connstr, $chain->{_dump});
$office->sql('INSERT INTO kid VALUES (3, 1)');
$chain->sync;
is($_->sql("$rows; $triggers"), "$had\n$had_triggers", 'a dump brings the labels back')
  for $office, $bath;
ok($leeds->happens('SELECT count(*) FROM kid', 2), 'and the shop its rows');
my $alone = $chain->node('leeds');
$alone->runs_ok(
	q{SELECT converge.leave_group(); SET converge.replicate_ddl = off;
	SELECT converge.unreplicate("table") FROM converge.tables; DROP EXTENSION pg_converge;
	INSERT INTO part VALUES (9, 1, 13); UPDATE item SET shop = '9'},
	'the extension can be removed');

done_testing();
