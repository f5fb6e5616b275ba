-- Advice on what cannot be replicated, or only with a limit.  ../rules.sql lists the columns of
-- these queries.

-- code: table_refused
SELECT 0 AS severity, r.relid, NULL AS column_name,
    'table cannot be replicated' AS finding,
    r.message AS detail,
    translate(concat_ws(' ', NULLIF(r.hint, ''), 'Change the table, or keep it local.'),
        E'\r\n', '  ') AS hint,
    NULL AS command
FROM converge_internal.refused_tables r;

-- The key of a partitioned table must include its partition key, so there is no general command.
-- code: no_key
SELECT 1 AS severity, j.relid, NULL AS column_name,
    'table has no key, so it needs a column "_converge", which queries of all columns show'
        AS finding,
    NULL AS detail,
    'Give the table a key on every node.' AS hint,
    CASE WHEN j.relkind = 'r' THEN
        format('ALTER TABLE %s ADD COLUMN %I uuid %s DEFAULT gen_random_uuid();',
            j."table", (SELECT n FROM unnest('{id,row_id,row_key,row_uuid}'::name[]) n
                WHERE n NOT IN (SELECT a.attname FROM pg_attribute a WHERE a.attrelid = j.relid)
                UNION ALL SELECT 'converge_row_id' LIMIT 1),
            CASE WHEN EXISTS (SELECT FROM pg_index i WHERE i.indrelid = j.relid AND i.indisprimary)
                THEN 'NOT NULL UNIQUE' ELSE 'PRIMARY KEY' END) END AS command
FROM converge_internal.judged_tables j
WHERE j.key IS NULL;

-- code: inheritance
SELECT 2 AS severity, j.relid, NULL AS column_name,
    'table has inheritance children, which are not replicated with it' AS finding,
    string_agg(i.inhrelid::regclass::text, ', ' ORDER BY i.inhrelid::regclass::text) AS detail,
    'Replicate each child too, or queries on the parent return different rows on each node.'
        AS hint,
    NULL AS command
FROM converge_internal.judged_tables j JOIN pg_inherits i ON i.inhparent = j.relid
WHERE j.relkind = 'r' AND j.is_meant
    AND NOT EXISTS (SELECT FROM converge.tables c WHERE c."table" = i.inhrelid)
GROUP BY j.relid;

-- code: superusers_objects
SELECT 2 AS severity, j.relid, NULL AS column_name,
    'a superuser owns objects that use the table, so commands that change them are refused'
        AS finding,
    string_agg(DISTINCT o.name, ', ' ORDER BY o.name) AS detail,
    'Give them to an ordinary role, or turn on converge.accept_superuser_ddl on every node.'
        AS hint,
    NULL AS command
FROM converge_internal.judged_tables j JOIN (
        SELECT d.refobjid, v.relowner, pg_describe_object(v.tableoid, v.oid, 0)
        FROM pg_depend d JOIN pg_rewrite w ON d.classid = w.tableoid AND d.objid = w.oid
            JOIN pg_class v ON v.oid = w.ev_class AND v.oid <> d.refobjid
        WHERE d.refclassid = 'pg_class'::regclass AND d.refobjid >= 16384
    UNION ALL
        SELECT c.oid, p.proowner, pg_describe_object(p.tableoid, p.oid, 0)
        FROM pg_proc p CROSS JOIN LATERAL
                regexp_split_to_table(lower(coalesce(pg_get_function_sqlbody(p.oid), p.prosrc)),
                    '[^\w$]+') word
            JOIN pg_class c ON lower(c.relname) = word
        WHERE p.oid >= 16384 AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = p.tableoid AND d.objid = p.oid AND d.deptype = 'e')
    ) o (relid, owner, name) ON o.relid = j.relid
    JOIN pg_roles r ON r.oid = o.owner AND r.rolsuper
WHERE j.replicated AND current_setting('converge.replicate_ddl', true) = 'on'
    AND current_setting('converge.accept_superuser_ddl', true) = 'off'
GROUP BY j.relid;

-- code: two_phase_commit
SELECT 1 AS severity, NULL::oid AS relid, NULL AS column_name,
    'two-phase commit is enabled, but transactions that write to replicated tables cannot be '
        || 'prepared' AS finding,
    NULL AS detail,
    'Do not replicate tables that are written with two-phase commit, as with XA.' AS hint,
    NULL AS command
WHERE current_setting('max_prepared_transactions') <> '0';

-- code: large_objects
SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
    'database has large objects, which are not replicated' AS finding,
    NULL AS detail,
    'Keep their contents in columns of type bytea.' AS hint,
    NULL AS command
WHERE EXISTS (SELECT FROM pg_largeobject_metadata)
    AND NOT EXISTS (SELECT FROM converge_internal.judged_columns c
        WHERE c.base_type = 'oid'::regtype);

-- code: statements_unknown
SELECT 4 AS severity, NULL::oid AS relid, NULL AS column_name,
    'the application''s queries are unknown, so this advice may miss columns used as counters or '
        || 'lists' AS finding,
    NULL AS detail,
    'Install the extension pg_stat_statements, let it record the queries for a day, and then ask '
        || 'for advice again.' AS hint,
    NULL AS command
WHERE NOT EXISTS (SELECT FROM converge_internal.seen_statements);
