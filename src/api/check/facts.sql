-- Facts: what nodes report to each other about their tables, settings and peers, so that
-- converge.check() can compare them.  The "own" views compute this node's facts.
-- src/group/members/facts.c exchanges them, and stores those of the peers in converge.peer_facts.

-- A view resolves its names when it is created, so with this path they need no schema.
SET LOCAL search_path = pg_catalog, pg_temp;

CREATE VIEW converge_internal.replicated_names AS
    SELECT r.relid, format('%I.%I', n.nspname, c.relname) COLLATE "default" AS name, r.since
    FROM converge.replicated r
        JOIN pg_class c ON c.oid = r.relid
        JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE n.nspname <> 'converge' AND NOT c.relispartition;
COMMENT ON VIEW converge_internal.replicated_names IS
    'internal: replicated tables, by their full names';

-- The columns that look like counters in the last 1,000 conflicts: a peer has raised the value by
-- one, or twice by the same step, while this node had reached the first of those values or more.
-- Only the node that has written less often can see that, so it reports the columns to its peers.
CREATE VIEW converge_internal.rising_numbers AS
    SELECT DISTINCT w.relid, w.name
    FROM (SELECT c.relid, r.key AS name, r.value::numeric AS there,
            (c.local_row -> r.key)::numeric AS here,
            lead(r.value::numeric) OVER run - r.value::numeric AS step,
            lead(r.value::numeric, 2) OVER run - lead(r.value::numeric) OVER run AS next_step
        FROM (SELECT id, relid, key, local_row, remote_row, origin
                FROM converge.conflict_log ORDER BY id DESC LIMIT 1000) c,
            -- a peer is waiting for this, so we unpack no large rows
            jsonb_each(CASE WHEN pg_column_size(c.local_row) + pg_column_size(c.remote_row) < 4000
                THEN c.remote_row END) r
        WHERE jsonb_typeof(r.value) = 'number' AND jsonb_typeof(c.local_row -> r.key) = 'number'
        WINDOW run AS (PARTITION BY c.relid, c.key, c.origin, r.key ORDER BY c.id)) w
    WHERE w.here >= w.there AND (w.step = 1 OR w.step > 0 AND w.step = w.next_step);
COMMENT ON VIEW converge_internal.rising_numbers IS
    'internal: columns that two nodes were seen to raise';

-- The tables that are not replicated, and have had rows.  We look at the size of their files, which
-- takes no lock.
CREATE VIEW converge_internal.filled_tables AS
    SELECT DISTINCT format('%s.%I', t.relnamespace::regnamespace, t.relname) AS name
    FROM pg_class c JOIN pg_class t ON t.oid = COALESCE(pg_partition_root(c.oid), c.oid)
    WHERE CASE WHEN c.relkind = 'r' AND c.relpersistence <> 't'
            AND t.relnamespace::regnamespace::text
                !~ '^(pg_catalog|information_schema|converge(_internal)?)$'
            AND t.oid NOT IN (SELECT r.relid FROM converge.replicated r)
        THEN (pg_stat_file(pg_relation_filepath(c.oid), true)).size > 0 END;
COMMENT ON VIEW converge_internal.filled_tables IS 'internal: local tables that may have rows';

CREATE VIEW converge_internal.differing_at_branch AS
    SELECT r.name FROM converge_internal.replicated_names r
    WHERE r.relid IN (SELECT d.relid FROM converge.found_differences d)
        AND EXISTS (SELECT FROM converge.branch_values b JOIN converge.node n USING (node_name));
COMMENT ON VIEW converge_internal.differing_at_branch IS
    'internal: if this node is a branch, the tables that differ from those of its office';

