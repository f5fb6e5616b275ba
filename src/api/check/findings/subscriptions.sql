-- Findings about subscriptions that write to replicated tables.  Those about subscribed copies are
-- in regions.sql.  ../check.sql lists the columns of these queries.

-- A worker that fails is started again every few seconds, so it is mostly absent.  PostgreSQL 19
-- has renamed the count of errors in copying.
-- code: subscription_failing
-- needs: pg_catalog.pg_subscription_rel
SELECT CASE WHEN e.errors > 0 THEN 'fail' ELSE 'warn' END AS level,
    format('subscription %s', s.subname) AS subject,
    CASE WHEN w.is_applying THEN 'subscription cannot copy the rows of a replicated table'
        WHEN e.errors > 0 THEN 'subscription has failed, and does not apply changes'
        ELSE 'subscription is not connected to its publisher' END AS finding,
    'The server log has the error.' AS hint,
    NULL::text AS command
FROM pg_subscription s
    JOIN pg_stat_subscription_stats t ON t.subid = s.oid,
    LATERAL (SELECT COALESCE(to_jsonb(t) -> 'sync_error_count',
        to_jsonb(t) -> 'sync_table_error_count')::int8) c (copy_errors),
    LATERAL (SELECT t.apply_error_count + c.copy_errors) e (errors),
    LATERAL (SELECT bool_or(a.relid IS NULL AND a.received_lsn IS NOT NULL),
            bool_or(a.relid IS NOT NULL)
        FROM pg_stat_subscription a WHERE a.subid = s.oid) w (is_applying, is_copying)
WHERE s.subenabled AND s.subdbid = (SELECT oid FROM pg_database WHERE datname = current_database())
    AND s.subname IN (SELECT subscription FROM converge.subscribed_tables)
    AND (NOT w.is_applying OR c.copy_errors > 0 AND NOT w.is_copying
        AND EXISTS (SELECT FROM pg_subscription_rel r
            WHERE r.srsubid = s.oid AND r.srsubstate IN ('i', 'd', 'f')));

-- The server does not record who has disabled a subscription.
-- code: subscription_stopped
-- needs: pg_catalog.pg_subscription_rel
SELECT 'fail' AS level,
    format('subscription %s', s.subname) AS subject,
    'subscription is disabled after an error, and does not apply changes' AS finding,
    'First remove the cause of the error, which is in the server log.' AS hint,
    format('ALTER SUBSCRIPTION %I ENABLE;', s.subname) AS command
FROM pg_subscription s
    JOIN pg_stat_subscription_stats t ON t.subid = s.oid
WHERE NOT s.subenabled AND s.subdisableonerr
    AND s.subdbid = (SELECT oid FROM pg_database WHERE datname = current_database())
    AND s.subname IN (SELECT subscription FROM converge.subscribed_tables)
    AND t.apply_error_count + COALESCE(to_jsonb(t) -> 'sync_error_count',
        to_jsonb(t) -> 'sync_table_error_count')::int8 > 0;
