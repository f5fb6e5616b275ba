\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.3.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

-- Columns and tables that share a name get numbers.  Renamed labels are now kept with their types.
ALTER TABLE converge.column_history ADD COLUMN number int4 NOT NULL DEFAULT 0;
ALTER TABLE converge.peer_facts ADD COLUMN settled text, ADD COLUMN settled_since timestamptz;
ALTER TABLE converge.table_history ADD COLUMN number int4 NOT NULL DEFAULT 0;
DROP TABLE converge.label_history;
CREATE FUNCTION converge.gset_add_everywhere(converge.gset, anycompatiblenonarray) RETURNS converge.gset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.+) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.gset_add_everywhere(converge.gset, anycompatiblenonarray) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.gset_add_everywhere,
	LEFTARG = converge.gset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.+ (converge.gset, anycompatiblenonarray) IS
	'as OPERATOR(converge.+)';
CREATE FUNCTION converge.gset_add_everywhere(converge.gset, anycompatiblearray) RETURNS converge.gset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.+) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.gset_add_everywhere(converge.gset, anycompatiblearray) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.gset_add_everywhere,
	LEFTARG = converge.gset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.+ (converge.gset, anycompatiblearray) IS
	'as OPERATOR(converge.+)';
CREATE FUNCTION converge.gset_has_everywhere(converge.gset, anycompatiblenonarray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.?) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.gset_has_everywhere(converge.gset, anycompatiblenonarray) IS
	'implementation of operator ?';
CREATE OPERATOR pg_catalog.? (
	FUNCTION = converge.gset_has_everywhere,
	LEFTARG = converge.gset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.? (converge.gset, anycompatiblenonarray) IS
	'as OPERATOR(converge.?)';
CREATE FUNCTION converge.gset_contains_everywhere(converge.gset, converge.gset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.@>) $2';
COMMENT ON FUNCTION converge.gset_contains_everywhere(converge.gset, converge.gset) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.gset_contains_everywhere,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset
);
COMMENT ON OPERATOR pg_catalog.@> (converge.gset, converge.gset) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.gset_contains_everywhere(converge.gset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.@>) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.gset_contains_everywhere(converge.gset, anycompatiblearray) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.gset_contains_everywhere,
	LEFTARG = converge.gset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.@> (converge.gset, anycompatiblearray) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.gset_contains_everywhere(anycompatiblearray, converge.gset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.@>) $2';
COMMENT ON FUNCTION converge.gset_contains_everywhere(anycompatiblearray, converge.gset) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.gset_contains_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.gset
);
COMMENT ON OPERATOR pg_catalog.@> (anycompatiblearray, converge.gset) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.gset_contained_everywhere(converge.gset, converge.gset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.<@) $2';
COMMENT ON FUNCTION converge.gset_contained_everywhere(converge.gset, converge.gset) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.gset_contained_everywhere,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset
);
COMMENT ON OPERATOR pg_catalog.<@ (converge.gset, converge.gset) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.gset_contained_everywhere(converge.gset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.<@) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.gset_contained_everywhere(converge.gset, anycompatiblearray) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.gset_contained_everywhere,
	LEFTARG = converge.gset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.<@ (converge.gset, anycompatiblearray) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.gset_contained_everywhere(anycompatiblearray, converge.gset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.<@) $2';
COMMENT ON FUNCTION converge.gset_contained_everywhere(anycompatiblearray, converge.gset) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.gset_contained_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.gset
);
COMMENT ON OPERATOR pg_catalog.<@ (anycompatiblearray, converge.gset) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.gset_overlaps_everywhere(converge.gset, converge.gset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.&&) $2';
COMMENT ON FUNCTION converge.gset_overlaps_everywhere(converge.gset, converge.gset) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.gset_overlaps_everywhere,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset
);
COMMENT ON OPERATOR pg_catalog.&& (converge.gset, converge.gset) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.gset_overlaps_everywhere(converge.gset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.&&) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.gset_overlaps_everywhere(converge.gset, anycompatiblearray) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.gset_overlaps_everywhere,
	LEFTARG = converge.gset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.&& (converge.gset, anycompatiblearray) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.gset_overlaps_everywhere(anycompatiblearray, converge.gset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.&&) $2';
COMMENT ON FUNCTION converge.gset_overlaps_everywhere(anycompatiblearray, converge.gset) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.gset_overlaps_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.gset
);
COMMENT ON OPERATOR pg_catalog.&& (anycompatiblearray, converge.gset) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.twopset_add_everywhere(converge.twopset, anycompatiblenonarray) RETURNS converge.twopset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.+) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.twopset_add_everywhere(converge.twopset, anycompatiblenonarray) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.twopset_add_everywhere,
	LEFTARG = converge.twopset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.+ (converge.twopset, anycompatiblenonarray) IS
	'as OPERATOR(converge.+)';
CREATE FUNCTION converge.twopset_add_everywhere(converge.twopset, anycompatiblearray) RETURNS converge.twopset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.+) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.twopset_add_everywhere(converge.twopset, anycompatiblearray) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.twopset_add_everywhere,
	LEFTARG = converge.twopset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.+ (converge.twopset, anycompatiblearray) IS
	'as OPERATOR(converge.+)';
CREATE FUNCTION converge.twopset_has_everywhere(converge.twopset, anycompatiblenonarray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.?) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.twopset_has_everywhere(converge.twopset, anycompatiblenonarray) IS
	'implementation of operator ?';
CREATE OPERATOR pg_catalog.? (
	FUNCTION = converge.twopset_has_everywhere,
	LEFTARG = converge.twopset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.? (converge.twopset, anycompatiblenonarray) IS
	'as OPERATOR(converge.?)';
CREATE FUNCTION converge.twopset_contains_everywhere(converge.twopset, converge.twopset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.@>) $2';
COMMENT ON FUNCTION converge.twopset_contains_everywhere(converge.twopset, converge.twopset) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.twopset_contains_everywhere,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset
);
COMMENT ON OPERATOR pg_catalog.@> (converge.twopset, converge.twopset) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.twopset_contains_everywhere(converge.twopset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.@>) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.twopset_contains_everywhere(converge.twopset, anycompatiblearray) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.twopset_contains_everywhere,
	LEFTARG = converge.twopset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.@> (converge.twopset, anycompatiblearray) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.twopset_contains_everywhere(anycompatiblearray, converge.twopset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.@>) $2';
COMMENT ON FUNCTION converge.twopset_contains_everywhere(anycompatiblearray, converge.twopset) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.twopset_contains_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.twopset
);
COMMENT ON OPERATOR pg_catalog.@> (anycompatiblearray, converge.twopset) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.twopset_contained_everywhere(converge.twopset, converge.twopset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.<@) $2';
COMMENT ON FUNCTION converge.twopset_contained_everywhere(converge.twopset, converge.twopset) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.twopset_contained_everywhere,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset
);
COMMENT ON OPERATOR pg_catalog.<@ (converge.twopset, converge.twopset) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.twopset_contained_everywhere(converge.twopset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.<@) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.twopset_contained_everywhere(converge.twopset, anycompatiblearray) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.twopset_contained_everywhere,
	LEFTARG = converge.twopset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.<@ (converge.twopset, anycompatiblearray) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.twopset_contained_everywhere(anycompatiblearray, converge.twopset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.<@) $2';
COMMENT ON FUNCTION converge.twopset_contained_everywhere(anycompatiblearray, converge.twopset) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.twopset_contained_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.twopset
);
COMMENT ON OPERATOR pg_catalog.<@ (anycompatiblearray, converge.twopset) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.twopset_overlaps_everywhere(converge.twopset, converge.twopset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.&&) $2';
COMMENT ON FUNCTION converge.twopset_overlaps_everywhere(converge.twopset, converge.twopset) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.twopset_overlaps_everywhere,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset
);
COMMENT ON OPERATOR pg_catalog.&& (converge.twopset, converge.twopset) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.twopset_overlaps_everywhere(converge.twopset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.&&) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.twopset_overlaps_everywhere(converge.twopset, anycompatiblearray) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.twopset_overlaps_everywhere,
	LEFTARG = converge.twopset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.&& (converge.twopset, anycompatiblearray) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.twopset_overlaps_everywhere(anycompatiblearray, converge.twopset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.&&) $2';
COMMENT ON FUNCTION converge.twopset_overlaps_everywhere(anycompatiblearray, converge.twopset) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.twopset_overlaps_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.twopset
);
COMMENT ON OPERATOR pg_catalog.&& (anycompatiblearray, converge.twopset) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.twopset_remove_everywhere(converge.twopset, anycompatiblenonarray) RETURNS converge.twopset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.-) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.twopset_remove_everywhere(converge.twopset, anycompatiblenonarray) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge.twopset_remove_everywhere,
	LEFTARG = converge.twopset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.- (converge.twopset, anycompatiblenonarray) IS
	'as OPERATOR(converge.-)';
CREATE FUNCTION converge.orset_add_everywhere(converge.orset, anycompatiblenonarray) RETURNS converge.orset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.+) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.orset_add_everywhere(converge.orset, anycompatiblenonarray) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.orset_add_everywhere,
	LEFTARG = converge.orset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.+ (converge.orset, anycompatiblenonarray) IS
	'as OPERATOR(converge.+)';
CREATE FUNCTION converge.orset_add_everywhere(converge.orset, anycompatiblearray) RETURNS converge.orset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.+) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.orset_add_everywhere(converge.orset, anycompatiblearray) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.orset_add_everywhere,
	LEFTARG = converge.orset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.+ (converge.orset, anycompatiblearray) IS
	'as OPERATOR(converge.+)';
CREATE FUNCTION converge.orset_has_everywhere(converge.orset, anycompatiblenonarray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.?) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.orset_has_everywhere(converge.orset, anycompatiblenonarray) IS
	'implementation of operator ?';
CREATE OPERATOR pg_catalog.? (
	FUNCTION = converge.orset_has_everywhere,
	LEFTARG = converge.orset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.? (converge.orset, anycompatiblenonarray) IS
	'as OPERATOR(converge.?)';
CREATE FUNCTION converge.orset_contains_everywhere(converge.orset, converge.orset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.@>) $2';
COMMENT ON FUNCTION converge.orset_contains_everywhere(converge.orset, converge.orset) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.orset_contains_everywhere,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset
);
COMMENT ON OPERATOR pg_catalog.@> (converge.orset, converge.orset) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.orset_contains_everywhere(converge.orset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.@>) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.orset_contains_everywhere(converge.orset, anycompatiblearray) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.orset_contains_everywhere,
	LEFTARG = converge.orset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.@> (converge.orset, anycompatiblearray) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.orset_contains_everywhere(anycompatiblearray, converge.orset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.@>) $2';
COMMENT ON FUNCTION converge.orset_contains_everywhere(anycompatiblearray, converge.orset) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.orset_contains_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.orset
);
COMMENT ON OPERATOR pg_catalog.@> (anycompatiblearray, converge.orset) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.orset_contained_everywhere(converge.orset, converge.orset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.<@) $2';
COMMENT ON FUNCTION converge.orset_contained_everywhere(converge.orset, converge.orset) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.orset_contained_everywhere,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset
);
COMMENT ON OPERATOR pg_catalog.<@ (converge.orset, converge.orset) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.orset_contained_everywhere(converge.orset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.<@) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.orset_contained_everywhere(converge.orset, anycompatiblearray) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.orset_contained_everywhere,
	LEFTARG = converge.orset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.<@ (converge.orset, anycompatiblearray) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.orset_contained_everywhere(anycompatiblearray, converge.orset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.<@) $2';
COMMENT ON FUNCTION converge.orset_contained_everywhere(anycompatiblearray, converge.orset) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.orset_contained_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.orset
);
COMMENT ON OPERATOR pg_catalog.<@ (anycompatiblearray, converge.orset) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.orset_overlaps_everywhere(converge.orset, converge.orset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.&&) $2';
COMMENT ON FUNCTION converge.orset_overlaps_everywhere(converge.orset, converge.orset) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.orset_overlaps_everywhere,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset
);
COMMENT ON OPERATOR pg_catalog.&& (converge.orset, converge.orset) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.orset_overlaps_everywhere(converge.orset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.&&) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.orset_overlaps_everywhere(converge.orset, anycompatiblearray) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.orset_overlaps_everywhere,
	LEFTARG = converge.orset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.&& (converge.orset, anycompatiblearray) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.orset_overlaps_everywhere(anycompatiblearray, converge.orset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.&&) $2';
COMMENT ON FUNCTION converge.orset_overlaps_everywhere(anycompatiblearray, converge.orset) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.orset_overlaps_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.orset
);
COMMENT ON OPERATOR pg_catalog.&& (anycompatiblearray, converge.orset) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.orset_remove_everywhere(converge.orset, anycompatiblenonarray) RETURNS converge.orset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.-) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.orset_remove_everywhere(converge.orset, anycompatiblenonarray) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge.orset_remove_everywhere,
	LEFTARG = converge.orset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.- (converge.orset, anycompatiblenonarray) IS
	'as OPERATOR(converge.-)';
CREATE FUNCTION converge.rwset_add_everywhere(converge.rwset, anycompatiblenonarray) RETURNS converge.rwset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.+) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.rwset_add_everywhere(converge.rwset, anycompatiblenonarray) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.rwset_add_everywhere,
	LEFTARG = converge.rwset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.+ (converge.rwset, anycompatiblenonarray) IS
	'as OPERATOR(converge.+)';
CREATE FUNCTION converge.rwset_add_everywhere(converge.rwset, anycompatiblearray) RETURNS converge.rwset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.+) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.rwset_add_everywhere(converge.rwset, anycompatiblearray) IS
	'implementation of operator +';
CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.rwset_add_everywhere,
	LEFTARG = converge.rwset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.+ (converge.rwset, anycompatiblearray) IS
	'as OPERATOR(converge.+)';
CREATE FUNCTION converge.rwset_has_everywhere(converge.rwset, anycompatiblenonarray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.?) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.rwset_has_everywhere(converge.rwset, anycompatiblenonarray) IS
	'implementation of operator ?';
