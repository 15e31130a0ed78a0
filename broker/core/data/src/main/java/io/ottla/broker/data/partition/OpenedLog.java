package io.ottla.broker.data.partition;

import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.wire.io.Uuid;

/**
 * A log that was just recovered or created, with the partition's settings, leadership and checkpointed high watermark.
 * An {@link Installation} brings it to the shard that will own the partition.
 */
public record OpenedLog(
        RecoveredLog log, Uuid topicId, TopicSettings settings, Leadership leadership, long highWatermark) {}
