-- Findings about the links to peers, resyncs, and the peers' clocks.  ../check.sql lists the
-- columns of these queries.

-- code: link_failed
SELECT 'fail' AS level,
    format('peer %s', p.name) AS subject,
    concat('could not receive changes', ': ' || p.last_error) AS finding,
    'Correct the problem; the connection is retried automatically. '
        || 'See docs/operations/troubleshooting.md.' AS hint,
    NULL AS command
FROM converge.stat_peers p
WHERE p.state = 'failed' AND p.name NOT IN (SELECT a.node_name FROM converge.nodes_away() a);

-- code: login_refused
SELECT 'fail' AS level,
    format('peer %s', l.peer) AS subject,
    format('a new login to the peer fails, so the link will not come back once it is closed. %s',
        l.problem) AS finding,
    'Check the role and pg_hba.conf on the peer, and the password file and certificates on this '
        || 'server. After a reload here, converge.check() tries again at once.' AS hint,
    NULL AS command
FROM converge_internal.refused_logins() l;

-- code: apply_failed
SELECT 'fail' AS level,
    format('peer %s', p.name) AS subject,
    format('could not apply all changes: %s', p.last_error) AS finding,
    'Correct the problem; apply is retried automatically. '
        || COALESCE('It waits for process ' || converge_internal.wait_cause(p.pid) || '.',
            'See also blocked_by in converge.stat_peers.') AS hint,
    NULL AS command
FROM converge.stat_peers p
WHERE p.state = 'streaming' AND p.last_error IS NOT NULL;

-- code: apply_bound
SELECT 'warn' AS level,
    format('peer %s', p.name) AS subject,
    'this node is behind because it applies changes more slowly than they arrive' AS finding,
    'See "Keeping up" in docs/start/sizing.md.' AS hint,
    NULL AS command
FROM converge.stat_peers p JOIN converge.stat_apply() a ON a.name = p.name
WHERE a.busy > 0.8 AND p.lag_seconds > 10 AND p.last_error IS NULL
    AND COALESCE(cardinality(p.blocked_by), 0) = 0;

-- code: link_paused
SELECT 'warn' AS level,
    format('peer %s', p.name) AS subject,
    'replication from this peer is paused' AS finding,
    NULL AS hint,
    format('SELECT converge.peer_resume(%L);', p.name) AS command
FROM converge.stat_peers p
WHERE p.state = 'paused' AND current_setting('converge.exchange', true) = 'on';

-- code: link_one_way
SELECT 'warn' AS level,
    format('peer %s', f.node_name) AS subject,
    'peer does not connect to this node, and receives its changes only through other nodes'
        AS finding,
    format('On node "%s", call converge.add_peer() for "%s".', f.node_name, n.node_name) AS hint,
    NULL AS command
FROM converge_internal.current_facts f, converge.node n
WHERE NOT (f.about -> 'peers') ? n.node_name
    AND f.heard_at >= converge_internal.facts_valid_since();

-- code: clock_skew
SELECT CASE WHEN abs(p.clock_ahead) * 1000 > s.setting::float8 THEN 'fail' ELSE 'warn' END AS level,
    format('peer %s', p.name) AS subject,
    format('clock is %s s %s the local clock', round(abs(p.clock_ahead)::numeric, 1),
        CASE WHEN p.clock_ahead > 0 THEN 'ahead of' ELSE 'behind' END) AS finding,
    'Run NTP on both servers. '
        || 'Beyond converge.max_clock_skew, changes from the node that is ahead are delayed.'
            AS hint,
    NULL AS command
FROM converge.stat_peers p, pg_settings s
WHERE s.name = 'converge.max_clock_skew' AND abs(p.clock_ahead) > 1;

-- A single deadlock is retried at once, so it is not reported.  A conflict between migrations is
-- reported as migration_conflict.
-- code: entry_stuck
SELECT 'fail' AS level,
    format('entry %s of %s', s.seq, s.origin) AS subject,
    concat_ws(': ', format('could not apply transaction from peer "%s"', s.peer),
        NULLIF(concat_ws(' ', s.operation, s."table", s.key), ''), s.error) AS finding,
    CASE WHEN c.client IS NOT NULL
        THEN format('It waits for process %1$s. Let that transaction finish, or call '
            || 'pg_terminate_backend(%1$s); apply is retried automatically.', c.client)
        ELSE concat(CASE WHEN s.command IS NOT NULL
                THEN 'Use this command only as a last resort. ' END,
            'Correct the problem (see converge.stuck_entries); apply is retried automatically.')
        END AS hint,
    CASE WHEN c.client IS NULL THEN s.command || ';' END AS command
FROM converge.stuck_entries s,
    substring(s.command, '^SELECT pg_terminate_backend[(]([0-9]+)') c (client)
WHERE (s.sqlstate <> '40P01' OR s.attempts > 1)
    AND s.error IS NOT NULL AND converge_internal.conflicting_command(s.error) IS NULL;

-- code: resync_running
SELECT 'warn' AS level,
    format('peer %s', r.peer) AS subject,
    format('resync is %s rows: %s of %s received, %s merged',
        r.state, r.rows_received, r.rows_total, r.rows_merged) AS finding,
    'Wait for it to finish; see converge.stat_resync.' AS hint,
    NULL AS command
FROM converge.stat_resync r
WHERE r.active;

-- code: resync_failed
SELECT 'fail' AS level,
    format('peer %s', r.peer) AS subject,
    format('could not continue resync: %s', r.last_error) AS finding,
    'Correct the problem; the resync is then retried. See also converge.stuck_entries.' AS hint,
    NULL AS command
FROM converge.stat_resync r
WHERE r.ended_at IS NULL AND NOT r.active AND r.last_error IS NOT NULL;
