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
 * mean it: a literal of unknown type can be anything.
 * test/t/types/values_as_operands.pl asks the server.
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
	'increment one entry of the clock';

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
	'replication metadata of a row: which node wrote each part, and when';

-- Functions

CREATE FUNCTION converge.describe(state converge.row_state) RETURNS text
	AS 'MODULE_PATHNAME', 'row_state_describe' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.describe(converge.row_state) IS
	'row state in readable form';

CREATE FUNCTION converge.clock(state converge.row_state) RETURNS converge.vclock
	AS 'MODULE_PATHNAME', 'row_state_clock' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.clock(converge.row_state) IS
	'row clock: timestamp of the latest write of each replica';

CREATE FUNCTION converge.writer(state converge.row_state) RETURNS text
	AS 'MODULE_PATHNAME', 'row_state_writer' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.writer(converge.row_state) IS
	'replica id of the latest write';

CREATE FUNCTION converge.changed_at(state converge.row_state) RETURNS timestamptz
	AS 'MODULE_PATHNAME', 'row_state_changed_at' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.changed_at(converge.row_state) IS
	'timestamp of the latest write';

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
-- that says so (src/ddl/column_lists.c).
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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.gcounter, new converge.gcounter) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'gcounter_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.gcounter, converge.gcounter) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'increment';

CREATE FUNCTION converge.reset(counter converge.gcounter) RETURNS converge.gcounter
	AS 'MODULE_PATHNAME', 'counter_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.gcounter) IS
	'reset the counter to zero; concurrent additions on other nodes are kept';

CREATE FUNCTION converge.value(counter converge.gcounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.gcounter) IS
	'the value of the counter';

CREATE FUNCTION converge.contributions(counter converge.gcounter, OUT replica text, OUT amount bigint)
	RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'counter_contributions' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.contributions(converge.gcounter) IS
	'contribution of each replica since the last reset';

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
	'increment';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.pncounter, new converge.pncounter) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'pncounter_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.pncounter, converge.pncounter) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'increment';

CREATE FUNCTION converge.reset(counter converge.pncounter) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'counter_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.pncounter) IS
	'reset the counter to zero; concurrent additions on other nodes are kept';

CREATE FUNCTION converge.value(counter converge.pncounter) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.pncounter) IS
	'the value of the counter';

CREATE FUNCTION converge.contributions(counter converge.pncounter, OUT replica text, OUT amount bigint)
	RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'counter_contributions' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.contributions(converge.pncounter) IS
	'contribution of each replica since the last reset';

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
	'increment';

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
	'decrement';

CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge.pncounter_minus,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.- (converge.pncounter, bigint) IS
	'decrement';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.bcounter, new converge.bcounter) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.bcounter, converge.bcounter) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'new bounded counter that starts at this lower bound';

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
	'convert a number to a bounded counter with bound 0 and all rights held by this node';

CREATE FUNCTION converge.to_bcounter(integer) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_from_integer' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.to_bcounter(integer) IS
	'convert a number to a bounded counter with bound 0 and all rights held by this node';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.bcounter_plus,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR converge.+ (converge.bcounter, bigint) IS
	'increment; this node gets the rights to the amount added';

CREATE OPERATOR converge.- (
	FUNCTION = converge.bcounter_minus,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR converge.- (converge.bcounter, bigint) IS
	'decrement, limited by the rights that this node holds';

CREATE FUNCTION converge.transfer(counter converge.bcounter, replica text, n bigint) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_transfer' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.transfer(converge.bcounter, text, bigint) IS
	'transfer rights from this node to another node';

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
	'amount that each replica can subtract without coordination';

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
	'decrement';

CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.bcounter_plus,
	LEFTARG = converge.bcounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.+ (converge.bcounter, bigint) IS
	'increment';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.maxreg, new converge.maxreg) RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'maxreg_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.maxreg, converge.maxreg) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'write a value to the register, which keeps the largest';

CREATE FUNCTION converge.set(register converge.maxreg, value timestamp with time zone)
	RETURNS converge.maxreg
	AS 'MODULE_PATHNAME', 'extremum_set_timestamptz' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.maxreg, timestamp with time zone) IS
	'write a value to the register, which keeps the largest';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.minreg, new converge.minreg) RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'minreg_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.minreg, converge.minreg) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'write a value to the register, which keeps the smallest';

CREATE FUNCTION converge.set(register converge.minreg, value timestamp with time zone)
	RETURNS converge.minreg
	AS 'MODULE_PATHNAME', 'extremum_set_timestamptz' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.minreg, timestamp with time zone) IS
	'write a value to the register, which keeps the smallest';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.lwwreg, new converge.lwwreg) RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.lwwreg, converge.lwwreg) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'write a value that replaces all values seen on this node';

CREATE FUNCTION converge.value(register converge.lwwreg) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'lwwreg_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.lwwreg) IS
	'the value, NULL while none was written';

CREATE FUNCTION converge.values(register converge.lwwreg, OUT value jsonb, OUT replica text,
	OUT stamp bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'lwwreg_values' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.values(converge.lwwreg) IS
	'all values with their writer and time (microseconds since 2000-01-01)';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.mvreg, new converge.mvreg) RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.mvreg, converge.mvreg) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'write a value that replaces all values seen on this node';

CREATE FUNCTION converge.value(register converge.mvreg) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'mvreg_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.mvreg) IS
	'the latest of the values, NULL while none was written';

CREATE FUNCTION converge.values(register converge.mvreg, OUT value jsonb, OUT replica text,
	OUT stamp bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'mvreg_values' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.values(converge.mvreg) IS
	'all values with their writer and time (microseconds since 2000-01-01)';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.ewflag, new converge.ewflag) RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'ewflag_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.ewflag, converge.ewflag) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'enable the flag';

CREATE FUNCTION converge.disable(flag converge.ewflag) RETURNS converge.ewflag
	AS 'MODULE_PATHNAME', 'flag_disable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.disable(converge.ewflag) IS
	'disable the flag';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.dwflag, new converge.dwflag) RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'dwflag_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.dwflag, converge.dwflag) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'enable the flag';

CREATE FUNCTION converge.disable(flag converge.dwflag) RETURNS converge.dwflag
	AS 'MODULE_PATHNAME', 'flag_disable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.disable(converge.dwflag) IS
	'disable the flag';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.gset, new converge.gset) RETURNS converge.gset
	AS 'MODULE_PATHNAME', 'gset_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.gset, converge.gset) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'add an element';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.gset_add,
	LEFTARG = converge.gset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.+ (converge.gset, text[]) IS
	'add elements';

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
	'contains';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.gset_contains,
	LEFTARG = converge.gset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.gset, text[]) IS
	'contains';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.gset_contains,
	LEFTARG = text[],
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (text[], converge.gset) IS
	'contains';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.gset_contained,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.gset, converge.gset) IS
	'is contained by';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.gset_contained,
	LEFTARG = converge.gset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.gset, text[]) IS
	'is contained by';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.gset_contained,
	LEFTARG = text[],
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (text[], converge.gset) IS
	'is contained by';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.gset_overlaps,
	LEFTARG = converge.gset,
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.gset, converge.gset) IS
	'overlaps';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.gset_overlaps,
	LEFTARG = converge.gset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.gset, text[]) IS
	'overlaps';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.gset_overlaps,
	LEFTARG = text[],
	RIGHTARG = converge.gset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (text[], converge.gset) IS
	'overlaps';

