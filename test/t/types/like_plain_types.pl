# Each type that merges against its plain type: random spellings through every way in, random
# assignments, and the operators, aggregates, casts and JSON of numbers.
# SEED=n tries others, STEPS=n more of them.
use strict;
use warnings;
use Converge;
use PostgreSQL::Test::Utils;
use Spellings;
use Test::More;

my $seed = Converge::seed();
my $steps = $ENV{STEPS} || 100;
my $g = Converge->new_group(
	names => [qw(a b)],
	one_server => 1,
	local_ddl => 1,
	conf => "timezone = 'Asia/Kolkata'\ndatestyle = 'SQL, DMY'\n");
my ($a, $b) = $g->nodes;
my $file = PostgreSQL::Test::Utils::tempdir() . '/copy';

# holds: which plain values v the type can hold; reads: what it makes of them; refuses: when it
# cannot go from the value "old" to v, where "gone" are the elements that it has lost; keeps: when
# it says that old stays.
my %counter = (plain => 'int8', spelling => 'bigint');
my %set = (
	plain => 'text[]',
	spelling => 'array',
	holds => 'NOT EXISTS (SELECT FROM unnest(v) e WHERE e IS NULL)',
	reads => 'ARRAY(SELECT DISTINCT e COLLATE "C" FROM unnest(v) e ORDER BY 1)');
my %number =
  (plain => 'numeric', spelling => 'numeric', reads => 'trim_scale(v)', refuses => 'v IS NULL');
my %time = (plain => 'timestamptz', spelling => 'timestamptz', refuses => 'v IS NULL');
my %json = (plain => 'jsonb', spelling => 'jsonb');
my @types = (
	{ type => 'gcounter', %counter, holds => 'v >= 0', refuses => 'v < old' },
	{ type => 'pncounter', %counter, refuses => 'abs(v::numeric - old) > 9223372036854775807' },
	{ type => 'bcounter', %counter, holds => 'v >= 0', refuses => 'v IS NULL' },
	{ type => 'maxreg', %number, keeps => 'v < old' },
	{ type => 'minreg', %number, keeps => 'v > old' },
	{ type => 'maxreg', %time, keeps => 'v < old' },
	{ type => 'minreg', %time, keeps => 'v > old' },
	{ type => 'lwwreg', %json, refuses => 'v IS NULL' },
	{ type => 'mvreg', %json },
	(map { { type => $_, plain => 'bool', spelling => 'boolean' } } qw(ewflag dwflag)),
	{ type => 'gset', %set, refuses => 'v IS NULL OR NOT v @> old', keeps => 'NOT v @> old' },
	{ type => 'twopset', %set, refuses => 'v IS NULL OR v && gone' },
	(map { { type => $_, %set } } qw(orset rwset)),
	{ type => 'ormap', %json, holds => q{jsonb_typeof(v) = 'object'} },
	{
		type => 'cart',
		%json,
		spelling => 'quantities',
		holds => q{NOT jsonb_path_exists(v, 'strict $.* ? (@ < 0 || @.floor() != @)') }
		  . q{AND jsonb_typeof(v) = 'object'},
		reads => q{(SELECT coalesce(jsonb_object_agg(key, value::int8), '{}') FROM jsonb_each(v) }
		  . q{WHERE value::int8 > 0)}
	},
	{ type => 'document', plain => 'text', spelling => 'text' });
$_->{table} = "$_->{type}_$_->{spelling}" for @types;

