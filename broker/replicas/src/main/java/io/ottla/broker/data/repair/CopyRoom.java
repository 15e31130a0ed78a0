package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.partition.PartitionLog;
import java.nio.file.Path;

/**
 * Finds room in the disk's budget for a log that is cut and copied again. The cut files stay beside the copy if both
 * fit, so logs wait for each other. If even a lone copy does not fit, the cut files of a compacted log go first. Such a log
 * never shrinks while it waits. Owned by the partition's shard.
 */
final class CopyRoom {
    /** The cut files of the last copy are deleted sooner than this. */
    private static final long SETTLE_MS = 5_000;

    /** A stale replica waits this long for a second sound one, and then relies on the leader alone. */
    private static final long PATIENCE_MS = 300_000;

    /** Of two stale replicas, one goes first. */
    private static final long STAGGER_MS = 60_000;

    /** The leader's log may be larger than the old one, and other logs grow meanwhile. */
    private static final int MARGIN_SHARE = 4;

    private static final long QUESTION_PAUSE_MS = 1_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final Partition partition;
    private final RepairTools tools;
    private final ShardTurn turn;

    /** Null unless a copy is wanted or under way. */
    private DiskJob job;

    private Path jobFolder;
    private long expectedBytes;

    /** The size of the log right after its cut. */
    private long keptBytes;

    /** The last time at which the copy had room, or enough sound replicas to do without. */
    private long contentMs;

    private long aloneSinceMs = NEVER;
    private boolean goesFirst;
    private boolean isCopying;
    private long nextQuestionMs;
    /** The last leader epoch whose leader had the committed records of the cut files. */
    private int confirmedEpoch = -1;

    CopyRoom(Partition partition, RepairTools tools, ShardTurn turn) {
        this.partition = partition;
        this.tools = tools;
        this.turn = turn;
        this.nextQuestionMs = turn.steadyMs();
    }

    /** True from the cut until the replica is in sync, and the cut files are gone. */
    boolean isCopying() {
        return isCopying;
    }

    /**
     * Reserves room for a copy. Returns false if the cut has to wait.
     *
     * @param now the facts as they are if there is room
     * @param isAside true while the replica prepares the cut
     */
    boolean admits(Situation now, boolean isAside) {
        PartitionLog log = partition.log();
        open();
        double share = (log.logEndOffset() - log.cuts().repairOffset())
                / (double) Math.max(1, log.logEndOffset() - log.tier().localStartOffset());
        expectedBytes = (long) (share * log.sizeBytes());
        contentMs = now.hasSoundOthers() ? turn.steadyMs() : contentMs;
        goesFirst &= mayGoFirst(now);
        job.reached(0);
        job.needs(goesFirst ? 0 : expectedBytes + marginBytes(), expectedBytes);
        if (!now.allowsRepair()) {
            job.waitFor(now.damage() == Situation.Damage.DEFERRED ? "its turn" : "other replicas in sync");
            return false;
        }
        if (isAside) {
            job.renew();
        }
        boolean mayRun = job.mayRun(turn.steadyMs());
        aloneSinceMs = mayRun || job.hasPeers() ? NEVER : Math.min(aloneSinceMs, turn.steadyMs());
        if (aloneSinceMs <= turn.steadyMs() - SETTLE_MS && mayGoFirst(now)) {
            goesFirst = true;
            job.needs(0, expectedBytes);
            return job.mayRun(turn.steadyMs());
        }
        return mayRun && (goesFirst || !log.space().isShort(turn.nowMs()));
    }

    private boolean isCompacted() {
        return partition.settings().log().cleanup().compacts();
    }

    private long marginBytes() {
        return isCompacted() ? expectedBytes / MARGIN_SHARE : 0;
    }

    /** A damaged replica still serves. On a full disk, it would give that up for a copy that cannot end. */
    private boolean mayGoFirst(Situation now) {
        if (now.damage() == Situation.Damage.STALE) {
            return canDoWithoutOld(now);
        }
        return isCompacted() && now.hasSoundOthers() && !partition.log().space().isShort(turn.nowMs());
    }

    private boolean canDoWithoutOld(Situation now) {
        return now.hasSoundOthers()
                || (now.partition().hasLeader()
                        && turn.steadyMs() - contentMs >= PATIENCE_MS + now.rank() * STAGGER_MS);
    }

