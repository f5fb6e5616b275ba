/*
 * JSON with the plain values of the types that merge.
 */

CREATE FUNCTION converge.plain_json(value anyelement) RETURNS json
	AS 'MODULE_PATHNAME', 'plain_json' LANGUAGE C STABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.plain_json(anyelement) IS
    'like to_json(), but shows each CRDT as its plain value, without its metadata';
