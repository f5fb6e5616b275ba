-- The casts, aggregates and negation that make a counter or an extremum act like its plain type
-- {via}.  {c}: the prefix of its C functions.
--
-- There is no implicit cast to {via}, which would make "hits + 1" and "hits = 5" ambiguous.
-- {value}: the C function that returns the value.

@cast_to_operand
@cast_to p=int2
@cast_to p=int4
@cast_to p=float4
@cast_to p=float8
@cast_from_text_of p=int2

CREATE FUNCTION converge_internal.{type}_accum(internal, converge.{type}) RETURNS internal
	AS 'MODULE_PATHNAME', '{c}_accum' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.{type}_accum(internal, converge.{type}) IS
	'transition of sum() and avg()';

@summation name=sum
@summation name=avg

CREATE FUNCTION converge_internal.{type}_negated(converge.{type}) RETURNS {via}
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT OPERATOR(pg_catalog.-) $1::pg_catalog.{via}';
COMMENT ON FUNCTION converge_internal.{type}_negated(converge.{type}) IS
	'implementation of operator -';

CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge_internal.{type}_negated,
	RIGHTARG = converge.{type}
);
COMMENT ON OPERATOR pg_catalog.- (NONE, converge.{type}) IS
	'as for {via}';
