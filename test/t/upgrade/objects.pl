# A database of an older version, updated, has the same objects as a new one:
# definitions, rights, comments, what pg_dump takes along.  And no released object loses a property
# that the indexes, views and queries of users may depend on.
use strict;
use warnings;
use Converge;
use Test::More;

my $server = Converge::new_server('server');
$server->start;
my $query = <<'SQL';
WITH member AS
(
	SELECT d.classid, d.objid
	FROM pg_depend d JOIN pg_extension e ON d.refobjid = e.oid
	WHERE d.refclassid = 'pg_extension'::regclass AND d.deptype = 'e' AND e.extname = 'pg_converge'
),
part AS			-- what belongs to a member: columns, indexes, constraints, triggers, rules
(
	SELECT classid, objid FROM member
	UNION
	SELECT 'pg_class'::regclass, i.indexrelid FROM member m JOIN pg_index i ON i.indrelid = m.objid
	WHERE m.classid = 'pg_class'::regclass
)
SELECT replace(pg_describe_object(classid, objid, 0) || ': ' || concat_ws(' | ',
	CASE classid
		WHEN 'pg_proc'::regclass THEN
		(SELECT CASE p.prokind WHEN 'a' THEN concat_ws(' ', aggtransfn::regprocedure,
				aggcombinefn::regprocedure, aggtranstype::regtype,
				proparallel) ELSE pg_get_functiondef(p.oid) END
				|| coalesce(p.proacl::text, '')
			FROM pg_proc p LEFT JOIN pg_aggregate a ON a.aggfnoid = p.oid WHERE p.oid = objid)
		WHEN 'pg_class'::regclass THEN
		(SELECT concat_ws(' ', c.relkind, c.relpersistence, c.relacl, c.reloptions,
				pg_get_viewdef(nullif(c.oid, CASE WHEN c.relkind = 'v' THEN 0 ELSE c.oid END)),
				pg_get_indexdef(nullif(c.oid, CASE WHEN c.relkind = 'i' THEN 0 ELSE c.oid END)),
				(SELECT string_agg(concat_ws(' ', attname, format_type(atttypid, atttypmod),
				attnotnull, attstorage, attcompression,
						pg_get_expr(adbin, adrelid), attacl), ', ' ORDER BY attnum)
					FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
					WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped),
				(SELECT string_agg(pg_get_constraintdef(oid), ', ' ORDER BY conname)
				FROM pg_constraint WHERE conrelid = c.oid),
				(SELECT string_agg(pg_get_triggerdef(oid), ', ' ORDER BY tgname) FROM pg_trigger
				WHERE tgrelid = c.oid))
			FROM pg_class c WHERE c.oid = objid)
		WHEN 'pg_type'::regclass THEN
		(SELECT concat_ws(' ', typlen, typbyval, typcategory, typalign, typstorage, typinput,
				typoutput, typreceive, typsend, typacl) FROM pg_type WHERE oid = objid)
		WHEN 'pg_operator'::regclass THEN
		(SELECT concat_ws(' ', oprcode, oprrest, oprjoin, oprcom::regoperator,
				oprnegate::regoperator, oprcanhash, oprcanmerge) FROM pg_operator WHERE oid = objid)
		WHEN 'pg_cast'::regclass THEN (SELECT concat_ws(' ', castfunc::regprocedure, castcontext,
		castmethod) FROM pg_cast WHERE oid = objid)
		WHEN 'pg_opclass'::regclass THEN
		(SELECT concat_ws(' ', opcdefault, opcintype::regtype, opckeytype::regtype)
			FROM pg_opclass WHERE oid = objid)
		WHEN 'pg_opfamily'::regclass THEN (SELECT string_agg(o, ', ' ORDER BY o) FROM
			(SELECT concat_ws(' ', amopstrategy, amopopr::regoperator) FROM pg_amop
			WHERE amopfamily = objid
			UNION ALL SELECT concat_ws(' ', amprocnum, amproc::regprocedure) FROM pg_amproc
			WHERE amprocfamily = objid) x(o))
		WHEN 'pg_event_trigger'::regclass THEN
		(SELECT concat_ws(' ', evtevent, evtenabled, evttags, evtfoid::regprocedure)
			FROM pg_event_trigger WHERE oid = objid)
		WHEN 'pg_namespace'::regclass THEN (SELECT nspacl::text FROM pg_namespace WHERE oid = objid)
	END,
	obj_description(objid, classid::regclass::name),
	(SELECT c FROM pg_extension, unnest(extconfig, extcondition) u(t, c)
	WHERE extname = 'pg_converge' AND t = objid)), E'\n', ' ')
FROM part
SQL

# The description of a database, a line each; names of indexes and other numbers made by the server
# are as in the other.
sub objects
{
	my ($dbname, @statements) = @_;
	$server->safe_psql('postgres', "CREATE DATABASE $dbname");
	$server->safe_psql($dbname, $_) for @statements;
	return split /\n/, $server->safe_psql($dbname, "SET search_path = pg_catalog; $query");
}

