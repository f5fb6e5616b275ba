-- Resync: merging the rows of a peer when no log has the changes that this node lacks.

CREATE TABLE converge.resyncs (
    peer text PRIMARY KEY,
    state text NOT NULL,
    reason text NOT NULL,
    peer_replica_id text NOT NULL,
    own_replica_id text NOT NULL,
    known bytea NOT NULL,
    start bytea NOT NULL,
    messages int8 NOT NULL,
    rows_total int8 NOT NULL,
    rows_received int8 NOT NULL,
    bytes_received int8 NOT NULL,
    rows_merged int8 NOT NULL,
    conflicts int8 NOT NULL,
    started_at timestamptz NOT NULL,
    ended_at timestamptz
);
COMMENT ON TABLE converge.resyncs IS
    'the latest resync with each peer; see the view converge.stat_resync';
COMMENT ON COLUMN converge.resyncs.known IS 'writes up to this clock are applied or spooled';
COMMENT ON COLUMN converge.resyncs.start IS 'description of the latest snapshot of the peer';

CREATE TABLE converge.resync_spool (
    peer text NOT NULL,
    pass int4 NOT NULL,
    stamp int8 NOT NULL,
    number int8 NOT NULL,
    message bytea NOT NULL,
    PRIMARY KEY (peer, pass, stamp, number)
);
ALTER TABLE converge.resync_spool ALTER COLUMN message SET STORAGE EXTERNAL;
COMMENT ON TABLE converge.resync_spool IS
    'rows of a peer that a resync has received and not merged yet';

CREATE FUNCTION converge.resync(peer text, wait boolean DEFAULT true) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'resync';
COMMENT ON FUNCTION converge.resync(text, boolean) IS
    'merge missing rows from a peer without using its change log; returns true when finished';
REVOKE ALL ON FUNCTION converge.resync(text, boolean) FROM PUBLIC;

CREATE FUNCTION converge.stat_get_resync(OUT peer text, OUT rows_merged int8) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'stat_get_resync';
COMMENT ON FUNCTION converge.stat_get_resync() IS
    'the resync that is running; see the view converge.stat_resync';

CREATE VIEW converge.stat_resync AS
    SELECT r.peer, r.state, s.peer IS NOT NULL AND r.ended_at IS NULL AS active, r.reason,
        r.rows_total, r.rows_received, r.bytes_received,
        CASE WHEN r.ended_at IS NULL THEN COALESCE(s.rows_merged, 0) ELSE r.rows_merged END
            AS rows_merged,
        r.conflicts, r.started_at, r.ended_at, p.last_error
    FROM converge.resyncs r
    LEFT JOIN converge.stat_get_resync() s ON s.peer OPERATOR(pg_catalog.=) r.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) r.peer AND r.ended_at IS NULL
        AND p.last_error_at OPERATOR(pg_catalog.>) r.started_at
    -- each join ends with one, which is of interest only while it runs
    WHERE r.reason OPERATOR(pg_catalog.<>) 'join' OR r.ended_at IS NULL;
COMMENT ON VIEW converge.stat_resync IS 'progress or outcome of the latest resync with each peer';
COMMENT ON COLUMN converge.stat_resync.state IS 'receiving, merging, done, or canceled';
COMMENT ON COLUMN converge.stat_resync.active IS
    'whether a process is currently running the resync';
COMMENT ON COLUMN converge.stat_resync.reason IS
    'gap in the log, damaged log, requested, join, changed terms, or reinitialization';
COMMENT ON COLUMN converge.stat_resync.rows_total IS 'rows that the peer has found so far';
COMMENT ON COLUMN converge.stat_resync.last_error IS 'latest error that interrupted the resync';
GRANT SELECT ON converge.stat_resync TO PUBLIC;

CREATE FUNCTION converge.log_bounds(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'log_bounds';
COMMENT ON FUNCTION converge.log_bounds(bytea) IS
    'peer protocol: range of entries that are still in the change log';

CREATE FUNCTION converge.missing_rows(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'missing_rows';
COMMENT ON FUNCTION converge.missing_rows(bytea) IS
    'peer protocol: rows with writes that a node is missing, for a resync';
