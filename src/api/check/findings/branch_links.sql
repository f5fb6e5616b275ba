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
    'This ends by itself if another office has the missing changes. Otherwise remove the branch, '
        || 'and let it join with an empty database and a new name.' AS hint,
    NULL AS command
FROM converge_internal.branch_verdicts() v
WHERE v.verdict = 'ahead';

-- code: branch_write_refused
-- needs: converge.branch_values
SELECT 'fail' AS level,
    format('branch %s', v.branch) AS subject,
    format('node "%s" refuses a write of this branch, and takes none of its later ones', v.office)
        AS finding,
    format('See converge.stuck_entries on node "%s". Give the branch the right that it lacks, '
        'or remove it with converge.expel_peer().', v.office) AS hint,
    NULL AS command
FROM converge_internal.branch_verdicts() v
WHERE v.verdict = 'refused';
