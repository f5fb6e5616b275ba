-- The view converge.migration_locks: what the migrations of all nodes hold, and what they wait for.
-- See migration_locks.c.

CREATE FUNCTION converge_internal.get_migration_locks(OUT node_name text, OUT pid integer,
    OUT "table" regclass, OUT mode text, OUT state text, OUT since timestamptz,
    OUT waiting_sessions integer, OUT blocking_node text, OUT blocking_pid integer)
    RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED ROWS 10 AS 'MODULE_PATHNAME', 'get_migration_locks';
COMMENT ON FUNCTION converge_internal.get_migration_locks() IS
    'internal: the rows of converge.migration_locks';

CREATE VIEW converge.migration_locks AS SELECT * FROM converge_internal.get_migration_locks();
COMMENT ON VIEW converge.migration_locks IS
    'table locks that the migrations of all nodes hold or wait for, and the sessions that block '
    'them';
GRANT SELECT ON converge.migration_locks TO PUBLIC;
