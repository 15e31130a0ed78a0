package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.cut.CutTask;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator about the records in cut files, by log lines and by counts for metrics. Owned by a shard.
 *
 * <p>A leader that crashes usually has records that no follower got, and cuts them off when it returns. That is no
 * loss. So only records below the high watermark cause a warning.
 */
final class KeptRecords {
    private static final long COUNT_EVERY_MS = 5_000;
    private static final Logger LOG = LoggerFactory.getLogger(KeptRecords.class);

    private final LineLimit warnings = new LineLimit(
            more -> LOG.warn("{} more partitions have lost committed records. `ottla salvage` lists them", more));
    private final LineLimit notes =
            new LineLimit(more -> LOG.info("{} more partitions have truncated unconfirmed records", more));
    private final Map<Partition, KeptOffsets> counts = new ConcurrentHashMap<>();

    /** The partitions with records that their leaders lacked, by the last count. Safe from any thread. */
    Stream<KeptOffsets> byPartition() {
        return counts.values().stream().filter(kept -> kept.committed() + kept.unconfirmed() > 0);
    }

    private static KeptOffsets offsetsIn(Stream<CutFile> files, Partition partition) {
        List<CutFile> diverged =
                files.filter(file -> file.reason() == CutFile.Reason.DIVERGED).toList();
        long committed = diverged.stream().mapToLong(CutFile::committedOffsets).sum();
        return new KeptOffsets(
                partition.name(),
                committed,
                diverged.stream().mapToLong(CutFile::offsets).sum() - committed);
    }

    /** Counts the files of a partition now, and at intervals for as long as it has any. */
    void watch(Partition partition, ShardTurn turn) {
        List<CutFile> files = partition.log().cuts().files();
        if (!files.isEmpty() && counts.put(partition, offsetsIn(files.stream(), partition)) == null) {
            countLater(partition, turn);
        }
    }

    private void countLater(Partition partition, ShardTurn turn) {
        turn.timers().at(turn.nowMs() + COUNT_EVERY_MS, nowMs -> {
            List<CutFile> files = partition.log().cuts().files();
            if (!partition.isOnline() || files.isEmpty()) {
                counts.remove(partition);
            } else {
                counts.put(partition, offsetsIn(files.stream(), partition));
                countLater(partition, turn);
            }
        });
    }

    void added(Partition partition, CutTask task, ShardTurn turn) {
        KeptOffsets added = offsetsIn(task.pieces().stream().map(CutTask.Piece::file), partition);
        watch(partition, turn);
        if (added.committed() > 0) {
            if (warnings.admits(turn)) {
                LOG.warn(
                        "{} loses committed records from offset {} to {}, since its new leader does not have them."
                                + " They are kept for up to a week. Print them with: ottla salvage --records {}",
                        partition,
                        task.offset(),
                        task.offset() + added.committed() - 1,
                        task.folder());
            }
        } else if (added.unconfirmed() > 0 && notes.admits(turn)) {
            LOG.info(
                    "{} truncated unconfirmed records from offset {} to {}, which its leader does not have. This is"
                            + " usual after a failover. After an unclean election, they may have been acknowledged."
                            + " They are kept for up to a week. Print them with: ottla salvage --records {}",
                    partition,
                    task.offset(),
                    task.offset() + added.unconfirmed() - 1,
                    task.folder());
        }
    }
}
