-- Findings about quarantined, differing and orphaned rows, and rings, which need a decision.
-- api/mend/offer.h explains the choices in the hints, and ../check.sql lists the columns of these
-- queries.

-- code: rows_quarantined
SELECT 'warn' AS level,
    format('table %s', q.relid::regclass) AS subject,
    concat(converge_internal.counted(q.rows, 'row is quarantined', 'rows are quarantined'),
        ', and the rule of converge.unite_latest_always() waits for '
            || CASE cardinality(a.nodes) WHEN 1 THEN 'node ' ELSE 'nodes ' END
            || converge_internal.some_of(a.nodes)) AS finding,
    'This query lists the quarantined rows. Each violates a constraint, and returns to the table '
        || 'automatically once it no longer does.'
        || COALESCE(' Until then, rows of ' || (
            SELECT converge_internal.some_of(array_agg(DISTINCT f.conrelid::regclass::text))
            FROM pg_constraint f
            WHERE f.confrelid = q.relid AND f.contype = 'f' AND f.conparentid = 0)
            || ' may lack their parent; see converge.orphans().', '')
        || CASE WHEN a.nodes IS NULL THEN '' ELSE ' The rule goes on when this node is in sync '
            || 'with those that it waits for. A repair by hand may overwrite their updates.' END
        || COALESCE(' converge.preview_unite() and preview_restore() show what a repair would '
                || 'change. After a repair, restart applications that cache these rows. Choose:'
                || p.lines,
            ' The table''s owner can merge a row with its duplicate using converge.unite(), '
                || 'insert it with other values using converge.restore(), or remove it using '
                || 'converge.discard().') AS hint,
    format('SELECT key, "row", reason, detail FROM converge.quarantined_rows '
        || 'WHERE "table" = %L::regclass;', converge_internal.qualified(q.relid)) AS command
FROM (SELECT relid, count(*) AS rows FROM converge.quarantine GROUP BY relid) q
    LEFT JOIN converge_internal.awaited_nodes() a USING (relid),
    converge_internal.printed_choices(q.relid, 'rows_quarantined') p;

-- code: rows_differ
SELECT 'fail' AS level,
    format('table %s', d.relid::regclass) AS subject,
    format('%s from peer "%s"', converge_internal.counted(count(*), 'row differs', 'rows differ'),
        d.peer) AS finding,
    format(E'If rows still differ after this command, look at both versions with '
        || E'converge.compare(). Choose:\nif the rows of this node are right: '
        || E'SELECT converge.repair(%1$L, %2$L, keep => ''here'');\nif those of the peer are: '
        || 'SELECT converge.repair(%1$L, %2$L, keep => ''there'');',
        converge_internal.qualified(d.relid), d.peer) AS hint,
    format('SELECT converge.repair(%L, %L);', converge_internal.qualified(d.relid), d.peer)
        AS command
FROM converge.found_differences d
WHERE NOT EXISTS (SELECT FROM converge.branch_values b JOIN converge.node n USING (node_name))
GROUP BY d.relid, d.peer;

-- code: rows_orphaned
SELECT 'warn' AS level,
    format('table %s', o."table") AS subject,
    format('rows violate foreign key "%s": their parent is not in table %s',
        o.foreign_key, o.parent) AS finding,
    'This query lists the orphans, and says whether each parent row is quarantined or missing. '
        || 'A missing parent has usually been deleted on one node while another node added a '
        || 'child row.'
        || CASE WHEN EXISTS (SELECT FROM converge.branch_values b WHERE b.ordered_at <> 0)
            THEN ' But if an office was restored, the parent may be newer than its backup. Then '
                || 'insert it at an office again, with its old key.' ELSE '' END
        || COALESCE(' Choose:' || p.lines, ' The table''s owner can bring the parent back with '
            || 'converge.restore(), or delete the orphans.') AS hint,
    format('SELECT * FROM converge.orphans(%L);', converge_internal.qualified(o."table")) AS command
FROM (SELECT DISTINCT * FROM converge_internal.tables_with_orphans()) o,
    converge_internal.printed_choices(o."table", 'rows_orphaned', o.foreign_key) p;

-- code: rows_in_ring
-- needs: pg_catalog.pg_constraint WHERE conrelid = confrelid AND conrelid <> 0
SELECT 'warn' AS level,
    format('table %s', r."table") AS subject,
    format('rows are their own ancestors by foreign key "%s", after moves on different nodes',
        r.foreign_key) AS finding,
    'This query lists the rows of each ring, and who has moved them. They and the rows below them '
        || 'cannot be reached from a root, and a recursive query for their ancestors may never '
        || 'end. Give one row of each ring another parent.' AS hint,
    format('SELECT * FROM converge.rings(%L);', converge_internal.qualified(r."table")) AS command
FROM (SELECT DISTINCT * FROM converge_internal.tables_with_rings()) r;

-- code: foreign_key_unexamined
SELECT CASE WHEN u.obstacle IN ('failed', 'overdue') THEN 'warn' ELSE 'ok' END AS level,
    format('table %s', u."table") AS subject,
    format('foreign key "%s" %s', u.foreign_key, CASE u.obstacle
        WHEN 'failed' THEN format('could not be examined for orphans (SQLSTATE %s)', u.error_code)
        WHEN 'locked' THEN 'was not examined for orphans, because a table is locked'
        WHEN 'pending' THEN 'is yet to be examined for orphans'
        ELSE format('was last examined for orphans at %s', date_trunc('second', u.searched_at))
        END) AS finding,
    CASE u.obstacle
        WHEN 'failed' THEN 'This query shows the error. The table''s owner must be able to read '
            || 'all rows of both tables.'
        WHEN 'locked' THEN 'This query waits for the lock, and lists any orphans.'
        WHEN 'no index' THEN 'The tables are large, so they are read only now and then. With an '
            || 'index on the foreign key, the orphans of a replicated parent are found sooner. '
            || 'This query lists any orphans now.'
        ELSE 'The tables are large, so a background worker reads them. It needs a free slot of '
            || 'max_worker_processes. This query lists any orphans now.' END AS hint,
    format('SELECT * FROM converge.orphans(%L);', converge_internal.qualified(u."table")) AS command
FROM (SELECT "table", foreign_key, obstacle, error_code, min(searched_at) AS searched_at
    FROM converge_internal.unexamined_keys() GROUP BY 1, 2, 3, 4) u;

-- code: changes_quarantined
SELECT 'fail' AS level,
    format('table %s', q.table_name) AS subject,
    format('%s set aside, the first from entry %s of %s: %s %s',
        converge_internal.counted(n.changes, 'replicated change is', 'replicated changes are'),
        q.seq, q.origin, q.operation,
        CASE WHEN pg_has_role('pg_read_all_stats', 'USAGE') THEN concat_ws(': ', q.key, q.error)
            ELSE '<insufficient privilege>' END) AS finding,
    'Correct the problem first; see converge.quarantined_changes. The changes are also retried '
        || 'automatically.' AS hint,
    'SELECT converge.retry_quarantined();' AS command
FROM (SELECT min(id) AS id, count(*) AS changes FROM converge.change_quarantine
        GROUP BY table_name) n
    JOIN converge.change_quarantine q USING (id);
