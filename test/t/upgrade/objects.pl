# A database of the last release, updated, has the same objects as a new one:
# definitions, rights, comments, what pg_dump takes along.  And no released object loses a property
# that the indexes, views and queries of users may depend on.
use strict;
use warnings;
use Converge;
use Objects;
use Release;
use Test::More;

my $server = Converge::new_server('server');
$server->start;
my $new = Objects::after($server, 'new', 'CREATE EXTENSION pg_converge');
cmp_ok(scalar(@$new), '>', 500, 'a new database has all objects');

# A publication FOR ALL TABLES has ours too, and then these take no UPDATE or DELETE in SQL.
is( $server->safe_psql(
		'new', q{SELECT string_agg(DISTINCT regexp_replace(relname, '_\d+', ''), ' ')
		FROM pg_class c WHERE relnamespace::regnamespace::text ~ '^converge'
			AND relkind = 'r' AND relpersistence = 'p' AND relreplident <> 'f'
			AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary)}),
	'column_history column_strategies descriptors former_columns log own quarantine '
	  . 'replicated_columns sequence_gaps table_history tombstone_packs tombstones uncaptured '
	  . 'unsent_writes',
	'only tables that we change by heap functions lack a replica identity');

# The tests direct_*.pl do this for each release, on a real server of it.
my $last = (Release::all())[-1];
my $updated = Objects::after(
	$server, 'updated',
	"CREATE EXTENSION pg_converge VERSION '$last'",
	'ALTER EXTENSION pg_converge UPDATE');
Objects::same_ok($updated, $new, "an update from $last gives the objects of a new database");

# --- what the last release has promised --------------------------------------------------------
# A line for each property.  An immutable function also counts as stable: to promise more is no
# break.  Parallel safety affects only plans, and only the server can call a function that takes
# "internal".
my $promises = <<'SQL';
SET search_path = pg_catalog;
SET enable_nestloop = off;
SET jit = off;
WITH member AS (SELECT classid, objid FROM pg_depend d JOIN pg_extension e ON refobjid = e.oid
	WHERE refclassid = 'pg_extension'::regclass AND deptype = 'e' AND extname = 'pg_converge'
	-- since PostgreSQL 17, the row types of our internal views are members too
	EXCEPT SELECT t.tableoid, unnest(ARRAY[t.oid, typarray]) FROM pg_type t
	JOIN pg_class c ON c.oid = typrelid
	WHERE relkind = 'v' AND obj_description(c.oid, 'pg_class') ~ '^internal'),
promise AS MATERIALIZED (
	SELECT tableoid, oid,
	unnest(ARRAY['returns ' || pg_get_function_result(oid), 'strict: ' || proisstrict,
		CASE WHEN provolatile = 'i' THEN 'immutable' END, CASE
		WHEN provolatile <> 'v' THEN 'stable' END]) what
	FROM pg_proc WHERE oid >= 16384 AND 'internal'::regtype <> ALL (proargtypes)
	AND obj_description(oid, 'pg_proc') !~ '^internal'
	UNION ALL SELECT tableoid, oid, unnest(ARRAY[oprcode::regprocedure::text,
		CASE WHEN oprcanhash OR oprcanmerge THEN 'joins by hashing or merging' END])
	FROM pg_operator
	UNION ALL SELECT tableoid, oid, concat_ws(' ', castfunc::regprocedure, castcontext, castmethod)
	FROM pg_cast
	UNION ALL SELECT tableoid, oid, 'category ' || typcategory::text FROM pg_type
	UNION ALL SELECT tableoid, oid, 'may be a key in JSON' FROM pg_type t
	WHERE NOT EXISTS (SELECT FROM pg_cast
	WHERE castsource = t.oid AND casttarget = 'json'::regtype))
SELECT pg_describe_object(classid, objid, 0) || ': ' || what FROM member
	JOIN promise ON (classid, objid) = (tableoid, oid)
WHERE what IS NOT NULL
SQL
$server->safe_psql('postgres', 'CREATE DATABASE released');
my @promised = split /\n/,
  $server->safe_psql('released', "CREATE EXTENSION pg_converge VERSION '$last'; $promises");
my %kept = map { $_ => 1 } split /\n/, $server->safe_psql('new', $promises);
cmp_ok(scalar(grep { /: immutable$/ } @promised),
	'>', 300, "many functions of $last are immutable");
is(join("\n", grep { !$kept{$_} } @promised),
	'', 'functions, operators, casts and types keep what they have promised');

# --- the schema converge_internal --------------------------------------------------------------
is( $server->safe_psql(
		'new', q{SELECT string_agg(name, ' ') FROM ( SELECT proname, obj_description(oid, 'pg_proc')
			FROM pg_proc WHERE pronamespace = 'converge'::regnamespace UNION ALL
			SELECT relname, obj_description(oid, 'pg_class') FROM pg_class
			WHERE relnamespace = 'converge'::regnamespace AND relkind = 'v') o (name, comment)
			WHERE comment ~ '^internal'}),
	'has_objects',
	'of the internal views and functions, converge has only the one that peers call');

$server->safe_psql('new', 'DROP EXTENSION pg_converge');
is($server->safe_psql('new', "SELECT to_regnamespace('converge_internal') IS NULL"),
	't', 'the schema goes with the extension');

done_testing();
