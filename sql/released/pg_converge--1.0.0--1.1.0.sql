\echo Use "ALTER EXTENSION pg_converge UPDATE TO '1.1.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();
DO $$
DECLARE
    undo text = '';
    item record;
BEGIN
    FOR item IN
        SELECT format('ALTER DEFAULT PRIVILEGES %s %%s %s ON %s %%s %s %%s;',
                'IN SCHEMA ' || nullif(d.defaclnamespace, 0)::regnamespace, a.privilege_type,
                k.objects, CASE a.grantee WHEN 0 THEN 'PUBLIC'
                    ELSE replace(a.grantee::regrole::text, '%', '%%') END) AS command,
            a.added, CASE WHEN a.is_grantable THEN 'WITH GRANT OPTION' END AS option
        FROM pg_default_acl d
        JOIN (VALUES ('r', 'r', 'TABLES'), ('S', 's', 'SEQUENCES'), ('f', 'f', 'FUNCTIONS'),
            ('T', 'T', 'TYPES'), ('n', 'n', 'SCHEMAS')) k (kind, acl_kind, objects)
            ON k.kind = d.defaclobjtype::text
        CROSS JOIN LATERAL (
            SELECT grantee, privilege_type, bool_or(is_grantable) AS is_grantable,
                bool_or(added) AS added
            FROM (SELECT *, true AS added FROM aclexplode(d.defaclacl)
                UNION ALL SELECT *, false FROM aclexplode(acldefault(k.acl_kind::"char",
                    d.defaclrole)) WHERE d.defaclnamespace = 0) both_lists
            GROUP BY 1, 2 HAVING count(*) = 1) a
        WHERE pg_get_userbyid(d.defaclrole) = current_user AND d.defaclnamespace::oid IN
            (0, to_regnamespace('converge'), to_regnamespace('converge_internal'))
    LOOP
        IF item.added THEN
            EXECUTE format(item.command, 'REVOKE', 'FROM', '');
            undo = undo || format(item.command, 'GRANT', 'TO', item.option);
        ELSE
            EXECUTE format(item.command, 'GRANT', 'TO', '');
            undo = undo || format(item.command, 'REVOKE', 'FROM', '');
        END IF;
    END LOOP;
    PERFORM set_config('converge_script.default_privileges', undo, true);
END
$$;
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON COLUMN converge.losses.kind IS
    'overwritten, overlapped, miscounted, number_reused, out_of_range, below_zero, replaced, '
    'deleted, revived, doubled, united, strategy_changed, refused, column_dropped, or '
    'table_dropped';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.resent_tables (
    relid oid NOT NULL,
    sender text NOT NULL
);
CREATE INDEX resent_tables_relid_idx ON converge.resent_tables (relid);
ALTER TABLE converge.resent_tables REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.resent_tables IS
    'internal: the partitioned tables in which another node has replaced missing rows here';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.branch_values (
    node_name text PRIMARY KEY,
    owns text[] NOT NULL,
    declared_at int8 NOT NULL DEFAULT 0,    -- the timestamp of "owns"
    ordered_at int8 NOT NULL DEFAULT 0,     -- this and the next columns: see orders.h
    followed_at int8 NOT NULL DEFAULT 0,
    ids_before int4 NOT NULL DEFAULT 0,
    ignore_commands bool NOT NULL DEFAULT false,
    was_full bool NOT NULL DEFAULT false,
    ignore_states bool NOT NULL DEFAULT false,
    _converge converge.row_state
);
COMMENT ON TABLE converge.branch_values IS
    'internal: the branches and the values that they own; see converge.branches';
CREATE FUNCTION converge_internal.branch_values_changed() RETURNS trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'branch_values_changed';
COMMENT ON FUNCTION converge_internal.branch_values_changed() IS
    'internal: trigger that makes all sessions read the terms again';
CREATE TRIGGER changed AFTER INSERT OR UPDATE OR DELETE ON converge.branch_values
    FOR EACH ROW EXECUTE FUNCTION converge_internal.branch_values_changed();
ALTER TABLE converge.branch_values ENABLE ALWAYS TRIGGER changed;
ALTER TABLE converge.branch_values ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.branch_values
    FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.branch_values
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.branch_values
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE converge.branch_values ENABLE ALWAYS TRIGGER "~~converge_stamp",
    ENABLE ALWAYS TRIGGER "!converge_capture", ENABLE ALWAYS TRIGGER "~~converge_truncate";
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.branch_values'::pg_catalog.regclass, 'converge.branch_values_pkey'::pg_catalog.regclass,
    	0, 1, '{1}');
GRANT SELECT ON converge.branch_values TO PUBLIC;
CREATE TABLE converge.own_order (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton),
    followed_at int8 NOT NULL DEFAULT 0,
    last_dropped int8 NOT NULL DEFAULT 0,
    start bytea NOT NULL DEFAULT '',
    lost_commands text[] NOT NULL DEFAULT '{}'
);
COMMENT ON TABLE converge.own_order IS
    'internal: how far this branch is with the order to be reinitialized';
CREATE TABLE converge.branch_access (
    relid oid PRIMARY KEY,
    read int2 NOT NULL,         -- a CvgReach
    write int2 NOT NULL,
    split_column int2 NOT NULL, -- its attribute number, or 0
    deletes bool NOT NULL,
    set_at int8 NOT NULL,
    set_by text NOT NULL
);
COMMENT ON TABLE converge.branch_access IS
    'internal: what branches may do in each table; see converge.branch_tables';
CREATE TABLE converge.stale_tables (
    relid oid NOT NULL,
    marked_at int8 NOT NULL
);
CREATE INDEX stale_tables_relid_idx ON converge.stale_tables (relid);
ALTER TABLE converge.stale_tables REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.stale_tables IS
    'internal: the tables that this branch has to copy again, because its terms have changed';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.commands_to_dump(OUT id text, OUT fields jsonb)
    RETURNS SETOF record
    LANGUAGE sql STABLE SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
WITH who (caller) AS (SELECT COALESCE(NULLIF(current_setting('role'), 'none'), session_user)::name)
SELECT * FROM (
    SELECT c.id, jsonb_build_object('id', c.id, 'role', c.role, 'issued_at', c.issued_at)
        || CASE WHEN pg_has_role(caller, 'pg_read_all_data', 'USAGE') OR c.role IN
                (SELECT rolname FROM pg_roles WHERE pg_has_role(caller, oid, 'USAGE'))
            THEN jsonb_build_object('command', c.command, 'settings', c.settings)
            ELSE '{"command": "/* not in the dump of the office */", "settings": []}' END
    FROM converge.commands c, who
    WHERE NOT starts_with(c.command, '-- ')
    UNION ALL
    SELECT n.id, jsonb_build_object('id', n.id, 'kind', n.kind, 'facts', n.facts)
    FROM converge.notes n, who
    WHERE n.kind IN ('dropped', 'key_release', 'key_change', 'options', 'made_local')
        OR n.kind = 'row_erasure' AND pg_has_role(caller, 'pg_read_all_data', 'USAGE')) a
WHERE EXISTS (SELECT FROM converge.branch_values)
    AND a.id NOT IN (SELECT r.id FROM converge.command_results r WHERE r.error IS NOT NULL)
$$;
COMMENT ON FUNCTION converge_internal.commands_to_dump() IS
    'internal: the commands and notes that a branch may lack, for pg_dump';
CREATE TABLE converge.dumped_commands (id text PRIMARY KEY, fields jsonb NOT NULL);
COMMENT ON TABLE converge.dumped_commands IS
    'internal: passes the commands of a dump on to converge.restored_commands';
GRANT SELECT ON converge.dumped_commands TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.dumped_commands',
    'WHERE false UNION ALL SELECT id, fields FROM converge_internal.commands_to_dump()');
CREATE TABLE converge.restored_commands (id text PRIMARY KEY, fields jsonb NOT NULL);
COMMENT ON TABLE converge.restored_commands IS
    'internal: the commands and notes of a dump, until this database creates a group';
CREATE FUNCTION converge_internal.restore_command() RETURNS trigger
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    INSERT INTO converge.restored_commands VALUES (NEW.id, NEW.fields) ON CONFLICT DO NOTHING;
    RETURN NULL;
END
$$;
COMMENT ON FUNCTION converge_internal.restore_command() IS
    'internal: trigger that puts a command of a dump where only superusers can read it';
CREATE TRIGGER pass_on BEFORE INSERT ON converge.dumped_commands
    FOR EACH ROW EXECUTE FUNCTION converge_internal.restore_command();
ALTER TABLE converge.dumped_commands ENABLE ALWAYS TRIGGER pass_on;
CREATE OR REPLACE VIEW converge.tables AS
    SELECT r.relid::pg_catalog.regclass AS "table",
        CASE WHEN i.keyless THEN NULL ELSE i.indexrelid::pg_catalog.regclass END AS key,
        i.keyless,
        CASE r.granularity WHEN 0 THEN 'column' ELSE 'row' END AS granularity,
        CASE r.on_delete WHEN 0 THEN 'lww' WHEN 1 THEN 'delete_wins' ELSE 'update_wins' END AS on_delete,
        (SELECT pg_catalog.array_agg(g.columns ORDER BY g.columns)
            FROM (SELECT pg_catalog.string_agg(pg_catalog.quote_ident(c.attname), ', ' ORDER BY c.attname) AS columns
                FROM converge.replicated_columns c
                WHERE c.relid OPERATOR(pg_catalog.=) r.relid GROUP BY c.unit) g) AS column_groups,
        (SELECT pg_catalog.count(*) OPERATOR(pg_catalog.=) 3 FROM pg_catalog.pg_trigger t
            WHERE t.tgrelid OPERATOR(pg_catalog.=) r.relid AND t.tgenabled IN ('O', 'A')
            AND t.tgname IN ('~~converge_stamp', '!converge_capture', '~~converge_truncate')) AS capturing,
        r.since,
        (SELECT pg_catalog.count(*) FROM converge.quarantine q
            WHERE q.relid OPERATOR(pg_catalog.=) r.relid) AS rows_set_aside,
        CASE WHEN EXISTS (SELECT FROM converge.states s WHERE s.relid OPERATOR(pg_catalog.=) r.relid
            AND s.keyhash OPERATOR(pg_catalog.=) pg_catalog.int8 '-9223372036854775808'
            AND s.key OPERATOR(pg_catalog.=) '') THEN 'outside' ELSE 'column' END AS state
    FROM converge.replicated r
    -- the recorded index, or the one that REINDEX CONCURRENTLY has just put in its place
    LEFT JOIN LATERAL (SELECT x.indexrelid, x.indkey[0] OPERATOR(pg_catalog.=) 0 AS keyless
        FROM pg_catalog.pg_index x WHERE x.indrelid OPERATOR(pg_catalog.=) r.relid
            AND (x.indexrelid OPERATOR(pg_catalog.=) r.key_index OR x.indpred IS NULL
                AND (x.indisunique AND x.indimmediate OR x.indkey[0] OPERATOR(pg_catalog.=) 0)
                AND (x.indkey::pg_catalog.int2[])[0:x.indnkeyatts OPERATOR(pg_catalog.-) 1]
                    OPERATOR(pg_catalog.=) r.key_columns)
        ORDER BY x.indisvalid DESC, x.indexrelid OPERATOR(pg_catalog.=) r.key_index DESC,
            x.indexrelid DESC LIMIT 1) i ON true
    WHERE NOT EXISTS (SELECT FROM pg_catalog.pg_class c WHERE c.oid OPERATOR(pg_catalog.=) r.relid
        AND c.relnamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace);
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON COLUMN converge.stat_resync.reason IS
    'gap in the log, damaged log, requested, join, changed terms, or reinitialization';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.split_pairs(relid oid) RETURNS SETOF jsonb
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'split_pairs';
COMMENT ON FUNCTION converge_internal.split_pairs(oid) IS
    'internal: quarantined rows that rules leave alone, since they conflict with another shop''s';
