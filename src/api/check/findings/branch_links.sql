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
        'data, do this there: 1. Repeat the lost migrations, without their writes to rows that '
        'branches may write, which come back from there. 2. Repeat the lost calls of '
        'converge.replicate(), make_local(), change_key(), set_table_options(), set_strategy(), '
        'set_branch_access() and add_branch(). Before replicate(), move the rows that branches '
        'may write out of the table. 3. Repeat the lost removals of shops, with '
        'converge.expel_peer(). 4. Call converge.reinitialize_branches(), for all branches.',
        v.office) AS hint,
    NULL AS command
FROM converge_internal.branch_verdicts() v
WHERE v.verdict = 'ahead';

-- An office does not print what a branch says.
-- code: branch_has_lost_commands
-- needs: converge.branch_values
SELECT 'fail' AS level,
    format('branch %s', v.branch) AS subject,
    format('branch has run commands that node "%s" lacks, and cannot be reinitialized', v.office)
        AS finding,
    format('Repeat the lost migrations on node "%s", and the lost calls of converge.replicate(), '
        'make_local(), change_key(), set_table_options(), set_branch_access() and add_branch(). '
        'A table needs the branch''s key and options in any case. If the rest was a mistake, call '
        'converge.reinitialize_branches(ignore_commands => true) there to collect the branches'' '
        'rows. If converge.stuck_entries then names a missing column, add it there for now. '
        'Rebuild each branch from an empty database, but only when converge.branches there shows '
        'it as active. ', v.office)
        || COALESCE('The commands are:' || (SELECT string_agg(E'\n' || COALESCE(c.command, l.id), ''
                ORDER BY l.n)
            FROM (SELECT u.id, max(u.n) FROM converge.own_order o,
                    unnest(o.lost_commands) WITH ORDINALITY u (id, n) GROUP BY u.id) l (id, n)
                LEFT JOIN converge.commands c ON c.id = l.id
            WHERE pg_has_role(session_user, 'pg_read_all_data', 'USAGE')),
            'A superuser sees the commands in converge.check() at the branch.') AS hint,
    NULL AS command
FROM converge_internal.branch_verdicts() v
WHERE v.verdict = 'commands';

-- code: branch_rows_without_states
-- needs: converge.branch_values
SELECT 'fail' AS level,
    format('node %s', v.office) AS subject,
    'tables that branches may write have rows that were restored without their row states, so '
        || 'the branches cannot be reinitialized' AS finding,
    'The error of converge.reinitialize_branches() names the tables. Do not delete their rows. '
        || 'Drop this database, and restore a superuser''s dump of the whole database into a new '
        || 'one, without creating the extension first. If there is no such dump, or the tables '
        || 'were local in it, leave their rows out of the restore: the branches hand in theirs. '
        || 'Insert those that are still missing when all branches are active. If those rows are '
        || 'new, and no branch has them, pass ignore_states => true instead.' AS hint,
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
