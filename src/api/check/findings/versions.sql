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

-- Release 1.2.3 is stored as 1002003, and 0.1.0, which does not report its version, as 0.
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
    LATERAL (SELECT CASE WHEN v.release = 0 THEN '0.1' ELSE
        concat_ws('.', v.release / 1000000, v.release / 1000 % 1000, v.release % 1000) END
        AS version) r
WHERE r.version <> substring(x.extversion, '^\d+\.\d+\.\d+');
