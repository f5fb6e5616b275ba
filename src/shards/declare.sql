-- Declaring shards and sharded tables.  A shard is a group of nodes, and the shard map says which
-- of 256 buckets of keys it owns (map.sql).  Each call works through dblink connections to the
-- nodes of all shards ("links", nodes.sql), and can be repeated after it has failed.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.shard_guard_table(map converge.shard_map, shards int4[],
    name text,
    key name) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    -- check the rows, create the triggers, and check again for rows written in between
    FOR pass IN 1..2 LOOP
        PERFORM converge_internal.shard_catch_up(converge_internal.shard_link(s)),
            converge_internal.shard_query(converge_internal.shard_link(s),
                format('SELECT converge_internal.check_sharded_table(%L, %L, %L)', name, key,
                    ARRAY(SELECT b FROM generate_series(0, 255) b WHERE map.owners[b + 1] <> s)))
        FROM unnest(shards) s;
        EXIT WHEN pass = 2;
        PERFORM converge_internal.shard_write(link,
            format('SELECT converge_internal.create_shard_triggers(%L, %L)', name, key), true)
        FROM unnest(converge_internal.shard_links(shards)) link;
    END LOOP;
    PERFORM converge_internal.shard_advance_sequences(map, shards);
END $$;
COMMENT ON FUNCTION converge_internal.shard_guard_table(converge.shard_map, int4[], text, name) IS
    'internal: make a table a sharded one on all nodes of these shards';

CREATE FUNCTION converge.add_shard(name text, conninfo text) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    own int4 := (converge_internal.current_shard_map()).this_shard;
    map converge.shard_map;
    shard int4;
BEGIN
    IF (name ~ '^[A-Za-z0-9_-]{1,30}$') IS NOT TRUE THEN
        RAISE invalid_name USING MESSAGE = 'invalid name for a shard',
            HINT = 'Use up to 30 letters, digits, underscores, and hyphens.';
    END IF;
    map := converge_internal.shard_begin(name,
        converge_internal.normalize_conninfo(COALESCE(conninfo, '')));
    shard := converge_internal.shard_number(map, name);
    IF shard > 255 THEN
        RAISE program_limit_exceeded USING MESSAGE = 'cannot add more than 255 shards';
    END IF;
    PERFORM converge_internal.shard_require(map, s, true)
    FROM unnest(ARRAY[shard, own, map.source]) s WHERE s IS NOT NULL;
    IF own IS NULL AND NOT EXISTS (SELECT FROM converge_internal.shard_members(shard) m
        WHERE m.node = current_setting('converge.node_name'))
    THEN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'this node belongs to no shard',
            HINT = 'Declare its own group first, or call this on a node of an existing shard.';
    END IF;
    PERFORM converge_internal.check_shards_agree(map);
    -- a group without a map is new, and needs our tables and the triggers of the sharded tables
    IF converge_internal.shard_link(shard, 1) IS NULL THEN
        PERFORM converge_internal.shard_write(link,
            'SELECT converge_internal.create_shard_schema()', true)
        FROM unnest(converge_internal.shard_links(ARRAY[shard])) link;
        PERFORM converge_internal.shard_guard_table(map, ARRAY[shard], t."table"::text, t.shard_key)
        FROM converge.sharded_tables t;
    END IF;
    PERFORM converge_internal.shard_publish(map, map.step, COALESCE(own, shard), ARRAY(
        SELECT s FROM unnest(converge_internal.shard_numbers(map)) s
            WHERE converge_internal.shard_is_complete(s)));
    PERFORM converge_internal.shard_note_places(map);
    PERFORM converge_internal.shard_disconnect();
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.add_shard(text, text) IS
    'declare a group as a shard, or change its hosts; the first shard gets all buckets';

CREATE FUNCTION converge.remove_shard(name text) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map := converge_internal.current_shard_map();
    shard int4 := converge_internal.shard_number(map, name);
    own int4 := map.this_shard;
BEGIN
    IF shard = own THEN
        RAISE object_in_use USING MESSAGE = 'cannot remove the shard of this node',
            HINT = 'Call this on a node of another shard.';
    END IF;
    -- move each of its buckets to the shard that a hash ring of the other shards proposes
    PERFORM converge.move_buckets(array_agg(b), target)
    FROM unnest((SELECT s.buckets FROM converge.shards s WHERE s.name = remove_shard.name)) b,
        converge_internal.ring_owner(b::text, array_remove(map.names, name)) target
    GROUP BY target;
    map := converge_internal.shard_begin();
    PERFORM converge_internal.shard_require_idle(map),
        converge_internal.shard_require(map, own, true);
    PERFORM converge_internal.shard_require(map, s, false)
    FROM unnest(converge_internal.shard_numbers(map)) s WHERE s <> shard;
    IF shard = ANY (map.owners) THEN
        RAISE object_in_use USING MESSAGE = format('shard "%s" was assigned new buckets while it '
            || 'was being removed', name);
    END IF;
    map.names[shard] := NULL;
    map.conninfos[shard] := NULL;
    PERFORM converge_internal.shard_publish(map, 'idle', own, ARRAY[own]);
    -- without a map, the group is no longer a shard
    PERFORM converge_internal.shard_write(converge_internal.shard_link(shard),
        'DELETE FROM converge_shards.maps',
        false);
    PERFORM converge_internal.shard_disconnect();
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.remove_shard(text) IS
    'move the buckets of a shard to the others, and remove it from the map';

CREATE FUNCTION converge.shard_table("table" regclass, shard_key name) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
BEGIN
    map := converge_internal.shard_begin();
    PERFORM converge_internal.shard_require_idle(map), converge_internal.shard_require(map, s, true)
    FROM unnest(converge_internal.shard_numbers(map)) s;
    PERFORM converge_internal.shard_guard_table(map, converge_internal.shard_numbers(map),
        "table"::text, shard_key);
    PERFORM converge_internal.shard_disconnect();
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.shard_table(regclass, name) IS
    'declare the shard key of a table in all shards, each of which then accepts only its own rows';

CREATE FUNCTION converge.unshard_table("table" regclass) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
BEGIN
    map := converge_internal.shard_begin();
    PERFORM converge_internal.shard_require_idle(map), converge_internal.shard_require(map, s, true)
    FROM unnest(converge_internal.shard_numbers(map)) s;
    PERFORM converge_internal.shard_write(link, (SELECT string_agg(format(
            'DROP TRIGGER IF EXISTS "!converge_shard_%s" ON %s', suffix, "table"), '; ')
        FROM unnest(ARRAY['changes', 'truncate', 'update', 'key']) suffix), true)
    FROM unnest(converge_internal.shard_links()) link;
    PERFORM converge_internal.shard_disconnect();
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.unshard_table(regclass) IS
    'remove the shard key of a table in all shards; its rows stay where they are';

REVOKE ALL ON FUNCTION converge.add_shard(text, text), converge.remove_shard(text),
    converge.shard_table(regclass, name), converge.unshard_table(regclass) FROM PUBLIC;
