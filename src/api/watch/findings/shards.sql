-- Findings about shards: moves of buckets, triggers and routers.  ../check.sql lists the columns of
-- these queries.

-- The session that moves buckets holds an advisory lock on every node that it can reach.
-- code: move_unfinished
SELECT CASE WHEN r.is_running THEN 'ok'
        WHEN m.step IN ('paused', 'released') THEN 'fail' ELSE 'warn' END AS level,
    format('shard %s', m.names[m.source]) AS subject,
    format('move of %s to shard "%s" %s', converge_internal.counted(cardinality(m.moving), 'bucket',
        'buckets'), m.names[m.target], CASE WHEN r.is_running THEN 'is running'
        WHEN m.step IN ('paused', 'released') THEN 'was interrupted, and their writers are refused'
        ELSE 'is not finished, so some of their rows are in both shards' END) AS finding,
    CASE WHEN NOT r.is_running
        THEN 'Run this command when all nodes of both shards are up.' END AS hint,
    CASE WHEN NOT r.is_running THEN 'SELECT converge.finish_move();' END AS command
FROM converge_internal.current_shard_map() m,
    LATERAL (SELECT EXISTS (SELECT FROM pg_locks l JOIN pg_database d ON d.oid = l.database
        WHERE l.locktype = 'advisory' AND l.classid = 1668704115
            AND d.datname = current_database()) AS is_running) r
WHERE m.step <> 'idle';

-- code: shard_unguarded
SELECT 'fail' AS level,
    format('table %s', s."table") AS subject,
    'triggers of a sharded table are disabled, so rows can be written to the wrong shard'
        AS finding,
    'This command enables the triggers, and looks for rows that are in the wrong shard.' AS hint,
    format('SELECT converge.shard_table(%L, %L);', converge_internal.qualified(s."table"),
        s.shard_key)
        AS command
FROM converge.sharded_tables s
WHERE 2 > (SELECT count(*) FROM pg_trigger g WHERE g.tgrelid = s."table"
    AND g.tgname IN ('!converge_shard_key', '!converge_shard_update')
    AND g.tgenabled IN ('O', 'A'));

-- code: shard_hosts_incomplete
SELECT 'warn' AS level,
    format('shard %s', s.name) AS subject,
    'group has more nodes than the shard has hosts' AS finding,
    format('Call converge.add_shard(%L, ...) with the hosts of all nodes. ', s.name)
        || 'Until then, routers do not use the other nodes, and no bucket can leave the shard.'
        AS hint,
    NULL AS command
FROM converge.shards s
WHERE s.is_local
    AND cardinality(string_to_array(converge_internal.conninfo_options(s.conninfo) ->> 'host', ','))
        < (SELECT count(*) FROM converge.nodes n WHERE n.state <> 'left' AND NOT n.witness);

-- code: router_missing
SELECT 'warn' AS level,
    'router' AS subject,
    format('this node has no router for %s', converge_internal.some_of(
        array_agg(converge_internal.qualified(r."table") ORDER BY r.schema, r.relname))) AS finding,
    'The router needs extension "postgres_fdw".' AS hint,
    'SELECT converge.create_router();' AS command
FROM converge_internal.routers r
WHERE r.router IS NULL
HAVING count(*) > 0;

-- code: router_outdated
SELECT 'warn' AS level,
    'router' AS subject,
    format('columns, shards, or hosts have changed since %s was created', converge_internal.some_of(
        array_agg(converge_internal.qualified(r.router) ORDER BY r.schema, r.relname))) AS finding,
    NULL AS hint,
    'SELECT converge.create_router();' AS command
FROM converge_internal.routers r
WHERE r.router IS NOT NULL AND (r.router_columns <> r.table_columns
    OR EXISTS (SELECT FROM converge_internal.router_servers s
        WHERE s.shard <> ALL (r.shards) OR NOT s.present @> s.wanted))
HAVING count(*) > 0;

-- code: router_password_missing
SELECT 'warn' AS level,
    'router' AS subject,
    format('router has no login for role "%s" on shard "%s"', m.role, m.shard) AS finding,
    format('With the password filled in, run %s;', m.command) AS hint,
    NULL AS command
FROM converge_internal.missing_router_mappings m;
