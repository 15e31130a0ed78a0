package io.ottla.controller.raft;

/**
 * The limits that a follower sets on the answer to its fetch. Immutable.
 *
 * @param maxWaitMs how long the leader may wait for new records
 * @param maxBytes the most bytes of records in the answer. A larger first batch is sent nevertheless
 */
public record FetchLimits(int maxWaitMs, int maxBytes) {
    /** The limits in this node's fetches from the leader, with the default timeouts. */
    public static final FetchLimits DEFAULTS = new FetchLimits(500, 8 << 20);

    /** The limits in this node's fetches that only look for the leader. */
    static final FetchLimits NO_WAIT = new FetchLimits(0, DEFAULTS.maxBytes());

    /** The answer to an idle fetch must come well before the follower gives up on its leader. */
    static FetchLimits within(RaftTimeouts timeouts) {
        return new FetchLimits(Math.min(DEFAULTS.maxWaitMs, timeouts.fetchMs() / 4), DEFAULTS.maxBytes);
    }
}
