-- The implicit cast to an operand type (operand_type.sql).  {value}: the C function that reads it.

CREATE FUNCTION converge_internal.{type}_to_operand(converge.{type}) RETURNS converge.{c}_operand
	AS 'MODULE_PATHNAME', '{value}' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.{type}_to_operand(converge.{type}) IS
	'the value as an operand';

CREATE CAST (converge.{type} AS converge.{c}_operand)
	WITH FUNCTION converge_internal.{type}_to_operand(converge.{type}) AS IMPLICIT;
COMMENT ON CAST (converge.{type} AS converge.{c}_operand) IS
	'the value as an operand';
