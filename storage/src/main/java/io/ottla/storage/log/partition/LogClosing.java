package io.ottla.storage.log.partition;

import io.ottla.storage.log.CompleteSegments;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.append.LogAppender;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.flush.FlushTask;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.flush.LogFlushes;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.segment.CorruptLogException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Closes a log, cleanly or without writing. Used by the log's thread. */
public final class LogClosing {
    private static final int ROLLED_FROM_BYTES = 4 << 20;

    private final LogState log;
    private final LogGuard guard;
    private final LogAppender appender;
    private final LogFlusher flusher;
    private final LogCompactor compactor;

    LogClosing(LogState log, LogGuard guard, LogAppender appender, LogFlusher flusher, LogCompactor compactor) {
        this.log = log;
        this.guard = guard;
        this.appender = appender;
        this.flusher = flusher;
        this.compactor = compactor;
    }

    /**
     * Begins a clean close: writes everything, with a producer snapshot, so that the next start need not read the log.
     * The caller runs the returned flush on another thread and then calls {@link #end}. Empty when nothing has
     * changed since the log was opened. The caller then calls {@link #abandon}. No other flush may be running.
     *
     * <p>The entry of the partition's folder in its data folder is not flushed. {@code LogDirs.markCleanShutdown}
     * flushes the entries of all partitions together.
     *
     * @throws Shortage when the disk is full or too many files are open. The caller can still flush the records. The
     *     next start then recovers the log
     */
    public Optional<FlushTask> begin() {
        return begin(false);
    }

    private Optional<FlushTask> begin(boolean folderToo) {
        appender.writeUnder(guard);
        return guard.runRepeatable("closing", () -> {
            if (!log.unflushed().needsCleanClose()) {
                return Optional.empty();
            }
            log.segments().active().finish();
            log.segmentList().atClose();
            writeSnapshotAtEnd();
            if (!log.producers().isEmpty()) {
                // An empty snapshot is not flushed. Losing it does no harm.
                log.unflushed().noteSnapshot(log.snapshots().path(log.offsets().logEndOffset()));
            }
            return Optional.of(flusher.beginLast(folderToo));
        });
    }

    /** Leaves the snapshot after the remote records alone. A crash could tear it, and no batch on disk could rebuild it. */
    private void writeSnapshotAtEnd() throws IOException {
        long endOffset = log.offsets().logEndOffset();
        boolean isAllRemote = log.offsets().hasRemotePart() && log.offsets().localStartOffset() == endOffset;
        if (!(isAllRemote && log.snapshots().has(endOffset))) {
            log.snapshots().write(endOffset, log.producers().snapshot());
        }
    }

    /** Closes the log after the flush that {@link #begin} returned has run. */
    public void end(FlushTask task) {
        flusher.complete(task);
        abandon();
    }

    /**
     * Closes the log cleanly, on the calling thread.
     *
     * @throws Shortage when the log could not be closed; call this method again later
     */
    public void close() {
        begin(true).ifPresent(new LogFlushes(log.status(), log.offsets(), guard, flusher)::run);
        abandon();
    }

    /**
     * Like {@link #abandon}, for a log that may be opened again. First closes a large active segment, so that a recovery need
     * not read it once its files are forced.
     */
    public CompleteSegments setAside(long nowMs) {
        boolean isWorthRolling = log.segments().active().sizeBytes() >= ROLLED_FROM_BYTES
                && !log.status().hasFailed()
                && !log.status().isTruncating()
                && appender.writer().background() == null;
        try {
            return isWorthRolling && guard.runRepeatable("closing", () -> appender.rollAtEnd(nowMs))
                    ? new CompleteSegments(
                            log.offsets().logEndOffset(),
                            List.copyOf(log.epochs().entries()))
                    : CompleteSegments.NONE;
        } catch (StorageFailure | CorruptLogException refused) {
            return CompleteSegments.NONE;
        } finally {
            abandon();
        }
    }

    /**
     * Closes all files without writing. Used when there is nothing to write, before the folder is deleted, and after
     * the data folder has failed.
     */
    public void abandon() {
        compactor.cancel();
        appender.discard();
        log.status().dropTruncationSteps();
        log.segments().close();
    }
}
