package io.ottla.bench.crowd;

import io.ottla.bench.load.Frames;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Message;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiVersionsRequest;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.ThreadLocalRandom;
import javax.net.SocketFactory;

/** A connection with the default timeouts of Kafka's Java client. For use by one thread at a time. */
final class Line implements Closeable {
    static final int CONNECT_MS = 10_000;
    static final int RESPONSE_MS = 30_000;

    private static final int BACKOFF_MS_MIN = 50;
    private static final int BACKOFF_MS_MAX = 1_000;

    private final Socket socket;

    private Line(Socket socket) {
        this.socket = socket;
    }

    /** Returns when the node has answered a first request. */
    static Line open(SocketFactory sockets, InetSocketAddress node) throws IOException {
        Line line = new Line(sockets.createSocket());
        try {
            line.socket.setTcpNoDelay(true);
            line.socket.setSoTimeout(RESPONSE_MS);
            line.socket.connect(node, CONNECT_MS);
            line.ask(ApiKey.API_VERSIONS, 0, new ApiVersionsRequest());
            return line;
        } catch (IOException e) {
            line.close();
            throw e;
        }
    }

    /** Waits as the Java client does after this many failures in a row. */
    static void backOff(int failures) throws InterruptedException {
        double waitMs = Math.min(BACKOFF_MS_MAX, BACKOFF_MS_MIN * Math.pow(2, failures));
        Thread.sleep(Math.round(waitMs * ThreadLocalRandom.current().nextDouble(0.8, 1.2)));
    }

    /** Sends a request, and returns the body of its response. */
    WireReader ask(ApiKey api, int version, Message request) throws IOException {
        ByteBuffer frame = Frames.request(api, version, request);
        byte[] bytes = new byte[frame.remaining()];
        frame.get(bytes);
        socket.getOutputStream().write(bytes);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] response = new byte[in.readInt()];
        in.readFully(response);
        WireReader body = new WireReader(ByteBuffer.wrap(response));
        Frames.readHeader(body, api, version);
        return body;
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException isBroken) {
            // The socket is released all the same.
        }
    }
}
