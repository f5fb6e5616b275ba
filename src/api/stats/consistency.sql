-- Functions and views that report on consistency levels, session tokens and staleness.  Most are
-- implemented in consistency.c.

CREATE FUNCTION converge.last_write(OUT seq int8, OUT asked text, OUT reached bool,
    OUT acknowledged text[], OUT missing text[])
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'last_write';
COMMENT ON FUNCTION converge.last_write() IS
    'latest commit of this session to replicated tables, with its consistency level and the nodes '
    'that have confirmed it';

CREATE FUNCTION converge.stat_get_consistency(OUT level text, OUT commits int8, OUT statements int8,
    OUT reached int8, OUT timeouts int8, OUT mean_ms float8, OUT p50_ms float8, OUT p95_ms float8,
    OUT p99_ms float8, OUT within_bound int8, OUT waited_for_bound int8, OUT beyond_bound int8,
    OUT mean_staleness_ms float8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_consistency';
COMMENT ON FUNCTION converge.stat_get_consistency() IS
    'statistics for the view converge.stat_consistency';

CREATE VIEW converge.stat_consistency AS
    SELECT * FROM converge.stat_get_consistency();
COMMENT ON VIEW converge.stat_consistency IS
    'one row per consistency level used since converge.stat_reset(), with wait counts and times';
COMMENT ON COLUMN converge.stat_consistency.timeouts IS
    'waits that timed out or were canceled before reaching the level';
COMMENT ON COLUMN converge.stat_consistency.within_bound IS
    'statements whose lag was within converge.max_staleness; waited_for_bound counts those that '
    'waited, beyond_bound those that failed or warned';
GRANT SELECT ON converge.stat_consistency TO PUBLIC;

CREATE FUNCTION converge.adaptive_level(OUT level text, OUT since timestamptz,
    OUT failing int8, OUT slow int8, OUT back int8)
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'adaptive_level';
COMMENT ON FUNCTION converge.adaptive_level() IS
    'current effective level of "adaptive", since when it applies, and how often it changed for '
    'each reason';

CREATE FUNCTION converge.nodes_with(token text) RETURNS SETOF text
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'nodes_with';
COMMENT ON FUNCTION converge.nodes_with(text) IS
    'nodes last known to have applied all changes that a session token covers';

CREATE FUNCTION converge.staleness(OUT node text, OUT seconds float8, OUT entries int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'staleness';
COMMENT ON FUNCTION converge.staleness() IS
    'upper bound of the replication lag from each other node, and the transactions known to be '
    'missing';

CREATE FUNCTION converge.row_status(tab regclass, key jsonb) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'row_status';
COMMENT ON FUNCTION converge.row_status(regclass, jsonb) IS
    'replication status of the latest version of a row: spreading, everywhere, or in conflict; '
    'null if the row does not exist';

CREATE FUNCTION converge.sync_status(OUT status text, OUT nodes int4, OUT silent text[],
    OUT behind text[], OUT lacking_here int8, OUT lacking_elsewhere int8)
    LANGUAGE sql VOLATILE PARALLEL UNSAFE AS
    'SELECT v.state, v.members, v.silent, v.behind, v.lacking_here, v.lacking_elsewhere '
    'FROM converge.sync_verdict() v';
COMMENT ON FUNCTION converge.sync_status() IS
    'sync status for display in an application: converged, syncing, partitioned, or stalled, with '
    'counts; see also converge.sync_verdict()';