    /** Called after the cut, for which the leader has just checked its records. Runs {@code then} when the copy has room. */
    void cut(Runnable then) {
        isCopying = true;
        keptBytes = partition.log().sizeBytes();
        if (goesFirst) {
            dropOld(then);
        } else {
            then.run();
        }
        goesFirst = false;
    }

    /** Keeps the reservation of a copy that is under way, also after a restart. Called while no cut is wanted. */
    void follow(Situation now) {
        PartitionLog log = partition.log();
        boolean hasOld = log.cuts().awaitsRepair();
        if (hasOld && !isCopying) {
            tools.failures()
                    .guarded(partition, turn, () -> expectedBytes = log.cuts().repairBytes());
            keptBytes = isCompacted() ? 0 : log.sizeBytes();
        }
        isCopying = hasOld || (isCopying && !now.isInSync());
        if (!isCopying) {
            close();
            return;
        }
        open();
        long copiedBytes = Math.max(0, log.sizeBytes() - keptBytes);
        long restBytes = Math.max(0, expectedBytes - copiedBytes);
        long availableBytes = job.availableBytes();
        boolean isTight = availableBytes < restBytes + marginBytes() / 2;
        contentMs = isTight && !now.hasSoundOthers() ? contentMs : turn.steadyMs();
        if (isTight && hasOld && isCompacted() && !now.isInSync() && canDoWithoutOld(now) && leaderHasOld()) {
            dropOld(() -> {});
        }
        // The follower copies whatever the budget says, so the job takes what is there and keeps its place.
        job.reached(copiedBytes);
        job.needs(copiedBytes + Math.clamp(availableBytes, 0, restBytes + marginBytes()), expectedBytes);
        job.mayRun(turn.steadyMs());
    }

    /** After an unclean election, the cut files may be the last copy. Asks the leader, and is false until it has answered. */
    private boolean leaderHasOld() {
        int epoch = partition.leadership().epoch();
        if (confirmedEpoch != epoch && partition.leadership().leaderId() >= 0 && turn.steadyMs() >= nextQuestionMs) {
            nextQuestionMs = turn.steadyMs() + QUESTION_PAUSE_MS;
            CutFile file = partition.log().cuts().furthestRepairFile().orElseThrow();
            tools.follower().askIfLeaderHas(partition, file, has -> {
                if (has && partition.leadership().epoch() == epoch) {
                    confirmUnlessForked(file, epoch);
                }
            });
        }
        return confirmedEpoch == epoch;
    }

    /**
     * A leader that never had the file's epoch tells the end of an older one. Either compaction has emptied that epoch, or the
     * leader has other records at its offsets. The batch at the last committed offset shows which.
     */
    private void confirmUnlessForked(CutFile file, int epoch) {
        long lastOffset = file.highWatermark() - 1;
        if (lastOffset < partition.log().logStartOffset()) {
            confirmedEpoch = epoch;
            return;
        }
        tools.reads().ranges().read(partition, partition.leadership().leaderId(), lastOffset, 1, answer -> {
            boolean isSameLog = answer instanceof RangeReads.Sent sent
                    ? sent.batches().getFirst().partitionLeaderEpoch() >= file.committedEpoch()
                    : answer == RangeReads.Unsent.FORBIDDEN;
            confirmedEpoch = isSameLog ? epoch : confirmedEpoch;
        });
    }

    private void dropOld(Runnable then) {
        PendingDeletions.Deletion deletion = partition.log().cuts().dropRepairFiles(turn.nowMs());
        PartitionTable table = tools.table();
        tools.news().droppedOld(partition, turn);
        table.disk()
                .submit(
                        () -> deletion.run(table.environment().disk()),
                        failure -> table.shard().sendEvenIfFull(later -> {
                            failure.ifPresent(cause -> table.failures().failed(partition, cause, later));
                            then.run();
                        }));
    }

    private void open() {
        if (job == null || !jobFolder.equals(partition.log().folder())) {
            close();
            job = partition.log().openJob(JobKind.COPY);
            jobFolder = partition.log().folder();
            contentMs = turn.steadyMs();
        }
    }

    void close() {
        if (job != null) {
            job.close();
        }
        job = null;
        aloneSinceMs = NEVER;
        goesFirst = false;
    }
}
