-- A cast from the server's type {p}, by way of the plain type {via}.

CREATE FUNCTION converge_internal.{type}_from_{p}(pg_catalog.{p}) RETURNS converge.{type}
	LANGUAGE sql VOLATILE STRICT PARALLEL RESTRICTED
	AS 'SELECT $1::pg_catalog.{via}::converge.{type}';
COMMENT ON FUNCTION converge_internal.{type}_from_{p}(pg_catalog.{p}) IS
	'a new {type} with this value';

CREATE CAST (pg_catalog.{p} AS converge.{type})
	WITH FUNCTION converge_internal.{type}_from_{p}(pg_catalog.{p}) AS ASSIGNMENT;
COMMENT ON CAST (pg_catalog.{p} AS converge.{type}) IS
	'a new {type} with this value';
