{{/* The files and the pod of the Job that applies the value "provisioning". */}}

{{/* Takes an item of provisioning.topics. Its settings follow the rules of the value "config". */}}
{{- define "ottla.topicResource" -}}
  {{- $spec := dict "partitions" .partitions "replicas" .replicationFactor }}
  {{- if kindIs "map" .config }}
    {{- $config := dict }}
    {{- range include "ottla.properties" (list "" .config) | splitList "\n" | compact }}
      {{- $pair := splitn "=" 2 . }}
      {{- $_ := printf "[\"%s\"]" $pair._1 | fromJsonArray | first | set $config $pair._0 }}
    {{- end }}
    {{- $_ := set $spec "config" $config }}
  {{- end }}
  {{- dict "apiVersion" "kafka.strimzi.io/v1" "kind" "KafkaTopic" "metadata" (dict "name" .name) "spec" $spec | toJson }}
{{- end }}

{{/* Each topic has one line, so that the line in a message is its number in the list. */}}
{{- define "ottla.provisioningFiles" -}}
  {{- $topics := "" }}
  {{- range .Values.provisioning.topics }}
    {{- if gt (int .replicationFactor) (int $.Values.replicas) }}
      {{- fail (printf "the topic %s would wait for %v nodes, but replicas is %v; lower its replicationFactor" .name .replicationFactor $.Values.replicas) }}
    {{- end }}
    {{- $topics = printf "%s--- %s\n" $topics (include "ottla.topicResource" .) }}
  {{- end }}
  {{- $resources := .Values.provisioning.resources | default "" }}
  {{- if regexMatch "(?m)^[^#\\n]*\\bkind[\"']?\\s*:\\s*[\"']?Secret\\b" $resources }}
    {{- fail "provisioning.resources has a Secret, which a ConfigMap would show to all; create it yourself, and name it in provisioning.secrets" }}
  {{- end }}
  {{- dict "topics.yaml" $topics "resources.yaml" $resources "logins" (.Files.Get "scripts/logins") | toJson }}
{{- end }}

{{- define "ottla.provisioningSuffix" -}}
  -provisioning-{{ include "ottla.provisioningFiles" . | sha256sum | trunc 8 }}
{{- end }}

{{/* It lacks the labels of the nodes, by which Services and the disruption budget select. */}}
{{- define "ottla.provisioningPod" -}}
{{- $node := (include "ottla.pod" . | fromYaml).spec }}
{{- $container := first $node.containers }}
{{- $shared := list "tmp" "run" "tls" "users" -}}
restartPolicy: Never
{{ pick $node "automountServiceAccountToken" "enableServiceLinks" "securityContext" "imagePullSecrets" "serviceAccountName"
  "nodeSelector" "tolerations" | toYaml }}
containers:
  - command:
      - bash
      - -euc
      - . /mnt/ottla/provisioning/logins; client_settings > /run/ottla/client.properties; exec ottla apply "$@"
      - apply
      - --wait
      - --bootstrap-server={{ include "ottla.bootstrapHost" . }}:9092
      - --command-config=/run/ottla/client.properties
      - --filename=/mnt/ottla/provisioning
      - --secrets=/mnt/ottla/secrets
      {{- if .Values.provisioning.force }}
      - --force
      {{- end }}
    {{- pick $container "name" "image" "imagePullPolicy" "securityContext" "resources" "terminationMessagePolicy" | toYaml | nindent 4 }}
    env:
      {{- range $container.env }}
      {{- if has .name (list "PROTOCOL" "ADMINS" "OTTLA_HEAP") }}
      - {{ toJson . }}
      {{- end }}
      {{- end }}
    volumeMounts:
      - {name: provisioning, mountPath: /mnt/ottla/provisioning, readOnly: true}
      {{- range $container.volumeMounts }}
      {{- if has .name $shared }}
      - {{ toJson . }}
      {{- end }}
      {{- end }}
      {{- range $index, $name := .Values.provisioning.secrets }}
      - {name: secret-{{ $index }}, mountPath: {{ print "/mnt/ottla/secrets/" $name | quote }}, readOnly: true}
      {{- end }}
volumes:
  - name: provisioning
    configMap: {name: {{ print (include "ottla.name" .) (include "ottla.provisioningSuffix" .) | quote }}}
  {{- range $node.volumes }}
  {{- if has .name $shared }}
  - {{ toJson . }}
  {{- end }}
  {{- end }}
  {{- range $index, $name := .Values.provisioning.secrets }}
  - name: secret-{{ $index }}
    secret: {secretName: {{ quote $name }}}
  {{- end }}
{{- end }}
