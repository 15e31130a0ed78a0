package io.ottla.storage.log.repair;

import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.ProducerAppends;
import io.ottla.storage.log.state.ProducerReplay;
import io.ottla.storage.log.state.ProducerSnapshotFiles;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.producer.CompletedTransaction;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.producer.ProducerSnapshot.Entry;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.producer.ProducerView;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Replays the producers through a repaired segment, which yields its aborted transactions. The result also shows whether the
 * log's later state is right. It is wrong if a start or a truncation has read that state from the damaged batches. Owned by a {@link SegmentRepair}.
 */
final class RepairedProducers {
    private final ProducerStateTable replayed;
    private final ProducerSnapshotFiles snapshots;
    private final long expirationMs;
    private final long nowMs;
    private final long cleanedOffset;
    private final boolean mayHaveMissedBatches;
    private final boolean hasRemotePart;
    private final long logStartOffset;

    /** Called on the log's thread. */
    RepairedProducers(LogState log, long cleanedOffset, long nowMs) {
        this.replayed = log.producers().forReplay();
        this.snapshots = new ProducerSnapshotFiles(
                log.folder().disk(), log.folder().path(), log.snapshots().offsets());
        this.expirationMs = log.producers().settings().producerIdExpirationMs();
        this.nowMs = nowMs;
        this.cleanedOffset = cleanedOffset;
        this.mayHaveMissedBatches = log.health().hiddenEndOffset() > 0;
        this.hasRemotePart = log.offsets().hasRemotePart();
        this.logStartOffset = log.offsets().logStartOffset();
    }

    /** Loads the state at the segment's start. Returns false if only tiered storage has it. */
    boolean begin(RepairPlan plan) throws IOException {
        long baseOffset = plan.segment().baseOffset();
        if (beginsWithNone(plan)) {
            replayed.clear(baseOffset);
            return true;
        }
        if (hasRemotePart && snapshots.newest(baseOffset).isEmpty()) {
            return false;
        }
        FilePool pool = plan.newPool();
        Segments earlier = new Segments();
        plan.earlier().forEach(facts -> earlier.add(new LogSegment(pool, plan.folder(), facts, 0, 0)));
        try {
            new ProducerReplay(replayed, snapshots, new LogHealth(LogCondition.SOUND))
                    .rebuild(earlier, 0, baseOffset, nowMs);
        } finally {
            earlier.close();
        }
        return true;
    }

    /** True at the start of a log that is taken from its leader. Its own snapshot may list a transaction whose marker is gone. */
    boolean beginsWithNone(RepairPlan plan) {
        return plan.fetchedEndOffset() > 0 && plan.range().fromOffset() <= logStartOffset;
    }

    List<ProducerView> inTransaction() {
        return replayed.inTransaction();
    }

    /**
     * True if the log's index and snapshots may not know this open transaction. A start may have skipped its last batch,
     * which this repair or that of an earlier segment has brought back.
     */
    boolean mayHaveMissed(ProducerView open, RepairPlan plan) {
        long offset = open.lastOffset();
        return mayHaveMissedBatches
                && (offset < plan.range().fromOffset()
                        ? plan.rebuild().isPresent()
                        : plan.damage().stream().anyMatch(range -> range.contains(offset)));
    }

    /** The producers after the damaged segment, as the log has stored them. */
    Optional<ProducerSnapshot> storedAfter(RepairPlan plan) throws IOException {
        return snapshots.at(plan.range().toOffset());
    }

    /** Applies a batch that {@code segment} has just got. */
    void apply(LogSegment segment, RecordBatch batch, int position) throws IOException {
        Optional<CompletedTransaction> ended =
                ProducerAppends.read(segment, batch, position).flatMap(replayed::apply);
        if (ended.isPresent() && ended.get().aborted()) {
            segment.noteAborted(ProducerAppends.aborted(ended.get()));
        }
        replayed.advanceTo(batch.nextOffset());
        replayed.highWatermarkAdvanced(batch.nextOffset());
        replayed.thinOut(nowMs);
    }

    void advanceTo(long offset) {
        replayed.advanceTo(offset);
    }

    ProducerSnapshot snapshot() {
        return replayed.snapshot();
    }

    /** True if the log's snapshot after the damaged segment knows the batches up to {@code endOffset}. */
    boolean fitLog(RepairPlan plan, long endOffset) throws IOException {
        long snapshotOffset = plan.range().toOffset();
        if (snapshotOffset <= cleanedOffset) {
            // The snapshot is older than the compaction, which found no damage.
            return true;
        }
        Optional<ProducerSnapshot> stored = storedAfter(plan);
        if (stored.isEmpty()) {
            return !mayHaveMissedBatches || replayed.isEmpty();
        }

        Map<Long, Entry> known = new HashMap<>();
        stored.get().entries().forEach(entry -> known.put(entry.producerId(), entry));
        ProducerSnapshot actual = snapshot();
        boolean knowsBatches = actual.entries().stream()
                .filter(entry ->
                        entry.lastOffset() >= plan.range().fromOffset() && nowMs - entry.timestampMs() < expirationMs)
                .allMatch(entry -> includes(known.get(entry.producerId()), entry));
        return knowsBatches
                && (endOffset < snapshotOffset || openIn(stored.get()).equals(openIn(actual)));
    }

    private static boolean includes(Entry known, Entry actual) {
        return known != null && (known.epoch() > actual.epoch() || known.lastOffset() >= actual.lastOffset());
    }

    /** The first offset of each open transaction, by producer. */
    private static Map<Long, Long> openIn(ProducerSnapshot snapshot) {
        return snapshot.entries().stream()
                .filter(entry -> entry.transactionFirstOffset() >= 0)
                .collect(Collectors.toMap(Entry::producerId, Entry::transactionFirstOffset));
    }
}
