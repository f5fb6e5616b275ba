# Inserts of one key add up.  If they were no upserts and gave counts, check() says so, and prints
# the statement that takes back all but the first.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b c)], one_server => 1);
my @nodes = map { $_->as_owner } $g->nodes;
my @tables = qw(stock page);
$g->all(<<'SQL');
CREATE TABLE stock (item text PRIMARY KEY, n converge.counter CHECK (n >= 0), worth numeric);
CREATE TABLE page (url text PRIMARY KEY, hits converge.counter) PARTITION BY LIST (url);
CREATE TABLE pages PARTITION OF page DEFAULT;
SQL
$g->replicate(@tables) if Converge::by_hand();
$g->all("SELECT converge.move_state('page', 'column')");
$nodes[0]->sql("SELECT converge.set_strategy('stock', 'worth', 'counter')");

# Each node runs one of the statements without knowing of the others.
sub apart
{
	my @statements = @_;
	$g->wait_converged(@tables);
	$g->pause;
	$nodes[$_]->sql($statements[$_]) for 0 .. $#statements;
	$g->resume;
	return $g->wait_converged(@tables);
}

sub all_show
{
	my ($query, $expected, $name) = @_;
	$g->wait_converged(@tables);
	return is(join(' ', map { $_->sql($query) } @nodes), join(' ', ($expected) x @nodes), $name);
}

my $open = 'SELECT count(*) FROM converge.losses WHERE NOT acknowledged';
my $command = "SELECT command FROM converge.diagnostics WHERE code = 'counted_twice'";

