package io.ottla.compat.accidents;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.LongDeserializer;

/** An accident in which node 1 is away until compaction has removed tombstones and the marker of a transaction. */
final class LongAbsence {
    private static final TopicPartition KEYS = new TopicPartition("keys", 0);
    private static final Map<String, String> EAGER_COMPACTION = Map.of(
            "cleanup.policy", "compact",
            "delete.retention.ms", "500",
            "segment.ms", "100",
            "min.cleanable.dirty.ratio", "0.01");

    private static final int DELETED_KEYS = 100;
    private static final long ABORTED = -1;
    private static final long LASTING = -2;
    private static final long FILLER = -3;
    private static final byte[] VALUE = new byte[10];

    private static final int LENGTH_AT = 8;
    private static final int FLAGS_AT = 22;
    private static final int RECORD_COUNT_AT = 57;
    private static final int CONTROL_FLAG = 0x20;

    private LongAbsence() {}

    static boolean prepare(ThreeNodes nodes) {
        for (int id = 1; id <= 3; id++) {
            nodes.configure(
                    id,
                    nodes.node(id)
                            .settings()
                            .with("log.cleaner.backoff.ms", "200")
                            .with("ottla.tombstone.hold.ms", "0"));
        }
        return true;
    }

    /** Returns the time from the node's return until it leads, and serves exactly the keys that are left. */
    static Optional<Duration> fromCompactedTopic(ThreeNodes nodes) throws Exception {
        createTopic(nodes);
        try (Producer<Long, byte[]> plain = nodes.numbers().producer(Map.of());
                Producer<Long, byte[]> transactional = nodes.numbers().producer(Map.of("transactional.id", "aborts"))) {
            send(plain, LASTING, VALUE);
            sendToDeletedKeys(plain, VALUE);
            transactional.initTransactions();
            nodes.awaitInSync();
            transactional.beginTransaction();
            send(transactional, ABORTED, VALUE);
            nodes.stop(1);
            sendToDeletedKeys(plain, null);
            transactional.abortTransaction();
            nodes.patience().await("the tombstones and the marker to go", () -> {
                send(plain, FILLER, VALUE);
                Thread.sleep(150);
                return isCompacted(nodes.log(2, KEYS)) && isCompacted(nodes.log(3, KEYS));
            });
        }
        nodes.operator().finds("broker-down", 1);
        nodes.start(1);
        return nodes.patience().time(() -> {
            nodes.letFirstLead(KEYS);
            return knowsThatFirstLeads(nodes) && committedKeys(nodes).equals(Set.of(LASTING, FILLER));
        });
    }

    /** A consumer asks node 1 for the leader, which could still name the one before. */
    private static boolean knowsThatFirstLeads(ThreeNodes nodes) {
        try (Consumer<Long, byte[]> consumer = consumer(nodes)) {
            Node leader = consumer.partitionsFor(KEYS.topic()).getFirst().leader();
            return leader != null && leader.id() == 1;
        }
    }

    private static void createTopic(ThreeNodes nodes) throws ExecutionException, InterruptedException {
        NewTopic topic = new NewTopic(KEYS.topic(), Map.of(0, List.of(2, 3, 1))).configs(EAGER_COMPACTION);
        nodes.admin().createTopics(List.of(topic)).all().get();
    }

    private static void send(Producer<Long, byte[]> producer, long key, byte[] value)
            throws ExecutionException, InterruptedException {
        producer.send(new ProducerRecord<>(KEYS.topic(), key, value)).get();
    }

    private static void sendToDeletedKeys(Producer<Long, byte[]> producer, byte[] value)
            throws ExecutionException, InterruptedException {
        for (long key = 0; key < DELETED_KEYS; key++) {
            send(producer, key, value);
        }
    }

    /** True if a log has no marker, and only a few records. Consumers cannot see markers. */
    private static boolean isCompacted(StoredLog log) throws IOException {
        ByteBuffer batches = log.batches();
        int records = 0;
        for (int at = 0; at + StoredLog.RECORDS_AT <= batches.limit(); ) {
            int count = batches.getInt(at + RECORD_COUNT_AT);
            if (count > 0 && (batches.get(at + FLAGS_AT) & CONTROL_FLAG) != 0) {
                return false;
            }
            records += count;
            at += StoredLog.LEADER_EPOCH_AT + batches.getInt(at + LENGTH_AT);
        }
        return records < DELETED_KEYS / 10;
    }

    private static Consumer<Long, byte[]> consumer(ThreeNodes nodes) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                nodes.node(1).bootstrap(),
                "auto.offset.reset",
                "earliest",
                "isolation.level",
                "read_committed");
        return new KafkaConsumer<>(settings, new LongDeserializer(), new ByteArrayDeserializer());
    }

    /** The keys that a consumer with {@code read_committed} gets. */
    private static Set<Long> committedKeys(ThreeNodes nodes) throws InterruptedException {
        Set<Long> keys = new HashSet<>();
        try (Consumer<Long, byte[]> consumer = consumer(nodes)) {
            consumer.assign(List.of(KEYS));
            nodes.patience().await("a consumer to be at the end", () -> {
                for (ConsumerRecord<Long, byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                    keys.add(record.key());
                }
                return consumer.currentLag(KEYS).orElse(1) == 0;
            });
        }
        return keys;
    }
}
