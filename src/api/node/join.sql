-- Joining: copying the rows of a peer.

CREATE TABLE converge.joining (
    peer text PRIMARY KEY,
    state text NOT NULL,
    replica_id text,
    last_seq int8 NOT NULL DEFAULT 0,
    started_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    ended_at timestamptz,
    last_error text
);
COMMENT ON TABLE converge.joining IS
    'the latest join of this node; see the view converge.stat_join';

CREATE FUNCTION converge.join(peer text, wait boolean DEFAULT true) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'join';
COMMENT ON FUNCTION converge.join(text, boolean) IS
    'replace all replicated rows on this node with a copy from a peer; returns true when finished';
REVOKE ALL ON FUNCTION converge.join(text, boolean) FROM PUBLIC;

CREATE FUNCTION converge.stat_get_join(OUT peer text, OUT state text, OUT table_name text,
    OUT rows int8, OUT bytes int8)
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'stat_get_join';
COMMENT ON FUNCTION converge.stat_get_join() IS
    'progress of a join; see the view converge.stat_join';

CREATE VIEW converge.stat_join AS
    SELECT s.peer, s.state, s.table_name, s.rows, s.bytes, j.started_at,
        CASE WHEN j.last_error IS NULL THEN p.last_error ELSE j.last_error END AS last_error
    FROM converge.stat_get_join() s
    LEFT JOIN converge.joining j ON j.peer OPERATOR(pg_catalog.=) s.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) s.peer AND j.ended_at IS NULL
    WHERE s.peer IS NOT NULL;
COMMENT ON VIEW converge.stat_join IS 'progress or outcome of converge.join()';
COMMENT ON COLUMN converge.stat_join.state IS
    'fencing (waiting for writes to finish), copying, catching up, done, or failed';
COMMENT ON COLUMN converge.stat_join.table_name IS 'table that was copied most recently';

CREATE FUNCTION converge.snapshot(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'snapshot';
COMMENT ON FUNCTION converge.snapshot(bytea) IS
    'peer protocol: snapshot of all replicated rows for a joining node';

CREATE FUNCTION converge.transfer(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'transfer';
COMMENT ON FUNCTION converge.transfer(bytea) IS
    'peer protocol: compressed snapshot for a joining node, from a given offset';

CREATE FUNCTION converge.beside(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'beside';
COMMENT ON FUNCTION converge.beside(bytea) IS
    'peer protocol: data other than replicated rows that a joining node needs';
