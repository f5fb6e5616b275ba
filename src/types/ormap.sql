/*
 * Type converge.ormap: an observed-remove map of text keys to values of any type
 * that merges.
 */

@crdt type=ormap what=values in="STABLE STRICT PARALLEL RESTRICTED"
COMMENT ON TYPE converge.ormap IS
	'observed-remove map, as in {"n": pncounter 3 {london 3@770000000000001} at [london@770000000000001]}';

@keys type=ormap

-- Updates

CREATE FUNCTION converge.ormap(jsonb) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_from_jsonb' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.ormap(jsonb) IS
	'new map from a JSON object, with registers and nested maps written by this node';

CREATE FUNCTION converge.assign(map converge.ormap, value jsonb) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_assign' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.assign(converge.ormap, jsonb) IS
	'update the map to match a JSON object';

CREATE FUNCTION converge.set_path(map converge.ormap, path text[], value jsonb) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_set_path' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.set_path(converge.ormap, text[], jsonb) IS
	'set the value at this key; a new key becomes a register, or a map for an object';

CREATE FUNCTION converge.add(map converge.ormap, path text[], n bigint) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_add_number' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.add(converge.ormap, text[], bigint) IS
	'add n to the counter at this key; a new key becomes a pncounter';

CREATE FUNCTION converge.add(map converge.ormap, path text[], element text) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_add_element' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.add(converge.ormap, text[], text) IS
	'add an element to the set at this key; a new key becomes an orset';

CREATE FUNCTION converge.remove(map converge.ormap, path text[], element text) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_remove_element' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.ormap, text[], text) IS
	'remove an element from the set at this key; a new key becomes an orset';

