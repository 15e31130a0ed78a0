package io.ottla.storage.producer;

/** The source of an append. It decides what has to be checked. */
public enum AppendOrigin {
    /** A producer. Everything is checked. */
    CLIENT,
    /** A coordinator of this cluster. It sends no sequence numbers, so only epochs are checked. */
    COORDINATOR,
    /** The leader of the metadata log. Its records have no producer id, so no producer is checked. */
    RAFT,
    /** Another copy of the log. Its records were checked when they were first appended. */
    REPLICATION,
    /** The log of another cluster. A batch keeps its offsets, and gets the epoch of this cluster's leader. */
    MIRROR;

    /** True if another log has accepted the batch, and has given it its offsets. */
    public boolean isCopy() {
        return this == REPLICATION || this == MIRROR;
    }
}