CREATE OPERATOR pg_catalog.? (
	FUNCTION = converge.rwset_has_everywhere,
	LEFTARG = converge.rwset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.? (converge.rwset, anycompatiblenonarray) IS
	'as OPERATOR(converge.?)';
CREATE FUNCTION converge.rwset_contains_everywhere(converge.rwset, converge.rwset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.@>) $2';
COMMENT ON FUNCTION converge.rwset_contains_everywhere(converge.rwset, converge.rwset) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.rwset_contains_everywhere,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset
);
COMMENT ON OPERATOR pg_catalog.@> (converge.rwset, converge.rwset) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.rwset_contains_everywhere(converge.rwset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.@>) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.rwset_contains_everywhere(converge.rwset, anycompatiblearray) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.rwset_contains_everywhere,
	LEFTARG = converge.rwset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.@> (converge.rwset, anycompatiblearray) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.rwset_contains_everywhere(anycompatiblearray, converge.rwset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.@>) $2';
COMMENT ON FUNCTION converge.rwset_contains_everywhere(anycompatiblearray, converge.rwset) IS
	'implementation of operator @>';
CREATE OPERATOR pg_catalog.@> (
	FUNCTION = converge.rwset_contains_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.rwset
);
COMMENT ON OPERATOR pg_catalog.@> (anycompatiblearray, converge.rwset) IS
	'as OPERATOR(converge.@>)';
CREATE FUNCTION converge.rwset_contained_everywhere(converge.rwset, converge.rwset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.<@) $2';
COMMENT ON FUNCTION converge.rwset_contained_everywhere(converge.rwset, converge.rwset) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.rwset_contained_everywhere,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset
);
COMMENT ON OPERATOR pg_catalog.<@ (converge.rwset, converge.rwset) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.rwset_contained_everywhere(converge.rwset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.<@) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.rwset_contained_everywhere(converge.rwset, anycompatiblearray) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.rwset_contained_everywhere,
	LEFTARG = converge.rwset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.<@ (converge.rwset, anycompatiblearray) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.rwset_contained_everywhere(anycompatiblearray, converge.rwset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.<@) $2';
COMMENT ON FUNCTION converge.rwset_contained_everywhere(anycompatiblearray, converge.rwset) IS
	'implementation of operator <@';
CREATE OPERATOR pg_catalog.<@ (
	FUNCTION = converge.rwset_contained_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.rwset
);
COMMENT ON OPERATOR pg_catalog.<@ (anycompatiblearray, converge.rwset) IS
	'as OPERATOR(converge.<@)';
CREATE FUNCTION converge.rwset_overlaps_everywhere(converge.rwset, converge.rwset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.&&) $2';
COMMENT ON FUNCTION converge.rwset_overlaps_everywhere(converge.rwset, converge.rwset) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.rwset_overlaps_everywhere,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset
);
COMMENT ON OPERATOR pg_catalog.&& (converge.rwset, converge.rwset) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.rwset_overlaps_everywhere(converge.rwset, anycompatiblearray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.&&) $2::pg_catalog.text[]';
COMMENT ON FUNCTION converge.rwset_overlaps_everywhere(converge.rwset, anycompatiblearray) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.rwset_overlaps_everywhere,
	LEFTARG = converge.rwset,
	RIGHTARG = anycompatiblearray
);
COMMENT ON OPERATOR pg_catalog.&& (converge.rwset, anycompatiblearray) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.rwset_overlaps_everywhere(anycompatiblearray, converge.rwset) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1::pg_catalog.text[] OPERATOR(converge.&&) $2';
COMMENT ON FUNCTION converge.rwset_overlaps_everywhere(anycompatiblearray, converge.rwset) IS
	'implementation of operator &&';
CREATE OPERATOR pg_catalog.&& (
	FUNCTION = converge.rwset_overlaps_everywhere,
	LEFTARG = anycompatiblearray,
	RIGHTARG = converge.rwset
);
COMMENT ON OPERATOR pg_catalog.&& (anycompatiblearray, converge.rwset) IS
	'as OPERATOR(converge.&&)';
CREATE FUNCTION converge.rwset_remove_everywhere(converge.rwset, anycompatiblenonarray) RETURNS converge.rwset
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.-) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.rwset_remove_everywhere(converge.rwset, anycompatiblenonarray) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge.rwset_remove_everywhere,
	LEFTARG = converge.rwset,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.- (converge.rwset, anycompatiblenonarray) IS
	'as OPERATOR(converge.-)';
CREATE FUNCTION converge.ormap_remove_everywhere(converge.ormap, anycompatiblenonarray) RETURNS converge.ormap
	LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS 'SELECT $1 OPERATOR(converge.-) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.ormap_remove_everywhere(converge.ormap, anycompatiblenonarray) IS
	'implementation of operator -';
CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge.ormap_remove_everywhere,
	LEFTARG = converge.ormap,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.- (converge.ormap, anycompatiblenonarray) IS
	'as OPERATOR(converge.-)';
CREATE FUNCTION converge.ormap_has_everywhere(converge.ormap, anycompatiblenonarray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.?) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.ormap_has_everywhere(converge.ormap, anycompatiblenonarray) IS
	'implementation of operator ?';
CREATE OPERATOR pg_catalog.? (
	FUNCTION = converge.ormap_has_everywhere,
	LEFTARG = converge.ormap,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.? (converge.ormap, anycompatiblenonarray) IS
	'as OPERATOR(converge.?)';
CREATE FUNCTION converge.ormap_get_everywhere(converge.ormap, anycompatiblenonarray) RETURNS jsonb
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.->) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.ormap_get_everywhere(converge.ormap, anycompatiblenonarray) IS
	'implementation of operator ->';
CREATE OPERATOR pg_catalog.-> (
	FUNCTION = converge.ormap_get_everywhere,
	LEFTARG = converge.ormap,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.-> (converge.ormap, anycompatiblenonarray) IS
	'as OPERATOR(converge.->)';
CREATE FUNCTION converge.ormap_get_text_everywhere(converge.ormap, anycompatiblenonarray) RETURNS text
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.->>) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.ormap_get_text_everywhere(converge.ormap, anycompatiblenonarray) IS
	'implementation of operator ->>';
CREATE OPERATOR pg_catalog.->> (
	FUNCTION = converge.ormap_get_text_everywhere,
	LEFTARG = converge.ormap,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.->> (converge.ormap, anycompatiblenonarray) IS
	'as OPERATOR(converge.->>)';
CREATE FUNCTION converge.cart_has_everywhere(converge.cart, anycompatiblenonarray) RETURNS boolean
	LANGUAGE sql IMMUTABLE PARALLEL SAFE AS 'SELECT $1 OPERATOR(converge.?) $2::pg_catalog.text';
COMMENT ON FUNCTION converge.cart_has_everywhere(converge.cart, anycompatiblenonarray) IS
	'implementation of operator ?';
CREATE OPERATOR pg_catalog.? (
	FUNCTION = converge.cart_has_everywhere,
	LEFTARG = converge.cart,
	RIGHTARG = anycompatiblenonarray
);
COMMENT ON OPERATOR pg_catalog.? (converge.cart, anycompatiblenonarray) IS
	'as OPERATOR(converge.?)';
CREATE TABLE converge.tombstone_packs (
    relid oid NOT NULL,
    layer int2 NOT NULL,
    last_hash int8 NOT NULL,
    id int8 NOT NULL,
    taken int8,
    tombstones int2,
    first_hash int8,
    body bytea
) WITH (toast_tuple_target = 8160);
CREATE INDEX tombstone_packs_idx ON converge.tombstone_packs (relid, layer, last_hash, id, taken);
COMMENT ON TABLE converge.tombstone_packs IS 'tombstones of transactions that deleted many rows, up to 64 to a row';
CREATE INDEX conflict_log_key_idx ON converge.conflict_log (pg_catalog.jsonb_hash_extended(key, 0));
COMMENT ON COLUMN converge.table_history.number IS 'which table of the name it is; 0 or below: noted while descriptions did not say so';
CREATE FUNCTION converge.partition_start() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'partition_start';
COMMENT ON FUNCTION converge.partition_start() IS
    'event trigger: takes rows that belong in a new partition out of the default one';
CREATE FUNCTION converge.partition_end() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'partition_end';
COMMENT ON FUNCTION converge.partition_end() IS
    'event trigger: puts these rows into the new partition, and watches partitions that are detached';
CREATE EVENT TRIGGER converge_partition_start ON ddl_command_start
    WHEN TAG IN ('ALTER TABLE', 'CREATE TABLE')
    EXECUTE FUNCTION converge.partition_start();
COMMENT ON EVENT TRIGGER converge_partition_start IS 'makes room for a new partition of a replicated table';
ALTER EVENT TRIGGER converge_partition_start ENABLE ALWAYS;
CREATE EVENT TRIGGER converge_partition_end ON ddl_command_end
    WHEN TAG IN ('ALTER TABLE', 'CREATE TABLE')
    EXECUTE FUNCTION converge.partition_end();
COMMENT ON EVENT TRIGGER converge_partition_end IS 'follows partitions of replicated tables that are made, attached and detached';
ALTER EVENT TRIGGER converge_partition_end ENABLE ALWAYS;
CREATE FUNCTION converge.written_detached() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'written_detached';
COMMENT ON FUNCTION converge.written_detached() IS
    'trigger: what is written to a detached partition is new when it is attached again';
CREATE FUNCTION converge.capture_subscriptions("table" regclass, capture boolean DEFAULT true) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'capture_subscriptions';
COMMENT ON FUNCTION converge.capture_subscriptions(regclass, boolean) IS
    'send what subscriptions of this server write to a replicated table to the other nodes, or do not';
CREATE VIEW converge.value_code AS
    SELECT s.relid, s.attnum::pg_catalog.int4 AS attnum, f.code
    FROM (SELECT a.attrelid AS relid, a.attnum,
                -- with the table's OID this would wait for a lock on it
                COALESCE(CASE WHEN a.attgenerated OPERATOR(pg_catalog.=) '' THEN pg_catalog.pg_get_expr(d.adbin, 0) END, t.typdefault) AS code
            FROM pg_catalog.pg_attribute a JOIN pg_catalog.pg_type t ON t.oid OPERATOR(pg_catalog.=) a.atttypid
            LEFT JOIN pg_catalog.pg_attrdef d ON d.adrelid OPERATOR(pg_catalog.=) a.attrelid AND d.adnum OPERATOR(pg_catalog.=) a.attnum
            WHERE a.attnum OPERATOR(pg_catalog.>) 0 AND a.attgenerated OPERATOR(pg_catalog.=) ''
        UNION ALL
        SELECT g.tgrelid, a.attnum, pg_catalog.concat(m[1], m[3], m[4])
            FROM pg_catalog.pg_trigger g JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) g.tgfoid
            CROSS JOIN LATERAL pg_catalog.regexp_matches(p.prosrc,
                '(?:select\s+([^\x3b]*)into\s+(?:strict\s+)?)?new\s*\.\s*"?(\w+)"?(?:\s*:?=([^\x3b]*)|([^\x3b]*))', 'gi') m
            JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) g.tgrelid AND pg_catalog.lower(a.attname::pg_catalog.text) OPERATOR(pg_catalog.=) pg_catalog.lower(m[2])
            -- for each row, before, on INSERT
            WHERE (g.tgtype::pg_catalog.int4 OPERATOR(pg_catalog.&) 7) OPERATOR(pg_catalog.=) 7 AND NOT g.tgisinternal) s
    CROSS JOIN LATERAL (
        WITH RECURSIVE called AS (
            SELECT s.code, 0::pg_catalog.oid AS function
            UNION
            SELECT COALESCE(pg_catalog.pg_get_function_sqlbody(p.oid), p.prosrc), p.oid
            FROM called c CROSS JOIN LATERAL pg_catalog.regexp_matches(c.code, '(\w+)"?\s*\(', 'g') m
            JOIN pg_catalog.pg_proc p ON p.proname OPERATOR(pg_catalog.=) m[1]::pg_catalog.name
            JOIN pg_catalog.pg_language l ON l.oid OPERATOR(pg_catalog.=) p.prolang
            WHERE p.pronamespace OPERATOR(pg_catalog.<>) 'pg_catalog'::pg_catalog.regnamespace AND l.lanname NOT IN ('c', 'internal'))
        SELECT c.code FROM called c) f
    WHERE s.code OPERATOR(pg_catalog.~) '\(';
COMMENT ON VIEW converge.value_code IS
    'internal: expressions and functions from which columns get their values';
