package io.ottla.broker.api.produce;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.wire.batch.Admission;
import java.util.List;

/**
 * Expects a connection's next request to unpack by the same factor as its last one. A large request then goes to a slow
 * thread at once. Otherwise the I/O loop would unpack its first part in vain.
 */
final class UnpackForecast {
    /** A request that comes close to the loop's budget would often exceed it. */
    private static final int QUICK_BYTES = UnpackBudget.QUICK_BYTES / 16 * 15;

    private double growth;

    static UnpackForecast of(RequestContext context) {
        return context.connection().attachments().get(UnpackForecast.class, UnpackForecast::new);
    }

    boolean isQuick(RequestContext context) {
        return growth * context.requestBytes() <= QUICK_BYTES;
    }

    void learn(RequestContext context, List<IncomingBatch> batches) {
        long unpackedBytes = 0;
        for (IncomingBatch batch : batches) {
            if (batch.admission() instanceof Admission.Admitted admitted) {
                unpackedBytes += admitted.unpackedBytes();
            }
        }
        growth = (double) unpackedBytes / Math.max(1, context.requestBytes());
    }
}
