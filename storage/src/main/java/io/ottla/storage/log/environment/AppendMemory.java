package io.ottla.storage.log.environment;

import io.ottla.wire.batch.RecordBatch;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Memory for appends, shared by all logs that one thread owns. A log borrows memory when it stages a batch, and returns
 * it after the write. Idle logs need none.
 */
public final class AppendMemory {
    private final Queue<StagedBatches> free = new ArrayDeque<>();
    private final RecordBatch incoming = new RecordBatch();
    private final RecordBatch written = new RecordBatch();

    /** Lends an empty list to a log that has nothing staged yet. {@link #giveBack} returns it. */
    public StagedBatches take() {
        StagedBatches used = free.poll();
        return used == null ? new StagedBatches() : used;
    }

    public void giveBack(StagedBatches staged) {
        staged.clear();
        free.add(staged);
    }

    /** A view of the batch that is being staged, for use within one call. */
    public RecordBatch incoming() {
        return incoming;
    }

    /** A view of a batch that was written, for use within one call. */
    public RecordBatch written() {
        return written;
    }
}
