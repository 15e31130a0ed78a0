package io.ottla.broker.tier;

import io.ottla.storage.remote.RemotePartition;
import java.util.List;
import java.util.Optional;

/**
 * The state of a broker's tiered storage, up to a second old. The counts are since its start.
 *
 * @param trouble why the broker cannot use the bucket, or may not change it
 * @param failures the failed listings, uploads and deletions
 * @param partitions the tiered partitions that the broker leads
 */
public record TierSnapshot(
        Optional<String> trouble,
        long uploadedSegments,
        long uploadedBytes,
        long deletedSegments,
        long failures,
        List<Led> partitions) {

    /**
     * @param remoteBytes 0 until the bucket is listed
     * @param hasGap whether records from the log's start on are in neither tier
     * @param trouble why the last work on the partition has failed
     */
    public record Led(
            RemotePartition name,
            long logStartOffset,
            long localStartOffset,
            long localBytes,
            long remoteBytes,
            int remoteSegments,
            Backlog backlog,
            boolean hasGap,
            Optional<String> trouble) {}

    /**
     * The closed segments whose copy lag is over, and that are not uploaded.
     *
     * @param oldestAgeMs how long the first of them has waited for this leader
     */
    public record Backlog(int segments, long bytes, long oldestAgeMs) {
        public static final Backlog NONE = new Backlog(0, 0, 0);
    }
}
