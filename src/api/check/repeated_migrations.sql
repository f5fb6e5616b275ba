-- Migrations that have written rows on more than one node: src/schema/ddl/local_migrations.c.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE VIEW converge_internal.repeated_migrations AS
    SELECT m.digest, m.relid, m.ran_at, array_agg(f.node_name) AS nodes
    FROM converge.local_migrations m
        JOIN converge.peer_facts f ON f.about -> 'migrations' ? m.digest
    WHERE NOT m.reviewed
    GROUP BY m.digest, m.relid, m.ran_at
    HAVING NOT bool_or(f.about -> 'migrations' -> m.digest = 'true');
COMMENT ON VIEW converge_internal.repeated_migrations IS
    'internal: migrations of this node that peers have run too, and that nobody has acknowledged';
