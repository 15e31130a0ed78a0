package io.ottla.broker.api.produce;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import io.ottla.wire.batch.BatchRules.Unpack;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the requests of one connection whose compressed batches are unpacked and checked, with {@code
 * ottla.compression.check=sample}. With either setting, it logs the reason for a connection's first bad batch.
 *
 * <p>Unpacking costs several times as much as all other work on a batch. Damage on the way shows in the CRC, so
 * unpacking finds only the faults of the producer itself, and a faulty producer usually repeats its fault. So the first
 * requests are checked, then a few, and all of them after a fault.
 */
public final class BatchSample {
    public static final int FIRST_REQUESTS = 32;

    /** A prime, so that the sample reaches each partition of a producer that writes to them in turn. */
    static final int INTERVAL_REQUESTS = 251;

    /** With acks=0, each bad batch ends its connection. So a limit for each connection does not protect the log. */
    private static final long LINE_INTERVAL_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(BatchSample.class);

    /** The requests so far that had an admitted compressed batch. */
    private long requests;

    private boolean hasSeenFault;
    private boolean hasLoggedRefusal;

    static BatchSample of(ConnectionInfo connection) {
        return connection.attachments().get(BatchSample.class, BatchSample::new);
    }

    /** The rule for the connection's next request. */
    Unpack next() {
        boolean isDue = hasSeenFault || requests < FIRST_REQUESTS || requests % INTERVAL_REQUESTS == 0;
        return isDue ? Unpack.IF_POSSIBLE : Unpack.IF_NEEDED;
    }

    /**
     * Counts a request after its batches were checked.
     *
     * @param nextLineMs the time from which the broker may log its next bad batch, of any connection
     */
    void count(List<IncomingBatch> batches, RequestContext context, AtomicLong nextLineMs) {
        boolean hasCompressed = false;
        for (IncomingBatch batch : batches) {
            if (batch.admission() instanceof Admission.Admitted admitted) {
                hasCompressed |= !admitted.repacked() && admitted.batch().isCompressed();
                hasSeenFault |= admitted.corrected();
            } else {
                countRefusal(batch, (Admission.Refused) batch.admission(), context, nextLineMs);
            }
        }
        if (hasCompressed) {
            requests++;
        }
    }

    private void countRefusal(
            IncomingBatch batch, Admission.Refused refused, RequestContext context, AtomicLong nextLineMs) {
        // Sound producers send batches that are too large, and then split them. An undecided batch may be sound too.
        if (refused.error() == ErrorCode.MESSAGE_TOO_LARGE || refused.error() == ErrorCode.NOT_ENOUGH_REPLICAS) {
            return;
        }
        hasSeenFault = true;
        long dueMs = nextLineMs.get();
        long nowMs = context.receivedAtMs();
        if (!hasLoggedRefusal && nowMs >= dueMs && nextLineMs.compareAndSet(dueMs, nowMs + LINE_INTERVAL_MS)) {
            hasLoggedRefusal = true;
            LOG.warn(
                    "refused a batch for {} from {}: {}. Further bad batches of this connection are not logged",
                    batch.partition(),
                    context.connection(),
                    refused.reason());
        }
    }
}
