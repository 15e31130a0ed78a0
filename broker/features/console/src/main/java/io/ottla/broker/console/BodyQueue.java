package io.ottla.broker.console;

import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.share.Shares;
import io.ottla.broker.net.share.Claim;
import io.ottla.storage.budget.Sender;
import java.util.Optional;

/**
 * Lets large bodies into the port a few at a time, either those of requests or those of responses. Otherwise one
 * sender's burst would fill the port's memory, and the port would refuse others. Any thread may use this class.
 *
 * <p>If all holders stall, a body goes on without room. The port then closes the stalled connections when it needs their
 * memory.
 */
final class BodyQueue {
    /** The port does not count smaller bodies. */
    static final int SMALL_BYTES = 16 << 10;

    private static final int KIB = 1 << 10;
    private static final long STALLED_MS = 5_000;
    private static final int WAITS_MAX = 6;

    private final int totalKib;
    private final Shares room;

    /** Takes half of the port's memory. */
    BodyQueue(long heapBytes, String bodies) {
        this.totalKib = (int) (Math.min(16 << 20, heapBytes / 32) / KIB);
        this.room = new Shares(totalKib, totalKib / 4, "KiB for " + bodies);
    }

    /** Waits for room. Returns empty if the body goes on without any. */
    Optional<Claim> enter(Sender sender, long bytes) throws Refusal {
        if (bytes <= SMALL_BYTES) {
            return Optional.empty();
        }
        int kib = (int) Math.min(Math.ceilDiv(bytes, KIB), totalKib / 2);
        return room.awaitWhileMoving(sender, kib, STALLED_MS, WAITS_MAX);
    }
}
