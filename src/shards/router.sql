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

-- A router calls functions in its session on a shard by scanning this view with a condition.  They
-- are declared immutable so that postgres_fdw sends them, and take the column so that the router
-- does not call them itself.  Their other argument needs the collation of that column.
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
        LATERAL (SELECT converge_internal.conninfo_options(s.conninfo)
                - '{user,target_session_attrs}'::text[],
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

CREATE VIEW converge_internal.router_logins AS
    SELECT s.shard FROM converge_internal.router_servers s
    WHERE EXISTS (SELECT FROM pg_user_mapping u
        WHERE u.umserver = s.oid AND u.umoptions IS NOT NULL);
COMMENT ON VIEW converge_internal.router_logins IS
    'internal: the shards that some role can log in to through the router';
GRANT SELECT ON converge_internal.router_logins TO PUBLIC;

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

-- The defaults that a router needs, or has.  They name their sequences as text, so that the router
-- does not keep a migration from dropping the table.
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

-- There is a partition for each shard that has a foreign server.  A partitioned table is not
-- updatable through it, because postgres_fdw updates rows by ctid, which is ambiguous there.
CREATE FUNCTION converge_internal.router_commands(r converge_internal.routers) RETURNS SETOF text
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

-- Only what differs is changed, so that views on a router survive most migrations.  "role" is null
-- for a command of the superuser.  Until an urgent command has run, the router could give wrong
-- results.  A node on which create_router() was never called has no servers, and gets no routers.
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

-- What a router needs for each shard besides its addresses: a server that reaches only the shard's
-- host (session.c), and the foreign table for calls.  Routers of 0.6.0 lack both.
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

CREATE FUNCTION converge.create_router() RETURNS void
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
COMMENT ON FUNCTION converge.create_router() IS
    'create or update, on this node, the tables through which statements reach all shards';
REVOKE ALL ON FUNCTION converge.create_router() FROM PUBLIC;
-- SPLIT disputes.sql
-- Shards whose maps disagree on the owner of a bucket, because one was restored from a backup that
-- is older than a move.  No call may simply store the newest map then: that would hide the rows
-- which the restored shard has taken since, or give it a bucket whose rows it no longer has.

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

-- A shard learns of the buckets that it loses before anybody else, and of those that it gains
-- before the move ends.  So it may only be behind with claiming a bucket that is still moving.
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

-- The version of the fence is the shard's own plus one, so any later map replaces it, as when a
-- restored node catches up with its group.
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
-- SPLIT survey.sql
-- Comparing the shards with each other, through dblink connections ("links", nodes.sql): their
-- tables and sequences here, and their maps in disputes.sql.  A node of 0.6.0 cannot describe its
-- tables, and is left out.

SET LOCAL search_path = pg_catalog, pg_temp;

-- Runs on the remote node.  The texts of expressions depend on the server's major version.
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

-- Defaults and privileges are minor: rows behave as before when they move.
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

-- The integer columns of sharded tables that a sequence fills.  "sign" makes its values ascend.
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

-- Runs on the remote node, as the owner of the tables.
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

-- Runs on the remote node.  "ids" is an array with the shard_last_ids() of other shards.  An id
-- "will_recur" if it has this node's offset; that is not worked out for blocks of ids.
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

-- A table that was filled before its group had a range of offsets has ids of all offsets.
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

-- The shard worker calls this (worker.c).  It takes the locks of a change only if there is work.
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

-- Returns what check() finds by asking the other shards; findings/shards.sql has the words.  A move
-- may change the maps while they are read, so a dispute counts only if it is seen twice.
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

-- As in converge.stat_peers, not everybody sees an error, which may name hosts and files.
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

-- Several findings use one survey, so it is kept in a setting until the transaction ends.  Only
-- check() asks the shards, and not the view converge.findings, which contacts nobody.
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
