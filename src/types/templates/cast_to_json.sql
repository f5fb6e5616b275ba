-- The cast to json, which to_json() uses, too.

CREATE FUNCTION converge.{type}_to_json(converge.{type}) RETURNS json
	AS 'MODULE_PATHNAME', 'crdt_to_json' LANGUAGE C STABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_to_json(converge.{type}) IS
	'the value as JSON';

CREATE CAST (converge.{type} AS json)
	WITH FUNCTION converge.{type}_to_json(converge.{type});
COMMENT ON CAST (converge.{type} AS json) IS
	'the value as JSON';
