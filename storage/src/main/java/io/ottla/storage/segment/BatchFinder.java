package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds batches in a segment's {@code .log} file: the offset index says where to start, and a scan finds the batch from
 * there. Each index entry holds the position and the last offset of a batch. Wrong entries are skipped. A
 * {@link LogSegment} makes one for each search, and passes the file's size to each call.
 *
 * <p>Older versions of Kafka wrote one entry for several batches. Such an entry has the position of the first batch,
 * and the last offset of the last batch.
 */
final class BatchFinder {
    private static final Logger LOG = LoggerFactory.getLogger(BatchFinder.class);
    /** After this many wrong entries in a row, the scan starts at the beginning of the file. */
    private static final int ENTRIES_TRIED_MAX = 4;

    private final LogFile log;
    private final SparseIndex offsets;
    private final long baseOffset;

    BatchFinder(LogFile log, SparseIndex offsets, long baseOffset) {
        this.log = log;
        this.offsets = offsets;
        this.baseOffset = baseOffset;
    }

    /**
     * The first batch whose last offset is {@code offset} or higher and whose largest timestamp is {@code timestamp} or
     * later.
     */
    Optional<BatchPlace> find(long offset, long timestamp, int sizeBytes) throws IOException {
        BatchScan scan = log.pool().scan();
        boolean found = start(scan, offset, sizeBytes);
        while (found && (scan.batch().lastOffset() < offset || scan.batch().maxTimestamp() < timestamp)) {
            found = scan.advance();
        }
        if (scan.damage() != null && (!found || scan.batch().baseOffset() > offset)) {
            throw new CorruptLogException(scan.skipped());
        }
        if (!found) {
            return Optional.empty();
        }
        RecordBatch batch = scan.batch();
        return Optional.of(new BatchPlace(scan.position(), scan.endPosition(), batch.baseOffset(), batch.lastOffset()));
    }

    SparseIndex index() {
        return offsets;
    }

    /** See {@link LogSegment#walk}. */
    boolean walk(long offset, int sizeBytes, Predicate<BatchOutline> goesOn) throws IOException {
        if (find(offset, Long.MIN_VALUE, sizeBytes).isEmpty()) {
            return false;
        }
        // The search has left the pool's scan at the batch that it found.
        BatchScan scan = log.pool().scan();
        long dueOffset = offset;
        boolean hasBatch = true;
        while (hasBatch && goesOn.test(BatchOutline.of(scan.batch(), scan.position(), dueOffset))) {
            dueOffset = scan.nextOffset();
            hasBatch = scan.advance() && scan.damage() == null;
        }
        return true;
    }

    /** A copy of the header of the batch that includes {@code offset}; empty in a gap, and in damage. */
    Optional<RecordBatch> headerAt(long offset, int sizeBytes) throws IOException {
        BatchScan scan = log.pool().scan();
        boolean found = start(scan, offset, sizeBytes);
        while (found && scan.batch().lastOffset() < offset) {
            found = scan.advance();
        }
        return found && scan.batch().baseOffset() <= offset ? Optional.of(scan.copyOfBatch()) : Optional.empty();
    }

    /** A copy of the header of the last good batch that begins before {@code offset}. */
    Optional<RecordBatch> headerBefore(long offset, int sizeBytes) throws IOException {
        BatchScan scan = log.pool().scan();
        Optional<RecordBatch> last = Optional.empty();
        for (boolean found = start(scan, offset - 1, sizeBytes);
                found && scan.batch().baseOffset() < offset;
                found = scan.advance()) {
            last = Optional.of(scan.copyOfBatch());
        }
        return last;
    }

    /** The offset after the last batch. */
    long nextOffset(int sizeBytes) throws IOException {
        BatchScan scan = log.pool().scan();
        boolean found = start(scan, Long.MAX_VALUE, sizeBytes);
        while (found) {
            found = scan.advance();
        }
        if (scan.damage() != null) {
            throw new CorruptLogException(scan.skipped());
        }
        return scan.nextOffset();
    }

    /**
     * Moves {@code scan} to a batch that ends at {@code offset} or before. If there is none, moves it to the first
     * batch. Returns false if the file has no batch.
     */
    boolean start(BatchScan scan, long offset, int sizeBytes) throws IOException {
        int entry = offsets.floor(offset - baseOffset);
        scan.start(log, sizeBytes, BatchScan.Bounds.ofFlushed(baseOffset));
        for (int tried = entry; tried >= 0 && tried > entry - ENTRIES_TRIED_MAX; tried--) {
            if (baseOffset + offsets.key(tried) <= offset && leadsTo(scan, tried, sizeBytes)) {
                return true;
            }
        }
        scan.start(log, sizeBytes, BatchScan.Bounds.ofFlushed(baseOffset));
        return scan.advance();
    }

    /** True if the index entry is right; {@code scan} is then at the entry's batch. */
    private boolean leadsTo(BatchScan scan, int entry, int sizeBytes) throws IOException {
        int position = offsets.value(entry);
        long lastOffset = baseOffset + offsets.key(entry);
        if (position >= 0 && position < sizeBytes) {
            scan.skipTo(position, lastOffset);
            if (scan.advance() && scan.position() == position && reaches(scan, lastOffset)) {
                return true;
            }
            if (scan.isReadError()) {
                return false;
            }
        }
        LOG.warn(
                "Entry {} of {} is wrong: no batch up to offset {} is at position {}. Trying an earlier entry",
                entry,
                offsets.file().path(),
                lastOffset,
                position);
        return false;
    }

    /** Moves on to the batch that ends at {@code lastOffset}. If there is none, the entry or a batch has a wrong offset. */
    private static boolean reaches(BatchScan scan, long lastOffset) throws IOException {
        boolean found = true;
        while (found && scan.batch().lastOffset() < lastOffset) {
            found = scan.advance();
        }
        return found && scan.batch().lastOffset() == lastOffset;
    }
}
