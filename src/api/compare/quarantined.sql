-- Quarantined rows in readable form.

CREATE FUNCTION converge.show_key(relid oid, key bytea) RETURNS jsonb
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'show_key';
COMMENT ON FUNCTION converge.show_key(oid, bytea) IS 'for the view converge.quarantined_rows';
CREATE FUNCTION converge.show_row(relid oid, image bytea) RETURNS jsonb
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'show_row';
COMMENT ON FUNCTION converge.show_row(oid, bytea) IS 'for the view converge.quarantined_rows';
REVOKE ALL ON FUNCTION converge.show_key(oid, bytea), converge.show_row(oid, bytea) FROM PUBLIC;

CREATE VIEW converge.quarantined_rows AS
    SELECT c.oid::pg_catalog.regclass AS "table", converge.show_key(q.relid, q.key) AS key,
        converge.show_row(q.relid, q.image) AS "row", q.reason, q.detail, q.since
    FROM converge.quarantine q JOIN pg_catalog.pg_class c ON c.oid OPERATOR(pg_catalog.=) q.relid;
COMMENT ON VIEW converge.quarantined_rows IS
    'rows that are quarantined because they violate a constraint on this node';
