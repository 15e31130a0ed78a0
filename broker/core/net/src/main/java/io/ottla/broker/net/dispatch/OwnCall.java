package io.ottla.broker.net.dispatch;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.session.Principal;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** A request from inside the broker. It goes straight to the handler, so it needs no login, certificate or right. */
public final class OwnCall<R> implements Responder<R> {
    public static final String CLIENT_ID = "ottla-own";

    private static final long NO_CONNECTION = -1;
    private static final InetSocketAddress HERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final CompletableFuture<R> answer = new CompletableFuture<>();

    private OwnCall() {}

    /** Tells if a request comes from inside the broker. The client id would not prove that. */
    public static boolean made(RequestContext context) {
        return context.connection().id() == NO_CONNECTION;
    }

    /** Sends a request in the newest version. */
    public static CompletableFuture<ApiMessage> begin(
            HandlerTable handlers, String listener, ApiMessage request, long nowMs) {
        return begin(handlers, listener, request, Access.UNLIMITED, nowMs);
    }

    /** @param access {@link Access#OWN} for requests about ACLs, which handlers refuse without an authorizer */
    public static CompletableFuture<ApiMessage> begin(
            HandlerTable handlers, String listener, ApiMessage request, Access access, long nowMs) {
        var here = new ConnectionInfo(NO_CONNECTION, listener, HERE, HERE);
        var broker = new RequestContext(here, Principal.ANONYMOUS, (short) 0, 0, CLIENT_ID, 0, nowMs, access);
        return beginFor(broker, handlers, request);
    }

    /** Sends a request in the newest version, with the rights and the quotas of a client, such as an HTTP port's. */
    public static CompletableFuture<ApiMessage> beginFor(
            RequestContext client, HandlerTable handlers, ApiMessage request) {
        return begin(handlers.find(ApiKey.find(request.apiKey())), client, request)
                .thenApply(answer -> answer);
    }

    // The caller has found the handler by the request's API.
    @SuppressWarnings("unchecked")
    private static <Q extends ApiMessage, R extends ApiMessage> CompletableFuture<R> begin(
            ApiHandler<Q, R> handler, RequestContext client, ApiMessage request) {
        RequestContext context = new RequestContext(
                client.connection(),
                client.principal(),
                (short) handler.versions().highest(),
                0,
                client.clientId(),
                client.requestBytes(),
                client.receivedAtMs(),
                client.access());
        OwnCall<R> call = new OwnCall<>();
        PermittedCall.handle(handler, context, (Q) request, call);
        return call.answer;
    }

    @Override
    public void send(R response) {
        if (response instanceof FetchResponse fetched) {
            fetched.responses().forEach(topic -> topic.partitions().forEach(this::readRecords));
        }
        answer.complete(response);
    }

    /** Reads on the broker's thread. On the caller's thread, an interrupt would close the segment's file. */
    private void readRecords(FetchResponse.PartitionData partition) {
        if (partition.records() instanceof LogSlice slice) {
            try {
                byte[] bytes = new byte[slice.sizeInBytes()];
                slice.copyTo(ByteBuffer.wrap(bytes));
                partition.records(new BufferRecords(ByteBuffer.wrap(bytes)));
            } catch (IOException e) {
                fail(e);
            } finally {
                slice.release();
            }
        }
    }

    @Override
    public void sendThrottled(R response, int throttleTimeMs) {
        send(response);
    }

    @Override
    public void sendNothingThrottled(int throttleTimeMs) {
        closeConnection("the request has no response");
    }

    @Override
    public void closeConnection(String why) {
        fail(new IOException(why));
    }

    @Override
    public void fail(Throwable cause) {
        answer.completeExceptionally(cause);
    }
}
