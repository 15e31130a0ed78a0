package io.ottla.storage.compaction;

import io.ottla.storage.Moment;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.DiskFullException;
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
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * One compaction of one log. First, it collects the newest offset of each key. Then, {@link #next} writes {@code
 * .cleaned} files with the records that are kept. The caller replaces the old segments by these files.
 *
 * <p>One thread at a time runs a compaction. Any thread may {@link #cancel} it.
 */
public final class Compaction {
    private static final int SMALLEST_BLOCK_BYTES = 4 * 1024;

    private final Plan plan;
    private final Tools tools;
    private final KeyHash keyHash;
    private final TreeSet<Long> baseOffsets = new TreeSet<>();
    private final CompactionCount count = new CompactionCount();
    private ByteBuffer block;
    private BatchFilter filter;
    private Iterator<List<SegmentFacts>> groups;
    private long mappedOffset;

    /** Null unless a group stays as it was, because its new segment had no room. */
    private DiskFullException passedOver;

    private volatile boolean cancelled;

    /**
     * The part of a log to compact.
     *
     * @param segments the segments before {@link DirtyRange#firstUncleanableOffset}, oldest first
     * @param highWatermark the end of the log's committed records
     * @param aborted the aborted transactions that have records in these segments
     * @param nowMs the time from which new delete horizons count
     * @param expiryMs tombstones and markers go if their horizon is no later than this
     * @param roomBytes tells how much more the new files may take
     */
    public record Plan(
            Path folder,
            List<SegmentFacts> segments,
            DirtyRange range,
            long logStartOffset,
            long highWatermark,
            List<AbortedTransaction> aborted,
            LastRecords lastRecords,
            Rules rules,
            long nowMs,
            long expiryMs,
            TombstoneHold hold,
            LongSupplier roomBytes) {}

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
        plan.segments().forEach(segment -> baseOffsets.add(segment.baseOffset()));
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
        while (groups.hasNext()) {
            List<SegmentFacts> group = groups.next();
            Optional<SegmentFacts> cleaned = clean(group);
            if (cleaned.isPresent()) {
                return Optional.of(new CleanedGroup(group, cleaned.get(), filter.removedOffset()));
            }
        }
        // Makes the caller's renames durable, before the caller stores how far the log is compacted.
        tools.disk().forceDirectory(plan.folder());
        if (passedOver != null) {
            throw passedOver;
        }
        return Optional.empty();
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
        filter = new BatchFilter(
                keys,
                new CleanedTransactions(plan.aborted()),
                plan.lastRecords(),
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
        groups = SegmentGroups.of(
                        mapped,
                        Math.min(plan.rules().segmentBytes(), plan.roomBytes().getAsLong()),
                        plan.rules().segmentIndexBytes(),
                        range.firstUncleanableOffset())
                .iterator();
    }

    // Collecting keys.

    private void mapKeys(OffsetMap keys) throws IOException, Cancelled {
        List<SegmentFacts> dirty = plan.segments().stream()
                .filter(segment -> endOf(segment) > plan.range().firstDirtyOffset())
                .toList();
        long from = dirty.getFirst().baseOffset();
        // Leaves out aborted transactions that ended before the dirty segments. Their markers are not read here.
        // Without its marker, a transaction would seem open, and later records of its producer would count as aborted.
        CleanedTransactions transactions = new CleanedTransactions(plan.aborted().stream()
                .filter(transaction -> transaction.lastOffset() >= from)
                .toList());
        long bytes = 0;
        for (SegmentFacts segment : dirty) {
            bytes += segment.sizeBytes();
            if (!mapKeys(segment, keys, transactions)) {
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
            BatchSource source = source(file, segment);
            while (source.advance()) {
                checkCancelled();
                if (source.batch().isEmpty()) {
                    continue;
                }
                RecordBatch batch = source.batch().get();
                boolean counts =
                        batch.isControl() ? endTransaction(batch, transactions) : !transactions.noteRecords(batch);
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

    /** Writes the segment that replaces a group; empty when nothing would change. */
    private Optional<SegmentFacts> clean(List<SegmentFacts> group) throws IOException, Cancelled {
        CleanedSegment target = new CleanedSegment(
                tools.disk(), plan, group.getFirst().baseOffset(), tools.bufferBytes(), tools.throttle());
        boolean done = false;
        try {
            boolean changed = group.size() > 1;
            for (SegmentFacts segment : group) {
                changed |= clean(segment, target);
            }
            long bytes = group.stream().mapToLong(SegmentFacts::sizeBytes).sum();
            if (changed && !target.fits()) {
                passedOver = new DiskFullException(plan.folder(), null);
                filter.keepTombstonesAndMarkers();
                return Optional.empty();
            }
            if (!changed) {
                count.copied(bytes, bytes);
                return Optional.empty();
            }
            SegmentFacts cleaned = target.finish();
            count.copied(bytes, cleaned.sizeBytes());
            checkCancelled();
            done = true;
            return Optional.of(cleaned);
        } finally {
            if (!done) {
                target.delete();
            }
        }
    }

    /** Copies what stays of a segment; returns whether anything has changed. */
    private boolean clean(SegmentFacts segment, CleanedSegment target) throws IOException, Cancelled {
        boolean changed = false;
        List<AbortedTransaction> stillAborted = new ArrayList<>();
        try (DiskFile file = tools.disk().open(pathOf(segment), Disk.Mode.READ)) {
            BatchSource source = source(file, segment);
            while (source.advance()) {
                checkCancelled();
                BatchFilter.Verdict verdict = source.batch()
                        .map(batch -> filter.filter(batch, stillAborted))
                        .orElseGet(filter::keepUnread);
                switch (verdict) {
                    case BatchFilter.Verdict.Dropped dropped -> changed = true;
                    case BatchFilter.Verdict.Kept kept -> target.add(source.storedBytes());
                    case BatchFilter.Verdict.Replaced replaced -> {
                        changed = true;
                        target.add(replaced.batch());
                    }
                }
                for (AbortedTransaction transaction : stillAborted) {
                    target.noteAborted(transaction);
                }
                stillAborted.clear();
            }
            block = source.block();
            return changed || source.hasSkipped();
        }
    }

    private BatchSource source(DiskFile file, SegmentFacts segment) {
        return new BatchSource(
                file,
                pathOf(segment),
                segment,
                new BatchSource.Bounds(plan.logStartOffset(), endOf(segment)),
                block,
                tools);
    }

    /** The base offset of the next segment. */
    private long endOf(SegmentFacts segment) {
        Long next = baseOffsets.higher(segment.baseOffset());
        return next == null ? plan.range().firstUncleanableOffset() : next;
    }

    private Path pathOf(SegmentFacts segment) {
        return plan.folder().resolve(SegmentFileName.of(segment.baseOffset(), Kind.LOG));
    }
}
