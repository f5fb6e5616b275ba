\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.7.0'" to load this file. \quit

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
CREATE FUNCTION converge_internal.concat_support(internal) RETURNS internal
	AS 'MODULE_PATHNAME', 'concat_support' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge_internal.concat_support(internal) IS
	'support for the planner: two columns are merged, whatever they were made from';
CREATE FUNCTION converge.vclock_value_eq(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_eq' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge.row_state_eq_support;
COMMENT ON FUNCTION converge.vclock_value_eq(converge.vclock, converge.vclock) IS
	'implementation of operator =';
CREATE FUNCTION converge.vclock_value_ne(converge.vclock, converge.vclock) RETURNS boolean
	AS 'MODULE_PATHNAME', 'vclock_ne' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE;
COMMENT ON FUNCTION converge.vclock_value_ne(converge.vclock, converge.vclock) IS
	'implementation of operator <>';
CREATE OPERATOR pg_catalog.= (
	FUNCTION = converge.vclock_value_eq,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(pg_catalog.=),
	NEGATOR = OPERATOR(pg_catalog.<>),
	RESTRICT = eqsel,
	JOIN = eqjoinsel
);
COMMENT ON OPERATOR pg_catalog.= (converge.vclock, converge.vclock) IS
	'equal';
CREATE OPERATOR pg_catalog.<> (
	FUNCTION = converge.vclock_value_ne,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(pg_catalog.<>),
	NEGATOR = OPERATOR(pg_catalog.=),
	RESTRICT = neqsel,
	JOIN = neqjoinsel
);
COMMENT ON OPERATOR pg_catalog.<> (converge.vclock, converge.vclock) IS
	'not equal';
CREATE OPERATOR pg_catalog.< (
	FUNCTION = converge.vclock_lt,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(pg_catalog.>),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR pg_catalog.< (converge.vclock, converge.vclock) IS
	'as OPERATOR(converge.<)';
CREATE OPERATOR pg_catalog.<= (
	FUNCTION = converge.vclock_le,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(pg_catalog.>=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR pg_catalog.<= (converge.vclock, converge.vclock) IS
	'as OPERATOR(converge.<=)';
CREATE OPERATOR pg_catalog.> (
	FUNCTION = converge.vclock_gt,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(pg_catalog.<),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR pg_catalog.> (converge.vclock, converge.vclock) IS
	'as OPERATOR(converge.>)';
CREATE OPERATOR pg_catalog.>= (
	FUNCTION = converge.vclock_ge,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(pg_catalog.<=),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR pg_catalog.>= (converge.vclock, converge.vclock) IS
	'as OPERATOR(converge.>=)';
CREATE OPERATOR pg_catalog.# (
	FUNCTION = converge.vclock_concurrent,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock,
	COMMUTATOR = OPERATOR(pg_catalog.#),
	RESTRICT = contsel,
	JOIN = contjoinsel
);
COMMENT ON OPERATOR pg_catalog.# (converge.vclock, converge.vclock) IS
	'as OPERATOR(converge.#)';
CREATE OPERATOR pg_catalog.|| (
	FUNCTION = converge.merge,
	LEFTARG = converge.vclock,
	RIGHTARG = converge.vclock
);
COMMENT ON OPERATOR pg_catalog.|| (converge.vclock, converge.vclock) IS
	'as OPERATOR(converge.||)';
ALTER OPERATOR converge.|| (converge.lwwreg, converge.lwwreg) SET SCHEMA converge_internal;
CREATE FUNCTION converge_internal.lwwreg_concat(converge.lwwreg, converge.lwwreg)
	RETURNS converge.lwwreg
	AS 'MODULE_PATHNAME', 'crdt_concat' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge_internal.concat_support;
COMMENT ON FUNCTION converge_internal.lwwreg_concat(converge.lwwreg, converge.lwwreg) IS
	'implementation of operator ||';
CREATE OPERATOR converge.|| (
	FUNCTION = converge_internal.lwwreg_concat,
	LEFTARG = converge.lwwreg,
	RIGHTARG = converge.lwwreg
);
COMMENT ON OPERATOR converge.|| (converge.lwwreg, converge.lwwreg) IS
	'merge; beside a plain value, as for jsonb';
ALTER OPERATOR converge.|| (converge.mvreg, converge.mvreg) SET SCHEMA converge_internal;
CREATE FUNCTION converge_internal.mvreg_concat(converge.mvreg, converge.mvreg)
	RETURNS converge.mvreg
	AS 'MODULE_PATHNAME', 'crdt_concat' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge_internal.concat_support;
COMMENT ON FUNCTION converge_internal.mvreg_concat(converge.mvreg, converge.mvreg) IS
	'implementation of operator ||';
CREATE OPERATOR converge.|| (
	FUNCTION = converge_internal.mvreg_concat,
	LEFTARG = converge.mvreg,
	RIGHTARG = converge.mvreg
);
COMMENT ON OPERATOR converge.|| (converge.mvreg, converge.mvreg) IS
	'merge; beside a plain value, as for jsonb';
ALTER OPERATOR converge.|| (converge.orset, converge.orset) SET SCHEMA converge_internal;
CREATE FUNCTION converge_internal.orset_concat(converge.orset, converge.orset)
	RETURNS converge.orset
	AS 'MODULE_PATHNAME', 'crdt_concat' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge_internal.concat_support;
COMMENT ON FUNCTION converge_internal.orset_concat(converge.orset, converge.orset) IS
	'implementation of operator ||';
CREATE OPERATOR converge.|| (
	FUNCTION = converge_internal.orset_concat,
	LEFTARG = converge.orset,
	RIGHTARG = converge.orset
);
COMMENT ON OPERATOR converge.|| (converge.orset, converge.orset) IS
	'merge; beside a plain value, as for text[]';
ALTER OPERATOR converge.|| (converge.rwset, converge.rwset) SET SCHEMA converge_internal;
CREATE FUNCTION converge_internal.rwset_concat(converge.rwset, converge.rwset)
	RETURNS converge.rwset
	AS 'MODULE_PATHNAME', 'crdt_concat' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge_internal.concat_support;
COMMENT ON FUNCTION converge_internal.rwset_concat(converge.rwset, converge.rwset) IS
	'implementation of operator ||';
CREATE OPERATOR converge.|| (
	FUNCTION = converge_internal.rwset_concat,
	LEFTARG = converge.rwset,
	RIGHTARG = converge.rwset
);
COMMENT ON OPERATOR converge.|| (converge.rwset, converge.rwset) IS
	'merge; beside a plain value, as for text[]';
ALTER OPERATOR converge.|| (converge.ormap, converge.ormap) SET SCHEMA converge_internal;
CREATE FUNCTION converge_internal.ormap_concat(converge.ormap, converge.ormap)
	RETURNS converge.ormap
	AS 'MODULE_PATHNAME', 'crdt_concat' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge_internal.concat_support;
COMMENT ON FUNCTION converge_internal.ormap_concat(converge.ormap, converge.ormap) IS
	'implementation of operator ||';
CREATE OPERATOR converge.|| (
	FUNCTION = converge_internal.ormap_concat,
	LEFTARG = converge.ormap,
	RIGHTARG = converge.ormap
);
COMMENT ON OPERATOR converge.|| (converge.ormap, converge.ormap) IS
	'merge; beside a plain value, as for jsonb';
ALTER OPERATOR converge.|| (converge.cart, converge.cart) SET SCHEMA converge_internal;
CREATE FUNCTION converge_internal.cart_concat(converge.cart, converge.cart)
	RETURNS converge.cart
	AS 'MODULE_PATHNAME', 'crdt_concat' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge_internal.concat_support;
COMMENT ON FUNCTION converge_internal.cart_concat(converge.cart, converge.cart) IS
	'implementation of operator ||';
CREATE OPERATOR converge.|| (
	FUNCTION = converge_internal.cart_concat,
	LEFTARG = converge.cart,
	RIGHTARG = converge.cart
);
COMMENT ON OPERATOR converge.|| (converge.cart, converge.cart) IS
	'merge; beside a plain value, as for jsonb';
ALTER OPERATOR converge.|| (converge.document, converge.document) SET SCHEMA converge_internal;
CREATE FUNCTION converge_internal.document_concat(converge.document, converge.document)
	RETURNS converge.document
	AS 'MODULE_PATHNAME', 'crdt_concat' LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE
	SUPPORT converge_internal.concat_support;
COMMENT ON FUNCTION converge_internal.document_concat(converge.document, converge.document) IS
	'implementation of operator ||';
CREATE OPERATOR converge.|| (
	FUNCTION = converge_internal.document_concat,
	LEFTARG = converge.document,
	RIGHTARG = converge.document
);
COMMENT ON OPERATOR converge.|| (converge.document, converge.document) IS
	'merge; beside a plain value, as for text';
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON COLUMN converge.loss_log.strategy IS
    'max if the column was seen to give out numbers';
COMMENT ON COLUMN converge.losses.kind IS
    'overwritten, miscounted, number_reused, out_of_range, replaced, deleted, revived, doubled, '
    'united, column_dropped, or table_dropped';
CREATE FUNCTION converge_internal.all_have(capability text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'all_have';
COMMENT ON FUNCTION converge_internal.all_have(text) IS
    'internal: whether all members run a release that has this capability';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge.publish(publication name, tables regclass[]) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'publish';
COMMENT ON FUNCTION converge.publish(name, regclass[]) IS
    'create or update a publication of these replicated tables; returns their number';
CREATE OR REPLACE VIEW converge.strategies AS
    SELECT s.relid::pg_catalog.regclass AS "table", s.attname AS column_name,
        pg_catalog.regexp_replace(s.strategy, '^row_', '') AS strategy, s.replica AS set_by,
        pg_catalog.timestamptz '2000-01-01 00:00:00+00' OPERATOR(pg_catalog.+)
            (s.stamp OPERATOR(pg_catalog.*) pg_catalog.interval '1 microsecond') AS set_at
    FROM (SELECT relid, attname, strategy, replica, stamp FROM converge.column_strategies
        -- a table that has not been replicated has its strategies in labels
        UNION ALL
        SELECT a.attrelid, a.attname, part[3] COLLATE pg_catalog."default",
            part[2] COLLATE pg_catalog."default", part[1]::pg_catalog.int8
        FROM pg_catalog.pg_seclabel l
        JOIN pg_catalog.pg_attribute a ON a.attrelid OPERATOR(pg_catalog.=) l.objoid
            AND a.attnum OPERATOR(pg_catalog.=) l.objsubid
        CROSS JOIN pg_catalog.regexp_match(l.label, '^(\S+) (\S+) (.*)$') AS part
        WHERE l.provider OPERATOR(pg_catalog.=) 'pg_converge' AND NOT EXISTS (
            SELECT FROM converge.replicated r WHERE r.relid OPERATOR(pg_catalog.=) l.objoid
            UNION ALL SELECT FROM converge.column_strategies c
            WHERE c.relid OPERATOR(pg_catalog.=) l.objoid)) s;
COMMENT ON COLUMN converge.strategies."table" IS 'table of the column';
CREATE FUNCTION converge_internal.label_start() RETURNS event_trigger
    LANGUAGE C AS 'MODULE_PATHNAME', 'label_start';
COMMENT ON FUNCTION converge_internal.label_start() IS 'event trigger';
CREATE EVENT TRIGGER converge_ddl_label ON ddl_command_start
    WHEN TAG IN ('SECURITY LABEL')
    EXECUTE FUNCTION converge_internal.label_start();
COMMENT ON EVENT TRIGGER converge_ddl_label IS
    'accepts the labels in a dump where the library is not preloaded';
ALTER EVENT TRIGGER converge_ddl_label ENABLE ALWAYS;
CREATE FUNCTION converge.stat_apply(OUT name text, OUT busy float8, OUT parallel_entries int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 10 AS 'MODULE_PATHNAME', 'stat_apply';
COMMENT ON FUNCTION converge.stat_apply() IS
    'for each peer, the share of time spent on applying, and the transactions applied in parallel';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.nodes_away(OUT node_name text, OUT last_seen timestamptz,
    OUT due_at timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 10 AS 'MODULE_PATHNAME', 'nodes_away';
COMMENT ON FUNCTION converge.nodes_away() IS
    'members that are offline, and have not exceeded converge.max_absence';
CREATE OR REPLACE FUNCTION converge.ready(max_lag interval DEFAULT '10s') RETURNS boolean
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ready';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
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
        ARRAY(SELECT name FROM relations WHERE relkind = 'm' AND relispopulated) AS views,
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
            EXCEPT SELECT id FROM converge.pending_commands ORDER BY id) AS commands) c
    WHERE d.datname = current_database();
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.number_losses AS
    SELECT l.* FROM converge.loss_log l
    WHERE CASE WHEN l.kind <> 'out_of_range'
            AND pg_column_size(l.lost) + pg_column_size(l.kept) < 200
        THEN jsonb_typeof(l.lost) = 'number' AND jsonb_typeof(l.kept) = 'number' END;
CREATE FUNCTION converge_internal.names_next_number(relid oid, column_name text) RETURNS boolean
    LANGUAGE sql STABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT bool_or(lower(regexp_replace(name, '([a-z])([A-Z])', '\1_\2', 'g'))
        ~ '(^|_)((next|last|max|latest)_?(no|nr|num|number|index|seq)|next_?(id|val|value))$')
    FROM (SELECT $2 UNION ALL SELECT relname::text FROM pg_class WHERE oid = $1) n (name)
    $$;
COMMENT ON FUNCTION converge_internal.names_next_number(oid, text) IS
    'internal: is a column, or its table, named like one that gives out numbers?';
CREATE OR REPLACE VIEW converge_internal.raised_numbers AS
    WITH columns AS (
        SELECT l.relid, l.column_name, bool_or(NOT l.acknowledged) AS is_open,
            bool_or(l.kind = 'number_reused') AS was_reused,
            bool_or(l.kind <> 'overwritten') AS has_coincided
        FROM converge_internal.number_losses l
        GROUP BY l.relid, l.column_name)
    SELECT c.relid, c.column_name, CASE WHEN g.gives_numbers THEN 'max' ELSE 'counter' END
            AS strategy, c.is_open, g.gives_numbers,
        EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name = a.attname) AS has_strategy,
        g.rises, g.rises OR c.has_coincided AS seems_to_count
    FROM columns c
        JOIN converge_internal.replicated_names r USING (relid)
        JOIN pg_attribute a ON a.attrelid = c.relid AND a.attname = c.column_name::name
        JOIN pg_type t ON t.oid = a.atttypid AND t.typcategory = 'N',
        LATERAL (SELECT c.was_reused OR converge_internal.names_next_number(c.relid, c.column_name)
                AS gives_numbers,
            (c.relid, c.column_name) IN (SELECT n.relid, n.name
                FROM converge_internal.rising_numbers n)
                OR EXISTS (SELECT FROM converge.peer_facts f
                    WHERE f.about -> 'rising' ? (r.name || '.' || quote_ident(c.column_name)))
                AS rises) g
    WHERE NOT EXISTS (SELECT FROM pg_constraint k WHERE k.conrelid = c.relid
        AND k.contype IN ('f', 'u', 'x') AND a.attnum = ANY (k.conkey));
CREATE OR REPLACE VIEW converge_internal.number_sources AS
    SELECT l.relid, l.column_name, l.key, converge_internal.key_condition(l.key) AS condition,
        l.numbered_relid, l.numbered_key, GREATEST(l.lost, l.kept)::numeric AS highest
    FROM converge_internal.number_losses l
        JOIN pg_attribute a ON a.attrelid = l.relid AND a.attname = l.column_name::name
    WHERE l.key IS NOT NULL
        AND (l.strategy = 'max' OR converge_internal.names_next_number(l.relid, l.column_name));
CREATE OR REPLACE VIEW converge_internal.conflicted_columns AS
    SELECT l.relid, l.name, l.conflicts, l.had_arrays,
        CASE WHEN n.seems_to_count THEN n.strategy END AS strategy, n.gives_numbers,
        CASE WHEN n.is_open AND n.seems_to_count
            THEN (converge_internal.printed_choices(l.relid, 'number_lost', l.name)).lines
            END AS updates
    FROM (SELECT "table"::oid AS relid, column_name AS name, count(*) AS conflicts,
                bool_or(jsonb_typeof(lost) = 'array') AS had_arrays
            FROM converge.losses WHERE column_name IS NOT NULL GROUP BY 1, 2) l
        LEFT JOIN converge_internal.raised_numbers n ON n.relid = l.relid
            AND n.column_name = l.name;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge_internal.guaranteed_columns AS
    SELECT a.attrelid, a.attnum, a.attgenerated FROM pg_attribute a
    WHERE a.attnotnull AND NOT EXISTS (SELECT FROM pg_constraint k
        WHERE k.conrelid = a.attrelid AND k.contype = 'n' AND k.conkey = ARRAY[a.attnum]
            AND NOT k.convalidated);
COMMENT ON VIEW converge_internal.guaranteed_columns IS 'internal: columns without nulls';
CREATE VIEW converge_internal.guaranteed_keys AS
    SELECT k.conrelid, k.conkey, k.confrelid, k.conparentid FROM pg_constraint k
    WHERE k.contype = 'f' AND to_jsonb(k) -> 'conenforced' IS DISTINCT FROM 'false';
COMMENT ON VIEW converge_internal.guaranteed_keys IS 'internal: foreign keys that are enforced';
CREATE OR REPLACE VIEW converge_internal.judged_tables AS
    SELECT c.oid AS relid, c.relname, c.relnamespace, r."table" IS NOT NULL AS replicated,
        CASE WHEN r."table" IS NOT NULL THEN r.key::oid ELSE (
            SELECT i.indexrelid FROM pg_index i
            WHERE i.indrelid = c.oid AND (i.indisprimary
                OR i.indisunique AND i.indimmediate AND i.indisvalid AND i.indpred IS NULL
                    AND i.indnkeyatts = (SELECT count(*) FROM converge_internal.guaranteed_columns a
                        WHERE a.attrelid = c.oid AND a.attgenerated = ''
                            AND a.attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1])))
            ORDER BY i.indisprimary DESC, i.indisreplident DESC, i.indnkeyatts, i.indkey::int2[],
                i.indexrelid
            LIMIT 1) END AS key,
        c.oid::regclass AS "table", c.relkind, r.on_delete, r.granularity,
        -- once some tables are replicated, the others are probably meant to be local
        r."table" IS NOT NULL OR NOT EXISTS (SELECT FROM converge.tables) AS is_meant
    FROM pg_class c
        JOIN pg_namespace n ON n.oid = c.relnamespace
        LEFT JOIN converge.tables r ON r."table" = c.oid
    WHERE c.relkind IN ('r', 'p') AND c.relpersistence = 'p' AND NOT c.relispartition
        AND n.nspname NOT IN ('pg_catalog', 'information_schema', 'converge', 'converge_internal')
        AND NOT EXISTS (SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e')
        -- leave out the routers of shards
        AND NOT EXISTS (SELECT FROM pg_partitioned_table p
            JOIN pg_opclass o ON o.oid = p.partclass[0] AND o.opcname ~ '^shard_'
            JOIN pg_namespace s ON s.oid = o.opcnamespace AND s.nspname = 'converge'
            WHERE p.partrelid = c.oid);
CREATE OR REPLACE VIEW converge_internal.column_writes AS
    WITH updated AS (
        SELECT c.relid, c.attnum, array_agg(DISTINCT s.how) AS how
        FROM converge_internal.judged_columns c
            JOIN (SELECT DISTINCT * FROM converge_internal.seen_changes s) s
                ON s.relname = lower(c.relname) AND s.column_name = lower(c.name)
        -- n = n + 1 for a range of rows renumbers them, and is no counter
        WHERE s.tail IS NULL OR s.tail !~ '\mwhere\M' OR s.tail !~ '[<>]'
            OR EXISTS (SELECT FROM converge_internal.judged_columns k WHERE k.relid = c.relid
                AND k.in_key
                AND s.tail ~ concat('\m', regexp_replace(lower(k.name), '\W', '.', 'g'),
                    '\M"?\s*='))
        GROUP BY c.relid, c.attnum)
    SELECT c.*, COALESCE(u.how, '{}') AS how, COALESCE(o.conflicts, 0) AS conflicts, o.had_arrays
    FROM converge_internal.judged_columns c
        LEFT JOIN updated u ON u.relid = c.relid AND u.attnum = c.attnum
        LEFT JOIN converge_internal.conflicted_columns o ON o.relid = c.relid AND o.name = c.name
    WHERE (u.how IS NOT NULL OR o.conflicts > 0 OR c.typcategory = 'A' OR c.typname = 'jsonb')
        AND NOT c.in_key AND NOT c.tied
        AND c.typnamespace::regnamespace::text <> 'converge'
        AND c.relid NOT IN (SELECT n.relid FROM converge_internal.number_tables n)
        AND NOT EXISTS (SELECT FROM converge.strategies s
            WHERE s."table" = c.relid AND s.column_name::text = c.name);
CREATE OR REPLACE VIEW converge_internal.column_meanings AS
    SELECT c.*, CASE WHEN c.conflicts > 0 THEN 1 ELSE 2 END AS severity,
        NULLIF(c.conflicts, 0) || CASE c.conflicts WHEN 1 THEN ' conflict' ELSE ' conflicts' END
            || ' so far' AS detail,
        CASE WHEN c.typname IN ('int2', 'int4', 'int8') AND c.bounded AND '-' = ANY (c.how)
                THEN 'bounded'
            WHEN o.gives_numbers THEN 'max'
            WHEN c.typcategory = 'N' AND c.how && '{+,-}' THEN 'counter'
            WHEN c.how && '{greatest}' THEN 'max'
            WHEN c.how && '{least}' THEN 'min'
            WHEN c.typcategory = 'A' AND (c.conflicts > 0
                OR c.how && '{||,array_append,array_prepend,array_cat,array_remove}') THEN 'set'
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
    FROM converge_internal.column_writes c
        LEFT JOIN converge_internal.conflicted_columns o ON o.relid = c.relid AND o.name = c.name;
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
                        (5, 'jsonb_merge', 'changes to different keys should both stay'),
                        (6, 'siblings', 'both values should be kept until somebody decides'),
                        (7, 'lww', 'the later write should simply win')) o (place, strategy, premise)
                    WHERE c.replicated AND (NOT c.is_grouped OR c.meaning = 'siblings')
                        AND (o.strategy IN (c.meaning, 'lww')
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
            ) s (meaning, finding) ON s.meaning = c.meaning) q
    UNION ALL SELECT 'whole_value'::text AS code, severity::int4 AS severity, relid::oid AS relid, column_name::text COLLATE "default" AS column_name, finding::text COLLATE "default" AS finding, detail::text COLLATE "default" AS detail, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 4 AS severity, c.relid, c.name AS column_name,
            format('%s is merged as one value, so one of two concurrent changes is lost', o.what)
                AS finding,
            NULL AS detail,
            concat(format('Strategy %s merges its %s one by one; see docs/applications/strategies.md.',
                    o.strategy, o.parts),
                CASE WHEN c.replicated THEN format(E'\nIf its %1$s are independent of each other:\n'
                        || E'SELECT converge.set_strategy(%2$L, %3$L, %4$L);\n'
                        || E'If the later write should simply win:\n'
                        || 'SELECT converge.set_strategy(%2$L, %3$L, ''lww'');',
                    o.parts, c."table", c.name, o.strategy) END) AS hint,
            format('SELECT %s FROM %s LIMIT 10;', c.quoted, c."table") AS command
        FROM converge_internal.column_meanings c
            JOIN (VALUES (true, 'array', 'elements', 'set'), (false, 'document', 'keys', 'jsonb_merge'))
                o (is_array, what, parts, strategy) ON o.is_array = (c.typcategory = 'A')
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
            'Store the elements in a separate table, with one row for each.' AS hint,
            NULL AS command
        FROM converge_internal.column_meanings c
        WHERE c.meaning = 'list') q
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
CREATE OR REPLACE FUNCTION converge.bucket_of("table" regclass, key anycompatible) RETURNS int4
    LANGUAGE C STABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'bucket_of_table_key';
COMMENT ON FUNCTION converge.bucket_of(regclass, anycompatible) IS
    'bucket of a key, which is first converted to the type of the table''s shard key';
CREATE OR REPLACE FUNCTION converge.shard_of("table" regclass, key anycompatible) RETURNS text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'shard_of';
COMMENT ON FUNCTION converge.shard_of(regclass, anycompatible) IS
    'name of the shard that owns a key of a table';
CREATE OR REPLACE FUNCTION converge.lock_shard_key("table" regclass, key anycompatible) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'lock_shard_key';
COMMENT ON FUNCTION converge.lock_shard_key(regclass, anycompatible) IS
    'fail unless this group owns a key of a table, and keep it from moving during the transaction';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.shard_hosts (
    node_name text PRIMARY KEY,
    ticket int8,
    won int8,
    rank int4,
    conninfo text,              -- of the shard, when the node was last reached through it
    place int4,                 -- among the hosts of that string, from 1
    _converge converge.row_state
);
COMMENT ON TABLE converge.shard_hosts IS 'state of the choice of the node that routers use';
ALTER TABLE converge.shard_hosts ALTER COLUMN _converge SET STORAGE MAIN,
	ALTER COLUMN _converge SET STATISTICS 0;
CREATE OR REPLACE TRIGGER "~~converge_stamp" BEFORE INSERT OR UPDATE OR DELETE ON converge.shard_hosts
    FOR EACH ROW EXECUTE FUNCTION converge.stamp('except subscriptions');
CREATE TRIGGER "!converge_capture" AFTER INSERT OR UPDATE OR DELETE ON converge.shard_hosts
    FOR EACH ROW EXECUTE FUNCTION converge.capture();
CREATE TRIGGER "~~converge_truncate" BEFORE TRUNCATE ON converge.shard_hosts
    FOR EACH STATEMENT EXECUTE FUNCTION converge.capture_truncate();
ALTER TABLE converge.shard_hosts ENABLE ALWAYS TRIGGER "~~converge_stamp",
    ENABLE ALWAYS TRIGGER "!converge_capture", ENABLE ALWAYS TRIGGER "~~converge_truncate";
INSERT INTO converge.replicated (relid, key_index, on_delete, granularity, key_columns)
    VALUES ('converge.shard_hosts'::pg_catalog.regclass, 'converge.shard_hosts_pkey'::pg_catalog.regclass,
    	0, 1, '{1}');
CREATE FUNCTION converge.is_shard_host() RETURNS bool
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'is_shard_host';
COMMENT ON FUNCTION converge.is_shard_host() IS
    'whether this is the node of its shard that all routers use';
CREATE FUNCTION converge_internal.note_shard_place(conninfo text, place int4) RETURNS void
    LANGUAGE plpgsql STRICT SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    node text := current_setting('converge.node_name');
BEGIN
    IF place BETWEEN 1 AND 255 AND converge_internal.all_have('shard_hosts')
        AND EXISTS (SELECT FROM pg_namespace n WHERE n.nspname = 'converge_shards'
            AND pg_has_role(SESSION_USER, n.nspowner, 'USAGE'))
        AND EXISTS (SELECT FROM converge.shards s
            WHERE s.is_local AND s.conninfo = note_shard_place.conninfo)
        AND NOT EXISTS (SELECT FROM converge.shard_hosts h WHERE h.node_name = node
            AND h.conninfo = note_shard_place.conninfo AND h.place <= note_shard_place.place)
    THEN
        INSERT INTO converge.shard_hosts (node_name, conninfo, place) VALUES (node, conninfo, place)
        ON CONFLICT (node_name) DO UPDATE SET conninfo = excluded.conninfo, place = excluded.place;
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.note_shard_place(text, int4) IS
    'internal: record which of the hosts of its shard this node is';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.shard_has_function(link text, name text) RETURNS bool
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT (converge_internal.shard_query(link,
        format('SELECT to_regproc(%L) IS NOT NULL', 'converge_internal.' || name)))[1]::bool
    $$;
COMMENT ON FUNCTION converge_internal.shard_has_function(text, text) IS
    'internal: whether the node of a link has an internal function';
CREATE OR REPLACE FUNCTION converge_internal.prepare_shard_session(shard int4, name text, timeout_ms int4)
    RETURNS text
    LANGUAGE plpgsql
    AS $$
DECLARE
    map converge.shard_map;
BEGIN
    PERFORM set_config(s.key, s.value, false) FROM json_each_text(json_build_object(
        'DateStyle', 'ISO', 'IntervalStyle', 'postgres', 'TimeZone', 'UTC', 'lc_monetary', 'C',
        'extra_float_digits', 3, 'array_nulls', 'on', 'xmloption', 'content',
        'standard_conforming_strings', 'on', 'quote_all_identifiers', 'off',
        'row_security', 'off', 'synchronous_commit', 'on', 'client_min_messages', 'error',
        'default_transaction_isolation', 'read committed', 'default_transaction_read_only', 'off',
        'statement_timeout', 0, 'idle_session_timeout', 0,
        'idle_in_transaction_session_timeout', 0, 'client_connection_check_interval', '1s',
        'tcp_keepalives_idle', 10, 'tcp_keepalives_interval', 2, 'tcp_keepalives_count', 5,
        'converge.read_consistency', 'one', 'converge.session_guarantees', '',
        'converge.max_staleness', -1, 'converge.max_lag', 0,
        'converge.consistency_timeout', timeout_ms, 'lock_timeout', timeout_ms,
        'enable_seqscan', 'off', 'enable_hashjoin', 'off', 'enable_mergejoin', 'off',
        'jit', 'off', 'transaction_timeout', 0)) s
    WHERE current_setting(s.key, true) IS NOT NULL;
    IF pg_is_in_recovery() THEN
        RETURN NULL;
    END IF;
    map := converge_internal.current_shard_map();
    IF (map.this_shard, map.names[map.this_shard]) <> (shard, name) THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('a host of shard "%s" belongs to another shard, "%s"', name,
                map.names[map.this_shard]),
            HINT = 'Call converge.add_shard() on a node of an existing shard, with the hosts of '
                || 'one group. To use a group again, delete its rows in converge_shards.maps.';
    ELSIF EXISTS (SELECT FROM pg_namespace n
        WHERE n.nspname = 'converge_shards' AND pg_get_userbyid(n.nspowner) <> CURRENT_USER)
    THEN
        RAISE insufficient_privilege USING MESSAGE = format(
            'role "%s" must own schema "converge_shards" in shard "%s"', CURRENT_USER, name);
    END IF;
    RETURN (SELECT n.node_name FROM converge.nodes n
        WHERE n.is_local AND n.state = 'active' AND NOT n.witness);
END $$;
CREATE FUNCTION converge_internal.shard_open(shard int4, name text, conninfo text, timeout_s int4,
    OUT failed_host text, OUT reason text) RETURNS SETOF record
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    options jsonb := converge_internal.conninfo_options(conninfo);
    role text := COALESCE(
        (SELECT pg_get_userbyid(nspowner) FROM pg_namespace WHERE nspname = 'converge_shards'),
        options ->> 'user',
        (SELECT pg_get_userbyid(datdba) FROM pg_database WHERE datname = current_database()));
    timeout_ms int4 := GREATEST(5000,
        1000 * extract(epoch FROM current_setting('converge.consistency_timeout')::interval));
    nodes text[] := '{}';
    host record;
    link text;
    node text;
BEGIN
    IF options ->> 'user' <> role THEN
        RAISE invalid_parameter_value USING MESSAGE = format(
            'connection string of shard "%s" must name role "%s", or no role', name, role);
    END IF;
    FOR host IN SELECT * FROM unnest(string_to_array(options ->> 'host', ','),
        string_to_array(options ->> 'hostaddr', ','), string_to_array(options ->> 'port', ','))
        WITH ORDINALITY h (name, address, port, number)
    LOOP
        link := format('converge:%s:%s', shard, host.number);
        BEGIN
            EXECUTE format('SELECT %s($1, $2)', converge_internal.dblink_function('dblink_connect'))
            USING link, (SELECT string_agg(format('%s=''%s''', o.key,
                    regexp_replace(o.value, E'[''\\\\]', E'\\\\\\&', 'g')), ' ')
                FROM jsonb_each_text(jsonb_strip_nulls(
                    jsonb_build_object('connect_timeout', timeout_s, 'tcp_user_timeout', 20000,
                        'keepalives_idle', 10, 'keepalives_interval', 2) || options
                    || jsonb_build_object('host', host.name, 'hostaddr', host.address,
                        'port', COALESCE(host.port, options ->> 'port'), 'user', role,
                        'target_session_attrs', 'any',
                        'application_name', 'pg_converge shards'))) o);
        EXCEPTION WHEN sqlclient_unable_to_establish_sqlconnection THEN
            GET STACKED DIAGNOSTICS reason = PG_EXCEPTION_DETAIL;
            failed_host := host.name;
            RETURN NEXT;
            CONTINUE;
        END;
        node := (converge_internal.shard_query(link,
            format('SET search_path = pg_catalog, pg_temp; '
            'SELECT converge_internal.prepare_shard_session(%s, %L, %s)', shard, name,
                timeout_ms)))[1];
        -- drop a node that takes no writes, or that we have reached under another host name
        IF node IS NULL OR node = ANY (nodes) THEN
            PERFORM converge_internal.shard_disconnect(ARRAY[link]);
        END IF;
        nodes := nodes || node;
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.shard_open(int4, text, text, int4) IS
    'internal: open a link to each node of a shard that answers, and return the other hosts';
CREATE OR REPLACE FUNCTION converge_internal.shard_connect(shard int4, name text, conninfo text) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    failure record;
BEGIN
    FOR failure IN SELECT * FROM converge_internal.shard_open(shard, name, conninfo, 5) LOOP
        RAISE WARNING 'could not connect to host "%" of shard "%"', failure.failed_host, name
            USING DETAIL = failure.reason, ERRCODE = 'sqlclient_unable_to_establish_sqlconnection';
    END LOOP;
END $$;
CREATE FUNCTION converge_internal.shard_note_places(map converge.shard_map) RETURNS void
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT count(converge_internal.shard_query(link, format(
        'SELECT converge_internal.note_shard_place(%L, %s)', map.conninfos[s],
        split_part(link, ':', 3))))
    FROM unnest(converge_internal.shard_numbers(map)) s,
        unnest(converge_internal.shard_links(ARRAY[s])) link
    WHERE converge_internal.shard_has_function(link, 'note_shard_place')
    $$;
COMMENT ON FUNCTION converge_internal.shard_note_places(converge.shard_map) IS
    'internal: tell each linked node which of the hosts of its shard it is';
CREATE FUNCTION converge_internal.shards_are_changing() RETURNS bool
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT EXISTS (SELECT FROM pg_locks l JOIN pg_database d ON d.oid = l.database
        WHERE l.locktype = 'advisory' AND l.classid = 1668704115 AND d.datname = current_database())
    $$;
COMMENT ON FUNCTION converge_internal.shards_are_changing() IS
    'internal: whether a session has locked this node with converge_internal.shard_lock()';
CREATE OR REPLACE FUNCTION converge_internal.shard_require_idle(map converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    IF map.step <> 'idle' THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = 'an earlier move of buckets is not finished',
            HINT = 'It is finished as soon as all nodes of its two shards answer.';
    END IF;
END $$;
CREATE FUNCTION converge_internal.shard_lock(new_name text DEFAULT NULL,
    new_conninfo text DEFAULT NULL) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    newest converge.shard_map := converge_internal.current_shard_map();
    known converge.shard_map;
    map converge.shard_map;
    shard int4;
    twice text;
BEGIN
    IF newest.version IS NULL AND new_name IS NULL THEN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'this node has no shard map',
            HINT = 'Declare its group with converge.add_shard().';
    ELSIF newest.version IS NULL THEN
        newest := ROW(0, NULL, 1, '{}', '{}', array_fill(1, '{256}'), 'idle', '{}', NULL, NULL, 0);
    END IF;
    -- another node may have a newer map, and that may name other hosts
    LOOP
        map := newest;
        IF new_name IS NOT NULL THEN
            shard := COALESCE(array_position(map.names, new_name), cardinality(map.names) + 1);
            map.names[shard] := new_name;
            map.conninfos[shard] := new_conninfo;
        END IF;
        EXIT WHEN newest.conninfos = known.conninfos;
        known := newest;
        PERFORM converge_internal.shard_disconnect();
        PERFORM converge_internal.shard_connect(s, map.names[s], map.conninfos[s])
        FROM unnest(converge_internal.shard_numbers(map)) s;
        SELECT m.node INTO twice
        FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_members(s) m
        GROUP BY m.node HAVING count(*) > 1;
        IF FOUND THEN
            RAISE duplicate_object USING MESSAGE = format('two shards have a node "%s"', twice),
                DETAIL = 'Node names must be unique across shards, because CRDT values record each '
                    || 'update under the name of its node.';
        END IF;
        BEGIN
            PERFORM converge_internal.shard_query(link, 'SELECT pg_advisory_lock(1668704115, 0)')
            FROM unnest(converge_internal.shard_links()) link;
        EXCEPTION WHEN lock_not_available THEN
            RAISE object_in_use USING MESSAGE = 'another session is changing the shards';
        END;
        SELECT m.* INTO newest
        FROM unnest(known || ARRAY(SELECT (converge_internal.shard_query(link,
            'SELECT converge_internal.current_shard_map()'))[1]::converge.shard_map
            FROM unnest(converge_internal.shard_links()) link)) m
        ORDER BY m.version DESC NULLS LAST, m.stored_at DESC LIMIT 1;
    END LOOP;
    map.version := (map.version / 1000000 + 1) * 1000000;
    RETURN map;
END $$;
COMMENT ON FUNCTION converge_internal.shard_lock(text, text) IS
    'internal: link to all nodes that answer, lock them, and return the newest map, into which a '
    'shard can be entered';
CREATE OR REPLACE FUNCTION converge_internal.shard_begin(new_name text DEFAULT NULL, new_conninfo text
    DEFAULT NULL)
    RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map := converge_internal.shard_lock(new_name, new_conninfo);
BEGIN
    PERFORM converge_internal.shard_require_agreement(map);
    RETURN map;
END $$;
COMMENT ON FUNCTION converge_internal.shard_begin(text, text) IS
    'internal: converge_internal.shard_lock(), but fail if the owner of a bucket is disputed';
REVOKE ALL ON FUNCTION converge_internal.shard_open(int4, text, text, int4),
    converge_internal.shard_lock(text, text) FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.shard_clashes(map converge.shard_map, OUT one text,
    OUT other text, OUT by_encoding bool) RETURNS SETOF record
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH shards AS MATERIALIZED (
        SELECT map.names[s] AS name, f[1]::int4range AS shares, f[2] AS total, f[3] AS encoding
        FROM unnest(converge_internal.shard_numbers(map)) s,
            converge_internal.shard_query(converge_internal.shard_link(s),
            'SELECT unnest(ARRAY[int4range(first_share, last_share + 1)::text, id_shares::text, '
            'getdatabaseencoding()]) FROM converge.id_share_range()') f)
    SELECT a.name, b.name, a.encoding <> b.encoding
    FROM shards a JOIN shards b ON a.name < b.name
    WHERE a.shares && b.shares OR a.total <> b.total OR a.encoding <> b.encoding
    $$;
COMMENT ON FUNCTION converge_internal.shard_clashes(converge.shard_map) IS
    'internal: the pairs of shards that have different encodings, or can generate the same ids';
CREATE OR REPLACE FUNCTION converge_internal.check_shards_agree(map converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    pair record;
BEGIN
    PERFORM converge_internal.shard_require(map, s, false)
        FROM unnest(converge_internal.shard_numbers(map)) s;
    SELECT * INTO pair FROM converge_internal.shard_clashes(map);
    IF pair.by_encoding THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('shards "%s" and "%s" have different encodings', pair.one, pair.other);
    ELSIF FOUND THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('shards "%s" and "%s" can generate the same ids', pair.one,
                pair.other),
            HINT = 'All groups need the same number of sequence offsets, and ranges of them '
                || 'that do not overlap; see converge.set_id_share_range().';
    END IF;
END $$;
CREATE FUNCTION converge_internal.write_past_checks(command text) RETURNS void
    LANGUAGE plpgsql STRICT
    AS $$
DECLARE
    failed record;
    k record;
BEGIN
    BEGIN
        PERFORM pg_catalog.set_config('session_replication_role', 'replica', true);
        EXECUTE command;
        PERFORM pg_catalog.set_config('session_replication_role', 'origin', true);
        RETURN;
    EXCEPTION WHEN check_violation THEN
        SELECT '' AS schema, '' AS "table", '' AS type, '' AS name INTO failed;
        GET STACKED DIAGNOSTICS failed.schema = SCHEMA_NAME, failed."table" = TABLE_NAME,
            failed.type = PG_DATATYPE_NAME, failed.name = CONSTRAINT_NAME;
        SELECT * INTO k
        FROM converge_internal.unproven_check(failed.schema, failed."table", failed.type,
            failed.name);
        IF k.removal IS NULL THEN
            RAISE;
        END IF;
    END;
    EXECUTE k.removal;
    PERFORM converge_internal.write_past_checks(command);
    EXECUTE k.restoration;
END $$;
COMMENT ON FUNCTION converge_internal.write_past_checks(text) IS
    'internal: write moving rows, even if they violate a check that is NOT VALID';
CREATE FUNCTION converge_internal.unproven_check(schema text, "table" text, type text, name text,
    OUT removal text, OUT restoration text)
    LANGUAGE sql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH violated AS (SELECT
        to_regclass(quote_ident(schema) || '.' || quote_ident(NULLIF("table", ''))) AS relid,
        to_regtype(quote_ident(schema) || '.' || quote_ident(NULLIF(type, ''))) AS domain)
    SELECT format('ALTER %s DROP CONSTRAINT %I', o.owner, k.conname),
        format(E'ALTER %1$s ADD CONSTRAINT %2$I %3$s' || CASE WHEN o.comment IS NULL THEN ''
                ELSE E'\x3b COMMENT ON CONSTRAINT %2$I ON %4$s IS %5$L' END, o.owner, k.conname,
            pg_get_constraintdef(k.oid), regexp_replace(o.owner, '^TABLE ', ''), o.comment)
    FROM violated v, pg_constraint k,
        LATERAL (SELECT CASE k.contypid WHEN 0 THEN 'TABLE ' || k.conrelid::regclass
            ELSE 'DOMAIN ' || k.contypid::regtype END, obj_description(k.oid, 'pg_constraint'))
            o (owner, comment)
    WHERE k.conname = name AND k.contype = 'c' AND NOT k.convalidated AND k.coninhcount = 0
        AND (k.conrelid = v.relid OR k.conrelid IN (SELECT pg_partition_ancestors(v.relid))
            OR k.contypid = v.domain)
        -- other nodes that kept the check would quarantine the rows
        AND (current_setting('converge.replicate_ddl')::bool OR NOT EXISTS (
            SELECT FROM converge.nodes n WHERE NOT n.is_local AND n.state <> 'left'))
    $$;
COMMENT ON FUNCTION converge_internal.unproven_check(text, text, text, text) IS
    'internal: the commands that drop and add a check that is NOT VALID; null for other checks';
CREATE FUNCTION converge_internal.shard_write_rows(writer text, command text, everywhere bool)
    RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    settings text := 'SET LOCAL search_path TO DEFAULT; SET LOCAL TimeZone TO DEFAULT; ';
BEGIN
    PERFORM converge_internal.shard_write(writer,
        settings || 'SET LOCAL session_replication_role = replica; ' || command, everywhere);
EXCEPTION WHEN check_violation THEN
    IF NOT converge_internal.shard_has_function(writer, 'write_past_checks') THEN
        RAISE;
    END IF;
    PERFORM converge_internal.shard_write(writer,
        settings || format('SELECT converge_internal.write_past_checks(%L)', command), everywhere);
END $$;
COMMENT ON FUNCTION converge_internal.shard_write_rows(text, text, bool) IS
    'internal: commit a command that writes moving rows, past triggers and foreign keys';
CREATE OR REPLACE FUNCTION converge_internal.shard_pipe(reader text, query text, writer text, command text[],
    everywhere bool) RETURNS int8
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    size int4 := 20;
    batch text[] := converge_internal.shard_query(reader, format(
        'DECLARE batches NO SCROLL CURSOR %s FOR %s; FETCH %s FROM batches',
        CASE WHEN reader = writer THEN 'WITH HOLD' END, query, size));
    total int8 := 0;
BEGIN
    WHILE batch <> '{}' LOOP
        PERFORM converge_internal.shard_write_rows(writer,
            array_to_string(command, quote_literal(batch)), everywhere);
        total := total + cardinality(batch);
        EXIT WHEN cardinality(batch) < size;
        size := LEAST(2000, 1 + 4e6 * size / octet_length(batch::text));
        batch := converge_internal.shard_query(reader, format('FETCH %s FROM batches', size));
    END LOOP;
    PERFORM converge_internal.shard_query(reader, 'CLOSE batches');
    RETURN total;
END $$;
CREATE OR REPLACE FUNCTION converge_internal.check_shard_move(map converge.shard_map)
    RETURNS converge_internal.shard_layouts[]
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    writer text := converge_internal.shard_link(map.target);
    tables converge_internal.shard_layouts[] := converge_internal.shard_layouts_of(writer);
    problem text;
    difference record;
BEGIN
    PERFORM converge_internal.check_shards_agree(map),
        converge_internal.shard_require(map, map.source, true);
    PERFORM converge_internal.shard_query(link, 'SELECT converge_internal.check_shard_movable()')
    FROM unnest(converge_internal.shard_links(ARRAY[map.source, map.target])) link;
    -- both shards must have the same sharded tables
    SELECT name INTO problem
    FROM unnest(converge_internal.shard_layouts_of(converge_internal.shard_link(map.source))) s
        FULL JOIN unnest(tables) t USING (name)
    WHERE s.definition IS DISTINCT FROM t.definition;
    IF FOUND THEN
        RAISE invalid_table_definition USING
            MESSAGE = format('table %s differs between shards "%s" and "%s"', problem,
                map.names[map.source], map.names[map.target]),
            HINT = 'The table must be sharded in both shards, with the same columns, types, and '
                || 'keys.';
    END IF;
    FOR difference IN SELECT * FROM converge_internal.shard_differences(
        converge_internal.shard_definitions_of(converge_internal.shard_link(map.source)),
        converge_internal.shard_definitions_of(writer))
    LOOP
        problem := format('table %s differs between shards "%s" and "%s" in its %s',
            difference.name, map.names[map.source], map.names[map.target], difference.kinds);
        IF NOT difference.are_minor THEN
            RAISE invalid_table_definition USING MESSAGE = problem,
                HINT = 'Run the same migrations, and set the same strategies, in all shards.';
        END IF;
        RAISE WARNING USING MESSAGE = problem;
    END LOOP;
    -- every router must be able to reach the target
    SELECT node INTO problem FROM unnest(converge_internal.shard_links()) link,
        unnest(converge_internal.shard_query(link,
            format('SELECT current_setting(''converge.node_name'') '
            'FROM converge_internal.routers WHERE router IS NOT NULL AND %L <> ALL (shards)',
            map.names[map.target]))) node;
    IF FOUND THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('the router of node "%s" does not know shard "%s"', problem,
                map.names[map.target]),
            HINT = 'Call converge.create_router() on that node.';
    END IF;
    SELECT node INTO problem FROM unnest(converge_internal.shard_links()) link,
        unnest(CASE WHEN converge_internal.shard_has_function(link, 'router_changes') THEN
            converge_internal.shard_query(link, format(
                'SELECT current_setting(''converge.node_name'') '
                'FROM converge_internal.router_logins '
                'HAVING bool_or(shard = %L) AND NOT bool_or(shard = %L)',
                map.names[map.source], map.names[map.target])) END) node;
    IF FOUND THEN
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('the router of node "%s" has no login for shard "%s"', problem,
                map.names[map.target]),
            HINT = 'Create the user mapping that converge.check() shows on that node.';
    END IF;
    -- the target must have no rows of these buckets yet
    PERFORM converge_internal.shard_query(writer,
        format('SELECT converge_internal.check_sharded_table("table", '
        'shard_key, %L) FROM converge.sharded_tables', map.moving));
    PERFORM converge_internal.shard_fingerprint(converge_internal.shard_link(map.source)),
        converge_internal.shard_fingerprint(writer);
    PERFORM converge_internal.shard_advance_sequences(map, ARRAY[map.target]);
    RETURN tables;
END $$;
CREATE OR REPLACE FUNCTION converge_internal.shard_finish(map converge.shard_map) RETURNS converge.shard_map
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parties int4[] := ARRAY[map.source, map.target];
    loser text;
BEGIN
    IF map.step = 'idle' THEN
        RETURN map;
    END IF;
    map := converge_internal.shard_end_pause(map);
    IF NOT (converge_internal.shard_is_complete(map.source)
        AND converge_internal.shard_is_complete(map.target)) THEN
        RAISE WARNING 'the move is not finished, as a node of shard "%" or "%" does not answer',
            map.names[map.source], map.names[map.target]
            USING DETAIL = format('Shard "%s" owns the buckets, and the other still has copies.',
                map.names[map.owners[map.moving[1] + 1]]),
            HINT = 'It is finished as soon as all their nodes answer.';
        RETURN map;
    END IF;
    PERFORM converge_internal.shard_record_changes(link, false),
        converge_internal.shard_query(link, 'DELETE FROM converge_shards.changes')
    FROM unnest(converge_internal.shard_links(ARRAY[map.source])) link;
    -- the shard that does not own the buckets now deletes its copies of their rows
    loser := converge_internal.shard_link(CASE map.step WHEN 'moved' THEN map.source
        ELSE map.target END);
    PERFORM converge_internal.shard_catch_up(loser),
        converge_internal.shard_query(loser, 'SELECT converge_internal.check_shard_movable()');
    PERFORM converge_internal.shard_delete_rows(loser,
        format('SELECT %s FROM %s t WHERE converge.bucket_of(t.%s) = ANY (%L)', t.identity,
            t.relation, t.shard_key, map.moving), loser, t, map.moving, true)
    FROM unnest(converge_internal.shard_layouts_of(loser)) t;
    PERFORM converge_internal.shard_fingerprint(loser);
    SELECT '{}', NULL, NULL, 0 INTO map.moving, map.source, map.target, map.copied_version;
    RETURN converge_internal.shard_publish(map, 'idle', parties[1], parties);
END $$;
CREATE OR REPLACE FUNCTION converge.move_buckets(buckets int4[], shard text) RETURNS int4
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
    target int4;
    move record;
    moved int4 := 0;
BEGIN
    IF (0 <= ALL (buckets) AND 255 >= ALL (buckets)) IS NOT TRUE THEN
        RAISE invalid_parameter_value USING MESSAGE = 'buckets must be numbers from 0 to 255';
    END IF;
    -- first finish a move that was interrupted; then make one move for each source
    map := converge_internal.shard_finish(converge_internal.shard_begin());
    target := converge_internal.shard_number(map, shard);
    FOR move IN SELECT map.owners[b + 1] AS source, array_agg(DISTINCT b) AS buckets
        FROM unnest(buckets) b WHERE map.owners[b + 1] <> target GROUP BY 1 ORDER BY 1
    LOOP
        PERFORM converge_internal.shard_require_idle(map);
        SELECT move.buckets, move.source, target INTO map.moving, map.source, map.target;
        map := converge_internal.shard_finish(converge_internal.shard_copy(map));
        moved := moved + cardinality(move.buckets);
    END LOOP;
    PERFORM converge_internal.shard_disconnect();
    RETURN moved;
EXCEPTION WHEN OTHERS OR query_canceled THEN
    IF map.source IS NOT NULL THEN
        BEGIN
            PERFORM converge_internal.shard_finish(converge_internal.shard_begin());
        EXCEPTION WHEN OTHERS OR query_canceled THEN
            RAISE WARNING 'the move is not finished: %', SQLERRM
                USING HINT = 'It is finished in the background; see converge.check().';
        END;
    END IF;
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE FUNCTION converge_internal.shard_guard_table(map converge.shard_map, shards int4[],
    name text,
    key name) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    -- check the rows, create the triggers, and check again for rows written in between
    FOR pass IN 1..2 LOOP
        PERFORM converge_internal.shard_catch_up(converge_internal.shard_link(s)),
            converge_internal.shard_query(converge_internal.shard_link(s),
                format('SELECT converge_internal.check_sharded_table(%L, %L, %L)', name, key,
                    ARRAY(SELECT b FROM generate_series(0, 255) b WHERE map.owners[b + 1] <> s)))
        FROM unnest(shards) s;
        EXIT WHEN pass = 2;
        PERFORM converge_internal.shard_write(link,
            format('SELECT converge_internal.create_shard_triggers(%L, %L)', name, key), true)
        FROM unnest(converge_internal.shard_links(shards)) link;
    END LOOP;
    PERFORM converge_internal.shard_advance_sequences(map, shards);
END $$;
CREATE OR REPLACE FUNCTION converge.add_shard(name text, conninfo text) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    own int4 := (converge_internal.current_shard_map()).this_shard;
    map converge.shard_map;
    shard int4;
BEGIN
    IF (name ~ '^[A-Za-z0-9_-]{1,30}$') IS NOT TRUE THEN
        RAISE invalid_name USING MESSAGE = 'invalid name for a shard',
            HINT = 'Use up to 30 letters, digits, underscores, and hyphens.';
    END IF;
    map := converge_internal.shard_begin(name,
        converge_internal.normalize_conninfo(COALESCE(conninfo, '')));
    shard := converge_internal.shard_number(map, name);
    IF shard > 255 THEN
        RAISE program_limit_exceeded USING MESSAGE = 'cannot add more than 255 shards';
    END IF;
    PERFORM converge_internal.shard_require(map, s, true)
    FROM unnest(ARRAY[shard, own, map.source]) s WHERE s IS NOT NULL;
    IF own IS NULL AND NOT EXISTS (SELECT FROM converge_internal.shard_members(shard) m
        WHERE m.node = current_setting('converge.node_name'))
    THEN
        RAISE object_not_in_prerequisite_state USING MESSAGE = 'this node belongs to no shard',
            HINT = 'Declare its own group first, or call this on a node of an existing shard.';
    END IF;
    PERFORM converge_internal.check_shards_agree(map);
    -- a group without a map is new, and needs our tables and the triggers of the sharded tables
    IF converge_internal.shard_link(shard, 1) IS NULL THEN
        PERFORM converge_internal.shard_write(link,
            'SELECT converge_internal.create_shard_schema()', true)
        FROM unnest(converge_internal.shard_links(ARRAY[shard])) link;
        PERFORM converge_internal.shard_guard_table(map, ARRAY[shard], t."table"::text, t.shard_key)
        FROM converge.sharded_tables t;
    END IF;
    PERFORM converge_internal.shard_publish(map, map.step, COALESCE(own, shard), ARRAY(
        SELECT s FROM unnest(converge_internal.shard_numbers(map)) s
            WHERE converge_internal.shard_is_complete(s)));
    PERFORM converge_internal.shard_note_places(map);
    PERFORM converge_internal.shard_disconnect();
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge_internal.router_session AS SELECT ''::text AS anything;
COMMENT ON VIEW converge_internal.router_session IS 'internal: one row, for calls of routers';
GRANT SELECT ON converge_internal.router_session TO PUBLIC;
CREATE FUNCTION converge_internal.adopt_settings(anything text, settings text[]) RETURNS bool
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'adopt_settings';
COMMENT ON FUNCTION converge_internal.adopt_settings(text, text[]) IS
    'internal: use the settings of a router''s client until the transaction ends';
CREATE FUNCTION converge_internal.was_written_by_trigger(anything text, name text) RETURNS bool
    LANGUAGE C IMMUTABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'was_written_by_trigger';
COMMENT ON FUNCTION converge_internal.was_written_by_trigger(text, text) IS
    'internal: whether this transaction of a router has written to a table indirectly';
CREATE FUNCTION converge.route_insert() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'route_insert';
COMMENT ON FUNCTION converge.route_insert() IS
    'trigger: prepares a shard for a row that is inserted through a router';
CREATE OR REPLACE VIEW converge_internal.router_servers AS
    SELECT s.name AS shard, 'converge_' || s.name AS server, f.oid, o.wanted, o.present
    FROM converge.shards s LEFT JOIN pg_foreign_server f ON f.srvname = 'converge_' || s.name,
        LATERAL (SELECT converge_internal.conninfo_options(s.conninfo)
                - '{user,target_session_attrs}'::text[],
            (SELECT jsonb_object_agg(option_name, option_value)
                FROM pg_options_to_table(f.srvoptions))) o (wanted, present);
CREATE VIEW converge_internal.router_logins AS
    SELECT s.shard FROM converge_internal.router_servers s
    WHERE EXISTS (SELECT FROM pg_user_mapping u
        WHERE u.umserver = s.oid AND u.umoptions IS NOT NULL);
COMMENT ON VIEW converge_internal.router_logins IS
    'internal: the shards that some role can log in to through the router';
GRANT SELECT ON converge_internal.router_logins TO PUBLIC;
CREATE FUNCTION converge_internal.router_defaults(relation regclass, OUT name name,
    OUT expression text) RETURNS SETOF record
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT c.name, COALESCE(regexp_replace(pg_get_expr(d.adbin, d.adrelid),
            'nextval[(](''(?:[^'']|'''')*'')::regclass[)]', E'nextval((\\1::text)::regclass)', 'g'),
        (SELECT format('nextval((%L::text)::regclass)', e.objid::regclass) FROM pg_depend e
            WHERE e.refclassid = 'pg_class'::regclass AND e.refobjid = c.relid
                AND e.refobjsubid = c.attnum AND e.deptype = 'i'
                AND e.classid = 'pg_class'::regclass AND d.oid IS NULL LIMIT 1))
    FROM converge_internal.router_columns c
        LEFT JOIN pg_attrdef d ON d.adrelid = c.relid AND d.adnum = c.attnum
    WHERE c.relid = relation AND NOT c.is_computed
    $$;
COMMENT ON FUNCTION converge_internal.router_defaults(regclass) IS
    'internal: the defaults of a table, as a router declares them';
CREATE FUNCTION converge_internal.router_grants(relation regclass, OUT privilege text,
    OUT grantee text) RETURNS SETOF record
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT DISTINCT concat(g.privilege_type, ' (' || quote_ident(o.name) || ')'),
        CASE g.grantee WHEN 0 THEN 'PUBLIC' ELSE g.grantee::regrole::text END
    FROM pg_class c,
        LATERAL (SELECT NULL, c.relacl UNION ALL SELECT a.attname, a.attacl FROM pg_attribute a
            WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
                AND a.attname <> '_converge') o (name, acl),
        aclexplode(NULLIF(o.acl, '{}')) g
    WHERE c.oid = relation AND g.grantee <> c.relowner
    $$;
COMMENT ON FUNCTION converge_internal.router_grants(regclass) IS
    'internal: the privileges on a table and its columns, except for those of its owner';
CREATE OR REPLACE FUNCTION converge_internal.router_commands(r converge_internal.routers) RETURNS SETOF text
    LANGUAGE plpgsql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parent text := format('%I.%I', r.schema, r.relname);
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
            'ALTER TABLE %1$I.%2$I OWNER TO %9$s', r.schema,
            CASE WHEN octet_length(r.relname) > 32 THEN md5(r.relname) ELSE r.relname END
                || '@' || s.shard, parent,
            converge_internal.shard_number(converge_internal.current_shard_map(), s.shard),
            s.server, n.nspname, r.relname, (r.relkind = 'r')::text, r.relowner::regrole)
    FROM converge_internal.router_servers s,
        pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE s.oid IS NOT NULL AND c.oid = r."table"
        AND (r.router IS NULL OR s.shard <> ALL (r.shards));
END $$;
COMMENT ON FUNCTION converge_internal.router_commands(converge_internal.routers) IS
    'internal: the commands that give a router its partitions, and their trigger';
CREATE FUNCTION converge_internal.router_changes(r converge_internal.routers, OUT role oid,
    OUT command text, OUT is_urgent bool) RETURNS SETOF record
    LANGUAGE plpgsql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parent text := format('%I.%I', r.schema, r.relname);
    owner regrole := r.relowner;
    kept name[];
    grants_all bool;
BEGIN
    -- columns can only be added at the end, so keep those that are already in their places
    SELECT COALESCE(array_agg(k.name), '{}') INTO kept
    FROM (SELECT c.name, bool_and(c.definition = r.table_columns[c.place]) OVER (ORDER BY c.place)
        FROM (SELECT c.name, c.definition, row_number() OVER (ORDER BY c.attnum) AS place
            FROM converge_internal.router_columns c
            WHERE c.relid = r.router AND c.definition = ANY (r.table_columns)) c) k (name, is_kept)
    WHERE k.is_kept;
    IF r.router IS NOT NULL
        AND (r.router_key = r.shard_key AND r.shard_key = ANY (kept)) IS NOT TRUE
    THEN
        RETURN QUERY SELECT NULL::oid, format('DROP TABLE %s', parent), true;
        r.router := NULL;
    END IF;
    IF r."table" IS NULL
        OR NOT EXISTS (SELECT FROM converge_internal.router_servers s WHERE s.oid IS NOT NULL)
    THEN
        RETURN;
    ELSIF r.router IS NULL THEN
        RETURN QUERY SELECT NULL::oid, format('CREATE SCHEMA IF NOT EXISTS %1$I; '
            'GRANT USAGE ON SCHEMA %1$I TO PUBLIC; GRANT CREATE ON SCHEMA %1$I TO %2$s', r.schema,
            owner), false;
        RETURN QUERY SELECT r.relowner,
                format('CREATE TABLE %s (%s) PARTITION BY HASH (%I converge.%I)', parent,
                    array_to_string(r.table_columns, ', '), r.shard_key,
                    converge_internal.router_opclass(a.atttypid)), false
            FROM pg_attribute a WHERE a.attrelid = r."table" AND a.attname = r.shard_key;
        RETURN QUERY SELECT NULL::oid,
            format('REVOKE CREATE ON SCHEMA %I FROM %s', r.schema, owner), false;
    ELSE
        RETURN QUERY SELECT NULL::oid, format('ALTER TABLE %s OWNER TO %s', c.oid::regclass, owner),
                true
            FROM pg_class c WHERE c.relowner <> r.relowner AND c.oid = ANY (r.router::oid
                || ARRAY(SELECT i.inhrelid FROM pg_inherits i WHERE i.inhparent = r.router));
        RETURN QUERY SELECT r.relowner, format('ALTER TABLE %s DROP %I', parent, c.name), true
            FROM converge_internal.router_columns c
            WHERE c.relid = r.router AND c.name <> ALL (kept);
        grants_all := FOUND;
        RETURN QUERY SELECT r.relowner, format('ALTER TABLE %s ADD %s', parent, c), false
            FROM unnest(r.table_columns[cardinality(kept) + 1:]) c;
    END IF;
    -- an expression may be printed with other parentheses after it was parsed again
    RETURN QUERY SELECT r.relowner, format('ALTER TABLE %s ALTER %I %s', parent, w.name,
            COALESCE('SET DEFAULT ' || w.expression, 'DROP DEFAULT')), p.name IS NOT NULL
        FROM converge_internal.router_defaults(r."table") w
            LEFT JOIN converge_internal.router_defaults(r.router) p
                ON p.name = w.name AND p.name = ANY (kept)
        WHERE translate(w.expression, '()', '') IS DISTINCT FROM translate(p.expression, '()', '');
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
            SELECT * FROM converge_internal.router_grants(r.router) WHERE grants_all IS NOT TRUE) g;
    RETURN QUERY SELECT NULL::oid, c, false FROM converge_internal.router_commands(r) c;
END $$;
COMMENT ON FUNCTION converge_internal.router_changes(converge_internal.routers) IS
    'internal: the commands that create, update or drop the router of a table';
CREATE FUNCTION converge_internal.router_server_changes() RETURNS SETOF text
    LANGUAGE plpgsql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    RETURN QUERY SELECT c.command
    FROM converge_internal.router_servers s, LATERAL (VALUES
        (s.present ->> 'target_session_attrs' = 'read-write',
            format('ALTER SERVER %I OPTIONS (%s target_session_attrs ''read-write'')', s.server,
                CASE WHEN s.present ? 'target_session_attrs' THEN 'SET' END)),
        (strpos(s.present ->> 'options', 'converge_router.session') > 0,
            format('ALTER SERVER %I OPTIONS (%s options %L)', s.server,
                CASE WHEN s.present ? 'options' THEN 'SET' END,
                concat_ws(' ', s.present ->> 'options', '-c converge_router.session=on'))),
        (to_regclass(format('router.%I', '@' || s.shard)) IS NOT NULL,
            format('CREATE SCHEMA IF NOT EXISTS router; GRANT USAGE ON SCHEMA router TO PUBLIC; '
                'CREATE FOREIGN TABLE router.%I (anything text) SERVER %I '
                'OPTIONS (schema_name ''converge_internal'', table_name ''router_session''); '
                'GRANT SELECT ON router.%1$I TO PUBLIC', '@' || s.shard, s.server))
        ) c (is_done, command)
    WHERE s.oid IS NOT NULL AND c.is_done IS NOT TRUE;
END $$;
COMMENT ON FUNCTION converge_internal.router_server_changes() IS
    'internal: the commands that complete the foreign servers of the router';
CREATE FUNCTION converge_internal.outdated_routers(OUT router regclass, OUT is_urgent bool)
    RETURNS SETOF record
    LANGUAGE plpgsql STABLE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off SET lock_timeout TO '100ms'
    AS $$
BEGIN
    RETURN QUERY SELECT r.router, bool_or(c.is_urgent)
    FROM converge_internal.routers r, converge_internal.router_changes(r) c
    WHERE r.router IS NOT NULL GROUP BY r.router;
EXCEPTION WHEN lock_not_available THEN
    RETURN;     -- a migration is running, for which check() does not wait
END $$;
COMMENT ON FUNCTION converge_internal.outdated_routers() IS
    'internal: the routers that differ from their tables';
CREATE FUNCTION converge_internal.update_routers() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'update_routers_now';
COMMENT ON FUNCTION converge_internal.update_routers() IS
    'internal: create, update and drop the routers of this node';
REVOKE ALL ON FUNCTION converge_internal.update_routers() FROM PUBLIC;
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
    PERFORM converge_internal.update_routers();
    SELECT string_agg(m.command || ';', ' ' ORDER BY m.shard) INTO commands
    FROM converge_internal.missing_router_mappings m;
    IF commands IS NOT NULL THEN
        RAISE WARNING 'the router needs a password for each shard' USING HINT = 'Run ' || commands;
    END IF;
END $$;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.shard_maps(known converge.shard_map, OUT shard int4,
    OUT map converge.shard_map) RETURNS SETOF record
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT DISTINCT ON (s) s, m
    FROM unnest(converge_internal.shard_numbers(known)) s,
        unnest(converge_internal.shard_links(ARRAY[s])) link,
        unnest(converge_internal.shard_query(link,
            'SELECT converge_internal.current_shard_map()')::converge.shard_map[]) m
    ORDER BY s, m.version DESC NULLS LAST
    $$;
COMMENT ON FUNCTION converge_internal.shard_maps(converge.shard_map) IS
    'internal: for each shard that answers, the newest map of its own nodes';
CREATE FUNCTION converge_internal.shard_disputes(known converge.shard_map, OUT shard int4,
    OUT buckets int4[], OUT claimed int4[]) RETURNS SETOF record
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH maps AS MATERIALIZED (SELECT * FROM converge_internal.shard_maps(known)),
        newest AS (SELECT (m.map).* FROM maps m WHERE (m.map).version IS NOT NULL
            ORDER BY (m.map).version DESC, (m.map).stored_at DESC LIMIT 1)
    SELECT m.shard, array_agg(b ORDER BY b), array_agg(b ORDER BY b) FILTER (WHERE c.claims)
    FROM maps m, newest n, generate_series(0, 255) b,
        LATERAL (SELECT ((m.map).owners[b + 1] = m.shard) IS TRUE) c (claims)
    WHERE c.claims <> (n.owners[b + 1] = m.shard) AND (c.claims OR b <> ALL (n.moving))
        OR (m.map).step = 'disputed' AND b = ANY ((m.map).moving)
    GROUP BY m.shard
    $$;
COMMENT ON FUNCTION converge_internal.shard_disputes(converge.shard_map) IS
    'internal: the buckets on which a shard disagrees with the newest map, and those of them that '
    'it takes for its own';
CREATE FUNCTION converge_internal.shard_fence(known converge.shard_map, shard int4, buckets int4[])
    RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    own converge.shard_map := (SELECT m.map FROM converge_internal.shard_maps(known) m
        WHERE m.shard = shard_fence.shard);
BEGIN
    IF buckets IS NULL OR own.step = 'disputed' AND own.moving @> buckets THEN
        RETURN;
    END IF;
    own.moving := ARRAY(SELECT unnest(buckets)
        UNION SELECT unnest(own.moving) WHERE own.step = 'disputed' ORDER BY 1);
    SELECT shard, NULL, 0 INTO own.source, own.target, own.copied_version;
    PERFORM converge_internal.shard_publish(own, 'disputed', shard, '{}', true);
END $$;
COMMENT ON FUNCTION converge_internal.shard_fence(converge.shard_map, int4, int4[]) IS
    'internal: have a shard refuse the use of these buckets, except for deleting their rows';
CREATE FUNCTION converge_internal.shard_fence_disputes(known converge.shard_map) RETURNS bool
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT count(converge_internal.shard_fence(known, d.shard, d.claimed)::text) > 0
    FROM converge_internal.shard_disputes(known) d
    $$;
COMMENT ON FUNCTION converge_internal.shard_fence_disputes(converge.shard_map) IS
    'internal: fence the buckets that shards wrongly take for their own; true if any is disputed';
CREATE FUNCTION converge_internal.shard_require_agreement(known converge.shard_map) RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    dispute record;
BEGIN
    SELECT * INTO dispute FROM converge_internal.shard_disputes(known);
    IF FOUND THEN
        PERFORM converge_internal.shard_fence_disputes(known);
        RAISE object_not_in_prerequisite_state USING
            MESSAGE = format('shard "%s" disagrees with the others on the owner of %s buckets',
                known.names[dispute.shard], cardinality(dispute.buckets)),
            DETAIL = 'It may have been restored from before a move.',
            HINT = 'See converge.check().';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.shard_require_agreement(converge.shard_map) IS
    'internal: fail if the shards that answer disagree on the owner of a bucket';
CREATE FUNCTION converge_internal.shard_holders(map converge.shard_map, buckets int4[],
    OUT bucket int4, OUT shards int4[]) RETURNS SETOF record
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    PERFORM converge_internal.shard_catch_up(converge_internal.shard_link(s)),
        converge_internal.shard_fingerprint(converge_internal.shard_link(s))
    FROM unnest(converge_internal.shard_numbers(map)) s;
    RETURN QUERY SELECT b::int4, array_agg(DISTINCT s)
    FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_link(s) link,
        unnest(converge_internal.shard_layouts_of(link)) t,
        unnest(converge_internal.shard_query(link, format('SELECT DISTINCT b '
            'FROM %s t, converge.bucket_of(t.%s) b WHERE b = ANY (%L)', t.relation, t.shard_key,
            buckets))) b
    GROUP BY 1;
END $$;
COMMENT ON FUNCTION converge_internal.shard_holders(converge.shard_map, int4[]) IS
    'internal: the shards that have rows of these buckets';
CREATE FUNCTION converge.reconcile_shards() RETURNS int4
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    map converge.shard_map;
    shards int4[];
    buckets int4[];
    unclaimed int4[];
    holder record;
BEGIN
    map := converge_internal.shard_lock();
    shards := converge_internal.shard_numbers(map);
    PERFORM converge_internal.shard_require(map, s, true) FROM unnest(shards) s;
    SELECT array_agg(DISTINCT b),
        array_agg(DISTINCT b) FILTER (WHERE (b = ANY (d.claimed)) IS NOT TRUE)
    INTO buckets, unclaimed FROM converge_internal.shard_disputes(map) d, unnest(d.buckets) b;
    IF buckets && map.moving THEN
        -- the move cannot go on, so its buckets are settled like the others
        buckets := ARRAY(SELECT DISTINCT unnest(buckets || map.moving));
        SELECT 'idle', '{}', NULL, NULL, 0
        INTO map.step, map.moving, map.source, map.target, map.copied_version;
    END IF;
    -- look for rows, stop the writers of each shard that loses a bucket, and look again
    FOR pass IN 1..CASE WHEN buckets IS NULL THEN 0 ELSE 2 END LOOP
        FOR holder IN SELECT * FROM converge_internal.shard_holders(map, buckets) LOOP
            IF cardinality(holder.shards) > 1 OR pass = 2
                AND holder.shards[1] <> map.owners[holder.bucket + 1]
            THEN
                RAISE object_not_in_prerequisite_state USING
                    MESSAGE = format('more than one shard has rows of bucket %s', holder.bucket),
                    DETAIL = format('They are in %s.', (SELECT string_agg(format('"%s"',
                        map.names[s]), ' and ') FROM unnest(holder.shards) s)),
                    HINT = 'Export the rows of the disputed buckets on the restored shard, delete '
                        || 'them there, and call this again. See docs/applications/shards.md.';
            END IF;
            map.owners[holder.bucket + 1] := holder.shards[1];
        END LOOP;
        EXIT WHEN pass = 2;
        PERFORM converge_internal.shard_fence(map, m.shard, (SELECT array_agg(b)
            FROM unnest(buckets) b
            WHERE (m.own).owners[b + 1] = m.shard AND map.owners[b + 1] <> m.shard))
        FROM converge_internal.shard_maps(map) m (shard, own);
        PERFORM converge_internal.shard_catch_up(link)
        FROM unnest(converge_internal.shard_links()) link;
        IF NOT converge_internal.shard_await_writers(converge_internal.shard_links(), buckets, NULL)
        THEN
            RAISE lock_not_available USING MESSAGE = 'a long transaction uses a disputed bucket';
        END IF;
    END LOOP;
    IF unclaimed IS NOT NULL THEN
        RAISE WARNING 'rows of buckets % may be missing', unclaimed USING DETAIL =
            'Their shard was restored from before they were moved to it.';
    END IF;
    IF buckets IS NOT NULL THEN
        PERFORM converge_internal.shard_advance_sequences(map, shards),
            converge_internal.shard_publish(map, map.step, shards[1], shards);
    END IF;
    PERFORM converge_internal.shard_disconnect();
    RETURN COALESCE(cardinality(buckets), 0);
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect();
    RAISE;
END $$;
COMMENT ON FUNCTION converge.reconcile_shards() IS
    'after a restore, give each disputed bucket to the shard that has its rows; returns their '
    'number';
REVOKE ALL ON FUNCTION converge.reconcile_shards() FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.shard_definitions() RETURNS jsonb
    LANGUAGE sql STABLE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT jsonb_build_object('server', d -> 'server', 'tables', (
        SELECT jsonb_object_agg(l.name, jsonb_build_object(
            'shard key', l.shard_key, 'columns', d #> ARRAY['tables', l.name, '0'],
            'defaults', d #> ARRAY['tables', l.name, '1'],
            'constraints', d #> ARRAY['tables', l.name, '2'],
            'triggers', d #> ARRAY['tables', l.name, '3'],
            'policies', d #> ARRAY['tables', l.name, '4'],
            'privileges', d #> ARRAY['access', 'table ' || l.name, '1'],
            'strategies', md5(concat(t.granularity, t.on_delete, ARRAY(
                SELECT ROW(s.column_name, s.strategy) FROM converge.strategies s
                WHERE s."table" = l."table" AND s.strategy <> 'lww'
                ORDER BY s.column_name COLLATE "C")))))
        FROM (SELECT s."table", s."table"::text, s.shard_key FROM converge.sharded_tables s)
                l ("table", name, shard_key)
            LEFT JOIN converge.tables t USING ("table")))
    FROM converge_internal.definitions() d
    $$;
COMMENT ON FUNCTION converge_internal.shard_definitions() IS
    'internal: hashes of what must be equal about a sharded table in all shards';
CREATE FUNCTION converge_internal.shard_definitions_of(link text) RETURNS jsonb
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT (converge_internal.shard_query(link,
        'SELECT converge_internal.shard_definitions()'))[1]::jsonb
    WHERE converge_internal.shard_has_function(link, 'shard_definitions')
    $$;
COMMENT ON FUNCTION converge_internal.shard_definitions_of(text) IS
    'internal: converge_internal.shard_definitions() of a link, or null';
CREATE FUNCTION converge_internal.shard_differences(one jsonb, other jsonb, OUT name text,
    OUT kinds text, OUT are_minor bool) RETURNS SETOF record
    LANGUAGE sql IMMUTABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT key, string_agg(k.kind, ', ' ORDER BY k.place),
        bool_and(k.kind IN ('defaults', 'privileges'))
    FROM jsonb_each(NULLIF(one -> 'tables', 'null')) a
        FULL JOIN jsonb_each(NULLIF(other -> 'tables', 'null')) b USING (key),
        unnest('{shard key,columns,strategies,privileges,defaults,constraints,triggers,policies}'
            ::text[]) WITH ORDINALITY k (kind, place)
    WHERE CASE WHEN k.kind = 'shard key' THEN a.value -> k.kind IS DISTINCT FROM b.value -> k.kind
        ELSE a.value -> k.kind <> b.value -> k.kind
            AND (k.place <= 4 OR one -> 'server' = other -> 'server') END
    GROUP BY key
    $$;
COMMENT ON FUNCTION converge_internal.shard_differences(jsonb, jsonb) IS
    'internal: the tables in which two results of shard_definitions() differ, and in what';
CREATE VIEW converge_internal.shard_id_columns AS
    SELECT d.sequence::regclass, s."table", a.attname AS name, d.increment, d.min, d.max,
        sign(d.increment::numeric) AS sign,
        EXISTS (SELECT FROM pg_index i WHERE i.indrelid = d.relid AND i.indkey[0] = d.attnum
            AND i.indisunique AND i.indpred IS NULL) AS is_indexed
    FROM converge_internal.drawn_sequences d
        JOIN converge.sharded_tables s ON s."table" = d.relid
        JOIN pg_attribute a ON a.attrelid = d.relid AND a.attnum = d.attnum
        JOIN pg_sequence q ON q.seqrelid = d.sequence
    WHERE d.certain AND NOT q.seqcycle
        AND converge_internal.router_opclass(a.atttypid) ~ '^shard_int';
COMMENT ON VIEW converge_internal.shard_id_columns IS
    'internal: the columns of sharded tables that get ids from a sequence';
GRANT SELECT ON converge_internal.shard_id_columns TO PUBLIC;
CREATE FUNCTION converge_internal.shard_last_ids(n int4, only_indexed bool) RETURNS jsonb
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    c converge_internal.shard_id_columns;
    ids jsonb;
    result jsonb := '{}';
BEGIN
    FOR c IN SELECT * FROM converge_internal.shard_id_columns i
        WHERE (i.is_indexed OR NOT only_indexed) AND NOT row_security_active(i."table")
    LOOP
        EXECUTE format('SELECT to_jsonb(ARRAY(SELECT %1$I FROM %s WHERE %1$I BETWEEN $1 AND $2 '
            'ORDER BY 1 %3$s LIMIT $3))', c.name, c."table", CASE c.sign WHEN 1 THEN 'DESC' END)
            INTO ids USING c.min, c.max, n;
        result := result || jsonb_build_object(c.sequence::text,
            COALESCE(result -> c.sequence::text, '[]') || ids);
    END LOOP;
    RETURN result;
END $$;
COMMENT ON FUNCTION converge_internal.shard_last_ids(int4, bool) IS
    'internal: for each sequence of sharded tables, the last n ids in each of its columns';
CREATE FUNCTION converge_internal.shard_next_id(sequence regclass) RETURNS int8
    LANGUAGE sql STRICT SECURITY DEFINER SET search_path TO pg_catalog, pg_temp
    AS $$ SELECT converge_internal.peek_sequence(sequence)
        WHERE has_sequence_privilege(SESSION_USER, sequence, 'SELECT, USAGE') $$;
COMMENT ON FUNCTION converge_internal.shard_next_id(regclass) IS
    'internal: the next value of a sequence on this node, or null';
CREATE FUNCTION converge_internal.shard_ids_ahead(ids jsonb, OUT sequence regclass,
    OUT "table" regclass, OUT last_id int8, OUT will_recur bool) RETURNS SETOF record
    LANGUAGE sql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH own AS MATERIALIZED (
        SELECT c.*, converge_internal.shard_next_id(c.sequence)::numeric AS next,
            (converge.id_share_range()).id_shares
        FROM converge_internal.shard_id_columns c)
    SELECT o.sequence, min(o."table"::oid)::regclass, (max(o.sign * id::numeric) * o.sign)::int8,
        bool_or(abs(o.increment) = o.id_shares AND (id::numeric - o.next) % o.increment = 0)
    FROM own o, jsonb_array_elements(ids) shard, jsonb_array_elements(shard -> o.sequence::text) id
    WHERE o.sign * id::numeric >= o.sign * o.next
    GROUP BY o.sequence, o.sign
    $$;
COMMENT ON FUNCTION converge_internal.shard_ids_ahead(jsonb) IS
    'internal: the sequences of this node that have not yet passed some of these ids';
CREATE FUNCTION converge_internal.shard_ids_of(map converge.shard_map, n int4, only_indexed bool)
    RETURNS jsonb
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT COALESCE(jsonb_agg((converge_internal.shard_query(link, format(
        'SELECT converge_internal.shard_last_ids(%s, %L)', n, only_indexed)))[1]::jsonb), '[]')
    FROM unnest(converge_internal.shard_numbers(map)) s, converge_internal.shard_link(s) link
    WHERE converge_internal.shard_has_function(link, 'shard_last_ids')
    $$;
COMMENT ON FUNCTION converge_internal.shard_ids_of(converge.shard_map, int4, bool) IS
    'internal: converge_internal.shard_last_ids() of each shard that answers';
CREATE FUNCTION converge_internal.shard_advance_sequences(map converge.shard_map, shards int4[])
    RETURNS void
    LANGUAGE sql SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT count(converge_internal.shard_query(link, format('SELECT setval(sequence, last_id) '
        'FROM converge_internal.shard_ids_ahead(%L)', ids)))
    FROM converge_internal.shard_ids_of(map, 1, false) ids,
        unnest(converge_internal.shard_links(shards)) link
    WHERE converge_internal.shard_has_function(link, 'shard_ids_ahead')
    $$;
COMMENT ON FUNCTION converge_internal.shard_advance_sequences(converge.shard_map, int4[]) IS
    'internal: move the sequences of these shards past the ids that any shard has';
CREATE FUNCTION converge_internal.shard_visit(map converge.shard_map, OUT shard int4,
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
            FROM converge_internal.shard_open(shard, map.names[shard], map.conninfos[shard], 2) f;
        EXCEPTION WHEN OTHERS THEN
            problem := SQLERRM;
            PERFORM converge_internal.shard_disconnect(converge_internal.shard_links(ARRAY[shard]));
        END;
        RETURN NEXT;
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.shard_visit(converge.shard_map) IS
    'internal: link to the nodes of all shards without locking them; returns why some have failed';
REVOKE ALL ON FUNCTION converge_internal.shard_visit(converge.shard_map) FROM PUBLIC;
CREATE FUNCTION converge_internal.tend_shards() RETURNS void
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
    PERFORM converge_internal.shard_disconnect();
END $$;
COMMENT ON FUNCTION converge_internal.tend_shards() IS
    'internal: finish an interrupted move, and stop the use of buckets that two shards claim';
REVOKE ALL ON FUNCTION converge_internal.tend_shards() FROM PUBLIC;
CREATE FUNCTION converge_internal.shard_problems(OUT kind text, OUT shard text, OUT object text,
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
    WHERE converge_internal.shard_link(s) IS NOT NULL AND NOT EXISTS (
        SELECT FROM unnest(converge_internal.shard_links(ARRAY[s])) link
        WHERE CASE WHEN converge_internal.shard_has_function(link, 'note_shard_place') THEN
            (converge_internal.shard_query(link, 'SELECT converge.is_shard_host()'))[1]::bool
            ELSE true END);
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
COMMENT ON FUNCTION converge_internal.shard_problems() IS
    'internal: link to all shards, and return what is wrong between them';
REVOKE ALL ON FUNCTION converge_internal.shard_problems() FROM PUBLIC;
CREATE FUNCTION converge_internal.survey_shards() RETURNS jsonb
    LANGUAGE plpgsql SECURITY DEFINER SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
DECLARE
    sees_errors bool := pg_has_role(COALESCE(NULLIF(current_setting('role'), 'none'), SESSION_USER),
        'pg_read_all_stats', 'USAGE');
    problems jsonb;
BEGIN
    SELECT jsonb_agg(to_jsonb(p) - CASE WHEN p.kind = 'unreachable' AND NOT sees_errors
        THEN 'detail' ELSE '' END) INTO problems
    FROM converge_internal.shard_problems() p;
    PERFORM converge_internal.shard_disconnect();
    RETURN problems;
EXCEPTION WHEN OTHERS OR query_canceled THEN
    PERFORM converge_internal.shard_disconnect() FROM pg_extension WHERE extname = 'dblink';
    IF SQLSTATE = '57014' THEN
        RAISE;
    END IF;
    RETURN jsonb_build_array(jsonb_build_object('kind', 'unreachable',
        'detail', CASE WHEN sees_errors THEN SQLERRM END));
END $$;
COMMENT ON FUNCTION converge_internal.survey_shards() IS
    'internal: converge_internal.shard_problems(), for any role';
CREATE FUNCTION converge_internal.shard_survey(wanted text, OUT shard text, OUT object text,
    OUT detail text, OUT is_minor bool) RETURNS SETOF record
    LANGUAGE plpgsql ROWS 1 SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    asked_at timestamptz := converge_internal.facts_valid_since();
    survey jsonb := NULLIF(current_setting('converge_check.shards', true), '');
BEGIN
    IF asked_at < statement_timestamp()
        OR NOT EXISTS (SELECT FROM converge.shards s WHERE NOT s.is_local)
    THEN
        RETURN;
    ELSIF survey -> 0 IS DISTINCT FROM to_jsonb(asked_at) THEN
        survey := jsonb_build_array(asked_at, COALESCE(converge_internal.survey_shards(), '[]'));
        PERFORM set_config('converge_check.shards', survey::text, true);
    END IF;
    RETURN QUERY SELECT p.shard, p.object, p.detail, p.is_minor
    FROM jsonb_to_recordset(survey -> 1)
        p (kind text, shard text, object text, detail text, is_minor bool)
    WHERE p.kind = wanted;
END $$;
COMMENT ON FUNCTION converge_internal.shard_survey(text) IS
    'internal: during check(), the problems of one kind between the shards';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE OR REPLACE VIEW converge_internal.current_findings AS
    SELECT f.code, f.level, f.subject, f.finding,
        concat_ws(' -- ', f.command, regexp_replace(f.hint, '[\r\n]', E'\\&-- ', 'g'))
            AS what_to_do, f.command
    FROM (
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
        WHERE r.error NOT LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'migration_conflict'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE e.error LIKE 'migration "%" conflicts with %') q
    UNION ALL SELECT 'ddl_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
            LEFT JOIN converge_internal.quotable_commands q ON q.id = c.id) q
    UNION ALL SELECT 'migration_rows_twice'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY l.relid, l.origin) q
    UNION ALL SELECT 'migration_waiting'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
            AND l.since < clock_timestamp() - interval '5 s') q
    UNION ALL SELECT 'migration_holding'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY l.node_name, l.pid, l."table", l.state) q
    UNION ALL SELECT 'database_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY d.kind, d.name, d.subject, d.here, d.there, d.command, d.is_secret, d.missing_role) q
    UNION ALL SELECT 'extension_rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN d.is_secret THEN 'ok' ELSE 'warn' END AS level,
            format('table %s', d.name) AS subject,
            format('rows of an extension differ on peer "%s": it has %s, and this node has %s',
                d.node_name, d.there, d.here) AS finding,
            'These rows are not replicated. Make the same change on every node.' AS hint,
            NULL AS command
        FROM converge_internal.undumped_differences() d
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
        FROM converge_internal.undumped_differences() d
        WHERE d.kind = 'user mapping') q
    UNION ALL SELECT 'function_not_in_path'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
            AND called.pronamespace NOT IN ('converge'::regnamespace, 'converge_internal'::regnamespace)) q
    UNION ALL SELECT 'ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'sequences' AS subject,
            format('other nodes can generate the same ids for %s',
                converge_internal.some_of(array_agg(DISTINCT c.name))) AS finding,
            'Give each node its own sequence offset with converge.own_sequences().' AS hint,
            (SELECT f.command FROM converge_internal.free_id_share f) AS command
        FROM converge_internal.sequence_columns c
        WHERE c.is_undivided
        HAVING count(*) > 0) q
    UNION ALL SELECT 'peer_ids_not_divided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', o.node_name) AS subject,
            'peer has no sequence offset, so its sequences can overlap with those of this node' AS finding,
            format('Run converge.check() on node "%s" for the command.', o.node_name) AS hint,
            NULL AS command
        FROM converge_internal.id_shares o, converge.own_numbers s JOIN converge.node n USING (node_name)
        WHERE NOT o.is_local AND o.number IS NULL
            AND EXISTS (SELECT FROM converge_internal.sequence_columns)) q
    UNION ALL SELECT 'id_shares_overlap'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE s.is_local AND NOT o.is_local) q
    UNION ALL SELECT 'id_share_outside_range'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE s.number NOT BETWEEN m.bounds[1]::int4 AND m.bounds[2]::int4 OR s.total < m.bounds[2]::int4) q
    UNION ALL SELECT 'ids_collided'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY l.relid) q
    UNION ALL SELECT 'ids_reused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY s.oid, a.replica_id, b.replica_id) q
    UNION ALL SELECT 'sequence_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('sequence %s', b.sequence::regclass) AS subject,
            format('ids can overlap with those of peer "%s", where the %s', f.node_name,
                CASE WHEN t.value -> 0 = b.blocks -> 0 THEN 'start differs'
                    ELSE format('increment is %s', t.value -> 0) END) AS finding,
            'Run the same ALTER SEQUENCE on every node.' AS hint,
            NULL AS command
        FROM converge_internal.current_facts f
            CROSS JOIN jsonb_each(f.about -> 'blocks') t
            JOIN converge_internal.sequence_blocks b ON b.name = t.key AND b.blocks <> t.value) q
    UNION ALL SELECT 'ids_running_out'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN s.percent >= 95 THEN 'fail' ELSE 'warn' END AS level,
            format('sequence %s', s.sequence) AS subject,
            format('%s%% of its ids are used', s.percent) AS finding,
            'Change the sequence and its columns to a wider type, which rewrites their tables. If DDL is '
                || 'not replicated, do so on every node.' AS hint,
            s.command
        FROM converge_internal.scarce_sequences() s) q
    UNION ALL SELECT 'key_pending'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', t."table") AS subject,
            'table has a primary key, but is still replicated without a key' AS finding,
            'Run this command on one node, when all nodes have the primary key and are in sync.' AS hint,
            format('SELECT converge.change_key(%L);', converge_internal.qualified(t."table")) AS command
        FROM converge.tables t
        WHERE t.keyless AND EXISTS (SELECT FROM pg_index i
            WHERE i.indrelid = t."table" AND i.indisprimary AND i.indimmediate AND i.indisvalid
                AND NOT i.indisexclusion)) q
    UNION ALL SELECT 'key_changing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE n.state WHEN 'unreachable' THEN 'fail' ELSE 'warn' END AS level,
            format('table %s', h.relid::regclass) AS subject,
            format('writers wait while node "%s" is changing the table''s key', n.node_name) AS finding,
            CASE n.state WHEN 'unreachable'
                THEN 'Start that node, or call converge.forget_peer() if it is permanently lost.'
                ELSE 'Wait for the migration on that node, or cancel it.' END AS hint,
            NULL AS command
        FROM (SELECT DISTINCT k.relid FROM converge.key_holds k WHERE k.relid <> 0) h
            JOIN converge.nodes n ON n.node_name = converge_internal.key_holder(h.relid)) q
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
            'Reconnect the node before then, remove it with converge.forget_peer() if it is permanently '
                || 'gone, or increase converge.max_hint_age.' AS hint,
            NULL AS command
        FROM converge.hints h
        WHERE NOT h.available AND h.kept_entries > 0
            AND h.expires_at < now() + current_setting('converge.max_hint_age', true)::interval / 2
            AND NOT EXISTS (SELECT FROM converge.nodes_away() a
                WHERE a.node_name = h.node_name AND a.due_at < h.expires_at)) q
    UNION ALL SELECT 'replica_ids_low'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'replica ids' AS subject,
            format('%s of 1024 replica ids are in use', count(*)) AS finding,
            'See "Replica ids" in docs/operations/monitoring.md.' AS hint,
            NULL AS command
        FROM converge.origins
        HAVING count(*) > 768) q
    UNION ALL SELECT 'link_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            concat('could not receive changes', ': ' || p.last_error) AS finding,
            'Correct the problem; the connection is retried automatically. '
                || 'See docs/operations/troubleshooting.md.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'failed' AND p.name NOT IN (SELECT a.node_name FROM converge.nodes_away() a)) q
    UNION ALL SELECT 'apply_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', p.name) AS subject,
            format('could not apply all changes: %s', p.last_error) AS finding,
            'Correct the problem; apply is retried automatically. '
                || 'See also blocked_by in converge.stat_peers.' AS hint,
            NULL AS command
        FROM converge.stat_peers p
        WHERE p.state = 'streaming' AND p.last_error IS NOT NULL) q
    UNION ALL SELECT 'apply_bound'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', p.name) AS subject,
            'this node is behind because it applies changes more slowly than they arrive' AS finding,
            'See "Keeping up" in docs/start/sizing.md.' AS hint,
            NULL AS command
        FROM converge.stat_peers p JOIN converge.stat_apply() a ON a.name = p.name
        WHERE a.busy > 0.8 AND p.lag_seconds > 10 AND p.last_error IS NULL
            AND COALESCE(cardinality(p.blocked_by), 0) = 0) q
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
        FROM converge_internal.current_facts f, converge.node n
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
    UNION ALL SELECT 'writes_stayed_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', w.relid::regclass) AS subject,
            format('writes since %s were not replicated, because of %s',
                date_trunc('second', min(w.since)),
                string_agg(DISTINCT CASE WHEN w.as_replica THEN 'session_replication_role = replica'
                    ELSE 'disabled triggers' END, ' and ')) AS finding,
            format('This query lists the rows that differ. Call converge.repair(%L, %L, keep), where keep '
                || 'is ''here'' for this node''s version or ''there'' for the peer''s. Follow the notices '
                || 'of that call, and then repeat it. Do so before the daily automatic comparison, which '
                || 'would insert the deleted rows again.', converge_internal.qualified(w.relid), p.name)
                || CASE WHEN current_setting('converge.always_capture', true) = 'on' THEN ''
                    ELSE ' To replicate such writes, set converge.always_capture.' END AS hint,
            format('SELECT * FROM converge.compare(%L, %L);', converge_internal.qualified(w.relid), p.name)
                AS command
        FROM converge.local_writes w
            JOIN converge_internal.replicated_names r USING (relid),
            (SELECT s.name FROM converge.stat_get_peers() s
                WHERE s.name NOT IN (SELECT n.node_name FROM converge.roster n WHERE n.witness)
                ORDER BY s.state <> 'streaming', s.name LIMIT 1) p
        GROUP BY w.relid, p.name) q
    UNION ALL SELECT 'triggers_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        HAVING count(*) > 0) q
    UNION ALL SELECT 'data_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
                ('column_dropped', 'with a value for a dropped column',
                    'If you need data of a dropped column or table, copy it from converge.losses.'),
                ('table_dropped', 'written while the table was dropped',
                    'If you need data of a dropped column or table, copy it from converge.losses.')
                ) k (kind, text, remedy) USING (kind)
            JOIN (SELECT t.relid, c.proven, c.lines
                FROM (SELECT DISTINCT relid FROM converge.loss_log WHERE NOT acknowledged) t,
                    converge_internal.printed_choices(t.relid, 'data_lost') c OFFSET 0) p USING (relid)
        WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY l.relid, p.proven, p.lines) q
    UNION ALL SELECT 'number_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE NOT n.has_strategy OR p.lines IS NOT NULL) q
    UNION ALL SELECT 'creation_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', current_setting('converge.node_name')) AS subject,
            'converge.create_group() has not finished, so no node can join' AS finding,
            'If the call has failed or was canceled, call it again.' AS hint,
            NULL AS command
        FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase
        WHERE d.datname = current_database() AND s.setrole = 0
            AND EXISTS (SELECT FROM unnest(s.setconfig) c WHERE starts_with(c, 'converge.accept_peers='))
            AND NOT EXISTS (SELECT FROM converge.roster)
            AND NOT EXISTS (SELECT FROM converge.stat_get_members())) q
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
        SELECT 'fail' AS level,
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
    UNION ALL SELECT 'node_name_unknown'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
                UNION ALL SELECT p.name FROM converge.stat_get_peers() p)) q
    UNION ALL SELECT 'subscription_missing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'subscribed copies' AS subject,
            format('no subscription on this node writes to %s',
                converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
            'Run CREATE SUBSCRIPTION on this node, or ALTER SUBSCRIPTION ... REFRESH PUBLICATION for a new '
                || 'table. See "Regions" in docs/applications/regions.md.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'missing'
        HAVING count(*) > 0) q
    UNION ALL SELECT 'subscription_disabled'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('subscription %s', c.subscription) AS subject,
            'subscription is disabled, so the copies of shared tables fall behind' AS finding,
            'If an error has disabled the subscription, see the server log first.' AS hint,
            format('ALTER SUBSCRIPTION %I ENABLE;', c.subscription) AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'disabled'
        GROUP BY c.subscription) q
    UNION ALL SELECT 'subscription_stuck'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY c.subscription) q
    UNION ALL SELECT 'subscription_loading'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('subscription %s', c.subscription) AS subject,
            format('subscription has not yet copied the rows of %s',
                converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
            'Keep clients away from this node until the rows are copied.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.state = 'loading'
        GROUP BY c.subscription) q
    UNION ALL SELECT 'peer_subscription_failed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('peer %s', f.node_name) AS subject,
            format('subscription of the peer is %s, so its copies of shared tables fall behind',
                f.about ->> 'subscription') AS finding,
            format('Run converge.check() on node "%s".', f.node_name) AS hint,
            NULL AS command
        FROM converge_internal.current_facts f
        WHERE f.about ->> 'subscription' IN ('missing', 'disabled', 'stuck')) q
    UNION ALL SELECT 'copy_may_be_stale'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('subscription %s', c.subscription) AS subject,
            'this node was restored or promoted, so its copies of shared tables may lack changes'
                AS finding,
            'Load the copies again; see "Regions" in docs/applications/regions.md. This finding ends after '
                || 'a week.' AS hint,
            NULL AS command
        FROM converge.subscribed_copies c
        WHERE c.may_be_stale
        GROUP BY c.subscription) q
    UNION ALL SELECT 'copy_writable'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT DISTINCT 'warn' AS level,
            format('table %s', r.root) AS subject,
            'subscribed copy does not refuse all writes' AS finding,
            'A trigger is disabled, or is missing on a new partition.' AS hint,
            format('SELECT converge.make_subscribed_copy(%L);', converge_internal.qualified(r.root))
                AS command
        FROM converge.subscribed_copies c,
            LATERAL (SELECT COALESCE(pg_partition_root(c."table"), c."table") AS root) r
        WHERE NOT c.refuses_writes) q
    UNION ALL SELECT 'rows_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
            converge_internal.printed_choices(q.relid, 'rows_quarantined') p) q
    UNION ALL SELECT 'rows_differ'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', d.relid::regclass) AS subject,
            format('%s from peer "%s"', converge_internal.counted(count(*), 'row differs', 'rows differ'),
                d.peer) AS finding,
            'If rows still differ after this command, look at both versions with converge.compare(), and '
                || 'choose one with the parameter "keep" of converge.repair().' AS hint,
            format('SELECT converge.repair(%L, %L);', converge_internal.qualified(d.relid), d.peer)
                AS command
        FROM converge.found_differences d
        GROUP BY d.relid, d.peer) q
    UNION ALL SELECT 'rows_orphaned'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
            converge_internal.printed_choices(o."table", 'rows_orphaned', o.foreign_key) p) q
    UNION ALL SELECT 'changes_quarantined'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
            JOIN converge.change_quarantine q USING (id)) q
    UNION ALL SELECT 'exchange_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            'setting converge.exchange' AS subject,
            'replication is turned off for all databases of this server' AS finding,
            'Unless this server is a test copy, set converge.exchange to on and reload.' AS hint,
            NULL AS command
        WHERE current_setting('converge.exchange', true) = 'off') q
    UNION ALL SELECT 'ready_off'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'setting converge.ready' AS subject,
            'load balancers are told to send clients to other nodes' AS finding,
            'Run this command when the maintenance is done.' AS hint,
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
                FROM unnest(s.setconfig) c WHERE c ~* '^converge[.]always_capture=(of|[fn0])'))) q
    UNION ALL SELECT 'worker_slots_exhausted'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE w.used >= current_setting('max_worker_processes')::int8) q
    UNION ALL SELECT 'setting_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY s.name, s.value, t.value) q
    UNION ALL SELECT 'move_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        WHERE m.step NOT IN ('idle', 'disputed')) q
    UNION ALL SELECT 'shard_unreachable'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            COALESCE('shard ' || p.shard, 'shards') AS subject,
            concat(CASE WHEN p.shard IS NULL THEN 'could not compare the shards'
                ELSE 'no node of the shard answers' END, ': ' || regexp_replace(p.detail, '\s+', ' ', 'g'))
                AS finding,
            'If its nodes are up, this node needs extension "dblink", and the password of the tables'' '
                || 'owner in its password file.' AS hint,
            NULL AS command
        FROM converge_internal.shard_survey('unreachable') p) q
    UNION ALL SELECT 'shard_without_host'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('shard %s', p.shard) AS subject,
            'no node of the shard takes the statements of routers' AS finding,
            'Run converge.check() on its nodes. One of them must have converge.ready on, be among the '
                || 'shard''s hosts, and receive the changes of the others that are up.' AS hint,
            NULL AS command
        FROM converge_internal.shard_survey('no host') p) q
    UNION ALL SELECT 'buckets_disputed'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('shard %s', p.shard) AS subject,
            format('shard disagrees with the others on the owner of %s: %s',
                converge_internal.counted(cardinality(p.object::text[]), 'bucket', 'buckets'),
                converge_internal.some_of(p.object::text[])) AS finding,
            'It may have been restored from before a move. See "Backup and restore" in '
                || 'docs/applications/shards.md.' AS hint,
            NULL AS command
        FROM converge_internal.shard_survey('disputed') p) q
    UNION ALL SELECT 'shard_table_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT CASE WHEN p.is_minor THEN 'warn' ELSE 'fail' END AS level,
            format('table %s', p.object) AS subject,
            format('shard "%s" differs from this one in: %s', p.shard, p.detail) AS finding,
            'Run the same migrations, and set the same strategies, in all shards.' AS hint,
            NULL AS command
        FROM converge_internal.shard_survey('differs') p) q
    UNION ALL SELECT 'shard_ids_collide'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        FROM converge_internal.shard_survey('ranges') p) q
    UNION ALL SELECT 'shard_unguarded'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
            AND g.tgenabled IN ('O', 'A'))) q
    UNION ALL SELECT 'shard_hosts_incomplete'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
                < (SELECT count(*) FROM converge.nodes n WHERE n.state <> 'left' AND NOT n.witness)) q
    UNION ALL SELECT 'router_missing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'router' AS subject,
            format('this node has no router for %s', converge_internal.some_of(
                array_agg(converge_internal.qualified(r."table") ORDER BY r.schema, r.relname))) AS finding,
            'The router needs extension "postgres_fdw".' AS hint,
            'SELECT converge.create_router();' AS command
        FROM converge_internal.routers r
        WHERE r.router IS NULL
        HAVING count(*) > 0) q
    UNION ALL SELECT 'router_outdated'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        HAVING count(*) > 0) q
    UNION ALL SELECT 'router_password_missing'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            'router' AS subject,
            format('router has no login for role "%s" on shard "%s"', m.role, m.shard) AS finding,
            format('With the password filled in, run %s;', m.command) AS hint,
            NULL AS command
        FROM converge_internal.missing_router_mappings m) q
    UNION ALL SELECT 'triggers_disabled'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('table %s', t."table") AS subject,
            'replication triggers are disabled, so local writes are not replicated' AS finding,
            'After this command, call converge.repair() to send the rows that were written in the meantime.'
                AS hint,
            format('ALTER TABLE %s ENABLE TRIGGER %I, ENABLE TRIGGER %I, ENABLE TRIGGER %I;',
                converge_internal.qualified(t."table"),
                '~~converge_stamp', '!converge_capture', '~~converge_truncate') AS command
        FROM converge.tables t
        WHERE NOT t.capturing) q
    UNION ALL SELECT 'subscription_not_captured'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            COALESCE('table ' || s."table"::text, 'subscription ' || s.subscription) AS subject,
            format('rows written by subscription "%s" are not replicated', s.subscription) AS finding,
            CASE WHEN s."table" IS NULL THEN 'Call converge.capture_subscriptions() for its tables, unless'
                ELSE 'Skip this command if' END || ' every node has such a subscription.' AS hint,
            'SELECT converge.capture_subscriptions('
                || quote_literal(converge_internal.qualified(s."table")) || ');' AS command
        FROM converge.subscribed_tables s
        WHERE NOT s.captured) q
    UNION ALL SELECT 'table_missing_on_peer'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY f.node_name) q
    UNION ALL SELECT 'table_missing_here'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY f.node_name) q
    UNION ALL SELECT 'table_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY l.relnamespace) q
    UNION ALL SELECT 'future_tables_local'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
        GROUP BY n.oid, n.nspname) q
    UNION ALL SELECT 'definition_differs'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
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
DO $$
BEGIN
    EXECUTE pg_catalog.current_setting('converge_script.default_privileges');
END
$$;
