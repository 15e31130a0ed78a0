{{/* Sizes, and the memory of a node. Templates return text, so callers convert it to a number again. */}}

{{/* The number of a quantity of Kubernetes, such as 2Gi or 250m. Takes the name of a value, and the value. */}}
{{- define "ottla.quantity" -}}
  {{- $text := toString (last .) }}
  {{- include "ottla.checkForm" (list (first .) $text "(\\d+[.]?\\d*|[.]\\d+)([eE][+-]?\\d+|[mkMGTP]|[KMGTP]i)?" "a quantity of Kubernetes, such as 2Gi") }}
  {{- $unit := regexFind "[A-Za-z]+$" $text }}
  {{- $factors := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15
    "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 }}
  {{- mulf (trimSuffix $unit $text) (get $factors $unit) }}
{{- end }}

{{- define "ottla.mebibytes" -}}
  {{- divf (include "ottla.quantity" .) 1048576 | int64 }}
{{- end }}

{{/* The options that the user gives the JVM, in the order in which they override each other. */}}
{{- define "ottla.givenJvmOptions" -}}
  {{- $variables := dict }}
  {{- range .Values.extraEnv }}
    {{- $_ := set $variables (toString .name) (.value | default "") }}
  {{- end }}
  {{- cat (get $variables "KAFKA_HEAP_OPTS") (get $variables "KAFKA_OPTS") (.Values.jvmOptions | default "") | replace "-XX:MaxHeapSize=" "-Xmx" | replace "-XX:InitialHeapSize=" "-Xms" }}
{{- end }}

{{/* The MiB of the last option with this name, or 0. Takes the name, such as -Xmx, and all options. */}}
{{- define "ottla.optionMebibytes" -}}
  {{- $size := regexFindAll (print (first .) "\\d+[kKmMgG]?") (last .) -1 | last | default "0" | trimPrefix (first .) | upper }}
  {{- include "ottla.mebibytes" (list (first .) (regexReplaceAll "[KMG]" $size "${0}i")) }}
{{- end }}

{{- define "ottla.heapMebibytes" -}}
  {{- include "ottla.optionMebibytes" (list "-Xmx" (print "-Xmx" .Values.heap " " (include "ottla.givenJvmOptions" .))) }}
{{- end }}

{{/* The heap, as much again for the buffers outside it, and the JVM itself. */}}
{{- define "ottla.advisedMebibytes" -}}
  {{- include "ottla.heapMebibytes" . | mul 2 | add 256 }}
{{- end }}

{{/* Kubernetes refuses a request above the limit. So the default request of values.yaml gives way to a lower limit. */}}
{{- define "ottla.resources" -}}
  {{- $resources := .Values.resources | default dict | deepCopy }}
  {{- $limit := ($resources.limits | default dict).memory }}
  {{- if and $limit (eq (toString ($resources.requests | default dict).memory) "1280Mi") }}
    {{- if lt (include "ottla.mebibytes" (list "resources.limits.memory" $limit) | int) 1280 }}
      {{- $_ := set $resources.requests "memory" $limit }}
    {{- end }}
  {{- end }}
  {{- toYaml $resources }}
{{- end }}

{{- define "ottla.checkResources" -}}
  {{- $heap := include "ottla.heapMebibytes" . | int }}
  {{- if lt $heap 48 }}
    {{- fail (printf "a heap of %d MiB is too small; a node needs 48m at least" $heap) }}
  {{- end }}
  {{- $initial := include "ottla.optionMebibytes" (list "-Xms" (include "ottla.givenJvmOptions" .)) | int }}
  {{- if gt $initial $heap }}
    {{- fail (printf "-Xms is above the heap of %d MiB, so Java cannot start; set heap=%dm" $heap $initial) }}
  {{- end }}
  {{- $resources := include "ottla.resources" . | fromYaml }}
  {{- $limits := $resources.limits | default dict }}
  {{- with $limits.memory }}
    {{- if lt (include "ottla.mebibytes" (list "resources.limits.memory" .) | int) (add $heap 256) }}
      {{- fail (printf "resources.limits.memory is %v, too little for a heap of %d MiB and the JVM itself; set it to %sMi, or lower heap and any -Xmx" . $heap (include "ottla.advisedMebibytes" $)) }}
    {{- end }}
  {{- end }}
  {{- range $name, $request := $resources.requests }}
    {{- $limit := get $limits $name }}
    {{- if $request }}
      {{- $wanted := include "ottla.quantity" (list (print "resources.requests." $name) $request) | float64 }}
      {{- if and $limit (gt $wanted (include "ottla.quantity" (list (print "resources.limits." $name) $limit) | float64)) }}
        {{- fail (printf "resources.requests.%s is %v, above the limit of %v; lower the request, or raise the limit" $name $request $limit) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
