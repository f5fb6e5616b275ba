-- What peers call.  Nobody may but roles named by grant_peer().

CREATE FUNCTION converge.hello(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'hello';
COMMENT ON FUNCTION converge.hello(bytea) IS
    'peer protocol: handshake that identifies both nodes';

-- No node calls these two any more, but dumps have privileges on them: all dumps on pull(), and
-- on transfer() those after a GRANT ... ON ALL FUNCTIONS IN SCHEMA converge.
CREATE FUNCTION converge.transfer(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 1000 AS 'MODULE_PATHNAME', 'transfer';
COMMENT ON FUNCTION converge.transfer(bytea) IS
    'peer protocol: no longer in use';

CREATE FUNCTION converge.pull(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'pull';
COMMENT ON FUNCTION converge.pull(bytea) IS
    'peer protocol: no longer in use';

REVOKE ALL ON FUNCTION converge.hello(bytea), converge.pull(bytea) FROM PUBLIC;

CREATE FUNCTION converge.follow(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'follow';
COMMENT ON FUNCTION converge.follow(bytea) IS
    'peer protocol: acknowledge entries and fetch new ones, also those that commit soon'
    ' afterwards';

CREATE FUNCTION converge.stream(request bytea) RETURNS SETOF bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'converge_stream';
COMMENT ON FUNCTION converge.stream(bytea) IS
    'peer protocol: acknowledge entries and stream new ones until the next call arrives';

CREATE FUNCTION converge.wants_relay(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'wants_relay';
COMMENT ON FUNCTION converge.wants_relay(bytea) IS
    'peer protocol: whether the caller is an inbound peer of this node';

CREATE PROCEDURE converge.relay(request bytea)
    LANGUAGE C AS 'MODULE_PATHNAME', 'relay';
COMMENT ON PROCEDURE converge.relay(bytea) IS
    'peer protocol: let this node call an inbound peer over the connection that the peer has '
    'opened';

CREATE FUNCTION converge.grant_peer(role name) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'grant_peer';
COMMENT ON FUNCTION converge.grant_peer(name) IS
    'let a role connect as a peer, which allows it to read all changes of replicated tables';

CREATE FUNCTION converge.revoke_peer(role name) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'revoke_peer';
COMMENT ON FUNCTION converge.revoke_peer(name) IS
    'revoke the privileges granted by grant_peer()';

REVOKE ALL ON FUNCTION converge.grant_peer(name), converge.revoke_peer(name) FROM PUBLIC;

-- See src/node/catalog/inbound_roles.h.
CREATE TABLE converge.inbound_roles (
    peer text NOT NULL,
    role oid,
    is_source bool NOT NULL DEFAULT false,
    role_name name              -- in place of the OID, in a row from another database
);
ALTER TABLE converge.inbound_roles REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.inbound_roles IS
    'internal: the roles as which nodes behind NAT log in here, or once did';
GRANT SELECT ON converge.inbound_roles TO PUBLIC;

-- A dump has the roles by name, and no consent to join_through().
SELECT pg_catalog.pg_extension_config_dump('converge.inbound_roles',
    'WHERE false UNION SELECT peer, NULL, false, rolname FROM converge.inbound_roles'
    ' JOIN pg_catalog.pg_roles r ON r.oid = role OR rolname = role_name');

CREATE FUNCTION converge.expel_peer(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'expel_peer';
COMMENT ON FUNCTION converge.expel_peer(text) IS
    'like forget_peer(), but also for a node that is connected, whose unsent changes are lost';

CREATE FUNCTION converge.join_through(name text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'join_through';
COMMENT ON FUNCTION converge.join_through(text) IS
    'let converge.auto_join rebuild this node from a node behind NAT, and trust its schema';

REVOKE ALL ON FUNCTION converge.expel_peer(text), converge.join_through(text) FROM PUBLIC;

CREATE FUNCTION converge.own_schema(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'own_schema';
COMMENT ON FUNCTION converge.own_schema(bytea) IS
    'peer protocol: a dump of the schema, for a joining node that cannot connect to this one';
