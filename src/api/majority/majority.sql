-- What a majority of voters decides.

CREATE TABLE converge.votes (
    name text PRIMARY KEY,
    vote bytea NOT NULL
);
COMMENT ON TABLE converge.votes IS 'what this node has promised and agreed to as a voter';

CREATE TABLE converge.bids (
    place int8 NOT NULL,
    stamp int8 NOT NULL,
    replica_id text NOT NULL,
    PRIMARY KEY (place, stamp, replica_id)
);
COMMENT ON TABLE converge.bids IS 'who takes guarded values, as this node has noted it as a voter';

-- A replicated table like any other, but made here, as converge.commands is.
CREATE TABLE converge.guards (
    table_name text,
    index_name text,
    definition text NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (table_name, index_name)
);
COMMENT ON TABLE converge.guards IS 'indexes whose values one row has, on all nodes: see converge.unique_everywhere()';
-- Sessions must also learn of rows that come from other nodes.
CREATE FUNCTION converge.invalidate() RETURNS trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'invalidate';
COMMENT ON FUNCTION converge.invalidate() IS 'trigger of converge.guards and converge.placement: sessions read the table anew';
CREATE TRIGGER invalidate AFTER INSERT OR UPDATE OR DELETE ON converge.guards
    FOR EACH ROW EXECUTE FUNCTION converge.invalidate();
ALTER TABLE converge.guards ENABLE ALWAYS TRIGGER invalidate;
@replicated_table table=guards keys=1,2
GRANT SELECT ON converge.guards TO PUBLIC;

CREATE EVENT TRIGGER converge_ddl_indexes ON ddl_command_end
    WHEN TAG IN ('ALTER INDEX')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_indexes IS 'keeps the names of guarded indexes';
ALTER EVENT TRIGGER converge_ddl_indexes ENABLE ALWAYS;

CREATE FUNCTION converge.unique_everywhere(index regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unique_everywhere';
COMMENT ON FUNCTION converge.unique_everywhere(regclass) IS
    'have a majority guard the values of a unique index: no two nodes take the same; once, on any node';

CREATE FUNCTION converge.unique_here(index text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unique_here';
COMMENT ON FUNCTION converge.unique_here(text) IS
    'end that, on all nodes: each takes values as its own index allows';

CREATE FUNCTION converge.vote(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'vote';
COMMENT ON FUNCTION converge.vote(bytea) IS
    'peer protocol: decide about leases, guarded values and voters';

CREATE FUNCTION converge.set_voters(nodes text[]) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_voters';
COMMENT ON FUNCTION converge.set_voters(text[]) IS
    'choose the nodes of which a majority decides about leases and guarded values; once, on any node';
REVOKE ALL ON FUNCTION converge.set_voters(text[]) FROM PUBLIC;

CREATE FUNCTION converge.lease(name text, duration interval) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'lease';
COMMENT ON FUNCTION converge.lease(text, interval) IS
    'have a lease for this node, or have it for longer; false: another node has it';

CREATE FUNCTION converge.fence(name text) RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'fence';
COMMENT ON FUNCTION converge.fence(text) IS
    'a number that grows from holder to holder of a lease; an error if this node does not have it';

CREATE FUNCTION converge.end_lease(name text) RETURNS boolean
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'end_lease';
COMMENT ON FUNCTION converge.end_lease(text) IS
    'give a lease back before its time is over; false: this node does not have it';

CREATE FUNCTION converge.revoke_lease(name text) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'revoke_lease';
COMMENT ON FUNCTION converge.revoke_lease(text) IS
    'take a lease away from the node that has it, and return which one that was';
REVOKE ALL ON FUNCTION converge.revoke_lease(text) FROM PUBLIC;

CREATE FUNCTION converge.leases(OUT name text, OUT node_name text, OUT fence bigint, OUT "left" interval)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'leases';
COMMENT ON FUNCTION converge.leases() IS
    'who has which lease, for how long at most';

CREATE FUNCTION converge.voters() RETURNS SETOF text
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 3 AS 'MODULE_PATHNAME', 'voters';
COMMENT ON FUNCTION converge.voters() IS
    'the nodes of which a majority decides about leases and guarded values';
