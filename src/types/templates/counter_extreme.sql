-- The aggregate {name}() of a counter, which keeps the {which} of two values.

CREATE FUNCTION converge_internal.{type}_{which}(bigint, converge.{type}) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_{which}' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.{type}_{which}(bigint, converge.{type}) IS
	'transition of {name}()';

CREATE AGGREGATE pg_catalog.{name}(converge.{type}) (
	SFUNC = converge_internal.{type}_{which},
	STYPE = bigint,
	COMBINEFUNC = pg_catalog.int8{which},
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.{name}(converge.{type}) IS
	'{name} of the values';
