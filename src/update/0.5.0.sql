--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.5.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();
--- end
-- converge.quarantine_commands() has taken their place.
DROP FUNCTION converge.unite_commands(regclass);
DROP VIEW converge.duplicate_rows;

-- Earlier releases kept no list of the sequences that they share, and left some out.
CREATE FUNCTION converge.list_sequences() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'list_sequences';
SELECT converge.list_sequences();
DROP FUNCTION converge.list_sequences();
