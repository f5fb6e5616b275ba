/*
 * Type converge.mvreg: a register of jsonb that keeps concurrent values.
 */

@crdt type=mvreg what=values in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.mvreg IS
	'register of jsonb that keeps concurrent values, as in [london@770000000000001 {"a": 1}]';

@register type=mvreg value="the latest of the values, NULL" conflicted="is there more than one value?"

-- Comparison with plain values

@equal_to_plain comparison=comparison type=mvreg c=crdt plain=jsonb p=jsonb how=", compared by value"

@concat type=mvreg plain=jsonb
