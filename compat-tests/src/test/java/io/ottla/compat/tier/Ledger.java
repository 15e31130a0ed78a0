package io.ottla.compat.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.testkit.Await;
import java.io.File;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** Writes transactions to a tiered topic, aborts every fourth, and checks what consumers get. */
final class Ledger {
    static final String TOPIC = "ledger";
    static final List<TopicPartition> PARTITIONS = IntStream.range(0, 3)
            .mapToObj(index -> new TopicPartition(TOPIC, index))
            .toList();
    static final Duration AT_MOST = Duration.ofMinutes(3);

    /** A transaction has one MB. */
    private static final int RECORDS = 100;

    private static final int VALUE_BYTES = 10_000;

    /** The keys of the committed records of each partition, by offset. */
    private final Map<Integer, NavigableMap<Long, String>> committed = new TreeMap<>();

    private final long segmentBytes;
    private int transactions;

    /** Creates the topic, which keeps one segment on the disks. */
    Ledger(Target broker, long segmentBytes) {
        this.segmentBytes = segmentBytes;
        String size = Long.toString(segmentBytes);
        Clients.createTopic(
                broker,
                TOPIC,
                PARTITIONS.size(),
                Map.of("remote.storage.enable", "true", "segment.bytes", size, "local.retention.bytes", size));
        PARTITIONS.forEach(partition -> committed.put(partition.partition(), new TreeMap<>()));
    }

    /** @param fault runs halfway, while a transaction is open */
    void write(Target broker, int megabytes, Runnable fault) {
        int patienceMs = (int) AT_MOST.toMillis();
        try (Producer<String, String> producer = Clients.producer(
                broker,
                Map.of(
                        "transactional.id",
                        TOPIC,
                        "batch.size",
                        200_000,
                        "max.block.ms",
                        patienceMs,
                        "transaction.timeout.ms",
                        patienceMs))) {
            producer.initTransactions();
            for (int done = 0; done < megabytes; done++) {
                transact(producer, done == megabytes / 2 ? fault : () -> {});
            }
        }
    }

    private void transact(Producer<String, String> producer, Runnable meanwhile) {
        Map<String, RecordMetadata> stored = new ConcurrentHashMap<>();
        transactions++;
        producer.beginTransaction();
        for (int index = 0; index < RECORDS; index++) {
            String key = "%010d".formatted(transactions * RECORDS + index);
            producer.send(
                    new ProducerRecord<>(TOPIC, index % PARTITIONS.size(), key, valueOf(key)),
                    (place, failure) -> stored.put(key, place));
        }
        meanwhile.run();
        producer.flush();
        if (transactions % 4 == 0) {
            producer.abortTransaction();
        } else {
            producer.commitTransaction();
            stored.forEach(
                    (key, place) -> assertThat(committed.get(place.partition()).put(place.offset(), key))
                            .as("an earlier record at %s", place)
                            .isNull());
        }
    }

    private static String valueOf(String key) {
        return key.repeat(VALUE_BYTES / key.length());
    }

    /** Forgets the transactions whose marker lies beyond this offset. A marker follows its transaction's last record. */
    void cutAfter(TopicPartition partition, long lastOffset) {
        NavigableMap<Long, String> keys = committed.get(partition.partition());
        long before = lastOffset;
        while (keys.containsKey(before)) {
            before--;
        }
        keys.tailMap(before, false).clear();
    }

    /** Reads to the ends: each committed record from the offset on must come once and in order, and no other. */
    void checkFrom(Target broker, long offset) {
        try (Consumer<String, String> consumer =
                Clients.consumer(broker, Map.of("isolation.level", "read_committed"))) {
            consumer.assign(PARTITIONS);
            PARTITIONS.forEach(partition -> consumer.seek(partition, offset));
            check(broker, consumer, offset);
        }
    }

    /** The same for a group, whose committed offset this must be. */
    void checkGroup(Target broker, String group, long offset) {
        try (Consumer<String, String> consumer =
                Clients.consumer(broker, Map.of("isolation.level", "read_committed", "group.id", group))) {
            consumer.subscribe(List.of(TOPIC));
            check(broker, consumer, offset);
        }
    }

    private void check(Target broker, Consumer<String, String> consumer, long fromOffset) {
        Map<Integer, NavigableMap<Long, String>> unread = new TreeMap<>();
        committed.forEach((partition, keys) -> unread.put(partition, new TreeMap<>(keys.tailMap(fromOffset))));
        assertThat(unread.values()).as("records to read").noneMatch(Map::isEmpty);
        Map<TopicPartition, Long> ends = offsets(broker, OffsetSpec.latest());
        Await.until(AT_MOST.plusSeconds(transactions / 5), () -> "the records up to " + ends, () -> {
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                assertThat(Map.entry(record.offset(), record.key()))
                        .as("partition %d", record.partition())
                        .isEqualTo(unread.get(record.partition()).pollFirstEntry());
                assertThat(record.value()).isEqualTo(valueOf(record.key()));
            }
            return consumer.assignment().containsAll(PARTITIONS)
                    && PARTITIONS.stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition));
        });
        assertThat(unread.values()).as("unread records").allMatch(Map::isEmpty);
    }

    static Map<TopicPartition, Long> offsets(Target broker, OffsetSpec kind) {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        PARTITIONS.forEach(partition -> asked.put(partition, kind));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        try (Admin admin = Clients.admin(broker)) {
            Clients.ask(() -> admin.listOffsets(asked).all())
                    .forEach((partition, found) -> offsets.put(partition, found.offset()));
        }
        return offsets;
    }

    /** Waits until the broker's logs keep to the local retention, which deletes only whole segments. */
    void awaitSmallDisk(Target broker) {
        for (TopicPartition partition : PARTITIONS) {
            File folder = broker.dataFolder().resolve(partition.toString()).toFile();
            Await.until(
                    AT_MOST.plusSeconds(transactions / 5),
                    () -> "a smaller " + folder,
                    () -> Stream.of(folder.listFiles())
                                    .filter(file -> file.getName().endsWith(".log"))
                                    .mapToLong(File::length)
                                    .sum()
                            <= 2 * segmentBytes);
        }
    }
}
