package io.ottla.broker.dispatch;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.Answer;
import io.ottla.broker.net.Exchange;
import io.ottla.broker.net.RequestHandler;
import io.ottla.broker.session.Principal;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.RequestPrefix;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.WireReader;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Takes each request through all steps: it finds the API's handler, checks the version, decodes the request, checks the
 * client's rights and applies quotas. Called by all I/O loops, each with the requests that it has read.
 *
 * <p>As in Kafka, the connection is closed if a request cannot be read, or if its API or version is not offered. Only
 * ApiVersions is answered in any version. Clients use it to find out what is offered.
 */
public final class Dispatcher implements RequestHandler {
    private final HandlerTable handlers;
    private final Authorizer authorizer;
    private final RequestQuota quota;
    private final RequestHeap heap = new RequestHeap(Runtime.getRuntime().maxMemory());
    private final Map<ApiKey, WireReader.ElementCost> elementCosts = new EnumMap<>(ApiKey.class);
    private final Map<ApiKey, RequestMetrics> metrics = new EnumMap<>(ApiKey.class);

    public Dispatcher(HandlerTable handlers, Authorizer authorizer, RequestQuota quota, Metrics metrics) {
        this.handlers = handlers;
        this.authorizer = authorizer;
        this.quota = quota;
        for (ApiKey key : handlers.keys()) {
            this.metrics.put(key, new RequestMetrics(metrics, key));
            elementCosts.put(key, ElementCost.of(key));
        }
    }

    @Override
    public void handle(Exchange exchange) {
        try {
            dispatch(exchange);
        } catch (MalformedMessage e) {
            refuseToRead(exchange, e);
        }
    }

    private static void refuseToRead(Exchange exchange, MalformedMessage malformed) {
        exchange.answer(new Answer.Close("its request cannot be read: " + malformed.getMessage()));
    }

    private void dispatch(Exchange exchange) {
        ByteBuffer frame = exchange.bytes();
        RequestPrefix prefix = RequestPrefix.peek(frame);
        ApiKey key = ApiKey.find(prefix.apiKey());
        ApiHandler<?, ?> handler = key == null ? null : handlers.find(key);
        if (handler == null) {
            String api = key == null ? "the unknown API " + prefix.apiKey() : key.apiName();
            exchange.answer(new Answer.Close("it asked for " + api + ", which is not offered here"));
        } else if (!handler.versions().contains(prefix.apiVersion())) {
            answerUnknownVersion(exchange, handler, prefix);
        } else {
            metrics.get(key).received(exchange.frameBytes());
            WireReader bytes = new WireReader(frame, heap.bytesMax(), elementCosts.get(key));
            RequestHeader header = RequestHeader.read(bytes, HeaderVersions.request(key, prefix.apiVersion()));
            handle(exchange, handler, header, bytes);
        }
    }

    private static void answerUnknownVersion(Exchange exchange, ApiHandler<?, ?> handler, RequestPrefix prefix) {
        Optional<? extends ApiMessage> response = handler.answerToUnknownVersion();
        if (response.isPresent()) {
            MessageResponse body = new MessageResponse(handler.key(), 0, prefix.correlationId(), response.get());
            exchange.answer(new Answer.Send(body, 0));
        } else {
            exchange.answer(new Answer.Close("it asked for version " + prefix.apiVersion() + " of "
                    + handler.key().apiName() + ", but the versions " + handler.versions() + " are offered"));
        }
    }

    private <Q extends ApiMessage, R extends ApiMessage> void handle(
            Exchange exchange, ApiHandler<Q, R> handler, RequestHeader header, WireReader bytes) {
        Principal principal = exchange.session().principal();
        RequestContext context = new RequestContext(
                exchange.connection(),
                principal,
                header.requestApiVersion(),
                header.correlationId(),
                header.clientId() == null ? "" : header.clientId(),
                exchange.frameBytes(),
                exchange.receivedAtMs(),
                authorizer.accessOf(principal, exchange.connection(), handler.key()));
        if (exchange.frameBytes() <= handler.quickFrameBytesMax()) {
            read(exchange, handler, context, bytes, exchange.receivedAtNs());
        } else {
            exchange.offload(() -> {
                try {
                    read(exchange, handler, context, bytes, System.nanoTime());
                } catch (MalformedMessage e) {
                    refuseToRead(exchange, e);
                }
            });
        }
    }

    private <Q extends ApiMessage, R extends ApiMessage> void read(
            Exchange exchange, ApiHandler<Q, R> handler, RequestContext context, WireReader bytes, long begunNs) {
        Q request = handler.read(bytes, context.apiVersion());
        if (!bytes.sharesInput()) {
            exchange.releaseFrame();
        }
        Reply<Q, R> reply = new Reply<>(exchange, quota, handler, metrics.get(handler.key()), context, request);
        long heapBytes = bytes.cost();
        if (!heap.counts(heapBytes)) {
            handle(handler, context, request, reply, begunNs);
        } else if (heap.take(heapBytes)) {
            exchange.whenAnswered(() -> heap.giveBack(heapBytes));
            handle(handler, context, request, reply, begunNs);
        } else {
            // Waiting for memory would block the I/O loop.
            exchange.offload(() -> {
                if (heap.await(heapBytes)) {
                    exchange.whenAnswered(() -> heap.giveBack(heapBytes));
                    handle(handler, context, request, reply, System.nanoTime());
                } else {
                    reply.closeConnection("other requests take the memory that its request needs");
                }
            });
        }
    }

    /**
     * @param begunNs the {@link System#nanoTime} at which the work began. The time since then is charged to the
     *     client's request quota
     */
    private <Q extends ApiMessage, R extends ApiMessage> void handle(
            ApiHandler<Q, R> handler, RequestContext context, Q request, Reply<Q, R> reply, long begunNs) {
        try {
            PermittedCall.handle(handler, context, request, reply);
        } catch (RuntimeException e) {
            reply.fail(e);
        }
        if (quota.isSet() && handler.isThrottled(context, request)) {
            quota.spent(context, System.nanoTime() - begunNs);
        }
    }
}
