-- Subscribed copies: local tables that only a logical replication subscription may write to.
-- regions.c explains their triggers.

SET LOCAL search_path = pg_catalog, pg_temp;

CREATE FUNCTION converge.refuse_copy_write() RETURNS trigger
    LANGUAGE C VOLATILE PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'refuse_copy_write';
COMMENT ON FUNCTION converge.refuse_copy_write() IS
    'trigger: refuses writes to a table of converge.make_subscribed_copy()';
GRANT EXECUTE ON FUNCTION converge.refuse_copy_write() TO PUBLIC;

CREATE FUNCTION converge.make_subscribed_copy("table" regclass, enable boolean DEFAULT true)
    RETURNS void
    LANGUAGE C VOLATILE STRICT PARALLEL UNSAFE AS 'MODULE_PATHNAME', 'make_subscribed_copy';
COMMENT ON FUNCTION converge.make_subscribed_copy(regclass, boolean) IS
    'make a table local on all nodes, and refuse all writes but those of a subscription';

-- The state is "stuck" if the subscription has no working apply worker.  One that fails is started
-- again every few seconds, so it is mostly absent.  One that has received nothing for
-- wal_receiver_timeout is blocked, or else it would have exited.
--
-- For may_be_stale we compare the xmin of the table's row in pg_subscription_rel with that of this
-- node's row in converge.origins, which is written when the node is restored or promoted.  Ages of
-- transactions wrap around in the end, so they are compared only for a week after that.
CREATE VIEW converge.subscribed_copies AS
    WITH copies AS (
        SELECT t.tgrelid AS relid, count(*) FILTER (WHERE t.tgenabled = 'O') >= 2 AS refuses_writes
        FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid AND c.relkind = 'r'
        WHERE t.tgfoid = 'converge.refuse_copy_write()'::regprocedure
        GROUP BY t.tgrelid)
    SELECT c.relid::regclass AS "table", s.subname::text COLLATE "default" AS subscription,
        CASE WHEN s.oid IS NULL THEN 'missing'
            WHEN NOT s.subenabled THEN 'disabled'
            WHEN NOT EXISTS (SELECT FROM pg_stat_subscription w
                WHERE w.subid = s.oid AND w.relid IS NULL AND w.received_lsn IS NOT NULL
                    AND (now() - w.last_msg_receipt_time
                        > NULLIF(current_setting('wal_receiver_timeout')::interval, '0'))
                        IS NOT TRUE) THEN 'stuck'
            WHEN r.srsubstate IN ('r', 's') THEN 'streaming'
            WHEN EXISTS (SELECT FROM pg_stat_subscription_stats e
                    WHERE e.subid = s.oid AND e.sync_error_count > 0)
                AND NOT EXISTS (SELECT FROM pg_stat_subscription w
                    WHERE w.subid = s.oid AND w.relid IS NOT NULL) THEN 'stuck'
            ELSE 'loading' END AS state,
        c.refuses_writes,
        EXISTS (SELECT FROM converge.node n JOIN converge.origins o ON o.id = n.origin
            WHERE n.origin > 1 AND n.since > now() - interval '7 days'
                AND age(r.xmin) NOT BETWEEN 0 AND age(o.xmin)) AS may_be_stale
    FROM copies c
        LEFT JOIN pg_subscription_rel r ON r.srrelid = c.relid
            OR r.srrelid IN (SELECT a.relid FROM pg_partition_ancestors(c.relid) a)
        LEFT JOIN pg_subscription s ON s.oid = r.srsubid;
COMMENT ON VIEW converge.subscribed_copies IS
    'tables and partitions of converge.make_subscribed_copy(), and their subscriptions on this '
    'node';
COMMENT ON COLUMN converge.subscribed_copies.state IS
    'streaming, loading (the first copy of the rows), stuck, disabled, or missing';
COMMENT ON COLUMN converge.subscribed_copies.refuses_writes IS
    'false if a trigger is disabled, or is missing on a new partition';
COMMENT ON COLUMN converge.subscribed_copies.may_be_stale IS
    'whether this node was restored or promoted within the last week, and not loaded again since';
GRANT SELECT ON converge.subscribed_copies TO PUBLIC;
