package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.storage.log.repair.SourceTerms;

/** The answer of a source to the offsets that a {@link SegmentRepair} wants. */
sealed interface Delivery {
    record Batches(RangeReads.Sent sent, SourceTerms terms) implements Delivery {}

    /** An operator has given up the records below this offset. */
    record GivenUp(long toOffset) implements Delivery {}

    /** The attempt keeps what it has written, and asks again in a moment. */
    record Later() implements Delivery {}

    /** No running replica delivers the records. */
    record None() implements Delivery {}

    /** The leader has the records, but they do not fit this log. A rebuild must take more of the leader's. */
    record Misfit() implements Delivery {}

    /** The source has removed tombstones whose values the rebuilt part has. The rebuild must start over. */
    record Outdated() implements Delivery {}
}
