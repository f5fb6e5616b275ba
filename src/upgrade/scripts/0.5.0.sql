--- begin
\echo Use "ALTER EXTENSION pg_converge UPDATE TO '0.5.0'" to load this file. \quit

-- Make sure that nobody else has put an object into the schema that we might call.
CREATE FUNCTION converge.check_schema() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'check_schema';
SELECT converge.check_schema();
DROP FUNCTION converge.check_schema();
--- before CREATE VIEW converge.readable_states
ALTER TABLE converge.states ADD COLUMN deleted boolean NOT NULL DEFAULT false;
--- end
-- converge.quarantine_commands() has taken their place.
DROP FUNCTION converge.unite_commands(regclass);
DROP VIEW converge.duplicate_rows;
-- The keys of rows are not public, and converge.states says whether there are any yet.
DO $$
BEGIN
    IF NOT pg_catalog.has_table_privilege('public', 'converge.states', 'SELECT') THEN
        REVOKE SELECT ON converge.state_packs FROM PUBLIC;
    END IF;
END
$$;

-- Earlier releases kept no list of the sequences that they share, and left some out.
CREATE FUNCTION converge.list_sequences() RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'list_sequences';
SELECT converge.list_sequences();
DROP FUNCTION converge.list_sequences();
