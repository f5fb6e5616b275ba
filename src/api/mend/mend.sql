-- Resolving conflicts: listing the choices, restoring rows, previews, and undoing converge.unite().

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.choices("table" regclass)
    RETURNS TABLE (code text, subject text, choice text, meaning text, command text, proven bool)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'choices';
COMMENT ON FUNCTION converge.choices(regclass) IS
    'list the possible repairs for the quarantined rows, orphans and losses of a table, each with '
    'its command and when to choose it; changes nothing';

CREATE FUNCTION converge_internal.printed_choices("table" regclass, code text, subject text
    DEFAULT '',
    OUT proven text, OUT lines text)
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'printed_choices';
COMMENT ON FUNCTION converge_internal.printed_choices(regclass, text, text) IS
    'internal: the proven commands of a finding and its other choices, for the table''s owner';

CREATE FUNCTION converge.restore("table" regclass, key jsonb, changes jsonb DEFAULT '{}')
    RETURNS jsonb
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore';
COMMENT ON FUNCTION converge.restore(regclass, jsonb, jsonb) IS
    'insert a quarantined, lost or deleted row, with some values changed; returns its key';

CREATE FUNCTION converge.restore_with_references("table" regclass, key jsonb, changes jsonb,
    columns text[] DEFAULT '{}')
    RETURNS jsonb
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore';
COMMENT ON FUNCTION converge.restore_with_references(regclass, jsonb, jsonb, text[]) IS
    'like converge.restore(), and also update the listed columns, which have no foreign key';

CREATE FUNCTION converge.preview_restore("table" regclass, key jsonb, changes jsonb DEFAULT '{}',
    columns text[] DEFAULT '{}')
    RETURNS TABLE (relation regclass, action text, row_key jsonb, old_row jsonb, new_row jsonb)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'preview_restore';
COMMENT ON FUNCTION converge.preview_restore(regclass, jsonb, jsonb, text[]) IS
    'list the rows that converge.restore() would change';

CREATE FUNCTION converge.preview_unite("table" regclass, key jsonb, columns text[] DEFAULT '{}')
    RETURNS TABLE (relation regclass, action text, row_key jsonb, old_row jsonb, new_row jsonb)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'preview_unite';
COMMENT ON FUNCTION converge.preview_unite(regclass, jsonb, text[]) IS
    'list the rows that converge.unite() would change';

CREATE FUNCTION converge.count_once("table" regclass, key jsonb DEFAULT '{}') RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'count_once';
COMMENT ON FUNCTION converge.count_once(regclass, jsonb) IS
    'take back the initial counts that concurrent inserts of one key have added to the first, in '
    'all rows or in those with this key; returns the number of those counts';

-- See write_times.h.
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

-- One node should merge all duplicates of a row (write_times.h).  So a node waits ten seconds for
-- each member whose name comes first, and acts if those are away or lack the rule.  It also waits
-- until it has exchanged with the row's writer what was written before the conflict, since the
-- writer may have added references to the row.  And it waits for the writes of all other members,
-- which the repair would overwrite.  storage/quarantine/merge_turns.c puts the turn off further.
CREATE VIEW converge_internal.ruled_duplicates AS
    WITH members AS MATERIALIZED (
        SELECT node_name, converge_internal.received_until(node_name) AS until,
            node_name IN (SELECT node_name FROM converge.nodes_away()) AS is_away,
            (SELECT min(lacks_since) FROM converge.stat_get_links() WHERE name = node_name)
                AS lacks_since
        FROM converge.nodes)
    SELECT q.relid, q.key, q.image, r.unite, q.since, turn,
        hashint8extended(q.keyhash, q.relid::int8)
            # timestamp_hash_extended(q.since AT TIME ZONE 'UTC', 0) AS id,
        ARRAY(SELECT m.node_name::text FROM members m
            WHERE CASE WHEN m.node_name = split_part(converge.writer(q.state), '~', 1)
                THEN m.lacks_since < q.since
                    OR m.until < CASE WHEN turn <= now() THEN turn ELSE q.since END
                ELSE m.until < q.since AND NOT m.is_away END) AS awaited
    FROM converge.quarantine_rules r JOIN converge.quarantine q USING (relid)
        JOIN pg_class c ON c.oid = q.relid,
        LATERAL (SELECT q.since + interval '10 s'
            * (SELECT count(*) FROM converge.nodes m, converge.node n
                WHERE NOT m.witness AND m.node_name < n.node_name COLLATE "C"
                    AND m.node_name NOT IN (SELECT node_name FROM converge.branch_values))
                AS turn) t
    WHERE r.takes_latest AND q.reason = 'unique';
