package io.ottla.broker.control.link;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.CompletedAnswer;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.ErrorSink;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.CreateTopicsRequest;
import io.ottla.wire.message.CreateTopicsResponse;
import java.util.Optional;

/** Forwards the requests of an API to the active controller, after the API's own handler has read and checked them. */
final class ForwardingHandler<Q extends ApiMessage, R extends ApiMessage> implements ApiHandler<Q, R> {
    private final ApiHandler<Q, R> handler;
    private final ClientLanes lanes;
    private final ControllerRequests requests;
    private final NewTopicWait newTopics;

    /** @param handler the API's own handler. It also handles the requests while this node is the active controller */
    ForwardingHandler(
            ApiHandler<Q, R> handler, ClientLanes lanes, ControllerRequests requests, NewTopicWait newTopics) {
        this.handler = handler;
        this.lanes = lanes;
        this.requests = requests;
        this.newTopics = newTopics;
    }

    @Override
    public void handle(RequestContext context, Q request, Responder<R> responder) {
        if (handler instanceof SharedHandler<Q, R> shared) {
            SharedHandler.ControllerPart<Q, R> forController = shared.doOwnPart(context, request);
            Responder<R> whole = new CompletedAnswer<>(responder, context.access(), forController.complete());
            if (forController.isEmpty()) {
                handler.handle(context, forController.request(), whole);
            } else {
                forward(context, forController.request(), whole);
            }
        } else {
            forward(context, request, afterNewTopics(request, responder));
        }
    }

    /** The casts are right, since each API has one type of response. */
    @SuppressWarnings("unchecked")
    private Responder<R> afterNewTopics(Q request, Responder<R> client) {
        return request instanceof CreateTopicsRequest creation
                ? (Responder<R>) newTopics.before(creation, (Responder<CreateTopicsResponse>) client)
                : client;
    }

    private void forward(RequestContext context, Q request, Responder<R> responder) {
        requests.begin(
                new ForwardedRequest<>(lanes.of(context.connection().id()), handler, context, request, responder),
                RequestTimeout.ofMs(request));
    }

    @Override
    public ApiKey key() {
        return handler.key();
    }

    /**
     * Checks the client's rights before forwarding, because this broker may do a part of the request itself. For
     * example, each broker changes its own log levels.
     */
    @Override
    public Permit<Q, R> permit(RequestContext context, Q request) {
        return handler.permit(context, request);
    }

    @Override
    public VersionRange versions() {
        return handler.versions();
    }

    @Override
    public Q read(WireReader body, int version) {
        return handler.read(body, version);
    }

    @Override
    public ErrorCode refusal(RequestContext context, Q request) {
        return handler.refusal(context, request);
    }

    @Override
    public Optional<R> failure(RequestContext context, Q request, ErrorCode error) {
        return handler.failure(context, request, error);
    }

    @Override
    public int quickFrameBytesMax() {
        return handler.quickFrameBytesMax();
    }

    @Override
    public boolean isThrottled(RequestContext context, Q request) {
        return handler.isThrottled(context, request);
    }

    @Override
    public void countErrors(R response, ErrorSink errors) {
        handler.countErrors(response, errors);
    }
}
