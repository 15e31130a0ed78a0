apiVersion: v1
kind: ConfigMap
metadata: {{- include "ottla.metadata" (list . "") | nindent 2 }}
data: {{- include "ottla.files" . | nindent 2 }}
