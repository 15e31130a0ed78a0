package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;

/** The steps that a changed partition takes at the end of a {@link Burst}, in their order. */
record BurstEnd(
        PartitionWrites writes,
        ShardFlushes flushes,
        DelayedPartitions delayed,
        ProgressWaits waits,
        HandOvers handOvers,
        DirtyCheckpoints checkpoints) {
    void finish(Partition partition, ShardTurn turn) {
        writes.write(partition, turn);
        flushes.flushIfDue(partition, turn);
        partition.commit(turn.steadyMs());
        delayed.note(partition, turn);
        // Fetch sessions hear of records before their producers do. So any fetch after the acknowledgement finds them.
        waits.changed(partition.name(), turn);
        partition.acknowledge();
        handOvers.acknowledged(partition, turn);
        checkpoints.note(partition);
    }
}
