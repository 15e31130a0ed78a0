package io.ottla.broker.data.partition;

/** The point up to which a reader may read a log. */
public enum Isolation {
    /** Up to the log's end: for replicas, and for tools that ask for it. */
    LOG_END,
    /** All replicated records, also those that are not yet due: for backups and mirrors. */
    WITH_WAITING,
    /** All replicated records: for consumers, unless they read committed records only. */
    HIGH_WATERMARK,
    /** Replicated records before the first undecided transaction: for consumers that read committed records only. */
    LAST_STABLE;

    private static final byte READ_UNCOMMITTED = 0;
    private static final byte READ_COMMITTED = 1;
    private static final int CONSUMER = -1;

    /** True if the protocol defines this isolation level. */
    public static boolean isLevel(byte isolationLevel) {
        return isolationLevel == READ_UNCOMMITTED || isolationLevel == READ_COMMITTED;
    }

    /** Translates the isolation level of a consumer's request. */
    public static Isolation ofConsumer(byte isolationLevel) {
        return isolationLevel == READ_COMMITTED ? LAST_STABLE : HIGH_WATERMARK;
    }

    /** The isolation of a ListOffsets request: any replica id but -1 asks for the log's end. */
    public static Isolation ofLookup(int replicaId, byte isolationLevel) {
        return replicaId == CONSUMER ? ofConsumer(isolationLevel) : LOG_END;
    }
}
