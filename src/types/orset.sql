/*
 * Type converge.orset: an observed-remove set of text; adding wins over removing.
 */

@crdt type=orset what=values in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.orset IS
	'observed-remove set of text, adding wins, as in {apple london@770000000000001}';

@set type=orset
@set_with_removal type=orset
@observed_set type=orset

@concat type=orset plain=text[]
