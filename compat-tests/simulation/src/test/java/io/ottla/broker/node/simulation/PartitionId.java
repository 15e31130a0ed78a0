package io.ottla.broker.node.simulation;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;

/** A partition of the {@link SimulatedCluster}. A topic that is created again gets a new id. */
record PartitionId(String topic, Uuid topicId, int partition) {
    TopicPartition name() {
        return new TopicPartition(topic, partition);
    }

    String folderName() {
        return topic + "-" + partition;
    }

    @Override
    public String toString() {
        return folderName() + "(" + topicId + ")";
    }
}
