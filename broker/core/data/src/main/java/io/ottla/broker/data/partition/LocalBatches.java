package io.ottla.broker.data.partition;

import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.BatchWalk;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.ReadResult;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.BatchOutline;
import java.util.List;
import java.util.function.Predicate;

/** Batches in the log's own segments. */
public final class LocalBatches implements Batches {
    private final PartitionLog log;
    private final long startOffset;
    private final long boundOffset;
    private BatchWalk walk;

    public LocalBatches(PartitionLog log, long startOffset, long boundOffset) {
        this.log = log;
        this.startOffset = startOffset;
        this.boundOffset = boundOffset;
    }

    @Override
    public ReadResult read(int maxBytes, AtLeast atLeast) {
        return log.read(startOffset, maxBytes, atLeast, boundOffset);
    }

    @Override
    public void walk(Predicate<BatchOutline> goesOn) {
        walk = log.walk();
        walk.from(startOffset, goesOn);
    }

    @Override
    public LogSlice slice(BatchOutline first, BatchOutline last) {
        return walk.slice(first, last);
    }

    @Override
    public List<AbortedTransaction> abortedIn(LogSlice slice) {
        return log.abortedTransactions(startOffset, slice);
    }

    @Override
    public List<AbortedTransaction> abortedBefore(long offset) {
        return log.abortedTransactions(startOffset, offset);
    }

    @Override
    public boolean mayLackMarker(LogSlice slice) {
        return log.mayLackMarker(startOffset, slice);
    }
}
