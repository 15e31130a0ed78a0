package io.ottla.broker.observe.console.action;

import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The partitions that a change is about, with their leaders. */
record TopicLogs(ClusterClient client, Map<TopicPartition, LedPartition> partitions) {
    static TopicLogs of(ClusterClient client, MetadataResponse.MetadataResponseTopic topic) {
        Map<TopicPartition, LedPartition> partitions = new TreeMap<>();
        LedPartition.allOf(topic).forEach(led -> partitions.put(led.partition(), led));
        return new TopicLogs(client, partitions);
    }

    /** Checks a reset's rights beforehand. A coordinator would store the offsets of some topics, and refuse the others. */
    static TopicLogs readable(ClusterClient client, List<String> topics) throws IOException, Refusal {
        Map<TopicPartition, LedPartition> partitions = new TreeMap<>();
        for (var topic : Topics.withRights(client, topics).topics()) {
            Refusal.check("topic " + topic.name(), Reply.of(topic.errorCode(), null));
            if (!Topics.mayRead(topic)) {
                throw new Refusal(Refusal.FORBIDDEN, "a reset needs the right to read topic " + topic.name());
            }
            partitions.putAll(of(client, topic).partitions());
        }
        return new TopicLogs(client, partitions);
    }

    TopicLogs only(Set<TopicPartition> wanted) throws Refusal {
        Map<TopicPartition, LedPartition> found = new TreeMap<>();
        for (TopicPartition name : wanted) {
            if (!partitions.containsKey(name)) {
                throw Refusal.notFound(name.topic() + " has no partition " + name.partition());
            }
            found.put(name, partitions.get(name));
        }
        return new TopicLogs(client, found);
    }

    Uuid topicId(TopicPartition partition) {
        return partitions.get(partition).topicId();
    }

    /** Like {@link PartitionReads#offsets}, but leaves no partition out. */
    Map<TopicPartition, Long> offsets(long timestamp) throws IOException, Refusal {
        Map<Integer, List<TopicPartition>> leaders = LedPartition.byLeader(partitions.values());
        Map<TopicPartition, Long> offsets = PartitionReads.offsets(client, leaders, timestamp);
        for (TopicPartition partition : partitions.keySet()) {
            if (!offsets.containsKey(partition)) {
                throw Refusal.unavailable("no leader tells the offsets of " + partition + ": try again");
            }
        }
        return offsets;
    }
}
