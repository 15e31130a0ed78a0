package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Leadership;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies partitions from the brokers that lead them. Owned by one shard, for the shard's partitions. */
public final class ShardFollower implements PartitionWatcher {
    private static final Logger LOG = LoggerFactory.getLogger(ShardFollower.class);

    private final PartitionFailures failures;
    private final Function<Integer, LeaderCopy> newCopy;
    private final KeptRecords kept;
    private final FollowerCuts cuts;
    private final CopyThrottle throttle;
    private final Optional<RemoteRecords> remote;

    private final GapGate gaps = new GapGate();
    private final LineLimit warnings =
            new LineLimit(more -> LOG.warn("{} more partitions cannot be copied from their leaders", more));
    private final Map<Integer, LeaderCopy> copies = new HashMap<>();
    private final Map<TopicPartition, Followed> followed = new HashMap<>();
    private final Set<TopicPartition> held = new HashSet<>();

    /** A partition that is copied, and the leader that it is copied from. */
    private record Followed(Partition partition, int leader, int leaderEpoch) {
        static Followed of(Partition partition) {
            Leadership leadership = partition.leadership();
            return new Followed(partition, leadership.leaderId(), leadership.epoch());
        }
    }

    ShardFollower(
            ShardWiring wiring,
            Leaders leaders,
            FollowSettings settings,
            RecoveryPoints points,
            CopyThrottle throttle,
            Optional<RemoteRecords> remote) {
        this.failures = wiring.failures();
        this.newCopy = leader -> new LeaderCopy(leader, wiring, leaders, settings, throttle, this);
        this.kept = new KeptRecords();
        this.cuts = new FollowerCuts(wiring, points, kept);
        this.throttle = throttle;
        this.remote = remote;
    }

    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void led(Partition partition, ShardTurn turn) {
        follow(partition, new GapPermit(), turn);
    }

    private void follow(Partition partition, GapPermit permit, ShardTurn turn) {
        kept.watch(partition, turn);
        Followed now = Followed.of(partition);
        if (now.equals(followed.get(partition.name()))) {
            return;
        }
        stopCopying(partition.name());
        if (!partition.leadership().leads() && now.leader() >= 0 && !held.contains(partition.name())) {
            followed.put(partition.name(), now);
            copies.computeIfAbsent(now.leader(), newCopy).add(partition, permit, turn);
        }
        PartitionLog log = partition.log();
        long epochStartOffset = partition.epochStartOffset();
        if (partition.leadership().leads()
                && (log.cuts().gaps().unfinishedSource().isPresent()
                        || log.compactor().marks().reachBeyond(log.logEndOffset()))) {
            // A failure would take the log offline, while the other watchers have yet to hear of it.
            turn.atEndOfBurst(later -> {
                if (partition.isOnline()) {
                    failures.guarded(partition, later, () -> endCopyAt(epochStartOffset, partition));
                }
            });
        }
    }

    /** Ends an unfinished copy that was elected. Its log is now the partition's, and is not rebuilt for its gaps. */
    private static void endCopyAt(long offset, Partition partition) {
        partition.log().compactor().marks().endAt(offset);
        if (partition.log().cuts().gaps().unfinishedSource().isEmpty()) {
            return;
        }
        LOG.warn(
                "{} leads with an unfinished copy of a compacted log. It lacks the keys whose latest records came from"
                        + " offset {} on, and other replicas may still have older values of them."
                        + " Save their directories of this partition now, since a repair or a move deletes those"
                        + " values",
                partition,
                partition.log().logEndOffset());
        partition.log().rebuilds().stopFetching();
        partition.log().cuts().giveUpCopy();
    }

    /** @param way the connections that the repair may use */
    LogRepair newRepair(int leader, Leaders way) {
        return new LogRepair(leader, failures, way, cuts, gaps, remote);
    }

    /** True if a fetcher may log that it cannot copy a partition. All leaders share one limit, since they may be many. */
    boolean mayWarn(ShardTurn turn) {
        return warnings.admits(turn);
    }

    @Override
    public void gone(TopicPartition name) {
        held.remove(name);
        stopCopying(name);
    }

    private void stopCopying(TopicPartition name) {
        Followed before = followed.remove(name);
        if (before != null) {
            copies.get(before.leader()).remove(before.partition());
        }
    }

    /**
     * Stops copying a partition until {@link #release}, whichever broker leads it.
     *
     * @param then runs when the last fetch from its leader has ended
     */
    public void hold(Partition partition, Runnable then) {
        held.add(partition.name());
        stopCopying(partition.name());
        LeaderCopy copy = copies.get(partition.leadership().leaderId());
        if (copy == null) {
            then.run();
        } else {
            copy.afterLastFetch(partition, then);
        }
    }

    /** Tells the leader the log's end again. It takes the offset of a {@link RangeReads#peek} for that end. */
    public void repeatPosition(Partition partition, ShardTurn turn) {
        resume(partition, new GapPermit(), turn);
    }

    /** Tells the leader if the log has lost its oldest segments since the last fetch, or has got them back. */
    public void reportLogStart(Partition partition, ShardTurn turn) {
        Followed now = followed.get(partition.name());
        if (now != null) {
            copies.get(now.leader()).reportPosition(partition, turn);
        }
    }

    /** Fetches from the log's end at once. A rebuild passes on the permit that it has earned from the same leader. */
    public void resume(Partition partition, GapPermit permit, ShardTurn turn) {
        if (partition.isOnline()) {
            stopCopying(partition.name());
            follow(partition, permit, turn);
        }
    }

    /** Counts bytes that a rebuild has copied against the throttle of replication, and returns its pause in milliseconds. */
    public long throttle(Partition partition, int bytes, ShardTurn turn) {
        return throttle.pauseMs(partition.name(), bytes, turn.nowMs());
    }

    public void reportTo(StuckFollowers listener) {
        gaps.reportTo(listener);
    }

    /** Copies a partition again after {@link #hold}. */
    public void release(Partition partition, ShardTurn turn) {
        if (partition.isOnline() && held.remove(partition.name())) {
            led(partition, turn);
        }
    }

    /** Truncates the damaged tail of a held partition that is out of sync. The removed records stay in files. */
    public void truncateTail(Partition partition, long offset, ShardTurn turn, Runnable then) {
        if (held.contains(partition.name())
                && !partition.leadership().inSync()
                && offset < partition.log().logEndOffset()) {
            cuts.cut(partition, offset, CutFile.Reason.REPAIR, turn, fault -> then.run());
        } else {
            then.run();
        }
    }

    FollowState stateOf(Partition partition) {
        Followed now = followed.get(partition.name());
        return now == null ? FollowState.STOPPED : copies.get(now.leader()).stateOf(partition);
    }

    KeptRecords kept() {
        return kept;
    }
}
