-- Branches: members that hold and write only some rows.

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
