package io.ottla.storage.compaction;

import io.ottla.storage.Moment;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * One compaction of one log. First, it collects the newest offset of each key. Then, {@link #next} writes {@code
 * .cleaned} files with the records that are kept. The caller replaces the old segments by these files.
 *
 * <p>A damaged log is compacted only to get room for its repair. Its damaged segments stay, and so do all tombstones and
 * markers. A transaction before the damage may have lost its marker, so its records replace none, and none counts as aborted.
 *
 * <p>One thread at a time runs a compaction. Any thread may {@link #cancel} it.
 */
public final class Compaction {
    private static final int SMALLEST_BLOCK_BYTES = 4 * 1024;

    /** A larger batch is copied at once. Reading it again beside another one would take twice the memory. */
    private static final int REREAD_BYTES_MAX = 4 << 20;

    private final Plan plan;
    private final Tools tools;
    private final KeyHash keyHash;

    private final CompactionCount count = new CompactionCount();
    private ByteBuffer block;
    private BatchFilter filter;
    private AbortedIndexes aborted;
    private Deque<List<SegmentFacts>> groups;
    private long readBytes;
    private long mappedOffset;

    /** Null unless a group stays as it was, because its new segment had no room, or it is damaged. */
    private DiskFullException passedOver;

    private volatile boolean cancelled;

    /**
     * The part of a log to compact.
     *
     * @param segments the segments before {@link DirtyRange#firstUncleanableOffset}, oldest first
     * @param isBinned true for the offsets of deleted records that stay, since the bin needs them
     * @param highWatermark the end of the log's committed records
     * @param withAborts the segments of the whole log that have a transaction index
     * @param nowMs the time from which new delete horizons count
     * @param expiryMs tombstones and markers go if their horizon is no later than this
     * @param roomBytes tells how much more the new files may take
     * @param damaged the base offset and the end of each damaged segment
     */
    public record Plan(
            Path folder,
            List<SegmentFacts> segments,
            DirtyRange range,
            long logStartOffset,
            LongPredicate isBinned,
            long highWatermark,
            List<SegmentFacts> withAborts,
            LastRecords lastRecords,
            Rules rules,
            long nowMs,
            long expiryMs,
            TombstoneHold hold,
            LongSupplier roomBytes,
            NavigableMap<Long, Long> damaged) {
        boolean isDamaged(SegmentFacts segment) {
            return damaged.containsKey(segment.baseOffset());
        }
    }

    /** The settings of the log that compaction depends on. */
    public record Rules(long deleteRetentionMs, int segmentBytes, int segmentIndexBytes, int indexIntervalBytes) {}

    /**
     * The resources for compactions.
     *
     * @param mapBytes memory for keys
     * @param mapLoadFactor how full that memory may become, from 0 to 1
     * @param bufferBytes the size of the buffers for reading and writing. Larger batches get larger buffers
     * @param unpackedBytesMax compressed batches that unpack to more stay unchanged, because rebuilding them takes
     *     several times as much memory
     * @param throttle is told how many bytes were read or written; it may block to limit the rate
     */
    public record Tools(
            Disk disk,
            long mapBytes,
            double mapLoadFactor,
            int bufferBytes,
            int unpackedBytesMax,
            LongConsumer throttle) {}

    /**
     * Old segments, and the new segment that replaces them. The files of the new segment are flushed.
     *
     * @param removedOffset the tombstones and markers that have expired so far are below this offset
     */
    public record CleanedGroup(List<SegmentFacts> replaced, SegmentFacts cleaned, long removedOffset) {}

    /** The compaction was cancelled. */
    public static final class Cancelled extends Exception {
        private static final long serialVersionUID = 1L;

        Cancelled() {
            super("cancelled", null, false, false);
        }
    }

    /** @param random generates the secret for the hashes of keys */
    public Compaction(Plan plan, Tools tools, RandomGenerator random) {
        this.plan = plan;
        this.tools = tools;
        this.keyHash = KeyHash.withSecretOf(random);
        this.mappedOffset = plan.range().firstDirtyOffset();
    }

    /** Makes {@link #next} throw {@link Cancelled} soon. */
    public void cancel() {
        cancelled = true;
    }

    public boolean isCancelled() {
        return cancelled;
    }

    /**
     * The offset up to which the log is compacted when all groups are done. It is lower than planned if the memory for
     * keys is too small.
     */
    public long cleanedOffset() {
        return mappedOffset;
    }

    /** The progress towards {@link DirtyRange#bytesToRead}. */
    public long readBytes() {
        return readBytes;
    }

    public CompactionCount count() {
        return count;
    }

    /**
     * Compacts the next group of segments; empty when all groups are done. The caller replaces the group by the new
     * segment before the next call.
     *
     * @throws DiskFullException after the last group, if one had no room. The others may have made some by then
     * @throws io.ottla.storage.segment.CorruptLogException when a segment is damaged
     */
    public Optional<CleanedGroup> next() throws IOException, Cancelled {
        checkCancelled();
        if (block == null) {
            block = ByteBuffer.allocate(Math.max(SMALLEST_BLOCK_BYTES, tools.bufferBytes()));
        }
        if (groups == null) {
            begin();
        }
        while (!groups.isEmpty()) {
            List<SegmentFacts> group = groups.remove();
            Optional<SegmentFacts> cleaned = clean(group);
            if (cleaned.isPresent()) {
                return Optional.of(new CleanedGroup(group, cleaned.get(), filter.removedOffset()));
            }
        }
        // Makes the caller's swaps durable, before the caller stores how far the log is compacted.
        forceNames();
        if (passedOver != null) {
            throw passedOver;
        }
        return Optional.empty();
    }

    private void forceNames() throws IOException {
        tools.disk().forceDirectory(plan.folder());
        Fsync.ifPresent(tools.disk(), plan.folder().resolve(SegmentFileName.LIST));
    }

    private void checkCancelled() throws Cancelled {
        if (cancelled) {
            throw new Cancelled();
        }
    }

    private void begin() throws IOException, Cancelled {
        DirtyRange range = plan.range();
        OffsetMap keys = new OffsetMap(
                keyHash,
                range.firstUncleanableOffset() - range.firstDirtyOffset(),
                tools.mapBytes(),
                tools.mapLoadFactor());
        mapKeys(keys);
        aborted = new AbortedIndexes(tools.disk(), plan, 0);
        filter = new BatchFilter(
                keys,
                aborted.transactions(),
                plan.lastRecords(),
                plan.isBinned(),
                new BatchFilter.Limits(
                        mappedOffset,
                        plan.highWatermark(),
                        plan.expiryMs(),
                        plan.hold(),
                        Moment.later(plan.nowMs(), plan.rules().deleteRetentionMs()),
                        tools.unpackedBytesMax()),
                count);
        List<SegmentFacts> mapped = plan.segments().stream()
                .filter(segment -> segment.baseOffset() < mappedOffset)
                .toList();
        if (plan.damaged().isEmpty()) {
            groups = new ArrayDeque<>(SegmentGroups.of(
                    mapped,
                    Math.min(plan.rules().segmentBytes(), plan.roomBytes().getAsLong()),
                    plan.rules().segmentIndexBytes(),
                    range.firstUncleanableOffset()));
        } else {
            groups = new ArrayDeque<>(mapped.stream()
                    .filter(segment -> !plan.isDamaged(segment))
                    .map(List::of)
                    .toList());
            passOver();
        }
    }

    private void passOver() {
        passedOver = new DiskFullException(plan.folder(), null);
        filter.keepTombstonesAndMarkers();
    }

    // Collecting keys.

    private void mapKeys(OffsetMap keys) throws IOException, Cancelled {
        List<SegmentFacts> dirty = plan.segments().stream()
                .filter(segment -> endOf(segment) > plan.range().firstDirtyOffset())
                .toList();
        AbortedIndexes indexes =
                new AbortedIndexes(tools.disk(), plan, dirty.getFirst().baseOffset());
        long bytes = 0;
        for (SegmentFacts segment : dirty) {
            bytes += segment.sizeBytes();
            indexes.readUpTo(endOf(segment));
            if (!plan.isDamaged(segment) && !mapKeys(segment, keys, indexes.transactions())) {
                break;
            }
            mappedOffset = endOf(segment);
        }
        count.mapped(bytes, keys.utilization());
    }

    /** Adds the keys of a segment to the map; returns false when the map is full. */
    private boolean mapKeys(SegmentFacts segment, OffsetMap keys, CleanedTransactions transactions)
            throws IOException, Cancelled {
        try (DiskFile file = tools.disk().open(pathOf(segment), Disk.Mode.READ)) {
            BatchSource source = source(file, segment, block);
            while (advance(source)) {
                if (source.batch().isEmpty()) {
                    continue;
                }
                RecordBatch batch = source.batch().get();
                boolean counts = batch.isControl()
                        ? endTransaction(batch, transactions)
                        : !transactions.noteRecords(batch) && !transactions.isInDoubt(batch);
                if (counts && batch.lastOffset() >= plan.range().firstDirtyOffset() && !mapKeys(batch, keys)) {
                    return false;
                }
                mappedOffset = Math.max(mappedOffset, batch.nextOffset());
            }
            block = source.block();
            return true;
        }
    }

    private boolean endTransaction(RecordBatch batch, CleanedTransactions transactions) {
        try (RecordReader records = RecordReader.open(batch, tools.unpackedBytesMax())) {
            transactions.marker(
                    batch, records.hasNext() ? Optional.of(ControlType.of(records.next())) : Optional.empty());
        }
        return false;
    }

    private boolean mapKeys(RecordBatch batch, OffsetMap keys) {
        try (LoggedRecords records = LoggedRecords.of(batch, tools.unpackedBytesMax())) {
            while (records.advance()) {
                if (records.key() != null
                        && records.offset() >= plan.range().firstDirtyOffset()
                        && !keys.put(records.key(), records.offset())) {
                    mappedOffset = records.offset();
                    return false;
                }
            }
            return true;
        } catch (MalformedMessage unreadable) {
            // The damaged batch stays unchanged. The map has the keys before the first damaged record.
            return true;
        }
    }

    // The segments.

    /** Writes the segment that replaces a group; empty if the group, or its first segment, stays as it is. */
    private Optional<SegmentFacts> clean(List<SegmentFacts> group) throws IOException, Cancelled {
        SegmentFacts first = group.getFirst();
        List<SegmentFacts> others = group.subList(1, group.size());
        CleanedSegment target =
                new CleanedSegment(tools.disk(), plan, first.baseOffset(), tools.bufferBytes(), tools.throttle());
        boolean done = false;
        try {
            if (!SegmentGroups.mayKeepFirst(group)) {
                target.create();
            }
            clean(first, target);
            if (!target.exists()) {
                count.copied(first.sizeBytes(), first.sizeBytes());
                if (!others.isEmpty()) {
                    groups.addFirst(others);
                }
                return Optional.empty();
            }
            for (SegmentFacts segment : others) {
                clean(segment, target);
            }
            if (!target.fits()) {
                passOver();
                return Optional.empty();
            }
            SegmentFacts cleaned = target.finish();
            // From now on, a start may need these files, but none of those that the last swap has replaced.
            forceNames();
            count.copied(SegmentGroups.sizeBytes(group), cleaned.sizeBytes());
            checkCancelled();
            done = true;
            return Optional.of(cleaned);
        } finally {
            if (!done && target.exists()) {
                target.delete();
            }
        }
    }

    /** Copies what stays of a segment. A target that does not exist is created only at the first change. */
    private void clean(SegmentFacts segment, CleanedSegment target) throws IOException, Cancelled {
        aborted.readUpTo(endOf(segment));
        List<AbortedTransaction> stillAborted = new ArrayList<>();
        try (DiskFile file = tools.disk().open(pathOf(segment), Disk.Mode.READ)) {
            BatchSource source = source(file, segment, block);
            int passedBatches = 0;
            for (; advance(source); passedBatches++) {
                ByteBuffer remains = remainsOf(source, stillAborted);
                if (!target.exists()
                        && (remains.remaining() > REREAD_BYTES_MAX || !remains.equals(source.storedBytes()))) {
                    createWith(passedBatches, file, segment, target);
                }
                if (target.exists()) {
                    target.add(remains);
                }
            }
            if (!target.exists() && source.hasSkipped()) {
                createWith(passedBatches, file, segment, target);
            }
            block = source.block();
        }
        for (AbortedTransaction transaction : stillAborted) {
            target.noteAborted(transaction);
        }
    }

    private ByteBuffer remainsOf(BatchSource source, List<AbortedTransaction> stillAborted) {
        BatchFilter.Verdict verdict =
                source.batch().map(batch -> filter.filter(batch, stillAborted)).orElseGet(filter::keepUnread);
        return switch (verdict) {
            case BatchFilter.Verdict.Dropped dropped -> ByteBuffer.allocate(0);
            case BatchFilter.Verdict.Kept kept -> source.storedBytes();
            case BatchFilter.Verdict.Replaced replaced -> replaced.batch();
        };
    }

    /** Creates the target with the first batches of a segment, which are read again. */
    private void createWith(int batches, DiskFile file, SegmentFacts segment, CleanedSegment target)
            throws IOException, Cancelled {
        target.create();
        int bufferBytes = Math.max(SMALLEST_BLOCK_BYTES, Math.min(tools.bufferBytes(), segment.sizeBytes()));
        BatchSource again = source(file, segment, ByteBuffer.allocate(bufferBytes));
        for (int i = 0; i < batches && again.advance(); i++) {
            checkCancelled();
            target.add(again.storedBytes());
        }
    }

    private boolean advance(BatchSource source) throws IOException, Cancelled {
        checkCancelled();
        boolean hasBatch = source.advance();
        readBytes += hasBatch ? source.storedBytes().remaining() : 0;
        return hasBatch;
    }

    private BatchSource source(DiskFile file, SegmentFacts segment, ByteBuffer buffer) {
        return new BatchSource(
                file,
                pathOf(segment),
                segment,
                new BatchSource.Bounds(plan.logStartOffset(), endOf(segment)),
                buffer,
                tools);
    }

    /** The base offset of the next segment. */
    private long endOf(SegmentFacts segment) {
        int next =
                Collections.binarySearch(plan.segments(), segment, Comparator.comparingLong(SegmentFacts::baseOffset))
                        + 1;
        return next < plan.segments().size()
                ? plan.segments().get(next).baseOffset()
                : plan.range().firstUncleanableOffset();
    }

    private Path pathOf(SegmentFacts segment) {
        return plan.folder().resolve(SegmentFileName.of(segment.baseOffset(), Kind.LOG));
    }
}
