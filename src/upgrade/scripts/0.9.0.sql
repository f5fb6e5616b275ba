--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.9.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

--- end
CREATE FUNCTION converge.convert_old_keys() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'convert_old_keys';
SELECT converge.convert_old_keys();
DROP FUNCTION converge.convert_old_keys();

DROP FUNCTION converge_internal.has_rights_to_move(converge.bcounter),
    converge_internal.move_rights(converge.bcounter);
