-- Findings about losses: values and rows that conflicts have overwritten (../losses.sql).  A
-- command that changes data is printed only if it is proven right; otherwise the hint lists choices
-- (api/mend/offer.h).  ../check.sql lists the columns of these queries.

-- One row for each table.  l counts its unacknowledged losses by kind, k has the words for each
-- kind, and p has its proven command and its other choices.  OFFSET 0 has p computed once for each
-- table.
-- code: data_lost
SELECT 'warn' AS level,
    format('table %s', COALESCE(string_agg(l.dropped, ', '), l.relid::regclass::text)) AS subject,
    format('conflicts have probably lost data: %s', string_agg(concat(
            converge_internal.counted(l.rows, 'row', 'rows'), ' ', COALESCE(k.text, l.kind),
            ' (' || converge_internal.some_of(l.columns) || ')'), ', ' ORDER BY l.kind)) AS finding,
    CASE WHEN p.proven ~ '^SELECT converge.restore'
            THEN 'Sequences of two nodes have generated the same keys. This brings back the '
                || 'replaced rows under new ones.'
        WHEN p.proven IS NOT NULL OR max(l.dropped) IS NOT NULL
            THEN 'This lists the losses, and ends the warning. They stay in converge.losses, from '
                || 'where converge.restore() and converge.undo_unite() bring back rows.'
        ELSE 'This shows the losses. It is not known which of the writes were meant to stay.'
            || COALESCE(' Decide about the table''s numbers first, if any are reported, and then '
                    || 'choose:' || p.lines,
                ' The table''s owner can bring back a row with converge.restore(), or end the '
                    || 'warning with converge.acknowledge().') END AS hint,
    COALESCE(p.proven, format(CASE WHEN max(l.dropped) IS NOT NULL
            THEN 'SELECT * FROM converge.acknowledge(%L, %s);'
            ELSE 'SELECT kind, key, column_name, lost, kept FROM converge.losses '
                || 'WHERE "table" = %L::regclass AND NOT acknowledged;' END,
        converge_internal.qualified(l.relid), max(l.last))) AS command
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
        ('table_dropped', 'written while the table was dropped')) k (kind, text) USING (kind)
    JOIN (SELECT t.relid, c.proven, c.lines
        FROM (SELECT DISTINCT relid FROM converge.loss_log WHERE NOT acknowledged) t,
            converge_internal.printed_choices(t.relid, 'data_lost') c OFFSET 0) p USING (relid)
WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
GROUP BY l.relid, p.proven, p.lines;

-- code: number_lost
SELECT 'warn' AS level,
    format('table %s', n.relid::regclass) AS subject,
    format('column %I was changed on two nodes, and may now be wrong', n.column_name) AS finding,
    'This shows the values. It is not known what the number means.'
        || COALESCE(' Choose:' || p.lines,
            ' The table''s owner can correct it, and choose with converge.set_strategy() whether '
                || 'concurrent changes add up, or the highest or the later one wins.') AS hint,
    format('SELECT key, lost, kept FROM converge.losses WHERE "table" = %L::regclass '
        || 'AND column_name = %L AND NOT acknowledged;', converge_internal.qualified(n.relid),
        n.column_name) AS command
FROM (SELECT * FROM converge_internal.raised_numbers WHERE is_open OFFSET 0) n,
    converge_internal.printed_choices(n.relid, 'number_lost', n.column_name) p
WHERE NOT n.has_strategy OR p.lines IS NOT NULL;
