--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.4.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();
--- end
-- Capture triggers that 0.2.0 created do not name the columns of their table's key.
CREATE FUNCTION converge.name_key_columns() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'name_key_columns';
SELECT converge.name_key_columns();
DROP FUNCTION converge.name_key_columns();

-- The rules of advise() are in converge.current_advice now.
DROP VIEW converge.advice_in_short, converge.advice, converge.column_advice, converge.unique_advice,
    converge.schema_advice;
