-- Findings about shards: moves of buckets, triggers, routers, and the other shards.  ../check.sql
-- lists the columns of these queries.

-- code: move_unfinished
SELECT CASE WHEN r.is_running THEN 'ok'
        WHEN m.step IN ('paused', 'released') THEN 'fail' ELSE 'warn' END AS level,
    format('shard %s', m.names[m.source]) AS subject,
    format('move of %s to shard "%s" %s', converge_internal.counted(cardinality(m.moving), 'bucket',
        'buckets'), m.names[m.target], CASE WHEN r.is_running THEN 'is running'
        WHEN m.step IN ('paused', 'released') THEN 'was interrupted, and their writers are refused'
        ELSE 'is not finished, so some of their rows are in both shards' END) AS finding,
    CASE WHEN NOT r.is_running
        THEN 'It is finished by itself when all nodes of both shards are up. If they are, this '
            || 'command shows what keeps it from that.' END AS hint,
    CASE WHEN NOT r.is_running THEN 'SELECT converge.finish_move();' END AS command
FROM converge_internal.current_shard_map() m,
    LATERAL (SELECT converge_internal.shards_are_changing() AS is_running) r
WHERE m.step NOT IN ('idle', 'disputed');

-- code: shard_unreachable
SELECT 'fail' AS level,
    COALESCE('shard ' || p.shard, 'shards') AS subject,
    concat(CASE WHEN p.shard IS NULL THEN 'could not compare the shards'
        ELSE 'no node of the shard answers' END, ': ' || regexp_replace(p.detail, '\s+', ' ', 'g'))
        AS finding,
    'If its nodes are up, this node needs extension "dblink", and the password of the tables'' '
        || 'owner in its password file.' AS hint,
    NULL AS command
FROM converge_internal.shard_survey('unreachable') p;

-- code: shard_without_host
SELECT 'fail' AS level,
    format('shard %s', p.shard) AS subject,
    'no node of the shard takes the statements of routers' AS finding,
    'Run converge.check() on its nodes. One of them must have converge.ready on, be among the '
        || 'shard''s hosts, and receive the changes of the others that are up.' AS hint,
    NULL AS command
FROM converge_internal.shard_survey('no host') p;

-- code: buckets_disputed
SELECT 'fail' AS level,
    format('shard %s', p.shard) AS subject,
    format('shard disagrees with the others on the owner of %s: %s',
        converge_internal.counted(cardinality(p.object::text[]), 'bucket', 'buckets'),
        converge_internal.some_of(p.object::text[])) AS finding,
    'It may have been restored from before a move. See "Backup and restore" in '
        || 'docs/applications/shards.md.' AS hint,
    NULL AS command
FROM converge_internal.shard_survey('disputed') p;

-- code: shard_table_differs
SELECT CASE WHEN p.is_minor THEN 'warn' ELSE 'fail' END AS level,
    format('table %s', p.object) AS subject,
    format('shard "%s" differs from this one in: %s', p.shard, p.detail) AS finding,
    'Run the same migrations, and set the same strategies, in all shards.' AS hint,
    NULL AS command
FROM converge_internal.shard_survey('differs') p;

-- code: shard_ids_collide
SELECT 'fail' AS level,
    format('shard %s', p.shard) AS subject,
    format('sequence %s will generate ids that another shard has', p.object) AS finding,
    'This command moves the sequences of all shards past those ids.' AS hint,
    (SELECT format('SELECT converge.shard_table(%L, %L);', p.detail, s.shard_key)
        FROM converge.sharded_tables s WHERE converge_internal.qualified(s."table") = p.detail)
        AS command
FROM converge_internal.shard_survey('ids') p
UNION ALL
SELECT 'fail', format('shard %s', p.shard),
    format('shard "%s" can generate the same ids', p.object),
    'All groups need the same number of sequence offsets, and ranges of them that do not overlap. '
        || 'See converge.set_id_share_range().', NULL
FROM converge_internal.shard_survey('ranges') p;

-- code: shard_unguarded
-- needs: (SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s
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
-- needs: (SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s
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
-- needs: (SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s
SELECT CASE WHEN bool_or(r.is_urgent) THEN 'fail' ELSE 'warn' END AS level,
    'router' AS subject,
    format('tables, shards, or hosts have changed since %s was updated', converge_internal.some_of(
        array_agg(DISTINCT converge_internal.qualified(r.router)))) AS finding,
    'If a view or a long transaction is in the way, this command says so or waits.' AS hint,
    'SELECT converge.create_router();' AS command
FROM (SELECT * FROM converge_internal.outdated_routers()
    UNION ALL
    SELECT r.router, false FROM converge_internal.routers r
    WHERE r.router IS NOT NULL AND EXISTS (SELECT FROM converge_internal.router_servers s
        WHERE s.shard <> ALL (r.shards) OR NOT s.present @> s.wanted - 'options')) r
HAVING count(*) > 0;

-- code: router_password_missing
-- needs: (SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s
SELECT 'warn' AS level,
    'router' AS subject,
    format('router has no login for role "%s" on shard "%s"', m.role, m.shard) AS finding,
    format('With the password filled in, run %s;', m.command) AS hint,
    NULL AS command
FROM converge_internal.missing_router_mappings m;
