package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * A message of format v0 or v1. Brokers wrote these formats before Kafka 0.11 introduced batches. The log of an old
 * broker may begin with legacy messages. Clients can still read them.
 *
 * <pre>
 *    0 int64 offset; a compressed message has the offset of its last inner message
 *    8 int32 length of all that follows
 *   12 int32 CRC-32 of all that follows
 *   16 int8  magic
 *   17 int8  attributes
 *   18 int64 timestamp (v1 only)
 *      key and value, each with an int32 length
 * </pre>
 */
public final class LegacyMessage {
    /** Bytes up to and including the magic byte, which tells the format. */
    public static final int UP_TO_MAGIC = 17;

    /** The smallest length that a message can state. */
    public static final int V0_LENGTH_MIN = 14;

    private static final int CRC_AT = 12;
    private static final int MAGIC_AT = 16;
    private static final int ATTRIBUTES_AT = 17;
    private static final int COMPRESSION_MASK = 0x07;
    private static final int TIMESTAMP_AT = 18;
    private static final int V1_LENGTH_MIN = 22;
    private static final int BLOCK_BYTES = 16 * 1024;

    private LegacyMessage() {}

    /** True if the magic byte is that of a legacy format. */
    public static boolean hasMagic(RecordBatch header) {
        return header.magic() == 0 || header.magic() == 1;
    }

    /** True if the message contains other messages, compressed. */
    public static boolean isCompressed(ByteBuffer message) {
        return (message.get(ATTRIBUTES_AT) & COMPRESSION_MASK) != 0;
    }

    /** The timestamp; -1 in format v0. A compressed message has the largest timestamp of its inner messages. */
    public static long timestamp(ByteBuffer message) {
        return message.get(MAGIC_AT) == 0 ? RecordBatch.NO_TIMESTAMP : message.getLong(TIMESTAMP_AT);
    }

    /**
     * Checks the length and the CRC of the message at {@code position}. If they are right, returns a batch header with
     * the offset, length and timestamp of the message. So callers can treat the message as a batch of one record.
     */
    static Optional<RecordBatch> read(LogFile file, long position, long end) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(TIMESTAMP_AT + Long.BYTES);
        file.read(position, start);
        int length = start.getInt(RecordBatch.LENGTH_PREFIX_SIZE - Integer.BYTES);
        byte magic = start.get(MAGIC_AT);
        if (length < (magic == 0 ? V0_LENGTH_MIN : V1_LENGTH_MIN)
                || length > end - position - RecordBatch.LENGTH_PREFIX_SIZE
                || !hasCrc(start.getInt(CRC_AT), file, position + MAGIC_AT, length - Integer.BYTES)) {
            return Optional.empty();
        }
        return Optional.of(header(start.getLong(0), length, timestamp(start)));
    }

    /** The header that {@link #read} gives a legacy message. A batch of the current format is returned as it is. */
    public static RecordBatch headerOf(RecordBatch stored) {
        return hasMagic(stored) ? header(stored.baseOffset(), stored.length(), timestamp(stored.bytes())) : stored;
    }

    /** False if the file ends within these bytes, or has a bad sector there. */
    private static boolean hasCrc(int stated, LogFile file, long from, int count) throws IOException {
        CRC32 crc = new CRC32();
        ByteBuffer block = ByteBuffer.allocate(Math.min(count, BLOCK_BYTES));
        for (int done = 0; done < count; done += block.limit()) {
            block.clear().limit(Math.min(block.capacity(), count - done));
            if (file.read(from + done, block) < block.limit()) {
                return false;
            }
            crc.update(block.flip());
        }
        return (int) crc.getValue() == stated;
    }

    private static RecordBatch header(long offset, int length, long timestamp) {
        ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_SIZE);
        header.putLong(offset)
                .putInt(length)
                .putInt(RecordBatch.NO_LEADER_EPOCH)
                .put(RecordBatch.MAGIC);
        // CRC, attributes and last offset delta are 0.
        header.putInt(0).putShort((short) 0).putInt(0);
        header.putLong(timestamp).putLong(timestamp);
        header.putLong(RecordBatch.NO_PRODUCER_ID)
                .putShort(RecordBatch.NO_PRODUCER_EPOCH)
                .putInt(RecordBatch.NO_SEQUENCE)
                .putInt(1);
        return RecordBatch.at(header, 0);
    }
}
