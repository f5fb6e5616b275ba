-- Findings about tables whose changes do not reach other nodes, or that differ from node to node.
-- ../check.sql lists the columns of these queries.

-- code: triggers_disabled
SELECT 'fail' AS level,
    format('table %s', t."table") AS subject,
    'replication triggers are disabled, so local writes are not replicated' AS finding,
    'After this command, call converge.repair() to send the rows that were written in the meantime.'
        AS hint,
    format('ALTER TABLE %s ENABLE TRIGGER %I, ENABLE TRIGGER %I, ENABLE TRIGGER %I;',
        converge_internal.qualified(t."table"),
        '~~converge_stamp', '!converge_capture', '~~converge_truncate') AS command
FROM converge.tables t
WHERE NOT t.capturing;

-- Two nodes that pass on the same rows would write each of them twice.
-- code: subscription_not_captured
-- needs: converge.subscribed_tables WHERE NOT captured
SELECT 'warn' AS level,
    COALESCE('table ' || s."table"::text, 'subscription ' || s.subscription) AS subject,
    format('rows written by subscription "%s" are not replicated', s.subscription) AS finding,
    CASE WHEN p.is_alone THEN 'Skip this command if'
        ELSE 'Call converge.capture_subscriptions() for its tables on one node, unless' END
        || ' every node has such a subscription.' AS hint,
    CASE WHEN p.is_alone THEN format('SELECT converge.capture_subscriptions(%L);',
        converge_internal.qualified(s."table")) END AS command
FROM converge.subscribed_tables s,
    LATERAL (SELECT s."table" IS NOT NULL AND NOT EXISTS (
        SELECT FROM converge.stat_get_peers() n
            LEFT JOIN converge_internal.current_facts f ON f.node_name = n.name
        WHERE f.about -> 'subscribed' ? converge_internal.qualified(s."table") IS NOT FALSE
            AND n.name NOT IN (SELECT b.node_name FROM converge.branch_values b))) p (is_alone)
WHERE NOT s.captured;

