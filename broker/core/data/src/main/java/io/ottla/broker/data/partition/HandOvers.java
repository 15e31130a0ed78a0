package io.ottla.broker.data.partition;

import io.ottla.broker.data.wait.EarlyRequests;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.PartitionRegistration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Prepares the leaders of a shard for an election that no fault has forced. A leader pauses the appends of producers,
 * and waits until its log is committed. Then each in-sync replica has all records that were acknowledged with acks=1,
 * and no producer waits for an answer. Only now does the leader let the controller go on. Owned by the shard.
 *
 * <pre>
 *   appending ──a {@link HandOver} in the metadata, or {@link #begin}──► catching up
 *   catching up ──the log is committed, or the followers take too long──► ready
 *   catching up, ready ──another leader, a void request, or no news─────► appending
 * </pre>
 */
public final class HandOvers {
    /** A follower that copies nothing for this long may be dead. */
    private static final long STALL_MAX_MS = 2_000;

    /** The wait of a ready leader. The controller elects sooner even without a report, so a lost report costs no record. */
    private static final long READY_MAX_MS = 6_000;

    private static final long LOOK_EVERY_MS = 100;

    private final FolderPaces paces;
    private final ShardFlushes flushes;
    private final EarlyRequests early;
    private final Map<Partition, Pause> pauses = new LinkedHashMap<>();

    private Consumer<Partition> report = _ -> {};
    private boolean isLookDue;

    private static final class Pause {
        final int leaderEpoch;

        /** Coordinators and producers with acks=0 go on appending, so the log's end may move. */
        final long endOffset;

        final long beganMs;

        /** The request is void in any later epoch. */
        int partitionEpoch;

        /** The start of the wait for the controller. */
        long readyMs;

        /** Null once it has run. */
        Runnable whenReady;

        boolean isReady;
        long progress;
        long progressMs;

        Pause(Partition partition, long nowMs) {
            leaderEpoch = partition.leadership().epoch();
            endOffset = partition.log().stagedEndOffset();
            beganMs = nowMs;
            progressMs = nowMs;
        }
    }

    HandOvers(FolderPaces paces, ShardFlushes flushes, EarlyRequests early) {
        this.paces = paces;
        this.flushes = flushes;
        this.early = early;
    }

    /** Sets the listener that tells the controller of a leader which is ready for its {@link HandOver}. */
    public void reportBy(Consumer<Partition> listener) {
        report = listener;
    }

    /** True if the batches of producers have to wait. */
    public boolean isPaused(Partition partition) {
        return !pauses.isEmpty() && pauses.containsKey(partition);
    }

    public boolean isReady(Partition partition) {
        return isPaused(partition) && pauses.get(partition).isReady;
    }

    /**
     * Pauses a leader's appends, and runs {@code whenReady} unless the partition leaves {@code partitionEpoch} before.
     * A replica that leads no followers is ready at once.
     */
    public void begin(Partition partition, int partitionEpoch, ShardTurn turn, Runnable whenReady) {
        if (!partition.hasFollowers()) {
            whenReady.run();
            return;
        }
        Pause pause = pauses.computeIfAbsent(partition, _ -> new Pause(partition, turn.steadyMs()));
        pause.partitionEpoch = partitionEpoch;
        pause.readyMs = turn.steadyMs();
        pause.whenReady = whenReady;
        lookLater(turn);
        check(partition, turn);
    }

    /** Follows the controller's latest change of a partition. */
    void led(Partition partition, ShardTurn turn) {
        if (!(partition.role() instanceof Role.Leader leader)) {
            resume(partition);
            return;
        }
        Pause pause = pauses.get(partition);
        PartitionRegistration now = leader.followed().registration();
        if (pause != null && now.partitionEpoch() <= pause.partitionEpoch) {
            return;
        }
        if (pause != null && (!now.isHandingOver() || now.leaderEpoch() != pause.leaderEpoch)) {
            resume(partition);
        }
        if (now.isHandingOver()) {
            begin(partition, now.partitionEpoch(), turn, () -> report.accept(partition));
        }
    }

    /** Called when a partition has sent the acknowledgements that are due. */
    void acknowledged(Partition partition, ShardTurn turn) {
        if (isPaused(partition)) {
            check(partition, turn);
        }
    }

    void forget(Partition partition) {
        pauses.remove(partition);
    }

    private void check(Partition partition, ShardTurn turn) {
        Pause pause = pauses.get(partition);
        if (!pause.isReady) {
            pause.isReady = hasCaughtUp(partition, pause) || isOverdue(partition, pause, turn.steadyMs());
            pause.readyMs = turn.steadyMs();
        }
        if (pause.isReady && pause.whenReady != null) {
            Runnable step = pause.whenReady;
            pause.whenReady = null;
            step.run();
        }
    }

    /**
     * The high watermark stands still while too few replicas are in sync, or while the leader's disk is sick. The
     * followers' logs then count, so that the wait does not prolong the fault.
     */
    private boolean hasCaughtUp(Partition partition, Pause pause) {
        long endOffset = Math.min(pause.endOffset, partition.log().stagedEndOffset());
        boolean isStuck = !partition.isInSyncEnough() || paces.isTooSlow(partition) || flushes.isPostponed(partition);
        return partition.highWatermark() >= endOffset || (isStuck && copied(partition) >= endOffset);
    }

    private static long copied(Partition partition) {
        return partition.asLeader().replication().copiedOffset(partition.log().logEndOffset());
    }

    /** A follower that keeps copying gets as much time as it may lag behind while it is in sync. */
    private static boolean isOverdue(Partition partition, Pause pause, long nowMs) {
        long progress = partition.highWatermark() + copied(partition);
        if (progress != pause.progress) {
            pause.progress = progress;
            pause.progressMs = nowMs;
        }
        return nowMs - pause.progressMs >= STALL_MAX_MS
                || nowMs - pause.beganMs >= partition.asLeader().followed().lagMaxMs();
    }

    private void resume(Partition partition) {
        if (pauses.remove(partition) != null) {
            early.releaseAll(partition.name());
        }
    }

    private void lookLater(ShardTurn turn) {
        if (!isLookDue && !pauses.isEmpty()) {
            isLookDue = true;
            turn.timers().at(turn.nowMs() + LOOK_EVERY_MS, _ -> look(turn));
        }
    }

    private void look(ShardTurn turn) {
        isLookDue = false;
        for (Partition partition : List.copyOf(pauses.keySet())) {
            if (isPaused(partition)) {
                check(partition, turn);
                if (turn.steadyMs() - pauses.get(partition).readyMs >= READY_MAX_MS) {
                    resume(partition);
                }
            }
        }
        lookLater(turn);
    }
}
