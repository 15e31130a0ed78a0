package io.ottla.bench.volume;

import io.ottla.compat.accidents.Patience;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteBufferDeserializer;

/** Kafka's consumer on a {@link SparseNode}. It checks each CRC, and compares each response with the logs' recipes. */
final class SparseClient implements AutoCloseable {
    private final Map<TopicPartition, SparseLog> logs;
    private final Consumer<ByteBuffer, ByteBuffer> consumer;
    private final Patience patience;

    SparseClient(SparseNode node, Patience patience) {
        this.patience = patience;
        logs = node.logs().stream().collect(Collectors.toMap(SparseLog::partition, log -> log));
        Map<String, Object> settings = new HashMap<>(node.connection());
        settings.put("auto.offset.reset", "none");
        settings.put("fetch.max.wait.ms", 10);
        settings.put("default.api.timeout.ms", (int) patience.limit().toMillis());
        consumer = new KafkaConsumer<>(settings, new ByteBufferDeserializer(), new ByteBufferDeserializer());
    }

    /** Reads logs from an offset to their ends. */
    void read(List<SparseLog> chosen, ToLongFunction<SparseLog> fromOffset) throws InterruptedException {
        Map<TopicPartition, Long> due = chosen.stream()
                .collect(Collectors.toMap(
                        SparseLog::partition, fromOffset::applyAsLong, (first, second) -> first, HashMap::new));
        consumer.assign(List.copyOf(due.keySet()));
        due.forEach(consumer::seek);
        patience.await("the records of " + due.size() + " partitions", () -> {
            boolean hasRecords = true;
            while (hasRecords && !due.isEmpty()) {
                var records = consumer.poll(Duration.ofSeconds(1));
                records.forEach(record -> check(record, due));
                hasRecords = !records.isEmpty();
            }
            return due.isEmpty();
        });
        consumer.assign(List.of());
    }

    /** @param due the next offset of each partition that has one */
    private void check(ConsumerRecord<ByteBuffer, ByteBuffer> record, Map<TopicPartition, Long> due) {
        TopicPartition partition = new TopicPartition(record.topic(), record.partition());
        SparseLog log = logs.get(partition);
        if (record.offset() != due.getOrDefault(partition, -1L)
                || record.timestamp() != log.timestampOf(record.offset())
                || record.serializedValueSize() != log.batch().valueBytes()) {
            throw new IllegalStateException(partition + " has a wrong record at offset " + record.offset());
        }
        due.compute(partition, (key, offset) -> offset + 1 < log.endOffset() ? offset + 1 : null);
    }

    /** Looks up a time in all logs at once. */
    void lookUp(long timestampMs) {
        var times = logs.keySet().stream().collect(Collectors.toMap(partition -> partition, any -> timestampMs));
        consumer.offsetsForTimes(times).forEach((partition, found) -> {
            if (found == null || found.offset() != logs.get(partition).offsetAt(timestampMs)) {
                throw new IllegalStateException("the time " + timestampMs + " leads to " + found + " in " + partition);
            }
        });
    }

    /** True if each log starts at this offset. */
    boolean haveStart(ToLongFunction<SparseLog> startOffset) {
        return consumer.beginningOffsets(logs.keySet()).entrySet().stream()
                .allMatch(start -> start.getValue() == startOffset.applyAsLong(logs.get(start.getKey())));
    }

    @Override
    public void close() {
        consumer.close();
    }
}
