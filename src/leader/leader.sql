-- The leader: the one node that serves the sessions which ask for it.

CREATE FUNCTION converge.leader() RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'leader';
COMMENT ON FUNCTION converge.leader() IS 'the name of the leader, as far as this node knows';

CREATE FUNCTION converge.is_leader() RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'is_leader';
COMMENT ON FUNCTION converge.is_leader() IS
    'whether this node serves the sessions that have converge.require_leader on';

CREATE FUNCTION converge.set_leader(node text, force boolean DEFAULT false,
        failover interval DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_leader';
COMMENT ON FUNCTION converge.set_leader(text, boolean, interval) IS
    'make a node the leader, and return when it serves';
REVOKE ALL ON FUNCTION converge.set_leader(text, boolean, interval) FROM PUBLIC;

CREATE FUNCTION converge.lead(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'lead';
COMMENT ON FUNCTION converge.lead(bytea) IS 'peer protocol: moving the lead';

CREATE FUNCTION converge_internal.leadership(OUT leader text, OUT term bigint,
        OUT failover interval, OUT serves boolean, OUT is_leader boolean, OUT reason text)
    LANGUAGE C VOLATILE STRICT PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'leadership';
COMMENT ON FUNCTION converge_internal.leadership() IS 'internal: the row of converge.leadership';

CREATE VIEW converge.leadership AS SELECT * FROM converge_internal.leadership();
COMMENT ON VIEW converge.leadership IS 'who leads the group, and whether that node serves';
GRANT SELECT ON converge.leadership TO PUBLIC;
