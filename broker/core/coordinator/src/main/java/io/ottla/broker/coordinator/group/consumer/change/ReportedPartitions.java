package io.ottla.broker.coordinator.group.consumer.change;

import io.ottla.broker.coordinator.group.consumer.state.HeldPartitions;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ConsumerGroupHeartbeatRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The partitions that a member says it holds, as sent by the client and not checked. */
public record ReportedPartitions(List<OfTopic> topics) {

    record OfTopic(Uuid topic, List<Integer> partitions) {}

    /** Reads the report from a heartbeat; empty if nothing has changed since the last one. */
    public static Optional<ReportedPartitions> in(ConsumerGroupHeartbeatRequest request) {
        if (request.topicPartitions() == null) {
            return Optional.empty();
        }
        List<OfTopic> topics = new ArrayList<>();
        request.topicPartitions().forEach(topic -> topics.add(new OfTopic(topic.topicId(), topic.partitions())));
        return Optional.of(new ReportedPartitions(topics));
    }

    boolean isEmpty() {
        return topics.isEmpty();
    }

    boolean hasAnyOf(HeldPartitions held) {
        for (OfTopic topic : topics) {
            for (int partition : topic.partitions()) {
                if (held.contains(topic.topic(), partition)) {
                    return true;
                }
            }
        }
        return false;
    }

    boolean areAllIn(HeldPartitions held) {
        for (OfTopic topic : topics) {
            if (!held.epochs().containsKey(topic.topic())) {
                return false;
            }
            for (int partition : topic.partitions()) {
                if (!held.contains(topic.topic(), partition)) {
                    return false;
                }
            }
        }
        return true;
    }
}
