package io.ottla.storage.log;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentEnd;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the records that a log has lost, and so its {@link LogHealth}. Used by one {@link LogRecovery}.
 *
 * <pre>
 *   short    the log ends below its recovery point or its high watermark, or its last segment is gone
 *   unsure   the log ends in a torn batch, or an index or a producer snapshot reaches beyond its end
 *   damage   an earlier segment is gone, is shorter than listed, or has a damaged batch
 * </pre>
 *
 * <p>A log without other replicas gets no marks. Nothing could repair it, so it goes on with the records that it has.
 */
final class LossSearch {
    private static final Logger LOG = LoggerFactory.getLogger(LossSearch.class);

    private final Disk disk;
    private final RecoveryRequest request;
    private final Optional<ExpectedLog> expected;
    private final ExpectedLog.Evidence evidence;
    private final LogHealth health;

    private NavigableMap<Long, Integer> listed = Collections.emptyNavigableMap();
    private Map<Long, Integer> abortedChecksums = Map.of();
    private NavigableSet<Long> vanished = Collections.emptyNavigableSet();

    /** @param expected empty for a log without other replicas */
    LossSearch(Disk disk, RecoveryRequest request, Optional<ExpectedLog> expected) {
        this.disk = disk;
        this.request = request;
        this.expected = expected;
        this.evidence = expected.isPresent() ? expected.get().evidence() : ExpectedLog.Evidence.NONE;
        this.health = new LogHealth(expected.isPresent() ? expected.get().condition() : LogCondition.SOUND);
    }

    /** Reads the list of segments. Deletes it if another broker, such as Kafka, may have changed the log since. */
    void takeList() throws IOException {
        if (evidence == ExpectedLog.Evidence.SEGMENT_LIST) {
            SegmentList list = SegmentList.read(disk, request.folder());
            listed = list.sizes();
            abortedChecksums = list.abortedChecksums();
        } else {
            disk.delete(request.folder().resolve(SegmentList.FILE_NAME));
            disk.forceDirectory(request.folder());
        }
    }

    /** Notes the segments of which only index files are left. These show a loss even if the list is lost, too. */
    void noteVanished(NavigableSet<Long> baseOffsets) {
        if (expected.isPresent()) {
            vanished = baseOffsets;
        }
    }

    /**
     * Returns what is wrong with the offset or the leader epoch of a segment's last batch. With a number that is too high,
     * the log would seem to be the best one of its partition.
     *
     * @param nextBaseOffset that of the next segment; 0 if there is none
     * @param hasNewEpoch true if the batch is the log's only sign of its epoch
     */
    Optional<String> doubtLast(RecordBatch batch, long dueOffset, long nextBaseOffset, boolean hasNewEpoch) {
        if (expected.isEmpty()) {
            return Optional.empty();
        }
        long knownEndOffset = Math.max(
                nextBaseOffset, Math.max(request.recoveryPoint(), expected.get().highWatermark()));
        if (batch.baseOffset() > dueOffset && batch.nextOffset() > knownEndOffset) {
            return Optional.of("it begins at offset " + batch.baseOffset() + ", but " + dueOffset + " was expected");
        }
        return hasNewEpoch && batch.partitionLeaderEpoch() > expected.get().leaderEpoch()
                ? Optional.of("no leader has had its epoch " + batch.partitionLeaderEpoch())
                : Optional.empty();
    }

    /**
     * Notes the loss of the first segments, and returns where they began. The log must keep that start. If it led with
     * a later one, its followers would delete the records that it has lost.
     *
     * @param baseOffsets those of the segments in the folder, ascending
     */
    OptionalLong findLostStart(List<Long> baseOffsets) {
        if (baseOffsets.isEmpty()) {
            trustAtMost(LogTrust.SHORT);
            return OptionalLong.empty();
        }
        long firstOffset = baseOffsets.getFirst();
        long startOffset = switch (evidence) {
            case SEGMENT_LIST -> listed.isEmpty() ? firstOffset : Math.max(listed.firstKey(), request.logStartOffset());
            case STORED_START -> request.isTiered() ? firstOffset : request.logStartOffset();
            case NONE -> firstOffset;
        };
        if (!vanished.isEmpty()) {
            startOffset = Math.min(startOffset, Math.max(vanished.first(), request.logStartOffset()));
        }
        noteMissing(startOffset, firstOffset);
        return startOffset < firstOffset ? OptionalLong.of(startOffset) : OptionalLong.empty();
    }

