/*
 * Type converge.rwset: a set of text; removing wins over adding.
 */

@crdt type=rwset what=values in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.rwset IS
	'set of text, removing wins, as in {apple london@770000000000001} removed {pear paris@770000000000002 -}';

@set type=rwset
@set_with_removal type=rwset
@observed_set type=rwset

@concat type=rwset plain=text[]
