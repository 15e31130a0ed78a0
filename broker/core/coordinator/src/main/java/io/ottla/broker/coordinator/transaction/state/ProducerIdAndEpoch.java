package io.ottla.broker.coordinator.transaction.state;

/**
 * A producer's id and epoch. A new producer with the same id gets a higher epoch, which fences the earlier ones.
 * Immutable.
 */
public record ProducerIdAndEpoch(long id, short epoch) {
    public static final long NO_ID = -1;
    public static final short NO_EPOCH = -1;

    /** Stands for no producer. */
    public static final ProducerIdAndEpoch NONE = new ProducerIdAndEpoch(NO_ID, NO_EPOCH);

    /** True if no producer can get a higher epoch. {@link Short#MAX_VALUE} is kept for fencing the last producer. */
    public static boolean isExhausted(short epoch) {
        return epoch >= Short.MAX_VALUE - 1;
    }
}
