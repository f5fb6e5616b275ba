# What postgres_exporter asks a node: prometheus-postgres-exporter --extend.query-path=queries.yaml
# One exporter for each database that is a node.  docs/operations/monitoring.md says how to start it.

converge_node:
  query: |
    SELECT i.node_name AS node,
      s.log_bytes, pg_size_bytes(current_setting('converge.max_log_size')) AS log_limit_bytes,
      s.tombstone_bytes, s.quarantined AS quarantined_rows,
      extract(epoch FROM i.clock - clock_timestamp()) AS clock_ahead_seconds
    FROM converge.node_info() i, converge.stat_node s
  metrics:
    - node: {usage: LABEL, description: Name of the node}
    - log_bytes: {usage: GAUGE, description: Size of the change log}
    - log_limit_bytes: {usage: GAUGE, description: "converge.max_log_size: above it, changes are removed even if a node has not fetched them"}
    - tombstone_bytes: {usage: GAUGE, description: Size of the tombstones of deleted rows}
    - quarantined_rows: {usage: GAUGE, description: Rows quarantined because they violate a constraint}
    - clock_ahead_seconds: {usage: GAUGE, description: How far the fastest clock of the group is ahead of this machine's}

converge_state:
  query: |
    SELECT current_setting('converge.node_name') AS node, state, (state = 'member')::int AS member
    FROM converge.node_state() state
  metrics:
    - node: {usage: LABEL, description: Name of the node}
    - state: {usage: LABEL, description: What converge.node_state() returns}
    - member: {usage: GAUGE, description: 1 if the database is a member with its rows}

converge_leader:
  query: |
    SELECT current_setting('converge.node_name') AS node, current_setting('converge.group_id') AS group_id,
      l.is_leader::int AS here, l.serves::int AS serves, l.term
    FROM converge.leadership l WHERE l.leader IS NOT NULL
  metrics:
    - node: {usage: LABEL, description: Name of the node}
    - group_id: {usage: LABEL, description: Id of its group}
    - here: {usage: GAUGE, description: 1 if this node is the leader and serves}
    - serves: {usage: GAUGE, description: 1 if the leader serves as far as this node knows}
    - term: {usage: GAUGE, description: Rises when the lead is taken by force or by a failover}

converge_link:
  query: |
    SELECT i.node_name AS node, p.name AS peer, (p.state = 'streaming')::int AS up,
      p.lag_seconds, p.lag_entries, p.rows AS rows_total, p.bytes AS bytes_total,
      p.conflicts AS conflicts_total, p.retries AS retries_total
    FROM converge.node_info() i, converge.stat_peers p WHERE p.state <> 'unlinked'
  metrics:
    - node: {usage: LABEL, description: Name of the receiving node}
    - peer: {usage: LABEL, description: Name of the sending peer}
    - up: {usage: GAUGE, description: 1 if the link is connected}
    - lag_seconds: {usage: GAUGE, description: Replication lag from the peer}
    - lag_entries: {usage: GAUGE, description: Transactions of the peer that are not applied yet}
    - rows_total: {usage: COUNTER, description: Rows applied}
    - bytes_total: {usage: COUNTER, description: Bytes received}
    - conflicts_total: {usage: COUNTER, description: Conflicts resolved}
    - retries_total: {usage: COUNTER, description: Changes that were retried}

converge_member:
  query: |
    SELECT i.node_name AS node, h.node_name AS member, h.available::int AS available,
      (h.node_name IN (SELECT node_name FROM converge.nodes_away()))::int AS away,
      h.kept_entries, h.bytes AS kept_bytes
    FROM converge.node_info() i, converge.hints h WHERE NOT h.forgotten
  metrics:
    - node: {usage: LABEL, description: Name of the reporting node}
    - member: {usage: LABEL, description: Name of another node of the group}
    - available: {usage: GAUGE, description: 1 if the member was in contact in the last few seconds}
    - away: {usage: GAUGE, description: 1 if the member is offline within converge.max_absence}
    - kept_entries: {usage: GAUGE, description: Transactions retained for the member}
    - kept_bytes: {usage: GAUGE, description: Size of the change log retained for the member}

converge_compare:
  query: |
    SELECT i.node_name AS node, coalesce(sum(c.differences), 0) AS different_rows, coalesce(sum(c.repaired), 0) AS repaired_rows_total
    FROM converge.node_info() i LEFT JOIN converge.stat_compare c ON true GROUP BY i.node_name
  metrics:
    - node: {usage: LABEL, description: Name of the node that compares}
    - different_rows: {usage: GAUGE, description: "Rows that differ from a peer's, and are not repaired"}
    - repaired_rows_total: {usage: COUNTER, description: Rows that were repaired}

# converge.check() asks the peers and reads some tables, so its answer is kept for a minute.
converge_finding:
  cache_seconds: 60
  query: |
    SELECT i.node_name AS node, d.code, d.level, count(*)
    FROM converge.node_info() i, converge.diagnostics d GROUP BY 1, 2, 3
  metrics:
    - node: {usage: LABEL, description: Name of the node}
    - code: {usage: LABEL, description: "Kind of finding: see docs/reference/findings.md"}
    - level: {usage: LABEL, description: "ok, warn or fail"}
    - count: {usage: GAUGE, description: Rows of converge.check() with that code and level}

# How long changes take, as a histogram.  origin is who wrote them; "everywhere" are
# those of this node until all have them.
converge_delay:
  query: |
    SELECT i.node_name AS node, c.origin,
      (SELECT array_agg(2.0 ^ n / 1e6 ORDER BY n) FROM generate_series(1, 31) n) AS seconds,
      (SELECT array_agg(b.below ORDER BY b.n) FROM (SELECT n, sum(u.count) OVER (ORDER BY n)::bigint AS below
        FROM unnest(c.buckets) WITH ORDINALITY u(count, n)) b WHERE b.n <= 31) AS seconds_bucket,
      coalesce(c.mean_ms * c.entries / 1000, 0) AS seconds_sum, c.entries AS seconds_count
    FROM converge.node_info() i, converge.stat_get_convergence() c
  metrics:
    - node: {usage: LABEL, description: Name of the node}
    - origin: {usage: LABEL, description: "Origin of the transactions, or \"everywhere\""}
    - seconds: {usage: HISTOGRAM, description: Time from commit on the origin to commit on this node}
