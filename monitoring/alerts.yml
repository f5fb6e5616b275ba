# Alerts for Prometheus (rule_files), based on the metrics of queries.yaml.
# The annotation "runbook" says what to do first.
# The label "severity" is "page" for what is critical, and "warn" for what can wait for the next day.
# The label "code" is the finding of converge.check() that docs/reference/findings.md explains.
groups:
  - name: pg_converge
    rules:
      - alert: ConvergeNodeNotMeasured
        expr: pg_up == 0 or pg_exporter_last_scrape_error == 1
        for: 2m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} does not answer the exporter'
          runbook: 'Check that the PostgreSQL server is running. If it is, the log of the exporter shows which query fails. Until this is fixed, no other alert can fire for this node.'

      - alert: ConvergeNodeSilent
        expr: max by (member) (converge_member_available) == 0 unless min by (member) (converge_member_away) == 1
        for: 2m
        labels: {severity: page, code: node_unreachable}
        annotations:
          summary: '{{ $labels.member }} is unreachable from all nodes'
          runbook: 'Start {{ $labels.member }} or fix its network; it then catches up automatically. If it is gone for good, call converge.forget_peer() with its name on any other node, so that the group stops keeping changes for it.'

      # The finding says that clients ask for the leader.  Other groups can do without one.
      - alert: ConvergeNoLeader
        expr: converge_leader_serves == 0 and on (node) converge_finding_count{code="leader_missing"}
        for: 1m
        labels: {severity: page, code: leader_missing}
        annotations:
          summary: '{{ $labels.node }} knows of no leader that serves'
          runbook: 'Clients that ask for the leader find no server, unless they reach one that {{ $labels.node }} is cut off from. Run SELECT converge.check_text() there. If the leader is really down, run the call with force that it prints. See "Lose a site" in docs/start/two_datacenters.md.'

      - alert: ConvergeTwoLeaders
        expr: sum by (group_id) (converge_leader_here) > 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: '{{ $value }} nodes of one group serve as its leader'
          runbook: 'The lead was taken by force from a node that is only cut off, so jobs can run twice. Restore the line between them, which ends the older lead at once, or stop the server whose converge_leader_term is lower. Afterwards, review the conflicts that converge.check_text() lists.'

      - alert: ConvergeLinkDown
        expr: converge_link_up == 0 unless on (node, peer) label_replace(converge_member_away == 1, "peer", "$1", "member", "(.*)")
        for: 5m
        labels: {severity: warn, code: link_failed}
        annotations:
          summary: '{{ $labels.node }} receives nothing from {{ $labels.peer }}'
          runbook: 'On {{ $labels.node }}, run SELECT name, state, last_error FROM converge.stat_peers to see why its connection to the peer is down. Look up the error message in docs/operations/troubleshooting.md.'

      # The counts are summed, because a connection that keeps retrying alternates between these codes.
      - alert: ConvergeLinkStuck
        expr: sum by (node) (converge_finding_count{code=~"entry_stuck|apply_failed|resync_failed|replication_stalled"}) > 0
        for: 5m
        labels: {severity: page, code: entry_stuck}
        annotations:
          summary: 'Replication between {{ $labels.node }} and a peer is stuck'
          runbook: 'Run SELECT converge.check_text() on {{ $labels.node }}, and on the peer that its output names. Usually one replicated transaction keeps failing, and all later changes wait until you fix the cause. See "Stuck transactions" in docs/operations/troubleshooting.md.'

      - alert: ConvergeLagHigh
        expr: converge_link_lag_seconds > 60 and converge_link_up == 1
        for: 2m
        labels: {severity: warn, code: replication_lag}
        annotations:
          summary: '{{ $labels.node }} is {{ $value | humanizeDuration }} behind {{ $labels.peer }}'
          runbook: 'On {{ $labels.node }}, run SELECT name, blocked_by, last_error, apply_rate FROM converge.stat_peers. If blocked_by lists sessions, they hold locks that replication needs: end them. Otherwise the node is working through a backlog; see "Replication lag" in docs/operations/monitoring.md.'

      - alert: ConvergeLogNearBound
        expr: converge_node_log_bytes > 0.8 * converge_node_log_limit_bytes
        for: 5m
        labels: {severity: page, code: log_nearly_full}
        annotations:
          summary: 'The change log of {{ $labels.node }} is nearly full'
          runbook: 'The change log keeps transactions until all nodes have fetched them. On {{ $labels.node }}, run SELECT * FROM converge.hints ORDER BY bytes DESC; the first row is the node with the largest backlog. Reconnect that node, remove it with converge.forget_peer() if it is gone for good, or increase converge.max_log_size. Above that limit its backlog is dropped, and it has to catch up by a resync (docs/operations/resync.md).'

      - alert: ConvergeConflictsJump
        expr: |
          sum by (node) (increase(converge_link_conflicts_total[10m])) > 60
            and sum by (node) (increase(converge_link_conflicts_total[10m])) > 5 * sum by (node) (increase(converge_link_conflicts_total[1d] offset 10m)) / 144
        labels: {severity: warn}
        annotations:
          summary: '{{ $labels.node }} has resolved {{ $value | humanize }} conflicts in ten minutes, far more than usual'
          runbook: 'On {{ $labels.node }}, run SELECT "table", conflict_type, count(*) FROM converge.conflicts GROUP BY 1, 2 ORDER BY 3 DESC to see which tables are affected. A common cause is a job that has started to run on two nodes. If both conflicting writes must be kept, see docs/applications/strategies.md.'

      - alert: ConvergeRowsQuarantined
        expr: converge_node_quarantined_rows > 0
        for: 10m
        labels: {severity: warn, code: rows_quarantined}
        annotations:
          summary: '{{ $value }} rows are quarantined on {{ $labels.node }}'
          runbook: 'Replicated rows violate a constraint, and are kept outside of their table. On {{ $labels.node }}, run SELECT "table", key, reason, detail FROM converge.quarantined_rows. Usually two nodes wrote the same unique value, or this node lacks a migration. A row returns by itself once it no longer violates the constraint; to repair it, see "Quarantined rows" in docs/operations/conflicts.md.'

      - alert: ConvergeTablesDiffer
        expr: converge_compare_different_rows > 0
        for: 5m
        labels: {severity: warn, code: rows_differ}
        annotations:
          summary: '{{ $value }} rows of {{ $labels.node }} differ from those of a peer'
          runbook: 'A write has bypassed replication, for example in a restore with triggers disabled, or a page is damaged. On {{ $labels.node }}, run SELECT * FROM converge.differences to see the rows. Decide which node is right, and call converge.repair(table, peer, keep), where keep is "here" or "there". See "Comparing nodes" in docs/operations/monitoring.md.'

      - alert: ConvergeClockDrift
        expr: converge_node_clock_ahead_seconds > 1
        for: 5m
        labels: {severity: warn, code: clock_skew}
        annotations:
          summary: 'A clock in the group is {{ $value | humanizeDuration }} ahead of that of {{ $labels.node }}'
          runbook: 'Run "chronyc tracking" on each server, and correct the clock that is wrong. Until the other clocks have reached its time, the writes of that node can win conflicts that they should lose. See "Clocks" in docs/operations/monitoring.md.'

      # All findings that have no alert of their own above.
      - alert: ConvergeCheckFails
        expr: converge_finding_count{level="fail", code!~"node_unreachable|replication_stalled|link_failed|apply_failed|entry_stuck|resync_failed|rows_differ|clock_skew|leader_missing"} > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'converge.check() on {{ $labels.node }} fails with {{ $labels.code }}'
          runbook: 'Run SELECT converge.check_text() on {{ $labels.node }}, which describes the problem and says what to do. docs/reference/findings.md explains the code {{ $labels.code }}.'

      - alert: ConvergeCheckWarns
        expr: converge_finding_count{level="warn", code!~"replication_lag|link_paused|log_nearly_full|rows_quarantined|clock_skew"} > 0
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: 'converge.check() on {{ $labels.node }} warns of {{ $labels.code }}'
          runbook: 'Run SELECT converge.check_text() on {{ $labels.node }}, which describes the problem and says what to do. docs/reference/findings.md explains the code {{ $labels.code }}.'
