package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.FolderLedger;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.state.LogHealth;

/**
 * Marks a log as sure when its replica is in sync, and passes each change of a log's health to the {@link Ledgers}.
 * Called on the partition's shard.
 */
record HealthWatcher(ClusterViews views, Ledgers ledgers, KeeperThread keeper) implements PartitionWatcher {
    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void led(Partition partition, ShardTurn turn) {
        ClusterView view = views.current();
        PartitionRegistration registration = view.image()
                .topics()
                .partition(partition.topicId(), partition.name().partition());
        LogHealth health = partition.log().health();
        boolean wasSound = health.condition().isSound();
        if (registration != null && isInSync(registration, view)) {
            health.mark(LogTrust.SURE);
        }
        if (!health.isRepairable() && (ledgers.cover(registration) || !wasSound)) {
            health.watch(() -> report(partition));
            if (!wasSound) {
                report(partition);
            }
        }
    }

    /**
     * Before the broker has registered, the in-sync replicas name its previous run. Without a leader, they may name
     * the last replica that was in sync.
     */
    private static boolean isInSync(PartitionRegistration partition, ClusterView view) {
        return view.isRegistered()
                && partition.leader() != PartitionRegistration.NO_LEADER
                && partition.isr().contains(view.nodeId());
    }

    private void report(Partition partition) {
        FolderLedger.Key key =
                new FolderLedger.Key(partition.topicId(), partition.name().partition());
        LogCondition condition = partition.log().health().condition();
        keeper.execute(() -> ledgers.note(key, condition));
    }

    @Override
    public void gone(TopicPartition name) {
        // A log that is offline keeps its entry. A deleted one loses it together with its folder.
    }
}
