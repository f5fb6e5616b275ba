-- The state of each branch, as this node sees it.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge_internal.branch_verdicts(OUT branch text, OUT office text,
    OUT verdict text)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'branch_verdicts';
COMMENT ON FUNCTION converge_internal.branch_verdicts() IS
    'internal: the links of this node on which a branch is refused, ahead and so on';

CREATE FUNCTION converge_internal.unfit_values(OUT branch text, OUT value text)
    RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL RESTRICTED ROWS 1 AS 'MODULE_PATHNAME', 'unfit_values';
COMMENT ON FUNCTION converge_internal.unfit_values() IS
    'internal: the values of branches that no split column can hold';

CREATE VIEW converge.branches AS
    WITH verdicts AS MATERIALIZED (SELECT * FROM converge_internal.branch_verdicts())
    SELECT b.node_name, b.owns,
        CASE WHEN m.forgotten OR n.state = 'left' THEN 'removed'
            WHEN b.ordered_at > b.followed_at
                OR b.node_name IN (SELECT r.node_name FROM converge.recoveries r)
                THEN 'reinitializing'
            WHEN b.node_name IN (SELECT branch FROM verdicts WHERE verdict = 'refused')
                THEN 'refused'
            WHEN b.node_name IN (SELECT branch FROM verdicts WHERE verdict = 'ahead') THEN 'ahead'
            WHEN n.node_name IS NULL OR n.state = 'joining' THEN 'expected'
            ELSE 'active' END AS state,
        CASE WHEN n.is_local THEN now() ELSE GREATEST(m.reported_at, m.last_pull) END AS last_seen
    FROM converge.branch_values b
        LEFT JOIN converge.stat_get_members() m USING (node_name)
        LEFT JOIN converge.nodes n USING (node_name);
COMMENT ON VIEW converge.branches IS
    'one row per declared branch, with the values that it owns and its state';
COMMENT ON COLUMN converge.branches.state IS
    'expected, active, refused, ahead, reinitializing, or removed';
COMMENT ON COLUMN converge.branches.last_seen IS
    'when the branch was last heard of; null if not since this server has started';
GRANT SELECT ON converge.branches TO PUBLIC;