COMMENT ON VIEW converge_internal.ruled_duplicates IS
    'internal: the rows for the rule of converge.unite_latest_always(), and what each waits for';
REVOKE ALL ON converge_internal.ruled_duplicates FROM PUBLIC;

CREATE FUNCTION converge_internal.awaited_nodes() RETURNS TABLE (relid oid, nodes text[])
    LANGUAGE sql VOLATILE SECURITY DEFINER ROWS 1
    SET search_path TO pg_catalog, pg_temp SET jit TO off
    AS $$
    SELECT d.relid, array_agg(DISTINCT node ORDER BY node)
    FROM converge_internal.ruled_duplicates d, unnest(d.awaited) node
    GROUP BY d.relid
    $$;
COMMENT ON FUNCTION converge_internal.awaited_nodes() IS
    'internal: the nodes for which the rule of converge.unite_latest_always() waits, by table';

CREATE VIEW converge_internal.due_duplicates AS
    SELECT relid, key, image, unite, id
    FROM converge_internal.ruled_duplicates
    WHERE turn <= now() AND awaited = '{}';
COMMENT ON VIEW converge_internal.due_duplicates IS
    'internal: the quarantined rows that the rule of converge.unite_latest_always() may merge now';
REVOKE ALL ON converge_internal.due_duplicates FROM PUBLIC;

-- The quarantined rows that a rule removes now.  "columns" is the argument for converge.unite(), or
-- null if the row is to be discarded.
--
-- Only the node that wrote a row merges it, so that this is done once; the office with the first
-- name does so for branches.  But each node discards for itself, because on the writer the row may
-- be visible, or may have been dropped with its partition.  The rows for converge.unite_latest()
-- are in converge_internal.due_duplicates.
CREATE VIEW converge.ending_rows AS
    SELECT c.oid AS relid, c.relowner, u.columns,
        COALESCE(converge.show_key(q.relid, q.key), converge.show_row(q.relid, q.image)) AS key
    FROM converge.quarantine_rules r
        JOIN converge.quarantine q USING (relid)
        JOIN pg_class c ON c.oid = relid,
        LATERAL (SELECT CASE WHEN q.reason = 'unique' AND EXISTS (
                SELECT FROM converge.node n WHERE n.replica_id = converge.writer(q.state)
                    OR EXISTS (SELECT FROM converge.branch_values b
                        WHERE b.node_name = split_part(converge.writer(q.state), '~', 1))
                    AND NOT EXISTS (SELECT FROM converge.nodes m
                        WHERE m.node_name < n.node_name COLLATE "C" AND NOT m.witness
                            AND m.node_name NOT IN (SELECT node_name FROM converge.branch_values)))
            THEN r.unite END AS columns) u
    WHERE (u.columns IS NOT NULL OR q.since < (now() - r.discard_after))
        AND NOT (r.takes_latest AND q.reason = 'unique');
REVOKE ALL ON converge.ending_rows FROM PUBLIC;

CREATE FUNCTION converge.undo_unite("table" regclass, key jsonb, changes jsonb DEFAULT '{}',
    columns text[] DEFAULT '{}')
    RETURNS TABLE (relation regclass, action text, row_key jsonb, old_row jsonb, new_row jsonb)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'undo_unite';
COMMENT ON FUNCTION converge.undo_unite(regclass, jsonb, jsonb, text[]) IS
    'undo converge.unite(): insert the removed row with some values changed, and restore the '
    'references to it; or restore only the references in the listed columns';

CREATE FUNCTION converge.erase("table" regclass, key jsonb, OUT copies int8, OUT log_keeps text)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'erase';
COMMENT ON FUNCTION converge.erase(regclass, jsonb) IS
    'remove the old values of a row from conflicts, losses, the quarantine and tombstones, on all '
    'nodes';

CREATE FUNCTION converge_internal.inserted_by(state converge.row_state, node text,
    since timestamptz, until timestamptz) RETURNS bool
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'inserted_by';
COMMENT ON FUNCTION converge_internal.inserted_by(converge.row_state, text, timestamptz,
    timestamptz) IS
    'internal: whether a node has inserted a row between two times';

CREATE FUNCTION converge_internal.move_tag(state converge.row_state) RETURNS text
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'move_tag';
COMMENT ON FUNCTION converge_internal.move_tag(converge.row_state) IS
    'internal: what identifies a row of a split table across changes of its key; null without any';

CREATE FUNCTION converge_internal.replaced_row("row" anyelement, loss int8, unchanged bool)
    RETURNS anyelement
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replaced_row';
COMMENT ON FUNCTION converge_internal.replaced_row(anyelement, int8, bool) IS
    'internal: a row with the values of the row that it has replaced, and its later changes';