CREATE OR REPLACE VIEW converge.drawn_sequences AS
    SELECT x.sequence, x.relid, x.attnum, q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max, x.certain
    FROM (SELECT y.sequence, y.relid, y.attnum, pg_catalog.bool_or(y.certain) AS certain
        FROM (SELECT d.objid AS sequence, d.refobjid AS relid, d.refobjsubid AS attnum, true AS certain FROM pg_catalog.pg_depend d
                WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
                AND d.deptype IN ('a', 'i') AND d.refobjsubid OPERATOR(pg_catalog.>) 0
            UNION ALL
            SELECT d.refobjid, a.adrelid, a.adnum, true FROM pg_catalog.pg_attrdef a JOIN pg_catalog.pg_depend d ON d.objid OPERATOR(pg_catalog.=) a.oid
                WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_attrdef'::pg_catalog.regclass AND d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
            UNION ALL
            SELECT d.refobjid, a.attrelid, a.attnum, true FROM pg_catalog.pg_attribute a JOIN pg_catalog.pg_depend d ON d.objid OPERATOR(pg_catalog.=) a.atttypid
                WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_type'::pg_catalog.regclass AND d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
                AND a.attnum OPERATOR(pg_catalog.>) 0 AND NOT a.atthasdef
            UNION ALL
            -- named in a text, which no dependency tells of
            SELECT s.oid, v.relid, v.attnum, true FROM converge.value_code v JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) v.relid
                CROSS JOIN LATERAL pg_catalog.regexp_matches(v.code,
                    'nextval\s*\([\s(]*''("[^"'']+"\.|\w+\.)?("[^"'']+"|\w+)''', 'gi') m
                CROSS JOIN LATERAL (SELECT c.oid FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace
                    WHERE c.relkind OPERATOR(pg_catalog.=) 'S' AND c.relname OPERATOR(pg_catalog.=) CASE WHEN m[2] OPERATOR(pg_catalog.~) '^"' THEN pg_catalog.btrim(m[2], '"') ELSE pg_catalog.lower(m[2]) END::pg_catalog.name
                        AND (m[1] IS NULL OR n.nspname OPERATOR(pg_catalog.=) CASE WHEN m[1] OPERATOR(pg_catalog.~) '^"' THEN pg_catalog.btrim(m[1], '".') ELSE pg_catalog.lower(pg_catalog.rtrim(m[1], '.')) END::pg_catalog.name)
                    ORDER BY c.relnamespace OPERATOR(pg_catalog.<>) t.relnamespace, c.oid LIMIT 1) s
            UNION ALL
            -- a key without a default, and a sequence of no column that is named as if it was for it
            SELECT s.oid, t.oid, a.attnum, false FROM pg_catalog.pg_index i JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) i.indrelid
                JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) t.oid AND a.attnum OPERATOR(pg_catalog.=) i.indkey[0]
                -- these are looked for once, not for each table
                JOIN (WITH free AS MATERIALIZED (SELECT s.oid, s.relname, s.relnamespace FROM pg_catalog.pg_class s WHERE s.relkind OPERATOR(pg_catalog.=) 'S' AND s.relname OPERATOR(pg_catalog.~) 'seq'
                        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.objid OPERATOR(pg_catalog.=) s.oid AND d.deptype IN ('a', 'i'))
                        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.refobjid OPERATOR(pg_catalog.=) s.oid AND d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_attrdef'::pg_catalog.regclass))
                    SELECT * FROM free) s ON s.relnamespace OPERATOR(pg_catalog.=) t.relnamespace
                    AND (s.relname IN ('hibernate_sequence', 'sequence_generator')
                        OR pg_catalog.starts_with(s.relname::pg_catalog.text, pg_catalog.concat(t.relname, '_')) OR s.relname OPERATOR(pg_catalog.=) pg_catalog.concat('seq_', t.relname)::pg_catalog.name)
                WHERE i.indisprimary AND i.indnkeyatts OPERATOR(pg_catalog.=) 1 AND a.atttypid IN ('int4'::pg_catalog.regtype, 'int8'::pg_catalog.regtype)
                AND NOT a.atthasdef AND a.attidentity OPERATOR(pg_catalog.=) ''
                AND NOT EXISTS (SELECT FROM pg_catalog.pg_constraint c WHERE c.conrelid OPERATOR(pg_catalog.=) t.oid AND c.contype OPERATOR(pg_catalog.=) 'f' AND a.attnum OPERATOR(pg_catalog.=) ANY (c.conkey))) y
        GROUP BY y.sequence, y.relid, y.attnum) x
    JOIN pg_catalog.pg_sequence q ON q.seqrelid OPERATOR(pg_catalog.=) x.sequence
    JOIN pg_catalog.pg_class s ON s.oid OPERATOR(pg_catalog.=) x.sequence
    WHERE s.relpersistence OPERATOR(pg_catalog.<>) 't';
COMMENT ON VIEW converge.drawn_sequences IS
    'internal: sequences behind columns of tables: owned, identity, named in a default or trigger, or, which is not certain, by their names alone';
CREATE VIEW converge.loose_sequences AS
    SELECT s.oid AS sequence, s.relnamespace AS schema, q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max
    FROM pg_catalog.pg_class s JOIN pg_catalog.pg_sequence q ON q.seqrelid OPERATOR(pg_catalog.=) s.oid
    WHERE s.relpersistence OPERATOR(pg_catalog.<>) 't' AND NOT q.seqcycle
        AND s.oid NOT IN (SELECT d.sequence FROM converge.drawn_sequences d)
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.objid OPERATOR(pg_catalog.=) s.oid AND d.deptype OPERATOR(pg_catalog.=) 'e');
COMMENT ON VIEW converge.loose_sequences IS
    'internal: sequences of no column, which the application asks itself';
CREATE VIEW converge.publishable AS
    SELECT r.relid, pg_catalog.format('%I.%I', n.nspname, c.relname) AS name,
        -- the server needs all columns for REPLICA IDENTITY FULL, and takes no list of columns then
        CASE WHEN a.attname IS NULL OR c.relreplident OPERATOR(pg_catalog.=) 'f' THEN ''
            ELSE (SELECT pg_catalog.format(' (%s)', pg_catalog.string_agg(pg_catalog.quote_ident(o.attname), ', ' ORDER BY o.attnum))
                FROM pg_catalog.pg_attribute o WHERE o.attrelid OPERATOR(pg_catalog.=) c.oid AND o.attnum OPERATOR(pg_catalog.>) 0
                    AND NOT o.attisdropped AND o.attgenerated OPERATOR(pg_catalog.=) '' AND o.attname OPERATOR(pg_catalog.<>) a.attname) END AS columns,
        -- without it the server refuses updates of a table that is published
        c.relreplident OPERATOR(pg_catalog.=) 'f' OR EXISTS (SELECT FROM pg_catalog.pg_index i WHERE i.indrelid OPERATOR(pg_catalog.=) c.oid
            AND CASE c.relreplident WHEN 'd' THEN i.indisprimary WHEN 'i' THEN i.indisreplident END) AS has_identity
    FROM converge.replicated r JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) r.relid AND NOT c.relispartition
    JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace AND n.nspname OPERATOR(pg_catalog.<>) 'converge'
    LEFT JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) c.oid AND a.attname OPERATOR(pg_catalog.=) '_converge' AND NOT a.attisdropped;
COMMENT ON VIEW converge.publishable IS 'internal: replicated tables as converge.publish() names them in a publication';
CREATE FUNCTION converge.publish(publication name) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'publish';
COMMENT ON FUNCTION converge.publish(name) IS
    'make a publication of the replicated tables, without what is pg_converge''s own, or bring it up to date; returns how many tables it has';
CREATE OR REPLACE FUNCTION converge.table_risks("table" regclass)
    RETURNS TABLE (object text, finding text, instead text)
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT pg_catalog.format('trigger %I', t.tgname),
        'its function writes the columns of OLD or NEW by position, and the row has the column "_converge" now',
        'INSERT INTO history SELECT (pg_catalog.jsonb_populate_record(NULL::history, pg_catalog.to_jsonb(OLD))).*'
    FROM pg_catalog.pg_trigger t JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) t.tgfoid
    WHERE t.tgrelid OPERATOR(pg_catalog.=) $1 AND NOT t.tgisinternal
        AND p.prosrc OPERATOR(pg_catalog.~*) '(^|[^[:alnum:]_])(old|new)\s*\.\s*\*'
    UNION ALL
    SELECT pg_catalog.format('function %s', p.oid::pg_catalog.regprocedure),
        'it copies whole rows into another table, and they have the column "_converge" now',
        'name the columns of both tables'
    FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) $1
    WHERE p.prosrc OPERATOR(pg_catalog.~*) pg_catalog.concat('insert\s+into[^;]*select\s+\*\s+from\s+("?[^\s."]+"?\.)?"?',
            pg_catalog.regexp_replace(c.relname, '([^[:alnum:]_])', '\\\1', 'g'), '"?(\s|;|$)')
        AND p.pronamespace OPERATOR(pg_catalog.<>) 'pg_catalog'::pg_catalog.regnamespace
        -- spares most functions the expression above, which is compiled for each table
        AND p.prosrc OPERATOR(pg_catalog.~*) 'select\s+\*\s+from'
    UNION ALL
    SELECT DISTINCT pg_catalog.format('view %s', r.ev_class::pg_catalog.regclass),
        'it shows the column "_converge"', 'DROP VIEW ...; CREATE VIEW ... AS SELECT columns FROM ...'
    FROM pg_catalog.pg_rewrite r
    JOIN pg_catalog.pg_depend d ON d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_rewrite'::pg_catalog.regclass
        AND d.objid OPERATOR(pg_catalog.=) r.oid
    JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) d.refobjid
        AND a.attnum OPERATOR(pg_catalog.=) d.refobjsubid
    WHERE d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
        AND d.refobjid OPERATOR(pg_catalog.=) $1 AND a.attname OPERATOR(pg_catalog.=) '_converge'
    $$;
CREATE EVENT TRIGGER converge_ddl_sequences ON ddl_command_end
    WHEN TAG IN ('CREATE SEQUENCE')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_sequences IS 'has new sequences give out this node''s numbers';
ALTER EVENT TRIGGER converge_ddl_sequences ENABLE ALWAYS;
CREATE FUNCTION converge.pglogical_tables(OUT subscription text, OUT relid oid) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'pglogical_tables';
COMMENT ON FUNCTION converge.pglogical_tables() IS
    'internal: subscriptions of pglogical with the tables whose rows they have copied, or without one';
CREATE VIEW converge.subscribed_tables AS
    SELECT r.relid::pg_catalog.regclass AS "table", w.subscription,
        pg_catalog.bool_and(t.tgenabled OPERATOR(pg_catalog.=) 'A') AS captured
    FROM (SELECT s.subname::pg_catalog.text COLLATE pg_catalog."default" AS subscription, l.srrelid AS relid FROM pg_catalog.pg_subscription_rel l
            JOIN pg_catalog.pg_subscription s ON s.oid OPERATOR(pg_catalog.=) l.srsubid
        UNION ALL
        SELECT p.subscription, p.relid FROM converge.pglogical_tables() p) w
    JOIN converge.replicated r
        ON r.relid OPERATOR(pg_catalog.=) COALESCE(pg_catalog.pg_partition_root(w.relid)::pg_catalog.oid, w.relid)
    JOIN pg_catalog.pg_trigger t ON t.tgrelid OPERATOR(pg_catalog.=) w.relid
        AND t.tgname OPERATOR(pg_catalog.=) '!converge_capture'
    GROUP BY 1, 2
    UNION ALL
    -- it may write to any of them: so somebody has thought of it where one is captured
    SELECT NULL, p.subscription, EXISTS (SELECT FROM pg_catalog.pg_trigger t
        WHERE t.tgname OPERATOR(pg_catalog.=) '!converge_capture' AND t.tgenabled OPERATOR(pg_catalog.=) 'A')
    FROM converge.pglogical_tables() p WHERE p.relid IS NULL;
COMMENT ON VIEW converge.subscribed_tables IS
    'replicated tables that a subscription writes to, and whether that is captured; without a table where pglogical does not tell';
CREATE FUNCTION converge.ddl_subscription() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_subscription';
COMMENT ON FUNCTION converge.ddl_subscription() IS
    'event trigger: warns of subscriptions that write to replicated tables';
CREATE EVENT TRIGGER converge_ddl_subscription ON ddl_command_end
    WHEN TAG IN ('CREATE SUBSCRIPTION', 'ALTER SUBSCRIPTION')
    EXECUTE FUNCTION converge.ddl_subscription();
COMMENT ON EVENT TRIGGER converge_ddl_subscription IS 'warns of subscriptions that write to replicated tables';
ALTER EVENT TRIGGER converge_ddl_subscription ENABLE ALWAYS;
CREATE TABLE converge.votes (
    name text PRIMARY KEY,
    vote bytea NOT NULL
);
COMMENT ON TABLE converge.votes IS 'what this node has promised and agreed to as a voter';
CREATE TABLE converge.bids (
    place int8 NOT NULL,
    stamp int8 NOT NULL,
    replica_id text NOT NULL,
    PRIMARY KEY (place, stamp, replica_id)
);
COMMENT ON TABLE converge.bids IS 'who takes guarded values, as this node has noted it as a voter';
CREATE TABLE converge.guards (
    table_name text,
    index_name text,
    definition text NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (table_name, index_name)
);
COMMENT ON TABLE converge.guards IS 'indexes whose values one row has, on all nodes: see converge.unique_everywhere()';
CREATE FUNCTION converge.invalidate() RETURNS trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'invalidate';
COMMENT ON FUNCTION converge.invalidate() IS 'trigger of converge.guards and converge.placement: sessions read the table anew';
CREATE TRIGGER invalidate AFTER INSERT OR UPDATE OR DELETE ON converge.guards
    FOR EACH ROW EXECUTE FUNCTION converge.invalidate();
ALTER TABLE converge.guards ENABLE ALWAYS TRIGGER invalidate;
ALTER TABLE converge.guards ALTER COLUMN _converge SET STORAGE MAIN, ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.guards
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.guards
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.guards
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.guards'::pg_catalog.regclass, 'converge.guards_pkey'::pg_catalog.regclass, 0, 1, '{1,2}');
GRANT SELECT ON converge.guards TO PUBLIC;
CREATE EVENT TRIGGER converge_ddl_indexes ON ddl_command_end
    WHEN TAG IN ('ALTER INDEX')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_indexes IS 'keeps the names of guarded indexes';
