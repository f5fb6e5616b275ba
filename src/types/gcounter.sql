/*
 * Type converge.gcounter: a counter that only grows, with reset.
 */

@crdt type=gcounter what=values in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.gcounter IS
	'grow-only counter, as in 5 {london 5@770000000000001}';

@counter_sorting type=gcounter

@counter type=gcounter

-- Comparison with plain values

@compared_with_plain comparison=comparison_both type=gcounter c=counter plain=bigint p=bigint how=", compared by value"

-- As a number

@counter_as_number type=gcounter

-- A gcounter cannot count down, so its - only computes.

@arithmetic_operator op=- function=gcounter_minus_int8 left=converge.gcounter right=int8 returns=int8
