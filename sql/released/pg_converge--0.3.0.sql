\echo Use "CREATE EXTENSION pg_converge" to load this file. \quit

-- Nobody else may have put something into the schema that we would call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

-- Objects live in schema converge, which the control file makes.
GRANT USAGE ON SCHEMA converge TO PUBLIC;

/*
 * Operators of the types that work in every session, whatever its search_path
 * is: in pg_catalog, as those of the server's own types.
 *
 * The operators in schema converge stay: what is written OPERATOR(converge.+)
 * finds them.  Where both are visible and take the same types, these are used.
 *
 * An operator belongs there only if no statement over other types can come to
 * mean it: a literal of unknown type can be anything.  test/t/052 asks the server.
 * Those of sets and maps are weaker than others of their name: templates/everywhere.sql.
 */

-- Two values of a type: plain ones by what they read as, others by their states

CREATE FUNCTION converge.value_eq_support(internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'value_eq_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value_eq_support(internal) IS
	'support for the planner: lets indexes and joins use equality of states';

CREATE FUNCTION converge.row_state_eq_support(internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'row_state_eq_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_eq_support(internal) IS
	'support for the planner: lets indexes and joins use equality of states';
/*
 * Type converge.vclock: vector clocks.
 *
 * All functions are strict: NULL in, NULL out.
 */


CREATE TYPE converge.vclock;

CREATE FUNCTION converge.vclock_in(cstring) RETURNS converge.vclock
	AS 'MODULE_PATHNAME', 'vclock_in' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.vclock_out(converge.vclock) RETURNS cstring
	AS 'MODULE_PATHNAME', 'vclock_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_out(converge.vclock) IS
	'I/O';

CREATE FUNCTION converge.vclock_recv(internal) RETURNS converge.vclock
	AS 'MODULE_PATHNAME', 'vclock_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.vclock_send(converge.vclock) RETURNS bytea
	AS 'MODULE_PATHNAME', 'vclock_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_send(converge.vclock) IS
	'I/O';

CREATE TYPE converge.vclock (
	INPUT = converge.vclock_in,
	OUTPUT = converge.vclock_out,
	RECEIVE = converge.vclock_recv,
	SEND = converge.vclock_send,
	STORAGE = extended
);

CREATE FUNCTION converge.vclock_eq(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_eq(converge.vclock, converge.vclock) IS
	'implementation of operator =';

CREATE FUNCTION converge.vclock_ne(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_ne(converge.vclock, converge.vclock) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.vclock_eq,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES, MERGES
);
COMMENT ON OPERATOR converge.= (converge.vclock, converge.vclock) IS
	'equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.vclock_ne,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.vclock, converge.vclock) IS
	'not equal';

CREATE FUNCTION converge.vclock_hash(converge.vclock) RETURNS integer
	AS 'MODULE_PATHNAME', 'vclock_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_hash(converge.vclock) IS
	'hash';

CREATE FUNCTION converge.vclock_hash_extended(converge.vclock, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'vclock_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_hash_extended(converge.vclock, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.vclock_ops DEFAULT FOR TYPE converge.vclock USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.vclock_hash(converge.vclock),
	FUNCTION 2 converge.vclock_hash_extended(converge.vclock, bigint);
COMMENT ON OPERATOR CLASS converge.vclock_ops USING hash IS
	'equality of vector clocks';
COMMENT ON OPERATOR FAMILY converge.vclock_ops USING hash IS
	'equality of vector clocks';

CREATE FUNCTION converge.vclock_sort_lt(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_sort_lt(converge.vclock, converge.vclock) IS
	'implementation of operator *<';

CREATE FUNCTION converge.vclock_sort_le(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_sort_le(converge.vclock, converge.vclock) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.vclock_sort_gt(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_sort_gt(converge.vclock, converge.vclock) IS
	'implementation of operator *>';

CREATE FUNCTION converge.vclock_sort_ge(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_sort_ge(converge.vclock, converge.vclock) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.vclock_sort_cmp(converge.vclock, converge.vclock) RETURNS integer
	AS 'MODULE_PATHNAME', 'vclock_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_sort_cmp(converge.vclock, converge.vclock) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.vclock_sort_lt,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.vclock, converge.vclock) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.vclock_sort_le,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.vclock, converge.vclock) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.vclock_sort_gt,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.vclock, converge.vclock) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.vclock_sort_ge,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.vclock, converge.vclock) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.vclock_ops DEFAULT FOR TYPE converge.vclock USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.vclock_sort_cmp(converge.vclock, converge.vclock);
COMMENT ON OPERATOR CLASS converge.vclock_ops USING btree IS
	'total order of vector clocks, unrelated to causality';
COMMENT ON OPERATOR FAMILY converge.vclock_ops USING btree IS
	'total order of vector clocks, unrelated to causality';
COMMENT ON TYPE converge.vclock IS
	'vector clock: replica id -> bigint, as in {london:5,paris:3}';

-- Functions

CREATE FUNCTION converge.increment(clock converge.vclock, replica_id text, by bigint DEFAULT 1) RETURNS converge.vclock
	AS 'MODULE_PATHNAME', 'vclock_increment' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.increment(converge.vclock, text, bigint) IS
	'the clock with one entry incremented';

CREATE FUNCTION converge.merge(a converge.vclock, b converge.vclock) RETURNS converge.vclock
	AS 'MODULE_PATHNAME', 'vclock_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.vclock, converge.vclock) IS
	'smallest clock that covers both: the larger value of each entry';

CREATE FUNCTION converge.value(clock converge.vclock, replica_id text) RETURNS bigint
	AS 'MODULE_PATHNAME', 'vclock_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.vclock, text) IS
	'value of one entry, 0 when there is none';

CREATE FUNCTION converge.vclock_compare(a converge.vclock, b converge.vclock) RETURNS text
	AS 'MODULE_PATHNAME', 'vclock_compare' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_compare(converge.vclock, converge.vclock) IS
	'relation of the first clock to the second: equal, before, after or concurrent';

-- Causality, a partial order, and merge

CREATE FUNCTION converge.vclock_lt(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_lt(converge.vclock, converge.vclock) IS
	'implementation of operator <';

CREATE FUNCTION converge.vclock_le(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_le(converge.vclock, converge.vclock) IS
	'implementation of operator <=';

CREATE FUNCTION converge.vclock_gt(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_gt(converge.vclock, converge.vclock) IS
	'implementation of operator >';

CREATE FUNCTION converge.vclock_ge(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_ge(converge.vclock, converge.vclock) IS
	'implementation of operator >=';

CREATE FUNCTION converge.vclock_concurrent(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_concurrent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_concurrent(converge.vclock, converge.vclock) IS
	'implementation of operator #';

CREATE OPERATOR converge.< (
	FUNCTION = converge.vclock_lt,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.< (converge.vclock, converge.vclock) IS
	'happens before';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.vclock_le,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.vclock, converge.vclock) IS
	'happens before or equal: is covered by';

CREATE OPERATOR converge.> (
	FUNCTION = converge.vclock_gt,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.<),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.> (converge.vclock, converge.vclock) IS
	'happens after';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.vclock_ge,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.vclock, converge.vclock) IS
	'happens after or equal: covers';

CREATE OPERATOR converge.# (
	FUNCTION = converge.vclock_concurrent,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.#),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.# (converge.vclock, converge.vclock) IS
	'concurrent: neither covers the other';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.vclock, converge.vclock) IS
	'merge';

/*
 * A total order for btree, which causality is not: entry by entry, by id in
 * byte order, then by value.  It says nothing about causality.
 */

-- Aggregate

CREATE AGGREGATE converge.merge(converge.vclock) (
	SFUNC = converge.merge,
	STYPE = converge.vclock,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.vclock) IS
	'smallest clock that covers all input clocks; NULL without input';

-- Casts

CREATE FUNCTION converge.vclock_to_jsonb(converge.vclock) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'vclock_to_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_to_jsonb(converge.vclock) IS
	'convert vclock to jsonb';

CREATE FUNCTION converge.vclock_from_jsonb(jsonb) RETURNS converge.vclock
	AS 'MODULE_PATHNAME', 'vclock_from_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_from_jsonb(jsonb) IS
	'convert jsonb to vclock';

CREATE CAST (converge.vclock AS jsonb)
	WITH FUNCTION converge.vclock_to_jsonb(converge.vclock) AS ASSIGNMENT;
COMMENT ON CAST (converge.vclock AS jsonb) IS
	'an object with one key per entry';

CREATE CAST (jsonb AS converge.vclock)
	WITH FUNCTION converge.vclock_from_jsonb(jsonb) AS ASSIGNMENT;
COMMENT ON CAST (jsonb AS converge.vclock) IS
	'from an object whose values are integers';
/*
 * Type converge.row_state: metadata of one replicated row, the type of the
 * column _converge.
 *
 * All functions are strict: NULL in, NULL out.
 */


CREATE TYPE converge.row_state;

CREATE FUNCTION converge.row_state_in(cstring) RETURNS converge.row_state
	AS 'MODULE_PATHNAME', 'row_state_in' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.row_state_out(converge.row_state) RETURNS cstring
	AS 'MODULE_PATHNAME', 'row_state_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_out(converge.row_state) IS
	'I/O';

CREATE FUNCTION converge.row_state_recv(internal) RETURNS converge.row_state
	AS 'MODULE_PATHNAME', 'row_state_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.row_state_send(converge.row_state) RETURNS bytea
	AS 'MODULE_PATHNAME', 'row_state_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_send(converge.row_state) IS
	'I/O';

CREATE TYPE converge.row_state (
	INPUT = converge.row_state_in,
	OUTPUT = converge.row_state_out,
	RECEIVE = converge.row_state_recv,
	SEND = converge.row_state_send,
	STORAGE = main
);

CREATE FUNCTION converge.row_state_eq(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_eq(converge.row_state, converge.row_state) IS
	'implementation of operator =';

CREATE FUNCTION converge.row_state_ne(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_ne(converge.row_state, converge.row_state) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.row_state_eq,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.row_state, converge.row_state) IS
	'equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.row_state_ne,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.row_state, converge.row_state) IS
	'not equal';

CREATE FUNCTION converge.row_state_hash(converge.row_state) RETURNS integer
	AS 'MODULE_PATHNAME', 'row_state_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_hash(converge.row_state) IS
	'hash';

CREATE FUNCTION converge.row_state_hash_extended(converge.row_state, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'row_state_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_hash_extended(converge.row_state, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.row_state_ops DEFAULT FOR TYPE converge.row_state USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.row_state_hash(converge.row_state),
	FUNCTION 2 converge.row_state_hash_extended(converge.row_state, bigint);
COMMENT ON OPERATOR CLASS converge.row_state_ops USING hash IS
	'equality of row states';
COMMENT ON OPERATOR FAMILY converge.row_state_ops USING hash IS
	'equality of row states';

CREATE FUNCTION converge.row_state_sort_lt(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_sort_lt(converge.row_state, converge.row_state) IS
	'implementation of operator *<';

CREATE FUNCTION converge.row_state_sort_le(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_sort_le(converge.row_state, converge.row_state) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.row_state_sort_gt(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_sort_gt(converge.row_state, converge.row_state) IS
	'implementation of operator *>';

CREATE FUNCTION converge.row_state_sort_ge(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_sort_ge(converge.row_state, converge.row_state) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.row_state_sort_cmp(converge.row_state, converge.row_state) RETURNS integer
	AS 'MODULE_PATHNAME', 'row_state_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_sort_cmp(converge.row_state, converge.row_state) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.row_state_sort_lt,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.row_state, converge.row_state) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.row_state_sort_le,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.row_state, converge.row_state) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.row_state_sort_gt,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.row_state, converge.row_state) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.row_state_sort_ge,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.row_state, converge.row_state) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.row_state_ops DEFAULT FOR TYPE converge.row_state USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.row_state_sort_cmp(converge.row_state, converge.row_state);
COMMENT ON OPERATOR CLASS converge.row_state_ops USING btree IS
	'some total order, without a meaning';
COMMENT ON OPERATOR FAMILY converge.row_state_ops USING btree IS
	'some total order, without a meaning';

CREATE FUNCTION converge.row_state_value_eq(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.row_state_eq_support;
COMMENT ON FUNCTION converge.row_state_value_eq(converge.row_state, converge.row_state) IS
	'implementation of operator =';

CREATE FUNCTION converge.row_state_value_ne(converge.row_state, converge.row_state) RETURNS boolean
	AS 'MODULE_PATHNAME', 'row_state_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.row_state_value_ne(converge.row_state, converge.row_state) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.row_state_value_eq,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.row_state, converge.row_state) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.row_state_value_ne,
	LEFTARG = converge.row_state,
	RIGHTARG = converge.row_state,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.row_state, converge.row_state) IS
	'not equal';
COMMENT ON TYPE converge.row_state IS
	'who wrote which part of a replicated row, and when';

-- Functions

CREATE FUNCTION converge.describe(state converge.row_state) RETURNS text
	AS 'MODULE_PATHNAME', 'row_state_describe' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.describe(converge.row_state) IS
	'row state in words';

CREATE FUNCTION converge.clock(state converge.row_state) RETURNS converge.vclock
	AS 'MODULE_PATHNAME', 'row_state_clock' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.clock(converge.row_state) IS
	'row clock: stamp of the latest write of each replica';

CREATE FUNCTION converge.writer(state converge.row_state) RETURNS text
	AS 'MODULE_PATHNAME', 'row_state_writer' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.writer(converge.row_state) IS
	'replica id of the latest write';

CREATE FUNCTION converge.changed_at(state converge.row_state) RETURNS timestamptz
	AS 'MODULE_PATHNAME', 'row_state_changed_at' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.changed_at(converge.row_state) IS
	'stamp of the latest write';

CREATE FUNCTION converge.birth(state converge.row_state) RETURNS bytea
	AS 'MODULE_PATHNAME', 'row_state_birth' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.birth(converge.row_state) IS
	'identity of a row in a table without a key';

-- Casts

CREATE CAST (converge.row_state AS converge.vclock)
	WITH FUNCTION converge.clock(converge.row_state);
COMMENT ON CAST (converge.row_state AS converge.vclock) IS
	'row clock';

-- An INSERT without a column list may put anything here.  These let it get as far as the error
-- that says so (src/api/ddl/column_lists.c).
CREATE CAST (bigint AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (boolean AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (date AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (integer AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (jsonb AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (numeric AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (text AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (timestamp AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (timestamptz AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (uuid AS converge.row_state) WITH INOUT AS ASSIGNMENT;
CREATE CAST (varchar AS converge.row_state) WITH INOUT AS ASSIGNMENT;
/*
 * Type converge.gcounter: a counter that only grows, with reset.
 */



CREATE TYPE converge.gcounter;

CREATE FUNCTION converge.gcounter_in(cstring) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'gcounter_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.gcounter_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.gcounter_out(converge.gcounter) RETURNS cstring
	AS 'MODULE_PATHNAME', 'gcounter_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_out(converge.gcounter) IS
	'I/O';

CREATE FUNCTION converge.gcounter_recv(internal) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'gcounter_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.gcounter_send(converge.gcounter) RETURNS bytea
	AS 'MODULE_PATHNAME', 'gcounter_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_send(converge.gcounter) IS
	'I/O';

CREATE TYPE converge.gcounter (
	INPUT = converge.gcounter_in,
	OUTPUT = converge.gcounter_out,
	RECEIVE = converge.gcounter_recv,
	SEND = converge.gcounter_send,
	STORAGE = extended
);

CREATE FUNCTION converge.gcounter() RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'gcounter_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter() IS
	'the empty gcounter';

CREATE FUNCTION converge.merge(a converge.gcounter, b converge.gcounter) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'gcounter_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.gcounter, converge.gcounter) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.gcounter, new converge.gcounter) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'gcounter_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.gcounter, converge.gcounter) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.gcounter) (
	SFUNC = converge.merge,
	STYPE = converge.gcounter,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.gcounter) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.gcounter, converge.gcounter) IS
	'merge';

CREATE FUNCTION converge.gcounter_le(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gcounter_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_le(converge.gcounter, converge.gcounter) IS
	'implementation of operator <=';

CREATE FUNCTION converge.gcounter_ge(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gcounter_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_ge(converge.gcounter, converge.gcounter) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.gcounter_le,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.gcounter, converge.gcounter) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.gcounter_ge,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.gcounter, converge.gcounter) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.gcounter_eq(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gcounter_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_eq(converge.gcounter, converge.gcounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.gcounter_ne(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gcounter_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_ne(converge.gcounter, converge.gcounter) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.gcounter_eq,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.gcounter, converge.gcounter) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.gcounter_ne,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.gcounter, converge.gcounter) IS
	'not equal';

CREATE FUNCTION converge.gcounter_hash(converge.gcounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'gcounter_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_hash(converge.gcounter) IS
	'hash';

CREATE FUNCTION converge.gcounter_hash_extended(converge.gcounter, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'gcounter_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_hash_extended(converge.gcounter, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.gcounter_ops DEFAULT FOR TYPE converge.gcounter USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.gcounter_hash(converge.gcounter),
	FUNCTION 2 converge.gcounter_hash_extended(converge.gcounter, bigint);
COMMENT ON OPERATOR CLASS converge.gcounter_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.gcounter_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.gcounter_sort_lt(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_sort_lt(converge.gcounter, converge.gcounter) IS
	'implementation of operator *<';

CREATE FUNCTION converge.gcounter_sort_le(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_sort_le(converge.gcounter, converge.gcounter) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.gcounter_sort_gt(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_sort_gt(converge.gcounter, converge.gcounter) IS
	'implementation of operator *>';

CREATE FUNCTION converge.gcounter_sort_ge(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_sort_ge(converge.gcounter, converge.gcounter) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.gcounter_sort_cmp(converge.gcounter, converge.gcounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_sort_cmp(converge.gcounter, converge.gcounter) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.gcounter_sort_lt,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.gcounter, converge.gcounter) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.gcounter_sort_le,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.gcounter, converge.gcounter) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.gcounter_sort_gt,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.gcounter, converge.gcounter) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.gcounter_sort_ge,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.gcounter, converge.gcounter) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.gcounter_ops DEFAULT FOR TYPE converge.gcounter USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.gcounter_sort_cmp(converge.gcounter, converge.gcounter);
COMMENT ON OPERATOR CLASS converge.gcounter_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.gcounter_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.gcounter_value_eq(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.gcounter_value_eq(converge.gcounter, converge.gcounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.gcounter_value_ne(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_value_ne(converge.gcounter, converge.gcounter) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.gcounter_value_eq,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.gcounter, converge.gcounter) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.gcounter_value_ne,
	LEFTARG = converge.gcounter,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.gcounter, converge.gcounter) IS
	'not equal';
COMMENT ON TYPE converge.gcounter IS
	'grow-only counter, as in 5 {london 5@770000000000001}';


CREATE FUNCTION converge.gcounter(bigint) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'gcounter_from_bigint' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.gcounter(bigint) IS
	'a new counter, with this amount contributed by this node';

CREATE FUNCTION converge.gcounter(integer) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'gcounter_from_integer' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.gcounter(integer) IS
	'a new counter, with this amount contributed by this node';

CREATE FUNCTION converge.gcounter_plus(counter converge.gcounter, n bigint) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'counter_plus' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.gcounter_plus(converge.gcounter, bigint) IS
	'implementation of operator +';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.gcounter_plus,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR converge.+ (converge.gcounter, bigint) IS
	'count up';

CREATE FUNCTION converge.reset(counter converge.gcounter) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'counter_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.gcounter) IS
	'the counter at zero; what other nodes add at the same time stays';

CREATE FUNCTION converge.value(counter converge.gcounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.gcounter) IS
	'the value of the counter';

CREATE FUNCTION converge.contributions(counter converge.gcounter, OUT replica text, OUT amount bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'counter_contributions' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.contributions(converge.gcounter) IS
	'what each replica has contributed since the last reset';

CREATE CAST (converge.gcounter AS bigint)
	WITH FUNCTION converge.value(converge.gcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.gcounter AS bigint) IS
	'the value of the counter';

CREATE CAST (bigint AS converge.gcounter)
	WITH FUNCTION converge.gcounter(bigint) AS ASSIGNMENT;
COMMENT ON CAST (bigint AS converge.gcounter) IS
	'a new counter with this value';

CREATE CAST (integer AS converge.gcounter)
	WITH FUNCTION converge.gcounter(integer) AS ASSIGNMENT;
COMMENT ON CAST (integer AS converge.gcounter) IS
	'a new counter with this value';

CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.gcounter_plus,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.+ (converge.gcounter, bigint) IS
	'count up';

-- Comparison with plain values





CREATE FUNCTION converge.gcounter_eq_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_eq_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_eq_bigint(converge.gcounter, bigint) IS
	'implementation of operator =';

CREATE FUNCTION converge.bigint_eq_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_eq_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_eq_gcounter(bigint, converge.gcounter) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.gcounter_eq_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.gcounter, bigint) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.bigint_eq_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (bigint, converge.gcounter) IS
	'equal, compared by value';

CREATE OPERATOR converge.= (
	FUNCTION = converge.gcounter_eq_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (converge.gcounter, bigint) IS
	'value equal';

CREATE OPERATOR converge.= (
	FUNCTION = converge.bigint_eq_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (bigint, converge.gcounter) IS
	'equal, compared with the value';


CREATE FUNCTION converge.gcounter_ne_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_ne_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_ne_bigint(converge.gcounter, bigint) IS
	'implementation of operator <>';

CREATE FUNCTION converge.bigint_ne_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ne_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ne_gcounter(bigint, converge.gcounter) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.gcounter_ne_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.gcounter, bigint) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.bigint_ne_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (bigint, converge.gcounter) IS
	'not equal, compared by value';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.gcounter_ne_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.gcounter, bigint) IS
	'value not equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.bigint_ne_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (bigint, converge.gcounter) IS
	'not equal, compared with the value';



CREATE FUNCTION converge.gcounter_lt_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_lt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_lt_bigint(converge.gcounter, bigint) IS
	'implementation of operator <';

CREATE FUNCTION converge.bigint_lt_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_lt_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_lt_gcounter(bigint, converge.gcounter) IS
	'implementation of operator <';


CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.gcounter_lt_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.gcounter, bigint) IS
	'less, compared by value';

CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.bigint_lt_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (bigint, converge.gcounter) IS
	'less, compared by value';

CREATE OPERATOR converge.< (
	FUNCTION = converge.gcounter_lt_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (converge.gcounter, bigint) IS
	'value less';

CREATE OPERATOR converge.< (
	FUNCTION = converge.bigint_lt_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (bigint, converge.gcounter) IS
	'less, compared with the value';


CREATE FUNCTION converge.gcounter_le_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_le_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_le_bigint(converge.gcounter, bigint) IS
	'implementation of operator <=';

CREATE FUNCTION converge.bigint_le_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_le_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_le_gcounter(bigint, converge.gcounter) IS
	'implementation of operator <=';


CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.gcounter_le_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.gcounter, bigint) IS
	'less or equal, compared by value';

CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.bigint_le_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (bigint, converge.gcounter) IS
	'less or equal, compared by value';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.gcounter_le_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (converge.gcounter, bigint) IS
	'value less or equal';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.bigint_le_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (bigint, converge.gcounter) IS
	'less or equal, compared with the value';


CREATE FUNCTION converge.gcounter_gt_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_gt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_gt_bigint(converge.gcounter, bigint) IS
	'implementation of operator >';

CREATE FUNCTION converge.bigint_gt_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_gt_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_gt_gcounter(bigint, converge.gcounter) IS
	'implementation of operator >';


CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.gcounter_gt_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.gcounter, bigint) IS
	'greater, compared by value';

CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.bigint_gt_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (bigint, converge.gcounter) IS
	'greater, compared by value';

CREATE OPERATOR converge.> (
	FUNCTION = converge.gcounter_gt_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (converge.gcounter, bigint) IS
	'value greater';

CREATE OPERATOR converge.> (
	FUNCTION = converge.bigint_gt_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (bigint, converge.gcounter) IS
	'greater, compared with the value';


CREATE FUNCTION converge.gcounter_ge_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_ge_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_ge_bigint(converge.gcounter, bigint) IS
	'implementation of operator >=';

CREATE FUNCTION converge.bigint_ge_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ge_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ge_gcounter(bigint, converge.gcounter) IS
	'implementation of operator >=';


CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.gcounter_ge_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.gcounter, bigint) IS
	'greater or equal, compared by value';

CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.bigint_ge_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (bigint, converge.gcounter) IS
	'greater or equal, compared by value';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.gcounter_ge_bigint,
	LEFTARG = converge.gcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (converge.gcounter, bigint) IS
	'value greater or equal';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.bigint_ge_gcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.gcounter,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (bigint, converge.gcounter) IS
	'greater or equal, compared with the value';
/*
 * Type converge.pncounter: a counter that goes up and down, with reset.
 */



CREATE TYPE converge.pncounter;

CREATE FUNCTION converge.pncounter_in(cstring) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'pncounter_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.pncounter_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.pncounter_out(converge.pncounter) RETURNS cstring
	AS 'MODULE_PATHNAME', 'pncounter_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_out(converge.pncounter) IS
	'I/O';

CREATE FUNCTION converge.pncounter_recv(internal) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'pncounter_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.pncounter_send(converge.pncounter) RETURNS bytea
	AS 'MODULE_PATHNAME', 'pncounter_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_send(converge.pncounter) IS
	'I/O';

CREATE TYPE converge.pncounter (
	INPUT = converge.pncounter_in,
	OUTPUT = converge.pncounter_out,
	RECEIVE = converge.pncounter_recv,
	SEND = converge.pncounter_send,
	STORAGE = extended
);

CREATE FUNCTION converge.pncounter() RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'pncounter_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter() IS
	'the empty pncounter';

CREATE FUNCTION converge.merge(a converge.pncounter, b converge.pncounter) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'pncounter_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.pncounter, converge.pncounter) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.pncounter, new converge.pncounter) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'pncounter_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.pncounter, converge.pncounter) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.pncounter) (
	SFUNC = converge.merge,
	STYPE = converge.pncounter,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.pncounter) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.pncounter, converge.pncounter) IS
	'merge';

CREATE FUNCTION converge.pncounter_le(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'pncounter_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_le(converge.pncounter, converge.pncounter) IS
	'implementation of operator <=';

CREATE FUNCTION converge.pncounter_ge(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'pncounter_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_ge(converge.pncounter, converge.pncounter) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.pncounter_le,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.pncounter, converge.pncounter) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.pncounter_ge,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.pncounter, converge.pncounter) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.pncounter_eq(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'pncounter_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_eq(converge.pncounter, converge.pncounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.pncounter_ne(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'pncounter_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_ne(converge.pncounter, converge.pncounter) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.pncounter_eq,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.pncounter, converge.pncounter) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.pncounter_ne,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.pncounter, converge.pncounter) IS
	'not equal';

CREATE FUNCTION converge.pncounter_hash(converge.pncounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'pncounter_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_hash(converge.pncounter) IS
	'hash';

CREATE FUNCTION converge.pncounter_hash_extended(converge.pncounter, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'pncounter_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_hash_extended(converge.pncounter, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.pncounter_ops DEFAULT FOR TYPE converge.pncounter USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.pncounter_hash(converge.pncounter),
	FUNCTION 2 converge.pncounter_hash_extended(converge.pncounter, bigint);
COMMENT ON OPERATOR CLASS converge.pncounter_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.pncounter_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.pncounter_sort_lt(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_sort_lt(converge.pncounter, converge.pncounter) IS
	'implementation of operator *<';

CREATE FUNCTION converge.pncounter_sort_le(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_sort_le(converge.pncounter, converge.pncounter) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.pncounter_sort_gt(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_sort_gt(converge.pncounter, converge.pncounter) IS
	'implementation of operator *>';

CREATE FUNCTION converge.pncounter_sort_ge(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_sort_ge(converge.pncounter, converge.pncounter) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.pncounter_sort_cmp(converge.pncounter, converge.pncounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_sort_cmp(converge.pncounter, converge.pncounter) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.pncounter_sort_lt,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.pncounter, converge.pncounter) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.pncounter_sort_le,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.pncounter, converge.pncounter) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.pncounter_sort_gt,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.pncounter, converge.pncounter) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.pncounter_sort_ge,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.pncounter, converge.pncounter) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.pncounter_ops DEFAULT FOR TYPE converge.pncounter USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.pncounter_sort_cmp(converge.pncounter, converge.pncounter);
COMMENT ON OPERATOR CLASS converge.pncounter_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.pncounter_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.pncounter_value_eq(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.pncounter_value_eq(converge.pncounter, converge.pncounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.pncounter_value_ne(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_value_ne(converge.pncounter, converge.pncounter) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.pncounter_value_eq,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.pncounter, converge.pncounter) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.pncounter_value_ne,
	LEFTARG = converge.pncounter,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.pncounter, converge.pncounter) IS
	'not equal';
COMMENT ON TYPE converge.pncounter IS
	'counter that goes up and down, as in 2 {london 5@770000000000001 -3@770000000000002}';


CREATE FUNCTION converge.pncounter(bigint) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'pncounter_from_bigint' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.pncounter(bigint) IS
	'a new counter, with this amount contributed by this node';

CREATE FUNCTION converge.pncounter(integer) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'pncounter_from_integer' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.pncounter(integer) IS
	'a new counter, with this amount contributed by this node';

CREATE FUNCTION converge.pncounter_plus(counter converge.pncounter, n bigint) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'counter_plus' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.pncounter_plus(converge.pncounter, bigint) IS
	'implementation of operator +';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.pncounter_plus,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR converge.+ (converge.pncounter, bigint) IS
	'count up';

CREATE FUNCTION converge.reset(counter converge.pncounter) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'counter_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.pncounter) IS
	'the counter at zero; what other nodes add at the same time stays';

CREATE FUNCTION converge.value(counter converge.pncounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.pncounter) IS
	'the value of the counter';

CREATE FUNCTION converge.contributions(counter converge.pncounter, OUT replica text, OUT amount bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'counter_contributions' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.contributions(converge.pncounter) IS
	'what each replica has contributed since the last reset';

CREATE CAST (converge.pncounter AS bigint)
	WITH FUNCTION converge.value(converge.pncounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.pncounter AS bigint) IS
	'the value of the counter';

CREATE CAST (bigint AS converge.pncounter)
	WITH FUNCTION converge.pncounter(bigint) AS ASSIGNMENT;
COMMENT ON CAST (bigint AS converge.pncounter) IS
	'a new counter with this value';

CREATE CAST (integer AS converge.pncounter)
	WITH FUNCTION converge.pncounter(integer) AS ASSIGNMENT;
COMMENT ON CAST (integer AS converge.pncounter) IS
	'a new counter with this value';

CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.pncounter_plus,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.+ (converge.pncounter, bigint) IS
	'count up';

-- Updates

CREATE FUNCTION converge.pncounter_minus(counter converge.pncounter, n bigint) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'counter_minus' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.pncounter_minus(converge.pncounter, bigint) IS
	'implementation of operator -';

CREATE OPERATOR converge.- (
	FUNCTION = converge.pncounter_minus,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR converge.- (converge.pncounter, bigint) IS
	'count down';

CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge.pncounter_minus,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.- (converge.pncounter, bigint) IS
	'count down';

-- Comparison with plain values





CREATE FUNCTION converge.pncounter_eq_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_eq_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_eq_bigint(converge.pncounter, bigint) IS
	'implementation of operator =';

CREATE FUNCTION converge.bigint_eq_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_eq_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_eq_pncounter(bigint, converge.pncounter) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.pncounter_eq_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.pncounter, bigint) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.bigint_eq_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (bigint, converge.pncounter) IS
	'equal, compared by value';

CREATE OPERATOR converge.= (
	FUNCTION = converge.pncounter_eq_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (converge.pncounter, bigint) IS
	'value equal';

CREATE OPERATOR converge.= (
	FUNCTION = converge.bigint_eq_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (bigint, converge.pncounter) IS
	'equal, compared with the value';


CREATE FUNCTION converge.pncounter_ne_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_ne_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_ne_bigint(converge.pncounter, bigint) IS
	'implementation of operator <>';

CREATE FUNCTION converge.bigint_ne_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ne_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ne_pncounter(bigint, converge.pncounter) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.pncounter_ne_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.pncounter, bigint) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.bigint_ne_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (bigint, converge.pncounter) IS
	'not equal, compared by value';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.pncounter_ne_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.pncounter, bigint) IS
	'value not equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.bigint_ne_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (bigint, converge.pncounter) IS
	'not equal, compared with the value';



CREATE FUNCTION converge.pncounter_lt_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_lt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_lt_bigint(converge.pncounter, bigint) IS
	'implementation of operator <';

CREATE FUNCTION converge.bigint_lt_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_lt_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_lt_pncounter(bigint, converge.pncounter) IS
	'implementation of operator <';


CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.pncounter_lt_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.pncounter, bigint) IS
	'less, compared by value';

CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.bigint_lt_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (bigint, converge.pncounter) IS
	'less, compared by value';

CREATE OPERATOR converge.< (
	FUNCTION = converge.pncounter_lt_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (converge.pncounter, bigint) IS
	'value less';

CREATE OPERATOR converge.< (
	FUNCTION = converge.bigint_lt_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (bigint, converge.pncounter) IS
	'less, compared with the value';


CREATE FUNCTION converge.pncounter_le_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_le_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_le_bigint(converge.pncounter, bigint) IS
	'implementation of operator <=';

CREATE FUNCTION converge.bigint_le_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_le_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_le_pncounter(bigint, converge.pncounter) IS
	'implementation of operator <=';


CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.pncounter_le_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.pncounter, bigint) IS
	'less or equal, compared by value';

CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.bigint_le_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (bigint, converge.pncounter) IS
	'less or equal, compared by value';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.pncounter_le_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (converge.pncounter, bigint) IS
	'value less or equal';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.bigint_le_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (bigint, converge.pncounter) IS
	'less or equal, compared with the value';


CREATE FUNCTION converge.pncounter_gt_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_gt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_gt_bigint(converge.pncounter, bigint) IS
	'implementation of operator >';

CREATE FUNCTION converge.bigint_gt_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_gt_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_gt_pncounter(bigint, converge.pncounter) IS
	'implementation of operator >';


CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.pncounter_gt_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.pncounter, bigint) IS
	'greater, compared by value';

CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.bigint_gt_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (bigint, converge.pncounter) IS
	'greater, compared by value';

CREATE OPERATOR converge.> (
	FUNCTION = converge.pncounter_gt_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (converge.pncounter, bigint) IS
	'value greater';

CREATE OPERATOR converge.> (
	FUNCTION = converge.bigint_gt_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (bigint, converge.pncounter) IS
	'greater, compared with the value';


CREATE FUNCTION converge.pncounter_ge_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_ge_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_ge_bigint(converge.pncounter, bigint) IS
	'implementation of operator >=';

CREATE FUNCTION converge.bigint_ge_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ge_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ge_pncounter(bigint, converge.pncounter) IS
	'implementation of operator >=';


CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.pncounter_ge_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.pncounter, bigint) IS
	'greater or equal, compared by value';

CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.bigint_ge_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (bigint, converge.pncounter) IS
	'greater or equal, compared by value';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.pncounter_ge_bigint,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (converge.pncounter, bigint) IS
	'value greater or equal';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.bigint_ge_pncounter,
	LEFTARG = bigint,
	RIGHTARG = converge.pncounter,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (bigint, converge.pncounter) IS
	'greater or equal, compared with the value';
/*
 * Type converge.bcounter: a counter that never goes below its bound, by rights.
 */



CREATE TYPE converge.bcounter;

CREATE FUNCTION converge.bcounter_in(cstring) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.bcounter_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.bcounter_out(converge.bcounter) RETURNS cstring
	AS 'MODULE_PATHNAME', 'bcounter_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_out(converge.bcounter) IS
	'I/O';

CREATE FUNCTION converge.bcounter_recv(internal) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.bcounter_send(converge.bcounter) RETURNS bytea
	AS 'MODULE_PATHNAME', 'bcounter_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_send(converge.bcounter) IS
	'I/O';

CREATE TYPE converge.bcounter (
	INPUT = converge.bcounter_in,
	OUTPUT = converge.bcounter_out,
	RECEIVE = converge.bcounter_recv,
	SEND = converge.bcounter_send,
	STORAGE = extended
);

CREATE FUNCTION converge.bcounter() RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter() IS
	'the empty bcounter';

CREATE FUNCTION converge.merge(a converge.bcounter, b converge.bcounter) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.bcounter, converge.bcounter) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.bcounter, new converge.bcounter) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.bcounter, converge.bcounter) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.bcounter) (
	SFUNC = converge.merge,
	STYPE = converge.bcounter,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.bcounter) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.bcounter, converge.bcounter) IS
	'merge';

CREATE FUNCTION converge.bcounter_le(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_le(converge.bcounter, converge.bcounter) IS
	'implementation of operator <=';

CREATE FUNCTION converge.bcounter_ge(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_ge(converge.bcounter, converge.bcounter) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.bcounter_le,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.bcounter, converge.bcounter) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.bcounter_ge,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.bcounter, converge.bcounter) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.bcounter_eq(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_eq(converge.bcounter, converge.bcounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.bcounter_ne(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_ne(converge.bcounter, converge.bcounter) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.bcounter_eq,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.bcounter, converge.bcounter) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.bcounter_ne,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.bcounter, converge.bcounter) IS
	'not equal';

CREATE FUNCTION converge.bcounter_hash(converge.bcounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'bcounter_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_hash(converge.bcounter) IS
	'hash';

CREATE FUNCTION converge.bcounter_hash_extended(converge.bcounter, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'bcounter_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_hash_extended(converge.bcounter, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.bcounter_ops DEFAULT FOR TYPE converge.bcounter USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.bcounter_hash(converge.bcounter),
	FUNCTION 2 converge.bcounter_hash_extended(converge.bcounter, bigint);
COMMENT ON OPERATOR CLASS converge.bcounter_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.bcounter_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.bcounter_sort_lt(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_sort_lt(converge.bcounter, converge.bcounter) IS
	'implementation of operator *<';

CREATE FUNCTION converge.bcounter_sort_le(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_sort_le(converge.bcounter, converge.bcounter) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.bcounter_sort_gt(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_sort_gt(converge.bcounter, converge.bcounter) IS
	'implementation of operator *>';

CREATE FUNCTION converge.bcounter_sort_ge(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_sort_ge(converge.bcounter, converge.bcounter) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.bcounter_sort_cmp(converge.bcounter, converge.bcounter) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_sort_cmp(converge.bcounter, converge.bcounter) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.bcounter_sort_lt,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.bcounter, converge.bcounter) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.bcounter_sort_le,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.bcounter, converge.bcounter) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.bcounter_sort_gt,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.bcounter, converge.bcounter) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.bcounter_sort_ge,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.bcounter, converge.bcounter) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.bcounter_ops DEFAULT FOR TYPE converge.bcounter USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.bcounter_sort_cmp(converge.bcounter, converge.bcounter);
COMMENT ON OPERATOR CLASS converge.bcounter_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.bcounter_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.bcounter_value_eq(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.bcounter_value_eq(converge.bcounter, converge.bcounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.bcounter_value_ne(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_value_ne(converge.bcounter, converge.bcounter) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.bcounter_value_eq,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.bcounter, converge.bcounter) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.bcounter_value_ne,
	LEFTARG = converge.bcounter,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.bcounter, converge.bcounter) IS
	'not equal';
COMMENT ON TYPE converge.bcounter IS
	'counter that never goes below a bound, as in 7 >= 0 {london +10@770000000000001 -3@770000000000002}';

-- Updates

CREATE FUNCTION converge.bcounter(bound bigint) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_new' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter(bigint) IS
	'a counter that never goes below this bound, from which it starts';

CREATE FUNCTION converge.bcounter_plus(counter converge.bcounter, n bigint) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_plus' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.bcounter_plus(converge.bcounter, bigint) IS
	'implementation of operator +';

CREATE FUNCTION converge.bcounter_minus(counter converge.bcounter, n bigint) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_minus' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.bcounter_minus(converge.bcounter, bigint) IS
	'implementation of operator -';

CREATE FUNCTION converge.to_bcounter(bigint) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_from_bigint' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.to_bcounter(bigint) IS
	'convert a number to a bounded counter: with the bound 0, and this node holds all rights';

CREATE FUNCTION converge.to_bcounter(integer) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_from_integer' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.to_bcounter(integer) IS
	'convert a number to a bounded counter: with the bound 0, and this node holds all rights';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.bcounter_plus,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR converge.+ (converge.bcounter, bigint) IS
	'count up: this node gets the rights to what it adds';

CREATE OPERATOR converge.- (
	FUNCTION = converge.bcounter_minus,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR converge.- (converge.bcounter, bigint) IS
	'count down, as far as this node holds rights';

CREATE FUNCTION converge.transfer(counter converge.bcounter, replica text, n bigint) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_transfer' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.transfer(converge.bcounter, text, bigint) IS
	'the counter with rights of this node handed over to another';

-- Reads

CREATE FUNCTION converge.value(counter converge.bcounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'bcounter_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.bcounter) IS
	'the value of the counter';

CREATE FUNCTION converge.bound(counter converge.bcounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'bcounter_bound' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bound(converge.bcounter) IS
	'the bound of the counter';

CREATE FUNCTION converge.rights(counter converge.bcounter, OUT replica text, OUT amount bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'bcounter_rights' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.rights(converge.bcounter) IS
	'how much each replica may take away without asking';

CREATE CAST (converge.bcounter AS bigint)
	WITH FUNCTION converge.value(converge.bcounter) AS ASSIGNMENT;
COMMENT ON CAST (converge.bcounter AS bigint) IS
	'the value of the counter';

CREATE CAST (bigint AS converge.bcounter)
	WITH FUNCTION converge.to_bcounter(bigint) AS ASSIGNMENT;
COMMENT ON CAST (bigint AS converge.bcounter) IS
	'a new counter with this value and the bound 0';

CREATE CAST (integer AS converge.bcounter)
	WITH FUNCTION converge.to_bcounter(integer) AS ASSIGNMENT;
COMMENT ON CAST (integer AS converge.bcounter) IS
	'a new counter with this value and the bound 0';

CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge.bcounter_minus,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.- (converge.bcounter, bigint) IS
	'count down';

CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.bcounter_plus,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.+ (converge.bcounter, bigint) IS
	'count up';

-- Comparison with plain values





CREATE FUNCTION converge.bcounter_eq_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_eq_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_eq_bigint(converge.bcounter, bigint) IS
	'implementation of operator =';

CREATE FUNCTION converge.bigint_eq_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_eq_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_eq_bcounter(bigint, converge.bcounter) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.bcounter_eq_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.bcounter, bigint) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.bigint_eq_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (bigint, converge.bcounter) IS
	'equal, compared by value';

CREATE OPERATOR converge.= (
	FUNCTION = converge.bcounter_eq_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (converge.bcounter, bigint) IS
	'value equal';

CREATE OPERATOR converge.= (
	FUNCTION = converge.bigint_eq_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (bigint, converge.bcounter) IS
	'equal, compared with the value';


CREATE FUNCTION converge.bcounter_ne_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_ne_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_ne_bigint(converge.bcounter, bigint) IS
	'implementation of operator <>';

CREATE FUNCTION converge.bigint_ne_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ne_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ne_bcounter(bigint, converge.bcounter) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.bcounter_ne_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.bcounter, bigint) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.bigint_ne_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (bigint, converge.bcounter) IS
	'not equal, compared by value';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.bcounter_ne_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.bcounter, bigint) IS
	'value not equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.bigint_ne_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (bigint, converge.bcounter) IS
	'not equal, compared with the value';



CREATE FUNCTION converge.bcounter_lt_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_lt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_lt_bigint(converge.bcounter, bigint) IS
	'implementation of operator <';

CREATE FUNCTION converge.bigint_lt_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_lt_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_lt_bcounter(bigint, converge.bcounter) IS
	'implementation of operator <';


CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.bcounter_lt_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.bcounter, bigint) IS
	'less, compared by value';

CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.bigint_lt_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (bigint, converge.bcounter) IS
	'less, compared by value';

CREATE OPERATOR converge.< (
	FUNCTION = converge.bcounter_lt_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (converge.bcounter, bigint) IS
	'value less';

CREATE OPERATOR converge.< (
	FUNCTION = converge.bigint_lt_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (bigint, converge.bcounter) IS
	'less, compared with the value';


CREATE FUNCTION converge.bcounter_le_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_le_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_le_bigint(converge.bcounter, bigint) IS
	'implementation of operator <=';

CREATE FUNCTION converge.bigint_le_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_le_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_le_bcounter(bigint, converge.bcounter) IS
	'implementation of operator <=';


CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.bcounter_le_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.bcounter, bigint) IS
	'less or equal, compared by value';

CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.bigint_le_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (bigint, converge.bcounter) IS
	'less or equal, compared by value';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.bcounter_le_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (converge.bcounter, bigint) IS
	'value less or equal';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.bigint_le_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (bigint, converge.bcounter) IS
	'less or equal, compared with the value';


CREATE FUNCTION converge.bcounter_gt_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_gt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_gt_bigint(converge.bcounter, bigint) IS
	'implementation of operator >';

CREATE FUNCTION converge.bigint_gt_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_gt_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_gt_bcounter(bigint, converge.bcounter) IS
	'implementation of operator >';


CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.bcounter_gt_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.bcounter, bigint) IS
	'greater, compared by value';

CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.bigint_gt_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (bigint, converge.bcounter) IS
	'greater, compared by value';

CREATE OPERATOR converge.> (
	FUNCTION = converge.bcounter_gt_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (converge.bcounter, bigint) IS
	'value greater';

CREATE OPERATOR converge.> (
	FUNCTION = converge.bigint_gt_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (bigint, converge.bcounter) IS
	'greater, compared with the value';


CREATE FUNCTION converge.bcounter_ge_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_ge_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_ge_bigint(converge.bcounter, bigint) IS
	'implementation of operator >=';

CREATE FUNCTION converge.bigint_ge_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ge_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ge_bcounter(bigint, converge.bcounter) IS
	'implementation of operator >=';


CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.bcounter_ge_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.bcounter, bigint) IS
	'greater or equal, compared by value';

CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.bigint_ge_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (bigint, converge.bcounter) IS
	'greater or equal, compared by value';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.bcounter_ge_bigint,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (converge.bcounter, bigint) IS
	'value greater or equal';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.bigint_ge_bcounter,
	LEFTARG = bigint,
	RIGHTARG = converge.bcounter,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (bigint, converge.bcounter) IS
	'greater or equal, compared with the value';
/*
 * Type converge.maxreg: the largest number or time seen.
 */



CREATE TYPE converge.maxreg;

CREATE FUNCTION converge.maxreg_in(cstring) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'maxreg_in' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.maxreg_out(converge.maxreg) RETURNS cstring
	AS 'MODULE_PATHNAME', 'maxreg_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_out(converge.maxreg) IS
	'I/O';

CREATE FUNCTION converge.maxreg_recv(internal) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'maxreg_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.maxreg_send(converge.maxreg) RETURNS bytea
	AS 'MODULE_PATHNAME', 'maxreg_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_send(converge.maxreg) IS
	'I/O';

CREATE TYPE converge.maxreg (
	INPUT = converge.maxreg_in,
	OUTPUT = converge.maxreg_out,
	RECEIVE = converge.maxreg_recv,
	SEND = converge.maxreg_send,
	STORAGE = extended
);

CREATE FUNCTION converge.maxreg() RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'maxreg_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg() IS
	'the empty maxreg';

CREATE FUNCTION converge.merge(a converge.maxreg, b converge.maxreg) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'maxreg_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.maxreg, converge.maxreg) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.maxreg, new converge.maxreg) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'maxreg_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.maxreg, converge.maxreg) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.maxreg) (
	SFUNC = converge.merge,
	STYPE = converge.maxreg,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.maxreg) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.maxreg, converge.maxreg) IS
	'merge';

CREATE FUNCTION converge.maxreg_le(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'maxreg_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_le(converge.maxreg, converge.maxreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.maxreg_ge(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'maxreg_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ge(converge.maxreg, converge.maxreg) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.maxreg_le,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.maxreg, converge.maxreg) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.maxreg_ge,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.maxreg, converge.maxreg) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.maxreg_eq(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'maxreg_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_eq(converge.maxreg, converge.maxreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.maxreg_ne(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'maxreg_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ne(converge.maxreg, converge.maxreg) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.maxreg_eq,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.maxreg, converge.maxreg) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.maxreg_ne,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.maxreg, converge.maxreg) IS
	'not equal';

CREATE FUNCTION converge.maxreg_hash(converge.maxreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'maxreg_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_hash(converge.maxreg) IS
	'hash';

CREATE FUNCTION converge.maxreg_hash_extended(converge.maxreg, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'maxreg_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_hash_extended(converge.maxreg, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.maxreg_ops DEFAULT FOR TYPE converge.maxreg USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.maxreg_hash(converge.maxreg),
	FUNCTION 2 converge.maxreg_hash_extended(converge.maxreg, bigint);
COMMENT ON OPERATOR CLASS converge.maxreg_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.maxreg_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.maxreg_sort_lt(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_sort_lt(converge.maxreg, converge.maxreg) IS
	'implementation of operator *<';

CREATE FUNCTION converge.maxreg_sort_le(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_sort_le(converge.maxreg, converge.maxreg) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.maxreg_sort_gt(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_sort_gt(converge.maxreg, converge.maxreg) IS
	'implementation of operator *>';

CREATE FUNCTION converge.maxreg_sort_ge(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_sort_ge(converge.maxreg, converge.maxreg) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.maxreg_sort_cmp(converge.maxreg, converge.maxreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_sort_cmp(converge.maxreg, converge.maxreg) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.maxreg_sort_lt,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.maxreg, converge.maxreg) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.maxreg_sort_le,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.maxreg, converge.maxreg) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.maxreg_sort_gt,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.maxreg, converge.maxreg) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.maxreg_sort_ge,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.maxreg, converge.maxreg) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.maxreg_ops DEFAULT FOR TYPE converge.maxreg USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.maxreg_sort_cmp(converge.maxreg, converge.maxreg);
COMMENT ON OPERATOR CLASS converge.maxreg_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.maxreg_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.maxreg_value_eq(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.maxreg_value_eq(converge.maxreg, converge.maxreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.maxreg_value_ne(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_value_ne(converge.maxreg, converge.maxreg) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.maxreg_value_eq,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.maxreg, converge.maxreg) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.maxreg_value_ne,
	LEFTARG = converge.maxreg,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.maxreg, converge.maxreg) IS
	'not equal';
COMMENT ON TYPE converge.maxreg IS
	'largest number or time seen, as in 42.5 or 2024-02-29T12:00:00Z';


CREATE FUNCTION converge.maxreg(numeric) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'maxreg_from_numeric' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.maxreg(numeric) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.maxreg(bigint) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'maxreg_from_bigint' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.maxreg(bigint) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.maxreg(integer) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'maxreg_from_integer' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.maxreg(integer) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.maxreg(timestamp with time zone) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'maxreg_from_timestamptz' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.maxreg(timestamp with time zone) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.set(register converge.maxreg, value numeric) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'extremum_set_numeric' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.maxreg, numeric) IS
	'the register after having seen this value: it keeps the largest';

CREATE FUNCTION converge.set(register converge.maxreg, value timestamp with time zone) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'extremum_set_timestamptz' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.maxreg, timestamp with time zone) IS
	'the register after having seen this value: it keeps the largest';

CREATE FUNCTION converge.maxreg_to_numeric(converge.maxreg) RETURNS numeric
	AS 'MODULE_PATHNAME', 'extremum_to_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_to_numeric(converge.maxreg) IS
	'the largest number seen, NULL if none';

CREATE FUNCTION converge.maxreg_to_timestamptz(converge.maxreg) RETURNS timestamp with time zone
	AS 'MODULE_PATHNAME', 'extremum_to_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_to_timestamptz(converge.maxreg) IS
	'the largest time seen, NULL if none';

CREATE CAST (converge.maxreg AS numeric)
	WITH FUNCTION converge.maxreg_to_numeric(converge.maxreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.maxreg AS numeric) IS
	'the largest number seen, NULL if none';

CREATE CAST (converge.maxreg AS timestamp with time zone)
	WITH FUNCTION converge.maxreg_to_timestamptz(converge.maxreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.maxreg AS timestamp with time zone) IS
	'the largest time seen, NULL if none';

CREATE CAST (numeric AS converge.maxreg)
	WITH FUNCTION converge.maxreg(numeric) AS ASSIGNMENT;
COMMENT ON CAST (numeric AS converge.maxreg) IS
	'a new register that has seen this value';

CREATE CAST (bigint AS converge.maxreg)
	WITH FUNCTION converge.maxreg(bigint) AS ASSIGNMENT;
COMMENT ON CAST (bigint AS converge.maxreg) IS
	'a new register that has seen this value';

CREATE CAST (integer AS converge.maxreg)
	WITH FUNCTION converge.maxreg(integer) AS ASSIGNMENT;
COMMENT ON CAST (integer AS converge.maxreg) IS
	'a new register that has seen this value';

CREATE CAST (timestamp with time zone AS converge.maxreg)
	WITH FUNCTION converge.maxreg(timestamp with time zone) AS ASSIGNMENT;
COMMENT ON CAST (timestamp with time zone AS converge.maxreg) IS
	'a new register that has seen this value';

-- Comparison with plain values





CREATE FUNCTION converge.maxreg_eq_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_eq_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_eq_numeric(converge.maxreg, numeric) IS
	'implementation of operator =';

CREATE FUNCTION converge.numeric_eq_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_eq_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_eq_maxreg(numeric, converge.maxreg) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.maxreg_eq_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.maxreg, numeric) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.numeric_eq_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (numeric, converge.maxreg) IS
	'equal, compared by value';

CREATE OPERATOR converge.= (
	FUNCTION = converge.maxreg_eq_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (converge.maxreg, numeric) IS
	'value equal';

CREATE OPERATOR converge.= (
	FUNCTION = converge.numeric_eq_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (numeric, converge.maxreg) IS
	'equal, compared with the value';


CREATE FUNCTION converge.maxreg_ne_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ne_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ne_numeric(converge.maxreg, numeric) IS
	'implementation of operator <>';

CREATE FUNCTION converge.numeric_ne_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_ne_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_ne_maxreg(numeric, converge.maxreg) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.maxreg_ne_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.maxreg, numeric) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.numeric_ne_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (numeric, converge.maxreg) IS
	'not equal, compared by value';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.maxreg_ne_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.maxreg, numeric) IS
	'value not equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.numeric_ne_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (numeric, converge.maxreg) IS
	'not equal, compared with the value';



CREATE FUNCTION converge.maxreg_lt_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_lt_numeric(converge.maxreg, numeric) IS
	'implementation of operator <';

CREATE FUNCTION converge.numeric_lt_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_lt_maxreg(numeric, converge.maxreg) IS
	'implementation of operator <';


CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.maxreg_lt_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.maxreg, numeric) IS
	'less, compared by value';

CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.numeric_lt_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (numeric, converge.maxreg) IS
	'less, compared by value';

CREATE OPERATOR converge.< (
	FUNCTION = converge.maxreg_lt_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (converge.maxreg, numeric) IS
	'value less';

CREATE OPERATOR converge.< (
	FUNCTION = converge.numeric_lt_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (numeric, converge.maxreg) IS
	'less, compared with the value';


CREATE FUNCTION converge.maxreg_le_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_le_numeric(converge.maxreg, numeric) IS
	'implementation of operator <=';

CREATE FUNCTION converge.numeric_le_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_le_maxreg(numeric, converge.maxreg) IS
	'implementation of operator <=';


CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.maxreg_le_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.maxreg, numeric) IS
	'less or equal, compared by value';

CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.numeric_le_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (numeric, converge.maxreg) IS
	'less or equal, compared by value';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.maxreg_le_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (converge.maxreg, numeric) IS
	'value less or equal';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.numeric_le_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (numeric, converge.maxreg) IS
	'less or equal, compared with the value';


CREATE FUNCTION converge.maxreg_gt_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_gt_numeric(converge.maxreg, numeric) IS
	'implementation of operator >';

CREATE FUNCTION converge.numeric_gt_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_gt_maxreg(numeric, converge.maxreg) IS
	'implementation of operator >';


CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.maxreg_gt_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.maxreg, numeric) IS
	'greater, compared by value';

CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.numeric_gt_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (numeric, converge.maxreg) IS
	'greater, compared by value';

CREATE OPERATOR converge.> (
	FUNCTION = converge.maxreg_gt_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (converge.maxreg, numeric) IS
	'value greater';

CREATE OPERATOR converge.> (
	FUNCTION = converge.numeric_gt_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (numeric, converge.maxreg) IS
	'greater, compared with the value';


CREATE FUNCTION converge.maxreg_ge_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ge_numeric(converge.maxreg, numeric) IS
	'implementation of operator >=';

CREATE FUNCTION converge.numeric_ge_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_ge_maxreg(numeric, converge.maxreg) IS
	'implementation of operator >=';


CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.maxreg_ge_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.maxreg, numeric) IS
	'greater or equal, compared by value';

CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.numeric_ge_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (numeric, converge.maxreg) IS
	'greater or equal, compared by value';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.maxreg_ge_numeric,
	LEFTARG = converge.maxreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (converge.maxreg, numeric) IS
	'value greater or equal';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.numeric_ge_maxreg,
	LEFTARG = numeric,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (numeric, converge.maxreg) IS
	'greater or equal, compared with the value';




CREATE FUNCTION converge.maxreg_eq_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_eq_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_eq_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator =';

CREATE FUNCTION converge.timestamptz_eq_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_eq_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_eq_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.maxreg_eq_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.maxreg, timestamp with time zone) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.timestamptz_eq_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (timestamp with time zone, converge.maxreg) IS
	'equal, compared by value';

CREATE OPERATOR converge.= (
	FUNCTION = converge.maxreg_eq_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (converge.maxreg, timestamp with time zone) IS
	'value equal';

CREATE OPERATOR converge.= (
	FUNCTION = converge.timestamptz_eq_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (timestamp with time zone, converge.maxreg) IS
	'equal, compared with the value';


CREATE FUNCTION converge.maxreg_ne_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ne_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ne_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator <>';

CREATE FUNCTION converge.timestamptz_ne_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_ne_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_ne_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.maxreg_ne_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.maxreg, timestamp with time zone) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.timestamptz_ne_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (timestamp with time zone, converge.maxreg) IS
	'not equal, compared by value';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.maxreg_ne_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.maxreg, timestamp with time zone) IS
	'value not equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.timestamptz_ne_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (timestamp with time zone, converge.maxreg) IS
	'not equal, compared with the value';



CREATE FUNCTION converge.maxreg_lt_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_lt_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator <';

CREATE FUNCTION converge.timestamptz_lt_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_lt_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator <';


CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.maxreg_lt_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.maxreg, timestamp with time zone) IS
	'less, compared by value';

CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.timestamptz_lt_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (timestamp with time zone, converge.maxreg) IS
	'less, compared by value';

CREATE OPERATOR converge.< (
	FUNCTION = converge.maxreg_lt_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (converge.maxreg, timestamp with time zone) IS
	'value less';

CREATE OPERATOR converge.< (
	FUNCTION = converge.timestamptz_lt_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (timestamp with time zone, converge.maxreg) IS
	'less, compared with the value';


CREATE FUNCTION converge.maxreg_le_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_le_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator <=';

CREATE FUNCTION converge.timestamptz_le_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_le_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator <=';


CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.maxreg_le_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.maxreg, timestamp with time zone) IS
	'less or equal, compared by value';

CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.timestamptz_le_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (timestamp with time zone, converge.maxreg) IS
	'less or equal, compared by value';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.maxreg_le_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (converge.maxreg, timestamp with time zone) IS
	'value less or equal';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.timestamptz_le_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (timestamp with time zone, converge.maxreg) IS
	'less or equal, compared with the value';


CREATE FUNCTION converge.maxreg_gt_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_gt_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator >';

CREATE FUNCTION converge.timestamptz_gt_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_gt_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator >';


CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.maxreg_gt_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.maxreg, timestamp with time zone) IS
	'greater, compared by value';

CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.timestamptz_gt_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (timestamp with time zone, converge.maxreg) IS
	'greater, compared by value';

CREATE OPERATOR converge.> (
	FUNCTION = converge.maxreg_gt_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (converge.maxreg, timestamp with time zone) IS
	'value greater';

CREATE OPERATOR converge.> (
	FUNCTION = converge.timestamptz_gt_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (timestamp with time zone, converge.maxreg) IS
	'greater, compared with the value';


CREATE FUNCTION converge.maxreg_ge_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ge_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator >=';

CREATE FUNCTION converge.timestamptz_ge_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_ge_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator >=';


CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.maxreg_ge_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.maxreg, timestamp with time zone) IS
	'greater or equal, compared by value';

CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.timestamptz_ge_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (timestamp with time zone, converge.maxreg) IS
	'greater or equal, compared by value';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.maxreg_ge_timestamptz,
	LEFTARG = converge.maxreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (converge.maxreg, timestamp with time zone) IS
	'value greater or equal';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.timestamptz_ge_maxreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (timestamp with time zone, converge.maxreg) IS
	'greater or equal, compared with the value';

-- A literal or parameter of unknown type is a text



CREATE FUNCTION converge.maxreg_lt_text(converge.maxreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_lt_text(converge.maxreg, text) IS
	'implementation of operator <';

CREATE FUNCTION converge.text_lt_maxreg(text, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_lt_maxreg(text, converge.maxreg) IS
	'implementation of operator <';


CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.maxreg_lt_text,
	LEFTARG = converge.maxreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.maxreg, text) IS
	'less: the text is read as a number or time';

CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.text_lt_maxreg,
	LEFTARG = text,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (text, converge.maxreg) IS
	'less: the text is read as a number or time';

CREATE FUNCTION converge.maxreg_le_text(converge.maxreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_le_text(converge.maxreg, text) IS
	'implementation of operator <=';

CREATE FUNCTION converge.text_le_maxreg(text, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_le_maxreg(text, converge.maxreg) IS
	'implementation of operator <=';


CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.maxreg_le_text,
	LEFTARG = converge.maxreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.maxreg, text) IS
	'less or equal: the text is read as a number or time';

CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.text_le_maxreg,
	LEFTARG = text,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (text, converge.maxreg) IS
	'less or equal: the text is read as a number or time';

CREATE FUNCTION converge.maxreg_gt_text(converge.maxreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_gt_text(converge.maxreg, text) IS
	'implementation of operator >';

CREATE FUNCTION converge.text_gt_maxreg(text, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_gt_maxreg(text, converge.maxreg) IS
	'implementation of operator >';


CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.maxreg_gt_text,
	LEFTARG = converge.maxreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.maxreg, text) IS
	'greater: the text is read as a number or time';

CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.text_gt_maxreg,
	LEFTARG = text,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (text, converge.maxreg) IS
	'greater: the text is read as a number or time';

CREATE FUNCTION converge.maxreg_ge_text(converge.maxreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ge_text(converge.maxreg, text) IS
	'implementation of operator >=';

CREATE FUNCTION converge.text_ge_maxreg(text, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_ge_maxreg(text, converge.maxreg) IS
	'implementation of operator >=';


CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.maxreg_ge_text,
	LEFTARG = converge.maxreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.maxreg, text) IS
	'greater or equal: the text is read as a number or time';

CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.text_ge_maxreg,
	LEFTARG = text,
	RIGHTARG = converge.maxreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (text, converge.maxreg) IS
	'greater or equal: the text is read as a number or time';
/*
 * Type converge.minreg: the smallest number or time seen.
 */



CREATE TYPE converge.minreg;

CREATE FUNCTION converge.minreg_in(cstring) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'minreg_in' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.minreg_out(converge.minreg) RETURNS cstring
	AS 'MODULE_PATHNAME', 'minreg_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_out(converge.minreg) IS
	'I/O';

CREATE FUNCTION converge.minreg_recv(internal) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'minreg_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.minreg_send(converge.minreg) RETURNS bytea
	AS 'MODULE_PATHNAME', 'minreg_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_send(converge.minreg) IS
	'I/O';

CREATE TYPE converge.minreg (
	INPUT = converge.minreg_in,
	OUTPUT = converge.minreg_out,
	RECEIVE = converge.minreg_recv,
	SEND = converge.minreg_send,
	STORAGE = extended
);

CREATE FUNCTION converge.minreg() RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'minreg_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg() IS
	'the empty minreg';

CREATE FUNCTION converge.merge(a converge.minreg, b converge.minreg) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'minreg_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.minreg, converge.minreg) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.minreg, new converge.minreg) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'minreg_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.minreg, converge.minreg) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.minreg) (
	SFUNC = converge.merge,
	STYPE = converge.minreg,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.minreg) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.minreg, converge.minreg) IS
	'merge';

CREATE FUNCTION converge.minreg_le(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'minreg_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_le(converge.minreg, converge.minreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.minreg_ge(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'minreg_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ge(converge.minreg, converge.minreg) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.minreg_le,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.minreg, converge.minreg) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.minreg_ge,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.minreg, converge.minreg) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.minreg_eq(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'minreg_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_eq(converge.minreg, converge.minreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.minreg_ne(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'minreg_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ne(converge.minreg, converge.minreg) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.minreg_eq,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.minreg, converge.minreg) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.minreg_ne,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.minreg, converge.minreg) IS
	'not equal';

CREATE FUNCTION converge.minreg_hash(converge.minreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'minreg_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_hash(converge.minreg) IS
	'hash';

CREATE FUNCTION converge.minreg_hash_extended(converge.minreg, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'minreg_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_hash_extended(converge.minreg, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.minreg_ops DEFAULT FOR TYPE converge.minreg USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.minreg_hash(converge.minreg),
	FUNCTION 2 converge.minreg_hash_extended(converge.minreg, bigint);
COMMENT ON OPERATOR CLASS converge.minreg_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.minreg_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.minreg_sort_lt(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_sort_lt(converge.minreg, converge.minreg) IS
	'implementation of operator *<';

CREATE FUNCTION converge.minreg_sort_le(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_sort_le(converge.minreg, converge.minreg) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.minreg_sort_gt(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_sort_gt(converge.minreg, converge.minreg) IS
	'implementation of operator *>';

CREATE FUNCTION converge.minreg_sort_ge(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_sort_ge(converge.minreg, converge.minreg) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.minreg_sort_cmp(converge.minreg, converge.minreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_sort_cmp(converge.minreg, converge.minreg) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.minreg_sort_lt,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.minreg, converge.minreg) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.minreg_sort_le,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.minreg, converge.minreg) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.minreg_sort_gt,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.minreg, converge.minreg) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.minreg_sort_ge,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.minreg, converge.minreg) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.minreg_ops DEFAULT FOR TYPE converge.minreg USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.minreg_sort_cmp(converge.minreg, converge.minreg);
COMMENT ON OPERATOR CLASS converge.minreg_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.minreg_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.minreg_value_eq(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.minreg_value_eq(converge.minreg, converge.minreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.minreg_value_ne(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_value_ne(converge.minreg, converge.minreg) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.minreg_value_eq,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.minreg, converge.minreg) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.minreg_value_ne,
	LEFTARG = converge.minreg,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.minreg, converge.minreg) IS
	'not equal';
COMMENT ON TYPE converge.minreg IS
	'smallest number or time seen, as in 42.5 or 2024-02-29T12:00:00Z';


CREATE FUNCTION converge.minreg(numeric) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'minreg_from_numeric' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.minreg(numeric) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.minreg(bigint) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'minreg_from_bigint' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.minreg(bigint) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.minreg(integer) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'minreg_from_integer' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.minreg(integer) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.minreg(timestamp with time zone) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'minreg_from_timestamptz' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.minreg(timestamp with time zone) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.set(register converge.minreg, value numeric) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'extremum_set_numeric' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.minreg, numeric) IS
	'the register after having seen this value: it keeps the smallest';

CREATE FUNCTION converge.set(register converge.minreg, value timestamp with time zone) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'extremum_set_timestamptz' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.minreg, timestamp with time zone) IS
	'the register after having seen this value: it keeps the smallest';

CREATE FUNCTION converge.minreg_to_numeric(converge.minreg) RETURNS numeric
	AS 'MODULE_PATHNAME', 'extremum_to_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_to_numeric(converge.minreg) IS
	'the smallest number seen, NULL if none';

CREATE FUNCTION converge.minreg_to_timestamptz(converge.minreg) RETURNS timestamp with time zone
	AS 'MODULE_PATHNAME', 'extremum_to_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_to_timestamptz(converge.minreg) IS
	'the smallest time seen, NULL if none';

CREATE CAST (converge.minreg AS numeric)
	WITH FUNCTION converge.minreg_to_numeric(converge.minreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.minreg AS numeric) IS
	'the smallest number seen, NULL if none';

CREATE CAST (converge.minreg AS timestamp with time zone)
	WITH FUNCTION converge.minreg_to_timestamptz(converge.minreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.minreg AS timestamp with time zone) IS
	'the smallest time seen, NULL if none';

CREATE CAST (numeric AS converge.minreg)
	WITH FUNCTION converge.minreg(numeric) AS ASSIGNMENT;
COMMENT ON CAST (numeric AS converge.minreg) IS
	'a new register that has seen this value';

CREATE CAST (bigint AS converge.minreg)
	WITH FUNCTION converge.minreg(bigint) AS ASSIGNMENT;
COMMENT ON CAST (bigint AS converge.minreg) IS
	'a new register that has seen this value';

CREATE CAST (integer AS converge.minreg)
	WITH FUNCTION converge.minreg(integer) AS ASSIGNMENT;
COMMENT ON CAST (integer AS converge.minreg) IS
	'a new register that has seen this value';

CREATE CAST (timestamp with time zone AS converge.minreg)
	WITH FUNCTION converge.minreg(timestamp with time zone) AS ASSIGNMENT;
COMMENT ON CAST (timestamp with time zone AS converge.minreg) IS
	'a new register that has seen this value';

-- Comparison with plain values





CREATE FUNCTION converge.minreg_eq_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_eq_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_eq_numeric(converge.minreg, numeric) IS
	'implementation of operator =';

CREATE FUNCTION converge.numeric_eq_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_eq_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_eq_minreg(numeric, converge.minreg) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.minreg_eq_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.minreg, numeric) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.numeric_eq_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (numeric, converge.minreg) IS
	'equal, compared by value';

CREATE OPERATOR converge.= (
	FUNCTION = converge.minreg_eq_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (converge.minreg, numeric) IS
	'value equal';

CREATE OPERATOR converge.= (
	FUNCTION = converge.numeric_eq_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (numeric, converge.minreg) IS
	'equal, compared with the value';


CREATE FUNCTION converge.minreg_ne_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ne_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ne_numeric(converge.minreg, numeric) IS
	'implementation of operator <>';

CREATE FUNCTION converge.numeric_ne_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_ne_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_ne_minreg(numeric, converge.minreg) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.minreg_ne_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.minreg, numeric) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.numeric_ne_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (numeric, converge.minreg) IS
	'not equal, compared by value';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.minreg_ne_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.minreg, numeric) IS
	'value not equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.numeric_ne_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (numeric, converge.minreg) IS
	'not equal, compared with the value';



CREATE FUNCTION converge.minreg_lt_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_lt_numeric(converge.minreg, numeric) IS
	'implementation of operator <';

CREATE FUNCTION converge.numeric_lt_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_lt_minreg(numeric, converge.minreg) IS
	'implementation of operator <';


CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.minreg_lt_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.minreg, numeric) IS
	'less, compared by value';

CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.numeric_lt_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (numeric, converge.minreg) IS
	'less, compared by value';

CREATE OPERATOR converge.< (
	FUNCTION = converge.minreg_lt_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (converge.minreg, numeric) IS
	'value less';

CREATE OPERATOR converge.< (
	FUNCTION = converge.numeric_lt_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (numeric, converge.minreg) IS
	'less, compared with the value';


CREATE FUNCTION converge.minreg_le_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_le_numeric(converge.minreg, numeric) IS
	'implementation of operator <=';

CREATE FUNCTION converge.numeric_le_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_le_minreg(numeric, converge.minreg) IS
	'implementation of operator <=';


CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.minreg_le_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.minreg, numeric) IS
	'less or equal, compared by value';

CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.numeric_le_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (numeric, converge.minreg) IS
	'less or equal, compared by value';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.minreg_le_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (converge.minreg, numeric) IS
	'value less or equal';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.numeric_le_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (numeric, converge.minreg) IS
	'less or equal, compared with the value';


CREATE FUNCTION converge.minreg_gt_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_gt_numeric(converge.minreg, numeric) IS
	'implementation of operator >';

CREATE FUNCTION converge.numeric_gt_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_gt_minreg(numeric, converge.minreg) IS
	'implementation of operator >';


CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.minreg_gt_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.minreg, numeric) IS
	'greater, compared by value';

CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.numeric_gt_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (numeric, converge.minreg) IS
	'greater, compared by value';

CREATE OPERATOR converge.> (
	FUNCTION = converge.minreg_gt_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (converge.minreg, numeric) IS
	'value greater';

CREATE OPERATOR converge.> (
	FUNCTION = converge.numeric_gt_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (numeric, converge.minreg) IS
	'greater, compared with the value';


CREATE FUNCTION converge.minreg_ge_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ge_numeric(converge.minreg, numeric) IS
	'implementation of operator >=';

CREATE FUNCTION converge.numeric_ge_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_ge_minreg(numeric, converge.minreg) IS
	'implementation of operator >=';


CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.minreg_ge_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.minreg, numeric) IS
	'greater or equal, compared by value';

CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.numeric_ge_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (numeric, converge.minreg) IS
	'greater or equal, compared by value';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.minreg_ge_numeric,
	LEFTARG = converge.minreg,
	RIGHTARG = numeric,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (converge.minreg, numeric) IS
	'value greater or equal';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.numeric_ge_minreg,
	LEFTARG = numeric,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (numeric, converge.minreg) IS
	'greater or equal, compared with the value';




CREATE FUNCTION converge.minreg_eq_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_eq_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_eq_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator =';

CREATE FUNCTION converge.timestamptz_eq_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_eq_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_eq_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.minreg_eq_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.minreg, timestamp with time zone) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.timestamptz_eq_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (timestamp with time zone, converge.minreg) IS
	'equal, compared by value';

CREATE OPERATOR converge.= (
	FUNCTION = converge.minreg_eq_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (converge.minreg, timestamp with time zone) IS
	'value equal';

CREATE OPERATOR converge.= (
	FUNCTION = converge.timestamptz_eq_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (timestamp with time zone, converge.minreg) IS
	'equal, compared with the value';


CREATE FUNCTION converge.minreg_ne_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ne_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ne_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator <>';

CREATE FUNCTION converge.timestamptz_ne_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_ne_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_ne_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.minreg_ne_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.minreg, timestamp with time zone) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.timestamptz_ne_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (timestamp with time zone, converge.minreg) IS
	'not equal, compared by value';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.minreg_ne_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.minreg, timestamp with time zone) IS
	'value not equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.timestamptz_ne_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (timestamp with time zone, converge.minreg) IS
	'not equal, compared with the value';



CREATE FUNCTION converge.minreg_lt_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_lt_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator <';

CREATE FUNCTION converge.timestamptz_lt_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_lt_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator <';


CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.minreg_lt_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.minreg, timestamp with time zone) IS
	'less, compared by value';

CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.timestamptz_lt_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (timestamp with time zone, converge.minreg) IS
	'less, compared by value';

CREATE OPERATOR converge.< (
	FUNCTION = converge.minreg_lt_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (converge.minreg, timestamp with time zone) IS
	'value less';

CREATE OPERATOR converge.< (
	FUNCTION = converge.timestamptz_lt_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.>),
	NEGATOR = OPERATOR(converge.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.< (timestamp with time zone, converge.minreg) IS
	'less, compared with the value';


CREATE FUNCTION converge.minreg_le_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_le_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator <=';

CREATE FUNCTION converge.timestamptz_le_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_le_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator <=';


CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.minreg_le_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.minreg, timestamp with time zone) IS
	'less or equal, compared by value';

CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.timestamptz_le_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (timestamp with time zone, converge.minreg) IS
	'less or equal, compared by value';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.minreg_le_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (converge.minreg, timestamp with time zone) IS
	'value less or equal';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.timestamptz_le_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.>=),
	NEGATOR = OPERATOR(converge.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.<= (timestamp with time zone, converge.minreg) IS
	'less or equal, compared with the value';


CREATE FUNCTION converge.minreg_gt_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_gt_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator >';

CREATE FUNCTION converge.timestamptz_gt_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_gt_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator >';


CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.minreg_gt_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.minreg, timestamp with time zone) IS
	'greater, compared by value';

CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.timestamptz_gt_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (timestamp with time zone, converge.minreg) IS
	'greater, compared by value';

CREATE OPERATOR converge.> (
	FUNCTION = converge.minreg_gt_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (converge.minreg, timestamp with time zone) IS
	'value greater';

CREATE OPERATOR converge.> (
	FUNCTION = converge.timestamptz_gt_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.<),
	NEGATOR = OPERATOR(converge.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.> (timestamp with time zone, converge.minreg) IS
	'greater, compared with the value';


CREATE FUNCTION converge.minreg_ge_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ge_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator >=';

CREATE FUNCTION converge.timestamptz_ge_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_ge_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator >=';


CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.minreg_ge_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.minreg, timestamp with time zone) IS
	'greater or equal, compared by value';

CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.timestamptz_ge_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (timestamp with time zone, converge.minreg) IS
	'greater or equal, compared by value';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.minreg_ge_timestamptz,
	LEFTARG = converge.minreg,
	RIGHTARG = timestamp with time zone,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (converge.minreg, timestamp with time zone) IS
	'value greater or equal';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.timestamptz_ge_minreg,
	LEFTARG = timestamp with time zone,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(converge.<=),
	NEGATOR = OPERATOR(converge.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.>= (timestamp with time zone, converge.minreg) IS
	'greater or equal, compared with the value';

-- A literal or parameter of unknown type is a text



CREATE FUNCTION converge.minreg_lt_text(converge.minreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_lt_text(converge.minreg, text) IS
	'implementation of operator <';

CREATE FUNCTION converge.text_lt_minreg(text, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_lt_minreg(text, converge.minreg) IS
	'implementation of operator <';


CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.minreg_lt_text,
	LEFTARG = converge.minreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.minreg, text) IS
	'less: the text is read as a number or time';

CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.text_lt_minreg,
	LEFTARG = text,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	NEGATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (text, converge.minreg) IS
	'less: the text is read as a number or time';

CREATE FUNCTION converge.minreg_le_text(converge.minreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_le_text(converge.minreg, text) IS
	'implementation of operator <=';

CREATE FUNCTION converge.text_le_minreg(text, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_le_minreg(text, converge.minreg) IS
	'implementation of operator <=';


CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.minreg_le_text,
	LEFTARG = converge.minreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.minreg, text) IS
	'less or equal: the text is read as a number or time';

CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.text_le_minreg,
	LEFTARG = text,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	NEGATOR = OPERATOR(pg_catalog.>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (text, converge.minreg) IS
	'less or equal: the text is read as a number or time';

CREATE FUNCTION converge.minreg_gt_text(converge.minreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_gt_text(converge.minreg, text) IS
	'implementation of operator >';

CREATE FUNCTION converge.text_gt_minreg(text, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_gt_minreg(text, converge.minreg) IS
	'implementation of operator >';


CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.minreg_gt_text,
	LEFTARG = converge.minreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.minreg, text) IS
	'greater: the text is read as a number or time';

CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.text_gt_minreg,
	LEFTARG = text,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	NEGATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (text, converge.minreg) IS
	'greater: the text is read as a number or time';

CREATE FUNCTION converge.minreg_ge_text(converge.minreg, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ge_text(converge.minreg, text) IS
	'implementation of operator >=';

CREATE FUNCTION converge.text_ge_minreg(text, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_ge_minreg(text, converge.minreg) IS
	'implementation of operator >=';


CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.minreg_ge_text,
	LEFTARG = converge.minreg,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.minreg, text) IS
	'greater or equal: the text is read as a number or time';

CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.text_ge_minreg,
	LEFTARG = text,
	RIGHTARG = converge.minreg,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	NEGATOR = OPERATOR(pg_catalog.<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (text, converge.minreg) IS
	'greater or equal: the text is read as a number or time';
/*
 * Type converge.lwwreg: a register of jsonb; the last write wins.
 */



CREATE TYPE converge.lwwreg;

CREATE FUNCTION converge.lwwreg_in(cstring) RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.lwwreg_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.lwwreg_out(converge.lwwreg) RETURNS cstring
	AS 'MODULE_PATHNAME', 'lwwreg_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_out(converge.lwwreg) IS
	'I/O';

CREATE FUNCTION converge.lwwreg_recv(internal) RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.lwwreg_send(converge.lwwreg) RETURNS bytea
	AS 'MODULE_PATHNAME', 'lwwreg_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_send(converge.lwwreg) IS
	'I/O';

CREATE TYPE converge.lwwreg (
	INPUT = converge.lwwreg_in,
	OUTPUT = converge.lwwreg_out,
	RECEIVE = converge.lwwreg_recv,
	SEND = converge.lwwreg_send,
	STORAGE = extended
);

CREATE FUNCTION converge.lwwreg() RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg() IS
	'the empty lwwreg';

CREATE FUNCTION converge.merge(a converge.lwwreg, b converge.lwwreg) RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.lwwreg, converge.lwwreg) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.lwwreg, new converge.lwwreg) RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.lwwreg, converge.lwwreg) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.lwwreg) (
	SFUNC = converge.merge,
	STYPE = converge.lwwreg,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.lwwreg) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.lwwreg, converge.lwwreg) IS
	'merge';

CREATE FUNCTION converge.lwwreg_le(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'lwwreg_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_le(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.lwwreg_ge(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'lwwreg_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_ge(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.lwwreg_le,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.lwwreg, converge.lwwreg) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.lwwreg_ge,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.lwwreg, converge.lwwreg) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.lwwreg_eq(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'lwwreg_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_eq(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.lwwreg_ne(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'lwwreg_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_ne(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.lwwreg_eq,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.lwwreg, converge.lwwreg) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.lwwreg_ne,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.lwwreg, converge.lwwreg) IS
	'not equal';

CREATE FUNCTION converge.lwwreg_hash(converge.lwwreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'lwwreg_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_hash(converge.lwwreg) IS
	'hash';

CREATE FUNCTION converge.lwwreg_hash_extended(converge.lwwreg, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'lwwreg_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_hash_extended(converge.lwwreg, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.lwwreg_ops DEFAULT FOR TYPE converge.lwwreg USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.lwwreg_hash(converge.lwwreg),
	FUNCTION 2 converge.lwwreg_hash_extended(converge.lwwreg, bigint);
COMMENT ON OPERATOR CLASS converge.lwwreg_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.lwwreg_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.lwwreg_sort_lt(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_sort_lt(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator *<';

CREATE FUNCTION converge.lwwreg_sort_le(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_sort_le(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.lwwreg_sort_gt(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_sort_gt(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator *>';

CREATE FUNCTION converge.lwwreg_sort_ge(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_sort_ge(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.lwwreg_sort_cmp(converge.lwwreg, converge.lwwreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_sort_cmp(converge.lwwreg, converge.lwwreg) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.lwwreg_sort_lt,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.lwwreg, converge.lwwreg) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.lwwreg_sort_le,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.lwwreg, converge.lwwreg) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.lwwreg_sort_gt,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.lwwreg, converge.lwwreg) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.lwwreg_sort_ge,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.lwwreg, converge.lwwreg) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.lwwreg_ops DEFAULT FOR TYPE converge.lwwreg USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.lwwreg_sort_cmp(converge.lwwreg, converge.lwwreg);
COMMENT ON OPERATOR CLASS converge.lwwreg_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.lwwreg_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.lwwreg_value_eq(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.lwwreg_value_eq(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.lwwreg_value_ne(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_value_ne(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.lwwreg_value_eq,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.lwwreg, converge.lwwreg) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.lwwreg_value_ne,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.lwwreg, converge.lwwreg) IS
	'not equal';
COMMENT ON TYPE converge.lwwreg IS
	'register of jsonb, the last write wins, as in london@770000000000001 {"a": 1}';


CREATE FUNCTION converge.lwwreg(jsonb) RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.lwwreg(jsonb) IS
	'a new register, with this value written by this node';

CREATE FUNCTION converge.set(register converge.lwwreg, value jsonb) RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_set' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.lwwreg, jsonb) IS
	'the register with this value written: it replaces what was seen here';

CREATE FUNCTION converge.value(register converge.lwwreg) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'lwwreg_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.lwwreg) IS
	'the value, NULL while none was written';

CREATE FUNCTION converge.values(register converge.lwwreg, OUT value jsonb, OUT replica text, OUT stamp bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'lwwreg_values' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.values(converge.lwwreg) IS
	'all values, with who wrote them and when (microseconds since 2000-01-01)';

CREATE FUNCTION converge.is_conflicted(register converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'lwwreg_is_conflicted' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.is_conflicted(converge.lwwreg) IS
	'false: the last write wins';

CREATE CAST (converge.lwwreg AS jsonb)
	WITH FUNCTION converge.value(converge.lwwreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.lwwreg AS jsonb) IS
	'the value, NULL while none was written';

CREATE CAST (jsonb AS converge.lwwreg)
	WITH FUNCTION converge.lwwreg(jsonb) AS ASSIGNMENT;
COMMENT ON CAST (jsonb AS converge.lwwreg) IS
	'a new register, with this value written by this node';

-- Comparison with plain values



CREATE FUNCTION converge.lwwreg_eq_jsonb(converge.lwwreg, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_eq_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_eq_jsonb(converge.lwwreg, jsonb) IS
	'implementation of operator =';

CREATE FUNCTION converge.jsonb_eq_lwwreg(jsonb, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_eq_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_eq_lwwreg(jsonb, converge.lwwreg) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.lwwreg_eq_jsonb,
	LEFTARG = converge.lwwreg,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.lwwreg, jsonb) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.jsonb_eq_lwwreg,
	LEFTARG = jsonb,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (jsonb, converge.lwwreg) IS
	'equal, compared by value';

CREATE FUNCTION converge.lwwreg_ne_jsonb(converge.lwwreg, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_ne_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_ne_jsonb(converge.lwwreg, jsonb) IS
	'implementation of operator <>';

CREATE FUNCTION converge.jsonb_ne_lwwreg(jsonb, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_ne_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_ne_lwwreg(jsonb, converge.lwwreg) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.lwwreg_ne_jsonb,
	LEFTARG = converge.lwwreg,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.lwwreg, jsonb) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.jsonb_ne_lwwreg,
	LEFTARG = jsonb,
	RIGHTARG = converge.lwwreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (jsonb, converge.lwwreg) IS
	'not equal, compared by value';
/*
 * Type converge.mvreg: a register of jsonb that keeps concurrent values.
 */



CREATE TYPE converge.mvreg;

CREATE FUNCTION converge.mvreg_in(cstring) RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.mvreg_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.mvreg_out(converge.mvreg) RETURNS cstring
	AS 'MODULE_PATHNAME', 'mvreg_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_out(converge.mvreg) IS
	'I/O';

CREATE FUNCTION converge.mvreg_recv(internal) RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.mvreg_send(converge.mvreg) RETURNS bytea
	AS 'MODULE_PATHNAME', 'mvreg_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_send(converge.mvreg) IS
	'I/O';

CREATE TYPE converge.mvreg (
	INPUT = converge.mvreg_in,
	OUTPUT = converge.mvreg_out,
	RECEIVE = converge.mvreg_recv,
	SEND = converge.mvreg_send,
	STORAGE = extended
);

CREATE FUNCTION converge.mvreg() RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg() IS
	'the empty mvreg';

CREATE FUNCTION converge.merge(a converge.mvreg, b converge.mvreg) RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.mvreg, converge.mvreg) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.mvreg, new converge.mvreg) RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.mvreg, converge.mvreg) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.mvreg) (
	SFUNC = converge.merge,
	STYPE = converge.mvreg,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.mvreg) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.mvreg, converge.mvreg) IS
	'merge';

CREATE FUNCTION converge.mvreg_le(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'mvreg_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_le(converge.mvreg, converge.mvreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.mvreg_ge(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'mvreg_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_ge(converge.mvreg, converge.mvreg) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.mvreg_le,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.mvreg, converge.mvreg) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.mvreg_ge,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.mvreg, converge.mvreg) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.mvreg_eq(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'mvreg_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_eq(converge.mvreg, converge.mvreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.mvreg_ne(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'mvreg_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_ne(converge.mvreg, converge.mvreg) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.mvreg_eq,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.mvreg, converge.mvreg) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.mvreg_ne,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.mvreg, converge.mvreg) IS
	'not equal';

CREATE FUNCTION converge.mvreg_hash(converge.mvreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'mvreg_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_hash(converge.mvreg) IS
	'hash';

CREATE FUNCTION converge.mvreg_hash_extended(converge.mvreg, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'mvreg_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_hash_extended(converge.mvreg, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.mvreg_ops DEFAULT FOR TYPE converge.mvreg USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.mvreg_hash(converge.mvreg),
	FUNCTION 2 converge.mvreg_hash_extended(converge.mvreg, bigint);
COMMENT ON OPERATOR CLASS converge.mvreg_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.mvreg_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.mvreg_sort_lt(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_sort_lt(converge.mvreg, converge.mvreg) IS
	'implementation of operator *<';

CREATE FUNCTION converge.mvreg_sort_le(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_sort_le(converge.mvreg, converge.mvreg) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.mvreg_sort_gt(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_sort_gt(converge.mvreg, converge.mvreg) IS
	'implementation of operator *>';

CREATE FUNCTION converge.mvreg_sort_ge(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_sort_ge(converge.mvreg, converge.mvreg) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.mvreg_sort_cmp(converge.mvreg, converge.mvreg) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_sort_cmp(converge.mvreg, converge.mvreg) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.mvreg_sort_lt,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.mvreg, converge.mvreg) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.mvreg_sort_le,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.mvreg, converge.mvreg) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.mvreg_sort_gt,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.mvreg, converge.mvreg) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.mvreg_sort_ge,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.mvreg, converge.mvreg) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.mvreg_ops DEFAULT FOR TYPE converge.mvreg USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.mvreg_sort_cmp(converge.mvreg, converge.mvreg);
COMMENT ON OPERATOR CLASS converge.mvreg_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.mvreg_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.mvreg_value_eq(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.mvreg_value_eq(converge.mvreg, converge.mvreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.mvreg_value_ne(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_value_ne(converge.mvreg, converge.mvreg) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.mvreg_value_eq,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.mvreg, converge.mvreg) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.mvreg_value_ne,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.mvreg, converge.mvreg) IS
	'not equal';
COMMENT ON TYPE converge.mvreg IS
	'register of jsonb that keeps concurrent values, as in [london@770000000000001 {"a": 1}]';


CREATE FUNCTION converge.mvreg(jsonb) RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.mvreg(jsonb) IS
	'a new register, with this value written by this node';

CREATE FUNCTION converge.set(register converge.mvreg, value jsonb) RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_set' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.mvreg, jsonb) IS
	'the register with this value written: it replaces what was seen here';

CREATE FUNCTION converge.value(register converge.mvreg) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'mvreg_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.mvreg) IS
	'the latest of the values, NULL while none was written';

CREATE FUNCTION converge.values(register converge.mvreg, OUT value jsonb, OUT replica text, OUT stamp bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'mvreg_values' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.values(converge.mvreg) IS
	'all values, with who wrote them and when (microseconds since 2000-01-01)';

CREATE FUNCTION converge.is_conflicted(register converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'mvreg_is_conflicted' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.is_conflicted(converge.mvreg) IS
	'is there more than one value?';

CREATE CAST (converge.mvreg AS jsonb)
	WITH FUNCTION converge.value(converge.mvreg) AS ASSIGNMENT;
COMMENT ON CAST (converge.mvreg AS jsonb) IS
	'the latest of the values, NULL while none was written';

CREATE CAST (jsonb AS converge.mvreg)
	WITH FUNCTION converge.mvreg(jsonb) AS ASSIGNMENT;
COMMENT ON CAST (jsonb AS converge.mvreg) IS
	'a new register, with this value written by this node';

-- Comparison with plain values



CREATE FUNCTION converge.mvreg_eq_jsonb(converge.mvreg, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_eq_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_eq_jsonb(converge.mvreg, jsonb) IS
	'implementation of operator =';

CREATE FUNCTION converge.jsonb_eq_mvreg(jsonb, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_eq_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_eq_mvreg(jsonb, converge.mvreg) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.mvreg_eq_jsonb,
	LEFTARG = converge.mvreg,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.mvreg, jsonb) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.jsonb_eq_mvreg,
	LEFTARG = jsonb,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (jsonb, converge.mvreg) IS
	'equal, compared by value';

CREATE FUNCTION converge.mvreg_ne_jsonb(converge.mvreg, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_ne_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_ne_jsonb(converge.mvreg, jsonb) IS
	'implementation of operator <>';

CREATE FUNCTION converge.jsonb_ne_mvreg(jsonb, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_ne_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_ne_mvreg(jsonb, converge.mvreg) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.mvreg_ne_jsonb,
	LEFTARG = converge.mvreg,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.mvreg, jsonb) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.jsonb_ne_mvreg,
	LEFTARG = jsonb,
	RIGHTARG = converge.mvreg,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (jsonb, converge.mvreg) IS
	'not equal, compared by value';
/*
 * Type converge.ewflag: a flag; enable wins over a concurrent disable.
 */



CREATE TYPE converge.ewflag;

CREATE FUNCTION converge.ewflag_in(cstring) RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'ewflag_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.ewflag_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.ewflag_out(converge.ewflag) RETURNS cstring
	AS 'MODULE_PATHNAME', 'ewflag_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_out(converge.ewflag) IS
	'I/O';

CREATE FUNCTION converge.ewflag_recv(internal) RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'ewflag_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.ewflag_send(converge.ewflag) RETURNS bytea
	AS 'MODULE_PATHNAME', 'ewflag_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_send(converge.ewflag) IS
	'I/O';

CREATE TYPE converge.ewflag (
	INPUT = converge.ewflag_in,
	OUTPUT = converge.ewflag_out,
	RECEIVE = converge.ewflag_recv,
	SEND = converge.ewflag_send,
	STORAGE = extended
);

CREATE FUNCTION converge.ewflag() RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'ewflag_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag() IS
	'the empty ewflag';

CREATE FUNCTION converge.merge(a converge.ewflag, b converge.ewflag) RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'ewflag_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.ewflag, converge.ewflag) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.ewflag, new converge.ewflag) RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'ewflag_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.ewflag, converge.ewflag) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.ewflag) (
	SFUNC = converge.merge,
	STYPE = converge.ewflag,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.ewflag) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.ewflag, converge.ewflag) IS
	'merge';

CREATE FUNCTION converge.ewflag_le(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ewflag_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_le(converge.ewflag, converge.ewflag) IS
	'implementation of operator <=';

CREATE FUNCTION converge.ewflag_ge(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ewflag_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_ge(converge.ewflag, converge.ewflag) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.ewflag_le,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.ewflag, converge.ewflag) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.ewflag_ge,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.ewflag, converge.ewflag) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.ewflag_eq(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ewflag_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_eq(converge.ewflag, converge.ewflag) IS
	'implementation of operator =';

CREATE FUNCTION converge.ewflag_ne(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ewflag_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_ne(converge.ewflag, converge.ewflag) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.ewflag_eq,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.ewflag, converge.ewflag) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.ewflag_ne,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.ewflag, converge.ewflag) IS
	'not equal';

CREATE FUNCTION converge.ewflag_hash(converge.ewflag) RETURNS integer
	AS 'MODULE_PATHNAME', 'ewflag_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_hash(converge.ewflag) IS
	'hash';

CREATE FUNCTION converge.ewflag_hash_extended(converge.ewflag, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'ewflag_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_hash_extended(converge.ewflag, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.ewflag_ops DEFAULT FOR TYPE converge.ewflag USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.ewflag_hash(converge.ewflag),
	FUNCTION 2 converge.ewflag_hash_extended(converge.ewflag, bigint);
COMMENT ON OPERATOR CLASS converge.ewflag_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.ewflag_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.ewflag_sort_lt(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_sort_lt(converge.ewflag, converge.ewflag) IS
	'implementation of operator *<';

CREATE FUNCTION converge.ewflag_sort_le(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_sort_le(converge.ewflag, converge.ewflag) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.ewflag_sort_gt(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_sort_gt(converge.ewflag, converge.ewflag) IS
	'implementation of operator *>';

CREATE FUNCTION converge.ewflag_sort_ge(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_sort_ge(converge.ewflag, converge.ewflag) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.ewflag_sort_cmp(converge.ewflag, converge.ewflag) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_sort_cmp(converge.ewflag, converge.ewflag) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.ewflag_sort_lt,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.ewflag, converge.ewflag) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.ewflag_sort_le,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.ewflag, converge.ewflag) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.ewflag_sort_gt,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.ewflag, converge.ewflag) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.ewflag_sort_ge,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.ewflag, converge.ewflag) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.ewflag_ops DEFAULT FOR TYPE converge.ewflag USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.ewflag_sort_cmp(converge.ewflag, converge.ewflag);
COMMENT ON OPERATOR CLASS converge.ewflag_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.ewflag_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.ewflag_value_eq(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.ewflag_value_eq(converge.ewflag, converge.ewflag) IS
	'implementation of operator =';

CREATE FUNCTION converge.ewflag_value_ne(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_value_ne(converge.ewflag, converge.ewflag) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.ewflag_value_eq,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.ewflag, converge.ewflag) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.ewflag_value_ne,
	LEFTARG = converge.ewflag,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.ewflag, converge.ewflag) IS
	'not equal';
COMMENT ON TYPE converge.ewflag IS
	'flag, enable wins, as in true [london@770000000000001]';


CREATE FUNCTION converge.ewflag(boolean) RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'ewflag_from_boolean' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.ewflag(boolean) IS
	'a new flag, enabled or disabled by this node';

CREATE FUNCTION converge.enable(flag converge.ewflag) RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'flag_enable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.enable(converge.ewflag) IS
	'the flag enabled';

CREATE FUNCTION converge.disable(flag converge.ewflag) RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'flag_disable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.disable(converge.ewflag) IS
	'the flag disabled';

CREATE FUNCTION converge.value(flag converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.ewflag) IS
	'is the flag enabled?';

CREATE CAST (converge.ewflag AS boolean)
	WITH FUNCTION converge.value(converge.ewflag) AS ASSIGNMENT;
COMMENT ON CAST (converge.ewflag AS boolean) IS
	'is the flag enabled?';

CREATE CAST (boolean AS converge.ewflag)
	WITH FUNCTION converge.ewflag(boolean) AS ASSIGNMENT;
COMMENT ON CAST (boolean AS converge.ewflag) IS
	'a new flag, enabled or disabled by this node';

-- Comparison with plain values




CREATE FUNCTION converge.ewflag_eq_boolean(converge.ewflag, boolean) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_eq_boolean' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_eq_boolean(converge.ewflag, boolean) IS
	'implementation of operator =';

CREATE FUNCTION converge.boolean_eq_ewflag(boolean, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'boolean_eq_flag' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.boolean_eq_ewflag(boolean, converge.ewflag) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.ewflag_eq_boolean,
	LEFTARG = converge.ewflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.ewflag, boolean) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.boolean_eq_ewflag,
	LEFTARG = boolean,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (boolean, converge.ewflag) IS
	'equal, compared by value';

CREATE OPERATOR converge.= (
	FUNCTION = converge.ewflag_eq_boolean,
	LEFTARG = converge.ewflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (converge.ewflag, boolean) IS
	'value equal';

CREATE OPERATOR converge.= (
	FUNCTION = converge.boolean_eq_ewflag,
	LEFTARG = boolean,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (boolean, converge.ewflag) IS
	'equal, compared with the value';


CREATE FUNCTION converge.ewflag_ne_boolean(converge.ewflag, boolean) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_ne_boolean' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_ne_boolean(converge.ewflag, boolean) IS
	'implementation of operator <>';

CREATE FUNCTION converge.boolean_ne_ewflag(boolean, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'boolean_ne_flag' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.boolean_ne_ewflag(boolean, converge.ewflag) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.ewflag_ne_boolean,
	LEFTARG = converge.ewflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.ewflag, boolean) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.boolean_ne_ewflag,
	LEFTARG = boolean,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (boolean, converge.ewflag) IS
	'not equal, compared by value';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.ewflag_ne_boolean,
	LEFTARG = converge.ewflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.ewflag, boolean) IS
	'value not equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.boolean_ne_ewflag,
	LEFTARG = boolean,
	RIGHTARG = converge.ewflag,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (boolean, converge.ewflag) IS
	'not equal, compared with the value';
/*
 * Type converge.dwflag: a flag; disable wins over a concurrent enable.
 */



CREATE TYPE converge.dwflag;

CREATE FUNCTION converge.dwflag_in(cstring) RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'dwflag_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.dwflag_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.dwflag_out(converge.dwflag) RETURNS cstring
	AS 'MODULE_PATHNAME', 'dwflag_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_out(converge.dwflag) IS
	'I/O';

CREATE FUNCTION converge.dwflag_recv(internal) RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'dwflag_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.dwflag_send(converge.dwflag) RETURNS bytea
	AS 'MODULE_PATHNAME', 'dwflag_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_send(converge.dwflag) IS
	'I/O';

CREATE TYPE converge.dwflag (
	INPUT = converge.dwflag_in,
	OUTPUT = converge.dwflag_out,
	RECEIVE = converge.dwflag_recv,
	SEND = converge.dwflag_send,
	STORAGE = extended
);

CREATE FUNCTION converge.dwflag() RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'dwflag_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag() IS
	'the empty dwflag';

CREATE FUNCTION converge.merge(a converge.dwflag, b converge.dwflag) RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'dwflag_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.dwflag, converge.dwflag) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.dwflag, new converge.dwflag) RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'dwflag_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.dwflag, converge.dwflag) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.dwflag) (
	SFUNC = converge.merge,
	STYPE = converge.dwflag,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.dwflag) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.dwflag, converge.dwflag) IS
	'merge';

CREATE FUNCTION converge.dwflag_le(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'dwflag_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_le(converge.dwflag, converge.dwflag) IS
	'implementation of operator <=';

CREATE FUNCTION converge.dwflag_ge(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'dwflag_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_ge(converge.dwflag, converge.dwflag) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.dwflag_le,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.dwflag, converge.dwflag) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.dwflag_ge,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.dwflag, converge.dwflag) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.dwflag_eq(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'dwflag_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_eq(converge.dwflag, converge.dwflag) IS
	'implementation of operator =';

CREATE FUNCTION converge.dwflag_ne(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'dwflag_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_ne(converge.dwflag, converge.dwflag) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.dwflag_eq,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.dwflag, converge.dwflag) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.dwflag_ne,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.dwflag, converge.dwflag) IS
	'not equal';

CREATE FUNCTION converge.dwflag_hash(converge.dwflag) RETURNS integer
	AS 'MODULE_PATHNAME', 'dwflag_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_hash(converge.dwflag) IS
	'hash';

CREATE FUNCTION converge.dwflag_hash_extended(converge.dwflag, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'dwflag_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_hash_extended(converge.dwflag, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.dwflag_ops DEFAULT FOR TYPE converge.dwflag USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.dwflag_hash(converge.dwflag),
	FUNCTION 2 converge.dwflag_hash_extended(converge.dwflag, bigint);
COMMENT ON OPERATOR CLASS converge.dwflag_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.dwflag_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.dwflag_sort_lt(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_sort_lt(converge.dwflag, converge.dwflag) IS
	'implementation of operator *<';

CREATE FUNCTION converge.dwflag_sort_le(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_sort_le(converge.dwflag, converge.dwflag) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.dwflag_sort_gt(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_sort_gt(converge.dwflag, converge.dwflag) IS
	'implementation of operator *>';

CREATE FUNCTION converge.dwflag_sort_ge(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_sort_ge(converge.dwflag, converge.dwflag) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.dwflag_sort_cmp(converge.dwflag, converge.dwflag) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_sort_cmp(converge.dwflag, converge.dwflag) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.dwflag_sort_lt,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.dwflag, converge.dwflag) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.dwflag_sort_le,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.dwflag, converge.dwflag) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.dwflag_sort_gt,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.dwflag, converge.dwflag) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.dwflag_sort_ge,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.dwflag, converge.dwflag) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.dwflag_ops DEFAULT FOR TYPE converge.dwflag USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.dwflag_sort_cmp(converge.dwflag, converge.dwflag);
COMMENT ON OPERATOR CLASS converge.dwflag_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.dwflag_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.dwflag_value_eq(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.dwflag_value_eq(converge.dwflag, converge.dwflag) IS
	'implementation of operator =';

CREATE FUNCTION converge.dwflag_value_ne(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_value_ne(converge.dwflag, converge.dwflag) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.dwflag_value_eq,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.dwflag, converge.dwflag) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.dwflag_value_ne,
	LEFTARG = converge.dwflag,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.dwflag, converge.dwflag) IS
	'not equal';
COMMENT ON TYPE converge.dwflag IS
	'flag, disable wins, as in true [london@770000000000001]';


CREATE FUNCTION converge.dwflag(boolean) RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'dwflag_from_boolean' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.dwflag(boolean) IS
	'a new flag, enabled or disabled by this node';

CREATE FUNCTION converge.enable(flag converge.dwflag) RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'flag_enable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.enable(converge.dwflag) IS
	'the flag enabled';

CREATE FUNCTION converge.disable(flag converge.dwflag) RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'flag_disable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.disable(converge.dwflag) IS
	'the flag disabled';

CREATE FUNCTION converge.value(flag converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.dwflag) IS
	'is the flag enabled?';

CREATE CAST (converge.dwflag AS boolean)
	WITH FUNCTION converge.value(converge.dwflag) AS ASSIGNMENT;
COMMENT ON CAST (converge.dwflag AS boolean) IS
	'is the flag enabled?';

CREATE CAST (boolean AS converge.dwflag)
	WITH FUNCTION converge.dwflag(boolean) AS ASSIGNMENT;
COMMENT ON CAST (boolean AS converge.dwflag) IS
	'a new flag, enabled or disabled by this node';

-- Comparison with plain values




CREATE FUNCTION converge.dwflag_eq_boolean(converge.dwflag, boolean) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_eq_boolean' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_eq_boolean(converge.dwflag, boolean) IS
	'implementation of operator =';

CREATE FUNCTION converge.boolean_eq_dwflag(boolean, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'boolean_eq_flag' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.boolean_eq_dwflag(boolean, converge.dwflag) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.dwflag_eq_boolean,
	LEFTARG = converge.dwflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.dwflag, boolean) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.boolean_eq_dwflag,
	LEFTARG = boolean,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (boolean, converge.dwflag) IS
	'equal, compared by value';

CREATE OPERATOR converge.= (
	FUNCTION = converge.dwflag_eq_boolean,
	LEFTARG = converge.dwflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (converge.dwflag, boolean) IS
	'value equal';

CREATE OPERATOR converge.= (
	FUNCTION = converge.boolean_eq_dwflag,
	LEFTARG = boolean,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR converge.= (boolean, converge.dwflag) IS
	'equal, compared with the value';


CREATE FUNCTION converge.dwflag_ne_boolean(converge.dwflag, boolean) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_ne_boolean' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_ne_boolean(converge.dwflag, boolean) IS
	'implementation of operator <>';

CREATE FUNCTION converge.boolean_ne_dwflag(boolean, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'boolean_ne_flag' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.boolean_ne_dwflag(boolean, converge.dwflag) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.dwflag_ne_boolean,
	LEFTARG = converge.dwflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.dwflag, boolean) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.boolean_ne_dwflag,
	LEFTARG = boolean,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (boolean, converge.dwflag) IS
	'not equal, compared by value';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.dwflag_ne_boolean,
	LEFTARG = converge.dwflag,
	RIGHTARG = boolean,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.dwflag, boolean) IS
	'value not equal';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.boolean_ne_dwflag,
	LEFTARG = boolean,
	RIGHTARG = converge.dwflag,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (boolean, converge.dwflag) IS
	'not equal, compared with the value';
/*
 * Type converge.gset: a set of text that only grows.
 */



CREATE TYPE converge.gset;

CREATE FUNCTION converge.gset_in(cstring) RETURNS converge.gset
	AS 'MODULE_PATHNAME', 'gset_in' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.gset_out(converge.gset) RETURNS cstring
	AS 'MODULE_PATHNAME', 'gset_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_out(converge.gset) IS
	'I/O';

CREATE FUNCTION converge.gset_recv(internal) RETURNS converge.gset
	AS 'MODULE_PATHNAME', 'gset_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.gset_send(converge.gset) RETURNS bytea
	AS 'MODULE_PATHNAME', 'gset_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_send(converge.gset) IS
	'I/O';

CREATE TYPE converge.gset (
	INPUT = converge.gset_in,
	OUTPUT = converge.gset_out,
	RECEIVE = converge.gset_recv,
	SEND = converge.gset_send,
	STORAGE = extended
);

CREATE FUNCTION converge.gset() RETURNS converge.gset
	AS 'MODULE_PATHNAME', 'gset_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset() IS
	'the empty gset';

CREATE FUNCTION converge.merge(a converge.gset, b converge.gset) RETURNS converge.gset
	AS 'MODULE_PATHNAME', 'gset_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.gset, converge.gset) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.gset, new converge.gset) RETURNS converge.gset
	AS 'MODULE_PATHNAME', 'gset_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.gset, converge.gset) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.gset) (
	SFUNC = converge.merge,
	STYPE = converge.gset,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.gset) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.gset, converge.gset) IS
	'merge';

CREATE FUNCTION converge.gset_le(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gset_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_le(converge.gset, converge.gset) IS
	'implementation of operator <=';

CREATE FUNCTION converge.gset_ge(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gset_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_ge(converge.gset, converge.gset) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.gset_le,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.gset, converge.gset) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.gset_ge,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.gset, converge.gset) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.gset_eq(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gset_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_eq(converge.gset, converge.gset) IS
	'implementation of operator =';

CREATE FUNCTION converge.gset_ne(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gset_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_ne(converge.gset, converge.gset) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.gset_eq,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.gset, converge.gset) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.gset_ne,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.gset, converge.gset) IS
	'not equal';

CREATE FUNCTION converge.gset_hash(converge.gset) RETURNS integer
	AS 'MODULE_PATHNAME', 'gset_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_hash(converge.gset) IS
	'hash';

CREATE FUNCTION converge.gset_hash_extended(converge.gset, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'gset_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_hash_extended(converge.gset, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.gset_ops DEFAULT FOR TYPE converge.gset USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.gset_hash(converge.gset),
	FUNCTION 2 converge.gset_hash_extended(converge.gset, bigint);
COMMENT ON OPERATOR CLASS converge.gset_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.gset_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.gset_sort_lt(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_sort_lt(converge.gset, converge.gset) IS
	'implementation of operator *<';

CREATE FUNCTION converge.gset_sort_le(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_sort_le(converge.gset, converge.gset) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.gset_sort_gt(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_sort_gt(converge.gset, converge.gset) IS
	'implementation of operator *>';

CREATE FUNCTION converge.gset_sort_ge(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_sort_ge(converge.gset, converge.gset) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.gset_sort_cmp(converge.gset, converge.gset) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_sort_cmp(converge.gset, converge.gset) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.gset_sort_lt,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.gset, converge.gset) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.gset_sort_le,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.gset, converge.gset) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.gset_sort_gt,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.gset, converge.gset) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.gset_sort_ge,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.gset, converge.gset) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.gset_ops DEFAULT FOR TYPE converge.gset USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.gset_sort_cmp(converge.gset, converge.gset);
COMMENT ON OPERATOR CLASS converge.gset_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.gset_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.gset_value_eq(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.gset_value_eq(converge.gset, converge.gset) IS
	'implementation of operator =';

CREATE FUNCTION converge.gset_value_ne(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_value_ne(converge.gset, converge.gset) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.gset_value_eq,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.gset, converge.gset) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.gset_value_ne,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.gset, converge.gset) IS
	'not equal';
COMMENT ON TYPE converge.gset IS
	'set of text that only grows, as in {apple, pear}';


CREATE FUNCTION converge.gset_add(converge.gset, text) RETURNS converge.gset
	AS 'MODULE_PATHNAME', 'set_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.gset_add(converge.gset, text) IS
	'implementation of operator +';

CREATE FUNCTION converge.gset_add(converge.gset, text[]) RETURNS converge.gset
	AS 'MODULE_PATHNAME', 'set_add_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.gset_add(converge.gset, text[]) IS
	'implementation of operator +';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.gset_add,
	LEFTARG = converge.gset,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.+ (converge.gset, text) IS
	'the set with this element';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.gset_add,
	LEFTARG = converge.gset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.+ (converge.gset, text[]) IS
	'the set with these elements';

CREATE FUNCTION converge.value(set converge.gset) RETURNS text[]
	AS 'MODULE_PATHNAME', 'set_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.gset) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.elements(set converge.gset) RETURNS SETOF text
	AS 'MODULE_PATHNAME', 'set_elements' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.elements(converge.gset) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.cardinality(set converge.gset) RETURNS integer
	AS 'MODULE_PATHNAME', 'set_cardinality' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cardinality(converge.gset) IS
	'number of elements';

CREATE CAST (converge.gset AS text[])
	WITH FUNCTION converge.value(converge.gset) AS ASSIGNMENT;
COMMENT ON CAST (converge.gset AS text[]) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.gset_has(converge.gset, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_has' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_has(converge.gset, text) IS
	'implementation of operator ?';

CREATE OPERATOR converge.? (
	FUNCTION = converge.gset_has,
	LEFTARG = converge.gset,
	RIGHTARG = text,
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.? (converge.gset, text) IS
	'does the set have this element?';

CREATE FUNCTION converge.gset_contains(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contains' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_contains(converge.gset, converge.gset) IS
	'implementation of operator @>';

CREATE FUNCTION converge.gset_contains(converge.gset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contains_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_contains(converge.gset, text[]) IS
	'implementation of operator @>';

CREATE FUNCTION converge.gset_contains(text[], converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_contains_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_contains(text[], converge.gset) IS
	'implementation of operator @>';

CREATE FUNCTION converge.gset_contained(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contained' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_contained(converge.gset, converge.gset) IS
	'implementation of operator <@';

CREATE FUNCTION converge.gset_contained(converge.gset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contained_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_contained(converge.gset, text[]) IS
	'implementation of operator <@';

CREATE FUNCTION converge.gset_contained(text[], converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_contained_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_contained(text[], converge.gset) IS
	'implementation of operator <@';

CREATE FUNCTION converge.gset_overlaps(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_overlaps' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_overlaps(converge.gset, converge.gset) IS
	'implementation of operator &&';

CREATE FUNCTION converge.gset_overlaps(converge.gset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_overlaps_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_overlaps(converge.gset, text[]) IS
	'implementation of operator &&';

CREATE FUNCTION converge.gset_overlaps(text[], converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_overlaps_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_overlaps(text[], converge.gset) IS
	'implementation of operator &&';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.gset_contains,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.gset, converge.gset) IS
	'has all elements of';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.gset_contains,
	LEFTARG = converge.gset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.gset, text[]) IS
	'has all elements of';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.gset_contains,
	LEFTARG = text[],
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (text[], converge.gset) IS
	'has all elements of';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.gset_contained,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.gset, converge.gset) IS
	'has no other elements than';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.gset_contained,
	LEFTARG = converge.gset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.gset, text[]) IS
	'has no other elements than';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.gset_contained,
	LEFTARG = text[],
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (text[], converge.gset) IS
	'has no other elements than';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.gset_overlaps,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.gset, converge.gset) IS
	'has an element in common with';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.gset_overlaps,
	LEFTARG = converge.gset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.gset, text[]) IS
	'has an element in common with';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.gset_overlaps,
	LEFTARG = text[],
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (text[], converge.gset) IS
	'has an element in common with';

CREATE FUNCTION converge.gset_gin_extract_value(converge.gset, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_gin_extract_value(converge.gset, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.gset_gin_extract_query(converge.gset, internal, int2, internal, internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_gin_extract_query(converge.gset, internal, int2, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.gset_gin_consistent(internal, int2, converge.gset, int4, internal, internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_gin_consistent(internal, int2, converge.gset, int4, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.gset_gin_triconsistent(internal, int2, converge.gset, int4, internal, internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'set_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_gin_triconsistent(internal, int2, converge.gset, int4, internal, internal, internal) IS
	'support of GIN indexes';

CREATE OPERATOR CLASS converge.gset_gin_ops DEFAULT FOR TYPE converge.gset USING gin AS
	OPERATOR 1 converge.@> (converge.gset, converge.gset),
	OPERATOR 2 converge.@> (converge.gset, text[]),
	OPERATOR 3 converge.&& (converge.gset, converge.gset),
	OPERATOR 4 converge.&& (converge.gset, text[]),
	OPERATOR 5 converge.? (converge.gset, text),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.gset_gin_extract_value(converge.gset, internal),
	FUNCTION 3 converge.gset_gin_extract_query(converge.gset, internal, int2, internal, internal, internal, internal),
	FUNCTION 4 converge.gset_gin_consistent(internal, int2, converge.gset, int4, internal, internal, internal, internal),
	FUNCTION 6 converge.gset_gin_triconsistent(internal, int2, converge.gset, int4, internal, internal, internal),
	STORAGE bytea;
COMMENT ON OPERATOR CLASS converge.gset_gin_ops USING gin IS
	'elements of sets, for the operators ?, @> and &&';
COMMENT ON OPERATOR FAMILY converge.gset_gin_ops USING gin IS
	'elements of sets, for the operators ?, @> and &&';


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

-- Updates

CREATE FUNCTION converge.gset(text[]) RETURNS converge.gset
	AS 'MODULE_PATHNAME', 'gset_from_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.gset(text[]) IS
	'a new set with these elements';

-- Reads

CREATE CAST (text[] AS converge.gset)
	WITH FUNCTION converge.gset(text[]) AS ASSIGNMENT;
COMMENT ON CAST (text[] AS converge.gset) IS
	'a new set with these elements';
/*
 * Type converge.twopset: a two-phase set of text: what was removed never comes back.
 */



CREATE TYPE converge.twopset;

CREATE FUNCTION converge.twopset_in(cstring) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'twopset_in' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.twopset_out(converge.twopset) RETURNS cstring
	AS 'MODULE_PATHNAME', 'twopset_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_out(converge.twopset) IS
	'I/O';

CREATE FUNCTION converge.twopset_recv(internal) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'twopset_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.twopset_send(converge.twopset) RETURNS bytea
	AS 'MODULE_PATHNAME', 'twopset_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_send(converge.twopset) IS
	'I/O';

CREATE TYPE converge.twopset (
	INPUT = converge.twopset_in,
	OUTPUT = converge.twopset_out,
	RECEIVE = converge.twopset_recv,
	SEND = converge.twopset_send,
	STORAGE = extended
);

CREATE FUNCTION converge.twopset() RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'twopset_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset() IS
	'the empty twopset';

CREATE FUNCTION converge.merge(a converge.twopset, b converge.twopset) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'twopset_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.twopset, converge.twopset) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.twopset, new converge.twopset) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'twopset_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.twopset, converge.twopset) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.twopset) (
	SFUNC = converge.merge,
	STYPE = converge.twopset,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.twopset) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.twopset, converge.twopset) IS
	'merge';

CREATE FUNCTION converge.twopset_le(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'twopset_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_le(converge.twopset, converge.twopset) IS
	'implementation of operator <=';

CREATE FUNCTION converge.twopset_ge(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'twopset_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_ge(converge.twopset, converge.twopset) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.twopset_le,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.twopset, converge.twopset) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.twopset_ge,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.twopset, converge.twopset) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.twopset_eq(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'twopset_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_eq(converge.twopset, converge.twopset) IS
	'implementation of operator =';

CREATE FUNCTION converge.twopset_ne(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'twopset_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_ne(converge.twopset, converge.twopset) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.twopset_eq,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.twopset, converge.twopset) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.twopset_ne,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.twopset, converge.twopset) IS
	'not equal';

CREATE FUNCTION converge.twopset_hash(converge.twopset) RETURNS integer
	AS 'MODULE_PATHNAME', 'twopset_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_hash(converge.twopset) IS
	'hash';

CREATE FUNCTION converge.twopset_hash_extended(converge.twopset, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'twopset_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_hash_extended(converge.twopset, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.twopset_ops DEFAULT FOR TYPE converge.twopset USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.twopset_hash(converge.twopset),
	FUNCTION 2 converge.twopset_hash_extended(converge.twopset, bigint);
COMMENT ON OPERATOR CLASS converge.twopset_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.twopset_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.twopset_sort_lt(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_sort_lt(converge.twopset, converge.twopset) IS
	'implementation of operator *<';

CREATE FUNCTION converge.twopset_sort_le(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_sort_le(converge.twopset, converge.twopset) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.twopset_sort_gt(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_sort_gt(converge.twopset, converge.twopset) IS
	'implementation of operator *>';

CREATE FUNCTION converge.twopset_sort_ge(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_sort_ge(converge.twopset, converge.twopset) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.twopset_sort_cmp(converge.twopset, converge.twopset) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_sort_cmp(converge.twopset, converge.twopset) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.twopset_sort_lt,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.twopset, converge.twopset) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.twopset_sort_le,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.twopset, converge.twopset) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.twopset_sort_gt,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.twopset, converge.twopset) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.twopset_sort_ge,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.twopset, converge.twopset) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.twopset_ops DEFAULT FOR TYPE converge.twopset USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.twopset_sort_cmp(converge.twopset, converge.twopset);
COMMENT ON OPERATOR CLASS converge.twopset_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.twopset_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.twopset_value_eq(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.twopset_value_eq(converge.twopset, converge.twopset) IS
	'implementation of operator =';

CREATE FUNCTION converge.twopset_value_ne(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_value_ne(converge.twopset, converge.twopset) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.twopset_value_eq,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.twopset, converge.twopset) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.twopset_value_ne,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.twopset, converge.twopset) IS
	'not equal';
COMMENT ON TYPE converge.twopset IS
	'two-phase set of text: what was removed never comes back, as in {apple} removed {pear}';


CREATE FUNCTION converge.twopset_add(converge.twopset, text) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'set_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset_add(converge.twopset, text) IS
	'implementation of operator +';

CREATE FUNCTION converge.twopset_add(converge.twopset, text[]) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'set_add_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset_add(converge.twopset, text[]) IS
	'implementation of operator +';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.twopset_add,
	LEFTARG = converge.twopset,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.+ (converge.twopset, text) IS
	'the set with this element';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.twopset_add,
	LEFTARG = converge.twopset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.+ (converge.twopset, text[]) IS
	'the set with these elements';

CREATE FUNCTION converge.value(set converge.twopset) RETURNS text[]
	AS 'MODULE_PATHNAME', 'set_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.twopset) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.elements(set converge.twopset) RETURNS SETOF text
	AS 'MODULE_PATHNAME', 'set_elements' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.elements(converge.twopset) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.cardinality(set converge.twopset) RETURNS integer
	AS 'MODULE_PATHNAME', 'set_cardinality' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cardinality(converge.twopset) IS
	'number of elements';

CREATE CAST (converge.twopset AS text[])
	WITH FUNCTION converge.value(converge.twopset) AS ASSIGNMENT;
COMMENT ON CAST (converge.twopset AS text[]) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.twopset_has(converge.twopset, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_has' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_has(converge.twopset, text) IS
	'implementation of operator ?';

CREATE OPERATOR converge.? (
	FUNCTION = converge.twopset_has,
	LEFTARG = converge.twopset,
	RIGHTARG = text,
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.? (converge.twopset, text) IS
	'does the set have this element?';

CREATE FUNCTION converge.twopset_contains(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contains' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_contains(converge.twopset, converge.twopset) IS
	'implementation of operator @>';

CREATE FUNCTION converge.twopset_contains(converge.twopset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contains_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_contains(converge.twopset, text[]) IS
	'implementation of operator @>';

CREATE FUNCTION converge.twopset_contains(text[], converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_contains_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_contains(text[], converge.twopset) IS
	'implementation of operator @>';

CREATE FUNCTION converge.twopset_contained(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contained' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_contained(converge.twopset, converge.twopset) IS
	'implementation of operator <@';

CREATE FUNCTION converge.twopset_contained(converge.twopset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contained_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_contained(converge.twopset, text[]) IS
	'implementation of operator <@';

CREATE FUNCTION converge.twopset_contained(text[], converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_contained_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_contained(text[], converge.twopset) IS
	'implementation of operator <@';

CREATE FUNCTION converge.twopset_overlaps(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_overlaps' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_overlaps(converge.twopset, converge.twopset) IS
	'implementation of operator &&';

CREATE FUNCTION converge.twopset_overlaps(converge.twopset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_overlaps_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_overlaps(converge.twopset, text[]) IS
	'implementation of operator &&';

CREATE FUNCTION converge.twopset_overlaps(text[], converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_overlaps_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_overlaps(text[], converge.twopset) IS
	'implementation of operator &&';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.twopset_contains,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.twopset, converge.twopset) IS
	'has all elements of';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.twopset_contains,
	LEFTARG = converge.twopset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.twopset, text[]) IS
	'has all elements of';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.twopset_contains,
	LEFTARG = text[],
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (text[], converge.twopset) IS
	'has all elements of';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.twopset_contained,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.twopset, converge.twopset) IS
	'has no other elements than';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.twopset_contained,
	LEFTARG = converge.twopset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.twopset, text[]) IS
	'has no other elements than';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.twopset_contained,
	LEFTARG = text[],
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (text[], converge.twopset) IS
	'has no other elements than';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.twopset_overlaps,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.twopset, converge.twopset) IS
	'has an element in common with';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.twopset_overlaps,
	LEFTARG = converge.twopset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.twopset, text[]) IS
	'has an element in common with';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.twopset_overlaps,
	LEFTARG = text[],
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (text[], converge.twopset) IS
	'has an element in common with';

CREATE FUNCTION converge.twopset_gin_extract_value(converge.twopset, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_gin_extract_value(converge.twopset, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.twopset_gin_extract_query(converge.twopset, internal, int2, internal, internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_gin_extract_query(converge.twopset, internal, int2, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.twopset_gin_consistent(internal, int2, converge.twopset, int4, internal, internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_gin_consistent(internal, int2, converge.twopset, int4, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.twopset_gin_triconsistent(internal, int2, converge.twopset, int4, internal, internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'set_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_gin_triconsistent(internal, int2, converge.twopset, int4, internal, internal, internal) IS
	'support of GIN indexes';

CREATE OPERATOR CLASS converge.twopset_gin_ops DEFAULT FOR TYPE converge.twopset USING gin AS
	OPERATOR 1 converge.@> (converge.twopset, converge.twopset),
	OPERATOR 2 converge.@> (converge.twopset, text[]),
	OPERATOR 3 converge.&& (converge.twopset, converge.twopset),
	OPERATOR 4 converge.&& (converge.twopset, text[]),
	OPERATOR 5 converge.? (converge.twopset, text),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.twopset_gin_extract_value(converge.twopset, internal),
	FUNCTION 3 converge.twopset_gin_extract_query(converge.twopset, internal, int2, internal, internal, internal, internal),
	FUNCTION 4 converge.twopset_gin_consistent(internal, int2, converge.twopset, int4, internal, internal, internal, internal),
	FUNCTION 6 converge.twopset_gin_triconsistent(internal, int2, converge.twopset, int4, internal, internal, internal),
	STORAGE bytea;
COMMENT ON OPERATOR CLASS converge.twopset_gin_ops USING gin IS
	'elements of sets, for the operators ?, @> and &&';
COMMENT ON OPERATOR FAMILY converge.twopset_gin_ops USING gin IS
	'elements of sets, for the operators ?, @> and &&';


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

CREATE FUNCTION converge.twopset_remove(converge.twopset, text) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'set_remove' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset_remove(converge.twopset, text) IS
	'implementation of operator -';

CREATE FUNCTION converge.twopset_remove(converge.twopset, text[]) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'set_remove_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset_remove(converge.twopset, text[]) IS
	'implementation of operator -';

CREATE OPERATOR converge.- (
	FUNCTION = converge.twopset_remove,
	LEFTARG = converge.twopset,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.- (converge.twopset, text) IS
	'the set without this element';

CREATE OPERATOR converge.- (
	FUNCTION = converge.twopset_remove,
	LEFTARG = converge.twopset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.- (converge.twopset, text[]) IS
	'the set without these elements';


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

-- Updates

CREATE FUNCTION converge.twopset(text[]) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'twopset_from_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset(text[]) IS
	'a new set with these elements';

-- Reads

CREATE CAST (text[] AS converge.twopset)
	WITH FUNCTION converge.twopset(text[]) AS ASSIGNMENT;
COMMENT ON CAST (text[] AS converge.twopset) IS
	'a new set with these elements';
/*
 * Type converge.orset: an observed-remove set of text; adding wins over removing.
 */



CREATE TYPE converge.orset;

CREATE FUNCTION converge.orset_in(cstring) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'orset_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.orset_out(converge.orset) RETURNS cstring
	AS 'MODULE_PATHNAME', 'orset_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_out(converge.orset) IS
	'I/O';

CREATE FUNCTION converge.orset_recv(internal) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'orset_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.orset_send(converge.orset) RETURNS bytea
	AS 'MODULE_PATHNAME', 'orset_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_send(converge.orset) IS
	'I/O';

CREATE TYPE converge.orset (
	INPUT = converge.orset_in,
	OUTPUT = converge.orset_out,
	RECEIVE = converge.orset_recv,
	SEND = converge.orset_send,
	STORAGE = extended
);

CREATE FUNCTION converge.orset() RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'orset_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset() IS
	'the empty orset';

CREATE FUNCTION converge.merge(a converge.orset, b converge.orset) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'orset_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.orset, converge.orset) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.orset, new converge.orset) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'orset_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.orset, converge.orset) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.orset) (
	SFUNC = converge.merge,
	STYPE = converge.orset,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.orset) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.orset, converge.orset) IS
	'merge';

CREATE FUNCTION converge.orset_le(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'orset_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_le(converge.orset, converge.orset) IS
	'implementation of operator <=';

CREATE FUNCTION converge.orset_ge(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'orset_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_ge(converge.orset, converge.orset) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.orset_le,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.orset, converge.orset) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.orset_ge,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.orset, converge.orset) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.orset_eq(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'orset_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_eq(converge.orset, converge.orset) IS
	'implementation of operator =';

CREATE FUNCTION converge.orset_ne(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'orset_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_ne(converge.orset, converge.orset) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.orset_eq,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.orset, converge.orset) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.orset_ne,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.orset, converge.orset) IS
	'not equal';

CREATE FUNCTION converge.orset_hash(converge.orset) RETURNS integer
	AS 'MODULE_PATHNAME', 'orset_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_hash(converge.orset) IS
	'hash';

CREATE FUNCTION converge.orset_hash_extended(converge.orset, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'orset_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_hash_extended(converge.orset, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.orset_ops DEFAULT FOR TYPE converge.orset USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.orset_hash(converge.orset),
	FUNCTION 2 converge.orset_hash_extended(converge.orset, bigint);
COMMENT ON OPERATOR CLASS converge.orset_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.orset_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.orset_sort_lt(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_sort_lt(converge.orset, converge.orset) IS
	'implementation of operator *<';

CREATE FUNCTION converge.orset_sort_le(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_sort_le(converge.orset, converge.orset) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.orset_sort_gt(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_sort_gt(converge.orset, converge.orset) IS
	'implementation of operator *>';

CREATE FUNCTION converge.orset_sort_ge(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_sort_ge(converge.orset, converge.orset) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.orset_sort_cmp(converge.orset, converge.orset) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_sort_cmp(converge.orset, converge.orset) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.orset_sort_lt,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.orset, converge.orset) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.orset_sort_le,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.orset, converge.orset) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.orset_sort_gt,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.orset, converge.orset) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.orset_sort_ge,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.orset, converge.orset) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.orset_ops DEFAULT FOR TYPE converge.orset USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.orset_sort_cmp(converge.orset, converge.orset);
COMMENT ON OPERATOR CLASS converge.orset_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.orset_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.orset_value_eq(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.orset_value_eq(converge.orset, converge.orset) IS
	'implementation of operator =';

CREATE FUNCTION converge.orset_value_ne(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_value_ne(converge.orset, converge.orset) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.orset_value_eq,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.orset, converge.orset) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.orset_value_ne,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.orset, converge.orset) IS
	'not equal';
COMMENT ON TYPE converge.orset IS
	'observed-remove set of text, adding wins, as in {apple london@770000000000001}';


CREATE FUNCTION converge.orset_add(converge.orset, text) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'set_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset_add(converge.orset, text) IS
	'implementation of operator +';

CREATE FUNCTION converge.orset_add(converge.orset, text[]) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'set_add_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset_add(converge.orset, text[]) IS
	'implementation of operator +';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.orset_add,
	LEFTARG = converge.orset,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.+ (converge.orset, text) IS
	'the set with this element';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.orset_add,
	LEFTARG = converge.orset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.+ (converge.orset, text[]) IS
	'the set with these elements';

CREATE FUNCTION converge.value(set converge.orset) RETURNS text[]
	AS 'MODULE_PATHNAME', 'set_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.orset) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.elements(set converge.orset) RETURNS SETOF text
	AS 'MODULE_PATHNAME', 'set_elements' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.elements(converge.orset) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.cardinality(set converge.orset) RETURNS integer
	AS 'MODULE_PATHNAME', 'set_cardinality' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cardinality(converge.orset) IS
	'number of elements';

CREATE CAST (converge.orset AS text[])
	WITH FUNCTION converge.value(converge.orset) AS ASSIGNMENT;
COMMENT ON CAST (converge.orset AS text[]) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.orset_has(converge.orset, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_has' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_has(converge.orset, text) IS
	'implementation of operator ?';

CREATE OPERATOR converge.? (
	FUNCTION = converge.orset_has,
	LEFTARG = converge.orset,
	RIGHTARG = text,
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.? (converge.orset, text) IS
	'does the set have this element?';

CREATE FUNCTION converge.orset_contains(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contains' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_contains(converge.orset, converge.orset) IS
	'implementation of operator @>';

CREATE FUNCTION converge.orset_contains(converge.orset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contains_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_contains(converge.orset, text[]) IS
	'implementation of operator @>';

CREATE FUNCTION converge.orset_contains(text[], converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_contains_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_contains(text[], converge.orset) IS
	'implementation of operator @>';

CREATE FUNCTION converge.orset_contained(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contained' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_contained(converge.orset, converge.orset) IS
	'implementation of operator <@';

CREATE FUNCTION converge.orset_contained(converge.orset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contained_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_contained(converge.orset, text[]) IS
	'implementation of operator <@';

CREATE FUNCTION converge.orset_contained(text[], converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_contained_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_contained(text[], converge.orset) IS
	'implementation of operator <@';

CREATE FUNCTION converge.orset_overlaps(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_overlaps' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_overlaps(converge.orset, converge.orset) IS
	'implementation of operator &&';

CREATE FUNCTION converge.orset_overlaps(converge.orset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_overlaps_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_overlaps(converge.orset, text[]) IS
	'implementation of operator &&';

CREATE FUNCTION converge.orset_overlaps(text[], converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_overlaps_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_overlaps(text[], converge.orset) IS
	'implementation of operator &&';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.orset_contains,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.orset, converge.orset) IS
	'has all elements of';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.orset_contains,
	LEFTARG = converge.orset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.orset, text[]) IS
	'has all elements of';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.orset_contains,
	LEFTARG = text[],
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (text[], converge.orset) IS
	'has all elements of';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.orset_contained,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.orset, converge.orset) IS
	'has no other elements than';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.orset_contained,
	LEFTARG = converge.orset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.orset, text[]) IS
	'has no other elements than';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.orset_contained,
	LEFTARG = text[],
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (text[], converge.orset) IS
	'has no other elements than';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.orset_overlaps,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.orset, converge.orset) IS
	'has an element in common with';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.orset_overlaps,
	LEFTARG = converge.orset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.orset, text[]) IS
	'has an element in common with';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.orset_overlaps,
	LEFTARG = text[],
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (text[], converge.orset) IS
	'has an element in common with';

CREATE FUNCTION converge.orset_gin_extract_value(converge.orset, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_gin_extract_value(converge.orset, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.orset_gin_extract_query(converge.orset, internal, int2, internal, internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_gin_extract_query(converge.orset, internal, int2, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.orset_gin_consistent(internal, int2, converge.orset, int4, internal, internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_gin_consistent(internal, int2, converge.orset, int4, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.orset_gin_triconsistent(internal, int2, converge.orset, int4, internal, internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'set_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_gin_triconsistent(internal, int2, converge.orset, int4, internal, internal, internal) IS
	'support of GIN indexes';

CREATE OPERATOR CLASS converge.orset_gin_ops DEFAULT FOR TYPE converge.orset USING gin AS
	OPERATOR 1 converge.@> (converge.orset, converge.orset),
	OPERATOR 2 converge.@> (converge.orset, text[]),
	OPERATOR 3 converge.&& (converge.orset, converge.orset),
	OPERATOR 4 converge.&& (converge.orset, text[]),
	OPERATOR 5 converge.? (converge.orset, text),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.orset_gin_extract_value(converge.orset, internal),
	FUNCTION 3 converge.orset_gin_extract_query(converge.orset, internal, int2, internal, internal, internal, internal),
	FUNCTION 4 converge.orset_gin_consistent(internal, int2, converge.orset, int4, internal, internal, internal, internal),
	FUNCTION 6 converge.orset_gin_triconsistent(internal, int2, converge.orset, int4, internal, internal, internal),
	STORAGE bytea;
COMMENT ON OPERATOR CLASS converge.orset_gin_ops USING gin IS
	'elements of sets, for the operators ?, @> and &&';
COMMENT ON OPERATOR FAMILY converge.orset_gin_ops USING gin IS
	'elements of sets, for the operators ?, @> and &&';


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

CREATE FUNCTION converge.orset_remove(converge.orset, text) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'set_remove' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset_remove(converge.orset, text) IS
	'implementation of operator -';

CREATE FUNCTION converge.orset_remove(converge.orset, text[]) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'set_remove_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset_remove(converge.orset, text[]) IS
	'implementation of operator -';

CREATE OPERATOR converge.- (
	FUNCTION = converge.orset_remove,
	LEFTARG = converge.orset,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.- (converge.orset, text) IS
	'the set without this element';

CREATE OPERATOR converge.- (
	FUNCTION = converge.orset_remove,
	LEFTARG = converge.orset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.- (converge.orset, text[]) IS
	'the set without these elements';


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

CREATE FUNCTION converge.orset(text[]) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'orset_from_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset(text[]) IS
	'a new set with these elements, added by this node';

CREATE FUNCTION converge.reset(set converge.orset) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'set_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.orset) IS
	'the set without anything that this node has seen; what other nodes add at the same time stays';

CREATE CAST (text[] AS converge.orset)
	WITH FUNCTION converge.orset(text[]) AS ASSIGNMENT;
COMMENT ON CAST (text[] AS converge.orset) IS
	'a new set with these elements, added by this node';
/*
 * Type converge.rwset: a set of text; removing wins over adding.
 */



CREATE TYPE converge.rwset;

CREATE FUNCTION converge.rwset_in(cstring) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'rwset_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.rwset_out(converge.rwset) RETURNS cstring
	AS 'MODULE_PATHNAME', 'rwset_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_out(converge.rwset) IS
	'I/O';

CREATE FUNCTION converge.rwset_recv(internal) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'rwset_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.rwset_send(converge.rwset) RETURNS bytea
	AS 'MODULE_PATHNAME', 'rwset_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_send(converge.rwset) IS
	'I/O';

CREATE TYPE converge.rwset (
	INPUT = converge.rwset_in,
	OUTPUT = converge.rwset_out,
	RECEIVE = converge.rwset_recv,
	SEND = converge.rwset_send,
	STORAGE = extended
);

CREATE FUNCTION converge.rwset() RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'rwset_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset() IS
	'the empty rwset';

CREATE FUNCTION converge.merge(a converge.rwset, b converge.rwset) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'rwset_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.rwset, converge.rwset) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.rwset, new converge.rwset) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'rwset_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.rwset, converge.rwset) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.rwset) (
	SFUNC = converge.merge,
	STYPE = converge.rwset,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.rwset) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.rwset, converge.rwset) IS
	'merge';

CREATE FUNCTION converge.rwset_le(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'rwset_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_le(converge.rwset, converge.rwset) IS
	'implementation of operator <=';

CREATE FUNCTION converge.rwset_ge(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'rwset_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_ge(converge.rwset, converge.rwset) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.rwset_le,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.rwset, converge.rwset) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.rwset_ge,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.rwset, converge.rwset) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.rwset_eq(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'rwset_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_eq(converge.rwset, converge.rwset) IS
	'implementation of operator =';

CREATE FUNCTION converge.rwset_ne(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'rwset_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_ne(converge.rwset, converge.rwset) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.rwset_eq,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.rwset, converge.rwset) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.rwset_ne,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.rwset, converge.rwset) IS
	'not equal';

CREATE FUNCTION converge.rwset_hash(converge.rwset) RETURNS integer
	AS 'MODULE_PATHNAME', 'rwset_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_hash(converge.rwset) IS
	'hash';

CREATE FUNCTION converge.rwset_hash_extended(converge.rwset, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'rwset_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_hash_extended(converge.rwset, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.rwset_ops DEFAULT FOR TYPE converge.rwset USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.rwset_hash(converge.rwset),
	FUNCTION 2 converge.rwset_hash_extended(converge.rwset, bigint);
COMMENT ON OPERATOR CLASS converge.rwset_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.rwset_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.rwset_sort_lt(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_sort_lt(converge.rwset, converge.rwset) IS
	'implementation of operator *<';

CREATE FUNCTION converge.rwset_sort_le(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_sort_le(converge.rwset, converge.rwset) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.rwset_sort_gt(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_sort_gt(converge.rwset, converge.rwset) IS
	'implementation of operator *>';

CREATE FUNCTION converge.rwset_sort_ge(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_sort_ge(converge.rwset, converge.rwset) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.rwset_sort_cmp(converge.rwset, converge.rwset) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_sort_cmp(converge.rwset, converge.rwset) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.rwset_sort_lt,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.rwset, converge.rwset) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.rwset_sort_le,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.rwset, converge.rwset) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.rwset_sort_gt,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.rwset, converge.rwset) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.rwset_sort_ge,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.rwset, converge.rwset) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.rwset_ops DEFAULT FOR TYPE converge.rwset USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.rwset_sort_cmp(converge.rwset, converge.rwset);
COMMENT ON OPERATOR CLASS converge.rwset_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.rwset_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.rwset_value_eq(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.rwset_value_eq(converge.rwset, converge.rwset) IS
	'implementation of operator =';

CREATE FUNCTION converge.rwset_value_ne(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_value_ne(converge.rwset, converge.rwset) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.rwset_value_eq,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.rwset, converge.rwset) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.rwset_value_ne,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.rwset, converge.rwset) IS
	'not equal';
COMMENT ON TYPE converge.rwset IS
	'set of text, removing wins, as in {apple london@770000000000001} removed {pear paris@770000000000002 -}';


CREATE FUNCTION converge.rwset_add(converge.rwset, text) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'set_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset_add(converge.rwset, text) IS
	'implementation of operator +';

CREATE FUNCTION converge.rwset_add(converge.rwset, text[]) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'set_add_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset_add(converge.rwset, text[]) IS
	'implementation of operator +';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.rwset_add,
	LEFTARG = converge.rwset,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.+ (converge.rwset, text) IS
	'the set with this element';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.rwset_add,
	LEFTARG = converge.rwset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.+ (converge.rwset, text[]) IS
	'the set with these elements';

CREATE FUNCTION converge.value(set converge.rwset) RETURNS text[]
	AS 'MODULE_PATHNAME', 'set_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.rwset) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.elements(set converge.rwset) RETURNS SETOF text
	AS 'MODULE_PATHNAME', 'set_elements' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.elements(converge.rwset) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.cardinality(set converge.rwset) RETURNS integer
	AS 'MODULE_PATHNAME', 'set_cardinality' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cardinality(converge.rwset) IS
	'number of elements';

CREATE CAST (converge.rwset AS text[])
	WITH FUNCTION converge.value(converge.rwset) AS ASSIGNMENT;
COMMENT ON CAST (converge.rwset AS text[]) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.rwset_has(converge.rwset, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_has' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_has(converge.rwset, text) IS
	'implementation of operator ?';

CREATE OPERATOR converge.? (
	FUNCTION = converge.rwset_has,
	LEFTARG = converge.rwset,
	RIGHTARG = text,
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.? (converge.rwset, text) IS
	'does the set have this element?';

CREATE FUNCTION converge.rwset_contains(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contains' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_contains(converge.rwset, converge.rwset) IS
	'implementation of operator @>';

CREATE FUNCTION converge.rwset_contains(converge.rwset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contains_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_contains(converge.rwset, text[]) IS
	'implementation of operator @>';

CREATE FUNCTION converge.rwset_contains(text[], converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_contains_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_contains(text[], converge.rwset) IS
	'implementation of operator @>';

CREATE FUNCTION converge.rwset_contained(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contained' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_contained(converge.rwset, converge.rwset) IS
	'implementation of operator <@';

CREATE FUNCTION converge.rwset_contained(converge.rwset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contained_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_contained(converge.rwset, text[]) IS
	'implementation of operator <@';

CREATE FUNCTION converge.rwset_contained(text[], converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_contained_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_contained(text[], converge.rwset) IS
	'implementation of operator <@';

CREATE FUNCTION converge.rwset_overlaps(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_overlaps' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_overlaps(converge.rwset, converge.rwset) IS
	'implementation of operator &&';

CREATE FUNCTION converge.rwset_overlaps(converge.rwset, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_overlaps_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_overlaps(converge.rwset, text[]) IS
	'implementation of operator &&';

CREATE FUNCTION converge.rwset_overlaps(text[], converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_overlaps_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_overlaps(text[], converge.rwset) IS
	'implementation of operator &&';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.rwset_contains,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.rwset, converge.rwset) IS
	'has all elements of';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.rwset_contains,
	LEFTARG = converge.rwset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.rwset, text[]) IS
	'has all elements of';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.rwset_contains,
	LEFTARG = text[],
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (text[], converge.rwset) IS
	'has all elements of';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.rwset_contained,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.rwset, converge.rwset) IS
	'has no other elements than';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.rwset_contained,
	LEFTARG = converge.rwset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.rwset, text[]) IS
	'has no other elements than';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.rwset_contained,
	LEFTARG = text[],
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (text[], converge.rwset) IS
	'has no other elements than';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.rwset_overlaps,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.rwset, converge.rwset) IS
	'has an element in common with';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.rwset_overlaps,
	LEFTARG = converge.rwset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.rwset, text[]) IS
	'has an element in common with';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.rwset_overlaps,
	LEFTARG = text[],
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (text[], converge.rwset) IS
	'has an element in common with';

CREATE FUNCTION converge.rwset_gin_extract_value(converge.rwset, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_gin_extract_value(converge.rwset, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.rwset_gin_extract_query(converge.rwset, internal, int2, internal, internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_gin_extract_query(converge.rwset, internal, int2, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.rwset_gin_consistent(internal, int2, converge.rwset, int4, internal, internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_gin_consistent(internal, int2, converge.rwset, int4, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.rwset_gin_triconsistent(internal, int2, converge.rwset, int4, internal, internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'set_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_gin_triconsistent(internal, int2, converge.rwset, int4, internal, internal, internal) IS
	'support of GIN indexes';

CREATE OPERATOR CLASS converge.rwset_gin_ops DEFAULT FOR TYPE converge.rwset USING gin AS
	OPERATOR 1 converge.@> (converge.rwset, converge.rwset),
	OPERATOR 2 converge.@> (converge.rwset, text[]),
	OPERATOR 3 converge.&& (converge.rwset, converge.rwset),
	OPERATOR 4 converge.&& (converge.rwset, text[]),
	OPERATOR 5 converge.? (converge.rwset, text),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.rwset_gin_extract_value(converge.rwset, internal),
	FUNCTION 3 converge.rwset_gin_extract_query(converge.rwset, internal, int2, internal, internal, internal, internal),
	FUNCTION 4 converge.rwset_gin_consistent(internal, int2, converge.rwset, int4, internal, internal, internal, internal),
	FUNCTION 6 converge.rwset_gin_triconsistent(internal, int2, converge.rwset, int4, internal, internal, internal),
	STORAGE bytea;
COMMENT ON OPERATOR CLASS converge.rwset_gin_ops USING gin IS
	'elements of sets, for the operators ?, @> and &&';
COMMENT ON OPERATOR FAMILY converge.rwset_gin_ops USING gin IS
	'elements of sets, for the operators ?, @> and &&';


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

CREATE FUNCTION converge.rwset_remove(converge.rwset, text) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'set_remove' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset_remove(converge.rwset, text) IS
	'implementation of operator -';

CREATE FUNCTION converge.rwset_remove(converge.rwset, text[]) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'set_remove_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset_remove(converge.rwset, text[]) IS
	'implementation of operator -';

CREATE OPERATOR converge.- (
	FUNCTION = converge.rwset_remove,
	LEFTARG = converge.rwset,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.- (converge.rwset, text) IS
	'the set without this element';

CREATE OPERATOR converge.- (
	FUNCTION = converge.rwset_remove,
	LEFTARG = converge.rwset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.- (converge.rwset, text[]) IS
	'the set without these elements';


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

CREATE FUNCTION converge.rwset(text[]) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'rwset_from_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset(text[]) IS
	'a new set with these elements, added by this node';

CREATE FUNCTION converge.reset(set converge.rwset) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'set_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.rwset) IS
	'the set without anything that this node has seen; what other nodes add at the same time stays';

CREATE CAST (text[] AS converge.rwset)
	WITH FUNCTION converge.rwset(text[]) AS ASSIGNMENT;
COMMENT ON CAST (text[] AS converge.rwset) IS
	'a new set with these elements, added by this node';
/*
 * Type converge.ormap: an observed-remove map of text keys to values of any type
 * that merges.
 */



CREATE TYPE converge.ormap;

CREATE FUNCTION converge.ormap_in(cstring) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.ormap_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.ormap_out(converge.ormap) RETURNS cstring
	AS 'MODULE_PATHNAME', 'ormap_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_out(converge.ormap) IS
	'I/O';

CREATE FUNCTION converge.ormap_recv(internal) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.ormap_send(converge.ormap) RETURNS bytea
	AS 'MODULE_PATHNAME', 'ormap_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_send(converge.ormap) IS
	'I/O';

CREATE TYPE converge.ormap (
	INPUT = converge.ormap_in,
	OUTPUT = converge.ormap_out,
	RECEIVE = converge.ormap_recv,
	SEND = converge.ormap_send,
	STORAGE = extended
);

CREATE FUNCTION converge.ormap() RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap() IS
	'the empty ormap';

CREATE FUNCTION converge.merge(a converge.ormap, b converge.ormap) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.ormap, converge.ormap) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.ormap, new converge.ormap) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.ormap, converge.ormap) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.ormap) (
	SFUNC = converge.merge,
	STYPE = converge.ormap,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.ormap) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.ormap, converge.ormap) IS
	'merge';

CREATE FUNCTION converge.ormap_le(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ormap_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_le(converge.ormap, converge.ormap) IS
	'implementation of operator <=';

CREATE FUNCTION converge.ormap_ge(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ormap_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_ge(converge.ormap, converge.ormap) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.ormap_le,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.ormap, converge.ormap) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.ormap_ge,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.ormap, converge.ormap) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.ormap_eq(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ormap_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_eq(converge.ormap, converge.ormap) IS
	'implementation of operator =';

CREATE FUNCTION converge.ormap_ne(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ormap_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_ne(converge.ormap, converge.ormap) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.ormap_eq,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.ormap, converge.ormap) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.ormap_ne,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.ormap, converge.ormap) IS
	'not equal';

CREATE FUNCTION converge.ormap_hash(converge.ormap) RETURNS integer
	AS 'MODULE_PATHNAME', 'ormap_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_hash(converge.ormap) IS
	'hash';

CREATE FUNCTION converge.ormap_hash_extended(converge.ormap, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'ormap_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_hash_extended(converge.ormap, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.ormap_ops DEFAULT FOR TYPE converge.ormap USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.ormap_hash(converge.ormap),
	FUNCTION 2 converge.ormap_hash_extended(converge.ormap, bigint);
COMMENT ON OPERATOR CLASS converge.ormap_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.ormap_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.ormap_sort_lt(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_sort_lt(converge.ormap, converge.ormap) IS
	'implementation of operator *<';

CREATE FUNCTION converge.ormap_sort_le(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_sort_le(converge.ormap, converge.ormap) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.ormap_sort_gt(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_sort_gt(converge.ormap, converge.ormap) IS
	'implementation of operator *>';

CREATE FUNCTION converge.ormap_sort_ge(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_sort_ge(converge.ormap, converge.ormap) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.ormap_sort_cmp(converge.ormap, converge.ormap) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_sort_cmp(converge.ormap, converge.ormap) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.ormap_sort_lt,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.ormap, converge.ormap) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.ormap_sort_le,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.ormap, converge.ormap) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.ormap_sort_gt,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.ormap, converge.ormap) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.ormap_sort_ge,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.ormap, converge.ormap) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.ormap_ops DEFAULT FOR TYPE converge.ormap USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.ormap_sort_cmp(converge.ormap, converge.ormap);
COMMENT ON OPERATOR CLASS converge.ormap_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.ormap_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.ormap_value_eq(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.ormap_value_eq(converge.ormap, converge.ormap) IS
	'implementation of operator =';

CREATE FUNCTION converge.ormap_value_ne(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_value_ne(converge.ormap, converge.ormap) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.ormap_value_eq,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.ormap, converge.ormap) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.ormap_value_ne,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.ormap, converge.ormap) IS
	'not equal';
COMMENT ON TYPE converge.ormap IS
	'observed-remove map, as in {"n": pncounter 3 {london 3@770000000000001} at [london@770000000000001]}';


CREATE FUNCTION converge.ormap_has(converge.ormap, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_has' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_has(converge.ormap, text) IS
	'implementation of operator ?';

CREATE FUNCTION converge.ormap_has_any(converge.ormap, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_has_any' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_has_any(converge.ormap, text[]) IS
	'implementation of operator ?|';

CREATE FUNCTION converge.ormap_has_all(converge.ormap, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_has_all' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_has_all(converge.ormap, text[]) IS
	'implementation of operator ?&';

CREATE FUNCTION converge.ormap_gin_extract_value(converge.ormap, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'map_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_gin_extract_value(converge.ormap, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.ormap_gin_extract_query(converge.ormap, internal, int2, internal, internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'map_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_gin_extract_query(converge.ormap, internal, int2, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.ormap_gin_consistent(internal, int2, converge.ormap, int4, internal, internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_gin_consistent(internal, int2, converge.ormap, int4, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.ormap_gin_triconsistent(internal, int2, converge.ormap, int4, internal, internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'map_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_gin_triconsistent(internal, int2, converge.ormap, int4, internal, internal, internal) IS
	'support of GIN indexes';

-- Updates

CREATE FUNCTION converge.ormap(jsonb) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.ormap(jsonb) IS
	'a new map, with registers and maps for what is in the object, written by this node';

CREATE FUNCTION converge.assign(map converge.ormap, value jsonb) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_assign' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.assign(converge.ormap, jsonb) IS
	'the map after the updates that make it read as the object';

CREATE FUNCTION converge.set_path(map converge.ormap, path text[], value jsonb) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_set_path' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set_path(converge.ormap, text[], jsonb) IS
	'the map after the updates that make this key read as the value; a new key is a register, or a map for an object';

CREATE FUNCTION converge.add(map converge.ormap, path text[], n bigint) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_add_number' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.add(converge.ormap, text[], bigint) IS
	'the map with n added to the counter at this key; a new key is a pncounter';

CREATE FUNCTION converge.add(map converge.ormap, path text[], element text) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_add_element' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.add(converge.ormap, text[], text) IS
	'the map with the element added to the set at this key; a new key is an orset';

CREATE FUNCTION converge.remove(map converge.ormap, path text[], element text) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_remove_element' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.ormap, text[], text) IS
	'the map with the element removed from the set at this key; a new key is an orset';

CREATE FUNCTION converge.enable(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_enable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.enable(converge.ormap, text[]) IS
	'the map with the flag at this key enabled; a new key is an ewflag';

CREATE FUNCTION converge.disable(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_disable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.disable(converge.ormap, text[]) IS
	'the map with the flag at this key disabled; a new key is an ewflag';

CREATE FUNCTION converge.reset(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_reset_path' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.ormap, text[]) IS
	'the map with the value at this key reset; the key stays';

CREATE FUNCTION converge.reset(map converge.ormap) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.ormap) IS
	'the map without anything that this node has seen; what other nodes do at the same time stays';

CREATE FUNCTION converge.put(map converge.ormap, path text[], value anyelement) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_put' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.put(converge.ormap, text[], anyelement) IS
	'the map with a value of any type that merges merged into the key';

CREATE FUNCTION converge.remove(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_remove_path' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.ormap, text[]) IS
	'the map without this key, as far as it was seen here';

CREATE FUNCTION converge.ormap_remove(converge.ormap, text) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_remove_key' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.ormap_remove(converge.ormap, text) IS
	'implementation of operator -';

CREATE OPERATOR converge.- (
	FUNCTION = converge.ormap_remove,
	LEFTARG = converge.ormap,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.- (converge.ormap, text) IS
	'the map without this key, as far as it was seen here';

CREATE OPERATOR converge.#- (
	FUNCTION = converge.remove,
	LEFTARG = converge.ormap,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.#- (converge.ormap, text[]) IS
	'the map without the key at the end of this path, as far as it was seen here';

-- Reads

CREATE FUNCTION converge.value(map converge.ormap) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'ormap_to_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.ormap) IS
	'the map as plain values';

CREATE FUNCTION converge.ormap_get(converge.ormap, text) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'ormap_get_key' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_get(converge.ormap, text) IS
	'implementation of operator ->';

CREATE FUNCTION converge.ormap_get_text(converge.ormap, text) RETURNS text
	AS 'MODULE_PATHNAME', 'ormap_get_key_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_get_text(converge.ormap, text) IS
	'implementation of operator ->>';

CREATE FUNCTION converge.ormap_get_path(converge.ormap, text[]) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'ormap_get_path' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_get_path(converge.ormap, text[]) IS
	'implementation of operator #>';

CREATE FUNCTION converge.ormap_get_path_text(converge.ormap, text[]) RETURNS text
	AS 'MODULE_PATHNAME', 'ormap_get_path_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_get_path_text(converge.ormap, text[]) IS
	'implementation of operator #>>';

CREATE OPERATOR converge.-> (
	FUNCTION = converge.ormap_get,
	LEFTARG = converge.ormap,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.-> (converge.ormap, text) IS
	'what this key reads as';

CREATE OPERATOR converge.->> (
	FUNCTION = converge.ormap_get_text,
	LEFTARG = converge.ormap,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.->> (converge.ormap, text) IS
	'what this key reads as, as text';

CREATE OPERATOR converge.#> (
	FUNCTION = converge.ormap_get_path,
	LEFTARG = converge.ormap,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.#> (converge.ormap, text[]) IS
	'what the key at the end of this path reads as';

CREATE OPERATOR converge.#>> (
	FUNCTION = converge.ormap_get_path_text,
	LEFTARG = converge.ormap,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.#>> (converge.ormap, text[]) IS
	'what the key at the end of this path reads as, as text';

CREATE FUNCTION converge.get(map converge.ormap, path text[], of_type anyelement) RETURNS anyelement
	AS 'MODULE_PATHNAME', 'ormap_get' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.get(converge.ormap, text[], anyelement) IS
	'the value at this key that is of the type of the third argument, NULL if there is none';

CREATE FUNCTION converge.keys(map converge.ormap) RETURNS SETOF text
	AS 'MODULE_PATHNAME', 'ormap_keys' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.keys(converge.ormap) IS
	'the keys, in order of their bytes';

CREATE FUNCTION converge.entries(map converge.ormap, OUT key text, OUT type text, OUT value jsonb, OUT visible boolean, OUT replica text, OUT stamp bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'ormap_entries' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.entries(converge.ormap) IS
	'all values, also those of other types under one key, with who wrote them last and when (microseconds since 2000-01-01)';

CREATE CAST (converge.ormap AS jsonb)
	WITH FUNCTION converge.value(converge.ormap) AS ASSIGNMENT;
COMMENT ON CAST (converge.ormap AS jsonb) IS
	'the map as plain values';

CREATE CAST (jsonb AS converge.ormap)
	WITH FUNCTION converge.ormap(jsonb) AS ASSIGNMENT;
COMMENT ON CAST (jsonb AS converge.ormap) IS
	'a new map, with registers and maps for what is in the object, written by this node';

-- Keys

CREATE OPERATOR converge.? (
	FUNCTION = converge.ormap_has,
	LEFTARG = converge.ormap,
	RIGHTARG = text,
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.? (converge.ormap, text) IS
	'does the map have this key?';

CREATE OPERATOR converge.?| (
	FUNCTION = converge.ormap_has_any,
	LEFTARG = converge.ormap,
	RIGHTARG = text[],
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.?| (converge.ormap, text[]) IS
	'does the map have any of these keys?';

CREATE OPERATOR converge.?& (
	FUNCTION = converge.ormap_has_all,
	LEFTARG = converge.ormap,
	RIGHTARG = text[],
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.?& (converge.ormap, text[]) IS
	'does the map have all of these keys?';

-- Index

CREATE OPERATOR CLASS converge.ormap_gin_ops DEFAULT FOR TYPE converge.ormap USING gin AS
	OPERATOR 1 converge.? (converge.ormap, text),
	OPERATOR 2 converge.?| (converge.ormap, text[]),
	OPERATOR 3 converge.?& (converge.ormap, text[]),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.ormap_gin_extract_value(converge.ormap, internal),
	FUNCTION 3 converge.ormap_gin_extract_query(converge.ormap, internal, int2, internal, internal, internal, internal),
	FUNCTION 4 converge.ormap_gin_consistent(internal, int2, converge.ormap, int4, internal, internal, internal, internal),
	FUNCTION 6 converge.ormap_gin_triconsistent(internal, int2, converge.ormap, int4, internal, internal, internal),
	STORAGE bytea;
COMMENT ON OPERATOR CLASS converge.ormap_gin_ops USING gin IS
	'keys, for the operators ?, ?| and ?&';
COMMENT ON OPERATOR FAMILY converge.ormap_gin_ops USING gin IS
	'keys, for the operators ?, ?| and ?&';

-- Comparison with plain values



CREATE FUNCTION converge.ormap_eq_jsonb(converge.ormap, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_eq_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_eq_jsonb(converge.ormap, jsonb) IS
	'implementation of operator =';

CREATE FUNCTION converge.jsonb_eq_ormap(jsonb, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_eq_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_eq_ormap(jsonb, converge.ormap) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.ormap_eq_jsonb,
	LEFTARG = converge.ormap,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.ormap, jsonb) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.jsonb_eq_ormap,
	LEFTARG = jsonb,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (jsonb, converge.ormap) IS
	'equal, compared by value';

CREATE FUNCTION converge.ormap_ne_jsonb(converge.ormap, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_ne_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_ne_jsonb(converge.ormap, jsonb) IS
	'implementation of operator <>';

CREATE FUNCTION converge.jsonb_ne_ormap(jsonb, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_ne_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_ne_ormap(jsonb, converge.ormap) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.ormap_ne_jsonb,
	LEFTARG = converge.ormap,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.ormap, jsonb) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.jsonb_ne_ormap,
	LEFTARG = jsonb,
	RIGHTARG = converge.ormap,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (jsonb, converge.ormap) IS
	'not equal, compared by value';

-- Operators for every session; others would not be told from those of jsonb, or from their own in schema converge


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
/*
 * Type converge.cart: a shopping cart.
 */



CREATE TYPE converge.cart;

CREATE FUNCTION converge.cart_in(cstring) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.cart_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.cart_out(converge.cart) RETURNS cstring
	AS 'MODULE_PATHNAME', 'cart_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_out(converge.cart) IS
	'I/O';

CREATE FUNCTION converge.cart_recv(internal) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.cart_send(converge.cart) RETURNS bytea
	AS 'MODULE_PATHNAME', 'cart_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_send(converge.cart) IS
	'I/O';

CREATE TYPE converge.cart (
	INPUT = converge.cart_in,
	OUTPUT = converge.cart_out,
	RECEIVE = converge.cart_recv,
	SEND = converge.cart_send,
	STORAGE = extended
);

CREATE FUNCTION converge.cart() RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart() IS
	'the empty cart';

CREATE FUNCTION converge.merge(a converge.cart, b converge.cart) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.cart, converge.cart) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.cart, new converge.cart) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.cart, converge.cart) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.cart) (
	SFUNC = converge.merge,
	STYPE = converge.cart,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.cart) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.cart, converge.cart) IS
	'merge';

CREATE FUNCTION converge.cart_le(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'cart_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_le(converge.cart, converge.cart) IS
	'implementation of operator <=';

CREATE FUNCTION converge.cart_ge(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'cart_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_ge(converge.cart, converge.cart) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.cart_le,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.cart, converge.cart) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.cart_ge,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.cart, converge.cart) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.cart_eq(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'cart_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_eq(converge.cart, converge.cart) IS
	'implementation of operator =';

CREATE FUNCTION converge.cart_ne(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'cart_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_ne(converge.cart, converge.cart) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.cart_eq,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.cart, converge.cart) IS
	'equal states, which is more than equal values';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.cart_ne,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.cart, converge.cart) IS
	'not equal';

CREATE FUNCTION converge.cart_hash(converge.cart) RETURNS integer
	AS 'MODULE_PATHNAME', 'cart_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_hash(converge.cart) IS
	'hash';

CREATE FUNCTION converge.cart_hash_extended(converge.cart, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'cart_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_hash_extended(converge.cart, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.cart_ops DEFAULT FOR TYPE converge.cart USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.cart_hash(converge.cart),
	FUNCTION 2 converge.cart_hash_extended(converge.cart, bigint);
COMMENT ON OPERATOR CLASS converge.cart_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.cart_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.cart_sort_lt(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_sort_lt(converge.cart, converge.cart) IS
	'implementation of operator *<';

CREATE FUNCTION converge.cart_sort_le(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_sort_le(converge.cart, converge.cart) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.cart_sort_gt(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_sort_gt(converge.cart, converge.cart) IS
	'implementation of operator *>';

CREATE FUNCTION converge.cart_sort_ge(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_sort_ge(converge.cart, converge.cart) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.cart_sort_cmp(converge.cart, converge.cart) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_sort_cmp(converge.cart, converge.cart) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.cart_sort_lt,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.cart, converge.cart) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.cart_sort_le,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.cart, converge.cart) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.cart_sort_gt,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.cart, converge.cart) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.cart_sort_ge,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.cart, converge.cart) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.cart_ops DEFAULT FOR TYPE converge.cart USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.cart_sort_cmp(converge.cart, converge.cart);
COMMENT ON OPERATOR CLASS converge.cart_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.cart_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.cart_value_eq(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.cart_value_eq(converge.cart, converge.cart) IS
	'implementation of operator =';

CREATE FUNCTION converge.cart_value_ne(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_value_ne(converge.cart, converge.cart) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.cart_value_eq,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.cart, converge.cart) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.cart_value_ne,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.cart, converge.cart) IS
	'not equal';
COMMENT ON TYPE converge.cart IS
	'shopping cart, as in {"apple": 3 {london 3@770000000000001} at [london@770000000000001]}';


CREATE FUNCTION converge.cart_has(converge.cart, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_has' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_has(converge.cart, text) IS
	'implementation of operator ?';

CREATE FUNCTION converge.cart_has_any(converge.cart, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_has_any' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_has_any(converge.cart, text[]) IS
	'implementation of operator ?|';

CREATE FUNCTION converge.cart_has_all(converge.cart, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_has_all' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_has_all(converge.cart, text[]) IS
	'implementation of operator ?&';

CREATE FUNCTION converge.cart_gin_extract_value(converge.cart, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'map_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_gin_extract_value(converge.cart, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.cart_gin_extract_query(converge.cart, internal, int2, internal, internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'map_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_gin_extract_query(converge.cart, internal, int2, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.cart_gin_consistent(internal, int2, converge.cart, int4, internal, internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_gin_consistent(internal, int2, converge.cart, int4, internal, internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.cart_gin_triconsistent(internal, int2, converge.cart, int4, internal, internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'map_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_gin_triconsistent(internal, int2, converge.cart, int4, internal, internal, internal) IS
	'support of GIN indexes';

-- Updates

CREATE FUNCTION converge.cart(jsonb) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.cart(jsonb) IS
	'a new cart with these quantities, put in by this node';

CREATE FUNCTION converge.assign(cart converge.cart, value jsonb) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_assign' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.assign(converge.cart, jsonb) IS
	'the cart after the updates that lead to these quantities';

CREATE FUNCTION converge.add(cart converge.cart, sku text, n bigint DEFAULT 1) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.add(converge.cart, text, bigint) IS
	'the cart with n more of an article';

CREATE FUNCTION converge.remove(cart converge.cart, sku text) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_remove_all' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.cart, text) IS
	'the cart without an article, as far as it was seen here';

CREATE FUNCTION converge.remove(cart converge.cart, sku text, n bigint) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_remove' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.cart, text, bigint) IS
	'the cart with n less of an article, or with none of it if there are not more';

CREATE FUNCTION converge.reset(cart converge.cart) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.cart) IS
	'the cart without anything that this node has seen; what other nodes do at the same time stays';

-- Reads

CREATE FUNCTION converge.value(cart converge.cart) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'cart_to_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.cart) IS
	'an object of quantities';

CREATE FUNCTION converge.quantity(cart converge.cart, sku text) RETURNS bigint
	AS 'MODULE_PATHNAME', 'cart_quantity' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.quantity(converge.cart, text) IS
	'how many of an article are in the cart, 0 if none';

CREATE FUNCTION converge.items(cart converge.cart, OUT sku text, OUT quantity bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'cart_items' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.items(converge.cart) IS
	'what is in the cart, in order of the bytes of the articles';

CREATE CAST (converge.cart AS jsonb)
	WITH FUNCTION converge.value(converge.cart) AS ASSIGNMENT;
COMMENT ON CAST (converge.cart AS jsonb) IS
	'an object of quantities';

CREATE CAST (jsonb AS converge.cart)
	WITH FUNCTION converge.cart(jsonb) AS ASSIGNMENT;
COMMENT ON CAST (jsonb AS converge.cart) IS
	'a new cart with these quantities, put in by this node';

-- Keys

CREATE OPERATOR converge.? (
	FUNCTION = converge.cart_has,
	LEFTARG = converge.cart,
	RIGHTARG = text,
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.? (converge.cart, text) IS
	'does the cart have this article?';

CREATE OPERATOR converge.?| (
	FUNCTION = converge.cart_has_any,
	LEFTARG = converge.cart,
	RIGHTARG = text[],
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.?| (converge.cart, text[]) IS
	'does the cart have any of these articles?';

CREATE OPERATOR converge.?& (
	FUNCTION = converge.cart_has_all,
	LEFTARG = converge.cart,
	RIGHTARG = text[],
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.?& (converge.cart, text[]) IS
	'does the cart have all of these articles?';

-- Index

CREATE OPERATOR CLASS converge.cart_gin_ops DEFAULT FOR TYPE converge.cart USING gin AS
	OPERATOR 1 converge.? (converge.cart, text),
	OPERATOR 2 converge.?| (converge.cart, text[]),
	OPERATOR 3 converge.?& (converge.cart, text[]),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.cart_gin_extract_value(converge.cart, internal),
	FUNCTION 3 converge.cart_gin_extract_query(converge.cart, internal, int2, internal, internal, internal, internal),
	FUNCTION 4 converge.cart_gin_consistent(internal, int2, converge.cart, int4, internal, internal, internal, internal),
	FUNCTION 6 converge.cart_gin_triconsistent(internal, int2, converge.cart, int4, internal, internal, internal),
	STORAGE bytea;
COMMENT ON OPERATOR CLASS converge.cart_gin_ops USING gin IS
	'articles, for the operators ?, ?| and ?&';
COMMENT ON OPERATOR FAMILY converge.cart_gin_ops USING gin IS
	'articles, for the operators ?, ?| and ?&';

-- Comparison with plain values



CREATE FUNCTION converge.cart_eq_jsonb(converge.cart, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_eq_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_eq_jsonb(converge.cart, jsonb) IS
	'implementation of operator =';

CREATE FUNCTION converge.jsonb_eq_cart(jsonb, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_eq_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_eq_cart(jsonb, converge.cart) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.cart_eq_jsonb,
	LEFTARG = converge.cart,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.cart, jsonb) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.jsonb_eq_cart,
	LEFTARG = jsonb,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (jsonb, converge.cart) IS
	'equal, compared by value';

CREATE FUNCTION converge.cart_ne_jsonb(converge.cart, jsonb) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_ne_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_ne_jsonb(converge.cart, jsonb) IS
	'implementation of operator <>';

CREATE FUNCTION converge.jsonb_ne_cart(jsonb, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'jsonb_ne_crdt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.jsonb_ne_cart(jsonb, converge.cart) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.cart_ne_jsonb,
	LEFTARG = converge.cart,
	RIGHTARG = jsonb,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.cart, jsonb) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.jsonb_ne_cart,
	LEFTARG = jsonb,
	RIGHTARG = converge.cart,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (jsonb, converge.cart) IS
	'not equal, compared by value';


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
/*
 * Type converge.document: collaborative text.
 */



CREATE TYPE converge.document;

CREATE FUNCTION converge.document_in(cstring) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_in' LANGUAGE C STABLE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.document_in(cstring) IS
	'I/O';

CREATE FUNCTION converge.document_out(converge.document) RETURNS cstring
	AS 'MODULE_PATHNAME', 'document_out' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_out(converge.document) IS
	'I/O';

CREATE FUNCTION converge.document_recv(internal) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_recv' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_recv(internal) IS
	'I/O';

CREATE FUNCTION converge.document_send(converge.document) RETURNS bytea
	AS 'MODULE_PATHNAME', 'document_send' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_send(converge.document) IS
	'I/O';

CREATE TYPE converge.document (
	INPUT = converge.document_in,
	OUTPUT = converge.document_out,
	RECEIVE = converge.document_recv,
	SEND = converge.document_send,
	STORAGE = extended
);

CREATE FUNCTION converge.document() RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.document() IS
	'the empty document';

CREATE FUNCTION converge.merge(a converge.document, b converge.document) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.document, converge.document) IS
	'least value that contains both: every update that either has seen';

CREATE FUNCTION converge.delta(old converge.document, new converge.document) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.document, converge.document) IS
	'what the new value has beyond the old: merged into the old it gives the new';

CREATE AGGREGATE converge.merge(converge.document) (
	SFUNC = converge.merge,
	STYPE = converge.document,
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.document) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.document, converge.document) IS
	'merge';

CREATE FUNCTION converge.document_le(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_le(converge.document, converge.document) IS
	'implementation of operator <=';

CREATE FUNCTION converge.document_ge(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_ge(converge.document, converge.document) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.document_le,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.document, converge.document) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.document_ge,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.document, converge.document) IS
	'the first value contains every update in the second';


CREATE FUNCTION converge.document_eq(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_eq(converge.document, converge.document) IS
	'implementation of operator =';

CREATE FUNCTION converge.document_ne(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_ne(converge.document, converge.document) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.document_eq,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES
);
COMMENT ON OPERATOR converge.= (converge.document, converge.document) IS
	'equal states, which is more than equal texts';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.document_ne,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.document, converge.document) IS
	'not equal';

CREATE FUNCTION converge.document_hash(converge.document) RETURNS integer
	AS 'MODULE_PATHNAME', 'document_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_hash(converge.document) IS
	'hash';

CREATE FUNCTION converge.document_hash_extended(converge.document, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', 'document_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_hash_extended(converge.document, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.document_ops DEFAULT FOR TYPE converge.document USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.document_hash(converge.document),
	FUNCTION 2 converge.document_hash_extended(converge.document, bigint);
COMMENT ON OPERATOR CLASS converge.document_ops USING hash IS
	'equality of states';
COMMENT ON OPERATOR FAMILY converge.document_ops USING hash IS
	'equality of states';


CREATE FUNCTION converge.document_sort_lt(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_sort_lt(converge.document, converge.document) IS
	'implementation of operator *<';

CREATE FUNCTION converge.document_sort_le(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_sort_le(converge.document, converge.document) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.document_sort_gt(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_sort_gt(converge.document, converge.document) IS
	'implementation of operator *>';

CREATE FUNCTION converge.document_sort_ge(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_sort_ge(converge.document, converge.document) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.document_sort_cmp(converge.document, converge.document) RETURNS integer
	AS 'MODULE_PATHNAME', 'crdt_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_sort_cmp(converge.document, converge.document) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.document_sort_lt,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.document, converge.document) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.document_sort_le,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.document, converge.document) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.document_sort_gt,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.document, converge.document) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.document_sort_ge,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.document, converge.document) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.document_ops DEFAULT FOR TYPE converge.document USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.document_sort_cmp(converge.document, converge.document);
COMMENT ON OPERATOR CLASS converge.document_ops USING btree IS
	'by value, and of equal values by state';
COMMENT ON OPERATOR FAMILY converge.document_ops USING btree IS
	'by value, and of equal values by state';


CREATE FUNCTION converge.document_value_eq(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.value_eq_support;
COMMENT ON FUNCTION converge.document_value_eq(converge.document, converge.document) IS
	'implementation of operator =';

CREATE FUNCTION converge.document_value_ne(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'crdt_value_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_value_ne(converge.document, converge.document) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.document_value_eq,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.document, converge.document) IS
	'equal';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.document_value_ne,
	LEFTARG = converge.document,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.document, converge.document) IS
	'not equal';
COMMENT ON TYPE converge.document IS
	'collaborative text, as in document "Hello" {london@770000000000001 start "Hello"}';

-- Updates

CREATE FUNCTION converge.document(text) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_from_text' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.document(text) IS
	'a new document, with this text written by this node';

CREATE FUNCTION converge.insert(document converge.document, "position" integer, inserted text) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_insert' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.insert(converge.document, integer, text) IS
	'the document with a text inserted, so that it begins at this position (from 1)';

CREATE FUNCTION converge.delete(document converge.document, "position" integer, length integer) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_delete' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.delete(converge.document, integer, integer) IS
	'the document without so many characters from this position (from 1) on';

CREATE FUNCTION converge.edit(document converge.document, new_text text) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_edit' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.edit(converge.document, text) IS
	'the document with this text, by the fewest insertions and deletions';

-- Reads

CREATE FUNCTION converge.value(document converge.document) RETURNS text
	AS 'MODULE_PATHNAME', 'document_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.document) IS
	'the text';

CREATE FUNCTION converge.length(document converge.document) RETURNS integer
	AS 'MODULE_PATHNAME', 'document_length' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.length(converge.document) IS
	'number of characters of the text';

CREATE FUNCTION converge.authors(document converge.document, OUT replica text, OUT "position" integer, OUT length integer, OUT content text, OUT written timestamptz) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'document_authors' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.authors(converge.document) IS
	'who wrote which part of the text, and when the latest of it';

CREATE CAST (converge.document AS text)
	WITH FUNCTION converge.value(converge.document) AS ASSIGNMENT;
COMMENT ON CAST (converge.document AS text) IS
	'the text';

CREATE CAST (text AS converge.document)
	WITH FUNCTION converge.document(text) AS ASSIGNMENT;
COMMENT ON CAST (text AS converge.document) IS
	'a new document, with this text written by this node';

-- Comparison with plain values



CREATE FUNCTION converge.document_eq_text(converge.document, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_eq_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_eq_text(converge.document, text) IS
	'implementation of operator =';

CREATE FUNCTION converge.text_eq_document(text, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_eq_document' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_eq_document(text, converge.document) IS
	'implementation of operator =';


CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.document_eq_text,
	LEFTARG = converge.document,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.document, text) IS
	'equal, compared by value';

CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.text_eq_document,
	LEFTARG = text,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (text, converge.document) IS
	'equal, compared by value';

CREATE FUNCTION converge.document_ne_text(converge.document, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_ne_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_ne_text(converge.document, text) IS
	'implementation of operator <>';

CREATE FUNCTION converge.text_ne_document(text, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'text_ne_document' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.text_ne_document(text, converge.document) IS
	'implementation of operator <>';


CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.document_ne_text,
	LEFTARG = converge.document,
	RIGHTARG = text,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.document, text) IS
	'not equal, compared by value';

CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.text_ne_document,
	LEFTARG = text,
	RIGHTARG = converge.document,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (text, converge.document) IS
	'not equal, compared by value';
-- Tables of the extension.  C code addresses columns by number: the order is
-- part of the interface.  One file in C knows the columns of a table.

CREATE TABLE converge.node (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton),
    replica_id text NOT NULL,
    node_name text NOT NULL,
    origin int4 NOT NULL,
    system_identifier int8 NOT NULL,
    timeline int4 NOT NULL,
    database_oid oid NOT NULL,
    file_id int8 NOT NULL,
    stamp_ceiling int8 NOT NULL,
    log_segment int4 NOT NULL,
    stable converge.vclock NOT NULL,
    since timestamptz NOT NULL,
    confirmed_seq int8 NOT NULL
);
COMMENT ON TABLE converge.node IS 'identity of this node, one row';

CREATE TABLE converge.origins (
    id int4 PRIMARY KEY,
    replica_id text NOT NULL,
    moved_seq int8 NOT NULL
);
COMMENT ON TABLE converge.origins IS 'replica ids known here, by local number';
COMMENT ON COLUMN converge.origins.moved_seq IS 'entries of a former identity of this node, up to this one, go on under a later one; 0: none';

CREATE TABLE converge.progress (
    origin int4 PRIMARY KEY,
    seq int8 NOT NULL,
    stamp int8 NOT NULL,
    horizon int8 NOT NULL,
    floor int8 NOT NULL,
    own_seq int8 NOT NULL
) WITH (fillfactor = 50);
COMMENT ON TABLE converge.progress IS 'last entry of each origin that is applied here';

CREATE TABLE converge.descriptors (
    hash int8 NOT NULL,
    body bytea NOT NULL
);
CREATE INDEX descriptors_hash_idx ON converge.descriptors (hash);
COMMENT ON TABLE converge.descriptors IS 'table descriptions that log entries refer to';

CREATE TABLE converge.tombstones (
    relid oid NOT NULL,
    keyhash int8 NOT NULL,
    key bytea NOT NULL,
    state converge.row_state NOT NULL,
    image bytea NOT NULL
);
CREATE INDEX tombstones_key_idx ON converge.tombstones (relid, keyhash);
COMMENT ON TABLE converge.tombstones IS 'deleted rows that a concurrent write may still reach';

-- A row with a body is a pack; one without says which of its tombstones were taken (src/catalog/packs.c).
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

CREATE TABLE converge.quarantine (
    relid oid NOT NULL,
    keyhash int8 NOT NULL,
    key bytea NOT NULL,
    state converge.row_state NOT NULL,
    image bytea NOT NULL,
    reason text NOT NULL,
    detail text,
    since timestamptz NOT NULL DEFAULT pg_catalog.now()
);
CREATE INDEX quarantine_key_idx ON converge.quarantine (relid, keyhash);
COMMENT ON TABLE converge.quarantine IS 'rows quarantined because they violate a constraint here';

CREATE TABLE converge.reasons (
    relid oid NOT NULL,
    keyhash int8 NOT NULL,
    quarantined int8 NOT NULL
);
CREATE INDEX reasons_key_idx ON converge.reasons (relid, keyhash);
ALTER TABLE converge.reasons REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.reasons IS 'visible rows that are in the way of quarantined rows, both by the hash of the key';

CREATE TABLE converge.replicated (
    relid oid PRIMARY KEY,
    key_index oid NOT NULL,
    on_delete int2 NOT NULL,
    granularity int2 NOT NULL,
    since timestamptz NOT NULL DEFAULT pg_catalog.now(),
    key_columns int2[] NOT NULL
);
COMMENT ON TABLE converge.replicated IS 'replicated tables; see the view converge.tables';

CREATE TABLE converge.uncaptured (
    relid oid NOT NULL,
    since timestamptz NOT NULL
);
COMMENT ON TABLE converge.uncaptured IS 'replicated tables that were written to while their triggers were disabled';

CREATE TABLE converge.replicated_columns (
    relid oid NOT NULL,
    attname name NOT NULL,
    unit int8 NOT NULL
);
CREATE INDEX replicated_columns_relid_idx ON converge.replicated_columns (relid);
COMMENT ON TABLE converge.replicated_columns IS 'columns that move as a group: unit is shared';

CREATE TABLE converge.column_strategies (
    relid oid NOT NULL,
    attname name NOT NULL,
    strategy text NOT NULL,
    replica text NOT NULL,
    stamp int8 NOT NULL,
    attnum int2 NOT NULL
);
CREATE INDEX column_strategies_relid_idx ON converge.column_strategies (relid);
COMMENT ON TABLE converge.column_strategies IS 'what set_strategy() was told, by which node and when; the latest is valid';

CREATE TABLE converge.peer_state (
    name text PRIMARY KEY,
    paused bool NOT NULL
);
COMMENT ON TABLE converge.peer_state IS 'what peer_pause() and peer_resume() have set';

CREATE TABLE converge.members (
    node_name text PRIMARY KEY,
    replica_id text NOT NULL,
    forgotten bool NOT NULL DEFAULT false,
    since timestamptz NOT NULL DEFAULT pg_catalog.now()
);
COMMENT ON TABLE converge.members IS 'all nodes heard of, each with its latest replica id; forgotten ones hold nothing back';

CREATE TABLE converge.conflict_log (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at timestamptz NOT NULL DEFAULT pg_catalog.clock_timestamp(),
    relid oid NOT NULL,
    schema_name text NOT NULL,
    table_name text NOT NULL,
    conflict_type text NOT NULL,
    decision text NOT NULL,
    key jsonb,
    local_row jsonb,
    remote_row jsonb,
    local_clock converge.vclock,
    remote_clock converge.vclock,
    origin text NOT NULL
);
-- not a hash index, where each insert would walk through all conflicts of its row
CREATE INDEX conflict_log_key_idx ON converge.conflict_log (pg_catalog.jsonb_hash_extended(key, 0));
COMMENT ON TABLE converge.conflict_log IS 'conflicts that apply resolved; see the view converge.conflicts';

-- The change log: a ring of segments below one parent, of two tables each.
-- own_N has what was committed here, in order and without an index
-- (src/log/ownlog.c); log_N the entries of other origins, several to a row
-- (src/log/batch.c), and parts.  A
-- column that says nothing is null.  Values stay in line up to a page: entries
-- are read once or twice and then cut as a whole.
CREATE TABLE converge.log (
    seq int8 NOT NULL,
    stamp int8 NOT NULL,
    origin int4 NOT NULL,
    part int4,
    prev_seq int8,
    spill int8,
    body bytea NOT NULL
);
COMMENT ON TABLE converge.log IS 'change log: committed transactions of all origins';
ALTER TABLE converge.log ALTER COLUMN body SET STORAGE EXTERNAL;
CREATE TABLE converge.log_0 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off);
CREATE TABLE converge.log_1 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off);
CREATE TABLE converge.log_2 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off);
CREATE TABLE converge.log_3 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off);
CREATE TABLE converge.log_4 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off);
CREATE TABLE converge.log_5 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off);
CREATE TABLE converge.log_6 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off);
CREATE TABLE converge.log_7 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off);
CREATE INDEX log_0_idx ON converge.log_0 (origin, seq, part);
CREATE INDEX log_1_idx ON converge.log_1 (origin, seq, part);
CREATE INDEX log_2_idx ON converge.log_2 (origin, seq, part);
CREATE INDEX log_3_idx ON converge.log_3 (origin, seq, part);
CREATE INDEX log_4_idx ON converge.log_4 (origin, seq, part);
CREATE INDEX log_5_idx ON converge.log_5 (origin, seq, part);
CREATE INDEX log_6_idx ON converge.log_6 (origin, seq, part);
CREATE INDEX log_7_idx ON converge.log_7 (origin, seq, part);
CREATE TABLE converge.own_0 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off, vacuum_truncate = off);
CREATE TABLE converge.own_1 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off, vacuum_truncate = off);
CREATE TABLE converge.own_2 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off, vacuum_truncate = off);
CREATE TABLE converge.own_3 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off, vacuum_truncate = off);
CREATE TABLE converge.own_4 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off, vacuum_truncate = off);
CREATE TABLE converge.own_5 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off, vacuum_truncate = off);
CREATE TABLE converge.own_6 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off, vacuum_truncate = off);
CREATE TABLE converge.own_7 () INHERITS (converge.log) WITH (toast_tuple_target = 8160, autovacuum_enabled = off, vacuum_truncate = off);
-- What the replicated tables of this node were: entries keep the definition
-- of their time, and are read with it (src/past/history.c).

CREATE TABLE converge.column_history (
    relid oid NOT NULL,
    attnum int2 NOT NULL,
    attname name NOT NULL,
    type_name text NOT NULL,
    unit int8 NOT NULL,
    since int8 NOT NULL,
    fill bytea,
    derived text,
    number int4 NOT NULL DEFAULT 0
);
CREATE INDEX column_history_relid_idx ON converge.column_history (relid);
COMMENT ON TABLE converge.column_history IS 'names and types that columns of replicated tables have had';

CREATE TABLE converge.former_columns (
    relid oid NOT NULL,
    attnum int2 NOT NULL,
    replica text NOT NULL,
    since int8 NOT NULL,
    renewed bool NOT NULL
);
CREATE INDEX former_columns_relid_idx ON converge.former_columns (relid);
COMMENT ON TABLE converge.former_columns IS
    'columns that were dropped and added again, and whose changes may still be of the former one';
COMMENT ON COLUMN converge.former_columns.renewed IS 'the replica has the new column by now, and changes from before are on their way';

CREATE TABLE converge.table_history (
    relid oid NOT NULL,
    schema_name name NOT NULL,
    table_name name NOT NULL,
    since int8 NOT NULL,
    gone int8 NOT NULL,
    passed int8 NOT NULL,
    number int4 NOT NULL DEFAULT 0
);
CREATE INDEX table_history_relid_idx ON converge.table_history (relid);
COMMENT ON TABLE converge.table_history IS 'names that replicated tables have had';
COMMENT ON COLUMN converge.table_history.number IS 'which table of the name it is; 0 or below: noted while descriptions did not say so';
COMMENT ON COLUMN converge.table_history.passed IS 'changes of other nodes that were passed over since the table was dropped or unreplicated here';

-- Dumped, and so readable by all who may dump the database.
CREATE TABLE converge.gone_tables (
    schema_name name NOT NULL,
    table_name name NOT NULL,
    gone int8 NOT NULL,
    PRIMARY KEY (schema_name, table_name)
);
COMMENT ON TABLE converge.gone_tables IS
    'replicated tables that were dropped: what others wrote to them is passed over, where a dump of this node is loaded, too';
GRANT SELECT ON converge.gone_tables TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.gone_tables', '');
-- Row states beside the table, where that has no column for them.

CREATE TYPE converge.relation;

CREATE FUNCTION converge.relation_in(cstring) RETURNS converge.relation
    LANGUAGE C STABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'relation_in';
COMMENT ON FUNCTION converge.relation_in(cstring) IS 'I/O';

CREATE FUNCTION converge.relation_out(converge.relation) RETURNS cstring
    LANGUAGE internal STABLE STRICT PARALLEL SAFE AS 'regclassout';
COMMENT ON FUNCTION converge.relation_out(converge.relation) IS 'I/O';

CREATE TYPE converge.relation (
    INPUT = converge.relation_in,
    OUTPUT = converge.relation_out,
    LIKE = pg_catalog.oid
);
COMMENT ON TYPE converge.relation IS 'a table by its name, as regclass; one that does not exist is 0';

CREATE CAST (converge.relation AS pg_catalog.oid) WITHOUT FUNCTION AS IMPLICIT;
COMMENT ON CAST (converge.relation AS pg_catalog.oid) IS 'OID of the table';

CREATE TABLE converge.states (
    keyhash int8 NOT NULL,
    relid converge.relation NOT NULL,
    key bytea NOT NULL,
    state converge.row_state
) WITH (fillfactor = 80);
CREATE INDEX states_key_idx ON converge.states (relid, keyhash);
ALTER TABLE converge.states REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.states IS
    'states of rows, of tables without a column for them; the empty key stands for all rows that have no entry';
GRANT SELECT ON converge.states TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.states', '');

CREATE FUNCTION converge.load_state() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'load_state';
COMMENT ON FUNCTION converge.load_state() IS
    'trigger: takes row states from a dump, for tables that are there and not replicated yet';
CREATE TRIGGER load_state BEFORE INSERT ON converge.states
    FOR EACH ROW EXECUTE FUNCTION converge.load_state();
-- Trigger functions; converge.replicate() attaches them.

CREATE FUNCTION converge.stamp() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'stamp';
COMMENT ON FUNCTION converge.stamp() IS
    'trigger: gives a row its new state before it is written';

CREATE FUNCTION converge.capture() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'capture';
COMMENT ON FUNCTION converge.capture() IS
    'trigger: captures a row change for the log';

CREATE FUNCTION converge.capture_truncate() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'capture_truncate';
COMMENT ON FUNCTION converge.capture_truncate() IS
    'trigger: captures TRUNCATE as the deletion of every row';

CREATE FUNCTION converge.copied(anyelement) RETURNS anyelement
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'copied';
COMMENT ON FUNCTION converge.copied(anyelement) IS
    'marks a value of another row that is assigned to a column; put into statements by itself';
/*
 * What conflicts apply has resolved, for the owner of the table.
 */

CREATE VIEW converge.conflicts WITH (security_barrier) AS
	SELECT l.id, l.at,
		   CASE WHEN c.oid IS NOT NULL THEN c.oid::pg_catalog.regclass::pg_catalog.text
				ELSE pg_catalog.format('%I.%I', l.schema_name, l.table_name) END AS "table",
		   l.conflict_type, l.decision, l.key, l.local_row, l.remote_row,
		   l.local_clock, l.remote_clock, l.origin
	FROM converge.conflict_log AS l
		 LEFT JOIN pg_catalog.pg_class AS c ON c.oid OPERATOR(pg_catalog.=) l.relid
	WHERE (SELECT r.rolsuper FROM pg_catalog.pg_roles AS r
		   WHERE r.rolname OPERATOR(pg_catalog.=) CURRENT_USER)
	   OR pg_catalog.pg_has_role(c.relowner, 'USAGE');
COMMENT ON VIEW converge.conflicts IS 'conflicts resolved on tables that you own';
COMMENT ON COLUMN converge.conflicts.at IS 'when it was resolved here';
COMMENT ON COLUMN converge.conflicts."table" IS 'the table';
COMMENT ON COLUMN converge.conflicts.conflict_type IS 'insert_exists, update_origin_differs, update_exists, update_missing, update_deleted, delete_origin_differs, delete_missing or multiple_unique_conflicts';
COMMENT ON COLUMN converge.conflicts.decision IS 'apply_remote, keep_local, merge (some columns of each) or set_aside (see converge.quarantine)';
COMMENT ON COLUMN converge.conflicts.key IS 'key of the row';
COMMENT ON COLUMN converge.conflicts.local_row IS 'the row as it was here, NULL if it was absent';
COMMENT ON COLUMN converge.conflicts.remote_row IS 'what the change wrote, NULL for a delete';
COMMENT ON COLUMN converge.conflicts.local_clock IS 'clock of the row here';
COMMENT ON COLUMN converge.conflicts.remote_clock IS 'clock of the row after the change at its origin';
COMMENT ON COLUMN converge.conflicts.origin IS 'replica id of the node whose change it was';
GRANT SELECT ON converge.conflicts TO PUBLIC;
-- Which release every member runs.

CREATE TABLE converge.member_versions (
    node_name text PRIMARY KEY,
    release int4 NOT NULL,
    heard_at int8 NOT NULL
);
COMMENT ON TABLE converge.member_versions IS 'what other nodes run, as last heard: 0.2.0 as 2000; 0: an older one';

CREATE FUNCTION converge.versions(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'versions';
COMMENT ON FUNCTION converge.versions(bytea) IS
    'peer protocol: who runs which version';

CREATE FUNCTION converge.all_run(version text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'all_run';
COMMENT ON FUNCTION converge.all_run(text) IS
    'does every member run at least this version of pg_converge?  One that has not been heard of counts as old';
-- What peers call.  Nobody may but roles named by grant_peer().

CREATE FUNCTION converge.hello(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'hello';
COMMENT ON FUNCTION converge.hello(bytea) IS
    'peer protocol: who is speaking';

CREATE FUNCTION converge.pull(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'pull';
COMMENT ON FUNCTION converge.pull(bytea) IS
    'peer protocol: acknowledge, and get entries of the change log';

REVOKE ALL ON FUNCTION converge.hello(bytea), converge.pull(bytea) FROM PUBLIC;

CREATE FUNCTION converge.follow(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'follow';
COMMENT ON FUNCTION converge.follow(bytea) IS
    'peer protocol: as pull(), and then what else is committed within a moment';

CREATE FUNCTION converge.grant_peer(role name) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'grant_peer';
COMMENT ON FUNCTION converge.grant_peer(name) IS
    'let a role connect as a peer: it can then read all changes of replicated tables, and no more';

CREATE FUNCTION converge.revoke_peer(role name) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'revoke_peer';
COMMENT ON FUNCTION converge.revoke_peer(name) IS
    'undo grant_peer()';

REVOKE ALL ON FUNCTION converge.grant_peer(name), converge.revoke_peer(name) FROM PUBLIC;
/*
 * What a peer's receiver asks when an entry does not carry all that it needs
 * of a row.  Granted to peers with the other functions of the protocol.
 */

CREATE FUNCTION converge.fetch(request bytea) RETURNS bytea
	AS 'MODULE_PATHNAME', 'converge_fetch' LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE;
COMMENT ON FUNCTION converge.fetch(bytea) IS
	'for peers: the whole state of one row';
REVOKE ALL ON FUNCTION converge.fetch(bytea) FROM PUBLIC;
-- The node and its links.

CREATE FUNCTION converge.node_info(
    OUT node_name text, OUT replica_id text, OUT last_seq int8,
    OUT progress converge.vclock, OUT horizon converge.vclock,
    OUT stable converge.vclock, OUT clock timestamptz, OUT version text)
    RETURNS record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'node_info';
COMMENT ON FUNCTION converge.node_info() IS
    'this node: its replica id, last own transaction, what it has of each origin, how fresh, what is stable';

CREATE FUNCTION converge.wait_for_sync("timeout" interval DEFAULT '10s')
    RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'wait_for_sync';
COMMENT ON FUNCTION converge.wait_for_sync(interval) IS
    'wait until every reachable peer has all that is committed here, and this node all that was committed there; false if no peer is reachable';

CREATE FUNCTION converge.peer_pause(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'peer_pause';
COMMENT ON FUNCTION converge.peer_pause(text) IS
    'stop taking changes from a peer, across restarts, until peer_resume()';

CREATE FUNCTION converge.peer_resume(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'peer_resume';
COMMENT ON FUNCTION converge.peer_resume(text) IS
    'go on taking changes from a peer where peer_pause() stopped';

CREATE FUNCTION converge.forget_peer(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'forget_peer';
COMMENT ON FUNCTION converge.forget_peer(text) IS
    'a node has left for good: keep nothing for it any more; spreads to all nodes';

REVOKE ALL ON FUNCTION converge.peer_pause(text), converge.peer_resume(text),
    converge.forget_peer(text) FROM PUBLIC;

CREATE TABLE converge.former_members (
    replica_id text PRIMARY KEY,
    node_name text NOT NULL,
    progress converge.vclock NOT NULL,
    since timestamptz NOT NULL
);
COMMENT ON TABLE converge.former_members IS 'replica ids that other nodes had until lately: the change log keeps what they have not taken, should one be back';
-- Commands that are sent to other nodes: converge.execute_ddl(), and their results.

-- A replicated table like any other, but made here.  Its rows are in the entries
-- of the transactions that ran the commands.
CREATE TABLE converge.commands (
    id text PRIMARY KEY,
    command text NOT NULL,
    role text NOT NULL,
    settings text[] NOT NULL,
    issued_at timestamptz NOT NULL,
    _converge converge.row_state
);
COMMENT ON TABLE converge.commands IS 'commands for all nodes: see converge.execute_ddl()';
COMMENT ON COLUMN converge.commands.role IS 'who issued it';
COMMENT ON COLUMN converge.commands.settings IS 'what names and constants in it depend on: name=value';
ALTER TABLE converge.commands ALTER COLUMN _converge SET STORAGE MAIN, ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.commands
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.commands
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.commands
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.commands'::pg_catalog.regclass, 'converge.commands_pkey'::pg_catalog.regclass, 0, 1, '{1}');

CREATE TABLE converge.command_results (
    id text PRIMARY KEY,
    done_at timestamptz NOT NULL,
    error text
);
COMMENT ON TABLE converge.command_results IS 'what came of the commands on this node';
COMMENT ON COLUMN converge.command_results.error IS 'why it was not run or has failed; NULL: it was run';

-- Dumped, and so readable by all who may dump the database.
CREATE TABLE converge.seen_commands (id text PRIMARY KEY);
COMMENT ON TABLE converge.seen_commands IS
    'commands that have come here: none is run again, where a dump of this node is loaded neither';
GRANT SELECT ON converge.seen_commands TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.seen_commands', '');

CREATE FUNCTION converge.execute_ddl(command text) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'execute_ddl';
COMMENT ON FUNCTION converge.execute_ddl(text) IS
    'run a command here and send it to all nodes, which decide by converge.accept_ddl; returns its id';

CREATE FUNCTION converge.run_ddl(id text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'run_ddl';
COMMENT ON FUNCTION converge.run_ddl(text) IS
    'run a command of another node here that was not run or has failed';

REVOKE ALL ON FUNCTION converge.execute_ddl(text), converge.run_ddl(text) FROM PUBLIC;
-- Replicated tables: administration.

CREATE FUNCTION converge.replicate("table" regclass, key name DEFAULT NULL,
    granularity text DEFAULT 'column', on_delete text DEFAULT 'lww', state text DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate';
COMMENT ON FUNCTION converge.replicate(regclass, name, text, text, text) IS
    'replicate a table; key: name of the unique index that identifies rows, if not the primary key; state: column or outside, where row states are kept, if not as converge.default_state says';

CREATE FUNCTION converge.move_state("table" regclass, place text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'move_state';
COMMENT ON FUNCTION converge.move_state(regclass, text) IS
    'keep the row states of a replicated table elsewhere on this node: column or outside';

CREATE FUNCTION converge.state("row" anyelement) RETURNS converge.row_state
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'state';
COMMENT ON FUNCTION converge.state(anyelement) IS
    'state of a row of a replicated table, wherever it is kept, as in SELECT converge.state(t) FROM t';

CREATE TABLE converge.replicated_schemas (
    schema oid PRIMARY KEY,
    exclude name[] NOT NULL
);
COMMENT ON TABLE converge.replicated_schemas IS
    'schemas whose new tables are replicated, and the names of those that are not';

CREATE FUNCTION converge.replicate_schema(schema name, exclude name[] DEFAULT NULL,
    future boolean DEFAULT NULL) RETURNS SETOF regclass
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_schema';
COMMENT ON FUNCTION converge.replicate_schema(name, name[], boolean) IS
    'replicate every permanent table of a schema that is not replicated yet; exclude: names of tables that are not; future: those that are created later, too';

CREATE FUNCTION converge.unreplicate("table" regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unreplicate';
COMMENT ON FUNCTION converge.unreplicate(regclass) IS
    'stop replicating a table on this node; its rows and strategies stay';

CREATE FUNCTION converge.set_strategy("table" regclass, column_name name, strategy text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_strategy';
COMMENT ON FUNCTION converge.set_strategy(regclass, name, text) IS
    'how concurrent writes to a column are merged';

CREATE FUNCTION converge.initial_state() RETURNS converge.row_state
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'initial_state';
COMMENT ON FUNCTION converge.initial_state() IS
    'internal: state of a row that replicate() finds in a table';

CREATE VIEW converge.tables AS
    SELECT r.relid::pg_catalog.regclass AS "table",
        CASE WHEN i.keyless THEN NULL ELSE r.key_index::pg_catalog.regclass END AS key,
        i.keyless,
        CASE r.granularity WHEN 0 THEN 'column' ELSE 'row' END AS granularity,
        CASE r.on_delete WHEN 0 THEN 'lww' WHEN 1 THEN 'delete_wins' ELSE 'update_wins' END AS on_delete,
        (SELECT pg_catalog.array_agg(g.columns ORDER BY g.columns)
            FROM (SELECT pg_catalog.string_agg(pg_catalog.quote_ident(c.attname), ', ' ORDER BY c.attname) AS columns
                FROM converge.replicated_columns c
                WHERE c.relid OPERATOR(pg_catalog.=) r.relid GROUP BY c.unit) g) AS column_groups,
        (SELECT pg_catalog.count(*) OPERATOR(pg_catalog.=) 3 FROM pg_catalog.pg_trigger t
            WHERE t.tgrelid OPERATOR(pg_catalog.=) r.relid AND t.tgenabled IN ('O', 'A')
            AND t.tgname IN ('~~converge_stamp', '!converge_capture', '~~converge_truncate')) AS capturing,
        r.since,
        (SELECT pg_catalog.count(*) FROM converge.quarantine q
            WHERE q.relid OPERATOR(pg_catalog.=) r.relid) AS rows_set_aside,
        CASE WHEN EXISTS (SELECT FROM converge.states s WHERE s.relid OPERATOR(pg_catalog.=) r.relid
            AND s.keyhash OPERATOR(pg_catalog.=) pg_catalog.int8 '-9223372036854775808'
            AND s.key OPERATOR(pg_catalog.=) '') THEN 'outside' ELSE 'column' END AS state
    FROM converge.replicated r
    LEFT JOIN LATERAL (SELECT x.indkey[0] OPERATOR(pg_catalog.=) 0 AS keyless
        FROM pg_catalog.pg_index x WHERE x.indexrelid OPERATOR(pg_catalog.=) r.key_index) i ON true
    WHERE NOT EXISTS (SELECT FROM pg_catalog.pg_class c WHERE c.oid OPERATOR(pg_catalog.=) r.relid
        AND c.relnamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace);
COMMENT ON VIEW converge.tables IS 'replicated tables of this node';
COMMENT ON COLUMN converge.tables."table" IS 'the table';
COMMENT ON COLUMN converge.tables.key IS 'unique index that identifies rows, NULL if keyless';
COMMENT ON COLUMN converge.tables.keyless IS 'rows are identified by their first write';
COMMENT ON COLUMN converge.tables.granularity IS 'what the latest write wins: each column, or the whole row';
COMMENT ON COLUMN converge.tables.on_delete IS 'what a delete does to concurrent updates';
COMMENT ON COLUMN converge.tables.column_groups IS 'columns that move together because a constraint ties them';
COMMENT ON COLUMN converge.tables.capturing IS 'false when triggers are disabled: local changes do not spread';
COMMENT ON COLUMN converge.tables.since IS 'when replicate() was called here';
COMMENT ON COLUMN converge.tables.rows_set_aside IS 'rows that violate a constraint here, see converge.quarantine';
COMMENT ON COLUMN converge.tables.state IS 'where row states are kept: column, or outside of the table';

CREATE FUNCTION converge.holds(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'holds';
COMMENT ON FUNCTION converge.holds(bytea) IS
    'peer protocol: what rows these tables have, or what they have been';

-- Partitions.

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

-- Subscriptions of the server.

CREATE FUNCTION converge.capture_subscriptions("table" regclass, capture boolean DEFAULT true) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'capture_subscriptions';
COMMENT ON FUNCTION converge.capture_subscriptions(regclass, boolean) IS
    'send what subscriptions of this server write to a replicated table to the other nodes, or do not';
-- Ids that are unique across nodes.

CREATE TABLE converge.own_numbers (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton),
    node_name text NOT NULL,
    number int4 NOT NULL,
    total int4 NOT NULL
);
COMMENT ON TABLE converge.own_numbers IS 'which of how many numbers are this node''s: see converge.own_sequences()';

-- The source code that gives a column its values: its default, or what a trigger before INSERT
-- assigns to it, and the functions that these call.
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

CREATE VIEW converge.drawn_sequences AS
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
GRANT SELECT ON converge.drawn_sequences TO PUBLIC;

CREATE VIEW converge.loose_sequences AS
    SELECT s.oid AS sequence, s.relnamespace AS schema, q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max
    FROM pg_catalog.pg_class s JOIN pg_catalog.pg_sequence q ON q.seqrelid OPERATOR(pg_catalog.=) s.oid
    WHERE s.relpersistence OPERATOR(pg_catalog.<>) 't' AND NOT q.seqcycle
        AND s.oid NOT IN (SELECT d.sequence FROM converge.drawn_sequences d)
        AND NOT EXISTS (SELECT FROM pg_catalog.pg_depend d WHERE d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass AND d.objid OPERATOR(pg_catalog.=) s.oid AND d.deptype OPERATOR(pg_catalog.=) 'e');
COMMENT ON VIEW converge.loose_sequences IS
    'internal: sequences of no column, which the application asks itself';

CREATE FUNCTION converge.own_sequences(number int4, "of" int4) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'own_sequences';
COMMENT ON FUNCTION converge.own_sequences(int4, int4) IS
    'this node''s sequences give out every "of"th number from "number" on; returns how many sequences there are';
REVOKE ALL ON FUNCTION converge.own_sequences(int4, int4) FROM PUBLIC;

CREATE FUNCTION converge.next_id() RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'next_id';
COMMENT ON FUNCTION converge.next_id() IS
    'a number that no other node gives out, larger than those before it: for DEFAULT';

CREATE FUNCTION converge.uuid7() RETURNS uuid
    LANGUAGE C VOLATILE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'uuid7';
COMMENT ON FUNCTION converge.uuid7() IS
    'a UUID of version 7, ordered by time: for DEFAULT';
-- Publishing the replicated tables for logical replication.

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
-- The parts of an application that the column _converge affects.

CREATE FUNCTION converge.table_risks("table" regclass)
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
COMMENT ON FUNCTION converge.table_risks(regclass) IS
    'triggers, functions and views that the column "_converge" of a replicated table breaks or changes, and what to write instead';
-- Strategies: how concurrent writes to a column are merged.

CREATE FUNCTION converge.set_strategy("table" regclass, strategy text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_table_strategy';
COMMENT ON FUNCTION converge.set_strategy(regclass, text) IS
    'set the strategy of every column of a table that can have one: siblings, lww or, of a table replicated by row, function:schema.name with name(mine t, theirs t, info jsonb) returns t';

CREATE FUNCTION converge.reset("table" regclass, column_name name, key jsonb DEFAULT '{}') RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'reset_counter';
COMMENT ON FUNCTION converge.reset(regclass, name, jsonb) IS
    'set a counter column to zero, exactly: what this node has seen is taken back, and nothing else; key: only rows that contain it';

-- for literals: reset('t', 'c') would not know whether 't' is a table or a value
CREATE FUNCTION converge.reset("table" text, column_name name, key jsonb DEFAULT '{}') RETURNS bigint
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    AS 'SELECT converge.reset($1::pg_catalog.regclass, $2, $3)';
COMMENT ON FUNCTION converge.reset(text, name, jsonb) IS
    'set a counter column to zero, exactly; the table by name';

CREATE FUNCTION converge.siblings("table" anyelement, key jsonb,
    OUT sibling anyelement, OUT writer text, OUT written_at timestamptz) RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'siblings';
COMMENT ON FUNCTION converge.siblings(anyelement, jsonb) IS
    'all concurrent versions of a row, as siblings(NULL::my_table, ''{"id": 1}''); one if there is no conflict';

CREATE FUNCTION converge.resolve("row" anyelement) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'resolve';
COMMENT ON FUNCTION converge.resolve(anyelement) IS
    'end the conflict of a row, on every node: it becomes this one';

CREATE FUNCTION converge.explain_conflict("table" regclass, key jsonb) RETURNS SETOF text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'explain_conflict';
COMMENT ON FUNCTION converge.explain_conflict(regclass, jsonb) IS
    'what was written where and when to a row, what won and why, in words';

CREATE FUNCTION converge.check_merge(function text, samples text, OUT law text, OUT example text) RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_merge';
COMMENT ON FUNCTION converge.check_merge(text, text) IS
    'counter-examples to a merge function being commutative, associative and idempotent, among the values of a query''s only column';

CREATE VIEW converge.strategies AS
    SELECT s.relid::pg_catalog.regclass AS "table", s.attname AS column_name,
        pg_catalog.regexp_replace(s.strategy, '^row_', '') AS strategy, s.replica AS set_by,
        pg_catalog.timestamptz '2000-01-01 00:00:00+00' OPERATOR(pg_catalog.+)
            (s.stamp OPERATOR(pg_catalog.*) pg_catalog.interval '1 microsecond') AS set_at
    FROM converge.column_strategies s;
COMMENT ON VIEW converge.strategies IS 'strategies of columns, as set by set_strategy() on any node';
COMMENT ON COLUMN converge.strategies."table" IS 'the table';
COMMENT ON COLUMN converge.strategies.column_name IS 'the column';
COMMENT ON COLUMN converge.strategies.strategy IS 'its strategy';
COMMENT ON COLUMN converge.strategies.set_by IS 'replica id of the node where it was set';
COMMENT ON COLUMN converge.strategies.set_at IS 'when it was set';
GRANT SELECT ON converge.strategies TO PUBLIC;
-- Event triggers that keep replicated tables fit to be replicated.

CREATE FUNCTION converge.ddl_start() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_start';
COMMENT ON FUNCTION converge.ddl_start() IS
    'event trigger: checks what a replicated table is about to become: partitions, types of columns with a strategy';

CREATE FUNCTION converge.ddl_end() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_end';
COMMENT ON FUNCTION converge.ddl_end() IS
    'event trigger: follows and checks DDL on replicated tables';

CREATE FUNCTION converge.ddl_drop() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_drop';
COMMENT ON FUNCTION converge.ddl_drop() IS
    'event trigger: forgets dropped tables, protects parts of replicated ones';

CREATE EVENT TRIGGER converge_ddl_start ON ddl_command_start
    WHEN TAG IN ('ALTER TABLE')
    EXECUTE FUNCTION converge.ddl_start();
COMMENT ON EVENT TRIGGER converge_ddl_start IS 'checks ATTACH PARTITION to, and types of columns of, a replicated table';
ALTER EVENT TRIGGER converge_ddl_start ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_end ON ddl_command_end
    WHEN TAG IN ('ALTER TABLE', 'ALTER FOREIGN TABLE', 'ALTER TRIGGER', 'CREATE FOREIGN TABLE',
        'CREATE SCHEMA', 'CREATE TABLE', 'CREATE TRIGGER')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_end IS 'follows and checks DDL on replicated tables';
ALTER EVENT TRIGGER converge_ddl_end ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_drop ON sql_drop
    EXECUTE FUNCTION converge.ddl_drop();
COMMENT ON EVENT TRIGGER converge_ddl_drop IS 'forgets dropped tables, protects parts of replicated ones';
ALTER EVENT TRIGGER converge_ddl_drop ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_names ON ddl_command_end
    WHEN TAG IN ('ALTER DOMAIN', 'ALTER SCHEMA', 'ALTER SEQUENCE', 'ALTER TYPE')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_names IS 'follows names of schemas and types that replicated tables are known by';
ALTER EVENT TRIGGER converge_ddl_names ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_made ON ddl_command_end
    WHEN TAG IN ('CREATE TABLE AS', 'SELECT INTO')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_made IS 'replicates new tables of schemas that are replicated as a whole';
ALTER EVENT TRIGGER converge_ddl_made ENABLE ALWAYS;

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
-- What a majority of voters decides.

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

-- A replicated table like any other, but made here, as converge.commands is.
CREATE TABLE converge.guards (
    table_name text,
    index_name text,
    definition text NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (table_name, index_name)
);
COMMENT ON TABLE converge.guards IS 'indexes whose values one row has, on all nodes: see converge.unique_everywhere()';
-- Sessions must also learn of rows that come from other nodes.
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
/*
 * Comparing a table between nodes.
 */

CREATE FUNCTION converge.digest("table" regclass) RETURNS text
	AS 'MODULE_PATHNAME', 'converge_digest' LANGUAGE C STABLE STRICT PARALLEL UNSAFE;
COMMENT ON FUNCTION converge.digest(regclass) IS
	'equal on two nodes when the rows of a replicated table and their clocks are: 128-bit sum, and number of rows';
-- What a DBA looks at.

CREATE FUNCTION converge.stat_get_peers(
    OUT name text, OUT state text, OUT replica_id text, OUT pid int4,
    OUT connected_since timestamptz, OUT last_contact timestamptz,
    OUT entries int8, OUT rows int8, OUT bytes int8, OUT transactions int8,
    OUT conflicts int8, OUT fetches int8, OUT retries int8,
    OUT apply_rate float8, OUT lag_entries int8, OUT lag_seconds float8,
    OUT last_error text, OUT last_error_at timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_peers';
COMMENT ON FUNCTION converge.stat_get_peers() IS
    'statistics of the links to peers; see the view converge.stat_peers';

CREATE FUNCTION converge.stat_get_links(
    OUT name text, OUT clock_ahead float8, OUT errors int8,
    OUT lacks_entries int8, OUT lacks_since timestamptz, OUT stats_reset timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_links';
COMMENT ON FUNCTION converge.stat_get_links() IS
    'more statistics of the links to peers; see the view converge.stat_peers';

CREATE VIEW converge.stat_peers AS
    SELECT p.*, pg_catalog.pg_blocking_pids(p.pid) AS blocked_by,
        l.clock_ahead, l.errors, l.lacks_entries, l.lacks_since, l.stats_reset
    FROM converge.stat_get_peers() p
    LEFT JOIN converge.stat_get_links() l ON l.name OPERATOR(pg_catalog.=) p.name;
COMMENT ON VIEW converge.stat_peers IS
    'one row per entry of converge.peers: state of the link, how far behind, last error';
COMMENT ON COLUMN converge.stat_peers.state IS
    'off, connecting, streaming, paused or failed';
COMMENT ON COLUMN converge.stat_peers.apply_rate IS
    'rows applied per second, average of the last seconds';
COMMENT ON COLUMN converge.stat_peers.lag_entries IS
    'transactions of the peer that are not applied here yet, at least; seqs of aborted ones count; null if that is not known';
COMMENT ON COLUMN converge.stat_peers.lag_seconds IS
    'up to how long ago everything the peer wrote is applied here';
COMMENT ON COLUMN converge.stat_peers.last_error IS
    'what holds the link up, and the next step; null once all that comes is applied, while last_error_at says when the latest error was; for members of pg_read_all_stats';
COMMENT ON COLUMN converge.stat_peers.blocked_by IS
    'sessions that hold a lock the receiver waits for';
COMMENT ON COLUMN converge.stat_peers.clock_ahead IS
    'seconds by which its clock is ahead of the one here; null if that is not known';
COMMENT ON COLUMN converge.stat_peers.errors IS
    'how often the link has ended with an error';
COMMENT ON COLUMN converge.stat_peers.lacks_entries IS
    'transactions of this node that the peer has not applied yet, as last heard; null if that is not known';
COMMENT ON COLUMN converge.stat_peers.lacks_since IS
    'writes of this node up to this time are known to have reached the peer';
COMMENT ON COLUMN converge.stat_peers.stats_reset IS
    'since when entries, rows, bytes and other counts are counted';

CREATE FUNCTION converge.stat_get_members(
    OUT node_name text, OUT replica_id text, OUT forgotten bool,
    OUT reported_at timestamptz, OUT last_pull timestamptz,
    OUT kept_entries int8, OUT oldest timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_members';
COMMENT ON FUNCTION converge.stat_get_members() IS
    'what stat_get_hints() says, without its last columns';

CREATE FUNCTION converge.stat_get_hints(
    OUT node_name text, OUT replica_id text, OUT forgotten bool,
    OUT reported_at timestamptz, OUT last_pull timestamptz,
    OUT kept_entries int8, OUT oldest timestamptz,
    OUT bytes int8, OUT expires_at timestamptz, OUT available bool)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_hints';
COMMENT ON FUNCTION converge.stat_get_hints() IS
    'what the log keeps for whom; see the view converge.hints';

CREATE VIEW converge.hints AS
    SELECT * FROM converge.stat_get_hints();
COMMENT ON VIEW converge.hints IS
    'one row per other node heard of: how many entries of this node it still has to take, and since when';
COMMENT ON COLUMN converge.hints.forgotten IS
    'removed with forget_peer(): nothing is kept for it';
COMMENT ON COLUMN converge.hints.kept_entries IS
    'own transactions in the log that the node has not acknowledged, as last heard';
COMMENT ON COLUMN converge.hints.oldest IS
    'own writes up to this time are known to have reached the node';
COMMENT ON COLUMN converge.hints.bytes IS
    'what these transactions take in the log, without the changes of large ones';
COMMENT ON COLUMN converge.hints.expires_at IS
    'they are kept until then at least, if the log stays below converge.max_log_size; null if there are none';
COMMENT ON COLUMN converge.hints.available IS
    'the node was heard of within the heartbeat and five seconds';

CREATE VIEW converge.stat_node AS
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
COMMENT ON VIEW converge.stat_node IS
    'sizes of what this node keeps: change log, tombstones, quarantined rows, conflicts';
-- Joining: copying the rows of a peer.

CREATE TABLE converge.joining (
    peer text PRIMARY KEY,
    state text NOT NULL,
    replica_id text,
    last_seq int8 NOT NULL DEFAULT 0,
    started_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    ended_at timestamptz,
    last_error text
);
COMMENT ON TABLE converge.joining IS 'the latest join of this node; see the view converge.stat_join';

CREATE FUNCTION converge.join(peer text, wait boolean DEFAULT true) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'join';
COMMENT ON FUNCTION converge.join(text, boolean) IS
    'take over all replicated rows of a peer, in place of those that are here; true when it is done';
REVOKE ALL ON FUNCTION converge.join(text, boolean) FROM PUBLIC;

CREATE FUNCTION converge.stat_get_join(OUT peer text, OUT state text, OUT table_name text,
    OUT rows int8, OUT bytes int8)
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_join';
COMMENT ON FUNCTION converge.stat_get_join() IS
    'how far a join is; see the view converge.stat_join';

CREATE VIEW converge.stat_join AS
    SELECT s.peer, s.state, s.table_name, s.rows, s.bytes, j.started_at,
        CASE WHEN j.last_error IS NULL THEN p.last_error ELSE j.last_error END AS last_error
    FROM converge.stat_get_join() s
    LEFT JOIN converge.joining j ON j.peer OPERATOR(pg_catalog.=) s.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) s.peer AND j.ended_at IS NULL
    WHERE s.peer IS NOT NULL;
COMMENT ON VIEW converge.stat_join IS 'how far converge.join() is, or how it has ended';
COMMENT ON COLUMN converge.stat_join.state IS
    'fencing (writes are being ended), copying, catching up, done or failed';
COMMENT ON COLUMN converge.stat_join.table_name IS 'whose rows came last';

CREATE FUNCTION converge.snapshot(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'snapshot';
COMMENT ON FUNCTION converge.snapshot(bytea) IS
    'peer protocol: all replicated rows, for a node that joins';

CREATE FUNCTION converge.beside(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'beside';
COMMENT ON FUNCTION converge.beside(bytea) IS
    'peer protocol: what a node that joins needs beside replicated rows';
-- In which rows do two nodes differ?

CREATE FUNCTION converge.compare("table" regclass, peer text, OUT key jsonb, OUT kind text,
    OUT here jsonb, OUT there jsonb, OUT here_clock converge.vclock, OUT there_clock converge.vclock)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'compare';
COMMENT ON FUNCTION converge.compare(regclass, text) IS
    'rows of a replicated table in which this node and a peer differ for good: lost_here, lost_there, content or gone; changes nothing';

CREATE FUNCTION converge.repair("table" regclass, peer text, keep text DEFAULT 'known') RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'repair';
COMMENT ON FUNCTION converge.repair(regclass, text, text) IS
    'mend the rows that compare() lists, on all nodes: what clocks prove, or also by keeping the version here or there; returns how many';

CREATE FUNCTION converge.digests(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'digests';
COMMENT ON FUNCTION converge.digests(bytea) IS
    'peer protocol: where the rows of a table differ';

CREATE FUNCTION converge.again(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'again';
COMMENT ON FUNCTION converge.again(bytea) IS
    'peer protocol: rows that the peer has lost are sent once more';
-- Quarantined rows in readable form.

CREATE FUNCTION converge.show_key(relid oid, key bytea) RETURNS jsonb
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'show_key';
COMMENT ON FUNCTION converge.show_key(oid, bytea) IS 'for the view converge.quarantined_rows';
CREATE FUNCTION converge.show_row(relid oid, image bytea) RETURNS jsonb
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'show_row';
COMMENT ON FUNCTION converge.show_row(oid, bytea) IS 'for the view converge.quarantined_rows';
REVOKE ALL ON FUNCTION converge.show_key(oid, bytea), converge.show_row(oid, bytea) FROM PUBLIC;

CREATE VIEW converge.quarantined_rows AS
    SELECT c.oid::pg_catalog.regclass AS "table", converge.show_key(q.relid, q.key) AS key,
        converge.show_row(q.relid, q.image) AS "row", q.reason, q.detail, q.since
    FROM converge.quarantine q JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) q.relid;
COMMENT ON VIEW converge.quarantined_rows IS
    'rows that violate a constraint here, and wait until they do not';
-- How a quarantined row ends.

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

-- Only the node that wrote a row unites it, so that this is done once.  But each node discards for itself,
-- because on the writer the row may be visible, or may have been dropped with its partition.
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
-- Tables compared by themselves, and what was found.

CREATE FUNCTION converge.row_on_nodes("table" regclass, key jsonb, OUT node text, OUT "exists" boolean,
    OUT "row" jsonb, OUT clock converge.vclock)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 5 AS 'MODULE_PATHNAME', 'row_on_nodes';
COMMENT ON FUNCTION converge.row_on_nodes(regclass, jsonb) IS
    'a row as each node has it; what clocks prove to be lost is repaired';

CREATE TABLE converge.comparisons (
    relid oid PRIMARY KEY,
    peer text,
    compared_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    tried_at timestamptz,
    seconds float8,
    differences int8 NOT NULL DEFAULT 0,
    repaired int8 NOT NULL DEFAULT 0,
    last_error text
);
COMMENT ON TABLE converge.comparisons IS 'when replicated tables were compared; see the view converge.stat_compare';

CREATE TABLE converge.found_differences (
    relid oid NOT NULL,
    peer text NOT NULL,
    key bytea NOT NULL,
    kind text NOT NULL,
    here_clock converge.vclock,
    there_clock converge.vclock,
    found_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    tried boolean NOT NULL DEFAULT false
);
ALTER TABLE converge.found_differences REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.found_differences IS 'see the view converge.differences';

CREATE VIEW converge.stat_compare AS
    SELECT c.relid::pg_catalog.regclass AS "table", c.peer, CASE WHEN c.peer IS NOT NULL THEN c.compared_at END AS compared_at,
        c.seconds, c.differences, c.repaired, c.last_error
    FROM converge.comparisons c JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) c.relid;
COMMENT ON VIEW converge.stat_compare IS
    'how each table was compared last by itself (converge.compare_interval), and how many rows were repaired in all';
GRANT SELECT ON converge.stat_compare TO pg_monitor;

CREATE VIEW converge.differences AS
    SELECT t.oid::pg_catalog.regclass AS "table", d.peer, converge.show_key(d.relid, d.key) AS key, d.kind,
        d.here_clock, d.there_clock, d.found_at
    FROM converge.found_differences d JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) d.relid;
COMMENT ON VIEW converge.differences IS
    'rows in which a peer was found to differ, and that are not repaired; converge.compare() shows them as they are now';

CREATE FUNCTION converge.compare_rows("table" regclass, peer text, keys bytea[], mend boolean,
    OUT key bytea, OUT kind text, OUT here_clock converge.vclock, OUT there_clock converge.vclock, OUT mended boolean)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'compare_rows';
COMMENT ON FUNCTION converge.compare_rows(regclass, text, bytea[], boolean) IS
    'internal: for the worker that compares tables';
REVOKE ALL ON FUNCTION converge.compare_rows(regclass, text, bytea[], boolean) FROM PUBLIC;
-- How much consistency a session wants, and what it got.

CREATE FUNCTION converge.last_write(OUT seq int8, OUT asked text, OUT reached bool,
    OUT acknowledged text[], OUT missing text[])
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'last_write';
COMMENT ON FUNCTION converge.last_write() IS
    'the latest commit of this session that changed replicated tables: the level it asked for, and which nodes have it by now';

CREATE FUNCTION converge.stat_get_consistency(OUT level text, OUT commits int8, OUT statements int8,
    OUT reached int8, OUT timeouts int8, OUT mean_ms float8, OUT p50_ms float8, OUT p95_ms float8,
    OUT p99_ms float8, OUT within_bound int8, OUT waited_for_bound int8, OUT beyond_bound int8,
    OUT mean_staleness_ms float8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_consistency';
COMMENT ON FUNCTION converge.stat_get_consistency() IS
    'the view converge.stat_consistency';

CREATE VIEW converge.stat_consistency AS
    SELECT * FROM converge.stat_get_consistency();
COMMENT ON VIEW converge.stat_consistency IS
    'one row per level of consistency that was asked for since converge.stat_reset(): how often it was reached, and how long that took';
COMMENT ON COLUMN converge.stat_consistency.timeouts IS
    'waits that ended without the level, also because they were canceled';
COMMENT ON COLUMN converge.stat_consistency.within_bound IS
    'statements with converge.max_staleness that found everything fresh enough; waited_for_bound: that had to wait for it; beyond_bound: that failed, or went on with a warning';

CREATE FUNCTION converge.adaptive_level(OUT level text, OUT since timestamptz,
    OUT failing int8, OUT slow int8, OUT back int8)
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'adaptive_level';
COMMENT ON FUNCTION converge.adaptive_level() IS
    'what level "adaptive" is now and since when, and how often it has changed because waits failed, were slow, or were quick again';

CREATE FUNCTION converge.nodes_with(token text) RETURNS SETOF text
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'nodes_with';
COMMENT ON FUNCTION converge.nodes_with(text) IS
    'the nodes that have all that a session with this token has written or seen, as last heard';

CREATE FUNCTION converge.staleness(OUT node text, OUT seconds float8, OUT entries int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'staleness';
COMMENT ON FUNCTION converge.staleness() IS
    'for each other node, how old at most what this node has of it is, and how many transactions are known to be lacking';

CREATE FUNCTION converge.row_status(tab regclass, key jsonb) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'row_status';
COMMENT ON FUNCTION converge.row_status(regclass, jsonb) IS
    'where the latest version of a row is: spreading, everywhere, or in conflict; null if there is no such row';

CREATE FUNCTION converge.sync_status(OUT status text, OUT nodes int4, OUT silent text[],
    OUT behind text[], OUT lacking_here int8, OUT lacking_elsewhere int8)
    LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS
    'SELECT v.state, v.members, v.silent, v.behind, v.lacking_here, v.lacking_elsewhere FROM converge.sync_verdict() v';
COMMENT ON FUNCTION converge.sync_status() IS
    'for an application''s own page: converged, syncing, partitioned or stalled, with numbers; converge.sync_verdict() says more';
-- Measurements and estimates of how long changes take.

CREATE FUNCTION converge.stat_get_convergence(OUT origin text, OUT entries int8,
    OUT mean_ms float8, OUT p50_ms float8, OUT p95_ms float8, OUT p99_ms float8, OUT max_ms float8,
    OUT buckets int8[])
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_convergence';
COMMENT ON FUNCTION converge.stat_get_convergence() IS
    'the view converge.stat_convergence, and how many entries took 2^0, 2^1, ... 2^31 microseconds or more';

CREATE VIEW converge.stat_convergence AS
    SELECT c.origin, c.entries, c.mean_ms, c.p50_ms, c.p95_ms, c.p99_ms, c.max_ms
    FROM converge.stat_get_convergence() c;
COMMENT ON VIEW converge.stat_convergence IS
    'how long transactions take from their commit on another node to their commit here, and, as "everywhere", from here to all nodes';
COMMENT ON COLUMN converge.stat_convergence.entries IS
    'how many were measured since converge.stat_reset() or the start of the server';
GRANT SELECT ON converge.stat_convergence TO PUBLIC;

CREATE FUNCTION converge.stat_reset() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'stat_reset';
COMMENT ON FUNCTION converge.stat_reset() IS
    'begin to count and measure anew, in converge.stat_convergence, stat_consistency and stat_peers';
REVOKE ALL ON FUNCTION converge.stat_reset() FROM PUBLIC;

CREATE FUNCTION converge.staleness_probability(after interval) RETURNS float8
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'staleness_probability';
COMMENT ON FUNCTION converge.staleness_probability(interval) IS
    'how likely a read here misses a write of another node that was committed so long ago, 0 to 1, as measured; null if nothing was';

CREATE FUNCTION converge.estimate_convergence(nodes int4, topology text DEFAULT 'mesh',
    rtt interval DEFAULT '1ms', apply interval DEFAULT '1ms') RETURNS interval
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'estimate_convergence';
COMMENT ON FUNCTION converge.estimate_convergence(int4, text, interval, interval) IS
    'how long until all nodes have a change: rounds of the topology (mesh, star, ring, chain, random 2), each of a round trip and the time to apply it';

CREATE VIEW converge.stat_conflicts AS
    SELECT c."table" AS table_name, c.conflict_type AS kind, c.decision, pg_catalog.count(*) AS count,
        pg_catalog.count(DISTINCT c.key) AS keys, pg_catalog.max(c.at) AS last_at
    FROM converge.conflicts c GROUP BY c."table", c.conflict_type, c.decision;
COMMENT ON VIEW converge.stat_conflicts IS
    'how many conflicts there were on tables that you own, by table, kind and decision, as long as they are kept';
COMMENT ON COLUMN converge.stat_conflicts.keys IS 'how many different rows';
GRANT SELECT ON converge.stat_conflicts TO PUBLIC;
-- Is everything in sync, and what is to be done?

CREATE FUNCTION converge.sync_verdict(patience interval DEFAULT '0',
    OUT state text, OUT finding text, OUT what_to_do text, OUT members int4,
    OUT silent text[], OUT behind text[], OUT lacking_here int8, OUT lacking_elsewhere int8,
    OUT heard_at timestamptz)
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'sync_verdict';
COMMENT ON FUNCTION converge.sync_verdict(interval) IS
    'is everything in sync?  converged, syncing, stalled or partitioned; with patience, of what was committed when it was asked';

CREATE FUNCTION converge.ready(max_lag interval DEFAULT '10s') RETURNS boolean
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'ready';
COMMENT ON FUNCTION converge.ready(interval) IS
    'for load balancers: is this node in touch with others, at most so far behind, not joining, and meant to be used?';

-- The facts that this node reports, and those that its peers have reported.
CREATE VIEW converge.own_facts AS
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
COMMENT ON VIEW converge.own_facts IS 'internal: what converge.facts() says of this node';

-- For each replicated table, hashes of its columns, defaults, constraints, triggers and policies.
-- All but the first include the text of expressions, which depends on the server's version.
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

-- This is a separate function because its estimated cost would make the server JIT-compile all of converge.findings.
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

CREATE TABLE converge.peer_facts (
    node_name text PRIMARY KEY,
    heard_at timestamptz NOT NULL,
    about jsonb NOT NULL,
    settled text,
    settled_since timestamptz
);
COMMENT ON TABLE converge.peer_facts IS 'what peers have said of themselves, for converge.check()';
COMMENT ON COLUMN converge.peer_facts.settled IS 'a hash of the definitions of tables there and here: when it changes somebody is migrating';

CREATE FUNCTION converge.facts(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'facts';
COMMENT ON FUNCTION converge.facts(bytea) IS
    'peer protocol: what time it is here, and what this node says of itself';

CREATE FUNCTION converge.tables_with_orphans(OUT "table" regclass, OUT foreign_key name, OUT parent regclass)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'tables_with_orphans';
COMMENT ON FUNCTION converge.tables_with_orphans() IS
    'internal: small replicated tables with rows whose parent is not there';

CREATE FUNCTION converge.some_of(names text[]) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
    AS $$ SELECT pg_catalog.concat(pg_catalog.array_to_string($1[1:5], ', '),
        CASE WHEN pg_catalog.cardinality($1) OPERATOR(pg_catalog.>) 5
            THEN pg_catalog.format(' and %s more', pg_catalog.cardinality($1) OPERATOR(pg_catalog.-) 5) END) $$;
COMMENT ON FUNCTION converge.some_of(text[]) IS 'internal: the first names of a list, and how many there are besides';

-- One branch for each finding.  This is a view so that users who may not read our tables can see the findings.
CREATE VIEW converge.findings AS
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
COMMENT ON VIEW converge.findings IS 'what converge.check() finds on this node, besides its first line';
GRANT SELECT ON converge.findings TO PUBLIC;

CREATE FUNCTION converge.check(OUT level text, OUT subject text, OUT finding text, OUT what_to_do text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE PARALLEL RESTRICTED ROWS 10 SET jit TO off
    AS $$
    SELECT * FROM (SELECT CASE WHEN v.state OPERATOR(pg_catalog.=) 'converged' THEN 'ok'
                WHEN v.state OPERATOR(pg_catalog.=) 'syncing' THEN 'warn' ELSE 'fail' END,
            'sync', v.finding, v.what_to_do FROM converge.sync_verdict('500ms') v) first
    UNION ALL
    SELECT * FROM (SELECT f.* FROM converge.findings f ORDER BY f.level, f.subject, f.finding) more
    $$;
COMMENT ON FUNCTION converge.check() IS
    'is everything in sync?  Then all else that is wrong, and what to do about it; level is ok, warn or fail';
-- What can go wrong in a table when several nodes write to it.
--
-- The rules are views of the system catalogs.  tools/assess.sh runs them on a server without the extension,
-- with stand-ins for the objects of ours that they use: converge.tables, strategies, conflicts,
-- own_numbers and seen_statements.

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

-- What UPDATE does to columns: "how" is an operator or a function of the column itself, or = for another value.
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

-- Tables in which the application keeps the next id or number, as Zabbix and table generators of JPA do.
CREATE VIEW converge.number_tables AS
    SELECT c.relid, c.attnum, c.name, c.quoted, j.relnamespace FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid OPERATOR(pg_catalog.=) c.relid
    WHERE c.atttypid IN ('int4'::pg_catalog.regtype, 'int8'::pg_catalog.regtype, 'numeric'::pg_catalog.regtype) AND NOT c.tied
        AND (c.name OPERATOR(pg_catalog.~*) '^(next_?(id|val|value|hi|hi_value|no|nr|num|number|key|seq)|seq(uence)?_(id|count|value|next_hi_value))$'
                AND (SELECT pg_catalog.count(*) FROM converge.judged_columns o WHERE o.relid OPERATOR(pg_catalog.=) c.relid) OPERATOR(pg_catalog.<=) 4
            OR (pg_catalog.lower(j.relname::pg_catalog.text), pg_catalog.lower(c.name)) IN (SELECT s.relname, s.column_name FROM converge.seen_changes s
                WHERE s.how OPERATOR(pg_catalog.=) '+' AND s.tail OPERATOR(pg_catalog.~) pg_catalog.concat('\mreturning\M.*\m', s.column_name, '\M')));
COMMENT ON VIEW converge.number_tables IS 'internal: columns that keep the next id or number';

-- Where two new rows would become one, or data of a row would not be replicated.  replicate() also warns of these.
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

-- Other findings from the definitions of tables.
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

-- Unique and exclusion constraints, and who else can decide: a majority, or one node by a trigger.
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

-- Columns for which "the latest write wins" loses data, judging by the application's statements and by past conflicts.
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

-- One line for each finding, however many tables it concerns.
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
-- Advice about a table, and a list of our functions.

CREATE FUNCTION converge.orphans("table" regclass, OUT foreign_key name, OUT key jsonb,
    OUT parent regclass, OUT parent_key jsonb, OUT finding text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'orphans';
COMMENT ON FUNCTION converge.orphans(regclass) IS
    'rows whose foreign key leads to no row: the parent is missing, as another node has deleted it at the same time, or quarantined';

CREATE FUNCTION converge.only_at() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'only_at';
COMMENT ON FUNCTION converge.only_at() IS
    'for a trigger before INSERT or UPDATE: rows are written on the node of this name only, so that one node decides who gets a value';

CREATE FUNCTION converge.advise("table" regclass)
    RETURNS TABLE (column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a.column_name, a.finding, a.suggestion FROM (
        SELECT * FROM converge.advice WHERE relid OPERATOR(pg_catalog.=) $1
        UNION ALL
        SELECT $1, 3, 0, NULL, pg_catalog.format('%s: %s', k.object, k.finding), k.instead FROM converge.table_risks($1) k) a
    ORDER BY a.severity, a.attnum, a.finding
    $$;
COMMENT ON FUNCTION converge.advise(regclass) IS
    'what of a table can go wrong when several nodes write to it, by column, and what to do about it';

CREATE FUNCTION converge.advise()
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE PARALLEL RESTRICTED SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a."table", a.column_name, a.finding, a.suggestion FROM converge.advice_in_short a ORDER BY a.severity, a.places DESC, a.finding
    $$;
COMMENT ON FUNCTION converge.advise() IS
    'what can go wrong in all tables that are or could be replicated, the worst first';

CREATE VIEW converge.help AS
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
COMMENT ON VIEW converge.help IS 'the functions and views for people, by topic';
GRANT SELECT ON converge.help TO PUBLIC;
-- An HTML report on the group.

CREATE FUNCTION converge.report() RETURNS text
    LANGUAGE C VOLATILE PARALLEL UNSAFE SET search_path = pg_catalog, pg_temp
    AS 'MODULE_PATHNAME', 'report';
COMMENT ON FUNCTION converge.report() IS
    'one HTML page with pictures: is everything in sync, links and their lag, how long changes take, conflicts by table and hour, log by node, differences, shares of keys';
-- Keys and their owners.

-- A replicated table like any other, but made here, as converge.commands is.
CREATE TABLE converge.placement (
    table_name text PRIMARY KEY,
    copies int4 NOT NULL,
    _converge converge.row_state
);
COMMENT ON TABLE converge.placement IS 'how many nodes answer for each key of a store: see converge.set_copies()';
CREATE TRIGGER invalidate AFTER INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.invalidate();
ALTER TABLE converge.placement ENABLE ALWAYS TRIGGER invalidate;
ALTER TABLE converge.placement ALTER COLUMN _converge SET STORAGE MAIN, ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.placement
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.placement'::pg_catalog.regclass, 'converge.placement_pkey'::pg_catalog.regclass, 0, 1, '{1}');
GRANT SELECT ON converge.placement TO PUBLIC;

CREATE FUNCTION converge.set_copies(store regclass, copies int4) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_copies';
COMMENT ON FUNCTION converge.set_copies(regclass, int4) IS
    'how many nodes answer for each key of a store, on all nodes; without it all do';

CREATE FUNCTION converge.owners(key text, copies int4 DEFAULT 3) RETURNS SETOF text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE ROWS 3 AS 'MODULE_PATHNAME', 'owners';
COMMENT ON FUNCTION converge.owners(text, int4) IS
    'the nodes that answer for a key, in the order of preference';

CREATE FUNCTION converge.stat_get_ring(OUT node text, OUT datacenter text, OUT rack text, OUT share float8, OUT points int4)
    RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL UNSAFE ROWS 5 AS 'MODULE_PATHNAME', 'stat_get_ring';
COMMENT ON FUNCTION converge.stat_get_ring() IS 'see the view converge.ring';
CREATE VIEW converge.ring AS SELECT * FROM converge.stat_get_ring();
COMMENT ON VIEW converge.ring IS 'the nodes by which keys are shared out, and the part of all keys that each answers for first';

CREATE FUNCTION converge.store_put(store regclass, key text, value jsonb, context converge.mvreg DEFAULT NULL,
    level text DEFAULT NULL) RETURNS converge.mvreg
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'store_put';
COMMENT ON FUNCTION converge.store_put(regclass, text, jsonb, converge.mvreg, text) IS
    'write a value, in place of those in the context; COMMIT waits for the level among the nodes that answer for the key';

CREATE FUNCTION converge.store_get(store regclass, key text, level text DEFAULT NULL) RETURNS converge.mvreg
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'store_get';
COMMENT ON FUNCTION converge.store_get(regclass, text, text) IS
    'all values of a key that no later one has replaced; the context of the next store_put()';
-- NOTIFY on one node, heard on all.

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
-- Last part: what everybody may see.  Functions that change something have
-- been revoked from PUBLIC where they are made.
GRANT SELECT ON converge.stat_peers, converge.stat_node, converge.hints,
    converge.tables, converge.conflicts TO PUBLIC;
