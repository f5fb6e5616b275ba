-- Findings about properties of the database in which peers differ from this node
-- (../properties.sql).  ../check.sql lists the columns of these queries.

-- There is a command only where the peer has left the default, and if it gives no right and affects
-- no other database.  Settings that only tune a server may well differ, and get the level "ok".
-- Differences in rights have two choices (../../mend/access_choices.sql).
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
        WHEN s.is_safe THEN 'This command adopts the value of the peer.'
        ELSE format(E'If the value of the peer is right, adopt it:\n%s', d.command) END AS hint,
    CASE WHEN d.missing_role IS NULL AND NOT d.is_secret AND s.is_safe THEN d.command END AS command
FROM converge_internal.current_facts f,
    converge_internal.property_differences(f.about -> 'properties') d,
    LATERAL (SELECT d.kind IN ('comment', 'connection limit', 'setting')
        AND lower(d.name) !~ '_preload_libraries$|^(role|session_authorization)$|read_only$'
        AND lower(d.name) NOT IN (SELECT lower(k.name) FROM pg_settings k
            WHERE k.context <> 'user')) s (is_safe)
WHERE d.is_compared AND d.kind NOT IN ('membership', 'privilege')
GROUP BY d.kind, d.name, d.subject, d.here, d.there, d.command, d.is_secret, d.missing_role,
    s.is_safe
UNION ALL
SELECT 'warn', d.subject,
    format('%s is "%s" on this node, but "%s" on %s %s', d.subject, d.here, d.there,
        CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
        converge_internal.some_of(array_agg(format('"%s"', d.node_name) ORDER BY d.node_name))),
    'Such changes are not replicated, so make them on each node. This query prints the command '
        || 'that takes the right away, and then the one that gives it. Run one of them.',
    format('SELECT meaning, command FROM converge.choices() WHERE subject = %L;', d.subject)
FROM converge_internal.role_differences d
GROUP BY d.subject, d.here, d.there;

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
