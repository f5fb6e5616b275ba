# Quarantined and deleted rows outlive migrations: they are found by their new keys, compared by
# their new values, and stop no command on a node where they have returned already.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)]);
my ($one, $two) = map { $_->as_owner } $g->nodes;
my $free = q{UPDATE T SET name = 'y'};
my $text_ids = 'ALTER id TYPE text, ALTER id SET DEFAULT gen_random_uuid()';

# Each table has the row (1, 20, 'x'), and its twin (2, 20, 'x') in quarantine.  A case has the
# statements to run, and the result: the ids in the table | the number of quarantined rows.
my @cases = (
	[ 'ALTER TABLE T ALTER id TYPE bigint', 'DELETE FROM T', '|0' ],
	[ 'ALTER TABLE T ALTER id TYPE bigint', 'TRUNCATE T', '|0' ],
	[ 'ALTER TABLE T ALTER id TYPE bigint', q{SELECT converge.erase('T', '2')}, '1|0' ],
	[ 'ALTER TABLE T ALTER name TYPE varchar(20)', 'DELETE FROM T', '|0' ],
	[ 'ALTER TABLE T ALTER id TYPE text', $free, '1,2|0' ],
	[ "ALTER TABLE T $text_ids", 'DELETE FROM T', '|0' ],
	[ "ALTER TABLE T ALTER name TYPE text USING name || '!'; DELETE FROM T", '|0' ],
	[
		'CREATE UNIQUE INDEX ON T (upper(name));
		ALTER TABLE T DROP CONSTRAINT T_name_key; DELETE FROM T',
		'|0'
	],
	[ 'ALTER TABLE T ALTER id TYPE numeric', $free, '1,2|0' ],
	[ 'ALTER TABLE T ALTER id TYPE int USING id * 2', $free, '2,4|0' ],
	[ 'ALTER TABLE T ALTER id TYPE int USING id * 2', 'DELETE FROM T', '|0' ],
	[
		'ALTER TABLE T ADD x int DEFAULT 1, ADD UNIQUE (name, x), DROP CONSTRAINT T_name_key',
		'DELETE FROM T', '|0'
	],
	[ 'ALTER TABLE T ALTER n TYPE numeric', $free, '1,2|0' ],
	[ 'ALTER TABLE T ALTER mood TYPE text; DROP TYPE T_mood', $free, '1,2|0' ],
	[
		q{BEGIN; ALTER TYPE T_mood RENAME TO T_old; CREATE TYPE T_mood AS ENUM ('good');
		ALTER TABLE T ALTER mood TYPE T_mood USING mood::text::T_mood; DROP TYPE T_old; COMMIT},
		$free, '1,2|0'
	],
	[ 'BEGIN; TRUNCATE T; ALTER TABLE T ADD x int NOT NULL; COMMIT', '|0' ],
	[ 'BEGIN; TRUNCATE T; ALTER TABLE T ALTER id TYPE text; COMMIT', '|0' ],
	[ 'BEGIN; TRUNCATE T; SAVEPOINT s; ALTER TABLE T ADD x int; ROLLBACK TO s; COMMIT', '|0' ],
	[ "BEGIN; $free; ALTER TABLE T ADD CHECK (id < 2); COMMIT", '1|1' ],
	[ "BEGIN; $free; CREATE UNIQUE INDEX ON T (mood); COMMIT", '1|1' ]);
