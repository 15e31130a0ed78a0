package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Waits until a fetch's partitions on one shard have enough records. The home shard, which handles the fetch, creates
 * the watch. From {@link #begin} on, the watch belongs to the shard with the partitions.
 */
final class FetchWatch implements ProgressWaits.Waiter {
    private final FetchShard owner;
    private final ColdLoads loads;
    private final FetchTerms terms;
    private final Fired fired;
    private final List<TopicPartition> names = new ArrayList<>();
    private final List<FetchPartition> asked = new ArrayList<>();

    /** The indexes of the partitions whose records are being read from disk; null if there are none. */
    private BitSet loading;

    private long bytesBefore;
    private long bytesNeeded;
    private Shard home;
    private boolean endsAtAnyChange;
    private boolean over;

    /** Called on the home shard when the wait is over. */
    @FunctionalInterface
    interface Fired {
        /**
         * @param timeIsUp true if the deadline has passed. The fetch reads once more, and answers even with too few
         *     records
         */
        void fired(boolean timeIsUp);
    }

    FetchWatch(FetchShard owner, FetchTerms terms, Fired fired) {
        this.owner = owner;
        this.loads = owner.loads();
        this.terms = terms;
        this.fired = fired;
    }

    Shard shard() {
        return owner.table().shard();
    }

    void add(TopicPartition name, FetchPartition partition, FetchedRecords found) {
        if (found.throttling() == Throttling.LOADING) {
            loading = loading == null ? new BitSet() : loading;
            loading.set(names.size());
        }
        names.add(name);
        asked.add(partition);
        bytesBefore += found.recordsSizeInBytes();
    }

    /** Lets a change of any partition of the shard end the wait. */
    void addAll() {
        endsAtAnyChange = true;
    }

    /**
     * Starts to wait until the partitions have {@code share} more bytes than the fetch has found in them.
     *
     * @param share the bytes that the fetch still lacks, divided by the number of its watches
     * @param justRead true if the home shard has read its own partitions in this turn. They cannot have changed since,
     *     so the watch does not read them again
     */
    void begin(long share, long deadlineMs, Gather.Home from, boolean justRead) {
        bytesNeeded = bytesBefore + share;
        home = from.shard();
        if (home != shard()) {
            shard().send(turn -> parkUnlessEnough(deadlineMs, turn));
        } else if (justRead) {
            park(deadlineMs, from.turn());
        } else {
            parkUnlessEnough(deadlineMs, from.turn());
        }
    }

    /** Ends the wait. Called on the home shard. The watched shard is told even if its inbox is full. */
    void end(Gather.Home from) {
        if (home == shard()) {
            finish();
        } else {
            shard().sendEvenIfFull(turn -> finish());
        }
    }

    @Override
    public boolean changed(ShardTurn turn) {
        if (!over && (endsAtAnyChange || isEnough(turn))) {
            fire(false);
        }
        return over;
    }

    @Override
    public void expired(long nowMs) {
        fire(true);
    }

    private void parkUnlessEnough(long deadlineMs, ShardTurn turn) {
        if (over) {
            return;
        }
        if (isEnough(turn)) {
            fire(false);
        } else {
            park(deadlineMs, turn);
        }
    }

    private void park(long deadlineMs, ShardTurn turn) {
        owner.waits().park(this, endsAtAnyChange ? List.of(ProgressWaits.ANY) : names, deadlineMs, turn);
    }

    private void fire(boolean timeIsUp) {
        if (over) {
            return;
        }
        over = true;
        if (home == shard()) {
            fired.fired(timeIsUp);
        } else {
            home.sendEvenIfFull(turn -> fired.fired(timeIsUp));
        }
    }

    private void finish() {
        over = true;
        owner.waits().release(this);
    }

    /** Reads in the same way as the fetch itself, so that both agree on what is enough. */
    private boolean isEnough(ShardTurn turn) {
        ShardFetch reader = ShardFetch.later(owner, terms);
        long bytes = 0;
        for (int i = 0; i < names.size() && bytes < bytesNeeded; i++) {
            Partition partition = owner.table().online(names.get(i));
            if (partition == null) {
                return true;
            }
            FetchPartition wanted = asked.get(i);
            boolean isLoading = loading != null && loading.get(i);
            if (isLoading && !loads.isRunning(reader, wanted)) {
                return true;
            }
            FetchedRecords found = owner.failures()
                    .guardedRead(
                            partition,
                            turn,
                            () -> isLoading
                                    ? reader.passOver(partition, wanted, Throttling.LOADING)
                                    : reader.read(
                                            partition,
                                            wanted,
                                            wanted.fetchOffset(),
                                            reader.wantedBytes(wanted),
                                            turn.nowMs()),
                            error -> FetchedRecords.failed(wanted.target(), error));
            found.release();
            if (found.exhausted()) {
                return true;
            }
            bytes += found.recordsSizeInBytes();
        }
        return bytes >= bytesNeeded;
    }
}
