/*
 * Type converge.lwwreg: a register of jsonb; the last write wins.
 */

@crdt type=lwwreg what=values in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.lwwreg IS
	'register of jsonb, the last write wins, as in london@770000000000001 {"a": 1}';

@register type=lwwreg value="the value, NULL" conflicted="false: the last write wins"

-- Comparison with plain values

@equal_to_plain comparison=comparison type=lwwreg c=crdt plain=jsonb p=jsonb how=", compared by value"

@concat type=lwwreg plain=jsonb
