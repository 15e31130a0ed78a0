package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.journal.JournalMark;
import io.ottla.storage.log.CutRecords;
import io.ottla.storage.log.LogCheckpoint;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.RecoveredFiles;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.storage.log.state.SegmentList;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentEnd;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens a partition's folder and puts the log in order.
 *
 * <ul>
 *   <li>After a clean stop, only the end of the last segment is read.
 *   <li>After a kill, every segment from the recovery point on is read. The index files, producer state and leader
 *       epochs are rebuilt. Earlier segments are read only if their index files are visibly damaged.
 *   <li>Records before the recovery point were flushed. They stay in the log even when there is damage before or after
 *       them.
 *   <li>Of those, only the headers are read. A batch that changes more than its producer's next sequence is checked
 *       whole, and stays out of the producer state if it is damaged.
 *   <li>A transaction marker before the recovery point ends its transaction even if the marker is damaged. The
 *       transaction then counts as committed, unless the transaction index lists it as aborted.
 *   <li>After the recovery point, the log ends at the first damaged batch. A replica whose process was only killed
 *       keeps the later batches, since the other replicas may be damaged there. So does one that knew of the damage.
 *       Every log but the metadata log keeps the batches after a bad sector.
 *   <li>The recovery fails if the disk refuses a long stretch at a segment's end, since the error may pass. A shorter
 *       stretch is never truncated: see {@link UnreadableEnd}.
 * </ul>
 *
 * <p>An instance recovers one folder. Any thread may run it, and then hands the result to the log's owner.
 */
