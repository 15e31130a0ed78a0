package io.ottla.broker.data.share.flight;

import io.ottla.broker.data.share.state.StateBatch;

/**
 * Neighbouring records that are alike in all respects. Both offsets are included.
 *
 * @param lot null until the records go into flight
 * @param hold null unless the records are acquired or backing off
 */
record Span(long firstOffset, long lastOffset, RecordState state, int deliveryCount, Lot lot, Hold hold) {

    /**
     * A lock or a back-off.
     *
     * @param memberId null for a back-off
     */
    record Hold(String memberId, long untilMs) {}

    /** Records that were never in flight. */
    static Span untouched(long firstOffset, long lastOffset) {
        return new Span(firstOffset, lastOffset, RecordState.AVAILABLE, 0, null, null);
    }

    static Span of(StateBatch stored) {
        return new Span(
                stored.firstOffset(),
                stored.lastOffset(),
                RecordState.ofStored(stored.deliveryState()),
                stored.deliveryCount(),
                new Lot(stored.lastOffset() - stored.firstOffset() + 1),
                null);
    }

    StateBatch toStored() {
        return new StateBatch(firstOffset, lastOffset, state.storedId(), (short) deliveryCount);
    }

    long size() {
        return lastOffset - firstOffset + 1;
    }

    boolean isLockedBy(String memberId) {
        return state == RecordState.ACQUIRED && hold.memberId.equals(memberId);
    }

    /** The part of the span in a range that overlaps it. */
    Span within(long first, long last) {
        return first <= firstOffset && last >= lastOffset
                ? this
                : new Span(Math.max(first, firstOffset), Math.min(last, lastOffset), state, deliveryCount, lot, hold);
    }

    Span as(RecordState next) {
        return as(next, null);
    }

    Span as(RecordState next, Hold nextHold) {
        return new Span(firstOffset, lastOffset, next, deliveryCount, lot, nextHold);
    }

    Span withDeliveryCount(int count) {
        return new Span(firstOffset, lastOffset, state, count, lot, hold);
    }

    Span withLot(Lot joined) {
        return new Span(firstOffset, lastOffset, state, deliveryCount, joined, hold);
    }

    /**
     * One span in place of two finished neighbours. It has the higher count and the higher state, so that it replaces both
     * in the stored state too.
     */
    Span joining(Span other) {
        return new Span(
                Math.min(firstOffset, other.firstOffset),
                Math.max(lastOffset, other.lastOffset),
                state.storedId() >= other.state.storedId() ? state : other.state,
                Math.max(deliveryCount, other.deliveryCount),
                lot,
                null);
    }

    Span withLastOffset(long last) {
        return new Span(firstOffset, last, state, deliveryCount, lot, hold);
    }
}
