package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.FolderPaces;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.OffsetRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the operator what the replicas of one shard do about their trouble. Owned by the shard. */
final class RepairNews {
    private static final int REPAIRS_KEPT = 20;
    private static final Logger LOG = LoggerFactory.getLogger(RepairNews.class);

    private final Counter repairs;
    private final FolderPaces paces;
    private final Deque<ReplicaStatus> latest = new ArrayDeque<>();
    private final LineLimit warnings = new LineLimit(
            more -> LOG.warn("Left out {} more warnings about replicas that are damaged or lack room", more));
    private final LineLimit notes =
            new LineLimit(more -> LOG.info("Left out {} more lines about replicas that return or are repaired", more));

    RepairNews(Counter repairs, FolderPaces paces) {
        this.paces = paces;
        this.repairs = repairs;
    }

    Stream<ReplicaStatus> latestRepairs() {
        return latest.stream();
    }

    void moved(Partition partition, Presence before, Presence after, ShardTurn turn) {
        if (before instanceof Presence.Holding && after instanceof Presence.Leaving leaving && warnings.admits(turn)) {
            LOG.warn(
                    "The replica of {} in {} steps aside for the others: {}",
                    partition,
                    partition.log().folder().getParent(),
                    wordsFor(leaving.reason(), partition));
        } else if (before.equals(new Presence.Returning(Presence.Reason.WRITES))
                && !after.equals(before)
                && notes.admits(turn)) {
            LOG.info("The replica of {} is back, and catches up as soon as its disk allows", partition);
        }
    }

    private String wordsFor(Presence.Reason reason, Partition partition) {
        return switch (reason) {
            case WRITES ->
                paces.isTooSlow(partition)
                        ? "its disk takes seconds for each write. Check the device and its load"
                        : "its disk takes no more records";
            case READS, TRUNCATION ->
                partition.log().health().mayLackRecords()
                        ? "its log is damaged"
                        : "it cannot read its records in tiered storage";
        };
    }

    void stale(Partition partition, ShardTurn turn) {
        if (warnings.admits(turn)) {
            LOG.warn(
                    "The replica of {} is copied again: its log is stale, since the leader may have removed tombstones or markers that it lacks",
                    partition);
        }
    }

    void gapAccepted(Partition partition, OffsetRange gap, ShardTurn turn) {
        if (warnings.admits(turn)) {
            LOG.warn(
                    "{} has no records at the offsets {}, and no other replica has delivered any. Readers pass this gap",
                    partition,
                    gap);
        }
    }

    void readersWait(Partition partition, OffsetRange range, ShardTurn turn) {
        if (warnings.admits(turn)) {
            LOG.warn(
                    "Readers of {} still wait at the damaged offsets {}. Start its other replicas. If none has these"
                            + " records, see: ottla give-up --topic {} --partition {}",
                    partition,
                    range,
                    partition.name().topic(),
                    partition.name().partition());
        }
    }

    void lacksSource(Partition partition, long offset, ShardTurn turn) {
        if (warnings.admits(turn)) {
            LOG.warn(
                    "The repair of {} is tried again later: no other replica has delivered offset {} yet",
                    partition,
                    offset);
        }
    }

    void truncates(Partition partition, long offset, ShardTurn turn) {
        if (notes.admits(turn)) {
            LOG.info("Repairing {}: its records from offset {} on are copied from the leader again", partition, offset);
        }
    }

    void repaired(Partition partition, ShardTurn turn) {
        repairs.increment();
        if (latest.size() == REPAIRS_KEPT) {
            latest.removeFirst();
        }
        latest.addLast(new ReplicaStatus(partition.name(), ReplicaStatus.State.REPAIRED, turn.nowMs(), List.of()));
        if (notes.admits(turn)) {
            LOG.info("Repaired {}: its log has no damage left", partition);
        }
    }

    void incomplete(Partition partition, ShardTurn turn) {
        if (warnings.admits(turn)) {
            LOG.warn(
                    "{} has lost committed records during its repair, since a replica without them was elected."
                            + " They are kept for up to a week. Print them with: ottla salvage --records {}",
                    partition,
                    partition.log().folder());
        }
    }
}