public final class LogRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);
    private static final int BLOCK_BYTES = 256 * 1024;
    private static final int OPEN_FILES_MAX = 4;

    private final Disk disk;
    private final RecoveryRequest request;
    private final FoundLog folder;
    private final FilePool files;
    private final Segments segments = new Segments();
    private final SegmentInspection inspection;
    private final EpochRecovery epochs;
    private final ProducerRecovery producers;
    private final CutRecords cut;
    private final LogHealth health;
    private final ListCheck listCheck;
    private final LossSigns signs;
    private ByteBuffer block = ByteBuffer.allocate(RecordBatch.HEADER_SIZE);
    /** True if anything in the folder had to be changed. */
    private boolean repaired;
    /** The end offset of the last segment, once it was read. */
    private OptionalLong readEndOffset = OptionalLong.empty();
    /** The end offset of the previous segment, if it is known. */
    private OptionalLong previousEnd = OptionalLong.empty();

    private LogRecovery(Disk disk, FoundLog folder) {
        this.disk = disk;
        this.request = folder.request();
        this.folder = folder;
        this.health = folder.health();
        this.listCheck = folder.listCheck();
        this.signs = new LossSigns(folder, request);
        this.files = FilePool.forProbes(disk, OPEN_FILES_MAX);
        this.inspection = new SegmentInspection(disk, folder, files);
        this.epochs = new EpochRecovery(disk, folder);
        this.producers = new ProducerRecovery(disk, request, folder.baseOffsets(Kind.PRODUCER_SNAPSHOT), health);
        producers.producers().useArrivals(folder.marks().arrivals());
        this.cut = new CutRecords(disk, request.folder(), request.nowMs());
    }

    /**
     * Opens an existing folder.
     *
     * @throws StorageFailure when the disk refuses, or holds something that this broker cannot read
     */
    public static RecoveredLog recover(Disk disk, RecoveryRequest request) {
        return recover(disk, request, Optional.empty());
    }

    /**
     * Opens an existing folder, and finds the records that the log has lost.
     *
     * @param expected empty for a log without other replicas
     */
    public static RecoveredLog recover(Disk disk, RecoveryRequest request, Optional<ExpectedLog> expected) {
        try {
            request.droppedPages().takeOldErrors(disk, request);
            return new LogRecovery(disk, FoundLog.gather(disk, request, expected)).run();
        } catch (IOException refused) {
            Path logDir = request.folder().toAbsolutePath().getParent();
            FailedSyncMark.setAfter(refused, disk, logDir);
            throw StorageFailure.of(logDir, "opening " + request.partition(), refused);
        }
    }

    private RecoveredLog run() throws IOException {
        try {
            epochs.readFile();
            openSegments();
            deleteBeforeStart();
            producers.deleteStraySnapshots(segments);
            if (request.isTiered() && !folder.hasOtherReplicas()) {
                producers.mendFirstSnapshot(segments);
            }
            inspection.checkIndexes(segments.all().subList(0, firstUnflushed()));
            if (request.cleanShutdown() && segments.count() > 0) {
                readEndOffset = inspection.findEnd(segments.active());
            }
            signs.checkStart(segments, epochs.epochs().entries());
            listCheck.addUnlisted(segments);
            recoverSegments();
            long logEndOffset = settleEnd();
            epochs.settle(segments, firstOffset(), logEndOffset);
            producers.settle(segments, firstOffset(), logEndOffset);
            signs.checkEnd(logEndOffset);
            signs.checkPast(logStartOffset(), firstOffset(), producers.snapshotOffsets());
            if (folder.hasOtherReplicas()) {
                listCheck.compare(segments, files);
            }
            request.droppedPages().writeAgain(disk, request, segments, logEndOffset);
            Optional<SegmentList> list = folder.hasOtherReplicas() ? listCheck.finish() : Optional.empty();
            deleteTracesOfLosses(list.isPresent());
            return result(logEndOffset, list);
        } finally {
            segments.all().forEach(LogSegment::close);
        }
    }

    /** Also deletes a list that the log does not keep, and the files that releases up to 1.2.0 have had beside it. */
    private void deleteTracesOfLosses(boolean keepsList) throws IOException {
        for (String name : folder.names()) {
            boolean isFormer = name.startsWith("first-segment-") || name.equals(SegmentFileName.LIST + "-changes");
            if (isFormer || (!keepsList && name.equals(SegmentFileName.LIST))) {
                disk.delete(request.folder().resolve(name));
                disk.forceDirectory(request.folder());
            }
        }
        for (SegmentFileName orphan : folder.files().orphans()) {
            if (!segments.hasOneAt(orphan.baseOffset())) {
                disk.delete(request.folder().resolve(orphan.toString()));
            }
        }
        for (JournalMark mark : JournalMark.in(request.folder(), folder.names())) {
            mark.remove(disk);
        }
    }

    // Segments.

    /** Opens the segments in the folder. An empty segment takes the place of lost ones at the log's start. */
    private void openSegments() throws IOException {
        List<Long> baseOffsets = folder.baseOffsets(Kind.LOG);
        OptionalLong lostStart = folder.hasOtherReplicas()
                ? listCheck.findLostStart(
                        baseOffsets.isEmpty() ? 0 : baseOffsets.getFirst(),
                        folder.files().orphans())
                : OptionalLong.empty();
        if (lostStart.isPresent()) {
            addEmptySegment(lostStart.getAsLong());
            disk.forceDirectory(request.folder());
        }
        for (long baseOffset : baseOffsets) {
            LogSegment segment = inspection.open(baseOffset);
            if (segments.count() > 0 && inspection.isMergedInto(segments.active(), baseOffset)) {
                segment.close();
                cut.setAside(baseOffset, "compaction has merged into the segment before it");
                delete(segment);
            } else if (segments.count() > 0
                    && listCheck.isFromBeforeTruncation(segment, segments.active(), epochs.epochs())) {
                segment.close();
                cut.setAside(baseOffset, "is from before a truncation of the log");
                delete(segment);
                disk.forceDirectory(request.folder());
            } else {
                segments.add(segment);
            }
        }
    }

    private void addEmptySegment(long baseOffset) throws IOException {
        repaired = true;
        segments.add(LogSegment.create(files, request.folder(), baseOffset, request.nowMs(), 0));
    }

    private void recoverSegments() throws IOException {
        int firstUnflushed = firstUnflushed();
        if (firstUnflushed < segments.count()) {
            epochs.rereadFrom(segments.get(firstUnflushed).baseOffset());
        }
        for (int i = 0; i < segments.count(); i++) {
            LogSegment segment = segments.get(i);
            if (i > 0) {
                signs.checkGap(segments.get(i - 1), previousEnd.orElse(segment.baseOffset()), segment.baseOffset());
            }
            if (i < firstUnflushed && !inspection.isDefective(segment)) {
                producers.noteGap();
                previousEnd = segment.sizeBytes() == 0 ? OptionalLong.of(segment.baseOffset()) : OptionalLong.empty();
            } else {
                recover(i, firstUnflushed);
            }
        }
    }

    private void recover(int index, int firstUnflushed) throws IOException {
        LogSegment segment = segments.get(index);
        SegmentEnd.requireReadable(segment);
        producers.startAt(index, segments, previousEnd);
        repaired = true;
        boolean flushed = index < firstUnflushed;
        boolean last = index == segments.count() - 1;
        int indexEntries = segment.offsetEntries();
        if (flushed || segment.hasBadIndexSector()) {
            segment.emptyIndexes();
        }
        SegmentEnd end = segment.recover(
                request.flushedOffset(flushed, last),
                folder.expected().has(Kept.ALL_WRITES) ? Long.MAX_VALUE : request.flushedOffset(flushed, last),
                flushed && !last ? segments.get(index + 1).baseOffset() : Long.MAX_VALUE,
                request.config().segments().indexIntervalBytes(),
                blockFor(segment),
                new RecoveredBatches(
                        folder,
                        epochs,
                        producers,
                        last ? 0 : segments.get(index + 1).baseOffset()));
        previousEnd = OptionalLong.of(end.nextOffset());
        if (end.bytesAfter() > 0) {
            settleEndOf(index, end, flushed);
        } else if (!last && hasLostEnd(index, end.nextOffset())) {
            takeOutFrom(index + 1);
        } else if (last && !flushed && segment.offsetEntries() < indexEntries) {
            health.markAtMost(LogTrust.UNSURE);
        }
        if (flushed) {
            segment.forceIndexes();
        }
        if (index == segments.count() - 1) {
            readEndOffset = OptionalLong.of(end.nextOffset());
        }
    }

    /** Returns the buffer for reading a segment. A small segment fits into it as a whole. */
    private ByteBuffer blockFor(LogSegment segment) {
        if (block.capacity() < Math.min(BLOCK_BYTES, segment.sizeBytes())) {
            block = ByteBuffer.allocate(Math.min(BLOCK_BYTES, segment.sizeBytes()));
        }
        return block;
    }

    /** Index of the first segment that may hold unflushed records. */
    private int firstUnflushed() {
        return request.cleanShutdown() ? segments.count() : Math.max(0, segments.floor(request.recoveryPoint()));
    }

    // The log's end.

    /**
     * Tells if a power failure took the end of an unflushed segment, and left the next segment. A replica's log then
     * ends at the gap, as after a torn batch. All replicas may have lost these records, and none could fill the gap.
     */
    private boolean hasLostEnd(int index, long endOffset) {
        if (!folder.hasOtherReplicas()
                || endOffset >= segments.get(index + 1).baseOffset()
                || request.wasFlushed(endOffset)
                || health.damage().stream().anyMatch(range -> range.contains(endOffset))) {
            return false;
        }
        OptionalLong listedBytes = listCheck.sizeOf(segments.get(index));
        if (listedBytes.isPresent()) {
            return segments.get(index).sizeBytes() < listedBytes.getAsLong();
        }
        // The gap may also be a copy of one that the leader's compaction has made. That leader then has the rest.
        return !request.mayBeCompacted()
                || (folder.expected().has(Kept.SEGMENT_LIST)
                        && !folder.expected().has(Kept.ALL_WRITES)
                        && request.checkpoint().cleanedOffset().orElse(0) <= endOffset);
    }

    /**
     * Decides what to do with the bytes after the last good batch of a segment. If none of them were flushed, the log
     * ends there. Otherwise they are damaged records, and the log goes on with the next segment.
     */
    private void settleEndOf(int index, SegmentEnd end, boolean flushed) throws IOException {
        LogSegment segment = segments.get(index);
        boolean isKnown = index < segments.count() - 1
                && folder.knownDamageEnd(end.nextOffset())
                        >= segments.get(index + 1).baseOffset();
        boolean isWhole = folder.expected().has(Kept.ALL_WRITES)
                && listCheck.sizeOf(segment).orElse(-1) == segment.sizeBytes();
        boolean isPassed = end.isReadError() && request.keepsBatchesAfterBadSectors();
        boolean mayBeTorn = !flushed && !isKnown && !isWhole && !isPassed;
        boolean isEndOfLog = mayBeTorn && end.nextOffset() >= request.flushedEndOffset();
        if (isEndOfLog || index == segments.count() - 1) {
            endLogIn(index, end);
        } else {
            LOG.warn("{} is damaged from position {} on: {}", logFile(segment), end.position(), end.damage());
            health.noteDamage(end.nextOffset(), segments.get(index + 1).baseOffset());
            for (AbortedTransaction transaction : end.abortedAfter()) {
                segment.noteAborted(transaction);
            }
        }
    }

    /** Removes all that follows the last good batch of a segment. */
    private void endLogIn(int index, SegmentEnd end) throws IOException {
        LogSegment segment = segments.get(index);
        Optional<UnreadableEnd> unreadable = UnreadableEnd.find(disk, request.folder(), segment, end);
        takeOutFrom(index + 1);
        health.markAtMost(LogTrust.UNSURE);
        if (unreadable.isPresent()) {
            unreadable.get().setAside(cut);
        } else {
            cut.cutOff(segment, end, end.hasBatchAfter() || end.nextOffset() < request.flushedEndOffset());
        }
    }

    /** Finds the end of the log, and creates a segment if there is none to append to. */
    private long settleEnd() throws IOException {
        if (segments.count() > 0) {
            long logEndOffset = readEndOffset.orElseThrow();
            if (logEndOffset >= request.logStartOffset()) {
                return logEndOffset;
            }
            LOG.warn(
                    "The log of {} ends at offset {}, before its start at {}: deleting all of it",
                    request.partition(),
                    logEndOffset,
                    request.logStartOffset());
            deleteFrom(0);
            epochs.clear();
            producers.noteGap();
        }
        health.mark(LogTrust.SHORT);
        addEmptySegment(request.logStartOffset());
        return request.logStartOffset();
    }

    // Deleting.

    /**
     * Deletes the segments that end before the log's start. Must run before segments are checked: if one of these
     * segments were damaged, recovery could remove all later segments.
     */
    private void deleteBeforeStart() throws IOException {
        int first = Math.max(0, segments.floor(request.logStartOffset()));
        for (LogSegment segment : segments.removeFirst(first)) {
            LOG.info(
                    "Deleting segment {} of {}, which ends before the log's start at {}",
                    segment.baseOffset(),
                    request.partition(),
                    request.logStartOffset());
            delete(segment);
        }
    }

    /** Removes the segments after the new end of the log. Their records are kept in files beside the log. */
    private void takeOutFrom(int index) throws IOException {
        for (LogSegment segment :
                segments.all().subList(index, segments.count()).reversed()) {
            if (segment.sizeBytes() > 0) {
                segment.close();
                cut.setAside(segment.baseOffset(), "comes after the end of the log");
            }
        }
        deleteFrom(index);
    }

    /**
     * Deletes all segments from {@code index} on, and syncs the folder. Otherwise, a power failure could bring back a
     * deleted segment. Its old records would then follow the records that were appended since.
     */
    private void deleteFrom(int index) throws IOException {
        List<LogSegment> deleted = segments.removeFrom(index);
        for (LogSegment segment : deleted.reversed()) {
            LOG.warn(
                    "Deleting segment {} of {}, which comes after the end of the log",
                    segment.baseOffset(),
                    request.partition());
            delete(segment);
        }
        if (!deleted.isEmpty()) {
            health.mark(LogTrust.SHORT);
            disk.forceDirectory(request.folder());
        }
    }

    private void delete(LogSegment segment) throws IOException {
        for (Path file : segment.markDeleted()) {
            disk.delete(file);
        }
    }

    // The result.

    private Path logFile(LogSegment segment) {
        return request.folder().resolve(SegmentFileName.of(segment.baseOffset(), Kind.LOG));
    }

    /** The first offset that can be read from the disk. */
    private long firstOffset() {
        return Math.max(request.logStartOffset(), segments.first().baseOffset());
    }

    /** The records before the first segment of a tiered log are in the bucket. Those of other logs are gone. */
    private long logStartOffset() {
        return request.isTiered()
                ? Math.clamp(folder.marks().offset(Mark.LOG_START), request.logStartOffset(), firstOffset())
                : firstOffset();
    }

    private RecoveredLog result(long logEndOffset, Optional<SegmentList> list) throws IOException {
        health.keepWithin(firstOffset(), logEndOffset);
        long recoveryPoint = request.cleanShutdown() ? logEndOffset : Math.min(request.recoveryPoint(), logEndOffset);
        RecoveredFiles recovered = new RecoveredFiles(
                request.folder(),
                segments.all().stream().map(LogSegment::facts).toList(),
                producers.snapshotOffsets(),
                folder.files().cutFiles(),
                folder.files().binned(),
                !repaired && !epochs.haveChanged() && producers.areStored(segments),
                list,
                MarkRecovery.recover(disk, folder, logEndOffset),
                request.nowMs());
        LogCheckpoint checkpoint =
                request.checkpoint().withLogStartOffset(logStartOffset()).withRecoveryPoint(recoveryPoint);
        return new RecoveredLog(
                request.partition(),
                recovered,
                checkpoint,
                logEndOffset,
                producers.producers(),
                epochs.epochs(),
                folder.hasOtherReplicas() ? health : new LogHealth(LogCondition.SOUND));
    }
}
