-- One operator between a type and a plain one, either way.  {plain}: the plain type, {p}: its short
-- name, {c}: the type in the names of C functions, {word}: what the operator says, {how}: of what.

CREATE FUNCTION converge.{type}_{name}_{p}(converge.{type}, {plain}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{c}_{name}_{p}' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{type}_{name}_{p}(converge.{type}, {plain}) IS
	'implementation of operator {op}';

CREATE FUNCTION converge.{p}_{name}_{type}({plain}, converge.{type}) RETURNS boolean
	AS 'MODULE_PATHNAME', '{p}_{name}_{c}' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.{p}_{name}_{type}({plain}, converge.{type}) IS
	'implementation of operator {op}';

@operator schema=pg_catalog function={type}_{name}_{p} left=converge.{type} right="{plain}" as="{word}{how}"
@operator schema=pg_catalog function={p}_{name}_{type} left="{plain}" right=converge.{type} as="{word}{how}"
