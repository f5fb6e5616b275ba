# What the types that merge accept has grown since 0.5.0, and nothing that worked then has changed:
# its dumps and its unsent changes keep their values, and its statements are resolved as they were.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Release;
use Test::More;

my $built = Converge::built_release('0.5.0');
my $g = Converge->new_group(installs => { map { $_ => Release::copy($built) } qw(a b) });
my ($new, $other) = $g->nodes;

# A node of 0.5.0 that is in a group of its own, and stays as it is.
my $former = Converge->new_group(names => ['old'], installs => { old => Release::copy($built) });
my ($old) = $former->nodes;

# --- states whose text in 0.5.0 is also a plain value -------------------------------------------
$_->migrate(<<'SQL') for $g, $former;
CREATE TABLE t (id int PRIMARY KEY, m converge.mvreg, s converge.gset, top converge.maxreg,
	ms converge.mvreg[], ss converge.gset[]);
CREATE INDEX ON t (id) WHERE top > '5';
CREATE TABLE texts (id int PRIMARY KEY, s text,
	top converge.maxreg GENERATED ALWAYS AS (s::converge.maxreg) STORED);
CREATE INDEX ON texts ((s::converge.minreg::timestamptz));
INSERT INTO texts VALUES (1, '2026-03-01T00:00:00Z')
SQL
my $insert =
	q{INSERT INTO t SELECT %d, m, s, 7, ARRAY[m], ARRAY[s] }
  . q{FROM converge.merge(converge.mvreg(), converge.mvreg()) m, converge.gset(ARRAY['NULL']) s};
$g->pause;
$_->sql(sprintf $insert, 1) for $old, $other;
$other->as_owner->sql(q{CREATE TABLE d (id int PRIMARY KEY, m converge.mvreg DEFAULT '[]')});
$other->as_owner->sql(q{ALTER TABLE d ADD s converge.gset DEFAULT '{NULL}'});
Release::upgrade($g->nodes);
$g->resume;
$new->sql(sprintf $insert, 2);
$new->sql(q{INSERT INTO t VALUES (3, '[]', '{"NULL", New York}', '1e3', '{[]}', '{}')});
$g->sync;

my $read = 'SELECT id, m::jsonb, s::text[], top::numeric, ms[1]::jsonb, ss[1]::text[]
	FROM public.t ORDER BY id';
my $rows = qq[1||{"NULL"}|7||{"NULL"}\n2||{"NULL"}|7||{"NULL"}\n3|[]|{"NULL","New York"}|1000|[]|];
is($_->sql($read), $rows, 'ambiguous states have arrived, also in arrays, on ' . $_->name)
  for $g->nodes;
is($new->sql(q{SELECT count(*) FROM converge.compare('t', 'b')}),
	'0', 'compare() finds no difference');
is($old->sql('SELECT m, s FROM t WHERE id = 1'),
	'[]|{NULL}', 'the old node prints ambiguous states as plain values');

