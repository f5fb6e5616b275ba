-- What a majority of the voters decides: leases, globally unique indexes, and the set of voters
-- itself.  See lease.c, unique.c and src/group/majority/.

CREATE TABLE converge.votes (
    name text PRIMARY KEY,
    vote bytea NOT NULL
);
COMMENT ON TABLE converge.votes IS 'promises and accepted values of this node as a voter';

CREATE TABLE converge.bids (
    place int8 NOT NULL,
    stamp int8 NOT NULL,
    replica_id text NOT NULL,
    PRIMARY KEY (place, stamp, replica_id)
);
COMMENT ON TABLE converge.bids IS
    'reservations of globally unique values that this node has recorded as a voter';

-- This table is replicated like any other, but the install script creates it.
CREATE TABLE converge.guards (
    table_name text,
    index_name text,
    definition text NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (table_name, index_name)
);
COMMENT ON TABLE converge.guards IS
    'indexes that are globally unique; see converge.unique_everywhere()';
-- The trigger fires ALWAYS, since sessions must also learn of rows that come from other nodes.
CREATE FUNCTION converge.invalidate() RETURNS trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'invalidate';
COMMENT ON FUNCTION converge.invalidate() IS
    'trigger on converge.guards and converge.placement: invalidates the caches of all sessions';
CREATE TRIGGER invalidate AFTER INSERT OR UPDATE OR DELETE ON converge.guards
    FOR EACH ROW EXECUTE FUNCTION converge.invalidate();
ALTER TABLE converge.guards ENABLE ALWAYS TRIGGER invalidate;
@replicated_table table=guards keys=1,2
GRANT SELECT ON converge.guards TO PUBLIC;

CREATE EVENT TRIGGER converge_ddl_indexes ON ddl_command_end
    WHEN TAG IN ('ALTER INDEX')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_indexes IS 'prevents renaming globally unique indexes';
ALTER EVENT TRIGGER converge_ddl_indexes ENABLE ALWAYS;

CREATE FUNCTION converge.unique_everywhere(index regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unique_everywhere';
COMMENT ON FUNCTION converge.unique_everywhere(regclass) IS
    'enforce a unique index across all nodes through a quorum of voters; call once, on any node';

CREATE FUNCTION converge.unique_here(index text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unique_here';
COMMENT ON FUNCTION converge.unique_here(text) IS
    'stop enforcing a unique index across nodes; each node then checks only its own rows';

CREATE FUNCTION converge.vote(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'vote';
COMMENT ON FUNCTION converge.vote(bytea) IS
    'peer protocol: vote on leases, globally unique values, and voters';

CREATE FUNCTION converge.set_voters(nodes text[]) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_voters';
COMMENT ON FUNCTION converge.set_voters(text[]) IS
    'set the nodes whose quorum decides on leases and globally unique values; call once, on any '
    'node';
REVOKE ALL ON FUNCTION converge.set_voters(text[]) FROM PUBLIC;

CREATE FUNCTION converge.lease(name text, duration interval) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'lease';
COMMENT ON FUNCTION converge.lease(text, interval) IS
    'acquire or renew a lease for this node; returns false if another node holds it';

CREATE FUNCTION converge.fence(name text) RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'fence';
COMMENT ON FUNCTION converge.fence(text) IS
    'fencing token of a lease, which increases with each holder; fails if this node does not hold '
    'the lease';

CREATE FUNCTION converge.end_lease(name text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'end_lease';
COMMENT ON FUNCTION converge.end_lease(text) IS
    'release a lease before it expires; returns false if this node does not hold it';

CREATE FUNCTION converge.revoke_lease(name text) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'revoke_lease';
COMMENT ON FUNCTION converge.revoke_lease(text) IS
    'revoke a lease; returns the node that held it';
REVOKE ALL ON FUNCTION converge.revoke_lease(text) FROM PUBLIC;

CREATE FUNCTION converge.leases(OUT name text, OUT node_name text, OUT fence bigint,
    OUT "left" interval)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'leases';
COMMENT ON FUNCTION converge.leases() IS
    'current leases, with their holders and maximum remaining time';

CREATE FUNCTION converge.voters() RETURNS SETOF text
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 3 AS 'MODULE_PATHNAME', 'voters';
COMMENT ON FUNCTION converge.voters() IS
    'nodes whose quorum decides on leases and globally unique values';
