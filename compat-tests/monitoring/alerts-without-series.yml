# Cases for 'promtool test rules': series that end, have gaps, or begin above 0. Each job is a case of its own.
#
# The notation is that of alerts-over-time.yml. 'stale' ends a series, as a failed scrape does.
rule_files:
  - ../../package/monitoring/alerts.yml

evaluation_interval: 1m

tests:
  - name: all controllers are down
    interval: 1m
    input_series:
      - series: ottla_build_info{job="brokers-run", instance="b"}
        values: 1x20
      - series: ottla_cluster_active_controllers{job="brokers-run", instance="c"}
        values: 1x5 stale _x5 1x8
      - series: ottla_build_info{job="targets-dropped", instance="a"}
        values: 1x5 stale
      - series: ottla_cluster_active_controllers{job="targets-dropped", instance="a"}
        values: 1x5 stale
      - series: ottla_build_info{job="all-down", instance="a"}
        values: 1x5 stale
      - series: ottla_cluster_active_controllers{job="all-down", instance="a"}
        values: 1x5 stale
      - series: up{job="all-down", instance="a"}
        values: 1x5 0x15
      - series: up{job="web", instance="a"}
        values: 0x20
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="OttlaNoActiveController", alertstate="firing"})
        eval_time: 5m
      - expr: count by (job) (ALERTS{alertname="OttlaNoActiveController", alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - { labels: '{job="brokers-run"}', value: 1 }
          - { labels: '{job="targets-dropped"}', value: 1 }
          - { labels: '{job="all-down"}', value: 1 }
      - expr: count by (job) (ALERTS{alertname="OttlaNoActiveController", alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - { labels: '{job="targets-dropped"}', value: 1 }
          - { labels: '{job="all-down"}', value: 1 }

  - name: a node has never answered
    interval: 1m
    input_series:
      - series: ottla_build_info{job="k", instance="a"}
        values: 1x5
      - series: up{job="k", instance="b"}
        values: 0x5
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="OttlaNodeDown", alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - { labels: '{job="k"}', value: 1 }

  - name: discovery drops a node
    interval: 1m
    input_series:
      - series: ottla_build_info{job="gone", instance="a"}
        values: 1x80
      - series: up{job="gone", instance="a"}
        values: 1x80
      - series: ottla_build_info{job="gone", instance="b"}
        values: 1x5 stale
      - series: up{job="gone", instance="b"}
        values: 1x5 stale
      - series: ottla_build_info{job="moved", instance="a"}
        values: 1x5 stale
      - series: up{job="moved", instance="a"}
        values: 1x5 stale
      - series: ottla_build_info{job="moved", instance="b"}
        values: _x8 1x70
      - series: up{job="moved", instance="b"}
        values: _x8 1x70
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="OttlaNodesMissing", alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - { labels: '{job="gone"}', value: 1 }
      - expr: count by (job) (ALERTS{alertname="OttlaNodesMissing", alertstate="firing"})
        eval_time: 70m

  - name: unclean elections that no two scrapes enclose
    interval: 1m
    input_series:
      - series: ottla_cluster_unclean_elections_total{job="power-failure", instance="a"}
        values: 1x9 _x20 1x30
      - series: process_start_time_seconds{job="power-failure", instance="a"}
        values: -9000x9 _x20 1790x30
      - series: ottla_cluster_unclean_elections_total{job="late-scrape", instance="a"}
        values: _x30 1x30
      - series: process_start_time_seconds{job="late-scrape", instance="a"}
        values: _x30 300x30
      - series: ottla_cluster_unclean_elections_total{job="gap", instance="a"}
        values: 0x9 _x20 1x30
      - series: ottla_cluster_unclean_elections_total{job="long-ago", instance="a"}
        values: 1x9 _x20 1x30
      - series: process_start_time_seconds{job="long-ago", instance="a"}
        values: -9000x9 _x20 -9000x30
      - series: ottla_cluster_unclean_elections_total{job="clean-start", instance="a"}
        values: _x30 0x30
      - series: process_start_time_seconds{job="clean-start", instance="a"}
        values: _x30 1790x30
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="OttlaUncleanElection", alertstate="firing"})
        eval_time: 5m
      - expr: count by (job) (ALERTS{alertname="OttlaUncleanElection", alertstate="firing"})
        eval_time: 32m
        exp_samples:
          - { labels: '{job="power-failure"}', value: 1 }
          - { labels: '{job="late-scrape"}', value: 1 }
          - { labels: '{job="gap"}', value: 1 }
      - expr: count by (job) (ALERTS{alertname="OttlaUncleanElection", alertstate="firing"})
        eval_time: 50m

  - name: storage errors that all come before the first scrape of their series
    interval: 1m
    input_series:
      - series: ottla_build_info{job="burst", instance="a"}
        values: 1x30
      - series: ottla_request_errors_total{job="burst", instance="a", error="CORRUPT_MESSAGE"}
        values: _x10 7x20
      - series: process_start_time_seconds{job="at-start", instance="a"}
        values: _x10 590x20
      - series: ottla_request_errors_total{job="at-start", instance="a", error="CORRUPT_MESSAGE"}
        values: _x10 7x20
      - series: ottla_build_info{job="long-ago", instance="a"}
        values: _x10 1x20
      - series: process_start_time_seconds{job="long-ago", instance="a"}
        values: _x10 -9000x20
      - series: ottla_request_errors_total{job="long-ago", instance="a", error="CORRUPT_MESSAGE"}
        values: _x10 7x20
    promql_expr_test:
      - expr: count by (job) (ALERTS{alertname="OttlaStorageErrors", alertstate="firing"})
        eval_time: 13m
        exp_samples:
          - { labels: '{job="burst"}', value: 1 }
          - { labels: '{job="at-start"}', value: 1 }
      - expr: count by (job) (ALERTS{alertname="OttlaStorageErrors", alertstate="firing"})
        eval_time: 25m
