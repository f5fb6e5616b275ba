\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.5.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();
ALTER TABLE converge.states ADD COLUMN deleted boolean NOT NULL DEFAULT false;
CREATE VIEW converge.readable_states WITH (security_barrier) AS
    SELECT s.keyhash, s.relid, s.key, s.state, s.deleted FROM converge.states s
    WHERE s.relid::pg_catalog.oid OPERATOR(pg_catalog.=) ANY (
        SELECT c.oid FROM pg_catalog.pg_class c
        WHERE pg_catalog.has_schema_privilege(c.relnamespace, 'USAGE')
            AND pg_catalog.has_table_privilege(c.oid, 'SELECT')
            AND NOT pg_catalog.row_security_active(c.oid));
COMMENT ON VIEW converge.readable_states IS
    'internal: row states of the tables that the user can read in full, for pg_dump';
GRANT SELECT ON converge.readable_states TO PUBLIC;
CREATE TABLE converge.state_packs (
    relid converge.relation NOT NULL,
    layer int2 NOT NULL,
    last_hash int8 NOT NULL,
    first_hash int8 NOT NULL,
    states int4 NOT NULL,
    body bytea NOT NULL
) WITH (toast_tuple_target = 8160);
CREATE INDEX state_packs_idx ON converge.state_packs (relid, layer, last_hash);
ALTER TABLE converge.state_packs REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.state_packs IS
    'row states of large writes and of rows that are seldom written, many per row';
GRANT SELECT ON converge.state_packs TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.state_packs', '');
CREATE VIEW converge.readable_state_packs WITH (security_barrier) AS
    SELECT p.relid, p.layer, p.last_hash, p.first_hash, p.states, p.body FROM converge.state_packs p
    WHERE p.relid::pg_catalog.oid OPERATOR(pg_catalog.=) ANY (
        SELECT c.oid FROM pg_catalog.pg_class c
        WHERE pg_catalog.has_schema_privilege(c.relnamespace, 'USAGE')
            AND pg_catalog.has_table_privilege(c.oid, 'SELECT')
            AND NOT pg_catalog.row_security_active(c.oid));
COMMENT ON VIEW converge.readable_state_packs IS
    'internal: packed row states of the tables that the user can read in full, for pg_dump';
GRANT SELECT ON converge.readable_state_packs TO PUBLIC;
CREATE TRIGGER load_state_pack BEFORE INSERT ON converge.state_packs
    FOR EACH ROW EXECUTE FUNCTION converge.load_state();
CREATE FUNCTION converge.owner_search_path("table" regclass) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'owner_search_path';
COMMENT ON FUNCTION converge.owner_search_path(regclass) IS
    'search_path of the constraints, indexes and triggers of a table while changes are applied';
COMMENT ON COLUMN converge.conflicts.conflict_type IS 'insert_exists, update_origin_differs, update_exists, update_missing, update_deleted, delete_origin_differs, delete_missing, multiple_unique_conflicts, column_dropped, table_dropped or inserted_twice';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.loss_log (
    id int8 GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    at timestamptz NOT NULL,
    written_at timestamptz NOT NULL,
    stamp_here int8 NOT NULL,
    relid oid NOT NULL,
    numbered_relid oid NOT NULL,
    acknowledged bool NOT NULL,
    was_here bool NOT NULL,
    was_raised bool NOT NULL,
    kind text NOT NULL,
    key jsonb,
    column_name text,
    lost jsonb,
    kept jsonb,
    texts text[],
    lost_by text,
    clock converge.vclock,
    strategy text,
    numbered_key jsonb,
    dropped_table text
);
CREATE INDEX loss_log_at_idx ON converge.loss_log (at);
COMMENT ON TABLE converge.loss_log IS 'what merges have lost; see the view converge.losses';
COMMENT ON COLUMN converge.loss_log.written_at IS 'stamp of the lost write, or of a lost insert';
COMMENT ON COLUMN converge.loss_log.texts IS 'a lost row, as converge.restore() needs it';
COMMENT ON COLUMN converge.loss_log.clock IS 'covers both writes';
COMMENT ON COLUMN converge.loss_log.was_here IS 'the lost value was here when the other arrived';
COMMENT ON COLUMN converge.loss_log.stamp_here IS
    'stamp of the value that was here; several writes of a peer can meet the same one';
COMMENT ON COLUMN converge.loss_log.strategy IS 'what a number probably needs: max or counter';
COMMENT ON COLUMN converge.loss_log.was_raised IS 'both nodes have probably added to a counter';
COMMENT ON COLUMN converge.loss_log.numbered_relid IS
    'table in which two rows got the reused number; 0 if it is not known';
COMMENT ON COLUMN converge.loss_log.numbered_key IS 'key of one of those rows';
CREATE TABLE converge.acknowledgments (
    relid oid,
    subject text,
    clock converge.vclock NOT NULL,
    PRIMARY KEY (relid, subject)
);
COMMENT ON TABLE converge.acknowledgments IS
    'for each column or kind of loss, a clock that covers what was acknowledged on this node';
CREATE VIEW converge.losses WITH (security_barrier) AS
    SELECT l.id, l.at, l.relid::regclass AS "table", l.kind, l.key, l.column_name, l.lost, l.kept,
        l.lost_by, l.acknowledged, l.dropped_table
    FROM converge.loss_log l LEFT JOIN pg_class c ON c.oid = l.relid
    WHERE (SELECT r.rolsuper FROM pg_roles r WHERE r.rolname = CURRENT_USER)
        OR pg_has_role(c.relowner, 'USAGE') AND NOT row_security_active(c.oid);
COMMENT ON VIEW converge.losses IS
    'what conflicts have probably lost in tables that you own, unless row-level security applies '
    'to you';
COMMENT ON COLUMN converge.losses.kind IS
    'overwritten, miscounted, number_reused, replaced, deleted, revived, doubled, united, '
    'column_dropped, or table_dropped';
COMMENT ON COLUMN converge.losses.dropped_table IS
    'name of a table that a migration has dropped; only superusers see its losses';
COMMENT ON COLUMN converge.losses.column_name IS 'null if the loss concerns the whole row';
COMMENT ON COLUMN converge.losses.lost IS 'the value or row that was lost';
COMMENT ON COLUMN converge.losses.kept IS 'the value or row that took its place';
COMMENT ON COLUMN converge.losses.lost_by IS 'replica id of the node whose write was lost';
GRANT SELECT ON converge.losses TO PUBLIC;
CREATE TABLE converge.notes (
    id text PRIMARY KEY,
    kind text NOT NULL,
    facts jsonb NOT NULL,
    _converge converge.row_state
);
CREATE INDEX notes_facts_idx ON converge.notes USING gin (facts pg_catalog.jsonb_path_ops)
    WITH (fastupdate = off);
COMMENT ON TABLE converge.notes IS 'what nodes tell each other about their tables and migrations';
ALTER TABLE converge.notes ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.notes
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.notes
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.notes
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.notes'::pg_catalog.regclass, 'converge.notes_pkey'::pg_catalog.regclass,
    	0, 1, '{1}');
CREATE TABLE converge.pending_commands (
    id text PRIMARY KEY,
    place int8 NOT NULL,
    queued_at timestamptz NOT NULL,
    relid oid NOT NULL,
    names text[] NOT NULL,
    seen int8 NOT NULL,
    concurrent bool NOT NULL,
    detaches bool NOT NULL,
    new_index oid NOT NULL DEFAULT 0,
    error text
);
COMMENT ON TABLE converge.pending_commands IS
    'replicated commands that have arrived, and are run in the background on this node';
COMMENT ON COLUMN converge.pending_commands.error IS 'why the last attempt failed, if it did';
CREATE TABLE converge.settled_commands (id text PRIMARY KEY);
COMMENT ON TABLE converge.settled_commands IS
    'replicated commands that converge.settle_migration() was called for on this node';
