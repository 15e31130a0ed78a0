package io.ottla.storage.log.append;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.WrittenRange;
import io.ottla.storage.log.environment.LastWrites;
import io.ottla.storage.log.environment.StagedBatches;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogPreloads;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.segment.BackgroundWrite;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentPages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;

/**
 * Brings the batches that a {@link LogAppender} has accepted into the files, and starts new segments. The log's owner
 * does that by {@link #write}, or has another thread do it piece by piece. Meanwhile, batches and rolls queue up:
 *
 * <pre>
 *   files │ batches, roll │ batches, roll │ batches
 *           dueRolls                        staged
 * </pre>
 */
public final class LogWriter {
    /** A snapshot of more producers takes so long that the log's owner should not write it. */
    private static final int QUICK_PRODUCERS_MAX = 50_000;

    private final LogState log;
    private final Segments segments;
    private final LogOffsets offsets;
    private final LogFlusher flusher;
    private List<DueRoll> dueRolls = List.of();

    /** The unwritten batches of {@link #lastSegment}. Never empty while a roll is due. */
    private StagedBatches staged = StagedBatches.NONE;

    /** Null unless another thread writes the first batches, or makes the first roll. */
    private BackgroundWrite background;

    private boolean defers;

    /**
     * @param before the unwritten batches of the segment that ends
     * @param next has no files yet
     * @param producers their state at the start of {@code next}
     */
    private record DueRoll(StagedBatches before, LogSegment next, ProducerSnapshot producers) {}

    LogWriter(LogState log, LogFlusher flusher) {
        this.log = log;
        this.segments = log.segments();
        this.offsets = log.offsets();
        this.flusher = flusher;
    }

    /** The segment that gets the next batch, unless that batch rolls the log. */
    LogSegment lastSegment() {
        return dueRolls.isEmpty() ? segments.active() : dueRolls.getLast().next();
    }

    /** The unwritten batches of {@link #lastSegment}. */
    StagedBatches staged() {
        return staged;
    }

    long unwrittenBytes() {
        long bytes = staged.bytes();
        for (int i = 0; i < dueRolls.size(); i++) {
            bytes += dueRolls.get(i).before().bytes();
        }
        return bytes;
    }

    /** True if the next write may be left to another thread. Markers and rolls then wait for their turn, as batches do. */
    boolean defers() {
        return defers || awaitsLongRoll();
    }

    boolean hasManyProducers() {
        return log.producers().producerCount() > QUICK_PRODUCERS_MAX;
    }

    boolean awaitsLongRoll() {
        return !dueRolls.isEmpty() && hasManyProducers();
    }

    void defer() {
        defers = true;
    }

    /** Null if no write is under way. */
    public BackgroundWrite background() {
        return background;
    }

    void add(ByteBuffer batch, long endOffset) {
        if (staged == StagedBatches.NONE) {
            staged = log.environment().appends().take();
        }
        staged.add(batch, endOffset);
    }

    /** Lets a new segment begin after the staged batches, at {@code baseOffset}. The caller adds its first batch. */
    void rollLater(long baseOffset, long nowMs) {
        staged.copyBorrowed();
        DueRoll due = new DueRoll(
                staged, log.newSegment(baseOffset, nowMs), log.producers().snapshot());
        dueRolls = Stream.concat(dueRolls.stream(), Stream.of(due)).toList();
        staged = StagedBatches.NONE;
    }

    // On the owner's thread.

    /** Writes all staged batches, and makes the rolls between them. */
    void write() throws IOException {
        if (background != null) {
            awaitBackground();
        }
        while (!dueRolls.isEmpty()) {
            DueRoll due = dueRolls.getFirst();
            write(due.before());
            roll(due.next(), due.producers());
            removeFirstRoll();
        }
        write(staged);
        discard();
    }

    private void write(StagedBatches batches) throws IOException {
        if (batches.isEmpty()) {
            return;
        }
        defers = false;
        LogSegment active = segments.active();
        // The index must have an aborted transaction before readers can see its marker.
        for (int i = 0; i < batches.aborted().size(); i++) {
            active.noteAborted(batches.aborted().get(i));
            log.unflushed().noteNamesChanged();
        }
        active.write(batches.buffers(), batches.count());
        noteWritten(batches, batches.count());
    }

