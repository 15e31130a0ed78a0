package io.ottla.broker.control.membership;

/**
 * Decides what a broker does about a disk that hangs. Owned by {@link HungDisks}.
 *
 * <pre>
 *   serves ──the disk hangs, others can take over──► wants a fence ──the disk answers, and the rest is over──► serves
 * </pre>
 *
 * <p>A fenced broker gives its disk little to do, so a sick disk looks well. Each return of such a broker stops its
 * partitions for seconds. So it rests after a repeated hang, each time for twice as long, unless the cluster needs it.
 */
final class Withdrawal {
    private static final long FIRST_REST_MS = 4_000;

    /** Short, since partitions with no other replica are offline meanwhile. */
    private static final long LONGEST_REST_MS = 32_000;

    private static final long FORGOTTEN_AFTER_MS = 600_000;

    private boolean wantsFence;
    private boolean refusesRequests;
    private long hungMs = Long.MIN_VALUE;
    private long restMs;

    /** The broker's state at the active controller. */
    enum Standing {
        ACTIVE,
        FENCED,
        /** No controller answers. */
        UNKNOWN
    }

    /** How many of the other brokers are active. */
    enum Others {
        NONE,
        SOME,
        ALL
    }

    void step(boolean hangs, Standing standing, Others others, long steadyMs) {
        refusesRequests = hangs && standing != Standing.ACTIVE && others != Others.NONE;
        if (!hangs) {
            wantsFence &= others == Others.ALL && steadyMs < hungMs + restMs;
        } else if (wantsFence) {
            hungMs = steadyMs;
        } else if (others != Others.NONE && standing != Standing.UNKNOWN) {
            // Silent controllers may hang on the same storage. They would read the wish only when all is well again.
            boolean isRepeated = steadyMs < hungMs + FORGOTTEN_AFTER_MS;
            restMs = isRepeated ? Math.clamp(2 * restMs, FIRST_REST_MS, LONGEST_REST_MS) : 0;
            hungMs = steadyMs;
            wantsFence = true;
        }
    }

    boolean wantsFence() {
        return wantsFence;
    }

    /**
     * True while other brokers may have taken over. The disk may keep this broker from learning that. It would then
     * name itself to clients as the leader, and accept records that are lost later.
     */
    boolean refusesRequests() {
        return refusesRequests;
    }
}
