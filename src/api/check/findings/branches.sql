-- Findings about the terms of branches.  ../check.sql lists the columns of these queries.

-- code: branch_table_unset
-- needs: converge.branch_values
SELECT 'warn' AS level,
    format('schema %s', c.relnamespace::regnamespace) AS subject,
    format(CASE t.read WHEN 'none' THEN 'branches have no rows of %s, since nobody has set the '
            || 'access' WHEN 'own' THEN 'the rule of the schema would now split %s otherwise'
            ELSE 'branches still read all rows of %s, which no rule would open now' END,
        converge_internal.some_of(array_agg(n.name ORDER BY n.name))) AS finding,
    concat('Call converge.set_branch_access() for each table at an office, with read => ''none'' '
        || 'if branches do not need it. For a whole schema, see converge.set_schema_access().',
        ' Not placed by the rule for future tables: ' || converge_internal.some_of(
            array_agg(n.name || ', because ' || u.reason ORDER BY n.name)
                FILTER (WHERE u.reason IS NOT NULL)) || '.') AS hint,
    NULL AS command
FROM converge.branch_tables t JOIN pg_class c ON c.oid = t."table"
    LEFT JOIN converge.unplaced_tables u ON u.relid = c.oid,
    converge_internal.qualified(t."table") n (name)
WHERE (NOT t.is_set AND t.read = 'none' OR t.by_rule AND t.read <> 'none' AND u.reason IS NOT NULL)
    AND EXISTS (SELECT FROM converge.branch_values b
        WHERE b.node_name NOT IN (SELECT m.node_name FROM converge.members m WHERE m.forgotten))
GROUP BY c.relnamespace, t.read;

-- add_branch() refuses such a value, but only if a table is split by then.
-- code: branch_value_unfit
-- needs: converge.branch_values
SELECT 'warn' AS level,
    format('branch %s', v.branch) AS subject,
    format('no column by which a table is split can hold %s, so the branch has no such rows',
        converge_internal.some_of(array_agg(quote_literal(v.value) ORDER BY v.value))) AS finding,
    'Call converge.add_branch() at an office with the right values, separated by commas.' AS hint,
    NULL AS command
FROM converge_internal.unfit_values() v
WHERE v.branch NOT IN (SELECT m.node_name FROM converge.members m WHERE m.forgotten)
GROUP BY v.branch;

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

-- Nobody runs check() in a shop.  The values stay there, so the office cannot end this by itself.
-- code: branch_has_losses
-- needs: converge.branch_values
SELECT 'warn' AS level,
    format('branch %s', f.node_name) AS subject,
    concat(converge_internal.counted((f.about -> 'losses')::int8, 'loss is', 'losses are'),
        ' on record there, and not reviewed', ' (' || (
            SELECT converge_internal.some_of(array_agg(r.name ORDER BY r.name))
            FROM converge_internal.replicated_names r WHERE f.about -> 'losing' ? r.name) || ')')
        AS finding,
    'If this office has the same losses on record, acknowledging them here ends them there too. '
        || 'Others are only in converge.losses on the branch, where converge.check() says how to '
        || 'repair them. To list them and mark them as reviewed, run this on the branch, as a '
        || 'superuser: SELECT * FROM converge.acknowledge();' AS hint,
    NULL AS command
FROM converge.peer_facts f JOIN converge.branch_values b USING (node_name)
    JOIN converge.stat_get_peers() p ON p.name = f.node_name AND p.state <> 'unlinked'
WHERE jsonb_typeof(f.about -> 'losses') = 'number'
    AND f.node_name NOT IN (SELECT m.node_name FROM converge.members m WHERE m.forgotten);

