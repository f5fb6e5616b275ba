-- An operator of vector clocks, for sessions that do not have converge in their search_path.

CREATE OPERATOR pg_catalog.{op} (
	FUNCTION = converge.{function},
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(pg_catalog.{commutator}),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR pg_catalog.{op} (converge.vclock, converge.vclock) IS
	'as OPERATOR(converge.{op})';
