package io.ottla.broker.api.fetch;

import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ReplicatedPartitions;
import io.ottla.broker.data.replica.FollowerId;
import io.ottla.broker.net.dispatch.quota.TokenBucket;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Enforces {@code leader.replication.throttled.rate} (KIP-73) for all followers and shards together. The topic's
 * {@code leader.replication.throttled.replicas} names the partitions. Any thread may call this class.
 *
 * <p>While the rate is exceeded, a follower that is out of sync finds no records, and its fetch waits as usual. A
 * waiting fetch may read many times, so records are charged only when they are sent.
 */
final class LeaderThrottle {
    /** The longest wait of a fetch with withheld records. */
    static final long RETRY_MS = 500;
    /** Longer than {@link #RETRY_MS}, so that a follower can make up for its wait. */
    private static final long SAVED_MAX_MS = 2 * RETRY_MS;
    /** In-sync followers may exceed the rate for hours. Afterwards, the others pay for this time at most. */
    private static final int IN_SYNC_DEBT_MAX_SECONDS = 10;

    private final ClusterViews views;
    private final AtomicReference<TokenBucket> bucket = new AtomicReference<>(TokenBucket.FULL);
    private final WaitingFollowers waiting = new WaitingFollowers(RETRY_MS);

    LeaderThrottle(ClusterViews views) {
        this.views = views;
    }

    /** Decides about the records that a follower has found in a partition. */
    Throttling of(Partition partition, FollowerId follower, long nowMs) {
        Set<String> replicas = partition.settings().throttledLeaders();
        if (replicas.isEmpty()
                || !(replicas.contains("*")
                        || replicas.contains(partition.name().partition() + ":"
                                + views.current().nodeId()))) {
            return Throttling.NONE;
        }
        if (ReplicatedPartitions.countsAsInSync(partition, follower)) {
            return Throttling.COUNTED;
        }
        refill(bytesPerSecond(), nowMs);
        return bucket.get().isOverdrawn() && !waiting.askForTurn(follower.brokerId(), nowMs)
                ? Throttling.WITHHELD
                : Throttling.LIMITED;
    }

    /** Charges records that are about to be sent, or withholds them if others have used up the rate since the read. */
    FetchedRecords charge(FetchedRecords fetched, FollowerId follower, long nowMs) {
        int bytes = fetched.recordsSizeInBytes();
        if (fetched.throttling() == Throttling.NONE || bytes == 0) {
            return fetched;
        }
        double rate = bytesPerSecond();
        refill(rate, nowMs);
        if (fetched.throttling() == Throttling.COUNTED) {
            bucket.updateAndGet(
                    last -> last.minus(Math.clamp(last.tokens() + rate * IN_SYNC_DEBT_MAX_SECONDS, 0, bytes)));
            return fetched;
        }
        TokenBucket before = bucket.getAndUpdate(last -> last.isOverdrawn() ? last : last.minus(bytes));
        if (!before.isOverdrawn()) {
            waiting.served(follower.brokerId());
        } else if (waiting.takeTurn(follower.brokerId(), nowMs)) {
            bucket.updateAndGet(last -> last.minus(bytes));
        } else {
            return fetched.asWithheld();
        }
        return fetched;
    }

    private void refill(double rate, long nowMs) {
        bucket.updateAndGet(last -> last.refilled(rate, SAVED_MAX_MS, nowMs));
    }

    private double bytesPerSecond() {
        return Math.max(1, views.current().feedBytesPerSecond());
    }
}
