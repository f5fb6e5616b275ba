--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.3.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

-- Columns and tables that share a name get numbers.  Renamed labels are now kept with their types.
ALTER TABLE converge.column_history ADD COLUMN number int4 NOT NULL DEFAULT 0;
ALTER TABLE converge.peer_facts ADD COLUMN settled text, ADD COLUMN settled_since timestamptz;
ALTER TABLE converge.table_history ADD COLUMN number int4 NOT NULL DEFAULT 0;
DROP TABLE converge.label_history;
