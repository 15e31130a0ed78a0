# Cases for 'promtool test rules': findings.
rule_files:
  - ../../package/monitoring/alerts.yml

evaluation_interval: 1m

tests:
  - name: a lasting finding raises one alert, however many brokers show it
    interval: 1m
    input_series:
      - series: ottla_finding{job="a", instance="one", kind="group-stuck", level="warning"}
        values: 2x30
      - series: ottla_finding{job="a", instance="two", kind="group-stuck", level="warning"}
        values: 2x30
      - series: ottla_finding{job="a", instance="one", kind="disk-full", level="bad"}
        values: 1x30
      - series: ottla_finding{job="a", instance="one", kind="moves", level="note"}
        values: 1x30
      - series: ottla_finding{job="restart", instance="one", kind="broker-down", level="bad"}
        values: _x15 1x5
      - series: ottla_findings_complete{job="a", instance="one"}
        values: 1x30
      - series: ottla_findings_complete{job="blind", instance="one"}
        values: 0x30
    promql_expr_test:
      - expr: count by (alertname, job, kind) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="OttlaWarningFinding", job="a", kind="group-stuck"}'
            value: 1
          - labels: '{alertname="OttlaBadFinding", job="a", kind="disk-full"}'
            value: 1
          - labels: '{alertname="OttlaFindingsUnknown", job="blind"}'
            value: 1
