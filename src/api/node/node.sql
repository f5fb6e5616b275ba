-- The node and its links.

CREATE FUNCTION converge.node_info(
    OUT node_name text, OUT replica_id text, OUT last_seq int8,
    OUT progress converge.vclock, OUT horizon converge.vclock,
    OUT stable converge.vclock, OUT clock timestamptz, OUT version text)
    RETURNS record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'node_info';
COMMENT ON FUNCTION converge.node_info() IS
    'replica id, last local transaction, apply progress per origin, and stable clock of this node';

CREATE FUNCTION converge.wait_for_sync("timeout" interval DEFAULT '10s')
    RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'wait_for_sync';
COMMENT ON FUNCTION converge.wait_for_sync(interval) IS
    'wait until this node and all reachable peers have applied each other''s committed changes; '
    'returns false if no peer is reachable';

CREATE FUNCTION converge.peer_pause(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'peer_pause';
COMMENT ON FUNCTION converge.peer_pause(text) IS
    'pause replication from a peer until peer_resume() is called, even across restarts';

CREATE FUNCTION converge.peer_resume(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'peer_resume';
COMMENT ON FUNCTION converge.peer_resume(text) IS
    'resume replication from a peer after peer_pause()';

CREATE FUNCTION converge.forget_peer(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'forget_peer';
COMMENT ON FUNCTION converge.forget_peer(text) IS
    'permanently remove a node from the group and stop retaining changes for it, on all nodes';

REVOKE ALL ON FUNCTION converge.peer_pause(text), converge.peer_resume(text),
    converge.forget_peer(text) FROM PUBLIC;

CREATE TABLE converge.former_members (
    replica_id text PRIMARY KEY,
    node_name text NOT NULL,
    progress converge.vclock NOT NULL,
    since timestamptz NOT NULL
);
COMMENT ON TABLE converge.former_members IS
    'recent former replica ids of other nodes, for which the change log is still retained';
GRANT SELECT ON converge.former_members TO PUBLIC;
