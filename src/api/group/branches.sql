-- Branches: members that hold and write only some rows.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.set_branch_access("table" regclass, read text, write text DEFAULT 'none',
    by name DEFAULT NULL, deletes bool DEFAULT NULL, through text DEFAULT NULL,
    nulls text DEFAULT NULL, also_read_by name DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_branch_access';
COMMENT ON FUNCTION converge.set_branch_access(regclass, text, text, name, bool, text, text, name)
    IS 'set which rows of a table the branches may read and write';

CREATE FUNCTION converge_internal.set_access_by_rule("table" regclass, read text,
    write text DEFAULT 'none', by name DEFAULT NULL, deletes bool DEFAULT NULL,
    through text DEFAULT NULL, nulls text DEFAULT NULL, also_read_by name DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_access_by_rule';
COMMENT ON FUNCTION converge_internal.set_access_by_rule(regclass, text, text, name, bool, text,
    text, name) IS 'internal: set_branch_access() for set_schema_access()';

CREATE FUNCTION converge_internal.restore_label("table" regclass, read text, write text,
    deletes bool, flags int4) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'restore_label';
COMMENT ON FUNCTION converge_internal.restore_label(regclass, text, text, bool, int4) IS
    'internal: set_branch_access() for a table that a dump has given a label';

CREATE FUNCTION converge.add_branch(name text, owns text[]) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'add_branch';
COMMENT ON FUNCTION converge.add_branch(text, text[]) IS
    'declare a branch, or replace the values that it owns';
REVOKE ALL ON FUNCTION converge.add_branch(text, text[]) FROM PUBLIC;

CREATE FUNCTION converge.reinitialize_branches(names text[] DEFAULT NULL,
    ignore_commands bool DEFAULT false, ignore_states bool DEFAULT false) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'reinitialize_branches';
COMMENT ON FUNCTION converge.reinitialize_branches(text[], bool, bool) IS
    'have branches take the office''s rows anew, and hand in what it lacks';
REVOKE ALL ON FUNCTION converge.reinitialize_branches(text[], bool, bool) FROM PUBLIC;

CREATE FUNCTION converge.branch_value() RETURNS text
    LANGUAGE C STABLE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'branch_value';
COMMENT ON FUNCTION converge.branch_value() IS 'the main value of this branch';

CREATE FUNCTION converge_internal.table_access("table" regclass, OUT read text, OUT write text,
    OUT split_column int2, OUT deletes bool, OUT is_set bool, OUT is_label bool, OUT nulls text,
    OUT has_reader bool, OUT by_rule bool)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'table_access';
COMMENT ON FUNCTION converge_internal.table_access(regclass) IS
    'internal: see the view converge.branch_tables';

CREATE FUNCTION converge_internal.label_arguments("table" regclass, OUT by name, OUT through text,
    OUT also_read_by name)
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'label_arguments';
COMMENT ON FUNCTION converge_internal.label_arguments(regclass) IS
    'internal: see the view converge.branch_tables';

CREATE FUNCTION converge_internal.label_parents("table" regclass)
    RETURNS TABLE (parent regclass, columns name[], parent_columns name[])
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE ROWS 2 AS 'MODULE_PATHNAME', 'label_parents';
COMMENT ON FUNCTION converge_internal.label_parents(regclass) IS
    'internal: the tables from which the rows of a child take their labels';

CREATE VIEW converge.branch_tables AS
    SELECT c.oid::regclass AS "table", a.read, a.write,
        CASE WHEN l.through IS NULL THEN coalesce(l.by, s.attname) END AS by, a.deletes, a.is_set,
        l.through, CASE WHEN l.through IS NULL THEN a.nulls END AS nulls, l.also_read_by, a.by_rule
    FROM converge.replicated r JOIN pg_class c ON c.oid = r.relid
        CROSS JOIN converge_internal.table_access(c.oid) AS a
        LEFT JOIN converge_internal.label_arguments(CASE WHEN a.is_label THEN c.oid END) l ON true
        LEFT JOIN pg_attribute s ON s.attrelid = c.oid AND s.attnum = a.split_column
    WHERE c.relnamespace <> 'converge'::regnamespace::oid;
COMMENT ON VIEW converge.branch_tables IS
    'what branches may read and write in each replicated table';
GRANT SELECT ON converge.branch_tables TO PUBLIC;
