# The SQL objects of the extension in a database, with their definitions, privileges and comments,
# and with what pg_dump takes along.
package Objects;

use strict;
use warnings;
use List::Util qw(head);
use Test::More;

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

# Creates a database, runs the statements in it, and returns a line for each object.
sub after
{
	my ($server, $dbname, @statements) = @_;
	$server->safe_psql('postgres', qq{CREATE DATABASE "$dbname"});
	return in($server, $dbname, @statements);
}

# Like after(), in a database that exists.
sub in
{
	my ($server, $dbname, @statements) = @_;
	$server->safe_psql($dbname, $_) for @statements;
	return [ split /\n/, $server->safe_psql($dbname, "SET search_path = pg_catalog; $query") ];
}

# Checks that two such lists are equal, and shows the first differences.
sub same_ok
{
	my ($got, $expected, $what) = @_;
	local $Test::Builder::Level = $Test::Builder::Level + 1;
	my %surplus;
	$surplus{$_}++ for @$got;
	$surplus{$_}-- for @$expected;
	my @differing = head 10, sort grep { $surplus{$_} } keys %surplus;
	return is(join("\n", map { sprintf '%+d %s', $surplus{$_}, $_ } @differing), '', $what);
}

1;
