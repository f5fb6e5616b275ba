-- Findings about the leader, and about the sessions that ask for it or ought to (../leader.sql).
-- ../check.sql lists the columns of these queries.

-- A group whose sessions all write everywhere misses nothing without a leader.  Whether the leader
-- is down or only cut off is for a person to find out, so the call with force is in the hint.
-- code: leader_missing
SELECT 'fail' AS level,
    'leader' AS subject,
    CASE WHEN l.leader IS NULL THEN 'no leader is appointed'
        WHEN l.leader = n.node_name THEN 'this node is the leader, but does not serve'
        ELSE format('the leader "%s" does not answer, or does not serve', l.leader) END AS finding,
    concat(l.reason || ' ', 'Sessions that ask for the leader find no server. ')
        || CASE WHEN l.leader IS NULL THEN 'One is appointed when all nodes run 2.1.0 or later.'
            WHEN NOT converge_internal.can_lead() THEN 'Call converge.check() on a full node.'
            ELSE format(E'%sIf no other node serves them, take the lead:\n'
                    || 'SELECT converge.set_leader(%L, force => true);',
                CASE WHEN l.failover > '0'
                    THEN 'A node that reaches most voters takes over by itself. ' END,
                n.node_name) END AS hint,
    NULL AS command
FROM converge.leadership l, converge.node n
WHERE l.serves IS NOT TRUE AND converge.node_state() = 'member'
    AND (l.failover > '0' OR converge_internal.leader_was_asked()
        OR EXISTS (SELECT FROM converge_internal.leader_defaults d WHERE d.asks));

-- A role is compared if both nodes have it, and either has a value for it.  The cure is to turn the
-- setting on, so there is a command only on the node where it is off.
-- code: leader_setting_differs
SELECT 'warn' AS level,
    concat('setting converge.require_leader', ' of role ' || NULLIF(k.role, '')) AS subject,
    format('sessions%s ask for the leader on %s, but not on %s',
        ' of role "' || NULLIF(k.role, '') || '"',
        CASE WHEN v.here THEN 'this node' ELSE converge_internal.some_of(
            array_agg(format('node "%s"', f.node_name) ORDER BY f.node_name)) END,
        CASE WHEN NOT v.here THEN 'this node' ELSE converge_internal.some_of(
            array_agg(format('node "%s"', f.node_name) ORDER BY f.node_name)) END) AS finding,
    'Where the setting is off, they can write while another node leads. '
        || CASE WHEN v.here THEN 'Call converge.check() there for the command that turns it on.'
            ELSE 'This command turns it on for new sessions.' END AS hint,
    CASE WHEN NOT v.here THEN format('ALTER %sDATABASE %I SET converge.require_leader = on;',
        'ROLE ' || quote_ident(NULLIF(k.role, '')) || ' IN ', current_database()) END AS command
FROM converge_internal.current_facts f,
    (SELECT jsonb_object_agg(d.role, d.asks) FROM converge_internal.leader_defaults d) o (asking),
    jsonb_object_keys(o.asking || (f.about -> 'asking')) k (role),
    LATERAL (SELECT COALESCE(o.asking -> k.role, o.asking -> '') = 'true',
        COALESCE(f.about -> 'asking' -> k.role, f.about -> 'asking' -> '') = 'true') v (here, there)
WHERE v.here <> v.there
    AND (k.role = '' OR k.role IN (SELECT r.rolname::text FROM pg_roles r)
        AND f.about -> 'roles' @> jsonb_build_array(jsonb_build_object('name', k.role)))
GROUP BY k.role, v.here;

-- Workers that ask for the leader follow it from node to node, which does no harm.
-- code: jobs_on_two_nodes
SELECT 'warn' AS level,
    format('table %s', r.relid::regclass) AS subject,
    format('workers on nodes %s have taken rows with SKIP LOCKED in the last hour, so a job can '
        || 'run twice', converge_internal.some_of(array_agg(DISTINCT format('"%s"', t.node_name))))
        AS finding,
    'Run the command on every node, and restart the workers with a connection string that finds '
        || 'the leader: see docs/applications/queues.md. If the workers of each node take only '
        || 'jobs of their own, set the value to off instead.' AS hint,
    string_agg(DISTINCT format('ALTER ROLE %I IN DATABASE %I SET converge.require_leader = on;',
        t.role, current_database()), ' ')
        FILTER (WHERE NOT t.asks AND t.role IN (SELECT o.rolname::text FROM pg_roles o)) AS command
FROM (SELECT n.node_name, r.name, t.role, t.asks
        FROM converge.node n, converge_internal.recent_job_takers t
            JOIN converge_internal.replicated_names r USING (relid)
        UNION ALL
        SELECT f.node_name, t.* FROM converge_internal.current_facts f,
            jsonb_to_recordset(f.about -> 'job_takers') t (name text, role text, asks bool)) t
    JOIN converge_internal.replicated_names r USING (name)
GROUP BY r.relid
HAVING count(DISTINCT t.node_name) > 1 AND NOT bool_and(t.asks);
