--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '2.1.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

DROP VIEW converge_internal.finding_branch_outdated;
