package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.OffsetCheckpoint;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Writes log start offsets to disk before a client hears that records are deleted. Otherwise, a broker that is killed
 * before the next regular checkpoint would serve the deleted records again.
 */
public final class LogStarts {
    private final LogFolderOwner logs;
    private final Executor worker;

    LogStarts(LogFolderOwner logs, Executor worker) {
        this.logs = logs;
        this.worker = worker;
    }

    /** Notes the partition's current log start offset. Called on the partition's shard. */
    public void note(Partition partition) {
        Map<TopicPartition, Long> start =
                Map.of(partition.name(), partition.log().logStartOffset());
        logs.urgent().execute(() -> logs.checkpoints().note(OffsetCheckpoint.LOG_START_OFFSET, start, false));
    }

    /**
     * Writes all noted offsets. Then runs {@code then} on the {@link KeeperThread}, even if the writing has failed.
     * Called from any thread.
     */
    public void write(Runnable then) {
        worker.execute(() -> {
            logs.checkpoints().note(OffsetCheckpoint.LOG_START_OFFSET, Map.of(), true);
            then.run();
        });
    }

    /** Writes the noted offsets of these logs. Completes with false if a disk refuses. Called from any thread. */
    public CompletableFuture<Boolean> store(List<TopicPartition> names) {
        return CompletableFuture.supplyAsync(
                () -> names.stream()
                        .allMatch(name -> logs.checkpoints().tryWriteFor(name, OffsetCheckpoint.LOG_START_OFFSET)),
                worker);
    }
}
