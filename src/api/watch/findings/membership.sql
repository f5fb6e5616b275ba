-- This node's place in its group.

-- code: creation_unfinished
SELECT 'fail' AS level,
    format('node %s', current_setting('converge.node_name')) AS subject,
    'converge.create_group() has not finished, so no node can join' AS finding,
    'If it has failed or was canceled, call it again.' AS hint,
    NULL AS command
FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase
WHERE d.datname = current_database() AND s.setrole = 0
    AND EXISTS (SELECT FROM unnest(s.setconfig) c WHERE starts_with(c, 'converge.accept_peers='))
    AND NOT EXISTS (SELECT FROM converge.roster)
    AND NOT EXISTS (SELECT FROM converge.stat_get_members());

-- code: join_unfinished
SELECT 'fail' AS level,
    format('node %s', n.node_name) AS subject,
    'node has not finished joining, and rejects writes' AS finding,
    'See converge.stat_join. If converge.join_group() has failed or was canceled, call it again.'
        AS hint,
    NULL AS command
FROM converge.nodes n
WHERE n.is_local AND n.state = 'joining';

-- code: node_left
SELECT 'warn' AS level,
    format('node %s', n.node_name) AS subject,
    'node has left its group, and rejects writes' AS finding,
    'To rejoin, use a new database and a new name.' AS hint,
    NULL AS command
FROM converge.nodes n
WHERE n.is_local AND n.state = 'left';

-- code: peer_removed
SELECT 'warn' AS level,
    format('peer %s', p.name) AS subject,
    'peer is no longer a member of the group, but is still in converge.peers' AS finding,
    NULL AS hint,
    format('SELECT converge.remove_peer(%L);', p.name) AS command
FROM converge.stat_get_peers() p JOIN converge.stat_get_members() m ON m.node_name = p.name
WHERE m.forgotten;

-- code: node_duplicated
SELECT 'fail' AS level,
    format('node %s', d.node_name) AS subject,
    concat('two servers are running under this node name',
        ', and the one at ' || d.client_host || ' is refused') AS finding,
    'Stop the copy, or set converge.exchange to off there. After a failover, stop the old primary.'
        AS hint,
    NULL AS command
FROM converge.duplicate_nodes() d;
