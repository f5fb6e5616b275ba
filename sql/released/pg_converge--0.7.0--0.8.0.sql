\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.8.0'" to load this file. \quit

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
CREATE FUNCTION converge.take_rights(counter converge.bcounter, replica text) RETURNS converge.bcounter
	AS 'MODULE_PATHNAME', 'bcounter_take_rights' LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED;
COMMENT ON FUNCTION converge.take_rights(converge.bcounter, text) IS
	'give this node the rights of a replica id that no node uses; call on one node only';
CREATE FUNCTION converge_internal.document_to_varchar(converge.document) RETURNS varchar
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.text::pg_catalog.varchar';
COMMENT ON FUNCTION converge_internal.document_to_varchar(converge.document) IS
	'the value as varchar';
CREATE CAST (converge.document AS varchar)
	WITH FUNCTION converge_internal.document_to_varchar(converge.document) AS ASSIGNMENT;
COMMENT ON CAST (converge.document AS varchar) IS
	'the value as varchar';
CREATE FUNCTION converge_internal.document_to_bpchar(converge.document) RETURNS bpchar
	LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE AS 'SELECT $1::pg_catalog.text::pg_catalog.bpchar';
COMMENT ON FUNCTION converge_internal.document_to_bpchar(converge.document) IS
	'the value as bpchar';
CREATE CAST (converge.document AS bpchar)
	WITH FUNCTION converge_internal.document_to_bpchar(converge.document) AS ASSIGNMENT;
COMMENT ON CAST (converge.document AS bpchar) IS
	'the value as bpchar';
CREATE DOMAIN converge.counter AS pg_catalog.int8;
COMMENT ON DOMAIN converge.counter IS
	'bigint whose concurrent changes add up';
CREATE DOMAIN converge.merged_flag AS pg_catalog.bool;
COMMENT ON DOMAIN converge.merged_flag IS
	'boolean that is true if any of several concurrent writes is';
CREATE DOMAIN converge.merged_set AS pg_catalog.text[];
COMMENT ON DOMAIN converge.merged_set IS
	'text[] that keeps concurrent additions and removals, and each element once';
CREATE DOMAIN converge.merged_list AS pg_catalog.text[];
COMMENT ON DOMAIN converge.merged_list IS
	'text[] that keeps concurrent additions and removals, with their order and repeats';
CREATE DOMAIN converge.merged_jsonb AS pg_catalog.jsonb;
COMMENT ON DOMAIN converge.merged_jsonb IS
	'jsonb whose concurrent changes are merged key by key';
CREATE DOMAIN converge.merged_text AS pg_catalog.text;
COMMENT ON DOMAIN converge.merged_text IS
	'text that keeps concurrent edits of different parts';
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON COLUMN converge.losses.kind IS
    'overwritten, miscounted, number_reused, out_of_range, below_zero, replaced, deleted, '
    'revived, doubled, united, column_dropped, or table_dropped';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.objects_named_in(source text, OUT classid oid, OUT objid oid)
    RETURNS SETOF record
    LANGUAGE sql STABLE STRICT ROWS 5 SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH words (word) AS (
        SELECT unnest(ARRAY[m[1], lower(m[1] COLLATE "C")])::name
        FROM regexp_matches(source, '([[:alnum:]_$]+)', 'g') m
        UNION SELECT replace(m[1], '""', '"')
            FROM regexp_matches(source, '"((?:[^"]|"")+)"', 'g') m)
    SELECT tableoid, oid FROM pg_class WHERE relname = ANY (ARRAY(TABLE words))
    UNION ALL SELECT tableoid, oid FROM pg_proc WHERE proname = ANY (ARRAY(TABLE words))
    UNION ALL SELECT tableoid, oid FROM pg_type WHERE typname = ANY (ARRAY(TABLE words))
    UNION ALL SELECT tableoid, oid FROM pg_operator
    WHERE oid >= 16384 AND oprnamespace::regnamespace::text !~ '^converge(_internal)?$'
        AND strpos(source, oprname) > 0
    $$;
COMMENT ON FUNCTION converge_internal.objects_named_in(text) IS
    'internal: the relations, functions, types and operators that a text may name';
CREATE VIEW converge_internal.query_runners AS
    SELECT format('[[:<:]](%s)[[:>:]]', string_agg(format('%s|funcid %s', proname, oid), '|'))
        AS pattern
    FROM pg_proc
    WHERE pronamespace = 'pg_catalog'::regnamespace AND proname ~ '_to_xml|^ts_(stat|rewrite)$';
COMMENT ON VIEW converge_internal.query_runners IS
    'internal: a pattern for calls of the built-in functions that run queries, in texts and trees';
CREATE FUNCTION converge_internal.view_sources(view regclass) RETURNS SETOF name
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    WITH RECURSIVE used (classid, objid) AS (
        SELECT tableoid, oid FROM pg_rewrite WHERE ev_class = view
        UNION
        SELECT n.* FROM used u, LATERAL (
            SELECT d.refclassid, d.refobjid FROM pg_depend d
            WHERE (d.classid, d.objid, d.deptype) = (u.classid, u.objid, 'n')
                AND u.classid <> 'pg_class'::regclass
            UNION ALL SELECT w.tableoid, w.oid FROM pg_class c
                JOIN pg_rewrite w ON w.ev_class = c.oid
            WHERE (c.tableoid, c.oid, c.relkind) = (u.classid, u.objid, 'v')
            UNION ALL SELECT u.classid, unnest(ARRAY[inhrelid, inhparent]) FROM pg_inherits
            WHERE u.classid = 'pg_class'::regclass AND u.objid IN (inhrelid, inhparent)
            UNION ALL SELECT tableoid, oid FROM pg_policy
            WHERE u.classid = 'pg_class'::regclass AND polrelid = u.objid
            UNION ALL SELECT tableoid, oid FROM pg_constraint
            WHERE u.classid = 'pg_type'::regclass AND contypid = u.objid
            UNION ALL SELECT o.* FROM pg_proc p, converge_internal.objects_named_in(p.prosrc) o
            WHERE (p.tableoid, p.oid) = (u.classid, u.objid) AND p.probin IS NULL
                AND p.pronamespace::regnamespace::text !~ '^converge(_internal)?$'
            ) n (classid, objid)
        WHERE n.objid >= 16384)
    SELECT CASE WHEN concat(w.ev_action, p.prosrc, p.prosqlbody)
            !~* (TABLE converge_internal.query_runners)
        AND CASE l.lanname WHEN 'plpgsql' THEN p.prosrc !~* '[[:<:]]execute[[:>:]]'
            WHEN 'c' THEN NOT p.proretset OR p.provolatile = 'i'
            ELSE COALESCE(l.lanname IN ('sql', 'internal'), true) END
        THEN COALESCE(c.relname, p.proname, '') END
    FROM used u LEFT JOIN pg_class c ON (c.tableoid, c.oid) = (u.classid, u.objid)
        LEFT JOIN pg_rewrite w ON (w.tableoid, w.oid) = (u.classid, u.objid)
        LEFT JOIN pg_proc p ON (p.tableoid, p.oid) = (u.classid, u.objid)
        LEFT JOIN pg_language l ON l.oid = p.prolang
    GROUP BY 1
    $$;
COMMENT ON FUNCTION converge_internal.view_sources(regclass) IS
    'internal: names of the relations and functions that a view may use; a null if it may use any';
CREATE OR REPLACE FUNCTION converge.replicate("table" regclass, key name DEFAULT NULL,
    granularity text DEFAULT 'column', on_delete text DEFAULT 'lww', state text DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_checked';
CREATE FUNCTION converge.replicate_from("table" regclass, node text, key name DEFAULT NULL,
    granularity text DEFAULT 'column', on_delete text DEFAULT 'lww', state text DEFAULT NULL)
    RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_from';
COMMENT ON FUNCTION converge.replicate_from(regclass, text, name, text, text, text) IS
    'replicate a table with the rows of one node: a peer''s in place of those here, or this '
    'node''s although peers do not answer';
CREATE OR REPLACE FUNCTION converge.replicate_schema(schema name, exclude name[] DEFAULT NULL,
    future boolean DEFAULT NULL) RETURNS SETOF regclass
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_schema_checked';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.wanted_rights (
    replica text,
    counter_replica text,
    counter_stamp int8,
    amount int8 NOT NULL,
    stamp int8 NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (replica, counter_replica, counter_stamp)
);
COMMENT ON TABLE converge.wanted_rights IS
    'internal: recent subtractions from bounded counters for which a node has lacked the rights';
ALTER TABLE converge.wanted_rights ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.wanted_rights
    FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.wanted_rights
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.wanted_rights
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE converge.wanted_rights ENABLE ALWAYS TRIGGER "~~converge_stamp",
    ENABLE ALWAYS TRIGGER "!converge_capture", ENABLE ALWAYS TRIGGER "~~converge_truncate";
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.wanted_rights'::pg_catalog.regclass, 'converge.wanted_rights_pkey'::pg_catalog.regclass,
    	0, 1, '{1,2,3}');
CREATE VIEW converge_internal.rights_columns AS
    WITH RECURSIVE types (oid) AS (
        SELECT 'converge.bcounter'::regtype::oid
        UNION
        SELECT d.objid FROM types t
            JOIN pg_depend d ON d.refclassid = 'pg_type'::regclass AND d.refobjid = t.oid
                AND d.classid = 'pg_type'::regclass
        WHERE (SELECT typbasetype FROM pg_type WHERE oid = d.objid) = t.oid)
    SELECT c.oid AS relid, r.relid::oid AS rootid, a.attname AS name,
        EXISTS (SELECT FROM converge.column_strategies s
            WHERE s.relid = r.relid AND s.attname = a.attname AND s.strategy = 'balanced')
            AS is_balanced
    FROM types t
        JOIN pg_depend d ON d.refclassid = 'pg_type'::regclass AND d.refobjid = t.oid
            AND d.classid = 'pg_class'::regclass
        JOIN pg_class c ON c.oid = d.objid AND c.relkind = 'r'
        JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum = d.objsubid AND a.attgenerated = ''
        JOIN converge.replicated r ON r.relid = COALESCE(pg_partition_root(c.oid)::oid, c.oid);
COMMENT ON VIEW converge_internal.rights_columns IS
    'internal: the bcounter columns of replicated tables and their partitions';
CREATE FUNCTION converge_internal.has_rights_to_move(converge.bcounter) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'has_rights_to_move';
COMMENT ON FUNCTION converge_internal.has_rights_to_move(converge.bcounter) IS
    'internal: would move_rights() change this counter?';
CREATE FUNCTION converge_internal.move_rights(converge.bcounter) RETURNS converge.bcounter
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'move_rights';
COMMENT ON FUNCTION converge_internal.move_rights(converge.bcounter) IS
    'internal: in the worker that moves rights, the counter after all moves of this node';
CREATE FUNCTION converge_internal.stranded_rights(OUT "table" regclass, OUT column_name text,
    OUT replica text, OUT heir text, OUT rows int8) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'stranded_rights';
COMMENT ON FUNCTION converge_internal.stranded_rights() IS
    'internal: the replica ids that hold rights of bounded counters, and that no node uses';
COMMENT ON COLUMN converge.stat_peers.state IS
    'off, connecting, streaming, paused, failed, or unlinked';
CREATE FUNCTION converge_internal.stat_get_sent(OUT peer text, OUT sent_bytes int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 4 AS 'MODULE_PATHNAME', 'stat_get_sent';
COMMENT ON FUNCTION converge_internal.stat_get_sent() IS 'internal: bytes sent to each peer';
CREATE OR REPLACE VIEW converge.stat_traffic AS
    SELECT t.peer, t.bytes, t.uncompressed_bytes, s.sent_bytes
    FROM converge.stat_get_traffic() t LEFT JOIN converge_internal.stat_get_sent() s USING (peer);
COMMENT ON VIEW converge.stat_traffic IS 'bytes exchanged with each peer';
COMMENT ON COLUMN converge.stat_traffic.sent_bytes IS 'bytes sent over the network';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.vote_on_rows("table" regclass, keys bytea[], undecided int8)
    RETURNS int8 LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'vote_on_rows';
COMMENT ON FUNCTION converge_internal.vote_on_rows(regclass, bytea[], int8) IS
    'internal: replace those of these rows that most nodes have in another version';
REVOKE ALL ON FUNCTION converge_internal.vote_on_rows(regclass, bytea[], int8) FROM PUBLIC;
CREATE TABLE converge.damage (
    relid oid NOT NULL,
    index_file oid NOT NULL,
    outvoted int8 NOT NULL
);
ALTER TABLE converge.damage REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.damage IS 'internal: damage to this node''s tables that needs a person';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.local_migrations (
    digest text PRIMARY KEY,
    relid oid NOT NULL,
    ran_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    reviewed bool NOT NULL DEFAULT false
);
COMMENT ON TABLE converge.local_migrations IS
    'internal: the latest migrations that were not replicated, and the tables that they wrote';
CREATE FUNCTION converge.acknowledge_migrations("table" regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'acknowledge_migrations';
COMMENT ON FUNCTION converge.acknowledge_migrations(regclass) IS
    'end the finding that migrations have written to a table on several nodes';
SET LOCAL search_path = pg_catalog, pg_temp;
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
                    AND d.objid = s.oid AND d.deptype IN ('a', 'i')))) AS about;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge_internal.repeated_migrations AS
    SELECT m.digest, m.relid, m.ran_at, array_agg(f.node_name) AS nodes
    FROM converge.local_migrations m
        JOIN converge.peer_facts f ON f.about -> 'migrations' ? m.digest
    WHERE NOT m.reviewed
    GROUP BY m.digest, m.relid, m.ran_at
    HAVING NOT bool_or(f.about -> 'migrations' -> m.digest = 'true');
COMMENT ON VIEW converge_internal.repeated_migrations IS
    'internal: migrations of this node that peers have run too, and that nobody has acknowledged';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.form_group(conninfo text DEFAULT NULL, ddl boolean DEFAULT true,
    id_shares int4 DEFAULT 16, accept_peers text DEFAULT 'caller') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'form_group';
COMMENT ON FUNCTION converge.form_group(text, boolean, int4, text) IS
    'make this manually configured node a member of a group with its peers; call it on each node';
REVOKE ALL ON FUNCTION converge.form_group(text, boolean, int4, text) FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.auto_join_wish(OUT node_name text, OUT listed text[],
    OUT problem text) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'auto_join_wish';
COMMENT ON FUNCTION converge_internal.auto_join_wish() IS
    'internal: the names in the server''s settings, if converge.auto_join concerns this database';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge_internal.suspect_sequences AS
    SELECT d.relid FROM converge_internal.drawn_sequences d
    WHERE abs(d.increment) = 1
        OR NOT EXISTS (SELECT FROM converge.node JOIN converge.own_numbers USING (node_name));
