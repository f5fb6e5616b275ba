# A write that crosses a move of its row is recorded against the move, and can be repeated at the
# office.  The row is never restored under its old key.
use strict;
use warnings;
use Branches;
use Test::More;

# the states of "inline" are in a column, and a row of "parted" moves between partitions
my @tables = qw(plain inline parted);
my $columns = 'id int, shop int NOT NULL, note text, cents int, sold int NOT NULL DEFAULT 0';
my $chain = Branches->new(
	qq{BEGIN;
	CREATE TABLE plain ($columns, PRIMARY KEY (id));
	CREATE TABLE inline ($columns, PRIMARY KEY (shop, id));
	CREATE TABLE parted ($columns, PRIMARY KEY (id, shop)) PARTITION BY LIST (shop);
	CREATE TABLE parted_7 PARTITION OF parted FOR VALUES IN (7);
	CREATE TABLE parted_rest PARTITION OF parted DEFAULT;
	CREATE TABLE asset (id int PRIMARY KEY, shop int NOT NULL, UNIQUE (shop, id));
	CREATE TABLE remark (id int PRIMARY KEY, shop int NOT NULL, asset int NOT NULL, body text,
		FOREIGN KEY (shop, asset) REFERENCES asset (shop, id) ON UPDATE CASCADE);
	CREATE TABLE archive (id int PRIMARY KEY);
	CREATE TABLE article (id int PRIMARY KEY, name text);
	COMMIT});
my $office = $chain->node('office');
my $owner = $office->as_owner;
$office->sql(q{ALTER SYSTEM SET converge.tombstone_retention = '1d'; SELECT pg_reload_conf()});
$owner->sql(q{SELECT converge.move_state('inline', 'column')});
$owner->sql("SELECT converge.set_branch_access('$_', 'own', 'own', 'shop')")
  for @tables, qw(asset remark);
