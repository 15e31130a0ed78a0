package io.ottla.controller.decide.election;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.io.Uuid;

/** Identifies a partition. A topic that is created again under its old name has another id. */
public record PartitionId(Uuid topicId, int partition) {
    /** The partition's state; null if it does not exist. */
    public PartitionRegistration in(TopicsImage topics) {
        return topics.partition(topicId, partition);
    }
}
