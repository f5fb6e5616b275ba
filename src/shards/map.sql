-- Buckets and the shard map.  A shard is a group of nodes.  A row's shard key is hashed to one of
-- 256 buckets, and the map says which shard owns each bucket.  map.c has the code.

SET LOCAL search_path = pg_catalog, pg_temp;

-- A shard's number is its position in "names", and stays when another shard is removed.  The fields
-- from "step" on describe the move of buckets from shard "source" to shard "target"; README.md
-- explains the steps, and the step "disputed", which is no part of a move.
CREATE TYPE converge.shard_map AS (
    version int8,
    stored_at timestamptz,
    this_shard int4,            -- the shard that has stored this copy of the map
    names text[],               -- null for a shard that was removed
    conninfos text[],
    owners int4[],              -- the shard of bucket b is owners[b + 1]
    step text,                  -- idle, copying, paused, released, moved or undoing
    moving int4[],              -- buckets
    source int4,
    target int4,
    copied_version int8         -- a node of the target has all moving rows if it has this version
);
COMMENT ON TYPE converge.shard_map IS 'internal: the shards, their buckets, and the current move';

CREATE FUNCTION converge_internal.current_shard_map() RETURNS converge.shard_map
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'current_shard_map';
COMMENT ON FUNCTION converge_internal.current_shard_map() IS
    'internal: the newest shard map of this node, or null';

CREATE FUNCTION converge.bucket_of(key anycompatible) RETURNS int4
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'bucket_of';
COMMENT ON FUNCTION converge.bucket_of(anycompatible) IS 'bucket of a shard key, from 0 to 255';

CREATE FUNCTION converge.shard_of(key anycompatible) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shard_of';
COMMENT ON FUNCTION converge.shard_of(anycompatible) IS 'name of the shard that owns a key';

CREATE FUNCTION converge.lock_shard_key(key anycompatible) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'lock_shard_key';
COMMENT ON FUNCTION converge.lock_shard_key(anycompatible) IS
    'fail unless this group owns a key, and keep the key from moving until the transaction ends';

CREATE FUNCTION converge.bucket_of("table" regclass, key anycompatible) RETURNS int4
    LANGUAGE C STABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'bucket_of_table_key';
COMMENT ON FUNCTION converge.bucket_of(regclass, anycompatible) IS
    'bucket of a key, which is first converted to the type of the table''s shard key';

CREATE FUNCTION converge.shard_of("table" regclass, key anycompatible) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shard_of';
COMMENT ON FUNCTION converge.shard_of(regclass, anycompatible) IS
    'name of the shard that owns a key of a table';

CREATE FUNCTION converge.lock_shard_key("table" regclass, key anycompatible) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'lock_shard_key';
COMMENT ON FUNCTION converge.lock_shard_key(regclass, anycompatible) IS
    'fail unless this group owns a key of a table, and keep it from moving during the transaction';

CREATE FUNCTION converge_internal.ring_owner(key text, names text[]) RETURNS text
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'ring_owner';
COMMENT ON FUNCTION converge_internal.ring_owner(text, text[]) IS
    'internal: the first of converge.owners() on a ring of these names';

CREATE FUNCTION converge_internal.normalize_conninfo(conninfo text) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'normalize_conninfo';
COMMENT ON FUNCTION converge_internal.normalize_conninfo(text) IS
    'internal: the connection string of a shard as keywords and values; refuses passwords';

CREATE FUNCTION converge_internal.conninfo_options(conninfo text) RETURNS jsonb
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT jsonb_object_agg(m[1], regexp_replace(COALESCE(m[2], m[3]), E'\\\\(.)', E'\\1', 'g'))
    FROM regexp_matches(conninfo, E'(\\w+)=(?:''((?:[^''\\\\]|\\\\.)*)''|([^'' ]+))', 'g') m
    $$;
COMMENT ON FUNCTION converge_internal.conninfo_options(text) IS
    'internal: the options of a normalized connection string';

CREATE VIEW converge.shards AS
    SELECT s.name, s.number = m.this_shard AS is_local, s.conninfo,
        ARRAY(SELECT b - 1 FROM unnest(array_positions(m.owners, s.number::int4)) b) AS buckets,
        CASE WHEN s.number IN (m.source, m.target) THEN m.moving ELSE '{}' END AS moving_buckets
    FROM converge_internal.current_shard_map() m,
        unnest(m.names, m.conninfos) WITH ORDINALITY s (name, conninfo, number)
    WHERE s.name IS NOT NULL;
COMMENT ON VIEW converge.shards IS 'the groups that are shards, and the buckets that each owns';
GRANT SELECT ON converge.shards TO PUBLIC;
