package io.ottla.broker.provision.offset;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.provision.offset.RefusedChangeException.Kind;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The partitions that a change is about, with their leaders. */
public record TopicLogs(BrokerCalls client, Map<TopicPartition, LedPartition> partitions) {
    public static TopicLogs of(BrokerCalls client, MetadataResponse.MetadataResponseTopic topic) {
        Map<TopicPartition, LedPartition> partitions = new TreeMap<>();
        LedPartition.allOf(topic).forEach(led -> partitions.put(led.partition(), led));
        return new TopicLogs(client, partitions);
    }

    /** Checks a reset's rights beforehand. A coordinator would store the offsets of some topics, and refuse the others. */
    public static TopicLogs readable(BrokerCalls client, List<String> topics) throws IOException {
        Map<TopicPartition, LedPartition> partitions = new TreeMap<>();
        for (var topic : Topics.withRights(client, topics).topics()) {
            RefusedChangeException.check("topic " + topic.name(), Reply.of(topic.errorCode(), null));
            if (!Topics.mayRead(topic)) {
                throw new RefusedChangeException(
                        Kind.FORBIDDEN, "a reset needs the right to read topic " + topic.name());
            }
            partitions.putAll(of(client, topic).partitions());
        }
        return new TopicLogs(client, partitions);
    }

    public TopicLogs only(Set<TopicPartition> wanted) throws IOException {
        Map<TopicPartition, LedPartition> found = new TreeMap<>();
        for (TopicPartition name : wanted) {
            if (!partitions.containsKey(name)) {
                throw new RefusedChangeException(
                        Kind.NOT_FOUND, name.topic() + " has no partition " + name.partition());
            }
            found.put(name, partitions.get(name));
        }
        return new TopicLogs(client, found);
    }

    Uuid topicId(TopicPartition partition) {
        return partitions.get(partition).topicId();
    }

    /** Like {@link PartitionReads#offsets}, but leaves no partition out. */
    public Map<TopicPartition, Long> offsets(long timestamp) throws IOException {
        Map<Integer, List<TopicPartition>> leaders = LedPartition.byLeader(partitions.values());
        Map<TopicPartition, Long> offsets = PartitionReads.offsets(client, leaders, timestamp);
        for (TopicPartition partition : partitions.keySet()) {
            if (!offsets.containsKey(partition)) {
                throw new RefusedChangeException(
                        Kind.UNAVAILABLE,
                        "no leader tells the offsets of " + partition + ": try again, or see if its brokers run");
            }
        }
        return offsets;
    }
}
