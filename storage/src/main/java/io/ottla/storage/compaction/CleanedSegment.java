package io.ottla.storage.compaction;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FailedSyncException;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LegacyMessage;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.storage.segment.SegmentFileName.Stage;
import io.ottla.storage.segment.SegmentPages;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.LongConsumer;

/**
 * The new segment that compaction writes in place of old segments. It collects small batches and writes many at once.
 * Owned by a {@link Compaction}.
 */
final class CleanedSegment {
    private static final int OPEN_FILES_MAX = 4;

    private final Disk disk;
    private final Compaction.Plan plan;
    private final long baseOffset;
    private final int bufferBytes;
    private final LongConsumer onWritten;
    private final RecordBatch view = new RecordBatch();
    /** Null until {@link #create}. */
    private LogSegment segment;

    private ByteBuffer pending;

    /** True once a batch had no room. Later ones are dropped, so the segment must not be used. */
    private boolean isTooLarge;

    /** @param onWritten gets the number of bytes of each write to the log file; it may block to limit the rate */
    CleanedSegment(Disk disk, Compaction.Plan plan, long baseOffset, int bufferBytes, LongConsumer onWritten) {
        this.disk = disk;
        this.plan = plan;
        this.onWritten = onWritten;
        this.baseOffset = baseOffset;
        this.bufferBytes = bufferBytes;
    }

    boolean exists() {
        return segment != null;
    }

    /** Creates the files, which must precede the first batch. */
    void create() throws IOException {
        pending = ByteBuffer.allocate(Math.max(RecordBatch.HEADER_SIZE, bufferBytes));
        segment = LogSegment.createCleaned(new FilePool(disk, OPEN_FILES_MAX), plan.folder(), baseOffset, plan.nowMs());
    }

    void add(ByteBuffer batch) throws IOException {
        if (batch.remaining() > pending.remaining()) {
            writePending();
        }
        if (batch.remaining() > pending.capacity()) {
            write(batch);
        } else {
            pending.put(batch);
        }
    }

    void noteAborted(AbortedTransaction transaction) throws IOException {
        if (exists() && !isTooLarge) {
            segment.noteAborted(transaction);
        }
    }

    private void writePending() throws IOException {
        pending.flip();
        write(pending);
        pending.clear();
    }

    private void write(ByteBuffer batches) throws IOException {
        int size = batches.remaining();
        if (size == 0 || isTooLarge) {
            return;
        }
        if (size > plan.roomBytes().getAsLong()) {
            isTooLarge = true;
            // The coordinators get their room back while the rest of the group is read.
            delete();
            return;
        }
        // A tombstone grows when it gets its delete horizon, most of all in a legacy message.
        Invariant.check(size <= Integer.MAX_VALUE - segment.sizeBytes(), "a compacted segment stays below 2 GiB");
        int start = batches.position();
        int end = batches.limit();
        segment.write(new ByteBuffer[] {batches}, 1);
        onWritten.accept(size);
        for (int at = start; at < end; at += view.sizeInBytes()) {
            segment.noteAppended(
                    LegacyMessage.headerOf(view.wrap(batches, at)), plan.rules().indexIntervalBytes());
        }
        new SegmentPages(segment).wroteHistory(size);
    }

    /** Writes the remaining batches. Returns false if the disk had no room for all. */
    boolean fits() throws IOException {
        writePending();
        return !isTooLarge;
    }

    /** Forces all files of a segment that {@link #fits} to disk. */
    SegmentFacts finish() throws IOException {
        segment.finish();
        try {
            segment.force();
        } catch (FailedSyncException refused) {
            // The files are deleted, and the next compaction writes new ones.
            throw refused.getCause() instanceof ShortageException shortage ? shortage : refused;
        }
        // The pages will be found under the name that the swap gives them.
        Path swapped = plan.folder().resolve(SegmentFileName.of(baseOffset, Kind.LOG));
        disk.pages().readHistory(swapped, 0, segment.sizeBytes());
        segment.close();
        return segment.facts();
    }

    /** Deletes the files. Called when compaction was cancelled or has failed. */
    void delete() throws IOException {
        segment.close();
        for (Kind kind : Kind.values()) {
            if (kind == Kind.LOG || kind.isIndex()) {
                disk.delete(plan.folder().resolve(SegmentFileName.of(segment.baseOffset(), kind, Stage.CLEANED)));
            }
        }
    }
}