    /**
     * Tells if a power failure took the end of an unflushed segment, and left the next segment. The log then ends at
     * the gap, as after a torn batch. All replicas may have lost these records, and none could fill the gap.
     */
    boolean endsBefore(LogSegment next, LogSegment segment, long endOffset) {
        if (expected.isEmpty()
                || endOffset >= next.baseOffset()
                || request.wasFlushed(endOffset)
                || health.damage().stream().anyMatch(range -> range.contains(endOffset))) {
            return false;
        }
        if (listed.containsKey(next.baseOffset())) {
            return segment.sizeBytes() < listed.getOrDefault(segment.baseOffset(), 0);
        }
        OptionalLong cleanedOffset = request.checkpoint().cleanedOffset();
        if (!request.config().cleanup().compacts() && cleanedOffset.isEmpty()) {
            return true;
        }
        // The gap may also be a copy of one that the leader's compaction has made. That leader then has the rest.
        return evidence == ExpectedLog.Evidence.SEGMENT_LIST
                && !keptAllWrites()
                && cleanedOffset.orElse(0) <= endOffset;
    }

    Map<Long, Integer> abortedChecksums() {
        return abortedChecksums;
    }

    boolean hasOtherReplicas() {
        return expected.isPresent();
    }

    /** True if a bad batch before a good one is damage, even if it was not flushed. */
    boolean keptAllWrites() {
        return expected.isPresent() && expected.get().keptAllWrites();
    }

    /** True if the segment was closed and still has its size, so that a bad batch at its end is damage. */
    boolean keptAllOf(LogSegment segment) {
        return keptAllWrites() && segment.sizeBytes() == listed.getOrDefault(segment.baseOffset(), -1);
    }

    void trustAtMost(LogTrust limit) {
        health.mark(health.trust().atMost(limit));
    }

    void noteDamage(long fromOffset, long toOffset) {
        health.noteDamage(fromOffset, toOffset);
    }

    private void noteMissing(long fromOffset, long toOffset) {
        if (health.noteDamage(fromOffset, toOffset)) {
            LOG.warn(
                    "{} has lost the records from offset {} to {}: a segment in {} is missing or too short. They will be copied from another replica",
                    request.partition(),
                    fromOffset,
                    toOffset - 1,
                    request.folder());
        }
    }

    /** True if the list of segments needs no update. */
    boolean isListed(Segments segments) {
        SegmentList due = SegmentList.of(segments);
        return listed.equals(due.sizes()) && abortedChecksums.equals(due.abortedChecksums());
    }

    /** Compares the recovered log with the expected one, and returns all findings. */
    LogHealth finish(Segments segments, FilePool files, long logStartOffset, long logEndOffset) throws IOException {
        if (expected.isEmpty()) {
            return new LogHealth(LogCondition.SOUND);
        }
        if (logEndOffset < Math.max(request.flushedEndOffset(), expected.get().highWatermark())
                || listed.higherKey(segments.active().baseOffset()) != null) {
            trustAtMost(LogTrust.SHORT);
        }
        for (int i = 0; i < segments.count() - 1; i++) {
            findGap(segments.get(i), segments.get(i + 1).baseOffset(), files);
        }
        health.keepWithin(logStartOffset, logEndOffset);
        return health;
    }

    /** Notes a gap after a segment, if the list or index files tell of more records before the next segment. */
    private void findGap(LogSegment segment, long nextBaseOffset, FilePool files) throws IOException {
        long listedBytes = 0;
        for (int sizeBytes : listed.subMap(segment.baseOffset(), nextBaseOffset).values()) {
            listedBytes += sizeBytes;
        }
        if (segment.sizeBytes() < listedBytes
                || !vanished.subSet(segment.baseOffset(), nextBaseOffset).isEmpty()) {
            SegmentFileName name =
                    new SegmentFileName(segment.baseOffset(), SegmentFileName.Kind.LOG, SegmentFileName.Stage.LIVE);
            noteMissing(SegmentEnd.nextOffsetIn(files, request.folder(), name), nextBaseOffset);
        }
    }
}