my @new = objects('new', 'CREATE EXTENSION pg_converge');
cmp_ok(scalar(@new), '>', 500, 'a new database has all objects');
my @releases = qw(0.1.0 0.2.0 0.3.0 0.4.0 0.5.0 0.6.0 0.7.0 0.8.0);
for my $old (@releases)
{
	my @updated = objects(
		'updated_' . $old =~ tr/.//dr,
		"CREATE EXTENSION pg_converge VERSION '$old'",
		'ALTER EXTENSION pg_converge UPDATE');
	my %new = map { $_ => 1 } @new;
	my %updated = map { $_ => 1 } @updated;
	my @missing = grep { !$updated{$_} } @new;
	my @other = grep { !$new{$_} } @updated;
	is( "@missing[0 .. ($#missing < 9 ? $#missing : 9)]",
		'',
		"after an update from $old nothing is missing");
	is("@other[0 .. ($#other < 9 ? $#other : 9)]",
		'', "after an update from $old nothing differs or is left over");
}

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
	UNION ALL SELECT tableoid, oid, concat_ws(' ', oprcode::regprocedure, oprcanhash, oprcanmerge)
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
  $server->safe_psql('released', "CREATE EXTENSION pg_converge VERSION '$releases[-1]'; $promises");
my %kept = map { $_ => 1 } split /\n/, $server->safe_psql('new', $promises);
cmp_ok(scalar(grep { /: immutable$/ } @promised),
	'>', 300, "many functions of $releases[-1] are immutable");
# where the plain type has ||, the operator that only merges has moved
$kept{s/^operator converge_internal\.\|\|/operator converge.||/r} = 1 for keys %kept;
is(join("\n", grep { !$kept{$_} } @promised),
	'', 'functions, operators, casts and types keep what they have promised');

# --- what somebody has made of our functions ---------------------------------------------------
$server->safe_psql('postgres', 'CREATE ROLE guest');
$server->safe_psql('postgres', 'CREATE DATABASE used');
$server->safe_psql('used', $_)
  for "CREATE EXTENSION pg_converge VERSION '0.1.0'",
  'CREATE FUNCTION publish(t regclass) RETURNS void BEGIN ATOMIC SELECT converge.replicate(t); END',
  q{CREATE VIEW all_tables AS SELECT * FROM converge.replicate_schema('public')},
  'REVOKE EXECUTE ON FUNCTION converge.replicate FROM PUBLIC', 'ALTER EXTENSION pg_converge UPDATE';
is( $server->safe_psql(
		'used',
		q{SELECT pg_get_function_arguments(p.oid) LIKE '%state text%',
		has_function_privilege('guest', p.oid, 'EXECUTE'),
		pg_get_functiondef('publish'::regproc) ~ 'converge.replicate\(',
		pg_get_viewdef('all_tables') ~ 'replicate_schema' FROM pg_proc p
		WHERE p.pronamespace = 'converge'::regnamespace AND p.proname = 'replicate'}),
	't|f|t|t',
	'functions with further arguments are those that users call, with the rights that were given');

# --- the schema converge_internal --------------------------------------------------------------
is( $server->safe_psql(
		'new', q{SELECT string_agg(name, ' ') FROM ( SELECT proname, obj_description(oid, 'pg_proc')
			FROM pg_proc WHERE pronamespace = 'converge'::regnamespace UNION ALL
			SELECT relname, obj_description(oid, 'pg_class') FROM pg_class
			WHERE relnamespace = 'converge'::regnamespace AND relkind = 'v') o (name, comment)
			WHERE comment ~ '^internal'}),
	'has_objects',
	'of the internal views and functions, converge has only the one that peers call');

$server->safe_psql('postgres', 'CREATE DATABASE before_schema');
$server->safe_psql(
	'before_schema',
	q{CREATE EXTENSION pg_converge VERSION '0.5.0'; GRANT CREATE ON DATABASE before_schema TO guest;
	SET ROLE guest;
	CREATE SCHEMA converge_internal;
	CREATE VIEW converge_internal.publishable AS
		SELECT true AS has_identity, 1 / (random() * 0)::int || '' AS name, '' AS columns}
);
like(
	($server->psql('before_schema', "SELECT converge.publish('p')"))[2],
	qr/there is no table to publish/,
	'before the update, the library finds its view, '
	  . 'and ignores one in a user\'s schema of that name');
like(
	($server->psql('before_schema', 'ALTER EXTENSION pg_converge UPDATE'))[2],
	qr/schema "converge_internal" already exists/,
	"the update does not adopt a user's schema converge_internal");
$server->safe_psql('before_schema', $_)
  for 'DROP SCHEMA converge_internal CASCADE',
  'REVOKE SELECT ON converge.readable_states FROM PUBLIC', 'ALTER EXTENSION pg_converge UPDATE';
is( $server->safe_psql(
		'before_schema',
		"SELECT has_table_privilege('guest', 'converge_internal.readable_states', 'SELECT')"),
	'f',
	'a view that has moved keeps its privileges');
$server->safe_psql('new', 'DROP EXTENSION pg_converge');
is($server->safe_psql('new', "SELECT to_regnamespace('converge_internal') IS NULL"),
	't', 'the schema goes with the extension');

done_testing();
