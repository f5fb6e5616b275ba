-- What counters and extrema have as numbers of the plain type {via}.  {c}: of the C functions.
--
-- There is no implicit cast, which would make "hits + 1" and "hits = 5" ambiguous.  Nor are
-- functions like abs() and stddev() overloaded: beside ours, abs($1) would no longer be resolved.

@cast_to p=int2
@cast_to p=int4
@cast_to p=float4
@cast_to p=float8
@cast_from_text_of p=int2

CREATE FUNCTION converge.{type}_accum(internal, converge.{type}) RETURNS internal
	AS 'MODULE_PATHNAME', '{c}_accum' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_accum(internal, converge.{type}) IS
	'transition of sum() and avg()';

@summation name=sum
@summation name=avg

CREATE FUNCTION converge.{type}_negated(converge.{type}) RETURNS {via}
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT OPERATOR(pg_catalog.-) $1::pg_catalog.{via}';
COMMENT ON FUNCTION converge.{type}_negated(converge.{type}) IS
	'implementation of operator -';

CREATE OPERATOR pg_catalog.- (
	FUNCTION = converge.{type}_negated,
	RIGHTARG = converge.{type}
);
COMMENT ON OPERATOR pg_catalog.- (NONE, converge.{type}) IS
	'as for {via}';
