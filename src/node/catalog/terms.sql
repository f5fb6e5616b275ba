-- The terms of branches; see src/node/catalog/terms.h.

-- This table is replicated like any other, but the install script creates it.
CREATE TABLE converge.branch_values (
    node_name text PRIMARY KEY,
    owns text[] NOT NULL,
    declared_at int8 NOT NULL DEFAULT 0,    -- the timestamp of "owns"
    ordered_at int8 NOT NULL DEFAULT 0,     -- this and the next columns: see orders.h
    followed_at int8 NOT NULL DEFAULT 0,
    ids_before int4 NOT NULL DEFAULT 0,
    ignore_commands bool NOT NULL DEFAULT false,
    was_full bool NOT NULL DEFAULT false,
    ignore_states bool NOT NULL DEFAULT false,
    _converge converge.row_state
);
COMMENT ON TABLE converge.branch_values IS
    'internal: the branches and the values that they own; see converge.branches';
CREATE FUNCTION converge_internal.branch_values_changed() RETURNS trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'branch_values_changed';
COMMENT ON FUNCTION converge_internal.branch_values_changed() IS
    'internal: trigger that makes all sessions read the terms again';
CREATE TRIGGER changed AFTER INSERT OR UPDATE OR DELETE ON converge.branch_values
    FOR EACH ROW EXECUTE FUNCTION converge_internal.branch_values_changed();
ALTER TABLE converge.branch_values ENABLE ALWAYS TRIGGER changed;
@replicated_table table=branch_values keys=1
GRANT SELECT ON converge.branch_values TO PUBLIC;

-- See orders.h.
CREATE TABLE converge.own_order (
    singleton bool PRIMARY KEY DEFAULT true CHECK (singleton),
    followed_at int8 NOT NULL DEFAULT 0,
    last_dropped int8 NOT NULL DEFAULT 0,
    start bytea NOT NULL DEFAULT '',
    lost_commands text[] NOT NULL DEFAULT '{}'
);
COMMENT ON TABLE converge.own_order IS
    'internal: how far this branch is with the order to be reinitialized';

CREATE TABLE converge.branch_access (
    relid oid PRIMARY KEY,
    read int2 NOT NULL,         -- a CvgReach
    write int2 NOT NULL,
    split_column int2 NOT NULL, -- its attribute number, or 0
    deletes bool NOT NULL,
    set_at int8 NOT NULL,
    set_by text NOT NULL,
    flags int2 NOT NULL DEFAULT 0   -- see cvg_access_flags()
);
COMMENT ON TABLE converge.branch_access IS
    'internal: what branches may do in each table; see converge.branch_tables';

CREATE TABLE converge.stale_tables (
    relid oid NOT NULL,
    marked_at int8 NOT NULL
);
CREATE INDEX stale_tables_relid_idx ON converge.stale_tables (relid);
ALTER TABLE converge.stale_tables REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.stale_tables IS
    'internal: the tables that this branch has to copy again, because its terms have changed';

CREATE FUNCTION converge_internal.reads_label(label text, owns text[], nulls bool, has_reader bool)
    RETURNS bool LANGUAGE C IMMUTABLE STRICT PARALLEL SAFE AS 'MODULE_PATHNAME', 'reads_label';
COMMENT ON FUNCTION converge_internal.reads_label(text, text[], bool, bool) IS
    'internal: does a branch with these values read the rows that have a label?';
