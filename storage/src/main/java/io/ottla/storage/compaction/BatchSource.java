package io.ottla.storage.compaction;

import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.Damage;
import io.ottla.storage.segment.LegacyMessage;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.Bytes;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongConsumer;

/**
 * Reads the batches of a closed segment, one after the other, and checks their CRCs. Without the check, the new CRCs
 * that compaction writes would hide older damage. Damage below the log's start is skipped, since no repair covers it.
 * Owned by a {@link Compaction}.
 */
final class BatchSource {
    private final DiskFile file;
    private final Path path;
    private final int sizeBytes;
    private final long logStartOffset;
    private final long endOffset;
    private final LongConsumer onRead;
    private final PageCache pages;
    private final RecordBatch stored = new RecordBatch();
    private final int unpackedBytesMax;
    private Optional<RecordBatch> batch = Optional.empty();
    private ByteBuffer block;
    private int blockStart;
    private int next;
    private long nextOffset;
    private boolean hasSkipped;

    /** @param endOffset where the next segment begins */
    record Bounds(long logStartOffset, long endOffset) {}

    /** @param block the buffer to read into; replaced by a larger one if a batch does not fit */
    BatchSource(
            DiskFile file, Path path, SegmentFacts segment, Bounds bounds, ByteBuffer block, Compaction.Tools tools) {
        this.file = file;
        this.path = path;
        this.sizeBytes = segment.sizeBytes();
        this.nextOffset = segment.baseOffset();
        this.logStartOffset = bounds.logStartOffset();
        this.endOffset = bounds.endOffset();
        this.block = block.clear().limit(0);
        this.onRead = tools.throttle();
        this.pages = tools.disk().pages();
        this.unpackedBytesMax = tools.unpackedBytesMax();
    }

    /** Moves to the next batch; returns false at the end. */
    boolean advance() throws IOException {
        while (next < sizeBytes) {
            try {
                read();
                return true;
            } catch (CorruptLogException damage) {
                next = positionAfterDeleted().orElseThrow(() -> damage);
                hasSkipped = true;
                block.limit(0);
                blockStart = next;
            }
        }
        return false;
    }

    /** True if the segment has damage below the log's start, so that it must be replaced. */
    boolean hasSkipped() {
        return hasSkipped;
    }

    /** Where to go on, if the damaged batch surely lies below the log's start. Its own header cannot tell that. */
    private OptionalInt positionAfterDeleted() throws IOException {
        if (endOffset <= logStartOffset) {
            return OptionalInt.of(sizeBytes);
        }
        long after =
                (long) next + RecordBatch.LENGTH_PREFIX_SIZE + prefixAt(next).length();
        if (after <= next || after + RecordBatch.HEADER_SIZE > sizeBytes) {
            return OptionalInt.empty();
        }
        long baseOffset = prefixAt(after).baseOffset();
        return baseOffset > nextOffset && baseOffset <= logStartOffset
                ? OptionalInt.of((int) after)
                : OptionalInt.empty();
    }

    private RecordBatch prefixAt(long position) throws IOException {
        ByteBuffer prefix = ByteBuffer.allocate(RecordBatch.HEADER_SIZE);
        Sectors.readUpToError(file, position, prefix);
        return RecordBatch.at(prefix.clear(), 0);
    }

    private void read() throws IOException {
        loadStored();
        batch = upgraded();
        RecordBatch header = batch.orElseGet(() -> LegacyMessage.headerOf(stored));
        // The CRC does not cover the base offset.
        if (header.baseOffset() < nextOffset || header.lastOffsetDelta() < 0 || header.nextOffset() > endOffset) {
            throw damaged("its offsets are " + header.baseOffset() + " to " + header.lastOffset() + ", but only "
                    + nextOffset + " to " + (endOffset - 1) + " are possible");
        }
        nextOffset = header.nextOffset();
        next += stored.sizeInBytes();
    }

    private void loadStored() throws IOException {
        load(LegacyMessage.UP_TO_MAGIC);
        stored.wrap(block, next - blockStart);
        int length = stored.length();
        boolean isFramed = stored.magic() == RecordBatch.MAGIC
                ? length >= RecordBatch.HEADER_SIZE - RecordBatch.LENGTH_PREFIX_SIZE
                : LegacyMessage.hasMagic(stored) && length >= LegacyMessage.V0_LENGTH_MIN;
        if (!isFramed || length > sizeBytes - next - RecordBatch.LENGTH_PREFIX_SIZE) {
            throw damaged("its length is " + length + " and its magic " + stored.magic());
        }
        load(stored.sizeInBytes());
        stored.wrap(block, next - blockStart);
        if (!LegacyBatch.isIntact(stored)) {
            throw damaged("its CRC is wrong");
        }
    }

    private Optional<RecordBatch> upgraded() {
        try {
            return Optional.of(LegacyBatch.upgraded(stored, unpackedBytesMax));
        } catch (MalformedMessage unreadable) {
            return Optional.empty();
        }
    }

    /**
     * The current batch, whole, until the next {@link #advance}. A legacy message is converted to a batch. Empty if
     * that fails, because its content is invalid or too large.
     */
    Optional<RecordBatch> batch() {
        return batch;
    }

    /** The current batch or legacy message as it is in the file. A legacy message is smaller than its batch. */
    ByteBuffer storedBytes() {
        return stored.bytes();
    }

    /** The buffer in use. The next {@code BatchSource} can reuse it. */
    ByteBuffer block() {
        return block;
    }

    private void load(int count) throws IOException {
        if (block.limit() - (next - blockStart) >= count) {
            return;
        }
        if (block.capacity() < count) {
            block = Bytes.allocate(count);
        }
        block.clear().limit(Math.min(block.capacity(), sizeBytes - next));
        int read = Sectors.readUpToError(file, next, block);
        pages.readHistory(path, blockStart, next);
        onRead.accept(Math.max(0, read));
        block.flip();
        blockStart = next;
        if (block.limit() < count) {
            throw damaged(
                    next + read < file.size() && count <= sizeBytes - next
                            ? Damage.BAD_SECTOR
                            : "the file ends within it");
        }
    }

    private CorruptLogException damaged(String found) {
        // Only damage within the log leads to a repair.
        long offset = Math.max(nextOffset, logStartOffset);
        String description = "No good batch at position " + next + " of " + path + ": " + found;
        return new CorruptLogException(
                found.equals(Damage.BAD_SECTOR)
                        ? Damage.readErrorAt(offset, description)
                        : Damage.at(offset, description));
    }
}
