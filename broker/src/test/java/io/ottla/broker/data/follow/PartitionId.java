package io.ottla.broker.data.follow;

import io.ottla.wire.io.Uuid;

/** A partition of the {@link SimulatedCluster}. A topic that is created again gets a new id. */
record PartitionId(String topic, Uuid topicId, int partition) {
    @Override
    public String toString() {
        return topic + "-" + partition + "(" + topicId + ")";
    }
}
