package io.ottla.storage.segment;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.FileSteps;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.retention.Retention;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.storage.segment.SegmentFileName.Stage;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One segment of a log: a {@code .log} file with the batches from {@link #baseOffset} on, and the index files that find
 * them. Batches are appended to the last segment of a log only. Owned by the log's thread.
 */
public final class LogSegment implements Retention.Segment, DatedSegment {
    private static final long UNKNOWN = Long.MIN_VALUE;
    private static final int LONG_SCAN_BYTES = 64 * 1024;

    private final long baseOffset;
    private final long createdMs;
    private final long rollJitterMs;
    private final LogFile log;
    private final SegmentIndexes indexes;
    private int sizeBytes;
    private long firstTimestamp = UNKNOWN;

    /** Null unless the segment has had a reader while it was active. */
    private LastBatches last;

    /**
     * Opens a segment without touching its files. {@code facts} holds the sizes of the files.
     *
     * @param createdMs when the segment was created, or opened after a restart
     * @param rollJitterMs how much earlier than {@code segment.ms} the segment is rolled
     */
    public LogSegment(FilePool pool, Path folder, SegmentFacts facts, long createdMs, long rollJitterMs) {
        this(pool, folder, facts, Stage.LIVE, createdMs, rollJitterMs);
    }

    LogSegment(FilePool pool, Path folder, SegmentFacts facts, Stage stage, long createdMs, long rollJitterMs) {
        this.baseOffset = facts.baseOffset();
        this.createdMs = createdMs;
        this.rollJitterMs = rollJitterMs;
        this.sizeBytes = facts.sizeBytes();
        this.log = new LogFile(pool, folder, new SegmentFileName(baseOffset, Kind.LOG, stage));
        this.indexes = new SegmentIndexes(log, facts);
    }

    LogFile file() {
        return log;
    }

    SegmentIndexes indexes() {
        return indexes;
    }

    BatchFinder batches() {
        return new BatchFinder(log, indexes.offsets(), baseOffset);
    }

    /** Creates the files of a new segment. */
    public static LogSegment create(FilePool pool, Path folder, long baseOffset, long nowMs, long rollJitterMs)
            throws IOException {
        LogSegment segment = withoutFiles(pool, folder, baseOffset, nowMs, rollJitterMs);
        segment.createFiles();
        return segment;
    }

    /** A new segment, which can be used after {@link #createFiles}. */
    public static LogSegment withoutFiles(FilePool pool, Path folder, long baseOffset, long nowMs, long rollJitterMs) {
        return new LogSegment(pool, folder, SegmentFacts.empty(baseOffset), nowMs, rollJitterMs);
    }

    /** Creates the {@code .cleaned} files of a segment that compaction writes to replace others. */
    public static LogSegment createCleaned(FilePool pool, Path folder, long baseOffset, long nowMs) throws IOException {
        LogSegment segment = new LogSegment(pool, folder, SegmentFacts.empty(baseOffset), Stage.CLEANED, nowMs, 0);
        segment.createFiles();
        return segment;
    }

    /** Any thread may call this. */
    public void createFiles() throws IOException {
        try {
            log.create();
            indexes.create();
        } catch (ShortageException shortage) {
            // The log goes on without this segment, so a restart must not find a part of it.
            log.delete();
            indexes.delete();
            throw shortage;
        }
    }

    @Override
    public long baseOffset() {
        return baseOffset;
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    public int offsetEntries() {
        return indexes.offsets().entries();
    }

    public int timeEntries() {
        return indexes.times().entries();
    }

    /** The facts that are needed to open the segment again without reading its files. */
    public SegmentFacts facts() {
        return new SegmentFacts(
                baseOffset,
                sizeBytes,
                indexes.offsets().inFile(),
                indexes.times().inFile(),
                indexes.abortedEntries(),
                indexes.abortedChecksum());
    }

    // Appending.

    /**
     * Writes batches to the end of the {@code .log} file in one call. Readers find them once {@link #noteAppended} has
     * been called for each.
     */
    public void write(ByteBuffer[] batches, int count) throws IOException {
        indexes.writeFull();
        log.write(sizeBytes, batches, 0, count);
    }

    /** Leaves {@link #noteAborted} and {@link #write} to another thread. */
    public void writeLater(ByteBuffer[] batches, List<AbortedTransaction> aborted, BackgroundWrite write)
            throws IOException {
        indexes.writeLater(aborted, write);
        write.addBatches(log, sizeBytes, batches);
    }

    /** Counts and indexes a batch that {@link #write} has written. Called for each batch in order. */
    public void noteAppended(RecordBatch batch, int indexIntervalBytes) throws IOException {
        if (sizeBytes == 0) {
            firstTimestamp = batch.maxTimestamp();
        }
        indexes.noteAppended(batch, sizeBytes, indexIntervalBytes);
        if (last != null) {
            last.add(batch, sizeBytes);
        }
        sizeBytes += batch.sizeInBytes();
    }

    /** Adds an aborted transaction, whose marker is in this segment, to the transaction index. */
    public void noteAborted(AbortedTransaction transaction) throws IOException {
        indexes.noteAborted(transaction);
    }

    // Rolling.

    /**
     * True if the segment can hold {@code lastOffset}: its files store offsets as 31 bits, counted from the base
     * offset.
     */
    public boolean canHold(long lastOffset) {
        long relative = lastOffset - baseOffset;
        return relative >= 0 && relative <= Integer.MAX_VALUE;
    }

    /** True if each index file stays within {@code bytesMax} when it gets an entry for each of {@code moreBatches}. */
    public boolean canIndex(int moreBatches, int bytesMax) {
        return indexes.haveRoomFor(moreBatches, bytesMax);
    }

    /** The time at which the segment was created, or opened after a restart. */
    public long createdMs() {
        return createdMs;
    }

    /** How much earlier than {@code segment.ms} the segment is rolled. */
    public long rollJitterMs() {
        return rollJitterMs;
    }

    @Override
    public long firstTimestamp() throws IOException {
        if (firstTimestamp == UNKNOWN) {
            BatchScan scan = log.pool().scan();
            if (!batches().start(scan, baseOffset - 1, sizeBytes)) {
                return RecordBatch.NO_TIMESTAMP;
            }
            firstTimestamp = scan.batch().maxTimestamp();
        }
        return firstTimestamp;
    }

    /** Completes the index files. Nothing is appended afterwards. */
    public void finish() throws IOException {
        last = null;
        indexes.finish();
    }

    /** Leaves {@link #finish} and {@link #forceIndexes} to another thread. */
    public void finishLater(BackgroundWrite write) throws IOException {
        indexes.finishLater(write);
        write.add(() -> {}, () -> last = null);
    }

    // Flushing.

    /** Forces all files of a finished segment to disk. */
    public void force() throws IOException {
        log.opened().force();
        forceIndexes();
    }

    /** Forces the index files of a finished segment to disk. */
    public void forceIndexes() throws IOException {
        indexes.force();
    }

    /** Opens the {@code .log} file. It stays open at least until the caller unpins it. */
    public PinnedFile pinLog() throws IOException {
        return log.opened().pin();
    }

    /**
     * Opens and pins the index files that are not on disk yet, and adds them to {@code pinned}. The caller forces and
     * unpins them, or calls {@link #noteIndexesUnforced} when it cannot.
     */
    public void pinIndexes(List<PinnedFile> pinned) throws IOException {
        indexes.pinUnforced(pinned);
    }

    /** Makes the next flush force the index files again. */
    public void noteIndexesUnforced() {
        indexes.noteUnforced();
    }

    // Finding.

    /** The first batch whose last offset is {@code offset} or higher; empty when the segment has none. */
    public Optional<BatchPlace> find(long offset) throws IOException {
        Optional<BatchPlace> known = last == null ? Optional.empty() : last.find(offset);
        return known.isPresent() ? known : find(offset, Long.MIN_VALUE);
    }

    /** Keeps the places of the last batches in memory from now on, until the segment is finished, cut or closed. */
    public void expectReaders() {
        if (last == null) {
            last = new LastBatches(baseOffset);
        }
    }

    /**
     * The first batch whose last offset is {@code offset} or higher and whose largest timestamp is {@code timestamp} or
     * later; empty when the segment has none.
     */
    public Optional<BatchPlace> find(long offset, long timestamp) throws IOException {
        return batches().find(offset, timestamp, sizeBytes);
    }

    /**
     * Shows {@code goesOn} the batches from the one that {@link #find(long)} returns, until it says no. The walk also
     * ends before damage. {@code goesOn} must not read from any log.
     *
     * @return false when the segment has no such batch
     */
    public boolean walk(long offset, Predicate<BatchOutline> goesOn) throws IOException {
        return batches().walk(offset, sizeBytes, goesOn);
    }

    /** The header of the batch that includes {@code offset}; empty in a gap, and in damage. */
    public Optional<RecordBatch> headerAt(long offset) throws IOException {
        return batches().headerAt(offset, sizeBytes);
    }

    /** The header of the last good batch that begins before {@code offset}. */
    public Optional<RecordBatch> headerBefore(long offset) throws IOException {
        return batches().headerBefore(offset, sizeBytes);
    }

    /** The position of the batch that {@link #find} finds; the end of the segment when there is none. */
    public int positionOf(long offset) throws IOException {
        return find(offset).map(BatchPlace::position).orElse(sizeBytes);
    }

    /**
     * Returns an offset that is higher than all offsets before {@code position}. Empty when the position lies after the
     * last index entry.
     */
    public Optional<Long> offsetBoundAt(long position) throws IOException {
        return indexes.offsetBoundAt(position);
    }

    /** An offset where a search for {@code timestamp} can start. All records before this offset are older. */
    public long offsetFloorOf(long timestamp) throws IOException {
        return indexes.offsetFloorOf(timestamp);
    }

    @Override
    public long maxTimestamp() throws IOException {
        return indexes.recheckedMaxTimestamp();
    }

    /** True if {@link #maxTimestamp} needs no read. */
    public boolean knowsMaxTimestamp() {
        return indexes.knowsMaxTimestamp();
    }

    /** True if read errors hide batches, which may be newer than the last result of {@link #maxTimestamp}. */
    public boolean hasHiddenTimestamps() {
        return indexes.hasHiddenTimestamps();
    }

    /** The last offset of the first batch that has the largest timestamp. */
    public long maxTimestampOffset() throws IOException {
        return indexes.maxTimestampOffset();
    }

    /** The largest timestamp. If the records have none, or read errors hide it, the file's last write counts too. */
    @Override
    public long newestMs() throws IOException {
        long largest = maxTimestamp();
        return largest >= 0 && !indexes.hasHiddenTimestamps()
                ? largest
                : Math.max(largest, log.pool().disk().stat(log.path()).modifiedMs());
    }

    /** False if the {@code .log} file is empty, or was deleted from outside. */
    public boolean hasStoredBytes() {
        return sizeBytes > 0 && !isRemoved();
    }

    /** True if the {@code .log} file was deleted from outside. The segment may still have the file open. */
    public boolean isRemoved() {
        try {
            return !log.pool().disk().exists(log.path());
        } catch (IOException unknown) {
            return false;
        }
    }

    /**
     * Finds the offset after the last batch, by reading the file.
     *
     * @throws CorruptLogException when a batch on the way is damaged
     */
    public long readNextOffset() throws IOException {
        return batches().nextOffset(sizeBytes);
    }

    /**
     * Shows {@code visitor} the headers of all batches that have offsets from {@code offset} to {@code endOffset}
     * (exclusive).
     */
    public void forEachBatch(long offset, long endOffset, BatchVisitor visitor) throws IOException {
        BatchScan scan =
                new BatchScan(ByteBuffer.allocate(Math.clamp(sizeBytes, RecordBatch.HEADER_SIZE, LONG_SCAN_BYTES)));
        boolean found = batches().start(scan, offset, sizeBytes);
        scan.reportDamage(offset, endOffset, visitor);
        while (found && scan.batch().baseOffset() < endOffset) {
            if (scan.batch().lastOffset() >= offset) {
                scan.show(this, visitor);
            }
            found = scan.advance();
            scan.reportDamage(offset, endOffset, visitor);
        }
    }

    /** Reads bytes of the {@code .log} file, up to its end or a bad sector; returns how many there were. */
    public int read(int position, ByteBuffer target) throws IOException {
        return log.read(position, target);
    }

    /** See {@link Sectors#readAround}. */
    public int readAround(int position, ByteBuffer target) throws IOException {
        return Sectors.readAround(log.opened().file(), position, target);
    }

    /**
     * Fills {@code target} with the batches from {@code offset} on, which begin at {@code position}.
     *
     * @throws CorruptLogException at a bad sector, and when the file is too short
     */
    public void readBatches(long offset, int position, ByteBuffer target) throws IOException {
        int end = position + log.read(position, target);
        if (target.hasRemaining()) {
            throw log.hasBadSectorAt(end)
                    ? new CorruptLogException(
                            Damage.readErrorAt(offset, log.describeDamage(position, Damage.BAD_SECTOR)))
                    : damagedAt(offset, position, "the file ends within it");
        }
    }

    /** The exception for a batch that is damaged on disk; {@code found} says what is wrong with it. */
    public CorruptLogException damagedAt(long offset, int position, String found) {
        return new CorruptLogException(Damage.at(offset, log.describeDamage(position, found)));
    }

    /**
     * Finds the aborted transactions that have records between the offsets {@code from} and {@code to} (exclusive), and
     * adds them to {@code found}.
     *
     * @return true if later segments need no search
     */
    public boolean collectAborted(long from, long to, List<AbortedTransaction> found) throws IOException {
        return indexes.collectAborted(from, to, found);
    }

    // Recovering.

    /**
     * Reads the whole segment and rebuilds its index files. Bytes after the last good batch stay in the file. If the
     * log ends with this segment, the caller cuts them off with {@link #cutOff}.
     *
     * @param flushedOffset batches that end before this offset were flushed. The others are checked whole
     * @param keptOffset damaged batches before this offset are skipped. Later writes may be lost, so recovery ends at the
     *     first damaged one
     * @param endOffset no batch of this segment ends after this offset
     * @param block memory to read through
     * @param visitor is shown the header of each good batch, and may call {@link #noteAborted}
     */
    public SegmentEnd recover(
            long flushedOffset,
            long keptOffset,
            long endOffset,
            int indexIntervalBytes,
            ByteBuffer block,
            BatchVisitor visitor)
            throws IOException {
        firstTimestamp = UNKNOWN;
        BatchScan.Bounds bounds = new BatchScan.Bounds(baseOffset, flushedOffset, keptOffset, endOffset);
        return new SegmentRecovery(this, log, indexes).run(bounds, indexIntervalBytes, block, visitor);
    }

    /** Empties the index files before {@link #recover}, so that the next start notices an interrupted rebuild. */
    public void emptyIndexes() throws IOException {
        indexes.emptyFiles();
    }

    /** True if the file of the offset index or of the time index has a bad sector. A write into it could fail. */
    public boolean hasBadIndexSector() throws IOException {
        return indexes.offsets().hasBadSector() || indexes.times().hasBadSector();
    }

    /** Reads the whole transaction index. Returns what is wrong with the index; empty when it is undamaged. */
    public Optional<String> transactionIndexDefect() throws IOException {
        return indexes.transactionDefect();
    }

    /** Cuts off the bytes after the last good batch that {@link #recover} has found. */
    public void cutOff(SegmentEnd end) throws IOException {
        Invariant.check(end.position() <= sizeBytes, "a cut shortens the segment", end.position(), sizeBytes);
        sizeBytes = end.position();
        log.cut(sizeBytes, FileSteps.AT_ONCE);
    }

    // Truncating and deleting.

    /** Removes all batches that have an offset of {@code offset} or higher. The files follow in {@code steps}. */
    public void truncateTo(long offset, FileSteps steps) throws IOException {
        last = null;
        int newSize = positionOf(offset);
        indexes.truncateTo(offset, newSize, steps);
        if (newSize < sizeBytes) {
            log.cut(newSize, steps);
            sizeBytes = newSize;
        }
        if (sizeBytes == 0) {
            firstTimestamp = UNKNOWN;
        }
        // The time index covers the batches up to the last entry of the offset index.
        BatchScan scan = log.pool().scan();
        boolean found = batches().start(scan, offset, sizeBytes);
        while (found) {
            indexes.noteTimestamp(scan.batch());
            found = scan.advance();
        }
    }

    /** Empties the segment in memory, and reads no file. {@link #beginAnew} must follow before the next append. */
    public void forgetBatches() {
        last = null;
        indexes.forgetEntries();
        sizeBytes = 0;
        firstTimestamp = UNKNOWN;
    }

    /** Gives the segment an empty {@code .log} file, after the former one was renamed. */
    public void beginAnew() throws IOException {
        close();
        indexes.rewind();
        indexes.finish();
        log.create();
        sizeBytes = 0;
        firstTimestamp = UNKNOWN;
    }

    /** Removes what an interrupted write has left in the files after {@code endOffset}, where the log ends. */
    public void cutAfter(long endOffset) throws IOException {
        truncateTo(endOffset, FileSteps.AT_ONCE);
        log.cut(sizeBytes, FileSteps.AT_ONCE);
    }

    /**
     * Renames all files to {@code .deleted} and returns the new names. Readers that have a file open can go on reading.
     */
    public List<Path> markDeleted() throws IOException {
        List<Path> marked = new ArrayList<>(4);
        log.markDeleted().ifPresent(marked::add);
        indexes.markDeleted(marked);
        return marked;
    }

    /** Closes all files. The next use opens them again. */
    public void close() {
        last = null;
        log.close();
        indexes.close();
    }
}