-- A table that was replicated a moment ago may not have reached the peer yet, so we allow two
-- seconds.
-- code: table_missing_on_peer
SELECT 'fail' AS level,
    format('peer %s', f.node_name) AS subject,
    format('peer does not replicate %s, but this node does',
        converge_internal.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
    CASE WHEN f.node_name IN (SELECT b.node_name FROM converge.branch_values b)
        THEN 'See converge.check() at that branch. '
        ELSE format('On node "%s", create what is missing and call converge.replicate(). ',
            f.node_name) END
        || 'Until then, a write to such a table stops replication.' AS hint,
    NULL AS command
FROM converge_internal.current_facts f,
    LATERAL (SELECT r.name FROM converge_internal.replicated_names r
        WHERE r.since < f.heard_at - interval '2 seconds'
        EXCEPT SELECT jsonb_array_elements_text(f.about -> 'tables')) t
WHERE f.heard_at >= converge_internal.facts_valid_since()
GROUP BY f.node_name;

-- code: table_missing_here
SELECT 'fail' AS level,
    format('peer %s', f.node_name) AS subject,
    format('peer replicates %s, but this node does not',
        converge_internal.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
    CASE WHEN bool_or(me.is_branch)
        THEN 'Keep the rows of such a table, since no office may have them. Correct the command '
            || 'that has failed here, if any. If the table is meant to be local, call '
            || 'converge.make_local() at an office.'
        ELSE 'Create what is missing and call converge.replicate(); a table that has different '
            || 'rows must be emptied first. Until then, a write to such a table stops replication.'
        END AS hint,
    string_agg(format('SELECT converge.replicate(%L%s);', l.name,
            (SELECT string_agg(format(', %I => %L', o.key, o.value), '' ORDER BY o.key)
                FROM jsonb_each_text(f.about -> 'options' -> t.name) o WHERE o.value IS NOT NULL)),
        ' ' ORDER BY t.name) FILTER (WHERE l.can_be_replicated AND NOT l.is_filled_twice
            AND f.about ? 'options' AND NOT me.is_branch) AS command
FROM converge_internal.current_facts f,
    (SELECT EXISTS (SELECT FROM converge.node JOIN converge.branch_values USING (node_name)))
        me (is_branch),
    LATERAL (SELECT jsonb_array_elements_text(f.about -> 'tables') AS name
        EXCEPT SELECT r.name FROM converge_internal.replicated_names r) t
    LEFT JOIN converge_internal.local_tables l ON l.name = t.name
GROUP BY f.node_name;

-- A schema of which nothing is replicated, while other tables are, is probably meant to be local.
-- code: table_local
SELECT CASE WHEN l.relnamespace IN (SELECT s.schema FROM converge.replicated_schemas s
                UNION SELECT j.relnamespace FROM converge_internal.judged_tables j WHERE j.is_meant)
            OR bool_or(l.is_common) AND current_setting('converge.new_schemas', true) <> 'local'
        THEN 'warn' ELSE 'ok' END AS level,
    format('schema %s', l.relnamespace::regnamespace) AS subject,
    format('%s not replicated: %s', converge_internal.counted(count(*), 'table is', 'tables are'),
        converge_internal.some_of(array_agg(l.name ORDER BY l.name))) AS finding,
    CASE WHEN bool_or(me.is_branch) THEN 'A branch cannot begin to replicate a table. If they are '
        || 'meant to be local, call converge.make_local() for each.' ELSE
    concat(CASE WHEN NOT bool_and(l.can_be_replicated)
            THEN 'Some of these tables cannot be replicated; see converge.advise(). ' END,
        CASE WHEN bool_or(l.is_filled_twice) THEN 'Some of these tables may have rows on several '
            || 'nodes, and rows with equal keys would be merged: move the rows to one node '
            || 'first. ' END,
        'Replicate the tables on every node, or list them under "exclude" of '
            || 'converge.replicate_schema() with future => true.') END AS hint,
    string_agg(format('SELECT converge.replicate(%L);', l.name), ' ' ORDER BY l.name)
        FILTER (WHERE l.can_be_replicated AND NOT l.is_filled_twice AND NOT me.is_branch) AS command
FROM converge_internal.local_tables l,
    (SELECT EXISTS (SELECT FROM converge.node JOIN converge.branch_values USING (node_name)))
        me (is_branch)
WHERE l.name NOT IN (
    SELECT jsonb_array_elements_text(f.about -> 'tables') FROM converge_internal.current_facts f)
GROUP BY l.relnamespace;

-- code: future_tables_local
SELECT 'warn' AS level,
    format('schema %s', n.oid::regnamespace) AS subject,
    format('new tables are replicated on peer "%s", but not on this node', min(f.node_name))
        AS finding,
    'Add parameter "exclude" if some tables of the schema should stay local.' AS hint,
    CASE WHEN NOT EXISTS (SELECT FROM converge_internal.local_tables l
            WHERE l.relnamespace = n.oid AND (NOT l.can_be_replicated OR l.is_filled_twice))
        THEN format('SELECT converge.replicate_schema(%L, future => true);', n.nspname)
        END AS command
FROM converge_internal.current_facts f JOIN pg_namespace n ON f.about -> 'schemas' ? n.nspname
WHERE n.oid NOT IN (SELECT s.schema FROM converge.replicated_schemas s)
    AND EXISTS (SELECT FROM converge.nodes o WHERE o.is_local AND o.state = 'active')
GROUP BY n.oid, n.nspname;

-- code: large_objects_local
-- needs: pg_catalog.pg_largeobject_metadata
SELECT 'warn' AS level,
    format('table %s', c."table") AS subject,
    format('column "%s" refers to large objects, which are not replicated', c.column_name)
        AS finding,
    'Other nodes have these rows without their contents. Add a column of type bytea, fill it with '
        || 'lo_get() on this node, and drop the old column. Or call converge.make_local() for the '
        || 'table.' AS hint,
    NULL AS command
FROM converge_internal.large_object_columns() c;

-- A column for which somebody has chosen "lww" has a strategy, and is left out.
-- code: column_not_merged
WITH types AS MATERIALIZED (
    SELECT t.oid, converge_internal.strategy_of_type(t.oid) AS strategy
    FROM pg_type t WHERE t.typtype = 'd')
SELECT 'warn' AS level,
    format('table %s', r.relid::regclass) AS subject,
    format('column "%s" has type %s, but of two concurrent writes the later one wins', a.attname,
        a.atttypid::regtype) AS finding,
    format(E'A column does not merge while it shares a check constraint, a foreign key or the '
        || E'partition key with other columns, or its table is replicated by row. Choose:\n'
        || E'once nothing ties it to others: SELECT converge.set_strategy(%1$L, %2$L, %3$L);\n'
        || 'if the later write is meant to win: SELECT converge.set_strategy(%1$L, %2$L, ''lww'');',
        converge_internal.qualified(r.relid), a.attname, t.strategy) AS hint,
    NULL AS command
FROM converge.replicated r
    JOIN pg_attribute a ON a.attrelid = r.relid AND a.attgenerated = ''
    JOIN types t ON t.oid = a.atttypid AND t.strategy IS NOT NULL
WHERE NOT EXISTS (SELECT FROM converge.column_strategies s
        WHERE s.relid = r.relid AND s.attname = a.attname)
    AND NOT EXISTS (SELECT FROM pg_index i
        WHERE i.indexrelid = r.key_index
            AND a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1]));

-- A migration takes a while to reach all nodes, so the difference must have lasted 60 heartbeats.
-- code: definition_differs
SELECT 'warn' AS level,
    d.name AS subject,
    format('definition differs on peer "%s": %s', f.node_name, d.kinds) AS finding,
    concat_ws(' ',
        CASE WHEN d.kinds !~ '^(owner|privileges|default privileges)'
            THEN 'Compare the output of \d in psql on both nodes, and apply the missing changes.'
            END,
        CASE WHEN d.kinds ~ 'owner|privileges'
            THEN 'In psql, \dt, \dp, \df+, \dn+ and \ddp show owners and privileges. Correct them '
                || 'on the node that is wrong, with converge.replicate_ddl off.' END,
        CASE WHEN d.kinds ~ '(^|, )privileges'
            THEN 'converge.choices() prints the commands for a grant that one node lacks.' END)
        AS hint,
    NULL AS command
FROM converge_internal.current_facts f,
    converge_internal.defined_otherwise(f.about -> 'definitions') d
WHERE f.settled_since
    < f.heard_at - 60 * current_setting('converge.heartbeat_interval', true)::interval;