ALTER EVENT TRIGGER converge_ddl_indexes ENABLE ALWAYS;
CREATE FUNCTION converge.unique_everywhere(index regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unique_everywhere';
COMMENT ON FUNCTION converge.unique_everywhere(regclass) IS
    'have a majority guard the values of a unique index: no two nodes take the same; once, on any node';
CREATE FUNCTION converge.unique_here(index text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unique_here';
COMMENT ON FUNCTION converge.unique_here(text) IS
    'end that, on all nodes: each takes values as its own index allows';
CREATE FUNCTION converge.vote(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'vote';
COMMENT ON FUNCTION converge.vote(bytea) IS
    'peer protocol: decide about leases, guarded values and voters';
CREATE FUNCTION converge.set_voters(nodes text[]) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_voters';
COMMENT ON FUNCTION converge.set_voters(text[]) IS
    'choose the nodes of which a majority decides about leases and guarded values; once, on any node';
REVOKE ALL ON FUNCTION converge.set_voters(text[]) FROM PUBLIC;
CREATE FUNCTION converge.lease(name text, duration interval) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'lease';
COMMENT ON FUNCTION converge.lease(text, interval) IS
    'have a lease for this node, or have it for longer; false: another node has it';
CREATE FUNCTION converge.fence(name text) RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'fence';
COMMENT ON FUNCTION converge.fence(text) IS
    'a number that grows from holder to holder of a lease; an error if this node does not have it';
CREATE FUNCTION converge.end_lease(name text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'end_lease';
COMMENT ON FUNCTION converge.end_lease(text) IS
    'give a lease back before its time is over; false: this node does not have it';
CREATE FUNCTION converge.revoke_lease(name text) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'revoke_lease';
COMMENT ON FUNCTION converge.revoke_lease(text) IS
    'take a lease away from the node that has it, and return which one that was';
REVOKE ALL ON FUNCTION converge.revoke_lease(text) FROM PUBLIC;
CREATE FUNCTION converge.leases(OUT name text, OUT node_name text, OUT fence bigint, OUT "left" interval)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'leases';
COMMENT ON FUNCTION converge.leases() IS
    'who has which lease, for how long at most';
CREATE FUNCTION converge.voters() RETURNS SETOF text
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 3 AS 'MODULE_PATHNAME', 'voters';
COMMENT ON FUNCTION converge.voters() IS
    'the nodes of which a majority decides about leases and guarded values';
COMMENT ON COLUMN converge.stat_peers.last_error IS
    'what holds the link up, and the next step; null once all that comes is applied, while last_error_at says when the latest error was; for members of pg_read_all_stats';
CREATE OR REPLACE VIEW converge.stat_node AS
    SELECT n.replica_id, n.node_name,
           (SELECT pg_catalog.sum(pg_catalog.pg_total_relation_size(i.inhrelid))::int8
              FROM pg_catalog.pg_inherits i
             WHERE i.inhparent OPERATOR(pg_catalog.=) 'converge.log'::pg_catalog.regclass) AS log_bytes,
           n.log_segment,
           pg_catalog.pg_total_relation_size('converge.tombstones') OPERATOR(pg_catalog.+)
               pg_catalog.pg_total_relation_size('converge.tombstone_packs') AS tombstone_bytes,
           (SELECT pg_catalog.count(*) FROM converge.quarantine) AS quarantined,
           (SELECT pg_catalog.count(*) FROM converge.conflict_log) AS conflicts_logged,
           n.stable
    FROM converge.node n;
CREATE FUNCTION converge.beside(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'beside';
COMMENT ON FUNCTION converge.beside(bytea) IS
    'peer protocol: what a node that joins needs beside replicated rows';
CREATE FUNCTION converge.discard("table" regclass, key jsonb) RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'discard';
COMMENT ON FUNCTION converge.discard(regclass, jsonb) IS
    'end the quarantined rows with this key, or part of it, wherever they are quarantined; returns how many there were here';
CREATE FUNCTION converge.unite("table" regclass, key jsonb, columns text[] DEFAULT '{}') RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite';
COMMENT ON FUNCTION converge.unite(regclass, jsonb, text[]) IS
    'let what refers to a quarantined row refer to the one that has its unique value, and end it; columns without a foreign key are named as table.column';
CREATE TABLE converge.quarantine_rules (
    relid oid PRIMARY KEY,
    unite text[],
    discard_after interval
);
COMMENT ON TABLE converge.quarantine_rules IS 'tables whose quarantined rows end by themselves';
CREATE FUNCTION converge.unite_always("table" regclass, columns text[] DEFAULT '{}') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite_always';
COMMENT ON FUNCTION converge.unite_always(regclass, text[]) IS
    'unite quarantined rows that this node has written by itself, as converge.unite() does; NULL: no more';
CREATE FUNCTION converge.discard_after("table" regclass, after interval) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'discard_after';
COMMENT ON FUNCTION converge.discard_after(regclass, interval) IS
    'discard rows that have been quarantined here for so long; NULL: no more';
CREATE VIEW converge.ending_rows AS
    SELECT c.oid AS relid, c.relowner, u.columns,
        COALESCE(converge.show_key(q.relid, q.key), converge.show_row(q.relid, q.image)) AS key
    FROM converge.quarantine_rules r JOIN converge.quarantine q USING (relid) JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) relid,
        LATERAL (SELECT CASE WHEN q.reason OPERATOR(pg_catalog.=) 'unique' AND EXISTS (SELECT FROM converge.node n
            WHERE n.replica_id OPERATOR(pg_catalog.=) converge.writer(q.state)) THEN r.unite END AS columns) u
    WHERE u.columns IS NOT NULL OR q.since OPERATOR(pg_catalog.<) (pg_catalog.now() OPERATOR(pg_catalog.-) r.discard_after);
REVOKE ALL ON converge.ending_rows FROM PUBLIC;
CREATE FUNCTION converge.end_quarantined() RETURNS int4
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'end_quarantined';
COMMENT ON FUNCTION converge.end_quarantined() IS 'end the quarantined rows whose time has come; called by the manager';
REVOKE ALL ON FUNCTION converge.end_quarantined() FROM PUBLIC;
CREATE FUNCTION converge.ready(max_lag interval DEFAULT '10s') RETURNS boolean
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'ready';
COMMENT ON FUNCTION converge.ready(interval) IS
    'for load balancers: is this node in touch with others, at most so far behind, not joining, and meant to be used?';
CREATE OR REPLACE VIEW converge.own_facts AS
    SELECT pg_catalog.jsonb_build_object(
        'peers', COALESCE((SELECT pg_catalog.jsonb_agg(p.name) FROM converge.stat_get_peers() p), '[]'),
        'tables', COALESCE((SELECT pg_catalog.jsonb_agg(pg_catalog.format('%I.%I', n.nspname, c.relname))
            FROM converge.replicated r JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) r.relid
            JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace
            WHERE n.nspname OPERATOR(pg_catalog.<>) 'converge' AND NOT c.relispartition), '[]'),
        'numbers', (SELECT pg_catalog.jsonb_build_array(o.number, o.total)
            FROM converge.own_numbers o JOIN converge.node n ON n.node_name OPERATOR(pg_catalog.=) o.node_name),
        -- how far those have got that belong to no column, where its rows would tell
        'sequences', (SELECT pg_catalog.jsonb_object_agg(pg_catalog.format('%I.%I', n.nspname, s.relname), pg_catalog.pg_sequence_last_value(s.oid))
            FROM pg_catalog.pg_sequence q JOIN pg_catalog.pg_class s ON s.oid OPERATOR(pg_catalog.=) q.seqrelid
            JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) s.relnamespace
            WHERE s.relpersistence OPERATOR(pg_catalog.=) 'p' AND pg_catalog.has_sequence_privilege(q.seqrelid, 'SELECT')
                AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
                    AND d.objid OPERATOR(pg_catalog.=) s.oid AND d.deptype IN ('a', 'i')))) AS about;
CREATE VIEW converge.own_definitions AS
    SELECT pg_catalog.jsonb_build_object('server', pg_catalog.current_setting('server_version_num')::pg_catalog.int4 OPERATOR(pg_catalog./) 10000,
        'tables', COALESCE((SELECT pg_catalog.jsonb_object_agg(pg_catalog.format('%I.%I', n.nspname, c.relname), (
        SELECT pg_catalog.jsonb_agg(pg_catalog.left(pg_catalog.md5(d.text), 6) ORDER BY d.place) FROM (
            SELECT 1 AS place, pg_catalog.string_agg(pg_catalog.concat_ws(' ', a.attname, pg_catalog.format_type(a.atttypid, a.atttypmod),
                a.attnotnull, a.attidentity, a.attgenerated), ',' ORDER BY a.attname) AS text
            FROM pg_catalog.pg_attribute a WHERE a.attrelid OPERATOR(pg_catalog.=) c.oid AND a.attnum OPERATOR(pg_catalog.>) 0
                AND NOT a.attisdropped AND a.attname OPERATOR(pg_catalog.<>) '_converge'
            UNION ALL
            SELECT 2, pg_catalog.string_agg(pg_catalog.concat_ws(' ', a.attname, pg_catalog.pg_get_expr(e.adbin, e.adrelid)), ',' ORDER BY a.attname)
            FROM pg_catalog.pg_attrdef e JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) e.adrelid
                AND a.attnum OPERATOR(pg_catalog.=) e.adnum AND a.attname OPERATOR(pg_catalog.<>) '_converge'
            WHERE e.adrelid OPERATOR(pg_catalog.=) c.oid
            UNION ALL
            SELECT 3, pg_catalog.string_agg(x.definition, ',' ORDER BY x.definition) FROM (
                SELECT pg_catalog.pg_get_constraintdef(k.oid) AS definition FROM pg_catalog.pg_constraint k
                WHERE k.conrelid OPERATOR(pg_catalog.=) c.oid AND k.contype IN ('c', 'f', 'p', 'u', 'x')
                UNION ALL
                SELECT pg_catalog.regexp_replace(pg_catalog.pg_get_indexdef(i.indexrelid), ' INDEX .* USING ', ' ') FROM pg_catalog.pg_index i
                WHERE i.indrelid OPERATOR(pg_catalog.=) c.oid AND i.indisunique AND NOT EXISTS (SELECT FROM pg_catalog.pg_constraint k
                    WHERE k.conindid OPERATOR(pg_catalog.=) i.indexrelid AND k.contype IN ('p', 'u', 'x'))) x
            UNION ALL
            SELECT 4, pg_catalog.string_agg(pg_catalog.concat_ws(' ', pg_catalog.pg_get_triggerdef(t.oid), t.tgenabled, p.prosrc), ',' ORDER BY t.tgname)
            FROM pg_catalog.pg_trigger t JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) t.tgfoid
            WHERE t.tgrelid OPERATOR(pg_catalog.=) c.oid AND NOT t.tgisinternal AND t.tgname OPERATOR(pg_catalog.!~) '^(~~|!)converge_'
            UNION ALL
            SELECT 5, pg_catalog.concat_ws(' ', c.relrowsecurity, c.relforcerowsecurity, (SELECT pg_catalog.string_agg(pg_catalog.concat_ws(' ',
                p.policyname, p.permissive, p.roles, p.cmd, p.qual, '/', p.with_check), ',' ORDER BY p.policyname) FROM pg_catalog.pg_policies p
                WHERE p.schemaname OPERATOR(pg_catalog.=) n.nspname AND p.tablename OPERATOR(pg_catalog.=) c.relname))) d))
        FROM converge.replicated r JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) r.relid AND NOT c.relispartition
        JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace AND n.nspname OPERATOR(pg_catalog.<>) 'converge'), '{}')) AS definitions;
COMMENT ON VIEW converge.own_definitions IS 'internal: what the replicated tables of this node are, for comparing them with those of peers';
GRANT SELECT ON converge.own_definitions TO PUBLIC;
CREATE FUNCTION converge.definitions() RETURNS jsonb
    LANGUAGE sql STABLE PARALLEL SAFE SET search_path TO pg_catalog SET datestyle TO iso SET intervalstyle TO postgres SET timezone TO utc
    SET quote_all_identifiers TO off SET jit TO off
    AS $$ SELECT d.definitions FROM converge.own_definitions d $$;
COMMENT ON FUNCTION converge.definitions() IS 'internal: the same, whatever the settings of the session';
CREATE FUNCTION converge.defined_otherwise(there jsonb, OUT name text, OUT kinds text) RETURNS SETOF record
    LANGUAGE sql STABLE PARALLEL SAFE ROWS 10 SET jit TO off
    AS $$
    SELECT o.key, pg_catalog.string_agg(k.k, ', ' ORDER BY k.ordinality)
    FROM (SELECT converge.definitions() AS definitions) d CROSS JOIN LATERAL pg_catalog.jsonb_each(d.definitions OPERATOR(pg_catalog.->) 'tables') o
    JOIN pg_catalog.jsonb_each(there OPERATOR(pg_catalog.->) 'tables') t ON t.key OPERATOR(pg_catalog.=) o.key
    JOIN pg_catalog.unnest(ARRAY['columns', 'defaults', 'constraints', 'triggers', 'policies']) WITH ORDINALITY k
        ON (o.value OPERATOR(pg_catalog.->) (k.ordinality::pg_catalog.int4 OPERATOR(pg_catalog.-) 1))
            OPERATOR(pg_catalog.<>) (t.value OPERATOR(pg_catalog.->) (k.ordinality::pg_catalog.int4 OPERATOR(pg_catalog.-) 1))
    WHERE k.ordinality OPERATOR(pg_catalog.=) 1
        OR (d.definitions OPERATOR(pg_catalog.->) 'server') OPERATOR(pg_catalog.=) (there OPERATOR(pg_catalog.->) 'server')
    GROUP BY o.key
    $$;
COMMENT ON FUNCTION converge.defined_otherwise(jsonb) IS
    'internal: replicated tables that are others at a peer, and in what; the argument is what the peer says of them';
