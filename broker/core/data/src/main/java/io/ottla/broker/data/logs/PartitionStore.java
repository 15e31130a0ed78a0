package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.shard.Shards;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.log.StorageFailure;
import io.ottla.wire.io.Uuid;
import java.util.List;

/**
 * This broker's partitions, and the data folders of their logs. Only the shard that owns a partition may use it. Only
 * the {@link KeeperThread} may use the data folders.
 */
public final class PartitionStore {
    private final LogDirs dirs;
    private final List<LogDir> dirsAtStart;
    private final ClusterViews views;
    private final Partitions partitions;
    private final Ledgers ledgers;
    private final LogFolderOwner logs;
    private final ReplicaMoves moves;

    /**
     * @param before the view of the cluster until its first image arrives
     * @param dirs the data folders, which the keeper's thread owns from now on
     */
    public PartitionStore(
            ClusterView before,
            Shards shards,
            LogDirs dirs,
            LogEnvironments environments,
            DiskThreads threads,
            OfflineDirs offlineDirs) {
        this.dirs = dirs;
        this.dirsAtStart = dirs.online();
        KeeperThread keeper = threads.keeper();
        this.views = new ClusterViews(
                before,
                failure -> logs().urgent().execute(() -> failed(failure)),
                this::logFailed,
                name -> logs().recovery().hurry(name));
        this.partitions = new Partitions(shards, views, threads.flushers(), threads.readers(), environments::ofShard);
        this.ledgers = new Ledgers(dirs, keeper, this::failed);
        this.logs = new LogFolderOwner(dirs, views, partitions, threads, ledgers, offlineDirs);
        this.moves = new ReplicaMoves(logs, views, partitions, keeper, threads.copiers(), environments);
    }

    private void failed(StorageFailure failure) {
        logs.status().failed(failure);
    }

    private void logFailed(Uuid topicId, int partition) {
        logs.urgent().execute(() -> logs.status().reportFailed(topicId, partition));
    }

    ClusterViews views() {
        return views;
    }

    Partitions partitions() {
        return partitions;
    }

    Ledgers ledgers() {
        return ledgers;
    }

    LogFolderOwner logs() {
        return logs;
    }

    ReplicaMoves moves() {
        return moves;
    }

    /** The ids of the data folders that get no new replicas ({@code cordoned.log.dirs}). Safe from any thread. */
    List<Uuid> cordonedDirs() {
        ClusterView view = views.current();
        return dirsAtStart.stream().filter(view::cordons).map(LogDir::id).toList();
    }

    /**
     * Releases the data folders, as the last step of a stop. Called on the keeper's thread.
     *
     * @param clean whether to mark the folders as clean. A folder with a log to recover gets no mark
     */
    void closeDirs(long brokerEpoch, boolean clean) {
        if (clean) {
            dirs.markCleanShutdown(brokerEpoch, ledgers.writeLast(logs.uncleanDirs()));
        }
        ledgers.close();
        dirs.close();
    }
}