CREATE FUNCTION converge.enable(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_enable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.enable(converge.ormap, text[]) IS
	'enable the flag at this key; a new key becomes an ewflag';

CREATE FUNCTION converge.disable(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_disable' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.disable(converge.ormap, text[]) IS
	'disable the flag at this key; a new key becomes an ewflag';

CREATE FUNCTION converge.reset(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_reset_path' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.ormap, text[]) IS
	'reset the value at this key, keeping the key';

CREATE FUNCTION converge.reset(map converge.ormap) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_reset' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.reset(converge.ormap) IS
	'empty the map; concurrent changes on other nodes are kept';

CREATE FUNCTION converge.put(map converge.ormap, path text[], value anyelement) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_put' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.put(converge.ormap, text[], anyelement) IS
    'merge a value of any CRDT type into this key';

CREATE FUNCTION converge.remove(map converge.ormap, path text[]) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_remove_path' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.remove(converge.ormap, text[]) IS
	'remove a key; concurrent updates on other nodes are kept';

CREATE FUNCTION converge.ormap_remove(converge.ormap, text) RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'ormap_remove_key' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.ormap_remove(converge.ormap, text) IS
	'implementation of operator -';

CREATE OPERATOR converge.- (
	FUNCTION = converge.ormap_remove,
	LEFTARG = converge.ormap,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.- (converge.ormap, text) IS
	'remove a key; concurrent updates on other nodes are kept';

CREATE OPERATOR converge.#- (
	FUNCTION = converge.remove,
	LEFTARG = converge.ormap,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.#- (converge.ormap, text[]) IS
	'remove the key at this path; concurrent updates on other nodes are kept';

-- Reads

CREATE FUNCTION converge.value(map converge.ormap) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'ormap_to_jsonb' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.value(converge.ormap) IS
	'the map as plain values';

CREATE FUNCTION converge.ormap_get(converge.ormap, text) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'ormap_get_key' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_get(converge.ormap, text) IS
	'implementation of operator ->';

CREATE FUNCTION converge.ormap_get_text(converge.ormap, text) RETURNS text
	AS 'MODULE_PATHNAME', 'ormap_get_key_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_get_text(converge.ormap, text) IS
	'implementation of operator ->>';

CREATE FUNCTION converge.ormap_get_path(converge.ormap, text[]) RETURNS jsonb
	AS 'MODULE_PATHNAME', 'ormap_get_path' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_get_path(converge.ormap, text[]) IS
	'implementation of operator #>';

CREATE FUNCTION converge.ormap_get_path_text(converge.ormap, text[]) RETURNS text
	AS 'MODULE_PATHNAME', 'ormap_get_path_text' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.ormap_get_path_text(converge.ormap, text[]) IS
	'implementation of operator #>>';

CREATE OPERATOR converge.-> (
	FUNCTION = converge.ormap_get,
	LEFTARG = converge.ormap,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.-> (converge.ormap, text) IS
	'get the value of a key';

CREATE OPERATOR converge.->> (
	FUNCTION = converge.ormap_get_text,
	LEFTARG = converge.ormap,
	RIGHTARG = text
);
COMMENT ON OPERATOR converge.->> (converge.ormap, text) IS
	'get the value of a key as text';

CREATE OPERATOR converge.#> (
	FUNCTION = converge.ormap_get_path,
	LEFTARG = converge.ormap,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.#> (converge.ormap, text[]) IS
	'get the value at a path';

CREATE OPERATOR converge.#>> (
	FUNCTION = converge.ormap_get_path_text,
	LEFTARG = converge.ormap,
	RIGHTARG = text[]
);
COMMENT ON OPERATOR converge.#>> (converge.ormap, text[]) IS
	'get the value at a path as text';

CREATE FUNCTION converge.get(map converge.ormap, path text[], of_type anyelement) RETURNS anyelement
	AS 'MODULE_PATHNAME', 'ormap_get' LANGUAGE C IMMUTABLE PARALLEL SAFE;
COMMENT ON FUNCTION converge.get(converge.ormap, text[], anyelement) IS
	'get the value of a key that has the type of the third argument; null if there is none';

CREATE FUNCTION converge.keys(map converge.ormap) RETURNS SETOF text
	AS 'MODULE_PATHNAME', 'ormap_keys' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.keys(converge.ormap) IS
	'keys in byte order';

CREATE FUNCTION converge.entries(map converge.ormap, OUT key text, OUT type text, OUT value jsonb, OUT visible boolean, OUT replica text, OUT stamp bigint) RETURNS SETOF record
	AS 'MODULE_PATHNAME', 'ormap_entries' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE ROWS 100;
COMMENT ON FUNCTION converge.entries(converge.ormap) IS
	'all values, including those of different types under one key, with their last writer and '
	'time (microseconds since 2000-01-01)';

CREATE CAST (converge.ormap AS jsonb)
	WITH FUNCTION converge.value(converge.ormap) AS ASSIGNMENT;
COMMENT ON CAST (converge.ormap AS jsonb) IS
	'the map as plain values';

CREATE CAST (jsonb AS converge.ormap)
	WITH FUNCTION converge.ormap(jsonb) AS ASSIGNMENT;
COMMENT ON CAST (jsonb AS converge.ormap) IS
	'new map from a JSON object, with registers and nested maps written by this node';

-- Keys

CREATE OPERATOR converge.? (
	FUNCTION = converge.ormap_has,
	LEFTARG = converge.ormap,
	RIGHTARG = text,
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.? (converge.ormap, text) IS
	'does the map have this key?';

CREATE OPERATOR converge.?| (
	FUNCTION = converge.ormap_has_any,
	LEFTARG = converge.ormap,
	RIGHTARG = text[],
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.?| (converge.ormap, text[]) IS
	'does the map have any of these keys?';

CREATE OPERATOR converge.?& (
	FUNCTION = converge.ormap_has_all,
	LEFTARG = converge.ormap,
	RIGHTARG = text[],
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR converge.?& (converge.ormap, text[]) IS
	'does the map have all of these keys?';

-- Index

CREATE OPERATOR CLASS converge.ormap_gin_ops DEFAULT FOR TYPE converge.ormap USING gin AS
	OPERATOR 1 converge.? (converge.ormap, text),
	OPERATOR 2 converge.?| (converge.ormap, text[]),
	OPERATOR 3 converge.?& (converge.ormap, text[]),
	FUNCTION 1 pg_catalog.byteacmp(bytea, bytea),
	FUNCTION 2 converge.ormap_gin_extract_value(converge.ormap, internal),
	FUNCTION 3 converge.ormap_gin_extract_query(converge.ormap, internal, int2, internal, internal, internal, internal),
	FUNCTION 4 converge.ormap_gin_consistent(internal, int2, converge.ormap, int4, internal, internal, internal, internal),
	FUNCTION 6 converge.ormap_gin_triconsistent(internal, int2, converge.ormap, int4, internal, internal, internal),
	STORAGE bytea;
COMMENT ON OPERATOR CLASS converge.ormap_gin_ops USING gin IS
	'keys, for the operators ?, ?| and ?&';
COMMENT ON OPERATOR FAMILY converge.ormap_gin_ops USING gin IS
	'keys, for the operators ?, ?| and ?&';

-- Comparison with plain values

@equal_to_plain comparison=comparison type=ormap c=crdt plain=jsonb p=jsonb how=", compared by value"

-- Operators for every session; others would not be told from those of jsonb, or from their own in schema converge

@everywhere type=ormap name=remove op=- left=converge.ormap right=anycompatiblenonarray returns=converge.ormap in="VOLATILE PARALLEL RESTRICTED" as="SELECT $1 OPERATOR(converge.-) $2::pg_catalog.text"
@everywhere type=ormap name=has op=? left=converge.ormap right=anycompatiblenonarray returns=boolean in="IMMUTABLE PARALLEL SAFE" as="SELECT $1 OPERATOR(converge.?) $2::pg_catalog.text"
@everywhere type=ormap name=get op=-> left=converge.ormap right=anycompatiblenonarray returns=jsonb in="IMMUTABLE PARALLEL SAFE" as="SELECT $1 OPERATOR(converge.->) $2::pg_catalog.text"
@everywhere type=ormap name=get_text op=->> left=converge.ormap right=anycompatiblenonarray returns=text in="IMMUTABLE PARALLEL SAFE" as="SELECT $1 OPERATOR(converge.->>) $2::pg_catalog.text"

-- Further casts

@cast_from_text_of type=ormap p=json

@concat type=ormap plain=jsonb
