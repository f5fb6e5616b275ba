# Equality, order and grouping ignore the history of a CRDT value, and the column _converge.  Each
# query has to give what it gives on plain tables.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], one_server => 1);
my ($p, $q) = map { $_->as_owner } $g->nodes;

# Each type with its plain type and some values.  Sets sort as JSON arrays do.
my @sets = ('text[]', '{a}', '{b}', '{a,b}');
my %types = (
	(map { $_ => [ 'int8', 2, 10, 0 ] } qw(gcounter pncounter bcounter)),
	maxreg => [ 'numeric', '1.5', 'NaN', '-Infinity' ],
	minreg => [ 'timestamptz', '2026-01-01 00:00+00', 'infinity', '-infinity' ],
	(map { $_ => [ 'jsonb', '{"a": 1}', '{"a": 1.0}', '[2]' ] } qw(lwwreg mvreg)),
	(map { $_ => [ 'bool', 'true', 'false', 'true' ] } qw(ewflag dwflag)),
	(map { $_ => \@sets } qw(gset twopset orset rwset)),
	(map { $_ => [ 'jsonb', '{"a": 1}', '{"a": 2}', '{}' ] } qw(ormap cart)),
	document => [ 'text', 'pear', 'Apple', '' ]);
my @types = sort keys %types;

$g->all(join '',
	map { "CREATE TABLE t_$_ (id int PRIMARY KEY, v converge.$_, w converge.$_);" } @types);
$g->all('CREATE TABLE link (post int, tag int); CREATE TABLE other (post int, tag int)');
$g->replicate((map { "t_$_" } @types), qw(link other)) if Converge::by_hand();
for my $node ($p, $q)
{
	my $id = $node == $p ? 0 : 10;
	my $sql = 'INSERT INTO link VALUES (1, 1), (1, 2); INSERT INTO other VALUES (1, 1), (2, 2);';
	for my $type (@types)
	{
		my ($plain, @values) = @{ $types{$type} };
		$sql .= sprintf "INSERT INTO t_$type VALUES (%d, '$_'::$plain, '$values[0]'::$plain);",
		  ++$id
		  for @values;
	}
	$node->sql($sql);
}
$g->sync;

# Run queries with each way to join and to group, and return their rows.
sub with_all_plans
{
	my ($sql) = @_;
	return $p->sql(
		join '',
		map {
			my $on = $_;
			join('',
				map { "SET enable_$_ = " . ($on =~ /$_/ ? 'on;' : 'off;') }
				  qw(hashjoin hashagg mergejoin sort nestloop seqscan))
			  . $sql
		} 'hashjoin hashagg seqscan',
		'mergejoin sort seqscan',
		'nestloop');
}

my $queries = <<'SQL';
SELECT array_agg(id ORDER BY id) FROM @ WHERE v = w;
SELECT array_agg(id ORDER BY id) FROM @ WHERE v IS DISTINCT FROM w;
SELECT array_agg(id) FROM (SELECT id FROM @ ORDER BY v DESC, id) s;
SELECT array_agg(r ORDER BY id) FROM (SELECT id, rank() OVER (ORDER BY v) r FROM @) s;
SELECT min(id), count(*) FROM @ GROUP BY v ORDER BY 1;
SELECT min(id), count(*) FROM @ GROUP BY ARRAY[v, w], ROW(v, w) ORDER BY 1;
SELECT count(DISTINCT v) FROM @;
SELECT count(*) FROM (SELECT v FROM @ UNION SELECT w FROM @) s;
SELECT count(*) FROM (SELECT v FROM @ EXCEPT ALL SELECT w FROM @) s;
SELECT count(*) FROM (SELECT v FROM @ INTERSECT ALL SELECT w FROM @) s;
SELECT count(*) FROM @ x JOIN @ y ON x.v = y.w;
SELECT count(*) FROM @ x FULL JOIN @ y USING (v);
SELECT count(*) FROM @ WHERE v IN (SELECT w FROM @);
SELECT count(*) FROM @ WHERE v NOT IN (SELECT w FROM @);
SELECT count(*) FROM @ WHERE ARRAY[v] <@ ARRAY(SELECT w FROM @);
SQL
for my $type (@types)
{
	my $plain = $types{$type}[0];
	my $cast = $plain eq 'text[]' ? sub { "to_jsonb($_[0]::text[])" } : sub { "$_[0]::$plain" };
	$p->sql("CREATE INDEX ON t_$type (v); CREATE INDEX ON t_$type USING hash (w)");
	my $source = '(SELECT id, ' . $cast->('v') . ' v, ' . $cast->('w') . " w FROM t_$type)";
	is( with_all_plans($queries =~ s/(?<!<)@/t_$type/gr),
		with_all_plans(
			$queries =~ s/(?<!<)@/plain/gr =~ s/^SELECT/WITH plain AS $source SELECT/gmr),
		"$type compares, sorts, groups and joins as its plain type does");
}
is($p->sql('SELECT count(*) FROM t_pncounter WHERE v OPERATOR(converge.=) w'),
	'0', 'the operator in the schema converge still tells histories apart');
