package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;

/** Tells {@link PartitionWatcher}s about changes to the partitions of one shard. Owned by the shard. */
final class Watchers {
    private final List<PartitionWatcher> watchers = new ArrayList<>();

    /** Adds {@code watcher}, and tells it about the partitions in {@code online} that it watches. */
    void add(PartitionWatcher watcher, Iterable<Partition> online, ShardTurn turn) {
        watchers.add(watcher);
        for (Partition partition : online) {
            if (watcher.watches(partition.name().topic())) {
                watcher.led(partition, turn);
            }
        }
    }

    void opened(Partition partition) {
        for (PartitionWatcher watcher : watchers) {
            if (watcher.watches(partition.name().topic())) {
                watcher.opened(partition);
            }
        }
    }

    /** Tells the watchers that a partition came online, or that the controller has changed it. */
    void led(Partition partition, ShardTurn turn) {
        for (PartitionWatcher watcher : watchers) {
            if (watcher.watches(partition.name().topic())) {
                watcher.led(partition, turn);
            }
        }
    }

    /** Tells the watchers that a partition was deleted, moved away or taken offline. */
    void gone(TopicPartition name) {
        for (PartitionWatcher watcher : watchers) {
            if (watcher.watches(name.topic())) {
                watcher.gone(name);
            }
        }
    }
}
