-- DDL that was replicated from other nodes.

-- code: ddl_failed
SELECT 'fail' AS level,
    'command' AS subject,
    format('could not run replicated command "%s": %s',
        left(regexp_replace(c.command, '\s+', ' ', 'g'), 100), r.error) AS finding,
    'Correct the problem first. If you make the change manually instead, dismiss this with '
        || format('DELETE FROM converge.command_results WHERE id = %L;', r.id) AS hint,
    format('SELECT converge.run_ddl(%L);', r.id) AS command
FROM converge.command_results r JOIN converge.commands c ON c.id = r.id
WHERE r.error NOT LIKE 'migration "%" conflicts with %';

-- code: migration_conflict
SELECT 'fail' AS level,
    'command' AS subject,
    e.error AS finding,
    'Run this on each node that reports the conflict. A DROP then wins, and otherwise the later '
        || 'command; values that are dropped are kept in converge.conflicts.' AS hint,
    format('SELECT converge.settle_migration(%L);', split_part(e.error, '"', 2)) AS command
FROM (SELECT error FROM converge.command_results
    UNION SELECT error FROM converge.stuck_entries
    UNION SELECT last_error FROM converge.stat_resync WHERE ended_at IS NULL) e
WHERE e.error LIKE 'migration "%" conflicts with %';

-- code: ddl_pending
SELECT CASE WHEN p.error IS NULL THEN 'ok' ELSE 'warn' END AS level,
    'command' AS subject,
    format('replicated command "%s" has not finished yet%s',
        left(regexp_replace(c.command, '\s+', ' ', 'g'), 100), ': ' || p.error) AS finding,
    'It runs in the background, and waits for older transactions; see pg_stat_activity. '
        || 'Later commands about its table wait for it.' AS hint,
    NULL AS command
FROM converge.pending_commands p JOIN converge.commands c ON c.id = p.id;

-- code: migration_rows_twice
SELECT 'warn' AS level,
    format('table %s', l.relid::regclass) AS subject,
    format('node "%s" has run the same migration, and its rows may double those of this node%s',
        split_part(l.origin, '~', 1),
        CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
            THEN ': ' || converge.some_of(array_agg(coalesce(l.key, l.remote_row)::text)) END)
        AS finding,
    'See converge.conflicts (conflict_type "inserted_twice"). Delete the surplus rows on one node, '
        || format('then dismiss this with DELETE FROM converge.conflict_log WHERE relid = %s '
            || 'AND conflict_type = %L;', l.relid, 'inserted_twice') AS hint,
    NULL AS command
FROM converge.conflict_log l JOIN pg_class c ON c.oid = l.relid
WHERE l.conflict_type = 'inserted_twice'
GROUP BY l.relid, l.origin;
