package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Searches a damaged {@code .log} file for the next place from which it can be read again: a batch with a good CRC,
 * followed by another batch or the end of the file. An instance serves one search.
 */
final class NextGoodBatch {
    private static final int BLOCK_BYTES = 64 * 1024;
    private static final int CRC_START = 21;

    private final LogFile file;
    private final long end;
    private final long offsetMin;
    private final long offsetMax;
    private final RecordBatch batch = new RecordBatch();
    private final ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).limit(0);
    private long blockStart;

    /**
     * @param end the position where the search ends
     * @param offsetMin the lowest offset that the batch can begin with
     * @param offsetMax the highest offset that the batch can begin with
     */
    NextGoodBatch(LogFile file, long end, long offsetMin, long offsetMax) {
        this.file = file;
        this.end = end;
        this.offsetMin = offsetMin;
        this.offsetMax = offsetMax;
    }

    /**
     * Returns the position of the next good batch; -1 when there is none.
     *
     * <p>First looks where the damaged batch should end. This skips its records, whose values may look like batches. If
     * no good batch begins there, looks at every readable position after {@code damaged}.
     */
    long after(long damaged) throws IOException {
        if (load(damaged)) {
            long next = damaged + RecordBatch.LENGTH_PREFIX_SIZE + batch.length();
            if (next > damaged && isGood(next)) {
                return next;
            }
        }
        long position = damaged + 1;
        while (end - position >= LegacyMessage.UP_TO_MAGIC) {
            if (!load(position)) {
                position = file.nextReadable(blockStart + block.limit(), end);
            } else if (isGood(position)) {
                return position;
            } else {
                position++;
            }
        }
        return -1;
    }

    /** True if a good batch is at the position, followed by the end or by another batch, which may be torn. */
    private boolean isGood(long position) throws IOException {
        if (!load(position) || batch.baseOffset() < offsetMin || batch.baseOffset() > offsetMax) {
            return false;
        }
        if (LegacyMessage.hasMagic(batch)) {
            // The length is checked first, since it quickly rules out zeros. A preallocated file can have a GB of them.
            return batch.length() >= LegacyMessage.V0_LENGTH_MIN
                    && LegacyMessage.read(file, position, end).isPresent();
        }
        if (!isPlausible(position, offsetMin)) {
            return false;
        }
        int stated = batch.crc();
        long nextOffset = batch.nextOffset();
        long next = position + batch.sizeInBytes();
        if (crcOf(position + CRC_START, next) != stated) {
            return false;
        }
        return end - next < RecordBatch.HEADER_SIZE
                || !load(next)
                || LegacyMessage.hasMagic(batch)
                || batch.baseOffset() == nextOffset
                || isPlausible(next, nextOffset);
    }

    private boolean isPlausible(long position, long dueOffset) {
        return batch.magic() == RecordBatch.MAGIC
                && batch.length() >= RecordBatch.HEADER_SIZE - RecordBatch.LENGTH_PREFIX_SIZE
                && batch.length() <= end - position - RecordBatch.LENGTH_PREFIX_SIZE
                && BatchFit.isInOrder(batch, dueOffset);
    }

    /**
     * Points {@link #batch} at the header at {@code position}; returns false when the file ends before the magic byte,
     * or the header reaches into a bad sector.
     * The header may be incomplete, since a legacy message can be shorter than the header of a batch.
     */
    private boolean load(long position) throws IOException {
        if (end - position < LegacyMessage.UP_TO_MAGIC || position < 0) {
            return false;
        }
        int wanted = (int) Math.min(RecordBatch.HEADER_SIZE, end - position);
        if (position < blockStart || position + wanted > blockStart + block.limit()) {
            block.clear().limit((int) Math.min(block.capacity(), end - position));
            file.read(position, block);
            block.flip();
            blockStart = position;
            if (block.limit() < wanted) {
                return false;
            }
        }
        batch.wrap(block, (int) (position - blockStart));
        return true;
    }

    private int crcOf(long from, long to) throws IOException {
        CRC32C crc = new CRC32C();
        ByteBuffer piece = ByteBuffer.allocate((int) Math.min(BLOCK_BYTES, to - from));
        for (long at = from; at < to; at += piece.limit()) {
            piece.clear().limit((int) Math.min(piece.capacity(), to - at));
            if (file.read(at, piece) < piece.limit()) {
                // The file is too short, or has a bad sector. This value differs from the CRC in the header.
                return ~batch.crc();
            }
            crc.update(piece.flip());
        }
        return (int) crc.getValue();
    }
}
