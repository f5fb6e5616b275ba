-- The router of a node, through which statements reach all shards.  It consists of a foreign server
-- for each shard, and for each sharded table a partitioned table with a foreign partition for each
-- shard.  router.c explains how statements get through it.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE OPERATOR FAMILY converge.shard_integer_ops USING hash;
@shard_key type=int2 family="FAMILY converge.shard_integer_ops"
@shard_key type=int4 family="FAMILY converge.shard_integer_ops"
@shard_key type=int8 family="FAMILY converge.shard_integer_ops"
ALTER OPERATOR FAMILY converge.shard_integer_ops USING hash ADD
    OPERATOR 1 = (int2, int4), OPERATOR 1 = (int2, int8), OPERATOR 1 = (int4, int2),
    OPERATOR 1 = (int4, int8), OPERATOR 1 = (int8, int2), OPERATOR 1 = (int8, int4);
@shard_key type=numeric family=""
@shard_key type=text family=""
@shard_key type=bpchar family=""
@shard_key type=uuid family=""
@shard_key type=bytea family=""
@shard_key type=date family=""
@shard_key type=timestamp family=""
@shard_key type=timestamptz family=""

CREATE FUNCTION converge_internal.router_opclass(type oid) RETURNS name
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    WITH RECURSIVE bases (oid) AS (
        SELECT type UNION SELECT t.typbasetype FROM pg_type t JOIN bases b ON b.oid = t.oid)
    SELECT o.opcname FROM bases b, pg_opclass o
    WHERE o.opcnamespace = 'converge'::regnamespace AND o.opcname ~ '^shard_'
        AND o.opcintype = CASE b.oid WHEN 'varchar'::regtype THEN 'text'::regtype ELSE b.oid END
    $$;
COMMENT ON FUNCTION converge_internal.router_opclass(oid) IS
    'internal: the operator class of a router whose shard key has this type, or null';

CREATE FUNCTION converge_internal.is_in_buckets(key anycompatible, buckets bytea) RETURNS bool
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'is_in_buckets';
COMMENT ON FUNCTION converge_internal.is_in_buckets(anycompatible, bytea) IS
    'internal: whether the bit for the bucket of a key is set';

-- This function is declared immutable so that postgres_fdw sends it to the shard, and so that the
-- shard calls it while it plans the statement, even if no row matches.
CREATE FUNCTION converge_internal.require_buckets(buckets bytea) RETURNS bool
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'require_buckets';
COMMENT ON FUNCTION converge_internal.require_buckets(bytea) IS
    'internal: fail unless this group owns the buckets whose bits are set';

-- "is_computed" says that the shard computes the column: it is generated, or an identity that is
-- GENERATED ALWAYS and not the shard key.  postgres_fdw leaves a column to the shard only if the
-- column is generated in the router as well.
CREATE VIEW converge_internal.router_columns AS
    SELECT a.attrelid AS relid, a.attnum, a.attname AS name,
        concat_ws(' ', quote_ident(a.attname), format_type(a.atttypid, a.atttypmod),
            'COLLATE ' || NULLIF(a.attcollation, t.typcollation)::regcollation,
            CASE WHEN c.is_computed THEN 'GENERATED ALWAYS AS (NULL) STORED' END) AS definition,
        c.is_computed
    FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid,
        LATERAL (SELECT a.attgenerated <> '' OR a.attidentity = 'a'
            AND (a.attrelid, a.attname) NOT IN (SELECT * FROM converge.sharded_tables))
            c (is_computed)
    WHERE a.attnum > 0 AND NOT a.attisdropped AND a.attname <> '_converge';
COMMENT ON VIEW converge_internal.router_columns IS 'internal: columns as a router declares them';

CREATE VIEW converge_internal.router_servers AS
    SELECT s.name AS shard, 'converge_' || s.name AS server, f.oid, o.wanted, o.present
    FROM converge.shards s LEFT JOIN pg_foreign_server f ON f.srvname = 'converge_' || s.name,
        LATERAL (SELECT converge_internal.conninfo_options(s.conninfo) - 'user',
            (SELECT jsonb_object_agg(option_name, option_value)
                FROM pg_options_to_table(f.srvoptions))) o (wanted, present);
COMMENT ON VIEW converge_internal.router_servers IS
    'internal: the foreign server of each shard, and the connection options that it needs and has';

