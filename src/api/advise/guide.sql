-- converge.advise() and the functions that its advice refers to, and converge.help, the list of the
-- settings, types, functions and views that most users need.  rules.sql is behind the advice.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.orphans("table" regclass, OUT foreign_key name, OUT key jsonb,
    OUT parent regclass, OUT parent_key jsonb, OUT finding text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'orphans';
COMMENT ON FUNCTION converge.orphans(regclass) IS
    'rows whose parent was deleted concurrently on another node, or is quarantined';

CREATE FUNCTION converge.rings("table" regclass, OUT foreign_key name, OUT ring int4, OUT key jsonb,
    OUT parent_key jsonb, OUT moved_by text, OUT moved_at timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'rings';
COMMENT ON FUNCTION converge.rings(regclass) IS
    'rows that concurrent moves on different nodes have made their own ancestors';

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
        FROM converge_internal.current_advice WHERE relid = $1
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

CREATE FUNCTION converge_internal.check_choice(parameter text, value text, choices text[])
    RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'check_choice';
COMMENT ON FUNCTION converge_internal.check_choice(text, text, text[]) IS
    'internal: raise an error unless the value of a parameter is one of the choices';

CREATE FUNCTION converge.advice_details(code text)
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT converge_internal.check_choice('code', $1, ARRAY[
@codes src/api/advise/rules/*.sql
    ]);
    SELECT a.relid, a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM converge_internal.current_advice a WHERE a.code = lower($1) ORDER BY a.place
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
    FROM converge_internal.grouped_advice a
    ORDER BY a.severity, a.places DESC, a.finding
    $$;
COMMENT ON FUNCTION converge.advise() IS
    'list the risks in all tables that are or could be replicated, most serious first';

-- The descriptions are shorter than the objects' comments, so that a row fits 100 columns.
CREATE VIEW converge.help AS
    WITH listed (number, topic, name, what) AS (VALUES
        (1, 'set up', 'advise', 'what can go wrong when several nodes write'),
        (2, 'set up', 'node_name', 'setting: the name of this node'),
        (3, 'set up', 'peers', 'setting: the names and addresses of the nodes'),
        (4, 'set up', 'auto_join', 'setting: create or join a group from those two'),
        (5, 'set up', 'create_group', 'make this database the first node of a group'),
        (6, 'set up', 'join_group', 'add this empty database to a group'),
        (7, 'set up', 'set_owner', 'give the application''s objects to an ordinary role'),
        (8, 'set up', 'make_local', 'stop replicating a table, on all nodes'),
        (9, 'look', 'check_text', 'is everything in sync, and what needs fixing?'),
        (10, 'look', 'check', 'the same findings as rows, for monitoring'),
        (11, 'look', 'report', 'the state of the group as a web page'),
        (12, 'look', 'ready', 'should clients be sent to this node?'),
        (13, 'look', 'wait_for_sync', 'wait until the nodes have each other''s changes'),
        (14, 'look', 'nodes', 'the members, and how far behind each is'),
        (15, 'look', 'stat_peers', 'the links to other nodes, and their errors'),
        (16, 'look', 'stuck_entries', 'transactions that cannot be applied, and why'),
        (17, 'look', 'tables', 'the replicated tables'),
        (18, 'nodes', 'leave_group', 'take this node out of its group'),
        (19, 'nodes', 'add_peer', 'connect to a member, or change its address'),
        (20, 'nodes', 'forget_peer', 'remove a node that is lost for good'),
        (21, 'types', 'counter', 'a bigint whose concurrent changes add up'),
        (22, 'types', 'merged_flag', 'a boolean for which true wins'),
        (23, 'types', 'merged_set', 'a text[] that keeps all additions and removals'),
        (24, 'types', 'merged_list', 'a text[] that also keeps order and repeats'),
        (25, 'types', 'merged_jsonb', 'a jsonb that is merged key by key'),
        (26, 'types', 'merged_text', 'a text that keeps edits of different parts'),
        (27, 'conflicts', 'set_strategy', 'choose how concurrent writes to a column merge'),
        (28, 'conflicts', 'set_table_options', 'choose how updates and deletes of a row merge'),
        (29, 'conflicts', 'losses', 'values and rows that conflicts have overwritten'),
        (30, 'conflicts', 'choices', 'the possible repairs of a table''s conflicts'),
        (31, 'conflicts', 'acknowledge', 'mark losses as reviewed, which ends their warning'),
        (32, 'conflicts', 'erase', 'remove a deleted row''s values from all records'),
        (33, 'repair', 'quarantined_rows', 'replicated rows that violate a constraint here'),
        (34, 'repair', 'unite', 'merge a quarantined row with its duplicate'),
        (35, 'repair', 'preview_unite', 'the rows that unite() would change'),
        (36, 'repair', 'restore', 'bring back a lost, deleted or quarantined row'),
        (37, 'repair', 'preview_restore', 'the rows that restore() would change'),
        (38, 'repair', 'discard', 'delete a quarantined row on all nodes'),
        (39, 'repair', 'orphans', 'rows whose parent was deleted on another node'),
        (40, 'repair', 'repair', 'make a table equal to a peer''s'),
        (41, 'migrations', 'commands', 'the replicated DDL'),
        (42, 'migrations', 'migration_locks', 'the locks that migrations hold and wait for'),
        (43, 'branches', 'add_branch', 'declare a node that holds only its own rows'),
        (44, 'branches', 'set_schema_access', 'choose what branches read and write in a schema'),
        (45, 'branches', 'set_branch_access', 'choose what branches read and write in a table'),
        (46, 'branches', 'branches', 'the branches, their values and their states'),
        (47, 'branches', 'branch_tables', 'the access that branches have to each table'),
        (48, 'branches', 'recover_from', 'bring a restored office''s data back from branches'))
    SELECT l.topic, (l.name || CASE WHEN EXISTS (SELECT FROM pg_proc p
            WHERE p.proname = l.name AND p.pronamespace = 'converge'::regnamespace)
        AND l.what !~ '^setting' THEN '()' ELSE '' END) COLLATE "C" AS name,
        l.what COLLATE "C" AS what
    FROM listed l ORDER BY l.number;
COMMENT ON VIEW converge.help IS 'what most groups need, by topic';
GRANT SELECT ON converge.help TO PUBLIC;
