-- Advice on what cannot be replicated, or only with a limit.  ../rules.sql lists the columns of
-- these queries.

-- code: deferrable_key
SELECT 0 AS severity, j.relid, NULL AS column_name,
    'table cannot be replicated because its primary key is deferrable' AS finding,
    NULL AS detail,
    'Make the key NOT DEFERRABLE, or keep the table local.' AS hint,
    format('ALTER TABLE %s DROP CONSTRAINT %2$I, ADD CONSTRAINT %2$I %3$s;', j."table", k.conname,
        regexp_replace(pg_get_constraintdef(k.oid), ' DEFERRABLE( INITIALLY DEFERRED)?$', ''))
        AS command
FROM converge_internal.judged_tables j JOIN pg_constraint k ON k.conrelid = j.relid
WHERE k.contype = 'p' AND k.condeferrable AND NOT j.replicated;

-- code: table_refused
SELECT 0 AS severity, r.relid, NULL AS column_name,
    'table cannot be replicated' AS finding,
    r.message AS detail,
    translate(concat_ws(' ', NULLIF(r.hint, ''), 'Change the table, or keep it local.'),
        E'\r\n', '  ') AS hint,
    NULL AS command
FROM converge_internal.refused_tables r
WHERE NOT EXISTS (SELECT FROM pg_constraint k
    WHERE k.conrelid = r.relid AND k.contype = 'p' AND k.condeferrable);

-- The key of a partitioned table must include its partition key, so there is no general command.
-- code: no_key
SELECT 1 AS severity, j.relid, NULL AS column_name,
    'table has no key, so it needs a column "_converge", which SELECT * shows' AS finding,
    NULL AS detail,
    'Give the table a primary key on every node.' AS hint,
    CASE WHEN j.relkind = 'r' THEN
        format('ALTER TABLE %s ADD COLUMN %I uuid PRIMARY KEY DEFAULT gen_random_uuid();',
            j."table", (SELECT n FROM unnest('{id,row_id,row_key,row_uuid}'::name[]) n
                WHERE n NOT IN (SELECT a.attname FROM pg_attribute a WHERE a.attrelid = j.relid)
                UNION ALL SELECT 'converge_row_id' LIMIT 1)) END AS command
FROM converge_internal.judged_tables j
WHERE j.key IS NULL
    AND NOT EXISTS (SELECT FROM pg_index i WHERE i.indrelid = j.relid AND i.indisprimary);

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
