package io.ottla.broker.data.follow;

import io.ottla.storage.Invariant;

/**
 * The state of a fetcher's one request, and of the memory that holds its answer. Pure.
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

    private enum Memory {
        /** The last answer had no records. */
        UNUSED,
        /** The records of the last answer are written before the next request. */
        USED,
        /** A partition that is no longer copied may still have to write records from the last answer. */
        KEPT
    }

    private State state = State.READY;
    private Memory memory = Memory.UNUSED;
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

    /** True if the last answer has memory to be freed before the next request. */
    boolean freesRecords() {
        return memory == Memory.USED;
    }

    void sent(long nowMs) {
        move(State.READY, State.OPEN);
        memory = Memory.UNUSED;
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

    void gotRecords() {
        if (memory == Memory.UNUSED) {
            memory = Memory.USED;
        }
    }

    /** Notes that the memory of the last answer must not be freed. */
    void keepRecords() {
        memory = Memory.KEPT;
    }

    private void move(State from, State to) {
        Invariant.check(state == from, "a fetcher's request passes its states in order");
        state = to;
    }
}
