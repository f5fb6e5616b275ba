\echo Use "CREATE EXTENSION pg_converge" to load this file. \quit

-- Nobody else may have put something into the schema that we would call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

-- Objects live in schema converge, which the control file makes.
GRANT USAGE ON SCHEMA converge TO PUBLIC;

-- Views and functions that only the extension uses have a schema of their own.  There is no IF NOT
-- EXISTS, because an existing schema of this name might belong to any role.
CREATE SCHEMA converge_internal;
GRANT USAGE ON SCHEMA converge_internal TO PUBLIC;
COMMENT ON SCHEMA converge_internal IS 'helpers of pg_converge, which may change in any release';

