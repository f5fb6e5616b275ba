-- Advice on triggers, which by default fire only on the node that runs the statement.  ../rules.sql
-- lists the columns of these queries.

-- code: statement_trigger
SELECT 2 AS severity, t.relid, NULL AS column_name,
    'statement-level trigger never fires for replicated changes' AS finding,
    t.name AS detail,
    'If the trigger must fire for replicated changes, make it a row-level trigger.' AS hint,
    NULL AS command
FROM converge_internal.judged_triggers t
WHERE t.is_replica AND NOT t.is_for_rows;

-- code: writing_trigger
SELECT 2 AS severity, t.relid, NULL AS column_name,
    'trigger fires for replicated changes and writes to a replicated table, which stops replication'
        AS finding,
    t.name AS detail,
    'On every node, let the trigger fire for local changes only. The rows that it writes are '
        || 'replicated anyway.' AS hint,
    format('ALTER TABLE %s ENABLE TRIGGER %I;', t."table", t.name) AS command
FROM converge_internal.judged_triggers t
WHERE t.is_replica AND t.is_for_rows AND EXISTS (
    SELECT FROM regexp_matches(t.code, '\m(?:insert\s+into|update|delete\s+from|merge\s+into)\s+'
            || '(?:only\s+)?((?:"[^"]+"|[\w.$])+)', 'gi') m
        JOIN converge_internal.judged_tables target
            ON lower(target.relname) = lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
    WHERE target.is_meant);

-- code: notifying_trigger
SELECT 2 AS severity, t.relid, NULL AS column_name,
    'trigger notifies only the listeners of the node that is written to' AS finding,
    t.name AS detail,
    'On every node, let the trigger fire for replicated changes too.' AS hint,
    format('ALTER TABLE %s ENABLE ALWAYS TRIGGER %I;', t."table", t.name) AS command
FROM converge_internal.judged_triggers t
WHERE t.is_local AND t.is_for_rows AND t.code ~* '\mpg_notify\M|\mnotify\s'
    AND t.code !~* '\m(insert\s+into|update|delete\s+from|merge\s+into|execute)\s';

-- A trigger is taken to read a column if its code or its arguments have the column's name.
-- code: derived_by_trigger
SELECT 2 AS severity, t.relid, c.name AS column_name,
    'what a trigger derives from the column does not follow its merged value' AS finding,
    t.name AS detail,
    'If the trigger computes another column from this one, make that a generated column instead: '
        || 'GENERATED ALWAYS AS (...) STORED. Each node computes it anew after a merge.' AS hint,
    NULL AS command
FROM converge_internal.judged_triggers t
    JOIN converge_internal.judged_columns c ON c.relid = t.relid
    LEFT JOIN converge.strategies s ON s."table" = c.relid AND s.column_name = c.name
WHERE t.is_local AND t.is_for_rows AND t.is_before_update
    AND COALESCE(s.strategy NOT IN ('lww', 'siblings'),
        c.typnamespace::regnamespace::text = 'converge' AND c.name <> '_converge')
    AND (position(encode(textsend(c.name), 'escape') || '\000' IN t.arguments) > 0
        OR t.code ~* ('\mnew\."?' || regexp_replace(c.name, '\W', '\\\&', 'g') || '(?!\w)'));
