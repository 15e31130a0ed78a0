package io.ottla.bench.soak.check;

import java.util.List;

/** @param lines the lines of the history that show it */
public record Anomaly(Kind kind, String text, List<Long> lines) {
    /** The ways in which a run fails. */
    public enum Kind {
        LOST_WRITE,
        DOUBLED_WRITE,
        REORDERED_WRITE,
        /** Two records have one offset. */
        INCONSISTENT_OFFSET,
        /** A reader got a record that nobody sent to its log, or one with other bytes. */
        UNKNOWN_RECORD,
        ABORTED_READ,
        TORN_TRANSACTION,
        OFFSET_GOES_BACK,
        /** A group goes on after records that none of its members has read. */
        GROUP_SKIPS,
        DELETED_KEY_RETURNS,
        SHARE_RECORD_LOST,
        SHARE_RECORD_REDELIVERED,
        KEY_OUT_OF_ORDER,
        SCHEMA_CHANGED,
        BAD_BACKUP,
        NO_PROGRESS,
        NODE_DIED,
        GROWTH,
        NO_WORK
    }
}
