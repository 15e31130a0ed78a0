package io.ottla.storage.log.flush;

import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogStatus;
import java.util.Optional;

/** Begins and completes the flushes of a log. Used by the log's thread. */
public final class LogFlushes {
    private final LogStatus status;
    private final LogOffsets offsets;
    private final LogGuard guard;
    private final LogFlusher flusher;

    public LogFlushes(LogStatus status, LogOffsets offsets, LogGuard guard, LogFlusher flusher) {
        this.status = status;
        this.offsets = offsets;
        this.guard = guard;
        this.flusher = flusher;
    }

    /**
     * Begins a flush if one is due. A flush is due when a segment was closed, or when {@code flush.messages}, {@code
     * flush.ms} or a caller asks for it. The caller runs the flush on another thread and then calls {@link #complete}.
     */
    public Optional<FlushTask> due(long nowMs) {
        return status.isTruncating() ? Optional.empty() : guard.runRepeatable("flushing", () -> flusher.due(nowMs));
    }

    /**
     * Begins a flush of all records below {@code upToOffset}, even if none is due. The caller runs it as for {@link
     * #due}. Empty when another flush is running, or when the records are on disk.
     */
    public Optional<FlushTask> begin(long upToOffset) {
        return guard.runRepeatable("flushing", () -> flusher.begin(upToOffset));
    }

    /** Makes flushes {@link #due} until the records below {@code offset} are on disk. Returns true if they are. */
    public boolean demand(long offset) {
        long endOffset = Math.min(offset, offsets.logEndOffset());
        flusher.demand(endOffset);
        return offsets.recoveryPoint() >= endOffset;
    }

    /**
     * Like {@link #demand}, for records whose acknowledgement waits for the flush. Such flushes may share the journal's
     * fsync. The records may still be staged. A truncation ends the wait.
     */
    public void await(long offset) {
        flusher.await(offset);
    }

    /** True until the records that were passed to {@link #await} are on disk. */
    public boolean isOwed() {
        return flusher.isOwed();
    }

    /** True if acknowledgements may wait for the next flush: it {@link #isOwed}, or the log has {@code flush.messages}. */
    public boolean isAwaited() {
        return flusher.isAwaited();
    }

    /** Ends a flush that has run, and moves the recovery point. */
    public void complete(FlushTask task) {
        flusher.complete(task);
    }

    /**
     * Flushes the whole log on the calling thread. No other flush may be running.
     *
     * @throws Shortage when the flush has to be repeated later
     */
    public void flushAll() {
        begin(offsets.logEndOffset()).ifPresent(this::run);
    }

    /**
     * Runs a flush on the calling thread, and completes it.
     *
     * @throws Shortage when the flush has to be repeated later
     */
    public void run(FlushTask task) {
        task.run();
        complete(task);
        if (task.isPostponed()) {
            guard.runRepeatable("flushing", () -> {
                throw task.postponedFor();
            });
        }
    }
}
