-- Event triggers that keep replicated tables fit to be replicated.

CREATE FUNCTION converge.ddl_start() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_start';
COMMENT ON FUNCTION converge.ddl_start() IS
    'event trigger: checks new partitions and column type changes of replicated tables';

CREATE FUNCTION converge.ddl_end() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_end';
COMMENT ON FUNCTION converge.ddl_end() IS
    'event trigger: tracks and checks DDL on replicated tables';

CREATE FUNCTION converge.ddl_drop() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_drop';
COMMENT ON FUNCTION converge.ddl_drop() IS
    'event trigger: unregisters dropped tables and protects objects that replication requires';

CREATE EVENT TRIGGER converge_ddl_start ON ddl_command_start
    WHEN TAG IN ('ALTER TABLE')
    EXECUTE FUNCTION converge.ddl_start();
COMMENT ON EVENT TRIGGER converge_ddl_start IS
    'checks ATTACH PARTITION and column type changes on replicated tables';
ALTER EVENT TRIGGER converge_ddl_start ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_end ON ddl_command_end
    WHEN TAG IN ('ALTER TABLE', 'ALTER FOREIGN TABLE', 'ALTER TRIGGER', 'CREATE FOREIGN TABLE',
        'CREATE SCHEMA', 'CREATE TABLE', 'CREATE TRIGGER')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_end IS 'tracks and checks DDL on replicated tables';
ALTER EVENT TRIGGER converge_ddl_end ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_drop ON sql_drop
    EXECUTE FUNCTION converge.ddl_drop();
COMMENT ON EVENT TRIGGER converge_ddl_drop IS
    'unregisters dropped tables and protects objects that replication requires';
ALTER EVENT TRIGGER converge_ddl_drop ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_names ON ddl_command_end
    WHEN TAG IN ('ALTER DOMAIN', 'ALTER SCHEMA', 'ALTER SEQUENCE', 'ALTER TYPE')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_names IS
    'tracks renames of schemas and types that replicated tables use';
ALTER EVENT TRIGGER converge_ddl_names ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_made ON ddl_command_end
    WHEN TAG IN ('CREATE TABLE AS', 'SELECT INTO')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_made IS
    'replicates new tables of schemas that are replicated as a whole';
ALTER EVENT TRIGGER converge_ddl_made ENABLE ALWAYS;

CREATE EVENT TRIGGER converge_ddl_sequences ON ddl_command_end
    WHEN TAG IN ('CREATE SEQUENCE')
    EXECUTE FUNCTION converge.ddl_end();
COMMENT ON EVENT TRIGGER converge_ddl_sequences IS
    'applies the sequence offset of this node to new sequences';
ALTER EVENT TRIGGER converge_ddl_sequences ENABLE ALWAYS;

CREATE FUNCTION converge_internal.label_start() RETURNS event_trigger
    LANGUAGE C AS 'MODULE_PATHNAME', 'label_start';
COMMENT ON FUNCTION converge_internal.label_start() IS 'event trigger';

CREATE EVENT TRIGGER converge_ddl_label ON ddl_command_start
    WHEN TAG IN ('SECURITY LABEL')
    EXECUTE FUNCTION converge_internal.label_start();
COMMENT ON EVENT TRIGGER converge_ddl_label IS
    'accepts the labels in a dump where the library is not preloaded';
ALTER EVENT TRIGGER converge_ddl_label ENABLE ALWAYS;

CREATE FUNCTION converge_internal.pglogical_tables(OUT subscription text, OUT relid oid) RETURNS SETOF record
    LANGUAGE C VOLATILE PARALLEL RESTRICTED AS 'MODULE_PATHNAME', 'pglogical_tables';
COMMENT ON FUNCTION converge_internal.pglogical_tables() IS
    'internal: pglogical subscriptions and the tables that they have copied, if any';

-- schema/replicate/own_triggers.c says how the stamp trigger tells which writes are captured.
CREATE VIEW converge.subscribed_tables AS
    SELECT r.relid::pg_catalog.regclass AS "table", w.subscription,
        pg_catalog.bool_and(t.tgenabled OPERATOR(pg_catalog.=) 'A'
            AND t.tgnargs OPERATOR(pg_catalog.=) 0) AS captured
    FROM (SELECT s.subname::pg_catalog.text COLLATE pg_catalog."default" AS subscription, l.srrelid AS relid FROM pg_catalog.pg_subscription_rel l
            JOIN pg_catalog.pg_subscription s ON s.oid OPERATOR(pg_catalog.=) l.srsubid
        UNION ALL
        SELECT p.subscription, p.relid FROM converge_internal.pglogical_tables() p) w
    JOIN converge.replicated r
        ON r.relid OPERATOR(pg_catalog.=) COALESCE(pg_catalog.pg_partition_root(w.relid)::pg_catalog.oid, w.relid)
    JOIN pg_catalog.pg_trigger t ON t.tgrelid OPERATOR(pg_catalog.=) w.relid
        AND t.tgname OPERATOR(pg_catalog.=) '~~converge_stamp'
    GROUP BY 1, 2
    UNION ALL
    -- it may write to any of them: so somebody has thought of it where one is captured
    SELECT NULL, p.subscription, EXISTS (SELECT FROM pg_catalog.pg_trigger t
        WHERE t.tgname OPERATOR(pg_catalog.=) '~~converge_stamp' AND t.tgenabled OPERATOR(pg_catalog.=) 'A'
            AND t.tgnargs OPERATOR(pg_catalog.=) 0)
    FROM converge_internal.pglogical_tables() p WHERE p.relid IS NULL;
COMMENT ON VIEW converge.subscribed_tables IS
    'replicated tables that a subscription writes to, and whether those writes are captured; the '
    'table is null if pglogical does not report it';
GRANT SELECT ON converge.subscribed_tables TO PUBLIC;

CREATE FUNCTION converge.ddl_subscription() RETURNS event_trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'ddl_subscription';
COMMENT ON FUNCTION converge.ddl_subscription() IS
    'event trigger: has the rows of new subscriptions replicated';

CREATE EVENT TRIGGER converge_ddl_subscription ON ddl_command_end
    WHEN TAG IN ('CREATE SUBSCRIPTION', 'ALTER SUBSCRIPTION')
    EXECUTE FUNCTION converge.ddl_subscription();
COMMENT ON EVENT TRIGGER converge_ddl_subscription IS
    'has the rows of new subscriptions replicated';
ALTER EVENT TRIGGER converge_ddl_subscription ENABLE ALWAYS;
