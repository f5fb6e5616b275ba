-- Registers of jsonb.  {value}: what is read, {conflicted}: what is_conflicted() says.

CREATE FUNCTION converge.{type}(jsonb) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}(jsonb) IS
	'a new register, with this value written by this node';

CREATE FUNCTION converge.set(register converge.{type}, value jsonb) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_set' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.{type}, jsonb) IS
	'write a value that replaces all values seen on this node';

CREATE FUNCTION converge.value(register converge.{type}) RETURNS jsonb
	AS 'MODULE_PATHNAME', '{type}_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.{type}) IS
	'{value} while none was written';

CREATE FUNCTION converge.values(register converge.{type}, OUT value jsonb, OUT replica text,
	OUT stamp bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', '{type}_values' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.values(converge.{type}) IS
	'all values with their writer and time (microseconds since 2000-01-01)';

CREATE FUNCTION converge.is_conflicted(register converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{type}_is_conflicted' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.is_conflicted(converge.{type}) IS
	'{conflicted}';

CREATE CAST (converge.{type} AS jsonb)
	WITH FUNCTION converge.value(converge.{type}) AS ASSIGNMENT;
COMMENT ON CAST (converge.{type} AS jsonb) IS
	'{value} while none was written';

CREATE CAST (jsonb AS converge.{type})
	WITH FUNCTION converge.{type}(jsonb) AS ASSIGNMENT;
COMMENT ON CAST (jsonb AS converge.{type}) IS
	'a new register, with this value written by this node';

@cast_from_text_of p=json
