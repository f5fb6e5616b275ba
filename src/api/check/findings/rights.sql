-- Findings about the rights of bounded counters (src/group/worker/rights_worker.c).  ../check.sql
-- lists the columns of these queries.

-- code: rights_stranded
SELECT 'warn' AS level,
    format('table %s', s."table") AS subject,
    format('in %s, "%s" holds rights of column "%s", and no node can spend them',
        converge_internal.counted(s.rows, 'row', 'rows'), s.replica, s.column_name) AS finding,
    CASE WHEN s.heir IS NULL
        THEN 'No node of the group has that name. Unless one is going to join, run this, on one '
            || 'node only.'
        ELSE format('They pass to node "%s" once it has heard from all other nodes. If a node is '
            || 'lost for good, call converge.forget_peer() for it.', s.heir)
        END AS hint,
    CASE WHEN s.heir IS NULL
        THEN format('UPDATE %1$s SET %2$I = converge.take_rights(%2$I, %3$L) WHERE EXISTS '
            || '(SELECT FROM converge.rights(%2$I) r WHERE r.replica = %3$L AND r.amount > 0);',
            converge_internal.qualified(s."table"), s.column_name, s.replica) END AS command
FROM converge_internal.stranded_rights() s;