COMMENT ON COLUMN converge.peer_facts.settled IS 'a hash of the definitions of tables there and here: when it changes somebody is migrating';
CREATE OR REPLACE VIEW converge.findings AS
    WITH told AS (
        -- sync_verdict() has asked them; who has not answered is not judged by what was true before
        SELECT f.node_name, f.about, f.heard_at, f.settled_since, (SELECT o.about FROM converge.own_facts o) AS ours,
            (SELECT n.node_name FROM converge.node n) AS self
        FROM converge.peer_facts f WHERE f.node_name IN (SELECT p.name FROM converge.stat_get_peers() p)
            AND f.heard_at OPERATOR(pg_catalog.>) (pg_catalog.clock_timestamp() OPERATOR(pg_catalog.-) pg_catalog.interval '5 seconds')
    )
    -- settings
    SELECT 'fail' AS level, 'setting converge.exchange' AS subject,
        'no database of this server exchanges changes with other nodes' AS finding,
        'Set it to on and reload, unless this is a copy to try something.' AS what_to_do
    FROM pg_catalog.pg_settings s
    WHERE s.name OPERATOR(pg_catalog.=) 'converge.exchange' AND s.setting OPERATOR(pg_catalog.=) 'off'
    UNION ALL
    SELECT 'warn', 'setting converge.ready', 'load balancers are told to send clients to other nodes',
        pg_catalog.format('ALTER DATABASE %I RESET converge.ready; when maintenance is over.', pg_catalog.current_database() COLLATE pg_catalog."default")
    FROM pg_catalog.pg_settings s
    WHERE s.name OPERATOR(pg_catalog.=) 'converge.ready' AND s.setting OPERATOR(pg_catalog.=) 'off'
    UNION ALL
    SELECT 'warn', pg_catalog.concat('setting ', s.name),
        'it is off: after a crash of the machine this node may lack what other nodes have from it, or be damaged',
        'Set it to on and reload.'
    FROM pg_catalog.pg_settings s
    WHERE s.name IN ('fsync', 'full_page_writes') AND s.setting OPERATOR(pg_catalog.=) 'off'
    UNION ALL
    SELECT 'fail', 'setting session_replication_role',
        pg_catalog.format('%s changes replicated tables without telling other nodes',
            CASE WHEN d.setrole OPERATOR(pg_catalog.=) 0::pg_catalog.oid THEN 'whoever connects to this database'
                ELSE pg_catalog.format('role %s', d.setrole::pg_catalog.regrole) END),
        'Reset it for the database and the role; SET it in the sessions that need it.'
    FROM pg_catalog.pg_db_role_setting d, pg_catalog.unnest(d.setconfig) c
    WHERE c OPERATOR(pg_catalog.~*) '^session_replication_role=replica'
        AND d.setdatabase IN (0::pg_catalog.oid, (SELECT b.oid FROM pg_catalog.pg_database b
            WHERE b.datname OPERATOR(pg_catalog.=) pg_catalog.current_database()))
    UNION ALL
    SELECT 'warn', 'setting max_worker_processes',
        pg_catalog.format('%s of %s processes for background workers are in use: a link that ends cannot begin again',
            w.used, m.setting),
        'Increase it and restart the server.'
    FROM pg_catalog.pg_settings m, (SELECT pg_catalog.count(*) AS used FROM pg_catalog.pg_stat_activity a
        WHERE a.backend_type NOT IN ('client backend', 'autovacuum launcher', 'autovacuum worker', 'walsender',
            'walreceiver', 'checkpointer', 'background writer', 'startup', 'archiver', 'walwriter', 'logger',
            'walsummarizer', 'io worker', 'slotsync worker', 'standalone backend', 'parallel worker')) w
    WHERE m.name OPERATOR(pg_catalog.=) 'max_worker_processes'
        AND w.used OPERATOR(pg_catalog.>=) m.setting::pg_catalog.int8
    -- links
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', p.name),
        pg_catalog.format('nothing is taken from it: %s', p.last_error),
        'Remove the cause; the link is tried again by itself. See the table of messages in the manual, "Running nodes".'
    FROM converge.stat_peers p WHERE p.state OPERATOR(pg_catalog.=) 'failed'
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', p.name),
        pg_catalog.format('the link works, and not all that comes can be applied: %s', p.last_error),
        'Remove the cause; it is tried again by itself. See also blocked_by in converge.stat_peers.'
    FROM converge.stat_peers p WHERE p.state OPERATOR(pg_catalog.=) 'streaming' AND p.last_error IS NOT NULL
    UNION ALL
    SELECT 'warn', pg_catalog.format('peer %s', p.name), 'nothing is taken from it, as somebody has paused it',
        pg_catalog.format('SELECT converge.peer_resume(%L);', p.name)
    FROM converge.stat_peers p WHERE p.state OPERATOR(pg_catalog.=) 'paused'
    -- tables
    UNION ALL
    SELECT 'fail', pg_catalog.format('table %s', t."table"),
        'its triggers are disabled: what is written here does not reach other nodes',
        pg_catalog.format('ALTER TABLE %s ENABLE TRIGGER "~~converge_stamp", ENABLE TRIGGER "!converge_capture", ENABLE TRIGGER "~~converge_truncate"; then converge.repair() sends what was written meanwhile.',
            t."table")
    FROM converge.tables t WHERE NOT t.capturing
    UNION ALL
    SELECT 'warn', pg_catalog.format('table %s', q.relid::pg_catalog.regclass),
        pg_catalog.format('rows violate a constraint here, and are not visible until they do not: %s', pg_catalog.count(*)),
        'See converge.quarantined_rows. They come back by themselves once nothing is in their way; converge.discard() ends them.'
    FROM converge.quarantine q GROUP BY q.relid
    UNION ALL
    SELECT 'fail', pg_catalog.format('table %s', d.relid::pg_catalog.regclass),
        pg_catalog.format('rows differ from those of %s: %s', d.peer, pg_catalog.count(*)),
        pg_catalog.format('SELECT converge.repair(%L, %L); where no clock says which row is right, converge.compare() shows both, and with keep => ''here'' those that are here stay.',
            d.relid::pg_catalog.regclass, d.peer)
    FROM converge.found_differences d GROUP BY d.relid, d.peer
    -- commands of other nodes
    UNION ALL
    SELECT 'fail', 'command', pg_catalog.format('%s: it has done nothing here, so definitions may differ: %s',
            pg_catalog.left(pg_catalog.regexp_replace(c.command, '\s+', ' ', 'g'), 100), r.error),
        pg_catalog.format('Remove the cause, then SELECT converge.run_ddl(%L); or do by hand what it does, and DELETE FROM converge.command_results WHERE id = %L;',
            r.id, r.id)
    FROM converge.command_results r JOIN converge.commands c ON c.id OPERATOR(pg_catalog.=) r.id
    WHERE r.error IS NOT NULL
    -- the log
    UNION ALL
    SELECT 'warn', 'change log',
        pg_catalog.format('it has %s of %s: above that, entries are dropped that a node has not taken',
            pg_catalog.pg_size_pretty(n.log_bytes), pg_catalog.current_setting('converge.max_log_size')),
        pg_catalog.format('%s has taken least. Bring it back; or converge.forget_peer() if it is gone for good; or increase converge.max_log_size.',
            (SELECT h.node_name FROM converge.hints h WHERE NOT h.forgotten ORDER BY h.kept_entries DESC LIMIT 1))
    FROM converge.stat_node n
    WHERE n.log_bytes OPERATOR(pg_catalog.>)
        (pg_catalog.pg_size_bytes(pg_catalog.current_setting('converge.max_log_size')) OPERATOR(pg_catalog.*) 0.8)
    -- versions
    UNION ALL
    SELECT 'warn', 'extension pg_converge',
        pg_catalog.format('version %s is installed, and the SQL objects of this database are of %s', a.default_version, x.extversion),
        'ALTER EXTENSION pg_converge UPDATE;'
    FROM pg_catalog.pg_available_extensions() a JOIN pg_catalog.pg_extension x ON x.extname OPERATOR(pg_catalog.=) a.name
    WHERE a.name OPERATOR(pg_catalog.=) 'pg_converge' AND x.extversion OPERATOR(pg_catalog.<>) a.default_version
    UNION ALL
    SELECT 'warn', pg_catalog.format('node %s', v.node_name),
        pg_catalog.format('it runs pg_converge %s, and this node %s', CASE v.release WHEN 0 THEN '0.1' ELSE pg_catalog.concat_ws('.',
            v.release OPERATOR(pg_catalog./) 1000000, (v.release OPERATOR(pg_catalog./) 1000) OPERATOR(pg_catalog.%) 1000,
            v.release OPERATOR(pg_catalog.%) 1000) END, x.extversion),
        'Install the same version on all nodes, one after the other. Until then what is new in it is not used.'
    FROM converge.member_versions v JOIN converge.members m ON m.node_name OPERATOR(pg_catalog.=) v.node_name AND NOT m.forgotten
    CROSS JOIN pg_catalog.pg_extension x
    CROSS JOIN LATERAL (SELECT pg_catalog.regexp_match(x.extversion, '^(\d+)\.(\d+)\.(\d+)')::pg_catalog.int4[]) n(v)
    WHERE x.extname OPERATOR(pg_catalog.=) 'pg_converge' AND v.release OPERATOR(pg_catalog.<>)
        ((n.v[1] OPERATOR(pg_catalog.*) 1000000) OPERATOR(pg_catalog.+) (n.v[2] OPERATOR(pg_catalog.*) 1000) OPERATOR(pg_catalog.+) n.v[3])
    -- what peers have said
    UNION ALL
    SELECT 'warn', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('this node is not among its peers, so it gets changes from here only if others hand them on'),
        pg_catalog.format('Add %s to converge.peers there.', t.self)
    FROM told t WHERE NOT (t.about OPERATOR(pg_catalog.->) 'peers') OPERATOR(pg_catalog.?) t.self
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('it does not replicate %s, as this node does', converge.some_of(x.names)),
        'Create what is missing there, and call converge.replicate(): the first change of such a table holds up all that comes after it.'
    FROM told t CROSS JOIN LATERAL (SELECT pg_catalog.array_agg(d.name ORDER BY d.name) FROM (
        -- a new table may be on its way
        SELECT pg_catalog.format('%I.%I', n.nspname, c.relname) FROM converge.replicated r
        JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) r.relid AND NOT c.relispartition
        JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace AND n.nspname OPERATOR(pg_catalog.<>) 'converge'
        WHERE r.since OPERATOR(pg_catalog.<) (t.heard_at OPERATOR(pg_catalog.-) pg_catalog.interval '2 seconds') EXCEPT
        SELECT pg_catalog.jsonb_array_elements_text(t.about OPERATOR(pg_catalog.->) 'tables')) d(name)) x(names)
    WHERE x.names IS NOT NULL
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('it replicates %s, and this node does not', converge.some_of(x.names)),
        'Create what is missing here, and call converge.replicate(): the first change of such a table holds up all that comes after it.'
    FROM told t CROSS JOIN LATERAL (SELECT pg_catalog.array_agg(d.name ORDER BY d.name) FROM (
        SELECT pg_catalog.jsonb_array_elements_text(t.about OPERATOR(pg_catalog.->) 'tables') EXCEPT
        SELECT pg_catalog.jsonb_array_elements_text(t.ours OPERATOR(pg_catalog.->) 'tables')) d(name)) x(names)
    WHERE x.names IS NOT NULL
    -- a migration that travels, or is done on one node after the other, is no finding
    UNION ALL
    SELECT 'warn', pg_catalog.format('table %s', d.name),
        pg_catalog.format('it is defined otherwise at peer %s: %s', t.node_name, d.kinds),
        'Compare what \d of psql shows on both nodes, and run there or here what is missing.'
    FROM told t CROSS JOIN LATERAL converge.defined_otherwise(t.about OPERATOR(pg_catalog.->) 'definitions') d
    WHERE t.settled_since OPERATOR(pg_catalog.<) (t.heard_at OPERATOR(pg_catalog.-) (SELECT pg_catalog.interval '60 milliseconds'
        OPERATOR(pg_catalog.*) s.setting::pg_catalog.float8 FROM pg_catalog.pg_settings s WHERE s.name OPERATOR(pg_catalog.=) 'converge.heartbeat_interval'))
    -- rows that come another way
    UNION ALL
    SELECT 'warn', CASE WHEN s."table" IS NULL THEN pg_catalog.format('subscription %s', s.subscription) ELSE pg_catalog.format('table %s', s."table") END,
        CASE WHEN s."table" IS NULL THEN 'rows that it writes to replicated tables do not reach other nodes'
            ELSE pg_catalog.format('rows that subscription %s writes to it do not reach other nodes', s.subscription) END,
        'Call converge.capture_subscriptions() for the table, unless each node has such a subscription.'
    FROM converge.subscribed_tables s WHERE NOT s.captured
    -- sequences
    UNION ALL
    SELECT 'fail', pg_catalog.format('peer %s', t.node_name),
        pg_catalog.format('its sequences can give out the numbers that those here do: it has (number, of) %s, and this node %s',
            t.about OPERATOR(pg_catalog.->) 'numbers', t.ours OPERATOR(pg_catalog.->) 'numbers'),
        'SELECT converge.own_sequences(number, of); with another number on each node, and the same "of" on all.'
    FROM told t WHERE (t.about OPERATOR(pg_catalog.->) 'numbers') OPERATOR(pg_catalog.=) (t.ours OPERATOR(pg_catalog.->) 'numbers')
            AND (t.ours OPERATOR(pg_catalog.->) 'numbers') OPERATOR(pg_catalog.<>) 'null'
        OR (t.about OPERATOR(pg_catalog.#>) '{numbers,1}') OPERATOR(pg_catalog.<>) (t.ours OPERATOR(pg_catalog.#>) '{numbers,1}')
    UNION ALL
    SELECT 'warn', 'sequences', pg_catalog.format('other nodes can give out the same numbers for %s', converge.some_of(s.names)),
        'SELECT converge.own_sequences(1, 16); with another first number on each node.'
    FROM (SELECT pg_catalog.array_agg(pg_catalog.format('%s.%I', d.relid::pg_catalog.regclass, a.attname) ORDER BY a.attrelid, a.attnum)
        FROM converge.drawn_sequences d JOIN converge.replicated r ON r.relid OPERATOR(pg_catalog.=) d.relid
        JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) d.relid AND a.attnum OPERATOR(pg_catalog.=) d.attnum
        WHERE pg_catalog.abs(d.increment) OPERATOR(pg_catalog.=) 1) s(names)
    WHERE s.names IS NOT NULL AND EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten)
    -- clocks
    UNION ALL
    SELECT CASE WHEN pg_catalog.abs(p.clock_ahead) OPERATOR(pg_catalog.>) c.most THEN 'fail' ELSE 'warn' END,
        pg_catalog.format('peer %s', p.name),
        pg_catalog.format('its clock is %s s %s the one here', pg_catalog.round(pg_catalog.abs(p.clock_ahead)::pg_catalog.numeric, 1),
            CASE WHEN p.clock_ahead OPERATOR(pg_catalog.>) 0 THEN 'ahead of' ELSE 'behind' END),
        'Run NTP on both servers. Above converge.max_clock_skew the changes of the faster one are held back.'
    FROM converge.stat_peers p, (SELECT s.setting::pg_catalog.float8 OPERATOR(pg_catalog./) 1000 FROM pg_catalog.pg_settings s
        WHERE s.name OPERATOR(pg_catalog.=) 'converge.max_clock_skew') c(most)
    WHERE pg_catalog.abs(p.clock_ahead) OPERATOR(pg_catalog.>) 1
    -- other limits
    UNION ALL
    SELECT 'warn', pg_catalog.format('node %s', h.node_name),
        pg_catalog.format('what is kept for it may be dropped from %s on', h.expires_at),
        'Bring it back before that; or converge.forget_peer() if it is gone for good; or increase converge.max_hint_age.'
    FROM converge.hints h, pg_catalog.pg_settings s
    WHERE s.name OPERATOR(pg_catalog.=) 'converge.max_hint_age' AND NOT h.available AND h.kept_entries OPERATOR(pg_catalog.>) 0
        AND h.expires_at OPERATOR(pg_catalog.<) (pg_catalog.now() OPERATOR(pg_catalog.+)
            (pg_catalog.interval '0.5 seconds' OPERATOR(pg_catalog.*) s.setting::pg_catalog.float8))
    UNION ALL
    SELECT 'warn', 'replica ids', pg_catalog.format('%s of 1024 are in use', o.n), 'See "Replica ids" in the manual, "Running nodes".'
    FROM (SELECT pg_catalog.count(*) AS n FROM converge.origins) o WHERE o.n OPERATOR(pg_catalog.>) 768
    UNION ALL
    SELECT 'warn', pg_catalog.format('table %s', o."table"),
        pg_catalog.format('some rows have no parent in %s, by the foreign key %I', o.parent, o.foreign_key),
        pg_catalog.format('SELECT * FROM converge.orphans(%L); then insert the parents again, or delete these rows.', o."table")
    FROM converge.tables_with_orphans() o;
