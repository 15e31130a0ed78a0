package io.ottla.broker.cli.listing;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The first offsets and the end offsets of partitions, as far as their leaders tell them.
 *
 * @param failure why a leader could not be asked
 */
public record TopicOffsets(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends, Optional<String> failure) {

    public static TopicOffsets read(BrokerCalls brokers, List<MetadataResponseTopic> topics) {
        Map<TopicPartition, Long> starts = new HashMap<>();
        Map<TopicPartition, Long> ends = new HashMap<>();
        Optional<String> failure = Optional.empty();
        var leaders = LedPartition.byLeader(topics.stream()
                .flatMap(topic -> LedPartition.allOf(topic).stream())
                .toList());
        for (var led : leaders.entrySet()) {
            try {
                starts.putAll(PartitionReads.offsetsAt(brokers, led.getKey(), led.getValue(), PartitionReads.EARLIEST)
                        .found());
                ends.putAll(PartitionReads.offsetsAt(brokers, led.getKey(), led.getValue(), PartitionReads.LATEST)
                        .found());
            } catch (IOException e) {
                failure = Optional.of("cannot ask broker " + led.getKey() + ": " + e.getMessage());
            }
        }
        return new TopicOffsets(starts, ends, failure);
    }

    /** Returns the number of offsets in a topic, or empty if an offset is unknown. Compaction leaves fewer records. */
    public OptionalLong span(MetadataResponseTopic topic) {
        var names =
                LedPartition.allOf(topic).stream().map(LedPartition::partition).toList();
        return starts.keySet().containsAll(names) && ends.keySet().containsAll(names)
                ? OptionalLong.of(names.stream()
                        .mapToLong(name -> ends.get(name) - starts.get(name))
                        .sum())
                : OptionalLong.empty();
    }
}
