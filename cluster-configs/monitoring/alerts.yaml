# Alerts for Prometheus. They expect that the job is called `holdfast`, as in prometheus.yaml.
groups:
  - name: holdfast
    rules:
      - alert: HoldfastNoLeader
        # Nodes that are down have no other series than `up`.
        expr: max by (job) (etcd_server_has_leader{job="holdfast"} or up{job="holdfast"}) == 0
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: No node responds and knows a leader, so writes and linearizable reads fail.
          next: "`holdfast status` says which nodes are missing. Start them, or see docs/guides/recover.md#lost-quorum."

      - alert: HoldfastWritesRefused
        expr: holdfast_degradation_level{job="holdfast"} >= 3 unless holdfast_default_failed == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} rejects writes."
          next: "`holdfast status` has the reason: a full disk, an alarm or a missing quorum. See docs/guides/recover.md#alarms."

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
          summary: So many voters are down that the cluster loses its quorum if one more fails.
          next: "Start or replace the missing nodes now: docs/guides/members.md#replace-a-node."

      - alert: HoldfastNodeDown
        expr: holdfast:member_up == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} does not respond, or its default replica has failed."
          next: "Read the last lines of its log, and start it again."

      # Peers report a degraded node too. The alerts for its symptoms stay silent.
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
          next: "Find the client that sends too much, or use faster machines."

      - alert: HoldfastFrequentElections
        expr: increase(etcd_server_leader_changes_seen_total{job="holdfast"}[15m]) >= 4
        labels: { severity: warning }
        annotations:
          summary: '{{ $labels.instance }} has seen {{ $value | printf "%.0f" }} leader changes in 15 minutes.'
          next: "Look for a slow disk, a busy processor or lost packets, then for a too short raft.electionTimeoutMs."

      - alert: HoldfastSlowDisk
        expr: >-
          histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="holdfast"}[5m])) > 0.1
          unless on (job, instance) holdfast_degraded{job="holdfast"} == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "1 % of the durable writes of {{ $labels.instance }} take more than {{ $value | humanizeDuration }}."
          next: "Writes wait for the disks of a majority. Move the data directory to a faster disk."

      - alert: HoldfastSlowRequests
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le)
          (rate(grpc_server_handling_seconds_bucket{job="holdfast", grpc_service="etcdserverpb.KV"}[5m]))) > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "1 % of the reads and writes at {{ $labels.instance }} take more than {{ $value | humanizeDuration }}."
          next: "Compare with HoldfastSlowDisk and HoldfastOverloaded, and with the processor time of the node."

      - alert: HoldfastNodeBehind
        expr: >-
          (scalar(max(etcd_server_proposals_committed_total{job="holdfast"}))
          - etcd_server_proposals_applied_total{job="holdfast"}) > 5000
          unless on (job, instance) holdfast_degraded{job="holdfast"} == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has not applied the last {{ $value | humanize }} log entries."
          next: "The node is too slow, or was away for long. Serializable reads from it return old data meanwhile."

      - alert: HoldfastDiskFillsUp
        expr: >-
          predict_linear(holdfast_disk_free_bytes{job="holdfast"}[1h], 86400)
          < holdfast_disk_reserve_bytes{job="holdfast"}
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} will reject writes within a day if its disk continues to fill at this rate."
          next: "Free disk space, or compact old revisions: docs/guides/recover.md#alarms."

      - alert: HoldfastQuotaNearlyUsed
        expr: >-
          etcd_mvcc_db_total_size_in_bytes{job="holdfast"}
          > 0.8 * (etcd_server_quota_backend_bytes{job="holdfast"} > 0)
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} uses more than 80 % of limits.quotaBytes. At 100 % the cluster rejects writes."
          next: "Compact old revisions, delete keys, or raise the quota."

      - alert: HoldfastLimitNearlyUsed
        expr: max without (instance) (holdfast_limit_used_ratio{job="holdfast", limit!="quota"}) > 0.8
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: 'Keyspace {{ $labels.keyspace }} uses more than 80 % of the limit "{{ $labels.limit }}".'
          next: "`holdfast doctor` names the remedy: docs/reference/limits.md#warnings."

      - alert: HoldfastCertificateExpires
        expr: holdfast_certificate_expiry_days{job="holdfast"} < 14
        labels: { severity: warning }
        annotations:
          summary: 'The certificate of the {{ $labels.port }} port of {{ $labels.instance }} expires in {{ $value | printf "%.0f" }} days.'
          next: "Write the new files. The node reads them without a restart: docs/guides/tls.md#rotate-certificates."

      - alert: HoldfastAuditLinesLost
        expr: increase(holdfast_audit_lost_lines_total{job="holdfast"}[10m]) > 0 or holdfast_audit_failing{job="holdfast"} == 1
        labels: { severity: warning }
        annotations:
          summary: "The audit log of {{ $labels.instance }} lacks lines."
          next: "Its disk is full or too slow, or the node cannot write the file."

      - alert: HoldfastBackupStopped
        expr: holdfast_backup_lag_seconds{job="holdfast"} > 60
        labels: { severity: critical }
        annotations:
          summary: "The continuous backup{{ with $labels.keyspace }} of keyspace {{ . }}{{ end }} cannot restore the last {{ $value | humanizeDuration }} of {{ $labels.instance }}."
          next: "Its log says why. If the cluster lost all nodes now, the writes since then would be lost."

      - alert: HoldfastBackupFailing
        expr: max by (job, keyspace) (holdfast_backup_failing{job="holdfast"}) == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The leader cannot write a part of the continuous backup{{ with $labels.keyspace }} of keyspace {{ . }}{{ end }}, or a drill has found corruption."
          next: "`holdfast doctor` says why: docs/guides/backup.md#continuous-backup."

      - alert: HoldfastBackupSnapshotOld
        expr: holdfast_backup_snapshot_age_seconds{job="holdfast"} > 2 * holdfast_backup_snapshot_interval_seconds{job="holdfast"}
        labels: { severity: warning }
        annotations:
          summary: "The continuous backup{{ with $labels.keyspace }} of keyspace {{ . }}{{ end }} has had no new snapshot for {{ $value | humanizeDuration }}."
          next: "`holdfast doctor` says why. The backup grows, and a restore takes longer."

      - alert: HoldfastBackupNotTested
        expr: max by (job, keyspace) (holdfast_backup_drill_age_seconds{job="holdfast"}) > 172800
        labels: { severity: warning }
        annotations:
          summary: "No restore of the continuous backup{{ with $labels.keyspace }} of keyspace {{ . }}{{ end }} has been tested successfully for {{ $value | humanizeDuration }}."
          next: "`holdfast backup drill TARGET` says why: docs/guides/backup.md#continuous-backup."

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
          summary: "A job saves the keyspace default, but keyspace {{ $labels.keyspace }} has no recent backup."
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
          next: "Usually its quota is used up: docs/guides/monitor.md#keyspace-alerts."

      - alert: HoldfastKeyspaceDegraded
        # A node that is cut off misses all replicas, so the best view counts.
        expr: min by (job, keyspace) (holdfast_keyspace_missing_replicas{job="holdfast"}) > 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Keyspace {{ $labels.keyspace }} lacks replicas, and the cluster has not replaced them."
          next: "`holdfast cluster heal explain` says why: docs/guides/monitor.md#keyspace-alerts."

      - alert: HoldfastStandbyLags
        expr: holdfast_standby_lag_seconds{job="holdfast"} > 10
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Standby {{ $labels.instance }} lacks more than 10 s of writes. A recovery from it would lose them."
          next: "Check its link and its disk: docs/guides/regions.md#set-up."

      - alert: HoldfastKeyspaceQuotaNearlyUsed
        expr: >-
          max by (job, keyspace) (holdfast_keyspace_size_bytes{job="holdfast"}
          / (holdfast_keyspace_quota_bytes{job="holdfast"} > 0)) > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Keyspace {{ $labels.keyspace }} uses more than 80 % of its quota. At 100 % it rejects writes."
          next: "Compact, delete keys, or raise the quota: docs/guides/monitor.md#keyspace-alerts."
