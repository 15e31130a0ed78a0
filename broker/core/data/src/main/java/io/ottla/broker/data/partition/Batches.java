package io.ottla.broker.data.partition;

import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.ReadResult;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.BatchOutline;
import java.util.List;
import java.util.function.Predicate;

/**
 * A partition's batches from an offset on, within one file and as far as the reader may read. Used on the shard, before
 * the next question to {@link RecordSources}. The caller releases each slice.
 */
public interface Batches {
    ReadResult read(int maxBytes, AtLeast atLeast);

    /** Shows {@code goesOn} the batches until it says no. It has to check the reader's bound itself. */
    void walk(Predicate<BatchOutline> goesOn);

    /** Two batches of the walk, and all between them. */
    LogSlice slice(BatchOutline first, BatchOutline last);

    /** The aborted transactions with records in a slice, and perhaps a few more. For {@link Isolation#LAST_STABLE}. */
    List<AbortedTransaction> abortedIn(LogSlice slice);

    /** Like {@link #abortedIn}, for the records below an offset. */
    List<AbortedTransaction> abortedBefore(long offset);

    /** True if a transaction of the slice may have ended in a lost segment. */
    boolean mayLackMarker(LogSlice slice);
}
