package io.ottla.broker.data.repair;

import io.ottla.broker.data.repair.Presence.Reason;
import io.ottla.storage.Backoff;

/** Decides how soon a replica steps aside again, and for how long. Pure; part of a {@link TroubleMachine}. */
final class AbsencePace {
    /** Replicas with the same trouble leave this far apart, so that each usually knows of those before it. */
    private static final long STAGGER_MS = 500;

    /** A damaged replica that gets the lead back keeps it at least this long. It may have what the last leader could not read. */
    private static final long TENURE_MS = 3_000;

    /** A disk may refuse writes although it shows free space, as under a quota. */
    private static final long SHORTEST_STAY_MS = 5_000;

    private static final int MEMORY_MS = 600_000;
    private static final Backoff PAUSES = new Backoff(1_000, 60_000);
    private static final Backoff STAYS = new Backoff(20_000, MEMORY_MS);

    /** The last time at which the replica had no reason to leave, was away, or got or lost the lead. */
    private long contentMs;

    private boolean led;
    private boolean isForWrites;

    /** The absences in a row for the same kind of reason. */
    private int attempts;

    /** The absences among them that got as far as waiting for the disk. A slow disk can delay the others' reports. */
    private int stays;

    AbsencePace(long nowMs) {
        contentMs = nowMs;
    }

    /** @param isContent true if the replica has no reason to leave, or has left already */
    void see(boolean isContent, boolean leads, long nowMs) {
        contentMs = isContent || led != leads ? nowMs : contentMs;
        led = leads;
    }

    /** True if the reason has lasted long enough. The leader goes first, once its followers have its records. */
    boolean isDue(Reason reason, Situation now, long servingMs, long nowMs) {
        // Producers would wait through a pause of a full replica.
        long pauseMs = attempts == 0 || isForWrites || reason == Reason.WRITES ? 0 : PAUSES.pauseMs(attempts);
        long tenureMs = pauseMs == 0 ? STAGGER_MS : Math.max(TENURE_MS, pauseMs / 4);
        return nowMs - contentMs >= (now.leads() ? tenureMs : (2 + now.rank()) * STAGGER_MS) && servingMs >= pauseMs;
    }

    void noteLeaving(Reason reason) {
        attempts = isForWrites == (reason == Reason.WRITES) ? attempts + 1 : 1;
        stays = attempts == 1 ? 0 : stays;
        isForWrites = reason == Reason.WRITES;
    }

    void noteStay() {
        stays++;
    }

    /** True if the present or last absence is for a disk that is full or too slow. */
    boolean isForWrites() {
        return isForWrites;
    }

    /**
     * A stay ends even without room. Only a fetch tells the replica the leader's log start and high watermark, which it
     * may need to delete segments. It then stays out of sync, unless nothing was written meanwhile.
     */
    long stayMs(boolean isDiskFine) {
        return isDiskFine ? SHORTEST_STAY_MS : STAYS.pauseMs(Math.max(stays, 1));
    }

    /** True if earlier absences no longer lengthen the next pause or stay. */
    boolean isForgotten(long servingMs) {
        return attempts == 0 || servingMs > MEMORY_MS;
    }
}