-- These are the losses of which check() warns at the branch itself, so a column whose strategy is
-- "lww" is left out.  "name" is null for a dropped table.
CREATE VIEW converge_internal.losses_at_branch AS
    SELECT r.name, l.losses
    FROM (SELECT relid, dropped_table, count(*) AS losses FROM converge.loss_log
            WHERE NOT acknowledged AND (column_name IS NULL OR kind = 'strategy_changed'
                OR (relid, column_name) NOT IN (
                    SELECT "table", column_name FROM converge.strategies WHERE strategy = 'lww'))
            GROUP BY relid, dropped_table
            UNION ALL
            SELECT relid, dropped_table, losses FROM converge.dropped_losses) l
        LEFT JOIN converge_internal.replicated_names r USING (relid)
    WHERE (l.dropped_table IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c))
        AND EXISTS (SELECT FROM converge.branch_values b JOIN converge.node n USING (node_name));
COMMENT ON VIEW converge_internal.losses_at_branch IS
    'internal: if this node is a branch, how many losses of each table nobody has reviewed';

-- The clients for which this node's replication waits.  "waiter" is 'apply', 'command' for the
-- worker that runs commands in the background, or the pid of a migration.
CREATE FUNCTION converge_internal.own_waits() RETURNS jsonb
    LANGUAGE sql VOLATILE SECURITY DEFINER SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT jsonb_object_agg(w.waiter, c.cause)
    FROM (SELECT CASE a.backend_type WHEN 'pg_converge receiver' THEN 'apply'
                WHEN 'pg_converge command runner' THEN 'command' ELSE a.pid::text END, a.pid
            FROM pg_stat_activity a
            WHERE a.datname = current_database() AND a.wait_event_type = 'Lock'
                AND (a.backend_type IN ('pg_converge receiver', 'pg_converge command runner')
                    OR a.pid IN (SELECT l.pid FROM converge.migration_locks l
                        JOIN converge.node n USING (node_name)))) w (waiter, pid),
        converge_internal.wait_cause(w.pid) c (cause)
    WHERE c.cause IS NOT NULL
    $$;
COMMENT ON FUNCTION converge_internal.own_waits() IS
    'internal: the clients that hold up apply, background commands and migrations on this node';

CREATE TABLE converge.peer_facts (
    node_name text PRIMARY KEY,
    heard_at timestamptz NOT NULL,
    about jsonb NOT NULL,
    settled text,
    settled_since timestamptz
);
COMMENT ON TABLE converge.peer_facts IS 'status and settings that peers have reported';
COMMENT ON COLUMN converge.peer_facts.settled IS
    'hash of the table definitions on both nodes; it changes during a migration';

-- One JSON object with the facts.  Among its keys, "numbers" is the sequence offset, "rising" and
-- "filled" come from the two views above, and "undumped" has digests of what a schema dump lacks.
CREATE VIEW converge_internal.own_facts AS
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
        'database', current_database(),
        'roles', (SELECT COALESCE(jsonb_agg(r), '[]') FROM converge_internal.own_roles r),
        'waits', converge_internal.own_waits(),
        'asking', (SELECT jsonb_object_agg(d.role, d.asks)
            FROM converge_internal.leader_defaults d),
        'job_takers', (SELECT COALESCE(jsonb_agg(jsonb_build_object(
                'name', r.name, 'role', t.role, 'asks', t.asks)), '[]')
            FROM converge_internal.recent_job_takers t
                JOIN converge_internal.replicated_names r USING (relid)),
        'subscribed', (SELECT COALESCE(jsonb_agg(DISTINCT r.name), '[]')
            FROM converge.subscribed_tables s
                JOIN converge_internal.replicated_names r ON r.relid = s."table"),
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
        'custom_sequences', converge_internal.custom_sequences(),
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
            FROM converge_internal.differing_at_branch d HAVING count(*) > 0), '{}')
        || COALESCE((SELECT jsonb_build_object('losses', sum(l.losses), 'losing', jsonb_agg(l.name))
            FROM converge_internal.losses_at_branch l HAVING count(*) > 0), '{}') AS about;
COMMENT ON VIEW converge_internal.own_facts IS
    'internal: what converge.facts() reports about this node';

