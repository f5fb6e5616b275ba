-- Findings about settings that stop or endanger replication, or differ between nodes.  ../check.sql
-- lists the columns of these queries.

-- code: exchange_off
SELECT 'fail' AS level,
    'setting converge.exchange' AS subject,
    'replication is turned off for all databases of this server' AS finding,
    'On a test copy, call converge.detach_copy(). Otherwise set converge.exchange to on and reload.'
        AS hint,
    NULL AS command
WHERE current_setting('converge.exchange', true) = 'off';

-- code: setting_rejected
SELECT 'fail' AS level,
    format('setting %s', p.name) AS subject,
    p.finding,
    p.hint,
    NULL AS command
FROM converge_internal.config_problems() p;

-- code: ready_off
SELECT 'warn' AS level,
    'setting converge.ready' AS subject,
    'load balancers are told to send clients to other nodes' AS finding,
    'Run this command when the maintenance is done.' AS hint,
    format(CASE WHEN s.source = 'database' THEN 'ALTER DATABASE %I RESET converge.ready;'
            ELSE 'ALTER DATABASE %I SET converge.ready = on;' END,
        current_database()) AS command
FROM pg_settings s
WHERE s.name = 'converge.ready' AND s.setting = 'off';

-- code: durability_off
SELECT 'warn' AS level,
    format('setting %s', s.name) AS subject,
    format('%s is off, so an operating system crash can lose or corrupt data', s.name) AS finding,
    'Set it to on and reload.' AS hint,
    NULL AS command
FROM pg_settings s
WHERE s.name IN ('fsync', 'full_page_writes') AND s.setting = 'off';

-- code: replica_role_default
SELECT 'fail' AS level,
    'setting session_replication_role' AS subject,
    CASE WHEN r.rolname IS NULL THEN 'writes of all new sessions are not replicated'
        ELSE format('writes of role "%s" are not replicated', r.rolname) END AS finding,
    'Set session_replication_role only in the sessions that need it.' AS hint,
    format('ALTER ROLE %s%s RESET session_replication_role;',
        COALESCE(quote_ident(r.rolname), 'ALL'),
        ' IN DATABASE ' || quote_ident(d.datname)) AS command
FROM pg_db_role_setting s
    LEFT JOIN pg_roles r ON r.oid = s.setrole
    LEFT JOIN pg_database d ON d.oid = s.setdatabase
WHERE (s.setdatabase = 0 OR d.datname = current_database())
    AND 'session_replication_role=replica' IN (SELECT lower(c) FROM unnest(s.setconfig) c)
    AND (current_setting('converge.always_capture', true) <> 'on' OR EXISTS (SELECT
        FROM unnest(s.setconfig) c WHERE c ~* '^converge[.]always_capture=(of|[fn0])'));

-- code: worker_slots_exhausted
SELECT 'warn' AS level,
    'setting max_worker_processes' AS subject,
    format('%s of %s background worker slots are in use, so a replication worker cannot be '
        || 'restarted',
        w.used, current_setting('max_worker_processes')) AS finding,
    'Increase max_worker_processes and restart the server.' AS hint,
    NULL AS command
FROM (SELECT count(*) AS used FROM pg_stat_activity a
    WHERE a.backend_type NOT IN ('client backend', 'autovacuum launcher', 'autovacuum worker',
        'walsender', 'walreceiver', 'checkpointer', 'background writer', 'startup', 'archiver',
        'walwriter', 'logger', 'walsummarizer', 'io worker', 'slotsync worker',
        'standalone backend', 'parallel worker')) w
WHERE w.used >= current_setting('max_worker_processes')::int8;

-- If the values differ, the node that has the default is probably the one where the setting was
-- forgotten.  So there is a command only if the peer's value is not the default.
-- code: setting_differs
SELECT 'warn' AS level,
    format('setting %s', s.name) AS subject,
    format('%s is "%s" on this node, but "%s" on %s %s', s.name, s.value, t.value ->> 0,
        CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
        converge_internal.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name)))
            AS finding,
    CASE WHEN t.value -> 1 = 'true'
        THEN 'The peer uses the default. Set the same value on the peer.'
        ELSE 'This command adopts the value of the peer. All nodes should use the same value.'
        END AS hint,
    CASE WHEN t.value -> 1 = 'false' THEN format('ALTER DATABASE %I SET %s = %L;',
        current_database(), s.name, t.value ->> 0) END AS command
FROM converge_internal.current_facts f
    CROSS JOIN jsonb_each(f.about -> 'settings') t
    JOIN converge_internal.group_settings() s ON s.name = t.key AND s.value <> t.value ->> 0
WHERE s.is_compared
GROUP BY s.name, s.value, t.value;
