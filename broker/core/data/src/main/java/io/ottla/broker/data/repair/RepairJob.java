package io.ottla.broker.data.repair;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.job.DiskJob;
import io.ottla.storage.job.JobKind;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.repair.LogRepairs;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Prepares a log for each {@link RepairAttempt}, and keeps the repair's place in the disk's budget. A segment is written
 * again only when it is closed and on disk, and no compaction runs. Owned by the partition's shard.
 */
final class RepairJob {
    private static final long WAIT_MS = 100;

    private final Partition partition;
    private final PartitionService service;
    private final PartitionFailures failures;
    private final Burst burst;
    private final ShardTurn turn;
    private final Supplier<RepairAttempt.Sources> newSources;

    /** Null while no repair is due. */
    private DiskJob job;

    private JobKind kind;

    /** The size of the segments that a rebuild has written since this job began. */
    private long doneBytes;

    /** Null after a failure. */
    private RepairAttempt.Sources sources;

    private boolean isClosed;

    RepairJob(
            Partition partition, PartitionService service, ShardTurn turn, Supplier<RepairAttempt.Sources> newSources) {
        this.partition = partition;
        this.service = service;
        ShardWiring wiring = service.partitions().wiringOf(partition.name());
        this.failures = wiring.failures();
        this.burst = wiring.burst();
        this.turn = turn;
        this.newSources = newSources;
    }

    /** Attempts the next segment. A repair must be due. See {@link RepairState.Rebuilding} for {@code lackedOffset}. */
    void attempt(OptionalLong lackedOffset, Consumer<RepairOutcome> then) {
        PartitionLog log = partition.log();
        open(log.health().rebuild().isPresent() ? JobKind.COPY : JobKind.REPAIR);
        sources = sources == null ? newSources.get() : sources;
        Consumer<RepairOutcome> ended = outcome -> ended(outcome, then);
        LogRepairs repairs = log.repairs();
        Optional<Long> firstOffset = repairs.firstWanted().map(OffsetRange::fromOffset);
        long endOffset = repairs.endOffset();
        if (firstOffset.isEmpty()) {
            prepare(ended);
            return;
        }
        long offset = lackedOffset.stream()
                .filter(lacked -> firstOffset.get() <= lacked && lacked < endOffset)
                .findFirst()
                .orElse(firstOffset.get());
        if ((log.rebuilds().fetches() && !sources.ofRebuild().hasSameHistory())
                || log.health().doubtedGaps().stream().anyMatch(gap -> gap.fromOffset() < endOffset)) {
            ended.accept(new RepairOutcome.NoSource(offset));
        } else if (!log.rebuilds().fetches()
                && (lackedOffset.isPresent()
                        || Peers.sourcesOf(service.views(), partition).isEmpty())) {
            sources.ofDamage().probe(offset, isThere -> {
                if (isThere) {
                    prepare(ended);
                } else {
                    ended.accept(new RepairOutcome.NoSource(offset));
                }
            });
        } else {
            prepare(ended);
        }
    }

    private void open(JobKind wanted) {
        if (job == null || kind != wanted) {
            rest();
            job = partition.log().openJob(wanted);
            kind = wanted;
        }
    }

    private void prepare(Consumer<RepairOutcome> then) {
        PartitionLog log = partition.log();
        if (isClosed || !partition.isOnline() || log.repairs().due().isEmpty()) {
            then.accept(new RepairOutcome.Interrupted());
            return;
        }
        LogRepairs repairs = log.repairs();
        job.reached(doneBytes);
        job.needs(doneBytes + repairs.sizeBytes(), kind == JobKind.COPY ? log.sizeBytes() : repairs.sizeBytes());
        if (!job.mayRun(turn.steadyMs())) {
            then.accept(new RepairOutcome.NoRoom());
            return;
        }
        log.compactor().cancel();
        // A failed roll would drop staged batches, whose senders wait for them.
        if (repairs.isInActiveSegment() && !log.hasStaged()) {
            endOrRoll(then);
        } else if (repairs.isInActiveSegment()
                || !log.flushes().demand(repairs.endOffset())
                || log.compactor().isRunning()) {
            burst.touch(partition, turn);
            turn.timers().at(turn.nowMs() + WAIT_MS, nowMs -> prepare(then));
        } else {
            long sizeBytes = repairs.sizeBytes();
            new RepairAttempt(partition, service, turn, job, sources, outcome -> {
                        doneBytes += kind == JobKind.COPY && outcome instanceof RepairOutcome.Advanced ? sizeBytes : 0;
                        then.accept(outcome);
                    })
                    .start();
        }
    }

    private void endOrRoll(Consumer<RepairOutcome> then) {
        PartitionLog log = partition.log();
        if (failures.guarded(partition, turn, () -> log.rebuilds().tryToEnd(turn.nowMs()), () -> false)) {
            if (sources.ofRebuild().isStale()) {
                sources.ofRebuild().resumeFollower();
            }
            burst.touch(partition, turn);
            then.accept(new RepairOutcome.Advanced());
        } else if (roll() && !log.repairs().isInActiveSegment()) {
            prepare(then);
        } else {
            then.accept(new RepairOutcome.Interrupted());
        }
    }

    /** Returns false if the partition is offline, or has nothing left to repair. */
    private boolean roll() {
        if (partition.isOnline()) {
            failures.guarded(partition, turn, () -> partition.log().roll(turn.nowMs()));
            burst.touch(partition, turn);
        }
        return partition.isOnline() && partition.log().repairs().due().isPresent();
    }

    /** Closes an active segment whose file was removed, since the next start would miss each record that it takes. */
    void closeRemovedSegment() {
        PartitionLog log = partition.log();
        long baseOffset = log.activeFile().baseOffset();
        long fromOffset = Math.max(baseOffset, log.logStartOffset());
        if (log.coldReads().damageAt(fromOffset).isEmpty() || log.hasStaged() || !log.hasLostActiveFile()) {
            return;
        }
        log.health().noteDamage(fromOffset, log.logEndOffset());
        if (roll() && log.activeFile().baseOffset() > baseOffset) {
            failures.guarded(partition, turn, () -> log.repairs().replaceRemovedFile(baseOffset));
        }
    }

    private void ended(RepairOutcome outcome, Consumer<RepairOutcome> then) {
        if (isClosed) {
            return;
        }
        switch (outcome) {
            case RepairOutcome.Advanced advanced -> {}
            // The budget has noted what the job waits for.
            case RepairOutcome.NoRoom none -> {}
            case RepairOutcome.NoSource none -> waitFor("a replica that has offset " + none.offset());
            case RepairOutcome.NoProducers none -> waitFor("other replicas in sync");
            case RepairOutcome.Interrupted interrupted -> waitFor("its next attempt");
        }
        then.accept(outcome);
    }

    private void waitFor(String awaited) {
        sources = null;
        job.waitFor(awaited);
    }

    /** Leaves the disk's budget. No attempt may be running. */
    void rest() {
        if (job != null) {
            job.close();
        }
        job = null;
        sources = null;
        doneBytes = 0;
    }

    /** Ends a running attempt at its next step. */
    void close() {
        isClosed = true;
        if (job != null) {
            job.close();
        }
    }
}