-- The objects whose owners and privileges are compared.  Those of extensions are left out, and so
-- are local tables with their sequences.  "kind" says what a row contributes: 'all' (owner and
-- privileges), 'privileges' (of a column, or of a sequence that belongs to one), or 'defaults' (the
-- default privileges that a role gives to new objects).  "part" is the column, or the kind of new
-- object.
CREATE VIEW converge_internal.object_privileges AS
    WITH schemas AS (
            SELECT n.oid, n.nspname, n.nspowner, n.nspacl FROM pg_namespace n
            WHERE n.nspname !~ '^(pg_|converge(_internal)?$|information_schema$)'),
        relations AS (
            SELECT c.oid, c.relkind, c.relowner, c.relacl, d.refobjid IS NOT NULL AS follows_table,
                format('%s %I.%I', CASE c.relkind WHEN 'v' THEN 'view' WHEN 'S' THEN 'sequence'
                    WHEN 'm' THEN 'materialized view' WHEN 'f' THEN 'foreign table'
                    ELSE 'table' END, n.nspname, c.relname) AS name
            FROM pg_class c JOIN schemas n ON n.oid = c.relnamespace
                LEFT JOIN pg_depend d ON c.relkind = 'S' AND d.classid = 'pg_class'::regclass
                    AND d.objid = c.oid AND d.refclassid = 'pg_class'::regclass
                    AND d.deptype IN ('a', 'i')
            WHERE c.relkind IN ('v', 'm', 'f') OR c.relkind = 'S' AND d.refobjid IS NULL
                OR c.relkind IN ('r', 'p', 'S') AND c.relpersistence = 'p'
                    AND COALESCE(d.refobjid, pg_partition_root(c.oid), c.oid)
                        IN (SELECT r.relid FROM converge.replicated r)),
        objects (classid, objid, name, kind, part, owner, acl) AS (
            SELECT 'pg_class'::regclass, c.oid, c.name,
                CASE WHEN c.follows_table THEN 'privileges' ELSE 'all' END, '', c.relowner,
                COALESCE(c.relacl, acldefault(CASE c.relkind WHEN 'S' THEN 's' ELSE 'r' END::"char",
                    c.relowner))
            FROM relations c
            UNION ALL
            SELECT 'pg_class'::regclass, c.oid, c.name, 'privileges', a.attname::text, c.relowner,
                a.attacl
            FROM relations c JOIN pg_attribute a ON a.attrelid = c.oid
            WHERE a.attacl IS NOT NULL AND NOT a.attisdropped AND a.attname <> '_converge'
            UNION ALL
            SELECT 'pg_proc'::regclass, p.oid, format('function %s', p.oid::regprocedure), 'all',
                '', p.proowner, COALESCE(p.proacl, acldefault('f', p.proowner))
            FROM pg_proc p JOIN schemas n ON n.oid = p.pronamespace
            WHERE NOT EXISTS (SELECT FROM pg_depend d
                WHERE d.classid = 'pg_proc'::regclass AND d.objid = p.oid AND d.deptype = 'i')
            UNION ALL
            SELECT 'pg_type'::regclass, t.oid, format('type %I.%I', n.nspname, t.typname), 'all',
                '', t.typowner, COALESCE(t.typacl, acldefault('T', t.typowner))
            FROM pg_type t JOIN schemas n ON n.oid = t.typnamespace
            WHERE t.typtype IN ('d', 'e', 'r')
                OR t.typrelid IN (SELECT c.oid FROM pg_class c WHERE c.relkind = 'c')
            UNION ALL
            SELECT 'pg_namespace'::regclass, n.oid, format('schema %I', n.nspname), 'all', '',
                n.nspowner, COALESCE(n.nspacl, acldefault('n', n.nspowner))
            FROM schemas n
            UNION ALL
            -- the database is listed even if it has no default privileges
            SELECT 'pg_namespace'::regclass, n.oid, n.name, 'defaults', d.defaclobjtype::text,
                d.defaclrole, d.defaclacl
            FROM (SELECT oid, format('schema %I', nspname) FROM schemas
                    UNION ALL SELECT 0, 'database') n (oid, name)
                LEFT JOIN pg_default_acl d ON d.defaclnamespace = n.oid)
    SELECT o.name, o.kind, o.part, o.owner, o.acl FROM objects o
    WHERE NOT EXISTS (SELECT FROM pg_depend d
        WHERE d.classid = o.classid AND d.objid = o.objid AND d.deptype = 'e');
