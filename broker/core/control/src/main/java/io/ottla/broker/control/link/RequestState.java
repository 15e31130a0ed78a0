package io.ottla.broker.control.link;

import io.ottla.storage.Backoff;
import java.util.Optional;

/**
 * Decides when and where one request is sent, until an active controller answers it or it times out. Used on the event
 * loop of {@link ControllerRequests}.
 *
 * <pre>
 *   waiting ──a leader is known──► sent ──answered──► (over)
 *      ▲                            │
 *      └──────── pause ◄──failed────┘
 * </pre>
 *
 * <p>When another node becomes the leader, the request is sent to it at once, even during a pause or before the old
 * leader has answered. If both answer, the first answer counts.
 */
final class RequestState {
    private static final Backoff BACKOFF = new Backoff(50, 400);

    private final long deadlineMs;
    private Optional<ActiveNode> lastTried = Optional.empty();
    private boolean isSent;
    private int attempt;
    private int failures;
    private long pausedUntilMs;

    /** The next step for the request. */
    sealed interface Step {
        record Send(ActiveNode to, int attempt, int timeoutMs) implements Step {}

        record Stay() implements Step {}

        record GiveUp() implements Step {}
    }

    RequestState(int timeoutMs, long nowMs) {
        this.deadlineMs = nowMs + timeoutMs;
    }

    /** Returns the next step. Called regularly, to notice a new leader. */
    Step next(Optional<ActiveNode> leader, long nowMs) {
        if (nowMs >= deadlineMs) {
            return new Step.GiveUp();
        }
        boolean mustWait = leader.equals(lastTried) && (isSent || nowMs < pausedUntilMs);
        if (leader.isEmpty() || mustWait) {
            return new Step.Stay();
        }
        if (!leader.equals(lastTried)) {
            failures = 0;
        }
        lastTried = leader;
        isSent = true;
        attempt++;
        return new Step.Send(leader.get(), attempt, (int) (deadlineMs - nowMs));
    }

    /** Notes that an attempt has failed. This changes nothing if a later attempt has begun. */
    void failed(int failedAttempt, long nowMs) {
        if (failedAttempt == attempt) {
            isSent = false;
            pausedUntilMs = nowMs + BACKOFF.pauseMs(++failures);
        }
    }
}
