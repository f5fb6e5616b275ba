-- Columns for which "last write wins" loses data.

-- code: needs_strategy
SELECT c.severity, c.relid, c.name AS column_name, s.finding, c.detail,
    concat(CASE WHEN c.meaning = 'counter' AND '=' = ANY (c.how)
            THEN 'It is also assigned directly; proceed only if no two nodes do that at once. ' END,
        format('Give it the strategy "%s" with converge.set_strategy()', c.meaning),
        CASE WHEN NOT c.replicated THEN ', once the table is replicated' END,
        '. See docs/strategies.md.') AS hint,
    CASE WHEN c.replicated AND (NOT c.is_grouped OR c.meaning = 'siblings')
            AND (c.meaning <> 'counter'
                OR c.base_type = ANY ('{int2,int4,int8,numeric,float8}'::regtype[]))
        THEN concat_ws(' ', c.updates,
            format('SELECT converge.set_strategy(%L, %L, %L);', c."table", c.name, c.meaning))
        END AS command
FROM converge.column_meanings c JOIN (VALUES
    ('counter', 'column is a counter, and one of two concurrent changes is lost'),
    ('max', 'column is a maximum, and a larger value is lost to a later write'),
    ('min', 'column is a minimum, and a smaller value is lost to a later write'),
    ('union', 'array is appended to, and one of two concurrent additions is lost'),
    ('jsonb_merge', 'document is changed in parts, and one of two concurrent changes is lost'),
    ('siblings', 'column was written by two nodes at once, and the earlier value is lost')
    ) s (meaning, finding) ON s.meaning = c.meaning;

-- code: bounded_counter
SELECT c.severity, c.relid, c.name AS column_name,
    'column is counted down to a limit, and two nodes can both take the last unit' AS finding,
    c.detail,
    'Change its type to converge.bcounter on every node: see docs/types.md.' AS hint,
    CASE WHEN NOT c.has_dependents AND current_setting('converge.node_name', true) <> '' THEN
        format('ALTER TABLE %s %sALTER COLUMN %3$s TYPE converge.bcounter '
                || 'USING %3$s::converge.bcounter;', c."table",
            CASE WHEN c.value_default IS NOT NULL
                THEN format('ALTER COLUMN %s DROP DEFAULT, ', c.quoted) END, c.quoted)
        END AS command
FROM converge.column_meanings c
WHERE c.meaning = 'bounded';

-- code: list_column
SELECT c.severity, c.relid, c.name AS column_name,
    'column is a list, and one of two concurrent changes is lost' AS finding,
    c.detail,
    'Store the elements in a separate table, with one row for each.' AS hint,
    NULL AS command
FROM converge.column_meanings c
WHERE c.meaning = 'list';
