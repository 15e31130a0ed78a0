package io.ottla.storage.remote;

/**
 * A leader's note that it deletes the segments below {@code endOffset}, since tiering was turned off. A replica may miss
 * that change, and lead when tiering is on again. The note then tells it why its remote records are gone.
 */
public record Erasure(int leaderEpoch, long endOffset) {
    /** The end of the erased records in this log. Later leaders reuse offsets after an unclean election. */
    public long endIn(Lineage log) {
        return Math.min(endOffset, log.endOf(leaderEpoch));
    }
}
