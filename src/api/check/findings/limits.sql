-- Findings about limits that are about to be reached.  ../check.sql lists the columns of these
-- queries.

-- code: log_nearly_full
SELECT 'warn' AS level,
    'change log' AS subject,
    format('change log uses %s of %s; above that, changes are removed before all nodes have them',
        pg_size_pretty(n.log_bytes), current_setting('converge.max_log_size')) AS finding,
    COALESCE(
        (SELECT format('Node "%s" lags most. Reconnect it, remove it with converge.forget_peer() '
                || 'if it is permanently gone, or increase converge.max_log_size.', h.node_name)
            FROM converge.hints h WHERE NOT h.forgotten ORDER BY h.kept_entries DESC LIMIT 1),
        'Increase converge.max_log_size.') AS hint,
    NULL AS command
FROM converge.stat_node n
WHERE n.log_bytes > 0.8 * pg_size_bytes(current_setting('converge.max_log_size'));

-- The warning begins when half of converge.max_hint_age is over, unless the node is due back
-- before then.
-- code: log_expires
SELECT 'warn' AS level,
    format('node %s', h.node_name) AS subject,
    format('changes retained for the node can be removed after %s',
        date_trunc('second', h.expires_at)) AS finding,
    'Reconnect the node before then, remove it with converge.forget_peer() if it is permanently '
        || 'gone, or increase converge.max_hint_age.' AS hint,
    NULL AS command
FROM converge.hints h
WHERE NOT h.available AND h.kept_entries > 0
    AND h.expires_at < now() + current_setting('converge.max_hint_age', true)::interval / 2
    AND NOT EXISTS (SELECT FROM converge.nodes_away() a
        WHERE a.node_name = h.node_name AND a.due_at < h.expires_at);

-- code: replica_ids_low
SELECT 'warn' AS level,
    'replica ids' AS subject,
    format('%s of 1024 replica ids are in use', count(*)) AS finding,
    'See "Replica ids" in docs/reference/limits.md.' AS hint,
    NULL AS command
FROM converge.origins
HAVING count(*) > 768;
