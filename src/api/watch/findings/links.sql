-- Links to peers, and the peers' clocks.

-- code: link_failed
SELECT 'fail' AS level,
    format('peer %s', p.name) AS subject,
    concat('could not receive changes', ': ' || p.last_error) AS finding,
    'Remove the cause, and the link reconnects by itself. '
        || 'See "Troubleshooting" in docs/operations.md.' AS hint,
    NULL AS command
FROM converge.stat_peers p
WHERE p.state = 'failed';

-- code: apply_failed
SELECT 'fail' AS level,
    format('peer %s', p.name) AS subject,
    format('could not apply all changes: %s', p.last_error) AS finding,
    'Remove the cause, and the changes are retried. '
        || 'See also blocked_by in converge.stat_peers.' AS hint,
    NULL AS command
FROM converge.stat_peers p
WHERE p.state = 'streaming' AND p.last_error IS NOT NULL;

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
    'peer has no link to this node, and gets its changes only through other nodes' AS finding,
    format('Add "%s" to converge.peers on node "%s".', n.node_name, f.node_name) AS hint,
    NULL AS command
FROM converge.current_facts f, converge.node n
WHERE NOT (f.about -> 'peers') ? n.node_name;

-- code: clock_skew
SELECT CASE WHEN abs(p.clock_ahead) * 1000 > s.setting::float8 THEN 'fail' ELSE 'warn' END AS level,
    format('peer %s', p.name) AS subject,
    format('clock is %s s %s the local clock', round(abs(p.clock_ahead)::numeric, 1),
        CASE WHEN p.clock_ahead > 0 THEN 'ahead of' ELSE 'behind' END) AS finding,
    'Run NTP on both servers. '
        || 'Beyond converge.max_clock_skew, changes of the faster one are held back.' AS hint,
    NULL AS command
FROM converge.stat_peers p, pg_settings s
WHERE s.name = 'converge.max_clock_skew' AND abs(p.clock_ahead) > 1;
