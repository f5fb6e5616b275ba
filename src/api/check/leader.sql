-- Who on this node asks for the leader, and who ought to.  Nodes report both among their facts
-- (facts.sql), for findings/leader.sql.

SET LOCAL search_path = pg_catalog, pg_temp;

-- "asks" is the value of converge.require_leader with which a session begins, unless its client
-- gives one.  The row whose role is '' stands for all roles that have no value of their own.
CREATE VIEW converge_internal.leader_defaults AS
    SELECT '' COLLATE "default" AS role, g.value = 'on' AS asks
    FROM converge_internal.group_settings() g WHERE g.name = 'converge.require_leader'
    UNION ALL
    (SELECT DISTINCT ON (s.role) pg_get_userbyid(s.role)::text COLLATE "default", s.value::bool
    FROM converge_internal.stored_settings s
    WHERE s.role <> 0 AND lower(s.name) = 'converge.require_leader'
    ORDER BY s.role, s.is_server_wide);
COMMENT ON VIEW converge_internal.leader_defaults IS
    'internal: whether new sessions ask for the leader, by role';

CREATE FUNCTION converge_internal.leader_was_asked() RETURNS boolean
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'leader_was_asked';
COMMENT ON FUNCTION converge_internal.leader_was_asked() IS
    'internal: whether a session has asked for the leader here since the server has started';

CREATE FUNCTION converge_internal.can_lead() RETURNS boolean
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'can_lead';
COMMENT ON FUNCTION converge_internal.can_lead() IS 'internal: whether this node can be the leader';

CREATE FUNCTION converge_internal.job_takers(OUT relid oid, OUT role oid, OUT asks boolean,
    OUT pid int4, OUT taken_at timestamptz)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 5 AS 'MODULE_PATHNAME', 'job_takers';
COMMENT ON FUNCTION converge_internal.job_takers() IS
    'internal: the roles that have taken rows with SKIP LOCKED on this node';

-- A role that has been given the setting since then counts as asking, once its session has ended.
CREATE VIEW converge_internal.recent_job_takers AS
    SELECT DISTINCT COALESCE(pg_partition_root(t.relid)::oid, t.relid) AS relid,
        r.rolname::text COLLATE "default" AS role,
        t.asks OR t.pid NOT IN (SELECT a.pid FROM pg_stat_activity a)
            AND (SELECT d.asks FROM converge_internal.leader_defaults d
                WHERE d.role IN ('', r.rolname) ORDER BY d.role = '' LIMIT 1) AS asks
    FROM converge_internal.job_takers() t JOIN pg_roles r ON r.oid = t.role
    WHERE t.taken_at > clock_timestamp() - interval '1 hour';
COMMENT ON VIEW converge_internal.recent_job_takers IS
    'internal: who has taken jobs here within an hour, and whether they ask for the leader';
