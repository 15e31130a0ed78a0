{{- $monitoring := .Values.monitoring }}
{{- if $monitoring.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata: {{- include "ottla.metadata" (list . "" $monitoring.labels) | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "ottla.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      interval: {{ $monitoring.interval }}
      {{- with $monitoring.tokenSecret }}
      authorization:
        credentials: {name: {{ quote . }}, key: token}
      {{- end }}
      # A pod keeps its name when it restarts, but not its address.
      relabelings:
        - {action: replace, sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance}
{{- end }}
{{- with $monitoring.alerts }}
{{- $groups := (fromYaml .).groups | required "monitoring.alerts has no groups of rules; give the file by --set-file" }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{- include "ottla.metadata" (list $ "" $monitoring.labels) | nindent 2 }}
spec:
  groups: {{- toYaml $groups | nindent 4 }}
{{- end }}
{{- with $monitoring.dashboard }}
{{- $_ := (fromJson .).panels | required "monitoring.dashboard has no panels; give the file by --set-file" }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "ottla.metadata" (list $ "-dashboard" $monitoring.labels (dict "grafana_dashboard" "1")) | nindent 2 }}
data:
  ottla.json: {{ toJson . }}
{{- end }}
