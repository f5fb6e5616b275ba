-- Findings about damage to this node's files.  ../check.sql lists the columns of these queries.

-- code: rows_outvoted
-- needs: converge.damage
SELECT 'fail' AS level,
    format('table %s', d.relid::regclass) AS subject,
    format('about %s rows differ from those of most nodes', d.outvoted) AS finding,
    'These are too many to replace automatically, so this node is not ready while another one is. '
        || 'Look at them with converge.compare(). If the other nodes are right, this command takes '
        || 'their version, and keeps ours in converge.losses.' AS hint,
    format('SELECT converge.repair(%L, %L, keep => ''there'');',
        converge_internal.qualified(d.relid), c.peer) AS command
FROM converge.damage d JOIN converge.comparisons c USING (relid)
WHERE d.kind = 'outvoted' AND current_setting('converge.auto_repair', true) = 'on';

-- code: index_damaged
-- needs: converge.damage
SELECT 'fail' AS level,
    format('table %s', d.relid::regclass) AS subject,
    format('index %s does not match the rows', i.oid::regclass) AS finding,
    'Queries may miss rows, and a key may be stored twice. If this command finds such a key, '
        || 'delete one of its rows by ctid, with session_replication_role = replica and '
        || 'converge.always_capture = off.' AS hint,
    format('REINDEX TABLE %s;', converge_internal.qualified(x.indrelid)) AS command
FROM converge.damage d JOIN pg_class i ON i.relfilenode = d.index_file
    JOIN pg_index x ON x.indexrelid = i.oid
WHERE d.kind = 'index';

-- code: rows_unreadable
-- needs: converge.damage
SELECT 'fail' AS level,
    format('table %s', d.relid::regclass) AS subject,
    CASE WHEN d.parts IS NULL THEN 'rows were lost to damage'
        ELSE format('pages of %s cannot be read', d.parts) END
        || ', so this node is not ready' AS finding,
    'Check the disks of this node. ' || CASE
        WHEN p.name IS NULL THEN 'It has no peer, so restore it from a backup.'
        WHEN d.is_metadata THEN 'Its replication metadata cannot be repaired: call '
            || 'converge.leave_group(), and join again with an empty database.'
        WHEN b.node_name IS NOT NULL THEN 'Once an office has all that this branch has written, '
            || 'replace it by a new branch with an empty database.'
        ELSE 'Then run this as a superuser, one statement at a time. It gives up what cannot be '
            || 'read, and copies those rows from a peer. VACUUM FULL locks its table.' END AS hint,
    CASE WHEN p.name IS NOT NULL AND NOT d.is_metadata AND b.node_name IS NULL THEN concat(
        E'SET zero_damaged_pages = on;\nVACUUM FULL ' || d.parts
            || E';\nRESET zero_damaged_pages;\n',
        format('SELECT converge.refill(%L, %L);', converge_internal.qualified(d.relid), p.name))
        END AS command
FROM (SELECT d.relid, string_agg(converge_internal.qualified(c.oid), ', ' ORDER BY c.relkind DESC)
            FILTER (WHERE c.oid IS NOT NULL) AS parts,
        bool_or(EXISTS (SELECT FROM pg_class o WHERE o.relnamespace = 'converge'::regnamespace
            AND o.oid <> d.relid AND c.oid IN (o.oid, o.reltoastrelid))) AS is_metadata
        FROM converge.damage d JOIN pg_class t ON t.oid = d.relid
            LEFT JOIN pg_class c ON c.relfilenode = d.index_file AND d.index_file <> 0
        WHERE d.kind = 'unreadable' GROUP BY d.relid) d
    LEFT JOIN converge_internal.peer_to_compare p ON true
    LEFT JOIN (converge.branch_values b JOIN converge.node n USING (node_name)) ON true;

-- code: comparison_failed
-- needs: converge.comparisons WHERE last_error IS NOT NULL
SELECT CASE WHEN c.last_sqlstate IN ('XX001', 'XX002', '58030') THEN 'fail' ELSE 'warn' END
        AS level,
    format('table %s', c.relid::regclass) AS subject,
    format('the comparison with peer "%s" has failed with SQLSTATE %s', c.peer, c.last_sqlstate)
        AS finding,
    'Differences go unnoticed until a comparison succeeds. converge.stat_compare has the error, '
        || 'which may be the peer''s.'
        || CASE WHEN b.node_name IS NULL THEN ' This command compares the table now.' ELSE '' END
        AS hint,
    CASE WHEN b.node_name IS NULL THEN
        format('SELECT converge.repair(%L, %L);', converge_internal.qualified(c.relid), c.peer) END
        AS command
FROM converge.comparisons c JOIN pg_class t ON t.oid = c.relid
    LEFT JOIN (converge.branch_values b JOIN converge.node n USING (node_name)) ON true
WHERE c.last_error IS NOT NULL AND c.peer IS NOT NULL
    AND c.relid NOT IN (SELECT relid FROM converge.damage)
    -- a lock, a migration or a broken connection passes, so it counts only after a day
    AND (c.last_sqlstate !~ '^(08|40|55|57|42P01|42704)' OR c.tried_at > c.compared_at
        + current_setting('converge.compare_interval', true)::interval + interval '1 day');

-- code: view_refreshed_late
-- needs: converge.damage
SELECT 'warn' AS level,
    format('materialized view %s', d.relid::regclass) AS subject,
    'its refresh was interrupted on this node, so it may show later rows than on the others'
        AS finding,
    'The next refresh makes it the same on all nodes.' AS hint,
    format('REFRESH MATERIALIZED VIEW %s;', converge_internal.qualified(d.relid)) AS command
FROM converge.damage d JOIN pg_class v ON (v.oid, v.relfilenode) = (d.relid, d.index_file)
WHERE d.kind = 'late view';

-- code: view_not_populated
-- needs: converge.damage
SELECT 'warn' AS level,
    format('materialized view %s', d.relid::regclass) AS subject,
    'its query has failed on this node, so it is not populated here' AS finding,
    'This command shows the error, or populates the view once the problem is corrected. Begin '
        || 'with views that read no other. Replication goes on meanwhile.' AS hint,
    format('REFRESH MATERIALIZED VIEW %s;', converge_internal.qualified(d.relid)) AS command
FROM converge.damage d JOIN pg_class v ON (v.oid, v.relfilenode) = (d.relid, d.index_file)
WHERE d.kind = 'empty view';
