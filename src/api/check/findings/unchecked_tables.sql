-- Findings about rows that this node has sent before it knew its peers
-- (src/node/catalog/unchecked_tables.h).  ../check.sql lists the columns of these queries.

-- Equal copies of a table with a key do no harm, unless they are counted.  The condition "is_sent"
-- holds for the rows that are still as this node has sent them.  Only the peer's losses have the
-- latest values of replaced rows.
-- code: copy_sent
-- needs: converge.unchecked_tables WHERE peer IS NOT NULL
SELECT 'warn' AS level,
    format('table %s', t."table") AS subject,
    format('this node has sent its rows without comparing them, and peer "%s" already had some',
        u.peer) AS finding,
    CASE WHEN t.keyless THEN format('Rows may exist twice now. This deletes those of this node '
            || E'that equal an earlier row:\nDELETE FROM %1$s t WHERE %2$s AND to_jsonb(t.*) '
            || '- ''_converge'' IN (SELECT to_jsonb(t.*) - ''_converge'' FROM %1$s t '
            || E'WHERE NOT (%2$s));\n', converge_internal.qualified(u.relid), s.is_sent)
        ELSE concat('Rows may have been replaced, counted twice or brought back; see '
            || 'converge.losses. ', CASE WHEN c.others IS NOT NULL THEN format('To put the '
                || E'replaced rows back, run this on node "%5$s":\nUPDATE %1$s t SET (%3$s) = '
                || '(SELECT %3$s FROM jsonb_populate_record(t.*, l.lost)) FROM converge.losses l '
                || 'WHERE l."table" = %1$L::regclass AND l.kind = ''replaced'' '
                || E'AND l.at >= %6$L AND %4$s AND %2$s;\n', converge_internal.qualified(u.relid),
                s.is_sent, c.others, c.same_key, u.peer, t.since) END,
            format('This deletes the rows that the peer had deleted, even if it had inserted them '
                || E'again:\nDELETE FROM %1$s t USING '
                || 'converge.losses l WHERE l."table" = %1$L::regclass AND l.kind = ''revived'' '
                || E'AND %2$s AND %3$s;\n', converge_internal.qualified(u.relid), c.same_key,
                s.is_sent)) END
        || format(E'When the table is right, end this warning:\n'
            || 'DELETE FROM converge.unchecked_tables WHERE relid = %s;', u.relid) AS hint,
    NULL AS command
FROM converge.unchecked_tables u JOIN converge.tables t ON t."table" = u.relid,
    LATERAL (SELECT format('split_part(converge.writer(converge.state(t.*)), ''~'', 1) = %L '
            || 'AND converge.changed_at(converge.state(t.*)) BETWEEN %L AND %L',
        current_setting('converge.node_name'), t.since,
        timestamptz '2000-01-01 00:00+00' + u.sent_at * interval '1 microsecond') AS is_sent) s,
    LATERAL (SELECT string_agg(quote_ident(a.attname), ', ' ORDER BY a.attnum)
                FILTER (WHERE k.attnum IS NULL AND a.attidentity <> 'a') AS others,
            string_agg(format('t.%I = (l.key ->> %1$L)::%s', a.attname,
                format_type(a.atttypid, a.atttypmod)), ' AND ')
                FILTER (WHERE k.attnum IS NOT NULL) AS same_key
        FROM pg_attribute a LEFT JOIN (SELECT unnest(i.indkey[0:i.indnkeyatts - 1]) AS attnum
            FROM pg_index i WHERE i.indexrelid = t.key) k USING (attnum)
        WHERE a.attrelid = u.relid AND a.attnum > 0 AND NOT a.attisdropped
            AND a.attgenerated = '' AND a.attname <> '_converge') c
WHERE u.peer IS NOT NULL
    AND (t.keyless OR u.merged_there OR NOT current_setting('converge.log_conflicts')::bool
        OR EXISTS (SELECT FROM converge.loss_log l
            WHERE l.relid = u.relid AND l.written_at < t.since)
        OR EXISTS (SELECT FROM converge.strategies g
            WHERE g."table" = u.relid AND g.strategy = 'counter'));
