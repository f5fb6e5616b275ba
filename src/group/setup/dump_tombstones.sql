-- The tombstones in the dump of a chain; see dump_tombstones.c.

SET LOCAL search_path = pg_catalog, pg_temp;

-- All who may dump must be able to read this table, so it stays empty.
CREATE TABLE converge.dumped_tombstones (
    relid converge.relation NOT NULL,
    key bytea NOT NULL,
    state converge.row_state NOT NULL,
    CONSTRAINT stays_empty CHECK (false)
);
ALTER TABLE converge.dumped_tombstones REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.dumped_tombstones IS
    'internal: passes the tombstones of a dump on to converge.restored_tombstones';
GRANT SELECT ON converge.dumped_tombstones TO PUBLIC;

CREATE TABLE converge.restored_tombstones (LIKE converge.dumped_tombstones);
ALTER TABLE converge.restored_tombstones REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_tombstones IS
    'internal: the tombstones of a dump, until this database creates a group';

CREATE FUNCTION converge_internal.restore_tombstone() RETURNS trigger
    LANGUAGE plpgsql SET search_path TO pg_catalog, pg_temp
    AS $$
BEGIN
    INSERT INTO converge.restored_tombstones SELECT NEW.* WHERE NEW.relid::oid <> 0;
    RETURN NULL;
END
$$;
COMMENT ON FUNCTION converge_internal.restore_tombstone() IS
    'internal: trigger that keeps a tombstone of a dump, if its table exists';
CREATE TRIGGER pass_on BEFORE INSERT ON converge.dumped_tombstones
    FOR EACH ROW EXECUTE FUNCTION converge_internal.restore_tombstone();
ALTER TABLE converge.dumped_tombstones ENABLE ALWAYS TRIGGER pass_on;

CREATE FUNCTION converge_internal.tombstones_to_dump(OUT relid oid, OUT key bytea,
    OUT state converge.row_state) RETURNS SETOF record
    LANGUAGE C STABLE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'tombstones_to_dump';
COMMENT ON FUNCTION converge_internal.tombstones_to_dump() IS
    'internal: the tombstones of the tables whose rows the calling pg_dump includes';
SELECT pg_catalog.pg_extension_config_dump('converge.dumped_tombstones',
    'WHERE false UNION ALL SELECT relid::pg_catalog.regclass::text::converge.relation, key, state'
    ' FROM converge_internal.tombstones_to_dump()');
