-- Findings about losses: values and rows that conflicts have overwritten (../losses.sql).  A
-- command that changes data is printed only if it is proven right; otherwise the hint lists choices
-- (api/mend/offer.h).  ../check.sql lists the columns of these queries.

-- One row for each table.  l counts its unacknowledged losses by kind, k has the description and
-- the remedy of each kind, and p has the table's proven command and its other choices.  OFFSET 0
-- has p computed once for each table.  A column is left out while the next finding is about it, and
-- for good once its strategy is "lww", except for what that change itself has taken away.
-- code: data_lost
-- needs: converge.loss_log WHERE NOT acknowledged
SELECT 'warn' AS level,
    format('table %s', COALESCE(string_agg(l.dropped, ', '), l.relid::regclass::text)) AS subject,
    format('%s: %s', CASE WHEN bool_and(l.kind = 'overlapped')
            THEN 'concurrent edits were merged, and need a review'
            ELSE 'conflicts have probably lost data' END, string_agg(concat(
            CASE WHEN l.kind = 'strategy_changed' THEN 'at least ' END,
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
        WHERE NOT acknowledged AND kind <> 'counted_twice'
            AND (kind <> 'unrecovered' OR key IS NOT NULL OR lost_by IS NOT NULL)
            AND (column_name IS NULL OR kind = 'strategy_changed'
            OR (relid, column_name) NOT IN (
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
            'converge.restore() inserts a lost row again. If its key was inserted again, that '
                || 'may be another row, so look at it before you repeat the lost change.'),
        ('moved', 'whose move to another key has crossed a write, or was lost in a restore',
            'Such a row must not be restored, since it would exist twice. converge.choices() finds '
                || 'it, and prints the statements that repeat a lost write, or move a row after '
                || 'its parent. In a chain, call it at an office.'),
        ('misdirected', 'that arrived after a repair, and may refer to the wrong parent',
            'In such a loss, "kept" is the row, and "lost" has the values that refer to the '
                || 'repaired parent.'),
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
        ('strategy_changed', 'with a value that a new strategy has changed',
            'A change of strategy lists only its first rows. To get all values back, set the '
                || 'former strategy again before the rows are updated.'),
        ('refused', 'that a branch has written or removed without the right to do so',
            'Repeat such a write or repair at an office, if it is still wanted.'),
        ('unrecovered', 'that a restored office has lost, and that no branch could hand in',
            'This may be the last copy of such a row. Write it again at an office.'),
        ('repaired', 'written at this branch while changes were not captured',
            'Repeat such a write, if it is still wanted.'),
        ('quarantined', 'in quarantine when the dump was taken',
            'converge.restore() inserts a lost row again.'),
        ('set_aside', 'with a change that was set aside when the dump was taken',
            'converge.restore() repeats an insert that was set aside. Repeat an update by hand, '
                || 'and likewise a delete, for which "lost" is null.'),
        ('column_dropped', 'with a value for a dropped column',
            'If you need data of a dropped column or table, copy it from converge.losses.'),
        ('table_dropped', 'written while the table was dropped',
            'If you need data of a dropped column or table, copy it from converge.losses.')
        ) k (kind, text, remedy) ON k.kind = CASE WHEN l.is_merged THEN 'merged' ELSE l.kind END
    JOIN (SELECT t.relid, c.proven, c.lines
        FROM (SELECT DISTINCT relid FROM converge.loss_log WHERE NOT acknowledged) t,
            converge_internal.printed_choices(t.relid, 'data_lost') c OFFSET 0) p USING (relid)
WHERE l.dropped IS NOT NULL OR l.relid IN (SELECT c.oid FROM pg_class c)
GROUP BY l.relid, p.proven, p.lines;

-- code: counted_twice
-- needs: converge.loss_log WHERE NOT acknowledged
SELECT 'warn' AS level,
    format('table %s', l.relid::regclass) AS subject,
    format('several nodes have inserted the same key, and their initial counts were added up: '
            || '%s (%s)', converge_internal.counted(count(DISTINCT l.key), 'row', 'rows'),
        converge_internal.some_of(array_agg(DISTINCT quote_ident(l.column_name)))) AS finding,
    'This command takes back the counts of all inserts but the first, and keeps later changes. '
        || 'converge.losses lists those counts. If they should add up, or if the row is gone or '
        || 'you have corrected it yourself, end this warning with converge.acknowledge() instead. '
        || 'Correct a row yourself if the command leaves it. '
        || 'Inserts with ON CONFLICT DO UPDATE add up without a warning.' AS hint,
    format('SELECT converge.count_once(%L);', converge_internal.qualified(l.relid)) AS command
FROM converge.loss_log l
WHERE NOT l.acknowledged AND l.kind = 'counted_twice' AND l.relid IN (SELECT c.oid FROM pg_class c)
GROUP BY l.relid;

-- code: writes_unrecovered
-- needs: converge.loss_log WHERE NOT acknowledged
SELECT 'warn' AS level,
    format('table %s', l.relid::regclass) AS subject,
    format('table has rows that no branch holds, so their writes between %s and %s are lost',
        min((l.lost ->> 'from')::timestamptz), max((l.lost ->> 'until')::timestamptz)) AS finding,
    'This node was restored, and there may have been no such write. Enter those again that there '
        || 'were, and repeat the backfills of lost migrations for these rows. converge.losses has '
        || 'the values that those have dropped. Then end this warning with '
        || 'converge.acknowledge().' AS hint,
    NULL AS command
FROM converge.loss_log l
WHERE NOT l.acknowledged AND l.kind = 'unrecovered' AND l.key IS NULL AND l.lost_by IS NULL
    AND l.relid IN (SELECT c.oid FROM pg_class c)
GROUP BY l.relid;

-- code: number_lost
-- needs: converge.loss_log WHERE NOT acknowledged
SELECT 'warn' AS level,
    format('table %s', n.relid::regclass) AS subject,
    format('column %I was changed on two nodes, and may now be wrong', n.column_name) AS finding,
    'This query shows the lost and the kept values. The right repair depends on what the column is '
        || 'used for.'
        || ' converge.acknowledge() ends this warning until the next conflict.'
        || COALESCE(' Choose:' || p.lines,
            ' The table''s owner can correct the values, and choose with converge.set_strategy() '
                || 'whether concurrent changes add up, the highest value wins, or the later write '
                || 'wins.') AS hint,
    format('SELECT key, lost, kept FROM converge.losses WHERE "table" = %L::regclass '
        || 'AND column_name = %L AND NOT acknowledged;', converge_internal.qualified(n.relid),
        n.column_name) AS command
FROM (SELECT * FROM converge_internal.raised_numbers
        WHERE is_open AND seems_to_count OFFSET 0) n,
    converge_internal.printed_choices(n.relid, 'number_lost', n.column_name) p
WHERE NOT n.has_strategy OR p.lines IS NOT NULL;

-- code: losses_dropped
-- needs: converge.dropped_losses
SELECT 'warn' AS level,
    format('table %s', COALESCE(max(d.dropped_table), d.relid::regclass::text)) AS subject,
    format('%s deleted at converge.conflict_limit (%s)',
        converge_internal.counted(sum(d.losses)::int8, 'unreviewed loss was',
            'unreviewed losses were'),
        converge_internal.some_of(array_agg(DISTINCT d.subject))) AS finding,
    'Another node may still list them in converge.losses. To keep more in future, raise the limit. '
        || 'converge.acknowledge() ends this warning, and marks the table''s other losses as '
        || 'reviewed.' AS hint,
    NULL AS command
FROM converge.dropped_losses d
WHERE d.dropped_table IS NOT NULL OR d.relid IN (SELECT c.oid FROM pg_class c)
GROUP BY d.relid;

-- code: erasure_incomplete
-- needs: converge.command_results WHERE error IS NOT NULL
SELECT 'warn' AS level,
    format('table %I.%I', n.facts ->> 'schema', n.facts ->> 'table') AS subject,
    'converge.erase() may have left values on this node: ' || r.error AS finding,
    'Call converge.erase() again on this node, and dismiss this finding with '
        || format('DELETE FROM converge.command_results WHERE id = ANY (%L);',
            array_agg(r.id ORDER BY r.id)) AS hint,
    NULL AS command
FROM converge.command_results r JOIN converge.notes n ON n.id = r.id
WHERE r.error IS NOT NULL AND n.kind IN ('erasure', 'row_erasure')
GROUP BY 2, 3;
