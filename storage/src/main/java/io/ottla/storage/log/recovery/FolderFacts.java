package io.ottla.storage.log.recovery;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.journal.JournalMark;
import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.PartitionMetadataFile;
import io.ottla.storage.log.recovery.ExpectedLog.Evidence;
import io.ottla.storage.log.state.FirstSegmentMark;
import io.ottla.storage.log.state.OwnFiles;
import io.ottla.storage.log.state.SegmentList;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.log.state.StoredMarks;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What a recovery knows of a log before it opens a segment. */
record FolderFacts(
        RecoveryRequest request,
        boolean hasOtherReplicas,
        ExpectedLog expected,
        SegmentList list,
        boolean hasUnusableList,
        LeftoverFiles.Remains files,
        long markedStartOffset,
        long markedFirstSegment,
        Optional<GapSource> gapSource,
        StoredMarks marks,
        List<JournalMark> unappliedMarks) {
    private static final ExpectedLog NOTHING = new ExpectedLog(LogCondition.SOUND, 0, 0, Evidence.NONE, false);

    /** Lists the folder, and clears it of {@link LeftoverFiles}. */
    static FolderFacts gather(Disk disk, RecoveryRequest request, Optional<ExpectedLog> ofReplica) throws IOException {
        ExpectedLog expected = ofReplica.orElse(NOTHING);
        List<String> all = disk.list(request.folder());
        if (!request.cleanShutdown() && all.equals(List.of(PartitionMetadataFile.NAME))) {
            finishCreation(disk, request.folder());
        }
        boolean isKept = expected.evidence() == Evidence.SEGMENT_LIST;
        var list = SegmentList.take(disk, request.folder(), all, isKept);
        boolean isMarkKept = expected.evidence().hasFirstSegment();
        long firstSegment = FirstSegmentMark.take(disk, request.folder(), all, isMarkKept);
        LeftoverFiles.Remains files = new LeftoverFiles(disk, request.folder()).clear(all);
        return new FolderFacts(
                request,
                ofReplica.isPresent(),
                expected,
                list,
                list.isEmpty() && all.contains(OwnFiles.LIST),
                files,
                OwnFiles.markedStartIn(all),
                firstSegment,
                GapSource.in(all),
                StoredMarks.take(disk, request.folder(), all),
                JournalMark.in(request.folder(), all));
    }

    /**
     * Forces the topic's id to disk, after the broker was killed while it created the log. Without the id, a later topic
     * of the same name could take over the log.
     */
    private static void finishCreation(Disk disk, Path folder) throws IOException {
        try (DiskFile file = disk.open(folder.resolve(PartitionMetadataFile.NAME), Disk.Mode.WRITE)) {
            file.force();
        }
        disk.forceDirectory(folder);
    }

    List<Long> baseOffsets(SegmentFileName.Kind kind) {
        return files.names().stream()
                .filter(name -> name.kind() == kind)
                .map(SegmentFileName::baseOffset)
                .sorted()
                .toList();
    }

    /** True if the list and the mark fit these segments. Release 1.0.0 keeps only the list up to date. */
    boolean isListed(Segments segments) {
        boolean fitsMark = markedFirstSegment == FirstSegmentMark.NONE
                ? segments.count() == 1
                : markedFirstSegment == segments.first().baseOffset();
        return fitsMark && list.isUpToDate(segments);
    }

    /**
     * Replaces a list that a power failure has taken from a compacted log, whose gaps show no loss. The open log would
     * write it without an fsync, and one power failure often follows another. The new list takes over the losses that index files have shown.
     */
    void replaceLostList(Disk disk, Segments segments) throws IOException {
        boolean isNeeded = hasOtherReplicas
                && segments.count() > 1
                && request.config().cleanup().compacts();
        if (isNeeded
                && list.isEmpty()
                && (!request.cleanShutdown() || !files.witnesses().isEmpty())) {
            list.storeAnew(segments, files.vanished(), disk, request.folder());
        }
        for (SegmentFileName index : files.witnesses()) {
            if (!segments.hasOneAt(index.baseOffset())) {
                disk.delete(request.folder().resolve(index.toString()));
            }
        }
    }

    /** The records before the first segment of a tiered log are in the bucket. Those of other logs are gone. */
    long logStartOffset(long firstOffset) {
        return request.isTiered() ? Math.clamp(markedStartOffset, request.logStartOffset(), firstOffset) : firstOffset;
    }

    /**
     * Returns what is wrong with the offset or the leader epoch of a segment's last batch. With a number that is too high,
     * the log would seem to be the best one of its partition.
     *
     * @param nextBaseOffset that of the next segment; 0 if there is none
     * @param hasNewEpoch true if the batch is the log's only sign of its epoch
     */
    Optional<String> doubtLast(RecordBatch batch, long dueOffset, long nextBaseOffset, boolean hasNewEpoch) {
        if (!hasOtherReplicas) {
            return Optional.empty();
        }
        long knownEndOffset = Math.max(nextBaseOffset, Math.max(request.recoveryPoint(), expected.highWatermark()));
        if (batch.baseOffset() > dueOffset && batch.nextOffset() > knownEndOffset) {
            return Optional.of("it begins at offset " + batch.baseOffset() + ", but " + dueOffset + " was expected");
        }
        return hasNewEpoch && batch.partitionLeaderEpoch() > expected.leaderEpoch()
                ? Optional.of("no leader has had its epoch " + batch.partitionLeaderEpoch())
                : Optional.empty();
    }

    /**
     * Tells if a power failure took the end of an unflushed segment, and left the next segment. The log then ends at
     * the gap, as after a torn batch. All replicas may have lost these records, and none could fill the gap.
     */
    boolean endsBefore(LogSegment next, LogSegment segment, long endOffset, List<OffsetRange> damage) {
        if (!hasOtherReplicas
                || endOffset >= next.baseOffset()
                || request.wasFlushed(endOffset)
                || damage.stream().anyMatch(range -> range.contains(endOffset))) {
            return false;
        }
        if (list.sizes().containsKey(next.baseOffset())) {
            return segment.sizeBytes() < list.sizes().getOrDefault(segment.baseOffset(), 0);
        }
        OptionalLong cleanedOffset = request.checkpoint().cleanedOffset();
        if (!request.config().cleanup().compacts() && cleanedOffset.isEmpty()) {
            return true;
        }
        // The gap may also be a copy of one that the leader's compaction has made. That leader then has the rest.
        return expected.evidence() == Evidence.SEGMENT_LIST
                && !expected.keptAllWrites()
                && cleanedOffset.orElse(0) <= endOffset;
    }

    /** True if the segment was closed and still has its size, so that a bad batch at its end is damage. */
    boolean keptAllOf(LogSegment segment) {
        return expected.keptAllWrites() && segment.sizeBytes() == list.sizes().getOrDefault(segment.baseOffset(), -1);
    }

    /** The end of the damage that an earlier run has found at this offset; 0 if there is none. */
    long knownDamageEnd(long offset) {
        return expected.condition().damage().stream()
                .filter(range -> range.contains(offset))
                .mapToLong(OffsetRange::toOffset)
                .findFirst()
                .orElse(0);
    }

    /** True if the list or index files tell of more records before the next segment. */
    boolean tellsOfMore(LogSegment segment, long nextBaseOffset) {
        long from = segment.baseOffset();
        boolean hasVanished = !files.vanished().subSet(from, nextBaseOffset).isEmpty();
        // The last listed segment has no size, so only its name shows its loss.
        boolean listsAnother = !list.sizes().subMap(from + 1, nextBaseOffset).isEmpty();
        return hasVanished || listsAnother || segment.sizeBytes() < list.sizes().getOrDefault(from, 0);
    }
}
