package io.ottla.controller.raft;

/**
 * Describes a controller that may have forgotten votes and records, since its log directory was empty, damaged or
 * rolled back at a start. Immutable.
 *
 * @param reachedOffset an offset that the committed log is known to have reached; 0 if the cluster may be new
 * @param isLossAccepted true if the operator gives up the records that no running voter has
 */
public record Forgotten(long reachedOffset, boolean isLossAccepted) {
    /** An empty folder, without a sign of an earlier log. */
    public static final Forgotten MAYBE_NEW = new Forgotten(0, false);

    /** All controllers are rolled back, so the committed log has reached an offset beyond each log. */
    public static final Forgotten ALL_ROLLED_BACK = new Forgotten(1L << 59, false);

    /** The same for a controller that has no other to hear. */
    public static final Forgotten ONLY_CONTROLLER_ROLLED_BACK = new Forgotten(ALL_ROLLED_BACK.reachedOffset(), true);
}
