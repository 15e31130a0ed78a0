package io.ottla.broker.config;

import io.ottla.broker.coordinator.group.classic.ClassicSettings;

/**
 * The settings of the group coordinator, as the first pre-release had them.
 *
 * @deprecated {@link io.ottla.broker.coordinator.group.GroupCoordinatorSettings} replaces this record
 */
@Deprecated
public record GroupCoordinatorSettings(
        int topicPartitions,
        short topicReplicationFactor,
        int topicSegmentBytes,
        int topicCompressionCodec,
        int commitTimeoutMs,
        int offsetMetadataLengthMax,
        long offsetsRetentionMs,
        long offsetsRetentionCheckIntervalMs,
        ClassicSettings classic) {}
