package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/**
 * The coordinators of one kind on one shard. For example, each partition of {@code __consumer_offsets} that this broker
 * leads has a group coordinator. The table starts and ends coordinators when the leadership changes. Owned by the
 * shard.
 */
final class CoordinatorTable<C, E extends CoordinatorEvent, R> implements PartitionWatcher {
    private static final long CENSUS_INTERVAL_MS = 30_000;

    private final CoordinatorKind<C, E, R> kind;
    private final ShardLogs logs;
    private final CoordinatorMetrics metrics;
    private final Map<TopicPartition, Coordinator<C, E, R>> coordinators = new TreeMap<>();
    private Optional<ClusterImage> latestImage = Optional.empty();
    private boolean stopped;
    private volatile long strandedKeys;

    CoordinatorTable(CoordinatorKind<C, E, R> kind, ShardLogs logs, CoordinatorMetrics metrics) {
        this.kind = kind;
        this.logs = logs;
        this.metrics = metrics;
    }

    /**
     * Collects the coordinators' counts every 30 seconds, until the table is stopped.
     *
     * @param partitions tells the present number of the topic's partitions
     */
    void beginCensus(IntSupplier partitions, ShardTurn turn) {
        turn.timers()
                .at(
                        turn.nowMs() + CENSUS_INTERVAL_MS,
                        nowMs -> new Census(List.copyOf(coordinators.values()).iterator(), partitions).deliver(turn));
    }

    /** Counts one coordinator at a time, so that the shard's other messages need not wait for all. */
    private final class Census implements ShardMessage {
        private final Iterator<Coordinator<C, E, R>> left;
        private final IntSupplier partitions;
        private final Map<MetricName, Long> counts = new HashMap<>();
        private long stranded;

        private Census(Iterator<Coordinator<C, E, R>> left, IntSupplier partitions) {
            this.left = left;
            this.partitions = partitions;
        }

        @Override
        public void deliver(ShardTurn turn) {
            if (left.hasNext()) {
                Coordinator<C, E, R> coordinator = left.next();
                coordinator.census().forEach((name, count) -> counts.merge(name, count, Long::sum));
                stranded += coordinator.strandedKeys(partitions.getAsInt());
            }
            if (left.hasNext()) {
                logs.shard().sendEvenIfFull(this);
                return;
            }
            metrics.found(logs.shard().index(), counts);
            strandedKeys = stranded;
            if (!stopped) {
                beginCensus(partitions, turn);
            }
        }
    }

    /** As of the last census. Any thread may call this. */
    long strandedKeys() {
        return strandedKeys;
    }

    /** The coordinator of a partition, loading or loaded; null while this broker does not lead the partition. */
    Coordinator<C, E, R> find(TopicPartition name) {
        return coordinators.get(name);
    }

    /** All coordinators of this shard, sorted by partition. */
    Collection<Coordinator<C, E, R>> all() {
        return List.copyOf(coordinators.values());
    }

    void clusterChanged(ClusterImage image, ImageDelta delta) {
        latestImage = Optional.of(image);
        for (Coordinator<C, E, R> coordinator : all()) {
            coordinator.clusterChanged(image, delta);
        }
    }

    /** Ends all coordinators and starts no more. */
    void stop() {
        stopped = true;
        List<Coordinator<C, E, R>> all = new ArrayList<>(coordinators.values());
        coordinators.clear();
        all.forEach(coordinator -> coordinator.drop(ErrorCode.NOT_COORDINATOR));
    }

    boolean isStopped() {
        return stopped;
    }

    @Override
    public boolean watches(String topic) {
        return topic.equals(kind.topic());
    }

    @Override
    public void led(Partition partition, ShardTurn turn) {
        Coordinator<C, E, R> there = coordinators.get(partition.name());
        boolean leads = partition.leadership().leads() && !stopped;
        if (there != null && (!leads || there.partition() != partition)) {
            drop(there, ErrorCode.NOT_COORDINATOR);
            there = null;
        }
        if (there == null && leads) {
            begin(partition, turn);
        }
    }

    @Override
    public void gone(TopicPartition name) {
        Coordinator<C, E, R> there = coordinators.get(name);
        if (there != null) {
            drop(there, ErrorCode.NOT_COORDINATOR);
        }
    }

    private void begin(Partition partition, ShardTurn turn) {
        Coordinator<C, E, R> coordinator = new Coordinator<>(
                kind, partition, turn, new Coordinator.Environment<>(logs, () -> latestImage, this::broken, metrics));
        coordinators.put(partition.name(), coordinator);
        coordinator.load();
    }

    /** Replaces a broken coordinator. The shard finishes its current work before it starts the new coordinator. */
    private void broken(Coordinator<C, E, R> coordinator, ErrorCode told) {
        drop(coordinator, told);
        logs.shard().sendEvenIfFull(turn -> {
            Partition partition = coordinator.partition();
            if (partition.isOnline()) {
                // The new coordinator must also read the records that wait for a slow disk.
                logs.failures().guarded(partition, turn, () -> logs.writes().writeNow(partition, turn));
            }
            if (partition.isOnline()) {
                led(partition, turn);
            }
        });
    }

    private void drop(Coordinator<C, E, R> coordinator, ErrorCode told) {
        coordinators.remove(coordinator.partition().name(), coordinator);
        coordinator.drop(told);
    }
}
