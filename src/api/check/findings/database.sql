-- Findings about properties of the database in which peers differ from this node
-- (../properties.sql).  ../check.sql lists the columns of these queries.

-- There is a command only where the peer has left the default, so that no command undoes a REVOKE.
-- Settings that only tune a server may well differ, and get the level "ok".
-- code: database_differs
SELECT CASE WHEN d.kind IN ('comment', 'connection limit') OR d.name IN (SELECT s.name
            FROM pg_settings s WHERE s.category ~ '^(Resource|Query Tuning|Reporting|Statistics)')
        THEN 'ok' ELSE 'warn' END AS level,
    d.subject,
    format('%s is %s on this node, but %s on %s %s', d.subject,
        COALESCE('"' || d.here || '"', 'the default'),
        COALESCE('"' || d.there || '"', 'the default'),
        CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
        converge_internal.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name)))
            AS finding,
    CASE WHEN d.kind = 'locale' THEN 'Text can be sorted and converted differently. '
            || 'Replace one node with a database that has the locale of the others.'
        WHEN d.there IS NULL
            THEN 'Call converge.check() on the peer, or restore the default on this node.'
        WHEN d.missing_role IS NOT NULL
            THEN format('Create role %I, and run %s', d.missing_role, d.command)
        WHEN d.is_secret THEN format('With the value that the peer has, run %s', d.command)
        ELSE 'This command adopts the value of the peer.' END AS hint,
    CASE WHEN d.missing_role IS NULL AND NOT d.is_secret THEN d.command END AS command
FROM converge_internal.current_facts f,
    converge_internal.property_differences(f.about -> 'properties') d
WHERE d.is_compared
GROUP BY d.kind, d.name, d.subject, d.here, d.there, d.command, d.is_secret, d.missing_role;

-- A table that may contain secrets may as well hold values that belong to one node, so its level is
-- "ok".
-- code: extension_rows_differ
SELECT CASE WHEN d.is_secret THEN 'ok' ELSE 'warn' END AS level,
    format('table %s', d.name) AS subject,
    format('rows of an extension differ on peer "%s": it has %s, and this node has %s',
        d.node_name, d.there, d.here) AS finding,
    'These rows are not replicated. Make the same change on every node.' AS hint,
    NULL AS command
FROM converge_internal.undumped_differences() d
WHERE d.kind = 'table';

-- code: user_mapping_differs
SELECT 'warn' AS level,
    format('user mapping %s', d.name) AS subject,
    format('user mapping %s on this node, but %s on peer "%s"',
        COALESCE('has the options (' || d.here || ')', 'does not exist'),
        COALESCE('has the options (' || d.there || ')', 'does not exist'), d.node_name) AS finding,
    'Options may be secret, and are not copied. Add what is missing with CREATE or ALTER USER '
        || 'MAPPING.' AS hint,
    NULL AS command
FROM converge_internal.undumped_differences() d
WHERE d.kind = 'user mapping';
