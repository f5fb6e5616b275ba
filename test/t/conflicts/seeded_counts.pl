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

done_testing();
