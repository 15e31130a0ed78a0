package io.ottla.bench.volume;

import io.ottla.bench.aged.AgedTopic;
import io.ottla.bench.aged.CheckpointFile;
import io.ottla.bench.volume.Report.Unit;
import io.ottla.storage.dirs.OffsetCheckpoint;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Node 1 is away while keys are updated and deleted. The others compact twice, more than {@code delete.retention.ms}
 * apart, after which Kafka has removed the tombstones.
 */
final class Absence {
    private static final int DELETED_KEYS = 50;
    private static final int UPDATED_KEYS = 50;
    private static final byte[] VALUE = new byte[100];
    private static final long FILLER_KEY = -1;
    private static final String DIRTY_RATIO = "min.cleanable.dirty.ratio";
    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(2);

    private final AgedNodes nodes;
    private final Report report;
    private final AgedTopic topic;
    private final Map<TopicPartition, BitSet> liveKeys = new LinkedHashMap<>();
    private long missedBytes;

    Absence(AgedNodes nodes, Report report) {
        this.nodes = nodes;
        this.report = report;
        topic = nodes.topics().keys();
    }

    void ofThreeDays() throws IOException, InterruptedException, ExecutionException {
        leaveFor(Duration.ofDays(3));
        report.atMost("network", Unit.BYTES, comeBack(), 2 * missedBytes + 1_000_000);
        checkKeys();
    }

    void ofAMonth() throws IOException, InterruptedException, ExecutionException {
        leaveFor(Duration.ofDays(30));
        FileStore disk = Files.getFileStore(nodes.disk(1).folder());
        report.note(
                "percent of the disk in use",
                Unit.COUNT,
                Math.round(100 - 100.0 * disk.getUsableSpace() / disk.getTotalSpace()));
        // A full disk costs a replica its place only once it has something to write.
        try (Probe others = new Probe(nodes, nodes.topics().events().partitions())) {
            report.note("network", Unit.BYTES, comeBack());
            report.atMost(
                    "failed writes to other topics", Unit.COUNT, others.end().failures(), 0);
        }
        checkKeys();
    }

    private void leaveFor(Duration time) throws IOException, InterruptedException, ExecutionException {
        nodes.configure(topic, "segment.ms", Duration.ofDays(1).toMillis());
        nodes.stop(List.of(1));
        nodes.awaitOut(1);
        changeKeys();
        for (int half = 0; half < 2; half++) {
            nodes.pass(time.dividedBy(2));
            compact();
        }
        nodes.configure(topic, "segment.ms", Duration.ofDays(7).toMillis());
        report.note("missed records", Unit.BYTES, missedBytes);
    }

    private void changeKeys() throws IOException, InterruptedException, ExecutionException {
        for (TopicPartition partition : topic.partitions()) {
            BitSet live = nodes.replica(1, partition).liveKeys();
            List<Long> keys = nodes.replica(2, partition).firstKeys(DELETED_KEYS + UPDATED_KEYS);
            List<Long> deleted = keys.subList(0, DELETED_KEYS);
            write(partition, keys, VALUE);
            write(partition, deleted, null);
            write(partition, keys.subList(DELETED_KEYS, keys.size()), VALUE);
            deleted.forEach(key -> live.clear(key.intValue()));
            liveKeys.put(partition, live);
        }
    }

    /** Rolls each log by a record of the new day, and lets both nodes compact all that came before. */
    private void compact() throws IOException, InterruptedException, ExecutionException {
        Map<TopicPartition, Long> rolledAt = new HashMap<>();
        for (TopicPartition partition : topic.partitions()) {
            rolledAt.put(partition, write(partition, List.of(FILLER_KEY), VALUE));
        }
        nodes.configure(topic, DIRTY_RATIO, 0);
        for (int id : List.of(2, 3)) {
            CheckpointFile cleaned = new CheckpointFile(nodes.node(id).dataFolder(), OffsetCheckpoint.CLEANER);
            nodes.await(
                    "node " + id + " to compact",
                    () -> cleaned.read().entrySet().containsAll(rolledAt.entrySet()));
        }
        nodes.configure(topic, DIRTY_RATIO, 0.5);
    }

    /** Returns the offset of the last record. */
    private long write(TopicPartition partition, List<Long> keys, byte[] value)
            throws IOException, InterruptedException, ExecutionException {
        long bytesBefore = nodes.replica(2, partition).sizeBytes();
        long lastOffset = -1;
        try (Producer<Long, byte[]> producer = nodes.producer(WRITE_TIMEOUT)) {
            long nowMs = nodes.clock().getAsLong();
            var answers = keys.stream()
                    .map(key -> producer.send(
                            new ProducerRecord<>(partition.topic(), partition.partition(), nowMs, key, value)))
                    .toList();
            for (Future<RecordMetadata> answer : answers) {
                lastOffset = answer.get().offset();
            }
        }
        missedBytes += nodes.replica(2, partition).sizeBytes() - bytesBefore;
        return lastOffset;
    }

    /** Returns the bytes that the node receives until it is in sync. */
    private long comeBack() throws IOException, InterruptedException {
        long bytesBefore = nodes.bytesReceived(1);
        nodes.start(List.of(1));
        IsrWatch others = new IsrWatch(nodes.partitions().stream()
                .filter(partition -> !liveKeys.containsKey(partition))
                .toList());
        report.happens("all in sync", nodes.time(() -> {
            List<TopicPartition> out = nodes.outOfSync(AgedNodes.IDS);
            others.see(out);
            return out.isEmpty();
        }));
        report.atMost("replicas of other topics that fell or stayed out of sync", Unit.COUNT, others.lost(), 0);
        return nodes.bytesReceived(1) - bytesBefore;
    }

    private void checkKeys() throws InterruptedException {
        LongAdder returned = new LongAdder();
        LongAdder lost = new LongAdder();
        for (TopicPartition partition : topic.partitions()) {
            BitSet due = liveKeys.get(partition);
            nodes.await("a read of " + partition, () -> {
                BitSet found = nodes.replica(1, partition).liveKeys();
                returned.add(found.stream().filter(key -> !due.get(key)).count());
                lost.add(due.stream().filter(key -> !found.get(key)).count());
                return true;
            });
        }
        report.atMost("deleted keys on the returned node", Unit.COUNT, returned.sum(), 0);
        report.atMost("keys that it lacks", Unit.COUNT, lost.sum(), 0);
    }
}