CREATE FUNCTION converge.settle_migration(id text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'settle_migration';
COMMENT ON FUNCTION converge.settle_migration(text) IS
    'let this node settle a conflict between migrations of two nodes, as every node would';
REVOKE ALL ON FUNCTION converge.settle_migration(text) FROM PUBLIC;
CREATE FUNCTION converge.key_holder("table" oid) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'key_holder';
COMMENT ON FUNCTION converge.key_holder(oid) IS
    'internal: the node that is changing the key of a table, if any';
CREATE FUNCTION converge.make_local("table" regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'make_local';
COMMENT ON FUNCTION converge.make_local(regclass) IS
    'stop replicating a table on all nodes; each keeps the rows that it has';
CREATE FUNCTION converge.set_table_options("table" regclass, granularity text DEFAULT NULL,
    on_delete text DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_table_options';
COMMENT ON FUNCTION converge.set_table_options(regclass, text, text) IS
    'change how conflicts in a replicated table are resolved, on all nodes';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge.loose_sequences AS
    SELECT s.oid AS sequence, s.relnamespace AS schema,
        q.seqincrement AS increment, q.seqmin AS min, q.seqmax AS max
    FROM pg_class s JOIN pg_sequence q ON q.seqrelid = s.oid
    WHERE s.relpersistence <> 't'
        AND s.oid NOT IN (SELECT d.sequence FROM converge.drawn_sequences d)
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = s.oid AND d.deptype = 'e');
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.copying (
    basis bytea NOT NULL,
    first bool NOT NULL,
    placed bool NOT NULL,
    resumed_at timestamptz,
    work_before int8
);
ALTER TABLE converge.copying REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.copying IS 'has a row while a join copies a large database in parts';
COMMENT ON COLUMN converge.copying.basis IS 'description of the first snapshot of the peer';
COMMENT ON COLUMN converge.copying.first IS 'rows go straight into the tables, which were empty';
CREATE TABLE converge.copy_positions (
    id int8 PRIMARY KEY,
    schema_name text NOT NULL,
    table_name text NOT NULL,
    descriptor int8 NOT NULL,
    first_state bytea NOT NULL,
    bytes int8 NOT NULL,
    file int8 NOT NULL DEFAULT 0,
    next_row int8 NOT NULL DEFAULT 0,
    stage text NOT NULL DEFAULT 'rows',
    complete bool NOT NULL DEFAULT false,
    relid oid NOT NULL DEFAULT 0,
    spooled bool NOT NULL DEFAULT true,
    rows int8 NOT NULL DEFAULT 0,
    work int8 NOT NULL,
    work_done int8 NOT NULL DEFAULT 0,
    updated_at timestamptz
);
COMMENT ON TABLE converge.copy_positions IS
    'how far a join has come with each table or partition of its peer';
COMMENT ON COLUMN converge.copy_positions.id IS 'OID of the table on the peer';
COMMENT ON COLUMN converge.copy_positions.stage IS 'rows, indexes, or done';
COMMENT ON COLUMN converge.copy_positions.spooled IS
    'its rows cannot be loaded in bulk, and are merged at the end';
CREATE OR REPLACE VIEW converge.stat_join AS
    SELECT s.peer, s.state, s.table_name, s.rows, s.bytes, j.started_at,
        CASE WHEN j.last_error IS NULL THEN p.last_error ELSE j.last_error END AS last_error,
        t.tables, t.tables_done, t.time_left
    FROM converge.stat_get_join() s
    LEFT JOIN (
        -- the rest takes as long as what was done since the copy was last resumed
        SELECT n.tables, n.tables_done,
            CASE WHEN n.done OPERATOR(pg_catalog.>) c.work_before THEN
                pg_catalog.date_trunc('second', GREATEST(interval '1 s',
                    (n.updated_at OPERATOR(pg_catalog.-) c.resumed_at) OPERATOR(pg_catalog.*)
                        ((n.work OPERATOR(pg_catalog.-) c.work_before) OPERATOR(pg_catalog./)
                            (n.done OPERATOR(pg_catalog.-) c.work_before))::pg_catalog.float8
                    OPERATOR(pg_catalog.-)
                        (pg_catalog.clock_timestamp() OPERATOR(pg_catalog.-) c.resumed_at)))
            END AS time_left
        FROM converge.copying c, (
            SELECT pg_catalog.count(*) AS tables,
                pg_catalog.count(*) FILTER (WHERE stage OPERATOR(pg_catalog.=) 'done')
                    AS tables_done,
                pg_catalog.sum(work) AS work, pg_catalog.sum(work_done) AS done,
                pg_catalog.max(updated_at) AS updated_at
            FROM converge.copy_positions) n
    ) t ON s.state OPERATOR(pg_catalog.=) 'copying'
    LEFT JOIN converge.joining j ON j.peer OPERATOR(pg_catalog.=) s.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) s.peer AND j.ended_at IS NULL
    WHERE s.peer IS NOT NULL;
COMMENT ON COLUMN converge.stat_join.tables IS
    'tables and partitions with rows; null unless a large database is being copied';
COMMENT ON COLUMN converge.stat_join.time_left IS 'estimate for their rows and indexes';
CREATE FUNCTION converge.copy_start(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'copy_start';
COMMENT ON FUNCTION converge.copy_start(bytea) IS
    'peer protocol: first snapshot for a joining node, with all rows if there are few';
CREATE FUNCTION converge.copy_tables(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'copy_tables';
COMMENT ON FUNCTION converge.copy_tables(bytea) IS
    'peer protocol: rows of some tables for a joining node, from given positions';
CREATE FUNCTION converge.copy_rest(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'copy_rest';
COMMENT ON FUNCTION converge.copy_rest(bytea) IS
    'peer protocol: what a joining node lacks after converge.copy_tables()';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge.this_database AS
    SELECT d.oid, d.datdba, d.datconnlimit, d.datcollate, d.datctype, d.datlocprovider,
        -- these columns depend on the server's version
        COALESCE(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale') AS locale,
        to_jsonb(d) ->> 'daticurules' AS rules
    FROM pg_database d WHERE d.datname = current_database();
COMMENT ON VIEW converge.this_database IS 'internal: the row of this database in pg_database';
CREATE VIEW converge.database_roles AS
    WITH RECURSIVE users (oid) AS (
            SELECT s.refobjid FROM pg_shdepend s, converge.this_database d
            WHERE s.refclassid = 'pg_authid'::regclass
                AND (s.dbid = d.oid OR (s.classid = 'pg_database'::regclass AND s.objid = d.oid))
            UNION SELECT s.setrole FROM pg_db_role_setting s, converge.this_database d
            WHERE s.setdatabase = d.oid
            UNION SELECT r.oid FROM pg_roles r
            WHERE r.rolname IN ('pg_read_all_data', 'pg_write_all_data')
            UNION SELECT m.member FROM pg_auth_members m JOIN users u ON u.oid = m.roleid),
        granted (oid) AS (
            SELECT oid FROM users
            UNION SELECT m.roleid FROM pg_auth_members m JOIN granted g ON g.oid = m.member)
    SELECT oid FROM granted;
COMMENT ON VIEW converge.database_roles IS 'internal: the roles that have to do with this database';
CREATE VIEW converge.stored_settings AS
    SELECT s.setrole AS role, s.setdatabase = 0 AS is_server_wide, c.name, c.place,
        CASE WHEN NOT x.is_secret THEN c.value END AS value,
        NOT x.is_secret AND COALESCE(k.context, 'user') = 'user'
            AND c.name !~ '_preload_libraries$' AS is_copied
    FROM converge.this_database d
        JOIN pg_db_role_setting s ON s.setdatabase IN (0, d.oid)
        CROSS JOIN LATERAL (SELECT split_part(t, '=', 1) AS name,
            substr(t, strpos(t, '=') + 1) AS value, place
            FROM unnest(s.setconfig) WITH ORDINALITY AS u (t, place)) c
        CROSS JOIN LATERAL (SELECT c.name ~* ('[.].*(secret|passw|token$|credential|'
                || '([.]|api|access|crypt|encryption|master|private|signing)_?key$)')
            OR c.value ~* 'password *=|://[^/@]*:[^/@]*@' AS is_secret) x
        LEFT JOIN pg_settings k ON lower(k.name) = lower(c.name)
    -- each node has its own values of these, or gets them in another way
    WHERE c.name !~ '^converge[.](node_|accept_|group_id|peers|ready)'
        AND (s.setrole <> 0 OR c.name <> 'converge.replicate_ddl'
            AND c.name NOT IN (SELECT g.name FROM converge.group_settings() g WHERE g.is_copied));
COMMENT ON VIEW converge.stored_settings IS
    'internal: what ALTER DATABASE and ALTER ROLE have set for sessions in this database';
CREATE FUNCTION converge.server_defaults() RETURNS json
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'server_defaults';
COMMENT ON FUNCTION converge.server_defaults() IS
    'internal: settings of the server that change the results of an application';
CREATE VIEW converge.own_properties AS
    WITH acl AS (
        SELECT a.*, d.datdba FROM pg_database d,
            aclexplode(COALESCE(d.datacl, acldefault('d', d.datdba))) WITH ORDINALITY a
        WHERE d.datname = current_database()),
    stored AS (SELECT * FROM converge.stored_settings),
    found (kind, role, name, value, is_copied, grantor, place) AS (
        SELECT v.kind, 0::oid, v.name, v.value COLLATE "default", v.is_copied, NULL::oid, 0::int8
        FROM converge.this_database d, LATERAL (VALUES
            ('locale', 'LC_COLLATE', d.datcollate::text, false),
            ('locale', 'LC_CTYPE', d.datctype, false),
            ('locale', 'LOCALE_PROVIDER', CASE d.datlocprovider WHEN 'i' THEN 'icu'
                WHEN 'b' THEN 'builtin' ELSE 'libc' END, false),
            ('locale', CASE d.datlocprovider WHEN 'i' THEN 'ICU_LOCALE' ELSE 'BUILTIN_LOCALE' END,
                d.locale, false),
            ('locale', 'ICU_RULES', d.rules, false),
            ('owner', '', (SELECT r.rolname FROM pg_roles r
                WHERE r.oid = d.datdba AND NOT r.rolsuper), false),
            ('comment', '', shobj_description(d.oid, 'pg_database'), true),
            ('connection limit', '', NULLIF(d.datconnlimit, -1)::text, true))
            AS v (kind, name, value, is_copied)
        WHERE v.value IS NOT NULL
        UNION ALL
        SELECT 'privilege', v.role, v.name, 'revoked', true, NULL, 0
        FROM converge.this_database d, LATERAL (SELECT a.grantee, a.privilege_type
                FROM aclexplode(acldefault('d', d.datdba)) a
            EXCEPT SELECT grantee, privilege_type FROM acl) AS v (role, name)
        UNION ALL
        (SELECT DISTINCT ON (grantee, privilege_type) 'privilege', grantee, privilege_type,
            CASE WHEN is_grantable THEN 'granted with grant option' ELSE 'granted' END, true,
            NULLIF(grantor, datdba), ordinality
        FROM acl WHERE grantee <> datdba AND (grantee <> 0 OR privilege_type = 'CREATE')
        ORDER BY grantee, privilege_type, NOT is_grantable, ordinality)
        UNION ALL
        SELECT CASE WHEN is_server_wide THEN 'server-wide setting' ELSE 'setting' END, role, name,
            value, is_copied AND NOT is_server_wide, NULL, place
        FROM stored
        UNION ALL
        SELECT 'setting', 0, name, value, false, NULL, 0
        FROM json_each_text(converge.server_defaults()) AS d (name, value)
        WHERE name NOT IN (SELECT s.name FROM stored s WHERE s.role = 0 AND NOT s.is_server_wide)
        UNION ALL
        SELECT DISTINCT 'membership', m.member, pg_get_userbyid(m.roleid), 'granted', false,
            NULL::oid, 0
        FROM pg_auth_members m)
    SELECT f.kind, COALESCE(r.rolname::text, '') COLLATE "default" AS role,
        f.name COLLATE "default" AS name, f.value, f.is_copied,
        pg_get_userbyid(f.grantor)::text AS grantor, f.place,
        -- each node has its own peer roles, and may tune pg_converge in its own way
        f.name !~ '^converge[.]' AND (r.rolsuper IS NOT FALSE
            OR NOT has_function_privilege(r.oid, to_regprocedure('converge.hello(bytea)'),
                'EXECUTE')) AS is_compared,
        f.kind NOT IN ('membership', 'server-wide setting') OR f.role = 0
            OR (r.rolname !~ '^pg_' AND NOT r.rolsuper
                AND f.role IN (SELECT u.oid FROM converge.database_roles u)) AS is_reported
    FROM found f LEFT JOIN pg_roles r ON r.oid = f.role;
COMMENT ON VIEW converge.own_properties IS 'internal: the properties of this database';
GRANT SELECT ON converge.own_properties TO PUBLIC;
CREATE FUNCTION converge.properties() RETURNS jsonb
    LANGUAGE sql VOLATILE PARALLEL UNSAFE SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT jsonb_agg(to_jsonb(p) - 'is_reported') FROM converge.own_properties p WHERE p.is_reported
    $$;
COMMENT ON FUNCTION converge.properties() IS 'internal: the properties that peers are told';
CREATE FUNCTION converge.setting_literals(name text, value text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT COALESCE(string_agg(quote_literal(COALESCE(replace(m[1], '""', '"'),
            CASE WHEN name ~ 'libraries' THEN m[2] ELSE lower(m[2]) END)), ', ' ORDER BY n),
        quote_literal(value))
    FROM regexp_matches(value, '"((?:[^"]|"")*)"|([^",[:space:]]+)', 'g') WITH ORDINALITY i (m, n)
    WHERE name ~ '^(search_path|temp_tablespaces|(local|session)_preload_libraries)$'
    $$;
COMMENT ON FUNCTION converge.setting_literals(text, text) IS
    'internal: the stored value of a setting as the arguments of SET';
CREATE FUNCTION converge.property_command(kind text, role text, name text, value text) RETURNS text
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT CASE
        WHEN kind = 'owner' THEN format('ALTER DATABASE %I OWNER TO %I', db, value)
        WHEN kind = 'comment' THEN format('COMMENT ON DATABASE %I IS %L', db, value)
        WHEN kind = 'connection limit' AND value ~ '^[0-9]+$'
            THEN format('ALTER DATABASE %I CONNECTION LIMIT %s', db, value)
        WHEN kind = 'membership' THEN format('GRANT %I TO %I', name, role)
        WHEN kind = 'privilege' AND name IN ('CONNECT', 'CREATE', 'TEMPORARY')
            THEN format(CASE value WHEN 'revoked' THEN 'REVOKE %s ON DATABASE %I FROM %s'
                    WHEN 'granted' THEN 'GRANT %s ON DATABASE %I TO %s'
                    ELSE 'GRANT %s ON DATABASE %I TO %s WITH GRANT OPTION' END,
                name, db, COALESCE(quoted_role, 'PUBLIC'))
        WHEN kind IN ('setting', 'server-wide setting') THEN format('ALTER %s SET %I = %s',
            CASE WHEN kind <> 'setting' THEN 'ROLE ' || COALESCE(quoted_role, 'ALL')
                ELSE concat('ROLE ' || quoted_role || ' IN ', 'DATABASE ', quote_ident(db)) END,
            name, converge.setting_literals(name, value))
        END || ';'
    FROM current_database() db, quote_ident(NULLIF(role, '')) quoted_role
    $$;
COMMENT ON FUNCTION converge.property_command(text, text, text, text) IS
    'internal: the command that gives this database a property; null if there is none';
CREATE FUNCTION converge.comparable(name text, value text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT CASE WHEN name ~* '^lc_|_locale$' THEN replace(translate(v, '-_', ''), 'posix', 'c')
        WHEN name = 'TimeZone' THEN regexp_replace(v, '^(etc/)?(utc|gmt)$', 'utc')
        WHEN name ~ 'Style$' THEN replace(v, ' ', '')
        WHEN name = 'default_text_search_config' THEN replace(value, 'pg_catalog.', '')
        ELSE converge.setting_literals(name, value) END
    FROM lower(value COLLATE "C") v
    $$;
COMMENT ON FUNCTION converge.comparable(text, text) IS
    'internal: the value of a property, without differences of spelling';
CREATE FUNCTION converge.property_differences(properties jsonb, OUT kind text, OUT name text,
    OUT subject text, OUT here text, OUT there text, OUT command text, OUT is_secret bool,
    OUT missing_role text, OUT is_copied bool, OUT is_compared bool, OUT grantor text,
    OUT place int8)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE STRICT PARALLEL UNSAFE ROWS 5
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT kind, name,
        concat_ws(' ', kind, CASE kind WHEN 'membership' THEN 'in' END, NULLIF(name, ''),
            CASE WHEN role <> '' THEN 'of role ' || quote_ident(role)
                WHEN kind = 'privilege' THEN 'of PUBLIC' WHEN name = '' THEN 'of the database' END),
        CASE WHEN o.place IS NOT NULL THEN COALESCE(o.value, '(secret)') END,
        CASE WHEN t.place IS NOT NULL THEN COALESCE(t.value, '(secret)') END,
        CASE WHEN t.place IS NOT NULL
            THEN converge.property_command(kind, role, name, COALESCE(t.value, '...')) END,
        t.place IS NOT NULL AND t.value IS NULL,
        (SELECT min(r) FROM unnest(ARRAY[role,
                CASE kind WHEN 'membership' THEN name WHEN 'owner' THEN t.value END]) r
            WHERE r <> '' AND r NOT IN (SELECT rolname FROM pg_roles)),
        t.is_copied AND kind IN ('comment', 'connection limit', 'privilege', 'setting')
            AND lower(name) NOT IN (SELECT lower(s.name) FROM pg_settings s
                WHERE s.context <> 'user'),
        o.is_compared IS NOT FALSE AND t.is_compared IS NOT FALSE AND c.is_equal IS NOT TRUE,
        t.grantor, t.place
    FROM converge.own_properties o
        FULL JOIN jsonb_to_recordset(properties) t (kind text, role text, name text, value text,
            is_copied bool, is_compared bool, grantor text, place int8) USING (kind, role, name),
        LATERAL (SELECT converge.comparable(name, o.value) = converge.comparable(name, t.value)
            AS is_equal) c
    WHERE CASE WHEN t.place IS NULL THEN kind NOT IN ('membership', 'server-wide setting')
        ELSE o.place IS NULL OR NOT c.is_equal OR (t.is_copied AND NOT o.is_copied) END
    $$;
COMMENT ON FUNCTION converge.property_differences(jsonb) IS
    'internal: how this database differs from the converge.properties() of a peer';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.shared_sequences (
    sequence oid PRIMARY KEY,
    step int8 NOT NULL,
    anchor int8 NOT NULL,
    undivided bool NOT NULL
);
COMMENT ON TABLE converge.shared_sequences IS
    'sequences that generate only values of the id share of this node, with their declared steps';
CREATE VIEW converge.sequence_blocks AS
    SELECT s.sequence, format('%I.%I', n.nspname, c.relname) COLLATE "default" AS name,
        jsonb_build_array(s.step, s.anchor) AS blocks
    FROM converge.shared_sequences s
        JOIN pg_class c ON c.oid = s.sequence
        JOIN pg_namespace n ON n.oid = c.relnamespace;
COMMENT ON VIEW converge.sequence_blocks IS 'internal: what nodes must agree on for each sequence';
CREATE VIEW converge.unshared_sequences AS
    SELECT q.seqrelid AS sequence
    FROM pg_sequence q LEFT JOIN converge.shared_sequences s ON s.sequence = q.seqrelid
    WHERE CASE WHEN (q.seqincrement = CASE WHEN s.step IN (1, -1) THEN s.step
                    * (SELECT o.total FROM converge.own_numbers o) ELSE s.step END)
                AND (sign(s.step::numeric) * q.seqstart - s.anchor) % s.step = 0
                -- blocks of this size end when a default uses the sequence
                AND s.step <> (SELECT o.total FROM converge.own_numbers o) THEN false
        ELSE (SELECT c.relnamespace <> 'converge'::regnamespace AND c.relpersistence <> 't'
            FROM pg_class c WHERE c.oid = q.seqrelid) END;
COMMENT ON VIEW converge.unshared_sequences IS
    'internal: sequences that are not shared, or were altered since';
CREATE TABLE converge.sequence_marks (
    sequence text COLLATE pg_catalog."C",
    replica_id text COLLATE pg_catalog."C",
    stamp int8,
    kind text NOT NULL,
    share int4 NOT NULL,
    first int8 NOT NULL,
    last int8 NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (sequence, replica_id, stamp)
);
COMMENT ON TABLE converge.sequence_marks IS 'how far the sequences of all nodes have got';
ALTER TABLE converge.sequence_marks ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.sequence_marks
    FOR EACH ROW EXECUTE FUNCTION converge.stamp();
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.sequence_marks
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.sequence_marks
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.sequence_marks'::pg_catalog.regclass, 'converge.sequence_marks_pkey'::pg_catalog.regclass,
    	0, 1, '{1,2,3}');
CREATE FUNCTION converge.shared_nextval(regclass) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_nextval';
COMMENT ON FUNCTION converge.shared_nextval(regclass) IS 'internal: called in place of nextval()';
CREATE FUNCTION converge.shared_currval(regclass) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_currval';
COMMENT ON FUNCTION converge.shared_currval(regclass) IS 'internal: called in place of currval()';
CREATE FUNCTION converge.shared_setval(regclass, int8) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_setval';
COMMENT ON FUNCTION converge.shared_setval(regclass, int8) IS
    'internal: called in place of setval()';
CREATE FUNCTION converge.shared_setval(regclass, int8, bool) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shared_setval';
COMMENT ON FUNCTION converge.shared_setval(regclass, int8, bool) IS
    'internal: called in place of setval()';
GRANT EXECUTE ON FUNCTION converge.shared_nextval(regclass), converge.shared_currval(regclass),
    converge.shared_setval(regclass, int8), converge.shared_setval(regclass, int8, bool) TO PUBLIC;
CREATE FUNCTION converge.peek_sequence(sequence oid) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'peek_sequence';
COMMENT ON FUNCTION converge.peek_sequence(oid) IS
    'internal: the next value of a shared sequence; null if it is locked';
REVOKE ALL ON FUNCTION converge.peek_sequence(oid) FROM PUBLIC;
CREATE VIEW converge.sequence_usage AS
    WITH positions AS MATERIALIZED (
        SELECT q.seqrelid AS sequence, d.sign, d.sign * q.seqstart AS start,
            GREATEST(d.sign * q.seqmin, d.sign * q.seqmax) AS bound,
            GREATEST(d.sign * converge.peek_sequence(q.seqrelid), m.last) AS position
        FROM converge.shared_sequences s
            JOIN pg_sequence q ON q.seqrelid = s.sequence AND NOT q.seqcycle
            CROSS JOIN LATERAL (SELECT sign(q.seqincrement::numeric)) d
            LEFT JOIN (SELECT r.seqrelid, max(sign(r.seqincrement::numeric) * k.last) AS last
                FROM converge.sequence_marks k
                    JOIN pg_sequence r ON r.seqrelid = to_regclass(NULLIF(k.sequence, ''))
                WHERE k.kind = 'drawn' GROUP BY r.seqrelid) m ON m.seqrelid = q.seqrelid),
    narrow AS (
        SELECT DISTINCT d.sequence, a.attrelid, a.attname,
            CASE WHEN a.attlen = 2 THEN 32767 ELSE 2147483647 END AS bound
        FROM converge.drawn_sequences d
            CROSS JOIN LATERAL (SELECT d.relid, d.attnum
                UNION ALL
                SELECT f.conrelid, f.conkey[array_position(f.confkey, d.attnum::int2)]
                FROM pg_depend e JOIN pg_constraint f ON f.oid = e.objid AND f.confrelid = d.relid
                WHERE e.refclassid = 'pg_class'::regclass AND e.refobjid = d.relid
                    AND e.refobjsubid = d.attnum AND e.classid = 'pg_constraint'::regclass) c
            JOIN pg_attribute a ON a.attrelid = c.relid AND a.attnum = c.attnum
        WHERE a.atttypid IN ('int2'::regtype, 'int4'::regtype) AND a.attinhcount = 0
            -- finding the columns takes long
            AND EXISTS (SELECT FROM positions p WHERE p.position > LEAST(p.bound, 32767) / 2))
    SELECT p.sequence, p.sign,
        LEAST(100, floor(100 * (p.position - p.start)
            / GREATEST(LEAST(p.bound, min(n.bound)) - p.start, 1)))::int4 AS percent,
        string_agg(format('ALTER TABLE %s ALTER %I TYPE bigint; ', n.attrelid::regclass, n.attname),
            '' ORDER BY n.attrelid, n.attname) FILTER (WHERE n.attname IS NOT NULL) AS widening
    FROM positions p LEFT JOIN narrow n ON n.sequence = p.sequence
    WHERE p.position >= p.start
    GROUP BY p.sequence, p.sign, p.start, p.bound, p.position;
COMMENT ON VIEW converge.sequence_usage IS
    'internal: how much of each sequence is used on the node that has got furthest';
CREATE FUNCTION converge.scarce_sequences(OUT sequence regclass, OUT percent int4, OUT command text)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$ SELECT u.sequence::regclass, u.percent,
            format(E'SET ROLE %s\x3b %sALTER SEQUENCE %s AS bigint NO %s\x3b RESET ROLE\x3b',
                c.relowner::regrole, u.widening, u.sequence::regclass,
                CASE WHEN u.sign > 0 THEN 'MAXVALUE' ELSE 'MINVALUE' END)
        FROM converge.sequence_usage u JOIN pg_class c ON c.oid = u.sequence
        WHERE u.percent >= 75 $$;
COMMENT ON FUNCTION converge.scarce_sequences() IS 'internal: sequences that will soon run out';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge.extension_tables AS
    SELECT t.relid, t.condition,
        CASE WHEN has_jobs THEN 'Scheduled jobs would run on both nodes.'
            WHEN c.relrowsecurity OR e.extname !~ '^(postgis|pg_partman$|address_standardizer)'
                AND NOT EXISTS (SELECT FROM pg_roles r
                    WHERE (r.rolname = SESSION_USER OR NOT r.rolsuper AND r.oid IN (
                            SELECT relowner FROM pg_class JOIN converge.replicated ON relid = oid))
                        AND has_schema_privilege(r.oid, c.relnamespace, 'USAGE')
                        AND has_table_privilege(r.oid, c.oid, 'SELECT'))
                THEN 'They may be secret, since the application cannot read all of them.'
            WHEN pg_table_size(c.oid) > pg_size_bytes('64 MB')
                THEN 'The table is larger than 64 MB.' END AS withheld,
        has_jobs, e.extversion
    FROM pg_extension e, unnest(e.extconfig, e.extcondition) t (relid, condition), pg_class c,
        LATERAL (SELECT e.extname IN ('pg_cron', 'pgagent', 'pg_dbms_job') AS has_jobs) j
    WHERE c.oid = t.relid AND c.relkind = 'r' AND e.extname <> 'pg_converge'
        AND NOT EXISTS (SELECT FROM converge.replicated r WHERE r.relid = c.oid);
COMMENT ON VIEW converge.extension_tables IS
    'internal: configuration tables of extensions, and why a new node does not get their rows';
CREATE VIEW converge.uncopied_objects AS
    SELECT format('the options of the user mapping for "%s" on server "%s"', m.usename, m.srvname)
            AS what,
        format('They may be secret. Run ALTER USER MAPPING FOR %I SERVER %I OPTIONS (%s);',
            m.usename, m.srvname,
            (SELECT string_agg(format('ADD %I ''...''', option_name), ', ')
                FROM pg_options_to_table(m.umoptions))) AS hint
    FROM pg_user_mappings m WHERE m.umoptions IS NOT NULL
    UNION ALL
    SELECT format('subscription "%s"', s.subname),
        format('Call converge.capture_subscriptions() on that node, or run CREATE SUBSCRIPTION %I '
            'CONNECTION ''...'' PUBLICATION %s WITH (slot_name = ...); here.', s.subname,
            (SELECT string_agg(quote_ident(p), ', ') FROM unnest(s.subpublications) p))
    FROM pg_subscription s JOIN pg_database d ON d.oid = s.subdbid
    WHERE d.datname = current_database()
    UNION ALL
    SELECT 'the large objects',
        'They are not replicated. To copy them once, run pg_dump --blobs --exclude-schema=''*'' '
            '--data-only --extension=plpgsql on that node, and load the output here.'
    WHERE EXISTS (SELECT FROM pg_largeobject_metadata);
COMMENT ON VIEW converge.uncopied_objects IS
    'internal: what a dump of this database has, and a new node does not get';
CREATE FUNCTION converge.extension_digest(relid oid, condition text, is_secret bool) RETURNS text[]
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'extension_digest';
COMMENT ON FUNCTION converge.extension_digest(oid, text, bool) IS
    'internal: the number of rows that an extension would dump, and their hash unless secret';
REVOKE ALL ON FUNCTION converge.extension_digest(oid, text, bool) FROM PUBLIC;
CREATE VIEW converge.undumped_digests AS
    SELECT 'table' AS kind, t.relid::regclass::text AS name, d[1] AS summary, d[2] AS hash,
        t.extversion AS version
    FROM converge.extension_tables t,
        converge.extension_digest(t.relid, t.condition, t.withheld IS NOT NULL) d
    WHERE NOT t.has_jobs AND d IS NOT NULL
    UNION ALL
    SELECT 'user mapping', format('FOR %s SERVER %I',
            CASE m.umuser WHEN 0 THEN 'PUBLIC' ELSE m.umuser::regrole::text END, s.srvname),
        (SELECT COALESCE(string_agg(option_name, ', ' ORDER BY option_name COLLATE "C"), '')
            FROM pg_options_to_table(m.umoptions)), NULL, NULL
    FROM pg_user_mapping m JOIN pg_foreign_server s ON s.oid = m.umserver;
COMMENT ON VIEW converge.undumped_digests IS
    'internal: configuration of extensions and user mappings, as nodes compare them';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge.rising_numbers AS
    SELECT DISTINCT w.relid, w.name
    FROM (SELECT c.relid, r.key AS name, r.value::numeric AS there,
            (c.local_row -> r.key)::numeric AS here,
            lead(r.value::numeric) OVER run - r.value::numeric AS step,
            lead(r.value::numeric, 2) OVER run - lead(r.value::numeric) OVER run AS next_step
        FROM (SELECT * FROM converge.conflict_log ORDER BY id DESC LIMIT 1000) c,
            -- a peer is waiting for this, so we unpack no large rows
            jsonb_each(CASE WHEN pg_column_size(c.local_row) + pg_column_size(c.remote_row) < 4000
                THEN c.remote_row END) r
        WHERE jsonb_typeof(r.value) = 'number' AND jsonb_typeof(c.local_row -> r.key) = 'number'
        WINDOW run AS (PARTITION BY c.relid, c.key, c.origin, r.key ORDER BY c.id)) w
    WHERE w.here >= w.there AND (w.step = 1 OR w.step > 0 AND w.step = w.next_step);
COMMENT ON VIEW converge.rising_numbers IS 'internal: columns that two nodes were seen to raise';
CREATE VIEW converge.filled_tables AS
    SELECT DISTINCT format('%s.%I', t.relnamespace::regnamespace, t.relname) AS name
    FROM pg_class c JOIN pg_class t ON t.oid = COALESCE(pg_partition_root(c.oid), c.oid)
    WHERE CASE WHEN c.relkind = 'r' AND c.relpersistence = 'p'
            AND t.relnamespace::regnamespace::text !~ '^(pg_catalog|information_schema|converge)$'
            AND t.oid NOT IN (SELECT r.relid FROM converge.replicated r)
        THEN (pg_stat_file(pg_relation_filepath(c.oid), true)).size > 0 END;
COMMENT ON VIEW converge.filled_tables IS 'internal: local tables that may have rows';
CREATE OR REPLACE VIEW converge.own_facts AS
    SELECT jsonb_build_object(
        'group_id', COALESCE((SELECT split_part(c, '=', 2)
            FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase,
                unnest(s.setconfig) c
            WHERE d.datname = current_database() AND s.setrole = 0
                AND starts_with(c, 'converge.group_id=')), ''),
        'peers', (SELECT COALESCE(jsonb_agg(p.name), '[]') FROM converge.stat_get_peers() p),
        'tables', (SELECT COALESCE(jsonb_agg(r.name), '[]') FROM converge.replicated_names r),
        -- the arguments of replicate(), for the tables that do not have the defaults
        'options', (SELECT COALESCE(jsonb_object_agg(r.name, jsonb_build_object(
                'key', CASE WHEN NOT i.indisprimary THEN x.relname END,
                'granularity', t.granularity, 'on_delete', t.on_delete)), '{}')
            FROM converge.replicated_names r
                JOIN converge.tables t ON t."table" = r.relid
                LEFT JOIN pg_index i ON i.indexrelid = t.key
                LEFT JOIN pg_class x ON x.oid = t.key
            WHERE NOT i.indisprimary OR t.granularity <> 'column' OR t.on_delete <> 'lww'),
        'schemas', (SELECT COALESCE(jsonb_agg(n.nspname), '[]')
            FROM converge.replicated_schemas s JOIN pg_namespace n ON n.oid = s.schema),
        'settings', (SELECT jsonb_object_agg(s.name, jsonb_build_array(s.value, s.is_default))
            FROM converge.group_settings() s WHERE s.is_compared),
        'properties', converge.properties(),
        'acknowledged', (SELECT COALESCE(jsonb_agg(jsonb_build_object(
                'name', r.name, 'subject', a.subject, 'clock', a.clock::text)), '[]')
            FROM converge.acknowledgments a JOIN converge.replicated_names r USING (relid)),
        'rising', (SELECT COALESCE(jsonb_agg(r.name || '.' || quote_ident(n.name)), '[]')
            FROM converge.rising_numbers n JOIN converge.replicated_names r USING (relid)),
        'filled', (SELECT COALESCE(jsonb_agg(t.name), '[]') FROM converge.filled_tables t),
        'undumped', (SELECT COALESCE(jsonb_agg(d), '[]') FROM converge.undumped_digests d),
        'numbers', (SELECT jsonb_build_array(o.number, o.total)
            FROM converge.own_numbers o JOIN converge.node n ON n.node_name = o.node_name),
        'blocks', (SELECT COALESCE(jsonb_object_agg(b.name, b.blocks), '{}')
            FROM converge.sequence_blocks b WHERE b.blocks <> '[1, 1]'),
        -- the last values of sequences that belong to no column, which no rows can tell
        'sequences', (SELECT jsonb_object_agg(format('%I.%I', n.nspname, s.relname),
                pg_sequence_last_value(s.oid))
            FROM pg_sequence q
                JOIN pg_class s ON s.oid = q.seqrelid
                JOIN pg_namespace n ON n.oid = s.relnamespace
            WHERE s.relpersistence = 'p' AND has_sequence_privilege(q.seqrelid, 'SELECT')
                AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = 'pg_class'::regclass
                    AND d.objid = s.oid AND d.deptype IN ('a', 'i')))) AS about;
CREATE FUNCTION converge.undumped_differences(OUT node_name text, OUT kind text, OUT name text,
    OUT here text, OUT there text, OUT is_secret bool)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    WITH own AS MATERIALIZED (SELECT * FROM converge.undumped_digests)
    SELECT f.node_name, d.*
    FROM converge.current_facts f, LATERAL (
        SELECT kind, name, o.summary, t.summary, o.hash IS NULL AND t.hash IS NULL
        FROM own o FULL JOIN jsonb_to_recordset(f.about -> 'undumped')
            t (kind text, name text, summary text, hash text, version text) USING (kind, name)
        WHERE CASE kind WHEN 'table'
            THEN o.summary <> t.summary OR o.hash <> t.hash AND o.version = t.version
            ELSE o.summary IS DISTINCT FROM t.summary END) d
    WHERE f.about ? 'undumped'
    $$;
COMMENT ON FUNCTION converge.undumped_differences() IS
    'internal: configuration of extensions and user mappings in which peers differ from this node';
CREATE FUNCTION converge.tables_filled_twice() RETURNS SETOF text
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    WITH peers AS (
            SELECT f.about FROM converge.stat_get_members() m
                LEFT JOIN converge.current_facts f USING (node_name)
            WHERE NOT m.forgotten
                AND m.node_name NOT IN (SELECT r.node_name FROM converge.roster r WHERE r.witness)),
        filled AS (SELECT t.name COLLATE "default" FROM converge.filled_tables t
            UNION ALL SELECT jsonb_array_elements_text(p.about -> 'filled') FROM peers p)
    SELECT t.name FROM filled t GROUP BY t.name
    HAVING count(*) > 1 OR EXISTS (SELECT FROM peers p
        WHERE p.about -> 'filled' IS NULL OR p.about -> 'tables' ? t.name)
    $$;
COMMENT ON FUNCTION converge.tables_filled_twice() IS
    'internal: local tables that may have rows on several nodes';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.set_owner(role name) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_owner';
COMMENT ON FUNCTION converge.set_owner(name) IS
    'give the database, and what superusers own in it, to an ordinary role on this node';
REVOKE ALL ON FUNCTION converge.set_owner(name) FROM PUBLIC;
CREATE VIEW converge.group_ids AS
    SELECT m.node_name, COALESCE(f.about ->> 'group_id', '') AS group_id
    FROM converge.stat_get_members() m LEFT JOIN converge.peer_facts f USING (node_name)
    WHERE NOT m.forgotten
        AND m.node_name NOT IN (SELECT r.node_name FROM converge.roster r WHERE r.witness);
COMMENT ON VIEW converge.group_ids IS
    'internal: the converge.group_id that each other member with data has reported';
CREATE OR REPLACE VIEW converge.group_description AS
    WITH relations AS (
        SELECT c.oid, c.relkind, c.relispopulated, c.relowner,
            format('%I.%I', n.nspname, c.relname) AS name
        FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
        WHERE n.nspname !~ '^(pg_|converge$|information_schema$)')
    SELECT (SELECT CASE WHEN witness THEN 'a witness' ELSE state END FROM converge.nodes
            WHERE is_local) AS state,
        pg_get_userbyid(d.datdba) AS owner,
        current_setting('converge.replicate_ddl')::bool AS ddl,
        converge.all_run('0.4.0') AS knows_witnesses,
        (SELECT jsonb_object_agg(name, value) FROM converge.group_settings()) AS settings,
        c.commands,
        md5(c.commands::text || converge.definitions()::text
            || ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.key_index = oid
                ORDER BY 1)::text) COLLATE "default" AS schema_version,
        ARRAY(SELECT name FROM relations JOIN converge.replicated r ON r.relid = oid) AS tables,
        ARRAY(SELECT name FROM relations WHERE relkind = 'm' AND relispopulated) AS views,
        (SELECT COALESCE(jsonb_object_agg(name, converge.sequence_position(oid)), '{}')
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
        converge.properties() AS properties,
        -- that loading the schema takes: one for each relation, and two more for each table
        (SELECT count(*) + 2 * count(*) FILTER (WHERE relkind IN ('r', 'p')) FROM pg_class
            WHERE oid >= 16384 AND relpersistence <> 't'
                AND relnamespace <> 'converge'::regnamespace) AS locks
    FROM pg_database d,
        (SELECT ARRAY(SELECT id FROM converge.ddl_commands
            EXCEPT SELECT id FROM converge.pending_commands ORDER BY id) AS commands) c
    WHERE d.datname = current_database();
ALTER TABLE converge.dumped_schema REPLICA IDENTITY FULL;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.acknowledge(INOUT "table" regclass DEFAULT NULL, up_to int8 DEFAULT NULL,
    OUT kind text, OUT key jsonb, OUT column_name text, OUT lost jsonb, OUT kept jsonb,
    OUT lost_by text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'acknowledge';
COMMENT ON FUNCTION converge.acknowledge(regclass, int8) IS
    'list the losses that check() reports for a table, or for all that you own, and stop reporting '
    'them on this node and its peers';
CREATE VIEW converge.number_losses AS
    SELECT l.* FROM converge.loss_log l
    WHERE CASE WHEN pg_column_size(l.lost) + pg_column_size(l.kept) < 200
        THEN jsonb_typeof(l.lost) = 'number' AND jsonb_typeof(l.kept) = 'number' END;
COMMENT ON VIEW converge.number_losses IS 'internal: the losses in which two numbers have met';
CREATE VIEW converge.raised_numbers AS
    WITH columns AS (
        SELECT l.relid, l.column_name, max(l.strategy) AS strategy,
            bool_or(NOT l.acknowledged) AS is_open
        FROM converge.number_losses l
        GROUP BY l.relid, l.column_name)
    SELECT c.relid, c.column_name, COALESCE(c.strategy, 'max') AS strategy, c.is_open,
        c.strategy IS NOT DISTINCT FROM 'max' AS gives_numbers,
        EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name = a.attname) AS has_strategy
    FROM columns c
        JOIN converge.replicated_names r USING (relid)
        JOIN pg_attribute a ON a.attrelid = c.relid AND a.attname = c.column_name::name
    WHERE c.strategy IS NOT NULL
        OR c.column_name !~ '(^|_)u?id$|Id$'
            AND NOT EXISTS (SELECT FROM pg_constraint k WHERE k.conrelid = c.relid
                AND k.contype IN ('f', 'u', 'x') AND a.attnum = ANY (k.conkey))
            AND ((c.relid, c.column_name) IN (SELECT n.relid, n.name FROM converge.rising_numbers n)
                OR EXISTS (SELECT FROM converge.peer_facts f
                    WHERE f.about -> 'rising' ? (r.name || '.' || quote_ident(c.column_name))));
COMMENT ON VIEW converge.raised_numbers IS 'internal: columns that need "max" or "counter"';
CREATE FUNCTION converge.key_condition(key jsonb) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT string_agg(format('%I = %L', k.key, k.value), ' AND ') FROM jsonb_each_text($1) k
    $$;
COMMENT ON FUNCTION converge.key_condition(jsonb) IS 'internal: a key as the text of a condition';
CREATE VIEW converge.lost_numbers AS
    WITH writes AS (
        SELECT l.*, (CASE WHEN l.was_here THEN l.lost ELSE l.kept END)::numeric AS here,
            (CASE WHEN l.was_here THEN l.kept ELSE l.lost END)::numeric AS there
        FROM converge.number_losses l
        WHERE l.key IS NOT NULL AND NOT l.acknowledged),
    meetings AS (
        SELECT relid, column_name, key, max(GREATEST(here, there)) AS highest,
            CASE WHEN bool_and(was_raised)
                THEN CASE WHEN bool_or(was_here) THEN max(here) ELSE max(there) END
                    - min(LEAST(here, there)) + 1 END AS missing
        FROM writes GROUP BY relid, column_name, key, stamp_here)
    SELECT relid, column_name, converge.key_condition(key) AS condition, max(highest) AS highest,
        sum(missing) AS missing
    FROM meetings GROUP BY relid, column_name, key;
COMMENT ON VIEW converge.lost_numbers IS 'internal: what numbers should be after their conflicts';
CREATE FUNCTION converge.number_commands("table" regclass, column_name text) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'number_commands';
COMMENT ON FUNCTION converge.number_commands(regclass, text) IS
    'internal: the UPDATEs that correct a column after its conflicts, if the caller owns the table';
CREATE VIEW converge.number_sources AS
    SELECT l.relid, l.column_name, l.key, converge.key_condition(l.key) AS condition,
        l.numbered_relid, l.numbered_key, GREATEST(l.lost, l.kept)::numeric AS highest
    FROM converge.number_losses l
        JOIN pg_attribute a ON a.attrelid = l.relid AND a.attname = l.column_name::name
    WHERE l.strategy = 'max' AND l.key IS NOT NULL;
COMMENT ON VIEW converge.number_sources IS 'internal: rows that hold the next number of something';
CREATE VIEW converge.lost_rows AS
    SELECT l.id, l.relid, l.kind, l.key, COALESCE(l.key, l.lost) AS identity, l.texts, l.lost_by,
        l.written_at, l.at, l.acknowledged
    FROM converge.loss_log l WHERE l.texts IS NOT NULL;
COMMENT ON VIEW converge.lost_rows IS 'internal: the losses that converge.restore() can undo';
CREATE VIEW converge.numbering_columns AS
    SELECT l.relid, l.column_name AS name FROM converge.loss_log l WHERE l.numbered_relid <> 0;
COMMENT ON VIEW converge.numbering_columns IS
    'internal: columns whose numbers were seen to go into a unique index of another table';
CREATE VIEW converge.conflicted_columns AS
    SELECT l.relid, l.name, l.conflicts, l.had_arrays, n.strategy, n.gives_numbers,
        CASE WHEN n.is_open THEN converge.number_commands(l.relid, l.name) END AS updates
    FROM (SELECT "table"::oid AS relid, column_name AS name, count(*) AS conflicts,
                bool_or(jsonb_typeof(lost) = 'array') AS had_arrays
            FROM converge.losses WHERE column_name IS NOT NULL GROUP BY 1, 2) l
        LEFT JOIN converge.raised_numbers n ON n.relid = l.relid AND n.column_name = l.name;
COMMENT ON VIEW converge.conflicted_columns IS 'internal: columns in which values were lost';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge.number_tables AS
    SELECT c.relid, c.attnum, c.name, c.quoted, j.relnamespace, j."table", j.replicated, j.is_meant
    FROM converge.judged_columns c JOIN converge.judged_tables j ON j.relid = c.relid
    WHERE c.atttypid::regtype IN ('int4'::regtype, 'int8'::regtype, 'numeric'::regtype)
        AND NOT c.tied
        AND (c.relid, c.name) NOT IN (SELECT n.relid, n.name FROM converge.numbering_columns n)
        AND (c.name ~* ('^(next_?(id|val|value|hi|hi_value|no|nr|num|number|key|seq)'
                    || '|seq(uence)?_(id|count|value|next_hi_value))$')
                AND (SELECT count(*) FROM converge.judged_columns o WHERE o.relid = c.relid) <= 4
            OR (lower(j.relname), lower(c.name)) IN (
                SELECT s.relname, s.column_name FROM converge.seen_changes s
                WHERE s.how = '+' AND s.tail ~ concat('\mreturning\M.*\m', s.column_name, '\M')));
CREATE OR REPLACE VIEW converge.column_writes AS
    WITH updated AS (
        SELECT c.relid, c.attnum, array_agg(DISTINCT s.how) AS how
        FROM converge.judged_columns c
            JOIN (SELECT DISTINCT * FROM converge.seen_changes s) s
                ON s.relname = lower(c.relname) AND s.column_name = lower(c.name)
        -- n = n + 1 for a range of rows renumbers them, and is no counter
        WHERE s.tail IS NULL OR s.tail !~ '\mwhere\M' OR s.tail !~ '[<>]'
            OR EXISTS (SELECT FROM converge.judged_columns k WHERE k.relid = c.relid AND k.in_key
                AND s.tail ~ concat('\m', regexp_replace(lower(k.name), '\W', '.', 'g'),
                    '\M"?\s*='))
        GROUP BY c.relid, c.attnum)
    SELECT c.*, COALESCE(u.how, '{}') AS how, COALESCE(o.conflicts, 0) AS conflicts, o.had_arrays
    FROM converge.judged_columns c
        LEFT JOIN updated u ON u.relid = c.relid AND u.attnum = c.attnum
        LEFT JOIN converge.conflicted_columns o ON o.relid = c.relid AND o.name = c.name
    WHERE (u.how IS NOT NULL OR o.conflicts > 0) AND NOT c.in_key AND NOT c.tied
        AND c.typnamespace::regnamespace::text <> 'converge'
        AND c.relid NOT IN (SELECT n.relid FROM converge.number_tables n)
        AND NOT EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name::text = c.name AND s.strategy <> 'lww');
CREATE OR REPLACE VIEW converge.column_meanings AS
    SELECT c.*, CASE WHEN c.conflicts > 0 THEN 1 ELSE 2 END AS severity,
        NULLIF(c.conflicts, 0) || CASE c.conflicts WHEN 1 THEN ' conflict' ELSE ' conflicts' END
            || ' so far' AS detail,
        CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.bounded AND '-' = ANY (c.how)
                THEN 'bounded'
            WHEN o.gives_numbers THEN 'max'
            WHEN c.typcategory = 'N' AND c.how && '{+,-}' THEN 'counter'
            WHEN c.how && '{greatest}' THEN 'max'
            WHEN c.how && '{least}' THEN 'min'
            WHEN c.typcategory = 'A' AND c.how && '{||,array_append,array_prepend,array_cat}'
                THEN CASE WHEN c.how && '{array_remove}' THEN 'list' ELSE 'union' END
            WHEN c.typname = 'jsonb' AND (c.how && '{||,jsonb_set,jsonb_insert}' OR c.conflicts > 0)
                THEN CASE WHEN c.had_arrays OR c.value_default ~ '^''\[' OR EXISTS (
                        SELECT FROM pg_stats t
                        WHERE t.tablename = c.relname AND t.attname::text = c.name
                            AND format('%I.%I', t.schemaname, t.tablename) = c."table"::text
                            AND t.most_common_vals::text ~ '^\{"?\[')
                    THEN 'list' ELSE 'jsonb_merge' END
            WHEN c.typcategory = 'S' AND c.how && '{||,concat}' THEN 'list'
            WHEN c.conflicts > 0 THEN COALESCE(o.strategy, 'siblings') END AS meaning,
        o.updates
    FROM converge.column_writes c
        LEFT JOIN converge.conflicted_columns o ON o.relid = c.relid AND o.name = c.name;
CREATE FUNCTION converge.restore("table" regclass, key jsonb, changes jsonb DEFAULT '{}')
    RETURNS jsonb
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore';
COMMENT ON FUNCTION converge.restore(regclass, jsonb, jsonb) IS
    'insert a quarantined row, or one that a conflict has lost, with some values changed; returns '
    'its key';
CREATE FUNCTION converge.quarantine_commands("table" regclass) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'quarantine_commands';
COMMENT ON FUNCTION converge.quarantine_commands(regclass) IS
    'internal: calls of unite() and restore() for quarantined rows, if the caller owns the table';
CREATE FUNCTION converge.restore_commands("table" regclass) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore_commands';
COMMENT ON FUNCTION converge.restore_commands(regclass) IS
    'internal: calls of restore() for the losers of two inserts, if the caller owns the table';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge.current_advice AS
    SELECT r.*, concat(r.finding, ': ' || r.detail) AS full_finding,
        COALESCE(r.relid::regclass::text
            || COALESCE(' (' || COALESCE(r.column_name, r.detail) || ')', ''), r.detail) AS place
    FROM (
    SELECT 'unique_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write the same unique value, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            'To prevent this, restrict writes to one node with a converge.only_at() trigger on every '
                || 'node, or use converge.unique_everywhere(), which needs voters and on_delete => '
                || '''delete_wins''. Generated values can come from converge.next_id() instead.' AS hint,
            CASE WHEN i.on_delete = 'delete_wins' AND i.granularity = 'column' AND i.indnkeyatts = 1
                    AND EXISTS (SELECT FROM converge.nodes n WHERE n.voter)
                    AND EXISTS (SELECT FROM pg_attribute a
                            JOIN pg_type t ON t.oid = a.atttypid
                            LEFT JOIN pg_collation o ON o.oid = a.attcollation
                        WHERE a.attrelid = i.indexrelid AND o.collisdeterministic IS NOT FALSE
                            AND t.typname IN ('text', 'varchar', 'int2', 'int4', 'int8', 'uuid', 'date'))
                THEN format('SELECT converge.unique_everywhere(%L);', i.indexrelid::regclass)
                ELSE i.only_at END AS command
        FROM converge.local_constraints i
        WHERE i.indisunique
            AND NOT EXISTS (SELECT FROM converge.judged_columns c
                WHERE c.relid = i.relid AND c.attnum = ANY (i.attnums[0:i.indnkeyatts - 1])
                    AND (c.typname = 'uuid' AND i.indnkeyatts = 1
                        OR c.value_default ~ 'next_id\(|uuid\w*\('
                        OR (c.relid, c.attnum) IN (
                            SELECT s.relid, s.attnum FROM converge.drawn_sequences s)))
            AND NOT (i.is_plain AND i.attnums <@ ARRAY(SELECT unnest(k.conkey) FROM pg_constraint k
                WHERE k.conrelid = i.relid AND k.contype = 'f'))) q
    UNION ALL SELECT 'exclusion_constraint'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, i.relid, i.names AS column_name,
            'two nodes can write rows that exclude each other, and the later row is quarantined' AS finding,
            CASE WHEN i.has_expression THEN i.name END AS detail,
            'To prevent this, restrict writes to one node with a converge.only_at() trigger on every node.'
                AS hint,
            i.only_at AS command
        FROM converge.local_constraints i
        WHERE NOT i.indisunique) q
    UNION ALL SELECT 'foreign_key'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 3 AS severity, j.relid,
            (SELECT string_agg(a.attname, ', ' ORDER BY a.attnum) FROM pg_attribute a
                WHERE a.attrelid = j.relid AND a.attnum = ANY (k.conkey)) AS column_name,
            'another node can delete the parent of a new row' AS finding,
            NULL AS detail,
            'converge.orphans() lists such rows. To prevent them, see "Rows without a parent" in '
                || 'docs/operations.md.' AS hint,
            NULL AS command
        FROM converge.judged_tables j
            JOIN pg_constraint k ON k.conrelid = j.relid AND k.contype = 'f' AND k.conparentid = 0
            LEFT JOIN converge.tables parent ON parent."table" = k.confrelid
        WHERE parent.on_delete IS DISTINCT FROM 'update_wins') q
    UNION ALL SELECT 'queue'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table looks like a job queue, and workers on two nodes can take the same job' AS finding,
            NULL AS detail,
            'Row locks are local to a node. Run the workers only on the node that holds a '
                || 'converge.lease(): see docs/queues.md.' AS hint,
            NULL AS command
        FROM converge.judged_tables j
        WHERE (SELECT bool_or(a.attname
                    ~* '^(lock(ed)?_?(by|at|until|token|id)|(attempted|picked|claimed)_by|reserved_at)$')
                    AND bool_or(a.attname
                        ~* '^((run|scheduled)_at|(max_)?attempts|priority|queue(_name)?|retry_?count)$')
                FROM pg_attribute a WHERE a.attrelid = j.relid)
            OR lower(j.relname) IN (SELECT lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
                FROM converge.seen_code s, regexp_matches(s.code,
                    '\mfrom\s+(?:only\s+)?((?:"[^"]+"|[\w.$])+)[^;]*\mskip\s+locked', 'gi') m)) q
    UNION ALL SELECT 'advisory_locks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'application takes advisory locks, which are local to a node' AS finding,
            NULL AS detail,
            'For a lock across all nodes, use converge.lease(): see docs/queues.md.' AS hint,
            NULL AS command
        WHERE EXISTS (SELECT FROM converge.seen_code s
            WHERE s.code ~* '\mpg_(try_)?advisory_(xact_)?lock\M')) q
    UNION ALL SELECT 'id_from_id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'key has no default, and may come from a table of next ids' AS finding,
            string_agg(DISTINCT n."table"::text, ', ') AS detail,
            'If it does, keep that table local and give each node its own range.' AS hint,
            NULL AS command
        FROM converge.judged_columns c
            JOIN converge.judged_tables j ON j.relid = c.relid
            JOIN pg_index i ON i.indexrelid = j.key AND i.indnkeyatts = 1
            JOIN converge.number_tables n ON n.relnamespace = j.relnamespace AND n.relid <> c.relid
        WHERE c.in_key AND NOT c.tied AND c.value_default IS NULL AND c.typname IN ('int4', 'int8')
            AND (n.replicated OR NOT j.replicated)
            AND (c.relid, c.attnum) NOT IN (SELECT s.relid, s.attnum FROM converge.drawn_sequences s)
        GROUP BY c.relid, c.name) q
    UNION ALL SELECT 'shared_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence generates the same values on every node' AS finding,
            NULL AS detail,
            CASE WHEN EXISTS (SELECT FROM converge.own_numbers)
                THEN 'It is divided among the nodes when the table is replicated.'
                ELSE 'Rows with equal keys are merged. converge.create_group() gives each node an id '
                    || 'share; for nodes that were set up manually, converge.check() prints the command.'
                END AS hint,
            NULL AS command
        FROM converge.judged_columns c
        WHERE (c.relid, c.attnum) IN (
            SELECT s.relid, s.attnum FROM converge.drawn_sequences s WHERE abs(s.increment) = 1)) q
    UNION ALL SELECT 'sequence_in_blocks'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 1 AS severity, c.relid, c.name AS column_name,
            'sequence allocates blocks of ids, and the same ones on every node' AS finding,
            format('%s increments by %s', s.sequence::regclass, s.increment) AS detail,
            'The blocks are divided among the nodes once they have id shares.' AS hint,
            NULL AS command
        FROM converge.judged_columns c
            JOIN converge.drawn_sequences s ON s.relid = c.relid AND s.attnum = c.attnum
        WHERE NOT s.certain AND abs(s.increment) <> 1 AND NOT EXISTS (SELECT FROM converge.own_numbers)) q
    UNION ALL SELECT 'loose_sequence'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, NULL::oid AS relid, NULL AS column_name,
            'sequence that belongs to no column generates the same values on every node' AS finding,
            s.sequence::regclass AS detail,
            'It is divided once the node has an id share, and a table of its schema is replicated.' AS hint,
            NULL AS command
        FROM converge.loose_sequences s JOIN pg_sequence q ON q.seqrelid = s.sequence AND NOT q.seqcycle
        WHERE abs(s.increment) = 1 AND s.schema IN (SELECT j.relnamespace FROM converge.judged_tables j)) q
    UNION ALL SELECT 'rows_replaced'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'rows are deleted and inserted under new ids, so a row that two nodes replace is duplicated'
                AS finding,
            (SELECT format('natural key may be (%s)', i.quoted) FROM converge.judged_indexes i
                WHERE i.relid = j.relid AND NOT i.indisunique AND i.is_plain
                ORDER BY i.indnkeyatts DESC, i.indexrelid LIMIT 1) AS detail,
            'If the rows have a natural key, create a unique index on it on every node.' AS hint,
            NULL AS command
        FROM converge.judged_tables j JOIN pg_stat_all_tables t ON t.relid = j.relid
        WHERE t.n_tup_del > 1 AND t.n_tup_del * 5 >= t.n_tup_ins
            AND j.key IN (SELECT i.indexrelid FROM converge.drawn_sequences s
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
        FROM converge.judged_tables j JOIN pg_constraint k ON k.conrelid = j.relid
        WHERE k.contype = 'p' AND k.condeferrable AND NOT j.replicated) q
    UNION ALL SELECT 'table_refused'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, r.relid, NULL AS column_name,
            'table cannot be replicated' AS finding,
            r.message AS detail,
            translate(concat_ws(' ', NULLIF(r.hint, ''), 'Change the table, or keep it local.'),
                E'\r\n', '  ') AS hint,
            NULL AS command
        FROM converge.refused_tables r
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
        FROM converge.judged_tables j
        WHERE j.key IS NULL
            AND NOT EXISTS (SELECT FROM pg_index i WHERE i.indrelid = j.relid AND i.indisprimary)) q
    UNION ALL SELECT 'inheritance'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, j.relid, NULL AS column_name,
            'table has inheritance children, which are not replicated with it' AS finding,
            string_agg(i.inhrelid::regclass::text, ', ' ORDER BY i.inhrelid::regclass::text) AS detail,
            'Replicate each child too, or queries on the parent return different rows on each node.'
                AS hint,
            NULL AS command
        FROM converge.judged_tables j JOIN pg_inherits i ON i.inhparent = j.relid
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
            AND NOT EXISTS (SELECT FROM converge.judged_columns c WHERE c.base_type = 'oid'::regtype)) q
    UNION ALL SELECT 'statements_unknown'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, NULL::oid AS relid, NULL AS column_name,
            'statements of the application are unknown, so counters and lists may have been missed'
                AS finding,
            NULL AS detail,
            'Install the extension pg_stat_statements, and run this again after a day.' AS hint,
            NULL AS command
        WHERE NOT EXISTS (SELECT FROM converge.seen_statements)) q
    UNION ALL SELECT 'needs_strategy'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name, s.finding, c.detail,
            concat(CASE WHEN c.meaning = 'counter' AND '=' = ANY (c.how)
                    THEN 'It is also assigned directly; proceed only if no two nodes do that at once. ' END,
                format('Give it the strategy "%s" with converge.set_strategy()', c.meaning),
                CASE WHEN NOT c.replicated THEN ', once the table is replicated' END,
                '. See docs/strategies.md.') AS hint,
            CASE WHEN c.replicated AND (NOT c.is_grouped OR c.meaning = 'siblings')
                    AND (c.meaning <> 'counter'
                        OR c.base_type = ANY ('{int2,int4,int8,numeric,float8}'::regtype[]))
                THEN concat_ws(' ', c.updates,
                    format('SELECT converge.set_strategy(%L, %L, %L);', c."table", c.name, c.meaning))
                END AS command
        FROM converge.column_meanings c JOIN (VALUES
            ('counter', 'column is a counter, and one of two concurrent changes is lost'),
            ('max', 'column is a maximum, and a larger value is lost to a later write'),
            ('min', 'column is a minimum, and a smaller value is lost to a later write'),
            ('union', 'array is appended to, and one of two concurrent additions is lost'),
            ('jsonb_merge', 'document is changed in parts, and one of two concurrent changes is lost'),
            ('siblings', 'column was written by two nodes at once, and the earlier value is lost')
            ) s (meaning, finding) ON s.meaning = c.meaning) q
    UNION ALL SELECT 'bounded_counter'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is counted down to a limit, and two nodes can both take the last unit' AS finding,
            c.detail,
            'Change its type to converge.bcounter on every node: see docs/types.md.' AS hint,
            CASE WHEN NOT c.has_dependents AND current_setting('converge.node_name', true) <> '' THEN
                format('ALTER TABLE %s %sALTER COLUMN %3$s TYPE converge.bcounter '
                        || 'USING %3$s::converge.bcounter;', c."table",
                    CASE WHEN c.value_default IS NOT NULL
                        THEN format('ALTER COLUMN %s DROP DEFAULT, ', c.quoted) END, c.quoted)
                END AS command
        FROM converge.column_meanings c
        WHERE c.meaning = 'bounded') q
    UNION ALL SELECT 'list_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT c.severity, c.relid, c.name AS column_name,
            'column is a list, and one of two concurrent changes is lost' AS finding,
            c.detail,
            'Store the elements in a separate table, with one row for each.' AS hint,
            NULL AS command
        FROM converge.column_meanings c
        WHERE c.meaning = 'list') q
    UNION ALL SELECT 'statement_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'statement-level trigger never fires for replicated changes' AS finding,
            t.name AS detail,
            'If it must, make it a row-level trigger.' AS hint,
            NULL AS command
        FROM converge.judged_triggers t
        WHERE t.is_replica AND NOT t.is_for_rows) q
    UNION ALL SELECT 'writing_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger fires for replicated changes and writes to a replicated table, which stops replication'
                AS finding,
            t.name AS detail,
            'Let it fire for local changes only, on every node. What it writes is replicated.' AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I;', t."table", t.name) AS command
        FROM converge.judged_triggers t
        WHERE t.is_replica AND t.is_for_rows AND EXISTS (
            SELECT FROM regexp_matches(t.code, '\m(?:insert\s+into|update|delete\s+from|merge\s+into)\s+'
                    || '(?:only\s+)?((?:"[^"]+"|[\w.$])+)', 'gi') m
                JOIN converge.judged_tables target
                    ON lower(target.relname) = lower(btrim(substring(m[1], '("[^"]+"|[\w$]+)$'), '"'))
            WHERE target.is_meant)) q
    UNION ALL SELECT 'notifying_trigger'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 2 AS severity, t.relid, NULL AS column_name,
            'trigger notifies only the listeners of the node that is written to' AS finding,
            t.name AS detail,
            'Let it fire for replicated changes too, on every node.' AS hint,
            format('ALTER TABLE %s ENABLE ALWAYS TRIGGER %I;', t."table", t.name) AS command
        FROM converge.judged_triggers t
        WHERE t.is_local AND t.is_for_rows AND t.code ~* '\mpg_notify\M|\mnotify\s'
            AND t.code !~* '\m(insert\s+into|update|delete\s+from|merge\s+into|execute)\s') q
    UNION ALL SELECT 'id_table'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, n.relid, n.name AS column_name,
            'column holds the next id, so two nodes generate the same ids and their rows are merged'
                AS finding,
            NULL AS detail,
            'Keep the table local on every node, and give each node its own range: add 100000000 to the '
                || 'value on the second node, 200000000 on the third, and so on.' AS hint,
            CASE WHEN n.replicated THEN format('SELECT converge.unreplicate(%L);', n."table") END AS command
        FROM converge.number_tables n
        WHERE n.is_meant) q
    UNION ALL SELECT 'id_from_local_state'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'value is computed from max() or a transaction id, so two nodes generate the same one'
                AS finding,
            NULL AS detail,
            'Take the value from a sequence instead, on every node and in the application.' AS hint,
            CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.attnotnull AND c.attidentity = '' THEN
                format('ALTER TABLE %1$s ALTER %2$I DROP DEFAULT, '
                        || 'ALTER %2$I ADD GENERATED BY DEFAULT AS IDENTITY; '
                        || 'SELECT setval(pg_get_serial_sequence(%1$L, %2$L), greatest(max(%2$I), 1)) '
                        || 'FROM %1$s;', c."table", c.name) END AS command
        FROM converge.judged_columns c
        WHERE EXISTS (SELECT FROM converge.value_code v
                WHERE v.relid = c.relid AND v.attnum = c.attnum
                    AND v.code ~* '\m(txid_current|pg_current_xact_id)\M')
            OR (lower(c.relname), lower(c.name)) IN (
                SELECT lower(btrim(substring(m[2], '("[^"]+"|[\w$]+)$'), '"')), lower(m[1])
                FROM converge.seen_code s, regexp_matches(s.code,
                    '\mmax\s*\(\s*(?:[\w"]+\.)*"?(\w+)"?\s*\)[\s,)$\w]*\+\s*[$\w]+\s*\)?\s*'
                        || '(?:as\s+\w+\s*|into\s+[\w."]+\s*)?from\s+((?:"[^"]+"|[\w.$])+)', 'gi') m)) q
    UNION ALL SELECT 'large_object_column'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 0 AS severity, c.relid, c.name AS column_name,
            'column refers to large objects, which are not replicated' AS finding,
            NULL AS detail,
            'Convert it to bytea on every node, while the table is not replicated.' AS hint,
            CASE WHEN NOT c.has_dependents AND c.value_default IS NULL THEN concat(
                (SELECT string_agg(format('DROP TRIGGER %I ON %s; ', g.tgname, c."table"), '')
                    FROM pg_trigger g JOIN pg_proc p ON p.oid = g.tgfoid
                    WHERE g.tgrelid = c.relid AND p.proname = 'lo_manage'
                        AND encode(g.tgargs, 'escape') = c.name || '\000'),
                format('ALTER TABLE %s ALTER %2$s TYPE bytea USING lo_get(%2$s);', c."table", c.quoted))
                END AS command
        FROM converge.judged_columns c
        WHERE c.base_type = 'oid'::regtype OR c.typname = 'lo') q
    ) r;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge.help AS
    WITH topics AS (
        SELECT 1 AS number, 'look' AS topic,
            '{check,report,diagnostics,nodes,stat_peers,stuck_entries,stat_convergence,'
            'stat_conflicts,stat_node,stat_traffic,stat_join,stat_resync,hints,tables,node_info,'
            'sync_verdict,sync_status,ready,wait_for_sync,staleness_probability,'
            'estimate_convergence,stat_reset,all_run}'::text[] AS names
        UNION ALL SELECT 2, 'set up',
            '{create_group,join_group,advise,obstacles,replicate,replicate_schema,unreplicate,'
            'make_local,set_table_options,'
            'move_state,join,grant_peer,revoke_peer,own_sequences,next_id,uuid7}'
        UNION ALL SELECT 3, 'nodes',
            '{leave_group,add_peer,remove_peer,peer_pause,peer_resume,forget_peer,resync}'
        UNION ALL SELECT 4, 'conflicts',
            '{set_strategy,strategies,reset,siblings,resolve,explain_conflict,check_merge,'
            'conflicts,losses,acknowledge}'
        UNION ALL SELECT 5, 'quarantine',
            '{quarantined_rows,restore,discard,discard_after,unite,unite_always,quarantine_stuck,'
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
        UNION ALL SELECT 10, 'feeds', '{publish,capture_subscriptions}'
        UNION ALL SELECT 11, 'rows', '{writer,changed_at,clock,describe,birth}'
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
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge.local_tables AS
    WITH candidates AS MATERIALIZED (
        SELECT j.relid, j.relnamespace, format('%s.%I', j.relnamespace::regnamespace, j.relname)
            AS name
        FROM converge.judged_tables j
        WHERE NOT j.replicated
            AND NOT EXISTS (SELECT FROM converge.replicated_schemas s, unnest(s.exclude) x
                WHERE s.schema = j.relnamespace AND j.relname::text IN (x, lower(x)))
            AND EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten)
            AND EXISTS (SELECT FROM converge.nodes n
                WHERE n.is_local AND n.state = 'active' AND NOT n.witness))
    SELECT c.*, NOT EXISTS (SELECT FROM converge.obstacles(ARRAY[c.relid::regclass]) o
        WHERE o.refused) AS can_be_replicated,
        EXISTS (SELECT FROM converge.common_objects o
            WHERE o.classid = 'pg_class'::regclass AND o.objid = c.relid) AS is_common,
        c.name IN (SELECT converge.tables_filled_twice()) AS is_filled_twice
    FROM candidates c
    WHERE converge.is_application_table(c.relid);
CREATE OR REPLACE VIEW converge.current_findings AS
    SELECT f.code, f.level, f.subject, f.finding,
        concat_ws(' -- ', f.command, translate(f.hint, E'\r\n', '  ')) AS what_to_do, f.command
    FROM (
    SELECT 'ddl_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'command' AS subject,
            format('could not run replicated command "%s": %s',
                left(regexp_replace(c.command, '\s+', ' ', 'g'), 100), r.error) AS finding,
            'Correct the problem first. If you make the change manually instead, dismiss this with '
                || format('DELETE FROM converge.command_results WHERE id = %L;', r.id) AS hint,
            format('SELECT converge.run_ddl(%L);', r.id) AS command
        FROM converge.command_results r JOIN converge.commands c ON c.id = r.id
        WHERE r.error NOT LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'migration_conflict'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'command' AS subject,
            e.error AS finding,
            'Run this on each node that reports the conflict. A DROP then wins, and otherwise the later '
                || 'command; values that are dropped are kept in converge.conflicts.' AS hint,
            format('SELECT converge.settle_migration(%L);', split_part(e.error, '"', 2)) AS command
        FROM (SELECT error FROM converge.command_results
            UNION SELECT error FROM converge.stuck_entries
            UNION SELECT last_error FROM converge.stat_resync WHERE ended_at IS NULL) e
        WHERE e.error LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'ddl_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN p.error IS NULL THEN 'ok' ELSE 'warn' END AS level,
            'command' AS subject,
            format('replicated command "%s" has not finished yet%s',
                left(regexp_replace(c.command, '\s+', ' ', 'g'), 100), ': ' || p.error) AS finding,
            'It runs in the background, and waits for older transactions; see pg_stat_activity. '
                || 'Later commands about its table wait for it.' AS hint,
            NULL AS command
        FROM converge.pending_commands p JOIN converge.commands c ON c.id = p.id) q
    UNION ALL SELECT 'migration_rows_twice'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('node "%s" has run the same migration, and its rows may double those of this node%s',
                split_part(l.origin, '~', 1),
                CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
                    THEN ': ' || converge.some_of(array_agg(coalesce(l.key, l.remote_row)::text)) END)
                AS finding,
            'See converge.conflicts (conflict_type "inserted_twice"). Delete the surplus rows on one node, '
                || format('then dismiss this with DELETE FROM converge.conflict_log WHERE relid = %s '
                    || 'AND conflict_type = %L;', l.relid, 'inserted_twice') AS hint,
            NULL AS command
        FROM converge.conflict_log l JOIN pg_class c ON c.oid = l.relid
        WHERE l.conflict_type = 'inserted_twice'
        GROUP BY l.relid, l.origin) q
    UNION ALL SELECT 'database_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN d.kind IN ('comment', 'connection limit') OR d.name IN (SELECT s.name
                    FROM pg_settings s WHERE s.category ~ '^(Resource|Query Tuning|Reporting|Statistics)')
                THEN 'ok' ELSE 'warn' END AS level,
            d.subject,
            format('%s is %s on this node, but %s on %s %s', d.subject,
                COALESCE('"' || d.here || '"', 'the default'),
                COALESCE('"' || d.there || '"', 'the default'),
                CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
                converge.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name))) AS finding,
            CASE WHEN d.kind = 'locale' THEN 'Text can be sorted and converted differently. '
                    || 'Replace one node with a database that has the locale of the others.'
                WHEN d.there IS NULL THEN 'Call converge.check() on the peer, or undo it on this node.'
                WHEN d.missing_role IS NOT NULL
                    THEN format('Create role %I, and run %s', d.missing_role, d.command)
                WHEN d.is_secret THEN format('With the value that the peer has, run %s', d.command)
                ELSE 'This adopts the value of the peer.' END AS hint,
            CASE WHEN d.missing_role IS NULL AND NOT d.is_secret THEN d.command END AS command
        FROM converge.current_facts f, converge.property_differences(f.about -> 'properties') d
        WHERE d.is_compared
        GROUP BY d.kind, d.name, d.subject, d.here, d.there, d.command, d.is_secret, d.missing_role) q
    UNION ALL SELECT 'extension_rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN d.is_secret THEN 'ok' ELSE 'warn' END AS level,
            format('table %s', d.name) AS subject,
            format('rows of an extension differ on peer "%s": it has %s, and this node has %s',
                d.node_name, d.there, d.here) AS finding,
            'They are not replicated. Make the same change on every node.' AS hint,
            NULL AS command
        FROM converge.undumped_differences() d
        WHERE d.kind = 'table') q
    UNION ALL SELECT 'user_mapping_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('user mapping %s', d.name) AS subject,
            format('user mapping %s on this node, but %s on peer "%s"',
                COALESCE('has the options (' || d.here || ')', 'does not exist'),
                COALESCE('has the options (' || d.there || ')', 'does not exist'), d.node_name) AS finding,
            'Options may be secret, and are not copied. Add what is missing with CREATE or ALTER USER '
                || 'MAPPING.' AS hint,
            NULL AS command
        FROM converge.undumped_differences() d
        WHERE d.kind = 'user mapping') q
    UNION ALL SELECT 'function_not_in_path'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT DISTINCT 'warn' AS level,
            format('table %s', u.relid::regclass) AS subject,
            format('function %s calls %I(), which is not in the search path of replicated changes',
                f.oid::regprocedure, called.proname) AS finding,
            'Or schema-qualify the call, which is safer if other roles can create objects there.' AS hint,
            format('ALTER FUNCTION %s SET search_path = %s, pg_temp;',
                (pg_identify_object(f.tableoid, f.oid, 0)).identity,
                called.pronamespace::regnamespace) AS command
        FROM (SELECT tableoid, oid, conrelid FROM pg_constraint WHERE contype = 'c'
                UNION ALL SELECT 'pg_class'::regclass, indexrelid, indrelid FROM pg_index
                UNION ALL SELECT tableoid, oid, tgrelid FROM pg_trigger WHERE tgenabled IN ('A', 'R')
                UNION ALL SELECT d.tableoid, d.oid, adrelid FROM pg_attrdef d
                    JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) AND attgenerated <> '')
                u (classid, objid, relid)
            JOIN converge.replicated r USING (relid)
            JOIN pg_depend d USING (classid, objid)
            JOIN pg_proc f ON d.refclassid = 'pg_proc'::regclass AND f.oid = d.refobjid
            CROSS JOIN regexp_matches(f.prosrc,
                '(?<![.\w"])(?:(\w+)|"([^"]+)")\s*\(', 'g') m
            JOIN pg_proc called ON called.proname = COALESCE(lower(m[1]), m[2])::name
        WHERE NOT EXISTS (SELECT FROM unnest(f.proconfig) s WHERE starts_with(s, 'search_path='))
            AND NOT EXISTS (SELECT FROM pg_proc p WHERE p.proname = called.proname
                AND strpos(', ' || converge.owner_search_path(u.relid),
                    format(', %s, ', p.pronamespace::regnamespace)) > 0)
            AND called.pronamespace <> 'converge'::regnamespace) q
    UNION ALL SELECT 'ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'sequences' AS subject,
            format('other nodes can generate the same ids for %s',
                converge.some_of(array_agg(DISTINCT c.name))) AS finding,
            'Give each node its own id share with converge.own_sequences().' AS hint,
            (SELECT f.command FROM converge.free_id_share f) AS command
        FROM converge.sequence_columns c
        WHERE c.is_undivided
        HAVING count(*) > 0) q
    UNION ALL SELECT 'peer_ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', o.node_name) AS subject,
            'peer has no id share, so its sequences can overlap with those of this node' AS finding,
            format('Run converge.check() on node "%s" for the command.', o.node_name) AS hint,
            NULL AS command
        FROM converge.id_shares o, converge.own_numbers s JOIN converge.node n USING (node_name)
        WHERE NOT o.is_local AND o.number IS NULL AND EXISTS (SELECT FROM converge.sequence_columns)) q
    UNION ALL SELECT 'id_shares_overlap'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', o.node_name) AS subject,
            format('sequences overlap with those of the peer: it has id share %s of %s, '
                || 'and this node has %s of %s', o.number, o.total, s.number, s.total) AS finding,
            CASE WHEN s.is_valid THEN format('Run converge.check() on node "%s" for the command.',
                    o.node_name)
                ELSE 'Give each node its own id share with converge.own_sequences().' END AS hint,
            (SELECT f.command FROM converge.free_id_share f) AS command
        FROM converge.id_shares s JOIN converge.id_shares o ON o.number = s.number OR o.total <> s.total
        WHERE s.is_local AND NOT o.is_local) q
    UNION ALL SELECT 'ids_collided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('%s because sequences of two nodes generated the same id',
                converge.counted(count(DISTINCT l.key), 'row was overwritten', 'rows were overwritten'))
                AS finding,
            'Give each node its own id share. Then bring back the lost rows with converge.restore(); see '
                || 'converge.losses.' AS hint,
            (SELECT f.command FROM converge.free_id_share f) AS command
        FROM converge.conflict_log l
        WHERE l.conflict_type = 'insert_exists' AND l.local_row IS DISTINCT FROM l.remote_row
            AND l.relid IN (SELECT c.relid FROM converge.sequence_columns c
                WHERE c.in_key AND (c.is_undivided OR (SELECT count(s.number) > 0
                    AND NOT bool_and(s.is_valid) FROM converge.id_shares s)))
        GROUP BY l.relid) q
    UNION ALL SELECT 'ids_reused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('%s because a restored, promoted or replaced node generated the same id again%s',
                converge.counted(count(DISTINCT l.key), 'row was overwritten', 'rows were overwritten'),
                CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
                    THEN ': ' || converge.some_of(array_agg(DISTINCT l.key::text)) END) AS finding,
            'Bring back the lost rows with converge.restore(); see converge.losses. Raise '
                || 'converge.id_margin.' AS hint,
            NULL AS command
        FROM converge.conflict_log l
        WHERE l.conflict_type = 'insert_exists'
            AND l.relid IN (SELECT c.relid FROM converge.sequence_columns c WHERE c.in_key)
            AND NOT EXISTS (SELECT FROM converge.lost_rows r
                WHERE r.relid = l.relid AND r.key = l.key AND r.acknowledged)
            AND EXISTS (SELECT FROM jsonb_object_keys(converge.vclock_to_jsonb(l.local_clock)) here,
                    jsonb_object_keys(converge.vclock_to_jsonb(l.remote_clock)) there
                WHERE here <> there AND (split_part(here, '~', 1) = split_part(there, '~', 1)
                    OR EXISTS (SELECT FROM converge.sequence_marks a JOIN converge.sequence_marks b
                            ON b.sequence = a.sequence AND b.share = a.share
                        WHERE a.replica_id = here AND b.replica_id = there AND a.kind = 'joined')
                    OR EXISTS (SELECT FROM converge.sequence_marks m, jsonb_each(l.key) k
                        WHERE m.replica_id IN (here, there) AND m.replica_id ~ '~' AND m.kind = 'drawn'
                            AND k.value BETWEEN SYMMETRIC to_jsonb(m.first) AND to_jsonb(m.last
                                + sign(m.last::numeric) * current_setting('converge.id_margin')::int4))))
        GROUP BY l.relid) q
    UNION ALL SELECT 'sequence_values_reused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('sequence %s', s.oid::regclass) AS subject,
            format('%s and %s generated the same values%s', a.replica_id, b.replica_id,
                CASE WHEN has_table_privilege(s.oid, 'SELECT')
                    THEN format(', from about %s to %s', min(o.low), max(o.high)) END) AS finding,
            'Look for duplicates in the rows that have these values, and raise converge.id_margin. '
                || 'This finding ends after a week.' AS hint,
            NULL AS command
        FROM converge.sequence_marks a
            JOIN converge.sequence_marks b ON b.sequence = a.sequence AND b.share = a.share
                AND b.kind = a.kind AND b.replica_id > a.replica_id
            CROSS JOIN LATERAL (SELECT GREATEST(LEAST(a.first, a.last), LEAST(b.first, b.last)) AS low,
                LEAST(GREATEST(a.first, a.last), GREATEST(b.first, b.last)) AS high) o
            JOIN (pg_class s JOIN pg_namespace n ON n.oid = s.relnamespace) ON s.relkind = 'S'
                AND a.sequence = format('"%s"."%s"', replace(n.nspname, '"', '""'),
                    replace(s.relname, '"', '""'))
        WHERE a.kind = 'drawn' AND o.low <= o.high
            AND LEAST(a.stamp, b.stamp)
                > 1e6 * extract(epoch FROM now() - interval '7 days' - timestamptz '2000-01-01 00:00+00')
            AND (SELECT count(*) FROM converge.stat_get_nodes() m WHERE m.node_name
                IN (split_part(a.replica_id, '~', 1), split_part(b.replica_id, '~', 1))) < 2
        GROUP BY s.oid, a.replica_id, b.replica_id) q
    UNION ALL SELECT 'sequence_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('sequence %s', b.sequence::regclass) AS subject,
            format('ids can overlap with those of peer "%s", where the %s', f.node_name,
                CASE WHEN t.value -> 0 = b.blocks -> 0 THEN 'start differs'
                    ELSE format('increment is %s', t.value -> 0) END) AS finding,
            'Run the same ALTER SEQUENCE on every node.' AS hint,
            NULL AS command
        FROM converge.current_facts f
            CROSS JOIN jsonb_each(f.about -> 'blocks') t
            JOIN converge.sequence_blocks b ON b.name = t.key AND b.blocks <> t.value) q
    UNION ALL SELECT 'ids_running_out'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN s.percent >= 95 THEN 'fail' ELSE 'warn' END AS level,
            format('sequence %s', s.sequence) AS subject,
            format('%s%% of its ids are used', s.percent) AS finding,
            'Widen it and its columns, which rewrites their tables. Without replicated DDL, do so on '
                || 'every node.' AS hint,
            s.command
        FROM converge.scarce_sequences() s) q
    UNION ALL SELECT 'key_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', t."table") AS subject,
            'table has a primary key, but is still replicated without a key' AS finding,
            'Run this on one node, when all nodes have the primary key and are in sync.' AS hint,
            format('SELECT converge.change_key(%L);', converge.qualified(t."table")) AS command
        FROM converge.tables t
        WHERE t.keyless AND EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = t."table" AND i.indisprimary AND i.indimmediate AND i.indisvalid
                AND NOT i.indisexclusion)) q
    UNION ALL SELECT 'key_changing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE n.state WHEN 'unreachable' THEN 'fail' ELSE 'warn' END AS level,
            format('table %s', h.relid::regclass) AS subject,
            format('table rejects writes while node "%s" is changing its key', n.node_name) AS finding,
            CASE n.state WHEN 'unreachable'
                THEN 'Start that node, or call converge.forget_peer() if it is permanently lost.'
                ELSE 'Wait for the migration on that node, or cancel it.' END AS hint,
            NULL AS command
        FROM (SELECT DISTINCT k.relid FROM converge.key_holds k WHERE k.relid <> 0) h
            JOIN converge.nodes n ON n.node_name = converge.key_holder(h.relid)) q
    UNION ALL SELECT 'key_change_missed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %I.%I', n.facts ->> 'schema', n.facts ->> 'table') AS subject,
            'the other nodes changed the key before the table was replicated on this node' AS finding,
            'Run the same migration on this node.' AS hint,
            NULL AS command
        FROM converge.command_results r JOIN converge.notes n ON n.id = r.id
        WHERE r.error IS NOT NULL AND n.kind = 'key_change') q
    UNION ALL SELECT 'log_nearly_full'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'change log' AS subject,
            format('change log uses %s of %s; above that, changes are removed before all nodes have them',
                pg_size_pretty(n.log_bytes), current_setting('converge.max_log_size')) AS finding,
            COALESCE(
                (SELECT format('Node "%s" lags most. Reconnect it, remove it with converge.forget_peer() '
                        || 'if it is permanently gone, or increase converge.max_log_size.', h.node_name)
                    FROM converge.hints h WHERE NOT h.forgotten ORDER BY h.kept_entries DESC LIMIT 1),
                'Increase converge.max_log_size.') AS hint,
            NULL AS command
        FROM converge.stat_node n
        WHERE n.log_bytes > 0.8 * pg_size_bytes(current_setting('converge.max_log_size'))) q
    UNION ALL SELECT 'log_expires'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', h.node_name) AS subject,
            format('changes retained for the node can be removed after %s',
                date_trunc('second', h.expires_at)) AS finding,
            'Reconnect it before then, remove it with converge.forget_peer() if it is permanently gone, '
                || 'or increase converge.max_hint_age.' AS hint,
            NULL AS command
        FROM converge.hints h
        WHERE NOT h.available AND h.kept_entries > 0
            AND h.expires_at < now() + current_setting('converge.max_hint_age', true)::interval / 2) q
    UNION ALL SELECT 'replica_ids_low'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'replica ids' AS subject,
            format('%s of 1024 replica ids are in use', count(*)) AS finding,
            'See "Replica ids" in docs/operations.md.' AS hint,
            NULL AS command
        FROM converge.origins
        HAVING count(*) > 768) q
    UNION ALL SELECT 'link_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            concat('could not receive changes', ': ' || p.last_error) AS finding,
            'Correct the problem; the connection is retried automatically. '
                || 'See docs/troubleshooting.md.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'failed') q
    UNION ALL SELECT 'apply_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            format('could not apply all changes: %s', p.last_error) AS finding,
            'Correct the problem; apply is retried automatically. '
                || 'See also blocked_by in converge.stat_peers.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'streaming' AND p.last_error IS NOT NULL) q
    UNION ALL SELECT 'link_paused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'replication from this peer is paused' AS finding,
            NULL AS hint,
            format('SELECT converge.peer_resume(%L);', p.name) AS command
        FROM converge.stat_peers p
        WHERE p.state = 'paused' AND current_setting('converge.exchange', true) = 'on') q
    UNION ALL SELECT 'link_one_way'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', f.node_name) AS subject,
            'peer does not connect to this node, and receives its changes only through other nodes'
                AS finding,
            format('On node "%s", call converge.add_peer() for "%s".', f.node_name, n.node_name) AS hint,
            NULL AS command
        FROM converge.current_facts f, converge.node n
        WHERE NOT (f.about -> 'peers') ? n.node_name) q
    UNION ALL SELECT 'clock_skew'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN abs(p.clock_ahead) * 1000 > s.setting::float8 THEN 'fail' ELSE 'warn' END AS level,
            format('peer %s', p.name) AS subject,
            format('clock is %s s %s the local clock', round(abs(p.clock_ahead)::numeric, 1),
                CASE WHEN p.clock_ahead > 0 THEN 'ahead of' ELSE 'behind' END) AS finding,
            'Run NTP on both servers. '
                || 'Beyond converge.max_clock_skew, changes from the node that is ahead are delayed.'
                    AS hint,
            NULL AS command
        FROM converge.stat_peers p, pg_settings s
        WHERE s.name = 'converge.max_clock_skew' AND abs(p.clock_ahead) > 1) q
    UNION ALL SELECT 'entry_stuck'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('entry %s of %s', s.seq, s.origin) AS subject,
            concat_ws(': ', format('could not apply transaction from peer "%s"', s.peer),
                NULLIF(concat_ws(' ', s.operation, s."table", s.key), ''), s.error) AS finding,
            concat(CASE WHEN s.command IS NOT NULL THEN 'Use this command only as a last resort. ' END,
                'Correct the problem (see converge.stuck_entries); apply is retried automatically.')
                    AS hint,
            s.command || ';' AS command
        FROM converge.stuck_entries s
        WHERE (s.sqlstate <> '40P01' OR s.attempts > 1)
            AND s.error NOT LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'resync_running'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', r.peer) AS subject,
            format('resync is %s rows: %s of %s received, %s merged',
                r.state, r.rows_received, r.rows_total, r.rows_merged) AS finding,
            'Wait for it to finish; see converge.stat_resync.' AS hint,
            NULL AS command
        FROM converge.stat_resync r
        WHERE r.active) q
    UNION ALL SELECT 'resync_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', r.peer) AS subject,
            format('could not continue resync: %s', r.last_error) AS finding,
            'Correct the problem; the resync is then retried. See also converge.stuck_entries.' AS hint,
            NULL AS command
        FROM converge.stat_resync r
        WHERE r.ended_at IS NULL AND NOT r.active AND r.last_error IS NOT NULL) q
    UNION ALL SELECT 'data_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', COALESCE(string_agg(l.dropped, ', '), l.relid::regclass::text)) AS subject,
            format('conflicts have probably lost data: %s', string_agg(concat(
                    converge.counted(l.rows, 'row', 'rows'), ' ', COALESCE(k.text, l.kind),
                    ' (' || converge.some_of(l.columns) || ')'), ', ' ORDER BY l.kind)) AS finding,
            CASE WHEN max(r.commands) IS NOT NULL THEN 'This brings back the replaced rows under free '
                    || 'keys. See converge.losses.'
                ELSE 'This lists the losses, and ends the warning. They stay in converge.losses, and '
                    || 'converge.restore() brings back a lost row.' END AS hint,
            COALESCE(max(r.commands), format('SELECT * FROM converge.acknowledge(%L, %s);',
                converge.qualified(l.relid), max(l.last))) AS command
        FROM (SELECT relid, kind, max(id) AS last, count(DISTINCT COALESCE(key, kept, lost)) AS rows,
                    array_agg(DISTINCT quote_ident(column_name)) FILTER (WHERE column_name IS NOT NULL)
                        AS columns, string_agg(DISTINCT dropped_table, ', ') AS dropped
                FROM converge.loss_log WHERE NOT acknowledged GROUP BY relid, kind) l
            LEFT JOIN (VALUES ('overwritten', 'with an overwritten value'),
                ('miscounted', 'with two changes that count as one'),
                ('number_reused', 'from which two nodes drew the same number'),
                ('replaced', 'replaced by another insert of the same key'),
                ('deleted', 'deleted while being written'),
                ('revived', 'brought back after a delete'),
                ('doubled', 'deleted on two nodes and inserted again, perhaps twice'),
                ('united', 'removed by converge.unite()'),
                ('column_dropped', 'with a value for a dropped column'),
                ('table_dropped', 'written while the table was dropped')) k (kind, text) USING (kind),
            converge.restore_commands(CASE l.kind WHEN 'replaced' THEN l.relid END) AS r (commands)
        WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY l.relid) q
    UNION ALL SELECT 'number_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', n.relid::regclass) AS subject,
            format(CASE n.strategy WHEN 'max' THEN 'column %I was raised on two nodes, and %s'
                    ELSE 'column %I was changed on two nodes, and one change is not counted' END,
                n.column_name, CASE WHEN u.commands IS NULL THEN 'can go back' ELSE 'has gone back' END)
                AS finding,
            CASE WHEN n.gives_numbers THEN 'Otherwise it gives out numbers that are already in use.'
                WHEN n.strategy = 'max' THEN 'If the changes should add up, choose "counter" instead.'
                WHEN u.commands IS NULL THEN 'Correct its values first; see converge.losses.'
                ELSE 'This assumes that both nodes added to it. Recount instead if you can.' END AS hint,
            NULLIF(concat_ws(' ', u.commands, CASE WHEN NOT n.has_strategy AND NOT c.is_grouped THEN
                format('SELECT converge.set_strategy(%L, %L, %L);', converge.qualified(n.relid),
                    n.column_name, n.strategy) END), '') AS command
        FROM converge.raised_numbers n
            JOIN converge.judged_columns c ON c.relid = n.relid AND c.name = n.column_name,
            converge.number_commands(n.relid, n.column_name) AS u (commands)
        WHERE n.is_open AND (NOT n.has_strategy OR u.commands IS NOT NULL)) q
    UNION ALL SELECT 'join_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', n.node_name) AS subject,
            'node has not finished joining, and rejects writes' AS finding,
            'See converge.stat_join. If converge.join_group() has failed or was canceled, call it again.'
                AS hint,
            NULL AS command
        FROM converge.nodes n
        WHERE n.is_local AND n.state = 'joining') q
    UNION ALL SELECT 'node_left'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', n.node_name) AS subject,
            'node has left its group, and rejects writes' AS finding,
            'To rejoin, use a new database and a new name.' AS hint,
            NULL AS command
        FROM converge.nodes n
        WHERE n.is_local AND n.state = 'left') q
    UNION ALL SELECT 'peer_removed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'peer is no longer a member of the group, but is still in converge.peers' AS finding,
            NULL AS hint,
            format('SELECT converge.remove_peer(%L);', p.name) AS command
        FROM converge.stat_get_peers() p JOIN converge.stat_get_members() m ON m.node_name = p.name
        WHERE m.forgotten) q
    UNION ALL SELECT 'node_duplicated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', d.node_name) AS subject,
            concat('two servers are running under this node name',
                ', and the one at ' || d.client_host || ' is refused') AS finding,
            'Stop the copy, or set converge.exchange to off there. After a failover, stop the old primary.'
                AS hint,
            NULL AS command
        FROM converge.duplicate_nodes() d) q
    UNION ALL SELECT 'rows_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', q.relid::regclass) AS subject,
            converge.counted(q.rows, 'row is quarantined', 'rows are quarantined') AS finding,
            CASE WHEN u.commands IS NOT NULL THEN 'This unites rows that look like one thing, and brings '
                    || 'back others with a free value. See converge.quarantined_rows. Afterwards, restart '
                    || 'applications that keep such rows in memory.'
                ELSE 'See converge.quarantined_rows. A row returns as soon as it violates no constraint. '
                    || 'converge.restore() brings it back with other values, converge.unite() merges it '
                    || 'into the row in its way, and converge.discard() removes it.' END AS hint,
            u.commands AS command
        FROM (SELECT relid, count(*) AS rows FROM converge.quarantine GROUP BY relid) q,
            converge.quarantine_commands(q.relid) AS u (commands)) q
    UNION ALL SELECT 'rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', d.relid::regclass) AS subject,
            format('%s from peer "%s"', converge.counted(count(*), 'row differs', 'rows differ'),
                d.peer) AS finding,
            'If rows remain, converge.compare() shows both versions, '
                || 'and the parameter "keep" chooses one.' AS hint,
            format('SELECT converge.repair(%L, %L);', converge.qualified(d.relid), d.peer) AS command
        FROM converge.found_differences d
        GROUP BY d.relid, d.peer) q
    UNION ALL SELECT 'rows_orphaned'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', o."table") AS subject,
            format('rows violate foreign key "%s": their parent is not in table %s',
                o.foreign_key, o.parent) AS finding,
            'This lists them. Bring back the parents, with converge.restore() if they are quarantined, or '
                || 'delete the rows if they are no longer needed.' AS hint,
            format('SELECT * FROM converge.orphans(%L);', converge.qualified(o."table")) AS command
        FROM converge.tables_with_orphans() o) q
    UNION ALL SELECT 'changes_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', q."table") AS subject,
            format('%s quarantined, the first from entry %s of %s: %s %s',
                converge.counted(n.changes, 'replicated change is', 'replicated changes are'),
                q.seq, q.origin, q.operation,
                CASE WHEN pg_has_role('pg_read_all_stats', 'USAGE') THEN concat_ws(': ', q.key, q.error)
                    ELSE '<insufficient privilege>' END) AS finding,
            'Correct the problem first; see converge.quarantined_changes. They are also retried '
                || 'automatically.' AS hint,
            'SELECT converge.retry_quarantined();' AS command
        FROM (SELECT min(id) AS id, count(*) AS changes FROM converge.quarantined_changes
                GROUP BY "table") n
            JOIN converge.quarantined_changes q USING (id)) q
    UNION ALL SELECT 'exchange_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting converge.exchange' AS subject,
            'replication is turned off for all databases of this server' AS finding,
            'Unless this server is a test copy, set it to on and reload.' AS hint,
            NULL AS command
        WHERE current_setting('converge.exchange', true) = 'off') q
    UNION ALL SELECT 'ready_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting converge.ready' AS subject,
            'load balancers are told to send clients to other nodes' AS finding,
            'Turn it on after the maintenance.' AS hint,
            format(CASE WHEN s.source = 'database' THEN 'ALTER DATABASE %I RESET converge.ready;'
                    ELSE 'ALTER DATABASE %I SET converge.ready = on;' END,
                current_database()) AS command
        FROM pg_settings s
        WHERE s.name = 'converge.ready' AND s.setting = 'off') q
    UNION ALL SELECT 'durability_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('setting %s', s.name) AS subject,
            format('%s is off, so an operating system crash can lose or corrupt data', s.name) AS finding,
            'Set it to on and reload.' AS hint,
            NULL AS command
        FROM pg_settings s
        WHERE s.name IN ('fsync', 'full_page_writes') AND s.setting = 'off') q
    UNION ALL SELECT 'replica_role_default'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting session_replication_role' AS subject,
            CASE WHEN r.rolname IS NULL THEN 'writes of all new sessions are not replicated'
                ELSE format('writes of role "%s" are not replicated', r.rolname) END AS finding,
            'Set it only in the sessions that need it.' AS hint,
            format('ALTER ROLE %s%s RESET session_replication_role;',
                COALESCE(quote_ident(r.rolname), 'ALL'),
                ' IN DATABASE ' || quote_ident(d.datname)) AS command
        FROM pg_db_role_setting s
            LEFT JOIN pg_roles r ON r.oid = s.setrole
            LEFT JOIN pg_database d ON d.oid = s.setdatabase
        WHERE (s.setdatabase = 0 OR d.datname = current_database())
            AND 'session_replication_role=replica' IN (SELECT lower(c) FROM unnest(s.setconfig) c)) q
    UNION ALL SELECT 'worker_slots_exhausted'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting max_worker_processes' AS subject,
            format('%s of %s background worker slots are in use, so a receiver cannot be restarted',
                w.used, current_setting('max_worker_processes')) AS finding,
            'Increase it and restart the server.' AS hint,
            NULL AS command
        FROM (SELECT count(*) AS used FROM pg_stat_activity a
            WHERE a.backend_type NOT IN ('client backend', 'autovacuum launcher', 'autovacuum worker',
                'walsender', 'walreceiver', 'checkpointer', 'background writer', 'startup', 'archiver',
                'walwriter', 'logger', 'walsummarizer', 'io worker', 'slotsync worker',
                'standalone backend', 'parallel worker')) w
        WHERE w.used >= current_setting('max_worker_processes')::int8) q
    UNION ALL SELECT 'setting_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('setting %s', s.name) AS subject,
            format('%s is "%s" on this node, but "%s" on %s %s', s.name, s.value, t.value ->> 0,
                CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
                converge.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name))) AS finding,
            CASE WHEN t.value -> 1 = 'true' THEN 'The peer uses the default. Set it there as well.'
                ELSE 'This adopts the value of the peer. All nodes should use the same value.' END AS hint,
            CASE WHEN t.value -> 1 = 'false' THEN format('ALTER DATABASE %I SET %s = %L;',
                current_database(), s.name, t.value ->> 0) END AS command
        FROM converge.current_facts f
            CROSS JOIN jsonb_each(f.about -> 'settings') t
            JOIN converge.group_settings() s ON s.name = t.key AND s.value <> t.value ->> 0
        WHERE s.is_compared
        GROUP BY s.name, s.value, t.value) q
    UNION ALL SELECT 'triggers_disabled'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', t."table") AS subject,
            'replication triggers are disabled, so local writes are not replicated' AS finding,
            'Then call converge.repair() to send the rows that were written in the meantime.' AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I, ENABLE TRIGGER %I, ENABLE TRIGGER %I;',
                converge.qualified(t."table"),
                '~~converge_stamp', '!converge_capture', '~~converge_truncate') AS command
        FROM converge.tables t
        WHERE NOT t.capturing) q
    UNION ALL SELECT 'subscription_not_captured'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            COALESCE('table ' || s."table"::text, 'subscription ' || s.subscription) AS subject,
            format('rows written by subscription "%s" are not replicated', s.subscription) AS finding,
            CASE WHEN s."table" IS NULL THEN 'Call converge.capture_subscriptions() for its tables, unless'
                ELSE 'Skip this if' END || ' every node has such a subscription.' AS hint,
            'SELECT converge.capture_subscriptions('
                || quote_literal(converge.qualified(s."table")) || ');' AS command
        FROM converge.subscribed_tables s
        WHERE NOT s.captured) q
    UNION ALL SELECT 'table_missing_on_peer'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', f.node_name) AS subject,
            format('peer does not replicate %s, but this node does',
                converge.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
            format('On node "%s", create what is missing and call converge.replicate(). ', f.node_name)
                || 'Until then, a write to such a table stops replication.' AS hint,
            NULL AS command
        FROM converge.current_facts f,
            LATERAL (SELECT r.name FROM converge.replicated_names r
                WHERE r.since < f.heard_at - interval '2 seconds'
                EXCEPT SELECT jsonb_array_elements_text(f.about -> 'tables')) t
        GROUP BY f.node_name) q
    UNION ALL SELECT 'table_missing_here'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', f.node_name) AS subject,
            format('peer replicates %s, but this node does not',
                converge.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
            'Create what is missing and call converge.replicate(); a table that has different rows must '
                || 'be emptied first. Until then, a write to such a table stops replication.' AS hint,
            string_agg(format('SELECT converge.replicate(%L%s);', l.name,
                    (SELECT string_agg(format(', %I => %L', o.key, o.value), '' ORDER BY o.key)
                        FROM jsonb_each_text(f.about -> 'options' -> t.name) o WHERE o.value IS NOT NULL)),
                ' ' ORDER BY t.name) FILTER (WHERE l.can_be_replicated AND NOT l.is_filled_twice
                    AND f.about ? 'options') AS command
        FROM converge.current_facts f,
            LATERAL (SELECT jsonb_array_elements_text(f.about -> 'tables') AS name
                EXCEPT SELECT r.name FROM converge.replicated_names r) t
            LEFT JOIN converge.local_tables l ON l.name = t.name
        GROUP BY f.node_name) q
    UNION ALL SELECT 'table_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN l.relnamespace IN (SELECT s.schema FROM converge.replicated_schemas s
                        UNION SELECT j.relnamespace FROM converge.judged_tables j WHERE j.is_meant)
                    OR bool_or(l.is_common) AND current_setting('converge.new_schemas', true) <> 'local'
                THEN 'warn' ELSE 'ok' END AS level,
            format('schema %s', l.relnamespace::regnamespace) AS subject,
            format('%s not replicated: %s', converge.counted(count(*), 'table is', 'tables are'),
                converge.some_of(array_agg(l.name ORDER BY l.name))) AS finding,
            concat(CASE WHEN NOT bool_and(l.can_be_replicated)
                    THEN 'Some cannot be replicated; see converge.advise(). ' END,
                CASE WHEN bool_or(l.is_filled_twice) THEN 'Some may have rows on several nodes, and rows '
                    || 'with equal keys would be merged: move them to one node first. ' END,
                'Replicate them on every node, or list them under "exclude" of '
                    || 'converge.replicate_schema() with future => true.') AS hint,
            string_agg(format('SELECT converge.replicate(%L);', l.name), ' ' ORDER BY l.name)
                FILTER (WHERE l.can_be_replicated AND NOT l.is_filled_twice) AS command
        FROM converge.local_tables l
        WHERE l.name NOT IN (
            SELECT jsonb_array_elements_text(f.about -> 'tables') FROM converge.current_facts f)
        GROUP BY l.relnamespace) q
    UNION ALL SELECT 'future_tables_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('schema %s', n.oid::regnamespace) AS subject,
            format('new tables are replicated on peer "%s", but not on this node', min(f.node_name))
                AS finding,
            'Add parameter "exclude" if some tables of the schema should stay local.' AS hint,
            CASE WHEN NOT EXISTS (SELECT FROM converge.local_tables l
                    WHERE l.relnamespace = n.oid AND (NOT l.can_be_replicated OR l.is_filled_twice))
                THEN format('SELECT converge.replicate_schema(%L, future => true);', n.nspname)
                END AS command
        FROM converge.current_facts f JOIN pg_namespace n ON f.about -> 'schemas' ? n.nspname
        WHERE n.oid NOT IN (SELECT s.schema FROM converge.replicated_schemas s)
            AND EXISTS (SELECT FROM converge.nodes o WHERE o.is_local AND o.state = 'active')
        GROUP BY n.oid, n.nspname) q
    UNION ALL SELECT 'definition_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', d.name) AS subject,
            format('definition differs on peer "%s": %s', f.node_name, d.kinds) AS finding,
            'Compare the output of \d in psql on both nodes, and apply the missing changes.' AS hint,
            NULL AS command
        FROM converge.current_facts f, converge.defined_otherwise(f.about -> 'definitions') d
        WHERE f.settled_since
            < f.heard_at - 60 * current_setting('converge.heartbeat_interval', true)::interval) q
    UNION ALL SELECT 'extension_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'extension pg_converge' AS subject,
            format('version %s is installed, but this database still has version %s',
                a.default_version, x.extversion) AS finding,
            NULL AS hint,
            'ALTER EXTENSION pg_converge UPDATE;' AS command
        FROM pg_available_extensions() a JOIN pg_extension x ON x.extname = a.name
        WHERE a.name = 'pg_converge' AND x.extversion <> a.default_version) q
    UNION ALL SELECT 'version_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', v.node_name) AS subject,
            format('node runs pg_converge %s, but this node runs %s', r.version, x.extversion) AS finding,
            'Upgrade all nodes to the same version, one at a time. '
                || 'New features stay off until then.' AS hint,
            NULL AS command
        FROM converge.member_versions v
            JOIN converge.members m ON m.node_name = v.node_name AND NOT m.forgotten
            JOIN pg_extension x ON x.extname = 'pg_converge',
            LATERAL (SELECT CASE WHEN v.release = 0 THEN '0.1' ELSE
                concat_ws('.', v.release / 1000000, v.release / 1000 % 1000, v.release % 1000) END
                AS version) r
        WHERE r.version <> substring(x.extversion, '^\d+\.\d+\.\d+')) q
    ) f;
CREATE FUNCTION converge.list_findings() RETURNS SETOF converge.current_findings
    LANGUAGE sql VOLATILE PARALLEL UNSAFE ROWS 10 SET jit TO off
    AS $$ SELECT * FROM converge.current_findings $$;
COMMENT ON FUNCTION converge.list_findings() IS 'internal: see the view converge.findings';
CREATE OR REPLACE VIEW converge.findings AS
    SELECT f.level, f.subject, f.finding COLLATE "C" AS finding, f.what_to_do
    FROM converge.list_findings() f;
-- converge.quarantine_commands() has taken their place.
DROP FUNCTION converge.unite_commands(regclass);
DROP VIEW converge.duplicate_rows;
-- The keys of rows are not public, and converge.states says whether there are any yet.
DO $$
BEGIN
    IF NOT pg_catalog.has_table_privilege('public', 'converge.states', 'SELECT') THEN
        REVOKE SELECT ON converge.state_packs FROM PUBLIC;
    END IF;
END
$$;

-- Earlier releases kept no list of the sequences that they share, and left some out.
CREATE FUNCTION converge.list_sequences() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'list_sequences';
SELECT converge.list_sequences();
DROP FUNCTION converge.list_sequences();
