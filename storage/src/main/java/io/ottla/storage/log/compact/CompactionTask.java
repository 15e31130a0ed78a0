package io.ottla.storage.log.compact;

import io.ottla.storage.compaction.Compaction;
import io.ottla.storage.compaction.CompactionCount;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.Damage;
import io.ottla.storage.segment.LogSegment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A running compaction of a log. A cleaner thread and the log's owner, which is another thread, take turns. The cleaner
 * calls {@link #next}. The owner passes the result to {@link LogCompactor#take}. The compaction ends when {@code take}
 * returns false.
 */
public final class CompactionTask {
    private final Path logDir;
    private final String name;
    private final Compaction compaction;

    /** The segments when the task began. Only the owner may use them. */
    private final List<LogSegment> segments;

    CompactionTask(Path logDir, String name, Compaction compaction, List<LogSegment> segments) {
        this.logDir = logDir;
        this.name = name;
        this.compaction = compaction;
        this.segments = List.copyOf(segments);
    }

    /** The result of a step, for the owner to act on. */
    public sealed interface Step {
        /** The files of a new segment are ready to replace old segments. Another step follows. */
        record Swap(Compaction.CleanedGroup group) implements Step {}

        /** The log is compacted up to an offset. */
        record Done(long cleanedOffset, CompactionCount count) implements Step {}

        /** The task was cancelled because the log has changed. */
        record Cancelled() implements Step {}

        /** The disk or the memory is full, or too many files are open. */
        record Full(Throwable full) implements Step {}

        /** The log is damaged and cannot be compacted. */
        record Damaged(Throwable damage) implements Step {}
    }

    /**
     * Runs until the owner has something to do.
     *
     * @throws StorageFailure when the disk refuses
     */
    public Step next() {
        try {
            Optional<Compaction.CleanedGroup> group = compaction.next();
            return group.isPresent()
                    ? new Step.Swap(group.get())
                    : new Step.Done(compaction.cleanedOffset(), compaction.count());
        } catch (Compaction.Cancelled cancelled) {
            return new Step.Cancelled();
        } catch (ShortageException | OutOfMemoryError full) {
            return new Step.Full(full);
        } catch (IOException refused) {
            if (compaction.isCancelled()) {
                // The files were deleted because the log has changed.
                return new Step.Cancelled();
            }
            return Damage.ofMissingFile(refused)
                    .map(damage -> new Step.Damaged(new CorruptLogException(damage)))
                    .orElseThrow(() -> new StorageFailure(logDir, "compacting " + name, refused));
        } catch (RuntimeException | Error damage) {
            // An unexpected error must not stop the cleaner thread, but this log is not compacted again.
            return compaction.isCancelled() ? new Step.Cancelled() : new Step.Damaged(damage);
        }
    }

    /** Asks the task to end soon. Any thread may call it. */
    public void cancel() {
        compaction.cancel();
    }

    public boolean isCancelled() {
        return compaction.isCancelled();
    }

    /** The progress towards {@link io.ottla.storage.compaction.DirtyRange#bytesToRead}. For the thread of {@link #next}. */
    public long readBytes() {
        return compaction.readBytes();
    }

    /** True if the segment was in the log when the task began. */
    boolean covers(LogSegment segment) {
        int index = Collections.binarySearch(segments, segment, Comparator.comparingLong(LogSegment::baseOffset));
        return index >= 0 && segments.get(index) == segment;
    }
}
