-- How a quarantined row ends.

CREATE FUNCTION converge.discard("table" regclass, key jsonb) RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'discard';
COMMENT ON FUNCTION converge.discard(regclass, jsonb) IS
    'end the quarantined rows with this key, or part of it, wherever they are quarantined; returns how many there were here';

CREATE FUNCTION converge.unite("table" regclass, key jsonb, columns text[] DEFAULT '{}') RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite';
COMMENT ON FUNCTION converge.unite(regclass, jsonb, text[]) IS
    'let what refers to a quarantined row refer to the one that has its unique value, and end it; columns without a foreign key are named as table.column';

CREATE TABLE converge.quarantine_rules (
    relid oid PRIMARY KEY,
    unite text[],
    discard_after interval
);
COMMENT ON TABLE converge.quarantine_rules IS 'tables whose quarantined rows end by themselves';

CREATE FUNCTION converge.unite_always("table" regclass, columns text[] DEFAULT '{}') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite_always';
COMMENT ON FUNCTION converge.unite_always(regclass, text[]) IS
    'unite quarantined rows that this node has written by itself, as converge.unite() does; NULL: no more';

CREATE FUNCTION converge.discard_after("table" regclass, after interval) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'discard_after';
COMMENT ON FUNCTION converge.discard_after(regclass, interval) IS
    'discard rows that have been quarantined here for so long; NULL: no more';

-- Only the node that wrote a row unites it, so that this is done once.  But each node discards for itself,
-- because on the writer the row may be visible, or may have been dropped with its partition.
CREATE VIEW converge.ending_rows AS
    SELECT c.oid AS relid, c.relowner, u.columns,
        COALESCE(converge.show_key(q.relid, q.key), converge.show_row(q.relid, q.image)) AS key
    FROM converge.quarantine_rules r JOIN converge.quarantine q USING (relid) JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) relid,
        LATERAL (SELECT CASE WHEN q.reason OPERATOR(pg_catalog.=) 'unique' AND EXISTS (SELECT FROM converge.node n
            WHERE n.replica_id OPERATOR(pg_catalog.=) converge.writer(q.state)) THEN r.unite END AS columns) u
    WHERE u.columns IS NOT NULL OR q.since OPERATOR(pg_catalog.<) (pg_catalog.now() OPERATOR(pg_catalog.-) r.discard_after);
REVOKE ALL ON converge.ending_rows FROM PUBLIC;

CREATE FUNCTION converge.end_quarantined() RETURNS int4
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'end_quarantined';
COMMENT ON FUNCTION converge.end_quarantined() IS 'end the quarantined rows whose time has come; called by the manager';
REVOKE ALL ON FUNCTION converge.end_quarantined() FROM PUBLIC;
