# Cases for 'promtool test rules' that need hours. The rules are evaluated seldom, which keeps the test short.
#
# The notation is that of alerts-over-time.yml.
rule_files:
  - ../../package/monitoring/alerts.yml

evaluation_interval: 4m

tests:
  - name: a healthy node raises nothing, also while its disk fills and empties by retention
    interval: 1m
    input_series:
      - series: up{job="k", instance="a"}
        values: 1x600
      - series: ottla_build_info{job="k", instance="a"}
        values: 1x600
      - series: ottla_cluster_active_controllers{job="k", instance="a"}
        values: 1x600
      - series: ottla_log_dir_free_bytes{job="k", instance="a", log_dir="d"}
        values: 50-0.01x299 50-0.01x299
      - series: ottla_log_dir_volume_bytes{job="k", instance="a", log_dir="d"}
        values: 100x600
      - series: ottla_group_lag_seconds{job="k", instance="a", group="g", topic="t"}
        values: 0 5 0 5 0 5 0 5 0 5x500
    promql_expr_test:
      - expr: ALERTS
        eval_time: 9h

  - name: a disk that fills up within a day, and one that is nearly full
    interval: 1m
    input_series:
      - series: ottla_log_dir_free_bytes{job="k", instance="a", log_dir="filling"}
        values: 30-0.04x400
      - series: ottla_log_dir_volume_bytes{job="k", instance="a", log_dir="filling"}
        values: 100x400
      - series: ottla_log_dir_free_bytes{job="k", instance="a", log_dir="full"}
        values: 4x400
      - series: ottla_log_dir_volume_bytes{job="k", instance="a", log_dir="full"}
        values: 100x400
    promql_expr_test:
      - expr: count by (alertname, log_dir) (ALERTS{alertstate="firing"})
        eval_time: 5h
        exp_samples:
          - labels: '{alertname="OttlaDiskFillsUp", log_dir="filling"}'
            value: 1
          - labels: '{alertname="OttlaDiskNearlyFull", log_dir="full"}'
            value: 1

  - name: a cluster that is down for more than a day
    interval: 4m
    input_series:
      - series: ottla_build_info{job="k", instance="a"}
        values: 1 stale
      - series: up{job="k", instance="a"}
        values: 1 0x375
    promql_expr_test:
      - expr: count(ALERTS{alertname="OttlaNoActiveController", alertstate="firing"})
        eval_time: 25h
        exp_samples:
          - value: 1