is( $p->sql(
		'SELECT count(*) FILTER (WHERE x.v > x.w), count(*) FILTER (WHERE x.v <= y.w),
			count(*) FILTER (WHERE x.v = y.w)
		FROM t_pncounter x, t_gcounter y WHERE y.id = (SELECT min(id) FROM t_gcounter)'),
	'2|4|2',
	'two counters compare as numbers, whatever their types');
is( $p->sql(
		q{SELECT count(DISTINCT v), count(DISTINCT converge.maxreg_value_hash(v))
		FROM (VALUES (converge.maxreg('infinity'::timestamptz)),
			(converge.maxreg('infinity'::numeric))) s (v)}),
	'1|1',
	'an infinite time equals the infinite number');

# --- tables without a key -------------------------------------------------------------------------
my $whole_rows = <<'SQL';
SELECT count(*) FROM (SELECT DISTINCT * FROM link) s;
SELECT count(*) FROM (SELECT * FROM link UNION SELECT * FROM other) s;
SELECT post, tag FROM (SELECT * FROM link EXCEPT SELECT * FROM other) s;
SELECT post, tag FROM (SELECT * FROM link INTERSECT SELECT * FROM other) s;
SELECT count(*) FROM link NATURAL JOIN other;
SELECT count(*) FROM link NATURAL FULL JOIN other;
SELECT count(DISTINCT l) FROM link l;
SELECT count(*) FROM link x JOIN link y ON x = y;
SELECT count(*) FROM link x, other y WHERE ROW(x.*) IS DISTINCT FROM ROW(y.*);
SELECT count(*) FROM link x, other y WHERE ROW(x.*) <> ROW(y.*);
SELECT count(*) FROM link x WHERE ROW(x.*) NOT IN (SELECT * FROM other);
SELECT count(*) FROM link x WHERE (SELECT count(*) FROM link y WHERE ROW(y.*) = ROW(x.*)) > 1;
SQL
my $without_column = join ', ', map { "$_ AS (SELECT post, tag FROM public.$_)" } qw(link other);
is( with_all_plans($whole_rows),
	with_all_plans($whole_rows =~ s/^SELECT/WITH $without_column SELECT/gmr),
	'the column _converge has no effect on comparisons of whole rows');

my @queries = split /;\n/, $whole_rows;
for my $i (0 .. $#queries)
{
	$p->sql("CREATE VIEW v$i AS $queries[$i]");
	$p->sql("CREATE OR REPLACE VIEW v$i AS " . $p->sql("SELECT pg_get_viewdef('v$i')"));
}
is( $p->sql(join ';', map { "TABLE v$_" } 0 .. $#queries),
	$p->sql($whole_rows),
	'nor has it in views that were dumped');

is($p->sql(<<'SQL'), join("\n", 1, 2, 1, 1, 1, 4, 4, 4, 4, 4, 1), 'a query can name the column');
SELECT count(*) FROM link WHERE _converge = (SELECT _converge FROM link LIMIT 1);
SELECT count(*) FROM link WHERE _converge IN (SELECT _converge FROM link LIMIT 2);
SELECT count(*) FROM link WHERE _converge NOT IN (SELECT _converge FROM link LIMIT 3);
SELECT count(*) FROM link WHERE _converge = ANY (ARRAY(SELECT _converge FROM link LIMIT 1));
SELECT count(*) FROM link WHERE (post, _converge) IN (SELECT post, _converge FROM link LIMIT 1);
SELECT count(*) FROM link x JOIN link y USING (post, _converge);
SELECT count(DISTINCT _converge) FROM link;
SELECT count(*) FROM (SELECT FROM link GROUP BY _converge ORDER BY _converge DESC) s;
SELECT count(*) FROM (SELECT DISTINCT _converge FROM link) s;
SELECT count(*) FROM link WHERE _converge IN (SELECT _converge FROM link UNION SELECT NULL);
SELECT max(n) FROM (SELECT count(*) OVER (PARTITION BY _converge) n FROM link) s;
SQL
is( $p->sql(
		'BEGIN; CREATE FUNCTION take() RETURNS void BEGIN ATOMIC
			DELETE FROM link WHERE _converge = (SELECT _converge FROM link LIMIT 1); END;
		SELECT FROM take(); SELECT count(*) FROM link; ROLLBACK') =~ s/^\n//r,
	'3',
	'a delete by the state of one row leaves the others');

my $state = $p->sql('SELECT _converge FROM link LIMIT 1');
is( $p->sql(
		"SET plan_cache_mode = force_generic_plan;
		PREPARE one (text) AS SELECT count(*) FROM link WHERE _converge = \$1::converge.row_state;
		EXECUTE one('$state');
		SELECT count(*) FROM link WHERE _converge IN ('$state', '$state');
		SELECT count(*) FROM link WHERE _converge IS DISTINCT FROM '$state'"),
	"1\n1\n3",
	'a given state finds only its own row');
is( $p->sql(
		'SELECT count(DISTINCT converge.state(x)),
			count(*) FILTER (WHERE converge.state(x) = converge.state(y)),
			count(*) FILTER (WHERE converge.state(x) = y._converge),
			count(*) FILTER (WHERE x._converge OPERATOR(converge.=) y._converge)
		FROM link x, link y'),
	'4|4|4|4',
	'converge.state() tells the rows apart');

done_testing();
