-- The operator {op} of the server's type {returns}, for the types {left} and {right}.

CREATE FUNCTION converge.{function}({left}, {right}) RETURNS {returns}
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE
	AS 'SELECT $1::pg_catalog.{returns} OPERATOR(pg_catalog.{op}) $2::pg_catalog.{returns}';
COMMENT ON FUNCTION converge.{function}({left}, {right}) IS
	'implementation of operator {op}';

CREATE OPERATOR pg_catalog.{op} (
	FUNCTION = converge.{function},
	LEFTARG = {left},
	RIGHTARG = {right}
);
COMMENT ON OPERATOR pg_catalog.{op} ({left}, {right}) IS
	'as for {returns}';
