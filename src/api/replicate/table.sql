-- Replicated tables: administration.

CREATE FUNCTION converge.replicate("table" regclass, key name DEFAULT NULL,
    granularity text DEFAULT 'column', on_delete text DEFAULT 'lww', state text DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_checked';
COMMENT ON FUNCTION converge.replicate(regclass, name, text, text, text) IS
    'replicate a table; "key" names the unique index that identifies rows (default: the primary '
    'key), "state" is column or outside (default: converge.default_state)';

CREATE FUNCTION converge.replicate_from("table" regclass, node text, key name DEFAULT NULL,
    granularity text DEFAULT 'column', on_delete text DEFAULT 'lww', state text DEFAULT NULL)
    RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_from';
COMMENT ON FUNCTION converge.replicate_from(regclass, text, name, text, text, text) IS
    'replicate a table with the rows of one node: a peer''s in place of those here, or this '
    'node''s although peers do not answer';

CREATE FUNCTION converge.obstacles(tables regclass[], OUT "table" regclass, OUT refused boolean,
    OUT sqlstate text, OUT message text, OUT detail text, OUT hint text) RETURNS SETOF record
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'obstacles';
COMMENT ON FUNCTION converge.obstacles(regclass[]) IS
    'list why replicate() would reject these tables and which limitations would apply; changes '
    'nothing';

CREATE FUNCTION converge.change_key("table" regclass, key name DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'change_key_checked';
COMMENT ON FUNCTION converge.change_key(regclass, name) IS
    'change the key of a replicated table on all nodes to another unique index, by default the '
    'primary key';

CREATE TABLE converge.key_holds (
    relid oid NOT NULL,
    node text NOT NULL,
    stamp int8 NOT NULL,
    PRIMARY KEY (relid, stamp, node)
);
COMMENT ON TABLE converge.key_holds IS
    'tables whose writers wait on this node while another node is changing their key';

CREATE FUNCTION converge_internal.key_holder("table" oid) RETURNS text
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'key_holder';
COMMENT ON FUNCTION converge_internal.key_holder(oid) IS
    'internal: the node that is changing the key of a table, if any';

CREATE FUNCTION converge.move_state("table" regclass, place text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'move_state';
COMMENT ON FUNCTION converge.move_state(regclass, text) IS
    'move the row states of a replicated table on this node to a column or outside the table';

CREATE FUNCTION converge.state("row" anyelement) RETURNS converge.row_version
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'state';
COMMENT ON FUNCTION converge.state(anyelement) IS
    'state of a row of a replicated table, as in SELECT converge.state(t) FROM t';

CREATE FUNCTION converge_internal.state("row" anyelement) RETURNS converge.row_state
    LANGUAGE C STABLE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'state';
COMMENT ON FUNCTION converge_internal.state(anyelement) IS
    'internal: converge.state() for the views that were created before release 2.0.0';

CREATE TABLE converge.replicated_schemas (
    schema oid PRIMARY KEY,
    exclude name[] NOT NULL
);
COMMENT ON TABLE converge.replicated_schemas IS
    'schemas whose new tables are replicated, and the tables that are excluded';

CREATE FUNCTION converge.replicate_schema(schema name, exclude name[] DEFAULT NULL,
    future boolean DEFAULT NULL) RETURNS SETOF regclass
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'replicate_schema_checked';
COMMENT ON FUNCTION converge.replicate_schema(name, name[], boolean) IS
    'replicate all permanent tables of a schema except those in "exclude"; "future" includes '
    'tables created later';

CREATE FUNCTION converge.unreplicate("table" regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'unreplicate';
COMMENT ON FUNCTION converge.unreplicate(regclass) IS
    'stop replicating a table on this node; its rows and strategies are kept';

CREATE FUNCTION converge.make_local("table" regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'make_local';
COMMENT ON FUNCTION converge.make_local(regclass) IS
    'stop replicating a table on all nodes; each keeps the rows that it has';

CREATE FUNCTION converge.set_table_options("table" regclass, granularity text DEFAULT NULL,
    on_delete text DEFAULT NULL) RETURNS void
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_table_options';
COMMENT ON FUNCTION converge.set_table_options(regclass, text, text) IS
    'change how conflicts in a replicated table are resolved, on all nodes';

CREATE FUNCTION converge.set_strategy("table" regclass, column_name name, strategy text) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'set_strategy';
COMMENT ON FUNCTION converge.set_strategy(regclass, name, text) IS
    'set how concurrent writes to a column are merged';

CREATE FUNCTION converge_internal.initial_state() RETURNS converge.row_state
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'initial_state';
COMMENT ON FUNCTION converge_internal.initial_state() IS
    'internal: row state of a row that exists when replicate() is called';

CREATE VIEW converge.tables AS
    SELECT r.relid::pg_catalog.regclass AS "table",
        CASE WHEN i.keyless THEN NULL ELSE i.indexrelid::pg_catalog.regclass END AS key,
        i.keyless,
        CASE r.granularity WHEN 0 THEN 'column' ELSE 'row' END AS granularity,
        CASE r.on_delete WHEN 0 THEN 'lww' WHEN 1 THEN 'delete_wins' ELSE 'update_wins' END AS on_delete,
        (SELECT pg_catalog.array_agg(g.columns ORDER BY g.columns)
            FROM (SELECT pg_catalog.string_agg(pg_catalog.quote_ident(c.attname), ', ' ORDER BY c.attname) AS columns
                FROM converge.replicated_columns c
                WHERE c.relid OPERATOR(pg_catalog.=) r.relid GROUP BY c.unit) g) AS column_groups,
        (SELECT pg_catalog.count(*) OPERATOR(pg_catalog.=) 3 FROM pg_catalog.pg_trigger t
            WHERE t.tgrelid OPERATOR(pg_catalog.=) r.relid AND t.tgenabled IN ('O', 'A')
            AND t.tgname IN ('~~converge_stamp', '!converge_capture', '~~converge_truncate')) AS capturing,
        r.since,
        (SELECT pg_catalog.count(*) FROM converge.quarantine q
            WHERE q.relid OPERATOR(pg_catalog.=) r.relid) AS rows_set_aside,
        CASE WHEN EXISTS (SELECT FROM converge.states s WHERE s.relid OPERATOR(pg_catalog.=) r.relid
            AND s.keyhash OPERATOR(pg_catalog.=) pg_catalog.int8 '-9223372036854775808'
            AND s.key OPERATOR(pg_catalog.=) '') THEN 'outside' ELSE 'column' END AS state
    FROM converge.replicated r
    -- the recorded index, or the one that REINDEX CONCURRENTLY has just put in its place
    LEFT JOIN LATERAL (SELECT x.indexrelid, x.indkey[0] OPERATOR(pg_catalog.=) 0 AS keyless
        FROM pg_catalog.pg_index x WHERE x.indrelid OPERATOR(pg_catalog.=) r.relid
            AND (x.indexrelid OPERATOR(pg_catalog.=) r.key_index OR x.indpred IS NULL
                AND (x.indisunique AND x.indimmediate OR x.indkey[0] OPERATOR(pg_catalog.=) 0)
                AND (x.indkey::pg_catalog.int2[])[0:x.indnkeyatts OPERATOR(pg_catalog.-) 1]
                    OPERATOR(pg_catalog.=) r.key_columns)
        ORDER BY x.indisvalid DESC, x.indexrelid OPERATOR(pg_catalog.=) r.key_index DESC,
            x.indexrelid DESC LIMIT 1) i ON true
    WHERE NOT EXISTS (SELECT FROM pg_catalog.pg_class c WHERE c.oid OPERATOR(pg_catalog.=) r.relid
        AND c.relnamespace OPERATOR(pg_catalog.=) 'converge'::pg_catalog.regnamespace);
COMMENT ON VIEW converge.tables IS 'replicated tables of this node';
COMMENT ON COLUMN converge.tables."table" IS 'replicated table';
COMMENT ON COLUMN converge.tables.key IS
    'unique index that identifies rows; null if the table has no key';
COMMENT ON COLUMN converge.tables.keyless IS
    'whether rows are identified by their first write instead of a key';
COMMENT ON COLUMN converge.tables.granularity IS 'unit of conflict resolution: column or row';
COMMENT ON COLUMN converge.tables.on_delete IS
    'how a conflict between a delete and an update is resolved';
COMMENT ON COLUMN converge.tables.column_groups IS
    'columns that are merged together because they share a constraint';
COMMENT ON COLUMN converge.tables.capturing IS
    'false if the triggers are disabled, so that local changes are not replicated';
COMMENT ON COLUMN converge.tables.since IS 'time when replicate() was called on this node';
COMMENT ON COLUMN converge.tables.rows_set_aside IS
    'number of quarantined rows; see converge.quarantined_rows';
COMMENT ON COLUMN converge.tables.state IS 'where row states are stored: column or outside';

CREATE FUNCTION converge.holds(request bytea) RETURNS bytea
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'holds';
COMMENT ON FUNCTION converge.holds(bytea) IS
    'peer protocol: summary of the rows or the history of the given tables';

-- Partitions.

CREATE FUNCTION converge.partition_start() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'partition_start';
COMMENT ON FUNCTION converge.partition_start() IS
    'event trigger: removes rows that belong in a new partition from the default partition';

CREATE FUNCTION converge.partition_end() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'partition_end';
COMMENT ON FUNCTION converge.partition_end() IS
    'event trigger: inserts those rows into the new partition, and tracks detached partitions';

CREATE EVENT TRIGGER converge_partition_start ON ddl_command_start
    WHEN TAG IN ('ALTER TABLE', 'CREATE TABLE')
    EXECUTE FUNCTION converge.partition_start();
COMMENT ON EVENT TRIGGER converge_partition_start IS
    'prepares the default partition for a new partition of a replicated table';
ALTER EVENT TRIGGER converge_partition_start ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_partition_end ON ddl_command_end
    WHEN TAG IN ('ALTER TABLE', 'CREATE TABLE')
    EXECUTE FUNCTION converge.partition_end();
COMMENT ON EVENT TRIGGER converge_partition_end IS
    'tracks partitions of replicated tables that are created, attached, or detached';
ALTER EVENT TRIGGER converge_partition_end ENABLE ALWAYS;

CREATE FUNCTION converge.written_detached() RETURNS trigger
    LANGUAGE C VOLATILE AS 'MODULE_PATHNAME', 'written_detached';
COMMENT ON FUNCTION converge.written_detached() IS
    'trigger: marks rows written to a detached partition, to be replicated when it is attached';

-- Subscriptions of the server.

CREATE FUNCTION converge.capture_subscriptions("table" regclass, capture boolean DEFAULT true) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'capture_subscriptions';
COMMENT ON FUNCTION converge.capture_subscriptions(regclass, boolean) IS
    'set whether writes of local subscriptions to a replicated table are sent to the other nodes';

CREATE FUNCTION converge.upgrade_triggers("table" regclass) RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'upgrade_triggers';
COMMENT ON FUNCTION converge.upgrade_triggers(regclass) IS
    'make a table that was replicated before release 0.6.0 follow converge.always_capture';
