-- What the replicated tables of this node were: entries keep the definition
-- of their time, and are read with it (src/schema/history/history.c).

CREATE TABLE converge.column_history (
    relid oid NOT NULL,
    attnum int2 NOT NULL,
    attname name NOT NULL,
    type_name text NOT NULL,
    unit int8 NOT NULL,
    since int8 NOT NULL,
    fill bytea,
    derived text,
    number int4 NOT NULL DEFAULT 0
);
CREATE INDEX column_history_relid_idx ON converge.column_history (relid);
COMMENT ON TABLE converge.column_history IS
    'names and types that columns of replicated tables have had';

CREATE TABLE converge.former_columns (
    relid oid NOT NULL,
    attnum int2 NOT NULL,
    replica text NOT NULL,
    since int8 NOT NULL,
    renewed bool NOT NULL
);
CREATE INDEX former_columns_relid_idx ON converge.former_columns (relid);
COMMENT ON TABLE converge.former_columns IS
    'columns that were dropped and added again, and for which changes to the former column can '
    'still arrive';
COMMENT ON COLUMN converge.former_columns.renewed IS
    'whether the replica has the new column, while its earlier changes are still in transit';

CREATE TABLE converge.table_history (
    relid oid NOT NULL,
    schema_name name NOT NULL,
    table_name name NOT NULL,
    since int8 NOT NULL,
    gone int8 NOT NULL,
    passed int8 NOT NULL,
    number int4 NOT NULL DEFAULT 0
);
CREATE INDEX table_history_relid_idx ON converge.table_history (relid);
CREATE INDEX table_history_name_idx ON converge.table_history (schema_name, table_name, gone DESC);
COMMENT ON TABLE converge.table_history IS 'names that replicated tables have had';
COMMENT ON COLUMN converge.table_history.number IS
    'generation of the table with this name; 0 or less if recorded before table descriptions '
    'included it';
COMMENT ON COLUMN converge.table_history.passed IS
    'remote changes skipped since the table was dropped or unreplicated on this node';

-- Dumped, and so readable by all who may dump the database.
CREATE TABLE converge.gone_tables (
    schema_name name NOT NULL,
    table_name name NOT NULL,
    gone int8 NOT NULL,
    PRIMARY KEY (schema_name, table_name)
);
COMMENT ON TABLE converge.gone_tables IS
    'dropped replicated tables, for which remote changes are skipped, even after restoring a dump';
GRANT SELECT ON converge.gone_tables TO PUBLIC;
SELECT pg_catalog.pg_extension_config_dump('converge.gone_tables', '');
