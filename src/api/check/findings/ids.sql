-- Findings about sequences that generate the same ids on several nodes, or run out.
-- ../id_shares.sql has the views on sequence offsets, and ../check.sql lists the columns of these
-- queries.

-- code: ids_not_divided
-- needs: converge_internal.suspect_sequences
SELECT 'warn' AS level,
    'sequences' AS subject,
    format('other nodes can generate the same ids for %s',
        converge_internal.some_of(array_agg(DISTINCT c.name))) AS finding,
    'Give each node its own sequence offset with converge.own_sequences().' AS hint,
    (SELECT f.command FROM converge_internal.free_id_share f) AS command
FROM converge_internal.sequence_columns c
WHERE c.is_undivided
HAVING count(*) > 0;

-- code: peer_ids_not_divided
-- needs: converge.peer_facts WHERE about #>> '{numbers,0}' IS NULL
SELECT 'warn' AS level,
    format('peer %s', o.node_name) AS subject,
    'peer has no sequence offset, so its sequences can overlap with those of this node' AS finding,
    format('Run converge.check() on node "%s" for the command.', o.node_name) AS hint,
    NULL AS command
FROM converge_internal.id_shares o, converge.own_numbers s JOIN converge.node n USING (node_name)
WHERE NOT o.is_local AND o.number IS NULL
    AND EXISTS (SELECT FROM converge_internal.sequence_columns);

-- code: id_shares_overlap
-- needs: converge_internal.id_shares WHERE NOT is_valid
SELECT 'fail' AS level,
    format('peer %s', o.node_name) AS subject,
    format('sequences overlap with those of the peer: it has sequence offset %s of %s, '
        || 'and this node has %s of %s', o.number, o.total, s.number, s.total) AS finding,
    CASE WHEN s.is_valid THEN format('Run converge.check() on node "%s" for the command.',
            o.node_name)
        ELSE 'Give each node its own sequence offset with converge.own_sequences().' END AS hint,
    (SELECT f.command FROM converge_internal.free_id_share f) AS command
FROM converge_internal.id_shares s JOIN converge_internal.id_shares o ON o.number = s.number
    OR o.total <> s.total
WHERE s.is_local AND NOT o.is_local;

-- A node without a range of offsets is checked against that of a peer: it may have been left out
-- when the range was set, or restored from an older backup.
-- code: id_share_outside_range
SELECT 'fail' AS level,
    CASE WHEN s.is_local THEN 'sequences' ELSE format('peer %s', s.node_name) END AS subject,
    format('%s can generate ids of another group: it has sequence offset %s of %s, but the '
            || 'range is %s',
        CASE WHEN s.is_local THEN 'this node' ELSE 'peer' END, s.number, s.total, r.range)
        AS finding,
    CASE WHEN s.is_local THEN 'After this command, look for ids that also exist in another group.'
        ELSE format('Call converge.set_id_share_range(%L) on node "%s".', r.range,
            s.node_name) END AS hint,
    CASE WHEN s.is_local THEN format('SELECT converge.set_id_share_range(%L);', r.range) END
        AS command
