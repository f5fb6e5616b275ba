-- A total order for btree; {sort}: what the names of its C functions begin with, {order}: its
-- meaning, {default}: as in equality.sql.

CREATE FUNCTION converge.{type}_sort_lt(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{sort}_sort_lt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_sort_lt(converge.{type}, converge.{type}) IS
	'implementation of operator *<';

CREATE FUNCTION converge.{type}_sort_le(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{sort}_sort_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_sort_le(converge.{type}, converge.{type}) IS
	'implementation of operator *<=';

CREATE FUNCTION converge.{type}_sort_gt(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{sort}_sort_gt' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_sort_gt(converge.{type}, converge.{type}) IS
	'implementation of operator *>';

CREATE FUNCTION converge.{type}_sort_ge(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{sort}_sort_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_sort_ge(converge.{type}, converge.{type}) IS
	'implementation of operator *>=';

CREATE FUNCTION converge.{type}_sort_cmp(converge.{type}, converge.{type}) RETURNS integer
	AS 'MODULE_PATHNAME', '{sort}_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_sort_cmp(converge.{type}, converge.{type}) IS
	'less-equal-greater in the btree order';

CREATE OPERATOR converge.*< (
	FUNCTION = converge.{type}_sort_lt,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.*>),
	NEGATOR = OPERATOR(converge.*>=),
	RESTRICT = scalarltsel,
	JOIN = scalarltjoinsel
);
COMMENT ON OPERATOR converge.*< (converge.{type}, converge.{type}) IS
	'sorts before';

CREATE OPERATOR converge.*<= (
	FUNCTION = converge.{type}_sort_le,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.*>=),
	NEGATOR = OPERATOR(converge.*>),
	RESTRICT = scalarlesel,
	JOIN = scalarlejoinsel
);
COMMENT ON OPERATOR converge.*<= (converge.{type}, converge.{type}) IS
	'sorts before or equal';

CREATE OPERATOR converge.*> (
	FUNCTION = converge.{type}_sort_gt,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.*<),
	NEGATOR = OPERATOR(converge.*<=),
	RESTRICT = scalargtsel,
	JOIN = scalargtjoinsel
);
COMMENT ON OPERATOR converge.*> (converge.{type}, converge.{type}) IS
	'sorts after';

CREATE OPERATOR converge.*>= (
	FUNCTION = converge.{type}_sort_ge,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.*<=),
	NEGATOR = OPERATOR(converge.*<),
	RESTRICT = scalargesel,
	JOIN = scalargejoinsel
);
COMMENT ON OPERATOR converge.*>= (converge.{type}, converge.{type}) IS
	'sorts after or equal';

CREATE OPERATOR CLASS converge.{type}_ops {default}FOR TYPE converge.{type} USING btree AS
	OPERATOR 1 converge.*<,
	OPERATOR 2 converge.*<=,
	OPERATOR 3 converge.=,
	OPERATOR 4 converge.*>=,
	OPERATOR 5 converge.*>,
	FUNCTION 1 converge.{type}_sort_cmp(converge.{type}, converge.{type});
COMMENT ON OPERATOR CLASS converge.{type}_ops USING btree IS
	'{order}';
COMMENT ON OPERATOR FAMILY converge.{type}_ops USING btree IS
	'{order}';
