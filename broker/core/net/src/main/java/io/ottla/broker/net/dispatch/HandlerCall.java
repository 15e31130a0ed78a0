package io.ottla.broker.net.dispatch;

import io.ottla.wire.io.ApiMessage;

/** The step from a decoded request to its handler. It is {@link PermittedCall}, unless a test controls the broker. */
public interface HandlerCall {
    <Q extends ApiMessage, R extends ApiMessage> void handle(
            ApiHandler<Q, R> handler, RequestContext context, Q request, Responder<R> responder);
}
