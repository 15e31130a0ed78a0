package io.ottla.broker.data.follow;

import io.ottla.storage.Invariant;

/**
 * The state of a fetcher's one request. Pure.
 *
 * <pre>
 *   READY   ──sent──────────────────────────► OPEN
 *   OPEN    ──other partitions to copy──────► HURRIED
 *   OPEN, HURRIED ──answered, or failed─────► READY
 *   READY   ──the last request has failed───► PAUSED
 *   PAUSED  ──the pause is over─────────────► READY
 * </pre>
 */
final class RequestCycle {
    enum State {
        /** The next request may be sent, once the records of the last answer are written. */
        READY,
        /** The leader has the request, and may wait for records. */
        OPEN,
        /** The leader was asked to answer without waiting for records. */
        HURRIED,
        /** The next request waits for a timer. */
        PAUSED
    }

    private State state = State.READY;
    private long sentMs;

    State state() {
        return state;
    }

    /** True from sending a request until its outcome. */
    boolean isInFlight() {
        return state == State.OPEN || state == State.HURRIED;
    }

    /** The time of day at which the last request was sent. */
    long sentMs() {
        return sentMs;
    }

    void sent(long nowMs) {
        move(State.READY, State.OPEN);
        sentMs = nowMs;
    }

    void hurried() {
        move(State.OPEN, State.HURRIED);
    }

    void ended() {
        Invariant.check(isInFlight(), "a fetch has one outcome");
        state = State.READY;
    }

    void paused() {
        move(State.READY, State.PAUSED);
    }

    void resumed() {
        move(State.PAUSED, State.READY);
    }

    private void move(State from, State to) {
        Invariant.check(state == from, "a fetcher's request passes its states in order");
        state = to;
    }
}
