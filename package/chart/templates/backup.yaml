{{- /*
Runs 'ottla backup create' as the first administrator. The pod lacks the nodes' labels, so no Service sends clients to
it. Its script is not in the ConfigMap, whose changes restart the nodes.
*/}}
{{- if (.Values.backup).schedule }}
{{- $backup := .Values.backup }}
{{- if eq (empty $backup.bucket) (empty $backup.existingClaim) }}
  {{- fail "backup.schedule needs one place for the backup: set either backup.bucket or backup.existingClaim" }}
{{- end }}
{{- if not $backup.maxAge }}
  {{- fail "backup.schedule needs backup.maxAge, the age at which the newest backup raises an alert, such as 3h" }}
{{- end }}
{{- if gt (len (include "ottla.name" .)) 45 }}
  {{- fail "the name of the cluster is too long for a CronJob; with backup.schedule, it may have 45 characters" }}
{{- end }}
{{- $pod := (include "ottla.pod" . | fromYaml).spec }}
{{- with $backup.serviceAccountName }}
  {{- $_ := set $pod "serviceAccountName" . }}
{{- end }}
{{- $container := first $pod.containers }}
{{- $needed := list "tmp" "run" "config" "tls" "users" -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  {{- include "ottla.metadata" (list . "-backup") | nindent 2 }}
spec:
  schedule: {{ quote $backup.schedule }}
  suspend: {{ or .Values.stopped $backup.suspend false }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      {{- /* A pod that cannot start would block all later runs. The next run goes on where this one has ended. */}}
      {{- $unit := get (dict "s" 1 "m" 60 "h" 3600 "d" 86400) (trunc -1 $backup.maxAge) }}
      {{- $maxAge := mul $unit (regexFind "[0-9]+" $backup.maxAge) }}
      activeDeadlineSeconds: {{ $backup.activeDeadlineSeconds | default (max 3600 $maxAge) | int64 }}
      template:
        {{- $labels := dict "app.kubernetes.io/name" (print .Chart.Name "-backup") "app.kubernetes.io/instance" .Release.Name }}
        {{- include "ottla.jobPodMetadata" (list . $labels) | nindent 8 }}
        spec:
          restartPolicy: Never
          {{- pick $pod "automountServiceAccountToken" "enableServiceLinks" "securityContext" "imagePullSecrets" "serviceAccountName"
            "nodeSelector" "tolerations" | toYaml | nindent 10 }}
          containers:
            - name: backup
              {{- pick $container "image" "imagePullPolicy" "securityContext" "terminationMessagePolicy" | toYaml | nindent 14 }}
              resources: {{ $backup.resources | default dict | toJson }}
              command:
                - bash
                - -euc
                - |
                  . /mnt/ottla/config/logins
                  client_settings > /run/ottla/client.properties
                  exec ottla backup create --command-config /run/ottla/client.properties "$@"
                - backup
              args:
                - --bootstrap-server={{ include "ottla.bootstrapHost" . }}:9092
                {{- /* The backup is in a folder of the volume, beside lost+found. */}}
                - {{ include "ottla.literal" (print "--path=" ($backup.bucket | default "/mnt/ottla/backup/ottla")) }}
                - --max-age={{ $backup.maxAge }}
                {{- with $backup.keepWithin }}
                - --keep-within={{ . }}
                {{- end }}
                {{- if $backup.storeSecret }}
                - --store-config=/mnt/ottla/store/store.properties
                {{- end }}
                {{- range $backup.extraArgs }}
                - {{ include "ottla.literal" . }}
                {{- end }}
              env:
                {{- range $container.env }}
                {{- if has .name (list "PROTOCOL" "ADMINS") }}
                - {{ toJson . }}
                {{- end }}
                {{- end }}
                {{- range $backup.extraEnv }}
                - {{ toJson . }}
                {{- end }}
              volumeMounts:
                {{- range $container.volumeMounts }}
                {{- if has .name $needed }}
                - {{ toJson . }}
                {{- end }}
                {{- end }}
                {{- if $backup.existingClaim }}
                - {name: backup, mountPath: /mnt/ottla/backup}
                {{- end }}
                {{- if $backup.storeSecret }}
                - {name: store, mountPath: /mnt/ottla/store, readOnly: true}
                {{- end }}
          volumes:
            {{- range $pod.volumes }}
            {{- if has .name $needed }}
            - {{ toJson . }}
            {{- end }}
            {{- end }}
            {{- with $backup.existingClaim }}
            - {name: backup, persistentVolumeClaim: {claimName: {{ quote . }}}}
            {{- end }}
            {{- with $backup.storeSecret }}
            - {name: store, secret: {secretName: {{ quote . }}}}
            {{- end }}
{{- end }}
