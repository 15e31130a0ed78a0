package io.ottla.broker.net.dispatch;

import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.session.Principal;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.io.WireWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** For tests: encodes requests, decodes responses, and calls handlers without a network. */
public final class Calls {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    public static final ConnectionInfo CONNECTION = new ConnectionInfo(
            7, "PLAINTEXT", new InetSocketAddress(LOOPBACK, 19092), new InetSocketAddress(LOOPBACK, 50312));

    private Calls() {}

    public static RequestContext context(int version) {
        return context(version, Access.UNLIMITED);
    }

    public static RequestContext context(int version, Access access) {
        return new RequestContext(CONNECTION, Principal.ANONYMOUS, (short) version, 1, "test", 100, 1_000, access);
    }

    /**
     * Calls a handler and returns the response as a client reads it in {@code version}. Request and response are
     * encoded and decoded, so a field that the version lacks has its default.
     */
    public static <Q extends ApiMessage, R extends ApiMessage> R call(
            ApiHandler<Q, R> handler, int version, Q request, ResponseReader<R> reader) {
        OneAnswer<R> answer = new OneAnswer<>();
        handler.handle(context(version), decoded(handler, version, request), answer);
        return answer.read(version, reader);
    }

    /**
     * Checks the rights of the client in {@code context} and the content of the request, and then calls a handler.
     * Returns the response as the client reads it. If a check fails, the response has the error.
     */
    public static <Q extends ApiMessage, R extends ApiMessage> R call(
            ApiHandler<Q, R> handler, RequestContext context, Q request, ResponseReader<R> reader) {
        int version = context.apiVersion();
        OneAnswer<R> answer = new OneAnswer<>();
        PermittedCall.handle(handler, context, decoded(handler, version, request), answer);
        return answer.read(version, reader);
    }

    private static <Q extends ApiMessage> Q decoded(ApiHandler<Q, ?> handler, int version, Q request) {
        return handler.read(new WireReader(Encoder.encode(request, version)), version);
    }

    /** The handlers of a table, in the order of their APIs. */
    public static List<ApiHandler<?, ?>> handlers(HandlerTable table) {
        return table.keys().stream().<ApiHandler<?, ?>>map(table::find).toList();
    }

    /** Keeps the only response to a request. */
    private static final class OneAnswer<R extends ApiMessage> implements Responder<R> {
        private final List<R> responses = new ArrayList<>();

        private R read(int version, ResponseReader<R> reader) {
            if (responses.size() != 1) {
                throw new AssertionError(responses.size() + " responses");
            }
            return reader.read(new WireReader(Encoder.encode(responses.getFirst(), version)), version);
        }

        @Override
        public void send(R response) {
            responses.add(response);
        }

        @Override
        public void sendThrottled(R response, int throttleTimeMs) {
            responses.add(response);
        }

        @Override
        public void sendNothingThrottled(int throttleTimeMs) {
            throw new AssertionError("no response");
        }

        @Override
        public void closeConnection(String why) {
            throw new AssertionError("closed: " + why);
        }

        @Override
        public void fail(Throwable cause) {
            throw new AssertionError(cause);
        }
    }

    /** Reads a response body; usually {@code XResponse::read}. */
    @FunctionalInterface
    public interface ResponseReader<R> {
        R read(WireReader in, int version);
    }

    /** The bytes of a request, without the frame's size. */
    public static byte[] request(ApiKey key, int version, int correlationId, ApiMessage body) {
        return request(key, version, correlationId, "test", body);
    }

    static byte[] request(ApiKey key, int version, int correlationId, String clientId, ApiMessage body) {
        RequestHeader header = new RequestHeader()
                .requestApiKey(key.id())
                .requestApiVersion((short) version)
                .correlationId(correlationId)
                .clientId(clientId);
        return bytes(Encoder.encode(header, HeaderVersions.request(key, version), body, version)
                .bytes());
    }

    /** Reads a response and checks that it belongs to the request with {@code correlationId}. */
    public static <R> R response(byte[] frame, ApiKey key, int version, int correlationId, ResponseReader<R> reader) {
        WireReader in = new WireReader(ByteBuffer.wrap(frame));
        ResponseHeader header = ResponseHeader.read(in, HeaderVersions.response(key, version));
        if (header.correlationId() != correlationId) {
            throw new AssertionError(
                    "the response has correlation id " + header.correlationId() + ", not " + correlationId);
        }
        R response = reader.read(in, version);
        if (in.remaining() > 0) {
            throw new AssertionError(in.remaining() + " bytes after the response");
        }
        return response;
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    /** The eight bytes that each request begins with. */
    public static byte[] prefix(int apiKey, int apiVersion, int correlationId) {
        ByteBuffer out = ByteBuffer.allocate(8);
        WireWriter writer = new WireWriter(out);
        writer.writeInt16((short) apiKey);
        writer.writeInt16((short) apiVersion);
        writer.writeInt32(correlationId);
        return out.array();
    }
}
