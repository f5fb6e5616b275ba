-- Findings about upgrades that are not finished.  ../check.sql lists the columns of these queries.

-- code: extension_outdated
SELECT 'warn' AS level,
    'extension pg_converge' AS subject,
    format('version %s is installed, but this database still has version %s',
        a.default_version, x.extversion) AS finding,
    NULL AS hint,
    'ALTER EXTENSION pg_converge UPDATE;' AS command
FROM pg_available_extensions() a JOIN pg_extension x ON x.extname = a.name
WHERE a.name = 'pg_converge' AND x.extversion <> a.default_version;

-- code: node_too_old
SELECT 'fail' AS level,
    format('node %s', o.node_name) AS subject,
    format('node "%s" runs pg_converge %s, but this node needs %s or later', o.node_name,
        o.version, o.needed) AS finding,
    'Upgrade that node, and run ALTER EXTENSION pg_converge UPDATE on it. '
        || 'Its unsent changes are kept.' AS hint,
    NULL AS command
FROM converge_internal.outdated_nodes() o;

-- Release 1.2.3 is stored as 1002003.  One that is only presumed has the time 1.
-- code: version_differs
SELECT 'warn' AS level,
    format('node %s', v.node_name) AS subject,
    format('node runs pg_converge %s, but this node runs %s', r.version, x.extversion) AS finding,
    'Upgrade all nodes to the same version, one at a time. '
        || 'New features stay off until then.' AS hint,
    NULL AS command
FROM converge.member_versions v
    JOIN converge.members m ON m.node_name = v.node_name AND NOT m.forgotten
    JOIN pg_extension x ON x.extname = 'pg_converge',
    LATERAL (SELECT concat_ws('.', v.release / 1000000, v.release / 1000 % 1000, v.release % 1000)
        AS version) r
WHERE v.heard_at > 1 AND r.version <> substring(x.extversion, '^\d+\.\d+\.\d+')
    AND v.node_name NOT IN (SELECT o.node_name FROM converge_internal.outdated_nodes() o);