COMMENT ON VIEW converge_internal.suspect_sequences IS
    'internal: has a row whenever a column is undivided, and is cheaper to ask';
CREATE FUNCTION converge.erase("table" regclass, key jsonb, OUT copies int8, OUT log_keeps text)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'erase';
COMMENT ON FUNCTION converge.erase(regclass, jsonb) IS
    'remove the old values of a row from conflicts, losses, the quarantine and tombstones, on all '
    'nodes';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.number_losses AS
    SELECT l.* FROM converge.loss_log l
    WHERE CASE WHEN l.kind NOT IN ('out_of_range', 'below_zero')
            AND pg_column_size(l.lost) + pg_column_size(l.kept) < 200
        THEN jsonb_typeof(l.lost) = 'number' AND jsonb_typeof(l.kept) = 'number' END;
CREATE FUNCTION converge_internal.digest_of("row" jsonb, columns text[]) RETURNS text
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT encode(sha256(convert_to(jsonb_object_agg(c, $1 -> c)::text, 'UTF8')), 'hex')
    FROM unnest($2) c WHERE $1 ?& $2
    $$;
COMMENT ON FUNCTION converge_internal.digest_of(jsonb, text[]) IS
    'internal: a digest of some values of a row; null if it lacks one';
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
        , 'exclusion_constraint'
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
CREATE FUNCTION converge_internal.manages_shards(role name) RETURNS bool
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT EXISTS (SELECT FROM pg_namespace n
        WHERE n.nspname = 'converge_shards' AND pg_has_role(role, n.nspowner, 'USAGE'))
    $$;
COMMENT ON FUNCTION converge_internal.manages_shards(name) IS
    'internal: whether a role has the privileges of the owner of the shard map';
CREATE OR REPLACE FUNCTION converge_internal.note_shard_place(conninfo text, place int4) RETURNS void
    LANGUAGE plpgsql STRICT SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    node text := current_setting('converge.node_name');
BEGIN
    IF place BETWEEN 1 AND 255 AND converge_internal.all_have('shard_hosts')
        AND converge_internal.manages_shards(SESSION_USER)
        AND EXISTS (SELECT FROM converge.shards s
            WHERE s.is_local AND s.conninfo = note_shard_place.conninfo)
        AND NOT EXISTS (SELECT FROM converge.shard_hosts h WHERE h.node_name = node
            AND h.conninfo = note_shard_place.conninfo AND h.place <= note_shard_place.place)
    THEN
        INSERT INTO converge.shard_hosts (node_name, conninfo, place) VALUES (node, conninfo, place)
        ON CONFLICT (node_name) DO UPDATE SET conninfo = excluded.conninfo, place = excluded.place;
    END IF;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.shard_host_link(shard int4) RETURNS text
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT link FROM unnest(converge_internal.shard_links(ARRAY[shard])) link
    WHERE CASE WHEN converge_internal.shard_has_function(link, 'note_shard_place') THEN
        (converge_internal.shard_query(link, 'SELECT converge.is_shard_host()'))[1]::bool
        ELSE true END
    LIMIT 1
    $$;
COMMENT ON FUNCTION converge_internal.shard_host_link(int4) IS
    'internal: the link to the node of a shard that routers use, or null';
CREATE FUNCTION converge_internal.unattended_conninfo(name text, conninfo text) RETURNS text
    LANGUAGE sql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT string_agg(format('%s=''%s''', o.key,
        regexp_replace(o.value, E'[''\\\\]', E'\\\\\\&', 'g')), ' ')
    FROM (SELECT) one LEFT JOIN pg_foreign_server s ON s.srvname = 'converge_' || name,
        LATERAL (SELECT * FROM jsonb_each_text(converge_internal.conninfo_options(conninfo)) m
            WHERE m.key ~ '^(host|hostaddr|port|dbname|user|.*_timeout|keepalives.*)$'
                OR m.key = 'sslmode' AND s.oid IS NULL
            UNION ALL SELECT * FROM pg_options_to_table(s.srvoptions)
            WHERE option_name ~ '^(ssl|gss|krb|require|channel_binding|passfile)') o
    $$;
COMMENT ON FUNCTION converge_internal.unattended_conninfo(text, text) IS
    'internal: the connection string of a shard for check() and for the shard worker';
CREATE OR REPLACE FUNCTION converge_internal.shard_connect(shard int4, name text, conninfo text) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    failure record;
BEGIN
    IF (SELECT backend_type FROM pg_stat_get_activity(pg_backend_pid())) <> 'client backend' THEN
        conninfo := converge_internal.unattended_conninfo(name, conninfo);
    END IF;
    FOR failure IN SELECT * FROM converge_internal.shard_open(shard, name, conninfo, 5) LOOP
        RAISE WARNING 'could not connect to host "%" of shard "%"', failure.failed_host, name
            USING DETAIL = failure.reason, ERRCODE = 'sqlclient_unable_to_establish_sqlconnection';
    END LOOP;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge.sharded_tables AS
    SELECT g.tgrelid::regclass AS "table", a.attname AS shard_key
    FROM pg_trigger g JOIN pg_attribute a ON a.attrelid = g.tgrelid AND a.attnum = g.tgattr[0]
    WHERE g.tgname = '!converge_shard_key' AND g.tgparentid = 0
        AND g.tgfoid = 'converge.guard_shard()'::regprocedure;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.shard_columns (
    shard text PRIMARY KEY,
    read_at timestamptz NOT NULL,   -- by the clock of the shard's host
    tables jsonb NOT NULL           -- for each sharded table, an array with its column names
);
COMMENT ON TABLE converge.shard_columns IS
    'the columns that this node has heard each shard to have';
CREATE FUNCTION converge_internal.shard_columns_query() RETURNS text
    LANGUAGE sql IMMUTABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT 'SELECT jsonb_build_object(''read_at'', statement_timestamp(), ''tables'', '
        || 'COALESCE(jsonb_object_agg(s."table"::text, ARRAY(SELECT a.attname FROM pg_attribute a '
        || 'WHERE a.attrelid = s."table" AND a.attnum > 0 AND NOT a.attisdropped '
        || 'AND a.attname <> ''_converge'' ORDER BY a.attnum)), ''{}'')) '
        || 'FROM converge.sharded_tables s'
    $$;
COMMENT ON FUNCTION converge_internal.shard_columns_query() IS
    'internal: a query for the columns of a node''s sharded tables';
CREATE FUNCTION converge_internal.update_routers_at_commit() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'update_routers_at_commit';
COMMENT ON FUNCTION converge_internal.update_routers_at_commit() IS
    'internal: have this transaction update the routers, as a migration does';
REVOKE ALL ON FUNCTION converge_internal.update_routers_at_commit() FROM PUBLIC;
CREATE FUNCTION converge_internal.note_shard_columns(heard jsonb) RETURNS void
    LANGUAGE plpgsql STRICT SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF NOT converge_internal.manages_shards(SESSION_USER) THEN
        RAISE insufficient_privilege USING
            MESSAGE = 'permission denied to describe the tables of shards';
    END IF;
    INSERT INTO converge.shard_columns AS c
    SELECT h.key, (h.value ->> 'read_at')::timestamptz, h.value -> 'tables'
    FROM jsonb_each(heard) h ORDER BY h.key
    ON CONFLICT (shard) DO UPDATE SET read_at = excluded.read_at, tables = excluded.tables
        WHERE c.read_at NOT BETWEEN excluded.read_at AND excluded.read_at + '1min';
    PERFORM converge_internal.update_routers_at_commit();
END $$;
COMMENT ON FUNCTION converge_internal.note_shard_columns(jsonb) IS
    'internal: record the columns of shards, and let the routers follow';
