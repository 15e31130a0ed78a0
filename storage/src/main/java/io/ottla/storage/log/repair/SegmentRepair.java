package io.ottla.storage.log.repair;

import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.producer.ProducerView;
import io.ottla.storage.segment.LegacyMessage;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentPages;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes the replacement for one damaged segment: its own sound batches, and another replica's in the place of the rest.
 * Any thread may run a step, but only one at a time. Between steps, all that was written is on disk, and no file is open.
 *
 * <pre>
 *   old      a b x x e f         x: damaged
 *   step     copy fill copy
 *   new      a b c d e f
 * </pre>
 *
 * <p>The steps throw a {@link StorageFailure} when the disk refuses.
 */
public final class SegmentRepair {
    private static final int STEP_BYTES = 8 << 20;

    final RepairPlan plan;
    final RepairedProducers producers;
    final DroppedBytes dropped;

    private final boolean isCompacted;
    private final LeaderEpochCache epochs;
    private final DamagedSegment old;

    /** Null before the first step. */
    private LogSegment written;

    /** The end of the last written batch. */
    private long writtenOffset;

    /** The offsets below it are done: {@code writtenOffset <= nextOffset}. */
    private long nextOffset;

    /** Another replica must deliver the offsets from {@link #nextOffset} up to this one. */
    private long damagedToOffset;

    /** The offset in the header of a damaged batch after a gap. If another replica confirms that batch, the gap stays. */
    private Optional<Long> claimedOffset = Optional.empty();

    private boolean differs;

    /** False if the log's later snapshots were read from the damaged batches. Valid once the segment is complete. */
    boolean fitsLog = true;

    /** The epochs of fetched batches that the log's list of epochs contradicts. */
    final SortedMap<Integer, OffsetRange> otherEpochs = new TreeMap<>();

    /** The work that follows a step. */
    public enum Next {
        /** Call {@link #copy}. */
        COPY,
        /** Fetch the {@link #wanted} offsets, and call {@link #fill}. */
        FILL,
        /** The same from another replica, since this one's batches break the terms, or have other epochs or borders. */
        MISFIT,
        /** The segment is complete. */
        SWAP,
        /** One file cannot hold the segment. Note the {@link #rest} as damage, and the next repair splits it off. */
        TOO_LARGE,
        /** Only tiered storage has the producers' state at the segment's start. */
        LACKS_PRODUCERS
    }

    SegmentRepair(RepairPlan plan, RepairedProducers producers, DroppedBytes dropped, boolean isCompacted) {
        this.dropped = dropped;
        this.isCompacted = isCompacted;
        this.plan = plan;
        this.producers = producers;
        this.epochs = new LeaderEpochCache(plan.epochs());
        this.old = new DamagedSegment(plan, epochs);
        this.writtenOffset = plan.segment().baseOffset();
        this.nextOffset = writtenOffset;
    }

    public OffsetRange wanted() {
        return new OffsetRange(claimedOffset.orElse(nextOffset), damagedToOffset);
    }

    /** True if the {@link #wanted} offsets are damaged by a read error, which may pass. */
    public boolean isReadError() {
        return old.isReadError();
    }

    /** True if the {@link #wanted} offsets belong to a {@link Rebuild}, which takes them without any terms. */
    public boolean takesAll() {
        return nextOffset < plan.fetchedEndOffset();
    }

    /** The offsets that are not done. */
    public OffsetRange rest() {
        return new OffsetRange(nextOffset, plan.range().toOffset());
    }

    /** The producers whose transactions are open after the written batches. */
    public List<Long> inTransaction() {
        return producers.inTransaction().stream().map(ProducerView::producerId).toList();
    }

    public int writtenBytes() {
        return written == null ? 0 : written.sizeBytes();
    }

    /** The end of the new segment. It lies before the old one's if lost segments have followed that. */
    public long endOffset() {
        return nextOffset;
    }

    /** True if the new segment may have other records than the old one had before its damage. */
    public boolean differs() {
        return differs;
    }

    SegmentFacts facts() {
        return written.facts();
    }

