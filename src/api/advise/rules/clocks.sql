-- Advice on columns of type vclock that do not merge.  ../rules.sql lists the columns of the query.

-- code: unmerged_clock
SELECT 2 AS severity, c.relid, c.name AS column_name,
    'vector clock is not merged, and one of two concurrent changes is lost' AS finding,
    NULL AS detail,
    'Have the column merge, as new columns of this type do. A write that is not concurrent with '
        || 'another still replaces the clock.' AS hint,
    format('SELECT converge.set_strategy(%L, %L, ''function:converge.merge'');',
        c."table", c.name) AS command
FROM converge_internal.judged_columns c
WHERE c.base_type = to_regtype('converge.vclock') AND c.replicated AND NOT c.in_key
    AND NOT c.is_grouped AND NOT EXISTS (SELECT FROM converge.strategies s
        WHERE s."table" = c.relid AND s.column_name::text = c.name);
