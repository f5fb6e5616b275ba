-- A dump gets the function's row in place of the table's; see dumped_horizons.h.
CREATE TABLE converge.dumped_horizons (
    horizons converge.vclock,   -- null if the dump may lack rows
    filled text[] NOT NULL,     -- the tables and partitions with terms that may have had rows
    adopted bool NOT NULL
);
ALTER TABLE converge.dumped_horizons REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.dumped_horizons IS
    'internal: in the restored dump of an office, up to where that had each node''s writes';
GRANT SELECT ON converge.dumped_horizons TO PUBLIC;

CREATE FUNCTION converge_internal.horizons_for_dump() RETURNS converge.vclock
    LANGUAGE C STABLE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'horizons_for_dump';
COMMENT ON FUNCTION converge_internal.horizons_for_dump() IS
    'internal: up to where the tables of an office show each node''s writes, for pg_dump';
SELECT pg_catalog.pg_extension_config_dump('converge.dumped_horizons',
    'WHERE false UNION ALL SELECT h, ARRAY(SELECT t.oid::pg_catalog.regclass::text'
    '     FROM pg_catalog.pg_class t WHERE CASE WHEN t.relkind = ''r'''
    '       AND COALESCE(pg_catalog.pg_partition_root(t.oid), t.oid)'
    '         IN (SELECT relid FROM converge.branch_access)'
    '       THEN pg_catalog.pg_relation_size(t.oid) > 0 END), false'
    ' FROM converge_internal.horizons_for_dump() h'
    ' WHERE EXISTS (SELECT FROM converge.branch_values)');
