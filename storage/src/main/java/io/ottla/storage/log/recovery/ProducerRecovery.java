package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.ProducerAppends;
import io.ottla.storage.log.state.ProducerReplay;
import io.ottla.storage.log.state.ProducerSnapshotFiles;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.producer.CompletedTransaction;
import io.ottla.storage.producer.ProducerAppend;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Recovers a log's producer state, and writes its missing snapshots. Owned by one {@link LogRecovery}, which goes
 * through the segments from the oldest to the newest. For each segment, it calls {@link #noteGap}, or {@link #startAt}
 * and then {@link #apply} for each batch. At the end, it calls {@link #settle}.
 */
final class ProducerRecovery {
    private static final long NONE = -1;

    private final RecoveryRequest request;
    private final ProducerSnapshotFiles snapshots;
    private final ProducerStateTable producers;
    private final LogHealth health;
    /** True if {@link #producers} has the state at the end of the previous segment. */
    private boolean upToDate;
    /** True if offsets are missing between the batches of the previous segment. */
    private boolean compacted;
    /** True if the disk lost the end of an unflushed segment but kept the next segment. */
    private boolean endLost;

    /** The offset of a snapshot within the last segment that has yet to be compared with the batches. */
    private long unconfirmedOffset = NONE;

    ProducerRecovery(Disk disk, RecoveryRequest request, Collection<Long> snapshotOffsets, LogHealth health) {
        this.health = health;
        this.request = request;
        this.snapshots = new ProducerSnapshotFiles(disk, request.folder(), snapshotOffsets);
        this.producers = new ProducerStateTable(request.partition(), request.producerSettings());
    }

    ProducerStateTable producers() {
        return producers;
    }

    /** True if the next start need not read batches to know the producers. */
    boolean areStored(Segments segments) {
        return segments.sizeBytes() == 0 || snapshots.has(producers.endOffset());
    }

    List<Long> snapshotOffsets() {
        return snapshots.offsets();
    }

    /**
     * Deletes the snapshots that are not at the start of a segment. They may list records that are gone. For example, a
     * truncation deletes snapshots, and a power failure can bring them back. After a clean stop, the newest snapshot
     * stays, because it has the state at the end of the log. After a kill, it stays if the batches before it lead to
     * the same state. The comparison is much cheaper than the deletion of a file.
     */
    void deleteStraySnapshots(Segments segments) throws IOException {
        long newest = snapshots.newestOffset().orElse(NONE);
        if (!request.cleanShutdown()
                && segments.count() > 0
                && newest > segments.active().baseOffset()) {
            unconfirmedOffset = newest;
        }
        long kept = request.cleanShutdown() ? newest : unconfirmedOffset;
        snapshots.deleteWhere(offset -> offset != kept && !segments.hasOneAt(offset));
    }

    /**
     * Replaces a lost snapshot at the first segment of a tiered log. The transactions that reach into that segment had
     * ended before the upload, so the transaction indexes list the aborted ones. A rebuilt index would lack them.
     */
    void mendFirstSnapshot(Segments segments) throws IOException {
        if (segments.count() == 0
                || snapshots.newest(segments.first().baseOffset()).isPresent()) {
            return;
        }
        long firstOffset = segments.first().baseOffset();
        List<ProducerSnapshot.Entry> open = new ArrayList<>();
        for (LogSegment segment : segments.all()) {
            open.addAll(abortedFromBefore(firstOffset, segment));
        }
        if (!open.isEmpty()) {
            snapshots.replace(firstOffset, new ProducerSnapshot(open));
        }
    }

    private List<ProducerSnapshot.Entry> abortedFromBefore(long offset, LogSegment segment) throws IOException {
        List<AbortedTransaction> aborted = new ArrayList<>();
        if (segment.transactionIndexDefect().isEmpty()) {
            segment.collectAborted(0, offset, aborted);
        }
        return aborted.stream()
                .map(one -> new ProducerSnapshot.Entry(
                        one.producerId(), (short) 0, -1, -1, 0, request.nowMs(), -1, one.firstOffset()))
                .toList();
    }

    /** Notes that the recovery skips a segment, or has deleted all segments. The state must then be built again. */
    void noteGap() {
        upToDate = false;
    }

    /**
     * Brings the state to the start of a segment that is about to be recovered.
     *
     * <p>The segment's own snapshot is the best source. The earlier segments may lack the end of a transaction, for
     * example after compaction. A replay would then leave the transaction open.
     *
     * <p>If the disk has lost the end of the previous segment, the snapshot is not used, because it lists lost records.
     * If a producer sent these records again, they would be taken for duplicates.
     *
     * @param previousEnd where the previous segment ends, if this is known
     */
    void startAt(int index, Segments segments, OptionalLong previousEnd) throws IOException {
        long baseOffset = segments.get(index).baseOffset();
        long end = previousEnd.orElse(baseOffset);
        endLost |= upToDate && !compacted && end < baseOffset && !request.wasFlushed(end);
        boolean snapshotUsable = !endLost && snapshots.has(baseOffset);
        if (upToDate && !snapshotUsable) {
            producers.advanceTo(baseOffset);
        } else {
            new ProducerReplay(producers, snapshots, health)
                    .rebuild(segments, request.logStartOffset(), baseOffset, request.nowMs());
        }
        upToDate = true;
        compacted = false;
        if (index > 0 && (endLost || !snapshots.has(baseOffset))) {
            snapshots.replace(baseOffset, producers.snapshot());
        }
    }

    /** Applies the next good batch of the segment. */
    void apply(LogSegment segment, RecordBatch batch, int position) throws IOException {
        compacted |= batch.baseOffset() > producers.endOffset();
        Optional<ProducerAppend> append = ProducerAppends.read(segment, batch, position);
        Optional<CompletedTransaction> completed = append.flatMap(producers::apply);
        producers.thinOut(request.nowMs());
        if (completed.isPresent() && completed.get().aborted()) {
            segment.noteAborted(ProducerAppends.aborted(completed.get()));
        }
        producers.advanceTo(batch.nextOffset());
        if (batch.nextOffset() == unconfirmedOffset && snapshots.holds(unconfirmedOffset, producers.snapshot())) {
            unconfirmedOffset = NONE;
        }
    }

    /** Brings the state to the end of the log. */
    void settle(Segments segments, long firstOffset, long logEndOffset) throws IOException {
        snapshots.deleteWhere(offset -> offset > logEndOffset || offset == unconfirmedOffset);
        if (!upToDate) {
            new ProducerReplay(producers, snapshots, health)
                    .rebuild(segments, firstOffset, logEndOffset, request.nowMs());
        }
        producers.advanceTo(logEndOffset);
        producers.logStartAdvanced(firstOffset);
        producers.endReplay(request.nowMs());
    }
}