CREATE FUNCTION converge.statements() RETURNS SETOF text
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 100 AS 'MODULE_PATHNAME', 'statements';
COMMENT ON FUNCTION converge.statements() IS
    'internal: what pg_stat_statements has seen in this database, if it is there';
CREATE VIEW converge.seen_statements AS SELECT s AS query FROM converge.statements() s;
COMMENT ON VIEW converge.seen_statements IS 'internal: statements that were run in this database';
GRANT SELECT ON converge.seen_statements TO PUBLIC;
CREATE VIEW converge.seen_code AS
    SELECT p.prosrc AS code FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_language l ON l.oid OPERATOR(pg_catalog.=) p.prolang JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) p.pronamespace
    WHERE l.lanname NOT IN ('c', 'internal') AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge')
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_proc'::pg_catalog.regclass AND d.objid OPERATOR(pg_catalog.=) p.oid AND d.deptype OPERATOR(pg_catalog.=) 'e')
    UNION ALL
    SELECT s.query FROM converge.seen_statements s;
COMMENT ON VIEW converge.seen_code IS 'internal: statements of the application, and its functions';
CREATE VIEW converge.seen_changes AS
    SELECT x.relname, x.column_name, x.tail, CASE
            WHEN x.value OPERATOR(pg_catalog.~) pg_catalog.concat('^\(*(coalesce\()?(\w+\.)*', x.column_name, '\M(,[\w$.]+\))?\)*[+]') THEN '+'
            WHEN x.value OPERATOR(pg_catalog.~) pg_catalog.concat('^\(*(coalesce\()?(\w+\.)*', x.column_name, '\M(,[\w$.]+\))?\)*-') THEN '-'
            WHEN x.value OPERATOR(pg_catalog.~) pg_catalog.concat('^\(*(coalesce\()?(\w+\.)*', x.column_name, '\M(,[^()]*\))?\)*\|\|') THEN '||'
            WHEN x.value OPERATOR(pg_catalog.~) pg_catalog.concat('^\(*\w+\((\w+\.)*', x.column_name, '\M') THEN pg_catalog.substring(x.value, '\w+')
            ELSE '=' END AS how
    FROM (SELECT pg_catalog.lower(pg_catalog.btrim(pg_catalog.substring(u.part[1], '("[^"]+"|[\w$]+)$'), '"')) AS relname, a[1] AS column_name, a[2] AS value,
                pg_catalog.substring(pg_catalog.lower(u.part[2]), '\m(?:where|from|returning)\M.*') AS tail
            FROM converge.seen_code c
            CROSS JOIN LATERAL (
                SELECT x AS part FROM pg_catalog.regexp_matches(c.code, '\mupdate\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)\s+(?:as\s+)?(?:(?!set\M)"?\w+"?\s+)?set\s+([^;]*)', 'gi') x
                UNION ALL
                SELECT x AS part FROM pg_catalog.regexp_matches(c.code, '\minsert\s+into\s+((?:"[^"]+"|[\w.$])+)[^;]*\mdo\s+update\s+set\s+([^;]*)', 'gi') x) u
            CROSS JOIN LATERAL pg_catalog.regexp_matches(pg_catalog.regexp_replace(pg_catalog.lower(pg_catalog.regexp_replace(u.part[2], '\m(?:where|from|returning)\M.*', '', 'i')), '["\s]|::\w+', '', 'g'),
                '(\w+)=((?:[^=](?!\w*=))*)', 'g') a
            WHERE u.part[1] OPERATOR(pg_catalog.!~) '^converge\.') x;
COMMENT ON VIEW converge.seen_changes IS 'internal: how the application changes columns';
CREATE VIEW converge.judged_tables AS
    SELECT c.oid AS relid, c.relname, c.relnamespace, r."table" IS NOT NULL AS replicated,
        (SELECT i.indexrelid FROM pg_catalog.pg_index i WHERE i.indrelid OPERATOR(pg_catalog.=) c.oid
            AND CASE WHEN r."table" IS NULL THEN i.indisprimary ELSE i.indexrelid OPERATOR(pg_catalog.=) r.key::pg_catalog.oid END) AS key
    FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid OPERATOR(pg_catalog.=) c.relnamespace LEFT JOIN converge.tables r ON r."table" OPERATOR(pg_catalog.=) c.oid::pg_catalog.regclass
    WHERE c.relkind IN ('r', 'p') AND c.relpersistence OPERATOR(pg_catalog.=) 'p' AND NOT c.relispartition
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge')
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.objid OPERATOR(pg_catalog.=) c.oid AND d.deptype OPERATOR(pg_catalog.=) 'e');
COMMENT ON VIEW converge.judged_tables IS 'internal: tables that are or could be replicated';
CREATE VIEW converge.judged_columns AS
    SELECT a.attrelid AS relid, a.attnum::pg_catalog.int4 AS attnum, a.attname::pg_catalog.text AS name, pg_catalog.quote_ident(a.attname) AS quoted,
        t.typname, t.typcategory, t.typbasetype, a.atttypid, pg_catalog.pg_get_expr(d.adbin, d.adrelid) AS value_default,
        EXISTS (SELECT FROM pg_catalog.pg_index i WHERE i.indexrelid OPERATOR(pg_catalog.=) j.key AND a.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)) AS in_key,
        EXISTS (SELECT FROM pg_catalog.pg_constraint k WHERE k.conrelid OPERATOR(pg_catalog.=) a.attrelid
            AND k.contype IN ('f', 'u', 'x') AND a.attnum OPERATOR(pg_catalog.=) ANY (k.conkey)) AS tied,
        EXISTS (SELECT FROM pg_catalog.pg_constraint k WHERE k.conrelid OPERATOR(pg_catalog.=) a.attrelid
            AND k.contype OPERATOR(pg_catalog.=) 'c' AND k.conkey OPERATOR(pg_catalog.=) ARRAY[a.attnum] AND pg_catalog.pg_get_constraintdef(k.oid) OPERATOR(pg_catalog.~) '>=? ') AS bounded
    FROM converge.judged_tables j JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) j.relid
    JOIN pg_catalog.pg_type t ON t.oid OPERATOR(pg_catalog.=) a.atttypid
    LEFT JOIN pg_catalog.pg_attrdef d ON d.adrelid OPERATOR(pg_catalog.=) a.attrelid AND d.adnum OPERATOR(pg_catalog.=) a.attnum
    WHERE a.attnum OPERATOR(pg_catalog.>) 0 AND NOT a.attisdropped AND a.attname OPERATOR(pg_catalog.<>) '_converge' AND a.attgenerated OPERATOR(pg_catalog.=) '';
COMMENT ON VIEW converge.judged_columns IS 'internal: their columns';
CREATE VIEW converge.number_tables AS
    SELECT c.relid, c.attnum, c.name, c.quoted, j.relnamespace FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) c.relid
    WHERE c.atttypid IN ('int4'::pg_catalog.regtype, 'int8'::pg_catalog.regtype, 'numeric'::pg_catalog.regtype) AND NOT c.tied
        AND (c.name OPERATOR(pg_catalog.~*) '^(next_?(id|val|value|hi|hi_value|no|nr|num|number|key|seq)|seq(uence)?_(id|count|value|next_hi_value))$'
                AND (SELECT pg_catalog.count(*) FROM converge.judged_columns o WHERE o.relid OPERATOR(pg_catalog.=) c.relid) OPERATOR(pg_catalog.<=) 4
            OR (pg_catalog.lower(j.relname::pg_catalog.text), pg_catalog.lower(c.name)) IN (SELECT s.relname, s.column_name FROM converge.seen_changes s
                WHERE s.how OPERATOR(pg_catalog.=) '+' AND s.tail OPERATOR(pg_catalog.~) pg_catalog.concat('\mreturning\M.*\m', s.column_name, '\M')));
