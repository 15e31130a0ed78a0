package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Copies partitions from their leaders to this broker. The thread that starts the broker calls {@link #start}. Later,
 * the thread that stops the broker calls {@link #close}.
 */
public final class CopiedPartitions implements AutoCloseable {
    private final List<PeerCalls> connections = new ArrayList<>();
    private final List<ShardFollower> followers = new ArrayList<>();
    private final Supplier<PeerCalls> newConnections;
    private final IntFunction<Optional<PeerAddress>> addresses;
    private final FollowSettings settings;
    private final LongSupplier brokerEpoch;
    private final CopyThrottle throttle;

    /**
     * @param newConnections opens the connections of one shard. On a shared connection, a fetch that waits for records
     *     would delay the other shards
     * @param addresses takes a broker's id, and returns the address where that broker serves other brokers; empty while
     *     it is unknown
     * @param brokerEpoch the epoch of this broker's registration; -1 before it is registered
     */
    public CopiedPartitions(
            Supplier<PeerCalls> newConnections,
            IntFunction<Optional<PeerAddress>> addresses,
            FollowSettings settings,
            LongSupplier brokerEpoch,
            CopyThrottle throttle) {
        this.newConnections = newConnections;
        this.addresses = addresses;
        this.settings = settings;
        this.brokerEpoch = brokerEpoch;
        this.throttle = throttle;
    }

    /** Begins to copy. After a change of leader, a partition is copied from the new leader. */
    public void start(Partitions partitions, RecoveryPoints points, Optional<RemoteRecords> remote) {
        for (Shard shard : partitions.shards()) {
            PeerCalls peers = newConnections.get();
            connections.add(peers);
            PartitionTable table = partitions.tableOf(shard);
            Leaders leaders = new LeaderConnections(
                    new AnswersToShard(shard, partitions::burst), peers, addresses, settings, brokerEpoch);
            ShardFollower follower = new ShardFollower(table, leaders, settings, points, throttle, remote);
            followers.add(follower);
            shard.send(turn -> table.watch(follower, turn));
        }
    }

    /** The copying on one shard, after {@link #start}. Use it only on that shard. */
    public ShardFollower on(Shard shard) {
        return followers.get(shard.index());
    }

    /** Registers the metrics of cut files, after {@link #start}. */
    public void register(Metrics metrics) {
        metrics.gauge(MetricName.of("cut_records", "state", "committed"), () -> sum(KeptRecords.Counts::committed));
        metrics.gauge(MetricName.of("cut_records", "state", "unconfirmed"), () -> sum(KeptRecords.Counts::unconfirmed));
    }

    /** The partitions with records in cut files, a few seconds ago. Safe from any thread, after {@link #start}. */
    public List<KeptOffsets> kept() {
        return followers.stream()
                .flatMap(follower -> follower.kept().byPartition().stream())
                .toList();
    }

    private long sum(ToLongFunction<KeptRecords.Counts> count) {
        return followers.stream()
                .map(follower -> follower.kept().counts())
                .mapToLong(count)
                .sum();
    }

    /** Closes the connections, which ends all copying. */
    @Override
    public void close() {
        connections.forEach(PeerCalls::close);
    }
}
