package io.ottla.broker.coordinator.share;

import io.ottla.broker.coordinator.runtime.ReplicaCounts;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.wire.batch.Compression;

/**
 * The settings {@code share.coordinator.*}. They stay the same while the broker runs.
 *
 * @param updatesPerSnapshot after so many updates, a state is written as a whole
 * @param coldSnapshotIntervalMs the age at which a snapshot is written again, so that the log can be cut
 */
public record ShareCoordinatorSettings(
        int topicPartitions,
        short topicReplicationFactor,
        int topicMinInSyncReplicas,
        int topicSegmentBytes,
        Compression compression,
        int commitTimeoutMs,
        int updatesPerSnapshot,
        int coldSnapshotIntervalMs,
        int pruneIntervalMs) {

    public static ShareCoordinatorSettings of(BrokerConfigs configs) {
        ConfigValues values = configs.values();
        return new ShareCoordinatorSettings(
                values.intValue("share.coordinator.state.topic.num.partitions"),
                (short) ReplicaCounts.read(values, configs.given(), "share.coordinator.state.topic.replication.factor"),
                ReplicaCounts.read(values, configs.given(), "share.coordinator.state.topic.min.isr"),
                values.intValue("share.coordinator.state.topic.segment.bytes"),
                Compression.forId(values.intValue("share.coordinator.state.topic.compression.codec"))
                        .orElseThrow(),
                values.intValue("share.coordinator.write.timeout.ms"),
                values.intValue("share.coordinator.snapshot.update.records.per.snapshot"),
                values.intValue("share.coordinator.cold.partition.snapshot.interval.ms"),
                values.intValue("share.coordinator.state.topic.prune.interval.ms"));
    }
}
