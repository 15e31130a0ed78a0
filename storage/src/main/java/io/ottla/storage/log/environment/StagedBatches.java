package io.ottla.storage.log.environment;

import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The batches that a log will write together. They have their offsets already. {@link AppendMemory} lends an instance
 * to one log after the other. Used by the thread that owns these logs.
 */
public final class StagedBatches {
    /** For every log without staged batches. Nothing is ever added to this instance. */
    public static final StagedBatches NONE = new StagedBatches();

    private ByteBuffer[] buffers = new ByteBuffer[8];
    private int[] starts = new int[8];
    private long[] endOffsets = new long[8];
    private final List<AbortedTransaction> aborted = new ArrayList<>(0);
    private int count;
    private long bytes;

    /** The first batches are copies, which no longer need the memory of their senders. */
    private int copies;

    /** The number of first batches that another thread writes. */
    private int lent;

    /** Adds the batch between the position and the limit of {@code buffer}. It must stay unchanged until the write. */
    public void add(ByteBuffer buffer, long endOffset) {
        if (count == buffers.length) {
            buffers = Arrays.copyOf(buffers, count * 2);
            starts = Arrays.copyOf(starts, count * 2);
            endOffsets = Arrays.copyOf(endOffsets, count * 2);
        }
        buffers[count] = buffer;
        starts[count] = buffer.position();
        endOffsets[count] = endOffset;
        count++;
        bytes += buffer.remaining();
    }

    /** Adds the transaction that the last batch aborts. */
    public void addAborted(AbortedTransaction transaction) {
        aborted.add(transaction);
    }

    /** The transactions that these batches abort, in the order of their markers. */
    public List<AbortedTransaction> aborted() {
        return aborted;
    }

    /** The offset after a batch. */
    public long endOffset(int index) {
        return endOffsets[index];
    }

    public boolean isEmpty() {
        return count == 0;
    }

    public int count() {
        return count;
    }

    public long bytes() {
        return bytes;
    }

    /** The buffers of the batches. Only the first {@link #count} elements are in use. */
    public ByteBuffer[] buffers() {
        return buffers;
    }

    /** Points {@code view} at a batch. This also works after the write, which moves the buffers' positions. */
    public RecordBatch view(RecordBatch view, int index) {
        return view.wrap(buffers[index], starts[index]);
    }

    /** The bytes of the first batches, which have {@code size} bytes together. This also works after the write. */
    public byte[] copyOfFirst(int size) {
        byte[] copy = new byte[size];
        for (int index = 0, at = 0; at < size; index++) {
            int length = buffers[index].limit() - starts[index];
            buffers[index].get(starts[index], copy, at, length);
            at += length;
        }
        return copy;
    }

    public boolean borrowsBuffers() {
        return copies < count;
    }

    /** Replaces the senders' buffers by copies. */
    public void copyBorrowed() {
        for (; copies < count; copies++) {
            ByteBuffer borrowed = buffers[copies];
            buffers[copies] =
                    ByteBuffer.allocate(borrowed.remaining()).put(borrowed).flip();
            starts[copies] = 0;
        }
    }

    /** Returns views of all batches for another thread, which writes them. */
    public ByteBuffer[] lend() {
        lent = count;
        return Arrays.stream(buffers, 0, count).map(ByteBuffer::duplicate).toArray(ByteBuffer[]::new);
    }

    public int lent() {
        return lent;
    }

    /** Removes the first batches, which have {@code removedBytes} together. */
    public void removeFirst(int removed, long removedBytes) {
        if (removed == count) {
            clear();
            return;
        }
        long endOffset = endOffsets[removed - 1];
        aborted.removeIf(transaction -> transaction.lastOffset() < endOffset);
        count -= removed;
        System.arraycopy(buffers, removed, buffers, 0, count);
        System.arraycopy(starts, removed, starts, 0, count);
        System.arraycopy(endOffsets, removed, endOffsets, 0, count);
        Arrays.fill(buffers, count, count + removed, null);
        copies -= removed;
        lent = 0;
        bytes -= removedBytes;
    }

    /** Removes all batches. */
    void clear() {
        Arrays.fill(buffers, 0, count, null);
        aborted.clear();
        count = 0;
        copies = 0;
        lent = 0;
        bytes = 0;
    }
}
