--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.9.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();

ALTER TABLE converge.comparisons ADD last_sqlstate text, ADD voters text[];
ALTER TABLE converge.damage ADD kind text NOT NULL DEFAULT 'index';

-- Apply locks these tables in either order, so do not wait for one while holding the other.
DO $$
DECLARE
    tables pg_catalog.text[] := '{conflict_log,loss_log}';
BEGIN
    LOOP
        BEGIN
            EXECUTE pg_catalog.format('LOCK converge.%I; LOCK converge.%I NOWAIT', VARIADIC tables);
            EXIT;
        EXCEPTION WHEN lock_not_available THEN
            tables := ARRAY[tables[2], tables[1]];
        END;
    END LOOP;
END $$;
ALTER TABLE converge.loss_log ADD birth int8 NOT NULL DEFAULT 0,
    ADD defined_at int8 NOT NULL DEFAULT 0, ADD belongs_to jsonb,
    ADD key_tag int8 NOT NULL DEFAULT 0, ADD other_tag int8 NOT NULL DEFAULT 0;
ALTER TABLE converge.conflict_log ADD birth int8 NOT NULL DEFAULT 0,
    ADD defined_at int8 NOT NULL DEFAULT 0, ADD key_tag int8 NOT NULL DEFAULT 0,
    ADD is_harmless bool NOT NULL DEFAULT false;
ALTER TABLE converge.united_changes ADD old_tag int8 NOT NULL DEFAULT 0,
    ADD new_tag int8 NOT NULL DEFAULT 0;

--- end
-- Tables that may differ on purpose are in doubt, and votes from before doubts are void.
DELETE FROM converge.damage WHERE outvoted OPERATOR(pg_catalog.>) 0;
INSERT INTO converge.doubts SELECT relid FROM converge_internal.doubts_to_inherit;

DROP FUNCTION converge_internal.digest_of(pg_catalog.jsonb, pg_catalog.text[]);

-- The change log may have values of earlier erasures.
INSERT INTO converge.pending_erasures (id, unfinished)
    SELECT id, false FROM converge.notes WHERE kind OPERATOR(pg_catalog.=) 'erasure' LIMIT 1;

-- 0.8.0 has passed over the erasures of upgraded nodes.
INSERT INTO converge.pending_erasures (id, unfinished)
    SELECT id, true FROM converge.notes WHERE kind OPERATOR(pg_catalog.=) 'row_erasure';

CREATE FUNCTION converge.convert_old_keys() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'convert_old_keys';
SELECT converge.convert_old_keys();
DROP FUNCTION converge.convert_old_keys();

DROP FUNCTION converge_internal.has_rights_to_move(converge.bcounter),
    converge_internal.move_rights(converge.bcounter);
