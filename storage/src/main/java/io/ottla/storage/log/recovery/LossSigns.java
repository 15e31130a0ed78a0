package io.ottla.storage.log.recovery;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.journal.JournalMark;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.Loggers;
import io.ottla.storage.log.recovery.ExpectedLog.Kept;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.SegmentFileName.Kind;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;

/**
 * Finds the losses that a list of segments cannot show: those in the growing segment, and those of a log without other
 * replicas. Checkpoints, snapshots and the marks of the journal tell of them.
 */
record LossSigns(FoundLog found) {
    private static final Logger LOG = Loggers.of(LogRecovery.class);

    /** Comes before the segments are read. */
    void checkStart(Segments segments, List<EpochEntry> epochs) {
        RecoveryRequest request = found.request();
        boolean hasLostCache = !request.cleanShutdown() && !found.expected().has(Kept.ALL_WRITES);
        if (hasLostCache && !JournalMark.in(request.folder(), found.names()).isEmpty()) {
            found.health().markAtMost(LogTrust.UNSURE);
            LOG.warn(
                    "{} may lack flushed records: the journal of its data folder was damaged or missing",
                    request.folder());
        }
        // Kafka leaves most logs out of its checkpoint of start offsets. The first epoch then tells the start.
        long startOffset = Math.max(
                request.logStartOffset(),
                epochs.isEmpty() ? 0 : epochs.getFirst().startOffset());
        if (segments.count() == 0) {
            found.health().mark(LogTrust.SHORT);
            warnOfMissing(startOffset, request.recoveryPoint());
        } else if (request.cleanShutdown() && !epochs.isEmpty() && !request.isTiered()) {
            // After a kill, retention may have deleted segments since the log's start was last stored.
            warnOfMissing(startOffset, segments.first().baseOffset());
        }
    }

    private void warnOfMissing(long fromOffset, long toOffset) {
        if (fromOffset < toOffset) {
            LOG.warn(
                    "{} has lost the records from offset {} to {}: their segments are missing from {}",
                    found.request().partition(),
                    fromOffset,
                    toOffset - 1,
                    found.request().folder());
        }
    }

    void checkRecoveryPoint(long logEndOffset, Path lastSegment) {
        if (logEndOffset < found.request().recoveryPoint()) {
            LOG.warn(
                    "{} ends at offset {} but was flushed up to {}: records are missing from the end of {}",
                    found.request().partition(),
                    logEndOffset,
                    found.request().recoveryPoint(),
                    lastSegment);
        }
    }

    void checkEnd(long logEndOffset) {
        if (logEndOffset
                < Math.max(found.expected().highWatermark(), found.request().flushedEndOffset())) {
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
}
