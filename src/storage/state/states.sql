-- Row states beside the table, where that has no column for them.

CREATE TYPE converge.relation;

CREATE FUNCTION converge.relation_in(cstring) RETURNS converge.relation
    LANGUAGE C STABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'relation_in';
COMMENT ON FUNCTION converge.relation_in(cstring) IS 'I/O';

CREATE FUNCTION converge.relation_out(converge.relation) RETURNS cstring
    LANGUAGE internal STABLE STRICT PARALLEL SAFE AS 'regclassout';
COMMENT ON FUNCTION converge.relation_out(converge.relation) IS 'I/O';

CREATE TYPE converge.relation (
    INPUT = converge.relation_in,
    OUTPUT = converge.relation_out,
    LIKE = pg_catalog.oid
);
COMMENT ON TYPE converge.relation IS
    'table name, like regclass, except that a nonexistent table is 0';

CREATE CAST (converge.relation AS pg_catalog.oid) WITHOUT FUNCTION AS IMPLICIT;
COMMENT ON CAST (converge.relation AS pg_catalog.oid) IS 'OID of the table';

CREATE TABLE converge.states (
    keyhash int8 NOT NULL,
    relid converge.relation NOT NULL,
    key bytea NOT NULL,
    state converge.row_state,
    deleted boolean NOT NULL DEFAULT false
) WITH (fillfactor = 80);
CREATE INDEX states_key_idx ON converge.states (relid, keyhash);
ALTER TABLE converge.states REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.states IS
    'row states of tables that have no column for them; the empty key applies to all rows without '
    'an entry';
GRANT SELECT ON converge.states TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.states', '');

CREATE VIEW converge_internal.readable_states WITH (security_barrier) AS
    SELECT s.keyhash, s.relid, s.key, s.state, s.deleted FROM converge.states s
    WHERE s.relid::pg_catalog.oid OPERATOR(pg_catalog.=) ANY (
        SELECT c.oid FROM pg_catalog.pg_class c
        WHERE pg_catalog.has_schema_privilege(c.relnamespace, 'USAGE')
            AND pg_catalog.has_table_privilege(c.oid, 'SELECT')
            AND NOT pg_catalog.row_security_active(c.oid));
COMMENT ON VIEW converge_internal.readable_states IS
    'internal: row states of the tables that the user can read in full, for pg_dump';
GRANT SELECT ON converge_internal.readable_states TO PUBLIC;

CREATE TABLE converge.state_packs (
    relid converge.relation NOT NULL,
    layer int2 NOT NULL,
    last_hash int8 NOT NULL,
    first_hash int8 NOT NULL,
    states int4 NOT NULL,
    body bytea NOT NULL
) WITH (toast_tuple_target = 8160);
CREATE INDEX state_packs_idx ON converge.state_packs (relid, layer, last_hash);
ALTER TABLE converge.state_packs REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.state_packs IS
    'row states of large writes and of rows that are seldom written, many per row';
GRANT SELECT ON converge.state_packs TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.state_packs', '');

CREATE VIEW converge_internal.readable_state_packs WITH (security_barrier) AS
    SELECT p.relid, p.layer, p.last_hash, p.first_hash, p.states, p.body FROM converge.state_packs p
    WHERE p.relid::pg_catalog.oid OPERATOR(pg_catalog.=) ANY (
        SELECT c.oid FROM pg_catalog.pg_class c
        WHERE pg_catalog.has_schema_privilege(c.relnamespace, 'USAGE')
            AND pg_catalog.has_table_privilege(c.oid, 'SELECT')
            AND NOT pg_catalog.row_security_active(c.oid));
COMMENT ON VIEW converge_internal.readable_state_packs IS
    'internal: packed row states of the tables that the user can read in full, for pg_dump';
GRANT SELECT ON converge_internal.readable_state_packs TO PUBLIC;

CREATE FUNCTION converge.load_state() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'load_state';
COMMENT ON FUNCTION converge.load_state() IS
    'trigger: restores row states from a dump for existing tables that are not replicated yet';
CREATE TRIGGER load_state BEFORE INSERT ON converge.states
    FOR EACH ROW EXECUTE FUNCTION converge.load_state();
CREATE TRIGGER load_state_pack BEFORE INSERT ON converge.state_packs
    FOR EACH ROW EXECUTE FUNCTION converge.load_state();
