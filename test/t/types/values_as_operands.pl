# Values that merge as operands: plain ones mean what they read as, whatever the
# search_path is, and no statement over other types comes to mean something else.
use strict;
use warnings;
use Converge;
use Test::More;

my $g = Converge->new_group(names => [qw(a b)], exclude => [qw(s)]);
my ($a, $b) = $g->nodes;

# --- operators in pg_catalog -----------------------------------------------------------
# What the server takes $1 for next to each type, with and without the extension.
my $resolve = <<'SQL';
CREATE FUNCTION pg_temp.resolve(op text, type regtype, OUT before text, OUT after text)
	LANGUAGE plpgsql AS $$
BEGIN
	BEGIN
		EXECUTE format('PREPARE p AS SELECT $1 %s NULL::%s', op, type);
		SELECT parameter_types::text INTO before FROM pg_prepared_statements;
		DEALLOCATE p;
	EXCEPTION WHEN OTHERS THEN before := SQLSTATE;
	END;
	BEGIN
		EXECUTE format('PREPARE p AS SELECT NULL::%s %s $1', type, op);
		SELECT parameter_types::text INTO after FROM pg_prepared_statements;
		DEALLOCATE p;
	EXCEPTION WHEN OTHERS THEN after := SQLSTATE;
	END;
END $$;
SELECT op, t.oid::regtype, r.*
	FROM unnest(ARRAY[OPERATORS]) op, pg_type t, pg_temp.resolve(op, t.oid) r
WHERE t.typnamespace = 'pg_catalog'::regnamespace AND t.typtype <> 'p'
	AND t.typname !~ '^_?pg_|_stat_' ORDER BY op COLLATE "C", t.oid;
SELECT op, pg_temp.resolve(op, 'unknown') FROM unnest(ARRAY[OPERATORS]) op ORDER BY op COLLATE "C"
SQL
my $ops = $a->sql(<<'SQL');
SELECT string_agg(DISTINCT quote_literal(oprname), ',') FROM pg_operator o
	JOIN pg_depend d ON objid = o.oid AND deptype = 'e'
WHERE oprnamespace = 'pg_catalog'::regnamespace
SQL
like($ops, qr/'>='/, 'operators are where every session finds them');
$resolve =~ s/OPERATORS/$ops/g;
$a->sql('CREATE DATABASE plain TEMPLATE template0');
my @without = split /\n/, $a->server->safe_psql('plain', $resolve);
my @with = split /\n/, $a->sql($resolve);
cmp_ok(scalar(@without), '>', 500, 'many types were tried');

# What was an error before may mean something now.  "char" is a type of the server's catalogs.
sub is_disturbed
{
	my @before = split /\|/, $without[ $_[0] ];
	my @after = split /\|/, $with[ $_[0] ];
	return $before[1] ne '"char"'
	  && grep { $before[$_] =~ /{/ && $before[$_] ne ($after[$_] // '') } 1 .. $#before;
}
my @disturbed = grep { is_disturbed($_) } 0 .. $#without;
is(scalar(@disturbed), 0, 'other types are not disturbed')
  or diag join "\n", map { "$without[$_]  now  $with[$_]" } @disturbed;

# --- sets and maps in a session without converge in its search_path -------------------------
$a->sql(
	'CREATE TABLE s (id int PRIMARY KEY, tags converge.orset, m converge.ormap, labels text[],
		j jsonb); CREATE INDEX keys ON s USING gin (m)'
);
$a->sql(q{INSERT INTO s VALUES (1, '{x,y}', '{"a": 1, "b": {"c": 2}}', '{x,y}', '{"a": 1}')});
$a->sql(q{UPDATE s SET tags = tags + 'new' - 'x' + ARRAY['z'], m = m - 'a'});
is( $a->sql(q{SELECT tags::text[], m::jsonb, m -> 'b' FROM s}),
	'{new,y,z}|{"b": {"c": 2}}|{"c": 2}',
	'elements and keys come and go');
is( $a->sql(
		q{SELECT tags ? 'new', tags @> '{y}', tags @> ARRAY['x'], tags <@ tags, labels && tags,
		m ? 'b', m ->> 'a' IS NULL FROM s}
	),
	't|t|f|t|t|t|t',
	'elements and keys can be asked for');
like(
	$a->sql(q{SET enable_seqscan = off; EXPLAIN SELECT FROM s WHERE m ? 'b'}),
	qr/Bitmap Index Scan on keys/,
	'an index serves the question for a key');
is( $a->sql(
		q{SELECT labels <@ '{x,y}', '{x}' <@ labels, labels @> '{x}', '{x}' && labels, j ? 'a',
		j @> '{"a": 1}', '{"a": 1}' @> j, j -> 'a', j - 'a', j #- '{a}' FROM s}
	),
	't|t|t|t|t|t|t|1|{}|{}',
	'plain arrays and jsonb need no casts');
is($a->sql(q{SELECT '{"a": 1}' ? 'a', '{"a": 1}' - 'a'::text, '{"a": 1}' #- '{a}'}),
	't|{}|{}', 'literals need no casts');

done_testing();
