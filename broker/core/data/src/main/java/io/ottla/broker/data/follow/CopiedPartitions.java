package io.ottla.broker.data.follow;

import io.ottla.broker.data.follow.lane.Lanes;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Copies partitions from their leaders to this broker. The thread that starts the broker calls {@link #start}. Later,
 * the thread that stops the broker calls {@link #close}.
 */
public final class CopiedPartitions implements AutoCloseable {
    private final List<ShardFollower> followers = new ArrayList<>();
    private final Lanes lanes;
    private final FollowSettings settings;
    private final CopyThrottle throttle;

    public CopiedPartitions(Lanes lanes, FollowSettings settings, CopyThrottle throttle) {
        this.lanes = lanes;
        this.settings = settings;
        this.throttle = throttle;
    }

    /** Begins to copy. After a change of leader, a partition is copied from the new leader. */
    public void start(Partitions partitions, RecoveryPoints points, Optional<RemoteRecords> remote) {
        for (Shard shard : partitions.shards()) {
            ShardWiring wiring = partitions.wiringOf(shard);
            Leaders leaders = new LeaderConnections(new AnswersToShard(shard, partitions::burst), lanes, settings);
            ShardFollower follower = new ShardFollower(wiring, leaders, settings, points, throttle, remote);
            followers.add(follower);
            shard.send(turn -> wiring.table().watch(follower, turn));
        }
    }

    /** The copying on one shard, after {@link #start}. Use it only on that shard. */
    public ShardFollower on(Shard shard) {
        return followers.get(shard.index());
    }

    /** Registers the metrics of lanes and cut files, after {@link #start}. */
    public void register(Metrics metrics) {
        metrics.gauge(MetricName.of("replica_fetchers"), lanes::widest);
        metrics.gauge(MetricName.of("cut_records", "state", "committed"), () -> sum(KeptOffsets::committed));
        metrics.gauge(MetricName.of("cut_records", "state", "unconfirmed"), () -> sum(KeptOffsets::unconfirmed));
    }

    /** The partitions with records in cut files, a few seconds ago. Safe from any thread, after {@link #start}. */
    public List<KeptOffsets> kept() {
        return followers.stream()
                .flatMap(follower -> follower.kept().byPartition())
                .toList();
    }

    private long sum(ToLongFunction<KeptOffsets> count) {
        return kept().stream().mapToLong(count).sum();
    }

    /** Closes the connections, which ends all copying. */
    @Override
    public void close() {
        lanes.close();
    }
}
