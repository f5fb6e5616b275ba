-- Joining, which copies all rows of a peer: the tables that record its progress, converge.join(),
-- converge.stat_join, and the functions that the peer runs.  src/group/copy/ has the code.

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

CREATE TABLE converge.copying (
    basis bytea NOT NULL,
    first bool NOT NULL,
    placed bool NOT NULL,
    resumed_at timestamptz,
    work_before int8
);
ALTER TABLE converge.copying REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.copying IS 'has a row while a join copies a large database in parts';
COMMENT ON COLUMN converge.copying.basis IS 'description of the first snapshot of the peer';
COMMENT ON COLUMN converge.copying.first IS
    'whether rows are loaded directly into the tables, because those were empty';

CREATE TABLE converge.copy_positions (
    id int8 PRIMARY KEY,
    schema_name text NOT NULL,
    table_name text NOT NULL,
    descriptor int8 NOT NULL,
    first_state bytea NOT NULL,
    bytes int8 NOT NULL,
    file int8 NOT NULL DEFAULT 0,
    next_row int8 NOT NULL DEFAULT 0,
    stage text NOT NULL DEFAULT 'rows',
    complete bool NOT NULL DEFAULT false,
    relid oid NOT NULL DEFAULT 0,
    spooled bool NOT NULL DEFAULT true,
    rows int8 NOT NULL DEFAULT 0,
    work int8 NOT NULL,
    work_done int8 NOT NULL DEFAULT 0,
    updated_at timestamptz
);
COMMENT ON TABLE converge.copy_positions IS
    'progress of a join for each table or partition of its peer';
COMMENT ON COLUMN converge.copy_positions.id IS 'OID of the table on the peer';
COMMENT ON COLUMN converge.copy_positions.stage IS 'rows, indexes, or done';
COMMENT ON COLUMN converge.copy_positions.spooled IS
    'whether the table''s rows cannot be loaded in bulk, and are merged at the end';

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
        CASE WHEN j.last_error IS NULL THEN p.last_error
            WHEN pg_catalog.pg_has_role('pg_read_all_stats', 'USAGE') THEN j.last_error
            ELSE '<insufficient privilege>' END AS last_error,
        t.tables, t.tables_done, t.time_left
    FROM converge.stat_get_join() s
    LEFT JOIN (
        -- the rest takes as long as what was done since the copy was last resumed
        SELECT n.tables, n.tables_done,
            CASE WHEN n.done OPERATOR(pg_catalog.>) c.work_before THEN
                pg_catalog.date_trunc('second', GREATEST(interval '1 s',
                    (n.updated_at OPERATOR(pg_catalog.-) c.resumed_at) OPERATOR(pg_catalog.*)
                        ((n.work OPERATOR(pg_catalog.-) c.work_before) OPERATOR(pg_catalog./)
                            (n.done OPERATOR(pg_catalog.-) c.work_before))::pg_catalog.float8
                    OPERATOR(pg_catalog.-)
                        (pg_catalog.clock_timestamp() OPERATOR(pg_catalog.-) c.resumed_at)))
            END AS time_left
        FROM converge.copying c, (
            SELECT pg_catalog.count(*) AS tables,
                pg_catalog.count(*) FILTER (WHERE stage OPERATOR(pg_catalog.=) 'done')
                    AS tables_done,
                pg_catalog.sum(work) AS work, pg_catalog.sum(work_done) AS done,
                pg_catalog.max(updated_at) AS updated_at
            FROM converge.copy_positions) n
    ) t ON s.state OPERATOR(pg_catalog.=) 'copying'
    LEFT JOIN converge.joining j ON j.peer OPERATOR(pg_catalog.=) s.peer
    LEFT JOIN converge.stat_peers p ON p.name OPERATOR(pg_catalog.=) s.peer AND j.ended_at IS NULL
    WHERE s.peer IS NOT NULL;
COMMENT ON VIEW converge.stat_join IS 'progress or outcome of converge.join()';
COMMENT ON COLUMN converge.stat_join.state IS
    'fencing (waiting for writes to finish), copying, catching up, done, or failed';
COMMENT ON COLUMN converge.stat_join.table_name IS 'table that was copied most recently';
COMMENT ON COLUMN converge.stat_join.tables IS
    'tables and partitions with rows; null unless they are being copied';
COMMENT ON COLUMN converge.stat_join.time_left IS
    'estimated time to copy the remaining rows and build the indexes';
GRANT SELECT ON converge.stat_join, converge.copying, converge.copy_positions TO PUBLIC;

CREATE FUNCTION converge.copy_start(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'copy_start';
COMMENT ON FUNCTION converge.copy_start(bytea) IS
    'peer protocol: first snapshot for a joining node, with the list of its tables';

CREATE FUNCTION converge.copy_tables(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'copy_tables';
COMMENT ON FUNCTION converge.copy_tables(bytea) IS
    'peer protocol: rows of some tables for a joining node, from given positions';

CREATE FUNCTION converge.copy_rest(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'copy_rest';
COMMENT ON FUNCTION converge.copy_rest(bytea) IS
    'peer protocol: what a joining node lacks after converge.copy_tables()';

CREATE FUNCTION converge.snapshot(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'snapshot';
COMMENT ON FUNCTION converge.snapshot(bytea) IS
    'peer protocol: snapshot of all replicated rows for a joining node';

CREATE FUNCTION converge.beside(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'beside';
COMMENT ON FUNCTION converge.beside(bytea) IS
    'peer protocol: data other than replicated rows that a joining node needs';
