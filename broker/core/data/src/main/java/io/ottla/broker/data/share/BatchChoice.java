package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.share.flight.BatchTaker;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.BatchOutline;
import java.util.List;
import java.util.Optional;

/** Offers a log's batches to a {@link BatchTaker}, as far as the group may read and the response has room. Used once. */
final class BatchChoice {
    private final BatchTaker taker;
    private int bytesLeft;
    private boolean takesAnySize;
    private long boundOffset;

    /** The walk ends here, since {@link #aborted} lacks later transactions. */
    private long horizonOffset = Long.MAX_VALUE;

    private List<AbortedTransaction> aborted = List.of();
    private BatchOutline firstFound;
    private BatchOutline firstChosen;
    private BatchOutline lastChosen;

    /** @param takesAnySize true if the first batch may be larger than {@code maxBytes} */
    BatchChoice(BatchTaker taker, int maxBytes, boolean takesAnySize) {
        this.taker = taker;
        this.bytesLeft = maxBytes;
        this.takesAnySize = takesAnySize;
    }

    /** Returns the range of the log that has the chosen records; empty if there are none. */
    Optional<LogSlice> walk(SharedBatches shared) {
        Batches batches = shared.batches();
        long startOffset = shared.startOffset();
        QueueSettings settings = shared.settings();
        boundOffset = shared.partition().bound(settings.isolation());
        if (settings.isolation() == Isolation.LAST_STABLE) {
            horizonOffset =
                    Math.min(boundOffset, startOffset + settings.limits().recordLocksMax());
            aborted = batches.abortedBefore(horizonOffset);
        }
        batches.walk(this::offer);
        if (firstChosen != null) {
            return Optional.of(batches.slice(firstChosen, lastChosen));
        }
        // Offsets without records must be passed even if no batch was offered. They would end each wait at once.
        long gapEndOffset = firstFound == null ? boundOffset : Math.min(boundOffset, firstFound.baseOffset());
        taker.offer(startOffset, gapEndOffset - 1, true);
        return Optional.empty();
    }

    /** The offset at which the result of {@link #walk} begins. */
    long firstOffset() {
        return firstChosen.baseOffset();
    }

    private boolean offer(BatchOutline batch) {
        if (firstFound == null) {
            firstFound = batch;
        }
        boolean fits = takesAnySize || batch.sizeInBytes() <= bytesLeft;
        if (!fits || batch.lastOffset() >= boundOffset || batch.baseOffset() >= horizonOffset) {
            return false;
        }
        takesAnySize = false;
        bytesLeft -= batch.sizeInBytes();
        if (taker.offer(batch.baseOffset(), batch.lastOffset(), batch.isFiller() || isAborted(batch))) {
            firstChosen = firstChosen == null ? batch : firstChosen;
            lastChosen = batch;
        }
        return taker.wantsMore();
    }

    private boolean isAborted(BatchOutline batch) {
        for (AbortedTransaction transaction : aborted) {
            if (batch.isPartOf(transaction)) {
                return true;
            }
        }
        return false;
    }
}