COMMENT ON VIEW converge_internal.object_privileges IS
    'internal: owners and access control lists of the objects that nodes have in common';

-- For each object, hashes of its owner, its privileges and its default privileges.  They ignore
-- what differs without any effect: the order of grants, who made them, and which superuser is
-- named.  MAINTAIN is ignored because only PostgreSQL 17 and later have it.
CREATE VIEW converge_internal.own_access AS
    WITH roles AS (
            SELECT oid, CASE WHEN rolsuper THEN '' ELSE rolname::text END AS name FROM pg_roles),
        grants AS (
            SELECT o.name, o.kind, w.name AS owner,
                CASE WHEN a.privilege_type <> 'MAINTAIN' AND g.name IS DISTINCT FROM '' THEN
                    ROW(o.part, CASE o.kind WHEN 'defaults' THEN w.name END,
                        CASE WHEN a.grantee = o.owner THEN '' ELSE g.name END, a.privilege_type,
                        a.is_grantable)::text END COLLATE "C" AS text
            FROM converge_internal.object_privileges o
                LEFT JOIN roles w ON w.oid = o.owner
                LEFT JOIN aclexplode(NULLIF(o.acl, '{}')) a ON true
                LEFT JOIN roles g ON g.oid = a.grantee)
    SELECT name, jsonb_build_array(
        left(md5(min(owner) FILTER (WHERE kind = 'all')), 6),
        left(md5(concat(string_agg(DISTINCT text, ',' ORDER BY text)
            FILTER (WHERE kind <> 'defaults'))), 6),
        left(md5(concat(string_agg(DISTINCT text, ',' ORDER BY text)
            FILTER (WHERE kind = 'defaults'))), 6)) AS hashes
    FROM grants GROUP BY name;
COMMENT ON VIEW converge_internal.own_access IS
    'internal: hashes of owners and privileges, to compare with those of peers';

-- The privileges on each object as a sorted array, without what own_access ignores and those of the
-- owner.  An item has the column or '', the role or '' for PUBLIC, the privilege, whether it may be
-- granted, the grantor or '' for the owner, and whether the owner is a superuser.
CREATE VIEW converge_internal.own_grants AS
    SELECT o.name, COALESCE(jsonb_agg(DISTINCT jsonb_build_array(o.part, COALESCE(g.rolname, ''),
            a.privilege_type, a.is_grantable,
            CASE WHEN a.grantor = o.owner THEN '' ELSE pg_get_userbyid(a.grantor) END, w.rolsuper))
            FILTER (WHERE a.privilege_type <> 'MAINTAIN'
                AND a.grantee <> o.owner AND g.rolsuper IS NOT TRUE), '[]') AS grants
    FROM converge_internal.object_privileges o
        LEFT JOIN aclexplode(NULLIF(o.acl, '{}')) a ON true
        LEFT JOIN pg_roles g ON g.oid = a.grantee
        LEFT JOIN pg_roles w ON w.oid = o.owner
    WHERE o.kind <> 'defaults'
    GROUP BY o.name;
COMMENT ON VIEW converge_internal.own_grants IS
    'internal: the privileges on the objects that nodes have in common';

