package io.ottla.broker.data.share;

import io.ottla.broker.data.share.flight.Demand;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.segment.FileBudget;

/** The room that is left in the response to one fetch. */
final class ShareBudget {
    /** The records of each partition keep a file open until the response is sent. */
    private static final int PARTITIONS_MAX = 500;

    private final ShareTerms terms;
    private long records;
    private long bytes;
    private int partitions;
    private boolean areFilesShort;

    ShareBudget(ShareTerms terms) {
        this.terms = terms;
    }

    boolean isSpent() {
        return records >= terms.demand().maxRecords()
                || bytes >= terms.maxBytes()
                || partitions == PARTITIONS_MAX
                || areFilesShort;
    }

    /** True if the next batch is the first of the response, and may have any size. */
    boolean isUntouched() {
        return partitions == 0;
    }

    int bytesLeft() {
        return (int) (terms.maxBytes() - bytes);
    }

    Demand recordsLeft() {
        Demand asked = terms.demand();
        return new Demand((int) (asked.maxRecords() - records), asked.batchSize(), asked.isStrict());
    }

    void spend(Delivery delivery) {
        for (var range : delivery.acquired()) {
            records += range.lastOffset() - range.firstOffset() + 1;
        }
        bytes += delivery.sizeInBytes();
        partitions += delivery.acquired().isEmpty() ? 0 : 1;
        areFilesShort |= delivery.records() instanceof LogSlice slice
                && slice.countsIn(files -> !files.grants(FileBudget.Claim.MORE_FOR_CLIENT));
    }
}
