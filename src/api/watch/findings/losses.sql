-- What conflicts have taken from users.  See ../losses.sql.

-- Rows that can be restored come first, since nobody would be told of them afterwards.
-- code: data_lost
SELECT 'warn' AS level,
    format('table %s', COALESCE(string_agg(l.dropped, ', '), l.relid::regclass::text)) AS subject,
    format('conflicts have probably lost data: %s', string_agg(concat(
            converge.counted(l.rows, 'row', 'rows'), ' ', COALESCE(k.text, l.kind),
            ' (' || converge.some_of(l.columns) || ')'), ', ' ORDER BY l.kind)) AS finding,
    CASE WHEN max(r.commands) IS NOT NULL THEN 'This brings back the replaced rows under free '
            || 'keys. See converge.losses.'
        ELSE 'This lists the losses, and ends the warning. They stay in converge.losses, and '
            || 'converge.restore() brings back a lost row.' END AS hint,
    COALESCE(max(r.commands), format('SELECT * FROM converge.acknowledge(%L, %s);',
        converge.qualified(l.relid), max(l.last))) AS command
FROM (SELECT relid, kind, max(id) AS last, count(DISTINCT COALESCE(key, kept, lost)) AS rows,
            array_agg(DISTINCT quote_ident(column_name)) FILTER (WHERE column_name IS NOT NULL)
                AS columns, string_agg(DISTINCT dropped_table, ', ') AS dropped
        FROM converge.loss_log WHERE NOT acknowledged GROUP BY relid, kind) l
    LEFT JOIN (VALUES ('overwritten', 'with an overwritten value'),
        ('miscounted', 'with two changes that count as one'),
        ('number_reused', 'from which two nodes drew the same number'),
        ('replaced', 'replaced by another insert of the same key'),
        ('deleted', 'deleted while being written'),
        ('revived', 'brought back after a delete'),
        ('doubled', 'deleted on two nodes and inserted again, perhaps twice'),
        ('united', 'removed by converge.unite()'),
        ('column_dropped', 'with a value for a dropped column'),
        ('table_dropped', 'written while the table was dropped')) k (kind, text) USING (kind),
    converge.restore_commands(CASE l.kind WHEN 'replaced' THEN l.relid END) AS r (commands)
WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
GROUP BY l.relid;

-- code: number_lost
SELECT 'warn' AS level,
    format('table %s', n.relid::regclass) AS subject,
    format(CASE n.strategy WHEN 'max' THEN 'column %I was raised on two nodes, and %s'
            ELSE 'column %I was changed on two nodes, and one change is not counted' END,
        n.column_name, CASE WHEN u.commands IS NULL THEN 'can go back' ELSE 'has gone back' END)
        AS finding,
    CASE WHEN n.gives_numbers THEN 'Otherwise it gives out numbers that are already in use.'
        WHEN n.strategy = 'max' THEN 'If the changes should add up, choose "counter" instead.'
        WHEN u.commands IS NULL THEN 'Correct its values first; see converge.losses.'
        ELSE 'This assumes that both nodes added to it. Recount instead if you can.' END AS hint,
    NULLIF(concat_ws(' ', u.commands, CASE WHEN NOT n.has_strategy AND NOT c.is_grouped THEN
        format('SELECT converge.set_strategy(%L, %L, %L);', converge.qualified(n.relid),
            n.column_name, n.strategy) END), '') AS command
FROM converge.raised_numbers n
    JOIN converge.judged_columns c ON c.relid = n.relid AND c.name = n.column_name,
    converge.number_commands(n.relid, n.column_name) AS u (commands)
WHERE n.is_open AND (NOT n.has_strategy OR u.commands IS NOT NULL);