# --- what is meant to add up ----------------------------------------------------------------------
my $hit = 'ON CONFLICT (url) DO UPDATE SET hits = t.hits + 1';
apart(
	(   "INSERT INTO page AS t VALUES ('a', 1) $hit;
		WITH w AS (INSERT INTO pages AS t VALUES ('b', 1) $hit) SELECT;
		MERGE INTO page t USING (SELECT) s ON url = 'c' WHEN MATCHED THEN UPDATE SET hits = hits + 1
			WHEN NOT MATCHED THEN INSERT VALUES ('c', 1);
		INSERT INTO page VALUES ('d', 0); UPDATE page SET hits = hits + 1 WHERE url = 'd'") x 3);
apart("INSERT INTO page VALUES ('e', 2)", "INSERT INTO page AS t VALUES ('e', 1) $hit");
all_show(
	"SELECT string_agg(hits::text, ',' ORDER BY url), ($open) FROM page",
	'3,3,3,3,3|0',
	'upserts, and inserts of zero, add up without a loss');

# --- seeds ----------------------------------------------------------------------------------------
apart(
	map {
		"INSERT INTO stock VALUES ('tea', 100, ${_}0.5) ON CONFLICT DO NOTHING;
		UPDATE stock SET n = n - $_"
	} 1 .. 3);
all_show("SELECT n, worth, ($open) FROM stock",
	'294|61.5|4', 'three seeds add up, and are reported');
is($nodes[0]->sql("SELECT count(*) FROM converge.choices('stock') WHERE proven"),
	'0', 'no choice acknowledges them unasked');
apart(map { $_->sql($command) } @nodes[ 1, 2 ]);
all_show('SELECT n, worth FROM stock',
	'94|10.5',
	'the printed statement leaves the first seed and all sales, although two nodes ran it');
ok($nodes[2]->happens($open, '0'), 'it ends the warning on the other nodes too');

apart(("COPY page FROM STDIN;\nx\t5\ny\t5\nz\t5\n\\.\n") x 2);
$nodes[0]->sql("DELETE FROM page WHERE url = 'z'; INSERT INTO page VALUES ('z', 1)");
$nodes[1]->wait_for("SELECT hits FROM page WHERE url = 'z'", '1');
$nodes[1]->sql("DELETE FROM page WHERE url = 'z'; INSERT INTO page VALUES ('z', 7)");
is($nodes[1]->sql(q{SELECT converge.count_once('page', '{"url": "x"}')}),
	'1', 'a key limits the correction to one row');
is($nodes[1]->sql($nodes[1]->sql($command)), '1', 'a row that was inserted anew needs none');
all_show("SELECT string_agg(hits::text, ',' ORDER BY url) FROM page WHERE url >= 'x'",
	'5,5,7', 'seeds from COPY into a partition are corrected');

apart(("DELETE FROM stock; INSERT INTO stock VALUES ('tea', 100)") x 2);
$nodes[0]->sql($nodes[0]->sql($command));
all_show('SELECT n FROM stock', '100', 'so are seeds that replace a deleted row');

# --- rows and columns that have other names by now ------------------------------------------------
my $pages = "SELECT string_agg(hits::text, ',' ORDER BY url) FROM page";
$open .= " AND kind = 'counted_twice'";
my $shift = 'UPDATE page SET url = url || 1;';
$nodes[0]->sql('DELETE FROM page');
apart(("INSERT INTO page VALUES ('k', 10); $shift") x 2);
all_show(
	"SELECT hits, ($open AND key ->> 'url' = 'k1') FROM page",
	'20|1',
	'seeds that meet under a new key are reported');
apart(
	"$shift SELECT converge.count_once('page'); $shift",
	"SELECT converge.count_once('page'); $shift $shift",
	"$shift $shift");
all_show($pages, '10', 'two nodes correct them once, before and after a change of the key');

apart(("DELETE FROM page; INSERT INTO page VALUES ('m', 5), ('n', 6), ('o', 7)") x 2);
apart(
	"UPDATE page SET url = 'p' WHERE url = 'o'; UPDATE page SET url = 'o' WHERE url = 'n';
	UPDATE page SET url = 'q' WHERE url = 'm'");
$nodes[1]->sql(q{SELECT converge.count_once('page', '{"url": "m"}')});
all_show($pages, '12,14,5', 'the key of a loss leads to the row that had it');
$nodes[1]->sql("SELECT converge.count_once('page')");
all_show($pages, '6,7,5', 'also if another row has taken it');
ok($_->happens($open, '0'), 'the warnings end on ' . $_->name) for @nodes;

apart(("INSERT INTO stock VALUES ('rum', 8)") x 2);
$g->all('ALTER TABLE stock RENAME n TO amount; ALTER TABLE stock RENAME item TO name');
is( $nodes[0]
	  ->sql("SELECT converge.count_once('stock'); SELECT amount FROM stock WHERE name = 'rum'"),
	"1\n8", 'renamed columns are corrected');

# --- an upsert is a seed of each counter that it would not compute from itself --------------------
$g->all(<<'SQL');
CREATE TABLE tally (id int PRIMARY KEY, a converge.counter, b converge.counter)
  PARTITION BY LIST (id);
CREATE TABLE tallies (b converge.counter, a converge.counter, id int PRIMARY KEY);
ALTER TABLE tally ATTACH PARTITION tallies DEFAULT;
SQL
$g->replicate('tally') if Converge::by_hand();
push @tables, 'tally';
my $upsert = 'INSERT INTO tally AS t VALUES (?, 5, 5) ON CONFLICT (id) DO UPDATE SET';
my $merge = 'MERGE INTO tally t USING (SELECT ? AS id, 5 AS a, 5 AS b OFFSET 0) s ON t.id = s.id
	WHEN NOT MATCHED THEN INSERT VALUES (s.id, s.a, s.b) WHEN MATCHED';
my @upserts = (
	[ 'a,b' => "$upsert a = excluded.a, b = excluded.b" ],
	[ 'b' => "$upsert b = excluded.b, a = t.a + excluded.a" ],
	[ 'a' => "$upsert b = coalesce(t.b, 0) + 5" ],
	[ 'a,b' => "$upsert a = t.b, b = 5 WHERE t.a <> 5 AND t.b <> 5" ],
	[ 'b' => "$upsert a = (SELECT t.a + 5)" ],
	[ '' => "$upsert (a, b) = (SELECT t.a + 5, t.b + 5)" ],
	[
		'a' =>
		  'INSERT INTO tallies AS t VALUES (5, 5, ?) ON CONFLICT (id) DO UPDATE SET b = t.b + 5'
	],
	[ 'a,b' => "$merge THEN UPDATE SET a = s.a, b = s.b" ],
	[ 'b' => "$merge THEN UPDATE SET a = t.a + s.a, b = s.b" ],
	[ 'a' => "$merge AND t.a < 0 THEN UPDATE SET a = 0 WHEN MATCHED THEN UPDATE SET b = t.b + 5" ]);
apart((join ';', map { $upserts[$_][1] =~ s/\?/$_/r } 0 .. $#upserts) x 2);
is( $nodes[2]->sql(
		qq{SELECT string_agg(column_name, ',' ORDER BY column_name) FROM converge.losses
		WHERE "table" = 'tally'::regclass AND kind = 'counted_twice' AND key = '{"id": $_}'}),
	$upserts[$_][0],
	"seeds of: $upserts[$_][1]" =~ s/\s+/ /gr) for 0 .. $#upserts;
$nodes[0]->sql("SELECT converge.count_once('tally')");
all_show('SELECT sum(a), sum(b) FROM tally', '70|70', 'only those are taken back');

done_testing();
