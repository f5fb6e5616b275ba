# Alerts for Prometheus (rule_files), on what queries.yaml brings.  "runbook" is what to do first.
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
          runbook: 'Check that the server is running. If it is, the exporter log shows which query fails. No other alert fires for this node until then.'

      - alert: ConvergeNodeSilent
        expr: max by (member) (converge_member_available) == 0
        for: 2m
        labels: {severity: page, code: node_unreachable}
        annotations:
          summary: '{{ $labels.member }} is unreachable from all nodes'
          runbook: 'Start the node or repair its network; it catches up automatically. If it is permanently gone, run SELECT converge.forget_peer(...) on one node, so that the others stop retaining changes for it.'

      - alert: ConvergeLinkDown
        expr: converge_link_up == 0
        for: 5m
        labels: {severity: warn, code: link_failed}
        annotations:
          summary: '{{ $labels.node }} receives nothing from {{ $labels.peer }}'
          runbook: 'SELECT state, last_error FROM converge.stat_peers on {{ $labels.node }}; docs/operations/troubleshooting.md explains the messages.'

      # The codes are added up, because a link that retries shows them in turns.
      - alert: ConvergeLinkStuck
        expr: sum by (node) (converge_finding_count{code=~"entry_stuck|apply_failed|resync_failed|replication_stalled"}) > 0
        for: 5m
        labels: {severity: page, code: entry_stuck}
        annotations:
          summary: 'Replication between {{ $labels.node }} and a peer is stuck'
          runbook: 'SELECT converge.check_text() on {{ $labels.node }} and on the peer that it names. No later change gets through until the cause is removed; see "Stuck transactions" in docs/operations/troubleshooting.md.'

      - alert: ConvergeLagHigh
        expr: converge_link_lag_seconds > 60 and converge_link_up == 1
        for: 2m
        labels: {severity: warn, code: replication_lag}
        annotations:
          summary: '{{ $labels.node }} is {{ $value | humanizeDuration }} behind {{ $labels.peer }}'
          runbook: 'SELECT blocked_by, last_error, apply_rate FROM converge.stat_peers on {{ $labels.node }}. Terminate any blocking sessions. If there are none, apply is working through a backlog.'

      - alert: ConvergeLogNearBound
        expr: converge_node_log_bytes > 0.8 * converge_node_log_limit_bytes
        for: 5m
        labels: {severity: page, code: log_nearly_full}
        annotations:
          summary: 'The change log of {{ $labels.node }} is nearly full'
          runbook: 'SELECT * FROM converge.hints ORDER BY bytes DESC on {{ $labels.node }}. Reconnect or forget the first node listed, or increase converge.max_log_size. Above that limit, changes that the node has not received are removed, and it needs a resync.'

      - alert: ConvergeConflictsJump
        expr: |
          sum by (node) (increase(converge_link_conflicts_total[10m])) > 60
            and sum by (node) (increase(converge_link_conflicts_total[10m])) > 5 * sum by (node) (increase(converge_link_conflicts_total[1d] offset 10m)) / 144
        labels: {severity: warn}
        annotations:
          summary: '{{ $labels.node }} has resolved {{ $value | humanize }} conflicts in ten minutes, far more than usual'
          runbook: 'SELECT "table", conflict_type, count(*) FROM converge.conflicts GROUP BY 1, 2 ORDER BY 3 DESC. Check whether a job has started to run on two nodes. If both writes must be kept, see docs/applications/strategies.md.'

      - alert: ConvergeRowsQuarantined
        expr: converge_node_quarantined_rows > 0
        for: 10m
        labels: {severity: warn, code: rows_quarantined}
        annotations:
          summary: '{{ $value }} rows are quarantined on {{ $labels.node }}'
          runbook: 'SELECT "table", key, reason, detail FROM converge.quarantined_rows. Two nodes wrote the same unique value, or a migration is missing. The rows are restored when they no longer violate a constraint.'

      - alert: ConvergeTablesDiffer
        expr: converge_compare_different_rows > 0
        for: 5m
        labels: {severity: warn, code: rows_differ}
        annotations:
          summary: '{{ $value }} rows of {{ $labels.node }} differ from those of a peer'
          runbook: 'SELECT * FROM converge.differences, then converge.repair(table, peer, keep) with the side that is correct. A write bypassed replication, for example a restore with triggers disabled, or a page is damaged.'

      - alert: ConvergeClockDrift
        expr: converge_node_clock_ahead_seconds > 1
        for: 5m
        labels: {severity: warn, code: clock_skew}
        annotations:
          summary: 'A clock in the group is {{ $value | humanizeDuration }} ahead of that of {{ $labels.node }}'
          runbook: 'Run "chronyc tracking" on each machine and correct the one that is off. Its writes win conflicts until the other clocks catch up; see "Clocks" in docs/operations/monitoring.md.'

      # All findings that have no alert of their own above.
      - alert: ConvergeCheckFails
        expr: converge_finding_count{level="fail", code!~"node_unreachable|replication_stalled|link_failed|apply_failed|entry_stuck|resync_failed|rows_differ|clock_skew"} > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'converge.check() on {{ $labels.node }} fails with {{ $labels.code }}'
          runbook: 'SELECT converge.check_text() on {{ $labels.node }}, and look up {{ $labels.code }} in docs/reference/findings.md.'

      - alert: ConvergeCheckWarns
        expr: converge_finding_count{level="warn", code!~"replication_lag|link_paused|log_nearly_full|rows_quarantined|clock_skew"} > 0
        for: 15m
        labels: {severity: warn}
        annotations:
          summary: 'converge.check() on {{ $labels.node }} warns of {{ $labels.code }}'
          runbook: 'SELECT converge.check_text() on {{ $labels.node }}, and look up {{ $labels.code }} in docs/reference/findings.md.'
