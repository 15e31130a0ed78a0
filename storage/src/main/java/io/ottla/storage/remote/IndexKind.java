package io.ottla.storage.remote;

/** The small files that go with a segment, in the order in which they are joined. Each has its format on disk. */
public enum IndexKind {
    OFFSET,
    TIMESTAMP,
    /** The producers at the segment's end. */
    PRODUCER_SNAPSHOT,
    /** All epochs from the log's start to the segment's end. */
    LEADER_EPOCH,
    /** The aborted transactions whose markers are in the segment. */
    TRANSACTION
}