-- For each replicated table, hashes of its columns, defaults, constraints, triggers and policies.
-- All but the first include the text of expressions, which depends on the server's version.
-- Nodes of different releases compare these hashes, so the texts must stay as they are.
CREATE VIEW converge_internal.own_definitions AS
    SELECT jsonb_build_object('server', current_setting('server_version_num')::int4 / 10000,
        'access', (SELECT jsonb_object_agg(a.name, a.hashes) FROM converge_internal.own_access a),
        'grants', (SELECT jsonb_agg(g ORDER BY g.grants) FROM (
            SELECT grants, jsonb_agg(name ORDER BY name) AS objects
            FROM converge_internal.own_grants GROUP BY grants) g),
        'tables', COALESCE(jsonb_object_agg(r.name, (
        SELECT jsonb_agg(left(md5(d.text), 6) ORDER BY d.place) FROM (
            SELECT 1 AS place, string_agg(concat_ws(' ', a.attname,
                    format_type(a.atttypid, a.atttypmod), a.attnotnull, a.attidentity,
                    a.attgenerated), ',' ORDER BY a.attname) AS text
            FROM pg_attribute a
            WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
                AND a.attname <> '_converge'
            UNION ALL
            SELECT 2, string_agg(concat_ws(' ', a.attname, pg_get_expr(e.adbin, e.adrelid)), ','
                ORDER BY a.attname)
            FROM pg_attrdef e JOIN pg_attribute a ON a.attrelid = e.adrelid AND a.attnum = e.adnum
            WHERE e.adrelid = c.oid AND a.attname <> '_converge'
            UNION ALL
            SELECT 3, string_agg(x.definition, ',' ORDER BY x.definition) FROM (
                SELECT pg_get_constraintdef(k.oid) AS definition FROM pg_constraint k
                WHERE k.conrelid = c.oid AND k.contype IN ('c', 'f', 'p', 'u', 'x')
                UNION ALL
                SELECT regexp_replace(pg_get_indexdef(i.indexrelid), ' INDEX .* USING ', ' ')
                FROM pg_index i
                WHERE i.indrelid = c.oid AND i.indisunique
                    AND NOT EXISTS (SELECT FROM pg_constraint k
                        WHERE k.conrelid = c.oid AND k.conindid = i.indexrelid
                            AND k.contype IN ('p', 'u', 'x'))) x
            UNION ALL
            SELECT 4, string_agg(concat_ws(' ', pg_get_triggerdef(t.oid), t.tgenabled, p.prosrc),
                ',' ORDER BY t.tgname)
            FROM pg_trigger t JOIN pg_proc p ON p.oid = t.tgfoid
            WHERE t.tgrelid = c.oid AND NOT t.tgisinternal AND t.tgname !~ '^(~~|!)converge_'
            UNION ALL
            SELECT 5, concat_ws(' ', c.relrowsecurity, c.relforcerowsecurity,
                (SELECT string_agg(concat_ws(' ', p.policyname, p.permissive, p.roles, p.cmd,
                    p.qual, '/', p.with_check), ',' ORDER BY p.policyname)
                FROM pg_policies p
                WHERE p.schemaname = n.nspname AND p.tablename = c.relname))) d)), '{}'))
        AS definitions
    FROM converge_internal.replicated_names r
        JOIN pg_class c ON c.oid = r.relid
        JOIN pg_namespace n ON n.oid = c.relnamespace;
COMMENT ON VIEW converge_internal.own_definitions IS
    'internal: hashes of the definitions of replicated tables, to compare with those of peers';
GRANT SELECT ON converge_internal.own_definitions TO PUBLIC;

CREATE FUNCTION converge_internal.definitions() RETURNS jsonb
    LANGUAGE sql STABLE PARALLEL SAFE SET search_path TO pg_catalog SET datestyle TO iso
    SET intervalstyle TO postgres SET timezone TO utc SET quote_all_identifiers TO off
    SET jit TO off
    AS $$ SELECT d.definitions FROM converge_internal.own_definitions d $$;
COMMENT ON FUNCTION converge_internal.definitions() IS
    'internal: converge_internal.own_definitions, independent of the settings of the session';

-- Returns the objects whose hashes differ from "there", a peer's converge_internal.definitions(),
-- and in which respects.  Texts of expressions are compared only between equal major versions of
-- the server.  This is a separate function, because its estimated cost would make the server
-- JIT-compile all findings.
CREATE FUNCTION converge_internal.defined_otherwise(there jsonb, OUT name text, OUT kinds text)
    RETURNS SETOF record
    LANGUAGE sql STABLE PARALLEL SAFE ROWS 10 SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT s.prefix || ours.key, string_agg(k.kind, ', ' ORDER BY s.place, k.n)
    FROM converge_internal.definitions() here
        CROSS JOIN (VALUES
            (1, 'tables', 'table ', '{columns,defaults,constraints,triggers,policies}'::text[]),
            (2, 'access', '', '{owner,privileges,default privileges}'))
            s (place, section, prefix, kinds)
        CROSS JOIN jsonb_each(here -> s.section) ours
        JOIN unnest(s.kinds) WITH ORDINALITY AS k (kind, n)
            ON ours.value -> k.n::int4 - 1 <> there -> s.section -> ours.key -> k.n::int4 - 1
    WHERE k.kind = 'columns' OR s.section = 'access' OR here -> 'server' = there -> 'server'
    GROUP BY 1
    $$;
