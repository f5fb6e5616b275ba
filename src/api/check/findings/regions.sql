-- Findings about subscribed copies of shared tables that do not follow their publisher
-- (src/shards/regions.sql).  ../check.sql lists the columns of these queries.

-- code: subscription_missing
-- needs: converge.subscribed_copies
SELECT 'fail' AS level,
    'subscribed copies' AS subject,
    format('no subscription on this node writes to %s',
        converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
    'Run CREATE SUBSCRIPTION on this node, or ALTER SUBSCRIPTION ... REFRESH PUBLICATION for a new '
        || 'table. See "Regions" in docs/applications/regions.md.' AS hint,
    NULL AS command
FROM converge.subscribed_copies c
WHERE c.state = 'missing'
HAVING count(*) > 0;

-- code: subscription_disabled
-- needs: converge.subscribed_copies
SELECT 'fail' AS level,
    format('subscription %s', c.subscription) AS subject,
    'subscription is disabled, so the copies of shared tables fall behind' AS finding,
    'If an error has disabled the subscription, see the server log first.' AS hint,
    format('ALTER SUBSCRIPTION %I ENABLE;', c.subscription) AS command
FROM converge.subscribed_copies c
WHERE c.state = 'disabled'
GROUP BY c.subscription;

-- code: subscription_stuck
-- needs: converge.subscribed_copies
SELECT 'fail' AS level,
    format('subscription %s', c.subscription) AS subject,
    format('subscription does not apply the changes of %s',
        converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
    'See the server log for an error, or pg_locks for a lock that the subscription waits for. If '
        || 'the publisher or the replication slot is lost, load the copies again; see "Regions" in '
        || 'docs/applications/regions.md.' AS hint,
    NULL AS command
FROM converge.subscribed_copies c
WHERE c.state = 'stuck'
GROUP BY c.subscription;

-- code: subscription_loading
-- needs: converge.subscribed_copies
SELECT 'warn' AS level,
    format('subscription %s', c.subscription) AS subject,
    format('subscription has not yet copied the rows of %s',
        converge_internal.some_of(array_agg(c."table"::text ORDER BY c."table"::text))) AS finding,
    'Keep clients away from this node until the rows are copied.' AS hint,
    NULL AS command
FROM converge.subscribed_copies c
WHERE c.state = 'loading'
GROUP BY c.subscription;

-- code: peer_subscription_failed
SELECT 'warn' AS level,
    format('peer %s', f.node_name) AS subject,
    format('subscription of the peer is %s, so its copies of shared tables fall behind',
        f.about ->> 'subscription') AS finding,
    format('Run converge.check() on node "%s".', f.node_name) AS hint,
    NULL AS command
FROM converge_internal.current_facts f
WHERE f.about ->> 'subscription' IN ('missing', 'disabled', 'stuck');

-- A publisher does not send again what it has sent to the server that this node has replaced.
-- code: copy_may_be_stale
-- needs: converge.subscribed_copies
SELECT 'warn' AS level,
    format('subscription %s', c.subscription) AS subject,
    'this node was restored or promoted, so its copies of shared tables may lack changes'
        AS finding,
    'Load the copies again; see "Regions" in docs/applications/regions.md. This finding ends after '
        || 'a week.' AS hint,
    NULL AS command
FROM converge.subscribed_copies c
WHERE c.may_be_stale
GROUP BY c.subscription;

-- code: copy_writable
-- needs: converge.subscribed_copies
SELECT DISTINCT 'warn' AS level,
    format('table %s', r.root) AS subject,
    'subscribed copy does not refuse all writes' AS finding,
    'A trigger is disabled, or is missing on a new partition.' AS hint,
    format('SELECT converge.make_subscribed_copy(%L);', converge_internal.qualified(r.root))
        AS command
FROM converge.subscribed_copies c,
    LATERAL (SELECT COALESCE(pg_partition_root(c."table"), c."table") AS root) r
WHERE NOT c.refuses_writes;
