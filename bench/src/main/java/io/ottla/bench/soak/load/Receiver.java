package io.ottla.bench.soak.load;

import io.ottla.bench.soak.history.Event.OffsetInDoubt;
import io.ottla.bench.soak.history.Event.OffsetStored;
import io.ottla.bench.soak.history.Event.Positioned;
import io.ottla.bench.soak.history.Event.Reached;
import io.ottla.bench.soak.history.Event.Read;
import io.ottla.bench.soak.history.Event.Resuming;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.LongDeserializer;

/** A consumer with {@code read_committed} that notes all it does in the history. For use by one thread. */
final class Receiver implements AutoCloseable {
    static final Duration POLL = Duration.ofMillis(500);

    /** A commit that takes longer may have been sent twice, and its first copy may still be on its way. */
    private static final Duration SURE_WITHIN = Duration.ofSeconds(1);

    private final Stage stage;
    private final String client;
    private final Consumer<Long, byte[]> consumer;
    private final LongAdder read;
    private String group;

    Receiver(Stage stage, String client, Map<String, Object> own) {
        this.stage = stage;
        this.client = client;
        Map<String, Object> settings = stage.settings(Map.of(
                "client.id",
                client,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "none",
                "enable.auto.commit",
                false,
                "max.poll.records",
                2_000,
                "default.api.timeout.ms",
                20_000));
        settings.putAll(own);
        consumer = new KafkaConsumer<>(settings, new LongDeserializer(), new ByteArrayDeserializer());
        read = stage.counter("records read");
    }

    /** Returns a member of a group, which goes on from the group's offsets. */
    static Receiver member(Stage stage, Life life, String group, String protocol, List<Topic> topics) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "group.id",
                group,
                "group.protocol",
                protocol,
                "auto.offset.reset",
                "earliest",
                "max.poll.interval.ms",
                45_000));
        if (protocol.equals("classic")) {
            settings.putAll(Map.of("session.timeout.ms", 10_000, "heartbeat.interval.ms", 1_000));
        }
        Receiver member = new Receiver(stage, life.client(), settings);
        member.group = group;
        LongAdder rebalances = stage.counter("rebalances, as the members of " + protocol + " groups saw them");
        member.consumer.subscribe(topics.stream().map(Topic::name).toList(), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> logs) {
                rebalances.increment();
                member.resume(Set.copyOf(logs));
            }

            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> logs) {
                // Each poll's offsets are committed before the next poll.
            }
        });
        return member;
    }

    /** Goes to the group's offsets. */
    void resume(Set<TopicPartition> logs) {
        logs.forEach(log -> stage.note(new Resuming(client, group, log.toString())));
        Map<TopicPartition, OffsetAndMetadata> offsets = consumer.committed(logs);
        for (TopicPartition log : logs) {
            seek(log, "", offsets.get(log) == null ? 0 : offsets.get(log).offset());
        }
    }

    private void seek(TopicPartition log, String suffix, long offset) {
        consumer.seek(log, offset);
        stage.note(new Positioned(client, log + suffix, offset));
    }

    ConsumerRecords<Long, byte[]> poll() {
        return poll("");
    }

    private ConsumerRecords<Long, byte[]> poll(String suffix) {
        ConsumerRecords<Long, byte[]> polled = consumer.poll(POLL);
        for (TopicPartition log : polled.partitions()) {
            List<ConsumerRecord<Long, byte[]>> records = polled.records(log);
            stage.note(new Read(client, log + suffix, Payloads.offsets(records), Payloads.ids(records)));
        }
        read.add(polled.count());
        return polled;
    }

    /** Reads one log from an offset, at least up to another. Fails if that takes a minute. */
    void read(TopicPartition log, String suffix, long from, long to) {
        consumer.assign(List.of(log));
        seek(log, suffix, from);
        long endNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (consumer.position(log) < to) {
            if (System.nanoTime() - endNanos > 0) {
                throw new TimeoutException(log + " stands at offset " + consumer.position(log) + ", before " + to);
            }
            poll(suffix);
        }
        stage.note(new Reached(client, log + suffix, consumer.position(log)));
    }

    void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        long sinceNanos = System.nanoTime();
        boolean isSure = false;
        try {
            consumer.commitSync(offsets);
            isSure = System.nanoTime() - sinceNanos < SURE_WITHIN.toNanos();
            noteStored(offsets);
        } finally {
            if (!isSure) {
                offsets.forEach((log, next) -> stage.note(new OffsetInDoubt(group, log.toString(), next.offset())));
            }
        }
    }

    void noteStored(Map<TopicPartition, OffsetAndMetadata> offsets) {
        offsets.forEach((log, next) -> stage.note(new OffsetStored(group, log.toString(), next.offset())));
    }

    Consumer<Long, byte[]> consumer() {
        return consumer;
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(5)));
    }
}
