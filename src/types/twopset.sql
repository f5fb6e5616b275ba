/*
 * Type converge.twopset: a two-phase set of text: what was removed never comes back.
 */

@crdt type=twopset what=values in="IMMUTABLE STRICT PARALLEL SAFE"
COMMENT ON TYPE converge.twopset IS
	'two-phase set of text, in which a removed element cannot be added again, as in {apple} '
	'removed {pear}';

@set type=twopset
@set_with_removal type=twopset

-- Updates

CREATE FUNCTION converge.twopset(text[]) RETURNS converge.twopset
	AS 'MODULE_PATHNAME', 'twopset_from_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.twopset(text[]) IS
	'a new set with these elements';

-- Reads

CREATE CAST (text[] AS converge.twopset)
	WITH FUNCTION converge.twopset(text[]) AS ASSIGNMENT;
COMMENT ON CAST (text[] AS converge.twopset) IS
	'a new set with these elements';