REVOKE ALL ON FUNCTION converge_internal.split_pairs(oid) FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge_internal.differing_at_branch AS
    SELECT r.name FROM converge_internal.replicated_names r
    WHERE r.relid IN (SELECT d.relid FROM converge.found_differences d)
        AND EXISTS (SELECT FROM converge.branch_values b JOIN converge.node n USING (node_name));
COMMENT ON VIEW converge_internal.differing_at_branch IS
    'internal: if this node is a branch, the tables that differ from those of its office';
CREATE OR REPLACE VIEW converge_internal.own_facts AS
    SELECT jsonb_build_object(
        'group_id', COALESCE((SELECT split_part(c, '=', 2)
            FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase,
                unnest(s.setconfig) c
            WHERE d.datname = current_database() AND s.setrole = 0
                AND starts_with(c, 'converge.group_id=')), ''),
        'peers', (SELECT COALESCE(jsonb_agg(p.name), '[]') FROM converge.stat_get_peers() p),
        'tables', (SELECT COALESCE(jsonb_agg(r.name), '[]')
            FROM converge_internal.replicated_names r),
        -- the arguments of replicate(), for the tables that do not have the defaults
        'options', (SELECT COALESCE(jsonb_object_agg(r.name, jsonb_build_object(
                'key', CASE WHEN NOT i.indisprimary THEN x.relname END,
                'granularity', t.granularity, 'on_delete', t.on_delete)), '{}')
            FROM converge_internal.replicated_names r
                JOIN converge.tables t ON t."table" = r.relid
                LEFT JOIN pg_index i ON i.indexrelid = t.key
                LEFT JOIN pg_class x ON x.oid = t.key
            WHERE NOT i.indisprimary OR t.granularity <> 'column' OR t.on_delete <> 'lww'),
        'schemas', (SELECT COALESCE(jsonb_agg(n.nspname), '[]')
            FROM converge.replicated_schemas s JOIN pg_namespace n ON n.oid = s.schema),
        'settings', (SELECT jsonb_object_agg(s.name, jsonb_build_array(s.value, s.is_default))
            FROM converge_internal.group_settings() s WHERE s.is_compared),
        'properties', converge_internal.properties(),
        'acknowledged', (SELECT COALESCE(jsonb_agg(jsonb_build_object(
                'name', a.name, 'subject', a.subject, 'clock', a.clock::text)), '[]')
            -- those of the peers are passed on, for the nodes that have no link with them
            FROM (SELECT k.name, k.subject, converge.merge(k.clock) AS clock
                FROM (SELECT r.name, o.subject, o.clock FROM converge.acknowledgments o
                        JOIN converge_internal.replicated_names r USING (relid)
                    UNION ALL
                    SELECT p.name, p.subject, p.clock FROM converge.peer_facts f,
                        jsonb_to_recordset(f.about -> 'acknowledged')
                            p (name text, subject text, clock converge.vclock)
                    WHERE p.name IN (SELECT r.name FROM converge_internal.replicated_names r)) k
                GROUP BY k.name, k.subject) a),
        'rising', (SELECT COALESCE(jsonb_agg(r.name || '.' || quote_ident(n.name)), '[]')
            FROM converge_internal.rising_numbers n
                JOIN converge_internal.replicated_names r USING (relid)),
        'filled', (SELECT COALESCE(jsonb_agg(t.name), '[]') FROM converge_internal.filled_tables t),
        'migrations', (SELECT jsonb_object_agg(m.digest, m.reviewed)
            FROM converge.local_migrations m),
        'undumped', (SELECT COALESCE(jsonb_agg(d), '[]') FROM converge_internal.undumped_digests d),
        'numbers', (SELECT jsonb_build_array(o.number, o.total)
            FROM converge.own_numbers o JOIN converge.node n ON n.node_name = o.node_name),
        'subscription', (SELECT max(c.state) FROM converge.subscribed_copies c
            WHERE c.state NOT IN ('streaming', 'loading')),
        'blocks', (SELECT COALESCE(jsonb_object_agg(b.name, b.blocks), '{}')
            FROM converge_internal.sequence_blocks b WHERE b.blocks <> '[1, 1]'),
        -- the last values of sequences that belong to no column, which no rows can tell
        'sequences', (SELECT jsonb_object_agg(format('%I.%I', n.nspname, s.relname),
                pg_sequence_last_value(s.oid))
            FROM pg_sequence q
                JOIN pg_class s ON s.oid = q.seqrelid
                JOIN pg_namespace n ON n.oid = s.relnamespace
            WHERE s.relpersistence = 'p' AND has_sequence_privilege(q.seqrelid, 'SELECT')
                AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = 'pg_class'::regclass
                    AND d.objid = s.oid AND d.deptype IN ('a', 'i'))))
        || COALESCE((SELECT jsonb_build_object('differing', jsonb_agg(d.name))
            FROM converge_internal.differing_at_branch d HAVING count(*) > 0), '{}') AS about;
CREATE OR REPLACE FUNCTION converge_internal.tables_filled_twice() RETURNS SETOF text
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    WITH peers AS (
            SELECT f.about FROM converge.stat_get_members() m
                LEFT JOIN converge_internal.current_facts f USING (node_name)
            WHERE NOT m.forgotten
                AND m.node_name NOT IN (SELECT b.node_name FROM converge.branch_values b)
                AND m.node_name NOT IN (SELECT r.node_name FROM converge.roster r WHERE r.witness)),
        filled AS (SELECT t.name COLLATE "default" FROM converge_internal.filled_tables t
            UNION ALL SELECT jsonb_array_elements_text(p.about -> 'filled') FROM peers p)
    SELECT t.name FROM filled t GROUP BY t.name
    HAVING count(*) > 1 OR EXISTS (SELECT FROM peers p
        WHERE p.about -> 'filled' IS NULL OR p.about -> 'tables' ? t.name)
    $$;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.group_description AS
    WITH relations AS (
        SELECT c.oid, c.relkind, c.relispopulated, c.relowner,
            format('%I.%I', n.nspname, c.relname) AS name
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname !~ '^(pg_|converge(_internal)?$|information_schema$)')
    SELECT (SELECT CASE WHEN witness THEN 'a witness' ELSE state END FROM converge.nodes
            WHERE is_local) AS state,
        pg_get_userbyid(d.datdba) AS owner,
        current_setting('converge.replicate_ddl')::bool AS ddl,
        converge_internal.all_have('witnesses') AS knows_witnesses,
        (SELECT jsonb_object_agg(name, value) FROM converge_internal.group_settings()) AS settings,
        c.commands,
        md5(c.commands::text || converge_internal.definitions()::text
            || ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.key_index = oid
                ORDER BY 1)::text) COLLATE "default" AS schema_version,
        ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.relid = oid) AS tables,
        ARRAY(SELECT name FROM relations WHERE relkind = 'm' AND (relispopulated
            -- -2 is CVG_PENDING_POSTPONED
            OR oid IN (SELECT relid FROM converge.pending_commands WHERE seen = -2))) AS views,
        (SELECT COALESCE(jsonb_object_agg(name, converge_internal.sequence_position(oid)), '{}')
            FROM relations WHERE relkind = 'S') AS sequences,
        -- the roles that a dump names; pg_shdepend leaves out the bootstrap superuser
        ARRAY(SELECT pg_get_userbyid(s.refobjid) FROM pg_shdepend s
                WHERE s.dbid = d.oid AND s.refclassid = 'pg_authid'::regclass
                    AND s.classid <> 'pg_extension'::regclass
                    AND (s.classid, s.objid)
                        <> ('pg_namespace'::regclass, 'converge'::regnamespace)
                    AND NOT EXISTS (SELECT FROM pg_depend e
                        WHERE e.classid = s.classid AND e.objid = s.objid AND e.deptype = 'e')
            UNION SELECT pg_get_userbyid(relowner) FROM relations
                JOIN converge.replicated r ON r.relid = oid
            UNION SELECT rolname FROM pg_roles r
                WHERE r.oid = d.datdba AND NOT r.rolsuper) AS roles,
        ARRAY(SELECT extname FROM pg_extension) AS extensions,
        converge_internal.properties() AS properties,
        -- the locks that loading the schema takes: one for each relation, and two more for each
        -- table
        (SELECT count(*) + 2 * count(*) FILTER (WHERE relkind IN ('r', 'p')) FROM pg_class
            WHERE oid >= 16384 AND relpersistence <> 't'
                AND relnamespace NOT IN ('converge'::regnamespace,
                    'converge_internal'::regnamespace)) AS locks
    FROM pg_database d,
        (SELECT ARRAY(SELECT id FROM converge_internal.ddl_commands
            EXCEPT (SELECT id FROM converge.pending_commands
                EXCEPT SELECT id FROM converge.command_results) ORDER BY id) AS commands) c
    WHERE d.datname = current_database();
CREATE TABLE converge.restored_branches (
    node_name text NOT NULL,
    owns text[],                -- null for a node that is no branch
    number int4,                -- its sequence offset, if that is known
    total int4,
    declared_at int8
);
ALTER TABLE converge.restored_branches REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_branches IS
    'internal: the branches and sequence offsets of a dump, until this database creates a group';
CREATE TABLE converge.restored_removals (node_name text NOT NULL, replica_id text NOT NULL);
ALTER TABLE converge.restored_removals REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_removals IS
    'internal: the removed branches of a dump, until this database creates a group';
CREATE TABLE converge.restored_options (
    schema_name text NOT NULL,
    table_name text NOT NULL,
    key_name text,              -- an index; this and the options are null for a local table
    on_delete int2 CHECK (on_delete BETWEEN 0 AND 2),
    granularity int2 CHECK (granularity BETWEEN 0 AND 1)
);
ALTER TABLE converge.restored_options REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_options IS
    'internal: the keys and options of the tables of a dump, until this database creates a group';
CREATE TABLE converge.restored_blocks (
    schema_name text NOT NULL,
    sequence_name text NOT NULL
);
ALTER TABLE converge.restored_blocks REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_blocks IS
    'internal: the sequences of a dump with blocks of ids, until this database creates a group';
CREATE TABLE converge.restored_common (table_name text NOT NULL);
ALTER TABLE converge.restored_common REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_common IS
    'internal: the tables of a dump that all nodes have, until this database creates a group';
GRANT SELECT ON converge.restored_branches TO PUBLIC;
GRANT SELECT ON converge.restored_removals TO PUBLIC;
GRANT SELECT ON converge.restored_options TO PUBLIC;
GRANT SELECT ON converge.restored_blocks TO PUBLIC;
GRANT SELECT ON converge.restored_common TO PUBLIC;
GRANT SELECT ON converge.common_objects TO PUBLIC;
GRANT SELECT (sequence, step) ON converge.shared_sequences TO PUBLIC;
GRANT SELECT (node_name, replica_id, forgotten) ON converge.members TO PUBLIC;
GRANT SELECT (node_name, number, total) ON converge.own_numbers TO PUBLIC;
GRANT SELECT (node_name, number, total) ON converge.roster TO PUBLIC;
GRANT SELECT (relid, key_index, on_delete, granularity) ON converge.replicated TO PUBLIC;
GRANT SELECT (relid) ON converge.branch_access TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.restored_branches',
    'WHERE false UNION SELECT node_name, owns, number, total, declared_at'
    ' FROM converge.branch_values'
    ' FULL JOIN (SELECT node_name, number, total FROM converge.own_numbers UNION'
    '   SELECT node_name, number, total FROM converge.roster WHERE number IS NOT NULL) o'
    '   USING (node_name)'
    ' WHERE node_name NOT IN (SELECT node_name FROM converge.members WHERE forgotten)'
    '   AND EXISTS (SELECT FROM converge.branch_values UNION ALL'
    '     SELECT FROM converge.branch_access)');
