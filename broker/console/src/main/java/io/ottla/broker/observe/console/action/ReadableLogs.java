package io.ottla.broker.observe.console.action;

import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The partitions of a reset, all of which the user may read. */
record ReadableLogs(ClusterClient client, Map<TopicPartition, LedPartition> partitions) {
    /** Checks the rights beforehand. A coordinator would store the offsets of some topics, and refuse the others. */
    static ReadableLogs of(ClusterClient client, List<String> topics) throws IOException, Refusal {
        Map<TopicPartition, LedPartition> partitions = new TreeMap<>();
        for (var topic : Topics.withRights(client, topics).topics()) {
            Refusal.check("topic " + topic.name(), Reply.of(topic.errorCode(), null));
            if (!Topics.mayRead(topic)) {
                throw new Refusal(Refusal.FORBIDDEN, "a reset needs the right to read topic " + topic.name());
            }
            for (var partition : topic.partitions()) {
                var name = new TopicPartition(topic.name(), partition.partitionIndex());
                partitions.put(name, new LedPartition(topic.topicId(), name, partition.leaderId()));
            }
        }
        return new ReadableLogs(client, partitions);
    }

    ReadableLogs only(Set<TopicPartition> wanted) throws Refusal {
        Map<TopicPartition, LedPartition> found = new TreeMap<>();
        for (TopicPartition name : wanted) {
            if (!partitions.containsKey(name)) {
                throw Refusal.notFound(name.topic() + " has no partition " + name.partition());
            }
            found.put(name, partitions.get(name));
        }
        return new ReadableLogs(client, found);
    }

    Uuid topicId(TopicPartition partition) {
        return partitions.get(partition).topicId();
    }

    /** Like {@link PartitionReads#offsets}, but leaves no partition out. */
    Map<TopicPartition, Long> offsets(long timestamp) throws IOException, Refusal {
        Map<Integer, List<TopicPartition>> leaders = partitions.values().stream()
                .filter(led -> led.leader() >= 0)
                .collect(Collectors.groupingBy(
                        LedPartition::leader, Collectors.mapping(LedPartition::partition, Collectors.toList())));
        Map<TopicPartition, Long> offsets = PartitionReads.offsets(client, leaders, timestamp);
        for (TopicPartition partition : partitions.keySet()) {
            if (!offsets.containsKey(partition)) {
                throw Refusal.unavailable("no leader tells the offsets of " + partition + ": try again");
            }
        }
        return offsets;
    }
}
