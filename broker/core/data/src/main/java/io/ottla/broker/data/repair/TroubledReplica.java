package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.follow.ShardFollower;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Fitness;
import io.ottla.broker.data.partition.FolderPaces;
import io.ottla.broker.data.partition.HandOvers;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.ReplicatedPartitions;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.repair.Situation.Flaw;
import io.ottla.broker.data.repair.TroubleMachine.Action;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Gives a {@link TroubleMachine} the facts about its replica, and carries out its actions. Owned by a shard. */
final class TroubledReplica {
    private final Partition partition;
    private final PartitionService service;
    private final PartitionFailures failures;
    private final Burst burst;
    private final FolderPaces paces;
    private final ColdReadGate coldReads;
    private final ReplicatedPartitions replicated;
    private final HandOvers handOvers;
    private final ShardFollower follower;
    private final RepairNews news;
    private final ShardTurn turn;
    private final TroubleMachine machine;
    private final RepairJob job;
    private final Holes holes;
    private final GapCheck gaps;
    private final SuccessorSearch search;

    private Optional<ReplicaStatus> status = Optional.empty();
    private long loggedOffset = -1;
    private boolean isOver;

    /** The log's end when the replica was first in sync after a truncation. */
    private long copiedOffset = Long.MAX_VALUE;

    TroubledReplica(
            Partition partition,
            PartitionService service,
            ShardFollower follower,
            RangeReads reads,
            RepairNews news,
            ShardTurn turn) {
        this.partition = partition;
        this.service = service;
        ShardWiring wiring = service.partitions().wiringOf(partition.name());
        this.failures = wiring.failures();
        this.burst = wiring.burst();
        this.paces = wiring.paces();
        this.coldReads = wiring.coldReads();
        this.replicated = wiring.replicated();
        this.handOvers = wiring.handOvers();
        this.follower = follower;
        this.news = news;
        this.turn = turn;
        this.machine = new TroubleMachine(turn.steadyMs());
        this.holes = new Holes(partition, service.views(), reads, news, turn);
        this.gaps = new GapCheck(partition, service, follower, reads, news, turn);
        this.search = new SuccessorSearch(partition, reads, turn);
        BooleanSupplier isStale = () -> machine.isStaleIn(partition.leadership().epoch());
        this.job = new RepairJob(
                partition,
                service,
                turn,
                () -> new RepairAttempt.Sources(
                        new RangeSource(partition, service.views(), reads, holes),
                        new RebuildSource(partition, reads, follower, turn, isStale)));
    }

    Partition partition() {
        return partition;
    }

    /** Takes the events. The next step acts on them. */
    TroubleMachine machine() {
        return machine;
    }

    /** True if a reader at {@code offset} may go on after the damage. */
    boolean maySkip(OffsetRange damage, long offset) {
        // A follower delivers only records below its high watermark, which stands still while it waits at a hole.
        boolean lacksEarlier =
                machine.repair() instanceof RepairState.WaitingForSource waiting && waiting.lackedOffset() < offset;
        return holes.maySkip(damage, offset, lacksEarlier || awaitsCommit());
    }

    /** True if the next repair needs records of another replica that are not committed yet. */
    private boolean awaitsCommit() {
        PartitionLog log = partition.log();
        return log.repairs()
                .due()
                .flatMap(any -> log.repairs().firstWanted())
                .filter(range -> range.toOffset() > log.highWatermark() && !holes.isGivenUp(range))
                .isPresent();
    }

    Optional<ReplicaStatus> status() {
        return status;
    }

    /** True if the last step has found nothing to watch. */
    boolean isOver() {
        return isOver;
    }

    void close() {
        isOver = true;
        job.close();
    }

