-- Advice on making writes cheaper.  ../rules.sql lists the columns of this query.

-- A row state in the column _converge saves each UPDATE a search and a second write, but takes more
-- space than one that is packed outside the table.  So the column pays off where the same rows are
-- updated again and again.
-- code: state_column_pays
SELECT 4 AS severity, j.relid, NULL AS column_name,
    'table is updated so often that a column "_converge" would make its writes faster' AS finding,
    format('%s updates of about %s rows', s.updates, s.live) AS detail,
    'This command moves the replication metadata of the rows into that column, which locks and '
        || 'rewrites the table. The application then gets the column from SELECT *, RETURNING * '
        || 'and OLD.*, needs a column list in INSERT once another column is added, and has to make '
        || 'its schema tools ignore the column. See docs/operations/row_states.md.' AS hint,
    format('SELECT converge.move_state(%L, ''column'');', j."table") AS command
FROM converge_internal.judged_tables j,
    LATERAL (SELECT sum(pg_stat_get_tuples_updated(t.relid)) AS updates,
            sum(pg_stat_get_tuples_inserted(t.relid)) AS inserts,
            sum(pg_stat_get_live_tuples(t.relid)) AS live
        FROM (SELECT j.relid UNION SELECT p.relid::oid FROM pg_partition_tree(j."table") p) t) s
WHERE j.replicated AND s.updates >= 100000 AND s.updates >= 5 * greatest(s.live, s.inserts)
    AND NOT EXISTS (SELECT FROM pg_attribute a
        WHERE a.attrelid = j.relid AND a.attname = '_converge');
