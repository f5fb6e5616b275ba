-- Migrations that each node runs for itself, and that write replicated rows.
-- src/schema/ddl/local_migrations.c has the code.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.local_migrations (
    digest text PRIMARY KEY,
    relid oid NOT NULL,
    ran_at timestamptz NOT NULL DEFAULT pg_catalog.now(),
    reviewed bool NOT NULL DEFAULT false
);
COMMENT ON TABLE converge.local_migrations IS
    'internal: the latest migrations that were not replicated, and the tables that they wrote';

CREATE FUNCTION converge.acknowledge_migrations("table" regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'acknowledge_migrations';
COMMENT ON FUNCTION converge.acknowledge_migrations(regclass) IS
    'end the finding that migrations have written to a table on several nodes';