    void step() {
        Optional<Peers> peers = Peers.of(service.views(), partition)
                .filter(found -> found.view().isRegistered());
        if (isOver || peers.isEmpty() || !prepareLog()) {
            return;
        }
        holes.step(peers.get());
        if (machine.presence() instanceof Presence.Serving) {
            gaps.step();
        }
        Situation now = situation(peers.get());
        Presence before = machine.presence();
        List<Action> actions = machine.step(now, turn.steadyMs());
        ReplicaList followers = now.partition().isr().without(now.self());
        search.ask(
                machine.seeksSuccessor() ? followers : ReplicaList.EMPTY,
                now.partition().leaderEpoch());
        news.moved(partition, before, machine.presence(), turn);
        status = machine.shown(now, turn.steadyMs()).map(this::statusOf);
        isOver = machine.isOver(now, turn.steadyMs());
        if (machine.repair() instanceof RepairState.Healthy
                || machine.repair() instanceof RepairState.WaitingForCommit) {
            job.rest();
        }
        if (now.log().flaw() == Flaw.TRUNCATED
                && now.isInSync()
                && now.partition().hasLeader()) {
            endTruncation();
        }
        actions.forEach(action -> act(action, now));
    }

    /** Returns false if the partition is offline. */
    private boolean prepareLog() {
        PartitionLog log = partition.log();
        if (partition.isOnline() && partition.leadership().replicated()) {
            job.closeRemovedSegment();
        }
        // A leader's own records are the partition's.
        boolean keepsOwn = !partition.leadership().replicated()
                || (partition.leadership().leads()
                        && log.rebuilds().unfitRange().isEmpty());
        if (partition.isOnline() && keepsOwn && log.rebuilds().fetches()) {
            failures.guarded(partition, turn, log.rebuilds()::stopFetching);
        }
        return partition.isOnline();
    }

    private Situation situation(Peers peers) {
        PartitionLog log = partition.log();
        // A single replica has no source, and so writes a segment again only for a rebuild or for given-up records.
        Optional<OffsetRange> due = log.repairs()
                .due()
                .filter(range -> partition.leadership().replicated()
                        || log.health().rebuild().isPresent()
                        || holes.isGivenUp(range));
        // A stale follower does not fetch, so its high watermark stands still. Its leader delivers only committed
        // records.
        boolean isCommitted = machine.isStaleIn(partition.leadership().epoch()) || due.isEmpty() || !awaitsCommit();
        boolean isSlow = paces.isTooSlow(partition);
        // Without proof that other brokers are faster, a slow replica must not leave a partition to a single disk.
        boolean isOutpaced = paces.isOutpaced(partition);
        int leastInSync = isSlow && !isOutpaced ? 2 : 1;
        Situation.Disk otherwise = log.space().isShort(turn.nowMs()) ? Situation.Disk.FULL : Situation.Disk.FINE;
        return new Situation(
                peers.view().nodeId(),
                peers.known(),
                Math.max(partition.settings().minInSyncReplicas(), leastInSync),
                new Situation.Log(
                        flawOf(log),
                        due,
                        isCommitted,
                        log.logEndOffset(),
                        log.health().hiddenEndOffset() > 0),
                isSlow ? Situation.Disk.SLOW : otherwise,
                peers.view()
                        .image()
                        .features()
                        .metadataVersion()
                        .filter(MetadataVersion::hasDirectoryAssignment)
                        .isPresent(),
                new Situation.Comparison(
                        Fitness.of(
                                partition,
                                coldReads.sources(),
                                isSlow ? Fitness.Writes.SLOW : Fitness.Writes.QUICK,
                                turn.nowMs()),
                        search.responses(peers.known().leaderEpoch()),
                        isOutpaced));
    }

    static Flaw flawOf(PartitionLog log) {
        if (log.health().mayLackRecords()) {
            return log.health().rebuild().isPresent() ? Flaw.REBUILD : Flaw.DAMAGE;
        }
        return log.cuts().awaitsRepair() ? Flaw.TRUNCATED : Flaw.NONE;
    }

    private void act(Action action, Situation now) {
        Presence began = machine.presence();
        ReplicaList successors = machine.successors();
        switch (action) {
            case REBUILD -> job.attempt(((RepairState.Rebuilding) machine.repair()).lackedOffset(), this::attemptEnded);
            case HOLD -> follower.hold(partition, () -> machine.done(began));
            case RELEASE -> follower.release(partition, turn);
            case STEP_ASIDE ->
                handOvers.begin(partition, now.partition().partitionEpoch(), turn, () -> stepAside(now, successors));
            case TRUNCATE -> truncate(((RepairState.Truncating) machine.repair()).offset(), began);
            case COME_BACK -> service.asideReports().comeBack(partition.id(), partition.name());
        }
    }

