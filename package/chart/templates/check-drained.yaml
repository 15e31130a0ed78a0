{{- /*
Stops an upgrade that would remove nodes with replicas. The Job runs before anything changes, so it takes the image and
the Secrets of the installed pods.
*/}}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "ottla.name" .) }}
{{- if lt (int $.Values.replicas) (max .spec.replicas (get .metadata.annotations "ottla.io/replicas")) }}
{{- $pod := .spec.template.spec }}
{{- $container := first $pod.containers }}
{{- $needed := list "tmp" "run" "config" "tls" "users" -}}
apiVersion: batch/v1
kind: Job
metadata:
  {{- include "ottla.metadata" (list $ "-check-drained") | nindent 2 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 3600
  template:
    {{- include "ottla.jobPodMetadata" (list $ dict) | nindent 4 }}
    spec:
      restartPolicy: Never
      {{- pick $pod "automountServiceAccountToken" "enableServiceLinks" "securityContext" "imagePullSecrets" "serviceAccountName"
        "nodeSelector" "tolerations" | toYaml | nindent 6 }}
      containers:
        - command: [bash, /mnt/ottla/config/check-drained, "{{ include "ottla.bootstrapHost" $ }}:9092", "{{ $.Values.replicas }}"]
          {{- pick $container "name" "image" "imagePullPolicy" "env" "securityContext" "resources" | toYaml | nindent 10 }}
          volumeMounts:
            {{- range $container.volumeMounts }}
            {{- if has .name $needed }}
            - {{ toJson . }}
            {{- end }}
            {{- end }}
      volumes:
        {{- range $pod.volumes }}
        {{- if has .name $needed }}
        - {{ toJson . }}
        {{- end }}
        {{- end }}
{{- end }}
{{- end }}