CREATE FUNCTION converge_internal.spread_shard_columns(map converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    heard jsonb;
BEGIN
    SELECT jsonb_object_agg(map.names[s], (converge_internal.shard_query(link,
        converge_internal.shard_columns_query()))[1]::jsonb) INTO heard
    FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_host_link(s) link
    WHERE link IS NOT NULL;
    IF EXISTS (SELECT FROM jsonb_each(heard) h LEFT JOIN converge.shard_columns c ON c.shard = h.key
        WHERE c.tables IS DISTINCT FROM h.value -> 'tables')
    THEN
        PERFORM converge_internal.shard_query(link,
            format('SELECT converge_internal.note_shard_columns(%L)', heard))
        FROM unnest(converge_internal.shard_links()) link
        WHERE converge_internal.shard_has_function(link, 'note_shard_columns');
        PERFORM converge_internal.note_shard_columns(heard);
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.spread_shard_columns(converge.shard_map) IS
    'internal: read the columns of the linked shards, and tell all linked nodes of a change';
CREATE FUNCTION converge_internal.assume_shard_columns() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    own jsonb;
BEGIN
    EXECUTE converge_internal.shard_columns_query() INTO own;
    INSERT INTO converge.shard_columns
    SELECT s.name, '-infinity', own -> 'tables' FROM converge.shards s ORDER BY s.name
    ON CONFLICT (shard) DO UPDATE SET read_at = excluded.read_at, tables = excluded.tables;
END $$;
COMMENT ON FUNCTION converge_internal.assume_shard_columns() IS
    'internal: take it that all shards have the columns of this node';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.column_names(relation regclass) RETURNS name[]
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT array_agg(a.attname ORDER BY a.attnum) FROM pg_attribute a
    WHERE a.attrelid = relation AND a.attnum > 0 AND NOT a.attisdropped AND a.attname <> '_converge'
    $$;
COMMENT ON FUNCTION converge_internal.column_names(regclass) IS
    'internal: the names of the columns of a table, in their order';
CREATE VIEW converge_internal.router_users AS
    SELECT d.refobjid::regclass AS router, d.refobjsubid AS attnum,
        COALESCE(pg_describe_object(d.refclassid, w.ev_class, 0),
            pg_describe_object(d.classid, d.objid, d.objsubid)) AS "user"
    FROM pg_partitioned_table p JOIN pg_opclass o ON o.oid = p.partclass[0]
        JOIN pg_depend d ON d.refclassid = 'pg_class'::regclass AND d.refobjid = p.partrelid
        LEFT JOIN pg_rewrite w ON w.tableoid = d.classid AND w.oid = d.objid
    WHERE o.opcnamespace = 'converge'::regnamespace AND o.opcname ~ '^shard_' AND d.deptype = 'n';
COMMENT ON VIEW converge_internal.router_users IS
    'internal: the views and other objects that keep a router or its columns from being dropped';
CREATE OR REPLACE VIEW converge_internal.routers AS
    WITH wanted AS (
        SELECT s."table", s.shard_key, c.relname, c.relowner, c.relkind,
            (CASE n.nspname WHEN 'public' THEN 'router' ELSE 'router_' || n.nspname END)::name
                AS schema
        FROM converge.sharded_tables s JOIN pg_class c ON c.oid = s."table"
            JOIN pg_namespace n ON n.oid = c.relnamespace),
    present AS (
        SELECT c.oid::regclass AS router, c.relname, n.nspname AS schema, a.attname AS router_key
        FROM pg_partitioned_table p JOIN pg_class c ON c.oid = p.partrelid
            JOIN pg_namespace n ON n.oid = c.relnamespace
            JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum = p.partattrs[0]
            JOIN pg_opclass o ON o.oid = p.partclass[0]
        WHERE o.opcnamespace = 'converge'::regnamespace AND o.opcname ~ '^shard_'
            AND n.nspname ~ '^router(_|$)'),
    withheld AS MATERIALIZED (
        SELECT w."table", own.name
        FROM wanted w LEFT JOIN present p USING (schema, relname),
            converge_internal.column_names(w."table") names,
            unnest(names) WITH ORDINALITY own (name, place),
            converge.shards s LEFT JOIN converge.shard_columns h ON h.shard = s.name,
            COALESCE(h.tables -> (pg_identify_object('pg_class'::regclass, w."table", 0)).identity,
                to_jsonb(converge_internal.column_names(p.router))) theirs
        WHERE NOT s.is_local AND NOT theirs ? own.name AND own.name <> w.shard_key
            AND (theirs ->> own.place::int4 - 1 = ANY (names::text[])) IS NOT FALSE
            AND NOT EXISTS (SELECT FROM converge_internal.router_users u JOIN pg_attribute a
                    ON (a.attrelid, a.attnum) = (u.router, u.attnum)
                WHERE u.router = p.router AND a.attname = own.name))
    SELECT *,
        ARRAY(SELECT c.definition FROM converge_internal.router_columns c WHERE c.relid = w."table"
            AND (w."table", c.name) NOT IN (TABLE withheld) ORDER BY c.attnum) AS table_columns,
        ARRAY(SELECT c.definition FROM converge_internal.router_columns c WHERE c.relid = p.router
            ORDER BY c.attnum) AS router_columns,
        ARRAY(SELECT substr(s.srvname, length('converge_') + 1) FROM pg_inherits i
                JOIN pg_foreign_table f ON f.ftrelid = i.inhrelid
                JOIN pg_foreign_server s ON s.oid = f.ftserver
            WHERE i.inhparent = p.router) COLLATE "default" AS shards,
        ARRAY(SELECT h.name FROM withheld h WHERE h."table" = w."table") AS withheld
    FROM wanted w FULL JOIN present p USING (schema, relname);
CREATE FUNCTION converge_internal.router_kept_columns(r converge_internal.routers) RETURNS name[]
    LANGUAGE sql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT array_agg(k.name)
    FROM (SELECT c.name, bool_and(c.definition = r.table_columns[c.place]) OVER (ORDER BY c.place)
        FROM (SELECT c.name, c.definition, row_number() OVER (ORDER BY c.attnum) AS place
            FROM converge_internal.router_columns c
            WHERE c.relid = r.router AND c.definition = ANY (r.table_columns)) c) k (name, is_kept)
    WHERE k.is_kept
    HAVING r.router_key = r.shard_key AND bool_or(k.name = r.shard_key)
    $$;
COMMENT ON FUNCTION converge_internal.router_kept_columns(converge_internal.routers) IS
    'internal: the columns that a router can keep, or null if it has to be made anew';
CREATE VIEW converge_internal.router_drops AS
    SELECT r.router, c.attnum
    FROM converge_internal.routers r, converge_internal.router_kept_columns(r) kept,
        LATERAL (SELECT 0 WHERE kept IS NULL UNION ALL
            SELECT c.attnum FROM converge_internal.router_columns c
            WHERE c.relid = r.router AND c.name <> ALL (kept)) c (attnum)
    WHERE r.router IS NOT NULL;
COMMENT ON VIEW converge_internal.router_drops IS
    'internal: the columns that the next update of the routers drops; 0 for a whole router';
CREATE FUNCTION converge_internal.plain_default(relation regclass, name name, expression text)
    RETURNS text
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT regexp_replace(COALESCE(pg_get_expr(d.adbin, d.adrelid, true), expression),
        'nextval[(]+(''(?:[^'']|'''')*'')(?:::text[)]?)?::regclass', E'nextval(\\1', 'g')
    FROM pg_attribute a LEFT JOIN pg_attrdef d ON d.adrelid = a.attrelid AND d.adnum = a.attnum
    WHERE a.attrelid = relation AND a.attname = name
    $$;
COMMENT ON FUNCTION converge_internal.plain_default(regclass, name, text) IS
    'internal: a result of converge_internal.router_defaults() in a form that can be compared';
CREATE OR REPLACE FUNCTION converge_internal.router_commands(r converge_internal.routers) RETURNS SETOF text
    LANGUAGE plpgsql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parent text := format('%I.%I', r.schema, r.relname);
    -- the roles that may get privileges on a new partition by default
    favored text := array_to_string('PUBLIC'::text || ARRAY(SELECT DISTINCT a.grantee::regrole::text
        FROM pg_default_acl d, aclexplode(NULLIF(d.defaclacl, '{}')) a
        WHERE d.defaclrole = quote_ident(CURRENT_USER)::regrole
            AND a.grantee NOT IN (0, d.defaclrole)), ', ');
BEGIN
    RETURN QUERY SELECT format('CREATE TRIGGER "!converge_route" BEFORE INSERT ON %s '
        'FOR EACH ROW EXECUTE FUNCTION converge.route_insert()', parent)
    WHERE NOT EXISTS (SELECT FROM pg_trigger g
        WHERE g.tgrelid = r.router AND g.tgname = '!converge_route');
    RETURN QUERY SELECT format('DROP FOREIGN TABLE %s', i.inhrelid::regclass)
    FROM pg_inherits i JOIN pg_foreign_table f ON f.ftrelid = i.inhrelid
    WHERE i.inhparent = r.router AND f.ftserver NOT IN (
        SELECT s.oid FROM converge_internal.router_servers s WHERE s.oid IS NOT NULL);
    RETURN QUERY SELECT format('CREATE FOREIGN TABLE %I.%I PARTITION OF %s '
            'FOR VALUES WITH (MODULUS 256, REMAINDER %s) SERVER %I '
            'OPTIONS (schema_name %L, table_name %L, updatable %L); '
            'REVOKE ALL ON %1$I.%2$I FROM %10$s; ALTER TABLE %1$I.%2$I OWNER TO %9$s', r.schema,
            CASE WHEN octet_length(r.relname) > 32 THEN md5(r.relname) ELSE r.relname END
                || '@' || s.shard, parent,
            converge_internal.shard_number(converge_internal.current_shard_map(), s.shard),
            s.server, n.nspname, r.relname, (r.relkind = 'r')::text, r.relowner::regrole,
            favored)
    FROM converge_internal.router_servers s,
        pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE s.oid IS NOT NULL AND c.oid = r."table"
        AND (r.router IS NULL OR s.shard <> ALL (r.shards));
END $$;
CREATE OR REPLACE FUNCTION converge_internal.router_changes(r converge_internal.routers, OUT role oid,
    OUT command text, OUT is_urgent bool) RETURNS SETOF record
    LANGUAGE plpgsql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parent text := format('%I.%I', r.schema, r.relname);
    owner regrole := r.relowner;
    kept name[] := converge_internal.router_kept_columns(r);
    schema oid := (SELECT n.oid FROM pg_namespace n WHERE n.nspname = r.schema);
    may_create bool := has_schema_privilege(r.relowner, schema, 'CREATE');
    grants_all bool;
BEGIN
    IF r.router IS NOT NULL AND kept IS NULL THEN
        RETURN QUERY SELECT NULL::oid, format('DROP TABLE %s', parent), true;
        r.router := NULL;
    END IF;
    IF r."table" IS NULL
        OR NOT EXISTS (SELECT FROM converge_internal.router_servers s WHERE s.oid IS NOT NULL)
    THEN
        RETURN;
    ELSIF r.router IS NULL THEN
        -- a schema that somebody else has made is not opened to everybody
        RETURN QUERY SELECT NULL::oid, format('CREATE SCHEMA IF NOT EXISTS %1$I; '
            'GRANT USAGE ON SCHEMA %1$I TO PUBLIC', r.schema), false WHERE schema IS NULL;
        RETURN QUERY SELECT NULL::oid,
            format('GRANT USAGE, CREATE ON SCHEMA %I TO %s', r.schema, owner), false
            WHERE may_create IS NOT TRUE;
        RETURN QUERY SELECT r.relowner,
                format('CREATE TABLE %s (%s) PARTITION BY HASH (%I converge.%I)', parent,
                    array_to_string(r.table_columns, ', '), r.shard_key,
                    converge_internal.router_opclass(a.atttypid)), false
            FROM pg_attribute a WHERE a.attrelid = r."table" AND a.attname = r.shard_key;
        RETURN QUERY SELECT NULL::oid,
            format('REVOKE CREATE ON SCHEMA %I FROM %s', r.schema, owner), false
            WHERE may_create IS NOT TRUE;
    ELSE
        RETURN QUERY SELECT NULL::oid, format('ALTER TABLE %s OWNER TO %s', c.oid::regclass, owner),
                true
            FROM pg_class c WHERE c.relowner <> r.relowner AND c.oid = ANY (r.router::oid
                || ARRAY(SELECT i.inhrelid FROM pg_inherits i WHERE i.inhparent = r.router));
        RETURN QUERY SELECT r.relowner, format('ALTER TABLE %s DROP %I', parent, c.name),
                c.name <> ALL (r.withheld)
            FROM converge_internal.router_columns c
            WHERE c.relid = r.router AND c.name <> ALL (kept);
        grants_all := FOUND;
        RETURN QUERY SELECT r.relowner, format('ALTER TABLE %s ADD %s', parent, c), false
            FROM unnest(r.table_columns[cardinality(kept) + 1:]) c;
    END IF;
    RETURN QUERY SELECT r.relowner, format('ALTER TABLE %s ALTER %I %s', parent, w.name,
            COALESCE('SET DEFAULT ' || w.expression, 'DROP DEFAULT')), p.name IS NOT NULL
        FROM converge_internal.router_defaults(r."table") w
            LEFT JOIN converge_internal.router_defaults(r.router) p
                ON p.name = w.name AND p.name = ANY (kept)
        WHERE w.name <> ALL (r.withheld) AND w.expression IS DISTINCT FROM p.expression
            AND (w.expression IS NULL OR p.expression IS NULL
                OR converge_internal.plain_default(r."table", w.name, w.expression)
                    <> converge_internal.plain_default(r.router, p.name, p.expression));
    -- a new router has got the default privileges of its owner
    RETURN QUERY SELECT NULL::oid, format('REVOKE ALL ON %s FROM %s CASCADE', parent, g.grantee),
            true
        FROM (SELECT e.grantee FROM (SELECT * FROM converge_internal.router_grants(r.router)
                EXCEPT SELECT * FROM converge_internal.router_grants(r."table")) e
            UNION SELECT CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END
            FROM pg_default_acl d, aclexplode(NULLIF(d.defaclacl, '{}')) a
            WHERE r.router IS NULL AND d.defaclrole = r.relowner AND d.defaclobjtype = 'r') g
        WHERE g.grantee <> owner::text;
    grants_all := grants_all OR FOUND;
    RETURN QUERY SELECT NULL::oid, format('GRANT %s ON %s TO %s', g.privilege, parent, g.grantee),
            false
        FROM (SELECT * FROM converge_internal.router_grants(r."table") EXCEPT
            SELECT * FROM converge_internal.router_grants(r.router) WHERE grants_all IS NOT TRUE) g
        WHERE NOT EXISTS (SELECT FROM unnest(r.withheld) w
            WHERE g.privilege = split_part(g.privilege, ' ', 1) || format(' (%I)', w));
    RETURN QUERY SELECT DISTINCT NULL::oid,
            format('REVOKE ALL ON %s FROM %s CASCADE', i.inhrelid::regclass, g.grantee), true
        FROM pg_inherits i, LATERAL (SELECT * FROM converge_internal.router_grants(i.inhrelid)
            EXCEPT SELECT * FROM converge_internal.router_grants(r."table")) g
        WHERE i.inhparent = r.router;
    RETURN QUERY SELECT NULL::oid, c, false FROM converge_internal.router_commands(r) c;
END $$;
CREATE OR REPLACE FUNCTION converge.create_router() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    SET converge.replicate_ddl TO off SET converge.new_schemas TO 'local'
    SET client_min_messages TO warning
    AS $$
DECLARE
    commands text;
BEGIN
    IF NOT EXISTS (SELECT FROM converge.shards) THEN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'this node has no shard map',
            HINT = 'Declare its group with converge.add_shard().';
    ELSIF NOT EXISTS (SELECT FROM pg_extension WHERE extname = 'postgres_fdw') THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = 'extension "postgres_fdw" is needed for the router',
            HINT = 'Run CREATE EXTENSION postgres_fdw on this node.';
    END IF;
    PERFORM converge_internal.create_router_servers();
    PERFORM converge_internal.assume_shard_columns();
    PERFORM converge_internal.update_routers();
    SELECT string_agg(m.command || ';', ' ' ORDER BY m.shard) INTO commands
    FROM converge_internal.missing_router_mappings m;
    IF commands IS NOT NULL THEN
        RAISE WARNING 'the router needs a password for each shard' USING HINT = 'Run ' || commands;
    END IF;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.shard_visit(map converge.shard_map, OUT shard int4,
    OUT problem text) RETURNS SETOF record
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    SET converge.consistency_timeout TO '5s'
    AS $$
BEGIN
    -- any role can get here, and may have opened a connection under the name of a link
    PERFORM converge_internal.shard_disconnect();
    FOREACH shard IN ARRAY converge_internal.shard_numbers(map) LOOP
        BEGIN
            SELECT string_agg(f.reason, ' ') INTO problem
            FROM converge_internal.shard_open(shard, map.names[shard],
                converge_internal.unattended_conninfo(map.names[shard], map.conninfos[shard]), 2) f;
        EXCEPTION WHEN OTHERS THEN
            problem := SQLERRM;
            PERFORM converge_internal.shard_disconnect(converge_internal.shard_links(ARRAY[shard]));
        END;
        RETURN NEXT;
    END LOOP;
END $$;
CREATE OR REPLACE FUNCTION converge_internal.tend_shards() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map := converge_internal.current_shard_map();
    has_work bool;
BEGIN
    IF converge_internal.shards_are_changing()
        OR NOT EXISTS (SELECT FROM pg_extension WHERE extname = 'dblink')
    THEN
        RETURN;
    END IF;
    PERFORM count(*) FROM converge_internal.shard_visit(map);
    PERFORM converge_internal.shard_note_places(map);
    -- once the writers of a move can go on, the rest of it needs all nodes of its two shards
    SELECT count(DISTINCT ROW(m.owners, m.conninfos, m.step)) > 1
        OR bool_or(m.step IN ('copying', 'paused', 'released') OR m.step IN ('moved', 'undoing')
            AND converge_internal.shard_is_complete(m.source)
            AND converge_internal.shard_is_complete(m.target)) INTO has_work
    FROM (SELECT (s.map).* FROM converge_internal.shard_maps(map) s) m WHERE m.version IS NOT NULL;
    IF has_work THEN
        map := converge_internal.shard_lock();
        IF map.step <> 'disputed' AND NOT converge_internal.shard_fence_disputes(map) THEN
            PERFORM converge.finish_move();
        END IF;
    END IF;
    PERFORM converge_internal.spread_shard_columns(map);
    PERFORM converge_internal.shard_disconnect();
END $$;
COMMENT ON FUNCTION converge_internal.tend_shards() IS
    'internal: finish an interrupted move, stop the use of buckets that two shards claim, and tell '
    'the routers which columns the shards have';
CREATE OR REPLACE FUNCTION converge_internal.shard_problems(OUT kind text, OUT shard text, OUT object text,
    OUT detail text, OUT is_minor bool) RETURNS SETOF record
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map := converge_internal.current_shard_map();
    own jsonb;
    ids jsonb;
BEGIN
    RETURN QUERY WITH visits AS MATERIALIZED (SELECT * FROM converge_internal.shard_visit(map))
    SELECT 'unreachable', map.names[v.shard], NULL, v.problem, false FROM visits v
    WHERE converge_internal.shard_link(v.shard) IS NULL;
    RETURN QUERY SELECT 'no host', map.names[s], NULL, NULL, false
    FROM unnest(converge_internal.shard_numbers(map)) s
    WHERE converge_internal.shard_link(s) IS NOT NULL
        AND converge_internal.shard_host_link(s) IS NULL;
    RETURN QUERY SELECT 'disputed', map.names[d.shard], d.buckets::text, NULL, false
    FROM (SELECT * FROM converge_internal.shard_disputes(map)
        INTERSECT SELECT * FROM converge_internal.shard_disputes(map)) d;
    own := converge_internal.shard_definitions_of(converge_internal.shard_link(map.this_shard));
    RETURN QUERY SELECT 'differs', map.names[s], d.name, d.kinds, d.are_minor
    FROM unnest(array_remove(converge_internal.shard_numbers(map), map.this_shard)) s,
        converge_internal.shard_differences(own,
            converge_internal.shard_definitions_of(converge_internal.shard_link(s))) d;
    RETURN QUERY SELECT 'ranges', c.one, c.other, NULL, false
    FROM converge_internal.shard_clashes(map) c WHERE NOT c.by_encoding;
    -- the ids are read before the sequences, which have passed all that they have generated
    ids := converge_internal.shard_ids_of(map, 1000, true);
    RETURN QUERY SELECT DISTINCT 'ids', map.names[s], (f::text[])[1], (f::text[])[2], false
    FROM unnest(converge_internal.shard_numbers(map)) s,
        unnest(converge_internal.shard_links(ARRAY[s])) link,
        unnest(CASE WHEN converge_internal.shard_has_function(link, 'shard_ids_ahead') THEN
            converge_internal.shard_query(link, format('SELECT ARRAY[sequence, "table"]::text[] '
                'FROM converge_internal.shard_ids_ahead(%L) WHERE will_recur', ids)) END) f;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge_internal.finding_auto_join_unfinished AS
    SELECT 'auto_join_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting converge.auto_join' AS subject,
            CASE WHEN w.node_name = n.node_name THEN w.problem
                ELSE concat(format('the server''s configuration has the node name "%s", but this database '
                    'is node "%s"', w.node_name, n.node_name), ': ' || w.problem) END AS finding,
            CASE WHEN w.node_name = n.node_name THEN 'It is tried again by itself. See the server log.'
                ELSE 'Only a copy of a node''s files takes a new name by itself. Otherwise give the '
                    'configuration the name of the database, and reload.' END AS hint,
            NULL AS command
        FROM converge_internal.auto_join_wish() w, converge.nodes n
        WHERE n.is_local AND n.state = 'active' AND (w.node_name <> n.node_name OR w.problem IS NOT NULL)) q;
COMMENT ON VIEW converge_internal.finding_auto_join_unfinished IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_auto_join_unfinished TO PUBLIC;
CREATE VIEW converge_internal.finding_auto_join_lists_no_member AS
    SELECT 'auto_join_lists_no_member'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting converge.peers' AS subject,
            'the server''s configuration lists no other member, so this node would not find its group '
                'if it were rebuilt empty' AS finding,
            format('Add an item for another member, such as "%s", and reload.', min(n.node_name)) AS hint,
            NULL AS command
        FROM converge_internal.auto_join_wish() w, converge.nodes n
        WHERE NOT n.is_local AND NOT n.witness AND n.state <> 'left'
        HAVING NOT bool_or(n.node_name = ANY (w.listed))) q;
COMMENT ON VIEW converge_internal.finding_auto_join_lists_no_member IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_auto_join_lists_no_member TO PUBLIC;
CREATE VIEW converge_internal.finding_ddl_failed AS
    SELECT 'ddl_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE r.error NOT LIKE 'migration "%" conflicts with %') q;
COMMENT ON VIEW converge_internal.finding_ddl_failed IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_ddl_failed TO PUBLIC;
CREATE VIEW converge_internal.finding_migration_conflict AS
    SELECT 'migration_conflict'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'command' AS subject,
            e.error AS finding,
            'Run this command on each node that reports the conflict. If one migration drops the object, '
                || 'the DROP wins; otherwise the later migration wins. Dropped values are kept in '
                || 'converge.conflicts.' AS hint,
            format('SELECT converge.settle_migration(%L);', split_part(e.error, '"', 2)) AS command
        FROM (SELECT CASE WHEN EXISTS (SELECT FROM converge_internal.quotable_commands q WHERE q.id = r.id)
                    THEN r.error ELSE split_part(r.error, ': Node "', 1) END AS error
                FROM converge.command_results r WHERE r.error IS NOT NULL
            UNION SELECT error FROM converge.stuck_entries
            UNION SELECT last_error FROM converge.stat_resync WHERE ended_at IS NULL) e
        WHERE e.error LIKE 'migration "%" conflicts with %') q;
COMMENT ON VIEW converge_internal.finding_migration_conflict IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_migration_conflict TO PUBLIC;
CREATE VIEW converge_internal.finding_ddl_pending AS
    SELECT 'ddl_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN p.error IS NULL THEN 'ok' ELSE 'warn' END AS level,
            'command' AS subject,
            CASE WHEN q.id IS NULL
                THEN format('replicated command %s of role "%s" has not finished yet', c.id, c.role)
                ELSE format('replicated command "%s" has not finished yet%s', q.beginning, ': ' || p.error)
                END AS finding,
            'The command runs in the background, and waits for older transactions; see pg_stat_activity. '
                || 'Later commands on the same table wait until it has finished.' AS hint,
            NULL AS command
        FROM converge.pending_commands p JOIN converge.commands c ON c.id = p.id
            LEFT JOIN converge_internal.quotable_commands q ON q.id = c.id) q;
COMMENT ON VIEW converge_internal.finding_ddl_pending IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_ddl_pending TO PUBLIC;
CREATE VIEW converge_internal.finding_migration_rows_twice AS
    SELECT 'migration_rows_twice'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('node "%s" has run the same migration, so the rows that it inserted may exist twice%s',
                split_part(l.origin, '~', 1),
                CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
                    THEN ': ' || converge_internal.some_of(array_agg(coalesce(l.key,
                        l.remote_row)::text)) END)
                AS finding,
            'See converge.conflicts (conflict_type "inserted_twice"). Delete the surplus rows on one node, '
                || format('then dismiss this finding with DELETE FROM converge.conflict_log '
                    || 'WHERE relid = %s AND conflict_type = %L;', l.relid, 'inserted_twice') AS hint,
            NULL AS command
        FROM converge.conflict_log l JOIN pg_class c ON c.oid = l.relid
        WHERE l.conflict_type = 'inserted_twice'
        GROUP BY l.relid, l.origin) q;
COMMENT ON VIEW converge_internal.finding_migration_rows_twice IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_migration_rows_twice TO PUBLIC;
CREATE VIEW converge_internal.finding_migration_waiting AS
    SELECT 'migration_waiting'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            coalesce('table ' || l."table"::text, 'command') AS subject,
            format('migration in process %s of node "%s" has been waiting for %s for %s s', l.pid,
                l.node_name, concat('process ' || l.blocking_pid || ' of ', 'node "', l.blocking_node, '"'),
                round(extract(epoch FROM clock_timestamp() - l.since))) AS finding,
            CASE WHEN l.blocking_pid IS NULL
                THEN format('Run converge.check() on node "%s".', l.blocking_node)
                ELSE format('Let that transaction finish, or call pg_terminate_backend(%s) on node "%s".',
                    l.blocking_pid, l.blocking_node) END
                || format(' To give up the migration instead, call pg_cancel_backend(%s) on node "%s".',
                    l.pid, l.node_name) AS hint,
            NULL AS command
        FROM converge.migration_locks l
        WHERE l.state = 'waiting' AND l.blocking_node IS NOT NULL
            AND l.since < clock_timestamp() - interval '5 s') q;
COMMENT ON VIEW converge_internal.finding_migration_waiting IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_migration_waiting TO PUBLIC;
CREATE VIEW converge_internal.finding_migration_holding AS
    SELECT 'migration_holding'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            coalesce('table ' || l."table"::text, 'all tables') AS subject,
            format('writers have been stopped for %s s by a migration %sof node "%s"; %s waiting here',
                round(extract(epoch FROM clock_timestamp() - min(l.since))), 'in process ' || l.pid || ' ',
                l.node_name, converge_internal.counted(max(l.waiting_sessions), 'session is',
                    'sessions are'))
                AS finding,
            CASE WHEN l.state = 'committed'
                THEN 'The migration has committed. The writers continue when this node has applied it.'
                ELSE format('Let the migration finish, or call pg_terminate_backend(%s) on node "%s".',
                    coalesce(l.pid::text, 'pid'), l.node_name) END AS hint,
            NULL AS command
        FROM converge.migration_locks l
        WHERE l.state <> 'waiting' AND l.mode <> 'ShareUpdateExclusiveLock'
            AND l.since < clock_timestamp() - interval '5 s'
        GROUP BY l.node_name, l.pid, l."table", l.state) q;
COMMENT ON VIEW converge_internal.finding_migration_holding IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_migration_holding TO PUBLIC;
CREATE VIEW converge_internal.finding_database_differs AS
    SELECT 'database_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN d.kind IN ('comment', 'connection limit') OR d.name IN (SELECT s.name
                    FROM pg_settings s WHERE s.category ~ '^(Resource|Query Tuning|Reporting|Statistics)')
                THEN 'ok' ELSE 'warn' END AS level,
            d.subject,
            format('%s is %s on this node, but %s on %s %s', d.subject,
                COALESCE('"' || d.here || '"', 'the default'),
                COALESCE('"' || d.there || '"', 'the default'),
                CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
                converge_internal.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name)))
                    AS finding,
            CASE WHEN d.kind = 'locale' THEN 'Text can be sorted and converted differently. '
                    || 'Replace one node with a database that has the locale of the others.'
                WHEN d.there IS NULL
                    THEN 'Call converge.check() on the peer, or restore the default on this node.'
                WHEN d.missing_role IS NOT NULL
                    THEN format('Create role %I, and run %s', d.missing_role, d.command)
                WHEN d.is_secret THEN format('With the value that the peer has, run %s', d.command)
                ELSE 'This command adopts the value of the peer.' END AS hint,
            CASE WHEN d.missing_role IS NULL AND NOT d.is_secret THEN d.command END AS command
        FROM converge_internal.current_facts f,
            converge_internal.property_differences(f.about -> 'properties') d
        WHERE d.is_compared
        GROUP BY d.kind, d.name, d.subject, d.here, d.there, d.command, d.is_secret, d.missing_role) q;
COMMENT ON VIEW converge_internal.finding_database_differs IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_database_differs TO PUBLIC;
CREATE VIEW converge_internal.finding_extension_rows_differ AS
    SELECT 'extension_rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN d.is_secret THEN 'ok' ELSE 'warn' END AS level,
            format('table %s', d.name) AS subject,
            format('rows of an extension differ on peer "%s": it has %s, and this node has %s',
                d.node_name, d.there, d.here) AS finding,
            'These rows are not replicated. Make the same change on every node.' AS hint,
            NULL AS command
        FROM converge_internal.undumped_differences() d
        WHERE d.kind = 'table') q;
COMMENT ON VIEW converge_internal.finding_extension_rows_differ IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_extension_rows_differ TO PUBLIC;
CREATE VIEW converge_internal.finding_user_mapping_differs AS
    SELECT 'user_mapping_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('user mapping %s', d.name) AS subject,
            format('user mapping %s on this node, but %s on peer "%s"',
                COALESCE('has the options (' || d.here || ')', 'does not exist'),
                COALESCE('has the options (' || d.there || ')', 'does not exist'), d.node_name) AS finding,
            'Options may be secret, and are not copied. Add what is missing with CREATE or ALTER USER '
                || 'MAPPING.' AS hint,
            NULL AS command
        FROM converge_internal.undumped_differences() d
        WHERE d.kind = 'user mapping') q;
COMMENT ON VIEW converge_internal.finding_user_mapping_differs IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_user_mapping_differs TO PUBLIC;
CREATE VIEW converge_internal.finding_function_not_in_path AS
    SELECT 'function_not_in_path'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT DISTINCT 'warn' AS level,
            format('table %s', u.relid::regclass) AS subject,
            format('function %s calls %I(), which is not in the search path of replicated changes',
                f.oid::regprocedure, called.proname) AS finding,
            'This command gives the calling function its own search path. If other roles can create '
                || 'objects in that schema, it is safer to schema-qualify the call instead.' AS hint,
            format('ALTER FUNCTION %s SET search_path = %s, pg_temp;',
                (pg_identify_object(f.tableoid, f.oid, 0)).identity,
                called.pronamespace::regnamespace) AS command
        FROM (SELECT tableoid, oid, conrelid FROM pg_constraint WHERE contype = 'c'
                UNION ALL SELECT 'pg_class'::regclass, indexrelid, indrelid FROM pg_index
                UNION ALL SELECT tableoid, oid, tgrelid FROM pg_trigger
                    WHERE tgenabled IN ('A', 'R') AND tgname !~ '^(~~|!)converge_'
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
            AND called.pronamespace NOT IN ('converge'::regnamespace, 'converge_internal'::regnamespace)) q;
COMMENT ON VIEW converge_internal.finding_function_not_in_path IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_function_not_in_path TO PUBLIC;
CREATE VIEW converge_internal.finding_ids_not_divided AS
    SELECT 'ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'sequences' AS subject,
            format('other nodes can generate the same ids for %s',
                converge_internal.some_of(array_agg(DISTINCT c.name))) AS finding,
            'Give each node its own sequence offset with converge.own_sequences().' AS hint,
            (SELECT f.command FROM converge_internal.free_id_share f) AS command
        FROM converge_internal.sequence_columns c
        WHERE c.is_undivided
        HAVING count(*) > 0) q;
COMMENT ON VIEW converge_internal.finding_ids_not_divided IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_ids_not_divided TO PUBLIC;
CREATE VIEW converge_internal.finding_peer_ids_not_divided AS
    SELECT 'peer_ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', o.node_name) AS subject,
            'peer has no sequence offset, so its sequences can overlap with those of this node' AS finding,
            format('Run converge.check() on node "%s" for the command.', o.node_name) AS hint,
            NULL AS command
        FROM converge_internal.id_shares o, converge.own_numbers s JOIN converge.node n USING (node_name)
        WHERE NOT o.is_local AND o.number IS NULL
            AND EXISTS (SELECT FROM converge_internal.sequence_columns)) q;
COMMENT ON VIEW converge_internal.finding_peer_ids_not_divided IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_peer_ids_not_divided TO PUBLIC;
CREATE VIEW converge_internal.finding_id_shares_overlap AS
    SELECT 'id_shares_overlap'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', o.node_name) AS subject,
            format('sequences overlap with those of the peer: it has sequence offset %s of %s, '
                || 'and this node has %s of %s', o.number, o.total, s.number, s.total) AS finding,
            CASE WHEN s.is_valid THEN format('Run converge.check() on node "%s" for the command.',
                    o.node_name)
                ELSE 'Give each node its own sequence offset with converge.own_sequences().' END AS hint,
            (SELECT f.command FROM converge_internal.free_id_share f) AS command
        FROM converge_internal.id_shares s JOIN converge_internal.id_shares o ON o.number = s.number
            OR o.total <> s.total
        WHERE s.is_local AND NOT o.is_local) q;
COMMENT ON VIEW converge_internal.finding_id_shares_overlap IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_id_shares_overlap TO PUBLIC;
CREATE VIEW converge_internal.finding_id_share_outside_range AS
    SELECT 'id_share_outside_range'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            CASE WHEN s.is_local THEN 'sequences' ELSE format('peer %s', s.node_name) END AS subject,
            format('%s can generate ids of another group: it has sequence offset %s of %s, but the '
                    || 'range is %s',
                CASE WHEN s.is_local THEN 'this node' ELSE 'peer' END, s.number, s.total, r.range)
                AS finding,
            CASE WHEN s.is_local THEN 'After this command, look for ids that also exist in another group.'
                ELSE format('Call converge.set_id_share_range(%L) on node "%s". That node needs '
                    || 'pg_converge 0.6.0 or later.', r.range, s.node_name) END AS hint,
            CASE WHEN s.is_local THEN format('SELECT converge.set_id_share_range(%L);', r.range) END
                AS command
        FROM converge_internal.id_shares s,
            (SELECT COALESCE(o.first_share || '-' || o.last_share,
                    (SELECT max(f.about #>> '{settings,converge.id_share_range,0}')
                        FROM converge_internal.current_facts f)) AS range
                FROM converge.id_share_range() o) r,
            regexp_match(r.range, '^([0-9]{1,4})-([0-9]{1,4})$') AS m (bounds)
        WHERE s.number NOT BETWEEN m.bounds[1]::int4 AND m.bounds[2]::int4 OR s.total < m.bounds[2]::int4) q;
COMMENT ON VIEW converge_internal.finding_id_share_outside_range IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_id_share_outside_range TO PUBLIC;
CREATE VIEW converge_internal.finding_ids_collided AS
    SELECT 'ids_collided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('%s because sequences of two nodes generated the same id',
                converge_internal.counted(count(DISTINCT l.key), 'row was overwritten',
                    'rows were overwritten'))
                AS finding,
            'Give each node its own sequence offset. Then bring back the lost rows with '
                || 'converge.restore(); see converge.losses.' AS hint,
            (SELECT f.command FROM converge_internal.free_id_share f) AS command
        FROM converge.conflict_log l
        WHERE l.conflict_type = 'insert_exists' AND l.local_row IS DISTINCT FROM l.remote_row
            AND l.relid IN (SELECT c.relid FROM converge_internal.sequence_columns c
                WHERE c.in_key AND (c.is_undivided OR (SELECT count(s.number) > 0
                    AND NOT bool_and(s.is_valid) FROM converge_internal.id_shares s)))
        GROUP BY l.relid) q;
COMMENT ON VIEW converge_internal.finding_ids_collided IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_ids_collided TO PUBLIC;
CREATE VIEW converge_internal.finding_ids_reused AS
    SELECT 'ids_reused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', l.relid::regclass) AS subject,
            format('%s because a restored, promoted or replaced node generated the same id again%s',
                converge_internal.counted(count(DISTINCT l.key), 'row was overwritten',
                    'rows were overwritten'),
                CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
                    THEN ': ' || converge_internal.some_of(array_agg(DISTINCT l.key::text)) END) AS finding,
            'Bring back the lost rows with converge.restore(); see converge.losses. Raise '
                || 'converge.id_margin.' AS hint,
            NULL AS command
        FROM converge.conflict_log l
        WHERE l.conflict_type = 'insert_exists'
            AND l.relid IN (SELECT c.relid FROM converge_internal.sequence_columns c WHERE c.in_key)
            AND NOT EXISTS (SELECT FROM converge_internal.lost_rows r
                WHERE r.relid = l.relid AND r.key = l.key AND r.acknowledged)
            AND EXISTS (SELECT FROM jsonb_object_keys(converge.vclock_to_jsonb(l.local_clock)) here,
                    jsonb_object_keys(converge.vclock_to_jsonb(l.remote_clock)) there
                WHERE here <> there AND (split_part(here, '~', 1) = split_part(there, '~', 1)
                    OR EXISTS (SELECT FROM converge.sequence_marks a JOIN converge.sequence_marks b
                            ON b.sequence = a.sequence AND b.share = a.share
                        WHERE a.replica_id = here AND b.replica_id = there AND a.kind = 'joined')
                    OR EXISTS (SELECT FROM converge.sequence_marks m, jsonb_each(l.key) k
                        WHERE m.replica_id IN (here, there) AND m.replica_id ~ '~'
                            AND m.kind IN ('drawn', 'reserved')
                            AND k.value BETWEEN SYMMETRIC to_jsonb(m.first) AND to_jsonb(m.last
                                + sign(m.last::numeric) * current_setting('converge.id_margin')::int4))))
        GROUP BY l.relid) q;
COMMENT ON VIEW converge_internal.finding_ids_reused IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_ids_reused TO PUBLIC;
CREATE VIEW converge_internal.finding_sequence_values_reused AS
    SELECT 'sequence_values_reused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
                AND b.kind IN ('drawn', 'reserved') AND b.replica_id > a.replica_id
            CROSS JOIN LATERAL (SELECT GREATEST(LEAST(a.first, a.last), LEAST(b.first, b.last)) AS low,
                LEAST(GREATEST(a.first, a.last), GREATEST(b.first, b.last)) AS high) o
            JOIN (pg_class s JOIN pg_namespace n ON n.oid = s.relnamespace) ON s.relkind = 'S'
                AND a.sequence = format('"%s"."%s"', replace(n.nspname, '"', '""'),
                    replace(s.relname, '"', '""'))
        WHERE a.kind IN ('drawn', 'reserved') AND o.low <= o.high
            AND LEAST(a.stamp, b.stamp)
                > 1e6 * extract(epoch FROM now() - interval '7 days' - timestamptz '2000-01-01 00:00+00')
            AND (SELECT count(*) FROM converge_internal.stat_get_nodes() m WHERE m.node_name
                IN (split_part(a.replica_id, '~', 1), split_part(b.replica_id, '~', 1))) < 2
        GROUP BY s.oid, a.replica_id, b.replica_id) q;
COMMENT ON VIEW converge_internal.finding_sequence_values_reused IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_sequence_values_reused TO PUBLIC;
CREATE VIEW converge_internal.finding_sequence_differs AS
    SELECT 'sequence_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('sequence %s', b.sequence::regclass) AS subject,
            format('ids can overlap with those of peer "%s", where the %s', f.node_name,
                CASE WHEN t.value -> 0 = b.blocks -> 0 THEN 'start differs'
                    ELSE format('increment is %s', t.value -> 0) END) AS finding,
            'Run the same ALTER SEQUENCE on every node.' AS hint,
            NULL AS command
        FROM converge_internal.current_facts f
            CROSS JOIN jsonb_each(f.about -> 'blocks') t
            JOIN converge_internal.sequence_blocks b ON b.name = t.key AND b.blocks <> t.value) q;
COMMENT ON VIEW converge_internal.finding_sequence_differs IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_sequence_differs TO PUBLIC;
CREATE VIEW converge_internal.finding_ids_running_out AS
    SELECT 'ids_running_out'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN s.percent >= 95 THEN 'fail' ELSE 'warn' END AS level,
            format('sequence %s', s.sequence) AS subject,
            format('%s%% of its ids are used', s.percent) AS finding,
            'Change the sequence and its columns to a wider type, which rewrites their tables. If DDL is '
                || 'not replicated, do so on every node.' AS hint,
            s.command
        FROM converge_internal.scarce_sequences() s) q;
COMMENT ON VIEW converge_internal.finding_ids_running_out IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_ids_running_out TO PUBLIC;
CREATE VIEW converge_internal.finding_key_pending AS
    SELECT 'key_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', t."table") AS subject,
            'table has a primary key, but is still replicated without a key' AS finding,
            'Run this command on one node, when all nodes have the primary key and are in sync.' AS hint,
            format('SELECT converge.change_key(%L);', converge_internal.qualified(t."table")) AS command
        FROM converge.tables t
        WHERE t.keyless AND EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = t."table" AND i.indisprimary AND i.indimmediate AND i.indisvalid
                AND NOT i.indisexclusion)) q;
COMMENT ON VIEW converge_internal.finding_key_pending IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_key_pending TO PUBLIC;
CREATE VIEW converge_internal.finding_key_changing AS
    SELECT 'key_changing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE n.state WHEN 'unreachable' THEN 'fail' ELSE 'warn' END AS level,
            format('table %s', h.relid::regclass) AS subject,
            format('writers wait while node "%s" is changing the table''s key', n.node_name) AS finding,
            CASE n.state WHEN 'unreachable'
                THEN 'Start that node, or call converge.forget_peer() if it is permanently lost.'
                ELSE 'Wait for the migration on that node, or cancel it.' END AS hint,
            NULL AS command
        FROM (SELECT DISTINCT k.relid FROM converge.key_holds k WHERE k.relid <> 0) h
            JOIN converge.nodes n ON n.node_name = converge_internal.key_holder(h.relid)) q;
COMMENT ON VIEW converge_internal.finding_key_changing IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_key_changing TO PUBLIC;
CREATE VIEW converge_internal.finding_key_change_missed AS
    SELECT 'key_change_missed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %I.%I', n.facts ->> 'schema', n.facts ->> 'table') AS subject,
            'the other nodes changed the key before the table was replicated on this node' AS finding,
            'Run the same migration on this node.' AS hint,
            NULL AS command
        FROM converge.command_results r JOIN converge.notes n ON n.id = r.id
        WHERE r.error IS NOT NULL AND n.kind = 'key_change') q;
COMMENT ON VIEW converge_internal.finding_key_change_missed IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_key_change_missed TO PUBLIC;
CREATE VIEW converge_internal.finding_log_nearly_full AS
    SELECT 'log_nearly_full'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE n.log_bytes > 0.8 * pg_size_bytes(current_setting('converge.max_log_size'))) q;
COMMENT ON VIEW converge_internal.finding_log_nearly_full IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_log_nearly_full TO PUBLIC;
CREATE VIEW converge_internal.finding_log_expires AS
    SELECT 'log_expires'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('node %s', h.node_name) AS subject,
            format('changes retained for the node can be removed after %s',
                date_trunc('second', h.expires_at)) AS finding,
            'Reconnect the node before then, remove it with converge.forget_peer() if it is permanently '
                || 'gone, or increase converge.max_hint_age.' AS hint,
            NULL AS command
        FROM converge.hints h
        WHERE NOT h.available AND h.kept_entries > 0
            AND h.expires_at < now() + current_setting('converge.max_hint_age', true)::interval / 2
            AND NOT EXISTS (SELECT FROM converge.nodes_away() a
                WHERE a.node_name = h.node_name AND a.due_at < h.expires_at)) q;
COMMENT ON VIEW converge_internal.finding_log_expires IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_log_expires TO PUBLIC;
CREATE VIEW converge_internal.finding_replica_ids_low AS
    SELECT 'replica_ids_low'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'replica ids' AS subject,
            format('%s of 1024 replica ids are in use', count(*)) AS finding,
            'See "Replica ids" in docs/operations/monitoring.md.' AS hint,
            NULL AS command
        FROM converge.origins
        HAVING count(*) > 768) q;
COMMENT ON VIEW converge_internal.finding_replica_ids_low IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_replica_ids_low TO PUBLIC;
CREATE VIEW converge_internal.finding_link_failed AS
    SELECT 'link_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            concat('could not receive changes', ': ' || p.last_error) AS finding,
            'Correct the problem; the connection is retried automatically. '
                || 'See docs/operations/troubleshooting.md.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'failed' AND p.name NOT IN (SELECT a.node_name FROM converge.nodes_away() a)) q;
COMMENT ON VIEW converge_internal.finding_link_failed IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_link_failed TO PUBLIC;
CREATE VIEW converge_internal.finding_apply_failed AS
    SELECT 'apply_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            format('could not apply all changes: %s', p.last_error) AS finding,
            'Correct the problem; apply is retried automatically. '
                || 'See also blocked_by in converge.stat_peers.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'streaming' AND p.last_error IS NOT NULL) q;
COMMENT ON VIEW converge_internal.finding_apply_failed IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_apply_failed TO PUBLIC;
CREATE VIEW converge_internal.finding_apply_bound AS
    SELECT 'apply_bound'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'this node is behind because it applies changes more slowly than they arrive' AS finding,
            'See "Keeping up" in docs/start/sizing.md.' AS hint,
            NULL AS command
        FROM converge.stat_peers p JOIN converge.stat_apply() a ON a.name = p.name
        WHERE a.busy > 0.8 AND p.lag_seconds > 10 AND p.last_error IS NULL
            AND COALESCE(cardinality(p.blocked_by), 0) = 0) q;
COMMENT ON VIEW converge_internal.finding_apply_bound IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_apply_bound TO PUBLIC;
CREATE VIEW converge_internal.finding_link_paused AS
    SELECT 'link_paused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'replication from this peer is paused' AS finding,
            NULL AS hint,
            format('SELECT converge.peer_resume(%L);', p.name) AS command
        FROM converge.stat_peers p
        WHERE p.state = 'paused' AND current_setting('converge.exchange', true) = 'on') q;
COMMENT ON VIEW converge_internal.finding_link_paused IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_link_paused TO PUBLIC;
CREATE VIEW converge_internal.finding_link_one_way AS
    SELECT 'link_one_way'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', f.node_name) AS subject,
            'peer does not connect to this node, and receives its changes only through other nodes'
                AS finding,
            format('On node "%s", call converge.add_peer() for "%s".', f.node_name, n.node_name) AS hint,
            NULL AS command
        FROM converge_internal.current_facts f, converge.node n
        WHERE NOT (f.about -> 'peers') ? n.node_name) q;
COMMENT ON VIEW converge_internal.finding_link_one_way IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_link_one_way TO PUBLIC;
CREATE VIEW converge_internal.finding_clock_skew AS
    SELECT 'clock_skew'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN abs(p.clock_ahead) * 1000 > s.setting::float8 THEN 'fail' ELSE 'warn' END AS level,
            format('peer %s', p.name) AS subject,
            format('clock is %s s %s the local clock', round(abs(p.clock_ahead)::numeric, 1),
                CASE WHEN p.clock_ahead > 0 THEN 'ahead of' ELSE 'behind' END) AS finding,
            'Run NTP on both servers. '
                || 'Beyond converge.max_clock_skew, changes from the node that is ahead are delayed.'
                    AS hint,
            NULL AS command
        FROM converge.stat_peers p, pg_settings s
        WHERE s.name = 'converge.max_clock_skew' AND abs(p.clock_ahead) > 1) q;
COMMENT ON VIEW converge_internal.finding_clock_skew IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_clock_skew TO PUBLIC;
CREATE VIEW converge_internal.finding_entry_stuck AS
    SELECT 'entry_stuck'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
            AND s.error NOT LIKE 'migration "%" conflicts with %') q;
COMMENT ON VIEW converge_internal.finding_entry_stuck IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_entry_stuck TO PUBLIC;
CREATE VIEW converge_internal.finding_resync_running AS
    SELECT 'resync_running'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', r.peer) AS subject,
            format('resync is %s rows: %s of %s received, %s merged',
                r.state, r.rows_received, r.rows_total, r.rows_merged) AS finding,
            'Wait for it to finish; see converge.stat_resync.' AS hint,
            NULL AS command
        FROM converge.stat_resync r
        WHERE r.active) q;
COMMENT ON VIEW converge_internal.finding_resync_running IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_resync_running TO PUBLIC;
CREATE VIEW converge_internal.finding_resync_failed AS
    SELECT 'resync_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', r.peer) AS subject,
            format('could not continue resync: %s', r.last_error) AS finding,
            'Correct the problem; the resync is then retried. See also converge.stuck_entries.' AS hint,
            NULL AS command
        FROM converge.stat_resync r
        WHERE r.ended_at IS NULL AND NOT r.active AND r.last_error IS NOT NULL) q;
COMMENT ON VIEW converge_internal.finding_resync_failed IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_resync_failed TO PUBLIC;
CREATE VIEW converge_internal.finding_migration_wrote_twice AS
    SELECT 'migration_wrote_twice'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', t.relid::regclass) AS subject,
            format('the migration that wrote to the table here at %s has also run on %s, so its rows were '
                || 'written more than once', date_trunc('second', max(t.ran_at)),
                converge_internal.some_of(array_agg(DISTINCT format('node "%s"', node_name))))
                AS finding,
            'Values may have been converted or counted twice, rows doubled, and writes of users undone. '
                || 'Correct them on one node, and see converge.losses, before you run this command.'
                AS hint,
            format('SELECT converge.acknowledge_migrations(%L);', converge_internal.qualified(t.relid))
                AS command
        FROM converge_internal.repeated_migrations t
            JOIN converge_internal.replicated_names r USING (relid),
            unnest(t.nodes) node_name
        GROUP BY t.relid) q;
COMMENT ON VIEW converge_internal.finding_migration_wrote_twice IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_migration_wrote_twice TO PUBLIC;
CREATE VIEW converge_internal.finding_writes_stayed_local AS
    SELECT 'writes_stayed_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', w.relid::regclass) AS subject,
            format('writes since %s were not replicated, because of %s',
                date_trunc('second', min(w.since)),
                string_agg(DISTINCT CASE WHEN w.as_replica THEN 'session_replication_role = replica'
                    ELSE 'disabled triggers' END, ' and ')) AS finding,
            format('This query lists the rows that differ. Call converge.repair(%L, %L, keep), where keep '
                || 'is ''here'' for this node''s version or ''there'' for the peer''s. Do so before '
                || 'the daily automatic comparison, which would insert the deleted rows again.',
                converge_internal.qualified(w.relid), p.name)
                || CASE WHEN current_setting('converge.always_capture', true) = 'on' THEN ''
                    ELSE ' To replicate such writes, set converge.always_capture.' END AS hint,
            format('SELECT * FROM converge.compare(%L, %L);', converge_internal.qualified(w.relid), p.name)
                AS command
        FROM converge.local_writes w
            JOIN converge_internal.replicated_names r USING (relid),
            (SELECT s.name FROM converge.stat_get_peers() s
                WHERE s.name NOT IN (SELECT n.node_name FROM converge.roster n WHERE n.witness)
                ORDER BY s.state <> 'streaming', s.name LIMIT 1) p
        WHERE NOT EXISTS (SELECT FROM converge.comparisons c
            WHERE c.relid = w.relid AND c.peer IS NOT NULL AND c.compared_at > w.since)
        GROUP BY w.relid, p.name) q;
COMMENT ON VIEW converge_internal.finding_writes_stayed_local IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_writes_stayed_local TO PUBLIC;
CREATE VIEW converge_internal.finding_triggers_outdated AS
    SELECT 'triggers_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting converge.always_capture' AS subject,
            format('writes with session_replication_role = replica are not replicated for %s',
                converge_internal.some_of(array_agg(r.name ORDER BY r.name))) AS finding,
            'The replication triggers of these tables were created by an earlier release. Each call '
                || 'briefly blocks writes to its table.' AS hint,
            string_agg(format('SELECT converge.upgrade_triggers(%L);', r.name), ' ' ORDER BY r.name)
                AS command
        FROM converge_internal.replicated_names r
            JOIN pg_trigger t ON t.tgrelid = r.relid AND t.tgname = '!converge_capture'
        WHERE t.tgenabled = 'O' AND current_setting('converge.always_capture', true) = 'on'
        HAVING count(*) > 0) q;
COMMENT ON VIEW converge_internal.finding_triggers_outdated IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_triggers_outdated TO PUBLIC;
CREATE VIEW converge_internal.finding_data_lost AS
    SELECT 'data_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', COALESCE(string_agg(l.dropped, ', '), l.relid::regclass::text)) AS subject,
            format('conflicts have probably lost data: %s', string_agg(concat(
                    converge_internal.counted(l.rows, 'row', 'rows'), ' ', COALESCE(k.text, l.kind),
                    ' (' || converge_internal.some_of(l.columns) || ')',
                    CASE l.kind WHEN 'revived' THEN ' (perhaps without the rows of ' || (
                        SELECT converge_internal.some_of(array_agg(DISTINCT f.conrelid::regclass::text))
                        FROM pg_constraint f
                        WHERE f.confrelid = l.relid AND f.contype = 'f' AND f.conparentid = 0)
                        || ' that referred to it)' END), ', ' ORDER BY l.kind)) AS finding,
            CASE WHEN p.proven ~ '^SELECT converge.restore'
                    THEN 'The sequences of two nodes have generated the same keys. This command inserts '
                        || 'the replaced rows again, with new keys.'
                WHEN p.proven IS NOT NULL OR max(l.dropped) IS NOT NULL
                    THEN concat_ws(' ', 'This command lists the losses and marks them as reviewed, which '
                            || 'ends the warning. Its second argument is the id of the latest loss, so any '
                            || 'newer loss will still be reported. The losses remain in converge.losses.',
                        string_agg(DISTINCT k.remedy, ' '), 'To avoid such losses, choose:' || p.lines)
                ELSE concat_ws(' ', 'This query shows what was lost, and what was kept in its place.',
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
                        AS columns, string_agg(DISTINCT dropped_table, ', ') AS dropped
                FROM converge.loss_log
                WHERE NOT acknowledged AND (column_name IS NULL OR (relid, column_name) NOT IN (
                    SELECT relid, column_name FROM converge_internal.raised_numbers
                    WHERE seems_to_count AND NOT has_strategy
                    UNION ALL
                    SELECT "table", column_name FROM converge.strategies WHERE strategy = 'lww'))
                GROUP BY relid, kind) l
            LEFT JOIN (VALUES
                ('overwritten', 'with an overwritten value',
                    'To get an overwritten value back, write it again with UPDATE.'),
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
                ('column_dropped', 'with a value for a dropped column',
                    'If you need data of a dropped column or table, copy it from converge.losses.'),
                ('table_dropped', 'written while the table was dropped',
                    'If you need data of a dropped column or table, copy it from converge.losses.')
                ) k (kind, text, remedy) USING (kind)
            JOIN (SELECT t.relid, c.proven, c.lines
                FROM (SELECT DISTINCT relid FROM converge.loss_log WHERE NOT acknowledged) t,
                    converge_internal.printed_choices(t.relid, 'data_lost') c OFFSET 0) p USING (relid)
        WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY l.relid, p.proven, p.lines) q;
COMMENT ON VIEW converge_internal.finding_data_lost IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_data_lost TO PUBLIC;
CREATE VIEW converge_internal.finding_number_lost AS
    SELECT 'number_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', n.relid::regclass) AS subject,
            format('column %I was changed on two nodes, and may now be wrong', n.column_name) AS finding,
            'This query shows the lost and the kept values. The right repair depends on what the column is '
                || 'used for.'
                || ' converge.acknowledge() ends this warning until the next conflict.'
                || COALESCE(' Choose:' || p.lines,
                    ' The table''s owner can correct the values, and choose with converge.set_strategy() '
                        || 'whether concurrent changes add up, the highest value wins, or the later write '
                        || 'wins.') AS hint,
            format('SELECT key, lost, kept FROM converge.losses WHERE "table" = %L::regclass '
                || 'AND column_name = %L AND NOT acknowledged;', converge_internal.qualified(n.relid),
                n.column_name) AS command
        FROM (SELECT * FROM converge_internal.raised_numbers
                WHERE is_open AND seems_to_count OFFSET 0) n,
            converge_internal.printed_choices(n.relid, 'number_lost', n.column_name) p
        WHERE NOT n.has_strategy OR p.lines IS NOT NULL) q;
COMMENT ON VIEW converge_internal.finding_number_lost IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_number_lost TO PUBLIC;
CREATE VIEW converge_internal.finding_creation_unfinished AS
    SELECT 'creation_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', current_setting('converge.node_name')) AS subject,
            'converge.create_group() has not finished, so no node can join' AS finding,
            'If the call has failed or was canceled, call it again.' AS hint,
            NULL AS command
        FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase
        WHERE d.datname = current_database() AND s.setrole = 0
            AND EXISTS (SELECT FROM unnest(s.setconfig) c WHERE starts_with(c, 'converge.accept_peers='))
            AND NOT EXISTS (SELECT FROM converge.roster)
            AND NOT EXISTS (SELECT FROM converge.stat_get_members())) q;
COMMENT ON VIEW converge_internal.finding_creation_unfinished IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_creation_unfinished TO PUBLIC;
CREATE VIEW converge_internal.finding_join_unfinished AS
    SELECT 'join_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', n.node_name) AS subject,
            'node has not finished joining, and rejects writes' AS finding,
            'See converge.stat_join. If converge.join_group() has failed or was canceled, call it again.'
                AS hint,
            NULL AS command
        FROM converge.nodes n
        WHERE n.is_local AND n.state = 'joining') q;
COMMENT ON VIEW converge_internal.finding_join_unfinished IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_join_unfinished TO PUBLIC;
CREATE VIEW converge_internal.finding_node_left AS
    SELECT 'node_left'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', n.node_name) AS subject,
            'node has left its group, and rejects writes' AS finding,
            'To rejoin, use a new database and a new name.' AS hint,
            NULL AS command
        FROM converge.nodes n
        WHERE n.is_local AND n.state = 'left') q;
COMMENT ON VIEW converge_internal.finding_node_left IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_node_left TO PUBLIC;
CREATE VIEW converge_internal.finding_peer_removed AS
    SELECT 'peer_removed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'peer is no longer a member of the group, but is still in converge.peers' AS finding,
            NULL AS hint,
            format('SELECT converge.remove_peer(%L);', p.name) AS command
        FROM converge.stat_get_peers() p JOIN converge.stat_get_members() m ON m.node_name = p.name
        WHERE m.forgotten) q;
COMMENT ON VIEW converge_internal.finding_peer_removed IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_peer_removed TO PUBLIC;
CREATE VIEW converge_internal.finding_node_duplicated AS
    SELECT 'node_duplicated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', d.node_name) AS subject,
            concat('two servers are running under this node name',
                ', and the one at ' || d.client_host || ' is refused') AS finding,
            'Stop the copy, or set converge.exchange to off there. After a failover, stop the old primary.'
                AS hint,
            NULL AS command
        FROM converge.duplicate_nodes() d) q;
COMMENT ON VIEW converge_internal.finding_node_duplicated IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_node_duplicated TO PUBLIC;
CREATE VIEW converge_internal.finding_node_name_unknown AS
    SELECT 'node_name_unknown'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            u.subject,
            format('%s names node "%s", which is not a member of the group', u.user_of_name, u.name)
                AS finding,
            concat(u.effect, ' Unless that node is yet to join, take the exact name from converge.nodes.')
                AS hint,
            NULL AS command
        FROM (SELECT 'setting converge.topology' AS subject, 'the setting' AS user_of_name,
                    split_part(place, '=', 1) AS name,
                    'If the name is misspelled, a node may be counted in the wrong datacenter.' AS effect
                FROM converge_internal.group_settings() s, string_to_table(s.value, ', ') place
                WHERE s.name = 'converge.topology'
                UNION ALL
                SELECT format('table %s', t.tgrelid::regclass), format('trigger "%s"', t.tgname),
                    split_part(encode(t.tgargs, 'escape'), E'\\000', 1),
                    'The trigger rejects writes on all nodes.'
                FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
                WHERE p.proname = 'only_at' AND p.pronamespace = 'converge'::regnamespace
                    AND t.tgparentid = 0 AND t.tgenabled <> 'D') u
        WHERE EXISTS (SELECT FROM converge.nodes n WHERE n.is_local AND n.state = 'active')
            AND u.name NOT IN (SELECT n.node_name FROM converge_internal.stat_get_nodes() n
                UNION ALL SELECT p.name FROM converge.stat_get_peers() p)) q;
COMMENT ON VIEW converge_internal.finding_node_name_unknown IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_node_name_unknown TO PUBLIC;
CREATE VIEW converge_internal.finding_subscription_missing AS
    SELECT 'subscription_missing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'subscribed copies' AS subject,
            format('no subscription on this node writes to %s',
                converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
            'Run CREATE SUBSCRIPTION on this node, or ALTER SUBSCRIPTION ... REFRESH PUBLICATION for a new '
                || 'table. See "Regions" in docs/applications/regions.md.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'missing'
        HAVING count(*) > 0) q;
COMMENT ON VIEW converge_internal.finding_subscription_missing IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_subscription_missing TO PUBLIC;
CREATE VIEW converge_internal.finding_subscription_disabled AS
    SELECT 'subscription_disabled'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('subscription %s', c.subscription) AS subject,
            'subscription is disabled, so the copies of shared tables fall behind' AS finding,
            'If an error has disabled the subscription, see the server log first.' AS hint,
            format('ALTER SUBSCRIPTION %I ENABLE;', c.subscription) AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'disabled'
        GROUP BY c.subscription) q;
COMMENT ON VIEW converge_internal.finding_subscription_disabled IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_subscription_disabled TO PUBLIC;
CREATE VIEW converge_internal.finding_subscription_stuck AS
    SELECT 'subscription_stuck'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('subscription %s', c.subscription) AS subject,
            format('subscription does not apply the changes of %s',
                converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
            'See the server log for an error, or pg_locks for a lock that the subscription waits for. If '
                || 'the publisher or the replication slot is lost, load the copies again; see "Regions" in '
                || 'docs/applications/regions.md.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'stuck'
        GROUP BY c.subscription) q;
COMMENT ON VIEW converge_internal.finding_subscription_stuck IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_subscription_stuck TO PUBLIC;
CREATE VIEW converge_internal.finding_subscription_loading AS
    SELECT 'subscription_loading'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('subscription %s', c.subscription) AS subject,
            format('subscription has not yet copied the rows of %s',
                converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
            'Keep clients away from this node until the rows are copied.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'loading'
        GROUP BY c.subscription) q;
COMMENT ON VIEW converge_internal.finding_subscription_loading IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_subscription_loading TO PUBLIC;
CREATE VIEW converge_internal.finding_peer_subscription_failed AS
    SELECT 'peer_subscription_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', f.node_name) AS subject,
            format('subscription of the peer is %s, so its copies of shared tables fall behind',
                f.about ->> 'subscription') AS finding,
            format('Run converge.check() on node "%s".', f.node_name) AS hint,
            NULL AS command
        FROM converge_internal.current_facts f
        WHERE f.about ->> 'subscription' IN ('missing', 'disabled', 'stuck')) q;
COMMENT ON VIEW converge_internal.finding_peer_subscription_failed IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_peer_subscription_failed TO PUBLIC;
CREATE VIEW converge_internal.finding_copy_may_be_stale AS
    SELECT 'copy_may_be_stale'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('subscription %s', c.subscription) AS subject,
            'this node was restored or promoted, so its copies of shared tables may lack changes'
                AS finding,
            'Load the copies again; see "Regions" in docs/applications/regions.md. This finding ends after '
                || 'a week.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.may_be_stale
        GROUP BY c.subscription) q;
COMMENT ON VIEW converge_internal.finding_copy_may_be_stale IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_copy_may_be_stale TO PUBLIC;
CREATE VIEW converge_internal.finding_copy_writable AS
    SELECT 'copy_writable'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT DISTINCT 'warn' AS level,
            format('table %s', r.root) AS subject,
            'subscribed copy does not refuse all writes' AS finding,
            'A trigger is disabled, or is missing on a new partition.' AS hint,
            format('SELECT converge.make_subscribed_copy(%L);', converge_internal.qualified(r.root))
                AS command
        FROM converge.subscribed_copies c,
            LATERAL (SELECT COALESCE(pg_partition_root(c."table"), c."table") AS root) r
        WHERE NOT c.refuses_writes) q;
COMMENT ON VIEW converge_internal.finding_copy_writable IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_copy_writable TO PUBLIC;
CREATE VIEW converge_internal.finding_rights_stranded AS
    SELECT 'rights_stranded'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', s."table") AS subject,
            format('in %s, "%s" holds rights of column "%s", and no node can spend them',
                converge_internal.counted(s.rows, 'row', 'rows'), s.replica, s.column_name) AS finding,
            CASE WHEN s.heir IS NULL
                THEN 'No node of the group has that name. Run this on one node only.'
                ELSE format('They pass to node "%s" once it has heard from all other nodes. If a node is '
                    || 'lost for good, call converge.forget_peer() for it.', s.heir) END AS hint,
            CASE WHEN s.heir IS NULL
                THEN format('UPDATE %1$s SET %2$I = converge.take_rights(%2$I, %3$L) WHERE EXISTS '
                    || '(SELECT FROM converge.rights(%2$I) r WHERE r.replica = %3$L AND r.amount > 0);',
                    s."table", s.column_name, s.replica) END AS command
        FROM converge_internal.stranded_rights() s) q;
COMMENT ON VIEW converge_internal.finding_rights_stranded IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_rights_stranded TO PUBLIC;
CREATE VIEW converge_internal.finding_rows_quarantined AS
    SELECT 'rows_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', q.relid::regclass) AS subject,
            converge_internal.counted(q.rows, 'row is quarantined', 'rows are quarantined') AS finding,
            'This query lists the quarantined rows. Each violates a constraint, and returns to the table '
                || 'automatically once it no longer does.'
                || COALESCE(' converge.preview_unite() and preview_restore() show what a repair would '
                        || 'change. After a repair, restart applications that cache these rows. Choose:'
                        || p.lines,
                    ' The table''s owner can merge a row with its duplicate using converge.unite(), '
                        || 'insert it with other values using converge.restore(), or remove it using '
                        || 'converge.discard().') AS hint,
            format('SELECT key, "row", reason, detail FROM converge.quarantined_rows '
                || 'WHERE "table" = %L::regclass;', converge_internal.qualified(q.relid)) AS command
        FROM (SELECT relid, count(*) AS rows FROM converge.quarantine GROUP BY relid) q,
            converge_internal.printed_choices(q.relid, 'rows_quarantined') p) q;
COMMENT ON VIEW converge_internal.finding_rows_quarantined IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_rows_quarantined TO PUBLIC;
CREATE VIEW converge_internal.finding_rows_differ AS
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
        GROUP BY d.relid, d.peer) q;
COMMENT ON VIEW converge_internal.finding_rows_differ IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_rows_differ TO PUBLIC;
CREATE VIEW converge_internal.finding_rows_outvoted AS
    SELECT 'rows_outvoted'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', d.relid::regclass) AS subject,
            format('about %s rows differ from those of most nodes, so this node is not ready', d.outvoted)
                AS finding,
            'These are too many to replace automatically. Look at them with converge.compare(). If the '
                || 'other nodes are right, this command takes their version.' AS hint,
            format('SELECT converge.repair(%L, %L, keep => ''there'');',
                converge_internal.qualified(d.relid), c.peer) AS command
        FROM converge.damage d JOIN converge.comparisons c USING (relid)
        WHERE d.outvoted > 0) q;
COMMENT ON VIEW converge_internal.finding_rows_outvoted IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_rows_outvoted TO PUBLIC;
CREATE VIEW converge_internal.finding_index_damaged AS
    SELECT 'index_damaged'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', d.relid::regclass) AS subject,
            format('index %s does not match the rows', i.oid::regclass) AS finding,
            'Queries may miss rows, and a key may be stored twice. If this command finds such a key, '
                || 'delete one of its rows by ctid, with session_replication_role = replica and '
                || 'converge.always_capture = off.' AS hint,
            format('REINDEX TABLE %s;', converge_internal.qualified(d.relid)) AS command
        FROM converge.damage d JOIN pg_class i ON i.relfilenode = d.index_file
        WHERE d.outvoted = 0) q;
COMMENT ON VIEW converge_internal.finding_index_damaged IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_index_damaged TO PUBLIC;
CREATE VIEW converge_internal.finding_rows_orphaned AS
    SELECT 'rows_orphaned'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', o."table") AS subject,
            format('rows violate foreign key "%s": their parent is not in table %s',
                o.foreign_key, o.parent) AS finding,
            'This query lists the orphans, and says whether each parent row is quarantined or missing. '
                || 'Repair a quarantined parent like any other quarantined row. A missing parent has '
                || 'usually been deleted on one node while another node added a child row.'
                || COALESCE(' Choose:' || p.lines, ' The table''s owner can bring the parent back with '
                    || 'converge.restore(), or delete the orphans.') AS hint,
            format('SELECT * FROM converge.orphans(%L);', converge_internal.qualified(o."table")) AS command
        FROM (SELECT DISTINCT * FROM converge_internal.tables_with_orphans()) o,
            converge_internal.printed_choices(o."table", 'rows_orphaned', o.foreign_key) p) q;
COMMENT ON VIEW converge_internal.finding_rows_orphaned IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_rows_orphaned TO PUBLIC;
CREATE VIEW converge_internal.finding_changes_quarantined AS
    SELECT 'changes_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', q.table_name) AS subject,
            format('%s set aside, the first from entry %s of %s: %s %s',
                converge_internal.counted(n.changes, 'replicated change is', 'replicated changes are'),
                q.seq, q.origin, q.operation,
                CASE WHEN pg_has_role('pg_read_all_stats', 'USAGE') THEN concat_ws(': ', q.key, q.error)
                    ELSE '<insufficient privilege>' END) AS finding,
            'Correct the problem first; see converge.quarantined_changes. The changes are also retried '
                || 'automatically.' AS hint,
            'SELECT converge.retry_quarantined();' AS command
        FROM (SELECT min(id) AS id, count(*) AS changes FROM converge.change_quarantine
                GROUP BY table_name) n
            JOIN converge.change_quarantine q USING (id)) q;
COMMENT ON VIEW converge_internal.finding_changes_quarantined IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_changes_quarantined TO PUBLIC;
CREATE VIEW converge_internal.finding_exchange_off AS
    SELECT 'exchange_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting converge.exchange' AS subject,
            'replication is turned off for all databases of this server' AS finding,
            'Unless this server is a test copy, set converge.exchange to on and reload.' AS hint,
            NULL AS command
        WHERE current_setting('converge.exchange', true) = 'off') q;
COMMENT ON VIEW converge_internal.finding_exchange_off IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_exchange_off TO PUBLIC;
CREATE VIEW converge_internal.finding_ready_off AS
    SELECT 'ready_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting converge.ready' AS subject,
            'load balancers are told to send clients to other nodes' AS finding,
            'Run this command when the maintenance is done.' AS hint,
            format(CASE WHEN s.source = 'database' THEN 'ALTER DATABASE %I RESET converge.ready;'
                    ELSE 'ALTER DATABASE %I SET converge.ready = on;' END,
                current_database()) AS command
        FROM pg_settings s
        WHERE s.name = 'converge.ready' AND s.setting = 'off') q;
COMMENT ON VIEW converge_internal.finding_ready_off IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_ready_off TO PUBLIC;
CREATE VIEW converge_internal.finding_durability_off AS
    SELECT 'durability_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('setting %s', s.name) AS subject,
            format('%s is off, so an operating system crash can lose or corrupt data', s.name) AS finding,
            'Set it to on and reload.' AS hint,
            NULL AS command
        FROM pg_settings s
        WHERE s.name IN ('fsync', 'full_page_writes') AND s.setting = 'off') q;
COMMENT ON VIEW converge_internal.finding_durability_off IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_durability_off TO PUBLIC;
CREATE VIEW converge_internal.finding_replica_role_default AS
    SELECT 'replica_role_default'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting session_replication_role' AS subject,
            CASE WHEN r.rolname IS NULL THEN 'writes of all new sessions are not replicated'
                ELSE format('writes of role "%s" are not replicated', r.rolname) END AS finding,
            'Set session_replication_role only in the sessions that need it.' AS hint,
            format('ALTER ROLE %s%s RESET session_replication_role;',
                COALESCE(quote_ident(r.rolname), 'ALL'),
                ' IN DATABASE ' || quote_ident(d.datname)) AS command
        FROM pg_db_role_setting s
            LEFT JOIN pg_roles r ON r.oid = s.setrole
            LEFT JOIN pg_database d ON d.oid = s.setdatabase
        WHERE (s.setdatabase = 0 OR d.datname = current_database())
            AND 'session_replication_role=replica' IN (SELECT lower(c) FROM unnest(s.setconfig) c)
            AND (current_setting('converge.always_capture', true) <> 'on' OR EXISTS (SELECT
                FROM unnest(s.setconfig) c WHERE c ~* '^converge[.]always_capture=(of|[fn0])'))) q;
COMMENT ON VIEW converge_internal.finding_replica_role_default IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_replica_role_default TO PUBLIC;
CREATE VIEW converge_internal.finding_worker_slots_exhausted AS
    SELECT 'worker_slots_exhausted'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting max_worker_processes' AS subject,
            format('%s of %s background worker slots are in use, so a replication worker cannot be '
                || 'restarted',
                w.used, current_setting('max_worker_processes')) AS finding,
            'Increase max_worker_processes and restart the server.' AS hint,
            NULL AS command
        FROM (SELECT count(*) AS used FROM pg_stat_activity a
            WHERE a.backend_type NOT IN ('client backend', 'autovacuum launcher', 'autovacuum worker',
                'walsender', 'walreceiver', 'checkpointer', 'background writer', 'startup', 'archiver',
                'walwriter', 'logger', 'walsummarizer', 'io worker', 'slotsync worker',
                'standalone backend', 'parallel worker')) w
        WHERE w.used >= current_setting('max_worker_processes')::int8) q;
COMMENT ON VIEW converge_internal.finding_worker_slots_exhausted IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_worker_slots_exhausted TO PUBLIC;
CREATE VIEW converge_internal.finding_setting_differs AS
    SELECT 'setting_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('setting %s', s.name) AS subject,
            format('%s is "%s" on this node, but "%s" on %s %s', s.name, s.value, t.value ->> 0,
                CASE count(*) WHEN 1 THEN 'peer' ELSE 'peers' END,
                converge_internal.some_of(array_agg(format('"%s"', f.node_name) ORDER BY f.node_name)))
                    AS finding,
            CASE WHEN t.value -> 1 = 'true'
                THEN 'The peer uses the default. Set the same value on the peer.'
                ELSE 'This command adopts the value of the peer. All nodes should use the same value.'
                END AS hint,
            CASE WHEN t.value -> 1 = 'false' THEN format('ALTER DATABASE %I SET %s = %L;',
                current_database(), s.name, t.value ->> 0) END AS command
        FROM converge_internal.current_facts f
            CROSS JOIN jsonb_each(f.about -> 'settings') t
            JOIN converge_internal.group_settings() s ON s.name = t.key AND s.value <> t.value ->> 0
        WHERE s.is_compared
        GROUP BY s.name, s.value, t.value) q;
COMMENT ON VIEW converge_internal.finding_setting_differs IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_setting_differs TO PUBLIC;
CREATE VIEW converge_internal.finding_move_unfinished AS
    SELECT 'move_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN r.is_running THEN 'ok'
                WHEN m.step IN ('paused', 'released') THEN 'fail' ELSE 'warn' END AS level,
            format('shard %s', m.names[m.source]) AS subject,
            format('move of %s to shard "%s" %s', converge_internal.counted(cardinality(m.moving), 'bucket',
                'buckets'), m.names[m.target], CASE WHEN r.is_running THEN 'is running'
                WHEN m.step IN ('paused', 'released') THEN 'was interrupted, and their writers are refused'
                ELSE 'is not finished, so some of their rows are in both shards' END) AS finding,
            CASE WHEN NOT r.is_running
                THEN 'It is finished by itself when all nodes of both shards are up. If they are, this '
                    || 'command shows what keeps it from that.' END AS hint,
            CASE WHEN NOT r.is_running THEN 'SELECT converge.finish_move();' END AS command
        FROM converge_internal.current_shard_map() m,
            LATERAL (SELECT converge_internal.shards_are_changing() AS is_running) r
        WHERE m.step NOT IN ('idle', 'disputed')) q;
COMMENT ON VIEW converge_internal.finding_move_unfinished IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_move_unfinished TO PUBLIC;
CREATE VIEW converge_internal.finding_shard_unreachable AS
    SELECT 'shard_unreachable'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            COALESCE('shard ' || p.shard, 'shards') AS subject,
            concat(CASE WHEN p.shard IS NULL THEN 'could not compare the shards'
                ELSE 'no node of the shard answers' END, ': ' || regexp_replace(p.detail, '\s+', ' ', 'g'))
                AS finding,
            'If its nodes are up, this node needs extension "dblink", and the password of the tables'' '
                || 'owner in its password file.' AS hint,
            NULL AS command
        FROM converge_internal.shard_survey('unreachable') p) q;
COMMENT ON VIEW converge_internal.finding_shard_unreachable IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_shard_unreachable TO PUBLIC;
CREATE VIEW converge_internal.finding_shard_without_host AS
    SELECT 'shard_without_host'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('shard %s', p.shard) AS subject,
            'no node of the shard takes the statements of routers' AS finding,
            'Run converge.check() on its nodes. One of them must have converge.ready on, be among the '
                || 'shard''s hosts, and receive the changes of the others that are up.' AS hint,
            NULL AS command
        FROM converge_internal.shard_survey('no host') p) q;
COMMENT ON VIEW converge_internal.finding_shard_without_host IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_shard_without_host TO PUBLIC;
CREATE VIEW converge_internal.finding_buckets_disputed AS
    SELECT 'buckets_disputed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('shard %s', p.shard) AS subject,
            format('shard disagrees with the others on the owner of %s: %s',
                converge_internal.counted(cardinality(p.object::text[]), 'bucket', 'buckets'),
                converge_internal.some_of(p.object::text[])) AS finding,
            'It may have been restored from before a move. See "Backup and restore" in '
                || 'docs/applications/shards.md.' AS hint,
            NULL AS command
        FROM converge_internal.shard_survey('disputed') p) q;
COMMENT ON VIEW converge_internal.finding_buckets_disputed IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_buckets_disputed TO PUBLIC;
CREATE VIEW converge_internal.finding_shard_table_differs AS
    SELECT 'shard_table_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN p.is_minor THEN 'warn' ELSE 'fail' END AS level,
            format('table %s', p.object) AS subject,
            format('shard "%s" differs from this one in: %s', p.shard, p.detail) AS finding,
            'Run the same migrations, and set the same strategies, in all shards.' AS hint,
            NULL AS command
        FROM converge_internal.shard_survey('differs') p) q;
COMMENT ON VIEW converge_internal.finding_shard_table_differs IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_shard_table_differs TO PUBLIC;
CREATE VIEW converge_internal.finding_shard_ids_collide AS
    SELECT 'shard_ids_collide'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('shard %s', p.shard) AS subject,
            format('sequence %s will generate ids that another shard has', p.object) AS finding,
            'This command moves the sequences of all shards past those ids.' AS hint,
            (SELECT format('SELECT converge.shard_table(%L, %L);', p.detail, s.shard_key)
                FROM converge.sharded_tables s WHERE converge_internal.qualified(s."table") = p.detail)
                AS command
        FROM converge_internal.shard_survey('ids') p
        UNION ALL
        SELECT 'fail', format('shard %s', p.shard),
            format('shard "%s" can generate the same ids', p.object),
            'All groups need the same number of sequence offsets, and ranges of them that do not overlap. '
                || 'See converge.set_id_share_range().', NULL
        FROM converge_internal.shard_survey('ranges') p) q;
COMMENT ON VIEW converge_internal.finding_shard_ids_collide IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_shard_ids_collide TO PUBLIC;
CREATE VIEW converge_internal.finding_shard_unguarded AS
    SELECT 'shard_unguarded'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', s."table") AS subject,
            'triggers of a sharded table are disabled, so rows can be written to the wrong shard'
                AS finding,
            'This command enables the triggers, and looks for rows that are in the wrong shard.' AS hint,
            format('SELECT converge.shard_table(%L, %L);', converge_internal.qualified(s."table"),
                s.shard_key)
                AS command
        FROM converge.sharded_tables s
        WHERE 2 > (SELECT count(*) FROM pg_trigger g WHERE g.tgrelid = s."table"
            AND g.tgname IN ('!converge_shard_key', '!converge_shard_update')
            AND g.tgenabled IN ('O', 'A'))) q;
COMMENT ON VIEW converge_internal.finding_shard_unguarded IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_shard_unguarded TO PUBLIC;
CREATE VIEW converge_internal.finding_shard_hosts_incomplete AS
    SELECT 'shard_hosts_incomplete'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('shard %s', s.name) AS subject,
            'group has more nodes than the shard has hosts' AS finding,
            format('Call converge.add_shard(%L, ...) with the hosts of all nodes. ', s.name)
                || 'Until then, routers do not use the other nodes, and no bucket can leave the shard.'
                AS hint,
            NULL AS command
        FROM converge.shards s
        WHERE s.is_local
            AND cardinality(string_to_array(converge_internal.conninfo_options(s.conninfo) ->> 'host', ','))
                < (SELECT count(*) FROM converge.nodes n WHERE n.state <> 'left' AND NOT n.witness)) q;
COMMENT ON VIEW converge_internal.finding_shard_hosts_incomplete IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_shard_hosts_incomplete TO PUBLIC;
CREATE VIEW converge_internal.finding_router_missing AS
    SELECT 'router_missing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'router' AS subject,
            format('this node has no router for %s', converge_internal.some_of(
                array_agg(converge_internal.qualified(r."table") ORDER BY r.schema, r.relname))) AS finding,
            'The router needs extension "postgres_fdw".' AS hint,
            'SELECT converge.create_router();' AS command
        FROM converge_internal.routers r
        WHERE r.router IS NULL
        HAVING count(*) > 0) q;
COMMENT ON VIEW converge_internal.finding_router_missing IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_router_missing TO PUBLIC;
CREATE VIEW converge_internal.finding_router_outdated AS
    SELECT 'router_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN bool_or(r.is_urgent) THEN 'fail' ELSE 'warn' END AS level,
            'router' AS subject,
            format('tables, shards, or hosts have changed since %s was updated', converge_internal.some_of(
                array_agg(DISTINCT converge_internal.qualified(r.router)))) AS finding,
            'If a view or a long transaction is in the way, this command says so or waits.' AS hint,
            'SELECT converge.create_router();' AS command
        FROM (SELECT * FROM converge_internal.outdated_routers()
            UNION ALL
            SELECT r.router, false FROM converge_internal.routers r
            WHERE r.router IS NOT NULL AND EXISTS (SELECT FROM converge_internal.router_servers s
                WHERE s.shard <> ALL (r.shards) OR NOT s.present @> s.wanted - 'options')) r
        HAVING count(*) > 0) q;
COMMENT ON VIEW converge_internal.finding_router_outdated IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_router_outdated TO PUBLIC;
CREATE VIEW converge_internal.finding_router_password_missing AS
    SELECT 'router_password_missing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'router' AS subject,
            format('router has no login for role "%s" on shard "%s"', m.role, m.shard) AS finding,
            format('With the password filled in, run %s;', m.command) AS hint,
            NULL AS command
        FROM converge_internal.missing_router_mappings m) q;
COMMENT ON VIEW converge_internal.finding_router_password_missing IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_router_password_missing TO PUBLIC;
CREATE VIEW converge_internal.finding_triggers_disabled AS
    SELECT 'triggers_disabled'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', t."table") AS subject,
            'replication triggers are disabled, so local writes are not replicated' AS finding,
            'After this command, call converge.repair() to send the rows that were written in the meantime.'
                AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I, ENABLE TRIGGER %I, ENABLE TRIGGER %I;',
                converge_internal.qualified(t."table"),
                '~~converge_stamp', '!converge_capture', '~~converge_truncate') AS command
        FROM converge.tables t
        WHERE NOT t.capturing) q;
COMMENT ON VIEW converge_internal.finding_triggers_disabled IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_triggers_disabled TO PUBLIC;
CREATE VIEW converge_internal.finding_subscription_not_captured AS
    SELECT 'subscription_not_captured'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            COALESCE('table ' || s."table"::text, 'subscription ' || s.subscription) AS subject,
            format('rows written by subscription "%s" are not replicated', s.subscription) AS finding,
            CASE WHEN s."table" IS NULL THEN 'Call converge.capture_subscriptions() for its tables, unless'
                ELSE 'Skip this command if' END || ' every node has such a subscription.' AS hint,
            'SELECT converge.capture_subscriptions('
                || quote_literal(converge_internal.qualified(s."table")) || ');' AS command
        FROM converge.subscribed_tables s
        WHERE NOT s.captured) q;
COMMENT ON VIEW converge_internal.finding_subscription_not_captured IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_subscription_not_captured TO PUBLIC;
CREATE VIEW converge_internal.finding_table_missing_on_peer AS
    SELECT 'table_missing_on_peer'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', f.node_name) AS subject,
            format('peer does not replicate %s, but this node does',
                converge_internal.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
            format('On node "%s", create what is missing and call converge.replicate(). ', f.node_name)
                || 'Until then, a write to such a table stops replication.' AS hint,
            NULL AS command
        FROM converge_internal.current_facts f,
            LATERAL (SELECT r.name FROM converge_internal.replicated_names r
                WHERE r.since < f.heard_at - interval '2 seconds'
                EXCEPT SELECT jsonb_array_elements_text(f.about -> 'tables')) t
        GROUP BY f.node_name) q;
COMMENT ON VIEW converge_internal.finding_table_missing_on_peer IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_table_missing_on_peer TO PUBLIC;
CREATE VIEW converge_internal.finding_table_missing_here AS
    SELECT 'table_missing_here'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', f.node_name) AS subject,
            format('peer replicates %s, but this node does not',
                converge_internal.some_of(array_agg(t.name ORDER BY t.name))) AS finding,
            'Create what is missing and call converge.replicate(); a table that has different rows must '
                || 'be emptied first. Until then, a write to such a table stops replication.' AS hint,
            string_agg(format('SELECT converge.replicate(%L%s);', l.name,
                    (SELECT string_agg(format(', %I => %L', o.key, o.value), '' ORDER BY o.key)
                        FROM jsonb_each_text(f.about -> 'options' -> t.name) o WHERE o.value IS NOT NULL)),
                ' ' ORDER BY t.name) FILTER (WHERE l.can_be_replicated AND NOT l.is_filled_twice
                    AND f.about ? 'options') AS command
        FROM converge_internal.current_facts f,
            LATERAL (SELECT jsonb_array_elements_text(f.about -> 'tables') AS name
                EXCEPT SELECT r.name FROM converge_internal.replicated_names r) t
            LEFT JOIN converge_internal.local_tables l ON l.name = t.name
        GROUP BY f.node_name) q;
COMMENT ON VIEW converge_internal.finding_table_missing_here IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_table_missing_here TO PUBLIC;
CREATE VIEW converge_internal.finding_table_local AS
    SELECT 'table_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN l.relnamespace IN (SELECT s.schema FROM converge.replicated_schemas s
                        UNION SELECT j.relnamespace FROM converge_internal.judged_tables j WHERE j.is_meant)
                    OR bool_or(l.is_common) AND current_setting('converge.new_schemas', true) <> 'local'
                THEN 'warn' ELSE 'ok' END AS level,
            format('schema %s', l.relnamespace::regnamespace) AS subject,
            format('%s not replicated: %s', converge_internal.counted(count(*), 'table is', 'tables are'),
                converge_internal.some_of(array_agg(l.name ORDER BY l.name))) AS finding,
            concat(CASE WHEN NOT bool_and(l.can_be_replicated)
                    THEN 'Some of these tables cannot be replicated; see converge.advise(). ' END,
                CASE WHEN bool_or(l.is_filled_twice) THEN 'Some of these tables may have rows on several '
                    || 'nodes, and rows with equal keys would be merged: move the rows to one node '
                    || 'first. ' END,
                'Replicate the tables on every node, or list them under "exclude" of '
                    || 'converge.replicate_schema() with future => true.') AS hint,
            string_agg(format('SELECT converge.replicate(%L);', l.name), ' ' ORDER BY l.name)
                FILTER (WHERE l.can_be_replicated AND NOT l.is_filled_twice) AS command
        FROM converge_internal.local_tables l
        WHERE l.name NOT IN (
            SELECT jsonb_array_elements_text(f.about -> 'tables') FROM converge_internal.current_facts f)
        GROUP BY l.relnamespace) q;
COMMENT ON VIEW converge_internal.finding_table_local IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_table_local TO PUBLIC;
CREATE VIEW converge_internal.finding_future_tables_local AS
    SELECT 'future_tables_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY n.oid, n.nspname) q;
COMMENT ON VIEW converge_internal.finding_future_tables_local IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_future_tables_local TO PUBLIC;
CREATE VIEW converge_internal.finding_definition_differs AS
    SELECT 'definition_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            d.name AS subject,
            format('definition differs on peer "%s": %s', f.node_name, d.kinds) AS finding,
            concat_ws(' ',
                CASE WHEN d.kinds !~ '^(owner|privileges|default privileges)'
                    THEN 'Compare the output of \d in psql on both nodes, and apply the missing changes.'
                    END,
                CASE WHEN d.kinds ~ 'owner|privileges'
                    THEN 'In psql, \dt, \dp, \df+, \dn+ and \ddp show owners and privileges. Correct them '
                        || 'on the node that is wrong, with converge.replicate_ddl off.' END) AS hint,
            NULL AS command
        FROM converge_internal.current_facts f,
            converge_internal.defined_otherwise(f.about -> 'definitions') d
        WHERE f.settled_since
            < f.heard_at - 60 * current_setting('converge.heartbeat_interval', true)::interval) q;
COMMENT ON VIEW converge_internal.finding_definition_differs IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_definition_differs TO PUBLIC;
CREATE VIEW converge_internal.finding_extension_outdated AS
    SELECT 'extension_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'extension pg_converge' AS subject,
            format('version %s is installed, but this database still has version %s',
                a.default_version, x.extversion) AS finding,
            NULL AS hint,
            'ALTER EXTENSION pg_converge UPDATE;' AS command
        FROM pg_available_extensions() a JOIN pg_extension x ON x.extname = a.name
        WHERE a.name = 'pg_converge' AND x.extversion <> a.default_version) q;
COMMENT ON VIEW converge_internal.finding_extension_outdated IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_extension_outdated TO PUBLIC;
CREATE VIEW converge_internal.finding_version_differs AS
    SELECT 'version_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE r.version <> substring(x.extversion, '^\d+\.\d+\.\d+')) q;
COMMENT ON VIEW converge_internal.finding_version_differs IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_version_differs TO PUBLIC;
CREATE VIEW converge_internal.finding AS SELECT * FROM (VALUES
    ('converge_internal.finding_auto_join_unfinished', NULL),
    ('converge_internal.finding_auto_join_lists_no_member', NULL),
    ('converge_internal.finding_ddl_failed', 'converge.command_results WHERE error IS NOT NULL'),
    ('converge_internal.finding_migration_conflict', NULL),
    ('converge_internal.finding_ddl_pending', 'converge.pending_commands'),
    ('converge_internal.finding_migration_rows_twice', 'converge.conflict_log'),
    ('converge_internal.finding_migration_waiting', NULL),
    ('converge_internal.finding_migration_holding', NULL),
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
    ('converge_internal.finding_creation_unfinished', NULL),
    ('converge_internal.finding_join_unfinished', NULL),
    ('converge_internal.finding_node_left', NULL),
    ('converge_internal.finding_peer_removed', NULL),
    ('converge_internal.finding_node_duplicated', NULL),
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
    ('converge_internal.finding_rows_outvoted', NULL),
    ('converge_internal.finding_index_damaged', NULL),
    ('converge_internal.finding_rows_orphaned', NULL),
    ('converge_internal.finding_changes_quarantined', NULL),
    ('converge_internal.finding_exchange_off', NULL),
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
    ('converge_internal.finding_extension_outdated', NULL),
    ('converge_internal.finding_version_differs', NULL)) v (name, needs);
COMMENT ON VIEW converge_internal.finding IS 'internal: the view of each kind of finding';
CREATE FUNCTION converge_internal.run_findings(OUT code text, OUT level text, OUT subject text,
    OUT finding text, OUT hint text, OUT command text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 SET jit TO off
    AS 'MODULE_PATHNAME', 'run_findings';
COMMENT ON FUNCTION converge_internal.run_findings() IS 'internal: the rows of all those views';
CREATE OR REPLACE VIEW converge_internal.current_findings AS
    SELECT f.code, f.level, f.subject, f.finding,
        concat_ws(' -- ', f.command, regexp_replace(f.hint, '[\r\n]', E'\\&-- ', 'g'))
            AS what_to_do, f.command
    FROM converge_internal.run_findings() f;
CREATE OR REPLACE FUNCTION converge_internal.list_findings() RETURNS SETOF converge_internal.current_findings
    LANGUAGE sql VOLATILE PARALLEL UNSAFE ROWS 10
    AS $$ SELECT * FROM converge_internal.current_findings $$;
DO $$
BEGIN
    EXECUTE pg_catalog.current_setting('converge_script.default_privileges');
END
$$;
-- Earlier releases forgot writes by hand at the next comparison.  A vote must not undo those.
INSERT INTO converge.local_writes
    SELECT DISTINCT d.relid, true, 'epoch'::pg_catalog.timestamptz
    FROM converge.found_differences d;
