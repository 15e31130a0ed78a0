{{- include "ottla.checkForms" . }}
{{- include "ottla.checkCombinations" . }}
{{- include "ottla.checkConfig" . }}
{{- include "ottla.checkResources" . }}
{{- include "ottla.checkSecurityContexts" . }}
{{- include "ottla.checkExtras" . }}
{{- include "ottla.checkUpgrade" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "ottla.metadata" (list . "") | nindent 2 }}
  # The next upgrade compares its values with these.
  annotations:
    ottla.io/replicas: {{ .Values.replicas | quote }}
    ottla.io/pod: {{ include "ottla.pod" . | sha256sum | quote }}
    ottla.io/protocol: {{ include "ottla.protocol" . }}
    ottla.io/admins: {{ join " " .Values.auth.admins | quote }}
spec:
  replicas: {{ if .Values.stopped }}0{{ else }}{{ .Values.replicas }}{{ end }}
  serviceName: {{ include "ottla.name" . }}-nodes
  # No node is ready without most controllers, so all start at once. Updates still take one pod at a time.
  podManagementPolicy: Parallel
  minReadySeconds: {{ sub (int .Values.minReadySeconds) (include "ottla.readinessDelay" .) }}
  selector:
    matchLabels: {{- include "ottla.selector" . | nindent 6 }}
  template: {{- include "ottla.pod" . | nindent 4 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        annotations: {{- include "ottla.founding" . | nindent 10 }}
      spec: {{- include "ottla.claim" . | nindent 8 }}
