-- The default operator classes of a type, by which the server sorts, groups and joins it, and
-- compares arrays and rows that contain it.  They ignore the history in a value; {by} says what
-- they go by.  {c}: what the names of the C functions begin with.  Their equality is the operator =
-- in {schema}, with the function {type}_value_{equal}.
--
-- The other operators are in converge_internal.  In pg_catalog they would capture "hits < $1".

CREATE OPERATOR {schema}.= (
	FUNCTION = converge.{type}_value_{equal},
	LEFTARG = converge.{type},
	RIGHTARG = converge.{type},
	COMMUTATOR = OPERATOR({schema}.=),
	NEGATOR = OPERATOR({schema}.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel,
	HASHES, MERGES
);
COMMENT ON OPERATOR {schema}.= (converge.{type}, converge.{type}) IS
	'equal';

@value_order name=lt op=< commutator=> negator=>=
@value_order name=le op=<= commutator=>= negator=>
@value_order name=gt op=> commutator=< negator=<=
@value_order name=ge op=>= commutator=<= negator=<

CREATE FUNCTION converge.{type}_value_cmp(converge.{type}, converge.{type}) RETURNS integer
	AS 'MODULE_PATHNAME', '{c}_sort_cmp' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_value_cmp(converge.{type}, converge.{type}) IS
	'less-equal-greater';

CREATE OPERATOR CLASS converge.{type}_value_ops DEFAULT FOR TYPE converge.{type} USING btree AS
	OPERATOR 1 converge_internal.<,
	OPERATOR 2 converge_internal.<=,
	OPERATOR 3 {schema}.=,
	OPERATOR 4 converge_internal.>=,
	OPERATOR 5 converge_internal.>,
	FUNCTION 1 converge.{type}_value_cmp(converge.{type}, converge.{type});
COMMENT ON OPERATOR CLASS converge.{type}_value_ops USING btree IS
	'order {by}';
COMMENT ON OPERATOR FAMILY converge.{type}_value_ops USING btree IS
	'order {by}';

CREATE FUNCTION converge.{type}_value_hash(converge.{type}) RETURNS integer
	AS 'MODULE_PATHNAME', '{c}_hash' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_value_hash(converge.{type}) IS
	'hash';

CREATE FUNCTION converge.{type}_value_hash_extended(converge.{type}, bigint) RETURNS bigint
	AS 'MODULE_PATHNAME', '{c}_hash_extended' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_value_hash_extended(converge.{type}, bigint) IS
	'hash';

CREATE OPERATOR CLASS converge.{type}_value_ops DEFAULT FOR TYPE converge.{type} USING hash AS
	OPERATOR 1 {schema}.=,
	FUNCTION 1 converge.{type}_value_hash(converge.{type}),
	FUNCTION 2 converge.{type}_value_hash_extended(converge.{type}, bigint);
COMMENT ON OPERATOR CLASS converge.{type}_value_ops USING hash IS
	'equality {by}';
COMMENT ON OPERATOR FAMILY converge.{type}_value_ops USING hash IS
	'equality {by}';
