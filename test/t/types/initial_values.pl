# Columns of types that merge are added, or made of plain ones, by the same DDL on
# each node: the rows that are there have the same values everywhere, on which later
# updates build.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], local_ddl => 1, proxied => 1);
my ($a, $b) = $g->nodes;
$g->all('SELECT 1');
my $path = 'SET search_path = public, converge; ';

# type, its plain type, a value, an update on each node, and what both lead to
my @types = (
	[ 'gcounter', 'bigint', '5', '%s + 1', '%s + 2', '8' ],
	[ 'pncounter', 'bigint', '5', '%s + 1', '%s - 2', '4' ],
	[ 'bcounter', 'bigint', '5', '%s - 5', '%s + 2', '2' ],
	[ 'maxreg', 'numeric', '5', 'set(%s, 6)', 'set(%s, 4)', '6' ],
	[ 'minreg', 'numeric', '5', 'set(%s, 6)', 'set(%s, 4)', '4' ],
	[ 'lwwreg', 'jsonb', '{"x": 1}', '%s', q{set(%s, '2')}, '2' ],
	[ 'mvreg', 'jsonb', '{"x": 1}', '%s', q{set(%s, '2')}, '2' ],
	[ 'ewflag', 'boolean', 'true', '%s', 'disable(%s)', 'false' ],
	[ 'dwflag', 'boolean', 'true', '%s', 'disable(%s)', 'false' ],
	[ 'gset', 'text[]', '{x,y}', q{%s + 'a'::text}, q{%s + 'b'::text}, '{a,b,x,y}' ],
	[ 'twopset', 'text[]', '{x,y}', q{%s - 'x'::text}, q{%s + 'b'::text}, '{b,y}' ],
	[ 'orset', 'text[]', '{x,y}', q{%s - 'x'::text}, q{%s + 'b'::text}, '{b,y}' ],
	[ 'rwset', 'text[]', '{x,y}', q{%s - 'x'::text}, q{%s + 'b'::text}, '{b,y}' ],
	[
		'ormap',
		'jsonb',
		'{"x": 1, "y": {"z": 2}}',
		q{%s - 'x'::text},
		q{set_path(%s, '{y,b}', '3')},
		'{"y": {"b": 3, "z": 2}}'
	],
	[ 'cart', 'jsonb', '{"x": 1, "y": 5}', q{remove(%s, 'x')}, q{add(%s, 'y', 2)}, '{"y": 7}' ],
	[ 'document', 'text', 'hello', q{delete(%s, 1, 1)}, q{insert(%s, 6, '!')}, 'ello!' ],);

# For each type, with %1$s, %2$s, ...: type, plain type, value, updates.
sub each_type
{
	my ($format) = @_;
	return join ', ',
	  map { my @t = @$_; my $s = $format; $s =~ s/%(\d)\$s/$t[$1 - 1]/g; $s } @types;
}

# Updates of all columns on both nodes at once; the first node is the one that
# inserted the row, and sells.
sub builds_on
{
	my ($table, $id, $what, $first, $second) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	$g->cut('a', 'b');
	$first->sql($path
		  . "UPDATE $table SET "
		  . join(', ', map { "v_$_->[0] = " . sprintf $_->[3], "v_$_->[0]" } @types)
		  . " WHERE id = $id");
	$second->sql($path
		  . "UPDATE $table SET "
		  . join(', ', map { "v_$_->[0] = " . sprintf $_->[4], "v_$_->[0]" } @types)
		  . " WHERE id = $id");
	$g->heal('a', 'b');
	$g->converged_ok($what, $table);
	is( $a->sql(
				$path
			  . 'SELECT '
			  . each_type("'%1\$s ' || (v_%1\$s::%2\$s)::text")
			  . " FROM $table WHERE id = $id"),
		join('|', map { "$_->[0] $_->[5]" } @types),
		'both updates of each type took effect once');
}

