package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.DiskWork;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.log.CompactionMarks;
import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.repair.SegmentRepair;
import io.ottla.storage.log.repair.SegmentRepair.Next;
import io.ottla.storage.log.repair.SourceTerms;
import io.ottla.storage.segment.Damage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes one {@link SegmentRepair} from its first step to the swap. Owned by the partition's shard.
 *
 * <pre>
 *   copy ◄──► fetch, fill ──► catch up with the sources ──► store offsets ──► swap
 * </pre>
 */
final class RepairAttempt {
    private static final long WAIT_MS = 100;
    private static final Logger LOG = LoggerFactory.getLogger(RepairAttempt.class);

    private final Partition partition;
    private final PartitionLog log;
    private final PartitionService service;
    private final Shard shard;
    private final PartitionFailures failures;
    private final Burst burst;
    private final LogEnvironment environment;
    private final DiskWork diskThreads;
    private final ShardTurn turn;
    private final DiskJob job;
    private final Sources sources;
    private final Consumer<RepairOutcome> then;
    private final SegmentRepair repair;

    /** The given-up offsets that the new segment lacks. */
    private final List<OffsetRange> leftOut = new ArrayList<>();

    /** The worst marks of the sources so far. */
    private CompactionMarks sourceMarks = new CompactionMarks(0, Long.MAX_VALUE);

    private long sourceHighWatermark;
    private int sourceEpoch;

    /** The source of damaged records, and that of the records which a rebuild takes whole. */
    record Sources(RangeSource ofDamage, RebuildSource ofRebuild) {}

    RepairAttempt(
            Partition partition,
            PartitionService service,
            ShardTurn turn,
            DiskJob job,
            Sources sources,
            Consumer<RepairOutcome> then) {
        this.partition = partition;
        this.log = partition.log();
        this.service = service;
        ShardWiring wiring = service.partitions().wiringOf(partition.name());
        this.shard = wiring.shard();
        this.failures = wiring.failures();
        this.burst = wiring.burst();
        this.environment = wiring.environment();
        this.diskThreads = wiring.diskThreads();
        this.turn = turn;
        this.job = job;
        this.sources = sources;
        this.then = then;
        this.repair = log.repairs().begin(turn.nowMs());
    }

    void start() {
        proceed(Next.COPY);
    }

    private void proceed(Next next) {
        if (hasEnded()) {
            return;
        }
        switch (next) {
            case COPY -> run(repair::copy);
            case FILL -> fetch();
            case MISFIT -> askAnother();
            case SWAP -> catchUp();
            case TOO_LARGE ->
                change(() -> log.health()
                        .noteDamage(repair.rest().fromOffset(), repair.rest().toOffset()));
            case LACKS_PRODUCERS ->
                end(new RepairOutcome.NoProducers(
                        log.tier().localStartOffset(), partition.leadership().epoch()));
        }
    }

    private boolean isOpen() {
        return partition.isOnline() && partition.log() == log;
    }

    private boolean hasEnded() {
        boolean isOutdated = !isOpen() || !log.repairs().isCurrent(repair) || !job.mayRun(turn.steadyMs());
        if (isOutdated) {
            end(new RepairOutcome.Interrupted());
        }
        return isOutdated;
    }

    private void run(Supplier<Next> step) {
        int bytesBefore = repair.writtenBytes();
        AtomicReference<Next> next = new AtomicReference<>();
        diskThreads
                .forFolder(log.folder().getParent())
                .submit(
                        () -> next.set(step.get()),
                        failure -> shard.sendEvenIfFull(later -> {
                            if (failure.isPresent()) {
                                stepFailed(failure.get());
                            } else {
                                proceedAfter(
                                        job.done(repair.writtenBytes() - bytesBefore, turn.steadyMs()), next.get());
                            }
                        }));
    }

    private void proceedAfter(long pauseMs, Next next) {
        turn.timers().at(turn.nowMs() + pauseMs, nowMs -> proceed(next));
    }

    private void stepFailed(Throwable failure) {
        if (!(failure instanceof StorageFailure refused)) {
            LOG.warn("Could not write a repaired segment of {}", partition, failure);
        } else if (isOpen() && refused.outlastsItsFiles()) {
            failures.failed(partition, refused, turn);
        }
        end(new RepairOutcome.Interrupted());
    }

    private void fetch() {
        if (repair.takesAll()) {
            sources.ofRebuild().fetch(repair, Peers.sourcesOf(service.views(), partition), this::delivered);
        } else {
            sources.ofDamage().fetch(repair.wanted(), this::delivered);
        }
    }

    private void askAnother() {
        if (repair.takesAll()) {
            end(new RepairOutcome.NoSource(repair.wanted().fromOffset()));
        } else {
            sources.ofDamage().refuse(repair.wanted(), true);
            fetch();
        }
    }

