-- The {largest} value seen.

CREATE FUNCTION converge.{type}(numeric) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_from_numeric' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}(numeric) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.{type}(bigint) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_from_bigint' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}(bigint) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.{type}(integer) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_from_integer' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}(integer) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.{type}(timestamp with time zone) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_from_timestamptz' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}(timestamp with time zone) IS
	'a new register that has seen this value';

CREATE FUNCTION converge.set(register converge.{type}, value numeric) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'extremum_set_numeric' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.{type}, numeric) IS
	'write a value to the register, which keeps the {largest}';

CREATE FUNCTION converge.set(register converge.{type}, value timestamp with time zone)
	RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'extremum_set_timestamptz' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set(converge.{type}, timestamp with time zone) IS
	'write a value to the register, which keeps the {largest}';

CREATE FUNCTION converge.{type}_to_numeric(converge.{type}) RETURNS numeric
	AS 'MODULE_PATHNAME', 'extremum_to_numeric' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_to_numeric(converge.{type}) IS
	'the {largest} number seen, NULL if none';

CREATE FUNCTION converge.{type}_to_timestamptz(converge.{type}) RETURNS timestamp with time zone
	AS 'MODULE_PATHNAME', 'extremum_to_timestamptz' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_to_timestamptz(converge.{type}) IS
	'the {largest} time seen, NULL if none';

CREATE CAST (converge.{type} AS numeric)
	WITH FUNCTION converge.{type}_to_numeric(converge.{type}) AS ASSIGNMENT;
COMMENT ON CAST (converge.{type} AS numeric) IS
	'the {largest} number seen, NULL if none';

CREATE CAST (converge.{type} AS timestamp with time zone)
	WITH FUNCTION converge.{type}_to_timestamptz(converge.{type}) AS ASSIGNMENT;
COMMENT ON CAST (converge.{type} AS timestamp with time zone) IS
	'the {largest} time seen, NULL if none';

CREATE CAST (numeric AS converge.{type})
	WITH FUNCTION converge.{type}(numeric) AS ASSIGNMENT;
COMMENT ON CAST (numeric AS converge.{type}) IS
	'a new register that has seen this value';

CREATE CAST (bigint AS converge.{type})
	WITH FUNCTION converge.{type}(bigint) AS ASSIGNMENT;
COMMENT ON CAST (bigint AS converge.{type}) IS
	'a new register that has seen this value';

CREATE CAST (integer AS converge.{type})
	WITH FUNCTION converge.{type}(integer) AS ASSIGNMENT;
COMMENT ON CAST (integer AS converge.{type}) IS
	'a new register that has seen this value';

CREATE CAST (timestamp with time zone AS converge.{type})
	WITH FUNCTION converge.{type}(timestamp with time zone) AS ASSIGNMENT;
COMMENT ON CAST (timestamp with time zone AS converge.{type}) IS
	'a new register that has seen this value';

@cast_from via=timestamptz p=timestamp
@cast_from via=timestamptz p=date
@cast_from_text_of p=float4
@cast_from_text_of p=float8
@cast_to via=numeric p=int8

@number via=numeric c=extremum value=extremum_to_numeric final=numeric
@arithmetic op=+ name=plus p=numeric returns=numeric
@arithmetic op=- name=minus p=numeric returns=numeric
@arithmetic op=* name=times p=numeric returns=numeric
@arithmetic op=/ name=div p=numeric returns=numeric
@arithmetic op=% name=mod p=numeric returns=numeric
