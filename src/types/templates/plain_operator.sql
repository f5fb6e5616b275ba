-- The operator {op} for the types {left} and {right}.  It casts its operands to the server's types
-- {first} and {second}, and applies the server's operator, whose result has the type {returns}.

CREATE FUNCTION converge_internal.{function}({left}, {right}) RETURNS {returns}
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.{first} OPERATOR(pg_catalog.{op}) $2::pg_catalog.{second}';
COMMENT ON FUNCTION converge_internal.{function}({left}, {right}) IS
	'implementation of operator {op}';

CREATE OPERATOR pg_catalog.{op} (
	FUNCTION = converge_internal.{function},
	LEFTARG = {left},
	RIGHTARG = {right}
);
COMMENT ON OPERATOR pg_catalog.{op} ({left}, {right}) IS
	'as for {first} and {second}';
