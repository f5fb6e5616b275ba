# What merge_laws.pl does not reach: counters at their bounds, the findings for a column, rows that
# come back without their children, the values of duplicates, and states that a client has mangled.
use strict;
use warnings;
use Choices;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
plan skip_all => 'does not apply: the nodes have no sequence offsets' if $g->{by_hand};
my ($p, $q) = map { $_->as_owner } $g->nodes;
$g->migrate(<<'SQL');
CREATE TABLE product (id int PRIMARY KEY, stock int CONSTRAINT enough CHECK (stock >= 0), s int2);
CREATE TABLE item (id int PRIMARY KEY, stock int, quantity int, zq int, tags text[], doc jsonb);
CREATE TABLE orders (id int PRIMARY KEY, note text);
CREATE TABLE line (id int PRIMARY KEY, orders int REFERENCES orders, what text);
CREATE TABLE serial (id int PRIMARY KEY, line int REFERENCES line ON DELETE CASCADE);
CREATE TABLE page (id serial PRIMARY KEY, path text UNIQUE, hits int, top int, tags text[],
	doc jsonb, likes converge.pncounter, seen converge.orset, title text,
	born timestamptz DEFAULT now());
CREATE TABLE note (id int PRIMARY KEY, o converge.orset, r converge.rwset, d converge.document,
	l converge.lwwreg, m converge.mvreg);
INSERT INTO product SELECT i, 10, 32000 FROM generate_series(1, 3) i;
INSERT INTO item VALUES (1, 1, 1, 1, '{red}', '{}');
INSERT INTO orders VALUES (1), (2);
INSERT INTO line VALUES (1, 1, 'tea'), (2, 1, 'cup'), (3, 2, 'pot');
INSERT INTO serial VALUES (1, 2);
CREATE TABLE typed (id int PRIMARY KEY, n converge.pncounter CHECK (n::int8 >= 0));
INSERT INTO typed VALUES (1, 10);
SQL
$p->sql(
	q{SELECT converge.set_strategy(t::regclass, c::name, s) FROM (VALUES
	('product', 'stock', 'counter'), ('product', 's', 'counter'), ('page', 'hits', 'counter'),
	('page', 'top', 'max'), ('page', 'tags', 'set'), ('page', 'doc', 'jsonb_merge')) v (t, c, s)});

