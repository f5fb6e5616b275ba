--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '2.0.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();
ALTER TABLE converge.dumped_horizons ADD stable converge.vclock, ADD dumped_at int8;
ALTER TABLE converge.branch_access ADD flags int2 NOT NULL DEFAULT 0;
-- This function gets more parameters.
DROP FUNCTION converge.set_branch_access(pg_catalog.regclass, pg_catalog.text, pg_catalog.text,
    pg_catalog.name, pg_catalog.bool);
-- This function gets more columns.  The view that calls it is replaced before it is dropped.
ALTER FUNCTION converge_internal.table_access(pg_catalog.regclass) RENAME TO former_table_access;
--- before CREATE VIEW converge.branch_tables
COMMENT ON FUNCTION converge_internal.table_access(regclass) IS
    'internal: see the view converge.branch_tables';
--- before CREATE FUNCTION converge.row_state_value_alike(
-- The classes that go by states remain for the indexes, partitions and views that use them.  Their
-- equality now joins by merging (types/templates/equality.sql), and the plain = by the new classes.
WITH former AS (
    UPDATE pg_catalog.pg_opclass c SET opcdefault = false
    FROM pg_catalog.pg_type t
    WHERE t.oid OPERATOR(pg_catalog.=) c.opcintype AND t.typname OPERATOR(pg_catalog.<>) 'vclock'
        AND c.opcnamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace
        AND c.opcname OPERATOR(pg_catalog.=) pg_catalog.concat(t.typname, '_ops')
    RETURNING c.opcfamily)
UPDATE pg_catalog.pg_operator o SET oprcanhash = false, oprcanmerge = true
FROM former f JOIN pg_catalog.pg_amop m ON m.amopfamily OPERATOR(pg_catalog.=) f.opcfamily
WHERE o.oid OPERATOR(pg_catalog.=) m.amopopr AND o.oprcanhash;
UPDATE pg_catalog.pg_operator o SET oprcanhash = true, oprcanmerge = true
FROM pg_catalog.pg_proc p
WHERE p.oid OPERATOR(pg_catalog.=) o.oprcode
    AND p.prosupport OPERATOR(pg_catalog.=) 'converge.value_eq_support'::pg_catalog.regproc;
--- before CREATE FUNCTION converge.state(
-- A function cannot change its result type, and views may depend on this one.
ALTER FUNCTION converge.state(anyelement) SET SCHEMA converge_internal;
--- end
SET LOCAL search_path = pg_catalog, pg_temp;

DROP FUNCTION converge.value_eq_support(internal);
DROP FUNCTION converge_internal.horizons_for_dump();
DROP FUNCTION converge_internal.former_table_access(regclass);

-- The operators = and <> now ignore states.  Rebuild the indexes whose expressions use them.
DO $$
DECLARE
    index pg_catalog.regclass;
BEGIN
    FOR index IN
        SELECT DISTINCT i.indexrelid
        FROM pg_catalog.pg_proc p
            JOIN pg_catalog.pg_operator o ON o.oprcode = p.oid
            JOIN pg_catalog.pg_depend d
                ON (d.refclassid, d.refobjid) IN ((o.tableoid, o.oid), (p.tableoid, p.oid))
            JOIN pg_catalog.pg_class c ON (c.tableoid, c.oid) = (d.classid, d.objid)
            JOIN pg_catalog.pg_index i ON i.indexrelid = c.oid
        WHERE p.pronamespace = 'converge'::pg_catalog.regnamespace
            AND p.prosrc ~ '^reading_(eq|ne)$'
            AND c.relkind = 'i' AND c.relpersistence <> 't' AND i.indisvalid
    LOOP
        EXECUTE pg_catalog.format('REINDEX INDEX %s', index);
    END LOOP;
END
$$;