    /** Moves the log's end past the first batches, which are in the file, and removes them. */
    private void noteWritten(StagedBatches batches, int count) throws IOException {
        long endOffset = batches.endOffset(count - 1);
        Invariant.check(
                endOffset > offsets.logEndOffset(),
                "a write moves the log's end forward",
                endOffset,
                offsets.logEndOffset());
        log.readCache().dropCopy();
        LogSegment active = segments.active();
        int sizeBefore = active.sizeBytes();
        for (int i = 0; i < count; i++) {
            active.noteAppended(
                    batches.view(log.environment().appends().written(), i),
                    log.config().segments().indexIntervalBytes());
        }
        int bytes = active.sizeBytes() - sizeBefore;
        if (log.readCache().wantsCopy(bytes)) {
            log.readCache().keepCopy(active, new LastWrites.Copy(sizeBefore, batches.copyOfFirst(bytes)));
        }
        log.readCache().noteWritten(offsets.logEndOffset(), bytes);
        if (WrittenRange.completesStep(sizeBefore, active.sizeBytes())) {
            log.environment()
                    .writebacks()
                    .offer(log.folder().partition(), new SegmentPages(active).writtenSince(sizeBefore));
        }
        if (LogPreloads.nearsRoll(log.config().segments().bytes(), sizeBefore, active.sizeBytes())) {
            log.environment().preload(new LogPreloads(log.folder()).ofRoll(active));
        }
        offsets.advanceEndTo(endOffset);
        log.unflushed().noteLogChanged();
        batches.removeFirst(count, bytes);
    }

    /** Closes the active segment and starts a new one at {@code baseOffset}. No batch may be staged. */
    public void roll(long baseOffset, long nowMs) throws IOException {
        if (segments.active().baseOffset() == baseOffset) {
            return;
        }
        Invariant.check(staged.isEmpty(), "no batch is staged when the log is rolled");
        Invariant.check(
                baseOffset >= offsets.logEndOffset(),
                "a segment begins where the last one has ended, or later",
                baseOffset,
                offsets.logEndOffset());
        log.producers().advanceTo(baseOffset);
        roll(log.newSegment(baseOffset, nowMs), log.producers().snapshot());
    }

    private void roll(LogSegment next, ProducerSnapshot producers) throws IOException {
        LogSegment active = segments.active();
        active.finish();
        if (flusher.mayRecoverFrom(next.baseOffset())) {
            active.forceIndexes();
        }
        // If the disk is too full for the snapshot or the new segment, the log keeps its old segment.
        log.snapshots().write(next.baseOffset(), producers);
        next.createFiles();
        noteRolled(next);
        log.segmentList().afterWrite();
    }

    private void noteRolled(LogSegment next) {
        segments.add(next);
        log.unflushed().noteNamesChanged();
        flusher.noteRolled(log.snapshots().path(next.baseOffset()));
    }

    private void removeFirstRoll() {
        giveBack(dueRolls.getFirst().before());
        dueRolls = List.copyOf(dueRolls.subList(1, dueRolls.size()));
    }

    // On another thread.

    /** Begins the next piece of work: the batches before the next roll, or else that roll. */
    BackgroundWrite beginBackground() throws IOException {
        Invariant.check(
                background == null && !staged.isEmpty() && !staged.borrowsBuffers(),
                "one write at a time runs in the background, and it writes copies");
        BackgroundWrite write = new BackgroundWrite();
        if (isRollNext()) {
            addRoll(dueRolls.getFirst(), write);
        } else {
            addBatches(firstBatches(), write);
        }
        defers = true;
        background = write;
        return write;
    }

    boolean isRollNext() {
        return !dueRolls.isEmpty() && firstBatches().isEmpty();
    }

    private StagedBatches firstBatches() {
        return dueRolls.isEmpty() ? staged : dueRolls.getFirst().before();
    }

    private void addBatches(StagedBatches batches, BackgroundWrite write) throws IOException {
        segments.active().writeLater(batches.lend(), batches.aborted(), write);
    }

    /** The indexes are always forced, since a flush may move the recovery point to the new segment meanwhile. */
    private void addRoll(DueRoll due, BackgroundWrite write) throws IOException {
        segments.active().finishLater(write);
        log.snapshots().writeLater(due.next().baseOffset(), due.producers(), write);
        write.add(due.next()::createFiles, () -> {
            noteRolled(due.next());
            removeFirstRoll();
        });
        log.segmentList().afterRoll(due.next(), write);
    }

    /** Waits for the write in the background. Batches that were staged after its beginning stay staged. */
    void awaitBackground() throws IOException {
        int segmentsBefore = segments.count();
        background.await();
        if (segments.count() > segmentsBefore) {
            log.segmentList().afterWrite();
        }
        StagedBatches batches = firstBatches();
        if (batches.lent() > 0) {
            if (!batches.aborted().isEmpty()) {
                log.unflushed().noteNamesChanged();
            }
            noteWritten(batches, batches.lent());
        }
        background = null;
        if (staged.isEmpty()) {
            discard();
        }
    }

    /** Drops the staged batches, and the rolls between them. */
    void discard() {
        if (background != null) {
            background.cancel();
            background = null;
        }
        while (!dueRolls.isEmpty()) {
            removeFirstRoll();
        }
        giveBack(staged);
        staged = StagedBatches.NONE;
    }

    private void giveBack(StagedBatches batches) {
        if (batches != StagedBatches.NONE) {
            log.environment().appends().giveBack(batches);
        }
    }
}