COMMENT ON FUNCTION converge_internal.defined_otherwise(jsonb) IS
    'internal: objects of both nodes whose definition differs from what a peer reports, and in '
    'what';

CREATE FUNCTION converge.facts(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'facts';
COMMENT ON FUNCTION converge.facts(bytea) IS
    'peer protocol: the clock, tables and settings of this node';

CREATE FUNCTION converge_internal.facts_valid_since() RETURNS timestamptz
    LANGUAGE C STABLE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'facts_valid_since';
COMMENT ON FUNCTION converge_internal.facts_valid_since() IS
    'internal: when the running check() asked the peers; outside of one, five seconds ago';

-- The facts that findings may use.  A peer that has not just answered is not judged by its older
-- facts.  But a link that is stuck on a transaction asks only when it tries again, and its peer's
-- last answer may explain why it is stuck.
CREATE VIEW converge_internal.current_facts AS
    SELECT f.node_name, f.about, f.heard_at, f.settled_since
    FROM converge.peer_facts f
    WHERE f.node_name IN (SELECT p.name FROM converge.stat_get_peers() p)
        AND (f.heard_at >= converge_internal.facts_valid_since()
            OR f.node_name IN (SELECT s.peer FROM converge.stuck_entries s));
COMMENT ON VIEW converge_internal.current_facts IS 'internal: what peers have just reported';

CREATE VIEW converge_internal.known_waits AS
    SELECT n.node_name, w.key AS waiter, w.value::int4 AS cause
    FROM (SELECT o.node_name, converge_internal.own_waits() FROM converge.node o
        UNION ALL SELECT f.node_name, f.about -> 'waits' FROM converge_internal.current_facts f)
            n (node_name, waits),
        jsonb_each(NULLIF(n.waits, 'null')) w;
COMMENT ON VIEW converge_internal.known_waits IS
    'internal: converge_internal.own_waits() of this node and of its peers';

-- Returns the configuration tables of extensions and the user mappings that differ on a peer.
-- Everybody may see that something differs, but no hash.  A table counts only if both nodes have
-- it.
CREATE FUNCTION converge_internal.undumped_differences(OUT node_name text, OUT kind text,
    OUT name text,
    OUT here text, OUT there text, OUT is_secret bool)
    RETURNS SETOF record
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    WITH own AS MATERIALIZED (SELECT * FROM converge_internal.undumped_digests)
    SELECT f.node_name, d.*
    FROM converge_internal.current_facts f, LATERAL (
        SELECT kind, name, o.summary, t.summary, o.hash IS NULL AND t.hash IS NULL
        FROM own o FULL JOIN jsonb_to_recordset(f.about -> 'undumped')
            t (kind text, name text, summary text, hash text, version text) USING (kind, name)
        WHERE CASE kind WHEN 'table'
            THEN o.summary <> t.summary OR o.hash <> t.hash AND o.version = t.version
            ELSE o.summary IS DISTINCT FROM t.summary END) d
    WHERE f.about ? 'undumped'
    $$;
COMMENT ON FUNCTION converge_internal.undumped_differences() IS
    'internal: configuration of extensions and user mappings in which peers differ from this node';

-- Returns the local tables that may have rows on more than one node.  Replicating such a table
-- would merge rows that have the same key, and lose one of them.  A peer may also have rows if it
-- replicates the table, or has not reported its facts.
CREATE FUNCTION converge_internal.tables_filled_twice() RETURNS SETOF text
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
COMMENT ON FUNCTION converge_internal.tables_filled_twice() IS
    'internal: local tables that may have rows on several nodes';
