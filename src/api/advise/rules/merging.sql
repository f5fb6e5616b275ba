-- Advice on columns for which "last write wins" loses data.  ../rules.sql lists the columns of
-- these queries.
--
-- What a column means is guessed from statements and names (converge_internal.column_meanings).  So
-- the command only shows its values, and the hint lists the strategies to choose from, the likely
-- one first.

-- code: needs_strategy
SELECT c.severity, c.relid, c.name AS column_name, s.finding, c.detail,
    concat(CASE WHEN c.meaning = 'counter' AND '=' = ANY (c.how)
            THEN 'The application also assigns values to the column directly; make it a counter '
                || 'only if no two nodes do that at the same time. ' END,
        CASE WHEN c.meaning = 'siblings' AND c.typcategory = 'N'
            THEN 'The right strategy depends on what the column is used for. '
            ELSE format('The column probably needs the strategy "%s", but that depends on what it '
                || 'is used for. ', c.meaning) END,
        'A column of type converge.' || t.name || ' has that strategy from the start. ',
        'See docs/applications/strategies.md, and choose with converge.set_strategy()',
        CASE WHEN NOT c.replicated THEN ' once the table is replicated' END, '.',
        COALESCE(c.updates, (
            SELECT string_agg(format(E'\nIf %s:\nSELECT converge.set_strategy(%L, %L, %L);',
                o.premise, c."table", c.name, o.strategy), ''
                ORDER BY o.strategy <> c.meaning OR c.meaning = 'siblings', o.place)
            FROM (VALUES (1, 'counter', 'concurrent changes should add up'),
                (2, 'max', 'the column issues numbers, or the highest value should win'),
                (3, 'min', 'the lowest value should win'),
                (4, 'set', 'the array is a set, whose additions and removals should all count'),
                (4, 'list', 'the array is a list, whose order and repeats matter'),
                (5, 'jsonb_merge', 'changes to different keys should both stay'),
                (6, 'siblings', 'both values should be kept until somebody decides'),
                (7, 'lww', 'the later write should simply win')) o (place, strategy, premise)
            WHERE c.replicated AND (NOT c.is_grouped OR c.meaning = 'siblings')
                AND (o.strategy IN (c.meaning, 'lww') OR o.strategy = 'list' AND c.meaning = 'set'
                    OR o.place <= 2 AND c.typcategory = 'N' AND NOT c.is_grouped)
                AND (o.strategy <> 'counter'
                    OR c.base_type = ANY ('{int2,int4,int8,numeric,float8}'::regtype[])))))
        AS hint,
    format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
FROM converge_internal.column_meanings c JOIN (VALUES
    ('counter', 'column looks like a counter, and one of two concurrent changes is lost'),
    ('max', 'column looks like a maximum, and a larger value is lost to a later write'),
    ('min', 'column looks like a minimum, and a smaller value is lost to a later write'),
    ('set', 'array is changed in parts, and one of two concurrent changes is lost'),
    ('jsonb_merge', 'document is changed in parts, and one of two concurrent changes is lost'),
    ('siblings', 'column was written by two nodes at once, and the earlier value is lost')
    ) s (meaning, finding) ON s.meaning = c.meaning
    LEFT JOIN (VALUES ('counter', 'counter', '{int2,int4,int8}'::text[]),
        ('set', 'merged_set', '{_text,_varchar}'), ('jsonb_merge', 'merged_jsonb', '{jsonb}')
        ) t (meaning, name, replaces) ON t.meaning = c.meaning AND c.typname = ANY (t.replaces);

-- An ORM writes whole values, so its statements do not show that it changes only a part of them.
-- code: whole_value
SELECT 4 AS severity, c.relid, c.name AS column_name,
    format('%s is merged as one value, so one of two concurrent changes is lost', o.what)
        AS finding,
    NULL AS detail,
    concat(format('Type converge.%s, or strategy %s, merges its %s one by one; see '
            || 'docs/applications/types.md.', o.type, o.strategy, o.parts),
        CASE WHEN c.replicated THEN format(E'\nIf its %1$s are independent of each other:\n'
                || E'SELECT converge.set_strategy(%2$L, %3$L, %4$L);\n'
                || E'If the later write should simply win:\n'
                || 'SELECT converge.set_strategy(%2$L, %3$L, ''lww'');',
            o.parts, c."table", c.name, o.strategy) END) AS hint,
    format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
