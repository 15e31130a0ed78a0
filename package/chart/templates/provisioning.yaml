{{- /*
Applies the declared topics and users. The ConfigMap is not that of the nodes, so a new topic restarts none. The Job is
no hook: with --wait, a hook would run after the applications are ready, and these may need the topics. A Job's pod cannot
change, so the name follows from the pod.
*/}}
{{- if and (or (.Values.provisioning).topics (.Values.provisioning).resources) (not .Values.stopped) }}
{{- $metadata := include "ottla.jobPodMetadata" (list . dict) }}
{{- $pod := include "ottla.provisioningPod" . -}}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "ottla.metadata" (list . (include "ottla.provisioningSuffix" .)) | nindent 2 }}
data: {{ include "ottla.provisioningFiles" . }}
---
apiVersion: batch/v1
kind: Job
metadata: {{- include "ottla.metadata" (list . (print "-apply-" (print $pod $metadata | sha256sum | trunc 7))) | nindent 2 }}
spec:
  template:
    {{- $metadata | nindent 4 }}
    spec: {{- $pod | nindent 6 }}
{{- end }}
