package io.ottla.storage.segment;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FileSteps;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The index files of one segment. The file {@code .index} finds records by offset, and {@code .timeindex} finds them by
 * time. The file {@code .txnindex} lists the segment's aborted transactions. Decides which batches get an entry. Used
 * by the {@link LogSegment} that it belongs to.
 */
final class SegmentIndexes {
    private static final long UNKNOWN = Long.MIN_VALUE;
    private static final int SCAN_BYTES = 16 * 1024;

    private final LogFile log;
    private final long baseOffset;
    private final SparseIndex offsets;
    private final SparseIndex times;
    /** Null while the segment has no aborted transactions, like most segments of most logs. */
    private TransactionIndex transactions;

    /** The next entry is due when a batch starts more than {@code index.interval.bytes} after this position. */
    private int countedFrom;

    private long maxTimestamp = UNKNOWN;
    private long maxTimestampOffset;

    /** True while {@link #maxTimestamp} comes from the appends of all batches, and not from the time index. */
    private boolean hasSeenAllBatches;

    /** True if read errors have hidden both the end of the time index and batches, so {@link #maxTimestamp} may be too low. */
    private boolean hasHiddenTimestamps;

    /** The indexes of the segment whose {@code .log} file is {@code log}. */
    SegmentIndexes(LogFile log, SegmentFacts facts) {
        this.log = log;
        this.baseOffset = facts.baseOffset();
        this.offsets = new SparseIndex(log.sibling(Kind.OFFSET_INDEX), IndexLayout.OFFSET, facts.offsetEntries());
        this.times = new SparseIndex(log.sibling(Kind.TIME_INDEX), IndexLayout.TIME, facts.timeEntries());
        this.countedFrom = countedFrom(facts.sizeBytes());
        this.hasSeenAllBatches = facts.sizeBytes() == 0 && facts.timeEntries() == 0;
        if (facts.abortedEntries() > 0) {
            this.transactions = new TransactionIndex(
                    log.sibling(Kind.TRANSACTION_INDEX), facts.abortedEntries(), facts.abortedChecksum());
        }
    }

    SparseIndex offsets() {
        return offsets;
    }

    SparseIndex times() {
        return times;
    }

    int abortedEntries() {
        return transactions == null ? 0 : transactions.entries();
    }

    int abortedChecksum() {
        return transactions == null ? 0 : transactions.checksum();
    }

    void create() throws IOException {
        offsets.file().create();
        times.file().create();
        transactionFile().delete();
    }

    /** Deletes the files that {@link #create} has made. */
    void delete() throws IOException {
        offsets.file().delete();
        times.file().delete();
    }

    // Appending.

    /** Notes a new batch at {@code position}. The batch gets an index entry if the last entry is far enough away. */
    void noteAppended(RecordBatch batch, int position, int indexIntervalBytes) throws IOException {
        noteTimestamp(batch);
        if (position - countedFrom > indexIntervalBytes) {
            offsets.append(batch.lastOffset() - baseOffset, position);
            indexMaxTimestamp();
            countedFrom = position;
        }
    }

    /** Keeps the batch's largest timestamp if it is the largest of the segment so far. */
    void noteTimestamp(RecordBatch batch) throws IOException {
        long timestamp = batch.maxTimestamp();
        if (timestamp > maxTimestamp()) {
            maxTimestamp = timestamp;
            maxTimestampOffset = batch.lastOffset();
        }
    }

    private void indexMaxTimestamp() throws IOException {
        long largest = maxTimestamp();
        long indexed = times.entries() == 0 ? RecordBatch.NO_TIMESTAMP : times.key(times.entries() - 1);
        if (largest > indexed) {
            times.append(largest, (int) (maxTimestampOffset - baseOffset));
        }
    }

    void noteAborted(AbortedTransaction transaction) throws IOException {
        transactions().append(transaction);
    }

    private TransactionIndex transactions() {
        if (transactions == null) {
            transactions = new TransactionIndex(log.sibling(Kind.TRANSACTION_INDEX), 0, 0);
        }
        return transactions;
    }

    /** Writes the entries that memory has no more room for. */
    void writeFull() throws IOException {
        offsets.writeIfFull();
        times.writeIfFull();
    }

    void writeLater(List<AbortedTransaction> aborted, BackgroundWrite write) {
        offsets.writeLater(write);
        times.writeLater(write);
        if (!aborted.isEmpty()) {
            transactions().appendLater(aborted, write);
        }
    }

    boolean haveRoomFor(int moreBatches, int bytesMax) {
        // The time index gets one more entry when the segment is finished.
        return (offsets.entries() + (long) moreBatches) * IndexLayout.OFFSET.entrySize() <= bytesMax
                && (times.entries() + moreBatches + 1L) * IndexLayout.TIME.entrySize() <= bytesMax;
    }

    /** Adds an entry for the largest timestamp, and cuts the files to their exact length. */
    void finish() throws IOException {
        indexMaxTimestamp();
        offsets.finish();
        times.finish();
    }

    void finishLater(BackgroundWrite write) throws IOException {
        indexMaxTimestamp();
        offsets.finishLater(write);
        times.finishLater(write);
        if (abortedEntries() > 0) {
            write.add(transactions.file().apart(Disk.Mode.WRITE, Fsync::once), () -> {});
        }
    }

    // Flushing.

    void force() throws IOException {
        List<PinnedFile> pinned = new ArrayList<>(3);
        try {
            pinUnforced(pinned);
            for (PinnedFile index : pinned) {
                index.force();
            }
        } catch (IOException refused) {
            noteUnforced();
            throw refused;
        } finally {
            pinned.forEach(PinnedFile::unpin);
        }
    }

