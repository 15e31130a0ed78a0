package io.ottla.broker.coordinator.group.offset;

import java.util.Map;

/**
 * The settings for committed offsets. Immutable.
 *
 * @param metadataLengthMax {@code offset.metadata.max.bytes}, which Kafka counts in characters
 * @param retentionMs {@code offsets.retention.minutes}
 * @param retentionCheckIntervalMs {@code offsets.retention.check.interval.ms}
 * @param keepsIdleOffsets true if offsets outlast {@code retentionMs} while memory allows
 * @param notesFormerOffsets true if the offsets of a deleted topic are noted for its undelete
 */
public record OffsetSettings(
        int metadataLengthMax,
        long retentionMs,
        long retentionCheckIntervalMs,
        boolean keepsIdleOffsets,
        boolean notesFormerOffsets) {
    public static final String KEEP_KEY = "ottla.offsets.keep.enable";

    /** A retention that the operator has chosen keeps Kafka's meaning. */
    public static boolean keepsIdleOffsets(Map<String, String> given) {
        return Boolean.parseBoolean(given.getOrDefault(KEEP_KEY, "").strip())
                && !given.containsKey("offsets.retention.minutes");
    }

    boolean isTooLong(String metadata) {
        return metadata != null && metadata.length() > metadataLengthMax;
    }
}
