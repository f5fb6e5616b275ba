-- DDL that was replicated from other nodes.

-- code: ddl_failed
SELECT 'fail' AS level,
    'command' AS subject,
    format('could not run replicated command "%s": %s',
        left(regexp_replace(c.command, '\s+', ' ', 'g'), 100), r.error) AS finding,
    'Correct the problem first. If you make the change manually instead, dismiss this with '
        || format('DELETE FROM converge.command_results WHERE id = %L;', r.id) AS hint,
    format('SELECT converge.run_ddl(%L);', r.id) AS command
FROM converge.command_results r JOIN converge.commands c ON c.id = r.id
WHERE r.error IS NOT NULL;