    void pinUnforced(List<PinnedFile> pinned) throws IOException {
        offsets.pinUnforced(pinned);
        times.pinUnforced(pinned);
        if (abortedEntries() > 0) {
            pinned.add(transactions.file().opened().pin());
        }
    }

    void noteUnforced() {
        offsets.noteUnforced();
        times.noteUnforced();
    }

    // Finding.

    /** The last offset of the first indexed batch at {@code position} or later; empty when there is none. */
    Optional<Long> offsetBoundAt(long position) throws IOException {
        int above = offsets.floorByValue(position - 1) + 1;
        return above < offsets.entries() ? Optional.of(baseOffset + offsets.key(above)) : Optional.empty();
    }

    /** An offset where a search for {@code timestamp} can start. */
    long offsetFloorOf(long timestamp) throws IOException {
        int entry = times.floor(timestamp);
        return entry < 0 ? baseOffset : baseOffset + times.value(entry);
    }

    boolean knowsMaxTimestamp() {
        return maxTimestamp != UNKNOWN;
    }

    boolean hasSeenAllBatches() {
        return hasSeenAllBatches;
    }

    long maxTimestamp() throws IOException {
        if (maxTimestamp == UNKNOWN) {
            int last = times.entries() - 1;
            maxTimestamp = last < 0 ? RecordBatch.NO_TIMESTAMP : times.key(last);
            maxTimestampOffset = last < 0 ? baseOffset : baseOffset + times.value(last);
            hasHiddenTimestamps = false;
            if (times.hasUsedStandIn()) {
                readLaterTimestamps();
            }
        }
        return maxTimestamp;
    }

    /** A bad sector hides the end of the time index, so the batches must tell their largest timestamp. */
    private void readLaterTimestamps() throws IOException {
        BatchScan scan = new BatchScan(ByteBuffer.allocate(SCAN_BYTES));
        int sizeBytes = (int) log.remainingBytes();
        boolean found = new BatchFinder(log, offsets, baseOffset).start(scan, maxTimestampOffset, sizeBytes);
        boolean hasReadError = scan.isReadError();
        while (found) {
            noteTimestamp(scan.batch());
            found = scan.advance();
            hasReadError |= scan.isReadError();
        }
        hasHiddenTimestamps = hasReadError;
    }

    /** Like {@link #maxTimestamp}, but first reads the batches again that read errors have hidden. Too slow for appends. */
    long recheckedMaxTimestamp() throws IOException {
        if (knowsMaxTimestamp() && hasHiddenTimestamps) {
            readLaterTimestamps();
        }
        return maxTimestamp();
    }

    boolean hasHiddenTimestamps() {
        return hasHiddenTimestamps;
    }

    long maxTimestampOffset() throws IOException {
        maxTimestamp();
        return maxTimestampOffset;
    }

    /** Finds aborted transactions with records in a range. Returns true if later segments have no more of them. */
    boolean collectAborted(long from, long to, List<AbortedTransaction> found) throws IOException {
        return transactions != null && transactions.collect(from, to, found);
    }

    Optional<String> transactionDefect() throws IOException {
        return transactions == null ? Optional.empty() : transactions.defect(baseOffset);
    }

    // Removing.

    /**
     * Removes the entries of all batches that have an offset of {@code offset} or higher. The caller then calls
     * {@link #noteTimestamp} for each batch after the last entry.
     *
     * @param newSize how long the {@code .log} file will be
     */
    void truncateTo(long offset, int newSize, FileSteps steps) throws IOException {
        offsets.truncateTo(offsets.floor(offset - baseOffset - 1) + 1, steps);
        times.truncateTo(times.floorByValue(offset - baseOffset - 1) + 1, steps);
        if (transactions != null) {
            transactions.truncateTo(offset, steps);
        }
        countedFrom = countedFrom(newSize);
        hasSeenAllBatches = false;
        maxTimestamp = UNKNOWN;
    }

    /**
     * The position from which to measure the distance to the next index entry, after the segment was opened or cut.
     * Usually, this is the segment's end. For a segment without entries, it is the start, so that the segment gets an
     * entry even if the log is often reopened.
     */
    private int countedFrom(int sizeBytes) {
        return offsets.entries() == 0 ? 0 : sizeBytes;
    }

    /** Empties the files of the offset index and the time index. */
    void emptyFiles() throws IOException {
        offsets.clear();
        times.clear();
    }

    /**
     * Removes all entries; returns the aborted transactions that could be read. The files may have old entries until
     * {@link #finish}.
     */
    List<AbortedTransaction> rewind() throws IOException {
        offsets.rewind();
        times.rewind();
        List<AbortedTransaction> aborted = transactions == null ? List.of() : transactions.readable();
        new TransactionIndex(transactionFile(), 0, 0).clear();
        forgetEntries();
        return aborted;
    }

    /** Removes all entries from memory only. {@link #rewind} must follow before the next entry. */
    void forgetEntries() {
        offsets.forgetEntries();
        times.forgetEntries();
        transactionFile().close();
        transactions = null;
        countedFrom = 0;
        hasSeenAllBatches = false;
        maxTimestamp = UNKNOWN;
    }

    void markDeleted(List<Path> marked) throws IOException {
        for (LogFile file : List.of(offsets.file(), times.file(), transactionFile())) {
            file.markDeleted().ifPresent(marked::add);
        }
    }

    void close() {
        offsets.file().close();
        times.file().close();
        if (transactions != null) {
            transactions.file().close();
        }
    }

    /** The {@code .txnindex} file. Kafka leaves an empty one beside segments that have no aborted transactions. */
    private LogFile transactionFile() {
        return transactions == null ? log.sibling(Kind.TRANSACTION_INDEX) : transactions.file();
    }
}
