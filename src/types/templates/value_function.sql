-- The function behind the operator {op} for two values of a type; {symbol}: its name in C.

CREATE FUNCTION converge.{type}_value_{name}(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{symbol}' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_value_{name}(converge.{type}, converge.{type}) IS
	'implementation of operator {op}';
