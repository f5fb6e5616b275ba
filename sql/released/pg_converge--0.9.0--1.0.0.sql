\echo Use "ALTER EXTENSION pg_converge UPDATE TO '1.0.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

ALTER TABLE converge.quarantine_rules ADD takes_latest bool NOT NULL DEFAULT false;

-- Release 0.9.0 could store stray bytes as the writer of a lost value.  They have the length of the
-- real name, which is in the clock of the conflict; if that leaves a doubt, we store a null.
-- The pattern counts bytes, because a zero byte ends the text that it sees.
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE VIEW converge.stray_writers AS
    SELECT l.lost_by, (
        SELECT CASE WHEN count(*) = 1 THEN min(c.key)
            WHEN count(*) FILTER (WHERE w.at = l.written_at) = 1
                THEN min(c.key) FILTER (WHERE w.at = l.written_at) END
        FROM jsonb_each_text(converge.vclock_to_jsonb(l.clock)) c,
            LATERAL (SELECT timestamptz '2000-01-01 00:00+00'
                + c.value::int8 * interval '1 us' AS at) w
        WHERE octet_length(c.key) = octet_length(l.lost_by) AND w.at >= l.written_at) AS writer
    FROM converge.loss_log l
    WHERE l.column_name IS NOT NULL
        AND l.lost_by COLLATE "C" !~ ('^[A-Za-z0-9_.~-]{' || octet_length(l.lost_by) || '}$')
        AND l.lost_by NOT IN (SELECT jsonb_object_keys(converge.vclock_to_jsonb(l.clock))
            UNION ALL SELECT m.replica_id FROM converge.members m);
UPDATE converge.stray_writers SET lost_by = writer;
DROP VIEW converge.stray_writers;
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
SET LOCAL search_path = pg_catalog, pg_temp;
COMMENT ON COLUMN converge.losses.kind IS
    'overwritten, overlapped, miscounted, number_reused, out_of_range, below_zero, replaced, '
    'deleted, revived, doubled, united, column_dropped, or table_dropped';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.inbound_roles (
    peer text NOT NULL,
    role oid,
    is_source bool NOT NULL DEFAULT false,
    role_name name              -- in place of the OID, in a row from another database
);
ALTER TABLE converge.inbound_roles REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.inbound_roles IS
    'internal: the roles as which nodes behind NAT log in here, or once did';
GRANT SELECT ON converge.inbound_roles TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.inbound_roles',
    'WHERE false UNION SELECT peer, NULL, false, rolname FROM converge.inbound_roles'
    ' JOIN pg_catalog.pg_roles r ON r.oid = role OR rolname = role_name');
