package io.ottla.broker.data.share.state;

/**
 * How far a share group has come in a partition. The start offset and the count may be {@link ShareStates#UNKNOWN}.
 *
 * @param deliveryCompleteCount the number of acknowledged and archived records from the start offset on
 */
public record StateSummary(int stateEpoch, int leaderEpoch, long startOffset, int deliveryCompleteCount) {
    /** The summary of a share partition without a state. */
    public static final StateSummary NONE = new StateSummary(0, 0, ShareStates.UNKNOWN, ShareStates.UNKNOWN);
}
