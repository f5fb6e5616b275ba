-- Rows that need a decision.

-- code: rows_quarantined
SELECT 'warn' AS level,
    format('table %s', q.relid::regclass) AS subject,
    converge.counted(q.rows, 'row is quarantined', 'rows are quarantined') AS finding,
    CASE WHEN u.commands IS NOT NULL THEN 'This unites rows that look like one thing, and brings '
            || 'back others with a free value. See converge.quarantined_rows. Afterwards, restart '
            || 'applications that keep such rows in memory.'
        ELSE 'See converge.quarantined_rows. A row returns as soon as it violates no constraint. '
            || 'converge.restore() brings it back with other values, converge.unite() merges it '
            || 'into the row in its way, and converge.discard() removes it.' END AS hint,
    u.commands AS command
FROM (SELECT relid, count(*) AS rows FROM converge.quarantine GROUP BY relid) q,
    converge.quarantine_commands(q.relid) AS u (commands);

-- code: rows_differ
SELECT 'fail' AS level,
    format('table %s', d.relid::regclass) AS subject,
    format('%s from peer "%s"', converge.counted(count(*), 'row differs', 'rows differ'),
        d.peer) AS finding,
    'If rows remain, converge.compare() shows both versions, '
        || 'and the parameter "keep" chooses one.' AS hint,
    format('SELECT converge.repair(%L, %L);', converge.qualified(d.relid), d.peer) AS command
FROM converge.found_differences d
GROUP BY d.relid, d.peer;

-- code: rows_orphaned
SELECT 'warn' AS level,
    format('table %s', o."table") AS subject,
    format('rows violate foreign key "%s": their parent is not in table %s',
        o.foreign_key, o.parent) AS finding,
    'This lists them. Bring back the parents, with converge.restore() if they are quarantined, or '
        || 'delete the rows if they are no longer needed.' AS hint,
    format('SELECT * FROM converge.orphans(%L);', converge.qualified(o."table")) AS command
FROM converge.tables_with_orphans() o;

-- code: changes_quarantined
SELECT 'fail' AS level,
    format('table %s', q."table") AS subject,
    format('%s quarantined, the first from entry %s of %s: %s %s',
        converge.counted(n.changes, 'replicated change is', 'replicated changes are'),
        q.seq, q.origin, q.operation,
        CASE WHEN pg_has_role('pg_read_all_stats', 'USAGE') THEN concat_ws(': ', q.key, q.error)
            ELSE '<insufficient privilege>' END) AS finding,
    'Correct the problem first; see converge.quarantined_changes. They are also retried '
        || 'automatically.' AS hint,
    'SELECT converge.retry_quarantined();' AS command
FROM (SELECT min(id) AS id, count(*) AS changes FROM converge.quarantined_changes
        GROUP BY "table") n
    JOIN converge.quarantined_changes q USING (id);
