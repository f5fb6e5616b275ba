-- Transactions of a peer that cannot be applied (stuck entries), and failing row changes that were
-- set aside so that replication can go on (quarantined changes).  See stuck.c.

CREATE TABLE converge.change_quarantine (
    id int8 GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    origin text NOT NULL,
    seq int8 NOT NULL,
    stamp int8 NOT NULL,
    horizon int8 NOT NULL,
    stable bytea NOT NULL,
    descriptor int8 NOT NULL,
    descriptor_index int4 NOT NULL,
    change bytea NOT NULL,
    resync_peer text,
    resync_horizons bytea,
    table_name text NOT NULL,
    operation text NOT NULL,
    key text,
    sqlstate text NOT NULL,
    error text NOT NULL,
    since timestamptz NOT NULL DEFAULT pg_catalog.clock_timestamp()
);
CREATE INDEX change_quarantine_table_idx ON converge.change_quarantine (table_name, sqlstate);
COMMENT ON TABLE converge.change_quarantine IS
    'replicated changes that failed on this node; see the view converge.quarantined_changes';

-- A change may be for a table that does not exist here, and then only superusers see it.
CREATE VIEW converge.quarantined_changes WITH (security_barrier) AS
    SELECT q.id, q.origin, q.seq, q.table_name AS "table", q.operation, q.key, q.sqlstate,
        q.error, q.since
    FROM converge.change_quarantine q
    WHERE (SELECT r.rolsuper FROM pg_catalog.pg_roles r
            WHERE r.rolname OPERATOR(pg_catalog.=) CURRENT_USER)
        OR (SELECT converge_internal.is_granted_by_name('quarantined_changes'))
        OR q.table_name OPERATOR(pg_catalog.=) ANY (SELECT o.name
            FROM converge_internal.owned_tables o);
COMMENT ON VIEW converge.quarantined_changes IS
    'replicated changes to your tables that failed on this node and will be retried, with the '
    'latest error';
GRANT SELECT ON converge.quarantined_changes TO PUBLIC;

CREATE FUNCTION converge_internal.stat_get_stuck(
    OUT peer text, OUT origin text, OUT seq int8, OUT committed_at timestamptz,
    OUT "table" text, OUT operation text, OUT key text,
    OUT sqlstate text, OUT error text, OUT context text,
    OUT attempts int8, OUT since timestamptz, OUT pid int4, OUT can_quarantine bool)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'stat_get_stuck';
COMMENT ON FUNCTION converge_internal.stat_get_stuck() IS
    'internal: for the view converge.stuck_entries';

CREATE FUNCTION converge_internal.wait_cause(pid int4) RETURNS int4
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'wait_cause';
COMMENT ON FUNCTION converge_internal.wait_cause(int4) IS
    'internal: the client at the end of the lock waits of a process; null if there is none';

CREATE VIEW converge.stuck_entries AS
    SELECT s.peer, s.origin, s.seq, s.committed_at, s."table", s.operation, s.key,
        s.sqlstate, s.error, s.context, s.attempts, s.since, b.blocked_by,
        CASE WHEN s.can_quarantine
            THEN pg_catalog.format('SELECT converge.quarantine_stuck(%L)', s.peer)
        WHEN s.sqlstate OPERATOR(pg_catalog.=) '55P03' AND b.cause IS NOT NULL
            THEN pg_catalog.format('SELECT pg_terminate_backend(%s)', b.cause)
        END AS command
    FROM converge_internal.stat_get_stuck() s,
        LATERAL (SELECT pg_catalog.pg_blocking_pids(s.pid) AS blocked_by,
            converge_internal.wait_cause(s.pid) AS cause) b;
COMMENT ON VIEW converge.stuck_entries IS
    'one row per peer whose next transaction cannot be applied, with the failing change and its '
    'error';
COMMENT ON COLUMN converge.stuck_entries.key IS
    'key of the failing row; null if the row is unknown or the table has no key';
COMMENT ON COLUMN converge.stuck_entries.command IS
    'command that resumes replication without correcting the cause, if there is one';
GRANT SELECT ON converge.stuck_entries TO PUBLIC;

CREATE FUNCTION converge.quarantine_stuck(peer text) RETURNS int8
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'quarantine_stuck';
COMMENT ON FUNCTION converge.quarantine_stuck(text) IS
    'apply the stuck transaction of a peer and quarantine its failing changes; returns their '
    'number';

CREATE FUNCTION converge.retry_quarantined() RETURNS int8
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'retry_quarantined';
COMMENT ON FUNCTION converge.retry_quarantined() IS
    'retry all changes that are set aside now; returns the number that still fail';
REVOKE ALL ON FUNCTION converge.quarantine_stuck(text), converge.retry_quarantined() FROM PUBLIC;
