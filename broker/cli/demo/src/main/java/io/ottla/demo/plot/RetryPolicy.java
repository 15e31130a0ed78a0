package io.ottla.demo.plot;

/** Decides whether a failed event is tried again, or put aside as a dead letter. */
public enum RetryPolicy {
    TRY_AGAIN,
    PUT_ASIDE;

    /** The highest number of attempts, including the first. */
    public static final int ATTEMPTS = 3;

    public static RetryPolicy after(int attempts) {
        return attempts < ATTEMPTS ? TRY_AGAIN : PUT_ASIDE;
    }
}
