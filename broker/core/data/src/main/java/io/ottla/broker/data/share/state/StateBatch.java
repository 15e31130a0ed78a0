package io.ottla.broker.data.share.state;

/**
 * Neighbouring records of a share partition that have the same stored state. Both offsets are included.
 *
 * @param deliveryState 0 available, 2 acknowledged, 3 archiving, 4 archived
 */
public record StateBatch(long firstOffset, long lastOffset, byte deliveryState, short deliveryCount) {
    private static final byte ACKNOWLEDGED = 2;
    private static final byte ARCHIVED = 4;

    /** The number of its acknowledged or archived records from an offset on. */
    long doneFrom(long offset) {
        boolean isDone = deliveryState == ACKNOWLEDGED || deliveryState == ARCHIVED;
        return isDone ? Math.max(0, lastOffset + 1 - Math.max(firstOffset, offset)) : 0;
    }
}
