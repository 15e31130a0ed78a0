package io.ottla.tools.shortname;

import io.ottla.tools.command.Program;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * The consumer under Kafka's console tool. It keeps the failure that ends the tool. Without a group, it turns a
 * subscription into an assignment of all partitions, and looks for new partitions now and then.
 */
final class WatchedConsumer extends KafkaConsumer<byte[], byte[]> {
    private static final Duration LOOK_EVERY = Duration.ofSeconds(30);
    private static final Duration LOOK_AT_MOST = Duration.ofSeconds(5);
    private static final Duration WAIT_FOR_TOPIC = Duration.ofMillis(200);

    /** A broker that creates a topic on first use reports it as missing for a moment. */
    private static final int MISSES_BEFORE_NOTICE = 10;

    private final boolean hasGroup;
    private final boolean readsInternalTopics;
    private Function<Duration, Stream<PartitionInfo>> subscribed;
    private long lookAtNanos = System.nanoTime();
    private int misses;
    private boolean hasRead;
    private KafkaException failure;

    WatchedConsumer(Properties settings, boolean hasGroup) {
        super(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.hasGroup = hasGroup;
        this.readsInternalTopics =
                settings.getProperty("exclude.internal.topics", "").strip().equalsIgnoreCase("false");
    }

    Optional<KafkaException> failure() {
        return Optional.ofNullable(failure);
    }

    boolean hasRead() {
        return hasRead;
    }

    @Override
    public void subscribe(Collection<String> topics) {
        if (hasGroup) {
            super.subscribe(topics);
        } else {
            subscribed = timeout -> topics.stream().flatMap(topic -> partitionsFor(topic, timeout).stream());
        }
    }

    @Override
    public void subscribe(Pattern names) {
        if (hasGroup) {
            super.subscribe(names);
        } else {
            subscribed = timeout -> listTopics(timeout).values().stream()
                    .flatMap(List::stream)
                    .filter(partition -> names.matcher(partition.topic()).matches())
                    .filter(partition -> readsInternalTopics || !Topic.isInternal(partition.topic()));
        }
    }

    @Override
    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        try {
            ConsumerRecords<byte[], byte[]> records = subscribed == null ? super.poll(timeout) : pollAlone(timeout);
            hasRead |= !records.isEmpty();
            return records;
        } catch (WakeupException shutdown) {
            throw shutdown;
        } catch (KafkaException refusal) {
            failure = refusal;
            // The tool ends at this exception without a stack trace.
            throw new WakeupException();
        }
    }

    private ConsumerRecords<byte[], byte[]> pollAlone(Duration timeout) {
        if (assignment().isEmpty() || System.nanoTime() - lookAtNanos >= 0) {
            assignAll(shorter(timeout, LOOK_AT_MOST));
        }
        if (!assignment().isEmpty()) {
            return super.poll(shorter(timeout, LOOK_EVERY));
        }
        // A request for all topics is costly in a large cluster.
        Duration pause = misses < MISSES_BEFORE_NOTICE ? WAIT_FOR_TOPIC : Duration.ofSeconds(1);
        LockSupport.parkNanos(shorter(timeout, pause).toNanos());
        return ConsumerRecords.empty();
    }

    private void assignAll(Duration timeout) {
        lookAtNanos = System.nanoTime() + LOOK_EVERY.toNanos();
        try {
            assign(subscribed
                    .apply(timeout)
                    .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                    .toList());
        } catch (TimeoutException noBrokerYet) {
            return;
        }
        if (assignment().isEmpty() && ++misses == MISSES_BEFORE_NOTICE) {
            Program.say("there is no such topic so far; waiting for it");
        }
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
