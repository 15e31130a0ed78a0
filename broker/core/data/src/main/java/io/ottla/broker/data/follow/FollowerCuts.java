package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.data.partition.Leadership;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.PartitionWrites;
import io.ottla.broker.data.partition.RetentionSteps;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.cut.CutTask;
import io.ottla.storage.log.cut.LogCuts;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.segment.BackgroundWrite;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Shortens the logs of replicas that do not lead. Records that may be committed are first saved by another thread. Other threads
 * also run the fsyncs, so that a slow disk does not hold up the shard's other partitions. A partition must get
 * no records until its cut has ended and its recovery point is stored, even if it has another leader by then. Owned by
 * a shard.
 */
final class FollowerCuts {
    private static final int SHORTAGE_PAUSE_MS = 100;

    private static final Optional<Fault> DONE = Optional.empty();
    private static final Optional<Fault> OUTDATED = Optional.of(Fault.Plain.CUT_OUTDATED);
    private static final Optional<Fault> LOG_FAILED = Optional.of(Fault.Plain.CUT_FAILED);
    private static final Optional<Fault> NO_ROOM = Optional.of(Fault.Plain.NO_ROOM);
    private static final Optional<Fault> NO_FILES = Optional.of(Fault.Plain.NO_FILES);

    private final Shard shard;
    private final PartitionFailures failures;
    private final Burst burst;
    private final PartitionWrites writes;
    private final RetentionSteps retention;
    private final LogEnvironment environment;
    private final DiskWork diskThreads;
    private final RecoveryPoints points;
    private final KeptRecords kept;
    private final Set<Partition> busy = new HashSet<>();

    /** Learns the end of a cut, on the shard. */
    @FunctionalInterface
    interface Ended {
        /** @param fault why the log was not cut; empty if it was */
        void ended(Optional<Fault> fault);
    }

    FollowerCuts(ShardWiring wiring, RecoveryPoints points, KeptRecords kept) {
        this.shard = wiring.shard();
        this.failures = wiring.failures();
        this.burst = wiring.burst();
        this.writes = wiring.writes();
        this.retention = wiring.retention();
        this.environment = wiring.environment();
        this.diskThreads = wiring.diskThreads();
        this.points = points;
        this.kept = kept;
    }

    boolean isBusy(Partition partition) {
        return busy.contains(partition);
    }

    /** Removes the records from {@code offset} on, which is below the log's end. */
    void cut(Partition partition, long offset, CutFile.Reason reason, ShardTurn turn, Ended then) {
        PartitionLog log = partition.log();
        Optional<CutTask> task = isAvailable(partition)
                ? failures.guardedRead(
                        partition,
                        turn,
                        () -> Optional.of(log.cuts().begin(offset, reason, turn.nowMs())),
                        error -> Optional.empty())
                : Optional.empty();
        if (task.isEmpty()) {
            then.ended(LOG_FAILED);
        } else if (reason != CutFile.Reason.REVERSED
                && partition.leadership().inSync()
                && !task.get().needsRebuild()
                && task.get().offset() >= log.highWatermark()) {
            // The leader was elected from the same in-sync replicas, so it has all committed records. Producers wait
            // for this follower.
            truncate(partition, task.get(), turn, then);
        } else {
            save(partition, task.get(), then);
        }
    }

    private boolean isAvailable(Partition partition) {
        return partition.isOnline() && !isBusy(partition);
    }

    private boolean isCurrent(CutTask task, Partition partition, Leadership asked) {
        return isAvailable(partition)
                && partition.leadership().equals(asked)
                && partition.log().cuts().isCurrent(task);
    }

    private void truncate(Partition partition, CutTask task, ShardTurn turn, Ended then) {
        Consumer<ShardTurn> cut =
                now -> change(partition, now, () -> partition.log().cuts().truncate(task, now.nowMs()), then);
        if (task.replay().isEmpty()) {
            cut.accept(turn);
            return;
        }
        Leadership asked = partition.leadership();
        Disk disk = environment.disk();
        busy.add(partition);
        diskThreads.submit(
                () -> task.replay().orElseThrow().run(disk),
                failure -> shard.sendEvenIfFull(later -> {
                    busy.remove(partition);
                    if (isCurrent(task, partition, asked)) {
                        cut.accept(later);
                    } else {
                        then.ended(OUTDATED);
                    }
                }));
    }

    private void save(Partition partition, CutTask task, Ended then) {
        Leadership asked = partition.leadership();
        Disk disk = environment.disk();
        busy.add(partition);
        diskThreads.submit(
                () -> task.run(disk),
                failure -> shard.sendEvenIfFull(turn -> {
                    busy.remove(partition);
                    LogCuts cuts = partition.log().cuts();
                    if (!isCurrent(task, partition, asked)) {
                        cuts.cancel(task, turn.nowMs());
                        then.ended(OUTDATED);
                        return;
                    }
                    Optional<Throwable> refusal = failure.or(
                            () -> CutTask.lackOfRoom(disk, partition.log().folder()));
                    if (refusal.isPresent()) {
                        cuts.cancel(task, turn.nowMs());
                        then.ended(faultOf(partition, refusal.get(), turn));
                    } else {
                        finish(partition, task, turn, then);
                    }
                }));
    }

