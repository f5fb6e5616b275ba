-- Findings about the links between offices and branches, which both ends report.  ../check.sql
-- lists the columns of these queries.

-- code: branch_undeclared
SELECT 'fail' AS level,
    format('branch %s', v.branch) AS subject,
    format('node "%s" lists this branch, but refuses it because it is not declared', v.office)
        AS finding,
    format('On node "%s", call converge.add_branch() with the values that it owns.', v.office)
        AS hint,
    NULL AS command
FROM converge_internal.branch_verdicts() v
WHERE v.verdict = 'undeclared';

-- code: branch_call_refused
-- needs: converge.branch_values
SELECT 'warn' AS level,
    format('branch %s', v.branch) AS subject,
    'branch has lately tried a statement or a call that is not allowed' AS finding,
    'Look for "permission denied for branch" in the server log. If other hands have its server '
        || 'or its password, remove it with converge.expel_peer().' AS hint,
    NULL AS command
FROM converge_internal.branch_verdicts() v
WHERE v.verdict = 'denied';

-- code: branch_ahead
-- needs: converge.branch_values
SELECT 'fail' AS level,
    format('branch %s', v.branch) AS subject,
    format('branch is ahead of node "%s", which sends it no changes', v.office) AS finding,
    format('This ends by itself if another office has the missing changes. If node "%s" has lost '
        'data, the call below brings back its migrations, terms and rows, and reinitializes all '
        'branches. Name all that you trust in it. converge.recovery_plan(%L) shows what it would '
        'take from this one. Run it there:%sSELECT converge.recover_from(%2$L);',
        v.office, v.branch, E'\n') AS hint,
    NULL AS command
FROM converge_internal.branch_verdicts() v
WHERE v.verdict = 'ahead' AND NOT EXISTS (SELECT FROM converge.recoveries);

-- code: recovery_waiting
-- needs: converge.recoveries
SELECT 'fail' AS level,
    'recovery from ' || converge_internal.some_of(array_agg(r.node_name ORDER BY r.node_name))
        AS subject,
    r.problem AS finding,
    concat_ws(E'\n', r.remedy, CASE WHEN pg_has_role(session_user, 'pg_read_all_data', 'USAGE')
        THEN r.details END) AS hint,
    r.query AS command
FROM converge.recoveries r
WHERE r.problem IS NOT NULL
GROUP BY r.problem, r.remedy, r.query, r.details;

-- An office does not print what a branch says.
-- code: branch_has_lost_commands
-- needs: converge.branch_values
SELECT 'fail' AS level,
    format('branch %s', v.branch) AS subject,
    format('branch has run commands that node "%s" lacks, and cannot be reinitialized', v.office)
        AS finding,
    format('If you trust the branch, this call on node "%s" takes them back:%sSELECT '
        'converge.recover_from(%L);%2$sIf one was a mistake, repeat the others there, and call '
        'converge.reinitialize_branches(ignore_commands => true) to collect the branches'' rows. '
        'A table needs the branch''s key and options in any case. '
        'If converge.stuck_entries then names a missing column, add it there for now. '
        'Rebuild each branch from an empty database, but only when converge.branches there shows '
        'it as active. ', v.office, E'\n', v.branch)
        || COALESCE('The commands are:' || (SELECT string_agg(E'\n' || COALESCE(c.command, l.id), ''
                ORDER BY l.n)
            FROM (SELECT u.id, max(u.n) FROM converge.own_order o,
                    unnest(o.lost_commands) WITH ORDINALITY u (id, n) GROUP BY u.id) l (id, n)
                LEFT JOIN converge.commands c ON c.id = l.id
            WHERE pg_has_role(session_user, 'pg_read_all_data', 'USAGE')),
            'A superuser sees the commands in converge.check() at the branch.') AS hint,
    NULL AS command
FROM converge_internal.branch_verdicts() v
WHERE v.verdict = 'commands' AND NOT EXISTS (SELECT FROM converge.recoveries);

-- code: branch_rows_without_states
-- needs: converge.branch_values
SELECT 'fail' AS level,
    format('node %s', v.office) AS subject,
    format('a table has rows that were restored without their row states, so %s cannot be '
        'reinitialized', converge_internal.some_of(array_agg('branch ' || v.branch
            ORDER BY v.branch))) AS finding,
    'The error in converge.stat_peers at such a branch names the table. Do not delete its rows. '
        || 'Drop the office''s database, and restore a superuser''s dump of the whole database '
        || 'into a new one, without creating the extension first. If there is no such dump, or '
        || 'the table was local in it, leave its rows out of the restore: the branches hand in '
        || 'theirs. Insert those that are still missing when all branches are active. If the '
        || 'rows are really new, this call at the office merges them with those of the branches:'
        || format(E'\nSELECT converge.reinitialize_branches(%L, ignore_states => true);',
            array_agg(v.branch ORDER BY v.branch)) AS hint,
    NULL AS command
FROM converge_internal.branch_verdicts() v
WHERE v.verdict = 'copied'
GROUP BY v.office;

-- code: branch_write_refused
-- needs: converge.branch_values
SELECT 'fail' AS level,
    format('branch %s', v.branch) AS subject,
    format('node "%s" refuses a write of this branch, and takes none of its later ones', v.office)
        AS finding,
    format('See converge.stuck_entries on node "%s". Give the branch the right that it lacks, or '
        'remove it with converge.expel_peer(). Or call converge.reinitialize_branches(%L) there: '
        'the branch then sends the writes that it may make, and keeps the others in its '
        'converge.losses.', v.office, ARRAY[v.branch]) AS hint,
    NULL AS command
FROM converge_internal.branch_verdicts() v
WHERE v.verdict = 'refused';
