-- What every type that merges has.  {in}: attributes of its input function, {what}: what a user
-- sees of it.

@type storage=extended

CREATE FUNCTION converge.{type}() RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_empty' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}() IS
	'the empty {type}';

CREATE FUNCTION converge.merge(a converge.{type}, b converge.{type}) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_merge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.merge(converge.{type}, converge.{type}) IS
	'merge two values into one that contains the updates of both';

CREATE FUNCTION converge.delta(old converge.{type}, new converge.{type}) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_delta' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.delta(converge.{type}, converge.{type}) IS
	'difference between two values; merging it into the old value gives the new one';

CREATE AGGREGATE converge.merge(converge.{type}) (
	SFUNC = converge.merge,
	STYPE = converge.{type},
	COMBINEFUNC = converge.merge,
	PARALLEL = safe
);
COMMENT ON AGGREGATE converge.merge(converge.{type}) IS
	'merge of all input values; NULL without input';

CREATE OPERATOR converge.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.||)
);
COMMENT ON OPERATOR converge.|| (converge.{type}, converge.{type}) IS
	'merge';

CREATE FUNCTION converge.{type}_le(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{type}_le' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_le(converge.{type}, converge.{type}) IS
	'implementation of operator <=';

CREATE FUNCTION converge.{type}_ge(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{type}_ge' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_ge(converge.{type}, converge.{type}) IS
	'implementation of operator >=';

CREATE OPERATOR converge.<= (
	FUNCTION = converge.{type}_le,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.<= (converge.{type}, converge.{type}) IS
	'every update in the first value is contained in the second';

CREATE OPERATOR converge.>= (
	FUNCTION = converge.{type}_ge,
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR(converge.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.>= (converge.{type}, converge.{type}) IS
	'the first value contains every update in the second';

@equality default="" equal="equal states, which is more than equal {what}" options=MERGES equality="equality of states"

@sorting default="" sort=crdt order="by value, and of equal values by state"

@value_function name=eq op== symbol=reading_eq
@value_function name=ne op=<> symbol=reading_ne
@default_classes c=reading schema=pg_catalog equal=eq by="by plain value"
@operator schema=pg_catalog op=<> function={type}_value_ne left=converge.{type} right=converge.{type} commutator=<> negator== sel=neq as="not equal"
