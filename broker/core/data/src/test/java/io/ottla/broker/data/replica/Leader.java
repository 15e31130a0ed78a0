package io.ottla.broker.data.replica;

import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Broker 1 as the leader of a partition, with brokers 2 and 3 as followers, for tests of {@link Replication}. */
final class Leader implements ReplicaBrokers {
    static final int ID = 1;
    static final long LAG_MAX_MS = 30_000;

    /** The epochs of all brokers. A test may change them. */
    final TreeMap<Integer, Long> epochs = new TreeMap<>();

    final TreeSet<Integer> inactive = new TreeSet<>();
    /** The inactive brokers that shut down, and are not fenced yet. */
    final TreeSet<Integer> handingOver = new TreeSet<>();
    /** The brokers whose data folder is offline according to the metadata. */
    final TreeSet<Integer> offline = new TreeSet<>();

    final Replication replication = new Replication(this, LAG_MAX_MS);
    long nowMs = 1_000_000;
    long logEndOffset;
    long highWatermark;
    int minInSync = 1;

    /**
     * Begins to lead at {@code logEndOffset}.
     *
     * @param inSync those of the three replicas that are in sync
     */
    Leader(long logEndOffset, long highWatermark, int... inSync) {
        for (int broker = 1; broker <= 4; broker++) {
            epochs.put(broker, broker * 10L);
        }
        this.logEndOffset = logEndOffset;
        this.highWatermark = highWatermark;
        changed(0, 0, inSync);
    }

    /** Applies metadata in which this broker leads the three replicas. */
    void changed(int leaderEpoch, int partitionEpoch, int... inSync) {
        replication.changed(
                registration(leaderEpoch, partitionEpoch, ReplicaList.of(1, 2, 3), ReplicaList.of(inSync)),
                logEndOffset,
                nowMs);
    }

    static PartitionRegistration registration(
            int leaderEpoch, int partitionEpoch, ReplicaList replicas, ReplicaList inSync) {
        return new PartitionRegistration(
                replicas,
                Collections.nCopies(replicas.size(), DirectoryIds.UNASSIGNED),
                inSync,
                ReplicaList.EMPTY,
                ReplicaList.EMPTY,
                ReplicaList.EMPTY,
                ReplicaList.EMPTY,
                ID,
                LeaderRecoveryState.RECOVERED,
                leaderEpoch,
                partitionEpoch,
                List.of(),
                HandOver.NONE);
    }

    /**
     * Handles a fetch with the follower's present epoch. Returns the change of the in-sync replicas that the leader
     * must now request from the controller; empty if there is none.
     */
    Optional<InSyncChange> fetched(int broker, long offset) {
        return fetched(new FollowerId(broker, epochs.get(broker)), offset);
    }

    Optional<InSyncChange> fetched(FollowerId follower, long offset) {
        if (replication.refusal(follower) != ErrorCode.NONE) {
            return Optional.empty();
        }
        replication.fetched(follower, offset, logEndOffset, nowMs);
        Optional<InSyncChange> change = replication.joins(follower.brokerId(), highWatermark, minInSync);
        advance();
        return change;
    }

    long advance() {
        highWatermark = replication.highWatermark(highWatermark, logEndOffset, minInSync, nowMs);
        return highWatermark;
    }

    /** Looks for followers that lag. */
    Optional<InSyncChange> lag() {
        return replication.lag(logEndOffset, nowMs);
    }

    @Override
    public long epochOf(int brokerId) {
        return epochs.getOrDefault(brokerId, NO_EPOCH);
    }

    @Override
    public boolean isActive(int brokerId) {
        return epochs.containsKey(brokerId) && !inactive.contains(brokerId);
    }

    @Override
    public boolean isHandingOver(int brokerId) {
        return handingOver.contains(brokerId);
    }

    @Override
    public boolean isOnline(int brokerId, Uuid directory) {
        return !offline.contains(brokerId);
    }
}
