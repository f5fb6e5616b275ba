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

CREATE FUNCTION converge_internal.column_names(relation regclass) RETURNS name[]
    LANGUAGE sql STABLE STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT array_agg(a.attname ORDER BY a.attnum) FROM pg_attribute a
    WHERE a.attrelid = relation AND a.attnum > 0 AND NOT a.attisdropped AND a.attname <> '_converge'
    $$;
COMMENT ON FUNCTION converge_internal.column_names(regclass) IS
    'internal: the names of the columns of a table, in their order';

CREATE VIEW converge_internal.router_servers AS
    SELECT s.name AS shard, 'converge_' || s.name AS server, f.oid, o.wanted, o.present
    FROM converge.shards s LEFT JOIN pg_foreign_server f ON f.srvname = 'converge_' || s.name,
        LATERAL (SELECT converge_internal.conninfo_options(s.conninfo)
                - '{user,target_session_attrs}'::text[],
            (SELECT jsonb_object_agg(option_name, option_value)
                FROM pg_options_to_table(f.srvoptions))) o (wanted, present);
COMMENT ON VIEW converge_internal.router_servers IS
    'internal: the foreign server of each shard, and the connection options that it needs and has';

-- "attnum" is 0 for what depends on the router as a whole.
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

-- A row without a table is a router whose table was renamed, dropped or unsharded.  A row without a
-- router is a sharded table that lacks one.
--
-- A column is "withheld" while another shard lacks it (columns.sql), unless a view uses it.  Of a
-- shard that was never heard, we assume that it has the columns of the router.  A shard that has an
-- unknown column in its place may have yet to rename it: to leave that one out would make an INSERT
-- without a list of columns fill the wrong ones.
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
COMMENT ON VIEW converge_internal.routers IS
    'internal: each sharded table, and its router on this node';
GRANT SELECT ON converge_internal.routers TO PUBLIC;

-- Columns can only be added at the end, so a router keeps those that are already in their places.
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

-- An expression may be printed with other parentheses after it was parsed again.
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
    PERFORM converge_internal.assume_shard_columns();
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
