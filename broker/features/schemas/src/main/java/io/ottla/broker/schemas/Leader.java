package io.ottla.broker.schemas;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;

/**
 * The leader of the topic's first partition, as some metadata has it.
 *
 * @param id negative if there is none
 */
record Leader(Uuid topicId, int id, int epoch) {
    static final TopicPartition PARTITION = new TopicPartition(SchemaTopic.NAME, 0);
    static final Leader NO_TOPIC = new Leader(Uuid.ZERO, -1, -1);

    static Leader in(ClusterView view) {
        TopicImage topic = view.image().topics().topic(SchemaTopic.NAME);
        PartitionRegistration partition = topic == null ? null : topic.partition(0);
        return partition == null ? NO_TOPIC : new Leader(topic.id(), partition.leader(), partition.leaderEpoch());
    }

    boolean hasTopic() {
        return !equals(NO_TOPIC);
    }

    /** True if the topic exists and has no leader. */
    boolean isMissing() {
        return hasTopic() && id < 0;
    }

    void checkPresence() throws UnavailableException {
        if (isMissing()) {
            throw new UnavailableException("it has no leader");
        }
    }

    LedPartition partition() {
        return new LedPartition(topicId, PARTITION, id);
    }
}
