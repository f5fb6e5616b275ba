# A row that changes its key keeps the contributions to its counters, so that they count once if
# several nodes make the same change.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($p, $q) = map { $_->as_owner } $g->nodes;
my @tables = qw(outside inside parted);
my $columns = 'k text PRIMARY KEY, n int, cost numeric, weight float8';
$g->all(<<"SQL");
CREATE TABLE outside ($columns);
CREATE TABLE inside ($columns);
CREATE TABLE parted ($columns) PARTITION BY RANGE (k);
CREATE TABLE parted_upper PARTITION OF parted FOR VALUES FROM (MINVALUE) TO ('a');
CREATE TABLE parted_lower PARTITION OF parted DEFAULT;
SQL
$g->replicate(@tables) if Converge::by_hand();
$g->all("SELECT converge.move_state('inside', 'column')");

# Run statements in which @ stands for each table.
sub run
{
	my ($node, $sql) = @_;
	return $node->sql(join ';', map { $sql =~ s/@/$_/gr } @tables);
}

# Each node runs its statements without knowing of the other's.
sub apart
{
	my ($here, $there) = @_;
	$g->wait_converged(@tables);
	$g->pause;
	run($p, $here);
	run($q, $there // $here);
	$g->resume;
	return;
}

sub shows
{
	my ($key, $expected, $name) = @_;
	$g->wait_converged(@tables);
	return is(run($q, "SELECT concat_ws(' ', n, cost, weight) FROM @ WHERE k = '$key'"),
		join("\n", ($expected) x @tables), $name);
}

sub move { return "UPDATE @ SET k = '$_[1]' WHERE k = '$_[0]';" }
sub add { return "UPDATE @ SET n = n + $_[1] WHERE k = '$_[0]';" }

run($p, "INSERT INTO @ VALUES ('OLD', 5, 1, 1), ('OLDER', 5, NULL, NULL)");
for my $table (@tables)
{
	$p->sql("SELECT converge.set_strategy('$table', '$_', 'counter')") for qw(n cost weight);
}
run($p, "INSERT INTO @ VALUES ('ANN', 70, 1.50, 0.1), ('BOB', 10, NULL, NULL)");
apart(add('OLD', 1) . 'UPDATE @ SET k = lower(k)', 'UPDATE @ SET k = lower(k)');
shows('ann', '70 1.50 0.1', 'the same change of a key on two nodes leaves the counts as they were');
shows('old', '6 1 1', 'so it does for a count from before the strategy');
shows('bob', '10', 'a null stays');
is($p->sql("SELECT count(*) FROM converge.losses WHERE kind = 'counted_twice'"),
	'0', 'a row with a new key is no seed');

apart(
	add('ann', 5) . move('ann', 'B') . add('B', 100) . move('B', 'c'),
	add('ann', 3) . move('ann', 'B') . add('B', 20) . move('B', 'c') . add('c', 1000));
shows('c', '1198 1.50 0.1',
	'what each node adds before, between and after two changes counts once');

apart(move('c', 'ann'));
apart(move('ann', 'c'));
shows('c', '1198 1.50 0.1', 'a row can return to its former keys');

apart(move('old', 'both'), move('older', 'both'));
shows('both', '11 1 1', 'the counts of two different rows that get one key add up');

apart(q{SELECT converge.reset('@', 'n', '{"k": "bob"}');} . move('bob', 'rob'),
	move('bob', 'rob') . add('rob', 2));
shows('rob', '2', 'a reset on one node holds');

run($p, "DELETE FROM @ WHERE k = 'rob'; INSERT INTO @ VALUES ('bob', 4)");
apart(move('bob', 'rob'));
shows('rob', '4', 'a new row can take the way of a deleted one');

run($p, "UPDATE @ SET k = 'tom', n = 9, cost = 2.0, weight = 0.3 WHERE k = 'c'");
shows('tom', '9 2.0 0.3', 'values that are assigned together with the key are shown as they are');

run($p, "INSERT INTO @ VALUES ('u', 10), ('x', 10)");
apart(move('u', 'v') . move('v', 'u') . move('x', 'y') . "DELETE FROM @ WHERE k = 'y'",
	move('u', 'v') . move('x', 'y'));
shows('v', '10', 'a row keeps its count if another node has made the same change and undone it');
shows('y', '10', 'or has made it and deleted the row');
apart(add('y', 1), add('y', 2));
shows('y', '13', 'that node can add to the count');
apart(move('y', 'z'));
shows('z', '13', 'and both can change the key again');
apart(move('z', 'w') . q{SELECT converge.reset('@', 'n', '{"k": "w"}');} . add('w', 1),
	move('z', 'w'));
shows('w', '1', 'a reset under the new key takes back what both nodes have brought');

my $wander = join '', map { add('tom', 1) . move('tom', 'TOM') . move('TOM', 'tom') } 1 .. 20;
my $size = "SELECT pg_column_size(converge.state(t)) FROM outside t WHERE k = 'tom'";
run($p, $wander);
my $before = $p->sql($size);
run($p, $wander);
cmp_ok($p->sql($size), '<', $before * 1.1, 'the state of a row that keeps moving does not grow');
apart(move('tom', 'end'));
shows('end', '49 2.0 0.3', 'its count stays right');

done_testing();