SELECT pg_catalog.pg_extension_config_dump('converge.restored_removals',
    'WHERE false UNION SELECT node_name, replica_id FROM converge.members'
    ' JOIN converge.branch_values USING (node_name) WHERE forgotten');
SELECT pg_catalog.pg_extension_config_dump('converge.restored_options',
    'WHERE false UNION SELECT n.nspname::text, t.relname::text, k.relname::text, r.on_delete,'
    '   r.granularity'
    ' FROM pg_catalog.pg_class t JOIN pg_catalog.pg_namespace n ON n.oid = t.relnamespace'
    '   LEFT JOIN converge.replicated r ON r.relid = t.oid'
    '   LEFT JOIN pg_catalog.pg_class k ON k.oid = r.key_index'
    '   LEFT JOIN pg_catalog.pg_index i ON i.indexrelid = r.key_index'
    ' WHERE n.nspname !~ ''^(pg_|converge(_internal)?$|information_schema$)'''
    '   AND t.relkind IN (''r'', ''p'') AND t.relpersistence = ''p'' AND NOT t.relispartition'
    '   AND (r.on_delete = 0 AND r.granularity = 0 AND i.indisprimary) IS NOT TRUE'
    '   AND EXISTS (SELECT FROM converge.branch_values UNION ALL'
    '     SELECT FROM converge.branch_access)');
SELECT pg_catalog.pg_extension_config_dump('converge.restored_blocks',
    'WHERE false UNION SELECT n.nspname::text, q.relname::text'
    ' FROM converge.shared_sequences s JOIN pg_catalog.pg_class q ON q.oid = s.sequence'
    '   JOIN pg_catalog.pg_namespace n ON n.oid = q.relnamespace'
    ' WHERE s.step NOT IN (1, -1)'
    '   AND EXISTS (SELECT FROM converge.branch_values UNION ALL'
    '     SELECT FROM converge.branch_access)');
