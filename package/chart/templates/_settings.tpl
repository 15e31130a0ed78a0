{{/* The settings that all nodes share. None depends on "replicas", so growing and shrinking restart no node. */}}

{{/* The value "config" may override these. */}}
{{- define "ottla.defaultSettings" -}}
{{- $copies := min 3 .Values.controllers }}
{{- $inSync := min 2 $copies }}
default.replication.factor: {{ $copies }}
min.insync.replicas: {{ $inSync }}
{{- /* Without these, an internal topic that is made while a node is away could get too few replicas. */}}
offsets.topic.replication.factor: {{ $copies }}
transaction.state.log.replication.factor: {{ $copies }}
transaction.state.log.min.isr: {{ $inSync }}
share.coordinator.state.topic.replication.factor: {{ $copies }}
share.coordinator.state.topic.min.isr: {{ $inSync }}
{{- /* A misspelt name or an early consumer would create a topic with the wrong settings. */}}
auto.create.topics.enable: false
{{- /* Pods with empty volumes found no cluster without an absent pod, whose volume may have the old one. */}}
ottla.founding.timeout.ms: "9223372036854775807"
{{- if include "ottla.usersSecret" . }}
sasl.enabled.mechanisms: PLAIN,SCRAM-SHA-256,SCRAM-SHA-512
{{- else if .Values.tls.enabled }}
listener.name.internal.ssl.client.auth: required
listener.name.controller.ssl.client.auth: required
{{- end }}
{{- if include "ottla.usersSecret" . }}
authorizer.class.name: {{ eq (toString .Values.auth.acls) "false" | ternary "" "org.apache.kafka.metadata.authorizer.StandardAuthorizer" | quote }}
{{- end }}
{{- end }}

{{/* The rest of the chart counts on these. */}}
{{- define "ottla.fixedSettings" -}}
{{- $protocol := include "ottla.protocol" . }}
log.dirs: /var/lib/kafka/data
ottla.metrics.listener: ":9404"
{{- if include "ottla.schemasUrl" . }}
ottla.schemas.listener: "0.0.0.0:8081"
{{- end }}
controller.listener.names: CONTROLLER
inter.broker.listener.name: INTERNAL
listener.security.protocol.map: CLIENT:{{ $protocol }},CONTROLLER:{{ $protocol }},INTERNAL:{{ $protocol }},EXTERNAL:{{ $protocol }}
{{- if .Values.tls.enabled }}
ssl.keystore.type: PEM
ssl.truststore.type: PEM
ssl.truststore.location: /mnt/ottla/tls/ca.crt
{{- end }}
{{- if include "ottla.usersSecret" . }}
super.users: {{ print "User:" (join ";User:" .Values.auth.admins) | quote }}
sasl.mechanism.inter.broker.protocol: PLAIN
sasl.mechanism.controller.protocol: PLAIN
listener.name.internal.sasl.enabled.mechanisms: PLAIN
listener.name.controller.sasl.enabled.mechanisms: PLAIN
{{- end }}
{{- end }}

{{/*
Writes a map as lines of properties. Takes a prefix for its keys, and the map. "--set config.a.b=1" makes nested maps,
so their keys are joined by dots. JSON's escapes are valid in properties, and it writes whole numbers without exponents.
*/}}
{{- define "ottla.properties" -}}
  {{- $prefix := first . }}
  {{- range $name, $value := last . }}
    {{- $key := print $prefix $name }}
    {{- include "ottla.checkForm" (list "a key of config" $key "[\\w.-]+" "a key such as num.partitions") }}
    {{- if kindIs "map" $value }}
      {{- include "ottla.properties" (list (print $key ".") $value) }}
    {{- else if and (kindIs "float64" $value) (gt (float64 $value) 9e15) }}
      {{- fail (printf "config.%s is so large that Helm rounds it; put the number in quotes" $key) }}
    {{- else if not (kindIs "invalid" $value) }}
      {{- $json := kindIs "slice" $value | ternary (join "," $value) $value | toRawJson }}
      {{- printf "%s=%s\n" $key (regexReplaceAllLiteral "^ | $" ($json | trimPrefix "\"" | trimSuffix "\"") "\\u0020") }}
    {{- end }}
  {{- end }}
{{- end }}

{{/* The files of the ConfigMap. In server.properties, a later line overrides an earlier one. */}}
{{- define "ottla.files" -}}
server.properties: |
  {{- range list (include "ottla.fixedSettings" . | fromYaml) (include "ottla.defaultSettings" . | fromYaml) .Values.config | compact }}
  {{- include "ottla.properties" (list "" .) | trimSuffix "\n" | nindent 2 }}
  {{- end }}
java.security: |
  # A restarted pod has a new IP address. By default, Java keeps an address for 30 s, and a failed look-up for 10 s.
  networkaddress.cache.ttl=1
  networkaddress.cache.negative.ttl=1
{{ (.Files.Glob "scripts/*").AsConfig }}
{{- end }}
