-- Sharded tables: their triggers (guard.c), and the views and checks that declare.sql and move.sql
-- run on each node through dblink.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.guard_shard() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'guard_shard';
COMMENT ON FUNCTION converge.guard_shard() IS
    'trigger: refuses writes to the rows of other shards, and changes of the shard key';

CREATE FUNCTION converge.record_shard_change() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'record_shard_change';
COMMENT ON FUNCTION converge.record_shard_change() IS
    'trigger: records the keys of rows that change while their bucket is copied';

CREATE FUNCTION converge_internal.await_bucket_writers(bucket int4) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'await_bucket_writers';
COMMENT ON FUNCTION converge_internal.await_bucket_writers(int4) IS
    'internal: wait for the transactions of this node that have written to a bucket';

-- Not everybody can create a trigger with this function (router_ddl.c).
CREATE VIEW converge.sharded_tables AS
    SELECT g.tgrelid::regclass AS "table", a.attname AS shard_key
    FROM pg_trigger g JOIN pg_attribute a ON a.attrelid = g.tgrelid AND a.attnum = g.tgattr[0]
    WHERE g.tgname = '!converge_shard_key' AND g.tgparentid = 0
        AND g.tgfoid = 'converge.guard_shard()'::regprocedure;
COMMENT ON VIEW converge.sharded_tables IS 'sharded tables, with their shard keys';
GRANT SELECT ON converge.sharded_tables TO PUBLIC;

-- Fragments of SQL for copying the rows of each sharded table.  In them "t" is a row of the table,
-- and "k.key" a key as jsonb.
-- - identity: the key of t as jsonb; matches: the condition that t has the key k.key
-- - row_values: the values of t on the source, which travel as a literal of the target's row type
-- - insert_columns, insert_values: the two lists of the INSERT on the target
-- - definition: a text that must be equal in both shards
--
-- The rights of a bcounter go to the node that inserts it, because those of the source's nodes
-- would be of no use there.
CREATE VIEW converge_internal.shard_layouts AS
    SELECT n.name, concat(CASE c.relkind WHEN 'r' THEN 'ONLY ' END, n.name) AS relation,
        quote_ident(s.shard_key) AS shard_key, k.identity, k.matches,
        a.row_values, a.insert_columns, a.insert_values, a.mvreg_columns,
        concat_ws('; ', s.shard_key, k.identity, a.definition) AS definition
    FROM converge.sharded_tables s
        JOIN pg_class c ON c.oid = s."table"
        LEFT JOIN converge.tables r ON r."table" = s."table",
        LATERAL (SELECT format('%s.%I', c.relnamespace::regnamespace, c.relname)) n (name),
        LATERAL (SELECT 'jsonb_object(ARRAY['
                || string_agg(format('%L, concat(t.%I)', a.attname, a.attname), ', '
                    ORDER BY a.attname) || '])' AS identity,
                string_agg(format('t.%I OPERATOR(%s.=) (k.key ->> %L)::%s', a.attname,
                    o.opcnamespace::regnamespace, a.attname,
                    format_type(a.atttypid, a.atttypmod)), ' AND ') AS matches
            FROM pg_index i, unnest(i.indkey::int2[], i.indclass::oid[]) u (attnum, opclass),
                pg_attribute a, pg_opclass o
            WHERE i.indexrelid = r.key AND a.attrelid = c.oid AND a.attnum = u.attnum
                AND o.oid = u.opclass) k,
        LATERAL (SELECT string_agg(CASE WHEN is_ours THEN 'NULL::text' ELSE value END, ', '
                    ORDER BY a.attnum) AS row_values,
                string_agg(quote_ident(a.attname), ', ' ORDER BY a.attnum)
                    FILTER (WHERE NOT is_ours AND a.attgenerated = '') AS insert_columns,
                string_agg(CASE WHEN 'converge.bcounter'::regtype IN (t.oid, t.typbasetype)
                    THEN format('CASE WHEN %1$s::int8 < converge.bound(%1$s) THEN %1$s '
                        'ELSE converge.bcounter(converge.bound(%1$s)) '
                        '+ (%1$s::int8 - converge.bound(%1$s)) END', value)
                    ELSE value END, ', ' ORDER BY a.attnum)
                    FILTER (WHERE NOT is_ours AND a.attgenerated = '') AS insert_values,
                array_agg(a.attname::text) FILTER (WHERE a.attgenerated = ''
                    AND 'converge.mvreg'::regtype IN (t.oid, t.typbasetype)) AS mvreg_columns,
                string_agg(format('%I %s', a.attname, format_type(a.atttypid, a.atttypmod)), ', '
                    ORDER BY a.attname) FILTER (WHERE NOT is_ours) AS definition
            FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid,
                LATERAL (SELECT format('t.%I', a.attname), a.attname = '_converge')
                    v (value, is_ours)
            WHERE a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped) a;
