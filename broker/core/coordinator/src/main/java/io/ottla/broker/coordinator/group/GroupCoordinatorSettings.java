package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.classic.ClassicSettings;
import io.ottla.broker.coordinator.runtime.ReplicaCounts;
import io.ottla.controller.configdef.ConfigValues;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Settings of group coordinators, read when the broker starts. Settings that clients can change later are in the
 * cluster's metadata.
 *
 * @param topicCompressionCodec {@code offsets.topic.compression.codec}, the id of a compression
 * @param classic the settings for groups of the classic protocol
 */
public record GroupCoordinatorSettings(
        int topicPartitions,
        short topicReplicationFactor,
        int topicSegmentBytes,
        int topicCompressionCodec,
        int commitTimeoutMs,
        int offsetMetadataLengthMax,
        long offsetsRetentionMs,
        long offsetsRetentionCheckIntervalMs,
        ClassicSettings classic) {

    /** @param given the keys that were set explicitly */
    public static GroupCoordinatorSettings of(ConfigValues values, Map<String, String> given) {
        return new GroupCoordinatorSettings(
                values.intValue("offsets.topic.num.partitions"),
                (short) ReplicaCounts.read(values, given, "offsets.topic.replication.factor"),
                values.intValue("offsets.topic.segment.bytes"),
                values.intValue("offsets.topic.compression.codec"),
                values.intValue("offsets.commit.timeout.ms"),
                values.intValue("offset.metadata.max.bytes"),
                TimeUnit.MINUTES.toMillis(values.intValue("offsets.retention.minutes")),
                values.longValue("offsets.retention.check.interval.ms"),
                ClassicSettings.of(values));
    }
}
