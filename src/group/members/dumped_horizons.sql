-- A dump gets the query's row in place of the table's; see dumped_horizons.h.
CREATE TABLE converge.dumped_horizons (
    horizons converge.vclock,   -- only in a dump of 1.1.0
    filled text[] NOT NULL,     -- likewise: the tables with terms that may have had rows
    adopted bool NOT NULL,
    stable converge.vclock,
    dumped_at int8              -- a timestamp
);
ALTER TABLE converge.dumped_horizons REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.dumped_horizons IS
    'internal: in the restored dump of an office, up to where that had each node''s writes';
GRANT SELECT ON converge.dumped_horizons TO PUBLIC;

GRANT SELECT (stable) ON converge.node TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.dumped_horizons',
    'WHERE false UNION ALL SELECT NULL, ''{}'', false,'
    '   (SELECT converge.merge(stable) FROM (SELECT stable FROM converge.node'
    '     UNION ALL SELECT COALESCE(stable, horizons) FROM converge.dumped_horizons) s),'
    '   (1e6 * EXTRACT(epoch FROM pg_catalog.now() - ''2000-01-01 00:00+00''))::int8'
    ' WHERE EXISTS (SELECT FROM converge.branch_values)');
