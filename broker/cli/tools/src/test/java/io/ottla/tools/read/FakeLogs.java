package io.ottla.tools.read;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** A consumer of the topic "t", whose logs are lists. Each poll returns a few records of each partition. */
public final class FakeLogs extends MockConsumer<byte[], byte[]> {
    private static final int POLLED_MAX = 7;

    private final List<TreeMap<Long, ConsumerRecord<byte[], byte[]>>> logs = new ArrayList<>();
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private Runnable beforePoll = () -> {};
    private Runnable afterEnds = () -> {};
    private int polled;

    public FakeLogs(int partitionCount) {
        super("none");
        for (int partition = 0; partition < partitionCount; partition++) {
            logs.add(new TreeMap<>());
            starts.put(new TopicPartition("t", partition), 0L);
            ends.put(new TopicPartition("t", partition), 0L);
        }
    }

    /** Each character is one byte. */
    public ConsumerRecord<byte[], byte[]> add(int partition, long timestampMs, String key, String value) {
        long offset = skip(partition, 1) - 1;
        var record = new ConsumerRecord<>(
                "t",
                partition,
                offset,
                timestampMs,
                TimestampType.CREATE_TIME,
                -1,
                -1,
                key == null ? null : key.getBytes(ISO_8859_1),
                value == null ? null : value.getBytes(ISO_8859_1),
                new RecordHeaders(),
                Optional.empty());
        logs.get(partition).put(offset, record);
        return record;
    }

    /** Uses offsets without records, as aborted transactions do. Returns the new end. */
    public long skip(int partition, long offsets) {
        return ends.merge(new TopicPartition("t", partition), offsets, Long::sum);
    }

    void deleteAtFirstPoll(int partition, long beforeOffset) {
        beforePoll = () -> starts.put(new TopicPartition("t", partition), beforeOffset);
    }

    /** Runs a step once, when this many records are polled. */
    void afterPolling(int records, Runnable step) {
        beforePoll = () -> {
            if (polled >= records) {
                beforePoll = () -> {};
                step.run();
            }
        };
    }

    /** Writes a record, and removes the former records of its key. */
    void addAndCompact(int partition, long timestampMs, String key, String value) {
        logs.get(partition).values().removeIf(record -> Arrays.equals(record.key(), key.getBytes(ISO_8859_1)));
        add(partition, timestampMs, key, value);
    }

    void afterNextEnds(Runnable step) {
        afterEnds = step;
    }

    /** All records, partition after partition. */
    public List<ConsumerRecord<byte[], byte[]>> records() {
        return logs.stream().flatMap(log -> log.values().stream()).toList();
    }

    public int partitionCount() {
        return logs.size();
    }

    /** Fails each poll, as for a user who may only write. */
    public void denyReading() {
        beforePoll = () -> {
            throw new TopicAuthorizationException(Set.of("t"));
        };
    }

    int polled() {
        return polled;
    }

    @Override
    public synchronized List<PartitionInfo> partitionsFor(String topic) {
        return IntStream.range(0, topic.equals("t") ? logs.size() : 0)
                .mapToObj(partition -> new PartitionInfo(topic, partition, null, null, null))
                .toList();
    }

    @Override
    public synchronized Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return partitions.stream().collect(Collectors.toMap(partition -> partition, starts::get));
    }

    @Override
    public synchronized Map<TopicPartition, Long> beginningOffsets(
            Collection<TopicPartition> partitions, Duration timeout) {
        return beginningOffsets(partitions);
    }

    @Override
    public synchronized Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return endOffsets(partitions);
    }

    @Override
    public synchronized Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        Map<TopicPartition, Long> present = Map.copyOf(ends);
        afterEnds.run();
        afterEnds = () -> {};
        return present;
    }

    @Override
    public synchronized Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> times) {
        Map<TopicPartition, OffsetAndTimestamp> found = new HashMap<>();
        times.forEach((partition, timestampMs) -> logs.get(partition.partition()).values().stream()
                .filter(record -> record.timestamp() >= timestampMs)
                .findFirst()
                .ifPresent(
                        record -> found.put(partition, new OffsetAndTimestamp(record.offset(), record.timestamp()))));
        return found;
    }

    @Override
    public synchronized ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        beforePoll.run();
        for (TopicPartition partition : assignment()) {
            if (position(partition) < starts.get(partition)) {
                throw new OffsetOutOfRangeException(Map.of(partition, position(partition)));
            }
        }
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> records = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
        for (TopicPartition partition : assignment()) {
            long end = Math.min(position(partition) + POLLED_MAX, ends.get(partition));
            records.put(
                    partition,
                    List.copyOf(logs.get(partition.partition())
                            .subMap(position(partition), end)
                            .values()));
            polled += records.get(partition).size();
            next.put(partition, new OffsetAndMetadata(end));
            seek(partition, end);
        }
        return new ConsumerRecords<>(records, next);
    }
}
