package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.ColdReadGate;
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
    private final ColdReadGate gate;
    private final RepairNews news;
    private long dueMs = Long.MIN_VALUE;

    ReadRetry(Partition partition, ColdReadGate gate, RepairNews news) {
        this.partition = partition;
        this.gate = gate;
        this.news = news;
    }

    void step(ShardTurn turn) {
        LogHealth health = partition.log().health();
        if (turn.steadyMs() < dueMs || !health.hasOnlyReadErrors()) {
            return;
        }
        dueMs = Long.MAX_VALUE;
        gate.retry(partition, PIECE_BYTES, (isReadable, later) -> {
            dueMs = later.steadyMs() + (isReadable ? 0 : PAUSE_MS);
            if (isReadable && !health.isDamaged()) {
                news.readableAgain(partition, later);
            }
            step(later);
        });
    }
}
