package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.repair.Absence.Stage;
import io.ottla.broker.data.repair.ReplicaStatus.State;
import io.ottla.broker.data.repair.Situation.Damage;
import io.ottla.broker.data.repair.Situation.Room;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.OffsetRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Gives an {@link Absence} the facts about its replica, and does the work of each stage. Owned by a shard. */
final class TroubledReplica {
    /** A damaged leader keeps the lead this long while its repair is under way. Only the readers of the damage wait. */
    private static final long LEAD_MS = 5_000;

    /** The same, if producers would have to wait for its return to the in-sync replicas. */
    private static final long NEEDED_LEAD_MS = 60_000;

    private final Partition partition;
    private final RepairTools tools;
    private final ShardTurn turn;
    private final Absence absence;
    private final SourceCheck check;
    private final Holes holes;
    private final GapCheck gaps;
    private final ReadRetry retry;
    private final RepairEnd end;
    private final CopyRoom copy;
    private final RangeRepair range;

    /** The latest trouble of each kind, which may be over. */
    private final Map<Class<? extends Trouble>, Trouble> troubles = new LinkedHashMap<>();

    /** Counts the stages, so that late work of an earlier one is ignored. */
    private int stages;

    private int reportedEpoch;
    private boolean isRepairing;

    /** The last time at which the replica was no damaged leader. */
    private long harmlessMs;

    private Optional<ReplicaStatus> status = Optional.empty();

    TroubledReplica(Partition partition, RepairTools tools, ShardTurn turn) {
        this.partition = partition;
        this.tools = tools;
        this.turn = turn;
        this.absence = new Absence(turn.steadyMs());
        this.check = new SourceCheck(partition, tools.reads(), absence);
        this.holes = new Holes(partition, tools.reads(), tools.coldReads(), turn);
        this.retry = new ReadRetry(partition, tools);
        this.gaps = new GapCheck(partition, tools, turn);
        this.end = new RepairEnd(partition, tools.table(), tools.news());
        this.copy = new CopyRoom(partition, tools, turn);
        this.range = new RangeRepair(partition, tools, holes, turn);
        this.harmlessMs = turn.steadyMs();
        // Damage needs no report, since the log is asked for it each time.
        note(new Trouble.Damaged());
    }

    Partition partition() {
        return partition;
    }

    Optional<ReplicaStatus> status() {
        return status;
    }

    /** True from leaving for a repair until the return. */
    boolean isRepairing() {
        return isRepairing;
    }

    boolean isOver() {
        return absence.isOver(turn.steadyMs())
                && !gaps.isOpen()
                && !copy.isCopying()
                && !range.isOpen()
                && troubles.keySet().stream().noneMatch(this::has)
                && !partition.log().cuts().awaitsRepair();
    }

    void close() {
        copy.close();
        range.close();
    }

    void led() {
        end.led();
    }

    void note(Trouble trouble) {
        troubles.put(trouble.getClass(), trouble);
    }

    private boolean has(Class<? extends Trouble> kind) {
        Trouble latest = troubles.get(kind);
        return latest != null && latest.lasts(partition, turn.steadyMs());
    }

    private boolean needsCopy() {
        return has(Trouble.Stale.class) || isRangeRepair(RangeRepair.Progress.NEEDS_COPY);
    }

    private boolean isRangeRepair(RangeRepair.Progress progress) {
        return has(Trouble.Damaged.class) && range.progress() == progress;
    }

    /** @param mayRepair false if other repairs have to end first */
    void step(boolean mayRepair) {
        ClusterView view = tools.service().views().current();
        PartitionRegistration known = view.image()
                .topics()
                .partition(partition.topicId(), partition.name().partition());
        if (!view.hosts(known) || !view.isRegistered()) {
            return;
        }
        if (absence.stage() != Stage.CUTTING) {
            range.step();
        }
        if (tools.table().online(partition.name()) != partition) {
            return;
        }
        Situation now = withDamage(withRoom(new Situation(
                view.nodeId(), known, minInSync(), damage(mayRepair), room(), has(Trouble.LackingRemote.class))));
        holes.step(runningOthers(view, known));
        Stage before = absence.stage();
        if (before == Stage.SERVING) {
            gaps.step();
            retry.step(turn);
        }
        if (takesReports(view) && absence.step(now, turn.steadyMs())) {
            tools.news().moved(partition, before, absence, now.damage(), check.nextOffset(), turn);
            workOf(absence.stage(), now).run();
            if (before == Stage.CHECKING
                    && absence.stage() == Stage.RETURNING
                    && now.isOut()
                    && known.hasLeader()
                    && needsCopy()) {
                // A damaged leader calls this replica back by leaving. The next check may meet that leader again, so
                // this one asks its successor.
                check.resume(turn);
            }
        } else if ((before == Stage.LEAVING || before == Stage.OVERDUE) && reportedEpoch != absence.offerEpoch()) {
            leave(now);
        } else if (before == Stage.CHECKING && needsCopy()) {
            check.resume(turn);
        } else if (before == Stage.SERVING && now.isInSync() && known.hasLeader()) {
            end.inSync(turn);
        }
        isRepairing = absence.stage() != Stage.SERVING && !absence.isForRoom() && now.allowsRepair();
        status = state(now).map(this::statusOf);
    }

    /** See {@link Repairs#giveUp}. */
    void giveUp(List<OffsetRange> wanted, Consumer<HoleReport> then) {
        ClusterView view = tools.service().views().current();
        PartitionRegistration known = view.image()
                .topics()
                .partition(partition.topicId(), partition.name().partition());
        if (!view.hosts(known) || known.leader() != view.nodeId()) {
            then.accept(HoleReport.refused("broker " + view.nodeId() + " is not the leader", true));
            return;
        }
        List<Integer> absent = known.replicas()
                .filter(id -> !view.image().nodes().isActive(id))
                .toList();
        holes.giveUp(wanted, runningOthers(view, known), absent, then);
    }

