package io.ottla.broker.data.repair;

import io.ottla.broker.data.partition.Fitness;
import io.ottla.broker.data.partition.Fitness.Writes;
import io.ottla.broker.data.repair.Presence.Aside;
import io.ottla.broker.data.repair.Presence.Holding;
import io.ottla.broker.data.repair.Presence.Leaving;
import io.ottla.broker.data.repair.Presence.Overdue;
import io.ottla.broker.data.repair.Presence.Reason;
import io.ottla.broker.data.repair.Presence.Returning;
import io.ottla.broker.data.repair.Presence.Serving;
import io.ottla.broker.data.repair.RepairState.Healthy;
import io.ottla.broker.data.repair.RepairState.Pausing;
import io.ottla.broker.data.repair.RepairState.Rebuilding;
import io.ottla.broker.data.repair.RepairState.Truncating;
import io.ottla.broker.data.repair.RepairState.WaitingForCommit;
import io.ottla.broker.data.repair.RepairState.WaitingForRoom;
import io.ottla.broker.data.repair.RepairState.WaitingForSource;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.Backoff;
import io.ottla.storage.Invariant;
import io.ottla.storage.log.OffsetRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;

/**
 * Holds the state of one troubled replica, and decides what it does. Pure: the caller passes the facts and the steady
 * time, and carries out the {@link Action}s. The state has two parts, since a repair goes on while its leader hands over.
 *
 * <p>The {@link RepairState}. A log with nothing due is Healthy, whatever it has waited for.
 *
 * <pre>
 *   Healthy, WaitingForCommit ──a committed range is due────────► Rebuilding
 *   any but Rebuilding ─────────the range is not committed──────► WaitingForCommit
 *   Rebuilding ─────────────────the segment is swapped in───────► Healthy, and on to the next range
 *   Rebuilding ─────────────────no running replica delivers─────► WaitingForSource
 *   Rebuilding ─────────────────the disk's budget refuses───────► WaitingForRoom
 *   Rebuilding ─────────────────interrupted─────────────────────► Pausing
 *   WaitingForSource, Pausing ──after 0.5 to 60 s───────────────► Rebuilding
 *   WaitingForRoom ─────────────at the next step────────────────► Rebuilding
 *   any but Rebuilding ─────────the follower is stuck at damage─► Truncating
 *   Rebuilding ─────────────────only the bucket has the producers► Truncating
 *   Truncating ─────────────────truncated───────────────────────► Healthy, or Pausing if more is due
 *   Truncating ─────────────────a new leader, or too few others─► Pausing
 * </pre>
 *
 * <p>The {@link Presence}. A replica has a reason to leave in three cases: its disk holds up writes, and the others are
 * enough; it leads beside an in-sync follower, and its repair waits or has taken 5 s (60 s if writes need it), or it
 * cannot read its tiered records; it is Truncating.
 *
 * <p>A leader also needs a successor whose {@link Fitness} is better: one whose disk takes writes better, or else
 * one with better records and no worse a disk. Each election thus gives a fitter leader, and the lead cannot move in a circle.
 *
 * <pre>
 *   Serving ───a reason has lasted─────────────────────────► Holding
 *   Holding ───its last fetch is answered──────────────────► Leaving
 *   Holding ───the reason is gone, or no answer────────────► Serving
 *   Leaving ───out, and waits for its disk or truncates────► Aside
 *   Leaving ───in LOST otherwise───────────────────────────► Returning
 *   Leaving ───no word from the controller, or needed now──► Overdue
 *   Overdue ───in LOST, or the report is long outdated─────► Returning
 *   Aside ─────truncated, needed, or the stay is over──────► Returning
 *   Returning ─in its log directory────────────────────────► Serving
 * </pre>
 *
 * <p>Several replicas may want to leave at once, each counting on the others. The controller takes only the first
 * report of a partition epoch, and the other replicas decide again. Kafka's controller takes them all. So only metadata
 * that has the replica in {@code LOST} can allow it to stay. Each report waits until the metadata shows the one before.
 * Otherwise, a broker whose metadata lags could take an earlier absence for this one, and truncate a log that is in sync.
 */
final class TroubleMachine {
    static final long ANSWER_PATIENCE_MS = 3_000;
    private static final long OVERDUE_MS = 10_000;
    private static final long TRUNCATION_MS = 30_000;

