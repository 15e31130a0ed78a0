package io.ottla.storage.log;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.BatchVisitor;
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
 *   <li>A transaction marker before the recovery point ends its transaction even if the marker is damaged. The
 *       transaction then counts as committed, unless the transaction index lists it as aborted.
 *   <li>After the recovery point, the log ends at the first damaged batch. A replica whose process was only killed
 *       keeps the later batches, since the other replicas may be damaged there.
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
    private final List<SegmentFileName> names;
    private final FilePool files;
    private final Segments segments = new Segments();
    private final SegmentInspection inspection;
    private final EpochRecovery epochs;
    private final ProducerRecovery producers;
    private final CutRecords cut;
    private final LossSearch losses;
    private ByteBuffer block = ByteBuffer.allocate(RecordBatch.HEADER_SIZE);
    /** True if anything in the folder had to be changed. */
    private boolean repaired;
    /** The end offset of the last segment, once it was read. */
    private OptionalLong readEndOffset = OptionalLong.empty();
    /** The end offset of the previous segment, if it is known. */
    private OptionalLong previousEnd = OptionalLong.empty();

    private LogRecovery(Disk disk, RecoveryRequest request, List<SegmentFileName> names, LossSearch losses) {
        this.disk = disk;
        this.request = request;
        this.names = names;
        this.losses = losses;
        this.files = FilePool.forOneTask(disk, OPEN_FILES_MAX);
        this.inspection = new SegmentInspection(disk, request, files, names);
        this.epochs = new EpochRecovery(disk, request.folder(), losses);
        this.producers = new ProducerRecovery(disk, request, baseOffsets(Kind.PRODUCER_SNAPSHOT));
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
            List<String> all = disk.list(request.folder());
            LossSearch losses = new LossSearch(disk, request, expected);
            if (all.contains(SegmentList.FILE_NAME)) {
                losses.takeList();
            }
            LeftoverFiles leftovers = new LeftoverFiles(disk, request.folder());
            List<SegmentFileName> names = leftovers.clear(all);
            losses.noteVanished(leftovers.vanishedSegments());
            return new LogRecovery(disk, request, names, losses).run(leftovers.cutFiles(), StartMark.in(all));
        } catch (IOException refused) {
            Path logDir = request.folder().toAbsolutePath().getParent();
            throw StorageFailure.of(logDir, "opening " + request.partition(), refused);
        }
    }

    private RecoveredLog run(List<CutFile> cutFiles, long markedStartOffset) throws IOException {
        try {
            openSegments();
            deleteBeforeStart();
            producers.deleteStraySnapshots(segments);
            if (request.isTiered() && !losses.hasOtherReplicas()) {
                producers.mendFirstSnapshot(segments);
            }
            inspection.checkIndexes(segments.all().subList(0, firstUnflushed()), losses.abortedChecksums());
            if (request.cleanShutdown() && segments.count() > 0) {
                readEndOffset = inspection.findEnd(segments.active());
            }
            epochs.readFile();
            warnOfMissingSegments();
            recoverSegments();
            long logEndOffset = settleEnd();
            epochs.settle(segments, request.logStartOffset(), firstOffset(), logEndOffset);
            producers.settle(segments, firstOffset(), logEndOffset);
            return result(logEndOffset, cutFiles, markedStartOffset);
        } finally {
            segments.all().forEach(LogSegment::close);
        }
    }

    private List<Long> baseOffsets(Kind kind) {
        return names.stream()
                .filter(name -> name.kind() == kind)
                .map(SegmentFileName::baseOffset)
                .sorted()
                .toList();
    }

    // Segments.

    /** Opens the segments in the folder. An empty segment takes the place of lost ones at the log's start. */
    private void openSegments() throws IOException {
        List<Long> baseOffsets = baseOffsets(Kind.LOG);
        OptionalLong lostStart = losses.findLostStart(baseOffsets);
        if (lostStart.isPresent()) {
            repaired = true;
            segments.add(LogSegment.create(files, request.folder(), lostStart.getAsLong(), request.nowMs(), 0));
            disk.forceDirectory(request.folder());
        }
        for (long baseOffset : baseOffsets) {
            segments.add(inspection.open(baseOffset));
        }
    }

    /**
     * Warns if the first segments are gone, or all. The former shows only after a clean stop: after a kill, retention
     * may have deleted segments since the log's start was last stored.
     */
    private void warnOfMissingSegments() {
        // Kafka leaves most logs out of its checkpoint of start offsets. The first epoch then tells the start.
        List<EpochEntry> entries = epochs.epochs().entries();
        long start = Math.max(
                request.logStartOffset(),
                entries.isEmpty() ? 0 : entries.getFirst().startOffset());
        if (segments.count() == 0) {
            warnOfMissing(start, request.recoveryPoint());
        } else if (request.cleanShutdown() && !entries.isEmpty() && !request.isTiered()) {
            warnOfMissing(start, segments.first().baseOffset());
        }
    }

    private void warnOfMissing(long fromOffset, long endOffset) {
        if (fromOffset < endOffset) {
            LOG.warn(
                    "{} has lost the records from offset {} to {}: their segments are missing from {}",
                    request.partition(),
                    fromOffset,
                    endOffset - 1,
                    request.folder());
        }
    }

    private void recoverSegments() throws IOException {
        int firstUnflushed = firstUnflushed();
        if (firstUnflushed < segments.count()) {
            epochs.rereadFrom(segments.get(firstUnflushed).baseOffset());
        }
        for (int i = 0; i < segments.count(); i++) {
            LogSegment segment = segments.get(i);
            if (i > 0) {
                warnOfGap(segments.get(i - 1), segment);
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
        producers.startAt(index, segments, previousEnd);
        repaired = true;
        boolean flushed = index < firstUnflushed;
        boolean last = index == segments.count() - 1;
        int indexEntries = segment.offsetEntries();
        if (flushed) {
            segment.emptyIndexes();
        }
        SegmentEnd end = segment.recover(
                flushedOffset(flushed, last),
                losses.keptAllWrites() ? Long.MAX_VALUE : flushedOffset(flushed, last),
                flushed && !last ? segments.get(index + 1).baseOffset() : Long.MAX_VALUE,
                request.config().segments().indexIntervalBytes(),
                blockFor(segment),
                new BatchVisitor() {
                    @Override
                    public void visit(LogSegment in, RecordBatch batch, int position) throws IOException {
                        epochs.note(batch);
                        producers.apply(in, batch, position);
                    }

                    @Override
                    public void passDamagedMarker(long producerId, long offset) {
                        producers.producers().applyDamagedMarker(producerId, offset);
                    }

                    @Override
                    public void passDamage(long fromOffset, long toOffset) {
                        losses.noteDamage(fromOffset, toOffset);
                    }

                    @Override
                    public Optional<String> doubtLast(RecordBatch batch, long dueOffset) {
                        long nextBaseOffset = last ? 0 : segments.get(index + 1).baseOffset();
                        return losses.doubtLast(
                                batch, dueOffset, nextBaseOffset, epochs.isNew(batch.partitionLeaderEpoch()));
                    }
                });
        previousEnd = OptionalLong.of(end.nextOffset());
        if (end.bytesAfter() > 0) {
            settleEndOf(index, end, flushed);
        } else if (!last && losses.endsBefore(segments.get(index + 1), segment, end.nextOffset())) {
            takeOutFrom(index + 1);
        } else if (last && !flushed && segment.offsetEntries() < indexEntries) {
            losses.trustAtMost(LogTrust.UNSURE);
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

    /**
     * Returns the offset before which all batches of a segment were flushed: the recovery point, or the highest number
     * if the whole segment was flushed. After a clean stop, a recovery point of 0 means that the checkpoint file lacks
     * the log. The whole segment was flushed then.
     */
    private long flushedOffset(boolean flushed, boolean last) {
        boolean unknown = request.recoveryPoint() == 0 && request.cleanShutdown();
        return flushed && (unknown || !last) ? Long.MAX_VALUE : request.recoveryPoint();
    }

    /** Index of the first segment that may hold unflushed records. */
    private int firstUnflushed() {
        return request.cleanShutdown() ? segments.count() : Math.max(0, segments.floor(request.recoveryPoint()));
    }

    // The log's end.

    /**
     * Decides what to do with the bytes after the last good batch of a segment. If none of them were flushed, the log
     * ends there. Otherwise they are damaged records, and the log goes on with the next segment.
     */
    private void settleEndOf(int index, SegmentEnd end, boolean flushed) throws IOException {
        LogSegment segment = segments.get(index);
        boolean isEndOfLog = !flushed && end.nextOffset() >= request.flushedEndOffset() && !losses.keptAllOf(segment);
        if (isEndOfLog) {
            takeOutFrom(index + 1);
        }
        if (isEndOfLog || index == segments.count() - 1) {
            losses.trustAtMost(LogTrust.UNSURE);
            cut.cutOff(segment, end, end.hasBatchAfter() || end.nextOffset() < request.flushedEndOffset());
        } else {
            LOG.warn("{} is damaged from position {} on: {}", logFile(segment), end.position(), end.damage());
            losses.noteDamage(end.nextOffset(), segments.get(index + 1).baseOffset());
            for (AbortedTransaction transaction : end.abortedAfter()) {
                segment.noteAborted(transaction);
            }
        }
    }

    /**
     * Warns of offsets that are missing between two segments. A power failure may have taken them. Or they were
     * compacted, before the topic's cleanup policy changed. Like Kafka, Ottla keeps the later records, because they may
     * have been acknowledged.
     */
    private void warnOfGap(LogSegment before, LogSegment segment) {
        // When compaction empties a segment, it also empties the segment's time index. If the time index of an empty
        // segment still has entries, the records were lost.
        boolean emptied = before.sizeBytes() == 0 && before.timeEntries() > 0;
        if (previousEnd.orElse(segment.baseOffset()) < segment.baseOffset()
                && (emptied || !request.config().cleanup().compacts())) {
            LOG.warn(
                    "{} has no records from offset {} to {}, at the end of {}: they were compacted, or are lost",
                    request.partition(),
                    previousEnd.getAsLong(),
                    segment.baseOffset() - 1,
                    logFile(before));
        }
    }

    /** Finds the end of the log, and creates a segment if there is none to append to. */
    private long settleEnd() throws IOException {
        if (segments.count() > 0) {
            long logEndOffset = readEndOffset.orElseThrow();
            if (logEndOffset >= request.logStartOffset()) {
                warnOfMissingEnd(logEndOffset);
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
        repaired = true;
        segments.add(LogSegment.create(files, request.folder(), request.logStartOffset(), request.nowMs(), 0));
        return request.logStartOffset();
    }

    private void warnOfMissingEnd(long logEndOffset) {
        if (logEndOffset < request.recoveryPoint()) {
            LOG.warn(
                    "{} ends at offset {} but was flushed up to {}: records are missing from the end of {}",
                    request.partition(),
                    logEndOffset,
                    request.recoveryPoint(),
                    logFile(segments.active()));
        }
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
                cut.takeOut(segment);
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
            losses.trustAtMost(LogTrust.SHORT);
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

    /** The records before the first segment of a tiered log are in the bucket. Those of other logs are gone. */
    private long logStartOffset(long markedStartOffset) {
        return request.isTiered()
                ? Math.clamp(markedStartOffset, request.logStartOffset(), firstOffset())
                : firstOffset();
    }

    /** The first offset that can be read from the disk. */
    private long firstOffset() {
        return Math.max(request.logStartOffset(), segments.first().baseOffset());
    }

    private RecoveredLog result(long logEndOffset, List<CutFile> cutFiles, long markedStartOffset) throws IOException {
        List<Long> snapshots = baseOffsets(Kind.PRODUCER_SNAPSHOT);
        if (!snapshots.isEmpty() && snapshots.getLast() > logEndOffset) {
            losses.trustAtMost(LogTrust.UNSURE);
        }
        if (logStartOffset(markedStartOffset) < firstOffset()
                && !producers.snapshotOffsets().contains(firstOffset())) {
            // No batch on disk tells where the transactions began that reach into the first segment.
            losses.noteDamage(firstOffset(), firstOffset() + 1);
        }
        LogHealth health = losses.finish(segments, files, firstOffset(), logEndOffset);
        long recoveryPoint = request.cleanShutdown() ? logEndOffset : Math.min(request.recoveryPoint(), logEndOffset);
        RecoveredFiles recovered = new RecoveredFiles(
                request.folder(),
                segments.all().stream().map(LogSegment::facts).toList(),
                producers.snapshotOffsets(),
                cutFiles,
                !repaired && !epochs.haveChanged(),
                losses.isListed(segments),
                markedStartOffset,
                request.nowMs());
        LogCheckpoint checkpoint = request.checkpoint()
                .withLogStartOffset(logStartOffset(markedStartOffset))
                .withRecoveryPoint(recoveryPoint);
        return new RecoveredLog(
                request.partition(),
                recovered,
                checkpoint,
                logEndOffset,
                producers.producers(),
                epochs.epochs(),
                health);
    }
}