    private static List<Integer> runningOthers(ClusterView view, PartitionRegistration known) {
        return known.replicas().without(view.nodeId()).toList().stream()
                .filter(view.image().nodes()::isActive)
                .sorted()
                .toList();
    }

    /** Without proof that other brokers are faster, a slow replica must not leave a partition to a single disk. */
    private int minInSync() {
        boolean lacksProof =
                tools.writes().isTooSlow(partition) && !tools.writes().isOutpaced(partition);
        return Math.max(partition.settings().minInSyncReplicas(), lacksProof ? 2 : 1);
    }

    static boolean takesReports(ClusterView view) {
        return view.image()
                .features()
                .metadataVersion()
                .filter(MetadataVersion::hasDirectoryAssignment)
                .isPresent();
    }

    /** Defers a copy that the disk's budget does not admit. */
    private Situation withRoom(Situation now) {
        if (absence.stage() == Stage.CUTTING) {
            // The log may be cut already, and its size then tells nothing.
            return now;
        }
        if (now.damage() == Damage.NONE) {
            copy.follow(now);
            return now;
        }
        return copy.admits(now, absence.stage() != Stage.SERVING) ? now : now.deferred();
    }

    /** Lets a leader hand over if the repair of its damaged range waits, or takes long. */
    private Situation withDamage(Situation now) {
        if (!now.leads() || !has(Trouble.Damaged.class)) {
            harmlessMs = turn.steadyMs();
        }
        boolean isNeeded = !now.canBeSpared() && partition.log().health().hiddenEndOffset() == 0;
        boolean isSoonOver = isRangeRepair(RangeRepair.Progress.UNDER_WAY)
                && turn.steadyMs() - harmlessMs < (isNeeded ? NEEDED_LEAD_MS : LEAD_MS);
        return now.damage() == Damage.NONE && has(Trouble.Damaged.class) && !isSoonOver ? now.deferred() : now;
    }

    private Damage damage(boolean mayRepair) {
        if (!needsCopy()) {
            return Damage.NONE;
        }
        if (!mayRepair) {
            return Damage.DEFERRED;
        }
        return has(Trouble.Stale.class) ? Damage.STALE : Damage.REPAIRABLE;
    }

    private Room room() {
        if (has(Trouble.Refusing.class)) {
            return Room.REFUSING;
        }
        if (tools.writes().isTooSlow(partition)) {
            return has(Trouble.WaitingForDisk.class) ? Room.CRAWLING : Room.SHORT;
        }
        return partition.log().space().isShort(turn.nowMs()) ? Room.SHORT : Room.ENOUGH;
    }

    private Runnable workOf(Stage stage, Situation now) {
        int current = ++stages;
        Runnable done = () -> {
            if (stages == current) {
                absence.workDone();
            }
        };
        return switch (stage) {
            case SERVING -> () -> serve(now);
            case HOLDING -> () -> tools.follower().hold(partition, done);
            case LEAVING -> () -> leave(now);
            case OVERDUE -> () -> tools.follower().release(partition, turn);
            case WAITING -> () -> {};
            case CHECKING -> () -> check.resume(turn);
            case MARKING -> () -> mark(done);
            case CUTTING -> () -> cut(done);
            case RETURNING -> this::comeBack;
        };
    }

    private void leave(Situation now) {
        reportedEpoch = absence.offerEpoch();
        if (now.room() == Room.CRAWLING && absence.isForRoom()) {
            tools.service().asideReports().leaveSlowDisk(partition.id(), reportedEpoch);
        } else {
            tools.service().asideReports().stepAside(partition.id(), reportedEpoch);
        }
    }

    private void serve(Situation now) {
        tools.follower().release(partition, turn);
        if (!now.partition().hasLeader()) {
            // Kafka's controller elects by the folders from before a report. So only a second one lets this replica
            // lead.
            comeBack();
        }
    }

    private void comeBack() {
        tools.service().asideReports().comeBack(partition.id(), partition.name());
    }

    private void mark(Runnable done) {
        partition.log().health().mark(LogTrust.SHORT);
        tools.service().storeHealth(partition, done);
    }

    private void cut(Runnable done) {
        if (!needsCopy() || !check.coversCut()) {
            done.run();
            return;
        }
        end.beforeCut();
        tools.follower().cutForRepair(partition, turn, isCut -> {
            if (isCut) {
                check.forget();
                troubles.remove(Trouble.Stale.class);
                tools.news().cut(partition, turn);
                copy.cut(done);
            } else {
                done.run();
            }
        });
    }

    private Optional<State> state(Situation now) {
        if (!now.isInSync() && tools.writes().isTooSlow(partition)) {
            return Optional.of(State.SLOW);
        }
        boolean isFull = now.room() == Room.REFUSING || (absence.isForRoom() && now.room() == Room.SHORT);
        if (!now.isInSync() && isFull) {
            return Optional.of(State.FULL);
        }
        if (has(Trouble.Stale.class)) {
            return Optional.of(State.STALE);
        }
        if (!now.isInSync()
                && (isRepairing || copy.isCopying() || partition.log().cuts().awaitsRepair())) {
            return Optional.of(State.REPAIRING);
        }
        return has(Trouble.Damaged.class) || gaps.isOpen() ? Optional.of(State.DAMAGED) : Optional.empty();
    }

    private ReplicaStatus statusOf(State state) {
        long sinceMs = status.filter(last -> last.state() == state)
                .map(ReplicaStatus::sinceMs)
                .orElse(turn.nowMs());
        return new ReplicaStatus(
                partition.name(), state, sinceMs, partition.log().health().damage());
    }
}