    /** A damaged leader keeps the lead this long while its repair is under way. Only the readers of the damage wait. */
    private static final long LEAD_MS = 5_000;

    /** The same, if producers would have to wait for its return to the in-sync replicas. */
    private static final long NEEDED_LEAD_MS = 60_000;

    /** Producers and followers repeat refused records sooner than this. */
    private static final long REFUSAL_COUNTS_MS = 5_000;

    /** Tiered storage repeats its complaint each second. */
    private static final long LACK_COUNTS_MS = 2_500;

    private static final Backoff RETRIES = new Backoff(500, 10_000);

    /** An attempt that fails may have written a gigabyte. So the pause is longer after a long one. */
    private static final int PAUSE_PER_WORK = 4;

    private static final long PAUSE_MS_MAX = 60_000;

    /** The work that the caller must do after a step. */
    enum Action {
        /** Attempt the next segment, and call {@link #attemptEnded}. */
        REBUILD,
        /** Stop fetching, and call {@link #done} after the last fetch. */
        HOLD,
        /** Fetch again. */
        RELEASE,
        /** Report the replica in {@code LOST}. */
        STEP_ASIDE,
        /** Truncate the damaged tail, and call {@link #done}. */
        TRUNCATE,
        /** Report the replica in its log directory. */
        COME_BACK
    }

    private final AbsencePace pace;
    private RepairState repair = new Healthy();
    private Presence presence;
    private boolean isWorkDone;

    /** True if this leader would leave for a fitter replica. */
    private boolean seeksSuccessor;

    private ReplicaList successors = ReplicaList.EMPTY;

    /** The last time at which the replica was no leader with a range to repair. */
    private long harmlessMs;

    /** The leader epoch in which the follower has matched its leader's log, and then stopped at a gap. */
    private int staleEpoch = -1;

    private long refusedEndOffset;
    private long refusesUntilMs = Long.MIN_VALUE;
    private long crawlsUntilMs = Long.MIN_VALUE;
    private long lacksRemoteUntilMs = Long.MIN_VALUE;
    private IntPredicate mayHaveRemote = _ -> false;

    TroubleMachine(long nowMs) {
        pace = new AbsencePace(nowMs);
        presence = new Serving(nowMs);
        harmlessMs = nowMs;
    }

    RepairState repair() {
        return repair;
    }

    Presence presence() {
        return presence;
    }

    boolean seeksSuccessor() {
        return seeksSuccessor;
    }

    /** The replicas that may take over according to the last step; empty if any may. */
    ReplicaList successors() {
        return successors;
    }

    // Events.

    /** The disk has refused records at the log's end. */
    void refused(long logEndOffset, long nowMs) {
        refusedEndOffset = logEndOffset;
        refusesUntilMs = nowMs + REFUSAL_COUNTS_MS;
    }

    /** Records wait for a disk that is too slow. */
    void crawled(long nowMs) {
        crawlsUntilMs = nowMs + REFUSAL_COUNTS_MS;
    }

    /** This broker cannot read the replica's records in tiered storage. Only the brokers that pass the test may. */
    void lackedRemote(IntPredicate mayHave, long nowMs) {
        mayHaveRemote = mayHave;
        lacksRemoteUntilMs = nowMs + LACK_COUNTS_MS;
    }

    void stale(int leaderEpoch) {
        retryIf(offset -> staleEpoch != leaderEpoch);
        staleEpoch = leaderEpoch;
    }

    boolean isStaleIn(int leaderEpoch) {
        return staleEpoch == leaderEpoch;
    }

    /** The follower repeats this for as long as it is stuck. */
    void stuckAtTail(long offset, int leaderEpoch) {
        if (!(repair instanceof Rebuilding)) {
            repair = new Truncating(offset, leaderEpoch, false);
        }
    }

    void gaveUp(OffsetRange hole) {
        retryIf(hole::contains);
    }

    /** Ends the wait for a source, if the test holds for the lacked offset. */
    private void retryIf(LongPredicate isObtainable) {
        if (repair instanceof WaitingForSource waiting && isObtainable.test(waiting.lackedOffset())) {
            repair = new Pausing(waiting.range(), 0, Long.MIN_VALUE);
        }
    }

