package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.cut.CutTask;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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

    private final PartitionTable table;
    private final Set<Partition> withFiles = new HashSet<>();
    private final LineLimit warnings = new LineLimit(
            more -> LOG.warn("{} more partitions have lost committed records. `ottla salvage` lists them", more));
    private final LineLimit notes =
            new LineLimit(more -> LOG.info("{} more partitions have cut off unconfirmed records", more));
    private volatile Counts counts = new Counts(0, 0);
    private volatile List<KeptOffsets> byPartition = List.of();

    /** The offsets in the files that the leaders lacked: those below the high watermark, and the others. */
    record Counts(long committed, long unconfirmed) {
        static Counts of(Stream<CutFile> files) {
            return files.filter(file -> file.reason() == CutFile.Reason.DIVERGED)
                    .map(file -> new Counts(file.committedOffsets(), file.offsets() - file.committedOffsets()))
                    .reduce(new Counts(0, 0), Counts::plus);
        }

        Counts plus(Counts other) {
            return new Counts(committed + other.committed, unconfirmed + other.unconfirmed);
        }
    }

    KeptRecords(PartitionTable table) {
        this.table = table;
    }

    /** Safe from any thread. */
    Counts counts() {
        return counts;
    }

    /** The result of the last count. Safe from any thread. */
    List<KeptOffsets> byPartition() {
        return byPartition;
    }

    private static KeptOffsets offsetsOf(Partition partition) {
        Counts own = Counts.of(partition.log().cuts().files().stream());
        return new KeptOffsets(partition.name(), own.committed(), own.unconfirmed());
    }

    /** Counts the files of a partition from now on, if it has any. */
    void watch(Partition partition, ShardTurn turn) {
        if (!partition.log().cuts().files().isEmpty() && withFiles.add(partition) && withFiles.size() == 1) {
            countLater(turn);
        }
    }

    private void countLater(ShardTurn turn) {
        turn.timers().at(turn.nowMs() + COUNT_EVERY_MS, nowMs -> {
            withFiles.removeIf(one ->
                    table.online(one.name()) != one || one.log().cuts().files().isEmpty());
            counts = Counts.of(withFiles.stream().flatMap(one -> one.log().cuts().files().stream()));
            byPartition = withFiles.stream()
                    .map(KeptRecords::offsetsOf)
                    .filter(kept -> kept.committed() + kept.unconfirmed() > 0)
                    .toList();
            if (!withFiles.isEmpty()) {
                countLater(turn);
            }
        });
    }

    void added(Partition partition, CutTask task, ShardTurn turn) {
        Counts added = Counts.of(task.pieces().stream().map(CutTask.Piece::file));
        Counts before = counts;
        counts = before.plus(added);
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
                    "{} cut off unconfirmed records from offset {} to {}, which its leader does not have. This is usual"
                            + " after a failover. After an unclean election, they may have been acknowledged. They are"
                            + " kept for up to a week. Print them with: ottla salvage --records {}",
                    partition,
                    task.offset(),
                    task.offset() + added.unconfirmed() - 1,
                    task.folder());
        }
    }
}
