package io.ottla.storage.log.recovery;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.journal.JournalMark;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the losses that a list of segments cannot show: those in the growing segment, and those of a log without other
 * replicas. Checkpoints, snapshots and the marks of the journal tell of them.
 */
record LossSigns(FoundLog found, RecoveryRequest request) {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    /** Kafka leaves most logs out of its checkpoint of start offsets. The first epoch then tells the start. */
    void checkStart(Segments segments, List<EpochEntry> epochs) {
        // After a kill, retention may have deleted segments since the log's start was last stored.
        if (request.cleanShutdown() && segments.count() > 0 && !epochs.isEmpty() && !request.isTiered()) {
            long startOffset =
                    Math.max(request.logStartOffset(), epochs.getFirst().startOffset());
            warnOfLoss(startOffset, segments.first().baseOffset());
        }
    }

    /**
     * Warns of offsets that are missing between two segments. A power failure may have taken them. Or they were
     * compacted, before the topic's cleanup policy changed. Like Kafka, Ottla keeps the later records, because they may
     * have been acknowledged.
     */
    void checkGap(LogSegment before, long fromOffset, long toOffset) {
        // When compaction empties a segment, it also empties the segment's time index. If the time index of an empty
        // segment still has entries, the records were lost.
        boolean emptied = before.sizeBytes() == 0 && before.timeEntries() > 0;
        if (fromOffset < toOffset && (emptied || !request.config().cleanup().compacts())) {
            LOG.warn(
                    "{} has no records from offset {} to {}, at the end of {}: they were compacted, or are lost",
                    request.partition(),
                    fromOffset,
                    toOffset - 1,
                    request.folder().resolve(SegmentFileName.of(before.baseOffset(), Kind.LOG)));
        }
    }

    void checkEnd(long logEndOffset) {
        warnOfLoss(logEndOffset, request.recoveryPoint());
        boolean hasLostCache = !request.cleanShutdown() && !found.expected().has(Kept.ALL_WRITES);
        if (hasLostCache && !JournalMark.in(request.folder(), found.names()).isEmpty()) {
            found.health().markAtMost(LogTrust.UNSURE);
            LOG.warn(
                    "{} may lack flushed records: the journal of its log directory was damaged or missing",
                    request.folder());
        }
        if (logEndOffset < Math.max(found.expected().highWatermark(), request.flushedEndOffset())) {
            found.health().mark(LogTrust.SHORT);
        } else if (found.baseOffsets(Kind.PRODUCER_SNAPSHOT).stream().anyMatch(offset -> offset > logEndOffset)) {
            found.health().markAtMost(LogTrust.UNSURE);
        }
    }

    /** Only a snapshot tells where the transactions began that reach into the first local segment of a tiered log. */
    void checkPast(long logStartOffset, long localStartOffset, List<Long> snapshots) {
        if (logStartOffset < localStartOffset && !snapshots.contains(localStartOffset)) {
            found.health().noteDamage(localStartOffset, localStartOffset + 1);
        }
    }

    private void warnOfLoss(long fromOffset, long toOffset) {
        if (fromOffset < toOffset) {
            LOG.warn(
                    "{} has lost the records from offset {} to {}: they are missing from {}",
                    request.partition(),
                    fromOffset,
                    toOffset - 1,
                    request.folder());
        }
    }
}