FROM converge_internal.column_meanings c
    JOIN (VALUES (true, 'array', 'elements', 'set', 'merged_set'),
            (false, 'document', 'keys', 'jsonb_merge', 'merged_jsonb'))
        o (is_array, what, parts, strategy, type) ON o.is_array = (c.typcategory = 'A')
WHERE c.meaning IS NULL AND NOT c.is_grouped AND (c.typcategory = 'A' OR c.typname = 'jsonb');

-- code: bounded_counter
SELECT c.severity, c.relid, c.name AS column_name,
    'column is counted down to a limit, and two nodes can both take the last unit' AS finding,
    c.detail,
    concat('The type converge.bcounter enforces such a limit across all nodes: see '
            || 'docs/applications/types.md. With the strategy counter, the column stops at its '
            || 'limit, and converge.check() reports what was taken beyond it.',
        CASE WHEN NOT c.has_dependents AND current_setting('converge.node_name', true) <> '' THEN
            format(E'\nIf the limit must hold, change the type on every node:\nALTER TABLE %s '
                    || '%sALTER COLUMN %3$s TYPE converge.bcounter USING %3$s::converge.bcounter;',
                c."table", CASE WHEN c.value_default IS NOT NULL
                    THEN format('ALTER COLUMN %s DROP DEFAULT, ', c.quoted) END, c.quoted)
            || E'\nIf only one node decrements the column, leave it as it is.' END) AS hint,
    format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
FROM converge_internal.column_meanings c
WHERE c.meaning = 'bounded';

-- code: list_column
SELECT c.severity, c.relid, c.name AS column_name,
    'column is a list, and one of two concurrent changes is lost' AS finding,
    c.detail,
    concat(CASE c.typcategory WHEN 'S' THEN 'Type converge.merged_text, or strategy text, '
            ELSE 'Strategy list ' END,
        'keeps both changes; see docs/applications/types.md. If the list grows long, store the '
            || 'elements in a separate table, with one row for each.',
        CASE WHEN c.replicated AND NOT c.is_grouped AND c.typname IN ('text', 'varchar', 'jsonb')
            THEN format(E'\nIf concurrent changes should both stay:\n'
                    || 'SELECT converge.set_strategy(%L, %L, %L);', c."table", c.name,
                CASE c.typcategory WHEN 'S' THEN 'text' ELSE 'list' END) END) AS hint,
    format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
FROM converge_internal.column_meanings c
WHERE c.meaning = 'list';

-- A converge.counter stops at a simple limit, and a bcounter never passes its own.
-- code: checked_merge
SELECT 2 AS severity, c.relid, c.name AS column_name,
    'two valid changes can merge to a value that violates a constraint, and hides the row'
        AS finding,
    k.conname::text AS detail,
    CASE c.typname WHEN 'pncounter'
        THEN 'Use type converge.counter, which stops at a limit and keeps its row, or '
            || 'converge.bcounter, which never passes one; see docs/applications/types.md.'
        ELSE 'Such a row is quarantined, and reported by converge.check(). Check the rule in the '
            || 'application if the row should stay.' END AS hint,
    NULL AS command
FROM converge_internal.judged_columns c
    JOIN pg_constraint k ON k.conrelid = c.relid AND k.contype = 'c' AND c.attnum = ANY (k.conkey)
WHERE c.typnamespace::regnamespace::text = 'converge' AND c.typname IN ('pncounter', 'orset',
    'rwset', 'ormap', 'cart', 'document', 'merged_set', 'merged_list', 'merged_jsonb',
    'merged_text');
