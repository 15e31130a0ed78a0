package io.ottla.bench.load;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.Message;
import io.ottla.wire.io.WireReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;

/** Encodes requests as frames, and reads the headers of answers. */
public final class Frames {
    /** Bytes of a frame's length prefix. */
    static final int LENGTH_SIZE = Integer.BYTES;

    /**
     * The position of the correlation id in a frame, after length, API key and version. {@link Producing} and
     * {@link Fetching} put a new id there for each request.
     */
    static final int CORRELATION_ID = LENGTH_SIZE + 2 * Short.BYTES;

    private static final String CLIENT_ID = "ottla-bench";

    private Frames() {}

    /** The whole frame of a request, with its length prefix. The correlation id is 0. */
    public static ByteBuffer request(ApiKey api, int version, Message body) {
        return request(api, version, body, ByteBuffer::allocate);
    }

    /** @param room gives a buffer with so many bytes */
    static ByteBuffer request(ApiKey api, int version, Message body, IntFunction<ByteBuffer> room) {
        RequestHeader header = new RequestHeader()
                .requestApiKey(api.id())
                .requestApiVersion((short) version)
                .correlationId(0)
                .clientId(CLIENT_ID);
        return Encoder.frame(header, HeaderVersions.request(api, version), body, version, room)
                .bytes();
    }

    /** Sends a request, waits for its answer, and returns the answer's body. */
    public static WireReader ask(Socket socket, ApiKey api, int version, Message request) throws IOException {
        ByteBuffer frame = request(api, version, request);
        byte[] bytes = new byte[frame.remaining()];
        frame.get(bytes);
        socket.getOutputStream().write(bytes);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] answer = new byte[in.readInt()];
        in.readFully(answer);
        WireReader body = new WireReader(ByteBuffer.wrap(answer));
        readHeader(body, api, version);
        return body;
    }

    /** Reads the header of an answer, and returns its correlation id. */
    public static int readHeader(WireReader answer, ApiKey api, int version) {
        return ResponseHeader.read(answer, HeaderVersions.response(api, version))
                .correlationId();
    }
}