# --- a new column with a default ------------------------------------------------------------
$g->all('CREATE TABLE added (id int PRIMARY KEY, note text)');
$g->replicate('added');
$a->sql("INSERT INTO added VALUES (1, 'x'), (2, 'x')");
$b->sql("INSERT INTO added VALUES (3, 'x')");
$g->converged_ok('rows without the columns', 'added');
$g->all($path . 'ALTER TABLE added ' . each_type(q{ADD v_%1$s %1$s NOT NULL DEFAULT '%3$s'}));
$g->converged_ok('columns added with a literal as default', 'added');
is( $_->sql(
		'SELECT ' . each_type('count(DISTINCT converge.%1$s_out(v_%1$s)::text)') . ' FROM added'),
	join('|', map { /^(maxreg|minreg|gset|twopset)$/ ? 1 : 3 } map { $_->[0] } @types),
	'no two rows have their values in common, on ' . $_->name) for $g->nodes;
builds_on('added', 1, 'updates of columns that were added with a default', $a, $b);
$a->sql($path
	  . 'UPDATE added a SET v_pncounter = b.v_pncounter, v_document = b.v_document '
	  . 'FROM added b WHERE a.id = 2 AND b.id = 1');
$g->converged_ok('values are copied between old rows', 'added');
is($b->sql('SELECT v_pncounter::bigint, v_document::text FROM added WHERE id = 2'),
	'4|ello!', 'values that are copied between old rows merge as any others');

# defaults that are computed, and an empty one, which the server does not write into the rows
$g->all($path
	  . 'ALTER TABLE added ADD seats bcounter DEFAULT bcounter(10) + 100, '
	  . 'ADD n pncounter DEFAULT pncounter() + 7, ADD c cart NOT NULL DEFAULT cart()');
$g->converged_ok('columns added with other defaults', 'added');
is( $b->sql(
		$path . 'SELECT seats::bigint, bound(seats), n::bigint, c::jsonb FROM added WHERE id = 1'),
	'110|10|7|{}',
	'old rows have the other defaults');

# what a bounded counter begins with is sold once
$a->sql($path . 'UPDATE added SET seats = seats - 100 WHERE id = 1');
$g->converged_ok('all is sold', 'added');
$b->fails_ok(
	$path . 'UPDATE added SET seats = seats - 1 WHERE id = 1',
	'23514',
	qr/holds rights to only 0/,
	'what is sold cannot be sold again on another node');
$a->fails_ok(
	$path . 'UPDATE added SET seats = seats - 1 WHERE id = 3',
	'23514',
	qr/holds rights to only 0/,
	'the node that inserted a row has the rights');

# --- a plain column becomes one that merges ------------------------------------------------
$g->all('CREATE TABLE made (id int, k int DEFAULT 0, '
	  . each_type('v_%1$s %2$s')
	  . ', PRIMARY KEY (id, k)) PARTITION BY LIST (k); '
	  . 'CREATE TABLE made_0 PARTITION OF made DEFAULT');
$g->replicate('made');
$a->sql(
	'INSERT INTO made (id, ' . each_type('v_%1$s') . ') VALUES (1, ' . each_type(q{'%3$s'}) . ')');
$g->converged_ok('plain columns', 'made');
$g->all($path . 'ALTER TABLE made ' . each_type('ALTER v_%1$s TYPE %1$s USING v_%1$s::%1$s'));
$g->converged_ok('columns of other types', 'made');
builds_on('made', 1, 'updates of columns that were plain', $a, $b);

# --- one node has the columns already ---------------------------------------------------------
$g->all('CREATE TABLE late (id int PRIMARY KEY)');
$g->replicate('late');
$a->sql($path . 'ALTER TABLE late ' . each_type(q{ADD v_%1$s %1$s NOT NULL DEFAULT '%3$s'}));
$b->sql('INSERT INTO late VALUES (1)');
$b->sql('INSERT INTO late SELECT generate_series(101, 200)');
ok($a->wait_for('SELECT count(*) = 101 FROM late'), 'rows come from a node without the columns');
$b->sql($path . 'ALTER TABLE late ' . each_type(q{ADD v_%1$s %1$s NOT NULL DEFAULT '%3$s'}));
$g->converged_ok('the second node adds the columns later', 'late');
builds_on('late', 1, 'updates of columns that one node has added later', $b, $a);

done_testing();
