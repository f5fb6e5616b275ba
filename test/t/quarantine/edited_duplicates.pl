# unite_latest() with three duplicates that are edited, also between the repairs, and its rule
# beside nodes that write nothing.  The table "keyed" gets the same writes as "dup", but has the
# number as its key, and so shows the right result.
use strict;
use warnings;
use Converge;
use List::Util qw(shuffle);
use Test::More;

my $g = Converge->new_group(names => [qw(a b c d e)], one_server => 1);
my @nodes = map { $_->as_owner } $g->nodes;
my $p = $nodes[0];
my $columns = q{visits converge.counter DEFAULT 0, s converge.merged_set DEFAULT '{x,y,z}',
	l converge.merged_list DEFAULT '{x,y,z}', j converge.merged_jsonb DEFAULT '{"x": 0, "y": 0}',
	t converge.merged_text DEFAULT E'Call x\nVisit y\nPay z'};
$g->migrate(<<"SQL");
CREATE TABLE keyed (n int PRIMARY KEY, $columns);
CREATE TABLE dup (id int PRIMARY KEY, n int UNIQUE, $columns);
CREATE TABLE cart (id int PRIMARY KEY, n int UNIQUE, $columns);
CREATE TABLE invoice (id int PRIMARY KEY, n int UNIQUE, state text DEFAULT 'open',
	paid numeric(6, 2) DEFAULT 0, mood text DEFAULT 'calm', made timestamptz DEFAULT now(),
	due timestamptz DEFAULT now() + interval '30 days', token uuid DEFAULT gen_random_uuid(),
	tenant text DEFAULT current_setting('app.tenant'));
SQL
$p->sql(q{SELECT converge.set_strategy('invoice', 'mood', 'lww')});
$g->wait_converged;

# The last digit of an id is the node, and the others are the number.
sub insert
{
	my ($id, $column, $value) = @_;
	my $n = int($id / 10);
	($column, $value) = ('visits', 0) unless $column;
	return "INSERT INTO keyed (n, $column) VALUES ($n, '$value');
		INSERT INTO dup (id, n, $column) VALUES ($id, $n, '$value');";
}

sub update
{
	my ($n, $set) = @_;
	return join '', map { "UPDATE $_ SET $set WHERE n = $n;" } qw(keyed dup);
}

sub unite
{
	my ($table, @ids) = @_;
	return join '', map { qq{SELECT converge.unite_latest('$table', '{"id": $_}');} } @ids;
}

sub merged_ok
{
	my ($where, $name) = @_;
	my $query =
	  "SELECT n, visits, ARRAY(SELECT unnest(s) ORDER BY 1), l, j, t FROM %s WHERE $where";
	return is($p->sql(sprintf "$query ORDER BY n", 'dup'),
		$p->sql(sprintf "$query ORDER BY n", 'keyed'), $name);
}

sub reviews
{
	my ($table) = @_;
	return $p->sql(
		qq{SELECT string_agg(key ->> 'id', ' ' ORDER BY key) FROM converge.losses
		WHERE "table" = '$table'::regclass AND kind = 'united' AND NOT acknowledged});
}

sub random_edit
{
	my ($old, $new) = ((qw(x y z))[ rand 3 ], 'w' . int rand 1000);
	my @edits = (
		"s = array_remove(s, '$old')",
		"s = s || '{$new}'",
		"l = array_remove(l, '$old')",
		"l = l || '{$new}'",
		"l = '{}'",
		qq{j = j || '{"$old": "$new"}'},
		"j = j - '$old'",
		"t = replace(t, ' $old', ' $new')",
		"t = t || E'\\n$new'");
	return $edits[ rand @edits ];
}

srand 1;
my @random = 10 .. 39;
$g->pause;
for my $node (0 .. 2)
{
	$nodes[$node]->write_after($nodes[ $node - 1 ]) if $node > 0;
	$nodes[$node]->sql(
		join '',
		(map { insert(10 * $_ + $node) } 1, 2, 4, 5, @random),
		insert(30 + $node, 'l', $node == 0 ? '{}' : '{p,q}'));
}
for my $node (1, 2, 0, 2, 1)
{
	$nodes[$node]->sql(join '', map { update($_, join ', ', random_edit()) } @random, @random);
}
$nodes[1]->sql(
	join '',
	map {
		update(
			$_,
			q{s = array_remove(s, 'x'), l = array_remove(l, 'x'), j = j || '{"x": 1}',
			t = replace(t, 'Call', 'Ring')})
	} 1,
	2);