    void attemptEnded(RepairOutcome outcome, long nowMs) {
        Invariant.check(repair instanceof Rebuilding, "only a running attempt ends");
        Rebuilding was = (Rebuilding) repair;
        int failures = was.failures() + 1;
        long workPauseMs = was.failures() == 0 ? 0 : Math.min(PAUSE_PER_WORK * (nowMs - was.sinceMs()), PAUSE_MS_MAX);
        long retryAtMs = nowMs + Math.max(RETRIES.pauseMs(failures), workPauseMs);
        repair = switch (outcome) {
            case RepairOutcome.Advanced advanced -> new Healthy();
            case RepairOutcome.NoSource none -> new WaitingForSource(was.range(), none.offset(), failures, retryAtMs);
            case RepairOutcome.NoRoom none -> new WaitingForRoom(was.range(), Math.max(1, was.failures()));
            case RepairOutcome.NoProducers none -> new Truncating(none.localStartOffset(), none.leaderEpoch(), true);
            case RepairOutcome.Interrupted interrupted -> new Pausing(was.range(), failures, retryAtMs);
        };
    }

    /** Notes that the work has ended which began in the state {@code began}. Late work of an earlier state is ignored. */
    void done(Presence began) {
        isWorkDone |= presence.equals(began);
    }

    // Steps.

    /** Makes one transition at most in each part of the state. */
    List<Action> step(Situation now, long nowMs) {
        List<Action> actions = new ArrayList<>();
        RepairState before = repair;
        repair = nextRepair(now, nowMs);
        if (repair instanceof Rebuilding && !(before instanceof Rebuilding)) {
            Invariant.check(now.log().isCommitted(), "a repair takes only committed records from other replicas");
            actions.add(Action.REBUILD);
        }
        staleEpoch = repair instanceof Healthy ? -1 : staleEpoch;
        boolean leadsWithDamage = now.leads() && now.log().due().isPresent();
        harmlessMs = leadsWithDamage ? harmlessMs : nowMs;
        List<Reason> troubles = troubles(now, nowMs);
        pace.see(troubles.isEmpty() || !(presence instanceof Serving), now.leads(), nowMs);
        seeksSuccessor = now.canStepAside() && now.leads() && !troubles.isEmpty();
        Optional<Reason> reason =
                troubles.stream().filter(why -> mayLeave(why, now, nowMs)).findFirst();
        successors = reason.filter(_ -> now.leads())
                .map(why -> successorsFor(why, now, nowMs))
                .orElse(ReplicaList.EMPTY);
        Presence next = now.canStepAside() ? nextPresence(now, reason, nowMs) : presence;
        if (!next.equals(presence)) {
            actions.addAll(enter(next, now));
        }
        return actions;
    }

    private RepairState nextRepair(Situation now, long nowMs) {
        return switch (repair) {
            case Rebuilding running -> running;
            case Truncating tail when isStillDue(tail, now) -> tail;
            case Truncating tail ->
                now.log()
                        .due()
                        .<RepairState>map(range -> new Pausing(range, 1, nowMs + ANSWER_PATIENCE_MS))
                        .orElse(new Healthy());
            case Healthy healthy -> attempt(now, OptionalLong.empty(), 0, nowMs, nowMs);
            case WaitingForCommit waiting -> attempt(now, OptionalLong.empty(), 0, nowMs, nowMs);
            case WaitingForRoom waiting -> attempt(now, OptionalLong.empty(), waiting.failures(), nowMs, nowMs);
            case Pausing pause -> attempt(now, OptionalLong.empty(), pause.failures(), pause.retryAtMs(), nowMs);
            case WaitingForSource waiting ->
                attempt(now, OptionalLong.of(waiting.lackedOffset()), waiting.failures(), waiting.retryAtMs(), nowMs);
        };
    }

    private static boolean isStillDue(Truncating tail, Situation now) {
        return now.log().due().isPresent()
                && tail.offset() < now.log().endOffset()
                && tail.leaderEpoch() == now.partition().leaderEpoch()
                && !now.leads()
                && (!tail.dropsSound()
                        || now.othersInSync()
                                >= Math.min(2, now.partition().replicas().size() - 1));
    }

