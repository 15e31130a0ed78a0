package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardMessage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.disk.WrittenRange;
import io.ottla.storage.log.environment.LogEnvironment;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Has the kernel write back what a shard's logs append. Dirty pages would otherwise pile up until the kernel blocks all
 * writers, or a roll's fsync takes the disk for seconds. Owned by the shard.
 *
 * <p>Fresh records go to a {@link SteadyWriteback}. If their topic waits for fsyncs, they go without delay. Otherwise the
 * end of a journal's round, a roll or the kernel writes many megabytes at once, and each fsync on that disk waits behind them.
 *
 * <p>What a replica copies while it is out of sync is history: each chunk is written back at once, and the copy is
 * slowed if the disk lags behind.
 */
final class WriteBehind implements LogEnvironment.Writebacks {
    /** The copies pause when an eighth of the page cache waits, which is before Linux blocks writers. */
    private static final int CACHE_PER_BACKLOG = 8;

    private final PartitionTable table;
    private final LogEnvironment environment;
    private final DiskWork diskThreads;

    /** The folders at work on history. Each takes one thread at a time. */
    private final Map<Path, Backlog> backlogs = new HashMap<>();

    private final Map<WritebackKey, SteadyWriteback> fresh = new HashMap<>();
    private boolean isStopped;

    private record WritebackKey(Path dir, boolean waitsForFsyncs) {}

    private static final class Backlog {
        /** The first one runs. */
        private final Queue<WrittenRange> writebacks = new ArrayDeque<>();

        private long bytes;
    }

    WriteBehind(PartitionTable table, LogEnvironment environment, DiskWork diskThreads) {
        this.table = table;
        this.environment = environment;
        this.diskThreads = diskThreads;
    }

    @Override
    public void offer(TopicPartition name, WrittenRange range) {
        Partition partition = table.online(name);
        if (isStopped || partition == null) {
            return;
        }
        Path dir = FolderPaces.dirOf(partition);
        if (partition.leadership().inSync()) {
            fresh.computeIfAbsent(new WritebackKey(dir, waitsForFsyncs(partition.settings())), this::newSteadyWriteback)
                    .add(range);
        } else if (PageCache.completesChunk(range.from(), range.to())) {
            addHistory(partition, dir, range);
        }
    }

    /** A follower counts too, since its disk also serves the partitions that this broker leads. */
    private static boolean waitsForFsyncs(TopicSettings topic) {
        return topic.flushesForAcksAll() || topic.log().flushes().isAwaited();
    }

    private SteadyWriteback newSteadyWriteback(WritebackKey key) {
        long dirtyBytesMax = key.waitsForFsyncs() ? 0 : environment.dirtyBytesMax();
        return new SteadyWriteback(dirtyBytesMax, table.shard(), diskThreads.forHistory(key.dir()));
    }

    private long cachedBytes() {
        return environment.cacheClock().cachedBytes();
    }

    private static long chunkBytesOf(WrittenRange range) {
        return Math.max(range.bytes(), PageCache.CHUNK_BYTES);
    }

    private void addHistory(Partition partition, Path dir, WrittenRange range) {
        Backlog backlog = backlogs.computeIfAbsent(dir, any -> new Backlog());
        backlog.writebacks.add(range);
        backlog.bytes += chunkBytesOf(range);
        if (backlog.writebacks.size() == 1) {
            runFirst(dir, backlog);
        } else if (backlog.bytes > cachedBytes() / CACHE_PER_BACKLOG) {
            partition.log().share().noteCongested();
        }
    }

    private void runFirst(Path dir, Backlog backlog) {
        if (isStopped || backlog.writebacks.isEmpty()) {
            backlogs.remove(dir);
            return;
        }
        ShardMessage next = turn -> {
            backlog.bytes -= chunkBytesOf(backlog.writebacks.remove());
            runFirst(dir, backlog);
        };
        Runnable task = backlog.writebacks.element()::wroteHistory;
        diskThreads.forHistory(dir).submit(task, outcome -> table.shard().sendEvenIfFull(next));
    }

    void stop() {
        isStopped = true;
        fresh.values().forEach(SteadyWriteback::stop);
    }
}
