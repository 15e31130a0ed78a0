package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Leadership;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import java.util.HashMap;
import java.util.Map;

/** Copies partitions from the brokers that lead them. Owned by one shard, for the shard's partitions. */
final class ShardFollower implements PartitionWatcher {
    private final PartitionTable table;
    private final Leaders leaders;
    private final FollowSettings settings;
    private final PendingRecoveryPoints points;
    private final CopyThrottle throttle;

    private final Map<Integer, LeaderFetcher> fetchers = new HashMap<>();
    private final Map<TopicPartition, Followed> followed = new HashMap<>();

    /** A partition that is copied, and the leader that it is copied from. */
    private record Followed(Partition partition, int leader, int leaderEpoch) {
        static Followed of(Partition partition) {
            Leadership leadership = partition.leadership();
            return new Followed(partition, leadership.leaderId(), leadership.epoch());
        }
    }

    ShardFollower(
            PartitionTable table,
            Leaders leaders,
            FollowSettings settings,
            RecoveryPoints points,
            CopyThrottle throttle) {
        this.table = table;
        this.leaders = leaders;
        this.settings = settings;
        this.points = new PendingRecoveryPoints(points);
        this.throttle = throttle;
    }

    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void led(Partition partition, ShardTurn turn) {
        Followed now = Followed.of(partition);
        if (now.equals(followed.get(partition.name()))) {
            return;
        }
        gone(partition.name());
        if (!partition.leadership().leads() && now.leader() >= 0) {
            followed.put(partition.name(), now);
            fetchers.computeIfAbsent(
                            now.leader(), id -> new LeaderFetcher(id, table, leaders, settings, points, throttle))
                    .add(partition, turn);
        }
    }

    @Override
    public void gone(TopicPartition name) {
        Followed before = followed.remove(name);
        if (before != null) {
            fetchers.get(before.leader()).remove(before.partition());
        }
    }
}
