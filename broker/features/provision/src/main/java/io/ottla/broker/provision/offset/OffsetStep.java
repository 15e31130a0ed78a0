package io.ottla.broker.provision.offset;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;

/**
 * The part of a reset in one partition.
 *
 * @param from the group's offset when the reset was planned; {@link #NO_OFFSET} if it had none
 */
public record OffsetStep(TopicPartition partition, Uuid topicId, long from, long to) {
    public static final long NO_OFFSET = -1;
}
