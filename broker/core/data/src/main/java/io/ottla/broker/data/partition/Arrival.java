package io.ottla.broker.data.partition;

import java.util.function.Function;

/**
 * A value that may have to come from tiered storage first. The reader asks again until it is ready.
 *
 * @param value null unless it is ready
 */
public record Arrival<T>(State state, T value) {
    public enum State {
        READY,
        /** It waits for the bucket, for room in the cache, or for the quota. */
        PENDING,
        /** The last attempt has failed. A question after a pause makes another. */
        FAILED
    }

    public static <T> Arrival<T> of(T value) {
        return new Arrival<>(State.READY, value);
    }

    public static <T> Arrival<T> pending() {
        return new Arrival<>(State.PENDING, null);
    }

    public static <T> Arrival<T> failed() {
        return new Arrival<>(State.FAILED, null);
    }

    public boolean isReady() {
        return state == State.READY;
    }

    public boolean hasFailed() {
        return state == State.FAILED;
    }

    /** Goes on with the value, if it is ready. */
    public <U> Arrival<U> then(Function<T, Arrival<U>> next) {
        return isReady() ? next.apply(value) : absent();
    }

    /** The state of a result that needs this value, which is not ready. */
    public <U> Arrival<U> absent() {
        return hasFailed() ? failed() : pending();
    }
}
