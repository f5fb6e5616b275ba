# A constraint costs one row its place and nothing else: who has a value stays, whatever
# else he writes, and a quarantined row can be ended.
use strict;
use warnings;
use Converge;
use Test::More;

my $g =
  Converge->new_group(names => [qw(a b)], exclude => [qw(talk_column talk_outside)], proxied => 1);
my ($a, $b) = $g->nodes;

sub rows_ok
{
	my ($sql, $want, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	ok($_->wait_for($sql, $want), "$what, on " . $_->name) for $g->nodes;
}

# --- a claim is as old as its value -----------------------------------------------------
$g->all(
	'CREATE TABLE room (id int PRIMARY KEY, door int UNIQUE, phone text, building text,
	during int4range, UNIQUE (building, phone), EXCLUDE USING gist (during WITH &&))'
);
$g->replicate('room');
$g->cut('a', 'b');
$a->sql(
	"INSERT INTO room VALUES (1, 10, '555', 'east', '[0,10)'), (2, 20, '556', 'east', '[10,20)')");
$b->sql(
	"INSERT INTO room VALUES (3, 30, '555', 'east', '[30,40)'), (4, 40, '700', 'west', '[15,18)')");
$a->sql("UPDATE room SET door = 11 WHERE id = 1; UPDATE room SET phone = '557' WHERE id = 2");
$g->heal('a', 'b');
$g->converged_ok('two rooms lose to others', 'room');
rows_ok(
	"SELECT string_agg(id || ':' || door || ':' || phone, ' ' ORDER BY id) FROM room",
	'1:11:555 2:20:557',
	'who was first has a new door, and his phone');
$b->sql("UPDATE room SET door = 12, during = '[1,2)' WHERE id = 1");
rows_ok(
	"SELECT string_agg(id || ':' || door, ' ' ORDER BY id) FROM room",
	'1:12 2:20',
	'the first claim stays when both nodes know of the other');
$b->sql("UPDATE room SET phone = '999' WHERE id = 1");
rows_ok(
	"SELECT string_agg(id::text, ' ' ORDER BY id) FROM room",
	'1 2 3',
	'who gives the phone up lets the other one in');

# Three rows, each first with one value and second with another, that come in another order on each
# node.
$g->all('CREATE TABLE ring (id int PRIMARY KEY, x int UNIQUE, y int UNIQUE, z int UNIQUE)');
$g->replicate('ring');
$a->sql('INSERT INTO ring VALUES (1, 1, 10, 100), (2, 2, 20, 200), (3, 3, 30, 300)');
$g->converged_ok('three rows', 'ring');
$g->cut('a', 'b');
$a->sql('UPDATE ring SET x = 50 WHERE id = 1; UPDATE ring SET y = 60 WHERE id = 2');
$b->sql(
	'UPDATE ring SET x = 50 WHERE id = 2; UPDATE ring SET y = 60 WHERE id = 3;
	UPDATE ring SET z = 70 WHERE id = 3'
);
$a->sql('UPDATE ring SET z = 70 WHERE id = 1');
$g->heal('a', 'b');
$g->converged_ok('values that are claimed in a circle', 'ring');
my %seen = map { $_->sql("SELECT string_agg(id::text, ' ' ORDER BY id) FROM ring") => 1 } $g->nodes;
is_deeply([ keys %seen ], ['2'], 'one row comes first, and it is the same on both nodes');
rows_ok("SELECT count(*) FROM converge.quarantine WHERE relid = 'ring'::regclass",
	'2', 'the other rows of the circle are quarantined');
$a->sql(q{SELECT converge.discard('ring', '{"id": 3}')});
rows_ok(
	"SELECT string_agg(id::text, ' ' ORDER BY id) FROM ring",
	'1',
	'without one row of the circle, the older claim wins');