CREATE FUNCTION converge.expel_peer(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'expel_peer';
COMMENT ON FUNCTION converge.expel_peer(text) IS
    'like forget_peer(), but also for a node that is connected, whose unsent changes are lost';
CREATE FUNCTION converge.join_through(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'join_through';
COMMENT ON FUNCTION converge.join_through(text) IS
    'let converge.auto_join rebuild this node from a node behind NAT, and trust its schema';
REVOKE ALL ON FUNCTION converge.expel_peer(text), converge.join_through(text) FROM PUBLIC;
CREATE FUNCTION converge.own_schema(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'own_schema';
COMMENT ON FUNCTION converge.own_schema(bytea) IS
    'peer protocol: a dump of the schema, for a joining node that cannot connect to this one';
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.unite_latest_always("table" regclass, columns text[] DEFAULT '{}')
    RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite_latest_always';
COMMENT ON FUNCTION converge.unite_latest_always(regclass, text[]) IS
    'call converge.unite_latest() automatically for quarantined rows; null turns this off';
CREATE FUNCTION converge_internal.received_until(node text) RETURNS timestamptz
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'received_until';
COMMENT ON FUNCTION converge_internal.received_until(text) IS
    'internal: the time up to which the writes of another member have arrived; else null';
REVOKE ALL ON FUNCTION converge_internal.received_until(text) FROM PUBLIC;
CREATE OR REPLACE VIEW converge.ending_rows AS
    SELECT c.oid AS relid, c.relowner, u.columns,
        COALESCE(converge.show_key(q.relid, q.key), converge.show_row(q.relid, q.image)) AS key
    FROM converge.quarantine_rules r
        JOIN converge.quarantine q USING (relid)
        JOIN pg_class c ON c.oid = relid,
        LATERAL (SELECT CASE WHEN q.reason = 'unique' AND EXISTS (
                SELECT FROM converge.node n WHERE n.replica_id = converge.writer(q.state))
            THEN r.unite END AS columns) u
    WHERE (u.columns IS NOT NULL OR q.since < (now() - r.discard_after))
        AND NOT (r.takes_latest AND q.reason = 'unique');
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge.node_state() RETURNS text
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'node_state';
COMMENT ON FUNCTION converge.node_state() IS
    'state of this database: no node, waiting, joining, member, standby, witness, duplicate, '
    'leaving, departed, or removed';
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.is_node_setting(name text, is_of_role bool) RETURNS boolean
    LANGUAGE sql IMMUTABLE STRICT PARALLEL SAFE SET search_path TO pg_catalog, pg_temp
    AS $$
    SELECT name ~ '^converge[.](node_|accept_|group_id|peers|ready)'
        OR (name ~ '^(default_)?transaction_read_only$' AND NOT is_of_role)
    $$;
COMMENT ON FUNCTION converge_internal.is_node_setting(text, bool) IS
    'internal: whether a setting says what one node is, or is for';
CREATE OR REPLACE VIEW converge_internal.stored_settings AS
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
CREATE OR REPLACE FUNCTION converge_internal.property_differences(properties jsonb, OUT kind text,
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
        -- older peers report some of these
        AND NOT (kind ~ 'setting' AND converge_internal.is_node_setting(name, role <> ''))
    $$;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE TABLE converge.united_times (
    row_hash int8,
    at timestamptz NOT NULL,
    relid oid,
    notes text NOT NULL,
    PRIMARY KEY (row_hash, relid)
);
CREATE INDEX united_times_at_idx ON converge.united_times (at);
COMMENT ON TABLE converge.united_times IS
    'internal: when the values that converge.unite_latest() has kept were first written';
CREATE FUNCTION converge.unite_latest("table" regclass, key jsonb, columns text[] DEFAULT '{}')
    RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite_latest';
COMMENT ON FUNCTION converge.unite_latest(regclass, jsonb, text[]) IS
    'like converge.unite(), but the row that stays gets the later value of each column';
CREATE FUNCTION converge.preview_unite_latest("table" regclass, key jsonb,
    columns text[] DEFAULT '{}')
    RETURNS TABLE (relation regclass, action text, row_key jsonb, old_row jsonb, new_row jsonb)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'preview_unite_latest';
COMMENT ON FUNCTION converge.preview_unite_latest(regclass, jsonb, text[]) IS
    'list the rows that converge.unite_latest() would change';
CREATE VIEW converge_internal.due_duplicates AS
    SELECT q.relid, q.key, q.image, r.unite
    FROM converge.quarantine_rules r JOIN converge.quarantine q USING (relid)
        JOIN pg_class c ON c.oid = q.relid
        CROSS JOIN split_part(converge.writer(q.state), '~', 1) writer
        LEFT JOIN converge.stat_get_links() l ON l.name = writer
    WHERE r.takes_latest AND q.reason = 'unique' AND (l.lacks_since < q.since) IS NOT TRUE
        AND COALESCE(converge_internal.received_until(writer), now()) >= q.since + interval '10 s'
            * (SELECT count(*) FROM converge.nodes m, converge.node n
                WHERE NOT m.witness AND m.node_name < n.node_name COLLATE "C")
        AND q.since <= (SELECT COALESCE(min(converge_internal.received_until(node_name)), now())
            FROM converge.nodes
            WHERE node_name NOT IN (SELECT node_name FROM converge.nodes_away()));
COMMENT ON VIEW converge_internal.due_duplicates IS
    'internal: the quarantined rows that the rule of converge.unite_latest_always() merges now';
REVOKE ALL ON converge_internal.due_duplicates FROM PUBLIC;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
SET LOCAL search_path = pg_catalog, pg_temp;
CREATE FUNCTION converge_internal.refused_logins(OUT peer text, OUT problem text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'refused_logins';
COMMENT ON FUNCTION converge_internal.refused_logins() IS
    'internal: peers whose link is up, but which have refused a new login';
CREATE FUNCTION converge_internal.name_is_dumped() RETURNS boolean
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'name_is_dumped';
COMMENT ON FUNCTION converge_internal.name_is_dumped() IS
    'internal: whether the node name was copied from another database';
CREATE VIEW converge_internal.finding_login_refused AS
    SELECT 'login_refused'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('peer %s', l.peer) AS subject,
            format('a new login to the peer fails, so the link will not come back once it is closed. %s',
                l.problem) AS finding,
            'Check the role and pg_hba.conf on the peer, and the password file and certificates on this '
                || 'server. After a reload here, converge.check() tries again at once.' AS hint,
            NULL AS command
        FROM converge_internal.refused_logins() l) q;
COMMENT ON VIEW converge_internal.finding_login_refused IS 'internal: see converge_internal.finding';
GRANT SELECT ON converge_internal.finding_login_refused TO PUBLIC;
CREATE OR REPLACE VIEW converge_internal.finding_data_lost AS
    SELECT 'data_lost'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'warn' AS level,
            format('table %s', COALESCE(string_agg(l.dropped, ', '), l.relid::regclass::text)) AS subject,
            format('%s: %s', CASE WHEN bool_and(l.kind = 'overlapped')
                    THEN 'concurrent edits were merged, and need a review'
                    ELSE 'conflicts have probably lost data' END, string_agg(concat(
                    converge_internal.counted(l.rows, 'row', 'rows'), ' ', COALESCE(k.text, l.kind),
                    ' (' || converge_internal.some_of(l.columns) || ')',
                    CASE l.kind WHEN 'revived' THEN ' (perhaps without the rows of ' || (
                        SELECT converge_internal.some_of(array_agg(DISTINCT f.conrelid::regclass::text))
                        FROM pg_constraint f
                        WHERE f.confrelid = l.relid AND f.contype = 'f' AND f.conparentid = 0)
                        || ' that referred to it)' END), ', ' ORDER BY l.kind, l.is_merged)) AS finding,
            CASE WHEN p.proven ~ '^SELECT converge.restore'
                    THEN 'The sequences of two nodes have generated the same keys. This command inserts '
                        || 'the replaced rows again, with new keys.'
                WHEN p.proven IS NOT NULL OR max(l.dropped) IS NOT NULL
                    THEN concat_ws(' ', 'This command lists the losses and marks them as reviewed, which '
                            || 'ends the warning. Its second argument is the id of the latest loss, so any '
                            || 'newer loss will still be reported. The losses remain in converge.losses.',
                        string_agg(DISTINCT k.remedy, ' '), 'To avoid such losses, choose:' || p.lines)
                ELSE concat_ws(' ', CASE WHEN bool_and(l.kind = 'overlapped')
                        THEN 'This query shows the merged values.'
                        ELSE 'This query shows what was lost, and what was kept in its place.' END,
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
                        AS columns, string_agg(DISTINCT dropped_table, ', ') AS dropped,
                    kind = 'overwritten' AND (relid, column_name) IN (
                        SELECT "table", column_name FROM converge.strategies
                        WHERE strategy IN ('set', 'jsonb_merge', 'list', 'text')) AS is_merged
                FROM converge.loss_log
                WHERE NOT acknowledged AND (column_name IS NULL OR (relid, column_name) NOT IN (
                    SELECT relid, column_name FROM converge_internal.raised_numbers
                    WHERE seems_to_count AND NOT has_strategy
                    UNION ALL
                    SELECT "table", column_name FROM converge.strategies WHERE strategy = 'lww'))
                GROUP BY relid, kind, is_merged) l
            LEFT JOIN (VALUES
                ('overwritten', 'with an overwritten value',
                    'To get an overwritten value back, write it again with UPDATE.'),
                ('merged', 'with an overwritten value',
                    'Where a text, list, set or document was merged, compare the lost value with the '
                        || 'present one, and make only the missing change again. Saving the lost value '
                        || 'whole would undo the changes of other nodes.'),
                ('overlapped', 'with edits that may not fit together',
                    'Where edits have overlapped, "lost" is the value of one node before the merge, and '
                        || '"kept" is the merged one. Read that, and correct it if it is wrong.'),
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
                ) k (kind, text, remedy) ON k.kind = CASE WHEN l.is_merged THEN 'merged' ELSE l.kind END
            JOIN (SELECT t.relid, c.proven, c.lines
                FROM (SELECT DISTINCT relid FROM converge.loss_log WHERE NOT acknowledged) t,
                    converge_internal.printed_choices(t.relid, 'data_lost') c OFFSET 0) p USING (relid)
        WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
        GROUP BY l.relid, p.proven, p.lines) q;
CREATE OR REPLACE VIEW converge_internal.finding_creation_unfinished AS
    SELECT 'creation_unfinished'::text AS code, level::text COLLATE "default" AS level, subject::text COLLATE "default" AS subject, finding::text COLLATE "default" AS finding, hint::text COLLATE "default" AS hint, command::text COLLATE "default" AS command FROM (
        SELECT 'fail' AS level,
            format('node %s', current_setting('converge.node_name')) AS subject,
            'converge.create_group() has not finished, so no node can join' AS finding,
            'If the call has failed or was canceled, call it again.' AS hint,
            NULL AS command
        FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase
        WHERE d.datname = current_database() AND s.setrole = 0
            AND EXISTS (SELECT FROM unnest(s.setconfig) c WHERE starts_with(c, 'converge.accept_peers='))
            AND NOT converge_internal.name_is_dumped()
            AND NOT EXISTS (SELECT FROM converge_internal.auto_join_wish())
            AND NOT EXISTS (SELECT FROM converge.roster)
            AND NOT EXISTS (SELECT FROM converge.stat_get_members())) q;
CREATE OR REPLACE VIEW converge_internal.finding AS SELECT * FROM (VALUES
    ('converge_internal.finding_auto_join_unfinished', NULL),
    ('converge_internal.finding_auto_join_lists_no_member', NULL),
    ('converge_internal.finding_auto_join_option_unmet', NULL),
    ('converge_internal.finding_ddl_failed', 'converge.command_results WHERE error IS NOT NULL'),
    ('converge_internal.finding_migration_conflict', NULL),
    ('converge_internal.finding_ddl_pending', 'converge.pending_commands'),
    ('converge_internal.finding_migration_rows_twice', 'converge.conflict_log'),
    ('converge_internal.finding_migration_waiting', NULL),
    ('converge_internal.finding_migration_holding', NULL),
    ('converge_internal.finding_rows_outvoted', 'converge.damage'),
    ('converge_internal.finding_index_damaged', 'converge.damage'),
    ('converge_internal.finding_rows_unreadable', 'converge.damage'),
    ('converge_internal.finding_comparison_failed', 'converge.comparisons WHERE last_error IS NOT NULL'),
    ('converge_internal.finding_view_refreshed_late', 'converge.damage'),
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
    ('converge_internal.finding_login_refused', NULL),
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
    ('converge_internal.finding_erasure_incomplete', 'converge.command_results WHERE error IS NOT NULL'),
    ('converge_internal.finding_creation_unfinished', NULL),
    ('converge_internal.finding_join_unfinished', NULL),
    ('converge_internal.finding_node_left', NULL),
    ('converge_internal.finding_peer_removed', NULL),
    ('converge_internal.finding_node_duplicated', NULL),
    ('converge_internal.finding_group_duplicated', NULL),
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
    ('converge_internal.finding_rows_orphaned', NULL),
    ('converge_internal.finding_changes_quarantined', NULL),
    ('converge_internal.finding_exchange_off', NULL),
    ('converge_internal.finding_setting_rejected', NULL),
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
    ('converge_internal.finding_copy_sent', 'converge.unchecked_tables WHERE peer IS NOT NULL'),
    ('converge_internal.finding_extension_outdated', NULL),
    ('converge_internal.finding_version_differs', NULL)) v (name, needs);
DO $$
BEGIN
    EXECUTE pg_catalog.current_setting('converge_script.default_privileges');
END
$$;
