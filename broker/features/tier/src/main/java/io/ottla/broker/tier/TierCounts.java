package io.ottla.broker.tier;

import java.util.concurrent.atomic.LongAdder;

/** The counts of a {@link TierSnapshot}. Any thread may add to them. */
final class TierCounts {
    final LongAdder uploadedSegments = new LongAdder();
    final LongAdder uploadedBytes = new LongAdder();
    final LongAdder deletedSegments = new LongAdder();
    final LongAdder failures = new LongAdder();
}
