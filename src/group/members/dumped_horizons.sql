-- A dump gets the query's row in place of the table's; see dumped_horizons.h.
CREATE TABLE converge.dumped_horizons (
    horizons converge.vclock,   -- only in a dump of 1.1.0
    filled text[] NOT NULL,     -- the tables and partitions with terms that may have had rows
    adopted bool NOT NULL,
    stable converge.vclock
);
ALTER TABLE converge.dumped_horizons REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.dumped_horizons IS
    'internal: in the restored dump of an office, up to where that had each node''s writes';
GRANT SELECT ON converge.dumped_horizons TO PUBLIC;

GRANT SELECT (stable) ON converge.node TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.dumped_horizons',
    'WHERE false UNION ALL SELECT NULL, ARRAY(SELECT t.oid::pg_catalog.regclass::text'
    '     FROM pg_catalog.pg_class t WHERE CASE WHEN t.relkind = ''r'''
    '       AND COALESCE(pg_catalog.pg_partition_root(t.oid), t.oid)'
    '         IN (SELECT relid FROM converge.branch_access)'
    '       THEN pg_catalog.pg_relation_size(t.oid) > 0 END), false,'
    '   (SELECT converge.merge(stable) FROM (SELECT stable FROM converge.node'
    '     UNION ALL SELECT COALESCE(stable, horizons) FROM converge.dumped_horizons) s)'
    ' WHERE EXISTS (SELECT FROM converge.branch_values)');
