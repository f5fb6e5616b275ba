-- Flags.

CREATE FUNCTION converge.{type}(boolean) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', '{type}_from_boolean' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}(boolean) IS
	'a new flag, enabled or disabled by this node';

CREATE FUNCTION converge.enable(flag converge.{type}) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'flag_enable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.enable(converge.{type}) IS
	'enable the flag';

CREATE FUNCTION converge.disable(flag converge.{type}) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'flag_disable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.disable(converge.{type}) IS
	'disable the flag';

CREATE FUNCTION converge.value(flag converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', 'flag_value' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.{type}) IS
	'is the flag enabled?';

CREATE CAST (converge.{type} AS boolean)
	WITH FUNCTION converge.value(converge.{type}) AS ASSIGNMENT;
COMMENT ON CAST (converge.{type} AS boolean) IS
	'is the flag enabled?';

CREATE CAST (boolean AS converge.{type})
	WITH FUNCTION converge.{type}(boolean) AS ASSIGNMENT;
COMMENT ON CAST (boolean AS converge.{type}) IS
	'a new flag, enabled or disabled by this node';
