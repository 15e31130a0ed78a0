package io.ottla.broker.coordinator.group.offset;

/**
 * The settings for committed offsets. Immutable.
 *
 * @param metadataLengthMax {@code offset.metadata.max.bytes}, which Kafka counts in characters
 * @param retentionMs {@code offsets.retention.minutes}
 * @param retentionCheckIntervalMs {@code offsets.retention.check.interval.ms}
 */
public record OffsetSettings(int metadataLengthMax, long retentionMs, long retentionCheckIntervalMs) {

    boolean isTooLong(String metadata) {
        return metadata != null && metadata.length() > metadataLengthMax;
    }
}