COMMENT ON VIEW converge_internal.shard_layouts IS
    'internal: how the rows of sharded tables are copied';
GRANT SELECT ON converge_internal.shard_layouts TO PUBLIC;

-- The fingerprint changes when rows may have changed without a trigger: by a rewrite, by attaching
-- or removing a partition, or while a trigger was off.
CREATE VIEW converge_internal.shard_node_state AS
    SELECT EXISTS (SELECT FROM converge.change_quarantine) OR EXISTS (
            SELECT FROM converge.quarantine q, converge.sharded_tables s WHERE q.relid = s."table")
            AS has_quarantine,
        md5(concat(ARRAY(SELECT l.definition
            FROM converge_internal.shard_layouts l ORDER BY l.name),
            ARRAY(SELECT ROW(c.oid, c.relfilenode, g.tgname, g.tgenabled)
                FROM pg_trigger k JOIN pg_class c ON c.oid = k.tgrelid
                    JOIN pg_trigger g ON g.tgrelid = c.oid AND g.tgname ~ '^(!|~~)converge_'
                WHERE k.tgname = '!converge_shard_key' ORDER BY c.oid, g.tgname))) AS fingerprint;
COMMENT ON VIEW converge_internal.shard_node_state IS
    'internal: what must not change during a move';
GRANT SELECT ON converge_internal.shard_node_state TO PUBLIC;

CREATE FUNCTION converge_internal.check_sharded_table(relation regclass, key_name name,
    foreign_buckets int4[]) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    node text := current_setting('converge.node_name');
    attribute pg_attribute;
    problem text;
    has_strays bool;
BEGIN
    SELECT * INTO attribute FROM pg_attribute a
    WHERE a.attrelid = relation AND a.attname = key_name AND a.attnum > 0;
    SELECT CASE
        WHEN NOT pg_has_role(o.oid, 'USAGE') OR me.rolsuper AND NOT o.rolsuper
            THEN format('Shards are managed as role "%s", which is not its owner.', me.rolname)
        WHEN r."table" IS NULL THEN 'It is not replicated.'
        WHEN r.keyless THEN 'It has no primary key.'
        WHEN attribute.attname IS NULL THEN 'It has no such column.'
        WHEN NOT attribute.attnotnull THEN 'The column can be null.'
        WHEN attribute.attgenerated <> '' THEN 'The column is generated.'
        WHEN converge_internal.router_opclass(attribute.atttypid) IS NULL
            THEN format('Type %s cannot be a shard key.', attribute.atttypid::regtype)
        WHEN NOT l.collisdeterministic THEN 'The collation of the column is not deterministic.'
        WHEN s.shard_key <> key_name THEN format('It is sharded by "%s".', s.shard_key) END
    INTO problem
    FROM pg_class c JOIN pg_roles o ON o.oid = c.relowner
        JOIN pg_roles me ON me.rolname = CURRENT_USER
        LEFT JOIN converge.tables r ON r."table" = c.oid
        LEFT JOIN converge.sharded_tables s ON s."table" = c.oid
        LEFT JOIN pg_collation l ON l.oid = attribute.attcollation
    WHERE c.oid = relation;
    IF problem IS NOT NULL THEN
        RAISE object_not_in_prerequisite_state USING DETAIL = problem,
            MESSAGE = format('cannot shard table %s by "%s" on node "%s"', relation, key_name,
                node);
    END IF;
    EXECUTE format('SELECT EXISTS (SELECT FROM %s WHERE converge.bucket_of(%I) = ANY (%L)) '
        'WHERE %L', relation, key_name, foreign_buckets, foreign_buckets <> '{}') INTO has_strays;
    IF has_strays THEN
        RAISE check_violation USING
            MESSAGE = format('table %s on node "%s" has rows that belong to another shard',
                relation, node),
            HINT = 'Export and delete them, and insert them through the router later. If the table '
                || 'is sharded already, call converge.unshard_table() before you delete the rows, '
                || 'and converge.shard_table() afterwards.';
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.check_sharded_table(regclass, name, int4[]) IS
    'internal: fail if a table cannot be sharded by a column, or has rows of these buckets';

-- The guard triggers fire ALWAYS, so that they also stop subscriptions.  The trigger that records
-- changes is disabled until a move needs it.  A move writes with session_replication_role =
-- replica, to keep the application's triggers and foreign keys from acting, so we make sure that
-- such writes are replicated.
CREATE FUNCTION converge_internal.create_shard_triggers("table" regclass, key name) RETURNS void
    LANGUAGE plpgsql STRICT SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    t record;