    private RepairState attempt(Situation now, OptionalLong lackedOffset, int failures, long retryAtMs, long nowMs) {
        if (now.log().due().isEmpty()) {
            return new Healthy();
        }
        OffsetRange range = now.log().due().get();
        if (!now.log().isCommitted()) {
            return new WaitingForCommit(range);
        }
        return nowMs < retryAtMs ? repair : new Rebuilding(range, lackedOffset, failures, nowMs);
    }

    /** The reasons for which the replica would leave, the most urgent first. */
    private List<Reason> troubles(Situation now, long nowMs) {
        List<Reason> troubles = new ArrayList<>();
        // A crawling replica counts even while it is out of sync. It would catch up, and then hold up producers again.
        if (((refuses(now, nowMs) && now.isInSync()) || crawls(now, nowMs)) && now.canBeSpared()) {
            troubles.add(Reason.WRITES);
        }
        boolean keepsLead = repair instanceof Healthy || isSoonRepaired(now, nowMs);
        if (repair instanceof Truncating) {
            troubles.add(Reason.TRUNCATION);
        } else if (now.leads() && (nowMs < lacksRemoteUntilMs || !keepsLead)) {
            troubles.add(Reason.READS);
        }
        return now.isLost() ? List.of() : troubles;
    }

    private boolean mayLeave(Reason reason, Situation now, long nowMs) {
        return !now.leads()
                || (reason == Reason.WRITES && now.comparison().isOutpaced())
                || !successorsFor(reason, now, nowMs).isEmpty();
    }

    private ReplicaList successorsFor(Reason reason, Situation now, long nowMs) {
        if (reason == Reason.WRITES) {
            ReplicaList quick = now.fittest((_, follower) -> follower.writes() == Writes.QUICK);
            return quick.isEmpty() && refuses(now, nowMs)
                    ? now.fittest((_, follower) -> follower.writes() == Writes.SLOW)
                    : quick;
        }
        boolean lacksRemote = nowMs < lacksRemoteUntilMs;
        // The fitness leaves out a gap in a store that is within reach.
        Fitness own = lacksRemote
                ? now.comparison().own().lackingAny()
                : now.comparison().own();
        Writes writes = refuses(now, nowMs) ? Writes.NONE : own.writes();
        return now.fittest((id, follower) -> Fitness.BY_RECORDS.compare(follower, own) < 0
                && follower.writes().compareTo(writes) >= 0
                && (!lacksRemote || mayHaveRemote.test(id)));
    }

    private boolean isSoonRepaired(Situation now, long nowMs) {
        boolean isNeeded = !now.canBeSpared() && !now.log().hidesProducers();
        return repair instanceof Rebuilding running
                && running.failures() == 0
                && nowMs - harmlessMs < (isNeeded ? NEEDED_LEAD_MS : LEAD_MS);
    }

    private boolean refuses(Situation now, long nowMs) {
        return nowMs < refusesUntilMs && refusedEndOffset == now.log().endOffset();
    }

    /** True if the replica has records for a disk that takes seconds for each write. */
    boolean crawls(Situation now, long nowMs) {
        return nowMs < crawlsUntilMs && now.disk() == Situation.Disk.SLOW && !refuses(now, nowMs);
    }

    private Presence nextPresence(Situation now, Optional<Reason> reason, long nowMs) {
        int epoch = now.partition().partitionEpoch();
        return switch (presence) {
            case Serving serving ->
                reason.filter(why -> pace.isDue(why, now, nowMs - serving.sinceMs(), nowMs))
                        .<Presence>map(why -> new Holding(why, nowMs))
                        .orElse(serving);
            case Holding holding
            when reason.isEmpty() || nowMs - holding.sinceMs() >= ANSWER_PATIENCE_MS -> new Serving(nowMs);
            case Holding holding -> isWorkDone ? new Leaving(holding.reason(), epoch, nowMs) : holding;
            case Leaving leaving
            when now.isLost() ->
                stays(leaving.reason(), now, nowMs, nowMs)
                        ? new Aside(leaving.reason(), nowMs)
                        : new Returning(leaving.reason());
            case Leaving leaving -> {
                int offerEpoch = reason.isPresent() ? epoch : leaving.offerEpoch();
                yield offerEpoch == epoch && nowMs - leaving.sinceMs() < ANSWER_PATIENCE_MS
                        ? new Leaving(leaving.reason(), offerEpoch, leaving.sinceMs())
                        : new Overdue(leaving.reason(), offerEpoch, nowMs);
            }
            case Overdue overdue -> {
                int offerEpoch = reason.isPresent() ? epoch : overdue.offerEpoch();
                yield now.isLost() || (offerEpoch != epoch && nowMs - overdue.sinceMs() >= OVERDUE_MS)
                        ? new Returning(overdue.reason())
                        : new Overdue(overdue.reason(), offerEpoch, overdue.sinceMs());
            }
            case Aside aside ->
                !isWorkDone && stays(aside.reason(), now, aside.sinceMs(), nowMs)
                        ? aside
                        : new Returning(aside.reason());
            case Returning returning -> now.isLost() ? returning : new Serving(nowMs);
        };
    }

