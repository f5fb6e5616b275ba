/*
 * Type converge.bcounter: a counter that never goes below its bound, by rights.
 */

@crdt type=bcounter what=values in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.bcounter IS
	'counter that never goes below a bound, as in 7 >= 0 {london +10@770000000000001 -3@770000000000002}';

@counter_sorting type=bcounter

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

CREATE FUNCTION converge.take_rights(counter converge.bcounter, replica text) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_take_rights' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.take_rights(converge.bcounter, text) IS
	'give this node the rights of a replica id that no node uses; call on one node only';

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

@compared_with_plain comparison=comparison_both type=bcounter c=bcounter plain=bigint p=bigint how=", compared by value"

-- As a number

@counter_as_number type=bcounter