# --- who writes a value and knows of those that want it comes first ---------------------------
for my $state (qw(column outside))
{
	$g->all(
		"CREATE TABLE talk_$state (id int PRIMARY KEY, hall int, at int4range,
			title text, UNIQUE (hall, title), EXCLUDE USING gist (at WITH &&));
		SELECT converge.replicate('talk_$state', state => '$state')"
	);
	$g->cut('a', 'b');
	$a->sql("INSERT INTO talk_$state VALUES (1, 1, '[10,12)', 'red')");
	$b->sql("INSERT INTO talk_$state VALUES (2, 1, '[11,13)', 'blue')");
	$g->heal('a', 'b');
	$g->converged_ok('two talks at one time', "talk_$state");
	$b->sql(
		"BEGIN; DELETE FROM talk_$state WHERE id = 1;
		INSERT INTO talk_$state VALUES (3, 1, '[10,13)', 'green'); COMMIT"
	);
	$g->converged_ok('the first talk is replaced', "talk_$state");
	rows_ok("SELECT title FROM talk_$state", 'green', 'the replacing talk stays');
	$a->sql("UPDATE talk_$state SET at = '[20,21)'");
	rows_ok(
		"SELECT string_agg(title, ' ' ORDER BY title) FROM talk_$state",
		'blue green',
		'the quarantined talk comes in once the other has moved');
	$a->sql(
		"BEGIN; UPDATE talk_$state SET at = '[30,31)' WHERE id = 2;
		UPDATE talk_$state SET at = '[12,13)' WHERE id = 3; COMMIT"
	);
	rows_ok(
		"SELECT string_agg(title || at, ' ' ORDER BY title) FROM talk_$state",
		'blue[30,31) green[12,13)',
		'two talks may change places');
}

# --- values that an index makes of others --------------------------------------------------------
$g->all(<<'SQL');
CREATE TABLE label (id int, area int, name text, code int, PRIMARY KEY (id, area))
	PARTITION BY LIST (area);
CREATE TABLE label_1 PARTITION OF label FOR VALUES IN (1);
CREATE UNIQUE INDEX ON label (area, lower(name));
CREATE UNIQUE INDEX ON label (area, code);
SQL
$g->replicate('label');
$g->cut('a', 'b');
$a->sql("INSERT INTO label SELECT i, 1, 'Name ' || i, i FROM generate_series(1, 6) i");
$b->sql("INSERT INTO label SELECT 10 + i, 1, 'name ' || i, i + 1 FROM generate_series(1, 5) i");
$g->heal('a', 'b');
$g->converged_ok('each label of one node is between two of the other', 'label');
rows_ok(
	"SELECT string_agg(id::text, ' ' ORDER BY id) FROM label",
	'1 2 3 4 5 6',
	'the labels that were first do not exclude each other');

# --- an end ---------------------------------------------------------------------------------
$g->all(
	'CREATE TABLE day (region text, day date UNIQUE, sum int, PRIMARY KEY (region, day));
	CREATE TABLE note (v int, w int UNIQUE)'
);
$g->replicate('day', 'note');
$g->cut('a', 'b');
$a->sql(
	"INSERT INTO day VALUES ('south', '2026-03-01', 1), ('south', '2026-03-02', 1);
	INSERT INTO note VALUES (1, 1)"
);
$b->sql(
	"INSERT INTO day VALUES ('north', '2026-03-01', 2), ('north', '2026-03-02', 2);
	INSERT INTO note VALUES (2, 1)"
);
$g->heal('a', 'b');
$g->converged_ok('the same days on two nodes', 'day', 'note');
rows_ok("SELECT count(*) FROM converge.quarantine WHERE relid = 'day'::regclass",
	'2', 'the later rows are quarantined');
is($a->sql(q{SELECT converge.discard('day', '{"region": "north", "day": "2026-03-01"}')}),
	'1', 'discard() ends a quarantined row');
is($b->sql(q{SELECT converge.discard('day', '{"region": "south"}')}),
	'0', 'discard() leaves a visible row alone');
rows_ok(
	"SELECT (key ->> 'region') || (key ->> 'day') FROM converge.quarantined_rows
	WHERE \"table\" = 'day'::regclass",
	'north2026-03-02',
	'the other quarantined row is still there');
is($b->sql(q{SELECT converge.discard('note', '{"v": 2}')}),
	'1', 'in a table without a key the row is named');
$a->sql(
	"UPDATE day SET day = day + 10; DELETE FROM day WHERE region = 'south';
	UPDATE note SET w = NULL; DELETE FROM note WHERE w IS NULL"
);
rows_ok("SELECT region, day FROM day", 'north|2026-03-02', 'a discarded row does not come back');
rows_ok("SELECT count(*) FROM note", '0', 'a discarded row without a key does not come back');
$b->sql("INSERT INTO day VALUES ('north', '2026-03-01', 7)");
$g->converged_ok('the key of a discarded row is used again', 'day');
is($a->sql("SELECT sum FROM day WHERE day = '2026-03-01'"), '7', 'a discarded key takes a new row');