sub literal { return q{'} . $_[0] =~ s/'/''/gr . q{'} }

$g->all(join '',
	map { "CREATE TABLE $_->{table} (id int PRIMARY KEY, c converge.$_->{type}); " } @types);
$a->sql(<<'SQL');
CREATE SCHEMA judge;
CREATE FUNCTION judge.outcome(query text) RETURNS text LANGUAGE plpgsql AS $$
DECLARE result text;
BEGIN
	EXECUTE format('SELECT x::text FROM (%s) q(x)', query) INTO result;
	RETURN coalesce('= ' || result, 'null');
EXCEPTION WHEN data_exception THEN RETURN 'refused';
END $$
SQL

# --- input --------------------------------------------------------------------------------------
# The table judge.TABLE keeps the spellings that the type can hold, with what it should read as.
sub check_input
{
	my ($t) = @_;
	my ($type, $plain, $table) = ("converge.$t->{type}", @$t{qw(plain table)});
	my ($holds, $reads) = ($t->{holds} // 'true', $t->{reads} // 'v');
	my @spellings = (
		map({ Spellings::spell($t->{spelling}) } 1 .. $steps),
		$plain eq 'jsonb' ? ('[]', '[ ] ', '{}') : (),
		$plain eq 'text[]' ? ('{}', '{NULL}', '{NULL, a}', '{"NULL"}') : ());
	my $expected = literal("SELECT $reads FROM (SELECT %L::$plain) p(v) WHERE $holds");

	# a damaged time may be a number, and a damaged number a time
	my $other = { numeric => 'timestamptz', timestamptz => 'numeric' }->{$plain};
	my $is_other =
	  !$other
	  ? 'false'
	  : "judge.outcome(format('SELECT %L::$other', s)) <> 'refused' AND s !~* 'inf'"
	  . ($plain eq 'numeric' ? q{ AND expected = 'refused'} : '');
	my $wrong = $a->sql(
		qq{BEGIN;
		CREATE TABLE judge.$table AS SELECT id::int, s,
			coalesce(nullif(judge.outcome(format($expected, s)), 'null'), 'refused') expected FROM
			unnest(ARRAY[@{[ join ',', map { literal($_) } @spellings ]}]) WITH ORDINALITY u(s, id);
		DELETE FROM judge.$table WHERE $is_other;
		SELECT format('%L: %s, not %s', s, got, expected)
			FROM judge.$table, unnest(ARRAY['SELECT %L::${type}::$plain',
			'SELECT %L::${type}::varchar::${type}::$plain']) query,
			judge.outcome(format(query, s)) got WHERE got <> expected;
		DELETE FROM judge.$table WHERE expected = 'refused' OR s ~* 'now';
		COMMIT});
	is($wrong, '',
		"$table: literals are read alike, and so is what they are printed as (seed $seed)");
	cmp_ok($a->sql("SELECT count(*) FROM judge.$table"),
		'>', $steps / 5, "$table: many of the random literals are valid");

	my $copies = join '', map {
		my ($format, $value) = @$_;
		qq{COPY (SELECT id, $value FROM judge.$table) TO '$file' (FORMAT $format);
		COPY $table FROM '$file' (FORMAT $format);
		SELECT '$format: ' || s FROM judge.$table LEFT JOIN $table USING (id)
			WHERE '= ' || (c::$plain)::text IS DISTINCT FROM expected;
		ROLLBACK AND CHAIN;}
	} [ text => 's' ], [ csv => 's' ], [ binary => "s::$plain" ];
	return is($a->sql("BEGIN; $copies ROLLBACK"),
		'', "$table: COPY is read alike in text, CSV and binary");
}

# --- assignments --------------------------------------------------------------------------------
# %1$L is the spelling, which may be NULL; %2$s is an id for another row, and %3$s that of the
# target.
sub ways
{
	my ($t) = @_;
	my ($type, $plain, $table) = ("converge.$t->{type}", @$t{qw(plain table)});
	return (
		"UPDATE $table SET c = %1\$L WHERE id = %3\$s",
		"UPDATE $table SET c = %1\$L::$plain WHERE id = %3\$s",
		"UPDATE $table SET c = \$1::varchar::$type WHERE id = %3\$s",
		"INSERT INTO $table VALUES (%3\$s, %1\$L) ON CONFLICT (id) DO UPDATE SET c = excluded.c",
		"MERGE INTO $table USING (VALUES (%3\$s, %1\$L::$type)) s(id, c) ON $table.id = s.id
		WHEN MATCHED THEN UPDATE SET c = s.c",
		"INSERT INTO $table VALUES (%2\$s, %1\$L);
		UPDATE $table t SET c = s.c FROM $table s WHERE t.id = %3\$s AND s.id = %2\$s"
	);
}

# Each step must leave the value that was assigned, or be refused or reported where the type says
# so.
sub check_assignments
{
	my ($t) = @_;
	my ($type, $plain, $table) = ("converge.$t->{type}", @$t{qw(plain table)});
	my ($refuses, $keeps) = map { $_ // 'false' } @$t{qw(refuses keeps)};
	my $ways = join ',', map { literal($_) } ways($t);
	my $lost =
	  $plain eq 'text[]'
	  ? 'gone := gone || ARRAY(SELECT unnest(old) EXCEPT SELECT unnest(new));'
	  : '';
	my ($rc, undef, $err) = $a->try(
		qq{DO \$do\$
		DECLARE
			spellings text[] := ARRAY(SELECT s FROM judge.$table ORDER BY id);
			ways text[] := ARRAY[$ways];
			gone text[];
			target int;
			s text; way text; v $plain; old $plain; new $plain; verdict text;
		BEGIN
			PERFORM setseed(1.0 / ($seed + 1));
			FOR i IN 0 .. $steps LOOP
				-- some types soon have nowhere left to go
				IF i % 7 = 0 THEN
					INSERT INTO $table VALUES (-1 - i, ${type}())
						RETURNING id, '{}' INTO target, gone;
				END IF;
				s := CASE WHEN random() > 0.1
					THEN spellings[1 + floor(random() * cardinality(spellings))] END;
				way := format(ways[1 + i % cardinality(ways)], s, i, target);
				v := s::$plain;
				old := c::$plain FROM $table WHERE id = target;
				BEGIN
					EXECUTE way USING s;
					new := c::$plain FROM $table WHERE id = target;
					$lost
					verdict := CASE
						WHEN v IS NULL AND new IS NOT DISTINCT FROM ${type}()::$plain THEN 'set'
						WHEN new = @{[ $t->{reads} // 'v' ]} AND v IS NOT NULL THEN 'set'
						WHEN $keeps THEN 'kept' ELSE 'lost' END;
				EXCEPTION WHEN check_violation OR numeric_value_out_of_range THEN
					verdict := CASE WHEN $refuses THEN 'refused' ELSE 'wrongly refused' END;
				WHEN datatype_mismatch THEN		-- the spelling of a first infinity decides the kind
					verdict := CASE WHEN old::text ~* '^-?infinity'
						THEN 'refused' ELSE 'wrongly refused' END;
				END;
				RAISE INFO 'step %: % -- %', verdict, to_json(way), to_json(old);
			END LOOP;
		END \$do\$});
	is($rc, 0, "$table: assignments run") or diag $err =~ s/.*(?=ERROR)//sr;
	my ($told, @wrong, %seen);
	for (split /\n/, $err)
	{
		$told = 1 if /(WARNING|NOTICE):  column "c" was merged with the assigned value/;
		my ($verdict) = /INFO:  step ([a-z ]+):/ or next;
		push @wrong, $_ if $verdict !~ ($told ? qr/^kept$/ : qr/^(set|refused)$/);
		$seen{$verdict}++;
		$told = 0;
	}
	return ok(!@wrong && $seen{set}, "$table: no assignment is dropped in silence (seed $seed)")
	  || diag join "\n", @wrong;
}

for my $t (@types)
{
	check_input($t);
	check_assignments($t);
}
$g->converged_ok('the other node has all that was assigned', map { $_->{table} } @types);

# --- numbers ------------------------------------------------------------------------------------
my @operands = ('3', '(-7)::int2', '5000000000', '1.5', '0', q{'3'}, 'NULL::int');
my @of_numbers = (
	(   map {
			my $op = $_;
			map { ("v $op $_", "$_ $op v") } @operands
		} qw(* / %)),
	'100 - v',
	'5000000000 + v',
	'-v',
	'abs(v)',
	'v - v',
	'v + v',
	'v + 0.5',
	'0.5 - v',
	(map { ("v $_ 1.5", "0.0 $_ v") } qw(= <> < <= > >=)),
	(map { "v::$_" } qw(int2 int4 int8 numeric float4 float8)),
	(   map {
			(   "$_(v) OVER ()",
				"$_(v) OVER (ORDER BY id ROWS 2 PRECEDING)",
				"$_(v) FILTER (WHERE false) OVER ()")
		} qw(sum avg)));
my @of_counters = (
	@of_numbers, 'v * v', 'v / v',
	'v * 0.5::float8',
	'1::float4 / v',
	'v - 0.5::float8',
	'v > 0.5::float4',
	'min(v) OVER ()',
	'max(v) OVER (ORDER BY id)');

for my $t (grep { $_->{plain} =~ /^(int8|numeric)$/ } @types)
{
	my ($type, $plain) = @$t{qw(type plain)};
	my @values = (
		'NULL', 0, 9223372036854775807,
		map { int(rand 10**rand 11) * ($t->{holds} ? 1 : Spellings::pick(1, -1)) } 1 .. 12);
	my @expressions = $plain eq 'int8' ? @of_counters : (@of_numbers, 'v + 1', 'v - 0.5');
	push @values, 2.5, -0.125 if $plain eq 'numeric';
	$a->sql(
		qq{CREATE TABLE judge.plain_$type AS SELECT id, v::$plain
			FROM unnest(ARRAY[@{[ join ',', @values ]}]) WITH ORDINALITY u(v, id);
		CREATE TABLE judge.ours_$type AS SELECT id, v::converge.$type FROM judge.plain_$type});

	# row by row, since some overflow; windows over all rows
	my $compare = qq{SELECT format('%s of row %s: %s, not %s', e, n, ours, plain)
		FROM unnest(ARRAY[@{[ join ',', map { literal($_) } @expressions ]}]) e,
		generate_series(1, CASE WHEN e ~ 'OVER' THEN 1 ELSE @{[ scalar @values ]} END) n,
		format('SELECT array_agg((x, pg_typeof(x)) ORDER BY id)
			FROM (SELECT id, %s x FROM judge.TABLE WHERE %s) s',
		e, CASE WHEN e ~ 'OVER' THEN 'true' ELSE 'id = ' || n END) query,
		judge.outcome(replace(query, 'TABLE', 'ours_$type')) ours,
		judge.outcome(replace(query, 'TABLE', 'plain_$type')) plain WHERE ours <> plain};
	is($a->sql("SET search_path = $_; $compare"),
		'', "$type computes as $plain does, with search_path $_")
	  for q{''}, 'converge';

	my $parallel =
		'SET parallel_setup_cost = 0; SET parallel_tuple_cost = 0; '
	  . 'SET min_parallel_table_scan_size = 0;';
	my $totals =
	  'SELECT sum(v), avg(v)' . ($plain eq 'int8' ? ', min(v), max(v)' : '') . ' FROM judge.';
	like(
		$a->sql("$parallel EXPLAIN ${totals}ours_$type"),
		qr/Partial Aggregate/,
		"$type is summed in parallel");
	is( $a->sql("$parallel ${totals}ours_$type"),
		$a->sql("${totals}plain_$type"),
		"$type has the totals of its plain type in parallel");
}
is( $a->sql(
		q{SELECT p - g, (p + g) / 2, p / g, g - 5, top - low,
		coalesce(NULL::converge.pncounter, '0')::int FROM (SELECT 7::converge.pncounter p,
		2::converge.gcounter g, 2.5::converge.maxreg top, 1::converge.minreg low) x}
	),
	'5|4|3|-3|1.5|0',
	'different types compute with each other');
is($a->sql(q{SELECT sum(v), avg(v)::int FROM (VALUES (converge.maxreg()), ('4')) t(v)}),
	'4|4', 'an empty register counts as NULL');
is( $a->sql(
		q{TRUNCATE judge.ours_pncounter;
		INSERT INTO judge.ours_pncounter VALUES (1, 5::int2), (2, 2.5), (3, 3.5::float8);
		UPDATE judge.ours_pncounter SET v = v * 1.5;
		SELECT array_agg(v::int ORDER BY id) FROM judge.ours_pncounter}
	),
	'{8,5,6}',
	'other numbers are rounded into a counter as into a bigint');

# --- JSON ---------------------------------------------------------------------------------------
for my $t (@types)
{
	my ($plain, $table) = @$t{qw(plain table)};

	# an infinity is spelled as a number or as a time, whichever the register took it for
	my $same = "converge.plain_json(c)::jsonb = to_jsonb(c::$plain)"
	  . ($plain =~ /numeric|timestamptz/ ? q{ OR c::text ~* 'inf'} : '');
	is( $a->sql(
			qq{SELECT bool_and(to_json(c)::text = to_json(format('%s', c))::text), bool_and($same),
			bool_and(converge.plain_json(t)::jsonb -> 'c' = converge.plain_json(c)::jsonb)
			FROM $table t WHERE c::$plain IS NOT NULL}
		),
		't|t|t',
		"$table: to_json() has the state, and plain_json() the plain value");
}
is( $a->sql(
		q{CREATE DOMAIN judge.hits AS converge.pncounter; SELECT converge.plain_json(x)
			FROM (SELECT 5::judge.hits "a""b", '{{1},{NULL}}'::converge.gcounter[] grid,
			ARRAY[ROW(converge.lwwreg(), 'x'::text)] rows, NULL::int n) x}
	),
	'{"a\\"b":5,"grid":[[1],[null]],"rows":[{"f1":null,"f2":"x"}],"n":null}',
	'plain_json() works within domains, arrays and rows');

# --- states that are assigned -------------------------------------------------------------------
$g->all(
	q{CREATE TABLE own (id int PRIMARY KEY, n converge.pncounter, l converge.lwwreg,
	m converge.mvreg, s converge.twopset, top converge.maxreg, map converge.ormap)});
$a->sql(
	q{INSERT INTO own SELECT i, 5, '1', '1', '{a,b}', '2026-03-01',
	converge.put(converge.ormap(), '{top}', '9'::converge.maxreg) FROM generate_series(1, 3) i});
my ($counter, $register) = split /\|/, $a->sql('SELECT n, l FROM own WHERE id = 1');
$a->sql(q{UPDATE own SET n = n + 1, l = '2', s = s - 'b'});
for my $case (
	[ 'an empty value from a client', q{n = '0 {}'}, 1 ],
	[ 'an empty mvreg from a client', q{m = '[] seen {}'}, 1 ],
	[ 'an earlier value of the column', "n = '$counter' WHERE id = 1", 1 ],
	[ 'an earlier write', "l = '$register'", 1 ],
	[ 'a lower value for a maximum in a map', q{map = '{"top": 3}'}, 1 ],
	[ 'an infinity that a maximum has passed', q{top = '-Infinity'}, 1 ],
	[
		'an earlier value with a new update',
		"n = '$counter'::converge.pncounter + 10 WHERE id = 1", 0
	],
	[
		'what the column has',
		q{n = n, l = l, m = m, s = s, top = converge.set(top, '2020-01-01'::timestamptz)}, 0
	])
{
	my ($what, $set, $messages) = @$case;
	my ($rc, undef, $err) = $a->try("UPDATE own SET $set");
	is( "$rc " . (() = $err =~ /was merged with the assigned value/g),
		"0 $messages",
		"$what: $messages message for the statement");
}
like(
	(   $a->try(
			q{BEGIN; DELETE FROM own WHERE id = 3;
			INSERT INTO own (id, s) VALUES (3, '{b,c}'); COMMIT}))[2],
	qr/WARNING:  column "s" was merged.*\n.*keeps the content of a deleted row/,
	'a row that cannot start over says so');
is($a->sql('SELECT s::text[] FROM own WHERE id = 3'),
	'{c}', 'a row that cannot start over gets as near as it can');
$a->fails_ok(
	'UPDATE own SET l = converge.lwwreg()',
	'23514',
	qr/column "l" cannot be set/,
	'an lwwreg is not emptied');
$a->fails_ok(
	'UPDATE own SET top = 5',
	'42804',
	qr/holds a timestamp with time zone, not a numeric/,
	'a register of times takes no number');
is( $a->sql(
		q{SELECT top > '2026-02-28', top < '20260302', top <= '1 March 2026', top < 'Infinity'
		FROM own WHERE id = 1}
	),
	't|t|t|t',
	'a register of times is compared with any spelling of a time');
$a->runs_ok(q{CREATE INDEX ON own (id) WHERE top > '2026-01-01T00:00:00Z'},
	'an index may depend on a text form');
$a->fails_ok(q{CREATE INDEX ON own (id) WHERE top > '2026-01-01'},
	'42P17', qr/IMMUTABLE/, 'an index may not depend on the time zone');

$a->sql(
	q{CREATE TABLE judge.times (s text,
	top converge.maxreg GENERATED ALWAYS AS (s::converge.maxreg) STORED)}
);
$a->runs_ok(
	q{INSERT INTO judge.times
	VALUES ('1e3'), ('2026-03-01 10:00+01'), ('2026-03-01T10:00:00.5Z'), ('infinity')},
	'a text column is cast to a maxreg if it means the same in all sessions');
$a->fails_ok(
	$_, '22P02',
	qr/cannot read time .* from a text column/,
	"a cast that depends on the session is refused: $_")
  for (
	map { "INSERT INTO judge.times VALUES ('$_')" } '2026-03-01 10:00',
	'01/03/2026 10:00+01',
	'2026-03-01 10:00 IST', 'today'),
  q{SELECT top > day FROM own, unnest('{2026-03-01}'::text[]) u(day)},
  q{SELECT s::converge.maxreg[] FROM (VALUES (ARRAY['now']), (NULL)) v(s)};

# --- literals that meant something else before 0.6.0 ----------------------------------------------
is( $a->sql(
		q{SET converge.legacy_literals = on;
		SELECT '[]'::converge.mvreg::jsonb IS NULL, '{NULL}'::converge.gset::text[]}
	),
	't|{"NULL"}',
	'a setting brings back the old meaning of literals');
$a->as_owner->sql(
	q{CREATE TABLE defaults (id int PRIMARY KEY, a converge.mvreg DEFAULT '[]');
	SET search_path = ''; ALTER TABLE public.defaults ADD b converge.mvreg DEFAULT '[]';
	SET converge.legacy_literals = on;
	ALTER TABLE public.defaults ADD c converge.mvreg DEFAULT '[]'});
$g->wait_converged;
is( $_->sql(
		'BEGIN; INSERT INTO defaults VALUES (1) RETURNING a::jsonb, b::jsonb, c::jsonb; ROLLBACK'),
	'[]|[]|',
	'literals in a command mean what they meant for its issuer, on node ' . $_->name) for $a, $b;

$a->sql(
	q{CREATE TABLE judge.late (id int PRIMARY KEY, n converge.pncounter);
	INSERT INTO judge.late VALUES (1, 5)}
);
$b->sql(q{CREATE SCHEMA judge; CREATE TABLE judge.late (id int PRIMARY KEY, n converge.pncounter)});
$g->replicate('judge.late');
is($a->sql('UPDATE judge.late SET n = 0 RETURNING n::int'),
	'0', 'a value from before its table was replicated is set, too');
$g->converged_ok('at the end', 'own', 'judge.late');

done_testing();
