# Many rows of two nodes that exclude each other: what is quarantined is decided row
# by row, whatever their number, and a change costs what it concerns.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], proxied => 1);
my ($a, $b) = $g->nodes;
my $n = 2500;

# --- more than fit into any list --------------------------------------------------------
$g->all('CREATE TABLE u (id int PRIMARY KEY, name text UNIQUE, code int UNIQUE)');
$g->replicate('u');
$g->cut('a', 'b');
$a->sql("INSERT INTO u SELECT i, 'name ' || i, i FROM generate_series(1, $n) i");
$b->sql("INSERT INTO u SELECT 10000 + i, 'name ' || i, 10000 + i FROM generate_series(1, $n) i");
# half of the names were claimed on b first
$b->sql("UPDATE u SET name = 'of b ' || id WHERE id % 2 = 0");
$a->sql("UPDATE u SET name = 'of b ' || 10000 + id WHERE id % 2 = 0");
$g->heal('a', 'b');
$g->converged_ok("$n values on both nodes", 'u');
my $visible =
  'SELECT count(*) FILTER (WHERE id < 10000), count(*) FILTER (WHERE id > 10000) FROM u';
is($_->sql($visible), $n / 2 . '|' . $n / 2, 'the first claim of each value stays on ' . $_->name)
  for $g->nodes;
is($_->sql('SELECT count(*) FROM converge.quarantine'),
	$n, 'the later claims are quarantined on ' . $_->name)
  for $g->nodes;

# --- what a change frees is there with it ---------------------------------------------------
# Nothing else is written on b, and so nobody there would look at them later.
# A row gives its values up before it is deleted, or else its duplicates would be deleted too.
sub give_up
{
	my ($node, $table, $values, $where) = @_;
	return $node->sql(
		"BEGIN; UPDATE $table SET $values WHERE $where; DELETE FROM $table WHERE $where; COMMIT");
}
give_up($a, 'u', 'name = NULL', 'id <= 201 AND id % 2 = 1');
ok($g->wait_converged, 'rows are deleted on a');
is($b->sql('SELECT count(*) FROM u WHERE id BETWEEN 10001 AND 10201 AND id % 2 = 1'),
	'101', 'deletes bring back the rows for which they make room');
$a->sql("UPDATE u SET name = 'new ' || id WHERE id BETWEEN 203 AND 301 AND id % 2 = 1");
ok($g->wait_converged, 'the nodes converge after rows get another name');
is($b->sql('SELECT count(*) FROM u WHERE id BETWEEN 10203 AND 10301 AND id % 2 = 1'),
	'50', 'new names bring back the rows for which they make room');
$a->sql('UPDATE u SET code = code + 20000 WHERE id BETWEEN 303 AND 401 AND id % 2 = 1');
$g->converged_ok('rows get another code', 'u');
is( $_->sql($visible),
	$n / 2 - 101 . '|' . ($n / 2 + 151),
	'rows with a new code keep their names, on ' . $_->name) for $g->nodes;

# --- chains, over two constraints ---------------------------------------------------------------
# Each row has the name of the one before and the code of the one after.
$g->all('CREATE TABLE chain (id int PRIMARY KEY, x int UNIQUE, y int UNIQUE)');
$g->replicate('chain');
$g->cut('a', 'b');
for my $i (1 .. 20)
{
	($i % 2 ? $a : $b)->sql("INSERT INTO chain VALUES ($i, $i / 2, ($i + 1) / 2)");
}
$g->heal('a', 'b');
$g->converged_ok('a chain', 'chain');
is( $_->sql('SELECT string_agg(id::text, \' \' ORDER BY id) FROM chain'),
	join(' ', grep { $_ % 2 } 1 .. 20),
	'every other row is visible on ' . $_->name) for $g->nodes;
give_up($a, 'chain', 'x = NULL, y = NULL', 'id = 1');
ok($g->wait_converged, 'the nodes converge after the first row of a chain is deleted');
is( $b->sql('SELECT string_agg(id::text, \' \' ORDER BY id) FROM chain'),
	join(' ', grep { !($_ % 2) } 1 .. 20),
	'visible and quarantined rows of the chain change places');
$g->converged_ok('after the rows of the chain have changed places', 'chain');

# --- ranges --------------------------------------------------------------------------------------
$g->all('CREATE TABLE booking (id int PRIMARY KEY, r int4range, EXCLUDE USING gist (r WITH &&))');
$g->replicate('booking');
$g->cut('a', 'b');
$a->sql(
	"INSERT INTO booking SELECT i, int4range(i * 10, i * 10 + 5) FROM generate_series(1, 1000) i");
$b->sql(
	"INSERT INTO booking SELECT 10000 + i, int4range(i * 10 + 4, i * 10 + 9)
	FROM generate_series(1, 1000) i"
);
$g->heal('a', 'b');
$g->converged_ok('ranges that overlap', 'booking');
is($_->sql('SELECT count(*), max(id) FROM booking'),
	'1000|1000', 'the first ranges stay on ' . $_->name)
  for $g->nodes;
$a->sql("UPDATE booking SET r = int4range(1, 3) WHERE id = 500");
ok($g->wait_converged, 'the nodes converge after a range is moved');
is($b->sql('SELECT r FROM booking WHERE id = 10500'),
	'[5004,5009)', 'the range that was next comes in');

# --- all of it goes -------------------------------------------------------------------------------
give_up($a, 'u', 'name = NULL', 'id < 10000');
$a->sql('DELETE FROM booking WHERE id <= 1000');
$g->converged_ok('all that is visible of a is deleted', 'u', 'booking');
is($_->sql("SELECT count(*) FROM u"), $n, 'all of b is visible on ' . $_->name) for $g->nodes;
give_up($b, 'u', 'name = NULL', 'true');
$g->converged_ok('all that is visible of b is deleted', 'u');
is($_->sql("SELECT count(*) FROM u"), $n / 2, 'what was quarantined of a comes in on ' . $_->name)
  for $g->nodes;
is($_->sql("SELECT count(*) FROM converge.quarantine WHERE relid <> 'chain'::regclass"),
	'0', 'nothing is left quarantined on ' . $_->name)
  for $g->nodes;
$a->sql('TRUNCATE chain');
$b->sql('TRUNCATE chain');
ok( $_->wait_for(
		'SELECT (SELECT count(*) FROM converge.quarantine),
		(SELECT count(*) FROM converge.reasons)',
		'0|0'),
	'no reason for quarantine is kept on ' . $_->name) for $g->nodes;

done_testing();