-- A row without a table is a router whose table was renamed, dropped or unsharded.  A row without a
-- router is a sharded table that lacks one.
CREATE VIEW converge_internal.routers AS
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
            AND n.nspname ~ '^router(_|$)')
    SELECT *,
        ARRAY(SELECT c.definition FROM converge_internal.router_columns c WHERE c.relid = w."table"
            ORDER BY c.attnum) AS table_columns,
        ARRAY(SELECT c.definition FROM converge_internal.router_columns c WHERE c.relid = p.router
            ORDER BY c.attnum) AS router_columns,
        ARRAY(SELECT substr(s.srvname, length('converge_') + 1) FROM pg_inherits i
                JOIN pg_foreign_table f ON f.ftrelid = i.inhrelid
                JOIN pg_foreign_server s ON s.oid = f.ftserver
            WHERE i.inhparent = p.router) COLLATE "default" AS shards
    FROM wanted w FULL JOIN present p USING (schema, relname);
COMMENT ON VIEW converge_internal.routers IS
    'internal: each sharded table, and its router on this node';
GRANT SELECT ON converge_internal.routers TO PUBLIC;

-- A mapping without options counts as missing, because a join copies user mappings that way.
CREATE VIEW converge_internal.missing_router_mappings AS
    SELECT DISTINCT pg_get_userbyid(r.relowner) AS role, s.shard,
        format('%s USER MAPPING FOR %I SERVER %I OPTIONS (user %2$L, password ''...'')',
            CASE WHEN m.oid IS NULL THEN 'CREATE' ELSE 'ALTER' END, pg_get_userbyid(r.relowner),
            s.server) AS command
    FROM converge_internal.routers r JOIN converge_internal.router_servers s
        ON s.shard = ANY (r.shards)
        LEFT JOIN pg_user_mapping m ON m.umserver = s.oid AND m.umuser = r.relowner
    WHERE r."table" IS NOT NULL AND NOT EXISTS (SELECT FROM pg_user_mapping u
        WHERE u.umserver = s.oid AND u.umoptions IS NOT NULL);
COMMENT ON VIEW converge_internal.missing_router_mappings IS
    'internal: the foreign servers of the router that no role can log in to';

-- The lock timeout ends deadlocks between shards, which no server can see.
CREATE FUNCTION converge_internal.create_router_servers() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    s record;
    changes text;
BEGIN
    FOR s IN SELECT * FROM converge_internal.router_servers LOOP
        EXECUTE format('CREATE SERVER IF NOT EXISTS %I FOREIGN DATA WRAPPER postgres_fdw',
            s.server);
        SELECT string_agg(CASE WHEN w.value IS NULL THEN format('DROP %I', key)
            ELSE format('%s %I %L', CASE WHEN p.value IS NULL THEN 'ADD' ELSE 'SET' END, key,
                w.value) END, ', ') INTO changes
        FROM jsonb_each_text(jsonb_build_object('connect_timeout', 5, 'fetch_size', 1000,
                'options', '-c lock_timeout=10s', 'extensions', 'pg_converge', 'truncatable', false)
                || COALESCE(s.present - '{port,hostaddr}'::text[], '{}') || s.wanted) w
            FULL JOIN jsonb_each_text(s.present) p USING (key)
        WHERE w.value IS DISTINCT FROM p.value;
        IF changes IS NOT NULL THEN
            EXECUTE format('ALTER SERVER %I OPTIONS (%s)', s.server, changes);
        END IF;
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.create_router_servers() IS
    'internal: create or update the foreign servers; options that were set manually are kept';

-- A router that only lacks columns at its end is kept, and with it the views on it.  Defaults name
-- their sequences as text, so that the router does not keep a migration from dropping the table.  A
-- partitioned table is not updatable through the router, because postgres_fdw updates rows by ctid,
-- which is ambiguous there.
CREATE FUNCTION converge_internal.router_commands(r converge_internal.routers) RETURNS SETOF text
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    parent text := format('%I.%I', r.schema, r.relname);
    kept int4 := cardinality(r.router_columns);
    partition text;
    shard text;