COMMENT ON VIEW converge.number_tables IS 'internal: columns that keep the next id or number';
CREATE VIEW converge.row_advice AS
    SELECT n.relid, 0 AS severity, n.attnum, n.name AS column_name,
        'it keeps the next number, and two nodes give out the same one: two new rows become one' AS finding,
        pg_catalog.format('SELECT converge.unreplicate(%L); on every node, if it is replicated. Then give each node a range of its own: UPDATE %s SET %s = %s + 100000000; on the second node, + 200000000 on the third, and so on.',
            n.relid::pg_catalog.regclass, n.relid::pg_catalog.regclass, n.quoted, n.quoted) AS suggestion
    FROM converge.number_tables n JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) n.relid
    WHERE j.replicated OR NOT EXISTS (SELECT FROM converge.tables)
    UNION ALL
    SELECT c.relid, 0, c.attnum, c.name, 'it is made from what this node has, the largest value or the number of a transaction, and two nodes make the same one',
        pg_catalog.format('CREATE SEQUENCE %I; on every node, for DEFAULT nextval(%L), and SELECT converge.own_sequences(1, 16); with another first number on each node',
            pg_catalog.concat(j.relname, '_', c.name, '_seq'), pg_catalog.concat(pg_catalog.quote_ident(j.relnamespace::pg_catalog.regnamespace::pg_catalog.text), '.', pg_catalog.quote_ident(pg_catalog.concat(j.relname, '_', c.name, '_seq'))))
    FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) c.relid
    WHERE EXISTS (SELECT FROM converge.value_code v WHERE v.relid OPERATOR(pg_catalog.=) c.relid AND v.attnum OPERATOR(pg_catalog.=) c.attnum AND v.code OPERATOR(pg_catalog.~*) '\m(txid_current|pg_current_xact_id)\M')
        OR (pg_catalog.lower(j.relname::pg_catalog.text), pg_catalog.lower(c.name)) IN (SELECT pg_catalog.lower(pg_catalog.btrim(pg_catalog.substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), pg_catalog.lower(m[1])
            FROM converge.seen_code s, pg_catalog.regexp_matches(s.code,
                '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)
    UNION ALL
    SELECT c.relid, 0, c.attnum, c.name, 'it has numbers of large objects, and these stay on their node: other nodes show another one of that number, or none',
        pg_catalog.format('%sALTER TABLE %s ALTER %s TYPE bytea USING lo_get(%s); on every node, before converge.replicate()',
            (SELECT pg_catalog.string_agg(pg_catalog.format('DROP TRIGGER %I ON %s; ', g.tgname, c.relid::pg_catalog.regclass), '') FROM pg_catalog.pg_trigger g JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) g.tgfoid
                WHERE g.tgrelid OPERATOR(pg_catalog.=) c.relid AND p.proname OPERATOR(pg_catalog.=) 'lo_manage' AND pg_catalog.encode(g.tgargs, 'escape') OPERATOR(pg_catalog.=) pg_catalog.concat(c.name, '\000')),
            c.relid::pg_catalog.regclass, c.quoted, c.quoted)
    FROM converge.judged_columns c WHERE 'oid'::pg_catalog.regtype IN (c.atttypid, c.typbasetype) OR c.typname OPERATOR(pg_catalog.=) 'lo';
COMMENT ON VIEW converge.row_advice IS 'internal: columns that are not fit for several nodes';
GRANT SELECT ON converge.row_advice TO PUBLIC;
CREATE VIEW converge.schema_advice AS
    -- ids
    SELECT c.relid, 1 AS severity, c.attnum, c.name AS column_name, pg_catalog.format('nothing gives it a value: if the application takes ids from %s, two nodes make one row out of two', n.relid::pg_catalog.regclass) AS finding,
        pg_catalog.format('SELECT * FROM converge.advise(%L);', n.relid::pg_catalog.regclass) AS suggestion
    FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) c.relid
    JOIN converge.number_tables n ON n.relnamespace OPERATOR(pg_catalog.=) j.relnamespace AND n.relid OPERATOR(pg_catalog.<>) c.relid
    JOIN converge.judged_tables m ON m.relid OPERATOR(pg_catalog.=) n.relid AND (m.replicated OR NOT j.replicated)
    WHERE c.in_key AND NOT c.tied AND c.value_default IS NULL AND c.atttypid IN ('int4'::pg_catalog.regtype, 'int8'::pg_catalog.regtype)
        AND (SELECT i.indnkeyatts FROM pg_catalog.pg_index i WHERE i.indexrelid OPERATOR(pg_catalog.=) j.key) OPERATOR(pg_catalog.=) 1
        AND (c.relid, c.attnum) NOT IN (SELECT s.relid, s.attnum FROM converge.drawn_sequences s)
    UNION ALL
    SELECT c.relid, 1, c.attnum, c.name,
        CASE WHEN c.in_key THEN 'other nodes give out the same numbers, and two new rows with one key become one'
            ELSE 'other nodes give out the same numbers' END,
        CASE WHEN pg_catalog.abs(s.increment) OPERATOR(pg_catalog.=) 1 THEN 'SELECT converge.own_sequences(1, 16); with another first number on each node'
            ELSE pg_catalog.format('Let the application take one number at a time from %s, not blocks of %s; set its step to 1, and call converge.own_sequences().', s.sequence::pg_catalog.regclass, s.increment) END
    FROM converge.judged_columns c JOIN converge.drawn_sequences s ON s.relid OPERATOR(pg_catalog.=) c.relid AND s.attnum OPERATOR(pg_catalog.=) c.attnum
    WHERE pg_catalog.abs(s.increment) OPERATOR(pg_catalog.=) 1 OR NOT s.certain AND pg_catalog.abs(s.increment) OPERATOR(pg_catalog.<>) COALESCE((SELECT o.total FROM converge.own_numbers o), 1)
    UNION ALL
    SELECT NULL, 2, 0, NULL, pg_catalog.format('sequence %s belongs to no column: if documents or rows get numbers from it, other nodes give out the same ones', s.sequence::pg_catalog.regclass),
        'SELECT converge.own_sequences(1, 16); with another first number on each node'
    FROM converge.loose_sequences s WHERE pg_catalog.abs(s.increment) OPERATOR(pg_catalog.=) 1 AND s.schema IN (SELECT j.relnamespace FROM converge.judged_tables j)
    -- rows
    UNION ALL
    SELECT j.relid, 1, 0, NULL, 'it has no key: two nodes that insert the same row make two, and an UPDATE finds rows by their first write',
        pg_catalog.format('ALTER TABLE %s ADD PRIMARY KEY (...); before converge.replicate()', j.relid::pg_catalog.regclass)
    FROM converge.judged_tables j WHERE j.key IS NULL
    UNION ALL
    SELECT j.relid, 2, 0, NULL, 'it seems to be a queue: workers on two nodes take the same job, for locks are those of one node',
        pg_catalog.format('Let a worker go on only if its node has a lease: SELECT converge.lease(%L, ''30 s''); and see "Queues and cron" in the manual.', j.relname)
    FROM converge.judged_tables j
    WHERE EXISTS (SELECT FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.name OPERATOR(pg_catalog.~*) '^(lock(ed)?_?(by|at|until|token|id)|attempted_by|reserved_at|picked_by|claimed_by)$')
            AND EXISTS (SELECT FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.name OPERATOR(pg_catalog.~*) '^(run_at|attempts|max_attempts|priority|queue|queue_name|scheduled_at|retry_?count)$')
        OR pg_catalog.lower(j.relname::pg_catalog.text) IN (SELECT pg_catalog.lower(pg_catalog.btrim(pg_catalog.substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
            FROM converge.seen_code s, pg_catalog.regexp_matches(s.code, '\mfrom\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)[^;]*\mskip\s+locked', 'gi') m)
    UNION ALL
    SELECT j.relid, 2, 0, NULL, 'rows are deleted and inserted: where a new row takes the place of an old one under a new id, and two nodes do that at the same time, both stay',
        pg_catalog.format('If %s names a row: CREATE UNIQUE INDEX ON %s (%s); on every node', x.columns, j.relid::pg_catalog.regclass, x.columns)
    FROM converge.judged_tables j JOIN pg_catalog.pg_stat_all_tables t ON t.relid OPERATOR(pg_catalog.=) j.relid
    CROSS JOIN LATERAL (SELECT (SELECT pg_catalog.string_agg(c.quoted, ', ' ORDER BY pg_catalog.array_position(i.indkey::pg_catalog.int2[], c.attnum::pg_catalog.int2))
            FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)) AS columns
        FROM pg_catalog.pg_index i WHERE i.indrelid OPERATOR(pg_catalog.=) j.relid AND NOT i.indisunique AND i.indexprs IS NULL ORDER BY i.indnkeyatts DESC, i.indexrelid LIMIT 1) x
    WHERE t.n_tup_del OPERATOR(pg_catalog.>) 1 AND (t.n_tup_del OPERATOR(pg_catalog.*) 5) OPERATOR(pg_catalog.>=) t.n_tup_ins
        AND (j.key, j.relid) IN (SELECT i.indexrelid, s.relid FROM converge.drawn_sequences s JOIN pg_catalog.pg_index i ON i.indrelid OPERATOR(pg_catalog.=) s.relid AND i.indkey[0] OPERATOR(pg_catalog.=) s.attnum)
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_index i WHERE i.indrelid OPERATOR(pg_catalog.=) j.relid AND i.indisunique AND i.indexrelid OPERATOR(pg_catalog.<>) j.key)
    -- foreign keys
    UNION ALL
    SELECT k.conrelid, 3, k.conkey[1], (SELECT pg_catalog.string_agg(c.name, ', ' ORDER BY c.attnum) FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) k.conrelid AND c.attnum OPERATOR(pg_catalog.=) ANY (k.conkey)),
        'another node can delete the row that a new one refers to: see converge.orphans()',
        pg_catalog.format('SELECT converge.replicate(%L, on_delete => ''update_wins''); and UPDATE the parent in the transaction that inserts%s',
            k.confrelid::pg_catalog.regclass, CASE WHEN r."table" IS NOT NULL THEN
            '. It is replicated with another option: see "Rows without a parent" in the manual, "Running nodes"' END)
    FROM converge.judged_tables j JOIN pg_catalog.pg_constraint k ON k.conrelid OPERATOR(pg_catalog.=) j.relid LEFT JOIN converge.tables r ON r."table" OPERATOR(pg_catalog.=) k.confrelid::pg_catalog.regclass
    WHERE k.contype OPERATOR(pg_catalog.=) 'f' AND r.on_delete IS DISTINCT FROM 'update_wins'
    -- triggers
    UNION ALL
    SELECT j.relid, 2, 0, NULL, pg_catalog.format('trigger %I fires for each statement, and so never for changes of other nodes', g.tgname),
        'If these count, too, let it fire FOR EACH ROW.'
    FROM converge.judged_tables j JOIN pg_catalog.pg_trigger g ON g.tgrelid OPERATOR(pg_catalog.=) j.relid
    WHERE NOT g.tgisinternal AND g.tgenabled IN ('A', 'R') AND (g.tgtype::pg_catalog.int4 OPERATOR(pg_catalog.&) 1) OPERATOR(pg_catalog.=) 0 AND g.tgname OPERATOR(pg_catalog.!~) 'converge_'
    UNION ALL
    SELECT j.relid, 2, 0, NULL, CASE WHEN w.writes THEN pg_catalog.format('trigger %I fires for changes of other nodes, too, and writes to a replicated table: they have to wait, with all that comes after them', g.tgname)
            ELSE pg_catalog.format('trigger %I tells listeners, and only those of the node that is written to', g.tgname) END,
        pg_catalog.format('ALTER TABLE %s ENABLE %sTRIGGER %I;', j.relid::pg_catalog.regclass, CASE WHEN NOT w.writes THEN 'ALWAYS ' END, g.tgname)
    FROM converge.judged_tables j JOIN pg_catalog.pg_trigger g ON g.tgrelid OPERATOR(pg_catalog.=) j.relid JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) g.tgfoid
    CROSS JOIN LATERAL (SELECT EXISTS (SELECT FROM pg_catalog.regexp_matches(p.prosrc, '\m(?:insert\s+into|update|delete\s+from|merge\s+into)\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)', 'gi') m
            JOIN converge.judged_tables o ON pg_catalog.lower(o.relname::pg_catalog.text) OPERATOR(pg_catalog.=) pg_catalog.lower(pg_catalog.btrim(pg_catalog.substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
            WHERE o.replicated OR NOT EXISTS (SELECT FROM converge.tables)) AS writes) w
    WHERE NOT g.tgisinternal AND (g.tgtype::pg_catalog.int4 OPERATOR(pg_catalog.&) 1) OPERATOR(pg_catalog.=) 1
        AND (w.writes AND g.tgenabled IN ('A', 'R')
            OR g.tgenabled OPERATOR(pg_catalog.=) 'O' AND p.prosrc OPERATOR(pg_catalog.~*) '\mpg_notify\M|\mnotify\s' AND p.prosrc OPERATOR(pg_catalog.!~*) '\m(insert\s+into|update|delete\s+from|merge\s+into|execute)\s');
COMMENT ON VIEW converge.schema_advice IS 'internal: what definitions say about writing on several nodes';
GRANT SELECT ON converge.schema_advice TO PUBLIC;
CREATE VIEW converge.unique_advice AS
    SELECT j.relid, 2 AS severity, i.indkey[0]::pg_catalog.int4 AS attnum, x.columns AS column_name,
        CASE WHEN i.indisunique THEN 'it is unique, and two nodes can take the same value at the same time: the later row is quarantined'
            ELSE 'two nodes can both write rows that exclude one another: the later one is quarantined' END AS finding,
        pg_catalog.concat('Where that is too late: ',
            CASE WHEN i.indisunique THEN pg_catalog.format('SELECT converge.unique_everywhere(%L); has a majority decide. Or have one node do so: ', i.indexrelid::pg_catalog.regclass) END,
            pg_catalog.format('CREATE TRIGGER %I BEFORE INSERT OR UPDATE%s ON %s FOR EACH ROW EXECUTE FUNCTION converge.only_at(%L); on every node, and write there.',
                (SELECT c.relname FROM pg_catalog.pg_class c WHERE c.oid OPERATOR(pg_catalog.=) i.indexrelid), CASE WHEN i.indexprs IS NULL AND NOT i.indnullsnotdistinct THEN pg_catalog.concat(' OF ', x.quoted) END,
                j.relid::pg_catalog.regclass, COALESCE(pg_catalog.current_setting('converge.node_name', true), 'node')),
            CASE WHEN i.indisunique THEN ' If the application makes the value, DEFAULT converge.next_id() or converge.uuid7() will do.' END) AS suggestion
    FROM converge.judged_tables j JOIN pg_catalog.pg_index i ON i.indrelid OPERATOR(pg_catalog.=) j.relid
    CROSS JOIN LATERAL (SELECT pg_catalog.string_agg(c.name, ', ' ORDER BY c.attnum) AS columns, pg_catalog.string_agg(c.quoted, ', ' ORDER BY c.attnum) AS quoted
        FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)) x
    WHERE (i.indisunique OR i.indisexclusion) AND i.indexrelid IS DISTINCT FROM j.key
        AND NOT EXISTS (SELECT FROM converge.guards g JOIN pg_catalog.pg_class c ON c.relname OPERATOR(pg_catalog.=) g.index_name::pg_catalog.name
            WHERE c.oid OPERATOR(pg_catalog.=) i.indexrelid AND pg_catalog.parse_ident(g.table_name) OPERATOR(pg_catalog.=) (pg_catalog.pg_identify_object_as_address(c.tableoid, j.relid, 0)).object_names)
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_trigger g JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) g.tgfoid WHERE g.tgrelid OPERATOR(pg_catalog.=) j.relid
            AND p.proname OPERATOR(pg_catalog.=) 'only_at' AND g.tgenabled IN ('O', 'A')
            -- for each row, before INSERT and UPDATE, of these columns at least
            AND (g.tgtype::pg_catalog.int4 OPERATOR(pg_catalog.&) 23) OPERATOR(pg_catalog.=) 23 AND g.tgqual IS NULL
            AND (g.tgattr::pg_catalog.text OPERATOR(pg_catalog.=) '' OR NOT i.indnullsnotdistinct AND g.tgattr::pg_catalog.int2[] OPERATOR(pg_catalog.@>) i.indkey::pg_catalog.int2[]))
        -- values that no two nodes make
        AND NOT EXISTS (SELECT FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey) AND i.indisunique
            AND (c.typname OPERATOR(pg_catalog.=) 'uuid' OR c.value_default OPERATOR(pg_catalog.~) 'next_id\(|uuid'
                OR (c.relid, c.attnum) IN (SELECT s.relid, s.attnum FROM converge.drawn_sequences s)))
        -- two rows that say the same: one of them is enough
        AND NOT (i.indisunique AND i.indexprs IS NULL AND NOT EXISTS (SELECT FROM converge.judged_columns c WHERE c.relid OPERATOR(pg_catalog.=) j.relid AND c.attnum OPERATOR(pg_catalog.=) ANY (i.indkey)
            AND NOT EXISTS (SELECT FROM pg_catalog.pg_constraint k WHERE k.conrelid OPERATOR(pg_catalog.=) j.relid AND k.contype OPERATOR(pg_catalog.=) 'f' AND c.attnum OPERATOR(pg_catalog.=) ANY (k.conkey))));
