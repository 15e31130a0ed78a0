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
          summary: "{{ $labels.instance }} does not respond"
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

      # Each broker shows the findings of the whole cluster.
      - alert: OttlaBadFinding
        expr: max by (job, kind, owner) (ottla_finding{level="bad"}) > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "'ottla status' finds {{ $labels.kind }}"
          description: "Run 'ottla status', or open the console. Both name the cause and the remedy."

      - alert: OttlaWarningFinding
        expr: max by (job, kind, owner) (ottla_finding{level="warning"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "'ottla status' warns of {{ $labels.kind }}"
          description: "Run 'ottla status', or open the console. Both name the cause and the remedy."

      - alert: OttlaFindingsUnknown
        expr: max by (job) (ottla_findings_complete) == 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The metrics may lack findings"
          description: >-
            The survey of the cluster fails, or sees only a part. See "Findings" in docs/metrics.md.

      - alert: OttlaPartitionsOffline
        expr: sum by (job) (ottla_cluster_offline_partitions) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions can be neither read nor written"
          description: >-
            Start the brokers that have their replicas; 'ottla topics --describe --unavailable-partitions' names the
            partitions. See "A partition has no leader" in docs/recovery.md.

      - alert: OttlaPartitionsAwaitLogs
        expr: sum by (job) (ottla_cluster_partitions_awaiting_logs) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions wait for a replica that may have more records"
          description: >-
            Start the brokers that are down. If they will not return, an unclean election lets the best of the running
            replicas lead. See "A partition has no leader" in docs/recovery.md.

      - alert: OttlaWritesRefused
        expr: sum by (job) (ottla_partitions_under_min_isr) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions refuse writes with acks=all"
          description: >-
            They have fewer in-sync replicas than min.insync.replicas. Start the brokers that are down, and look for disks
            that are full or hang; 'ottla topics --describe --under-min-isr-partitions' names the partitions.

      - alert: OttlaReplicasMissing
        expr: sum by (job) (ottla_partitions_under_replicated) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions have lacked a replica for a while"
          description: >-
            Start the brokers that are down. If all run, ottla_replicas_aside or ottla_follower_lag_records says which one
            is behind: look at its disk and its network. See "Under-replicated partitions" in docs/recovery.md.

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
            cannot be created or changed. Start the controllers that are down. See "No controller is active" in
            docs/recovery.md.

      - alert: OttlaControllerWaits
        expr: ottla_cluster_catching_up_controllers > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has started with empty or damaged metadata, and has not caught up"
          description: >-
            Its vote is missing until it has heard the other controllers. Start those that its log names. See "No
            controller is active" in docs/recovery.md.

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
          summary: "{{ $value }} registered brokers are stopped, cut off or held up by a disk"
          description: >-
            Start them, or look at their network and their disks. Remove those that will not return by 'ottla
            kafka-cluster unregister'.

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
            No replica was known to be complete, as after a power failure. The active controller's log names the
            partitions. Replicas that had more records than the new leader keep them, and ottla_cut_records counts them.
            See "Records that were cut off" in docs/recovery.md.

      # Unconfirmed records are cut off after most crashes of a leader, and raise no alert.
      - alert: OttlaCommittedRecordsCutOff
        expr: ottla_cut_records{state="committed"} > 0
        for: 0s
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has truncated {{ $value }} committed records that their leaders lack"
          description: >-
            Consumers no longer get them. They are kept for up to a week: print them by 'ottla salvage', and end this alert
            by its option --delete. See "Records that were cut off" in docs/recovery.md.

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
            Its replicas will soon step aside, or refuse records if no others can take over. Delete topics, shorten
            retention.ms or retention.bytes, or enlarge the volume. No restart is needed. See "A full disk" in
            docs/recovery.md.

      - alert: OttlaDataFolderFailed
        expr: ottla_log_dir_online == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} no longer uses its log directory {{ $labels.log_dir }}"
          description: >-
            Reading or writing has failed there, and the broker's log says why. If the disk is dead, replace and format
            it by the steps of "A disk is lost" in docs/recovery.md. The broker then copies the partitions from the others.

      - alert: OttlaDiskHangs
        expr: ottla_disk_hanging > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A disk of {{ $labels.instance }} does not respond"
          description: >-
            Partitions without a replica on another broker stand still. The page /readyz names the file. Check the device
            and the kernel's log. See "A disk that hangs" in docs/recovery.md.

      - alert: OttlaBrokerOutOfReach
        expr: ottla_unreachable_brokers > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot reach a broker that is active"
          description: >-
            Its log names the broker and the address. Check the firewall, advertised.listeners, and the certificates and
            logins between brokers. See "A broker is out of reach" in docs/recovery.md.

      - alert: OttlaClockDoubted
        expr: ottla_clock_doubted > 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} may be wrong"
          description: >-
            It differs from the other brokers' clocks, has jumped, or is unconfirmed. Data expires by the earlier time.
            Correct the clock: a single broker accepts it after 30 minutes. See "A wrong clock" in docs/recovery.md.

      - alert: OttlaDiskSlow
        expr: ottla_log_dirs_slow > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "A disk of {{ $labels.instance }} is slow"
          description: >-
            Producers wait for the partitions on it. The broker's console and its log name the log directory. Check the
            device and its load, or move the partitions. See "A slow disk" in docs/recovery.md.

      # Faults that the broker overcomes by itself are too short for the other alerts.
      - alert: OttlaDiskUnreliable
        expr: >-
          count by (job, instance) (
            (ottla_disk_hangs_total > 0 unless ottla_disk_hangs_total == ottla_disk_hangs_total offset 1h)
            or (ottla_replica_repairs_total > 0 unless ottla_replica_repairs_total == ottla_replica_repairs_total offset 1h)
          )
        for: 0s
        labels:
          severity: warning
        annotations:
          summary: "A disk of {{ $labels.instance }} has hung, or has needed a repair of records"
          description: >-
            The broker's log names the log directory. Check the device, and replace it if this happens again. This alert
            ends after an hour.

      - alert: OttlaTransactionHangs
        expr: ottla_transactions_hanging > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "A transaction hangs on {{ $labels.instance }}, and stops read_committed consumers"
          description: >-
            The broker's log names the partition. Start all brokers, or abort the transaction. See "A transaction hangs"
            in docs/recovery.md.

      - alert: OttlaTransactionOrphaned
        expr: >-
          ottla_transactions_orphaned_total > 0
          unless ottla_transactions_orphaned_total == ottla_transactions_orphaned_total offset 1h
        for: 0s
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has aborted a transaction that no coordinator knew"
          description: >-
            The broker's log names the partition and the offset. Check if the application misses these records. See "A
            transaction hangs" in docs/recovery.md. This alert ends after an hour.

      - alert: OttlaDamageWaits
        expr: ottla_replicas_damaged > 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} replicas on {{ $labels.instance }} are damaged, and not repaired yet"
          description: >-
            Consumers may wait at the damage. A repair needs another replica that runs, and room for one segment.
            The broker's console and its log name the partitions. See "Damaged records" in docs/recovery.md.

      - alert: OttlaReplicasAside
        expr: ottla_replicas_aside > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} replicas on {{ $labels.instance }} have stepped aside, for the reason: {{ $labels.reason }}"
          description: >-
            Other replicas serve their partitions. After damage, they return when they are copied again. On a full disk,
            they return when you make room, and on a slow one when it recovers. A stale one needs an intact leader, and
            room for one more segment. See "Damaged records", "A full disk", "A slow disk" and "A stale replica" in
            docs/recovery.md.

      # A series begins with its first errors. They are new if the node was scraped without them, or has just started.
      # A few errors are usual before a repair, so the alert pauses after one that has left no damage.
      - alert: OttlaStorageErrors
        expr: >-
          count by (job, instance) (
            rate(ottla_request_errors_total{error=~"KAFKA_STORAGE_ERROR|CORRUPT_MESSAGE"}[5m]) > 0
            or (ottla_request_errors_total{error=~"KAFKA_STORAGE_ERROR|CORRUPT_MESSAGE"} > 0
              unless ottla_request_errors_total offset 5m and on (job, instance) ottla_build_info offset 5m)
            or (ottla_request_errors_total{error=~"KAFKA_STORAGE_ERROR|CORRUPT_MESSAGE"} > 0
              and on (job, instance) time() - process_start_time_seconds < 600)
          )
          unless on (job, instance) (
            ottla_replicas_damaged == 0 and ottla_replica_repairs_total > 0
            unless ottla_replica_repairs_total == ottla_replica_repairs_total offset 10m
          )
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} responds to clients with errors about a full disk or damaged records"
          description: "The log of the broker names the file or the partition, and what to do."

      - alert: OttlaLogsNotCompacted
        expr: ottla_log_cleaner_uncleanable_partitions > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions in {{ $labels.log_dir }} on {{ $labels.instance }} are no longer compacted"
          description: >-
            Their logs are damaged, and only grow until they are repaired. The log of the broker names them. See "Damaged
            records" in docs/recovery.md.

      - alert: OttlaBackupTooOld
        expr: min by (job) (ottla_backup_age_seconds) > max by (job) (ottla_backup_max_age_seconds)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The newest backup of {{ $labels.job }} is {{ $value | humanizeDuration }} old"
          description: >-
            'ottla backup create' has stopped, fails, or cannot finish a partition. Read its output. See "The backup is too
            old" in docs/recovery.md.

      - alert: OttlaGroupFallsBehind
        expr: >-
          max by (job, group, topic, owner) (ottla_group_lag_seconds) > 300
          and max by (job, group, topic, owner) (deriv(ottla_group_lag_seconds[10m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The group {{ $labels.group }} is {{ $value | humanizeDuration }} behind in {{ $labels.topic }}, and loses ground"
          description: >-
            Check whether its consumers run: 'ottla groups --describe --group NAME' lists them, or for a share group
            'ottla kafka-share-groups'. If they do, they are too slow or too few.
            Delete the group if nobody needs it.

      # A series that is new may begin above 0, which is no increase.
      - alert: OttlaDeadLetters
        expr: >-
          sum by (job, group, topic) (
            increase(ottla_share_dead_letters_total[15m]) > 0
            or (ottla_share_dead_letters_total > 0 unless last_over_time(ottla_share_dead_letters_total[1h] offset 15m))
              and on (job, instance) up offset 15m)
        labels:
          severity: warning
        annotations:
          summary: "The share group {{ $labels.group }} has given up records of {{ $labels.topic }}"
          description: >-
            The letters in the group's dead-letter topic name the records. Fix the cause, and send them back. See "Dead
            letters" in docs/console.md.

      - alert: OttlaDeadLettersWait
        expr: >-
          sum by (job, group, topic) (ottla_share_awaiting_letter_records) > 0
          unless sum by (job, group, topic) (increase(ottla_share_dead_letters_total[2m])) > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "The share group {{ $labels.group }} cannot write its dead letters for {{ $labels.topic }}"
          description: >-
            The group stops when its records in flight reach their limit. The broker's log names the obstacle. See "Dead
            letters are stuck" in docs/groups.md.

      - alert: OttlaDeadLettersDropped
        expr: >-
          sum by (job, group, topic) (
            increase(ottla_share_dropped_letters_total[15m]) > 0
            or (ottla_share_dropped_letters_total > 0 unless last_over_time(ottla_share_dropped_letters_total[1h] offset 15m))
              and on (job, instance) up offset 15m)
        labels:
          severity: critical
        annotations:
          summary: "The share group {{ $labels.group }} has given up records of {{ $labels.topic }} without a letter"
          description: >-
            Its dead-letter topic was unset while letters were waiting. See "Dead letters" in docs/groups.md.

      - alert: OttlaUploadsWait
        expr: ottla_tier_oldest_waiting_seconds > 900
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "A segment on {{ $labels.instance }} has waited {{ $value | humanizeDuration }} for its upload"
          description: >-
            Waiting segments fill the disks, and a restore would lack them. The broker's console names the topic.
            See "When something is wrong" in docs/tiered-storage.md.

      - alert: OttlaBucketUnusable
        expr: ottla_tier_store_usable == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} cannot use the store of its tiered topics"
          description: >-
            Nothing is uploaded, and old records may be out of reach. The broker's log names the cause.
            See "When something is wrong" in docs/tiered-storage.md.

      - alert: OttlaRemoteRecordsMissing
        expr: ottla_tier_partitions_with_gap > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions on {{ $labels.instance }} have records in neither tier"
          description: >-
            Consumers stop there. Check the key prefix, and that no rule of the bucket expires objects.
            See "When something is wrong" in docs/tiered-storage.md.

      - alert: OttlaMirrorBehind
        expr: max by (job, source) (ottla_mirror_lag_seconds) > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The mirror of {{ $labels.source }} is {{ $value | humanizeDuration }} behind"
          description: >-
            A failover would lose the records of that time. 'ottla mirror status' names the cause.
            See "Watch it" in docs/mirrors.md.

      - alert: OttlaMirrorSourceMissing
        expr: >-
          count by (job) (ottla_partitions_led) - on (job) group_right () count by (job, source) (ottla_mirror_partitions) > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} brokers lack the settings of the source {{ $labels.source }}"
          description: >-
            The mirrors that they lead are not copied, and have no lag to show. 'ottla status' names the brokers.
            See "Start" in docs/mirrors.md.

      - alert: OttlaMirrorStopped
        expr: sum by (job, source) (ottla_mirror_stopped_partitions) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions are no longer copied from {{ $labels.source }}"
          description: >-
            They keep their records. 'ottla mirror status' names the reason.
            See "A partition has stopped" in docs/mirrors.md.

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

      - alert: OttlaStateBudgetRunsOut
        expr: sum by (job, instance) (ottla_state_bytes) / max by (job, instance) (ottla_state_limit_bytes) > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The state of {{ $labels.instance }} takes {{ $value | humanizePercentage }} of its budget"
          description: >-
            At 100 %, the node refuses new state, above all of the largest kind. The label "kind" of ottla_state_bytes shows what
            has grown. See "When the budget is spent" in docs/limits.md.
