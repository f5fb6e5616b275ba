-- The rules of converge.set_schema_access(); see src/node/catalog/schema_rules.h.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE TABLE converge.schema_rules (
    schema oid,
    owner oid,
    set_at int8 NOT NULL,
    arguments jsonb NOT NULL,
    PRIMARY KEY (schema, owner)
);
COMMENT ON TABLE converge.schema_rules IS
    'internal: the rules for future tables; see converge.branch_schemas';
GRANT SELECT ON converge.schema_rules TO PUBLIC;

CREATE VIEW converge.branch_schemas AS
    SELECT n.nspname AS schema, o.rolname AS owner, a.by, a.write, a.deletes, a.nulls, a.others,
        a.future
    FROM converge.schema_rules r JOIN pg_namespace n ON n.oid = r.schema
        JOIN pg_roles o ON o.oid = r.owner,
        jsonb_to_record(r.arguments)
            a (by name, write text, deletes bool, nulls text, others text, future text);
COMMENT ON VIEW converge.branch_schemas IS
    'the arguments of the last converge.set_schema_access() for each schema and owner of tables';
GRANT SELECT ON converge.branch_schemas TO PUBLIC;

CREATE TABLE converge.unplaced_tables (
    relid oid PRIMARY KEY,
    created_at int8 NOT NULL,   -- 0 if that was not here, or before any rule
    reason text
);
COMMENT ON TABLE converge.unplaced_tables IS
    'internal: the tables that the rules for future tables have yet to place';

CREATE TABLE converge.restored_rules (
    schema_name text NOT NULL,
    owner_name text NOT NULL,
    set_at int8 NOT NULL,
    arguments jsonb NOT NULL
);
ALTER TABLE converge.restored_rules REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_rules IS
    'internal: the rules for future tables in a dump, until this database creates a group';
GRANT SELECT ON converge.restored_rules TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.restored_rules',
    'WHERE false UNION SELECT n.nspname::text, o.rolname::text, r.set_at, r.arguments'
    ' FROM converge.schema_rules r JOIN pg_catalog.pg_namespace n ON n.oid = r.schema'
    '   JOIN pg_catalog.pg_roles o ON o.oid = r.owner');
