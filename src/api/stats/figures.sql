-- Measurements and estimates of how long changes take to reach other nodes (latency.c), and the
-- counts of conflicts.

CREATE FUNCTION converge.stat_get_convergence(OUT origin text, OUT entries int8,
    OUT mean_ms float8, OUT p50_ms float8, OUT p95_ms float8, OUT p99_ms float8, OUT max_ms float8,
    OUT buckets int8[])
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_convergence';
COMMENT ON FUNCTION converge.stat_get_convergence() IS
    'statistics for the view converge.stat_convergence, with a histogram in powers of two of '
    'microseconds';

CREATE VIEW converge.stat_convergence AS
    SELECT c.origin, c.entries, c.mean_ms, c.p50_ms, c.p95_ms, c.p99_ms, c.max_ms
    FROM converge.stat_get_convergence() c;
COMMENT ON VIEW converge.stat_convergence IS
    'replication latency from commit on each origin to commit on this node; "everywhere" is from '
    'this node to all nodes';
COMMENT ON COLUMN converge.stat_convergence.entries IS
    'transactions measured since converge.stat_reset() or server start';
GRANT SELECT ON converge.stat_convergence TO PUBLIC;

CREATE FUNCTION converge.stat_reset() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'stat_reset';
COMMENT ON FUNCTION converge.stat_reset() IS
    'reset the statistics in converge.stat_convergence, stat_consistency, and stat_peers';
REVOKE ALL ON FUNCTION converge.stat_reset() FROM PUBLIC;

CREATE FUNCTION converge.staleness_probability(after interval) RETURNS float8
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'staleness_probability';
COMMENT ON FUNCTION converge.staleness_probability(interval) IS
    'measured probability that a read on this node misses a remote write of the given age; null '
    'without measurements';

CREATE FUNCTION converge.estimate_convergence(nodes int4, topology text DEFAULT 'mesh',
    rtt interval DEFAULT '1ms', apply interval DEFAULT '1ms') RETURNS interval
    LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'estimate_convergence';
COMMENT ON FUNCTION converge.estimate_convergence(int4, text, interval, interval) IS
    'estimate the time until all nodes have a change, from the topology (mesh, star, ring, chain, '
    'random 2), round-trip time, and apply time';

-- This view shows no values, so those who may read all statistics get the counts of all tables.
CREATE VIEW converge.stat_conflicts WITH (security_barrier) AS
    SELECT COALESCE(c.oid::pg_catalog.regclass::pg_catalog.text,
            pg_catalog.format('%I.%I', l.schema_name, l.table_name)) AS table_name,
        l.conflict_type AS kind, l.decision, pg_catalog.sum(l.count)::int8 AS count,
        pg_catalog.count(DISTINCT l.key) AS keys, pg_catalog.max(l.at) AS last_at
    FROM (SELECT relid, schema_name, table_name, conflict_type, decision, key, at, 1 AS count
            FROM converge.conflict_log
            UNION ALL SELECT relid, '', '', 'update_origin_differs', decision, NULL, last_at, count
            FROM converge.conflict_counts
                JOIN pg_catalog.pg_class ON oid OPERATOR(pg_catalog.=) relid) l
        LEFT JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) l.relid
    WHERE pg_catalog.pg_has_role('pg_read_all_stats', 'USAGE')
        OR l.relid OPERATOR(pg_catalog.=) ANY (SELECT o.relid FROM converge_internal.owned_tables o)
    GROUP BY 1, 2, 3;
COMMENT ON VIEW converge.stat_conflicts IS
    'number of conflicts by table, conflict type, and decision; of your tables, or of all '
    'for pg_monitor';
COMMENT ON COLUMN converge.stat_conflicts.keys IS 'number of distinct rows';
GRANT SELECT ON converge.stat_conflicts TO PUBLIC;