    /** Copies some of the old segment's sound batches. */
    public Next copy() {
        return step(() -> {
            if (written == null) {
                if (!producers.begin(plan)) {
                    return Next.LACKS_PRODUCERS;
                }
                written = LogSegment.createCleaned(plan.newPool(), plan.folder(), writtenOffset, 0);
            }
            long limitBytes = (long) writtenBytes() + STEP_BYTES;
            while (nextOffset < plan.range().toOffset()
                    && nextOffset >= damagedToOffset
                    && writtenBytes() < limitBytes) {
                DamagedSegment.Piece piece = old.read(nextOffset);
                if (piece.batches().remaining() > Integer.MAX_VALUE - writtenBytes()) {
                    return Next.TOO_LARGE;
                }
                take(piece);
            }
            return next();
        });
    }

    private void take(DamagedSegment.Piece piece) throws IOException {
        write(piece.batches());
        long endOffset = plan.range().toOffset();
        if (piece.isLast()) {
            nextOffset = endOffset;
        } else if (piece.damagedToOffset().isPresent() && nextOffset < endOffset) {
            damagedToOffset = Math.clamp(piece.damagedToOffset().getAsLong(), nextOffset + 1, endOffset);
            // No replica serves the records below the log's start.
            nextOffset = Math.clamp(plan.range().fromOffset(), nextOffset, damagedToOffset);
            claimedOffset = old.claimedOffset().filter(offset -> nextOffset < offset && offset < damagedToOffset);
        }
    }

    /** @param batches another replica's sound batches, from the first {@link #wanted} offset on */
    public Next fill(List<RecordBatch> batches, SourceTerms terms) {
        return step(() -> {
            RecordBatch first = batches.getFirst();
            boolean needsGap = claimedOffset
                    .filter(offset -> offset != first.baseOffset() || !old.confirms(first))
                    .isPresent();
            claimedOffset = Optional.empty();
            if (needsGap) {
                return Next.FILL;
            }
            for (int i = 0; i < batches.size() && nextOffset < damagedToOffset; i++) {
                RecordBatch batch = batches.get(i);
                Optional<Next> instead = batch.baseOffset() >= damagedToOffset ? passGap(terms) : add(batch, terms);
                if (instead.isPresent()) {
                    return instead.get();
                }
            }
            return next();
        });
    }

    /**
     * Leaves out the {@link #wanted} offsets below {@code toOffset}, which an operator has given up. A marker among them is
     * corrected, or else {@linkplain LostMarkers made anew}. The damaged bytes are {@linkplain DroppedBytes kept}.
     */
    public Next leaveOut(long toOffset) {
        return step(() -> {
            if (claimedOffset.isEmpty()) {
                leaveOut(new OffsetRange(nextOffset, Math.min(toOffset, damagedToOffset)));
                differs = true;
            }
            claimedOffset = Optional.empty();
            return next();
        });
    }

    private void leaveOut(OffsetRange hole) throws IOException {
        ByteBuffer intact = old.intactStartOf(hole);
        if (intact.hasRemaining()) {
            write(intact);
            return;
        }
        Optional<RecordBatch> marker = old.correctedMarker(hole);
        if (marker.isPresent()) {
            old.pass(marker.get(), true);
            write(marker.get().bytes());
            return;
        }
        for (RecordBatch made : LostMarkers.in(hole, plan, epochs, producers)) {
            write(made.bytes());
        }
        dropped.add(hole);
        nextOffset = hole.toOffset();
    }

    /**
     * A gap in a source that is not compacted has given-up records. This replica may have other bytes of them. After a
     * divergence, so may a gap in a compacted source, since that source could not take this log's records.
     */
    private void noteGapUpTo(long toOffset) throws IOException {
        if (nextOffset >= toOffset) {
            return;
        }
        OffsetRange gap = new OffsetRange(nextOffset, toOffset);
        if (!isCompacted) {
            dropped.add(gap);
        } else if (plan.followsDivergence() && takesAll() && old.mayHaveBatchIn(gap)) {
            dropped.addSurplus(gap);
        }
    }

