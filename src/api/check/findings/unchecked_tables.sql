-- Findings about rows that this node has sent before it knew its peers
-- (src/node/catalog/unchecked_tables.h).  ../check.sql lists the columns of these queries.

-- Equal copies of a table with a key do no harm, unless they are merged.  The condition "is_copy"
-- holds for the rows that this node has sent, and "is_sent" for those that nobody has written
-- since.  Only the peer has the latest values of replaced rows, and the counts of the copy.
-- code: copy_sent
-- needs: converge.unchecked_tables WHERE peer IS NOT NULL
SELECT 'warn' AS level,
    format('table %s', t."table") AS subject,
    format('this node has sent its rows without comparing them, and peer "%s" already had some',
        u.peer) AS finding,
    CASE WHEN t.keyless THEN format('Rows may exist twice now. If all that this node had were '
            || E'copies, delete them:\nDELETE FROM %1$s t WHERE %2$s;\nOtherwise, delete those '
            || E'that equal another row:\nDELETE FROM %1$s t WHERE %2$s AND to_jsonb(t.*) '
            || '- ''_converge'' IN (SELECT to_jsonb(t.*) - ''_converge'' FROM %1$s t '
            || E'WHERE NOT %3$s);\nBoth spare the rows that were updated since. Review what is '
            || E'left:\nSELECT * FROM %1$s t WHERE %3$s;\n', s.name, s.is_sent, s.is_copy)
        ELSE concat('Rows may have been replaced, counted twice or brought back; see '
            || 'converge.losses. ',
            CASE WHEN c.others IS NOT NULL THEN format('To put back the replaced values that '
                || E'nobody has changed since, run this on node "%5$s":\nUPDATE %1$s t '
                || 'SET (%3$s) = (SELECT %3$s FROM converge_internal.replaced_row(t.*, l.id, '
                || '%7$s)) FROM converge.losses l WHERE l."table" = %1$L::regclass '
                || E'AND l.kind = ''replaced'' AND l.at >= %6$L AND %4$s AND %2$s;\n', s.name,
                s.is_copy, c.others, c.same_key, u.peer, t.since, s.is_sent) END,
            CASE WHEN c.counters IS NOT NULL THEN format('To subtract the counts of the copy, run '
                || E'this on node "%5$s", and only once:\nUPDATE %1$s t SET %3$s '
                || 'FROM converge.conflicts l WHERE l."table" = %1$L::regclass::text '
                || 'AND l.conflict_type = ''insert_exists'' '
                || E'AND split_part(l.origin, ''~'', 1) = %7$L AND l.at >= %6$L AND %4$s '
                || E'AND %2$s;\n', s.name, s.is_copy, c.counters, c.same_key, u.peer, t.since,
                w.node) END,
            'Review the columns that merge (' || c.merged || '); converge.conflicts on node "'
                || u.peer || '" has their earlier values. ',
            format('This deletes the rows that the peer had deleted, even if it had inserted them '
                || 'again, unless they were updated since:'
                || E'\nDELETE FROM %1$s t USING converge.losses l WHERE l."table" = %1$L::regclass '
                || E'AND l.kind = ''revived'' AND %2$s AND %3$s;\n', s.name, c.same_key,
                s.is_sent)) END
        || format(E'When the table is right, end this warning:\n'
            || 'DELETE FROM converge.unchecked_tables WHERE relid = %s;', u.relid) AS hint,
    NULL AS command
FROM converge.unchecked_tables u JOIN converge.tables t ON t."table" = u.relid,
    LATERAL (SELECT current_setting('converge.node_name') AS node,
        timestamptz '2000-01-01 00:00+00' + u.sent_at * interval '1 microsecond' AS until) w,
    LATERAL (SELECT converge_internal.qualified(u.relid) AS name, is_copy,
            format('%s AND converge.changed_at(converge.state(t.*)) <= %L', is_copy, w.until)
                AS is_sent
        FROM format('converge_internal.inserted_by(converge.state(t.*), %L, %L, %L)', w.node,
            t.since, w.until) is_copy) s,
    LATERAL (SELECT string_agg(quote_ident(a.attname), ', ' ORDER BY a.attnum)
                FILTER (WHERE k.attnum IS NULL AND a.attidentity <> 'a' AND y.crdt IS NULL)
                AS others,
            string_agg(format(n.less, a.attname, s.is_sent), ', ' ORDER BY a.attnum) AS counters,
            string_agg(quote_ident(a.attname), ', ' ORDER BY a.attnum)
                FILTER (WHERE COALESCE(y.crdt, g.strategy) <> 'lww'
                    AND (n.less IS NULL OR y.crdt IS NULL)) AS merged,
            string_agg(format('t.%I = (l.key ->> %1$L)::%s', a.attname,
                format_type(a.atttypid, a.atttypmod)), ' AND ')
                FILTER (WHERE k.attnum IS NOT NULL) AS same_key
        FROM pg_attribute a LEFT JOIN (SELECT unnest(i.indkey[0:i.indnkeyatts - 1]) AS attnum
                FROM pg_index i WHERE i.indexrelid = t.key) k USING (attnum)
            LEFT JOIN converge.strategies g ON g."table" = u.relid AND g.column_name = a.attname
            -- a domain has the output function of its base type
            LEFT JOIN (SELECT d.oid, left(p.proname, -length('_out')) COLLATE "default" AS crdt
                FROM pg_type d JOIN pg_proc p ON p.oid = d.typoutput
                WHERE p.pronamespace = 'converge'::regnamespace) y ON y.oid = a.atttypid
            LEFT JOIN (VALUES
                -- here the copy has replaced the initial value, which is not on record
                ('counter', '%1$I = CASE WHEN %2$s THEN (l.local_row ->> %1$L)::numeric '
                    || 'ELSE t.%1$I END'),
                ('pncounter', '%1$I = t.%1$I '
                    || '- COALESCE((l.remote_row ->> %1$L)::converge.pncounter::int8, 0)'),
                ('gcounter', '%1$I = converge.reset(t.%1$I) + greatest(0, t.%1$I::int8 '
                    || '- COALESCE((l.remote_row ->> %1$L)::converge.gcounter::int8, 0))')
                ) n (kind, less) ON n.kind = COALESCE(y.crdt, g.strategy)
        WHERE a.attrelid = u.relid AND a.attnum > 0 AND NOT a.attisdropped
            AND a.attgenerated = '' AND a.attname <> '_converge') c
WHERE u.peer IS NOT NULL
    AND (t.keyless OR u.merged_there OR NOT current_setting('converge.log_conflicts')::bool
        OR COALESCE(c.counters, c.merged) IS NOT NULL
        OR EXISTS (SELECT FROM converge.loss_log l
            WHERE l.relid = u.relid AND l.written_at < t.since));
