{{/* Names, labels and ids. None of them depends on chance or on the state of the cluster. */}}

{{- define "ottla.name" -}}
  {{- $release := .Release.Name }}
  {{- .Values.fullnameOverride | default (contains "ottla" $release | ternary $release (print $release "-ottla")) }}
{{- end }}

{{/* Each pod has a DNS name in this domain. */}}
{{- define "ottla.nodesDomain" -}}
  {{ include "ottla.name" . }}-nodes.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "ottla.bootstrapHost" -}}
  {{ include "ottla.name" . }}.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
{{- end }}

{{- define "ottla.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* The metadata of an object. Takes the context, the end of the object's name, and any maps of further labels. */}}
{{- define "ottla.metadata" -}}
  {{- $root := first . }}
  {{- $labels := include "ottla.selector" $root | fromYaml }}
  {{- $_ := set $labels "app.kubernetes.io/managed-by" $root.Release.Service }}
  {{- range rest . | rest | compact }}
    {{- $labels = merge $labels . }}
  {{- end }}
  {{- $name := print (include "ottla.name" $root) (index . 1) }}
  {{- dict "name" $name "namespace" $root.Release.Namespace "labels" $labels | toYaml }}
{{- end }}

{{/* 16 bytes in Base64. The volumes have the same namespace and name, so a new installation can use them again. */}}
{{- define "ottla.clusterId" -}}
  {{- $hash := print .Release.Namespace "/" (include "ottla.name" .) | sha256sum }}
  {{- .Values.clusterId | default ($hash | trunc 16 | b64enc | trimSuffix "==") }}
{{- end }}

{{/* Empty without logins. */}}
{{- define "ottla.usersSecret" -}}
  {{- if .Values.auth.users }}{{ include "ottla.name" . }}-users{{ else }}{{ .Values.auth.existingSecret | default "" }}{{ end }}
{{- end }}

{{- define "ottla.protocol" -}}
  {{- if include "ottla.usersSecret" . }}SASL_{{ end }}
  {{- if .Values.tls.enabled }}SSL{{ else }}PLAINTEXT{{ end }}
{{- end }}

{{/* Empty without the schema registry. With --reuse-values, a release of an older chart lacks the value. */}}
{{- define "ottla.schemasUrl" -}}
  {{- if (.Values.schemas).enabled }}
    {{- .Values.tls.enabled | ternary "https" "http" }}://{{ include "ottla.bootstrapHost" . }}:8081
  {{- end }}
{{- end }}

{{/* The hosts of the chart's own certificate, separated by blanks. Wildcards cover the nodes that are added later. */}}
{{- define "ottla.certificateHosts" -}}
  {{- $name := include "ottla.name" . }}
  {{- $inNamespace := print $name "." .Release.Namespace }}
  {{- $hosts := list $name $inNamespace (print $inNamespace ".svc") (include "ottla.bootstrapHost" .) "localhost" }}
  {{- $hosts = append $hosts (print "*." (include "ottla.nodesDomain" .)) }}
  {{- if .Values.external.enabled }}
    {{- $hosts = append $hosts (regexReplaceAll "^[^.]*[{]id[}][^.]*" .Values.external.host "*") }}
  {{- end }}
  {{- concat $hosts (.Values.tls.extraHosts | default list) | compact | uniq | join " " }}
{{- end }}

{{/* Other settings get another ConfigMap. So they restart the pods, and reach none before its turn. */}}
{{- define "ottla.configSuffix" -}}
  -config-{{ include "ottla.files" . | sha256sum | trunc 8 }}
{{- end }}

{{/* A certificate for other hosts gets another Secret, which restarts the pods. */}}
{{- define "ottla.certificateSuffix" -}}
  -tls-{{ include "ottla.certificateHosts" . | sha256sum | trunc 8 }}
{{- end }}

{{- define "ottla.tlsSecret" -}}
  {{- .Values.tls.existingSecret | default (print (include "ottla.name" .) (include "ottla.certificateSuffix" .)) }}
{{- end }}

{{/* The values that never change. They annotate the claims' template, so Kubernetes refuses a change even without Helm. */}}
{{- define "ottla.founding" -}}
ottla.io/clusterId: {{ include "ottla.clusterId" . | quote }}
ottla.io/controllers: {{ .Values.controllers | quote }}
{{- end }}

{{/* The field "metadata" of a Job's pod, or nothing. Takes the context and the chart's own labels. */}}
{{- define "ottla.jobPodMetadata" -}}
{{- $jobs := (first .).Values.jobs | default dict }}
{{- $metadata := dict }}
{{- with merge (last .) ($jobs.podLabels | default dict) }}{{ $_ := set $metadata "labels" . }}{{ end }}
{{- with $jobs.podAnnotations }}{{ $_ := set $metadata "annotations" . }}{{ end }}
{{- with $metadata }}metadata: {{ toJson . }}{{ end }}
{{- end }}