$nodes[1]->sql(update(5, q{l = l || '{beer,beer}', t = t || E'\nbeer'}));
$p->sql(update(5, q{l = l || '{beer}'}));
$p->sql(update(4, q{s = array_remove(s, 'x')}));

my $invoice = q{SET app.tenant = 't'; INSERT INTO invoice (id, n) SELECT 10 * n + %d, n
	FROM generate_series(1, 7) n;};
$p->sql(
	sprintf($invoice, 0) . q{UPDATE invoice SET state = 'paid' WHERE n IN (1, 6);
	UPDATE invoice SET paid = 90 WHERE n = 2; UPDATE invoice SET mood = 'angry' WHERE n = 3;
	UPDATE invoice SET due = due + interval '1 year' WHERE n = 4;
	UPDATE invoice SET state = 'sent', tenant = 'u' WHERE n = 7});
$nodes[1]->write_after($p);
$nodes[1]->sql(
	sprintf($invoice, 1) . q{UPDATE invoice SET state = 'late' WHERE n IN (6, 7);
	UPDATE invoice SET state = 'open' WHERE n = 6});
$g->resume;
$g->wait_converged;

$p->sql(q{SELECT converge.unite_latest('invoice', '{}')});
is($p->sql('SELECT state FROM invoice WHERE n = 1'), 'open', 'a later default wins');
is(reviews('invoice'), '11 21 41',
	'a default asks for a review, but not under lww, after an update, or in a routine upsert');

# --- the application goes on writing
$nodes[1]->sql(update($_, 'visits = visits + 1')) for 1, @random;
$nodes[1]->sql(update(2, q{s = s || '{v}', l = l || '{v}', j = j || '{"v": 1}', t = t || E'\nv'}));
$g->wait_converged;
$p->sql(unite('dup', 11, 12, 21, 31));
$g->wait_converged;
$nodes[2]->sql(update($_, q{l = array_remove(l, 'y') || '{u}', s = array_remove(s, 'y')})) for 2, 3;
$g->wait_converged;
$p->sql(unite('dup', 22, 32));
merged_ok('n = 1', 'a write to another column undoes no edit');
merged_ok('n IN (2, 3)', 'edits before and between the repairs are kept, and nothing is doubled');
is(reviews('dup'), '', 'edits that do not clash need no review');
$p->sql(unite('dup', shuffle map { (10 * $_ + 1, 10 * $_ + 2) } @random));
merged_ok('n >= 10', 'three duplicates with random edits are merged like one row, in any order');

