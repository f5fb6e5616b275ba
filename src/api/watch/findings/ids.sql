-- Sequences that generate the same ids on several nodes.  See ../id_shares.sql.

-- code: ids_not_divided
SELECT 'warn' AS level,
    'sequences' AS subject,
    format('other nodes can generate the same ids for %s',
        converge.some_of(array_agg(DISTINCT c.name))) AS finding,
    'Give each node its own id share with converge.own_sequences().' AS hint,
    (SELECT f.command FROM converge.free_id_share f) AS command
FROM converge.sequence_columns c
WHERE c.is_undivided
HAVING count(*) > 0;

-- code: peer_ids_not_divided
SELECT 'warn' AS level,
    format('peer %s', o.node_name) AS subject,
    'peer has no id share, so its sequences can overlap with those of this node' AS finding,
    format('Run converge.check() on node "%s" for the command.', o.node_name) AS hint,
    NULL AS command
FROM converge.id_shares o, converge.own_numbers s JOIN converge.node n USING (node_name)
WHERE NOT o.is_local AND o.number IS NULL AND EXISTS (SELECT FROM converge.sequence_columns);

-- code: id_shares_overlap
SELECT 'fail' AS level,
    format('peer %s', o.node_name) AS subject,
    format('sequences overlap with those of the peer: it has id share %s of %s, '
        || 'and this node has %s of %s', o.number, o.total, s.number, s.total) AS finding,
    CASE WHEN s.is_valid THEN format('Run converge.check() on node "%s" for the command.',
            o.node_name)
        ELSE 'Give each node its own id share with converge.own_sequences().' END AS hint,
    (SELECT f.command FROM converge.free_id_share f) AS command
FROM converge.id_shares s JOIN converge.id_shares o ON o.number = s.number OR o.total <> s.total
WHERE s.is_local AND NOT o.is_local;

-- Two inserts with the same generated key have become one row, and it can happen again.
-- code: ids_collided
SELECT 'fail' AS level,
    format('table %s', l.relid::regclass) AS subject,
    format('%s because sequences of two nodes generated the same id',
        converge.counted(count(DISTINCT l.key), 'row was overwritten', 'rows were overwritten'))
        AS finding,
    'Give each node its own id share. Restore the lost rows from converge.conflicts '
        || '(conflict_type "insert_exists"), and check the rows that refer to them.' AS hint,
    (SELECT f.command FROM converge.free_id_share f) AS command
FROM converge.conflict_log l
WHERE l.conflict_type = 'insert_exists' AND l.local_row IS DISTINCT FROM l.remote_row
    AND l.relid IN (SELECT c.relid FROM converge.sequence_columns c
        WHERE c.in_key AND (c.is_undivided OR (SELECT count(s.number) > 0
            AND NOT bool_and(s.is_valid) FROM converge.id_shares s)))
GROUP BY l.relid;
