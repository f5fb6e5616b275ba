-- Advice about a table, and a list of our functions.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.orphans("table" regclass, OUT foreign_key name, OUT key jsonb,
    OUT parent regclass, OUT parent_key jsonb, OUT finding text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'orphans';
COMMENT ON FUNCTION converge.orphans(regclass) IS
    'rows whose parent was deleted concurrently on another node, or is quarantined';

CREATE FUNCTION converge.only_at() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'only_at';
COMMENT ON FUNCTION converge.only_at() IS
    'BEFORE INSERT OR UPDATE trigger that allows writes only on the named node';

-- As in check(), the hint follows the command as a comment, so that a suggestion can be pasted.
CREATE FUNCTION converge.advise("table" regclass)
    RETURNS TABLE (column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM (
        SELECT severity, column_name, full_finding, hint, command
        FROM converge.current_advice WHERE relid = $1
        UNION ALL
        SELECT 3, NULL, format('%s: %s', k.object, k.finding), 'This command shows a replacement.',
            format('SELECT * FROM converge.table_risks(%L);', $1)
        FROM converge.table_risks($1) k
        WHERE NOT EXISTS (SELECT FROM converge.tables t
            WHERE t."table" = $1 AND t.state = 'outside')
    ) a LEFT JOIN pg_attribute c ON c.attrelid = $1 AND c.attname::text = a.column_name
    ORDER BY a.severity, c.attnum NULLS FIRST, a.full_finding
    $$;
COMMENT ON FUNCTION converge.advise(regclass) IS
    'list the risks of writing to a table on several nodes, by column, with suggestions';

CREATE FUNCTION converge.check_choice(parameter text, value text, choices text[]) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'check_choice';
COMMENT ON FUNCTION converge.check_choice(text, text, text[]) IS
    'internal: raise an error unless the value of a parameter is one of the choices';

CREATE FUNCTION converge.advice_details(code text)
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT converge.check_choice('code', $1, ARRAY[
@codes src/api/watch/advice/*.sql
    ]);
    SELECT a.relid, a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM converge.current_advice a WHERE a.code = lower($1) ORDER BY a.place
    $$;
COMMENT ON FUNCTION converge.advice_details(text) IS
    'list all tables that a row of converge.advise() refers to, each with its command';

CREATE FUNCTION converge.advise()
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE PARALLEL UNSAFE SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT a."table", a.column_name, a.finding, concat_ws(' -- ',
        CASE WHEN a.places <= 11 AND NOT a.has_more_choices OR a.is_complete
            THEN array_to_string(a.commands, ' ')
            ELSE format('SELECT * FROM converge.advice_details(%L);', a.code) END, a.hint)
    FROM converge.grouped_advice a
    ORDER BY a.severity, a.places DESC, a.finding
    $$;
COMMENT ON FUNCTION converge.advise() IS
    'list the risks in all tables that are or could be replicated, most serious first';

CREATE VIEW converge.help AS
    WITH topics AS (
        SELECT 1 AS number, 'look' AS topic,
            '{check,check_text,report,diagnostics,nodes,stat_peers,stuck_entries,stat_convergence,'
            'stat_conflicts,stat_node,stat_traffic,stat_join,stat_resync,hints,tables,node_info,'
            'sync_verdict,sync_status,ready,wait_for_sync,staleness_probability,'
            'estimate_convergence,stat_reset,all_run}'::text[] AS names
        UNION ALL SELECT 2, 'set up',
            '{create_group,join_group,advise,obstacles,replicate,replicate_schema,unreplicate,'
            'make_local,set_table_options,'
            'move_state,join,grant_peer,revoke_peer,own_sequences,id_share_range,'
            'set_id_share_range,next_id,uuid7}'
        UNION ALL SELECT 3, 'nodes',
            '{leave_group,add_peer,remove_peer,peer_pause,peer_resume,forget_peer,resync}'
        UNION ALL SELECT 4, 'conflicts',
            '{set_strategy,strategies,reset,siblings,resolve,explain_conflict,check_merge,'
            'conflicts,losses,choices,acknowledge}'
        UNION ALL SELECT 5, 'quarantine',
            '{quarantined_rows,restore,restore_with_references,preview_restore,discard,'
            'discard_after,unite,preview_unite,undo_unite,unite_always,quarantine_stuck,'
            'quarantined_changes,retry_quarantined}'
        UNION ALL SELECT 6, 'differences',
            '{compare,repair,differences,stat_compare,row_on_nodes,digest,orphans}'
        UNION ALL SELECT 7, 'definitions',
            '{change_key,execute_ddl,run_ddl,settle_migration,pending_commands,set_owner}'
        UNION ALL SELECT 8, 'consistency',
            '{last_write,row_status,staleness,nodes_with,adaptive_level,stat_consistency,'
            'set_copies,owners,ring}'
        UNION ALL SELECT 9, 'one node at a time',
            '{lease,fence,end_lease,revoke_lease,leases,set_voters,voters,unique_everywhere,'
            'unique_here,only_at}'
        UNION ALL SELECT 10, 'feeds',
            '{publish,capture_subscriptions,make_subscribed_copy,subscribed_copies}'
        UNION ALL SELECT 11, 'rows', '{writer,changed_at,clock,describe,birth}'
        UNION ALL SELECT 12, 'shards',
            '{add_shard,remove_shard,shard_table,unshard_table,create_router,shards,sharded_tables,'
            'shard_of,bucket_of,lock_shard_key,rebalance_shards,move_buckets,finish_move}'
    ),
    objects AS (
        SELECT p.proname AS name,
            format('%s(%s)', p.proname,
                regexp_replace(pg_get_function_identity_arguments(p.oid), '(, )?OUT .*', ''))
                AS call,
            obj_description(p.oid, 'pg_proc') AS what,
            EXISTS (SELECT FROM pg_type t WHERE t.typnamespace = p.pronamespace
                AND (t.oid = p.prorettype OR t.oid = ANY (p.proargtypes))) AS of_type
        FROM pg_proc p WHERE p.pronamespace = 'converge'::regnamespace
        UNION ALL
        SELECT c.relname, c.relname::text, obj_description(c.oid, 'pg_class'), false
        FROM pg_class c WHERE c.relnamespace = 'converge'::regnamespace AND c.relkind = 'v'
    )
    SELECT COALESCE(t.topic, 'more') AS topic, o.call AS name, o.what
    FROM objects o LEFT JOIN topics t ON o.name::text = ANY (t.names)
    WHERE (t.topic = 'rows' OR NOT o.of_type)
        AND o.name NOT IN ('help', 'findings', 'advice_details', 'table_risks',
            'end_quarantined', 'subscribed_tables', 'duplicate_nodes', 'owner_search_path')
        AND o.name::text !~ '^stat_get_'
        AND o.what !~* '^(peer protocol|for peers|internal|implementation|(event )?trigger|'
            'marks a value|support)|for the view'
    ORDER BY t.number, array_position(t.names, o.name::text), o.call;
COMMENT ON VIEW converge.help IS 'user-facing functions and views, by topic';
GRANT SELECT ON converge.help TO PUBLIC;
