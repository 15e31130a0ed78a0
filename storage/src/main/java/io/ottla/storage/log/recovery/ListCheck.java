package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.SegmentList;
import io.ottla.storage.log.state.SegmentList.Entry;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentEnd;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the records that a replica's log has lost, by comparing its segments with its {@link SegmentList}. A lost segment
 * stays on the list until a repair replaces it, so each start finds the loss again.
 *
 * <p>The fallback for a log without a complete list, as from Kafka or an earlier release, is to make one from the
 * folder. That list begins at the log's stored start, and has the segments of which only index files are left. A gap
 * between segments is {@linkplain LogHealth#doubtedGaps in doubt}, unless compaction may have made it.
 */
final class ListCheck {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    private final Disk disk;
    private final RecoveryRequest request;
    private final ExpectedLog expected;
    private final LogHealth health;
    private final SegmentList list;
    private final NavigableMap<Long, Entry> listed;

    /** The lines that the file stands for. */
    private List<String> storedLines;

    /** Reads the list in a folder with these files. */
    ListCheck(Disk disk, RecoveryRequest request, ExpectedLog expected, LogHealth health, List<String> names)
            throws IOException {
        this.disk = disk;
        this.request = request;
        this.expected = expected;
        this.health = health;
        this.list = SegmentList.read(disk, request.folder(), names);
        this.listed = list.entries();
        this.storedLines = list.lines();
        if (!expected.has(Kept.SEGMENT_LIST)) {
            list.keepOnlyLost(names);
        }
    }

    SegmentList list() {
        return list;
    }

    /**
     * Returns the offset from which the log has lost its first segments. The log must keep that start: if it led with a
     * later one, its followers would delete the records too. The caller creates an empty segment there.
     *
     * @param orphans the index files without a segment
     */
    OptionalLong findLostStart(long firstBaseOffset, List<SegmentFileName> orphans) throws IOException {
        boolean isKnown = expected.has(Kept.SEGMENT_LIST) && !listed.isEmpty();
        orphans.forEach(orphan -> listed.putIfAbsent(orphan.baseOffset(), Entry.LOST));
        // The stored start of a tiered log tells nothing of its first local segment.
        boolean usesStoredStart = !isKnown && expected.has(Kept.LOG_START) && !request.isTiered();
        long listedOffset = usesStoredStart ? 0 : listed.isEmpty() ? firstBaseOffset : listed.firstKey();
        long startOffset = Math.max(request.logStartOffset(), listedOffset);
        if (startOffset >= firstBaseOffset) {
            return OptionalLong.empty();
        }
        list.remove(0, startOffset);
        listed.put(startOffset, Entry.LOST);
        store();
        noteMissing(startOffset, firstBaseOffset);
        return OptionalLong.of(startOffset);
    }

    /**
     * Finds an old file that a copy has put in the place of a listed segment, and that would pass for a segment without its
     * end. Its leader epochs are lower than that of the batch before it. The log would take its batches for those of the
     * higher epoch, so no leader would have them truncated.
     *
     * <p>Epochs also fall in a log from another cluster, and by a flipped bit. So the stored epochs must contradict both
     * the first and the last batch, and the segment must be too short. After a clean stop, the last segment may
     * also be too long.
     */
    boolean isFromBeforeTruncation(LogSegment segment, LogSegment earlier, LeaderEpochCache stored) throws IOException {
        long baseOffset = segment.baseOffset();
        Entry entry = listed.get(baseOffset);
        int storedEpoch = stored.epochForOffset(baseOffset).orElse(0);
        if (!list.isComplete() || entry == null || storedEpoch == 0) {
            return false;
        }
        boolean isLast = entry.equals(Entry.GROWING) && baseOffset == listed.lastKey();
        if (!isLast && segment.sizeBytes() >= entry.sizeBytes()) {
            return false;
        }
        int firstEpoch = epochOf(segment.headerAt(baseOffset));
        if (firstEpoch < 0 || firstEpoch >= storedEpoch) {
            return false;
        }
        Optional<RecordBatch> last = segment.headerBefore(Long.MAX_VALUE);
        return last.filter(batch -> !isLast || isWrongLogEnd(batch.nextOffset(), baseOffset))
                        .isPresent()
                && Math.max(firstEpoch, epochOf(last))
                        < Math.min(storedEpoch, epochOf(earlier.headerBefore(baseOffset)));
    }

    private boolean isWrongLogEnd(long endOffset, long lastBaseOffset) {
        long storedEndOffset = Math.max(request.recoveryPoint(), expected.highWatermark());
        boolean isExact = request.cleanShutdown() && request.recoveryPoint() >= lastBaseOffset;
        return isExact ? endOffset != storedEndOffset : endOffset < storedEndOffset;
    }

    private static int epochOf(Optional<RecordBatch> batch) {
        return batch.map(RecordBatch::partitionLeaderEpoch).orElse(RecordBatch.NO_LEADER_EPOCH);
    }

    /** Adds the segments that an incomplete list lacks. */
    void addUnlisted(Segments segments) {
        for (int i = 0; !list.isComplete() && i < segments.count() - 1; i++) {
            LogSegment segment = segments.get(i);
            Entry entry = listed.getOrDefault(segment.baseOffset(), Entry.UNVERIFIED);
            if (entry.sizeBytes() <= segment.sizeBytes()) {
                boolean isKnown = !entry.equals(Entry.UNVERIFIED)
                        && listed.containsKey(segments.get(i + 1).baseOffset());
                listed.put(segment.baseOffset(), isKnown ? Entry.ofSize(segment.sizeBytes()) : Entry.UNVERIFIED);
            }
        }
    }

    /** The listed size of a closed segment; empty if it is not known. */
    OptionalLong sizeOf(LogSegment segment) {
        Entry entry = listed.getOrDefault(segment.baseOffset(), Entry.UNVERIFIED);
        return entry.equals(Entry.UNVERIFIED) ? OptionalLong.empty() : OptionalLong.of(entry.sizeBytes());
    }

    /** Notes the losses of a log whose end is settled, and lets the list name its segments. */
    void compare(Segments segments, FilePool files) throws IOException {
        List<OffsetRange> doubted = new ArrayList<>();
        list.remove(0, segments.first().baseOffset() - 1);
        for (int i = 0; i < segments.count() - 1; i++) {
            LogSegment segment = segments.get(i);
            long next = segments.get(i + 1).baseOffset();
            Entry entry = listed.get(segment.baseOffset());
            SegmentFileName name = ListedFiles.logAt(segment.baseOffset());
            if (isOtherVersion(segment, entry, next, files)) {
                noteMissing(segment.baseOffset(), next);
            } else if (segment.sizeBytes() < entry.sizeBytes()
                    || !listed.subMap(segment.baseOffset() + 1, next).isEmpty()) {
                noteMissing(SegmentEnd.nextOffsetIn(files, request.folder(), name), next);
            } else if (entry.equals(Entry.UNVERIFIED)) {
                // Each read of a damaged end finds that damage.
                long end = request.mayBeCompacted() ? next : endOf(segment).orElse(next);
                if (end < next && health.damage().stream().noneMatch(range -> range.contains(next - 1))) {
                    doubted.add(new OffsetRange(end, next));
                } else {
                    listed.put(segment.baseOffset(), Entry.ofSize(segment.sizeBytes()));
                }
            }
            list.noteTransactionIndex(segment.facts());
        }
        health.doubt(doubted);
        listed.putIfAbsent(segments.active().baseOffset(), Entry.GROWING);
        // The later entries stay until the log is open, since the ledger lacks this verdict until then.
        if (listed.lastKey() > segments.active().baseOffset()) {
            health.mark(LogTrust.SHORT);
        }
    }

    /**
     * True for a sound file that has the name of the listed segment, but is from before or after a compaction or a
     * truncation. None of its records can be trusted: a value may lack the tombstone that has deleted it.
     */
    private boolean isOtherVersion(LogSegment segment, Entry entry, long next, FilePool files) throws IOException {
        boolean hasSize = segment.sizeBytes() == entry.sizeBytes();
        boolean mayDiffer = request.mayBeCompacted()
                ? !hasSize || endOf(segment).stream().noneMatch(end -> entry.mayEndAt(end, next))
                : segment.sizeBytes() > entry.sizeBytes();
        return mayDiffer
                && list.isComplete()
                && !entry.equals(Entry.UNVERIFIED)
                && SegmentEnd.ifIntact(files, request.folder(), ListedFiles.logAt(segment.baseOffset())).stream()
                        .anyMatch(end -> !hasSize || !entry.mayEndAt(end, next));
    }

    private static OptionalLong endOf(LogSegment segment) throws IOException {
        try {
            return OptionalLong.of(segment.readNextOffset());
        } catch (CorruptLogException damaged) {
            return OptionalLong.empty();
        }
    }

    private void noteMissing(long fromOffset, long toOffset) {
        if (health.noteDamage(fromOffset, toOffset)) {
            LOG.warn(
                    "{} has lost the records from offset {} to {}: a segment in {} is missing, too short or from"
                            + " another time. They will be copied from another replica",
                    request.partition(),
                    fromOffset,
                    toOffset - 1,
                    request.folder());
        }
    }

    /** Stores the list for the open log. Empty if the log has no list yet. */
    Optional<SegmentList> finish() throws IOException {
        if (!list.isComplete() && listed.size() == 1 && listed.firstKey() == 0) {
            return Optional.empty();
        }
        list.noteComplete();
        store();
        return Optional.of(list);
    }

    private void store() throws IOException {
        if (!list.isStored() || !list.lines().equals(storedLines)) {
            list.writeWhole(disk, request.folder(), true);
            storedLines = list.lines();
            disk.forceDirectory(request.folder());
        }
    }
}
