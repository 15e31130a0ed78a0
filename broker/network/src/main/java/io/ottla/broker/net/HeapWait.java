package io.ottla.broker.net;

import io.ottla.broker.net.share.Claim;
import io.ottla.broker.net.share.SharedLimit;

/** Limits the time for which a request waits for its part of the heap. Owned by the connection's I/O loop. */
final class HeapWait {
    private final SharedLimit limit;
    private final MemoryWaits report;
    private final Runnable whenLate;
    private int checks;

    HeapWait(SharedLimit limit, MemoryWaits report, Runnable whenLate) {
        this.limit = limit;
        this.report = report;
        this.whenLate = whenLate;
    }

    /** Called every few seconds. The first call may come just after the wait has begun. */
    void check(Claim claim) {
        if (!claim.isWaiting() || ++checks == 1) {
            return;
        }
        report.note(limit::largestHolder);
        if (checks > Watchdog.PATIENCE_CHECKS && claim.withdraw()) {
            whenLate.run();
        }
    }
}
