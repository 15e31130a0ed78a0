package io.ottla.compat.groups;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.errors.TimeoutException;

/** A way to subscribe to topics: by name, or by a regular expression. */
interface Subscription {
    void subscribe(Consumer<String, String> consumer, ConsumerRebalanceListener listener);

    /**
     * Topics that exist. Waits until the consumer knows the topics. Without the wait, a consumer of Kafka 4.4 can take
     * partitions, but report to the broker that it has none. The broker may then give these partitions to another
     * member.
     */
    static Subscription to(String... topics) {
        return (consumer, listener) -> {
            consumer.subscribe(List.of(topics), listener);
            Await.until(
                    Group.SOON,
                    () -> "metadata of " + List.of(topics),
                    () -> Stream.of(topics).allMatch(topic -> isKnown(consumer, topic)));
        };
    }

    private static boolean isKnown(Consumer<String, String> consumer, String topic) {
        try {
            return !consumer.partitionsFor(topic, Duration.ZERO).isEmpty();
        } catch (TimeoutException e) {
            return false;
        }
    }

    /** Topics that may not exist yet. */
    static Subscription toFuture(String... topics) {
        return (consumer, listener) -> consumer.subscribe(List.of(topics), listener);
    }

    /** A regular expression that the client resolves. */
    static Subscription matching(Pattern pattern) {
        return (consumer, listener) -> consumer.subscribe(pattern, listener);
    }

    /** A regular expression that the broker resolves, which needs the consumer protocol. */
    static Subscription matching(SubscriptionPattern pattern) {
        return (consumer, listener) -> consumer.subscribe(pattern, listener);
    }
}
