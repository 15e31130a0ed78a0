package io.ottla.storage;

/** Pauses that double with each failure in a row, up to {@code longestMs}. None is shorter than the first. */
public record Backoff(int firstMs, int longestMs) {
    /** Returns the pause after this many failures in a row; 0 without a failure. */
    public long pauseMs(int failures) {
        // After 32 doublings, a pause is longer than any limit, and still fits a long.
        long doubledMs = (long) firstMs << Math.min(failures - 1, Integer.SIZE);
        return failures == 0 ? 0 : Math.min(doubledMs, Math.max(firstMs, longestMs));
    }
}
