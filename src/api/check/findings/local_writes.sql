-- Findings about writes that have bypassed replication, or will.  ../check.sql lists the columns of
-- these queries.

-- code: writes_stayed_local
-- needs: converge.local_writes
SELECT 'warn' AS level,
    format('table %s', w.relid::regclass) AS subject,
    format('writes since %s were not replicated, because of %s',
        date_trunc('second', min(w.since)),
        string_agg(DISTINCT CASE WHEN w.as_replica THEN 'session_replication_role = replica'
            ELSE 'disabled triggers' END, ' and ')) AS finding,
    format('This query lists the rows that differ. Call converge.repair(%L, %L, keep), where keep '
        || 'is ''here'' for this node''s version or ''there'' for the peer''s. Do so before '
        || 'the daily automatic comparison, which would insert the deleted rows again.',
        converge_internal.qualified(w.relid), p.name)
        || CASE WHEN current_setting('converge.always_capture', true) = 'on' THEN ''
            ELSE ' To replicate such writes, set converge.always_capture.' END AS hint,
    format('SELECT * FROM converge.compare(%L, %L);', converge_internal.qualified(w.relid), p.name)
        AS command
FROM converge.local_writes w
    JOIN converge_internal.replicated_names r USING (relid),
    converge_internal.peer_to_compare p
WHERE NOT EXISTS (SELECT FROM converge.comparisons c
    WHERE c.relid = w.relid AND c.peer IS NOT NULL AND c.compared_at > w.since)
GROUP BY w.relid, p.name;

-- code: triggers_outdated
SELECT 'warn' AS level,
    'setting converge.always_capture' AS subject,
    format('writes with session_replication_role = replica are not replicated for %s',
        converge_internal.some_of(array_agg(r.name ORDER BY r.name))) AS finding,
    'The replication triggers of these tables were created by an earlier release. Each call '
        || 'briefly blocks writes to its table.' AS hint,
    string_agg(format('SELECT converge.upgrade_triggers(%L);', r.name), ' ' ORDER BY r.name)
        AS command
FROM converge_internal.replicated_names r
    JOIN pg_trigger t ON t.tgrelid = r.relid AND t.tgname = '!converge_capture'
WHERE t.tgenabled = 'O' AND current_setting('converge.always_capture', true) = 'on'
HAVING count(*) > 0;
