apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "ottla.metadata" (list . (include "ottla.configSuffix" .)) | nindent 2 }}
  # Argo CD then deletes an old one only after the pods have left it.
  annotations: {argocd.argoproj.io/sync-options: PruneLast=true}
data: {{- include "ottla.files" . | nindent 2 }}
