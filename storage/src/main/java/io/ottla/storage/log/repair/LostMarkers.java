package io.ottla.storage.log.repair;

import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.state.ProducerAppends;
import io.ottla.storage.producer.ProducerAppend;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.producer.ProducerView;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.LegacyMessage;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.TransactionMarker;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Makes new markers for the transactions that began before a given-up hole, and ended in it. Without its marker, such a
 * transaction would share the outcome of its producer's next one. An instance serves one hole.
 *
 * <pre>
 *   offset   0 1 2 3 4 5 6
 *   old      a a x x x b A     x: the hole     a, b: two transactions of one producer
 *   new      a a C     b A     C, A: markers that commit and abort
 * </pre>
 *
 * <p>Each transaction keeps the outcome that consumers of this log have seen. The segment's transaction index lists the
 * aborted ones. Any other has committed, unless the producers' snapshot after the segment has it as open.
 *
 * <p>A start after a crash may have missed a commit marker, so that both files take a and b for one transaction. A record
 * of b then proves the end of a, if it has a higher producer epoch. From transaction version 2 on, it always has.
 *
 * <p>A start may also have missed the records of a, which the repair has since taken from another replica. The silence of
 * both files then proves nothing. So a gets a commit marker only if a later batch or the snapshot shows that it has ended.
 */
final class LostMarkers {
    private final RepairPlan plan;
    private final LeaderEpochCache epochs;
    private final OffsetRange hole;
    private final RepairedProducers producers;

    /** The transactions that are open before the hole and have no known outcome yet, by producer. */
    private final Map<Long, ProducerView> open = new LinkedHashMap<>();

    /** The offsets after the hole at which those transactions end, or may end, by producer. */
    private final Map<Long, Long> laterEnds = new HashMap<>();

    private final SortedMap<Long, RecordBatch> markers = new TreeMap<>();

    private LostMarkers(RepairPlan plan, LeaderEpochCache epochs, OffsetRange hole, RepairedProducers producers) {
        this.plan = plan;
        this.epochs = epochs;
        this.hole = hole;
        this.producers = producers;
    }

    /**
     * Returns the markers in the order of their offsets.
     *
     * @param producers their state before the hole
     */
    static Collection<RecordBatch> in(
            OffsetRange hole, RepairPlan plan, LeaderEpochCache epochs, RepairedProducers producers)
            throws IOException {
        LostMarkers lost = new LostMarkers(plan, epochs, hole, producers);
        producers.inTransaction().forEach(producer -> lost.open.put(producer.producerId(), producer));
        DamagedSegment old = new DamagedSegment(plan, epochs);
        try {
            Optional<List<AbortedTransaction>> aborted =
                    lost.open.isEmpty() ? Optional.empty() : old.abortedAcross(hole.fromOffset());
            if (aborted.isPresent()) {
                lost.addAborts(aborted.get());
                Optional<ProducerSnapshot> atEnd = producers.storedAfter(plan);
                if (atEnd.isPresent() && plan.hasAllAborts()) {
                    lost.addCommits(atEnd.get(), old);
                }
            }
            return lost.markers.values();
        } finally {
            old.close();
        }
    }

    private void addAborts(List<AbortedTransaction> aborted) {
        for (AbortedTransaction transaction : aborted) {
            if (!hole.contains(transaction.lastOffset())) {
                laterEnds.putIfAbsent(transaction.producerId(), transaction.lastOffset());
            } else if (open.containsKey(transaction.producerId())) {
                add(open.remove(transaction.producerId()), false, transaction.lastOffset());
            }
        }
    }

    /** No file has the offset of a commit marker, so each takes the hole's first free offset. */
    private void addCommits(ProducerSnapshot atEnd, DamagedSegment old) throws IOException {
        for (ProducerView producer : open.values()) {
            if (mayStillBeOpen(producer, atEnd)) {
                laterEnds.putIfAbsent(producer.producerId(), Long.MAX_VALUE);
            }
        }
        readUpToNextMarkers(old);
        open.keySet().removeAll(laterEnds.keySet());
        long offset = hole.fromOffset();
        for (ProducerView producer : open.values()) {
            while (markers.containsKey(offset)) {
                offset++;
            }
            if (hole.contains(offset)) {
                add(producer, true, offset);
            }
        }
    }

    private boolean mayStillBeOpen(ProducerView producer, ProducerSnapshot atEnd) {
        Optional<ProducerSnapshot.Entry> stored = atEnd.find(producer.producerId());
        boolean isListedAsOpen = stored.map(ProducerSnapshot.Entry::transactionFirstOffset)
                .filter(firstOffset -> 0 <= firstOffset && firstOffset < hole.fromOffset())
                .isPresent();
        boolean isKnown = stored.filter(entry ->
                        entry.epoch() > producer.producerEpoch() || entry.lastOffset() >= producer.lastOffset())
                .isPresent();
        return isListedAsOpen || (!isKnown && producers.mayHaveMissed(producer, plan));
    }

    private void readUpToNextMarkers(DamagedSegment old) throws IOException {
        Set<Long> awaited = new HashSet<>(open.keySet());
        long offset = hole.toOffset();
        while (!awaited.isEmpty() && offset < plan.range().toOffset()) {
            DamagedSegment.Piece piece = old.read(offset);
            for (BatchCursor cursor = new BatchCursor(piece.batches()); cursor.advance(); ) {
                RecordBatch batch = LegacyMessage.headerOf(cursor.batch());
                if (awaited.contains(batch.producerId())) {
                    noteLaterBatch(batch);
                }
                if (batch.isControl()) {
                    awaited.remove(batch.producerId());
                }
                offset = batch.nextOffset();
            }
            if (piece.isLast()) {
                return;
            }
            if (piece.damagedToOffset().isPresent()) {
                offset = Math.max(offset + 1, piece.damagedToOffset().getAsLong());
            }
        }
    }

    /** A transaction needs no marker if its producer's next marker commits. The hole may have no offset to spare. */
    private void noteLaterBatch(RecordBatch batch) {
        long producerId = batch.producerId();
        ProducerView producer = open.get(producerId);
        // A transaction's own marker may have the next epoch.
        int lastOwnEpoch = producer.producerEpoch() + (batch.isControl() ? 1 : 0);
        if (batch.isControl() && commits(batch)) {
            open.remove(producerId);
        } else if (batch.producerEpoch() > lastOwnEpoch) {
            if (batch.baseOffset() < laterEnds.getOrDefault(producerId, 0L)) {
                laterEnds.remove(producerId);
            }
        } else if (producers.mayHaveMissed(producer, plan)) {
            laterEnds.putIfAbsent(producerId, Long.MAX_VALUE);
        }
    }

    private static boolean commits(RecordBatch control) {
        return ProducerAppends.marker(control, control.baseOffset())
                .filter(ProducerAppend.Marker::commit)
                .isPresent();
    }

    private void add(ProducerView producer, boolean commits, long offset) {
        TransactionMarker marker = new TransactionMarker(commits, Math.max(0, producer.coordinatorEpoch()));
        RecordBatch batch = RecordBatch.at(
                marker.batch(producer.producerId(), producer.producerEpoch(), producer.lastTimestampMs()), 0);
        batch.stampBaseOffset(offset);
        batch.stampLeaderEpoch(epochs.epochForOffset(offset).orElse(RecordBatch.NO_LEADER_EPOCH));
        markers.put(offset, batch);
    }
}