FROM converge_internal.id_shares s,
    (SELECT COALESCE(o.first_share || '-' || o.last_share,
            (SELECT max(f.about #>> '{settings,converge.id_share_range,0}')
                FROM converge_internal.current_facts f)) AS range
        FROM converge.id_share_range() o) r,
    regexp_match(r.range, '^([0-9]{1,4})-([0-9]{1,4})$') AS m (bounds)
WHERE s.number NOT BETWEEN m.bounds[1]::int4 AND m.bounds[2]::int4 OR s.total < m.bounds[2]::int4;

-- Two inserts with the same generated key have become one row, and it can happen again.
-- code: ids_collided
-- needs: converge.conflict_log
SELECT 'fail' AS level,
    format('table %s', l.relid::regclass) AS subject,
    format('%s because sequences of two nodes generated the same id',
        converge_internal.counted(count(DISTINCT l.key), 'row was overwritten',
            'rows were overwritten'))
        AS finding,
    'Give each node its own sequence offset. Then bring back the lost rows with '
        || 'converge.restore(); see converge.losses.' AS hint,
    (SELECT f.command FROM converge_internal.free_id_share f) AS command
FROM converge.conflict_log l
WHERE l.conflict_type = 'insert_exists' AND l.local_row IS DISTINCT FROM l.remote_row
    AND l.relid IN (SELECT c.relid FROM converge_internal.sequence_columns c
        WHERE c.in_key AND (c.is_undivided OR (SELECT count(s.number) > 0
            AND NOT bool_and(s.is_valid) FROM converge_internal.id_shares s)))
GROUP BY l.relid;

-- The conflicting inserts come from two replica ids of one node, or of one sequence offset.  Or a
-- node that was restored or promoted has generated a key from an import that it had missed.  The
-- keys are shown only to a role that may read the table.  An insert that is merely quarantined has
-- this type of conflict too, but has seen the earlier row of its key.
-- code: ids_reused
-- needs: converge.conflict_log
SELECT 'fail' AS level,
    format('table %s', l.relid::regclass) AS subject,
    format('%s because a restored, promoted or replaced node generated the same id again%s',
        converge_internal.counted(count(DISTINCT l.key), 'row was overwritten',
            'rows were overwritten'),
        CASE WHEN has_table_privilege(l.relid, 'SELECT') AND NOT row_security_active(l.relid)
            THEN ': ' || converge_internal.some_of(array_agg(DISTINCT l.key::text)) END) AS finding,
    'Bring back the lost rows with converge.restore(); see converge.losses. Raise '
        || 'converge.id_margin.' AS hint,
    NULL AS command
FROM converge.conflict_log l
WHERE l.conflict_type = 'insert_exists' AND NOT converge.vclock_le(l.local_clock, l.remote_clock)
    AND l.relid IN (SELECT c.relid FROM converge_internal.sequence_columns c WHERE c.in_key)
    AND NOT EXISTS (SELECT FROM converge_internal.lost_rows r
        WHERE r.relid = l.relid AND r.key = l.key AND r.acknowledged)
    AND EXISTS (SELECT FROM jsonb_object_keys(converge.vclock_to_jsonb(l.local_clock)) here,
            jsonb_object_keys(converge.vclock_to_jsonb(l.remote_clock)) there
        WHERE here <> there AND (split_part(here, '~', 1) = split_part(there, '~', 1)
            OR EXISTS (SELECT FROM converge.sequence_marks a JOIN converge.sequence_marks b
                    ON b.sequence = a.sequence AND b.share = a.share
                WHERE a.replica_id = here AND b.replica_id = there AND a.kind = 'joined')
            OR EXISTS (SELECT FROM converge.sequence_marks m, jsonb_each(l.key) k
                WHERE m.replica_id IN (here, there) AND m.replica_id ~ '~'
                    AND m.kind IN ('drawn', 'reserved')
                    AND k.value BETWEEN SYMMETRIC to_jsonb(m.first) AND to_jsonb(m.last
                        + sign(m.last::numeric) * current_setting('converge.id_margin')::int4))))
GROUP BY l.relid;

-- Two replica ids with the same sequence offset have recorded overlapping ranges of values within
-- the last week.  The values may be in any column, or in none.  If both are current members,
-- id_shares_overlap reports them instead.
-- code: sequence_values_reused
SELECT 'fail' AS level,
    format('sequence %s', s.oid::regclass) AS subject,
    format('%s and %s generated the same values%s', a.replica_id, b.replica_id,
        CASE WHEN has_table_privilege(s.oid, 'SELECT')
            THEN format(', from about %s to %s', min(o.low), max(o.high)) END) AS finding,
    'Look for duplicates in the rows that have these values, and raise converge.id_margin. '
        || 'This finding ends after a week.' AS hint,
    NULL AS command
FROM converge.sequence_marks a
    JOIN converge.sequence_marks b ON b.sequence = a.sequence AND b.share = a.share
        AND b.kind IN ('drawn', 'reserved') AND b.replica_id > a.replica_id
    CROSS JOIN LATERAL (SELECT GREATEST(LEAST(a.first, a.last), LEAST(b.first, b.last)) AS low,
        LEAST(GREATEST(a.first, a.last), GREATEST(b.first, b.last)) AS high) o
    JOIN (pg_class s JOIN pg_namespace n ON n.oid = s.relnamespace) ON s.relkind = 'S'
        AND a.sequence = format('"%s"."%s"', replace(n.nspname, '"', '""'),
            replace(s.relname, '"', '""'))
WHERE a.kind IN ('drawn', 'reserved') AND o.low <= o.high
    AND LEAST(a.stamp, b.stamp)
        > 1e6 * extract(epoch FROM now() - interval '7 days' - timestamptz '2000-01-01 00:00+00')
    AND (SELECT count(*) FROM converge_internal.stat_get_nodes() m WHERE m.node_name
        IN (split_part(a.replica_id, '~', 1), split_part(b.replica_id, '~', 1))) < 2
GROUP BY s.oid, a.replica_id, b.replica_id;

-- code: sequence_differs
SELECT 'fail' AS level,
    format('sequence %s', b.sequence::regclass) AS subject,
    format('ids can overlap with those of peer "%s", where the %s', f.node_name,
        CASE WHEN t.value -> 0 = b.blocks -> 0 THEN 'start differs'
            ELSE format('increment is %s', t.value -> 0) END) AS finding,
    'Run the same ALTER SEQUENCE on every node.' AS hint,
    NULL AS command
FROM converge_internal.current_facts f
    CROSS JOIN jsonb_each(f.about -> 'blocks') t
    JOIN converge_internal.sequence_blocks b ON b.name = t.key AND b.blocks <> t.value;

-- code: ids_running_out
SELECT CASE WHEN s.percent >= 95 THEN 'fail' ELSE 'warn' END AS level,
    format('sequence %s', s.sequence) AS subject,
    format('%s%% of its ids are used', s.percent) AS finding,
    'Change the sequence and its columns to a wider type, which rewrites their tables. If DDL is '
        || 'not replicated, do so on every node.' AS hint,
    s.command
FROM converge_internal.scarce_sequences() s;
