package io.ottla.controller.driver;

import io.ottla.controller.QuorumInfo;
import java.util.function.LongSupplier;

/**
 * Counts the records of the metadata log, and times their commits. It times one write at a time, and so needs no queue.
 * Owned by the controller's thread.
 */
final class LogActivity {
    /** The time of the controller's turn would leave out the sync of the disk. */
    private final LongSupplier steadyNs;

    private long endOffset;
    private long appendedRecords;
    private long fetchedRecords;
    private long timedWrites;
    private long commitNsPerRecord;

    /** The records of the write that is being timed; 0 if there is none. */
    private long timedRecords;

    private long timedEndOffset;
    private long timedSinceNs;

    LogActivity(long endOffset, LongSupplier steadyNs) {
        this.endOffset = endOffset;
        this.steadyNs = steadyNs;
    }

    /** Notes the log's end. Records before it that are not counted yet are this node's own. */
    void appendedUpTo(long offset) {
        if (offset > endOffset && timedRecords == 0) {
            timedRecords = offset - endOffset;
            timedEndOffset = offset;
            timedSinceNs = steadyNs.getAsLong();
        }
        appendedRecords += offset - endOffset;
        endOffset = offset;
    }

    /** Notes that another leader has decided where the log ends: by its records, its snapshot, or a truncation. */
    void followed(long records, long offset) {
        fetchedRecords += records;
        endOffset = offset;
        timedRecords = 0;
    }

    void committed(long highWatermark) {
        if (timedRecords > 0 && highWatermark >= timedEndOffset) {
            timedWrites++;
            commitNsPerRecord += (steadyNs.getAsLong() - timedSinceNs) / timedRecords;
            timedRecords = 0;
        }
    }

    QuorumInfo.Activity totals() {
        return new QuorumInfo.Activity(appendedRecords, fetchedRecords, timedWrites, commitNsPerRecord);
    }
}
