package io.ottla.wire.batch;

import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;

/**
 * Finds the complete batches in a buffer, from its position to its limit. Does not check their CRCs. For use by one
 * thread.
 *
 * <pre>{@code
 * BatchCursor cursor = new BatchCursor(bytes);
 * while (cursor.advance()) {
 *     use(cursor.batch());   // the same view each time
 * }
 * }</pre>
 *
 * <p>A fetch returns a limited number of bytes, so its last batch may be cut off. The cursor stops before an incomplete
 * batch, as Kafka does. Then {@link #remaining} is not zero.
 */
public final class BatchCursor {
    /** The smallest {@code length} of any format: a v0 message without key and value. */
    private static final int SMALLEST_LENGTH = 14;

    private static final int UP_TO_MAGIC = RecordBatch.MAGIC_AT + 1;

    private final ByteBuffer buffer;
    private final RecordBatch batch = new RecordBatch();
    private int next;

    public BatchCursor(ByteBuffer buffer) {
        this.buffer = buffer;
        this.next = buffer.position();
    }

    /** Tells if the buffer's first batch states a possible length, and has that many bytes. */
    public static boolean hasCompleteBatch(ByteBuffer buffer) {
        int left = buffer.remaining() - RecordBatch.LENGTH_PREFIX_SIZE;
        int length = left < 0 ? 0 : buffer.getInt(buffer.position() + RecordBatch.LENGTH);
        return length >= SMALLEST_LENGTH && length <= left;
    }

    /**
     * Moves to the next batch.
     *
     * @return false when there is no further complete batch
     * @throws MalformedMessage when the next bytes have an impossible size or an unknown format
     */
    public boolean advance() {
        int left = remaining();
        if (left < RecordBatch.LENGTH_PREFIX_SIZE) {
            return false;
        }
        int length = buffer.getInt(next + RecordBatch.LENGTH);
        if (length < SMALLEST_LENGTH) {
            throw new MalformedMessage("a batch of " + length + " bytes is smaller than the smallest possible one");
        }
        if (left < UP_TO_MAGIC) {
            return false;
        }
        byte magic = buffer.get(next + RecordBatch.MAGIC_AT);
        if (magic < 0 || magic > RecordBatch.MAGIC) {
            throw new MalformedMessage("unknown message format with the magic byte " + magic);
        }
        if (left - RecordBatch.LENGTH_PREFIX_SIZE < length) {
            return false;
        }
        if (magic == RecordBatch.MAGIC && length < RecordBatch.HEADER_SIZE - RecordBatch.LENGTH_PREFIX_SIZE) {
            throw new MalformedMessage("a batch of " + length + " bytes is smaller than its own header");
        }
        batch.wrap(buffer, next);
        next += RecordBatch.LENGTH_PREFIX_SIZE + length;
        return true;
    }

    /**
     * A view of the current batch. The next {@link #advance} moves the view. A batch with a {@link RecordBatch#magic}
     * below {@link RecordBatch#MAGIC} has an old format. Only its offset, size and magic are readable.
     */
    public RecordBatch batch() {
        return batch;
    }

    /** The number of bytes after the current batch. */
    public int remaining() {
        return buffer.limit() - next;
    }
}
