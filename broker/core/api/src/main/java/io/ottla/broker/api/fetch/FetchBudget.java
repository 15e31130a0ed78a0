package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.storage.log.read.AtLeast;
import java.util.ArrayList;
import java.util.List;

/**
 * Divides the bytes of a response among the partitions, in their order. The first batch is returned whole, even if it
 * exceeds the limit. So a consumer can get past a large batch (KIP-74). Used for one response, or for the part of a
 * response that one shard reads from its partitions.
 */
final class FetchBudget {
    /**
     * The highest number of partitions whose records are in one response. The records of each partition keep a file
     * open until the response is sent.
     */
    static final int PARTITIONS_MAX = 500;

    private int bytesLeft;
    private int partitionsLeft = PARTITIONS_MAX;
    private boolean foundAny;

    FetchBudget(int maxBytes) {
        this.bytesLeft = Math.max(0, maxBytes);
    }

    int bytesLeft() {
        return bytesLeft;
    }

    /** True if the response has records of {@link #PARTITIONS_MAX} partitions. */
    boolean hasEnoughPartitions() {
        return partitionsLeft == 0;
    }

    boolean hasRecords() {
        return foundAny;
    }

    AtLeast atLeast() {
        return foundAny ? AtLeast.NOTHING : AtLeast.ONE_BATCH;
    }

    void spend(int bytes) {
        foundAny |= bytes > 0;
        partitionsLeft -= bytes > 0 ? 1 : 0;
        bytesLeft = Math.max(0, bytesLeft - bytes);
    }

    /**
     * Removes the records that exceed a limit, after each shard has read up to {@code maxBytes} by itself, and a first batch
     * of any size. The records of a partition stay or go as a whole. The next request reads the removed records again.
     *
     * @param fetched the records of the {@code asked} partitions, in the same order
     */
    static List<FetchedRecords> fit(List<FetchPartition> asked, List<FetchedRecords> fetched, int maxBytes) {
        FetchBudget budget = new FetchBudget(maxBytes);
        List<FetchedRecords> fitting = new ArrayList<>(fetched.size());
        for (int place = 0; place < fetched.size(); place++) {
            FetchedRecords partition = fetched.get(place);
            int limit = Math.clamp(asked.get(place).maxBytes(), 0, budget.bytesLeft);
            boolean fits = partition.recordsSizeInBytes() <= limit || !budget.foundAny;
            FetchedRecords kept = fits && !budget.hasEnoughPartitions() ? partition : partition.withoutRecords();
            budget.spend(kept.recordsSizeInBytes());
            fitting.add(kept);
        }
        return fitting;
    }
}
