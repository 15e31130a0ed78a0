package io.ottla.broker.data.share.state;

/**
 * Neighbouring records of a share partition that have the same stored state. Both offsets are included.
 *
 * @param deliveryState 0 available, 2 acknowledged, 3 archiving, 4 archived
 */
public record StateBatch(long firstOffset, long lastOffset, byte deliveryState, short deliveryCount) {}
