-- Sets of text from which elements can be removed.

CREATE FUNCTION converge.{type}_remove(converge.{type}, text) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'set_remove' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}_remove(converge.{type}, text) IS
	'implementation of operator -';

CREATE FUNCTION converge.{type}_remove(converge.{type}, text[]) RETURNS converge.{type}
	AS 'MODULE_PATHNAME', 'set_remove_array' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.{type}_remove(converge.{type}, text[]) IS
	'implementation of operator -';

CREATE OPERATOR converge.- (
	FUNCTION = converge.{type}_remove,
	LEFTARG = converge.{type},
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.- (converge.{type}, text) IS
	'remove an element';

CREATE OPERATOR converge.- (
	FUNCTION = converge.{type}_remove,
	LEFTARG = converge.{type},
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.- (converge.{type}, text[]) IS
	'remove elements';

@everywhere name=remove op=- left=converge.{type} right=anycompatiblenonarray returns=converge.{type} in="VOLATILE PARALLEL RESTRICTED" as="SELECT $1 OPERATOR(converge.-) $2::pg_catalog.text"
