-- Findings about converge.auto_join on a node that is a member.  Before that, the row "sync" says
-- what it waits for.  ../check.sql lists the columns of these queries.

-- code: auto_join_unfinished
SELECT 'fail' AS level,
    'setting converge.auto_join' AS subject,
    CASE WHEN w.node_name = n.node_name THEN w.problem
        ELSE concat(format('the server''s configuration has the node name "%s", but this database '
            'is node "%s"', w.node_name, n.node_name), ': ' || w.problem) END AS finding,
    CASE WHEN w.node_name = n.node_name THEN 'It is tried again by itself. See the server log.'
        ELSE 'On a test copy, call converge.detach_copy(). Only a copy of a node''s files joins '
            'under a new name by itself. On the node, give the configuration the name of the '
            'database, and reload.' END AS hint,
    NULL AS command
FROM converge_internal.auto_join_wish() w, converge.nodes n
WHERE n.is_local AND n.state = 'active' AND (w.node_name <> n.node_name OR w.problem IS NOT NULL);

-- code: auto_join_lists_no_member
SELECT 'warn' AS level,
    'setting converge.peers' AS subject,
    'the server''s configuration lists no other member, so this node would not find its group '
        'if it were rebuilt empty' AS finding,
    format('Add an item for another member, such as "%s", and reload.', min(n.node_name)) AS hint,
    NULL AS command
FROM converge_internal.auto_join_wish() w, converge.nodes n
WHERE NOT n.is_local AND NOT n.witness AND n.state <> 'left'
HAVING NOT bool_or(n.node_name = ANY (w.listed));

-- code: auto_join_option_unmet
SELECT 'warn' AS level,
    'setting converge.auto_join_options' AS subject,
    o AS finding,
    'Options count only while converge.auto_join makes this database a member; schemas, exclude '
        'and id_shares only on the node that creates the group. Correct the option, or see '
        'converge.unreplicate() and converge.own_sequences().' AS hint,
    NULL AS command
FROM converge_internal.unmet_options() o;
