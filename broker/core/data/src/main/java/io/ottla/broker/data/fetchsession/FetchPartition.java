package io.ottla.broker.data.fetchsession;

/**
 * One partition of a fetch request, and the position to read from.
 *
 * @param topicName null when the topic id is unknown, because the topic is too new or was deleted
 * @param currentLeaderEpoch the leader epoch that the client knows, or -1
 * @param lastFetchedEpoch the leader epoch of the last record that the client has, or -1
 * @param followerLogStartOffset the log start offset of a follower; -1 from a consumer
 * @param maxBytes the most bytes to read. Only the first batch of a response may be larger (KIP-74).
 * @param knownHighWatermark the high watermark that a follower knows; {@link #NOT_TOLD} if the request names none
 */
public record FetchPartition(
        FetchTarget target,
        String topicName,
        int currentLeaderEpoch,
        long fetchOffset,
        int lastFetchedEpoch,
        long followerLogStartOffset,
        int maxBytes,
        long knownHighWatermark) {
    /** The value in a request that names no high watermark. */
    public static final long NOT_TOLD = Long.MAX_VALUE;

    FetchPartition named(String name) {
        return new FetchPartition(
                target,
                name,
                currentLeaderEpoch,
                fetchOffset,
                lastFetchedEpoch,
                followerLogStartOffset,
                maxBytes,
                knownHighWatermark);
    }

    /** A copy with the high watermark that the follower has just been told. */
    FetchPartition told(long highWatermark) {
        if (knownHighWatermark == NOT_TOLD || knownHighWatermark == highWatermark) {
            return this;
        }
        return new FetchPartition(
                target,
                topicName,
                currentLeaderEpoch,
                fetchOffset,
                lastFetchedEpoch,
                followerLogStartOffset,
                maxBytes,
                highWatermark);
    }
}
