package io.ottla.broker.mirror.transfer;

import io.ottla.broker.peer.client.Topics;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** The leaders of a cluster's partitions, in the highest epochs that any broker has told. For one thread. */
public final class Leaders {
    private final Map<Key, Leader> leaders = new HashMap<>();
    private Map<String, Uuid> topicIds = Map.of();

    public record Leader(int brokerId, int epoch) {}

    private record Key(String topic, Uuid topicId, int partition) {}

    /** Takes a description of all topics. Its list of topics replaces the last one. */
    public Leaders learn(MetadataResponse metadata) {
        topicIds = Topics.ids(metadata);
        for (var topic : metadata.topics()) {
            // Without an id, a topic that was created again repeats its epochs.
            BinaryOperator<Leader> newer =
                    (known, told) -> topic.topicId().isZero() || told.epoch() >= known.epoch() ? told : known;
            for (var each : topic.partitions()) {
                leaders.merge(
                        new Key(topic.name(), topic.topicId(), each.partitionIndex()),
                        new Leader(each.leaderId(), each.leaderEpoch()),
                        newer);
            }
        }
        return this;
    }

    public boolean has(String topic, Uuid topicId) {
        return topicId.equals(topicIds.get(topic));
    }

    /** Empty if the partition has no leader, or another topic has taken its name. */
    public Optional<Leader> of(TopicPartition partition, Uuid topicId) {
        return Optional.ofNullable(leaders.get(new Key(partition.topic(), topicId, partition.partition())))
                .filter(leader -> leader.brokerId() >= 0 && has(partition.topic(), topicId));
    }
}
