package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.state.LogHealth;

/**
 * Reads records again that count as damaged only because the disk has refused them. The error may pass, as on network
 * storage, and no repair helps if all replicas have had it. Owned by the partition's shard.
 */
final class ReadRetry {
    private static final long PAUSE_MS = 10_000;
    private static final int PIECE_BYTES = 1 << 20;

    private final Partition partition;
    private final RepairTools tools;
    private long dueMs = Long.MIN_VALUE;

    ReadRetry(Partition partition, RepairTools tools) {
        this.partition = partition;
        this.tools = tools;
    }

    void step(ShardTurn turn) {
        LogHealth health = partition.log().health();
        if (turn.steadyMs() < dueMs || !health.hasOnlyReadErrors()) {
            return;
        }
        dueMs = Long.MAX_VALUE;
        tools.coldReads().retry(partition, PIECE_BYTES, (isReadable, later) -> {
            dueMs = later.steadyMs() + (isReadable ? 0 : PAUSE_MS);
            if (isReadable && !health.isDamaged()) {
                tools.news().readableAgain(partition, later);
            }
            step(later);
        });
    }
}
