-- Findings about changes of a table's key that are not finished.  ../check.sql lists the columns of
-- these queries.

-- code: key_pending
SELECT 'warn' AS level,
    format('table %s', t."table") AS subject,
    'table has a primary key, but is still replicated without a key' AS finding,
    'Run this command on one node, when all nodes have the primary key and are in sync.' AS hint,
    format('SELECT converge.change_key(%L);', converge_internal.qualified(t."table")) AS command
FROM converge.tables t
WHERE t.keyless AND EXISTS (SELECT FROM pg_index i
    WHERE i.indrelid = t."table" AND i.indisprimary AND i.indimmediate AND i.indisvalid
        AND NOT i.indisexclusion AND NOT EXISTS (SELECT FROM pg_attribute a
            WHERE a.attrelid = i.indrelid AND a.attgenerated <> ''
                AND a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1])));

-- code: key_changing
-- needs: converge.key_holds
SELECT CASE n.state WHEN 'unreachable' THEN 'fail' ELSE 'warn' END AS level,
    format('table %s', h.relid::regclass) AS subject,
    format('writers wait while node "%s" is changing the table''s key', n.node_name) AS finding,
    CASE n.state WHEN 'unreachable'
        THEN 'Start that node, or call converge.forget_peer() if it is permanently lost.'
        ELSE 'Wait for the migration on that node, or cancel it.' END AS hint,
    NULL AS command
FROM (SELECT DISTINCT k.relid FROM converge.key_holds k WHERE k.relid <> 0 AND k.stamp > 0) h
    JOIN converge.nodes n ON n.node_name = converge_internal.key_holder(h.relid);

-- code: key_awaited
-- needs: converge.key_holds WHERE stamp < 0
SELECT 'warn' AS level,
    format('table %s', h.relid::regclass) AS subject,
    format('writers wait for a change of the table''s key that node "%s" made in this node''s '
        'absence', split_part(h.holder, '~', 1)) AS finding,
    converge_internal.backlog_obstacle() AS hint,
    NULL AS command
FROM (SELECT DISTINCT k.relid, converge_internal.key_holder(k.relid) AS holder
    FROM converge.key_holds k WHERE k.stamp < 0) h
WHERE h.holder IS NOT NULL;

-- code: key_change_missed
-- needs: converge.command_results WHERE error IS NOT NULL
SELECT 'fail' AS level,
    format('table %I.%I', n.facts ->> 'schema', n.facts ->> 'table') AS subject,
    'the other nodes changed the key before the table was replicated on this node' AS finding,
    'Run the same migration on this node.' AS hint,
    NULL AS command
FROM converge.command_results r JOIN converge.notes n ON n.id = r.id
WHERE r.error IS NOT NULL AND n.kind = 'key_change';
