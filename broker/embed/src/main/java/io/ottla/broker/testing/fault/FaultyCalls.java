package io.ottla.broker.testing.fault;

import io.ottla.broker.metrics.RequestErrors;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.HandlerCall;
import io.ottla.broker.net.dispatch.PermittedCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.io.ApiMessage;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Applies the faults at one broker. Requests of other nodes and of the console have none.
 *
 * @param topics the broker's topics, for requests that have only their ids
 * @param end completes when the broker begins to stop, which ends all delays
 */
public record FaultyCalls(FaultBook book, Supplier<TopicsImage> topics, CompletableFuture<Void> end)
        implements HandlerCall {
    private static final Pattern OWN_CLIENT_IDS =
            Pattern.compile("broker-[0-9]+|" + RequestErrors.CONSOLE_CLIENT_ID + "|" + RequestErrors.COMMAND_CLIENT_ID);

    @Override
    public <Q extends ApiMessage, R extends ApiMessage> void handle(
            ApiHandler<Q, R> handler, RequestContext context, Q request, Responder<R> responder) {
        if (OWN_CLIENT_IDS.matcher(context.clientId()).matches()) {
            PermittedCall.handle(handler, context, request, responder);
        } else {
            new FaultyCall<>(this, handler, context, request, responder).begin();
        }
    }
}
