package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.partition.ActiveFile;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Finds the logs of a shard whose files were removed, replaced or unmounted. Writes and syncs of an open file succeed even then, so
 * only a look at its name shows the loss. Each round looks at the logs in use, and at some of the others. Owned by the
 * shard; the {@link KeeperThread} asks the disk.
 */
final class PresenceWatch {
    static final long ROUND_MS = 5_000;
    private static final int IDLE_LOGS_PER_ROUND = 128;

    private final PartitionTable table;
    private final PartitionFailures failures;
    private final LogEnvironment environment;
    private final FolderStatus folders;
    private final Executor keeper;
    private final Set<TopicPartition> due = new LinkedHashSet<>();
    private Queue<Partition> idle = new ArrayDeque<>();
    private boolean isLooking;

    PresenceWatch(ShardWiring wiring, FolderStatus folders, Executor keeper) {
        this.table = wiring.table();
        this.failures = wiring.failures();
        this.environment = wiring.environment();
        this.folders = folders;
        this.keeper = keeper;
    }

    void noteUsed(Set<TopicPartition> names) {
        due.addAll(names);
    }

    void beginRound() {
        if (isLooking) {
            return;
        }
        idle = idle.isEmpty() ? table.allUnsorted() : idle;
        for (int i = 0; i < IDLE_LOGS_PER_ROUND && !idle.isEmpty(); i++) {
            due.add(idle.remove().name());
        }
        Map<Partition, ActiveFile> files = new LinkedHashMap<>();
        for (TopicPartition name : due) {
            Partition partition = table.online(name);
            if (partition != null) {
                files.put(partition, partition.log().activeFile());
            }
        }
        due.clear();
        if (!files.isEmpty() || table.shard().index() == 0) {
            isLooking = true;
            keeper.execute(() -> look(files));
        }
    }

    /** A data folder that is gone goes offline first, so that its logs are not reported one by one. */
    private void look(Map<Partition, ActiveFile> files) {
        files.values().removeIf(file -> !file.seemsLost(environment.disk()));
        if (!files.isEmpty() || table.shard().index() == 0) {
            folders.checkPresence();
        }
        table.shard().sendEvenIfFull(turn -> {
            isLooking = false;
            // A log may have been cut or moved meanwhile, so its shard looks again.
            files.keySet().forEach(partition -> failures.checkFiles(partition, turn));
        });
    }
}
