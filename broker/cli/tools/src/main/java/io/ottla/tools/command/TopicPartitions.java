package io.ottla.tools.command;

import io.ottla.broker.text.option.WrongUseException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.Topic;

/** Looks up the partitions of a topic, without creating the topic. */
public final class TopicPartitions {
    private TopicPartitions() {}

    /** Returns the name, if Kafka allows it for a topic. */
    public static String checkedName(String topic) {
        if (!Topic.isValid(topic)) {
            throw new WrongUseException(
                    "'" + topic + "' is no name of a topic, which has only letters, digits and . _ -");
        }
        return topic;
    }

    /** Returns 0 if there is no such topic. */
    public static int count(Consumer<?, ?> consumer, String topic) {
        try {
            return consumer.partitionsFor(topic).size();
        } catch (TimeoutException silence) {
            throw new FailedException("no broker has responded in time; check the address, and that the broker runs");
        }
    }

    public static String missing(String topic) {
        return "there is no topic '" + topic + "'; 'ottla topics --list' shows the topics";
    }
}
