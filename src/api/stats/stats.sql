-- What a DBA looks at.

CREATE FUNCTION converge.stat_get_peers(
    OUT name text, OUT state text, OUT replica_id text, OUT pid int4,
    OUT connected_since timestamptz, OUT last_contact timestamptz,
    OUT entries int8, OUT rows int8, OUT bytes int8, OUT transactions int8,
    OUT conflicts int8, OUT fetches int8, OUT retries int8,
    OUT apply_rate float8, OUT lag_entries int8, OUT lag_seconds float8,
    OUT last_error text, OUT last_error_at timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_peers';
COMMENT ON FUNCTION converge.stat_get_peers() IS
    'statistics of the links to peers; see the view converge.stat_peers';

CREATE FUNCTION converge.stat_get_links(
    OUT name text, OUT clock_ahead float8, OUT errors int8,
    OUT lacks_entries int8, OUT lacks_since timestamptz, OUT stats_reset timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_links';
COMMENT ON FUNCTION converge.stat_get_links() IS
    'more statistics of the links to peers; see the view converge.stat_peers';

CREATE VIEW converge.stat_peers AS
    SELECT p.*, pg_catalog.pg_blocking_pids(p.pid) AS blocked_by,
        l.clock_ahead, l.errors, l.lacks_entries, l.lacks_since, l.stats_reset
    FROM converge.stat_get_peers() p
    LEFT JOIN converge.stat_get_links() l ON l.name OPERATOR(pg_catalog.=) p.name;
COMMENT ON VIEW converge.stat_peers IS
    'one row per peer in converge.peers, with its connection state, lag, and last error';
COMMENT ON COLUMN converge.stat_peers.state IS
    'off, connecting, streaming, paused, failed, or unlinked';
COMMENT ON COLUMN converge.stat_peers.apply_rate IS
    'rows applied per second, averaged over the last few seconds';
COMMENT ON COLUMN converge.stat_peers.lag_entries IS
    'lower bound of the peer''s transactions not yet applied on this node, including aborted '
    'ones; null if unknown';
COMMENT ON COLUMN converge.stat_peers.lag_seconds IS
    'replication lag: all writes of the peer that are older than this are applied on this node';
COMMENT ON COLUMN converge.stat_peers.last_error IS
    'error that blocks replication, with its hint; null once apply succeeds again (see '
    'last_error_at); visible to pg_read_all_stats';
COMMENT ON COLUMN converge.stat_peers.blocked_by IS
    'sessions that hold a lock that the worker which applies the peer''s changes is waiting for';
COMMENT ON COLUMN converge.stat_peers.clock_ahead IS
    'seconds by which the clock of the peer is ahead of the local clock; null if unknown';
COMMENT ON COLUMN converge.stat_peers.errors IS
    'number of times the connection has ended with an error';
COMMENT ON COLUMN converge.stat_peers.lacks_entries IS
    'transactions of this node that the peer has not applied, as last reported; null if unknown';
COMMENT ON COLUMN converge.stat_peers.lacks_since IS
    'writes of this node up to this time are known to have reached the peer';
COMMENT ON COLUMN converge.stat_peers.stats_reset IS
    'time when these statistics were last reset';

CREATE FUNCTION converge.stat_get_members(
    OUT node_name text, OUT replica_id text, OUT forgotten bool,
    OUT reported_at timestamptz, OUT last_pull timestamptz,
    OUT kept_entries int8, OUT oldest timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_members';
COMMENT ON FUNCTION converge.stat_get_members() IS
    'subset of the columns of stat_get_hints()';

CREATE FUNCTION converge.stat_apply(OUT name text, OUT busy float8, OUT parallel_entries int8)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 10 AS 'MODULE_PATHNAME', 'stat_apply';
COMMENT ON FUNCTION converge.stat_apply() IS
    'for each peer, the share of time spent on applying, and the transactions applied in parallel';

CREATE FUNCTION converge.stat_get_hints(
    OUT node_name text, OUT replica_id text, OUT forgotten bool,
    OUT reported_at timestamptz, OUT last_pull timestamptz,
    OUT kept_entries int8, OUT oldest timestamptz,
    OUT bytes int8, OUT expires_at timestamptz, OUT available bool)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_hints';
COMMENT ON FUNCTION converge.stat_get_hints() IS
    'change log retention per node; see the view converge.hints';

CREATE VIEW converge.hints AS
    SELECT * FROM converge.stat_get_hints();
COMMENT ON VIEW converge.hints IS
    'one row per known node, with its backlog: this node''s transactions that are retained for it';
COMMENT ON COLUMN converge.hints.forgotten IS
    'whether the node was removed with forget_peer(), so that nothing is retained for it';
COMMENT ON COLUMN converge.hints.kept_entries IS
    'transactions of this node in the change log that the node has not acknowledged';
COMMENT ON COLUMN converge.hints.oldest IS
    'writes of this node up to this time are known to have reached the node';
COMMENT ON COLUMN converge.hints.bytes IS
    'size of these transactions in the change log, excluding the changes of large ones';
COMMENT ON COLUMN converge.hints.expires_at IS
    'the backlog is retained at least until this time, unless the log exceeds '
    'converge.max_log_size; null if there is no backlog';
COMMENT ON COLUMN converge.hints.available IS
    'whether the node was in contact within the heartbeat interval plus five seconds';

CREATE VIEW converge.stat_node AS
    SELECT n.replica_id, n.node_name,
           (SELECT pg_catalog.sum(pg_catalog.pg_total_relation_size(i.inhrelid))::int8
              FROM pg_catalog.pg_inherits i
             WHERE i.inhparent OPERATOR(pg_catalog.=) 'converge.log'::pg_catalog.regclass) AS log_bytes,
           n.log_segment,
           pg_catalog.pg_total_relation_size('converge.tombstones') OPERATOR(pg_catalog.+)
               pg_catalog.pg_total_relation_size('converge.tombstone_packs') AS tombstone_bytes,
           (SELECT pg_catalog.count(*) FROM converge.quarantine) AS quarantined,
           (SELECT pg_catalog.count(*) FROM converge.conflict_log) AS conflicts_logged,
           n.stable
    FROM converge.node n;
COMMENT ON VIEW converge.stat_node IS
    'sizes of the change log, tombstones, quarantined rows, and conflict log of this node';
