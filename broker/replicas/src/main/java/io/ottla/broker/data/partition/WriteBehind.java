package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardMessage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.environment.LogEnvironment;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Has the kernel write back what replicas copy while they are out of sync, and slows them if the disk lags behind.
 * Dirty pages would otherwise pile up until the kernel blocks all writers, or a roll's fsync takes the disk for seconds.
 * Owned by the shard.
 */
final class WriteBehind implements LogEnvironment.Writebacks {
    /** The copies pause when an eighth of the page cache waits, which is before Linux blocks writers. */
    private static final int CACHE_PER_BACKLOG = 8;

    private final PartitionTable table;

    /** The folders at work. Each takes one thread at a time. */
    private final Map<Path, Backlog> backlogs = new HashMap<>();

    private boolean isStopped;

    private record Writeback(int bytes, Runnable task) {}

    private static final class Backlog {
        /** The first one runs. */
        private final Queue<Writeback> writebacks = new ArrayDeque<>();

        private long bytes;
    }

    WriteBehind(PartitionTable table) {
        this.table = table;
    }

    @Override
    public void offer(TopicPartition name, int bytes, Runnable writeback) {
        Partition partition = table.online(name);
        if (isStopped || partition == null || partition.leadership().inSync()) {
            return;
        }
        Path dir = FolderPaces.dirOf(partition);
        Backlog backlog = backlogs.computeIfAbsent(dir, any -> new Backlog());
        backlog.writebacks.add(new Writeback(bytes, writeback));
        backlog.bytes += bytes;
        if (backlog.writebacks.size() == 1) {
            runFirst(dir, backlog);
        } else if (backlog.bytes > table.environment().cacheClock().cachedBytes() / CACHE_PER_BACKLOG) {
            partition.log().share().noteCongested();
        }
    }

    private void runFirst(Path dir, Backlog backlog) {
        if (isStopped || backlog.writebacks.isEmpty()) {
            backlogs.remove(dir);
            return;
        }
        ShardMessage next = turn -> {
            backlog.bytes -= backlog.writebacks.remove().bytes();
            runFirst(dir, backlog);
        };
        Runnable task = backlog.writebacks.element().task();
        table.disk().forHistory(dir).submit(task, outcome -> table.shard().sendEvenIfFull(next));
    }

    void stop() {
        isStopped = true;
    }
}
