package io.ottla.broker.api.produce;

import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;

/**
 * A hook of Produce: sees each request before {@link ProduceHandler} does, and may take the request over. For example,
 * a restore sends Produce requests whose {@code acks} no producer uses. Called on I/O loops, so it must not block.
 */
@FunctionalInterface
public interface ProduceInterceptor {
    /** Returns true if the interceptor has taken the request, and will respond to it. */
    boolean takes(RequestContext context, ProduceRequest request, Responder<ProduceResponse> responder);
}
