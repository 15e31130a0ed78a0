package io.ottla.broker.data.replica;

import io.ottla.wire.io.Uuid;

/** Identifies one of this broker's replicas. A topic that is created again under its old name has another id. */
public record ReplicaId(Uuid topicId, int partition) {
    // A follower looks up each partition of an answer. A record's own methods are slow until they are fully compiled.

    @Override
    public boolean equals(Object other) {
        return other instanceof ReplicaId that && partition == that.partition && topicId.equals(that.topicId);
    }

    @Override
    public int hashCode() {
        return 31 * topicId.hashCode() + partition;
    }
}
