package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.PartitionLog;

/**
 * Deletes the cut files of a repair once the log has their committed records again. Being in sync does not prove that:
 * the sources may have been lost during the copy, and a shorter log elected. Owned by the partition's shard.
 */
final class RepairEnd {
    private final Partition partition;
    private final RepairNews news;

    private boolean isCopying;

    RepairEnd(Partition partition, RepairNews news) {
        this.partition = partition;
        this.news = news;
        this.isCopying = partition.log().cuts().awaitsRepair();
    }

    void beforeCut() {
        isCopying = true;
    }

    /** Called while the replica is in sync. */
    void inSync(ShardTurn turn) {
        PartitionLog log = partition.log();
        if (!isCopying || log.health().isDamaged()) {
            return;
        }
        isCopying = false;
        if (log.cuts().files().stream()
                .anyMatch(file -> file.reason() == CutFile.Reason.REPAIR && lacksRecordsOf(file, log))) {
            news.incomplete(partition, turn);
        } else {
            log.cuts().deleteRepaired(turn.nowMs());
            news.repaired(partition, turn);
        }
    }

    /** True if the log ends before the last record that was committed at the cut, or has a newer one in its place. */
    private static boolean lacksRecordsOf(CutFile file, PartitionLog log) {
        return file.highWatermark() > log.logEndOffset()
                || log.epochs().at(file.highWatermark() - 1).orElse(-1) > file.committedEpoch();
    }
}
