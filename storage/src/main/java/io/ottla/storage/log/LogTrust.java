package io.ottla.storage.log;

/** Tells if a replica's log still has all records that the replica has acknowledged. The best case comes first. */
public enum LogTrust {
    /** The log ends where the replica left it. */
    SURE,
    /** Records may be missing at the log's end, as after a power failure. */
    UNSURE,
    /** The log is new, comes from a backup, or has lost its end. */
    SHORT;

    /** The worse one of the two. */
    public LogTrust atMost(LogTrust other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
