-- Branches: members that hold and write only some rows.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.set_branch_access("table" regclass, read text, write text DEFAULT 'none',
    by name DEFAULT NULL, deletes bool DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_branch_access';
COMMENT ON FUNCTION converge.set_branch_access(regclass, text, text, name, bool) IS
    'set which rows of a table the branches may read and write';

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

CREATE VIEW converge.branch_tables AS
    SELECT c.oid::regclass AS "table", a.read, a.write, s.attname AS by, a.deletes,
        a.is_set
    FROM converge.replicated r JOIN pg_class c ON c.oid = r.relid
        CROSS JOIN converge_internal.table_access(c.oid) AS a
        LEFT JOIN pg_attribute s ON s.attrelid = c.oid AND s.attnum = a.split_column
    WHERE c.relnamespace <> 'converge'::regnamespace::oid;
COMMENT ON VIEW converge.branch_tables IS
    'what branches may read and write in each replicated table';
GRANT SELECT ON converge.branch_tables TO PUBLIC;
