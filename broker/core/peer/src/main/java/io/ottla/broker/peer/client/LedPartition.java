package io.ottla.broker.peer.client;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A partition, and the broker that leads it. */
public record LedPartition(Uuid topicId, TopicPartition partition, int leader) {
    /** A partition without a leader has a negative one. */
    public static List<LedPartition> allOf(MetadataResponse.MetadataResponseTopic topic) {
        return topic.partitions().stream()
                .map(each -> new LedPartition(
                        topic.topicId(), new TopicPartition(topic.name(), each.partitionIndex()), each.leaderId()))
                .toList();
    }

    /** Leaves out the partitions without a leader. */
    public static Map<Integer, List<TopicPartition>> byLeader(Collection<LedPartition> partitions) {
        Map<Integer, List<TopicPartition>> leaders = new TreeMap<>();
        for (LedPartition each : partitions) {
            if (each.leader >= 0) {
                leaders.computeIfAbsent(each.leader, unused -> new ArrayList<>())
                        .add(each.partition);
            }
        }
        return leaders;
    }
}
