# Cases for 'promtool test rules': share groups.
rule_files:
  - ../../package/monitoring/alerts.yml

evaluation_interval: 1m

tests:
  - name: new dead letters, also the first of a series, and old ones
    interval: 1m
    input_series:
      - series: up{job="j", instance="a"}
        values: 1x60
      - series: ottla_share_dead_letters_total{job="j", instance="a", group="old", topic="t"}
        values: 5x60
      - series: ottla_share_dead_letters_total{job="j", instance="a", group="more", topic="t"}
        values: 5x20 6x39
      - series: ottla_share_dead_letters_total{job="j", instance="a", group="first", topic="t"}
        values: _x20 1x40
    promql_expr_test:
      - expr: count by (group) (ALERTS{alertname="OttlaDeadLetters"})
        eval_time: 5m
      - expr: count by (group) (ALERTS{alertname="OttlaDeadLetters"})
        eval_time: 25m
        exp_samples:
          - labels: '{group="more"}'
            value: 1
          - labels: '{group="first"}'
            value: 1
      - expr: count by (group) (ALERTS{alertname="OttlaDeadLetters"})
        eval_time: 40m

  - interval: 1m
    input_series:
      - series: ottla_share_dropped_letters_total{job="ottla", instance="a", group="unheard", topic="jobs"}
        values: 0x20 1x40
    promql_expr_test:
      - expr: count by (group) (ALERTS{alertname="OttlaDeadLettersDropped"})
        eval_time: 5m
      - expr: count by (group) (ALERTS{alertname="OttlaDeadLettersDropped"})
        eval_time: 25m
        exp_samples:
          - labels: '{group="unheard"}'
            value: 1

  - name: letters that wait, and letters that are always under way
    interval: 1m
    input_series:
      - series: ottla_share_awaiting_letter_records{job="j", instance="a", group="stuck", topic="t"}
        values: 3x20
      - series: ottla_share_dead_letters_total{job="j", instance="a", group="stuck", topic="t"}
        values: 0x20
      - series: ottla_share_awaiting_letter_records{job="j", instance="a", group="busy", topic="t"}
        values: 3x20
      - series: ottla_share_dead_letters_total{job="j", instance="a", group="busy", topic="t"}
        values: 0+100x20
    promql_expr_test:
      - expr: count by (group) (ALERTS{alertname="OttlaDeadLettersWait", alertstate="firing"})
        eval_time: 3m
      - expr: count by (group) (ALERTS{alertname="OttlaDeadLettersWait", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - labels: '{group="stuck"}'
            value: 1