my $dump = PostgreSQL::Test::Utils::tempdir() . '/dump';
for my $case ([ $old, $new ], [ $old, $new, '--inserts' ], [ $new, $new ], [ $new, $old ])
{
	my ($from, $to, @options) = @$case;
	my $what = join ' ', 'a dump of node', $from->name, @options, 'on node', $to->name;
	system_or_bail('pg_dump', '-t', 't', '-t', 'texts', '--no-security-labels', '--no-owner', '-f',
		$dump, @options, $from->connstr);
	$to->sql($_)
	  for 'DROP DATABASE IF EXISTS loaded WITH (FORCE)',
	  'CREATE DATABASE loaded TEMPLATE template0';
	$to->server->safe_psql('loaded',
		"CREATE EXTENSION pg_converge;\n" . slurp_file($dump) =~
		  s/^(CREATE|ALTER) .*TRIGGER .*//mgr);
	is( $to->server->safe_psql('loaded', $read),
		$from == $old ? $rows =~ s/\n.*//sr : $rows,
		"$what has the same values");
	is($to->server->safe_psql('loaded', 'SELECT top FROM texts'),
		'2026-03-01T00:00:00Z',
		"$what may cast a text to a maxreg in an index or generated column");
}

# --- literals in unsent commands, and in a schema that is copied --------------------------------
is($_->sql('BEGIN; INSERT INTO d VALUES (0) RETURNING m::jsonb, s::text[]; ROLLBACK'),
	'|{"NULL"}', 'literals in commands of 0.5.0 keep their meaning on ' . $_->name)
  for $g->nodes;
$new->sql('CREATE DATABASE db_third');
my $third = $g->{nodes}{third} = Converge::Node->new('third', $new->server, 'db_third');
$third->sql('CREATE EXTENSION pg_converge');
$third->runs_ok(
	sprintf("SELECT converge.join_group('third', '%s', '%s')",
		map { $g->conninfo('third', $_) } qw(third b)),
	'a node joins through an upgraded one');
is($third->sql($read), $rows, 'the joined node has the same values');
is($third->sql('INSERT INTO d VALUES (1) RETURNING m::jsonb IS NULL'),
	't', 'the joined node has the same default');

# --- operators and functions --------------------------------------------------------------------
# The types of the result and of the parameter, for each expression that is valid.
my $resolve = <<'SQL';
CREATE FUNCTION pg_temp.resolve(expression text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE parameters regtype[]; result text;
BEGIN
	EXECUTE format('PREPARE p AS SELECT pg_typeof(%s)', expression);
	SELECT parameter_types INTO parameters FROM pg_prepared_statements WHERE name = 'p';
	EXECUTE 'EXECUTE p' || CASE WHEN cardinality(parameters) > 0 THEN
		'(NULL)' ELSE '' END INTO result;
	DEALLOCATE p;
	RETURN format('%s: %s %s', expression, result, parameters);
EXCEPTION WHEN syntax_error_or_access_rule_violation THEN RETURN NULL;
END $$;
WITH ours AS (SELECT 'converge.' || t t FROM
	unnest('{gcounter,pncounter,bcounter,maxreg,lwwreg,ewflag,gset,orset,ormap,document}'::text[])
	t),
other AS (SELECT 'NULL::' || t o
	FROM unnest('{int2,int4,int8,numeric,float8,text,varchar,varchar[],date,json,
	converge.pncounter}'::text[]) t
	UNION ALL SELECT '$1' UNION ALL SELECT 'NULL::float4'),
expression AS (
	SELECT unnest(ARRAY[format('NULL::%s %s %s', t, op, o), format('%s %s NULL::%s', o, op, t)]) e
	FROM ours, other, unnest('{+,-,*,/,%,=,<,>=,||}'::text[]) op
	UNION ALL SELECT format('%s(%s)', f, o) FROM other,
	(SELECT t FROM ours UNION ALL SELECT unnest('{sum,avg,min,max,abs,-}'::text[])) f(f))
SELECT r FROM expression, pg_temp.resolve(e) r WHERE r IS NOT NULL
SQL
for my $path ('public', 'public, converge')
{
	my @before = split /\n/, $old->sql("SET search_path = $path; $resolve");
	my %after = map { $_ => 1 } split /\n/, $new->sql("SET search_path = $path; $resolve");
	cmp_ok(scalar(@before), '>', 200, 'many expressions were valid');
	is(join("\n", grep { !$after{$_} } @before),
		'', "expressions have the same types as in 0.5.0, with search_path $path");
}
my $json = q{SELECT to_json(n), to_jsonb(x), json_object_agg(top, 1) OVER ()
	FROM (SELECT '5 {a 5@7}'::converge.pncounter n, '{"a\"b"}'::converge.gset s,
	'5'::converge.maxreg top) x};
is($new->sql($json), $old->sql($json), 'to_json() gives what it gave');
my $keys = join '',
  map { "SELECT json_build_object(v, 1), jsonb_object_agg(v, 1) OVER () FROM converge.$_() v;" }
  qw(gcounter pncounter bcounter maxreg minreg lwwreg ewflag dwflag gset twopset orset
  rwset ormap cart document);
is($new->sql($keys), $old->sql($keys), 'the types are keys of JSON objects as they were');

my $overloaded = q{CREATE FUNCTION pg_temp.f(numeric) RETURNS text RETURN 'number';
	CREATE FUNCTION pg_temp.f(bigint) RETURNS text RETURN 'integer';
	CREATE FUNCTION pg_temp.f(anyelement) RETURNS text LANGUAGE sql AS $$SELECT 'other'$$;
	SELECT pg_temp.f(converge.pncounter()), pg_temp.f(converge.maxreg())};
is( $new->sql($overloaded),
	$old->sql($overloaded),
	"users' overloaded functions are chosen as they were");

done_testing();
