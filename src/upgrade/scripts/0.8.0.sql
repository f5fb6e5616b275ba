--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.8.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

--- end
-- Earlier releases forgot writes by hand at the next comparison.  A vote must not undo those.
INSERT INTO converge.local_writes
    SELECT DISTINCT d.relid, true, 'epoch'::pg_catalog.timestamptz
    FROM converge.found_differences d;
