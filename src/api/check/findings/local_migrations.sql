-- Findings about migrations that each node runs for itself.  ../check.sql lists the columns of
-- these queries.

-- code: migration_wrote_twice
SELECT 'warn' AS level,
    format('table %s', t.relid::regclass) AS subject,
    format('the migration that wrote to the table here at %s has also run on %s, so its rows were '
        || 'written more than once', date_trunc('second', max(t.ran_at)),
        converge_internal.some_of(array_agg(DISTINCT format('node "%s"', node_name))))
        AS finding,
    'Values may have been converted or counted twice, rows doubled, and writes of users undone. '
        || 'Correct them on one node, and see converge.losses, before you run this command.'
        AS hint,
    format('SELECT converge.acknowledge_migrations(%L);', converge_internal.qualified(t.relid))
        AS command
FROM converge_internal.repeated_migrations t
    JOIN converge_internal.replicated_names r USING (relid),
    unnest(t.nodes) node_name
GROUP BY t.relid;
