/*
 * Type converge.pncounter: a counter that goes up and down, with reset.
 */

@crdt type=pncounter what=values in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.pncounter IS
	'counter that goes up and down, as in 2 {london 5@770000000000001 -3@770000000000002}';

@counter_sorting type=pncounter

@counter type=pncounter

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

@compared_with_plain comparison=comparison_both type=pncounter c=counter plain=bigint p=bigint how=", compared by value"

-- As a number

@counter_as_number type=pncounter
