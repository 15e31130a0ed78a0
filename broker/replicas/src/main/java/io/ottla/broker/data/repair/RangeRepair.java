package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.repair.RepairAttempt.End;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.Backoff;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.repair.LogRepairs;
import java.util.List;

/**
 * Repairs the damaged segments of a replica that goes on leading or following, one {@link RepairAttempt} after the other.
 * Owned by the partition's shard.
 */
final class RangeRepair {
    private static final Backoff PAUSES = new Backoff(500, 10_000);

    /** An attempt that fails may have written a gigabyte. So the pause is longer after a long one. */
    private static final int PAUSE_PER_WORK = 4;

    private static final long PAUSE_MS_MAX = 60_000;
    private static final long NONE = -1;

    /** Damage stops compaction. So a compacted log that lacks room for this long would go on to fill its disk. */
    private static final long ROOM_PATIENCE_MS = 30_000;

    /** A new copy may have to wait for other replicas, which may fit after their next compaction. */
    private static final long COPY_PATIENCE_MS = 600_000;

    /** A follower that has just started has an old high watermark, until its leader answers. */
    private static final long COMMIT_PATIENCE_MS = 15_000;

    private final Partition partition;
    private final RepairTools tools;
    private final Holes holes;
    private final ShardTurn turn;

    /** Null while no repair is wanted. */
    private DiskJob job;

    private Progress progress = Progress.WAITING;
    private boolean isBusy;
    private boolean isClosed;
    private int failures;
    private long dueMs = Long.MIN_VALUE;
    private long hadRoomMs;
    /** The last time at which the log had no damage beyond its high watermark. */
    private long committedMs;

    /** Until then, the log waits for the new copy that an attempt has asked for. */
    private long copyUntilMs = Long.MIN_VALUE;

    /** True if that attempt ran while this replica led. The next leader may do as a source. */
    private boolean askedAsLeader;

    /** The offset that no replica had. It is fetched alone before the segment is written again. */
    private long lackedOffset = NONE;

    enum Progress {
        UNDER_WAY,
        /** Waits for room, or for a replica with the records. */
        WAITING,
        /** Only a cut and a new copy can mend the log. */
        NEEDS_COPY
    }

    RangeRepair(Partition partition, RepairTools tools, Holes holes, ShardTurn turn) {
        this.holes = holes;
        this.partition = partition;
        this.tools = tools;
        this.turn = turn;
        this.hadRoomMs = turn.steadyMs();
        this.committedMs = turn.steadyMs();
    }

    Progress progress() {
        return progress;
    }

    /** True until the repair has given up its place in the disk's budget. */
    boolean isOpen() {
        return isBusy || job != null;
    }

    void step() {
        if (isBusy || isClosed || tools.table().online(partition.name()) != partition) {
            return;
        }
        committedMs = isUncommitted() ? committedMs : turn.steadyMs();
        if (!partition.log().health().isDamaged() || !partition.leadership().replicated()) {
            reset();
        } else if (awaitsCopy() || hasDamagedTail()) {
            closeJob();
            progress = Progress.NEEDS_COPY;
        } else if (isUncommitted()) {
            closeJob();
            progress = Progress.WAITING;
        } else if (turn.steadyMs() >= dueMs) {
            job = job == null ? partition.log().openJob(JobKind.REPAIR) : job;
            progress = prepare(partition.log());
        }
    }

    private boolean awaitsCopy() {
        return turn.steadyMs() < copyUntilMs
                && (!askedAsLeader || partition.leadership().leads());
    }

    private void reset() {
        closeJob();
        progress = Progress.WAITING;
        copyUntilMs = Long.MIN_VALUE;
        failures = 0;
        lackedOffset = NONE;
        hadRoomMs = turn.steadyMs();
    }

    /** Records that are not committed may differ between replicas, and a file that is gone cannot be closed. */
    private boolean hasDamagedTail() {
        PartitionLog log = partition.log();
        boolean mayWait = !partition.leadership().leads() && turn.steadyMs() - committedMs < COMMIT_PATIENCE_MS;
        return (isUncommitted() && !mayWait) || (log.repairs().isInActiveSegment() && log.hasLostActiveFile());
    }

    private boolean isUncommitted() {
        PartitionLog log = partition.log();
        return log.health().isDamaged() && log.health().damage().getFirst().toOffset() > log.highWatermark();
    }

