-- Key-value stores, and the nodes that own each key.  See store.c.

-- This table is replicated like any other, but the install script creates it.
CREATE TABLE converge.placement (
    table_name text PRIMARY KEY,
    copies int4 NOT NULL,
    _converge converge.row_state
);
COMMENT ON TABLE converge.placement IS
    'number of nodes that own each key of a store; see converge.set_copies()';
CREATE TRIGGER invalidate AFTER INSERT OR UPDATE OR DELETE ON converge.placement
    FOR EACH ROW EXECUTE FUNCTION converge.invalidate();
ALTER TABLE converge.placement ENABLE ALWAYS TRIGGER invalidate;
@replicated_table table=placement keys=1
GRANT SELECT ON converge.placement TO PUBLIC;

CREATE FUNCTION converge.set_copies(store regclass, copies int4) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_copies';
COMMENT ON FUNCTION converge.set_copies(regclass, int4) IS
    'set the number of nodes that own each key of a store, on all nodes; the default is all nodes';

CREATE FUNCTION converge.owners(key text, copies int4 DEFAULT 3) RETURNS SETOF text
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE ROWS 3 AS 'MODULE_PATHNAME', 'owners';
COMMENT ON FUNCTION converge.owners(text, int4) IS
    'nodes that own a key, in order of preference';

CREATE FUNCTION converge.stat_get_ring(OUT node text, OUT datacenter text, OUT rack text,
    OUT share float8, OUT points int4)
    RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL UNSAFE ROWS 5 AS 'MODULE_PATHNAME', 'stat_get_ring';
COMMENT ON FUNCTION converge.stat_get_ring() IS 'see the view converge.ring';
CREATE VIEW converge.ring AS SELECT * FROM converge.stat_get_ring();
COMMENT ON VIEW converge.ring IS
    'nodes of the hash ring, and the fraction of keys that each owns first';
GRANT SELECT ON converge.ring TO PUBLIC;

-- No reader gets the default of "context".  It stands for all versions that this node has.
CREATE FUNCTION converge.store_put(store regclass, key text, value jsonb,
    context converge.mvreg DEFAULT '[] seen {~stored 1}',
    level text DEFAULT NULL) RETURNS converge.mvreg
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'store_put';
COMMENT ON FUNCTION converge.store_put(regclass, text, jsonb, converge.mvreg, text) IS
    'write a value that replaces those in the context; commit waits for the consistency level '
    'among the owners of the key';

CREATE FUNCTION converge.store_get(store regclass, key text, level text DEFAULT NULL)
    RETURNS converge.mvreg
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'store_get';
COMMENT ON FUNCTION converge.store_get(regclass, text, text) IS
    'read all concurrent values of a key, and the context for the next store_put()';
