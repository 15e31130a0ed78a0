{{- include "ottla.checkForms" . }}
{{- include "ottla.checkCombinations" . }}
{{- include "ottla.checkConfig" . }}
{{- include "ottla.checkUpgrade" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "ottla.metadata" (list . "") | nindent 2 }}
  # The next upgrade compares its values with these.
  annotations:
    ottla.io/replicas: {{ .Values.replicas | quote }}
    ottla.io/protocol: {{ include "ottla.protocol" . }}
    ottla.io/admins: {{ join " " .Values.auth.admins | quote }}
spec:
  replicas: {{ if .Values.stopped }}0{{ else }}{{ .Values.replicas }}{{ end }}
  serviceName: {{ include "ottla.name" . }}-nodes
  # No node is ready without most controllers, so all start at once. Updates still take one pod at a time.
  podManagementPolicy: Parallel
  minReadySeconds: {{ int .Values.minReadySeconds }}
  selector:
    matchLabels: {{- include "ottla.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "ottla.selector" . | fromYaml) (.Values.podLabels | default dict) | toYaml | nindent 8 }}
      annotations:
        # Changed settings or users restart the pods.
        ottla.io/checksum: {{ list (include "ottla.files" .) (include "ottla.clusterId" .) .Values.auth.users | toJson | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      # The variables of a Service named "kafka" would look like settings.
      enableServiceLinks: false
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      affinity: {{- merge dict (.Values.affinity | default dict | deepCopy) (include "ottla.antiAffinity" . | fromYaml) | toYaml | nindent 8 }}
      {{- range $key := list "terminationGracePeriodSeconds" "imagePullSecrets" "serviceAccountName" "priorityClassName"
        "nodeSelector" "tolerations" "topologySpreadConstraints" }}
      {{- with get $.Values $key }}
      {{- dict $key . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- with include "ottla.pluginCopies" . }}
      initContainers: {{- trim . | nindent 8 }}
      {{- end }}
      containers:
        - name: ottla
          image: {{ print .Values.image.repository ":" (.Values.image.tag | default .Chart.AppVersion) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [bash, /mnt/ottla/config/start]
          env: {{- include "ottla.env" . | nindent 12 }}
          ports:
            - {name: client, containerPort: 9092}
            - {name: controller, containerPort: 9093}
            - {name: internal, containerPort: 9094}
            {{- if .Values.external.enabled }}
            - {name: external, containerPort: 9095}
            {{- end }}
            - {name: metrics, containerPort: 9404}
          # This page answers before the logs are opened, so a long recovery needs no startup probe.
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 9
          readinessProbe:
            httpGet: {path: "/readyz?replicas", port: metrics}
            periodSeconds: 2
            timeoutSeconds: 5
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext: {{- toYaml .Values.securityContext | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts: {{- include "ottla.mounts" . | nindent 12 }}
      volumes: {{- include "ottla.volumes" . | nindent 8 }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        annotations: {{- include "ottla.founding" . | nindent 10 }}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
