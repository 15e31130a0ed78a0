package io.ottla.broker.data.partition;

import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.flush.FlushTask;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Optional;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the logs of a shard cleanly, so that the next start need not recover them. The fsyncs run on other threads.
 * Only some logs are closed at a time, to limit the number of open files. Owned by the shard.
 */
final class LogCloser {
    private static final Logger LOG = LoggerFactory.getLogger(LogCloser.class);
    private static final int AT_A_TIME = 32;

    private final Shard shard;
    private final PartitionFailures failures;
    private final DirtyCheckpoints dirtyCheckpoints;
    private final DiskWork threads;
    private final Queue<Partition> left;
    private final Runnable whenDone;
    private int running;

    /**
     * @param threads run the fsyncs
     * @param whenDone called once, on the shard
     */
    LogCloser(
            Shard shard,
            PartitionFailures failures,
            DirtyCheckpoints dirtyCheckpoints,
            DiskWork threads,
            Collection<Partition> partitions,
            Runnable whenDone) {
        this.shard = shard;
        this.failures = failures;
        this.dirtyCheckpoints = dirtyCheckpoints;
        this.threads = threads;
        this.left = new ArrayDeque<>(partitions);
        this.whenDone = whenDone;
    }

    /** Begins to close the logs. Also called when a log is closed, to go on with the next ones. */
    void closeNext(ShardTurn turn) {
        while (running < AT_A_TIME && !left.isEmpty()) {
            Partition partition = left.remove();
            if (partition.isOnline()) {
                failures.guarded(partition, turn, () -> close(partition, turn));
            }
        }
        if (running == 0 && left.isEmpty()) {
            whenDone.run();
        }
    }

    private void close(Partition partition, ShardTurn turn) {
        Optional<FlushTask> last = beginClose(partition);
        if (last.isEmpty()) {
            partition.settle(turn.steadyMs());
            partition.log().closing().abandon();
            return;
        }
        FlushTask task = last.get();
        running++;
        threads.submit(task::run, failure -> shard.sendEvenIfFull(later -> closed(partition, task, failure, later)));
    }

    /**
     * Begins a clean close, and returns the flush to run. Empty if there is nothing to flush. If the disk lacks the
     * room for a clean close, only the records are flushed.
     */
    private Optional<FlushTask> beginClose(Partition partition) {
        try {
            return partition.log().closing().begin();
        } catch (Shortage shortage) {
            leaveToRecovery(partition, shortage);
            return partition.log().flushes().begin(partition.log().logEndOffset());
        }
    }

    /** Marks the partition's data folder as not closed cleanly. The next start then recovers all logs in it. */
    private void leaveToRecovery(Partition partition, Exception shortage) {
        LOG.warn("Could not close {} cleanly; the next start recovers it: {}", partition, shortage.getMessage());
        failures.noteUnclosed(partition);
    }

    private void closed(Partition partition, FlushTask task, Optional<Throwable> failure, ShardTurn turn) {
        running--;
        if (failure.isPresent()) {
            failures.failed(partition, failure.get(), turn);
        } else if (partition.isOnline()) {
            failures.guarded(partition, turn, () -> {
                if (task.isPostponed()) {
                    leaveToRecovery(partition, task.postponedFor());
                }
                partition.log().closing().end(task);
                partition.settle(turn.steadyMs());
                dirtyCheckpoints.note(partition);
            });
        }
        closeNext(turn);
    }
}