    private void stepAside(Situation now, ReplicaList successors) {
        int epoch = now.partition().partitionEpoch();
        if (machine.crawls(now, turn.steadyMs())) {
            service.asideReports().leaveSlowDisk(partition.id(), epoch, successors);
        } else {
            service.asideReports().stepAside(partition.id(), epoch, successors);
        }
    }

    private void truncate(long offset, Presence aside) {
        partition.log().health().mark(LogTrust.SHORT);
        service.storeHealth(partition, () -> {
            if (machine.presence().equals(aside)) {
                copiedOffset = Long.MAX_VALUE;
                news.truncates(partition, offset, turn);
                follower.truncateTail(partition, offset, turn, () -> machine.done(aside));
            }
        });
    }

    /**
     * Deletes the cut files of a truncation, or of a copy that release 1.2.0 has begun, once the log has their committed records
     * on disk again. Being in sync does not prove that: a shorter log may have been elected meanwhile.
     */
    private void endTruncation() {
        PartitionLog log = partition.log();
        copiedOffset = Math.min(copiedOffset, log.logEndOffset());
        if (!log.flushes().demand(copiedOffset)) {
            burst.touch(partition, turn);
            return;
        }
        failures.guarded(partition, turn, () -> {
            if (log.cuts().endRepair(turn.nowMs())) {
                news.repaired(partition, turn);
            } else {
                news.incomplete(partition, turn);
            }
        });
    }

    private void attemptEnded(RepairOutcome outcome) {
        machine.attemptEnded(outcome, turn.steadyMs());
        if (partition.isOnline()) {
            // The fetches of an idle partition would not show that all replicas lack the oldest segments.
            follower.reportLogStart(partition, turn);
            failures.guarded(partition, turn, () -> replicated.giveUpLostStart(partition, turn));
        }
        if (outcome instanceof RepairOutcome.NoSource none && none.offset() != loggedOffset) {
            loggedOffset = none.offset();
            news.lacksSource(partition, loggedOffset, turn);
        } else if (outcome instanceof RepairOutcome.Advanced) {
            if (partition.log().repairs().due().isEmpty()) {
                news.repaired(partition, turn);
            }
            turn.timers().at(turn.nowMs(), nowMs -> step());
        }
    }

    /** Begins to rebuild a log that has stopped at a gap. Throws what the disk refuses to the follower. */
    void stale() {
        if (!partition.log().rebuilds().fetches()) {
            news.stale(partition, turn);
        }
        partition.log().rebuilds().fetchAll();
        machine.stale(partition.leadership().epoch());
    }

    /** See {@link Repairs#giveUp}. */
    void giveUp(List<OffsetRange> wanted, Peers peers, Consumer<HoleReport> then) {
        holes.find(peers, report -> {
            report.holesIn(wanted).forEach(hole -> giveUp(hole, peers.running()));
            then.accept(report);
        });
    }

    private void giveUp(OffsetRange hole, List<Integer> asked) {
        PartitionLog log = partition.log();
        if (holes.giveUp(hole, asked)) {
            log.health().endDoubt(hole);
            coldReads.markEndOf(hole, partition, turn);
        }
        machine.gaveUp(hole);
        if (partition.isOnline()
                && log.rebuilds().unfitRange().filter(hole::overlaps).isPresent()) {
            failures.guarded(partition, turn, log.rebuilds()::stopFetching);
        }
    }

    private ReplicaStatus statusOf(ReplicaStatus.State state) {
        long sinceMs = status.filter(last -> last.state() == state)
                .map(ReplicaStatus::sinceMs)
                .orElse(turn.nowMs());
        return new ReplicaStatus(
                partition.name(), state, sinceMs, partition.log().health().damage());
    }
}
