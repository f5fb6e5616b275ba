-- The sequence offsets of the nodes (id_share in SQL), for the findings in findings/ids.sql.
-- With offset 3 of 16 ("number" and "total"), the sequences of a node generate 3, 19, 35, and so
-- on.

SET LOCAL search_path = pg_catalog, pg_temp;

-- An offset is valid if no other node has its number, and no node has a larger total.
CREATE VIEW converge_internal.id_shares AS
    WITH told AS (
        SELECT n.node_name, true AS is_local, o.number, o.total
        FROM converge.node n LEFT JOIN converge.own_numbers o ON o.node_name = n.node_name
        UNION ALL
        SELECT f.node_name, false, (f.about #>> '{numbers,0}')::int4,
            (f.about #>> '{numbers,1}')::int4
        FROM converge_internal.current_facts f
        WHERE f.about -> 'tables' <> '[]' OR f.about -> 'numbers' <> 'null'),
    shares AS (
        SELECT * FROM told
        UNION ALL
        -- members that are joining, are down, or are not peers of this node
        SELECT n.node_name, false, n.id_share, n.id_shares FROM converge.nodes n
        WHERE n.id_share IS NOT NULL AND n.node_name NOT IN (SELECT node_name FROM told))
    SELECT s.node_name, s.is_local, s.number, s.total,
        s.number IS NOT NULL AND s.total = max(s.total) OVER ()
            AND count(*) OVER (PARTITION BY s.number, s.total) = 1 AS is_valid
    FROM shares s;
COMMENT ON VIEW converge_internal.id_shares IS
    'internal: the sequence offsets of this node and its peers';

-- Nodes that need an offset take the free numbers in the order of their names, so their commands
-- agree even if all are printed before any is run.  There is no command while the offset of a
-- member is unknown.
CREATE VIEW converge_internal.free_id_share AS
    WITH shares AS (SELECT * FROM converge_internal.id_shares),
    wanted AS (
        SELECT COALESCE(max(s.total),
            GREATEST(16, count(*), (converge.id_share_range()).last_share))::int4 AS total
        FROM shares s),
    free AS (
        SELECT n AS number, row_number() OVER (ORDER BY n) AS place
        FROM wanted w, converge.id_share_range() r,
            generate_series(COALESCE(r.first_share, 1), LEAST(r.last_share, w.total)) n
        WHERE NOT EXISTS (SELECT FROM shares s WHERE s.number = n AND s.total = w.total)),
    waiting AS (
        SELECT s.is_local, row_number() OVER (ORDER BY s.node_name COLLATE "C") AS place
        FROM shares s WHERE NOT s.is_valid)
    SELECT format('SELECT converge.own_sequences(%s, %s);', f.number, w.total) AS command
    FROM wanted w, free f JOIN waiting n ON n.place = f.place AND n.is_local
    WHERE NOT EXISTS (SELECT FROM converge.nodes m
        WHERE NOT m.is_local AND NOT m.witness AND m.id_share IS NULL
            AND m.node_name NOT IN (SELECT c.node_name FROM converge_internal.current_facts c));
COMMENT ON VIEW converge_internal.free_id_share IS
    'internal: the command that gives this node a valid sequence offset, if it needs one';

-- "is_undivided" says that other nodes can generate the same values.  A sequence whose increment is
-- not 1 is taken to be divided manually, unless this node has no offset and others do: then the
-- sequence has come with a dump of one of them.
CREATE VIEW converge_internal.sequence_columns AS
    WITH shares AS (SELECT * FROM converge_internal.id_shares)
    SELECT d.relid, format('%s.%I', d.relid::regclass, a.attname) AS name,
        EXISTS (SELECT FROM pg_index i
            WHERE i.indexrelid = r.key_index AND d.attnum = ANY (i.indkey)) AS in_key,
        abs(d.increment) = 1
            OR EXISTS (SELECT FROM shares s WHERE s.is_local AND s.number IS NULL)
                AND EXISTS (SELECT FROM shares s WHERE s.number IS NOT NULL) AS is_undivided
    FROM converge_internal.drawn_sequences d
        JOIN converge.replicated r ON r.relid = d.relid
        JOIN pg_attribute a ON a.attrelid = d.relid AND a.attnum = d.attnum
    WHERE EXISTS (SELECT FROM converge.members m WHERE NOT m.forgotten);
COMMENT ON VIEW converge_internal.sequence_columns IS
    'internal: columns of replicated tables that take their values from sequences';

CREATE VIEW converge_internal.suspect_sequences AS
    SELECT d.relid FROM converge_internal.drawn_sequences d
    WHERE abs(d.increment) = 1
        OR NOT EXISTS (SELECT FROM converge.node JOIN converge.own_numbers USING (node_name));
COMMENT ON VIEW converge_internal.suspect_sequences IS
    'internal: has a row whenever a column is undivided, and is cheaper to ask';