SELECT pg_catalog.pg_extension_config_dump('converge.restored_common',
    'WHERE false UNION SELECT t.oid::pg_catalog.regclass::text'
    ' FROM converge.common_objects o JOIN pg_catalog.pg_class t'
    '   ON (t.tableoid, t.oid) = (o.classid, o.objid)'
    ' WHERE t.relkind IN (''r'', ''p'') AND t.oid NOT IN (SELECT relid FROM converge.replicated)'
    '   AND EXISTS (SELECT FROM converge.branch_values)');
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.branch_verdicts(OUT branch text, OUT office text,
    OUT verdict text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'branch_verdicts';
COMMENT ON FUNCTION converge_internal.branch_verdicts() IS
    'internal: the links of this node on which a branch is refused, ahead, undeclared or denied';
CREATE VIEW converge.branches AS
    WITH verdicts AS MATERIALIZED (SELECT * FROM converge_internal.branch_verdicts())
    SELECT b.node_name, b.owns,
        CASE WHEN m.forgotten OR n.state = 'left' THEN 'removed'
            WHEN b.ordered_at > b.followed_at THEN 'reinitializing'
            WHEN b.node_name IN (SELECT branch FROM verdicts WHERE verdict = 'refused')
                THEN 'refused'
            WHEN b.node_name IN (SELECT branch FROM verdicts WHERE verdict = 'ahead') THEN 'ahead'
            WHEN n.node_name IS NULL OR n.state = 'joining' THEN 'expected'
            ELSE 'active' END AS state,
        CASE WHEN n.is_local THEN now() ELSE GREATEST(m.reported_at, m.last_pull) END AS last_seen
    FROM converge.branch_values b
        LEFT JOIN converge.stat_get_members() m USING (node_name)
        LEFT JOIN converge.nodes n USING (node_name);
COMMENT ON VIEW converge.branches IS
    'one row per declared branch, with the values that it owns and its state';
COMMENT ON COLUMN converge.branches.state IS
    'expected, active, refused, ahead, reinitializing, or removed';
COMMENT ON COLUMN converge.branches.last_seen IS
    'when the branch was last heard of; null if not since this server has started';
GRANT SELECT ON converge.branches TO PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.set_branch_access("table" regclass, read text, write text DEFAULT 'none',
    by name DEFAULT NULL, deletes bool DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_branch_access';
COMMENT ON FUNCTION converge.set_branch_access(regclass, text, text, name, bool) IS
    'set which rows of a table the branches may read and write';
CREATE FUNCTION converge.add_branch(name text, owns text[]) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'add_branch';
COMMENT ON FUNCTION converge.add_branch(text, text[]) IS
    'declare a branch, or replace the values that it owns';
REVOKE ALL ON FUNCTION converge.add_branch(text, text[]) FROM PUBLIC;
CREATE FUNCTION converge.reinitialize_branches(names text[] DEFAULT NULL,
    ignore_commands bool DEFAULT false, ignore_states bool DEFAULT false) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'reinitialize_branches';
COMMENT ON FUNCTION converge.reinitialize_branches(text[], bool, bool) IS
    'have branches take the office''s rows anew, and hand in what it lacks';
REVOKE ALL ON FUNCTION converge.reinitialize_branches(text[], bool, bool) FROM PUBLIC;
CREATE FUNCTION converge.branch_value() RETURNS text
    LANGUAGE C STABLE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'branch_value';
COMMENT ON FUNCTION converge.branch_value() IS 'the one value that this branch owns';
CREATE FUNCTION converge_internal.table_access("table" regclass, OUT read text, OUT write text,
    OUT split_column int2, OUT deletes bool, OUT is_set bool)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'table_access';
COMMENT ON FUNCTION converge_internal.table_access(regclass) IS
    'internal: see the view converge.branch_tables';
CREATE VIEW converge.branch_tables AS
    SELECT c.oid::regclass AS "table", a.read, a.write, s.attname AS by, a.deletes,
        a.is_set
    FROM converge.replicated r JOIN pg_class c ON c.oid = r.relid
        CROSS JOIN converge_internal.table_access(c.oid) a
        LEFT JOIN pg_attribute s ON s.attrelid = c.oid AND s.attnum = a.split_column
    WHERE c.relnamespace <> 'converge'::regnamespace::oid;
COMMENT ON VIEW converge.branch_tables IS
    'what branches may read and write in each replicated table';
GRANT SELECT ON converge.branch_tables TO PUBLIC;
CREATE TABLE converge.dumped_horizons (
    horizons converge.vclock,   -- null if the dump may lack rows
    filled text[] NOT NULL,     -- the tables and partitions with terms that may have had rows
    adopted bool NOT NULL
);
ALTER TABLE converge.dumped_horizons REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.dumped_horizons IS
    'internal: in the restored dump of an office, up to where that had each node''s writes';
GRANT SELECT ON converge.dumped_horizons TO PUBLIC;
CREATE FUNCTION converge_internal.horizons_for_dump() RETURNS converge.vclock
    LANGUAGE C STABLE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'horizons_for_dump';
COMMENT ON FUNCTION converge_internal.horizons_for_dump() IS
    'internal: up to where the tables of an office show each node''s writes, for pg_dump';
SELECT pg_catalog.pg_extension_config_dump('converge.dumped_horizons',
    'WHERE false UNION ALL SELECT h, ARRAY(SELECT t.oid::pg_catalog.regclass::text'
    '     FROM pg_catalog.pg_class t WHERE CASE WHEN t.relkind = ''r'''
    '       AND COALESCE(pg_catalog.pg_partition_root(t.oid), t.oid)'
    '         IN (SELECT relid FROM converge.branch_access)'
    '       THEN pg_catalog.pg_relation_size(t.oid) > 0 END), false'
    ' FROM converge_internal.horizons_for_dump() h'
    ' WHERE EXISTS (SELECT FROM converge.branch_values)');
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge_internal.ruled_duplicates AS
    WITH members AS MATERIALIZED (
        SELECT node_name, converge_internal.received_until(node_name) AS until,
            node_name IN (SELECT node_name FROM converge.nodes_away()) AS is_away,
            (SELECT min(lacks_since) FROM converge.stat_get_links() WHERE name = node_name)
                AS lacks_since
        FROM converge.nodes)
    SELECT q.relid, q.key, q.image, r.unite, q.since, turn,
        hashint8extended(q.keyhash, q.relid::int8)
            # timestamp_hash_extended(q.since AT TIME ZONE 'UTC', 0) AS id,
        ARRAY(SELECT m.node_name::text FROM members m
            WHERE CASE WHEN m.node_name = split_part(converge.writer(q.state), '~', 1)
                THEN m.lacks_since < q.since
                    OR m.until < CASE WHEN turn <= now() THEN turn ELSE q.since END
                ELSE m.until < q.since AND NOT m.is_away END) AS awaited
    FROM converge.quarantine_rules r JOIN converge.quarantine q USING (relid)
        JOIN pg_class c ON c.oid = q.relid,
        LATERAL (SELECT q.since + interval '10 s'
            * (SELECT count(*) FROM converge.nodes m, converge.node n
                WHERE NOT m.witness AND m.node_name < n.node_name COLLATE "C"
                    AND m.node_name NOT IN (SELECT node_name FROM converge.branch_values))
                AS turn) t
    WHERE r.takes_latest AND q.reason = 'unique';
COMMENT ON VIEW converge_internal.ruled_duplicates IS
    'internal: the rows for the rule of converge.unite_latest_always(), and what each waits for';
REVOKE ALL ON converge_internal.ruled_duplicates FROM PUBLIC;
CREATE FUNCTION converge_internal.awaited_nodes() RETURNS TABLE (relid oid, nodes text[])
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT d.relid, array_agg(DISTINCT node ORDER BY node)
    FROM converge_internal.ruled_duplicates d, unnest(d.awaited) node
    GROUP BY d.relid
    $$;
COMMENT ON FUNCTION converge_internal.awaited_nodes() IS
    'internal: the nodes for which the rule of converge.unite_latest_always() waits, by table';
CREATE OR REPLACE VIEW converge_internal.due_duplicates AS
    SELECT relid, key, image, unite, id
    FROM converge_internal.ruled_duplicates
    WHERE turn <= now() AND awaited = '{}';
COMMENT ON VIEW converge_internal.due_duplicates IS
    'internal: the quarantined rows that the rule of converge.unite_latest_always() may merge now';
CREATE OR REPLACE VIEW converge.ending_rows AS
    SELECT c.oid AS relid, c.relowner, u.columns,
        COALESCE(converge.show_key(q.relid, q.key), converge.show_row(q.relid, q.image)) AS key
    FROM converge.quarantine_rules r
        JOIN converge.quarantine q USING (relid)
        JOIN pg_class c ON c.oid = relid,
        LATERAL (SELECT CASE WHEN q.reason = 'unique' AND EXISTS (
                SELECT FROM converge.node n WHERE n.replica_id = converge.writer(q.state)
                    OR EXISTS (SELECT FROM converge.branch_values b
                        WHERE b.node_name = split_part(converge.writer(q.state), '~', 1))
                    AND NOT EXISTS (SELECT FROM converge.nodes m
                        WHERE m.node_name < n.node_name COLLATE "C" AND NOT m.witness
                            AND m.node_name NOT IN (SELECT node_name FROM converge.branch_values)))
            THEN r.unite END AS columns) u
    WHERE (u.columns IS NOT NULL OR q.since < (now() - r.discard_after))
        AND NOT (r.takes_latest AND q.reason = 'unique');
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.number_losses AS
    SELECT l.id, l.at, l.written_at, l.stamp_here, l.relid, l.numbered_relid, l.acknowledged,
        l.was_here, l.was_raised, l.kind, l.key, l.column_name, l.lost, l.kept, l.texts, l.lost_by,
        l.clock, l.strategy, l.numbered_key, l.dropped_table
    FROM converge.loss_log l
    WHERE CASE WHEN l.kind NOT IN ('out_of_range', 'below_zero', 'strategy_changed')
            AND pg_column_size(l.lost) + pg_column_size(l.kept) < 200
        THEN jsonb_typeof(l.lost) = 'number' AND jsonb_typeof(l.kept) = 'number' END;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.current_advice AS
    SELECT r.code, r.severity, r.relid, r.column_name, r.finding, r.detail,
        regexp_replace(r.hint, '[\r\n]', E'\n-- ', 'g') AS hint, r.command,
        concat(r.finding, ': ' || r.detail) AS full_finding,
        COALESCE(r.relid::regclass::text
            || COALESCE(' (' || COALESCE(r.column_name, r.detail) || ')', ''), r.detail) AS place
    FROM (
    SELECT 'unmerged_clock'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, c.relid, c.name AS column_name,
            'vector clock is not merged, and one of two concurrent changes is lost' AS finding,
            NULL AS detail,
            'Have the column merge, as new columns of this type do. A write that is not concurrent with '
                || 'another still replaces the clock.' AS hint,
            format('SELECT converge.set_strategy(%L, %L, ''function:converge.merge'');',
                c."table", c.name) AS command
        FROM converge_internal.judged_columns c
        WHERE c.base_type = to_regtype('converge.vclock') AND c.replicated AND NOT c.in_key
            AND NOT c.is_grouped AND NOT EXISTS (SELECT FROM converge.strategies s
                WHERE s."table" = c.relid AND s.column_name::text = c.name)) q
    UNION ALL SELECT 'unique_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write the same unique value, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            concat('To prevent this, restrict writes to one node with a converge.only_at() trigger on '
                || 'every node, or use converge.unique_everywhere(), which needs voters and on_delete => '
                || '''delete_wins''. Generated values can come from converge.next_id() instead.',
                E'\nIf all other nodes should refuse to write such a value, also in an INSERT:\n'
                    || i.only_at) AS hint,
            CASE WHEN i.on_delete = 'delete_wins' AND i.granularity = 'column' AND i.indnkeyatts = 1
                    AND EXISTS (SELECT FROM converge.nodes n WHERE n.voter)
                    AND EXISTS (SELECT FROM pg_attribute a
                            JOIN pg_type t ON t.oid = a.atttypid
                            LEFT JOIN pg_collation o ON o.oid = a.attcollation
                        WHERE a.attrelid = i.indexrelid AND o.collisdeterministic IS NOT FALSE
                            AND t.typname IN ('text', 'varchar', 'int2', 'int4', 'int8', 'uuid', 'date'))
                THEN format('SELECT converge.unique_everywhere(%L);', i.indexrelid::regclass)
                END AS command
        FROM converge_internal.local_constraints i
        WHERE i.indisunique
            AND NOT EXISTS (SELECT FROM converge_internal.judged_columns c
                WHERE c.relid = i.relid AND c.attnum = ANY (i.attnums[0:i.indnkeyatts - 1])
                    AND (c.typname = 'uuid' AND i.indnkeyatts = 1
                        OR c.value_default ~ 'next_id\(|uuid\w*\('
                        OR (c.relid, c.attnum) IN (
                            SELECT s.relid, s.attnum FROM converge_internal.drawn_sequences s)))
            AND NOT (i.is_plain AND i.attnums <@ ARRAY(SELECT unnest(k.conkey) FROM pg_constraint k
                WHERE k.conrelid = i.relid AND k.contype = 'f'))) q
    UNION ALL SELECT 'exclusion_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write rows that exclude each other, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            concat('To prevent this, restrict writes to one node with a converge.only_at() trigger on '
                || 'every node.',
                E'\nIf all other nodes should refuse to write such a row, also in an INSERT:\n'
                    || i.only_at) AS hint,
            NULL AS command
        FROM converge_internal.local_constraints i
        WHERE NOT i.indisunique) q
    UNION ALL SELECT 'foreign_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 3 AS severity, j.relid,
            (SELECT string_agg(a.attname, ', ' ORDER BY a.attnum) FROM pg_attribute a
                WHERE a.attrelid = j.relid AND a.attnum = ANY (k.conkey)) AS column_name,
            'one node can delete a parent row while another adds a child row' AS finding,
            NULL AS detail,
            'The child row is then an orphan, which converge.orphans() lists. To prevent orphans, see '
                || '"Rows without a parent" in docs/operations/conflicts.md.' AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j
            JOIN converge_internal.guaranteed_keys k ON k.conrelid = j.relid AND k.conparentid = 0
            LEFT JOIN converge.tables parent ON parent."table" = k.confrelid
        WHERE parent.on_delete IS DISTINCT FROM 'update_wins') q
    UNION ALL SELECT 'queue'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table looks like a job queue, and workers on two nodes can take the same job' AS finding,
            NULL AS detail,
            'Row locks are local to a node. Run the workers only on the node that holds a '
                || 'converge.lease(): see docs/applications/queues.md.' AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j
        WHERE (SELECT bool_or(a.attname
                    ~* '^(lock(ed)?_?(by|at|until|token|id)|(attempted|picked|claimed)_by|reserved_at)$')
                    AND bool_or(a.attname
                        ~* '^((run|scheduled)_at|(max_)?attempts|priority|queue(_name)?|retry_?count)$')
                FROM pg_attribute a WHERE a.attrelid = j.relid)
            OR lower(j.relname) IN (SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
                FROM converge_internal.seen_code s, regexp_matches(s.code,
                    '\mfrom\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)[^;]*\mskip\s+locked', 'gi') m)) q
    UNION ALL SELECT 'advisory_locks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'application takes advisory locks, which are local to a node' AS finding,
            NULL AS detail,
            'For a lock across all nodes, use converge.lease(): see docs/applications/queues.md.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM converge_internal.seen_code s
            WHERE s.code ~* '\mpg_(try_)?advisory_(xact_)?lock\M')) q
    UNION ALL SELECT 'id_from_id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'key has no default, and may come from a table of next ids' AS finding,
            string_agg(DISTINCT n."table"::text, ', ') AS detail,
            'If the ids come from that table, do not replicate it, and give each node its own range of ids.'
                AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
            JOIN converge_internal.judged_tables j ON j.relid = c.relid
            JOIN pg_index i ON i.indexrelid = j.key AND i.indnkeyatts = 1
            JOIN converge_internal.number_tables n ON n.relnamespace = j.relnamespace AND n.relid <> c.relid
        WHERE c.in_key AND NOT c.tied AND c.value_default IS NULL AND c.typname IN ('int4', 'int8')
            AND (n.replicated OR NOT j.replicated)
            AND (c.relid, c.attnum) NOT IN (SELECT s.relid, s.attnum
                FROM converge_internal.drawn_sequences s)
        GROUP BY c.relid, c.name) q
    UNION ALL SELECT 'shared_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence generates the same values on every node' AS finding,
            NULL AS detail,
            CASE WHEN EXISTS (SELECT FROM converge.own_numbers)
                THEN 'Once the table is replicated, each node generates different values.'
                ELSE 'Rows with equal keys are merged. converge.create_group() gives each node a '
                    || 'sequence offset; for manually configured nodes, converge.check() prints the '
                    || 'command.'
                END AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
        WHERE (c.relid, c.attnum) IN (
            SELECT s.relid, s.attnum FROM converge_internal.drawn_sequences s WHERE abs(s.increment) = 1)
            AND current_setting('converge.node_name', true) <> '') q
    UNION ALL SELECT 'sequence_in_blocks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence allocates blocks of ids, and the same ones on every node' AS finding,
            format('%s increments by %s', s.sequence::regclass, s.increment) AS detail,
            'The nodes allocate different blocks once they have sequence offsets.' AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
            JOIN converge_internal.drawn_sequences s ON s.relid = c.relid AND s.attnum = c.attnum
        WHERE NOT s.certain AND abs(s.increment) <> 1 AND NOT EXISTS (SELECT FROM converge.own_numbers)
            AND current_setting('converge.node_name', true) <> '') q
    UNION ALL SELECT 'loose_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'sequence that belongs to no column generates the same values on every node' AS finding,
            s.sequence::regclass AS detail,
            'Each node generates different values once it has a sequence offset, and a table in the '
                || 'sequence''s schema is replicated.' AS hint,
            NULL AS command
        FROM converge_internal.loose_sequences s JOIN pg_sequence q ON q.seqrelid = s.sequence
            AND NOT q.seqcycle
        WHERE abs(s.increment) = 1
            AND s.schema IN (SELECT j.relnamespace FROM converge_internal.judged_tables j)
            AND current_setting('converge.node_name', true) <> '') q
    UNION ALL SELECT 'few_ids_per_node'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, c.relid, c.name AS column_name,
            'sequence offsets leave each node few ids' AS finding,
            format('about %s for each of %s offsets', n.ids, o.total) AS detail,
            'If a node may insert more rows than that, change the column and its sequence to bigint.'
                AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
            JOIN converge_internal.drawn_sequences s ON s.relid = c.relid AND s.attnum = c.attnum
            JOIN converge.own_numbers o ON o.total > 16,
            LATERAL (SELECT least(greatest(s.max, -(s.min + 1)),
                CASE c.typname WHEN 'int2' THEN 32767 WHEN 'int4' THEN 2147483647 END) / o.total) n (ids)
        WHERE s.certain AND n.ids < 100000000) q
    UNION ALL SELECT 'rows_replaced'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'rows are deleted and inserted under new ids, so a row that two nodes replace is duplicated'
                AS finding,
            (SELECT format('natural key may be (%s)', i.quoted) FROM converge_internal.judged_indexes i
                WHERE i.relid = j.relid AND NOT i.indisunique AND i.is_plain
                ORDER BY i.indnkeyatts DESC, i.indexrelid LIMIT 1) AS detail,
            'If the rows have a natural key, create a unique index on it on every node.' AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j JOIN pg_stat_all_tables t ON t.relid = j.relid
        WHERE t.n_tup_del > 1 AND t.n_tup_del * 5 >= t.n_tup_ins
            AND j.key IN (SELECT i.indexrelid FROM converge_internal.drawn_sequences s
                JOIN pg_index i ON i.indrelid = s.relid AND i.indkey[0] = s.attnum)
            AND NOT EXISTS (SELECT FROM pg_index i
                WHERE i.indrelid = j.relid AND i.indisunique AND i.indexrelid <> j.key)) q
    UNION ALL SELECT 'deferrable_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, j.relid, NULL AS column_name,
            'table cannot be replicated because its primary key is deferrable' AS finding,
            NULL AS detail,
            'Make the key NOT DEFERRABLE, or keep the table local.' AS hint,
            format('ALTER TABLE %s DROP CONSTRAINT %2$I, ADD CONSTRAINT %2$I %3$s;', j."table", k.conname,
                regexp_replace(pg_get_constraintdef(k.oid), ' DEFERRABLE( INITIALLY DEFERRED)?$', ''))
                AS command
        FROM converge_internal.judged_tables j JOIN pg_constraint k ON k.conrelid = j.relid
        WHERE k.contype = 'p' AND k.condeferrable AND NOT j.replicated) q
    UNION ALL SELECT 'table_refused'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, r.relid, NULL AS column_name,
            'table cannot be replicated' AS finding,
            r.message AS detail,
            translate(concat_ws(' ', NULLIF(r.hint, ''), 'Change the table, or keep it local.'),
                E'\r\n', '  ') AS hint,
            NULL AS command
        FROM converge_internal.refused_tables r
        WHERE NOT EXISTS (SELECT FROM pg_constraint k
            WHERE k.conrelid = r.relid AND k.contype = 'p' AND k.condeferrable)) q
    UNION ALL SELECT 'no_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, j.relid, NULL AS column_name,
            'table has no key, so it needs a column "_converge", which SELECT * shows' AS finding,
            NULL AS detail,
            'The column also changes the results of DISTINCT *, EXCEPT and NATURAL JOIN. '
                || 'Give the table a primary key on every node.' AS hint,
            CASE WHEN j.relkind = 'r' THEN
                format('ALTER TABLE %s ADD COLUMN %I uuid PRIMARY KEY DEFAULT gen_random_uuid();',
                    j."table", (SELECT n FROM unnest('{id,row_id,row_key,row_uuid}'::name[]) n
                        WHERE n NOT IN (SELECT a.attname FROM pg_attribute a WHERE a.attrelid = j.relid)
                        UNION ALL SELECT 'converge_row_id' LIMIT 1)) END AS command
        FROM converge_internal.judged_tables j
        WHERE j.key IS NULL
            AND NOT EXISTS (SELECT FROM pg_index i WHERE i.indrelid = j.relid AND i.indisprimary)) q
    UNION ALL SELECT 'inheritance'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table has inheritance children, which are not replicated with it' AS finding,
            string_agg(i.inhrelid::regclass::text, ', ' ORDER BY i.inhrelid::regclass::text) AS detail,
            'Replicate each child too, or queries on the parent return different rows on each node.'
                AS hint,
            NULL AS command
        FROM converge_internal.judged_tables j JOIN pg_inherits i ON i.inhparent = j.relid
        WHERE j.relkind = 'r' AND j.is_meant
            AND NOT EXISTS (SELECT FROM converge.tables c WHERE c."table" = i.inhrelid)
        GROUP BY j.relid) q
    UNION ALL SELECT 'two_phase_commit'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, NULL::oid AS relid, NULL AS column_name,
            'two-phase commit is enabled, but transactions that write to replicated tables cannot be '
                || 'prepared' AS finding,
            NULL AS detail,
            'Do not replicate tables that are written with two-phase commit, as with XA.' AS hint,
            NULL AS command
        WHERE current_setting('max_prepared_transactions') <> '0') q
    UNION ALL SELECT 'large_objects'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'database has large objects, which are not replicated' AS finding,
            NULL AS detail,
            'Keep their contents in columns of type bytea.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM pg_largeobject_metadata)
            AND NOT EXISTS (SELECT FROM converge_internal.judged_columns c
                WHERE c.base_type = 'oid'::regtype)) q
    UNION ALL SELECT 'statements_unknown'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, NULL::oid AS relid, NULL AS column_name,
            'the application''s queries are unknown, so this advice may miss columns used as counters or '
                || 'lists' AS finding,
            NULL AS detail,
            'Install the extension pg_stat_statements, let it record the queries for a day, and then ask '
                || 'for advice again.' AS hint,
            NULL AS command
        WHERE NOT EXISTS (SELECT FROM converge_internal.seen_statements)) q
    UNION ALL SELECT 'needs_strategy'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name, s.finding, c.detail,
            concat(CASE WHEN c.meaning = 'counter' AND '=' = ANY (c.how)
                    THEN 'The application also assigns values to the column directly; make it a counter '
                        || 'only if no two nodes do that at the same time. ' END,
                CASE WHEN c.meaning = 'siblings' AND c.typcategory = 'N'
                    THEN 'The right strategy depends on what the column is used for. '
                    ELSE format('The column probably needs the strategy "%s", but that depends on what it '
                        || 'is used for. ', c.meaning) END,
                'A column of type converge.' || t.name || ' has that strategy from the start. ',
                'See docs/applications/strategies.md, and choose with converge.set_strategy()',
                CASE WHEN NOT c.replicated THEN ' once the table is replicated' END, '.',
                COALESCE(c.updates, (
                    SELECT string_agg(format(E'\nIf %s:\nSELECT converge.set_strategy(%L, %L, %L);',
                        o.premise, c."table", c.name, o.strategy), ''
                        ORDER BY o.strategy <> c.meaning OR c.meaning = 'siblings', o.place)
                    FROM (VALUES (1, 'counter', 'concurrent changes should add up'),
                        (2, 'max', 'the column issues numbers, or the highest value should win'),
                        (3, 'min', 'the lowest value should win'),
                        (4, 'set', 'the array is a set, whose additions and removals should all count'),
                        (4, 'list', 'the array is a list, whose order and repeats matter'),
                        (5, 'jsonb_merge', 'changes to different keys should both stay'),
                        (6, 'siblings', 'both values should be kept until somebody decides'),
                        (7, 'lww', 'the later write should simply win')) o (place, strategy, premise)
                    WHERE c.replicated AND (NOT c.is_grouped OR c.meaning = 'siblings')
                        AND (o.strategy IN (c.meaning, 'lww') OR o.strategy = 'list' AND c.meaning = 'set'
                            OR o.place <= 2 AND c.typcategory = 'N' AND NOT c.is_grouped)
                        AND (o.strategy <> 'counter'
                            OR c.base_type = ANY ('{int2,int4,int8,numeric,float8}'::regtype[])))))
                AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c JOIN (VALUES
            ('counter', 'column looks like a counter, and one of two concurrent changes is lost'),
            ('max', 'column looks like a maximum, and a larger value is lost to a later write'),
            ('min', 'column looks like a minimum, and a smaller value is lost to a later write'),
            ('set', 'array is changed in parts, and one of two concurrent changes is lost'),
            ('jsonb_merge', 'document is changed in parts, and one of two concurrent changes is lost'),
            ('siblings', 'column was written by two nodes at once, and the earlier value is lost')
            ) s (meaning, finding) ON s.meaning = c.meaning
            LEFT JOIN (VALUES ('counter', 'counter', '{int2,int4,int8}'::text[]),
                ('set', 'merged_set', '{_text,_varchar}'), ('jsonb_merge', 'merged_jsonb', '{jsonb}')
                ) t (meaning, name, replaces) ON t.meaning = c.meaning AND c.typname = ANY (t.replaces)) q
    UNION ALL SELECT 'whole_value'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, c.relid, c.name AS column_name,
            format('%s is merged as one value, so one of two concurrent changes is lost', o.what)
                AS finding,
            NULL AS detail,
            concat(format('Type converge.%s, or strategy %s, merges its %s one by one; see '
                    || 'docs/applications/types.md.', o.type, o.strategy, o.parts),
                CASE WHEN c.replicated THEN format(E'\nIf its %1$s are independent of each other:\n'
                        || E'SELECT converge.set_strategy(%2$L, %3$L, %4$L);\n'
                        || E'If the later write should simply win:\n'
                        || 'SELECT converge.set_strategy(%2$L, %3$L, ''lww'');',
                    o.parts, c."table", c.name, o.strategy) END) AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c
            JOIN (VALUES (true, 'array', 'elements', 'set', 'merged_set'),
                    (false, 'document', 'keys', 'jsonb_merge', 'merged_jsonb'))
                o (is_array, what, parts, strategy, type) ON o.is_array = (c.typcategory = 'A')
        WHERE c.meaning IS NULL AND NOT c.is_grouped AND (c.typcategory = 'A' OR c.typname = 'jsonb')) q
    UNION ALL SELECT 'bounded_counter'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is counted down to a limit, and two nodes can both take the last unit' AS finding,
            c.detail,
            concat('The type converge.bcounter enforces such a limit across all nodes: see '
                    || 'docs/applications/types.md. With the strategy counter, the column stops at its '
                    || 'limit, and converge.check() reports what was taken beyond it.',
                CASE WHEN NOT c.has_dependents AND current_setting('converge.node_name', true) <> '' THEN
                    format(E'\nIf the limit must hold, change the type on every node:\nALTER TABLE %s '
                            || '%sALTER COLUMN %3$s TYPE converge.bcounter USING %3$s::converge.bcounter;',
                        c."table", CASE WHEN c.value_default IS NOT NULL
                            THEN format('ALTER COLUMN %s DROP DEFAULT, ', c.quoted) END, c.quoted)
                    || E'\nIf only one node decrements the column, leave it as it is.' END) AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c
        WHERE c.meaning = 'bounded') q
    UNION ALL SELECT 'list_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is a list, and one of two concurrent changes is lost' AS finding,
            c.detail,
            concat(CASE c.typcategory WHEN 'S' THEN 'Type converge.merged_text, or strategy text, '
                    ELSE 'Strategy list ' END,
                'keeps both changes; see docs/applications/types.md. If the list grows long, store the '
                    || 'elements in a separate table, with one row for each.',
                CASE WHEN c.replicated AND NOT c.is_grouped AND c.typname IN ('text', 'varchar', 'jsonb')
                    THEN format(E'\nIf concurrent changes should both stay:\n'
                            || 'SELECT converge.set_strategy(%L, %L, %L);', c."table", c.name,
                        CASE c.typcategory WHEN 'S' THEN 'text' ELSE 'list' END) END) AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c
        WHERE c.meaning = 'list') q
    UNION ALL SELECT 'checked_merge'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, c.relid, c.name AS column_name,
            'two valid changes can merge to a value that violates a constraint, and hides the row'
                AS finding,
            k.conname::text AS detail,
            CASE c.typname WHEN 'pncounter'
                THEN 'Use type converge.counter, which stops at a limit and keeps its row, or '
                    || 'converge.bcounter, which never passes one; see docs/applications/types.md.'
                ELSE 'Such a row is quarantined, and reported by converge.check(). Check the rule in the '
                    || 'application if the row should stay.' END AS hint,
            NULL AS command
        FROM converge_internal.judged_columns c
            JOIN pg_constraint k ON k.conrelid = c.relid AND k.contype = 'c' AND c.attnum = ANY (k.conkey)
        WHERE c.typnamespace::regnamespace::text = 'converge' AND c.typname IN ('pncounter', 'orset',
            'rwset', 'ormap', 'cart', 'document', 'merged_set', 'merged_list', 'merged_jsonb',
            'merged_text')) q
    UNION ALL SELECT 'superuser_owner'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, NULL::oid AS relid, NULL AS column_name,
            CASE WHEN t.names IS NULL
                THEN 'a superuser owns the database, and the migrations of superusers are not replicated'
                ELSE 'a superuser owns tables, and the migrations of superusers are refused' END AS finding,
            array_to_string(t.names[1:5], ', ')
                || CASE WHEN cardinality(t.names) > 5
                    THEN format(' and %s more', cardinality(t.names) - 5) ELSE '' END AS detail,
            'Create an ordinary role on every server, give it the database and its objects with '
                || 'converge.set_owner(), and run migrations as that role. Or let all nodes run the '
                || 'commands of superusers, with converge.accept_superuser_ddl.' AS hint,
            NULL AS command
        FROM (SELECT array_agg(j."table"::text ORDER BY j."table"::text) AS names
                FROM converge_internal.judged_tables j
                    JOIN pg_class c ON c.oid = j.relid
                    JOIN pg_roles r ON r.oid = c.relowner
                WHERE r.rolsuper AND j.is_meant) t
        WHERE (t.names IS NOT NULL OR EXISTS (SELECT FROM pg_database d JOIN pg_roles r ON r.oid = d.datdba
                WHERE d.datname = current_database() AND r.rolsuper))
            AND current_setting('converge.accept_superuser_ddl', true) IS DISTINCT FROM 'on'
            AND (COALESCE(current_setting('converge.node_name', true), '') = ''
                OR current_setting('converge.replicate_ddl', true) = 'on')) q
    UNION ALL SELECT 'state_column_pays'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, j.relid, NULL AS column_name,
            'table is updated so often that a column "_converge" would make its writes faster' AS finding,
            format('%s updates of about %s rows', s.updates, s.live) AS detail,
            'This command moves the replication metadata of the rows into that column, which locks and '
                || 'rewrites the table. The application then gets the column from SELECT *, RETURNING * '
                || 'and OLD.*, needs a column list in INSERT once another column is added, and has to make '
                || 'its schema tools ignore the column. See docs/operations/row_states.md.' AS hint,
            format('SELECT converge.move_state(%L, ''column'');', j."table") AS command
        FROM converge_internal.judged_tables j,
            LATERAL (SELECT sum(pg_stat_get_tuples_updated(t.relid)) AS updates,
                    sum(pg_stat_get_tuples_inserted(t.relid)) AS inserts,
                    sum(pg_stat_get_live_tuples(t.relid)) AS live
                FROM (SELECT j.relid UNION SELECT p.relid::oid FROM pg_partition_tree(j."table") p) t) s
        WHERE j.replicated AND s.updates >= 100000 AND s.updates >= 5 * greatest(s.live, s.inserts)
            AND NOT EXISTS (SELECT FROM pg_attribute a
                WHERE a.attrelid = j.relid AND a.attname = '_converge')) q
    UNION ALL SELECT 'statement_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'statement-level trigger never fires for replicated changes' AS finding,
            t.name AS detail,
            'If the trigger must fire for replicated changes, make it a row-level trigger.' AS hint,
            NULL AS command
        FROM converge_internal.judged_triggers t
        WHERE t.is_replica AND NOT t.is_for_rows) q
    UNION ALL SELECT 'writing_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger fires for replicated changes and writes to a replicated table, which stops replication'
                AS finding,
            t.name AS detail,
            'On every node, let the trigger fire for local changes only. The rows that it writes are '
                || 'replicated anyway.' AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I;', t."table", t.name) AS command
        FROM converge_internal.judged_triggers t
        WHERE t.is_replica AND t.is_for_rows AND EXISTS (
            SELECT FROM regexp_matches(t.code, '\m(?:insert\s+into|update|delete\s+from|merge\s+into)\s+'
                    || '(?:only\s+)?((?:"[^"]+"|[\w.$])+)', 'gi') m
                JOIN converge_internal.judged_tables target
                    ON lower(target.relname) = lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
            WHERE target.is_meant)) q
    UNION ALL SELECT 'notifying_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger notifies only the listeners of the node that is written to' AS finding,
            t.name AS detail,
            'On every node, let the trigger fire for replicated changes too.' AS hint,
            format('ALTER TABLE %s ENABLE ALWAYS TRIGGER %I;', t."table", t.name) AS command
        FROM converge_internal.judged_triggers t
        WHERE t.is_local AND t.is_for_rows AND t.code ~* '\mpg_notify\M|\mnotify\s'
            AND t.code !~* '\m(insert\s+into|update|delete\s+from|merge\s+into|execute)\s') q
    UNION ALL SELECT 'derived_by_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, c.name AS column_name,
            'what a trigger derives from the column does not follow its merged value' AS finding,
            t.name AS detail,
            'If the trigger computes another column from this one, make that a generated column instead: '
                || 'GENERATED ALWAYS AS (...) STORED. Each node computes it anew after a merge.' AS hint,
            NULL AS command
        FROM converge_internal.judged_triggers t
            JOIN converge_internal.judged_columns c ON c.relid = t.relid
            LEFT JOIN converge.strategies s ON s."table" = c.relid AND s.column_name = c.name
        WHERE t.is_local AND t.is_for_rows AND t.is_before_update
            AND COALESCE(s.strategy NOT IN ('lww', 'siblings'),
                c.typnamespace::regnamespace::text = 'converge' AND c.name <> '_converge')
            AND (position(encode(textsend(c.name), 'escape') || '\000' IN t.arguments) > 0
                OR t.code ~* ('\mnew\."?' || regexp_replace(c.name, '\W', '\\\&', 'g') || '(?!\w)'))) q
    UNION ALL SELECT 'id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, n.relid, n.name AS column_name,
            'column holds the next id, so two nodes generate the same ids and their rows are merged'
                AS finding,
            NULL AS detail,
            concat('Check whether the application takes its ids from this column. If so, keep the table '
                    || 'local on every node, and give each node its own range: add 100000000 to the value '
                    || 'on the second node, 200000000 on the third, and so on.',
                CASE WHEN n.replicated THEN format(
                    E'\nIf ids come from this column, stop replicating the table:\n'
                        || E'SELECT converge.unreplicate(%L);\nIf they do not, leave the table as it is.',
                    n."table") END) AS hint,
            format('SELECT * FROM %s LIMIT 10;', n."table") AS command
        FROM converge_internal.number_tables n
        WHERE n.is_meant) q
    UNION ALL SELECT 'id_from_local_state'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'value is computed from max() or a transaction id, so two nodes generate the same one'
                AS finding,
            NULL AS detail,
            concat('Check whether the application only needs the numbers to be unique. If so, take the '
                    || 'value from a sequence instead, on every node and in the application.',
                CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.attnotnull AND c.attidentity = '' THEN
                    format(E'\nIf unique numbers are enough, make the column an identity column:\n'
                            || 'ALTER TABLE %1$s ALTER %2$I DROP DEFAULT, '
                            || 'ALTER %2$I ADD GENERATED BY DEFAULT AS IDENTITY; '
                            || 'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), greatest(max(%2$I), 1)) '
                            || 'FROM %1$s;', c."table", c.name)
                    || E'\nIf the numbers must have no gaps, write this table on one node only.' END)
                AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.judged_columns c
        WHERE EXISTS (SELECT FROM converge_internal.value_code v
                WHERE v.relid = c.relid AND v.attnum = c.attnum
                    AND v.code ~* '\m(txid_current|pg_current_xact_id)\M')
            OR (lower(c.relname), lower(c.name)) IN (
                SELECT lower(btrim(substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), lower(m[1])
                FROM converge_internal.seen_code s, regexp_matches(s.code,
                    '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*'
                        || '(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)) q
    UNION ALL SELECT 'large_object_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'column refers to large objects, which are not replicated' AS finding,
            NULL AS detail,
            concat('Check whether the values are OIDs of large objects. If so, convert the column to bytea '
                    || 'on every node, while the table is not replicated.',
                CASE WHEN NOT c.has_dependents AND c.value_default IS NULL THEN concat(
                    E'\nIf the values are large objects, replace them by their contents:\n',
                    (SELECT string_agg(format('DROP TRIGGER %I ON %s; ', g.tgname, c."table"), '')
                        FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                        WHERE g.tgrelid = c.relid AND p.proname = 'lo_manage'
                            AND encode(g.tgargs, 'escape') = c.name || '\000'),
                    format('ALTER TABLE %s ALTER %2$s TYPE bytea USING lo_get(%2$s);', c."table", c.quoted),
                    E'\nIf they are other OIDs, remember that these differ from node to node.') END)
                AS hint,
            format('SELECT c.%1$s, m.oid IS NOT NULL AS is_large_object FROM %2$s c '
                || 'LEFT JOIN pg_largeobject_metadata m ON m.oid = c.%1$s LIMIT 10;', c.quoted, c."table")
                AS command
        FROM converge_internal.judged_columns c
        WHERE c.base_type = 'oid'::regtype OR c.typname = 'lo') q
    ) r;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge.advice_details(code text)
    RETURNS TABLE ("table" regclass, column_name text, finding text, suggestion text)
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT converge_internal.check_choice('code', $1, ARRAY[
        'advisory_locks'
        , 'bounded_counter'
        , 'checked_merge'
        , 'deferrable_key'
        , 'derived_by_trigger'
        , 'exclusion_constraint'
        , 'few_ids_per_node'
        , 'foreign_key'
        , 'id_from_id_table'
        , 'id_from_local_state'
        , 'id_table'
        , 'inheritance'
        , 'large_object_column'
        , 'large_objects'
        , 'list_column'
        , 'loose_sequence'
        , 'needs_strategy'
        , 'no_key'
        , 'notifying_trigger'
        , 'queue'
        , 'rows_replaced'
        , 'sequence_in_blocks'
        , 'shared_sequence'
        , 'state_column_pays'
        , 'statement_trigger'
        , 'statements_unknown'
        , 'superuser_owner'
        , 'table_refused'
        , 'two_phase_commit'
        , 'unique_constraint'
        , 'unmerged_clock'
        , 'whole_value'
        , 'writing_trigger'
    ]);
    SELECT a.relid, a.column_name, a.full_finding, concat_ws(' -- ', a.command, a.hint)
    FROM converge_internal.current_advice a WHERE a.code = lower($1) ORDER BY a.place
    $$;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge_internal.finding_branch_undeclared AS
    SELECT 'branch_undeclared'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('branch %s', v.branch) AS subject,
            format('node "%s" lists this branch, but refuses it because it is not declared', v.office)
                AS finding,
            format('On node "%s", call converge.add_branch() with the values that it owns.', v.office)
                AS hint,
            NULL AS command
        FROM converge_internal.branch_verdicts() v
        WHERE v.verdict = 'undeclared') q;
COMMENT ON VIEW converge_internal.finding_branch_undeclared IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_undeclared TO PUBLIC;
CREATE VIEW converge_internal.finding_branch_call_refused AS
    SELECT 'branch_call_refused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('branch %s', v.branch) AS subject,
            'branch has lately tried a statement or a call that is not allowed' AS finding,
            'Look for "permission denied for branch" in the server log. If other hands have its server '
                || 'or its password, remove it with converge.expel_peer().' AS hint,
            NULL AS command
        FROM converge_internal.branch_verdicts() v
        WHERE v.verdict = 'denied') q;
COMMENT ON VIEW converge_internal.finding_branch_call_refused IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_call_refused TO PUBLIC;
CREATE VIEW converge_internal.finding_branch_ahead AS
    SELECT 'branch_ahead'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE v.verdict = 'ahead') q;
COMMENT ON VIEW converge_internal.finding_branch_ahead IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_ahead TO PUBLIC;
CREATE VIEW converge_internal.finding_branch_has_lost_commands AS
    SELECT 'branch_has_lost_commands'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE v.verdict = 'commands') q;
COMMENT ON VIEW converge_internal.finding_branch_has_lost_commands IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_has_lost_commands TO PUBLIC;
CREATE VIEW converge_internal.finding_branch_rows_without_states AS
    SELECT 'branch_rows_without_states'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY v.office) q;
COMMENT ON VIEW converge_internal.finding_branch_rows_without_states IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_rows_without_states TO PUBLIC;
CREATE VIEW converge_internal.finding_branch_write_refused AS
    SELECT 'branch_write_refused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE v.verdict = 'refused') q;
COMMENT ON VIEW converge_internal.finding_branch_write_refused IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_write_refused TO PUBLIC;
CREATE VIEW converge_internal.finding_branch_table_unset AS
    SELECT 'branch_table_unset'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('schema %s', c.relnamespace::regnamespace) AS subject,
            format('branches have no rows of %s, since nobody has set the access',
                converge_internal.some_of(array_agg(n.name ORDER BY n.name))) AS finding,
            'Call converge.set_branch_access() for each table at an office, with read => ''none'' if '
                || 'branches do not need it.' AS hint,
            NULL AS command
        FROM converge.branch_tables t JOIN pg_class c ON c.oid = t."table",
            converge_internal.qualified(t."table") n (name)
        WHERE NOT t.is_set AND t.read = 'none'
            AND EXISTS (SELECT FROM converge.branch_values b
                WHERE b.node_name NOT IN (SELECT m.node_name FROM converge.members m WHERE m.forgotten))
        GROUP BY c.relnamespace) q;
COMMENT ON VIEW converge_internal.finding_branch_table_unset IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_table_unset TO PUBLIC;
CREATE VIEW converge_internal.finding_branch_copying AS
    SELECT 'branch_copying'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', t."table") AS subject,
            'the terms of this branch have changed, and the table has yet to be copied again' AS finding,
            'The copy is made automatically once an office has all that this branch has written.' AS hint,
            NULL AS command
        FROM converge.branch_tables t
        WHERE t."table" IN (SELECT s.relid FROM converge.stale_tables s)) q;
COMMENT ON VIEW converge_internal.finding_branch_copying IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_copying TO PUBLIC;
CREATE VIEW converge_internal.finding_branch_differs AS
    SELECT 'branch_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('branch %s', d.node_name) AS subject,
            format('rows of %s differ from those of the office',
                converge_internal.some_of(array_agg(d.name ORDER BY d.name))) AS finding,
            'converge.differences on the branch lists them. This command replaces the branch''s rows by '
                || 'the office''s, except for writes that the office has never had. If the office is '
                || 'wrong, first copy what you need from the branch.'
                || CASE WHEN d.is_local THEN ' Run it at an office: ' || c.command ELSE '' END AS hint,
            CASE WHEN NOT d.is_local THEN c.command END AS command
        FROM (SELECT n.node_name, o.name, true AS is_local
                FROM converge.node n, converge_internal.differing_at_branch o
                UNION ALL
                SELECT f.node_name, r.name, false
                FROM converge.peer_facts f JOIN converge.branch_values b USING (node_name)
                    JOIN converge.stat_get_peers() p ON p.name = f.node_name AND p.state <> 'unlinked'
                    JOIN converge_internal.replicated_names r ON f.about -> 'differing' ? r.name) d,
            format('SELECT converge.reinitialize_branches(%L);', ARRAY[d.node_name]) c (command)
        GROUP BY d.node_name, d.is_local, c.command) q;
COMMENT ON VIEW converge_internal.finding_branch_differs IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_differs TO PUBLIC;
CREATE VIEW converge_internal.finding_branch_foreign_key AS
    SELECT 'branch_foreign_key'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', k.conrelid::regclass) AS subject,
            format(f.finding, k.conname, k.confrelid::regclass) AS finding,
            'Let branches read all rows of the other table, or split both tables and include the split '
                || 'column in the foreign key.' AS hint,
            NULL AS command
        FROM pg_constraint k
            JOIN converge.branch_tables c ON c."table" = COALESCE(pg_partition_root(k.conrelid), k.conrelid)
            JOIN converge.branch_tables p
                ON p."table" = COALESCE(pg_partition_root(k.confrelid), k.confrelid),
            LATERAL (SELECT COALESCE(bool_or(ca.attname = c.by AND pa.attname = p.by), false) AS is_paired,
                    bool_and(pa.attname IN (SELECT a.attname
                        FROM converge.replicated r
                            JOIN pg_attribute a ON a.attrelid = r.relid AND a.attnum = ANY (r.key_columns)
                        WHERE r.relid = p."table")) AS is_on_key
                FROM unnest(k.conkey, k.confkey) u (child, parent)
                    JOIN pg_attribute ca ON ca.attrelid = k.conrelid AND ca.attnum = u.child
                    JOIN pg_attribute pa ON pa.attrelid = k.confrelid AND pa.attnum = u.parent) x,
            LATERAL (SELECT 'branches can write rows whose parents they cannot read: foreign key "%s" '
                    || 'refers to table %s' AS finding
                WHERE c.write <> 'none' AND p.read <> 'all'
                    AND NOT (x.is_paired AND p.read = 'own' AND c.write = 'own')
                UNION ALL
                SELECT 'branches cannot read all rows whose parents they can delete or change: foreign '
                    || 'key "%s" refers to table %s'
                WHERE p.write <> 'none' AND (p.deletes OR NOT x.is_on_key) AND c.read <> 'all'
                    AND NOT (x.is_paired AND c.read = 'own' AND p.write = 'own')) f
        WHERE k.contype = 'f' AND k.conparentid = 0) q;
COMMENT ON VIEW converge_internal.finding_branch_foreign_key IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_branch_foreign_key TO PUBLIC;
CREATE OR REPLACE VIEW converge_internal.finding_ddl_pending AS
    SELECT 'ddl_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN p.error IS NULL THEN 'ok' ELSE 'warn' END AS level,
            'command' AS subject,
            CASE WHEN q.id IS NULL
                THEN format('replicated command %s of role "%s" has not finished yet', c.id, c.role)
                ELSE format('replicated command "%s" has not finished yet%s', q.beginning, ': ' || p.error)
                END AS finding,
            CASE WHEN p.seen = -2
                THEN 'Correct the problem, or drop the materialized view. Its refresh is tried again by '
                    || 'itself, and replication goes on meanwhile.'
                ELSE 'The command runs in the background, and waits for older transactions; see '
                    || 'pg_stat_activity. Later commands on the same table wait until it has finished.'
                END AS hint,
            NULL AS command
        FROM converge.pending_commands p JOIN converge.commands c ON c.id = p.id
            LEFT JOIN converge_internal.quotable_commands q ON q.id = c.id) q;
CREATE OR REPLACE VIEW converge_internal.finding_comparison_failed AS
    SELECT 'comparison_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN c.last_sqlstate IN ('XX001', 'XX002', '58030') THEN 'fail' ELSE 'warn' END
                AS level,
            format('table %s', c.relid::regclass) AS subject,
            format('the comparison with peer "%s" has failed with SQLSTATE %s', c.peer, c.last_sqlstate)
                AS finding,
            'Differences go unnoticed until a comparison succeeds. converge.stat_compare has the error, '
                || 'which may be the peer''s.'
                || CASE WHEN b.node_name IS NULL THEN ' This command compares the table now.' ELSE '' END
                AS hint,
            CASE WHEN b.node_name IS NULL THEN
                format('SELECT converge.repair(%L, %L);', converge_internal.qualified(c.relid), c.peer) END
                AS command
        FROM converge.comparisons c JOIN pg_class t ON t.oid = c.relid
            LEFT JOIN (converge.branch_values b JOIN converge.node n USING (node_name)) ON true
        WHERE c.last_error IS NOT NULL AND c.peer IS NOT NULL
            AND c.relid NOT IN (SELECT relid FROM converge.damage)
            AND (c.last_sqlstate !~ '^(08|40|55|57|42P01|42704)' OR c.tried_at > c.compared_at
                + current_setting('converge.compare_interval', true)::interval + interval '1 day')) q;
CREATE OR REPLACE VIEW converge_internal.finding_replica_ids_low AS
    SELECT 'replica_ids_low'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'replica ids' AS subject,
            format('%s of 1024 replica ids are in use', count(*)) AS finding,
            'See "Replica ids" in docs/reference/limits.md.' AS hint,
            NULL AS command
        FROM converge.origins
        HAVING count(*) > 768) q;
CREATE OR REPLACE VIEW converge_internal.finding_data_lost AS
    SELECT 'data_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', COALESCE(string_agg(l.dropped, ', '), l.relid::regclass::text)) AS subject,
            format('%s: %s', CASE WHEN bool_and(l.kind = 'overlapped')
                    THEN 'concurrent edits were merged, and need a review'
                    ELSE 'conflicts have probably lost data' END, string_agg(concat(
                    CASE WHEN l.kind = 'strategy_changed' THEN 'at least ' END,
                    converge_internal.counted(l.rows, 'row', 'rows'), ' ', COALESCE(k.text, l.kind),
                    ' (' || converge_internal.some_of(l.columns) || ')',
                    CASE l.kind WHEN 'revived' THEN ' (perhaps without the rows of ' || (
                        SELECT converge_internal.some_of(array_agg(DISTINCT f.conrelid::regclass::text))
                        FROM pg_constraint f
                        WHERE f.confrelid = l.relid AND f.contype = 'f' AND f.conparentid = 0)
                        || ' that referred to it)' END), ', ' ORDER BY l.kind, l.is_merged)) AS finding,
            CASE WHEN p.proven ~ '^SELECT converge.restore'
                    THEN 'The sequences of two nodes have generated the same keys. This command inserts '
                        || 'the replaced rows again, with new keys.'
                WHEN p.proven IS NOT NULL OR max(l.dropped) IS NOT NULL
                    THEN concat_ws(' ', 'This command lists the losses and marks them as reviewed, which '
                            || 'ends the warning. Its second argument is the id of the latest loss, so any '
                            || 'newer loss will still be reported. The losses remain in converge.losses.',
                        string_agg(DISTINCT k.remedy, ' '), 'To avoid such losses, choose:' || p.lines)
                ELSE concat_ws(' ', CASE WHEN bool_and(l.kind = 'overlapped')
                        THEN 'This query shows the merged values.'
                        ELSE 'This query shows what was lost, and what was kept in its place.' END,
                    string_agg(DISTINCT k.remedy, ' '),
                    COALESCE('If this table also has a finding about a number that may be wrong, resolve '
                            || 'that finding first. Then choose:' || p.lines,
                        'The table''s owner can end this warning with converge.acknowledge().'))
                END AS hint,
            COALESCE(p.proven, format(CASE WHEN max(l.dropped) IS NOT NULL
                    THEN 'SELECT * FROM converge.acknowledge(%L, %s);'
                    ELSE 'SELECT kind, key, column_name, lost, kept FROM converge.losses '
                        || 'WHERE "table" = %L::regclass AND NOT acknowledged;' END,
                converge_internal.qualified(l.relid), max(l.last))) AS command
        FROM (SELECT relid, kind, max(id) AS last, count(DISTINCT COALESCE(key, kept, lost)) AS rows,
                    array_agg(DISTINCT quote_ident(column_name)) FILTER (WHERE column_name IS NOT NULL)
                        AS columns, string_agg(DISTINCT dropped_table, ', ') AS dropped,
                    kind = 'overwritten' AND (relid, column_name) IN (
                        SELECT "table", column_name FROM converge.strategies
                        WHERE strategy IN ('set', 'jsonb_merge', 'list', 'text')) AS is_merged
                FROM converge.loss_log
                WHERE NOT acknowledged AND (column_name IS NULL OR kind = 'strategy_changed'
                    OR (relid, column_name) NOT IN (
                    SELECT relid, column_name FROM converge_internal.raised_numbers
                    WHERE seems_to_count AND NOT has_strategy
                    UNION ALL
                    SELECT "table", column_name FROM converge.strategies WHERE strategy = 'lww'))
                GROUP BY relid, kind, is_merged) l
            LEFT JOIN (VALUES
                ('overwritten', 'with an overwritten value',
                    'To get an overwritten value back, write it again with UPDATE.'),
                ('merged', 'with an overwritten value',
                    'Where a text, list, set or document was merged, compare the lost value with the '
                        || 'present one, and make only the missing change again. Saving the lost value '
                        || 'whole would undo the changes of other nodes.'),
                ('overlapped', 'with edits that may not fit together',
                    'Where edits have overlapped, "lost" is the value of one node before the merge, and '
                        || '"kept" is the merged one. Read that, and correct it if it is wrong.'),
                ('miscounted', 'with two changes that count as one',
                    'Correct a wrong count with UPDATE.'),
                ('number_reused', 'from which two nodes took the same number',
                    'If two rows now have the same number, give one of them a new number.'),
                ('out_of_range', 'with a sum beyond the limit of its column',
                    'Such a column shows its limit, but later changes still count from the sum. '
                        || 'converge.reset() starts it over at zero.'),
                ('below_zero', 'with a count that concurrent changes have made negative',
                    'If two nodes have each set a counter to zero, correct it with UPDATE, and use '
                        || 'converge.reset() in future. If it may be negative, give it a lower limit '
                        || 'with CHECK.'),
                ('replaced', 'replaced by another insert of the same key',
                    'converge.restore() inserts a lost row again.'),
                ('deleted', 'deleted while being written',
                    'converge.restore() inserts a lost row again.'),
                ('revived', 'brought back after a delete',
                    'If a row should have stayed deleted, delete it again.'),
                ('doubled', 'deleted on two nodes and inserted again, perhaps twice',
                    'If a row now exists twice, delete one copy.'),
                ('united', 'removed by converge.unite()',
                    'converge.undo_unite() separates rows that were merged by mistake.'),
                ('damaged', 'damaged on this node, and taken from other nodes',
                    'Damage means that a disk or its file system has failed, so check them.'),
                ('duplicate', 'deleted in quarantine, with the row that had the same unique value',
                    'converge.restore() inserts a lost row again.'),
                ('strategy_changed', 'with a value that a new strategy has changed',
                    'A change of strategy lists only its first rows. To get all values back, set the '
                        || 'former strategy again before the rows are updated.'),
                ('refused', 'that this branch had written, and could no longer send',
                    'Write such a row again at an office, if it is still wanted.'),
                ('column_dropped', 'with a value for a dropped column',
                    'If you need data of a dropped column or table, copy it from converge.losses.'),
                ('table_dropped', 'written while the table was dropped',
                    'If you need data of a dropped column or table, copy it from converge.losses.')
                ) k (kind, text, remedy) ON k.kind = CASE WHEN l.is_merged THEN 'merged' ELSE l.kind END
            JOIN (SELECT t.relid, c.proven, c.lines
                FROM (SELECT DISTINCT relid FROM converge.loss_log WHERE NOT acknowledged) t,
                    converge_internal.printed_choices(t.relid, 'data_lost') c OFFSET 0) p USING (relid)
        WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY l.relid, p.proven, p.lines) q;
CREATE OR REPLACE VIEW converge_internal.finding_rows_quarantined AS
    SELECT 'rows_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', q.relid::regclass) AS subject,
            concat(converge_internal.counted(q.rows, 'row is quarantined', 'rows are quarantined'),
                ', and the rule of converge.unite_latest_always() waits for '
                    || CASE cardinality(a.nodes) WHEN 1 THEN 'node ' ELSE 'nodes ' END
                    || converge_internal.some_of(a.nodes)) AS finding,
            'This query lists the quarantined rows. Each violates a constraint, and returns to the table '
                || 'automatically once it no longer does.'
                || CASE WHEN a.nodes IS NULL THEN '' ELSE ' The rule goes on when this node is in sync '
                    || 'with those that it waits for. A repair by hand may overwrite their updates.' END
                || COALESCE(' converge.preview_unite() and preview_restore() show what a repair would '
                        || 'change. After a repair, restart applications that cache these rows. Choose:'
                        || p.lines,
                    ' The table''s owner can merge a row with its duplicate using converge.unite(), '
                        || 'insert it with other values using converge.restore(), or remove it using '
                        || 'converge.discard().') AS hint,
            format('SELECT key, "row", reason, detail FROM converge.quarantined_rows '
                || 'WHERE "table" = %L::regclass;', converge_internal.qualified(q.relid)) AS command
        FROM (SELECT relid, count(*) AS rows FROM converge.quarantine GROUP BY relid) q
            LEFT JOIN converge_internal.awaited_nodes() a USING (relid),
            converge_internal.printed_choices(q.relid, 'rows_quarantined') p) q;
CREATE OR REPLACE VIEW converge_internal.finding_rows_differ AS
    SELECT 'rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', d.relid::regclass) AS subject,
            format('%s from peer "%s"', converge_internal.counted(count(*), 'row differs', 'rows differ'),
                d.peer) AS finding,
            format(E'If rows still differ after this command, look at both versions with '
                || E'converge.compare(). Choose:\nif the rows of this node are right: '
                || E'SELECT converge.repair(%1$L, %2$L, keep => ''here'');\nif those of the peer are: '
                || 'SELECT converge.repair(%1$L, %2$L, keep => ''there'');',
                converge_internal.qualified(d.relid), d.peer) AS hint,
            format('SELECT converge.repair(%L, %L);', converge_internal.qualified(d.relid), d.peer)
                AS command
        FROM converge.found_differences d
        WHERE NOT EXISTS (SELECT FROM converge.branch_values b JOIN converge.node n USING (node_name))
        GROUP BY d.relid, d.peer) q;
CREATE OR REPLACE VIEW converge_internal.finding_table_missing_on_peer AS
    SELECT 'table_missing_on_peer'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY f.node_name) q;
CREATE OR REPLACE VIEW converge_internal.finding_table_missing_here AS
    SELECT 'table_missing_here'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY f.node_name) q;
CREATE OR REPLACE VIEW converge_internal.finding_table_local AS
    SELECT 'table_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY l.relnamespace) q;
CREATE OR REPLACE VIEW converge_internal.finding AS SELECT * FROM (VALUES
    ('converge_internal.finding_auto_join_unfinished', NULL),
    ('converge_internal.finding_auto_join_lists_no_member', NULL),
    ('converge_internal.finding_auto_join_option_unmet', NULL),
    ('converge_internal.finding_branch_undeclared', NULL),
    ('converge_internal.finding_branch_call_refused', 'converge.branch_values'),
    ('converge_internal.finding_branch_ahead', 'converge.branch_values'),
    ('converge_internal.finding_branch_has_lost_commands', 'converge.branch_values'),
    ('converge_internal.finding_branch_rows_without_states', 'converge.branch_values'),
    ('converge_internal.finding_branch_write_refused', 'converge.branch_values'),
    ('converge_internal.finding_branch_table_unset', 'converge.branch_values'),
    ('converge_internal.finding_branch_copying', 'converge.stale_tables'),
    ('converge_internal.finding_branch_differs', 'converge.branch_values'),
    ('converge_internal.finding_branch_foreign_key', 'converge.branch_access'),
    ('converge_internal.finding_ddl_failed', 'converge.command_results WHERE error IS NOT NULL'),
    ('converge_internal.finding_migration_conflict', NULL),
    ('converge_internal.finding_ddl_pending', 'converge.pending_commands'),
    ('converge_internal.finding_migration_rows_twice', 'converge.conflict_log'),
    ('converge_internal.finding_migration_waiting', NULL),
    ('converge_internal.finding_migration_holding', NULL),
    ('converge_internal.finding_rows_outvoted', 'converge.damage'),
    ('converge_internal.finding_index_damaged', 'converge.damage'),
    ('converge_internal.finding_rows_unreadable', 'converge.damage'),
    ('converge_internal.finding_comparison_failed', 'converge.comparisons WHERE last_error IS NOT NULL'),
    ('converge_internal.finding_view_refreshed_late', 'converge.damage'),
    ('converge_internal.finding_database_differs', NULL),
    ('converge_internal.finding_extension_rows_differ', NULL),
    ('converge_internal.finding_user_mapping_differs', NULL),
    ('converge_internal.finding_function_not_in_path', NULL),
    ('converge_internal.finding_ids_not_divided', 'converge_internal.suspect_sequences'),
    ('converge_internal.finding_peer_ids_not_divided', 'converge.peer_facts WHERE about #>> ''{numbers,0}'' IS NULL'),
    ('converge_internal.finding_id_shares_overlap', 'converge_internal.id_shares WHERE NOT is_valid'),
    ('converge_internal.finding_id_share_outside_range', NULL),
    ('converge_internal.finding_ids_collided', 'converge.conflict_log'),
    ('converge_internal.finding_ids_reused', 'converge.conflict_log'),
    ('converge_internal.finding_sequence_values_reused', NULL),
    ('converge_internal.finding_sequence_differs', NULL),
    ('converge_internal.finding_ids_running_out', NULL),
    ('converge_internal.finding_key_pending', NULL),
    ('converge_internal.finding_key_changing', 'converge.key_holds'),
    ('converge_internal.finding_key_change_missed', 'converge.command_results WHERE error IS NOT NULL'),
    ('converge_internal.finding_log_nearly_full', NULL),
    ('converge_internal.finding_log_expires', NULL),
    ('converge_internal.finding_replica_ids_low', NULL),
    ('converge_internal.finding_link_failed', NULL),
    ('converge_internal.finding_login_refused', NULL),
    ('converge_internal.finding_apply_failed', NULL),
    ('converge_internal.finding_apply_bound', NULL),
    ('converge_internal.finding_link_paused', NULL),
    ('converge_internal.finding_link_one_way', NULL),
    ('converge_internal.finding_clock_skew', NULL),
    ('converge_internal.finding_entry_stuck', NULL),
    ('converge_internal.finding_resync_running', NULL),
    ('converge_internal.finding_resync_failed', NULL),
    ('converge_internal.finding_migration_wrote_twice', NULL),
    ('converge_internal.finding_writes_stayed_local', 'converge.local_writes'),
    ('converge_internal.finding_triggers_outdated', NULL),
    ('converge_internal.finding_data_lost', 'converge.loss_log WHERE NOT acknowledged'),
    ('converge_internal.finding_number_lost', 'converge.loss_log WHERE NOT acknowledged'),
    ('converge_internal.finding_erasure_incomplete', 'converge.command_results WHERE error IS NOT NULL'),
    ('converge_internal.finding_creation_unfinished', NULL),
    ('converge_internal.finding_join_unfinished', NULL),
    ('converge_internal.finding_node_left', NULL),
    ('converge_internal.finding_peer_removed', NULL),
    ('converge_internal.finding_node_duplicated', NULL),
    ('converge_internal.finding_group_duplicated', NULL),
    ('converge_internal.finding_node_name_unknown', NULL),
    ('converge_internal.finding_subscription_missing', 'converge.subscribed_copies'),
    ('converge_internal.finding_subscription_disabled', 'converge.subscribed_copies'),
    ('converge_internal.finding_subscription_stuck', 'converge.subscribed_copies'),
    ('converge_internal.finding_subscription_loading', 'converge.subscribed_copies'),
    ('converge_internal.finding_peer_subscription_failed', NULL),
    ('converge_internal.finding_copy_may_be_stale', 'converge.subscribed_copies'),
    ('converge_internal.finding_copy_writable', 'converge.subscribed_copies'),
    ('converge_internal.finding_rights_stranded', NULL),
    ('converge_internal.finding_rows_quarantined', NULL),
    ('converge_internal.finding_rows_differ', NULL),
    ('converge_internal.finding_rows_orphaned', NULL),
    ('converge_internal.finding_changes_quarantined', NULL),
    ('converge_internal.finding_exchange_off', NULL),
    ('converge_internal.finding_setting_rejected', NULL),
    ('converge_internal.finding_ready_off', NULL),
    ('converge_internal.finding_durability_off', NULL),
    ('converge_internal.finding_replica_role_default', NULL),
    ('converge_internal.finding_worker_slots_exhausted', NULL),
    ('converge_internal.finding_setting_differs', NULL),
    ('converge_internal.finding_move_unfinished', NULL),
    ('converge_internal.finding_shard_unreachable', NULL),
    ('converge_internal.finding_shard_without_host', NULL),
    ('converge_internal.finding_buckets_disputed', NULL),
    ('converge_internal.finding_shard_table_differs', NULL),
    ('converge_internal.finding_shard_ids_collide', NULL),
    ('converge_internal.finding_shard_unguarded', '(SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s'),
    ('converge_internal.finding_shard_hosts_incomplete', NULL),
    ('converge_internal.finding_router_missing', '(SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s'),
    ('converge_internal.finding_router_outdated', '(SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s'),
    ('converge_internal.finding_router_password_missing', '(SELECT FROM converge.shards UNION ALL SELECT FROM pg_foreign_server) s'),
    ('converge_internal.finding_triggers_disabled', NULL),
    ('converge_internal.finding_subscription_not_captured', NULL),
    ('converge_internal.finding_table_missing_on_peer', NULL),
    ('converge_internal.finding_table_missing_here', NULL),
    ('converge_internal.finding_table_local', NULL),
    ('converge_internal.finding_future_tables_local', NULL),
    ('converge_internal.finding_definition_differs', NULL),
    ('converge_internal.finding_copy_sent', 'converge.unchecked_tables WHERE peer IS NOT NULL'),
    ('converge_internal.finding_extension_outdated', NULL),
    ('converge_internal.finding_version_differs', NULL)) v (name, needs);
DO $$
BEGIN
    EXECUTE pg_catalog.current_setting('converge_script.default_privileges');
END
$$;
