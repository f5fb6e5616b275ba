-- The view converge.quarantined_rows: the replicated rows that violate a constraint on this node,
-- with their keys and values as JSON.

SET LOCAL search_path = pg_catalog, pg_temp;

-- The documented views that show the contents of rows are limited to these tables.
CREATE VIEW converge_internal.owned_tables AS
    SELECT c.oid AS relid, format('%I.%I', n.nspname, c.relname) COLLATE "default" AS name
    FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE c.relkind IN ('r', 'p') AND pg_has_role(c.relowner, 'USAGE')
        AND NOT row_security_active(c.oid);
COMMENT ON VIEW converge_internal.owned_tables IS
    'internal: tables that the current user owns, unless row-level security applies to that user';

CREATE FUNCTION converge.show_key(relid oid, key bytea) RETURNS jsonb
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'show_key';
COMMENT ON FUNCTION converge.show_key(oid, bytea) IS 'for the view converge.quarantined_rows';
CREATE FUNCTION converge.show_row(relid oid, image bytea) RETURNS jsonb
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'show_row';
COMMENT ON FUNCTION converge.show_row(oid, bytea) IS 'for the view converge.quarantined_rows';
-- Both functions check that the caller owns the table.  Earlier releases have revoked the
-- privilege, and doing so here too gives new and updated databases the same access control list.
REVOKE ALL ON FUNCTION converge.show_key(oid, bytea), converge.show_row(oid, bytea) FROM PUBLIC;
GRANT EXECUTE ON FUNCTION converge.show_key(oid, bytea), converge.show_row(oid, bytea) TO PUBLIC;

CREATE VIEW converge.quarantined_rows WITH (security_barrier) AS
    SELECT q.relid::regclass AS "table", converge.show_key(q.relid, q.key) AS key,
        converge.show_row(q.relid, q.image) AS "row", q.reason, q.detail, q.since
    FROM converge.quarantine q
    WHERE q.relid IN (SELECT o.relid FROM converge_internal.owned_tables o)
        OR (SELECT converge_internal.is_granted_by_name('quarantined_rows'))
            AND q.relid IN (SELECT c.oid FROM pg_class c);
COMMENT ON VIEW converge.quarantined_rows IS
    'rows of your tables that are quarantined because they violate a constraint on this node';
GRANT SELECT ON converge.quarantined_rows TO PUBLIC;