    private boolean stays(Reason reason, Situation now, long sinceMs, long nowMs) {
        return now.isOut()
                && switch (reason) {
                    case WRITES ->
                        now.canBeSpared()
                                && nowMs - sinceMs
                                        < pace.stayMs(now.disk() == Situation.Disk.FINE && !refuses(now, nowMs));
                    case READS -> false;
                    case TRUNCATION -> repair instanceof Truncating && nowMs - sinceMs < TRUNCATION_MS;
                };
    }

    private List<Action> enter(Presence next, Situation now) {
        Presence before = presence;
        presence = next;
        isWorkDone = false;
        return switch (next) {
            // Kafka's controller elects by the log directories from before a report. So only a second one lets this
            // replica lead.
            case Serving serving ->
                now.partition().hasLeader() ? List.of(Action.RELEASE) : List.of(Action.RELEASE, Action.COME_BACK);
            case Holding holding -> {
                pace.noteLeaving(holding.reason());
                yield List.of(Action.HOLD);
            }
            case Leaving leaving -> {
                Invariant.check(
                        !now.isLost(), "a report waits until the metadata shows the return from the last absence");
                yield List.of(Action.STEP_ASIDE);
            }
            case Overdue overdue ->
                before instanceof Leaving left && left.offerEpoch() == overdue.offerEpoch()
                        ? List.of(Action.RELEASE)
                        : List.of(Action.RELEASE, Action.STEP_ASIDE);
            case Aside aside
            when aside.reason() == Reason.TRUNCATION -> {
                Invariant.check(
                        now.isOut(), "a replica truncates its damaged tail only while no clean election can choose it");
                yield List.of(Action.TRUNCATE);
            }
            case Aside aside -> {
                Invariant.check(now.canBeSpared(), "a replica waits for its disk only while writes go on without it");
                pace.noteStay();
                yield List.of();
            }
            case Returning returning -> List.of(Action.COME_BACK);
        };
    }

    // Views.

    /** The state as metrics and {@code ottla status} name it; empty while the replica is well. */
    Optional<ReplicaStatus.State> shown(Situation now, long nowMs) {
        Situation.Flaw flaw = now.log().flaw();
        if (!now.isInSync()) {
            if (now.disk() == Situation.Disk.SLOW) {
                return Optional.of(ReplicaStatus.State.SLOW);
            }
            if (refuses(now, nowMs) || (pace.isForWrites() && now.disk() == Situation.Disk.FULL)) {
                return Optional.of(ReplicaStatus.State.FULL);
            }
            if (flaw == Situation.Flaw.REBUILD) {
                boolean runs = repair instanceof Rebuilding running && running.failures() == 0;
                return Optional.of(runs ? ReplicaStatus.State.REPAIRING : ReplicaStatus.State.STALE);
            }
            if (flaw == Situation.Flaw.TRUNCATED || repair instanceof Truncating) {
                return Optional.of(ReplicaStatus.State.REPAIRING);
            }
        }
        return flaw == Situation.Flaw.DAMAGE || flaw == Situation.Flaw.REBUILD
                ? Optional.of(ReplicaStatus.State.DAMAGED)
                : Optional.empty();
    }

    /** True if the machine remembers nothing that matters, so that it can be dropped. */
    boolean isOver(Situation now, long nowMs) {
        return repair instanceof Healthy
                && now.log().flaw() == Situation.Flaw.NONE
                && presence instanceof Serving serving
                && pace.isForgotten(nowMs - serving.sinceMs())
                && !refuses(now, nowMs)
                && nowMs >= Math.max(crawlsUntilMs, lacksRemoteUntilMs);
    }
}
