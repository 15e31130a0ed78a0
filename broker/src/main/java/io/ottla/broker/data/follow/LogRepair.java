package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.wire.message.FetchResponse;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Repairs a follower's log that no longer matches the leader's log. Owned by the shard. */
final class LogRepair {
    private final int leader;
    private final PartitionTable table;
    private final Leaders leaders;
    private final RecoveryPoints points;

    LogRepair(int leader, PartitionTable table, Leaders leaders, RecoveryPoints points) {
        this.leader = leader;
        this.table = table;
        this.leaders = leaders;
        this.points = points;
    }

    /**
     * Removes records that the leader does not have.
     *
     * @param theirEnd an epoch, and the offset at which that epoch ends in the leader's log. Beyond this point, the two
     *     logs differ
     * @param then gets true if the follower can go on copying the partition
     */
    void diverged(CopiedPartition one, FetchResponse.EpochEndOffset theirEnd, ShardTurn turn, Consumer<Boolean> then) {
        EpochEndOffset end = new EpochEndOffset(theirEnd.epoch(), theirEnd.endOffset());
        change(one, turn, () -> LogCopier.cutOff(one.partition(), end, turn.nowMs()), then);
    }

    /**
     * Called when the end of this log is outside the leader's log. If the leader's log begins later, this log drops all
     * of its records and continues at that beginning. If the leader's log ends earlier, this log is cut off there.
     */
    void offsetOutOfRange(CopiedPartition one, ShardTurn turn, Consumer<Boolean> then) {
        ask(one, Leaders.End.EARLIEST, then, start -> {
            if (start > one.partition().log().logEndOffset()) {
                change(one, turn, () -> LogCopier.restartAt(one.partition(), start, turn.nowMs()), then);
            } else {
                ask(
                        one,
                        Leaders.End.LATEST,
                        then,
                        end -> change(one, turn, () -> LogCopier.cutOffAt(one.partition(), end, turn.nowMs()), then));
            }
        });
    }

    private void ask(CopiedPartition one, Leaders.End end, Consumer<Boolean> then, Consumer<Long> withOffset) {
        Partition partition = one.partition();
        leaders.offset(leader, partition.name(), one.askedEpoch(), end, (outcome, later) -> {
            if (outcome instanceof Outcome.Answered<Long> answer && one.isWhereItAsked()) {
                withOffset.accept(answer.response());
            } else {
                then.accept(false);
            }
        });
    }

    /**
     * Changes the log. If this moves the recovery point, stores it before it calls {@code then}. Records that are
     * cut off usually lie above the recovery point.
     */
    private void change(CopiedPartition one, ShardTurn turn, BooleanSupplier work, Consumer<Boolean> then) {
        Partition partition = one.partition();
        long recoveryPoint = partition.log().recoveryPoint();
        boolean shortened = table.failures().guarded(partition, turn, work::getAsBoolean, () -> false);
        if (shortened && partition.log().recoveryPoint() != recoveryPoint) {
            points.store(partition, () -> then.accept(true));
        } else {
            then.accept(!partition.log().hasFailed());
        }
    }
}
