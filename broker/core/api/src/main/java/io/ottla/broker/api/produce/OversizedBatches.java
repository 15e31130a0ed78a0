package io.ottla.broker.api.produce;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.RequestRefusals;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Refusal;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.Admission;
import java.util.List;
import java.util.Optional;

/**
 * Enters a batch that is too large into the node's record of refusals. Java's producer splits such a batch and sends the
 * parts, unless it has only one record. Other libraries fail all its records.
 */
final class OversizedBatches {
    private static final String JAVA_CLIENT = "apache-kafka-java";

    private OversizedBatches() {}

    /** Notes the first oversized batch of a request, if it has any. */
    static void note(RequestContext context, short acks, List<IncomingBatch> batches) {
        for (IncomingBatch batch : batches) {
            if (batch.admission() instanceof Admission.Refused refused
                    && refused.error() == ErrorCode.MESSAGE_TOO_LARGE) {
                boolean isSplit = acks != 0
                        && batch.sentRecords() > 1
                        && context.connection().attachments().software().name().equals(JAVA_CLIENT);
                var topic = new Refusal.Resource(
                        ResourceKind.TOPIC, batch.partition().topic());
                String detail = "the batch has " + batch.sentBytes() + " bytes (Produce gets MESSAGE_TOO_LARGE)";
                RequestRefusals.add(
                        context,
                        new Refusal(isSplit ? Cause.BATCH_SPLIT : Cause.RECORD_TOO_LARGE, Optional.of(topic), detail));
                return;
            }
        }
    }
}
