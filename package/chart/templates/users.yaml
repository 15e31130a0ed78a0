{{- with .Values.auth.users -}}
apiVersion: v1
kind: Secret
metadata: {{- include "ottla.metadata" (list $ "-users") | nindent 2 }}
data:
  {{- range $name, $password := . }}
  {{ quote $name }}: {{ b64enc $password | quote }}
  {{- end }}
{{- end }}