    private void delivered(Delivery delivery) {
        if (hasEnded()) {
            return;
        }
        switch (delivery) {
            case Delivery.Batches batches -> fill(batches.sent(), batches.terms());
            case Delivery.GivenUp hole -> {
                sourceEpoch = partition.leadership().epoch();
                leftOut.add(new OffsetRange(repair.wanted().fromOffset(), hole.toOffset()));
                run(() -> repair.leaveOut(hole.toOffset()));
            }
            case Delivery.Later later -> proceedAfter(WAIT_MS, Next.FILL);
            case Delivery.None none -> lackSource(repair.wanted());
            case Delivery.Misfit misfit -> {
                LOG.info(
                        "The repair of {} needs more than the damaged records: no other replica has any that fit at offset {}",
                        partition,
                        repair.wanted().fromOffset());
                change(() -> log.rebuilds().fetchAround(repair));
            }
            case Delivery.Outdated outdated -> {
                LOG.info("The copy of {} starts over: its source may have removed tombstones meanwhile", partition);
                change(log.rebuilds()::startOver);
            }
        }
    }

    /** The copy may have met damage that no reader has. An operator can give it up only once the log knows of it. */
    private void lackSource(OffsetRange wanted) {
        if (!repair.takesAll()) {
            String description = "Its repair has found that no other replica delivers them";
            Damage damage = new Damage(wanted.fromOffset(), wanted.toOffset(), description, repair.isReadError());
            failures.damaged(partition, damage, turn);
        }
        end(new RepairOutcome.NoSource(wanted.fromOffset()));
    }

    private void fill(RangeReads.Sent sent, SourceTerms terms) {
        sourceMarks = new CompactionMarks(
                Math.max(sourceMarks.removedOffset(), sent.marks().removedOffset()),
                Math.min(sourceMarks.cleanedOffset(), sent.marks().cleanedOffset()));
        sourceHighWatermark = Math.max(sourceHighWatermark, sent.highWatermark());
        sourceEpoch = partition.leadership().epoch();
        run(() -> repair.fill(sent.batches(), terms));
    }

    /**
     * A source may have dropped values for later ones. Those must be on this disk before the old segment goes. A stale log
     * gets them only afterwards, so it notes that it depends on them, as any unfinished copy does.
     */
    private void catchUp() {
        if (repair.differs() && log.compactor().isCompacted()) {
            boolean isStale = sources.ofRebuild().isStale();
            if (sourceEpoch != partition.leadership().epoch()) {
                end(new RepairOutcome.Interrupted());
                return;
            }
            if (!isStale
                    && (log.highWatermark() < sourceHighWatermark
                            || !log.flushes().demand(sourceHighWatermark))) {
                burst.touch(partition, turn);
                proceedAfter(WAIT_MS, Next.SWAP);
                return;
            }
            if (!failures.guarded(partition, turn, () -> adoptMarks(isStale), () -> false)) {
                end(new RepairOutcome.Interrupted());
                return;
            }
        }
        service.storeBeforeRepair(partition, this::swap);
    }

    private boolean adoptMarks(boolean isStale) {
        if (isStale) {
            log.cuts().gaps().note(new GapSource(sourceHighWatermark, sourceEpoch));
        }
        log.repairs().adopt(repair, sourceMarks);
        return true;
    }

    private void swap() {
        if (hasEnded()) {
            return;
        }
        // A large segment takes minutes to write, and a replica with the records may have returned meanwhile.
        if (!leftOut.stream().allMatch(sources.ofDamage()::isGivenUp)) {
            end(new RepairOutcome.Interrupted());
            return;
        }
        if (!environment.files().canOpen(log.activeFile().path())) {
            proceedAfter(WAIT_MS, Next.SWAP);
            return;
        }
        boolean isDone = failures.guarded(
                partition,
                turn,
                () -> log.repairs().finish(repair, sourceMarks.cleanedOffset(), turn.nowMs()),
                () -> false);
        if (!isDone) {
            then.accept(new RepairOutcome.Interrupted());
            return;
        }
        burst.touch(partition, turn);
        // The segments that a rebuild replaces would otherwise pile up to a second log.
        List<PendingDeletions.Deletion> replaced = log.health().rebuild().isPresent()
                ? environment.deletions().takeEarly(deletion -> deletion.isIn(log.folder()))
                : List.of();
        Disk disk = environment.disk();
        diskThreads
                .forFolder(log.folder().getParent())
                .submit(
                        () -> replaced.forEach(deletion -> deletion.run(disk)),
                        failure -> shard.sendEvenIfFull(later -> {
                            failure.ifPresent(cause -> failures.failed(partition, cause, later));
                            then.accept(new RepairOutcome.Advanced());
                        }));
    }

    /** Changes what the next attempt does, and ends this one. */
    private void change(Runnable work) {
        failures.guarded(partition, turn, work);
        end(new RepairOutcome.Interrupted());
    }

    /** The next start deletes the files of a log that is closed. */
    private void end(RepairOutcome outcome) {
        if (isOpen()) {
            failures.guarded(partition, turn, () -> log.repairs().discard(repair));
        }
        then.accept(outcome);
    }
}
