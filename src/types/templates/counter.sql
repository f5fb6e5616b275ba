-- Counters without a bound.

CREATE FUNCTION converge.{type}(bigint) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_from_bigint' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}(bigint) IS
	'a new counter, with this amount contributed by this node';

CREATE FUNCTION converge.{type}(integer) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_from_integer' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}(integer) IS
	'a new counter, with this amount contributed by this node';

CREATE FUNCTION converge.{type}_plus(counter converge.{type}, n bigint) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'counter_plus' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}_plus(converge.{type}, bigint) IS
	'implementation of operator +';

CREATE OPERATOR converge.+ (
	FUNCTION = converge.{type}_plus,
	LEFTARG = converge.{type},
	RIGHTARG = bigint
);
COMMENT ON OPERATOR converge.+ (converge.{type}, bigint) IS
	'increment';

CREATE FUNCTION converge.reset(counter converge.{type}) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'counter_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.{type}) IS
	'reset the counter to zero; concurrent additions on other nodes are kept';

CREATE FUNCTION converge.value(counter converge.{type}) RETURNS bigint
	AS 'MODULE_PATHNAME', 'counter_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.{type}) IS
	'the value of the counter';

CREATE FUNCTION converge.contributions(counter converge.{type}, OUT replica text, OUT amount bigint)
	RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'counter_contributions' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 10;
COMMENT ON FUNCTION converge.contributions(converge.{type}) IS
	'contribution of each replica since the last reset';

CREATE CAST (converge.{type} AS bigint)
	WITH FUNCTION converge.value(converge.{type}) AS ASSIGNMENT;
COMMENT ON CAST (converge.{type} AS bigint) IS
	'the value of the counter';

CREATE CAST (bigint AS converge.{type})
	WITH FUNCTION converge.{type}(bigint) AS ASSIGNMENT;
COMMENT ON CAST (bigint AS converge.{type}) IS
	'a new counter with this value';

CREATE CAST (integer AS converge.{type})
	WITH FUNCTION converge.{type}(integer) AS ASSIGNMENT;
COMMENT ON CAST (integer AS converge.{type}) IS
	'a new counter with this value';

CREATE OPERATOR pg_catalog.+ (
	FUNCTION = converge.{type}_plus,
	LEFTARG = converge.{type},
	RIGHTARG = bigint
);
COMMENT ON OPERATOR pg_catalog.+ (converge.{type}, bigint) IS
	'increment';
