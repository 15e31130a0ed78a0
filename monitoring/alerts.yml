# Alert rules for Prometheus: name this file under rule_files in prometheus.yml. They apply to all jobs that scrape Ottla.
#
# "critical" means that clients get errors now or will within hours, and "warning" that something needs a look today.
#
# A node that is down has no series, and rate() and increase() overlook the first value of a series. Several rules have
# further terms for these cases.
groups:
  - name: ottla
    rules:
      - alert: OttlaNodeDown
        expr: up == 0 and on (job) last_over_time(ottla_build_info[1d])
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: >-
            Look at the end of the node's log, and start it again. The other nodes serve its partitions as long as these
            have more replicas.

      # Service discovery drops the target of a node that is gone. The node may return at another address, so this counts.
      - alert: OttlaNodesMissing
        expr: max_over_time((count by (job) (ottla_build_info))[1h:1m]) - count by (job) (up) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} nodes are no longer targets of Prometheus"
          description: "Start them again. If you have removed them on purpose, this alert ends within an hour."

      - alert: OttlaPartitionsOffline
        expr: sum by (job) (ottla_cluster_offline_partitions) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions can be neither read nor written"
          description: >-
            Start the brokers that had their last in-sync replicas; 'ottla topics --describe --unavailable-partitions'
            names the partitions. If the disks are lost, see "Replicas are missing" in docs/recovery.md.

      - alert: OttlaWritesRefused
        expr: sum by (job) (ottla_partitions_under_min_isr) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions refuse writes with acks=all"
          description: >-
            They have fewer in-sync replicas than min.insync.replicas. Start the brokers that are down;
            'ottla topics --describe --under-min-isr-partitions' names the partitions.

      - alert: OttlaReplicasMissing
        expr: sum by (job) (ottla_partitions_under_replicated) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions have lacked a replica for a while"
          description: >-
            Start the brokers that are down. If all run, ottla_follower_lag_records says which one is behind: look at its
            disk and its network.

      # Remove this rule while the controllers are Apache Kafka's, which lack the metric. The term with ALERTS keeps the
      # alert up after a day without any node, as long as the job has targets.
      - alert: OttlaNoActiveController
        expr: >-
          count by (job) (
            last_over_time(ottla_build_info[1d])
            or ottla_cluster_active_controllers
            or (ALERTS{alertname="OttlaNoActiveController"} and on (job) up)
          )
          unless sum by (job) (ottla_cluster_active_controllers) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "No controller is active"
          description: >-
            Most of the controllers must run and reach each other. Until then, no partition gets a new leader, and topics
            cannot be created or changed. Start the controllers that are down.

      - alert: OttlaSeveralActiveControllers
        expr: sum by (job) (ottla_cluster_active_controllers) > 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} controllers claim to be the active one"
          description: >-
            Either one is cut off from the others: look at its network, or stop it. Or the job scrapes several clusters:
            give each a job of its own.

      - alert: OttlaBrokerFenced
        expr: sum by (job) (ottla_cluster_fenced_brokers) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} registered brokers are stopped or cut off"
          description: >-
            Start them, or look at their network. Remove those that will not return by 'ottla kafka-cluster unregister'.

      # The counter has risen between two scrapes, or during a long gap, or before the first scrape of a young process.
      - alert: OttlaUncleanElection
        expr: >-
          count by (job) (
            increase(ottla_cluster_unclean_elections_total[15m]) > 0
            or ottla_cluster_unclean_elections_total > last_over_time(ottla_cluster_unclean_elections_total[1d] offset 15m)
            or (ottla_cluster_unclean_elections_total > 0 and on (job, instance) (
              time() - process_start_time_seconds < 3600
              unless process_start_time_seconds == process_start_time_seconds offset 15m))
          )
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "A replica that may lack committed records has become leader"
          description: >-
            Records may be lost. Compare the offsets of consumers with the ends of their partitions, and look for the
            topics that have unclean.leader.election.enable=true.

      - alert: OttlaDiskFillsUp
        expr: >-
          predict_linear(ottla_log_dir_free_bytes[6h], 24 * 3600) < 0
          and ottla_log_dir_free_bytes / ottla_log_dir_volume_bytes < 0.4
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The volume of {{ $labels.log_dir }} on {{ $labels.instance }} will be full within a day"
          description: >-
            It has filled at this rate for the last six hours. Shorten the retention of large topics, which
            ottla_topic_size_bytes names, or enlarge the volume.

      - alert: OttlaDiskNearlyFull
        expr: ottla_log_dir_free_bytes / ottla_log_dir_volume_bytes < 0.05
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The volume of {{ $labels.log_dir }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} left"
          description: >-
            The broker will refuse records soon. Delete topics, shorten retention.ms or retention.bytes, or enlarge the
            volume. No restart is needed.

      - alert: OttlaDataFolderFailed
        expr: ottla_log_dir_online == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} no longer uses its data folder {{ $labels.log_dir }}"
          description: >-
            Reading or writing has failed there, and the broker's log says why. Replace the disk, and start the broker
            again: it copies the partitions from the others.

      # A series begins with its first errors. They are new if the node was scraped without them, or has just started.
      - alert: OttlaStorageErrors
        expr: >-
          count by (job, instance) (
            rate(ottla_request_errors_total{error=~"KAFKA_STORAGE_ERROR|CORRUPT_MESSAGE"}[5m]) > 0
            or (ottla_request_errors_total{error=~"KAFKA_STORAGE_ERROR|CORRUPT_MESSAGE"} > 0
              unless ottla_request_errors_total offset 5m and on (job, instance) ottla_build_info offset 5m)
            or (ottla_request_errors_total{error=~"KAFKA_STORAGE_ERROR|CORRUPT_MESSAGE"} > 0
              and on (job, instance) time() - process_start_time_seconds < 600)
          )
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} answers clients with errors about a full disk or damaged records"
          description: "The log of the broker names the file or the partition, and what to do."

      - alert: OttlaLogsNotCompacted
        expr: ottla_log_cleaner_uncleanable_partitions > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions in {{ $labels.log_dir }} on {{ $labels.instance }} are no longer compacted"
          description: "Their logs are damaged, and only grow. The log of the broker names them."

      - alert: OttlaGroupFallsBehind
        expr: >-
          max by (job, group, topic) (ottla_group_lag_seconds) > 300
          and max by (job, group, topic) (deriv(ottla_group_lag_seconds[10m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The group {{ $labels.group }} is {{ $value | humanizeDuration }} behind in {{ $labels.topic }}, and loses ground"
          description: >-
            Check whether its consumers run: 'ottla groups --describe --group NAME' lists them. If they do, they are too
            slow or too few. Delete the group if nobody needs it.

      - alert: OttlaRequestsWait
        expr: max by (job, instance) (ottla_shard_queued_messages) > 1000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} messages wait for a shard of {{ $labels.instance }}"
          description: >-
            The disk or the CPU cannot keep up. Move partitions to other brokers, or limit clients by quotas.

      - alert: OttlaWritesSlow
        expr: >-
          histogram_quantile(0.99,
          sum by (job, instance, le) (rate(ottla_request_time_seconds_bucket{api="Produce"}[5m]))) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "One in a hundred writes to {{ $labels.instance }} takes {{ $value | humanizeDuration }} or longer"
          description: >-
            With acks=all, a write waits for the slowest in-sync replica: look for a broker with a slow disk or network.

      - alert: OttlaTransactionsUnfinished
        expr: sum by (job) (ottla_transaction_coordinator_missing_markers) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions wait for the end of a transaction"
          description: >-
            Consumers with read_committed may stand still. Start the brokers that are down, since these partitions have no
            leader.

      - alert: OttlaFilesRunOut
        expr: process_open_fds / process_max_fds > 0.9 and on (job, instance) ottla_build_info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its allowed files open"
          description: "Raise the limit (LimitNOFILE of the service, or ulimit -n), and start the broker again."
