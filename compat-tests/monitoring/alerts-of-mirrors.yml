# Cases for 'promtool test rules': mirrors.
rule_files:
  - ../../package/monitoring/alerts.yml

evaluation_interval: 1m

tests:
  - name: lasting troubles raise alerts, and short ones do not
    interval: 1m
    input_series:
      - series: ottla_mirror_lag_seconds{job="j", instance="a", source="lasting"}
        values: 0+60x30
      - series: ottla_mirror_lag_seconds{job="j", instance="a", source="short"}
        values: 0x17 120x12
      - series: ottla_mirror_stopped_partitions{job="j", instance="a", source="lasting"}
        values: 1x30
      - series: ottla_mirror_stopped_partitions{job="j", instance="a", source="short"}
        values: 0x30
    promql_expr_test:
      - expr: count by (alertname, source) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="OttlaMirrorBehind", source="lasting"}'
            value: 1
          - labels: '{alertname="OttlaMirrorStopped", source="lasting"}'
            value: 1

  - name: a broker lacks a source for longer than a rolling restart
    interval: 1m
    input_series:
      - series: ottla_partitions_led{job="j", instance="a"}
        values: 1x40
      - series: ottla_partitions_led{job="j", instance="b"}
        values: 1x40
      - series: ottla_mirror_partitions{job="j", instance="a", source="lacked"}
        values: 1x40
      - series: ottla_mirror_partitions{job="j", instance="a", source="added"}
        values: 1x40
      - series: ottla_mirror_partitions{job="j", instance="b", source="added"}
        values: _x20 1x20
    promql_expr_test:
      - expr: count by (alertname, source) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples:
          - labels: '{alertname="OttlaMirrorSourceMissing", source="lacked"}'
            value: 1
