# Cases for `promtool test rules`. Each series has one value per minute.
rule_files:
  - ../../cluster-configs/monitoring/alerts.yaml
evaluation_interval: 1m
tests:
  - name: a healthy cluster causes no alert
    interval: 1m
    input_series:
      - { series: 'up{job="holdfast", instance="n1"}', values: "1x120" }
      - { series: 'up{job="holdfast", instance="n2"}', values: "1x120" }
      - { series: 'up{job="holdfast", instance="n3"}', values: "1x120" }
      - { series: 'etcd_server_has_leader{job="holdfast", instance="n1"}', values: "1x120" }
      - { series: 'holdfast_degradation_level{job="holdfast", instance="n1"}', values: "0x120" }
      - {
          series: 'etcd_server_leader_changes_seen_total{job="holdfast", instance="n1"}',
          values: "1x120",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="holdfast", instance="n1", le="0.001"}',
          values: "0+90x120",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="holdfast", instance="n1", le="0.016"}',
          values: "0+100x120",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="holdfast", instance="n1", le="+Inf"}',
          values: "0+100x120",
        }
      - {
          series: 'grpc_server_handling_seconds_bucket{job="holdfast", instance="n1", grpc_service="etcdserverpb.KV", le="0.1"}',
          values: "0+100x120",
        }
      - {
          series: 'grpc_server_handling_seconds_bucket{job="holdfast", instance="n1", grpc_service="etcdserverpb.KV", le="+Inf"}',
          values: "0+100x120",
        }
      - {
          series: 'etcd_server_proposals_committed_total{job="holdfast", instance="n1"}',
          values: "100000+6000x120",
        }
      - {
          series: 'etcd_server_proposals_applied_total{job="holdfast", instance="n1"}',
          values: "99990+6000x120",
        }
      - {
          series: 'holdfast_disk_free_bytes{job="holdfast", instance="n1"}',
          values: "90000000000-1000x120",
        }
      - {
          series: 'holdfast_disk_reserve_bytes{job="holdfast", instance="n1"}',
          values: "67108864x120",
        }
      - {
          series: 'etcd_mvcc_db_total_size_in_bytes{job="holdfast", instance="n1"}',
          values: "1000000000x120",
        }
      - {
          series: 'etcd_server_quota_backend_bytes{job="holdfast", instance="n1"}',
          values: "2147483648x120",
        }
      - {
          series: 'etcd_mvcc_db_total_size_in_bytes{job="holdfast", instance="without quota"}',
          values: "1000000000x120",
        }
      - {
          series: 'etcd_server_quota_backend_bytes{job="holdfast", instance="without quota"}',
          values: "-1x120",
        }
      - {
          series: 'holdfast_certificate_expiry_days{job="holdfast", instance="n1", port="client"}',
          values: "200x120",
        }
      - {
          series: 'holdfast_backup_drill_age_seconds{job="holdfast", instance="n1"}',
          values: "80000+60x120",
        }
      - { series: 'holdfast_backup_lag_seconds{job="holdfast", instance="n1"}', values: "0.4x120" }
      - { series: 'holdfast_backup_failing{job="holdfast", instance="n1"}', values: "0x120" }
      - {
          series: 'holdfast_backup_snapshot_age_seconds{job="holdfast", instance="n1"}',
          values: "86000+60x120",
        }
      - {
          series: 'holdfast_backup_snapshot_interval_seconds{job="holdfast", instance="n1"}',
          values: "86400x120",
        }
      - {
          series: 'holdfast_audit_lost_lines_total{job="holdfast", instance="n1"}',
          values: "3x120",
        }
    promql_expr_test:
      - {
          expr: 'count(ALERTS{alertstate="firing"}) or vector(0)',
          eval_time: 100m,
          exp_samples: [{ labels: "{}", value: 0 }],
        }

  - name: one of five nodes is down
    interval: 1m
    input_series:
      - { series: 'up{job="holdfast", instance="n1"}', values: "0x20" }
      - { series: 'up{job="holdfast", instance="n2"}', values: "1x20" }
      - { series: 'up{job="holdfast", instance="n3"}', values: "1x20" }
      - { series: 'up{job="holdfast", instance="n4"}', values: "1x20" }
      - { series: 'up{job="holdfast", instance="n5"}', values: "1x20" }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: [{ labels: '{alertname="HoldfastNodeDown"}', value: 1 }]

  - name: one of three nodes is down, so the next failure stops writes
    interval: 1m
    input_series:
      - { series: 'up{job="holdfast", instance="n1"}', values: "0x20" }
      - { series: 'up{job="holdfast", instance="n2"}', values: "1x20" }
      - { series: 'up{job="holdfast", instance="n3"}', values: "1x20" }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="HoldfastNodeDown"}', value: 1 }
          - { labels: '{alertname="HoldfastNextFailureStopsWrites"}', value: 1 }

  - name: one of three voters is down, and two learners do not help
    interval: 1m
    input_series:
      - { series: 'up{job="holdfast", instance="n1"}', values: "0x20" }
      - { series: 'up{job="holdfast", instance="n2"}', values: "1x20" }
      - { series: 'up{job="holdfast", instance="n3"}', values: "1x20" }
      - { series: 'up{job="holdfast", instance="n4"}', values: "1x20" }
      - { series: 'up{job="holdfast", instance="n5"}', values: "1x20" }
      - { series: 'etcd_server_is_learner{job="holdfast", instance="n4"}', values: "1x20" }
      - { series: 'etcd_server_is_learner{job="holdfast", instance="n5"}', values: "1x20" }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="HoldfastNodeDown"}', value: 1 }
          - { labels: '{alertname="HoldfastNextFailureStopsWrites"}', value: 1 }

  - name: a learner is down, and all three voters work
    interval: 1m
    input_series:
      - { series: 'up{job="holdfast", instance="n1"}', values: "1x20" }
      - { series: 'up{job="holdfast", instance="n2"}', values: "1x20" }
      - { series: 'up{job="holdfast", instance="n3"}', values: "1x20" }
      - { series: 'up{job="holdfast", instance="n4"}', values: "1 0x20" }
      - { series: 'etcd_server_is_learner{job="holdfast", instance="n4"}', values: "1 stale" }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="HoldfastNodeDown"}', value: 1 }

  - name: all nodes are down
    interval: 1m
    input_series:
      - { series: 'up{job="holdfast", instance="n1"}', values: "0x20" }
      - { series: 'up{job="holdfast", instance="n2"}', values: "0x20" }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="HoldfastNoLeader"}', value: 1 }
          - { labels: '{alertname="HoldfastNodeDown"}', value: 2 }

  - name: everything else that can go wrong
    interval: 1m
    input_series:
      - { series: 'etcd_server_has_leader{job="holdfast", instance="n1"}', values: "0x120" }
      - { series: 'holdfast_degradation_level{job="holdfast", instance="n1"}', values: "3x120" }
      - { series: 'holdfast_degradation_level{job="holdfast", instance="n2"}', values: "2x120" }
      - {
          series: 'etcd_server_leader_changes_seen_total{job="holdfast", instance="n1"}',
          values: "0+1x120",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="holdfast", instance="n1", le="0.016"}',
          values: "0+90x120",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="holdfast", instance="n1", le="0.512"}',
          values: "0+100x120",
        }
      - {
          series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="holdfast", instance="n1", le="+Inf"}',
          values: "0+100x120",
        }
      - {
          series: 'grpc_server_handling_seconds_bucket{job="holdfast", instance="n1", grpc_service="etcdserverpb.KV", le="1"}',
          values: "0+90x120",
        }
      - {
          series: 'grpc_server_handling_seconds_bucket{job="holdfast", instance="n1", grpc_service="etcdserverpb.KV", le="10"}',
          values: "0+100x120",
        }
      - {
          series: 'grpc_server_handling_seconds_bucket{job="holdfast", instance="n1", grpc_service="etcdserverpb.KV", le="+Inf"}',
          values: "0+100x120",
        }
      - {
          series: 'etcd_server_proposals_committed_total{job="holdfast", instance="n1"}',
          values: "100000x120",
        }
      - {
          series: 'etcd_server_proposals_applied_total{job="holdfast", instance="n2"}',
          values: "90000x120",
        }
      - {
          series: 'holdfast_disk_free_bytes{job="holdfast", instance="n1"}',
          values: "9000000000-10000000x120",
        }
      - {
          series: 'holdfast_disk_reserve_bytes{job="holdfast", instance="n1"}',
          values: "67108864x120",
        }
      - {
          series: 'etcd_mvcc_db_total_size_in_bytes{job="holdfast", instance="n1"}',
          values: "2000000000x120",
        }
      - {
          series: 'etcd_server_quota_backend_bytes{job="holdfast", instance="n1"}',
          values: "2147483648x120",
        }
      - {
          series: 'holdfast_certificate_expiry_days{job="holdfast", instance="n1", port="client"}',
          values: "13x120",
        }
      - {
          series: 'holdfast_backup_drill_age_seconds{job="holdfast", instance="n1"}',
          values: "170000+60x120",
        }
      - { series: 'holdfast_backup_lag_seconds{job="holdfast", instance="n1"}', values: "0+60x120" }
      - { series: 'holdfast_backup_failing{job="holdfast", instance="n1"}', values: "1x120" }
      - {
          series: 'holdfast_backup_snapshot_age_seconds{job="holdfast", instance="n1"}',
          values: "170000+60x120",
        }
      - {
          series: 'holdfast_backup_snapshot_interval_seconds{job="holdfast", instance="n1"}',
          values: "86400x120",
        }
      - {
          series: 'holdfast_audit_lost_lines_total{job="holdfast", instance="n1"}',
          values: "0+1x120",
        }
      - series: 'holdfast_limit_used_ratio{job="holdfast", instance="n1", keyspace="default", limit="leases"}'
        values: "0.85x120"
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 100m
        exp_samples:
          - { labels: '{alertname="HoldfastNoLeader"}', value: 1 }
          - { labels: '{alertname="HoldfastWritesRefused"}', value: 1 }
          - { labels: '{alertname="HoldfastOverloaded"}', value: 1 }
          - { labels: '{alertname="HoldfastFrequentElections"}', value: 1 }
          - { labels: '{alertname="HoldfastSlowDisk"}', value: 1 }
          - { labels: '{alertname="HoldfastSlowRequests"}', value: 1 }
          - { labels: '{alertname="HoldfastNodeBehind"}', value: 1 }
          - { labels: '{alertname="HoldfastDiskFillsUp"}', value: 1 }
          - { labels: '{alertname="HoldfastQuotaNearlyUsed"}', value: 1 }
          - { labels: '{alertname="HoldfastLimitNearlyUsed"}', value: 1 }
          - { labels: '{alertname="HoldfastCertificateExpires"}', value: 1 }
          - { labels: '{alertname="HoldfastAuditLinesLost"}', value: 1 }
          - { labels: '{alertname="HoldfastBackupStopped"}', value: 1 }
          - { labels: '{alertname="HoldfastBackupFailing"}', value: 1 }
          - { labels: '{alertname="HoldfastBackupSnapshotOld"}', value: 1 }
          - { labels: '{alertname="HoldfastBackupNotTested"}', value: 1 }

  - name: a degraded node raises one alert with its root cause
    interval: 1m
    input_series:
      - { series: 'holdfast_degraded{job="holdfast", instance="n2"}', values: "1x20" }
      - { series: 'holdfast_degradation_level{job="holdfast", instance="n2"}', values: "2x20" }
      - series: 'holdfast_member_degraded{job="holdfast", instance="n1", member="n2", cause="disk"}'
        values: "1x20"
      - series: 'holdfast_member_degraded{job="holdfast", instance="n2", member="n2", cause="disk"}'
        values: "1x20"
    promql_expr_test:
      - expr: count by (alertname, member, cause) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="HoldfastNodeDegraded", member="n2", cause="disk"}', value: 1 }

  - name: one keyspace is in trouble, and a node that is cut off misjudges another
    interval: 1m
    input_series:
      - series: 'holdfast_keyspace_has_leader{job="holdfast", instance="n1", keyspace="well"}'
        values: "1x30"
      - series: 'holdfast_keyspace_has_leader{job="holdfast", instance="n2", keyspace="well"}'
        values: "0x30"
      - series: 'holdfast_keyspace_missing_replicas{job="holdfast", instance="n1", keyspace="well"}'
        values: "0x30"
      - series: 'holdfast_keyspace_missing_replicas{job="holdfast", instance="n2", keyspace="well"}'
        values: "2x30"
      - series: 'holdfast_keyspace_alarms{job="holdfast", instance="n1", keyspace="well"}'
        values: "0x30"
      - series: 'holdfast_keyspace_size_bytes{job="holdfast", instance="n1", keyspace="well"}'
        values: "90x30"
      - series: 'holdfast_keyspace_quota_bytes{job="holdfast", instance="n1", keyspace="well"}'
        values: "-1x30"
      - series: 'holdfast_keyspace_has_leader{job="holdfast", instance="n1", keyspace="shop"}'
        values: "0x30"
      - series: 'holdfast_keyspace_last_copy{job="holdfast", instance="n1", keyspace="shop"}'
        values: "1x30"
      - series: 'holdfast_keyspace_missing_replicas{job="holdfast", instance="n1", keyspace="shop"}'
        values: "2x30"
      - series: 'holdfast_keyspace_alarms{job="holdfast", instance="n1", keyspace="shop"}'
        values: "1x30"
      - series: 'holdfast_keyspace_size_bytes{job="holdfast", instance="n1", keyspace="shop"}'
        values: "90x30"
      - series: 'holdfast_keyspace_quota_bytes{job="holdfast", instance="n1", keyspace="shop"}'
        values: "100x30"
      - series: 'holdfast_keyspace_degradation_level{job="holdfast", instance="n1", keyspace="well"}'
        values: "0x30"
      - series: 'holdfast_keyspace_degradation_level{job="holdfast", instance="n1", keyspace="shop"}'
        values: "2x30"
      - series: 'holdfast_keyspace_backup_timestamp_seconds{job="holdfast", instance="n1", keyspace="default"}'
        values: "1000000x30"
      - series: 'holdfast_keyspace_backup_timestamp_seconds{job="holdfast", instance="n1", keyspace="well"}'
        values: "1000000 0x29"
      - series: 'holdfast_keyspace_backup_timestamp_seconds{job="holdfast", instance="n1", keyspace="shop"}'
        values: "0x30"
      - series: 'holdfast_backup_failing{job="holdfast", instance="n1", keyspace="shop"}'
        values: "1x30"
    promql_expr_test:
      - expr: count by (alertname, keyspace) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="HoldfastKeyspaceNoLeader", keyspace="shop"}', value: 1 }
          - { labels: '{alertname="HoldfastKeyspaceLastCopy", keyspace="shop"}', value: 1 }
          - { labels: '{alertname="HoldfastKeyspaceAlarm", keyspace="shop"}', value: 1 }
          - { labels: '{alertname="HoldfastKeyspaceDegraded", keyspace="shop"}', value: 1 }
          - { labels: '{alertname="HoldfastKeyspaceQuotaNearlyUsed", keyspace="shop"}', value: 1 }
          - { labels: '{alertname="HoldfastBackupFailing", keyspace="shop"}', value: 1 }
          - { labels: '{alertname="HoldfastOverloaded", keyspace="shop"}', value: 1 }
          - { labels: '{alertname="HoldfastKeyspaceNoBackup", keyspace="shop"}', value: 1 }

  - name: only a lasting lag of a standby, or a missing copy, raises an alert
    interval: 1m
    input_series:
      - {
          series: 'holdfast_standby_lag_seconds{job="holdfast", instance="n4"}',
          values: "0.2 0.2 0.2 30 30",
        }
      - { series: 'holdfast_standby_lag_seconds{job="holdfast", instance="n5"}', values: "0+60x4" }
      - {
          series: 'holdfast_standby_lag_seconds{job="holdfast", instance="n6"}',
          values: "Inf Inf Inf Inf Inf",
        }
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="HoldfastStandbyLags", alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - { labels: '{instance="n5"}', value: 1 }
          - { labels: '{instance="n6"}', value: 1 }

  - name: a voter whose replica of default has failed counts as down
    interval: 1m
    input_series:
      - { series: 'up{job="holdfast", instance="n1"}', values: "1x10" }
      - { series: 'up{job="holdfast", instance="n2"}', values: "1x10" }
      - { series: 'up{job="holdfast", instance="n3"}', values: "1x10" }
      - { series: 'holdfast_default_failed{job="holdfast", instance="n1"}', values: "1x10" }
      - { series: 'holdfast_default_failed{job="holdfast", instance="n2"}', values: "0x10" }
      - { series: 'holdfast_degradation_level{job="holdfast", instance="n1"}', values: "4x10" }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="HoldfastNodeDown"}', value: 1 }
          - { labels: '{alertname="HoldfastNextFailureStopsWrites"}', value: 1 }

  - name: dead jobs raise one alert, which a leader change does not interrupt
    interval: 1m
    input_series:
      - series: 'holdfast_queue_jobs{job="holdfast", instance="n1", keyspace="shop", queue="sms", state="dead"}'
        values: "3x5 stale"
      - series: 'holdfast_queue_jobs{job="holdfast", instance="n2", keyspace="shop", queue="sms", state="dead"}'
        values: "_x7 3x3 0x5"
      - series: 'holdfast_queue_jobs{job="holdfast", instance="n1", keyspace="shop", queue="mail", state="ready"}'
        values: "9x15"
      - series: 'holdfast_queue_jobs{job="holdfast", instance="n1", keyspace="secured", state="dead"}'
        values: "2x10 0x5"
    promql_expr_test:
      - expr: count by (alertname, keyspace, queue) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - {
              labels: '{alertname="HoldfastQueueDeadJobs", keyspace="shop", queue="sms"}',
              value: 1,
            }
          - { labels: '{alertname="HoldfastQueueDeadJobs", keyspace="secured"}', value: 1 }
      - expr: ALERTS
        eval_time: 12m
        exp_samples: []

  - name: an old job raises an alert, unless its own queue is paused
    interval: 1m
    input_series:
      - series: 'holdfast_queue_oldest_age_seconds{job="holdfast", keyspace="shop", queue="sms"}'
        values: "0+60x20"
      - series: 'holdfast_queue_oldest_age_seconds{job="holdfast", keyspace="shop", queue="busy"}'
        values: "30x20"
      - series: 'holdfast_queue_oldest_age_seconds{job="holdfast", keyspace="shop", queue="held"}'
        values: "0+60x20"
      - series: 'holdfast_queue_paused{job="holdfast", keyspace="shop", queue="held"}'
        values: "1x20"
      - series: 'holdfast_queue_oldest_age_seconds{job="holdfast", keyspace="secured"}'
        values: "0+60x20"
      - series: 'holdfast_queue_paused{job="holdfast", keyspace="secured"}'
        values: "1x20"
    alert_rule_test:
      - alertname: HoldfastQueueJobsOld
        eval_time: 20m
        exp_alerts:
          - exp_labels: { job: holdfast, keyspace: shop, queue: sms, severity: warning }
            exp_annotations:
              summary: A job in keyspace shop, queue sms, has waited 20m 0s for a worker.
              next: &more-workers "`holdfast queue list` shows the queues and their workers. Start more workers, or raise their concurrency."
          - exp_labels: { job: holdfast, keyspace: secured, severity: warning }
            exp_annotations:
              summary: A job in keyspace secured has waited 20m 0s for a worker.
              next: *more-workers
