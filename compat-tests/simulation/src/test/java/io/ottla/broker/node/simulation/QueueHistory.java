package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.partition.Partition;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordHeader;
import io.ottla.wire.batch.RecordReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks the work of a {@link SimulatedQueue}.
 *
 * <ul>
 *   <li>Each committed record is accepted or has a dead letter, and no aborted one is delivered.
 *   <li>A record has a dead letter only after a rejection or its last attempt.
 *   <li>No record comes again after a confirmed acceptance or rejection. The exception is a deposed leader that has yet
 *       to learn of its successor: acquisitions are not stored, so nothing fences them.
 * </ul>
 */
final class QueueHistory {
    private static final int BATCH_BYTES_MAX = 1 << 20;

    /** The acknowledgement of one record. */
    record Verdict(PartitionId partition, long offset, byte type) {
        static final byte GAP = 0;
        static final byte ACCEPT = 1;
        static final byte RELEASE = 2;
        static final byte REJECT = 3;
    }

    /**
     * The moment at which a fetch reaches a broker.
     *
     * @param outdated the partitions that the broker leads in an epoch that has ended
     */
    record Arrival(long atMs, List<PartitionId> outdated) {}

    private record Place(PartitionId partition, long offset) {}

    private final SimulatedCluster cluster;
    private final int attempts;
    private final Set<Verdict> sent = new HashSet<>();
    private final Set<Place> delivered = new HashSet<>();
    private final Map<Place, Long> finishedAtMs = new HashMap<>();

    private final boolean keepsOrder;
    private final Map<PartitionId, KeyHistory> keys = new HashMap<>();
    private int seenLetterBatches;
    private long lettersSeenMs;

    QueueHistory(SimulatedCluster cluster, int attempts, boolean keepsOrder) {
        this.keepsOrder = keepsOrder;
        this.cluster = cluster;
        this.attempts = attempts;
    }

    Arrival arrivalAt(SimulatedProcess node, List<PartitionId> sources) {
        return new Arrival(
                cluster.network().nowMs(),
                sources.stream().filter(id -> isDeposed(node, id)).toList());
    }

    private boolean isDeposed(SimulatedProcess node, PartitionId id) {
        Partition own = node.partition(id);
        return own != null
                && own.leadership().leads()
                && own.leadership().epoch() < cluster.metadata().of(id).leaderEpoch();
    }

    void delivered(PartitionId id, long offset, int deliveryCount, Arrival fetch) {
        Place place = new Place(id, offset);
        delivered.add(place);
        assertThat(deliveryCount).as("delivery count of %s", place).isBetween(1, attempts);
        if (finishedAtMs.getOrDefault(place, Long.MAX_VALUE) < fetch.atMs && !fetch.outdated.contains(id)) {
            throw new AssertionError(place + " comes again after its confirmation at " + finishedAtMs.get(place));
        }
    }

    /** The records in an answer. Without the order, its batches must be the log's own. */
    Map<Long, BatchRecord> recordsIn(PartitionId id, List<RecordBatch> batches) {
        Map<Long, BatchRecord> records = new HashMap<>();
        for (RecordBatch batch : batches) {
            assertThat(batch.isCrcValid()).isTrue();
            if (!keepsOrder) {
                cluster.checks().of(id).orElseThrow().take("a worker", batch);
            }
            if (!batch.isControl()) {
                recordsOf(Stream.of(batch.bytes())).forEach(record -> records.put(record.offset(), record));
            }
        }
        return records;
    }

    void received(PartitionId id, BatchRecord record, Arrival fetch) {
        long askedMs = fetch.outdated.contains(id) ? Long.MIN_VALUE : fetch.atMs;
        keysOf(id).delivered(record, askedMs, cluster.network().nowMs());
    }

    private KeyHistory keysOf(PartitionId id) {
        return keys.computeIfAbsent(id, any -> new KeyHistory());
    }

    /** Notes the dead letters that were committed since the last call. */
    void noteLetters(List<PartitionId> sources, PartitionId deadLetters) {
        Map<Long, ByteBuffer> log = logOf(deadLetters);
        for (BatchRecord letter : recordsOf(log.values().stream().skip(seenLetterBatches))) {
            keysOf(sources.get((int) header(letter, "partition"))).ended(header(letter, "offset"), lettersSeenMs);
        }
        seenLetterBatches = log.size();
        lettersSeenMs = cluster.network().nowMs();
    }

    void sent(List<Verdict> verdicts) {
        sent.addAll(verdicts);
        verdicts.stream()
                .filter(verdict -> verdict.type == Verdict.ACCEPT)
                .forEach(verdict -> keysOf(verdict.partition)
                        .ended(verdict.offset, cluster.network().nowMs()));
    }

    void confirmed(List<Verdict> verdicts) {
        for (Verdict verdict : verdicts) {
            if (verdict.type != Verdict.RELEASE) {
                finishedAtMs.putIfAbsent(
                        new Place(verdict.partition, verdict.offset),
                        cluster.network().nowMs());
            }
        }
    }

    int finishedRecords() {
        return finishedAtMs.size();
    }

    /** Called when the group has finished all records of the source. */
    KeyHistory.Counts check(PartitionId source, PartitionId deadLetters) {
        Set<Long> dead = offsetsWithLetters(source, deadLetters);
        Set<Long> committed = new HashSet<>(TransactionHistory.committed(logOf(source)));
        for (ByteBuffer bytes : logOf(source).values()) {
            RecordBatch batch = RecordBatch.at(bytes, 0);
            for (long offset = batch.baseOffset(); offset <= batch.lastOffset(); offset++) {
                Place place = new Place(source, offset);
                if (committed.contains(batch.baseOffset())) {
                    assertThat(dead.contains(offset) || sent.contains(new Verdict(source, offset, Verdict.ACCEPT)))
                            .as("%s is accepted or has a dead letter", place)
                            .isTrue();
                } else if (!batch.isControl()) {
                    assertThat(dead.contains(offset) || delivered.contains(place))
                            .as("the aborted %s is delivered or has a dead letter", place)
                            .isFalse();
                }
            }
        }
        return keysOf(source).check(recordsOf(committed.stream().sorted().map(logOf(source)::get)));
    }

    private Set<Long> offsetsWithLetters(PartitionId source, PartitionId deadLetters) {
        Set<Long> offsets = new HashSet<>();
        for (BatchRecord letter : recordsOf(logOf(deadLetters).values().stream())) {
            if (header(letter, "partition") == source.partition()) {
                long offset = header(letter, "offset");
                offsets.add(offset);
                assertThat(header(letter, "delivery.count") == attempts
                                || sent.contains(new Verdict(source, offset, Verdict.REJECT)))
                        .as("the dead letter of offset %s of %s has a cause", offset, source)
                        .isTrue();
            }
        }
        return offsets;
    }

    private static List<BatchRecord> recordsOf(Stream<ByteBuffer> batches) {
        List<BatchRecord> records = new ArrayList<>();
        for (ByteBuffer bytes : batches.toList()) {
            try (RecordReader reader = RecordReader.open(RecordBatch.at(bytes, 0), BATCH_BYTES_MAX)) {
                while (reader.hasNext()) {
                    records.add(reader.next());
                }
            }
        }
        return records;
    }

    private Map<Long, ByteBuffer> logOf(PartitionId id) {
        return cluster.checks().of(id).orElseThrow().batches();
    }

    private static long header(BatchRecord letter, String name) {
        RecordHeader found = letter.headers().stream()
                .filter(header -> header.key().equals("__dlq.errors." + name))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(
                StandardCharsets.UTF_8.decode(found.value().duplicate()).toString());
    }
}