my @tables = ((map { "t$_" } 0 .. $#cases), qw(shown resent));

$one->sql(
	"CREATE TYPE ${_}_mood AS ENUM ('good', 'bad');
	CREATE TABLE $_ (id int PRIMARY KEY, n int, name text UNIQUE, mood ${_}_mood)") for @tables;
$g->wait_converged(@tables);
$g->pause;
$one->sql(join ';', map { "INSERT INTO $_ VALUES (1, 20, 'x', 'good')" } @tables);
$two->sql(join ';', map { "INSERT INTO $_ VALUES (2, 20, 'x', 'good')" } @tables);
$g->resume;
$g->wait_converged(@tables);

for my $i (0 .. $#cases)
{
	my ($table, @steps) = ($tables[$i], @{ $cases[$i] });
	my $expected = pop @steps;
	my $waiting =
	  qq{SELECT count(*) FROM converge.quarantined_rows WHERE "table" = '$table'::regclass};
	$one->sql(s/\bT(?=\b|_)/$table/gr) for @steps;
	$g->wait_converged;
	my $query = "SELECT (SELECT string_agg(id::text, ',' ORDER BY id) FROM $table), ($waiting)";
	ok($one->happens($query, $expected) && $two->happens($query, $expected), join '; ', @steps);
}

$one->sql(
	q{ALTER TABLE shown ALTER n TYPE real USING n / 8.0, ALTER mood TYPE text;
	ALTER TABLE shown RENAME n TO weight; DROP TYPE shown_mood});
my $row = '{"id": 2, "mood": "good", "name": "x", "weight": 2.5}';
is($one->sql(q{SELECT "row" FROM converge.quarantined_rows WHERE "table" = 'shown'::regclass}),
	$row, 'a quarantined row is shown with the present names and types');
$one->sql(q{DELETE FROM shown; SELECT converge.restore('shown', '{"id": 2}')});
is($one->sql(q{SELECT to_jsonb(s) - '_converge' FROM shown s}), $row, 'and is restored so');

# A node that replicates a table again has lost its quarantine, and asks for all rows.
$one->sql('ALTER TABLE resent ALTER id TYPE text USING id * 10');
$g->wait_converged;
$g->node('b')->sql(
	q{SET converge.replicate_ddl = off;
	SELECT converge.unreplicate('resent'); SELECT converge.replicate('resent')});
ok( $two->happens(
		q{SELECT key ->> 'id' FROM converge.quarantined_rows WHERE "table" = 'resent'::regclass
		UNION ALL SELECT id FROM resent ORDER BY 1}, "10\n20"),
	'a quarantined row is sent again after its key was converted');
$g->converged_ok('after all these migrations', @tables);
is($two->sql('SELECT count(*) FROM converge.command_results WHERE error IS NOT NULL'),
	0, 'no command has failed');

# A value that its conversion fails for is not taken as it was.
$one->sql(
	q{CREATE TABLE cents (id int PRIMARY KEY, price int);
	CREATE TABLE spread (id int PRIMARY KEY, price int)});
$g->wait_converged(qw(cents spread));
$g->pause;
$one->sql(
	'ALTER TABLE cents ALTER price TYPE int USING price * 100;
	ALTER TABLE spread ALTER id TYPE int USING id * 100');
$two->sql("INSERT INTO $_ VALUES (1, 1), (30000000, 30000000)") for qw(cents spread);
$g->resume;
$g->converged_ok('late rows overflow in their conversions', qw(cents spread));
is( $_->sql(
		q{SELECT * FROM cents; SELECT * FROM spread;
		SELECT "row" ->> 'price', reason FROM converge.quarantined_rows
		WHERE "table"::text IN ('cents', 'spread') ORDER BY 1}),
	"1|100\n100|1\n30000000|value\nnot converted: 30000000|value",
	'they are quarantined on ' . $_->name) for $one, $two;

# A row that only overlaps returns after a delete: on the other node at once, and here later.
$one->sql(
	'CREATE TABLE booking (id int PRIMARY KEY, days int4range, EXCLUDE USING gist (days WITH &&))');
$g->wait_converged('booking');
$g->pause;
$one->sql(q{INSERT INTO booking VALUES (1, '[1,5)')});
$two->sql(q{INSERT INTO booking VALUES (2, '[3,7)')});
$g->resume;
$g->wait_converged('booking');
$one->sql('BEGIN; DELETE FROM booking; ALTER TABLE booking ADD CHECK (id < 2); COMMIT');
$g->converged_ok('a row returns just before a constraint that it violates', 'booking');

# A partition may order its columns differently.
$one->sql(
	q{CREATE TABLE part (id int, day int, name text, PRIMARY KEY (id, day), UNIQUE (name, day))
		PARTITION BY LIST (day);
	CREATE TABLE part_1 (name text, day int NOT NULL, id int NOT NULL);
	ALTER TABLE part ATTACH PARTITION part_1 FOR VALUES IN (1)});
$g->wait_converged('part');
$g->pause;
$one->sql(q{INSERT INTO part VALUES (1, 1, 'x')});
$two->sql(q{INSERT INTO part VALUES (2, 1, 'x')});
$g->resume;
$g->wait_converged('part');
$one->sql("ALTER TABLE part $text_ids");
is( $one->sql(
		q{DELETE FROM part_1; SELECT lost FROM converge.losses WHERE "table" = 'part'::regclass}),
	'{"id": "2", "day": 1, "name": "x"}',
	'a delete in a partition ends a duplicate whose key was converted');

# --- tombstones -----------------------------------------------------------------------------------
# Enough rows are deleted for their tombstones to be packed.
my %keys = (
	as_text => [ 'int', 'text' ],
	doubled => [ 'int', 'int USING id * 2' ],
	as_number => [ 'text', 'int USING id::int' ]);
$_->set('converge.tombstone_retention' => '1d') for $g->nodes;
$one->sql(
	"CREATE TABLE $_ (id $keys{$_}[0] PRIMARY KEY, n int);
	SELECT converge.set_table_options('$_', 'column', 'delete_wins');
	INSERT INTO $_ SELECT i, 0 FROM generate_series(1, 1500) i") for sort keys %keys;
$one->sql(q{INSERT INTO as_number VALUES ('none', 0)});
$g->wait_converged(keys %keys);
$g->pause;
$one->sql("DELETE FROM $_ WHERE id <> '1'; ALTER TABLE $_ ALTER id TYPE $keys{$_}[1]")
  for sort keys %keys;
$two->sql("UPDATE $_ SET n = 1 WHERE id IN ('1', '2', '1400')") for sort keys %keys;
$two->sql(q{UPDATE as_number SET n = 1 WHERE id = 'none'});
$g->resume;
$g->converged_ok('updates meet deletes from before a conversion of the key', sort keys %keys);
is(join(' ', map { $one->sql("SELECT * FROM $_") } sort keys %keys),
	'1|1 1|1 2|1', 'the deleted rows stay deleted');
is($one->sql("SELECT count(*) FROM converge.compare('$_', 'b')"),
	0, "compare() can read the keys of $_")
  for sort keys %keys;

$one->sql(
	q{CREATE TABLE tag (id text PRIMARY KEY); INSERT INTO tag VALUES ('a'), ('A'), ('B');
	DELETE FROM tag WHERE id <> 'a'; ALTER TABLE tag ALTER id TYPE text USING lower(id)});
$g->wait_converged('tag');
is(join(' ', map { $_->tombstones('tag') } $g->nodes),
	'1 1', 'a deleted row does not get the key of a row that stays');

$one->sql(
	q{CREATE TABLE parent (id int PRIMARY KEY, name text); INSERT INTO parent VALUES (1, 'ann');
	CREATE TABLE child (id int PRIMARY KEY, parent int REFERENCES parent)});
$g->wait_converged('parent');
$g->pause;
$one->sql('DELETE FROM parent');
$two->sql('INSERT INTO child VALUES (1, 1)');
$g->resume;
$g->wait_converged('child');
$one->sql('ALTER TABLE parent RENAME id TO number');
$_->set('converge.tombstone_retention' => '0') for $g->nodes;
ok( $one->happens(
		q{SELECT lost FROM converge.losses WHERE "table" = 'parent'::regclass},
		'{"name": "ann", "number": 1}'),
	'the parent of an orphan outlives its tombstone, though its key was renamed');

# --- late rows of dropped types -------------------------------------------------------------------
$one->sql(
	q{CREATE TYPE size AS ENUM ('small', 'large'); CREATE TYPE pair AS (a int, b int);
	CREATE TABLE box (id int PRIMARY KEY, size size, sizes size[], pair pair, rank size)});
$g->wait_converged('box');
$g->pause;
$one->sql(
	q{ALTER TABLE box ALTER size TYPE text, ALTER sizes TYPE text[], ALTER pair TYPE text,
		ALTER rank TYPE int USING CASE rank WHEN 'small' THEN 1 WHEN 'large' THEN 2 END;
	DROP TYPE size, pair});
$two->sql(q{INSERT INTO box VALUES (1, 'large', '{small,large}', (1, 2), 'large')});
$g->resume;
$g->converged_ok('a row arrives although the former types of its columns were dropped', 'box');
is($one->sql('SELECT * FROM box'), '1|large|{small,large}|(1,2)|2', 'with its values');

# Neither the order of an enum's labels nor a binary format outlives its type.
my %lost = (
	ordered => [
		"CREATE TYPE grade AS ENUM ('low', 'high')",
		'DROP TYPE grade',
		'grade', 'high',
		"bool USING v > 'low'",
		'type "public.grade" does not exist', 't'
	],
	binary => [
		'CREATE EXTENSION ltree',
		'DROP EXTENSION ltree',
		'ltree', 'a.b', 'text', 'type public.ltree, which no longer exists', 'a.b'
	]);
for my $case (sort keys %lost)
{
	my ($create, $drop, $type, $value, $conversion, $error, $result) = @{ $lost{$case} };
	$one->sql("$create; CREATE TABLE t_$case (id int PRIMARY KEY, v $type)");
	$g->wait_converged("t_$case");
	$g->pause;
	$one->sql("ALTER TABLE t_$case ALTER v TYPE $conversion; $drop");
	$two->sql("INSERT INTO t_$case VALUES (1, '$value')");
	$g->resume;
	ok($g->node('a')->happens('SELECT last_error FROM converge.stat_peers', qr/\Q$error/),
		"a late value of the dropped type $type waits");
	$one->sql($create);
	$g->wait_converged("t_$case");
	is($one->sql("SELECT v FROM t_$case"), $result, 'until the type is created again');
}

done_testing();
