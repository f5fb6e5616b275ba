-- Containers that have keys.

CREATE FUNCTION converge.{type}_has(converge.{type}, text) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_has' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_has(converge.{type}, text) IS
	'implementation of operator ?';

CREATE FUNCTION converge.{type}_has_any(converge.{type}, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_has_any' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_has_any(converge.{type}, text[]) IS
	'implementation of operator ?|';

CREATE FUNCTION converge.{type}_has_all(converge.{type}, text[]) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_has_all' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_has_all(converge.{type}, text[]) IS
	'implementation of operator ?&';

CREATE FUNCTION converge.{type}_gin_extract_value(converge.{type}, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'map_gin_extract_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_gin_extract_value(converge.{type}, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.{type}_gin_extract_query(converge.{type}, internal, int2, internal,
	internal, internal, internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'map_gin_extract_query' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_gin_extract_query(converge.{type}, internal, int2, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.{type}_gin_consistent(internal, int2, converge.{type}, int4, internal,
	internal, internal, internal) RETURNS boolean
	AS 'MODULE_PATHNAME', 'map_gin_consistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_gin_consistent(internal, int2, converge.{type}, int4, internal,
	internal, internal, internal) IS
	'support of GIN indexes';

CREATE FUNCTION converge.{type}_gin_triconsistent(internal, int2, converge.{type}, int4, internal,
	internal, internal) RETURNS "char"
	AS 'MODULE_PATHNAME', 'map_gin_triconsistent' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_gin_triconsistent(internal, int2, converge.{type}, int4,
	internal, internal, internal) IS
	'support of GIN indexes';