    private Optional<Fault> faultOf(Partition partition, Throwable failure, ShardTurn turn) {
        // The folder of a deleted topic may be gone before the shard hears of it.
        if (!(failure instanceof Shortage) && !(failure.getCause() instanceof NoSuchFileException)) {
            failures.failed(partition, failure, turn);
        }
        return Optional.of(new Fault.NotKept(failure));
    }

    private void finish(Partition partition, CutTask task, ShardTurn turn, Ended then) {
        Runnable work = () -> partition.log().cuts().finish(task, turn.nowMs());
        change(partition, turn, work, () -> kept.added(partition, task, turn), then);
    }

    /**
     * Drops all records of a log by {@code work}, since the leader has deleted them. That begins a new segment, and a
     * failure would end the log's use. So on a full disk only the log's start moves, and retention makes room.
     * Retention also takes a long log first, since it works in steps.
     */
    void restart(Partition partition, ShardTurn turn, Runnable work, Ended then) {
        PartitionLog log = partition.log();
        if (isAvailable(partition)
                && CutTask.lackOfRoom(environment.disk(), log.folder()).orElse(null) instanceof Shortage) {
            change(partition, turn, () -> log.advanceLogStartOffset(log.highWatermark()), fault -> then.ended(NO_ROOM));
        } else if (isAvailable(partition) && log.retention().needsStepsUpTo(log.highWatermark())) {
            change(
                    partition,
                    turn,
                    () -> shrink(partition, turn),
                    fault -> then.ended(Optional.of(Fault.Plain.SHRINKING)));
        } else {
            change(partition, turn, work, then);
        }
    }

    private void shrink(Partition partition, ShardTurn turn) {
        partition.log().compactor().cancel();
        partition.log().advanceLogStartOffset(partition.log().highWatermark());
        retention.apply(partition, turn);
    }

    /**
     * Changes a log, and keeps nothing. If this moves the recovery point, or lowers the start or the high
     * watermark, they are stored first. After a kill, an old high watermark would pass the next records as committed.
     */
    void change(Partition partition, ShardTurn turn, Runnable work, Ended then) {
        change(partition, turn, work, () -> {}, then);
    }

    /** @param whenOnDisk runs when the log's files have followed the change */
    private void change(Partition partition, ShardTurn turn, Runnable work, Runnable whenOnDisk, Ended then) {
        if (!isAvailable(partition)) {
            then.ended(OUTDATED);
            return;
        }
        if (!environment.files().canOpen(partition.log().activeFile().path())) {
            then.ended(NO_FILES);
            return;
        }
        long recoveryPoint = partition.log().recoveryPoint();
        long logStartOffset = partition.log().logStartOffset();
        long highWatermark = partition.log().highWatermark();
        boolean wasDamaged = partition.log().health().isDamaged();
        failures.guarded(partition, turn, work);
        boolean hasNewDamage = !wasDamaged && partition.log().health().isDamaged();
        boolean mustStore = partition.log().recoveryPoint() != recoveryPoint
                || partition.log().logStartOffset() < logStartOffset
                || partition.log().highWatermark() < highWatermark;
        awaitFiles(partition, turn, later -> {
            if (!isAvailable(partition)) {
                then.ended(LOG_FAILED);
                return;
            }
            whenOnDisk.run();
            if (hasNewDamage) {
                failures.announceDamage(partition, later);
            }
            burst.touch(partition, later);
            if (mustStore) {
                store(partition, then);
            } else {
                then.ended(DONE);
            }
        });
    }

    private void store(Partition partition, Ended then) {
        busy.add(partition);
        points.store(partition, () -> {
            busy.remove(partition);
            then.ended(DONE);
        });
    }

    /** Runs {@code then} when the files have followed the log's truncation, or the partition has gone offline. */
    private void awaitFiles(Partition partition, ShardTurn turn, Consumer<ShardTurn> then) {
        if (!isAvailable(partition) || !partition.log().cuts().isUnderWay()) {
            then.accept(turn);
            return;
        }
        Consumer<ShardTurn> goOn = later -> {
            busy.remove(partition);
            awaitFiles(partition, later, then);
        };
        Optional<BackgroundWrite> sync =
                failures.guarded(partition, turn, () -> nextSync(partition, turn), Optional::empty);
        if (sync.isPresent()) {
            busy.add(partition);
            // The log finds a failure of the fsync in its next step.
            writes.syncersOf(partition).submit(sync.get()::run, unused -> shard.sendEvenIfFull(goOn::accept));
        } else if (isAvailable(partition) && partition.log().cuts().isUnderWay()) {
            busy.add(partition);
            turn.timers().at(turn.nowMs() + SHORTAGE_PAUSE_MS, nowMs -> goOn.accept(turn));
        } else {
            then.accept(turn);
        }
    }

    /** Empty if the truncation has ended, or waits for the end of a shortage. */
    private static Optional<BackgroundWrite> nextSync(Partition partition, ShardTurn turn) {
        try {
            return partition.log().cuts().advance(turn.nowMs());
        } catch (Shortage passing) {
            return Optional.empty();
        }
    }
}
