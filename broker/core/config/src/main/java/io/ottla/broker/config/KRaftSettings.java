package io.ottla.broker.config;

import io.ottla.controller.configdef.ConfigValues;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Settings for the metadata quorum, its log, and the broker's registration with the controller.
 *
 * @param maxIdleIntervalMs how often an idle active controller appends a no-op record; 0 for never
 * @param maxRecordBytesBetweenSnapshots a snapshot is written after this many bytes of records
 * @param maxSnapshotIntervalMs a snapshot is written after this time if there are new records; 0 for never
 * @param preferredElectionMs how often partitions return to their preferred leaders; 0 for never
 * @param uncleanElectionMs how often the controller holds unclean elections, for topics that allow them
 */
public record KRaftSettings(
        QuorumSettings quorum,
        int brokerHeartbeatIntervalMs,
        int brokerSessionTimeoutMs,
        int maxIdleIntervalMs,
        long maxRecordBytesBetweenSnapshots,
        long maxSnapshotIntervalMs,
        long preferredElectionMs,
        long uncleanElectionMs,
        MetadataLog log) {

    static KRaftSettings of(ConfigValues values, Map<String, String> given, QuorumSettings quorum) {
        return new KRaftSettings(
                quorum,
                values.intValue("broker.heartbeat.interval.ms"),
                values.intValue("broker.session.timeout.ms"),
                values.intValue("metadata.max.idle.interval.ms"),
                values.longValue("metadata.log.max.record.bytes.between.snapshots"),
                values.longValue("metadata.log.max.snapshot.interval.ms"),
                values.booleanValue("auto.leader.rebalance.enable")
                        ? TimeUnit.SECONDS.toMillis(values.longValue("leader.imbalance.check.interval.seconds"))
                        : 0,
                values.longValue("unclean.leader.election.interval.ms"),
                new MetadataLog(
                        values.intValue("metadata.log.segment.bytes"),
                        values.longValue("metadata.log.segment.ms"),
                        values.longValue("metadata.max.retention.bytes"),
                        values.longValue("metadata.max.retention.ms"),
                        // If metadata records are lost, the node refuses to start. Its message names this offset.
                        OttlaKeys.number(
                                given,
                                OttlaKeys.METADATA_ACCEPTED_END,
                                "the offset from the message of the refused start")));
    }

    /** A warning if heartbeats are too rare for the session. */
    static Optional<String> lateHeartbeats(ConfigValues values) {
        int intervalMs = values.intValue("broker.heartbeat.interval.ms");
        int sessionMs = values.intValue("broker.session.timeout.ms");
        return intervalMs <= sessionMs / 2
                ? Optional.empty()
                : Optional.of("broker.heartbeat.interval.ms is " + intervalMs
                        + ", more than half of broker.session.timeout.ms, which is " + sessionMs
                        + ": the broker may be fenced between two heartbeats");
    }

    /**
     * Settings for the log of the metadata partition.
     *
     * @param acceptedEndOffset lets a controller start although this log has lost its last records. The value is the
     *     offset where the log now ends. Usually empty
     */
    public record MetadataLog(
            int segmentBytes, long segmentMs, long retentionBytes, long retentionMs, OptionalLong acceptedEndOffset) {}
}
