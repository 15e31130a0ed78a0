package io.ottla.broker.control.clock;

/**
 * The time that a broker relies on while its own clock shows another.
 *
 * @param offsetMs the trusted time minus the steady time
 */
record TrustedTime(Basis basis, long offsetMs) {
    /** Clocks that differ by no more than this agree. */
    static final long TOLERANCE_MS = 30_000;

    static final TrustedTime UNKNOWN = new TrustedTime(Basis.NONE, 0);

    /** The start of the epoch. Nothing is old by this time. */
    private static final long EARLIEST_MS = 0;

    enum Basis {
        /** The broker has just started, and has not compared its clock yet. */
        NONE,
        /** No majority stands behind the time, so the real time may be later. */
        ONE_CLOCK,
        /** Most of the clocks have shown this time. */
        MAJORITY
    }

    static boolean agree(long oneMs, long otherMs) {
        return Math.abs(oneMs - otherMs) <= TOLERANCE_MS;
    }

    /** True if a clock with this offset from the steady clock shows the trusted time. */
    boolean isShownBy(long clockOffsetMs) {
        return basis != Basis.NONE && agree(clockOffsetMs, offsetMs);
    }

    /** The time for timestamps. In doubt it is the later one, since an early timestamp makes data expire too soon. */
    long nowMs(long ownMs, long steadyMs) {
        if (isShownBy(ownMs - steadyMs)) {
            return ownMs;
        }
        return switch (basis) {
            case NONE -> ownMs;
            case ONE_CLOCK -> Math.max(ownMs, steadyMs + offsetMs);
            case MAJORITY -> steadyMs + offsetMs;
        };
    }

    /** The time for deletions. In doubt it is the earlier one. */
    long expiryMs(long ownMs, long steadyMs) {
        if (isShownBy(ownMs - steadyMs)) {
            return ownMs;
        }
        return Math.min(ownMs, basis == Basis.NONE ? EARLIEST_MS : steadyMs + offsetMs);
    }
}
