package io.ottla.storage.log;

import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The batches that a log will write together. They have their offsets already. {@link AppendMemory} lends an instance
 * to one log after the other. Used by the thread that owns these logs.
 */
final class StagedBatches {
    /** For every log without staged batches. Nothing is ever added to this instance. */
    static final StagedBatches NONE = new StagedBatches();

    private ByteBuffer[] buffers = new ByteBuffer[8];
    private int[] starts = new int[8];
    private int count;
    private long bytes;

    /** The first batches are copies, which no longer need the memory of their senders. */
    private int copies;

    /** Adds the batch between the position and the limit of {@code buffer}. It must stay unchanged until the write. */
    void add(ByteBuffer buffer) {
        if (count == buffers.length) {
            buffers = Arrays.copyOf(buffers, count * 2);
            starts = Arrays.copyOf(starts, count * 2);
        }
        buffers[count] = buffer;
        starts[count] = buffer.position();
        count++;
        bytes += buffer.remaining();
    }

    boolean isEmpty() {
        return count == 0;
    }

    int count() {
        return count;
    }

    long bytes() {
        return bytes;
    }

    /** The buffers of the batches. Only the first {@link #count} elements are in use. */
    ByteBuffer[] buffers() {
        return buffers;
    }

    /** Points {@code view} at a batch. This also works after the write, which moves the buffers' positions. */
    RecordBatch view(RecordBatch view, int index) {
        return view.wrap(buffers[index], starts[index]);
    }

    boolean borrowsBuffers() {
        return copies < count;
    }

    /** Replaces the senders' buffers by copies. */
    void copyBorrowed() {
        for (; copies < count; copies++) {
            ByteBuffer borrowed = buffers[copies];
            buffers[copies] =
                    ByteBuffer.allocate(borrowed.remaining()).put(borrowed).flip();
            starts[copies] = 0;
        }
    }

    /** Removes the first batches, which are copies with {@code removedBytes} together. */
    void removeFirst(int removed, long removedBytes) {
        System.arraycopy(buffers, removed, buffers, 0, count - removed);
        System.arraycopy(starts, removed, starts, 0, count - removed);
        Arrays.fill(buffers, count - removed, count, null);
        count -= removed;
        copies -= removed;
        bytes -= removedBytes;
    }

    /** Removes all batches. */
    void clear() {
        Arrays.fill(buffers, 0, count, null);
        count = 0;
        copies = 0;
        bytes = 0;
    }
}
