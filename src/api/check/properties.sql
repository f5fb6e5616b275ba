-- Properties: what a database has besides its schema and rows.  These are its locale, owner,
-- privileges and settings, and the memberships and settings of its roles on this server.
-- join_group() copies them or reports those that it cannot copy, and check() compares them.
--
-- A property is identified by its kind, role and name, which are '' where they do not apply.  What
-- a new database has anyway is not listed, so a missing property means the default.  All of this
-- comes from catalogs that every role can read.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.group_settings(OUT name text, OUT value text,
    OUT is_default boolean,
    OUT is_compared boolean, OUT is_copied boolean)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 6 AS 'MODULE_PATHNAME', 'group_settings';
COMMENT ON FUNCTION converge_internal.group_settings() IS
    'internal: settings that nodes compare or copy, as a new session would have them';

CREATE VIEW converge_internal.this_database AS
    SELECT d.oid, d.datdba, d.datconnlimit, d.datcollate, d.datctype, d.datlocprovider,
        -- these columns depend on the server's version
        COALESCE(to_jsonb(d) ->> 'datlocale', to_jsonb(d) ->> 'daticulocale') AS locale,
        to_jsonb(d) ->> 'daticurules' AS rules
    FROM pg_database d WHERE d.datname = current_database();
COMMENT ON VIEW converge_internal.this_database IS
    'internal: the row of this database in pg_database';

-- The roles that the database names, their members, and the roles that all those are members of.
CREATE VIEW converge_internal.database_roles AS
    WITH RECURSIVE users (oid) AS (
            SELECT s.refobjid FROM pg_shdepend s, converge_internal.this_database d
            WHERE s.refclassid = 'pg_authid'::regclass
                AND (s.dbid = d.oid OR (s.classid = 'pg_database'::regclass AND s.objid = d.oid))
            UNION SELECT s.setrole FROM pg_db_role_setting s, converge_internal.this_database d
            WHERE s.setdatabase = d.oid
            UNION SELECT r.oid FROM pg_roles r
            WHERE r.rolname IN ('pg_read_all_data', 'pg_write_all_data')
            UNION SELECT m.member FROM pg_auth_members m JOIN users u ON u.oid = m.roleid),
        granted (oid) AS (
            SELECT oid FROM users
            UNION SELECT m.roleid FROM pg_auth_members m JOIN granted g ON g.oid = m.member)
    SELECT oid FROM granted;
COMMENT ON VIEW converge_internal.database_roles IS
    'internal: the roles that have to do with this database';

-- A role that is read-only says what the role is for, and is so on all nodes.
CREATE FUNCTION converge_internal.is_node_setting(name text, is_of_role bool) RETURNS boolean
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT name ~ '^converge[.](node_|accept_|group_id|peers|ready)'
        OR (name ~ '^(default_)?transaction_read_only$' AND NOT is_of_role)
    $$;
COMMENT ON FUNCTION converge_internal.is_node_setting(text, bool) IS
    'internal: whether a setting says what one node is, or is for';

-- The value of a setting that looks like a secret is null.  Only settings that any user may set are
-- copied, and no preloaded libraries: one that the other server lacks would keep sessions out.
CREATE VIEW converge_internal.stored_settings AS
    SELECT s.setrole AS role, s.setdatabase = 0 AS is_server_wide, c.name, c.place,
        CASE WHEN NOT x.is_secret THEN c.value END AS value,
        NOT x.is_secret AND COALESCE(k.context, 'user') = 'user'
            AND c.name !~ '_preload_libraries$' AS is_copied
    FROM converge_internal.this_database d
        JOIN pg_db_role_setting s ON s.setdatabase IN (0, d.oid)
        CROSS JOIN LATERAL (SELECT split_part(t, '=', 1) AS name,
            substr(t, strpos(t, '=') + 1) AS value, place
            FROM unnest(s.setconfig) WITH ORDINALITY AS u (t, place)) c
        CROSS JOIN LATERAL (SELECT c.name ~* ('[.].*(secret|passw|token$|credential|'
                || '([.]|api|access|crypt|encryption|master|private|signing)_?key$)')
            OR c.value ~* 'password *=|://[^/@]*:[^/@]*@' AS is_secret) x
        LEFT JOIN pg_settings k ON lower(k.name) = lower(c.name)
    -- each node has its own values of these, or gets them in another way
    WHERE NOT converge_internal.is_node_setting(c.name, s.setrole <> 0)
        AND (s.setrole <> 0 OR c.name <> 'converge.replicate_ddl'
            AND c.name NOT IN (SELECT g.name FROM converge_internal.group_settings() g
                WHERE g.is_copied));
