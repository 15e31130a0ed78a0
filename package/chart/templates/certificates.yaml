{{- /*
An upgrade keeps the authority and the certificate. 'helm template' cannot see them, and makes new ones each time. Both
Secrets are immutable, so that applying its output cannot replace the authority that clients trust.
*/}}
{{- if and .Values.tls.enabled (not .Values.tls.existingSecret) }}
{{- $name := include "ottla.name" . }}
{{- $days := 3650 }}

{{- $authority := (lookup "v1" "Secret" .Release.Namespace (print $name "-ca")).data }}
{{- if not $authority }}
  {{- $made := genCA (print $name "-ca") $days }}
  {{- $authority = dict "ca.crt" (b64enc $made.Cert) "ca.key" (b64enc $made.Key) }}
{{- end }}

{{- $certificate := (lookup "v1" "Secret" .Release.Namespace (include "ottla.tlsSecret" .)).data }}
{{- if not $certificate }}
  {{- $addresses := list }}
  {{- $names := list }}
  {{- range include "ottla.certificateHosts" . | splitList " " }}
    {{- if regexMatch "^[0-9.]+$|:" . }}
      {{- $addresses = append $addresses . }}
    {{- else }}
      {{- $names = append $names . }}
    {{- end }}
  {{- end }}
  {{- $signer := buildCustomCert (get $authority "ca.crt") (get $authority "ca.key") }}
  {{- $made := genSignedCert $name $addresses $names $days $signer }}
  {{- $certificate = dict "tls.crt" (b64enc $made.Cert) "tls.key" (b64enc $made.Key) "ca.crt" (get $authority "ca.crt") }}
{{- end -}}

apiVersion: v1
kind: Secret
metadata: {{- include "ottla.metadata" (list . "-ca") | nindent 2 }}
immutable: true
data: {{- toYaml $authority | nindent 2 }}
---
apiVersion: v1
kind: Secret
metadata: {{- include "ottla.metadata" (list . (include "ottla.certificateSuffix" .)) | nindent 2 }}
type: kubernetes.io/tls
immutable: true
data: {{- toYaml $certificate | nindent 2 }}
{{- end }}
