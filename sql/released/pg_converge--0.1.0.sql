\echo Use "CREATE EXTENSION pg_converge" to load this file. \quit

-- Objects live in schema converge, which the control file makes.
GRANT USAGE ON SCHEMA converge TO PUBLIC;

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

CREATE FUNCTION converge.vclock_eq(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_eq(converge.vclock, converge.vclock) IS
	'implementation of operator =';

CREATE FUNCTION converge.vclock_ne(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_ne(converge.vclock, converge.vclock) IS
	'implementation of operator <>';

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

CREATE OPERATOR converge.= (
	FUNCTION = converge.vclock_eq,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES,
	MERGES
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

-- Equality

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

-- Casts

CREATE CAST (converge.row_state AS converge.vclock)
	WITH FUNCTION converge.clock(converge.row_state);
COMMENT ON CAST (converge.row_state AS converge.vclock) IS
	'row clock';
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
COMMENT ON TYPE converge.gcounter IS
	'grow-only counter, as in 5 {london 5@770000000000001}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.gcounter_le(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gcounter_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_le(converge.gcounter, converge.gcounter) IS
	'implementation of operator <=';

CREATE FUNCTION converge.gcounter_ge(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gcounter_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_ge(converge.gcounter, converge.gcounter) IS
	'implementation of operator >=';

CREATE FUNCTION converge.gcounter_eq(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gcounter_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_eq(converge.gcounter, converge.gcounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.gcounter_ne(converge.gcounter, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gcounter_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_ne(converge.gcounter, converge.gcounter) IS
	'implementation of operator <>';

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

-- Updates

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

-- Reads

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

-- Comparison of the value with a plain one

CREATE FUNCTION converge.gcounter_eq_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_eq_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_eq_bigint(converge.gcounter, bigint) IS
	'implementation of operator =';

CREATE FUNCTION converge.bigint_eq_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_eq_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_eq_gcounter(bigint, converge.gcounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.gcounter_ne_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_ne_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_ne_bigint(converge.gcounter, bigint) IS
	'implementation of operator <>';

CREATE FUNCTION converge.bigint_ne_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ne_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ne_gcounter(bigint, converge.gcounter) IS
	'implementation of operator <>';

CREATE FUNCTION converge.gcounter_lt_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_lt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_lt_bigint(converge.gcounter, bigint) IS
	'implementation of operator <';

CREATE FUNCTION converge.bigint_lt_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_lt_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_lt_gcounter(bigint, converge.gcounter) IS
	'implementation of operator <';

CREATE FUNCTION converge.gcounter_le_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_le_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_le_bigint(converge.gcounter, bigint) IS
	'implementation of operator <=';

CREATE FUNCTION converge.bigint_le_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_le_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_le_gcounter(bigint, converge.gcounter) IS
	'implementation of operator <=';

CREATE FUNCTION converge.gcounter_gt_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_gt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_gt_bigint(converge.gcounter, bigint) IS
	'implementation of operator >';

CREATE FUNCTION converge.bigint_gt_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_gt_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_gt_gcounter(bigint, converge.gcounter) IS
	'implementation of operator >';

CREATE FUNCTION converge.gcounter_ge_bigint(converge.gcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_ge_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gcounter_ge_bigint(converge.gcounter, bigint) IS
	'implementation of operator >=';

CREATE FUNCTION converge.bigint_ge_gcounter(bigint, converge.gcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ge_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ge_gcounter(bigint, converge.gcounter) IS
	'implementation of operator >=';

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
COMMENT ON TYPE converge.pncounter IS
	'counter that goes up and down, as in 2 {london 5@770000000000001 -3@770000000000002}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.pncounter_le(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'pncounter_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_le(converge.pncounter, converge.pncounter) IS
	'implementation of operator <=';

CREATE FUNCTION converge.pncounter_ge(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'pncounter_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_ge(converge.pncounter, converge.pncounter) IS
	'implementation of operator >=';

CREATE FUNCTION converge.pncounter_eq(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'pncounter_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_eq(converge.pncounter, converge.pncounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.pncounter_ne(converge.pncounter, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'pncounter_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_ne(converge.pncounter, converge.pncounter) IS
	'implementation of operator <>';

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

-- Updates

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

CREATE FUNCTION converge.pncounter_minus(counter converge.pncounter, n bigint) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'counter_minus' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.pncounter_minus(converge.pncounter, bigint) IS
	'implementation of operator -';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.pncounter_plus,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR converge.+ (converge.pncounter, bigint) IS
	'count up';

CREATE OPERATOR converge.- (
	FUNCTION = converge.pncounter_minus,
	LEFTARG = converge.pncounter,
	RIGHTARG = bigint
);
COMMENT ON OPERATOR converge.- (converge.pncounter, bigint) IS
	'count down';

CREATE FUNCTION converge.reset(counter converge.pncounter) RETURNS converge.pncounter
	AS 'MODULE_PATHNAME', 'counter_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.pncounter) IS
	'the counter at zero; what other nodes add at the same time stays';

-- Reads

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

-- Comparison of the value with a plain one

CREATE FUNCTION converge.pncounter_eq_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_eq_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_eq_bigint(converge.pncounter, bigint) IS
	'implementation of operator =';

CREATE FUNCTION converge.bigint_eq_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_eq_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_eq_pncounter(bigint, converge.pncounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.pncounter_ne_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_ne_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_ne_bigint(converge.pncounter, bigint) IS
	'implementation of operator <>';

CREATE FUNCTION converge.bigint_ne_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ne_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ne_pncounter(bigint, converge.pncounter) IS
	'implementation of operator <>';

CREATE FUNCTION converge.pncounter_lt_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_lt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_lt_bigint(converge.pncounter, bigint) IS
	'implementation of operator <';

CREATE FUNCTION converge.bigint_lt_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_lt_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_lt_pncounter(bigint, converge.pncounter) IS
	'implementation of operator <';

CREATE FUNCTION converge.pncounter_le_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_le_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_le_bigint(converge.pncounter, bigint) IS
	'implementation of operator <=';

CREATE FUNCTION converge.bigint_le_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_le_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_le_pncounter(bigint, converge.pncounter) IS
	'implementation of operator <=';

CREATE FUNCTION converge.pncounter_gt_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_gt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_gt_bigint(converge.pncounter, bigint) IS
	'implementation of operator >';

CREATE FUNCTION converge.bigint_gt_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_gt_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_gt_pncounter(bigint, converge.pncounter) IS
	'implementation of operator >';

CREATE FUNCTION converge.pncounter_ge_bigint(converge.pncounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'counter_ge_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.pncounter_ge_bigint(converge.pncounter, bigint) IS
	'implementation of operator >=';

CREATE FUNCTION converge.bigint_ge_pncounter(bigint, converge.pncounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ge_counter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ge_pncounter(bigint, converge.pncounter) IS
	'implementation of operator >=';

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
COMMENT ON TYPE converge.bcounter IS
	'counter that never goes below a bound, as in 7 >= 0 {london +10@770000000000001 -3@770000000000002}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.bcounter_le(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_le(converge.bcounter, converge.bcounter) IS
	'implementation of operator <=';

CREATE FUNCTION converge.bcounter_ge(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_ge(converge.bcounter, converge.bcounter) IS
	'implementation of operator >=';

CREATE FUNCTION converge.bcounter_eq(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_eq(converge.bcounter, converge.bcounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.bcounter_ne(converge.bcounter, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_ne(converge.bcounter, converge.bcounter) IS
	'implementation of operator <>';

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

-- Comparison of the value with a plain one

CREATE FUNCTION converge.bcounter_eq_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_eq_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_eq_bigint(converge.bcounter, bigint) IS
	'implementation of operator =';

CREATE FUNCTION converge.bigint_eq_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_eq_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_eq_bcounter(bigint, converge.bcounter) IS
	'implementation of operator =';

CREATE FUNCTION converge.bcounter_ne_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_ne_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_ne_bigint(converge.bcounter, bigint) IS
	'implementation of operator <>';

CREATE FUNCTION converge.bigint_ne_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ne_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ne_bcounter(bigint, converge.bcounter) IS
	'implementation of operator <>';

CREATE FUNCTION converge.bcounter_lt_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_lt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_lt_bigint(converge.bcounter, bigint) IS
	'implementation of operator <';

CREATE FUNCTION converge.bigint_lt_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_lt_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_lt_bcounter(bigint, converge.bcounter) IS
	'implementation of operator <';

CREATE FUNCTION converge.bcounter_le_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_le_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_le_bigint(converge.bcounter, bigint) IS
	'implementation of operator <=';

CREATE FUNCTION converge.bigint_le_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_le_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_le_bcounter(bigint, converge.bcounter) IS
	'implementation of operator <=';

CREATE FUNCTION converge.bcounter_gt_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_gt_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_gt_bigint(converge.bcounter, bigint) IS
	'implementation of operator >';

CREATE FUNCTION converge.bigint_gt_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_gt_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_gt_bcounter(bigint, converge.bcounter) IS
	'implementation of operator >';

CREATE FUNCTION converge.bcounter_ge_bigint(converge.bcounter, bigint) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bcounter_ge_bigint' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bcounter_ge_bigint(converge.bcounter, bigint) IS
	'implementation of operator >=';

CREATE FUNCTION converge.bigint_ge_bcounter(bigint, converge.bcounter) RETURNS boolean
	AS 'MODULE_PATHNAME', 'bigint_ge_bcounter' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.bigint_ge_bcounter(bigint, converge.bcounter) IS
	'implementation of operator >=';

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
COMMENT ON TYPE converge.maxreg IS
	'largest number or time seen, as in 42.5 or 2024-02-29T12:00:00Z';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.maxreg_le(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'maxreg_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_le(converge.maxreg, converge.maxreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.maxreg_ge(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'maxreg_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ge(converge.maxreg, converge.maxreg) IS
	'implementation of operator >=';

CREATE FUNCTION converge.maxreg_eq(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'maxreg_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_eq(converge.maxreg, converge.maxreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.maxreg_ne(converge.maxreg, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'maxreg_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ne(converge.maxreg, converge.maxreg) IS
	'implementation of operator <>';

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

-- Updates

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

-- Reads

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

-- Comparison of the value with a plain one

CREATE FUNCTION converge.maxreg_eq_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_eq_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_eq_numeric(converge.maxreg, numeric) IS
	'implementation of operator =';

CREATE FUNCTION converge.numeric_eq_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_eq_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_eq_maxreg(numeric, converge.maxreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.maxreg_ne_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ne_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ne_numeric(converge.maxreg, numeric) IS
	'implementation of operator <>';

CREATE FUNCTION converge.numeric_ne_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_ne_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_ne_maxreg(numeric, converge.maxreg) IS
	'implementation of operator <>';

CREATE FUNCTION converge.maxreg_lt_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_lt_numeric(converge.maxreg, numeric) IS
	'implementation of operator <';

CREATE FUNCTION converge.numeric_lt_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_lt_maxreg(numeric, converge.maxreg) IS
	'implementation of operator <';

CREATE FUNCTION converge.maxreg_le_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_le_numeric(converge.maxreg, numeric) IS
	'implementation of operator <=';

CREATE FUNCTION converge.numeric_le_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_le_maxreg(numeric, converge.maxreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.maxreg_gt_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_gt_numeric(converge.maxreg, numeric) IS
	'implementation of operator >';

CREATE FUNCTION converge.numeric_gt_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_gt_maxreg(numeric, converge.maxreg) IS
	'implementation of operator >';

CREATE FUNCTION converge.maxreg_ge_numeric(converge.maxreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ge_numeric(converge.maxreg, numeric) IS
	'implementation of operator >=';

CREATE FUNCTION converge.numeric_ge_maxreg(numeric, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_ge_maxreg(numeric, converge.maxreg) IS
	'implementation of operator >=';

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

-- Comparison of the value with a plain one

CREATE FUNCTION converge.maxreg_eq_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_eq_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_eq_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator =';

CREATE FUNCTION converge.timestamptz_eq_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_eq_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_eq_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.maxreg_ne_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ne_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ne_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator <>';

CREATE FUNCTION converge.timestamptz_ne_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_ne_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_ne_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator <>';

CREATE FUNCTION converge.maxreg_lt_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_lt_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator <';

CREATE FUNCTION converge.timestamptz_lt_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_lt_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator <';

CREATE FUNCTION converge.maxreg_le_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_le_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator <=';

CREATE FUNCTION converge.timestamptz_le_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_le_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.maxreg_gt_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_gt_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator >';

CREATE FUNCTION converge.timestamptz_gt_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_gt_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator >';

CREATE FUNCTION converge.maxreg_ge_timestamptz(converge.maxreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.maxreg_ge_timestamptz(converge.maxreg, timestamp with time zone) IS
	'implementation of operator >=';

CREATE FUNCTION converge.timestamptz_ge_maxreg(timestamp with time zone, converge.maxreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_ge_maxreg(timestamp with time zone, converge.maxreg) IS
	'implementation of operator >=';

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
COMMENT ON TYPE converge.minreg IS
	'smallest number or time seen, as in 42.5 or 2024-02-29T12:00:00Z';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.minreg_le(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'minreg_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_le(converge.minreg, converge.minreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.minreg_ge(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'minreg_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ge(converge.minreg, converge.minreg) IS
	'implementation of operator >=';

CREATE FUNCTION converge.minreg_eq(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'minreg_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_eq(converge.minreg, converge.minreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.minreg_ne(converge.minreg, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'minreg_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ne(converge.minreg, converge.minreg) IS
	'implementation of operator <>';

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

-- Updates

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

-- Reads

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

-- Comparison of the value with a plain one

CREATE FUNCTION converge.minreg_eq_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_eq_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_eq_numeric(converge.minreg, numeric) IS
	'implementation of operator =';

CREATE FUNCTION converge.numeric_eq_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_eq_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_eq_minreg(numeric, converge.minreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.minreg_ne_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ne_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ne_numeric(converge.minreg, numeric) IS
	'implementation of operator <>';

CREATE FUNCTION converge.numeric_ne_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_ne_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_ne_minreg(numeric, converge.minreg) IS
	'implementation of operator <>';

CREATE FUNCTION converge.minreg_lt_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_lt_numeric(converge.minreg, numeric) IS
	'implementation of operator <';

CREATE FUNCTION converge.numeric_lt_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_lt_minreg(numeric, converge.minreg) IS
	'implementation of operator <';

CREATE FUNCTION converge.minreg_le_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_le_numeric(converge.minreg, numeric) IS
	'implementation of operator <=';

CREATE FUNCTION converge.numeric_le_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_le_minreg(numeric, converge.minreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.minreg_gt_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_gt_numeric(converge.minreg, numeric) IS
	'implementation of operator >';

CREATE FUNCTION converge.numeric_gt_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_gt_minreg(numeric, converge.minreg) IS
	'implementation of operator >';

CREATE FUNCTION converge.minreg_ge_numeric(converge.minreg, numeric) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ge_numeric(converge.minreg, numeric) IS
	'implementation of operator >=';

CREATE FUNCTION converge.numeric_ge_minreg(numeric, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'numeric_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.numeric_ge_minreg(numeric, converge.minreg) IS
	'implementation of operator >=';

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

-- Comparison of the value with a plain one

CREATE FUNCTION converge.minreg_eq_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_eq_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_eq_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator =';

CREATE FUNCTION converge.timestamptz_eq_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_eq_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_eq_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.minreg_ne_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ne_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ne_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator <>';

CREATE FUNCTION converge.timestamptz_ne_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_ne_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_ne_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator <>';

CREATE FUNCTION converge.minreg_lt_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_lt_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_lt_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator <';

CREATE FUNCTION converge.timestamptz_lt_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_lt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_lt_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator <';

CREATE FUNCTION converge.minreg_le_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_le_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_le_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator <=';

CREATE FUNCTION converge.timestamptz_le_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_le_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_le_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.minreg_gt_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_gt_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_gt_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator >';

CREATE FUNCTION converge.timestamptz_gt_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_gt_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_gt_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator >';

CREATE FUNCTION converge.minreg_ge_timestamptz(converge.minreg, timestamp with time zone) RETURNS boolean
	AS 'MODULE_PATHNAME', 'extremum_ge_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.minreg_ge_timestamptz(converge.minreg, timestamp with time zone) IS
	'implementation of operator >=';

CREATE FUNCTION converge.timestamptz_ge_minreg(timestamp with time zone, converge.minreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'timestamptz_ge_extremum' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.timestamptz_ge_minreg(timestamp with time zone, converge.minreg) IS
	'implementation of operator >=';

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
COMMENT ON TYPE converge.lwwreg IS
	'register of jsonb, the last write wins, as in london@770000000000001 {"a": 1}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.lwwreg_le(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'lwwreg_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_le(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.lwwreg_ge(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'lwwreg_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_ge(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator >=';

CREATE FUNCTION converge.lwwreg_eq(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'lwwreg_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_eq(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.lwwreg_ne(converge.lwwreg, converge.lwwreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'lwwreg_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.lwwreg_ne(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator <>';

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

-- Updates

CREATE FUNCTION converge.lwwreg(jsonb) RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.lwwreg(jsonb) IS
	'a new register, with this value written by this node';

CREATE FUNCTION converge.set(register converge.lwwreg, value jsonb) RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'lwwreg_set' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.lwwreg, jsonb) IS
	'the register with this value written: it replaces what was seen here';

-- Reads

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
COMMENT ON TYPE converge.mvreg IS
	'register of jsonb that keeps concurrent values, as in [london@770000000000001 {"a": 1}]';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.mvreg_le(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'mvreg_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_le(converge.mvreg, converge.mvreg) IS
	'implementation of operator <=';

CREATE FUNCTION converge.mvreg_ge(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'mvreg_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_ge(converge.mvreg, converge.mvreg) IS
	'implementation of operator >=';

CREATE FUNCTION converge.mvreg_eq(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'mvreg_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_eq(converge.mvreg, converge.mvreg) IS
	'implementation of operator =';

CREATE FUNCTION converge.mvreg_ne(converge.mvreg, converge.mvreg) RETURNS boolean
	AS 'MODULE_PATHNAME', 'mvreg_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.mvreg_ne(converge.mvreg, converge.mvreg) IS
	'implementation of operator <>';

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

-- Updates

CREATE FUNCTION converge.mvreg(jsonb) RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.mvreg(jsonb) IS
	'a new register, with this value written by this node';

CREATE FUNCTION converge.set(register converge.mvreg, value jsonb) RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'mvreg_set' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.mvreg, jsonb) IS
	'the register with this value written: it replaces what was seen here';

-- Reads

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
COMMENT ON TYPE converge.ewflag IS
	'flag, enable wins, as in true [london@770000000000001]';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.ewflag_le(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ewflag_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_le(converge.ewflag, converge.ewflag) IS
	'implementation of operator <=';

CREATE FUNCTION converge.ewflag_ge(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ewflag_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_ge(converge.ewflag, converge.ewflag) IS
	'implementation of operator >=';

CREATE FUNCTION converge.ewflag_eq(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ewflag_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_eq(converge.ewflag, converge.ewflag) IS
	'implementation of operator =';

CREATE FUNCTION converge.ewflag_ne(converge.ewflag, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ewflag_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_ne(converge.ewflag, converge.ewflag) IS
	'implementation of operator <>';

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

-- Updates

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

-- Reads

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

-- Comparison with a boolean

CREATE FUNCTION converge.ewflag_eq_boolean(converge.ewflag, boolean) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_eq_boolean' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_eq_boolean(converge.ewflag, boolean) IS
	'implementation of operator =';

CREATE FUNCTION converge.boolean_eq_ewflag(boolean, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'boolean_eq_flag' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.boolean_eq_ewflag(boolean, converge.ewflag) IS
	'implementation of operator =';

CREATE FUNCTION converge.ewflag_ne_boolean(converge.ewflag, boolean) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_ne_boolean' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ewflag_ne_boolean(converge.ewflag, boolean) IS
	'implementation of operator <>';

CREATE FUNCTION converge.boolean_ne_ewflag(boolean, converge.ewflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'boolean_ne_flag' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.boolean_ne_ewflag(boolean, converge.ewflag) IS
	'implementation of operator <>';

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
COMMENT ON TYPE converge.dwflag IS
	'flag, disable wins, as in true [london@770000000000001]';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.dwflag_le(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'dwflag_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_le(converge.dwflag, converge.dwflag) IS
	'implementation of operator <=';

CREATE FUNCTION converge.dwflag_ge(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'dwflag_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_ge(converge.dwflag, converge.dwflag) IS
	'implementation of operator >=';

CREATE FUNCTION converge.dwflag_eq(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'dwflag_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_eq(converge.dwflag, converge.dwflag) IS
	'implementation of operator =';

CREATE FUNCTION converge.dwflag_ne(converge.dwflag, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'dwflag_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_ne(converge.dwflag, converge.dwflag) IS
	'implementation of operator <>';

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

-- Updates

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

-- Reads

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

-- Comparison with a boolean

CREATE FUNCTION converge.dwflag_eq_boolean(converge.dwflag, boolean) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_eq_boolean' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_eq_boolean(converge.dwflag, boolean) IS
	'implementation of operator =';

CREATE FUNCTION converge.boolean_eq_dwflag(boolean, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'boolean_eq_flag' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.boolean_eq_dwflag(boolean, converge.dwflag) IS
	'implementation of operator =';

CREATE FUNCTION converge.dwflag_ne_boolean(converge.dwflag, boolean) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_ne_boolean' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.dwflag_ne_boolean(converge.dwflag, boolean) IS
	'implementation of operator <>';

CREATE FUNCTION converge.boolean_ne_dwflag(boolean, converge.dwflag) RETURNS boolean
	AS 'MODULE_PATHNAME', 'boolean_ne_flag' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.boolean_ne_dwflag(boolean, converge.dwflag) IS
	'implementation of operator <>';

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
COMMENT ON TYPE converge.gset IS
	'set of text that only grows, as in {apple, pear}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.gset_le(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gset_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_le(converge.gset, converge.gset) IS
	'implementation of operator <=';

CREATE FUNCTION converge.gset_ge(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gset_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_ge(converge.gset, converge.gset) IS
	'implementation of operator >=';

CREATE FUNCTION converge.gset_eq(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gset_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_eq(converge.gset, converge.gset) IS
	'implementation of operator =';

CREATE FUNCTION converge.gset_ne(converge.gset, converge.gset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'gset_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.gset_ne(converge.gset, converge.gset) IS
	'implementation of operator <>';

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

-- Updates

CREATE FUNCTION converge.gset(text[]) RETURNS converge.gset
	AS 'MODULE_PATHNAME', 'gset_from_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.gset(text[]) IS
	'a new set with these elements';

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

-- Reads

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

CREATE CAST (text[] AS converge.gset)
	WITH FUNCTION converge.gset(text[]) AS ASSIGNMENT;
COMMENT ON CAST (text[] AS converge.gset) IS
	'a new set with these elements';

-- Elements and containment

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

-- Index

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
COMMENT ON TYPE converge.twopset IS
	'two-phase set of text: what was removed never comes back, as in {apple} removed {pear}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.twopset_le(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'twopset_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_le(converge.twopset, converge.twopset) IS
	'implementation of operator <=';

CREATE FUNCTION converge.twopset_ge(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'twopset_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_ge(converge.twopset, converge.twopset) IS
	'implementation of operator >=';

CREATE FUNCTION converge.twopset_eq(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'twopset_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_eq(converge.twopset, converge.twopset) IS
	'implementation of operator =';

CREATE FUNCTION converge.twopset_ne(converge.twopset, converge.twopset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'twopset_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.twopset_ne(converge.twopset, converge.twopset) IS
	'implementation of operator <>';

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

-- Updates

CREATE FUNCTION converge.twopset(text[]) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'twopset_from_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset(text[]) IS
	'a new set with these elements';

CREATE FUNCTION converge.twopset_add(converge.twopset, text) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'set_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset_add(converge.twopset, text) IS
	'implementation of operator +';

CREATE FUNCTION converge.twopset_add(converge.twopset, text[]) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'set_add_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset_add(converge.twopset, text[]) IS
	'implementation of operator +';

CREATE FUNCTION converge.twopset_remove(converge.twopset, text) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'set_remove' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset_remove(converge.twopset, text) IS
	'implementation of operator -';

CREATE FUNCTION converge.twopset_remove(converge.twopset, text[]) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'set_remove_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset_remove(converge.twopset, text[]) IS
	'implementation of operator -';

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

-- Reads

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

CREATE CAST (text[] AS converge.twopset)
	WITH FUNCTION converge.twopset(text[]) AS ASSIGNMENT;
COMMENT ON CAST (text[] AS converge.twopset) IS
	'a new set with these elements';

-- Elements and containment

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

-- Index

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
COMMENT ON TYPE converge.orset IS
	'observed-remove set of text, adding wins, as in {apple london@770000000000001}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.orset_le(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'orset_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_le(converge.orset, converge.orset) IS
	'implementation of operator <=';

CREATE FUNCTION converge.orset_ge(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'orset_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_ge(converge.orset, converge.orset) IS
	'implementation of operator >=';

CREATE FUNCTION converge.orset_eq(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'orset_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_eq(converge.orset, converge.orset) IS
	'implementation of operator =';

CREATE FUNCTION converge.orset_ne(converge.orset, converge.orset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'orset_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.orset_ne(converge.orset, converge.orset) IS
	'implementation of operator <>';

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

-- Updates

CREATE FUNCTION converge.orset(text[]) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'orset_from_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset(text[]) IS
	'a new set with these elements, added by this node';

CREATE FUNCTION converge.orset_add(converge.orset, text) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'set_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset_add(converge.orset, text) IS
	'implementation of operator +';

CREATE FUNCTION converge.orset_add(converge.orset, text[]) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'set_add_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset_add(converge.orset, text[]) IS
	'implementation of operator +';

CREATE FUNCTION converge.orset_remove(converge.orset, text) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'set_remove' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset_remove(converge.orset, text) IS
	'implementation of operator -';

CREATE FUNCTION converge.orset_remove(converge.orset, text[]) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'set_remove_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.orset_remove(converge.orset, text[]) IS
	'implementation of operator -';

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

CREATE FUNCTION converge.reset(set converge.orset) RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'set_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.orset) IS
	'the set without anything that this node has seen; what other nodes add at the same time stays';

-- Reads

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

CREATE CAST (text[] AS converge.orset)
	WITH FUNCTION converge.orset(text[]) AS ASSIGNMENT;
COMMENT ON CAST (text[] AS converge.orset) IS
	'a new set with these elements, added by this node';

-- Elements and containment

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

-- Index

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
COMMENT ON TYPE converge.rwset IS
	'set of text, removing wins, as in {apple london@770000000000001} removed {pear paris@770000000000002 -}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.rwset_le(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'rwset_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_le(converge.rwset, converge.rwset) IS
	'implementation of operator <=';

CREATE FUNCTION converge.rwset_ge(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'rwset_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_ge(converge.rwset, converge.rwset) IS
	'implementation of operator >=';

CREATE FUNCTION converge.rwset_eq(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'rwset_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_eq(converge.rwset, converge.rwset) IS
	'implementation of operator =';

CREATE FUNCTION converge.rwset_ne(converge.rwset, converge.rwset) RETURNS boolean
	AS 'MODULE_PATHNAME', 'rwset_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.rwset_ne(converge.rwset, converge.rwset) IS
	'implementation of operator <>';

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

-- Updates

CREATE FUNCTION converge.rwset(text[]) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'rwset_from_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset(text[]) IS
	'a new set with these elements, added by this node';

CREATE FUNCTION converge.rwset_add(converge.rwset, text) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'set_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset_add(converge.rwset, text) IS
	'implementation of operator +';

CREATE FUNCTION converge.rwset_add(converge.rwset, text[]) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'set_add_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset_add(converge.rwset, text[]) IS
	'implementation of operator +';

CREATE FUNCTION converge.rwset_remove(converge.rwset, text) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'set_remove' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset_remove(converge.rwset, text) IS
	'implementation of operator -';

CREATE FUNCTION converge.rwset_remove(converge.rwset, text[]) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'set_remove_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.rwset_remove(converge.rwset, text[]) IS
	'implementation of operator -';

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

CREATE FUNCTION converge.reset(set converge.rwset) RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'set_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.rwset) IS
	'the set without anything that this node has seen; what other nodes add at the same time stays';

-- Reads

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

CREATE CAST (text[] AS converge.rwset)
	WITH FUNCTION converge.rwset(text[]) AS ASSIGNMENT;
COMMENT ON CAST (text[] AS converge.rwset) IS
	'a new set with these elements, added by this node';

-- Elements and containment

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

-- Index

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
COMMENT ON TYPE converge.ormap IS
	'observed-remove map, as in {"n": pncounter 3 {london 3@770000000000001} at [london@770000000000001]}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.ormap_le(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ormap_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_le(converge.ormap, converge.ormap) IS
	'implementation of operator <=';

CREATE FUNCTION converge.ormap_ge(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ormap_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_ge(converge.ormap, converge.ormap) IS
	'implementation of operator >=';

CREATE FUNCTION converge.ormap_eq(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ormap_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_eq(converge.ormap, converge.ormap) IS
	'implementation of operator =';

CREATE FUNCTION converge.ormap_ne(converge.ormap, converge.ormap) RETURNS boolean
	AS 'MODULE_PATHNAME', 'ormap_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_ne(converge.ormap, converge.ormap) IS
	'implementation of operator <>';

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
COMMENT ON TYPE converge.cart IS
	'shopping cart, as in {"apple": 3 {london 3@770000000000001} at [london@770000000000001]}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.cart_le(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'cart_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_le(converge.cart, converge.cart) IS
	'implementation of operator <=';

CREATE FUNCTION converge.cart_ge(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'cart_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_ge(converge.cart, converge.cart) IS
	'implementation of operator >=';

CREATE FUNCTION converge.cart_eq(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'cart_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_eq(converge.cart, converge.cart) IS
	'implementation of operator =';

CREATE FUNCTION converge.cart_ne(converge.cart, converge.cart) RETURNS boolean
	AS 'MODULE_PATHNAME', 'cart_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cart_ne(converge.cart, converge.cart) IS
	'implementation of operator <>';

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
COMMENT ON TYPE converge.document IS
	'collaborative text, as in document "Hello" {london@770000000000001 start "Hello"}';

-- Constructor, merge, difference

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

-- Order of the lattice, equality, hash

CREATE FUNCTION converge.document_le(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_le(converge.document, converge.document) IS
	'implementation of operator <=';

CREATE FUNCTION converge.document_ge(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_ge(converge.document, converge.document) IS
	'implementation of operator >=';

CREATE FUNCTION converge.document_eq(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_eq(converge.document, converge.document) IS
	'implementation of operator =';

CREATE FUNCTION converge.document_ne(converge.document, converge.document) RETURNS boolean
	AS 'MODULE_PATHNAME', 'document_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.document_ne(converge.document, converge.document) IS
	'implementation of operator <>';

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
-- Tables of the extension.  C code addresses columns by number: the order is
-- part of the interface (src/store/meta.c).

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

CREATE TABLE converge.quarantine (
    relid oid NOT NULL,
    keyhash int8 NOT NULL,
    key bytea NOT NULL,
    state converge.row_state NOT NULL,
    image bytea NOT NULL,
    reason text NOT NULL,
    detail text,
    since timestamptz NOT NULL DEFAULT now()
);
CREATE INDEX quarantine_key_idx ON converge.quarantine (relid, keyhash);
COMMENT ON TABLE converge.quarantine IS 'rows set aside because they violate a constraint here';

CREATE TABLE converge.replicated (
    relid oid PRIMARY KEY,
    key_index oid NOT NULL,
    on_delete int2 NOT NULL,
    granularity int2 NOT NULL,
    since timestamptz NOT NULL DEFAULT now(),
    key_columns int2[] NOT NULL
);
COMMENT ON TABLE converge.replicated IS 'replicated tables; see the view converge.tables';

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
    since timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE converge.members IS 'all nodes heard of, each with its latest replica id; forgotten ones hold nothing back';

CREATE TABLE converge.conflict_log (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at timestamptz NOT NULL DEFAULT clock_timestamp(),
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
COMMENT ON TABLE converge.conflict_log IS 'conflicts that apply resolved; see the view converge.conflicts';

-- The change log: a ring of segments below one parent, of two tables each.
-- own_N has what was committed here, in order and without an index
-- (src/store/ownlog.c); log_N the entries of other origins, and parts.  A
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
-- Replicated tables: administration.

CREATE FUNCTION converge.replicate("table" regclass, key name DEFAULT NULL,
    granularity text DEFAULT 'column', on_delete text DEFAULT 'lww') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate';
COMMENT ON FUNCTION converge.replicate(regclass, name, text, text) IS
    'replicate a table; key: name of the unique index that identifies rows, if not the primary key';

CREATE FUNCTION converge.replicate_schema(schema name) RETURNS SETOF regclass
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_schema';
COMMENT ON FUNCTION converge.replicate_schema(name) IS
    'replicate every permanent table of a schema that is not replicated yet';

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
    SELECT r.relid::regclass AS "table",
        CASE WHEN i.keyless THEN NULL ELSE r.key_index::regclass END AS key,
        i.keyless,
        CASE r.granularity WHEN 0 THEN 'column' ELSE 'row' END AS granularity,
        CASE r.on_delete WHEN 0 THEN 'lww' WHEN 1 THEN 'delete_wins' ELSE 'update_wins' END AS on_delete,
        (SELECT array_agg(g.columns ORDER BY g.columns)
            FROM (SELECT string_agg(quote_ident(c.attname), ', ' ORDER BY c.attname) AS columns
                FROM converge.replicated_columns c
                WHERE c.relid = r.relid GROUP BY c.unit) g) AS column_groups,
        (SELECT count(*) = 3 FROM pg_trigger t
            WHERE t.tgrelid = r.relid AND t.tgenabled IN ('O', 'A')
            AND t.tgname IN ('~~converge_stamp', '!converge_capture', '~~converge_truncate')) AS capturing,
        r.since,
        (SELECT count(*) FROM converge.quarantine q WHERE q.relid = r.relid) AS rows_set_aside
    FROM converge.replicated r
    LEFT JOIN LATERAL (SELECT x.indkey[0] = 0 AS keyless
        FROM pg_index x WHERE x.indexrelid = r.key_index) i ON true;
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
    SELECT s.relid::regclass AS "table", s.attname AS column_name,
        regexp_replace(s.strategy, '^row_', '') AS strategy, s.replica AS set_by,
        timestamptz '2000-01-01 00:00:00+00' + s.stamp * interval '1 microsecond' AS set_at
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

CREATE VIEW converge.stat_peers AS
    SELECT p.*, pg_catalog.pg_blocking_pids(p.pid) AS blocked_by
    FROM converge.stat_get_peers() p;
COMMENT ON VIEW converge.stat_peers IS
    'one row per entry of converge.peers: state of the link, how far behind, last error';
COMMENT ON COLUMN converge.stat_peers.state IS
    'off, connecting, streaming, paused or failed';
COMMENT ON COLUMN converge.stat_peers.apply_rate IS
    'rows applied per second, average of the last seconds';
COMMENT ON COLUMN converge.stat_peers.lag_entries IS
    'transactions of the peer that are not applied here yet, as last heard; seqs of aborted ones count';
COMMENT ON COLUMN converge.stat_peers.lag_seconds IS
    'up to how long ago everything the peer wrote is applied here';
COMMENT ON COLUMN converge.stat_peers.last_error IS
    'latest error of the link, also when it has gone since; for members of pg_read_all_stats';
COMMENT ON COLUMN converge.stat_peers.blocked_by IS
    'sessions that hold a lock the receiver waits for';

CREATE FUNCTION converge.stat_get_members(
    OUT node_name text, OUT replica_id text, OUT forgotten bool,
    OUT reported_at timestamptz, OUT last_pull timestamptz,
    OUT kept_entries int8, OUT oldest timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_members';
COMMENT ON FUNCTION converge.stat_get_members() IS
    'what the log keeps for whom; see the view converge.hints';

CREATE VIEW converge.hints AS
    SELECT * FROM converge.stat_get_members();
COMMENT ON VIEW converge.hints IS
    'one row per other node heard of: how many entries of this node it still has to take, and since when';
COMMENT ON COLUMN converge.hints.kept_entries IS
    'own transactions that the node has not acknowledged, as last heard';
COMMENT ON COLUMN converge.hints.oldest IS
    'own writes up to this time are known to have reached the node';

CREATE VIEW converge.stat_node AS
    SELECT n.replica_id, n.node_name,
           (SELECT pg_catalog.sum(pg_catalog.pg_total_relation_size(i.inhrelid))::int8
              FROM pg_catalog.pg_inherits i
             WHERE i.inhparent OPERATOR(pg_catalog.=) 'converge.log'::pg_catalog.regclass) AS log_bytes,
           n.log_segment,
           pg_catalog.pg_total_relation_size('converge.tombstones') AS tombstone_bytes,
           (SELECT pg_catalog.count(*) FROM converge.quarantine) AS quarantined,
           (SELECT pg_catalog.count(*) FROM converge.conflict_log) AS conflicts_logged,
           n.stable
    FROM converge.node n;
COMMENT ON VIEW converge.stat_node IS
    'sizes of what this node keeps: change log, tombstones, rows set aside, conflicts';
-- Last part: what everybody may see.  Functions that change something have
-- been revoked from PUBLIC where they are made.
GRANT SELECT ON converge.stat_peers, converge.stat_node, converge.hints,
    converge.tables, converge.conflicts TO PUBLIC;
