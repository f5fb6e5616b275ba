-- A cast to the server's type {p}, by way of the plain type {via}.

CREATE FUNCTION converge_internal.{type}_to_{p}(converge.{type}) RETURNS {p}
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.{via}::pg_catalog.{p}';
COMMENT ON FUNCTION converge_internal.{type}_to_{p}(converge.{type}) IS
	'the value as {p}';

CREATE CAST (converge.{type} AS {p})
	WITH FUNCTION converge_internal.{type}_to_{p}(converge.{type}) AS ASSIGNMENT;
COMMENT ON CAST (converge.{type} AS {p}) IS
	'the value as {p}';
