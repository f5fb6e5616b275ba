-- What roles may do on one node and not on another, and converge.choices() for that.
--
-- Nobody can know whether a right was taken away on one node, or has yet to be given on the other.
-- So each difference has two choices, and the one that allows less comes first.  The names come
-- from a peer, so each is quoted or checked before it goes into a command.

SET LOCAL search_path = pg_catalog, pg_temp;

-- Branches and witnesses have other users, and are not compared.
CREATE VIEW converge_internal.facts_of_equals AS
    SELECT f.* FROM converge_internal.current_facts f, converge.node n
    WHERE NOT EXISTS (SELECT FROM converge.branch_values b
            WHERE b.node_name IN (f.node_name, n.node_name))
        AND NOT EXISTS (SELECT FROM converge.roster r
            WHERE r.witness AND r.node_name IN (f.node_name, n.node_name));
COMMENT ON VIEW converge_internal.facts_of_equals IS
    'internal: the current facts of the peers that should give the same rights as this node';

-- In the next two views, "here" and "there" describe the two states.  "take" is the command for the
-- node that allows more, and "give" that for the other, which may lack "missing_role".
--
-- Facts without the key "roles" have only the memberships of some roles, among their properties.
CREATE VIEW converge_internal.role_differences AS
    WITH roles AS MATERIALIZED (SELECT * FROM converge_internal.own_roles),
        properties AS MATERIALIZED (SELECT * FROM converge_internal.own_properties)
    SELECT f.node_name, d.*
    FROM converge_internal.facts_of_equals f, LATERAL (
        WITH their_roles AS (
                SELECT * FROM jsonb_populate_recordset(NULL::converge_internal.own_roles,
                    f.about -> 'roles')),
            their_properties AS (
                SELECT * FROM jsonb_to_recordset(f.about -> 'properties')
                    p (kind text, role text, name text, value text, is_compared bool)),
            both_roles AS (SELECT r.*, true AS is_here FROM roles r
                UNION ALL SELECT t.*, false FROM their_roles t),
            memberships (role, parent, is_here) AS (
                SELECT r.name, unnest(r.member_of), r.is_here FROM both_roles r
                WHERE r.name IN (SELECT b.name FROM both_roles b WHERE b.is_named)
                UNION ALL
                SELECT p.role, p.name, false FROM their_properties p
                WHERE p.kind = 'membership' AND p.is_compared AND NOT f.about ? 'roles'
                    AND NOT EXISTS (SELECT FROM roles r
                        WHERE r.name = p.role AND p.name = ANY (r.member_of)))
        SELECT format('membership in %s of role %I', m.parent, m.role) AS subject,
            CASE WHEN m.is_here THEN 'granted' ELSE 'not granted' END AS here,
            CASE WHEN m.is_here THEN 'not granted' ELSE 'granted' END AS there,
            m.is_here AS is_more_here,
            format('REVOKE %I FROM %I;', m.parent, m.role) AS take,
            format('GRANT %I TO %I;', m.parent, m.role) AS give,
            (SELECT min(n) FROM unnest(ARRAY[m.role, m.parent]) n WHERE n !~ '^pg_'
                AND n NOT IN (SELECT b.name FROM both_roles b WHERE b.is_here <> m.is_here))
                AS missing_role
        FROM (SELECT role, parent, bool_and(is_here) AS is_here FROM memberships
            GROUP BY role, parent HAVING count(*) = 1) m
        WHERE (f.about ? 'roles' OR NOT m.is_here)
            AND m.role NOT IN (SELECT b.name FROM both_roles b WHERE b.is_superuser OR b.is_peer)
        UNION ALL
        SELECT format('attribute %s of role %I', a.name, o.name), a.here, a.there, a.is_more_here,
            format('ALTER ROLE %I %s;', o.name,
                CASE WHEN a.is_more_here THEN a.there ELSE a.here END),
            format('ALTER ROLE %I %s;', o.name,
                CASE WHEN a.is_more_here THEN a.here ELSE a.there END), NULL
        FROM roles o JOIN their_roles t USING (name), LATERAL (VALUES
            ('LOGIN', CASE WHEN o.can_login THEN 'LOGIN' ELSE 'NOLOGIN' END,
                CASE WHEN t.can_login THEN 'LOGIN' ELSE 'NOLOGIN' END, o.can_login),
            ('BYPASSRLS', CASE WHEN o.bypasses_rls THEN 'BYPASSRLS' ELSE 'NOBYPASSRLS' END,
                CASE WHEN t.bypasses_rls THEN 'BYPASSRLS' ELSE 'NOBYPASSRLS' END, o.bypasses_rls),
            ('VALID UNTIL', format('VALID UNTIL %L', to_json(o.valid_until) #>> '{}'),
                format('VALID UNTIL %L', to_json(t.valid_until) #>> '{}'),
                o.valid_until > t.valid_until)) a (name, here, there, is_more_here)
        WHERE a.here <> a.there AND NOT o.is_peer AND NOT t.is_peer
            AND NOT (a.name = 'BYPASSRLS' AND o.is_superuser AND t.is_superuser)
            AND (o.is_named OR t.is_named
                OR has_database_privilege('public', current_database(), 'CONNECT')
                OR o.is_superuser OR t.is_superuser)
        UNION ALL
        -- a property that is not listed is the default, which is what the other node has changed
        SELECT format('privilege %s of %s', name, COALESCE('role ' || g.role, 'PUBLIC')),
            s.states[l.here], s.states[l.there], l.here > l.there,
            -- the peers' roles are not compared, and must not be locked out
            format('%sREVOKE %s%s ON DATABASE %I FROM %s;',
                (SELECT string_agg(format('GRANT CONNECT ON DATABASE %I TO %I; ', m.database,
                        b.name), '' ORDER BY b.name)
                    FROM both_roles b
                    WHERE p.name = 'CONNECT' AND b.is_peer AND b.can_login
                        AND b.is_here = (l.here > l.there)
                        AND (g.role IS NULL OR g.rolname = ANY (b.member_of))),
                CASE WHEN least(l.here, l.there) = 2 THEN 'GRANT OPTION FOR ' END, name,
                m.database, COALESCE(g.role, 'PUBLIC')),
            format('GRANT %s ON DATABASE %I TO %s%s;', name,
                CASE WHEN l.here > l.there THEN g.their_database ELSE current_database() END,
                COALESCE(g.role, 'PUBLIC'),
                CASE WHEN greatest(l.here, l.there) = 3 THEN ' WITH GRANT OPTION' END),
            (SELECT g.rolname WHERE g.rolname !~ '^(pg_|$)'
                AND (f.about ? 'roles' OR l.here < l.there)
                AND g.rolname NOT IN (SELECT b.name FROM both_roles b
                    WHERE b.is_here = (l.here < l.there)))
        FROM (SELECT role, name AS privilege, o.value AS here, t.value AS there
                FROM (SELECT * FROM properties WHERE kind = 'privilege') o
                    FULL JOIN (SELECT * FROM their_properties WHERE kind = 'privilege') t
                        USING (role, name)
                WHERE o.is_compared IS NOT FALSE AND t.is_compared IS NOT FALSE) p
                    (grantee, name, here, there),
            LATERAL (SELECT p.grantee, quote_ident(NULLIF(p.grantee, '')),
                COALESCE(f.about ->> 'database', current_database()))
                g (rolname, role, their_database),
            (VALUES (ARRAY['not granted', 'granted', 'granted with grant option'])) s (states),
            LATERAL (SELECT COALESCE(array_position(s.states, p.here),
                    CASE WHEN p.there = 'revoked' AND p.here IS NULL THEN 2 ELSE 1 END),
                COALESCE(array_position(s.states, p.there),
                    CASE WHEN p.here = 'revoked' AND p.there IS NULL THEN 2 ELSE 1 END))
                l (here, there),
            LATERAL (SELECT CASE WHEN l.here > l.there THEN current_database()
                ELSE g.their_database END) m (database)
        WHERE l.here <> l.there AND name IN ('CONNECT', 'CREATE', 'TEMPORARY')) d;
COMMENT ON VIEW converge_internal.role_differences IS
    'internal: memberships, attributes and privileges on the database in which a peer differs';

-- A GRANT or REVOKE that is still on its way to the other node shows here too.
CREATE VIEW converge_internal.grant_differences AS
    SELECT f.node_name,
        format('privilege %s on %s of %s', p.text, d.object, COALESCE('role ' || p.role, 'PUBLIC'))
            AS subject,
        d.here > d.there AS is_more_here,
        c.take, c.give,
        (SELECT d.role WHERE d.role <> '' AND CASE WHEN d.here > d.there
            THEN NOT f.about -> 'roles' @> jsonb_build_array(jsonb_build_object('name', d.role))
            ELSE to_regrole(p.role) IS NULL END AND d.role !~ '^pg_') AS missing_role
    FROM converge_internal.facts_of_equals f,
        LATERAL (SELECT o.name AS object, i.item ->> 0 AS part, i.item ->> 1 AS role,
                i.item ->> 2 AS privilege,
                COALESCE(max(1 + (i.item -> 3)::bool::int4) FILTER (WHERE s.is_here), 0) AS here,
                COALESCE(max(1 + (i.item -> 3)::bool::int4) FILTER (WHERE NOT s.is_here), 0)
                    AS there,
                array_agg(DISTINCT i.item ->> 4) FILTER (WHERE s.is_here) AS grantors_here,
                array_agg(DISTINCT i.item ->> 4) FILTER (WHERE NOT s.is_here) AS grantors_there,
                bool_or((i.item -> 5)::bool) AS is_superusers
            FROM (SELECT name, g.grants
                    FROM jsonb_to_recordset(converge_internal.definitions() -> 'grants')
                        g (grants jsonb, objects text[]), unnest(g.objects) name) o
                JOIN (SELECT name, g.grants
                    FROM jsonb_to_recordset(f.about #> '{definitions,grants}')
                        g (grants jsonb, objects text[]), unnest(g.objects) name) t
                    ON t.name = o.name AND t.grants <> o.grants,
                LATERAL (VALUES (o.grants, true), (t.grants, false)) s (grants, is_here),
                jsonb_array_elements(s.grants) i (item)
            GROUP BY 1, 2, 3, 4) d,
        LATERAL (SELECT concat(d.privilege, ' (' || quote_ident(NULLIF(d.part, '')) || ')'),
            regexp_replace(regexp_replace(d.object, '^function ', 'routine '),
                '^(view|materialized view|foreign table) ', 'table '),
            quote_ident(NULLIF(d.role, ''))) p (text, target, role),
        -- only its grantor can revoke a privilege, and a superuser's command is not replicated
        LATERAL (SELECT
                string_agg(format(w.form, format('REVOKE %s%s ON %s FROM %s;',
                    CASE WHEN least(d.here, d.there) = 1 THEN 'GRANT OPTION FOR ' END, p.text,
                    p.target, COALESCE(p.role, 'PUBLIC')), g.name), ' ' ORDER BY g.name) AS take,
                string_agg(format(w.form, format('GRANT %s ON %s TO %s%s;', p.text, p.target,
                    COALESCE(p.role, 'PUBLIC'),
                    CASE WHEN greatest(d.here, d.there) = 2 THEN ' WITH GRANT OPTION' END),
                    g.name), ' ' ORDER BY g.name) AS give
            FROM unnest(CASE WHEN d.here > d.there THEN d.grantors_here ELSE d.grantors_there END)
                    g (name),
                LATERAL (SELECT CASE WHEN g.name = '' AND NOT d.is_superusers THEN '%1$s'
                    ELSE concat('BEGIN; SET LOCAL converge.replicate_ddl = off; ',
                        CASE WHEN g.name <> '' THEN 'SET LOCAL ROLE %2$I; ' END, '%1$s COMMIT;')
                    END) w (form)) c
    WHERE d.here <> d.there AND d.privilege ~ '^[A-Z]+$';
COMMENT ON VIEW converge_internal.grant_differences IS
    'internal: privileges on objects that either this node or a peer lacks';

CREATE VIEW converge_internal.access_choices AS
    SELECT d.code, d.subject, c.choice,
        format(c.meaning, concat('create role ' || quote_ident(c.missing_role) || ' and ',
            'run this on ', CASE WHEN c.is_here THEN 'this node'
                ELSE format('node "%s"', d.node_name) END)) AS meaning,
        c.command, c.place
    FROM (SELECT 'database_differs' AS code, node_name, subject, is_more_here, take, give,
                missing_role FROM converge_internal.role_differences
            UNION ALL
            SELECT 'definition_differs', node_name, subject, is_more_here, take, give, missing_role
            FROM converge_internal.grant_differences) d,
        LATERAL (VALUES
            (1, 'restrict', 'If the node that allows less is right, %s:', d.is_more_here, d.take,
                NULL),
            (2, 'allow', 'If the node that allows more is right, %s:', NOT d.is_more_here, d.give,
                d.missing_role)) c (place, choice, meaning, is_here, command, missing_role);
COMMENT ON VIEW converge_internal.access_choices IS
    'internal: the rows of converge.choices(), without asking the peers';
GRANT SELECT ON converge_internal.access_choices TO PUBLIC;

CREATE FUNCTION converge.choices()
    RETURNS TABLE (code text, subject text, choice text, meaning text, command text, proven bool)
    LANGUAGE sql VOLATILE PARALLEL UNSAFE ROWS 10
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT FROM converge.sync_verdict('10 ms');     -- has the peers asked for their facts
    SELECT c.code, c.subject, c.choice, c.meaning, c.command, false
    FROM (SELECT DISTINCT * FROM converge_internal.access_choices) c
    ORDER BY c.code, c.subject, c.place, c.meaning
    $$;
COMMENT ON FUNCTION converge.choices() IS
    'list both ways to end each difference between nodes in what a role may do, first the one that '
    'allows less; changes nothing';
