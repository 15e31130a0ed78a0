package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FutureFolder;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.ReplicaSwap;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.compact.LogCompactor;
import io.ottla.storage.log.partition.LogCopy;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of a replica's move to another data folder. Owned by the partition's shard. While a step of the copy runs,
 * a copying thread alone uses {@code copy}, {@code hasCutRecords}, {@code flushed}, {@code hasDiffered} and
 * {@code mustRestart}.
 */
final class ReplicaMove {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMove.class);

    /** A restart loses at most the work of this time. */
    private static final long CHECKPOINT_EVERY_MS = 5_000;
    /** A move that has waited for so long lets its log be compacted, which may make the room that it needs. */
    private static final long YIELD_AFTER_MS = 60_000;

    static final int PIECE_BYTES = 1 << 20;
    static final int LAST_PIECE_BYTES = 256 * 1024;

    private final LogDir from;
    private final FutureFolder future;
    private final Uuid topicId;
    private final ReplicaSwap swap;
    private final LogCopy copy;
    private final DiskJob job;

    private long truncations;
    private int swaps;
    private long admittedMs;
    private long checkpointMs;
    private boolean holdsCompaction;
    /** True from the flush at the log's end until the copy is read back. */
    private boolean isVerifying;

    private boolean hasDiffered;
    /** The log's cleaned offset at the last step. The copy is compacted at least up to there. */
    private long cleanedOffset;

    private boolean begun;

    /** True once the log's {@code .cut-<time>} files are copied. They have records that were cut off the log. */
    private boolean hasCutRecords;

    private boolean flushed;
    private boolean mustRestart;
    private long copiedTo;
    private long checkedFrom = -1;

    private boolean hadReadError;
    private long copiedBytes;
    private long storedBytes;
    /** The copy is durable up to this offset, which is below {@code copiedTo} until a flush. */
    private long durableTo = Long.MIN_VALUE;

    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.COPYING);

    /** A move begins with {@link #COPYING}. The other stages are final. */
    private enum Stage {
        COPYING,
        SWAPPING,
        CANCELLED
    }

    /**
     * @param from the data folder that the replica leaves
     * @param copy is empty, or from the last run
     */
    ReplicaMove(LogDir from, FutureFolder future, Uuid topicId, ReplicaSwap swap, LogCopy copy, DiskJob job) {
        this.from = from;
        this.future = future;
        this.topicId = topicId;
        this.swap = swap;
        this.copy = copy;
        this.job = job;
        this.copiedTo = copy.endOffset();
        this.copiedBytes = copy.sizeBytes();
    }

    LogDir from() {
        return from;
    }

    FutureFolder future() {
        return future;
    }

    TopicPartition partition() {
        return future.partition();
    }

    Uuid topicId() {
        return topicId;
    }

    ReplicaSwap swap() {
        return swap;
    }

    LogCopy copy() {
        return copy;
    }

    DiskJob job() {
        return job;
    }

    boolean holdsCompaction() {
        return holdsCompaction;
    }

    boolean isVerifying() {
        return isVerifying && !mustRestart;
    }

    long copiedTo() {
        return copiedTo;
    }

    long copiedBytes() {
        return copiedBytes;
    }

    /** Ends the move soon. Returns false if the swap has already begun. Safe from any thread. */
    boolean cancel() {
        return stage.compareAndSet(Stage.COPYING, Stage.CANCELLED) || isCancelled();
    }

    boolean isCancelled() {
        return stage.get() == Stage.CANCELLED;
    }

    /** From now on, the move cannot be cancelled. Returns false if it was cancelled before. */
    boolean beginSwap() {
        return stage.compareAndSet(Stage.COPYING, Stage.SWAPPING);
    }

    /** True if the copy has records that are of no more use. They go first, whether or not a new copy has room. */
    boolean mustDrop(Partition partition, long steadyMs) {
        PartitionLog log = partition.log();
        if (!begun) {
            begin(log);
            checkpointMs = steadyMs;
        }
        mustRestart |= isOutdated(partition);
        return mustRestart && copiedBytes > 0;
    }

    /** True if the target's budget allows a step now. The log is not compacted from then on. */
    boolean mayStep(PartitionLog log, long steadyMs) {
        long totalBytes = Math.max(log.sizeBytes(), copiedBytes);

        int nextBytes = copiedTo < log.logEndOffset() ? PIECE_BYTES : LAST_PIECE_BYTES;
        job.needs(Math.max(totalBytes, copiedBytes + nextBytes), totalBytes);
        job.reached(copiedBytes);
        if (job.pauseMs(steadyMs) > 0) {
            return false;
        }
        if (!job.mayRun(steadyMs)) {
            holdsCompaction &= steadyMs - admittedMs < YIELD_AFTER_MS;
            return false;
        }
        admittedMs = steadyMs;
        holdsCompaction = true;
        log.compactor().cancel();
        return true;
    }

    private void begin(PartitionLog log) {
        begun = true;
        noteStateOf(log);
        mustRestart = copiedTo > 0 && !copy.isStartOf(log);
    }

    private void noteStateOf(PartitionLog log) {
        truncations = log.truncations();
        swaps = log.compactor().swaps();
        cleanedOffset = log.compactor().cleanedOffset().orElse(0);
    }

    /** Decides the next step from the current state of the log. */
    MovePlan.Next next(Partition partition) {
        noteStateOf(partition.log());
        return MovePlan.next(new MovePlan.Progress(
                copiedTo,
                durableTo,
                partition.log().tier().localStartOffset(),
                partition.log().logEndOffset(),
                mustRestart,
                partition.log().isBusy()));
    }

    /**
     * True if the log was truncated or compacted further since the last step was decided, or may have lost a tombstone that
     * the copy lacks. The copy inherits the cleaned offset, and no compaction applies the tombstones below that again.
     */
    boolean isOutdated(Partition partition) {
        LogCompactor compactor = partition.log().compactor();
        return partition.log().truncations() != truncations
                || compactor.cleanedOffset().orElse(0) > cleanedOffset
                || (compactor.swaps() != swaps && compactor.marks().get().removedOffset() > copiedTo);
    }

    /** Makes the next step drop everything copied so far. */
    void copyAnew() {
        mustRestart = true;
    }

    /** True once in a while, for the step that is to store the progress. */
    boolean beginsCheckpointAt(long steadyMs) {
        boolean isDue = !mustRestart && copiedBytes != storedBytes && steadyMs - checkpointMs >= CHECKPOINT_EVERY_MS;
        storedBytes = isDue ? copiedBytes : storedBytes;
        return isDue;
    }

    /** The time counts from the end of the last checkpoint, which may be slow. */
    void noteCheckpoint(long steadyMs) {
        checkpointMs = steadyMs;
    }

    /** Reads back a piece of the copy. Runs on a copying thread. A target that changes records twice ends the move. */
    void verifyInBackground() {
        if (copy.verify(PIECE_BYTES)) {
            return;
        }
        LOG.error(
                "The copy of {} in {} differs from its log. {}. Check that disk",
                partition(),
                future.dir(),
                hasDiffered ? "The log stays where it is" : "It begins anew");
        if (hasDiffered) {
            cancel();
        }
        hasDiffered = true;
        mustRestart = true;
    }

    /**
     * Copies a slice, and flushes the copy once it has reached {@code logEnd}. Runs on a copying
     * thread.
     *
     * @param logEnd the log end offset when the slice was read
     * @param past present if the records before the slice are in the bucket only
     */
    void copyInBackground(LogSlice slice, long fromOffset, long logEnd, Optional<LogPast> past, long nowMs) {

        flushed = false;
        try {
            if (mustRestart) {
                copy.restartAt(fromOffset, nowMs);
                hasCutRecords = false;
                mustRestart = false;
            }
            // Other moves may have filled the disk since the slice was read.
            copy.requireRoomFor(slice.sizeInBytes(), nowMs);
            past.ifPresent(remote -> copy.continueAfter(remote, nowMs));
        } catch (RuntimeException refused) {
            slice.release();
            throw refused;
        }
        try {
            copy(slice, fromOffset, logEnd, nowMs);
            if (!hasCutRecords) {
                copy.addCutRecords(swap.current());
                hasCutRecords = true;
            }
            if (copy.endOffset() >= logEnd) {
                copy.flush();
                flushed = true;
                verifyInBackground();
            }
        } catch (StorageFailure refused) {
            throw refused;
        } catch (RuntimeException damaged) {
            if (isDeletion(damaged)) {
                LOG.info("Stopped the move of {} to {}: its log was deleted", partition(), future.dir());
            } else {
                LOG.error("Could not copy {} to {}", partition(), future.dir(), damaged);
            }
            cancel();
        }
    }

    /** True if the log's folder is missing. The keeper renames the folder of a deleted log, even during the copy. */
    private boolean isDeletion(RuntimeException failure) {
        return failure.getCause() instanceof NoSuchFileException missing
                && swap.current().toString().equals(missing.getFile());
    }

    /** True once for each piece. A piece is checked before it is copied, so that its damage is repaired first. */
    boolean beginsCheckAt(long fromOffset) {
        boolean isNew = fromOffset != checkedFrom;
        checkedFrom = fromOffset;
        return isNew;
    }

    /** True if this failure is the log's first read error. The pieces are checked from now on, which finds a bad sector. */
    boolean noteFirstReadError(Throwable failure) {
        boolean isFirst = !hadReadError
                && failure instanceof StorageFailure refused
                && refused.logDir().equals(swap.current().toAbsolutePath().getParent())
                && refused.getCause() instanceof IOException cause
                && Sectors.isReadError(cause);
        hadReadError |= isFirst;
        return isFirst;
    }

    boolean hadReadError() {
        return hadReadError;
    }

    /** Copies a slice on the calling thread, and releases it. */
    void copy(LogSlice slice, long fromOffset, long logEnd, long nowMs) {
        try {
            copy.add(slice, fromOffset, logEnd, nowMs);
        } catch (IOException unreadable) {
            throw new StorageFailure(swap.current().toAbsolutePath().getParent(), "copying " + partition(), unreadable);
        } finally {
            slice.release();
        }
    }

    /** Updates the progress after a copy. Called on the shard. */
    void noteCopied(long steadyMs) {
        job.done(copy.sizeBytes() >= copiedBytes ? copy.sizeBytes() - copiedBytes : copy.sizeBytes(), steadyMs);
        copiedTo = copy.endOffset();
        copiedBytes = copy.sizeBytes();
        // While durableTo is below copiedTo, MovePlan goes on copying. The step that reaches the log's end flushes.
        isVerifying = flushed && !copy.isVerified();
        durableTo = flushed && !isVerifying ? copiedTo : Math.min(durableTo, copiedTo - 1);
        flushed = isVerifying;
    }
}
