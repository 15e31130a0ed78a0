package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.DirtyCheckpoints;
import io.ottla.broker.data.partition.FolderPaces;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionFailures;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.data.partition.RetentionSteps;
import io.ottla.broker.data.partition.ShardFlushes;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.GapSource;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.FetchableTopicResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies partitions from their leader, over one kind of lane. Owned by a shard, and copies only this shard's partitions.
 *
 * <p>The fetcher runs two state machines. Each partition has a {@link FollowState}, which the {@link Verdict} on a
 * response changes. All partitions share one request at a time, which has a {@link RequestCycle}. So there are three
 * kinds of waits:
 *
 * <pre>
 *   one partition sits out     {@link #pause}, ended by {@link #endPause}
 *   the request has failed     {@link #pauseRequests}
 *   the request awaits a flush {@link FlushWait}
 * </pre>
 */
final class LeaderFetcher {
    /** The number of failures in a row after which a warning is logged. Fewer are normal while leaders change. */
    private static final int FAILURES_TO_TELL = 10;

    private static final int RECONNECT_PAUSE_MS = 50;
    private static final int SLOW_DISK_PAUSE_MS = 100;
    private static final int WRITE_PAUSE_MS = 10;

    private static final Optional<Fault> LOG_FAILED = Optional.of(Fault.Plain.LOG_FAILED);
    private static final Logger LOG = LoggerFactory.getLogger(LeaderFetcher.class);

    private final int leader;
    private final PartitionFailures failures;
    private final FolderPaces paces;
    private final ShardFlushes flushes;
    private final RetentionSteps retention;
    private final ProgressWaits waits;
    private final DirtyCheckpoints dirtyCheckpoints;
    private final Leaders leaders;
    private final FollowSettings settings;
    private final LogRepair repair;
    private final LeaderSession session;
    private final LeaderCopy owner;
    private final AnswerAppends appends;
    private final FlushWait flushWait;
    private final RequestCycle request = new RequestCycle();

    private final Map<ReplicaId, CopiedPartition> copied = new HashMap<>();
    /** The partitions in {@link FollowState.Appending}, and those that have stopped in that state. */
    private final List<CopiedPartition> appending = new ArrayList<>();

    /** The partitions that were removed while the request was open, with the leader epoch that it may name. */
    private final Map<ReplicaId, Integer> removed = new HashMap<>();

    /** The tasks that wait for the end of the open request. */
    private final Queue<Runnable> afterResponse = new ArrayDeque<>();

    /** The steady time of the last response. */
    private long answeredMs;

    LeaderFetcher(
            int leader,
            ShardWiring wiring,
            Leaders leaders,
            FollowSettings settings,
            LogRepair repair,
            LeaderCopy owner) {
        this.leader = leader;
        this.failures = wiring.failures();
        this.paces = wiring.paces();
        this.flushes = wiring.flushes();
        this.retention = wiring.retention();
        this.waits = wiring.waits();
        this.dirtyCheckpoints = wiring.dirtyCheckpoints();
        this.leaders = leaders;
        this.settings = settings;
        this.repair = repair;
        this.session = new LeaderSession(settings, wiring.expectsConsumers());
        this.owner = owner;
        this.appends =
                new AnswerAppends(wiring.shard(), failures, wiring.burst(), repair.gaps(), request, this::isCurrent);
        this.flushWait = new FlushWait(flushes, this::goOn);
    }

    void add(CopiedPartition replica, ShardTurn turn) {
        if (copied.isEmpty() && !request.isInFlight()) {
            // The leader may have restarted since the last request. To find that out would cost a round trip.
            session.restart();
        }
        copied.put(replica.partition().id(), replica);
        begin(replica, turn);
    }

    /** Passes on a partition between two of its fetches. */
    void handOver(CopiedPartition replica, LeaderFetcher next, ShardTurn turn) {
        copied.remove(replica.partition().id());
        sitOut(replica, FollowState.STARTING);
        replica.changeLane();
        next.add(replica, turn);
    }

    /** Goes on with a partition that was left out of the requests, unless it was removed meanwhile. */
    void resume(CopiedPartition replica, ShardTurn turn) {
        if (isCurrent(replica)) {
            replica.enter(FollowState.STARTING);
            begin(replica, turn);
        }
    }

    /**
     * Names a partition in the next request. This tells the leader that this broker has all records before the fetch
     * offset. If {@code flush.messages} requires a flush of these records, the partition is named only after the flush.
     * It also waits until an earlier truncation or write has ended.
     */
    private void begin(CopiedPartition replica, ShardTurn turn) {
        boolean awaitsCut = repair.isBusy(replica.partition())
                || replica.partition().log().writes().isUnderWay();
        if (awaitsCut || replica.partition().awaitsFlush()) {
            boolean lacksRoom = !awaitsCut && flushes.isPostponed(replica.partition());
            if (lacksRoom) {
                replica.partition().noteNoRoom();
            }
            int pauseMs = awaitsCut || lacksRoom
                    ? SLOW_DISK_PAUSE_MS
                    : paces.isSlow(replica.partition()) ? WRITE_PAUSE_MS : 1;
            pause(replica, new FollowState.AwaitingDisk(pauseMs), turn);
            return;
        }
        Optional<GapSource> doubted = replica.doubtedSource();
        if (doubted.isPresent()) {
            sitOut(replica, FollowState.CHECKING_GAPS);
            repair.checkGaps(replica, doubted.get(), fault -> repaired(replica, fault, turn));
            return;
        }
        offer(replica, turn);
        turn.atEndOfBurst(this::goOn);
    }

    /** The "next fetch" of {@link FollowState}. */
    private void offer(CopiedPartition replica, ShardTurn turn) {
        if (owner.admits(this, replica, turn)) {
            replica.enter(FollowState.FETCHING);
            session.include(replica);
        } else if (isCurrent(replica)) {
            sitOut(replica, FollowState.PARKED);
        }
    }

    /** Leaves a partition out of the requests, so that it does not hold up the others. */
    private void sitOut(CopiedPartition replica, FollowState state) {
        replica.enter(state);
        session.exclude(replica.partition().id());
    }

    private void pause(CopiedPartition replica, FollowState.Paused state, ShardTurn turn) {
        sitOut(replica, state);
        turn.timers().at(turn.nowMs() + state.pauseMs(), nowMs -> endPause(replica, state, turn));
    }

    /** The partition may have stopped during its pause. */
    private void endPause(CopiedPartition replica, FollowState.Paused state, ShardTurn turn) {
        switch (state) {
            case FollowState.AwaitingDisk disk -> resume(replica, turn);
            case FollowState.BackingOff backingOff -> resume(replica, turn);
            case FollowState.AwaitingWrite write -> {
                if (isCurrent(replica)) {
                    replica.enter(FollowState.APPENDING);
                }
                appending.add(replica);
                turn.atEndOfBurst(this::goOn);
            }
            case FollowState.Throttled throttled -> {
                if (isCurrent(replica)) {
                    askAgain(replica, 0, turn);
                    turn.atEndOfBurst(this::goOn);
                }
            }
        }
    }

    /** The state of a partition; empty if this fetcher does not copy it. */
    Optional<FollowState> stateOf(ReplicaId id) {
        return Optional.ofNullable(copied.get(id)).map(CopiedPartition::state);
    }

    void remove(ReplicaId id) {
        CopiedPartition replica = copied.remove(id);
        if (replica == null) {
            return;
        }
        if (request.isInFlight() && replica.asked() != null) {
            removed.put(id, replica.askedEpoch());
        }
        sitOut(replica, FollowState.STOPPED);
        if (request.state() == RequestCycle.State.OPEN) {
            // The lane repeats the partition's position in each of its requests, until this fetch has ended.
            request.hurried();
            leaders.endWait(leader);
        }
    }

    /** True if the open request may tell the leader an earlier position of a removed partition, in its present epoch. */
    boolean stillNames(Partition partition) {
        return !removed.isEmpty()
                && removed.getOrDefault(partition.id(), -1)
                        == partition.leadership().epoch();
    }

    /** Runs {@code task} as soon as no open request names a removed partition. */
    void afterLastFetch(ReplicaId id, Runnable task) {
        if (removed.containsKey(id)) {
            afterResponse.add(task);
        } else {
            task.run();
        }
    }

    private boolean isCurrent(CopiedPartition replica) {
        return copied.get(replica.partition().id()) == replica;
    }

    /**
     * Sends the next request, or hurries the open one. A request tells the leader that this broker has all records of
     * the last response. So these records are first written, and flushed if {@code flush.messages} asks for it.
     */
    private void goOn(ShardTurn turn) {
        if (appends.hasRest()) {
            return;
        }
        appending.removeIf(this::releaseIfStopped);
        boolean awaitsFlush = false;
        for (CopiedPartition replica : appending) {
            if (replica.partition().log().writes().borrowsBuffers()) {
                // The staged records are written at the end of this burst. This method runs again after that.
                turn.atEndOfBurst(this::goOn);
                return;
            }
            awaitsFlush |= isFlushedSoon(replica);
        }
        if (awaitsFlush && turn.steadyMs() - answeredMs < FlushWait.TIMEOUT_MS) {
            flushWait.begin(turn);
            return;
        }
        appending.forEach(replica -> settle(replica, turn));
        appending.clear();
        switch (request.state()) {
            case READY -> send(turn);
            case OPEN -> hurry();
            case HURRIED, PAUSED -> {}
        }
    }

    private void send(ShardTurn turn) {
        if (session.isEmpty()) {
            session.restart();
            leaders.endSession(leader);
            return;
        }
        request.sent(turn.nowMs());
        leaders.fetch(leader, session.next(), this::answered);
    }

    /**
     * Asks the leader to answer the open request now, if more partitions are to be copied. Their producers may be
     * waiting for this follower.
     */
    private void hurry() {
        if (session.hasNews()) {
            request.hurried();
            leaders.endWait(leader);
        }
    }

    /** Tells if a partition is no longer copied. Its unwritten records are copied, since the response will be freed. */
    private boolean releaseIfStopped(CopiedPartition replica) {
        boolean hasStopped = !isCurrent(replica);
        if (hasStopped && replica.partition().log().writes().borrowsBuffers()) {
            replica.partition().log().writes().copyBorrowed();
        }
        return hasStopped;
    }

    /**
     * True if the next request must wait for the flush of a partition. If its disk is full or slow, the other
     * partitions do not wait for it.
     */
    private boolean isFlushedSoon(CopiedPartition replica) {
        return replica.partition().awaitsFlush()
                && !flushes.isPostponed(replica.partition())
                && !paces.isSlow(replica.partition());
    }

    /** Ends {@link FollowState.Appending}: commits, and chooses the partition's next state. */
    private void settle(CopiedPartition replica, ShardTurn turn) {
        if (isCurrent(replica) && replica.partition().log().hasStaged()) {
            pause(replica, new FollowState.AwaitingWrite(WRITE_PAUSE_MS), turn);
            return;
        }
        long startOffset = replica.partition().log().logStartOffset();
        Optional<Fault> fault = failures.guarded(
                replica.partition(), turn, () -> replica.settle(dirtyCheckpoints, turn.steadyMs()), () -> LOG_FAILED);
        if (replica.partition().log().logStartOffset() > startOffset) {
            deleteBeforeStart(replica, turn);
        }
        // Consumers on this broker may wait for the new high watermark or log start.
        waits.changed(replica.partition().name(), turn);
        if (!isCurrent(replica)) {
            return;
        }
        if (replica.hasUnconfirmedStart()) {
            owner.confirmLogStart(replica, turn);
        }
        if (fault.isPresent()) {
            backOff(replica, fault.get(), turn);
        } else if (replica.partition().awaitsFlush()) {
            begin(replica, turn);
        } else {
            replica.succeeded();
            askAgain(replica, replica.copiedBytes(), turn);
        }
    }

    /** Deletes the records below a confirmed log start, and tells the leader, whose DeleteRecords may wait for that. */
    void followLogStart(CopiedPartition replica, ShardTurn turn) {
        Partition partition = replica.partition();
        // A log that is being changed follows when its next response is settled.
        if (!isCurrent(replica) || partition.log().hasStaged() || replica.state() instanceof FollowState.Repairing) {
            return;
        }
        failures.guarded(partition, turn, replica::followLogStart);
        deleteBeforeStart(replica, turn);
        waits.changed(partition.name(), turn);
        if (replica.state() instanceof FollowState.Fetching) {
            session.include(replica);
            turn.atEndOfBurst(this::goOn);
        }
    }

    /** Tells the leader if a partition's position has changed without a response. The session leaves idle partitions out. */
    void reportPosition(ReplicaId id, ShardTurn turn) {
        CopiedPartition replica = copied.get(id);
        if (replica != null && replica.state() instanceof FollowState.Fetching && !replica.isWhereItAsked()) {
            session.include(replica);
            turn.atEndOfBurst(this::goOn);
        }
    }

    private void deleteBeforeStart(CopiedPartition replica, ShardTurn turn) {
        Partition partition = replica.partition();
        turn.timers().at(turn.nowMs(), nowMs -> {
            if (isCurrent(replica)) {
                failures.guarded(partition, turn, () -> retention.followStart(partition, turn));
            }
        });
    }

    /** Names a partition in the next request, or after a pause if it is behind and throttled. */
    private void askAgain(CopiedPartition replica, int copiedBytes, ShardTurn turn) {
        long pauseMs = owner.pauseMs(replica, copiedBytes, turn);
        if (pauseMs == 0) {
            offer(replica, turn);
        } else {
            pause(replica, new FollowState.Throttled(pauseMs), turn);
        }
    }

    private void answered(Outcome<FetchResponse> outcome, ShardTurn turn) {
        request.ended();
        removed.clear();
        appends.beginAnswer(owner.copiesHistory(this));
        answeredMs = turn.steadyMs();
        try {
            take(outcome, turn);
        } catch (RuntimeException unforeseen) {
            // Nothing else would send the next request. A new session names all partitions at their present ends.
            session.restart();
            pauseRequests(settings.backoffMs(), turn);
            LOG.error("Could not process a response from broker {}, and asks again", leader, unforeseen);
        }
        appends.finish(turn, this::goOn);
        while (!afterResponse.isEmpty()) {
            afterResponse.remove().run();
        }
    }

    private void take(Outcome<FetchResponse> outcome, ShardTurn turn) {
        if (outcome instanceof Outcome.Answered<FetchResponse> answer) {
            FetchResponse response = answer.response();
            if (response.errorCode() == ErrorCode.NONE.code()) {
                session.answered(response.sessionId());
                response.responses().forEach(topic -> copy(topic, turn));
            } else {
                // The leader has dropped the session, for example by a restart, or does not know a topic yet.
                boolean mayBeSession = session.isOpen();
                session.restart();
                if (!mayBeSession) {
                    pauseRequests(RECONNECT_PAUSE_MS, turn);
                }
            }
        } else {
            session.restart();
            boolean refused = outcome instanceof Outcome.Refused<FetchResponse>;
            long pauseMs = refused
                    ? ((Outcome.Refused<FetchResponse>) outcome).refusal().retryMs()
                    : 0;
            pauseRequests(Math.max(pauseMs, RECONNECT_PAUSE_MS), turn);
        }
    }

    private void pauseRequests(long pauseMs, ShardTurn turn) {
        request.paused();
        turn.timers().at(turn.nowMs() + pauseMs, nowMs -> {
            request.resumed();
            turn.atEndOfBurst(this::goOn);
        });
    }

    private void copy(FetchableTopicResponse topic, ShardTurn turn) {
        for (PartitionData data : topic.partitions()) {
            CopiedPartition replica = session.get(new ReplicaId(topic.topicId(), data.partitionIndex()));
            if (replica != null && replica.state() instanceof FollowState.Fetching) {
                copy(replica, data, turn);
            }
        }
    }

    private void copy(CopiedPartition replica, PartitionData data, ShardTurn turn) {
        if (!replica.endsWhereItAsked()) {
            boolean hasRecords = data.records() != null && data.records().sizeInBytes() > 0;
            if (!hasRecords && data.highWatermark() > replica.partition().highWatermark()) {
                // The leader repeats a high watermark only with records, or if the partition has left the session.
                backOff(replica, Fault.Plain.RESPONSE_OUTDATED, turn);
            } else {
                session.include(replica);
            }
            return;
        }
        Verdict verdict = ResponseCheck.verdictFor(data, replica.facts(repair.maySkip(replica)));
        Optional<Claim> earlier = replica.claim();
        if (earlier.isPresent() && ResponseCheck.disproves(verdict, earlier.get(), replica.asked())) {
            leaders.refused(leader, "a second response for " + replica.partition() + " has contradicted it");
        }
        replica.noteClaimOf(verdict);
        switch (verdict) {
            case Verdict.Confirm confirm -> session.include(replica);
            case Verdict.Append append -> {
                replica.enter(FollowState.APPENDING);
                appending.add(replica);
                appends.append(replica, data, append, turn);
            }
            case Verdict.Refuse refuse -> backOff(replica, refuse.fault(), turn);
            case Verdict.Repair change -> {
                sitOut(replica, new FollowState.Repairing(change));
                repair.apply(change, replica, turn, fault -> repaired(replica, fault, turn));
            }
        }
    }

    private void repaired(CopiedPartition replica, Optional<Fault> fault, ShardTurn turn) {
        if (!isCurrent(replica)) {
            return;
        }
        if (fault.isEmpty()) {
            offer(replica, turn);
            turn.atEndOfBurst(this::goOn);
        } else {
            backOff(replica, fault.get(), turn);
        }
    }

    private void backOff(CopiedPartition replica, Fault fault, ShardTurn turn) {
        if (replica.failed() == FAILURES_TO_TELL && owner.mayWarn(turn)) {
            LOG.warn("Cannot copy {} from broker {}, and tries again: {}", replica.partition(), leader, fault.why());
        }
        if (fault.equals(new Fault.Refused(ErrorCode.KAFKA_STORAGE_ERROR))
                && !replica.partition().leadership().inSync()) {
            failures.copyStalled(replica.partition());
        }
        if (fault instanceof Fault.Impossible) {
            leaders.refused(leader, "for " + replica.partition() + ", " + fault.why());
        }
        owner.failed(replica);
        leaders.lookAgain(leader);
        pause(replica, new FollowState.BackingOff(fault, replica.pauseMs(settings.backoffMs())), turn);
    }
}
