# Cases for 'promtool test rules': backups.
rule_files:
  - ../../package/monitoring/alerts.yml

evaluation_interval: 1m

tests:
  - name: only a backup past its limit raises the alert
    interval: 1m
    input_series:
      - series: ottla_backup_age_seconds{job="stopped", instance="a"}
        values: 0+60x30
      - series: ottla_backup_max_age_seconds{job="stopped", instance="a"}
        values: 600x30
      - series: ottla_backup_age_seconds{job="daily", instance="a"}
        values: 0+60x30
      - series: ottla_backup_max_age_seconds{job="daily", instance="a"}
        values: 90000x30
      - series: ottla_backup_age_seconds{job="unlimited", instance="a"}
        values: 0+60x30
    promql_expr_test:
      - expr: count by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="OttlaBackupTooOld", job="stopped"}'
            value: 1
