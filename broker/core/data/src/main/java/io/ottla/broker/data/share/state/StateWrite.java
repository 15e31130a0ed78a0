package io.ottla.broker.data.share.state;

import java.util.List;

/**
 * A change to the stored state of a share partition. A write that is repeated, or overtaken by a later one, does no
 * harm: the start offset never goes back, and a record keeps the higher delivery count, and then the higher state.
 *
 * @param stateEpoch that of the {@link ShareState} that the leader has read
 * @param deliveryCompleteCount the number of acknowledged and archived records from the start offset on
 * @param batches the records that have changed
 */
public record StateWrite(
        int stateEpoch,
        int leaderEpoch,
        long startOffset,
        int deliveryCompleteCount,
        List<StateBatch> batches,
        Kind kind) {
    /** What a write says about the log. Kafka's coordinators treat all kinds as {@link #PLAIN}. */
    public enum Kind {
        /** The offsets may be those of a later leader epoch. Kafka's leaders write this kind. */
        PLAIN,
        /** The offsets are those of the log in the write's leader epoch, which becomes the {@link ShareState#logEpoch}. */
        IN_EPOCH,
        /** Likewise, but the write is the whole state, and replaces one with an earlier log epoch. */
        REPLACEMENT
    }

    public StateWrite(
            int stateEpoch, int leaderEpoch, long startOffset, int deliveryCompleteCount, List<StateBatch> batches) {
        this(stateEpoch, leaderEpoch, startOffset, deliveryCompleteCount, batches, Kind.PLAIN);
    }

    public StateWrite as(Kind other) {
        return new StateWrite(stateEpoch, leaderEpoch, startOffset, deliveryCompleteCount, batches, other);
    }
}
