# The manual as a site. .ci/site builds it.
site_name: Ottla
site_dir: target/site
use_directory_urls: false
hooks:
  - .ci/site_markdown.py

strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  # The theme's fonts would come from another host.
  font: false
  features:
    - content.code.copy
    - search.highlight

plugins:
  - search

nav:
  - Index: index.md
  - Tutorial: start.md
  - Does it fit?:
      - Differences from Kafka: differences.md
      - Compatibility: compatibility.md
      - Guarantees: guarantees.md
      - Performance: performance.md
      - Limits and memory: limits.md
  - Write applications:
      - Producers and consumers: applications.md
      - Read and write records: records.md
      - CSV and JSON arrays: csv.md
      - Postgres to a topic and back: postgres.md
      - Produce over HTTP: http.md
      - Testing: testing.md
      - Test control: test-control.md
      - Groups: groups.md
      - Dead letters: dead-letters.md
      - Transactions: transactions.md
      - Schema registry: schemas.md
      - Write records by a schema: encoding.md
      - Web console: console.md
  - Install and migrate:
      - Packages: packages.md
      - Containers: containers.md
      - Kubernetes: kubernetes.md
      - Migrate from Kafka: moving.md
      - Kafka's systemd service: service.md
      - Mirrors: mirrors.md
      - From Redpanda: redpanda.md
      - Upgrade: upgrade.md
  - Run a cluster:
      - Set up a secured cluster: secured-cluster.md
      - Set up and resize: cluster.md
      - Less traffic between zones: zones.md
      - Everyday tasks: everyday.md
      - Declared topics and users: provisioning.md
      - Limits for teams: teams.md
      - The bin: bin.md
      - Backups: backups.md
      - Tiered storage: tiered-storage.md
  - Secure it:
      - Security: security.md
      - OAuth and Kerberos: logins.md
      - Identity providers: providers.md
      - Audit log: audit.md
      - Plug-ins: plugins.md
  - Monitor it:
      - Status: status.md
      - Prometheus metrics: metrics.md
      - JMX: jmx.md
      - Client metrics: client-metrics.md
      - Hot partitions: hot-partitions.md
      - Traffic by user: traffic.md
  - Repair it:
      - Clients that fail: clients.md
      - Recovery: recovery.md
      - Self-healing: self-healing.md
      - Restore from tiered storage: restore.md
      - Bug reports: report.md
  - Reference:
      - Commands: commands.md
      - Configuration: configuration.md
      - Glossary: glossary.md
      - Dependencies: dependencies.md
  - Appendix:
      - All commands: appendix/commands.md
      - All settings: appendix/settings.md
      - All metrics: appendix/metrics.md
      - The console's API: appendix/console-api.md
  - Internals:
      - Architecture: architecture.md
      - Inside a node: internals/node.md
      - Files and tagged fields: internals/formats.md
      - Cluster: internals/cluster.md
      - Journal: internals/journal.md
      - Groups: internals/groups.md
      - Self-healing: internals/self-healing.md
      - Recovery: internals/recovery.md
      - Backups: internals/backups.md
      - Carrying a topic: internals/transfer.md
      - Mirrors: internals/mirrors.md
      - Tiered storage: internals/tiered-storage.md
      - Schema registry: internals/schemas.md
      - Security: internals/security.md
      - Console: internals/console.md
      - Commands: internals/commands.md
      - Configuration: internals/configuration.md
      - Differences: internals/differences.md
      - Packages: internals/packages.md
      - Helm chart: internals/kubernetes.md
      - Benchmarks: internals/performance.md
      - Tests: internals/tests.md
      - Soak: internals/soak.md
      - Make a release: internals/releases.md
