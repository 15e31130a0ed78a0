# The manual of this chart is docs/kubernetes.md.

# The number of nodes. Each is a broker, and its id is the number of its pod.
replicas: 3
# The first nodes are also controllers: 1, 3 or 5. Fixed at the installation.
controllers: 3
# An id from 'ottla random-uuid'. By default, it follows from the namespace and the name. Fixed at the installation.
clusterId: ""
# true stops all nodes, and keeps their volumes.
stopped: false
# true lets an upgrade stop a ready pod while another one is unready.
restartWhileUnready: false

# 'bin/ottla image --tag NAME' builds the image.
image:
  repository: ottla
  # A tag, or a digest such as "sha256:0a1b". Empty for the appVersion of Chart.yaml.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# The volume of each node. The manual tells how to enlarge it.
storage:
  size: 10Gi
  # Empty for the default class. "-" for volumes without a class.
  className: ""

# Keys of server.properties, such as "num.partitions: 6".
# A console behind an Ingress needs "ottla.console.listener: 0.0.0.0:9405", and "ottla.http.host.names: [console.example.org]".
config: {}
# A node needs twice this and 256 MiB; see "resources".
heap: 512m
jvmOptions: ""

tls:
  # Encrypts all listeners.
  enabled: false
  # A Secret with tls.crt, tls.key and ca.crt. Without one, the chart makes an authority and a certificate.
  existingSecret: ""
  # More names and IP addresses for the chart's own certificate.
  extraHosts: []

# With users, all listeners ask for a login.
auth:
  # Names and their passwords.
  users: {}
  # In place of "users": a Secret whose keys are the names, and whose values are the passwords.
  existingSecret: ""
  # The users that may do everything. Nodes log in to each other as the first.
  admins: [admin]
  # The other users may do only what access control lists allow. false lets each user do everything.
  acls: null

# A Service for each node, for clients outside Kubernetes. In "host" and "annotations", {id} stands for the node's id.
external:
  enabled: false
  # true allows that without TLS or without users.
  insecure: false
  # NodePort or LoadBalancer
  type: NodePort
  # The host that clients are sent to. With NodePort, the default is the IP address of the pod's machine.
  host: ""
  # With NodePort: the port of node 0. Node 1 has the next one, and so on.
  firstNodePort: 30092
  # With LoadBalancer: the port of all nodes, and the networks that may connect.
  port: 9092
  sourceRanges: []
  annotations: {}

# The schema registry, at port 8081 of the Service for clients. It has the TLS, the users and the ACLs of the cluster.
schemas:
  enabled: false

# Topics and users that a Job makes by 'ottla apply'; see docs/provisioning.md. None is ever deleted.
provisioning:
  # Each is like {name: orders, partitions: 6, replicationFactor: 3, config: {retention.ms: 604800000}}.
  topics: []
  # The text of KafkaTopics, KafkaUsers and KafkaGroups: --set-file provisioning.resources=shop.yaml
  resources: ""
  # The names of the Secrets with the passwords of these users.
  secrets: []
  # true allows changes that may delete records, move keys or end a protection.
  force: false

monitoring:
  # Makes a PodMonitor for the Prometheus Operator.
  podMonitor: false
  interval: 30s
  # A Secret with the key "token". With users, only a scraper with this token sees the names of topics, groups and users.
  tokenSecret: ""
  # The text of a PrometheusRule: --set-file monitoring.alerts=package/monitoring/alerts.yml
  alerts: ""
  # The text of a ConfigMap for Grafana's sidecar: --set-file monitoring.dashboard=package/monitoring/dashboard.json
  dashboard: ""
  # The labels by which your Prometheus selects these objects.
  labels: {}

# A CronJob that runs 'ottla backup create'.
backup:
  # Such as "0 * * * *". Empty for no backups.
  schedule: ""
  # true pauses the runs, as during a restore.
  suspend: false
  # The age at which the newest backup raises an alert, such as 3h. Needed with a schedule.
  maxAge: ""
  # Removes older points, such as 7d. Empty keeps all.
  keepWithin: ""
  # Ends a run, also one whose pod cannot start. The next run goes on from there. By default maxAge, and at least an hour.
  activeDeadlineSeconds: null
  # One of these two: s3://BUCKET/PREFIX, or a PersistentVolumeClaim.
  bucket: ""
  existingClaim: ""
  # A Secret whose key store.properties has the settings rsm.config.storage.*. The nodes do not get it.
  storeSecret: ""
  # By default, that of the nodes.
  serviceAccountName: ""
  # Such as "--exclude=tmp-.*".
  extraArgs: []
  extraEnv: []
  resources:
    requests:
      cpu: 100m
      memory: 768Mi

# For the pods of all Jobs: backups, provisioning, and the check before nodes are removed. Use them for a network policy,
# or to turn off a sidecar that never ends.
jobs:
  podLabels: {}
  podAnnotations: {}

# Folders of jars, by name. Each comes from a volume, or from an image that has the program cp:
#   policy: {volume: {configMap: {name: policy-jars}}}
#   oauth: {image: "registry.example/oauth:1", path: /jars}
plugins: {}

# The name of the StatefulSet and of the Service for clients. By default, it follows from the release's name.
fullnameOverride: ""
clusterDomain: cluster.local
# "preferred" spreads the nodes over machines where it can. With "required", no two share a machine.
antiAffinity: preferred
# The label of a pod whose value becomes its broker.rack. Kubernetes can copy this label from the machine. "" for no racks.
rackLabel: topology.kubernetes.io/zone

# The pause between restarts: a pod is not ready before it has run for so long. It has a new IP address, and Java clients
# keep the old one for 30 s.
minReadySeconds: 30

# The rest goes into the pods.

terminationGracePeriodSeconds: 120
resources:
  requests:
    cpu: 250m
    memory: 1280Mi
# On OpenShift, the ids 1000 are left out, so that the project's own apply.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
serviceAccountName: ""
priorityClassName: ""
podLabels: {}
podAnnotations: {}
nodeSelector: {}
affinity: {}
tolerations: []
topologySpreadConstraints: []
extraEnv: []
extraVolumes: []
extraVolumeMounts: []
