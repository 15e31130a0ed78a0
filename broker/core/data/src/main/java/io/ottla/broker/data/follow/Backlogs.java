package io.ottla.broker.data.follow;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Decides which of a shard's replicas on the catch-up lane to one leader fetch now, and how much. Owned by the shard.
 *
 * <pre>
 *   its lag is unknown          fetches a sample
 *   a little behind, or stuck   fetches, without a place in the {@link CatchUpQueue}
 *   far behind, with a place    fetches
 *   far behind, without one     is parked, and reports its position now and then
 * </pre>
 */
final class Backlogs {
    private static final int SAMPLE_BYTES = 64 << 10;

    /** A replica is a little behind if it lacks no more than this many fetches. */
    private static final int FETCHES_WITHOUT_PLACE = 8;

    private static final long LOOK_EVERY_MS = 1_000;

    /** Longer than a busy leader puts off a read of history. */
    private static final long STUCK_AFTER_MS = 6_000;

    /** A report renews the {@link GapPermit}, which lasts 15 s or more, and lets the leader's DeleteRecords end. */
    private static final long REPORT_EVERY_MS = 5_000;

    private final Shard shard;
    private final LeaderFetcher fetcher;
    private final CopyThrottle throttle;
    private final long littleBytes;
    private final Map<ReplicaId, Backlog> backlogs = new LinkedHashMap<>();
    private boolean isLookDue;

    private enum State {
        FETCHING,
        STUCK,
        PARKED,
        REPORT_DUE
    }

    Backlogs(Shard shard, LeaderFetcher fetcher, CopyThrottle throttle, FollowSettings settings) {
        this.shard = shard;
        this.fetcher = fetcher;
        this.throttle = throttle;
        this.littleBytes = (long) FETCHES_WITHOUT_PLACE * settings.partitionMaxBytes();
    }

    /** Tells if the next request may name a replica. If not, it is {@linkplain LeaderFetcher#resume resumed} later. */
    boolean admits(CopiedPartition one, ShardTurn turn) {
        Backlog backlog = backlogs.computeIfAbsent(one.partition().id(), any -> new Backlog(one));
        lookLater(turn);
        return backlog.admit(turn.steadyMs());
    }

    /** Notes a pause that this broker has chosen, in which the replica does not count as stuck. */
    void pausesUntil(ReplicaId replica, long steadyMs) {
        Backlog backlog = backlogs.get(replica);
        if (backlog != null) {
            backlog.sinceMs = steadyMs;
        }
    }

    /** Frees the place of a replica until it makes progress again. */
    void failed(ReplicaId replica) {
        Backlog backlog = backlogs.get(replica);
        if (backlog != null) {
            backlog.noteStuck();
        }
    }

    void remove(ReplicaId replica) {
        Backlog backlog = backlogs.remove(replica);
        if (backlog != null) {
            backlog.leaveQueue();
        }
    }

    private void lookLater(ShardTurn turn) {
        if (!isLookDue && !backlogs.isEmpty()) {
            isLookDue = true;
            turn.timers().at(turn.nowMs() + LOOK_EVERY_MS, nowMs -> {
                isLookDue = false;
                List.copyOf(backlogs.values()).forEach(backlog -> backlog.look(turn));
                lookLater(turn);
            });
        }
    }

    private final class Backlog {
        private final CopiedPartition one;
        private State state = State.FETCHING;

        /** The steady time of the last progress, or at which the replica was parked or resumed. */
        private long sinceMs;

        private long logEndOffset = -1;

        /** Null while the replica needs no place. */
        private CatchUpQueue queue;

        private CatchUpQueue.Claim claim;

        Backlog(CopiedPartition one) {
            this.one = one;
        }

        boolean admit(long steadyMs) {
            boolean isReportDue = state == State.REPORT_DUE;
            if (isReportDue || logEndOffset != one.partition().log().logEndOffset()) {
                logEndOffset = one.partition().log().logEndOffset();
                enter(State.FETCHING, steadyMs);
            }
            OptionalLong lagBytes = one.lagBytes();
            // A batch that is larger than the sample comes only as the first of an answer.
            one.limitFetches(lagBytes.isEmpty() && state != State.STUCK ? SAMPLE_BYTES : Integer.MAX_VALUE);
            if (state == State.STUCK || lagBytes.orElse(0) <= littleBytes) {
                leaveQueue();
                return true;
            }
            if (claimPlace(lagBytes.getAsLong())) {
                return true;
            }
            if (isReportDue) {
                one.limitFetches(1);
            } else {
                enter(State.PARKED, steadyMs);
            }
            return isReportDue;
        }

        private void enter(State next, long steadyMs) {
            state = next;
            sinceMs = steadyMs;
        }

        private boolean claimPlace(long lagBytes) {
            CatchUpQueue dueQueue = throttle.queueOf(one.partition());
            CatchUpQueue.Claim dueClaim = throttle.claimOf(one.partition().name(), lagBytes);
            if (dueQueue != queue || !dueClaim.equals(claim)) {
                // The old claim goes last, or its place would seem free for a moment.
                dueQueue.add(dueClaim, () -> shard.sendEvenIfFull(this::resume));
                leaveQueue();
                queue = dueQueue;
                claim = dueClaim;
            }
            return queue.hasPlace(claim);
        }

        void leaveQueue() {
            if (queue != null) {
                queue.remove(claim);
                queue = null;
            }
        }

        void noteStuck() {
            state = State.STUCK;
            leaveQueue();
        }

        void look(ShardTurn turn) {
            long waitedMs = turn.steadyMs() - sinceMs;
            if (state != State.PARKED && waitedMs >= STUCK_AFTER_MS) {
                noteStuck();
            } else if (waitedMs >= REPORT_EVERY_MS) {
                resume(turn);
            }
        }

        private void resume(ShardTurn turn) {
            if (state == State.PARKED) {
                enter(State.REPORT_DUE, turn.steadyMs());
                fetcher.resume(one, turn);
            }
        }
    }
}