# --- so many edits that the cells of the kept row forget how it began
my (%size, %has_shrunk);
for (my $round = 0; $round < 500 && keys %has_shrunk < 2; $round++)
{
	$p->sql(
		join '',
		map {
				update(4, "s = s || '{e$round.$_}'")
			  . update(5, "l = l || '{e$round.$_}', t = t || E'\\ne$round.$_'")
		} 1 .. 8);
	$g->wait_converged;
	for my $n (4, 5)
	{
		my $size = $p->sql("SELECT pg_column_size(converge.state(dup)) FROM dup WHERE n = $n");
		$has_shrunk{$n} = 1 if $size < ($size{$n} // 0);
		$size{$n} = $size;
	}
}
is(scalar keys %has_shrunk, 2, 'a set and a list forget their edits');
$p->sql(unite('dup', 41, 42, 51, 52));
merged_ok('n = 4', 'even then, the set keeps its removal');
my $parts = q{SELECT ARRAY(SELECT unnest(l) ORDER BY 1),
	ARRAY(SELECT string_to_table(t, E'\n') ORDER BY 1) FROM %s WHERE n = 5};
is( $p->sql(sprintf $parts, 'dup'),
	$p->sql(sprintf $parts, 'keyed'),
	'the list and the text keep each addition, and nothing is doubled');

# --- rows that have lived apart, until updates gave them one number
$p->sql(
	q{INSERT INTO cart (id, n) VALUES (10, 10), (20, 20), (21, 21), (31, 31);
	INSERT INTO cart (id, n, s, l) VALUES (30, 30, '{p}', '{p}');
	DELETE FROM cart WHERE id = 31;
	INSERT INTO cart (id, n, s, l) VALUES (31, 31, '{q}', '{q}');
	UPDATE cart SET s = '{}', l = '{}', j = '{}', t = 'Done' WHERE id = 10;
	UPDATE cart SET s = '{x}', l = '{x}' WHERE id = 20});
$p->sql('INSERT INTO cart (id, n) VALUES (11, 11)');
$g->wait_converged;
$g->pause;
$nodes[$_]->sql(
	qq{INSERT INTO cart (id, n) VALUES (4$_, 40);
	UPDATE cart SET s = s || '{n$_}', l = l || '{n$_}' WHERE id = 4$_}) for 0, 1;
$g->resume;
$g->wait_converged;
$p->sql(
	q{SELECT converge.unite_latest('cart', '{}');
	SELECT converge.undo_unite('cart', '{"id": 41}', '{"n": 41}');
	SELECT converge.acknowledge('cart')}
);
$g->wait_converged;
$g->pause;
$nodes[$_]->sql("UPDATE cart SET n = id / 10 WHERE id % 10 = $_") for 0, 1;
$g->resume;
$g->wait_converged;
$p->sql(q{SELECT converge.unite_latest('cart', '{}')});
is( $p->sql(q{SELECT s @> '{x,y,z}', l, j, t ~ 'Pay z' FROM cart WHERE n = 1}),
	't|{x,y,z}|{"x": 0, "y": 0}|t',
	'a new row keeps what the old one has once had');
is($p->sql(q{SELECT s @> '{p,q}', l FROM cart WHERE n = 3}),
	't|{p,q}', 'the delete of an earlier row with the same key takes nothing away');
is($p->sql(q{SELECT s @> '{n0,n1}', l @> '{n0,n1}' FROM cart WHERE n = 4}),
	't|t', 'nor does an earlier merge that was undone');
is( $p->sql(
		q{SELECT string_agg(lost ->> 'n', ' ' ORDER BY key) FROM converge.losses
		WHERE "table" = 'cart'::regclass AND kind = 'united' AND NOT acknowledged}),
	'1 2 4',
	'an edit of one such row that concerns the other asks for a review');

my $notes = q{SELECT count(*) > 0 FROM converge.united_times
	WHERE relid = 'dup'::regclass AND notes LIKE 'x%'};
is($g->node('a')->sql($notes), 't', 'the merged cells are noted');
$nodes[1]->sql(q{DELETE FROM dup WHERE n = 1; SELECT converge.erase('dup', '{"id": 10}')});
ok($g->node('a')->happens($notes, 'f'), 'an erasure removes those notes');

# --- the rule: d and e have never written, and the others write nothing after the conflict
$_->sql(q{SELECT converge.unite_latest_always('dup')}) for @nodes;
$g->wait_converged;
$g->pause;
$nodes[$_]->sql(insert(60 + $_, 'visits', 1)) for 0, 1;
for my $name (qw(a b c d))
{
	$g->node($name)->resume($_) for grep { $_ ne $name } qw(a b c d);
}
my $finding = q{SELECT finding FROM converge.diagnostics WHERE code = 'rows_quarantined'};
ok( $p->happens(
		$finding,
		'1 row is quarantined, and the rule of converge.unite_latest_always() waits for node e'),
	'check() names the node for which the rule waits');
my $start = time;
$g->resume;
ok($p->happens('SELECT visits FROM dup WHERE n = 6', '2'),
	'the rule merges once that node is back');
cmp_ok(time - $start, '<', 30, 'the rule does not wait for the horizons of idle nodes');
$g->converged_ok('the nodes agree', qw(dup invoice));

done_testing();
