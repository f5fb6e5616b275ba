-- Findings about replicated DDL that has failed, conflicts, or waits.  ../check.sql lists the
-- columns of these queries.

-- code: ddl_failed
-- needs: converge.command_results WHERE error IS NOT NULL
SELECT 'fail' AS level,
    'command' AS subject,
    CASE WHEN q.id IS NULL
        THEN format('could not run replicated command %s of role "%s"', c.id, c.role)
        ELSE format('could not run replicated command "%s": %s', q.beginning, r.error)
        END AS finding,
    'Correct the problem first. If you make the change manually instead, dismiss this finding with '
        || format('DELETE FROM converge.command_results WHERE id = %L;', r.id) AS hint,
    format('SELECT converge.run_ddl(%L);', r.id) AS command
FROM converge.command_results r JOIN converge.commands c ON c.id = r.id
    LEFT JOIN converge_internal.quotable_commands q ON q.id = c.id
WHERE r.error IS NOT NULL AND converge_internal.conflicting_command(r.error) IS NULL;

-- code: migration_conflict
SELECT 'fail' AS level,
    'command' AS subject,
    e.error AS finding,
    'Run this command on each node that reports the conflict. If one migration drops the object, '
        || 'the DROP wins; otherwise the later migration wins. Dropped values are kept in '
        || 'converge.conflicts.' AS hint,
    format('SELECT converge.settle_migration(%L);', converge_internal.conflicting_command(e.error))
        AS command
FROM (SELECT CASE WHEN EXISTS (SELECT FROM converge_internal.quotable_commands q WHERE q.id = r.id)
            THEN r.error ELSE split_part(r.error, ': Node "', 1) END AS error
        FROM converge.command_results r WHERE r.error IS NOT NULL
    UNION SELECT error FROM converge.stuck_entries
    UNION SELECT last_error FROM converge.stat_resync WHERE ended_at IS NULL) e
WHERE converge_internal.conflicting_command(e.error) IS NOT NULL;

-- code: ddl_pending
-- needs: converge.pending_commands
SELECT CASE WHEN p.error IS NULL THEN 'ok' ELSE 'warn' END AS level,
    'command' AS subject,
    CASE WHEN q.id IS NULL
        THEN format('replicated command %s of role "%s" has not finished yet', c.id, c.role)
        ELSE format('replicated command "%s" has not finished yet%s', q.beginning, ': ' || p.error)
        END AS finding,
    -- -2 is CVG_PENDING_POSTPONED
    CASE WHEN p.seen = -2
        THEN 'Correct the problem, or drop the materialized view. Its refresh is tried again by '
            || 'itself, and replication goes on meanwhile.'
        ELSE 'The command runs in the background, and waits for '
            || COALESCE('process ' || (converge_internal.own_waits() ->> 'command'),
                'older transactions; see pg_stat_activity')
            || '. Later commands on the same table wait until it has finished.'
        END AS hint,
    NULL AS command
FROM converge.pending_commands p JOIN converge.commands c ON c.id = p.id
    LEFT JOIN converge_internal.quotable_commands q ON q.id = c.id;

-- code: detach_unfinished
-- needs: pg_inherits WHERE inhdetachpending
SELECT 'warn' AS level,
    format('table %s', i.inhparent::regclass) AS subject,
    format('partition %s is hidden on this node by a DETACH CONCURRENTLY that has not ended',
        i.inhrelid::regclass) AS finding,
    'If that is no longer running, this command detaches the partition on all nodes.' AS hint,
    format('ALTER TABLE %s DETACH PARTITION %s FINALIZE;',
        converge_internal.qualified(i.inhparent), converge_internal.qualified(i.inhrelid))
        AS command
FROM pg_inherits i
WHERE i.inhdetachpending
    AND pg_partition_root(i.inhparent) IN (SELECT t."table" FROM converge.tables t)
    AND NOT EXISTS (SELECT FROM converge.pending_commands p
        WHERE p.relid = i.inhparent AND p.detaches);

-- code: migration_rows_twice
-- needs: converge.conflict_log
SELECT 'warn' AS level,
    format('table %s', l.relid::regclass) AS subject,
    format(CASE WHEN bool_and(l.conflict_type = 'created_twice')
            THEN 'node "%s" has also created and filled it, so the rows of both are in one table, '
                'and may exist twice%s'
            ELSE 'node "%s" has run the same migration, so the rows that it inserted may exist '
                'twice%s' END,
        split_part(l.origin, '~', 1),
        CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
                AND bool_or(l.conflict_type = 'inserted_twice')
            THEN ': ' || converge_internal.some_of(array_agg(coalesce(l.key, l.remote_row)::text)
                FILTER (WHERE l.conflict_type = 'inserted_twice')) END)
        AS finding,
    'See converge.conflicts (conflict_type "inserted_twice"); rows with equal keys were merged. '
        || 'Delete the surplus rows on one node, '
        || format('then dismiss this finding with DELETE FROM converge.conflict_log '
            || 'WHERE relid = %s AND conflict_type LIKE %L;', l.relid, '%twice') AS hint,
    NULL AS command
