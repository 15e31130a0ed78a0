package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;

/**
 * Divides a shard's partitions of one leader between two fetchers, so that no acknowledgement waits for history. Owned by
 * the shard.
 *
 * <pre>
 *   fresh    ──{@link CopiedPartition#catchesUp}─────────────► catch-up
 *   catch-up ──in sync, or at the leader's high watermark────► fresh
 * </pre>
 *
 * <p>A partition changes its fetcher only between two of its fetches, so the leader hears its positions in order. It
 * keeps its {@link GapPermit}. It confirms the last records of its history on the fresh lane, since commits may wait for
 * it from then on.
 */
final class LeaderCopy {
    private final ShardFollower owner;
    private final CopyThrottle throttle;
    private final LeaderFetcher fresh;
    private final LeaderFetcher catchUp;
    private final Backlogs backlogs;
    private final LogStartChecks logStarts;

    LeaderCopy(
            int leader,
            ShardWiring wiring,
            Leaders leaders,
            FollowSettings settings,
            CopyThrottle throttle,
            ShardFollower owner) {
        Leaders apart = leaders.forCatchUp();
        this.owner = owner;
        this.throttle = throttle;
        this.fresh = new LeaderFetcher(leader, wiring, leaders, settings, owner.newRepair(leader, leaders), this);
        this.catchUp = new LeaderFetcher(leader, wiring, apart, settings, owner.newRepair(leader, apart), this);
        this.backlogs = new Backlogs(wiring.shard(), catchUp, throttle, settings);
        this.logStarts = new LogStartChecks(leader, leaders, (replica, turn) -> {
            fresh.followLogStart(replica, turn);
            catchUp.followLogStart(replica, turn);
        });
    }

    /** Begins to copy a partition, or to copy it in a new leader epoch. */
    void add(Partition partition, GapPermit permit, ShardTurn turn) {
        CopiedPartition one = new CopiedPartition(partition, permit);
        fetcherOf(one, turn).add(one, turn);
    }

    void remove(Partition partition) {
        fresh.remove(partition.id());
        catchUp.remove(partition.id());
        backlogs.remove(partition.id());
    }

    FollowState stateOf(Partition partition) {
        return fresh.stateOf(partition.id())
                .or(() -> catchUp.stateOf(partition.id()))
                .orElse(FollowState.STOPPED);
    }

    void reportPosition(Partition partition, ShardTurn turn) {
        fresh.reportPosition(partition.id(), turn);
        catchUp.reportPosition(partition.id(), turn);
    }

    /** Runs {@code task} when the requests that may still name a removed partition have ended. */
    void afterLastFetch(Partition partition, Runnable task) {
        fresh.afterLastFetch(partition.id(), () -> catchUp.afterLastFetch(partition.id(), task));
    }

    private LeaderFetcher fetcherOf(CopiedPartition one, ShardTurn turn) {
        return one.catchesUp(turn.steadyMs()) ? catchUp : fresh;
    }

    /** Tells if the next request of {@code asker} may name a partition. If not, it is handed over, or resumed later. */
    boolean admits(LeaderFetcher asker, CopiedPartition one, ShardTurn turn) {
        LeaderFetcher other = asker == fresh ? catchUp : fresh;
        if (fetcherOf(one, turn) == other) {
            backlogs.remove(one.partition().id());
            asker.handOver(one, other, turn);
            return false;
        }
        if (other.stillNames(one.partition())) {
            other.afterLastFetch(one.partition().id(), () -> asker.resume(one, turn));
            return false;
        }
        return asker == fresh || backlogs.admits(one, turn);
    }

    void confirmLogStart(CopiedPartition replica, ShardTurn turn) {
        logStarts.add(replica, turn);
    }

    void failed(CopiedPartition one) {
        backlogs.failed(one.partition().id());
    }

    boolean mayWarn(ShardTurn turn) {
        return owner.mayWarn(turn);
    }

    boolean copiesHistory(LeaderFetcher fetcher) {
        return fetcher == catchUp;
    }

    /** Notes copied bytes, and returns the pause before the next fetch. After a pause, ask again with 0 bytes. */
    long pauseMs(CopiedPartition one, int copiedBytes, ShardTurn turn) {
        if (!one.isBehind()) {
            return 0;
        }
        Partition partition = one.partition();
        long pauseMs = throttle.pauseMs(partition.name(), copiedBytes, turn.nowMs());
        if (copiedBytes > 0 && one.catchesUp(turn.steadyMs()) && !refusesWrites(partition)) {
            pauseMs = Math.max(pauseMs, partition.log().share().spend(one.takeGainedBytes()));
        }
        if (pauseMs > 0) {
            backlogs.pausesUntil(partition.id(), turn.steadyMs() + pauseMs);
        }
        return pauseMs;
    }

    private boolean refusesWrites(Partition partition) {
        return throttle.copiesOf(partition.name()) < partition.settings().minInSyncReplicas();
    }
}