BEGIN
    FOR t IN SELECT w.*, g.tgenabled FROM (VALUES
            ('!converge_shard_key', format('AFTER INSERT OR DELETE OR UPDATE OF %I', key), 'ROW'),
            ('!converge_shard_update', 'AFTER UPDATE', 'ROW'),
            ('!converge_shard_truncate', 'BEFORE TRUNCATE', 'STATEMENT'),
            ('!converge_shard_changes', 'AFTER INSERT OR UPDATE OR DELETE', 'ROW')
        ) w (name, events, level)
        LEFT JOIN pg_trigger g ON g.tgrelid = "table" AND g.tgname = w.name
    LOOP
        IF t.tgenabled IS NULL THEN
            EXECUTE format('CREATE TRIGGER %I %s ON %s FOR EACH %s EXECUTE FUNCTION converge.%s()',
                t.name, t.events, "table", t.level,
                CASE WHEN t.name ~ 'changes' THEN 'record_shard_change' ELSE 'guard_shard' END);
        END IF;
        IF t.tgenabled IS DISTINCT FROM (CASE WHEN t.name ~ 'changes' THEN 'D' ELSE 'A' END) THEN
            EXECUTE format('ALTER TABLE %s %s TRIGGER %I', "table",
                CASE WHEN t.name ~ 'changes' THEN 'DISABLE' ELSE 'ENABLE ALWAYS' END, t.name);
        END IF;
    END LOOP;
    IF EXISTS (SELECT FROM pg_trigger g
        WHERE g.tgrelid = "table" AND g.tgname = '~~converge_stamp' AND (g.tgenabled <> 'A'
            OR g.tgnargs > 0 AND NOT current_setting('converge.always_capture')::bool))
    THEN
        PERFORM converge.capture_subscriptions("table");
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.create_shard_triggers(regclass, name) IS
    'internal: give a table of this node the triggers of a sharded table, as far as it lacks them';

CREATE FUNCTION converge_internal.check_shard_movable() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    node text := current_setting('converge.node_name');
    k record;
BEGIN
    IF NOT has_parameter_privilege('session_replication_role', 'SET') THEN
        RAISE insufficient_privilege USING
            MESSAGE = format('role "%s" cannot move rows on node "%s"', CURRENT_USER, node),
            HINT = format('Run GRANT SET ON PARAMETER session_replication_role TO %I on all nodes '
                'of both shards.', CURRENT_USER);
    END IF;
    -- a foreign key to a sharded table must pair the shard keys of both tables
    SELECT c.conname, c.conrelid::regclass AS child INTO k
    FROM pg_constraint c
        JOIN converge.sharded_tables p
            ON p."table" = COALESCE(pg_partition_root(c.confrelid), c.confrelid)
        LEFT JOIN converge.sharded_tables s
            ON s."table" = COALESCE(pg_partition_root(c.conrelid), c.conrelid)
    WHERE c.contype = 'f' AND NOT EXISTS (
        SELECT FROM unnest(c.conkey, c.confkey) u (child, parent), pg_attribute a, pg_attribute b
        WHERE (a.attrelid, a.attnum, a.attname) = (c.conrelid, u.child, s.shard_key)
            AND (b.attrelid, b.attnum, b.attname) = (c.confrelid, u.parent, p.shard_key));
    IF FOUND THEN
        RAISE invalid_foreign_key USING
            MESSAGE = format('foreign key "%s" of table %s could point to another shard',
                k.conname, k.child),
            HINT = 'Shard both tables, and include their shard keys in the foreign key.';
    END IF;
    PERFORM converge_internal.check_sharded_table(s."table", s.shard_key, '{}'),
        converge_internal.create_shard_triggers(s."table", s.shard_key)
    FROM converge.sharded_tables s;
END $$;
COMMENT ON FUNCTION converge_internal.check_shard_movable() IS
    'internal: fail unless rows can be moved from and to this node, and mend its triggers';

CREATE FUNCTION converge_internal.check_shard_parents() RETURNS void
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
DECLARE
    orphan record;
BEGIN
    WITH referring AS MATERIALIZED (
        SELECT DISTINCT s."table" FROM converge.sharded_tables s, pg_constraint c
        WHERE c.conrelid = s."table" AND c.contype = 'f' AND c.conparentid = 0
            AND c.confrelid NOT IN (SELECT p."table" FROM converge.sharded_tables p))
    SELECT r."table", o.parent INTO orphan FROM referring r, converge.orphans(r."table") o
    WHERE o.parent NOT IN (SELECT p."table" FROM converge.sharded_tables p) LIMIT 1;
    IF FOUND THEN
        RAISE foreign_key_violation USING MESSAGE = format(
            'rows of table %s refer to rows that table %s does not have on node "%s"',
            orphan."table", orphan.parent, current_setting('converge.node_name'));
    END IF;
END $$;
COMMENT ON FUNCTION converge_internal.check_shard_parents() IS
    'internal: fail if sharded rows of this node refer to missing rows of an unsharded table';
