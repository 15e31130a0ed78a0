package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Steps through the batches of a {@code .log} file. Small batches are read many at a time. For use by one thread.
 *
 * <ul>
 *   <li>Of flushed batches, the scan normally reads only the headers. It also checks the CRC of control batches, of
 *       batches whose offsets are out of order, and of those that a visitor doubts. It skips damaged bytes, and {@link #damage} describes the damage.
 *   <li>Batches that may be unflushed are checked whole. The scan ends at the first one that is incomplete, damaged or
 *       out of order, unless all writes were kept, or the damage is known.
 *   <li>A batch is also damaged if the scan needs bytes of it that lie in a bad sector.
 * </ul>
 *
 * <pre>{@code
 * scan.start(file, sizeBytes, bounds);
 * while (scan.advance()) {
 *     use(scan.batch(), scan.position());
 * }
 * }</pre>
 */
final class BatchScan {
    private static final Logger LOG = LoggerFactory.getLogger(BatchScan.class);
    private static final int CRC_START = 21;
    /** The number of bytes to read at once where only the headers of large batches are needed. */
    private static final int HEADERS_BYTES = 4 * 1024;
    /** The length field of a marker is 66. After a compaction, its timestamp takes up to 9 more bytes. */
    private static final int MARKER_LENGTH_MAX = 75;

    private static final long NONE = Long.MIN_VALUE;

    private final ByteBuffer block;
    /** A copy of the header, since checking a large batch overwrites the block. */
    private final ByteBuffer header = ByteBuffer.allocate(RecordBatch.HEADER_SIZE);

    private final CRC32C crc = new CRC32C();
    private final RecordBatch batch = new RecordBatch();
    /** The batch after the current one. */
    private final RecordBatch follower = new RecordBatch();

    private LogFile file;
    private long sizeBytes;
    private Bounds bounds;
    private LongUnaryOperator knownDamageEnd = offset -> 0;
    private boolean passesBadSectors;
    private long blockStart;
    /** True if the block ends early, before a bad sector. */
    private boolean isBlockBeforeBadSector;

    private long position;
    private long next;
    private long nextOffset;
    /** The last offset of the next batch, from the offset index. {@link #NONE} if the index was not used. */
    private long knownOffset;
    /** True if the current batch is large and only its header is needed. The next read is then short. */
    private boolean skipping;
    /** True if the CRC of the current batch is unchecked. */
    private boolean headerOnly;

    private long damagedAt;
    private long damagedOffset;
    private String damage;

    /**
     * The offsets that are possible in a file.
     *
     * @param firstOffset no batch begins before this offset
     * @param flushedOffset batches that end before this offset were flushed
     * @param keptOffset no write before this offset was lost, so the scan goes on after damage. At least {@code flushedOffset}
     * @param endOffset no batch ends after this offset
     */
    record Bounds(long firstOffset, long flushedOffset, long keptOffset, long endOffset) {
        /** The bounds of a file with trusted content. The content was flushed, or is still in the page cache. */
        static Bounds ofFlushed(long firstOffset) {
            return new Bounds(firstOffset, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE);
        }
    }

    /** Creates a scan that reads through {@code block}. */
    BatchScan(ByteBuffer block) {
        this.block = block;
    }

    /** Starts before the first batch of a file of {@code sizeBytes} bytes. */
    void start(LogFile file, long sizeBytes, Bounds bounds) {
        this.file = file;
        this.sizeBytes = sizeBytes;
        this.bounds = bounds;
        block.clear().limit(0);
        blockStart = 0;
        isBlockBeforeBadSector = false;
        skipping = false;
        damage = null;
        skipTo(0, NONE);
    }

    /**
     * Continues at {@code position}, where a batch begins according to the offset index.
     *
     * @param lastOffset the last offset of this batch according to the index
     */
    void skipTo(long position, long lastOffset) {
        next = position;
        nextOffset = bounds.firstOffset();
        knownOffset = lastOffset;
    }

    /** Lets the scan go on after bad sectors and {@linkplain BatchVisitor#knownDamageEnd known damage}. Neither is a sign of a lost write. */
    void passKnownDamage(LongUnaryOperator endAt, boolean withBadSectors) {
        knownDamageEnd = endAt;
        passesBadSectors = withBadSectors;
    }

    /** Moves to the next good batch; returns false when there is none. */
    boolean advance() throws IOException {
        damage = null;
        position = next;
        if (position >= sizeBytes) {
            return false;
        }
        String defect = findDefect();
        while (defect != null) {
            if (damage == null) {
                damagedAt = position;
                damagedOffset = nextOffset;
                damage = defect;
            }
            if (!passOver()) {
                position = damagedAt;
                next = sizeBytes;
                return false;
            }
            defect = findDefect();
        }
        next = position + batch.sizeInBytes();
        nextOffset = batch.nextOffset();
        knownOffset = NONE;
        return true;
    }

    /** Skips damaged bytes. Returns false if no kept batch follows; the scan then ends. */
    private boolean passOver() throws IOException {
        long keptOffset = passesBadSectors && isReadError()
                ? Long.MAX_VALUE
                : Math.max(bounds.keptOffset(), knownDamageEnd.applyAsLong(nextOffset));
        if (nextOffset >= keptOffset) {
            return false;
        }
        long offsetMax = Math.min(keptOffset, bounds.firstOffset() + Integer.MAX_VALUE);
        long good = new NextGoodBatch(file, sizeBytes, nextOffset, offsetMax).after(position);
        position = Math.max(position, good);
        return good >= 0;
    }

    /** Checks the batch at the position; returns what is wrong with it, or null. */
    private String findDefect() throws IOException {
        if (!load(position, LegacyMessage.UP_TO_MAGIC)) {
            return missingBytes("the file ends within a header");
        }
        batch.wrap(block, (int) (position - blockStart));
        if (batch.magic() != RecordBatch.MAGIC) {
            // A legacy message may be shorter than the header of a batch.
            return findLegacyDefect();
        }
        if (!load(position, RecordBatch.HEADER_SIZE)) {
            return missingBytes("the file ends within a header");
        }
        header.put(0, block, (int) (position - blockStart), RecordBatch.HEADER_SIZE);
        batch.wrap(header, 0);
        if (batch.length() < RecordBatch.HEADER_SIZE - RecordBatch.LENGTH_PREFIX_SIZE) {
            return "its length is " + batch.length();
        }
        if (batch.length() > sizeBytes - position - RecordBatch.LENGTH_PREFIX_SIZE) {
            return "the file ends within the batch";
        }
        // Control batches are checked whole, because producer state is built from their content.
        headerOnly = batch.lastOffset() < bounds.flushedOffset() && !batch.isControl() && !isMarker(batch);
        skipping = headerOnly && batch.sizeInBytes() > HEADERS_BYTES;
        if (!headerOnly && !isCrcValid()) {
            return crcDefect();
        }
        BatchFit fit = fit();
        if (fit != BatchFit.FITS && headerOnly && !isCrcValid()) {
            return crcDefect();
        }
        return switch (fit) {
            case FITS, NEXT_OUT_OF_ORDER, NOT_FOLLOWED -> checkBounds();
            case OUT_OF_ORDER, EITHER_OUT_OF_ORDER -> outOfOrder();
        };
    }

    private String missingBytes(String otherwise) {
        return isBlockBeforeBadSector ? Damage.BAD_SECTOR : otherwise;
    }

    /** Called after {@link #isCrcValid} has failed. It leaves an empty block if it could not read the whole batch. */
    private String crcDefect() {
        return block.limit() == 0 ? missingBytes("the file ends within the batch") : "its CRC is wrong";
    }

    private String findLegacyDefect() throws IOException {
        headerOnly = false;
        Optional<RecordBatch> message =
                LegacyMessage.hasMagic(batch) ? LegacyMessage.read(file, position, sizeBytes) : Optional.empty();
        if (message.isEmpty()) {
            return "its format is v" + batch.magic();
        }
        header.put(0, message.get().buffer(), 0, RecordBatch.HEADER_SIZE);
        batch.wrap(header, 0);
        return BatchFit.isInOrder(batch, nextOffset) ? checkBounds() : outOfOrder();
    }

    private BatchFit fit() throws IOException {
        long after = position + batch.sizeInBytes();
        long dueOffset = knownOffset != NONE && batch.lastOffset() == knownOffset ? batch.baseOffset() : nextOffset;
        if (after < sizeBytes && load(after, RecordBatch.HEADER_SIZE)) {
            return BatchFit.of(batch, dueOffset, follower.wrap(block, (int) (after - blockStart)));
        }
        if (!BatchFit.isInOrder(batch, dueOffset)) {
            return BatchFit.OUT_OF_ORDER;
        }
        return after == sizeBytes ? BatchFit.FITS : BatchFit.NOT_FOLLOWED;
    }

    /** Checks the offsets of a batch that is in order; returns what is wrong with them, or null. */
    private String checkBounds() {
        boolean within = batch.nextOffset() <= bounds.endOffset()
                && batch.lastOffset() - bounds.firstOffset() <= Integer.MAX_VALUE;
        return within
                ? null
                : "its offsets are " + batch.baseOffset() + " to " + batch.lastOffset()
                        + ", which is too high for this file";
    }

    private String outOfOrder() {
        return "its offsets are " + batch.baseOffset() + " to " + batch.lastOffset() + ", but " + nextOffset
                + " or higher was expected";
    }

    /**
     * The header of the current batch. {@link #advance} overwrites it. For a {@link LegacyMessage}, this is the header
     * of a batch with one record.
     */
    RecordBatch batch() {
        return batch;
    }

    /** Shows the current batch to {@code visitor}. */
    void show(LogSegment segment, BatchVisitor visitor) throws IOException {
        if (headerOnly && visitor.doubts(batch) && !isCrcValid()) {
            LOG.warn("{}", describe(position, "its CRC is wrong", batch.baseOffset(), batch.nextOffset()));
            visitor.passDamagedBatch(batch);
        } else {
            visitor.visit(segment, batch, position());
        }
    }

    /** A copy of {@link #batch}. */
    RecordBatch copyOfBatch() {
        return RecordBatch.at(ByteBuffer.wrap(header.array().clone()), 0);
    }

    /** The position of the current batch. After the last batch, the position where it ends. */
    int position() {
        return (int) position;
    }

    /** True unless the next header fits the offset and the epoch of the current batch, or a good batch follows. */
    boolean isUnconfirmed() throws IOException {
        if (next >= sizeBytes || !load(next, LegacyMessage.UP_TO_MAGIC)) {
            return true;
        }
        RecordBatch after = follower.wrap(block, (int) (next - blockStart));
        return after.baseOffset() < nextOffset
                || (after.partitionLeaderEpoch() < batch.partitionLeaderEpoch() && !isFollowedByGoodBatch());
    }

    private boolean isFollowedByGoodBatch() throws IOException {
        BatchScan ahead = new BatchScan(ByteBuffer.allocate(HEADERS_BYTES));
        ahead.start(file, sizeBytes, bounds);
        ahead.passKnownDamage(knownDamageEnd, passesBadSectors);
        ahead.next = next;
        ahead.nextOffset = nextOffset;
        return ahead.advance();
    }

    /** The position where the current batch ends. */
    int endPosition() {
        return (int) next;
    }

    /** The offset after the last good batch. */
    long nextOffset() {
        return nextOffset;
    }

    /** The damage just before the current batch, or at the end; null when there is none. */
    String damage() {
        return damage;
    }

    /** True if the last {@link #damage} begins with a bad sector. */
    boolean isReadError() {
        return Damage.BAD_SECTOR.equals(damage);
    }

    /** Passes the last {@link #damage} and its markers to {@code visitor}, as far as they lie between these offsets. */
    void reportDamage(long from, long to, BatchVisitor visitor) throws IOException {
        if (damage != null) {
            Damage skipped = skipped();
            visitor.passDamage(Math.max(from, skipped.fromOffset()), Math.min(to, skipped.toOffset()));
            reportDamagedMarkers(from, to, visitor);
        }
    }

    /**
     * Passes the transaction markers in the last {@link #damage} to {@code visitor}. The header of a damaged marker
     * usually still names the producer. Only reports offsets from {@code from} to {@code to} (exclusive).
     */
    void reportDamagedMarkers(long from, long to, BatchVisitor visitor) throws IOException {
        if (damage == null) {
            return;
        }
        long end = position > damagedAt ? position : next;
        long offset = damagedOffset;
        RecordBatch damaged = readHeader(damagedAt);
        long at = damagedAt;
        while (at < end && offset < to && isPlausible(damaged)) {
            if (offset >= from && isMarker(damaged)) {
                visitor.passDamagedMarker(damaged.producerId(), offset);
            }
            at += (long) RecordBatch.LENGTH_PREFIX_SIZE + damaged.length();
            offset += damaged.lastOffsetDelta() + 1L;
            damaged = readHeader(at);
        }
    }

    /** All fields are 0 if a bad sector hides some. */
    RecordBatch readHeader(long at) throws IOException {
        ByteBuffer start = ByteBuffer.allocate(RecordBatch.HEADER_SIZE);
        boolean isWhole = file.read(at, start) == start.capacity() || !file.hasBadSectorAt(at + start.position());
        return RecordBatch.at(isWhole ? start : ByteBuffer.allocate(RecordBatch.HEADER_SIZE), 0);
    }

    private static boolean isPlausible(RecordBatch damaged) {
        return damaged.magic() == RecordBatch.MAGIC
                && damaged.length() >= RecordBatch.HEADER_SIZE - RecordBatch.LENGTH_PREFIX_SIZE
                && damaged.lastOffsetDelta() >= 0;
    }

    /**
     * True for the header of a transaction marker, even with one flipped bit. Other batches differ in two points or more:
     * a producer's has a sequence, and a coordinator's is larger.
     */
    private static boolean isMarker(RecordBatch header) {
        int differences = (header.isControl() ? 0 : 1)
                + (header.isTransactional() ? 0 : 1)
                + (header.length() <= MARKER_LENGTH_MAX ? 0 : 1)
                + Integer.bitCount(header.baseSequence() ^ RecordBatch.NO_SEQUENCE)
                + Integer.bitCount(header.recordCount() ^ 1);
        return differences <= 1;
    }

    /** The records in the last {@link #damage}, which was skipped. */
    Damage skipped() {
        long toOffset = position > damagedAt ? batch.baseOffset() : Damage.SEGMENT_END;
        return new Damage(damagedOffset, toOffset, file.describeDamage(damagedAt, damage), isReadError());
    }

    /** The position where the damage begins. */
    int damagedAt() {
        return (int) damagedAt;
    }

    /**
     * Describes the damage in a line for the log.
     *
     * @param untilOffset the offset of the next good record
     */
    String describeDamage(long untilOffset) {
        return describe(damagedAt, damage, damagedOffset, untilOffset);
    }

    private String describe(long at, String defect, long fromOffset, long untilOffset) {
        return file.path() + " is damaged at position " + at + ": " + defect + ". The records from offset " + fromOffset
                + " to " + (untilOffset - 1) + " cannot be read";
    }

    /**
     * Makes sure that the block has {@code count} bytes of the file, beginning at {@code from}. Returns false if the
     * file ends before that, or has a bad sector there.
     */
    private boolean load(long from, int count) throws IOException {
        if (from < blockStart || block.limit() - (from - blockStart) < count) {
            readBlock(from, skipping ? HEADERS_BYTES : block.capacity());
        }
        return block.limit() - (from - blockStart) >= count;
    }

    private void readBlock(long from, int most) throws IOException {
        block.clear().limit((int) Math.min(Math.min(most, block.capacity()), sizeBytes - from));
        int count = file.read(from, block);
        isBlockBeforeBadSector = block.hasRemaining() && file.hasBadSectorAt(from + count);
        block.flip();
        blockStart = from;
    }

    private boolean isCrcValid() throws IOException {
        crc.reset();
        long at = position + CRC_START;
        long end = position + batch.sizeInBytes();
        while (at < end) {
            int inBlock = (int) (at - blockStart);
            if (inBlock < 0 || inBlock >= block.limit()) {
                readBlock(at, block.capacity());
                inBlock = 0;
                if (block.limit() == 0) {
                    break;
                }
            }
            int piece = (int) Math.min(end - at, block.limit() - inBlock);
            crc.update(block.slice(inBlock, piece));
            at += piece;
        }
        return at == end && (int) crc.getValue() == batch.crc();
    }
}
