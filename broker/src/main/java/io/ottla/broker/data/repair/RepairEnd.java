package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.PartitionLog;
import java.util.Optional;

/**
 * Deletes the cut files of a repair once the log has their committed records again. Being in sync does not prove that:
 * the sources may have been lost during the copy, and a shorter log elected. Owned by the partition's shard.
 */
final class RepairEnd {
    private final Partition partition;
    private final RepairNews news;

    /** The last committed record before the cut. Unknown after a start. */
    private Optional<OffsetAndEpoch> lastCommitted = Optional.empty();

    private boolean isCopying;
    private boolean keepsFiles;

    RepairEnd(Partition partition, RepairNews news) {
        this.partition = partition;
        this.news = news;
        this.isCopying = partition.log().cuts().awaitsRepair();
    }

    void beforeCut() {
        PartitionLog log = partition.log();
        long offset = log.highWatermark() - 1;
        log.epochs().at(offset).ifPresent(epoch -> lastCommitted = Optional.of(new OffsetAndEpoch(offset, epoch)));
        isCopying = true;
    }

    /** Called while the replica is in sync. */
    void inSync(ShardTurn turn) {
        PartitionLog log = partition.log();
        if (!isCopying || log.health().isDamaged()) {
            return;
        }
        isCopying = false;
        keepsFiles |= isShorter(log) || isRewritten(log);
        if (keepsFiles) {
            news.incomplete(partition, turn);
        } else {
            log.cuts().deleteRepaired(turn.nowMs());
            news.repaired(partition, turn);
        }
    }

    private static boolean isShorter(PartitionLog log) {
        return log.cuts().files().stream()
                .anyMatch(file -> file.reason() == CutFile.Reason.REPAIR && file.highWatermark() > log.logEndOffset());
    }

    private boolean isRewritten(PartitionLog log) {
        return lastCommitted
                .filter(last -> log.epochs().at(last.offset()).orElse(-1) > last.epoch())
                .isPresent();
    }
}