# where it is visible, it stays
$g->all('CREATE TABLE size (id int PRIMARY KEY, x int)');
$g->replicate('size');
$b->sql('ALTER TABLE size ADD CONSTRAINT small CHECK (x < 1000)');
$a->sql('INSERT INTO size VALUES (8, 8000)');
rows_ok(
	"SELECT (SELECT count(*) FROM converge.quarantine WHERE relid = 'size'::regclass) +
	(SELECT count(*) FROM size)",
	'1',
	'a row that one node does not take is quarantined there');
is($b->sql(q{SELECT converge.discard('size', '{"id": 8}')}),
	'1', 'a row is discarded on the node that does not take it');
$b->sql('INSERT INTO size VALUES (9, 9)');
ok($a->wait_for("SELECT string_agg(id::text, ' ' ORDER BY id) FROM size", '8 9'),
	'the other node keeps a row that is visible there');
$a->sql('UPDATE size SET x = 80 WHERE id = 8');
$g->converged_ok('a discarded row is written so that it fits', 'size');
is($b->sql('SELECT x FROM size WHERE id = 8'), '80', 'a discarded row comes back with its values');
$a->sql('CREATE ROLE other');
$a->fails_ok(
	q{SET ROLE other; SELECT converge.discard('size', '{}')},
	'42501',
	qr/must be owner of table size/,
	'only the owner discards');
$a->fails_ok(
	q{SELECT converge.discard('pg_class', '{}')},
	undef,
	qr/not replicated/,
	'discard() needs a replicated table');

# --- two rows that were meant as one ---------------------------------------------------------
$g->all(<<'SQL');
CREATE TABLE tag (id int PRIMARY KEY, name text, area int);
CREATE UNIQUE INDEX ON tag (lower(name)) WHERE area > 0;
CREATE TABLE "Page" (id int PRIMARY KEY, tag int NOT NULL REFERENCES tag, "Old Tag" int);
SQL
$g->replicate('tag', '"Page"');
$g->cut('a', 'b');
$a->sql(q{INSERT INTO tag VALUES (1, 'Rivers', 1); INSERT INTO "Page" VALUES (1, 1, 1)});
$b->sql(
	q{INSERT INTO tag VALUES (2, 'rivers', 1); INSERT INTO "Page" VALUES (2, 2, 2), (3, 2, NULL)});
$g->heal('a', 'b');
$g->converged_ok('one tag, made twice', 'tag', '"Page"');
is($a->sql(q{SELECT converge.unite('tag', '{"id": 2}', '{"\\"Page\\".\\"Old Tag\\""}')}),
	'3', 'what referred to the later tag refers to the first');
$g->converged_ok('after unite()', 'tag', '"Page"');
is( $b->sql(q{SELECT string_agg(concat_ws(':', id, tag, "Old Tag"), ' ' ORDER BY id) FROM "Page"}),
	'1:1:1 2:1:1 3:1',
	'unite() follows foreign keys and the column that was named');
rows_ok("SELECT count(*) FROM converge.quarantine WHERE relid = 'tag'::regclass",
	'0', 'the later tag has left the quarantine');

# --- by itself -------------------------------------------------------------------------------
$g->all(q{SELECT converge.unite_always('tag'), converge.discard_after('room', '0')});
$g->cut('a', 'b');
$a->sql(
	q{INSERT INTO tag VALUES (11, 'Lakes', 1); INSERT INTO "Page" VALUES (11, 11);
	INSERT INTO room VALUES (11, 110)}
);
$b->sql(
	q{INSERT INTO tag VALUES (12, 'lakes', 1); INSERT INTO "Page" VALUES (12, 12);
	INSERT INTO room VALUES (12, 110)}
);
$g->heal('a', 'b');
rows_ok(q{SELECT string_agg(concat_ws(':', id, tag), ' ' ORDER BY id) FROM "Page" WHERE id > 10},
	'11:11 12:11', 'rows of a table that fills itself are united');
rows_ok(
	"SELECT count(*) FROM converge.quarantine WHERE relid IN ('tag'::regclass, 'room'::regclass)",
	'0', 'rows of other tables are discarded after a while');
$a->fails_ok(
	q{SET ROLE other; SELECT converge.unite_always('tag')},
	'42501',
	qr/must be owner of table tag/,
	'only the owner can have rows ended automatically');
$g->all(q{SELECT converge.unite_always('tag', NULL), converge.discard_after('room', NULL)});
is($a->sql('SELECT count(*) FROM converge.quarantine_rules'),
	'0', 'the owner can turn the automatic end off');

done_testing();
