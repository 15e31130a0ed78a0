{{/* A node's pod, and its parts. */}}

{{- define "ottla.pod" -}}
metadata:
  labels: {{- merge (include "ottla.selector" . | fromYaml) (.Values.podLabels | default dict) | toYaml | nindent 4 }}
  annotations:
    # Changed users restart the pods.
    ottla.io/checksum: {{ list (include "ottla.clusterId" .) .Values.auth.users | toJson | sha256sum | quote }}
    {{- with .Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  automountServiceAccountToken: false
  # The variables of a Service named "kafka" would look like settings.
  enableServiceLinks: false
  securityContext: {{- include "ottla.podSecurityContext" . | nindent 4 }}
  affinity: {{- merge dict (.Values.affinity | default dict | deepCopy) (include "ottla.antiAffinity" . | fromYaml) | toYaml | nindent 4 }}
  {{- range $key := list "terminationGracePeriodSeconds" "serviceAccountName" "priorityClassName" "nodeSelector" "tolerations" }}
  {{- with get $.Values $key }}
  {{- dict $key . | toYaml | nindent 2 }}
  {{- end }}
  {{- end }}
  {{- with .Values.imagePullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - {{ kindIs "string" . | ternary (dict "name" .) . | toJson }}
    {{- end }}
  {{- end }}
  {{- with .Values.topologySpreadConstraints }}
  topologySpreadConstraints:
    {{- /* Without a selector, a constraint would count no pods. */}}
    {{- range . }}
    - {{ .labelSelector | default (dict "matchLabels" (include "ottla.selector" $ | fromYaml)) | set (deepCopy .) "labelSelector" | toJson }}
    {{- end }}
  {{- end }}
  {{- with include "ottla.pluginCopies" . }}
  initContainers: {{- trim . | nindent 4 }}
  {{- end }}
  containers:
    - name: ottla
      image: {{ include "ottla.image" . | quote }}
      imagePullPolicy: {{ .Values.image.pullPolicy }}
      command: [bash, /mnt/ottla/config/start]
      env: {{- include "ottla.env" . | nindent 8 }}
      ports:
        - {name: client, containerPort: 9092}
        - {name: controller, containerPort: 9093}
        - {name: internal, containerPort: 9094}
        {{- if .Values.external.enabled }}
        - {name: external, containerPort: 9095}
        {{- end }}
        {{- if include "ottla.schemasUrl" . }}
        - {name: schemas, containerPort: 8081}
        {{- end }}
        - {name: metrics, containerPort: 9404}
      # This page answers before the logs are opened, so a long recovery needs no startup probe.
      livenessProbe:
        httpGet: {path: /livez, port: metrics}
        timeoutSeconds: 5
        failureThreshold: 9
      readinessProbe:
        httpGet: {path: "/readyz?replicas", port: metrics}
        initialDelaySeconds: {{ include "ottla.readinessDelay" . }}
        periodSeconds: 2
        timeoutSeconds: 5
      terminationMessagePolicy: FallbackToLogsOnError
      securityContext: {{- include "ottla.securityContext" .Values.securityContext | nindent 8 }}
      resources: {{- include "ottla.resources" . | nindent 8 }}
      volumeMounts: {{- include "ottla.mounts" . | nindent 8 }}
  volumes: {{- include "ottla.volumes" . | nindent 4 }}
{{- end }}

{{- define "ottla.image" -}}
  {{- $tag := .Values.image.tag | default .Chart.AppVersion | trimPrefix "@" }}
  {{- print .Values.image.repository (regexMatch "^sha\\d+:" $tag | ternary "@" ":") $tag }}
{{- end }}

{{/*
The pause between restarts is part of a pod's readiness. A StatefulSet's own is unknown to disruption budgets, and before
Kubernetes 1.34 has no effect on parallel pods. With one controller, that would only prolong the outage of each restart.
*/}}
{{- define "ottla.readinessDelay" -}}
  {{- gt (int .Values.controllers) 1 | ternary (int .Values.minReadySeconds) 0 }}
{{- end }}

{{/* Takes a value with a context. Many charts have a switch "enabled" in it, which Kubernetes does not know. */}}
{{- define "ottla.securityContext" -}}
  {{- $context := . | default dict }}
  {{- dig "enabled" true $context | ternary (omit $context "enabled") dict | toYaml }}
{{- end }}

{{/* OpenShift gives each project ids of its own, and refuses those of values.yaml. */}}
{{- define "ottla.podSecurityContext" -}}
  {{- $context := include "ottla.securityContext" .Values.podSecurityContext | fromYaml }}
  {{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}
    {{- range $key, $id := pick $context "runAsUser" "runAsGroup" "fsGroup" }}
      {{- if eq (int $id) 1000 }}
        {{- $_ := unset $context $key }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- toYaml $context }}
{{- end }}

{{/* The spec of a node's claim. */}}
{{- define "ottla.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .Values.storage.className }}
storageClassName: {{ eq . "-" | ternary "" . | quote }}
{{- end }}
resources:
  requests:
    storage: {{ .Values.storage.size | quote }}
{{- end }}

{{/* Quotes a text for a variable or a command, where Kubernetes would replace $(NAME). */}}
{{- define "ottla.literal" -}}
  {{- replace "$" "$$" . | quote }}
{{- end }}

{{- define "ottla.voters" -}}
  {{- range $id := until (int .Values.controllers) }}
    {{- if $id }},{{ end }}{{ $id }}@{{ include "ottla.name" $ }}-{{ $id }}.{{ include "ottla.nodesDomain" $ }}:9093
  {{- end }}
{{- end }}

{{- define "ottla.env" -}}
- name: POD_NAME
  valueFrom: {fieldRef: {fieldPath: metadata.name}}
{{- with .Values.monitoring.tokenSecret }}
- name: KAFKA_OTTLA_METRICS_SECRET
  valueFrom: {secretKeyRef: {name: {{ quote . }}, key: token}}
{{- end }}
{{- with .Values.rackLabel }}
- name: POD_RACK
  valueFrom: {fieldRef: {fieldPath: "metadata.labels['{{ . }}']"}}
{{- end }}
- name: NODES_DOMAIN
  value: {{ include "ottla.nodesDomain" . }}
- name: PROTOCOL
  value: {{ include "ottla.protocol" . }}
- name: ADMINS
  value: {{ join " " .Values.auth.admins | quote }}
- name: CLUSTER_ID
  value: {{ include "ottla.clusterId" . | quote }}
- name: KAFKA_CONTROLLER_QUORUM_VOTERS
  value: {{ include "ottla.voters" . }}
- name: OTTLA_CONFIG
  value: /run/ottla/server.properties
- name: OTTLA_HEAP
  value: {{ .Values.heap }}
- name: OTTLA_OPTS
  value: {{ include "ottla.literal" (cat "-Djava.security.properties=/mnt/ottla/config/java.security" .Values.jvmOptions | trim) }}
{{- if .Values.tls.enabled }}
- name: KAFKA_SSL_KEYSTORE_KEY_FILE
  value: /mnt/ottla/tls/tls.key
- name: KAFKA_SSL_KEYSTORE_CERTIFICATE_CHAIN_FILE
  value: /mnt/ottla/tls/tls.crt
{{- end }}
{{- if .Values.external.enabled }}
{{ include "ottla.externalEnv" .Values.external }}
{{- end }}
{{- with .Values.plugins }}
- name: CLASSPATH
  value: {{ range $i, $name := keys . | sortAlpha }}{{ if $i }}:{{ end }}/mnt/ottla/plugins/{{ $name }}/*{{ end }}
{{- end }}
{{- with .Values.extraEnv }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "ottla.externalEnv" -}}
- name: EXTERNAL_HOST
  {{- if .host }}
  value: {{ .host | quote }}
  {{- else }}
  valueFrom: {fieldRef: {fieldPath: status.hostIP}}
  {{- end }}
{{- if eq .type "NodePort" }}
- name: FIRST_NODE_PORT
  value: {{ .firstNodePort | quote }}
{{- else }}
- name: EXTERNAL_PORT
  value: {{ .port | quote }}
{{- end }}
{{- end }}

{{- define "ottla.mounts" -}}
{{- /* The data is in a folder of the volume, beside lost+found. */ -}}
- {name: data, mountPath: /var/lib/kafka}
- {name: tmp, mountPath: /tmp}
- {name: run, mountPath: /run/ottla}
- {name: config, mountPath: /mnt/ottla/config, readOnly: true}
{{- if .Values.tls.enabled }}
- {name: tls, mountPath: /mnt/ottla/tls, readOnly: true}
{{- end }}
{{- if include "ottla.usersSecret" . }}
- {name: users, mountPath: /mnt/ottla/users, readOnly: true}
{{- end }}
{{- range $name, $_ := .Values.plugins }}
- {name: plugin-{{ $name }}, mountPath: /mnt/ottla/plugins/{{ $name }}, readOnly: true}
{{- end }}
{{- with .Values.extraVolumeMounts }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "ottla.volumes" -}}
- name: tmp
  emptyDir: {}
- name: run
  emptyDir: {medium: Memory}
- name: config
  configMap: {name: {{ print (include "ottla.name" .) (include "ottla.configSuffix" .) | quote }}}
{{- if .Values.tls.enabled }}
- name: tls
  secret: {secretName: {{ include "ottla.tlsSecret" . | quote }}}
{{- end }}
{{- with include "ottla.usersSecret" . }}
- name: users
  secret: {secretName: {{ quote . }}}
{{- end }}
{{- range $name, $plugin := .Values.plugins }}
- name: plugin-{{ $name }}
  {{- $plugin.volume | default (dict "emptyDir" dict) | toYaml | nindent 2 }}
{{- end }}
{{- with .Values.extraVolumes }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "ottla.pluginCopies" -}}
{{- range $name, $plugin := .Values.plugins }}
{{- if $plugin.image }}
- name: plugin-{{ $name }}
  image: {{ $plugin.image | quote }}
  command: [cp, -RL, --, {{ include "ottla.literal" (print $plugin.path "/.") }}, /mnt/ottla/plugin]
  securityContext: {{- include "ottla.securityContext" $.Values.securityContext | nindent 4 }}
  resources: {{- include "ottla.resources" $ | nindent 4 }}
  volumeMounts:
    - {name: plugin-{{ $name }}, mountPath: /mnt/ottla/plugin}
{{- end }}
{{- end }}
{{- end }}

{{- define "ottla.antiAffinity" -}}
{{- $nodes := dict "matchLabels" (include "ottla.selector" . | fromYaml) }}
{{- $machine := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" $nodes }}
{{- $zone := dict "topologyKey" "topology.kubernetes.io/zone" "labelSelector" $nodes }}
podAntiAffinity:
  preferredDuringSchedulingIgnoredDuringExecution:
    - {weight: 100, podAffinityTerm: {{ toJson $machine }}}
    - {weight: 50, podAffinityTerm: {{ toJson $zone }}}
  {{- if eq .Values.antiAffinity "required" }}
  requiredDuringSchedulingIgnoredDuringExecution: [{{ toJson $machine }}]
  {{- end }}
{{- end }}
