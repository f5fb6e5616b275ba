-- The aggregate {name}() of a number, with the server's state for the plain type {via}.

CREATE AGGREGATE pg_catalog.{name}(converge.{type}) (
	SFUNC = converge_internal.{type}_accum,
	STYPE = internal,
	SSPACE = 128,
	FINALFUNC = pg_catalog.{final}_{name},
	COMBINEFUNC = pg_catalog.{via}_avg_combine,
	SERIALFUNC = pg_catalog.{via}_avg_serialize,
	DESERIALFUNC = pg_catalog.{via}_avg_deserialize,
	PARALLEL = safe
);
COMMENT ON AGGREGATE pg_catalog.{name}(converge.{type}) IS
	'{name} of the values';
