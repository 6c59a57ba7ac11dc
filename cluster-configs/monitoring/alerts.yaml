# Prometheus alerting rules. They expect the job name `holdfast`, as in prometheus.yaml.
groups:
  - name: holdfast
    rules:
      - alert: HoldfastNoLeader
        # A node that is down has no series except `up`.
        expr: max by (job) (etcd_server_has_leader{job="holdfast"} or up{job="holdfast"}) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: No reachable node has a leader, so writes and linearizable reads fail.
          next: "`holdfast status` shows which nodes are down. Start them, or see docs/guides/troubleshoot.md#lost-quorum."

      - alert: HoldfastWritesRefused
        expr: holdfast_degradation_level{job="holdfast"} >= 3 unless holdfast_default_failed == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} rejects writes."
          next: "`holdfast status` shows the cause: a full disk, an alarm or quorum loss. See docs/guides/troubleshoot.md#alarms."

      # A node keeps its ports open for named keyspaces while its default replica has failed.
      - record: holdfast:member_up
        expr: (1 - holdfast_default_failed{job="holdfast"}) * up{job="holdfast"} or up{job="holdfast"}

      # The rule uses the last reported role of a node. A learner that is down for over a week counts as a voter.
      - record: holdfast:voter_up
        expr: >-
          holdfast:member_up
          unless on (job, instance) last_over_time(etcd_server_is_learner{job="holdfast"}[7d]) == 1

      - alert: HoldfastNextFailureStopsWrites
        expr: >-
          count by (job) (holdfast:voter_up == 1) <= floor(count by (job) (holdfast:voter_up) / 2) + 1
          and count by (job) (holdfast:voter_up == 0) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: The cluster will lose quorum if one more voter fails.
          next: "Start or replace the missing nodes now: docs/guides/maintain.md#replace-a-node."

      - alert: HoldfastNodeDown
        expr: holdfast:member_up == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is not responding, or its default replica has failed."
          next: "Check its log, and restart it."

      # Peers report a degraded node too. This suppresses the alerts for its symptoms.
      - alert: HoldfastNodeDegraded
        expr: max by (job, member, cause) (holdfast_member_degraded{job="holdfast"}) == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.member }} is much slower than its peers, or cut off from them. Cause: {{ $labels.cause }}."
          next: "`holdfast doctor` shows the measurement. See docs/guides/troubleshoot.md#a-degraded-node."

      - alert: HoldfastOverloaded
        expr: >-
          (holdfast_degradation_level{job="holdfast"} >= 1 < 3
          or holdfast_keyspace_degradation_level{job="holdfast"} >= 1 < 3)
          unless on (job, instance) holdfast_degraded{job="holdfast"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has rejected requests{{ with $labels.keyspace }} of keyspace {{ . }}{{ end }} for five minutes, because clients send more than it can serve."
          next: "Find the client that causes the load, or use faster machines."

      - alert: HoldfastFrequentElections
        expr: increase(etcd_server_leader_changes_seen_total{job="holdfast"}[15m]) >= 4
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has seen {{ $value | printf "%.0f" }} leader changes in 15 minutes.'
          next: "Check for a slow disk, CPU starvation or packet loss, then whether raft.electionTimeoutMs is too low."

      - alert: HoldfastSlowDisk
        expr: >-
          histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="holdfast"}[5m])) > 0.1
          unless on (job, instance) holdfast_degraded{job="holdfast"} == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "WAL fsync p99 on {{ $labels.instance }} is {{ $value | humanizeDuration }}."
          next: "Each write waits for an fsync on a quorum. Move the data directory to a faster disk."

      - alert: HoldfastSlowRequests
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le)
          (rate(grpc_server_handling_seconds_bucket{job="holdfast", grpc_service="etcdserverpb.KV"}[5m]))) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "KV request p99 on {{ $labels.instance }} is {{ $value | humanizeDuration }}."
          next: "Check HoldfastSlowDisk, HoldfastOverloaded and the node's CPU usage."

      - alert: HoldfastNodeBehind
        expr: >-
          (scalar(max(etcd_server_proposals_committed_total{job="holdfast"}))
          - etcd_server_proposals_applied_total{job="holdfast"}) > 5000
          unless on (job, instance) holdfast_degraded{job="holdfast"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanize }} log entries behind."
          next: "The node is too slow, or is catching up after downtime. Its serializable reads may be stale."

      - alert: HoldfastDiskFillsUp
        expr: >-
          predict_linear(holdfast_disk_free_bytes{job="holdfast"}[1h], 86400)
          < holdfast_disk_reserve_bytes{job="holdfast"}
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} will reject writes within a day if its disk continues to fill at this rate."
          next: "Free disk space, or compact old revisions: docs/guides/troubleshoot.md#alarms."

      - alert: HoldfastQuotaNearlyUsed
        expr: >-
          etcd_mvcc_db_total_size_in_bytes{job="holdfast"}
          > 0.8 * (etcd_server_quota_backend_bytes{job="holdfast"} > 0)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses more than 80% of limits.quotaBytes. At 100% the cluster rejects writes."
          next: "Compact old revisions, delete keys, or raise the quota."

      - alert: HoldfastLimitNearlyUsed
        expr: max without (instance) (holdfast_limit_used_ratio{job="holdfast", limit!="quota"}) > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Keyspace {{ $labels.keyspace }} uses more than 80% of the limit "{{ $labels.limit }}".'
          next: "`holdfast doctor` names the remedy: docs/reference/limits.md#warnings."

      - alert: HoldfastCertificateExpires
        expr: holdfast_certificate_expiry_days{job="holdfast"} < 14
        labels: { severity: warning }
        annotations:
          summary: 'The {{ $labels.port }} certificate on {{ $labels.instance }} expires in {{ $value | printf "%.0f" }} days.'
          next: "Replace the files. The node reloads them without a restart: docs/guides/security.md#rotate-certificates."

      - alert: HoldfastAuditLinesLost
        expr: increase(holdfast_audit_lost_lines_total{job="holdfast"}[10m]) > 0 or holdfast_audit_failing{job="holdfast"} == 1
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is dropping audit log entries."
          next: "Its disk is full or too slow, or the node cannot write the file."

      - alert: HoldfastBackupStopped
        expr: holdfast_backup_lag_seconds{job="holdfast"} > 60
        labels: { severity: critical }
        annotations:
          summary: "The continuous backup{{ with $labels.keyspace }} of keyspace {{ . }}{{ end }} is {{ $value | humanizeDuration }} behind {{ $labels.instance }}."
          next: "Check the node's log. Writes since then would not survive the loss of all nodes."

      - alert: HoldfastBackupFailing
        expr: max by (job, keyspace) (holdfast_backup_failing{job="holdfast"}) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Continuous backup uploads{{ with $labels.keyspace }} for keyspace {{ . }}{{ end }} are failing, or a restore drill has found corruption."
          next: "`holdfast doctor` shows the cause: docs/guides/backup.md#continuous-backup."

      - alert: HoldfastBackupSnapshotOld
        expr: holdfast_backup_snapshot_age_seconds{job="holdfast"} > 2 * holdfast_backup_snapshot_interval_seconds{job="holdfast"}
        labels: { severity: warning }
        annotations:
          summary: "The continuous backup{{ with $labels.keyspace }} of keyspace {{ . }}{{ end }} has had no new snapshot for {{ $value | humanizeDuration }}."
          next: "`holdfast doctor` shows the cause. The backup grows, and a restore takes longer."

      - alert: HoldfastBackupNotTested
        expr: max by (job, keyspace) (holdfast_backup_drill_age_seconds{job="holdfast"}) > 172800
        labels: { severity: warning }
        annotations:
          summary: "No restore drill{{ with $labels.keyspace }} for keyspace {{ . }}{{ end }} has passed in {{ $value | humanizeDuration }}."
          next: "`holdfast backup drill TARGET` shows the cause: docs/guides/backup.md#continuous-backup."

      - alert: HoldfastKeyspaceNoBackup
        # A node forgets its snapshots when it restarts.
        expr: >-
          max by (job, keyspace) (max_over_time(holdfast_keyspace_backup_timestamp_seconds{job="holdfast"}[7d]))
          < on (job) group_left ()
          max by (job) (holdfast_keyspace_backup_timestamp_seconds{job="holdfast", keyspace="default"}) - 86400
          and on (job, keyspace) holdfast_keyspace_has_leader{job="holdfast"}
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The default keyspace is backed up, but keyspace {{ $labels.keyspace }} has no recent backup."
          next: "Use `holdfast snapshot save` instead of etcdctl, or a continuous backup: docs/guides/backup.md."

      - alert: HoldfastKeyspaceNoLeader
        expr: max by (job, keyspace) (holdfast_keyspace_has_leader{job="holdfast"}) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "Keyspace {{ $labels.keyspace }} has no leader, so its writes and linearizable reads fail."
          next: "Start its missing nodes: docs/guides/monitor.md#keyspace-alerts."

      - alert: HoldfastKeyspaceLastCopy
        expr: min by (job, keyspace) (holdfast_keyspace_last_copy{job="holdfast"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Only one running node has the data of keyspace {{ $labels.keyspace }}."
          next: "Keep that node and its directory: docs/guides/monitor.md#keyspace-alerts."

      - alert: HoldfastKeyspaceAlarm
        expr: max by (job, keyspace) (holdfast_keyspace_alarms{job="holdfast"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Keyspace {{ $labels.keyspace }} rejects writes, because it has an alarm."
          next: "Usually its quota is exhausted: docs/guides/monitor.md#keyspace-alerts."

      - alert: HoldfastKeyspaceDegraded
        # An isolated node reports all replicas as missing, so use the minimum.
        expr: min by (job, keyspace) (holdfast_keyspace_missing_replicas{job="holdfast"}) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Keyspace {{ $labels.keyspace }} is under-replicated, and the cluster has not healed it."
          next: "`holdfast cluster heal explain` shows the cause: docs/guides/monitor.md#keyspace-alerts."

      - alert: HoldfastStandbyLags
        expr: holdfast_standby_lag_seconds{job="holdfast"} > 10
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Standby {{ $labels.instance }} lags by more than 10 s. A recovery from it would lose those writes."
          next: "Check its link and its disk: docs/guides/maintain.md#use-two-regions."

      - alert: HoldfastKeyspaceQuotaNearlyUsed
        expr: >-
          max by (job, keyspace) (holdfast_keyspace_size_bytes{job="holdfast"}
          / (holdfast_keyspace_quota_bytes{job="holdfast"} > 0)) > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Keyspace {{ $labels.keyspace }} uses more than 80% of its quota. At 100% it rejects writes."
          next: "Compact, delete keys, or raise the quota: docs/guides/monitor.md#keyspace-alerts."

      # Only the leader reports queues, and a series without a queue sums up those that have none of their own. The
      # range of two minutes bridges a leader change.
      - alert: HoldfastQueueDeadJobs
        expr: max by (job, keyspace, queue) (last_over_time(holdfast_queue_jobs{job="holdfast", state="dead"}[2m])) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Keyspace {{ $labels.keyspace }} has {{ $value | humanize }} dead jobs{{ with $labels.queue }} in queue {{ . }}{{ end }}."
          next: "`holdfast queue list` shows the queues, and `holdfast queue dead NAME` the errors. Retry or delete the jobs."

      - alert: HoldfastQueueJobsOld
        expr: >-
          max by (job, keyspace, queue) (last_over_time(holdfast_queue_oldest_age_seconds{job="holdfast"}[2m])) > 600
          unless min by (job, keyspace, queue) (last_over_time(holdfast_queue_paused{job="holdfast", queue!=""}[2m])) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A job in keyspace {{ $labels.keyspace }}{{ with $labels.queue }}, queue {{ . }},{{ end }} has waited {{ $value | humanizeDuration }} for a worker."
          next: "`holdfast queue list` shows the queues and their workers. Start more workers, or raise their concurrency."
