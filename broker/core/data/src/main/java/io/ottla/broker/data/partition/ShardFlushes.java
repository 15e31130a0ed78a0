package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;

/** Flushes the logs of one shard in two queues, so that no producer waits behind a routine flush. Owned by the shard. */
public final class ShardFlushes {
    private final PartitionWrites writes;
    private final PartitionFlushes routine;
    /** The flushes that acknowledgements may wait for. */
    private final PartitionFlushes awaited;

    ShardFlushes(PartitionWrites writes, PartitionFlushes routine, PartitionFlushes awaited) {
        this.writes = writes;
        this.routine = routine;
        this.awaited = awaited;
    }

    /** Flushes a log in the background if a segment was closed, or if the topic's settings ask for it. */
    public void flushIfDue(Partition partition, ShardTurn turn) {
        partition.awaitDiskForLeader();
        (partition.log().flushes().isAwaited() ? awaited : routine).flushIfDue(partition, turn);
    }

    /** Runs {@code task} when the running writes and flushes that acknowledgements wait for have ended. */
    public void afterAwaited(Runnable task) {
        writes.afterRunning(() -> awaited.afterRunning(task));
    }

    /** Runs {@code task} once, when the next flush that acknowledgements wait for has ended. */
    public void afterNext(Runnable task) {
        awaited.afterNext(task);
    }

    /** True if a full disk, for example, has postponed the flush of a partition. */
    public boolean isPostponed(Partition partition) {
        return awaited.isPostponed(partition) || routine.isPostponed(partition);
    }

    /** Begins no more flushes in the background. */
    void stop() {
        routine.stop();
        awaited.stop();
    }
}
