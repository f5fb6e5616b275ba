# What an UPDATE does not touch costs nothing: large values stay where they are,
# on the node that writes and on those that apply it, whatever merges the column.
# Wide tables: every unit is recorded and merged by itself.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], proxied => 1);
my ($a, $b) = $g->nodes;

# --- values out of line ------------------------------------------------------------
my $off = 'autovacuum_enabled = off, toast.autovacuum_enabled = off';
$g->all(<<"SQL");
CREATE TABLE large (id int PRIMARY KEY, n int, plain text, packed text, kept text, tree jsonb,
	list text[], body converge.document, tags converge.gset) WITH ($off);
ALTER TABLE large ALTER plain SET STORAGE EXTERNAL, ALTER body SET STORAGE EXTERNAL,
	ALTER tags SET STORAGE EXTERNAL;
SQL
$g->all('CREATE TABLE tick (id serial PRIMARY KEY)');
$g->replicate('large', 'tick');
$a->sql("SELECT converge.set_strategy('large', '$_->[0]', '$_->[1]')")
  for [ 'kept', 'siblings' ], [ 'tree', 'jsonb_merge' ], [ 'list', 'union' ], [ 'n', 'counter' ];
my $text = "(SELECT string_agg(md5(i::text || j), '') FROM generate_series(1, 1000) j)";
$a->sql(<<"SQL");
INSERT INTO large SELECT i, 0, $text, repeat('x', 100000), $text, jsonb_build_object('a', $text),
	ARRAY[$text], $text, ARRAY[$text] FROM generate_series(1, 5) i
SQL
$g->converged_ok('rows with large values', 'large');

# What a receiver has counted is there for others to see with a later commit.
sub counted
{
	my ($node, $query) = @_;
	for (1 .. 10 * $Converge::timeout)
	{
		return 1 if $node->sql($query) eq 't';
		$a->sql('INSERT INTO tick DEFAULT VALUES');
		select undef, undef, undef, 0.1;
	}
	return 0;
}

# Blocks of the TOAST table that were looked at, once all that was done is counted:
# a session reports all its tables together, and the chunks of a value are known.
my $toast = "(SELECT reltoastrelid FROM pg_class WHERE relname = 'large')";
my $chunks = join ' + ',
  map { "(pg_column_size($_) + 1995) / 1996" } qw(plain kept tree list body tags);
my %before;
for my $node ($g->nodes)
{
	ok( counted(
			$node, "SELECT pg_stat_get_tuples_inserted($toast) >= (SELECT sum($chunks) FROM large)"
		),
		'the large values are out of line on ' . $node->name);
	$before{ $node->name } = $node->sql("SELECT pg_stat_get_blocks_fetched($toast)");
}
$a->sql('UPDATE large SET n = n + 1') for 1 .. 3;
for my $node ($g->nodes)
{
	ok(counted($node, "SELECT pg_stat_get_tuples_updated('large'::regclass) >= 15"),
		'the updates are counted on ' . $node->name);
	is( $node->sql("SELECT pg_stat_get_blocks_fetched($toast)"),
		$before{ $node->name },
		'updates read none of the large values on ' . $node->name);
}
is($b->sql('SELECT DISTINCT n FROM large'), 3, 'updates beside large values take effect');
$a->sql(
	"UPDATE large SET plain = plain || '' WHERE id = 1;
	UPDATE large SET plain = 'small', n = 7 WHERE id = 2"
);
$g->converged_ok('a large value written anew, and one replaced', 'large');
is($b->sql('SELECT n, length(plain) FROM large WHERE id IN (1, 2) ORDER BY id'),
	"3|32000\n7|5", 'large values arrive as they were written');

# --- many columns ------------------------------------------------------------------
my $n = 300;
my @columns = map { "c$_" } 1 .. $n;
$g->all('CREATE TABLE wide (id int PRIMARY KEY, '
	  . join(', ', map { "$_ int NOT NULL DEFAULT 0" } @columns)
	  . ')');
$g->replicate('wide');
$a->sql(
	"DO \$\$ BEGIN FOR i IN 1..$n BY 3 LOOP
		PERFORM converge.set_strategy('wide', 'c' || i, 'counter');
		PERFORM converge.set_strategy('wide', 'c' || i + 1, 'max'); END LOOP; END \$\$");
$a->sql('INSERT INTO wide (id) SELECT generate_series(1, 20)');
$g->converged_ok('a wide table', 'wide');
$g->cut('a', 'b');
$a->sql('UPDATE wide SET ' . join(', ', map { "$_ = $_ + 5" } @columns));
$b->sql('UPDATE wide SET ' . join(', ', map { "$_ = $_ + 2" } @columns));
$b->sql('UPDATE wide SET c3 = 9');
$g->heal('a', 'b');
$g->converged_ok('all columns written on both nodes', 'wide');
is( $b->sql(
		'SELECT count(*) FROM wide WHERE c1 = 7 AND c2 = 5 AND c3 = 9 AND '
		  . join(' AND ',
			map { ($_ % 3 == 1 ? "c$_ = 7" : $_ % 3 == 2 ? "c$_ = 5" : "c$_ = 2") } 4 .. $n)),
	20,
	'each of many columns is merged by its strategy');

done_testing();
