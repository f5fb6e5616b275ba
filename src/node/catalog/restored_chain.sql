-- What a dump has for the group that is created from it; see src/node/catalog/restored_chain.h.

CREATE TABLE converge.restored_branches (
    node_name text NOT NULL,
    owns text[],                -- null for a node that is no branch
    number int4,                -- its sequence offset, if that is known
    total int4,
    declared_at int8
);
ALTER TABLE converge.restored_branches REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_branches IS
    'internal: the branches and sequence offsets of a dump, until this database creates a group';

CREATE TABLE converge.restored_removals (node_name text NOT NULL, replica_id text NOT NULL);
ALTER TABLE converge.restored_removals REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_removals IS
    'internal: the removed branches of a dump, until this database creates a group';

CREATE TABLE converge.restored_options (
    schema_name text NOT NULL,
    table_name text NOT NULL,
    key_name text,              -- an index; this and the options are null for a local table
    on_delete int2 CHECK (on_delete BETWEEN 0 AND 2),
    granularity int2 CHECK (granularity BETWEEN 0 AND 1)
);
ALTER TABLE converge.restored_options REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_options IS
    'internal: the keys and options of the tables of a dump, until this database creates a group';

CREATE TABLE converge.restored_blocks (
    schema_name text NOT NULL,
    sequence_name text NOT NULL
);
ALTER TABLE converge.restored_blocks REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_blocks IS
    'internal: the sequences of a dump with blocks of ids, until this database creates a group';

CREATE TABLE converge.restored_common (table_name text NOT NULL);
ALTER TABLE converge.restored_common REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_common IS
    'internal: the tables of a dump that all nodes have, until this database creates a group';

CREATE TABLE converge.restored_guards (table_name text NOT NULL, index_name text NOT NULL);
ALTER TABLE converge.restored_guards REPLICA IDENTITY FULL;
COMMENT ON TABLE converge.restored_guards IS
    'internal: the globally unique indexes of a dump, until this database creates a group';

-- All who may dump must be able to read what the queries below do.
GRANT SELECT ON converge.restored_branches TO PUBLIC;
GRANT SELECT ON converge.restored_removals TO PUBLIC;
GRANT SELECT ON converge.restored_options TO PUBLIC;
GRANT SELECT ON converge.restored_blocks TO PUBLIC;
GRANT SELECT ON converge.restored_common TO PUBLIC;
GRANT SELECT ON converge.restored_guards TO PUBLIC;
GRANT SELECT ON converge.common_objects TO PUBLIC;
GRANT SELECT (sequence, step) ON converge.shared_sequences TO PUBLIC;
GRANT SELECT (node_name, replica_id, forgotten) ON converge.members TO PUBLIC;
GRANT SELECT (node_name, number, total) ON converge.own_numbers TO PUBLIC;
GRANT SELECT (node_name, number, total) ON converge.roster TO PUBLIC;
GRANT SELECT (relid, key_index, on_delete, granularity) ON converge.replicated TO PUBLIC;
GRANT SELECT (relid) ON converge.branch_access TO PUBLIC;
GRANT SELECT ON converge.replicated_schemas TO PUBLIC;

-- The nodes that were not removed.
SELECT pg_catalog.pg_extension_config_dump('converge.restored_branches',
    'WHERE false UNION SELECT node_name, owns, number, total, declared_at'
    ' FROM converge.branch_values'
    ' FULL JOIN (SELECT node_name, number, total FROM converge.own_numbers UNION'
    '   SELECT node_name, number, total FROM converge.roster WHERE number IS NOT NULL) o'
    '   USING (node_name)'
    ' WHERE node_name NOT IN (SELECT node_name FROM converge.members WHERE forgotten)'
    '   AND EXISTS (SELECT FROM converge.branch_values UNION ALL'
    '     SELECT FROM converge.branch_access)');

-- A closed shop may have yet to hear of these.
SELECT pg_catalog.pg_extension_config_dump('converge.restored_removals',
    'WHERE false UNION SELECT node_name, replica_id FROM converge.members'
    ' JOIN converge.branch_values USING (node_name) WHERE forgotten');

-- The tables that do not have their primary key and the default options, and the local ones.  In a
-- group without terms, those are the excluded tables, and all of a schema that is not replicated.
SELECT pg_catalog.pg_extension_config_dump('converge.restored_options',
    'WHERE false UNION SELECT n.nspname::text, t.relname::text, k.relname::text, r.on_delete,'
    '   r.granularity'
    ' FROM pg_catalog.pg_class t JOIN pg_catalog.pg_namespace n ON n.oid = t.relnamespace'
    '   LEFT JOIN converge.replicated r ON r.relid = t.oid'
    '   LEFT JOIN pg_catalog.pg_class k ON k.oid = r.key_index'
    '   LEFT JOIN pg_catalog.pg_index i ON i.indexrelid = r.key_index'
    ' WHERE n.nspname !~ ''^(pg_|converge(_internal)?$|information_schema$)'''
    '   AND t.relkind IN (''r'', ''p'') AND t.relpersistence = ''p'' AND NOT t.relispartition'
    '   AND (r.on_delete = 0 AND r.granularity = 0 AND i.indisprimary) IS NOT TRUE'
    '   AND (r.relid IS NOT NULL OR EXISTS (SELECT FROM converge.branch_values UNION ALL'
    '       SELECT FROM converge.branch_access)'
    '     OR EXISTS (SELECT FROM converge.roster) AND NOT EXISTS (SELECT'
    '       FROM converge.replicated_schemas s WHERE s.schema = n.oid AND NOT EXISTS (SELECT'
    '         FROM pg_catalog.unnest(s.exclude) x WHERE t.relname IN (x, pg_catalog.lower(x)))))');

SELECT pg_catalog.pg_extension_config_dump('converge.restored_blocks',
    'WHERE false UNION SELECT n.nspname::text, q.relname::text'
    ' FROM converge.shared_sequences s JOIN pg_catalog.pg_class q ON q.oid = s.sequence'
    '   JOIN pg_catalog.pg_namespace n ON n.oid = q.relnamespace'
    ' WHERE s.step NOT IN (1, -1)'
    '   AND EXISTS (SELECT FROM converge.branch_values UNION ALL'
    '     SELECT FROM converge.branch_access)');

-- Local tables and partitions, for which replicate() is sent only if all nodes have them.
SELECT pg_catalog.pg_extension_config_dump('converge.restored_common',
    'WHERE false UNION SELECT t.oid::pg_catalog.regclass::text'
    ' FROM converge.common_objects o JOIN pg_catalog.pg_class t'
    '   ON (t.tableoid, t.oid) = (o.classid, o.objid)'
    ' WHERE t.relkind IN (''r'', ''p'') AND t.oid NOT IN (SELECT relid FROM converge.replicated)'
    '   AND EXISTS (SELECT FROM converge.branch_values)');

SELECT pg_catalog.pg_extension_config_dump('converge.restored_guards',
    'WHERE false UNION SELECT table_name, index_name FROM converge.guards');