COMMENT ON VIEW converge.unique_advice IS 'internal: values that two nodes can both take';
GRANT SELECT ON converge.unique_advice TO PUBLIC;
CREATE VIEW converge.column_advice AS
    WITH changed AS (
        SELECT s.relname, s.column_name, s.tail, pg_catalog.array_agg(DISTINCT s.how) AS how FROM converge.seen_changes s GROUP BY s.relname, s.column_name, s.tail
    ),
    crossed AS (
        SELECT f."table", e.key AS column_name, pg_catalog.count(*) AS times, pg_catalog.bool_or(pg_catalog.jsonb_typeof(e.value) OPERATOR(pg_catalog.=) 'array') AS arrays
        FROM converge.conflicts f CROSS JOIN LATERAL pg_catalog.jsonb_each(f.local_row) e
        WHERE f.remote_row OPERATOR(pg_catalog.?) e.key AND (f.remote_row OPERATOR(pg_catalog.->) e.key) OPERATOR(pg_catalog.<>) e.value
        GROUP BY f."table", e.key
    ),
    written AS (
        SELECT c.relid, c.attnum, COALESCE(pg_catalog.array_agg(DISTINCT h) FILTER (WHERE h IS NOT NULL), '{}') AS how
        FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) c.relid
        -- n = n + 1 of one row, by its key; what moves rows about has another condition
        JOIN changed s ON s.relname OPERATOR(pg_catalog.=) pg_catalog.lower(j.relname::pg_catalog.text) AND s.column_name OPERATOR(pg_catalog.=) pg_catalog.lower(c.name)
            AND (s.tail IS NULL OR s.tail OPERATOR(pg_catalog.!~) '\mwhere\M' OR s.tail OPERATOR(pg_catalog.!~) '[<>]' OR EXISTS (SELECT FROM converge.judged_columns k
                WHERE k.relid OPERATOR(pg_catalog.=) c.relid AND k.in_key AND s.tail OPERATOR(pg_catalog.~) pg_catalog.concat('\m', pg_catalog.lower(k.name), '\M"?\s*=')))
        CROSS JOIN LATERAL pg_catalog.unnest(s.how) h
        GROUP BY c.relid, c.attnum
    ),
    meant AS (
        SELECT c.*, x.times, '=' OPERATOR(pg_catalog.=) ANY (w.how) AS is_set, CASE
            WHEN c.in_key OR c.tied OR EXISTS (SELECT FROM converge.strategies s WHERE s."table" OPERATOR(pg_catalog.=) c.relid::pg_catalog.regclass
                AND s.column_name::pg_catalog.text OPERATOR(pg_catalog.=) c.name AND s.strategy OPERATOR(pg_catalog.<>) 'lww') THEN NULL
            WHEN c.relid IN (SELECT n.relid FROM converge.number_tables n) THEN NULL
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'N' AND w.how OPERATOR(pg_catalog.&&) '{+,-}' THEN CASE WHEN '-' OPERATOR(pg_catalog.=) ANY (w.how) AND c.bounded AND c.typname IN ('int2', 'int4', 'int8') THEN 'bounded' ELSE 'counter' END
            WHEN w.how OPERATOR(pg_catalog.&&) '{greatest}' THEN 'max'
            WHEN w.how OPERATOR(pg_catalog.&&) '{least}' THEN 'min'
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'A' AND w.how OPERATOR(pg_catalog.&&) '{||,array_append,array_prepend,array_cat}' THEN CASE WHEN 'array_remove' OPERATOR(pg_catalog.=) ANY (w.how) THEN 'list' ELSE 'union' END
            WHEN c.typname OPERATOR(pg_catalog.=) 'jsonb' AND (w.how OPERATOR(pg_catalog.&&) '{||,jsonb_set,jsonb_insert}' OR x.times OPERATOR(pg_catalog.>) 0) THEN CASE
                WHEN x.arrays OR c.value_default OPERATOR(pg_catalog.~) '^''\[' OR EXISTS (SELECT FROM pg_catalog.pg_stats t JOIN pg_catalog.pg_class k ON k.relname OPERATOR(pg_catalog.=) t.tablename AND k.relnamespace OPERATOR(pg_catalog.=) t.schemaname::pg_catalog.regnamespace
                    WHERE k.oid OPERATOR(pg_catalog.=) c.relid AND t.attname::pg_catalog.text OPERATOR(pg_catalog.=) c.name AND t.most_common_vals::pg_catalog.text OPERATOR(pg_catalog.~) '^\{"?\[') THEN 'list'
                ELSE 'jsonb_merge' END
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'S' AND w.how OPERATOR(pg_catalog.&&) '{||,concat}' THEN 'list'
            -- two kinds of evidence are needed where nobody has seen how it is written
            WHEN c.typcategory OPERATOR(pg_catalog.=) 'N' AND x.times OPERATOR(pg_catalog.>) 0 AND c.name OPERATOR(pg_catalog.~*) '(^|_)(count|counter|stock|balance|views|likes|hits|visits|votes|points)$' THEN 'counter'
            WHEN x.times OPERATOR(pg_catalog.>) 0 AND c.typcategory OPERATOR(pg_catalog.<>) 'D' THEN 'overwritten'
            END AS meaning
        FROM converge.judged_columns c LEFT JOIN written w ON w.relid OPERATOR(pg_catalog.=) c.relid AND w.attnum OPERATOR(pg_catalog.=) c.attnum
        LEFT JOIN crossed x ON x."table" OPERATOR(pg_catalog.=) c.relid::pg_catalog.regclass::pg_catalog.text AND x.column_name OPERATOR(pg_catalog.=) c.name
    )
    SELECT m.relid, CASE WHEN m.times OPERATOR(pg_catalog.>) 0 THEN 1 ELSE 2 END AS severity, m.attnum, m.name AS column_name,
        pg_catalog.concat(CASE m.meaning
            WHEN 'counter' THEN 'it is counted: of two changes at the same time one is lost'
            WHEN 'bounded' THEN 'it is counted down to a limit: two nodes can both take the last one'
            WHEN 'max' THEN 'it is a largest value: a smaller one that is written later replaces it'
            WHEN 'min' THEN 'it is a smallest value: a larger one that is written later replaces it'
            WHEN 'union' THEN 'elements are added to it: of those that two nodes add at the same time one is lost'
            WHEN 'list' THEN 'it is a list: of two changes at the same time one is lost'
            WHEN 'jsonb_merge' THEN 'parts of it are changed: of changes of two parts at the same time one is lost'
            ELSE 'two nodes have written it at the same time, and the later one has won' END,
            CASE WHEN m.times OPERATOR(pg_catalog.>) 0 THEN pg_catalog.concat('; conflicts: ', m.times) END) AS finding,
        CASE WHEN m.meaning OPERATOR(pg_catalog.=) 'list' THEN 'Keep the elements in a table of their own, with a row for each.'
            WHEN m.meaning OPERATOR(pg_catalog.=) 'bounded' THEN pg_catalog.format('ALTER TABLE %s %sALTER COLUMN %s TYPE converge.%s USING %s::converge.%s; on every node',
                m.relid::pg_catalog.regclass, CASE WHEN m.value_default IS NOT NULL THEN pg_catalog.format('ALTER COLUMN %s DROP DEFAULT, ', m.quoted) END,
                m.quoted, y.name, m.quoted, y.name)
            ELSE pg_catalog.concat(CASE WHEN m.meaning OPERATOR(pg_catalog.=) 'counter' AND m.is_set THEN 'It is also set to values. If two nodes never set it at the same time: ' END,
                pg_catalog.format('SELECT converge.set_strategy(%L, %L, %L);', m.relid::pg_catalog.regclass, m.name, y.name),
                CASE WHEN m.meaning OPERATOR(pg_catalog.=) 'overwritten' AND m.typname OPERATOR(pg_catalog.=) 'text' THEN ' Or make it a converge.document, if people edit parts of the text.' END) END AS suggestion
    FROM meant m CROSS JOIN LATERAL (SELECT CASE m.meaning WHEN 'bounded' THEN 'bcounter' WHEN 'overwritten' THEN 'siblings' ELSE m.meaning END AS name) y
    WHERE m.meaning IS NOT NULL;
COMMENT ON VIEW converge.column_advice IS 'internal: columns for which the latest write is not what they mean';
GRANT SELECT ON converge.column_advice TO PUBLIC;
CREATE VIEW converge.advice AS
    SELECT a.relid, a.severity, a.attnum, a.column_name, a.finding, a.suggestion FROM converge.row_advice a
    UNION ALL SELECT a.relid, a.severity, a.attnum, a.column_name, a.finding, a.suggestion FROM converge.schema_advice a
    UNION ALL SELECT a.relid, a.severity, a.attnum, a.column_name, a.finding, a.suggestion FROM converge.unique_advice a
    UNION ALL SELECT a.relid, a.severity, a.attnum, a.column_name, a.finding, a.suggestion FROM converge.column_advice a
    UNION ALL SELECT NULL, 2, 0, NULL, 'the application takes advisory locks, and those are of one node: another one gets the same lock at the same time',
        'Where it is for one process of the whole group: SELECT converge.lease(''name'', ''1 min''); and see "Queues and cron" in the manual.'
    WHERE EXISTS (SELECT FROM converge.seen_code s WHERE s.code OPERATOR(pg_catalog.~*) '\mpg_(try_)?advisory_(xact_)?lock\M')
    UNION ALL SELECT NULL, 4, 0, NULL, 'how the application writes is not known: columns that it counts or appends to are found only if functions do it',
        'Add pg_stat_statements to shared_preload_libraries, CREATE EXTENSION pg_stat_statements; and ask again after a day.'
    WHERE NOT EXISTS (SELECT FROM converge.seen_statements);
COMMENT ON VIEW converge.advice IS 'internal: what converge.advise() says';
GRANT SELECT ON converge.advice TO PUBLIC;
CREATE VIEW converge.advice_in_short AS
    SELECT a.severity, pg_catalog.count(*) AS places, (pg_catalog.array_agg(a.relid ORDER BY a.name))[1]::pg_catalog.regclass AS "table", (pg_catalog.array_agg(a.column_name ORDER BY a.name))[1] AS column_name,
        pg_catalog.concat(a.finding, CASE WHEN pg_catalog.count(*) OPERATOR(pg_catalog.>) 1 THEN pg_catalog.concat('; so it is with ', pg_catalog.array_to_string((pg_catalog.array_agg(a.name ORDER BY a.name))[2:5], ', ')) END,
            CASE WHEN pg_catalog.count(*) OPERATOR(pg_catalog.>) 5 THEN pg_catalog.format(' and %s more', pg_catalog.count(*) OPERATOR(pg_catalog.-) 5) END) AS finding,
        CASE WHEN pg_catalog.min(a.suggestion) OPERATOR(pg_catalog.=) pg_catalog.max(a.suggestion) THEN pg_catalog.min(a.suggestion)
            ELSE pg_catalog.format('SELECT * FROM converge.advise(%L); and so for each.', pg_catalog.min(a.relid::pg_catalog.regclass::pg_catalog.text)) END AS suggestion
    FROM (SELECT x.*, pg_catalog.concat(x.relid::pg_catalog.regclass, ' (' OPERATOR(pg_catalog.||) x.column_name OPERATOR(pg_catalog.||) ')') AS name FROM converge.advice x) a
    GROUP BY a.severity, a.finding;
COMMENT ON VIEW converge.advice_in_short IS 'internal: what converge.advise() says of all tables';
GRANT SELECT ON converge.advice_in_short TO PUBLIC;
CREATE OR REPLACE FUNCTION converge.advise("table" regclass)
    RETURNS TABLE (column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a.column_name, a.finding, a.suggestion FROM (
        SELECT * FROM converge.advice WHERE relid OPERATOR(pg_catalog.=) $1
        UNION ALL
        SELECT $1, 3, 0, NULL, pg_catalog.format('%s: %s', k.object, k.finding), k.instead FROM converge.table_risks($1) k) a
    ORDER BY a.severity, a.attnum, a.finding
    $$;
CREATE OR REPLACE FUNCTION converge.advise()
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE PARALLEL RESTRICTED SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a."table", a.column_name, a.finding, a.suggestion FROM converge.advice_in_short a ORDER BY a.severity, a.places DESC, a.finding
    $$;
COMMENT ON FUNCTION converge.advise() IS
    'what can go wrong in all tables that are or could be replicated, the worst first';
CREATE OR REPLACE VIEW converge.help AS
    WITH topics AS (
        SELECT 1 AS number, 'look' AS topic, '{check,stat_peers,stat_convergence,stat_conflicts,stat_node,stat_join,hints,tables,node_info,sync_verdict,ready,wait_for_sync,staleness_probability,estimate_convergence,stat_reset,all_run}'::pg_catalog.text[] AS names
        UNION ALL SELECT 2, 'set up', '{replicate,replicate_schema,unreplicate,join,grant_peer,revoke_peer,own_sequences,next_id,uuid7,unique_everywhere,unique_here,only_at,advise,table_risks}'
        UNION ALL SELECT 3, 'nodes', '{peer_pause,peer_resume,forget_peer}'
        UNION ALL SELECT 4, 'conflicts', '{set_strategy,strategies,reset,siblings,resolve,explain_conflict,check_merge,conflicts}'
        UNION ALL SELECT 5, 'differences', '{compare,repair,digest,orphans,quarantined_rows}'
        UNION ALL SELECT 6, 'definitions', '{execute_ddl,run_ddl}'
        UNION ALL SELECT 7, 'one node at a time', '{lease,fence,end_lease,revoke_lease,leases,set_voters,voters}'
        UNION ALL SELECT 8, 'rows', '{writer,changed_at,clock,describe,birth}'
    ),
    objects AS (
        SELECT p.proname AS name, pg_catalog.format('%s(%s)', p.proname,
                pg_catalog.regexp_replace(pg_catalog.pg_get_function_identity_arguments(p.oid), '(, )?OUT .*', '')) AS call,
            pg_catalog.obj_description(p.oid, 'pg_proc') AS what,
            EXISTS (SELECT FROM pg_catalog.pg_type t WHERE t.typnamespace OPERATOR(pg_catalog.=) p.pronamespace
                AND (t.oid OPERATOR(pg_catalog.=) p.prorettype OR t.oid OPERATOR(pg_catalog.=) ANY (p.proargtypes))) AS of_type
        FROM pg_catalog.pg_proc p WHERE p.pronamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace
        UNION ALL
        SELECT c.relname, c.relname::pg_catalog.text, pg_catalog.obj_description(c.oid, 'pg_class'), false
        FROM pg_catalog.pg_class c WHERE c.relnamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace
            AND c.relkind OPERATOR(pg_catalog.=) 'v'
    )
    SELECT COALESCE(t.topic, 'more') AS topic, o.call AS name, o.what
    FROM objects o LEFT JOIN topics t ON o.name::pg_catalog.text OPERATOR(pg_catalog.=) ANY (t.names)
    WHERE (t.topic OPERATOR(pg_catalog.=) 'rows' OR NOT o.of_type) AND o.name NOT IN ('help', 'findings')
        AND o.name::pg_catalog.text OPERATOR(pg_catalog.!~) '^stat_get_'
        AND o.what OPERATOR(pg_catalog.!~*) '^(peer protocol|for peers|internal|implementation|(event )?trigger|marks a value|support)|for the view'
    ORDER BY t.number, pg_catalog.array_position(t.names, o.name::pg_catalog.text), o.call;
CREATE TRIGGER invalidate AFTER INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.invalidate();
ALTER TABLE converge.placement ENABLE ALWAYS TRIGGER invalidate;
CREATE TABLE converge.notices (
    node_name text,
    channel text,
    payloads text[] NOT NULL,
    sent_at timestamptz NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (node_name, channel)
);
COMMENT ON TABLE converge.notices IS 'the latest NOTIFY of each node on the channels of converge.notify_channels';
CREATE FUNCTION converge.notice_arrived() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'notice_arrived';
COMMENT ON FUNCTION converge.notice_arrived() IS 'trigger: says here what NOTIFY has said on another node';
CREATE TRIGGER converge_notice AFTER INSERT OR UPDATE ON converge.notices
    FOR EACH ROW EXECUTE FUNCTION converge.notice_arrived();
ALTER TABLE converge.notices ENABLE REPLICA TRIGGER converge_notice;
ALTER TABLE converge.notices ALTER COLUMN _converge SET STORAGE MAIN, ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.notices
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.notices
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.notices
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.notices'::pg_catalog.regclass, 'converge.notices_pkey'::pg_catalog.regclass, 0, 1, '{1,2}');
