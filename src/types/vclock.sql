/*
 * Type converge.vclock: vector clocks.
 *
 * All functions are strict: NULL in, NULL out.
 */

@type type=vclock storage=extended in="IMMUTABLE STRICT PARALLEL SAFE"
@equality type=vclock default="DEFAULT " equal="equal" options="HASHES, MERGES" equality="equality of vector clocks"
@sorting type=vclock default="DEFAULT " sort=vclock order="total order of vector clocks, unrelated to causality"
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

-- Operators for any search_path

@same_value type=vclock c=vclock
@clock_operator op=< commutator=> function=vclock_lt
@clock_operator op=<= commutator=>= function=vclock_le
@clock_operator op=> commutator=< function=vclock_gt
@clock_operator op=>= commutator=<= function=vclock_ge
@clock_operator op=# commutator=# function=vclock_concurrent

CREATE OPERATOR pg_catalog.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock
);
COMMENT ON OPERATOR pg_catalog.|| (converge.vclock, converge.vclock) IS
	'as OPERATOR(converge.||)';