# The first node writes, then the second, and only then do they hear of each other.
sub apart
{
	my ($first, $second) = @_;
	$g->wait_converged;
	$g->pause;
	$p->sql($first);
	$q->sql($second // $first);
	$g->resume;
	return $g->wait_converged;
}

# Run a command on the first node, and ask the second.
sub after
{
	my ($command, $query) = @_;
	$p->sql($command);
	$g->wait_converged;
	return $q->sql($query);
}

sub findings
{
	my ($table) = @_;
	return $p->sql("SELECT code, finding FROM converge.diagnostics WHERE subject = 'table $table'");
}

# --- counters at their bounds ---------------------------------------------------------------------
my $stocks = q{SELECT string_agg(stock::text, ' ' ORDER BY id) FROM product};
apart(
	map { "UPDATE product SET stock = stock - $_; UPDATE product SET s = s + 500 WHERE id = 1" } 7,
	6);
is($q->sql($stocks), '0 0 0', 'an oversold product stays, and shows its bound');
is( $q->sql(q{SELECT DISTINCT kind, column_name, lost, kept FROM converge.losses ORDER BY 2}),
	"out_of_range|s|33000|32767\nout_of_range|stock|-3|0",
	'a bound and an overflow are recorded');
like(
	findings('product'),
	qr/^data_lost\|[^\n]*3 rows with a sum beyond the limit[^\n]*\z/,
	'sums beyond a bound are one finding');
$p->fails_ok(
	'UPDATE product SET stock = stock - 1', '23514',
	qr/"enough"/, 'a counter at its bound still refuses a sale');
is( after(
		q{SELECT converge.reset('product', 'stock', '{"id": 2}');
		UPDATE product SET stock = stock + 5 WHERE id < 3}, $stocks),
	'2 5 0',
	'later changes count from the exact sum, or from a reset');
$g->migrate('ALTER TABLE product DROP CONSTRAINT enough; ALTER TABLE product ALTER s TYPE int');
is( $_->sql("$stocks UNION ALL SELECT max(s)::text FROM product"),
	"2 5 -3\n33000",
	'without the bounds, the sums show on ' . $_->name) for $p, $q;

# A value of a CRDT type is its sum, and cannot show a bound.
apart(map { "UPDATE typed SET n = n - $_" } 7, 6);
is(after(Choices::commands($p, 'typed', 'restore'), 'SELECT n::int8 FROM typed'),
	'3', 'a row whose pncounter has passed a bound can be brought back');

# --- one finding for a column, whatever its name --------------------------------------------------
my $sale = 'UPDATE item SET stock = stock - 1, quantity = quantity - 1, zq = zq - 1';
apart(map { "$sale, tags = tags || '{$_}', doc = doc || '{\"$_\": 1}'" } qw(x y));
is( join(' ', sort { $a cmp $b } findings('item') =~ /\b(stock|quantity|zq|tags|doc)\b/g),
	'doc quantity stock tags zq',
	'each column is in one finding, also if the last unit was sold');
my %choices;
$choices{ $_->{subject} // '' } .= "$_->{choice} " for Choices::offered($p, 'item');
is_deeply(
	[ @choices{qw(stock quantity zq tags doc)} ],
	[ ('counter max lww ') x 3, 'set lww ', 'jsonb_merge lww ' ],
	'the choices follow the types');
Choices::take($p, 'item', 'lww');
apart(map { "$sale, tags = '{$_}'" } qw(v w));
is(findings('item'), '', 'an explicit lww ends the findings for good');

# --- a row that comes back without its children ---------------------------------------------------
$g->node('b')->set('converge.tombstone_retention', '1d');
apart(
	'BEGIN; DELETE FROM line; DELETE FROM orders; COMMIT',
	q{UPDATE orders SET note = 'rush' WHERE id = 1});
Converge::wait_until('only b has tombstones', sub { $g->node('a')->tombstones == 0 });
like(
	findings('orders'),
	qr/brought back after a delete \(perhaps without the rows of line /,
	'the finding for a revived row names the table of its children');
is( join(' ',
		sort map { /restore\('public\.(\w+)', '\{"id": (\d)/g }
		  Choices::commands($_, 'orders', 'restore')),
	'1 1 2 line line serial',
	'the deleted descendants of a revived row are offered on ' . $_->name) for $p, $q;
is( after(
		Choices::commands($p, 'orders', 'restore'),
		'SELECT what, (SELECT count(*) FROM serial WHERE line = l.id) FROM line l ORDER BY id'),
	"tea|0\ncup|1",
	'the command brings the descendants back, and no other rows');
is(join('', Choices::commands($p, 'orders', 'restore')), '', 'restored rows are not offered again');

# --- the values of duplicates ---------------------------------------------------------------------
sub visit
{
	my ($path, $n, $title) = @_;
	return qq{INSERT INTO page (path, hits, top, tags, doc, likes, seen, title) VALUES
		('$path', $n, $n, '{t,t$n}', '{"in": {"k$n": 1}, "same": 0}', $n, '{s$n}', '$title')};
}
my $page = q{SELECT hits, top, tags, doc, likes::int8, seen::text[], title FROM page WHERE id = }
  . q{(SELECT min(id) FROM page WHERE path = '%s')};
apart(visit('/', 3, 'Home'), visit('/', 4, 'Home'));
my $before = $p->sql(sprintf $page, '/');
is( after(Choices::commands($p, 'page', 'unite'), sprintf $page, '/'),
	'7|4|{t,t3,t4}|{"in": {"k3": 1, "k4": 1}, "same": 0}|7|{s3,s4}|Home',
	'unite() merges each column by its strategy or type');
is(findings('page'), '', 'a duplicate whose values are all merged is not reported');
is(after(q{SELECT converge.undo_unite('page', '{}', '{"path": "/2"}')}, sprintf $page, '/'),
	$before, 'undo_unite() takes the merged values out again');
apart(visit('/x', 1, 'One'), visit('/x', 2, 'Two'));
Choices::take($p, 'page', 'unite');
like(findings('page'), qr/removed by converge\.unite/, 'a value that is not merged is reported');

# A node that has only the later write cannot tell that the earlier one has added the same element.
apart(q{UPDATE page SET tags = '{z}' || tags WHERE path = '/x'});
is($p->sql(q{SELECT tags FROM page WHERE path = '/x'}),
	'{z,t,t1,t2}', 'a set keeps the order of a write to which the other adds nothing');

# The second node goes on counting in the duplicate while the first one unites it.
$g->pause;
$p->sql(visit('/y', 1, ''));
$q->sql(visit('/y', 2, ''));
$g->node('a')->resume('b');
$p->wait_for('SELECT count(*) FROM converge.quarantined_rows', '1');
Choices::take($p, 'page', 'unite');
$q->sql(q{UPDATE page SET hits = hits + 10 WHERE path = '/y'});
$g->resume;
$p->wait_for('SELECT count(*) FROM converge.quarantined_rows', '1');
is( after(
		Choices::commands($p, 'page', 'unite'),
		q{SELECT hits, likes::int8 FROM page WHERE path = '/y'}),
	'13|3',
	'a duplicate that is united twice counts once');

# --- history never becomes data -------------------------------------------------------------------
my $alone = Converge::Node->new('alone', $g->node('a')->server, 'postgres');
$alone->sql(
	'CREATE TABLE note (id int PRIMARY KEY, o converge.orset, r converge.rwset,
	d converge.document DEFAULT $$Hello$$, l converge.lwwreg, m converge.mvreg)');
$g->migrate(q{ALTER TABLE note ALTER d SET DEFAULT 'Hello'});
for my $node ($p, $alone)
{
	$node->sql(q{INSERT INTO note VALUES (1, '{red}', '{red,blue}', DEFAULT, '"v"', '"v"')});
	my ($o, $r, $d, $l, $m) = split /\|/, $node->sql('SELECT o, r, d, l, m FROM note');
	$node->fails_ok(
		"UPDATE note SET $_",
		'22023',
		qr/contains the history of another value/,
		'refused on ' . $node->name . ': ' . s/[\w~]+@\d+/DOT/gr)
	  for "o = '$o'::text[]", "r = '$r'::text[]", "o = '" . $o =~ s/}/, new}/r . "'",
	  "o = ARRAY['$o']", "d = '$d world'", "d = concat(d, ' world')", "d = upper('Re: $d')",
	  "d = converge.edit(d, '$d!')", "l = to_jsonb('$l'::text)", "m = to_jsonb('$m'::text)";
	$node->sql("UPDATE note SET o = '$o', r = '$r', d = '$d'::text, l = '$l', m = '$m'");
	is($node->sql('SELECT o::text[], d::text, l::jsonb FROM note'),
		'{red}|Hello|"v"', 'a state that is sent back unchanged is understood on ' . $node->name);
	$node->runs_ok(
		q{UPDATE note SET o = '{"ann@example.org", "call ann@5551234"}',
		d = 'at n1@852082263848318 we start', l = '"n1@852082263848318 is no register"'},
		'values that only resemble a state are taken on ' . $node->name);
}

done_testing();