$owner->sql(
	"SELECT converge.set_strategy('$_', 'sold', 'counter');
	INSERT INTO $_ SELECT i, 7, 'open', 100, 5 FROM generate_series(1, 6) i") for @tables;
$owner->sql(
	q{SELECT converge.set_branch_access('article', 'all', 'all');
	INSERT INTO article VALUES (1, 'tea');
	INSERT INTO asset VALUES (1, 7), (2, 7); INSERT INTO remark VALUES (1, 7, 1, 'new')});
my ($leeds, $york) = ($chain->open_branch(leeds => 7), $chain->open_branch(york => 8));
my $till = $leeds->as_owner;
$chain->sync;

sub losses
{
	my ($node, $table) = @_;
	return $node->sql(
		"SELECT string_agg(DISTINCT key ->> 'id' || ':' || kind, ' ') FROM converge.losses
		WHERE \"table\" = '$table'::regclass AND NOT acknowledged");
}

sub commands
{
	my ($node, $table, @choices) = @_;
	return $node->as_owner->sql(
		"SELECT string_agg(command, ' ') FROM converge.choices('$table')
		WHERE choice = ANY ('{" . join(',', @choices) . "}')");
}

# Returns the SQLSTATE with which restore() fails on a node, or "ok".  Nothing is changed.
sub restoring
{
	my ($node, $table, $id) = @_;
	return $node->as_owner->sql(
		qq{CREATE FUNCTION pg_temp.attempt() RETURNS text LANGUAGE plpgsql AS \$\$
		BEGIN
			PERFORM converge.preview_restore('$table', '{"id": $id, "shop": 7}');
			RETURN 'ok';
		EXCEPTION WHEN OTHERS THEN RETURN SQLSTATE;
		END \$\$; SELECT pg_temp.attempt()});
}

$leeds->pause('office');
$office->pause('leeds');
for my $table (@tables)
{
	$owner->sql(
		"UPDATE $table SET shop = 8, cents = 90, sold = sold + 10 WHERE id IN (1, 2);
		UPDATE $table SET shop = 0, id = 13 WHERE id = 3; UPDATE $table SET shop = 8 WHERE id = 13;
		UPDATE $table SET shop = 8 WHERE id = 4; DELETE FROM $table WHERE id = 5");
	$till->sql($_)
	  for "UPDATE $table SET note = 'it''s green', sold = sold + 2 WHERE id IN (1, 3, 5)",
	  "UPDATE $table SET sold = sold - 3 WHERE id = 1", "DELETE FROM $table WHERE id = 2",
	  "UPDATE $table SET id = 14 WHERE id = 4";
}
$owner->sql(
	q{UPDATE asset SET shop = 8 WHERE id = 1; DELETE FROM asset WHERE id = 2;
	UPDATE article SET id = 2});
$owner->sql(
	q{WITH gone AS (DELETE FROM plain WHERE id = 6 RETURNING id) INSERT INTO archive TABLE gone});
$till->sql(
	q{INSERT INTO remark VALUES (2, 7, 1, 'broken'), (3, 7, 2, 'rusty');
	UPDATE remark SET body = 'used' WHERE id = 1; UPDATE plain SET note = 'late' WHERE id = 6});
$leeds->resume('office');
$office->resume('leeds');
$chain->sync;

for my $table (@tables)
{
	my $expected =
	  '1:moved 2:moved 3:moved 4:moved 5:deleted' . ($table eq 'plain' ? ' 6:deleted' : '');
	is(losses($_, $table), $expected, "$table: late writes are on record at " . $_->name)
	  for $office, $leeds;
	is( join(' ', map { restoring($_, $table, 1), restoring($_, $table, 2) } $office, $leeds),
		'55000 55000 55000 55000',
		"$table: restore() refuses a row that has moved");
	is(restoring($office, $table, 5), 'ok', "$table: it takes one that was deleted");
	unlike(
		commands($leeds, $table, qw(restore repeat delete)),
		qr/"id": [1-4]\b|UPDATE|DELETE/,
		"$table: the old shop is offered no repair of a row that has moved");
	$owner->sql(
		"SELECT command FROM converge.choices('$table') WHERE choice IN ('repeat', 'delete')
			AND command !~ 'id = ''4''' \\gexec");
}
$chain->sync;
is( $york->sql("SELECT id, note, cents, sold FROM $_ ORDER BY id"),
	"1|it's green|90|14\n4|open|100|5\n13|it's green|100|7",
	"$_: the choices repeat the updates, the counts and the delete at the new shop") for @tables;
is($leeds->sql("SELECT count(*) FROM $_ WHERE id = 14"),
	0, "$_: and remove one of two rows that two moves have left")
  for @tables;
is(restoring($office, 'plain', 6), 'ok', 'a row that seems archived can be restored');
like(
	$leeds->as_owner->sql(
		q{SELECT what_to_do FROM converge.diagnostics WHERE subject LIKE '%inline'}),
	qr/At an office, this query lists/,
	'check() sends the shop to the office');
is( $office->sql(
		q{SELECT converge_internal.move_tag(converge_internal.state(a)) IS NULL FROM article a}),
	'f',
	'a row of a table that is not split gets a tag too');

$owner->sql(q{SELECT count(*) FROM converge.acknowledge('inline')});
ok( $leeds->happens(
		q{SELECT count(*) FROM converge.losses WHERE "table" = 'inline'::regclass
		AND NOT acknowledged}, 0),
	'acknowledging them at the office ends the records of the shop');

# children
is(losses($office, 'remark'), '1:moved', 'a child that a cascade has moved counts as moved');

# Returns the remarks that would have a parent after the choices, which are rolled back.
sub mended_children
{
	my $commands = commands($office, 'remark', qw(repeat follow restore));
	my $shown = $owner->sql(
		"BEGIN; $commands
		SELECT 'rows ' || string_agg(concat_ws(':', id, shop, body), ' ' ORDER BY id) FROM remark
		WHERE (shop, asset) IN (SELECT shop, id FROM asset); ROLLBACK");
	return $shown =~ s/.*rows //sr;
}
is( mended_children(),
	'1:8:used 2:8:broken 3:7:rusty',
	'a late child follows a moved parent, and a deleted parent is restored');
unlike(commands($leeds, 'remark', 'follow'), qr/./, 'the shop does not learn where the parent is');

$office->sql(q{ALTER SYSTEM SET converge.tombstone_retention = 0; SELECT pg_reload_conf()});
$office->wait_for(q{SELECT count(*) = 0 FROM converge.tombstones WHERE relid = 'asset'::regclass});
is(mended_children(), '1:8:used 2:8:broken 3:7:rusty', 'also after the tombstones have expired');
is(restoring($office, 'asset', 1), '55000', 'and restore() still refuses the moved parent');

# more rows than are looked for one by one
$office->sql(q{ALTER SYSTEM SET converge.tombstone_retention = '1d'; SELECT pg_reload_conf()});
$owner->sql(
	q{SELECT count(*) FROM converge.acknowledge(); DELETE FROM remark;
	INSERT INTO plain SELECT i, 7, 'open', 100, 5 FROM generate_series(101, 250) i;
	INSERT INTO asset SELECT i, 7 FROM generate_series(101, 250) i});
$chain->sync;
$leeds->pause('office');
$office->pause('leeds');
$owner->sql("UPDATE $_ SET shop = 8 WHERE id > 100") for qw(plain asset);
$till->sql(
	q{UPDATE plain SET sold = sold + id WHERE id > 100;
	INSERT INTO remark SELECT id, 7, id, 'late' FROM asset WHERE id > 100});
$leeds->resume('office');
$office->resume('leeds');
$chain->sync;
$owner->sql(commands($office, 'plain', 'repeat') . commands($office, 'remark', 'follow'));
is($office->sql('SELECT count(*) FROM plain WHERE shop = 8 AND sold = 5 + id AND id > 100'),
	150, 'one call of choices() repeats the late updates of many rows');
is($office->sql('SELECT count(*) FROM remark WHERE shop = 8'), 150, 'and moves all late children');

done_testing();
