-- Advice on constraints and locks, which each node enforces only for itself.  ../rules.sql lists
-- the columns of these queries.

-- The trigger only_at() stops writes on other nodes, so it is a choice, and never the command.
-- converge.unique_everywhere() is suggested only where it can be used: for one column of a simple
-- type, in a table where deleted rows stay deleted, in a group with voters.
-- code: unique_constraint
SELECT 2 AS severity, i.relid, i.names AS column_name,
    'two nodes can write the same unique value, and the later row is quarantined' AS finding,
    CASE WHEN i.has_expression THEN i.name END AS detail,
    concat('To prevent this, restrict writes to one node with a converge.only_at() trigger on '
        || 'every node, or use converge.unique_everywhere(), which needs voters and on_delete => '
        || '''delete_wins''. Generated values can come from converge.next_id() instead.',
        E'\nIf all other nodes should refuse to write such a value, also in an INSERT:\n'
            || i.only_at) AS hint,
    CASE WHEN i.on_delete = 'delete_wins' AND i.granularity = 'column' AND i.indnkeyatts = 1
            AND EXISTS (SELECT FROM converge.nodes n WHERE n.voter)
            AND EXISTS (SELECT FROM pg_attribute a
                    JOIN pg_type t ON t.oid = a.atttypid
                    LEFT JOIN pg_collation o ON o.oid = a.attcollation
                WHERE a.attrelid = i.indexrelid AND o.collisdeterministic IS NOT FALSE
                    AND t.typname IN ('text', 'varchar', 'int2', 'int4', 'int8', 'uuid', 'date'))
        THEN format('SELECT converge.unique_everywhere(%L);', i.indexrelid::regclass)
        END AS command
FROM converge_internal.local_constraints i
WHERE i.indisunique
    -- skip generated values, which no two nodes share; but a uuid that is one of several columns
    -- may be a reference
    AND NOT EXISTS (SELECT FROM converge_internal.judged_columns c
        WHERE c.relid = i.relid AND c.attnum = ANY (i.attnums[0:i.indnkeyatts - 1])
            AND (c.typname = 'uuid' AND i.indnkeyatts = 1
                OR c.value_default ~ 'next_id\(|uuid\w*\('
                OR (c.relid, c.attnum) IN (
                    SELECT s.relid, s.attnum FROM converge_internal.drawn_sequences s)))
    -- skip an index of only foreign key columns: duplicates say the same, so one is enough
    AND NOT (i.is_plain AND i.attnums <@ ARRAY(SELECT unnest(k.conkey) FROM pg_constraint k
        WHERE k.conrelid = i.relid AND k.contype = 'f'));

-- code: exclusion_constraint
SELECT 2 AS severity, i.relid, i.names AS column_name,
    'two nodes can write rows that exclude each other, and the later row is quarantined' AS finding,
    CASE WHEN i.has_expression THEN i.name END AS detail,
    concat('To prevent this, restrict writes to one node with a converge.only_at() trigger on '
        || 'every node.',
        E'\nIf all other nodes should refuse to write such a row, also in an INSERT:\n'
            || i.only_at) AS hint,
    NULL AS command
FROM converge_internal.local_constraints i
WHERE NOT i.indisunique;

-- code: foreign_key
SELECT 3 AS severity, j.relid,
    (SELECT string_agg(a.attname, ', ' ORDER BY a.attnum) FROM pg_attribute a
        WHERE a.attrelid = j.relid AND a.attnum = ANY (k.conkey)) AS column_name,
    'one node can delete a parent row while another adds a child row' AS finding,
    NULL AS detail,
    'The child row is then an orphan, which converge.orphans() lists. To prevent orphans, see '
        || '"Rows without a parent" in docs/operations/conflicts.md.' AS hint,
    NULL AS command
FROM converge_internal.judged_tables j
    JOIN converge_internal.guaranteed_keys k ON k.conrelid = j.relid AND k.conparentid = 0
    LEFT JOIN converge.tables parent ON parent."table" = k.confrelid
WHERE parent.on_delete IS DISTINCT FROM 'update_wins';

-- A job queue is recognized by its column names, or by a query with SKIP LOCKED.
-- code: queue
SELECT 2 AS severity, j.relid, NULL AS column_name,
    'table looks like a job queue, and workers on two nodes can take the same job' AS finding,
    NULL AS detail,
    concat('Row locks are local to a node. Have the workers ask for the leader, or hold a ',
        'converge.lease(): see docs/applications/queues.md.',
        (SELECT E'\nFor the role of the workers, on every node:\n'
                || string_agg(w.command, E'\n' ORDER BY w.command)
            FROM converge_internal.judged_writers w WHERE w.relid = j.relid AND NOT w.asks))
        AS hint,
    NULL AS command
FROM converge_internal.judged_tables j
WHERE ((SELECT bool_or(a.attname
            ~* '^(lock(ed)?_?(by|at|until|token|id)|(attempted|picked|claimed)_by|reserved_at)$')
            AND bool_or(a.attname
                ~* '^((run|scheduled)_at|(max_)?attempts|priority|queue(_name)?|retry_?count)$')
        FROM pg_attribute a WHERE a.attrelid = j.relid)
    OR lower(j.relname) IN (SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
        FROM converge_internal.seen_code s, regexp_matches(s.code,
            '\mfrom\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)[^;]*\mskip\s+locked', 'gi') m))
    AND (SELECT bool_and(w.asks) FROM converge_internal.judged_writers w WHERE w.relid = j.relid)
        IS NOT TRUE;

-- code: advisory_locks
SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
    'application takes advisory locks, which are local to a node' AS finding,
    NULL AS detail,
    concat('Have its sessions ask for the leader, or use converge.lease() instead: see ',
        'docs/applications/queues.md.',
        (SELECT E'\nFor the role that takes the locks, on every node:\n'
                || string_agg(DISTINCT w.command, E'\n')
            FROM converge_internal.judged_writers w WHERE NOT w.asks)) AS hint,
    NULL AS command
WHERE EXISTS (SELECT FROM converge_internal.seen_code s
    WHERE s.code ~* '\mpg_(try_)?advisory_(xact_)?lock\M')
    AND (SELECT bool_and(w.asks) FROM converge_internal.judged_writers w) IS NOT TRUE;
