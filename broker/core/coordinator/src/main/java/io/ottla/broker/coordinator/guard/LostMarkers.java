package io.ottla.broker.coordinator.guard;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;

/**
 * Holds a producer's transaction back from a partition in which an earlier one is still open. A coordinator begins a
 * transaction only after the markers of the last, so the partition has lost a marker. The next marker would end both
 * transactions alike, and could show aborted records.
 *
 * <p>This needs transaction version 2, in which each transaction has an epoch of its own. Any shard may use it.
 */
public final class LostMarkers {

    private volatile Search search = (partition, producerId, turn) -> false;

    /** Finds out how an open transaction has ended, and writes its marker again. */
    public interface Search {
        /** Begins the search, or goes on with it. Returns false once it is given up. Called on the partition's shard. */
        boolean pursue(Partition partition, long producerId, ShardTurn turn);
    }

    /** Until this is called, nothing is held back. */
    public void searchWith(Search newSearch) {
        search = newSearch;
    }

    /** True if the batches or the marker of the transaction with this epoch must be sent again later. */
    boolean holdBack(Partition partition, long producerId, int epoch, ShardTurn turn) {
        return partition.log().producers().hasTransactionBefore(producerId, epoch)
                && search.pursue(partition, producerId, turn);
    }
}
