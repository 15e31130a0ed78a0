package io.ottla.broker.monitoring.prometheus;

import static java.util.Map.entry;

import java.util.Map;

/**
 * The meaning of each metric, by its name within the broker. Parentheses name Kafka's closest metric, if its name is
 * very different.
 *
 * <p>The texts give times in seconds, even if a name ends with
 * {@code _ms}. {@link Exposition} converts the values. {@code .ci/appendix} copies the texts into the manual.
 */
final class HelpTexts {
    /** For example, {@code controller_connections} are the {@code connections} of the controller listener. */
    private static final String OF_CONTROLLERS = "controller_";

    // The compiler would need seconds to infer the types of so many entries.
    private static final Map<String, String> BY_NAME = Map.<String, String>ofEntries(
            entry("requests_total", "Requests that were read"),
            entry("request_bytes_total", "Bytes of the requests that were read"),
            entry("request_errors_total", "Errors in responses, counted for each partition or topic"),
            entry("refusals_total", "Requests and connections that were refused, by the causes that status shows"),
            entry(
                    "console_request_errors_total",
                    "The part of the errors in responses that the clients ottla-console and ottla-command got"),
            entry(
                    "request_time_us",
                    "Time from reading the last byte of a request to its response, waiting included (TotalTimeMs)"),
            entry("network_threads", "I/O loops that the load needs at present"),
            entry(
                    "replica_fetchers",
                    "The highest number of connections over which this broker copies from one leader"),
            entry(
                    "replication_buffer_bytes",
                    "Bytes of fetched records that are not written yet, and of idle buffers for more"),
            entry(
                    "replication_buffer_max_bytes",
                    "The limit on the buffers for records that followers and mirrors fetch"),
            entry("replication_buffer_waiting_fetches", "Fetches of replicas that catch up, and wait for a buffer"),
            entry("connections_heap_bytes", "Heap that connections keep, of at most a quarter of the heap"),
            entry("requests_in_flight_bytes", "Bytes of requests that are being read or have no response yet"),
            entry("user_received_bytes_total", "Bytes of the requests of the user"),
            entry("user_sent_bytes_total", "Bytes of the responses to the user"),
            entry("user_requests_total", "Requests of the user"),
            entry("user_throttled_ms_total", "Time for which quotas have paused the connections of the user"),
            entry("client_received_bytes_total", "Bytes of the requests of the client"),
            entry("client_sent_bytes_total", "Bytes of the responses to the client"),
            entry("client_requests_total", "Requests of the client"),
            entry("client_throttled_ms_total", "Time for which quotas have paused the connections of the client"),
            entry("connections", "Open connections"),
            entry("connections_accepted_total", "Accepted connections"),
            entry("connections_closed_total", "Connections that have ended"),
            entry(
                    "connections_broken_frames_total",
                    "Connections that were closed because their client sent something other than requests"),
            entry(
                    "schema_refusals_total",
                    "Batches that a topic's validation has refused: as invalid, or for now as undecided"),
            entry("logins_accepted_total", "Logins of clients that succeeded, repeated ones included"),
            entry("logins_refused_total", "Logins of clients that failed"),
            entry("network_received_bytes_total", "Bytes of received requests, over all listeners"),
            entry("network_sent_bytes_total", "Bytes of sent responses, over all listeners"),
            entry(
                    "shard_queued_messages",
                    "Messages that wait for a shard, the owner of some of the partitions (RequestQueueSize)"),
            entry("rest_requests_total", "Requests that the REST proxy has responded to, by their HTTP status"),
            entry("rest_records_total", "Records that the REST proxy has sent to their leaders, as stored or failed"),
            entry("schema_requests_total", "Requests that the schema registry has responded to, by their HTTP status"),
            entry("schema_subjects", "Subjects of the schema registry, soft-deleted ones included"),
            entry("schema_versions", "Versions in the schema registry, soft-deleted ones included"),
            entry("schema_heap_bytes", "An estimate of the heap that the schema registry's schemas and settings take"),
            entry("mirror_bytes_total", "Bytes that this broker has fetched from a source of mirrors"),
            entry("mirror_partitions", "Partitions of mirrors that this broker leads, and that are not promoted"),
            entry(
                    "mirror_stopped_partitions",
                    "Partitions of mirrors that this broker leads, and that are no longer copied"),
            entry(
                    "mirror_lag_records",
                    "Offsets that a source is known to have, and that the mirrors led by this broker lack"),
            entry("mirror_lag_ms", "The longest time since a mirror led by this broker had all records of its source"),
            entry(
                    "mirror_missed_offsets",
                    "Offsets that the source deleted before the present leaders could copy them"),
            entry("share_sessions", "Sessions that members of share groups have with this broker"),
            entry("partitions", "Partitions with a replica on this broker"),
            entry("partitions_led", "Partitions that this broker leads"),
            entry(
                    "partitions_under_replicated",
                    "Partitions that this broker leads and of which a replica is not in sync"),
            entry(
                    "partitions_under_min_isr",
                    "Partitions that this broker leads and that have fewer in-sync replicas than min.insync.replicas"),
            entry(
                    "partitions_at_min_isr",
                    "Partitions that this broker leads and that have just as many in-sync replicas as"
                            + " min.insync.replicas"),
            entry(
                    "isr_shrinks_total",
                    "Times that a replica left the in-sync replicas of a partition that this broker leads"),
            entry(
                    "isr_expands_total",
                    "Times that a replica joined the in-sync replicas of a partition that this broker leads"),
            entry(
                    "follower_lag_records",
                    "The most records that another broker lacks in a partition that this broker leads (MaxLag)"),
            entry("topic_written_records_total", "Records that clients have written to the topic (MessagesInPerSec)"),
            entry(
                    "topic_written_bytes_total",
                    "Bytes that clients have written to the topic, as they are stored (BytesInPerSec)"),
            entry("topic_read_bytes_total", "Bytes of the topic that were sent to clients (BytesOutPerSec)"),
            entry("topic_size_bytes", "Size of the topic's partitions that this broker leads"),
            entry("share_in_flight_records", "Records that the share group's members hold"),
            entry("share_awaiting_retry_records", "Records that wait for the end of their back-off"),
            entry(
                    "share_awaiting_letter_records",
                    "Records that are given up, and whose dead letters are not written yet"),
            entry("share_accepted_records_total", "Records that members have accepted"),
            entry("share_retries_total", "Failed deliveries after which the record gets another attempt"),
            entry("share_rejected_records_total", "Records that members have rejected"),
            entry("share_dead_letters_total", "Letters that were written to the group's dead-letter topic"),
            entry(
                    "share_dropped_letters_total",
                    "Dead letters that were dropped because the group no longer wants them"),
            entry("backup_age_ms", "Age of the newest complete backup"),
            entry("backup_max_age_ms", "Age above which the newest backup is too old"),
            entry("group_lag_records", "Records that the group has not committed, in all partitions of the topic"),
            entry("group_lag_ms", "Age of the oldest record that the group has not committed"),
            entry("finding", "Findings of this kind that ottla status has. Those of a team also have the label owner"),
            entry(
                    "findings_complete",
                    "1 if the last survey for the findings has seen the whole cluster, and 0 otherwise"),
            entry("log_dir_online", "1 while the log directory is in use, 0 after it has failed"),
            entry("log_dir_free_bytes", "Free space on the volume of the log directory"),
            entry("log_dir_volume_bytes", "Size of the volume of the log directory"),
            entry(
                    "clock_doubted",
                    "1 while this broker's clock differs from that of the others, has jumped, or is unconfirmed"),
            entry(
                    "log_dirs_paced",
                    "Log directories whose background work is slowed down, so that producers wait less"),
            entry("log_dirs_slow", "Log directories whose writes, flushes or reads are slow"),
            entry("unreachable_brokers", "Active brokers that this broker cannot reach"),
            entry("disk_hanging", "1 while a disk does not respond and holds up the broker"),
            entry("disk_hangs_total", "Times that a disk did not respond and held up the broker"),
            entry("log_damage_found_total", "Times that the running broker has found damaged records"),
            entry("replicas_damaged", "Replicas on this broker with records that they cannot read"),
            entry(
                    "replicas_aside",
                    "Replicas on this broker that are out of sync. The reason is damage, stale, full (disk) or slow (disk)"),
            entry("replica_repairs_total", "Damaged or stale replicas that have got their records again"),
            entry("scrub_bytes_total", "Bytes of logs that were checked for damage in the background"),
            entry("scrub_rounds_total", "Completed checks of all logs in the background"),
            entry("logs_unsure", "Logs that may have lost their end in a crash, and are not back in sync"),
            entry("logs_short", "Logs that are new or known to lack records, and are not in sync yet"),
            entry(
                    "cross_zone_bytes_total",
                    "Bytes that this broker has exchanged with clients and followers in other racks"),
            entry(
                    "unknown_zone_bytes_total",
                    "Bytes that this broker has exchanged with clients and followers whose rack is unknown"),
            entry("logs_shortened_total", "Logs that a start has found missing, or without their end"),
            entry(
                    "replica_responses_refused_total",
                    "Responses of other brokers that this broker has refused, because the network has corrupted them"),
            entry(
                    "cut_records",
                    "Offsets that this broker has truncated because their leaders lack them, and keeps in files."
                            + " The state committed means lost records; unconfirmed is usual after the crash of a leader"),
            entry(
                    "client_metrics_instances",
                    "Clients that have lately asked this broker for subscriptions, or pushed metrics"),
            entry("client_metrics_series", "Series that this broker shows for its clients"),
            entry("client_metrics_dropped_total", "Values that clients have pushed and that exceeded a limit"),
            entry("build_info", "Always 1; the labels have the versions of Ottla and Java"),
            entry("process_cpu_us_total", "CPU time that the process has taken"),
            entry("process_start_time_ms", "Start of the process, in seconds since 1970"),
            entry("process_resident_memory_bytes", "Memory that the process takes"),
            entry("process_open_fds", "Open files and connections"),
            entry("process_max_fds", "The most files and connections that the process may open"),
            entry("state_bytes", "Heap that groups, producers, topics and other state take, as an estimate"),
            entry("state_limit_bytes", "The budget for this state"),
            entry("state_spare_bytes", "Idle offsets of groups, which stay only while the budget has room"),
            entry("state_refusals_total", "Refusals of requests and rolls because the budget was spent"),
            entry("jvm_memory_used_bytes", "Memory in use, by area"),
            entry("jvm_memory_max_bytes", "The most memory that an area may take"),
            entry("jvm_threads_current", "Threads of the JVM"),
            entry("jvm_gc_collections_total", "Garbage collections"),
            entry("jvm_gc_time_ms_total", "Time that garbage collections have taken"),
            entry(
                    "cluster_catching_up_controllers",
                    "1 at a controller whose metadata log directory was empty or damaged, until it has caught up"),
            entry("cluster_active_controllers", "1 at the active controller, 0 at the other controllers"),
            entry(
                    "cluster_fenced_brokers",
                    "Registered brokers that are stopped, cut off or held up by a disk; only the active controller counts them"),
            entry(
                    "cluster_offline_partitions",
                    "Partitions of the cluster that have no leader; only the active controller counts them"),
            entry(
                    "cluster_preferred_replica_imbalance",
                    "Partitions that are not led by their first replica; only the active controller counts them"),
            entry(
                    "cluster_partitions_awaiting_logs",
                    "Partitions that wait for a replica that may have more records; only the active controller counts them"),
            entry(
                    "cluster_elections_by_logs_total",
                    "Elections that compared the logs of replicas; only the active controller counts them"),
            entry(
                    "cluster_unclean_elections_total",
                    "Elections of leaders that may lack committed records; only the active controller counts them"),
            entry(
                    "log_cleaner_max_buffer_utilization_percent",
                    "The fullest that the table of keys was in the latest compactions"),
            entry("log_cleaner_compactions_total", "Compactions that have ended"),
            entry("log_cleaner_recopy_percent", "How much the latest compactions kept of the bytes that they read"),
            entry("log_cleaner_max_clean_time_ms", "The duration of the longest of the latest compactions"),
            entry(
                    "log_cleaner_max_compaction_delay_ms",
                    "By how much the most overdue log exceeds max.compaction.lag.ms"),
            entry("log_cleaner_max_dirty_percent", "How much of the dirtiest log is not compacted yet"),
            entry(
                    "log_cleaner_time_since_last_run_ms",
                    "Time since the logs were last checked for something to compact"),
            entry(
                    "log_cleaner_uncleanable_partitions",
                    "Partitions that are no longer compacted, since their log is damaged"),
            entry("log_cleaner_uncleanable_bytes", "Bytes in the logs of partitions that are no longer compacted"),
            entry(
                    "group_coordinator_partitions",
                    "Partitions of __consumer_offsets that this broker coordinates, by state"),
            entry(
                    "group_coordinator_partition_load_time_ms",
                    "How long it took to load a partition of __consumer_offsets"),
            entry(
                    "group_coordinator_batch_flush_time_ms",
                    "Time from the append of a coordinator's batch until it is committed"),
            entry("group_coordinator_groups", "Groups, by protocol and state"),
            entry("group_coordinator_offsets", "Committed offsets that are kept"),
            entry("group_coordinator_offset_commits_total", "Commits of offsets, counted for each partition"),
            entry("group_coordinator_offset_deletions_total", "Committed offsets that were deleted or have expired"),
            entry("group_coordinator_consumer_group_rebalances_total", "Rebalances of groups of the consumer protocol"),
            entry("group_coordinator_share_group_rebalances_total", "Rebalances of share groups"),
            entry("group_coordinator_streams_group_rebalances_total", "Rebalances of streams groups"),
            entry(
                    "share_coordinator_partitions",
                    "Partitions of __share_group_state that this broker coordinates, by state"),
            entry(
                    "share_coordinator_partition_load_time_ms",
                    "How long it took to load a partition of __share_group_state"),
            entry(
                    "share_coordinator_batch_flush_time_ms",
                    "Time from the append of a coordinator's batch until it is committed"),
            entry("share_coordinator_states", "Stored states, one for each share group and partition"),
            entry("tier_store_usable", "0 while the broker cannot use the bucket, or may not change it; otherwise 1"),
            entry("tier_remote_bytes", "Size of the remote segments of the topic's partitions that this broker leads"),
            entry("tier_uploaded_segments_total", "Segments that were uploaded and checked"),
            entry("tier_uploaded_bytes_total", "Bytes of the uploaded segments"),
            entry("tier_deleted_segments_total", "Remote segments that this broker has deleted as a leader"),
            entry("tier_failures_total", "Listings, uploads and deletions that have failed"),
            entry("tier_downloaded_bytes_total", "Bytes of batches that were downloaded for readers"),
            entry("tier_read_failures_total", "Reads of remote records that have failed"),
            entry("tier_cache_bytes", "Disk space that downloaded batches take"),
            entry("tier_waiting_segments", "Closed segments whose copy lag is over, and that are not uploaded"),
            entry("tier_waiting_bytes", "Bytes of the segments that wait for their upload"),
            entry("tier_oldest_waiting_ms", "How long the oldest waiting segment has waited at this leader"),
            entry(
                    "tier_partitions_with_gap",
                    "Partitions that this broker leads and of which some offsets are in neither tier"),
            entry(
                    "transaction_coordinator_partitions",
                    "Partitions of __transaction_state that this broker coordinates, by state"),
            entry(
                    "transaction_coordinator_partition_load_time_ms",
                    "How long it took to load a partition of __transaction_state"),
            entry(
                    "transaction_coordinator_batch_flush_time_ms",
                    "Time from the append of a coordinator's batch until it is committed"),
            entry(
                    "transaction_coordinator_transactional_ids",
                    "Transactional ids, by the state of their latest transaction"),
            entry("transactions_orphaned_total", "Transactions that were aborted because no coordinator knew them"),
            entry(
                    "transactions_hanging",
                    "Open transactions that no coordinator has claimed for transaction.max.timeout.ms"),
            entry(
                    "transaction_coordinator_missing_markers",
                    "Partitions that still need the marker of a transaction that has ended"),
            entry(
                    "transaction_coordinator_completions_total",
                    "Transactions that have ended and have a marker in each partition"),
            entry(
                    "add_partitions_to_txn_verification_time_ms",
                    "How long it took to verify that a batch belongs to an ongoing transaction"),
            entry(
                    "add_partitions_to_txn_verification_failures_total",
                    "Partitions for which it could not be verified that a batch belongs to an ongoing transaction"));

    private HelpTexts() {}

    /** The meaning of a metric; null when it has no text. */
    static String of(String name) {
        if (!name.startsWith(OF_CONTROLLERS)) {
            return BY_NAME.get(name);
        }
        String ofClients = BY_NAME.get(name.substring(OF_CONTROLLERS.length()));
        return ofClients == null ? null : ofClients + ", at the controller listener";
    }
}