BEGIN
    IF r.router_key = r.shard_key AND r.router_columns = r.table_columns[1:kept] THEN
        RETURN QUERY SELECT format('DROP FOREIGN TABLE %s', i.inhrelid::regclass)
            FROM pg_inherits i WHERE i.inhparent = r.router;
        RETURN QUERY SELECT format('ALTER TABLE %s ADD %s', parent, c)
            FROM unnest(r.table_columns[kept + 1:]) c;
        RETURN QUERY SELECT DISTINCT format('REVOKE ALL ON %s FROM %s CASCADE', parent,
                CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END)
            FROM pg_class c, aclexplode(c.relacl) a
            WHERE c.oid = r.router AND a.grantee <> c.relowner;
    ELSE
        RETURN QUERY SELECT format('DROP TABLE %s', parent) WHERE r.router IS NOT NULL;
        IF r."table" IS NULL THEN
            RETURN;
        END IF;
        RETURN QUERY SELECT format('CREATE SCHEMA %1$I; GRANT USAGE ON SCHEMA %1$I TO PUBLIC',
            r.schema) WHERE to_regnamespace(quote_ident(r.schema)) IS NULL;
        RETURN QUERY SELECT format('CREATE TABLE %s (%s) PARTITION BY HASH (%I converge.%I)',
                parent, array_to_string(r.table_columns, ', '), r.shard_key,
                converge_internal.router_opclass(a.atttypid))
            FROM pg_attribute a WHERE a.attrelid = r."table" AND a.attname = r.shard_key;
    END IF;
    -- copy the table's owner, defaults and privileges, and create a partition for each shard
    RETURN NEXT format('ALTER TABLE %s OWNER TO %s', parent, r.relowner::regrole);
    RETURN QUERY SELECT format('ALTER TABLE %s ALTER %I %s', parent, c.name, COALESCE(
            'SET DEFAULT ' || regexp_replace(pg_get_expr(d.adbin, d.adrelid),
                'nextval[(](''(?:[^'']|'''')*'')::regclass[)]', E'nextval(\\1::text)', 'g'),
            'SET DEFAULT nextval(' || quote_literal(pg_get_serial_sequence(r."table"::text, c.name))
                || '::text)', 'DROP DEFAULT'))
        FROM converge_internal.router_columns c
            LEFT JOIN pg_attrdef d ON d.adrelid = c.relid AND d.adnum = c.attnum
        WHERE c.relid = r."table" AND NOT c.is_computed;
    RETURN QUERY SELECT format('GRANT %s ON %s TO %s', a.privilege_type, parent,
            CASE a.grantee WHEN 0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END)
        FROM pg_class c, aclexplode(c.relacl) a WHERE c.oid = r."table";
    FOR shard IN SELECT s.name FROM converge.shards s LOOP
        partition := format('%I.%I', r.schema, CASE WHEN octet_length(r.relname) > 32
            THEN md5(r.relname) ELSE r.relname END || '@' || shard);
        RETURN QUERY SELECT format('CREATE FOREIGN TABLE %s PARTITION OF %s '
                'FOR VALUES WITH (MODULUS 256, REMAINDER %s) SERVER %I '
                'OPTIONS (schema_name %L, table_name %L, updatable %L); '
                'ALTER TABLE %1$s OWNER TO %8$s', partition, parent,
                converge_internal.shard_number(converge_internal.current_shard_map(), shard),
                    'converge_' || shard,
                n.nspname, r.relname, (r.relkind = 'r')::text, r.relowner::regrole)
            FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE c.oid = r."table";
    END LOOP;
END $$;
COMMENT ON FUNCTION converge_internal.router_commands(converge_internal.routers) IS
    'internal: the commands that create, update or drop the router of a table';

CREATE FUNCTION converge.create_router() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    SET converge.replicate_ddl TO off SET converge.new_schemas TO 'local'
    SET client_min_messages TO warning
    AS $$
DECLARE
    r converge_internal.routers;
    command text;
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
    FOR r IN SELECT * FROM converge_internal.routers LOOP
        FOR command IN SELECT * FROM converge_internal.router_commands(r) LOOP
            EXECUTE command;
        END LOOP;
    END LOOP;
    SELECT string_agg(m.command || ';', ' ' ORDER BY m.shard) INTO commands
    FROM converge_internal.missing_router_mappings m;
    IF commands IS NOT NULL THEN
        RAISE WARNING 'the router needs a password for each shard' USING HINT = 'Run ' || commands;
    END IF;
END $$;
COMMENT ON FUNCTION converge.create_router() IS
    'create or update, on this node, the tables through which statements reach all shards';
REVOKE ALL ON FUNCTION converge.create_router() FROM PUBLIC;
