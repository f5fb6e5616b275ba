--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.9.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

ALTER TABLE converge.comparisons ADD last_sqlstate text, ADD voters text[];
ALTER TABLE converge.damage ADD kind text NOT NULL DEFAULT 'index';

--- end
-- Tables that may differ on purpose are in doubt, and votes from before doubts are void.
DELETE FROM converge.damage WHERE outvoted OPERATOR(pg_catalog.>) 0;
INSERT INTO converge.doubts SELECT relid FROM converge_internal.doubts_to_inherit;

CREATE FUNCTION converge.convert_old_keys() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'convert_old_keys';
SELECT converge.convert_old_keys();
DROP FUNCTION converge.convert_old_keys();

DROP FUNCTION converge_internal.has_rights_to_move(converge.bcounter),
    converge_internal.move_rights(converge.bcounter);
