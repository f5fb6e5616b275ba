-- The operators = and <> in pg_catalog, for a type whose values are equal if their bytes are.
-- {c}: what the names of the C functions begin with.

CREATE FUNCTION converge.{type}_value_eq(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{c}_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.row_state_eq_support;
COMMENT ON FUNCTION converge.{type}_value_eq(converge.{type}, converge.{type}) IS
	'implementation of operator =';

CREATE FUNCTION converge.{type}_value_ne(converge.{type}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{c}_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_value_ne(converge.{type}, converge.{type}) IS
	'implementation of operator <>';

@operator schema=pg_catalog op== function={type}_value_eq left=converge.{type} right=converge.{type} commutator== negator=<> sel=eq as="equal"
@operator schema=pg_catalog op=<> function={type}_value_ne left=converge.{type} right=converge.{type} commutator=<> negator== sel=neq as="not equal"
