-- Findings about the terms of branches.  ../check.sql lists the columns of these queries.

-- code: branch_table_unset
-- needs: converge.branch_values
SELECT 'warn' AS level,
    format('schema %s', c.relnamespace::regnamespace) AS subject,
    format('branches have no rows of %s, since nobody has set the access',
        converge_internal.some_of(array_agg(n.name ORDER BY n.name))) AS finding,
    'Call converge.set_branch_access() for each table at an office, with read => ''none'' if '
        || 'branches do not need it.' AS hint,
    NULL AS command
FROM converge.branch_tables t JOIN pg_class c ON c.oid = t."table",
    converge_internal.qualified(t."table") n (name)
WHERE NOT t.is_set AND t.read = 'none'
    AND EXISTS (SELECT FROM converge.branch_values b
        WHERE b.node_name NOT IN (SELECT m.node_name FROM converge.members m WHERE m.forgotten))
GROUP BY c.relnamespace;

-- code: branch_copying
-- needs: converge.stale_tables
SELECT 'warn' AS level,
    format('table %s', t."table") AS subject,
    'the terms of this branch have changed, and the table has yet to be copied again' AS finding,
    'The copy is made automatically once an office has all that this branch has written.' AS hint,
    NULL AS command
FROM converge.branch_tables t
WHERE t."table" IN (SELECT s.relid FROM converge.stale_tables s);

-- Only the office to which a branch is linked has its latest facts.
-- code: branch_differs
-- needs: converge.branch_values
SELECT 'fail' AS level,
    format('branch %s', d.node_name) AS subject,
    format('rows of %s differ from those of the office',
        converge_internal.some_of(array_agg(d.name ORDER BY d.name))) AS finding,
    'converge.differences on the branch lists them. This command replaces the branch''s rows by '
        || 'the office''s, except for writes that the office has never had. If the office is '
        || 'wrong, first copy what you need from the branch.'
        || CASE WHEN d.is_local THEN ' Run it at an office: ' || c.command ELSE '' END AS hint,
    CASE WHEN NOT d.is_local THEN c.command END AS command
FROM (SELECT n.node_name, o.name, true AS is_local
        FROM converge.node n, converge_internal.differing_at_branch o
        UNION ALL
        SELECT f.node_name, r.name, false
        FROM converge.peer_facts f JOIN converge.branch_values b USING (node_name)
            JOIN converge.stat_get_peers() p ON p.name = f.node_name AND p.state <> 'unlinked'
            JOIN converge_internal.replicated_names r ON f.about -> 'differing' ? r.name) d,
    format('SELECT converge.reinitialize_branches(%L);', ARRAY[d.node_name]) c (command)
GROUP BY d.node_name, d.is_local, c.command;

-- A key stays within one branch if it pairs the split columns of its tables.  A referenced column
-- in the table's key can only change by a delete.
-- code: branch_foreign_key
-- needs: converge.branch_access
SELECT 'warn' AS level,
    format('table %s', k.conrelid::regclass) AS subject,
    format(f.finding, k.conname, k.confrelid::regclass) AS finding,
    'Let branches read all rows of the other table, or split both tables and include the split '
        || 'column in the foreign key.' AS hint,
    NULL AS command
FROM pg_constraint k
    JOIN converge.branch_tables c ON c."table" = COALESCE(pg_partition_root(k.conrelid), k.conrelid)
    JOIN converge.branch_tables p
        ON p."table" = COALESCE(pg_partition_root(k.confrelid), k.confrelid),
    LATERAL (SELECT COALESCE(bool_or(ca.attname = c.by AND pa.attname = p.by), false) AS is_paired,
            bool_and(pa.attname IN (SELECT a.attname
                FROM converge.replicated r
                    JOIN pg_attribute a ON a.attrelid = r.relid AND a.attnum = ANY (r.key_columns)
                WHERE r.relid = p."table")) AS is_on_key
        FROM unnest(k.conkey, k.confkey) u (child, parent)
            JOIN pg_attribute ca ON ca.attrelid = k.conrelid AND ca.attnum = u.child
            JOIN pg_attribute pa ON pa.attrelid = k.confrelid AND pa.attnum = u.parent) x,
    LATERAL (SELECT 'branches can write rows whose parents they cannot read: foreign key "%s" '
            || 'refers to table %s' AS finding
        WHERE c.write <> 'none' AND p.read <> 'all'
            AND NOT (x.is_paired AND p.read = 'own' AND c.write = 'own')
        UNION ALL
        SELECT 'branches cannot read all rows whose parents they can delete or change: foreign '
            || 'key "%s" refers to table %s'
        WHERE p.write <> 'none' AND (p.deletes OR NOT x.is_on_key) AND c.read <> 'all'
            AND NOT (x.is_paired AND c.read = 'own' AND p.write = 'own')) f
WHERE k.contype = 'f' AND k.conparentid = 0;