FROM converge.conflict_log l JOIN pg_class c ON c.oid = l.relid
WHERE l.conflict_type IN ('inserted_twice', 'created_twice')
GROUP BY l.relid, l.origin;

-- A node names the client at the end of its own lock waits (node/sql/wait_causes.h).  If that is a
-- migration which waits in turn, we follow it.  A node that is behind names nobody, but its facts
-- say who holds up its apply.
-- code: migration_waiting
WITH RECURSIVE known AS MATERIALIZED (SELECT * FROM converge_internal.known_waits),
    locks AS MATERIALIZED (SELECT * FROM converge.migration_locks WHERE state = 'waiting'),
    waits (node_name, pid, next_node, next_pid) AS (
        SELECT l.node_name, l.pid, l.blocking_node, COALESCE(l.blocking_pid, k.cause)
        FROM locks l LEFT JOIN known k ON k.node_name = l.blocking_node AND k.waiter = 'apply'
        WHERE l.blocking_node IS NOT NULL
        UNION ALL
        SELECT k.node_name, k.waiter::int4, k.node_name, k.cause
        FROM known k WHERE k.waiter ~ '^[0-9]+$'),
    chains (node_name, pid, cause_node, cause, length) AS (
        SELECT w.*, 1 FROM waits w
        UNION ALL
        SELECT c.node_name, c.pid, w.next_node, w.next_pid, c.length + 1
        FROM chains c JOIN waits w ON w.node_name = c.cause_node AND w.pid = c.cause
        WHERE c.length < 8)
SELECT 'warn' AS level,
    coalesce('table ' || l."table"::text, 'command') AS subject,
    format('migration in process %s of node "%s" has been waiting for %s for %s s', l.pid,
        l.node_name, concat('process ' || c.cause || ' of ', 'node "', c.cause_node, '"'),
        round(extract(epoch FROM clock_timestamp() - l.since))) AS finding,
    CASE WHEN c.cause IS NULL
        THEN format('Run converge.check() on node "%s", and see pg_prepared_xacts there.',
            c.cause_node)
        ELSE format('Let that transaction finish, or call pg_terminate_backend(%s) on node "%s".',
            c.cause, c.cause_node) END
        || format(' To give up the migration instead, call pg_cancel_backend(%s) on node "%s".',
            l.pid, l.node_name) AS hint,
    NULL AS command
FROM locks l, LATERAL (SELECT * FROM chains c WHERE c.node_name = l.node_name AND c.pid = l.pid
    ORDER BY c.length DESC LIMIT 1) c
WHERE l.blocking_node IS NOT NULL AND l.since < clock_timestamp() - interval '5 s';

-- code: migration_holding
SELECT 'warn' AS level,
    coalesce('table ' || l."table"::text, 'all tables') AS subject,
    format('writers have been stopped for %s s by a migration %sof node "%s"; %s waiting here',
        round(extract(epoch FROM clock_timestamp() - min(l.since))), 'in process ' || l.pid || ' ',
        l.node_name, converge_internal.counted(max(l.waiting_sessions), 'session is',
            'sessions are'))
        AS finding,
    CASE WHEN l.state = 'committed'
        THEN 'The migration has committed. The writers continue when this node has applied it.'
            || COALESCE(' That waits for process ' || (converge_internal.own_waits() ->> 'apply')
                || ' of this node.', '')
        ELSE concat((SELECT format('It waits for process %s of that node. ', k.cause)
                FROM converge_internal.known_waits k
                WHERE k.node_name = l.node_name AND k.waiter = l.pid::text),
            format('Let the migration finish, or call pg_terminate_backend(%s) on node "%s".',
                coalesce(l.pid::text, 'pid'), l.node_name)) END AS hint,
    NULL AS command
FROM converge.migration_locks l
WHERE l.state <> 'waiting' AND l.mode <> 'ShareUpdateExclusiveLock'
    AND l.since < clock_timestamp() - interval '5 s'
GROUP BY l.node_name, l.pid, l."table", l.state;