    private Optional<Next> passGap(SourceTerms terms) throws IOException {
        boolean isConfirmed = old.confirmsGapUpTo(damagedToOffset);
        if (!isConfirmed && !terms.mayLack()) {
            return Optional.of(Next.MISFIT);
        }
        differs |= !isConfirmed;
        noteGapUpTo(damagedToOffset);
        nextOffset = damagedToOffset;
        return Optional.empty();
    }

    private Optional<Next> add(RecordBatch batch, SourceTerms terms) throws IOException {
        if (batch.baseOffset() < writtenOffset
                || batch.nextOffset() > plan.range().toOffset()
                || !(takesAll() || hasOwnEpoch(batch))) {
            return Optional.of(Next.MISFIT);
        }
        long sizeBytes = (long) writtenBytes() + batch.sizeInBytes();
        boolean isFull =
                sizeBytes > Math.max(plan.config().bytes(), plan.segment().sizeBytes());
        boolean isRestLost = plan.damage().stream()
                .anyMatch(last -> last.contains(batch.baseOffset())
                        && last.toOffset() == plan.range().toOffset());
        if (isFull && isRestLost && writtenOffset > plan.range().fromOffset()) {
            return Optional.of(finish());
        }
        if (sizeBytes > Integer.MAX_VALUE || !written.canHold(batch.lastOffset())) {
            return Optional.of(Next.TOO_LARGE);
        }

        boolean isConfirmed = old.confirms(batch);
        if (!isConfirmed && !terms.admits(batch, nextOffset)) {
            return Optional.of(Next.MISFIT);
        }
        differs |= !isConfirmed;
        if (!hasOwnEpoch(batch)) {
            otherEpochs.merge(
                    batch.partitionLeaderEpoch(),
                    new OffsetRange(batch.baseOffset(), batch.nextOffset()),
                    (first, later) -> new OffsetRange(first.fromOffset(), later.toOffset()));
        }
        noteGapUpTo(batch.baseOffset());
        old.pass(batch, isConfirmed);
        write(batch.bytes());
        if (old.confirmsGapUpTo(damagedToOffset)) {
            nextOffset = Math.max(nextOffset, damagedToOffset);
        }
        return Optional.empty();
    }

    /** Two logs that have the same leader epoch at an offset have the same record there. */
    private boolean hasOwnEpoch(RecordBatch batch) {
        int epoch = batch.partitionLeaderEpoch();
        return epoch == RecordBatch.NO_LEADER_EPOCH
                || epoch == epochs.epochForOffset(batch.lastOffset()).orElse(epoch);
    }

    private void write(ByteBuffer batches) throws IOException {
        if (!batches.hasRemaining()) {
            return;
        }
        int bytes = batches.remaining();
        written.write(new ByteBuffer[] {batches.duplicate()}, 1);
        for (BatchCursor cursor = new BatchCursor(batches); cursor.advance(); ) {
            RecordBatch header = LegacyMessage.headerOf(cursor.batch());
            int position = written.sizeBytes();
            written.noteAppended(header, plan.config().indexIntervalBytes());
            producers.apply(written, header, position);
            writtenOffset = header.nextOffset();
        }
        new SegmentPages(written).wroteHistory(bytes);
        nextOffset = Math.max(nextOffset, writtenOffset);
    }

    private Next next() throws IOException {
        if (nextOffset < damagedToOffset) {
            return Next.FILL;
        }
        return nextOffset < plan.range().toOffset() ? Next.COPY : finish();
    }

    private Next finish() throws IOException {
        written.finish();
        dropped.write();
        producers.advanceTo(nextOffset);
        fitsLog = plan.rebuild().isPresent() || producers.fitLog(plan, nextOffset);
        return Next.SWAP;
    }

    private Next step(LogGuard.Step<Next> work) {
        try {
            Next next = work.run();
            if (written != null) {
                written.force();
            }
            return next;
        } catch (IOException refused) {
            throw StorageFailure.of(
                    plan.folder().toAbsolutePath().getParent(),
                    "repairing " + plan.folder().getFileName(),
                    refused);
        } finally {
            old.close();
            if (written != null) {
                written.close();
            }
        }
    }
}
