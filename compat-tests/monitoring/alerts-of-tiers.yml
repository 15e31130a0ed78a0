# Cases for 'promtool test rules': tiered storage.
rule_files:
  - ../../package/monitoring/alerts.yml

evaluation_interval: 1m

tests:
  - name: lasting troubles raise alerts, and short ones do not
    interval: 1m
    input_series:
      - series: ottla_tier_oldest_waiting_seconds{job="j", instance="lasting"}
        values: 0+60x30
      - series: ottla_tier_oldest_waiting_seconds{job="j", instance="short"}
        values: 0x10 0+60x19
      - series: ottla_tier_store_usable{job="j", instance="lasting"}
        values: 0x30
      - series: ottla_tier_store_usable{job="j", instance="short"}
        values: 1x17 0x12
      - series: ottla_tier_partitions_with_gap{job="j", instance="lasting"}
        values: 1x30
      - series: ottla_tier_partitions_with_gap{job="j", instance="short"}
        values: 0x17 1x12
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="OttlaUploadsWait", instance="lasting"}'
            value: 1
          - labels: '{alertname="OttlaBucketUnusable", instance="lasting"}'
            value: 1
          - labels: '{alertname="OttlaRemoteRecordsMissing", instance="lasting"}'
            value: 1
