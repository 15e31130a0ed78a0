package io.ottla.broker.config;

import java.util.List;

/**
 * The settings of the quorum, as the first pre-release had them.
 *
 * @deprecated {@link KRaftSettings} replaces this record
 */
@Deprecated
public record ControllerSettings(
        List<Voter> voters,
        List<Endpoint> bootstrapServers,
        Quorum quorum,
        int brokerHeartbeatIntervalMs,
        int brokerSessionTimeoutMs,
        int maxIdleIntervalMs,
        long maxRecordBytesBetweenSnapshots,
        long maxSnapshotIntervalMs,
        MetadataLog log) {

    public record Voter(int nodeId, Endpoint endpoint) {}

    /** The backoff of elections and the linger of appends have no effect. */
    public record Quorum(
            int electionTimeoutMs,
            int electionBackoffMaxMs,
            int fetchTimeoutMs,
            int requestTimeoutMs,
            int retryBackoffMs,
            int appendLingerMs) {}

    public record MetadataLog(int segmentBytes, long segmentMs, long retentionBytes, long retentionMs) {}
}