-- A key stays within one branch if it, or a wider key beside it, pairs the split columns of its
-- tables.  Between tables with read => 'own' that is taken for granted, since a branch refers only
-- to rows that it has; the preview of set_schema_access() counts those that cross.
-- A referenced column in the table's key can only change by a delete.  A schema may have
-- hundreds of such keys, so it gets one row for each of the three remedies.
-- code: branch_foreign_key
-- needs: converge.branch_access
SELECT 'warn' AS level,
    format('schema %s', k.connamespace::regnamespace) AS subject,
    format('%s: %s', f.finding, converge_internal.some_of(
        array_agg(format('"%s" of table %s', k.conname, k.conrelid::regclass) ORDER BY k.conname)))
        AS finding,
    f.hint || COALESCE(' For the first such key, that is: ' || (array_agg(
        format('ALTER TABLE %s ADD FOREIGN KEY (%I, %s) REFERENCES %s (%I, %s) ON UPDATE CASCADE;',
            converge_internal.qualified(k.conrelid), c.by, x.referring,
            converge_internal.qualified(k.confrelid), p.by, x.referred) ORDER BY k.conname)
        FILTER (WHERE x.can_be_paired AND l.lacks_parents AND x.is_on_key))[1], '') AS hint,
    NULL AS command
FROM pg_constraint k
    JOIN converge.branch_tables c ON c."table" = COALESCE(pg_partition_root(k.conrelid), k.conrelid)
    JOIN converge.branch_tables p
        ON p."table" = COALESCE(pg_partition_root(k.confrelid), k.confrelid),
    LATERAL (SELECT string_agg(quote_ident(ca.attname), ', ' ORDER BY u.i) AS referring,
            string_agg(quote_ident(pa.attname), ', ' ORDER BY u.i) AS referred,
            COALESCE(bool_and(ca.attname <> c.by AND pa.attname <> p.by)
                AND c.write = 'own' AND p.read = 'own', false) AS can_be_paired,
            bool_and(pa.attname IN (SELECT a.attname
                FROM converge.replicated r
                    JOIN pg_attribute a ON a.attrelid = r.relid AND a.attnum = ANY (r.key_columns)
                WHERE r.relid = p."table")) AS is_on_key
        FROM unnest(k.conkey, k.confkey) WITH ORDINALITY u (child, parent, i)
            JOIN pg_attribute ca ON ca.attrelid = k.conrelid AND ca.attnum = u.child
            JOIN pg_attribute pa ON pa.attrelid = k.confrelid AND pa.attnum = u.parent) x,
    LATERAL (SELECT EXISTS (SELECT FROM pg_constraint w
            CROSS JOIN unnest(w.conkey, w.confkey) u (child, parent)
            JOIN pg_attribute ca ON ca.attrelid = w.conrelid AND ca.attnum = u.child
            JOIN pg_attribute pa ON pa.attrelid = w.confrelid AND pa.attnum = u.parent
        WHERE w.conrelid = k.conrelid AND w.confrelid = k.confrelid AND w.conkey @> k.conkey
            AND w.confkey @> k.confkey AND ca.attname = c.by AND pa.attname = p.by)
        AS is_paired) w,
    LATERAL (SELECT c.write <> 'none' AND p.read <> 'all'
            AND NOT (w.is_paired AND p.read = 'own' AND c.write = 'own') AS lacks_parents,
        p.write <> 'none' AND (p.deletes OR NOT x.is_on_key) AND c.read <> 'all'
            AND NOT (w.is_paired AND c.read = 'own' AND p.write = 'own') AS lacks_children) l,
    LATERAL (SELECT 'foreign keys between split tables lack the split column, so a row can refer '
                || 'to that of another branch' AS finding,
            'At an office, add a foreign key that includes the split column. The old key may '
                || 'stay beside it; give both the same ON DELETE action.' AS hint
        WHERE x.can_be_paired AND l.lacks_parents
        UNION ALL
        SELECT 'branches can write rows whose parents they cannot read',
            'At an office, let branches read all rows of the referenced table. Or split both '
                || 'tables with read => ''own'', if need be with "through".'
        WHERE NOT x.can_be_paired AND l.lacks_parents
        UNION ALL
        SELECT 'branches cannot read all rows whose parents they can delete or change',
            'At an office, let branches read all rows of the referring table. Or split both '
                || 'tables with read => ''own'', if need be with "through".'
        WHERE NOT (x.can_be_paired AND l.lacks_parents) AND l.lacks_children) f
WHERE k.contype = 'f' AND k.conparentid = 0 AND (c.read, p.read) <> ('own', 'own')
GROUP BY k.connamespace, f.finding, f.hint;
