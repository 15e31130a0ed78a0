# Cases for 'promtool test rules': faults that last, and faults that the cluster overcomes by itself.
rule_files:
  - ../../package/monitoring/alerts.yml

evaluation_interval: 1m

tests:
  - name: damage that waits, and a replica that stays aside
    interval: 1m
    input_series:
      - series: ottla_replicas_damaged{job="waits", instance="a"}
        values: 1x20
      - series: ottla_replicas_damaged{job="repaired", instance="a"}
        values: 1x2 0x18
      - series: ottla_replicas_aside{job="full", instance="a", reason="full"}
        values: 3x20
      - series: ottla_replicas_aside{job="stale", instance="a", reason="stale"}
        values: 1x20
      - series: ottla_replicas_aside{job="repaired", instance="a", reason="damage"}
        values: 1x8 0x12
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 2m
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - labels: '{alertname="OttlaDamageWaits", job="waits"}'
            value: 1
          - labels: '{alertname="OttlaReplicasAside", job="full"}'
            value: 1
          - labels: '{alertname="OttlaReplicasAside", job="stale"}'
            value: 1

  - name: a disk that hangs, and one that has hung between two scrapes
    interval: 1m
    input_series:
      - series: ottla_disk_hanging{job="hangs", instance="a"}
        values: 0 1x5 0x70
      - series: ottla_disk_hanging{job="brief", instance="a"}
        values: 0x70
      - series: ottla_disk_hangs_total{job="brief", instance="a"}
        values: 0 1x70
      - series: ottla_disk_hangs_total{job="sound", instance="a"}
        values: 0x70
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="OttlaDiskHangs", job="hangs"}'
            value: 1
          - labels: '{alertname="OttlaDiskUnreliable", job="brief"}'
            value: 1
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 62m

  - name: a broker that stays out of reach, and one that returns
    interval: 1m
    input_series:
      - series: ottla_unreachable_brokers{job="blocked", instance="a"}
        values: 0 1x5
      - series: ottla_unreachable_brokers{job="returned", instance="a"}
        values: 0 0 0 1 1 0
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - labels: '{alertname="OttlaBrokerOutOfReach", job="blocked"}'
            value: 1

  - name: a clock that stays wrong, and one that is corrected
    interval: 1m
    input_series:
      - series: ottla_clock_doubted{job="wrong", instance="a"}
        values: 0 1x5
      - series: ottla_clock_doubted{job="corrected", instance="a"}
        values: 0 0 0 1 1 0
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - labels: '{alertname="OttlaClockDoubted", job="wrong"}'
            value: 1

  - name: a disk that stays slow, and one that is slow for some minutes
    interval: 1m
    input_series:
      - series: ottla_log_dirs_slow{job="lasting", instance="a"}
        values: 1x12
      - series: ottla_log_dirs_slow{job="brief", instance="a"}
        values: 0x4 1x6 0x2
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - labels: '{alertname="OttlaDiskSlow", job="lasting"}'
            value: 1

  - name: a transaction that hangs, and one that was aborted
    interval: 1m
    input_series:
      - series: ottla_transactions_hanging{job="hangs", instance="a"}
        values: 0 1x5 0x70
      - series: ottla_transactions_orphaned_total{job="aborted", instance="a"}
        values: 0 1x70
      - series: ottla_transactions_orphaned_total{job="sound", instance="a"}
        values: 0x70
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="OttlaTransactionHangs", job="hangs"}'
            value: 1
          - labels: '{alertname="OttlaTransactionOrphaned", job="aborted"}'
            value: 1
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 62m

  - name: only committed records in cut files count
    interval: 1m
    input_series:
      - series: ottla_cut_records{job="lost", instance="a", state="committed"}
        values: 0 40x3 0
      - series: ottla_cut_records{job="failover", instance="a", state="committed"}
        values: 0x5
      - series: ottla_cut_records{job="failover", instance="a", state="unconfirmed"}
        values: 0 40x4
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - labels: '{alertname="OttlaCommittedRecordsCutOff", job="lost"}'
            value: 1
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 5m

  - name: partitions and a voter that wait for longer than a start takes
    interval: 1m
    input_series:
      - series: ottla_cluster_partitions_awaiting_logs{job="waits", instance="a"}
        values: 9x10
      - series: ottla_cluster_partitions_awaiting_logs{job="starts", instance="a"}
        values: 9 0x9
      - series: ottla_cluster_catching_up_controllers{job="waits", instance="a"}
        values: 1x10
      - series: ottla_cluster_catching_up_controllers{job="starts", instance="a"}
        values: 1x2 0x8
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 0m
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - labels: '{alertname="OttlaPartitionsAwaitLogs", job="waits"}'
            value: 1
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - labels: '{alertname="OttlaPartitionsAwaitLogs", job="waits"}'
            value: 1
          - labels: '{alertname="OttlaControllerWaits", job="waits"}'
            value: 1

  - name: storage errors that a repair ends, and some that go on after it
    interval: 1m
    input_series:
      - series: ottla_request_errors_total{job="ended", instance="a", error="KAFKA_STORAGE_ERROR"}
        values: 0 5x20
      - series: ottla_replicas_damaged{job="ended", instance="a"}
        values: 0x20
      - series: ottla_replica_repairs_total{job="ended", instance="a"}
        values: 0 1x20
      - series: ottla_request_errors_total{job="lasting", instance="a", error="KAFKA_STORAGE_ERROR"}
        values: 0+5x20
      - series: ottla_replicas_damaged{job="lasting", instance="a"}
        values: 0x20
      - series: ottla_replica_repairs_total{job="lasting", instance="a"}
        values: 0 1x20
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - labels: '{alertname="OttlaDiskUnreliable", job="ended"}'
            value: 1
          - labels: '{alertname="OttlaDiskUnreliable", job="lasting"}'
            value: 1
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - labels: '{alertname="OttlaDiskUnreliable", job="ended"}'
            value: 1
          - labels: '{alertname="OttlaDiskUnreliable", job="lasting"}'
            value: 1
          - labels: '{alertname="OttlaStorageErrors", job="lasting"}'
            value: 1
