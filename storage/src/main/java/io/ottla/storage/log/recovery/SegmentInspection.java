package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.state.SegmentList;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.Damage;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.IndexLayout;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.storage.segment.SegmentFileName.Stage;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the segments in a partition's folder, and finds those whose index files have to be rebuilt. Looks only at file
 * names, file sizes and a few entries. Used by one {@link LogRecovery}.
 */
final class SegmentInspection {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentInspection.class);

    private final Disk disk;
    private final RecoveryRequest request;
    private final FilePool files;
    private final Set<SegmentFileName> names;
    private final SegmentList list;
    /** True if the folder was put together from bare {@code .log} files, as the bin does for an undelete of old records. */
    private final boolean isAssembled;

    private final Set<Long> defective = new TreeSet<>();

    SegmentInspection(Disk disk, FoundLog folder, FilePool files) {
        this.disk = disk;
        this.request = folder.request();
        this.files = files;
        this.names = new HashSet<>(folder.files().names());
        this.list = folder.listCheck().list();
        this.isAssembled = !request.cleanShutdown()
                && !list.isStored()
                && names.stream().allMatch(name -> name.kind() == Kind.LOG);
    }

    /** True if the segment's index files have to be rebuilt. */
    boolean isDefective(LogSegment segment) {
        return defective.contains(segment.baseOffset());
    }

    LogSegment open(long baseOffset) throws IOException {
        long sizeBytes = size(baseOffset, Kind.LOG);
        if (sizeBytes > Integer.MAX_VALUE) {
            throw new CorruptLogException(Damage.at(
                    baseOffset,
                    path(baseOffset, Kind.LOG) + " has " + sizeBytes
                            + " bytes, more than a segment can have. Stop the broker. Put the file back from a copy,"
                            + " or give its directory to 'ottla repair set-aside'"));
        }
        SegmentFacts facts = new SegmentFacts(
                baseOffset,
                (int) sizeBytes,
                entries(baseOffset, Kind.OFFSET_INDEX, IndexLayout.OFFSET.entrySize()),
                entries(baseOffset, Kind.TIME_INDEX, IndexLayout.TIME.entrySize()),
                has(baseOffset, Kind.TRANSACTION_INDEX)
                        ? entries(baseOffset, Kind.TRANSACTION_INDEX, AbortedTransaction.SIZE)
                        : 0,
                0);
        LogSegment segment = new LogSegment(files, request.folder(), facts, request.nowMs(), 0);
        for (Kind kind : List.of(Kind.OFFSET_INDEX, Kind.TIME_INDEX)) {
            if (!has(baseOffset, kind)) {
                note(baseOffset, path(baseOffset, kind) + " is missing");
            }
        }
        segment.transactionIndexDefect().ifPresent(defect -> note(baseOffset, defect));
        return segment;
    }

    /**
     * Finds an old segment that a copy has brought back into a log without a complete list. The merged segment would
     * count as damaged from there on. One flipped offset must not pass for such an overlap, so the time index or a second
     * batch has to confirm the last batch.
     */
    boolean isMergedInto(LogSegment earlier, long baseOffset) throws IOException {
        if (list.isComplete()
                || baseOffset >= request.checkpoint().cleanedOffset().orElse(0)) {
            return false;
        }
        Optional<RecordBatch> last =
                earlier.headerBefore(Long.MAX_VALUE).filter(batch -> batch.lastOffset() >= baseOffset);
        return last.isPresent()
                && (earlier.maxTimestampOffset() >= baseOffset
                        || earlier.headerBefore(last.get().baseOffset())
                                .filter(batch -> batch.lastOffset() >= baseOffset)
                                .isPresent());
    }

    private int entries(long baseOffset, Kind kind, int entrySize) throws IOException {
        long sizeBytes = size(baseOffset, kind);
        if (sizeBytes % entrySize != 0) {
            note(
                    baseOffset,
                    path(baseOffset, kind) + " has " + sizeBytes + " bytes, which is not a multiple of " + entrySize);
        }
        return Math.toIntExact(sizeBytes / entrySize);
    }

    /**
     * Finds index files that have lost all entries. They would make searches wrong or slow. Also finds transaction indexes
     * that have changed, so that consumers would get aborted records.
     */
    void checkIndexes(List<LogSegment> flushed) throws IOException {
        for (LogSegment segment : flushed) {
            if (!list.fitsTransactionIndex(segment.facts())) {
                note(
                        segment.baseOffset(),
                        path(segment.baseOffset(), Kind.TRANSACTION_INDEX) + " is missing or has changed");
            }
            boolean hasRecords = segment.sizeBytes() > 0;
            if (hasRecords && segment.timeEntries() == 0 && segment.firstTimestamp() >= 0) {
                note(segment.baseOffset(), path(segment.baseOffset(), Kind.TIME_INDEX) + " is empty");
            } else if (segment.offsetEntries() == 0 && segment.timeEntries() > 1 && hasIndexedBatch(segment)) {
                note(segment.baseOffset(), path(segment.baseOffset(), Kind.OFFSET_INDEX) + " is empty");
            }
        }
    }

    /**
     * Tells if a batch lies far enough from the segment's start to have an entry in the offset index. Entries in the
     * time index do not prove this. A stopping broker adds one there, and none in the offset index.
     */
    private boolean hasIndexedBatch(LogSegment segment) throws IOException {
        int intervalBytes = request.config().segments().indexIntervalBytes();
        if (segment.sizeBytes() <= intervalBytes) {
            return false;
        }
        try {
            return segment.positionOf(segment.readNextOffset() - 1) > intervalBytes;
        } catch (CorruptLogException damaged) {
            // The rebuild reads all of the segment, and tells what is wrong.
            return true;
        }
    }

    /** Reads the end offset of the last segment; empty if the segment is damaged. Called only after a clean stop. */
    OptionalLong findEnd(LogSegment last) throws IOException {
        try {
            long endOffset = last.readNextOffset();
            if (endOffset > request.recoveryPoint() && request.recoveryPoint() > 0) {
                note(
                        last.baseOffset(),
                        "the segment ends at offset " + endOffset + " but was flushed only up to "
                                + request.recoveryPoint());
            }
            return OptionalLong.of(endOffset);
        } catch (CorruptLogException damaged) {
            note(last.baseOffset(), damaged.getMessage());
            return OptionalLong.empty();
        }
    }

    /**
     * Notes that a segment's index files have to be rebuilt, and logs why. After a kill, defects after the recovery
     * point are normal, so they are not logged. Neither are the indexes that a log has never had.
     */
    private void note(long baseOffset, String defect) {
        boolean expected = isAssembled || (!request.cleanShutdown() && baseOffset >= request.recoveryPoint());
        if (defective.add(baseOffset) && !expected) {
            LOG.warn("Rebuilding the index files of segment {} of {}: {}", baseOffset, request.partition(), defect);
        }
    }

    private boolean has(long baseOffset, Kind kind) {
        return names.contains(new SegmentFileName(baseOffset, kind, Stage.LIVE));
    }

    private long size(long baseOffset, Kind kind) throws IOException {
        return disk.stat(path(baseOffset, kind)).sizeBytes();
    }

    private Path path(long baseOffset, Kind kind) {
        return request.folder().resolve(SegmentFileName.of(baseOffset, kind));
    }
}
