package io.ottla.broker.net.dispatch;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.Answer;
import io.ottla.broker.net.Exchange;
import io.ottla.broker.net.Pipeline;
import io.ottla.broker.net.RequestHandler;
import io.ottla.broker.net.ResponseBody;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.net.share.Claim;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Refusal;
import io.ottla.storage.budget.HeapBytes;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.RequestPrefix;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.TooManyElements;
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
 * ApiVersions is answered in any version. Clients use it to find out what is offered. A request that will never fit
 * into the heap gets POLICY_VIOLATION, which clients do not retry.
 */
public final class Dispatcher implements RequestHandler {
    /** The heap for a {@link #refusal}. It is made on the I/O loop, and for a client that has not logged in. */
    private static final int QUICK_REFUSAL_BYTES = 256 * 1024;

    private final HandlerTable handlers;
    private final Authorizer authorizer;
    private final RequestQuota quota;
    private final Runnable awaitShards;
    private final RequestHeap heap = new RequestHeap(Runtime.getRuntime().maxMemory());
    private final Map<ApiKey, WireReader.ElementCost> elementCosts = new EnumMap<>(ApiKey.class);
    private final Map<ApiKey, RequestMetrics> metrics = new EnumMap<>(ApiKey.class);

    /** @param awaitShards waits until the shards have finished the messages sent so far, or for a short time */
    public Dispatcher(
            HandlerTable handlers,
            Authorizer authorizer,
            RequestQuota quota,
            Metrics metrics,
            RequestProbe probe,
            Runnable awaitShards) {
        this.awaitShards = awaitShards;
        this.handlers = handlers;
        this.authorizer = authorizer;
        this.quota = quota;
        for (ApiKey key : handlers.keys()) {
            this.metrics.put(key, new RequestMetrics(metrics, probe, key, handlers.topicNames()));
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

    /** A request begins with the id of its API and its version, in two bytes each. */
    @Override
    public Pipeline pipelineOf(int head) {
        ApiKey key = ApiKey.find(head >> Short.SIZE);
        ApiHandler<?, ?> handler = key == null ? null : handlers.find(key);
        return handler == null ? Pipeline.NONE : handler.pipeline((short) head);
    }

    @Override
    public Optional<ResponseBody> refusal(Exchange exchange, ErrorCode error) {
        RequestPrefix prefix = RequestPrefix.peek(exchange.bytes());
        ApiKey key = ApiKey.find(prefix.apiKey());
        ApiHandler<?, ?> handler = key == null ? null : handlers.find(key);
        if (handler == null
                || !handler.versions().contains(prefix.apiVersion())
                || exchange.frameBytes() > QUICK_REFUSAL_BYTES) {
            return Optional.empty();
        }
        RequestHeader header =
                new RequestHeader().requestApiVersion(prefix.apiVersion()).correlationId(prefix.correlationId());
        return refusal(exchange, handler, context(exchange, key, header), error);
    }

    private static <Q extends ApiMessage> Optional<ResponseBody> refusal(
            Exchange exchange, ApiHandler<Q, ?> handler, RequestContext context, ErrorCode error) {
        return RefusedRequest.read(handler, context, exchange.bytes(), QUICK_REFUSAL_BYTES)
                .filter(refused -> refused.showsErrors(handler, context))
                .flatMap(refused -> handler.failure(context, refused.request(), error))
                .map(response ->
                        new MessageResponse(handler.key(), context.apiVersion(), context.correlationId(), response));
    }

    private static void refuseToRead(Exchange exchange, MalformedMessage malformed) {
        exchange.answer(new Answer.Close(Cause.REQUEST_UNREADABLE, malformed.getMessage()));
    }

    private void dispatch(Exchange exchange) {
        ByteBuffer frame = exchange.bytes();
        RequestPrefix prefix = RequestPrefix.peek(frame);
        ApiKey key = ApiKey.find(prefix.apiKey());
        ApiHandler<?, ?> handler = key == null ? null : handlers.find(key);
        if (handler == null) {
            String api = key == null ? "the unknown API " + prefix.apiKey() : key.apiName();
            exchange.noteClientIdOfFrame();
            exchange.answer(
                    new Answer.Close(Cause.API_NOT_OFFERED, "it asked for " + api + ", which is not offered here"));
        } else if (!handler.versions().contains(prefix.apiVersion())) {
            answerUnknownVersion(exchange, handler, prefix);
        } else {
            metrics.get(key).received(exchange.frameBytes());
            WireReader bytes = new WireReader(frame, heap.bytesMax(), elementCosts.get(key)).limitingEachList();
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
            Cause cause =
                    prefix.apiVersion() < handler.versions().lowest() ? Cause.CLIENT_TOO_OLD : Cause.API_NOT_OFFERED;
            exchange.noteClientIdOfFrame();
            exchange.answer(new Answer.Close(
                    cause,
                    "it asked for version " + prefix.apiVersion() + " of "
                            + handler.key().apiName() + ", but the versions " + handler.versions() + " are offered"));
        }
    }

    private RequestContext context(Exchange exchange, ApiKey key, RequestHeader header) {
        Principal principal = exchange.session().principal();
        return new RequestContext(
                exchange.connection(),
                principal,
                header.requestApiVersion(),
                header.correlationId(),
                header.clientId() == null ? "" : header.clientId(),
                exchange.frameBytes(),
                exchange.receivedAtMs(),
                authorizer.accessOf(principal, exchange.connection(), key));
    }

    private <Q extends ApiMessage, R extends ApiMessage> void handle(
            Exchange exchange, ApiHandler<Q, R> handler, RequestHeader header, WireReader bytes) {
        RequestContext context = context(exchange, handler.key(), header);
        exchange.noteClientId(context.clientId());
        if (authorizer.waitsLater(handler.key())) {
            exchange.holdNext();
        }
        if (exchange.frameBytes() <= handler.quickFrameBytesMax()) {
            read(exchange, handler, context, bytes, exchange.receivedAtNs());
        } else {
            readElsewhere(exchange, () -> read(exchange, handler, context, bytes, System.nanoTime()));
        }
    }

    private static void readElsewhere(Exchange exchange, Runnable reading) {
        exchange.offload(() -> {
            try {
                reading.run();
            } catch (MalformedMessage e) {
                refuseToRead(exchange, e);
            }
        });
    }

    private <Q extends ApiMessage, R extends ApiMessage> void read(
            Exchange exchange, ApiHandler<Q, R> handler, RequestContext context, WireReader bytes, long begunNs) {
        Q request;
        try {
            request = handler.read(bytes, context.apiVersion());
        } catch (TooManyElements e) {
            readElsewhere(exchange, () -> refuseOversized(exchange, handler, context, e));
            return;
        }
        long responseBytes = handlers.cost().bytesOf(handler.key(), context.apiVersion(), request);
        // The texts of a request are copies of its frame.
        long textBytes = bytes.sharesInput() ? HeapBytes.of(context.clientId()) : 2L * exchange.frameBytes();
        long heapBytes = heap.partFor(bytes.cost(), responseBytes + textBytes);
        if (RequestHeap.counts(heapBytes)) {
            Optional<Claim> held = heap.limit().take(exchange.sender(), heapBytes);
            if (held.isEmpty()) {
                awaitHeap(exchange, heapBytes, () -> readAgain(exchange, handler, context));
                return;
            }
            exchange.keep(held.get());
        } else {
            exchange.keepSmall(RequestHeap.whileWaiting(bytes.cost(), textBytes));
        }
        if (!bytes.sharesInput()) {
            exchange.releaseFrame();
        }
        if (RequestHeap.isSlow(bytes.cost(), responseBytes)) {
            exchange.offload(() -> {
                admit(exchange, handler, context, request, System.nanoTime());
                keepThreadWhileShardsWork(bytes);
            });
        } else {
            admit(exchange, handler, context, request, begunNs);
        }
    }

    /** A request that waits keeps only its frame. Its decoded form would take heap that is not counted. */
    private <Q extends ApiMessage, R extends ApiMessage> void readAgain(
            Exchange exchange, ApiHandler<Q, R> handler, RequestContext context) {
        long begunNs = System.nanoTime();
        WireReader bytes = new WireReader(exchange.bytes(), heap.bytesMax(), elementCosts.get(handler.key()));
        RequestHeader.read(bytes, HeaderVersions.request(handler.key(), context.apiVersion()));
        Q request = handler.read(bytes, context.apiVersion());
        if (!bytes.sharesInput()) {
            exchange.releaseFrame();
        }
        admit(exchange, handler, context, request, begunNs);
        keepThreadWhileShardsWork(bytes);
    }

    /**
     * A shard takes its messages in their order. If a request with many elements gave its thread back at once, dozens of
     * such requests could wait at the shard, ahead of another client's write.
     */
    private void keepThreadWhileShardsWork(WireReader request) {
        if (RequestHeap.hasManyElements(request.cost())) {
            awaitShards.run();
        }
    }

    private <Q extends ApiMessage, R extends ApiMessage> Reply<Q, R> reply(
            Exchange exchange, ApiHandler<Q, R> handler, RequestContext context, Q request) {
        return new Reply<>(exchange, quota, handler, metrics.get(handler.key()), context, request);
    }

    /** Handles a request on this thread, or on one of its own if it has to wait for plug-ins. */
    private <Q extends ApiMessage, R extends ApiMessage> void admit(
            Exchange exchange, ApiHandler<Q, R> handler, RequestContext context, Q request, long begunNs) {
        if (!authorizer.waitsFor(context.connection())) {
            handle(handler, context, request, reply(exchange, handler, context, request), begunNs);
            return;
        }
        exchange.await(() -> {
            try {
                RequestContext admitted = authorizer.admit(context, exchange.session(), handler.key());
                handle(handler, admitted, request, reply(exchange, handler, admitted, request), begunNs);
            } catch (UndecidedException e) {
                exchange.answer(new Answer.Close(e.getMessage()));
            }
        });
    }

    /** If no heap gets free in time, the connection is closed, after which all clients repeat their requests. */
    private void awaitHeap(Exchange exchange, long heapBytes, Runnable work) {
        exchange.awaitHeap(
                heap.limit(),
                heapBytes,
                work,
                () -> exchange.answer(new Answer.Close(Cause.HEAP_SHORT, "All " + heap.describeLimit())));
    }

    private <Q extends ApiMessage, R extends ApiMessage> void refuseOversized(
            Exchange exchange, ApiHandler<Q, R> handler, RequestContext context, TooManyElements excess) {
        Optional<RefusedRequest<Q>> refused = RefusedRequest.read(handler, context, exchange.bytes(), heap.bytesMax());
        String detail = handler.key().apiName() + ": " + excess.getMessage() + ". All " + heap.describeLimit();
        if (refused.isEmpty()) {
            exchange.answer(new Answer.Close(Cause.REQUEST_TOO_LARGE, detail));
            return;
        }
        context.refuse(new Refusal(Cause.REQUEST_TOO_LARGE, detail));
        awaitHeap(exchange, refused.get().heapBytes(), () -> {
            Q request = RefusedRequest.read(handler, context, exchange.bytes(), heap.bytesMax())
                    .orElseThrow()
                    .request();
            reply(exchange, handler, context, request).refuseRecorded(ErrorCode.POLICY_VIOLATION);
        });
    }

    /**
     * @param begunNs the {@link System#nanoTime} at which the work began. The time since then is charged to the
     *     client's request quota
     */
    private <Q extends ApiMessage, R extends ApiMessage> void handle(
            ApiHandler<Q, R> handler, RequestContext context, Q request, Reply<Q, R> reply, long begunNs) {
        try {
            handlers.call().handle(handler, context, request, reply);
        } catch (RuntimeException e) {
            reply.fail(e);
        }
        if (quota.isSet() && handler.isThrottled(context, request)) {
            quota.spent(context, System.nanoTime() - begunNs);
        }
    }
}
