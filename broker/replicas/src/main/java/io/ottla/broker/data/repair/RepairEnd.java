package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.cut.LogCuts;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.Optional;

/**
 * Deletes the cut files of a repair once the log has their committed records on disk again. Being in sync does not prove that:
 * the sources may have been lost during the copy, and a shorter log elected. Owned by the partition's shard.
 */
final class RepairEnd {
    private final Partition partition;
    private final PartitionTable table;
    private final RepairNews news;

    private boolean isCopying;

    /** The log forgets this at its election. */
    private boolean wasElectedUnfinished;

    /** The log's end when the replica was first in sync after its cut. */
    private long copiedOffset = Long.MAX_VALUE;

    RepairEnd(Partition partition, PartitionTable table, RepairNews news) {
        this.table = table;
        this.partition = partition;
        this.news = news;
        this.isCopying = partition.log().cuts().awaitsRepair();
    }

    void beforeCut() {
        isCopying = true;
        copiedOffset = Long.MAX_VALUE;
    }

    /** Called at each change of the partition's leadership. */
    void led() {
        wasElectedUnfinished |= isCopying
                && partition.leadership().leads()
                && partition.log().cuts().gaps().unfinishedSource().isPresent();
    }

    /** Called while the replica is in sync. */
    void inSync(ShardTurn turn) {
        PartitionLog log = partition.log();
        // A move to another data folder brings back the files that it had copied before the repair ended.
        if (!(isCopying || log.cuts().awaitsRepair()) || log.health().isDamaged()) {
            return;
        }
        copiedOffset = Math.min(copiedOffset, log.logEndOffset());
        if (!log.flushes().demand(copiedOffset)) {
            table.touch(partition, turn);
            return;
        }
        table.failures()
                .guarded(
                        partition,
                        turn,
                        () -> Optional.of(endRepair(log.cuts(), turn.nowMs())),
                        Optional::<Boolean>empty)
                .ifPresent(isComplete -> ended(isComplete, turn));
    }

    private boolean endRepair(LogCuts cuts, long nowMs) {
        if (!wasElectedUnfinished) {
            return cuts.endRepair(nowMs);
        }
        cuts.giveUpCopy();
        wasElectedUnfinished = false;
        return false;
    }

    private void ended(boolean isComplete, ShardTurn turn) {
        if (!isCopying) {
            return;
        }
        isCopying = false;
        if (isComplete) {
            news.repaired(partition, turn);
        } else {
            news.incomplete(partition, turn);
        }
    }
}
