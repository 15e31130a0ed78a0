package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.remote.Era;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.batch.TransactionMarker;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The batches that one replica would have without tiering. It only grows: a truncated or reopened log gets a new one. */
final class UntieredLog {
    private static final int MARKER_BYTES_MAX = 1 << 10;

    final SimulatedProcess node;
    final Partition partition;
    final PartitionLog log;

    private final BatchTree tree;
    private final long truncations;

    /** By their last offsets. */
    private final NavigableMap<Long, RecordBatch> batches = new TreeMap<>();

    private long end;

    UntieredLog(SimulatedProcess node, Partition partition, BatchTree tree) {
        this.node = node;
        this.partition = partition;
        this.tree = tree;
        log = partition.log();
        truncations = log.truncations();
        end = log.logStartOffset();
    }

    boolean isOf(Partition current) {
        return current == partition && current.log() == log && log.truncations() == truncations;
    }

    boolean leads() {
        return partition.leadership().leads();
    }

    long localStart() {
        return log.tier().localStartOffset();
    }

    /** Reads new batches from the disk. The replica's epochs name those that it has only in the bucket. */
    void catchUp() {
        tree.noteStart(log.logStartOffset());
        while (end < log.logEndOffset()) {
            if (end < log.logStartOffset()) {
                batches.clear();
                end = log.logStartOffset();
            } else if (end < localStart()) {
                append(remoteBatch().orElseThrow(this::wrongEpochs));
            } else if (log.read(end, 1 << 20, AtLeast.ONE_BATCH, log.logEndOffset()) instanceof LogSlice slice
                    && slice.sizeInBytes() > 0) {
                Records.batches(slice).forEach(batch -> append(tree.add(batch)));
            } else {
                throw new AssertionError("a replica cannot read its offset " + end + ": " + this);
            }
        }
    }

    private Optional<RecordBatch> remoteBatch() {
        return log.epochs().at(end).isPresent()
                ? tree.at(end, log.epochs().at(end).getAsInt())
                : log.epochs().entries().stream().findFirst().flatMap(first -> tree.before(first, end));
    }

    private void append(RecordBatch batch) {
        if (batch.baseOffset() > end
                || (end >= localStart() && log.epochs().at(end).orElse(-1) != batch.partitionLeaderEpoch())
                || !(end <= log.logStartOffset()
                        || tree.link(batches.lastEntry().getValue(), batch))) {
            throw wrongEpochs();
        }
        batches.put(batch.lastOffset(), batch);
        end = batch.nextOffset();
    }

    private AssertionError wrongEpochs() {
        return new AssertionError("a replica has other epochs than its leader had, at offset " + end + ": " + this);
    }

    /** The batches from the one that holds {@code offset} on. */
    Collection<RecordBatch> from(long offset) {
        return batches.tailMap(offset).values();
    }

    Optional<RecordBatch> at(long offset) {
        return Optional.ofNullable(batches.ceilingEntry(offset))
                .map(Map.Entry::getValue)
                .filter(batch -> batch.baseOffset() <= offset);
    }

    boolean has(RecordBatch batch) {
        return batches.get(batch.lastOffset()) == batch;
    }

    long bytesFrom(long offset) {
        return from(offset).stream().mapToLong(RecordBatch::sizeInBytes).sum();
    }

    /** Tells if the transaction of a batch is aborted; empty while it is open. */
    Optional<Boolean> isAborted(RecordBatch batch) {
        for (RecordBatch later : from(batch.nextOffset())) {
            if (later.isControl() && later.producerId() == batch.producerId()) {
                try (RecordReader records = RecordReader.open(later, MARKER_BYTES_MAX)) {
                    return Optional.of(!TransactionMarker.of(records.next()).commit());
                }
            }
        }
        return Optional.empty();
    }

    Optional<ProducerSnapshot.Entry> producer(long id) {
        return log.producers().snapshot().entries().stream()
                .filter(entry -> entry.producerId() == id)
                .findFirst();
    }

    /** Checks the replica's producers against all batches. A restored log keeps only their open transactions. */
    void checkProducers() {
        Map<Long, RecordBatch> last = new TreeMap<>();
        Map<Long, Long> openSince = new TreeMap<>();
        for (RecordBatch batch : from(log.logStartOffset())) {
            if (batch.isControl()) {
                openSince.remove(batch.producerId());
            } else {
                last.put(batch.producerId(), batch);
                if (batch.isTransactional()) {
                    openSince.putIfAbsent(batch.producerId(), batch.baseOffset());
                }
            }
        }
        last.forEach((id, batch) -> {
            Optional<ProducerSnapshot.Entry> found = producer(id);
            long since =
                    found.map(ProducerSnapshot.Entry::transactionFirstOffset).orElse(-1L);
            boolean hasTransaction = since == openSince.getOrDefault(id, -1L)
                    || (openSince.containsKey(id) && since >= 0 && since < log.logStartOffset());
            boolean hasSequence = batch.partitionLeaderEpoch()
                            < Era.startOf(partition.leadership().epoch())
                    || found.filter(entry -> entry.lastOffset() == batch.lastOffset()
                                    && entry.lastSequence() == batch.lastSequence())
                            .isPresent();
            if (!hasTransaction || !hasSequence) {
                throw new AssertionError("a replica has other producers than its leader had: " + found + " after "
                        + batch + " in " + this);
            }
        });
    }

    @Override
    public String toString() {
        return "%s on %d, %s in epoch %d, start %d, local %d, tiered %d, stable %d, committed %d, end %d, epochs %s"
                .formatted(
                        partition.name(),
                        node.id,
                        leads() ? "leader" : "follower",
                        partition.leadership().epoch(),
                        log.logStartOffset(),
                        localStart(),
                        log.tier().tieredOffset(),
                        log.lastStableOffset(),
                        log.highWatermark(),
                        log.logEndOffset(),
                        log.epochs().entries().stream()
                                .map(entry -> entry.epoch() + "@" + entry.startOffset())
                                .toList());
    }
}
