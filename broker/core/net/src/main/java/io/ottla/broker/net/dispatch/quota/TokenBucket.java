package io.ottla.broker.net.dispatch.quota;

/**
 * A credit that grows at a steady rate, up to a limit. A use may overdraw it. Immutable.
 *
 * @param tokens the credit; negative for a debt
 * @param atMs the time of day of the last refill
 */
public record TokenBucket(double tokens, long atMs) {
    /** Has the highest credit after its first refill. */
    public static final TokenBucket FULL = new TokenBucket(Double.MAX_VALUE, 0);

    private static final double MS_PER_SECOND = 1000;
    /** Threads read the clock at different moments. A longer step back means that the clock was set. */
    private static final long SKEW_MAX_MS = 1000;

    /** @param savedMaxMs the bucket holds the tokens of this time at most */
    public TokenBucket refilled(double perSecond, long savedMaxMs, long nowMs) {
        double perMs = perSecond / MS_PER_SECOND;
        double grown = tokens + perMs * Math.max(0, nowMs - atMs);
        return new TokenBucket(
                Math.min(perMs * savedMaxMs, grown), atMs - nowMs > SKEW_MAX_MS ? nowMs : Math.max(atMs, nowMs));
    }

    public TokenBucket minus(double used) {
        return new TokenBucket(tokens - used, atMs);
    }

    public boolean isOverdrawn() {
        return tokens < 0;
    }

    /** The time until the debt is paid; 0 without a debt. */
    public int debtMs(double perSecond) {
        return (int) Math.ceil(Math.max(0, -tokens) / perSecond * MS_PER_SECOND);
    }
}
