{{- /*
Helm deletes the objects that an upgrade no longer has. But a pod that waits for its turn may restart, and then needs its
old settings, certificate and users. So these stay in the release until an upgrade finds no pod that mounts them.
*/}}
{{- $name := include "ottla.name" . }}
{{- $specs := list }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
  {{- $specs = append $specs .spec.template.spec }}
{{- end }}
{{- range until (int .Values.replicas) }}
  {{- with lookup "v1" "Pod" $.Release.Namespace (printf "%s-%d" $name .) }}
    {{- $specs = append $specs .spec }}
  {{- end }}
{{- end }}

{{- /* The kinds of the mounted objects, by their names. */}}
{{- $mounted := dict }}
{{- range $specs }}
  {{- range .volumes }}
    {{- if eq .name "config" }}
      {{- $_ := set $mounted .configMap.name "ConfigMap" }}
    {{- else if and .secret (regexMatch (printf "^%s-(users|tls-[[:xdigit:]]{8})$" $name) .secret.secretName) }}
      {{- $_ := set $mounted .secret.secretName "Secret" }}
    {{- end }}
  {{- end }}
{{- end }}

{{- $config := print $name (include "ottla.configSuffix" .) }}
{{- $certificate := .Values.tls.enabled | default false | ternary (include "ottla.tlsSecret" .) "" }}
{{- range $old, $kind := omit $mounted $config $certificate (include "ottla.usersSecret" .) }}
{{- $object := lookup "v1" $kind $.Release.Namespace $old }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" $object) $.Release.Name }}
---
metadata: {{- include "ottla.metadata" (list $ (trimPrefix $name $old)) | nindent 2 }}
{{ pick $object "apiVersion" "kind" "type" "immutable" "data" | toYaml }}
{{- end }}
{{- end }}
