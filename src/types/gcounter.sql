/*
 * Type converge.gcounter: a counter that only grows, with reset.
 */

@crdt type=gcounter what=values in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.gcounter IS
	'grow-only counter, as in 5 {london 5@770000000000001}';

@counter type=gcounter

-- Comparison with plain values

@compared_with_plain comparison=comparison_both type=gcounter c=counter plain=bigint p=bigint how=", compared by value"

-- As a number

@counter_as_number type=gcounter
