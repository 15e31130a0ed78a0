package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FutureFolder;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.ReplicaSwap;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.partition.LogCopy;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of a replica's move to another data folder. Owned by the partition's shard. While a step of the copy runs,
 * a copying thread alone uses {@code copy}, {@code hasCutRecords}, {@code flushed} and {@code mustRestart}.
 */
final class ReplicaMove {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMove.class);

    private final LogDir from;
    private final FutureFolder future;
    private final Uuid topicId;
    private final ReplicaSwap swap;
    private final LogCopy copy;
    private final LongConsumer throttle;
    private long truncations;
    /**
     * The offset up to which the log was compacted when the copy began. The copy is compacted up to there as well.
     * Empty if the log had never been compacted.
     */
    private OptionalLong cleanedOffset = OptionalLong.empty();

    private boolean begun;

    /** True once the log's {@code .cut-<time>} files are copied. They have records that were cut off the log. */
    private boolean hasCutRecords;

    private boolean flushed;
    private boolean mustRestart;
    private long copiedTo;
    private long checkedFrom = -1;
    private long copiedBytes;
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
     * @param throttle called with the size of each slice; blocks to keep the copy below the configured rate
     */
    ReplicaMove(LogDir from, FutureFolder future, Uuid topicId, ReplicaSwap swap, LogCopy copy, LongConsumer throttle) {
        this.from = from;
        this.future = future;
        this.topicId = topicId;
        this.swap = swap;
        this.copy = copy;
        this.throttle = throttle;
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

    OptionalLong cleanedOffset() {
        return cleanedOffset;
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

    /** Decides the next step from the current state of the log. */
    MovePlan.Next next(Partition partition) {
        boolean truncated = begun && isOutdated(partition);
        if (!begun || truncated) {
            begun = true;
            truncations = partition.log().truncations();
            cleanedOffset = partition.log().compactor().cleanedOffset();
        }
        return MovePlan.next(new MovePlan.Progress(
                copiedTo,
                durableTo,
                partition.log().tier().localStartOffset(),
                partition.log().logEndOffset(),
                // mustRestart is still set if an earlier step could not copy anew, because the disk was full.
                truncated || mustRestart,
                partition.log().isBusy()));
    }

    /** True if the log was truncated since the last step was decided. */
    boolean isOutdated(Partition partition) {
        return partition.log().truncations() != truncations;
    }

    /** Makes the next step drop everything copied so far. */
    void copyAnew() {
        mustRestart = true;
    }

    /** True if the next step drops everything copied so far. This frees space on the disk. */
    boolean isStale() {
        return mustRestart;
    }

    /**
     * Copies a slice at the throttled rate, and flushes the copy once it has reached {@code logEnd}. Runs on a copying
     * thread.
     *
     * @param logEnd the log end offset when the slice was read
     * @param past present if the records before the slice are in the bucket only
     */
    void copyInBackground(LogSlice slice, long fromOffset, long logEnd, Optional<LogPast> past, long nowMs) {
        throttle.accept(slice.sizeInBytes());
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
    void noteCopied() {
        copiedTo = copy.endOffset();
        copiedBytes = copy.sizeBytes();
        // While durableTo is below copiedTo, MovePlan goes on copying. The step that reaches the log's end flushes.
        durableTo = flushed ? copiedTo : Math.min(durableTo, copiedTo - 1);
        flushed = false;
    }
}
