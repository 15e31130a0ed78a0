package io.ottla.broker.coordinator.share;

import io.ottla.broker.data.share.state.StateBatch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Combines the stored states of records. Where batches overlap, the higher delivery count wins, and then the higher
 * state. So the order of writes does not matter. Kafka reads the log by the same rule.
 *
 * <p>A <em>tidy</em> list is sorted, has no overlaps, and no neighbours that could be one batch.
 */
final class StateBatches {
    private StateBatches() {}

    /** Makes a tidy list of any batches, without the records below {@code startOffset}. */
    static List<StateBatch> tidy(List<StateBatch> batches, long startOffset) {
        if (batches.size() <= 1) {
            return merge(batches, List.of(), startOffset);
        }
        int middle = batches.size() / 2;
        return merge(
                tidy(batches.subList(0, middle), startOffset),
                tidy(batches.subList(middle, batches.size()), startOffset),
                startOffset);
    }

    /** Makes one tidy list of two, without the records below {@code startOffset}. */
    static List<StateBatch> merge(List<StateBatch> some, List<StateBatch> others, long startOffset) {
        List<StateBatch> merged = new ArrayList<>();
        Cursor one = new Cursor(some);
        Cursor other = new Cursor(others);
        long offset = startOffset;
        while (true) {
            StateBatch winner = later(one.moveTo(offset), other.moveTo(offset));
            long lastOffset = Math.min(one.sameUpTo(offset), other.sameUpTo(offset));
            if (winner != null) {
                append(merged, offset, lastOffset, winner);
            }
            if (lastOffset == Long.MAX_VALUE) {
                return Collections.unmodifiableList(merged);
            }
            offset = lastOffset + 1;
        }
    }

    /** The batch whose records have come further. Either may be null. */
    private static StateBatch later(StateBatch one, StateBatch other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return compare(one, other) >= 0 ? one : other;
    }

    private static int compare(StateBatch one, StateBatch other) {
        int byCount = Short.compare(one.deliveryCount(), other.deliveryCount());
        return byCount == 0 ? Byte.compare(one.deliveryState(), other.deliveryState()) : byCount;
    }

    private static void append(List<StateBatch> batches, long firstOffset, long lastOffset, StateBatch like) {
        boolean joins = !batches.isEmpty()
                && batches.getLast().lastOffset() == firstOffset - 1
                && compare(batches.getLast(), like) == 0;
        long from = joins ? batches.removeLast().firstOffset() : firstOffset;
        boolean isWhole = from == like.firstOffset() && lastOffset == like.lastOffset();
        batches.add(isWhole ? like : new StateBatch(from, lastOffset, like.deliveryState(), like.deliveryCount()));
    }

    /** Walks forward through a tidy list. */
    private static final class Cursor {
        private final List<StateBatch> batches;
        private int index;

        Cursor(List<StateBatch> batches) {
            this.batches = batches;
        }

        /** Returns the batch with this offset; null if the offset lies in a gap. */
        StateBatch moveTo(long offset) {
            while (index < batches.size() && batches.get(index).lastOffset() < offset) {
                index++;
            }
            return index < batches.size() && batches.get(index).firstOffset() <= offset ? batches.get(index) : null;
        }

        /** The last offset of the batch or the gap that the cursor was moved to. */
        long sameUpTo(long offset) {
            if (index == batches.size()) {
                return Long.MAX_VALUE;
            }
            StateBatch next = batches.get(index);
            return next.firstOffset() <= offset ? next.lastOffset() : next.firstOffset() - 1;
        }
    }
}
