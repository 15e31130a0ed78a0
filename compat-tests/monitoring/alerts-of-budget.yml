# Cases for 'promtool test rules': the budget for state.
rule_files:
  - ../../package/monitoring/alerts.yml

evaluation_interval: 1m

tests:
  - name: all kinds count together, for each node
    interval: 1m
    input_series:
      - series: ottla_state_limit_bytes{job="j", instance="full"}
        values: 1000x20
      - series: ottla_state_bytes{job="j", instance="full", kind="groups"}
        values: 450x20
      - series: ottla_state_bytes{job="j", instance="full", kind="producers"}
        values: 400x20
      - series: ottla_state_limit_bytes{job="j", instance="roomy"}
        values: 1000x20
      - series: ottla_state_bytes{job="j", instance="roomy", kind="groups"}
        values: 750x20
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="OttlaStateBudgetRunsOut", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - labels: '{instance="full"}'
            value: 1
