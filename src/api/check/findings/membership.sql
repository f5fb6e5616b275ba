-- Findings about this node's membership in its group, and about node names.  ../check.sql lists the
-- columns of these queries.

-- A restored dump has the same settings.  For that, and for converge.auto_join, the row "sync" says
-- what to do.
-- code: creation_unfinished
SELECT 'fail' AS level,
    format('node %s', current_setting('converge.node_name')) AS subject,
    'converge.create_group() has not finished, so no node can join' AS finding,
    'If the call has failed or was canceled, call it again.' AS hint,
    NULL AS command
FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase
WHERE d.datname = current_database() AND s.setrole = 0
    AND EXISTS (SELECT FROM unnest(s.setconfig) c WHERE starts_with(c, 'converge.accept_peers='))
    AND NOT converge_internal.name_is_dumped()
    AND NOT EXISTS (SELECT FROM converge_internal.auto_join_wish())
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
SELECT 'fail' AS level,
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
    'Call converge.detach_copy() on the copy, or stop it. After a failover, stop the old primary.'
        AS hint,
    NULL AS command
FROM converge.duplicate_nodes() d;

-- code: group_duplicated
SELECT 'fail' AS level,
    format('node %s', current_setting('converge.node_name')) AS subject,
    format('node "%s" calls this node as a member of a different group, which is %s',
        c.node_name, CASE WHEN c.is_older THEN 'older' ELSE 'newer' END) AS finding,
    'Keep the group that has your data. On the servers of the other, list one of its members in '
        'converge.peers, save what you need, and replace the database with an empty one.' AS hint,
    NULL AS command
FROM converge_internal.rival_callers() c;

-- A node with that name may be about to join, so this is no failure.
-- code: node_name_unknown
SELECT 'warn' AS level,
    u.subject,
    format('%s names node "%s", which is not a member of the group', u.user_of_name, u.name)
        AS finding,
    concat(u.effect, ' Unless that node is yet to join, take the exact name from converge.nodes.')
        AS hint,
    NULL AS command
FROM (SELECT 'setting converge.topology' AS subject, 'the setting' AS user_of_name,
            split_part(place, '=', 1) AS name,
            'If the name is misspelled, a node may be counted in the wrong datacenter.' AS effect
        FROM converge_internal.group_settings() s, string_to_table(s.value, ', ') place
        WHERE s.name = 'converge.topology'
        UNION ALL
        SELECT format('table %s', t.tgrelid::regclass), format('trigger "%s"', t.tgname),
            split_part(encode(t.tgargs, 'escape'), E'\\000', 1),
            'The trigger rejects writes on all nodes.'
        FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
        WHERE p.proname = 'only_at' AND p.pronamespace = 'converge'::regnamespace
            AND t.tgparentid = 0 AND t.tgenabled <> 'D') u
WHERE EXISTS (SELECT FROM converge.nodes n WHERE n.is_local AND n.state = 'active')
    AND u.name NOT IN (SELECT n.node_name FROM converge_internal.stat_get_nodes() n
        UNION ALL SELECT p.name FROM converge.stat_get_peers() p);

-- code: catching_up
-- needs: converge.behind
SELECT 'warn' AS level,
    'this node' AS subject,
    'writers wait until this node has again what it had before its restore or promotion' AS finding,
    'To go on without a peer, call converge.peer_pause(). ' || converge_internal.backlog_obstacle()
        AS hint,
    NULL AS command
FROM converge.behind;
