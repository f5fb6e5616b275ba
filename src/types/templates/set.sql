-- Sets of text.  {by}: who adds the elements of a new one.

CREATE FUNCTION converge.{type}_add(converge.{type}, text) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'set_add' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}_add(converge.{type}, text) IS
	'implementation of operator +';

CREATE FUNCTION converge.{type}_add(converge.{type}, text[]) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'set_add_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}_add(converge.{type}, text[]) IS
	'implementation of operator +';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.{type}_add,
	LEFTARG = converge.{type},
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.+ (converge.{type}, text) IS
	'add an element';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.{type}_add,
	LEFTARG = converge.{type},
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.+ (converge.{type}, text[]) IS
	'add elements';

CREATE FUNCTION converge.value(set converge.{type}) RETURNS text[]
	AS 'MODULE_PATHNAME', 'set_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.{type}) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.elements(set converge.{type}) RETURNS SETOF text
	AS 'MODULE_PATHNAME', 'set_elements' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.elements(converge.{type}) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.cardinality(set converge.{type}) RETURNS integer
	AS 'MODULE_PATHNAME', 'set_cardinality' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.cardinality(converge.{type}) IS
	'number of elements';

CREATE CAST (converge.{type} AS text[])
	WITH FUNCTION converge.value(converge.{type}) AS ASSIGNMENT;
COMMENT ON CAST (converge.{type} AS text[]) IS
	'the elements, in order of their bytes';

CREATE FUNCTION converge.{type}_has(converge.{type}, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_has' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_has(converge.{type}, text) IS
	'implementation of operator ?';

CREATE OPERATOR converge.? (
	FUNCTION = converge.{type}_has,
	LEFTARG = converge.{type},
	RIGHTARG = text,
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.? (converge.{type}, text) IS
	'does the set have this element?';

CREATE FUNCTION converge.{type}_contains(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contains' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_contains(converge.{type}, converge.{type}) IS
	'implementation of operator @>';

CREATE FUNCTION converge.{type}_contains(converge.{type}, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contains_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_contains(converge.{type}, text[]) IS
	'implementation of operator @>';

CREATE FUNCTION converge.{type}_contains(text[], converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_contains_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_contains(text[], converge.{type}) IS
	'implementation of operator @>';

CREATE FUNCTION converge.{type}_contained(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contained' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_contained(converge.{type}, converge.{type}) IS
	'implementation of operator <@';

CREATE FUNCTION converge.{type}_contained(converge.{type}, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_contained_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_contained(converge.{type}, text[]) IS
	'implementation of operator <@';

CREATE FUNCTION converge.{type}_contained(text[], converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_contained_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_contained(text[], converge.{type}) IS
	'implementation of operator <@';

CREATE FUNCTION converge.{type}_overlaps(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_overlaps' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_overlaps(converge.{type}, converge.{type}) IS
	'implementation of operator &&';

CREATE FUNCTION converge.{type}_overlaps(converge.{type}, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_overlaps_array' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_overlaps(converge.{type}, text[]) IS
	'implementation of operator &&';

CREATE FUNCTION converge.{type}_overlaps(text[], converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', 'array_overlaps_set' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_overlaps(text[], converge.{type}) IS
	'implementation of operator &&';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.{type}_contains,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.{type}, converge.{type}) IS
	'contains';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.{type}_contains,
	LEFTARG = converge.{type},
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (converge.{type}, text[]) IS
	'contains';

CREATE OPERATOR converge.@> (
	FUNCTION = converge.{type}_contains,
	LEFTARG = text[],
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.<@),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.@> (text[], converge.{type}) IS
	'contains';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.{type}_contained,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.{type}, converge.{type}) IS
	'is contained by';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.{type}_contained,
	LEFTARG = converge.{type},
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (converge.{type}, text[]) IS
	'is contained by';

CREATE OPERATOR converge.<@ (
	FUNCTION = converge.{type}_contained,
	LEFTARG = text[],
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.@>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<@ (text[], converge.{type}) IS
	'is contained by';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.{type}_overlaps,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.{type}, converge.{type}) IS
	'overlaps';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.{type}_overlaps,
	LEFTARG = converge.{type},
	RIGHTARG = text[],
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (converge.{type}, text[]) IS
	'overlaps';

CREATE OPERATOR converge.&& (
	FUNCTION = converge.{type}_overlaps,
	LEFTARG = text[],
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.&&),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.&& (text[], converge.{type}) IS
	'overlaps';

CREATE FUNCTION converge.{type}_gin_extract_value(converge.{type}, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_gin_extract_value(converge.{type}, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.{type}_gin_extract_query(converge.{type}, internal, int2, internal,
	internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'set_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_gin_extract_query(converge.{type}, internal, int2, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.{type}_gin_consistent(internal, int2, converge.{type}, int4, internal,
	internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'set_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_gin_consistent(internal, int2, converge.{type}, int4, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.{type}_gin_triconsistent(internal, int2, converge.{type}, int4, internal,
	internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'set_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_gin_triconsistent(internal, int2, converge.{type}, int4,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE OPERATOR CLASS converge.{type}_gin_ops DEFAULT FOR TYPE converge.{type} USING gin AS
	OPERATOR 1 converge.@> (converge.{type}, converge.{type}),
	OPERATOR 2 converge.@> (converge.{type}, text[]),
	OPERATOR 3 converge.&& (converge.{type}, converge.{type}),
	OPERATOR 4 converge.&& (converge.{type}, text[]),
	OPERATOR 5 converge.? (converge.{type}, text),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.{type}_gin_extract_value(converge.{type}, internal),
	FUNCTION 3 converge.{type}_gin_extract_query(converge.{type}, internal, int2, internal,
		internal, internal, internal),
	FUNCTION 4 converge.{type}_gin_consistent(internal, int2, converge.{type}, int4, internal,
		internal, internal, internal),
	FUNCTION 6 converge.{type}_gin_triconsistent(internal, int2, converge.{type}, int4, internal,
		internal, internal),
	STORAGE bytea;
COMMENT ON OPERATOR CLASS converge.{type}_gin_ops USING gin IS
	'elements of sets, for the operators ?, @> and &&';
COMMENT ON OPERATOR FAMILY converge.{type}_gin_ops USING gin IS
	'elements of sets, for the operators ?, @> and &&';

@everywhere name=add op=+ left=converge.{type} right=anycompatiblenonarray returns=converge.{type} in="VOLATILE PARALLEL RESTRICTED" as="SELECT $1 OPERATOR(converge.+) $2::pg_catalog.text"
@everywhere name=add op=+ left=converge.{type} right=anycompatiblearray returns=converge.{type} in="VOLATILE PARALLEL RESTRICTED" as="SELECT $1 OPERATOR(converge.+) $2::pg_catalog.text[]"
@everywhere name=has op=? left=converge.{type} right=anycompatiblenonarray returns=boolean in="IMMUTABLE PARALLEL SAFE" as="SELECT $1 OPERATOR(converge.?) $2::pg_catalog.text"
@with_sets name=contains op=@>
@with_sets name=contained op=<@
@with_sets name=overlaps op=&&

@cast_from via=text[] p=_varchar
