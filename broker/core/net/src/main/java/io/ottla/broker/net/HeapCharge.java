package io.ottla.broker.net;

import io.ottla.broker.net.share.Claim;
import io.ottla.broker.net.share.SharedLimit;
import io.ottla.storage.budget.Sender;

/**
 * The part of the heap that one costly request holds, or waits for. Owned by the connection's I/O loop, except for the
 * volatile fields.
 */
final class HeapCharge {
    private volatile Claim claim;
    private volatile Runnable whenNeeded;

    /** Null unless the request has had to wait. */
    private Wait wait;

    private int checks;

    private record Wait(SharedLimit limit, MemoryWaits report, Runnable whenLate) {}

    private HeapCharge() {}

    static HeapCharge of(Claim held) {
        HeapCharge charge = new HeapCharge();
        charge.claim = held;
        return charge;
    }

    /** @param whenLate runs instead of the request's work after about 30 s */
    static HeapCharge toAwait(SharedLimit limit, MemoryWaits report, Runnable whenLate) {
        HeapCharge charge = new HeapCharge();
        charge.wait = new Wait(limit, report, whenLate);
        return charge;
    }

    /** @param whenHeld may be called before this method returns */
    void await(Sender sender, long bytes, Runnable whenHeld) {
        claim = wait.limit().await(sender, bytes, held -> {
            claim = held;
            whenHeld.run();
        });
    }

    /** Sets the action that makes the request answer early. */
    void whenNeeded(Runnable action) {
        whenNeeded = action;
    }

    /** Called every few seconds. The first call may come just after the wait has begun. */
    void check() {
        if (claim.keepsOthersWaiting()) {
            hurry();
        } else if (claim.isWaiting()) {
            // A request near the limit may have to outwait a long poll, and the requests behind it need not.
            claim.letOthersPass();
            if (++checks > 1) {
                wait.report().note(wait.limit()::largestHolder);
            }
            if (checks > Watchdog.PATIENCE_CHECKS && claim.withdraw()) {
                wait.whenLate().run();
            }
        }
    }

    /** Called when the client has left. Returns true if the request's work has not begun, and never will. */
    boolean abandon() {
        boolean wasWaiting = claim.withdraw();
        if (!wasWaiting) {
            hurry();
        }
        return wasWaiting;
    }

    private void hurry() {
        Runnable action = whenNeeded;
        if (action != null) {
            whenNeeded = null;
            action.run();
        }
    }

    void end() {
        claim.close();
    }
}
