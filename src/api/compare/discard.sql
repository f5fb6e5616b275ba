-- Removing quarantined rows, which are replicated rows that violate a constraint on this node: by a
-- call, or automatically by a rule.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.discard("table" regclass, key jsonb) RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'discard';
COMMENT ON FUNCTION converge.discard(regclass, jsonb) IS
    'remove the quarantined rows that match a full or partial key on all nodes; returns the '
    'number removed on this node';

CREATE FUNCTION converge.unite("table" regclass, key jsonb, columns text[] DEFAULT '{}')
    RETURNS bigint
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite';
COMMENT ON FUNCTION converge.unite(regclass, jsonb, text[]) IS
    'redirect references from a quarantined row to the row it conflicts with, and remove it; list '
    'columns without a foreign key as table.column';

CREATE TABLE converge.quarantine_rules (
    relid oid PRIMARY KEY,
    unite text[],
    discard_after interval,
    takes_latest bool NOT NULL DEFAULT false
);
COMMENT ON TABLE converge.quarantine_rules IS
    'tables whose quarantined rows are removed automatically';

CREATE FUNCTION converge.unite_always("table" regclass, columns text[] DEFAULT '{}') RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite_always';
COMMENT ON FUNCTION converge.unite_always(regclass, text[]) IS
    'call converge.unite() automatically for quarantined rows that this node wrote; null turns '
    'this off';

CREATE FUNCTION converge.unite_latest_always("table" regclass, columns text[] DEFAULT '{}')
    RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unite_latest_always';
COMMENT ON FUNCTION converge.unite_latest_always(regclass, text[]) IS
    'call converge.unite_latest() automatically for quarantined rows; null turns this off';

CREATE FUNCTION converge_internal.received_until(node text) RETURNS timestamptz
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'received_until';
COMMENT ON FUNCTION converge_internal.received_until(text) IS
    'internal: the time up to which the writes of another member have arrived; else null';
REVOKE ALL ON FUNCTION converge_internal.received_until(text) FROM PUBLIC;

CREATE FUNCTION converge.discard_after("table" regclass, after interval) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'discard_after';
COMMENT ON FUNCTION converge.discard_after(regclass, interval) IS
    'automatically discard rows that have been quarantined on this node for this long; null turns '
    'this off';

CREATE FUNCTION converge_internal.split_pairs(relid oid) RETURNS SETOF jsonb
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 10 AS 'MODULE_PATHNAME', 'split_pairs';
COMMENT ON FUNCTION converge_internal.split_pairs(oid) IS
    'internal: quarantined rows that rules leave alone, since they conflict with another shop''s';
REVOKE ALL ON FUNCTION converge_internal.split_pairs(oid) FROM PUBLIC;

CREATE FUNCTION converge.end_quarantined() RETURNS int4
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'end_quarantined';
COMMENT ON FUNCTION converge.end_quarantined() IS
    'apply the rules for quarantined rows that are due; called by the manager';
REVOKE ALL ON FUNCTION converge.end_quarantined() FROM PUBLIC;