COMMENT ON VIEW converge_internal.stored_settings IS
    'internal: what ALTER DATABASE and ALTER ROLE have set for sessions in this database';

CREATE FUNCTION converge_internal.server_defaults() RETURNS json
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'server_defaults';
COMMENT ON FUNCTION converge_internal.server_defaults() IS
    'internal: settings of the server that change the results of an application';

-- A row for each property.  "is_copied" says that a join copies it, "is_compared" that check()
-- compares it, and "is_reported" that peers get to see it.  "place" keeps the order of settings and
-- grants, and puts a grant after the one that allows it.
CREATE VIEW converge_internal.own_properties AS
    WITH acl AS (
        SELECT a.*, d.datdba FROM pg_database d,
            aclexplode(COALESCE(d.datacl, acldefault('d', d.datdba))) WITH ORDINALITY a
        WHERE d.datname = current_database()),
    stored AS (SELECT * FROM converge_internal.stored_settings),
    found (kind, role, name, value, is_copied, grantor, place) AS (
        -- the attributes of the database itself
        SELECT v.kind, 0::oid, v.name, v.value COLLATE "default", v.is_copied, NULL::oid, 0::int8
        FROM converge_internal.this_database d, LATERAL (VALUES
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
        -- default privileges on the database that were revoked
        SELECT 'privilege', v.role, v.name, 'revoked', true, NULL, 0
        FROM converge_internal.this_database d, LATERAL (SELECT a.grantee, a.privilege_type
                FROM aclexplode(acldefault('d', d.datdba)) a
            EXCEPT SELECT grantee, privilege_type FROM acl) AS v (role, name)
        UNION ALL
        -- privileges that were granted beyond the default
        (SELECT DISTINCT ON (grantee, privilege_type) 'privilege', grantee, privilege_type,
            CASE WHEN is_grantable THEN 'granted with grant option' ELSE 'granted' END, true,
            NULLIF(grantor, datdba), ordinality
        FROM acl WHERE grantee <> datdba AND (grantee <> 0 OR privilege_type = 'CREATE')
        ORDER BY grantee, privilege_type, NOT is_grantable, ordinality)
        UNION ALL
        -- ALTER DATABASE and ALTER ROLE ... SET
        SELECT CASE WHEN is_server_wide THEN 'server-wide setting' ELSE 'setting' END, role, name,
            value, is_copied AND NOT is_server_wide, NULL, place
        FROM stored
        UNION ALL
        -- the server's values of the settings that the database does not override
        SELECT 'setting', 0, name, value, false, NULL, 0
        FROM json_each_text(converge_internal.server_defaults()) AS d (name, value)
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
                AND f.role IN (SELECT u.oid FROM converge_internal.database_roles u)) AS is_reported
    FROM found f LEFT JOIN pg_roles r ON r.oid = f.role;
COMMENT ON VIEW converge_internal.own_properties IS 'internal: the properties of this database';
GRANT SELECT ON converge_internal.own_properties TO PUBLIC;

-- The roles of this server, with what pg_roles says of their rights; that has no
-- password.  Each node has its own peer roles.
CREATE VIEW converge_internal.own_roles AS
    SELECT r.rolname::text COLLATE "default" AS name, r.rolsuper AS is_superuser,
        NOT r.rolsuper AND has_function_privilege(r.oid, to_regprocedure('converge.hello(bytea)'),
            'EXECUTE') AS is_peer,
        u.oid IS NOT NULL AS is_named, r.rolcanlogin AS can_login,
        COALESCE(r.rolvaliduntil, 'infinity') AS valid_until, r.rolbypassrls AS bypasses_rls,
        ARRAY(SELECT DISTINCT pg_get_userbyid(m.roleid)::text COLLATE "default"
            FROM pg_auth_members m WHERE m.member = r.oid) AS member_of
    FROM pg_roles r LEFT JOIN converge_internal.database_roles u ON u.oid = r.oid
    WHERE r.rolname !~ '^pg_';
COMMENT ON VIEW converge_internal.own_roles IS
    'internal: the roles of this server; "is_named" says that they have to do with this database';

CREATE FUNCTION converge_internal.properties() RETURNS jsonb
    LANGUAGE sql VOLATILE PARALLEL UNSAFE SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT jsonb_agg(to_jsonb(p) - 'is_reported') FROM converge_internal.own_properties p
        WHERE p.is_reported
    $$;
COMMENT ON FUNCTION converge_internal.properties() IS
    'internal: the properties that peers are told';

-- Returns a stored value as the quoted arguments of SET.  The items of some list settings are
-- stored with quotes, and SET must get them one by one.
CREATE FUNCTION converge_internal.setting_literals(name text, value text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT COALESCE(string_agg(quote_literal(COALESCE(replace(m[1], '""', '"'),
            CASE WHEN name ~ 'libraries' THEN m[2] ELSE lower(m[2]) END)), ', ' ORDER BY n),
        quote_literal(value))
    FROM regexp_matches(value, '"((?:[^"]|"")*)"|([^",[:space:]]+)', 'g') WITH ORDINALITY i (m, n)
    WHERE name ~ '^(search_path|temp_tablespaces|(local|session)_preload_libraries)$'
    $$;
COMMENT ON FUNCTION converge_internal.setting_literals(text, text) IS
    'internal: the stored value of a setting as the arguments of SET';

-- The arguments come from a peer, so each is quoted or checked before it goes into the command.
CREATE FUNCTION converge_internal.property_command(kind text, role text, name text, value text)
    RETURNS text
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
            name, converge_internal.setting_literals(name, value))
        END || ';'
    FROM current_database() db, quote_ident(NULLIF(role, '')) quoted_role
    $$;
COMMENT ON FUNCTION converge_internal.property_command(text, text, text, text) IS
    'internal: the command that gives this database a property; null if there is none';

CREATE FUNCTION converge_internal.comparable(name text, value text) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT CASE WHEN name ~* '^lc_|_locale$' THEN replace(translate(v, '-_', ''), 'posix', 'c')
        WHEN name = 'TimeZone' THEN regexp_replace(v, '^(etc/)?(utc|gmt)$', 'utc')
        WHEN name ~ 'Style$' THEN replace(v, ' ', '')
        WHEN name = 'default_text_search_config' THEN replace(value, 'pg_catalog.', '')
        ELSE converge_internal.setting_literals(name, value) END
    FROM lower(value COLLATE "C") v
    $$;
COMMENT ON FUNCTION converge_internal.comparable(text, text) IS
    'internal: the value of a property, without differences of spelling';

-- Returns a row for each property that differs between this database (o) and a peer's (t), with the
-- command that adopts the peer's value.  A null "place" means that the node lacks the property.
-- Memberships and server-wide settings that only this server has are for the peer to report.  A
-- setting of the peer's database is copied even if it equals this server's default.
CREATE FUNCTION converge_internal.property_differences(properties jsonb, OUT kind text,
    OUT name text,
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
            THEN converge_internal.property_command(kind, role, name, COALESCE(t.value, '...')) END,
        t.place IS NOT NULL AND t.value IS NULL,
        (SELECT min(r) FROM unnest(ARRAY[role,
                CASE kind WHEN 'membership' THEN name WHEN 'owner' THEN t.value END]) r
            WHERE r <> '' AND r NOT IN (SELECT rolname FROM pg_roles)),
        t.is_copied AND kind IN ('comment', 'connection limit', 'privilege', 'setting')
            AND lower(name) NOT IN (SELECT lower(s.name) FROM pg_settings s
                WHERE s.context <> 'user'),
        o.is_compared IS NOT FALSE AND t.is_compared IS NOT FALSE AND c.is_equal IS NOT TRUE,
        t.grantor, t.place
    FROM converge_internal.own_properties o
        FULL JOIN jsonb_to_recordset(properties) t (kind text, role text, name text, value text,
            is_copied bool, is_compared bool, grantor text, place int8) USING (kind, role, name),
        LATERAL (SELECT converge_internal.comparable(name, o.value)
            = converge_internal.comparable(name, t.value)
            AS is_equal) c
    WHERE CASE WHEN t.place IS NULL THEN kind NOT IN ('membership', 'server-wide setting')
        ELSE o.place IS NULL OR NOT c.is_equal OR (t.is_copied AND NOT o.is_copied) END
    $$;
COMMENT ON FUNCTION converge_internal.property_differences(jsonb) IS
    'internal: how this database differs from the converge_internal.properties() of a peer';
