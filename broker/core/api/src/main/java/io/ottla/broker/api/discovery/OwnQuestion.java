package io.ottla.broker.api.discovery;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.access.Operation;
import io.ottla.wire.io.RawTaggedField;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A question in a tagged field of DescribeCluster. Most are answered only for a client that may describe the cluster. */
public interface OwnQuestion {
    boolean isIn(List<RawTaggedField> ofRequest);

    /** Returns the question as it is answered for this client; empty if the client may not ask it. */
    default Optional<OwnQuestion> askedBy(RequestContext client) {
        return client.access().sees(Operation.DESCRIBE) ? Optional.of(this) : Optional.empty();
    }

    /** Returns the tagged fields of the answer. Called outside the I/O loops, and asks for rights only before it returns. */
    CompletableFuture<List<RawTaggedField>> answer(List<RawTaggedField> ofRequest, Access access);
}
