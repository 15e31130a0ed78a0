{{- /*
Applies the declared topics and users. The ConfigMap is not that of the nodes, so a new topic restarts none. The Job is
no hook of Helm: with --wait, that would run after the applications are ready, and these may need the topics. A Job's pod
cannot change, so the name follows from the pod.

Argo CD keeps former Jobs, so after a revert the Job exists and has ended. As a hook of Argo CD, it is made anew in each
sync. A hook starts no sync, so one ConfigMap keeps its name and changes with the Job.
*/}}
{{- if and (or (.Values.provisioning).topics (.Values.provisioning).resources) (not .Values.stopped) }}
{{- $metadata := include "ottla.jobPodMetadata" (list . dict) }}
{{- $pod := include "ottla.provisioningPod" . }}
{{- $suffix := print "-apply-" (print $pod $metadata | sha256sum | trunc 7) -}}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "ottla.metadata" (list . "-provisioning") | nindent 2 }}
data: {job: {{ print (include "ottla.name" .) $suffix | quote }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "ottla.metadata" (list . (include "ottla.provisioningSuffix" .)) | nindent 2 }}
data: {{ include "ottla.provisioningFiles" . }}
---
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "ottla.metadata" (list . $suffix) | nindent 2 }}
  annotations:
    argocd.argoproj.io/hook: Sync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
spec:
  template:
    {{- $metadata | nindent 4 }}
    spec: {{- $pod | nindent 6 }}
{{- end }}
