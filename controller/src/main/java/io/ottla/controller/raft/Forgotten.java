package io.ottla.controller.raft;

/**
 * Describes a controller that may have forgotten votes and records, since its folder was empty or damaged at a start.
 * Immutable.
 *
 * @param reachedOffset an offset that the committed log is known to have reached; 0 if the cluster may be new
 * @param isLossAccepted true if the operator gives up the records that no running voter has
 */
public record Forgotten(long reachedOffset, boolean isLossAccepted) {
    /** An empty folder, without a sign of an earlier log. */
    public static final Forgotten MAYBE_NEW = new Forgotten(0, false);
}
