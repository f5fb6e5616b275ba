-- The rights of bounded counters, which rights_worker.c moves between nodes.

SET LOCAL search_path = pg_catalog, pg_temp;

-- This table is replicated like any other, but the install script creates it.
CREATE TABLE converge.wanted_rights (
    replica text,
    counter_replica text,
    counter_stamp int8,
    amount int8 NOT NULL,
    stamp int8 NOT NULL,
    _converge converge.row_state,
    PRIMARY KEY (replica, counter_replica, counter_stamp)
);
COMMENT ON TABLE converge.wanted_rights IS
    'internal: recent subtractions from bounded counters for which a node has lacked the rights';
@replicated_table table=wanted_rights keys=1,2,3

-- Columns depend on their type, and domains on their base type.
CREATE VIEW converge_internal.rights_columns AS
    WITH RECURSIVE types (oid) AS (
        SELECT 'converge.bcounter'::regtype::oid
        UNION
        SELECT d.objid FROM types t
            JOIN pg_depend d ON d.refclassid = 'pg_type'::regclass AND d.refobjid = t.oid
                AND d.classid = 'pg_type'::regclass
        WHERE (SELECT typbasetype FROM pg_type WHERE oid = d.objid) = t.oid)
    SELECT c.oid AS relid, r.relid::oid AS rootid, a.attname AS name,
        EXISTS (SELECT FROM converge.column_strategies s
            WHERE s.relid = r.relid AND s.attname = a.attname AND s.strategy = 'balanced')
            AS is_balanced
    FROM types t
        JOIN pg_depend d ON d.refclassid = 'pg_type'::regclass AND d.refobjid = t.oid
            AND d.classid = 'pg_class'::regclass
        JOIN pg_class c ON c.oid = d.objid AND c.relkind = 'r'
        JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum = d.objsubid AND a.attgenerated = ''
        JOIN converge.replicated r ON r.relid = COALESCE(pg_partition_root(c.oid)::oid, c.oid);
COMMENT ON VIEW converge_internal.rights_columns IS
    'internal: the bcounter columns of replicated tables and their partitions';

CREATE FUNCTION converge_internal.stranded_rights(OUT "table" regclass, OUT column_name text,
    OUT replica text, OUT heir text, OUT rows int8) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL UNSAFE ROWS 1 AS 'MODULE_PATHNAME', 'stranded_rights';
COMMENT ON FUNCTION converge_internal.stranded_rights() IS
    'internal: the replica ids that hold rights of bounded counters, and that no node uses';
