-- The host of a shard is the node that all routers use.  host.c chooses it.

SET LOCAL search_path = pg_catalog, pg_temp;

-- Each node writes only its own row.  core/members/shard_host.h explains ticket, won and rank.
CREATE TABLE converge.shard_hosts (
    node_name text PRIMARY KEY,
    ticket int8,
    won int8,
    rank int4,
    conninfo text,              -- of the shard, when the node was last reached through it
    place int4,                 -- among the hosts of that string, from 1
    _converge converge.row_state
);
COMMENT ON TABLE converge.shard_hosts IS 'state of the choice of the node that routers use';
@replicated_table table=shard_hosts keys=1

CREATE FUNCTION converge.is_shard_host() RETURNS bool
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'is_shard_host';
COMMENT ON FUNCTION converge.is_shard_host() IS
    'whether this is the node of its shard that all routers use';

-- A superuser names this role in the first call of add_shard().
CREATE FUNCTION converge_internal.manages_shards(role name) RETURNS bool
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT EXISTS (SELECT FROM pg_namespace n
        WHERE n.nspname = 'converge_shards' AND pg_has_role(role, n.nspowner, 'USAGE'))
    $$;
COMMENT ON FUNCTION converge_internal.manages_shards(name) IS
    'internal: whether a role has the privileges of the owner of the shard map';

-- A node cannot tell which of the host names is its own, so those who connect to it say so.
CREATE FUNCTION converge_internal.note_shard_place(conninfo text, place int4) RETURNS void
    LANGUAGE plpgsql STRICT SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    node text := current_setting('converge.node_name');
BEGIN
    IF place BETWEEN 1 AND 255
        AND converge_internal.manages_shards(SESSION_USER)
        AND EXISTS (SELECT FROM converge.shards s
            WHERE s.is_local AND s.conninfo = note_shard_place.conninfo)
        AND NOT EXISTS (SELECT FROM converge.shard_hosts h WHERE h.node_name = node
            AND h.conninfo = note_shard_place.conninfo AND h.place <= note_shard_place.place)
    THEN
        INSERT INTO converge.shard_hosts (node_name, conninfo, place) VALUES (node, conninfo, place)
        ON CONFLICT (node_name) DO UPDATE SET conninfo = excluded.conninfo, place = excluded.place;
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.note_shard_place(text, int4) IS
    'internal: record which of the hosts of its shard this node is';
