{{/* Checks of the values that go into the pod. Kubernetes would refuse them only after Helm has changed other objects. */}}

{{- define "ottla.checkSecurityContexts" -}}
  {{- $pod := include "ottla.podSecurityContext" . | fromYaml }}
  {{- $container := include "ottla.securityContext" .Values.securityContext | fromYaml }}
  {{- range pick $container "fsGroup" "fsGroupChangePolicy" "supplementalGroups" "sysctls" | keys }}
    {{- fail (printf "securityContext is that of the container; move %s to podSecurityContext" .) }}
  {{- end }}
  {{- range pick $pod "allowPrivilegeEscalation" "capabilities" "privileged" "readOnlyRootFilesystem" | keys }}
    {{- fail (printf "podSecurityContext is that of the pod; move %s to securityContext" .) }}
  {{- end }}
  {{- if and (dig "runAsNonRoot" $pod.runAsNonRoot $container) (eq (dig "runAsUser" $pod.runAsUser $container | toString) "0") }}
    {{- fail "runAsUser is 0, which runAsNonRoot forbids; choose another user, or set podSecurityContext.runAsNonRoot=false" }}
  {{- end }}
  {{- if and $container.privileged (eq (toString $container.allowPrivilegeEscalation) "false") }}
    {{- fail "securityContext.privileged needs securityContext.allowPrivilegeEscalation=true" }}
  {{- end }}
{{- end }}

{{/* Takes the name of a value, a field, and the chart's entries followed by those of the value. */}}
{{- define "ottla.checkUnique" -}}
  {{- $seen := list }}
  {{- range last . }}
    {{- $text := get . (index $ 1) }}
    {{- if has $text $seen }}
      {{- fail (printf "%s has the %s %v, which the pod has already; remove that entry, or change it" (first $) (index $ 1) $text) }}
    {{- end }}
    {{- $seen = append $seen $text }}
  {{- end }}
{{- end }}

{{- define "ottla.checkExtras" -}}
  {{- $volumes := include "ottla.volumes" . | fromYamlArray | concat (list (dict "name" "data")) }}
  {{- include "ottla.checkUnique" (list "extraVolumes" "name" $volumes) }}
  {{- include "ottla.checkUnique" (list "extraVolumeMounts" "mountPath" (include "ottla.mounts" . | fromYamlArray)) }}
  {{- $names := list }}
  {{- range $volumes }}
    {{- $names = append $names .name }}
  {{- end }}
  {{- range .Values.extraVolumeMounts }}
    {{- if not (has .name $names) }}
      {{- fail (printf "extraVolumeMounts names the volume %v; add it to extraVolumes" .name) }}
    {{- end }}
  {{- end }}
  {{- $values := dict "OTTLA_HEAP" "heap" "OTTLA_OPTS" "jvmOptions" "CLUSTER_ID" "clusterId" }}
  {{- range .Values.extraEnv }}
    {{- if hasKey $values .name }}
      {{- fail (printf "the chart sets %s; remove it from extraEnv, and use the value %s" .name (get $values .name)) }}
    {{- end }}
  {{- end }}
  {{- include "ottla.checkUnique" (list "extraEnv" "name" (include "ottla.env" . | fromYamlArray)) }}
{{- end }}