    private Progress prepare(PartitionLog log) {
        LogRepairs repairs = log.repairs();
        job.needs(repairs.sizeBytes(), repairs.sizeBytes());
        job.reached(0);
        List<Integer> sources = tools.sourcesOf(partition);
        if ((sources.isEmpty()
                        && holes.givenUpAt(log.health().damage().getFirst().fromOffset())
                                .isEmpty())
                || log.health().doubtedGaps().stream().anyMatch(gap -> gap.fromOffset() < repairs.endOffset())) {
            job.waitFor("another replica");
            return Progress.WAITING;
        }
        if (holes.givenUpAt(lackedOffset).isEmpty()
                && lackedOffset >= log.logStartOffset()
                && lackedOffset < repairs.endOffset()) {
            probe(sources);
            return Progress.WAITING;
        }
        if (!job.mayRun(turn.steadyMs())) {
            hadRoomMs = log.space().hasRoomFor(repairs.sizeBytes(), turn.nowMs()) ? turn.steadyMs() : hadRoomMs;
            return log.compactor().isCompacted() && turn.steadyMs() - hadRoomMs > ROOM_PATIENCE_MS
                    ? Progress.NEEDS_COPY
                    : Progress.WAITING;
        }

        hadRoomMs = turn.steadyMs();
        log.compactor().cancel();
        if (repairs.isInActiveSegment()) {
            return roll(log);
        }
        if (!log.flushes().demand(repairs.endOffset())) {
            tools.table().touch(partition, turn);
        } else if (!log.compactor().isRunning()) {
            isBusy = true;
            long begunMs = turn.steadyMs();
            new RepairAttempt(partition, tools, turn, job, holes, end -> ended(end, begunMs)).start();
        }
        return failures == 0 ? Progress.UNDER_WAY : Progress.WAITING;
    }

    private Progress roll(PartitionLog log) {
        // A failed roll would drop staged batches, whose senders wait for them.
        if (!log.hasStaged()) {
            tools.failures().guarded(partition, turn, () -> log.roll(turn.nowMs()));
            tools.table().touch(partition, turn);
            if (log.health().isDamaged() && log.repairs().isInActiveSegment()) {
                pause("a new segment");
                return Progress.NEEDS_COPY;
            }
        }
        return Progress.UNDER_WAY;
    }

    private void probe(List<Integer> sources) {
        isBusy = !sources.isEmpty();
        if (sources.isEmpty()) {
            awaitSource();
            return;
        }
        tools.reads().ranges().read(partition, sources.getFirst(), lackedOffset, 1, answer -> {
            if (answer == RangeReads.Unsent.UNAVAILABLE && !isClosed) {
                probe(sources.subList(1, sources.size()));
            } else {
                isBusy = false;
                lackedOffset = NONE;
            }
        });
    }

    private void ended(End end, long begunMs) {
        isBusy = false;
        if (isClosed) {
            return;
        }
        if (failures > 0 && !(end instanceof End.Repaired)) {
            dueMs = turn.steadyMs() + Math.min(PAUSE_PER_WORK * (turn.steadyMs() - begunMs), PAUSE_MS_MAX);
        }
        switch (end) {
            case End.Repaired repaired -> {
                failures = 0;
                if (!partition.log().health().isDamaged()) {
                    tools.news().repaired(partition, turn);
                }
                step();
            }
            case End.Interrupted interrupted -> pause("its next attempt");
            case End.NoSource none -> {
                lackedOffset = none.offset();
                if (failures == 0) {
                    tools.news().lacksSource(partition, lackedOffset, turn);
                }
                awaitSource();
            }
            case End.NeedsCopy copy -> {
                copyUntilMs = turn.steadyMs() + COPY_PATIENCE_MS;
                askedAsLeader = partition.leadership().leads();
                tools.news().needsCopy(partition, copy.reason(), turn);
                step();
            }
        }
    }

    private void awaitSource() {
        pause("a replica that has offset " + lackedOffset);
    }

    private void pause(String awaited) {
        progress = Progress.WAITING;
        dueMs = Math.max(dueMs, turn.steadyMs() + PAUSES.pauseMs(++failures));
        job.waitFor(awaited);
    }

    /** Ends a running attempt at its next step. */
    void close() {
        isClosed = true;
        closeJob();
    }

    private void closeJob() {
        if (job != null) {
            job.close();
            job = null;
        }
    }
}
