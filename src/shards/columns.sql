-- Which columns the other shards have.  A migration goes shard by shard, and postgres_fdw names all
-- columns of a router in an INSERT.  So a router leaves out a column while some shard lacks it.
--
-- The shard worker (worker.c) reads the columns on the host of each shard, and passes news on to
-- all nodes.  A migration that changes columns waits for that, so that all routers have a new
-- column when the last shard's migration returns.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.shard_columns (
    shard text PRIMARY KEY,
    read_at timestamptz NOT NULL,   -- by the clock of the shard's host
    tables jsonb NOT NULL           -- for each sharded table, an array with its column names
);
COMMENT ON TABLE converge.shard_columns IS
    'the columns that this node has heard each shard to have';

-- The query runs on nodes of all releases.
CREATE FUNCTION converge_internal.shard_columns_query() RETURNS text
    LANGUAGE sql IMMUTABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT 'SELECT jsonb_build_object(''read_at'', statement_timestamp(), ''tables'', '
        || 'COALESCE(jsonb_object_agg(s."table"::text, ARRAY(SELECT a.attname FROM pg_attribute a '
        || 'WHERE a.attrelid = s."table" AND a.attnum > 0 AND NOT a.attisdropped '
        || 'AND a.attname <> ''_converge'' ORDER BY a.attnum)), ''{}'')) '
        || 'FROM converge.sharded_tables s'
    $$;
COMMENT ON FUNCTION converge_internal.shard_columns_query() IS
    'internal: a query for the columns of a node''s sharded tables';

CREATE FUNCTION converge_internal.update_routers_at_commit() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'update_routers_at_commit';
COMMENT ON FUNCTION converge_internal.update_routers_at_commit() IS
    'internal: have this transaction update the routers, as a migration does';
REVOKE ALL ON FUNCTION converge_internal.update_routers_at_commit() FROM PUBLIC;

-- "heard" has the result of the query for each shard.  Two workers may overtake each other, so a
-- slightly older answer is ignored.  A much older one comes from a host with another clock.
CREATE FUNCTION converge_internal.note_shard_columns(heard jsonb) RETURNS void
    LANGUAGE plpgsql STRICT SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF NOT converge_internal.manages_shards(SESSION_USER) THEN
        RAISE insufficient_privilege USING
            MESSAGE = 'permission denied to describe the tables of shards';
    END IF;
    INSERT INTO converge.shard_columns AS c
    SELECT h.key, (h.value ->> 'read_at')::timestamptz, h.value -> 'tables'
    FROM jsonb_each(heard) h ORDER BY h.key
    ON CONFLICT (shard) DO UPDATE SET read_at = excluded.read_at, tables = excluded.tables
        WHERE c.read_at NOT BETWEEN excluded.read_at AND excluded.read_at + '1min';
    PERFORM converge_internal.update_routers_at_commit();
END $$;
COMMENT ON FUNCTION converge_internal.note_shard_columns(jsonb) IS
    'internal: record the columns of shards, and let the routers follow';

CREATE FUNCTION converge_internal.spread_shard_columns(map converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    heard jsonb;
BEGIN
    SELECT jsonb_object_agg(map.names[s], (converge_internal.shard_query(link,
        converge_internal.shard_columns_query()))[1]::jsonb) INTO heard
    FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_host_link(s) link
    WHERE link IS NOT NULL;
    IF EXISTS (SELECT FROM jsonb_each(heard) h LEFT JOIN converge.shard_columns c ON c.shard = h.key
        WHERE c.tables IS DISTINCT FROM h.value -> 'tables')
    THEN
        PERFORM converge_internal.shard_query(link,
            format('SELECT converge_internal.note_shard_columns(%L)', heard))
        FROM unnest(converge_internal.shard_links()) link;
        PERFORM converge_internal.note_shard_columns(heard);
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.spread_shard_columns(converge.shard_map) IS
    'internal: read the columns of the linked shards, and tell all linked nodes of a change';

-- This is the way out if a shard cannot be asked.  Any answer replaces the assumption.
CREATE FUNCTION converge_internal.assume_shard_columns() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    own jsonb;
BEGIN
    EXECUTE converge_internal.shard_columns_query() INTO own;
    INSERT INTO converge.shard_columns
    SELECT s.name, '-infinity', own -> 'tables' FROM converge.shards s ORDER BY s.name
    ON CONFLICT (shard) DO UPDATE SET read_at = excluded.read_at, tables = excluded.tables;
END $$;
COMMENT ON FUNCTION converge_internal.assume_shard_columns() IS
    'internal: take it that all shards have the columns of this node';
