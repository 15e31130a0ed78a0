package io.ottla.broker.net.dispatch;

import io.ottla.broker.shard.Lazy;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.ErrorSink;
import io.ottla.wire.io.WireReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Stands in for the handler of an API that many brokers never use. The handlers of its family are made at the first
 * request to one of them. They must support all versions of their APIs, and keep the default pipeline.
 */
public final class LazyHandler<Q extends ApiMessage, R extends ApiMessage> implements ApiHandler<Q, R> {
    private final ApiKey key;
    private final Lazy<HandlerTable> family;

    private LazyHandler(ApiKey key, Lazy<HandlerTable> family) {
        this.key = key;
        this.family = family;
    }

    /**
     * Returns a stand-in for each of the APIs.
     *
     * @param handlers makes a handler for each of them; called at most once, on any thread
     */
    public static List<ApiHandler<?, ?>> family(Supplier<List<ApiHandler<?, ?>>> handlers, ApiKey... keys) {
        Lazy<HandlerTable> family = new Lazy<>(() -> new HandlerTable(handlers.get()));
        List<ApiHandler<?, ?>> standIns = new ArrayList<>();
        for (ApiKey key : keys) {
            standIns.add(new LazyHandler<>(key, family));
        }
        return standIns;
    }

    // The handler gets only the requests that it has read itself, and its own responses.
    @SuppressWarnings("unchecked")
    private ApiHandler<Q, R> handler() {
        return (ApiHandler<Q, R>) family.get().find(key);
    }

    @Override
    public ApiKey key() {
        return key;
    }

    @Override
    public Q read(WireReader body, int version) {
        return handler().read(body, version);
    }

    @Override
    public void handle(RequestContext context, Q request, Responder<R> responder) {
        handler().handle(context, request, responder);
    }

    @Override
    public Permit<Q, R> permit(RequestContext context, Q request) {
        return handler().permit(context, request);
    }

    @Override
    public ErrorCode refusal(Q request) {
        return handler().refusal(request);
    }

    @Override
    public ErrorCode refusal(RequestContext context, Q request) {
        return handler().refusal(context, request);
    }

    @Override
    public Optional<R> failure(RequestContext context, Q request, ErrorCode error) {
        return handler().failure(context, request, error);
    }

    @Override
    public Optional<R> answerToUnknownVersion() {
        return handler().answerToUnknownVersion();
    }

    @Override
    public int quickFrameBytesMax() {
        return handler().quickFrameBytesMax();
    }

    @Override
    public boolean isThrottled(RequestContext context, Q request) {
        return handler().isThrottled(context, request);
    }

    @Override
    public void countErrors(R response, ErrorSink errors) {
        handler().countErrors(response, errors);
    }
}
