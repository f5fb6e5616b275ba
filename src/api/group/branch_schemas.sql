-- The access for branches of all tables in a schema.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.set_schema_access(schema name, by name, write text DEFAULT 'none',
    deletes bool DEFAULT NULL, nulls text DEFAULT NULL, others text DEFAULT NULL,
    future text DEFAULT 'none', preview bool DEFAULT false)
    RETURNS TABLE ("table" regclass, read text, write text, source text, reason text, command text)
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_schema_access';
COMMENT ON FUNCTION converge.set_schema_access(name, name, text, bool, text, text, text, bool) IS
    'set the access for branches of the tables in a schema, and of its future tables';
