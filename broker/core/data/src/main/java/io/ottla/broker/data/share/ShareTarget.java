package io.ottla.broker.data.share;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;

/** A partition that a member fetches from, or acknowledges records of. */
public record ShareTarget(Uuid topicId, TopicPartition name) {
    public ReplicaId id() {
        return new ReplicaId(topicId, name.partition());
    }
}
