package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.ShardFollower;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.function.BooleanSupplier;

/**
 * Truncates the tail of a follower that damage keeps from following. The records stay in cut files until the log has the
 * committed ones on disk again. Being in sync does not prove that: a shorter log may have been elected meanwhile. The files
 * of a copy that release 1.2.0 has begun end in the same way. Owned by the partition's shard.
 */
final class DamagedTail {
    private final Partition partition;
    private final PartitionService service;
    private final ShardFollower follower;
    private final RepairNews news;
    private final ShardTurn turn;

    /** The log's end when the replica was first in sync after the truncation. */
    private long copiedOffset = Long.MAX_VALUE;

    DamagedTail(
            Partition partition, PartitionService service, ShardFollower follower, RepairNews news, ShardTurn turn) {
        this.partition = partition;
        this.service = service;
        this.follower = follower;
        this.news = news;
        this.turn = turn;
    }

    /** @param isAside tells if the absence lasts for which the truncation was begun */
    void truncate(long offset, BooleanSupplier isAside, Runnable then) {
        partition.log().health().mark(LogTrust.SHORT);
        service.storeHealth(partition, () -> {
            if (isAside.getAsBoolean()) {
                copiedOffset = Long.MAX_VALUE;
                news.truncates(partition, offset, turn);
                follower.truncateTail(partition, offset, turn, then);
            }
        });
    }

    /** Called while the replica is in sync, has cut files of a repair, and no damage. */
    void endIfCopied() {
        PartitionLog log = partition.log();
        PartitionTable table = service.partitions().tableOf(partition.name());
        copiedOffset = Math.min(copiedOffset, log.logEndOffset());
        if (!log.flushes().demand(copiedOffset)) {
            table.touch(partition, turn);
            return;
        }
        table.failures().guarded(partition, turn, () -> {
            if (log.cuts().endRepair(turn.nowMs())) {
                news.repaired(partition, turn);
            } else {
                news.incomplete(partition, turn);
            }
        });
    }
}