CREATE FUNCTION converge.gset_gin_extract_value(converge.gset, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_gin_extract_value(converge.gset, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.gset_gin_extract_query(converge.gset, internal, int2, internal,
	internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_gin_extract_query(converge.gset, internal, int2, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.gset_gin_consistent(internal, int2, converge.gset, int4, internal,
	internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_gin_consistent(internal, int2, converge.gset, int4, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.gset_gin_triconsistent(internal, int2, converge.gset, int4, internal,
	internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'set_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_gin_triconsistent(internal, int2, converge.gset, int4,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE OPERATOR CLASS converge.gset_gin_ops DEFAULT FOR TYPE converge.gset USING gin AS
	OPERATOR 1 converge.@> (converge.gset, converge.gset),
	OPERATOR 2 converge.@> (converge.gset, text[]),
	OPERATOR 3 converge.&& (converge.gset, converge.gset),
	OPERATOR 4 converge.&& (converge.gset, text[]),
	OPERATOR 5 converge.? (converge.gset, text),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.gset_gin_extract_value(converge.gset, internal),
	FUNCTION 3 converge.gset_gin_extract_query(converge.gset, internal, int2, internal,
		internal, internal, internal),
	FUNCTION 4 converge.gset_gin_consistent(internal, int2, converge.gset, int4, internal,
		internal, internal, internal),
	FUNCTION 6 converge.gset_gin_triconsistent(internal, int2, converge.gset, int4, internal,
		internal, internal),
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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.twopset, new converge.twopset) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'twopset_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.twopset, converge.twopset) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'two-phase set of text, in which a removed element cannot be added again, as in {apple} '
	'removed {pear}';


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
	'add an element';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.twopset_add,
	LEFTARG = converge.twopset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.+ (converge.twopset, text[]) IS
	'add elements';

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
	'contains';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.twopset_contains,
	LEFTARG = converge.twopset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.twopset, text[]) IS
	'contains';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.twopset_contains,
	LEFTARG = text[],
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (text[], converge.twopset) IS
	'contains';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.twopset_contained,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.twopset, converge.twopset) IS
	'is contained by';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.twopset_contained,
	LEFTARG = converge.twopset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.twopset, text[]) IS
	'is contained by';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.twopset_contained,
	LEFTARG = text[],
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (text[], converge.twopset) IS
	'is contained by';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.twopset_overlaps,
	LEFTARG = converge.twopset,
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.twopset, converge.twopset) IS
	'overlaps';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.twopset_overlaps,
	LEFTARG = converge.twopset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.twopset, text[]) IS
	'overlaps';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.twopset_overlaps,
	LEFTARG = text[],
	RIGHTARG = converge.twopset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (text[], converge.twopset) IS
	'overlaps';

CREATE FUNCTION converge.twopset_gin_extract_value(converge.twopset, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_gin_extract_value(converge.twopset, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.twopset_gin_extract_query(converge.twopset, internal, int2, internal,
	internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_gin_extract_query(converge.twopset, internal, int2, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.twopset_gin_consistent(internal, int2, converge.twopset, int4, internal,
	internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_gin_consistent(internal, int2, converge.twopset, int4, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.twopset_gin_triconsistent(internal, int2, converge.twopset, int4, internal,
	internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'set_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_gin_triconsistent(internal, int2, converge.twopset, int4,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE OPERATOR CLASS converge.twopset_gin_ops DEFAULT FOR TYPE converge.twopset USING gin AS
	OPERATOR 1 converge.@> (converge.twopset, converge.twopset),
	OPERATOR 2 converge.@> (converge.twopset, text[]),
	OPERATOR 3 converge.&& (converge.twopset, converge.twopset),
	OPERATOR 4 converge.&& (converge.twopset, text[]),
	OPERATOR 5 converge.? (converge.twopset, text),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.twopset_gin_extract_value(converge.twopset, internal),
	FUNCTION 3 converge.twopset_gin_extract_query(converge.twopset, internal, int2, internal,
		internal, internal, internal),
	FUNCTION 4 converge.twopset_gin_consistent(internal, int2, converge.twopset, int4, internal,
		internal, internal, internal),
	FUNCTION 6 converge.twopset_gin_triconsistent(internal, int2, converge.twopset, int4, internal,
		internal, internal),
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
	'remove an element';

CREATE OPERATOR converge.- (
	FUNCTION = converge.twopset_remove,
	LEFTARG = converge.twopset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.- (converge.twopset, text[]) IS
	'remove elements';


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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.orset, new converge.orset) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'orset_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.orset, converge.orset) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'add an element';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.orset_add,
	LEFTARG = converge.orset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.+ (converge.orset, text[]) IS
	'add elements';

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
	'contains';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.orset_contains,
	LEFTARG = converge.orset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.orset, text[]) IS
	'contains';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.orset_contains,
	LEFTARG = text[],
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (text[], converge.orset) IS
	'contains';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.orset_contained,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.orset, converge.orset) IS
	'is contained by';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.orset_contained,
	LEFTARG = converge.orset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.orset, text[]) IS
	'is contained by';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.orset_contained,
	LEFTARG = text[],
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (text[], converge.orset) IS
	'is contained by';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.orset_overlaps,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.orset, converge.orset) IS
	'overlaps';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.orset_overlaps,
	LEFTARG = converge.orset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.orset, text[]) IS
	'overlaps';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.orset_overlaps,
	LEFTARG = text[],
	RIGHTARG = converge.orset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (text[], converge.orset) IS
	'overlaps';

CREATE FUNCTION converge.orset_gin_extract_value(converge.orset, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_gin_extract_value(converge.orset, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.orset_gin_extract_query(converge.orset, internal, int2, internal,
	internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_gin_extract_query(converge.orset, internal, int2, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.orset_gin_consistent(internal, int2, converge.orset, int4, internal,
	internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_gin_consistent(internal, int2, converge.orset, int4, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.orset_gin_triconsistent(internal, int2, converge.orset, int4, internal,
	internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'set_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_gin_triconsistent(internal, int2, converge.orset, int4,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE OPERATOR CLASS converge.orset_gin_ops DEFAULT FOR TYPE converge.orset USING gin AS
	OPERATOR 1 converge.@> (converge.orset, converge.orset),
	OPERATOR 2 converge.@> (converge.orset, text[]),
	OPERATOR 3 converge.&& (converge.orset, converge.orset),
	OPERATOR 4 converge.&& (converge.orset, text[]),
	OPERATOR 5 converge.? (converge.orset, text),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.orset_gin_extract_value(converge.orset, internal),
	FUNCTION 3 converge.orset_gin_extract_query(converge.orset, internal, int2, internal,
		internal, internal, internal),
	FUNCTION 4 converge.orset_gin_consistent(internal, int2, converge.orset, int4, internal,
		internal, internal, internal),
	FUNCTION 6 converge.orset_gin_triconsistent(internal, int2, converge.orset, int4, internal,
		internal, internal),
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
	'remove an element';

CREATE OPERATOR converge.- (
	FUNCTION = converge.orset_remove,
	LEFTARG = converge.orset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.- (converge.orset, text[]) IS
	'remove elements';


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
	'empty the set; concurrent additions on other nodes are kept';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.rwset, new converge.rwset) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'rwset_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.rwset, converge.rwset) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'add an element';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.rwset_add,
	LEFTARG = converge.rwset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.+ (converge.rwset, text[]) IS
	'add elements';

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
	'contains';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.rwset_contains,
	LEFTARG = converge.rwset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.rwset, text[]) IS
	'contains';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.rwset_contains,
	LEFTARG = text[],
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (text[], converge.rwset) IS
	'contains';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.rwset_contained,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.rwset, converge.rwset) IS
	'is contained by';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.rwset_contained,
	LEFTARG = converge.rwset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.rwset, text[]) IS
	'is contained by';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.rwset_contained,
	LEFTARG = text[],
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (text[], converge.rwset) IS
	'is contained by';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.rwset_overlaps,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.rwset, converge.rwset) IS
	'overlaps';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.rwset_overlaps,
	LEFTARG = converge.rwset,
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.rwset, text[]) IS
	'overlaps';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.rwset_overlaps,
	LEFTARG = text[],
	RIGHTARG = converge.rwset,
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (text[], converge.rwset) IS
	'overlaps';

CREATE FUNCTION converge.rwset_gin_extract_value(converge.rwset, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_gin_extract_value(converge.rwset, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.rwset_gin_extract_query(converge.rwset, internal, int2, internal,
	internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_gin_extract_query(converge.rwset, internal, int2, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.rwset_gin_consistent(internal, int2, converge.rwset, int4, internal,
	internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_gin_consistent(internal, int2, converge.rwset, int4, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.rwset_gin_triconsistent(internal, int2, converge.rwset, int4, internal,
	internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'set_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_gin_triconsistent(internal, int2, converge.rwset, int4,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE OPERATOR CLASS converge.rwset_gin_ops DEFAULT FOR TYPE converge.rwset USING gin AS
	OPERATOR 1 converge.@> (converge.rwset, converge.rwset),
	OPERATOR 2 converge.@> (converge.rwset, text[]),
	OPERATOR 3 converge.&& (converge.rwset, converge.rwset),
	OPERATOR 4 converge.&& (converge.rwset, text[]),
	OPERATOR 5 converge.? (converge.rwset, text),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.rwset_gin_extract_value(converge.rwset, internal),
	FUNCTION 3 converge.rwset_gin_extract_query(converge.rwset, internal, int2, internal,
		internal, internal, internal),
	FUNCTION 4 converge.rwset_gin_consistent(internal, int2, converge.rwset, int4, internal,
		internal, internal, internal),
	FUNCTION 6 converge.rwset_gin_triconsistent(internal, int2, converge.rwset, int4, internal,
		internal, internal),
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
	'remove an element';

CREATE OPERATOR converge.- (
	FUNCTION = converge.rwset_remove,
	LEFTARG = converge.rwset,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.- (converge.rwset, text[]) IS
	'remove elements';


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
	'empty the set; concurrent additions on other nodes are kept';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.ormap, new converge.ormap) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.ormap, converge.ormap) IS
	'difference between two values; merging it into the old value gives the new one';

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

CREATE FUNCTION converge.ormap_gin_extract_query(converge.ormap, internal, int2, internal,
	internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'map_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_gin_extract_query(converge.ormap, internal, int2, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.ormap_gin_consistent(internal, int2, converge.ormap, int4, internal,
	internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_gin_consistent(internal, int2, converge.ormap, int4, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.ormap_gin_triconsistent(internal, int2, converge.ormap, int4, internal,
	internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'map_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_gin_triconsistent(internal, int2, converge.ormap, int4,
	internal, internal, internal) IS
	'support of GIN indexes';

-- Updates

CREATE FUNCTION converge.ormap(jsonb) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.ormap(jsonb) IS
	'new map from a JSON object, with registers and nested maps written by this node';

CREATE FUNCTION converge.assign(map converge.ormap, value jsonb) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_assign' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.assign(converge.ormap, jsonb) IS
	'update the map to match a JSON object';

CREATE FUNCTION converge.set_path(map converge.ormap, path text[], value jsonb) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_set_path' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set_path(converge.ormap, text[], jsonb) IS
	'set the value at this key; a new key becomes a register, or a map for an object';

CREATE FUNCTION converge.add(map converge.ormap, path text[], n bigint) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_add_number' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.add(converge.ormap, text[], bigint) IS
	'add n to the counter at this key; a new key becomes a pncounter';

CREATE FUNCTION converge.add(map converge.ormap, path text[], element text) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_add_element' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.add(converge.ormap, text[], text) IS
	'add an element to the set at this key; a new key becomes an orset';

CREATE FUNCTION converge.remove(map converge.ormap, path text[], element text) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_remove_element' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.ormap, text[], text) IS
	'remove an element from the set at this key; a new key becomes an orset';

CREATE FUNCTION converge.enable(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_enable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.enable(converge.ormap, text[]) IS
	'enable the flag at this key; a new key becomes an ewflag';

CREATE FUNCTION converge.disable(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_disable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.disable(converge.ormap, text[]) IS
	'disable the flag at this key; a new key becomes an ewflag';

CREATE FUNCTION converge.reset(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_reset_path' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.ormap, text[]) IS
	'reset the value at this key, keeping the key';

CREATE FUNCTION converge.reset(map converge.ormap) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.ormap) IS
	'empty the map; concurrent changes on other nodes are kept';

CREATE FUNCTION converge.put(map converge.ormap, path text[], value anyelement) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_put' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.put(converge.ormap, text[], anyelement) IS
	'merge a value of any mergeable type into this key';

CREATE FUNCTION converge.remove(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_remove_path' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.ormap, text[]) IS
	'remove a key; concurrent updates on other nodes are kept';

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
	'remove a key; concurrent updates on other nodes are kept';

CREATE OPERATOR converge.#- (
	FUNCTION = converge.remove,
	LEFTARG = converge.ormap,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.#- (converge.ormap, text[]) IS
	'remove the key at this path; concurrent updates on other nodes are kept';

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
	'get the value of a key';

CREATE OPERATOR converge.->> (
	FUNCTION = converge.ormap_get_text,
	LEFTARG = converge.ormap,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.->> (converge.ormap, text) IS
	'get the value of a key as text';

CREATE OPERATOR converge.#> (
	FUNCTION = converge.ormap_get_path,
	LEFTARG = converge.ormap,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.#> (converge.ormap, text[]) IS
	'get the value at a path';

CREATE OPERATOR converge.#>> (
	FUNCTION = converge.ormap_get_path_text,
	LEFTARG = converge.ormap,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.#>> (converge.ormap, text[]) IS
	'get the value at a path as text';

CREATE FUNCTION converge.get(map converge.ormap, path text[], of_type anyelement) RETURNS anyelement
	AS 'MODULE_PATHNAME', 'ormap_get' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.get(converge.ormap, text[], anyelement) IS
	'get the value of a key that has the type of the third argument; null if there is none';

CREATE FUNCTION converge.keys(map converge.ormap) RETURNS SETOF text
	AS 'MODULE_PATHNAME', 'ormap_keys' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.keys(converge.ormap) IS
	'keys in byte order';

CREATE FUNCTION converge.entries(map converge.ormap, OUT key text, OUT type text, OUT value jsonb, OUT visible boolean, OUT replica text, OUT stamp bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'ormap_entries' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.entries(converge.ormap) IS
	'all values, including those of different types under one key, with their last writer and '
	'time (microseconds since 2000-01-01)';

CREATE CAST (converge.ormap AS jsonb)
	WITH FUNCTION converge.value(converge.ormap) AS ASSIGNMENT;
COMMENT ON CAST (converge.ormap AS jsonb) IS
	'the map as plain values';

CREATE CAST (jsonb AS converge.ormap)
	WITH FUNCTION converge.ormap(jsonb) AS ASSIGNMENT;
COMMENT ON CAST (jsonb AS converge.ormap) IS
	'new map from a JSON object, with registers and nested maps written by this node';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.cart, new converge.cart) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.cart, converge.cart) IS
	'difference between two values; merging it into the old value gives the new one';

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

CREATE FUNCTION converge.cart_gin_extract_query(converge.cart, internal, int2, internal,
	internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'map_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_gin_extract_query(converge.cart, internal, int2, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.cart_gin_consistent(internal, int2, converge.cart, int4, internal,
	internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_gin_consistent(internal, int2, converge.cart, int4, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.cart_gin_triconsistent(internal, int2, converge.cart, int4, internal,
	internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'map_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_gin_triconsistent(internal, int2, converge.cart, int4,
	internal, internal, internal) IS
	'support of GIN indexes';

-- Updates

CREATE FUNCTION converge.cart(jsonb) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.cart(jsonb) IS
	'new cart with these quantities, added by this node';

CREATE FUNCTION converge.assign(cart converge.cart, value jsonb) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_assign' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.assign(converge.cart, jsonb) IS
	'update the cart to these quantities';

CREATE FUNCTION converge.add(cart converge.cart, sku text, n bigint DEFAULT 1) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.add(converge.cart, text, bigint) IS
	'increase the quantity of an article';

CREATE FUNCTION converge.remove(cart converge.cart, sku text) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_remove_all' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.cart, text) IS
	'remove an article; concurrent additions on other nodes are kept';

CREATE FUNCTION converge.remove(cart converge.cart, sku text, n bigint) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_remove' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.cart, text, bigint) IS
	'decrease the quantity of an article, removing it at zero';

CREATE FUNCTION converge.reset(cart converge.cart) RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'cart_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.cart) IS
	'empty the cart; concurrent changes on other nodes are kept';

-- Reads

CREATE FUNCTION converge.value(cart converge.cart) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'cart_to_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.cart) IS
	'quantities as a JSON object';

CREATE FUNCTION converge.quantity(cart converge.cart, sku text) RETURNS bigint
	AS 'MODULE_PATHNAME', 'cart_quantity' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.quantity(converge.cart, text) IS
	'quantity of an article, 0 if it is not in the cart';

CREATE FUNCTION converge.items(cart converge.cart, OUT sku text, OUT quantity bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'cart_items' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.items(converge.cart) IS
	'articles and quantities, in byte order of the articles';

CREATE CAST (converge.cart AS jsonb)
	WITH FUNCTION converge.value(converge.cart) AS ASSIGNMENT;
COMMENT ON CAST (converge.cart AS jsonb) IS
	'quantities as a JSON object';

CREATE CAST (jsonb AS converge.cart)
	WITH FUNCTION converge.cart(jsonb) AS ASSIGNMENT;
COMMENT ON CAST (jsonb AS converge.cart) IS
	'new cart with these quantities, added by this node';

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
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.document, new converge.document) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.document, converge.document) IS
	'difference between two values; merging it into the old value gives the new one';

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
	'insert text at this position, counting from 1';

CREATE FUNCTION converge.delete(document converge.document, "position" integer, length integer) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_delete' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.delete(converge.document, integer, integer) IS
	'delete characters starting at this position, counting from 1';

CREATE FUNCTION converge.edit(document converge.document, new_text text) RETURNS converge.document
	AS 'MODULE_PATHNAME', 'document_edit' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.edit(converge.document, text) IS
	'change the document to this text with the fewest insertions and deletions';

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
	'author and latest write time of each part of the text';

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
COMMENT ON TABLE converge.origins IS 'replica ids known to this node, by local number';
COMMENT ON COLUMN converge.origins.moved_seq IS
    'entries of a former replica id of this node up to this one continue under a later replica '
    'id; 0 if none';

CREATE TABLE converge.progress (
    origin int4 PRIMARY KEY,
    seq int8 NOT NULL,
    stamp int8 NOT NULL,
    horizon int8 NOT NULL,
    floor int8 NOT NULL,
    own_seq int8 NOT NULL
) WITH (fillfactor = 50);
COMMENT ON TABLE converge.progress IS 'last applied entry of each origin';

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
COMMENT ON TABLE converge.tombstones IS 'deleted rows that a concurrent write can still affect';

-- A row with a body is a pack; one without says which of its tombstones were taken (src/tombstone/packs.c).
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
COMMENT ON TABLE converge.tombstone_packs IS
    'tombstones of transactions that deleted many rows, up to 64 per row';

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
COMMENT ON TABLE converge.quarantine IS
    'rows quarantined because they violate a constraint on this node';

CREATE TABLE converge.reasons (
    relid oid NOT NULL,
    keyhash int8 NOT NULL,
    quarantined int8 NOT NULL
);
CREATE INDEX reasons_key_idx ON converge.reasons (relid, keyhash);
ALTER TABLE converge.reasons REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.reasons IS
    'visible rows that conflict with quarantined rows, both identified by key hash';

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
COMMENT ON TABLE converge.replicated_columns IS
    'columns that are merged together; the columns of a group have the same unit';

CREATE TABLE converge.column_strategies (
    relid oid NOT NULL,
    attname name NOT NULL,
    strategy text NOT NULL,
    replica text NOT NULL,
    stamp int8 NOT NULL,
    attnum int2 NOT NULL
);
CREATE INDEX column_strategies_relid_idx ON converge.column_strategies (relid);
COMMENT ON TABLE converge.column_strategies IS
    'strategies set by set_strategy(), with node and time; the latest one applies';

CREATE TABLE converge.peer_state (
    name text PRIMARY KEY,
    paused bool NOT NULL
);
COMMENT ON TABLE converge.peer_state IS
    'pause state of each peer, set by peer_pause() and peer_resume()';

CREATE TABLE converge.members (
    node_name text PRIMARY KEY,
    replica_id text NOT NULL,
    forgotten bool NOT NULL DEFAULT false,
    since timestamptz NOT NULL DEFAULT pg_catalog.now()
);
COMMENT ON TABLE converge.members IS
    'all known nodes with their latest replica ids; nothing is retained for forgotten ones';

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
-- of their time, and are read with it (src/schema_history/history.c).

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
COMMENT ON TABLE converge.column_history IS
    'names and types that columns of replicated tables have had';

CREATE TABLE converge.former_columns (
    relid oid NOT NULL,
    attnum int2 NOT NULL,
    replica text NOT NULL,
    since int8 NOT NULL,
    renewed bool NOT NULL
);
CREATE INDEX former_columns_relid_idx ON converge.former_columns (relid);
COMMENT ON TABLE converge.former_columns IS
    'columns that were dropped and added again, and for which changes to the former column can '
    'still arrive';
COMMENT ON COLUMN converge.former_columns.renewed IS
    'whether the replica has the new column, while its earlier changes are still in transit';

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
COMMENT ON COLUMN converge.table_history.number IS
    'generation of the table with this name; 0 or less if recorded before table descriptions '
    'included it';
COMMENT ON COLUMN converge.table_history.passed IS
    'remote changes skipped since the table was dropped or unreplicated on this node';

-- Dumped, and so readable by all who may dump the database.
CREATE TABLE converge.gone_tables (
    schema_name name NOT NULL,
    table_name name NOT NULL,
    gone int8 NOT NULL,
    PRIMARY KEY (schema_name, table_name)
);
COMMENT ON TABLE converge.gone_tables IS
    'dropped replicated tables, for which remote changes are skipped, even after restoring a dump';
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
COMMENT ON TYPE converge.relation IS
    'table name, like regclass, except that a nonexistent table is 0';

CREATE CAST (converge.relation AS pg_catalog.oid) WITHOUT FUNCTION AS IMPLICIT;
COMMENT ON CAST (converge.relation AS pg_catalog.oid) IS 'OID of the table';

CREATE TABLE converge.states (
    keyhash int8 NOT NULL,
    relid converge.relation NOT NULL,
    key bytea NOT NULL,
    state converge.row_state,
    deleted boolean NOT NULL DEFAULT false
) WITH (fillfactor = 80);
CREATE INDEX states_key_idx ON converge.states (relid, keyhash);
ALTER TABLE converge.states REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.states IS
    'row states of tables that have no column for them; the empty key applies to all rows without '
    'an entry';
GRANT SELECT ON converge.states TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.states', '');

CREATE VIEW converge.readable_states WITH (security_barrier) AS
    SELECT s.keyhash, s.relid, s.key, s.state, s.deleted FROM converge.states s
    WHERE s.relid::pg_catalog.oid OPERATOR(pg_catalog.=) ANY (
        SELECT c.oid FROM pg_catalog.pg_class c
        WHERE pg_catalog.has_schema_privilege(c.relnamespace, 'USAGE')
            AND pg_catalog.has_table_privilege(c.oid, 'SELECT')
            AND NOT pg_catalog.row_security_active(c.oid));
COMMENT ON VIEW converge.readable_states IS
    'internal: row states of the tables that the user can read in full, for pg_dump';
GRANT SELECT ON converge.readable_states TO PUBLIC;

CREATE TABLE converge.state_packs (
    relid converge.relation NOT NULL,
    layer int2 NOT NULL,
    last_hash int8 NOT NULL,
    first_hash int8 NOT NULL,
    states int4 NOT NULL,
    body bytea NOT NULL
) WITH (toast_tuple_target = 8160);
CREATE INDEX state_packs_idx ON converge.state_packs (relid, layer, last_hash);
ALTER TABLE converge.state_packs REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.state_packs IS
    'row states of large writes and of rows that are seldom written, many per row';
GRANT SELECT ON converge.state_packs TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.state_packs', '');

CREATE VIEW converge.readable_state_packs WITH (security_barrier) AS
    SELECT p.relid, p.layer, p.last_hash, p.first_hash, p.states, p.body FROM converge.state_packs p
    WHERE p.relid::pg_catalog.oid OPERATOR(pg_catalog.=) ANY (
        SELECT c.oid FROM pg_catalog.pg_class c
        WHERE pg_catalog.has_schema_privilege(c.relnamespace, 'USAGE')
            AND pg_catalog.has_table_privilege(c.oid, 'SELECT')
            AND NOT pg_catalog.row_security_active(c.oid));
COMMENT ON VIEW converge.readable_state_packs IS
    'internal: packed row states of the tables that the user can read in full, for pg_dump';
GRANT SELECT ON converge.readable_state_packs TO PUBLIC;

CREATE FUNCTION converge.load_state() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'load_state';
COMMENT ON FUNCTION converge.load_state() IS
    'trigger: restores row states from a dump for existing tables that are not replicated yet';
CREATE TRIGGER load_state BEFORE INSERT ON converge.states
    FOR EACH ROW EXECUTE FUNCTION converge.load_state();
CREATE TRIGGER load_state_pack BEFORE INSERT ON converge.state_packs
    FOR EACH ROW EXECUTE FUNCTION converge.load_state();
-- The settings of users' code, which catalog/user_settings.c explains.

CREATE FUNCTION converge.owner_search_path("table" regclass) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'owner_search_path';
COMMENT ON FUNCTION converge.owner_search_path(regclass) IS
    'search_path of the constraints, indexes and triggers of a table while changes are applied';
-- Trigger functions; converge.replicate() attaches them.

CREATE FUNCTION converge.stamp() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'stamp';
COMMENT ON FUNCTION converge.stamp() IS
    'trigger: sets the row state before a row is written';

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
    'marks a value that is copied from another row; added to statements automatically';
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
	   OR (pg_catalog.pg_has_role(c.relowner, 'USAGE') AND NOT pg_catalog.row_security_active(c.oid));
COMMENT ON VIEW converge.conflicts IS
	'conflicts resolved on tables that you own, unless row-level security applies to you';
COMMENT ON COLUMN converge.conflicts.at IS 'time when the conflict was resolved on this node';
COMMENT ON COLUMN converge.conflicts."table" IS 'replicated table';
COMMENT ON COLUMN converge.conflicts.conflict_type IS 'insert_exists, update_origin_differs, update_exists, update_missing, update_deleted, delete_origin_differs, delete_missing, multiple_unique_conflicts, column_dropped, table_dropped or inserted_twice';
COMMENT ON COLUMN converge.conflicts.decision IS 'apply_remote, keep_local, merge (some columns of each) or set_aside (see converge.quarantine)';
COMMENT ON COLUMN converge.conflicts.key IS 'key of the row';
COMMENT ON COLUMN converge.conflicts.local_row IS
	'local row before the conflict; null if there was none';
COMMENT ON COLUMN converge.conflicts.remote_row IS
	'row written by the remote change; null for a delete';
COMMENT ON COLUMN converge.conflicts.local_clock IS 'clock of the local row';
COMMENT ON COLUMN converge.conflicts.remote_clock IS 'clock of the row after the change at its origin';
COMMENT ON COLUMN converge.conflicts.origin IS 'replica id of the node that made the remote change';
GRANT SELECT ON converge.conflicts TO PUBLIC;
-- What merges have probably taken from users.  See losses.h.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.loss_log (
    id int8 GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at timestamptz NOT NULL,
    written_at timestamptz NOT NULL,
    stamp_here int8 NOT NULL,
    relid oid NOT NULL,
    numbered_relid oid NOT NULL,
    acknowledged bool NOT NULL,
    was_here bool NOT NULL,
    was_raised bool NOT NULL,
    kind text NOT NULL,
    key jsonb,
    column_name text,
    lost jsonb,
    kept jsonb,
    texts text[],
    lost_by text,
    clock converge.vclock,
    strategy text,
    numbered_key jsonb,
    dropped_table text
);
CREATE INDEX loss_log_at_idx ON converge.loss_log (at);
COMMENT ON TABLE converge.loss_log IS 'what merges have lost; see the view converge.losses';
COMMENT ON COLUMN converge.loss_log.written_at IS 'stamp of the lost write, or of a lost insert';
COMMENT ON COLUMN converge.loss_log.texts IS 'a lost row, as converge.restore() needs it';
COMMENT ON COLUMN converge.loss_log.clock IS 'covers both writes';
COMMENT ON COLUMN converge.loss_log.was_here IS 'the lost value was here when the other arrived';
COMMENT ON COLUMN converge.loss_log.stamp_here IS
    'stamp of the value that was here; several writes of a peer can meet the same one';
COMMENT ON COLUMN converge.loss_log.strategy IS 'what a number probably needs: max or counter';
COMMENT ON COLUMN converge.loss_log.was_raised IS 'both nodes have probably added to a counter';
COMMENT ON COLUMN converge.loss_log.numbered_relid IS
    'table in which two rows got the reused number; 0 if it is not known';
COMMENT ON COLUMN converge.loss_log.numbered_key IS 'key of one of those rows';

CREATE TABLE converge.acknowledgments (
    relid oid,
    subject text,
    clock converge.vclock NOT NULL,
    PRIMARY KEY (relid, subject)
);
COMMENT ON TABLE converge.acknowledgments IS
    'for each column or kind of loss, a clock that covers what was acknowledged on this node';

CREATE VIEW converge.losses WITH (security_barrier) AS
    SELECT l.id, l.at, l.relid::regclass AS "table", l.kind, l.key, l.column_name, l.lost, l.kept,
        l.lost_by, l.acknowledged, l.dropped_table
    FROM converge.loss_log l LEFT JOIN pg_class c ON c.oid = l.relid
    WHERE (SELECT r.rolsuper FROM pg_roles r WHERE r.rolname = CURRENT_USER)
        OR pg_has_role(c.relowner, 'USAGE') AND NOT row_security_active(c.oid);
COMMENT ON VIEW converge.losses IS
    'what conflicts have probably lost in tables that you own, unless row-level security applies '
    'to you';
COMMENT ON COLUMN converge.losses.kind IS
    'overwritten, miscounted, number_reused, replaced, deleted, revived, doubled, united, '
    'column_dropped, or table_dropped';
COMMENT ON COLUMN converge.losses.dropped_table IS
    'name of a table that a migration has dropped; only superusers see its losses';
COMMENT ON COLUMN converge.losses.column_name IS 'null if the loss concerns the whole row';
COMMENT ON COLUMN converge.losses.lost IS 'the value or row that was lost';
COMMENT ON COLUMN converge.losses.kept IS 'the value or row that took its place';
COMMENT ON COLUMN converge.losses.lost_by IS 'replica id of the node whose write was lost';
GRANT SELECT ON converge.losses TO PUBLIC;
-- Which release every member runs.

CREATE TABLE converge.member_versions (
    node_name text PRIMARY KEY,
    release int4 NOT NULL,
    heard_at int8 NOT NULL
);
COMMENT ON TABLE converge.member_versions IS
    'last reported version of each other node; 0.2.0 is stored as 2000, older versions as 0';

CREATE FUNCTION converge.versions(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'versions';
COMMENT ON FUNCTION converge.versions(bytea) IS
    'peer protocol: exchange the versions that the nodes run';

CREATE FUNCTION converge.all_run(version text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'all_run';
COMMENT ON FUNCTION converge.all_run(text) IS
    'whether all members run at least this version of pg_converge; an unknown version counts as '
    'older';
-- What peers call.  Nobody may but roles named by grant_peer().

CREATE FUNCTION converge.hello(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'hello';
COMMENT ON FUNCTION converge.hello(bytea) IS
    'peer protocol: handshake that identifies both nodes';

CREATE FUNCTION converge.pull(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'pull';
COMMENT ON FUNCTION converge.pull(bytea) IS
    'peer protocol: acknowledge entries and fetch new ones from the change log';

REVOKE ALL ON FUNCTION converge.hello(bytea), converge.pull(bytea) FROM PUBLIC;

CREATE FUNCTION converge.follow(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'follow';
COMMENT ON FUNCTION converge.follow(bytea) IS
    'peer protocol: like pull(), and also send entries that commit shortly afterwards';

CREATE FUNCTION converge.stream(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'converge_stream';
COMMENT ON FUNCTION converge.stream(bytea) IS
    'peer protocol: acknowledge entries and stream new ones until the next call arrives';

CREATE FUNCTION converge.wants_relay(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'wants_relay';
COMMENT ON FUNCTION converge.wants_relay(bytea) IS
    'peer protocol: whether the caller is an inbound peer of this node';

CREATE PROCEDURE converge.relay(request bytea)
    LANGUAGE C AS 'MODULE_PATHNAME', 'relay';
COMMENT ON PROCEDURE converge.relay(bytea) IS
    'peer protocol: let this node call an inbound peer over the connection that the peer has '
    'opened';

CREATE FUNCTION converge.grant_peer(role name) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'grant_peer';
COMMENT ON FUNCTION converge.grant_peer(name) IS
    'let a role connect as a peer, which allows it to read all changes of replicated tables';

CREATE FUNCTION converge.revoke_peer(role name) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'revoke_peer';
COMMENT ON FUNCTION converge.revoke_peer(name) IS
    'revoke the privileges granted by grant_peer()';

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
    'replica id, last local transaction, apply progress per origin, and stable clock of this node';

CREATE FUNCTION converge.wait_for_sync("timeout" interval DEFAULT '10s')
    RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'wait_for_sync';
COMMENT ON FUNCTION converge.wait_for_sync(interval) IS
    'wait until this node and all reachable peers have applied each other''s committed changes; '
    'returns false if no peer is reachable';

CREATE FUNCTION converge.peer_pause(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'peer_pause';
COMMENT ON FUNCTION converge.peer_pause(text) IS
    'pause replication from a peer until peer_resume() is called, even across restarts';

CREATE FUNCTION converge.peer_resume(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'peer_resume';
COMMENT ON FUNCTION converge.peer_resume(text) IS
    'resume replication from a peer after peer_pause()';

CREATE FUNCTION converge.forget_peer(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'forget_peer';
COMMENT ON FUNCTION converge.forget_peer(text) IS
    'permanently remove a node from the group and stop retaining changes for it, on all nodes';

REVOKE ALL ON FUNCTION converge.peer_pause(text), converge.peer_resume(text),
    converge.forget_peer(text) FROM PUBLIC;

CREATE TABLE converge.former_members (
    replica_id text PRIMARY KEY,
    node_name text NOT NULL,
    progress converge.vclock NOT NULL,
    since timestamptz NOT NULL
);
COMMENT ON TABLE converge.former_members IS
    'recent former replica ids of other nodes, for which the change log is still retained';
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
COMMENT ON TABLE converge.commands IS 'replicated commands; see converge.execute_ddl()';
COMMENT ON COLUMN converge.commands.role IS 'role that issued the command';
COMMENT ON COLUMN converge.commands.settings IS
    'settings that affect the meaning of the command, as name=value';
ALTER TABLE converge.commands ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.commands
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.commands
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.commands
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.commands'::pg_catalog.regclass, 'converge.commands_pkey'::pg_catalog.regclass,
    	0, 1, '{1}');

-- Likewise replicated.  The kinds and their facts are in migration/note_kinds.h.
CREATE TABLE converge.notes (
    id text PRIMARY KEY,
    kind text NOT NULL,
    facts jsonb NOT NULL,
    _converge converge.row_state
);
CREATE INDEX notes_facts_idx ON converge.notes USING gin (facts pg_catalog.jsonb_path_ops)
    WITH (fastupdate = off);
COMMENT ON TABLE converge.notes IS 'what nodes tell each other about their tables and migrations';
ALTER TABLE converge.notes ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.notes
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.notes
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.notes
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.notes'::pg_catalog.regclass, 'converge.notes_pkey'::pg_catalog.regclass,
    	0, 1, '{1}');

CREATE TABLE converge.command_results (
    id text PRIMARY KEY,
    done_at timestamptz NOT NULL,
    error text
);
COMMENT ON TABLE converge.command_results IS 'results of replicated commands on this node';
COMMENT ON COLUMN converge.command_results.error IS
    'why the command was skipped or failed; null if it succeeded';

-- See src/migration/background.c.
CREATE TABLE converge.pending_commands (
    id text PRIMARY KEY,
    place int8 NOT NULL,
    queued_at timestamptz NOT NULL,
    relid oid NOT NULL,
    names text[] NOT NULL,
    seen int8 NOT NULL,
    concurrent bool NOT NULL,
    detaches bool NOT NULL,
    new_index oid NOT NULL DEFAULT 0,
    error text
);
COMMENT ON TABLE converge.pending_commands IS
    'replicated commands that have arrived, and are run in the background on this node';
COMMENT ON COLUMN converge.pending_commands.error IS 'why the last attempt failed, if it did';

-- Dumped, and so readable by all who may dump the database.
CREATE TABLE converge.seen_commands (id text PRIMARY KEY);
COMMENT ON TABLE converge.seen_commands IS
    'replicated commands already received, which are not run again, even after restoring a dump';
GRANT SELECT ON converge.seen_commands TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.seen_commands', '');

CREATE TABLE converge.settled_commands (id text PRIMARY KEY);
COMMENT ON TABLE converge.settled_commands IS
    'replicated commands that converge.settle_migration() was called for on this node';

-- It has no unique index, for which one command could have to wait for another.
CREATE TABLE converge.common_objects (
    classid oid NOT NULL,
    objid oid NOT NULL
);
CREATE INDEX common_objects_objid_idx ON converge.common_objects (objid);
ALTER TABLE converge.common_objects REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.common_objects IS
    'objects that a replicated command has created, or that all peers were found to have';

CREATE FUNCTION converge.has_objects(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'has_objects';
COMMENT ON FUNCTION converge.has_objects(bytea) IS
    'internal: tells a peer whether this node has the role and the objects that a command needs';

CREATE FUNCTION converge.execute_ddl(command text) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'execute_ddl';
COMMENT ON FUNCTION converge.execute_ddl(text) IS
    'run a command on this node and replicate it, subject to converge.accept_ddl on each peer; '
    'returns its id';

CREATE FUNCTION converge.run_ddl(id text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'run_ddl';
COMMENT ON FUNCTION converge.run_ddl(text) IS
    'run a replicated command that was skipped or failed on this node';

CREATE FUNCTION converge.settle_migration(id text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'settle_migration';
COMMENT ON FUNCTION converge.settle_migration(text) IS
    'let this node settle a conflict between migrations of two nodes, as every node would';
REVOKE ALL ON FUNCTION converge.settle_migration(text) FROM PUBLIC;

REVOKE ALL ON FUNCTION converge.execute_ddl(text), converge.run_ddl(text) FROM PUBLIC;
-- Replicated tables: administration.

CREATE FUNCTION converge.replicate("table" regclass, key name DEFAULT NULL,
    granularity text DEFAULT 'column', on_delete text DEFAULT 'lww', state text DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate';
COMMENT ON FUNCTION converge.replicate(regclass, name, text, text, text) IS
    'replicate a table; "key" names the unique index that identifies rows (default: the primary '
    'key), "state" is column or outside (default: converge.default_state)';

CREATE FUNCTION converge.obstacles(tables regclass[], OUT "table" regclass, OUT refused boolean,
    OUT sqlstate text, OUT message text, OUT detail text, OUT hint text) RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'obstacles';
COMMENT ON FUNCTION converge.obstacles(regclass[]) IS
    'list why replicate() would reject these tables and which limitations would apply; changes '
    'nothing';

CREATE FUNCTION converge.change_key("table" regclass, key name DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'change_key';
COMMENT ON FUNCTION converge.change_key(regclass, name) IS
    'change the key of a replicated table on all nodes to another unique index, by default the '
    'primary key';

CREATE TABLE converge.key_holds (
    relid oid NOT NULL,
    node text NOT NULL,
    stamp int8 NOT NULL,
    PRIMARY KEY (relid, stamp, node)
);
COMMENT ON TABLE converge.key_holds IS
    'tables that reject writes on this node while another node is changing their key';

CREATE FUNCTION converge.key_holder("table" oid) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'key_holder';
COMMENT ON FUNCTION converge.key_holder(oid) IS
    'internal: the node that is changing the key of a table, if any';

CREATE FUNCTION converge.move_state("table" regclass, place text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'move_state';
COMMENT ON FUNCTION converge.move_state(regclass, text) IS
    'move the row states of a replicated table on this node to a column or outside the table';

CREATE FUNCTION converge.state("row" anyelement) RETURNS converge.row_state
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'state';
COMMENT ON FUNCTION converge.state(anyelement) IS
    'row state of a row of a replicated table, as in SELECT converge.state(t) FROM t';

CREATE TABLE converge.replicated_schemas (
    schema oid PRIMARY KEY,
    exclude name[] NOT NULL
);
COMMENT ON TABLE converge.replicated_schemas IS
    'schemas whose new tables are replicated, and the tables that are excluded';

CREATE FUNCTION converge.replicate_schema(schema name, exclude name[] DEFAULT NULL,
    future boolean DEFAULT NULL) RETURNS SETOF regclass
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_schema';
COMMENT ON FUNCTION converge.replicate_schema(name, name[], boolean) IS
    'replicate all permanent tables of a schema except those in "exclude"; "future" includes '
    'tables created later';

CREATE FUNCTION converge.unreplicate("table" regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unreplicate';
COMMENT ON FUNCTION converge.unreplicate(regclass) IS
    'stop replicating a table on this node; its rows and strategies are kept';

CREATE FUNCTION converge.make_local("table" regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'make_local';
COMMENT ON FUNCTION converge.make_local(regclass) IS
    'stop replicating a table on all nodes; each keeps the rows that it has';

CREATE FUNCTION converge.set_table_options("table" regclass, granularity text DEFAULT NULL,
    on_delete text DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_table_options';
COMMENT ON FUNCTION converge.set_table_options(regclass, text, text) IS
    'change how conflicts in a replicated table are resolved, on all nodes';

CREATE FUNCTION converge.set_strategy("table" regclass, column_name name, strategy text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_strategy';
COMMENT ON FUNCTION converge.set_strategy(regclass, name, text) IS
    'set how concurrent writes to a column are merged';

CREATE FUNCTION converge.initial_state() RETURNS converge.row_state
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'initial_state';
COMMENT ON FUNCTION converge.initial_state() IS
    'internal: row state of a row that exists when replicate() is called';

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
COMMENT ON COLUMN converge.tables."table" IS 'replicated table';
COMMENT ON COLUMN converge.tables.key IS
    'unique index that identifies rows; null if the table has no key';
COMMENT ON COLUMN converge.tables.keyless IS
    'whether rows are identified by their first write instead of a key';
COMMENT ON COLUMN converge.tables.granularity IS 'unit of conflict resolution: column or row';
COMMENT ON COLUMN converge.tables.on_delete IS
    'how a conflict between a delete and an update is resolved';
COMMENT ON COLUMN converge.tables.column_groups IS
    'columns that are merged together because they share a constraint';
COMMENT ON COLUMN converge.tables.capturing IS
    'false if the triggers are disabled, so that local changes are not replicated';
COMMENT ON COLUMN converge.tables.since IS 'time when replicate() was called on this node';
COMMENT ON COLUMN converge.tables.rows_set_aside IS
    'number of quarantined rows; see converge.quarantined_rows';
COMMENT ON COLUMN converge.tables.state IS 'where row states are stored: column or outside';

CREATE FUNCTION converge.holds(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'holds';
COMMENT ON FUNCTION converge.holds(bytea) IS
    'peer protocol: summary of the rows or the history of the given tables';

-- Partitions.

CREATE FUNCTION converge.partition_start() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'partition_start';
COMMENT ON FUNCTION converge.partition_start() IS
    'event trigger: removes rows that belong in a new partition from the default partition';

CREATE FUNCTION converge.partition_end() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'partition_end';
COMMENT ON FUNCTION converge.partition_end() IS
    'event trigger: inserts those rows into the new partition, and tracks detached partitions';

CREATE EVENT TRIGGER converge_partition_start ON ddl_command_start
    WHEN TAG IN ('ALTER TABLE', 'CREATE TABLE')
    EXECUTE FUNCTION converge.partition_start();
COMMENT ON EVENT TRIGGER converge_partition_start IS
    'prepares the default partition for a new partition of a replicated table';
ALTER EVENT TRIGGER converge_partition_start ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_partition_end ON ddl_command_end
    WHEN TAG IN ('ALTER TABLE', 'CREATE TABLE')
    EXECUTE FUNCTION converge.partition_end();
COMMENT ON EVENT TRIGGER converge_partition_end IS
    'tracks partitions of replicated tables that are created, attached, or detached';
ALTER EVENT TRIGGER converge_partition_end ENABLE ALWAYS;

CREATE FUNCTION converge.written_detached() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'written_detached';
COMMENT ON FUNCTION converge.written_detached() IS
    'trigger: marks rows written to a detached partition, to be replicated when it is attached';

-- Subscriptions of the server.

CREATE FUNCTION converge.capture_subscriptions("table" regclass, capture boolean DEFAULT true) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'capture_subscriptions';
COMMENT ON FUNCTION converge.capture_subscriptions(regclass, boolean) IS
    'set whether writes of local subscriptions to a replicated table are sent to the other nodes';
-- Ids that are unique across nodes.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.own_numbers (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton),
    node_name text NOT NULL,
    number int4 NOT NULL,
    total int4 NOT NULL
);
COMMENT ON TABLE converge.own_numbers IS 'id share of this node; see converge.own_sequences()';

-- The source code that gives a column its values: its default, or what a trigger before INSERT
-- assigns to it, and the functions that these call.
CREATE VIEW converge.value_code AS
    SELECT s.relid, s.attnum::int4 AS attnum, f.code
    FROM (
        SELECT a.attrelid AS relid, a.attnum,
            -- with the table's OID this would wait for a lock on it
            COALESCE(CASE WHEN a.attgenerated = '' THEN pg_get_expr(d.adbin, 0) END,
                t.typdefault) AS code
        FROM pg_attribute a
            JOIN pg_type t ON t.oid = a.atttypid
            LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
        WHERE a.attnum > 0 AND a.attgenerated = ''
        UNION ALL
        SELECT g.tgrelid, a.attnum, concat(m[1], m[3], m[4])
        FROM pg_trigger g
            JOIN pg_proc p ON p.oid = g.tgfoid
            CROSS JOIN LATERAL regexp_matches(p.prosrc,
                '(?:select\s+([^\x3b]*)into\s+(?:strict\s+)?)?new\s*\.\s*"?(\w+)"?'
                '(?:\s*:?=([^\x3b]*)|([^\x3b]*))', 'gi') m
            JOIN pg_attribute a ON a.attrelid = g.tgrelid AND lower(a.attname::text) = lower(m[2])
        -- for each row, before, on INSERT
        WHERE (g.tgtype::int4 & 7) = 7 AND NOT g.tgisinternal) s
    CROSS JOIN LATERAL (
        WITH RECURSIVE called AS (
            SELECT s.code, 0::oid AS function
            UNION
            SELECT COALESCE(pg_get_function_sqlbody(p.oid), p.prosrc), p.oid
            FROM called c
                CROSS JOIN LATERAL regexp_matches(c.code, '(\w+)"?\s*\(', 'g') m
                JOIN pg_proc p ON p.proname = m[1]::name
                JOIN pg_language l ON l.oid = p.prolang
            WHERE p.pronamespace <> 'pg_catalog'::regnamespace
                AND l.lanname NOT IN ('c', 'internal'))
        SELECT c.code FROM called c) f
    WHERE s.code ~ '\(';
COMMENT ON VIEW converge.value_code IS
    'internal: expressions and functions from which columns get their values';

CREATE VIEW converge.drawn_sequences AS
    SELECT x.sequence, x.relid, x.attnum,
        q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max, x.certain
    FROM (SELECT y.sequence, y.relid, y.attnum, bool_or(y.certain) AS certain
        FROM (
            SELECT d.objid AS sequence, d.refobjid AS relid, d.refobjsubid AS attnum,
                true AS certain
            FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.refclassid = 'pg_class'::regclass
                AND d.deptype IN ('a', 'i') AND d.refobjsubid > 0
            UNION ALL
            SELECT d.refobjid, a.adrelid, a.adnum, true
            FROM pg_attrdef a JOIN pg_depend d ON d.objid = a.oid
            WHERE d.classid = 'pg_attrdef'::regclass AND d.refclassid = 'pg_class'::regclass
            UNION ALL
            SELECT d.refobjid, a.attrelid, a.attnum, true
            FROM pg_attribute a JOIN pg_depend d ON d.objid = a.atttypid
            WHERE d.classid = 'pg_type'::regclass AND d.refclassid = 'pg_class'::regclass
                AND a.attnum > 0 AND NOT a.atthasdef
            UNION ALL
            -- named in a string, for which no dependency is recorded
            SELECT s.oid, v.relid, v.attnum, true
            FROM converge.value_code v
                JOIN pg_class t ON t.oid = v.relid
                CROSS JOIN LATERAL regexp_matches(v.code,
                    'nextval\s*\([\s(]*''("[^"'']+"\.|\w+\.)?("[^"'']+"|\w+)''', 'gi') m
                CROSS JOIN LATERAL (
                    SELECT c.oid FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                    WHERE c.relkind = 'S'
                        AND c.relname = CASE WHEN m[2] ~ '^"' THEN btrim(m[2], '"')
                            ELSE lower(m[2]) END::name
                        AND (m[1] IS NULL
                            OR n.nspname = CASE WHEN m[1] ~ '^"' THEN btrim(m[1], '".')
                                ELSE lower(rtrim(m[1], '.')) END::name)
                    ORDER BY c.relnamespace <> t.relnamespace, c.oid LIMIT 1) s
            UNION ALL
            -- a key without a default, and an unowned sequence whose name suggests that key
            SELECT s.oid, t.oid, a.attnum, false
            FROM pg_index i
                JOIN pg_class t ON t.oid = i.indrelid
                JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = i.indkey[0]
                -- these are looked for once, not for each table
                JOIN (WITH free AS MATERIALIZED (
                        SELECT s.oid, s.relname, s.relnamespace FROM pg_class s
                        WHERE s.relkind = 'S' AND s.relname ~ 'seq'
                            AND NOT EXISTS (SELECT FROM pg_depend d
                                WHERE d.classid = 'pg_class'::regclass AND d.objid = s.oid
                                    AND d.deptype IN ('a', 'i'))
                            AND NOT EXISTS (SELECT FROM pg_depend d
                                WHERE d.refclassid = 'pg_class'::regclass AND d.refobjid = s.oid
                                    AND d.classid = 'pg_attrdef'::regclass))
                    SELECT * FROM free) s ON s.relnamespace = t.relnamespace
                    AND (s.relname IN ('hibernate_sequence', 'sequence_generator')
                        OR starts_with(s.relname::text, concat(t.relname, '_'))
                        OR s.relname = concat('seq_', t.relname)::name)
            WHERE i.indisprimary AND i.indnkeyatts = 1
                AND a.atttypid IN ('int4'::regtype, 'int8'::regtype)
                AND NOT a.atthasdef AND a.attidentity = ''
                AND NOT EXISTS (SELECT FROM pg_constraint c
                    WHERE c.conrelid = t.oid AND c.contype = 'f' AND a.attnum = ANY (c.conkey))) y
        GROUP BY y.sequence, y.relid, y.attnum) x
    JOIN pg_sequence q ON q.seqrelid = x.sequence
    JOIN pg_class s ON s.oid = x.sequence
    WHERE s.relpersistence <> 't';
COMMENT ON VIEW converge.drawn_sequences IS
    'internal: sequences behind table columns: owned, identity, used in a default or trigger, or '
    'guessed from their names';
GRANT SELECT ON converge.drawn_sequences TO PUBLIC;

CREATE VIEW converge.loose_sequences AS
    SELECT s.oid AS sequence, s.relnamespace AS schema,
        q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max
    FROM pg_class s JOIN pg_sequence q ON q.seqrelid = s.oid
    WHERE s.relpersistence <> 't'
        AND s.oid NOT IN (SELECT d.sequence FROM converge.drawn_sequences d)
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = s.oid AND d.deptype = 'e');
COMMENT ON VIEW converge.loose_sequences IS
    'internal: sequences that belong to no column and that the application calls directly';

CREATE FUNCTION converge.own_sequences(number int4, "of" int4) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'own_sequences';
COMMENT ON FUNCTION converge.own_sequences(int4, int4) IS
    'make the sequences of this node generate "number" plus multiples of "of"; returns the number '
    'of sequences';
REVOKE ALL ON FUNCTION converge.own_sequences(int4, int4) FROM PUBLIC;

CREATE FUNCTION converge.next_id() RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'next_id';
COMMENT ON FUNCTION converge.next_id() IS
    'generate an increasing id that is unique across nodes, for use as a column default';

CREATE FUNCTION converge.uuid7() RETURNS uuid
    LANGUAGE C VOLATILE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'uuid7';
COMMENT ON FUNCTION converge.uuid7() IS
    'generate a time-ordered UUID (version 7), for use as a column default';
-- Publishing the replicated tables for logical replication.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE VIEW converge.publishable AS
    SELECT r.relid, format('%I.%I', n.nspname, c.relname) AS name,
        -- the server needs all columns for REPLICA IDENTITY FULL, and takes no list of columns then
        CASE WHEN a.attname IS NULL OR c.relreplident = 'f' THEN ''
            ELSE (SELECT format(' (%s)', string_agg(quote_ident(o.attname), ', ' ORDER BY o.attnum))
                FROM pg_attribute o
                WHERE o.attrelid = c.oid AND o.attnum > 0 AND NOT o.attisdropped
                    AND o.attgenerated = '' AND o.attname <> a.attname) END AS columns,
        -- without it the server refuses updates of a table that is published
        c.relreplident = 'f' OR EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = c.oid AND CASE c.relreplident
                WHEN 'd' THEN i.indisprimary WHEN 'i' THEN i.indisreplident END) AS has_identity
    FROM converge.replicated r
        JOIN pg_class c ON c.oid = r.relid AND NOT c.relispartition
        JOIN pg_namespace n ON n.oid = c.relnamespace AND n.nspname <> 'converge'
        LEFT JOIN pg_attribute a
            ON a.attrelid = c.oid AND a.attname = '_converge' AND NOT a.attisdropped;
COMMENT ON VIEW converge.publishable IS
    'internal: replicated tables as converge.publish() names them in a publication';

CREATE FUNCTION converge.publish(publication name) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'publish';
COMMENT ON FUNCTION converge.publish(name) IS
    'create or update a publication of the replicated tables, without pg_converge''s own columns; '
    'returns the number of tables';
-- The parts of an application that the column _converge affects.

CREATE FUNCTION converge.table_risks("table" regclass)
    RETURNS TABLE (object text, finding text, instead text)
    LANGUAGE sql STABLE PARALLEL SAFE
    AS $$
    SELECT pg_catalog.format('trigger %I', t.tgname),
        'its function uses OLD.* or NEW.*, which now includes column "_converge"',
        'INSERT INTO history SELECT '
        '(pg_catalog.jsonb_populate_record(NULL::history, pg_catalog.to_jsonb(OLD))).*'
    FROM pg_catalog.pg_trigger t JOIN pg_catalog.pg_proc p ON p.oid OPERATOR(pg_catalog.=) t.tgfoid
    WHERE t.tgrelid OPERATOR(pg_catalog.=) $1 AND NOT t.tgisinternal
        AND p.prosrc OPERATOR(pg_catalog.~*) '(^|[^[:alnum:]_])(old|new)\s*\.\s*\*'
    UNION ALL
    SELECT pg_catalog.format('function %s', p.oid::pg_catalog.regprocedure),
        'it copies whole rows, which now include column "_converge", into another table',
        'list the columns of both tables explicitly'
    FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) $1
    WHERE p.prosrc OPERATOR(pg_catalog.~*)
        pg_catalog.concat('insert\s+into[^;]*select\s+\*\s+from\s+("?[^\s."]+"?\.)?"?',
            pg_catalog.regexp_replace(c.relname, '([^[:alnum:]_])', '\\\1', 'g'), '"?(\s|;|$)')
        AND p.pronamespace OPERATOR(pg_catalog.<>) 'pg_catalog'::pg_catalog.regnamespace
        -- spares most functions the expression above, which is compiled for each table
        AND p.prosrc OPERATOR(pg_catalog.~*) 'select\s+\*\s+from'
    UNION ALL
    SELECT DISTINCT pg_catalog.format('view %s', r.ev_class::pg_catalog.regclass),
        'it shows the column "_converge"',
        'DROP VIEW ...; CREATE VIEW ... AS SELECT columns FROM ...'
    FROM pg_catalog.pg_rewrite r
    JOIN pg_catalog.pg_depend d
        ON d.classid OPERATOR(pg_catalog.=) 'pg_catalog.pg_rewrite'::pg_catalog.regclass
        AND d.objid OPERATOR(pg_catalog.=) r.oid
    JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) d.refobjid
        AND a.attnum OPERATOR(pg_catalog.=) d.refobjsubid
    WHERE d.refclassid OPERATOR(pg_catalog.=) 'pg_catalog.pg_class'::pg_catalog.regclass
        AND d.refobjid OPERATOR(pg_catalog.=) $1 AND a.attname OPERATOR(pg_catalog.=) '_converge'
    $$;
COMMENT ON FUNCTION converge.table_risks(regclass) IS
    'triggers, functions, and views that are affected by column "_converge" of a replicated '
    'table, with a replacement for each';
-- Strategies: how concurrent writes to a column are merged.

CREATE FUNCTION converge.set_strategy("table" regclass, strategy text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_table_strategy';
COMMENT ON FUNCTION converge.set_strategy(regclass, text) IS
    'set the merge strategy of all eligible columns of a table: siblings, lww, or, for a table '
    'replicated by row, function:schema.name with name(mine t, theirs t, info jsonb) returns t';

CREATE FUNCTION converge.reset("table" regclass, column_name name, key jsonb DEFAULT '{}') RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'reset_counter';
COMMENT ON FUNCTION converge.reset(regclass, name, jsonb) IS
    'reset a counter column to zero, keeping concurrent changes from other nodes; "key" limits '
    'this to matching rows';

-- for literals: reset('t', 'c') would not know whether 't' is a table or a value
CREATE FUNCTION converge.reset("table" text, column_name name, key jsonb DEFAULT '{}') RETURNS bigint
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    AS 'SELECT converge.reset($1::pg_catalog.regclass, $2, $3)';
COMMENT ON FUNCTION converge.reset(text, name, jsonb) IS
    'reset a counter column to zero, with the table given by name';

CREATE FUNCTION converge.siblings("table" anyelement, key jsonb,
    OUT sibling anyelement, OUT writer text, OUT written_at timestamptz) RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'siblings';
COMMENT ON FUNCTION converge.siblings(anyelement, jsonb) IS
    'all concurrent versions of a row, as siblings(NULL::my_table, ''{"id": 1}''); one if there '
    'is no conflict';

CREATE FUNCTION converge.resolve("row" anyelement) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'resolve';
COMMENT ON FUNCTION converge.resolve(anyelement) IS
    'resolve the conflict of a row on all nodes by writing the given version';

CREATE FUNCTION converge.explain_conflict("table" regclass, key jsonb) RETURNS SETOF text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'explain_conflict';
COMMENT ON FUNCTION converge.explain_conflict(regclass, jsonb) IS
    'describe the writes to a row, which of them won, and why';

CREATE FUNCTION converge.check_merge(function text, samples text, OUT law text, OUT example text) RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_merge';
COMMENT ON FUNCTION converge.check_merge(text, text) IS
    'test whether a merge function is commutative, associative, and idempotent on the values that '
    'a query returns; lists counterexamples';

CREATE VIEW converge.strategies AS
    SELECT s.relid::pg_catalog.regclass AS "table", s.attname AS column_name,
        pg_catalog.regexp_replace(s.strategy, '^row_', '') AS strategy, s.replica AS set_by,
        pg_catalog.timestamptz '2000-01-01 00:00:00+00' OPERATOR(pg_catalog.+)
            (s.stamp OPERATOR(pg_catalog.*) pg_catalog.interval '1 microsecond') AS set_at
    FROM converge.column_strategies s;
COMMENT ON VIEW converge.strategies IS
    'merge strategies of columns, as set by set_strategy() on any node';
COMMENT ON COLUMN converge.strategies."table" IS 'replicated table';
COMMENT ON COLUMN converge.strategies.column_name IS 'name of the column';
COMMENT ON COLUMN converge.strategies.strategy IS 'merge strategy of the column';
COMMENT ON COLUMN converge.strategies.set_by IS 'replica id of the node that set the strategy';
COMMENT ON COLUMN converge.strategies.set_at IS 'time when the strategy was set';
GRANT SELECT ON converge.strategies TO PUBLIC;
-- Event triggers that keep replicated tables fit to be replicated.

CREATE FUNCTION converge.ddl_start() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_start';
COMMENT ON FUNCTION converge.ddl_start() IS
    'event trigger: checks new partitions and column type changes of replicated tables';

CREATE FUNCTION converge.ddl_end() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_end';
COMMENT ON FUNCTION converge.ddl_end() IS
    'event trigger: tracks and checks DDL on replicated tables';

CREATE FUNCTION converge.ddl_drop() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_drop';
COMMENT ON FUNCTION converge.ddl_drop() IS
    'event trigger: unregisters dropped tables and protects objects that replication requires';

CREATE EVENT TRIGGER converge_ddl_start ON ddl_command_start
    WHEN TAG IN ('ALTER TABLE')
    EXECUTE FUNCTION converge.ddl_start();
COMMENT ON EVENT TRIGGER converge_ddl_start IS
    'checks ATTACH PARTITION and column type changes on replicated tables';
ALTER EVENT TRIGGER converge_ddl_start ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_end ON ddl_command_end
    WHEN TAG IN ('ALTER TABLE', 'ALTER FOREIGN TABLE', 'ALTER TRIGGER', 'CREATE FOREIGN TABLE',
        'CREATE SCHEMA', 'CREATE TABLE', 'CREATE TRIGGER')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_end IS 'tracks and checks DDL on replicated tables';
ALTER EVENT TRIGGER converge_ddl_end ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_drop ON sql_drop
    EXECUTE FUNCTION converge.ddl_drop();
COMMENT ON EVENT TRIGGER converge_ddl_drop IS
    'unregisters dropped tables and protects objects that replication requires';
ALTER EVENT TRIGGER converge_ddl_drop ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_names ON ddl_command_end
    WHEN TAG IN ('ALTER DOMAIN', 'ALTER SCHEMA', 'ALTER SEQUENCE', 'ALTER TYPE')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_names IS
    'tracks renames of schemas and types that replicated tables use';
ALTER EVENT TRIGGER converge_ddl_names ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_made ON ddl_command_end
    WHEN TAG IN ('CREATE TABLE AS', 'SELECT INTO')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_made IS
    'replicates new tables of schemas that are replicated as a whole';
ALTER EVENT TRIGGER converge_ddl_made ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_sequences ON ddl_command_end
    WHEN TAG IN ('CREATE SEQUENCE')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_sequences IS
    'applies the id share of this node to new sequences';
ALTER EVENT TRIGGER converge_ddl_sequences ENABLE ALWAYS;

CREATE FUNCTION converge.pglogical_tables(OUT subscription text, OUT relid oid) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'pglogical_tables';
COMMENT ON FUNCTION converge.pglogical_tables() IS
    'internal: pglogical subscriptions and the tables that they have copied, if any';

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
    'replicated tables that a subscription writes to, and whether those writes are captured; the '
    'table is null if pglogical does not report it';

CREATE FUNCTION converge.ddl_subscription() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_subscription';
COMMENT ON FUNCTION converge.ddl_subscription() IS
    'event trigger: warns about subscriptions that write to replicated tables';

CREATE EVENT TRIGGER converge_ddl_subscription ON ddl_command_end
    WHEN TAG IN ('CREATE SUBSCRIPTION', 'ALTER SUBSCRIPTION')
    EXECUTE FUNCTION converge.ddl_subscription();
COMMENT ON EVENT TRIGGER converge_ddl_subscription IS
    'warns about subscriptions that write to replicated tables';
ALTER EVENT TRIGGER converge_ddl_subscription ENABLE ALWAYS;
-- What a majority of voters decides.

CREATE TABLE converge.votes (
    name text PRIMARY KEY,
    vote bytea NOT NULL
);
COMMENT ON TABLE converge.votes IS 'promises and accepted values of this node as a voter';

CREATE TABLE converge.bids (
    place int8 NOT NULL,
    stamp int8 NOT NULL,
    replica_id text NOT NULL,
    PRIMARY KEY (place, stamp, replica_id)
);
COMMENT ON TABLE converge.bids IS
    'reservations of globally unique values that this node has recorded as a voter';

-- A replicated table like any other, but made here, as converge.commands is.
CREATE TABLE converge.guards (
    table_name text,
    index_name text,
    definition text NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (table_name, index_name)
);
COMMENT ON TABLE converge.guards IS
    'indexes that are globally unique; see converge.unique_everywhere()';
-- Sessions must also learn of rows that come from other nodes.
CREATE FUNCTION converge.invalidate() RETURNS trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'invalidate';
COMMENT ON FUNCTION converge.invalidate() IS
    'trigger on converge.guards and converge.placement: invalidates the caches of all sessions';
CREATE TRIGGER invalidate AFTER INSERT OR UPDATE OR DELETE ON converge.guards
    FOR EACH ROW EXECUTE FUNCTION converge.invalidate();
ALTER TABLE converge.guards ENABLE ALWAYS TRIGGER invalidate;
ALTER TABLE converge.guards ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.guards
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.guards
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.guards
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.guards'::pg_catalog.regclass, 'converge.guards_pkey'::pg_catalog.regclass,
    	0, 1, '{1,2}');
GRANT SELECT ON converge.guards TO PUBLIC;

CREATE EVENT TRIGGER converge_ddl_indexes ON ddl_command_end
    WHEN TAG IN ('ALTER INDEX')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_indexes IS 'prevents renaming globally unique indexes';
ALTER EVENT TRIGGER converge_ddl_indexes ENABLE ALWAYS;

CREATE FUNCTION converge.unique_everywhere(index regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unique_everywhere';
COMMENT ON FUNCTION converge.unique_everywhere(regclass) IS
    'enforce a unique index across all nodes through a quorum of voters; call once, on any node';

CREATE FUNCTION converge.unique_here(index text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unique_here';
COMMENT ON FUNCTION converge.unique_here(text) IS
    'stop enforcing a unique index across nodes; each node then checks only its own rows';

CREATE FUNCTION converge.vote(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'vote';
COMMENT ON FUNCTION converge.vote(bytea) IS
    'peer protocol: vote on leases, globally unique values, and voters';

CREATE FUNCTION converge.set_voters(nodes text[]) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_voters';
COMMENT ON FUNCTION converge.set_voters(text[]) IS
    'set the nodes whose quorum decides on leases and globally unique values; call once, on any '
    'node';
REVOKE ALL ON FUNCTION converge.set_voters(text[]) FROM PUBLIC;

CREATE FUNCTION converge.lease(name text, duration interval) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'lease';
COMMENT ON FUNCTION converge.lease(text, interval) IS
    'acquire or renew a lease for this node; returns false if another node holds it';

CREATE FUNCTION converge.fence(name text) RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'fence';
COMMENT ON FUNCTION converge.fence(text) IS
    'fencing token of a lease, which increases with each holder; fails if this node does not hold '
    'the lease';

CREATE FUNCTION converge.end_lease(name text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'end_lease';
COMMENT ON FUNCTION converge.end_lease(text) IS
    'release a lease before it expires; returns false if this node does not hold it';

CREATE FUNCTION converge.revoke_lease(name text) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'revoke_lease';
COMMENT ON FUNCTION converge.revoke_lease(text) IS
    'revoke a lease; returns the node that held it';
REVOKE ALL ON FUNCTION converge.revoke_lease(text) FROM PUBLIC;

CREATE FUNCTION converge.leases(OUT name text, OUT node_name text, OUT fence bigint,
    OUT "left" interval)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'leases';
COMMENT ON FUNCTION converge.leases() IS
    'current leases, with their holders and maximum remaining time';

CREATE FUNCTION converge.voters() RETURNS SETOF text
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 3 AS 'MODULE_PATHNAME', 'voters';
COMMENT ON FUNCTION converge.voters() IS
    'nodes whose quorum decides on leases and globally unique values';
/*
 * Comparing a table between nodes.
 */

CREATE FUNCTION converge.digest("table" regclass) RETURNS text
	AS 'MODULE_PATHNAME', 'converge_digest' LANGUAGE C STABLE STRICT PARALLEL UNSAFE;
COMMENT ON FUNCTION converge.digest(regclass) IS
	'checksum and row count of a replicated table; equal on two nodes if their rows and row '
	'clocks are equal';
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
    'one row per entry of converge.peers, with its connection state, lag, and last error';
COMMENT ON COLUMN converge.stat_peers.state IS
    'off, connecting, streaming, paused, or failed';
COMMENT ON COLUMN converge.stat_peers.apply_rate IS
    'rows applied per second, averaged over the last few seconds';
COMMENT ON COLUMN converge.stat_peers.lag_entries IS
    'lower bound of the peer''s transactions not yet applied on this node, including aborted '
    'ones; null if unknown';
COMMENT ON COLUMN converge.stat_peers.lag_seconds IS
    'replication lag: all writes of the peer that are older than this are applied on this node';
COMMENT ON COLUMN converge.stat_peers.last_error IS
    'error that blocks replication, with its hint; null once apply succeeds again (see '
    'last_error_at); visible to pg_read_all_stats';
COMMENT ON COLUMN converge.stat_peers.blocked_by IS
    'sessions that hold a lock that the receiver is waiting for';
COMMENT ON COLUMN converge.stat_peers.clock_ahead IS
    'seconds by which the clock of the peer is ahead of the local clock; null if unknown';
COMMENT ON COLUMN converge.stat_peers.errors IS
    'number of times the connection has ended with an error';
COMMENT ON COLUMN converge.stat_peers.lacks_entries IS
    'transactions of this node that the peer has not applied, as last reported; null if unknown';
COMMENT ON COLUMN converge.stat_peers.lacks_since IS
    'writes of this node up to this time are known to have reached the peer';
COMMENT ON COLUMN converge.stat_peers.stats_reset IS
    'time when these statistics were last reset';

CREATE FUNCTION converge.stat_get_members(
    OUT node_name text, OUT replica_id text, OUT forgotten bool,
    OUT reported_at timestamptz, OUT last_pull timestamptz,
    OUT kept_entries int8, OUT oldest timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_members';
COMMENT ON FUNCTION converge.stat_get_members() IS
    'subset of the columns of stat_get_hints()';

CREATE FUNCTION converge.stat_get_hints(
    OUT node_name text, OUT replica_id text, OUT forgotten bool,
    OUT reported_at timestamptz, OUT last_pull timestamptz,
    OUT kept_entries int8, OUT oldest timestamptz,
    OUT bytes int8, OUT expires_at timestamptz, OUT available bool)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_hints';
COMMENT ON FUNCTION converge.stat_get_hints() IS
    'change log retention per node; see the view converge.hints';

CREATE VIEW converge.hints AS
    SELECT * FROM converge.stat_get_hints();
COMMENT ON VIEW converge.hints IS
    'one row per known node, with the entries of this node that are retained for it';
COMMENT ON COLUMN converge.hints.forgotten IS
    'whether the node was removed with forget_peer(), so that nothing is retained for it';
COMMENT ON COLUMN converge.hints.kept_entries IS
    'transactions of this node in the change log that the node has not acknowledged';
COMMENT ON COLUMN converge.hints.oldest IS
    'writes of this node up to this time are known to have reached the node';
COMMENT ON COLUMN converge.hints.bytes IS
    'size of these transactions in the change log, excluding the changes of large ones';
COMMENT ON COLUMN converge.hints.expires_at IS
    'they are retained at least until this time, unless the log exceeds converge.max_log_size; '
    'null if there are none';
COMMENT ON COLUMN converge.hints.available IS
    'whether the node was in contact within the heartbeat interval plus five seconds';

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
    'sizes of the change log, tombstones, quarantined rows, and conflict log of this node';
CREATE FUNCTION converge.stat_get_traffic(OUT peer text, OUT bytes int8,
    OUT uncompressed_bytes int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 4 AS 'MODULE_PATHNAME', 'stat_get_traffic';
COMMENT ON FUNCTION converge.stat_get_traffic() IS 'see the view converge.stat_traffic';

CREATE VIEW converge.stat_traffic AS SELECT * FROM converge.stat_get_traffic();
COMMENT ON VIEW converge.stat_traffic IS 'changes received from each peer, in bytes';
COMMENT ON COLUMN converge.stat_traffic.bytes IS 'bytes received over the network';
COMMENT ON COLUMN converge.stat_traffic.uncompressed_bytes IS 'bytes before compression';
GRANT SELECT ON converge.stat_traffic TO PUBLIC;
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
COMMENT ON TABLE converge.joining IS
    'the latest join of this node; see the view converge.stat_join';

CREATE TABLE converge.copying (
    basis bytea NOT NULL,
    first bool NOT NULL,
    placed bool NOT NULL,
    resumed_at timestamptz,
    work_before int8
);
ALTER TABLE converge.copying REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.copying IS 'has a row while a join copies a large database in parts';
COMMENT ON COLUMN converge.copying.basis IS 'description of the first snapshot of the peer';
COMMENT ON COLUMN converge.copying.first IS 'rows go straight into the tables, which were empty';

CREATE TABLE converge.copy_positions (
    id int8 PRIMARY KEY,
    schema_name text NOT NULL,
    table_name text NOT NULL,
    descriptor int8 NOT NULL,
    first_state bytea NOT NULL,
    bytes int8 NOT NULL,
    file int8 NOT NULL DEFAULT 0,
    next_row int8 NOT NULL DEFAULT 0,
    stage text NOT NULL DEFAULT 'rows',
    complete bool NOT NULL DEFAULT false,
    relid oid NOT NULL DEFAULT 0,
    spooled bool NOT NULL DEFAULT true,
    rows int8 NOT NULL DEFAULT 0,
    work int8 NOT NULL,
    work_done int8 NOT NULL DEFAULT 0,
    updated_at timestamptz
);
COMMENT ON TABLE converge.copy_positions IS
    'how far a join has come with each table or partition of its peer';
COMMENT ON COLUMN converge.copy_positions.id IS 'OID of the table on the peer';
COMMENT ON COLUMN converge.copy_positions.stage IS 'rows, indexes, or done';
COMMENT ON COLUMN converge.copy_positions.spooled IS
    'its rows cannot be loaded in bulk, and are merged at the end';

CREATE FUNCTION converge.join(peer text, wait boolean DEFAULT true) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'join';
COMMENT ON FUNCTION converge.join(text, boolean) IS
    'replace all replicated rows on this node with a copy from a peer; returns true when finished';
REVOKE ALL ON FUNCTION converge.join(text, boolean) FROM PUBLIC;

CREATE FUNCTION converge.stat_get_join(OUT peer text, OUT state text, OUT table_name text,
    OUT rows int8, OUT bytes int8)
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_join';
COMMENT ON FUNCTION converge.stat_get_join() IS
    'progress of a join; see the view converge.stat_join';

CREATE VIEW converge.stat_join AS
    SELECT s.peer, s.state, s.table_name, s.rows, s.bytes, j.started_at,
        CASE WHEN j.last_error IS NULL THEN p.last_error ELSE j.last_error END AS last_error,
        t.tables, t.tables_done, t.time_left
    FROM converge.stat_get_join() s
    LEFT JOIN (
        -- the rest takes as long as what was done since the copy was last resumed
        SELECT n.tables, n.tables_done,
            CASE WHEN n.done OPERATOR(pg_catalog.>) c.work_before THEN
                pg_catalog.date_trunc('second', GREATEST(interval '1 s',
                    (n.updated_at OPERATOR(pg_catalog.-) c.resumed_at) OPERATOR(pg_catalog.*)
                        ((n.work OPERATOR(pg_catalog.-) c.work_before) OPERATOR(pg_catalog./)
                            (n.done OPERATOR(pg_catalog.-) c.work_before))::pg_catalog.float8
                    OPERATOR(pg_catalog.-)
                        (pg_catalog.clock_timestamp() OPERATOR(pg_catalog.-) c.resumed_at)))
            END AS time_left
        FROM converge.copying c, (
            SELECT pg_catalog.count(*) AS tables,
                pg_catalog.count(*) FILTER (WHERE stage OPERATOR(pg_catalog.=) 'done')
                    AS tables_done,
                pg_catalog.sum(work) AS work, pg_catalog.sum(work_done) AS done,
                pg_catalog.max(updated_at) AS updated_at
            FROM converge.copy_positions) n
    ) t ON s.state OPERATOR(pg_catalog.=) 'copying'
    LEFT JOIN converge.joining j ON j.peer OPERATOR(pg_catalog.=) s.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) s.peer AND j.ended_at IS NULL
    WHERE s.peer IS NOT NULL;
COMMENT ON VIEW converge.stat_join IS 'progress or outcome of converge.join()';
COMMENT ON COLUMN converge.stat_join.state IS
    'fencing (waiting for writes to finish), copying, catching up, done, or failed';
COMMENT ON COLUMN converge.stat_join.table_name IS 'table that was copied most recently';
COMMENT ON COLUMN converge.stat_join.tables IS
    'tables and partitions with rows; null unless a large database is being copied';
COMMENT ON COLUMN converge.stat_join.time_left IS 'estimate for their rows and indexes';

CREATE FUNCTION converge.copy_start(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'copy_start';
COMMENT ON FUNCTION converge.copy_start(bytea) IS
    'peer protocol: first snapshot for a joining node, with all rows if there are few';

CREATE FUNCTION converge.copy_tables(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'copy_tables';
COMMENT ON FUNCTION converge.copy_tables(bytea) IS
    'peer protocol: rows of some tables for a joining node, from given positions';

CREATE FUNCTION converge.copy_rest(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'copy_rest';
COMMENT ON FUNCTION converge.copy_rest(bytea) IS
    'peer protocol: what a joining node lacks after converge.copy_tables()';

CREATE FUNCTION converge.snapshot(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'snapshot';
COMMENT ON FUNCTION converge.snapshot(bytea) IS
    'peer protocol: snapshot of all replicated rows for a joining node';

CREATE FUNCTION converge.transfer(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'transfer';
COMMENT ON FUNCTION converge.transfer(bytea) IS
    'peer protocol: compressed snapshot for a joining node, from a given offset';

CREATE FUNCTION converge.beside(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'beside';
COMMENT ON FUNCTION converge.beside(bytea) IS
    'peer protocol: data other than replicated rows that a joining node needs';
-- Resync: merging the rows of a peer when no log has the changes that this node lacks.

CREATE TABLE converge.resyncs (
    peer text PRIMARY KEY,
    state text NOT NULL,
    reason text NOT NULL,
    peer_replica_id text NOT NULL,
    own_replica_id text NOT NULL,
    known bytea NOT NULL,
    start bytea NOT NULL,
    messages int8 NOT NULL,
    rows_total int8 NOT NULL,
    rows_received int8 NOT NULL,
    bytes_received int8 NOT NULL,
    rows_merged int8 NOT NULL,
    conflicts int8 NOT NULL,
    started_at timestamptz NOT NULL,
    ended_at timestamptz
);
COMMENT ON TABLE converge.resyncs IS
    'the latest resync with each peer; see the view converge.stat_resync';
COMMENT ON COLUMN converge.resyncs.known IS 'writes up to this clock are applied or spooled';
COMMENT ON COLUMN converge.resyncs.start IS 'description of the latest snapshot of the peer';

CREATE TABLE converge.resync_spool (
    peer text NOT NULL,
    pass int4 NOT NULL,
    stamp int8 NOT NULL,
    number int8 NOT NULL,
    message bytea NOT NULL,
    PRIMARY KEY (peer, pass, stamp, number)
);
ALTER TABLE converge.resync_spool ALTER COLUMN message SET STORAGE EXTERNAL;
COMMENT ON TABLE converge.resync_spool IS
    'rows of a peer that a resync has received and not merged yet';

CREATE FUNCTION converge.resync(peer text, wait boolean DEFAULT true) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'resync';
COMMENT ON FUNCTION converge.resync(text, boolean) IS
    'merge missing rows from a peer without using its change log; returns true when finished';
REVOKE ALL ON FUNCTION converge.resync(text, boolean) FROM PUBLIC;

CREATE FUNCTION converge.stat_get_resync(OUT peer text, OUT rows_merged int8) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'stat_get_resync';
COMMENT ON FUNCTION converge.stat_get_resync() IS
    'the resync that is running; see the view converge.stat_resync';

CREATE VIEW converge.stat_resync AS
    SELECT r.peer, r.state, s.peer IS NOT NULL AND r.ended_at IS NULL AS active, r.reason,
        r.rows_total, r.rows_received, r.bytes_received,
        CASE WHEN r.ended_at IS NULL THEN COALESCE(s.rows_merged, 0) ELSE r.rows_merged END
            AS rows_merged,
        r.conflicts, r.started_at, r.ended_at, p.last_error
    FROM converge.resyncs r
    LEFT JOIN converge.stat_get_resync() s ON s.peer OPERATOR(pg_catalog.=) r.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) r.peer AND r.ended_at IS NULL
        AND p.last_error_at OPERATOR(pg_catalog.>) r.started_at;
COMMENT ON VIEW converge.stat_resync IS 'progress or outcome of the latest resync with each peer';
COMMENT ON COLUMN converge.stat_resync.state IS 'receiving, merging, done, or canceled';
COMMENT ON COLUMN converge.stat_resync.active IS
    'whether a process is currently running the resync';
COMMENT ON COLUMN converge.stat_resync.reason IS 'gap in the log, damaged log, or requested';
COMMENT ON COLUMN converge.stat_resync.rows_total IS 'rows that the peer has found so far';
COMMENT ON COLUMN converge.stat_resync.last_error IS 'latest error that interrupted the resync';
GRANT SELECT ON converge.stat_resync TO PUBLIC;

CREATE FUNCTION converge.log_bounds(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'log_bounds';
COMMENT ON FUNCTION converge.log_bounds(bytea) IS
    'peer protocol: range of entries that are still in the change log';

CREATE FUNCTION converge.missing_rows(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'missing_rows';
COMMENT ON FUNCTION converge.missing_rows(bytea) IS
    'peer protocol: rows with writes that a node is missing, for a resync';
-- Two servers that run under one node name.

CREATE FUNCTION converge.duplicate_nodes(OUT node_name text, OUT accepted_replica_id text,
    OUT refused_replica_id text, OUT client_host text, OUT since timestamptz,
    OUT last_refused timestamptz) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'duplicate_nodes';
COMMENT ON FUNCTION converge.duplicate_nodes() IS
    'servers that this node rejects because another running server has their node name';
-- In which rows do two nodes differ?

CREATE FUNCTION converge.compare("table" regclass, peer text, OUT key jsonb, OUT kind text,
    OUT here jsonb, OUT there jsonb, OUT here_clock converge.vclock,
        OUT there_clock converge.vclock)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'compare';
COMMENT ON FUNCTION converge.compare(regclass, text) IS
    'list the rows of a replicated table that differ permanently from a peer (lost_here, '
    'lost_there, content, or gone); changes nothing';

CREATE FUNCTION converge.repair("table" regclass, peer text, keep text DEFAULT 'known') RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'repair';
COMMENT ON FUNCTION converge.repair(regclass, text, text) IS
    'repair the rows that compare() lists on all nodes, as row clocks decide or as "keep" says; '
    'returns the number of rows';

CREATE FUNCTION converge.digests(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'digests';
COMMENT ON FUNCTION converge.digests(bytea) IS
    'peer protocol: compare digests of the rows of a table';

CREATE FUNCTION converge.again(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'again';
COMMENT ON FUNCTION converge.again(bytea) IS
    'peer protocol: resend rows that the peer has lost';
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
    'rows that are quarantined because they violate a constraint on this node';
-- How a quarantined row ends.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.discard("table" regclass, key jsonb) RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'discard';
COMMENT ON FUNCTION converge.discard(regclass, jsonb) IS
    'remove the quarantined rows that match a full or partial key on all nodes; returns the '
    'number removed on this node';

CREATE FUNCTION converge.unite("table" regclass, key jsonb, columns text[] DEFAULT '{}')
    RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite';
COMMENT ON FUNCTION converge.unite(regclass, jsonb, text[]) IS
    'redirect references from a quarantined row to the row it conflicts with, and remove it; list '
    'columns without a foreign key as table.column';

CREATE TABLE converge.quarantine_rules (
    relid oid PRIMARY KEY,
    unite text[],
    discard_after interval
);
COMMENT ON TABLE converge.quarantine_rules IS
    'tables whose quarantined rows are removed automatically';

CREATE FUNCTION converge.unite_always("table" regclass, columns text[] DEFAULT '{}') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite_always';
COMMENT ON FUNCTION converge.unite_always(regclass, text[]) IS
    'call converge.unite() automatically for quarantined rows that this node wrote; null turns '
    'this off';

CREATE FUNCTION converge.discard_after("table" regclass, after interval) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'discard_after';
COMMENT ON FUNCTION converge.discard_after(regclass, interval) IS
    'automatically discard rows that have been quarantined on this node for this long; null turns '
    'this off';

-- Only the node that wrote a row unites it, so that this is done once.  But each node discards for
-- itself, because on the writer the row may be visible, or may have been dropped with its
-- partition.
CREATE VIEW converge.ending_rows AS
    SELECT c.oid AS relid, c.relowner, u.columns,
        COALESCE(converge.show_key(q.relid, q.key), converge.show_row(q.relid, q.image)) AS key
    FROM converge.quarantine_rules r
        JOIN converge.quarantine q USING (relid)
        JOIN pg_class c ON c.oid = relid,
        LATERAL (SELECT CASE WHEN q.reason = 'unique' AND EXISTS (
                SELECT FROM converge.node n WHERE n.replica_id = converge.writer(q.state))
            THEN r.unite END AS columns) u
    WHERE u.columns IS NOT NULL OR q.since < (now() - r.discard_after);
REVOKE ALL ON converge.ending_rows FROM PUBLIC;

CREATE FUNCTION converge.end_quarantined() RETURNS int4
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'end_quarantined';
COMMENT ON FUNCTION converge.end_quarantined() IS
    'apply the rules for quarantined rows that are due; called by the manager';
REVOKE ALL ON FUNCTION converge.end_quarantined() FROM PUBLIC;
-- Entries that a link cannot apply, and changes that were moved out of the way.

CREATE TABLE converge.change_quarantine (
    id int8 GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    origin text NOT NULL,
    seq int8 NOT NULL,
    stamp int8 NOT NULL,
    horizon int8 NOT NULL,
    stable bytea NOT NULL,
    descriptor int8 NOT NULL,
    descriptor_index int4 NOT NULL,
    change bytea NOT NULL,
    resync_peer text,
    resync_horizons bytea,
    table_name text NOT NULL,
    operation text NOT NULL,
    key text,
    sqlstate text NOT NULL,
    error text NOT NULL,
    since timestamptz NOT NULL DEFAULT pg_catalog.clock_timestamp()
);
CREATE INDEX change_quarantine_table_idx ON converge.change_quarantine (table_name, sqlstate);
COMMENT ON TABLE converge.change_quarantine IS
    'replicated changes that failed on this node; see the view converge.quarantined_changes';

CREATE VIEW converge.quarantined_changes AS
    SELECT q.id, q.origin, q.seq, q.table_name AS "table", q.operation, q.key, q.sqlstate,
        q.error, q.since
    FROM converge.change_quarantine q;
COMMENT ON VIEW converge.quarantined_changes IS
    'replicated changes that failed on this node and will be retried, with the latest error';

CREATE FUNCTION converge.stat_get_stuck(
    OUT peer text, OUT origin text, OUT seq int8, OUT committed_at timestamptz,
    OUT "table" text, OUT operation text, OUT key text,
    OUT sqlstate text, OUT error text, OUT context text,
    OUT attempts int8, OUT since timestamptz, OUT pid int4, OUT can_quarantine bool)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'stat_get_stuck';
COMMENT ON FUNCTION converge.stat_get_stuck() IS 'internal: for the view converge.stuck_entries';

CREATE VIEW converge.stuck_entries AS
    SELECT s.peer, s.origin, s.seq, s.committed_at, s."table", s.operation, s.key,
        s.sqlstate, s.error, s.context, s.attempts, s.since, b.blocked_by,
        CASE WHEN s.can_quarantine
            THEN pg_catalog.format('SELECT converge.quarantine_stuck(%L)', s.peer)
        WHEN s.sqlstate OPERATOR(pg_catalog.=) '55P03' AND b.blocked_by[1] OPERATOR(pg_catalog.>) 0
            THEN pg_catalog.format('SELECT pg_terminate_backend(%s)', b.blocked_by[1])
        END AS command
    FROM converge.stat_get_stuck() s,
        LATERAL (SELECT pg_catalog.pg_blocking_pids(s.pid) AS blocked_by) b;
COMMENT ON VIEW converge.stuck_entries IS
    'one row per peer whose next entry cannot be applied, with the failing change and its error';
COMMENT ON COLUMN converge.stuck_entries.key IS
    'key of the failing row; null if the row is unknown or the table has no key';
COMMENT ON COLUMN converge.stuck_entries.command IS
    'command that resumes replication without correcting the cause, if there is one';
GRANT SELECT ON converge.stuck_entries TO PUBLIC;

CREATE FUNCTION converge.quarantine_stuck(peer text) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'quarantine_stuck';
COMMENT ON FUNCTION converge.quarantine_stuck(text) IS
    'apply the stuck entry of a peer and quarantine its failing changes; returns their number';

CREATE FUNCTION converge.retry_quarantined() RETURNS int8
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'retry_quarantined';
COMMENT ON FUNCTION converge.retry_quarantined() IS
    'retry all quarantined changes now; returns the number that are still quarantined';
REVOKE ALL ON FUNCTION converge.quarantine_stuck(text), converge.retry_quarantined() FROM PUBLIC;
-- Tables compared by themselves, and what was found.

CREATE FUNCTION converge.row_on_nodes("table" regclass, key jsonb, OUT node text,
    OUT "exists" boolean,
    OUT "row" jsonb, OUT clock converge.vclock)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 5 AS 'MODULE_PATHNAME', 'row_on_nodes';
COMMENT ON FUNCTION converge.row_on_nodes(regclass, jsonb) IS
    'show a row as each node has it, and repair it where row clocks show a lost change';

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
COMMENT ON TABLE converge.comparisons IS
    'when replicated tables were compared; see the view converge.stat_compare';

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
    SELECT c.relid::pg_catalog.regclass AS "table", c.peer, CASE WHEN c.peer IS NOT NULL
        THEN c.compared_at END AS compared_at,
        c.seconds, c.differences, c.repaired, c.last_error
    FROM converge.comparisons c JOIN pg_catalog.pg_class t ON t.oid OPERATOR(pg_catalog.=) c.relid;
COMMENT ON VIEW converge.stat_compare IS
    'latest automatic comparison of each table (converge.compare_interval), and the total of '
    'repaired rows';
GRANT SELECT ON converge.stat_compare TO pg_monitor;

CREATE VIEW converge.differences AS
    SELECT t.oid::pg_catalog.regclass AS "table", d.peer, converge.show_key(d.relid, d.key) AS key,
        d.kind,
        d.here_clock, d.there_clock, d.found_at
    FROM converge.found_differences d JOIN pg_catalog.pg_class t
        ON t.oid OPERATOR(pg_catalog.=) d.relid;
COMMENT ON VIEW converge.differences IS
    'unrepaired rows that were found to differ from a peer; converge.compare() shows their '
    'current state';

CREATE FUNCTION converge.compare_rows("table" regclass, peer text, keys bytea[], mend boolean,
    OUT key bytea, OUT kind text, OUT here_clock converge.vclock, OUT there_clock converge.vclock,
        OUT mended boolean)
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
    'latest commit of this session to replicated tables, with its consistency level and the nodes '
    'that have confirmed it';

CREATE FUNCTION converge.stat_get_consistency(OUT level text, OUT commits int8, OUT statements int8,
    OUT reached int8, OUT timeouts int8, OUT mean_ms float8, OUT p50_ms float8, OUT p95_ms float8,
    OUT p99_ms float8, OUT within_bound int8, OUT waited_for_bound int8, OUT beyond_bound int8,
    OUT mean_staleness_ms float8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_consistency';
COMMENT ON FUNCTION converge.stat_get_consistency() IS
    'statistics for the view converge.stat_consistency';

CREATE VIEW converge.stat_consistency AS
    SELECT * FROM converge.stat_get_consistency();
COMMENT ON VIEW converge.stat_consistency IS
    'one row per consistency level used since converge.stat_reset(), with wait counts and times';
COMMENT ON COLUMN converge.stat_consistency.timeouts IS
    'waits that timed out or were canceled before reaching the level';
COMMENT ON COLUMN converge.stat_consistency.within_bound IS
    'statements whose lag was within converge.max_staleness; waited_for_bound counts those that '
    'waited, beyond_bound those that failed or warned';

CREATE FUNCTION converge.adaptive_level(OUT level text, OUT since timestamptz,
    OUT failing int8, OUT slow int8, OUT back int8)
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'adaptive_level';
COMMENT ON FUNCTION converge.adaptive_level() IS
    'current effective level of "adaptive", since when it applies, and how often it changed for '
    'each reason';

CREATE FUNCTION converge.nodes_with(token text) RETURNS SETOF text
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'nodes_with';
COMMENT ON FUNCTION converge.nodes_with(text) IS
    'nodes last known to have applied all changes that a session token covers';

CREATE FUNCTION converge.staleness(OUT node text, OUT seconds float8, OUT entries int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'staleness';
COMMENT ON FUNCTION converge.staleness() IS
    'upper bound of the replication lag from each other node, and the transactions known to be '
    'missing';

CREATE FUNCTION converge.row_status(tab regclass, key jsonb) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'row_status';
COMMENT ON FUNCTION converge.row_status(regclass, jsonb) IS
    'replication status of the latest version of a row: spreading, everywhere, or in conflict; '
    'null if the row does not exist';

CREATE FUNCTION converge.sync_status(OUT status text, OUT nodes int4, OUT silent text[],
    OUT behind text[], OUT lacking_here int8, OUT lacking_elsewhere int8)
    LANGUAGE sql VOLATILE PARALLEL RESTRICTED AS
    'SELECT v.state, v.members, v.silent, v.behind, v.lacking_here, v.lacking_elsewhere '
    'FROM converge.sync_verdict() v';
COMMENT ON FUNCTION converge.sync_status() IS
    'sync status for display in an application: converged, syncing, partitioned, or stalled, with '
    'counts; see also converge.sync_verdict()';
-- Measurements and estimates of how long changes take.

CREATE FUNCTION converge.stat_get_convergence(OUT origin text, OUT entries int8,
    OUT mean_ms float8, OUT p50_ms float8, OUT p95_ms float8, OUT p99_ms float8, OUT max_ms float8,
    OUT buckets int8[])
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_convergence';
COMMENT ON FUNCTION converge.stat_get_convergence() IS
    'statistics for the view converge.stat_convergence, with a histogram in powers of two of '
    'microseconds';

CREATE VIEW converge.stat_convergence AS
    SELECT c.origin, c.entries, c.mean_ms, c.p50_ms, c.p95_ms, c.p99_ms, c.max_ms
    FROM converge.stat_get_convergence() c;
COMMENT ON VIEW converge.stat_convergence IS
    'replication latency from commit on each origin to commit on this node; "everywhere" is from '
    'this node to all nodes';
COMMENT ON COLUMN converge.stat_convergence.entries IS
    'transactions measured since converge.stat_reset() or server start';
GRANT SELECT ON converge.stat_convergence TO PUBLIC;

CREATE FUNCTION converge.stat_reset() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'stat_reset';
COMMENT ON FUNCTION converge.stat_reset() IS
    'reset the statistics in converge.stat_convergence, stat_consistency, and stat_peers';
REVOKE ALL ON FUNCTION converge.stat_reset() FROM PUBLIC;

CREATE FUNCTION converge.staleness_probability(after interval) RETURNS float8
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'staleness_probability';
COMMENT ON FUNCTION converge.staleness_probability(interval) IS
    'measured probability that a read on this node misses a remote write of the given age; null '
    'without measurements';

CREATE FUNCTION converge.estimate_convergence(nodes int4, topology text DEFAULT 'mesh',
    rtt interval DEFAULT '1ms', apply interval DEFAULT '1ms') RETURNS interval
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'estimate_convergence';
COMMENT ON FUNCTION converge.estimate_convergence(int4, text, interval, interval) IS
    'estimate the time until all nodes have a change, from the topology (mesh, star, ring, chain, '
    'random 2), round-trip time, and apply time';

CREATE VIEW converge.stat_conflicts AS
    SELECT c."table" AS table_name, c.conflict_type AS kind, c.decision,
        pg_catalog.count(*) AS count,
        pg_catalog.count(DISTINCT c.key) AS keys, pg_catalog.max(c.at) AS last_at
    FROM converge.conflicts c GROUP BY c."table", c.conflict_type, c.decision;
COMMENT ON VIEW converge.stat_conflicts IS
    'number of logged conflicts on tables that you own, by table, conflict type, and decision';
COMMENT ON COLUMN converge.stat_conflicts.keys IS 'number of distinct rows';
GRANT SELECT ON converge.stat_conflicts TO PUBLIC;
-- Are the nodes in sync, and should clients use this one?

CREATE FUNCTION converge.sync_verdict(patience interval DEFAULT '0',
    OUT state text, OUT finding text, OUT what_to_do text, OUT members int4,
    OUT silent text[], OUT behind text[], OUT lacking_here int8, OUT lacking_elsewhere int8,
    OUT heard_at timestamptz)
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'sync_verdict';
COMMENT ON FUNCTION converge.sync_verdict(interval) IS
    'sync state of the group: converged, syncing, stalled, or partitioned; with "patience", waits '
    'for the commits before the call';

CREATE FUNCTION converge.ready(max_lag interval DEFAULT '10s') RETURNS boolean
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'ready';
COMMENT ON FUNCTION converge.ready(interval) IS
    'whether this node is connected, lags by at most max_lag, and is in service; for load '
    'balancers';
-- What a database has besides its schema and rows: locale, owner, privileges, settings, and what
-- its roles are on this server.  join_group() copies or names these, and check() compares them.
--
-- A property is identified by its kind, role and name, which are '' where they do not apply.  What
-- a new database has anyway is no property, so a missing one means the default.  All of this comes
-- from catalogs that every role can read.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.group_settings(OUT name text, OUT value text, OUT is_default boolean,
    OUT is_compared boolean, OUT is_copied boolean)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 6 AS 'MODULE_PATHNAME', 'group_settings';
COMMENT ON FUNCTION converge.group_settings() IS
    'internal: settings that nodes compare or copy, as a new session would have them';

CREATE VIEW converge.this_database AS
    SELECT d.oid, d.datdba, d.datconnlimit, d.datcollate, d.datctype, d.datlocprovider,
        -- these columns depend on the server's version
        COALESCE(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale') AS locale,
        to_jsonb(d) ->> 'daticurules' AS rules
    FROM pg_database d WHERE d.datname = current_database();
COMMENT ON VIEW converge.this_database IS 'internal: the row of this database in pg_database';

-- The roles that the database names, their members, and the roles that all those are members of.
CREATE VIEW converge.database_roles AS
    WITH RECURSIVE users (oid) AS (
            SELECT s.refobjid FROM pg_shdepend s, converge.this_database d
            WHERE s.refclassid = 'pg_authid'::regclass
                AND (s.dbid = d.oid OR (s.classid = 'pg_database'::regclass AND s.objid = d.oid))
            UNION SELECT s.setrole FROM pg_db_role_setting s, converge.this_database d
            WHERE s.setdatabase = d.oid
            UNION SELECT r.oid FROM pg_roles r
            WHERE r.rolname IN ('pg_read_all_data', 'pg_write_all_data')
            UNION SELECT m.member FROM pg_auth_members m JOIN users u ON u.oid = m.roleid),
        granted (oid) AS (
            SELECT oid FROM users
            UNION SELECT m.roleid FROM pg_auth_members m JOIN granted g ON g.oid = m.member)
    SELECT oid FROM granted;
COMMENT ON VIEW converge.database_roles IS 'internal: the roles that have to do with this database';

-- A secret has no value here.  A library that the other server lacks would keep sessions out.
CREATE VIEW converge.stored_settings AS
    SELECT s.setrole AS role, s.setdatabase = 0 AS is_server_wide, c.name, c.place,
        CASE WHEN NOT x.is_secret THEN c.value END AS value,
        NOT x.is_secret AND COALESCE(k.context, 'user') = 'user'
            AND c.name !~ '_preload_libraries$' AS is_copied
    FROM converge.this_database d
        JOIN pg_db_role_setting s ON s.setdatabase IN (0, d.oid)
        CROSS JOIN LATERAL (SELECT split_part(t, '=', 1) AS name,
            substr(t, strpos(t, '=') + 1) AS value, place
            FROM unnest(s.setconfig) WITH ORDINALITY AS u (t, place)) c
        CROSS JOIN LATERAL (SELECT c.name ~* ('[.].*(secret|passw|token$|credential|'
                || '([.]|api|access|crypt|encryption|master|private|signing)_?key$)')
            OR c.value ~* 'password *=|://[^/@]*:[^/@]*@' AS is_secret) x
        LEFT JOIN pg_settings k ON lower(k.name) = lower(c.name)
    -- each node has its own values of these, or gets them in another way
    WHERE c.name !~ '^converge[.](node_|accept_|group_id|peers|ready)'
        AND (s.setrole <> 0 OR c.name <> 'converge.replicate_ddl'
            AND c.name NOT IN (SELECT g.name FROM converge.group_settings() g WHERE g.is_copied));
COMMENT ON VIEW converge.stored_settings IS
    'internal: what ALTER DATABASE and ALTER ROLE have set for sessions in this database';

CREATE FUNCTION converge.server_defaults() RETURNS json
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'server_defaults';
COMMENT ON FUNCTION converge.server_defaults() IS
    'internal: settings of the server that change the results of an application';

-- "place" keeps the order of settings and grants, and puts a grant after the one that allows it.
CREATE VIEW converge.own_properties AS
    WITH acl AS (
        SELECT a.*, d.datdba FROM pg_database d,
            aclexplode(COALESCE(d.datacl, acldefault('d', d.datdba))) WITH ORDINALITY a
        WHERE d.datname = current_database()),
    stored AS (SELECT * FROM converge.stored_settings),
    found (kind, role, name, value, is_copied, grantor, place) AS (
        SELECT v.kind, 0::oid, v.name, v.value COLLATE "default", v.is_copied, NULL::oid, 0::int8
        FROM converge.this_database d, LATERAL (VALUES
            ('locale', 'LC_COLLATE', d.datcollate::text, false),
            ('locale', 'LC_CTYPE', d.datctype, false),
            ('locale', 'LOCALE_PROVIDER', CASE d.datlocprovider WHEN 'i' THEN 'icu'
                WHEN 'b' THEN 'builtin' ELSE 'libc' END, false),
            ('locale', CASE d.datlocprovider WHEN 'i' THEN 'ICU_LOCALE' ELSE 'BUILTIN_LOCALE' END,
                d.locale, false),
            ('locale', 'ICU_RULES', d.rules, false),
            ('owner', '', (SELECT r.rolname FROM pg_roles r
                WHERE r.oid = d.datdba AND NOT r.rolsuper), false),
            ('comment', '', shobj_description(d.oid, 'pg_database'), true),
            ('connection limit', '', NULLIF(d.datconnlimit, -1)::text, true))
            AS v (kind, name, value, is_copied)
        WHERE v.value IS NOT NULL
        UNION ALL
        SELECT 'privilege', v.role, v.name, 'revoked', true, NULL, 0
        FROM converge.this_database d, LATERAL (SELECT a.grantee, a.privilege_type
                FROM aclexplode(acldefault('d', d.datdba)) a
            EXCEPT SELECT grantee, privilege_type FROM acl) AS v (role, name)
        UNION ALL
        (SELECT DISTINCT ON (grantee, privilege_type) 'privilege', grantee, privilege_type,
            CASE WHEN is_grantable THEN 'granted with grant option' ELSE 'granted' END, true,
            NULLIF(grantor, datdba), ordinality
        FROM acl WHERE grantee <> datdba AND (grantee <> 0 OR privilege_type = 'CREATE')
        ORDER BY grantee, privilege_type, NOT is_grantable, ordinality)
        UNION ALL
        SELECT CASE WHEN is_server_wide THEN 'server-wide setting' ELSE 'setting' END, role, name,
            value, is_copied AND NOT is_server_wide, NULL, place
        FROM stored
        UNION ALL
        SELECT 'setting', 0, name, value, false, NULL, 0
        FROM json_each_text(converge.server_defaults()) AS d (name, value)
        WHERE name NOT IN (SELECT s.name FROM stored s WHERE s.role = 0 AND NOT s.is_server_wide)
        UNION ALL
        SELECT DISTINCT 'membership', m.member, pg_get_userbyid(m.roleid), 'granted', false,
            NULL::oid, 0
        FROM pg_auth_members m)
    SELECT f.kind, COALESCE(r.rolname::text, '') COLLATE "default" AS role,
        f.name COLLATE "default" AS name, f.value, f.is_copied,
        pg_get_userbyid(f.grantor)::text AS grantor, f.place,
        -- each node has its own peer roles, and may tune pg_converge in its own way
        f.name !~ '^converge[.]' AND (r.rolsuper IS NOT FALSE
            OR NOT has_function_privilege(r.oid, to_regprocedure('converge.hello(bytea)'),
                'EXECUTE')) AS is_compared,
        f.kind NOT IN ('membership', 'server-wide setting') OR f.role = 0
            OR (r.rolname !~ '^pg_' AND NOT r.rolsuper
                AND f.role IN (SELECT u.oid FROM converge.database_roles u)) AS is_reported
    FROM found f LEFT JOIN pg_roles r ON r.oid = f.role;
COMMENT ON VIEW converge.own_properties IS 'internal: the properties of this database';
GRANT SELECT ON converge.own_properties TO PUBLIC;

CREATE FUNCTION converge.properties() RETURNS jsonb
    LANGUAGE sql VOLATILE PARALLEL UNSAFE SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT jsonb_agg(to_jsonb(p) - 'is_reported') FROM converge.own_properties p WHERE p.is_reported
    $$;
COMMENT ON FUNCTION converge.properties() IS 'internal: the properties that peers are told';

-- The items of some lists are stored with quotes, and SET must get them one by one.
CREATE FUNCTION converge.setting_literals(name text, value text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT COALESCE(string_agg(quote_literal(COALESCE(replace(m[1], '""', '"'),
            CASE WHEN name ~ 'libraries' THEN m[2] ELSE lower(m[2]) END)), ', ' ORDER BY n),
        quote_literal(value))
    FROM regexp_matches(value, '"((?:[^"]|"")*)"|([^",[:space:]]+)', 'g') WITH ORDINALITY i (m, n)
    WHERE name ~ '^(search_path|temp_tablespaces|(local|session)_preload_libraries)$'
    $$;
COMMENT ON FUNCTION converge.setting_literals(text, text) IS
    'internal: the stored value of a setting as the arguments of SET';

-- The arguments come from a peer, so each is quoted or checked.
CREATE FUNCTION converge.property_command(kind text, role text, name text, value text) RETURNS text
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT CASE
        WHEN kind = 'owner' THEN format('ALTER DATABASE %I OWNER TO %I', db, value)
        WHEN kind = 'comment' THEN format('COMMENT ON DATABASE %I IS %L', db, value)
        WHEN kind = 'connection limit' AND value ~ '^[0-9]+$'
            THEN format('ALTER DATABASE %I CONNECTION LIMIT %s', db, value)
        WHEN kind = 'membership' THEN format('GRANT %I TO %I', name, role)
        WHEN kind = 'privilege' AND name IN ('CONNECT', 'CREATE', 'TEMPORARY')
            THEN format(CASE value WHEN 'revoked' THEN 'REVOKE %s ON DATABASE %I FROM %s'
                    WHEN 'granted' THEN 'GRANT %s ON DATABASE %I TO %s'
                    ELSE 'GRANT %s ON DATABASE %I TO %s WITH GRANT OPTION' END,
                name, db, COALESCE(quoted_role, 'PUBLIC'))
        WHEN kind IN ('setting', 'server-wide setting') THEN format('ALTER %s SET %I = %s',
            CASE WHEN kind <> 'setting' THEN 'ROLE ' || COALESCE(quoted_role, 'ALL')
                ELSE concat('ROLE ' || quoted_role || ' IN ', 'DATABASE ', quote_ident(db)) END,
            name, converge.setting_literals(name, value))
        END || ';'
    FROM current_database() db, quote_ident(NULLIF(role, '')) quoted_role
    $$;
COMMENT ON FUNCTION converge.property_command(text, text, text, text) IS
    'internal: the command that gives this database a property; null if there is none';

CREATE FUNCTION converge.comparable(name text, value text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT CASE WHEN name ~* '^lc_|_locale$' THEN replace(translate(v, '-_', ''), 'posix', 'c')
        WHEN name = 'TimeZone' THEN regexp_replace(v, '^(etc/)?(utc|gmt)$', 'utc')
        WHEN name ~ 'Style$' THEN replace(v, ' ', '')
        WHEN name = 'default_text_search_config' THEN replace(value, 'pg_catalog.', '')
        ELSE converge.setting_literals(name, value) END
    FROM lower(value COLLATE "C") v
    $$;
COMMENT ON FUNCTION converge.comparable(text, text) IS
    'internal: the value of a property, without differences of spelling';

-- What a role has only on this server is for the peer to report.  A setting of the peer's database
-- is copied even if it is this server's default.
CREATE FUNCTION converge.property_differences(properties jsonb, OUT kind text, OUT name text,
    OUT subject text, OUT here text, OUT there text, OUT command text, OUT is_secret bool,
    OUT missing_role text, OUT is_copied bool, OUT is_compared bool, OUT grantor text,
    OUT place int8)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE ROWS 5
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT kind, name,
        concat_ws(' ', kind, CASE kind WHEN 'membership' THEN 'in' END, NULLIF(name, ''),
            CASE WHEN role <> '' THEN 'of role ' || quote_ident(role)
                WHEN kind = 'privilege' THEN 'of PUBLIC' WHEN name = '' THEN 'of the database' END),
        CASE WHEN o.place IS NOT NULL THEN COALESCE(o.value, '(secret)') END,
        CASE WHEN t.place IS NOT NULL THEN COALESCE(t.value, '(secret)') END,
        CASE WHEN t.place IS NOT NULL
            THEN converge.property_command(kind, role, name, COALESCE(t.value, '...')) END,
        t.place IS NOT NULL AND t.value IS NULL,
        (SELECT min(r) FROM unnest(ARRAY[role,
                CASE kind WHEN 'membership' THEN name WHEN 'owner' THEN t.value END]) r
            WHERE r <> '' AND r NOT IN (SELECT rolname FROM pg_roles)),
        t.is_copied AND kind IN ('comment', 'connection limit', 'privilege', 'setting')
            AND lower(name) NOT IN (SELECT lower(s.name) FROM pg_settings s
                WHERE s.context <> 'user'),
        o.is_compared IS NOT FALSE AND t.is_compared IS NOT FALSE AND c.is_equal IS NOT TRUE,
        t.grantor, t.place
    FROM converge.own_properties o
        FULL JOIN jsonb_to_recordset(properties) t (kind text, role text, name text, value text,
            is_copied bool, is_compared bool, grantor text, place int8) USING (kind, role, name),
        LATERAL (SELECT converge.comparable(name, o.value) = converge.comparable(name, t.value)
            AS is_equal) c
    WHERE CASE WHEN t.place IS NULL THEN kind NOT IN ('membership', 'server-wide setting')
        ELSE o.place IS NULL OR NOT c.is_equal OR (t.is_copied AND NOT o.is_copied) END
    $$;
COMMENT ON FUNCTION converge.property_differences(jsonb) IS
    'internal: how this database differs from the converge.properties() of a peer';
-- Sequences that the nodes share (src/ids).

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.shared_sequences (
    sequence oid PRIMARY KEY,
    step int8 NOT NULL,
    anchor int8 NOT NULL,
    undivided bool NOT NULL
);
COMMENT ON TABLE converge.shared_sequences IS
    'sequences that generate only values of the id share of this node, with their declared steps';

CREATE VIEW converge.sequence_blocks AS
    SELECT s.sequence, format('%I.%I', n.nspname, c.relname) COLLATE "default" AS name,
        jsonb_build_array(s.step, s.anchor) AS blocks
    FROM converge.shared_sequences s
        JOIN pg_class c ON c.oid = s.sequence
        JOIN pg_namespace n ON n.oid = c.relnamespace;
COMMENT ON VIEW converge.sequence_blocks IS 'internal: what nodes must agree on for each sequence';

CREATE VIEW converge.unshared_sequences AS
    SELECT q.seqrelid AS sequence
    FROM pg_sequence q LEFT JOIN converge.shared_sequences s ON s.sequence = q.seqrelid
    WHERE CASE WHEN (q.seqincrement = CASE WHEN s.step IN (1, -1) THEN s.step
                    * (SELECT o.total FROM converge.own_numbers o) ELSE s.step END)
                AND (sign(s.step::numeric) * q.seqstart - s.anchor) % s.step = 0
                -- blocks of this size end when a default uses the sequence
                AND s.step <> (SELECT o.total FROM converge.own_numbers o) THEN false
        ELSE (SELECT c.relnamespace <> 'converge'::regnamespace AND c.relpersistence <> 't'
            FROM pg_class c WHERE c.oid = q.seqrelid) END;
COMMENT ON VIEW converge.unshared_sequences IS
    'internal: sequences that are not shared, or were altered since';

CREATE TABLE converge.sequence_marks (
    sequence text COLLATE pg_catalog."C",
    replica_id text COLLATE pg_catalog."C",
    stamp int8,
    kind text NOT NULL,
    share int4 NOT NULL,
    first int8 NOT NULL,
    last int8 NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (sequence, replica_id, stamp)
);
COMMENT ON TABLE converge.sequence_marks IS 'how far the sequences of all nodes have got';
ALTER TABLE converge.sequence_marks ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.sequence_marks
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.sequence_marks
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.sequence_marks
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.sequence_marks'::pg_catalog.regclass, 'converge.sequence_marks_pkey'::pg_catalog.regclass,
    	0, 1, '{1,2,3}');

CREATE FUNCTION converge.shared_nextval(regclass) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_nextval';
COMMENT ON FUNCTION converge.shared_nextval(regclass) IS 'internal: called in place of nextval()';

CREATE FUNCTION converge.shared_currval(regclass) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_currval';
COMMENT ON FUNCTION converge.shared_currval(regclass) IS 'internal: called in place of currval()';

CREATE FUNCTION converge.shared_setval(regclass, int8) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_setval';
COMMENT ON FUNCTION converge.shared_setval(regclass, int8) IS
    'internal: called in place of setval()';

CREATE FUNCTION converge.shared_setval(regclass, int8, bool) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_setval';
COMMENT ON FUNCTION converge.shared_setval(regclass, int8, bool) IS
    'internal: called in place of setval()';

-- Every insert needs them, whatever the default privileges are.
GRANT EXECUTE ON FUNCTION converge.shared_nextval(regclass), converge.shared_currval(regclass),
    converge.shared_setval(regclass, int8), converge.shared_setval(regclass, int8, bool) TO PUBLIC;

CREATE FUNCTION converge.peek_sequence(sequence oid) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'peek_sequence';
COMMENT ON FUNCTION converge.peek_sequence(oid) IS
    'internal: the next value of a shared sequence; null if it is locked';
REVOKE ALL ON FUNCTION converge.peek_sequence(oid) FROM PUBLIC;

-- A sequence ends at its own bound, or where the narrowest column that holds its values does.
CREATE VIEW converge.sequence_usage AS
    WITH positions AS MATERIALIZED (
        SELECT q.seqrelid AS sequence, d.sign, d.sign * q.seqstart AS start,
            GREATEST(d.sign * q.seqmin, d.sign * q.seqmax) AS bound,
            GREATEST(d.sign * converge.peek_sequence(q.seqrelid), m.last) AS position
        FROM converge.shared_sequences s
            JOIN pg_sequence q ON q.seqrelid = s.sequence AND NOT q.seqcycle
            CROSS JOIN LATERAL (SELECT sign(q.seqincrement::numeric)) d
            LEFT JOIN (SELECT r.seqrelid, max(sign(r.seqincrement::numeric) * k.last) AS last
                FROM converge.sequence_marks k
                    JOIN pg_sequence r ON r.seqrelid = to_regclass(NULLIF(k.sequence, ''))
                WHERE k.kind = 'drawn' GROUP BY r.seqrelid) m ON m.seqrelid = q.seqrelid),
    narrow AS (
        SELECT DISTINCT d.sequence, a.attrelid, a.attname,
            CASE WHEN a.attlen = 2 THEN 32767 ELSE 2147483647 END AS bound
        FROM converge.drawn_sequences d
            CROSS JOIN LATERAL (SELECT d.relid, d.attnum
                UNION ALL
                SELECT f.conrelid, f.conkey[array_position(f.confkey, d.attnum::int2)]
                FROM pg_depend e JOIN pg_constraint f ON f.oid = e.objid AND f.confrelid = d.relid
                WHERE e.refclassid = 'pg_class'::regclass AND e.refobjid = d.relid
                    AND e.refobjsubid = d.attnum AND e.classid = 'pg_constraint'::regclass) c
            JOIN pg_attribute a ON a.attrelid = c.relid AND a.attnum = c.attnum
        WHERE a.atttypid IN ('int2'::regtype, 'int4'::regtype) AND a.attinhcount = 0
            -- finding the columns takes long
            AND EXISTS (SELECT FROM positions p WHERE p.position > LEAST(p.bound, 32767) / 2))
    SELECT p.sequence, p.sign,
        LEAST(100, floor(100 * (p.position - p.start)
            / GREATEST(LEAST(p.bound, min(n.bound)) - p.start, 1)))::int4 AS percent,
        string_agg(format('ALTER TABLE %s ALTER %I TYPE bigint; ', n.attrelid::regclass, n.attname),
            '' ORDER BY n.attrelid, n.attname) FILTER (WHERE n.attname IS NOT NULL) AS widening
    FROM positions p LEFT JOIN narrow n ON n.sequence = p.sequence
    WHERE p.position >= p.start
    GROUP BY p.sequence, p.sign, p.start, p.bound, p.position;
COMMENT ON VIEW converge.sequence_usage IS
    'internal: how much of each sequence is used on the node that has got furthest';

CREATE FUNCTION converge.scarce_sequences(OUT sequence regclass, OUT percent int4, OUT command text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$ SELECT u.sequence::regclass, u.percent,
            format(E'SET ROLE %s\x3b %sALTER SEQUENCE %s AS bigint NO %s\x3b RESET ROLE\x3b',
                c.relowner::regrole, u.widening, u.sequence::regclass,
                CASE WHEN u.sign > 0 THEN 'MAXVALUE' ELSE 'MINVALUE' END)
        FROM converge.sequence_usage u JOIN pg_class c ON c.oid = u.sequence
        WHERE u.percent >= 75 $$;
COMMENT ON FUNCTION converge.scarce_sequences() IS 'internal: sequences that will soon run out';
-- What a member sends or names to a new node besides the schema and the replicated rows.

SET LOCAL search_path = pg_catalog, pg_temp;

-- Peers are trusted with the application's data.  What only a superuser can read may be a secret,
-- unless the extension is known to have none.
CREATE VIEW converge.extension_tables AS
    SELECT t.relid, t.condition,
        CASE WHEN has_jobs THEN 'Scheduled jobs would run on both nodes.'
            WHEN c.relrowsecurity OR e.extname !~ '^(postgis|pg_partman$|address_standardizer)'
                AND NOT EXISTS (SELECT FROM pg_roles r
                    WHERE (r.rolname = SESSION_USER OR NOT r.rolsuper AND r.oid IN (
                            SELECT relowner FROM pg_class JOIN converge.replicated ON relid = oid))
                        AND has_schema_privilege(r.oid, c.relnamespace, 'USAGE')
                        AND has_table_privilege(r.oid, c.oid, 'SELECT'))
                THEN 'They may be secret, since the application cannot read all of them.'
            WHEN pg_table_size(c.oid) > pg_size_bytes('64 MB')
                THEN 'The table is larger than 64 MB.' END AS withheld,
        has_jobs, e.extversion
    FROM pg_extension e, unnest(e.extconfig, e.extcondition) t (relid, condition), pg_class c,
        LATERAL (SELECT e.extname IN ('pg_cron', 'pgagent', 'pg_dbms_job') AS has_jobs) j
    WHERE c.oid = t.relid AND c.relkind = 'r' AND e.extname <> 'pg_converge'
        AND NOT EXISTS (SELECT FROM converge.replicated r WHERE r.relid = c.oid);
COMMENT ON VIEW converge.extension_tables IS
    'internal: configuration tables of extensions, and why a new node does not get their rows';

CREATE VIEW converge.uncopied_objects AS
    SELECT format('the options of the user mapping for "%s" on server "%s"', m.usename, m.srvname)
            AS what,
        format('They may be secret. Run ALTER USER MAPPING FOR %I SERVER %I OPTIONS (%s);',
            m.usename, m.srvname,
            (SELECT string_agg(format('ADD %I ''...''', option_name), ', ')
                FROM pg_options_to_table(m.umoptions))) AS hint
    FROM pg_user_mappings m WHERE m.umoptions IS NOT NULL
    UNION ALL
    SELECT format('subscription "%s"', s.subname),
        format('Call converge.capture_subscriptions() on that node, or run CREATE SUBSCRIPTION %I '
            'CONNECTION ''...'' PUBLICATION %s WITH (slot_name = ...); here.', s.subname,
            (SELECT string_agg(quote_ident(p), ', ') FROM unnest(s.subpublications) p))
    FROM pg_subscription s JOIN pg_database d ON d.oid = s.subdbid
    WHERE d.datname = current_database()
    UNION ALL
    SELECT 'the large objects',
        'They are not replicated. To copy them once, run pg_dump --blobs --exclude-schema=''*'' '
            '--data-only --extension=plpgsql on that node, and load the output here.'
    WHERE EXISTS (SELECT FROM pg_largeobject_metadata);
COMMENT ON VIEW converge.uncopied_objects IS
    'internal: what a dump of this database has, and a new node does not get';

CREATE FUNCTION converge.extension_digest(relid oid, condition text, is_secret bool) RETURNS text[]
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'extension_digest';
COMMENT ON FUNCTION converge.extension_digest(oid, text, bool) IS
    'internal: the number of rows that an extension would dump, and their hash unless secret';
REVOKE ALL ON FUNCTION converge.extension_digest(oid, text, bool) FROM PUBLIC;

-- What nodes tell each other of these things.  Of a user mapping that is the names of its options.
CREATE VIEW converge.undumped_digests AS
    SELECT 'table' AS kind, t.relid::regclass::text AS name, d[1] AS summary, d[2] AS hash,
        t.extversion AS version
    FROM converge.extension_tables t,
        converge.extension_digest(t.relid, t.condition, t.withheld IS NOT NULL) d
    WHERE NOT t.has_jobs AND d IS NOT NULL
    UNION ALL
    SELECT 'user mapping', format('FOR %s SERVER %I',
            CASE m.umuser WHEN 0 THEN 'PUBLIC' ELSE m.umuser::regrole::text END, s.srvname),
        (SELECT COALESCE(string_agg(option_name, ', ' ORDER BY option_name COLLATE "C"), '')
            FROM pg_options_to_table(m.umoptions)), NULL, NULL
    FROM pg_user_mapping m JOIN pg_foreign_server s ON s.oid = m.umserver;
COMMENT ON VIEW converge.undumped_digests IS
    'internal: configuration of extensions and user mappings, as nodes compare them';
-- What nodes tell each other about themselves (src/group/facts.c), for converge.check().

-- A view resolves its names when it is created, so with this path they need no schema.
SET LOCAL search_path = pg_catalog, pg_temp;

CREATE VIEW converge.replicated_names AS
    SELECT r.relid, format('%I.%I', n.nspname, c.relname) COLLATE "default" AS name, r.since
    FROM converge.replicated r
        JOIN pg_class c ON c.oid = r.relid
        JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE n.nspname <> 'converge' AND NOT c.relispartition;
COMMENT ON VIEW converge.replicated_names IS 'internal: replicated tables, by their full names';

-- Numbers that a peer has counted up in equal steps, while this node had got as far as the first
-- of them or further.  Only the node that has written less often can see that, so peers are told.
CREATE VIEW converge.rising_numbers AS
    SELECT DISTINCT w.relid, w.name
    FROM (SELECT c.relid, r.key AS name, r.value::numeric AS there,
            (c.local_row -> r.key)::numeric AS here,
            lead(r.value::numeric) OVER run - r.value::numeric AS step,
            lead(r.value::numeric, 2) OVER run - lead(r.value::numeric) OVER run AS next_step
        FROM (SELECT * FROM converge.conflict_log ORDER BY id DESC LIMIT 1000) c,
            -- a peer is waiting for this, so we unpack no large rows
            jsonb_each(CASE WHEN pg_column_size(c.local_row) + pg_column_size(c.remote_row) < 4000
                THEN c.remote_row END) r
        WHERE jsonb_typeof(r.value) = 'number' AND jsonb_typeof(c.local_row -> r.key) = 'number'
        WINDOW run AS (PARTITION BY c.relid, c.key, c.origin, r.key ORDER BY c.id)) w
    WHERE w.here >= w.there AND (w.step = 1 OR w.step > 0 AND w.step = w.next_step);
COMMENT ON VIEW converge.rising_numbers IS 'internal: columns that two nodes were seen to raise';

-- Tables that are not replicated, and have had rows.  We look at the files, which takes no lock.
CREATE VIEW converge.filled_tables AS
    SELECT DISTINCT format('%s.%I', t.relnamespace::regnamespace, t.relname) AS name
    FROM pg_class c JOIN pg_class t ON t.oid = COALESCE(pg_partition_root(c.oid), c.oid)
    WHERE CASE WHEN c.relkind = 'r' AND c.relpersistence = 'p'
            AND t.relnamespace::regnamespace::text !~ '^(pg_catalog|information_schema|converge)$'
            AND t.oid NOT IN (SELECT r.relid FROM converge.replicated r)
        THEN (pg_stat_file(pg_relation_filepath(c.oid), true)).size > 0 END;
COMMENT ON VIEW converge.filled_tables IS 'internal: local tables that may have rows';

CREATE VIEW converge.own_facts AS
    SELECT jsonb_build_object(
        'group_id', COALESCE((SELECT split_part(c, '=', 2)
            FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase,
                unnest(s.setconfig) c
            WHERE d.datname = current_database() AND s.setrole = 0
                AND starts_with(c, 'converge.group_id=')), ''),
        'peers', (SELECT COALESCE(jsonb_agg(p.name), '[]') FROM converge.stat_get_peers() p),
        'tables', (SELECT COALESCE(jsonb_agg(r.name), '[]') FROM converge.replicated_names r),
        -- the arguments of replicate(), for the tables that do not have the defaults
        'options', (SELECT COALESCE(jsonb_object_agg(r.name, jsonb_build_object(
                'key', CASE WHEN NOT i.indisprimary THEN x.relname END,
                'granularity', t.granularity, 'on_delete', t.on_delete)), '{}')
            FROM converge.replicated_names r
                JOIN converge.tables t ON t."table" = r.relid
                LEFT JOIN pg_index i ON i.indexrelid = t.key
                LEFT JOIN pg_class x ON x.oid = t.key
            WHERE NOT i.indisprimary OR t.granularity <> 'column' OR t.on_delete <> 'lww'),
        'schemas', (SELECT COALESCE(jsonb_agg(n.nspname), '[]')
            FROM converge.replicated_schemas s JOIN pg_namespace n ON n.oid = s.schema),
        'settings', (SELECT jsonb_object_agg(s.name, jsonb_build_array(s.value, s.is_default))
            FROM converge.group_settings() s WHERE s.is_compared),
        'properties', converge.properties(),
        'acknowledged', (SELECT COALESCE(jsonb_agg(jsonb_build_object(
                'name', r.name, 'subject', a.subject, 'clock', a.clock::text)), '[]')
            FROM converge.acknowledgments a JOIN converge.replicated_names r USING (relid)),
        'rising', (SELECT COALESCE(jsonb_agg(r.name || '.' || quote_ident(n.name)), '[]')
            FROM converge.rising_numbers n JOIN converge.replicated_names r USING (relid)),
        'filled', (SELECT COALESCE(jsonb_agg(t.name), '[]') FROM converge.filled_tables t),
        'undumped', (SELECT COALESCE(jsonb_agg(d), '[]') FROM converge.undumped_digests d),
        'numbers', (SELECT jsonb_build_array(o.number, o.total)
            FROM converge.own_numbers o JOIN converge.node n ON n.node_name = o.node_name),
        'blocks', (SELECT COALESCE(jsonb_object_agg(b.name, b.blocks), '{}')
            FROM converge.sequence_blocks b WHERE b.blocks <> '[1, 1]'),
        -- the last values of sequences that belong to no column, which no rows can tell
        'sequences', (SELECT jsonb_object_agg(format('%I.%I', n.nspname, s.relname),
                pg_sequence_last_value(s.oid))
            FROM pg_sequence q
                JOIN pg_class s ON s.oid = q.seqrelid
                JOIN pg_namespace n ON n.oid = s.relnamespace
            WHERE s.relpersistence = 'p' AND has_sequence_privilege(q.seqrelid, 'SELECT')
                AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = 'pg_class'::regclass
                    AND d.objid = s.oid AND d.deptype IN ('a', 'i')))) AS about;
COMMENT ON VIEW converge.own_facts IS 'internal: what converge.facts() reports about this node';

-- For each replicated table, hashes of its columns, defaults, constraints, triggers and policies.
-- All but the first include the text of expressions, which depends on the server's version.
-- Nodes of different releases compare these hashes, so the texts must stay as they are.
CREATE VIEW converge.own_definitions AS
    SELECT jsonb_build_object('server', current_setting('server_version_num')::int4 / 10000,
        'tables', COALESCE(jsonb_object_agg(r.name, (
        SELECT jsonb_agg(left(md5(d.text), 6) ORDER BY d.place) FROM (
            SELECT 1 AS place, string_agg(concat_ws(' ', a.attname,
                    format_type(a.atttypid, a.atttypmod), a.attnotnull, a.attidentity,
                    a.attgenerated), ',' ORDER BY a.attname) AS text
            FROM pg_attribute a
            WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
                AND a.attname <> '_converge'
            UNION ALL
            SELECT 2, string_agg(concat_ws(' ', a.attname, pg_get_expr(e.adbin, e.adrelid)), ','
                ORDER BY a.attname)
            FROM pg_attrdef e JOIN pg_attribute a ON a.attrelid = e.adrelid AND a.attnum = e.adnum
            WHERE e.adrelid = c.oid AND a.attname <> '_converge'
            UNION ALL
            SELECT 3, string_agg(x.definition, ',' ORDER BY x.definition) FROM (
                SELECT pg_get_constraintdef(k.oid) AS definition FROM pg_constraint k
                WHERE k.conrelid = c.oid AND k.contype IN ('c', 'f', 'p', 'u', 'x')
                UNION ALL
                SELECT regexp_replace(pg_get_indexdef(i.indexrelid), ' INDEX .* USING ', ' ')
                FROM pg_index i
                WHERE i.indrelid = c.oid AND i.indisunique
                    AND NOT EXISTS (SELECT FROM pg_constraint k
                        WHERE k.conindid = i.indexrelid AND k.contype IN ('p', 'u', 'x'))) x
            UNION ALL
            SELECT 4, string_agg(concat_ws(' ', pg_get_triggerdef(t.oid), t.tgenabled, p.prosrc),
                ',' ORDER BY t.tgname)
            FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
            WHERE t.tgrelid = c.oid AND NOT t.tgisinternal AND t.tgname !~ '^(~~|!)converge_'
            UNION ALL
            SELECT 5, concat_ws(' ', c.relrowsecurity, c.relforcerowsecurity,
                (SELECT string_agg(concat_ws(' ', p.policyname, p.permissive, p.roles, p.cmd,
                    p.qual, '/', p.with_check), ',' ORDER BY p.policyname)
                FROM pg_policies p
                WHERE p.schemaname = n.nspname AND p.tablename = c.relname))) d)), '{}'))
        AS definitions
    FROM converge.replicated_names r
        JOIN pg_class c ON c.oid = r.relid
        JOIN pg_namespace n ON n.oid = c.relnamespace;
COMMENT ON VIEW converge.own_definitions IS
    'internal: hashes of the definitions of replicated tables, to compare with those of peers';
GRANT SELECT ON converge.own_definitions TO PUBLIC;

CREATE FUNCTION converge.definitions() RETURNS jsonb
    LANGUAGE sql STABLE PARALLEL SAFE SET search_path TO pg_catalog SET datestyle TO iso
    SET intervalstyle TO postgres SET timezone TO utc SET quote_all_identifiers TO off
    SET jit TO off
    AS $$ SELECT d.definitions FROM converge.own_definitions d $$;
COMMENT ON FUNCTION converge.definitions() IS
    'internal: converge.own_definitions, independent of the settings of the session';

-- A separate function, because its estimated cost would make the server JIT-compile all findings.
CREATE FUNCTION converge.defined_otherwise(there jsonb, OUT name text, OUT kinds text)
    RETURNS SETOF record
    LANGUAGE sql STABLE PARALLEL SAFE ROWS 10 SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT ours.key, string_agg(k.kind, ', ' ORDER BY k.n)
    FROM converge.definitions() here
        CROSS JOIN jsonb_each(here -> 'tables') ours
        JOIN jsonb_each(there -> 'tables') theirs ON theirs.key = ours.key
        JOIN unnest(ARRAY['columns', 'defaults', 'constraints', 'triggers', 'policies'])
            WITH ORDINALITY AS k (kind, n)
            ON ours.value -> k.n::int4 - 1 <> theirs.value -> k.n::int4 - 1
    WHERE k.kind = 'columns' OR here -> 'server' = there -> 'server'
    GROUP BY ours.key
    $$;
COMMENT ON FUNCTION converge.defined_otherwise(jsonb) IS
    'internal: replicated tables whose definition differs from what a peer reports, and in what';

CREATE TABLE converge.peer_facts (
    node_name text PRIMARY KEY,
    heard_at timestamptz NOT NULL,
    about jsonb NOT NULL,
    settled text,
    settled_since timestamptz
);
COMMENT ON TABLE converge.peer_facts IS 'status and settings that peers have reported';
COMMENT ON COLUMN converge.peer_facts.settled IS
    'hash of the table definitions on both nodes; it changes during a migration';

CREATE FUNCTION converge.facts(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'facts';
COMMENT ON FUNCTION converge.facts(bytea) IS
    'peer protocol: the clock, tables and settings of this node';

CREATE FUNCTION converge.facts_valid_since() RETURNS timestamptz
    LANGUAGE C STABLE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'facts_valid_since';
COMMENT ON FUNCTION converge.facts_valid_since() IS
    'internal: when the running check() asked the peers; outside of one, five seconds ago';

-- A peer that has not answered is not judged by what was true before.  But a link that is stuck
-- on an entry asks only when it tries again, and its peer's last answer may explain why it is
-- stuck.
CREATE VIEW converge.current_facts AS
    SELECT f.node_name, f.about, f.heard_at, f.settled_since
    FROM converge.peer_facts f
    WHERE f.node_name IN (SELECT p.name FROM converge.stat_get_peers() p)
        AND (f.heard_at >= converge.facts_valid_since()
            OR f.node_name IN (SELECT s.peer FROM converge.stuck_entries s));
COMMENT ON VIEW converge.current_facts IS 'internal: what peers have just reported';

-- Everybody may see that something differs, but no hash.  A table counts if both nodes have it.
CREATE FUNCTION converge.undumped_differences(OUT node_name text, OUT kind text, OUT name text,
    OUT here text, OUT there text, OUT is_secret bool)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    WITH own AS MATERIALIZED (SELECT * FROM converge.undumped_digests)
    SELECT f.node_name, d.*
    FROM converge.current_facts f, LATERAL (
        SELECT kind, name, o.summary, t.summary, o.hash IS NULL AND t.hash IS NULL
        FROM own o FULL JOIN jsonb_to_recordset(f.about -> 'undumped')
            t (kind text, name text, summary text, hash text, version text) USING (kind, name)
        WHERE CASE kind WHEN 'table'
            THEN o.summary <> t.summary OR o.hash <> t.hash AND o.version = t.version
            ELSE o.summary IS DISTINCT FROM t.summary END) d
    WHERE f.about ? 'undumped'
    $$;
COMMENT ON FUNCTION converge.undumped_differences() IS
    'internal: configuration of extensions and user mappings in which peers differ from this node';

-- Replicating such a table would merge rows that have the same key, and lose one of them.  A peer
-- may have rows if it replicates the table, or has not told us.
CREATE FUNCTION converge.tables_filled_twice() RETURNS SETOF text
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    WITH peers AS (
            SELECT f.about FROM converge.stat_get_members() m
                LEFT JOIN converge.current_facts f USING (node_name)
            WHERE NOT m.forgotten
                AND m.node_name NOT IN (SELECT r.node_name FROM converge.roster r WHERE r.witness)),
        filled AS (SELECT t.name COLLATE "default" FROM converge.filled_tables t
            UNION ALL SELECT jsonb_array_elements_text(p.about -> 'filled') FROM peers p)
    SELECT t.name FROM filled t GROUP BY t.name
    HAVING count(*) > 1 OR EXISTS (SELECT FROM peers p
        WHERE p.about -> 'filled' IS NULL OR p.about -> 'tables' ? t.name)
    $$;
COMMENT ON FUNCTION converge.tables_filled_twice() IS
    'internal: local tables that may have rows on several nodes';
-- Creating, joining and leaving a group, and the list of its nodes.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.roster (
    node_name text PRIMARY KEY,
    state text NOT NULL,
    witness bool NOT NULL DEFAULT false,
    voter bool,
    number int4,
    total int4,
    stamp int8 NOT NULL DEFAULT 0,
    was_listed bool NOT NULL DEFAULT false
);
COMMENT ON TABLE converge.roster IS
    'status that each node has reported; see the view converge.nodes';
COMMENT ON COLUMN converge.roster.number IS 'id share of the node, or the one reserved for it';
COMMENT ON COLUMN converge.roster.stamp IS
    'time of the report by the clock of the node; 0 if there is none';
COMMENT ON COLUMN converge.roster.was_listed IS
    'whether the node has ever been in converge.peers of this node';

CREATE FUNCTION converge.create_group(name text, conninfo text, ddl boolean DEFAULT false,
    schemas text[] DEFAULT NULL, exclude text[] DEFAULT NULL, id_shares int4 DEFAULT 16,
    accept_peers text DEFAULT 'caller') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'create_group';
COMMENT ON FUNCTION converge.create_group(text, text, boolean, text[], text[], int4, text) IS
    'make this database, with its data, the first node of a group';

CREATE FUNCTION converge.join_group(name text, conninfo text, member_conninfo text,
    ddl boolean DEFAULT false, witness boolean DEFAULT false, id_share int4 DEFAULT NULL,
    accept_peers text DEFAULT 'caller') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'join_group';
COMMENT ON FUNCTION converge.join_group(text, text, text, boolean, boolean, int4, text) IS
    'make this empty database a node of a group, with the schema and rows of a member';

CREATE FUNCTION converge.leave_group() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'leave_group';
COMMENT ON FUNCTION converge.leave_group() IS
    'reject writes, wait until the other nodes have all changes, and leave the group';

CREATE FUNCTION converge.add_peer(name text, conninfo text) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'add_peer';
COMMENT ON FUNCTION converge.add_peer(text, text) IS
    'add an entry to converge.peers of this node, or change its address';

CREATE FUNCTION converge.remove_peer(name text) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'remove_peer';
COMMENT ON FUNCTION converge.remove_peer(text) IS
    'remove an entry from converge.peers of this node; the peer stays a member';

CREATE FUNCTION converge.set_owner(role name) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_owner';
COMMENT ON FUNCTION converge.set_owner(name) IS
    'give the database, and what superusers own in it, to an ordinary role on this node';
REVOKE ALL ON FUNCTION converge.set_owner(name) FROM PUBLIC;

REVOKE ALL ON FUNCTION converge.create_group(text, text, boolean, text[], text[], int4, text),
    converge.join_group(text, text, text, boolean, boolean, int4, text), converge.leave_group(),
    converge.add_peer(text, text), converge.remove_peer(text) FROM PUBLIC;

CREATE FUNCTION converge.membership(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'membership';
COMMENT ON FUNCTION converge.membership(bytea) IS
    'peer protocol: join, leave, and exchange what is known about the nodes';

CREATE FUNCTION converge.stat_get_nodes(OUT node_name text, OUT is_local bool, OUT state text,
    OUT version text, OUT lag interval, OUT voter bool) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 5 AS 'MODULE_PATHNAME', 'stat_get_nodes';
COMMENT ON FUNCTION converge.stat_get_nodes() IS
    'internal: node status from shared memory; see the view converge.nodes';

-- Releases before 0.4.0 tell their id share only among their facts.
CREATE VIEW converge.roster_now AS
    WITH own AS (SELECT * FROM converge.stat_get_nodes() WHERE is_local)
    SELECT own.node_name, own.state, COALESCE(r.witness, false) AS witness, own.voter,
        o.number, o.total, NULL::int8 AS stamp
    FROM own LEFT JOIN converge.roster r USING (node_name)
    LEFT JOIN converge.own_numbers o USING (node_name)
    UNION ALL
    SELECT node_name, COALESCE(r.state, 'active'), COALESCE(r.witness, false), r.voter,
        COALESCE(r.number, (f.about #>> '{numbers,0}')::int4),
        COALESCE(r.total, (f.about #>> '{numbers,1}')::int4),
        GREATEST(r.stamp, CASE WHEN f.about IS NULL THEN 0 ELSE 1 END)
    FROM converge.roster r FULL JOIN converge.peer_facts f USING (node_name)
    WHERE node_name NOT IN (SELECT own.node_name FROM own);
COMMENT ON VIEW converge.roster_now IS 'internal: the roster that this node reports to others';

CREATE VIEW converge.nodes AS
    SELECT n.node_name, n.is_local, COALESCE(n.state, r.state, 'active') AS state, n.version,
        n.lag, r.number AS id_share, r.total AS id_shares,
        COALESCE(n.voter, r.voter, false) AS voter, COALESCE(r.witness, false) AS witness
    FROM converge.stat_get_nodes() n LEFT JOIN converge.roster_now r USING (node_name)
    ORDER BY n.node_name;
COMMENT ON VIEW converge.nodes IS 'one row for each member of the group, including this node';
COMMENT ON COLUMN converge.nodes.state IS 'joining, active, unreachable, leaving, or left';
COMMENT ON COLUMN converge.nodes.version IS 'pg_converge version of the node';
COMMENT ON COLUMN converge.nodes.lag IS
    'replication lag from the node to this node; zero if in sync, null if unknown';
COMMENT ON COLUMN converge.nodes.id_share IS
    'the sequences of the node generate this number plus multiples of id_shares';
COMMENT ON COLUMN converge.nodes.voter IS
    'whether the node votes on leases and globally unique values';
COMMENT ON COLUMN converge.nodes.witness IS
    'whether the node is a witness, which has no copy of the data';
GRANT SELECT ON converge.nodes TO PUBLIC;

CREATE VIEW converge.group_ids AS
    SELECT m.node_name, COALESCE(f.about ->> 'group_id', '') AS group_id
    FROM converge.stat_get_members() m LEFT JOIN converge.peer_facts f USING (node_name)
    WHERE NOT m.forgotten
        AND m.node_name NOT IN (SELECT r.node_name FROM converge.roster r WHERE r.witness);
COMMENT ON VIEW converge.group_ids IS
    'internal: the converge.group_id that each other member with data has reported';

CREATE FUNCTION converge.sequence_position(sequence oid) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'sequence_position';
COMMENT ON FUNCTION converge.sequence_position(oid) IS
    'internal: the last value of a sequence, or its next one if it was set to that';
REVOKE ALL ON FUNCTION converge.sequence_position(oid) FROM PUBLIC;

-- Rows of converge.commands that begin with "-- " are notes about tables.
CREATE VIEW converge.ddl_commands AS
    SELECT c.id, c.issued_at FROM converge.commands c WHERE NOT starts_with(c.command, '-- ');
COMMENT ON VIEW converge.ddl_commands IS 'internal: the replicated DDL that has reached this node';

CREATE VIEW converge.group_description AS
    WITH relations AS (
        SELECT c.oid, c.relkind, c.relispopulated, c.relowner,
            format('%I.%I', n.nspname, c.relname) AS name
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname !~ '^(pg_|converge$|information_schema$)')
    SELECT (SELECT CASE WHEN witness THEN 'a witness' ELSE state END FROM converge.nodes
            WHERE is_local) AS state,
        pg_get_userbyid(d.datdba) AS owner,
        current_setting('converge.replicate_ddl')::bool AS ddl,
        converge.all_run('0.4.0') AS knows_witnesses,
        (SELECT jsonb_object_agg(name, value) FROM converge.group_settings()) AS settings,
        c.commands,
        md5(c.commands::text || converge.definitions()::text
            || ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.key_index = oid
                ORDER BY 1)::text) COLLATE "default" AS schema_version,
        ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.relid = oid) AS tables,
        ARRAY(SELECT name FROM relations WHERE relkind = 'm' AND relispopulated) AS views,
        (SELECT COALESCE(jsonb_object_agg(name, converge.sequence_position(oid)), '{}')
            FROM relations WHERE relkind = 'S') AS sequences,
        -- the roles that a dump names; pg_shdepend leaves out the bootstrap superuser
        ARRAY(SELECT pg_get_userbyid(s.refobjid) FROM pg_shdepend s
                WHERE s.dbid = d.oid AND s.refclassid = 'pg_authid'::regclass
                    AND s.classid <> 'pg_extension'::regclass
                    AND (s.classid, s.objid)
                        <> ('pg_namespace'::regclass, 'converge'::regnamespace)
                    AND NOT EXISTS (SELECT FROM pg_depend e
                        WHERE e.classid = s.classid AND e.objid = s.objid AND e.deptype = 'e')
            UNION SELECT pg_get_userbyid(relowner) FROM relations
                JOIN converge.replicated r ON r.relid = oid
            UNION SELECT rolname FROM pg_roles r
                WHERE r.oid = d.datdba AND NOT r.rolsuper) AS roles,
        ARRAY(SELECT extname FROM pg_extension) AS extensions,
        converge.properties() AS properties,
        -- that loading the schema takes: one for each relation, and two more for each table
        (SELECT count(*) + 2 * count(*) FILTER (WHERE relkind IN ('r', 'p')) FROM pg_class
            WHERE oid >= 16384 AND relpersistence <> 't'
                AND relnamespace <> 'converge'::regnamespace) AS locks
    FROM pg_database d,
        (SELECT ARRAY(SELECT id FROM converge.ddl_commands
            EXCEPT SELECT id FROM converge.pending_commands ORDER BY id) AS commands) c
    WHERE d.datname = current_database();
COMMENT ON VIEW converge.group_description IS
    'internal: what a joining node is told about the group';

-- schema_dump.c explains this table and the views after it.
CREATE TABLE converge.dumped_schema (
    loaded_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    version text,
    commands text[],
    drop_commands text[],
    caught_up bool NOT NULL DEFAULT false
);
-- The schema may come with a publication of all tables.
ALTER TABLE converge.dumped_schema REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.dumped_schema IS 'has a row if the schema of this node comes from a dump';
COMMENT ON COLUMN converge.dumped_schema.commands IS
    'replicated DDL that the dump includes; null unless loaded by converge.join_group()';
COMMENT ON COLUMN converge.dumped_schema.drop_commands IS
    'commands that drop the schema, if converge.join_group() loaded it';

CREATE VIEW converge.fresh_database AS
    SELECT WHERE NOT EXISTS (SELECT FROM converge.replicated_names)
        AND NOT EXISTS (SELECT FROM converge.seen_commands);
COMMENT ON VIEW converge.fresh_database IS
    'internal: has a row if there is no replicated table, and no replicated DDL has run';

CREATE VIEW converge.held_commands AS
    SELECT c.id FROM converge.ddl_commands c, converge.dumped_schema d
    WHERE CASE WHEN d.commands IS NOT NULL THEN NOT d.caught_up
        ELSE c.issued_at < d.loaded_at
            AND NOT EXISTS (SELECT FROM converge.joining j WHERE j.state <> 'failed') END;
COMMENT ON VIEW converge.held_commands IS 'internal: replicated DDL that must wait for a join';

-- An id ends with the stamp of its command.
CREATE VIEW converge.missed_commands AS
    SELECT c.id FROM converge.ddl_commands c
    WHERE EXISTS (SELECT FROM converge.dumped_schema d WHERE NOT d.caught_up)
        AND c.id NOT IN (SELECT unnest(d.commands) FROM converge.dumped_schema d)
    ORDER BY substring(c.id, '[0-9]{1,18}$')::int8;
COMMENT ON VIEW converge.missed_commands IS
    'internal: replicated DDL that is newer than the dumped schema, and older than the copied rows';
-- Which ids each node generates (converge.own_sequences()), for the findings in findings/ids.sql.

SET LOCAL search_path = pg_catalog, pg_temp;

-- A share is valid if no other node has its number, and no node divides the ids into more shares.
CREATE VIEW converge.id_shares AS
    WITH told AS (
        SELECT n.node_name, true AS is_local, o.number, o.total
        FROM converge.node n LEFT JOIN converge.own_numbers o ON o.node_name = n.node_name
        UNION ALL
        SELECT f.node_name, false, (f.about #>> '{numbers,0}')::int4,
            (f.about #>> '{numbers,1}')::int4
        FROM converge.current_facts f
        WHERE f.about -> 'tables' <> '[]' OR f.about -> 'numbers' <> 'null'),
    shares AS (
        SELECT * FROM told
        UNION ALL
        -- members that are joining, down, or no peers of this node
        SELECT n.node_name, false, n.id_share, n.id_shares FROM converge.nodes n
        WHERE n.id_share IS NOT NULL AND n.node_name NOT IN (SELECT node_name FROM told))
    SELECT s.node_name, s.is_local, s.number, s.total,
        s.number IS NOT NULL AND s.total = max(s.total) OVER ()
            AND count(*) OVER (PARTITION BY s.number, s.total) = 1 AS is_valid
    FROM shares s;
COMMENT ON VIEW converge.id_shares IS 'internal: the id shares of this node and its peers';

-- Nodes that need a share take the free numbers in the order of their names, so their commands
-- agree even if all are printed before any is run.  There is no command while the share of a
-- member is unknown.
CREATE VIEW converge.free_id_share AS
    WITH shares AS (SELECT * FROM converge.id_shares),
    wanted AS (
        SELECT COALESCE(max(s.total), GREATEST(16, count(*)))::int4 AS total FROM shares s),
    free AS (
        SELECT n AS number, row_number() OVER (ORDER BY n) AS place
        FROM wanted w, generate_series(1, w.total) n
        WHERE NOT EXISTS (SELECT FROM shares s WHERE s.number = n AND s.total = w.total)),
    waiting AS (
        SELECT s.is_local, row_number() OVER (ORDER BY s.node_name COLLATE "C") AS place
        FROM shares s WHERE NOT s.is_valid)
    SELECT format('SELECT converge.own_sequences(%s, %s);', f.number, w.total) AS command
    FROM wanted w, free f JOIN waiting n ON n.place = f.place AND n.is_local
    WHERE NOT EXISTS (SELECT FROM converge.nodes m
        WHERE NOT m.is_local AND NOT m.witness AND m.id_share IS NULL
            AND m.node_name NOT IN (SELECT c.node_name FROM converge.current_facts c));
COMMENT ON VIEW converge.free_id_share IS
    'internal: the command that gives this node a valid id share, if it needs one';

-- A sequence that counts in steps is taken to be divided by hand, unless other nodes have shares:
-- then it has come with a dump of one of them.
CREATE VIEW converge.sequence_columns AS
    WITH shares AS (SELECT * FROM converge.id_shares)
    SELECT d.relid, format('%s.%I', d.relid::regclass, a.attname) AS name,
        EXISTS (SELECT FROM pg_index i
            WHERE i.indexrelid = r.key_index AND d.attnum = ANY (i.indkey)) AS in_key,
        abs(d.increment) = 1
            OR EXISTS (SELECT FROM shares s WHERE s.is_local AND s.number IS NULL)
                AND EXISTS (SELECT FROM shares s WHERE s.number IS NOT NULL) AS is_undivided
    FROM converge.drawn_sequences d
        JOIN converge.replicated r ON r.relid = d.relid
        JOIN pg_attribute a ON a.attrelid = d.relid AND a.attnum = d.attnum
    WHERE EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten);
COMMENT ON VIEW converge.sequence_columns IS
    'internal: columns of replicated tables that take their values from sequences';
-- What check() and advise() make of the losses that apply has recorded (catalog/losses.h).

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.acknowledge(INOUT "table" regclass DEFAULT NULL, up_to int8 DEFAULT NULL,
    OUT kind text, OUT key jsonb, OUT column_name text, OUT lost jsonb, OUT kept jsonb,
    OUT lost_by text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'acknowledge';
COMMENT ON FUNCTION converge.acknowledge(regclass, int8) IS
    'list the losses that check() reports for a table, or for all that you own, and stop reporting '
    'them on this node and its peers';

-- The test of the size keeps us from unpacking large values.
CREATE VIEW converge.number_losses AS
    SELECT l.* FROM converge.loss_log l
    WHERE CASE WHEN pg_column_size(l.lost) + pg_column_size(l.kept) < 200
        THEN jsonb_typeof(l.lost) = 'number' AND jsonb_typeof(l.kept) = 'number' END;
COMMENT ON VIEW converge.number_losses IS 'internal: the losses in which two numbers have met';

-- Numbers that need a strategy.  If we know no more than that both nodes have raised one, we choose
-- "max", which never shows a value that nobody wrote.
CREATE VIEW converge.raised_numbers AS
    WITH columns AS (
        SELECT l.relid, l.column_name, max(l.strategy) AS strategy,
            bool_or(NOT l.acknowledged) AS is_open
        FROM converge.number_losses l
        GROUP BY l.relid, l.column_name)
    SELECT c.relid, c.column_name, COALESCE(c.strategy, 'max') AS strategy, c.is_open,
        c.strategy IS NOT DISTINCT FROM 'max' AS gives_numbers,
        EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name = a.attname) AS has_strategy
    FROM columns c
        JOIN converge.replicated_names r USING (relid)
        JOIN pg_attribute a ON a.attrelid = c.relid AND a.attname = c.column_name::name
    WHERE c.strategy IS NOT NULL
        OR c.column_name !~ '(^|_)u?id$|Id$'
            AND NOT EXISTS (SELECT FROM pg_constraint k WHERE k.conrelid = c.relid
                AND k.contype IN ('f', 'u', 'x') AND a.attnum = ANY (k.conkey))
            AND ((c.relid, c.column_name) IN (SELECT n.relid, n.name FROM converge.rising_numbers n)
                OR EXISTS (SELECT FROM converge.peer_facts f
                    WHERE f.about -> 'rising' ? (r.name || '.' || quote_ident(c.column_name))));
COMMENT ON VIEW converge.raised_numbers IS 'internal: columns that need "max" or "counter"';

CREATE FUNCTION converge.key_condition(key jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT string_agg(format('%I = %L', k.key, k.value), ' AND ') FROM jsonb_each_text($1) k
    $$;
COMMENT ON FUNCTION converge.key_condition(jsonb) IS 'internal: a key as the text of a condition';

-- For each row: the highest number that was written, and how much a counter lacks at least.  Both
-- nodes have begun below the lowest value that they wrote, and what one of them added is lost.
CREATE VIEW converge.lost_numbers AS
    WITH writes AS (
        SELECT l.*, (CASE WHEN l.was_here THEN l.lost ELSE l.kept END)::numeric AS here,
            (CASE WHEN l.was_here THEN l.kept ELSE l.lost END)::numeric AS there
        FROM converge.number_losses l
        WHERE l.key IS NOT NULL AND NOT l.acknowledged),
    meetings AS (
        SELECT relid, column_name, key, max(GREATEST(here, there)) AS highest,
            CASE WHEN bool_and(was_raised)
                THEN CASE WHEN bool_or(was_here) THEN max(here) ELSE max(there) END
                    - min(LEAST(here, there)) + 1 END AS missing
        FROM writes GROUP BY relid, column_name, key, stamp_here)
    SELECT relid, column_name, converge.key_condition(key) AS condition, max(highest) AS highest,
        sum(missing) AS missing
    FROM meetings GROUP BY relid, column_name, key;
COMMENT ON VIEW converge.lost_numbers IS 'internal: what numbers should be after their conflicts';

CREATE FUNCTION converge.number_commands("table" regclass, column_name text) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'number_commands';
COMMENT ON FUNCTION converge.number_commands(regclass, text) IS
    'internal: the UPDATEs that correct a column after its conflicts, if the caller owns the table';

-- Rows from which two nodes have drawn numbers, and the rows that got them, if that is known.
CREATE VIEW converge.number_sources AS
    SELECT l.relid, l.column_name, l.key, converge.key_condition(l.key) AS condition,
        l.numbered_relid, l.numbered_key, GREATEST(l.lost, l.kept)::numeric AS highest
    FROM converge.number_losses l
        JOIN pg_attribute a ON a.attrelid = l.relid AND a.attname = l.column_name::name
    WHERE l.strategy = 'max' AND l.key IS NOT NULL;
COMMENT ON VIEW converge.number_sources IS 'internal: rows that hold the next number of something';

CREATE VIEW converge.lost_rows AS
    SELECT l.id, l.relid, l.kind, l.key, COALESCE(l.key, l.lost) AS identity, l.texts, l.lost_by,
        l.written_at, l.at, l.acknowledged
    FROM converge.loss_log l WHERE l.texts IS NOT NULL;
COMMENT ON VIEW converge.lost_rows IS 'internal: the losses that converge.restore() can undo';

-- tools/assess.sh has stand-ins for the next two views.
CREATE VIEW converge.numbering_columns AS
    SELECT l.relid, l.column_name AS name FROM converge.loss_log l WHERE l.numbered_relid <> 0;
COMMENT ON VIEW converge.numbering_columns IS
    'internal: columns whose numbers were seen to go into a unique index of another table';

CREATE VIEW converge.conflicted_columns AS
    SELECT l.relid, l.name, l.conflicts, l.had_arrays, n.strategy, n.gives_numbers,
        CASE WHEN n.is_open THEN converge.number_commands(l.relid, l.name) END AS updates
    FROM (SELECT "table"::oid AS relid, column_name AS name, count(*) AS conflicts,
                bool_or(jsonb_typeof(lost) = 'array') AS had_arrays
            FROM converge.losses WHERE column_name IS NOT NULL GROUP BY 1, 2) l
        LEFT JOIN converge.raised_numbers n ON n.relid = l.relid AND n.column_name = l.name;
COMMENT ON VIEW converge.conflicted_columns IS 'internal: columns in which values were lost';
-- What the catalogs and pg_stat_statements tell about the application, for the rules in advice/.
-- The limits in the head of rules.sql apply, except to the views that tools/assess.sh replaces.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.statements() RETURNS SETOF text
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 100 AS 'MODULE_PATHNAME', 'statements';
COMMENT ON FUNCTION converge.statements() IS
    'internal: what pg_stat_statements has recorded for this database, if it is installed';

CREATE VIEW converge.seen_statements AS SELECT s AS query FROM converge.statements() s;
COMMENT ON VIEW converge.seen_statements IS 'internal: statements that were run in this database';
GRANT SELECT ON converge.seen_statements TO PUBLIC;

CREATE VIEW converge.seen_code AS
    SELECT p.prosrc AS code
    FROM pg_proc p
        JOIN pg_language l ON l.oid = p.prolang
        JOIN pg_namespace n ON n.oid = p.pronamespace
    WHERE l.lanname NOT IN ('c', 'internal')
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge')
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_proc'::regclass AND d.objid = p.oid AND d.deptype = 'e')
    UNION ALL
    SELECT s.query FROM converge.seen_statements s;
COMMENT ON VIEW converge.seen_code IS 'internal: statements of the application, and its functions';

-- The assignments of UPDATE statements.  "how" is the operator or function that is applied to the
-- column itself, or = for any other value.  "tail" is what follows the assignments.
CREATE VIEW converge.seen_changes AS
    WITH updates AS (
        SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"')) AS relname,
            regexp_replace(lower(regexp_replace(m[2], '\m(?:where|from|returning)\M.*', '', 'i')),
                '["\s]|::\w+', '', 'g') AS assignments,
            substring(lower(m[2]), '\m(?:where|from|returning)\M.*') AS tail
        FROM converge.seen_code c,
            unnest(ARRAY[
                '\mupdate\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)\s+(?:as\s+)?'
                    || '(?:(?!set\M)"?\w+"?\s+)?set\s+([^;]*)',
                '\minsert\s+into\s+((?:"[^"]+"|[\w.$])+)[^;]*\mdo\s+update\s+set\s+([^;]*)']) p,
            regexp_matches(c.code, p, 'gi') m
        WHERE m[1] !~ '^converge\.')
    SELECT u.relname, a[1] AS column_name, u.tail,
        CASE WHEN a[2] ~ (itself || '(,[\w$.]+\))?\)*[+]') THEN '+'
            WHEN a[2] ~ (itself || '(,[\w$.]+\))?\)*-') THEN '-'
            WHEN a[2] ~ (itself || '(,[^()]*\))?\)*\|\|') THEN '||'
            WHEN a[2] ~ concat('^\(*\w+\((\w+\.)*', a[1], '\M') THEN substring(a[2], '\w+')
            ELSE '=' END AS how
    FROM updates u,
        regexp_matches(u.assignments, '(\w+)=((?:[^=](?!\w*=))*)', 'g') a,
        concat('^\(*(coalesce\()?(\w+\.)*', a[1], '\M') itself;
COMMENT ON VIEW converge.seen_changes IS 'internal: how the application changes columns';

-- "key" is the index that replicate() has chosen, or would choose.
CREATE VIEW converge.judged_tables AS
    SELECT c.oid AS relid, c.relname, c.relnamespace, r."table" IS NOT NULL AS replicated,
        CASE WHEN r."table" IS NOT NULL THEN r.key::oid ELSE (
            SELECT i.indexrelid FROM pg_index i
            WHERE i.indrelid = c.oid AND (i.indisprimary
                OR i.indisunique AND i.indimmediate AND i.indisvalid AND i.indpred IS NULL
                    AND i.indnkeyatts = (SELECT count(*) FROM pg_attribute a
                        WHERE a.attrelid = c.oid AND a.attnotnull AND a.attgenerated = ''
                            AND a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1])))
            ORDER BY i.indisprimary DESC, i.indisreplident DESC, i.indnkeyatts, i.indkey::int2[],
                i.indexrelid
            LIMIT 1) END AS key,
        c.oid::regclass AS "table", c.relkind, r.on_delete, r.granularity,
        -- once some tables are replicated, the others are probably meant to be local
        r."table" IS NOT NULL OR NOT EXISTS (SELECT FROM converge.tables) AS is_meant
    FROM pg_class c
        JOIN pg_namespace n ON n.oid = c.relnamespace
        LEFT JOIN converge.tables r ON r."table" = c.oid
    WHERE c.relkind IN ('r', 'p') AND c.relpersistence = 'p' AND NOT c.relispartition
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge')
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e');
COMMENT ON VIEW converge.judged_tables IS 'internal: tables that are or could be replicated';

CREATE VIEW converge.refused_tables AS
    SELECT j.relid, o.message, concat_ws(' ', o.detail, o.hint) AS hint
    FROM converge.judged_tables j, converge.obstacles(ARRAY[j."table"]) o
    WHERE o.refused;
COMMENT ON VIEW converge.refused_tables IS 'internal: tables that replicate() would refuse';

CREATE VIEW converge.judged_columns AS
    SELECT a.attrelid AS relid, a.attnum::int4 AS attnum, a.attname::text AS name,
        quote_ident(a.attname) AS quoted, t.typname, t.typcategory, t.typbasetype, a.atttypid,
        pg_get_expr(d.adbin, d.adrelid) AS value_default,
        EXISTS (SELECT FROM pg_index i
            WHERE i.indexrelid = j.key AND a.attnum = ANY (i.indkey)) AS in_key,
        EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = a.attrelid AND k.contype IN ('f', 'u', 'x')
                AND a.attnum = ANY (k.conkey)) AS tied,
        EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = a.attrelid AND k.contype = 'c' AND k.conkey = ARRAY[a.attnum]
                AND pg_get_constraintdef(k.oid) ~ '>=? ') AS bounded,
        j."table", j.relname, j.replicated, t.typnamespace, a.attidentity, a.attnotnull,
        COALESCE(NULLIF(t.typbasetype, 0), a.atttypid)::regtype AS base_type,
        -- it is merged together with other columns
        COALESCE(j.granularity = 'row', false)
            OR EXISTS (SELECT FROM pg_constraint k
                WHERE k.conrelid = a.attrelid AND k.contype = 'c' AND a.attnum = ANY (k.conkey)
                    AND cardinality(k.conkey) > 1)
            OR EXISTS (SELECT FROM pg_partitioned_table p
                WHERE p.partrelid = a.attrelid AND a.attnum = ANY (p.partattrs)) AS is_grouped,
        -- a view, policy, trigger or the like keeps its type from being changed
        EXISTS (SELECT FROM pg_depend u
            WHERE u.refclassid = 'pg_class'::regclass AND u.refobjid = a.attrelid
                AND u.refobjsubid = a.attnum AND u.deptype = 'n'
                AND u.classid <> 'pg_constraint'::regclass AND NOT EXISTS (
                    SELECT FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                    WHERE g.oid = u.objid AND p.proname = 'lo_manage')) AS has_dependents
    FROM converge.judged_tables j
        JOIN pg_attribute a ON a.attrelid = j.relid
        JOIN pg_type t ON t.oid = a.atttypid
        LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
    WHERE a.attnum > 0 AND NOT a.attisdropped AND a.attname <> '_converge' AND a.attgenerated = '';
COMMENT ON VIEW converge.judged_columns IS 'internal: the columns of converge.judged_tables';

CREATE VIEW converge.judged_indexes AS
    SELECT j.relid, j."table", j.on_delete, j.granularity, i.indexrelid, x.relname AS name,
        i.indisunique, i.indisexclusion, i.indnkeyatts, i.indkey::int2[] AS attnums,
        i.indexprs IS NOT NULL AS has_expression, i.indnullsnotdistinct,
        i.indexrelid IS NOT DISTINCT FROM j.key AS is_key, c.names, c.quoted,
        c.n = i.indnatts AS is_plain
    FROM converge.judged_tables j
        JOIN pg_index i ON i.indrelid = j.relid
        JOIN pg_class x ON x.oid = i.indexrelid,
        LATERAL (SELECT string_agg(a.attname, ', ' ORDER BY k.place) AS names,
                string_agg(quote_ident(a.attname), ', ' ORDER BY k.place) AS quoted,
                count(*) FILTER (WHERE a.attgenerated = '') AS n
            FROM unnest(i.indkey::int2[]) WITH ORDINALITY k (attnum, place)
                JOIN pg_attribute a ON a.attrelid = j.relid AND a.attnum = k.attnum) c
    WHERE i.indisvalid
        -- not the index by which we find the rows of a table without a key
        AND i.indexrelid NOT IN (SELECT r.key_index FROM converge.replicated r
            WHERE r.relid = j.relid AND j.key IS NULL);
COMMENT ON VIEW converge.judged_indexes IS 'internal: the indexes of converge.judged_tables';

-- Unique and exclusion constraints that neither a majority nor a single node enforces for all.
CREATE VIEW converge.local_constraints AS
    SELECT i.*,
        -- the trigger that has all writes to its columns go through this node
        CASE WHEN current_setting('converge.node_name', true) <> '' THEN
            format('CREATE TRIGGER %I BEFORE INSERT OR UPDATE%s ON %s '
                    || 'FOR EACH ROW EXECUTE FUNCTION converge.only_at(%L);', i.name,
                CASE WHEN i.is_plain AND NOT i.indnullsnotdistinct THEN ' OF ' || i.quoted END,
                i."table", current_setting('converge.node_name', true)) END AS only_at
    FROM converge.judged_indexes i
    WHERE (i.indisunique OR i.indisexclusion) AND NOT i.is_key
        AND NOT EXISTS (SELECT FROM converge.guards g
            WHERE g.index_name::name = i.name AND parse_ident(g.table_name)
                = (pg_identify_object_as_address('pg_class'::regclass, i.relid, 0)).object_names)
        AND NOT EXISTS (SELECT FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
            WHERE g.tgrelid = i.relid AND p.proname = 'only_at' AND g.tgenabled IN ('O', 'A')
                -- for each row, before INSERT and UPDATE, of these columns at least
                AND g.tgtype & 23 = 23 AND g.tgqual IS NULL
                AND (g.tgattr::text = ''
                    OR NOT i.indnullsnotdistinct AND g.tgattr::int2[] @> i.attnums));
COMMENT ON VIEW converge.local_constraints IS
    'internal: constraints that each node checks only locally';

CREATE VIEW converge.judged_triggers AS
    SELECT j.relid, j."table", g.tgname AS name, g.tgtype & 1 = 1 AS is_for_rows,
        g.tgenabled = 'O' AS is_local, g.tgenabled IN ('A', 'R') AS is_replica, p.prosrc AS code
    FROM converge.judged_tables j
        JOIN pg_trigger g ON g.tgrelid = j.relid
        JOIN pg_proc p ON p.oid = g.tgfoid
    WHERE NOT g.tgisinternal AND g.tgname !~ '^(~~|!)converge_';
COMMENT ON VIEW converge.judged_triggers IS 'internal: the triggers of the application';

-- Tables in which the application keeps its next id, as Zabbix and JPA's table generators do.  Not
-- those whose numbers were seen to go into a unique column besides the key: a duplicate there is
-- quarantined, and loses nothing.
CREATE VIEW converge.number_tables AS
    SELECT c.relid, c.attnum, c.name, c.quoted, j.relnamespace, j."table", j.replicated, j.is_meant
    FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid = c.relid
    WHERE c.atttypid::regtype IN ('int4'::regtype, 'int8'::regtype, 'numeric'::regtype)
        AND NOT c.tied
        AND (c.relid, c.name) NOT IN (SELECT n.relid, n.name FROM converge.numbering_columns n)
        AND (c.name ~* ('^(next_?(id|val|value|hi|hi_value|no|nr|num|number|key|seq)'
                    || '|seq(uence)?_(id|count|value|next_hi_value))$')
                AND (SELECT count(*) FROM converge.judged_columns o WHERE o.relid = c.relid) <= 4
            OR (lower(j.relname), lower(c.name)) IN (
                SELECT s.relname, s.column_name FROM converge.seen_changes s
                WHERE s.how = '+' AND s.tail ~ concat('\mreturning\M.*\m', s.column_name, '\M')));
COMMENT ON VIEW converge.number_tables IS 'internal: columns that hold the next id';

-- For each column in which the last write wins: how it is updated, and its past conflicts.
CREATE VIEW converge.column_writes AS
    WITH updated AS (
        SELECT c.relid, c.attnum, array_agg(DISTINCT s.how) AS how
        FROM converge.judged_columns c
            JOIN (SELECT DISTINCT * FROM converge.seen_changes s) s
                ON s.relname = lower(c.relname) AND s.column_name = lower(c.name)
        -- n = n + 1 for a range of rows renumbers them, and is no counter
        WHERE s.tail IS NULL OR s.tail !~ '\mwhere\M' OR s.tail !~ '[<>]'
            OR EXISTS (SELECT FROM converge.judged_columns k WHERE k.relid = c.relid AND k.in_key
                AND s.tail ~ concat('\m', regexp_replace(lower(k.name), '\W', '.', 'g'),
                    '\M"?\s*='))
        GROUP BY c.relid, c.attnum)
    SELECT c.*, COALESCE(u.how, '{}') AS how, COALESCE(o.conflicts, 0) AS conflicts, o.had_arrays
    FROM converge.judged_columns c
        LEFT JOIN updated u ON u.relid = c.relid AND u.attnum = c.attnum
        LEFT JOIN converge.conflicted_columns o ON o.relid = c.relid AND o.name = c.name
    WHERE (u.how IS NOT NULL OR o.conflicts > 0) AND NOT c.in_key AND NOT c.tied
        AND c.typnamespace::regnamespace::text <> 'converge'
        AND c.relid NOT IN (SELECT n.relid FROM converge.number_tables n)
        AND NOT EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name::text = c.name AND s.strategy <> 'lww');
COMMENT ON VIEW converge.column_writes IS 'internal: how columns without a strategy are written';

-- "meaning" is the strategy that the column needs, or else "bounded", "list" or NULL.
CREATE VIEW converge.column_meanings AS
    SELECT c.*, CASE WHEN c.conflicts > 0 THEN 1 ELSE 2 END AS severity,
        NULLIF(c.conflicts, 0) || CASE c.conflicts WHEN 1 THEN ' conflict' ELSE ' conflicts' END
            || ' so far' AS detail,
        CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.bounded AND '-' = ANY (c.how)
                THEN 'bounded'
            WHEN o.gives_numbers THEN 'max'
            WHEN c.typcategory = 'N' AND c.how && '{+,-}' THEN 'counter'
            WHEN c.how && '{greatest}' THEN 'max'
            WHEN c.how && '{least}' THEN 'min'
            WHEN c.typcategory = 'A' AND c.how && '{||,array_append,array_prepend,array_cat}'
                THEN CASE WHEN c.how && '{array_remove}' THEN 'list' ELSE 'union' END
            WHEN c.typname = 'jsonb' AND (c.how && '{||,jsonb_set,jsonb_insert}' OR c.conflicts > 0)
                THEN CASE WHEN c.had_arrays OR c.value_default ~ '^''\[' OR EXISTS (
                        SELECT FROM pg_stats t
                        WHERE t.tablename = c.relname AND t.attname::text = c.name
                            AND format('%I.%I', t.schemaname, t.tablename) = c."table"::text
                            AND t.most_common_vals::text ~ '^\{"?\[')
                    THEN 'list' ELSE 'jsonb_merge' END
            WHEN c.typcategory = 'S' AND c.how && '{||,concat}' THEN 'list'
            WHEN c.conflicts > 0 THEN COALESCE(o.strategy, 'siblings') END AS meaning,
        o.updates
    FROM converge.column_writes c
        LEFT JOIN converge.conflicted_columns o ON o.relid = c.relid AND o.name = c.name;
COMMENT ON VIEW converge.column_meanings IS 'internal: how columns should be merged';
-- Bringing rows back, and the commands that check() prints for that.

CREATE FUNCTION converge.restore("table" regclass, key jsonb, changes jsonb DEFAULT '{}')
    RETURNS jsonb
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore';
COMMENT ON FUNCTION converge.restore(regclass, jsonb, jsonb) IS
    'insert a quarantined row, or one that a conflict has lost, with some values changed; returns '
    'its key';

CREATE FUNCTION converge.quarantine_commands("table" regclass) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'quarantine_commands';
COMMENT ON FUNCTION converge.quarantine_commands(regclass) IS
    'internal: calls of unite() and restore() for quarantined rows, if the caller owns the table';

CREATE FUNCTION converge.restore_commands("table" regclass) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore_commands';
COMMENT ON FUNCTION converge.restore_commands(regclass) IS
    'internal: calls of restore() for the losers of two inserts, if the caller owns the table';
-- What can go wrong when several nodes write to a table: the views behind converge.advise().
--
-- Each rule is one query in a file of advice/, and reads the catalogs and the views in
-- application.sql.  It follows a line "-- code: NAME", ends with a semicolon, and returns:
--
--   severity     0 (data will be lost, or replicate() fails) to 4 (a remark)
--   relid        the table, or NULL
--   column_name  or NULL
--   finding      like the primary message of an error, but without names: equal ones are grouped
--   detail       the names, or NULL
--   hint         like the hint of an error; it must make sense without the command
--   command      SQL that runs on this node as printed, whatever other advice is followed; or NULL
--
-- tools/assess.sh runs these views on a server without the extension.  So they call none of our
-- functions, name other views right after FROM or JOIN, and use only tables that it has stand-ins
-- for.

SET LOCAL search_path = pg_catalog, pg_temp;

-- replicate() warns of these, so they are a view of their own that is quick to plan.
CREATE VIEW converge.row_advice AS
    SELECT r.relid, r.severity, a.attnum::int4, r.column_name COLLATE "C" AS column_name,
        r.finding, concat_ws(' -- ', r.command, r.hint) COLLATE "C" AS suggestion
    FROM (
    SELECT 'id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, n.relid, n.name AS column_name,
            'column holds the next id, so two nodes generate the same ids and their rows are merged'
                AS finding,
            NULL AS detail,
            'Keep the table local on every node, and give each node its own range: add 100000000 to the '
                || 'value on the second node, 200000000 on the third, and so on.' AS hint,
            CASE WHEN n.replicated THEN format('SELECT converge.unreplicate(%L);', n."table") END AS command
        FROM converge.number_tables n
        WHERE n.is_meant) q
    UNION ALL SELECT 'id_from_local_state'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'value is computed from max() or a transaction id, so two nodes generate the same one'
                AS finding,
            NULL AS detail,
            'Take the value from a sequence instead, on every node and in the application.' AS hint,
            CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.attnotnull AND c.attidentity = '' THEN
                format('ALTER TABLE %1$s ALTER %2$I DROP DEFAULT, '
                        || 'ALTER %2$I ADD GENERATED BY DEFAULT AS IDENTITY; '
                        || 'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), greatest(max(%2$I), 1)) '
                        || 'FROM %1$s;', c."table", c.name) END AS command
        FROM converge.judged_columns c
        WHERE EXISTS (SELECT FROM converge.value_code v
                WHERE v.relid = c.relid AND v.attnum = c.attnum
                    AND v.code ~* '\m(txid_current|pg_current_xact_id)\M')
            OR (lower(c.relname), lower(c.name)) IN (
                SELECT lower(btrim(substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), lower(m[1])
                FROM converge.seen_code s, regexp_matches(s.code,
                    '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*'
                        || '(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)) q
    UNION ALL SELECT 'large_object_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'column refers to large objects, which are not replicated' AS finding,
            NULL AS detail,
            'Convert it to bytea on every node, while the table is not replicated.' AS hint,
            CASE WHEN NOT c.has_dependents AND c.value_default IS NULL THEN concat(
                (SELECT string_agg(format('DROP TRIGGER %I ON %s; ', g.tgname, c."table"), '')
                    FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                    WHERE g.tgrelid = c.relid AND p.proname = 'lo_manage'
                        AND encode(g.tgargs, 'escape') = c.name || '\000'),
                format('ALTER TABLE %s ALTER %2$s TYPE bytea USING lo_get(%2$s);', c."table", c.quoted))
                END AS command
        FROM converge.judged_columns c
        WHERE c.base_type = 'oid'::regtype OR c.typname = 'lo') q
    ) r JOIN pg_attribute a ON a.attrelid = r.relid AND a.attname = r.column_name::name;
COMMENT ON VIEW converge.row_advice IS 'internal: columns that are unsafe with several nodes';
GRANT SELECT ON converge.row_advice TO PUBLIC;

CREATE VIEW converge.current_advice AS
    SELECT r.*, concat(r.finding, ': ' || r.detail) AS full_finding,
        COALESCE(r.relid::regclass::text
            || COALESCE(' (' || COALESCE(r.column_name, r.detail) || ')', ''), r.detail) AS place
    FROM (
    SELECT 'unique_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write the same unique value, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            'To prevent this, restrict writes to one node with a converge.only_at() trigger on every '
                || 'node, or use converge.unique_everywhere(), which needs voters and on_delete => '
                || '''delete_wins''. Generated values can come from converge.next_id() instead.' AS hint,
            CASE WHEN i.on_delete = 'delete_wins' AND i.granularity = 'column' AND i.indnkeyatts = 1
                    AND EXISTS (SELECT FROM converge.nodes n WHERE n.voter)
                    AND EXISTS (SELECT FROM pg_attribute a
                            JOIN pg_type t ON t.oid = a.atttypid
                            LEFT JOIN pg_collation o ON o.oid = a.attcollation
                        WHERE a.attrelid = i.indexrelid AND o.collisdeterministic IS NOT FALSE
                            AND t.typname IN ('text', 'varchar', 'int2', 'int4', 'int8', 'uuid', 'date'))
                THEN format('SELECT converge.unique_everywhere(%L);', i.indexrelid::regclass)
                ELSE i.only_at END AS command
        FROM converge.local_constraints i
        WHERE i.indisunique
            AND NOT EXISTS (SELECT FROM converge.judged_columns c
                WHERE c.relid = i.relid AND c.attnum = ANY (i.attnums[0:i.indnkeyatts - 1])
                    AND (c.typname = 'uuid' AND i.indnkeyatts = 1
                        OR c.value_default ~ 'next_id\(|uuid\w*\('
                        OR (c.relid, c.attnum) IN (
                            SELECT s.relid, s.attnum FROM converge.drawn_sequences s)))
            AND NOT (i.is_plain AND i.attnums <@ ARRAY(SELECT unnest(k.conkey) FROM pg_constraint k
                WHERE k.conrelid = i.relid AND k.contype = 'f'))) q
    UNION ALL SELECT 'exclusion_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write rows that exclude each other, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            'To prevent this, restrict writes to one node with a converge.only_at() trigger on every node.'
                AS hint,
            i.only_at AS command
        FROM converge.local_constraints i
        WHERE NOT i.indisunique) q
    UNION ALL SELECT 'foreign_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 3 AS severity, j.relid,
            (SELECT string_agg(a.attname, ', ' ORDER BY a.attnum) FROM pg_attribute a
                WHERE a.attrelid = j.relid AND a.attnum = ANY (k.conkey)) AS column_name,
            'another node can delete the parent of a new row' AS finding,
            NULL AS detail,
            'converge.orphans() lists such rows. To prevent them, see "Rows without a parent" in '
                || 'docs/operations.md.' AS hint,
            NULL AS command
        FROM converge.judged_tables j
            JOIN pg_constraint k ON k.conrelid = j.relid AND k.contype = 'f' AND k.conparentid = 0
            LEFT JOIN converge.tables parent ON parent."table" = k.confrelid
        WHERE parent.on_delete IS DISTINCT FROM 'update_wins') q
    UNION ALL SELECT 'queue'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table looks like a job queue, and workers on two nodes can take the same job' AS finding,
            NULL AS detail,
            'Row locks are local to a node. Run the workers only on the node that holds a '
                || 'converge.lease(): see docs/queues.md.' AS hint,
            NULL AS command
        FROM converge.judged_tables j
        WHERE (SELECT bool_or(a.attname
                    ~* '^(lock(ed)?_?(by|at|until|token|id)|(attempted|picked|claimed)_by|reserved_at)$')
                    AND bool_or(a.attname
                        ~* '^((run|scheduled)_at|(max_)?attempts|priority|queue(_name)?|retry_?count)$')
                FROM pg_attribute a WHERE a.attrelid = j.relid)
            OR lower(j.relname) IN (SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
                FROM converge.seen_code s, regexp_matches(s.code,
                    '\mfrom\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)[^;]*\mskip\s+locked', 'gi') m)) q
    UNION ALL SELECT 'advisory_locks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'application takes advisory locks, which are local to a node' AS finding,
            NULL AS detail,
            'For a lock across all nodes, use converge.lease(): see docs/queues.md.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM converge.seen_code s
            WHERE s.code ~* '\mpg_(try_)?advisory_(xact_)?lock\M')) q
    UNION ALL SELECT 'id_from_id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'key has no default, and may come from a table of next ids' AS finding,
            string_agg(DISTINCT n."table"::text, ', ') AS detail,
            'If it does, keep that table local and give each node its own range.' AS hint,
            NULL AS command
        FROM converge.judged_columns c
            JOIN converge.judged_tables j ON j.relid = c.relid
            JOIN pg_index i ON i.indexrelid = j.key AND i.indnkeyatts = 1
            JOIN converge.number_tables n ON n.relnamespace = j.relnamespace AND n.relid <> c.relid
        WHERE c.in_key AND NOT c.tied AND c.value_default IS NULL AND c.typname IN ('int4', 'int8')
            AND (n.replicated OR NOT j.replicated)
            AND (c.relid, c.attnum) NOT IN (SELECT s.relid, s.attnum FROM converge.drawn_sequences s)
        GROUP BY c.relid, c.name) q
    UNION ALL SELECT 'shared_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence generates the same values on every node' AS finding,
            NULL AS detail,
            CASE WHEN EXISTS (SELECT FROM converge.own_numbers)
                THEN 'It is divided among the nodes when the table is replicated.'
                ELSE 'Rows with equal keys are merged. converge.create_group() gives each node an id '
                    || 'share; for nodes that were set up manually, converge.check() prints the command.'
                END AS hint,
            NULL AS command
        FROM converge.judged_columns c
        WHERE (c.relid, c.attnum) IN (
            SELECT s.relid, s.attnum FROM converge.drawn_sequences s WHERE abs(s.increment) = 1)) q
    UNION ALL SELECT 'sequence_in_blocks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence allocates blocks of ids, and the same ones on every node' AS finding,
            format('%s increments by %s', s.sequence::regclass, s.increment) AS detail,
            'The blocks are divided among the nodes once they have id shares.' AS hint,
            NULL AS command
        FROM converge.judged_columns c
            JOIN converge.drawn_sequences s ON s.relid = c.relid AND s.attnum = c.attnum
        WHERE NOT s.certain AND abs(s.increment) <> 1 AND NOT EXISTS (SELECT FROM converge.own_numbers)) q
    UNION ALL SELECT 'loose_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'sequence that belongs to no column generates the same values on every node' AS finding,
            s.sequence::regclass AS detail,
            'It is divided once the node has an id share, and a table of its schema is replicated.' AS hint,
            NULL AS command
        FROM converge.loose_sequences s JOIN pg_sequence q ON q.seqrelid = s.sequence AND NOT q.seqcycle
        WHERE abs(s.increment) = 1 AND s.schema IN (SELECT j.relnamespace FROM converge.judged_tables j)) q
    UNION ALL SELECT 'rows_replaced'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'rows are deleted and inserted under new ids, so a row that two nodes replace is duplicated'
                AS finding,
            (SELECT format('natural key may be (%s)', i.quoted) FROM converge.judged_indexes i
                WHERE i.relid = j.relid AND NOT i.indisunique AND i.is_plain
                ORDER BY i.indnkeyatts DESC, i.indexrelid LIMIT 1) AS detail,
            'If the rows have a natural key, create a unique index on it on every node.' AS hint,
            NULL AS command
        FROM converge.judged_tables j JOIN pg_stat_all_tables t ON t.relid = j.relid
        WHERE t.n_tup_del > 1 AND t.n_tup_del * 5 >= t.n_tup_ins
            AND j.key IN (SELECT i.indexrelid FROM converge.drawn_sequences s
                JOIN pg_index i ON i.indrelid = s.relid AND i.indkey[0] = s.attnum)
            AND NOT EXISTS (SELECT FROM pg_index i
                WHERE i.indrelid = j.relid AND i.indisunique AND i.indexrelid <> j.key)) q
    UNION ALL SELECT 'deferrable_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, j.relid, NULL AS column_name,
            'table cannot be replicated because its primary key is deferrable' AS finding,
            NULL AS detail,
            'Make the key NOT DEFERRABLE, or keep the table local.' AS hint,
            format('ALTER TABLE %s DROP CONSTRAINT %2$I, ADD CONSTRAINT %2$I %3$s;', j."table", k.conname,
                regexp_replace(pg_get_constraintdef(k.oid), ' DEFERRABLE( INITIALLY DEFERRED)?$', ''))
                AS command
        FROM converge.judged_tables j JOIN pg_constraint k ON k.conrelid = j.relid
        WHERE k.contype = 'p' AND k.condeferrable AND NOT j.replicated) q
    UNION ALL SELECT 'table_refused'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, r.relid, NULL AS column_name,
            'table cannot be replicated' AS finding,
            r.message AS detail,
            translate(concat_ws(' ', NULLIF(r.hint, ''), 'Change the table, or keep it local.'),
                E'\r\n', '  ') AS hint,
            NULL AS command
        FROM converge.refused_tables r
        WHERE NOT EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = r.relid AND k.contype = 'p' AND k.condeferrable)) q
    UNION ALL SELECT 'no_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, j.relid, NULL AS column_name,
            'table has no key, so it needs a column "_converge", which SELECT * shows' AS finding,
            NULL AS detail,
            'The column also changes the results of DISTINCT *, EXCEPT and NATURAL JOIN. '
                || 'Give the table a primary key on every node.' AS hint,
            CASE WHEN j.relkind = 'r' THEN
                format('ALTER TABLE %s ADD COLUMN %I uuid PRIMARY KEY DEFAULT gen_random_uuid();',
                    j."table", (SELECT n FROM unnest('{id,row_id,row_key,row_uuid}'::name[]) n
                        WHERE n NOT IN (SELECT a.attname FROM pg_attribute a WHERE a.attrelid = j.relid)
                        UNION ALL SELECT 'converge_row_id' LIMIT 1)) END AS command
        FROM converge.judged_tables j
        WHERE j.key IS NULL
            AND NOT EXISTS (SELECT FROM pg_index i WHERE i.indrelid = j.relid AND i.indisprimary)) q
    UNION ALL SELECT 'inheritance'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table has inheritance children, which are not replicated with it' AS finding,
            string_agg(i.inhrelid::regclass::text, ', ' ORDER BY i.inhrelid::regclass::text) AS detail,
            'Replicate each child too, or queries on the parent return different rows on each node.'
                AS hint,
            NULL AS command
        FROM converge.judged_tables j JOIN pg_inherits i ON i.inhparent = j.relid
        WHERE j.relkind = 'r' AND j.is_meant
            AND NOT EXISTS (SELECT FROM converge.tables c WHERE c."table" = i.inhrelid)
        GROUP BY j.relid) q
    UNION ALL SELECT 'two_phase_commit'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, NULL::oid AS relid, NULL AS column_name,
            'two-phase commit is enabled, but transactions that write to replicated tables cannot be '
                || 'prepared' AS finding,
            NULL AS detail,
            'Do not replicate tables that are written with two-phase commit, as with XA.' AS hint,
            NULL AS command
        WHERE current_setting('max_prepared_transactions') <> '0') q
    UNION ALL SELECT 'large_objects'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'database has large objects, which are not replicated' AS finding,
            NULL AS detail,
            'Keep their contents in columns of type bytea.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM pg_largeobject_metadata)
            AND NOT EXISTS (SELECT FROM converge.judged_columns c WHERE c.base_type = 'oid'::regtype)) q
    UNION ALL SELECT 'statements_unknown'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, NULL::oid AS relid, NULL AS column_name,
            'statements of the application are unknown, so counters and lists may have been missed'
                AS finding,
            NULL AS detail,
            'Install the extension pg_stat_statements, and run this again after a day.' AS hint,
            NULL AS command
        WHERE NOT EXISTS (SELECT FROM converge.seen_statements)) q
    UNION ALL SELECT 'needs_strategy'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name, s.finding, c.detail,
            concat(CASE WHEN c.meaning = 'counter' AND '=' = ANY (c.how)
                    THEN 'It is also assigned directly; proceed only if no two nodes do that at once. ' END,
                format('Give it the strategy "%s" with converge.set_strategy()', c.meaning),
                CASE WHEN NOT c.replicated THEN ', once the table is replicated' END,
                '. See docs/strategies.md.') AS hint,
            CASE WHEN c.replicated AND (NOT c.is_grouped OR c.meaning = 'siblings')
                    AND (c.meaning <> 'counter'
                        OR c.base_type = ANY ('{int2,int4,int8,numeric,float8}'::regtype[]))
                THEN concat_ws(' ', c.updates,
                    format('SELECT converge.set_strategy(%L, %L, %L);', c."table", c.name, c.meaning))
                END AS command
        FROM converge.column_meanings c JOIN (VALUES
            ('counter', 'column is a counter, and one of two concurrent changes is lost'),
            ('max', 'column is a maximum, and a larger value is lost to a later write'),
            ('min', 'column is a minimum, and a smaller value is lost to a later write'),
            ('union', 'array is appended to, and one of two concurrent additions is lost'),
            ('jsonb_merge', 'document is changed in parts, and one of two concurrent changes is lost'),
            ('siblings', 'column was written by two nodes at once, and the earlier value is lost')
            ) s (meaning, finding) ON s.meaning = c.meaning) q
    UNION ALL SELECT 'bounded_counter'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is counted down to a limit, and two nodes can both take the last unit' AS finding,
            c.detail,
            'Change its type to converge.bcounter on every node: see docs/types.md.' AS hint,
            CASE WHEN NOT c.has_dependents AND current_setting('converge.node_name', true) <> '' THEN
                format('ALTER TABLE %s %sALTER COLUMN %3$s TYPE converge.bcounter '
                        || 'USING %3$s::converge.bcounter;', c."table",
                    CASE WHEN c.value_default IS NOT NULL
                        THEN format('ALTER COLUMN %s DROP DEFAULT, ', c.quoted) END, c.quoted)
                END AS command
        FROM converge.column_meanings c
        WHERE c.meaning = 'bounded') q
    UNION ALL SELECT 'list_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is a list, and one of two concurrent changes is lost' AS finding,
            c.detail,
            'Store the elements in a separate table, with one row for each.' AS hint,
            NULL AS command
        FROM converge.column_meanings c
        WHERE c.meaning = 'list') q
    UNION ALL SELECT 'statement_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'statement-level trigger never fires for replicated changes' AS finding,
            t.name AS detail,
            'If it must, make it a row-level trigger.' AS hint,
            NULL AS command
        FROM converge.judged_triggers t
        WHERE t.is_replica AND NOT t.is_for_rows) q
    UNION ALL SELECT 'writing_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger fires for replicated changes and writes to a replicated table, which stops replication'
                AS finding,
            t.name AS detail,
            'Let it fire for local changes only, on every node. What it writes is replicated.' AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I;', t."table", t.name) AS command
        FROM converge.judged_triggers t
        WHERE t.is_replica AND t.is_for_rows AND EXISTS (
            SELECT FROM regexp_matches(t.code, '\m(?:insert\s+into|update|delete\s+from|merge\s+into)\s+'
                    || '(?:only\s+)?((?:"[^"]+"|[\w.$])+)', 'gi') m
                JOIN converge.judged_tables target
                    ON lower(target.relname) = lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
            WHERE target.is_meant)) q
    UNION ALL SELECT 'notifying_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger notifies only the listeners of the node that is written to' AS finding,
            t.name AS detail,
            'Let it fire for replicated changes too, on every node.' AS hint,
            format('ALTER TABLE %s ENABLE ALWAYS TRIGGER %I;', t."table", t.name) AS command
        FROM converge.judged_triggers t
        WHERE t.is_local AND t.is_for_rows AND t.code ~* '\mpg_notify\M|\mnotify\s'
            AND t.code !~* '\m(insert\s+into|update|delete\s+from|merge\s+into|execute)\s') q
    UNION ALL SELECT 'id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, n.relid, n.name AS column_name,
            'column holds the next id, so two nodes generate the same ids and their rows are merged'
                AS finding,
            NULL AS detail,
            'Keep the table local on every node, and give each node its own range: add 100000000 to the '
                || 'value on the second node, 200000000 on the third, and so on.' AS hint,
            CASE WHEN n.replicated THEN format('SELECT converge.unreplicate(%L);', n."table") END AS command
        FROM converge.number_tables n
        WHERE n.is_meant) q
    UNION ALL SELECT 'id_from_local_state'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'value is computed from max() or a transaction id, so two nodes generate the same one'
                AS finding,
            NULL AS detail,
            'Take the value from a sequence instead, on every node and in the application.' AS hint,
            CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.attnotnull AND c.attidentity = '' THEN
                format('ALTER TABLE %1$s ALTER %2$I DROP DEFAULT, '
                        || 'ALTER %2$I ADD GENERATED BY DEFAULT AS IDENTITY; '
                        || 'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), greatest(max(%2$I), 1)) '
                        || 'FROM %1$s;', c."table", c.name) END AS command
        FROM converge.judged_columns c
        WHERE EXISTS (SELECT FROM converge.value_code v
                WHERE v.relid = c.relid AND v.attnum = c.attnum
                    AND v.code ~* '\m(txid_current|pg_current_xact_id)\M')
            OR (lower(c.relname), lower(c.name)) IN (
                SELECT lower(btrim(substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), lower(m[1])
                FROM converge.seen_code s, regexp_matches(s.code,
                    '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*'
                        || '(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)) q
    UNION ALL SELECT 'large_object_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'column refers to large objects, which are not replicated' AS finding,
            NULL AS detail,
            'Convert it to bytea on every node, while the table is not replicated.' AS hint,
            CASE WHEN NOT c.has_dependents AND c.value_default IS NULL THEN concat(
                (SELECT string_agg(format('DROP TRIGGER %I ON %s; ', g.tgname, c."table"), '')
                    FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                    WHERE g.tgrelid = c.relid AND p.proname = 'lo_manage'
                        AND encode(g.tgargs, 'escape') = c.name || '\000'),
                format('ALTER TABLE %s ALTER %2$s TYPE bytea USING lo_get(%2$s);', c."table", c.quoted))
                END AS command
        FROM converge.judged_columns c
        WHERE c.base_type = 'oid'::regtype OR c.typname = 'lo') q
    ) r;
COMMENT ON VIEW converge.current_advice IS 'internal: all advice, for each table and column';
GRANT SELECT ON converge.current_advice TO PUBLIC;

-- The first place is shown in full, and up to ten others by name.  What must be changed before
-- replicate() is listed completely.
CREATE VIEW converge.grouped_advice AS
    WITH ranked AS (
        SELECT a.*, row_number() OVER (PARTITION BY a.code, a.finding ORDER BY a.place) AS n,
            a.severity = 0 OR a.code = 'no_key' AS is_complete
        FROM converge.current_advice a)
    SELECT code, min(severity) AS severity, count(*) AS places, bool_or(is_complete) AS is_complete,
        min(relid) FILTER (WHERE n = 1)::regclass AS "table",
        min(column_name) FILTER (WHERE n = 1) AS column_name,
        concat(min(full_finding) FILTER (WHERE n = 1),
            '; also ' || string_agg(place, ', ' ORDER BY n)
                FILTER (WHERE n > 1 AND (n <= 11 OR is_complete)),
            ' and ' || NULLIF(count(*) FILTER (WHERE n > 11 AND NOT is_complete), 0) || ' more')
            AS finding,
        (array_agg(hint ORDER BY command IS NULL, n))[1] AS hint,
        array_agg(command ORDER BY n) FILTER (WHERE command IS NOT NULL) AS commands
    FROM ranked
    GROUP BY code, ranked.finding;
COMMENT ON VIEW converge.grouped_advice IS 'internal: each piece of advice once, for all tables';
GRANT SELECT ON converge.grouped_advice TO PUBLIC;
-- Advice about a table, and a list of our functions.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.orphans("table" regclass, OUT foreign_key name, OUT key jsonb,
    OUT parent regclass, OUT parent_key jsonb, OUT finding text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'orphans';
COMMENT ON FUNCTION converge.orphans(regclass) IS
    'rows whose parent was deleted concurrently on another node, or is quarantined';

CREATE FUNCTION converge.only_at() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'only_at';
COMMENT ON FUNCTION converge.only_at() IS
    'BEFORE INSERT OR UPDATE trigger that allows writes only on the named node';

-- As in check(), the hint follows the command as a comment, so that a suggestion can be pasted.
CREATE FUNCTION converge.advise("table" regclass)
    RETURNS TABLE (column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM (
        SELECT severity, column_name, full_finding, hint, command
        FROM converge.current_advice WHERE relid = $1
        UNION ALL
        SELECT 3, NULL, format('%s: %s', k.object, k.finding), 'This command shows a replacement.',
            format('SELECT * FROM converge.table_risks(%L);', $1)
        FROM converge.table_risks($1) k
        WHERE NOT EXISTS (SELECT FROM converge.tables t
            WHERE t."table" = $1 AND t.state = 'outside')
    ) a LEFT JOIN pg_attribute c ON c.attrelid = $1 AND c.attname::text = a.column_name
    ORDER BY a.severity, c.attnum NULLS FIRST, a.full_finding
    $$;
COMMENT ON FUNCTION converge.advise(regclass) IS
    'list the risks of writing to a table on several nodes, by column, with suggestions';

CREATE FUNCTION converge.advice_details(code text)
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a.relid, a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM converge.current_advice a WHERE a.code = $1 ORDER BY a.place
    $$;
COMMENT ON FUNCTION converge.advice_details(text) IS
    'list all tables that a row of converge.advise() refers to, each with its command';

CREATE FUNCTION converge.advise()
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE PARALLEL UNSAFE SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a."table", a.column_name, a.finding, concat_ws(' -- ',
        CASE WHEN a.places <= 11 OR a.is_complete THEN array_to_string(a.commands, ' ')
            ELSE format('SELECT * FROM converge.advice_details(%L);', a.code) END, a.hint)
    FROM converge.grouped_advice a
    ORDER BY a.severity, a.places DESC, a.finding
    $$;
COMMENT ON FUNCTION converge.advise() IS
    'list the risks in all tables that are or could be replicated, most serious first';

CREATE VIEW converge.help AS
    WITH topics AS (
        SELECT 1 AS number, 'look' AS topic,
            '{check,report,diagnostics,nodes,stat_peers,stuck_entries,stat_convergence,'
            'stat_conflicts,stat_node,stat_traffic,stat_join,stat_resync,hints,tables,node_info,'
            'sync_verdict,sync_status,ready,wait_for_sync,staleness_probability,'
            'estimate_convergence,stat_reset,all_run}'::text[] AS names
        UNION ALL SELECT 2, 'set up',
            '{create_group,join_group,advise,obstacles,replicate,replicate_schema,unreplicate,'
            'make_local,set_table_options,'
            'move_state,join,grant_peer,revoke_peer,own_sequences,next_id,uuid7}'
        UNION ALL SELECT 3, 'nodes',
            '{leave_group,add_peer,remove_peer,peer_pause,peer_resume,forget_peer,resync}'
        UNION ALL SELECT 4, 'conflicts',
            '{set_strategy,strategies,reset,siblings,resolve,explain_conflict,check_merge,'
            'conflicts,losses,acknowledge}'
        UNION ALL SELECT 5, 'quarantine',
            '{quarantined_rows,restore,discard,discard_after,unite,unite_always,quarantine_stuck,'
            'quarantined_changes,retry_quarantined}'
        UNION ALL SELECT 6, 'differences',
            '{compare,repair,differences,stat_compare,row_on_nodes,digest,orphans}'
        UNION ALL SELECT 7, 'definitions',
            '{change_key,execute_ddl,run_ddl,settle_migration,pending_commands,set_owner}'
        UNION ALL SELECT 8, 'consistency',
            '{last_write,row_status,staleness,nodes_with,adaptive_level,stat_consistency,'
            'set_copies,owners,ring}'
        UNION ALL SELECT 9, 'one node at a time',
            '{lease,fence,end_lease,revoke_lease,leases,set_voters,voters,unique_everywhere,'
            'unique_here,only_at}'
        UNION ALL SELECT 10, 'feeds', '{publish,capture_subscriptions}'
        UNION ALL SELECT 11, 'rows', '{writer,changed_at,clock,describe,birth}'
    ),
    objects AS (
        SELECT p.proname AS name,
            format('%s(%s)', p.proname,
                regexp_replace(pg_get_function_identity_arguments(p.oid), '(, )?OUT .*', ''))
                AS call,
            obj_description(p.oid, 'pg_proc') AS what,
            EXISTS (SELECT FROM pg_type t WHERE t.typnamespace = p.pronamespace
                AND (t.oid = p.prorettype OR t.oid = ANY (p.proargtypes))) AS of_type
        FROM pg_proc p WHERE p.pronamespace = 'converge'::regnamespace
        UNION ALL
        SELECT c.relname, c.relname::text, obj_description(c.oid, 'pg_class'), false
        FROM pg_class c WHERE c.relnamespace = 'converge'::regnamespace AND c.relkind = 'v'
    )
    SELECT COALESCE(t.topic, 'more') AS topic, o.call AS name, o.what
    FROM objects o LEFT JOIN topics t ON o.name::text = ANY (t.names)
    WHERE (t.topic = 'rows' OR NOT o.of_type)
        AND o.name NOT IN ('help', 'findings', 'advice_details', 'table_risks',
            'end_quarantined', 'subscribed_tables', 'duplicate_nodes', 'owner_search_path')
        AND o.name::text !~ '^stat_get_'
        AND o.what !~* '^(peer protocol|for peers|internal|implementation|(event )?trigger|'
            'marks a value|support)|for the view'
    ORDER BY t.number, array_position(t.names, o.name::text), o.call;
COMMENT ON VIEW converge.help IS 'user-facing functions and views, by topic';
GRANT SELECT ON converge.help TO PUBLIC;
-- An HTML report on the group.

CREATE FUNCTION converge.report() RETURNS text
    LANGUAGE C VOLATILE PARALLEL UNSAFE SET search_path = pg_catalog, pg_temp
    AS 'MODULE_PATHNAME', 'report';
COMMENT ON FUNCTION converge.report() IS
    'HTML status page with charts of sync state, lag, latency, conflicts, log retention, '
    'differences, and key ownership';
-- Keys and their owners.

-- A replicated table like any other, but made here, as converge.commands is.
CREATE TABLE converge.placement (
    table_name text PRIMARY KEY,
    copies int4 NOT NULL,
    _converge converge.row_state
);
COMMENT ON TABLE converge.placement IS
    'number of nodes that own each key of a store; see converge.set_copies()';
CREATE TRIGGER invalidate AFTER INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.invalidate();
ALTER TABLE converge.placement ENABLE ALWAYS TRIGGER invalidate;
ALTER TABLE converge.placement ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.placement
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.placement'::pg_catalog.regclass, 'converge.placement_pkey'::pg_catalog.regclass,
    	0, 1, '{1}');
GRANT SELECT ON converge.placement TO PUBLIC;

CREATE FUNCTION converge.set_copies(store regclass, copies int4) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_copies';
COMMENT ON FUNCTION converge.set_copies(regclass, int4) IS
    'set the number of nodes that own each key of a store, on all nodes; the default is all nodes';

CREATE FUNCTION converge.owners(key text, copies int4 DEFAULT 3) RETURNS SETOF text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE ROWS 3 AS 'MODULE_PATHNAME', 'owners';
COMMENT ON FUNCTION converge.owners(text, int4) IS
    'nodes that own a key, in order of preference';

CREATE FUNCTION converge.stat_get_ring(OUT node text, OUT datacenter text, OUT rack text,
    OUT share float8, OUT points int4)
    RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL UNSAFE ROWS 5 AS 'MODULE_PATHNAME', 'stat_get_ring';
COMMENT ON FUNCTION converge.stat_get_ring() IS 'see the view converge.ring';
CREATE VIEW converge.ring AS SELECT * FROM converge.stat_get_ring();
COMMENT ON VIEW converge.ring IS
    'nodes of the hash ring, and the fraction of keys that each owns first';

CREATE FUNCTION converge.store_put(store regclass, key text, value jsonb,
    context converge.mvreg DEFAULT NULL,
    level text DEFAULT NULL) RETURNS converge.mvreg
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'store_put';
COMMENT ON FUNCTION converge.store_put(regclass, text, jsonb, converge.mvreg, text) IS
    'write a value that replaces those in the context; commit waits for the consistency level '
    'among the owners of the key';

CREATE FUNCTION converge.store_get(store regclass, key text, level text DEFAULT NULL)
    RETURNS converge.mvreg
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'store_get';
COMMENT ON FUNCTION converge.store_get(regclass, text, text) IS
    'read all concurrent values of a key, and the context for the next store_put()';
-- NOTIFY on one node, heard on all.

CREATE TABLE converge.notices (
    node_name text,
    channel text,
    payloads text[] NOT NULL,
    sent_at timestamptz NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (node_name, channel)
);
COMMENT ON TABLE converge.notices IS
    'latest notification of each node on the channels in converge.notify_channels';

CREATE FUNCTION converge.notice_arrived() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'notice_arrived';
COMMENT ON FUNCTION converge.notice_arrived() IS
    'trigger: delivers a notification that was sent on another node';
CREATE TRIGGER converge_notice AFTER INSERT OR UPDATE ON converge.notices
    FOR EACH ROW EXECUTE FUNCTION converge.notice_arrived();
ALTER TABLE converge.notices ENABLE REPLICA TRIGGER converge_notice;
ALTER TABLE converge.notices ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.notices
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.notices
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.notices
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.notices'::pg_catalog.regclass, 'converge.notices_pkey'::pg_catalog.regclass,
    	0, 1, '{1,2}');
-- Is everything in sync, and what needs fixing?
--
-- Each finding is one query in a file of findings/; a new file there is picked up by itself.
-- The query follows a line "-- code: NAME", ends with a semicolon, and returns:
--
--   level     'fail', 'warn', or 'ok' for what is probably intended
--   subject   what it is about: "peer paris", "table orders"
--   finding   like the primary message of an error
--   hint      like the hint of an error, or NULL
--   command   SQL that runs on this node as printed, or NULL
--
-- Anybody may read findings, so they must not show the contents of rows to everybody.  Codes are
-- stable, and are explained in docs/findings.md.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.some_of(names text[]) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT concat(array_to_string(names[1:5], ', '),
        CASE WHEN cardinality(names) > 5 THEN format(' and %s more', cardinality(names) - 5) END)
    $$;
COMMENT ON FUNCTION converge.some_of(text[]) IS
    'internal: the first five names of a list, and the number of the others';

CREATE FUNCTION converge.counted(n int8, singular text, plural text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT n::text || ' ' || CASE n WHEN 1 THEN singular ELSE plural END $$;
COMMENT ON FUNCTION converge.counted(int8, text, text) IS 'internal: "1 row is" or "2 rows are"';

CREATE FUNCTION converge.qualified(relation regclass) RETURNS text
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT relation::text $$;
COMMENT ON FUNCTION converge.qualified(regclass) IS
    'internal: the name of a relation with its schema, for commands that run under any search_path';

CREATE FUNCTION converge.tables_with_orphans(OUT "table" regclass, OUT foreign_key name,
    OUT parent regclass)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'tables_with_orphans';
COMMENT ON FUNCTION converge.tables_with_orphans() IS
    'internal: small replicated tables that have rows without a parent';

CREATE FUNCTION converge.is_application_table("table" regclass) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'is_application_table';
COMMENT ON FUNCTION converge.is_application_table(regclass) IS
    'internal: false for the table of a migration tool, and while a table is locked';

-- Tables that are not replicated, although nobody has excluded them.
CREATE VIEW converge.local_tables AS
    WITH candidates AS MATERIALIZED (
        SELECT j.relid, j.relnamespace, format('%s.%I', j.relnamespace::regnamespace, j.relname)
            AS name
        FROM converge.judged_tables j
        WHERE NOT j.replicated
            AND NOT EXISTS (SELECT FROM converge.replicated_schemas s, unnest(s.exclude) x
                WHERE s.schema = j.relnamespace AND j.relname::text IN (x, lower(x)))
            AND EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten)
            AND EXISTS (SELECT FROM converge.nodes n
                WHERE n.is_local AND n.state = 'active' AND NOT n.witness))
    SELECT c.*, NOT EXISTS (SELECT FROM converge.obstacles(ARRAY[c.relid::regclass]) o
        WHERE o.refused) AS can_be_replicated,
        EXISTS (SELECT FROM converge.common_objects o
            WHERE o.classid = 'pg_class'::regclass AND o.objid = c.relid) AS is_common,
        c.name IN (SELECT converge.tables_filled_twice()) AS is_filled_twice
    FROM candidates c
    WHERE converge.is_application_table(c.relid);
COMMENT ON VIEW converge.local_tables IS 'internal: tables that stay local, perhaps by mistake';

-- A view, so that users who may not read our tables can see the findings.  The hint follows the
-- command as a comment, on one line, so that all of what_to_do can be pasted into psql.
CREATE VIEW converge.current_findings AS
    SELECT f.code, f.level, f.subject, f.finding,
        concat_ws(' -- ', f.command, translate(f.hint, E'\r\n', '  ')) AS what_to_do, f.command
    FROM (
    SELECT 'ddl_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'command' AS subject,
            format('could not run replicated command "%s": %s',
                left(regexp_replace(c.command, '\s+', ' ', 'g'), 100), r.error) AS finding,
            'Correct the problem first. If you make the change manually instead, dismiss this with '
                || format('DELETE FROM converge.command_results WHERE id = %L;', r.id) AS hint,
            format('SELECT converge.run_ddl(%L);', r.id) AS command
        FROM converge.command_results r JOIN converge.commands c ON c.id = r.id
        WHERE r.error NOT LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'migration_conflict'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'command' AS subject,
            e.error AS finding,
            'Run this on each node that reports the conflict. A DROP then wins, and otherwise the later '
                || 'command; values that are dropped are kept in converge.conflicts.' AS hint,
            format('SELECT converge.settle_migration(%L);', split_part(e.error, '"', 2)) AS command
        FROM (SELECT error FROM converge.command_results
            UNION SELECT error FROM converge.stuck_entries
            UNION SELECT last_error FROM converge.stat_resync WHERE ended_at IS NULL) e
        WHERE e.error LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'ddl_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN p.error IS NULL THEN 'ok' ELSE 'warn' END AS level,
            'command' AS subject,
            format('replicated command "%s" has not finished yet%s',
                left(regexp_replace(c.command, '\s+', ' ', 'g'), 100), ': ' || p.error) AS finding,
            'It runs in the background, and waits for older transactions; see pg_stat_activity. '
                || 'Later commands about its table wait for it.' AS hint,
            NULL AS command
        FROM converge.pending_commands p JOIN converge.commands c ON c.id = p.id) q
    UNION ALL SELECT 'migration_rows_twice'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('node "%s" has run the same migration, and its rows may double those of this node%s',
                split_part(l.origin, '~', 1),
                CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
                    THEN ': ' || converge.some_of(array_agg(coalesce(l.key, l.remote_row)::text)) END)
                AS finding,
            'See converge.conflicts (conflict_type "inserted_twice"). Delete the surplus rows on one node, '
                || format('then dismiss this with DELETE FROM converge.conflict_log WHERE relid = %s '
                    || 'AND conflict_type = %L;', l.relid, 'inserted_twice') AS hint,
            NULL AS command
        FROM converge.conflict_log l JOIN pg_class c ON c.oid = l.relid
        WHERE l.conflict_type = 'inserted_twice'
        GROUP BY l.relid, l.origin) q
    UNION ALL SELECT 'database_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN d.kind IN ('comment', 'connection limit') OR d.name IN (SELECT s.name
                    FROM pg_settings s WHERE s.category ~ '^(Resource|Query Tuning|Reporting|Statistics)')
                THEN 'ok' ELSE 'warn' END AS level,
            d.subject,
            format('%s is %s on this node, but %s on %s %s', d.subject,
                COALESCE('"' || d.here || '"', 'the default'),
                COALESCE('"' || d.there || '"', 'the default'),
                CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
                converge.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name))) AS finding,
            CASE WHEN d.kind = 'locale' THEN 'Text can be sorted and converted differently. '
                    || 'Replace one node with a database that has the locale of the others.'
                WHEN d.there IS NULL THEN 'Call converge.check() on the peer, or undo it on this node.'
                WHEN d.missing_role IS NOT NULL
                    THEN format('Create role %I, and run %s', d.missing_role, d.command)
                WHEN d.is_secret THEN format('With the value that the peer has, run %s', d.command)
                ELSE 'This adopts the value of the peer.' END AS hint,
            CASE WHEN d.missing_role IS NULL AND NOT d.is_secret THEN d.command END AS command
        FROM converge.current_facts f, converge.property_differences(f.about -> 'properties') d
        WHERE d.is_compared
        GROUP BY d.kind, d.name, d.subject, d.here, d.there, d.command, d.is_secret, d.missing_role) q
    UNION ALL SELECT 'extension_rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN d.is_secret THEN 'ok' ELSE 'warn' END AS level,
            format('table %s', d.name) AS subject,
            format('rows of an extension differ on peer "%s": it has %s, and this node has %s',
                d.node_name, d.there, d.here) AS finding,
            'They are not replicated. Make the same change on every node.' AS hint,
            NULL AS command
        FROM converge.undumped_differences() d
        WHERE d.kind = 'table') q
    UNION ALL SELECT 'user_mapping_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('user mapping %s', d.name) AS subject,
            format('user mapping %s on this node, but %s on peer "%s"',
                COALESCE('has the options (' || d.here || ')', 'does not exist'),
                COALESCE('has the options (' || d.there || ')', 'does not exist'), d.node_name) AS finding,
            'Options may be secret, and are not copied. Add what is missing with CREATE or ALTER USER '
                || 'MAPPING.' AS hint,
            NULL AS command
        FROM converge.undumped_differences() d
        WHERE d.kind = 'user mapping') q
    UNION ALL SELECT 'function_not_in_path'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT DISTINCT 'warn' AS level,
            format('table %s', u.relid::regclass) AS subject,
            format('function %s calls %I(), which is not in the search path of replicated changes',
                f.oid::regprocedure, called.proname) AS finding,
            'Or schema-qualify the call, which is safer if other roles can create objects there.' AS hint,
            format('ALTER FUNCTION %s SET search_path = %s, pg_temp;',
                (pg_identify_object(f.tableoid, f.oid, 0)).identity,
                called.pronamespace::regnamespace) AS command
        FROM (SELECT tableoid, oid, conrelid FROM pg_constraint WHERE contype = 'c'
                UNION ALL SELECT 'pg_class'::regclass, indexrelid, indrelid FROM pg_index
                UNION ALL SELECT tableoid, oid, tgrelid FROM pg_trigger WHERE tgenabled IN ('A', 'R')
                UNION ALL SELECT d.tableoid, d.oid, adrelid FROM pg_attrdef d
                    JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) AND attgenerated <> '')
                u (classid, objid, relid)
            JOIN converge.replicated r USING (relid)
            JOIN pg_depend d USING (classid, objid)
            JOIN pg_proc f ON d.refclassid = 'pg_proc'::regclass AND f.oid = d.refobjid
            CROSS JOIN regexp_matches(f.prosrc,
                '(?<![.\w"])(?:(\w+)|"([^"]+)")\s*\(', 'g') m
            JOIN pg_proc called ON called.proname = COALESCE(lower(m[1]), m[2])::name
        WHERE NOT EXISTS (SELECT FROM unnest(f.proconfig) s WHERE starts_with(s, 'search_path='))
            AND NOT EXISTS (SELECT FROM pg_proc p WHERE p.proname = called.proname
                AND strpos(', ' || converge.owner_search_path(u.relid),
                    format(', %s, ', p.pronamespace::regnamespace)) > 0)
            AND called.pronamespace <> 'converge'::regnamespace) q
    UNION ALL SELECT 'ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'sequences' AS subject,
            format('other nodes can generate the same ids for %s',
                converge.some_of(array_agg(DISTINCT c.name))) AS finding,
            'Give each node its own id share with converge.own_sequences().' AS hint,
            (SELECT f.command FROM converge.free_id_share f) AS command
        FROM converge.sequence_columns c
        WHERE c.is_undivided
        HAVING count(*) > 0) q
    UNION ALL SELECT 'peer_ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', o.node_name) AS subject,
            'peer has no id share, so its sequences can overlap with those of this node' AS finding,
            format('Run converge.check() on node "%s" for the command.', o.node_name) AS hint,
            NULL AS command
        FROM converge.id_shares o, converge.own_numbers s JOIN converge.node n USING (node_name)
        WHERE NOT o.is_local AND o.number IS NULL AND EXISTS (SELECT FROM converge.sequence_columns)) q
    UNION ALL SELECT 'id_shares_overlap'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', o.node_name) AS subject,
            format('sequences overlap with those of the peer: it has id share %s of %s, '
                || 'and this node has %s of %s', o.number, o.total, s.number, s.total) AS finding,
            CASE WHEN s.is_valid THEN format('Run converge.check() on node "%s" for the command.',
                    o.node_name)
                ELSE 'Give each node its own id share with converge.own_sequences().' END AS hint,
            (SELECT f.command FROM converge.free_id_share f) AS command
        FROM converge.id_shares s JOIN converge.id_shares o ON o.number = s.number OR o.total <> s.total
        WHERE s.is_local AND NOT o.is_local) q
    UNION ALL SELECT 'ids_collided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('%s because sequences of two nodes generated the same id',
                converge.counted(count(DISTINCT l.key), 'row was overwritten', 'rows were overwritten'))
                AS finding,
            'Give each node its own id share. Then bring back the lost rows with converge.restore(); see '
                || 'converge.losses.' AS hint,
            (SELECT f.command FROM converge.free_id_share f) AS command
        FROM converge.conflict_log l
        WHERE l.conflict_type = 'insert_exists' AND l.local_row IS DISTINCT FROM l.remote_row
            AND l.relid IN (SELECT c.relid FROM converge.sequence_columns c
                WHERE c.in_key AND (c.is_undivided OR (SELECT count(s.number) > 0
                    AND NOT bool_and(s.is_valid) FROM converge.id_shares s)))
        GROUP BY l.relid) q
    UNION ALL SELECT 'ids_reused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('%s because a restored, promoted or replaced node generated the same id again%s',
                converge.counted(count(DISTINCT l.key), 'row was overwritten', 'rows were overwritten'),
                CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
                    THEN ': ' || converge.some_of(array_agg(DISTINCT l.key::text)) END) AS finding,
            'Bring back the lost rows with converge.restore(); see converge.losses. Raise '
                || 'converge.id_margin.' AS hint,
            NULL AS command
        FROM converge.conflict_log l
        WHERE l.conflict_type = 'insert_exists'
            AND l.relid IN (SELECT c.relid FROM converge.sequence_columns c WHERE c.in_key)
            AND NOT EXISTS (SELECT FROM converge.lost_rows r
                WHERE r.relid = l.relid AND r.key = l.key AND r.acknowledged)
            AND EXISTS (SELECT FROM jsonb_object_keys(converge.vclock_to_jsonb(l.local_clock)) here,
                    jsonb_object_keys(converge.vclock_to_jsonb(l.remote_clock)) there
                WHERE here <> there AND (split_part(here, '~', 1) = split_part(there, '~', 1)
                    OR EXISTS (SELECT FROM converge.sequence_marks a JOIN converge.sequence_marks b
                            ON b.sequence = a.sequence AND b.share = a.share
                        WHERE a.replica_id = here AND b.replica_id = there AND a.kind = 'joined')
                    OR EXISTS (SELECT FROM converge.sequence_marks m, jsonb_each(l.key) k
                        WHERE m.replica_id IN (here, there) AND m.replica_id ~ '~' AND m.kind = 'drawn'
                            AND k.value BETWEEN SYMMETRIC to_jsonb(m.first) AND to_jsonb(m.last
                                + sign(m.last::numeric) * current_setting('converge.id_margin')::int4))))
        GROUP BY l.relid) q
    UNION ALL SELECT 'sequence_values_reused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('sequence %s', s.oid::regclass) AS subject,
            format('%s and %s generated the same values%s', a.replica_id, b.replica_id,
                CASE WHEN has_table_privilege(s.oid, 'SELECT')
                    THEN format(', from about %s to %s', min(o.low), max(o.high)) END) AS finding,
            'Look for duplicates in the rows that have these values, and raise converge.id_margin. '
                || 'This finding ends after a week.' AS hint,
            NULL AS command
        FROM converge.sequence_marks a
            JOIN converge.sequence_marks b ON b.sequence = a.sequence AND b.share = a.share
                AND b.kind = a.kind AND b.replica_id > a.replica_id
            CROSS JOIN LATERAL (SELECT GREATEST(LEAST(a.first, a.last), LEAST(b.first, b.last)) AS low,
                LEAST(GREATEST(a.first, a.last), GREATEST(b.first, b.last)) AS high) o
            JOIN (pg_class s JOIN pg_namespace n ON n.oid = s.relnamespace) ON s.relkind = 'S'
                AND a.sequence = format('"%s"."%s"', replace(n.nspname, '"', '""'),
                    replace(s.relname, '"', '""'))
        WHERE a.kind = 'drawn' AND o.low <= o.high
            AND LEAST(a.stamp, b.stamp)
                > 1e6 * extract(epoch FROM now() - interval '7 days' - timestamptz '2000-01-01 00:00+00')
            AND (SELECT count(*) FROM converge.stat_get_nodes() m WHERE m.node_name
                IN (split_part(a.replica_id, '~', 1), split_part(b.replica_id, '~', 1))) < 2
        GROUP BY s.oid, a.replica_id, b.replica_id) q
    UNION ALL SELECT 'sequence_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('sequence %s', b.sequence::regclass) AS subject,
            format('ids can overlap with those of peer "%s", where the %s', f.node_name,
                CASE WHEN t.value -> 0 = b.blocks -> 0 THEN 'start differs'
                    ELSE format('increment is %s', t.value -> 0) END) AS finding,
            'Run the same ALTER SEQUENCE on every node.' AS hint,
            NULL AS command
        FROM converge.current_facts f
            CROSS JOIN jsonb_each(f.about -> 'blocks') t
            JOIN converge.sequence_blocks b ON b.name = t.key AND b.blocks <> t.value) q
    UNION ALL SELECT 'ids_running_out'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN s.percent >= 95 THEN 'fail' ELSE 'warn' END AS level,
            format('sequence %s', s.sequence) AS subject,
            format('%s%% of its ids are used', s.percent) AS finding,
            'Widen it and its columns, which rewrites their tables. Without replicated DDL, do so on '
                || 'every node.' AS hint,
            s.command
        FROM converge.scarce_sequences() s) q
    UNION ALL SELECT 'key_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', t."table") AS subject,
            'table has a primary key, but is still replicated without a key' AS finding,
            'Run this on one node, when all nodes have the primary key and are in sync.' AS hint,
            format('SELECT converge.change_key(%L);', converge.qualified(t."table")) AS command
        FROM converge.tables t
        WHERE t.keyless AND EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = t."table" AND i.indisprimary AND i.indimmediate AND i.indisvalid
                AND NOT i.indisexclusion)) q
    UNION ALL SELECT 'key_changing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE n.state WHEN 'unreachable' THEN 'fail' ELSE 'warn' END AS level,
            format('table %s', h.relid::regclass) AS subject,
            format('table rejects writes while node "%s" is changing its key', n.node_name) AS finding,
            CASE n.state WHEN 'unreachable'
                THEN 'Start that node, or call converge.forget_peer() if it is permanently lost.'
                ELSE 'Wait for the migration on that node, or cancel it.' END AS hint,
            NULL AS command
        FROM (SELECT DISTINCT k.relid FROM converge.key_holds k WHERE k.relid <> 0) h
            JOIN converge.nodes n ON n.node_name = converge.key_holder(h.relid)) q
    UNION ALL SELECT 'key_change_missed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %I.%I', n.facts ->> 'schema', n.facts ->> 'table') AS subject,
            'the other nodes changed the key before the table was replicated on this node' AS finding,
            'Run the same migration on this node.' AS hint,
            NULL AS command
        FROM converge.command_results r JOIN converge.notes n ON n.id = r.id
        WHERE r.error IS NOT NULL AND n.kind = 'key_change') q
    UNION ALL SELECT 'log_nearly_full'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'change log' AS subject,
            format('change log uses %s of %s; above that, changes are removed before all nodes have them',
                pg_size_pretty(n.log_bytes), current_setting('converge.max_log_size')) AS finding,
            COALESCE(
                (SELECT format('Node "%s" lags most. Reconnect it, remove it with converge.forget_peer() '
                        || 'if it is permanently gone, or increase converge.max_log_size.', h.node_name)
                    FROM converge.hints h WHERE NOT h.forgotten ORDER BY h.kept_entries DESC LIMIT 1),
                'Increase converge.max_log_size.') AS hint,
            NULL AS command
        FROM converge.stat_node n
        WHERE n.log_bytes > 0.8 * pg_size_bytes(current_setting('converge.max_log_size'))) q
    UNION ALL SELECT 'log_expires'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', h.node_name) AS subject,
            format('changes retained for the node can be removed after %s',
                date_trunc('second', h.expires_at)) AS finding,
            'Reconnect it before then, remove it with converge.forget_peer() if it is permanently gone, '
                || 'or increase converge.max_hint_age.' AS hint,
            NULL AS command
        FROM converge.hints h
        WHERE NOT h.available AND h.kept_entries > 0
            AND h.expires_at < now() + current_setting('converge.max_hint_age', true)::interval / 2) q
    UNION ALL SELECT 'replica_ids_low'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'replica ids' AS subject,
            format('%s of 1024 replica ids are in use', count(*)) AS finding,
            'See "Replica ids" in docs/operations.md.' AS hint,
            NULL AS command
        FROM converge.origins
        HAVING count(*) > 768) q
    UNION ALL SELECT 'link_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            concat('could not receive changes', ': ' || p.last_error) AS finding,
            'Correct the problem; the connection is retried automatically. '
                || 'See docs/troubleshooting.md.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'failed') q
    UNION ALL SELECT 'apply_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            format('could not apply all changes: %s', p.last_error) AS finding,
            'Correct the problem; apply is retried automatically. '
                || 'See also blocked_by in converge.stat_peers.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'streaming' AND p.last_error IS NOT NULL) q
    UNION ALL SELECT 'link_paused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'replication from this peer is paused' AS finding,
            NULL AS hint,
            format('SELECT converge.peer_resume(%L);', p.name) AS command
        FROM converge.stat_peers p
        WHERE p.state = 'paused' AND current_setting('converge.exchange', true) = 'on') q
    UNION ALL SELECT 'link_one_way'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', f.node_name) AS subject,
            'peer does not connect to this node, and receives its changes only through other nodes'
                AS finding,
            format('On node "%s", call converge.add_peer() for "%s".', f.node_name, n.node_name) AS hint,
            NULL AS command
        FROM converge.current_facts f, converge.node n
        WHERE NOT (f.about -> 'peers') ? n.node_name) q
    UNION ALL SELECT 'clock_skew'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN abs(p.clock_ahead) * 1000 > s.setting::float8 THEN 'fail' ELSE 'warn' END AS level,
            format('peer %s', p.name) AS subject,
            format('clock is %s s %s the local clock', round(abs(p.clock_ahead)::numeric, 1),
                CASE WHEN p.clock_ahead > 0 THEN 'ahead of' ELSE 'behind' END) AS finding,
            'Run NTP on both servers. '
                || 'Beyond converge.max_clock_skew, changes from the node that is ahead are delayed.'
                    AS hint,
            NULL AS command
        FROM converge.stat_peers p, pg_settings s
        WHERE s.name = 'converge.max_clock_skew' AND abs(p.clock_ahead) > 1) q
    UNION ALL SELECT 'entry_stuck'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('entry %s of %s', s.seq, s.origin) AS subject,
            concat_ws(': ', format('could not apply transaction from peer "%s"', s.peer),
                NULLIF(concat_ws(' ', s.operation, s."table", s.key), ''), s.error) AS finding,
            concat(CASE WHEN s.command IS NOT NULL THEN 'Use this command only as a last resort. ' END,
                'Correct the problem (see converge.stuck_entries); apply is retried automatically.')
                    AS hint,
            s.command || ';' AS command
        FROM converge.stuck_entries s
        WHERE (s.sqlstate <> '40P01' OR s.attempts > 1)
            AND s.error NOT LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'resync_running'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', r.peer) AS subject,
            format('resync is %s rows: %s of %s received, %s merged',
                r.state, r.rows_received, r.rows_total, r.rows_merged) AS finding,
            'Wait for it to finish; see converge.stat_resync.' AS hint,
            NULL AS command
        FROM converge.stat_resync r
        WHERE r.active) q
    UNION ALL SELECT 'resync_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', r.peer) AS subject,
            format('could not continue resync: %s', r.last_error) AS finding,
            'Correct the problem; the resync is then retried. See also converge.stuck_entries.' AS hint,
            NULL AS command
        FROM converge.stat_resync r
        WHERE r.ended_at IS NULL AND NOT r.active AND r.last_error IS NOT NULL) q
    UNION ALL SELECT 'data_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', COALESCE(string_agg(l.dropped, ', '), l.relid::regclass::text)) AS subject,
            format('conflicts have probably lost data: %s', string_agg(concat(
                    converge.counted(l.rows, 'row', 'rows'), ' ', COALESCE(k.text, l.kind),
                    ' (' || converge.some_of(l.columns) || ')'), ', ' ORDER BY l.kind)) AS finding,
            CASE WHEN max(r.commands) IS NOT NULL THEN 'This brings back the replaced rows under free '
                    || 'keys. See converge.losses.'
                ELSE 'This lists the losses, and ends the warning. They stay in converge.losses, and '
                    || 'converge.restore() brings back a lost row.' END AS hint,
            COALESCE(max(r.commands), format('SELECT * FROM converge.acknowledge(%L, %s);',
                converge.qualified(l.relid), max(l.last))) AS command
        FROM (SELECT relid, kind, max(id) AS last, count(DISTINCT COALESCE(key, kept, lost)) AS rows,
                    array_agg(DISTINCT quote_ident(column_name)) FILTER (WHERE column_name IS NOT NULL)
                        AS columns, string_agg(DISTINCT dropped_table, ', ') AS dropped
                FROM converge.loss_log WHERE NOT acknowledged GROUP BY relid, kind) l
            LEFT JOIN (VALUES ('overwritten', 'with an overwritten value'),
                ('miscounted', 'with two changes that count as one'),
                ('number_reused', 'from which two nodes drew the same number'),
                ('replaced', 'replaced by another insert of the same key'),
                ('deleted', 'deleted while being written'),
                ('revived', 'brought back after a delete'),
                ('doubled', 'deleted on two nodes and inserted again, perhaps twice'),
                ('united', 'removed by converge.unite()'),
                ('column_dropped', 'with a value for a dropped column'),
                ('table_dropped', 'written while the table was dropped')) k (kind, text) USING (kind),
            converge.restore_commands(CASE l.kind WHEN 'replaced' THEN l.relid END) AS r (commands)
        WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY l.relid) q
    UNION ALL SELECT 'number_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', n.relid::regclass) AS subject,
            format(CASE n.strategy WHEN 'max' THEN 'column %I was raised on two nodes, and %s'
                    ELSE 'column %I was changed on two nodes, and one change is not counted' END,
                n.column_name, CASE WHEN u.commands IS NULL THEN 'can go back' ELSE 'has gone back' END)
                AS finding,
            CASE WHEN n.gives_numbers THEN 'Otherwise it gives out numbers that are already in use.'
                WHEN n.strategy = 'max' THEN 'If the changes should add up, choose "counter" instead.'
                WHEN u.commands IS NULL THEN 'Correct its values first; see converge.losses.'
                ELSE 'This assumes that both nodes added to it. Recount instead if you can.' END AS hint,
            NULLIF(concat_ws(' ', u.commands, CASE WHEN NOT n.has_strategy AND NOT c.is_grouped THEN
                format('SELECT converge.set_strategy(%L, %L, %L);', converge.qualified(n.relid),
                    n.column_name, n.strategy) END), '') AS command
        FROM converge.raised_numbers n
            JOIN converge.judged_columns c ON c.relid = n.relid AND c.name = n.column_name,
            converge.number_commands(n.relid, n.column_name) AS u (commands)
        WHERE n.is_open AND (NOT n.has_strategy OR u.commands IS NOT NULL)) q
    UNION ALL SELECT 'join_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', n.node_name) AS subject,
            'node has not finished joining, and rejects writes' AS finding,
            'See converge.stat_join. If converge.join_group() has failed or was canceled, call it again.'
                AS hint,
            NULL AS command
        FROM converge.nodes n
        WHERE n.is_local AND n.state = 'joining') q
    UNION ALL SELECT 'node_left'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', n.node_name) AS subject,
            'node has left its group, and rejects writes' AS finding,
            'To rejoin, use a new database and a new name.' AS hint,
            NULL AS command
        FROM converge.nodes n
        WHERE n.is_local AND n.state = 'left') q
    UNION ALL SELECT 'peer_removed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'peer is no longer a member of the group, but is still in converge.peers' AS finding,
            NULL AS hint,
            format('SELECT converge.remove_peer(%L);', p.name) AS command
        FROM converge.stat_get_peers() p JOIN converge.stat_get_members() m ON m.node_name = p.name
        WHERE m.forgotten) q
    UNION ALL SELECT 'node_duplicated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', d.node_name) AS subject,
            concat('two servers are running under this node name',
                ', and the one at ' || d.client_host || ' is refused') AS finding,
            'Stop the copy, or set converge.exchange to off there. After a failover, stop the old primary.'
                AS hint,
            NULL AS command
        FROM converge.duplicate_nodes() d) q
    UNION ALL SELECT 'rows_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', q.relid::regclass) AS subject,
            converge.counted(q.rows, 'row is quarantined', 'rows are quarantined') AS finding,
            CASE WHEN u.commands IS NOT NULL THEN 'This unites rows that look like one thing, and brings '
                    || 'back others with a free value. See converge.quarantined_rows. Afterwards, restart '
                    || 'applications that keep such rows in memory.'
                ELSE 'See converge.quarantined_rows. A row returns as soon as it violates no constraint. '
                    || 'converge.restore() brings it back with other values, converge.unite() merges it '
                    || 'into the row in its way, and converge.discard() removes it.' END AS hint,
            u.commands AS command
        FROM (SELECT relid, count(*) AS rows FROM converge.quarantine GROUP BY relid) q,
            converge.quarantine_commands(q.relid) AS u (commands)) q
    UNION ALL SELECT 'rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', d.relid::regclass) AS subject,
            format('%s from peer "%s"', converge.counted(count(*), 'row differs', 'rows differ'),
                d.peer) AS finding,
            'If rows remain, converge.compare() shows both versions, '
                || 'and the parameter "keep" chooses one.' AS hint,
            format('SELECT converge.repair(%L, %L);', converge.qualified(d.relid), d.peer) AS command
        FROM converge.found_differences d
        GROUP BY d.relid, d.peer) q
    UNION ALL SELECT 'rows_orphaned'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', o."table") AS subject,
            format('rows violate foreign key "%s": their parent is not in table %s',
                o.foreign_key, o.parent) AS finding,
            'This lists them. Bring back the parents, with converge.restore() if they are quarantined, or '
                || 'delete the rows if they are no longer needed.' AS hint,
            format('SELECT * FROM converge.orphans(%L);', converge.qualified(o."table")) AS command
        FROM converge.tables_with_orphans() o) q
    UNION ALL SELECT 'changes_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', q."table") AS subject,
            format('%s quarantined, the first from entry %s of %s: %s %s',
                converge.counted(n.changes, 'replicated change is', 'replicated changes are'),
                q.seq, q.origin, q.operation,
                CASE WHEN pg_has_role('pg_read_all_stats', 'USAGE') THEN concat_ws(': ', q.key, q.error)
                    ELSE '<insufficient privilege>' END) AS finding,
            'Correct the problem first; see converge.quarantined_changes. They are also retried '
                || 'automatically.' AS hint,
            'SELECT converge.retry_quarantined();' AS command
        FROM (SELECT min(id) AS id, count(*) AS changes FROM converge.quarantined_changes
                GROUP BY "table") n
            JOIN converge.quarantined_changes q USING (id)) q
    UNION ALL SELECT 'exchange_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting converge.exchange' AS subject,
            'replication is turned off for all databases of this server' AS finding,
            'Unless this server is a test copy, set it to on and reload.' AS hint,
            NULL AS command
        WHERE current_setting('converge.exchange', true) = 'off') q
    UNION ALL SELECT 'ready_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting converge.ready' AS subject,
            'load balancers are told to send clients to other nodes' AS finding,
            'Turn it on after the maintenance.' AS hint,
            format(CASE WHEN s.source = 'database' THEN 'ALTER DATABASE %I RESET converge.ready;'
                    ELSE 'ALTER DATABASE %I SET converge.ready = on;' END,
                current_database()) AS command
        FROM pg_settings s
        WHERE s.name = 'converge.ready' AND s.setting = 'off') q
    UNION ALL SELECT 'durability_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('setting %s', s.name) AS subject,
            format('%s is off, so an operating system crash can lose or corrupt data', s.name) AS finding,
            'Set it to on and reload.' AS hint,
            NULL AS command
        FROM pg_settings s
        WHERE s.name IN ('fsync', 'full_page_writes') AND s.setting = 'off') q
    UNION ALL SELECT 'replica_role_default'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting session_replication_role' AS subject,
            CASE WHEN r.rolname IS NULL THEN 'writes of all new sessions are not replicated'
                ELSE format('writes of role "%s" are not replicated', r.rolname) END AS finding,
            'Set it only in the sessions that need it.' AS hint,
            format('ALTER ROLE %s%s RESET session_replication_role;',
                COALESCE(quote_ident(r.rolname), 'ALL'),
                ' IN DATABASE ' || quote_ident(d.datname)) AS command
        FROM pg_db_role_setting s
            LEFT JOIN pg_roles r ON r.oid = s.setrole
            LEFT JOIN pg_database d ON d.oid = s.setdatabase
        WHERE (s.setdatabase = 0 OR d.datname = current_database())
            AND 'session_replication_role=replica' IN (SELECT lower(c) FROM unnest(s.setconfig) c)) q
    UNION ALL SELECT 'worker_slots_exhausted'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting max_worker_processes' AS subject,
            format('%s of %s background worker slots are in use, so a receiver cannot be restarted',
                w.used, current_setting('max_worker_processes')) AS finding,
            'Increase it and restart the server.' AS hint,
            NULL AS command
        FROM (SELECT count(*) AS used FROM pg_stat_activity a
            WHERE a.backend_type NOT IN ('client backend', 'autovacuum launcher', 'autovacuum worker',
                'walsender', 'walreceiver', 'checkpointer', 'background writer', 'startup', 'archiver',
                'walwriter', 'logger', 'walsummarizer', 'io worker', 'slotsync worker',
                'standalone backend', 'parallel worker')) w
        WHERE w.used >= current_setting('max_worker_processes')::int8) q
    UNION ALL SELECT 'setting_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('setting %s', s.name) AS subject,
            format('%s is "%s" on this node, but "%s" on %s %s', s.name, s.value, t.value ->> 0,
                CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
                converge.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name))) AS finding,
            CASE WHEN t.value -> 1 = 'true' THEN 'The peer uses the default. Set it there as well.'
                ELSE 'This adopts the value of the peer. All nodes should use the same value.' END AS hint,
            CASE WHEN t.value -> 1 = 'false' THEN format('ALTER DATABASE %I SET %s = %L;',
                current_database(), s.name, t.value ->> 0) END AS command
        FROM converge.current_facts f
            CROSS JOIN jsonb_each(f.about -> 'settings') t
            JOIN converge.group_settings() s ON s.name = t.key AND s.value <> t.value ->> 0
        WHERE s.is_compared
        GROUP BY s.name, s.value, t.value) q
    UNION ALL SELECT 'triggers_disabled'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', t."table") AS subject,
            'replication triggers are disabled, so local writes are not replicated' AS finding,
            'Then call converge.repair() to send the rows that were written in the meantime.' AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I, ENABLE TRIGGER %I, ENABLE TRIGGER %I;',
                converge.qualified(t."table"),
                '~~converge_stamp', '!converge_capture', '~~converge_truncate') AS command
        FROM converge.tables t
        WHERE NOT t.capturing) q
    UNION ALL SELECT 'subscription_not_captured'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            COALESCE('table ' || s."table"::text, 'subscription ' || s.subscription) AS subject,
            format('rows written by subscription "%s" are not replicated', s.subscription) AS finding,
            CASE WHEN s."table" IS NULL THEN 'Call converge.capture_subscriptions() for its tables, unless'
                ELSE 'Skip this if' END || ' every node has such a subscription.' AS hint,
            'SELECT converge.capture_subscriptions('
                || quote_literal(converge.qualified(s."table")) || ');' AS command
        FROM converge.subscribed_tables s
        WHERE NOT s.captured) q
    UNION ALL SELECT 'table_missing_on_peer'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', f.node_name) AS subject,
            format('peer does not replicate %s, but this node does',
                converge.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
            format('On node "%s", create what is missing and call converge.replicate(). ', f.node_name)
                || 'Until then, a write to such a table stops replication.' AS hint,
            NULL AS command
        FROM converge.current_facts f,
            LATERAL (SELECT r.name FROM converge.replicated_names r
                WHERE r.since < f.heard_at - interval '2 seconds'
                EXCEPT SELECT jsonb_array_elements_text(f.about -> 'tables')) t
        GROUP BY f.node_name) q
    UNION ALL SELECT 'table_missing_here'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', f.node_name) AS subject,
            format('peer replicates %s, but this node does not',
                converge.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
            'Create what is missing and call converge.replicate(); a table that has different rows must '
                || 'be emptied first. Until then, a write to such a table stops replication.' AS hint,
            string_agg(format('SELECT converge.replicate(%L%s);', l.name,
                    (SELECT string_agg(format(', %I => %L', o.key, o.value), '' ORDER BY o.key)
                        FROM jsonb_each_text(f.about -> 'options' -> t.name) o WHERE o.value IS NOT NULL)),
                ' ' ORDER BY t.name) FILTER (WHERE l.can_be_replicated AND NOT l.is_filled_twice
                    AND f.about ? 'options') AS command
        FROM converge.current_facts f,
            LATERAL (SELECT jsonb_array_elements_text(f.about -> 'tables') AS name
                EXCEPT SELECT r.name FROM converge.replicated_names r) t
            LEFT JOIN converge.local_tables l ON l.name = t.name
        GROUP BY f.node_name) q
    UNION ALL SELECT 'table_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN l.relnamespace IN (SELECT s.schema FROM converge.replicated_schemas s
                        UNION SELECT j.relnamespace FROM converge.judged_tables j WHERE j.is_meant)
                    OR bool_or(l.is_common) AND current_setting('converge.new_schemas', true) <> 'local'
                THEN 'warn' ELSE 'ok' END AS level,
            format('schema %s', l.relnamespace::regnamespace) AS subject,
            format('%s not replicated: %s', converge.counted(count(*), 'table is', 'tables are'),
                converge.some_of(array_agg(l.name ORDER BY l.name))) AS finding,
            concat(CASE WHEN NOT bool_and(l.can_be_replicated)
                    THEN 'Some cannot be replicated; see converge.advise(). ' END,
                CASE WHEN bool_or(l.is_filled_twice) THEN 'Some may have rows on several nodes, and rows '
                    || 'with equal keys would be merged: move them to one node first. ' END,
                'Replicate them on every node, or list them under "exclude" of '
                    || 'converge.replicate_schema() with future => true.') AS hint,
            string_agg(format('SELECT converge.replicate(%L);', l.name), ' ' ORDER BY l.name)
                FILTER (WHERE l.can_be_replicated AND NOT l.is_filled_twice) AS command
        FROM converge.local_tables l
        WHERE l.name NOT IN (
            SELECT jsonb_array_elements_text(f.about -> 'tables') FROM converge.current_facts f)
        GROUP BY l.relnamespace) q
    UNION ALL SELECT 'future_tables_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('schema %s', n.oid::regnamespace) AS subject,
            format('new tables are replicated on peer "%s", but not on this node', min(f.node_name))
                AS finding,
            'Add parameter "exclude" if some tables of the schema should stay local.' AS hint,
            CASE WHEN NOT EXISTS (SELECT FROM converge.local_tables l
                    WHERE l.relnamespace = n.oid AND (NOT l.can_be_replicated OR l.is_filled_twice))
                THEN format('SELECT converge.replicate_schema(%L, future => true);', n.nspname)
                END AS command
        FROM converge.current_facts f JOIN pg_namespace n ON f.about -> 'schemas' ? n.nspname
        WHERE n.oid NOT IN (SELECT s.schema FROM converge.replicated_schemas s)
            AND EXISTS (SELECT FROM converge.nodes o WHERE o.is_local AND o.state = 'active')
        GROUP BY n.oid, n.nspname) q
    UNION ALL SELECT 'definition_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', d.name) AS subject,
            format('definition differs on peer "%s": %s', f.node_name, d.kinds) AS finding,
            'Compare the output of \d in psql on both nodes, and apply the missing changes.' AS hint,
            NULL AS command
        FROM converge.current_facts f, converge.defined_otherwise(f.about -> 'definitions') d
        WHERE f.settled_since
            < f.heard_at - 60 * current_setting('converge.heartbeat_interval', true)::interval) q
    UNION ALL SELECT 'extension_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'extension pg_converge' AS subject,
            format('version %s is installed, but this database still has version %s',
                a.default_version, x.extversion) AS finding,
            NULL AS hint,
            'ALTER EXTENSION pg_converge UPDATE;' AS command
        FROM pg_available_extensions() a JOIN pg_extension x ON x.extname = a.name
        WHERE a.name = 'pg_converge' AND x.extversion <> a.default_version) q
    UNION ALL SELECT 'version_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', v.node_name) AS subject,
            format('node runs pg_converge %s, but this node runs %s', r.version, x.extversion) AS finding,
            'Upgrade all nodes to the same version, one at a time. '
                || 'New features stay off until then.' AS hint,
            NULL AS command
        FROM converge.member_versions v
            JOIN converge.members m ON m.node_name = v.node_name AND NOT m.forgotten
            JOIN pg_extension x ON x.extname = 'pg_converge',
            LATERAL (SELECT CASE WHEN v.release = 0 THEN '0.1' ELSE
                concat_ws('.', v.release / 1000000, v.release / 1000 % 1000, v.release % 1000) END
                AS version) r
        WHERE r.version <> substring(x.extversion, '^\d+\.\d+\.\d+')) q
    ) f;
COMMENT ON VIEW converge.current_findings IS 'internal: all findings, without asking the peers';
GRANT SELECT ON converge.current_findings TO PUBLIC;

-- By its estimates the server would JIT-compile the findings, which takes seconds.
CREATE FUNCTION converge.list_findings() RETURNS SETOF converge.current_findings
    LANGUAGE sql VOLATILE PARALLEL UNSAFE ROWS 10 SET jit TO off
    AS $$ SELECT * FROM converge.current_findings $$;
COMMENT ON FUNCTION converge.list_findings() IS 'internal: see the view converge.findings';

CREATE VIEW converge.findings AS
    SELECT f.level, f.subject, f.finding COLLATE "C" AS finding, f.what_to_do
    FROM converge.list_findings() f;
COMMENT ON VIEW converge.findings IS
    'findings of converge.check() without the summary row, and without contacting the peers';
GRANT SELECT ON converge.findings TO PUBLIC;

CREATE FUNCTION converge.diagnose(OUT code text, OUT level text, OUT subject text, OUT finding text,
    OUT what_to_do text, OUT command text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 SET jit TO off AS 'MODULE_PATHNAME', 'diagnose';
COMMENT ON FUNCTION converge.diagnose() IS 'internal: see the view converge.diagnostics';

CREATE VIEW converge.diagnostics AS SELECT * FROM converge.diagnose();
COMMENT ON VIEW converge.diagnostics IS
    'rows of converge.check(), each with a stable code and a command, for alerts and scripts';
COMMENT ON COLUMN converge.diagnostics.code IS 'stable identifier of the kind of finding';
COMMENT ON COLUMN converge.diagnostics.level IS 'ok, warn, or fail';
COMMENT ON COLUMN converge.diagnostics.command IS
    'SQL command from what_to_do, to be run on this node; null if there is none';
GRANT SELECT ON converge.diagnostics TO PUBLIC;

CREATE FUNCTION converge.check(OUT level text, OUT subject text, OUT finding text,
    OUT what_to_do text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE PARALLEL UNSAFE ROWS 10
    AS $$ SELECT d.level, d.subject, d.finding, d.what_to_do FROM converge.diagnose() d $$;
COMMENT ON FUNCTION converge.check() IS
    'report whether all nodes are in sync, followed by any problems and how to correct them';
-- Last part: what everybody may see.  Functions that change something have
-- been revoked from PUBLIC where they are made.
GRANT SELECT ON converge.stat_peers, converge.stat_node, converge.hints,
    converge.tables, converge.conflicts TO PUBLIC;
