-- Advice on ids that two nodes can both generate.  ../rules.sql lists the columns of these queries.

-- code: id_from_id_table
SELECT 1 AS severity, c.relid, c.name AS column_name,
    'key has no default, and may come from a table of next ids' AS finding,
    string_agg(DISTINCT n."table"::text, ', ') AS detail,
    'If the ids come from that table, do not replicate it, and give each node its own range of ids.'
        AS hint,
    NULL AS command
FROM converge_internal.judged_columns c
    JOIN converge_internal.judged_tables j ON j.relid = c.relid
    JOIN pg_index i ON i.indexrelid = j.key AND i.indnkeyatts = 1
    JOIN converge_internal.number_tables n ON n.relnamespace = j.relnamespace AND n.relid <> c.relid
WHERE c.in_key AND NOT c.tied AND c.value_default IS NULL AND c.typname IN ('int4', 'int8')
    AND (n.replicated OR NOT j.replicated)
    AND (c.relid, c.attnum) NOT IN (SELECT s.relid, s.attnum
        FROM converge_internal.drawn_sequences s)
GROUP BY c.relid, c.name;

-- There is no command, because only check() asks the peers which sequence offset is free.  This and
-- the next two rules apply only to a database that is a node already, because create_group()
-- divides all sequences by itself.
-- code: shared_sequence
SELECT 1 AS severity, c.relid, c.name AS column_name,
    'sequence generates the same values on every node' AS finding,
    NULL AS detail,
    CASE WHEN EXISTS (SELECT FROM converge.own_numbers)
        THEN 'Once the table is replicated, each node generates different values.'
        WHEN c.in_key AND c.relid IN (SELECT j.relid FROM converge_internal.judged_tables j
                WHERE NOT j.replicated)
            THEN 'A manually configured node with peers refuses such a key. Give each node a '
                || 'sequence offset first, with converge.own_sequences().'
        ELSE 'Rows with equal keys are merged. converge.create_group() gives each node a '
            || 'sequence offset; for manually configured nodes, converge.check() prints the '
            || 'command.'
        END AS hint,
    NULL AS command
FROM converge_internal.judged_columns c
WHERE (c.relid, c.attnum) IN (
    SELECT s.relid, s.attnum FROM converge_internal.drawn_sequences s WHERE abs(s.increment) = 1)
    AND current_setting('converge.node_name', true) <> '';

-- code: sequence_in_blocks
SELECT 1 AS severity, c.relid, c.name AS column_name,
    'sequence allocates blocks of ids, and the same ones on every node' AS finding,
    format('%s increments by %s', s.sequence::regclass, s.increment) AS detail,
    'The nodes allocate different blocks once they have sequence offsets.' AS hint,
    NULL AS command
FROM converge_internal.judged_columns c
    JOIN converge_internal.drawn_sequences s ON s.relid = c.relid AND s.attnum = c.attnum
WHERE NOT s.certain AND abs(s.increment) <> 1 AND NOT EXISTS (SELECT FROM converge.own_numbers)
    AND current_setting('converge.node_name', true) <> '';

-- code: loose_sequence
SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
    'sequence that belongs to no column generates the same values on every node' AS finding,
    s.sequence::regclass AS detail,
    'Each node generates different values once it has a sequence offset, and a table in the '
        || 'sequence''s schema is replicated.' AS hint,
    NULL AS command
FROM converge_internal.loose_sequences s JOIN pg_sequence q ON q.seqrelid = s.sequence
    AND NOT q.seqcycle
WHERE abs(s.increment) = 1
    AND s.schema IN (SELECT j.relnamespace FROM converge_internal.judged_tables j)
    AND current_setting('converge.node_name', true) <> '';

-- Only for a group with more sequence offsets than the default.
-- code: few_ids_per_node
SELECT 2 AS severity, c.relid, c.name AS column_name,
    'sequence offsets leave each node few ids' AS finding,
    format('about %s for each of %s offsets', n.ids, o.total) AS detail,
    'If a node may insert more rows than that, change the column and its sequence to bigint.'
        AS hint,
    NULL AS command
FROM converge_internal.judged_columns c
    JOIN converge_internal.drawn_sequences s ON s.relid = c.relid AND s.attnum = c.attnum
    JOIN converge.own_numbers o ON o.total > 16,
    LATERAL (SELECT least(greatest(s.max, -(s.min + 1)),
        CASE c.typname WHEN 'int2' THEN 32767 WHEN 'int4' THEN 2147483647 END) / o.total) n (ids)
WHERE s.certain AND n.ids < 100000000;

-- A table with a generated key, no other unique index, and at least one delete for five inserts.
-- The widest of its other indexes is our guess at the natural key.
-- code: rows_replaced
SELECT 2 AS severity, j.relid, NULL AS column_name,
    'rows are deleted and inserted under new ids, so a row that two nodes replace is duplicated'
        AS finding,
    (SELECT format('natural key may be (%s)', i.quoted) FROM converge_internal.judged_indexes i
        WHERE i.relid = j.relid AND NOT i.indisunique AND i.is_plain
        ORDER BY i.indnkeyatts DESC, i.indexrelid LIMIT 1) AS detail,
    'If the rows have a natural key, create a unique index on it on every node.' AS hint,
    NULL AS command
FROM converge_internal.judged_tables j JOIN pg_stat_all_tables t ON t.relid = j.relid
WHERE t.n_tup_del > 1 AND t.n_tup_del * 5 >= t.n_tup_ins
    AND j.key IN (SELECT i.indexrelid FROM converge_internal.drawn_sequences s
        JOIN pg_index i ON i.indrelid = s.relid AND i.indkey[0] = s.attnum)
    AND NOT EXISTS (SELECT FROM pg_index i
        WHERE i.indrelid = j.relid AND i.indisunique AND i.indexrelid <> j.key);
