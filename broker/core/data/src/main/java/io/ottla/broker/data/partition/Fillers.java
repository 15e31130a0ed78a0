package io.ottla.broker.data.partition;

import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;

/** Makes the batches without records that move the end of a copied log. Unlike a gap, they reach the followers. */
public final class Fillers {
    /** A filler spans at most this many offsets, so that a segment has room for records after it. */
    public static final int OFFSETS_MAX = 1 << 30;

    /** Each of them may begin a segment. A wider gap is filled in several turns. */
    public static final int AT_ONCE_MAX = 64;

    private Fillers() {}

    /** Returns the first filler on the way to {@code toOffset}, which is excluded. */
    public static ByteBuffer first(long fromOffset, long toOffset) {
        return new BatchBuilder()
                .baseOffset(fromOffset)
                .lastOffset(Math.min(toOffset, fromOffset + OFFSETS_MAX) - 1)
                .maxTimestamp(RecordBatch.NO_TIMESTAMP)
                .build();
    }
}
