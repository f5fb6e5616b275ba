-- Equality of the bytes of a type: {equal} and {equality} say of what, {options} are those of the
-- operator, and {default} is "DEFAULT " if that holds for its class.  If it does not, the operator
-- must not have HASHES: the server would memoize its joins by the default equality.

CREATE FUNCTION converge.{type}_eq(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{type}_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_eq(converge.{type}, converge.{type}) IS
	'implementation of operator =';

CREATE FUNCTION converge.{type}_ne(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{type}_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_ne(converge.{type}, converge.{type}) IS
	'implementation of operator <>';

CREATE OPERATOR converge.= (
	FUNCTION = converge.{type}_eq,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.=),
	NEGATOR = OPERATOR(converge.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	{options}
);
COMMENT ON OPERATOR converge.= (converge.{type}, converge.{type}) IS
	'{equal}';

CREATE OPERATOR converge.<> (
	FUNCTION = converge.{type}_ne,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.<>),
	NEGATOR = OPERATOR(converge.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR converge.<> (converge.{type}, converge.{type}) IS
	'not equal';

CREATE FUNCTION converge.{type}_hash(converge.{type}) RETURNS integer
	AS 'MODULE_PATHNAME', '{type}_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_hash(converge.{type}) IS
	'hash';

CREATE FUNCTION converge.{type}_hash_extended(converge.{type}, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', '{type}_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_hash_extended(converge.{type}, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.{type}_ops {default}FOR TYPE converge.{type} USING hash AS
	OPERATOR 1 converge.=,
	FUNCTION 1 converge.{type}_hash(converge.{type}),
	FUNCTION 2 converge.{type}_hash_extended(converge.{type}, bigint);
COMMENT ON OPERATOR CLASS converge.{type}_ops USING hash IS
	'{equality}';
COMMENT ON OPERATOR FAMILY converge.{type}_ops USING hash IS
	'{equality}';
